//! The same clients speak to Kafka and to kaas: where the two first differ, and which difference it is.
//!
//! Set `SEED=7` to play one script and print both sides.

use std::collections::BTreeMap;
use std::sync::Arc;

use orrery_model::kaas::cluster;
use orrery_model::kaas::command;
use orrery_model::kafka;
use orrery_model::protocol::api::{
    CommittedOffset, ErrorCode, FetchedGroup, Heartbeat, Identity, JoinGroup, LeaveGroup,
    ListGroups, OffsetCommit, OffsetDelete, OffsetFetch, Protocol, Request, Response, SyncGroup,
    Topic,
};
use orrery_model::protocol::design::Rules;
use orrery_model::protocol::handler::{RequestEnvelope, ResponseEnvelope};
use orrery_model::protocol::version::Version;
use orrery_testing::Tally;
use orrery_testing::random::{Random, every_seed};

/// docs/MODEL.md has a line for each.
#[test]
fn every_first_difference_is_a_known_one() {
    let model = include_str!("../../../../docs/MODEL.md");
    let tally = Tally::new(&Vec::from_iter(KNOWN.iter().map(|(known, _)| *known)));
    every_seed(500, |seed, print| {
        for version in Version::ALL {
            let difference = Script::new(seed, version, print).play();
            let known = KNOWN.iter().find(|(known, _)| *known == difference);
            let (_, row) = known.unwrap_or_else(|| panic!("{difference:?} is not known"));
            assert!(model.contains(&format!("\n| {row} | ")), "docs/MODEL.md: {row}");
            tally.count(difference);
        }
    });
}

/// The request that is answered differently, the rules that decided, and whether at different times.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
struct Difference {
    api: &'static str,
    kaas: &'static str,
    kafka: &'static str,
    other_ms: bool,
}

const fn at_once(api: &'static str, kaas: &'static str, kafka: &'static str) -> Difference {
    Difference { api, kaas, kafka, other_ms: false }
}

const fn in_time(api: &'static str, kaas: &'static str, kafka: &'static str) -> Difference {
    Difference { other_ms: true, ..at_once(api, kaas, kafka) }
}

/// With the line of docs/MODEL.md that explains it.
const KNOWN: &[(Difference, &str)] = &[
    (at_once("DeleteGroups", "wire-code-67", "delete"), "DeleteGroups of a group with members"),
    (at_once("DescribeGroups", "show", "describe"), "DescribeGroups"),
    (at_once("Heartbeat", "beat", "heartbeat"), "Heartbeat before the leader has synced"),
    (
        at_once("Heartbeat", "known-member", "heartbeat"),
        "Session of a member whose JoinGroup waits",
    ),
    (at_once("SyncGroup", "known-member", "sync"), "Session of a member whose JoinGroup waits"),
    (
        in_time("JoinGroup", "session-while-waiting", "join-phase"),
        "Session of a member whose JoinGroup waits",
    ),
    (
        at_once("JoinGroup", "session-while-waiting", "join-phase"),
        "Session of a member whose JoinGroup waits",
    ),
    (in_time("JoinGroup", "round", "join-phase"), "Delay of the first rebalance"),
    (in_time("JoinGroup", "round", "waits"), "Delay of the first rebalance"),
    (at_once("JoinGroup", "round", "join-phase"), "Leader"),
    (
        at_once("JoinGroup", "round", "rejoin"),
        "Follower that joins a Stable group again, unchanged",
    ),
    (at_once("JoinGroup", "round", "identity"), "Unknown or empty member id in JoinGroup"),
    (in_time("JoinGroup", "waits", "join-phase"), "Member removed during the join phase"),
    (at_once("LeaveGroup", "leave-group", "group-exists"), "LeaveGroup of an unknown group"),
    (at_once("OffsetCommit", "commit-unchecked", "group-exists"), "OffsetCommit from a non-member"),
    (at_once("OffsetCommit", "commit-unchecked", "identity"), "OffsetCommit from a non-member"),
    (at_once("OffsetDelete", "offset-delete", "delete"), "OffsetDelete"),
];

