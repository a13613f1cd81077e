//! The ways in for files: hidden pickers, and drop and paste anywhere on the page.

use gloo::events::{EventListener, EventListenerOptions};
use wasm_bindgen::JsCast;
use web_sys::{ClipboardEvent, DataTransfer, HtmlElement};
use yew::prelude::*;

use crate::app::messages::{keys, t};
use crate::app::open::Opener;
use crate::platform::{dom, files};
use crate::widgets::menu::{Menu, MenuItem};

/// Shows the browser's file picker.
pub fn pick_files() {
    click("#open-files");
}

/// Shows the file picker for further files of the incident on screen.
pub fn pick_further_files() {
    click("#add-files");
}

/// Like [`pick_further_files`], for a folder.
pub fn pick_further_folder() {
    click("#add-folder");
}

/// Shows the browser's folder picker.
pub fn pick_folder() {
    click("#open-folder");
}

/// The pickers for a copy to compare with the open one.
pub fn compare_menu() -> Html {
    html! {
        <Menu label={t(keys::PAIR_ADD)} class="ghost">
            <MenuItem label={t(keys::PAIR_ADD_FILES)} on_select={|()| click("#compare-files")} />
            <MenuItem label={t(keys::PAIR_ADD_FOLDER)} on_select={|()| click("#compare-folder")} />
        </Menu>
    }
}

#[derive(PartialEq, Properties)]
pub struct PickersProps {
    pub opener: Opener,
}

#[component]
pub fn Pickers(props: &PickersProps) -> Html {
    let is_dragging = use_state_eq(|| false);
    use_memo(props.opener.clone(), |opener| listeners(opener, &is_dragging.setter()));
    let onchange = |open: fn(&Opener, Vec<files::Item>)| {
        let opener = props.opener.clone();
        move |event: Event| open(&opener, files::picked(&event.target_unchecked_into()))
    };
    html! {
        <>
            <input id="open-files" type="file" multiple=true hidden=true onchange={onchange(Opener::open_items)} />
            <input id="open-folder" type="file" webkitdirectory=true hidden=true onchange={onchange(Opener::open_items)} />
            <input id="add-files" type="file" multiple=true hidden=true onchange={onchange(Opener::add_to_logs)} />
            <input id="add-folder" type="file" webkitdirectory=true hidden=true onchange={onchange(Opener::add_to_logs)} />
            <input id="compare-files" type="file" multiple=true hidden=true onchange={onchange(Opener::compare_items)} />
            <input id="compare-folder" type="file" webkitdirectory=true hidden=true onchange={onchange(Opener::compare_items)} />
            if *is_dragging {
                <div class="drop-overlay"><b>{ t(keys::SHELL_DROP) }</b>{ t(keys::COMMON_PRIVACY) }</div>
            }
        </>
    }
}

fn listeners(opener: &Opener, is_dragging: &UseStateSetter<bool>) -> [EventListener; 4] {
    ["dragover", "dragleave", "drop", "paste"].map(|name| {
        let (opener, is_dragging) = (opener.clone(), is_dragging.clone());
        let options = EventListenerOptions::enable_prevent_default();
        EventListener::new_with_options(&gloo::utils::document(), name, options, move |event| {
            match event.dyn_ref() {
                Some(event) => on_drag(event, &opener, &is_dragging),
                None => on_paste(event.unchecked_ref(), &opener),
            }
        })
    })
}

fn on_drag(event: &DragEvent, opener: &Opener, is_dragging: &UseStateSetter<bool>) {
    // Slides and text are dragged within the page.
    let has_files = |data: &DataTransfer| data.types().includes(&"Files".into(), 0);
    let Some(data) = event.data_transfer().filter(has_files) else {
        return;
    };
    match event.type_().as_str() {
        "dragover" => is_dragging.set(true),
        "dragleave" => is_dragging.set(event.related_target().is_some()),
        _ => {
            is_dragging.set(false);
            opener.open_items(files::transferred(&data));
        }
    }
    event.prevent_default();
}

fn on_paste(event: &ClipboardEvent, opener: &Opener) {
    let is_taken = event.default_prevented()
        || event.target_dyn_into().as_ref().is_some_and(dom::is_text_field);
    if !is_taken {
        open_pasted(event, opener, false);
    }
}

/// Opens the files or the text of a paste event, or adds them to the logs on screen.
pub fn open_pasted(event: &Event, opener: &Opener, adds: bool) {
    let Some(data) = event.unchecked_ref::<ClipboardEvent>().clipboard_data() else {
        return;
    };
    let items = files::transferred(&data);
    let text = data.get_data("text/plain").unwrap_or_default();
    match (items.is_empty(), adds) {
        (false, true) => opener.add_to_logs(items),
        (false, false) => opener.open_items(items),
        _ if text.trim().is_empty() => {}
        (true, true) => opener.add_text_to_logs(text),
        (true, false) => opener.open_text(text),
    }
}

fn click(selector: &str) {
    if let Some(input) = dom::find(selector) {
        input.unchecked_into::<HtmlElement>().click();
    }
}
