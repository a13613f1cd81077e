//! The switch between the releases of kaas. The other release then plays the same actions.

use orrery_model::kaas::NAME;
use orrery_model::protocol::version::Version;
use yew::prelude::*;

use crate::app::document::{Document, DocumentAction};
use crate::app::messages::{keys, t};
use crate::widgets::choice::Choice;
use crate::widgets::menu::{MenuGroup, MenuItem};

pub fn name(version: Version) -> String {
    format!("{NAME} {}", version.as_str())
}

pub fn choice(document: &Document, on_action: &Callback<DocumentAction>) -> Html {
    let design = document.timed_design();
    let names = Version::ALL.map(|own| (own.as_str().to_owned(), name(own)));
    let onchange = on_action.reform(move |version: String| {
        DocumentAction::Redesign(design.in_version(version.parse().unwrap_or_default()))
    });
    html! {
        <Choice label={t(keys::CLUSTER_KAAS_VERSION)} options={vec![(String::new(), names.to_vec())]}
            chosen={design.design.version.as_str().to_owned()} {onchange} />
    }
}

pub fn menu_items(document: &Document, on_action: &Callback<DocumentAction>) -> Html {
    let design = document.timed_design();
    let item = |version| {
        html! {
            <MenuItem label={name(version)} radio=true checked={version == design.design.version}
                on_select={on_action.reform(move |()| DocumentAction::Redesign(design.in_version(version)))} />
        }
    };
    html! { <MenuGroup label={t(keys::CLUSTER_KAAS_VERSION)}>{ for Version::ALL.map(item) }</MenuGroup> }
}
