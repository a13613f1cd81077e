//! How a run differs from another one in the same system.

use orrery_analysis::answer::{Amount, Answer, Metric, Tone, Worse};
use orrery_model::base::messages::Message;
use orrery_model::client::State;
use orrery_model::protocol::design::DesignRule;
use orrery_scenario::variant_name;

use super::harm::Harm;
use super::limit::{Limit, qualify};
use super::push_new;
use super::run_summary::RunSummary;
use super::scope::{Extent, Scope};
use super::words::{count, round_alike, title};
use crate::view::inspect::{dropped_until, listed};
use crate::{Session, keys};

const ROWS_MAX: usize = 3;

/// The difference between a run and its baseline.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Contrast {
    /// Its conclusion is the main difference.
    pub answer: Answer,
    /// The amount that the conclusion compares, for the run and for the baseline. `None` if there
    /// is none, or if the broker cards already show it.
    pub summaries: Option<[Message; 2]>,
    /// Whether the difference lies in the past, so that only a chart shows it.
    pub is_past: bool,
    /// Whether the difference is in what brokers do with groups, and not in where groups are routed.
    pub is_within_brokers: bool,
    /// If that is the difference: the groups that can lose offsets, in the run and in the baseline.
    pub at_risk: Option<[usize; 2]>,
}

impl Contrast {
    /// Whether the runs are known to differ.
    #[must_use]
    pub const fn has_difference(&self) -> bool {
        !matches!(self.answer.worse, Some(Worse::Neither | Worse::Unknown))
    }
}

/// What a design rule prevents.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Symptom {
    Moves,
    StaleCopies,
    Dropped,
    Listed,
    NotJoined,
    OffsetsAtRisk,
}

impl Symptom {
    const fn of_rule(rule: DesignRule) -> &'static [Self] {
        use DesignRule::*;
        match rule {
            Sweep => &[Self::StaleCopies],
            OwnershipCheck => &[Self::Dropped, Self::NotJoined],
            ReadFilter => &[Self::Listed],
            Bootstrap => &[Self::NotJoined],
            OffsetsLoad | CommitCheck => &[Self::OffsetsAtRisk],
            Divisor | ListedBrokers | FirstEntry | RetireEntry | FailoverPin | Fallback
            | Placement => &[Self::Moves],
        }
    }

    fn amount(self, summary: &RunSummary) -> usize {
        let run = &summary.run;
        match self {
            Self::Moves => summary.moves,
            Self::OffsetsAtRisk => summary.exposed.len() + summary.harms.lost.len(),
            Self::StaleCopies => run.scene().stale_copies,
            Self::Dropped => dropped_until(run.playback(), run.position()),
            Self::Listed => (run.simulation().system().kaas()).map_or(0, |kaas| listed(kaas)),
            Self::NotJoined => {
                let consumers = run.all_consumers().values().flatten();
                consumers
                    .filter(|status| {
                        matches!(status.state, State::Rediscovering | State::Rebalancing)
                    })
                    .count()
            }
        }
    }
}

impl Session {
    /// The answer of [`Self::contrast_with`].
    #[must_use]
    pub fn contrast(&self, baseline: &Self, titles: [Message; 2]) -> Answer {
        self.contrast_with(baseline, titles).answer
    }

