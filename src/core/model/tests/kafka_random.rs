//! Checks the invariants of Kafka's coordinator under random requests and commands.
//!
//! Set `SEED=7` to run and print one sequence, or `RUNS=100000` to run more of them.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use orrery_model::kafka::cluster::{Cluster, Command, PartitionSelector, Setup};
use orrery_model::kafka::config::Config;
use orrery_model::protocol::Cluster as _;
use orrery_model::protocol::Timer;
use orrery_model::protocol::api::{
    CommittedOffset, ErrorCode, FetchedGroup, Heartbeat, Identity, JoinGroup, LeaveGroup,
    ListGroups, Marker, OffsetCommit, OffsetDelete, OffsetFetch, Protocol, Request, Response,
    SyncGroup, Topic, TxnOffsetCommit,
};
use orrery_model::protocol::event::EventKind;
use orrery_model::protocol::group::ResidentGroup;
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
    /// The group id and instance id of each request that may return an identity.
    joins: BTreeMap<u64, (Arc<str>, Option<Arc<str>>)>,
    /// The last generation seen, by broker and group. An isolated broker has its own.
    generations: BTreeMap<(Option<Arc<str>>, Arc<str>), i32>,
}

impl<'t> Run<'t> {
    fn new(seed: u64, print: bool, tally: &'t Tally<Rule>) -> Self {
        let mut random = Random::new(seed);
        let config = Config {
            group_initial_rebalance_delay_ms: random.one_of(&[0, 3_000]),
            group_max_size: random.one_of(&[2, 3, 2_147_483_647]),
            offsets_retention_minutes: random.one_of(&[1, 10_080]),
            offsets_retention_check_interval_ms: random.one_of(&[7_000, 600_000]),
            ..Config::default()
        };
        let setup = Setup {
            brokers: vec!["b0".to_owned(), "b1".to_owned()],
            topics: [("t".to_owned(), 3), ("u".to_owned(), 1)].into_iter().collect(),
            config,
            seed,
            ..Setup::default()
        };
        Self {
            cluster: Cluster::new(&setup).unwrap(),
            tally,
            random,
            print,
            sent: 0,
            answered: BTreeSet::new(),
            known: Vec::new(),
            joins: BTreeMap::new(),
            generations: BTreeMap::new(),
        }
    }

    fn play(mut self) {
        for _ in 0..STEPS {
            let wait = self.random.one_of(&[0, 0, 1, 700, 3_000, 9_999, 31_000]);
            self.cluster.advance_to(self.cluster.now() + wait).unwrap();
            if self.random.below(12) == 0 {
                let command = self.command();
                // A broker that is down cannot lead.
                let _ = self.cluster.apply(&command);
            } else {
                self.request();
            }
            self.check();
        }
    }

    fn command(&mut self) -> Command {
        let broker = self.random.one_of(&["b0", "b1"]).to_owned();
        match self.random.below(8) {
            0 => Command::Kill { broker },
            1 | 2 => Command::Restart {
                broker,
                load_ms: self.random.one_of(&[0, 500]),
                config: Vec::new(),
            },
            3 => Command::Isolate { broker },
            4 => Command::Rejoin { broker },
            5 => Command::DeleteTopic { topic: "u".to_owned() },
            _ => Command::Leader {
                partitions: PartitionSelector::All,
                broker: (self.random.below(4) > 0).then_some(broker),
                load_ms: self.random.one_of(&[0, 500]),
            },
        }
    }

    fn request(&mut self) {
        let group: Arc<str> = Arc::from(self.random.one_of(&["g", "g", "g2", ""]));
        let member = self.random.below(5) > 0 && !self.known.is_empty();
        let (group, who) = if member {
            let at = self.random.below(self.known.len() as u64) as usize;
            self.known[at].clone()
        } else {
            let who = Identity {
                member_id: Arc::from(self.random.one_of(&["", "", "nobody"])),
                group_instance_id: self
                    .random
                    .one_of(&[None, None, Some("i1"), Some("i2")])
                    .map(Arc::from),
                generation_id: self.random.one_of(&[-1, 0, 1]),
            };
            (group, who)
        };
        let version = self.random.below(10) as i16;
        let request = self.body(&group, &who);
        let is_join = matches!(request, Request::JoinGroup(_));
        let broker = match self.cluster.leader(&group).filter(|_| self.random.below(9) > 0) {
            Some(leader) => leader.to_string(),
            None => "b0".to_owned(),
        };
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
        let id = self.cluster.send(message).unwrap();
        self.sent += 1;
        if is_join {
            self.joins.insert(id, (group, who.group_instance_id));
        }
    }

