//! What the actions of a scope have done in one system, and the answer for that system alone.

use orrery_analysis::answer::{Answer, Metric, value};
use orrery_model::base::cast::u64_of;
use orrery_model::base::messages::Message;
use orrery_model::base::time::Millis;
use orrery_scenario::Flavor;

use super::harm::{Harm, Harms, Row, SwitchedOff};
use super::scope::{Extent, Scope};
use super::words::{self, count, counted, time, title};
use crate::{ActionKind, Outcome, RestartCost, Run, Session, keys};

pub(super) struct Account {
    /// Its changes count from the scope's first action.
    pub(super) run: Run,
    pub(super) outcome: Outcome,
    pub(super) subject: Message,
    pub(super) harms: Harms,
    /// Whether the actions are over and the position is at rest, so that all harms are known.
    pub(super) is_measured: bool,
    /// Whether the answer is about the whole run.
    is_whole: bool,
    /// Whether there are several actions with effects of their own.
    pub(super) is_series: bool,
    /// In a series, a group that leaves and returns counts twice.
    pub(super) moves: usize,
    /// The longest time for which a group had no running coordinator.
    pub(super) outage_ms: Millis,
    pub(super) restart: Option<RestartCost>,
    /// The number of actions that the system could not apply, unless the outcome says so.
    unapplied: usize,
}

impl Account {
    pub(super) fn new(session: &Session, own: &Run, scope: &Scope) -> Self {
        let (mut run, started) = (own.clone(), session.actions_started());
        let [kaas, kafka] = session.timeline.frames_before(scope.first);
        let is_first = run.flavor() == session.primary().flavor();
        run.seek(run.position(), if is_first { kaas } else { kafka });
        let named = match &scope.extent {
            Extent::Action => session.overlapping_actions(),
            Extent::Restart(actions) => actions.clone().collect(),
            Extent::Run(named) => named.clone(),
        };
        let is_whole = matches!(scope.extent, Extent::Run(_));
        let mut outcome = session.outcome_of(&run, &named, is_whole);
        let is_series = named
            .last()
            .is_some_and(|last| scope.first < session.timeline.baseline(last + 1))
            || session.restarted_brokers(scope).is_some();
        outcome.skipped.take_if(|_| is_series);
        let is_measured = outcome.finished && !session.is_playing();
        let (scene, now) = (run.scene(), run.simulation());
        let mut harms = match (is_measured, is_whole) {
            (false, _) => Harms::of_scene(scene),
            (true, true) => Harms::measure(scene, now, None, run.events(), scope.start),
            (true, false) => Harms::measure(
                scene,
                now,
                Some(run.before()),
                run.recent_events(),
                scope.start,
            ),
        };
        harms.switched_off = is_whole.then(|| SwitchedOff::of(scene, now)).flatten();
        let states = || run.placement().states_of(scope.first..started);
        let outage = || {
            let placement = run.placement().until(run.position(), session.now());
            let ms = placement.longest_outage(states());
            ms.min(session.now().saturating_sub(scope.start))
        };
        let skipped = run.skipped().into_iter();
        let skipped = skipped.filter(|(action, _)| (scope.first..started).contains(action));
        Self {
            subject: session.subject(scope, &outcome),
            harms,
            is_measured,
            is_whole,
            is_series,
            moves: match is_series {
                true => run.placement().moves(states()),
                false => outcome.moved,
            },
            outage_ms: if is_measured { outage() } else { 0 },
            restart: session.restart_cost(run.flavor()),
            unapplied: skipped
                .count()
                .saturating_sub(outcome.skipped.is_some().into()),
            outcome,
            run,
        }
    }

    /// Until the harms are measured, the conclusion counts the unconsumed partitions of `group`.
    pub(super) fn answer(&self, group: Option<&str>) -> Answer {
        let harm = self.harms.worst();
        let (placement, effect) = (self.placement(), self.effect(group));
        let states_moves = placement.is_some() || (harm.is_none() && self.moves > 0);
        let placement = placement
            .or_else(|| counted(keys::OUTCOME_MOVES, self.moves).filter(|_| harm.is_none()));
        let effects = match harm.is_some_and(Harm::is_lasting) {
            true => [effect, placement],
            false => [placement, effect],
        };
        let mut answer = Answer::new(Harm::tone(harm), title(self.subject.clone(), effects));
        // Consumers read on without a coordinator, so that time counts only if it is the longer one.
        let pause_ms = self
            .harms
            .disruption
            .as_ref()
            .map_or(0, |own| own.longest_ms());
        let hides_outage = harm == Some(Harm::NoCoordinator) || self.outage_ms <= pause_ms;
        let is_told = |row: &Row| {
            (states_moves && row.label == Message::from(Metric::Moves))
                || (harm.is_some() && hides_outage && row.harm == Some(Harm::NoCoordinator))
        };
        let rows = self.rows().into_iter().filter(|_| self.has_costs());
        for row in rows.filter(|row| self.harms.adds_to_conclusion(row) && !is_told(row)) {
            answer.costs.push(row.label, [row.value]);
        }
        let mut sentences = self.explanations().into_iter();
        answer.reason = sentences.next();
        answer.limits = [self.waited(), self.offsets_warning(), self.unapplied()]
            .into_iter()
            .flatten()
            .collect();
        let notes = self.offsets_note().into_iter().chain(sentences);
        answer.notes = Vec::from_iter(notes.chain(self.remarks()).chain(self.pace()));
        answer
            .notes
            .retain(|note| Some(note) != answer.reason.as_ref());
        self.harms.qualify(&mut answer);
        answer
    }

