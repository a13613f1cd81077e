//! The overview of one copy, checked against the cluster from which its input was written.

use std::collections::BTreeMap;

use orrery_analysis::ignore::Ignore;
use orrery_analysis::overview::Overview;
use orrery_analysis::tables::Analysis;
use orrery_analysis::volume::report::analyze;
use orrery_analysis::volume::{File, Volume};
use orrery_figure::Frame;
use orrery_input::tables::Tables;
use orrery_model::base::messages::Locale;
use orrery_model::base::names::shown;
use orrery_pictures::overview;
use orrery_testing::random::{Random, every_seed};
use orrery_testing::{read, tests};
use serde_json::{Value, json};

use crate::drawing::{Drawing, text};
use crate::lettering::collisions;

type Words = [&'static str; 2];
const UNSERVED: Words = ["no coordinator", "无协调器"];
const AT_RISK: Words = ["restart is risky", "重启时有风险"];
const NO_BROKER: Words = ["No broker", "无 broker"];

#[derive(Default)]
struct Broker {
    state: Option<Words>,
    /// Each with its harm.
    groups: BTreeMap<String, Option<Words>>,
}

type Cluster = BTreeMap<String, Broker>;

fn of_volume(volume: &Volume) -> Overview {
    let report = analyze(volume);
    let mut findings = Vec::from_iter(report.findings.iter().enumerate());
    findings.sort_by_key(|(_, finding)| (finding.kind.severity, finding.code()));
    Overview::of_volume(volume, &report, report.groups.iter(), findings.into_iter())
}

fn kaas(random: &mut Random) -> (Cluster, Overview) {
    let (mut cluster, mut rows, mut pins, mut files) = (Cluster::new(), vec![], vec![], vec![]);
    let rarity = random.one_of(&[5, 30, 10_000]);
    for index in 0..random.one_of(&[1, 3, 6, 12, 40]) {
        let id = format!("kaas-{index}");
        let (health, state, harm) = match random.below(rarity) {
            0 if index > 0 => ("dead", Some(["dead", "已宕机"]), Some(UNSERVED)),
            1 if index > 0 => ("", Some(["not listed", "未列出"]), Some(UNSERVED)),
            2 if index > 0 => ("draining", Some(["draining", "排空中"]), Some(AT_RISK)),
            _ => ("alive", None, None),
        };
        rows.extend(
            (!health.is_empty()).then(|| json!({"id": id, "health": health, "lastSeen": "t"})),
        );
        let mut groups = BTreeMap::new();
        for number in 0..random.one_of(&[1, 2, 5, 40]) {
            let group = format!("{}{index}-{number}", "billing-".repeat(random.one_of(&[1, 6])));
            let (content, harm) = match random.below(rarity) {
                0 if harm.is_none() => ("{", Some(["bad offsets file", "Offset 无法加载"])),
                _ => (
                    r#"{"offsets":{},"fence":{"controller_epoch":1,"assignment_version":1}}"#,
                    harm,
                ),
            };
            files.push(File::new(format!("__consumer_offsets/{group}.json"), content));
            pins.push(json!({"groupId": group, "broker": id, "epoch": 1}));
            groups.insert(group, harm);
        }
        cluster.insert(id, Broker { state, groups });
    }
    let assignment = json!({"controllerEpoch": 1, "assignmentVersion": 1, "generatedAt": "t", "controller": "kaas-0",
        "brokers": rows, "partitions": [], "consumerGroups": pins});
    files.push(File::new("assignment.json", assignment.to_string()));
    (cluster, of_volume(&Volume::read(files)))
}

/// Partition N has one replica, on broker N.
fn kafka(random: &mut Random) -> (Cluster, Overview) {
    let (mut cluster, count) = (Cluster::new(), random.one_of(&[2, 5, 20]));
    let mut topic = format!(
        "Topic: __consumer_offsets\tPartitionCount: {count}\tReplicationFactor: 1\tConfigs: min.insync.replicas=1\n"
    );
    for id in 0..count {
        let state = (id > 0 && random.below(4) == 0).then_some(["likely dead", "推测已宕机"]);
        let leader = state.map_or(id.to_string(), |_| "none".to_owned());
        topic += &format!(
            "\tTopic: __consumer_offsets\tPartition: {id}\tLeader: {leader}\tReplicas: {id}\tIsr: {id}\n"
        );
        cluster.entry(format!("broker-{id}")).or_default().state = state;
    }
    let mut list = "GROUP  STATE\n".to_owned();
    for group in (0..=random.below(30)).map(|number| format!("g{number}")) {
        list += &format!("{group:7}Stable\n");
        let hash = group.bytes().fold(0, |hash, byte| hash * 31 + u32::from(byte));
        let (id, harm) = match format!("broker-{}", hash % count) {
            id if cluster[&id].state.is_none() => (id, AT_RISK),
            _ => (NO_BROKER[0].to_owned(), UNSERVED),
        };
        cluster.entry(id).or_default().groups.insert(group, Some(harm));
    }
    let tables = Tables::read([("topic", &*topic), ("list", &*list)]).ok().unwrap();
    (cluster, Overview::of_tables(&Analysis::new(&tables, &mut Ignore::default())))
}

fn digits(text: &str) -> usize {
    text.replace(|c: char| !c.is_ascii_digit(), "").parse().unwrap_or(0)
}

fn judge(cluster: &Cluster, overview: &Overview) {
    for (language, locale) in [Locale::English, Locale::Chinese].into_iter().enumerate() {
        for width in [366, 809, 1200] {
            let figure = overview::draw(Frame { width, height: 0, locale }, overview);
            assert_eq!(collisions(&Drawing::of(&figure)), [""; 0]);
            assert!(width < 800 || figure.area.height <= 520, "{:?}", figure.area);
            assert_eq!(figure.parts.len(), cluster.len());
            for card in &figure.parts {
                let drawn = Drawing::of(card);
                let said = |class| String::from_iter(drawn.of_class(class).map(text));
                let count = |class| digits(&said(class));
                let broker = &cluster[&said("broker").replace(NO_BROKER[1], NO_BROKER[0])];
                let is_dashed = drawn.elements[0]
                    .attributes
                    .iter()
                    .any(|(name, _)| *name == "stroke-dasharray");
                assert_eq!(
                    is_dashed,
                    broker.state.is_some() || said("broker") == NO_BROKER[language]
                );
                assert!(broker.state.is_none_or(|words| said("state") == words[language]));
                for chip in &card.parts {
                    let id = chip.description.split(", ").next().unwrap();
                    assert_eq!(Drawing::of(chip).texts[1], broker.groups[id].unwrap()[language]);
                }
                let harmed = broker.groups.values().flatten().count();
                assert_eq!(card.parts.len() + count("affected"), harmed, "affected groups");
                // A tile has one count.
                if harmed == 0 || !card.parts.is_empty() {
                    assert_eq!(count("others"), broker.groups.len() - harmed);
                }
            }
            let mut harms = cluster.values().flat_map(|broker| broker.groups.values());
            let mut chips = figure.parts.iter().flat_map(|card| &card.parts);
            assert_eq!(
                chips.any(|chip| chip.description.ends_with(UNSERVED[language])),
                harms.any(|harm| *harm == Some(UNSERVED))
            );
        }
    }
}

#[test]
fn every_broker_shows_its_state_and_its_affected_groups() {
    every_seed(100, |seed, _| {
        for generate in [kaas, kafka] {
            let (cluster, overview) = generate(&mut Random::new(seed));
            judge(&cluster, &overview);
        }
    });
}

#[test]
fn the_groups_of_the_samples_are_where_kaas_found_them() {
    for name in ["healthy", "messy", "mid-rollout"] {
        let expected = read(&tests().join(format!("snapshots/{name}.expected.json")));
        let expected: Value = serde_json::from_str(&expected).unwrap();
        let groups = expected["groups"].as_object().unwrap();
        let overview = of_volume(&crate::samples::volume(name));
        for locale in [Locale::English, Locale::Chinese] {
            for width in [366, 809, 1200] {
                let figure = overview::draw(Frame { width, height: 0, locale }, &overview);
                assert_eq!(collisions(&Drawing::of(&figure)), [""; 0]);
                for card in &figure.parts {
                    let drawn = Drawing::of(card);
                    let own = groups.iter().filter(|(_, group)| group["owner"] == drawn.texts[0]);
                    let own = Vec::from_iter(own.map(|(id, _)| shown(id)));
                    let counts = drawn.of_class("affected").chain(drawn.of_class("others"));
                    let counted: usize = counts.map(|count| digits(&text(count))).sum();
                    assert_eq!(card.parts.len() + counted, own.len(), "{name}");
                    for chip in &card.parts {
                        assert!(
                            own.iter().any(|id| chip.description.starts_with(&format!("{id}, ")))
                        );
                    }
                }
            }
        }
    }
}

#[test]
#[should_panic(expected = "affected groups")]
fn the_judge_notices_a_group_that_is_left_out() {
    let (cluster, mut overview) = kafka(&mut Random::new(1));
    overview.cards.iter_mut().find_map(|card| card.affected.pop());
    judge(&cluster, &overview);
}
