//! What all snapshots of a run have shown. A recorded loss or restart is never removed.

use std::collections::BTreeSet;
use std::rc::Rc;

use orrery_input::copy::{Extras, Tool};
use orrery_measure::answer::{Stage, System, Urgency, then};
use orrery_model::base::collect::Collect;
use orrery_model::base::duration;
use orrery_model::base::messages::Message;

use super::Start;
use super::copy::{ClusterCopy, Contents};
use super::exposure::Exposure;
use crate::detectors::changes::Regressions;
use crate::difference::conditions::TrendConditions;
use crate::difference::{Compared, OffsetHistory, Request};
use crate::evidence::Evidence;
use crate::evidence::changes::topics::require_same_cluster;
use crate::evidence::controllers::Controllers;
use crate::evidence::replicas::Replicas;
use crate::ignore::{Field, Ignore, Subject};
use crate::keys;
use crate::problem::{Detail, Standing};
use crate::wording::listed;

/// The shortest time over which the present pace is measured.
const PACE_MS: u64 = 15_000;

#[derive(Default)]
pub(super) struct Record {
    /// The entries, with what they have exempted in any comparison of the run.
    pub ignore: Ignore,
    pub history: OffsetHistory,
    pub last: Option<Rc<ClusterCopy>>,
    /// The index of the first snapshot with a loss, and the snapshot with which it was compared.
    pub first_loss: Option<(usize, Rc<ClusterCopy>)>,
    /// What the user has yet to be told.
    pub notices: Vec<Message>,
    /// The kinds of problem that the user has been told of.
    announced: BTreeSet<&'static str>,
    /// The subjects of all losses.
    pub losses: BTreeSet<Subject>,
    pub exposure: Exposure,
    /// The longest time between two whole snapshots since the last one before the step, and when the last of them ended.
    gap_ms: u64,
    whole_ms: u64,
    /// Two snapshots since the brokers came back. The second replaces the first once it is old enough to show a pace.
    marks: [Option<Rc<ClusterCopy>>; 2],
}

impl Record {
    pub fn new(ignore: Ignore) -> Self {
        Self { ignore, ..Self::default() }
    }

    pub fn add(
        &mut self,
        contents: Contents,
        extras: Extras,
        now_ms: u64,
    ) -> Result<Rc<ClusterCopy>, Message> {
        let mut copy = ClusterCopy { index: 0, ended_ms: now_ms, contents, extras };
        if let Some(last) = &self.last {
            last.extras.require_same_release(&copy.extras)?;
            if let Some(pair) = last.tables().zip(copy.tables()) {
                require_same_cluster(pair.into(), [&last.extras, &copy.extras])?;
            }
            copy.index = last.index + 1;
        }
        if copy.is_whole() {
            self.gap_ms = self.gap_ms.max(now_ms.saturating_sub(self.whole_ms));
            self.whole_ms = now_ms;
        }
        match &copy.contents {
            Contents::Volume(volume) => self.history.add_volume((volume, &copy.extras)),
            Contents::Tables(tables) => self.history.add_tables((tables, &copy.extras)),
        }
        Ok(self.last.insert(copy.into()).clone())
    }

    pub fn start_step(&mut self, before: &ClusterCopy) {
        self.exposure = Exposure::of(before);
        self.history.start_step();
        self.add_leaders(before);
        self.gap_ms = 0;
    }

    fn add_leaders(&mut self, copy: &ClusterCopy) {
        if let Some(tables) = copy
            .tables()
            .filter(|tables| tables.whole_topic().is_some() && copy.extras.has_all_topics)
        {
            self.history.interruptions.add_leaders(&Replicas::of(tables, &copy.extras));
        }
    }

    /// No snapshot could be taken between these times, during the step.
    pub fn add_failure(&mut self, times_ms: [u64; 2]) {
        if let Some(last) = &self.last
            && let Some(time) = last.extras.time
        {
            let [started_ms, ended_ms] = times_ms
                .map(|ms| time.unix_ms().saturating_add_unsigned(ms.saturating_sub(last.ended_ms)));
            self.history.gaps.add_failure(started_ms, ended_ms);
        }
    }

    /// The nodes with a sign of a restart since the step.
    pub const fn restarted(&self) -> &BTreeSet<String> {
        &self.history.interruptions.restarted
    }

    /// Whether a restart that the user expects has yet to be seen, or to end. An entry of `--ignore` does not end it.
    pub fn awaits_restart(&self, extras: &Extras) -> bool {
        let mut restarted = self.restarted().iter().filter(|id| !extras.is_leaving(id));
        let expected = self.history.interruptions.expected;
        expected.is_some_and(|count| {
            restarted.clone().count() < count.get()
                || restarted.any(|id| extras.is_ready(id) == Some(false))
        })
    }

    /// Notes the losses up to `copy`, and returns its other problems.
    pub fn record_losses(
        &mut self,
        earlier: Option<&ClusterCopy>,
        [before, copy]: [&Rc<ClusterCopy>; 2],
    ) -> Result<Regressions, Message> {
        let compared = self.compare(earlier, [before, copy], None)?;
        self.ignore.merge(&compared.request().ignore);
        let mut regressions = compared.into_regressions();
        for loss in regressions.problems.extract_if(.., |problem| {
            problem.kind.is_past() && problem.standing != Standing::Changed
        }) {
            // A suspicion with the same subjects may have come first.
            if loss.standing == Standing::Worse {
                self.first_loss.get_or_insert((copy.index, before.clone()));
            }
            if loss.subjects().iter().all(|subject| self.losses.contains(subject)) {
                continue;
            }
            self.losses.extend(loss.subjects());
            self.notices.push(loss.cited());
        }
        Ok(regressions)
    }

