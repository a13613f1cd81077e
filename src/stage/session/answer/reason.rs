//! Selects the facts that explain an outcome.

use orrery_model::base::cast::usize_of;
use orrery_model::sim::Simulation;
use std::sync::Arc;

use orrery_model::base::messages::Message;
use orrery_model::client::OffsetReset;
use orrery_model::kaas::assignment::Health;
use orrery_model::protocol::event::{Cause, EventKind};
use orrery_scenario::Flavor;

use super::chain::{Chain, commits, overruns};
use super::explanation::{Explanation, Fault, Move, Origin, Reaction, Wait};
use super::push_new;
use super::run_summary::RunSummary;
use crate::{ActionKind, Decider, Reason, Scene, SceneBroker};
use orrery_measure::answer::Metric;
use orrery_model::base::collect::Collect;

impl RunSummary {
    /// The best explanation, and the others for the notes. A skipped action has no best one,
    /// because its error is the reason.
    pub(super) fn explain(&self) -> (Option<Explanation>, Vec<Explanation>) {
        let scene = self.run.scene();
        let worst = self.harms.worst();
        let lesser = self.harms.harms().skip(1);
        // The cause of a lesser harm does not explain the conclusion, but a default that decides
        // the number of repeats must be seen with it.
        let mut remarks = Vec::from_iter(lesser.map(|harm| self.why(harm)));
        let mut cause = worst.and_then(|harm| self.why(harm));
        if cause.is_none()
            && let Some(Err(origins)) = worst.and_then(|harm| self.why_paused(harm))
            && origins.len() > 1
        {
            remarks.insert(0, Some(Explanation::Incidents(origins)));
        }
        let first = cause.as_ref().map(Explanation::first);
        let addition = match first {
            Some(Explanation::Waited(..) | Explanation::Startup) => remarks
                .pop_if(|last| matches!(last, Some(Explanation::NoAutoCommit(_))))
                .flatten()
                .or_else(|| self.expiry_in_pause()),
            // Offsets expire only while no member wants their partitions, which explains the pause too.
            None if worst == Some(Metric::Interrupted) => self.expiry_in_pause(),
            _ => None,
        };
        let handover = match first {
            Some(Explanation::Waited(_, Wait::Heartbeat { .. })) => self.reconciliation(),
            _ if worst.is_none() => self.eager_rebalance(),
            _ => None,
        };
        let change = self.conversion().or(handover).filter(|_| !self.is_series || worst.is_none());
        let addition = addition.or(change);
        cause = cause.into_iter().chain(addition.clone()).reduce(Explanation::and);
        // Candidates for the reason are in order of preference. A remark is never the reason.
        let mut candidates =
            vec![cause.take_if(|_| {
                worst.is_some_and(|harm| harm.is_lasting() || harm == Metric::NoBroker)
            })];
        let mut failover = self.slow_failover();
        remarks.push(self.election().filter(|_| failover.is_none()));
        // A slow failover does not explain a harm that has another origin.
        let follows_failover = matches!(
            cause.as_ref().map(Explanation::first),
            Some(Explanation::Waited(
                Origin { fault: Fault::Move | Fault::Outage | Fault::Restart, .. },
                _
            ))
        );
        remarks.push(failover.take_if(|_| {
            worst.is_some_and(|harm| !harm.is_lasting() && harm != Metric::NoBroker)
                && !follows_failover
        }));
        // The cards say where one action's groups come from, and in a rolling restart they leave every broker.
        if let Some(Explanation::Waited(origin, Wait::Rebuild)) = &mut cause
            && origin.fault == Fault::Move
            && (!self.is_series || self.is_restart)
        {
            origin.names.clear();
        }
        if !self.is_series {
            // Why groups have moved comes first, and then briefly why that has paused them.
            let is_rebuilt = matches!(
                cause,
                Some(Explanation::Waited(Origin { fault: Fault::Move, .. }, Wait::Rebuild))
            );
            // An election or another cause of a pause is more important than where groups have gone.
            let is_plain =
                (is_rebuilt || cause.is_none() && worst.is_none()) && self.election().is_none();
            let placed = || self.unpinned().or_else(|| self.placed()).filter(|_| is_plain);
            let rehash = self.rehash().or_else(|| self.shrunk()).or_else(placed);
            let rehash = rehash.map(|why| match cause.take_if(|_| is_rebuilt) {
                Some(_) => why.and(Explanation::MovesRebalance),
                None => why,
            });
            candidates.extend([self.empty_brokers(), rehash, self.unpinned()]);
        }
        let memory = [swept(scene), stale_copies(scene)];
        if self.outcome.action == ActionKind::Sweep && !self.is_series {
            candidates.extend(memory);
        } else {
            remarks.splice(..0, memory);
        }
        candidates.push(failover.into_iter().chain(cause).reduce(Explanation::and));
        // Neither groups that stay nor the way in which consumers have recovered explain a harm.
        let recovery = [self.no_move(), self.removals(), self.progress(), self.carried_on()];
        if worst.is_none() {
            candidates.extend(recovery);
        } else {
            remarks.splice(..0, recovery);
        }

        let mut notes = Vec::new();
        for candidate in candidates.into_iter().flatten() {
            push_new(&mut notes, candidate);
        }
        let is_applied = self.outcome.skipped.is_none();
        let reason = notes.first().filter(|_| is_applied).cloned();
        for remark in remarks.into_iter().flatten() {
            push_new(&mut notes, remark);
        }
        notes.retain(|note| Some(note) != reason.as_ref() && Some(note) != addition.as_ref());
        // An edit of assignment.json ends with the sweep.
        let is_edit =
            matches!(self.outcome.action, ActionKind::Pin { .. } | ActionKind::WriteAssignment);
        match (reason, swept(scene).filter(|_| is_edit && !self.is_series)) {
            (reason, Some(sweep)) => {
                notes.retain(|note| *note != sweep);
                (reason.into_iter().chain([sweep]).reduce(Explanation::and), notes)
            }
            (reason, None) => (reason, notes),
        }
    }

