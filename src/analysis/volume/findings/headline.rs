//! States the worst problem among findings.

use std::collections::BTreeSet;

use orrery_input::tables::UNNAMED_GROUP;
use orrery_model::base::cast::u32_of;
use orrery_model::base::messages::Message;

use super::{Finding, Kind, catalog};
use crate::keys;

const NAME_MAX: usize = 40;

/// The variants of the message `verdict-worst` with their errors or warnings, worst first.
///
/// A group must not count twice, so kinds of `EntryIssue` share a row only if they exclude each
/// other, and never with another kind.
const PROBLEMS: &[(&str, &[&Kind])] = &[
    ("no-broker", &[catalog::NO_BROKER_ALIVE]),
    ("no-assignment", &[catalog::ASSIGNMENT_MISSING]),
    ("bad-assignment", &[catalog::ASSIGNMENT_REFUSED]),
    ("unread-assignment", &[catalog::ASSIGNMENT_UNREADABLE]),
    ("ignored-assignment", &[catalog::ASSIGNMENT_IGNORED]),
    ("quorum", &[catalog::QUORUM_LOST]),
    ("offline", &[catalog::OFFSETS_PARTITION_OFFLINE]),
    (
        "below-min-isr",
        &[
            catalog::OFFSETS_BELOW_MIN_ISR,
            catalog::OFFSETS_TOO_FEW_REPLICAS,
        ],
    ),
    ("topic-offline", &[catalog::PARTITION_OFFLINE]),
    ("topic-below-min-isr", &[catalog::BELOW_MIN_ISR]),
    (
        "no-coordinator",
        &[
            catalog::ENTRY_NAMES_DEAD_BROKER,
            catalog::ENTRY_NAMES_UNKNOWN_BROKER,
        ],
    ),
    ("fenced", &[catalog::FENCE_NEWER_THAN_ASSIGNMENT]),
    (
        "bad-offsets",
        &[catalog::OFFSETS_FILE_REFUSED, catalog::OFFSETS_IN_OLD_SHAPE],
    ),
    ("conflicting-pins", &[catalog::GROUP_HAS_TWO_ENTRIES]),
    ("bad-slot", &[catalog::SLOT_REFUSED]),
    (
        "stuck-transaction",
        &[
            catalog::TRANSACTION_OVERDUE,
            catalog::TRANSACTION_STUCK_PREPARED,
        ],
    ),
    ("wrong-slot", &[catalog::TRANSACTION_IN_WRONG_SLOT]),
    (
        "producer-ids",
        &[
            catalog::PRODUCER_ID_BEYOND_BLOCK,
            catalog::PRODUCER_ID_SHARED,
            catalog::PRODUCER_IDS_MISSING,
            catalog::PRODUCER_IDS_REFUSED,
        ],
    ),
    ("unread-folder", &[catalog::FOLDER_UNREADABLE]),
    ("not-ready", &[catalog::BROKER_NOT_READY]),
    ("frozen", &[catalog::BROKER_STOPPED_COMMITTING]),
    ("no-commits", &[catalog::GROUPS_STOPPED_COMMITTING]),
    (
        "unstored-commits",
        &[
            catalog::DIRECTORY_NAMED_LIKE_GROUP,
            catalog::GROUP_ID_IS_A_PATH,
            catalog::GROUP_ID_TOO_LONG,
            catalog::GROUP_IN_SUBDIRECTORY,
            catalog::TRANSACTION_GROUP_ELSEWHERE,
        ],
    ),
    ("draining", &[catalog::ENTRY_NAMES_DRAINING_BROKER]),
    (
        "markers",
        &[
            catalog::MARKER_EMPTY,
            catalog::MARKER_FOR_DOWN_BROKER,
            catalog::MARKER_FOR_UNKNOWN_BROKER,
            catalog::MARKER_REFUSED,
            catalog::MARKER_SUPERSEDED,
            catalog::TRANSACTION_OWES_MARKERS,
        ],
    ),
    ("no-timeout", &[catalog::TRANSACTION_WITHOUT_TIMEOUT]),
    (
        "invalid-offsets",
        &[
            catalog::METADATA_WITHOUT_OFFSET,
            catalog::OFFSET_BELOW_ZERO,
            catalog::OFFSET_BEYOND_53_BITS,
            catalog::OFFSET_BEYOND_END,
            catalog::OFFSET_KEY_TWICE,
            catalog::OFFSET_KEY_UNLIKELY,
            catalog::OFFSET_KEY_UNREACHABLE,
            catalog::OFFSET_OF_UNKNOWN_PARTITION,
            catalog::OFFSETS_BY_POSITION,
        ],
    ),
    ("stopped", &[catalog::STOPPED_GROUP_LAG]),
    ("unassigned", &[catalog::PARTITIONS_UNASSIGNED]),
    ("lag-skewed", &[catalog::LAG_SKEWED]),
    ("controller", &[catalog::CONTROLLER_BEHIND]),
    ("under-replicated", &[catalog::OFFSETS_UNDER_REPLICATED]),
    ("replicas", &[catalog::UNDER_REPLICATED]),
    ("reassignment", &[catalog::REASSIGNMENT_RUNNING]),
    (
        "unfenced",
        &[catalog::FENCE_IN_CAMEL_CASE, catalog::OFFSETS_WITHOUT_FENCE],
    ),
    ("broker-twice", &[catalog::BROKER_ROW_TWICE]),
    ("repeated-pins", &[catalog::GROUP_HAS_EQUAL_ENTRIES]),
    ("empty-id", &[catalog::ENTRY_FOR_EMPTY_GROUP_ID]),
    (
        "group-ids",
        &[
            catalog::DOT_FILE_GROUP,
            catalog::GROUP_ID_AT_LENGTH_LIMIT,
            catalog::GROUPS_DIFFER_IN_CASE,
            catalog::GROUPS_LOOK_ALIKE,
        ],
    ),
    (
        "producer-files",
        &[catalog::FENCES_REFUSED, catalog::PRODUCER_IDS_UNEVEN],
    ),
    ("unread-slot", &[catalog::SLOT_NEVER_READ]),
    ("unread-file", &[catalog::FILE_UNREADABLE]),
    ("no-redundancy", &[catalog::OFFSETS_NO_REDUNDANCY]),
    ("few-replicas", &[catalog::TOO_FEW_REPLICAS]),
    ("mismatch", &[catalog::COORDINATOR_MISMATCH]),
    ("rebalancing", &[catalog::GROUP_REBALANCING]),
    (
        "skewed",
        &[catalog::COORDINATORS_SKEWED, catalog::HOT_OFFSETS_PARTITION],
    ),
    ("idle", &[catalog::IDLE_MEMBERS]),
];

