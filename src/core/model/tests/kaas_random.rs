//! Checks a kaas cluster's invariants under random requests, commands and file changes.
//!
//! Set `SEED=7` to run and print one sequence, or `RUNS=100000` to run more of them.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use orrery_model::kaas::cluster::Cluster;
use orrery_model::kaas::command::{Clock, Command, Setup};
use orrery_model::protocol::api::{
    CommittedOffset, ErrorCode, FetchedGroup, FindCoordinator, Heartbeat, Identity, InitProducerId,
    JoinGroup, LeaveGroup, ListGroups, OffsetCommit, OffsetDelete, OffsetFetch, Producer, Protocol,
    Request, Response, SyncGroup, Topic, TxnOffsetCommit,
};
use orrery_model::protocol::design::RULES;
use orrery_model::protocol::event::EventKind;
use orrery_model::protocol::handler::RequestEnvelope;
use orrery_testing::Tally;
use orrery_testing::random::{Random, every_seed};
use strum::VariantArray;

#[derive(Clone, Copy, Debug, PartialEq, VariantArray)]
enum Rule {
    GenerationNeverFalls,
    RequestIsAnsweredOnce,
    HeldRequestIsNotLost,
    DelayedRequestIsNotLost,
    TimerHasItsGroupAndIsUnique,
    TimerHasItsMember,
}

#[test]
fn random_inputs_preserve_invariants() {
    let tally = Tally::new(Rule::VARIANTS);
    every_seed(2_000, |seed, print| Run::new(seed, print, &tally).play());
}

struct Run<'t> {
    tally: &'t Tally<Rule>,
    random: Random,
    cluster: Cluster,
    print: bool,
    sent: u64,
    answered: BTreeSet<u64>,
    /// The group and identity from each JoinGroup response.
    known: Vec<(Arc<str>, Identity)>,
    /// The producers from InitProducerId responses.
    producers: Vec<Producer>,
    /// Group of each JoinGroup, transactional id of each InitProducerId.
    asked: BTreeMap<u64, Arc<str>>,
    /// The last generation seen, by broker and group.
    generations: BTreeMap<(Option<Arc<str>>, Arc<str>), i32>,
}

impl<'t> Run<'t> {
    fn new(seed: u64, print: bool, tally: &'t Tally<Rule>) -> Self {
        let mut random = Random::new(seed);
        let mut setup = Setup {
            topics: Some([("t".to_owned(), 3), ("u".to_owned(), 1)].into_iter().collect()),
            clock: random.one_of(&[Clock::Manual, Clock::Auto]),
            seed,
            ..Setup::default()
        };
        // One run in four uses a faulty rule variant.
        if random.below(4) == 0 {
            let rule = RULES[random.below(RULES.len() as u64) as usize];
            let variant = rule.variants[random.below(rule.variants.len() as u64) as usize];
            setup.rules.set(rule.id, variant).unwrap();
        }
        Self {
            cluster: Cluster::new(&setup).unwrap(),
            tally,
            random,
            print,
            sent: 0,
            answered: BTreeSet::new(),
            known: Vec::new(),
            producers: Vec::new(),
            asked: BTreeMap::new(),
            generations: BTreeMap::new(),
        }
    }

    fn play(mut self) {
        for _ in 0..STEPS {
            let wait = self.random.one_of(&[0, 0, 1, 700, 3_000, 9_999, 31_000]);
            self.cluster.advance_to(self.cluster.now() + wait).unwrap();
            if self.random.below(6) == 0 {
                let command = self.command();
                if self.print {
                    println!("t={} {command:?}", self.cluster.now());
                }
                // A command that is invalid in the current state fails without effect.
                let _ = self.cluster.apply(&command);
            } else {
                self.request();
            }
            self.check();
        }
        // Stopping all brokers completes every pending request.
        for broker in self.cluster.live() {
            let broker = broker.to_string();
            self.cluster.apply(&Command::Kill { broker }).unwrap();
        }
        self.cluster.advance_to(self.cluster.now() + 10).unwrap();
        self.check();
        assert_eq!((self.cluster.waiting(), self.cluster.deadlines().count()), (0, 0));
    }

