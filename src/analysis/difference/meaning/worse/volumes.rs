//! What a step has made worse in kaas.

use std::collections::BTreeSet;

use orrery_input::volume::{Content, Volume};
use orrery_model::base::messages::Message;
use orrery_model::base::time::WallTime;

use super::problem::{Fault, Problem, Status};
use super::silence::silent_brokers;
use super::{Worse, brokers, findings};
use crate::answer::sentence;
use crate::difference::changes::offsets::OffsetDiff;
use crate::difference::changes::volumes::LazyDiff;
use crate::ignore::Ignore;
use crate::keys;
use crate::volume::Clock;
use crate::volume::report::{LazyReport, Options};

impl Worse {
    /// `offsets` is `None` if the volumes are in the wrong order. `now` is the time of the second.
    pub fn of_volumes(
        volumes @ [before, after]: [&Volume; 2],
        diff: &LazyDiff,
        offsets: Option<&OffsetDiff>,
        now: Option<WallTime>,
        ignore: &Ignore,
    ) -> Self {
        let mut worse = Self {
            is_damaged: diff.is_damaged,
            ..Self::default()
        };
        worse.coverage.missing = diff.gaps.labelled();
        let Some(offsets) = offsets else {
            let reversed = sentence(keys::OFFSETS_DIFF_REVERSED.into());
            worse.coverage.missing.push(reversed);
            return worse;
        };
        if diff.lacks_offsets_files {
            worse.coverage.missing.push(keys::GATE_NO_OFFSETS.into());
        }
        if diff.is_offsets_only {
            worse.coverage.missing.push(keys::DIFF_OFFSETS_ONLY.into());
        } else if matches!(diff.views, [None, None]) {
            worse
                .coverage
                .missing
                .push(keys::VERDICT_NO_ASSIGNMENT.into());
        }

        let mut old = BTreeSet::new();
        for finding in findings::in_volume(before, &LazyReport::of(before, Options::default())) {
            old.extend(finding.subjects());
        }
        let options = Options {
            now,
            ..Options::default()
        };
        let report = LazyReport::of(after, options);
        let findings =
            findings::in_volume(after, &report).map(|finding| findings::compare(finding, &old));
        let groups = Message::new(keys::COVERAGE_GROUPS).with("count", report.report.totals.groups);
        worse.coverage.read.push(groups);

        let (mut absent, mut silent) = (Vec::new(), Vec::new());
        let clocks @ [_, clock] = [Clock::of(before, None), Clock::of(after, now)];
        if let [Some(old), Some(new)] = &diff.views {
            absent = brokers::of_views(old, new);
            silent = silent_brokers(volumes, clocks, new, ignore, &mut worse.limits)
                .unwrap_or_else(|| vec![Problem::new(Status::Unknown, Fault::TimesUnknown)]);
        }
        if now.is_none() {
            worse.limits.push(keys::WORSE_NO_NOW.into());
        } else if clock.is_now_too_early {
            worse.limits.push(keys::VERDICT_NOW_TOO_EARLY.into());
        }

        // A file that brokers could not load before has no offsets to lose.
        let unknown = offsets.not_compared.iter().filter(|id| {
            let content = before.file_of(id).map(|file| &file.content);
            !matches!(content, Some(Content::Refused(_) | Content::Empty))
        });
        let problems = absent
            .into_iter()
            .chain(findings::around(findings.collect(), silent))
            .chain(unknown.map(|id| Problem::new(Status::Unknown, Fault::NotCompared(id.clone()))));
        worse.add_problems(offsets, problems, ignore);
        worse
    }
}
