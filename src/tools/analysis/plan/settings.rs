//! The assumptions of a plan as JSON: its active groups and their consumers.

use std::sync::Arc;

use orrery_measure::arguments::{ArgumentError, GroupSelection, Selection, read};
use orrery_measure::plan::{Active, Consumers};
use orrery_model::base::collect::Collect;
use orrery_model::base::json::{self, Json};
use orrery_model::base::messages::Message;

use crate::keys;

/// Parses which groups have members: `"entries"`, `"all"` or a list of group ids.
///
/// # Errors
/// The text is none of these.
pub fn parse_active_groups(text: Option<&str>) -> Result<Active, ArgumentError> {
    let Some(text) = text else {
        return Ok(Active::default());
    };
    let GroupSelection(groups) = read(&json::parse(text)?, |node| node.parse())?;
    Ok(match groups {
        Selection::Keyword(keyword) if keyword == "all" => Active::All,
        Selection::Keyword(_) => Active::Entries,
        Selection::Ids(ids) => Active::These(ids.into_iter().map(Arc::from).into_set()),
    })
}

/// Parses the consumers of each active group. Omitted fields have their defaults.
///
/// # Errors
/// A field is unknown or out of range, or heartbeats are too rare for the session timeout.
pub fn consumers_from_json(json: &Json) -> Result<Consumers, ArgumentError> {
    let mut consumers = Consumers::default();
    let fields = [
        ("count", 1..=1_000, &mut consumers.count),
        ("heartbeatIntervalMs", 100..=1_800_000, &mut consumers.heartbeat_interval_ms),
        ("sessionTimeoutMs", 6_000..=1_800_000, &mut consumers.session_timeout_ms),
        ("maxPollIntervalMs", 1_000..=i32::MAX.unsigned_abs(), &mut consumers.max_poll_interval_ms),
        ("partitions", 1..=100_000, &mut consumers.partitions),
    ];
    read(json, |node| {
        node.deny_unknown_fields(&fields.each_ref().map(|(name, ..)| *name));
        for (name, range, value) in fields {
            let Some(field) = node.get(name) else {
                continue;
            };
            let number = field.json.as_integer::<u32>();
            match number.filter(|number| range.contains(number)) {
                Some(number) => *value = number,
                None => field.report(
                    Message::new(keys::PLAN_CONSUMERS_RANGE)
                        .with("field", name)
                        .with("low", *range.start())
                        .with("high", *range.end())
                        .with("found", field.json.excerpt()),
                ),
            }
        }
        Some(())
    })?;
    if consumers.heartbeat_interval_ms >= consumers.session_timeout_ms {
        return Err(Message::new(keys::PLAN_CONSUMERS_HEARTBEAT).into());
    }
    Ok(consumers)
}
