//! Is it true what is written? The claims of two documents, each with its verdict and with what shows it.

use std::cell::RefCell;
use std::rc::Rc;

use gloo::timers::callback::Timeout;
use orrery::analysis::invariant::INVARIANTS;
use orrery::content::{Check, Evidence, InvariantCheck, MovementCheck, SearchOutcome, Verdict};
use yew::prelude::*;

use super::prove::open_on_click;
use crate::app::Shared;
use crate::app::messages::{Key, keys, locale, say, t, tell};
use crate::views::learn::lessons::marked;
use crate::views::verify::model::claims::{self, ClaimCard, Recheck, Section};
use crate::widgets::ui;

/// Which claims are shown.
#[derive(Clone, Default)]
pub struct Wanted {
    /// Those with this verdict; `None`: all.
    verdict: Option<Verdict>,
    /// Those with all of these words in their text.
    search: Rc<str>,
}

/// Those that were shown last.
pub fn wanted() -> Wanted {
    WANTED.with_borrow(Clone::clone)
}

/// The cards, and what chooses among them.
pub fn cards(
    shared: &Shared,
    wanted: &UseStateHandle<Wanted>,
    draw: &UseForceUpdateHandle,
) -> Html {
    WANTED.set((**wanted).clone());
    let documents = ALL.with(Rc::clone);
    let all = || documents.iter().flat_map(|(_, cards)| cards);
    let choice = |verdict: Option<Verdict>| {
        let (_, icon, word) = verdict.map_or(("", "filter", keys::ALL), mark);
        let is_chosen = wanted.verdict == verdict;
        let onclick = {
            let wanted = wanted.clone();
            Callback::from(move |_: MouseEvent| {
                let search = wanted.search.clone();
                wanted.set(Wanted { verdict, search });
            })
        };
        html! { <button type="button" class="toggle" aria-pressed={is_chosen.to_string()} {onclick}>{ ui::icon(icon) }{ t(word) }<b>{ all().filter(|state| is_of(state, verdict)).count() }</b></button> }
    };
    let oninput = {
        let wanted = wanted.clone();
        Callback::from(move |event: InputEvent| {
            let verdict = wanted.verdict;
            let search = ui::typed(&event);
            wanted.set(Wanted { verdict, search });
        })
    };
    let search = plain(&wanted.search);
    let mut shown = 0;
    let list = documents.iter().map(|(document, cards)| {
        let title = document.title.get(locale());
        let cards = cards.iter().filter_map(|state| {
            let texts = [&state.claim.says, &state.claim.why].map(|text| text.get(locale()));
            let text = plain(&texts.join("\n"));
            let fits = is_of(state, wanted.verdict)
                && search.split_whitespace().all(|word| text.contains(word));
            fits.then(|| card(shared, state, texts, draw))
        });
        let cards: Vec<Html> = cards.collect();
        shown += cards.len();
        html! { if !cards.is_empty() { <h2>{ title }</h2><ul class="clm">{ for cards }</ul> } }
    });
    let list: Html = list.collect();
    html! {
        <>
            <div class="row">
                <span class="kinds" role="group" aria-label={t(keys::FILTER)}>
                    { choice(None) }
                    { for Verdict::ALL.map(Some).map(choice) }
                </span>
                <label class="field">{ ui::icon("search") }<input type="search" aria-label={t(keys::CLAIMS_FIND)} placeholder={t(keys::CLAIMS_FIND)} value={wanted.search.to_string()} {oninput} /></label>
                <span class="dim" role="status">{ say(keys::LESSONS_DONE).count("done", shown as u64).count("count", all().count() as u64).text() }</span>
            </div>
            if shown == 0 {
                <p>{ t(keys::PALETTE_NOTHING) }</p>
            }
            { list }
        </>
    }
}

/// As it is searched: cards show no backticks.
fn plain(text: &str) -> String {
    text.replace('`', "").to_lowercase()
}

fn is_of(state: &ClaimCard, verdict: Option<Verdict>) -> bool {
    verdict.is_none_or(|verdict| state.claim.verdict == verdict)
}

/// What is said, whether it is true, why, and what shows that.
fn card(
    shared: &Shared,
    state: &Rc<ClaimCard>,
    [says, why]: [&str; 2],
    draw: &UseForceUpdateHandle,
) -> Html {
    let claim = state.claim;
    let (class, icon, word) = mark(claim.verdict);
    let sides = [(true, keys::CLAIM_FOR), (false, keys::CLAIM_AGAINST)].map(|(supports, name)| {
        let side = state
            .evidence
            .iter()
            .filter(|(evidence, _)| evidence.supports == supports);
        (side.collect::<Vec<_>>(), name)
    });
    let sides = sides.into_iter().filter(|(side, _)| !side.is_empty());
    html! {
        <li class="panel" key={says.to_owned()}>
            <div class="row"><span class={classes!("pill", class)}>{ ui::icon(icon) }{ t(word) }</span><span class="dim">{ "¶ " }{ claim.paragraphs() }</span></div>
            <h3>{ marked(says) }</h3>
            <p>{ marked(why) }</p>
            { for sides.map(|(side, name)| html! {
                <><h4>{ t(name) }</h4><ul>{ for side.iter().map(|(evidence, title)| html! { <li>{ told(shared, evidence, title) }</li> }) }</ul></>
            }) }
            if claim.verdict != Verdict::NotModelled {
                { check(state, says, draw) }
            }
        </li>
    }
}

