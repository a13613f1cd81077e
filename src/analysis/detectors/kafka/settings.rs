//! Finds the topic settings that are dangerous whatever they were before.

use std::collections::BTreeSet;

use orrery_input::copy::Extras;
use orrery_input::tables::Tables;
use orrery_model::base::cast::u32_of;
use orrery_model::base::collect::grouped;

use crate::evidence::settings::danger;
use crate::ignore::{Field, Ignore, Subject};
use crate::registry;
use crate::volume::Problem;
use crate::wording::listed;

/// With a shorter retention, an ordinary incident of a consumer loses records.
const RETENTION_MS_MIN: u64 = 3_600_000;

/// The values that are dangerous whatever they were before, in the topics that groups read. One finding has all topics with a value.
pub fn findings(tables: &Tables, extras: &Extras, ignore: &mut Ignore) -> Vec<Problem> {
    let kind = registry::DANGEROUS_SETTING;
    let subject = |name: &str| Subject::of(Field::Topic, name).of_kind(kind);
    let rows = tables.groups.values().flat_map(|group| &group.offsets);
    let read = BTreeSet::from_iter(rows.filter_map(|row| Some(&row.partition.as_ref()?.0)));
    let mut found = Vec::new();
    for (name, topic) in extras.topics.iter().filter(|(name, _)| read.contains(name)) {
        let settings = topic.settings().unwrap_or_default();
        let deletes = settings
            .get("cleanup.policy")
            .is_none_or(|policy| policy.contains("delete"));
        for (field, value) in settings {
            let is_dangerous = match field {
                "retention.ms" => {
                    deletes && value.parse().is_ok_and(|ms: u64| ms < RETENTION_MS_MIN)
                }
                "unclean.leader.election.enable" => value == "true",
                _ => false,
            };
            if is_dangerous && !ignore.exempt(&subject(name)) {
                found.push(((field, value), (name, &topic.at)));
            }
        }
    }
    let findings = grouped(found)
        .into_iter()
        .filter_map(|((field, value), topics)| {
            let finding = Problem::in_tables(kind, topics.first()?.1)
                .with("field", field)
                .with("number", value)
                .with("count", u32_of(topics.len()))
                .with("items", listed(topics.iter().map(|(name, _)| name)))
                .with("rest", vec![danger(field)]);
            Some(finding.in_parts(topics.iter().map(|(name, _)| subject(name))))
        });
    findings.collect()
}
