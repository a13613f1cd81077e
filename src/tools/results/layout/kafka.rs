//! The tables of an Apache Kafka cluster.

use orrery_analysis::tables::{BrokerReport, GroupReport, Lag};

use orrery_measure::answer::{Layout, count};
use orrery_model::base::doc::{Block, Style};
use orrery_model::base::list::List;
use orrery_model::base::messages::{Key, Message};

use super::report::{Table, Tables};
use crate::keys;

/// Unless all is wanted, each table of lag has this many rows.
const LAG_ROWS_MAX: usize = 5;

pub fn tables(lag: Option<Lag>, brokers: Vec<BrokerReport>, groups: List<GroupReport>) -> Tables {
    Box::new(move |layout| {
        let mut groups = layout.section(keys::ANALYZE_GROUPS, group_table(&groups, layout));
        groups.push(layout.line(keys::KAFKA_LEGEND, Style::Dim));
        [
            (Table::Lag, lag_tables(lag.as_ref(), layout)),
            (Table::Brokers, layout.section(keys::KAFKA_BROKERS, broker_table(&brokers, layout))),
            (Table::Groups, groups),
        ]
    })
}

fn broker_table(brokers: &[BrokerReport], layout: Layout) -> Vec<Block> {
    let known = brokers.iter().filter(|own| own.groups.or(own.replicas).or(own.leaders).is_some());
    let rows = known.map(|own| {
        let counts = [own.groups, own.leaders, own.preferred, own.replicas, own.in_sync].map(count);
        [own.id.clone()].into_iter().chain(counts).collect()
    });
    let counts = [
        keys::COLUMN_GROUPS,
        keys::COLUMN_LEADERS,
        keys::COLUMN_HOME,
        keys::COLUMN_REPLICAS,
        keys::COLUMN_IN_SYNC,
    ];
    layout.table(layout.columns(&[keys::COLUMN_BROKER], &counts), &rows.collect())
}

pub fn lag_tables(lag: Option<&Lag>, layout: Layout) -> Vec<Block> {
    let Some(lag) = lag else {
        return Vec::new();
    };
    let row = |group: &str, cells: &[String], lag: u64| {
        [&[layout.named(group)], cells, &[count(Some(lag))]].concat()
    };
    let table = |name: Key, columns: Vec<String>, rows: List<Vec<String>>| {
        let columns = [
            layout.columns(&[keys::COLUMN_GROUP], &[]),
            columns,
            layout.columns(&[], &[keys::COLUMN_LAG]),
        ];
        layout.section(name, layout.short_table(columns.concat(), &rows, LAG_ROWS_MAX))
    };
    let topics = lag.topics.iter().map(|own| {
        row(&own.group_id, &[layout.named(&*own.topic), count(Some(own.partitions))], own.lag)
    });
    let partitions = lag.partitions.iter().map(|own| {
        row(
            &own.group_id,
            &[
                layout.named(&*own.topic),
                own.partition.to_string(),
                layout.named(own.member_id.as_deref()),
            ],
            own.lag,
        )
    });
    let members = lag.members.iter().map(|own| {
        row(&own.group_id, &[layout.named(&*own.member_id), count(Some(own.partitions))], own.lag)
    });
    let places = [
        layout.columns(&[keys::COLUMN_TOPIC], &[keys::COLUMN_PARTITION]),
        layout.columns(&[keys::COLUMN_MEMBER], &[]),
    ];
    let by_partition = table(keys::KAFKA_LAG_PARTITIONS, places.concat(), partitions.collect());
    if !layout.has_sections() {
        return by_partition;
    }
    [
        table(
            keys::KAFKA_LAG_TOPICS,
            layout.columns(&[keys::COLUMN_TOPIC], &[keys::COLUMN_PARTITIONS]),
            topics.collect(),
        ),
        by_partition,
        table(
            keys::KAFKA_LAG_MEMBERS,
            layout.columns(&[keys::COLUMN_MEMBER], &[keys::COLUMN_PARTITIONS]),
            members.collect(),
        ),
    ]
    .concat()
}

pub fn group_table(groups: &List<GroupReport>, layout: Layout) -> Vec<Block> {
    let rows = groups.map(move |group| {
        let mut broker = layout.named(group.coordinator.as_deref());
        if group.served == Some(false) {
            broker = layout.say(Message::new(keys::ANALYZE_UNAVAILABLE).with("broker", broker));
        }
        let is_lower_bound =
            group.lag.is_some() && (group.is_partial || group.partitions_without_lag > 0);
        let lag = count(group.lag) + if is_lower_bound { "+" } else { "" };
        let partition = group.partition.map_or_else(|| "-".to_owned(), |index| index.to_string());
        let [kind, state, assignor] =
            [&group.kind, &group.state, &group.assignor].map(|text| layout.named(text.as_deref()));
        vec![
            layout.named(&*group.group_id),
            broker,
            partition,
            kind,
            state,
            assignor,
            count(group.members),
            lag,
        ]
    });
    let columns = [
        layout.columns(&[keys::COLUMN_GROUP, keys::COLUMN_COORDINATOR], &[keys::COLUMN_PARTITION]),
        layout.columns(
            &[keys::COLUMN_TYPE, keys::COLUMN_STATE, keys::COLUMN_ASSIGNOR],
            &[keys::COLUMN_MEMBERS, keys::COLUMN_LAG],
        ),
    ];
    layout.table(columns.concat(), &rows)
}
