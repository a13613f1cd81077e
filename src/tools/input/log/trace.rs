//! Finds stack traces of Kafka's libraries and of the frameworks around them.

use super::{Level, kafka_errors};

/// Every line that [`Traces::follow`] needs has one of these, or of [`FRAMES`].
const CLASS_ENDINGS: [&str; 3] = ["Exception", "Error", "Traceback"];
/// Frames of the clients, and of the connectors of frameworks.
const FRAMES: [&str; 30] = [
    "at org.apache.kafka.",
    "//org.apache.kafka.",
    "at org.springframework.kafka.",
    "at org.springframework.integration.kafka.",
    "at org.springframework.cloud.stream.binder.kafka.",
    "at org.apache.flink.connector.kafka.",
    "at org.apache.flink.streaming.connectors.kafka.",
    "at org.apache.spark.sql.kafka010.",
    "at org.apache.spark.streaming.kafka010.",
    "at org.apache.beam.sdk.io.kafka.",
    "at org.apache.camel.component.kafka.",
    "at org.apache.druid.indexing.kafka.",
    "at org.apache.storm.kafka.spout.",
    "at io.smallrye.reactive.messaging.kafka.",
    "at io.micronaut.configuration.kafka.",
    "at io.vertx.kafka.",
    "at io.confluent.",
    "at reactor.kafka.",
    "at akka.kafka.",
    "at org.apache.pekko.kafka.",
    "at fs2.kafka.",
    "at zio.kafka.",
    "at Confluent.Kafka.",
    "node_modules/kafkajs/",
    "node_modules/node-rdkafka/",
    "confluentinc/kafka-javascript/",
    "-packages/kafka/",
    "-packages/aiokafka/",
    "-packages/confluent_kafka/",
    "-packages/faust/",
];
/// Parts of the names of exceptions that a working client logs when it reconnects, joins or stops.
const ROUTINE: [&str; 7] = [
    "errors.DisconnectException",
    "errors.InterruptException",
    "errors.LockException",
    "errors.MemberIdRequiredException",
    "errors.WakeupException",
    "java.lang.InterruptedException",
    "javax.management.InstanceAlreadyExistsException",
];
/// These are routine too, unless the application logs them as its own trouble.
const INPUT_OUTPUT: [&str; 4] =
    ["java.io.EOFException", "java.io.IOException", "java.net.", "java.nio.channels."];

pub(super) fn anchors() -> impl Iterator<Item = &'static str> {
    CLASS_ENDINGS.into_iter().chain(FRAMES)
}

/// The latest exception of a file, to which the following frames belong.
#[derive(Default)]
pub(super) struct Traces {
    /// Its line number and text, until it has been reported.
    pending: Option<(u64, String)>,
    /// Whether its frames say nothing new: it is routine, known or already reported.
    is_settled: bool,
    /// Whether a Python traceback has begun that no logger wrote.
    is_uncaught: bool,
}

