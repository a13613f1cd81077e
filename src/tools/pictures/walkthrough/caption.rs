//! Fills a caption's placeholders: `{NAME}`, `{NAME ARGUMENT}`, and `{NAME@2}` for the second run.
//!
//! Braces with any other content, or with a value that the run does not have, stay as they are.

use std::sync::Arc;

use orrery_figure::cluster::needless_moves;
use orrery_figure::{offsets, records};
use orrery_measure::ownership::{Consumption, Workload};
use orrery_model::base::cast::u64_of;
use orrery_model::base::duration;
use orrery_model::base::messages::{Locale, Message, grouped};
use orrery_model::base::names::{keeping_joiners, shown, visible};
use orrery_model::base::time::Millis;
use orrery_model::kaas::assignment::Health;
use orrery_session::SceneBroker;
use orrery_session::view::activity::Listing;
use orrery_session::view::inspect::{self, Activity};
use orrery_snapshot::Check;

use super::picture::Placeholder;
use super::{ShownRun, ShownStep};
use crate::keys;

const NAMES_MAX: usize = 4;
/// A brace that starts no placeholder, because an invisible word joiner follows it.
pub(super) const LITERAL_BRACE: &str = "{\u{2060}";

enum Value {
    Count(u64),
    Seconds(Millis),
    Name(String),
    Names(Vec<Arc<str>>),
}

pub(super) fn filled(step: &ShownStep, text: &str, run: usize, locale: Locale) -> String {
    let text = text.split_whitespace().collect::<Vec<_>>().join(" ");
    let mut pieces = text.split('{');
    let mut filled = pieces.next().unwrap_or_default().to_owned();
    for piece in pieces {
        let known = piece
            .split_once('}')
            .and_then(|(inner, rest)| Some((value(step, inner, run)?.text(locale)?, rest)));
        match known {
            Some((value, rest)) => filled.extend([&value, rest]),
            None => filled.extend(["{", piece.strip_prefix('\u{2060}').unwrap_or(piece)]),
        }
    }
    readable(filled.trim_end())
}

/// The parts of a text between its blank lines.
pub(super) fn paragraphs(text: &str) -> Vec<String> {
    let lines = Vec::from_iter(text.lines());
    let parts = lines.split(|line| line.trim().is_empty());
    parts.map(|lines| lines.join(" ")).collect()
}

/// Makes control characters visible.
pub(super) fn readable(text: &str) -> String {
    keeping_joiners(text, visible)
}

/// The texts between braces.
pub(super) fn placeholders(text: &str) -> impl Iterator<Item = &str> {
    let pieces = text.split('{').skip(1);
    pieces.filter_map(|piece| Some(piece.split_once('}')?.0))
}

/// What has the form of a placeholder, but no value in the run.
pub(super) fn unfilled<'t>(
    step: &ShownStep,
    text: &'t str,
    run: usize,
) -> impl Iterator<Item = &'t str> {
    placeholders(text).filter(move |inner| {
        let name = inner.split([' ', '@']).next().unwrap_or_default();
        let filled = || value(step, inner, run)?.text(Locale::English);
        !name.is_empty() && name.chars().all(|ch| ch.is_ascii_alphabetic()) && filled().is_none()
    })
}

fn value(step: &ShownStep, placeholder: &str, run: usize) -> Option<Value> {
    if step.picture.is_some() && Placeholder::parse(placeholder).is_some()
        || step.answer.is_some() && Check::parse(placeholder).is_some()
    {
        return Some(Value::Name(String::new()));
    }
    let mut words = placeholder.splitn(2, ' ');
    let (name, argument) = (words.next()?, words.next());
    let (name, run) = match name.split_once('@') {
        Some((name, number)) => (name, number.parse::<usize>().ok()?.checked_sub(1)?),
        None => (name, run),
    };
    let run = step.runs.get(run)?;
    let group = step.group.as_deref();
    of_cluster(step, run, name)
        .or_else(|| of_placement(run, name, argument.or(group)?))
        .or_else(|| of_consumers(run, name, group?, argument))
        .or_else(|| of_offsets(run, name, group?, argument))
        .or_else(|| of_history(step, run, name))
}

