//! Recognizes a setting in any spelling, and reads its value.

use strum::IntoEnumIterator as _;

use super::place::Place;
use super::{Setting, UnresolvedReason};
use crate::log::VALUE_BYTES_MAX;
use orrery_model::base::duration;

/// A key that matters.
#[derive(Clone)]
pub(super) struct Mention {
    pub place: Place,
    pub fact: Fact,
    pub line: u64,
    pub document: u32,
    /// Whether a later line with the same key replaces it, as in a `.properties` file.
    pub last_wins: bool,
}

/// What a key says.
#[derive(Clone, PartialEq, Eq)]
pub(super) enum Fact {
    /// A setting has a value, a doubt, or both.
    Value(Setting, Option<String>, Option<UnresolvedReason>),
    /// A consumer exists here, even if it sets nothing.
    Consumer,
    /// The keys here are those of a Kafka Connect worker.
    Worker,
    /// The keys here are those of a connector.
    Connector,
    /// Further settings come from another file.
    Include,
    /// What is deployed here runs several times.
    Replicated,
    /// The document applies only under this profile.
    Profile(String),
}

/// The ends of the other keys that matter, without separators.
const MARKERS: [&str; 12] = [
    "offsetstoragetopic",
    "connectorclass",
    "snapshotmode",
    "envfrom",
    "envfile",
    "configimport",
    "onprofile",
    "profiles",
    "connector",
    "kind",
    "replicas",
    "replicacount",
];

/// What an application's own key for a time may end in, in place of `ms`, with the milliseconds of each.
const UNITS: [(&str, u32); 3] = [
    ("millis milliseconds millisecond millisec msec msecs inms", 1),
    ("seconds second secs sec s", 1_000),
    ("minutes mins", 60_000),
];

impl Mention {
    /// `value` is `None` if it comes from elsewhere.
    pub fn parse(path: &[String], key: &str, value: Option<&str>) -> Option<Self> {
        let last = key.trim_end_matches(|ch: char| !ch.is_alphanumeric()).to_lowercase();
        let endings = "ms id timeout interval protocol protocols strategy size minutes partitions config group \
                       topic class mode from file import profile profiles connector kind replicas count";
        let units = UNITS.iter().flat_map(|(names, _)| names.split(' '));
        let mut endings = endings.split(' ').chain(units);
        endings.find(|end| last.ends_with(end))?;
        let (profile, key) = match key.trim_matches(['"', '\'']).strip_prefix('%') {
            Some(rest) => rest.split_once('.')?,
            None => ("", key),
        };
        let in_path = path.iter().find_map(|part| part.strip_prefix('%'));
        let parts = path.iter().map(String::as_str).filter(|part| !part.starts_with('%'));
        let words: Vec<_> = parts.chain([key]).flat_map(words).collect();
        let (mut place, fact) =
            setting(&words, value).or_else(|| marker(&words, value.unwrap_or_default().trim()))?;
        in_path.unwrap_or(profile).clone_into(&mut place.profile);
        Some(Self { place, fact, line: 0, document: 0, last_wins: false })
    }
}

fn setting(words: &[String], text: Option<&str>) -> Option<(Place, Fact)> {
    // As in Java's constants.
    let words = strip_end(words, "config").unwrap_or(words);
    let checked = Setting::iter().filter(|key| *key != Setting::MaxPollRecords);
    let found = checked.rev().find_map(|setting| {
        let name = setting.key().replace('.', "");
        if let Some(prefix) = strip_end(words, &name) {
            return Some((setting, prefix, Some(Unit::InKey)));
        }
        let (words, unit) = strip_unit(words);
        Some((setting, strip_end(words, name.strip_suffix("ms")?)?, unit))
    });
    let Some((setting, prefix, unit)) = found else {
        let place = Place::of_binding(strip_end(words, "group")?)?;
        return Some((place, value(Setting::Group, text, Unit::InKey)?));
    };
    let place = Place::of(prefix, setting, unit.is_some())?;
    let unit = unit.unwrap_or(match place.is_typed {
        true => Unit::Optional,
        false => Unit::Unknown,
    });
    // A framework passes on only the spelling that Kafka knows.
    let is_misspelt = matches!(unit, Unit::Named(_)) && !place.role.is_empty();
    let fact = match place.is_bound && !is_misspelt || setting.is_id() {
        true => value(setting, text, unit)?,
        false => Fact::Value(setting, None, Some(UnresolvedReason::Unbound)),
    };
    // `session.timeout` is also a key of web servers.
    (unit == Unit::InKey || place.is_kafka).then_some((place, fact))
}

