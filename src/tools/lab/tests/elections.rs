//! What clients see of the ISR and the eligible leader replicas in the Kafka flavour.

use bytes::Buf as _;
use orrery_lab::{Lab, Source};
use serde_json::json;

use super::wire::{Request, start_from};

/// The leader, ISR and ELR of the first partition, as a new connection to `broker` sees them.
fn first_partition(lab: &mut Lab, broker: &str) -> (i32, Vec<i32>, Vec<i32>) {
    lab.connect(1, broker);
    // The header's tags, no topic names, the limit, no cursor and the body's tags.
    let request = Request::new(75, 0).raw(&[0, 1]).i32(1).raw(&[0xff, 0]);
    let mut body = request.call(lab);
    // The header's tags, the throttle time, the number of topics and the topic's error.
    body.advance(1 + 4 + 1 + 2);
    let name = usize::from(body.get_u8()) - 1;
    // The topic's name, id and flag, the number of partitions, and the partition's error and index.
    body.advance(name + 16 + 1 + 1 + 2 + 4);
    let (leader, _epoch) = (body.get_i32(), body.get_i32());
    let [_replicas, isr, elr] =
        [(); 3].map(|()| Vec::from_iter((1..body.get_u8()).map(|_| body.get_i32())));
    (leader, isr, elr)
}

#[test]
fn the_broker_that_stopped_first_waits_for_the_last_leader() {
    let mut lab = start_from(Source::Empty, json!({"flavor": "kafka", "brokers": 2}));
    let [first, last] = [0, 1].map(|index| lab.brokers()[index].id.clone());
    let apply = |lab: &mut Lab, step: &str, broker: &str| {
        lab.apply(&json!({"cluster": step, "broker": broker}).to_string()).unwrap();
        lab.drain_output();
    };
    apply(&mut lab, "shutdown", &first);
    apply(&mut lab, "shutdown", &last);
    apply(&mut lab, "restart", &first);
    assert_eq!(first_partition(&mut lab, &first), (-1, vec![], vec![1]));
    apply(&mut lab, "restart", &last);
    assert_eq!(first_partition(&mut lab, &first), (1, vec![0, 1], vec![]));
}
