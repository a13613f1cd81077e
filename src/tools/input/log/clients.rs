//! The client libraries and frameworks: how to recognize each, and what it calls its settings.

use std::sync::LazyLock;

use aho_corasick::AhoCorasick;

use super::Program;

/// A Kafka client library, or a framework around the Java client.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub enum ClientLibrary {
    /// Apache's Java client.
    #[default]
    Java,
    /// librdkafka and its bindings.
    Librdkafka,
    /// kafkajs.
    Kafkajs,
    /// Sarama.
    Sarama,
    /// Segment's kafka-go.
    KafkaGo,
    /// franz-go.
    FranzGo,
    /// kafka-python.
    KafkaPython,
    /// aiokafka.
    Aiokafka,
    /// Spring for Apache Kafka.
    Spring,
    /// Kafka Streams.
    Streams,
    /// A member of Kafka Connect's worker group.
    ConnectWorker,
    /// The consumer of a Connect sink task.
    ConnectTask,
    /// SmallRye Reactive Messaging, as in Quarkus.
    SmallRye,
}

pub struct Client {
    pub library: ClientLibrary,
    pub name: &'static str,
    pub is_java: bool,
    /// Parts of its loggers, threads and messages.
    markers: &'static [&'static str],
    pub session: &'static str,
    pub heartbeat: &'static str,
    /// The limit for the time between polls, or else the rebalance timeout.
    pub poll: &'static str,
    /// The setting that limits the work between polls. Empty if there is none.
    pub batch: &'static str,
    /// Empty if the assignor cannot be changed.
    pub assignor: &'static str,
    /// Whether the cooperative sticky assignor can be chosen.
    pub has_cooperative: bool,
    pub reset: &'static str,
    /// Where a partition without a committed offset starts, if `reset` does not say that.
    pub start: Option<&'static str>,
    /// What follows a number of milliseconds in its settings.
    pub time_unit: &'static str,
    /// The defaults of `session`, `poll` and `batch`.
    pub session_ms: u64,
    pub poll_ms: u64,
    pub batch_records: Option<u32>,
}

const JAVA: Client = Client {
    library: ClientLibrary::Java,
    name: "Java",
    is_java: true,
    markers: &[
        "[Consumer client",
        "[Consumer instance",
        "org.apache.kafka.clients.",
        "org.apache.kafka.common.",
        "o.a.k.c.",
        "o.a.kafka.clients.",
        "o.apache.kafka.clients.",
        "ConsumerCoordinator",
        "AbstractCoordinator",
        "reactor.kafka.",
    ],
    session: "session.timeout.ms",
    heartbeat: "heartbeat.interval.ms",
    poll: "max.poll.interval.ms",
    batch: "max.poll.records",
    assignor: "partition.assignment.strategy",
    has_cooperative: true,
    reset: "auto.offset.reset",
    start: None,
    time_unit: "",
    session_ms: 45_000,
    poll_ms: 300_000,
    batch_records: Some(500),
};

const NOT_JAVA: Client = Client { is_java: false, batch: "", batch_records: None, ..JAVA };