/// Asks the model again, and tells what it says.
fn check(state: &Rc<ClaimCard>, says: &str, draw: &UseForceUpdateHandle) -> Html {
    let count = state.evidence.len();
    let result = match state.recheck.get() {
        Recheck::Idle => Html::default(),
        Recheck::Running => html! { t(keys::PROVE_RUNNING) },
        Recheck::Done(shown) => {
            let text = say(keys::CLAIM_SHOWN)
                .count("shown", shown as u64)
                .count("count", count as u64);
            html! { <>{ ui::icon(if shown == count { "check" } else { "x" }) }{ text.text() }</> }
        }
    };
    let onclick = {
        let (state, draw) = (state.clone(), draw.clone());
        Callback::from(move |_: MouseEvent| {
            state.recheck.set(Recheck::Running);
            draw.force_update();
            let (state, draw) = (state.clone(), draw.clone());
            let ask = move || {
                let reproduced = state.claim.count_reproduced();
                state.recheck.set(Recheck::Done(reproduced));
                draw.force_update();
            };
            Timeout::new(FRAME_MS, ask).forget();
        })
    };
    html! { <div class="row"><button type="button" class="btn sm" aria-label={format!("{}: {says}", t(keys::CLAIM_CHECK))} {onclick}>{ ui::icon("play") }{ t(keys::CLAIM_CHECK) }</button><span class="row" role="status">{ result }</span></div> }
}

/// One piece of evidence: a scenario to open, or what was searched or counted.
fn told(shared: &Shared, evidence: &'static Evidence, title: &str) -> Html {
    match &evidence.check {
        Check::Scenario { scenario } => {
            let onclick = open_on_click(shared, move || scenario.clone());
            html! { <button type="button" class="btn sm" {onclick}>{ ui::icon("stage") }<span lang="en">{ title }</span></button> }
        }
        Check::Invariant(InvariantCheck {
            invariant,
            rules,
            expected,
        }) => {
            let (events, outcome) = match expected {
                SearchOutcome::Holds(events) => (events, format!(" · {}", t(keys::PROVE_HOLDS))),
                SearchOutcome::Breaks(events) => (events, t(keys::PROVE_BROKEN)),
            };
            let invariant = INVARIANTS.iter().find(|known| known.id == invariant);
            let steps = say(keys::PROVE_STEPS).count("count", *events);
            let rules = if rules.is_empty() {
                t(keys::PROVE_REAL)
            } else {
                let variants = rules
                    .iter()
                    .map(|(id, variant)| format!("{id} {}", variant.as_str().unwrap_or_default()));
                variants.collect::<Vec<_>>().join(", ")
            };
            html! {
                <>
                    { invariant.map(|invariant| tell(&invariant.sentence())) }
                    <span class="dim">{ " " }{ rules }{ " · " }{ steps.text() }{ outcome }</span>
                </>
            }
        }
        Check::Movement(MovementCheck {
            groups,
            before,
            after,
            moved,
        }) => {
            let moved = say(keys::TABLE_CAPTION)
                .count("shown", *moved)
                .count("total", *groups);
            let [before, after] = [before, after].map(|set| {
                say(keys::CLAIM_BROKERS)
                    .count("alive", set.alive.len())
                    .count("count", set.brokers.len())
                    .text()
            });
            html! { <>{ before }{ " → " }{ after }<span class="dim">{ " · " }{ t(keys::MOVED) }{ " · " }{ moved.text() }</span></> }
        }
    }
}

/// Class, pictogram and word.
fn mark(verdict: Verdict) -> (&'static str, &'static str, Key) {
    match verdict {
        Verdict::Holds => ("ok", "check", keys::PROVE_HOLDS),
        Verdict::Conditional => ("warn", "half", keys::CLAIM_CONDITIONAL),
        Verdict::False => ("err", "x", keys::CLAIM_FALSE),
        Verdict::NotModelled => ("", "st-none", keys::CLAIM_NOT_MODELLED),
    }
}

thread_local! {
    static WANTED: RefCell<Wanted> = RefCell::default();
    /// What was checked outlives a look at another view, too.
    static ALL: Rc<Vec<Section>> = Rc::new(claims::sections());
}

/// After this the browser has drawn that the model is at work. No claim keeps it for longer than half a second.
const FRAME_MS: u32 = 30;
