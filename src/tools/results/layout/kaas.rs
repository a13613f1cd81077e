//! The tables of a volume, and the explanation of one of its groups.

use orrery_analysis::registry::ENTRY_WITHOUT_OFFSETS_FILE;

use orrery_analysis::volume::report::{GroupReport, Report};
use orrery_measure::answer::{Layout, count};
use orrery_measure::explain::Explanation;
use orrery_model::base::doc::Block;
use orrery_model::base::list::List;
use orrery_model::base::messages::Message;
use orrery_model::kaas::assignment::Health;
use orrery_model::kaas::ownership::Tier;

use super::report::{Table, Tables};
use crate::keys;

pub fn tables(report: Report, groups: List<GroupReport>) -> Tables {
    Box::new(move |layout| {
        let slots = report
            .transaction_slots
            .map_or_else(|| "unknown".to_owned(), |slots| slots.to_string());
        let slots = Message::new(keys::ANALYZE_TRANSACTIONS).with("slots", slots);
        [
            (Table::Brokers, layout.section(keys::ANALYZE_BROKERS, broker_table(&report, layout))),
            (
                Table::Groups,
                layout.section(
                    keys::ANALYZE_GROUPS,
                    group_table(&groups, report.assignment_accepted, layout),
                ),
            ),
            (Table::Transactions, layout.section(slots, transaction_table(&report, layout))),
        ]
    })
}

/// The health of a broker, which may not be listed.
pub fn state(health: Option<Health>) -> Message {
    Message::new(keys::SHOW_STATE).with("health", health.map_or("gone", Health::as_str))
}

fn broker_table(report: &Report, layout: Layout) -> Vec<Block> {
    let rows = report.brokers.iter().map(|broker| {
        let counts =
            [broker.slot, broker.groups, broker.explicit, broker.transactions, broker.partitions];
        let names = [layout.named(&*broker.id), layout.say(state(Some(broker.health)))];
        names.into_iter().chain(counts.map(Some).map(count)).collect()
    });
    let counts = [
        keys::COLUMN_SLOT,
        keys::COLUMN_GROUPS,
        keys::COLUMN_PINNED,
        keys::COLUMN_TRANSACTIONS,
        keys::COLUMN_PARTITIONS,
    ];
    layout.table(
        layout.columns(&[keys::COLUMN_BROKER, keys::COLUMN_HEALTH], &counts),
        &rows.collect(),
    )
}

fn group_table(groups: &List<GroupReport>, is_accepted: bool, layout: Layout) -> Vec<Block> {
    let [pinned, hashed] = [keys::ANALYZE_PINNED, keys::ANALYZE_HASHED].map(|key| layout.say(key));
    let rows = groups.map(move |group| {
        let mut broker = coordinator(group.coordinator.as_deref(), is_accepted, layout);
        if !group.served && group.coordinator.is_some() {
            broker = layout.say(Message::new(keys::ANALYZE_UNAVAILABLE).with("broker", broker));
        }
        let placement = match group.tier {
            Tier::Explicit => &pinned,
            Tier::Hash => &hashed,
            Tier::None => "-",
        };
        let offsets = match &group.file {
            Some(file) if file.loads => count(Some(file.reachable_offsets)),
            Some(_) => layout.say(keys::ANALYZE_UNREADABLE),
            None if group.kinds.contains(&ENTRY_WITHOUT_OFFSETS_FILE.name) => {
                layout.say(keys::ANALYZE_NO_FILE)
            }
            None => layout.say(keys::SHOW_UNKNOWN),
        };
        let [hash, preferred] =
            [&group.hash_coordinator, &group.preferred].map(|id| layout.named(id.as_deref()));
        vec![
            layout.named(&*group.group_id),
            broker,
            placement.to_owned(),
            hash,
            preferred,
            offsets,
            group.kinds.join(", "),
        ]
    });
    let names = [
        keys::COLUMN_GROUP,
        keys::COLUMN_COORDINATOR,
        keys::COLUMN_PLACEMENT,
        keys::COLUMN_HASH,
        keys::COLUMN_HOME,
    ];
    layout.table(
        [
            layout.columns(&names, &[keys::COLUMN_OFFSETS]),
            layout.columns(&[keys::COLUMN_FINDINGS], &[]),
        ]
        .concat(),
        &rows,
    )
}

fn transaction_table(report: &Report, layout: Layout) -> Vec<Block> {
    let rows = report.transactions.iter().map(|own| {
        vec![
            layout.named(&*own.transactional_id),
            coordinator(own.coordinator.as_deref(), report.assignment_accepted, layout),
            own.slot.to_string(),
            own.state.to_owned(),
            own.producer_id.clone(),
            own.epoch.to_string(),
            Vec::from_iter(own.groups.iter().map(|id| layout.named(&**id))).join(", "),
        ]
    });
    let columns = [
        layout.columns(&[keys::COLUMN_TRANSACTION, keys::COLUMN_COORDINATOR], &[keys::COLUMN_SLOT]),
        layout.columns(&[keys::COLUMN_STATE], &[keys::COLUMN_PRODUCER, keys::COLUMN_EPOCH]),
        layout.columns(&[keys::COLUMN_GROUPS], &[]),
    ];
    layout.table(columns.concat(), &rows.collect())
}

fn coordinator(id: Option<&str>, is_accepted: bool, layout: Layout) -> String {
    if is_accepted { layout.named(id) } else { layout.say(keys::SHOW_UNKNOWN) }
}

/// How the coordinator is selected, the notes, and what would move the group.
pub fn lookup(lookup: &Explanation, notes: &[Message], layout: Layout) -> Vec<Block> {
    let text = |message: &Message| message.text_in(layout.locale);
    let changes = match (&*lookup.counterfactual, lookup.counterfactual_searched) {
        ([], true) => vec![layout.line(keys::EXPLAIN_CHANGES_NONE, None)],
        ([], false) => vec![layout.line(keys::EXPLAIN_CHANGES_SKIPPED, None)],
        (all, _) => layout.items(&all.iter().map(|one| text(&one.text)).collect()),
    };
    [
        layout.section(
            keys::EXPLAIN_LOOKUP,
            [Block::numbered(lookup.steps.iter().map(|step| text(&step.message)))],
        ),
        layout.section(keys::ANALYZE_NOTES, [Block::items(notes.iter().map(text))]),
        layout.section(keys::EXPLAIN_CHANGES, changes),
    ]
    .concat()
}
