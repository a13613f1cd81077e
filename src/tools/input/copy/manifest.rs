//! The manifest of a copy. All its values are untrusted.

use std::collections::BTreeMap;

use orrery_measure::answer::Source;
use orrery_model::base::cast::{u32_of, u64_of};
use orrery_model::base::json::quoted;
use orrery_model::base::messages::Message;
use orrery_model::base::time::WallTime;
use orrery_model::protocol::version::Version;
use serde::de::Error as _;
use serde::{Deserialize, Deserializer};

use super::settings::without_passwords;
use super::{BrokerSettings, Call, Extras, Rollout, Tool, plain_name};
use crate::keys;
use crate::tables::{GROUPS, QuorumFailure, TOPICS};
use crate::text::BYTE_ORDER_MARK;

/// The name of the manifest.
pub const MANIFEST: &str = "kaas-orrery.json";
const FORMAT: u64 = 1;
pub(super) const SCRIPT_DIRECTORIES: [&str; 2] = ["/opt/kafka/bin", "/opt/bitnami/kafka/bin"];
const SCRIPT_ENDINGS: [&str; 3] = [".sh", "", ".bat"];

#[derive(Deserialize)]
pub(crate) struct Manifest {
    #[serde(rename = "format")]
    _format: u64,
    pub source: Source,
    parts: Vec<Part>,
    pods: Option<BTreeMap<String, Pod>>,
    #[serde(rename = "kaasVersion")]
    recorded_version: Option<Version>,
    rollout: Option<Rollout>,
    healthz: Option<BTreeMap<String, Healthz>>,
    #[serde(rename = "brokerSettings")]
    broker_settings: Option<BrokerSettings>,
    #[serde(rename = "quorumFailure")]
    quorum_failure: Option<QuorumFailure>,
    #[serde(rename = "quorumCall")]
    quorum_call: Option<Times>,
}

/// The pod of a kaas broker.
#[derive(Clone, Debug, PartialEq, Eq, Deserialize)]
pub struct Pod {
    /// Whether it is Ready and not terminating.
    pub ready: bool,
    /// It changes whenever the broker restarts.
    pub instance: String,
    /// The tag of its image, its digest, or both as `TAG@DIGEST`; `None` in a snapshot from before 0.9.0.
    pub version: Option<String>,
}

/// The fields of a kaas broker's `/healthz` that a snapshot keeps. kaas leaves out a field that has no value yet.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Deserialize)]
pub struct Healthz {
    /// The time since the broker last heard from the controller; `None` if it never has.
    pub heartbeat_age_ms: Option<u64>,
    /// That of the assignment which the broker has loaded.
    pub controller_epoch: Option<i64>,
    pub assignment_version: Option<i64>,
}

impl Pod {
    /// Its uid and the restart count of its container, once that has started.
    pub(super) fn restarts(&self) -> Option<(&str, u32)> {
        let (uid, count) = self.instance.rsplit_once('/')?;
        Some((uid, count.parse().ok()?))
    }
}

/// One call of a tool.
#[derive(Deserialize)]
#[serde(rename_all = "camelCase")]
struct Part {
    name: String,
    outcome: Outcome,
    #[serde(flatten)]
    times: Times,
}

#[derive(Deserialize)]
#[serde(rename_all = "camelCase")]
struct Times {
    started_at: Option<String>,
    #[serde(deserialize_with = "time")]
    ended_at: WallTime,
}

impl Times {
    fn call(&self, tool: Tool, is_answered: bool) -> Option<Call> {
        Some(Call {
            tool,
            started_ms: WallTime::parse(self.started_at.as_ref()?)?.unix_ms(),
            ended_ms: self.ended_at.unix_ms(),
            is_answered,
        })
    }
}

#[derive(PartialEq, Eq, Deserialize)]
#[serde(rename_all = "kebab-case")]
enum Outcome {
    Complete,
    /// A broker wrote during the copy, which is harmless.
    Changed,
    /// The tool is not installed, so the part has no file.
    NoTool,
    /// The tool has failed or hung, and the other parts were kept. The file has its error.
    Failed,
}

/// Whether a path is that of a manifest. A consumer group may have the same name.
#[must_use]
pub fn is_manifest(path: &str) -> bool {
    plain_name(path) == MANIFEST && !path.contains("__consumer_offsets/")
}

impl Manifest {
    /// The error quotes no value, so it needs no redaction.
    pub fn parse(text: &str) -> Result<Self, Message> {
        Self::require_known_format(text)?;
        serde_json::from_str(text.trim_start_matches(BYTE_ORDER_MARK)).map_err(|error| {
            Message::new(keys::MANIFEST_INVALID)
                .with("line", u64_of(error.line()))
                .with("column", u64_of(error.column()))
        })
    }

