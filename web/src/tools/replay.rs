//! Presents the replay of a drill.

use orrery_diagnose::incident::{Cause, FAULT_AT, FixTrial};
use orrery_measure::answer::then;
use orrery_measure::ownership::Ownership;
use orrery_pictures::walkthrough::ShownStep;
use orrery_scenario::walkthrough::{Comparison, FigureKind, Step};
use serde_json::Value;
use yew::prelude::*;

use crate::app::document::{Document, DocumentAction};
use crate::app::messages::{keys, say, t};
use crate::app::route::{Navigation, Route};
use crate::app::{Open, open, progress};
use crate::tools::present::{plain, worded};

/// Makes the buttons that present the replay of one incident.
#[derive(Clone)]
pub struct ReplayButtons {
    pub cause: Cause,
    /// The route to start from, so that the view that opened the replay keeps its state.
    pub route: Route,
    pub on_open: Callback<Open>,
}

impl ReplayButtons {
    /// Buttons for the first step of the replay and for the last, which has the fix.
    pub fn buttons(&self, scenario: &Value, fixed: &FixTrial) -> Html {
        let button = |label, is_fix| {
            let (this, scenario, fixed) = (self.clone(), scenario.clone(), fixed.clone());
            let onclick = move |_| this.clone().open(scenario.clone(), fixed.clone(), is_fix);
            html! { <button type="button" class="btn" {onclick}>{ t(label) }</button> }
        };
        html! { <div class="row">{ button(keys::REPLAY_OPEN, false) }{ button(keys::REPLAY_OPEN_FIXED, true) }</div> }
    }

    fn open(self, scenario: Value, fixed: FixTrial, starts_at_fix: bool) {
        progress::spawn(async move |task| {
            let document = open::computed(Document::of_text(&scenario.to_string())?, task).await?;
            let group = scenario["steps"][0]["group"].as_str().unwrap_or_default();
            let mut steps = steps(&document, group, self.cause);
            steps.push(fixed_step(group, &fixed));
            let step = if starts_at_fix { steps.len() } else { 1 };
            let document = document
                .with_title(|locale| {
                    say(keys::REPLAY_TITLE)
                        .arg("subject", plain(&self.cause.title()).get(locale))
                        .text_in(locale)
                })
                .apply(DocumentAction::SetWalkthrough(steps))?;
            let route = self.route.after(Navigation::Present(None)).after(Navigation::Step(step));
            self.on_open.emit(Open { document, route });
            Ok(())
        });
    }
}

/// Before the fault, its worst moment and its cost.
fn steps(document: &Document, group: &str, cause: Cause) -> Vec<Step> {
    let step = |figure, at, title| Step {
        figure,
        at,
        title,
        group: Some(group.to_owned()),
        ..Step::default()
    };
    let worst = Ownership::of(document.primary().playback(), group).worst_time(FAULT_AT);
    let mut steps = vec![
        Step {
            text: worded(keys::REPLAY_SIMULATED),
            ..step(FigureKind::Group, Some(FAULT_AT - 1), worded(keys::REPLAY_BEFORE))
        },
        step(FigureKind::Group, worst, plain(&cause.title())),
        step(FigureKind::Chart, None, worded(keys::PRESENT_COST)),
    ];
    // Consumers with bad settings exist only from the fault on.
    steps.retain(|step| {
        ShownStep::new(document, 0, step, &mut |_| Ok(document.session().clone())).is_ok()
    });
    steps
}

/// The charts of the original run and of the run with the fix.
fn fixed_step(group: &str, fixed: &FixTrial) -> Step {
    let answer = fixed.answer();
    let text = answer.reason.into_iter().chain(answer.limits).reduce(then);
    Step {
        figure: FigureKind::Chart,
        group: Some(group.to_owned()),
        title: plain(&answer.conclusion),
        text: text.as_ref().map(plain).unwrap_or_default(),
        label: Some(worded(keys::REPLAY_ORIGINAL)),
        compare: vec![Comparison {
            label: Some(worded(keys::REPLAY_FIXED)),
            scenario: fixed.scenario.as_object().cloned().unwrap_or_default(),
            ..Comparison::default()
        }],
        ..Step::default()
    }
}
