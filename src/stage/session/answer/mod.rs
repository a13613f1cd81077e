//! What the actions have meant for consumers, as an [`Answer`].
//!
//! [`scope`] decides which actions count, and [`run_summary`] gathers what they have done in one run.
//! The [narrator](orrery_measure::narrator) words the [`harms`] of one run or of a [`comparison`]. This module adds
//! the action, the [`explanation`] that [`reason`] selects, and each [`limit`].

mod brief;
mod caption;
mod chain;
mod comparison;
mod culprit;
mod early_commit;
mod explanation;
mod exposure;
mod harms;
mod limit;
mod measures;
mod narration;
mod offsets;
mod procedure;
mod reason;
mod releases;
mod report;
mod risky_moves;
mod run_summary;
mod scope;
mod setup;
mod sole_action;
mod subject;
mod words;

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use orrery_measure::answer::{Answer, Costs, Tone, value};
use orrery_measure::experiment::Column;
use orrery_model::base::collect::Collect;
use orrery_model::base::messages::Message;
use orrery_model::kaas::cluster::Loss;
use orrery_model::protocol::design::Rules;
use orrery_scenario::Flavor;

use self::explanation::Explanation;
use self::limit::Limit;
use self::run_summary::RunSummary;
use self::scope::{Extent, Scope};
use crate::{Outcome, Session, keys};

pub use self::brief::{Brief, MainCost};
pub use self::comparison::Account;
pub use self::procedure::Procedure;
pub use self::report::ScenarioAnswer;
pub use self::risky_moves::{CausedMove, RiskyMoves};
pub use self::sole_action::SoleAction;
pub use self::words::{consumer_failure, time as told_time};

/// The answer at a position.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Headline {
    /// If both systems are simulated, it compares them.
    pub answer: Answer,
    /// What the page shows of it first.
    pub brief: Option<Brief>,
    /// In a comparison: what the answer leaves out about each system, kaas first.
    pub summaries: Vec<Option<Message>>,
    /// The groups that can lose offsets on real kaas, and have not in this run.
    pub exposed: Arc<BTreeSet<Arc<str>>>,
    /// The outcome of the last action in the first system.
    pub outcome: Option<Outcome>,
    /// How each of the groups at risk can lose an offset.
    pub losses: BTreeMap<Arc<str>, Loss>,
    design: Rules,
}

impl Headline {
    /// The warning about the groups that can lose offsets.
    #[must_use]
    pub fn offsets_risk(&self) -> Option<Message> {
        Limit::offsets_risk(&self.losses, self.design).map(Limit::message)
    }
}

impl Session {
    /// The answer for the last action or rolling restart. At the end of a scenario that has not
    /// been edited, it is the answer for the whole run. `None` before anything has happened.
    ///
    /// Costs are measured only once the action has finished and playback has stopped. Until then,
    /// the conclusion counts the unconsumed partitions of `group`.
    #[must_use]
    pub fn headline(&self, group: Option<&str>) -> Option<Headline> {
        self.headline_following(group, None)
    }

    /// Like [`Self::headline`], with the costs of the `followed` group first.
    #[must_use]
    pub fn headline_following(
        &self,
        group: Option<&str>,
        followed: Option<&str>,
    ) -> Option<Headline> {
        self.headline_of(self.scope(), group, followed)
    }

    /// The answer for the actions with these indexes, which end with the last one.
    pub(crate) fn answer_for(&self, actions: Vec<usize>) -> Option<Answer> {
        let scope = match actions.as_slice() {
            [first, _, ..] => self.scope_from(*first, Extent::Run(actions)),
            _ => self.last_action(),
        };
        Some(self.headline_of(scope, None, None)?.answer)
    }

    fn headline_of(
        &self,
        scope: Option<Scope>,
        group: Option<&str>,
        followed: Option<&str>,
    ) -> Option<Headline> {
        let mut losses = BTreeMap::new();
        let (answer, brief, summaries) = match scope {
            None => (self.initial_outage()?, None, Vec::new()),
            Some(scope) => {
                let all = RunSummary::new(self, self.primary(), &scope, None);
                losses.clone_from(&all.exposed);
                if self.runs().len() > 1 {
                    self.compare_systems(&scope, all)
                } else {
                    let mut narration = all.narration(group);
                    let (subject, placement) = all.frame(&mut narration);
                    let explanation = all.explain();
                    let why_moved = explanation.0.as_ref().and_then(Explanation::without_rebalance);
                    let answer = narration.answer(Some(subject.clone()), placement.clone());
                    let mut answer = all.explained_by(explanation, answer);
                    if all.harms.disruption.is_some() && all.changes_brokers() {
                        answer.limits.push(keys::OUTCOME_LEADERS_OMITTED.into());
                    }
                    let followed = followed.filter(|id| !all.run.consumers(id).is_empty());
                    let own =
                        followed.map(|id| RunSummary::new(self, self.primary(), &scope, Some(id)));
                    if let Some((id, own)) = followed.zip(own.as_ref()) {
                        add_group(&mut answer.costs, id, own, &all);
                    }
                    (
                        answer,
                        all.brief(narration, (subject, placement), why_moved, own.as_ref()),
                        Vec::new(),
                    )
                }
            }
        };
        let release = self.run(Flavor::Kaas).map(|_| self.design().version);
        Some(Headline {
            answer: Answer { release, ..answer },
            brief,
            summaries,
            exposed: Arc::new(losses.keys().cloned().into_set()),
            losses,
            outcome: self.outcome(self.primary().flavor()),
            design: self.design(),
        })
    }

    /// The answer for the last action in one system.
    #[must_use]
    pub fn action_answer(&self, flavor: Flavor) -> Option<Answer> {
        Some(RunSummary::new(self, self.run(flavor)?, &self.last_action()?, None).answer(None))
    }

    /// The answer for a cluster that starts with groups that have no live coordinator.
    fn initial_outage(&self) -> Option<Answer> {
        let scene = self.primary().scene();
        let reason = reason::unavailable(scene)?;
        let conclusion = words::share(
            orrery_measure::keys::NARRATOR_UNAVAILABLE,
            scene.unavailable().count(),
            scene.groups.len(),
        );
        Some(Answer {
            reason: Some(reason.message(self.primary().flavor())),
            ..Answer::new(Tone::Error, conclusion)
        })
    }
}

/// Puts one group's own costs before those of all groups, unless they are the same.
fn add_group(costs: &mut Costs, id: &str, own: &RunSummary, all: &RunSummary) {
    let column = Column::of(value::name(id), None, own.harms.trace.clone());
    if costs.rows.iter().all(|row| row.values == [column.amount(row.metric)]) {
        costs.scope = costs.scope.take().map(|_| own.coverage());
        return;
    }
    costs.rows.iter_mut().for_each(|row| row.values.insert(0, column.amount(row.metric)));
    costs.scope = Some(all.harms.coverage(all.start, keys::OUTCOME_COSTS.into()));
    costs.columns = vec![column.name, keys::OUTCOME_ALL_GROUPS.into()];
}

/// Adds a fact, unless the list has it.
fn push_new<T: PartialEq>(facts: &mut Vec<T>, fact: T) {
    if !facts.contains(&fact) {
        facts.push(fact);
    }
}