    pub(crate) fn require_known_format(text: &str) -> Result<(), Message> {
        #[derive(Deserialize)]
        struct Version {
            format: u64,
        }
        match serde_json::from_str(text.trim_start_matches(BYTE_ORDER_MARK)) {
            Ok(Version { format }) if format != FORMAT => {
                Err(Message::new(keys::MANIFEST_FORMAT).with("format", format))
            }
            _ => Ok(()),
        }
    }

    /// The index in `paths` and the time of each part. `own_path` is that of the manifest.
    pub fn locate(&self, own_path: &str, paths: &[&str]) -> Result<Vec<(usize, i64)>, Message> {
        let locate = |part: &Part| {
            let is_part =
                |path: &&str| plain_name(path) == part.name && folder(path) == folder(own_path);
            match paths.iter().position(is_part) {
                Some(index) => Ok((index, part.times.ended_at.unix_ms())),
                None => Err(Message::new(keys::MANIFEST_NO_PART).with("name", quoted(&part.name))),
            }
        };
        self.parts.iter().filter(|part| part.outcome != Outcome::NoTool).map(locate).collect()
    }

    pub fn has_failed_part(&self) -> bool {
        self.parts.iter().any(|part| part.outcome == Outcome::Failed)
    }

    pub fn extras(&self) -> Extras {
        let times = self.parts.iter().map(|part| part.times.ended_at);
        let call = |name, tool| {
            let part = self.parts.iter().find(|part| part.name == name)?;
            part.times.call(tool, part.outcome != Outcome::Failed)
        };
        let calls = [
            call(GROUPS, Tool::Groups),
            call(TOPICS, Tool::Topics),
            (self.quorum_call.as_ref())
                .and_then(|times| times.call(Tool::Quorum, self.quorum_failure.is_none())),
        ];
        let ready_pods = self.pods.iter().flatten().filter(|(_, pod)| pod.ready);
        // A snapshot of 0.9.0 has the passwords of URLs.
        let mut broker_settings = self.broker_settings.clone();
        let brokers = broker_settings.iter_mut().flat_map(BTreeMap::values_mut);
        for value in brokers.flat_map(BTreeMap::values_mut) {
            *value = without_passwords(value);
        }
        let silent = (ready_pods.clone())
            .filter(|(id, _)| self.healthz.as_ref().is_some_and(|all| !all.contains_key(*id)));
        Extras {
            calls: calls.into_iter().flatten().collect(),
            source: checked(self.source.clone()),
            time: times.max_by_key(|time| time.unix_ms()),
            pods: self.pods.clone(),
            recorded_version: self.recorded_version,
            given_version: None,
            rollout: self
                .rollout
                .clone()
                .map(|rollout| Rollout { ready_replicas: u32_of(ready_pods.count()), ..rollout }),
            quorum_failure: self.quorum_failure,
            healthz: self.healthz.clone().unwrap_or_default(),
            silent_brokers: silent.map(|(id, _)| id.clone()).collect(),
            broker_settings,
            has_login: matches!(self.source, Source::Kafka { command_config: Some(_), .. }),
            ..Extras::default()
        }
    }
}

/// Drops what could choose a program. `None` if a value could act as an option or end a line.
fn checked(mut source: Source) -> Option<Source> {
    let values = match &mut source {
        Source::Kaas { release, namespace, context, state_directory, stateful_set } => {
            vec![
                Some(release),
                namespace.as_mut(),
                context.as_mut(),
                Some(state_directory),
                stateful_set.as_mut(),
            ]
        }
        Source::Kafka {
            bootstrap_server, command_config, script_directory, script_ending, ..
        } => {
            script_directory.take_if(|path| !SCRIPT_DIRECTORIES.contains(&path.as_str()));
            if !SCRIPT_ENDINGS.contains(&script_ending.as_str()) {
                return None;
            }
            vec![Some(bootstrap_server), command_config.as_mut()]
        }
    };
    let is_plain = |value: &mut String| {
        !value.is_empty() && !value.starts_with('-') && !value.contains(char::is_control)
    };
    values.into_iter().flatten().all(is_plain).then_some(source)
}

fn folder(path: &str) -> &str {
    path.rsplit_once(['/', '\\']).unwrap_or_default().0
}

fn time<'de, D: Deserializer<'de>>(text: D) -> Result<WallTime, D::Error> {
    WallTime::parse(&String::deserialize(text)?).ok_or_else(|| D::Error::custom("not RFC 3339"))
}
