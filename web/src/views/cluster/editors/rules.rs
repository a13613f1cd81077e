//! Design rules: each with its variants, and with what each of them would cost.

use std::rc::Rc;
use std::sync::Arc;

use gloo::timers::callback::Timeout;
use orrery::analysis::inspect::{self, CostError, CostMetric};
use orrery::base::messages::grouped;
use orrery::cluster::Cluster;
use orrery::protocol::rules::{RULES, Rules as Variants};
use wasm_bindgen::JsCast;
use wasm_bindgen::closure::Closure;
use web_sys::{Element, IntersectionObserver, IntersectionObserverEntry};
use yew::prelude::*;

use super::{Open, summary};
use crate::app::Shared;
use crate::app::messages::{Key, keys, say, t};
use crate::app::model::Model;
use crate::app::state::Action;
use crate::widgets::ui;

/// The section.
#[component]
pub fn Rules(props: &Open) -> Html {
    let shared = &props.shared;
    let model = &shared.state.model;
    let variants = model.rules();
    let body = use_node_ref();
    let seen = use_seen(&body);
    let prices = use_prices(model, seen);
    let wrong = ASKED
        .iter()
        .filter(|asked| differs(asked, &variants))
        .count();
    let meta = match wrong {
        0 => html! { <span class="pill ok">{ ui::icon("check") }{ t(keys::RULES_REAL) }</span> },
        wrong => {
            let text = say(keys::RULES_DIFFER).count("count", wrong as u64).text();
            html! { <span class="pill warn">{ ui::icon("warn") }{ text }</span> }
        }
    };
    let too_much = prices
        .iter()
        .any(|price| price.count == Err(CostError::TooLarge));
    html! {
        <details class="sec" open={props.open}>
            { summary(t(keys::RULES), meta) }
            <div class="body" ref={body}>
                if too_much {
                    <p class="hint">{ say(keys::UNPRICED).count("limit", inspect::REPLAY_MAX as u64).text() }</p>
                }
                { for ASKED.iter().map(|asked| rule(shared, asked, &variants, &prices)) }
                <p class="hint">
                    { t(keys::RULES_HINT) }
                    if prices.iter().any(|price| price.count == Err(CostError::ReplayFailed)) {
                        { " " }{ t(keys::UNPLAYABLE) }
                    }
                </p>
            </div>
        </details>
    }
}

fn rule(shared: &Shared, asked: &'static Asked, variants: &Variants, prices: &[Price]) -> Html {
    let present = variants.get(asked.id);
    let source = RULES.iter().find(|rule| rule.id == asked.id);
    let title = format!("{}: {}", asked.id, source.map_or("", |rule| rule.source));
    let unit = t(unit_word(asked.unit));
    let real = prices
        .iter()
        .find(|price| price.is_of(asked.id, asked.variants[0].0));
    let real = real.and_then(|price| price.count.ok());
    html! {
        <div class={classes!("rule", differs(asked, variants).then_some("off"))} role="radiogroup" aria-label={t(asked.question)} key={asked.id}>
            <div class="q" {title}>{ t(asked.question) }<span class="u">{ unit.clone() }</span></div>
            <div class={classes!("opts", (asked.id == "sweep").then_some("three"))}>
                { for asked.variants.iter().enumerate().map(|(at, (variant, word))| {
                    let on = present == Some(*variant);
                    let price = prices.iter().find(|price| price.is_of(asked.id, variant));
                    let hint = t(if at == 0 { keys::RULE_REAL } else { keys::RULE_WRONG });
                    html! {
                        <button type="button" class={classes!("opt", (at > 0).then_some("wrong"))} role="radio" aria-checked={on.to_string()}
                            key={*variant} title={format!("{variant}: {hint}")} onclick={shared.on(Action::Rule(asked.id, variant))}>
                            <i class="radio"></i><span class="o">{ t(*word) }</span>{ price.map(|price| tag(price, &unit, real)) }
                        </button>
                    }
                }) }
            </div>
        </div>
    }
}

