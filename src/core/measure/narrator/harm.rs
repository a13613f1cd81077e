//! The worst harm of one run.

use orrery_model::base::cast::u64_of;
use orrery_model::base::duration::approximation;
use orrery_model::base::messages::{Key, Message};
use orrery_model::base::names::shown;

use super::words::{consumers, count, groups, share, time};
use super::{COSTS, Finding, Narration};
use crate::experiment::{Metric, Trace};
use crate::keys;
use crate::ownership::disruption::Disruption;

pub(super) fn tell(narration: &mut Narration, metrics: &[Metric]) {
    let Some(trace) = narration.table.columns.first().and_then(|only| only.runs.first()).cloned()
    else {
        return;
    };
    let worst = metrics.iter().copied().find(|metric| trace.value(*metric) > 0);
    narration.finding = worst.map(|metric| Finding { metric, worse: 0, better: 0 });
    narration.clause = match worst {
        Some(harm) => clause(&trace, harm),
        None => trace.disruption.as_ref().map(|_| keys::NARRATOR_NOT_PAUSED.into()),
    };
    narration.stated = match worst {
        Some(Metric::Interrupted) => Some(Metric::LongestPause),
        Some(Metric::UnservedGroups) => Some(Metric::LongestOutage),
        other => other,
    };
    narration.show(|_, metric| adds(&trace, metric, worst).then_some(()));
}

/// Whether a run can have a cost. Without consumers, it has only those of its coordinators.
pub(super) fn applies(metric: Metric, trace: &Trace) -> bool {
    metric.of(trace).is_some()
        || matches!(metric, Metric::Skipped | Metric::Repeated) && trace.disruption.is_some()
}

/// Whether a row says something that the other rows do not. A count of records does also if it is 0.
fn adds(trace: &Trace, metric: Metric, worst: Option<Metric>) -> bool {
    let (value, longest) = (trace.value(metric), trace.value(Metric::LongestPause));
    match metric {
        Metric::Repeated => true,
        Metric::Skipped => {
            value > 0
                || !trace.can_skip_more
                    && metric.of(trace).is_some_and(|own| own.amount().is_zero())
        }
        Metric::LongestOutage | Metric::Unconsumed if trace.no_broker_ms > 0 => false,
        // Consumers keep their partitions without a coordinator, so a longer pause hides an outage.
        Metric::LongestOutage => value > longest,
        // If all pauses are equal, their total is the product of the conclusion's two numbers.
        Metric::Unconsumed if worst == Some(Metric::Interrupted) => {
            let pauses = trace.disruption.as_ref().map_or(0, |all| u64_of(all.pauses.len()));
            value > 0 && value != longest.saturating_mul(pauses)
        }
        _ => value > 0 && COSTS.contains(&metric),
    }
}

fn clause(trace: &Trace, harm: Metric) -> Option<Message> {
    let amount = |key| Message::new(key).with("count", trace.value(harm));
    let of_groups = |key, ids| Message::new(key).with("groups", groups(ids));
    Some(match harm {
        Metric::GroupsWithLostOffsets => of_groups(keys::NARRATOR_LOST, &trace.lost),
        Metric::GroupsWithDroppedOffsets => of_groups(keys::NARRATOR_DROPPED, &trace.dropped),
        Metric::GroupsWithWrongOffsets => of_groups(keys::NARRATOR_MISREAD, &trace.misread),
        Metric::Skipped => amount(keys::NARRATOR_SKIPPED)
            .with("groups", groups(&trace.disruption.as_ref()?.skipping)),
        Metric::FailedConsumers if trace.stopped.is_empty() => {
            Message::new(keys::NARRATOR_UNSTARTED).with("consumers", consumers(&trace.unstarted))
        }
        Metric::FailedConsumers => count(keys::NARRATOR_STOPPED, trace.stopped.len()),
        Metric::UnservedGroups => {
            share(keys::NARRATOR_UNAVAILABLE, trace.unavailable.0, trace.unavailable.1)
        }
        Metric::UnconsumedPartitions => amount(keys::NARRATOR_STILL_PAUSED),
        Metric::NoBroker => {
            Message::new(keys::NARRATOR_NO_BROKER).with("time", vec![time(trace.no_broker_ms)])
        }
        Metric::Interrupted => {
            let all = trace.disruption.as_ref()?;
            describe_pauses(all, keys::NARRATOR_PAUSED)
                .with("time", vec![time(*all.pauses.iter().max()?)])
        }
        Metric::Repeated => amount(keys::NARRATOR_REPEATED),
        _ => return None,
    })
}

/// Gives a message the number of paused partitions, and says whether their pauses are alike.
#[must_use]
pub fn describe_pauses(all: &Disruption, key: Key) -> Message {
    let rounded =
        |ms: Option<&u64>| ms.map(|ms| if *ms < 1_000 { Err(*ms) } else { Ok(approximation(*ms)) });
    let are_alike = rounded(all.pauses.iter().min()) == rounded(all.pauses.iter().max());
    let spread = match (are_alike, all.pauses_recur) {
        _ if all.longest.is_none() => "total",
        (true, false) => "equal",
        (true, true) => "recurring",
        (false, _) => "varied",
    };
    count(key, all.pauses.len()).with("owner", owner(all)).with("spread", spread)
}

/// The longest pause without the others, which may have other causes. With `is_open`, it is one that has not ended.
#[must_use]
pub fn longest_pause(all: &Disruption, is_open: bool) -> Option<Message> {
    let (pause, key) = match is_open {
        true => (all.open.as_ref()?, keys::NARRATOR_GROUP_STILL_PAUSED),
        false => (all.longest.as_ref()?, keys::NARRATOR_GROUP_PAUSED),
    };
    let length = time(pause.time.end - pause.time.start);
    Some(
        Message::new(key)
            .with("group", shown(&pause.group))
            .with("owner", owner(all))
            .with("time", vec![length]),
    )
}

const fn owner(all: &Disruption) -> &'static str {
    if all.stalled_ms > 0 { "stalled" } else { "none" }
}
