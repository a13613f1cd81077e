//! The runs that play side by side under the document's clock.

use std::cell::RefCell;
use std::collections::BTreeSet;
use std::sync::Arc;

use orrery_figure::cluster::run_summary;
use orrery_measure::answer::value;
use orrery_scenario::Flavor;
use orrery_session::{
    Headline, Job, PhaseName, Placement, Progress, Scene, Session, SessionError, Variation,
};
use yew::prelude::*;

use super::{Figures, RunState, StageProps};
use crate::app::document::Document;
use crate::app::messages::{keys, t, tell};
use crate::app::progress::{Task, TaskError, TaskResult};
use crate::app::share::screen::{Screen, use_screen};
use crate::views::background::use_background;
use crate::views::cluster::drawer::branch_name;
use crate::views::cluster::state::Comparison;
use crate::widgets::same::{Same, SameArc};

/// The latest branches that play beside the document.
const BRANCHES_MAX: usize = 2;
/// Deadlines and events between two checks of the time.
const SLICE: u64 = 500;
/// How long compared consumers run on, so that their lag is seen to fall.
const CATCH_UP_MS: u64 = 3_000;

#[derive(Clone, PartialEq)]
pub struct ShownRun {
    pub run: RunState,
    pub title: String,
    pub summary: String,
    /// Whether it is the document's, so that edits go to it.
    pub is_own: bool,
    /// Its session, unless that is the document's.
    pub other: Option<Same<Session>>,
    /// The run against which its moves are judged.
    pub baseline: Option<RunState>,
    pub at_risk: GroupsAtRisk,
    pub phase_name: Option<PhaseName>,
}

/// The groups that the answer for a run names as able to lose offsets.
pub type GroupsAtRisk = Arc<BTreeSet<Arc<str>>>;

fn groups_at_risk(headline: Option<&Headline>, flavor: Flavor) -> GroupsAtRisk {
    let headline = headline.filter(|_| flavor == Flavor::Kaas);
    headline.map(|own| own.exposed.clone()).unwrap_or_default()
}

pub fn placements(runs: &[ShownRun]) -> Vec<SameArc<Placement>> {
    runs.iter().map(|shown| SameArc(shown.run.placement().clone())).collect()
}

/// The time that the figures show. At the document's end, compared runs are at their own, which may be later.
pub fn shown_time(document: &Document, runs: &[ShownRun]) -> u64 {
    let others = runs.iter().filter_map(|shown| shown.other.as_ref());
    others.map(|other| other.now()).fold(document.now(), u64::max)
}

/// The document's systems.
pub fn of_document(stage: &StageProps) -> Vec<ShownRun> {
    // A summary is about the result, which the figure of a phase does not show yet.
    let is_over = !stage.document.is_within_phases();
    let summary = |index: usize| {
        stage.result.headline.as_ref().filter(|_| is_over)?.summaries.get(index)?.as_ref().map(tell)
    };
    let runs = stage.document.runs().iter().enumerate();
    let shown = runs.map(|(index, run)| ShownRun {
        run: RunState::new(run),
        title: run.flavor().name().to_owned(),
        summary: summary(index).unwrap_or_default(),
        is_own: true,
        other: None,
        baseline: None,
        at_risk: groups_at_risk(stage.result.headline.as_ref(), run.flavor()),
        phase_name: stage.document.phase_name(run),
    });
    shown.collect()
}

/// What the other runs are computed from. It stays equal while only the position moves.
#[derive(Clone)]
struct Inputs {
    document: Document,
    variations: Vec<Variation>,
    comparison: Comparison,
    /// The group whose consumers are varied, and their assumed time to take over a partition.
    consumers: Option<(Arc<str>, Option<u32>)>,
}

impl PartialEq for Inputs {
    fn eq(&self, other: &Self) -> bool {
        self.document.has_same_script(&other.document)
            && self.document.branches().as_ptr() == other.document.branches().as_ptr()
            && self.variations == other.variations
            && self.consumers == other.consumers
    }
}

#[derive(PartialEq, Properties)]
pub struct ComparedProps {
    pub stage: StageProps,
    pub comparison: Comparison,
}

