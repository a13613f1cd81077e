//! The card of a broker: its health, its counts, and its chips in lists.

use std::sync::Arc;

use orrery::assignment::Health;
use yew::prelude::*;

use super::chip::{GroupChip, Kind, mark_of};
use super::health::HealthControl;
use crate::app::Shared;
use crate::app::messages::{Key, keys, say, t};
use crate::app::state::{Action, Selected};
use crate::views::cluster::model::scene::{Card, Scene};
use crate::widgets::ui;

/// What a card gets.
#[derive(Clone, PartialEq, Properties)]
pub struct CardProps {
    /// The broker.
    pub id: Arc<str>,
    /// What every component gets.
    pub shared: Shared,
}

/// One broker.
#[component]
pub fn BrokerCard(props: &CardProps) -> Html {
    let shared = &props.shared;
    let scene = &shared.state.scene.0;
    let current = use_state(|| None::<AttrValue>);
    let Some(card) = scene.card(&props.id) else {
        return Html::default();
    };
    let onfocusin = {
        let current = current.setter();
        Callback::from(move |event: FocusEvent| {
            let chip = event.target_dyn_into::<web_sys::Element>();
            if let Some(mark) = chip.and_then(|chip| chip.get_attribute("data-chip")) {
                current.set(Some(AttrValue::from(mark)));
            }
        })
    };
    let selected = shared.state.selected == Some(Selected::Broker(card.id.clone()));
    html! {
        <section class={classes!("card", card.health.as_str(), selected.then_some("sel"))} aria-label={label(card)}
            data-broker={card.id.to_string()} {onfocusin}>
            { head(shared, card, scene) }
            { body(shared, card, scene, current.as_ref()) }
        </section>
    }
}

/// "kaas-1, slot 1, draining, coordinates 0".
pub fn label(card: &Card) -> String {
    let slot = card
        .slot
        .map_or_else(|| "–".to_owned(), |slot| slot.to_string());
    say(keys::CARD)
        .name("broker", &card.id)
        .name("slot", &slot)
        .name("health", card.health.as_str())
        .count("count", (card.entries + card.hashed) as u64)
        .text()
}

fn head(shared: &Shared, card: &Card, scene: &Scene) -> Html {
    let behind = scene.is_behind(card);
    let applied = card
        .applied
        .map_or_else(|| "–".to_owned(), |version| format!("v{version}"));
    let in_memory = |count: usize| {
        let up = card
            .resident
            .map(|_| orrery::base::messages::grouped(count as u64));
        up.unwrap_or_else(|| "–".to_owned())
    };
    html! {
        <div class="hd">
            <div class="id">
                { ui::slot_number(card.slot, "") }
                { name(shared, card) }
                <span class={classes!("ver", behind.then_some("behind"))} title={t(if behind { keys::BEHIND } else { keys::APPLIED })}>
                    if behind { <s>{ applied }</s> } else { { applied } }
                </span>
            </div>
            <HealthControl id={card.id.clone()} shared={shared.clone()} />
            { counts(card) }
            <div class="mem">
                <span>{ t(keys::IN_MEMORY) }{ " " }<b>{ in_memory(card.resident.unwrap_or_default()) }</b></span>
                <span>{ t(keys::GHOSTS_SMALL) }{ " " }<b>{ in_memory(card.ghosts.len()) }</b></span>
            </div>
        </div>
    }
}

/// The name, which selects the broker, and whether it is the controller.
pub fn name(shared: &Shared, card: &Card) -> Html {
    let select = shared.on(Action::Select(Some(Selected::Broker(card.id.clone()))));
    html! {
        <>
            <button type="button" class="name" title={card.id.to_string()} onclick={select}>{ ui::name(&card.id) }</button>
            if card.controller {
                <svg class="ic" role="img" aria-label={t(keys::CONTROLLER)}><use href="#i-crown" /></svg>
            }
        </>
    }
}

/// Groups that it coordinates, by tier, and what it gained and lost in this step.
pub fn counts(card: &Card) -> Html {
    let (gained, lost) = (card.gained.len(), card.lost);
    let grouped = |count: usize| orrery::base::messages::grouped(count as u64);
    html! {
        <div class="counts">
            <span class="n" title={t(keys::COORDINATES)}>{ grouped(card.entries + card.hashed) }</span>
            <span class="eh" title={t(keys::ENTRIES_AND_HASH)}>{ ui::icon("pin") }{ grouped(card.entries) }{ " + " }{ ui::icon("hash") }{ grouped(card.hashed) }</span>
            <span class={classes!("gl", (gained + lost == 0).then_some("z"))} title={t(keys::GAINED_AND_LOST)}>{ change(gained, lost) }</span>
        </div>
    }
}

fn change(gained: usize, lost: usize) -> String {
    let [plus, minus] = [gained, lost].map(|count| orrery::base::messages::grouped(count as u64));
    match (gained, lost) {
        (0, 0) => "±0".to_owned(),
        (_, 0) => format!("+{plus}"),
        (0, _) => format!("−{minus}"),
        _ => format!("+{plus} −{minus}"),
    }
}

