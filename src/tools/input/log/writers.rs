//! Tells the lines of Kafka's clients and group coordinators from those of the application.
//!
//! A thread's name does not count, because the application logs on the client's threads too.

use std::borrow::Cow;
use std::sync::LazyLock;

use regex::Regex;

use super::Level;
use super::level::sets_a_logger;
use super::wrapped::begins_record;

/// Logging contexts and prefixes that nothing else writes.
pub(super) const CONTEXTS: [&str; 21] = [
    "[Consumer client",
    "[Consumer instance",
    "[Consumer groupId",
    "[Producer client",
    "[AdminClient client",
    "[Worker clientId",
    "WorkerSinkTask{",
    "stream-thread [",
    "stream-client [",
    "SRMSG18",
    "[thrd:",
    "#consumer-",
    "[Sarama]",
    "[sarama]",
    "client/metadata ",
    "client/coordinator ",
    "consumer/broker/",
    "kafka reader",
    "[GroupCoordinator",
    "[GroupMetadataManager",
    "[GroupId",
];

/// The names of loggers, which settings and stack traces have too.
const LOGGERS: [&str; 35] = [
    "apache.kafka.clients.",
    "apache.kafka.common.network.",
    "apache.kafka.common.security.",
    "apache.kafka.streams.",
    "apache.kafka.coordinator.group",
    "o.a.k.c.",
    "o.a.k.s.",
    "o.a.k.clients.",
    "o.a.kafka.clients.",
    "ConsumerCoordinator",
    "AbstractCoordinator",
    " NetworkClient",
    " Fetcher:",
    " Fetcher - ",
    "connect.runtime.WorkerSinkTask",
    "springframework.kafka.listener.",
    "o.s.k.l.",
    "KafkaMessageListenerContainer",
    "kafkajs",
    "[ServerKafka]",
    "kgo-",
    "\tkgo\t",
    "; group: ",
    "aiokafka",
    "kafka.coordinator",
    " kafka.consumer.",
    ":kafka.consumer.",
    "kafka.conn:",
    "kafka.conn ",
    "kafka.client:",
    "kafka.client ",
    "kafka.cluster:",
    "kafka.net.",
    "<BrokerConnection ",
    "kaas_coordinator",
];

/// Every line of a client or a coordinator has one of these.
pub(super) fn anchors() -> impl Iterator<Item = &'static str> {
    CONTEXTS.into_iter().chain(LOGGERS)
}

pub(super) const ANCHOR_COUNT: usize = CONTEXTS.len() + LOGGERS.len();

/// Whether a client or a coordinator wrote a line, given the indexes of the [`anchors`] that it has.
pub(super) fn is_of_kafka(
    text: &str,
    mut found: impl Iterator<Item = usize>,
    level: Option<Level>,
) -> bool {
    let is_logger = |name: &&str| {
        let before = text.split_once(name).map_or(text, |(before, _)| before);
        let is_quoted =
            [" = ", "\tat ", "  at ", "<logger", "<Logger", "-packages/", "node_modules/"];
        // A layout that ends in the logger puts it after the last line of a message.
        let is_last_line = level.is_none() && before.ends_with("(org.");
        !is_last_line && !is_quoted.iter().any(|mark| before.contains(mark))
    };
    let is_record = || (level.is_some() || begins_record(text.as_bytes())) && !sets_a_logger(text);
    found.any(|index| match index.checked_sub(CONTEXTS.len()) {
        Some(index) => LOGGERS.get(index).is_some_and(is_logger) && is_record(),
        None => true,
    })
}

/// The line without the names of threads.
pub(super) fn without_threads(text: &str) -> Cow<'_, str> {
    static THREAD: LazyLock<Option<Regex>> = LazyLock::new(|| {
        let field = r#""[Tt]hread[A-Za-z_]*": ?(?:\{"name": ?)?"[^"]*"| thread=[^ ]+"#;
        let name = r"[0-9A-Za-z_.$#-]*(?:ntainer#|[Tt]hread-|-[CL]-[0-9]|heartbeat-thread|network-thread)[0-9A-Za-z_.$#-]*";
        Regex::new(&format!("{field}|{name}")).ok()
    });
    THREAD.as_ref().map_or(text.into(), |thread| thread.replace_all(text, ""))
}

/// Whether a record has the word Kafka after its level, other than within the name of an application's package.
pub(super) fn mentions_kafka(record: &str) -> bool {
    let text = Level::find(record).map_or(record, |(_, rest)| rest);
    let text = without_threads(text).to_ascii_lowercase();
    text.match_indices("kafka").any(|(at, _)| {
        let before = text.get(..at).unwrap_or_default();
        let word = before.rsplit([' ', '"', '[', '(', ':']).next();
        word.is_none_or(|word| !word.contains('.') || word.ends_with("apache."))
    })
}

/// Whether the application's logger or words are about consuming. A thread's name does not count, nor does a broker's line.
pub(super) fn mentions_consuming(record: &str) -> bool {
    static WORDS: LazyLock<Option<Regex>> = LazyLock::new(|| {
        let terms = "consum|listener|offset|partition|topic|poll|rebalanc|deseriali|dead.?letter";
        let work = "(?:process|handl|decod|pars|commit|read|fetch)[a-z]* (?:the |a )?(?:message|record|event|batch)";
        Regex::new(&format!("{terms}|{work}|(?:message|record) (?:process|handl)")).ok()
    });
    let text = without_threads(record).to_ascii_lowercase();
    !is_of_broker(record) && WORDS.as_ref().is_some_and(|words| words.is_match(&text))
}

/// Whether a line has a logger of kaas, or of a Kafka broker's other work.
pub(super) fn is_of_broker(record: &str) -> bool {
    has_broker_logger(record) || ["kaas_", "kaas::"].iter().any(|logger| record.contains(logger))
}

/// Whether a line has the logger of a part of a broker other than the group coordinator.
pub(super) fn has_broker_logger(text: &str) -> bool {
    let packages = [
        "server.",
        "log.",
        "storage.",
        "cluster.",
        "network.",
        "controller.",
        "raft.",
        "metadata.",
        "image.",
    ];
    let mut rests = text.split("kafka.").skip(1);
    text.contains("state.change.logger")
        || rests.any(|rest| packages.iter().any(|package| rest.starts_with(package)))
}

/// Whether the line of a Java client has no message: its banner starts with a line break, and
/// java.util.logging writes the time, the class and the method on a line of their own.
pub(super) fn has_no_message(text: &str) -> bool {
    let context = text.split_once("[Consumer ").and_then(|(_, rest)| rest.split_once(']'));
    let header = text.split_once("M org.apache.kafka.");
    context.is_some_and(|(_, message)| message.trim_matches([' ', '"', '\n']).is_empty())
        || header.is_some_and(|(time, source)| {
            time.ends_with(['A', 'P']) && source.split_whitespace().count() <= 2
        })
}