    /// The cause of a harm.
    pub(super) fn why(&self, harm: Metric) -> Option<Explanation> {
        let disruption = self.harms.disruption.as_ref();
        let general = self.harms.reason(harm);
        if harm == Metric::FailedConsumers {
            return general.into_iter().chain(self.failure()).reduce(Explanation::and);
        }
        general.or_else(|| match harm {
            Metric::UnservedGroups => (self.no_move())
                .filter(|why| *why != Explanation::BrokerHadNoGroups)
                .or_else(|| unavailable(self.run.scene())),
            Metric::Skipped => {
                let group = disruption?.skipping.first()?;
                self.unstorable_id(group).or_else(|| self.reset_to_end(group)).or_else(|| {
                    Chain::of(&self.run, group).explain_reset(self.start.., &[OffsetReset::Latest])
                })
            }
            Metric::UnconsumedPartitions | Metric::Interrupted => self.why_paused(harm)?.ok(),
            Metric::Repeated => match disruption?.rewind.as_ref()? {
                rewind if self.harms.lost.contains(&rewind.group) => {
                    Some(Explanation::OffsetsOverwritten)
                }
                rewind => {
                    Chain::of(&self.run, &rewind.group).explain_rewind(rewind, self.run.events())
                }
            },
            _ => None,
        })
    }

    pub(super) fn why_paused(&self, harm: Metric) -> Option<Result<Explanation, Vec<Origin>>> {
        let disruption = self.harms.disruption.as_ref()?;
        let pause = match harm {
            Metric::UnconsumedPartitions => disruption.open.as_ref()?,
            Metric::Interrupted => disruption.longest.as_ref()?,
            _ => return None,
        };
        Some(Chain::of(&self.run, &pause.group).explain_pause(&pause.time, harm.is_lasting()))
    }

    /// What has caused the error of the first consumer that one has stopped.
    fn failure(&self) -> Option<Explanation> {
        let (id, _) = self.harms.stopped.first()?;
        let settings = self.run.simulation().clients().get(id)?.settings();
        Chain::of(&self.run, &settings.group).explain_failure(id)
    }

