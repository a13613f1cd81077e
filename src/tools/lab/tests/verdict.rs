//! The verdict on a group, in virtual time. tests/node/lab/service.test.mjs uses a real client.

use std::collections::BTreeMap;

use bytes::Buf;
use orrery_lab::{Conditions, Fault, GroupReport, Lab, ProblemCode, Status};
use orrery_measure::ownership::Consumption;
use orrery_session::Follower;

use super::records::{batch, fetch, produce};
use super::wire::{FLAVORS, Request, join, read_text, responses, start};

/// A lab in which the only member of group `g` has partition 0 since 3 s.
struct Fixture {
    lab: Lab,
    member: String,
    now: u64,
}

impl Fixture {
    fn new(flavor: &str) -> Self {
        let mut lab = start(flavor);
        lab.receive(1, &join().frame());
        lab.advance_to(3_000);
        let [(_, mut joined)] = responses(&mut lab).try_into().unwrap();
        joined.advance(10);
        let [_protocol, _leader, member] = [(); 3].map(|()| read_text(&mut joined));
        let assignment =
            [&[0, 0, 0, 0, 0, 1, 0, 6][..], b"events", &[0, 0, 0, 1, 0, 0, 0, 0, 0, 0, 0, 0]]
                .concat();
        let sync = Request::new(14, 0).text("g").i32(1).text(&member);
        sync.i32(1).text(&member).bytes(&assignment).call(&mut lab);
        Self { lab, member, now: 3_000 }
    }

    fn heartbeat_for(&mut self, seconds: u64) {
        for _ in 0..seconds {
            self.now += 1_000;
            self.lab.advance_to(self.now);
            let heartbeat = Request::new(12, 0).text("g").i32(1).text(&self.member);
            assert_eq!(heartbeat.call(&mut self.lab).get_i16(), 0);
        }
    }

    fn commit(&mut self, offset: i64) {
        let commit = Request::new(8, 2).text("g").i32(1).text(&self.member).i64(-1);
        commit.partition().i64(offset).text("").call(&mut self.lab);
    }

    /// Appends two records.
    fn append(&mut self, sequence: i32, bytes: usize) {
        assert_eq!(produce(&mut self.lab, &batch(0, sequence, bytes)).0, 0);
    }

    fn group(&mut self) -> GroupReport {
        self.lab.report(&Conditions::default()).groups.remove(0)
    }

    fn codes(&mut self) -> Vec<ProblemCode> {
        self.group().problems.iter().map(|problem| problem.code).collect()
    }
}

#[test]
fn a_wait_is_first_unknown_and_then_a_stall_but_idleness_is_neither() {
    for flavor in FLAVORS {
        let mut fixture = Fixture::new(flavor);
        fixture.append(0, 1);
        fetch(0).call(&mut fixture.lab);
        fixture.commit(2);
        fixture.heartbeat_for(200);
        assert_eq!(fixture.group().status, Status::Passed);
        fixture.append(2, 1);
        fixture.heartbeat_for(44);
        assert_eq!((fixture.group().status, fixture.group().lag), (Status::Unknown, 2));
        fixture.heartbeat_for(1);
        assert_eq!(
            (fixture.codes(), fixture.group().longest_wait_ms),
            (vec![ProblemCode::Stalled], 45_000)
        );
        let observed = fixture.lab.observed("g").unwrap();
        assert_eq!((observed.rows[0].lag, &*observed.members[0].name), (2, "test"));
    }
}

#[test]
fn a_dead_member_is_no_stall() {
    let mut fixture = Fixture::new("kafka");
    fixture.append(0, 1);
    fixture.lab.advance_to(100_000);
    assert_eq!(fixture.codes(), []);
    fixture.lab.advance_to(123_000);
    assert_eq!(fixture.codes(), [ProblemCode::Unconsumed]);
}

#[test]
fn records_dropped_at_the_storage_limit_are_not_held_against_the_group() {
    let mut fixture = Fixture::new("kafka");
    // The group skips records 2 and 3 while they are stored.
    for index in 0..3 {
        fixture.append(2 * index, 500_000);
    }
    fetch(0).call(&mut fixture.lab);
    fetch(4).call(&mut fixture.lab);
    for index in 3..80 {
        fixture.append(2 * index, 500_000);
    }
    // 67 of these batches fit.
    fetch(26).call(&mut fixture.lab);
    fixture.commit(28);
    let report = fixture.lab.report(&Conditions::default());
    let group = &report.groups[0];
    assert_eq!((group.fetched, group.skipped, group.dropped), (Some(6), Some(2), 20));
    assert!(report.notes.iter().any(|note| note.key.id == "lab-records-dropped"));
}

#[test]
fn two_connections_that_fetch_in_turns_are_two_owners_and_a_reconnect_is_not() {
    let mut fixture = Fixture::new("kafka");
    fixture.append(0, 1);
    fixture.commit(0);
    for (connection, expected) in [(1, 0), (2, 0), (2, 0), (1, 1)] {
        fixture.heartbeat_for(1);
        fixture.lab.receive(connection, &fetch(0).frame());
        responses(&mut fixture.lab);
        assert_eq!(fixture.group().two_owners.unwrap().len(), expected);
    }
    assert_eq!((fixture.group().fetched_again, fixture.group().status), (Some(6), Status::Passed));
    let strict = Conditions::parse(&["two-owners".to_owned()]).unwrap();
    assert_eq!(fixture.lab.report(&strict).exit_code, 1);
}

