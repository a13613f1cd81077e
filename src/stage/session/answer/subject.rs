//! Names the actions in the past tense, and says where they have moved groups.

use orrery_model::base::cast::u64_of;
use orrery_model::base::messages::{Key, Message};
use orrery_scenario::{Flavor, variant_names};

use super::scope::{Extent, Scope};
use super::words::{brokers, clauses, count, groups, named, share};
use crate::{ActionKind, ConsumerChange, Outcome, Reason, Session, TopicChange, keys};

impl Session {
    /// What a conclusion is about.
    pub(super) fn subject(&self, scope: &Scope, outcome: &Outcome, flavor: Flavor) -> Message {
        let actions = match (self.restarted_brokers(scope), &scope.extent) {
            (Some(brokers), _) => count(keys::OUTCOME_ROLLING_RESTART, brokers),
            (_, Extent::Run(named)) if named.is_empty() => {
                let kinds = self.actions().iter().map(|action| &action.kind);
                let requests = kinds.filter(|kind| matches!(kind, ActionKind::Request { .. }));
                count(keys::OUTCOME_REQUESTS, requests.count())
            }
            _ => outcome.all_actions(flavor),
        };
        self.under_design(actions)
    }

    /// Adds the rules in which the design differs from kaas.
    pub(super) fn under_design(&self, actions: Message) -> Message {
        let design = self.design();
        let under = match design.has_proposal() {
            true => Message::new(keys::OUTCOME_UNDER_PROPOSAL),
            false => count(keys::OUTCOME_UNDER_VARIANT, design.changes().count()),
        };
        match variant_names(design).filter(|_| self.run(Flavor::Kaas).is_some()) {
            Some(names) => under.with("action", vec![actions]).with("rules", vec![names]),
            None => actions,
        }
    }
}

impl Outcome {
    /// The outcome of an action that has not been taken yet.
    #[must_use]
    pub fn forecast(&self, flavor: Flavor) -> Message {
        match self.unavailable {
            0 => count(keys::OUTCOME_WOULD_MOVE, self.moved).with("brokers", self.gainers(flavor)),
            groups => count(keys::OUTCOME_WOULD_FAIL, groups),
        }
    }

    /// The action in the past tense, unless it was skipped.
    pub(super) fn action_title(&self, flavor: Flavor) -> Message {
        match self.skipped {
            Some(_) => self.action.named_in(flavor).label(),
            None => self.past_tense(&self.action, flavor),
        }
    }

    fn all_actions(&self, flavor: Flavor) -> Message {
        match self.earlier.as_slice() {
            [] => self.action_title(flavor),
            [first] => clauses(self.past_tense(first, flavor), self.action_title(flavor)),
            [first, ..] => count(keys::OUTCOME_MORE_ACTIONS, self.earlier.len())
                .with("first", vec![self.past_tense(first, flavor)]),
        }
    }

    /// How many groups have moved, and where to.
    pub(super) fn placement(&self, flavor: Flavor) -> Option<Message> {
        let moved = |key| share(key, self.moved, self.groups);
        let is_pin = matches!(self.action, ActionKind::Pin { broker: Some(_), .. });
        Some(match self.destinations.len() {
            _ if self.skipped.is_some() => keys::OUTCOME_SKIPPED.into(),
            _ if self.action == ActionKind::Sweep => {
                count(keys::OUTCOME_STALE_REMAIN, self.stale_copies)
            }
            0 if self.unavailable > 0 => return None,
            0 => match self.no_move? {
                Reason::Pending | Reason::AwaitsRecompute | Reason::AwaitsRead => {
                    keys::OUTCOME_NOT_MOVED_YET.into()
                }
                _ => keys::OUTCOME_NOT_MOVED.into(),
            },
            1 if is_pin => moved(keys::OUTCOME_MOVED_COUNT),
            1 | 2 => moved(keys::OUTCOME_MOVED).with("brokers", self.gainers(flavor)),
            _ => moved(keys::OUTCOME_MOVED_COUNT),
        })
    }

