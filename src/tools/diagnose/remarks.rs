//! Writes the remarks on lines that are no evidence of a cause.

use std::cmp::Reverse;

use orrery_input::log::{Field, Tally, Timestamp};
use orrery_model::base::duration::seconds;
use orrery_model::base::sort::Sort;

use super::group::Group;
use super::names::Names;
use super::remark_kind::{RemarkKind, Unexplained};
use super::{Remark, Role};

/// A report has this many templates of each kind of line that no pattern knows.
const TEMPLATES_SHOWN: usize = 20;

/// The groups' remarks with a role. Of the lines that no rule explains, the commonest come first.
pub(super) fn of_groups<'g, 'a: 'g>(
    groups: impl Iterator<Item = &'g Group<'a>>,
    role: Role,
    names: &mut Names<'_>,
) -> Vec<(RemarkKind, Remark)> {
    let mut remarks = Vec::new();
    for group in groups {
        let mut of_role = Vec::from_iter(&group.remarks);
        of_role.retain(|((kind, ..), _)| kind.role() == role);
        of_role.order_by_key(|((kind, ..), lines)| (*kind, Reverse(lines.count), lines.first.id));
        for ((kind, code, _), lines) in of_role {
            let error = code.and(lines.first.error);
            let times = lines.first.record_time.zip(lines.last.record_time);
            let has_ended = *kind == Unexplained::Unfinished.into();
            let wait_ms = if has_ended { group.longest_wait_ms } else { 0 };
            let text = kind.message(error).with("wait", seconds(wait_ms));
            let remark = Remark {
                group_id: names.optional(Field::Group, group.id),
                error: error.map(|error| error.name),
                code: code_of(&text),
                text: text.with("open", seconds(group.open_wait_ms)),
                count: lines.count,
                example: names.line(&lines.first),
                span: span(times.map(Into::into)),
            };
            remarks.push((*kind, remark));
        }
    }
    remarks
}

/// The commonest templates.
pub(super) fn of_tallies<'t>(
    tallies: impl Iterator<Item = &'t Tally>,
    kind: RemarkKind,
    names: &mut Names<'_>,
) -> Vec<(RemarkKind, Remark)> {
    let mut tallies = Vec::from_iter(tallies);
    tallies.order_by_key(|tally| (Reverse(tally.count), tally.example.file, tally.example.order));
    let remarks = tallies.into_iter().take(TEMPLATES_SHOWN).map(|tally| Remark {
        group_id: names.optional(Field::Group, tally.example.get(Field::Group)),
        error: tally.example.error.map(|error| error.name),
        code: code_of(&kind.message(tally.example.error)),
        text: kind.message(tally.example.error),
        count: tally.count,
        example: names.line(&tally.example),
        span: span(tally.span),
    });
    remarks.map(|remark| (kind, remark)).collect()
}

fn span(times: Option<[Timestamp; 2]>) -> Option<[String; 2]> {
    let times = times.filter(|[first, last]| first != last)?;
    Some(times.map(|time| time.to_string()))
}

#[expect(clippy::disallowed_fields, reason = "the id of the key is the code")]
const fn code_of(text: &orrery_model::base::messages::Message) -> &'static str {
    text.key.id
}
