//! Copies and downloads of the session.

use yew::prelude::*;

use crate::app::Shared;
use crate::app::messages::{Key, keys, t};
use crate::app::share::Form;
use crate::platform::browser;
use crate::widgets::menu::{Popup, item};

/// One way out of the page.
pub struct Way {
    /// In a menu, below a heading that says what happens.
    pub name: Key,
    /// By itself, in the command palette.
    pub command: Key,
    /// What it is good for.
    pub hint: Key,
    icon: &'static str,
    /// Does it.
    pub run: fn(&Shared),
}

/// To the clipboard.
pub const COPIES: &[Way] = &[
    way(
        keys::SHARE_LINK,
        keys::COPY_LINK,
        keys::SHARE_LINK_HINT,
        "link",
        |shared| copy(shared, Form::Link),
    ),
    way(
        keys::SHARE_SCENARIO,
        keys::COPY_SCENARIO,
        keys::SHARE_SCENARIO_HINT,
        "file",
        |shared| copy(shared, Form::Scenario),
    ),
    way(
        keys::SHARE_CLI,
        keys::COPY_CLI,
        keys::SHARE_CLI_HINT,
        "chevr",
        |shared| copy(shared, Form::CommandLine),
    ),
    way(
        keys::SHARE_NODE,
        keys::COPY_NODE,
        keys::SHARE_NODE_HINT,
        "copy",
        |shared| copy(shared, Form::Node),
    ),
    way(
        keys::SHARE_MARKDOWN,
        keys::COPY_MARKDOWN,
        keys::SHARE_MARKDOWN_HINT,
        "hash",
        |shared| copy(shared, Form::Markdown),
    ),
    way(
        keys::SHARE_MERMAID,
        keys::COPY_MERMAID,
        keys::SHARE_MERMAID_HINT,
        "swap",
        |shared| copy(shared, Form::Mermaid),
    ),
];

/// To the disk.
pub const DOWNLOADS: &[Way] = &[
    way(
        keys::SHARE_SCENARIO,
        keys::SAVE_SCENARIO,
        keys::SAVE_SCENARIO_HINT,
        "stage",
        |shared| save(shared, Form::Scenario),
    ),
    way(
        keys::SHARE_ASSIGNMENT,
        keys::SAVE_ASSIGNMENT,
        keys::SAVE_ASSIGNMENT_HINT,
        "file",
        |shared| save(shared, Form::Assignment),
    ),
    way(
        keys::SHARE_MOVES,
        keys::SAVE_MOVES,
        keys::SAVE_MOVES_HINT,
        "arrow",
        |shared| save(shared, Form::Moves),
    ),
    way(
        keys::SHARE_EVENTS,
        keys::SAVE_EVENTS,
        keys::SAVE_EVENTS_HINT,
        "clock",
        |shared| save(shared, Form::Events),
    ),
    way(
        keys::SHARE_SVG,
        keys::SAVE_SVG,
        keys::SAVE_SVG_HINT,
        "eye",
        |shared| save(shared, Form::Picture),
    ),
    way(
        keys::SHARE_PNG,
        keys::SAVE_PNG,
        keys::SAVE_PNG_HINT,
        "eye",
        |shared| browser::save_png(&shared.state, &shared.dispatch),
    ),
];

const fn way(name: Key, command: Key, hint: Key, icon: &'static str, run: fn(&Shared)) -> Way {
    Way {
        name,
        command,
        hint,
        icon,
        run,
    }
}

fn copy(shared: &Shared, form: Form) {
    browser::copy_as(&shared.state, form, &shared.dispatch);
}

fn save(shared: &Shared, form: Form) {
    browser::save_as(&shared.state, form, &shared.dispatch);
}

/// The menu.
pub fn share(shared: &Shared) -> Html {
    html! {
        <Popup shared={shared.clone()} label={t(keys::SHARE)} class="r">{ ways(shared) }</Popup>
    }
}

/// Its items.
pub fn ways(shared: &Shared) -> Html {
    let group = |title: Key, ways: &'static [Way]| {
        html! {
            <div role="group" aria-label={t(title)} key={title.id}>
                <h6 aria-hidden="true">{ t(title) }</h6>
                { for ways.iter().map(|way| item(shared, way.icon, way.name, Some(way.hint), way.run)) }
            </div>
        }
    };
    html! { <>{ group(keys::COPY_AS, COPIES) }{ group(keys::DOWNLOAD, DOWNLOADS) }</> }
}
