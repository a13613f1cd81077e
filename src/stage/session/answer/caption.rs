//! What a slide says: the answer for an action or for the run so far, and the costs.

use std::collections::BTreeSet;
use std::ops::Range;
use std::sync::Arc;

use orrery_measure::answer::{Answer, Metric, Tone, sentence};
use orrery_model::base::cast::u64_of;
use orrery_model::base::collect::Collect;
use orrery_model::base::messages::Message;
use orrery_model::base::time::Millis;
use orrery_scenario::walkthrough::FigureKind;

use super::harm::Harm;
use super::run_summary::RunSummary;
use super::scope::{Extent, Scope};
use super::words::{clauses, count, named, title};
use crate::{ActionKind, Session, keys};

/// A slide's title, and the paragraphs of its text.
pub type Caption = (Message, Vec<Message>);

impl Session {
    /// The name and the explanation of the phase at the position.
    #[must_use]
    pub fn phase_caption(&self) -> Option<(Message, Option<Message>)> {
        let phase = self.phase_index().and_then(|index| self.phases().get(index));
        let flavor = self.primary().flavor();
        match phase.and_then(|phase| Some((self.phase_title(phase)?, self.phase_text(phase)))) {
            None => Some((self.outcome(flavor)?.action_title(flavor), None)),
            caption => caption,
        }
    }

    /// The answer for the last action or rolling restart. If `compares`, it is about all systems, and
    /// otherwise about the first.
    #[must_use]
    pub fn action_caption(&self, compares: bool) -> Option<Caption> {
        let mut answer = self.slide_answer(false, compares, None, &|subject| subject)?;
        if compares {
            // A comparison states its limits once, on the final slide with the costs.
            answer.limits.clear();
        } else if let caption @ Some(_) = self.no_move_caption() {
            return caption;
        } else if self.step_of_action().figure == FigureKind::Cluster
            && self.ended_restart().is_none()
            && let Some(run_summary) = self.slide_summary(false, None)
            && run_summary.harms.worst() == Some(Harm::Paused)
        {
            // Cards do not draw the length of a pause, so the text states it.
            let pause = run_summary.harms.clause(Harm::Paused).map(sentence);
            let heading = title(run_summary.subject.clone(), [run_summary.placement(), None]);
            let (_, paragraphs) = Self::caption_of(answer);
            return Some((heading, pause.into_iter().chain(paragraphs).collect()));
        }
        Some(Self::caption_of(answer))
    }

    /// The conclusion as a slide's title, and a paragraph for the reason and for each limit.
    #[must_use]
    pub fn caption_of(answer: Answer) -> Caption {
        let paragraphs = answer.reason.into_iter().chain(answer.limits);
        (answer.conclusion, paragraphs.collect())
    }

    /// The answer for the last action or rolling restart, or for all actions so far, in one group or all.
    /// `subject` rewords what it is about.
    #[must_use]
    pub fn slide_answer(
        &self,
        is_total: bool,
        compares: bool,
        group: Option<&str>,
        subject: &dyn Fn(Message) -> Message,
    ) -> Option<Answer> {
        let scope = self.slide_scope(is_total)?;
        let runs = self.runs().iter().take(1 + usize::from(compares));
        let run_summaries = runs.map(|run| {
            let mut run_summary = RunSummary::new(self, run, &scope).within(group, self);
            run_summary.subject = subject(run_summary.subject);
            // The answer for a sweep counts stale copies in place of moves.
            if is_total && run_summary.outcome.action == ActionKind::Sweep {
                run_summary.outcome.action = ActionKind::Wait;
            }
            run_summary
        });
        let run_summaries = Vec::from_iter(run_summaries);
        if let [kaas, kafka] = run_summaries.as_slice() {
            return Some(self.comparison(&scope, [kaas, kafka]).0);
        }
        let run_summary = run_summaries.first()?;
        let mut answer = run_summary.answer(None);
        if group.is_some() {
            answer.conclusion =
                title(run_summary.subject.clone(), [run_summary.worst_harms(1), None]);
        }
        Some(answer)
    }

