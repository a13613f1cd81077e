//! What the actions of a scope have done in one system, and the answer for that system alone.

use std::collections::{BTreeMap, BTreeSet};
use std::ops::Range;
use std::sync::Arc;

use orrery_measure::answer::{Answer, Costs, Metric, Step, counted};
use orrery_measure::experiment::Trace;
use orrery_model::base::messages::Message;
use orrery_model::base::names::shown;
use orrery_model::base::time::Millis;
use orrery_model::kaas::assignment::Health;
use orrery_model::kaas::cluster::Loss;
use orrery_model::protocol::rules::Rules;
use orrery_scenario::Flavor;

use super::explanation::Explanation;
use super::exposure::{Exposed, Search};
use super::harm::{Harm, Harms, Row, SwitchedOff};
use super::limit::{Limit, NAMES_MAX, qualify};
use super::measures::busiest;
use super::scope::{Extent, Scope};
use super::words::{count, sentences, time, title};
use crate::effects::{early_commits, offsets_overwritten};
use crate::{ActionKind, Outcome, Run, Session, keys};

#[derive(Clone)]
pub(super) struct RunSummary {
    /// The run, whose changes count from the scope's first action.
    pub(super) run: Run,
    pub(super) outcome: Outcome,
    pub(super) subject: Message,
    pub(super) harms: Harms,
    /// Whether the actions have finished and playback has stopped, so that all harms are known.
    pub(super) is_measured: bool,
    /// Whether the answer is about the whole run.
    is_whole: bool,
    /// Whether there are several actions with effects of their own.
    pub(super) is_series: bool,
    /// The number of moves. In a series, a group that leaves and returns counts twice.
    pub(super) moves: usize,
    /// The longest time for which a group had no running coordinator.
    pub(super) outage_ms: Millis,
    /// The groups whose offsets file a broker wrote before they had joined it.
    pub(super) early_commits: BTreeSet<Arc<str>>,
    /// The groups that can lose offsets on real kaas, and have not in this run.
    pub(super) exposed: BTreeMap<Arc<str>, Loss>,
    /// Whether some of them are so only if a replaced pod leaves the broker list.
    pub(super) needs_replaced_pod: bool,
    /// The rules of this run.
    pub(super) design: Rules,
    /// Whether a rolling restart has just ended.
    pub(super) is_restart: bool,
    /// Of that restart: its pace, and the broker that had the most groups.
    pace: Option<Message>,
    peak: Option<(Arc<str>, usize)>,
    /// The number of actions that the system could not apply, unless the outcome says so.
    unapplied: usize,
    /// The time from which harms are counted.
    pub(super) start: Millis,
    /// Whether the worst effect was a period in which all brokers were down, and that period has
    /// ended.
    pub(super) had_no_broker: bool,
}

/// The run with the start of the scope as its baseline, the actions that the scope names, and their outcome.
pub(super) fn scoped(session: &Session, run: &Run, scope: &Scope) -> (Run, Vec<usize>, Outcome) {
    let mut run = run.clone();
    let [kaas, kafka] = session.timeline.frames_before(scope.first);
    let is_first = run.flavor() == session.primary().flavor();
    run.seek(run.position(), if is_first { kaas } else { kafka });
    let named = match &scope.extent {
        Extent::Action => session.overlapping_actions(),
        Extent::Restart(actions) => actions.clone().collect(),
        Extent::Run(named) => named.clone(),
    };
    let outcome = session.outcome_of(&run, &named, matches!(scope.extent, Extent::Run(_)));
    (run, named, outcome)
}

fn is_measured(session: &Session, outcome: &Outcome) -> bool {
    outcome.finished && !session.is_playing()
}

