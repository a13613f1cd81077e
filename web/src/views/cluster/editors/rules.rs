//! kaas' design rules, each with its faulty variants and what they would have cost.

use std::cell::RefCell;
use std::collections::BTreeMap;
use std::rc::Rc;

use gloo::timers::callback::Timeout;
use orrery::protocol::rules::RULES;
use orrery::session::Edit;
use orrery::view::inspect::{self, CostError, CostMetric};
use yew::prelude::*;

use super::{EditorProps, Submitter, use_submitter};
use crate::app::document::Document;
use crate::app::messages::{Key, keys, say, t};
use crate::platform::browser::YIELD_MS;
use crate::widgets::same::SameArc;

/// The delay before the first replay, so that dragging the time slider starts none.
const START_DELAY_MS: u32 = 250;

/// The cost of each variant so far, by the id of its label.
type Costs = BTreeMap<&'static str, Result<usize, CostError>>;

/// The editor.
#[component]
pub fn Rules(props: &EditorProps) -> Html {
    let submitter = use_submitter(props);
    let costs = use_costs(&props.document);
    let is_too_large = costs.values().any(|cost| *cost == Err(CostError::TooLarge));
    html! {
        <>
            <p class="hint">{ t(keys::EDITOR_RULES_HINT) }</p>
            if is_too_large { <p class="callout">{ t(keys::EDITOR_COST_TOO_LARGE) }</p> }
            { submitter.error() }
            for rule in LABELS { { rule_field(&submitter, rule, &costs) } }
        </>
    }
}

/// A rule and one of its variants, in the words of this editor.
pub fn variant_label(rule: &str, variant: &str) -> Option<String> {
    let rule = LABELS.iter().find(|labels| labels.id == rule)?;
    let (_, label) = rule.variants.iter().find(|(id, _)| *id == variant)?;
    Some(format!("{}: {}", t(rule.title), t(*label)))
}

/// A rule's title, and the id and label of each of its variants.
pub fn rule_labels(rule: &str) -> (String, Vec<(String, String)>) {
    let labels = LABELS.iter().find(|labels| labels.id == rule);
    let variants = labels
        .iter()
        .flat_map(|labels| labels.variants)
        .map(|(id, label)| ((*id).to_owned(), t(*label)));
    (
        labels.map(|labels| t(labels.title)).unwrap_or_default(),
        variants.collect(),
    )
}

fn rule_field(submitter: &Submitter, rule: &'static RuleLabels, costs: &Costs) -> Html {
    let selected = submitter.document.rules().get(rule.id);
    let baseline = rule
        .variants
        .first()
        .and_then(|(_, label)| costs.get(label.id)?.ok());
    let options = rule.variants.iter().enumerate().map(|(index, &(variant, label))| {
        let submitter = submitter.clone();
        let onchange = move |_| {
            submitter.submit(Edit::SetRule { rule: rule.id.to_owned(), variant: variant.to_owned() });
        };
        html! {
            <label title={variant}>
                <input type="radio" name={rule.id} checked={selected == Some(variant)} {onchange} />
                <span class="grow">{ t(label) }if index == 0 { { " " }<span class="pill">{ "kaas" }</span> }</span>
                { cost(costs.get(label.id), baseline, rule.metric) }
            </label>
        }
    });
    let source = RULES
        .iter()
        .find(|known| known.id == rule.id)
        .map(|known| format!("{}: {}", known.id, known.source));
    html! { <fieldset class="editor-rule"><legend title={source}>{ t(rule.title) }</legend>{ for options }</fieldset> }
}

fn cost(
    cost: Option<&Result<usize, CostError>>,
    baseline: Option<usize>,
    metric: CostMetric,
) -> Html {
    let unit = match metric {
        CostMetric::Moves => keys::EDITOR_COST_MOVES,
        CostMetric::StaleCopies => keys::EDITOR_COST_STALE,
        CostMetric::Dropped => keys::EDITOR_COST_DROPPED,
        CostMetric::Listed => keys::EDITOR_COST_LISTED,
        CostMetric::RejectedJoins => keys::EDITOR_COST_REJECTED,
    };
    let (text, is_worse) = match cost {
        None => ("…".to_owned(), false),
        Some(Ok(count)) => (
            say(unit).count("count", *count).text(),
            baseline.is_some_and(|baseline| *count > baseline),
        ),
        Some(Err(CostError::ReplayFailed)) => (t(keys::EDITOR_COST_FAILED), true),
        Some(Err(CostError::TooLarge)) => return Html::default(),
    };
    html! { <span class={classes!("editor-cost", if is_worse { "pill warn" } else { "hint" })}>{ text }</span> }
}

