//! Offsets that kaas 0.3.7 loses in a failover.

use orrery_lab::{Output, Source};
use orrery_scenario::Flavor;
use serde_json::{Value, json};

use super::replay::{follow, follower};
use super::wire::{Request, join, start_from};

fn commit(partitions: &[i32], offset: i64) -> Vec<u8> {
    let request = Request::new(8, 2).text("g").i32(-1).text("").i64(-1);
    let request = request.i32(1).text("events").i32(partitions.len().try_into().unwrap());
    let add = |request: Request, partition: &i32| request.i32(*partition).i64(offset).text("");
    partitions.iter().fold(request, add).frame()
}

fn fetch(partition: i32) -> Vec<u8> {
    let request = Request::new(9, 1).text("g").i32(1).text("events");
    request.i32(1).i32(partition).frame()
}

/// Commits partitions 0 and 1, kills the coordinator, applies `steps` and later sends `requests`.
/// Returns the number of notices, and whether the page reports a loss.
fn after_a_kill(steps: Value, requests: &[Vec<u8>]) -> (usize, bool) {
    let mut lab = start_from(Source::Empty, json!({"version": "0.3.7"}));
    let pin = json!({"cluster": "pin", "groups": ["g"], "broker": "kaas-1"});
    lab.apply(&pin.to_string()).unwrap();
    lab.advance_to(30_000);
    lab.connect(3, "kaas-1");
    lab.receive(3, &commit(&[0, 1], 5));
    let kill = json!({"cluster": "kill", "broker": "kaas-1"});
    let steps = [&[kill], steps.as_array().unwrap().as_slice()].concat();
    lab.apply(&json!(steps).to_string()).unwrap();
    lab.advance_to(40_000);
    let broker = lab.simulation().cluster().coordinator_of("g").unwrap();
    for (id, request) in (4..).zip(requests) {
        lab.connect(id, &broker);
        lab.receive(id, request);
    }
    let notices = lab.drain_output().into_iter().filter(
        |output| matches!(output, Output::Log(message) if message.text().contains("lost the offset of \"events/1\".")),
    );
    let outcome = follow(&mut follower(&lab), &lab).outcome(Flavor::Kaas).unwrap();
    assert!(outcome.finished);
    (notices.count(), !outcome.effects.offsets_overwritten.is_empty())
}

#[test]
fn a_partial_commit_before_the_rejoin_loses_the_other_offsets() {
    let run = |requests: &[Vec<u8>]| after_a_kill(json!([]), requests);
    assert_eq!(run(&[commit(&[0], 6), commit(&[0], 7)]), (1, true));
    assert_eq!(run(&[commit(&[0, 1], 2)]), (0, false));
    assert_eq!(run(&[join().frame(), commit(&[0], 6)]), (0, false));
}

#[test]
fn a_commit_repairs_the_loss_only_until_the_offset_is_fetched() {
    for (fetched, is_lost) in [(0, false), (1, true)] {
        let requests = [commit(&[0], 6), join().frame(), fetch(fetched), commit(&[1], 9)];
        assert_eq!(after_a_kill(json!([]), &requests), (1, is_lost));
    }
}

#[test]
fn a_restart_can_lose_offsets_and_a_failed_write_cannot() {
    let restart = json!([{"cluster": "restart", "broker": "kaas-1"}]);
    assert_eq!(after_a_kill(restart, &[commit(&[0], 6)]), (1, true));
    let fault = json!([{"cluster": "writeFails", "path": "__consumer_offsets/g.json"}]);
    assert_eq!(after_a_kill(fault, &[commit(&[0], 6)]), (0, false));
}
