//! Picks the events of one action that become its phases.

use std::sync::Arc;

use orrery_measure::ownership::TimerWait;
use orrery_model::base::sort::Sort;
use orrery_model::protocol::Timer;
use orrery_model::protocol::api::ApiKey;
use orrery_model::protocol::api::consumer_group::MemberState;
use orrery_model::protocol::event::{Cause, Event, EventKind};
use orrery_model::protocol::group::GroupState;

use super::{PhaseKind, Trigger};
use crate::{ActionKind, ConsumerChange};

/// The most group states that become phases. If there are more, those in the middle are omitted.
const STATES_MAX: usize = 6;

/// The events from one action to the next, with context that the events do not contain.
pub(super) struct Window<'r> {
    pub(super) action: &'r ActionKind,
    pub(super) events: &'r [Event],
    /// kaas: the version that was in force before.
    pub(super) version: Option<i64>,
    /// kaas: the first write that lost offsets for good.
    pub(super) loss: Option<usize>,
    /// kaas: whether a faulty sweep leaves stale groups.
    pub(super) misses_stale_groups: bool,
    /// Whether any offset has been committed.
    pub(super) has_offsets: bool,
}

/// The phases after the action itself, each with the index of its event, in the order of the events.
pub(super) struct Chain {
    pub(super) links: Vec<(usize, PhaseKind)>,
    pub(super) group: Option<Arc<str>>,
    pub(super) is_about_members: bool,
}

type Link = Option<(usize, PhaseKind)>;