impl Kind {
    /// Sorts kinds by their harm, worst first. Notes come last, by code.
    pub(crate) fn rank(&self) -> (usize, catalog::Id) {
        let has = |kinds: &[&Self]| kinds.iter().any(|kind| kind.id == self.id);
        let problem = PROBLEMS.iter().position(|(_, kinds)| has(kinds));
        (problem.unwrap_or(PROBLEMS.len()), self.id)
    }

    /// The variant of the messages about its problem, such as `harm-label`. A note has none.
    pub(crate) fn problem(&self) -> Option<&'static str> {
        PROBLEMS.get(self.rank().0).map(|(variant, _)| *variant)
    }
}

/// The headline of a report with errors or warnings. It has no names to redact.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct WorstProblem {
    /// The variant of the message, from [`PROBLEMS`].
    variant: &'static str,
    /// The number of affected groups.
    groups: u32,
}

impl WorstProblem {
    pub fn message(&self) -> Message {
        self.about(Message::new(keys::VERDICT_GROUPS).with("count", self.groups))
    }

    /// The message with the ids instead of their number, if these are all of them and they are short.
    pub fn naming(&self, ids: &[&str]) -> Option<Message> {
        let is_short = |id: &&str| (1..=NAME_MAX).contains(&id.len()) && *id != UNNAMED_GROUP;
        let names = Message::new(keys::VERDICT_NAMED)
            .with("count", self.groups)
            .with("group", *ids.first()?)
            .with("other", *ids.last()?);
        (self.groups <= 2 && self.groups == u32_of(ids.len()) && ids.iter().all(is_short))
            .then(|| self.about(names))
    }

