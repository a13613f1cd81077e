//! What a slide says: the answer for an action or for the run so far, and the costs.

use orrery_analysis::answer::{Answer, Metric, Tone, then};
use orrery_model::base::cast::u64_of;
use orrery_model::base::messages::Message;

use super::account::Account;
use super::harm::Harm;
use super::limit::Limit;
use super::scope::{Extent, Scope};
use super::words::{count, sentences};
use crate::{ActionKind, Session, keys};

/// A slide takes on sentences while it has no more English words than this, with its title.
const WORDS_MAX: usize = 45;

impl Session {
    /// The name and the explanation of the phase at the position.
    #[doc(hidden)]
    #[must_use]
    pub fn phase_caption(&self) -> Option<(Message, Option<Message>)> {
        let phase = self
            .phase_index()
            .and_then(|index| self.phases().get(index));
        match phase.and_then(|phase| Some((self.phase_title(phase)?, phase.explanation()))) {
            None => Some((self.outcome(self.primary().flavor())?.action_title(), None)),
            caption => caption,
        }
    }

    /// The answer for the last action or rolling restart. If `compares`, it is about all systems, and
    /// otherwise about the first.
    #[doc(hidden)]
    #[must_use]
    pub fn action_caption(&self, compares: bool) -> Option<(Message, Option<Message>)> {
        let mut answer = self.slide_answer(false, compares, &|subject| subject)?;
        if compares {
            // A comparison states its limits once, on the final slide with the costs.
            answer.limits.clear();
        } else if let stayed @ Some(_) = self.stayed() {
            return stayed;
        }
        Some(Self::caption_of(answer))
    }

    /// The conclusion, and as much of the reason and the limits as a slide has room for.
    #[doc(hidden)]
    #[must_use]
    pub fn caption_of(answer: Answer) -> (Message, Option<Message>) {
        let mut room = WORDS_MAX.saturating_sub(word_count(&answer.conclusion));
        let mut fits = |sentence: &Message| {
            let rest = room.checked_sub(word_count(sentence));
            rest.inspect(|rest| room = *rest).is_some()
        };
        // A limit can change the conclusion, so limits get room before the reason does.
        let limits = answer.limits.into_iter().filter(&mut fits).reduce(then);
        (
            answer.conclusion,
            sentences([answer.reason.filter(fits), limits]),
        )
    }

    /// The answer for the last action or rolling restart, or for all actions so far. `subject` rewords what it is about.
    #[doc(hidden)]
    #[must_use]
    pub fn slide_answer(
        &self,
        is_total: bool,
        compares: bool,
        subject: &dyn Fn(Message) -> Message,
    ) -> Option<Answer> {
        let scope = self.slide_scope(is_total)?;
        let runs = self.runs().iter().take(1 + usize::from(compares));
        let accounts = runs.map(|run| {
            let mut account = Account::new(self, run, &scope);
            account.subject = subject(account.subject);
            // The answer for a sweep counts stale copies in place of moves.
            if is_total && account.outcome.action == ActionKind::Sweep {
                account.outcome.action = ActionKind::Wait;
            }
            account
        });
        let accounts = Vec::from_iter(accounts);
        if let [kaas, kafka] = accounts.as_slice() {
            return Some(self.comparison(&scope, [kaas, kafka]).0);
        }
        let account = accounts.first()?;
        let mut limits = account.limits();
        if is_total {
            // The slide of each failover has already warned that kaas can lose offsets.
            limits.retain(|limit| *limit != Limit::FailoverCanLoseOffsets);
        }
        Some(account.answer_with(None, limits))
    }

    /// The amount of each harm in the first system, the worst first, and then the number of moves.
    #[doc(hidden)]
    #[must_use]
    pub fn severity(&self, is_total: bool) -> Option<([u64; 7], usize)> {
        let account = Account::new(self, self.primary(), &self.slide_scope(is_total)?);
        Some((
            Harm::ALL.map(|harm| account.harms.amount(harm)),
            account.moves,
        ))
    }

    /// What all actions so far have cost in the first system: each metric and value, with [`Tone::Ok`] if it is nothing.
    #[doc(hidden)]
    #[must_use]
    pub fn total_costs(&self) -> Vec<(Metric, Message, Tone)> {
        let scope = self.slide_scope(true);
        let rows = scope.map(|scope| Account::new(self, self.primary(), &scope).rows());
        let rows = rows.into_iter().flatten().map(|row| {
            let tone = match row.amount.number {
                Some(1..) => Harm::tone(row.harm()),
                _ if row.amount.is_zero() => Tone::Ok,
                _ => Tone::Neutral,
            };
            (row.metric, row.amount.text, tone)
        });
        rows.collect()
    }

    fn slide_scope(&self, is_total: bool) -> Option<Scope> {
        if !is_total {
            return self.finished_restart().or_else(|| self.last_action());
        }
        let told = self.presented_actions();
        let told = Vec::from_iter(told.take_while(|index| *index < self.actions_started()));
        Some(Scope {
            first: *told.first()?,
            start: 0,
            extent: Extent::Run(told),
        })
    }

    /// The caption for an added broker that moved no group. The answer would not say so, because it
    /// adds up consecutive additions.
    fn stayed(&self) -> Option<(Message, Option<Message>)> {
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
        has_stayed.then(|| (count(keys::OUTCOME_STAYED, outcome.brokers), Some(text)))
    }
}

/// The room that a message takes on a slide. All languages use the English length, so that they
/// show the same sentences.
fn word_count(message: &Message) -> usize {
    message.text().split_whitespace().count()
}
