//! What a kaas volume shows and lacks besides its findings.

use orrery_input::copy::Extras;
use orrery_input::volume::{Gap, Volume};
use orrery_measure::answer::counted;
use orrery_model::base::cast::u32_of;
use orrery_model::base::messages::Message;
use orrery_model::kaas::assignment::Health;
use orrery_model::kaas::ownership::View;

use super::Assessment;
use crate::detectors::kaas::brokers::unlisted;
use crate::detectors::kaas::counts::distinct_brokers;
use crate::detectors::kaas::list::FindingList;
use crate::evidence::clock::Clock;
use crate::evidence::unchecked::Unchecked;
use crate::evidence::version;
use crate::problem::{Precondition, Problem, Standing};
use crate::redact::Redaction;
use crate::volume::report::Totals;
use crate::{keys, registry};

/// A pod that the assignment does not list may still be starting for this long.
const POD_REPLACEMENT_MAX_MS: i64 = 600_000;

impl Assessment {
    pub fn of_volume(
        volume: &Volume,
        extras: &Extras,
        view: Option<&View>,
        clock: &Clock,
        totals: &Totals,
        findings: &FindingList,
    ) -> Self {
        let gaps = volume.gaps();
        let mut unchecked = Vec::from_iter(gaps.iter().cloned().map(Unchecked::Gap));
        if view.is_some() && !gaps.contains(&Gap::AssignmentOnly) {
            unchecked.extend(missing_times(clock, totals, findings));
        }
        if gaps.is_empty() && volume.lacks_offsets_files() {
            unchecked.push(Unchecked::OffsetsFiles);
        }
        unchecked.extend(Unchecked::healthz(extras));
        unchecked.extend(Unchecked::later_fields(volume));
        let states = [&*findings.states, &findings.exempt_states].concat();
        let mut own = Self::new(states, unchecked, gaps.iter().any(Gap::is_damage));
        if volume.version.unmodelled().is_some() {
            own.healthy = keys::VERDICT_HEALTHY_IF_ALIKE.into();
        }

        let (missing, removed) =
            view.map(|view| unlisted(volume, view, extras)).unwrap_or_default();
        let removed = Message::new(keys::VERDICT_REMOVED).naming("items", removed.join(", "));
        let age_ms = clock.assignment_ms.and_then(|written| clock.age_ms(written));
        match removed {
            Some(removed)
                if own.states.is_empty()
                    && age_ms.is_none_or(|age| age <= POD_REPLACEMENT_MAX_MS) =>
            {
                let doubt = Problem::of(registry::ROLLOUT_UNFINISHED, Standing::Unknown, removed);
                own.states
                    .push(doubt.headed(keys::VERDICT_UNLISTED_BROKER).about([]).repaired_by([]));
            }
            removed => own.notes.extend(removed),
        }

        let doubt = version::limit(volume.version, findings.built.iter().map(|one| one.kind));
        own.coverage.read.push(view.map_or(keys::VERDICT_NO_ASSIGNMENT.into(), |view| {
            counts(view, totals, missing.len())
        }));
        own.coverage
            .read
            .extend(volume.version.tag().filter(|_| doubt.is_none()).map(version::note));
        own.limits.extend(doubt.into_iter().chain(volume.unread_archives(false)));
        own.limits.extend(clock.is_now_too_early.then(|| keys::VERDICT_NOW_TOO_EARLY.into()));
        let held = extras.rollout.as_ref().filter(|one| one.is_finished());
        let assumed = &mut own.coverage.assumed;
        assumed.extend(
            clock.snapshot_time().map(|time| Message::new(keys::VERDICT_TIME).with("time", time)),
        );
        assumed.extend(volume.repairs.iter().map(|repair| repair.message()));
        assumed.extend(held.and_then(|one| counted(keys::WORSE_ROLLOUT_HELD, one.held_pods())));
        own.notes.extend(view.map(written));
        own.notes.extend(findings.preconditions.iter().map(Precondition::message));
        own
    }

    /// Its sentences with pseudonyms.
    pub fn redact(&mut self, redaction: &Redaction) {
        let texts = self.coverage.messages_mut().chain(&mut self.limits).chain(&mut self.notes);
        texts.for_each(|text| redaction.message(text));
    }
}

/// What the checks for frozen brokers and overdue transactions lack.
fn missing_times(clock: &Clock, totals: &Totals, findings: &FindingList) -> Option<Unchecked> {
    if clock.has_file_times() {
        let silence_ms = clock.silence_ms()?.unsigned_abs();
        (totals.groups > 0).then_some(Unchecked::RecentWrites { silence_ms })
    } else if clock.snapshot_ms.is_none() && findings.has_ongoing_transaction() {
        Some(Unchecked::AllTimes)
    } else {
        Some(Unchecked::FileTimes)
    }
}

fn counts(view: &View, totals: &Totals, missing_brokers: usize) -> Message {
    let brokers = distinct_brokers(view);
    let alive = brokers.iter().filter(|id| view.health(id) == Some(Health::Alive));
    Message::new(keys::VERDICT_COUNTS)
        .with("alive", u32_of(alive.count()))
        .with("brokers", u32_of(brokers.len() + missing_brokers))
        .with("groups", totals.groups)
        .with("unserved", totals.unserved)
}

fn written(view: &View) -> Message {
    let assignment = view.assignment();
    Message::new(keys::VERDICT_ASSIGNMENT)
        .with("version", assignment.assignment_version.to_string())
        .with("broker", assignment.controller.as_str())
        .with("time", assignment.generated_at.as_str())
}