/// The groups that can lose offsets, and have not lost any in this run.
fn still_exposed(session: &Session, run: &Run, scope: &Scope, outcome: &Outcome) -> Exposed {
    if !is_measured(session, outcome) {
        return Exposed::default();
    }
    let mut exposed =
        Search::new(session, run, scope.first..session.actions_started(), None).exposed();
    for id in offsets_overwritten(run.simulation(), scope.start) {
        exposed.losses.remove(&id);
    }
    exposed
}

impl RunSummary {
    /// Only its [`exposed`](Self::exposed) groups, which need no measurement of the consumers.
    pub(super) fn exposed_in(
        session: &Session,
        run: &Run,
        scope: &Scope,
    ) -> BTreeMap<Arc<str>, Loss> {
        let (run, _, outcome) = scoped(session, run, scope);
        still_exposed(session, &run, scope, &outcome).losses
    }

    pub(super) fn new(session: &Session, run: &Run, scope: &Scope) -> Self {
        let (run, named, mut outcome) = scoped(session, run, scope);
        let (started, is_whole) =
            (session.actions_started(), matches!(scope.extent, Extent::Run(_)));
        let is_series =
            named.last().is_some_and(|last| scope.first < session.timeline.baseline(last + 1))
                || session.restarted_brokers(scope).is_some();
        outcome.skipped.take_if(|_| is_series);
        let is_measured = is_measured(session, &outcome);
        let (scene, now) = (run.scene(), run.simulation());
        let mut harms = match is_measured {
            true => Harms::of_run(&run, scope.start, is_whole),
            false => Harms::of_scene(scene),
        };
        if is_whole {
            harms.check_failover(scene, now);
        }
        let states = || run.placement().states_of(scope.first..started);
        let outage = || {
            let placement = run.placement().until(run.position(), session.now());
            placement.longest_outage(states())
        };
        let outage_ms = if is_measured { outage() } else { 0 };
        let early_commits = early_commits(run.events(), scope.start);
        let Exposed { losses: exposed, needs_replaced_pod } =
            still_exposed(session, &run, scope, &outcome);
        harms.trace.can_skip_more = !exposed.is_empty();
        let skipped = run.skipped().into_iter();
        let skipped = skipped.filter(|(action, _)| (scope.first..started).contains(action));
        Self {
            subject: session.subject(scope, &outcome, run.flavor()),
            is_measured,
            is_whole,
            is_series,
            start: scope.start,
            early_commits,
            exposed,
            needs_replaced_pod,
            design: match run.flavor() {
                Flavor::Kaas => session.design(),
                Flavor::Kafka => Rules::default(),
            },
            had_no_broker: is_measured
                && !harms.worst().is_some_and(Harm::is_lasting)
                && outage_ms >= harms.longest_pause_ms()
                && run.placement().had_no_broker(states()),
            harms,
            moves: if is_series { run.placement().moves(states()) } else { outcome.moved },
            outage_ms,
            is_restart: session.ended_restart().is_some(),
            pace: session.restart_pace(),
            peak: session.ended_restart().and_then(|actions| busiest(&run, actions)),
            unapplied: skipped.count().saturating_sub(outcome.skipped.is_some().into()),
            outcome,
            run,
        }
    }

    /// Until the harms are measured, the conclusion counts the unconsumed partitions of `group`.
    pub(super) fn answer(&self, group: Option<&str>) -> Answer {
        let harm = self.harms.worst();
        let costs = self.costs(self.stated_placement().is_some() || !self.reports_moves());
        let tone = Harm::tone(harm.or(self.had_no_broker.then_some(Harm::Paused)));
        let mut answer = Answer::new(tone, title(self.subject.clone(), self.effects(group)));
        answer.costs = costs;

        answer.can_erase_offsets = self.can_erase_offsets();
        let (mut reason, mut remarks) = self.explain();
        if self.had_no_broker {
            remarks.splice(..0, reason.replace(Explanation::NoBroker));
        }
        let skipped = self.outcome.skipped.clone();
        answer.reason = skipped.or(reason.map(|why| self.say(why)));
        let notes = &mut answer.notes;
        if self.run.flavor() == Flavor::Kafka && self.is_failover() {
            notes.push(keys::OUTCOME_OFFSETS_KAFKA.into());
        }
        notes.extend(remarks.into_iter().map(|why| self.say(why)));
        notes.extend([self.pins(), self.peak(), self.pace()].into_iter().flatten());
        notes.extend(self.offsets_notes());
        answer.steps.extend(self.pin_remedy());
        qualify(&mut answer, self.limits(), &[(&self.harms, None)]);
        answer
    }

