//! The page's words for kaas' rules.

use orrery_model::protocol::design::{DesignRule, find_rule};
use orrery_scenario::variant_name;
use orrery_session::{DesignChange, TIMERS};

use crate::app::messages::{keys, t, tell};

/// The walkthrough that explains why kaas has a rule whose other variants are faulty.
pub fn reason_for(rule: &str) -> &'static str {
    match DesignRule::of(rule) {
        Some(DesignRule::Divisor | DesignRule::ListedBrokers) => "design-stable-divisor",
        Some(DesignRule::FirstEntry) => "design-first-pin",
        Some(DesignRule::Sweep) => "design-sweep",
        Some(DesignRule::ReadFilter) => "design-read-filter",
        _ => "design-two-tiers",
    }
}

pub fn rule_title(rule: &str) -> String {
    find_rule(rule).map_or_else(|| rule.to_owned(), |own| tell(&own.title.into()))
}

/// A change has the same name in the form, in verdicts and on slides.
pub fn choice_label(rule: &str, variant: &str) -> String {
    tell(&variant_name(rule, variant))
}

/// A rule's title, and the id and label of each of its variants.
pub fn rule_labels(rule: &str) -> (String, Vec<(String, String)>) {
    let variants = find_rule(rule).into_iter().flat_map(|rule| rule.variants);
    let variants = variants.map(|id| ((*id).to_owned(), choice_label(rule, id)));
    let title = rule_title(rule);
    (title.trim_end_matches(['?', '？']).to_owned(), variants.collect())
}

/// The page's names of a rule or timer and its value, or their ids if it has none.
pub fn quoted_labels(rule: &str, variant: &str) -> [String; 2] {
    let (title, variants) = rule_labels(rule);
    let known = variants.into_iter().find(|(id, _)| *id == variant);
    let timer = TIMERS.into_iter().find(|id| *id == rule).map(|rule| {
        let value = variant.to_owned();
        [t(keys::DESIGN_TIMERS), tell(&DesignChange { rule, value }.name())]
    });
    match known.map(|(_, label)| [title, label]).or(timer) {
        Some(labels) => labels.map(|text| format!("“{text}”")),
        None => [rule, variant].map(str::to_owned),
    }
}

#[cfg(test)]
mod tests {
    use std::collections::BTreeSet;

    use orrery_model::protocol::design::all_rules;

    use super::*;

    #[test]
    fn every_rule_and_variant_has_a_label_of_its_own() {
        let (mut labels, mut count) = (BTreeSet::new(), 0);
        for rule in all_rules() {
            let (title, variants) = rule_labels(rule.id);
            labels.extend(variants.into_iter().map(|(_, label)| label).chain([title]));
            count += 1 + rule.variants.len();
            assert!(orrery_content::BuiltIn::named(reason_for(rule.id)).is_some());
        }
        assert_eq!(labels.len(), count);
    }
}
