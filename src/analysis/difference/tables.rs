//! Two sets of Apache Kafka's admin tables.

use orrery_input::tables::Tables;
use orrery_model::base::messages::Message;

use super::advice::{gated, offsets};
use super::{Judgement, Request, gaps};
use crate::answer::{Answer, Step, Tone};
use crate::difference::changes::offsets::OffsetDiff;
use crate::gate::Gate;
use crate::keys;
use crate::tables::{Diff, GroupTrend, Trend, TrendConditions, diff};

/// The comparison of two sets of tables, without what is exempt.
pub struct ComparedTables {
    pub diff: Diff,
    pub offsets: OffsetDiff,
    pub judgement: Option<Judgement>,
    pub request: Request,
}

impl ComparedTables {
    /// `interval_ms` replaces the times in the tables.
    ///
    /// # Errors
    /// The tables are from two clusters.
    pub fn new(
        [before, after]: [&Tables; 2],
        interval_ms: Option<u64>,
        request: Request,
    ) -> Result<Self, Message> {
        let redacted = request.is_redacted.then(|| before.redacted_with(after));
        let tables = redacted
            .as_ref()
            .map_or([before, after], <[_; 2]>::each_ref);
        let filtered = request.ignore.filtered(tables);
        let judged @ [first, second] = filtered.each_ref().map(|own| &**own);
        let (mut diff, [before, after]) = (diff(first, second, interval_ms)?, tables);
        let mut offsets = match diff.reversed {
            true => OffsetDiff::default(),
            false => OffsetDiff::of_tables(before, after),
        };
        offsets
            .not_compared
            .retain(|id| first.groups.contains_key(&**id));
        offsets.exempt(&request.ignore);
        let judgement = (request.conditions.as_ref())
            .map(|own| Judgement::of_tables(own, tables, judged, &diff, &offsets, &request.ignore));
        diff.lead_with(&offsets);
        Ok(Self {
            diff,
            offsets,
            judgement,
            request,
        })
    }

    /// The answer.
    #[must_use]
    pub fn answer(&self) -> Answer {
        let general = |gate: Option<(&TrendConditions, &Gate)>| {
            answer(&self.diff, &self.offsets, gate, self.request.is_redacted)
        };
        self.request.ignore.noted(match &self.judgement {
            Some(judgement) => judgement.answer(general),
            None => general(None),
        })
    }
}

fn answer(
    diff: &Diff,
    offsets: &OffsetDiff,
    gate: Option<(&TrendConditions, &Gate)>,
    is_redacted: bool,
) -> Answer {
    let preparation = [keys::DIFF_DO_STOP_KAFKA, keys::DIFF_DO_LIST_KAFKA];
    let harm = offsets::harm(offsets, preparation, is_redacted);
    let worst = diff.groups.first().filter(|_| harm.is_none());
    let mut answer = harm.unwrap_or_else(|| of_trend(diff));
    answer.limits = gaps(&diff.gaps);
    let others = diff.groups.iter().skip(usize::from(worst.is_some()));
    let others = others.filter(|group| group.trend != Trend::CaughtUp);
    answer.notes = others.map(named).collect();
    let trend = worst.map(|group| group.trend);
    for note in &diff.notes {
        let can_matter = match trend {
            Some(Trend::Stalled) => {
                [keys::TABLES_DIFF_SAME, keys::TABLES_DIFF_COMMITS].contains(&note.key)
            }
            Some(Trend::Slow | Trend::CatchingUp) => note.key == keys::TABLES_DIFF_NO_INTERVAL,
            _ => false,
        };
        if can_matter {
            answer.limits.push(note.clone());
        } else if note.key != keys::OFFSETS_DIFF_LOST_ADVICE_KAFKA {
            answer.notes.push(note.clone());
        }
    }
    let stated = offsets::condition(offsets).or(trend.as_ref().map(Trend::as_ref));
    match gate {
        Some(gate) => gated::apply(answer, gate, stated, &diff.gaps),
        None => answer,
    }
}

fn of_trend(diff: &Diff) -> Answer {
    let mut answer = Answer::new(Tone::Warning, diff.headline.clone());
    let Some(worst) = diff.groups.first() else {
        return answer;
    };
    answer.tone = match worst.trend {
        Trend::Stalled => Tone::Error,
        Trend::Slow | Trend::Reset | Trend::Unknown => Tone::Warning,
        Trend::CatchingUp => Tone::Neutral,
        Trend::CaughtUp => Tone::Ok,
    };
    answer.reason = match worst.trend {
        _ if diff.groups.len() == 1 => Some(worst.text.clone()),
        Trend::CaughtUp => None,
        _ => Some(named(worst)),
    };
    if worst.trend == Trend::Stalled {
        let diagnose = "kaas-orrery diagnose LOGS".to_owned();
        answer.steps = vec![Step::new(keys::DIFF_DO_DIAGNOSE).running(diagnose)];
    }
    answer
}

fn named(group: &GroupTrend) -> Message {
    Message::new(keys::DIFF_OF_GROUP)
        .with("group", group.group_id.as_str())
        .with("rest", vec![group.text.clone()])
}
