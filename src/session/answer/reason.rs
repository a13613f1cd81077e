//! The sentences that explain an outcome.

use std::sync::Arc;

use orrery_analysis::ownership::TimerWait;
use orrery_model::base::duration;
use orrery_model::base::messages::Message;
use orrery_model::base::names::shown;
use orrery_model::kaas::assignment::Health;
use orrery_model::protocol::event::RejectionReason;
use orrery_scenario::Flavor;

use super::account::Account;
use super::harm::Harm;
use super::words::{brokers, count, counted, named, sentences};
use crate::{ActionKind, ConsumerStatus, Reason, Scene, SceneBroker, keys};

const INITIAL_DELAY: &str = "group.initial.rebalance.delay.ms";

impl Account {
    /// The sentences that could be the reason, the best first.
    pub(super) fn explanations(&self) -> Vec<Message> {
        let (outcome, scene) = (&self.outcome, self.run.scene());
        let harms = Harm::ALL
            .into_iter()
            .filter(|harm| self.harms.amount(*harm) > 0);
        let (lasting, passing): (Vec<_>, Vec<_>) = harms.partition(|harm| harm.is_lasting());
        let why = |harms: Vec<Harm>| harms.into_iter().map(move |harm| self.why(harm));
        let is_sweep = outcome.action == ActionKind::Sweep;
        let of_action = [
            self.empty_brokers(),
            self.rehash(),
            self.unpinned(),
            swept(scene).filter(|_| is_sweep),
            stale_copies(scene).filter(|_| is_sweep),
        ];
        let all = [outcome.skipped.clone()]
            .into_iter()
            .chain(why(lasting))
            .chain(of_action.into_iter().filter(|_| !self.is_series))
            .chain([self.conversion()])
            .chain(why(passing))
            .chain([self.no_move(), self.removals()])
            .chain(
                self.recovery()
                    .into_iter()
                    .filter(|_| self.harms.worst().is_none()),
            );
        let mut distinct = Vec::new();
        for sentence in all.flatten() {
            if !distinct.contains(&sentence) {
                distinct.push(sentence);
            }
        }
        distinct
    }

    /// The sentences that are never the reason.
    pub(super) fn remarks(&self) -> impl Iterator<Item = Message> {
        let scene = self.run.scene();
        let is_sweep = self.outcome.action == ActionKind::Sweep && !self.is_series;
        let memory = [swept(scene), stale_copies(scene)];
        let others = [self.election(), self.pins(), self.peak()];
        let is_harmed = self.harms.worst().is_some();
        let recovery = self.recovery().into_iter().filter(move |_| is_harmed);
        recovery
            .chain(memory.into_iter().filter(move |_| !is_sweep))
            .chain(others)
            .flatten()
    }

    /// How consumers have reacted. That explains no harm.
    fn recovery(&self) -> [Option<Message>; 2] {
        [self.progress(), self.carried_on()]
    }

    /// The cause of a harm.
    pub(super) fn why(&self, harm: Harm) -> Option<Message> {
        self.harms.reason(harm).or_else(|| match harm {
            Harm::NoCoordinator => self.no_move().or_else(|| unavailable(self.run.scene())),
            Harm::StillPaused => self.deserted_group(),
            Harm::Paused => self.pause(),
            _ => None,
        })
    }

    fn deserted_group(&self) -> Option<Message> {
        let is_running = |status: &ConsumerStatus| status.reading || status.is_rejoining();
        let mut groups = self.harms.disruption.as_ref()?.still_paused.iter();
        let group = groups.find(|group| !self.run.consumers(group).iter().any(is_running))?;
        Some(named(keys::OUTCOME_WHY_DESERTED, group))
    }

    /// What the longest pause waited for, for at least half of its time.
    fn pause(&self) -> Option<Message> {
        let pause = self.harms.disruption.as_ref()?.longest.as_ref()?;
        let ms = pause.time.end - pause.time.start;
        let wait = pause.longest_wait(self.run.simulation(), self.run.events());
        if wait.is_some_and(|(_, share)| share * 2 < ms) {
            return (self.outage_ms * 2 >= ms).then(|| keys::OUTCOME_WHY_NO_COORDINATOR.into());
        }
        let setting = wait.map(|(setting, _)| setting);
        let is_kaas_move =
            self.run.flavor() == Flavor::Kaas && (self.moves > 0 || self.outage_ms > 0);
        Some(match setting {
            None | Some(INITIAL_DELAY | TimerWait::COORDINATOR_MOVED) if is_kaas_move => {
                count(keys::OUTCOME_WHY_REJOIN_KAAS, self.moves)
            }
            Some(TimerWait::COORDINATOR_MOVED) => keys::OUTCOME_WHY_REJOIN.into(),
            Some(TimerWait::METADATA) => keys::OUTCOME_WHY_METADATA.into(),
            Some(INITIAL_DELAY) => keys::OUTCOME_WHY_INITIAL_DELAY.into(),
            Some("max.poll.interval.ms") => self
                .poll_timeout()
                .unwrap_or_else(|| keys::OUTCOME_WHY_POLL.into()),
            Some(setting) if setting.ends_with("session.timeout.ms") => {
                Message::new(keys::OUTCOME_WHY_SESSION).with("setting", setting)
            }
            Some(setting) => self.reconciliation().unwrap_or_else(|| {
                Message::new(keys::OUTCOME_WHY_HEARTBEAT).with("setting", setting)
            }),
            None => return None,
        })
    }

