//! What a step has made worse in Apache Kafka.

use orrery_input::tables::Group;
use orrery_measure::answer::{counted, sentence};
use orrery_model::base::collect::Collect;
use orrery_model::base::duration;
use orrery_model::base::messages::Message;

use super::flow::Series;
use super::{
    Consumption, Regressions, added, brokers, differing, findings, identity, interruptions, layout,
    logs, replicas, traffic,
};
use crate::detectors::changes::{TableFacts, not_compared};
use crate::detectors::kafka::{self, Input};
use crate::evidence::changes::differences;
use crate::evidence::changes::progress::COMMIT_MS_MAX;
use crate::evidence::changes::reading::{cut_group, is_uncut};
use crate::evidence::lacking_tables::unchecked;
use crate::evidence::positions::Positions;
use crate::evidence::replicas::{Replicas, missing};
use crate::evidence::unchecked::{GroupData, Unchecked};
use crate::evidence::{Snapshot, unseen};
use crate::ignore::Ignore;
use crate::problem::{Problem, Standing};
use crate::wording::listed_groups;
use crate::{detectors, keys, registry};

impl Regressions {
    /// `consumption` has an item for each of the groups in `facts`.
    pub fn of_tables(
        facts: TableFacts<'_>,
        consumption: impl Iterator<Item = Consumption>,
        ignore: &mut Ignore,
    ) -> Self {
        let changes = facts.changes;
        let mut worse = Self::default();
        worse.coverage.read =
            vec![Message::new(keys::COVERAGE_GROUPS).with("count", changes.totals.groups)];
        worse.coverage.missing = changes.gaps.labelled();
        if changes.reversed {
            let reversed = sentence(keys::TABLES_DIFF_REVERSED.into());
            worse.coverage.missing.push(reversed);
            return worse;
        }
        worse.add_unchecked(facts);
        worse.add_unseen(facts);
        worse.check_interval(facts);

        let ([before, after], [old_extras, new_extras]) = (facts.whole, facts.extras);
        let both @ [first, last] =
            [&Replicas::of(before, old_extras), &Replicas::of(after, new_extras)];
        let mut lagging = last.partitions.iter().flat_map(|one| missing(&one.row));
        worse.is_in_sync = facts.shows_all_topics() && lagging.next().is_none();
        let (brokers, followers) = brokers::of_tables(facts.judged, both, facts.shows_all_topics());
        let absent = brokers.iter().filter_map(|problem| problem.broker()?.parse().ok());
        let interruptions =
            interruptions::problems(facts, both, followers.iter().copied().chain(absent));
        worse.followers = followers;
        let replicas = replicas::problems(facts, both, &brokers, ignore);
        let [judged_before, judged_after] = facts.judged;
        let old = kafka::all(
            Input { whole: before, judged: judged_before, extras: old_extras, replicas: first },
            &mut Ignore::default(),
        );
        let new = kafka::all(
            Input { whole: after, judged: judged_after, extras: new_extras, replicas: last },
            ignore,
        );
        let mut findings = findings::of_tables(facts, &old, new, &brokers);
        findings::mark_known(&mut findings, facts.former_findings);
        if let Some(earlier) = facts.earlier.filter(|_| !facts.is_guarded) {
            let former = detectors::of_snapshot(earlier, &mut Ignore::default());
            findings::mark_known(&mut findings, &findings::lasting_subjects(&former).into_set());
        }
        let reported = findings::lagging_groups(&findings);
        let (mut progress, mut finished) = (Vec::new(), Vec::new());
        for (group, consumption) in facts.groups.iter().zip(consumption) {
            if consumption.has_finished {
                finished.push(&group.id);
            }
            for lagging in consumption.lagging {
                // A backlog that a finding reports is not listed a second time.
                if lagging.standing != Standing::Known || !reported.contains(group.id.as_str()) {
                    progress.push(lagging);
                }
            }
        }
        if let Some(groups) = listed_groups(finished) {
            let limit = Message::new(keys::WORSE_FINISHED).with("items", groups);
            worse.limits.push(limit);
        }
        worse.problems.extend(logs::lost_topics(facts, ignore));
        let series = Series {
            earlier: facts.earlier.map(Positions::of),
            before: Positions::of(Snapshot::of_tables(judged_before, old_extras)),
            recent: facts.recent.map(Positions::of),
            after: Positions::of(Snapshot::of_tables(judged_after, new_extras)),
        };
        let stopped = series.stopped_topics();
        let (former, present) = (facts.former_settings(), new_extras.broker_settings.as_ref());
        let settings = identity::of_kafka(&former, new_extras, last);
        let is_covered = identity::covers(&former, &last.running);
        worse.unseen.extend((!is_covered).then(|| keys::UNSEEN_SETTINGS.into()));
        let has_own_word = is_covered && present.is_some();
        let differences = differences::tables::between(facts.whole, facts.extras, &first.brokers);
        let differing = differing::problems(
            differences::with_undone(differences, &facts.interruptions.settings),
            |cause| {
                !has_own_word && differing::is_of_broker(cause, facts.extras)
                    || differing::threatens_backlog(cause, facts.judged)
                    || differing::is_of_any(cause, &stopped)
            },
            ignore,
        );
        // A setting that has changed is reported with its former value.
        let has_new_danger = (differing.iter().chain(&settings)).any(|one| {
            one.kind == registry::DANGEROUS_SETTING || one.kind == registry::SETTING_CHANGED
        });
        findings.retain(|one| {
            !(has_new_danger
                && one.kind == registry::DANGEROUS_SETTING
                && one.standing == Standing::Changed)
        });
        let has_reset = (settings.iter())
            .any(|one| one.kind == registry::SETTING_CHANGED && one.standing == Standing::Worse);
        let outages =
            findings.extract_if(.., |one| one.kind.is_outage() && one.partitions().is_empty());
        let (of_topics, of_controllers): (Vec<_>, Vec<_>) =
            outages.partition(|one| one.kind.lacks_replicas());
        let problems = of_topics
            .into_iter()
            .chain(layout::grown_offsets_topic(facts.judged))
            .chain(interruptions)
            .chain(brokers)
            .chain(of_controllers)
            .chain(replicas)
            .chain(layout::removed_voters(facts.extras))
            .chain(settings)
            .chain(differing)
            .chain(added::unread_in_tables(facts.judged))
            .chain(added::in_tables(facts.judged))
            .chain(series.stopped_partitions())
            .chain(series.slowed_writes())
            .chain(traffic::problems(facts))
            .chain(logs::problems(facts, last))
            .chain(logs::deleted_records(facts, last, has_reset))
            .chain(findings::around(findings, progress))
            .chain(replicas::reduced(both, facts.whole.iter().any(|tables| tables.is_redacted)))
            .chain(doubts(facts));
        worse.add_problems(facts.offsets, problems, ignore);
        worse
    }

