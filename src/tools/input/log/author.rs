//! Decides whether the words of a line are certainly Kafka's, so that a shared report may quote them.
//!
//! This is stricter than `writers`: an application's line stays its own although it names a class or an error of Kafka.

use std::sync::LazyLock;

use regex::Regex;

use super::pattern::Position;
use super::writers::CONTEXTS;
use super::{Pattern, Program};

#[derive(Clone, Debug)]
pub enum Author {
    /// A broker, a client, or the Kafka module of a framework.
    Kafka,
    /// Anything else, with its logger if the layout shows one.
    Other(Option<Box<str>>),
}

/// The starts of the names of Kafka's loggers.
const PACKAGES: [&str; 14] = [
    "org.apache.kafka.",
    "o.apache.kafka.",
    "o.a.kafka.",
    "o.a.k.",
    "org.springframework.kafka.",
    "o.s.kafka.",
    "o.s.k.",
    "io.smallrye.reactive.messaging.kafka",
    "io.sma.rea.mes.kafka",
    "org.apa.kaf.",
    "kafkajs",
    "aiokafka",
    "kaas_",
    "state.change.logger",
];
/// What follows `kafka.` in the loggers of brokers and kafka-python. An application can have a package of that name too.
const MODULES: &str = "admin authorizer client cluster conn consumer controller coordinator log metrics net network producer \
    protocol raft request sasl security server utils zk zookeeper";
/// The ends of those that layouts shorten.
const CLASSES: [&str; 3] =
    ["ConsumerCoordinator", "AbstractCoordinator", "Container$ListenerConsumer"];

impl Author {
    /// `excerpt` is the part of `text` that a report would quote.
    pub(super) fn of(text: &str, excerpt: &str, pattern: &Pattern) -> Self {
        let has_context = |message: &str| CONTEXTS.iter().any(|own| message.starts_with(own));
        let is_whole_message = pattern.position != Position::Anywhere;
        // Applications pass the lines of other clients than Java's to their own loggers.
        let is_known = match pattern.program {
            Program::Kafka | Program::Kaas => true,
            Program::Java | Program::Other => false,
            _ => is_whole_message,
        };
        if is_known {
            return Self::Kafka;
        }
        match logger(text) {
            Some((name, _)) if is_of_kafka(name) => Self::Kafka,
            // An application can repeat a client's context before its own words. A bare class name does not tell whose it is.
            Some((name, message))
                if (is_whole_message || !name.contains('.'))
                    && (has_context(excerpt) || has_context(message)) =>
            {
                Self::Kafka
            }
            Some((name, _)) => Self::Other(Some(name.into())),
            None if is_whole_message || has_context(excerpt) || begins_as_kafka(excerpt) => {
                Self::Kafka
            }
            None => Self::Other(None),
        }
    }
}

fn is_of_kafka(logger: &str) -> bool {
    let module = logger.strip_prefix("kafka.").and_then(|rest| rest.split('.').next());
    PACKAGES.iter().any(|name| logger.starts_with(name))
        || logger.contains(".org.apache.kafka.")
        || MODULES.split(' ').any(|name| Some(name) == module)
        || CLASSES.iter().any(|name| logger.ends_with(name))
}

/// The logger and the text after it. A name counts only where no word of a message can stand.
fn logger(text: &str) -> Option<(&str, &str)> {
    static LAYOUTS: LazyLock<Option<Regex>> = LazyLock::new(|| {
        let level = r"\b(?:TRACE|DEBUG|INFO|WARN|WARNING|ERROR|SEVERE|CRITICAL|FATAL)";
        let thread = r"\]? +(?:[0-9]+ +--- +)?(?:\[[^\]\n]*\]:? +|- )*";
        let (dotted, humped) = (r"[\w$]+(?:\.[\w$]+)+", r"[A-Za-z][a-z]+(?:\$?[A-Z]+[a-z0-9]*)+");
        let class = r"[a-z]\w*(?:\.\w+)*\.[A-Z][\w$]*";
        let layouts = [
            format!(r"{level}{thread}({dotted}|{humped})(?::[0-9]+)? +(?:--?|:) "),
            format!(r"{level}{thread}({class}|{humped}): "),
            format!(r"{level} +\[({class})\] (?:\([^)\n]*\) )?"),
            format!(r"{level}:([\w.]+):"),
            format!(r" - ([\w.]+) - {level} - "),
            format!(r"({class}) +{level} "),
            format!(r" \(({class})(?::[0-9]+)?\)\s*$"),
            format!(r"\b(?:info|warn|fail|crit): ({dotted})\[[0-9]+\] +"),
            r#"(?:"(?:log\.)?logger(?:_name|Name)?": ?"| logger="?)([\w.$]+)"#.to_owned(),
        ];
        // Unicode's classes would make the automaton large.
        let all = layouts.join("|").replace(r"\w", "[0-9A-Za-z_]");
        Regex::new(&all.replace(r"\b", r"(?-u:\b)")).ok()
    });
    let found = LAYOUTS.as_ref()?.captures(text)?;
    let name = found.iter().skip(1).flatten().next()?.as_str();
    let message = text.get(found.get(0)?.end()..)?;
    (name.len() <= LOGGER_BYTES_MAX).then_some((name, message))
}

const LOGGER_BYTES_MAX: usize = 200;

/// Whether only times, levels and brackets precede an exception of the Java client or a client's own prefix.
fn begins_as_kafka(excerpt: &str) -> bool {
    static START: LazyLock<Option<Regex>> = LazyLock::new(|| {
        let layout = r"(?:[^a-z\[]|\[[^\] ]*\])*";
        let exception = r#"(?:Caused by: |Exception in thread "[^"]*" )?org\.apache\.kafka\.(?:clients|common)\."#;
        let contexts = CONTEXTS.map(regex::escape).join("|");
        Regex::new(&format!(r"^(?:%[0-7]\||{layout}(?:{exception}|{contexts}))")).ok()
    });
    START.as_ref().is_some_and(|start| start.is_match(excerpt))
}
