//! The head of a file and its defaults.

use std::collections::BTreeMap;

use orrery_model::base::collect::Collect;
use orrery_model::base::json::de::{Entries, Node};
use orrery_model::base::json::{self, Json};
use orrery_model::base::limits::OFFSETS_PARTITIONS_MAX;
use orrery_model::base::messages::Message;
use orrery_model::kaas::cluster::{ASSIGNMENT, topics_of};
use orrery_model::kaas::command::{Clock, Setup, Start};
use orrery_model::kafka::cluster as kafka;
use orrery_model::kafka::config::SettingValue;
use orrery_model::protocol::Elections;
use orrery_model::protocol::design::Rules;
use orrery_model::protocol::version::Version;
use serde::Deserialize;
use serde::de::IgnoredAny;

use super::constraint::bounded;
use super::types::{
    self, BrokerId, Brokers, Directory, Evidence, FormatVersion, Object, OffsetsLeaders,
    OffsetsReplicas, Paragraph, RuleVariants, ScenarioName, Seed, Tags, Timestamp, Title, Topics,
    True, Verified, Volume, Walkthrough, saturate,
};
use crate::value::{brief, is_object, members, text_of, unsigned};
use crate::{FileLimits, Flavor, Head, keys};

#[derive(Deserialize)]
#[serde(rename_all = "camelCase")]
#[expect(dead_code, reason = "some fields are only validated")]
pub(crate) struct HeadSyntax {
    #[serde(rename = "$schema")]
    schema: Option<String>,
    scenario: FormatVersion,
    name: ScenarioName,
    title: Title,
    about: Option<Paragraph>,
    flavor: Flavor,
    evidence: Option<Evidence>,
    verified: Option<Verified>,
    notes: Option<Paragraph>,
    tags: Option<Tags>,
    version: Option<Version>,
    rules: Option<RuleVariants>,
    config: Option<Object>,
    brokers: Option<Brokers>,
    topics: Option<Topics>,
    offsets_leaders: Option<OffsetsLeaders>,
    offsets_replicas: Option<OffsetsReplicas>,
    clock: Option<Clock>,
    elections: Option<Elections>,
    failover: Option<Elections>,
    controller: Option<BrokerId>,
    start: Option<Start>,
    volume: Option<Volume>,
    snapshot: Option<Directory>,
    started_at: Option<Timestamp>,
    seed: Option<Seed>,
    recording: Option<True>,
    walkthrough: Option<Walkthrough>,
    steps: IgnoredAny,
    /// The content of `config`, which can be read only when the flavor is known.
    #[serde(skip)]
    settings: Vec<(String, SettingValue)>,
}

pub(super) fn parse(node: Node<'_>) -> Option<HeadSyntax> {
    let head = node.parse::<HeadSyntax>();
    if let Some(steps) = node.get("steps") {
        bounded(steps, &["array"], 1..=FileLimits::of(node.json).steps.into());
    }
    node.sort_issues();
    for (flavor, foreign_fields) in [(Flavor::Kafka, KAAS_ONLY), (Flavor::Kaas, KAFKA_ONLY)] {
        // As in the schema, a head without a flavor is checked against both.
        let given = node.json.get("flavor");
        if given.is_none_or(|given| given.as_str() == Some(flavor.as_str())) {
            check_flavor(node, flavor, foreign_fields);
        }
    }
    let mut head = head.filter(|_| node.issue_count() == 0)?;
    if let Some(config) = node.get("config") {
        head.settings = config.parse::<Entries<SettingValue>>()?.0;
    }
    Some(head)
}

fn check_flavor(head: Node<'_>, flavor: Flavor, foreign_fields: &[&str]) {
    for (member, field) in head.members() {
        if foreign_fields.contains(&member.key.as_str()) {
            let message = Message::new(keys::SCENARIO_OTHER_FLAVOR);
            field.report(message.with("value", brief(field.json)));
        } else if member.key == "config" && is_object(field.json) {
            types::settings(field, flavor);
        }
    }
}

