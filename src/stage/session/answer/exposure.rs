//! The groups that can lose committed offsets if the actions are taken on real kaas.
//!
//! Whether a commit beats the first JoinGroup depends on timing, which one simulated run cannot decide.
//! So the model tries that order for every group that gets another coordinator while its consumers run.

use std::collections::BTreeMap;
use std::num::NonZeroU32;
use std::ops::Range;
use std::sync::Arc;

use orrery_measure::plan::exposure::{Exposure, StepRisk, steps_with_risk};
use orrery_measure::plan::{BrokerSelection, Change, ShutdownMode, Start};
use orrery_model::base::collect::Collect;
use orrery_model::base::time::Millis;
use orrery_model::kaas::cluster::{ASSIGNMENT, Caches, Committer, Loss};
use orrery_model::protocol::event::{Event, EventKind};
use orrery_scenario::Flavor;

use super::risky_moves::CausedMove;
use crate::{ActionKind, Placement, PlacementState, Run, Session};

/// A group, and the broker that takes it over.
type Takeover = (Arc<str>, Arc<str>);

/// The groups at risk, each with its first possible loss.
#[derive(Clone, Debug, Default)]
pub(super) struct Exposed {
    pub losses: BTreeMap<Arc<str>, Loss>,
    /// Whether some are at risk only if a replaced pod leaves the broker list.
    pub needs_replaced_pod: bool,
}

/// The search for the groups that some actions put at risk. The changes of `run` count from the first of them.
pub(super) struct Search<'s> {
    session: &'s Session,
    run: &'s Run,
    actions: Range<usize>,
    assumed: Option<Committer>,
    consumers: BTreeMap<&'s Arc<str>, Vec<Range<Millis>>>,
    caches: Caches,
}

impl<'s> Search<'s> {
    /// Unless a committer is `assumed` for all groups, simulated consumers subscribe. Those of a snapshot or a lab may use `assign()`.
    pub(super) fn new(
        session: &'s Session,
        run: &'s Run,
        actions: Range<usize>,
        assumed: Option<Committer>,
    ) -> Self {
        let caches = match session.files().contains_key(ASSIGNMENT) {
            true => Caches::Unknown,
            false => Caches::Empty,
        };
        Self { session, run, actions, assumed, consumers: running_times(run.events()), caches }
    }

    pub(super) fn exposed(&self) -> Exposed {
        if self.run.flavor() != Flavor::Kaas {
            return Exposed::default();
        }
        let mut losses = self.in_run().into_iter().map(|(id, (loss, _))| (id, loss)).into_map();
        let count = losses.len();
        for committer in COMMITTERS {
            let mut others = self.run.scene().groups.iter().map(|group| &group.id);
            if others.any(|id| !losses.contains_key(id) && self.commits_at_a_stop(id, committer)) {
                for (id, loss) in self.planned(committer) {
                    if self.commits_at_a_stop(&id, committer) {
                        losses.entry(id).or_insert(loss);
                    }
                }
            }
        }
        Exposed { needs_replaced_pod: losses.len() > count, losses }
    }

    /// The groups at risk from the run's own moves, each with the position of its first risky one.
    pub(super) fn in_run(&self) -> BTreeMap<Arc<str>, (Loss, u32)> {
        let (mut exposed, run) = (BTreeMap::new(), self.run);
        let placement = run.placement();
        let states = placement.states_of(self.actions.clone());
        for (state, mut takeovers) in takeovers(placement, states, run.position()) {
            takeovers.retain(|(group, _)| !exposed.contains_key(group));
            for committer in COMMITTERS {
                let mut tried = takeovers.clone();
                tried.retain(|(group, _)| self.committer_at(group, state.at) == Some(committer));
                if !tried.is_empty()
                    && let Ok(before) =
                        run.playback().state_at(state.frames.saturating_sub(1)).system().kaas()
                {
                    let losses = before.possible_losses(&tried, committer, self.caches);
                    exposed.extend(losses.into_iter().map(|(id, loss)| (id, (loss, state.frames))));
                }
            }
        }
        exposed
    }

    /// The moves of a group up to its first risky one, if replaced pods leave the broker list.
    pub(super) fn planned_moves(&self, group: &Arc<str>) -> Vec<CausedMove> {
        let committer = COMMITTERS.into_iter().find(|own| self.commits_at_a_stop(group, *own));
        let mut steps = committer.and_then(|own| self.plan(own)).unwrap_or_default();
        let risky = steps.iter().position(|own| own.at_risk.contains(group));
        steps.truncate(risky.map_or(0, |index| index + 1));
        let moves = steps.iter().filter_map(|StepRisk { step, .. }| {
            let own = step.moved.iter().find(|own| own.group_id == *group)?;
            let (from, to) = own.from.clone().zip(own.to.clone())?;
            Some(CausedMove { cause: step.action.clone(), from, to })
        });
        moves.collect()
    }