fn of_cluster(step: &ShownStep, run: &ShownRun, name: &str) -> Option<Value> {
    let (scene, flavor) = (run.run().scene(), run.run().flavor());
    let brokers = |is: fn(&SceneBroker) -> bool| {
        let brokers = scene.brokers.iter().filter(move |broker| is(broker));
        brokers.map(|broker| Arc::from(flavor.broker_name(&broker.id)))
    };
    let moved = scene.groups.iter().filter(|group| group.moved);
    let count = |count: usize| Value::Count(u64_of(count));
    Some(match name {
        // `{costs}` adds no text, because it makes the step draw the table of costs.
        "costs" | "groupCosts" => Value::Name(String::new()),
        "seconds" => Value::Seconds(run.session.now()),
        "brokers" => count(scene.brokers.len()),
        "alive" => count(brokers(|broker| broker.health == Health::Alive).count()),
        "down" => Value::Names(brokers(|broker| broker.health != Health::Alive).collect()),
        "controller" => Value::Names(brokers(|broker| broker.controller).collect()),
        "newest" => Value::Name(shown(&flavor.broker_name(&scene.brokers.last()?.id))),
        "groups" => count(scene.groups.len()),
        "pinned" => count(scene.pinned),
        "moved" => count(scene.moved),
        "movedGroups" => Value::Names(moved.map(|group| group.id.clone()).collect()),
        "needless" => count(needless_moves(scene, step.baseline(run)?)),
        "unavailable" => count(scene.unavailable().count()),
        "stale" => count(scene.stale_copies),
        "staleOn" => Value::Names(brokers(|broker| !broker.stale.is_empty()).collect()),
        _ => return None,
    })
}

fn of_placement(run: &ShownRun, name: &str, id: &str) -> Option<Value> {
    let name_of = |id: &str| Value::Name(run.run().broker_name(id));
    let broker = |id: &Option<Arc<str>>| id.as_deref().map(name_of);
    let (run, simulation) = (run.run(), run.run().simulation());
    let group = || run.scene().group(id);
    match name {
        "group" if group().is_some() || !run.consumers(id).is_empty() => {
            Some(Value::Name(shown(id)))
        }
        "coordinator" => broker(&group()?.coordinator),
        "previous" => broker(&group()?.moved_from),
        "hashBroker" => broker(&group()?.hash_broker),
        "slot" => Some(Value::Name(group()?.slot?.to_string())),
        "state" => Some(Value::Name(run.group_state(id)?.to_owned())),
        "generation" => {
            let group = simulation.cluster().resident_group(id)?;
            Some(Value::Name(group.generation().to_string()))
        }
        "listedBy" => Some(Value::Names(Listing::of(simulation).groups.remove(id)?)),
        _ => None,
    }
}

/// Resolves a placeholder about a group's consumers. `argument` names a consumer.
fn of_consumers(run: &ShownRun, name: &str, group: &str, argument: Option<&str>) -> Option<Value> {
    let consumers = inspect::consumers(run.run().simulation(), group);
    let with = |is: &dyn Fn(Activity) -> bool| {
        let all = consumers.iter().filter(|consumer| is(consumer.activity));
        Vec::from_iter(all.map(|consumer| consumer.id.clone()))
    };
    let one = consumers.iter().find(|consumer| argument.is_none_or(|id| *consumer.id == *id))?;
    let topics = run.run().simulation().cluster().partition_counts();
    let subscription = one.settings.topics.as_ref();
    let subscribed =
        topics.iter().filter(|(topic, _)| subscription.is_none_or(|names| names.contains(topic)));
    Some(match name {
        "consumer" => Value::Name(shown(&one.id)),
        "consumers" => Value::Count(u64_of(with(&|activity| activity < Activity::Fenced).len())),
        "idle" => Value::Names(with(&|activity| activity == Activity::Idle)),
        "stalled" => {
            Value::Names(with(&|activity| matches!(activity, Activity::Stalled | Activity::Frozen)))
        }
        "stopped" => Value::Names(with(&|activity| activity >= Activity::Fenced)),
        "owned" => Value::Count(u64_of(one.partitions.values().map(Vec::len).sum())),
        "topic" => Value::Names(subscribed.map(|(topic, _)| topic.clone()).collect()),
        "partitions" => Value::Count(subscribed.map(|(_, count)| u64::from(*count)).sum()),
        "unconsumed" => Value::Count(u64_of(run.run().unconsumed_partitions(group))),
        "session" => Value::Seconds(one.settings.session_timeout_ms.into()),
        "heartbeat" => Value::Seconds(one.settings.heartbeat_interval_ms.into()),
        "poll" => Value::Seconds(one.settings.max_poll_interval_ms.into()),
        _ => return None,
    })
}

