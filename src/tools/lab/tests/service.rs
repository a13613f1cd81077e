//! A service in virtual time: one consumer per group, which reads partition 0 of its topics.

use std::collections::BTreeMap;

use bytes::{Buf, Bytes};
use kafka_protocol::records::RecordBatchDecoder;
use orrery_lab::{Conditions, Lab, Output, Report, Source};
use serde_json::{Value, json};

use super::records::batch_in;
use super::wire::{Request, read_text};

pub struct Service {
    pub lab: Lab,
    pub now: u64,
    /// The ids of the lab's notices so far.
    pub notices: Vec<&'static str>,
    /// By group id, which is also the client id.
    consumers: BTreeMap<&'static str, Consumer>,
    /// By client id and broker.
    connections: BTreeMap<(String, String), u32>,
    last_connection: u32,
}

#[derive(Default)]
struct Consumer {
    member: String,
    generation: i32,
    positions: BTreeMap<&'static str, i64>,
}

impl Service {
    /// A Kafka cluster with one broker and the topic `orders`, unless `options` say otherwise.
    pub fn new(options: &Value) -> Self {
        let mut all = json!({"flavor": "kafka", "brokers": 1, "topics": {"orders": 1}});
        let given = options.as_object().unwrap().clone();
        all.as_object_mut().unwrap().extend(given);
        let mut lab = Lab::new(Source::Empty, &serde_json::from_value(all).unwrap()).unwrap();
        for (broker, port) in lab.brokers().to_vec().iter().zip(9092..) {
            lab.set_port(&broker.id, port);
        }
        Self {
            lab,
            now: 0,
            notices: Vec::new(),
            consumers: BTreeMap::new(),
            connections: BTreeMap::new(),
            last_connection: 0,
        }
    }

    /// Has the lab write one record per second to each of these topics, and none to the others.
    pub fn produce(&mut self, topics: &[&str]) {
        let rates = topics.iter().map(|topic| ((*topic).to_owned(), 1));
        self.lab.produce(&rates.collect(), None).unwrap();
    }

