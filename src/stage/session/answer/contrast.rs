//! How a run differs from another one in the same system.

use orrery_measure::answer::{Amount, Answer, Metric, Tone, Worse};
use orrery_measure::experiment::{Column, Measured, Table, Unit};
use orrery_model::base::messages::Message;
use orrery_model::base::sort::Sort;
use orrery_model::protocol::design::DesignRule;
use orrery_scenario::variant_name;

use super::harm::{COUNTS, Harm};
use super::limit::{Limit, qualify};
use super::push_new;
use super::run_summary::RunSummary;
use super::scope::{Extent, Scope};
use super::words::{count, round_alike, title};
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
    /// Whether it is in the groups that have lost offsets or can lose them.
    pub is_about_offsets: bool,
}

impl Contrast {
    /// Whether the runs are known to differ.
    #[must_use]
    pub const fn has_difference(&self) -> bool {
        !matches!(self.answer.worse, Some(Worse::Neither | Worse::Unknown))
    }
}

/// What a design rule prevents.
const fn prevented_by(rule: DesignRule) -> &'static [Metric] {
    use DesignRule::*;
    match rule {
        Sweep => &[Metric::StaleGroups],
        OwnershipCheck => &[Metric::DroppedGroups, Metric::WaitingConsumers],
        ReadFilter => &[Metric::ListedStaleGroups],
        Bootstrap => &[Metric::WaitingConsumers],
        OffsetsLoad | CommitCheck => &[Metric::OffsetsAtRisk],
        Divisor | ListedBrokers | FirstEntry | RetireEntry | FailoverPin | Fallback | Placement => {
            &[Metric::Moves]
        }
    }
}

