//! Makes a walkthrough of what the page shows: the history, a volume's findings, a plan or a diagnosis.

use std::cell::Cell;
use std::sync::Arc;

use orrery_pictures::walkthrough::{ShownStep, is_edited, made_view, plain, take_dropped};
use orrery_scenario::walkthrough::{COMPARED_MAX, Comparison, FigureKind, Step, Text};
use orrery_session::Variation;
use yew::Callback;

use crate::app::document::{Document, DocumentAction};
use crate::app::messages::{Key, keys, say, t, tell};
use crate::app::progress::{self, Task, TaskResult};
use crate::app::route::{GUARANTEES, Navigation, REVIEW, Route, Selection, View};
use crate::app::{Open, notice, open};
use crate::tools::diagnose::logs::lesson;
use crate::tools::evidence::logs::Logs;
use crate::tools::plan;
use crate::views::cluster::complete;
use crate::views::cluster::state::{Comparison as Compare, ViewOptions};

const FINDINGS_MAX: usize = 5;

thread_local! {
    /// The id of the document whose slides were last made from the Cluster view.
    static MADE_FROM_VIEW: Cell<Option<u32>> = const { Cell::new(None) };
}

/// What the slides show.
struct Focus {
    options: ViewOptions,
    /// It has consumers.
    group: Option<String>,
    /// The runs that the slides compare already and the view does not, such as a branch that a file lacks.
    kept: Vec<Comparison>,
    /// Whether all of it is from the Cluster view.
    is_of_view: bool,
}

/// Presents the document's walkthrough, or else makes one.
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
            let lesson = logs.investigation.causes.first().and_then(lesson);
            on_navigate.emit(lesson.ok_or_else(|| t(keys::LOGS_NO_LESSON))?);
            return Ok(());
        }
        let document = open::computed(document, task).await?;
        if route.shows_tables() {
            let name = if route.view == View::Verify { GUARANTEES } else { REVIEW };
            on_navigate.emit(Navigation::Present(Some(name)));
            return Ok(());
        }
        if route.view == View::Plan
            && let before = plan::baseline(&document, task).await?
            && let edits = plan::edits(&before, route.options(View::Plan), task).await?
            && !edits.is_empty()
        {
            if !before.is_at_end() {
                return Err(t(keys::PRESENT_PLAN_PAST).into());
            }
            let planned = plan::applied(before, edits, task).await?;
            let steps = completed(&planned, &Route::default(), task).await?;
            let document = planned.apply(DocumentAction::SetWalkthrough(steps))?;
            let route = Route::default().after(Navigation::Present(None));
            on_open.emit(Open { document, route });
            return Ok(());
        }
        if document.walkthrough().is_empty() || made_view(document.walkthrough()).is_some() {
            // Slides are steps of the document, so it must have the time that the comparison assumes.
            if let Focus { options, group: Some(group), .. } = focus(&document, &route)
                && options.comparison.is_some_and(|own| own.is_of_consumers())
                && let Some(ms) = options.takeover
                && document.takeover_ms(&group) != (ms..=ms)
            {
                let changed = document.apply(DocumentAction::SetTakeover(group, ms))?;
                let changed = open::computed(changed, task).await?;
                let steps =
                    followed(&changed, changed.walkthrough().to_vec(), &route, task).await?;
                let document = changed.apply(DocumentAction::SetWalkthrough(steps))?;
                let route = route.after(Navigation::Present(None));
                on_open.emit(Open { document, route });
                notice::info(t(keys::PRESENT_TAKEOVER));
                return Ok(());
            }
            let steps = followed(&document, document.walkthrough().to_vec(), &route, task).await?;
            on_action.emit(DocumentAction::SetWalkthrough(steps));
        }
        on_navigate.emit(Navigation::Present(None));
        Ok(())
    });
}

/// The group and the comparison of the Cluster view.
///
/// Slides that were edited or stored keep their own, because the user may only have looked elsewhere. A comparison in the view still replaces theirs.
fn focus(document: &Document, route: &Route) -> Focus {
    let mut options = ViewOptions::new(&route.options(View::Cluster), document);
    let mut group = match &route.selection {
        Some(Selection::Group(id)) => Some(Arc::<str>::from(&**id)),
        _ => None,
    };
    let is_edited = is_edited(document.walkthrough());
    let is_stored = MADE_FROM_VIEW.get() != Some(document.id());
    let own = made_view(document.walkthrough()).filter(|_| is_edited || is_stored);
    let mut kept = Vec::new();
    if let Some((open, compare)) = own {
        let is_chosen = options.comparison.is_some_and(Compare::is_of_consumers)
            || (options.group_figure && !is_edited);
        if !is_chosen {
            (group, options.group_figure) = (open.map(Arc::from), open.is_some());
        }
        if options.comparison.is_none() && document.runs().len() == 1 {
            options.comparison = compare.iter().find_map(kind_of);
            let flavor = Some(document.primary().flavor());
            let is_kept = |other: &&Comparison| kind_of(other).is_none() && other.flavor != flavor;
            kept.extend(compare.iter().filter(is_kept).cloned());
        }
    }
    if options.comparison.is_some_and(Compare::is_of_consumers) {
        (group, options.group_figure) = (document.compared_group(group.as_ref()), true);
    }
    let group = group.filter(|id| !document.primary().consumers(id).is_empty());
    Focus { options, group: group.map(|id| id.to_string()), kept, is_of_view: own.is_none() }
}

