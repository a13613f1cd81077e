//! Finds the topic settings that are dangerous whatever they were before.

use std::collections::BTreeSet;
use std::sync::Arc;

use orrery_model::base::cast::u32_of;
use orrery_model::base::collect::grouped;
use orrery_model::protocol::api::offsets_topic::OFFSETS_TOPIC;

use super::Input;
use crate::evidence::settings::danger;
use crate::ignore::{Field, Ignore, Subject};
use crate::problem::Problem;
use crate::registry;
use crate::wording::listed;

/// With a shorter retention, an ordinary incident of a consumer loses records.
const RETENTION_MS_MIN: u64 = 3_600_000;

/// The values that are dangerous whatever they were before, in the topics that groups read. One finding has all topics with a value.
pub fn findings(
    Input {
        judged: tables,
        extras,
        ..
    }: Input<'_>,
    ignore: &mut Ignore,
) -> Vec<Problem> {
    let kind = registry::DANGEROUS_SETTING;
    let subject = |name: &str| Subject::of(Field::Topic, name).of_kind(kind);
    let rows = tables.groups.values().flat_map(|group| &group.offsets);
    let read = BTreeSet::from_iter(rows.filter_map(|row| Some(&row.partition.as_ref()?.0)));
    let (mut found, offsets_name) = (Vec::new(), Arc::from(OFFSETS_TOPIC));
    let offsets = tables
        .offsets_topic
        .iter()
        .map(|topic| (&offsets_name, topic));
    for (name, topic) in offsets.chain(extras.topics.iter().filter(|(name, _)| read.contains(name)))
    {
        let settings = topic.settings().unwrap_or_default();
        let is_of_offsets = *name == offsets_name;
        let deletes = settings
            .get("cleanup.policy")
            .map_or(!is_of_offsets, |policy| policy.contains("delete"));
        for (field, value) in settings {
            let is_dangerous = match field {
                "retention.ms" => {
                    deletes && value.parse().is_ok_and(|ms: u64| ms < RETENTION_MS_MIN)
                }
                // Retention would delete the offsets of a group that seldom commits.
                "cleanup.policy" => is_of_offsets && deletes,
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
