//! `guard` on tables that the simulation does not produce. Times are in seconds, and a copy takes none.

use orrery_analysis::difference::Compared;
use orrery_analysis::guard::{Action, Contents, Guard};
use orrery_analysis::ignore::Ignore;
use orrery_input::copy::{Call, Extras, Tool};
use orrery_input::tables::{Group, Tables};
use orrery_input::volume::File;
use orrery_measure::answer::Source;
use orrery_model::base::messages::Locale;

use super::guide;
use crate::admin_tables::fixture;

/// Three groups that keep up with 100 records per second, for a script to change.
struct Moment {
    now: u64,
    /// The time since the step.
    after: Option<u64>,
    /// The time since its start, while it runs.
    during: Option<u64>,
    tables: Tables,
    extras: Extras,
}

impl Moment {
    fn group(&mut self, index: u64) -> &mut Group {
        self.tables.groups.get_mut(&format!("app-{index}")).unwrap()
    }

    fn set(&mut self, index: u64, committed: Option<u64>, end: Option<u64>) {
        let row = &mut self.group(index).offsets[0];
        (row.committed, row.end) = (committed, end);
        row.lag = committed.zip(end).map(|(committed, end)| end - committed);
    }

    fn set_retention<const N: usize>(&mut self, topics: [(&str, u64); N]) {
        let describe = |(name, ms)| {
            format!(
                "Topic: {name} PartitionCount: 1 ReplicationFactor: 3 Configs: retention.ms={ms}\nTopic: {name} Partition: 0 Leader: 1 Replicas: 1,2,3 Isr: 1,2,3\n"
            )
        };
        let (tables, extras) =
            Tables::read_copy(&[File::new("topic.txt", topics.map(describe).concat())]).unwrap();
        self.tables.offsets_topic = tables.offsets_topic.or(self.tables.offsets_topic.take());
        self.extras.topics = extras.topics;
    }
}

#[track_caller]
fn check(timeout: u64, exit_code: u8, said: &str, script: impl Fn(&mut Moment)) {
    check_step(1, timeout, exit_code, said, script);
}

/// The step takes `length`. Returns the rows of the restore.
#[track_caller]
fn check_step(
    length: u64,
    timeout: u64,
    exit_code: u8,
    said: &str,
    script: impl Fn(&mut Moment),
) -> String {
    let header =
        "GROUP TOPIC PARTITION CURRENT-OFFSET LOG-END-OFFSET LAG CONSUMER-ID HOST CLIENT-ID\n";
    let rows = [0, 1, 2].map(|index| format!("\n{header}app-{index} t{index} 0 0 0 0 m /h c\n"));
    let tables = Tables::read([
        ("topic", &*fixture("healthy/offsets-topic.txt")),
        ("groups", &*rows.concat()),
    ])
    .unwrap();
    let mut guard = Guard::new(Ignore::default(), timeout * 1_000);
    let (mut now, mut step_at) = (10, None::<u64>);
    let mut started_at = None::<u64>;
    loop {
        if let Some(at) = started_at.take_if(|at| now >= *at + length) {
            now = at + length;
            step_at = Some(now);
            guard.step_ended(true, now * 1_000);
        }
        let extras = Extras {
            time: guide::time(now * 1_000),
            under_replicated: Some(Vec::new()),
            ..Extras::default()
        };
        let mut moment = Moment {
            now,
            after: step_at.map(|at| now - at),
            during: started_at.map(|at| now - at),
            tables: tables.clone(),
            extras,
        };
        for index in 0..3 {
            moment.set(index, Some(now * 100), Some(now * 100));
            moment.group(index).time_ms = Some(now as i64 * 1_000);
        }
        script(&mut moment);
        match guard.add(Contents::Tables(moment.tables.into()), moment.extras, now * 1_000).unwrap()
        {
            Action::Copy { after_ms, .. } => now += after_ms.div_ceil(1_000),
            Action::Run(after_ms) => (started_at, now) = (Some(now), now + after_ms / 1_000),
            Action::End => break,
        }
    }
    let outcome = guard.outcome(&[], None).unwrap();
    let text = guide::text(&outcome.answer);
    // No script keeps a partition offline, so an exemption for that would hide a later outage.
    assert!(!format!("{:?}", outcome.answer.steps).contains("partition-offline"));
    assert!(outcome.exit_code == exit_code && text.contains(said), "{text}");
    let Some(Compared::Tables(compared)) = outcome.compared else {
        return String::new();
    };
    let files = compared.restore.files(Locale::English).into_iter();
    files.filter_map(|file| file.group_id.and(Some(file.text))).collect()
}

