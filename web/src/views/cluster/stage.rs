//! The stage: brokers in slot order, groups inside the broker that coordinates them.

use std::rc::Rc;
use std::sync::Arc;

use orrery::assignment::Health;
use web_sys::HtmlInputElement;
use yew::prelude::*;

use super::card::BrokerCard;
use super::chip::{GroupChip, Kind, mark_of};
use super::dense::Dense;
use super::table::Table;
use super::trails;
use crate::app::messages::{Key, keys, say, t};
use crate::app::model::UserCommand;
use crate::app::shell::{app, keyboard};
use crate::app::state::{Action, Mark, Selected};
use crate::app::{Shared, names};
use crate::views::cluster::model::density::Density;
use crate::views::cluster::model::news;
use crate::views::cluster::model::scene::{Card, Chip, Scene};
use crate::widgets::ui;

/// The stage.
pub fn stage(shared: &Shared) -> Html {
    let scene = &shared.state.scene.0;
    let density = shared.state.density();
    html! {
        <main id="main" class="stage" aria-label={t(keys::STAGE)} tabindex="-1">
            { bar(shared, scene) }
            { news(shared, scene) }
            { app::notice(shared) }
            { nothing_found(shared, scene) }
            if shared.state.table {
                <Table ..shared.clone() />
            } else if density != Density::Chips {
                <Dense ..shared.clone() />
            } else {
                <div class="scroll" tabindex="-1" onkeydown={Callback::from(|event: KeyboardEvent| keyboard::walk(&event))}>
                    <div class="lane">
                        if scene.cards.is_empty() {
                            { no_brokers(shared) }
                        }
                        { rail(scene) }
                        <div class={classes!("cards", (scene.chips.len() > CARD_SCROLLS).then_some("many"))}>
                            { for scene.cards.iter().map(|card| html! {
                                <BrokerCard key={card.id.to_string()} id={card.id.clone()} shared={shared.clone()} />
                            }) }
                            <trails::Trails key={"trails"} ..shared.clone() />
                        </div>
                        { nobody(shared, scene) }
                    </div>
                </div>
            }
            if !shared.state.table { { legend(shared, density) } }
        </main>
    }
}

/// What stands there instead of brokers.
pub fn no_brokers(shared: &Shared) -> Html {
    let add = shared.on(Action::Do(UserCommand::Add(
        shared.state.model.next_broker(),
    )));
    html! {
        <div class="empty"><p>{ t(keys::NO_BROKERS) }</p><p><button type="button" class="btn" onclick={add}>{ ui::icon("plus") }{ t(keys::ADD_BROKER) }</button></p></div>
    }
}

fn bar(shared: &Shared, scene: &Scene) -> Html {
    let state = &shared.state;
    let find = shared.map(|event: InputEvent| {
        let input = event.target_dyn_into::<HtmlInputElement>();
        Action::Find(input.map(|input| input.value()).unwrap_or_default())
    });
    let mark = |mark: Mark,
                on: bool,
                class: &'static str,
                icon: &'static str,
                label: String,
                count: usize| {
        html! {
            <button type="button" class={classes!("toggle", class)} title={label.clone()} aria-pressed={on.to_string()} onclick={shared.on(Action::Mark(mark))}>
                { ui::icon(icon) }<span>{ label }</span>{ " " }<b>{ orrery::base::messages::grouped(count as u64) }</b>
            </button>
        }
    };
    let totals = scene.totals;
    html! {
        <div class="stagebar">
            <span class="seg" role="radiogroup" aria-label={t(keys::SHOWN_AS)}>
                { for Density::ALL.iter().map(|density| {
                    let on = !state.table && state.density() == *density;
                    let label = match density {
                        Density::Chips => keys::CHIPS,
                        Density::Dots => keys::DOTS,
                        Density::Field => keys::FIELD,
                    };
                    choice(shared, on, t(label), Action::Density(*density))
                }) }
                { choice(shared, state.table, t(keys::TABLE), Action::Table) }
            </span>
            <label class="field">
                { ui::icon("search") }
                <input id="find" type="search" value={state.find.to_string()} placeholder={t(keys::FIND)} aria-label={t(keys::FIND)} title={t(keys::FIND_HINT)} oninput={find} onkeydown={select_found(shared)} />
                <kbd>{ "/" }</kbd>
            </label>
            { mark(Mark::Moved, state.marks.moved, "move", "arrow", t(keys::MOVED), totals.moved) }
            { mark(Mark::Differs, state.marks.differs, "diff", "neq", t(keys::DIFFERS), totals.differs) }
            { mark(Mark::Ghosts, state.marks.ghosts, "gh", "ghost", t(keys::GHOSTS), totals.ghosts) }
            { mark(Mark::Absent, state.marks.absent, "", "st-none", t(keys::NOT_IN_MEMORY), totals.absent) }
        </div>
    }
}