#[test]
fn a_recovery_needs_a_commit_of_a_record_that_was_fetched_after_the_fault() {
    let mut fixture = Fixture::new("kafka");
    fixture.lab.produce(&BTreeMap::from([("events".to_owned(), 60)]), None).unwrap();
    fixture.heartbeat_for(1);
    fetch(0).call(&mut fixture.lab);
    fixture.lab.begin(&Fault::parse("delay Produce by 1s").unwrap(), None, 0).unwrap();
    fixture.heartbeat_for(2);
    fixture.commit(10);
    fetch(10).call(&mut fixture.lab);
    assert_eq!(fixture.group().faults[0].recovery_ms, None);
    fixture.heartbeat_for(1);
    fixture.commit(11);
    assert_eq!(fixture.group().faults[0].recovery_ms, Some(3_000));
    assert!(fixture.lab.processed_in(None, "a orrery:events:0:3, b orrery:events:0:3"));
    assert_eq!((fixture.group().processed_again, fixture.group().lost), (Some(1), Some(10)));
    fixture.lab.finish().unwrap();
    assert!(format!("{:?}", fixture.lab.drain_output()).contains("lab-fault-unused"));
}

#[test]
fn a_fault_needs_a_target() {
    let mut fixture = Fixture::new("kafka");
    for (text, code) in [
        ("kill coordinator", "lab-fault-last-broker"),
        ("kill the coordinator of other", "lab-fault-group"),
        ("kill controller", "lab-fault-target"),
        ("silence leader of events-6", "lab-fault-target"),
    ] {
        let error = fixture.lab.begin(&Fault::parse(text).unwrap(), None, 0).unwrap_err();
        assert!(format!("{error:?}").contains(code), "{text}: {error:?}");
    }
    for text in [
        "",
        "kill",
        "wait 0s",
        "lose Sasl",
        "crash instance 0",
        "roll for 5s",
        "pause instance for ever",
    ] {
        assert!(Fault::parse(text).is_err(), "{text}");
    }
}

#[test]
fn a_group_that_only_fetches_may_hang() {
    let mut fixture = Fixture::new("kafka");
    fixture.append(0, 1);
    fixture.append(2, 1);
    fetch(0).call(&mut fixture.lab);
    fixture.lab.receive(2, &fetch(4).frame());
    assert_eq!(fixture.group().unknown[0].key.id, "lab-unknown-only-fetches");
    fixture.lab.disconnect(2);
    fixture.lab.processed(Some("g"), "events", 0, 0);
    fixture.heartbeat_for(45);
    assert_eq!((fixture.codes(), fixture.group().lag), (vec![ProblemCode::Stalled], 3));
}

#[test]
fn a_reset_after_dropped_records_skips_nothing() {
    let mut fixture = Fixture::new("kafka");
    fixture.append(0, 500_000);
    fetch(0).call(&mut fixture.lab);
    for index in 1..80 {
        fixture.append(2 * index, 500_000);
    }
    fetch(2).call(&mut fixture.lab);
    fetch(158).call(&mut fixture.lab);
    fixture.commit(160);
    assert_eq!((fixture.codes(), fixture.group().dropped), (vec![], 156));
}

#[test]
fn a_rolled_instance_has_not_recovered_while_it_still_runs() {
    let mut fixture = Fixture::new("kafka");
    fixture.append(0, 1);
    fixture.lab.begin(&Fault::parse("roll instances").unwrap(), None, 1).unwrap();
    fixture.heartbeat_for(1);
    fetch(0).call(&mut fixture.lab);
    fixture.commit(2);
    fixture.heartbeat_for(1);
    fixture.lab.finish().unwrap();
    assert!(fixture.group().is_recovering);
    fixture.heartbeat_for(1);
    assert_eq!(fixture.group().status, Status::Passed);
    fixture.lab.omit("crash instance");
    assert_eq!(fixture.lab.report(&Conditions::default()).status, Status::Unknown);
}

#[test]
fn a_member_that_hangs_up_consumes_nothing_while_its_session_lasts() {
    for flavor in FLAVORS {
        let mut fixture = Fixture::new(flavor);
        fixture.heartbeat_for(1);
        let shown = |lab: &Lab| {
            let mut follower = Follower::new(&lab.initial_state()).unwrap();
            follower.receive(&lab.updates(0).unwrap()).unwrap();
            assert!(follower.advance(u64::MAX).unwrap());
            let observed = lab.observed("g").unwrap();
            let is_consumed =
                matches!(observed.rows[0].spans.last(), Some((_, Consumption::Consumed(_))));
            [
                follower.session().primary().consumers("g")[0].reading,
                observed.members[0].stopped_at.is_none(),
                is_consumed,
            ]
        };
        assert_eq!(shown(&fixture.lab), [true; 3]);
        fixture.lab.disconnect(1);
        fixture.lab.advance_to(5_000);
        assert_eq!(shown(&fixture.lab), [false; 3]);
    }
}
