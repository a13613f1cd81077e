//! Offsets that kaas loses in a failover.

use orrery::lab::{Output, Source};
use orrery::scenario::Flavor;
use serde_json::json;

use super::replay::{follow, follower};
use super::wire::{Request, join, start_from};

fn commit(partitions: &[i32], offset: i64) -> Vec<u8> {
    let request = Request::new(8, 2).text("g").i32(-1).text("").i64(-1);
    let request = request
        .i32(1)
        .text("events")
        .i32(partitions.len().try_into().unwrap());
    let add = |request: Request, partition: &i32| request.i32(*partition).i64(offset).text("");
    partitions.iter().fold(request, add).frame()
}

#[test]
fn a_partial_commit_before_the_rejoin_is_reported_as_a_loss() {
    for (joins_first, partitions, is_lost) in [
        (false, &[0][..], true),
        (false, &[0, 1], false),
        (true, &[0], false),
    ] {
        let mut lab = start_from(Source::Empty, json!({}));
        let pin = json!({"cluster": "pin", "groups": ["g"], "broker": "kaas-1"});
        lab.apply(&pin.to_string()).unwrap();
        lab.advance_to(30_000);
        lab.connect(3, "kaas-1");
        lab.receive(3, &commit(&[0, 1], 5));
        lab.apply(r#"{"cluster": "kill", "broker": "kaas-1"}"#)
            .unwrap();
        lab.advance_to(40_000);
        let broker = lab.simulation().cluster().coordinator_of("g").unwrap();
        lab.connect(4, &broker);
        lab.connect(5, &broker);
        if joins_first {
            lab.receive(4, &join().frame());
        }
        lab.receive(5, &commit(partitions, 6));
        lab.receive(4, &join().frame());
        // Committing the partition later does not undo the loss.
        lab.receive(5, &commit(&[1], 1));

        let notices = lab.drain_output().into_iter().filter(
            |output| matches!(output, Output::Log(message) if message.text().contains("1, such as \"events/1\"")),
        );
        assert_eq!(notices.count(), usize::from(is_lost), "{partitions:?}");
        let outcome = follow(&mut follower(&lab), &lab)
            .outcome(Flavor::Kaas)
            .unwrap();
        assert!(outcome.finished && outcome.moved == 1);
        assert_eq!(
            outcome.effects.offsets_overwritten.len(),
            usize::from(is_lost)
        );
    }
}