/// Resolves a placeholder about a group's offsets. `argument` is a partition's number.
fn of_offsets(run: &ShownRun, name: &str, group: &str, argument: Option<&str>) -> Option<Value> {
    let rows = offsets::of_group(run.run(), group);
    let row = || {
        rows.iter()
            .find(|((_, partition), _)| {
                argument.is_none_or(|number| number == partition.to_string())
            })
            .map(|(_, row)| row)
    };
    let lost = rows.values().filter(|row| row.is_lost());
    let offset = match name {
        "lost" => return Some(Value::Count(u64_of(lost.count()))),
        "commits" => return Some(Value::Count(u64_of(row()?.history.len()))),
        "position" => row()?.position,
        "committed" => row()?.committed,
        "pending" => row()?.pending,
        "stored" => row()?.stored,
        _ => None,
    };
    offset?.try_into().ok().map(Value::Count)
}

/// The lag now, and the totals of the whole run, as the ownership chart has them.
fn of_history(step: &ShownStep, run: &ShownRun, name: &str) -> Option<Value> {
    let (history, workload) = (step.ownership(run), Workload::default());
    let rows = history.rows.iter();
    let first = || records::first_row(&history, run.session.now());
    let seconds = |counts| Value::Count(duration::seconds(history.total_ms(counts)));
    Some(match name {
        "lag" => Value::Count(
            rows.map(|row| history.backlog(row, workload, run.session.now()).lag).sum(),
        ),
        "unconsumedSeconds" => seconds(|what| what == Consumption::Unconsumed),
        "stalledSeconds" => seconds(|what| matches!(what, Consumption::Stalled(_))),
        "duplicateSeconds" => seconds(|what| matches!(what, Consumption::Duplicate(..))),
        "longestGap" => {
            let gaps = rows
                .flat_map(|row| history.intervals(row))
                .filter(|interval| interval.consumption == Consumption::Unconsumed);
            Value::Seconds(gaps.map(|gap| gap.end - gap.start).max().unwrap_or(0))
        }
        "revoked" => Value::Count(u64_of(rows.flat_map(|row| history.revocations(row)).count())),
        "repeated" => Value::Count(history.lag(workload).repeated),
        "skipped" => Value::Count(history.lag(workload).skipped),
        "end" => Value::Count(first()?.end),
        "firstRepeated" => Value::Count(first()?.repeated().pop()?.start),
        "lastRepeated" => Value::Count(first()?.repeated().pop()?.end - 1),
        _ => return None,
    })
}

impl Value {
    /// Formats the value. An empty list of names has no text.
    fn text(self, locale: Locale) -> Option<String> {
        Some(match self {
            Self::Count(count) => grouped(count),
            Self::Seconds(ms) => match (ms + 50) / 100 {
                tenths if tenths % 10 == 0 => grouped(tenths / 10),
                tenths => format!("{}.{}", grouped(tenths / 10), tenths % 10),
            },
            Self::Name(name) => name,
            Self::Names(names) => {
                let (last, others) = names.split_last()?;
                let first = Vec::from_iter(others.iter().take(NAMES_MAX - 1).map(|id| shown(id)));
                let comma = match locale {
                    Locale::English => ", ",
                    Locale::Chinese => "、",
                };
                Message::new(keys::WALKTHROUGH_NAMES)
                    .with("count", u64_of(names.len()))
                    .with("first", first.join(comma))
                    .with("last", shown(last))
                    .with("more", u64_of(names.len() - first.len()))
                    .text_in(locale)
            }
        })
    }
}
