//! From types to a file: what [`super::read`] reads back.

use super::pattern::escaped;
use super::step::{Action, Request, Step};
use super::value::{self, array, is_object, number, object, string, truth, without_duplicates};
use super::{Head, TOUCH};
use crate::base::json::{self, Json, Kind};
use crate::base::time::Millis;
use crate::kaas::cluster::ASSIGNMENT;
use crate::kaas::command::{Apply, ApplyWord, Clock, Command, Config, Setup, Start};
use crate::protocol::rules::{RULES, Rules};

/// The head as a file writes it: what equals the default is left out.
pub(crate) fn head_json(head: &Head) -> Json {
    let setup = &head.setup;
    let flavor = head.flavor.as_str();
    let topics = setup.topics.as_ref().map(|topics| {
        let counts = topics.iter();
        object(counts.map(|(topic, count)| (&**topic, number(count))))
    });
    let volume = setup.volume.iter();
    let volume = object(volume.map(|(path, text)| (&**path, file_value(text))));
    let fields = Fields::default()
        .with("scenario", number(1))
        .text("name", &head.name)
        .text("title", &head.title)
        .given("about", unless_empty(string(&*head.about)))
        .text("flavor", flavor)
        .given("brokers", unless_empty(strings(&setup.brokers)))
        .given("topics", topics)
        .given("config", unless_empty(config_json(setup.config)))
        .given(
            "clock",
            (setup.clock == Clock::Auto).then(|| string("auto")),
        )
        .given("controller", setup.controller.as_deref().map(string))
        .given(
            "start",
            (setup.start == Start::Bootstrap).then(|| string("bootstrap")),
        )
        .given("volume", unless_empty(volume))
        .given("startedAt", setup.started_at.as_deref().map(string))
        .given("rules", unless_empty(rules_json(&setup.rules)))
        .given("seed", head.seed.map(number));
    object(fields.0)
}

fn config_json(config: Config) -> Json {
    let usual = Setup::default().config;
    let settings = [
        ("statusMs", config.status_ms, usual.status_ms),
        ("aliveCheckMs", config.alive_check_ms, usual.alive_check_ms),
        ("filePollMs", config.file_poll_ms, usual.file_poll_ms),
        ("reaperMs", config.reaper_ms, usual.reaper_ms),
        (
            "txnNumSlots",
            config.txn_slots.get().into(),
            usual.txn_slots.get().into(),
        ),
    ];
    let changed = settings.into_iter().filter(|(_, own, usual)| own != usual);
    object(changed.map(|(key, own, _)| (key, number(own))))
}

/// The rules that are not the real ones.
pub(crate) fn rules_json(rules: &Rules) -> Json {
    let usual = Setup::default().rules;
    let variants = RULES.iter().filter_map(|rule| {
        let variant = rules.get(rule.id)?;
        (usual.get(rule.id) != Some(variant)).then(|| (rule.id, string(variant)))
    });
    object(variants)
}

/// A file of the volume: as JSON where that gives the same bytes back, else as text.
fn file_value(text: &str) -> Json {
    match json::parse(text) {
        Ok(value)
            if matches!(value.kind, Kind::Array(_) | Kind::Object(_))
                && has_no_duplicates(&value)
                && value.to_text() == text =>
        {
            value
        }
        _ => string(text),
    }
}

impl Step {
    /// The same step at another time.
    #[must_use]
    pub fn moved_to(&self, at: Millis) -> Self {
        let fields = value::members(&self.source).iter();
        let others = fields.filter(|field| field.key != "at");
        let others = others.map(|field| (field.key.clone(), field.value.clone()));
        Self {
            at,
            source: object([("at".to_owned(), number(at))].into_iter().chain(others)),
            ..self.clone()
        }
    }

