//! The controls of `assignment.json` on the stage. The figure draws the entries, and these take their input.

use std::sync::Arc;

use orrery_figure::cluster::{FileControl, Input};
use orrery_figure::{Area, Subject};
use orrery_model::kaas::assignment::Health;
use orrery_session::{Edit, Scene, SceneBroker};
use yew::prelude::*;

use super::actions::remove;
use super::pins::Pins;
use crate::app::document::DocumentAction;
use crate::app::messages::{Key, keys, say, t, tell};
use crate::app::names;
use crate::views::cluster::state::{Editor, Setting};
use crate::widgets::figure;
use crate::widgets::menu::{Menu, MenuItem};
use crate::widgets::same::SameArc;
use crate::widgets::ui;

/// What the controls of the file show and change.
#[derive(Clone, PartialEq)]
pub struct FileControls {
    pub scene: SameArc<Scene>,
    /// The group whose route is drawn. Lists of groups begin with it.
    pub followed: Option<Arc<str>>,
    /// The hints about the hash hold only under kaas' own rules.
    pub has_kaas_rules: bool,
    pub on_action: Callback<DocumentAction>,
    pub on_setting: Callback<Setting>,
}

/// The effect of a control in words, and the callback that causes it.
type Effect = (String, Callback<()>);

impl FileControls {
    /// The control for a part of the figure, if that is a part of the file.
    pub fn render(&self, subject: &Subject, area: Area) -> Option<Html> {
        let broker = |index: &usize| &self.scene.brokers[*index];
        let control = match subject {
            Subject::EditAssignment(FileControl::Text) => {
                let onclick = self.on_setting.reform(|_| Setting::Editor(Some(Editor::Assignment)));
                html! { <button type="button" class="link" {onclick}>{ t(keys::CLUSTER_EDIT) }</button> }
            }
            Subject::SlotAction(index) => {
                let remove = button(
                    self.removal(broker(index)),
                    self.has_kaas_rules.then_some(keys::CLUSTER_REMOVE_HINT),
                );
                html! { <div class="file-slot">{ remove }{ ui::icon("x") }</div> }
            }
            Subject::AliveAction(index) => {
                let drains = broker(index).health == Health::Alive;
                button(
                    self.switch(broker(index)),
                    (drains && self.has_kaas_rules).then_some(keys::CLUSTER_SWITCH_HINT),
                )
            }
            Subject::EditAssignment(FileControl::Pins) => {
                let label = t(if self.scene.pinned > 0 {
                    keys::CLUSTER_EDIT_PINS
                } else {
                    keys::CLUSTER_ADD_PIN
                });
                html! { <Menu text={label.clone()} {label} class="file-pins"><Pins file={self.clone()} /></Menu> }
            }
            Subject::EditAssignment(FileControl::InputMenu(input)) => html! {
                <Menu label={tell(&input.title().into())} text="" class="file-menu"><Entries file={self.clone()} input={*input} /></Menu>
            },
            _ => return None,
        };
        // The focus stays with a broker's control when the indexes of the brokers change.
        let key = match subject {
            Subject::SlotAction(index) => format!("slot {}", broker(index).id),
            Subject::AliveAction(index) => format!("alive {}", broker(index).id),
            other => format!("{other:?}"),
        };
        Some(figure::named_controls(&key, area, control))
    }

    pub fn edit(&self, edit: Edit) -> Callback<()> {
        self.on_action.reform(move |()| edit.clone().into())
    }

    fn removal(&self, broker: &SceneBroker) -> Effect {
        (naming(keys::CLUSTER_LEAVE_BROKER_SET, broker), remove(broker.id.clone(), &self.on_action))
    }

    /// The controller derives the alive set from heartbeats, so the switch changes what the broker reports.
    fn switch(&self, broker: &SceneBroker) -> Effect {
        let id = broker.id.clone();
        let (key, edit) = match broker.health {
            Health::Alive => (keys::CLUSTER_LEAVE_ALIVE_SET, Edit::Drain(id)),
            Health::Draining => (keys::CLUSTER_REJOIN_ALIVE_SET, Edit::Start(id)),
            Health::Dead => (keys::CLUSTER_JOIN_ALIVE_SET, Edit::Start(id)),
        };
        (naming(key, broker), self.edit(edit))
    }
}

pub fn naming(key: Key, broker: &SceneBroker) -> String {
    say(key).arg("broker", names::shown(&broker.id)).text()
}

/// `hint` says how it differs from the other ways of taking groups from a broker.
fn button((label, on_click): Effect, hint: Option<Key>) -> Html {
    html! { <EntryButton {label} hint={hint.map(t)} {on_click} /> }
}

#[derive(PartialEq, Properties)]
struct EntryButtonProps {
    label: AttrValue,
    hint: Option<String>,
    on_click: Callback<()>,
}

/// A button over a drawn entry. It shows its effect on focus, and once the pointer has moved over it.
/// `:hover` would also match when a menu closes above the button.
#[component]
fn EntryButton(EntryButtonProps { label, hint, on_click }: &EntryButtonProps) -> Html {
    let is_pointed_at = use_state_eq(|| false);
    let setter = is_pointed_at.setter();
    let point = Callback::from(move |value| setter.set(value));
    html! {
        <button type="button" class={classes!("file-entry", is_pointed_at.then_some("pointed-at"))} aria-label={label} aria-description={hint.clone()}
            onclick={on_click.reform(|_| ())} onmousemove={point.reform(|_| true)} onmouseleave={point.reform(|_| false)} />
    }
}

#[derive(PartialEq, Properties)]
struct EntriesProps {
    file: FileControls,
    input: Input,
}

/// The entries of a row, for a figure that has no room for them.
#[component]
fn Entries(EntriesProps { file, input }: &EntriesProps) -> Html {
    let brokers = &file.scene.brokers;
    let item = |(label, on_select): Effect| html! { <MenuItem {label} {on_select} /> };
    match input {
        Input::Pins => html! { <Pins file={file.clone()} /> },
        Input::BrokerSet => html! {
            <>
                { item((t(keys::CLUSTER_KEY_ADD_BROKER), file.edit(Edit::AddBroker(None)))) }
                { for brokers.iter().map(|broker| item(file.removal(broker))) }
            </>
        },
        Input::AliveSet => brokers.iter().map(|broker| item(file.switch(broker))).collect(),
    }
}