    /// Records the checks that cannot run on the second snapshot. A check counts as missing input if it could run on the
    /// first snapshot, and otherwise only as a limit of the result. Missing rows of a group are always a limit.
    fn add_unchecked(&mut self, facts: TableFacts<'_>) {
        let ([old, new], [_, after], [_, extras]) =
            (facts.judged.map(unchecked), facts.whole, facts.extras);
        for check in new {
            // Unread lines are among the gaps already, and a missing topic is `brokers-unknown`.
            if check.is_unread() || matches!(check, Unchecked::Topic) {
                continue;
            }
            // `copy` reads the offsets of all groups. Its other tables lack the groups that came or went in between.
            if is_uncut(after, extras)
                && matches!(
                    check,
                    Unchecked::Groups {
                        lack: GroupData::State | GroupData::Members | GroupData::Offsets,
                        ..
                    }
                )
            {
                continue;
            }
            // A new group may have no rows yet. One that had rows is named as not compared.
            let lacks_rows = matches!(
                check,
                Unchecked::Groups {
                    lack: GroupData::Members | GroupData::Offsets | GroupData::Streams,
                    ..
                }
            );
            if lacks_rows || old.iter().any(|earlier| earlier.has_same_cause(&check)) {
                self.limits.push(check.message());
            } else {
                self.coverage.missing.push(check.message());
            }
        }
    }