/// The number of a price; what is worse than the real rule is marked.
fn tag(price: &Price, unit: &str, real: Option<usize>) -> Html {
    match price.count {
        Ok(count) => {
            let worse = real.is_some_and(|real| count > real).then_some("bad");
            html! { <span class={classes!("fx", worse)}>{ grouped(count as u64) }<span class="vh">{ " " }{ unit }</span></span> }
        }
        Err(CostError::ReplayFailed) => html! { <span class="fx">{ "–" }</span> },
        Err(CostError::TooLarge) => Html::default(),
    }
}

fn differs(asked: &Asked, variants: &Variants) -> bool {
    variants.get(asked.id) != asked.variants.first().map(|(variant, _)| *variant)
}

/// What a variant would cost.
#[derive(Clone, Debug, PartialEq)]
struct Price {
    rule: &'static str,
    variant: &'static str,
    count: Result<usize, CostError>,
}

impl Price {
    fn is_of(&self, rule: &str, variant: &str) -> bool {
        self.rule == rule && self.variant == variant
    }
}

/// Prices at one state of the cluster.
#[derive(Clone)]
struct Prices {
    at: Option<Arc<Cluster>>,
    known: Rc<[Price]>,
}

/// Tries every variant on the present cluster, one after the other between frames, as long as somebody looks.
/// Until all are tried again the last ones stay.
#[hook]
fn use_prices(model: &Model, seen: bool) -> Rc<[Price]> {
    let whole = use_state(|| Prices {
        at: None,
        known: Rc::from([]),
    });
    let partial = use_state(|| Prices {
        at: None,
        known: Rc::from([]),
    });
    let now = model.cluster().clone();
    let is_now = |prices: &Prices| prices.at.as_ref().is_some_and(|at| Arc::ptr_eq(at, &now));
    let (ready, done) = (
        is_now(&whole),
        if is_now(&partial) {
            partial.known.len()
        } else {
            0
        },
    );
    use_effect_with((Arc::as_ptr(&now), done, ready, seen), {
        let (model, whole, partial) = (model.clone(), whole.setter(), partial.clone());
        move |_| {
            let next = variants().nth(done).filter(|_| seen && !ready);
            // The stage comes first, and somebody who drags through the steps passes many.
            let wait = if done == 0 {
                PAUSE_MS
            } else {
                crate::platform::browser::YIELD_MS
            };
            let timer = next.map(|(asked, variant)| {
                Timeout::new(wait, move || {
                    let price = Price {
                        rule: asked.id,
                        variant,
                        count: model.price(asked.id, variant, asked.unit),
                    };
                    let earlier = partial.known.iter().take(done).cloned();
                    let known: Rc<[Price]> = earlier.chain([price]).collect();
                    let prices = Prices {
                        at: Some(now),
                        known,
                    };
                    if prices.known.len() == variants().count() {
                        whole.set(prices.clone());
                    }
                    partial.set(prices);
                })
            });
            move || drop(timer)
        }
    });
    whole.known.clone()
}

fn variants() -> impl Iterator<Item = (&'static Asked, &'static str)> {
    let all = |asked: &'static Asked| {
        asked
            .variants
            .iter()
            .map(move |(variant, _)| (asked, *variant))
    };
    ASKED.iter().flat_map(all)
}

/// Whether an element can be seen: not in a closed section, nor scrolled away.
#[hook]
fn use_seen(node: &NodeRef) -> bool {
    let seen = use_state_eq(|| false);
    use_effect_with(node.clone(), {
        let seen = seen.setter();
        move |node| {
            let told = Closure::<dyn Fn(js_sys::Array)>::new(move |entries: js_sys::Array| {
                let last = entries.pop().unchecked_into::<IntersectionObserverEntry>();
                seen.set(last.is_intersecting());
            });
            let observer = IntersectionObserver::new(told.as_ref().unchecked_ref()).ok();
            if let (Some(observer), Some(element)) = (&observer, node.cast::<Element>()) {
                observer.observe(&element);
            }
            move || {
                if let Some(observer) = observer {
                    observer.disconnect();
                }
                drop(told);
            }
        }
    });
    *seen
}