/// Simulates the other runs after each edit, and moves them along with the document.
#[component]
pub fn Compared(ComparedProps { stage, comparison }: &ComparedProps) -> Html {
    let (document, group) = (&stage.document, stage.group.as_deref());
    let variations = comparison.variations(document, group);
    let title = match (comparison, variations.first()) {
        (_, Some(own)) => tell(&own.title()),
        (Comparison::Rules, _) if !document.timed_design().is_kaas() => {
            tell(&document.timed_design().title())
        }
        _ => t(keys::CLUSTER_RUN_CURRENT),
    };
    let inputs = Inputs {
        document: document.clone(),
        variations,
        comparison: *comparison,
        consumers: (stage.group.clone())
            .filter(|_| comparison.is_of_consumers())
            .map(|group| (group, stage.options.takeover)),
    };
    let (result, is_pending) = use_background(inputs, simulate);
    let followers = use_memo(result.clone(), |result| {
        let others = result.iter().flatten().flat_map(|others| others.iter().cloned());
        RefCell::new(others.collect::<Vec<_>>())
    });
    let others = use_memo((document.clone(), result.clone()), |(document, _)| {
        let follow = |(title, session): &mut (String, Session)| {
            session.follow(document);
            shown(title.clone(), session, false)
        };
        followers.borrow_mut().iter_mut().map(follow).collect::<Vec<_>>()
    });
    let current = result
        .clone()
        .and_then(Result::ok)
        .filter(|_| !is_pending && !comparison.is_of_consumers());
    let others_at_risk = use_memo((stage.result.clone(), current.clone()), |(told, others)| {
        let at_risk = |(_, other): &(String, Session)| {
            let mut other = other.clone();
            other.follow(&told.session);
            groups_at_risk(other.headline(None).as_ref(), other.primary().flavor())
        };
        Vec::from_iter(others.iter().flat_map(|all| all.iter()).map(at_risk))
    });
    let contrast =
        use_memo((stage.result.clone(), current, title.clone()), |(told, others, title)| {
            let (name, mut baseline) = others.as_ref()?.last()?.clone();
            baseline.follow(&told.session);
            let titles = [title, &name].map(|title| value::name(title));
            Some(Same::new(told.session.contrast(&baseline, titles)))
        });
    use_effect_with(((*contrast).clone(), stage.on_contrast.clone()), |(contrast, report)| {
        report.emit(contrast.clone())
    });
    let mut runs = Vec::clone(&others);
    for (shown, at_risk) in runs.iter_mut().zip(others_at_risk.iter()) {
        shown.at_risk = at_risk.clone();
    }
    if runs.is_empty() || !comparison.is_of_consumers() {
        runs.push(ShownRun {
            at_risk: groups_at_risk(stage.result.headline.as_ref(), document.primary().flavor()),
            ..shown(title, document, true)
        });
    }
    // A changed design is judged against kaas.
    if let ([other, own], false, Comparison::Rules) = (runs.as_mut_slice(), is_pending, comparison)
    {
        own.baseline = Some(other.run.clone());
    }
    let scenes = runs.iter().map(|shown| {
        (shown.run.shared_scene(), shown.baseline.as_ref().map(RunState::shared_scene))
    });
    let summaries = use_memo(scenes.collect::<Vec<_>>(), |scenes| {
        scenes
            .iter()
            .map(|(scene, baseline)| summary(scene, baseline.as_deref()))
            .collect::<Vec<_>>()
    });
    for (shown, summary) in runs.iter_mut().zip(summaries.iter()) {
        shown.summary.clone_from(summary);
    }
    let stated = contrast
        .iter()
        .filter(|_| !document.is_within_phases())
        .flat_map(|contrast| contrast.summaries().unwrap_or_default());
    for (shown, summary) in runs.iter_mut().rev().zip(stated) {
        shown.summary = tell(&summary);
    }
    let named = |run: &ShownRun| (run.title.clone(), run.other.as_deref().cloned());
    use_screen(match is_pending {
        true => Screen::Pending,
        false => Screen::Compared(runs.iter().map(named).collect()),
    });
    html! {
        <>
            if let Some(Err(error)) = &result {
                <p class="callout err" role="alert">{ error }</p>
            }
            <Figures stage={stage.clone()} {runs} />
        </>
    }
}

fn shown(title: String, session: &Session, is_own: bool) -> ShownRun {
    ShownRun {
        run: RunState::new(session.primary()),
        title,
        summary: String::new(),
        other: (!is_own).then(|| Same::new(session.clone())),
        is_own,
        baseline: None,
        phase_name: None,
        at_risk: GroupsAtRisk::default(),
    }
}

fn summary(scene: &Scene, baseline: Option<&Scene>) -> String {
    tell(&run_summary(scene, baseline))
}

/// The other runs, up to one end. For compared consumers, they include the document's own.
async fn simulate(inputs: &Inputs, task: &Task) -> TaskResult<Vec<(String, Session)>> {
    let (mut base, mut runs, mut margin) = (inputs.document.session().clone(), Vec::new(), 0);
    let variations = match (inputs.comparison, &inputs.consumers, &*inputs.variations) {
        (Comparison::Branches, ..) => {
            let branches = base.branches().iter().enumerate();
            let latest = branches.skip(base.branches().len().saturating_sub(BRANCHES_MAX));
            runs.extend(latest.map(|(index, branch)| (branch_name(index), branch.clone())));
            &[][..]
        }
        (Comparison::Rules, ..) if !base.timed_design().is_kaas() => {
            let kaas = base.timed_design().released();
            runs.push((tell(&kaas.title()), complete(base.under(kaas), task).await?));
            &[]
        }
        (_, Some((group, takeover)), [own, others @ ..]) => {
            (base, margin) = (assuming(&base, group, *takeover, task).await?, CATCH_UP_MS);
            runs.push((tell(&own.title()), base.clone()));
            others
        }
        _ => &[],
    };
    for variation in variations {
        let run = complete(base.vary(*variation), task).await?;
        runs.push((tell(&variation.title()), run));
    }
    let ends = runs.iter().map(|(_, run)| run.end());
    let end = ends.fold(base.end(), u64::max) + margin;
    for (_, run) in runs.iter_mut().filter(|(_, run)| run.end() < end) {
        *run = complete(run.until(end), task).await?;
    }
    Ok(runs)
}

/// The session with the assumed time to take over a partition, if there is one.
pub async fn assuming(
    session: &Session,
    group: &str,
    takeover: Option<u32>,
    task: &Task,
) -> TaskResult<Session> {
    match takeover {
        Some(ms) => complete(session.with_takeover(group, ms), task).await,
        None => Ok(session.clone()),
    }
}

/// Finishes a job in slices.
pub async fn complete(job: Result<Job, SessionError>, task: &Task) -> TaskResult<Session> {
    let failed = |error: SessionError| TaskError::Failed(tell(&error.0));
    task.begin(keys::PLAN_SIMULATING);
    let (mut job, mut steps) = (job.map_err(failed)?, 0);
    loop {
        match job.advance(SLICE).map_err(failed)? {
            Progress::Done(session) => return Ok(session),
            Progress::Pending(rest) => job = rest,
        }
        steps += SLICE as usize;
        task.advance(steps, 0).await?;
    }
}
