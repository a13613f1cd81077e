//! The first difference that a table ranks.

use orrery_model::base::messages::Message;

use super::{COSTS, Finding, Narration};
use crate::answer::Worse;
use crate::experiment::{Column, Metric, Table};
use crate::keys;

pub(super) fn tell(narration: &mut Narration, metrics: &[Metric]) {
    let table = narration.table.clone();
    let finding = metrics.iter().find_map(|metric| ranked(&table, *metric));
    narration.finding = finding;
    narration.stated = finding.map(|finding| stated(&table, finding.metric));
    let (clause, worse) = match finding {
        Some(finding) => (
            clause(&table, finding),
            table.columns.get(finding.worse).and_then(|own| own.side).map(Worse::Side),
        ),
        None => level(&table, metrics),
    };
    (narration.clause, narration.worse) = (clause, worse);
    let stated = narration.stated;
    // A difference in the other direction comes before one that only supports the finding.
    let place = |columns: &[Column], metric| match ranked(&table, metric) {
        _ if Some(metric) == stated => Some(0),
        _ if metric == Metric::Interrupted => None,
        Some(own) => Some(1 + u8::from(finding.is_some_and(|main| main.worse == own.worse))),
        None => {
            let mut all = columns.iter().filter_map(|column| column.measured(metric));
            let is_cost = COSTS.contains(&metric) && all.clone().any(|own| own.value > 0);
            let is_unknown =
                finding.is_none() && metric == Metric::Repeated && is_unmeasured(&table, metric);
            (is_unknown || is_cost && !all.any(|own| own.is_chance())).then_some(3)
        }
    };
    narration.show(place);
    narration.differing =
        narration.rows.partition_point(|metric| place(&table.columns, *metric) < Some(3));
}

/// Whether a run lacks the value of a cost that it or another can have.
fn is_unmeasured(table: &Table, metric: Metric) -> bool {
    let mut runs = table.columns.iter().flat_map(|column| &column.runs);
    table.columns.iter().any(|own| own.measured(metric).is_none())
        && runs.any(|run| super::harm::applies(metric, run))
}

/// The best run and the worst one, if the metric tells them apart.
fn ranked(table: &Table, metric: Metric) -> Option<Finding> {
    let better = *table.ranking(metric).order.first()?;
    let beaten = table.columns.iter().enumerate().filter_map(|(index, column)| {
        let own =
            column.measured(metric).filter(|_| table.is_clearly_better(metric, better, index))?;
        // A protocol that the brokers do not offer has no rank.
        (own.has_ended() || !column.is_unsupported()).then_some((
            !own.has_ended(),
            own.value,
            index,
        ))
    });
    beaten.max().map(|(.., worse)| Finding { metric, worse, better })
}

/// The metric that says the same as the ranked one most plainly.
fn stated(table: &Table, metric: Metric) -> Metric {
    let all = |holds: &dyn Fn(&Column) -> bool| table.columns.iter().all(holds);
    match metric {
        Metric::Unconsumed if all(&|own| own.measured(Metric::MeanPause).is_some()) => {
            Metric::MeanPause
        }
        Metric::Interrupted if all(&|own| own.amount(Metric::Stalled).is_zero()) => {
            Metric::Unconsumed
        }
        other => other,
    }
}

/// Of two runs it is about the first. Of more, it is about the best, unless others are as good.
fn clause(table: &Table, Finding { metric, worse, better }: Finding) -> Option<Message> {
    let has_ended = |index| table.measured(index, metric).is_some_and(|own| own.has_ended());
    let (rank, own, other) = match table.columns.len() {
        _ if !has_ended(worse) => ("open", worse, better),
        2 if better == 0 => ("better", better, worse),
        3.. if table.ranking(metric).winners.len() == 1 => ("best", better, worse),
        _ => ("worse", worse, better),
    };
    let (metric, own, other) =
        (stated(table, metric), table.columns.get(own)?, table.columns.get(other)?);
    let subject = if rank == "open" { other } else { own };
    Some(
        Message::new(keys::NARRATOR_DIFFERS)
            .with("rank", rank)
            .with("name", vec![own.name.clone()])
            .with("other", vec![other.name.clone()])
            .with("amount", vec![amount(subject, metric)])
            .with("instead", vec![other.amount(metric).text]),
    )
}

/// A run's amount with what it counts.
fn amount(column: &Column, metric: Metric) -> Message {
    let amount = column.amount(metric);
    Message::new(keys::NARRATOR_AMOUNT)
        .with("metric", <&str>::from(metric))
        .with("count", amount.up_to.or(amount.number).unwrap_or_default())
        .with("amount", vec![amount.text])
}

/// Says that no run is better, as far as that is known.
fn level(table: &Table, metrics: &[Metric]) -> (Option<Message>, Option<Worse>) {
    let amounts =
        |metric: &Metric| Vec::from_iter(table.columns.iter().map(|own| own.amount(*metric)));
    let runs = || table.columns.iter().flat_map(|column| &column.runs);
    let is_open = |metric: &Metric| {
        table.ranking(*metric).order.is_empty() && table.measured(0, *metric).is_some()
    };
    let (level, worse) =
        if metrics.iter().all(is_open) {
            ("open", Worse::Unknown)
        } else if metrics.iter().any(|metric| is_unmeasured(table, *metric))
            || runs().any(|run| run.disruption.as_ref().is_some_and(|all| all.is_truncated))
        {
            ("unknown", Worse::Unknown)
        } else if metrics.iter().map(amounts).all(|row| {
            row.iter().all(|own| Some(&own.text) == row.first().map(|first| &first.text))
        }) {
            ("same", Worse::Neither)
        } else if table.columns.iter().all(|own| own.runs.len() == 1 && own.side.is_none()) {
            // Runs with several phases of the timers can tell smaller differences.
            ("single", Worse::Neither)
        } else {
            ("unclear", Worse::Neither)
        };
    let names = match table.columns.as_slice() {
        [one, other] => Message::new(keys::NARRATOR_PAIR)
            .with("first", vec![one.name.clone()])
            .with("second", vec![other.name.clone()]),
        _ => keys::NARRATOR_ALL_RUNS.into(),
    };
    (
        Some(Message::new(keys::NARRATOR_LEVEL).with("level", level).with("names", vec![names])),
        Some(worse),
    )
}

impl Narration {
    /// The amount that the clause states for each run, with what it counts.
    #[must_use]
    pub fn amounts(&self) -> Option<Vec<Message>> {
        let metric = self.stated?;
        Some(self.table.columns.iter().map(|column| amount(column, metric)).collect())
    }
}
