//! What the view shows until something has been opened.

use orrery_measure::answer::{Command, System};
use yew::prelude::*;

use super::DiagnoseProps;
use super::logs::close_button;
use super::paste::PasteBox;
use crate::app::messages::{keys, t};
use crate::app::{examples, progress};
use crate::tools::evidence::logs;
use crate::widgets::fields::LoneCommand;
use crate::widgets::report::report;

pub fn start(props: &DiagnoseProps) -> Html {
    let (opener, on_open) = (props.opener.clone(), props.on_open.clone());
    let open_log = move |_| opener.load(async |_| Ok(logs::Logs::example().show()));
    let open_sample = move |_| {
        let on_open = on_open.clone();
        progress::spawn(async move |task| {
            examples::sample_volume(task).await.map(|open| on_open.emit(open))
        });
    };
    let heading = html! { <><h1>{ t(keys::DIAGNOSE_START_TITLE) }</h1><p class="lead">{ t(keys::DIAGNOSE_START_LEAD) }</p></> };
    let ways_in = html! {
        <>
            if props.options.has(logs::OPTION) { <p class="callout row">{ t(keys::LOGS_GONE) }{ close_button(&props.on_navigate) }</p> }
            <div class="row">
                <button type="button" class="btn" onclick={open_log}>{ t(keys::LOGS_SAMPLE) }</button>
                <button type="button" class="btn" onclick={open_sample}>{ t(keys::DIAGNOSE_SAMPLE) }</button>
            </div>
            <PasteBox opener={props.opener.clone()} />
            <div class="card stack">{ how_to_copy() }</div>
        </>
    };
    html! { <div class="report">{ report(Html::default(), heading, ways_in) }</div> }
}

/// The command that copies a cluster, for each system.
pub fn how_to_copy() -> Html {
    html! {
        <>
            <h2>{ t(keys::LOGS_COLLECT) }</h2>
            <LoneCommand command={Command::Copy(System::Kafka)} />
            <h2>{ t(keys::DIAGNOSE_COPY_TITLE) }</h2>
            <LoneCommand command={Command::Copy(System::Kaas)} />
            <p class="hint">{ t(keys::DIAGNOSE_COPY_HINT) }</p>
        </>
    }
}
