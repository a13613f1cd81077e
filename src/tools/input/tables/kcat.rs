//! The lines of `kcat -L`.

/// A line of the cluster's metadata.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Metadata<'a> {
    Start,
    /// `3 brokers:` or `3 topics:`.
    Count,
    Broker(u32),
    Topic {
        name: &'a str,
        partitions: u32,
    },
    /// The text after `partition`.
    Partition(&'a str),
}

impl<'a> Metadata<'a> {
    pub fn parse(line: &'a str) -> Option<Self> {
        let (first, rest) = line.split_once(' ')?;
        match first {
            "Metadata" => {
                (rest.starts_with("for ") && rest.contains("(from broker ")).then_some(Self::Start)
            }
            "broker" => {
                let (id, address) = rest.split_once(" at ")?;
                let is_address = address.split(' ').next()?.contains(':');
                id.parse().ok().filter(|_| is_address).map(Self::Broker)
            }
            "topic" => {
                let (name, rest) = rest.strip_prefix('"')?.split_once("\" with ")?;
                let partitions = rest.split_once(" partitions:")?.0.parse().ok()?;
                Some(Self::Topic { name, partitions })
            }
            "partition" => {
                let (index, rest_of_row) = rest.split_once(',')?;
                (index.parse::<u32>().is_ok() && rest_of_row.starts_with(" leader"))
                    .then_some(Self::Partition(rest))
            }
            _ => (first.parse::<u32>().is_ok() && matches!(rest, "brokers:" | "topics:"))
                .then_some(Self::Count),
        }
    }
}

/// Rewrites `0, leader 1, replicas: 1,2, isrs: 1,2[, error]` as `kafka-topics` prints it.
pub(super) fn as_described(topic: &str, partition: &str) -> String {
    let names =
        [("", "Partition"), ("leader", "Leader"), ("replicas:", "Replicas"), ("isrs:", "Isr")];
    let mut line = format!("Topic: {topic}");
    for ((own, name), field) in names.into_iter().zip(partition.split(", ")) {
        if let Some(value) = field.strip_prefix(own) {
            line.extend(["\t", name, ": ", value.trim()]);
        }
    }
    line
}
