//! What a step has made worse in kaas.

use std::collections::BTreeSet;

use orrery_input::copy::Extras;
use orrery_input::volume::{Content, Volume};
use orrery_measure::answer::{System, sentence};
use orrery_model::base::cast::{u32_of, u64_of};
use orrery_model::base::collect::Collect;
use orrery_model::base::duration;
use orrery_model::base::messages::Message;
use orrery_model::base::time::WallTime;

use super::flow::Series;
use super::silence::{has_advanced, silent_brokers};
use super::{
    Regressions, added, brokers, differing, findings, halted, identity, interruptions, layout, logs,
};
use crate::detectors::changes::{Inputs, change, groups_phrase, not_compared};
use crate::detectors::kaas::rollback::WaitingUpgrade;
use crate::detectors::kaas::transactions::{separated, staged_offsets};
use crate::evidence::changes::differences;
use crate::evidence::changes::history::OffsetHistory;
use crate::evidence::changes::offsets::OffsetDiff;
use crate::evidence::changes::topics::deleted_in_kaas;
use crate::evidence::changes::volumes::{LazyDiff, has_gone_back, is_older};
use crate::evidence::clock::Clock;
use crate::evidence::positions::Positions;
use crate::evidence::unchecked::Unchecked;
use crate::evidence::{Snapshot, group_ids, version};
use crate::ignore::{Field, Ignore, Subject};
use crate::problem::{Problem, Standing};
use crate::remedy::{Known, Remedy};
use crate::wording::{listed, listed_groups};
use crate::{detectors, keys, registry};

