//! Network faults for real clients.

use bytes::Buf;
use orrery_lab::Lab;
use serde_json::{Value, json};

use super::replay::assert_replays;
use super::wire::{FLAVORS, responses, stable_member, start};

fn apply(lab: &mut Lab, step: &Value) {
    lab.apply(&step.to_string()).unwrap();
}

#[test]
fn a_request_fails_is_late_waits_or_is_lost() {
    for flavor in FLAVORS {
        let mut lab = start(flavor);
        let heartbeat = stable_member(&mut lab);
        apply(
            &mut lab,
            &json!({"cluster": "fail", "rpc": "Heartbeat", "error": "NOT_COORDINATOR", "times": 2}),
        );
        assert_eq!([(); 3].map(|()| heartbeat.call(&mut lab).get_i16()), [16, 16, 0]);

        for (what, start) in [("request", 3_000), ("answer", 3_500)] {
            apply(&mut lab, &json!({"cluster": "delay", "what": what, "byMs": 500, "times": 1}));
            lab.receive(1, &heartbeat.frame().repeat(2));
            lab.advance_to(start + 499);
            assert_eq!(responses(&mut lab), []);
            lab.advance_to(start + 500);
            assert_eq!(responses(&mut lab).len(), 2);
        }

        apply(&mut lab, &json!({"cluster": "cut", "broker": format!("{flavor}-0")}));
        lab.receive(1, &heartbeat.frame());
        lab.advance_to(20_000);
        assert_eq!(responses(&mut lab), []);
        apply(&mut lab, &json!({"cluster": "heal"}));
        assert_eq!(responses(&mut lab).len(), 1);

        apply(&mut lab, &json!({"cluster": "lose", "what": "answer", "rpc": "Heartbeat"}));
        lab.receive(2, &heartbeat.frame().repeat(2));
        lab.advance_to(40_000);
        assert_eq!(responses(&mut lab), []);
        assert_eq!(heartbeat.call(&mut lab).get_i16(), 0);
        assert!(assert_replays(&lab).complete);
    }
}
