//! What the times and ids of joins show, where no line states a cause.

use std::collections::{BTreeMap, BTreeSet};

use orrery_input::log::{ClientLibrary, Field, Program, Setting, Signal, client_of};

use super::members::removes_member;
use super::transient::CLOSING_MS;
use super::{MINUTE, SECOND, STALL_MS, WORKING};
use crate::Confidence::{Low, Medium};
use crate::Role::Unexplained;
use crate::finding::Finding;
use crate::group::Group;
use crate::incident::Cause;
use crate::keys;
use crate::timeline::{Entry, NEIGHBOURS_MAX};

/// `group.min.session.timeout.ms` by default. No session expires sooner.
const SESSION_MS_MIN: i64 = 6 * SECOND;
/// How the client ids begin that libraries choose themselves.
const DEFAULT_CLIENT_IDS: [&str; 7] = [
    "aiokafka",
    "consumer-",
    "kafka",
    "kgo",
    "rdkafka",
    "sarama",
    "connect",
];

/// A new member's join waits until the session of its predecessor has expired.
pub(super) fn unclean(group: &mut Group<'_>) {
    let expiries = group.attribute(
        &[Signal::SessionExpired],
        STALL_MS,
        |finding, line, expired| {
            finding.affects_whole_group() && removes_member(finding, line, expired)
        },
    );
    for expired in expiries {
        let Some(added) = group
            .index
            .previous(&[Signal::Added, Signal::Stable], &expired)
        else {
            continue;
        };
        let stem = |entry: &Entry<'_>| {
            Some(
                entry
                    .client()?
                    .trim_end_matches(|digit: char| digit.is_ascii_digit())
                    .to_owned(),
            )
        };
        let is_successor = added.signal() == Signal::Added
            && added.member != expired.member
            && added
                .client()
                .zip(expired.client())
                .is_none_or(|_| stem(&added) == stem(&expired));
        let stable = group
            .index
            .next(&[Signal::Stable], &expired)
            .filter(|line| line.follows_within(&expired, SECOND));
        if let Some(stable) =
            stable.filter(|_| is_successor && (SECOND..MINUTE).contains(&(expired.at - added.at)))
        {
            let finding = Finding::new(
                Cause::UncleanShutdown,
                Medium,
                keys::WAITED_FOR_PREDECESSOR,
                vec![added, expired, stable],
            );
            group.report(finding.lasting(expired.at.abs_diff(added.at)));
        }
    }
}

/// A consumer's first join takes about one session timeout.
pub(super) fn slow_first_join(group: &mut Group<'_>) {
    let Some(joined) = group.open(&[Signal::Joined]).first().copied() else {
        return;
    };
    let start = group.index.previous(&[Signal::Joining], &joined);
    let Some(start) = start.filter(|start| {
        group.findings.is_empty() && group.index.previous(WORKING, start).is_none()
    }) else {
        return;
    };
    let set = group
        .settings
        .iter()
        .find_map(|settings| settings.number(Setting::SessionTimeout));
    let session = set.map_or(
        joined.client.unwrap_or_default().client().session_ms,
        u64::from,
    );
    // The restart itself has used up a part of the session.
    let waited = joined.at.abs_diff(start.at);
    if (session * 2 / 3..=session + 2_000).contains(&waited) && waited > 15_000 {
        let confidence = if set.is_some() && waited + 5_000 >= session {
            Medium
        } else {
            Low
        };
        let finding = Finding::new(
            Cause::UncleanShutdown,
            confidence,
            keys::JOIN_TOOK_A_SESSION,
            vec![start, joined],
        );
        group.report(finding.lasting(waited));
    }
}

/// A client whose protocol version has no `FENCED_INSTANCE_ID` is unknown again right after each join.
pub(super) fn fenced_silently(group: &mut Group<'_>) {
    let is_instance = |joined: &Entry<'_>| {
        let prefix = joined.member.and_then(client_of);
        prefix.is_some_and(|prefix| {
            joined.get(Field::Client) != Some(prefix)
                && !DEFAULT_CLIENT_IDS.iter().any(|id| prefix.starts_with(id))
        })
    };
    let mut pairs = Vec::new();
    for unknown in group.open(&[Signal::UnknownMember]) {
        let joined = group.index.previous(&[Signal::Joined], &unknown);
        let joined = joined
            .filter(|joined| unknown.follows_within(joined, SESSION_MS_MIN) && is_instance(joined));
        pairs.extend(joined.map(|joined| [joined, unknown]));
    }
    pairs.dedup_by_key(|[joined, _]| joined.id);
    if pairs.len() >= 3 {
        group.report(Finding::new(
            Cause::DuplicateInstanceId,
            Medium,
            keys::UNKNOWN_AFTER_JOIN,
            pairs.concat(),
        ));
    }
}