    /// The answer for the last action or rolling restart, as far as it concerns one group.
    /// `None` if the answer for all groups says more.
    #[must_use]
    pub fn group_answer(&self, group: &str) -> Option<Answer> {
        let run_summary = self.slide_summary(false, Some(group))?;
        let mut answer = run_summary.answer(None);
        let placed = run_summary.run.scene().group(group)?;
        let broker = placed.coordinator.as_ref().filter(|_| placed.moved);
        if run_summary.harms.worst() == Some(Harm::NoCoordinator)
            || run_summary.outcome.skipped.is_some()
        {
            return None;
        }
        let effect = run_summary.worst_harms(1)?;
        let about = |key| named(key, group).with("effect", vec![effect.clone()]);
        let effect = match (broker, &run_summary.outcome.action) {
            (Some(broker), _) => {
                about(keys::OUTCOME_GROUP_MOVED).with("broker", run_summary.run.broker_name(broker))
            }
            (None, ActionKind::AddConsumers { .. } | ActionKind::Consumer { .. }) => effect,
            (None, _) => about(keys::OUTCOME_IN_GROUP),
        };
        answer.conclusion = title(run_summary.subject, [Some(effect), None]);
        Some(answer)
    }

    /// The two worst harms of all actions so far, to one group or to all, with a cause.
    #[must_use]
    pub fn total_answer(&self, subject: &Message, group: Option<&str>) -> Option<Answer> {
        let mut answer = self.slide_answer(true, false, group, &|_| subject.clone())?;
        let run_summary = self.slide_summary(true, group)?;

        let worst = run_summary.harms.worst();
        if worst.is_some() || group.is_some() {
            answer.conclusion = title(subject.clone(), [run_summary.worst_harms(2), None]);
        }
        // A pause is explained on the slide of the action that caused it, so prefer to explain the
        // repeated records here.
        let has_repeats =
            worst == Some(Harm::Paused) && run_summary.harms.amount(Harm::Repeated) > 0;
        let explained = has_repeats.then_some(Harm::Repeated).or(worst);
        answer.reason =
            explained.and_then(|harm| run_summary.why(harm).map(|why| run_summary.say(why)));
        Some(answer)
    }

    /// When kaas loses offsets, if the actions so far have put this group, or any, at that risk.
    #[must_use]
    pub fn offsets_risk_condition(&self, group: Option<&str>) -> Option<Message> {
        self.slide_summary(true, group)?.risk_condition()
    }

    /// How many groups have lost offsets in the actions so far, and how many others can lose them.
    #[must_use]
    pub fn lost_and_exposed(&self) -> [usize; 2] {
        let run_summary = self.slide_summary(true, None);
        run_summary.map_or([0; 2], |own| [own.harms.lost.len(), own.exposed.len()])
    }

    /// The last action's longest pause, in one group or in any, if that is its worst harm.
    #[must_use]
    pub fn longest_pause(&self, group: Option<&str>) -> Option<Range<Millis>> {
        let harms = self.slide_summary(false, group)?.harms;
        let is_worst = harms.worst() == Some(Harm::Paused);
        Some(harms.trace.disruption?.longest.filter(|_| is_worst)?.time)
    }

    /// The groups that the slide of the last action names as able to lose offsets.
    #[must_use]
    pub fn groups_at_risk(&self) -> BTreeSet<Arc<str>> {
        // A slide can rest inside its action, and its caption is about the action's end.
        let mut ended = self.clone();
        if self.is_within_phases() {
            ended.seek_action(self.actions_started());
        }
        let scope = ended.slide_scope(false);
        let exposed = scope.map(|scope| RunSummary::exposed_in(&ended, ended.primary(), &scope));
        exposed.unwrap_or_default().into_keys().into_set()
    }

    fn slide_summary(&self, is_total: bool, group: Option<&str>) -> Option<RunSummary> {
        let scope = self.slide_scope(is_total)?;
        Some(RunSummary::new(self, self.primary(), &scope).within(group, self))
    }

    /// The amount of each harm in the first system, the worst first, and then the number of moves.
    #[must_use]
    pub fn severity(&self, is_total: bool, group: Option<&str>) -> Option<([u64; 7], usize)> {
        let run_summary = self.slide_summary(is_total, group)?;
        Some((Harm::ALL.map(|harm| run_summary.harms.amount(harm)), run_summary.moves))
    }

