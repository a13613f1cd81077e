//! Where a volume is asked for.

use std::rc::Rc;

use yew::prelude::*;

use super::sample;
use crate::app::Shared;
use crate::app::messages::{keys, t};
use crate::app::open::Opened;
use crate::app::shell::{app, header};
use crate::app::state::Action;
use crate::platform::browser;
use crate::widgets::ui;

/// The view without a volume. Dropping works anywhere on the page; here it says so.
pub fn zone(shared: &Shared) -> Html {
    let ways = [
        ("open", keys::ZONE_DROP, keys::ZONE_DROP_WHAT),
        ("copy", keys::ZONE_PASTE, keys::ZONE_PASTE_WHAT),
        ("eye", keys::ZONE_SAFE, keys::ZONE_SAFE_WHAT),
    ];
    let dispatch = shared.dispatch.clone();
    let example = Callback::from(move |_: MouseEvent| {
        let opened = Opened::new(sample::NAME.to_owned(), sample::files(), Vec::new());
        dispatch.dispatch(Action::Opened(Rc::new(opened)));
    });
    html! {
        <main id="main" class="vmain" tabindex="-1" aria-label={t(keys::SNAPSHOT)}>
            { app::notice(shared) }
            <div class="zone">
                { ui::icon("db") }
                <h1>{ t(keys::ZONE_TITLE) }</h1>
                <p>{ t(keys::ZONE_WHAT) }</p>
                <div class="row">
                    { header::pick(t(keys::ZONE_CHOOSE)) }
                    <button class="btn" onclick={Callback::from(|_: MouseEvent| browser::click("#file"))}>{ t(keys::ZONE_FILE) }</button>
                    <input id="file" type="file" accept=".tar,.gz,.tgz,.zip,.json" hidden=true aria-label={t(keys::ZONE_FILE)} onchange={header::picked(shared)} />
                    <button class="btn" onclick={example}>{ t(keys::ZONE_EXAMPLE) }</button>
                </div>
                <ul>{ for ways.iter().map(|(icon, title, what)| html! {
                    <li key={title.id}>{ ui::icon(icon) }<div><b>{ t(*title) }</b><p>{ t(*what) }</p></div></li>
                }) }</ul>
                <p class="dim">{ t(keys::SECRETS_NEVER) }{ " " }{ t(keys::EMPTY_DIRECTORIES) }</p>
            </div>
        </main>
    }
}
