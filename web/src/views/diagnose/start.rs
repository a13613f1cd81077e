//! What the view shows for a document without a volume.

use yew::prelude::*;

use crate::app::messages::{keys, t};
use crate::app::shell::pickers::{pick_files, pick_folder};
use crate::app::{Open, examples, progress};
use crate::widgets::ui;

pub fn start(on_open: Callback<Open>) -> Html {
    let open_sample = move |_| {
        let on_open = on_open.clone();
        progress::spawn(async move |task| {
            examples::sample_volume(task)
                .await
                .map(|open| on_open.emit(open))
        });
    };
    html! {
        <div class="page diagnose-start">
            <div>
                <h1>{ t(keys::DIAGNOSE_START_TITLE) }</h1>
                <p class="lead">{ t(keys::DIAGNOSE_START_LEAD) }</p>
            </div>
            <div class="card stack diagnose-drop">
                { ui::icon("db") }
                <h2>{ t(keys::DIAGNOSE_DROP) }</h2>
                <p>{ t(keys::DIAGNOSE_FORMATS) }</p>
                <div class="row">
                    <button type="button" class="btn primary" onclick={|_| pick_files()}>{ t(keys::SHELL_OPEN_FILE) }</button>
                    <button type="button" class="btn" onclick={|_| pick_folder()}>{ t(keys::SHELL_OPEN_FOLDER) }</button>
                    <button type="button" class="btn" onclick={open_sample}>{ t(keys::DIAGNOSE_SAMPLE) }</button>
                </div>
                <p class="hint">{ t(keys::COMMON_PRIVACY) }{ " " }{ t(keys::DIAGNOSE_SECRETS) }</p>
            </div>
            <div class="card stack">
                <h2>{ t(keys::DIAGNOSE_COPY_TITLE) }</h2>
                { ui::command(COPY_COMMAND) }
                <p class="hint">{ t(keys::DIAGNOSE_COPY_HINT) }</p>
            </div>
        </div>
    }
}

const COPY_COMMAND: &str = r#"kubectl exec "$RELEASE-kaas-0" -c broker -- tar c -C /data/__cluster --exclude=./credentials.json --exclude=./acls.json . > volume.tar"#;