struct Script {
    random: Random,
    print: bool,
    kafka: Side,
    kaas: Side,
    kafka_cluster: kafka::cluster::Cluster,
    kaas_cluster: cluster::Cluster,
    apis: Vec<&'static str>,
    joins: Vec<Option<usize>>,
}

/// What the clients know of one of the two clusters.
#[derive(Default)]
struct Side {
    members: [Arc<str>; CLIENTS],
    generations: [i32; CLIENTS],
    answers: BTreeMap<u64, Told>,
}

#[derive(Debug)]
struct Told {
    at: u64,
    rule: &'static str,
    essence: String,
}

impl Script {
    fn new(seed: u64, version: Version, print: bool) -> Self {
        let topics = || [("t".to_owned(), 3)].into_iter().collect();
        let kafka = kafka::cluster::Setup { topics: topics(), seed, ..Default::default() };
        let kaas = command::Setup {
            brokers: vec!["kaas-0".to_owned()],
            topics: Some(topics()),
            rules: Rules::of(version),
            seed,
            ..Default::default()
        };
        Self {
            random: Random::new(seed),
            print,
            kafka: Side::default(),
            kaas: Side::default(),
            kafka_cluster: kafka::cluster::Cluster::new(&kafka).unwrap(),
            kaas_cluster: cluster::Cluster::new(&kaas).unwrap(),
            apis: Vec::new(),
            joins: Vec::new(),
        }
    }

    fn play(mut self) -> Difference {
        for _ in 0..300 {
            let wait = self.random.one_of(&[0, 0, 1, 500, 3_000, 5_000]);
            let now = self.kafka_cluster.now() + wait;
            self.kafka_cluster.advance_to(now).unwrap();
            self.kaas_cluster.advance_to(now).unwrap();
            self.request();
            self.kafka.hear(self.kafka_cluster.take_responses(), &self.joins);
            self.kaas.hear(self.kaas_cluster.take_responses(), &self.joins);
            if let Some(difference) = self.difference() {
                return difference;
            }
        }
        panic!("no difference in 300 requests");
    }

    fn request(&mut self) {
        let client = self.random.below(CLIENTS as u64) as usize;
        let shape = self.random.below(20);
        let is_join = shape < 7;
        for is_kaas in [false, true] {
            let side = if is_kaas { &self.kaas } else { &self.kafka };
            let request = side.request(client, shape);
            let message = RequestEnvelope {
                broker: if is_kaas { "kaas-0" } else { "b0" }.into(),
                name: None,
                // Before v4 Kafka gives a newcomer its id without sending it away first.
                version: if is_join {
                    3
                } else {
                    orrery_model::kaas::versions::negotiate(&request, 5)
                },
                client_id: format!("c{client}").into(),
                request,
                delay_ms: 0,
            };
            if self.print {
                println!(
                    "t={} {}: {:?}",
                    self.kafka_cluster.now(),
                    message.broker,
                    message.request
                );
            }
            if is_kaas {
                self.kaas_cluster.send(message).unwrap();
            } else {
                self.apis.push(message.request.name());
                self.joins.push(is_join.then_some(client));
                self.kafka_cluster.send(message).unwrap();
            }
        }
    }

    fn difference(&self) -> Option<Difference> {
        (0..self.apis.len() as u64).find_map(|request| {
            let (kafka, kaas) = (self.kafka.answers.get(&request), self.kaas.answers.get(&request));
            if kafka.map(|told| (told.at, &told.essence))
                == kaas.map(|told| (told.at, &told.essence))
            {
                return None;
            }
            if self.print {
                println!("kafka {kafka:?}\nkaas  {kaas:?}");
            }
            Some(Difference {
                api: self.apis[request as usize],
                kaas: kaas.map_or("waits", |told| told.rule),
                kafka: kafka.map_or("waits", |told| told.rule),
                other_ms: kafka.map(|told| told.at) != kaas.map(|told| told.at),
            })
        })
    }
}

