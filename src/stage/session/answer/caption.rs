//! What a slide says: the answer for an action or for all actions so far, in each of its runs.

use super::words::title;
use crate::keys;
use std::collections::BTreeSet;
use std::ops::Range;
use std::sync::Arc;

use orrery_measure::answer::Metric;
use orrery_model::base::collect::Collect;
use orrery_model::base::messages::Message;
use orrery_model::base::time::Millis;

use super::comparison::{Account, Compared, compare};
use super::run_summary::RunSummary;
use super::scope::{Extent, Scope};
use crate::{ActionKind, Session};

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

    /// The account of named runs, for one group or for all. With a `total`, which becomes its subject, it covers all
    /// presented actions up to each position. Otherwise it covers the last one, or its rolling restart.
    #[must_use]
    pub fn account(
        runs: &[(Message, Self)],
        total: Option<Message>,
        group: Option<&str>,
    ) -> Option<Account> {
        let compared = runs.iter().map(|(name, own)| {
            let scope = if total.is_some() { own.total_scope() } else { own.action_scope()? };
            Some(Compared::of(own, name.clone(), &scope, group))
        });
        let runs = compared.collect::<Option<Vec<_>>>()?;
        let (first, others) = runs.split_first()?;
        let mut account = if others.is_empty() {
            let mut narration = first.summary.narration(None);
            let (subject, placement) = match &total {
                Some(total) => (
                    total.clone(),
                    first.summary.stated_placement().filter(|_| narration.clause.is_none()),
                ),
                None => first.summary.frame(&mut narration),
            };
            let is_pause = narration.finding.is_some_and(|own| own.metric == Metric::Interrupted);
            let moves =
                placement.clone().filter(|_| is_pause).map(|own| title(subject.clone(), own));
            let mut answer = first.summary.explained(narration.answer(Some(subject), placement));
            // The total counts the pauses of all actions, and the reason explains only one.
            if is_pause && total.is_some() && first.session.presented_so_far().len() > 1 {
                answer.reason = answer.reason.map(|why| title(keys::OUTCOME_LONGEST.into(), why));
            }
            Account { answer, narration, moves, is_series: first.summary.is_series }
        } else {
            // The names of the runs already say which has the changed design.
            let plain =
                others.last().filter(|run| run.summary.run.flavor() == first.summary.run.flavor());
            let action = || Some(plain.unwrap_or(first).summary.subject.clone());
            compare(&runs, total.clone().or_else(action))
        };
        if let Some(total) = total {
            // A slide has no notes, so the last one says on what the risk to offsets depends.
            account.answer.limits.extend(runs.iter().find_map(|run| {
                let condition = run.summary.risk_condition()?;
                Some(if others.is_empty() { condition } else { title(run.name.clone(), condition) })
            }));
            account.answer.costs.scope = Some(first.summary.harms.at_rate(total));
        }
        Some(account)
    }

    /// The session once the action at the position has had its effect. The requests that follow it do not end that.
    #[must_use]
    pub fn after_action(&self) -> Self {
        let (mut ended, started) = (self.clone(), self.actions_started());
        let later = self.actions().iter().skip(started);
        let requests =
            later.take_while(|action| matches!(action.kind, ActionKind::Request { .. })).count();
        ended.seek_action(started);
        match (ended.ended_restart(), self.ended_restart()) {
            (None, _) => ended.seek_action(started + requests),
            // At its last instant, the session would describe the whole restart instead of this action.
            (Some(_), None) => ended.seek_position(
                ended.position_at(started, ended.now().saturating_sub(1)).max(self.position),
            ),
            (Some(_), Some(_)) => {}
        }
        ended
    }

    /// The last action's longest pause, in one group or in any, if that is its worst harm.
    #[must_use]
    pub fn longest_pause(&self, group: Option<&str>) -> Option<Range<Millis>> {
        let harms = RunSummary::new(self, self.primary(), &self.action_scope()?, group).harms;
        let is_worst = harms.worst() == Some(Metric::Interrupted);
        Some(harms.trace.disruption?.longest.filter(|_| is_worst)?.time)
    }

    /// The groups that the slide of the last action names as able to lose offsets.
    #[must_use]
    pub fn groups_at_risk(&self) -> BTreeSet<Arc<str>> {
        // A slide can rest inside its action, and its caption is about the action's end.
        let ended = self.after_action();
        let exposed = ended
            .action_scope()
            .map(|scope| RunSummary::exposed_in(&ended, ended.primary(), &scope));
        exposed.unwrap_or_default().into_keys().into_set()
    }

    /// The time that a total covers.
    #[must_use]
    pub fn total_stretch(&self) -> Range<Millis> {
        self.total_scope().start..self.now()
    }

    fn presented_so_far(&self) -> Vec<usize> {
        self.presented_actions().take_while(|index| *index < self.actions_started()).collect()
    }

    pub(super) fn total_scope(&self) -> Scope {
        let presented = self.presented_so_far();
        let first = presented.first().copied();
        first
            .and_then(|first| self.scope_from(first, Extent::Run(presented)))
            .unwrap_or_else(|| self.so_far())
    }

    fn action_scope(&self) -> Option<Scope> {
        let mut presented = self.presented_so_far();
        match presented.last().filter(|last| *last + 1 < self.actions_started()) {
            Some(last) => {
                let first = self.timeline.baseline(last + 1);
                presented.retain(|index| *index >= first);
                self.scope_from(first, Extent::Run(presented))
            }
            None => self.finished_restart().or_else(|| self.last_action()),
        }
    }
}
