//! The sentences that describe an action's outcome.

use std::sync::Arc;

use orrery::base::duration;
use orrery::protocol::event::RejectionReason;
use orrery::protocol::rules::Rules;
use orrery::scenario::Flavor;
use orrery::session::{
    ActionKind, ConsumerChange, Difference, Milestone, Outcome, Reason, Run, Scene,
};

use super::{effects, protocol};
use crate::app::document::{Document, action_label};
use crate::app::messages::{Key, Locale, Say, keys, locale, say, t, tell};
use crate::app::names;

/// For example "kaas-1 crashed: 4 of 10 groups moved to kaas-2".
pub fn title(outcome: &Outcome) -> String {
    match effect(outcome) {
        Some(effect) => say(keys::HEADLINE_TITLE)
            .arg("action", action(outcome))
            .arg("effect", effect)
            .text(),
        None => action(outcome),
    }
}

/// The title and the details at the end of a rolling restart.
pub fn rolling_restart(document: &Document) -> Option<(String, String)> {
    let costs = document
        .runs()
        .iter()
        .map(|run| Some((run.flavor(), document.restart_cost(run.flavor())?)));
    let costs = costs.collect::<Option<Vec<_>>>()?;
    let title = say(keys::HEADLINE_ROLLING_RESTART).count("count", costs.first()?.1.brokers);
    let warning = document
        .run(Flavor::Kaas)
        .map(|_| t(keys::HEADLINE_RESTART_OFFSETS));
    let pace = costs[0]
        .1
        .has_default_pace
        .then(|| t(keys::HEADLINE_RESTART_ASSUMPTION));
    Some(match costs.as_slice() {
        [(_, kaas), (_, kafka)] => {
            let moves = say(keys::HEADLINE_RESTART_MOVES)
                .count("kaas", kaas.moves)
                .count("kafka", kafka.moves);
            let title = say(keys::HEADLINE_TITLE)
                .arg("action", title.text())
                .arg("effect", moves.text());
            (title.text(), sentences([pace, warning]))
        }
        _ => (
            title.text(),
            sentences([Some(tell(&costs[0].1.summary())), warning, pace]),
        ),
    })
}

/// The outcome in one system, where both are shown.
pub fn system_summary(document: &Document, run: &Run, outcome: &Outcome) -> String {
    if let Some(cost) = document.restart_cost(run.flavor()) {
        return tell(&cost.summary());
    }
    let effect =
        effect(outcome).map(|effect| say(keys::HEADLINE_SENTENCE).arg("text", effect).text());
    sentences([
        effect,
        cause(run, outcome),
        effects::election(outcome),
        consumers(outcome),
        effects::offsets_warning(outcome),
    ])
}

/// The outcome of an action that has not been taken yet.
pub fn forecast(outcome: &Outcome) -> String {
    if outcome.unavailable > 0 {
        return say(keys::HEADLINE_WOULD_FAIL)
            .count("count", outcome.unavailable)
            .text();
    }
    say(keys::HEADLINE_WOULD_MOVE)
        .count("count", outcome.moved)
        .arg("brokers", destinations(outcome))
        .text()
}

/// The action in the past tense, unless it was skipped.
pub fn action_title(outcome: &Outcome) -> String {
    match outcome.skipped {
        Some(_) => action_label(&outcome.action),
        None => past_tense(&outcome.action, outcome),
    }
}

/// The same after the actions that it overlaps.
pub fn action(outcome: &Outcome) -> String {
    let last = action_title(outcome);
    let (sentence, first) = match outcome.earlier.as_slice() {
        [] => return last,
        [first] => (say(keys::HEADLINE_TWO_ACTIONS).arg("second", last), first),
        [first, ..] => (
            say(keys::HEADLINE_MORE_ACTIONS).count("count", outcome.earlier.len()),
            first,
        ),
    };
    sentence.arg("first", past_tense(first, outcome)).text()
}