/// If a line has the markers of several, the first applies.
const CLIENTS: &[Client] = &[
    Client {
        library: ClientLibrary::ConnectWorker,
        name: "Connect worker",
        markers: &["[Worker clientId", "DistributedHerder", "WorkerCoordinator"],
        poll: "rebalance.timeout.ms",
        batch: "",
        assignor: "",
        has_cooperative: false,
        reset: "",
        session_ms: 10_000,
        poll_ms: 60_000,
        batch_records: None,
        ..JAVA
    },
    Client {
        library: ClientLibrary::ConnectTask,
        name: "Connect sink task",
        markers: &["connector-consumer-", "WorkerSinkTask", "org.apache.kafka.connect."],
        session: "consumer.override.session.timeout.ms",
        heartbeat: "consumer.override.heartbeat.interval.ms",
        poll: "consumer.override.max.poll.interval.ms",
        batch: "consumer.override.max.poll.records",
        assignor: "consumer.override.partition.assignment.strategy",
        reset: "consumer.override.auto.offset.reset",
        ..JAVA
    },
    Client {
        library: ClientLibrary::Streams,
        name: "Kafka Streams",
        markers: &[
            "-StreamThread-",
            "stream-thread [",
            "stream-client [",
            "org.apache.kafka.streams.",
            "o.a.k.s.",
        ],
        assignor: "",
        has_cooperative: false,
        batch_records: Some(1_000),
        ..JAVA
    },
    Client {
        library: ClientLibrary::SmallRye,
        name: "SmallRye",
        markers: &[
            "SRMSG18",
            "smallrye-kafka",
            "io.sma.rea.mes.kafka",
            "smallrye.reactive.messaging.kafka",
        ],
        session: "mp.messaging.incoming.CHANNEL.session.timeout.ms",
        heartbeat: "mp.messaging.incoming.CHANNEL.heartbeat.interval.ms",
        poll: "mp.messaging.incoming.CHANNEL.max.poll.interval.ms",
        batch: "mp.messaging.incoming.CHANNEL.max.poll.records",
        assignor: "mp.messaging.incoming.CHANNEL.partition.assignment.strategy",
        reset: "mp.messaging.incoming.CHANNEL.auto.offset.reset",
        ..JAVA
    },
    Client {
        library: ClientLibrary::Spring,
        name: "Spring Kafka",
        markers: &[
            "springframework.kafka.",
            "o.s.k.",
            "o.s.kafka.",
            "ListenerContainer",
            "Container$ListenerConsumer",
            "ntainer#",
        ],
        session: "spring.kafka.consumer.properties.session.timeout.ms",
        heartbeat: "spring.kafka.consumer.properties.heartbeat.interval.ms",
        poll: "spring.kafka.consumer.properties.max.poll.interval.ms",
        batch: "spring.kafka.consumer.properties.max.poll.records",
        assignor: "spring.kafka.consumer.properties.partition.assignment.strategy",
        reset: "spring.kafka.consumer.properties.auto.offset.reset",
        ..JAVA
    },
    JAVA,
    Client {
        library: ClientLibrary::Librdkafka,
        name: "librdkafka",
        markers: &[
            "rdkafka",
            "[thrd:",
            "#consumer-",
            "Confluent.Kafka",
            "cimpl.Kafka",
            "KafkaError{code=",
        ],
        ..NOT_JAVA
    },
    Client {
        library: ClientLibrary::Kafkajs,
        name: "kafkajs",
        markers: &["kafkajs", "KafkaJS", "[ServerKafka]", "[ClientKafka]"],
        session: "sessionTimeout",
        heartbeat: "heartbeatInterval",
        poll: "rebalanceTimeout",
        batch: "maxBytesPerPartition",
        assignor: "partitionAssigners",
        has_cooperative: false,
        reset: "fromBeginning",
        session_ms: 30_000,
        poll_ms: 60_000,
        ..NOT_JAVA
    },
    Client {
        library: ClientLibrary::Sarama,
        name: "Sarama",
        markers: &[
            "[Sarama]",
            "[sarama]",
            "kafka server: ",
            "kafka: error while",
            "kafka: client has",
            "client/metadata ",
            "client/coordinator ",
            "consumer/broker/",
        ],
        session: "Consumer.Group.Session.Timeout",
        heartbeat: "Consumer.Group.Heartbeat.Interval",
        poll: "Consumer.Group.Rebalance.Timeout",
        assignor: "Consumer.Group.Rebalance.GroupStrategies",
        reset: "Consumer.Offsets.Initial",
        time_unit: " * time.Millisecond",
        session_ms: 10_000,
        poll_ms: 60_000,
        ..NOT_JAVA
    },
    Client {
        library: ClientLibrary::KafkaGo,
        name: "kafka-go",
        markers: &["kafka reader", "segmentio/kafka-go", "kafka.(*"],
        session: "SessionTimeout",
        heartbeat: "HeartbeatInterval",
        poll: "RebalanceTimeout",
        assignor: "GroupBalancers",
        has_cooperative: false,
        reset: "StartOffset",
        time_unit: " * time.Millisecond",
        session_ms: 30_000,
        poll_ms: 30_000,
        ..NOT_JAVA
    },
    Client {
        library: ClientLibrary::FranzGo,
        name: "franz-go",
        markers: &["kgo-", "\tkgo\t", "twmb/franz-go", "; group: "],
        session: "kgo.SessionTimeout",
        heartbeat: "kgo.HeartbeatInterval",
        poll: "kgo.RebalanceTimeout",
        assignor: "kgo.Balancers",
        reset: "kgo.ConsumeResetOffset",
        start: Some("kgo.ConsumeStartOffset"),
        time_unit: " * time.Millisecond",
        poll_ms: 60_000,
        ..NOT_JAVA
    },
    Client {
        library: ClientLibrary::Aiokafka,
        name: "aiokafka",
        markers: &["aiokafka"],
        session: "session_timeout_ms",
        heartbeat: "heartbeat_interval_ms",
        // Its rebalance timeout is separate: `rebalance_timeout_ms`.
        poll: "max_poll_interval_ms",
        batch: "max_poll_records",
        assignor: "partition_assignment_strategy",
        has_cooperative: false,
        reset: "auto_offset_reset",
        session_ms: 10_000,
        ..NOT_JAVA
    },
    Client {
        library: ClientLibrary::KafkaPython,
        name: "kafka-python",
        markers: &[
            "kafka-python",
            "kafka.coordinator:",
            "kafka.coordinator ",
            "kafka.coordinator.consumer",
            "kafka.coordinator.heartbeat",
            " kafka.consumer.",
            ":kafka.consumer.",
            "kafka.consumer.fetcher",
            "kafka.conn:",
            "kafka.conn ",
            "kafka.client:",
            "kafka.cluster:",
            "kafka.net.",
            "kafka.errors.",
            "<BrokerConnection ",
        ],
        session: "session_timeout_ms",
        heartbeat: "heartbeat_interval_ms",
        poll: "max_poll_interval_ms",
        batch: "max_poll_records",
        assignor: "partition_assignment_strategy",
        reset: "auto_offset_reset",
        // 10 s before kafka-python 3.0.
        session_ms: 45_000,
        batch_records: Some(500),
        ..NOT_JAVA
    },
];