    /// Compares both sessions from their starts to their positions. `titles` names this one first.
    #[must_use]
    pub fn contrast_with(&self, baseline: &Self, titles: [Message; 2]) -> Contrast {
        let sessions = [self, baseline];
        let run_summaries = sessions.map(Self::account_so_far);
        let both @ [own, other] = run_summaries.each_ref();
        let variants = self.variants_against(baseline);
        let expected = variants.iter().flat_map(|variant| {
            let symptoms = DesignRule::of(variant.0)
                .map_or(&[][..], Symptom::of_rule)
                .iter();
            symptoms.map(move |symptom| (*symptom, Some(*variant)))
        });
        let mut rows = differing_rows(both);
        let has_lasting = (Harm::ALL.into_iter())
            .any(|harm| harm.is_lasting() && own.harms.amount(harm) != other.harms.amount(harm));
        let general = [Symptom::Moves, Symptom::StaleCopies].map(|symptom| (symptom, None));
        let main = expected
            .chain(general.into_iter().filter(|_| !has_lasting))
            .map(|(symptom, variant)| (symptom, variant, both.map(|run| symptom.amount(run))))
            .find(|(.., [own, other])| own != other);
        let variant = main.and_then(|(_, variant, _)| variant);
        let variant = variant.or(variants.first().copied().filter(|_| variants.len() == 1));
        let [name, _] = titles.clone();
        let name = variant.map_or(name, |(rule, variant)| variant_name(rule, variant));
        let instead = |own: Message, other: Message| {
            let message = Message::new(keys::CONTRAST_INSTEAD).with("own", vec![own]);
            message.with("other", vec![other])
        };
        let mut contrast = Contrast {
            answer: Answer::new(Tone::Neutral, name.clone()),
            summaries: None,
            is_past: false,
            is_within_brokers: main.is_some_and(|(symptom, ..)| symptom != Symptom::Moves),
            at_risk: main.and_then(|(symptom, _, amounts)| {
                (symptom == Symptom::OffsetsAtRisk).then_some(amounts)
            }),
        };
        let answer = &mut contrast.answer;
        if let Some((symptom, _, amounts @ [ours, theirs])) = main {
            let are_last = amounts == sessions.map(|session| session.primary().scene().moved);
            let (key, is_on_cards) = match symptom {
                Symptom::Moves if are_last => (keys::CONTRAST_MOVED, true),
                Symptom::Moves => (keys::CONTRAST_MOVES, false),
                Symptom::StaleCopies => (keys::CONTRAST_STALE, true),
                Symptom::Dropped => (keys::CONTRAST_DROPPED, false),
                Symptom::Listed => (keys::CONTRAST_LISTED, false),
                Symptom::OffsetsAtRisk => (keys::CONTRAST_AT_RISK, true),
                Symptom::NotJoined => (keys::CONTRAST_NOT_JOINED, false),
            };
            let effect = instead(count(key, ours), count(keys::CONTRAST_NUMBER, theirs));
            answer.conclusion = title(name, [Some(effect), None]);
            contrast.summaries = (!is_on_cards).then(|| amounts.map(|amount| count(key, amount)));
            contrast.is_past = symptom == Symptom::Moves && !are_last;
            rows.retain(|(metric, _)| (symptom, *metric) != (Symptom::Moves, Metric::Moves));
        } else if let Some((metric, amounts)) = rows.iter().find(|row| is_known(&row.1)).cloned() {
            let labelled = |text| title(metric.into(), [Some(text), None]);
            let [ours, theirs] = amounts.clone().map(|amount| amount.text);
            answer.conclusion = labelled(instead(ours, theirs));
            if !variants.is_empty() {
                let named = Message::new(keys::CONTRAST_COST).with("name", vec![name]);
                answer.conclusion = named.with("cost", vec![answer.conclusion.clone()]);
            }
            contrast.summaries = Some(amounts.map(|amount| labelled(amount.text)));
            contrast.is_past = true;
        } else {
            let (key, worse) = if rows.is_empty() && both.into_iter().all(knows_all_costs) {
                (keys::CONTRAST_NONE, Worse::Neither)
            } else {
                (keys::CONTRAST_UNKNOWN, Worse::Unknown)
            };
            answer.conclusion = title(name, [Some(key.into()), None]);
            answer.worse = Some(worse);
        }
        answer.reason = variant.map(|(rule, variant)| {
            Message::new(keys::CONTRAST_WHY).with("variant", format!("{rule}-{variant}"))
        });
        let [ours, theirs] = sessions.map(|session| session.design());
        if (ours.placement, ours.fallback) != (theirs.placement, theirs.fallback) {
            answer.limits.push(keys::CONTRAST_BY_CHANCE.into());
        }
        add_limits(answer, both, &titles);
        answer.can_erase_offsets = both.into_iter().any(RunSummary::can_erase_offsets);
        answer.costs.columns = titles.into();
        answer.costs.scope = Some(own.coverage());
        for (index, (metric, amounts)) in rows.into_iter().enumerate() {
            answer.costs.record(index < ROWS_MAX, metric, amounts);
        }
        contrast
    }

