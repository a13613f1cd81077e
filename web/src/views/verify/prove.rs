//! Do the rules hold? Every order of events in a small cluster, with the real rules and with each wrong variant. And
//! beside it what is written about them.

use std::cell::{Cell, RefCell};
use std::rc::Rc;

use gloo::timers::callback::Timeout;
use js_sys::Date;
use orrery::analysis::explore::{Bounds, Explorer, Report, Verdict, variants};
use orrery::analysis::invariant::INVARIANTS;
use orrery::base::messages::grouped;
use orrery::protocol::rules::Rules;
use web_sys::Element;
use yew::prelude::*;

use super::claims;
use crate::app::messages::{Key, keys, say, t, tell};
use crate::app::shell::app;
use crate::app::state::Action;
use crate::app::{Shared, open};
use crate::platform::browser;
use crate::widgets::choice::Choice;
use crate::widgets::ui;

/// The view.
#[component]
pub fn Prove(shared: &Shared) -> Html {
    let bounds = use_state(|| BOUNDS.get());
    BOUNDS.set(*bounds);
    let search = LAST.with(Rc::clone);
    let chosen = use_state(|| None::<(usize, usize)>);
    let shows_claims = use_state(|| SHOWS_CLAIMS.get());
    SHOWS_CLAIMS.set(*shows_claims);
    let wanted = use_state(claims::wanted);
    let draw = use_force_update();
    use_effect_with((), {
        let search = search.clone();
        move |()| {
            if let Some(main) = main() {
                main.set_scroll_top(SCROLLED.take());
            }
            // Nobody waits for the rest of it.
            move || search.borrow_mut().stop()
        }
    });
    let found = search.borrow();
    let field = |at: usize, name: Key, most: u32| {
        let options = (1..=most).map(|number| (number.to_string(), number.to_string()));
        let [value, onchange] = [bounds.clone(), bounds.clone()];
        let value = value.get(at).copied().unwrap_or_default();
        let onchange = Callback::from(move |word: String| {
            let mut next = *onchange;
            if let (Some(bound), Ok(number)) = (next.get_mut(at), word.parse()) {
                *bound = number;
            }
            onchange.set(next);
        });
        html! { <label class="bnd">{ t(name) }<Choice label={t(name)} options={vec![(String::new(), options.collect())]} chosen={value.to_string()} {onchange} /></label> }
    };
    let part = |claims: bool, name: Key| {
        let onclick = shows_claims.clone();
        let onclick = Callback::from(move |_: MouseEvent| onclick.set(claims));
        html! { <button type="button" role="radio" aria-checked={(*shows_claims == claims).to_string()} {onclick}>{ t(name) }</button> }
    };
    let (title, about) = match *shows_claims {
        true => (keys::CLAIMS, t(keys::CLAIMS_ABOUT)),
        false => (keys::PROVE_TITLE, summary(&found)),
    };
    let is_running = found.explorer.is_some();
    let onclick = {
        let (search, bounds, chosen, draw) =
            (search.clone(), *bounds, chosen.setter(), draw.clone());
        Callback::from(move |_: MouseEvent| {
            if is_running {
                search.borrow_mut().stop();
                draw.force_update();
            } else {
                chosen.set(None);
                let turn = search.borrow_mut().begin(bounds);
                go_on(search.clone(), turn, draw.clone());
            }
        })
    };
    html! {
        <main id="main" class="vmain prv" tabindex="-1" aria-label={t(keys::PROVE)}>
            <div class="vhead">
                <div><h1>{ t(title) }</h1><p role="status">{ about }</p></div>
                if !*shows_claims {
                    { field(0, keys::PROVE_BROKERS, 3) }
                    { field(1, keys::PROVE_GROUPS, 2) }
                    { field(2, keys::PROVE_DEPTH, 9) }
                    <button type="button" class="btn primary" {onclick}>{ ui::icon(if is_running { "pause" } else { "play" }) }{ t(if is_running { keys::PROVE_STOP } else { keys::PROVE_CHECK }) }</button>
                }
                <span class="seg" role="radiogroup" aria-label={t(keys::PROVE)}>{ part(false, keys::RULES) }{ part(true, keys::CLAIMS) }</span>
            </div>
            { app::notice(shared) }
            if *shows_claims {
                { claims::cards(shared, &wanted, &draw) }
            } else {
                <div class="prg">
                    <section class="panel">
                        <div class="tscroll" tabindex="0" role="region" aria-label={t(keys::PROVE_MATRIX)}>{ matrix(&found, &chosen) }</div>
                        <p class="cap">{ t(keys::PROVE_LEGEND) }</p>
                    </section>
                    <section class="panel way" aria-live="polite" aria-label={t(keys::PROVE_WAY)}>{
                        match chosen.and_then(|(column, row)| found.reports.get(column)?.verdicts.get(row)) {
                            Some(verdict) => way(shared, verdict),
                            None => html! { <p>{ t(keys::PROVE_CHOOSE) }</p> },
                        }
                    }</section>
                </div>
            }
        </main>
    }
}