    /// That the consumers which ended the longest pause found their offsets expired.
    fn expiry_in_pause(&self) -> Option<Explanation> {
        let pause = self.harms.disruption.as_ref()?.longest.as_ref()?;
        let policies = [OffsetReset::Earliest, OffsetReset::Latest];
        Chain::of(&self.run, &pause.group)
            .explain_reset(pause.time.start..=pause.time.end, &policies)
    }

    /// What an eager rebalance has revoked, if it has taken place in only one group.
    fn eager_rebalance(&self) -> Option<Explanation> {
        let mut revocations = self.run.recent_events().iter().filter(|event| {
            matches!(event.what, EventKind::PartitionsGivenUp { .. })
                && event.because == Cause::Join
        });
        let first = revocations.next().filter(|_| self.is_measured)?;
        if revocations.any(|other| other.group != first.group) {
            return None;
        }
        let time = first.at..self.run.simulation().now();
        let eager = Chain::of(&self.run, first.group.as_ref()?).eager_rebalance(&time);
        eager.map(Explanation::Eager)
    }

    /// Why a group whose commits were only in memory has skipped records, if a coordinator has since created it anew.
    fn unstorable_id(&self, group: &Arc<str>) -> Option<Explanation> {
        let events = self.run.events().iter();
        let mut since_commit = events
            .filter(|event| event.group.as_ref() == Some(group))
            .skip_while(|event| event.what != EventKind::OffsetsUnstorable);
        since_commit
            .any(|event| event.what == EventKind::GroupCreated && event.at >= self.start)
            .then(|| Explanation::UnstorableId(group.clone()))
    }

    /// Why a group that has never committed has skipped records.
    fn reset_to_end(&self, group: &Arc<str>) -> Option<Explanation> {
        let mut events =
            self.run.events().iter().filter(|event| event.group.as_ref() == Some(group));
        let has_offsets = events.any(|event| matches!(event.what, EventKind::OffsetsStored { .. }));
        let clients = self.run.simulation().clients();
        let mut all = self.run.consumers(group).iter().filter_map(|status| clients.get(&status.id));
        let group = group.clone();
        (!has_offsets && !all.any(|one| commits(one.settings()) || overruns(one.settings())))
            .then_some(Explanation::ResetToEnd { group })
    }

    fn poll_timeout(&self) -> Option<Explanation> {
        let (consumer, ms) = self.outcome.effects.poll_timeout.clone()?;
        Some(Explanation::PollTimeout { consumer, ms })
    }

    /// Why an added or started broker coordinates nothing.
    pub(super) fn empty_brokers(&self) -> Option<Explanation> {
        let (empty, reason) = (&self.outcome.empty_brokers, self.outcome.empty_reason?);
        let is_final =
            matches!(reason, Reason::Pinned(_) | Reason::SameHash | Reason::NoOffsetsPartitions);
        is_final.then(|| Explanation::BrokersStayEmpty(empty.clone(), self.reason(reason).into()))
    }

    /// Why no group moved, unless [`Self::empty_brokers`] says it.
    pub(super) fn no_move(&self) -> Option<Explanation> {
        let is_explained =
            self.is_series || self.empty_brokers().is_some() || self.harms.switched_off.is_some();
        let reason = self.outcome.no_move?;
        (!is_explained).then(|| self.reason(reason))
    }

    fn reason(&self, reason: Reason) -> Explanation {
        let scene = self.run.scene();
        match reason {
            Reason::Pending => Explanation::Pending,
            Reason::NoGroups => Explanation::NoGroups,
            Reason::NoLiveBroker => Explanation::NoLiveBroker,
            Reason::BrokerHadNoGroups => Explanation::BrokerHadNoGroups,
            Reason::Pinned(pinned) if pinned > 1 && pinned == scene.groups.len() => {
                Explanation::AllPinned { groups: pinned }
            }
            Reason::Pinned(pinned) => Explanation::Pinned { groups: pinned },
            Reason::SameHash => Explanation::SameHash,
            Reason::NoOffsetsPartitions => Explanation::NoOffsetsPartitions,
            Reason::OutOfSync => Explanation::OutOfSync,
            Reason::AwaitsRecompute => Explanation::AwaitsRecompute,
            Reason::AwaitsRead => Explanation::AwaitsRead { moves: scene.pending_moves },
            Reason::Ignored(rejection) => Explanation::AssignmentIgnored(rejection),
            Reason::Unchanged => unavailable(scene)
                .or_else(|| holding_pins(scene))
                .or_else(|| stale_copies(scene))
                .unwrap_or(Explanation::Unchanged(self.run.flavor())),
        }
    }

