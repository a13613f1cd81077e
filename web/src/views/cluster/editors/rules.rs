//! kaas' design rules, each with its faulty variants and what they would have cost.

use std::cell::RefCell;
use std::collections::BTreeMap;
use std::rc::Rc;

use gloo::timers::callback::Timeout;
use orrery::protocol::rules::RULES;
use orrery::scenario::variant_name;
use orrery::session::Edit;
use orrery::view::inspect::{self, CostError, CostMetric};
use yew::prelude::*;

use super::{EditorProps, Submitter, use_submitter};
use crate::app::Open;
use crate::app::document::Document;
use crate::app::messages::{Key, keys, say, t, tell};
use crate::app::route::{Navigation, Route};
use crate::platform::browser::YIELD_MS;
use crate::views::cluster::state::{Comparison, Setting, group_route};
use crate::widgets::same::SameArc;

/// The delay before the first replay, so that dragging the time slider starts none.
const START_DELAY_MS: u32 = 250;

/// The cost of each variant so far, by its rule and its id.
type Costs = BTreeMap<(&'static str, &'static str), Result<usize, CostError>>;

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
            for rule in LABELS { { rule_field(props, &submitter, rule, &costs) } }
        </>
    }
}

/// A rule's title, and the id and label of each of its variants.
pub fn rule_labels(rule: &str) -> (String, Vec<(String, String)>) {
    let labels = LABELS.iter().find(|labels| labels.id == rule);
    let variants = labels.iter().flat_map(|labels| {
        labels
            .variants()
            .iter()
            .map(|id| ((*id).to_owned(), labels.label(id)))
    });
    (
        labels.map(|labels| t(labels.title)).unwrap_or_default(),
        variants.collect(),
    )
}

/// The example with the actions that show a variant, beside kaas' rules.
pub fn demonstration(rule: &str, variant: &str) -> Open {
    let document = Document::demonstration(rule, variant);
    let mut route = Route::default().after(Setting::Comparison(Some(Comparison::Rules)).into());
    // Without an assignment the cards place no group, so only a group's chart shows who consumes.
    let scene = document.primary().scene();
    if let (None, Some(group)) = (scene.loaded_version, scene.groups.first()) {
        route = group_route(&route, &group.id);
    }
    Open { document, route }
}

