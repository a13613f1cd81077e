//! The box for pasted logs, settings and tables.

use web_sys::HtmlTextAreaElement;
use yew::prelude::*;

use crate::app::messages::{keys, t};
use crate::app::open::Opener;
use crate::app::shell::pickers::{
    open_pasted, pick_files, pick_folder, pick_further_files, pick_further_folder,
};
use crate::platform::dom;

#[derive(PartialEq, Properties)]
pub struct PasteBoxProps {
    pub opener: Opener,
    /// Whether input of any kind joins the logs on screen.
    #[prop_or_default]
    pub adds: bool,
}

/// A paste into the empty box opens at once, because a text area cannot hold a large log.
#[component]
pub fn PasteBox(props: &PasteBoxProps) -> Html {
    let area = use_node_ref();
    let dependencies = (area.clone(), props.opener.clone(), props.adds);
    let (files, folder): (fn(), fn()) = match props.adds {
        true => (pick_further_files, pick_further_folder),
        false => (pick_files, pick_folder),
    };
    let onpaste = use_callback(dependencies.clone(), |event: Event, (area, opener, adds)| {
        if text_of(area).is_none() {
            event.prevent_default();
            open_pasted(&event, opener, *adds);
        }
    });
    let submit =
        use_callback(dependencies, |_: MouseEvent, (area, opener, adds)| match text_of(area) {
            Some(text) if *adds => opener.add_text_to_logs(text),
            Some(text) => opener.open_text(text),
            None => dom::focus_node(area),
        });
    html! {
        <div class="card stack">
            <label class="field">
                <b>{ t(keys::DIAGNOSE_DROP) }</b>
                <textarea ref={area} rows="5" spellcheck="false" autocomplete="off" placeholder={t(keys::DIAGNOSE_FORMATS)} {onpaste} />
            </label>
            <div class="row">
                <button type="button" class="btn primary" onclick={submit}>{ t(keys::LOGS_SUBMIT) }</button>
                <button type="button" class="btn ghost" onclick={move |_| files()}>{ t(keys::SHELL_OPEN_FILE) }</button>
                <button type="button" class="btn ghost" onclick={move |_| folder()}>{ t(keys::SHELL_OPEN_FOLDER) }</button>
            </div>
            <p class="hint">{ t(keys::COMMON_PRIVACY) }{ " " }{ t(keys::DIAGNOSE_SECRETS) }</p>
        </div>
    }
}

fn text_of(area: &NodeRef) -> Option<String> {
    Some(area.cast::<HtmlTextAreaElement>()?.value()).filter(|text| !text.trim().is_empty())
}