impl HeadSyntax {
    /// Fills in the defaults. The `volume` of `file` overrides the files of `snapshot`.
    pub(crate) fn resolve(self, file: &Json, snapshot: &[(String, String)]) -> Head {
        let volume = volume(file, snapshot);
        // Read leniently: a scenario may start from an assignment that brokers reject.
        let assignment = volume
            .get(ASSIGNMENT)
            .filter(|_| self.flavor == Flavor::Kaas)
            .and_then(|text| json::parse(text).ok())
            .filter(|file| file.get("brokers").and_then(Json::as_array).is_some());
        let rows = |key| {
            assignment.as_ref().and_then(|file| file.get(key)?.as_array()).unwrap_or_default()
        };
        let mut setup = Setup {
            brokers: match self.brokers {
                Some(brokers) => brokers.0,
                None => default_brokers(rows("brokers"), self.flavor),
            },
            topics: Some(match self.topics {
                Some(topics) => topics.0.into_iter().into_map(),
                None => default_topics(rows("partitions")),
            }),
            clock: self.clock.unwrap_or_default(),
            elections: self.elections.unwrap_or_default(),
            controller: self.controller.map(|id| id.0),
            start: self.start.unwrap_or_default(),
            volume,
            started_at: self.started_at.map(|time| time.0),
            ..Setup::default()
        };
        // A scenario of Apache Kafka is compared with the newest kaas.
        let mut design = Rules::of(match self.flavor {
            Flavor::Kaas => self.version.unwrap_or(Version::UNNAMED),
            Flavor::Kafka => Version::default(),
        });
        for (rule, variant) in self.rules.into_iter().flat_map(|rules| rules.0) {
            design.set(&rule, &variant);
        }
        setup.rules = design;
        for (key, value) in &self.settings {
            if let Some(number) = value.number() {
                setup.config = setup.config.with(key, number);
            }
        }
        let seed = self.seed.map(|seed| seed.0);
        setup.seed = seed.unwrap_or_default();

        Head {
            name: self.name.0,
            title: self.title.0,
            about: self.about.map(|text| text.0).unwrap_or_default(),
            flavor: self.flavor,
            kafka: match self.flavor {
                Flavor::Kafka => kafka_setup(
                    &setup,
                    &self.settings,
                    self.offsets_leaders,
                    self.offsets_replicas,
                    seed,
                ),
                Flavor::Kaas => kafka::Setup::default(),
            },
            setup,
            snapshot: self.snapshot.map(|directory| directory.0),
            seed,
            is_recording: self.recording.is_some(),
        }
    }
}

fn kafka_setup(
    shared: &Setup,
    settings: &[(String, SettingValue)],
    leaders: Option<OffsetsLeaders>,
    replicas: Option<OffsetsReplicas>,
    seed: Option<u64>,
) -> kafka::Setup {
    let mut setup = kafka::Setup {
        brokers: shared.brokers.clone(),
        topics: shared.topics.clone().unwrap_or_default(),
        elections: shared.elections,
        started_at: shared.started_at.clone(),
        seed: seed.unwrap_or_default(),
        ..kafka::Setup::default()
    };
    for (key, value) in settings {
        setup.config.set(key, value);
    }
    let leaders: BTreeMap<_, _> = leaders.into_iter().flat_map(|leaders| leaders.0).into_map();
    let replicas: BTreeMap<_, _> = replicas.into_iter().flat_map(|lists| lists.0).into_map();
    // A count above the limit is reported later, by the checks of the head.
    let partitions = setup.config.offsets_topic_num_partitions;
    for partition in 0..partitions.min(OFFSETS_PARTITIONS_MAX) {
        if let Some(ids) = replicas.get(&partition.to_string()).or(replicas.get("*")) {
            setup.leaders.insert(partition, ids.first().cloned());
            setup.replicas.insert(partition, ids.clone());
        }
        if let Some(leader) = leaders.get(&partition.to_string()).or(leaders.get("*")) {
            setup.leaders.insert(partition, leader.clone());
        }
    }
    setup
}

fn volume(file: &Json, snapshot: &[(String, String)]) -> BTreeMap<String, String> {
    let mut files: BTreeMap<_, _> = snapshot.iter().cloned().into_map();
    for member in file.get("volume").map(members).unwrap_or_default() {
        let content = match member.value.as_str() {
            Some(text) => text.to_owned(),
            None => member.value.to_text(),
        };
        files.insert(member.key.clone(), content);
    }
    files
}

fn default_brokers(rows: &[Json], flavor: Flavor) -> Vec<String> {
    let listed: Vec<_> = rows.iter().filter_map(|row| text_of(row, "id")).collect();
    let ids = match flavor {
        Flavor::Kafka => vec!["b0"],
        Flavor::Kaas if listed.is_empty() => vec!["kaas-0", "kaas-1", "kaas-2"],
        Flavor::Kaas => listed,
    };
    ids.into_iter().map(str::to_owned).collect()
}

fn default_topics(rows: &[Json]) -> BTreeMap<String, u32> {
    let partitions = rows
        .iter()
        .filter_map(|row| Some((text_of(row, "topic")?, unsigned(row.get("partition")?)?)));
    topics_of(partitions)
        .into_iter()
        .map(|(topic, count)| (topic.to_owned(), saturate(count)))
        .into_map()
}

const KAFKA_ONLY: &[&str] = &["offsetsLeaders", "offsetsReplicas"];
const KAAS_ONLY: &[&str] =
    &["version", "rules", "clock", "controller", "start", "volume", "snapshot"];
