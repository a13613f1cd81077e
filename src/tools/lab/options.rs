//! What a lab starts from.

use std::collections::BTreeMap;

use orrery_measure::arguments::ArgumentError;
use orrery_model::base::json::Json;
use orrery_model::base::limits::{BROKERS_MAX, within};
use orrery_model::base::messages::Message;
use orrery_model::protocol::version::Version;
use orrery_scenario::value::{brief_text, in_version, number, string, with};
use orrery_scenario::written::{ClusterStep, WrittenStep};
use orrery_scenario::{Flavor, Scenario, head_from_json, setting_names};
use orrery_session::{Files, Prelude, Session};
use serde::Deserialize;
use serde_json::{Map, Value, json};

use super::api::check_topic_name;
use super::codec::camel_case;
use super::settings::BROKER_SETTINGS;
use super::verdict::Limits;
use crate::keys;

const DEFAULT_BROKERS: u32 = 3;

/// The initial cluster.
#[derive(Clone, Debug)]
pub enum Source {
    /// Healthy brokers without groups.
    Empty,
    /// The cluster after a scenario's last step. Its simulated consumers keep running.
    Scenario(Box<Scenario>),
    /// The cluster of a kaas volume.
    Volume(Files, Version),
}

/// Changes to the initial cluster.
#[derive(Clone, Debug, Default, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct Options {
    /// The system. Defaults to the source's, and then to kaas.
    pub flavor: Option<Flavor>,
    /// The number of brokers, for [`Source::Empty`] only. Defaults to 3.
    pub brokers: Option<u32>,
    /// Partition counts of topics to create. [`Source::Empty`] defaults to `events` with 6.
    pub topics: Option<BTreeMap<String, Value>>,
    /// Broker settings, named as in a scenario head or with dots as in Kafka.
    pub config: Map<String, Value>,
    /// The release of kaas. Defaults to the source's.
    pub version: Option<Version>,
    /// Variants of kaas' rules, as in a scenario head.
    pub rules: Map<String, Value>,
    /// Determines the member ids, unless the source is a scenario that depends on its own.
    pub seed: Option<u64>,
    /// When a group's delay becomes a problem.
    pub limits: Limits,
}

impl Options {
    pub(super) fn prelude(&self, source: Source) -> Result<Prelude, ArgumentError> {
        for (name, _) in self.topics.iter().flatten() {
            check_topic_name(name)?;
        }
        let keeps_clock = matches!(source, Source::Scenario(_));
        let mut prelude = self.open(source)?;
        self.check_names(prelude.flavor)?;
        let mut head = prelude.initial.head.clone();
        if !keeps_clock && prelude.flavor == Flavor::Kaas {
            head = with(head, "clock", string("auto"));
        }
        let names_members = |step: &Json| step.get("request").is_some();
        let is_fixed = head.get("seed").is_some()
            || prelude.actions.iter().any(|(_, steps)| steps.iter().any(names_members));
        if let Some(seed) = self.seed.filter(|_| !is_fixed) {
            head = with(head, "seed", number(seed));
        }
        if let Some(version) = self.version {
            head = with(head, "version", string(version.as_str()));
        }
        head = merged(merged(head, "config", &self.config), "rules", &self.rules);
        head_from_json(head.clone())?;
        prelude.initial.head = head;
        Ok(prelude)
    }

    /// Names a setting as the user wrote it, which the check of the scenario's head cannot.
    fn check_names(&self, flavor: Flavor) -> Result<(), Message> {
        if flavor == Flavor::Kafka && (self.version.is_some() || !self.rules.is_empty()) {
            return Err(Message::new(keys::LAB_RULES_KAFKA));
        }
        let has = |flavor, name: &str| setting_names(flavor).any(|known| known == camel_case(name));
        let Some(name) = self.config.keys().find(|name| !has(flavor, name)) else {
            return Ok(());
        };
        let message = if has(flavor.other(), name) {
            Message::new(keys::LAB_SETTING_FLAVOR).with("flavor", flavor.other().as_str())
        } else {
            let known: Vec<_> = setting_names(flavor)
                .map(dotted)
                .chain(BROKER_SETTINGS.map(str::to_owned))
                .collect();
            Message::new(keys::LAB_SETTING_UNKNOWN).with("known", known.join(", "))
        };
        Err(message.with("name", brief_text(name)))
    }

    fn open(&self, source: Source) -> Result<Prelude, ArgumentError> {
        let job = match source {
            Source::Empty => return self.empty(),
            _ if self.brokers.is_some() => return Err(Message::new(keys::LAB_BROKERS_GIVEN).into()),
            Source::Scenario(scenario) => Session::open(&scenario, None),
            Source::Volume(files, version) => Session::of_volume(files, version),
        };
        let prelude = job.and_then(|job| Prelude::of(job.preview(), self.flavor));
        let mut prelude = prelude.map_err(|error| error.0)?;
        for (topic, partitions) in self.topics.iter().flatten() {
            let head = head_from_json(json!({"topics": {topic: partitions}}).into())?;
            let counts = head.setup.topics.into_iter().flat_map(BTreeMap::into_values);
            let steps =
                counts.map(|count| WrittenStep::from(ClusterStep::create_topic(topic, count)));
            prelude.actions.push((prelude.end, steps.map(WrittenStep::into_json).collect()));
        }
        Ok(prelude)
    }

    fn empty(&self) -> Result<Prelude, ArgumentError> {
        let flavor = self.flavor.unwrap_or(Flavor::Kaas);
        let count = self.brokers.unwrap_or(DEFAULT_BROKERS);
        within("brokers", count.into(), BROKERS_MAX.into())?;
        let system = flavor.as_str();
        let brokers: Vec<_> = (0..count).map(|node| format!("{system}-{node}")).collect();
        let topics = self.topics.as_ref().map_or(json!({"events": 6}), |topics| json!(topics));
        let head =
            json!({"flavor": system, "brokers": brokers, "topics": topics, "elections": "auto"});
        Ok(Prelude::empty(flavor, in_version(head.into(), Version::default())))
    }
}

/// Writes a setting as Kafka does: `groupMaxSize` becomes `group.max.size`.
fn dotted(name: &str) -> String {
    let letters = name.chars().flat_map(|letter| {
        let dot = letter.is_ascii_uppercase().then_some('.');
        dot.into_iter().chain([letter.to_ascii_lowercase()])
    });
    letters.collect()
}

/// Sets values in one of the head's objects.
fn merged(head: Json, key: &str, values: &Map<String, Value>) -> Json {
    values.iter().fold(head, |head, (name, value)| {
        let section = head.get(key).cloned().unwrap_or_else(|| json!({}).into());
        with(head, key, with(section, &camel_case(name), value.clone().into()))
    })
}