    /// The steps that stand for a command; `number` makes the member id of a touch unique.
    ///
    /// `None` for what a file cannot say: a touch without its broker, and the moments between
    /// reading and sweeping. An assignment that is no JSON object, or that would lose something
    /// when it is written as one, becomes the file it is; who reads it is then the default of
    /// the clock `manual`.
    #[must_use]
    pub fn of(at: Millis, command: &Command, number: u64) -> Option<Vec<Self>> {
        match command {
            Command::Touch { group, broker } => {
                Some(Self::touch(at, broker.as_deref()?, group, number).to_vec())
            }
            Command::Apply {
                broker: Some(brokers),
            } => {
                let each = |id: &String| {
                    Self::command(
                        at,
                        Command::Apply {
                            broker: Some(vec![id.clone()]),
                        },
                    )
                };
                brokers.iter().map(each).collect()
            }
            Command::SetAssignment { text, apply } if !is_plain_object(text) => {
                let put = Command::PutFile {
                    path: ASSIGNMENT.to_owned(),
                    text: text.clone(),
                };
                let mut steps = vec![Self::command(at, put)?];
                let readers = match apply {
                    None | Some(Apply::Word(ApplyWord::All)) => Some(None),
                    Some(Apply::Word(ApplyWord::None)) => None,
                    Some(Apply::Brokers(brokers)) => Some(Some(brokers.clone())),
                };
                if let Some(broker) = readers {
                    steps.extend(Self::of(at, &Command::Apply { broker }, number)?);
                }
                Some(steps)
            }
            command => Some(vec![Self::command(at, command.clone())?]),
        }
    }

    fn command(at: Millis, command: Command) -> Option<Self> {
        let source = with_at(at, command_fields(&command)?);
        Some(Self {
            at,
            action: Action::Cluster(command),
            source,
        })
    }

    fn touch(at: Millis, broker: &str, group: &str, number: u64) -> [Self; 2] {
        let id = format!("{}{number}", TOUCH);
        let request = |rpc: &str, version: u64, body: Vec<(&str, Json)>| {
            let body = object(body);
            let fields = Fields::default()
                .text("request", rpc)
                .text("broker", broker)
                .with("body", body.clone());
            let request = Request {
                rpc: rpc.to_owned(),
                name: None,
                version,
                client_id: "client".to_owned(),
                broker: broker.to_owned(),
                body,
                leads: None,
                expected: None,
                lose: None,
                request_delay_ms: 0,
                answer_delay_ms: 0,
            };
            Self {
                at,
                action: Action::Request(Box::new(request)),
                source: with_at(at, fields),
            }
        };
        let leaver = object([("memberId", string(&*id))]);
        let group = || ("groupId", escaped(&string(group)));
        [
            request("JoinGroup", 9, vec![group(), ("memberId", string(&*id))]),
            request("LeaveGroup", 5, vec![group(), ("members", array([leaver]))]),
        ]
    }
}

/// Whether a text survives as an object of a scenario file, which has no field twice.
fn is_plain_object(text: &str) -> bool {
    json::parse(text).is_ok_and(|file| is_object(&file) && has_no_duplicates(&file))
}

fn has_no_duplicates(value: &Json) -> bool {
    without_duplicates(value.clone()) == *value
}

fn with_at(at: Millis, fields: Fields) -> Json {
    object(std::iter::once(("at", number(at))).chain(fields.0))
}