impl ClientLibrary {
    pub fn client(self) -> &'static Client {
        CLIENTS.iter().find(|client| client.library == self).unwrap_or(&JAVA)
    }

    /// The library that writes a program's messages.
    pub(super) const fn of_program(program: Program) -> Option<Self> {
        Some(match program {
            Program::Java => Self::Java,
            Program::Librdkafka => Self::Librdkafka,
            Program::Kafkajs => Self::Kafkajs,
            Program::Sarama => Self::Sarama,
            Program::KafkaGo => Self::KafkaGo,
            Program::FranzGo => Self::FranzGo,
            Program::Python => Self::KafkaPython,
            _ => return None,
        })
    }

    /// The library whose default client id a member id or a client id starts with.
    pub fn of_id(id: &str) -> Option<Self> {
        let defaults = [
            ("rdkafka", Self::Librdkafka),
            ("kafkajs", Self::Kafkajs),
            ("sarama", Self::Sarama),
            ("kgo", Self::FranzGo),
            ("kafka-python", Self::KafkaPython),
            ("aiokafka", Self::Aiokafka),
            ("connector-consumer", Self::ConnectTask),
            ("consumer", Self::Java),
        ];
        let parts = [("-StreamThread-", Self::Streams), ("segmentio/kafka-go", Self::KafkaGo)];
        let is_start =
            |start: &str| id.strip_prefix(start).is_some_and(|rest| rest.starts_with('-'));
        let is_worker = id
            .strip_prefix("connect-")
            .is_some_and(|rest| rest.starts_with(|mark: char| mark.is_ascii_digit()));
        let mut found = parts
            .into_iter()
            .filter(|(part, _)| id.contains(part))
            .chain(defaults.into_iter().filter(|(start, _)| is_start(start)));
        found.next().map(|(_, library)| library).or(is_worker.then_some(Self::ConnectWorker))
    }

    /// The library or framework whose markers a line has.
    pub(super) fn of_line(line: &str) -> Option<Self> {
        static MARKERS: LazyLock<(Vec<usize>, Option<AhoCorasick>)> = LazyLock::new(|| {
            let all = CLIENTS.iter().enumerate();
            let all = all.flat_map(|(index, client)| {
                client.markers.iter().map(move |marker| (index, *marker))
            });
            let (owners, markers): (Vec<_>, Vec<_>) = all.unzip();
            (owners, AhoCorasick::new(markers).ok())
        });
        let hits = MARKERS.1.as_ref()?.find_overlapping_iter(line);
        let first = hits.filter_map(|hit| MARKERS.0.get(hit.pattern().as_usize())).min()?;
        Some(CLIENTS.get(*first)?.library)
    }
}