    /// What to do about groups that a pin keeps on a broker that is down or does not exist.
    fn pin_remedy(&self) -> Vec<Step> {
        let scene = self.run.scene();
        let has_alternative = scene.brokers.iter().any(|broker| broker.health == Health::Alive);
        let is_stuck = self.is_measured
            && self.harms.switched_off.is_none()
            && scene.unavailable().any(|group| group.pinned);
        match is_stuck && has_alternative {
            true => vec![Step::new(keys::OUTCOME_MOVE_PIN)],
            false => Vec::new(),
        }
    }

    /// The clauses of the conclusion: where groups have moved, and the worst harm. A lasting harm comes first.
    pub(super) fn effects(&self, group: Option<&str>) -> [Option<Message>; 2] {
        let mut effects = [self.stated_placement(), self.effect(group)];
        if self.harms.worst().is_some_and(Harm::is_lasting) {
            effects.reverse();
        }
        effects
    }

    /// Whether the answer reports moves. It does not if it reports an outage of all brokers, or if
    /// none of the moved groups has a running coordinator.
    fn reports_moves(&self) -> bool {
        let scene = self.run.scene();
        let stranded = scene.unavailable().filter(|group| group.moved).count();
        !self.had_no_broker && (stranded == 0 || stranded < scene.moved)
    }

    pub(super) fn stated_placement(&self) -> Option<Message> {
        let moves =
            || counted(keys::OUTCOME_MOVES, self.moves).filter(|_| self.harms.worst().is_none());
        self.placement().or_else(moves).filter(|_| self.reports_moves())
    }

    /// What the costs cover.
    pub(super) fn coverage(&self) -> Message {
        self.harms.coverage(self.start, keys::OUTCOME_ALL_GROUPS.into())
    }

    /// The rows that add to the conclusion.
    fn costs(&self, states_moves: bool) -> Costs {
        let mut costs = Costs::default();
        if !self.has_costs() {
            return costs;
        }
        costs.scope = Some(self.coverage());
        for row in self.rows().into_iter().chain(self.harms.counts()) {
            let is_relevant = match row.metric {
                Metric::Moves => !states_moves,
                _ if self.is_cut_off() && row.amount.is_zero() => false,
                Metric::LongestOutage | Metric::Unconsumed if self.had_no_broker => false,
                // Consumers keep their partitions without a coordinator, so a longer pause hides an outage.
                Metric::LongestOutage => {
                    self.harms.worst().is_none() || self.outage_ms > self.harms.longest_pause_ms()
                }
                _ => true,
            };
            let is_shown = is_relevant && self.harms.adds_to_conclusion(&row);
            costs.record(is_shown, row.metric, [row.amount]);
        }
        costs
    }

    /// Where groups have moved, unless a group has moved several times.
    pub(super) fn placement(&self) -> Option<Message> {
        let is_net = !self.is_series || (self.moves > 0 && self.moves == self.outcome.moved);
        // A change of topics is not expected to move groups, so the conclusion reports its harm
        // without adding that no group moved.
        let is_irrelevant = self.moves == 0
            && self.harms.worst().is_some()
            && matches!(self.outcome.action, ActionKind::Topic(_) | ActionKind::DeleteTopic(_));
        self.outcome.placement(self.run.flavor()).filter(|_| is_net && !is_irrelevant)
    }