#[test]
fn a_group_that_has_kept_up_can_still_stall() {
    check(600, 1, "\"app-0\" no longer keeps up", |at| {
        at.set(0, Some(at.now.min(30) * 100), Some(at.now * 100))
    });
}

#[test]
fn an_offline_partition_is_no_loss_and_hides_none() {
    for (is_lost, exit_code, said) in [(false, 0, "nothing got worse"), (true, 1, "lost")] {
        check(600, exit_code, said, |at| {
            if matches!(at.after, Some(..10)) {
                at.set(0, (!is_lost).then_some(at.now * 100), Some(at.now * 100));
                at.set(1, None, None);
            }
        });
    }
}

#[test]
fn short_rebalances_pass_and_an_endless_one_does_not() {
    for (groups, exit_code, said) in [(3, 0, "1 change"), (1, 2, "waiting for \"app-0\"")] {
        check(120, exit_code, said, |at| {
            if let Some(after) = at.after {
                at.group(after / 5 % groups).state = Some("PreparingRebalance".to_owned());
            }
        });
    }
}

#[test]
fn the_records_of_an_aborted_transaction_are_named() {
    check(600, 0, "\"app-0\" left a few records", |at| {
        at.set(0, Some(9), Some(at.after.map_or(10, |_| 13)))
    });
}

#[test]
fn a_stuck_group_with_members_keeps_the_step_from_running() {
    for (timeout, exit_code, said) in
        [(30, 2, "was not run"), (600, 1, "\"app-0\" committed nothing in t0-0 for 85 s")]
    {
        check(timeout, exit_code, said, |at| at.set(0, Some(0), Some(at.now * 100)));
    }
}

#[test]
fn the_step_waits_for_a_replica_until_the_timeout() {
    for (timeout, exit_code, said) in [(100, 1, "not ready"), (600, 0, "nothing got worse")] {
        check(timeout, exit_code, said, |at| {
            if at.now < 200 {
                at.extras.under_replicated = Some(super::guard::under_replicated(vec![2]));
            } else if at.now < 240 {
                at.tables.failures.push(Default::default());
            }
        });
    }
}

#[test]
fn moved_leadership_is_no_change_to_review() {
    for kept in [0, 10] {
        check(600, 0, "Passed: nothing got worse, and all replicas are in sync\n", |at| {
            for row in &mut at.tables.offsets_topic.as_mut().unwrap().partitions[kept..] {
                if at.after.is_some() && row.leader == Some(2) {
                    row.leader = Some(1);
                }
            }
        });
    }
    check(600, 0, "Passed: nothing got worse\n", |at| at.extras.under_replicated = None);
}

#[test]
fn every_loss_is_restored_from_before_the_step() {
    let rows = check_step(70, 600, 1, "2 groups have lost", |at| {
        match (at.during, at.after) {
            (Some(20), _) => at.set(0, None, Some(at.now * 100)),
            // This is still higher than before the step.
            (Some(60), _) => at.set(1, Some(2_000), Some(at.now * 100)),
            (_, Some(40)) => at.set(2, None, Some(at.now * 100)),
            _ => {}
        }
    });
    assert_eq!(rows, "t0,0,1500\nt1,0,1500\nt2,0,1500\n");
}

