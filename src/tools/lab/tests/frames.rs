//! Versions, ordering and bad frames.

use std::collections::BTreeSet;

use bytes::{Buf, Bytes};
use orrery_lab::{Lab, Output, Source, limits};
use orrery_testing::{Tally, tests};
use serde_json::json;

use super::replay::assert_replays;
use super::wire::{FLAVORS, Request, join, responses, start, start_from};

fn advertised(lab: &mut Lab) -> BTreeSet<(i16, i16)> {
    let mut body = Request::new(18, 0).call(lab);
    assert_eq!(body.get_i16(), 0);
    let apis = (0..body.get_i32()).map(|_| [(); 3].map(|()| body.get_i16()));
    apis.flat_map(|[key, first, last]| (first..=last).map(move |version| (key, version))).collect()
}

/// One request per API version, encoded from the message definitions of Kafka 4.4.0.
fn samples() -> Vec<Bytes> {
    let entries = std::fs::read_dir(tests().join("../fuzz/corpus/lab")).unwrap();
    let mut paths: BTreeSet<_> = entries.map(|entry| entry.unwrap().path()).collect();
    paths.retain(|path| path.extension().is_some_and(|extension| extension == "frames"));
    let mut bytes: Bytes = paths.iter().flat_map(|path| std::fs::read(path).unwrap()).collect();
    let next = || {
        let size = usize::try_from(bytes.clone().try_get_u32().ok()?).unwrap();
        Some(bytes.split_to(4 + size))
    };
    std::iter::from_fn(next).collect()
}

/// Asserts that only this connection was closed, and that connection 1 still works.
fn assert_closed(lab: &mut Lab, id: u32, reason: &str) {
    match lab.drain_output().as_slice() {
        [Output::Log(message), Output::Close(closed)] if *closed == id => {
            assert!(message.text().contains(reason), "{}", message.text());
        }
        output => panic!("{reason}: {output:?}"),
    }
    assert!(!advertised(lab).is_empty());
}

#[test]
fn every_advertised_version_gets_a_response_that_replays() {
    for flavor in FLAVORS {
        let mut lab = start(flavor);
        let mut untested = advertised(&mut lab);
        // As Kafka 4 does, the lab advertises Produce v0 to v2 and does not serve them.
        untested.retain(|api| !matches!(api, (0, ..3)));
        for frame in samples() {
            let mut header = frame.slice(4..);
            let api = (header.get_i16(), header.get_i16());
            if untested.remove(&api) {
                lab.receive(1, &frame);
                while responses(&mut lab).is_empty() {
                    let next = lab.next_deadline().unwrap();
                    assert!(next < 600_000, "{flavor} {api:?}");
                    lab.advance_to(next);
                }
            }
        }
        assert_eq!(untested, BTreeSet::new(), "{flavor}");
        assert!(assert_replays(&lab).complete);
    }
}

#[test]
fn every_version_of_a_request_can_get_a_chosen_error() {
    // Produce, Fetch, ListOffsets, Metadata and the APIs of coordinators.
    let names = "0 Produce,1 Fetch,2 ListOffsets,3 Metadata,8 OffsetCommit,9 OffsetFetch,10 FindCoordinator,11 JoinGroup,\
        12 Heartbeat,13 LeaveGroup,14 SyncGroup,15 DescribeGroups,16 ListGroups,22 InitProducerId,24 AddPartitionsToTxn,\
        25 AddOffsetsToTxn,26 EndTxn,28 TxnOffsetCommit,42 DeleteGroups,47 OffsetDelete,68 ConsumerGroupHeartbeat,69 ConsumerGroupDescribe";
    let tally = Tally::new(&FLAVORS);
    for flavor in FLAVORS {
        let mut lab = start(flavor);
        let served = advertised(&mut lab);
        for frame in samples() {
            let mut header = frame.slice(4..);
            let api = (header.get_i16(), header.get_i16());
            let name =
                names.split(',').find_map(|entry| entry.strip_prefix(&format!("{} ", api.0)));
            // The sample of Produce v13 names its topic by an id that does not exist.
            let Some(name) = name.filter(|_| served.contains(&api) && api != (0, 13)) else {
                continue;
            };
            tally.count(flavor);
            let step = serde_json::json!({"cluster": "fail", "rpc": name, "error": "THROTTLING_QUOTA_EXCEEDED"});
            lab.apply(&step.to_string()).unwrap();
            lab.receive(1, &frame);
            let [(_, body)] = responses(&mut lab).try_into().unwrap();
            assert!(body.windows(2).any(|code| code == [0, 89]), "{flavor} {api:?}");
            lab.flushed(1);
        }
    }
}

