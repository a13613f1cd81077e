//! Finds the settings of topics, and the defaults of brokers, that are dangerous whatever they were before.

use std::sync::Arc;

use orrery_measure::answer::{counted, then};
use orrery_model::base::cast::u32_of;
use orrery_model::base::collect::{Collect, grouped};
use orrery_model::protocol::api::offsets_topic::OFFSETS_TOPIC;

use super::Input;
use crate::detectors::changes::repairs::of_brokers;
use crate::evidence::settings::{danger, default_of, is_dangerous};
use crate::ignore::{Field, Ignore, Subject};
use crate::problem::{Detail, Problem};
use crate::remedy::shared::RESET_AND_REBUILD;
use crate::wording::listed;
use crate::{keys, registry};

/// With a shorter retention, an ordinary incident of a consumer loses records.
const RETENTION_MS_MIN: u64 = 3_600_000;
const OFFSETS_RETENTION: &str = "offsets.retention.minutes";

/// The values that are dangerous whatever they were before, in the topics that groups read. One finding has all topics with a value.
pub fn findings(
    Input { judged: tables, extras, .. }: Input<'_>,
    ignore: &mut Ignore,
) -> Vec<Problem> {
    let kind = registry::DANGEROUS_SETTING;
    let subject = |name: &str| Subject::of(Field::Topic, name).of_kind(kind);
    let rows = tables.groups.values().flat_map(|group| &group.offsets);
    let read = rows.filter_map(|row| Some(&row.partition.as_ref()?.0)).into_set();
    let (mut found, offsets_name) = (Vec::new(), Arc::from(OFFSETS_TOPIC));
    let brokers = || extras.broker_settings.iter().flatten();
    let defaults = ["retention.ms", "unclean.leader.election.enable"].map(|field| {
        let each = brokers().filter_map(|(id, own)| {
            let (name, value) = default_of(field, own)?;
            Some(BrokerDefault { broker: *id, name, text: own.get(name)?, value })
        });
        (field, Vec::from_iter(each))
    });
    let offsets = tables.offsets_topic.iter().map(|topic| (&offsets_name, topic));
    for (name, topic) in offsets.chain(extras.topics.iter().filter(|(name, _)| read.contains(name)))
    {
        let settings = topic.settings().unwrap_or_default();
        let is_of_offsets = *name == offsets_name;
        let deletes = settings
            .get("cleanup.policy")
            .map_or(!is_of_offsets, |policy| policy.contains("delete"));
        let is_dangerous = |field: &str, value: &str| match field {
            "retention.ms" => deletes && value.parse().is_ok_and(|ms: u64| ms < RETENTION_MS_MIN),
            // Retention would delete the offsets of a group that seldom commits.
            "cleanup.policy" => is_of_offsets && deletes,
            "unclean.leader.election.enable" => value == "true",
            OFFSETS_RETENTION => {
                value.parse().is_ok_and(|minutes: u64| minutes < RETENTION_MS_MIN / 60_000)
            }
            _ => false,
        };
        let own = settings.iter().map(|(field, value)| (*field, &**value, None));
        let mut all = Vec::from_iter(own.filter(|(field, value, _)| is_dangerous(field, value)));
        // `kafka-topics` shows some defaults of the broker that answers, and none in minutes or hours.
        for (field, defaults) in &defaults {
            let is_inherited = settings.get(field).is_none_or(|value| {
                let is_shown =
                    |one: &BrokerDefault<'_>| one.name.ends_with(field) && one.text == *value;
                !is_dangerous(field, value) && defaults.iter().any(is_shown)
            });
            let risky =
                defaults.iter().filter(|one| is_inherited && is_dangerous(field, &one.value));
            all.extend(risky.map(|one| (one.name, one.text, Some(one.broker))));
        }
        for (id, own) in brokers().filter(|_| is_of_offsets) {
            let value =
                own.get(OFFSETS_RETENTION).filter(|value| is_dangerous(OFFSETS_RETENTION, value));
            all.extend(value.map(|value| (OFFSETS_RETENTION, &**value, Some(*id))));
        }
        all.retain(|_| !ignore.exempt(&subject(name)));
        found.extend(
            all.into_iter()
                .map(|(field, value, id)| ((field, value.to_owned()), (name, &topic.at, id))),
        );
    }
    let findings = grouped(found).into_iter().filter_map(|((field, value), rows)| {
        let topics = rows.iter().map(|(name, ..)| *name).into_set();
        let ids = rows.iter().filter_map(|(.., id)| *id).into_set();
        let origin = counted(keys::TABLES_BROKER_DEFAULT, ids.len())
            .map(|text| text.with("items", listed(ids)));
        let finding = Problem::in_tables(kind, rows.first()?.1)
            .with("field", field)
            .with("number", value)
            .with("count", u32_of(topics.len()))
            .with("items", listed(&topics))
            .with("rest", vec![origin.into_iter().fold(danger(field), then)]);
        Some(finding.in_parts(topics.iter().map(|name| subject(name))))
    });
    findings.collect()
}

/// The brokers that keep records for a shorter time than most others. Any restart can make their replicas the leaders.
pub fn of_shorter_retention(input: Input<'_>, ignore: &mut Ignore) -> Vec<Problem> {
    let brokers = input.extras.broker_settings.iter().flatten();
    let all = Vec::from_iter(brokers.filter_map(|(id, own)| {
        let (name, value) = default_of("retention.ms", own)?;
        Some((*id, name, own.get(name)?, value))
    }));
    let short = all.iter().filter(|(.., own)| {
        let is_longer =
            |other: &String| is_dangerous("retention.ms", &[other, own].map(|ms| Some(ms.clone())));
        2 * all.iter().filter(|(.., other)| is_longer(other)).count() > all.len()
    });
    let mut short = grouped(short.map(|(id, name, text, _)| ((*name, *text), *id)));
    // The entry that accepts the change also accepts this state.
    short.retain(|((name, _), _)| {
        !ignore.exempt(&Subject::of(Field::Setting, *name).of_kind(registry::SETTING_CHANGED))
    });
    let findings = short.into_iter().filter_map(|((name, text), ids)| {
        let at = &input.whole.offsets_topic.as_ref()?.at;
        let finding = Problem::in_tables(registry::DANGEROUS_SETTING, at)
            .with("field", name)
            .with("number", &**text)
            .with("count", u32_of(ids.len()))
            .with("items", listed(&ids))
            .worded(keys::TABLES_SHORTER_RETENTION)
            .followed_by(Some(keys::WORSE_REPLICAS_CUT.into()))
            .about_each(Field::Setting, [name])
            .detailed(Detail::CutReplicas);
        Some(finding.repaired_by(of_brokers(RESET_AND_REBUILD, &ids, true, input.replicas)))
    });
    findings.collect()
}

/// What a broker gives the topics that have no value of their own.
struct BrokerDefault<'a> {
    broker: u32,
    /// The setting of the broker, and its value there.
    name: &'static str,
    text: &'a str,
    /// The value in the unit of the topic's setting.
    value: String,
}