    /// Joins a group, or rejoins it with other topics. That takes 3 s.
    pub fn join(&mut self, group: &'static str, topics: &[&'static str]) {
        let member = self.consumers.entry(group).or_default().member.clone();
        let join = Request::of_client(group, 11, 2).text(group).i32(300_000).i32(300_000);
        let join = join.text(&member).text("consumer").i32(1).text("range");
        let at_once = self.ask_coordinator(group, &join.bytes(b""));
        self.now += 3_000;
        self.lab.advance_to(self.now);
        let mut joined = at_once.or_else(|| self.response()).unwrap();
        joined.advance(4);
        assert_eq!(joined.get_i16(), 0);
        let generation = joined.get_i32();
        let [_protocol, _leader, member] = [(); 3].map(|()| read_text(&mut joined));
        let mut assignment = vec![0, 0, 0, 0, 0, topics.len() as u8];
        for topic in topics {
            assignment.extend([0, topic.len() as u8]);
            assignment.extend([topic.as_bytes(), &[0, 0, 0, 1, 0, 0, 0, 0]].concat());
        }
        assignment.extend([0; 4]);
        self.consumers.insert(
            group,
            Consumer {
                member: member.clone(),
                generation,
                positions: topics.iter().map(|topic| (*topic, 0)).collect(),
            },
        );
        let sync = self.as_member(group, 14, 0).i32(1).text(&member);
        let mut synced = self.ask_coordinator(group, &sync.bytes(&assignment)).unwrap();
        assert_eq!(synced.get_i16(), 0);
    }

    pub fn leave(&mut self, group: &'static str) {
        let member = self.consumers.remove(group).unwrap().member;
        let leave = Request::of_client(group, 13, 0).text(group).text(&member);
        assert_eq!(self.ask_coordinator(group, &leave).unwrap().get_i16(), 0);
    }

    /// Each second, every consumer sends a heartbeat, and then `work` runs.
    pub fn run(&mut self, seconds: u64, mut work: impl FnMut(&mut Self)) {
        for _ in 0..seconds {
            self.now += 1_000;
            self.lab.advance_to(self.now);
            for group in Vec::from_iter(self.consumers.keys().copied()) {
                self.ask_coordinator(group, &self.heartbeat(group));
            }
            work(self);
        }
    }

    /// Fetches from whichever broker leads the partition. Returns the values, and that broker.
    pub fn fetch_from(
        &mut self,
        group: &'static str,
        topic: &'static str,
    ) -> Option<(Vec<String>, String)> {
        let position = self.consumers[group].positions[topic];
        let request = Request::of_client(group, 1, 4).i32(-1).i32(0).i32(0).i32(i32::MAX);
        let request = request.raw(&[1]).i32(1).text(topic).i32(1).i32(0);
        let request = request.i64(position).i32(i32::MAX);
        let brokers = self.lab.brokers().to_vec();
        brokers.iter().filter(|broker| broker.up).find_map(|broker| {
            let mut body = self.send(group, &broker.id, &request)?;
            body.advance(18 + topic.len());
            (body.get_i16() == 0).then_some(())?;
            body.advance(24);
            let batches = RecordBatchDecoder::decode_all(&mut body).unwrap();
            let records = Vec::from_iter(batches.into_iter().flat_map(|batch| batch.records));
            let end = records.last().map_or(position, |last| last.offset + 1);
            self.consumers.get_mut(group)?.positions.insert(topic, end);
            let values = records.iter().filter_map(|record| record.value.as_deref());
            let values = values.map(|value| String::from_utf8_lossy(value).into_owned());
            Some((values.collect(), broker.id.to_string()))
        })
    }

    pub fn fetch(&mut self, group: &'static str, topic: &'static str) -> Vec<String> {
        self.fetch_from(group, topic).unwrap_or_default().0
    }

    /// Fetches, and prints each value.
    pub fn process(&mut self, group: &'static str, topic: &'static str) {
        for value in self.fetch(group, topic) {
            self.lab.processed_in(None, &value);
        }
    }

    /// Commits the positions of all topics. Returns whether a response came.
    pub fn commit(&mut self, group: &'static str) -> bool {
        let positions = self.consumers[group].positions.clone();
        let mut request = self.as_member(group, 8, 2).i64(-1).i32(positions.len() as i32);
        for (topic, position) in positions {
            request = request.text(topic).i32(1).i32(0).i64(position).text("");
        }
        self.ask_coordinator(group, &request).is_some()
    }

    /// Writes two records as a client's producer does, with `transaction` in one that stays open.
    pub fn append(&mut self, topic: &str, sequence: i32, transaction: Option<&str>) {
        let broker = self.lab.brokers()[0].id.to_string();
        let mut request = Request::new(0, 3);
        request = match transaction {
            Some(id) => {
                self.send("test", &broker, &Request::new(22, 0).text(id).i32(900_000));
                let add = Request::new(24, 0).text(id).i64(1).i16(0);
                self.send("test", &broker, &add.i32(1).text(topic).i32(1).i32(0));
                request.text(id)
            }
            None => request.i16(-1),
        };
        let request = request.i16(1).i32(1_000).i32(1).text(topic).i32(1).i32(0);
        let request = request.bytes(&batch_in(transaction.is_some(), 0, sequence, 1));
        let mut body = self.send("test", &broker, &request).unwrap();
        body.advance(14 + topic.len());
        assert_eq!(body.get_i16(), 0);
    }

    /// Closes a client's connections, as it does when a request times out.
    pub fn reconnect(&mut self, client: &str) {
        for (_, id) in self.connections.extract_if(.., |(own, _), _| own == client) {
            self.lab.disconnect(id);
        }
    }

    pub fn apply(&mut self, step: &Value) {
        self.lab.apply(&step.to_string()).unwrap();
        self.response();
    }

    pub fn report(&mut self, conditions: &[&str]) -> Report {
        let conditions = Vec::from_iter(conditions.iter().map(|text| (*text).to_owned()));
        self.lab.report(&Conditions::parse(&conditions).unwrap())
    }

    pub fn coordinator(&self, group: &str) -> Option<String> {
        Some(self.lab.simulation().cluster().coordinator(group)?.to_owned())
    }

    pub fn ask_coordinator(&mut self, group: &str, request: &Request) -> Option<Bytes> {
        self.send(group, &self.coordinator(group)?, request)
    }

    pub fn heartbeat(&self, group: &str) -> Request {
        self.as_member(group, 12, 0)
    }

    fn as_member(&self, group: &str, key: i16, version: i16) -> Request {
        let consumer = &self.consumers[group];
        let request = Request::of_client(group, key, version).text(group);
        request.i32(consumer.generation).text(&consumer.member)
    }

    /// Returns the body of the response, if it comes at once.
    pub fn send(&mut self, client: &str, broker: &str, request: &Request) -> Option<Bytes> {
        self.response();
        let key = (client.to_owned(), broker.to_owned());
        let id = *self.connections.entry(key).or_insert_with(|| {
            self.last_connection += 1;
            self.lab.connect(self.last_connection, broker);
            self.last_connection
        });
        self.lab.receive(id, &request.frame());
        let response = self.response();
        self.lab.flushed(id);
        response
    }

    /// Takes the lab's output, and returns the body of its last response.
    pub fn response(&mut self) -> Option<Bytes> {
        let mut response = None;
        for output in self.lab.drain_output() {
            match output {
                Output::Send(_, frame) => response = Some(Bytes::from(frame).split_off(8)),
                Output::Close(id) => self.connections.retain(|_, own| *own != id),
                Output::Log(message) => self.notices.push(message.key.id),
                Output::Flush(_) => {}
            }
        }
        response
    }
}