#[test]
fn kaas_advertises_its_own_ranges() {
    let [kaas, kafka] = FLAVORS.map(|flavor| advertised(&mut start(flavor)));
    // JoinGroup v1, OffsetCommit v9, ListGroups v5, Metadata v11 and ConsumerGroupHeartbeat.
    for api in [(11, 1), (8, 9), (16, 5), (3, 11), (68, 1)] {
        assert!(kafka.contains(&api) && !kaas.contains(&api), "{api:?}");
    }
}

#[test]
fn kaas_explains_once_why_it_returns_no_offsets() {
    let options = [json!({"version": "0.3.7"}), json!({}), json!({"flavor": "kafka"})];
    let notices = options.map(|mut options| {
        options["brokers"] = 1.into();
        let mut lab = start_from(Source::Empty, options);
        lab.receive(1, &Request::new(9, 2).text("g").i32(-1).frame().repeat(2));
        let output = lab.drain_output();
        output.iter().filter(|output| matches!(output, Output::Log(_))).count()
    });
    assert_eq!(notices, [1, 0, 0]);
}

#[test]
fn a_newer_api_versions_request_gets_the_supported_ranges() {
    let mut body = Request::new(18, 99).raw(&[0]).call(&mut start("kafka"));
    assert_eq!((body.get_i16(), body.get_i32()), (35, 32));
}

#[test]
fn responses_keep_their_order_however_the_bytes_arrive() {
    let mut lab = start("kafka");
    for byte in [join(), Request::new(18, 0), Request::new(16, 0)].iter().flat_map(Request::frame) {
        lab.receive(1, &[byte]);
    }
    assert_eq!(lab.next_deadline(), Some(3_000));
    assert_eq!(lab.drain_output(), []);
    lab.advance_to(3_000);
    let ids: Vec<_> = responses(&mut lab).iter().map(|(id, _)| *id).collect();
    assert_eq!(ids, [11, 18, 16]);
}

#[test]
fn a_bad_frame_closes_only_its_connection() {
    let empty_names = |key, count: i32| {
        Request::new(key, 1).i32(count).raw(&[0; 2].repeat(count.try_into().unwrap())).frame()
    };
    for (bytes, reason) in [
        (vec![0; 4], "request header: malformed"),
        (vec![0xff; 4], "4,294,967,295 bytes exceeds"),
        (vec![0x16, 3, 1, 2, 0], "and not TLS"),
        (Request::new(999, 0).frame(), "unknown API key 999"),
        (Request::new(17, 1).frame(), "SaslHandshake v1: the lab does not serve"),
        (Request::new(12, -1).frame(), "Heartbeat v-1: the lab does not serve"),
        (Request::new(12, 0).text("g").frame(), "client \"test\": Heartbeat v0: malformed"),
        (Request::new(3, 1).i32(i32::MAX).frame(), "Metadata v1: malformed"),
        (
            Request::new(3, 9).raw(&[0, 0xff, 0xff, 0xff, 0xff, 0x0f]).frame(),
            "Metadata v9: malformed",
        ),
        (empty_names(3, 300_000), "more than 200,000 fields"),
        (empty_names(15, 100), "repeats groups"),
        (
            Request::new(9, 1).text("g").i32(1).text("events").i32(100).raw(&[0; 400]).frame(),
            "repeats groups or partitions",
        ),
        (empty_names(15, 600_000), "at most 1,048,576 bytes"),
    ] {
        let mut lab = start("kafka");
        lab.receive(2, &bytes);
        assert_closed(&mut lab, 2, reason);
    }
}

