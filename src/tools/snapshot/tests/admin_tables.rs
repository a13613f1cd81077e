//! The cluster that Apache Kafka's admin tables describe.

use orrery_input::tables::Tables;
use orrery_session::{Edit, Session};
use orrery_snapshot::session_of_tables;
use orrery_testing::{read, tests};

/// The groups of the healthy cluster, with this description of the offsets topic.
fn tables_with(topic: &str) -> Tables {
    let groups = ["list", "list-state-type", "describe", "members", "state"];
    let names = groups.map(|name| format!("healthy/{name}.txt"));
    let names = [topic].into_iter().chain(names.iter().map(String::as_str));
    let text: String =
        names.map(|name| read(&tests().join("cases/kafka-tables").join(name))).collect();
    Tables::read([("input", &*text)]).unwrap()
}

#[test]
fn the_simulated_cluster_has_the_same_coordinators_and_successors() {
    let coordinator = |session: &Session, id: &str| {
        let leader = session.primary().simulation().cluster().coordinator_of(id);
        leader.and_then(|name| name.strip_prefix("broker-")?.parse().ok())
    };
    for topic in ["healthy/offsets-topic.txt", "faults/offline.txt", "faults/two-down.txt"] {
        let tables = tables_with(topic);
        let session = session_of_tables(&tables, &Default::default()).unwrap().finish().unwrap();
        assert_eq!(session.primary().skipped(), []);
        assert_eq!(session.primary().consumers("atlas").len(), 2);
        let victim = tables.running_brokers().pop_first().unwrap();
        let stop = Edit::Stop(format!("broker-{victim}").into());
        let mut stopped = session.edit(&stop).unwrap().finish().unwrap();
        stopped.finish_playing();
        for id in tables.groups.keys() {
            let row = tables.offsets_partition(id).unwrap();
            let next = if row.leader == Some(victim) { row.successor() } else { row.leader };
            assert_eq!(
                [coordinator(&session, id), coordinator(&stopped, id)],
                [row.leader, next],
                "{topic} {id}"
            );
        }
    }
}