/// A filter that leaves nothing says so, and lets itself be cleared.
fn nothing_found(shared: &Shared, scene: &Scene) -> Html {
    let state = &shared.state;
    let filter = state.filter();
    let found = |chip: &Chip| filter.finds(&chip.id, chip.marks());
    if state.find.is_empty() || scene.chips.iter().any(found) {
        return Html::default();
    }
    html! {
        <p class="hint none">
            { say(keys::NOTHING_FOUND).name("text", &state.find).text() }{ " " }
            <button type="button" class="btn sm" onclick={shared.on(Action::Find(String::new()))}>{ t(keys::CLEAR_FIND) }</button>
        </p>
    }
}

/// Enter in the find field selects what it found.
fn select_found(shared: &Shared) -> Callback<KeyboardEvent> {
    let shared = shared.clone();
    Callback::from(move |event: KeyboardEvent| {
        let state = &shared.state;
        if event.key() != "Enter" || state.find.is_empty() {
            return;
        }
        let filter = state.filter();
        let chips = state.scene.0.chips.iter();
        let found = chips.filter(|chip| filter.finds(&chip.id, chip.marks()));
        let found: Rc<[Arc<str>]> = found.map(|chip| chip.id.clone()).collect();
        let selected = match &*found {
            [] => return,
            [one] => Selected::Group(one.clone()),
            _ => Selected::Several(found),
        };
        shared.dispatch.dispatch(Action::Select(Some(selected)));
    })
}

fn choice(shared: &Shared, on: bool, label: String, action: Action) -> Html {
    html! { <button type="button" role="radio" aria-checked={on.to_string()} onclick={shared.on(action)}>{ label }</button> }
}

/// Recompute, read and sweep: always in manual mode, else where something waits for them.
fn commands(shared: &Shared, scene: &Scene) -> Html {
    let behind = scene.behind() > 0;
    let manual = shared.state.manual;
    let button = |shown: bool,
                  icon: &'static str,
                  label: String,
                  hint: String,
                  command: UserCommand| {
        if !shown {
            return Html::default();
        }
        html! { <button type="button" class="btn sm" title={hint} onclick={shared.on(Action::Do(command))}>{ ui::icon(icon) }<span>{ label }</span></button> }
    };
    html! {
        <>
            { button(manual, "crown", t(keys::RECOMPUTE), t(keys::RECOMPUTE_HINT), UserCommand::Recompute) }
            { button(manual || behind, "eye", t(keys::READ), t(keys::READ_HINT), UserCommand::Read) }
            { button(manual || (!behind && scene.totals.ghosts > 0), "broom", t(keys::SWEEP), t(keys::SWEEP_HINT), UserCommand::Sweep) }
        </>
    }
}