fn rule_field(
    props: &EditorProps,
    submitter: &Submitter,
    rule: &'static RuleLabels,
    costs: &Costs,
) -> Html {
    let selected = submitter.document.rules().get(rule.id);
    let baseline = rule
        .variants()
        .first()
        .and_then(|variant| costs.get(&(rule.id, *variant))?.ok());
    let differs = |variant: &'static str| matches!(costs.get(&(rule.id, variant)), Some(cost) if cost.ok() != baseline);
    let has_difference = rule.variants().iter().copied().any(differs);
    let options = rule.variants().iter().enumerate().map(|(index, &variant)| {
        let (submitter, on_navigate) = (submitter.clone(), props.on_navigate.clone());
        let onchange = move |_| {
            let is_accepted = submitter.submit(Edit::SetRule { rule: rule.id.to_owned(), variant: variant.to_owned() });
            if is_accepted && index > 0 && submitter.document.branches().is_empty() {
                on_navigate.emit(Setting::Comparison(Some(Comparison::Rules)).into());
            }
        };
        let name = format!("{}: {}", t(keys::EDITOR_RULE_SHOW), tell(&variant_name(rule.id, variant)));
        let onclick = props.on_open.reform(move |_| demonstration(rule.id, variant));
        html! {
            <div>
                <label title={variant}>
                    <input type="radio" name={rule.id} checked={selected == Some(variant)} {onchange} />
                    <span class="grow">{ rule.label(variant) }if index == 0 { { " " }<span class="pill">{ "kaas" }</span> }</span>
                    if differs(variant) || (index == 0 && has_difference) { { cost(costs.get(&(rule.id, variant)), baseline, rule.metric) } }
                </label>
                if index > 0 && !differs(variant) { <button type="button" class="link" aria-label={name} {onclick}>{ t(keys::EDITOR_RULE_SHOW) }</button> }
            </div>
        }
    });
    let source = RULES
        .iter()
        .find(|known| known.id == rule.id)
        .map(|known| format!("{}: {}", known.id, known.source));
    let onclick = props
        .on_navigate
        .reform(|_| Navigation::Present(Some(rule.design)));
    html! {
        <fieldset class="editor-rule">
            <legend title={source}>{ t(rule.title) }</legend>
            <button type="button" class="link" {onclick}>{ t(keys::EDITOR_RULE_WHY) }</button>
            { for options }
        </fieldset>
    }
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
        Some(Ok(count)) => (
            say(unit).count("count", *count).text(),
            baseline.is_some_and(|baseline| *count > baseline),
        ),
        Some(Err(CostError::ReplayFailed)) => (t(keys::EDITOR_COST_FAILED), true),
        None | Some(Err(CostError::TooLarge)) => return Html::default(),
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
                .flat_map(|rule| rule.variants().iter().map(move |variant| (rule, variant)));
            let playback = playback.clone();
            let timer = variants
                .nth(*done)
                .zip(*paused_at)
                .map(|((rule, variant), now)| {
                    Timeout::new(
                        if *done == 0 { START_DELAY_MS } else { YIELD_MS },
                        move || {
                            let mut known = costs.borrow_mut();
                            let cost = if known
                                .values()
                                .any(|cost| *cost == Err(CostError::TooLarge))
                            {
                                Err(CostError::TooLarge)
                            } else {
                                inspect::rule_cost(&playback, now, rule.id, variant, rule.metric)
                            };
                            known.insert((rule.id, *variant), cost);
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
    /// The walkthrough that explains it.
    design: &'static str,
    metric: CostMetric,
    /// The label of kaas' own variant. The core names the faulty ones.
    real: Key,
}

impl RuleLabels {
    /// kaas' own variant is the first.
    fn variants(&self) -> &'static [&'static str] {
        RULES
            .iter()
            .find(|rule| rule.id == self.id)
            .map_or(&[], |rule| rule.variants)
    }

    fn label(&self, variant: &str) -> String {
        match self.variants().first() == Some(&variant) {
            true => t(self.real),
            false => tell(&variant_name(self.id, variant)),
        }
    }
}

const LABELS: &[RuleLabels] = &[
    RuleLabels {
        id: "divisor",
        design: "design-stable-divisor",
        title: keys::EDITOR_RULE_DIVISOR,
        metric: CostMetric::Moves,
        real: keys::EDITOR_DIVISOR_ALL,
    },
    RuleLabels {
        id: "firstEntry",
        design: "design-first-pin",
        title: keys::EDITOR_RULE_FIRST_ENTRY,
        metric: CostMetric::Moves,
        real: keys::EDITOR_FIRST_ENTRY_HASH,
    },
    RuleLabels {
        id: "retireEntry",
        design: "design-two-tiers",
        title: keys::EDITOR_RULE_RETIRE_ENTRY,
        metric: CostMetric::Moves,
        real: keys::EDITOR_RETIRE_ENTRY_GONE,
    },
    RuleLabels {
        id: "sweep",
        design: "design-sweep",
        title: keys::EDITOR_RULE_SWEEP,
        metric: CostMetric::StaleCopies,
        real: keys::EDITOR_SWEEP_RESIDENT,
    },
    RuleLabels {
        id: "ownershipCheck",
        design: "design-two-tiers",
        title: keys::EDITOR_RULE_OWNERSHIP_CHECK,
        metric: CostMetric::Dropped,
        real: keys::EDITOR_OWNERSHIP_BOTH,
    },
    RuleLabels {
        id: "listedBrokers",
        design: "design-stable-divisor",
        title: keys::EDITOR_RULE_LISTED_BROKERS,
        metric: CostMetric::Moves,
        real: keys::EDITOR_LISTED_ALL,
    },
    RuleLabels {
        id: "readFilter",
        design: "design-read-filter",
        title: keys::EDITOR_RULE_READ_FILTER,
        metric: CostMetric::Listed,
        real: keys::EDITOR_READ_FILTER_ON,
    },
    RuleLabels {
        id: "bootstrap",
        design: "design-two-tiers",
        title: keys::EDITOR_RULE_BOOTSTRAP,
        metric: CostMetric::RejectedJoins,
        real: keys::EDITOR_BOOTSTRAP_ALL,
    },
];

/// The page's names of a rule and its variant, or their ids if it has none.
pub fn quoted_labels(rule: &str, variant: &str) -> [String; 2] {
    let (title, variants) = rule_labels(rule);
    match variants.into_iter().find(|(id, _)| *id == variant) {
        Some((_, label)) => [title, label].map(|text| format!("“{text}”")),
        None => [rule, variant].map(str::to_owned),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_rule_and_variant_has_a_label() {
        for rule in RULES {
            let labels = LABELS.iter().find(|labels| labels.id == rule.id).unwrap();
            let names = std::collections::BTreeSet::from_iter(
                rule.variants.iter().map(|variant| labels.label(variant)),
            );
            assert!(orrery::content::BuiltIn::named(labels.design).is_some());
            assert_eq!(names.len(), rule.variants.len(), "{}", rule.id);
        }
        assert_eq!(LABELS.len(), RULES.len());
    }
}
