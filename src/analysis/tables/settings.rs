//! The settings of a topic that delete or refuse records, or weaken durability.

use std::collections::BTreeSet;

use orrery_input::copy::Extras;
use orrery_input::tables::Tables;
use orrery_model::base::cast::u32_of;
use orrery_model::base::collect::grouped;
use orrery_model::base::messages::Message;

use crate::ignore::{Field, Ignore, Subject};
use crate::keys;
use crate::volume::{Finding, catalog};
use crate::wording::listed;

/// With a shorter retention, an ordinary incident of a consumer loses records.
const RETENTION_MS_MIN: u64 = 3_600_000;

/// The limits that do harm when they fall, each with Kafka's default. A negative value is no limit.
const LIMITS: [(&str, i64); 6] = [
    ("retention.ms", 604_800_000),
    ("retention.bytes", -1),
    ("delete.retention.ms", 86_400_000),
    ("max.message.bytes", 1_048_588),
    ("message.timestamp.before.max.ms", i64::MAX),
    ("message.timestamp.after.max.ms", 3_600_000),
];

/// A value is `None` if it is Kafka's default.
pub fn is_dangerous(field: &str, values: &[Option<String>; 2]) -> bool {
    let or = |default| {
        values
            .each_ref()
            .map(|value| value.as_deref().unwrap_or(default))
    };
    match field {
        "min.insync.replicas" => matches!(or("1"), [old, new] if old != new),
        "unclean.leader.election.enable" => matches!(or("false"), [_, "true"]),
        "cleanup.policy" => {
            let [old, new] = or("delete");
            new.split(',').any(|policy| !old.contains(policy))
        }
        _ => LIMITS.iter().any(|(name, default)| {
            let limit = |value: &Option<String>| {
                let limit = value
                    .as_ref()
                    .map_or(Some(*default), |text| text.parse().ok())?;
                Some(u64::try_from(limit).unwrap_or(u64::MAX))
            };
            *name == field
                && matches!(values.each_ref().map(limit), [Some(old), Some(new)] if new < old)
        }),
    }
}

/// The values that are dangerous whatever they were before, in the topics that groups read. One finding has all topics with a value.
pub fn findings(tables: &Tables, extras: &Extras, ignore: &mut Ignore) -> Vec<Finding> {
    let kind = catalog::DANGEROUS_SETTING;
    let subject = |name: &str| Subject::of(Field::Topic, name).with(Field::Code, kind.name());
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
            let finding = Finding::in_tables(kind, topics.first()?.1)
                .with("field", field)
                .with("number", value)
                .with("count", u32_of(topics.len()))
                .with("items", listed(topics.iter().map(|(name, _)| name)))
                .with("rest", vec![danger(field)]);
            Some(finding.in_parts(topics.iter().map(|(name, _)| subject(name))))
        });
    findings.collect()
}

/// What a dangerous value of this setting can do.
pub fn danger(field: &str) -> Message {
    let effect = match field {
        "min.insync.replicas" => "replicas",
        "unclean.leader.election.enable" => "election",
        "max.message.bytes"
        | "message.timestamp.before.max.ms"
        | "message.timestamp.after.max.ms" => "refusal",
        _ => "deletion",
    };
    Message::new(keys::DIFFERS_DANGER).with("which", effect)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_the_harmful_direction_of_a_change_is_dangerous() {
        for (field, safer, riskier) in [
            ("retention.ms", None, Some("60000")),
            ("retention.ms", Some("-1"), None),
            ("retention.bytes", None, Some("1024")),
            ("max.message.bytes", Some("2097152"), None),
            ("unclean.leader.election.enable", None, Some("true")),
            ("cleanup.policy", Some("compact"), Some("compact,delete")),
        ] {
            let changes = |values: [Option<&str>; 2]| {
                is_dangerous(field, &values.map(|value| value.map(str::to_owned)))
            };
            assert!(
                changes([safer, riskier]) && !changes([riskier, safer]),
                "{field}"
            );
        }
        assert!(!is_dangerous("segment.bytes", &[None, Some("1024".into())]));
    }
}
