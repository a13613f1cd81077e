//! On a phone: what the top bar has no room for.

use yew::prelude::*;

use super::share;
use crate::app::Shared;
use crate::app::messages::{keys, t};
use crate::app::state::{Action, Menu};
use crate::widgets::menu::{Popup, item};

/// The menu.
pub fn more(shared: &Shared) -> Html {
    html! {
        <Popup shared={shared.clone()} label={t(keys::MORE)} class="r">
            { share::ways(shared) }
            <hr role="separator" />
            { item(shared, "search", keys::KEY_PALETTE, None, |shared| shared.dispatch.dispatch(Action::Menu(Some(Menu::Palette)))) }
            { item(shared, "help", keys::HELP, None, |shared| shared.dispatch.dispatch(Action::Help(true))) }
            <p class="hint" role="presentation">{ t(keys::WIDER_SCREEN) }</p>
        </Popup>
    }
}
