//! The menu that pins groups to a kaas broker.

use std::sync::Arc;

use orrery_model::kaas::assignment::Health;
use orrery_scenario::Flavor;
use orrery_session::Edit;
use yew::prelude::*;

use crate::app::document::{Document, DocumentAction};
use crate::app::messages::{keys, t};
use crate::app::names;
use crate::widgets::menu::{Menu, MenuItem};
use crate::widgets::ui;

#[derive(PartialEq, Properties)]
pub struct PinMenuProps {
    pub document: Document,
    pub groups: Vec<Arc<str>>,
    pub on_action: Callback<DocumentAction>,
}

/// The menu. It is absent unless the document shows kaas.
#[component]
pub fn PinMenu(props: &PinMenuProps) -> Html {
    let Some(scene) = props.document.run(Flavor::Kaas).map(|run| run.scene()) else {
        return Html::default();
    };
    let groups: Arc<[Arc<str>]> = props.groups.as_slice().into();
    let pin = |broker: Option<Arc<str>>| {
        let groups = groups.clone();
        props
            .on_action
            .reform(move |()| Edit::Pin { groups: groups.to_vec(), broker: broker.clone() }.into())
    };
    let pins = || {
        groups.iter().map(|id| scene.group(id).filter(|group| group.pinned)?.coordinator.as_ref())
    };
    html! {
        <Menu label={t(keys::INSPECTOR_PIN)} class="small ghost">
            for broker in &scene.brokers {
                <MenuItem label={names::shown(&broker.id)} radio=true checked={pins().all(|pin| pin == Some(&broker.id))}
                    hint={(broker.health != Health::Alive).then(|| AttrValue::from(ui::health_word(broker.health)))}
                    on_select={pin(Some(broker.id.clone()))} />
            }
            <hr />
            <MenuItem label={t(keys::INSPECTOR_UNPIN)} disabled={pins().all(|pin| pin.is_none())} on_select={pin(None)} />
        </Menu>
    }
}
