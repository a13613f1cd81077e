//! The inspector: the argument for one group, or the sheet of one broker. One section a file.

mod broker;
mod due;
mod history;
mod members;
mod nav;
mod offsets;
mod state;
mod what_if;
mod why;

use std::sync::Arc;

use orrery::base::cast::usize_of;
use orrery::ownership::Tier;
use yew::prelude::*;

use self::nav::{Nav, Part};
use super::chip;
use crate::app::messages::{keys, say, t};
use crate::app::state::{Action, Selected};
use crate::app::{Shared, names};
use crate::views::cluster::model::scene::Chip;
use crate::widgets::ui;

/// What a section gets.
#[derive(Clone, PartialEq, Properties)]
pub struct Subject {
    /// The group or broker.
    pub id: Arc<str>,
    /// What every component gets.
    pub shared: Shared,
}

/// What is selected.
pub fn inspector(shared: &Shared) -> Html {
    let scene = &shared.state.scene.0;
    let subject = |id: &Arc<str>| Subject {
        id: id.clone(),
        shared: shared.clone(),
    };
    match &shared.state.selected {
        // Several groups have a view of their own.
        None | Some(Selected::Several(_)) => Html::default(),
        Some(Selected::Group(id)) => match scene.chip(id) {
            Some(chip) => group(&subject(id), chip),
            None => gone(shared, id, |cluster, id| cluster.has_group(id)),
        },
        Some(Selected::Broker(id)) => match scene.card(id) {
            Some(card) => broker::sheet(&subject(id), card),
            None => gone(shared, id, |cluster, id| cluster.process(id).is_some()),
        },
    }
}

fn group(subject: &Subject, chip: &Chip) -> Html {
    html! {
        <>
            { heading(subject, tags(chip), &[Part::Why, Part::WhatIf, Part::History, Part::State, Part::Offsets]) }
            <div class="ibody" id={nav::COLUMN}>
                <why::Why ..subject.clone() />
                <what_if::WhatIf ..subject.clone() />
                <history::History ..subject.clone() />
                <state::State ..subject.clone() />
                <offsets::Offsets ..subject.clone() />
            </div>
        </>
    }
}

/// Name, marks, the way out, and the way to each section.
fn heading(subject: &Subject, tags: Html, parts: &'static [Part]) -> Html {
    let Subject { id, shared } = subject;
    let name = match &**id {
        "" => t(keys::EMPTY_ID),
        id => names::visible(id).into_owned(),
    };
    html! {
        <div class="ih">
            <button type="button" class="grab" aria-label={t(keys::FOLD)} onclick={shared.on(Action::Sheet(false))}></button>
            <div class="g">
                <h2 title={id.to_string()} tabindex={(id.len() > 200).then_some("0")}><bdi>{ name }</bdi></h2>
                <button type="button" class="btn sm ghost icon" aria-label={t(keys::CLOSE)} title={format!("{} (Esc)", t(keys::CLOSE))} onclick={shared.on(Action::Select(None))}>{ ui::icon("x") }</button>
            </div>
            <div class="tags">{ tags }</div>
            if !parts.is_empty() { <Nav {parts} of={id.clone()} /> }
        </div>
    }
}

fn tags(chip: &Chip) -> Html {
    let (class, icon) = match chip.tier {
        Tier::Explicit => ("entry", "pin"),
        Tier::Hash => ("", "hash"),
        Tier::None => ("err", "warn"),
    };
    let state = match chip.state {
        Some(_) => "accent",
        None => "",
    };
    html! {
        <>
            <span class={classes!("pill", class)}>{ ui::icon(icon) }{ chip::tier_words(chip).text() }</span>
            if let (true, Some(hash)) = (chip.differs(), &chip.hash) {
                <span class="pill warn">{ ui::icon("neq") }{ say(keys::CHIP_HASH_SAYS).name("broker", hash).text() }</span>
            }
            if let Some(origin) = &chip.moved {
                <span class="pill move">{ ui::icon("arrow") }{ match &origin.broker {
                    Some(broker) => say(keys::FROM_BROKER).name("broker", broker),
                    None => say(keys::FROM_NOBODY),
                }.text() }</span>
            }
            <span class={classes!("pill", state)}>{ ui::icon(ui::state_icon(chip.state)) }{ chip::state_words(chip) }</span>
        </>
    }
}

/// What is selected is not there at this step: the way to a step at which it is.
fn gone(
    shared: &Shared,
    id: &Arc<str>,
    is_there: impl Fn(&orrery::cluster::Cluster, &str) -> bool,
) -> Html {
    let model = &shared.state.model;
    let nearest = model.session().nearest(|cluster| is_there(cluster, id));
    let subject = Subject {
        id: id.clone(),
        shared: shared.clone(),
    };
    html! {
        <>
            { heading(&subject, Html::default(), &[]) }
            <div class="empty">
                <p>{ t(keys::GONE_AT_THIS_STEP) }</p>
                if let Some(step) = nearest.map(usize_of) {
                    <p><button type="button" class="btn" onclick={shared.on(Action::Seek(step))}>
                        { ui::icon(if step < model.cursor() { "stepb" } else { "stepf" }) }
                        { say(if step < model.cursor() { keys::LAST_THERE } else { keys::FIRST_THERE }).count("step", step as u64).text() }
                    </button></p>
                }
            </div>
        </>
    }
}

/// A section with its heading, and what stands at the right of that.
fn section(part: Part, title: &str, right: Html, body: Html) -> Html {
    let heading = format!("{}-h", part.id());
    html! {
        <section class="isec" id={part.id()} aria-labelledby={heading.clone()} tabindex="-1">
            <h3 id={heading} class={classes!((part == Part::Why).then_some("big"))}>{ title }<span class="r">{ right }</span></h3>
            { body }
        </section>
    }
}

/// A broker, or that there is none.
fn somebody(broker: Option<&str>) -> Html {
    broker.map_or_else(|| html! { {t(keys::NOBODY)} }, ui::name)
}

/// Brokers one after the other; of many the first ones and how many there are.
fn brokers(ids: &[Arc<str>]) -> Html {
    let more = ids.len().saturating_sub(BROKERS_MAX);
    html! {
        <span class="names">
            { for ids.iter().take(BROKERS_MAX).map(|id| html! { <span key={id.to_string()}>{ ui::name(id) }</span> }) }
            if more > 0 { <span key="">{ say(keys::AND_MORE).count("count", more).text() }</span> }
        </span>
    }
}

const BROKERS_MAX: usize = 8;