#[test]
fn a_stalled_frame_times_out_even_if_bytes_trickle_in() {
    let mut lab = start("kaas");
    lab.receive(2, &[0, 0, 1]);
    lab.advance_to(limits::STALL_MS - 1);
    lab.receive(2, &[0, 0]);
    assert_eq!(lab.drain_output(), []);
    lab.advance_to(limits::STALL_MS);
    assert_closed(&mut lab, 2, "incomplete after 10 s (bytes received: 5)");
}

#[test]
fn connections_and_unprocessed_bytes_are_limited() {
    let mut lab = start("kaas");
    for id in 3..=4_097 {
        lab.connect(id, "kaas-0");
    }
    assert_closed(&mut lab, 4_097, "at most 4,096 connections");
    let waiting = join().frame();
    lab.receive(2, &waiting);
    lab.receive(2, &vec![0; limits::BUFFERED_BYTES - waiting.len()]);
    assert_eq!(lab.drain_output(), []);
    lab.receive(3, &[0]);
    assert_closed(&mut lab, 2, "unprocessed requests");
}

#[test]
fn group_state_is_limited_until_members_expire() {
    let mut lab = start("kafka");
    let request = Request::new(11, 2).text("g").i32(6_000).i32(6_000).text("");
    let large = request.text("consumer").i32(1).text("range").bytes(&vec![0; 1_000_000]);
    lab.receive(2, &large.frame());
    // Every member counts as much as the group's largest.
    for id in 3..73 {
        lab.connect(id, "kafka-0");
        lab.receive(id, &join().frame());
    }
    // Padding is charged but not stored, so these only bring on a new estimate.
    let padded = Request::new(14, 0).text("other").raw(&vec![0; 1_000_000]);
    for _ in 0..66 {
        padded.call(&mut lab);
    }
    lab.connect(99, "kafka-0");
    lab.receive(99, &padded.frame());
    lab.receive(99, &padded.frame());
    let output = lab.drain_output();
    assert!(
        matches!(output.as_slice(), [.., Output::Log(reason), Output::Close(99)] if reason.text().contains("delete groups"))
    );
    lab.advance_to(200_000);
    lab.drain_output();
    assert_eq!(padded.call(&mut lab).get_i16(), 25);
}

#[test]
fn a_client_that_does_not_read_is_not_served_further() {
    let mut lab = start("kafka");
    lab.receive(1, &Request::new(18, 0).frame().repeat(2_000));
    let mut first = lab.drain_output();
    assert_eq!(first.pop(), Some(Output::Flush(1)));
    lab.flushed(1);
    assert!(first.len() < 2_000);
    assert_eq!(first.len() + responses(&mut lab).len(), 2_000);
}

#[test]
fn stopping_a_broker_closes_its_connections() {
    for flavor in FLAVORS {
        for command in ["kill", "shutdown", "restart", "remove"] {
            let mut lab = start(flavor);
            lab.apply(r#"{"cluster": "add", "broker": "other-7"}"#).unwrap();
            lab.connect(3, "other-7");
            lab.receive(1, &join().frame());
            lab.apply(&format!(r#"{{"cluster": "{command}", "broker": "{flavor}-0"}}"#)).unwrap();
            assert_eq!(
                lab.drain_output(),
                [Output::Close(1), Output::Close(2)],
                "{flavor} {command}"
            );
            assert_replays(&lab);
        }
    }
}

#[test]
fn deleted_topics_count_towards_a_limit() {
    let mut lab = start("kaas");
    let mut create_and_delete = |name: &str| {
        let topic = Request::new(19, 2).i32(1).text(name).i32(1).i16(1);
        let mut body = topic.i32(0).i32(0).i32(1_000).raw(&[0]).call(&mut lab);
        Request::new(20, 1).i32(1).text(name).i32(1_000).call(&mut lab);
        body.split_off(10 + name.len()).get_i16()
    };
    // The topic `events` is the first.
    for number in 1..limits::TOPIC_IDS {
        assert_eq!(create_and_delete(&number.to_string()), 0);
    }
    assert_eq!(create_and_delete("last"), 44);
}
