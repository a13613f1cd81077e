//! What the actions of a scope have done in one system, and the answer for that system alone.

use std::collections::{BTreeMap, BTreeSet};
use std::ops::Range;
use std::sync::Arc;

use orrery_measure::answer::{Answer, Costs, Metric, Step, counted, value};
use orrery_measure::experiment::{Column, HARMS, Table};
use orrery_measure::narrator::{Narration, narrate};
use orrery_model::base::messages::Message;
use orrery_model::base::names::shown;
use orrery_model::base::time::Millis;
use orrery_model::kaas::assignment::Health;
use orrery_model::kaas::cluster::Loss;
use orrery_model::protocol::design::Rules;
use orrery_scenario::Flavor;

use super::culprit::Suspect;
use super::explanation::Explanation;
use super::exposure::{Exposed, Search};
use super::harms::{Harms, SwitchedOff};
use super::limit::{Limit, NAMES_MAX};
use super::measures::busiest;
use super::scope::{Extent, Scope};
use super::words::{count, named, sentences};
use crate::effects::{early_commits, offsets_overwritten};
use crate::{ActionKind, Outcome, Run, Session, keys};

#[derive(Clone)]
pub(super) struct RunSummary {
    /// The run, whose changes count from the scope's first action.
    pub(super) run: Run,
    pub(super) outcome: Outcome,
    pub(super) subject: Message,
    /// The subject without the group to which it is limited.
    action: Message,
    pub(super) harms: Harms,
    /// The only group that counts, if there is one.
    pub(super) group: Option<Arc<str>>,
    /// The actions that the subject names, if each can have caused a harm by itself.
    pub(super) suspects: Vec<Suspect>,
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

/// The longest time without a running broker that has ended since `start`.
fn no_broker_ms(run: &Run, start: Millis) -> Millis {
    let (now, mut times) = (run.simulation().now(), Vec::<Range<Millis>>::new());
    for time in run.placement().times_without_broker() {
        match times.last_mut() {
            Some(last) if last.end == time.start => last.end = time.end,
            _ => times.push(time),
        }
    }
    times.retain(|time| (start..=now).contains(&time.end));
    times.iter().map(|time| time.end - time.start).max().unwrap_or_default()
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

    /// For one group, or for all.
    pub(super) fn new(session: &Session, run: &Run, scope: &Scope, group: Option<&str>) -> Self {
        let (run, actions, mut outcome) = scoped(session, run, scope);
        let (started, is_whole) =
            (session.actions_started(), matches!(scope.extent, Extent::Run(_)));
        let is_restart = session.restarted_brokers(scope).is_some();
        let is_series =
            actions.last().is_some_and(|last| scope.first < session.timeline.baseline(last + 1))
                || is_restart;
        outcome.skipped.take_if(|_| is_series);
        let is_measured = is_measured(session, &outcome);
        let (scene, now) = (run.scene(), run.simulation());
        let mut harms = match is_measured {
            true => Harms::of_run(&run, scope.start, group),
            false => Harms::of_scene(scene),
        };
        if is_whole {
            harms.check_failover(scene, now);
        }
        let states = || run.placement().states_of(scope.first..started);
        let outage = || {
            let placement = run.placement().until(run.position(), session.now());
            let all = placement.longest_outage(states());
            group.map_or(all, |id| placement.longest_outage_of(id, scope.start).min(all))
        };
        let outage_ms = if is_measured { outage() } else { 0 };
        let counts = |id: &Arc<str>| group.is_none_or(|own| *own == **id);
        let mut early_commits = early_commits(run.events(), scope.start);
        early_commits.retain(counts);
        let Exposed { losses: mut exposed, needs_replaced_pod } =
            still_exposed(session, &run, scope, &outcome);
        exposed.retain(|id, _| counts(id));
        let moves = match group {
            Some(id) if is_series => run.placement().moves_of(id, states()),
            Some(id) => scene.group(id).is_some_and(|own| own.moved).into(),
            None if is_series => run.placement().moves(states()),
            None => outcome.moved,
        };
        if is_measured
            && outage_ms >= harms.longest_pause_ms()
            && run.placement().had_no_broker(states())
        {
            harms.trace.no_broker_ms = no_broker_ms(&run, scope.start);
        }
        harms.trace.can_skip_more = !exposed.is_empty();
        harms.trace.coordination.moves = Some(moves);
        harms.trace.coordination.outage_ms = Some(outage_ms);
        let skipped = run.skipped().into_iter();
        let skipped = skipped.filter(|(action, _)| (scope.first..started).contains(action));
        // The past tense would say that it has succeeded.
        let action = match harms.unstarted.is_empty() || is_series {
            true => session.subject(scope, &outcome, run.flavor()),
            false => session.label(&outcome.action),
        };
        let limited = group.filter(|_| !outcome.action.is_of_consumers());
        Self {
            subject: limited.map_or_else(
                || action.clone(),
                |id| named(keys::OUTCOME_FOR_GROUP, id).with("action", vec![action.clone()]),
            ),
            action,
            group: group.map(Arc::from),
            suspects: match is_series && !is_restart && group.is_none() {
                true => session.suspects(&actions, &outcome, run.flavor()),
                false => Vec::new(),
            },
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
            harms,
            moves,
            outage_ms,
            is_restart: session.ended_restart().is_some(),
            pace: session.restart_pace(),
            peak: session.ended_restart().and_then(|actions| busiest(&run, actions)),
            unapplied: skipped.count().saturating_sub(outcome.skipped.is_some().into()),
            outcome,
            run,
        }
    }

    /// Until the harms are measured, the clause counts the unconsumed partitions of `watched`.
    pub(super) fn narration(&self, watched: Option<&str>) -> Narration {
        let column = Column::of(self.subject.clone(), None, self.harms.trace.clone());
        let mut narration = narrate(Table::from_iter([column]), &HARMS);
        if narration.finding.is_none() {
            narration.clause = if !self.is_measured {
                let unconsumed = watched.map(|id| self.run.unconsumed_partitions(id));
                unconsumed
                    .and_then(|count| counted(orrery_measure::keys::NARRATOR_STILL_PAUSED, count))
            } else if self.is_cut_off() {
                counted(keys::OUTCOME_CUT_OFF, self.outcome.consumers.removed)
            } else if !self.missing_topics().is_empty() {
                Some(keys::OUTCOME_TOPIC_MISSING.into())
            } else {
                narration.clause.filter(|_| self.has_costs())
            };
        }
        // Fetches are not simulated, so a cut-off consumer's 0 means nothing.
        for metric in [Metric::Repeated, Metric::Skipped] {
            if self.is_cut_off() && self.harms.value(metric) == 0 {
                narration.hide(metric);
            }
        }
        narration
    }

    /// What the conclusion is about, and where groups have moved. Of several actions, the one that has caused the
    /// worst harm stands alone, and the clause then has only its part of that harm.
    pub(super) fn frame(&self, narration: &mut Narration) -> (Message, Option<Message>) {
        if let Some((action, part)) = self.culprit() {
            narration.clause = part.or(narration.clause.take());
            return (action, None);
        }
        let placement = self.stated_placement();
        if placement.is_some() || !self.reports_moves() {
            narration.hide(Metric::Moves);
        }
        (if placement.is_some() { &self.action } else { &self.subject }.clone(), placement)
    }

    pub(super) fn answer(&self, watched: Option<&str>) -> Answer {
        let mut narration = self.narration(watched);
        let (subject, placement) = self.frame(&mut narration);
        self.explained(narration.answer(Some(subject), placement))
    }

    /// Adds why it has happened, what is not known, and what to do.
    pub(super) fn explained(&self, answer: Answer) -> Answer {
        self.explained_by(self.explain(), answer)
    }

    /// The same with the result of [`Self::explain`].
    pub(super) fn explained_by(
        &self,
        (reason, remarks): (Option<Explanation>, Vec<Explanation>),
        mut answer: Answer,
    ) -> Answer {
        answer.costs = match self.has_costs() {
            true => Costs { scope: Some(self.coverage()), ..answer.costs },
            false => Costs::default(),
        };
        answer.can_erase_offsets = self.can_erase_offsets();
        answer.reason = self.outcome.skipped.clone().or(reason.map(|why| self.say(why)));
        let notes = &mut answer.notes;
        if self.run.flavor() == Flavor::Kafka && self.is_failover() {
            notes.push(keys::OUTCOME_OFFSETS_KAFKA.into());
        }
        notes.extend(remarks.into_iter().map(|why| self.say(why)));
        notes.extend([self.pins(), self.peak(), self.pace()].into_iter().flatten());
        notes.extend(self.offsets_notes().chain(self.harms.note()));
        answer.steps.extend(self.pin_remedy().into_iter().chain(self.harms.steps()));
        answer.limits.extend(self.limits().into_iter().map(Limit::message));
        answer
    }

    pub(super) fn had_no_broker(&self) -> bool {
        self.harms.worst() == Some(Metric::NoBroker)
    }

    /// What to do about groups that a pin keeps on a broker that is down or does not exist.
    fn pin_remedy(&self) -> Vec<Step> {
        let scene = self.run.scene();
        let has_alternative = scene.brokers.iter().any(|broker| broker.health == Health::Alive);
        // A newer file is about to replace the pins.
        let is_stuck = self.is_measured
            && scene.file_version <= scene.loaded_version
            && self.harms.switched_off.is_none()
            && scene.unavailable().any(|group| group.pinned);
        match is_stuck && has_alternative {
            true => vec![Step::new(keys::OUTCOME_MOVE_PIN)],
            false => Vec::new(),
        }
    }

    /// Whether the answer reports moves. It does not if it reports an outage of all brokers, or if
    /// none of the moved groups has a running coordinator.
    fn reports_moves(&self) -> bool {
        let scene = self.run.scene();
        let stranded = scene.unavailable().filter(|group| group.moved).count();
        !self.had_no_broker() && (stranded == 0 || stranded < scene.moved)
    }

    pub(super) fn stated_placement(&self) -> Option<Message> {
        if let Some(id) = &self.group {
            let placed = self.run.scene().group(id).filter(|own| own.moved && !self.is_series)?;
            let broker = self.run.broker_name(placed.coordinator.as_ref()?);
            return Some(named(keys::OUTCOME_GROUP_MOVED, id).with("broker", broker));
        }
        let moves =
            || counted(keys::OUTCOME_MOVES, self.moves).filter(|_| self.harms.worst().is_none());
        self.placement().or_else(moves).filter(|_| self.reports_moves())
    }

    /// What the costs cover.
    pub(super) fn coverage(&self) -> Message {
        let groups = self.group.as_deref().map(|id| value::name(&shown(id)));
        self.harms.coverage(self.start, groups.unwrap_or(keys::OUTCOME_ALL_GROUPS.into()))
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
        let is_about_members = self.outcome.action.is_of_consumers()
            || self.outcome.action == ActionKind::NetworkFault;
        let matters = self.is_whole || is_about_members || self.moves > 0 || self.had_no_broker();
        self.is_measured
            && self.outcome.skipped.is_none()
            && (matters || self.harms.worst().is_some())
    }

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
        limits.into_iter().flatten().chain(self.harms.limits()).collect()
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
