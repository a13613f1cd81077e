//! The drawer "Steps and events", below the figure.

mod events;
mod list;
mod listing;
mod requests;
mod sentences;
pub(super) mod stepping;
mod steps;
mod tabs;

pub use sentences::{cause_text, event_sentence, timer_name};
pub use steps::branch_name;
pub use tabs::DrawerTab;
use yew::prelude::*;

use crate::app::commands::{Command, use_commands};
use crate::app::document::{Document, DocumentAction};
use crate::app::messages::{keys, say, t};
use crate::app::route::Selection;
use crate::platform::dom;

#[derive(Clone, PartialEq, Properties)]
pub struct DrawerProps {
    pub document: Document,
    pub on_action: Callback<DocumentAction>,
    /// `None` while the drawer is closed.
    pub tab: Option<DrawerTab>,
    pub on_tab: Callback<Option<DrawerTab>>,
    pub selection: Option<Selection>,
    pub on_select: Callback<Option<Selection>>,
    /// A multiple of the normal playback speed.
    pub speed: UseStateHandle<f64>,
}

/// Only the open tab is mounted.
#[component]
pub fn Drawer(props: &DrawerProps) -> Html {
    let inputs = use_state(tabs::Inputs::default);
    use_focus(props.tab.is_some());
    let on_tab = props.on_tab.clone();
    use_commands(keys::DRAWER_TITLE, move || {
        let command = |tab: DrawerTab| {
            let label = say(keys::DRAWER_SHOW_TAB).arg("tab", tab.label()).text();
            Command::new(label, on_tab.reform(move |()| Some(tab)))
        };
        DrawerTab::ALL.map(command).into()
    });
    html! {
        if let Some(tab) = props.tab {
            <section class="drawer" aria-label={t(keys::DRAWER_TITLE)}>
                <tabs::OpenDrawer drawer={props.clone()} {tab} speed={props.speed.clone()} {inputs} />
            </section>
        }
    }
}

/// Moves the focus into the drawer when it opens and back when it closes, but not on page load.
#[hook]
fn use_focus(is_open: bool) {
    let was_open = use_mut_ref(|| is_open);
    use_effect_with(is_open, move |is_open| match (was_open.replace(*is_open), is_open) {
        (false, true) => dom::focus(".drawer [role=tab][aria-selected=true]"),
        (true, false) => dom::restore_focus(dom::find(".drawer-toggle")),
        _ => {}
    });
}
