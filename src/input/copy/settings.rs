//! The settings that each broker of Apache Kafka says it runs with.

use std::collections::BTreeMap;

/// By broker id and name. A broker that was asked, but has not answered, has none.
pub type BrokerSettings = BTreeMap<u32, BTreeMap<String, String>>;

/// Reads the output of `kafka-configs --describe --all --entity-type brokers`, without what Kafka marks as sensitive.
///
/// The tool names a broker before it asks, and stops at the first that does not answer. Unless it `has_finished`, the last
/// broker's settings may be cut off.
#[must_use]
pub fn broker_settings(output: &str, has_finished: bool) -> BrokerSettings {
    let (mut all, mut broker) = (BrokerSettings::new(), None);
    for line in output.lines() {
        if let Some(header) = line.strip_prefix("All configs for broker ") {
            broker = header.split(' ').next().and_then(|id| id.parse().ok());
            all.extend(broker.map(|id| (id, BTreeMap::new())));
        } else if let Some((setting, flags)) = line.trim_start().split_once(" sensitive=")
            && flags.starts_with("false ")
            && let Some((name, value)) = setting.split_once('=')
            && let Some(own) = broker.and_then(|id| all.get_mut(&id))
        {
            own.insert(name.to_owned(), value.to_owned());
        }
    }
    if let Some(own) = broker
        .filter(|_| !has_finished)
        .and_then(|id| all.get_mut(&id))
    {
        own.clear();
    }
    all
}

/// Whether a value can have no host, path or other name in it.
pub(crate) fn is_anonymous(value: &str) -> bool {
    value.parse::<f64>().is_ok() || ["true", "false", "null", ""].contains(&value)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn keeps_neither_a_sensitive_value_nor_a_part_of_an_answer() {
        let output = "All configs for broker 1 are:
  listeners=A://h:1,B://h:2 sensitive=false synonyms={STATIC_BROKER_CONFIG:listeners=A://h:1,B://h:2}
  ssl.key.password=s3cret sensitive=true synonyms={}
All configs for broker 2 are:
  log.retention.hours=168 sensitive=false synonyms={}";
        let listeners = BTreeMap::from([("listeners".into(), "A://h:1,B://h:2".into())]);
        assert_eq!(
            broker_settings(output, false),
            [(1, listeners), (2, BTreeMap::new())].into()
        );
        assert_eq!(
            broker_settings(output, true)[&2]["log.retention.hours"],
            "168"
        );
    }
}