    /// Why adding brokers moved groups, and which brokers that left empty.
    fn rehash(&self) -> Option<Explanation> {
        let effects = &self.outcome.effects;
        let over = effects.rehashed_over?;
        let cause = if effects.pins_added > 0 && over < self.outcome.brokers {
            Explanation::RehashedEarly { brokers: over }
        } else {
            Explanation::Rehashed(slots(self.run.before())?, slots(self.run.simulation())?)
        };
        let emptied = ids(self.run.scene(), |broker| broker.lost > 0 && broker.groups.is_empty());
        if emptied.is_empty() {
            return Some(cause);
        }
        Some(cause.and(Explanation::BrokersEmptied(emptied)))
    }

    /// Which part of kaas' lookup has chosen the brokers of the moved groups.
    fn placed(&self) -> Option<Explanation> {
        let scene = self.run.scene();
        let moved = scene.groups.iter().filter(|group| group.moved);
        let ways = moved.map(|group| {
            Some((group.moved_by?, group.hash_selects()?, group.coordinator.as_deref()?))
        });
        let ways = Vec::from_iter(ways.collect::<Option<Vec<_>>>()?.into_iter().into_set());
        let (decider, selected, _) =
            *ways.first().filter(|_| self.design.is_kaas() || self.design.has_proposal())?;
        let is_alike = ways.iter().all(|way| (way.0, way.1) == (decider, selected));
        let has_same_slots = slots(self.run.before()) == slots(self.run.simulation());
        let pins = ways.iter().filter(|way| way.0 == Decider::Pin).count();
        Some(match (decider, &self.outcome.action) {
            _ if pins == ways.len() => Explanation::Placed { by_pins: true },
            _ if pins > 0 => return None,
            (Decider::Fallback, _) if is_alike && has_same_slots => Explanation::FellBack {
                broker: selected.into(),
                health: scene.broker(selected).map_or(Health::Dead, |broker| broker.health),
                is_together: self.design.is_kaas() && ways.len() == 1 && scene.moved > 1,
            },
            (Decider::Hash, ActionKind::Start(id)) if is_alike && **id == *selected => {
                Explanation::Returned(id.clone())
            }
            _ => Explanation::Placed { by_pins: false },
        })
    }

    /// Why removing brokers has moved groups that were on others.
    fn shrunk(&self) -> Option<Explanation> {
        let scene = self.run.scene();
        let is_removal = matches!(self.outcome.action, ActionKind::RemoveBrokers(_));
        let groups = scene.brokers.iter().map(|broker| broker.lost).sum();
        let brokers = scene.brokers.len();
        (is_removal && self.run.flavor() == Flavor::Kaas && self.design.is_kaas() && groups > 0)
            .then_some(Explanation::Shrunk { groups, brokers })
    }

    /// Why groups had no coordinator, if that has lasted longer than any pause.
    fn slow_failover(&self) -> Option<Explanation> {
        let is_largest = self.outage_ms > self.harms.longest_pause_ms()
            && !self.harms.worst().is_some_and(Metric::is_lasting);
        let is_crash = matches!(self.outcome.action, ActionKind::Kill(_));
        let delay = is_crash.then(|| Explanation::FailoverDelay(self.run.flavor()));
        (self.election().or(delay)).filter(|_| is_largest && self.is_failover() && !self.is_series)
    }

    /// Why a group moved when its pin was removed.
    fn unpinned(&self) -> Option<Explanation> {
        let ActionKind::Pin { groups, broker: None } = &self.outcome.action else {
            return None;
        };
        let group = self.run.scene().group(groups.first()?)?;
        let (from, to) = group.moved_from.clone().zip(group.coordinator.clone())?;
        Some(Explanation::Unpinned { group: group.id.clone(), moved: Move { from, to } })
    }

    fn conversion(&self) -> Option<Explanation> {
        let (group, to) = self.outcome.effects.converted.clone()?;
        Some(Explanation::Converted { group, to })
    }

