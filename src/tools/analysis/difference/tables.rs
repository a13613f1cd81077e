//! Takes two sets of Apache Kafka's admin tables through the stages of a comparison.

use crate::registry::STALLED;
use orrery_input::copy::Extras;
use orrery_input::tables::Tables;
use orrery_model::base::messages::Message;
use orrery_model::base::sort::Sort;

use super::checks::Checked;
use super::situation::Incident;
use super::{Judgement, OffsetDiff, OffsetHistory, Request, Restore, trends};
use crate::compose::{Situation, Word};
use crate::detectors::changes::{Consumption, Inputs, Regressions, TableFacts};
use crate::detectors::kafka::{Input, replication};
use crate::evidence::changes::tables::TableChanges;
use crate::evidence::changes::topics::require_same_cluster;
use crate::evidence::changes::trend::{GroupLag, Trend};
use crate::evidence::replicas::Replicas;
use crate::evidence::{Evidence, Snapshot};
use crate::ignore::Ignore;
use crate::{detectors, keys};
use orrery_measure::answer::GateStatus;

/// The comparison of two sets of tables, without what is exempt.
pub struct ComparedTables {
    pub changes: TableChanges,
    /// The groups of both tables, worst trend and largest lag first.
    pub groups: Vec<GroupLag>,
    pub offsets: OffsetDiff,
    pub restore: Restore,
    pub judgement: Option<Judgement>,
    /// What has got worse, if `--fail-on worse` was not requested. The answer still lists these problems.
    pub(super) unjudged: Option<Regressions>,
    pub request: Request,
}

impl ComparedTables {
    /// [`Compared::of`](super::Compared::of) for a caller that knows the system.
    pub fn of(
        evidence: Evidence<'_>,
        pair: [&Tables; 2],
        mut request: Request,
    ) -> Result<Self, Message> {
        let Evidence { interval_ms, history, .. } = evidence;
        let mut whole = pair;
        let (mut earlier, mut extras) =
            (evidence.earlier.and_then(|one| Some((one.tables()?, one.extras))), evidence.extras());
        let ([before, after], [old_extras, new_extras]) = (whole, extras);
        // Only `worse` reports that the brokers have lost their data. Other conditions would pass it.
        let none = Extras::default();
        require_same_cluster(whole, if request.fails_on_worse() { extras } else { [&none; 2] })?;
        if let Some((earlier, earlier_extras)) = earlier {
            require_same_cluster([earlier, before], [earlier_extras, old_extras])?;
            // A group without rows has no time.
            let (changes, lack_times) = TableChanges::of([earlier, before], None, |pair| {
                pair.total.is_some() && pair.interval_ms.is_none()
            });
            if changes.reversed || lack_times.contains(&true) {
                return Err(keys::WORSE_NOT_EARLIER.into());
            }
        }
        let redacted = request.is_redacted.then(|| {
            Tables::redacted_copies([
                (before, old_extras),
                (after, new_extras),
                earlier.unwrap_or((&Tables::default(), &none)),
            ])
        });
        if let Some([before, after, oldest]) = &redacted {
            (whole, extras) = ([&before.0, &after.0], [&before.1, &after.1]);
            earlier = earlier.and(Some((&oldest.0, &oldest.1)));
        }
        if !request.ignore.is_empty() {
            let replicas = Replicas::of(before, old_extras);
            let holds = replication::holds(
                &detectors::kafka::all(
                    Input {
                        whole: before,
                        judged: before,
                        extras: old_extras,
                        replicas: &replicas,
                    },
                    &mut Ignore::default(),
                ),
                &mut Ignore::default(),
            );
            let failing = replication::failing(&holds, &replicas);
            request.ignore.confine_to(&failing);
        }
        let (conditions, ignore) = (request.conditions.as_ref(), &mut request.ignore);
        let filtered = ignore.filtered(whole);
        let judged @ [judged_before, _] = filtered.each_ref().map(|tables| &**tables);

        let (changes, mut groups) = TableChanges::of(judged, interval_ms, |pair| {
            (GroupLag::of(pair), Consumption::of(pair, earlier.map(|(tables, _)| tables)))
        });
        groups.order_by_key(|(group, _)| group.rank());
        let (groups, consumption): (Vec<_>, Vec<_>) = groups.into_iter().unzip();

        let is_guarded = history.is_some();
        let ([before, after], [old_extras, new_extras]) = (whole, extras);
        let history = match history {
            Some(history) => history,
            None => &OffsetHistory::of(
                earlier,
                [(before, old_extras), (after, new_extras)],
                OffsetHistory::add_tables,
            ),
        };
        let mut offsets =
            changes.offsets(history, whole, old_extras, earlier.is_some() || is_guarded);
        offsets.not_compared.retain(|id| {
            judged_before.groups.contains_key(&**id) || !before.groups.contains_key(&**id)
        });
        offsets.exempt(ignore);
        let restore = Restore::of_tables(
            &Inputs { earlier, pair: whole, extras, history: None, recent: None },
            history,
            &offsets,
            ignore,
        );

        let facts = TableFacts {
            whole,
            judged,
            extras,
            changes: &changes,
            groups: &groups,
            offsets: &offsets,
            counters: &history.counters,
            interruptions: &history.interruptions,
            deletions: &history.deletions,
            gaps: &history.gaps,
            former_findings: &history.former_findings,
            earlier: earlier.map(|(tables, extras)| Snapshot::of_tables(tables, extras)),
            recent: evidence.recent.filter(|_| !request.is_redacted),
            is_guarded,
        };
        let mut unjudged = Some(Regressions::of_tables(facts, consumption.into_iter(), ignore));
        let judgement = conditions.map(|conditions| {
            let checked =
                (conditions.has_others()).then(|| Checked::of_tables(conditions, facts, ignore));
            let is_redacted = whole.iter().any(|tables| tables.is_redacted);
            Judgement::of(conditions, extras, &mut unjudged, checked, is_redacted)
        });
        let judgement = judgement.or_else(|| {
            request.only_restore()?;
            restore.judgement(
                Some(&offsets),
                unjudged.as_ref()?,
                changes.gaps.is_empty() && !changes.reversed,
            )
        });
        Ok(Self { changes, groups, offsets, restore, judgement, unjudged, request })
    }

    pub(super) fn situation(&self) -> Situation {
        let mut described = Situation::new(
            Word::Nothing,
            GateStatus::Passed,
            trends::headline(&self.groups, self.changes.reversed),
        );
        let mut texts = self
            .groups
            .iter()
            .filter(|group| self.groups.len() == 1 || group.trend() != Trend::CaughtUp)
            .map(trends::text);
        described.coverage.read.extend(texts.next());
        described.coverage.missing = self.changes.gaps.labelled();
        described.own.notes.extend(texts);
        described.own.limits.extend(trends::caveat(&self.groups));
        if self.judgement.is_none()
            && self.groups.first().is_some_and(|worst| worst.trend() == Trend::Stalled)
        {
            described.own.steps = STALLED
                .step_templates()
                .into_iter()
                .map(|step| step.under(STALLED.repair()))
                .collect();
        }
        let incident = Incident {
            request: &self.request,
            judgement: self.judgement.as_ref(),
            unjudged: self.unjudged.as_ref(),
            offsets: Some(&self.offsets),
            restore: &self.restore,
            has_changed_pods: false,
            moves_beside_losses: None,
        };
        incident.situation(described)
    }
}
