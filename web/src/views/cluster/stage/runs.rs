//! The runs that play side by side under the document's clock.

use std::cell::RefCell;

use orrery::figure::cluster::run_summary;
use orrery::protocol::rules::Rules;
use orrery::session::{Job, Placement, Progress, Scene, Session, SessionError, Variation};
use yew::prelude::*;

use super::{Figures, RunState, StageProps};
use crate::app::document::Document;
use crate::app::messages::{keys, t, tell};
use crate::app::progress::{Task, TaskError, TaskResult};
use crate::views::background::use_background;
use crate::views::cluster::drawer::branch_name;
use crate::views::cluster::state::Comparison;
use crate::widgets::same::SameArc;

/// The latest branches that play beside the document.
const BRANCHES_MAX: usize = 2;
/// Deadlines and events between two checks of the time.
const SLICE: u64 = 500;

#[derive(Clone, PartialEq)]
pub struct ShownRun {
    pub run: RunState,
    pub title: String,
    pub summary: String,
    /// Whether it is the document's, so that edits go to it.
    pub is_own: bool,
    /// The run against which its moves are judged.
    pub baseline: Option<RunState>,
}

pub fn placements(runs: &[ShownRun]) -> Vec<SameArc<Placement>> {
    runs.iter()
        .map(|shown| SameArc(shown.run.placement().clone()))
        .collect()
}

/// The document's systems.
pub fn of_document(stage: &StageProps) -> Vec<ShownRun> {
    // A summary is about the result, which the figure of a phase does not show yet.
    let is_over = !stage.document.is_within_phases();
    let summary = |index: usize| {
        stage
            .told
            .headline
            .as_ref()
            .filter(|_| is_over)?
            .summaries
            .get(index)?
            .as_ref()
            .map(tell)
    };
    let runs = stage.document.runs().iter().enumerate();
    let shown = runs.map(|(index, run)| ShownRun {
        run: RunState::new(run),
        title: run.flavor().name().to_owned(),
        summary: summary(index).unwrap_or_default(),
        is_own: true,
        baseline: None,
    });
    shown.collect()
}

/// What the other runs are computed from. It stays equal while only the position moves.
#[derive(Clone)]
struct Inputs {
    document: Document,
    variations: Vec<Variation>,
    comparison: Comparison,
}

impl PartialEq for Inputs {
    fn eq(&self, other: &Self) -> bool {
        self.document.has_same_script(&other.document)
            && self.document.branches().as_ptr() == other.document.branches().as_ptr()
            && self.variations == other.variations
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
    let (document, group) = (
        &stage.document,
        stage
            .selected
            .groups
            .first()
            .or(stage.document.primary().phase_group())
            .map(|id| &**id),
    );
    let variations = comparison.variations(document, group);
    let title = match (comparison, variations.first()) {
        (_, Some(own)) => tell(&own.title()),
        (Comparison::Rules, _) => t(keys::CLUSTER_RUN_VARIANT),
        _ => t(keys::CLUSTER_RUN_CURRENT),
    };
    let inputs = Inputs {
        document: document.clone(),
        variations,
        comparison: *comparison,
    };
    let (result, is_pending) = use_background(inputs, simulate);
    let followers = use_memo(result.clone(), |result| {
        let others = result
            .iter()
            .flatten()
            .flat_map(|others| others.iter().cloned());
        RefCell::new(others.collect::<Vec<_>>())
    });
    let others = use_memo((document.clone(), result.clone()), |(document, _)| {
        let follow = |(title, session): &mut (String, Session)| {
            session.follow(document);
            shown(title.clone(), session, false)
        };
        followers
            .borrow_mut()
            .iter_mut()
            .map(follow)
            .collect::<Vec<_>>()
    });
    let mut runs = vec![shown(title, document, true)];
    runs.extend(others.iter().cloned());
    // A faulty variant is judged against the real rules.
    if let ([own, other], false, Comparison::Rules) = (runs.as_mut_slice(), is_pending, comparison)
    {
        own.baseline = Some(other.run.clone());
    }
    if !matches!(comparison, Comparison::Protocols | Comparison::Membership) {
        runs.rotate_left(1);
    }
    let scenes = runs.iter().map(|shown| {
        (
            shown.run.shared_scene(),
            shown.baseline.as_ref().map(RunState::shared_scene),
        )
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
        is_own,
        baseline: None,
    }
}

fn summary(scene: &Scene, baseline: Option<&Scene>) -> String {
    tell(&run_summary(scene, baseline))
}

async fn simulate(inputs: &Inputs, task: &Task) -> TaskResult<Vec<(String, Session)>> {
    let document = &inputs.document;
    let variations = match inputs.comparison {
        Comparison::Branches => {
            let branches = document.branches().iter().enumerate();
            let latest = branches.skip(document.branches().len().saturating_sub(BRANCHES_MAX));
            return Ok(latest
                .map(|(index, branch)| (branch_name(index), branch.clone()))
                .collect());
        }
        Comparison::Rules if document.rules() != Rules::default() => &[Variation::RealRules],
        _ => inputs.variations.get(1..).unwrap_or_default(),
    };
    let mut others = Vec::new();
    for variation in variations {
        others.push((
            tell(&variation.title()),
            complete(document.vary(*variation), task).await?,
        ));
    }
    Ok(others)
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