    /// Like [`Self::record_losses`], and notes the signs of a restart and what it has interrupted.
    pub fn record_step(
        &mut self,
        Start { earlier, before }: &Start,
        copy: &Rc<ClusterCopy>,
    ) -> Result<Regressions, Message> {
        self.add_leaders(copy);
        let has_aged =
            |mark: &mut Rc<ClusterCopy>| copy.ended_ms.saturating_sub(mark.ended_ms) >= PACE_MS;
        if let Some(aged) = self.marks[1].take_if(has_aged) {
            self.marks[0] = Some(aged);
        }
        let regressions = self.record_losses(Some(earlier), [before, copy])?;
        let has_outage = regressions.open().any(|problem| problem.kind.is_outage());
        if has_outage {
            self.marks = Default::default();
        } else if copy.is_whole() {
            self.marks[1].get_or_insert_with(|| copy.clone());
        }
        // Lag and rebalances pass after any restart, and the line that says what the guard waits for has the outages.
        for problem in regressions.open().filter(|one| {
            one.kind.urgency == Urgency::ActNow
                && one.kind.stage < Stage::Consumers
                && !one.kind.is_outage()
        }) {
            self.notices.extend(self.announced.insert(problem.kind.name).then(|| problem.cited()));
        }
        let interruptions = &mut self.history.interruptions;
        for problem in &regressions.problems {
            if let Detail::Settings(differences) = &problem.detail {
                interruptions.settings.extend(differences.iter().cloned());
            }
        }
        let absent =
            regressions.open().filter_map(|problem| match (&problem.detail, problem.broker()?) {
                (Detail::KaasBroker { is_leaving, .. }, id) => {
                    // A scaling takes no broker down. The assignment lists a broker as dead for some seconds after its pod is Ready.
                    Some((
                        id.to_owned(),
                        !is_leaving
                            && !before.extras.is_leaving(id)
                            && copy.extras.is_ready(id) != Some(true),
                    ))
                }
                (Detail::KafkaBroker { is_unsynced }, id) => Some((id.to_string(), *is_unsynced)),
                _ => None,
            });
        let down = absent.filter_map(|(id, is_down)| is_down.then_some(id)).into_set();
        if copy.tables().is_some() {
            interruptions.add_unsynced(down.clone(), copy.is_whole());
        }
        interruptions.add_down(down);
        let controllers = [before, copy].map(|copy| Controllers::of(&copy.extras));
        if let [Some(old), Some(new)] = &controllers {
            interruptions.add_controller(old.leader, new.leader);
        }
        (interruptions.restarted).extend(regressions.restarted([&before.extras, &copy.extras]));
        let has_failed =
            copy.extras.calls.iter().any(|call| call.tool == Tool::Groups && !call.is_answered);
        interruptions.add_listing(has_failed, has_outage);
        self.exposure.record(copy, interruptions);
        Ok(regressions)
    }

    /// Compares the last snapshot, with the losses of all snapshots. `None` if there is no snapshot since `start`.
    pub fn judge(
        &self,
        Start { earlier, before }: &Start,
        restore_directory: Option<String>,
    ) -> Option<Compared> {
        let last = self.last.as_ref().filter(|last| last.index > before.index)?;
        let earlier = (earlier.index < before.index).then_some(&**earlier);
        self.compare(earlier, [before, last], restore_directory).ok()
    }

    fn compare(
        &self,
        earlier: Option<&ClusterCopy>,
        [before, after]: [&ClusterCopy; 2],
        restore_directory: Option<String>,
    ) -> Result<Compared, Message> {
        let evidence = Evidence {
            earlier: earlier.map(ClusterCopy::snapshot),
            history: Some(&self.history),
            recent: self.marks[0].as_deref().map(ClusterCopy::snapshot),
            ..Evidence::of(before.snapshot(), after.snapshot())
        };
        Compared::of(
            evidence,
            Request {
                conditions: Some(TrendConditions::ONLY_WORSE),
                ignore: self.ignore.clone(),
                restore_directory,
                ..Request::default()
            },
        )
    }

    /// A snapshot from before the first loss, if there is a loss.
    pub fn harmed_since(&self) -> Option<Start> {
        let (_, before) = self.first_loss.clone()?;
        Some(Start { earlier: before.clone(), before })
    }

    pub fn harmed_groups(&self) -> BTreeSet<&str> {
        self.losses.iter().filter_map(|subject| subject.get(Field::Group)).into_set()
    }

    pub fn system(&self) -> System {
        match self.last.as_ref().and_then(|copy| copy.volume()) {
            Some(_) => System::Kaas,
            None => System::Kafka,
        }
    }

    /// What a pass rests on.
    pub fn basis_of_pass(&self, extras: [&Extras; 2]) -> Message {
        let is_in_both = |id: &&String| !extras.iter().any(|copy| copy.is_scaled_away(id));
        let restarted = Vec::from_iter(self.restarted().iter().filter(is_in_both));
        let seen = Message::new(keys::GUARD_SEEN)
            .with("restarts", u32::from(!restarted.is_empty()))
            .with("quorum", u32::from(extras.iter().any(|copy| copy.quorum.is_some())))
            .with("items", listed(restarted))
            .with("time", vec![duration::approximate(self.gap_ms.next_multiple_of(1_000))]);
        match extras.map(|copy| &copy.rollout) {
            [Some(old), Some(new)] if old.generation != new.generation => {
                let finished = Message::new(keys::GUARD_ROLLOUT_FINISHED)
                    .with("updated", new.updated_replicas)
                    .with("total", new.replicas);
                then(finished, seen)
            }
            _ => seen,
        }
    }
}