    /// The worst effect on consumers.
    fn effect(&self, group: Option<&str>) -> Option<Message> {
        match self.harms.worst() {
            _ if self.had_no_broker => Some(
                Message::new(keys::OUTCOME_NO_BROKER).with("time", vec![time(self.no_broker_ms())]),
            ),
            Some(harm) => self.harms.clause(harm),
            None if !self.is_measured => {
                counted(keys::OUTCOME_STILL_PAUSED, self.run.unconsumed_partitions(group?))
            }
            None if self.is_cut_off() => {
                counted(keys::OUTCOME_CUT_OFF, self.outcome.consumers.removed)
            }
            None if !self.missing_topics().is_empty() => Some(keys::OUTCOME_TOPIC_MISSING.into()),
            None => (self.harms.disruption.is_some() && self.has_costs())
                .then(|| keys::OUTCOME_NOT_PAUSED.into()),
        }
    }

    /// The longest time without a running broker that has ended since the start.
    fn no_broker_ms(&self) -> Millis {
        let (now, mut times) = (self.run.simulation().now(), Vec::<Range<Millis>>::new());
        for time in self.run.placement().times_without_broker() {
            match times.last_mut() {
                Some(last) if last.end == time.start => last.end = time.end,
                _ => times.push(time),
            }
        }
        times.retain(|time| (self.start..=now).contains(&time.end));
        let lengths = times.iter().map(|time| time.end - time.start);
        lengths.max().unwrap_or_default()
    }

    /// Whether a network fault has cost consumers their membership. Fetches are not simulated, so they count as consuming.
    pub(super) fn is_cut_off(&self) -> bool {
        self.outcome.consumers.removed > 0
            && self.actions().any(|kind| *kind == ActionKind::NetworkFault)
    }

    pub(super) fn changes_brokers(&self) -> bool {
        self.actions().any(|kind| kind.changes_brokers())
    }

    pub(super) fn actions(&self) -> impl Iterator<Item = &ActionKind> {
        self.outcome.earlier.iter().chain([&self.outcome.action])
    }

    /// Whether the actions concern running consumers, so that a cost of 0 is worth saying.
    pub(super) fn has_costs(&self) -> bool {
        let is_about_members = matches!(
            self.outcome.action,
            ActionKind::Consumer { .. }
                | ActionKind::AddConsumers { .. }
                | ActionKind::NetworkFault
        );
        let matters = self.is_whole || is_about_members || self.moves > 0 || self.had_no_broker;
        self.is_measured
            && self.outcome.skipped.is_none()
            && (matters || self.harms.worst().is_some())
    }

    /// The costs to consumers, and then those of the coordinators.
    pub(super) fn metrics(&self) -> impl Iterator<Item = Metric> {
        self.harms.metrics().chain([Metric::LongestOutage, Metric::Moves])
    }

    pub(super) fn trace(&self) -> Trace {
        let mut trace = self.harms.trace.clone();
        trace.coordination.moves = Some(self.moves);
        trace.coordination.outage_ms = Some(self.outage_ms);
        trace
    }

    pub(super) fn rows(&self) -> Vec<Row> {
        let trace = self.trace();
        self.metrics().map(|metric| Row::of(metric, &trace)).collect()
    }

    /// The limits that follow from the actions. [`qualify`] adds those of the measurement.
    pub(super) fn limits(&self) -> Vec<Limit> {
        let limits = [
            self.refused_request().map(|(api, error)| Limit::Refused(api, error)),
            Some(self.missing_topics())
                .filter(|topics| !topics.is_empty())
                .map(Limit::MissingTopics),
            self.waited(),
            self.is_cut_off().then_some(Limit::Fetches),
            self.unstorable_offsets(),
            self.offsets_risk(),
            (self.design.changes_offsets() && self.moves > 0).then_some(Limit::OnlyEarlyCommit),
            self.unapplied(),
        ];
        limits.into_iter().flatten().collect()
    }