/// Sarama may log no error for an expired session, and aiokafka logs none for a poll timeout.
pub(super) fn unannounced(group: &mut Group<'_>) {
    if !group
        .findings
        .iter()
        .any(|finding| finding.cause == Cause::SessionTimeout)
    {
        for ended in group.open(&[Signal::SessionEnded]) {
            let next = group
                .index
                .next_of_consumer(&[Signal::SessionEnded, Signal::Started], &ended);
            let is_renamed = |next: &Entry<'_>| {
                next.signal() == Signal::SessionEnded
                    && next.writer() == ended.writer()
                    && next.member != ended.member
                    && next.number(Field::Generation) > ended.number(Field::Generation)
            };
            let has_moved = group
                .findings
                .iter()
                .any(|finding| finding.before(&ended, MINUTE).next().is_some());
            if let Some(next) = next.filter(|next| is_renamed(next) && !has_moved) {
                group.report(Finding::new(
                    Cause::SessionTimeout,
                    Low,
                    keys::NEW_MEMBER_ID,
                    vec![ended, next],
                ));
            }
        }
    }
    for left in group.open(&[Signal::LeftWithoutReason]) {
        let next = group
            .index
            .next_of_consumer(&[Signal::Joining, Signal::Started], &left);
        let is_aiokafka =
            left.program == Program::Python && left.client != Some(ClientLibrary::KafkaPython);
        if let Some(next) = next.filter(|next| is_aiokafka && next.signal() == Signal::Joining) {
            group.report(Finding::new(
                Cause::PollTimeout,
                Low,
                keys::LEFT_AND_RETURNED,
                vec![left, next],
            ));
        }
    }
}

/// Sarama logs no leave, and closes the clients of producers with the same words as that of a group.
pub(super) fn is_close_of_sarama(stop: &Entry<'_>, group: &Group<'_>) -> bool {
    let mut ends = group
        .index
        .within(&[Signal::SessionEnded], stop.window(CLOSING_MS, 0));
    stop.program == Program::Sarama
        && ends.any(|end| end.id < stop.id && end.is_about_consumer_of(stop))
}

/// A process that is killed logs nothing. Its successor joins with a new member id, and the old one never returns.
pub(super) fn killed(group: &mut Group<'_>) {
    if !group.findings.is_empty() {
        return;
    }
    let lines = || group.entries.iter().filter(|entry| !entry.is_from_broker());
    let last_seen: BTreeMap<_, _> = lines()
        .map(|entry| (entry.event.get(Field::Member), entry.id))
        .collect();
    let mut known = BTreeSet::new();
    // For each process, the last join of each member that has not left.
    let mut members = BTreeMap::<_, BTreeMap<_, Entry<'_>>>::new();
    let mut restarts = Vec::new();
    for entry in lines() {
        if entry.signal().ends_membership() || entry.signal() == Signal::Stopping {
            members.remove(&entry.process_key());
        }
        // kcat logs no leave.
        let is_kcat = entry.program == Program::Librdkafka && entry.get(Field::Client).is_none();
        if entry.signal() != Signal::Joined || entry.get(Field::Member).is_none() || is_kcat {
            continue;
        }
        let own = members.entry(entry.process_key()).or_default();
        let is_replaced = |old: &&Entry<'_>| {
            // A static member stops without leaving, and its successor keeps the generation.
            let generation = old.get(Field::Generation);
            let is_static = generation.is_some() && generation == entry.get(Field::Generation);
            !is_static
                && old.writer() == entry.writer()
                && entry.at - old.at >= SESSION_MS_MIN
                && last_seen.get(&old.member).is_some_and(|id| *id < entry.id)
        };
        if known.insert(entry.member)
            && let Some(old) = own.values().take(NEIGHBOURS_MAX).find(is_replaced).copied()
        {
            own.remove(&old.member);
            restarts.push(*entry);
        }
        own.insert(entry.member, *entry);
    }
    for run in restarts.chunk_by(|one, next| next.at - one.at <= STALL_MS) {
        if run.len() >= 3 {
            group.remark(Unexplained, keys::UNEXPLAINED_RESTARTS, run);
        }
    }
}
