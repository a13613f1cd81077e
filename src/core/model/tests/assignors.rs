//! The results of Kafka's own assignors, case by case, and the bytes of its consumer protocol.

use std::collections::BTreeMap;
use std::sync::Arc;

use base64::Engine as _;
use orrery_model::assignor::{
    Assignor, Group, Member, Partition, Topic, Why, rebalance, user_data,
};
use orrery_model::protocol::consumer_protocol::{Assignment, Subscription};
use serde::Deserialize;
use serde::de::DeserializeOwned;

#[test]
fn range() {
    equal_kafka(Assignor::Range, 73);
}

#[test]
fn roundrobin() {
    equal_kafka(Assignor::RoundRobin, 64);
}

#[test]
fn sticky() {
    equal_kafka(Assignor::Sticky, 155);
}

#[test]
fn cooperative_sticky() {
    equal_kafka(Assignor::CooperativeSticky, 152);
}

#[test]
fn uniform() {
    equal_kafka(Assignor::Uniform, 75);
}

#[test]
fn server_range() {
    equal_kafka(Assignor::ServerRange, 61);
}

#[test]
fn only_a_cooperative_handover_takes_a_second_round() {
    let member = |id: &str, owned: i32| Member {
        id: id.into(),
        topics: vec!["t".into()],
        owned: (0..owned).map(|partition| Partition { topic: "t".into(), partition }).collect(),
        ..Member::default()
    };
    let group = Group {
        topics: [("t".into(), Topic::of(4))].into(),
        members: vec![member("a", 4), member("b", 0)],
        generation_seen: None,
    };
    for assignor in Assignor::ALL {
        let rounds = rebalance(assignor, group.clone());
        let withheld: Vec<u32> = rounds.iter().map(|round| round.totals.withheld).collect();
        match assignor {
            Assignor::CooperativeSticky => assert_eq!(withheld, [2, 0]),
            _ => assert_eq!(withheld, [0], "{assignor:?}"),
        }
        assert_eq!(rounds.last().map(|round| round.totals.least), Some(2));
    }
}

fn equal_kafka(assignor: Assignor, count: usize) {
    let mut cases: Vec<Case> = table(&format!("assignors/{}", assignor.as_str()));
    for newer in superseding(assignor) {
        let case = cases.iter_mut().find(|case| case.name == newer.name).unwrap();
        (case.assignment, case.error) = (newer.assignment, newer.error);
    }
    assert_eq!(cases.len(), count);
    let mut wrong = Vec::new();
    for case in &cases {
        let result = case.result(assignor);
        let expected = match &case.error {
            Some(error) => Err(error.as_str()),
            None => {
                let assignment = case.assignment.as_ref().or(case.default_map.as_ref());
                Ok((assignment.unwrap().clone(), case.withheld.clone()))
            }
        };
        if result != expected {
            wrong.push(format!(
                "{} ({})\n  Kafka {expected:?}\n  here  {result:?}",
                case.name, case.stability
            ));
        }
    }
    assert!(wrong.is_empty(), "{} of {count} differ:\n{}", wrong.len(), wrong.join("\n"));
}

/// The result of a case that Kafka 4.4.0 answers differently from the table.
#[derive(Deserialize)]
struct Superseding {
    name: String,
    assignment: Option<Shares>,
    error: Option<String>,
}

fn superseding(assignor: Assignor) -> Vec<Superseding> {
    match assignor {
        Assignor::Uniform => table("../superseding/tables/assignors/uniform"),
        _ => Vec::new(),
    }
}

#[test]
fn uniform_keeps_a_balanced_assignment() {
    let member = |id: &str, owned: &[i32]| Member {
        id: id.into(),
        topics: vec!["t".into()],
        owned: owned.iter().map(|&partition| Partition { topic: "t".into(), partition }).collect(),
        ..Member::default()
    };
    let group = Group {
        topics: [("t".into(), Topic::of(3))].into(),
        members: vec![member("a", &[0]), member("b", &[1, 2])],
        generation_seen: None,
    };
    let assigned = Assignor::Uniform.assign(&group).unwrap();
    let owners: Vec<_> = assigned.iter().map(|partition| partition.member).collect();
    assert_eq!(owners, [0, 1, 1]);
}

#[derive(Deserialize)]
#[serde(rename_all = "camelCase")]
struct Case {
    name: String,
    stability: String,
    topics: BTreeMap<String, u32>,
    #[serde(default)]
    partition_racks: BTreeMap<String, Vec<Vec<Option<String>>>>,
    #[serde(default)]
    topic_ids: BTreeMap<String, String>,
    members: Vec<Given>,
    assignment: Option<Shares>,
    #[serde(rename = "assignmentDefaultHashMap")]
    default_map: Option<Shares>,
    #[serde(default)]
    withheld: Shares,
    error: Option<String>,
}

type Shares = BTreeMap<String, BTreeMap<String, Vec<i32>>>;

