//! The menu that lists the pins, and adds, moves and removes them.

use orrery_model::base::sort::Sort;
use orrery_session::{Edit, SceneBroker, SceneGroup};
use yew::prelude::*;

use super::file::{FileControls, naming};
use crate::app::messages::{keys, say, t};
use crate::app::names;
use crate::views::cluster::state::Setting;
use crate::widgets::menu::{MenuGroup, MenuItem, MenuMore};

/// The menu lists this many groups, and leads to the table for the others.
const GROUPS_MAX: usize = 30;

#[derive(PartialEq, Properties)]
pub struct PinsProps {
    pub file: FileControls,
}

/// The followed group, the pinned ones, and then the others. Each opens into what can be done with its pin.
#[component]
pub fn Pins(PinsProps { file }: &PinsProps) -> Html {
    let mut groups = Vec::from_iter(&file.scene.groups);
    groups.order_by_key(|group| (Some(&group.id) != file.followed.as_ref(), !group.pinned));
    let others = groups.len().saturating_sub(GROUPS_MAX);
    html! {
        <>
            if groups.is_empty() { <MenuItem label={t(keys::CLUSTER_NO_GROUPS_TO_PIN)} disabled=true on_select={Callback::noop()} /> }
            { for groups.into_iter().take(GROUPS_MAX).map(|group| item(file, group)) }
            if others > 0 {
                <MenuItem label={say(keys::CLUSTER_FIND_MORE).count("count", others).text()} on_select={file.on_setting.reform(|()| Setting::Table(true))} />
            }
        </>
    }
}

fn item(file: &FileControls, group: &SceneGroup) -> Html {
    let pin = |broker: Option<&SceneBroker>| {
        file.edit(Edit::Pin {
            groups: vec![group.id.clone()],
            broker: broker.map(|broker| broker.id.clone()),
        })
    };
    let pinned = group.coordinator.as_ref().filter(|_| group.pinned);
    let label = match pinned {
        Some(broker) => {
            say(keys::CLUSTER_PINNED_GROUP).name("group", &group.id).name("broker", broker).text()
        }
        None => names::shown(&group.id),
    };
    html! {
        <MenuMore label={label.clone()}>
            <MenuGroup {label}>
                for broker in file.scene.brokers.iter().filter(|broker| Some(&broker.id) != pinned) {
                    <MenuItem label={naming(keys::CLUSTER_PIN_TO, broker)} on_select={pin(Some(broker))} />
                }
                if group.pinned { <MenuItem label={t(keys::CLUSTER_REMOVE_PIN)} on_select={pin(None)} /> }
            </MenuGroup>
        </MenuMore>
    }
}