    /// The rule variants that this session uses and the baseline does not. Empty if their
    /// actions differ, because a difference cannot then be attributed to a variant.
    fn variants_against(&self, baseline: &Self) -> Vec<(&'static str, &'static str)> {
        let changes = self.design().changes();
        let differing =
            changes.filter(|(rule, variant)| baseline.design().get(rule) != Some(variant));
        let [ours, theirs] = [self, baseline].map(|session| {
            session
                .actions()
                .iter()
                .map(|action| (action.at, &action.steps))
        });
        let has_same_actions = ours.eq(theirs);
        differing.filter(|_| has_same_actions).collect()
    }

    fn account_so_far(&self) -> RunSummary {
        let (mut paused, actions) = (self.clone(), 0..self.actions_started());
        paused.pause();
        let scope = Scope {
            first: 0,
            start: 0,
            extent: Extent::Run(self.listed_actions(actions).collect()),
        };
        let run = paused.primary();
        let states = run.placement().states.iter();
        let reached = states.take_while(|state| state.frames <= run.position());
        let mut run_summary = RunSummary::new(&paused, run, &scope);
        run_summary.moves = reached.map(|state| state.moves).sum();
        run_summary
    }
}

/// Adds the limits of both runs. A limit that applies to only one run is prefixed with that run's
/// title.
fn add_limits(answer: &mut Answer, both: [&RunSummary; 2], titles: &[Message; 2]) {
    let runs = both.map(|run_summary| {
        let (mut run, mut limits) = (answer.clone(), run_summary.limits());

        if run_summary.run.simulation().clients().is_empty() {
            limits.push(Limit::NoConsumers);
        }
        qualify(&mut run, limits, &[(&run_summary.harms, None)]);
        run
    });
    for (run, name) in runs.clone().into_iter().zip(titles) {
        for mut limit in run.limits {
            if !runs.iter().all(|run| run.limits.contains(&limit)) {
                limit = title(name.clone(), [Some(limit), None]);
            }
            push_new(&mut answer.limits, limit);
        }
        for step in run.steps {
            push_new(&mut answer.steps, step);
        }
        for note in run.notes {
            push_new(&mut answer.notes, note);
        }
    }
}

fn knows_all_costs(run_summary: &RunSummary) -> bool {
    let mut disruption = run_summary.harms.disruption.iter();
    run_summary
        .rows()
        .iter()
        .all(|row| row.amount.number.is_some())
        && !disruption.any(|all| all.is_truncated || all.has_uncounted_records)
}

fn is_known(amounts: &[Amount; 2]) -> bool {
    amounts.iter().all(|amount| amount.number.is_some())
}

/// The costs that differ, the worst kind first, and then those that only one run knows.
fn differing_rows(both: [&RunSummary; 2]) -> Vec<(Metric, [Amount; 2])> {
    let runs = both.map(|run_summary| {
        let mut rows = run_summary.rows();
        rows.sort_by_key(|row| match row.metric {
            Metric::Skipped => 0,
            Metric::LongestPause | Metric::Unconsumed => 1,
            _ => 2,
        });
        rows.splice(..0, run_summary.harms.counts());
        rows
    });
    let pair = |metric| {
        let amounts = runs.each_ref().map(|rows| {
            let row = rows.iter().find(|row| row.metric == metric);
            row.map_or_else(Amount::unknown, |row| row.amount.clone())
        });
        let [one, another] = amounts.each_ref().map(|amount| amount.number);
        let is_time = matches!(metric, Metric::LongestPause | Metric::LongestOutage);
        let is_alike =
            one == another || (is_time && one.zip(another).is_some_and(|(a, b)| round_alike(a, b)));
        (!is_alike).then_some((metric, amounts))
    };
    let all = runs.iter().max_by_key(|rows| rows.len()).into_iter();
    let mut rows = Vec::from_iter(all.flatten().filter_map(|row| pair(row.metric)));
    rows.sort_by_key(|(_, amounts)| !is_known(amounts));
    rows
}
