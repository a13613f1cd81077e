//! Writes the remarks on lines that are no evidence of a cause.

use std::cmp::Reverse;

use orrery_input::log::{Field, KafkaError, Tally, Timestamp};
use orrery_model::base::messages::{Key, Message};

use super::group::Group;
use super::names::Names;
use super::{Remark, Role};

/// Of each kind of line that no pattern knows.
const TEMPLATES_SHOWN: usize = 20;

/// The groups' remarks with a role. Of the lines that no rule explains, the commonest come first.
pub(super) fn of_groups<'g, 'a: 'g>(
    groups: impl Iterator<Item = &'g Group<'a>>,
    role: Role,
    names: &mut Names<'_>,
) -> Vec<Remark> {
    let mut remarks = Vec::new();
    for group in groups {
        let mut own = Vec::from_iter(group.remarks.iter().filter(|((of, ..), _)| *of == role));
        own.sort_by_key(|((_, key, ..), lines)| (*key, Reverse(lines.count), lines.first.id));
        remarks.extend(own.into_iter().map(|((_, key, code, _), lines)| {
            let error = code.and(lines.first.error);
            Remark {
                group_id: names.optional(Field::Group, group.id),
                error: error.map(|error| error.name),
                text: text(*key, error),
                count: lines.count,
                example: names.line(&lines.first),
                span: span(
                    lines
                        .first
                        .record_time
                        .zip(lines.last.record_time)
                        .map(Into::into),
                ),
            }
        }));
    }
    remarks
}

/// The commonest templates.
pub(super) fn of_tallies<'t>(
    tallies: impl Iterator<Item = &'t Tally>,
    key: Key,
    names: &mut Names<'_>,
) -> Vec<Remark> {
    let mut tallies = Vec::from_iter(tallies);
    tallies.sort_by_key(|tally| {
        (
            Reverse(tally.count),
            tally.example.file,
            tally.example.order,
        )
    });
    let remarks = tallies
        .into_iter()
        .take(TEMPLATES_SHOWN)
        .map(|tally| Remark {
            group_id: names.optional(Field::Group, tally.example.get(Field::Group)),
            error: tally.example.error.map(|error| error.name),
            text: text(key, tally.example.error),
            count: tally.count,
            example: names.line(&tally.example),
            span: span(tally.span),
        });
    remarks.collect()
}

fn text(key: Key, error: Option<&'static KafkaError>) -> Message {
    Message::new(key).with("error", Vec::from_iter(error.map(KafkaError::named)))
}

fn span(times: Option<[Timestamp; 2]>) -> Option<[String; 2]> {
    let times = times.filter(|[first, last]| first != last)?;
    Some(times.map(|time| time.to_string()))
}