    pub(super) fn waited(&self) -> Option<Limit> {
        let has_waited = self.is_whole
            && self.outage_ms > 0
            && self.moves == 0
            && self.outcome.unavailable == 0
            && self.run.scene().brokers.len() > 1;
        SwitchedOff::in_system(self.run.simulation().system(), true)?;
        has_waited.then_some(Limit::Waited)
    }

    /// Whether groups have moved away from a broker that stopped.
    pub(super) fn is_failover(&self) -> bool {
        let mut actions = self.actions();
        self.moves > 0
            && actions.any(|kind| matches!(kind, ActionKind::Kill(_) | ActionKind::Stop(_)))
    }

    pub(super) fn unstorable_offsets(&self) -> Option<Limit> {
        let groups = self.outcome.effects.offsets_at_risk.clone()?;
        (!groups.is_empty()).then_some(Limit::OffsetsAtRisk(groups))
    }

    pub(super) fn offsets_risk(&self) -> Option<Limit> {
        Limit::offsets_risk(&self.exposed, self.design)
    }

    /// Explains [`Self::offsets_risk`], and why a move may have repeated no record.
    pub(super) fn offsets_notes(&self) -> impl Iterator<Item = Message> {
        let records = self.harms.disruption.as_ref().and_then(|all| all.records);
        let saves_repeats =
            !self.early_commits.is_empty() && records.is_some_and(|records| records.repeated == 0);
        let all = (self.exposed.len() > NAMES_MAX).then(|| {
            let names = Vec::from_iter(self.exposed.keys().map(|id| shown(id)));
            Message::new(keys::OUTCOME_ALL_EXPOSED).with("names", names.join(", "))
        });
        let notes = [
            self.needs_replaced_pod.then(|| keys::OUTCOME_POD_LEAVES.into()),
            self.risk_condition().map(|condition| {
                Message::new(keys::OUTCOME_OFFSETS_KAAS).with("condition", vec![condition])
            }),
            saves_repeats.then(|| keys::OUTCOME_EARLY_COMMIT_SAVES.into()),
        ];
        all.into_iter().chain(notes.into_iter().flatten())
    }

    /// Whether the groups at risk are so only because of what their new coordinator has cached.
    pub(super) fn needs_stale_cache(&self) -> bool {
        self.design.depends_on_cache() || self.exposed.values().all(|loss| *loss == Loss::Rewound)
    }

    /// When offsets are lost, if any group is at that risk.
    pub(super) fn risk_condition(&self) -> Option<Message> {
        let key = match self.needs_stale_cache() {
            true => keys::OUTCOME_OFFSETS_STALE,
            false => keys::OUTCOME_OFFSETS_CONDITION,
        };
        (!self.exposed.is_empty()).then(|| key.into())
    }

    pub(super) fn can_erase_offsets(&self) -> bool {
        !self.harms.lost.is_empty() || !self.exposed.is_empty()
    }

    pub(super) fn unapplied(&self) -> Option<Limit> {
        (self.unapplied > 0).then_some(Limit::Unapplied(self.run.flavor(), self.unapplied))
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
        let unpinned = scene.groups.iter().filter(|group| group.moved && !group.pinned);
        sentences([
            counted(keys::OUTCOME_PINS_REMOVED, effects.pins_removed),
            counted(keys::OUTCOME_PINS_ADDED, effects.pins_added),
            counted(keys::OUTCOME_NO_PIN, unpinned.count()).filter(|_| is_failover),
        ])
    }

    pub(super) fn say(&self, explanation: Explanation) -> Message {
        explanation.message(self.run.flavor())
    }

    fn peak(&self) -> Option<Message> {
        let (broker, groups) = self.peak.as_ref()?;
        Some(count(keys::RESTART_PEAK, *groups).with("broker", self.run.broker_name(broker)))
    }

    pub(super) fn pace(&self) -> Option<Message> {
        self.pace.clone()
    }
}
