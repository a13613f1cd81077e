//! One diagnosis: its answer, the evidence and the replay.

use orrery::content::{RunbookEntry, runbook};
use orrery::diagnose::DiagnosedCause;
use orrery::diagnose::incident::Reproduction;
use orrery::figure::{self, Frame};
use yew::prelude::*;

use super::lines::quote;
use crate::app::Open;
use crate::app::logs::{Logs, with_logs};
use crate::app::messages::{keys, locale, say, t};
use crate::app::route::{Navigation, Route, View};
use crate::views::learn::show_runbook_entry;
use crate::views::replay::ReplayButtons;
use crate::widgets::answer::answer;
use crate::widgets::figure::drawing;
use crate::widgets::fold::Fold;
use crate::widgets::same::Same;
use crate::widgets::size::use_frame;
use crate::widgets::ui;

#[derive(Clone, PartialEq, Properties)]
pub struct CardProps {
    pub logs: Same<Logs>,
    pub index: usize,
    pub on_navigate: Callback<Navigation>,
    pub on_open: Callback<Open>,
}

impl CardProps {
    fn found(&self) -> &DiagnosedCause {
        &self.logs.investigation.causes[self.index]
    }
}

/// The first diagnosis has the page's answer. Only its evidence is expanded, and a replay runs only when it is shown.
#[component]
pub fn DiagnosisCard(props: &CardProps) -> Html {
    let details = html! { <Details ..props.clone() /> };
    html! {
        <article class={classes!("logs-part", (props.index > 0).then_some("card"))}>
            if props.index == 0 { { details } } else {
                { answer(&props.found().answer(), "h2", Html::default()) }
                <Fold title={t(keys::LOGS_DETAILS)}>{ details }</Fold>
            }
        </article>
    }
}

#[component]
fn Details(props: &CardProps) -> Html {
    let found = props.found();
    let diagnosis = &found.diagnosis;
    let (cause, on_navigate) = (diagnosis.cause, props.on_navigate.clone());
    let subjects = [
        (keys::LOGS_MEMBER, &diagnosis.member),
        (keys::LOGS_COORDINATOR, &diagnosis.coordinator),
    ];
    let subjects = subjects
        .into_iter()
        .filter_map(|(key, name)| Some(say(key).name("name", name.as_ref()?)));
    let replay = use_memo((props.logs.clone(), props.index), |_| {
        found.replay().map(Same::new)
    });
    let entry = use_memo((found.runbook_entry(), locale()), |(id, locale)| {
        runbook(id, *locale).pop()
    });
    let buttons = ReplayButtons {
        cause,
        route: with_logs(&Route::of(View::Diagnose)),
        on_open: props.on_open.clone(),
    };
    html! {
        <div class="logs-part logs-details">
            <IncidentFigure ..props.clone() />
            <div class="row logs-subjects">
                if let Ok(replay) = &*replay { { buttons.buttons(&replay.scenario, replay.fixed.as_ref()) } }
                if let Some(RunbookEntry { id, title, .. }) = (*entry).clone() {
                    <button type="button" class="link" onclick={move |_| show_runbook_entry(id, &on_navigate)}>
                        { say(keys::LOGS_RUNBOOK).arg("cause", title).text() }
                    </button>
                }
                for subject in subjects { <span>{ subject.html() }</span> }
            </div>
            <ol class="logs-evidence" aria-label={t(keys::LOGS_EVIDENCE)}>for line in &diagnosis.evidence { <li>{ quote(line) }</li> }</ol>
            if !diagnosis.consequences.is_empty() {
                <Fold title={t(keys::LOGS_CONSEQUENCES)}>{ diagnosis.consequences.iter().map(quote).collect::<Html>() }</Fold>
            }
            <Fold title={t(keys::LOGS_REPLAY)}>
                { match &*replay {
                    Ok(replay) => html! { <ReplayAnswer replay={replay.clone()} /> },
                    Err(reason) => html! { <p class="dim">{ ui::prose(reason) }</p> },
                } }
            </Fold>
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
            let (timeline, diagnosis) = (&logs.investigation.timeline, &props.found().diagnosis);
            figure::incident::draw_timeline((*frame)?, timeline, diagnosis).map(Same::new)
        },
    );
    html! { <div ref={node} class="logs-figure">{ drawn.as_ref().as_ref().map(|drawn| drawing(drawn, &|_, _| None)) }</div> }
}

#[derive(PartialEq, Properties)]
struct ReplayProps {
    replay: Same<Reproduction>,
}

#[component]
fn ReplayAnswer(ReplayProps { replay }: &ReplayProps) -> Html {
    answer(&replay.answer(), "h2", Html::default())
}