/// A rule as the page asks for it.
pub struct Asked {
    /// Its id in the core.
    pub id: &'static str,
    /// What it decides.
    pub question: Key,
    unit: CostMetric,
    /// Variants with their words, the real one first.
    pub variants: &'static [(&'static str, Key)],
}

const fn unit_word(unit: CostMetric) -> Key {
    match unit {
        CostMetric::Moves => keys::UNIT_MOVES,
        CostMetric::StaleCopies => keys::UNIT_GHOSTS,
        CostMetric::Dropped => keys::UNIT_DROPPED,
        CostMetric::Listed => keys::UNIT_LISTED,
        CostMetric::RejectedJoins => keys::UNIT_REFUSED,
    }
}

const PAUSE_MS: u32 = 250;

/// Every rule that has variants.
pub const ASKED: &[Asked] = &[
    Asked {
        id: "divisor",
        question: keys::RULE_DIVISOR,
        unit: CostMetric::Moves,
        variants: &[
            ("full-broker-set", keys::DIVISOR_ALL),
            ("alive-count", keys::DIVISOR_ALIVE),
        ],
    },
    Asked {
        id: "firstEntry",
        question: keys::RULE_FIRST_ENTRY,
        unit: CostMetric::Moves,
        variants: &[
            ("same-hash", keys::FIRST_ENTRY_HASH),
            ("rendezvous", keys::FIRST_ENTRY_RENDEZVOUS),
        ],
    },
    Asked {
        id: "retireEntry",
        question: keys::RULE_RETIRE_ENTRY,
        unit: CostMetric::Moves,
        variants: &[
            ("broker-gone", keys::RETIRE_ENTRY_GONE),
            ("group-quiet", keys::RETIRE_ENTRY_QUIET),
        ],
    },
    Asked {
        id: "sweep",
        question: keys::RULE_SWEEP,
        unit: CostMetric::StaleCopies,
        variants: &[
            ("resident", keys::SWEEP_RESIDENT),
            ("owned", keys::SWEEP_OWNED),
            ("none", keys::SWEEP_NONE),
        ],
    },
    Asked {
        id: "ownershipCheck",
        question: keys::RULE_OWNERSHIP_CHECK,
        unit: CostMetric::Dropped,
        variants: &[
            ("both-tiers", keys::OWNERSHIP_BOTH),
            ("explicit-only", keys::OWNERSHIP_ENTRIES),
            ("explicit-everywhere", keys::OWNERSHIP_EVERYWHERE),
        ],
    },
    Asked {
        id: "listedBrokers",
        question: keys::RULE_LISTED_BROKERS,
        unit: CostMetric::Moves,
        variants: &[
            ("all", keys::LISTED_ALL),
            ("alive-only", keys::LISTED_ALIVE),
        ],
    },
    Asked {
        id: "readFilter",
        question: keys::RULE_READ_FILTER,
        unit: CostMetric::Listed,
        variants: &[("on", keys::READ_FILTER_ON), ("off", keys::READ_FILTER_OFF)],
    },
    Asked {
        id: "bootstrap",
        question: keys::RULE_BOOTSTRAP,
        unit: CostMetric::RejectedJoins,
        variants: &[
            ("always-true-until-swap", keys::BOOTSTRAP_ALL),
            ("none", keys::BOOTSTRAP_NONE),
        ],
    },
];

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_rule_of_the_core_has_its_words_and_every_variant_too() {
        for rule in RULES {
            let asked = ASKED.iter().find(|asked| asked.id == rule.id).unwrap();
            let variants: Vec<&str> = asked.variants.iter().map(|(variant, _)| *variant).collect();
            assert_eq!(variants, rule.variants, "{}", rule.id);
        }
        assert_eq!(ASKED.len(), RULES.len());
    }
}