#[test]
fn a_log_that_was_shorter_once_fails_and_gets_no_old_offset() {
    for committed in [1_500, 10] {
        let rows = check_step(70, 600, 1, "t0 has lost records", |at| {
            if at.during == Some(20) {
                at.set(0, Some(committed), Some(committed));
                at.group(0).offsets[0].end = Some(20);
            }
        });
        assert_eq!(rows, "");
    }
}

#[test]
fn a_loss_before_the_step_keeps_it_from_running() {
    let rows = check_step(1, 600, 1, "before the step show a loss", |at| {
        assert!(at.during.or(at.after).is_none());
        at.set(0, (at.now == 10).then_some(1_000), Some(at.now * 100));
    });
    assert_eq!(rows, "t0,0,1000\n");
}

#[test]
fn only_a_failover_explains_an_omitted_group() {
    for (omitted, failover, exit_code) in [
        (20..21, 20, 0),
        (20..21, 25, 1),
        (20..26, 20, 1),
        // The group may have gone to its preferred coordinator and back.
        (40..41, 20, 0),
        (40..46, 20, 1),
    ] {
        check_step(
            200,
            600,
            exit_code,
            ["nothing got worse", "\"app-0\" has lost"][usize::from(exit_code)],
            |at| {
                at.tables.has_all_groups = true;
                if at.during >= Some(failover) {
                    let index = at.tables.partition_of("app-0") as usize;
                    let row = &mut at.tables.offsets_topic.as_mut().unwrap().partitions[index];
                    row.leader = row.successor();
                }
                if at.during.is_some_and(|during| omitted.contains(&during)) {
                    at.tables.groups.remove("app-0");
                }
            },
        );
    }
}

#[test]
fn a_log_that_is_cut_above_its_end_before_the_step_fails() {
    check_step(70, 600, 1, "t0 has lost records", |at| match at.during {
        Some(20) => at.set(0, Some(1_500), Some(3_000)),
        Some(40) => at.set(0, Some(1_500), Some(2_000)),
        _ => {}
    });
}

#[test]
fn a_group_that_comes_and_goes_has_lost_nothing_unless_it_returns() {
    for (last, exit_code, said) in [(20, 0, "nothing got worse"), (60, 1, "\"app-2\" has lost")] {
        check_step(70, 600, exit_code, said, |at| {
            at.tables.has_all_groups = true;
            if ![Some(20), Some(last)].contains(&at.during) {
                at.tables.groups.remove("app-2");
            }
        });
    }
}

#[test]
fn a_cut_log_fails_after_its_only_group_has_left() {
    check_step(70, 600, 1, "t0 has lost records", |at| {
        at.tables.has_all_groups = true;
        at.set(0, None, Some(at.during.map_or(500, |_| 20)));
        if at.after.is_some() {
            at.tables.groups.remove("app-0");
        }
    });
}

/// `kafka-topics` takes 2 s, or `seconds` in the copies for which `is_affected` holds.
fn with_topics_call(moment: &mut Moment, is_affected: bool, seconds: i64, is_answered: bool) {
    let ended_ms = moment.now as i64 * 1_000;
    moment.extras.calls = vec![Call {
        tool: Tool::Topics,
        started_ms: ended_ms - 1_000 * if is_affected { seconds } else { 2 },
        ended_ms,
        is_answered: is_answered || !is_affected,
    }];
}

#[test]
fn a_call_that_blocks_and_then_succeeds_is_no_pass() {
    check(600, 2, "kafka-topics gave no answer for 31 s", |moment| {
        with_topics_call(moment, moment.after == Some(20), 31, true);
    });
    check(600, 0, "nothing got worse", |moment| {
        with_topics_call(moment, moment.after == Some(20), 12, true);
    });
}

