//! The settings of a topic, and the defaults of a broker, that delete or refuse records, or weaken durability.

use std::collections::BTreeMap;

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
    let or = |default| values.each_ref().map(|value| value.as_deref().unwrap_or(default));
    match field {
        "min.insync.replicas" => matches!(or("1"), [old, new] if old != new),
        "unclean.leader.election.enable" => matches!(or("false"), [_, "true"]),
        "cleanup.policy" => {
            let [old, new] = or("delete");
            new.split(',').any(|policy| !old.contains(policy))
        }
        _ => LIMITS.iter().any(|(name, default)| {
            let limit = |value: &Option<String>| {
                let limit = value.as_ref().map_or(Some(*default), |text| text.parse().ok())?;
                Some(u64::try_from(limit).unwrap_or(u64::MAX))
            };
            *name == field
                && matches!(values.each_ref().map(limit), [Some(old), Some(new)] if new < old)
        }),
    }
}

/// The settings of one broker, by name.
pub type Settings = BTreeMap<String, String>;

/// For a setting of topics, the settings of a broker that give its default, each with its unit. The first with a value counts.
const DEFAULTS: [(&str, &[(&str, i64)]); 4] = [
    (
        "retention.ms",
        &[
            ("log.retention.ms", 1),
            ("log.retention.minutes", 60_000),
            ("log.retention.hours", 3_600_000),
        ],
    ),
    ("retention.bytes", &[("log.retention.bytes", 1)]),
    ("cleanup.policy", &[("log.cleanup.policy", 1)]),
    ("unclean.leader.election.enable", &[("unclean.leader.election.enable", 1)]),
];

/// The name of the broker's setting that decides `field` for a topic without its own value, and the value that the topic gets.
pub fn default_of(field: &str, broker: &Settings) -> Option<(&'static str, String)> {
    let (_, names) = DEFAULTS.iter().find(|(own, _)| *own == field)?;
    names.iter().find_map(|(name, unit)| {
        let value = broker.get(*name).filter(|value| *value != "null")?;
        let scaled = value.parse().map(|count: i64| count.saturating_mul(*unit).to_string());
        Some((*name, scaled.unwrap_or_else(|_| value.clone())))
    })
}

/// Whether a broker deletes records of its replicas sooner, now that this setting has changed.
pub fn cuts_replicas(name: &str, brokers: [&Settings; 2]) -> bool {
    DEFAULTS.iter().any(|(field, names)| {
        let values = brokers.map(|own| Some(default_of(field, own)?.1));
        name.starts_with("log.")
            && names.iter().any(|(own, _)| *own == name)
            && is_dangerous(field, &values)
    })
}

/// What a dangerous value of this setting can do.
pub fn danger(field: &str) -> Message {
    let effect = match field {
        "min.insync.replicas" => "replicas",
        "unclean.leader.election.enable" => "election",
        "offsets.retention.minutes" => "offsets",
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
    fn a_retention_without_a_value_falls_back_to_the_next_unit() {
        let broker = |name: &str, value: &str| {
            let usual = [
                ("log.retention.ms", "null"),
                ("log.retention.minutes", "null"),
                ("log.retention.hours", "168"),
            ];
            Settings::from_iter(
                usual
                    .into_iter()
                    .chain([(name, value)])
                    .map(|(name, value)| (name.into(), value.into())),
            )
        };
        for (name, longer, shorter) in [
            ("log.retention.ms", "-1", "null"),
            ("log.retention.ms", "null", "60000"),
            ("log.retention.minutes", "20160", "null"),
            ("log.retention.hours", "-1", "168"),
            ("log.retention.bytes", "-1", "1024"),
            ("log.cleanup.policy", "delete", "compact,delete"),
        ] {
            let [longer, shorter] = &[longer, shorter].map(|value| broker(name, value));
            assert!(cuts_replicas(name, [longer, shorter]), "{name}");
            assert!(!cuts_replicas(name, [shorter, longer]), "{name}");
        }
    }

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
            assert!(changes([safer, riskier]) && !changes([riskier, safer]), "{field}");
        }
        assert!(!is_dangerous("segment.bytes", &[None, Some("1024".into())]));
    }
}
