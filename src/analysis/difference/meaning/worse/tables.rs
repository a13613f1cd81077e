//! What a step has made worse in Apache Kafka.

use std::collections::BTreeSet;

use orrery_input::tables::Tables;
use orrery_model::base::duration;
use orrery_model::base::json::quoted;
use orrery_model::base::messages::Message;

use super::consumption::Consumption;
use super::logs::Logs;
use super::{BROKER_NOT_BACK, Problem, Status, Worse, around};
use crate::answer::{Step, sentence};
use crate::coverage::Coverage;
use crate::difference::changes::offsets::{OffsetDiff, cut_group};
use crate::difference::changes::progress::{COMMIT_MS_MAX, Change};
use crate::difference::gaps;
use crate::ignore::{Field, Ignore, Subject};
use crate::keys;
use crate::tables::{Diff, GroupData, Unchecked, listed, remaining, tally, unchecked};
use crate::volume::{
    Finding, FindingKind, Severity, catalog, describe_offsets_topic, elect_preferred,
};

const BROKERS_UNKNOWN: &str = "brokers-unknown";

/// A partition's findings, worst first. One that improves is not new.
const OF_REPLICAS: [&FindingKind; 4] = [
    catalog::OFFSETS_PARTITION_OFFLINE,
    catalog::OFFSETS_BELOW_MIN_ISR,
    catalog::OFFSETS_UNDER_REPLICATED,
    catalog::OFFSETS_NO_REDUNDANCY,
];
/// These come and go with each commit, so the progress between the tables decides in their place.
const OF_LAG: [&FindingKind; 2] = [catalog::STOPPED_GROUP_LAG, catalog::LAG_SKEWED];

impl Worse {
    /// `judged` has the [filtered](Ignore::filtered) `tables`, which `diff` and `offsets` compare.
    pub fn of_tables(
        tables: [&Tables; 2],
        judged: [&Tables; 2],
        diff: &Diff,
        offsets: &OffsetDiff,
        ignore: &Ignore,
    ) -> Self {
        let ([before, after], missing) = (judged, gaps(&diff.gaps));
        let groups = Message::new(keys::COVERAGE_GROUPS).with("count", diff.totals.groups);
        let mut worse = Self {
            problems: Vec::new(),
            has_ignored: false,
            is_damaged: !missing.is_empty(),
            coverage: Coverage {
                read: vec![groups],
                missing,
                assumed: Vec::new(),
            },
            limits: Vec::new(),
        };
        if diff.reversed {
            worse
                .coverage
                .missing
                .push(sentence(keys::TABLES_DIFF_REVERSED.into()));
            return worse;
        }
        worse.add_unchecked(judged, diff);
        let brokers = absent_brokers(before, after);
        let findings = findings(tables, judged, &brokers);
        let with_finding = findings.iter().flat_map(|(_, own)| &own.subjects);
        let with_finding = with_finding.filter(|own| {
            OF_LAG
                .iter()
                .any(|kind| own.get(Field::Code) == Some(kind.code()))
        });
        let with_finding =
            BTreeSet::from_iter(with_finding.filter_map(|own| own.get(Field::Group)));
        let (mut progress, mut logs, mut finished) = (Vec::new(), Logs::default(), Vec::new());
        for trend in &diff.groups {
            let (id, interval_ms) = (trend.group_id.as_str(), trend.interval_ms);
            let (Some(old), Some(new)) = (before.groups.get(id), after.groups.get(id)) else {
                continue;
            };
            let (groups, changes) = ([old, new], Change::all([old, new]));
            let consumption = Consumption {
                id,
                groups,
                interval_ms,
            };
            let own = consumption.problems(&changes);
            let has_finished = own.is_empty()
                && !changes.is_empty()
                && new.is_stopped()
                && !consumption.deserted_topics().is_empty();
            finished.extend(has_finished.then(|| quoted(id)));
            progress.extend(
                own.into_iter()
                    .filter(|own| own.status != Status::Known || !with_finding.contains(id)),
            );
            logs.add(groups);
        }
        worse
            .limits
            .extend(Message::new(keys::WORSE_FINISHED).naming("items", listed(finished)));
        let problems = brokers
            .into_iter()
            .chain(logs.problems())
            .chain(around(findings, progress));
        worse.add(
            offsets,
            problems
                .chain(doubts(tables, judged, diff, offsets))
                .collect(),
            ignore,
        );
        worse
    }

    /// A check that neither copy allows is a limit. One that only the first allows is a gap.
    fn add_unchecked(&mut self, tables: [&Tables; 2], diff: &Diff) {
        let [old, new] = tables.map(unchecked);
        for check in new {
            if check.is_unread() || check == Unchecked::Topic {
                continue;
            }
            // A new group may have no rows yet. One that had rows is named as not compared.
            let is_passing = matches!(
                check,
                Unchecked::Groups {
                    lack: GroupData::Members | GroupData::Offsets,
                    ..
                }
            );
            if is_passing || old.iter().any(|earlier| earlier.has_same_cause(&check)) {
                self.limits.push(check.message());
            } else {
                self.coverage.missing.push(check.message());
            }
        }
        let interval_ms = diff.groups.iter().find_map(|group| group.interval_ms);
        let times = tables.map(|own| own.groups.values().filter_map(|group| group.time_ms).max());
        let is_same =
            interval_ms.is_none() && matches!(times, [Some(old), Some(new)] if old == new);
        self.coverage
            .missing
            .extend(is_same.then(|| keys::WORSE_SAME_TIME.into()));
        self.limits
            .extend(interval_ms.filter(|ms| *ms < COMMIT_MS_MAX).map(|ms| {
                Message::new(keys::WORSE_SHORT_INTERVAL)
                    .with("time", vec![duration::approximate(ms)])
            }));
    }
}

