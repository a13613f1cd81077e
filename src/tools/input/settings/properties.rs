//! Finds the values in a `.properties` file with which Kafka's Java client does not start.
//!
//! Source: Apache Kafka 4.4.0, ConsumerConfig.java and ConfigDef.java; `java.util.Properties`.

use std::collections::BTreeMap;
use std::sync::LazyLock;

use orrery_model::base::sort::Sort;
use regex::Regex;

use self::Expected::{
    Addresses, Class, Classes, Fraction, Integer, Jaas, Name, Path, Plain, ResetPolicy, Word,
    WordInAnyCase,
};
use super::{BYTES_MAX, MENTIONS_MAX};

/// A value that Java refuses. The value itself is not held, as it may be a secret.
#[derive(Clone, Copy)]
pub struct RefusedValue {
    pub line: u64,
    pub key: &'static str,
    pub expected: Expected,
}

/// What a key accepts.
#[derive(Clone, Copy, strum::IntoStaticStr)]
#[strum(serialize_all = "kebab-case")]
pub enum Expected {
    /// From the first number to the second.
    Integer(i64, i64),
    Fraction(f64, f64),
    /// One of these, which commas separate.
    Word(&'static str),
    WordInAnyCase(&'static str),
    ResetPolicy,
    Class,
    Classes,
    Addresses,
    /// Login modules, each of which ends in a semicolon.
    Jaas,
    /// Any text without an invalid `\u`, which a path of Windows easily has.
    Path,
    /// Any text that is not empty.
    Name,
    /// The application or its framework converts the value, so only quotes, a comment and a semicolon are certainly wrong.
    Plain,
}

const INT_MAX: i64 = 0x7fff_ffff;

/// The keys of a consumer whose values Kafka checks, and the numbers among a broker's group settings.
#[rustfmt::skip]
const KEYS: &[(Expected, &str)] = &[
    (Integer(-INT_MAX - 1, INT_MAX), "session.timeout.ms heartbeat.interval.ms sasl.login.connect.timeout.ms sasl.login.read.timeout.ms \
        sasl.oauthbearer.clock.skew.seconds group.min.session.timeout.ms group.max.session.timeout.ms"),
    (Integer(-1, INT_MAX), "receive.buffer.bytes send.buffer.bytes"),
    (Integer(0, INT_MAX), "auto.commit.interval.ms default.api.timeout.ms request.timeout.ms fetch.max.bytes fetch.max.wait.ms \
        fetch.min.bytes max.partition.fetch.bytes"),
    (Integer(1, INT_MAX), "max.poll.interval.ms max.poll.records metrics.num.samples group.max.size offsets.retention.minutes \
        offsets.topic.num.partitions"),
    (Integer(i64::MIN, i64::MAX), "connections.max.idle.ms socket.connection.setup.timeout.ms socket.connection.setup.timeout.max.ms \
        sasl.kerberos.min.time.before.relogin sasl.login.retry.backoff.ms sasl.login.retry.backoff.max.ms \
        sasl.oauthbearer.jwks.endpoint.refresh.ms sasl.oauthbearer.jwks.endpoint.retry.backoff.ms sasl.oauthbearer.jwks.endpoint.retry.backoff.max.ms"),
    (Integer(0, i64::MAX), "bootstrap.resolve.timeout.ms metadata.max.age.ms metadata.recovery.rebootstrap.trigger.ms \
        metrics.sample.window.ms reconnect.backoff.ms reconnect.backoff.max.ms retry.backoff.ms retry.backoff.max.ms"),
    (Integer(0, 900), "sasl.login.refresh.min.period.seconds"),
    (Integer(0, 3_600), "sasl.login.refresh.buffer.seconds sasl.oauthbearer.assertion.claim.nbf.seconds"),
    (Integer(0, 86_400), "sasl.oauthbearer.assertion.claim.exp.seconds"),
    (Fraction(0.5, 1.0), "sasl.login.refresh.window.factor"),
    (Fraction(0.0, 0.25), "sasl.login.refresh.window.jitter"),
    (WordInAnyCase("true, false"), "enable.auto.commit allow.auto.create.topics check.crcs enable.metrics.push exclude.internal.topics \
        metadata.cluster.check.enable sasl.oauthbearer.allow.unverified.audience sasl.oauthbearer.allow.unverified.issuer \
        sasl.oauthbearer.assertion.claim.jti.include sasl.oauthbearer.header.urlencode"),
    (WordInAnyCase("classic, consumer"), "group.protocol"),
    (WordInAnyCase("PLAINTEXT, SSL, SASL_PLAINTEXT, SASL_SSL"), "security.protocol"),
    (WordInAnyCase("rebootstrap, none"), "metadata.recovery.strategy"),
    (WordInAnyCase("ES256, RS256"), "sasl.oauthbearer.assertion.algorithm"),
    (Word("read_committed, read_uncommitted"), "isolation.level"),
    (Word("use_all_dns_ips, resolve_canonical_bootstrap_servers_only"), "client.dns.lookup"),
    (Word("INFO, DEBUG, TRACE"), "metrics.recording.level"),
    (ResetPolicy, "auto.offset.reset"),
    (Class, "key.deserializer value.deserializer sasl.client.callback.handler.class sasl.login.callback.handler.class sasl.login.class \
        sasl.oauthbearer.jwt.retriever.class sasl.oauthbearer.jwt.validator.class ssl.engine.factory.class"),
    (Classes, "partition.assignment.strategy interceptor.classes metric.reporters"),
    (Addresses, "bootstrap.servers"),
    (Name, "group.instance.id"),
    (Jaas, "sasl.jaas.config"),
    (Path, "ssl.keystore.location ssl.truststore.location"),
    (Plain, "sasl.kerberos.ticket.renew.jitter sasl.kerberos.ticket.renew.window.factor"),
];

/// Spring Boot's own keys after `spring.kafka.consumer.`.
#[rustfmt::skip]
const SPRING_KEYS: &[(Expected, &str)] = &[
    (ResetPolicy, "auto-offset-reset"),
    (Integer(1, INT_MAX), "max-poll-records"),
    (Plain, "heartbeat-interval max-poll-interval auto-commit-interval enable-auto-commit fetch-max-wait fetch-min-size isolation-level \
        key-deserializer value-deserializer"),
];

/// Only librdkafka has these keys. It has other values than Java, such as `smallest` and `range`.
const LIBRDKAFKA_KEYS: [&str; 6] = [
    "sasl.mechanisms",
    "sasl.username",
    "ssl.ca.location",
    "enable.auto.offset.store",
    "enable.partition.eof",
    "queued.min.messages",
];

/// The refused values of a file, by line. A file with another name may have another syntax, and has none.
pub fn refused_values(text: &str, name: &str) -> Vec<RefusedValue> {
    if !is_properties(name) || text.len() > BYTES_MAX {
        return Vec::new();
    }
    let entries = entries(text.trim_start_matches('\u{feff}'));
    let has = |name: &str| entries.keys().any(|(_, key)| key == name);
    if LIBRDKAFKA_KEYS.into_iter().any(has) {
        return Vec::new();
    }
    let has_application = has("application.id");
    let refused = entries.iter().filter_map(|((_, written), (line, value))| {
        let (key, expected) = definition(written)?;
        let is_escaped_well = value.is_some();
        let value = value.as_deref().unwrap_or_default();
        let value = value.trim_matches(|ch| ch <= ' ');
        // Kafka Streams has a protocol of its own.
        let is_of_streams = (has_application || written.contains("streams."))
            && key == "group.protocol"
            && value.eq_ignore_ascii_case("streams");
        let line = *line;
        let is_accepted = is_of_streams || is_placeholder(value) || expected.accepts(value);
        (!(is_escaped_well && is_accepted)).then_some(RefusedValue { line, key, expected })
    });
    let mut refused = Vec::from_iter(refused);
    refused.order_by_key(|value| value.line);
    refused.truncate(MENTIONS_MAX);
    refused
}

/// The last line and value of each key, by Spring Boot's document. A value with an invalid escape is `None`.
fn entries(text: &str) -> BTreeMap<(u32, String), (u64, Option<String>)> {
    const BLANKS: [char; 3] = [' ', '\t', '\u{c}'];
    let text = text.replace("\r\n", "\n");
    let mut lines = (1..).zip(text.split(['\n', '\r']).map(|line| line.trim_start_matches(BLANKS)));
    let (mut entries, mut document) = (BTreeMap::new(), 0);
    while let Some((number, line)) = lines.next() {
        if line.starts_with(['#', '!']) {
            document += u32::from(line == "#---");
            continue;
        }
        let (mut joined, mut last) = (line.to_owned(), line);
        while (last.len() - last.trim_end_matches('\\').len()) % 2 == 1 {
            joined.pop();
            last = lines.next().map_or("", |(_, next)| next);
            joined.push_str(last);
        }
        let end = joined.find(|ch| ch == '=' || ch == ':' || BLANKS.contains(&ch));
        let (key, rest) = joined.split_at(end.unwrap_or(joined.len()));
        let rest = rest.trim_start_matches(BLANKS);
        let value = rest.strip_prefix(['=', ':']).unwrap_or(rest);
        // Spring Boot also takes a key in brackets.
        let key = key.replace(".[", ".").replace('[', ".").replace(']', "");
        entries.insert((document, key), (number, unescaped(value)));
    }
    entries
}

/// The value that Java reads, or `None` if it has an invalid `\u`. Two such escapes can be one character.
pub(super) fn unescaped(value: &str) -> Option<String> {
    let (mut plain, mut units) = (Vec::new(), value.encode_utf16());
    while let Some(unit) = units.next() {
        if unit != u16::from(b'\\') {
            plain.push(unit);
            continue;
        }
        let Some(escaped) = units.next() else { break };
        plain.push(match u8::try_from(escaped) {
            Ok(b't' | b'n' | b'r' | b'f') => b' '.into(),
            Ok(b'u') => (0..4).try_fold(0, |code, _| {
                let digit = char::from_u32(units.next()?.into())?.to_digit(16)?;
                Some(code * 16 + u16::try_from(digit).ok()?)
            })?,
            _ => escaped,
        });
    }
    Some(String::from_utf16_lossy(&plain))
}

/// Whether the name is that of a `.properties` file.
pub(super) fn is_properties(name: &str) -> bool {
    name.to_ascii_lowercase().contains(".properties")
}

/// The known key that a written one ends in, and what it accepts there.
fn definition(written: &str) -> Option<(&'static str, Expected)> {
    /// The prefixes after which Connect, Streams, Spring, Quarkus and Micronaut pass a value on as it is.
    static PASSED_ON: LazyLock<Option<Regex>> = LazyLock::new(|| {
        let spring = r"spring\.kafka\.(?:consumer\.|streams\.)?properties|spring\.cloud\.stream\..*\.(?:configuration|consumer-properties)";
        let others = r"consumer(?:\.override)?|main\.consumer|kafka|kafka\.consumers\.[^.]+|mp\.messaging\.incoming\.[^.]+";
        Regex::new(&format!(r"^(?:%[^.]+\.)?(?:(?:{spring}|{others})\.)?$")).ok()
    });
    let (table, written) = match written.strip_prefix("spring.kafka.consumer.") {
        Some(own) if !own.starts_with("properties.") => (SPRING_KEYS, own),
        _ => (KEYS, written),
    };
    let keys =
        table.iter().flat_map(|(expected, keys)| keys.split(' ').map(move |key| (key, *expected)));
    let found =
        keys.filter_map(|(key, expected)| Some((written.strip_suffix(key)?, key, expected)));
    let (prefix, key, expected) = found.min_by_key(|(prefix, ..)| prefix.len())?;
    if PASSED_ON.as_ref()?.is_match(prefix) {
        return Some((key, expected));
    }
    let has = |words: &[&str]| prefix.split('.').any(|word| words.contains(&word));
    let converted = if matches!(expected, Jaas | Path) { expected } else { Plain };
    (has(&["kafka", "consumer"]) && !has(&["producer", "admin"])).then_some((key, converted))
}

/// Whether a tool replaces the value before Kafka reads it.
fn is_placeholder(value: &str) -> bool {
    value.starts_with(['$', '@', '<', '%', '{'])
        || ["${", "{{", "#{"].iter().any(|mark| value.contains(mark))
}

impl Expected {
    fn accepts(self, value: &str) -> bool {
        let mut items = value.split(',').map(str::trim);
        match self {
            Integer(min, max) => {
                value.parse::<i64>().is_ok_and(|number| (min..=max).contains(&number))
            }
            Fraction(min, max) => {
                let number = value.strip_suffix(['d', 'D', 'f', 'F']).unwrap_or(value);
                number.parse::<f64>().is_ok_and(|number| (min..=max).contains(&number))
            }
            Word(words) => words.split(", ").any(|word| word == value),
            WordInAnyCase(words) => words.split(", ").any(|word| word.eq_ignore_ascii_case(value)),
            ResetPolicy => is_reset_policy(value),
            Class => is_class(value),
            Classes => value.is_empty() || items.all(is_class),
            Addresses => items.all(|address| {
                let parts = address.rsplit_once(':');
                parts.is_some_and(|(host, port)| {
                    port.parse::<u16>().is_ok() && Plain.accepts(host) && !host.contains(' ')
                })
            }),
            Jaas => value.is_empty() || value.contains(';'),
            Path => true,
            Name => !value.is_empty(),
            Plain => !value.contains(['#', '"', '\'', ';']),
        }
    }
}

fn is_reset_policy(value: &str) -> bool {
    static POLICY: LazyLock<Option<Regex>> = LazyLock::new(|| {
        let duration =
            r"\+?P(?:[0-9]+D)?(?:T(?:[0-9]+H)?(?:[0-9]+M)?(?:[0-9]+(?:[.,][0-9]{0,9})?S)?)?";
        Regex::new(&format!("^(?:earliest|latest|none|by_duration:(?i-u:{duration}))$")).ok()
    });
    !value.ends_with(['P', 'p', 'T'])
        && POLICY.as_ref().is_some_and(|policy| policy.is_match(value))
}

/// Whether it is the name of a class with its package.
fn is_class(name: &str) -> bool {
    let is_identifier = |part: &str| {
        !part.is_empty() && part.chars().all(|ch| ch.is_alphanumeric() || "_$".contains(ch))
    };
    name.contains('.') && name.split('.').all(is_identifier)
}