/// A search for each set of rules, one after the other.
#[derive(Default)]
struct Search {
    bounds: [u32; 3],
    /// The running one.
    explorer: Option<Explorer>,
    /// What those before it have found, and the one that was stopped.
    reports: Vec<Report>,
    is_stopped: bool,
    /// Goes up with each beginning and each end: who has an older number stops.
    turn: u32,
}

impl Search {
    fn begin(&mut self, bounds: [u32; 3]) -> u32 {
        *self = Self {
            bounds,
            turn: self.turn + 1,
            ..Self::default()
        };
        self.next();
        self.turn
    }

    /// The rules of the next column, if there is one.
    fn next(&mut self) {
        let [brokers, groups, depth] = self.bounds;
        let bounds = Bounds {
            brokers,
            groups,
            depth,
            states: STATES_MAX,
        };
        let mut rules = Rules::default();
        let column = match self.reports.len().checked_sub(1) {
            None => Some(()),
            Some(at) => variants()
                .nth(at)
                .and_then(|(rule, word)| rules.set(rule, word)),
        };
        self.explorer = column.and_then(|()| Explorer::new(bounds, rules).ok());
    }

    /// Searches for as long as nobody notices.
    fn work(&mut self) {
        let ends = Date::now() + PIECE_MS;
        while let Some(explorer) = &mut self.explorer {
            if !explorer.search(STATES) {
                let report = explorer.report();
                self.reports.push(report);
                self.next();
            }
            if Date::now() > ends {
                break;
            }
        }
    }

    fn stop(&mut self) {
        self.turn += 1;
        if let Some(explorer) = self.explorer.take() {
            self.reports.push(explorer.report());
            self.is_stopped = true;
        }
    }
}

/// Lets the browser draw between two pieces.
fn go_on(search: Rc<RefCell<Search>>, turn: u32, draw: UseForceUpdateHandle) {
    let piece = move || {
        let is_done = {
            let mut search = search.borrow_mut();
            if search.turn != turn {
                return;
            }
            search.work();
            search.explorer.is_none()
        };
        draw.force_update();
        if !is_done {
            go_on(search, turn, draw);
        }
    };
    Timeout::new(browser::YIELD_MS, piece).forget();
}

fn summary(found: &Search) -> String {
    let Some(real) = found.reports.first() else {
        return t(keys::PROVE_ABOUT);
    };
    let hold = real
        .verdicts
        .iter()
        .filter(|verdict| verdict.steps.is_empty());
    say(keys::PROVE_SUMMARY)
        .count("hold", hold.count() as u64)
        .count("all", real.verdicts.len() as u64)
        .count("states", real.states)
        .count("depth", (real.levels.len() as u64).saturating_sub(1))
        .text()
}

fn matrix(found: &Search, chosen: &UseStateHandle<Option<(usize, usize)>>) -> Html {
    let heads = std::iter::once((t(keys::PROVE_REAL), t(keys::PROVE_REAL_ALL)));
    let heads = heads.chain(variants().map(|(rule, word)| (rule.to_owned(), word.to_owned())));
    let heads: Vec<(String, String)> = heads.collect();
    let states = |column: usize| match (found.reports.get(column), &found.explorer) {
        (Some(report), _) => grouped(report.states.into()),
        (None, Some(explorer)) if column == found.reports.len() => {
            grouped(explorer.states().into())
        }
        _ => String::new(),
    };
    html! {
        <table class="gtbl pvt">
            <thead><tr>
                <th scope="col">{ t(keys::PROVE_INVARIANT) }</th>
                { for heads.iter().map(|(rule, word)| html! { <th scope="col">{ rule }<b>{ word }</b></th> }) }
            </tr></thead>
            <tbody>
                { for INVARIANTS.iter().enumerate().map(|(row, invariant)| html! {
                    <tr key={invariant.id}>
                        <th scope="row">{ tell(&invariant.sentence()) }</th>
                        { for (0..heads.len()).map(|column| html! { <td>{ cell(found, (column, row), chosen) }</td> }) }
                    </tr>
                }) }
                <tr><th scope="row">{ t(keys::PROVE_STATES) }</th>{ for (0..heads.len()).map(|column| html! { <td class="dim">{ states(column) }</td> }) }</tr>
            </tbody>
        </table>
    }
}

