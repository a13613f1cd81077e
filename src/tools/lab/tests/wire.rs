//! A small client for the versions without compact fields.

use bytes::{Buf, Bytes};
use orrery_lab::{Lab, Output, Source};
use serde_json::{Value, json};

pub const FLAVORS: [&str; 2] = ["kaas", "kafka"];

/// A lab with connections 1 and 2 to its only broker.
pub fn start(flavor: &str) -> Lab {
    start_from(Source::Empty, json!({"flavor": flavor, "brokers": 1}))
}

pub fn start_from(source: Source, options: Value) -> Lab {
    let mut lab = Lab::new(source, &serde_json::from_value(options).unwrap()).unwrap();
    let first = lab.brokers()[0].id.clone();
    lab.set_port(&first, 9092);
    lab.connect(1, &first);
    lab.connect(2, &first);
    lab
}

#[derive(Clone)]
pub struct Request(Vec<u8>);

impl Request {
    /// The API key is also the correlation id.
    pub fn new(key: i16, version: i16) -> Self {
        Self::of_client("test", key, version)
    }

    pub fn of_client(client: &str, key: i16, version: i16) -> Self {
        Self(Vec::new()).i16(key).i16(version).i32(key.into()).text(client)
    }

    pub fn raw(mut self, bytes: &[u8]) -> Self {
        self.0.extend(bytes);
        self
    }

    pub fn i16(self, value: i16) -> Self {
        self.raw(&value.to_be_bytes())
    }

    pub fn i32(self, value: i32) -> Self {
        self.raw(&value.to_be_bytes())
    }

    pub fn i64(self, value: i64) -> Self {
        self.raw(&value.to_be_bytes())
    }

    pub fn text(self, text: &str) -> Self {
        self.i16(text.len().try_into().unwrap()).raw(text.as_bytes())
    }

    pub fn bytes(self, bytes: &[u8]) -> Self {
        self.i32(bytes.len().try_into().unwrap()).raw(bytes)
    }

    /// Starts a list that has only partition 0 of the topic `events`.
    pub fn partition(self) -> Self {
        self.i32(1).text("events").i32(1).i32(0)
    }

    pub fn frame(&self) -> Vec<u8> {
        Self(Vec::new()).bytes(&self.0).0
    }

    /// Sends it on connection 1 and returns the body of the immediate response.
    pub fn call(&self, lab: &mut Lab) -> Bytes {
        lab.receive(1, &self.frame());
        let [(_, body)] = responses(lab).try_into().unwrap();
        lab.flushed(1);
        body
    }
}

/// The correlation id and body of each new response.
pub fn responses(lab: &mut Lab) -> Vec<(i32, Bytes)> {
    let parse = |output| match output {
        Output::Send(_, frame) => {
            let mut frame = Bytes::from(frame);
            assert_eq!(usize::try_from(frame.get_i32()), Ok(frame.len()));
            Some((frame.get_i32(), frame))
        }
        Output::Log(message) if message.key.id.starts_with("lab-closed") => {
            panic!("{}", message.text())
        }
        _ => None,
    };
    lab.drain_output().into_iter().filter_map(parse).collect()
}

pub fn read_text(body: &mut Bytes) -> String {
    let length = body.get_u16().into();
    String::from_utf8(body.split_to(length).into()).unwrap()
}

pub fn join() -> Request {
    let request = Request::new(11, 2).text("g").i32(45_000).i32(60_000);
    request.text("").text("consumer").i32(1).text("range").bytes(b"")
}

/// Makes group `g` stable with one member at 3 s, and returns that member's heartbeat.
pub fn stable_member(lab: &mut Lab) -> Request {
    lab.receive(1, &join().frame());
    lab.advance_to(3_000);
    let [(_, mut joined)] = responses(lab).try_into().unwrap();
    assert_eq!((joined.get_i32(), joined.get_i16(), joined.get_i32()), (0, 0, 1));
    let [_protocol, _leader, member] = [(); 3].map(|()| read_text(&mut joined));
    let as_member = |key| Request::new(key, 0).text("g").i32(1).text(&member);
    let sync = as_member(14).i32(1).text(&member).bytes(b"all");
    assert_eq!(sync.call(lab).get_i16(), 0);
    as_member(12)
}