/// Replays one variant per task while the document is paused.
#[hook]
fn use_costs(document: &Document) -> Costs {
    let paused_at = (!document.is_playing()).then(|| document.now());
    let input = (SameArc(document.primary().playback().clone()), paused_at);
    let costs: Rc<RefCell<Costs>> = use_memo(input.clone(), |_| Default::default());
    let update = use_force_update();
    let known = costs.borrow().clone();
    use_effect_with(
        (input, known.len()),
        move |((playback, paused_at), done)| {
            let mut variants = LABELS
                .iter()
                .flat_map(|rule| rule.variants.iter().map(move |variant| (rule, variant)));
            let playback = playback.clone();
            let timer =
                variants
                    .nth(*done)
                    .zip(*paused_at)
                    .map(|((rule, (variant, label)), now)| {
                        Timeout::new(
                            if *done == 0 { START_DELAY_MS } else { YIELD_MS },
                            move || {
                                let mut known = costs.borrow_mut();
                                let cost =
                                    if known.values().any(|cost| *cost == Err(CostError::TooLarge))
                                    {
                                        Err(CostError::TooLarge)
                                    } else {
                                        inspect::rule_cost(
                                            &playback,
                                            now,
                                            rule.id,
                                            variant,
                                            rule.metric,
                                        )
                                    };
                                known.insert(label.id, cost);
                                drop(known);
                                update.force_update();
                            },
                        )
                    });
            move || drop(timer)
        },
    );
    known
}

/// The page's words for a rule of the core.
struct RuleLabels {
    id: &'static str,
    title: Key,
    metric: CostMetric,
    /// kaas' own variant is the first.
    variants: &'static [(&'static str, Key)],
}

const LABELS: &[RuleLabels] = &[
    RuleLabels {
        id: "divisor",
        title: keys::EDITOR_RULE_DIVISOR,
        metric: CostMetric::Moves,
        variants: &[
            ("full-broker-set", keys::EDITOR_DIVISOR_ALL),
            ("alive-count", keys::EDITOR_DIVISOR_ALIVE),
        ],
    },
    RuleLabels {
        id: "firstEntry",
        title: keys::EDITOR_RULE_FIRST_ENTRY,
        metric: CostMetric::Moves,
        variants: &[
            ("same-hash", keys::EDITOR_FIRST_ENTRY_HASH),
            ("rendezvous", keys::EDITOR_FIRST_ENTRY_RENDEZVOUS),
        ],
    },
    RuleLabels {
        id: "retireEntry",
        title: keys::EDITOR_RULE_RETIRE_ENTRY,
        metric: CostMetric::Moves,
        variants: &[
            ("broker-gone", keys::EDITOR_RETIRE_ENTRY_GONE),
            ("group-quiet", keys::EDITOR_RETIRE_ENTRY_QUIET),
        ],
    },
    RuleLabels {
        id: "sweep",
        title: keys::EDITOR_RULE_SWEEP,
        metric: CostMetric::StaleCopies,
        variants: &[
            ("resident", keys::EDITOR_SWEEP_RESIDENT),
            ("owned", keys::EDITOR_SWEEP_OWNED),
            ("none", keys::EDITOR_SWEEP_NONE),
        ],
    },
    RuleLabels {
        id: "ownershipCheck",
        title: keys::EDITOR_RULE_OWNERSHIP_CHECK,
        metric: CostMetric::Dropped,
        variants: &[
            ("both-tiers", keys::EDITOR_OWNERSHIP_BOTH),
            ("explicit-only", keys::EDITOR_OWNERSHIP_ENTRIES),
            ("explicit-everywhere", keys::EDITOR_OWNERSHIP_EVERYWHERE),
        ],
    },
    RuleLabels {
        id: "listedBrokers",
        title: keys::EDITOR_RULE_LISTED_BROKERS,
        metric: CostMetric::Moves,
        variants: &[
            ("all", keys::EDITOR_LISTED_ALL),
            ("alive-only", keys::EDITOR_LISTED_ALIVE),
        ],
    },
    RuleLabels {
        id: "readFilter",
        title: keys::EDITOR_RULE_READ_FILTER,
        metric: CostMetric::Listed,
        variants: &[
            ("on", keys::EDITOR_READ_FILTER_ON),
            ("off", keys::EDITOR_READ_FILTER_OFF),
        ],
    },
    RuleLabels {
        id: "bootstrap",
        title: keys::EDITOR_RULE_BOOTSTRAP,
        metric: CostMetric::RejectedJoins,
        variants: &[
            ("always-true-until-swap", keys::EDITOR_BOOTSTRAP_ALL),
            ("none", keys::EDITOR_BOOTSTRAP_NONE),
        ],
    },
];

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_rule_and_variant_has_a_label() {
        for rule in RULES {
            let labels = LABELS.iter().find(|labels| labels.id == rule.id).unwrap();
            let variants: Vec<&str> = labels
                .variants
                .iter()
                .map(|(variant, _)| *variant)
                .collect();
            assert_eq!(variants, rule.variants, "{}", rule.id);
        }
        assert_eq!(LABELS.len(), RULES.len());
    }
}