#[test]
fn a_single_address_explains_a_gap_only_if_the_groups_were_cut_off_too() {
    for (is_cut_off, exit_code) in [(true, 0), (false, 2)] {
        check(600, exit_code, "kafka-topics gave no answer", |moment| {
            let is_affected = moment.after == Some(20);
            with_topics_call(moment, is_affected && is_cut_off, 31, true);
            let groups = Call { tool: Tool::Groups, ..moment.extras.calls[0] };
            with_topics_call(moment, is_affected, 31, true);
            moment.extras.calls.push(groups);
            moment.extras.source = Some(Source::Kafka {
                bootstrap_server: "kafka:9092".to_owned(),
                command_config: None,
                script_directory: None,
                script_ending: String::new(),
                used_exec: false,
            });
            for row in &mut moment.tables.offsets_topic.as_mut().unwrap().partitions {
                if moment.after.is_some() && row.leader == Some(2) {
                    row.leader = row.successor();
                }
            }
        });
    }
}

#[test]
fn a_setting_that_is_changed_back_during_the_step_is_named() {
    check(
        600,
        0,
        "For topic t0, retention.ms went from 9000 to 1. Records can then be deleted before they are read. The last snapshot does not show it",
        |moment| {
            let ms = if moment.after == Some(20) { 1 } else { 9_000 };
            moment.set_retention([("t0", ms)]);
        },
    );
}

#[test]
fn one_failed_call_is_normal_and_a_series_is_not() {
    check(600, 0, "nothing got worse", |moment| {
        with_topics_call(moment, moment.after == Some(20), 2, false);
    });
    check(600, 2, "kafka-topics gave no answer for 22 s", |moment| {
        with_topics_call(moment, matches!(moment.after, Some(20..=40)), 2, false);
    });
}

#[test]
fn a_metadata_log_that_stood_still_between_two_copies_is_no_pass() {
    for (idle, exit_code, said) in
        [(15, 2, "metadata log stood still"), (4, 0, "nothing got worse")]
    {
        check(600, exit_code, said, |moment| {
            let lost = if moment.after.is_some_and(|seconds| seconds >= 20) { idle } else { 0 };
            let (end, ms) = (2 * (moment.now - lost), moment.now * 1_000);
            let rows = [(1, "Leader"), (2, "Follower"), (3, "Follower")]
                .map(|(id, role)| format!("10{id} {end} 0 {ms} {ms} {role}\n"));
            let text = "NodeId LogEndOffset Lag LastFetchTimestamp LastCaughtUpTimestamp Status\n"
                .to_owned()
                + &rows.concat();
            moment.extras.quorum =
                Tables::read_copy(&[File::new("quorum.txt", text)]).unwrap().1.quorum;
        });
    }
}

#[test]
fn a_broker_that_leaves_the_in_sync_replicas_twice_fails_the_step() {
    for (again, exit_code, said) in [(false, 0, "nothing got worse"), (true, 1, "restarted-again")]
    {
        check(600, exit_code, said, |at| {
            if at.after.is_some_and(|time| time < 10 || again && (25..45).contains(&time)) {
                for row in &mut at.tables.offsets_topic.as_mut().unwrap().partitions {
                    row.isr.retain(|id| *id != 2);
                    row.leader = row.isr.first().copied();
                }
            }
        });
    }
}

#[test]
fn an_aborted_transaction_of_a_group_with_members_does_not_hold_the_step() {
    for end in [13, 90] {
        check(600, 0, "Passed", |at| at.set(0, Some(9), Some(end)));
    }
}

#[test]
fn a_lower_retention_fails_only_as_a_default_of_the_brokers() {
    const TOPICS: [&str; 6] = ["t0", "t1", "t2", "t3", "t4", "__consumer_offsets"];
    for (changed, exit_code, said) in [
        (&TOPICS[..2], 0, "For 2 topics (t0, t1), retention.ms"),
        (&TOPICS[..4], 1, "dangerous-setting"),
        (&TOPICS[4..], 1, "dangerous-setting"),
    ] {
        check(600, exit_code, said, |at| {
            let is_after = at.after.is_some();
            at.set_retention(
                TOPICS.map(|name| {
                    (name, if is_after && changed.contains(&name) { 1 } else { 9_000 })
                }),
            );
        });
    }
}

