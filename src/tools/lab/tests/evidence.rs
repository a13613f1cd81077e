//! The lab judges each topic and group on its own evidence, and blames no service for its own limits.

use bytes::Buf;
use orrery_lab::{Conditions, Fault, ProblemCode, Report, Status};
use serde_json::json;

use super::service::Service;
use super::wire::Request;

/// Asserts the status, and a part of the headline.
#[track_caller]
fn assert_verdict(report: &Report, status: Status, part: &str) {
    let headline = report.headline.text();
    assert!(report.status == status && headline.contains(part), "{report:#?}");
    let coverage = &report.coverage;
    assert!(status != Status::Passed || coverage.missing.is_empty() && !coverage.read.is_empty());
}

#[track_caller]
fn assert_passes(report: &Report) {
    assert_verdict(report, Status::Passed, "Passed");
}

/// The lab writes to these topics, and `billing` reads those.
fn billing(written: &[&'static str], read: &[&'static str]) -> Service {
    let topics = serde_json::Map::from_iter(
        [written, read].concat().iter().map(|topic| ((*topic).to_owned(), json!(1))),
    );
    let mut service = Service::new(&json!({"topics": topics}));
    service.produce(written);
    service.join("billing", read);
    service
}

fn work(service: &mut Service) {
    service.process("billing", "orders");
    service.commit("billing");
}

fn begin(service: &mut Service, fault: &str) {
    let fault = Fault::parse(fault).unwrap();
    service.lab.begin(&fault, None, 1).unwrap();
}

#[test]
fn a_topic_that_is_committed_without_a_report_cannot_pass() {
    let both = ["orders", "payments"];
    let mut service = billing(&both, &both);
    service.run(5, |service| {
        service.fetch("billing", "payments");
        work(service);
    });
    let text = r#"records of "payments", but reported none"#;
    assert_verdict(&service.report(&[]), Status::Unknown, text);
    assert_passes(&service.report(&["stalled"]));
}

#[test]
fn a_topic_that_no_group_reads_cannot_pass() {
    let mut service = billing(&["orders", "payments"], &["orders"]);
    service.run(5, work);
    let text = r#""payments", which no group has read"#;
    assert_verdict(&service.report(&[]), Status::Unknown, text);
}

#[test]
fn a_partition_that_no_member_is_assigned_cannot_pass() {
    let mut service = Service::new(&json!({"topics": {"orders": 2}}));
    service.produce(&["orders"]);
    service.join("billing", &["orders"]);
    service.run(5, work);
    let text = r#""orders-1", which no group has read"#;
    assert_verdict(&service.report(&[]), Status::Unknown, text);
}

#[test]
fn a_group_that_has_fetched_nothing_does_not_pass_with_another() {
    let mut service = Service::new(&json!({"topics": {"orders": 1, "refunds": 1}}));
    service.produce(&["orders"]);
    service.join("billing", &["orders"]);
    service.join("audit", &["refunds"]);
    service.run(5, work);
    let text = r#"group "audit": it has partitions, but has fetched no record"#;
    assert_verdict(&service.report(&[]), Status::Unknown, text);
}

/// `audit` drops every second record. With `tags`, each printed line names its group.
fn beside_a_lossy_audit(tags: bool) -> Service {
    let mut service = billing(&["orders"], &["orders"]);
    service.join("audit", &["orders"]);
    service.run(1, |service| {
        let fetched = ["billing", "audit"].map(|group| (group, service.fetch(group, "orders")));
        for (group, values) in fetched {
            for value in values.iter().step_by(if group == "audit" { 2 } else { 1 }) {
                let tag = if tags { "orrery-group:" } else { "" };
                service.lab.processed_in(None, &format!("{tag}{group} {value}"));
            }
            service.commit(group);
        }
    });
    service
}

#[test]
fn reports_that_groups_share_cannot_pass() {
    let report = beside_a_lossy_audit(false).report(&[]);
    assert_verdict(&report, Status::Unknown, "orrery-group:ID");
    for group in &report.groups {
        assert_eq!((group.lost, group.processed_again), (None, None));
    }
}