impl Regressions {
    /// `offsets` is `None` if the volumes are in the wrong order. `now` is the time of the second.
    pub fn of_volumes(
        inputs: Inputs<'_, Volume>,
        diff: &LazyDiff,
        offsets: Option<&OffsetDiff>,
        history: &OffsetHistory,
        now: Option<WallTime>,
        ignore: &mut Ignore,
        is_redacted: bool,
    ) -> Self {
        let ([before, after], [then, copied]) =
            (inputs.pair, inputs.extras.map(|extras| extras.time));
        let counters = &history.counters;
        let mut worse = Self::default();
        worse.coverage.missing = diff.gaps.labelled();
        let Some(offsets) = offsets else {
            let reversed = sentence(keys::OFFSETS_DIFF_REVERSED.into());
            worse.coverage.missing.push(reversed);
            return worse;
        };
        if inputs
            .earlier
            .is_some_and(|(earlier, _)| earlier.accepted().is_none() || is_older(before, earlier))
        {
            worse.coverage.missing.push(keys::WORSE_NOT_EARLIER.into());
        }
        if inputs.history.is_none() && is_same(before, after) {
            // An idle cluster writes nothing, so only manifests can prove that these are one snapshot.
            let list = if then.is_some() && copied == then {
                &mut worse.coverage.missing
            } else {
                &mut worse.limits
            };
            list.push(keys::WORSE_SAME_FILES.into());
        }
        if diff.lacks_offsets_files && then.is_none() {
            worse.coverage.missing.push(keys::GATE_NO_OFFSETS.into());
        }
        if diff.is_offsets_only {
            worse.coverage.missing.push(keys::DIFF_OFFSETS_ONLY.into());
        } else if matches!(diff.views, [None, None]) {
            worse.coverage.missing.push(keys::VERDICT_NO_ASSIGNMENT.into());
        }

        worse.coverage.missing.extend(Unchecked::later_fields(after).map(|own| own.message()));
        worse.check_rollout(inputs.extras, ignore);
        let [old_extras, new_extras] = inputs.extras;
        match Unchecked::healthz(new_extras) {
            // No `NetworkPolicy` blocked the port before.
            Some(check) if old_extras.healthz.len() > 1 => {
                worse.coverage.missing.push(check.message())
            }
            Some(check) => worse.unseen.push(check.message()),
            None if new_extras.healthz.is_empty() => worse.unseen.push(keys::UNSEEN_HEALTHZ.into()),
            None => {}
        }
        let detect = |snapshot| detectors::of_snapshot(snapshot, &mut Ignore::default());
        // `brokers.rs` compares the brokers that are not back.
        let is_of_broker =
            |one: &Problem| one.kind.is_of_pod() || one.kind == registry::BROKER_NOT_BACK;
        let (mut not_back, mut new): (Vec<_>, Vec<_>) =
            detect(Snapshot::of_volume(after, new_extras).at(now))
                .into_iter()
                .partition(is_of_broker);
        let former = inputs.earlier.into_iter().chain([(before, old_extras)]);
        let pairs =
            former.flat_map(|(own, extras)| staged_offsets(own, &Clock::of(own, extras.time)));
        let mut pairs = pairs.into_set();
        // A finding may say it already.
        for one in new.iter().filter(|one| one.kind.separates_group()) {
            pairs.retain(|(_, group)| one.group() != Some(group));
        }
        new.extend(separated(&pairs, after));
        let mut findings = findings::of_volumes(
            inputs.pair,
            &detect(Snapshot::of_volume(before, old_extras)),
            new,
        );
        findings::mark_known(&mut findings, &history.former_findings);
        if let Some((earlier, extras)) = inputs.earlier.filter(|_| inputs.history.is_none()) {
            let former = detect(Snapshot::of_volume(earlier, extras));
            findings::mark_known(&mut findings, &findings::lasting_subjects(&former).into_set());
        }
        let groups =
            Message::new(keys::COVERAGE_GROUPS).with("count", u32_of(group_ids(after).len()));
        worse.coverage.read.push(groups);

        let (mut absent, mut silent) = (Vec::new(), Vec::new());
        let clocks @ [_, clock] = [Clock::of(before, then), Clock::of(after, now)];
        if let [Some(old), Some(new)] = &diff.views {
            let vanished = deleted_in_kaas([old.assignment(), new.assignment()]);
            findings::drop_offsets_of(&vanished, &mut findings);
            (worse.problems).extend(logs::unless_exempt(vanished, false, System::Kaas, ignore));

            let upgrade = WaitingUpgrade::of(new_extras);
            let repair = |id: &str| match upgrade.as_ref().filter(|upgrade| upgrade.waits_for(id)) {
                Some(upgrade) => Some(upgrade.steps(is_redacted)),
                None => not_back
                    .iter()
                    .find(|one| one.kind.is_of_pod() && one.broker() == Some(id) && !is_redacted)
                    .map(Problem::steps),
            };
            absent = brokers::of_views(old, new, inputs.extras, repair, ignore);
            absent.extend(layout::unlisted_leaders([old, new]));
            match silent_brokers(&inputs, clocks, new, offsets, ignore) {
                Some((problems, limits)) => {
                    silent = problems;
                    worse.limits.extend(limits);
                }
                None => silent.push(Problem::of(
                    registry::TIMES_UNKNOWN,
                    Standing::Unknown,
                    keys::VERDICT_NO_FILE_TIMES,
                )),
            }
        }
        not_back.retain(|own| {
            !absent
                .iter()
                .any(|one| one.kind == registry::BROKER_NOT_BACK && one.broker() == own.broker())
        });
        absent.extend(not_back);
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
        let producer_ids =
            counters.reset_blocks.iter().map(|(id, blocks)| reset_producer_ids(id, *blocks));
        let lost = counters.lost_transactions.iter().map(|id| lost_transaction(id));
        let transactions = lost.chain(counters.fallen_epochs.iter().map(|(id, [high, low])| {
            lost_transaction(id)
                .worded(keys::WORSE_EPOCH_FELL)
                .with("high", high.to_string())
                .with("low", low.to_string())
        }));
        let positions = |(volume, extras)| Positions::of(Snapshot::of_volume(volume, extras));
        let series = Series {
            earlier: inputs.earlier.map(positions),
            before: positions((before, old_extras)),
            recent: inputs.recent.map(Positions::of),
            after: positions((after, new_extras)),
        };
        let problems = has_gone_back(before, after)
            .then(|| {
                Problem::of(
                    registry::VOLUME_WENT_BACK,
                    Standing::Worse,
                    keys::WORSE_WENT_BACK_REASON,
                )
                .headed(keys::WORSE_WENT_BACK)
            })
            .into_iter()
            .chain(reused_version(inputs.pair))
            .chain(absent)
            .chain(producer_ids)
            .chain(findings::around(findings, silent))
            .chain(series.stopped_partitions())
            .chain(halted::in_volumes(inputs.pair, [&series.before, &series.after], ignore))
            .chain(transactions)
            .chain(not_cleared(history, ignore))
            .chain(interruptions::restarted_again(old_extras.restarts_by(new_extras), System::Kaas))
            .chain(interruptions::down_together(&history.interruptions))
            .chain(unstable_controller(inputs.pair, inputs.extras))
            .chain(identity::of_kaas(inputs.extras, after))
            .chain(differing::problems(
                differences::volumes::between(inputs.pair, inputs.extras),
                |_| false,
                ignore,
            ))
            .chain(added::unread_in_volumes(inputs.pair, ignore))
            .chain(added::in_volumes(inputs.pair, ignore))
            .chain(moves_without_restart(inputs.extras, diff, ignore))
            .chain(idle_moves(inputs.pair, diff, ignore))
            .chain(unknown.map(|id| not_compared(id)));
        worse.add_problems(offsets, problems, ignore);
        let kinds = worse.problems.iter().map(|one| one.kind);
        worse.limits.extend(version::limit(after.version, kinds));
        worse
    }
}

/// Brokers load only a higher version.
fn reused_version(volumes: [&Volume; 2]) -> Option<Problem> {
    let [old, new] = volumes.map(Volume::accepted);
    let (old, new) = (old?, new?);
    let [former, version] =
        [old, new].map(|one| format!("{}/{}", one.controller_epoch, one.assignment_version));
    let differs = (&old.brokers, &old.partitions, &old.consumer_groups)
        != (&new.brokers, &new.partitions, &new.consumer_groups);
    let is_of_cluster = volumes.iter().all(|volume| volume.has_all_groups());
    (former == version && differs && is_of_cluster).then(|| {
        Problem::of(registry::VERSION_REUSED, Standing::Worse, keys::WORSE_VERSION_REUSED_REASON)
            .with("assignment", version)
            .headed(keys::WORSE_VERSION_REUSED)
    })
}