/// Whether an invariant holds with these rules.
fn cell(
    found: &Search,
    at: (usize, usize),
    chosen: &UseStateHandle<Option<(usize, usize)>>,
) -> Html {
    let (column, row) = at;
    let steps = |column: usize| {
        let verdict = found.reports.get(column)?.verdicts.get(row)?;
        Some(verdict.steps.len())
    };
    let is_last = column + 1 == found.reports.len();
    let Some(count) = steps(column) else {
        let is_next = column == found.reports.len() && found.explorer.is_some();
        let key = if is_next {
            keys::PROVE_RUNNING
        } else {
            keys::PROVE_NOT_RUN
        };
        return html! { <span class="dim">{ t(key) }</span> };
    };
    if count == 0 {
        return if found.is_stopped && is_last {
            html! { <span class="dim">{ t(keys::PROVE_STOPPED) }</span> }
        } else {
            html! { <span class="ok">{ ui::icon("check") }{ t(keys::PROVE_HOLDS) }</span> }
        };
    }
    let (class, key) = match INVARIANTS.get(row) {
        Some(invariant) if invariant.id == "one-coordinator" => ("kn", keys::PROVE_WINDOW),
        _ if column > 0 && steps(0) > Some(0) => ("al", keys::PROVE_ALREADY),
        _ => ("br", keys::PROVE_BROKEN),
    };
    let is_chosen = **chosen == Some(at);
    let onclick = {
        let chosen = chosen.setter();
        Callback::from(move |_: MouseEvent| chosen.set(Some(at)))
    };
    let text = say(keys::PROVE_STEPS).count("count", count as u64).text();
    html! { <button type="button" {class} aria-pressed={is_chosen.to_string()} {onclick}>{ ui::icon("x") }{ text }<span class="vh">{ t(key) }</span></button> }
}

/// The shortest way to break an invariant.
fn way(shared: &Shared, verdict: &Verdict) -> Html {
    let open = verdict.scenario.clone();
    let open = open.map(|scenario| open_on_click(shared, move || scenario.clone()));
    html! {
        <>
            <h2>{ tell(&verdict.sentence) }</h2>
            <ol>{ for verdict.steps.iter().map(|step| html! { <li>{ tell(step) }</li> }) }</ol>
            if let Some(onclick) = open {
                <button type="button" class="btn primary" {onclick}>{ ui::icon("stage") }{ t(keys::COMPARE_OPEN_IN_STAGE) }</button>
            } else {
                <p class="cap">{ t(keys::PROVE_BRIEF) }</p>
            }
            <p class="cap">{ t(keys::PROVE_SHORTEST) }</p>
        </>
    }
}

/// Plays a scenario where it can be seen.
pub fn open_on_click(
    shared: &Shared,
    scenario: impl Fn() -> String + 'static,
) -> Callback<MouseEvent> {
    let dispatch = shared.dispatch.clone();
    Callback::from(move |_: MouseEvent| {
        SCROLLED.set(main().map_or(0, |main| main.scroll_top()));
        dispatch.dispatch(open::scenario(&scenario()).unwrap_or_else(Action::failed));
        // The button is gone.
        dispatch.dispatch(Action::Focus("#main"));
    })
}

/// What scrolls.
fn main() -> Option<Element> {
    gloo::utils::document().get_element_by_id("main")
}

thread_local! {
    /// What was found, and what is asked for next: both outlive a look at another view.
    static LAST: Rc<RefCell<Search>> = Rc::default();
    static BOUNDS: Cell<[u32; 3]> = const { Cell::new([3, 2, 6]) };
    /// How far somebody had scrolled when a scenario was opened.
    static SCROLLED: Cell<i32> = const { Cell::new(0) };
    /// Whether the claims are shown, not the rules.
    static SHOWS_CLAIMS: Cell<bool> = const { Cell::new(false) };
}

/// States that are gone on from before the clock is looked at.
const STATES: u32 = 200;
const PIECE_MS: f64 = 20.0;
/// A search takes some 60 bytes for each.
const STATES_MAX: u32 = 2_000_000;