    /// Like [`Self::add_unchecked`], for what the tables of groups and of `__consumer_offsets` never show.
    fn add_unseen(&mut self, facts: TableFacts<'_>) {
        let ([old, new], [_, after]) = (facts.extras, facts.whole);
        self.unseen = unseen::all(after, new);
        self.unseen.extend(logs::unseen_deletions(facts));

        if old.quorum.is_some() {
            self.coverage.missing.extend(unseen::controllers(new));
        }
        if let Some(quorum) = &new.quorum {
            self.coverage.read.extend(counted(keys::COVERAGE_CONTROLLERS, quorum.voters.len()));
        }
        let unseen = |what: &str| Message::new(keys::WORSE_UNSEEN).with("what", what);
        // `copy` lists the Streams groups wherever Kafka has the tool for that.
        match (facts.shows_all_topics(), new.are_streams_listed || new.time.is_some()) {
            (false, _) if old.under_replicated.is_some() => {
                self.coverage.missing.push(unseen("replicas"))
            }
            (false, false) => self.limits.push(unseen("both")),
            (false, true) => self.limits.push(unseen("replicas")),
            (true, false) => self.limits.push(unseen("streams")),
            (true, true) => {}
        }
    }

    fn check_interval(&mut self, facts: TableFacts<'_>) {
        let [old_time, new_time] = facts.judged.map(|tables| {
            let groups = tables.groups.values();
            groups.filter_map(|group| group.time_ms).max()
        });
        match facts.groups.iter().find_map(|group| group.interval_ms) {
            None if old_time.is_some() && old_time == new_time => {
                self.coverage.missing.push(keys::WORSE_SAME_TIME.into());
            }
            None if facts
                .groups
                .iter()
                .filter_map(|group| group.total)
                .map(|total| total.consumed != 0 || total.produced != 0)
                .max()
                == Some(false) =>
            {
                self.limits.push(keys::TABLES_DIFF_SAME.into());
            }
            Some(ms) if ms < COMMIT_MS_MAX && !facts.is_guarded => {
                self.is_too_early = true;
                let time = vec![duration::approximate(ms)];
                self.limits.push(Message::new(keys::WORSE_SHORT_INTERVAL).with("time", time));
            }
            _ => {}
        }
    }
}

/// The groups and brokers that the tables do not allow to be compared.
fn doubts(facts: TableFacts<'_>) -> impl Iterator<Item = Problem> {
    let [old_extras, new_extras] = facts.extras;
    let ([before, after], [judged_before, _]) = (facts.whole, facts.judged);
    let mut groups = facts.offsets.not_compared.iter().cloned().into_set();
    // Without a list, a group that seems new may only be missing from the first table.
    for id in &facts.changes.only_after {
        let group = after.groups.get(id);
        if !before.has_all_groups && group.is_some_and(|group| !group.offsets.is_empty()) {
            groups.insert(id.as_str().into());
        }
    }
    if let Some(id) = cut_group(before, after)
        && !is_uncut(before, old_extras)
        && judged_before.groups.contains_key(id)
    {
        groups.insert(id.as_str().into());
    }
    // A command that has failed is a gap of its own, and says nothing about the groups that it did not get to.
    groups.retain(|id| after.failures.is_empty() || after.groups.contains_key(&**id));
    groups.retain(|id| !old_extras.streams_without_offsets.contains(&**id));
    let groups = groups.into_iter().map(move |id| {
        let has_stopped = after.groups.get(&*id).is_some_and(Group::is_stopped)
            && before.groups.get(&*id).is_some_and(|group| !group.is_stopped());
        if has_stopped && new_extras.streams_without_offsets.contains(&*id) {
            return Problem::of(
                registry::CONSUMPTION_STOPPED,
                Standing::Worse,
                keys::WORSE_STREAMS_EMPTY,
            )
            .with_group(&id)
            .headed(keys::WORSE_STREAMS_STOPPED);
        }
        not_compared(&id)
    });
    // Kafka creates `__consumer_offsets` for its first group.
    let is_unused = before.groups.is_empty() && before.has_all_groups && facts.shows_all_topics();
    let lacks_topic = !is_unused
        && (before.offsets_topic.is_none()
            || after.offsets_topic.is_none() && !new_extras.has_all_topics);
    groups.chain(lacks_topic.then(|| {
        Problem::of(registry::BROKERS_UNKNOWN, Standing::Unknown, keys::WORSE_NEEDS_TOPIC)
    }))
}
