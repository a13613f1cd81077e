//! The lines that are no evidence of a cause, and whether the answer rests on them.

use orrery_model::base::messages::Message;

use crate::remark_kind::RemarkKind;
use crate::verdict::Doubt;
use crate::{Investigation, Remark, keys};

/// Remarks of one kind.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Section {
    /// The heading.
    pub title: Message,
    /// A section has at least one remark.
    pub remarks: Vec<Remark>,
    /// Whether the remarks' texts add anything to the heading.
    pub explains: bool,
    /// Whether it is shown only on request.
    pub is_detail: bool,
}

impl Investigation {
    /// The remarks that follow the causes, most important first.
    #[must_use]
    pub fn sections(&self) -> Vec<Section> {
        let [mut unexplained, mut unknown, mut passing, mut foreign] = [const { Vec::new() }; 4];
        let mut by_reason = Vec::new();
        for (kind, remark) in &self.remarks {
            match kind {
                RemarkKind::Unexplained(_) => unexplained.push(remark.clone()),
                RemarkKind::Unknown => unknown.push(remark.clone()),
                RemarkKind::Passing => passing.push(remark.clone()),
                RemarkKind::Foreign => foreign.push(remark.clone()),
                RemarkKind::Harmless(reason) => {
                    match by_reason.iter_mut().find(|(known, _)| known == reason) {
                        Some((_, first)) => merge(first, remark),
                        None => by_reason.push((*reason, remark.clone())),
                    }
                }
            }
        }
        let harmless = by_reason.into_iter().map(|(_, remark)| remark).collect();
        let has_cause = !self.causes.is_empty();
        let is_harmless = self.doubt == Some(Doubt::Harmless);
        let section = |title, remarks, explains, is_detail| Section {
            title: Message::new(title),
            remarks,
            explains,
            is_detail,
        };
        let mut sections = vec![
            section(keys::SECTION_UNEXPLAINED, unexplained, true, false),
            section(keys::SECTION_UNKNOWN, unknown, false, has_cause),
            section(keys::SECTION_PASSING, passing, false, false),
            section(keys::SECTION_OTHER, foreign, false, has_cause),
            section(keys::SECTION_HARMLESS, harmless, true, !is_harmless),
        ];
        sections.retain(|section| !section.remarks.is_empty());
        sections
    }
}

/// Adds the lines of another remark of the same kind, which may be about another group.
fn merge(first: &mut Remark, other: &Remark) {
    first.count += other.count;
    first.span = None;
    if first.group_id != other.group_id {
        first.group_id = None;
    }
}
