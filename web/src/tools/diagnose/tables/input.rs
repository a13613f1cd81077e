//! The files that were read, and a field that adds further output to them.

use orrery_analysis::volume::File;
use orrery_measure::answer::{Command, System};
use yew::prelude::*;

use crate::app::Open;
use crate::app::messages::{keys, t};
use crate::platform::dom;
use crate::tools::evidence::tables::{OpenedTables, PASTED_FILE};
use crate::widgets::fields::LoneCommand;
use crate::widgets::same::Same;
use crate::widgets::ui;

#[derive(PartialEq, Properties)]
pub struct InputProps {
    pub opened: Same<OpenedTables>,
    pub on_open: Callback<Open>,
}

#[component]
pub fn InputTab(InputProps { opened, on_open }: &InputProps) -> Html {
    let (text, error) = (use_state_eq(String::new), use_state_eq(|| None::<String>));
    let add = {
        let (opened, on_open, text, error) =
            (opened.clone(), on_open.clone(), text.clone(), error.setter());
        move |_| match opened.with_files(&[File::new(PASTED_FILE, text.as_str())]) {
            Ok(open) => {
                dom::focus("main");
                on_open.emit(open);
            }
            Err(message) => error.set(Some(message)),
        }
    };
    let set_text = text.setter();
    html! {
        <div class="diagnose-snapshot">
            <div class="card stack">
                <label class="field">
                    { t(keys::TABLES_ADD_LABEL) }
                    <textarea rows="8" wrap="off" spellcheck="false" value={(*text).clone()} oninput={move |event: InputEvent| set_text.set(dom::value(&event))} />
                </label>
                if let Some(error) = &*error { <p class="callout err" role="alert">{ error }</p> }
                <p><button type="button" class="btn primary" onclick={add}>{ t(keys::TABLES_ADD) }</button></p>
            </div>
            <div class="card stack">
                <h2>{ t(keys::TABLES_COMMANDS) }</h2>
                <LoneCommand command={Command::Copy(System::Kafka)} />
                <h2>{ t(keys::TABLES_FILES) }</h2>
                <div class="row">for file in &opened.report.files { <span class="pill">{ ui::name(file) }</span> }</div>
            </div>
        </div>
    }
}