#[test]
fn reports_that_name_their_group_count_only_for_it_and_one_group_can_be_judged_alone() {
    let mut service = beside_a_lossy_audit(true);
    let text = r#"group "audit": it committed records that it never reported"#;
    assert_verdict(&service.report(&[]), Status::Failed, text);
    let mut conditions = Conditions::default();
    conditions.group = Some("billing".to_owned());
    let report = service.lab.report(&conditions);
    assert_passes(&report);
    let [group] = &report.groups[..] else { panic!("{report:?}") };
    assert_eq!((group.lost, group.processed_again), (Some(0), Some(0)));
}

#[test]
fn a_group_that_never_commits_cannot_pass() {
    let mut service = billing(&["orders"], &["orders"]);
    service.run(200, |service| service.process("billing", "orders"));
    let text = r#"has not committed an offset in "orders""#;
    assert_verdict(&service.report(&[]), Status::Unknown, text);
}

#[test]
fn reported_records_are_progress_until_the_commit_is_overdue() {
    let mut service = billing(&["orders"], &["orders"]);
    let process = |service: &mut Service| service.process("billing", "orders");
    for _ in 0..3 {
        service.run(60, process);
        service.commit("billing");
    }
    assert_passes(&service.report(&[]));
    service.run(125, process);
    let report = service.report(&[]);
    assert_verdict(&report, Status::Unknown, "has not committed them for");
    assert!(report.groups[0].is_stuck && report.groups[0].problems.is_empty());
}

#[test]
fn reporting_one_record_again_and_again_is_no_progress() {
    let mut service = billing(&["orders"], &["orders"]);
    service.run(2, work);
    service.run(50, |service| {
        service.lab.processed_in(None, "orrery:orders:0:1");
    });
    assert_verdict(&service.report(&[]), Status::Failed, "made no progress");
}

#[test]
fn a_client_may_wait_for_a_lost_response_until_its_default_timeout() {
    for (seconds, status) in [(61, Status::Passed), (120, Status::Failed)] {
        let mut service = billing(&["orders"], &["orders"]);
        service.run(2, work);
        begin(&mut service, "lose Fetch");
        service.fetch("billing", "orders");
        // Its heartbeats go on over another connection.
        let heartbeat = service.heartbeat("billing");
        for _ in 0..seconds {
            service.now += 1_000;
            service.lab.advance_to(service.now);
            service.send("heartbeats", "kafka-0", &heartbeat).unwrap();
        }
        service.reconnect("billing");
        service.run(3, work);
        assert_eq!(service.report(&[]).status, status, "{seconds}");
    }
}

#[test]
fn a_lost_response_of_one_group_hides_no_stall_of_another() {
    let mut service = billing(&["orders"], &["orders"]);
    service.join("audit", &["orders"]);
    service.apply(&json!({"cluster": "lose", "what": "answer", "rpc": "OffsetCommit", "times": 1}));
    assert!(!service.commit("audit"));
    service.run(55, |_| {});
    let groups = service.report(&[]).groups;
    assert_eq!(Vec::from_iter(groups.iter().map(|group| group.is_stuck)), [false, true]);
}

#[test]
fn a_group_has_not_recovered_while_a_member_waits_for_a_lost_response() {
    let mut service = billing(&["orders"], &["orders"]);
    service.run(2, work);
    begin(&mut service, "lose OffsetCommit");
    service.run(1, |service| service.process("billing", "orders"));
    assert!(!service.commit("billing"));
    service.now += 44_000;
    service.lab.advance_to(service.now);
    assert!(service.report(&[]).groups[0].is_recovering);
    service.reconnect("billing");
    service.run(2, work);
    let report = service.report(&[]);
    assert_passes(&report);
    assert!(report.groups[0].faults[0].recovery_ms >= Some(45_000));
}