    fn command(&mut self) -> Command {
        let broker = self.random.one_of(&["kaas-0", "kaas-1", "kaas-2"]).to_owned();
        let file = self.random.one_of(&[
            "__consumer_offsets/g.json",
            "__consumer_offsets/dir.json/x",
            "assignment.json",
            "txn_state/slot-12.json",
            "producer_ids/kaas-0.json",
            "producer_fences/from-kaas-1.json",
        ]);
        let path = file.to_owned();
        match self.random.below(20) {
            0 => Command::Kill { broker },
            1..=3 => Command::Restart { broker },
            4 => Command::Drain { broker },
            5 => Command::Isolate { broker, volume: self.random.below(2) == 0 },
            6 => Command::Rejoin { broker },
            7 => Command::DeleteTopic { topic: "u".to_owned() },
            8 => Command::Remove { broker },
            9 => Command::MoveController { to: broker, apply: None },
            10 => Command::Quiet { broker, groups: None },
            11 => Command::WriteFails { path, broker: None, times: Some(2) },
            12 => Command::PutFile {
                path,
                text: self
                    .random
                    .one_of(&[
                        "",
                        "{",
                        "[]",
                        "{}",
                        r#"{"offsets":{"t/0":9}}"#,
                        r#"{"nextBlock":9223372036854775807}"#,
                    ])
                    .to_owned(),
            },
            13 => Command::RemoveFile { path },
            14 => Command::Reap,
            15 => Command::Disconnect { broker },
            16 => Command::Reconnect { broker },
            _ => Command::Recompute { apply: None },
        }
    }

    fn request(&mut self) {
        let (group, who) = if self.random.below(5) > 0 && !self.known.is_empty() {
            let at = self.random.below(self.known.len() as u64) as usize;
            self.known[at].clone()
        } else {
            let who = Identity {
                member_id: Arc::from(self.random.one_of(&["", "", "nobody"])),
                group_instance_id: self.random.one_of(&[None, None, Some("i1")]).map(Arc::from),
                generation_id: self.random.one_of(&[-1, 0, 1]),
            };
            (
                Arc::from(self.random.one_of(&[
                    "g",
                    "g",
                    "audit",
                    "",
                    "../assignment",
                    "a/b",
                    "dir",
                ])),
                who,
            )
        };
        let owner = self.cluster.owner(&group, None).broker;
        let broker = match owner.filter(|_| self.random.below(9) > 0) {
            Some(owner) if self.cluster.broker_ids().contains(&owner) => owner.to_string(),
            _ => "kaas-0".to_owned(),
        };
        let (request, about) = self.body(&group, &who);
        let version =
            orrery_model::kaas::versions::negotiate(&request, self.random.below(10) as i16);
        if self.print {
            println!("t={} to {broker} v{version}: {request:?}", self.cluster.now());
        }
        let message = RequestEnvelope {
            broker: broker.into(),
            name: None,
            version,
            client_id: "c".into(),
            request,
            delay_ms: self.random.one_of(&[0, 0, 0, 5]),
        };
        // Sending to an unknown broker fails.
        if let Ok(id) = self.cluster.send(message) {
            self.sent += 1;
            self.asked.insert(id, about);
        }
    }

    /// Returns a random request and its group id or transactional id.
    fn body(&mut self, group_id: &Arc<str>, who: &Identity) -> (Request, Arc<str>) {
        let (group_id, who) = (group_id.clone(), who.clone());
        let about = group_id.clone();
        let at = |topic: &str| Topic {
            name: Arc::from(topic),
            partitions: vec![CommittedOffset {
                partition_index: 0,
                committed_offset: self.sent as i64,
                committed_leader_epoch: -1,
                committed_metadata: Some(Arc::from("m")),
                commit_timestamp: -1,
            }],
        };
        let topics = vec![at("t"), at("u")];
        let request = match self.random.below(24) {
            0..=7 => Request::JoinGroup(self.join(group_id, who)),
            8..=11 => Request::SyncGroup(SyncGroup {
                group_id,
                protocol_type: None,
                protocol_name: None,
                assignments: vec![(who.member_id.clone(), Arc::from(*b"A"))],
                who,
            }),
            12 => Request::Heartbeat(Heartbeat { group_id, who }),
            13 => Request::LeaveGroup(LeaveGroup {
                group_id,
                members: vec![(who.member_id, who.group_instance_id)],
            }),
            14 | 15 => {
                Request::OffsetCommit(OffsetCommit { group_id, who, retention_time_ms: -1, topics })
            }
            16 => Request::OffsetDelete(OffsetDelete {
                group_id,
                topics: vec![Topic { name: Arc::from("t"), partitions: vec![0, 1] }],
            }),
            17 => Request::DeleteGroups(vec![group_id]),
            18 => self.read_request(group_id),
            _ => return self.transaction(group_id, who, topics),
        };
        (request, about)
    }

    fn join(&mut self, group_id: Arc<str>, who: Identity) -> JoinGroup {
        let protocols =
            self.random.one_of(&[&["range"][..], &["range", "sticky"], &["sticky"], &[]]);
        let protocol =
            |name: &&str| Protocol { name: Arc::from(*name), metadata: Arc::from(*b"m") };
        JoinGroup {
            group_id,
            session_timeout_ms: self.random.one_of(&[6_000, 10_000, 1, -1]),
            rebalance_timeout_ms: self.random.one_of(&[-1, 2_000, 30_000]),
            member_id: who.member_id,
            group_instance_id: who.group_instance_id,
            protocol_type: Arc::from(self.random.one_of(&["consumer", "connect", ""])),
            protocols: protocols.iter().map(protocol).collect(),
        }
    }

