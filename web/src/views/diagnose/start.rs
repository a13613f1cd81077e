//! What the view shows until something has been opened.

use yew::prelude::*;

use super::DiagnoseProps;
use super::paste::PasteBox;
use crate::app::messages::{keys, t};
use crate::app::{examples, logs, progress};
use crate::widgets::ui;

pub fn start(props: &DiagnoseProps) -> Html {
    let (opener, on_open) = (props.opener.clone(), props.on_open.clone());
    let open_log = move |_| opener.load(async |_| Ok(logs::Logs::example().show()));
    let open_sample = move |_| {
        let on_open = on_open.clone();
        progress::spawn(async move |task| {
            examples::sample_volume(task)
                .await
                .map(|open| on_open.emit(open))
        });
    };
    html! {
        <div class="split">
            <div class="split-words">
                <h1>{ t(keys::DIAGNOSE_START_TITLE) }</h1>
                <p class="lead">{ t(keys::DIAGNOSE_START_LEAD) }</p>
                if props.options.has(logs::OPTION) { <p class="callout">{ t(keys::LOGS_GONE) }</p> }
                <div class="row">
                    <button type="button" class="btn" onclick={open_log}>{ t(keys::LOGS_SAMPLE) }</button>
                    <button type="button" class="btn" onclick={open_sample}>{ t(keys::DIAGNOSE_SAMPLE) }</button>
                </div>
            </div>
            <div class="stack">
                <PasteBox opener={props.opener.clone()} />
                <div class="card stack">
                    <h2>{ t(keys::LOGS_COLLECT) }</h2>
                    { ui::command(COPY_KAFKA) }
                    <h2>{ t(keys::DIAGNOSE_COPY_TITLE) }</h2>
                    { ui::command(COPY_KAAS) }
                    <p class="hint">{ t(keys::DIAGNOSE_COPY_HINT) }</p>
                </div>
            </div>
        </div>
    }
}

pub const COPY_KAFKA: &str = r#"kaas-orrery copy --bootstrap-server "${BOOTSTRAP:?}" -o ."#;
const COPY_KAAS: &str = r#"kaas-orrery copy --release "${RELEASE:?}" -o ."#;
