//! The bar below the cluster, and the drawer "Timeline and events" that it opens.

mod axis;
mod balance;
mod bar;
mod events;
mod impact;
mod lanes;
mod list;
mod listing;
mod player;
mod requests;
mod sentences;
mod stepping;
mod steps;
mod tabs;
mod timers;

pub use player::Ticker;
pub use sentences::{cause_text, event_sentence, timer_name};
pub use steps::branch_name;
pub use tabs::DrawerTab;
use yew::prelude::*;

use crate::app::commands::{Command, use_commands};
use crate::app::document::{Document, DocumentAction};
use crate::app::messages::{keys, say, t};
use crate::app::route::Selection;
use crate::platform::dom;
use crate::widgets::ui;

#[derive(Clone, PartialEq, Properties)]
pub struct DrawerProps {
    pub document: Document,
    pub on_action: Callback<DocumentAction>,
    /// `None` while the drawer is closed.
    pub tab: Option<DrawerTab>,
    pub on_tab: Callback<Option<DrawerTab>>,
    pub selection: Option<Selection>,
    pub on_select: Callback<Option<Selection>>,
}

/// The playback controls and the drawer. Only the open tab is mounted.
#[component]
pub fn Drawer(props: &DrawerProps) -> Html {
    let speed = use_state_eq(|| 1.0);
    let inputs = use_state(tabs::Inputs::default);
    let last_tab = use_mut_ref(|| DrawerTab::Lanes);
    if let Some(tab) = props.tab {
        last_tab.replace(tab);
    }
    let is_open = props.tab.is_some();
    use_focus(is_open);
    let on_tab = props.on_tab.clone();
    use_commands(keys::DRAWER_TITLE, move || {
        let command = |tab: DrawerTab| {
            let label = say(keys::DRAWER_SHOW_TAB).arg("tab", tab.label()).text();
            Command::new(label, on_tab.reform(move |()| Some(tab)))
        };
        DrawerTab::ALL.map(command).into()
    });
    let toggle = props
        .on_tab
        .reform(move |_| (!is_open).then(|| *last_tab.borrow()));
    let is_untouched = !props.document.can_undo()
        && !props.document.can_redo()
        && props
            .document
            .actions()
            .iter()
            .all(|action| action.is_setup());
    html! {
        <section class="drawer" aria-label={t(keys::DRAWER_TITLE)}>
            <div class={classes!("drawer-bar", is_untouched.then_some("untouched"))}>
                <bar::Controls document={props.document.clone()} on_action={&props.on_action} speed={*speed} />
                <button type="button" class="btn drawer-toggle" aria-expanded={is_open.to_string()} onclick={toggle}>
                    <span>{ t(keys::DRAWER_TITLE) }</span>{ ui::icon_as("chev", "menu-arrow") }
                </button>
            </div>
            if let Some(tab) = props.tab {
                <tabs::OpenDrawer drawer={props.clone()} {tab} {speed} {inputs} />
            }
        </section>
    }
}

/// Moves the focus into the drawer when it opens and back when it closes, but not on page load.
#[hook]
fn use_focus(is_open: bool) {
    let was_open = use_mut_ref(|| is_open);
    use_effect_with(is_open, move |is_open| {
        match (was_open.replace(*is_open), is_open) {
            (false, true) => dom::focus(".drawer [role=tab][aria-selected=true]"),
            (true, false) => dom::restore_focus(dom::find(".drawer-toggle")),
            _ => {}
        }
    });
}