    /// What all actions so far have cost one group, or all, in the first system: each metric and value, with [`Tone::Ok`] if it is nothing.
    #[must_use]
    pub fn total_costs(&self, group: Option<&str>) -> Vec<(Metric, Message, Tone)> {
        let rows = self.slide_summary(true, group).map(|run_summary| {
            let mut rows = match group {
                Some(_) => run_summary.harms.rows(),
                None => run_summary.rows(),
            };
            rows.retain(|row| row.metric != Metric::Skipped || !run_summary.harms.hides_skipped());
            rows
        });
        let rows = rows.into_iter().flatten().map(|row| {
            let tone = match row.amount.number {
                // The colours are those of the charts.
                Some(1..) if row.metric == Metric::LongestOutage => Tone::Warning,
                Some(1..) if row.metric == Metric::LongestPause => Tone::Error,
                Some(1..) => Harm::tone(row.harm()),
                _ if row.amount.is_zero() => Tone::Ok,
                _ => Tone::Neutral,
            };
            (row.metric, row.amount.text, tone)
        });
        rows.collect()
    }

    /// The heading of [`Self::total_costs`], with the rate that they assume.
    #[must_use]
    pub fn costs_heading(&self, subject: Message, group: Option<&str>) -> Option<Message> {
        Some(self.slide_summary(true, group)?.harms.at_rate(subject))
    }

    /// The time that [`Self::total_costs`] cover.
    #[must_use]
    pub fn total_stretch(&self) -> Option<std::ops::Range<u64>> {
        Some(self.slide_scope(true)?.start..self.now())
    }

    fn slide_scope(&self, is_total: bool) -> Option<Scope> {
        if !is_total {
            return self.finished_restart().or_else(|| self.last_action());
        }
        let presented = self.presented_actions();
        let presented =
            Vec::from_iter(presented.take_while(|index| *index < self.actions_started()));
        self.scope_from(*presented.first()?, Extent::Run(presented))
    }

    /// The caption for an added broker that moved no group. The answer would not say so, because it
    /// adds up consecutive additions.
    fn no_move_caption(&self) -> Option<Caption> {
        let outcome = self.outcome(self.primary().flavor()).filter(|outcome| {
            matches!(outcome.action, ActionKind::AddBrokers(_)) && outcome.no_move.is_none()
        })?;
        let mut before = self.clone();
        before.seek_action(self.last_action_index()?);
        let (scene, before) = (self.primary().scene(), before.primary().scene());
        let has_stayed = scene.pinned > 0
            && scene.groups.iter().all(|group| {
                let old = before.group(&group.id);
                old.is_some_and(|old| old.coordinator == group.coordinator)
            });
        let text = count(keys::OUTCOME_STAYED_TEXT, scene.pinned)
            .with("total", u64_of(scene.groups.len()));
        has_stayed.then(|| (count(keys::OUTCOME_STAYED, outcome.brokers), vec![text]))
    }
}

impl RunSummary {
    /// Leaves out the harms to other groups.
    pub(super) fn within(mut self, group: Option<&str>, session: &Session) -> Self {
        if let Some(group) = group {
            let (run, harms, start) = (&self.run, &mut self.harms.trace, self.start);
            let placement = run.placement().until(run.position(), session.now());
            self.outage_ms = placement.longest_outage_of(group, start).min(self.outage_ms);
            harms.disruption = run.disruption(start, |id| id == group);
            self.early_commits.retain(|id| **id == *group);
            self.exposed.retain(|id, _| **id == *group);
            harms.can_skip_more = !self.exposed.is_empty();
            harms.lost.retain(|id| **id == *group);
            harms.stopped.retain(|(id, _)| run.consumers(group).iter().any(|own| own.id == *id));
            if run.scene().unavailable().all(|own| *own.id != *group) {
                harms.unavailable.0 = 0;
            }
        }
        self
    }

    /// The worst harms as clauses, or that there is none. `None` without consumers.
    fn worst_harms(&self, count: usize) -> Option<Message> {
        let harms = &self.harms;
        // A pause that has not ended has no duration.
        let is_open = |harm| harm == Harm::Paused && harms.amount(Harm::StillPaused) > 0;
        let worst = Harm::ALL.into_iter().filter(|harm| harms.amount(*harm) > 0 && !is_open(*harm));
        let worst = worst.take(count).filter_map(|harm| harms.clause(harm));
        let none = harms.disruption.as_ref().map(|_| keys::OUTCOME_NOT_PAUSED.into());
        worst.reduce(clauses).or(none)
    }
}