#[test]
fn an_exit_and_an_unclean_stop_are_said_at_once() {
    let mut service = billing(&["orders"], &["orders"]);
    service.run(2, work);
    service.lab.stopped_uncleanly(1, None);
    service.lab.stopped_uncleanly(2, Some("exit code 1"));
    let report = service.report(&[]);
    assert_passes(&report);
    let problems = report.problems.iter().map(|own| (own.code, own.fails));
    assert_eq!(Vec::from_iter(problems), [(ProblemCode::UncleanStop, false); 2]);
    assert_verdict(&service.report(&["unclean-stop"]), Status::Failed, "was killed");
    service.lab.exited(1, "exit code 3");
    service.response();
    assert_eq!(service.notices, ["lab-problem-notice"; 3]);
    service.run(60, |_| {});
    assert_verdict(&service.report(&[]), Status::Failed, "ended by itself");
}

#[test]
fn a_missing_topic_is_said_once() {
    let mut service = Service::new(&json!({}));
    let metadata = Request::new(3, 4).i32(2).text("order").text("orders").raw(&[0]);
    for _ in 0..2 {
        service.send("test", "kafka-0", &metadata).unwrap();
    }
    assert_eq!(service.notices, ["lab-missing-topic"]);
    assert_eq!(service.report(&[]).missing_topics, ["order".into()]);
}

#[test]
fn a_verdict_outlasts_the_change_from_the_consumer_protocol_to_the_classic_one() {
    let mut service = billing(&["orders"], &["orders"]);
    service.run(2, work);
    service.run(1, |service| {
        service.fetch("billing", "orders");
        service.commit("billing");
    });
    service.leave("billing");
    for epoch in [0, -1] {
        let body = json!({"groupId": "billing", "memberId": "m", "memberEpoch": epoch,
            "rebalanceTimeoutMs": 1_000, "subscribedTopicNames": [], "topicPartitions": []});
        service.apply(
            &json!({"request": "ConsumerGroupHeartbeat", "broker": "kafka-0", "body": body}),
        );
    }
    service.lab.drain_events();
    service.join("billing", &["orders"]);
    let events = service.lab.drain_events();
    let removals = events.iter().filter(|event| format!("{:?}", event.what) == "GroupRemoved");
    assert_eq!(Vec::from_iter(removals.map(|event| event.deletes_group())), [false]);
    let report = service.report(&[]);
    assert_verdict(&report, Status::Failed, "never reported as processed: 1.");
    assert_eq!(report.groups[0].skipped, Some(0));
}

#[test]
fn a_topic_that_the_lab_did_not_write_needs_reports_only_if_the_service_can_give_them() {
    for (topic, gives_offsets, status) in [
        ("billing-by-customer-repartition", true, Status::Passed),
        ("billing-topic", true, Status::Unknown),
        ("retries", false, Status::Passed),
        ("retries", true, Status::Unknown),
    ] {
        let mut service = billing(&["orders"], &["orders", topic]);
        service.append(topic, 0, None);
        service.fetch("billing", topic);
        service.run(2, work);
        if gives_offsets {
            service.lab.processed(None, "orders", 0, 0);
        }
        let report = service.report(&["default", "lost"]);
        let lost = (status == Status::Passed).then_some(0);
        assert_eq!((report.status, report.groups[0].lost), (status, lost));
        let is_assumed = report.notes.iter().any(|note| note.text().contains(topic));
        assert_eq!(is_assumed, status == Status::Passed, "{topic}");
    }
}

#[test]
fn an_open_transaction_is_no_stall_of_the_consumer() {
    let mut service = billing(&[], &["orders"]);
    service.append("orders", 0, Some("writer"));
    service.produce(&["orders"]);
    service.run(125, work);
    let report = service.report(&[]);
    let group = &report.groups[0];
    assert!(group.is_stuck && group.problems.is_empty(), "{report:#?}");
    assert!(group.unknown.iter().any(|own| own.key.id == "lab-unknown-transaction"));
}

#[test]
fn too_few_replicas_for_a_commit_are_no_stall_of_the_consumer() {
    let config = json!({"min.insync.replicas": 3});
    let mut service = Service::new(&json!({"brokers": 3, "config": config}));
    service.produce(&["orders"]);
    service.join("billing", &["orders"]);
    let work = |service: &mut Service| {
        service.fetch("billing", "orders");
        service.commit("billing");
    };
    service.run(2, work);
    let other =
        ["kafka-1", "kafka-2"][usize::from(service.coordinator("billing").unwrap() == "kafka-1")];
    service.apply(&json!({"cluster": "shutdown", "broker": other}));
    service.run(150, work);
    let group = service.report(&[]).groups.remove(0);
    assert!(group.lag >= 140 && !group.is_stuck && group.status != Status::Failed, "{group:#?}");
}