fn past_tense(action: &ActionKind, outcome: &Outcome) -> String {
    let named = |key, id: &str| say(key).name("name", id);
    let sentence = match action {
        ActionKind::Kill(id) => named(keys::HEADLINE_KILL, id),
        ActionKind::Stop(id) => named(keys::HEADLINE_STOP, id),
        ActionKind::Start(id) => named(keys::HEADLINE_START, id),
        ActionKind::Drain(id) => named(keys::HEADLINE_DRAIN, id),
        ActionKind::MoveController(id) => named(keys::HEADLINE_CONTROLLER, id),
        ActionKind::RemoveBrokers(ids)
            if ids.len() <= 2 && ids.len() + outcome.brokers == outcome.brokers_before =>
        {
            say(keys::HEADLINE_REMOVE_BROKERS)
                .arg("brokers", list(ids, keys::HEADLINE_BROKER_COUNT))
        }
        ActionKind::AddBrokers(_) | ActionKind::RemoveBrokers(_)
            if outcome.brokers != outcome.brokers_before =>
        {
            say(keys::HEADLINE_SCALE)
                .count("before", outcome.brokers_before)
                .count("count", outcome.brokers)
        }
        ActionKind::AddGroups(0) => say(keys::HEADLINE_NO_NEW_GROUPS),
        ActionKind::AddGroups(count) => say(keys::HEADLINE_ADD_GROUPS).count("count", *count),
        ActionKind::RemoveGroups(count) => say(keys::HEADLINE_REMOVE_GROUPS).count("count", *count),
        ActionKind::AddConsumers { group, count } => {
            named(keys::HEADLINE_ADD_CONSUMERS, group).count("count", *count)
        }
        ActionKind::Consumer { id, change } => named(consumer_change(change), id),
        ActionKind::Pin {
            groups,
            broker: Some(id),
        } => named(keys::HEADLINE_PIN, id).arg("groups", list(groups, keys::CLUSTER_GROUP_COUNT)),
        ActionKind::Pin {
            groups,
            broker: None,
        } => say(keys::HEADLINE_UNPIN).arg("groups", list(groups, keys::CLUSTER_GROUP_COUNT)),
        ActionKind::Topic(name) if outcome.created_topic => {
            named(keys::HEADLINE_CREATE_TOPIC, name)
        }
        ActionKind::Topic(name) => named(keys::HEADLINE_EXPAND_TOPIC, name),
        ActionKind::DeleteTopic(name) => named(keys::HEADLINE_DELETE_TOPIC, name),
        ActionKind::WriteAssignment => with_file(keys::HEADLINE_WRITE, outcome),
        ActionKind::Recompute => with_file(keys::HEADLINE_RECOMPUTE, outcome),
        ActionKind::Read(Some(id)) => named(keys::HEADLINE_READ_ONE, id),
        ActionKind::Read(None) => say(keys::HEADLINE_READ),
        ActionKind::Sweep => say(keys::HEADLINE_SWEEP),
        ActionKind::SetManual(true) => say(keys::HEADLINE_MANUAL),
        ActionKind::SetManual(false) => say(keys::HEADLINE_AUTOMATIC),
        other => return action_label(other),
    };
    sentence.text()
}

fn with_file(key: Key, outcome: &Outcome) -> Say {
    let version = outcome
        .version
        .map(|version| format!(" v{version}"))
        .unwrap_or_default();
    say(key).arg("file", format!("assignment.json{version}"))
}

fn consumer_change(change: &ConsumerChange) -> Key {
    match change {
        ConsumerChange::Stall => keys::HEADLINE_STALL,
        ConsumerChange::Freeze => keys::HEADLINE_FREEZE,
        ConsumerChange::Resume => keys::HEADLINE_RESUME,
        ConsumerChange::Crash => keys::HEADLINE_KILL,
        ConsumerChange::Close => keys::HEADLINE_STOP,
        ConsumerChange::Restart => keys::HEADLINE_RESTART,
        ConsumerChange::Commit => keys::HEADLINE_COMMIT,
        ConsumerChange::Subscribe => keys::HEADLINE_SUBSCRIBE,
    }
}

fn effect(outcome: &Outcome) -> Option<String> {
    let share = |key, count: usize| {
        say(key)
            .count("count", count)
            .count("total", outcome.groups)
    };
    let is_pin = matches!(
        outcome.action,
        ActionKind::Pin {
            broker: Some(_),
            ..
        }
    );
    let effect = if outcome.skipped.is_some() {
        say(keys::HEADLINE_SKIPPED)
    } else if let count @ 1.. = outcome.effects.failed_consumers.len()
        && outcome.moved == 0
    {
        say(keys::PROTOCOL_REJECTED).count("count", count)
    } else if matches!(outcome.action, ActionKind::Sweep) {
        say(keys::HEADLINE_STALE_REMAIN).count("count", outcome.stale_copies)
    } else if outcome.destinations.len() > 2 || (is_pin && outcome.destinations.len() == 1) {
        share(keys::HEADLINE_MOVED_COUNT, outcome.moved)
    } else if !outcome.destinations.is_empty() {
        share(keys::HEADLINE_MOVED, outcome.moved).arg("brokers", destinations(outcome))
    } else if outcome.unavailable > 0 {
        share(keys::HEADLINE_UNAVAILABLE, outcome.unavailable)
    } else {
        match outcome.no_move.as_ref()? {
            Reason::Pending | Reason::AwaitsRecompute | Reason::AwaitsRead => {
                say(keys::HEADLINE_NOT_MOVED_YET)
            }
            _ => say(keys::HEADLINE_NOT_MOVED),
        }
    };
    Some(effect.text())
}

