//! The left column: brokers, groups, topics, rules, `assignment.json`.

mod brokers;
mod code;
mod diff;
pub mod file;
mod groups;
pub mod rules;
mod topics;

use orrery::base::messages::grouped;
use yew::prelude::*;

use crate::app::Shared;
use crate::app::messages::{keys, say, t};
use crate::app::state::{Action, Section, View};
use crate::widgets::ui;

/// The editors' names on a narrow screen; each opens over the stage.
pub fn rail(shared: &Shared) -> Html {
    let scene = &shared.state.scene.0;
    let version = scene.version.map(|version| format!("v{version}"));
    let entry = |section: Section, icon: &'static str, label: String, count: String| {
        let open = shared.state.drawer == Some(section);
        let onclick = shared.on(Action::Drawer((!open).then_some(section)));
        html! {
            <button type="button" aria-expanded={open.to_string()} aria-controls="edit" {onclick}>
                { ui::icon(icon) }{ label }<b>{ count }</b>
            </button>
        }
    };
    let topics = shared.state.model.topics().count();
    html! {
        <>
            <nav class="lrail" aria-label={t(keys::EDITORS)}>
                { entry(Section::Brokers, "stage", t(keys::BROKERS), scene.cards.len().to_string()) }
                { entry(Section::Groups, "st-stable", t(keys::GROUPS), grouped(scene.chips.len() as u64)) }
                { entry(Section::Topics, "file", t(keys::TOPICS), grouped(topics as u64)) }
                { entry(Section::Rules, "filter", t(keys::RULES), String::new()) }
                { entry(Section::File, "copy", t(keys::JSON), version.unwrap_or_default()) }
            </nav>
            <p class="readonly">{ t(keys::READ_ONLY) }</p>
        </>
    }
}

/// The left column of the stage.
pub fn editors(shared: &Shared) -> Html {
    let drawer = shared.state.drawer;
    let open =
        |section: Section, by_default: bool| drawer.map_or(by_default, |drawer| drawer == section);
    let scene = &shared.state.scene.0;
    let entries = scene.totals.entries;
    let groups = say(keys::GROUPS_META)
        .count("count", scene.chips.len() as u64)
        .count("entries", entries as u64)
        .count("hash", (scene.chips.len() - entries) as u64)
        .text();
    let topics = shared.state.model.topics();
    let (count, partitions) = topics.fold((0u64, 0u64), |(count, sum), (_, partitions)| {
        (count + 1, sum + u64::from(partitions))
    });
    let topics = say(keys::TOPICS_META)
        .count("count", count)
        .count("partitions", partitions)
        .text();
    html! {
        <aside id="edit" class={classes!("left", drawer.map(|_| "open"))} aria-label={t(keys::EDITORS)} tabindex="-1" hidden={shared.state.view != View::Stage}>
            <brokers::Brokers open={open(Section::Brokers, false)} shared={shared.clone()} />
            <Collapsible open={open(Section::Groups, false)} title={t(keys::GROUPS)} meta={groups}><groups::Groups ..shared.clone() /></Collapsible>
            <Collapsible open={open(Section::Topics, false)} title={t(keys::TOPICS)} meta={topics}><topics::Topics ..shared.clone() /></Collapsible>
            <rules::Rules open={open(Section::Rules, true)} shared={shared.clone()} />
            <file::File open={open(Section::File, true)} shared={shared.clone()} />
        </aside>
    }
}

/// What a section of the column gets.
#[derive(Clone, PartialEq, Properties)]
pub struct Open {
    /// Whether it begins open, or a person asked for it on the rail.
    pub open: bool,
    /// What every component gets.
    pub shared: Shared,
}

#[derive(Clone, PartialEq, Properties)]
struct CollapsibleProps {
    open: bool,
    title: String,
    meta: String,
    children: Html,
}

/// A section whose body is rendered when it is first opened.
#[component]
fn Collapsible(props: &CollapsibleProps) -> Html {
    let opened = use_state_eq(|| false);
    let ontoggle = {
        let opened = opened.setter();
        Callback::from(move |_: Event| opened.set(true))
    };
    // The browser also tells of a section that is closed again: its body stays, and what was typed there.
    let body = html! {
        if *opened || props.open {
            { props.children.clone() }
        }
    };
    html! {
        <details class="sec" open={props.open} {ontoggle}>
            { summary(props.title.clone(), html! { {props.meta.clone()} }) }
            <div class="body">{ body }</div>
        </details>
    }
}

/// The line that a section keeps when it is closed.
fn summary(title: String, meta: Html) -> Html {
    html! { <summary>{ ui::icon_as("chev", "chev") }{ title }<span class="meta">{ meta }</span></summary> }
}