    fn poll_timeout(&self) -> Option<Message> {
        let (id, ms) = self.outcome.effects.poll_timeout.as_ref()?;
        let seconds = duration::exact_seconds((*ms).into());
        Some(named(keys::OUTCOME_POLL_TIMEOUT, id).with("seconds", seconds))
    }

    /// Why an added or started broker coordinates nothing.
    pub(super) fn empty_brokers(&self) -> Option<Message> {
        let (empty, reason) = (&self.outcome.empty_brokers, self.outcome.empty_reason?);
        let is_final = matches!(
            reason,
            Reason::Pinned(_) | Reason::SameHash | Reason::NoOffsetsPartitions
        );
        let why = self.reason(reason).filter(|_| is_final)?;
        Some(
            count(keys::OUTCOME_STAY_EMPTY, empty.len())
                .with("brokers", brokers(empty))
                .with("reason", vec![why]),
        )
    }

    /// Why no group moved, unless [`Self::empty_brokers`] says it.
    pub(super) fn no_move(&self) -> Option<Message> {
        let is_told =
            self.is_series || self.empty_brokers().is_some() || self.harms.switched_off.is_some();
        self.reason(self.outcome.no_move.filter(|_| !is_told)?)
    }

    fn reason(&self, reason: Reason) -> Option<Message> {
        let scene = self.run.scene();
        Some(match reason {
            Reason::Pending => keys::OUTCOME_PENDING.into(),
            Reason::NoGroups => keys::OUTCOME_NO_GROUPS.into(),
            Reason::NoLiveBroker => keys::OUTCOME_NO_LIVE_BROKER.into(),
            Reason::BrokerHadNoGroups => keys::OUTCOME_HAD_NO_GROUPS.into(),
            Reason::Pinned(pinned) if pinned > 1 && pinned == scene.groups.len() => {
                count(keys::OUTCOME_ALL_PINNED, pinned)
            }
            Reason::Pinned(pinned) => count(keys::OUTCOME_PINNED, pinned),
            Reason::SameHash => keys::OUTCOME_SAME_HASH.into(),
            Reason::NoOffsetsPartitions => keys::OUTCOME_NO_OFFSETS_PARTITIONS.into(),
            Reason::OutOfSync => keys::OUTCOME_OUT_OF_SYNC.into(),
            Reason::AwaitsRecompute => keys::OUTCOME_AWAITS_RECOMPUTE.into(),
            Reason::AwaitsRead => count(keys::OUTCOME_AWAITS_READ, scene.pending_moves),
            Reason::Ignored(RejectionReason::Missing | RejectionReason::Unreadable) => {
                keys::OUTCOME_UNREADABLE.into()
            }
            Reason::Ignored(RejectionReason::StaleEpoch) => keys::OUTCOME_STALE_EPOCH.into(),
            Reason::Ignored(RejectionReason::NotNewer) => keys::OUTCOME_NOT_NEWER.into(),
            Reason::Unchanged => unavailable(scene)
                .or_else(|| scene.why_unchanged())
                .or_else(|| stale_copies(scene))
                .unwrap_or_else(|| {
                    Message::new(keys::OUTCOME_UNCHANGED).with("system", self.run.flavor().as_str())
                }),
        })
    }

    /// Why adding brokers moved groups, and which brokers that left empty.
    fn rehash(&self) -> Option<Message> {
        let effects = &self.outcome.effects;
        let over = effects.rehashed_over?;
        let cause = match effects.pins_added > 0 && over < self.outcome.brokers {
            true => count(keys::OUTCOME_REHASHED_EARLY, over),
            false => keys::OUTCOME_REHASHED.into(),
        };
        let emptied = ids(self.run.scene(), |broker| {
            broker.lost > 0 && broker.groups.is_empty()
        });
        let emptied = (!emptied.is_empty())
            .then(|| Message::new(keys::OUTCOME_EMPTIED).with("brokers", brokers(&emptied)));
        sentences([Some(cause), emptied])
    }

    /// Why a group moved when its pin was removed.
    fn unpinned(&self) -> Option<Message> {
        let ActionKind::Pin {
            groups,
            broker: None,
        } = &self.outcome.action
        else {
            return None;
        };
        let group = self.run.scene().group(groups.first()?)?;
        Some(
            named(keys::OUTCOME_UNPINNED, &group.id)
                .with("previous", shown(group.moved_from.as_ref()?))
                .with("coordinator", shown(group.coordinator.as_ref()?)),
        )
    }

    fn conversion(&self) -> Option<Message> {
        let (group, to) = self.outcome.effects.converted.as_ref()?;
        Some(named(keys::OUTCOME_CONVERTED, group).with("type", *to))
    }