impl Side {
    fn request(&self, client: usize, shape: u64) -> Request {
        let group_id: Arc<str> = Arc::from("g");
        let who = Identity {
            member_id: self.members[client].clone(),
            group_instance_id: None,
            generation_id: self.generations[client],
        };
        let protocol = |name: &str| Protocol { name: Arc::from(name), metadata: Arc::from(*b"m") };
        match shape {
            0..=6 => Request::JoinGroup(JoinGroup {
                group_id,
                session_timeout_ms: 10_000,
                rebalance_timeout_ms: 30_000,
                member_id: who.member_id,
                group_instance_id: None,
                protocol_type: Arc::from("consumer"),
                protocols: [protocol("range"), protocol("sticky")].into_iter().collect(),
            }),
            7..=10 => Request::SyncGroup(SyncGroup {
                group_id,
                protocol_type: Some(Arc::from("consumer")),
                protocol_name: Some(Arc::from("range")),
                assignments: self.members.iter().map(|id| (id.clone(), Arc::from(*b"A"))).collect(),
                who,
            }),
            11 | 12 => Request::Heartbeat(Heartbeat { group_id, who }),
            13 => {
                Request::LeaveGroup(LeaveGroup { group_id, members: vec![(who.member_id, None)] })
            }
            14 => Request::OffsetCommit(OffsetCommit {
                group_id,
                who,
                retention_time_ms: -1,
                topics: vec![Topic {
                    name: Arc::from("t"),
                    partitions: vec![CommittedOffset {
                        partition_index: 0,
                        committed_offset: 7,
                        committed_leader_epoch: -1,
                        committed_metadata: None,
                        commit_timestamp: -1,
                    }],
                }],
            }),
            15 => Request::OffsetDelete(OffsetDelete {
                group_id,
                topics: vec![Topic { name: Arc::from("t"), partitions: vec![0] }],
            }),
            16 => Request::DeleteGroups(vec![group_id]),
            17 => Request::DescribeGroups(vec![group_id]),
            18 => Request::ListGroups(ListGroups {
                states_filter: Vec::new(),
                types_filter: Vec::new(),
            }),
            _ => Request::OffsetFetch(OffsetFetch {
                groups: vec![FetchedGroup {
                    member_id: None,
                    member_epoch: -1,
                    group_id,
                    topics: Some(vec![Topic { name: Arc::from("t"), partitions: vec![0] }]),
                }],
                require_stable: false,
            }),
        }
    }

    fn hear(&mut self, answers: Vec<ResponseEnvelope>, joins: &[Option<usize>]) {
        for answer in answers {
            if let (Response::JoinGroup(joined), Some(client)) =
                (&answer.response, joins[answer.request as usize])
                && joined.error_code == ErrorCode::None
            {
                self.members[client] = joined.member_id.clone();
                self.generations[client] = joined.generation_id;
            }
            let told = Told {
                at: answer.at,
                rule: answer.rule.id,
                essence: self.essence(&answer.response),
            };
            self.answers.insert(answer.request, told);
        }
    }

    /// An answer without what is only written differently: member ids, their order, and what says "none".
    fn essence(&self, response: &Response) -> String {
        let mut response = response.clone();
        match &mut response {
            Response::JoinGroup(joined) => {
                joined.members.sort_by_key(|member| self.name(&member.member_id));
                joined.protocol_type = None;
                if joined.error_code != ErrorCode::None {
                    (joined.generation_id, joined.member_id) = (-1, Arc::default());
                }
            }
            Response::SyncGroup(synced) => {
                (synced.protocol_type, synced.protocol_name) = (None, None)
            }
            Response::OffsetFetch(groups) => {
                let offsets = groups.iter_mut().flat_map(|group| &mut group.topics);
                offsets
                    .flat_map(|topic| &mut topic.partitions)
                    .for_each(|offset| offset.metadata = None);
            }
            _ => {}
        }
        let mut text = format!("{response:?}");
        for (client, id) in self.members.iter().enumerate().filter(|(_, id)| !id.is_empty()) {
            text = text.replace(&**id, &format!("c{client}"));
        }
        text
    }

    fn name(&self, id: &str) -> Option<usize> {
        self.members.iter().position(|own| **own == *id)
    }
}

const CLIENTS: usize = 3;
