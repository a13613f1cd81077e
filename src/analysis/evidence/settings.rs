//! The settings of a topic that delete or refuse records, or weaken durability.

use orrery_model::base::messages::Message;

use crate::keys;

/// The limits that do harm when they fall, each with Kafka's default. A negative value is no limit.
const LIMITS: [(&str, i64); 7] = [
    ("retention.ms", 604_800_000),
    ("retention.bytes", -1),
    ("delete.retention.ms", 86_400_000),
    ("max.message.bytes", 1_048_588),
    ("message.timestamp.before.max.ms", i64::MAX),
    ("message.timestamp.difference.max.ms", i64::MAX),
    // Kafka 3 has no limit by default, and Kafka 4 one of an hour.
    ("message.timestamp.after.max.ms", i64::MAX),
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

/// Whether a broker keeps fewer records after this change of its own setting. `-1` and `null` set no limit.
pub fn cuts_retention(name: &str, values: [&str; 2]) -> bool {
    let [old, new] = values.map(|value| value.parse().unwrap_or(u64::MAX));
    let unit = name.strip_prefix("log.retention.");
    new < old && matches!(unit, Some("ms" | "minutes" | "hours" | "bytes"))
}

/// What a dangerous value of this setting can do.
pub fn danger(field: &str) -> Message {
    let effect = match field {
        "min.insync.replicas" => "replicas",
        "unclean.leader.election.enable" => "election",
        "max.message.bytes"
        | "message.timestamp.before.max.ms"
        | "message.timestamp.after.max.ms"
        | "message.timestamp.difference.max.ms" => "refusal",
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
