//! What Kafka's admin tables show and lack besides their findings.

use orrery_input::copy::Extras;
use orrery_input::tables::Tables;
use orrery_measure::answer::sentence;
use orrery_model::base::cast::u32_of;
use orrery_model::base::messages::Message;

use super::Assessment;
use crate::detectors::kafka::lag::{Lag, without_commits};
use crate::evidence::lacking_tables::unchecked;
use crate::keys;
use crate::problem::Problem;
use crate::wording::{listed_groups, unreachable_broker};

impl Assessment {
    /// `tables` lacks the exempt groups, which `groups` counts too.
    pub fn of_tables(
        tables: &Tables,
        extras: &Extras,
        groups: u32,
        lag: Option<Lag>,
        states: Vec<Problem>,
    ) -> Self {
        let mut own = Self::new(states, unchecked(tables), !tables.unread.is_empty());
        let read = [
            Some(Message::new(keys::TABLES_SUMMARY_GROUPS).with("count", groups)),
            lag.map(|lag| lag.summary()),
            brokers(tables),
        ];
        own.coverage.read = read.into_iter().flatten().map(sentence).collect();
        own.coverage.assumed.extend(skipped(tables).map(sentence));
        own.limits.extend(extras.unreachable.iter().map(unreachable_broker));
        if let Some(ids) = listed_groups(without_commits(tables)) {
            own.healthy = Message::new(keys::TABLES_LAG_UNKNOWN).with("items", &*ids);
            own.limits.push(Message::new(keys::TABLES_NO_COMMITS).with("items", ids));
        }
        own
    }

    /// Adds what the tables do not show although none of them is missing.
    pub fn assuming(mut self, unseen: Vec<Message>) -> Self {
        (if self.unchecked.is_empty() { &mut self.coverage.assumed } else { &mut self.notes })
            .extend(unseen);
        self
    }
}

fn brokers(tables: &Tables) -> Option<Message> {
    let Some(topic) = &tables.offsets_topic else {
        return orrery_measure::answer::counted(
            keys::TABLES_SUMMARY_BROKERS,
            tables.listed_brokers.len(),
        );
    };
    let minimum = match topic.min_isr {
        Some(minimum) => Message::new(keys::TABLES_MIN_ISR).with("minimum", minimum),
        None => keys::TABLES_MIN_ISR_UNKNOWN.into(),
    };
    Some(
        Message::new(keys::TABLES_SUMMARY_TOPIC)
            .with("count", u32_of(topic.partitions.len()))
            .with("brokers", u32_of(tables.brokers().len()))
            .with("minimum", vec![minimum]),
    )
}

/// The lines outside tables, which count as prose.
pub(super) fn skipped(tables: &Tables) -> Option<Message> {
    let count = Message::new(keys::TABLES_SKIPPED).with("count", u32_of(tables.skipped.len()));
    Some(tables.skipped.first()?.describe(count))
}
