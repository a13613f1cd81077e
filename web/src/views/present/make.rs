//! Makes a walkthrough of what the page shows: the history, a volume's findings, a plan or a diagnosis.

use std::cell::RefCell;
use std::sync::Arc;

use orrery_figure::walkthrough::{MadeSlides, ShownStep, add_slides, plain};
use orrery_scenario::walkthrough::{COMPARED_MAX, Comparison, FigureKind, Step, Text};
use orrery_session::Variation;
use yew::Callback;

use crate::app::document::{Document, DocumentAction};
use crate::app::logs::Logs;
use crate::app::messages::{Key, keys, say, t, tell};
use crate::app::progress::{self, Task, TaskResult};
use crate::app::route::{Navigation, REVIEW, Route, Selection, View};
use crate::app::{Open, notice, open};
use crate::views::cluster::complete;
use crate::views::cluster::state::{Comparison as Compare, Editor, ViewOptions};
use crate::views::diagnose::logs::lesson;
use crate::views::plan;

const FINDINGS_MAX: usize = 5;

/// The slides that were made last, with the id of their document and the view that they show.
#[derive(Clone, Default)]
struct Made {
    document: u32,
    route: Route,
    slides: MadeSlides,
}

impl Made {
    /// Once slides are edited, they keep their group and their comparison.
    fn follows_view(&self, steps: &[Step]) -> bool {
        self.slides.is_empty() || self.slides.are(steps)
    }

    fn is_for(&self, document: &Document) -> bool {
        self.document == document.id() && !document.walkthrough().is_empty()
    }
}

thread_local! {
    static MADE: RefCell<Made> = RefCell::default();
}

fn made_for(document: &Document) -> Made {
    if MADE.with_borrow(|made| made.is_for(document)) {
        return MADE.with_borrow(Made::clone);
    }
    Made {
        document: document.id(),
        ..Made::default()
    }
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
        if shows_review(&document, &route) {
            on_navigate.emit(Navigation::Present(Some(REVIEW)));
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
        let is_made = MADE.with_borrow(|made| made.is_for(&document) && !made.slides.is_empty());
        if document.walkthrough().is_empty() || is_made {
            // Slides are steps of the document, so it must have the time that the comparison assumes.
            if let (options, Some(group)) = in_view(&document, &route)
                && options.comparison.is_some_and(|own| own.is_of_consumers())
                && made_for(&document).follows_view(document.walkthrough())
                && let Some(ms) = options.takeover
                && document.takeover_ms(&group) != (ms..=ms)
            {
                let changed = document.apply(DocumentAction::SetTakeover(group, ms))?;
                let changed = open::computed(changed, task).await?;
                let (steps, _) = followed(&changed, &route, task).await?;
                let document = changed.apply(DocumentAction::SetWalkthrough(steps))?;
                let route = route.after(Navigation::Present(None));
                on_open.emit(Open { document, route });
                notice::info(t(keys::PRESENT_TAKEOVER));
                return Ok(());
            }
            let (steps, _) = followed(&document, &route, task).await?;
            on_action.emit(DocumentAction::SetWalkthrough(steps));
        }
        on_navigate.emit(Navigation::Present(None));
        Ok(())
    });
}

fn shows_review(document: &Document, route: &Route) -> bool {
    let editor = ViewOptions::new(&route.options(View::Cluster), document).editor;
    (route.view == View::Verify && document.walkthrough().is_empty())
        || (route.view == View::Cluster && editor == Some(Editor::Rules))
}

/// The options of the Cluster view, and its group if that has consumers.
fn in_view(document: &Document, route: &Route) -> (ViewOptions, Option<String>) {
    let mut options = ViewOptions::new(&route.options(View::Cluster), document);
    let mut group = match &route.selection {
        Some(Selection::Group(id)) => Some(Arc::<str>::from(&**id)),
        _ => None,
    };
    if options.comparison.is_some_and(|own| own.is_of_consumers()) {
        (group, options.group_figure) = (document.compared_group(group.as_ref()), true);
    }
    let group = group.filter(|id| !document.primary().consumers(id).is_empty());
    (options, group.map(|id| id.to_string()))
}

/// The setup, a slide per action and the conclusion, with the group and the comparison that the Cluster view shows.
async fn suggested(document: &Document, route: &Route, task: &Task) -> TaskResult<Vec<Step>> {
    let (options, group) = in_view(document, route);
    let group = group.as_deref();
    let variations = options
        .comparison
        .map(|own| own.variations(document, group))
        .unwrap_or_default();
    let others = match options.comparison {
        Some(Compare::Rules) if !document.timed_design().is_kaas() => &[Variation::RealRules],
        _ => variations.get(1..).unwrap_or_default(),
    };
    let kafka = document.runs().get(1).map(|run| Comparison {
        flavor: Some(run.flavor()),
        ..Comparison::default()
    });
    let branches = match options.comparison {
        Some(Compare::Branches) => branches(document)?,
        _ => Vec::new(),
    };
    let label = (!branches.is_empty()).then(|| worded(keys::CLUSTER_RUN_CURRENT));
    let others = others
        .iter()
        .map(|other| comparison(document, other))
        .chain(branches);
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
    let ranking = match group.filter(|_| variations.len() > 1) {
        Some(group) => Some(document.ranking_answer(group, &variations, finish).await?),
        None => None,
    };
    let mut runs = runs.into_iter();
    let mut next = |_: &Comparison| Ok(runs.next().expect("each comparison has its run"));
    let shown = ShownStep::new(document, 0, &step, &mut next).map_err(|error| tell(&error))?;
    let mut steps = findings(document);
    // The findings take the place of the setup.
    let slides = shown.slides(ranking).skip(usize::from(!steps.is_empty()));
    steps.extend(collected(slides, task).await?);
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

/// The document's walkthrough, brought up to date with its history, and all slides of that history.
async fn followed(
    document: &Document,
    route: &Route,
    task: &Task,
) -> TaskResult<(Vec<Step>, Vec<Step>)> {
    let (mut made, mut steps) = (made_for(document), document.walkthrough().to_vec());
    if made.follows_view(&steps) {
        made.route = route.clone();
    }
    let all = suggested(document, &made.route, task).await?;
    if let Some(index) = made.slides.follow(document, &mut steps, all.clone()) {
        notice::info(say(keys::PRESENT_UNDONE).count("number", index + 1).text());
    }
    MADE.set(made);
    Ok((steps, all))
}

/// The same walkthrough, with the slides that were dropped.
pub async fn completed(document: &Document, route: &Route, task: &Task) -> TaskResult<Vec<Step>> {
    let (mut steps, all) = followed(document, route, task).await?;
    add_slides(&mut steps, usize::MAX, all);
    Ok(steps)
}

/// Inserts the details of the slide with this index before it.
pub fn open_slide(document: &Document, steps: &mut Vec<Step>, index: usize, details: Vec<Step>) {
    let mut made = made_for(document);
    made.slides.open(document, steps, index, details);
    MADE.set(made);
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

/// A message of the page as a caption. Its variables become the placeholders of the same names.
pub fn worded(key: Key) -> Text {
    let names = [
        "group",
        "unconsumedSeconds",
        "stalledSeconds",
        "duplicateSeconds",
    ];
    let message = names.into_iter().fold(say(key), |message, name| {
        message.arg(name, format!("{{{name}}}"))
    });
    Text::translated(|locale| message.text_in(locale))
}
