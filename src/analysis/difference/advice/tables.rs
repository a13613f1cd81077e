//! The answer for two sets of Apache Kafka's admin tables.

use orrery_model::base::messages::Message;

use super::trend::{self, Note};
use super::{gated, offsets};
use crate::answer::{Answer, Harm, Known, Step, Tone};
use crate::difference::checks::{Checked, Doubt};
use crate::difference::conditions::Condition;
use crate::evidence::changes::offsets::OffsetDiff;
use crate::evidence::changes::tables::TableChanges;
use crate::evidence::changes::trend::{GroupLag, Trend};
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
    let is_about_trends = harm.is_none();
    let mut others = groups.iter();
    let (mut answer, stated) = match harm {
        Some((answer, condition)) => (answer, Some(condition)),
        None => {
            let worst = others.next().map(|group| Condition::Trend(group.trend()));
            (of_trends(groups, changes.reversed), worst)
        }
    };
    answer.limits = changes.gaps.labelled();
    let others = others.filter(|group| group.trend() != Trend::CaughtUp);
    answer.notes.extend(others.map(named));
    for note in Note::all(groups, changes.totals) {
        if matches!(stated, Some(Condition::Trend(trend)) if note.limits(trend)) {
            answer.limits.push(note.message());
        } else {
            answer.notes.push(note.message());
        }
    }
    gated::apply(answer, checked, stated, |doubt| {
        is_about_trends && matches!(doubt, Doubt::NoTrends { .. })
    })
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
        answer.steps.extend(
            Harm::of(registry::CONSUMPTION_STOPPED, Tone::Error, [])
                .repaired_by(steps)
                .steps,
        );
    }
    answer
}

fn named(group: &GroupLag) -> Message {
    Message::new(keys::DIFF_OF_GROUP)
        .with("group", group.id.as_str())
        .with("rest", vec![trend::text(group)])
}
