//! Names new brokers.

use crate::kaas::cluster::Cluster;

/// An id for a new broker: the first broker's prefix, and the highest number in use plus one.
#[must_use]
pub fn next_broker_id(cluster: &Cluster) -> String {
    let processes = cluster.broker_ids();
    let assigned = cluster
        .reference()
        .map(|view| view.brokers().ids())
        .unwrap_or_default();
    let mut ids = assigned
        .iter()
        .map(String::as_str)
        .chain(processes.iter().map(|id| &**id));
    let numbers = ids
        .clone()
        .filter_map(|id| id.strip_prefix(prefix(id))?.parse::<u32>().ok());
    let next = numbers.max().map_or(0, |highest| highest.saturating_add(1));
    format!("{}{next}", ids.next().map_or("kaas-", prefix))
}

fn prefix(id: &str) -> &str {
    id.trim_end_matches(|c: char| c.is_ascii_digit())
}