    pub fn has(&self, kind: &Kind) -> bool {
        kind.problem() == Some(self.variant)
    }

    fn about(&self, groups: Message) -> Message {
        let affected = Message::new(keys::VERDICT_AFFECTED)
            .with("count", self.groups)
            .with("groups", vec![groups.clone()]);
        Message::new(keys::VERDICT_WORST)
            .with("problem", self.variant)
            .with("groups", vec![groups])
            .with("affected", vec![affected])
    }
}

/// The worst problem and how many groups it affects. `None` without an error or warning.
///
/// `unbuilt` has the number of affected groups for kinds whose findings are not in `built`.
pub(crate) fn worst_problem(built: &[Finding], unbuilt: &[(&Kind, u32)]) -> Option<WorstProblem> {
    let present: BTreeSet<_> = built
        .iter()
        .map(|finding| finding.kind.id)
        .chain(unbuilt.iter().map(|(kind, _)| kind.id))
        .collect();
    let (variant, kinds) = PROBLEMS
        .iter()
        .find(|(_, kinds)| kinds.iter().any(|kind| present.contains(&kind.id)))?;
    let is_worst = |kind: &Kind| kinds.iter().any(|worst| worst.id == kind.id);
    let named: BTreeSet<&str> = built
        .iter()
        .filter(|finding| is_worst(finding.kind))
        .flat_map(|finding| finding.groups.iter().map(String::as_str))
        .collect();
    let groups = unbuilt
        .iter()
        .filter(|(kind, _)| is_worst(kind))
        .map(|(_, count)| *count)
        .fold(u32_of(named.len()), u32::saturating_add);
    Some(WorstProblem { variant, groups })
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::volume::Severity;
    use orrery_model::base::messages::Locale;

    #[test]
    fn every_error_and_warning_has_one_problem_and_errors_come_first() {
        let listed = || PROBLEMS.iter().flat_map(|(_, kinds)| kinds.iter());
        for kind in [catalog::named_kinds(), catalog::named_table_kinds()].concat() {
            let rows = listed().filter(|other| other.id == kind.id).count();
            let expected = usize::from(kind.severity != Severity::Info);
            assert_eq!(rows, expected, "{}", kind.code());
        }
        for (variant, kinds) in PROBLEMS {
            assert!(
                kinds.iter().all(|kind| kind.effect == kinds[0].effect),
                "{variant}"
            );
        }
        assert!(listed().map(|kind| kind.severity).is_sorted());
        assert!(catalog::table_kinds().is_sorted_by_key(|kind| kind.rank()));
    }

    #[test]
    fn every_kind_has_its_own_name() {
        let kinds = [catalog::named_kinds(), catalog::named_table_kinds()].concat();
        let names = BTreeSet::from_iter(kinds.iter().map(|kind| kind.name()));
        assert_eq!(names.len(), kinds.len());
    }

    #[test]
    fn every_problem_has_its_own_label_and_heading() {
        use crate::answer::{harm_label, repair_heading};
        for locale in [Locale::English, Locale::Chinese] {
            for message in [harm_label, repair_heading] {
                // An unknown variant gets the default text, which no problem may have.
                let variants = PROBLEMS.iter().map(|(variant, _)| *variant).chain(["?"]);
                let texts = variants.map(|variant| message(variant).text_in(locale));
                assert_eq!(BTreeSet::from_iter(texts).len(), PROBLEMS.len() + 1);
            }
        }
    }

    #[test]
    fn every_problem_has_its_own_sentence() {
        for locale in [Locale::English, Locale::Chinese] {
            let texts: BTreeSet<String> = PROBLEMS
                .iter()
                .filter_map(|(_, kinds)| worst_problem(&[], &[(*kinds.first()?, 2)]))
                .map(|problem| problem.message().text_in(locale))
                .collect();
            assert_eq!(texts.len(), PROBLEMS.len());
        }
    }
}