fn body(shared: &Shared, card: &Card, scene: &Scene, current: Option<&AttrValue>) -> Html {
    let lists = [
        List {
            kind: Kind::Here,
            mark: "mv",
            icon: Some("arrow"),
            title: keys::GAINED,
            chips: &card.gained,
        },
        List {
            kind: Kind::Here,
            mark: "",
            icon: None,
            title: keys::KEPT,
            chips: &card.kept,
        },
        List {
            kind: Kind::Ghost,
            mark: "",
            icon: Some("ghost"),
            title: keys::STILL_IN_MEMORY,
            chips: &card.ghosts,
        },
        List {
            kind: Kind::Swept,
            mark: "",
            icon: Some("broom"),
            title: keys::SWEPT,
            chips: &card.swept,
        },
    ];
    // One chip of the card takes part in the order of the Tab key: the one focused last, else the first.
    let mut stop = current
        .filter(|mark| {
            lists
                .iter()
                .any(|list| list.marks(card, scene).any(|own| own == **mark))
        })
        .cloned();
    if stop.is_none() {
        stop = lists.iter().find_map(|list| list.marks(card, scene).next());
    }
    html! {
        <div class="bd">
            { note(card, scene) }
            { for lists.iter().filter(|list| !list.chips.is_empty()).map(|list| list.html(shared, card, scene, stop.as_ref())) }
        </div>
    }
}

fn note(card: &Card, scene: &Scene) -> Html {
    let Some(slot) = card.slot else {
        return Html::default();
    };
    if card.row.is_none_or(|row| row == Health::Alive) {
        let Some(row) = card.row.filter(|row| *row != card.health) else {
            return Html::default();
        };
        let version = scene.in_force.unwrap_or_default().to_string();
        let still = say(keys::VERSION_STILL_SAYS)
            .name("health", row.as_str())
            .name("version", &version);
        return html! { <div class="note"><p>{ still.html() }</p></div> };
    }
    if scene.leaves_out(card) {
        return Html::default();
    }
    let falls = card.falls.as_ref();
    let where_it_falls = html! {
        <p>
            if let Some(falls) = falls {
                { say(keys::SLOT_FALLS).count("slot", slot).text() }{ " " }
                <code>{ format!("alive[{slot} mod {}]", falls.alive) }</code>
                { " = " }<b>{ ui::name(&falls.to) }</b>
            } else {
                { say(keys::SLOT_FALLS_NOWHERE).count("slot", slot).html() }
            }
        </p>
    };
    if card.row == Some(Health::Draining) {
        return html! { <div class="note">{ where_it_falls }</div> };
    }
    let hash_here: usize = card.elsewhere.iter().map(|(_, count)| count).sum();
    html! {
        <div class="note">
            <p><b>{ say(keys::KEEPS_SLOT).count("slot", slot).text() }</b>{ " " }{ say(keys::KEEPS_SLOT_WHY).count("count", scene.divisor as u64).text() }</p>
            { where_it_falls }
            <p>
                { say(keys::HASH_HERE).count("count", hash_here as u64).html() }
                { for card.elsewhere.iter().map(|(broker, count)| html! {
                    <>{ " " }{ say(keys::COORDINATED_ON).count("count", *count as u64).name("broker", broker).html() }</>
                }) }
            </p>
        </div>
    }
}

struct List<'s> {
    kind: Kind,
    mark: &'static str,
    icon: Option<&'static str>,
    title: Key,
    chips: &'s [usize],
}

impl List<'_> {
    fn html(&self, shared: &Shared, card: &Card, scene: &Scene, stop: Option<&AttrValue>) -> Html {
        let chips = self.chips.iter().filter_map(|at| scene.chips.get(*at));
        html! {
            <>
                <div class={classes!("lab2", self.mark)}>
                    if let Some(icon) = self.icon { { ui::icon(icon) } }
                    { t(self.title) }{ " " }<b>{ self.chips.len() }</b>
                </div>
                { for chips.zip(self.marks(card, scene)).map(|(chip, mark)| {
                    let tab = stop.is_some_and(|stop| *stop == mark);
                    html! { <GroupChip key={format!("{}:{}", self.kind.letter(), chip.id)} chip={chip.clone()} kind={self.kind} {mark} {tab} shared={shared.clone()} /> }
                }) }
            </>
        }
    }

    fn marks<'a>(
        &'a self,
        card: &'a Card,
        scene: &'a Scene,
    ) -> impl Iterator<Item = AttrValue> + 'a {
        let chips = self.chips.iter().filter_map(|at| scene.chips.get(*at));
        chips.map(|chip| mark_of(self.kind, &card.id, &chip.id))
    }
}

/// Pages of a long list, with its counts.
pub fn pager(shared: &Shared, key: &Arc<str>, first: usize, last: usize, total: usize) -> Html {
    let page = (last - first).max(1);
    let text = say(keys::PAGE)
        .count("first", (first + 1) as u64)
        .count("last", last as u64)
        .count("total", total as u64)
        .text();
    let (before, after) = (
        first.saturating_sub(page),
        if last < total { last } else { first },
    );
    html! {
        <div class="pager">
            <button class="btn sm icon" disabled={first == 0} aria-label={t(keys::PAGE_BEFORE)} onclick={shared.on(Action::Page(key.clone(), before))}>{ ui::icon("from") }</button>
            <span>{ text }</span>
            <button class="btn sm icon" disabled={last >= total} aria-label={t(keys::PAGE_AFTER)} onclick={shared.on(Action::Page(key.clone(), after))}>{ ui::icon("chevr") }</button>
        </div>
    }
}

/// Rows shown at once; longer lists are paged.
pub const ROWS_MAX: usize = 250;