fn news(shared: &Shared, scene: &Scene) -> Html {
    let news = news::of(&shared.state.model, scene);
    html! {
        <div class="say">
            <span class="of">
                { say(keys::STEP).count("step", shared.state.model.cursor() as u64).text() }
                if let Some(version) = scene.version {
                    <span class="ver" title={t(keys::FILE_VERSION)}>{ format!("v{version}") }</span>
                }
            </span>
            <span class="t" role="status" aria-live={if shared.state.player.hurries() { "off" } else { "polite" }}>
                { for news.leads.iter().map(|say| html! { <><b>{ say.html() }{ t(keys::SENTENCE_END) }</b>{ " " }</> }) }
                <span class="rest">{ for news.rest.iter().map(|say| html! { <>{ say.html() }{ " " }</> }) }</span>
            </span>
            <span class="cmds">
                { commands(shared, scene) }
                <span class="seg" role="radiogroup" aria-label={t(keys::MODE)} title={t(keys::MODE)}>
                    { choice(shared, !shared.state.manual, t(keys::INSTANT), Action::Manual(false)) }
                    { choice(shared, shared.state.manual, t(keys::MANUAL), Action::Manual(true)) }
                </span>
            </span>
        </div>
    }
}

/// The slot axis, with where the slots of brokers that are not alive fall.
fn rail(scene: &Scene) -> Html {
    let count = scene.cards.len();
    let middle = |at: usize| (at as f64 + 0.5) / count as f64;
    let falls: Vec<(usize, usize, &Card)> = scene
        .cards
        .iter()
        .enumerate()
        .filter_map(|(at, card)| Some((at, card.falls.as_ref()?.card, card)))
        .collect();
    let percent = |share: f64| format!("{}%", ui::decimal(share * 100.0));
    let ways: Vec<_> = falls.iter().map(|(from, to, _)| (*from, *to)).collect();
    let names = named_at(&ways);
    // The caption makes room for the name of a fall.
    let at_right = names.iter().any(|at| (at + 0.5) / count as f64 > 0.7);
    html! {
        <div class="rail">
            <svg class="arcs" viewBox="0 0 1000 48" preserveAspectRatio="none" aria-hidden="true">
                { for falls.iter().map(|(from, to, card)| {
                    let [x1, x2] = [*from, *to].map(|at| ui::decimal(middle(at) * 1000.0));
                    // Longer falls go higher, so that two of them do not cover each other.
                    let high = if from.abs_diff(*to) > 1 { 2 } else { 12 };
                    html! { <path class={classes!("arc", warn(card))} d={format!("M{x1} 38C{x1} {high} {x2} {high} {x2} 38")} /> }
                }) }
            </svg>
            <i class="axis"></i>
            <svg class="arcs" aria-hidden="true">
                { for scene.cards.iter().enumerate().filter(|(_, card)| card.slot.is_some()).map(|(at, _)| {
                    let x = percent(middle(at));
                    html! { <line class="tick" x1={x.clone()} x2={x} y1="39" y2="48" /> }
                }) }
                { for falls.iter().zip(&names).map(|((from, to, card), at)| {
                    let long = from.abs_diff(*to) > 1;
                    let x = percent((at + 0.5) / count as f64);
                    let y = if long { "17" } else { "23" };
                    let slot = card.slot.unwrap_or_default();
                    let broker = card.falls.as_ref().map(|falls| names::shown(&falls.to)).unwrap_or_default();
                    html! { <text class={warn(card)} {x} {y}>{ format!("{slot} → {broker}") }</text> }
                }) }
            </svg>
            if scene.divisor > 0 {
                <span class={classes!("cap", at_right.then_some("left"))}>{ format!("slot = fnv1a32(groupId) mod {}", scene.divisor) }</span>
            }
        </div>
    }
}

/// Where the names of falls stand, in cards from the first one: none covers another, if there is room.
fn named_at(ways: &[(usize, usize)]) -> Vec<f64> {
    let is_long = |(from, to): (usize, usize)| from.abs_diff(to) > 1;
    let on =
        |(from, to): (usize, usize), share: f64| from as f64 + (to as f64 - from as f64) * share;
    // A short fall has room for its name only in its middle.
    let mut names: Vec<f64> = ways.iter().map(|way| on(*way, 0.5)).collect();
    let mut taken: Vec<f64> = ways
        .iter()
        .zip(&names)
        .filter_map(|(way, at)| (!is_long(*way)).then_some(*at))
        .collect();
    for (way, name) in ways
        .iter()
        .zip(&mut names)
        .filter(|(way, _)| is_long(**way))
    {
        let is_free = |at: &f64| taken.iter().all(|other| (at - other).abs() >= NAME_CARDS);
        // Near its start shorter ones do not pass.
        let places = || LONG_NAMED_AT.iter().map(|share| on(*way, *share));
        *name = places()
            .find(is_free)
            .or_else(|| places().next())
            .unwrap_or(*name);
        taken.push(*name);
    }
    names
}