    fn reconciliation(&self) -> Option<Message> {
        Some(count(
            keys::OUTCOME_REVOKED,
            self.outcome.effects.revoked_partitions?,
        ))
    }

    /// Why members were removed, as far as that is known.
    fn removals(&self) -> Option<Message> {
        let removed = self.outcome.consumers.removed;
        self.poll_timeout()
            .or_else(|| match self.outcome.effects.expired_sessions == removed {
                true => counted(keys::OUTCOME_EXPIRED, removed),
                false => counted(keys::OUTCOME_REMOVED, removed),
            })
    }

    /// How far the consumers have come with their rebalance.
    pub(super) fn progress(&self) -> Option<Message> {
        let counts = &self.outcome.consumers;
        let (joining, joined) = match self.outcome.action {
            ActionKind::AddGroups(_) | ActionKind::AddConsumers { .. } => {
                (keys::OUTCOME_JOINING, keys::OUTCOME_JOINED)
            }
            _ => (keys::OUTCOME_REJOINING, keys::OUTCOME_REJOINED),
        };
        counted(joining, counts.rejoining)
            .or_else(|| counted(keys::OUTCOME_RECONCILING, self.outcome.reconciling))
            .or_else(|| self.reconciliation())
            .or_else(|| counted(joined, counts.rejoined))
    }

    pub(super) fn carried_on(&self) -> Option<Message> {
        let counts = &self.outcome.consumers;
        counted(keys::OUTCOME_CARRIED_ON, counts.carried_on).filter(|_| counts.rejoining == 0)
    }

    pub(super) fn election(&self) -> Option<Message> {
        let ms = self
            .outcome
            .effects
            .election_ms
            .filter(|_| !self.is_series)?;
        Some(Message::new(keys::OUTCOME_ELECTION).with("seconds", duration::tenths(ms)))
    }

    /// The pins that the controller changed without being asked to, and those that it did not add.
    fn pins(&self) -> Option<Message> {
        let (effects, scene) = (&self.outcome.effects, self.run.scene());
        let is_failover = match self.outcome.action {
            _ if self.is_series || !self.outcome.finished => return None,
            ActionKind::Kill(_) | ActionKind::Stop(_) => self.run.flavor() == Flavor::Kaas,
            ActionKind::Drain(_) | ActionKind::Topic(_) => false,
            _ => return None,
        };
        let unpinned = scene
            .groups
            .iter()
            .filter(|group| group.moved && !group.pinned);
        sentences([
            counted(keys::OUTCOME_PINS_REMOVED, effects.pins_removed),
            counted(keys::OUTCOME_PINS_ADDED, effects.pins_added),
            counted(keys::OUTCOME_NO_PIN, unpinned.count()).filter(|_| is_failover),
        ])
    }

    fn peak(&self) -> Option<Message> {
        let (broker, groups) = self.restart.as_ref()?.peak.as_ref()?;
        Some(count(keys::RESTART_PEAK, *groups).with("broker", shown(broker)))
    }
}

impl Scene {
    /// Why groups stay on a running broker that the loaded assignment marks as dead or draining.
    #[doc(hidden)]
    #[must_use]
    pub fn why_unchanged(&self) -> Option<Message> {
        let broker = self.brokers.iter().find(|broker| {
            broker.pinned > 0
                && broker.health == Health::Alive
                && broker.listed.is_some_and(|listed| listed != Health::Alive)
        })?;
        Some(count(keys::OUTCOME_PIN_HOLDS, broker.pinned).with("broker", shown(&broker.id)))
    }
}

/// Why the first two groups without a live coordinator have none.
pub(super) fn unavailable(scene: &Scene) -> Option<Message> {
    sentences(scene.unavailable().take(2).map(|group| {
        let on = |key, id: &str| Message::new(key).with("broker", shown(id));
        let sentence = match &group.coordinator {
            None => keys::OUTCOME_UNPLACED.into(),
            Some(id) if scene.broker(id).is_some() => on(keys::OUTCOME_ON_DEAD, id),
            Some(id) => on(keys::OUTCOME_ON_UNKNOWN, id),
        };
        Some(sentence.with("group", shown(&group.id)))
    }))
}

fn swept(scene: &Scene) -> Option<Message> {
    let total = scene.brokers.iter().map(|broker| broker.swept.len()).sum();
    let sweepers = ids(scene, |broker| !broker.swept.is_empty());
    Some(counted(keys::OUTCOME_SWEPT, total)?.with("brokers", brokers(&sweepers)))
}

fn stale_copies(scene: &Scene) -> Option<Message> {
    let holders = ids(scene, |broker| !broker.stale.is_empty());
    Some(counted(keys::OUTCOME_STALE, scene.stale_copies)?.with("brokers", brokers(&holders)))
}

fn ids(scene: &Scene, is: impl Fn(&SceneBroker) -> bool) -> Vec<Arc<str>> {
    let brokers = scene.brokers.iter().filter(|broker| is(broker));
    brokers.map(|broker| broker.id.clone()).collect()
}