impl Traces {
    /// Returns the line number and text of the exception if this line shows that Kafka's code failed.
    /// `is_handled` says that the rules judge the line, or that the client only mentions the exception.
    /// `level` is that of its record, and `is_by_application` says that this is a warning or an error that no client wrote.
    pub fn follow(
        &mut self,
        text: &str,
        line: u64,
        is_handled: bool,
        level: Option<Level>,
        is_by_application: bool,
    ) -> Option<(u64, String)> {
        let has = |parts: &[&str]| parts.iter().any(|part| text.contains(part));
        let mut classes: Vec<_> = exceptions(text).collect();
        let printed = leading_class(text).filter(|_| Level::find(text).is_none());
        let is_whole_trace = has(&["\n\tat ", "\n    at ", "\n   at "]);
        classes.extend(printed);
        let (is_logged, mut has_failed) = (level > Some(Level::Info), false);
        // Python prints the frames before the exception.
        if text.contains("Traceback (") {
            (self.pending, self.is_settled, self.is_uncaught) = (None, false, !is_logged);
        } else if !text.starts_with(' ') && std::mem::take(&mut self.is_uncaught) && !is_logged {
            self.is_settled = true;
            return Some((line, text.to_owned()));
        }
        if !classes.is_empty() {
            let is_uncaught = has(&["Exception in thread "]);
            let is_closing = has(&["could not be completed before the consumer closed"]);
            let is_routine = |class: &&str| {
                let is_in = |parts: &[&str]| parts.iter().any(|part| class.contains(part));
                is_closing || is_in(&ROUTINE) || !is_by_application && is_in(&INPUT_OUTPUT)
            };
            self.pending = Some((line, text.to_owned()));
            self.is_settled = !is_uncaught && classes.iter().all(is_routine);
            // Kafka's ApiException and its subclasses have no frames.
            let is_kafka = |class: &&&str| {
                class.contains("kafka.") || class.contains("Kafka") || is_kafkas_own(class)
            };
            let mut own = classes.iter().filter(is_kafka);
            // The thread that has ended may be the one that polls.
            has_failed = is_uncaught || own.any(|class| !(is_handled || is_routine(class)));
            // So may the code that logs an exception as an error, or prints it without a logger.
            let is_severe = !is_logged || is_by_application && level > Some(Level::Warning);
            has_failed |= (printed.is_some() || is_whole_trace)
                && is_severe
                && !(is_handled || self.is_settled);
        }
        if !has_failed && (self.is_settled || !has(&FRAMES)) {
            return None;
        }
        self.is_settled = true;
        Some(self.pending.take().unwrap_or_else(|| (line, text.to_owned())))
    }

    /// Takes note that the latest line has become an event.
    pub const fn settle(&mut self) {
        self.is_settled = true;
    }
}

/// Whether a line has an exception with its message.
pub(super) fn starts_trace(text: &str) -> bool {
    ["Exception: ", "Error: "].iter().any(|end| text.contains(end))
}

/// Whether a line of a stack trace begins an exception or its cause.
pub(super) fn starts_exception(text: &str) -> bool {
    leading_class(text.strip_prefix("Caused by: ").unwrap_or(text)).is_some()
}

/// The exception class with which a line begins, also without a package or after a collector's prefix.
fn leading_class(text: &str) -> Option<&str> {
    let mut words = text.split_once(": ").map_or(text, |(start, _)| start).split_whitespace();
    let class = words.next_back()?;
    let is_name = class.chars().all(|mark| mark.is_ascii_alphanumeric() || "._$".contains(mark));
    let is_first = words.all(|word| !word.chars().all(char::is_alphabetic));
    (is_name && is_first && (class.ends_with("Exception") || class.ends_with("Error")))
        .then_some(class)
}

/// The exception classes in a line, which in a JSON log holds a whole trace with its causes. A method
/// in a frame stays joined to its source file.
fn exceptions(text: &str) -> impl Iterator<Item = &str> {
    text.split(|ch: char| !(ch.is_ascii_alphanumeric() || matches!(ch, '.' | '_' | '$' | '(')))
        .map(|word| word.trim_end_matches('.'))
        // Python writes an exception as a call.
        .map(|word| word.strip_suffix('(').filter(|name| !name.contains('.')).unwrap_or(word))
        .filter(|word| CLASS_ENDINGS.iter().any(|end| word.ends_with(end)))
        .filter(|word| word.contains('.') || word.starts_with("Kafka") || is_kafkas_own(word))
}

/// Whether a class name without a package can only be that of one of Kafka's errors.
fn is_kafkas_own(class: &str) -> bool {
    let subjects = [
        "Topic",
        "Offset",
        "Record",
        "Replica",
        "Broker",
        "Cluster",
        "Producer",
        "Partition",
        "Sasl",
    ];
    let mut wordings = kafka_errors().iter().flat_map(|error| &error.wordings);
    subjects.iter().any(|subject| class.contains(subject))
        && wordings.any(|(_, wording)| wording.strip_prefix("errors.") == Some(class))
}
