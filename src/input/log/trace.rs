//! Finds stack traces of Kafka's libraries and of the frameworks around them.

/// Every line that [`Traces::follow`] needs has one of these, or of [`FRAMES`].
const CLASS_ENDINGS: [&str; 2] = ["Exception", "Error"];
const FRAMES: [&str; 3] = [
    "at org.apache.kafka.",
    "//org.apache.kafka.",
    "at org.springframework.kafka.",
];
/// Parts of the names of exceptions that a working client logs when it reconnects, joins or stops.
const ROUTINE: [&str; 10] = [
    "errors.DisconnectException",
    "errors.InterruptException",
    "errors.MemberIdRequiredException",
    "errors.WakeupException",
    "java.io.EOFException",
    "java.io.IOException",
    "java.lang.InterruptedException",
    "java.net.",
    "java.nio.channels.",
    "javax.management.InstanceAlreadyExistsException",
];

pub(super) fn anchors() -> impl Iterator<Item = &'static str> {
    CLASS_ENDINGS.into_iter().chain(FRAMES)
}

/// The latest exception of a file, to which the following frames belong.
#[derive(Default)]
pub(super) struct Traces {
    line: Option<u64>,
    is_routine: bool,
}

impl Traces {
    /// Returns the line of the exception if this line shows that Kafka's code failed. `is_known`
    /// says that a pattern covers the line, so that the rules judge an exception that it names.
    pub fn follow(&mut self, text: &str, line: u64, is_known: bool) -> Option<u64> {
        let has = |parts: &[&str]| parts.iter().any(|part| text.contains(part));
        let classes: Vec<_> = exceptions(text).collect();
        if !classes.is_empty() {
            let is_uncaught = has(&["Exception in thread "]);
            let is_routine = |class: &&str| ROUTINE.iter().any(|part| class.contains(part));
            self.line = Some(line);
            self.is_routine = !is_uncaught && classes.iter().all(is_routine);
            // Kafka's ApiException and its subclasses have no frames.
            let is_kafka = |class: &&&str| class.contains("kafka.") || class.contains("Kafka");
            let is_handled = is_known || is_below_warning(text);
            let mut own = classes.iter().filter(is_kafka);
            if own.any(|class| is_uncaught || !(is_handled || is_routine(class))) {
                return self.line;
            }
        }
        (!self.is_routine && has(&FRAMES)).then(|| self.line.unwrap_or(line))
    }
}

/// Whether the line's first level is one at which clients log what they have handled. A name such as
/// `USER_INFO` is no level.
fn is_below_warning(text: &str) -> bool {
    text.split(|ch: char| !(ch.is_ascii_alphanumeric() || matches!(ch, '_' | '-')))
        .find_map(|word| match word {
            "TRACE" | "DEBUG" | "INFO" => Some(true),
            "WARN" | "WARNING" | "ERROR" | "FATAL" => Some(false),
            _ => None,
        })
        .unwrap_or(false)
}

/// The exception classes in a line, which in a JSON log holds a whole trace with its causes. A method
/// in a frame stays joined to its source file.
fn exceptions(text: &str) -> impl Iterator<Item = &str> {
    text.split(|ch: char| !(ch.is_ascii_alphanumeric() || matches!(ch, '.' | '_' | '$' | '(')))
        .map(|word| word.trim_end_matches('.'))
        .filter(|word| CLASS_ENDINGS.iter().any(|end| word.ends_with(end)))
        .filter(|word| word.contains('.') || word.starts_with("Kafka"))
}