#[derive(Deserialize)]
#[serde(rename_all = "camelCase")]
struct Given {
    member_id: String,
    group_instance_id: Option<String>,
    rack_id: Option<String>,
    topics: Vec<String>,
    /// In the order of the file, which Java's maps were filled in.
    owned_partitions: serde_json::Map<String, serde_json::Value>,
    generation: Option<i32>,
    subscription_version: Option<i16>,
    subscription_generation: Option<i32>,
}

impl Case {
    fn result(&self, assignor: Assignor) -> Result<(Shares, Shares), &'static str> {
        let group = self.group(assignor);
        let placed = assignor.assign(&group).map_err(|exception| exception.as_str())?;
        let members = self.members.iter().map(|member| (member.member_id.clone(), BTreeMap::new()));
        let (mut shares, mut withheld): (Shares, Shares) = (members.collect(), Shares::new());
        for placed in placed {
            let to = if placed.why == Why::Withheld { &mut withheld } else { &mut shares };
            let member = to.entry(self.members[placed.member].member_id.clone()).or_default();
            let Partition { topic, partition } = placed.partition;
            member.entry(topic.to_string()).or_default().push(partition);
        }
        Ok((shares, withheld))
    }

    fn group(&self, assignor: Assignor) -> Group {
        let mut group = Group::default();
        for (name, partitions) in &self.topics {
            let racks = self.partition_racks.get(name).into_iter().flatten();
            let racks =
                racks.map(|racks| racks.iter().flatten().map(|rack| Arc::from(&**rack)).collect());
            let topic = Topic {
                partitions: *partitions,
                racks: racks.collect(),
                id: self.topic_ids.get(name).map_or(0, |id| uuid(id)),
            };
            group.topics.insert(Arc::from(&**name), topic);
        }
        group.members = self.members.iter().map(|member| member.read(assignor)).collect();
        group
    }
}

impl Given {
    /// What a leader reads in the bytes that this member sends; the broker knows its members itself.
    fn read(&self, assignor: Assignor) -> Member {
        let instance = self.group_instance_id.as_deref().map(Arc::from);
        if matches!(assignor, Assignor::Uniform | Assignor::ServerRange) {
            return Member {
                id: Arc::from(&*self.member_id),
                instance,
                rack: self.rack_id.as_deref().map(Arc::from),
                topics: self.topics.iter().map(|topic| Arc::from(&**topic)).collect(),
                owned: self.owned(),
                ..Member::default()
            };
        }
        let owned = self.owned();
        let subscription = Subscription {
            version: self.subscription_version.unwrap_or(3),
            topics: self.topics.clone(),
            user_data: match (self.generation, assignor) {
                (None, Assignor::Sticky) if !owned.is_empty() => {
                    let mut bytes = user_data(assignor, Some(&owned), 0).unwrap();
                    bytes.truncate(bytes.len() - size_of::<i32>());
                    Some(bytes)
                }
                (generation, _) => {
                    user_data(assignor, generation.map(|_| &*owned), generation.unwrap_or(-1))
                }
            },
            owned_partitions: if assignor == Assignor::CooperativeSticky {
                let owned = self.owned_partitions.iter();
                owned.map(|(topic, partitions)| (topic.clone(), numbers(partitions))).collect()
            } else {
                [].into_iter().collect()
            },
            generation_id: self.subscription_generation.or(self.generation).unwrap_or(-1),
            rack_id: self.rack_id.clone(),
        };
        let read = Subscription::decode(&subscription.encode()).unwrap();
        Member::read(assignor, Arc::from(&*self.member_id), instance, &read)
    }

    fn owned(&self) -> Vec<Partition> {
        let topics = self.owned_partitions.iter();
        let owned = topics.flat_map(|(topic, partitions)| {
            let topic: Arc<str> = Arc::from(&**topic);
            let partitions = numbers(partitions).into_iter();
            partitions.map(move |partition| Partition { topic: Arc::clone(&topic), partition })
        });
        owned.collect()
    }
}

fn numbers(partitions: &serde_json::Value) -> Vec<i32> {
    Vec::deserialize(partitions).unwrap()
}

/// Kafka writes its ids in base64.
fn uuid(id: &str) -> u128 {
    let bytes = base64::engine::general_purpose::URL_SAFE_NO_PAD.decode(id).unwrap();
    u128::from_be_bytes(bytes.try_into().unwrap())
}

#[test]
fn consumer_protocol() {
    let rows: Vec<Bytes> = table("consumer-protocol");
    assert_eq!(rows.len(), 63);
    for row in &rows {
        let bytes = row.hex.as_deref().map(unhex);
        let read = row.read.clone().unwrap_or_default();
        match (row.kind.split('-').next().unwrap(), &bytes) {
            ("subscription", Some(bytes)) => {
                assert_eq!(subscription_json(bytes), read, "{}", row.name);
                if let Some(written) = &row.written {
                    assert_eq!(&subscription(written, row.version).encode(), bytes, "{}", row.name);
                }
            }
            ("assignment", Some(bytes)) => {
                assert_eq!(assignment_json(bytes), read, "{}", row.name);
                if let Some(written) = &row.written {
                    assert_eq!(&assignment(written, row.version).encode(), bytes, "{}", row.name);
                }
            }
            _ => assert_eq!(user_data_of(&row.name), bytes, "{}", row.name),
        }
    }
}