    /// Where groups have moved, unless a group has moved several times.
    pub(super) fn placement(&self) -> Option<Message> {
        let is_net = !self.is_series || (self.moves > 0 && self.moves == self.outcome.moved);
        // A change of topics is not expected to move groups, so its harm stands alone.
        let is_aside = self.moves == 0
            && self.harms.worst().is_some()
            && matches!(
                self.outcome.action,
                ActionKind::Topic(_) | ActionKind::DeleteTopic(_)
            );
        self.outcome.placement().filter(|_| is_net && !is_aside)
    }

    /// The worst effect on consumers.
    fn effect(&self, group: Option<&str>) -> Option<Message> {
        match self.harms.worst() {
            Some(harm) => self.harms.clause(harm),
            None if !self.is_measured => counted(
                keys::OUTCOME_STILL_PAUSED,
                self.run.unconsumed_partitions(group?),
            ),
            None => (self.harms.disruption.is_some() && self.has_costs())
                .then(|| keys::OUTCOME_NOT_PAUSED.into()),
        }
    }

    /// Whether the actions concern running consumers, so that a cost of 0 is worth saying.
    pub(super) fn has_costs(&self) -> bool {
        let is_about_members = matches!(
            self.outcome.action,
            ActionKind::Consumer { .. }
                | ActionKind::AddConsumers { .. }
                | ActionKind::NetworkFault
        );
        let matters = self.is_whole || is_about_members || self.moves > 0;
        self.is_measured
            && self.outcome.skipped.is_none()
            && (matters || self.harms.worst().is_some())
    }

    /// The costs to consumers, and then those of the coordinators.
    pub(super) fn rows(&self) -> Vec<Row> {
        let is_open = self.outcome.unavailable > 0;
        let outage = time(self.outage_ms);
        let mut rows = self.harms.rows();
        rows.push(Row {
            label: keys::OUTCOME_COST_OUTAGE.into(),
            harm: Some(Harm::NoCoordinator),
            value: if is_open {
                value::at_least(outage)
            } else {
                outage
            },
            matters: self.outage_ms > 0,
        });
        rows.push(Row {
            label: Metric::Moves.into(),
            harm: None,
            value: value::count(u64_of(self.moves)),
            matters: self.moves > 0,
        });
        rows
    }

    /// Says that groups had no coordinator until their broker returned, because no failover could run.
    pub(super) fn waited(&self) -> Option<Message> {
        let has_waited = self.is_whole
            && self.outage_ms > 0
            && self.moves == 0
            && self.outcome.unavailable == 0
            && self.run.scene().brokers.len() > 1;
        let off =
            SwitchedOff::in_system(self.run.simulation().system(), true).filter(|_| has_waited)?;
        Some(Message::new(keys::OUTCOME_WAITED).with("off", <&str>::from(off)))
    }

    /// Whether groups have moved away from a broker that stopped.
    fn is_failover(&self) -> bool {
        let mut actions = self.outcome.earlier.iter().chain([&self.outcome.action]);
        self.moves > 0
            && actions.any(|kind| matches!(kind, ActionKind::Kill(_) | ActionKind::Stop(_)))
    }

    /// How kaas could have lost offsets in this run.
    pub(super) fn offsets_warning(&self) -> Option<Message> {
        match self.outcome.effects.offsets_at_risk.as_deref() {
            Some(groups @ [_, ..]) => Some(
                Message::new(keys::OUTCOME_OFFSETS_AT_RISK).with("groups", words::groups(groups)),
            ),
            _ => (self.run.flavor() == Flavor::Kaas
                && self.is_measured
                && self.is_failover()
                && self.harms.lost.is_empty())
            .then(|| keys::OUTCOME_OFFSETS_KAAS.into()),
        }
    }

    fn offsets_note(&self) -> Option<Message> {
        (self.run.flavor() == Flavor::Kafka && self.is_failover())
            .then(|| keys::OUTCOME_OFFSETS_KAFKA.into())
    }

    pub(super) fn unapplied(&self) -> Option<Message> {
        let system = self.run.flavor().name();
        (self.unapplied > 0)
            .then(|| count(keys::OUTCOME_UNAPPLIED, self.unapplied).with("system", system))
    }

    pub(super) fn pace(&self) -> Option<Message> {
        self.restart.as_ref()?.pace()
    }
}