    /// Returns a random read-only request.
    fn read_request(&mut self, group_id: Arc<str>) -> Request {
        match self.random.below(4) {
            0 => Request::DescribeGroups(vec![group_id]),
            1 => Request::ListGroups(ListGroups {
                states_filter: vec![Arc::from("Stable")],
                types_filter: Vec::new(),
            }),
            2 => Request::FindCoordinator(FindCoordinator {
                key_type: self.random.one_of(&[0, 1, 2]),
                coordinator_keys: vec![group_id],
            }),
            _ => Request::OffsetFetch(OffsetFetch {
                groups: vec![FetchedGroup {
                    member_id: None,
                    member_epoch: -1,
                    group_id,
                    topics: None,
                }],
                require_stable: true,
            }),
        }
    }

    fn transaction(
        &mut self,
        group_id: Arc<str>,
        who: Identity,
        topics: Vec<Topic<CommittedOffset>>,
    ) -> (Request, Arc<str>) {
        if self.producers.is_empty() || self.random.below(4) == 0 {
            let id: Arc<str> = Arc::from(self.random.one_of(&["pay-0", "pay-1"]));
            let request = InitProducerId {
                transactional_id: Some(id.clone()),
                transaction_timeout_ms: self.random.one_of(&[0, 5_000, 60_000]),
                claim: (-1, -1),
            };
            return (Request::InitProducerId(request), id);
        }
        let at = self.random.below(self.producers.len() as u64) as usize;
        let producer = self.producers[at].clone();
        let about = producer.transactional_id.clone();
        let request = match self.random.below(4) {
            0 => Request::AddOffsetsToTxn(producer, group_id),
            1 => {
                let partitions = vec![Topic { name: Arc::from("t"), partitions: vec![0, 2] }];
                Request::AddPartitionsToTxn(producer, partitions)
            }
            2 => Request::TxnOffsetCommit(TxnOffsetCommit {
                group_id,
                who,
                producer_id: producer.producer_id,
                topics,
            }),
            _ => Request::EndTxn(producer, self.random.below(2) == 0),
        };
        (request, about)
    }

    fn check(&mut self) {
        for event in self.cluster.take_events() {
            if self.print {
                println!("    {event}");
            }
            let Some(group) = &event.group else { continue };
            let place = (event.broker.clone(), group.clone());
            match event.what {
                EventKind::GroupRemoved | EventKind::GroupCreated => {
                    self.generations.remove(&place);
                }
                EventKind::StateChanged { generation, .. } => {
                    if let Some(before) = self.generations.insert(place, generation) {
                        self.tally.count(Rule::GenerationNeverFalls);
                        assert!(before <= generation, "{event}");
                    }
                }
                _ => {}
            }
        }
        for answer in self.cluster.take_responses() {
            self.tally.count(Rule::RequestIsAnsweredOnce);
            assert!(self.answered.insert(answer.request), "answered twice: {answer:?}");
            let about = self.asked.remove(&answer.request).unwrap();
            match answer.response {
                Response::JoinGroup(joined) if joined.error_code == ErrorCode::None => {
                    let who = Identity {
                        member_id: joined.member_id,
                        group_instance_id: None,
                        generation_id: joined.generation_id,
                    };
                    self.known.push((about, who));
                }
                Response::InitProducerId(ErrorCode::None, producer_id, producer_epoch) => {
                    self.producers.push(Producer {
                        transactional_id: about,
                        producer_id,
                        producer_epoch,
                    });
                }
                _ => {}
            }
        }
        let on_their_way =
            self.cluster.deadlines().filter(|due| due.what == "arrival").count() as u64;
        let unanswered = self.sent - self.answered.len() as u64;
        let (tally, held) = (self.tally, self.cluster.waiting());
        tally.count_if(Rule::HeldRequestIsNotLost, held > 0);
        tally.count_if(Rule::DelayedRequestIsNotLost, on_their_way > 0);
        assert_eq!(unanswered, held + on_their_way, "a request is lost");
        self.check_timers();
    }

    /// Checks that every timer refers to an existing group or member, and that none is duplicated.
    fn check_timers(&self) {
        let mut seen = BTreeSet::new();
        for due in self.cluster.deadlines() {
            let Some(group) = &due.group else { continue };
            self.tally.count(Rule::TimerHasItsGroupAndIsUnique);
            let Some(view) = self.cluster.group(group, Some(&due.broker)) else {
                panic!("a timer of a group that is not there: {due:?}");
            };
            if let Some(member) = &due.member {
                self.tally.count(Rule::TimerHasItsMember);
                assert!(
                    view.members().contains(member),
                    "a timer of a member that is not there: {due:?}"
                );
            }
            let key = (due.broker.clone(), group.clone(), due.what, due.member.clone());
            assert!(seen.insert(key), "two timers of a kind: {due:?}");
        }
    }
}

const STEPS: u64 = 100;