impl Window<'_> {
    pub(super) fn chain(&self) -> Chain {
        let causes = Vec::from_iter(self.moves().into_iter().flatten());
        let keeps_coordinators = causes.is_empty() && !self.action.may_move_groups();
        let is_about_members =
            self.loss.is_none() && (keeps_coordinators || self.rebalances_for_topic());
        let group = self.group(is_about_members);
        let mut links = match group.as_deref().filter(|_| is_about_members) {
            Some(group) => self.membership(group),
            None => causes.into_iter().chain(self.recovery().into_iter().flatten()).collect(),
        };
        // The sort is stable, so the phases of one event stay in their order.
        links.order_by_key(|(index, _)| *index);
        links.dedup();
        Chain { links, group, is_about_members }
    }

    /// Whether a change of topics makes consumers rebalance at the coordinators that they have.
    fn rebalances_for_topic(&self) -> bool {
        let has = |is: fn(&EventKind) -> bool| self.events.iter().any(|event| is(&event.what));
        matches!(self.action, ActionKind::Topic(_) | ActionKind::DeleteTopic(_))
            && has(|what| matches!(what, EventKind::ClientAssigned { .. }))
            && !has(|what| matches!(what, EventKind::CoordinatorLost { .. }))
    }

    fn first(&self, kind: PhaseKind, is: impl Fn(&Event) -> bool) -> Link {
        Some((self.events.iter().position(is)?, kind))
    }

    fn last(&self, kind: PhaseKind, is: impl Fn(&Event) -> bool) -> Link {
        Some((self.events.iter().rposition(is)?, kind))
    }

    /// How coordinators change. Of several versions of `assignment.json`, it has the first and the last.
    fn moves(&self) -> Vec<Link> {
        let versions = self.events.iter().filter_map(|event| match event.what {
            EventKind::Recomputed { version } => Some(version),
            EventKind::AssignmentApplied { version, .. } if Some(version) != self.version => {
                Some(version)
            }
            _ => None,
        });
        let versions = [versions.clone().next(), versions.clone().next_back()];
        let mut links = vec![
            self.first(PhaseKind::Election, |event| {
                matches!(event.what, EventKind::ControllerElected { .. })
            }),
            self.first(PhaseKind::Ignore, |event| {
                matches!(event.what, EventKind::AssignmentRefused { .. })
            })
            .filter(|_| versions == [None; 2]),
            self.first(PhaseKind::Notice, |event| {
                event.because.timer() == Some(Timer::BrokerSession)
            }),
            self.leaders(),
        ];
        let mut known = None;
        for version in versions.into_iter().flatten() {
            if known.replace(version) != Some(version) {
                links.extend(self.version(version));
            }
        }
        links
    }

    /// The last change of leaders. Within one instant, it comes before the last group is loaded.
    fn leaders(&self) -> Link {
        let has_leader = |event: &Event| {
            matches!(event.what, EventKind::OffsetsLeaderChanged { to: Some(_), .. })
        };
        let last = self.events.iter().rposition(has_leader)?;
        let at = self.events.get(last)?.at;
        let loaded = self.events.iter().rposition(|event| {
            event.at == at && matches!(event.what, EventKind::GroupLoaded { .. })
        });
        let earlier = self
            .events
            .get(..loaded.unwrap_or_default())?
            .iter()
            .rposition(|event| event.at == at && has_leader(event));
        Some((earlier.unwrap_or(last), PhaseKind::Leaders))
    }

    fn version(&self, wanted: i64) -> [Link; 4] {
        let is_written = |event: &Event| event.what == EventKind::Recomputed { version: wanted };
        let is_loaded = |event: &Event| matches!(event.what, EventKind::AssignmentApplied { version, .. } if version == wanted);
        [
            self.first(PhaseKind::Notice, |event| is_written(event) && event.because == Cause::AliveSetChanged),
            self.first(PhaseKind::Write, is_written),
            self.first(PhaseKind::Load, is_loaded),
            self.last(PhaseKind::Sweep, |event| {
                matches!(event.what, EventKind::GroupLost { version, .. } | EventKind::GroupRelinquished { version } if version == wanted)
            })
            // A sweep that drops nothing has no event of its own, and follows the load.
            .or_else(|| self.last(PhaseKind::Sweep, is_loaded).filter(|_| self.misses_stale_groups)),
        ]
    }

    /// How consumers follow their coordinators.
    fn recovery(&self) -> [Link; 4] {
        let resumes = if self.has_offsets { PhaseKind::Offsets } else { PhaseKind::Resume };
        let rejoin = self.last(PhaseKind::Rejoin, begins_rebalance);
        let reconnect = || {
            // A lookup can name a broker that is down, which the consumer then loses again.
            let last = self.last(PhaseKind::Reconnect, |event| {
                matches!(event.what, EventKind::CoordinatorFound { .. })
            })?;
            let (found, later) = self.events.get(last.0..)?.split_first()?;
            let is_lost = |event: &Event| {
                event.group == found.group
                    && matches!((&found.what, &event.what), (EventKind::CoordinatorFound { by }, EventKind::CoordinatorLost { by: lost }) if by == lost)
            };
            (!later.iter().any(is_lost)).then_some(last)
        };
        let has_coordinator = self.moves().iter().any(Option::is_some);
        [
            self.last(PhaseKind::Restore, |event| {
                matches!(event.what, EventKind::GroupLoaded { .. })
            }),
            self.loss.map(|index| (index, PhaseKind::Loss)),
            rejoin.or_else(|| reconnect().filter(|_| has_coordinator)),
            self.last(resumes, assigns),
        ]
    }

    /// How the members and the owners of one group change.
    fn membership(&self, group: &str) -> Vec<(usize, PhaseKind)> {
        let of_group = || {
            let events = self.events.iter().enumerate();
            events.filter(move |(_, event)| event.group.as_deref() == Some(group))
        };
        let first = |is: &dyn Fn(&Event) -> bool| of_group().find(|(_, event)| is(event));
        let mut states = Vec::from_iter(
            of_group().filter(|(_, event)| matches!(event.what, EventKind::StateChanged { .. })),
        );
        if states.len() > STATES_MAX {
            states.drain(STATES_MAX / 2..states.len() - STATES_MAX / 2);
        }
        let joined = states.iter().find(|(_, event)| {
            matches!(
                event.what,
                EventKind::StateChanged { to: GroupState::CompletingRebalance, .. }
            )
        });
        let called = of_group().rfind(|(index, event)| {
            matches!(event.what, EventKind::ClientCalled { .. })
                && joined.is_none_or(|(end, _)| index < end)
        });
        let revoked = first(&|event| {
            matches!(event.what, EventKind::PartitionsGivenUp { .. })
                && event.because != Cause::Command
        });
        let assigned =
            of_group().rfind(|(_, event)| matches!(event.what, EventKind::ClientAssigned { .. }));
        let refreshed = first(&changes_members).and_then(|(index, _)| self.refresh_before(index));
        let timeout = first(&|event| {
            is_member_timeout(event) && !TimerWait::is_incidental(event, self.events)
        });
        let others = [
            (timeout.or(refreshed), PhaseKind::Timer),
            (
                first(&changes_members)
                    .filter(|(_, event)| matches!(event.because, Cause::Request { .. })),
                PhaseKind::Request,
            ),
            (called, PhaseKind::Heartbeat),
            // An eager member revokes its partitions as it rejoins.
            (
                revoked.filter(|(index, _)| {
                    called.is_none_or(|(_, told)| self.is_later(*index, told))
                }),
                PhaseKind::Revoke,
            ),
            (
                assigned.filter(|(index, _)| {
                    states.last().is_none_or(|(_, last)| self.is_later(*index, last))
                }),
                PhaseKind::Owners,
            ),
            (first(&|event| self.is_commit(event)), PhaseKind::Commit),
            (
                first(&|event| {
                    matches!(
                        event.what,
                        EventKind::ClientStateChanged { to: MemberState::Fatal, .. }
                    )
                }),
                PhaseKind::Rejection,
            ),
        ];
        let others = others.into_iter().filter_map(|(found, kind)| Some((found?.0, kind)));
        others.chain(states.iter().map(|(index, _)| (*index, PhaseKind::State))).collect()
    }

    /// The metadata refresh after which a classic member sent the JoinGroup that caused this event.
    fn refresh_before(&self, index: usize) -> Option<(usize, &Event)> {
        let Trigger::Request { api: ApiKey::JoinGroup, client } = Trigger::of(self.events, index)?
        else {
            return None;
        };
        let mut earlier = self.events.get(..index)?.iter().enumerate();
        earlier
            .rfind(|(_, event)| {
                event.client == client && event.because.timer() == Some(Timer::Metadata)
            })
            .filter(|_| self.rebalances_for_topic())
    }

    /// Whether the event stores offsets, and the action is a commit.
    const fn is_commit(&self, event: &Event) -> bool {
        matches!(self.action, ActionKind::Consumer { change: ConsumerChange::Commit, .. })
            && matches!(event.what, EventKind::OffsetsStored { .. })
    }

    /// Whether the event at `index` has a later virtual time than `other`.
    fn is_later(&self, index: usize, other: &Event) -> bool {
        self.events.get(index).is_some_and(|event| event.at > other.at)
    }

    /// The group that the action names. Otherwise, an affected group: lost offsets take precedence
    /// over a change of coordinator, then a change of members, then a commit.
    fn group(&self, is_about_members: bool) -> Option<Arc<str>> {
        let find = |is: &dyn Fn(&Event) -> bool| {
            self.events.iter().filter(|event| is(event)).find_map(|event| event.group.clone())
        };
        let named = match self.action {
            ActionKind::Pin { groups, .. } => groups.first().cloned(),
            ActionKind::AddConsumers { group, .. } if is_about_members => Some(group.clone()),
            ActionKind::Consumer { id, .. } if is_about_members => {
                find(&|event| event.client.as_ref() == Some(id))
            }
            _ => None,
        };
        named
            .or_else(|| self.events.get(self.loss?)?.group.clone())
            .or_else(|| {
                find(&|event| {
                    !is_about_members && matches!(event.what, EventKind::EntryRetired { .. })
                })
            })
            .or_else(|| find(&changes_coordinator))
            .or_else(|| find(&changes_members))
            .or_else(|| find(&|event| self.is_commit(event)))
    }
}