    fn committer_at(&self, group: &Arc<str>, at: Millis) -> Option<Committer> {
        match self.consumers.get(group) {
            Some(times) => (times.iter().any(|time| time.contains(&at)))
                .then_some(self.assumed.unwrap_or(Committer::Member)),
            None => Some(self.assumed.unwrap_or(Committer::Assigned)),
        }
    }

    fn commits_at_a_stop(&self, group: &Arc<str>, committer: Committer) -> bool {
        self.stops().any(|(_, at)| self.committer_at(group, at) == Some(committer))
    }

    /// Each broker that an action shuts down, and when.
    fn stops(&self) -> impl Iterator<Item = (&Arc<str>, Millis)> {
        let actions = self.session.actions().get(self.actions.clone()).into_iter().flatten();
        actions.filter_map(|action| match &action.kind {
            ActionKind::Stop(id) => Some((id, action.at)),
            _ => None,
        })
    }

    /// Kubernetes replaces a pod that shuts down. The pod can leave the broker list for a moment, which moves further
    /// groups. A plan allows for that.
    fn plan(&self, committer: Committer) -> Option<Vec<StepRisk>> {
        let (before, mut restarted) = (self.run.before(), Vec::new());
        for (id, _) in self.stops() {
            super::push_new(&mut restarted, id.to_string());
        }
        // A plan does not start from the brokers' memory.
        let caches = match (before.system().kaas()).is_ok_and(|kaas| kaas.has_stale_offsets()) {
            true => Caches::Unknown,
            false => self.caches,
        };
        let changes = [Change::Restart {
            restart: BrokerSelection::These(restarted),
            how: ShutdownMode::Replace,
            batch: NonZeroU32::MIN,
        }];
        let exposure = Exposure { committer, caches, ..Exposure::OF_SNAPSHOT };
        steps_with_risk(&Start::of_simulation(before)?, &changes, self.session.design(), exposure)
            .ok()
    }

    fn planned(&self, committer: Committer) -> Vec<(Arc<str>, Loss)> {
        let before = self.run.before();
        let planned = match self.plan(committer) {
            Some(steps) => steps.into_iter().flat_map(|own| own.at_risk).into_set(),
            // Without a plan, no group is known to be safe.
            None => before.cluster().all_groups(),
        };
        // A loss that a broker without a cache does not cause is the write of a stale one.
        let to_new_broker = Vec::from_iter(planned.iter().map(|id| (id.clone(), Arc::default())));
        let uncached = (before.system().kaas())
            .map(|kaas| kaas.possible_losses(&to_new_broker, committer, Caches::Empty))
            .unwrap_or_default();
        let with_loss = |id: Arc<str>| {
            let loss = uncached.get(&id).copied().unwrap_or(Loss::Rewound);
            (id, loss)
        };
        planned.into_iter().map(with_loss).collect()
    }
}

const COMMITTERS: [Committer; 2] = [Committer::Member, Committer::Assigned];

/// Each of these states in which running brokers take groups over. A restarted broker takes over its own groups.
pub(super) fn takeovers(
    placement: &Placement,
    states: Range<usize>,
    position: u32,
) -> Vec<(&PlacementState, Vec<Takeover>)> {
    let (mut lanes, mut found) = (BTreeMap::new(), Vec::new());
    let reached = placement.states.iter().take_while(|state| state.frames <= position);
    for (index, state) in reached.enumerate().take(states.end) {
        lanes.extend(state.changes.iter().map(|change| (change.group, change.to)));
        let previous = index.checked_sub(1).and_then(|index| placement.states.get(index));
        let Some(previous) = previous.filter(|_| states.contains(&index)) else {
            continue;
        };
        let moves = state.changes.iter().filter(|change| change.from.is_some());
        let moved = moves.map(|change| (&change.group, &change.to));
        let waiting =
            lanes.iter().filter(|(_, lane)| lane.is_some_and(|lane| !previous.is_serving(lane)));
        let served = moved.chain(waiting).filter_map(|(group, lane)| {
            let broker = placement.brokers.get(lane.filter(|lane| state.is_serving(*lane))?)?;
            Some((placement.groups.get(*group)?.clone(), broker.clone()))
        });
        found.push((state, served.collect()));
    }
    found
}

/// The times in which each simulated consumer ran, by group.
fn running_times(events: &[Event]) -> BTreeMap<&Arc<str>, Vec<Range<Millis>>> {
    let (mut groups, mut running) = (BTreeMap::<_, Vec<_>>::new(), BTreeMap::new());
    for event in events {
        match (&event.what, &event.group) {
            (EventKind::ClientStarted, Some(group)) => {
                _ = running.entry(&event.client).or_insert((group, event.at))
            }
            (EventKind::ClientEnded, _)
                if let Some((group, start)) = running.remove(&event.client) =>
            {
                groups.entry(group).or_default().push(start..event.at);
            }
            _ => {}
        }
    }
    for (group, start) in running.into_values() {
        groups.entry(group).or_default().push(start..Millis::MAX);
    }
    groups
}
