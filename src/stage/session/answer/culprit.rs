//! Which of several actions has caused the worst harm.

use orrery_model::protocol::event::EventKind;
use std::sync::Arc;

use orrery_measure::answer::Metric;
use orrery_measure::narrator::longest_pause;
use orrery_model::base::messages::Message;
use orrery_model::base::time::Millis;
use orrery_scenario::Flavor;

use super::explanation::{Explanation, Fault, Origin};
use super::run_summary::RunSummary;
use crate::{Action, ActionKind, ConsumerChange, Outcome, Session};

/// An action that a conclusion can name alone.
#[derive(Clone)]
pub(super) struct Suspect {
    index: usize,
    action: Arc<Action>,
    /// Whether it began during the failover of an earlier action, so that the moves after it may be that one's.
    overlaps: bool,
    title: Message,
}

impl Session {
    pub(super) fn suspects(
        &self,
        actions: &[usize],
        outcome: &Outcome,
        flavor: Flavor,
    ) -> Vec<Suspect> {
        let suspect = |&index: &usize| {
            let action = self.actions().get(index)?.clone();
            // The numbers of brokers in the outcome are those of all actions.
            let title = match action.kind.scales() {
                true => action.kind.named_in(flavor).label(),
                false => outcome.past_tense(&action.kind, flavor),
            };
            let overlaps = self.timeline.baseline(index + 1) < index;
            Some(Suspect { index, action, overlaps, title: self.under_design(title) })
        };
        actions.iter().filter_map(suspect).collect()
    }
}

impl RunSummary {
    /// The action in the past tense, if it alone explains the worst harm. For a pause, also that pause without the others.
    pub(super) fn culprit(&self) -> Option<(Message, Option<Message>)> {
        let harm = self.harms.worst().filter(|_| !self.suspects.is_empty())?;
        let now = self.run.simulation();
        let all = |ids: &[Arc<str>], blame: &dyn Fn(&Arc<str>) -> Option<usize>| {
            let first = blame(ids.first()?);
            first.filter(|_| ids.iter().all(|id| blame(id) == first))
        };
        let (index, part) = match harm {
            Metric::Interrupted | Metric::UnconsumedPartitions => {
                let (pauses, is_open) = (self.harms.disruption.as_ref()?, harm.is_lasting());
                let pause = if is_open { &pauses.open } else { &pauses.longest }.as_ref()?;
                let Explanation::Waited(origin, _) = self.why(harm)?.first().clone() else {
                    return None;
                };
                (
                    self.causing(&origin, &pause.group, pause.time.start)?,
                    longest_pause(pauses, is_open),
                )
            }
            Metric::GroupsWithLostOffsets => {
                let losses = now.system().kaas().ok()?.lost_offsets();
                let blame = |id: &Arc<str>| {
                    self.mover(id, losses.unrepaired().find(|(_, own)| *own == id)?.0)
                };
                (all(&self.harms.lost, &blame)?, None)
            }
            Metric::FailedConsumers if self.harms.stopped.is_empty() => {
                (all(&self.harms.unstarted, &|id| self.starter(id))?, None)
            }
            _ => return None,
        };
        let suspect = self.suspects.iter().find(|own| own.index == index)?;
        Some((suspect.title.clone(), part))
    }

    /// The action that is the origin of a pause which began `at` this time.
    fn causing(&self, origin: &Origin, group: &str, at: Millis) -> Option<usize> {
        let is_named = |id: &Arc<str>| origin.names == [id.clone()];
        let is_origin = |kind: &ActionKind| match (origin.fault, kind) {
            (Fault::Outage | Fault::Restart, ActionKind::Kill(id) | ActionKind::Stop(id)) => {
                is_named(id)
            }
            (Fault::Join, ActionKind::AddConsumers { group: own, .. }) => **own == *group,
            (fault, ActionKind::Consumer { id, change }) => {
                use ConsumerChange::{Close, Crash, Freeze, Restart, Stall};
                let changes = [
                    (Fault::Crash, Crash),
                    (Fault::Freeze, Freeze),
                    (Fault::Stall, Stall),
                    (Fault::Close, Close),
                    (Fault::Close, Restart),
                ];
                is_named(id) && changes.contains(&(fault, *change))
            }
            _ => false,
        };
        match origin.fault {
            Fault::Move => self.mover(group, at),
            _ => Some(
                self.suspects
                    .iter()
                    .rfind(|own| own.action.at <= at && is_origin(&own.action.kind))?
                    .index,
            ),
        }
    }

    /// The action that has last moved a group, up to a time.
    fn mover(&self, group: &str, at: Millis) -> Option<usize> {
        let placement = self.run.placement();
        let index = placement.index_of(group)?;
        let mut states = placement.states.iter().filter(|state| state.at <= at);
        let moved =
            states.rfind(|state| state.changes.iter().any(|change| change.group == index))?;
        let suspect = self.suspects.iter().rfind(|own| Some(own.index) <= moved.action)?;
        (suspect.action.kind.may_move_groups() && !suspect.overlaps).then_some(suspect.index)
    }

    /// The action that has last started a consumer.
    fn starter(&self, id: &Arc<str>) -> Option<usize> {
        let mut events = self.run.events().iter();
        let start = events.rfind(|event| {
            event.what == EventKind::ClientStarted && event.client.as_ref() == Some(id)
        })?;
        let starts = |kind: &ActionKind| match kind {
            ActionKind::AddConsumers { group, .. } => Some(group) == start.group.as_ref(),
            ActionKind::Consumer { id: own, change: ConsumerChange::Restart } => own == id,
            _ => false,
        };
        Some(
            self.suspects
                .iter()
                .rfind(|own| own.action.at == start.at && starts(&own.action.kind))?
                .index,
        )
    }
}