/// What the figure of the brokers shows. It leads the conclusion unless a lasting harm differs.
const OF_GROUPS: [Metric; 2] = [Metric::Moves, Metric::StaleGroups];
const OF_BALANCE: [Metric; 2] = [Metric::BusiestAfterwards, Metric::Busiest];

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
        let expected = Vec::from_iter(variants.iter().flat_map(|variant| {
            let metrics = DesignRule::of(variant.0).map_or(&[][..], prevented_by);
            metrics.iter().map(move |metric| (*metric, Some(*variant)))
        }));
        let wanted = Vec::from_iter(expected.iter().map(|(metric, _)| *metric));
        let columns = sessions.into_iter().zip(both).zip(&titles);
        let table = Table::from_iter(columns.map(|((session, summary), title)| {
            Column::of(title.clone(), None, session.trace_of(summary, 0, &wanted))
        }));
        let mut rows = differing_rows(&table, both);
        let has_lasting = (Harm::ALL.into_iter())
            .any(|harm| harm.is_lasting() && own.harms.amount(harm) != other.harms.amount(harm));
        // How evenly groups are spread can be compared only between the same number of them.
        let has_same_groups = own.harms.unavailable.1 == other.harms.unavailable.1;
        let general =
            (OF_GROUPS.into_iter().chain(OF_BALANCE.into_iter().filter(|_| has_same_groups)))
                .filter(|_| !has_lasting);
        let counts = |metric| {
            [0, 1].map(|column| {
                table
                    .measured(column, metric)
                    .map_or(0, |own| usize::try_from(own.value).unwrap_or(usize::MAX))
            })
        };
        let main = (expected.into_iter().chain(general.map(|metric| (metric, None))))
            .map(|(metric, variant)| (metric, variant, counts(metric)))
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
            is_within_brokers: main.is_some_and(|(metric, ..)| {
                metric != Metric::Moves && !OF_BALANCE.contains(&metric)
            }),
            is_about_offsets: main.is_some_and(|(metric, ..)| metric == Metric::OffsetsAtRisk),
        };
        let answer = &mut contrast.answer;
        // A loss that has happened is not told as a risk. If the runs differ in it, its row leads.
        let main = match main {
            Some((Metric::OffsetsAtRisk, variant, _)) => (own.harms.lost.len()
                == other.harms.lost.len())
            .then_some((Metric::OffsetsAtRisk, variant, both.map(|run| run.exposed.len()))),
            other => other,
        };
        if let Some((metric, _, amounts @ [ours, theirs])) = main {
            let are_last = amounts == sessions.map(|session| session.primary().scene().moved);
            let (key, is_on_cards) = match metric {
                Metric::Moves if are_last => (keys::CONTRAST_MOVED, true),
                Metric::Moves => (keys::CONTRAST_MOVES, false),
                Metric::BusiestAfterwards => (keys::CONTRAST_BUSIEST, true),
                Metric::Busiest => (keys::CONTRAST_PEAK, false),
                Metric::StaleGroups => (keys::CONTRAST_STALE, true),
                Metric::DroppedGroups => (keys::CONTRAST_DROPPED, false),
                Metric::ListedStaleGroups => (keys::CONTRAST_LISTED, false),
                Metric::OffsetsAtRisk => (keys::CONTRAST_AT_RISK, true),
                _ => (keys::CONTRAST_NOT_JOINED, false),
            };
            let effect = instead(count(key, ours), count(keys::CONTRAST_NUMBER, theirs));
            answer.conclusion = title(name, [Some(effect), None]);
            contrast.summaries = (!is_on_cards).then(|| amounts.map(|amount| count(key, amount)));
            contrast.is_past = matches!(metric, Metric::Moves | Metric::Busiest) && !is_on_cards;
            rows.retain(|row| *row != metric);
        } else if let Some(metric) =
            rows.iter().copied().find(|metric| differs_clearly(&table, *metric))
        {
            let amounts = [0, 1].map(|column| {
                table.measured(column, metric).map_or_else(Amount::unknown, Measured::amount)
            });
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
            let knows_all = both.into_iter().all(knows_all_costs)
                && rows.iter().all(|metric| is_known(&table, *metric));
            let (key, worse) = match (knows_all, rows.is_empty()) {
                (true, true) => (keys::CONTRAST_NONE, Worse::Neither),
                (true, false) => (keys::CONTRAST_UNCLEAR, Worse::Neither),
                (false, _) => (keys::CONTRAST_UNKNOWN, Worse::Unknown),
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
        let rows = rows.into_iter().enumerate().map(|(index, metric)| (metric, index < ROWS_MAX));
        answer.costs = table.costs(rows.chain(main.map(|(metric, ..)| (metric, false))));
        answer.costs.scope = Some(own.coverage());
        contrast
    }

    /// The rule variants that this session uses and the baseline does not. Empty if their
    /// actions differ, because a difference cannot then be attributed to a variant.
    fn variants_against(&self, baseline: &Self) -> Vec<(&'static str, &'static str)> {
        let changes = self.design().changes();
        let differing =
            changes.filter(|(rule, variant)| baseline.design().get(rule) != Some(variant));
        let [ours, theirs] = [self, baseline]
            .map(|session| session.actions().iter().map(|action| (action.at, &action.steps)));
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
        RunSummary::new(&paused, paused.primary(), &scope)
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
    run_summary.rows().iter().all(|row| row.amount.number.is_some())
        && !disruption.any(|all| all.is_truncated || all.has_uncounted_records)
}

fn is_known(table: &Table, metric: Metric) -> bool {
    table.columns.iter().all(|column| column.measured(metric).is_some())
}

/// Whether both runs know a cost, and the phase of their timers does not explain its difference.
fn differs_clearly(table: &Table, metric: Metric) -> bool {
    let both = table.measured(0, metric).zip(table.measured(1, metric));
    both.is_some_and(|(one, other)| {
        one.compared_with(other).is_ne() || !(one.has_ended() || other.has_ended())
    })
}

/// The costs that are written differently, the worst kind first, and then those that only one run knows.
fn differing_rows(table: &Table, both: [&RunSummary; 2]) -> Vec<Metric> {
    let differs = |metric: &Metric| {
        let [one, other] = [0, 1]
            .map(|column| table.measured(column, *metric).and_then(|own| own.amount().number));
        one != other
            && !(metric.unit() == Unit::Ms
                && one.zip(other).is_some_and(|(one, other)| round_alike(one, other)))
    };
    let longer = both.into_iter().max_by_key(|summary| summary.metrics().count());
    let all = COUNTS.into_iter().chain(longer.into_iter().flat_map(RunSummary::metrics));
    let mut rows = Vec::from_iter(all.filter(differs));
    rows.order_by_key(|metric| (!is_known(table, *metric), metric.weight()));
    rows
}
