//! The answer for two sets of Apache Kafka's admin tables.

use orrery_measure::answer::{Answer, Step, Tone};
use orrery_model::base::messages::Message;

use super::trend::{self, Note};
use super::{gated, offsets};
use crate::difference::checks::Checked;
use crate::evidence::changes::offsets::OffsetDiff;
use crate::evidence::changes::tables::TableChanges;
use crate::evidence::changes::trend::{GroupLag, Trend};
use crate::remedy::Known;
use crate::{keys, registry};

/// `groups` has the worst trend first.
pub fn answer(
    changes: &TableChanges,
    groups: &[GroupLag],
    offsets: &OffsetDiff,
    checked: Option<&Checked>,
    restore: Vec<Step>,
) -> Answer {
    let harm = offsets::harm(offsets, restore);

    let mut others = groups.iter();
    let (mut answer, stated, trend) = match harm {
        Some((answer, kind)) => (answer, Some(kind), None),
        None => {
            let worst = others.next().map(GroupLag::trend);
            let kind = match worst {
                Some(Trend::Stalled) => Some(registry::STALLED),
                Some(Trend::Slow) => Some(registry::SLOW),
                Some(Trend::Reset) => Some(registry::OFFSET_RESET),
                _ => None,
            };
            (of_trends(groups, changes.reversed), kind, worst)
        }
    };
    answer.limits = changes.gaps.labelled();
    let others = others.filter(|group| group.trend() != Trend::CaughtUp);
    answer.notes.extend(others.map(named));
    for note in Note::all(groups, changes.totals) {
        if trend.is_some_and(|trend| note.limits(trend)) {
            answer.limits.push(note.message());
        } else {
            answer.notes.push(note.message());
        }
    }
    gated::apply(answer, checked, stated)
}

fn of_trends(groups: &[GroupLag], reversed: bool) -> Answer {
    let mut answer = Answer::new(Tone::Warning, trend::headline(groups, reversed));
    let Some(worst) = groups.first() else {
        return answer;
    };
    answer.tone = match worst.trend() {
        Trend::Stalled => Tone::Error,
        Trend::Slow | Trend::Reset | Trend::Unknown => Tone::Warning,
        Trend::CatchingUp => Tone::Neutral,
        Trend::CaughtUp => Tone::Ok,
    };
    if groups.len() == 1 {
        answer.reason = Some(trend::text(worst));
    } else if worst.trend() != Trend::CaughtUp {
        answer.reason = Some(named(worst));
    }
    if worst.trend() == Trend::Stalled {
        let steps = Known::default().steps(registry::CONSUMPTION_STOPPED.steps);
        answer
            .steps
            .extend(registry::CONSUMPTION_STOPPED.harm(Tone::Error, []).repaired_by(steps).steps);
    }
    answer
}

fn named(group: &GroupLag) -> Message {
    Message::new(keys::DIFF_OF_GROUP)
        .with("group", group.id.as_str())
        .with("rest", vec![trend::text(group)])
}
