//! Makes a walkthrough of what the page shows: the history, a volume's findings, a plan or a diagnosis.

use orrery::base::messages::Message;
use orrery::diagnose::incident;
use orrery::figure::cluster::ClusterState;
use orrery::scenario::walkthrough::{FigureKind, Step, TEXT_MAX, Text};
use orrery::session::Session;
use yew::Callback;

use crate::app::document::{Document, DocumentAction};
use crate::app::logs::Logs;
use crate::app::messages::{Key, keys, say, t, tell};
use crate::app::progress::{self, Task, TaskResult};
use crate::app::route::{Navigation, Route, View};
use crate::app::{Open, open};
use crate::views::plan;
use crate::views::replay::ReplayButtons;

const FINDINGS_MAX: usize = 5;

/// Presents the document's walkthrough. A new one opens in the editor.
pub fn start(
    document: Document,
    route: Route,
    on_action: Callback<DocumentAction>,
    on_navigate: Callback<Navigation>,
    on_open: Callback<Open>,
) {
    progress::spawn(async move |task| {
        let logs =
            Logs::selected(&route.options(View::Diagnose)).filter(|_| route.view == View::Diagnose);
        if let Some(logs) = logs {
            let first = logs
                .report
                .diagnoses
                .first()
                .ok_or_else(|| tell(&logs.report.headline))?;
            let replay =
                incident::replay(first.cause, &first.facts).map_err(|reason| tell(&reason))?;
            ReplayButtons {
                cause: first.cause,
                route,
                on_open,
            }
            .open(replay.scenario, replay.fixed, false);
            return Ok(());
        }
        let document = open::computed(document, task).await?;
        let edits = match route.view {
            View::Plan => plan::edits(&document, route.options(View::Plan), task).await?,
            _ => Vec::new(),
        };
        if !edits.is_empty() {
            if !document.is_at_end() {
                return Err(t(keys::PRESENT_PLAN_PAST).into());
            }
            let planned = plan::applied(document, edits, task).await?;
            let steps = [planned.walkthrough(), &missing(&planned, task).await?].concat();
            let document = planned.apply(DocumentAction::SetWalkthrough(steps))?;
            let route = Route::default()
                .after(Navigation::Present(None))
                .after(Navigation::EditStep(true));
            on_open.emit(Open { document, route });
            return Ok(());
        }
        let is_new = document.walkthrough().is_empty();
        if is_new {
            on_action.emit(DocumentAction::SetWalkthrough(
                suggested(&document, task).await?,
            ));
        }
        on_navigate.emit(Navigation::Present(None));
        on_navigate.emit(Navigation::EditStep(is_new));
        Ok(())
    });
}

/// A step per phase, with the page's headline as the caption of an action's last one, and at last
/// all moves and what they cost the consumers.
pub async fn suggested(document: &Document, task: &Task) -> TaskResult<Vec<Step>> {
    let (mut steps, mut affected, mut previous) = (Vec::new(), None, None::<Session>);
    for (index, (step, session)) in document.suggested_phases().enumerate() {
        task.advance(index, 0).await?;
        if index == 0 {
            steps.push(Step {
                title: worded(keys::PRESENT_OPENING),
                ..step.clone()
            });
            steps.extend(findings(document, &session, &step));
        } else if step.phase.is_some() {
            let (title, text) = texts(session.phase_caption());
            steps.push(Step {
                title,
                text,
                ..step
            });
            continue;
        } else if let Some(outcome) = session.outcome(session.primary().flavor()) {
            let run = session.primary();
            let group = step.group.clone().or_else(|| {
                ClusterState::of_run(run)
                    .notable_group()
                    .map(ToString::to_string)
            });
            if outcome.consumers.rejoined > 0 {
                affected = group
                    .clone()
                    .filter(|group| !run.consumers(group).is_empty())
                    .or(affected);
            }
            let (title, text) = texts(session.action_caption(previous.as_ref()));
            steps.push(Step {
                title,
                text,
                group,
                ..step
            });
        }
        previous = Some(session);
    }
    let placement = document.primary().placement();
    steps.extend(
        (placement.moves(0..placement.states.len()) > 0).then(|| Step {
            title: worded(keys::PRESENT_MOVES),
            figure: FigureKind::Placement,
            ..Step::default()
        }),
    );
    let chart = |group| Step {
        title: worded(keys::PRESENT_COST),
        figure: FigureKind::Chart,
        group: Some(group),
        ..Step::default()
    };
    steps.extend(affected.map(chart));
    Ok(steps)
}

/// The title and the text of a caption.
fn texts(caption: Option<(Message, Option<Message>)>) -> (Text, Text) {
    let (title, text) = caption.unzip();
    let shown = |message: Option<Message>| message.as_ref().map(plain).unwrap_or_default();
    (shown(title), shown(text.flatten()))
}

/// The suggested steps at whose place the document's walkthrough has none.
pub async fn missing(document: &Document, task: &Task) -> TaskResult<Vec<Step>> {
    let place = |step: &Step| {
        (
            step.at,
            step.actions,
            step.phase,
            step.figure == FigureKind::Placement,
        )
    };
    let mut steps = suggested(document, task).await?;
    steps.retain(|step| {
        document
            .walkthrough()
            .iter()
            .all(|known| place(known) != place(step))
    });
    Ok(steps)
}

/// The worst findings of a volume or of Kafka's tables, each on the route of a group that it affects.
fn findings(document: &Document, session: &Session, opening: &Step) -> Vec<Step> {
    let of_volume = document.volume().into_iter().flat_map(|opened| {
        let firsts = opened
            .diagnosis
            .kinds
            .iter()
            .filter_map(|indexes| indexes.first());
        firsts.map(|index| &opened.diagnosis.findings[*index])
    });
    let of_tables = document
        .tables()
        .into_iter()
        .flat_map(|opened| &opened.report.findings);
    let steps = of_volume.chain(of_tables).filter_map(|finding| {
        let group = finding
            .groups
            .iter()
            .find(|id| session.primary().scene().group(id).is_some())?;
        Some(Step {
            title: plain(&finding.message),
            group: Some(group.clone()),
            ..opening.clone()
        })
    });
    steps.take(FINDINGS_MAX).collect()
}

/// A message of the core as a caption.
pub fn plain(message: &Message) -> Text {
    Text::translated(|locale| {
        let text = message.text_in(locale);
        text.chars().filter(|c| *c != '`').take(TEXT_MAX).collect()
    })
}

/// A message of the page as a caption. Its variables become the placeholders of the same names.
pub fn worded(key: Key) -> Text {
    let names = [
        "group",
        "groups",
        "brokers",
        "unconsumedSeconds",
        "stalledSeconds",
        "duplicateSeconds",
    ];
    let message = names.into_iter().fold(say(key), |message, name| {
        message.arg(name, format!("{{{name}}}"))
    });
    Text::translated(|locale| message.text_in(locale))
}