/// The line under the title.
pub fn details(document: &Document, run: &Run, outcome: &Outcome) -> String {
    let is_partial = !outcome.destinations.is_empty() && outcome.unavailable > 0;
    let unavailable = is_partial.then(|| {
        say(keys::HEADLINE_STILL_UNAVAILABLE)
            .count("count", outcome.unavailable)
            .text()
    });
    sentences([
        effects::rehash(run.scene(), outcome),
        effects::swept(run.scene()).filter(|_| outcome.action == ActionKind::Sweep),
        cause(run, outcome),
        unavailable,
        consumers(outcome),
        effects::swept(run.scene()).filter(|_| outcome.action != ActionKind::Sweep),
        stale_copies(run.scene()),
        remark(document, run.flavor(), outcome),
        effects::offsets_warning(outcome),
        effects::election(outcome),
        effects::pins(outcome),
    ])
}

/// The title and the sentences of a walkthrough's step, most important first.
pub fn caption(run: &Run, outcome: &Outcome) -> (String, Vec<String>) {
    let rules = run.playback().scenario().head.setup.rules;
    let parts = [
        effects::offsets_warning(outcome),
        effects::offsets_kept(run.flavor(), rules, outcome).filter(|_| is_failover(outcome)),
        effects::rehash(run.scene(), outcome),
        effects::swept(run.scene()),
        cause(run, outcome),
        consumers(outcome),
        stale_copies(run.scene()),
        effects::pins(outcome),
    ];
    (title(outcome), parts.into_iter().flatten().collect())
}

/// Why the action was skipped, moved no group or left a broker empty.
fn cause(run: &Run, outcome: &Outcome) -> Option<String> {
    if let Some(message) = &outcome.skipped {
        return Some(tell(message));
    }
    let empty = &outcome.empty_brokers;
    match &outcome.empty_reason {
        Some(why @ (Reason::Pinned(_) | Reason::SameHash | Reason::NoOffsetsPartitions)) => {
            let brokers = say(keys::HEADLINE_STAY_EMPTY)
                .arg("brokers", list(empty, keys::HEADLINE_BROKER_COUNT))
                .count("count", empty.len());
            Some(sentences([Some(brokers.text()), reason(run, why)]))
        }
        _ => reason(run, outcome.no_move.as_ref()?),
    }
}

fn reason(run: &Run, reason: &Reason) -> Option<String> {
    let scene = run.scene();
    let sentence = match reason {
        Reason::Pending => say(keys::HEADLINE_PENDING),
        Reason::NoGroups => say(keys::HEADLINE_NO_GROUPS),
        Reason::NoLiveBroker => say(keys::HEADLINE_NO_LIVE_BROKER),
        Reason::BrokerHadNoGroups => say(keys::HEADLINE_HAD_NO_GROUPS),
        Reason::Pinned(count) if *count > 1 && *count == scene.groups.len() => {
            say(keys::HEADLINE_ALL_PINNED).count("count", *count)
        }
        Reason::Pinned(count) => say(keys::HEADLINE_PINNED).count("count", *count),
        Reason::SameHash => say(keys::HEADLINE_SAME_HASH),
        Reason::NoOffsetsPartitions => say(keys::HEADLINE_NO_OFFSETS_PARTITIONS),
        Reason::OutOfSync => say(keys::HEADLINE_OUT_OF_SYNC),
        Reason::AwaitsRecompute => say(keys::HEADLINE_AWAITS_RECOMPUTE),
        Reason::AwaitsRead => say(keys::HEADLINE_AWAITS_READ).count("count", scene.pending_moves),
        Reason::Ignored(RejectionReason::Missing | RejectionReason::Unreadable) => {
            say(keys::HEADLINE_UNREADABLE)
        }
        Reason::Ignored(RejectionReason::StaleEpoch) => say(keys::HEADLINE_STALE_EPOCH),
        Reason::Ignored(RejectionReason::NotNewer) => say(keys::HEADLINE_NOT_NEWER),
        Reason::Unchanged if scene.unavailable().next().is_some() => {
            return Some(effects::unavailable(scene));
        }
        Reason::Unchanged if scene.stale_copies > 0 => return None,
        Reason::Unchanged => say(keys::HEADLINE_UNCHANGED),
    };
    Some(sentence.text())
}