/// The words before one of [`UNITS`], as in `session timeout in seconds`.
fn strip_unit(words: &[String]) -> (&[String], Option<Unit>) {
    let found = UNITS.iter().find_map(|(names, scale)| {
        let rest = names.split(' ').find_map(|name| strip_end(words, name))?;
        let rest = strip_end(rest, "in").unwrap_or(rest);
        Some((rest, Some(Unit::Named(*scale))))
    });
    found.unwrap_or((words, None))
}

fn marker(words: &[String], value: &str) -> Option<(Place, Fact)> {
    let (name, prefix) =
        MARKERS.into_iter().find_map(|name| Some((name, strip_end(words, name)?)))?;
    let is_spring = prefix.iter().any(|word| word == "spring");
    let fact = match (name, value) {
        ("offsetstoragetopic", _) | ("kind", "KafkaConnect" | "KafkaMirrorMaker2") => Fact::Worker,
        ("connectorclass" | "snapshotmode", _) | ("kind", "KafkaConnector") => Fact::Connector,
        ("envfrom" | "envfile", _) => Fact::Include,
        ("configimport", _) if is_spring => {
            return Some((Place::around(prefix.split_last()?.1), Fact::Include));
        }
        ("onprofile" | "profiles", profile) if is_spring && !profile.is_empty() => {
            Fact::Profile(profile.to_owned())
        }
        ("replicas" | "replicacount", _) => {
            let owner = match name {
                "replicas" => strip_end(prefix, "spec").or(strip_end(prefix, "deploy"))?,
                // A chart can include one for the brokers.
                _ => Some(prefix).filter(|words| !words.iter().any(|word| word == "kafka"))?,
            };
            let count: u32 = value.parse().ok()?;
            return (count > 1).then(|| (Place::around(owner), Fact::Replicated));
        }
        ("connector", "smallrye-kafka") => {
            return Some((Place::of(prefix, Setting::Group, true)?, Fact::Consumer));
        }
        _ => return None,
    };
    Some((Place::around(prefix), fact))
}

/// Where the unit of a time is given.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Unit {
    /// In the key, as Kafka spells it.
    InKey,
    /// In the key, as one of [`UNITS`] with this many milliseconds.
    Named(u32),
    /// In the value, or else it is milliseconds.
    Optional,
    /// In the value, or nowhere.
    Unknown,
}

/// `None` if the key is not set.
fn value(setting: Setting, text: Option<&str>, unit: Unit) -> Option<Fact> {
    let unresolved =
        |reason| (!setting.is_id()).then_some(Fact::Value(setting, None, Some(reason)));
    let Some(text) = text.map(|text| text.trim().trim_start_matches(['"', '\''])) else {
        return unresolved(UnresolvedReason::Placeholder);
    };
    // Each replica has its own value of a variable for the instance id.
    let (text, reason) = match fallback(text).filter(|_| setting != Setting::Instance) {
        Some(text) => (text, (!setting.is_id()).then_some(UnresolvedReason::Fallback)),
        None => (text, None),
    };
    let value = setting.value(text);
    let is_variable = value.contains(['$', '{']) || value.starts_with(['@', '<', '%']);
    if is_variable || reason.is_some() && value.is_empty() {
        return unresolved(UnresolvedReason::Placeholder);
    }
    if !setting.is_whole(text) {
        return unresolved(UnresolvedReason::Expression);
    }
    if matches!(value.as_str(), "null" | "~")
        || value.len() > VALUE_BYTES_MAX
        || value.is_empty() && !setting.is_number()
    {
        return None;
    }
    if !setting.is_number() {
        return Some(Fact::Value(setting, Some(value), reason));
    }
    let number = match (value.parse::<u32>(), unit) {
        (Ok(..1_000), Unit::Unknown) => return unresolved(UnresolvedReason::Unit),
        (Ok(number), Unit::Named(scale)) => number.checked_mul(scale),
        (Ok(number), _) => Some(number),
        (Err(_), Unit::InKey | Unit::Named(_)) => None,
        (Err(_), _) => duration(&value),
    };
    // What is no number is not held, as it may be a secret.
    Some(Fact::Value(
        setting,
        Some(number.map_or_else(String::new, |number| number.to_string())),
        reason,
    ))
}

