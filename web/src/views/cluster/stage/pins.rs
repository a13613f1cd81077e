//! The items of the menus that add, move and remove pins.

use orrery_model::base::sort::Sort;
use orrery_session::{Edit, SceneBroker, SceneGroup};
use yew::prelude::*;

use super::file::{FileControls, naming};
use crate::app::messages::{keys, say, t};
use crate::app::names;
use crate::platform::{browser, dom};
use crate::views::cluster::state::Setting;
use crate::widgets::menu::{MenuGroup, MenuItem, MenuMore};

/// A menu lists this many groups, and leads to the table for the others.
const GROUPS_MAX: usize = 30;

#[derive(PartialEq, Properties)]
pub struct NewPinsProps {
    pub file: FileControls,
    pub broker: usize,
}

/// The groups that can be pinned to a broker.
#[component]
pub fn NewPins(NewPinsProps { file, broker }: &NewPinsProps) -> Html {
    let broker = &file.scene.brokers[*broker];
    let is_pinned_here =
        |group: &SceneGroup| group.pinned && group.coordinator.as_ref() == Some(&broker.id);
    let groups = Vec::from_iter(file.scene.groups.iter().filter(|group| !is_pinned_here(group)));
    let item = |group: &SceneGroup| html! { <MenuItem label={names::shown(&group.id)} on_select={pin(file, group, Some(broker))} /> };
    html! {
        <MenuGroup label={naming(keys::CLUSTER_PIN_TO, broker)}>
            if groups.is_empty() { <MenuItem label={t(keys::CLUSTER_NO_GROUPS_TO_PIN)} disabled=true on_select={Callback::noop()} /> }
            { listed(file, groups, item) }
        </MenuGroup>
    }
}

#[derive(PartialEq, Properties)]
pub struct PinsProps {
    pub file: FileControls,
    /// `None` stands for the brokers that do not exist.
    pub broker: Option<usize>,
}

/// The groups that are pinned to a broker. Each opens into what can be done with its pin.
#[component]
pub fn Pins(PinsProps { file, broker }: &PinsProps) -> Html {
    let scene = &file.scene;
    let indexes = broker.map_or(&scene.unplaced, |index| &scene.brokers[index].groups);
    let groups = indexes.iter().map(|index| &scene.groups[*index]).filter(|group| group.pinned);
    // The menu's button disappears with the last pin, so the focus goes to the figure.
    let change = |group: &SceneGroup, to| {
        pin(file, group, to).reform(|()| browser::after_paint(|| dom::focus(".cluster-figures")))
    };
    let groups = Vec::from_iter(groups);
    let is_only_pin = groups.len() == 1;
    listed(file, groups, |group| {
        let label = names::shown(&group.id);
        let changes = html! {
            <MenuGroup label={label.clone()}>
                <MenuItem label={t(keys::CLUSTER_REMOVE_PIN)} on_select={change(group, None)} />
                for other in scene.brokers.iter().filter(|other| group.coordinator.as_ref() != Some(&other.id)) {
                    <MenuItem label={naming(keys::CLUSTER_MOVE_PIN, other)} on_select={change(group, Some(other))} />
                }
            </MenuGroup>
        };
        if is_only_pin {
            changes
        } else {
            html! { <MenuMore {label}>{ changes }</MenuMore> }
        }
    })
}

fn pin(file: &FileControls, group: &SceneGroup, broker: Option<&SceneBroker>) -> Callback<()> {
    file.edit(Edit::Pin {
        groups: vec![group.id.clone()],
        broker: broker.map(|broker| broker.id.clone()),
    })
}

fn listed(
    file: &FileControls,
    mut groups: Vec<&SceneGroup>,
    item: impl Fn(&SceneGroup) -> Html,
) -> Html {
    groups.order_by_key(|group| Some(&group.id) != file.followed.as_ref());
    let others = groups.len().saturating_sub(GROUPS_MAX);
    html! {
        <>
            { for groups.into_iter().take(GROUPS_MAX).map(item) }
            if others > 0 {
                <MenuItem label={say(keys::CLUSTER_FIND_MORE).count("count", others).text()} on_select={file.on_setting.reform(|()| Setting::Table(true))} />
            }
        </>
    }
}