fn consumers(outcome: &Outcome) -> Option<String> {
    let counts = &outcome.consumers;
    let are_new = matches!(
        outcome.action,
        ActionKind::AddGroups(_) | ActionKind::AddConsumers { .. }
    );
    let (joining, joined) = match are_new {
        true => (keys::HEADLINE_JOINING, keys::HEADLINE_JOINED),
        false => (keys::HEADLINE_REJOINING, keys::HEADLINE_REJOINED),
    };
    let text = sentences([
        protocol::failures(&outcome.effects),
        protocol::conversion(&outcome.effects),
        effects::removals(outcome),
        counted(joining, counts.rejoining)
            .or_else(|| counted(keys::PROTOCOL_RECONCILING, outcome.reconciling))
            .or_else(|| protocol::reconciliation(&outcome.effects))
            .or_else(|| counted(joined, counts.rejoined)),
        counted(keys::HEADLINE_CARRIED_ON, counts.carried_on).filter(|_| counts.rejoining == 0),
    ]);
    (!text.is_empty()).then_some(text)
}

fn stale_copies(scene: &Scene) -> Option<String> {
    let holders = scene
        .brokers
        .iter()
        .filter(|broker| !broker.stale.is_empty());
    let holders: Vec<_> = holders.map(|broker| broker.id.clone()).collect();
    (!holders.is_empty()).then(|| {
        say(keys::HEADLINE_STALE)
            .count("count", scene.stale_copies)
            .arg("brokers", list(&holders, keys::HEADLINE_BROKER_COUNT))
            .text()
    })
}

fn is_failover(outcome: &Outcome) -> bool {
    matches!(outcome.action, ActionKind::Kill(_) | ActionKind::Stop(_))
        && !outcome.destinations.is_empty()
}

/// What the user is likely to ask next.
fn remark(document: &Document, flavor: Flavor, outcome: &Outcome) -> Option<String> {
    let has_variants = document.rules() != Rules::default();
    let key = match outcome.action {
        _ if protocol::is_unsupported(&outcome.effects) => return None,
        ActionKind::AddGroups(_) if !super::has_later_actions(document) => keys::HEADLINE_HINT,
        ActionKind::SetManual(true) => keys::HEADLINE_MANUAL_HINT,
        ActionKind::Sweep if outcome.stale_copies > 0 && has_variants => {
            keys::HEADLINE_VARIANT_HINT
        }
        _ if is_failover(outcome) => {
            return effects::offsets_kept(flavor, document.rules(), outcome);
        }
        _ => return None,
    };
    Some(t(key))
}

pub fn difference(difference: &Difference) -> String {
    let event = match difference.milestone {
        Milestone::Unsupported => return t(keys::PROTOCOL_UNSUPPORTED),
        Milestone::GroupsMoved => t(keys::HEADLINE_MILESTONE_MOVED),
        Milestone::Rebalance => t(keys::HEADLINE_MILESTONE_REBALANCE),
        Milestone::MemberRemoved => t(keys::HEADLINE_MILESTONE_REMOVED),
        Milestone::ConsumersReading => t(keys::HEADLINE_MILESTONE_READING),
        Milestone::ErrorResponse(error) => say(keys::HEADLINE_MILESTONE_ERROR)
            .arg("error", error)
            .text(),
    };
    let only_in = |flavor: Flavor| {
        say(keys::HEADLINE_ONLY_IN)
            .arg("system", flavor.name())
            .arg("other", flavor.other().name())
    };
    let sentence = match (difference.kaas, difference.kafka) {
        (Some(kaas), Some(kafka)) => say(keys::HEADLINE_TIMES)
            .arg("kaas", duration::tenths(kaas))
            .arg("kafka", duration::tenths(kafka)),
        (Some(_), None) => only_in(Flavor::Kaas),
        (None, _) => only_in(Flavor::Kafka),
    };
    let next = difference.next.as_deref().map(|next| {
        say(keys::HEADLINE_NEXT_DIFFERENCE)
            .arg("text", self::difference(next))
            .text()
    });
    sentences([Some(sentence.arg("event", event).text()), next])
}

/// The message, unless the count is zero.
pub fn counted(key: Key, count: usize) -> Option<String> {
    (count > 0).then(|| say(key).count("count", count).text())
}

fn destinations(outcome: &Outcome) -> String {
    let brokers: Vec<_> = outcome
        .destinations
        .iter()
        .map(|(id, _)| id.clone())
        .collect();
    list(&brokers, keys::HEADLINE_BROKER_COUNT)
}

/// Names one or two ids, and counts more with the message `counted`.
pub fn list(ids: &[Arc<str>], counted: Key) -> String {
    match ids {
        [id] => names::shown(id),
        [first, second] => say(keys::HEADLINE_PAIR)
            .name("first", first)
            .name("second", second)
            .text(),
        _ => say(counted).count("count", ids.len()).text(),
    }
}

pub fn sentences(parts: impl IntoIterator<Item = Option<String>>) -> String {
    let separator = if locale() == Locale::Chinese { "" } else { " " };
    parts
        .into_iter()
        .flatten()
        .filter(|part| !part.is_empty())
        .collect::<Vec<_>>()
        .join(separator)
}