fn reset_producer_ids(broker: &str, [before, after]: [i64; 2]) -> Problem {
    let known = Known {
        arguments: vec![("broker", broker.to_owned()), ("high", before.to_string())],
        command: Some(&|action| action.command([None, None, Some(broker.to_owned())], Vec::new())),
        ..Known::default()
    };
    Problem::of(registry::PRODUCER_IDS_RESET, Standing::Worse, keys::WORSE_NEXT_BLOCK)
        .with_broker(broker)
        .with("high", before.to_string())
        .with("low", after.to_string())
        .headed(keys::WORSE_PRODUCER_IDS)
        .repaired_by(known.steps(registry::PRODUCER_IDS_RESET.steps))
}

fn lost_transaction(id: &str) -> Problem {
    Problem::of(registry::TRANSACTION_STATE_LOST, Standing::Worse, keys::WORSE_TRANSACTION_REASON)
        .with_transaction(id)
        .headed(keys::WORSE_TRANSACTION)
}

/// Each new controller raises the epoch. Without the pods, every broker may have restarted once.
fn unstable_controller(volumes: [&Volume; 2], [old, new]: [&Extras; 2]) -> Option<Problem> {
    let [former, last] = volumes.map(Volume::accepted);
    let changes = last?.controller_epoch.checked_sub(former?.controller_epoch)?;
    let restarts = match old.pods.is_some() && new.pods.is_some() {
        true => old.restarts_by(new).into_values().map(u64::from).sum(),
        false => u64_of(former?.brokers.len()),
    };
    interruptions::unstable_controller(changes.try_into().ok()?, restarts)
}

fn not_cleared(history: &OffsetHistory, ignore: &mut Ignore) -> Option<Problem> {
    let open = history.uncleared().filter(|(id, _)| !ignore.exempt(&Subject::at_risk(id)));
    let (groups, apart): (BTreeSet<_>, Vec<_>) = open.map(|(id, ms)| (id.clone(), ms)).unzip();
    let apart_ms = apart.into_iter().flatten().max();
    let problem =
        Problem::of(registry::OFFSETS_AT_RISK, Standing::Unknown, keys::WORSE_NOT_CLEARED)
            .with("items", listed_groups(&groups)?)
            .with("count", u32_of(groups.len()))
            .with("dated", u32::from(apart_ms.is_some()))
            .with("time", Vec::from_iter(apart_ms.map(duration::approximate)));
    Some(
        problem
            .headed(keys::WORSE_MAYBE_LOST)
            .about_each(Field::Group, groups)
            .repaired_by([Remedy::CheckResets.step(), Remedy::CheckRepeats.step()]),
    )
}

fn is_same(one: &Volume, other: &Volume) -> bool {
    one.newest_modified_ms == other.newest_modified_ms
        && one.groups == other.groups
        && one.nested_groups == other.nested_groups
        && one.hidden_groups == other.hidden_groups
        && one.assignment == other.assignment
        && (&one.slots, &one.producer_ids) == (&other.slots, &other.producer_ids)
        && (&one.fences, &one.markers) == (&other.fences, &other.markers)
}

/// The groups whose new coordinator may not have loaded their offsets.
fn idle_moves(
    volumes @ [_, after]: [&Volume; 2],
    diff: &LazyDiff,
    ignore: &Ignore,
) -> Option<Problem> {
    let (_, moved) = diff.without_created_and_deleted();
    let idle = moved.into_iter().filter(|id| {
        matches!(volumes.map(|volume| volume.file_of(id)), [Some(old), Some(new)] if !has_advanced(old, new))
            && !ignore.covers_group(id)
    });
    change(registry::IDLE_GROUP_MOVED, keys::WORSE_IDLE_MOVES, listed_groups(idle))
        .map(|problem| problem.in_version(after.version))
}

/// A broker that fails or returns explains moves, even if its pod stays.
fn moves_without_restart(
    [old, new]: [&Extras; 2],
    diff: &LazyDiff,
    ignore: &Ignore,
) -> Option<Problem> {
    let [Some(former), Some(view)] = &diff.views else {
        return None;
    };
    let [old_health, new_health] = [former, view].map(|view| {
        Vec::from_iter(view.assignment().brokers.iter().map(|row| (&row.id, row.health)))
    });
    let (_, mut moved) = diff.without_created_and_deleted();
    moved.retain(|id| !ignore.covers_group(id));
    if moved.is_empty() || old.pods.is_none() || old.pods != new.pods || old_health != new_health {
        return None;
    }
    let brokers = moved.iter().filter_map(|id| view.coordinator(id)).into_set();
    let message = Message::new(keys::WORSE_MOVED_WITHOUT_RESTART)
        .with("rest", vec![groups_phrase(moved)])
        .naming("items", listed(brokers))?;
    Some(Problem::of(registry::MOVED_WITHOUT_RESTART, Standing::Changed, message))
}