    fn reconciliation(&self) -> Option<Explanation> {
        let partitions = self.outcome.effects.revoked_partitions?;
        Some(Explanation::Revoked { partitions })
    }

    /// Why members were removed, as far as that is known.
    fn removals(&self) -> Option<Explanation> {
        let removed = self.outcome.consumers.removed;
        let reaction = if self.outcome.effects.expired_sessions == removed {
            Reaction::Expired
        } else {
            Reaction::Removed
        };
        self.poll_timeout().or(reaction.of(removed))
    }

    /// How far the consumers have come with their rebalance.
    pub(super) fn progress(&self) -> Option<Explanation> {
        let counts = &self.outcome.consumers;
        let (joining, joined) = match self.outcome.action {
            ActionKind::AddGroups(_) | ActionKind::AddConsumers { .. } => {
                (Reaction::Joining, Reaction::Joined)
            }
            _ => (Reaction::Rejoining, Reaction::Rejoined),
        };
        match (counts.rejoining, self.outcome.reconciling) {
            (0, 0) => self.reconciliation().or(joined.of(counts.rejoined)),
            (0, groups) => Some(Explanation::Reconciling { groups }),
            (consumers, _) => joining.of(consumers),
        }
    }

    pub(super) fn carried_on(&self) -> Option<Explanation> {
        match self.outcome.consumers.rejoining {
            0 => Reaction::CarriedOn.of(self.outcome.consumers.carried_on),
            _ => None,
        }
    }

    pub(super) fn election(&self) -> Option<Explanation> {
        let ms = self.outcome.effects.election_ms?;
        (!self.is_series).then_some(Explanation::Election(ms))
    }
}

impl Scene {
    /// Why groups stay on a running broker that the loaded assignment marks as dead or draining.
    #[must_use]
    pub fn why_unchanged(&self) -> Option<Message> {
        holding_pins(self).map(|pins| pins.message(Flavor::Kaas))
    }
}

fn holding_pins(scene: &Scene) -> Option<Explanation> {
    let broker = scene.brokers.iter().find(|broker| {
        broker.pinned > 0
            && broker.health == Health::Alive
            && broker.listed.is_some_and(|listed| listed != Health::Alive)
    })?;
    Some(Explanation::PinsHold { groups: broker.pinned, broker: broker.id.clone() })
}

/// Why the first two groups without a live coordinator have none.
pub(super) fn unavailable(scene: &Scene) -> Option<Explanation> {
    let explanations = scene.unavailable().take(2).map(|unavailable| {
        let group = unavailable.id.clone();
        match unavailable.coordinator.clone() {
            None if scene.loaded_version.is_none() && unavailable.slot.is_some() => {
                Explanation::Leaderless { group }
            }
            None => Explanation::Unplaced { group },
            Some(broker) if scene.broker(&broker).is_some() => {
                Explanation::OnDeadBroker { group, broker }
            }
            Some(broker) => Explanation::OnUnknownBroker { group, broker },
        }
    });
    explanations.reduce(Explanation::and)
}

fn swept(scene: &Scene) -> Option<Explanation> {
    let groups = scene.groups.iter().filter(|group| group.swept_from.is_some());
    let groups = Vec::from_iter(groups.map(|group| group.id.clone()));
    let by = ids(scene, |broker| !broker.swept.is_empty());
    (!groups.is_empty()).then_some(Explanation::Swept(groups, by))
}

fn stale_copies(scene: &Scene) -> Option<Explanation> {
    let copies = scene.stale_copies;
    let on = ids(scene, |broker| !broker.stale.is_empty());
    (copies > 0).then_some(Explanation::Stale { copies, on })
}

fn ids(scene: &Scene, is: impl Fn(&SceneBroker) -> bool) -> Vec<Arc<str>> {
    let brokers = scene.brokers.iter().filter(|broker| is(broker));
    brokers.map(|broker| broker.id.clone()).collect()
}

/// The divisor of kaas' hash.
fn slots(simulation: &Simulation) -> Option<usize> {
    Some(usize_of(simulation.system().kaas().ok()?.in_force()?.brokers().slots()))
}
