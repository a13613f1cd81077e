//! What a step has made worse in kaas.

use std::collections::{BTreeMap, BTreeSet};

use orrery_input::volume::{Content, Gap, GroupFile, Volume};
use orrery_model::base::duration;
use orrery_model::base::json::quoted;
use orrery_model::base::messages::Message;
use orrery_model::base::time::WallTime;
use orrery_model::kaas::assignment::Health;
use orrery_model::kaas::ownership::View;

use super::{BROKER_NOT_BACK, Problem, Status, Worse, around};
use crate::answer::{Step, sentence};
use crate::coverage::Coverage;
use crate::difference::changes::offsets::OffsetDiff;
use crate::difference::changes::progress::COMMIT_MS_MAX;
use crate::difference::gaps;
use crate::ignore::{Field, Ignore, Subject};
use crate::keys;
use crate::volume::diff::DiffGaps;
use crate::volume::report::{LazyReport, Options};
use crate::volume::{Clock, FindingKind, LIST_PODS, Severity, catalog};
use crate::wording::listed;

const TIMES_UNKNOWN: &str = "times-unknown";
/// Hardly any step takes longer.
const STEP_MS_MAX: i64 = 900_000;

impl Worse {
    /// `offsets` is `None` if the volumes are in the wrong order. `now` is the time of the second.
    pub fn of_volumes(
        volumes: [&Volume; 2],
        lacking: &DiffGaps,
        offsets: Option<&OffsetDiff>,
        now: Option<WallTime>,
        ignore: &Ignore,
    ) -> Self {
        let [before, after] = volumes;
        let mut worse = Self {
            problems: Vec::new(),
            has_ignored: false,
            coverage: Coverage {
                missing: gaps(lacking),
                ..Coverage::default()
            },
            limits: Vec::new(),
            is_damaged: (volumes.iter().flat_map(|own| own.gaps())).any(|gap| Gap::is_damage(&gap)),
        };
        let Some(offsets) = offsets else {
            worse
                .coverage
                .missing
                .push(sentence(keys::OFFSETS_DIFF_REVERSED.into()));
            return worse;
        };
        if lacking.before.is_empty() && before.lacks_offsets_files() {
            worse.coverage.missing.push(keys::GATE_NO_OFFSETS.into());
        }
        let is_problem = |kind: &FindingKind| {
            kind.severity != Severity::Info && kind != catalog::BROKER_STOPPED_COMMITTING
        };
        let (old, old_view) = {
            let report = LazyReport::of(before, Options::default());
            let subjects = report
                .findings_of(before, is_problem)
                .flat_map(|own| own.subjects());
            (BTreeSet::from_iter(subjects), report.view.clone())
        };
        let report = LazyReport::of(
            after,
            Options {
                now,
                ..Options::default()
            },
        );
        let groups = Message::new(keys::COVERAGE_GROUPS).with("count", report.report.totals.groups);
        worse.coverage.read.push(groups);
        let findings = report.findings_of(after, is_problem);
        let findings = findings.map(|own| (own.kind.severity, Problem::of_finding(&own, &old)));
        let (mut brokers, mut silent) = (Vec::new(), Vec::new());
        let clocks = [Clock::of(before, None), Clock::of(after, now)];
        if let (Some(old), Some(new)) = (&old_view, &report.view) {
            brokers = absent_brokers(old, new);
            silent = silent_brokers(volumes, clocks, new, ignore, &mut worse.limits)
                .unwrap_or_else(|| {
                    let text = keys::VERDICT_NO_FILE_TIMES.into();
                    vec![Problem::doubt(TIMES_UNKNOWN, Subject::default(), text)]
                });
        }
        let [_, clock] = clocks;
        worse.limits.extend(match now {
            Some(_) => (clock.is_now_too_early).then(|| keys::VERDICT_NOW_TOO_EARLY.into()),
            None => Some(Message::new(keys::WORSE_NO_NOW)),
        });
        // A file that brokers could not load before has no offsets to lose.
        let unknown = offsets.not_compared.iter().filter(|id| {
            let content = before.file_of(id).map(|file| &file.content);
            !matches!(content, Some(Content::Refused(_) | Content::Empty))
        });
        let problems = brokers
            .into_iter()
            .chain(around(findings.collect(), silent));
        worse.add(
            offsets,
            problems
                .chain(unknown.map(|id| Problem::not_compared(id)))
                .collect(),
            ignore,
        );
        worse
    }
}

