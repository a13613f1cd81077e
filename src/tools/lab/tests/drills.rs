//! Drills that are solved from outside the simulation.

use orrery_content::{DrillStatus, LabDrill};
use orrery_lab::{Lab, Output, limits};

use super::replay::assert_replays;
use super::wire::{Request, responses};

fn reports_solved(lab: &mut Lab) -> bool {
    let is_solved = |output: &Output| matches!(output, Output::Log(message) if message.text() == "Drill solved.");
    lab.drain_output().iter().any(is_solved)
}

#[test]
fn resetting_expired_offsets_solves_their_drill() {
    let (mut lab, drill) = (Lab::with_drill(1).unwrap(), LabDrill::new(1).unwrap());
    assert_eq!(lab.drain_output(), [Output::Log(drill.briefing)]);
    let cluster = lab.simulation().cluster();
    let partitions = cluster.partition_counts()[drill.topic.as_str()];
    let coordinator = cluster.coordinator_of(&drill.group).unwrap();
    lab.connect(1, &coordinator);
    let commit = |lab: &mut Lab, partition, offset| {
        let commit = Request::new(8, 5).text(&drill.group).i32(-1).text("");
        let topic = commit.i32(1).text(&drill.topic).i32(1);
        lab.receive(1, &topic.i32(partition).i64(offset).text("").frame());
    };
    (0..partitions.cast_signed()).for_each(|partition| commit(&mut lab, partition, 200));
    let output = lab.drain_output().pop();
    assert!(
        matches!(output, Some(Output::Log(message)) if message.text().contains("can skip records"))
    );
    for partition in 0..partitions.cast_signed() {
        assert!(!reports_solved(&mut lab));
        commit(&mut lab, partition, 0);
    }
    assert!(reports_solved(&mut lab));
    commit(&mut lab, 0, 200);
    assert!(matches!(lab.drain_output()[..], [Output::Send(..)]));
    assert_eq!(lab.drill(), Some((1, DrillStatus::Solved)));
    assert_replays(&lab);
}

#[test]
fn an_outage_drill_lasts_until_its_broker_restarts() {
    let mut lab = Lab::with_drill(2).unwrap();
    lab.advance_to(600_000);
    assert!(!reports_solved(&mut lab));
    lab.apply(r#"{"cluster": "restart", "broker": "kafka-1"}"#).unwrap();
    lab.advance_to(700_000);
    assert!(reports_solved(&mut lab));
}

#[test]
fn a_client_that_retries_a_failed_lookup_without_a_pause_is_slowed_down() {
    for (group, slowed) in [("search", true), ("other", false)] {
        let mut lab = Lab::with_drill(2).unwrap();
        lab.connect(1, "kafka-0");
        let lookup = Request::new(10, 0).text(group).frame();
        lab.receive(1, &lookup.repeat(limits::FAILED_LOOKUPS + 2));
        let counts = [0, 99, 100, 200].map(|time| {
            lab.advance_to(time);
            responses(&mut lab).len()
        });
        assert_eq!(counts, if slowed { [20, 0, 1, 1] } else { [22, 0, 0, 0] });
    }
}