    fn gainers(&self, flavor: Flavor) -> Vec<Message> {
        brokers(&Vec::from_iter(
            self.destinations.iter().map(|(id, _)| flavor.broker_name(id).into()),
        ))
    }

    pub(super) fn past_tense(&self, action: &ActionKind, flavor: Flavor) -> Message {
        match &action.named_in(flavor) {
            ActionKind::Kill(id) => named(keys::OUTCOME_KILL, id),
            ActionKind::Stop(id) => named(keys::OUTCOME_STOP, id),
            ActionKind::Start(id) => named(keys::OUTCOME_START, id),
            ActionKind::Drain(id) => named(keys::OUTCOME_DRAIN, id),
            ActionKind::MoveController(id) => named(keys::OUTCOME_CONTROLLER, id),
            ActionKind::RemoveBrokers(ids)
                if ids.len() <= 2 && ids.len() + self.brokers == self.brokers_before =>
            {
                Message::new(keys::OUTCOME_REMOVE_BROKERS).with("brokers", brokers(ids))
            }
            ActionKind::AddBrokers(_) | ActionKind::RemoveBrokers(_)
                if self.brokers != self.brokers_before =>
            {
                count(keys::OUTCOME_SCALE, self.brokers).with("before", u64_of(self.brokers_before))
            }
            ActionKind::AddGroups(0) => keys::OUTCOME_NO_NEW_GROUPS.into(),
            ActionKind::AddGroups(added) => count(keys::OUTCOME_ADD_GROUPS, *added),
            ActionKind::RemoveGroups(removed) => count(keys::OUTCOME_REMOVE_GROUPS, *removed),
            ActionKind::AddConsumers { group, count } => {
                named(keys::OUTCOME_ADD_CONSUMERS, group).with("count", u64_of(*count))
            }
            ActionKind::Consumer { id, change } => named(consumer_change(*change), id),
            ActionKind::Pin { groups: ids, broker } => match broker {
                Some(broker) => named(keys::OUTCOME_PIN, broker),
                None => keys::OUTCOME_UNPIN.into(),
            }
            .with("groups", groups(ids)),
            ActionKind::Topic(TopicChange::Create(name)) => named(keys::OUTCOME_CREATE_TOPIC, name),
            ActionKind::Topic(TopicChange::Expand(name)) => named(keys::OUTCOME_EXPAND_TOPIC, name),
            ActionKind::DeleteTopic(name) => named(keys::OUTCOME_DELETE_TOPIC, name),
            ActionKind::WriteAssignment => self.with_file(keys::OUTCOME_WRITE),
            ActionKind::Recompute => self.with_file(keys::OUTCOME_RECOMPUTE),
            ActionKind::Read(Some(id)) => named(keys::OUTCOME_READ_ONE, id),
            ActionKind::Read(None) => keys::OUTCOME_READ.into(),
            ActionKind::Sweep => keys::OUTCOME_SWEEP.into(),
            ActionKind::SetManual(true) => keys::OUTCOME_MANUAL.into(),
            ActionKind::SetManual(false) => keys::OUTCOME_AUTOMATIC.into(),
            other => other.label(),
        }
    }

    fn with_file(&self, key: Key) -> Message {
        let version = self.version.map(|version| format!(" v{version}"));
        Message::new(key).with("file", format!("assignment.json{}", version.unwrap_or_default()))
    }
}

const fn consumer_change(change: ConsumerChange) -> Key {
    match change {
        ConsumerChange::Stall => keys::OUTCOME_STALL,
        ConsumerChange::Freeze => keys::OUTCOME_FREEZE,
        ConsumerChange::Resume => keys::OUTCOME_RESUME,
        ConsumerChange::Crash => keys::OUTCOME_KILL,
        ConsumerChange::Close => keys::OUTCOME_STOP,
        ConsumerChange::Restart => keys::OUTCOME_RESTART,
        ConsumerChange::Commit => keys::OUTCOME_COMMIT,
        ConsumerChange::Subscribe => keys::OUTCOME_SUBSCRIBE,
    }
}