/// Whether other groups have rejoined or resumed before the event of such a phase.
pub(super) fn is_after_others(events: &[Event], event: &Event, kind: PhaseKind) -> bool {
    let is_alike = match kind {
        PhaseKind::Rejoin => begins_rebalance,
        PhaseKind::Offsets | PhaseKind::Resume => assigns,
        _ => return false,
    };
    let mut earlier = events.iter().take_while(|other| other.at < event.at);
    earlier.any(|other| is_alike(other) && other.group != event.group)
}

const fn begins_rebalance(event: &Event) -> bool {
    matches!(
        event.what,
        EventKind::StateChanged { to: GroupState::PreparingRebalance, .. }
            | EventKind::GroupEpochBumped { .. }
    )
}

const fn assigns(event: &Event) -> bool {
    matches!(event.what, EventKind::ClientAssigned { .. })
}

const fn changes_coordinator(event: &Event) -> bool {
    matches!(
        event.what,
        EventKind::EntryRepicked { .. }
            | EventKind::GroupLost { .. }
            | EventKind::GroupRelinquished { .. }
            | EventKind::GroupGained { .. }
            | EventKind::GroupLoaded { .. }
            | EventKind::CoordinatorLost { .. }
    )
}

const fn changes_members(event: &Event) -> bool {
    matches!(
        event.what,
        EventKind::MemberAdded { .. }
            | EventKind::MemberRemoved { .. }
            | EventKind::MemberReplaced { .. }
            | EventKind::StaticMemberLeft { .. }
            | EventKind::GroupEpochBumped { .. }
            | EventKind::StateChanged { .. }
    )
}

const fn is_member_timeout(event: &Event) -> bool {
    match event.because.timer() {
        Some(Timer::MaxPollInterval) => true,
        Some(_) => matches!(event.what, EventKind::MemberRemoved { .. }),
        None => false,
    }
}