#[derive(Deserialize)]
struct Bytes {
    name: String,
    #[serde(rename = "type")]
    kind: String,
    #[serde(default)]
    version: i16,
    hex: Option<String>,
    written: Option<serde_json::Value>,
    read: Option<serde_json::Value>,
}

fn subscription(written: &serde_json::Value, version: i16) -> Subscription {
    let owned = written["ownedPartitions"].as_object().unwrap().iter();
    let owned = owned.map(|(topic, partitions)| {
        let mut partitions = numbers(partitions);
        partitions.sort_unstable();
        (topic.clone(), partitions)
    });
    Subscription {
        version,
        topics: Vec::deserialize(&written["topics"]).unwrap(),
        user_data: written["userData"].as_str().map(unhex),
        owned_partitions: owned.collect(),
        generation_id: i32::deserialize(&written["generationId"]).unwrap(),
        rack_id: written["rackId"].as_str().map(str::to_owned),
    }
}

fn subscription_json(bytes: &[u8]) -> serde_json::Value {
    let Ok(read) = Subscription::decode(bytes) else {
        return serde_json::Value::Null;
    };
    let owned: BTreeMap<&String, &Vec<i32>> = read.owned_partitions.iter().collect();
    serde_json::json!({
        "topics": read.topics,
        "userData": read.user_data.as_deref().map(hex),
        "ownedPartitions": owned,
        "generationId": read.generation_id,
        "rackId": read.rack_id,
    })
}

fn assignment(written: &serde_json::Value, version: i16) -> Assignment {
    let mut partitions: Vec<(String, Vec<i32>)> = Vec::new();
    for name in written["partitions"].as_array().unwrap() {
        let (topic, number) = name.as_str().unwrap().rsplit_once('-').unwrap();
        let number = number.parse().unwrap();
        match partitions.iter_mut().find(|(known, _)| known == topic) {
            Some((_, numbers)) => numbers.push(number),
            None => partitions.push((topic.to_owned(), vec![number])),
        }
    }
    Assignment { version, partitions, user_data: written["userData"].as_str().map(unhex) }
}

fn assignment_json(bytes: &[u8]) -> serde_json::Value {
    let Ok(read) = Assignment::decode(bytes) else {
        return serde_json::Value::Null;
    };
    let names = |(topic, numbers): &(String, Vec<i32>)| {
        numbers.iter().map(|number| format!("{topic}-{number}")).collect::<Vec<_>>()
    };
    let partitions: Vec<String> = read.partitions.iter().flat_map(names).collect();
    serde_json::json!({ "partitions": partitions, "userData": read.user_data.as_deref().map(hex) })
}

/// What the rows of this kind are about, by their names.
fn user_data_of(name: &str) -> Option<Vec<u8>> {
    let owned = |names: &[(&str, i32)]| -> Vec<Partition> {
        let owned = names.iter().map(|(topic, partition)| Partition {
            topic: Arc::from(*topic),
            partition: *partition,
        });
        owned.collect()
    };
    match name {
        "sticky-user-data-before-first-assignment" => user_data(Assignor::Sticky, None, -1),
        "sticky-user-data-v1" => {
            user_data(Assignor::Sticky, Some(&owned(&[("b", 1), ("a", 0), ("b", 0)])), 7)
        }
        "sticky-user-data-v1-nothing-owned" => user_data(Assignor::Sticky, Some(&[]), 3),
        "sticky-user-data-v0" => {
            // Only read: a member that claims these partitions without a generation.
            let bytes = unhex("00000001000161000000020000000000000002");
            let subscription = Subscription {
                version: 0,
                topics: vec!["a".to_owned()],
                user_data: Some(bytes.clone()),
                owned_partitions: [].into_iter().collect(),
                generation_id: -1,
                rack_id: None,
            };
            let member = Member::read(Assignor::Sticky, Arc::from("m"), None, &subscription);
            assert_eq!((member.owned, member.generation), (owned(&[("a", 0), ("a", 2)]), -1));
            Some(bytes)
        }
        "cooperative-user-data-before-first-assignment" => {
            user_data(Assignor::CooperativeSticky, None, -1)
        }
        "cooperative-user-data-generation-42" => user_data(Assignor::CooperativeSticky, None, 42),
        _ => panic!("unknown row {name}"),
    }
}

fn unhex(text: &str) -> Vec<u8> {
    let digits = text.as_bytes().chunks(2);
    digits.map(|pair| u8::from_str_radix(std::str::from_utf8(pair).unwrap(), 16).unwrap()).collect()
}

fn hex(bytes: &[u8]) -> String {
    bytes.iter().map(|byte| format!("{byte:02x}")).collect()
}

fn table<T: DeserializeOwned>(name: &str) -> T {
    let path = orrery_testing::tests().join(format!("tables/{name}.json"));
    serde_json::from_str(&std::fs::read_to_string(path).unwrap()).unwrap()
}
