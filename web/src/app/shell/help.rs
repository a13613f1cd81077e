//! The help dialog: what the page is, and the keyboard shortcuts of the current view.

use orrery_model::base::collect::grouped;
use yew::prelude::*;

use crate::app::commands;
use crate::app::messages::{keys, t};
use crate::widgets::panel::Dialog;

#[derive(PartialEq, Properties)]
pub struct HelpProps {
    pub single_keys: bool,
    pub on_single_keys: Callback<bool>,
    pub on_close: Callback<()>,
}

#[component]
pub fn Help(props: &HelpProps) -> Html {
    let shortcuts = commands::all().into_iter().filter(|(_, command)| !command.keys.is_empty());
    let checked = props.single_keys;
    html! {
        <Dialog class="help" title={t(keys::SHELL_HELP)} on_close={&props.on_close}>
            <p>{ t(keys::SHELL_ABOUT) }{ " " }{ t(keys::COMMON_PRIVACY) }</p>
            <p><a href="https://github.com/kaas-rs/kaas-broker" target="_blank" rel="noreferrer">{ t(keys::SHELL_KAAS_SOURCE) }</a></p>
            <div class="help-sections">
                for (section, commands) in grouped(shortcuts) {
                    <section>
                        <h3>{ t(section) }</h3>
                        <dl>
                            for command in commands {
                                <div><dt>{ command.label }</dt><dd>for key in command.keys { <kbd>{ *key }</kbd> }</dd></div>
                            }
                        </dl>
                    </section>
                }
            </div>
            <label class="row">
                <input type="checkbox" {checked} onchange={props.on_single_keys.reform(move |_| !checked)} />
                { t(keys::SHELL_SINGLE_KEYS) }
            </label>
        </Dialog>
    }
}
