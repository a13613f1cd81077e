//! Whose a key is, and which other keys it overrides, from the words before it.
//!
//! | Framework | Precedence, lowest first |
//! |---|---|
//! | Spring Boot | `spring.kafka.properties`, the typed keys of `spring.kafka.consumer`, its `properties` |
//! | Spring Cloud Stream | Spring Boot's, the binder's `configuration`, its `consumer-properties`, `default.consumer.configuration`, the binding's |
//! | Quarkus | `kafka`, the connector, the channel |
//! | Micronaut | `kafka`, then the named consumer or, for one without keys of its own, `consumers.default` |
//! | Kafka Connect, Strimzi | `consumer.` in the worker, `consumer.override.` in a connector |
//! | Any other | No prefix, `consumer.`, `main.consumer.` |

use super::Setting;

/// Words that group keys without naming an owner.
const NEUTRAL: &str = "kafka cfg config configs configuration properties property props settings options opts \
    overrides override env envs extra environment variables vars data spec values args command cmd entrypoint \
    java jvm tool consumer consumers main default defaults global common connect";
/// Words whose keys are not those of a consumer, although they end in the same way.
const FOREIGN: &str = "zookeeper zk broker controller registration raft quorum producer producers admin restore \
    min max share outgoing jaas sasl oauth oauth2 oidc azure security auth sso keycloak servlet http websocket";

/// Where a key stands.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct Place {
    /// The names that lead to it, such as those of a service. Whether it inherits from a shorter
    /// scope is unknown.
    pub scope: Vec<String>,
    /// Its position in a framework. It inherits from every shorter one.
    pub role: Vec<String>,
    /// Empty for all profiles.
    pub profile: String,
    /// Of two keys with the same role, the higher rank wins.
    pub rank: u8,
    /// Whether the words show that the key is Kafka's.
    pub is_kafka: bool,
    /// Whether it has the prefix `consumer.`, which matters in Kafka Connect.
    pub is_for_consumer: bool,
    /// Whether it has the prefix `consumer.override.`, which only a connector reads.
    pub is_override: bool,
    /// Whether it has the prefix `kafka.consumer.`, which Quarkus and Micronaut do not read.
    pub is_kafka_consumer: bool,
    /// Whether it has the prefix of Kafka Connect's container images.
    pub is_in_connect: bool,
    /// Whether it is one of Spring Boot's own properties.
    pub is_typed: bool,
    /// Whether the framework passes it to the consumer.
    pub is_bound: bool,
}

impl Place {
    /// `None` if the key is not that of a consumer or of a broker's groups.
    pub fn of(prefix: &[String], setting: Setting, has_unit: bool) -> Option<Self> {
        let words: Vec<_> = prefix.iter().map(String::as_str).collect();
        let nearest =
            words.iter().rfind(|word| !is_among(NEUTRAL, word) || word.starts_with("consumer"));
        let is_broker_key = matches!(words.as_slice(), [.., "group", "consumer" | "streams"]);
        if !setting.is_of_consumer() {
            return Some(Self { is_kafka: true, ..Self::around(prefix) });
        }
        // A word before one of these names a service, and is no part of the key.
        let key = words.rsplit(|word| is_among("kafka env envs environment", word)).next()?;
        let is_foreign = nearest.is_some_and(|word| is_among(FOREIGN, word) && key.contains(word));
        // Kafka Streams reads its state stores with consumers that are in no group.
        let is_store_reader = match words.as_slice() {
            [.., "restore", "consumer"] | ["global", "consumer"] => true,
            [.., "global", "consumer"] => words.contains(&"streams"),
            _ => false,
        };
        if is_broker_key || is_foreign || is_store_reader {
            return None;
        }
        let has = |name| words.contains(&name);
        let plain = Self {
            rank: u8::from(has("consumer")) + u8::from(has("main") || has("override")),
            is_kafka: nearest.is_none()
                || has("kafka")
                || has("connect")
                || has("consumer")
                || has("consumers"),
            is_for_consumer: has("consumer"),
            is_override: words.ends_with(&["consumer", "override"]),
            is_kafka_consumer: words.ends_with(&["kafka", "consumer"]),
            is_in_connect: matches!(
                words.as_slice(),
                [.., "connect"] | [.., "connect", "consumer"]
            ),
            ..Self::around(prefix)
        };
        let in_framework = (0..words.len()).find_map(|start| {
            let (before, rest) = words.split_at_checked(start)?;
            let (role, rank, is_bound) = framework(rest, setting, has_unit)?;
            Some(Self {
                role,
                rank,
                is_kafka: true,
                is_typed: rest.ends_with(&["consumer"]) && rest.starts_with(&["spring"]),
                is_bound,
                ..Self::around(prefix.get(..before.len())?)
            })
        });
        Some(in_framework.unwrap_or(plain))
    }