fn findings(
    tables: [&Tables; 2],
    judged: [&Tables; 2],
    absent: &[Problem],
) -> Vec<(Severity, Problem)> {
    let ([before, after], [judged_before, judged_after]) = (tables, judged);
    let of = |tables, judged| {
        let mut all = remaining(tables, judged, &Ignore::default());
        all.retain(|finding| finding.kind.severity != Severity::Info);
        all
    };
    let mut old = BTreeSet::new();
    for finding in of(before, judged_before) {
        old.extend(implied(&finding));
    }
    let is_absent = |subject: &Subject| {
        let mut brokers = absent.iter().flat_map(|own| &own.subjects);
        let broker = subject.get(Field::Broker);
        brokers.any(|own| broker.is_none() || own.get(Field::Broker) == broker)
    };
    let problem = |finding: Finding| {
        let mut problem = Problem::of_finding(&finding, &old);
        if problem.status == Status::Worse {
            let is_by_chance =
                finding.kind == catalog::COORDINATORS_SKEWED && !finding.is_skew_of_leaders();
            if OF_LAG.contains(&finding.kind) || is_by_chance {
                return None;
            }
            // The broker's own problem says it.
            if [
                catalog::OFFSETS_UNDER_REPLICATED,
                catalog::COORDINATORS_SKEWED,
            ]
            .contains(&finding.kind)
            {
                problem.subjects.retain(|subject| !is_absent(subject));
            }
        }
        (!problem.subjects.is_empty()).then_some((finding.kind.severity, problem))
    };
    of(after, judged_after)
        .into_iter()
        .filter_map(problem)
        .collect()
}

/// The subjects of a finding, and those of the milder ones that it hides.
fn implied(finding: &Finding) -> Vec<Subject> {
    let mut subjects = finding.subjects();
    let hidden = match OF_REPLICAS.iter().position(|kind| *kind == finding.kind) {
        Some(at) => OF_REPLICAS.get(at..).unwrap_or_default(),
        None if finding.kind == catalog::GROUP_REBALANCING => &[catalog::IDLE_MEMBERS],
        None if finding.kind == catalog::COORDINATORS_SKEWED && !finding.is_skew_of_leaders() => {
            return Vec::new();
        }
        None => &[],
    };
    for subject in subjects.clone() {
        for kind in hidden {
            let milder = subject.clone().with(Field::Code, kind.code());
            subjects.extend([milder.clone().without(Field::Broker), milder]);
        }
    }
    subjects
}

/// The brokers that hold replicas, and are no longer in sync or no longer lead any.
fn absent_brokers(before: &Tables, after: &Tables) -> Vec<Problem> {
    if before.whole_topic().is_none() || after.whole_topic().is_none() {
        return Vec::new();
    }
    let running = [before, after].map(Tables::running_brokers);
    let leaders =
        [before, after].map(|own| tally(own.partitions().iter().filter_map(|row| row.leader)));
    let preferred = tally(
        after
            .partitions()
            .iter()
            .filter_map(|row| row.replicas.first().copied()),
    );
    let ([ran, runs], [led, leads]) = (running, leaders);
    let problem = |id: u32| {
        let own = preferred.get(&id);
        let (state, step) = match () {
            () if ran.contains(&id) && !runs.contains(&id) => (
                "unsynced",
                Step::new(keys::WORSE_DO_START).running(describe_offsets_topic()),
            ),
            () if own.is_some() && led.contains_key(&id) && !leads.contains_key(&id) => (
                "follower",
                Step::new(keys::WORSE_DO_ELECT).running(elect_preferred()),
            ),
            () => return None,
        };
        let named = |key| {
            Message::new(key)
                .with("broker", id.to_string())
                .with("state", state)
        };
        let text = named(keys::WORSE_KAFKA_BROKER).with("count", own.copied().unwrap_or_default());
        let subject = Subject::of(Field::Broker, id.to_string());
        let problem = Problem::new(
            Status::Worse,
            BROKER_NOT_BACK,
            subject,
            named(keys::WORSE_BROKER),
            text,
        );
        Some(problem.with_step(step))
    };
    let mut brokers = after.brokers();
    // kcat also lists the brokers that hold no replica.
    brokers.extend((before.listed_brokers.iter()).filter(|_| !after.listed_brokers.is_empty()));
    brokers.into_iter().filter_map(problem).collect()
}

fn doubts(
    [before, after]: [&Tables; 2],
    [judged, _]: [&Tables; 2],
    diff: &Diff,
    offsets: &OffsetDiff,
) -> Vec<Problem> {
    // Without a list, a group that seems new may only be missing from the first table.
    let unlisted = diff.only_after.iter().filter(|id| {
        !before.has_all_groups
            && after
                .groups
                .get(*id)
                .is_some_and(|own| !own.offsets.is_empty())
    });
    let cut = cut_group(before, after).filter(|id| judged.groups.contains_key(*id));
    let others = unlisted.chain(cut).map(String::as_str);
    let groups = BTreeSet::from_iter(offsets.not_compared.iter().map(|id| &**id).chain(others));
    let lacks_topic = before.offsets_topic.is_none() || after.offsets_topic.is_none();
    let brokers = lacks_topic.then(|| {
        Problem::doubt(
            BROKERS_UNKNOWN,
            Subject::default(),
            keys::WORSE_NEEDS_TOPIC.into(),
        )
    });
    groups
        .into_iter()
        .map(Problem::not_compared)
        .chain(brokers)
        .collect()
}