fn warn(card: &Card) -> Option<&'static str> {
    (card.row == Some(Health::Draining)).then_some("w")
}

fn nobody(shared: &Shared, scene: &Scene) -> Html {
    if scene.nobody.is_empty() {
        return Html::default();
    }
    let shown = scene.nobody.iter().filter_map(|at| scene.chips.get(*at));
    html! {
        <section class="nobody" aria-label={t(keys::NOBODY)}>
            <div class="lab2">{ ui::icon("warn") }{ t(keys::NOBODY) }{ " " }<b>{ scene.nobody.len() }</b></div>
            <div class="chips">
                { for shown.map(|chip| html! {
                    <GroupChip key={format!("n:{}", chip.id)} chip={chip.clone()} kind={Kind::Here} mark={mark_of(Kind::Here, "", &chip.id)} tab={true} shared={shared.clone()} />
                }) }
            </div>
        </section>
    }
}

fn legend(shared: &Shared, density: Density) -> Html {
    let icon = |icon: &'static str, key: Key| html! { <span>{ ui::icon(icon) }{ t(key) }</span> };
    let swatch = |class: &'static str, key: Key| html! { <span><i class={classes!("sw", class)}></i>{ t(key) }</span> };
    if density != Density::Chips {
        let class = if density == Density::Dots {
            "as-dots"
        } else {
            "as-field"
        };
        return html! {
            <div class={classes!("legend", class)} role="group" aria-label={t(keys::LEGEND)}>
                { swatch("e", keys::LEGEND_ENTRY) }
                { swatch("h", keys::TIER_HASH) }
                { swatch("ne", keys::LEGEND_ENTRY_DIFFERS) }
                { swatch("mv", keys::LEGEND_MOVED_NOW) }
                { swatch("gh", keys::LEGEND_GHOST) }
                <i class="sep"></i>
                <span class="dim">{ t(keys::LEGEND_ORDER) }</span>
                <button type="button" onclick={shared.on(Action::Table)}>{ t(keys::LEGEND_TABLE) }{ " " }<kbd>{ "G" }</kbd></button>
            </div>
        };
    }
    html! {
        <div class="legend" role="group" aria-label={t(keys::LEGEND)}>
            { icon("pin", keys::LEGEND_ENTRY) }
            { icon("hash", keys::TIER_HASH) }
            { swatch("ne", keys::LEGEND_DIFFERS) }
            { swatch("mv", keys::LEGEND_MOVED) }
            { swatch("gh", keys::LEGEND_GHOST) }
            <i class="sep"></i>
            { icon("st-none", keys::CHIP_ABSENT) }
            { for ["Empty", "PreparingRebalance", "CompletingRebalance", "Stable"].into_iter().map(|state| html! {
                <span key={state}>{ ui::icon(ui::state_icon(Some(state))) }{ state }</span>
            }) }
        </div>
    }
}

/// Where a long fall can be named, as shares of its way; the best place first.
const LONG_NAMED_AT: [f64; 6] = [0.35, 0.25, 0.45, 0.55, 0.65, 0.75];
/// Room that the name of a fall needs, in cards.
const NAME_CARDS: f64 = 0.45;
/// Groups from which on a card scrolls on its own.
const CARD_SCROLLS: usize = 60;

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn names_of_falls_do_not_cover_each_other() {
        for ways in [
            vec![(1, 2), (3, 2), (4, 0)],
            vec![(1, 2), (3, 0)],
            vec![(0, 4), (1, 4), (2, 3)],
        ] {
            let mut names = named_at(&ways);
            names.sort_by(f64::total_cmp);
            let is_apart = |pair: &[f64]| pair[1] - pair[0] >= NAME_CARDS;
            assert!(names.windows(2).all(is_apart), "{ways:?}: {names:?}");
        }
    }
}