    fn body(&mut self, group_id: &Arc<str>, who: &Identity) -> Request {
        let (group_id, who) = (group_id.clone(), who.clone());
        let at = |partition_index| CommittedOffset {
            partition_index,
            committed_offset: 7,
            committed_leader_epoch: -1,
            committed_metadata: None,
            commit_timestamp: -1,
        };
        let topics = vec![Topic { name: Arc::from("t"), partitions: vec![at(0), at(9)] }];
        let producer_id = self.random.one_of(&[1, 2]);
        match self.random.below(20) {
            0..=6 => Request::JoinGroup(self.join(group_id, who)),
            7..=10 => Request::SyncGroup(SyncGroup {
                group_id,
                protocol_type: Some(Arc::from("consumer")),
                protocol_name: Some(Arc::from("range")),
                assignments: vec![(who.member_id.clone(), Arc::from(*b"A"))],
                who,
            }),
            11 | 12 => Request::Heartbeat(Heartbeat { group_id, who }),
            13 => Request::LeaveGroup(LeaveGroup {
                group_id,
                members: vec![(who.member_id, who.group_instance_id)],
            }),
            14 => {
                Request::OffsetCommit(OffsetCommit { group_id, who, retention_time_ms: -1, topics })
            }
            15 => Request::TxnOffsetCommit(TxnOffsetCommit { group_id, who, producer_id, topics }),
            16 => Request::WriteTxnMarkers(vec![Marker {
                producer_id,
                transaction_result: self.random.below(2) == 0,
                topics: vec![Topic {
                    name: Arc::from("__consumer_offsets"),
                    partitions: vec![self.cluster.partition(&group_id) as i32],
                }],
            }]),
            17 => Request::OffsetDelete(OffsetDelete {
                group_id,
                topics: vec![Topic { name: Arc::from("t"), partitions: vec![0] }],
            }),
            18 => Request::DeleteGroups(vec![group_id]),
            _ => self.read_request(group_id),
        }
    }

    fn join(&mut self, group_id: Arc<str>, who: Identity) -> JoinGroup {
        JoinGroup {
            group_id,
            session_timeout_ms: self.random.one_of(&[6_000, 10_000, 1]),
            rebalance_timeout_ms: self.random.one_of(&[-1, 2_000, 30_000]),
            member_id: who.member_id,
            group_instance_id: who.group_instance_id,
            protocol_type: Arc::from(self.random.one_of(&["consumer", "consumer", "connect"])),
            protocols: self.protocols(),
        }
    }

    /// Returns a random read-only request.
    fn read_request(&mut self, group_id: Arc<str>) -> Request {
        match self.random.below(3) {
            0 => Request::DescribeGroups(vec![group_id]),
            1 => Request::ListGroups(ListGroups {
                states_filter: Vec::new(),
                types_filter: Vec::new(),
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

    fn protocols(&mut self) -> Arc<[Protocol]> {
        let names = self.random.one_of(&[
            &["range"][..],
            &["range", "sticky"],
            &["sticky", "range"],
            &["sticky"],
            &[],
        ]);
        let protocol =
            |name: &&str| Protocol { name: Arc::from(*name), metadata: Arc::from(*b"m") };
        names.iter().map(protocol).collect()
    }

    fn check(&mut self) {
        for event in self.cluster.take_events() {
            if self.print {
                println!("    {event}");
            }
            let Some(group) = &event.group else { continue };
            let place = (event.broker.clone(), group.clone());
            match event.what {
                // The latest stored record may have an older generation.
                EventKind::GroupLoaded { generation, .. } => {
                    self.generations.insert(place, generation);
                }
                EventKind::GroupRemoved | EventKind::GroupUnloaded | EventKind::GroupCreated => {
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
            let join = self.joins.remove(&answer.request);
            if let (Response::JoinGroup(joined), Some((group, instance))) = (answer.response, join)
                && matches!(joined.error_code, ErrorCode::None | ErrorCode::MemberIdRequired)
            {
                let who = Identity {
                    member_id: joined.member_id,
                    group_instance_id: instance,
                    generation_id: joined.generation_id,
                };
                self.known.push((group, who));
            }
        }
        let on_their_way =
            self.cluster.timers().filter(|due| due.what == Timer::Arrival).count() as u64;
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
        for due in self.cluster.timers() {
            let Some(group) = &due.group else { continue };
            self.tally.count(Rule::TimerHasItsGroupAndIsUnique);
            let view = self.cluster.group(group, Some(&due.broker));
            let view =
                view.unwrap_or_else(|| panic!("a timer of a group that is not there: {due:?}"));
            if let Some(member) = &due.member {
                self.tally.count(Rule::TimerHasItsMember);
                let is_there = view.members().iter().any(|own| own.id == member)
                    || view.pending_members().contains(member);
                assert!(is_there, "a timer of a member that is not there: {due:?}");
            }
            let kind = if due.what == Timer::InitialDelay { Timer::JoinPhase } else { due.what };
            let key = (due.broker.clone(), group.clone(), kind, due.member.clone());
            assert!(seen.insert(key), "two timers of a kind: {due:?}");
        }
    }
}

const STEPS: u64 = 100;