/// The comparison of the Cluster view from which a compared run can be made again.
const fn kind_of(other: &Comparison) -> Option<Compare> {
    match other {
        Comparison { rules: Some(_), .. } => Some(Compare::Rules),
        Comparison { protocol: Some(_), .. } => Some(Compare::Protocols),
        Comparison { is_static: Some(_), .. } => Some(Compare::Membership),
        _ => None,
    }
}

/// Brings `steps` up to date with the history: the setup, a slide per action and the conclusion.
async fn followed(
    document: &Document,
    mut steps: Vec<Step>,
    route: &Route,
    task: &Task,
) -> TaskResult<Vec<Step>> {
    let Focus { options, group, kept, is_of_view } = focus(document, route);
    let group = group.as_deref();
    let variations =
        options.comparison.map(|own| own.variations(document, group)).unwrap_or_default();
    let others = match options.comparison {
        Some(Compare::Rules) if !document.timed_design().is_kaas() => &[Variation::RealRules],
        _ => variations.get(1..).unwrap_or_default(),
    };
    let kafka = document
        .runs()
        .get(1)
        .map(|run| Comparison { flavor: Some(run.flavor()), ..Comparison::default() });
    let branches = match options.comparison {
        Some(Compare::Branches) => branches(document)?,
        _ => kept,
    };
    let has_labels = branches.iter().any(|other| other.label.is_some());
    let label = has_labels.then(|| worded(keys::CLUSTER_RUN_CURRENT));
    let others = others.iter().map(|other| comparison(document, other)).chain(branches);
    let step = Step {
        figure: match group {
            Some(_) if options.group_figure => FigureKind::Group,
            _ => FigureKind::Cluster,
        },
        group: group.map(str::to_owned),
        label,
        compare: others.chain(kafka).collect(),
        ..Step::default()
    };
    let finish = async |job| complete(job, task).await;
    let mut runs = Vec::new();
    for other in &step.compare {
        runs.push(finish(document.compared(other)).await?);
    }
    let mut runs = runs.into_iter();
    let mut next = |_: &Comparison| Ok(runs.next().expect("each comparison has its run"));
    let shown = ShownStep::new(document, 0, &step, &mut next).map_err(|error| tell(&error))?;
    let mut suggested = findings(document);
    // The findings take the place of the setup.
    let slides = shown.slides().skip(usize::from(!suggested.is_empty()));
    suggested.extend(collected(slides, task).await?);
    if let Some(index) = shown.follow(&mut steps, suggested) {
        notice::info(say(keys::PRESENT_UNDONE).count("number", index + 1).text());
    }
    if is_of_view {
        MADE_FROM_VIEW.set(Some(document.id()));
    }
    Ok(steps)
}

/// Yields to the browser between two slides.
pub async fn collected(slides: impl Iterator<Item = Step>, task: &Task) -> TaskResult<Vec<Step>> {
    let mut all = Vec::new();
    for slide in slides {
        all.push(slide);
        task.advance(all.len(), 0).await?;
    }
    Ok(all)
}

/// The document's walkthrough, brought up to date and with the slides that were dropped.
pub async fn completed(document: &Document, route: &Route, task: &Task) -> TaskResult<Vec<Step>> {
    let mut steps = document.walkthrough().to_vec();
    take_dropped(&mut steps);
    followed(document, steps, route, task).await
}

/// The latest branches, which leave room for Apache Kafka.
fn branches(document: &Document) -> Result<Vec<Comparison>, String> {
    let earlier = document.branches().len().saturating_sub(COMPARED_MAX - 1);
    let latest = (1..).zip(document.branches()).skip(earlier);
    let all = latest.map(|(number, branch): (usize, _)| {
        let name = say(keys::DRAWER_BRANCH).count("number", number);
        let other = document.comparison_with(branch);
        Ok(Comparison {
            label: Some(Text::translated(|locale| name.text_in(locale))),
            ..other.map_err(|error| tell(&error.0))?
        })
    });
    all.collect()
}

fn comparison(document: &Document, variation: &Variation) -> Comparison {
    let mut other = Comparison::default();
    match *variation {
        Variation::RealRules => other = document.comparison_with_kaas(),
        Variation::Protocol(protocol) => other.protocol = Some(<&str>::from(protocol).to_owned()),
        Variation::StaticMembers(is_static) => other.is_static = Some(is_static),
    }
    other
}

/// The worst findings of a volume or of Kafka's tables, each on the route of a group that it affects.
fn findings(document: &Document) -> Vec<Step> {
    let Some((opening, session)) = document.suggested_steps().next() else {
        return Vec::new();
    };
    let of_volume = document.volume().into_iter().flat_map(|opened| {
        let firsts = opened.diagnosis.kinds.iter().filter_map(|indexes| indexes.first());
        firsts.map(|index| &opened.diagnosis.findings[*index])
    });
    let of_tables = document.tables().into_iter().flat_map(|opened| &opened.report.findings);
    let steps = of_volume.chain(of_tables).filter_map(|finding| {
        let group =
            finding.groups.iter().find(|id| session.primary().scene().group(id).is_some())?;
        Some(Step { title: plain(&finding.message), group: Some(group.clone()), ..opening.clone() })
    });
    steps.take(FINDINGS_MAX).collect()
}

/// A message of the page as a caption. Its variables become the placeholders of the same names.
pub fn worded(key: Key) -> Text {
    let names = ["group", "unconsumedSeconds", "stalledSeconds", "duplicateSeconds"];
    let message =
        names.into_iter().fold(say(key), |message, name| message.arg(name, format!("{{{name}}}")));
    Text::translated(|locale| message.text_in(locale))
}
