//! Two versions, two sets of rules or two volumes side by side: what moved, and why.

mod export;
mod matrix;
mod moves;
mod pickers;
mod plan;

use std::rc::Rc;

use orrery::analysis::comparison::Location;
use yew::prelude::*;

use crate::app::Shared;
use crate::app::messages::{keys, say, t, tell};
use crate::app::shell::app;
use crate::views::plan::model::comparison::{self, Compared, Kind};
use crate::widgets::same::Same;

/// The view.
#[component]
pub fn Compare(shared: &Shared) -> Html {
    let state = &shared.state;
    let between = &state.compare.between;
    let moments = use_memo(state.scene.clone(), {
        let state = state.clone();
        move |_| comparison::moments(&state.model)
    });
    // An opened volume takes the last place, and those before it stay in memory.
    let volumes = state.volumes.last().map(Rc::as_ptr);
    let compared = use_memo((state.scene.clone(), between.clone(), volumes), {
        let state = state.clone();
        move |_| comparison::compare(&state).map(|compared| Same(Rc::new(compared)))
    });
    let nothing_opened = between.kind == Kind::Snapshots && state.volumes.is_empty();
    html! {
        <main id="main" class="vmain cmp" tabindex="-1" aria-label={t(keys::COMPARE)}>
            <div class="vhead">
                <h1>{ t(keys::COMPARE) }</h1>
                { pickers::pickers(shared, &moments) }
            </div>
            { app::notice(shared) }
            if between.kind == Kind::Rules { { pickers::rules(shared) } }
            { match &*compared {
                _ if nothing_opened => html! {
                    <section class="panel empty"><p>{ t(keys::COMPARE_OPEN_VOLUME) }</p><p>{ pickers::open_button() }</p></section>
                },
                Err(text) => html! { <section class="panel empty" role="alert"><p>{ text }</p></section> },
                Ok(found) => html! {
                    <div class="cg">
                        <section class="panel cmx" aria-label={t(keys::COMPARE_MATRIX)}>
                            { summary(found) }
                            <matrix::Matrix found={found.clone()} only={state.compare.list.only.clone()} dispatch={shared.dispatch.clone()} />
                        </section>
                        <moves::Moves shared={shared.clone()} found={found.clone()} />
                    </div>
                },
            } }
            <plan::Rollouts ..shared.clone() />
        </main>
    }
}

/// A comparison, compared by pointer: it is made anew only when a side changes.
pub type Found = Same<Compared>;

/// What the parts of this view get.
#[derive(Clone, PartialEq, Properties)]
pub struct FoundProps {
    /// What every component gets.
    pub shared: Shared,
    /// What differs.
    pub found: Found,
}

/// How many moved, and why in a sentence for each cause.
fn summary(found: &Found) -> Html {
    html! {
        <>
            <h2 aria-live="polite">{ headline(&found.0) }</h2>
            <p class="why">{ for sentences(&found.0).iter().map(|sentence| html! { <>{ sentence }{ " " }</> }) }</p>
        </>
    }
}

/// How many groups moved.
fn headline(compared: &Compared) -> String {
    let comparison = &compared.comparison;
    let [before, after] = only(compared);
    let both = comparison.groups.len() as u64 - u64::from(before) - u64::from(after);
    match comparison.moves.len() as u64 {
        0 if both == 0 => t(keys::COMPARE_NO_COMMON),
        0 => t(keys::COMPARE_NOTHING),
        moved => say(keys::COMPARE_MOVED)
            .count("moved", moved)
            .count("groups", both)
            .text(),
    }
}

/// Why they did, and what else there is to know.
fn sentences(compared: &Compared) -> Vec<String> {
    let comparison = &compared.comparison;
    let causes = comparison.causes();
    let mut sentences: Vec<String> = causes.iter().take(CAUSES_MAX).map(tell).collect();
    if let Some(more) = causes
        .len()
        .checked_sub(CAUSES_MAX)
        .filter(|more| *more > 0)
    {
        sentences.push(
            say(keys::COMPARE_MORE_CAUSES)
                .count("count", more as u64)
                .text(),
        );
    }
    let [before, after] = &compared.names;
    let mut add = |key, side: &str, count: u32| {
        if count > 0 {
            sentences.push(say(key).name("side", side).count("count", count).text());
        }
    };
    let [only_before, only_after] = only(compared);
    add(keys::COMPARE_ONLY, before, only_before);
    add(keys::COMPARE_ONLY, after, only_after);
    let [unserved_before, unserved_after] = comparison.unserved();
    if unserved_before != unserved_after {
        add(keys::COMPARE_UNSERVED, before, unserved_before);
    }
    add(keys::COMPARE_UNSERVED, after, unserved_after);
    if let Some([before, after]) = compared.moves_of_all {
        let all = say(keys::COMPARE_ALL_STEPS).count("before", before as u64);
        sentences.push(all.count("after", after as u64).text());
    }
    sentences
}

/// Groups that only one side knows.
fn only(compared: &Compared) -> [u32; 2] {
    let load = compared.comparison.load(Location::Unknown);
    [load.after, load.before]
}

/// Causes told one by one.
const CAUSES_MAX: usize = 4;