/// The text after the colon of `${NAME:value}` or `${NAME:-value}`, at any depth.
fn fallback(text: &str) -> Option<&str> {
    let mut rest = text;
    while let Some(inside) = rest.strip_prefix("${") {
        let (name, value) = inside.split_once(':')?;
        // Kafka's config providers have the form `${provider:key}`.
        if name.contains('}')
            || ["env", "file", "directory", "secrets", "configmaps", "vault"].contains(&name)
        {
            return None;
        }
        rest = value.trim_start_matches('-');
    }
    let is_whole = text.split([' ', '"', '\'']).next().is_some_and(|word| word.ends_with('}'));
    (rest.len() < text.len() && is_whole).then_some(rest)
}

/// A duration such as `20s` or `PT20S`, in milliseconds.
fn duration(text: &str) -> Option<u32> {
    let text = text.to_lowercase();
    // Frameworks differ on `1.5s` and `5 min`, so those stay unresolved.
    let is_plain = !text.contains(['.', ' ']) && !text.ends_with("min");
    let ms = duration::parse(text.trim_start_matches("pt")).filter(|_| is_plain)?;
    ms.try_into().ok()
}

/// The words of a key in lower case, split at punctuation and between the humps of camel case.
fn words(key: &str) -> Vec<String> {
    if key.starts_with('#') {
        return vec![key.to_owned()];
    }
    let (mut words, mut previous) = (Vec::<String>::new(), '.');
    for ch in key.chars() {
        let starts_word =
            !previous.is_alphanumeric() || previous.is_lowercase() && ch.is_uppercase();
        previous = ch;
        match words.last_mut() {
            _ if !ch.is_alphanumeric() => {}
            Some(word) if !starts_word => word.push(ch.to_ascii_lowercase()),
            _ => words.push(ch.to_ascii_lowercase().into()),
        }
    }
    words
}

/// The words before those that spell `name` at the end.
fn strip_end<'w>(mut words: &'w [String], mut name: &str) -> Option<&'w [String]> {
    while !name.is_empty() {
        let (last, before) = words.split_last()?;
        (words, name) = (before, name.strip_suffix(last.as_str())?);
    }
    Some(words)
}

/// A quick test that most text fails.
pub(super) fn may_have_setting(text: &str) -> bool {
    let parts = ["session", "heartbeat", "poll", "group", "client", "assignment", "offsets"];
    let text = text.to_ascii_lowercase();
    parts.iter().any(|part| text.contains(part))
}

pub(super) fn may_have_marker(text: &str) -> bool {
    let text = text.to_ascii_lowercase();
    ["storage", "connector", "snapshot", "profile", "import"].iter().any(|part| text.contains(part))
}

/// The timeout of consumers that a line names, whatever its syntax.
pub(super) fn named_in(line: &str) -> Option<Setting> {
    let letters: String =
        line.chars().filter(char::is_ascii_alphabetic).map(|ch| ch.to_ascii_lowercase()).collect();
    let timeouts = [Setting::SessionTimeout, Setting::HeartbeatInterval, Setting::MaxPollInterval];
    timeouts.into_iter().find(|setting| {
        letters
            .split_once(&setting.key().replace('.', ""))
            .is_some_and(|(before, _)| !before.ends_with("zookeeper"))
    })
}

/// Whether a key is one that a configuration has, and a list of groups does not.
pub(super) fn is_configuration(key: &str) -> bool {
    let ends = "password passwd pass pwd url uri credentials secret token key username config servers protocol mechanism deserializer ms \
                groupid clientid location apiversion spring";
    let words = words(key);
    ends.split(' ').any(|end| strip_end(&words, end).is_some())
}