#[test]
fn a_leader_that_returns_makes_no_second_owner() {
    let mut service = Service::new(&json!({"brokers": 3}));
    service.produce(&["orders"]);
    service.join("billing", &["orders"]);
    let leader = |service: &mut Service| service.fetch_from("billing", "orders").unwrap().1;
    let mut leaders = vec![leader(&mut service)];
    for step in ["shutdown", "restart", "shutdown"] {
        service.apply(&json!({"cluster": step, "broker": leaders[0]}));
        service.run(5, work);
        service.apply(&json!({"cluster": "electPreferred"}));
        service.run(1, work);
        leaders.push(leader(&mut service));
    }
    assert!(leaders[0] != leaders[1] && leaders[..2] == leaders[2..], "{leaders:?}");
    assert_eq!(service.report(&[]).groups[0].two_owners, Some(vec![]));
}

#[test]
fn a_topic_that_the_group_has_left_is_no_longer_waited_for() {
    let both = ["orders", "payments"];
    let mut service = billing(&both, &both);
    service.run(2, |service| {
        service.process("billing", "payments");
        work(service);
    });
    service.join("billing", &["orders"]);
    service.run(130, work);
    let report = service.report(&[]);
    assert_passes(&report);
    assert_eq!(report.groups[0].lag, 0);
}

#[test]
fn a_group_has_caught_up_although_another_producer_goes_on() {
    let mut service = billing(&["orders"], &["orders"]);
    service.run(2, |_| {});
    service.produce(&[]);
    assert!(!service.report(&[]).groups[0].is_caught_up);
    work(&mut service);
    service.append("orders", 0, None);
    let group = service.report(&[]).groups.remove(0);
    assert_eq!((group.is_caught_up, group.lag), (true, 2));
}

#[test]
fn a_group_that_reports_nothing_cannot_pass_a_check_for_lost_records() {
    let mut service = billing(&["orders"], &["orders"]);
    service.run(2, |service| {
        service.fetch("billing", "orders");
        service.commit("billing");
    });
    assert_passes(&service.report(&[]));
    assert_verdict(&service.report(&["lost"]), Status::Unknown, "has not reported any record");
}

#[test]
fn the_loss_of_transactional_offsets_on_kaas_is_named() {
    let mut service = Service::new(&json!({"flavor": "kaas", "brokers": 3}));
    service.join("billing", &["orders"]);
    let coordinator = service.coordinator("billing").unwrap();
    let elsewhere = (0..).map(|index| format!("writer-{index}")).find_map(|id| {
        let brokers = service.lab.brokers().to_vec();
        let mut others = brokers.iter().filter(|broker| *broker.id != coordinator);
        others.find_map(|broker| {
            let init = Request::new(22, 0).text(&id).i32(60_000);
            let mut body = service.send("test", &broker.id, &init)?.split_off(4);
            let is_coordinator = body.get_i16() == 0;
            is_coordinator.then(|| (id.clone(), broker.id.clone(), body.get_i64(), body.get_i16()))
        })
    });
    let (id, broker, producer, epoch) = elsewhere.unwrap();
    let of_producer = |key| Request::new(key, 0).text(&id).i64(producer).i16(epoch);
    service.send("test", &broker, &of_producer(25).text("billing"));
    let commit = Request::new(28, 0).text(&id).text("billing").i64(producer).i16(epoch);
    let commit = commit.i32(1).text("orders").i32(1).i32(0).i64(1).text("");
    service.ask_coordinator("billing", &commit);
    service.send("test", &broker, &of_producer(26).raw(&[1]));
    let key = "lab-kaas-transactional-offsets";
    assert_eq!(service.notices, [key]);
    assert!(service.report(&[]).notes.iter().any(|note| note.key.id == key));
}