    /// The place of `spring.cloud.stream.bindings.NAME.group`, given the words before `group`.
    pub fn of_binding(prefix: &[String]) -> Option<Self> {
        let start = prefix.windows(3).position(|words| words == ["spring", "cloud", "stream"])?;
        let (before, rest) = prefix.split_at_checked(start)?;
        let name = match rest.get(3..)? {
            [default] if default == "default" => None,
            [bindings, name @ ..] if bindings == "bindings" => Some(name.concat()),
            _ => return None,
        };
        Some(Self {
            role: CLOUD.map(str::to_owned).into_iter().chain(name).collect(),
            is_kafka: true,
            ..Self::around(before)
        })
    }

    /// The scope that these words lead to.
    pub fn around(words: &[String]) -> Self {
        Self {
            scope: words.iter().filter(|word| !is_among(NEUTRAL, word)).cloned().collect(),
            is_bound: true,
            ..Self::default()
        }
    }

    /// Whether the keys at `other` certainly apply here too.
    pub fn inherits(&self, other: &Self) -> bool {
        let is_above = match other.role.is_empty() {
            true => self.role.first().is_none_or(|role| role == CHANNEL),
            false => self.role.starts_with(&other.role),
        };
        is_above && self.scope == other.scope && self.has_profile_of(other)
    }

    /// Whether it is a binding of Spring Cloud Stream, whose binder discards Spring Boot's group id.
    pub fn is_binding(&self) -> bool {
        self.role.get(..CLOUD.len()).is_some_and(|start| start == CLOUD)
    }

    /// Whether the keys at `other` may apply here, as a chart or the application decides.
    pub fn may_inherit(&self, other: &Self) -> bool {
        let is_connect = self.role.first().is_some_and(|role| role == WORKER || role == SINK);
        let is_related = other.role.is_empty() && !is_connect
            || !other.role.is_empty() && self.role.starts_with(&other.role);
        is_related && self.scope.starts_with(&other.scope) && self.has_profile_of(other)
    }

    fn has_profile_of(&self, other: &Self) -> bool {
        other.profile.is_empty() || self.profile == other.profile
    }
}

/// The roles of a Kafka Connect worker's own group, and of the consumers of its sink connectors.
pub(super) const WORKER: &str = "worker";
pub(super) const SINK: &str = "sink";
/// The role of a consumer in Quarkus and Micronaut, which inherits the keys under `kafka.`.
pub(super) const CHANNEL: &str = "channel";
const CONSUMER: &[&str] = &["spring", "consumer"];
const CLOUD: [&str; 3] = ["spring", "consumer", "cloud"];

/// The role and rank that a framework gives a key after these words, and whether it passes the key on.
fn framework(words: &[&str], setting: Setting, has_unit: bool) -> Option<(Vec<String>, u8, bool)> {
    let is_typed = match setting {
        Setting::Group | Setting::Client => true,
        Setting::HeartbeatInterval | Setting::MaxPollInterval => !has_unit,
        _ => false,
    };
    let (role, name, rank, is_bound): (&[&str], &[&str], _, _) = match words {
        ["spring", "kafka"] => (&["spring"], &[], 0, false),
        ["spring", "kafka", "properties"] => (&["spring"], &[], 1, true),
        ["spring", "kafka", "consumer"] => (CONSUMER, &[], is_typed.into(), is_typed),
        ["spring", "kafka", "consumer", "properties"] => (CONSUMER, &[], 2, true),
        ["spring", "kafka", "consumer", ..] => (CONSUMER, &[], 0, false),
        // `main.consumer.` overrides `consumer.`, which overrides no prefix.
        ["spring", "kafka", "streams", "properties", prefix @ ..] => {
            (&["spring", "streams"], &[], u8::try_from(prefix.len()).ok()?, true)
        }
        ["spring", "cloud", "stream", rest @ ..] => match rest {
            ["kafka", "bindings", name @ .., "consumer", "configuration"] => {
                (&CLOUD, name, 1, true)
            }
            ["kafka", "default", "consumer", "configuration"] => (&CLOUD, &[], 3, true),
            // Which of several binders a binding uses is not read, so their keys must agree.
            [.., "kafka", "binder", "consumer", "properties"] => (&CLOUD, &[], 2, true),
            [.., "kafka", "binder", "configuration"] => (&CLOUD, &[], 1, true),
            _ => return None,
        },
        ["mp", "messaging", "connector", "smallrye", "kafka"] => (&[CHANNEL], &[], 0, true),
        // Micronaut gives these only to consumers that have no keys of their own.
        ["kafka", "consumers", "default"] => (&[CHANNEL], &["default"], 0, true),
        ["mp", "messaging", "incoming", name @ ..] => (&[CHANNEL], name, 0, true),
        ["kafka", "consumers", name @ ..] => {
            let end = name.iter().rposition(|word| !is_among(NEUTRAL, word));
            (&[CHANNEL], name.get(..end.map_or(0, |last| last + 1))?, 0, true)
        }
        _ => return None,
    };
    let name = (!name.is_empty()).then(|| name.concat());
    let role = role.iter().map(|word| (*word).to_owned()).chain(name);
    Some((role.collect(), rank, is_bound))
}

fn is_among(words: &str, word: &str) -> bool {
    words.split(' ').any(|own| own == word)
}
