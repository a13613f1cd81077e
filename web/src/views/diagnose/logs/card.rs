//! One diagnosis: the cause, what to do, the evidence and the replay.

use orrery::diagnose::incident::{self, advice};
use orrery::diagnose::{Confidence, Diagnosis};
use orrery::figure::{self, Frame};
use yew::prelude::*;

use super::lines::quote;
use crate::app::Open;
use crate::app::logs::{Logs, with_logs};
use crate::app::messages::{keys, say, t, tell};
use crate::app::route::{Navigation, Route, View};
use crate::views::diagnose::wording::prose;
use crate::views::learn::show_runbook_entry;
use crate::views::replay::{ReplayButtons, comparison};
use crate::widgets::figure::drawing;
use crate::widgets::fold::Fold;
use crate::widgets::same::Same;
use crate::widgets::size::use_frame;

#[derive(Clone, PartialEq, Properties)]
pub struct CardProps {
    pub logs: Same<Logs>,
    pub index: usize,
    pub on_navigate: Callback<Navigation>,
    pub on_open: Callback<Open>,
}

impl CardProps {
    fn diagnosis(&self) -> &Diagnosis {
        &self.logs.report.diagnoses[self.index]
    }
}

/// Only the first diagnosis is expanded, and a replay runs only when it is shown.
#[component]
pub fn DiagnosisCard(props: &CardProps) -> Html {
    let diagnosis = props.diagnosis();
    let subjects = [
        (keys::LOGS_GROUP, &diagnosis.group_id),
        (keys::LOGS_MEMBER, &diagnosis.member),
        (keys::LOGS_COORDINATOR, &diagnosis.coordinator),
    ];
    let subjects = subjects
        .into_iter()
        .filter_map(|(key, name)| Some(say(key).name("name", name.as_ref()?)));
    let confidence = if diagnosis.confidence == Confidence::High {
        "accent"
    } else {
        "warn"
    };
    let details = html! { <Details ..props.clone() /> };
    html! {
        <article class="card logs-part">
            <div class="row">
                <h2>{ tell(&diagnosis.cause.title()) }</h2>
                <span class={classes!("pill", confidence)}>{ tell(&diagnosis.confidence.message()) }</span>
            </div>
            <p class="row logs-subjects">for subject in subjects { <span>{ subject.html() }</span> }</p>
            <p>{ prose(&diagnosis.summary) }</p>
            if props.index == 0 { { details } } else { <Fold title={t(keys::LOGS_DETAILS)}>{ details }</Fold> }
        </article>
    }
}

#[component]
fn Details(props: &CardProps) -> Html {
    let diagnosis = props.diagnosis();
    let (cause, on_navigate) = (diagnosis.cause, props.on_navigate.clone());
    let mut advice = advice(cause, &diagnosis.facts).into_iter();
    let evidence = diagnosis
        .evidence
        .iter()
        .map(|line| html! { <li>{ quote(line) }</li> });
    html! {
        <div class="logs-details">
            <IncidentFigure ..props.clone() />
            <div class="logs-part">
                <h3>{ t(keys::LEARN_REMEDY) }</h3>
                if let Some(action) = advice.next() { <p><b>{ prose(&action) }</b></p> }
                if advice.len() > 0 { <ul class="bullets">for step in advice { <li>{ prose(&step) }</li> }</ul> }
                if let Some(fetch) = &diagnosis.fetch { <h3>{ t(keys::LEARN_CHECKS) }</h3><p>{ prose(fetch) }</p> }
                <h3>{ t(keys::LOGS_EVIDENCE) }</h3>
                <ol class="logs-evidence">{ for evidence }</ol>
                if !diagnosis.consequences.is_empty() {
                    <Fold title={t(keys::LOGS_CONSEQUENCES)}>{ diagnosis.consequences.iter().map(quote).collect::<Html>() }</Fold>
                }
                <p>
                    { prose(&cause.explanation()) }{ " " }
                    <button type="button" class="link" onclick={move |_| show_runbook_entry(cause.id(), &on_navigate)}>{ t(keys::LOGS_RUNBOOK) }</button>
                </p>
            </div>
            <div class="logs-part"><h3>{ t(keys::LOGS_REPLAY) }</h3>{ replay(props) }</div>
        </div>
    }
}

#[component]
fn IncidentFigure(props: &CardProps) -> Html {
    let node = use_node_ref();
    let frame = use_frame(node.clone()).map(|frame| Frame { height: 0, ..frame });
    let drawn = use_memo(
        (props.logs.clone(), props.index, frame),
        |(logs, _, frame)| {
            figure::incident::draw((*frame)?, &logs.report, props.diagnosis()).map(Same::new)
        },
    );
    html! { <div ref={node} class="logs-figure">{ drawn.as_ref().as_ref().map(|drawn| drawing(drawn, &|_, _| None)) }</div> }
}

fn replay(props: &CardProps) -> Html {
    let Diagnosis { cause, facts, .. } = props.diagnosis();
    let replay = match incident::replay(*cause, facts) {
        Ok(replay) => replay,
        Err(reason) => return html! { <p class="dim">{ prose(&reason) }</p> },
    };
    let buttons = ReplayButtons {
        cause: *cause,
        route: with_logs(&Route::of(View::Diagnose)),
        on_open: props.on_open.clone(),
    };
    let fixed = replay.fixed.as_ref();
    html! {
        <>
            <p class={classes!("callout", (!replay.reproduced).then_some("warn"))}>{ prose(&replay.verdict) }</p>
            if let Some(fixed) = fixed { <p>{ prose(&fixed.introduction()) }{ " " }<b>{ tell(&fixed.outcome) }</b></p> }
            { comparison(&replay.measures, fixed.map(|fixed| &fixed.measures), []) }
            { buttons.buttons(&replay.scenario, fixed) }
            <h4>{ t(keys::LOGS_ASSUMPTIONS) }</h4>
            <ul class="bullets hint">for assumption in &replay.assumptions { <li>{ prose(assumption) }</li> }</ul>
        </>
    }
}