/// A command as a cluster step writes it; `None` for what only a session has.
fn command_fields(command: &Command) -> Option<Fields> {
    let step = |word: &str| Fields::default().text("cluster", word);
    let on = |word: &str, broker: &str| step(word).text("broker", broker);
    let topic = |word: &str, topic: &str| step(word).text("topic", topic);
    let file = |word: &str, path: &str| step(word).text("path", path);
    let readers = |apply: &Option<Apply>| apply.as_ref().map(apply_json);
    let maybe = |text: &Option<String>| text.as_deref().map(string);
    Some(match command {
        Command::Kill { broker } => on("kill", broker),
        Command::Restart { broker } => on("restart", broker),
        Command::Reconfigure { broker, config } => {
            let config = config.iter().map(|(key, value)| (&**key, number(value)));
            on("restart", broker).with("config", object(config))
        }
        Command::Isolate { broker, volume } => {
            on("isolate", broker).given("volume", volume.then(|| truth(true)))
        }
        Command::Rejoin { broker } => on("rejoin", broker),
        Command::CreateTopic {
            topic: name,
            partitions,
        } => topic("createTopic", name).with("partitions", number(partitions)),
        Command::AddPartitions {
            topic: name,
            partitions,
        } => topic("addPartitions", name).with("partitions", number(partitions)),
        Command::DeleteTopic { topic: name } => topic("deleteTopic", name),
        Command::Drain { broker } => on("drain", broker),
        Command::Disconnect { broker } => on("disconnect", broker),
        Command::Reconnect { broker } => on("reconnect", broker),
        Command::Add { broker } => on("add", broker),
        Command::Remove { broker } => on("remove", broker),
        Command::Quiet { broker, groups } => {
            on("quiet", broker).given("groups", groups.as_deref().map(strings))
        }
        Command::Report { broker } => on("report", broker),
        Command::Recompute { apply } => step("recompute").given("apply", readers(apply)),
        // A step names one broker or none; several are several steps.
        Command::Apply { broker } => {
            let only = broker.as_ref().and_then(|brokers| brokers.first());
            step("apply").given("broker", only.map(|id| string(&**id)))
        }
        Command::CrashController { to, apply } => step("crashController")
            .given("to", maybe(to))
            .given("apply", readers(apply)),
        Command::MoveController { to, apply } => step("moveController")
            .text("to", to)
            .given("apply", readers(apply)),
        Command::SetAssignment { text, apply } => step("setAssignment")
            .with("assignment", json::parse(text).ok()?)
            .given("apply", readers(apply)),
        Command::PutFile { path, text } => file("putFile", path).text("text", text),
        Command::RemoveFile { path } => file("removeFile", path),
        Command::WriteFails {
            path,
            broker,
            times,
        } => file("writeFails", path)
            .given("broker", maybe(broker))
            .given("times", times.map(number)),
        Command::WriteWorks { path, broker } => {
            file("writeWorks", path).given("broker", maybe(broker))
        }
        Command::HotSwap { broker } => on("hotSwap", broker),
        Command::ElectFirst { apply } => step("electFirst").given("apply", readers(apply)),
        Command::Reap => step("reap"),
        Command::Touch { .. } | Command::Read | Command::Sweep => return None,
    })
}

fn apply_json(apply: &Apply) -> Json {
    match apply {
        Apply::Word(ApplyWord::All) => string("all"),
        Apply::Word(ApplyWord::None) => string("none"),
        Apply::Brokers(brokers) => strings(brokers),
    }
}

/// Fields of an object, in the order in which a file has them.
#[derive(Default)]
struct Fields(Vec<(&'static str, Json)>);

impl Fields {
    fn with(mut self, key: &'static str, value: Json) -> Self {
        self.0.push((key, value));
        self
    }

    fn text(self, key: &'static str, value: &str) -> Self {
        self.with(key, string(value))
    }

    /// Leaves the field out where there is no value.
    fn given(mut self, key: &'static str, value: Option<Json>) -> Self {
        self.0.extend(value.map(|value| (key, value)));
        self
    }
}

fn unless_empty(value: Json) -> Option<Json> {
    let is_empty = match &value.kind {
        Kind::String(text) => text.is_empty(),
        Kind::Array(items) => items.is_empty(),
        Kind::Object(fields) => fields.is_empty(),
        _ => false,
    };
    (!is_empty).then_some(value)
}

fn strings(texts: &[String]) -> Json {
    array(texts.iter().map(|text| string(&**text)))
}