#[test]
fn a_member_that_works_off_a_backlog_in_turns_is_no_outage() {
    check(600, 0, "Passed", |at| {
        let (now, mut waiting) = (at.now, at.group(0).offsets[0].clone());
        at.set(0, Some(now * 1_000), Some(900_000 + now));
        waiting.partition = Some(("t0".into(), 1));
        (waiting.committed, waiting.end, waiting.lag) =
            (Some(0), Some(900_000 + now), Some(900_000 + now));
        at.group(0).offsets.push(waiting);
    });
}

#[test]
fn records_that_are_deleted_unread_are_a_loss_unless_they_were_gone_before() {
    for (former_start, exit_code, said) in [
        (Some(0), 1, "\"app-0\" had not read 400 records of t0-0"),
        (Some(200), 0, "records-deleted"),
        (Some(500), 0, "nothing got worse"),
        (None, 0, "whether a backlog was deleted"),
    ] {
        check(600, exit_code, said, |at| {
            at.set(0, Some(100), Some(900));
            at.group(0).offsets[0].member = None;
            let start = at.after.map_or(former_start, |_| Some(500));
            at.extras.log_starts.extend(start.map(|start| (("t0".into(), 0), start)));
        });
    }
}

#[test]
fn a_member_may_delete_what_it_has_read_between_the_calls_of_one_copy() {
    check(600, 0, "nothing got worse", |at| {
        let start = at.now * 100 + at.after.map_or(0, |_| 50);
        at.extras.log_starts.insert(("t0".into(), 0), start);
    });
}

#[test]
fn a_finding_that_an_earlier_copy_shows_is_not_blamed_on_the_step() {
    for (was_shown, exit_code, said) in [(true, 0, "offset-beyond-end"), (false, 1, "Failed")] {
        check(600, exit_code, said, |at| {
            let row = &mut at.group(0).offsets[0];
            (row.committed, row.end, row.lag) = (Some(50), None, None);
            if at.after.is_some() || was_shown && at.now == 10 {
                at.group(0).offsets[0].end = Some(40);
            }
        });
    }
}

#[test]
fn a_backlog_that_vanishes_without_members_is_named() {
    check(600, 0, "\"app-0\" committed a whole backlog", |at| {
        at.set(0, Some(at.after.map_or(100, |_| 900)), Some(900));
        at.group(0).offsets[0].member = None;
        at.group(0).state = Some("Empty".to_owned());
    });
}

#[test]
fn a_group_that_was_empty_before_the_step_is_no_change_to_review() {
    check(600, 0, "nothing got worse", |at| {
        at.set(0, Some(100), Some(at.now * 100));
        at.group(0).offsets[0].member = None;
        at.group(0).state = Some("Empty".to_owned());
    });
}

#[test]
fn a_stopped_group_that_the_first_copy_omits_is_not_waited_for() {
    check(600, 0, "nothing got worse", |at| {
        at.set(0, Some(100), Some(150));
        at.group(0).offsets[0].member = None;
        if at.now == 10 {
            at.tables.groups.remove("app-0");
        }
    });
}

#[test]
fn a_backlog_that_is_deleted_under_a_running_consumer_fails() {
    check(600, 1, "from the backlog of \"app-0\"", |at| {
        let start = at.after.map_or(0, |_| 6_000);
        at.set(0, Some(start + at.now * 100), Some(6_000 + at.now * 100));
        at.extras.log_starts.insert(("t0".into(), 0), start);
    });
}

#[test]
fn an_expired_transaction_marker_is_no_record() {
    check(600, 0, "nothing got worse", |at| {
        at.set(0, Some(100), Some(101));
        at.extras.log_starts.insert(("t0".into(), 0), at.after.map_or(0, |_| 101));
    });
}

#[test]
fn a_group_that_stands_before_a_backlog_keeps_the_step_from_running_although_no_record_arrives() {
    check(600, 1, "committed nothing in t0-0", |at| at.set(0, Some(0), Some(5_000)));
}