fn absent_brokers(old: &View, new: &View) -> Vec<Problem> {
    let ids = [old, new]
        .into_iter()
        .flat_map(|view| &view.assignment().brokers);
    let problem = |id: &str| {
        let (was, is) = (old.health(id), new.health(id));
        let status = match (was, is) {
            (_, Some(Health::Alive)) | (Some(Health::Dead), None) => return None,
            (Some(Health::Dead), _) => Status::Known,
            _ if was == is => Status::Known,
            _ => Status::Worse,
        };
        let state = is.map_or("gone", |health| health.as_str());
        let named = |key| Message::new(key).with("broker", id).with("state", state);
        let (title, text) = (named(keys::WORSE_BROKER), named(keys::WORSE_KAAS_BROKER));
        let problem = Problem::new(
            status,
            BROKER_NOT_BACK,
            Subject::of(Field::Broker, id),
            title,
            text,
        );
        Some(
            problem.with_step(Step::new(keys::VERDICT_OUTAGE_ADVICE).running(LIST_PODS.to_owned())),
        )
    };
    let ids = BTreeSet::from_iter(ids.map(|row| row.id.as_str()));
    ids.into_iter().filter_map(problem).collect()
}

/// The groups of one broker in the second copy.
#[derive(Default)]
struct Activity<'v> {
    last_write_ms: Option<i64>,
    /// Those that were committing when the first copy was taken, or have since.
    active: Vec<&'v str>,
    has_advanced: bool,
}

/// The live brokers whose groups were committing and no longer do. `None` without modification times.
///
/// A frozen broker stays listed as alive. But a single group that stops may be a job that has finished.
fn silent_brokers(
    [before, after]: [&Volume; 2],
    [first, second]: [Clock; 2],
    view: &View,
    ignore: &Ignore,
    limits: &mut Vec<Message>,
) -> Option<Vec<Problem>> {
    let times = first.snapshot_ms.zip(second.snapshot_ms);
    let (then_ms, now_ms) = times.filter(|_| first.has_file_times() && second.has_file_times())?;
    let is_recent = |ms: Option<i64>, at_ms: i64| {
        ms.is_some_and(|ms| at_ms.saturating_sub(ms) < COMMIT_MS_MAX.cast_signed())
    };
    let written = |file: &GroupFile| second.written_ms(file.modified_ms);
    let has_writer = after
        .groups
        .iter()
        .any(|file| is_recent(written(file), now_ms));
    // The first copy is dated by its last write, which in an idle cluster is long before the copy.
    let is_dated = now_ms.saturating_sub(then_ms) <= STEP_MS_MAX;
    limits.extend((!is_dated && !has_writer).then(|| keys::WORSE_IDLE.into()));
    let mut brokers = BTreeMap::<_, Activity<'_>>::new();
    for file in &after.groups {
        let (id, old) = (file.group_id.as_str(), before.file_of(&file.group_id));
        let Some(broker) = view.coordinator(id) else {
            continue;
        };
        let own = brokers.entry(broker).or_default();
        own.last_write_ms = own.last_write_ms.max(written(file));
        let has_advanced = old.is_some_and(|old| has_advanced(old, file));
        let was_active = is_recent(
            old.and_then(|old| first.written_ms(old.modified_ms)),
            then_ms,
        );
        if (has_advanced || was_active && (is_dated || has_writer)) && !ignore.exempts_group(id) {
            own.active.push(id);
            own.has_advanced |= has_advanced;
        }
    }

    let active: usize = brokers.values().map(|own| own.active.len()).sum();
    let problem = |(id, own): (&&str, &Activity<'_>)| {
        let as_controller = second
            .assignment_ms
            .filter(|_| view.assignment().controller == *id);
        let is_silent = view.health(id) == Some(Health::Alive)
            && !is_recent(own.last_write_ms.max(as_controller), now_ms);
        let status = match own.active.len() {
            _ if !is_silent => return None,
            1.. if !is_dated && !own.has_advanced => Status::Unknown,
            2.. => Status::Worse,
            1 if !has_writer && active > 1 => Status::Worse,
            1 if has_writer || own.has_advanced => Status::Unknown,
            _ => return None,
        };
        let age_ms = now_ms.saturating_sub(own.last_write_ms?).unsigned_abs();
        let named = |key| Message::new(key).with("broker", *id);
        let text = named(keys::WORSE_SILENT)
            .with("age", vec![duration::approximate(age_ms)])
            .with("items", listed(own.active.iter().map(|id| quoted(id))));
        let (code, subject) = (
            catalog::BROKER_STOPPED_COMMITTING.code(),
            Subject::of(Field::Broker, *id),
        );
        let problem = Problem::new(status, code, subject, named(keys::WORSE_FROZEN), text);
        Some(problem.with_step(Step::new(named(keys::WORSE_DO_CHECK))))
    };
    Some(brokers.iter().filter_map(problem).collect())
}

/// Whether the later file has another offset.
fn has_advanced(old: &GroupFile, new: &GroupFile) -> bool {
    let [old, new] = [old, new].map(|file| {
        let offsets = file
            .content
            .loaded()
            .into_iter()
            .flat_map(|own| &own.offsets);
        offsets.map(|own| (&own.key, own.offset))
    });
    !old.eq(new)
}
