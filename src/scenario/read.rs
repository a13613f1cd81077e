//! From a checked file to its types. The way back is `write.rs`.

use std::sync::Arc;

use super::check::kind_of;
use super::expand::{Expanded, Given, Start, content, expand};
use super::step::{
    Action, Answer, Asked, Counted, EventFilter, Expectation, Follow, Later, Lost, Moment, Reply,
    Request, StateQuery, Step, Until,
};
use super::value::{is_true, list, member, members, object, text, text_of, unsigned};
use super::{Flavor, Head, Scenario};
use crate::assignor::{Assignor, Partition};
use crate::base::json::{Json, Kind, Member};
use crate::client;
use crate::kaas::command::{Apply, ApplyWord, Clock, Command, Config, Setup, Start as StartState};
use crate::kaas::offsets::place_of;
use crate::kafka::cluster as kafka;
use crate::protocol::rules::Rules;

/// The types of a file that has passed the check.
pub(crate) fn scenario(file: &Json, start: Start) -> Scenario {
    let steps = member(file, "steps").and_then(list).unwrap_or_default();
    let flavor = flavor(file);
    let expanded = expand(steps, &start);
    let steps = expanded
        .into_iter()
        .filter_map(|step| self::step(step, flavor))
        .collect();
    let mut source = file.clone();
    if let Kind::Object(fields) = &mut source.kind {
        fields.retain(|field| field.key != "steps");
    }
    Scenario {
        head: head(file, start, flavor),
        steps,
        source,
    }
}

fn head(file: &Json, start: Start, flavor: Flavor) -> Head {
    let or_empty = |key: &str| text_of(file, key).unwrap_or_default().to_owned();
    let mut rules = Rules::default();
    for rule in member(file, "rules").map(members).unwrap_or_default() {
        // Ids and variants have passed the check.
        let _ = rules.set(&rule.key, text(&rule.value).unwrap_or_default());
    }
    let config = member(file, "config").map(config).unwrap_or_default();
    let config = config
        .iter()
        .fold(Config::default(), |config, (key, value)| {
            config.with(key, *value)
        });
    let seed = member(file, "seed").and_then(unsigned);
    let kafka = match flavor {
        Flavor::Kafka => kafka_setup(file, &start, seed),
        Flavor::Kaas => kafka::Setup::default(),
    };
    Head {
        kafka,
        name: or_empty("name"),
        title: or_empty("title"),
        about: or_empty("about"),
        flavor,
        setup: Setup {
            brokers: start.brokers,
            topics: Some(
                start
                    .topics
                    .into_iter()
                    .map(|(topic, count)| (topic, small(count)))
                    .collect(),
            ),
            rules,
            config,
            clock: if text_of(file, "clock") == Some("auto") {
                Clock::Auto
            } else {
                Clock::Manual
            },
            controller: text_of(file, "controller").map(str::to_owned),
            start: if text_of(file, "start") == Some("bootstrap") {
                StartState::Bootstrap
            } else {
                StartState::Running
            },
            volume: start.files,
            started_at: text_of(file, "startedAt").map(str::to_owned),
            seed: 0,
        },
        snapshot: text_of(file, "snapshot").map(str::to_owned),
        seed,
    }
}

fn kafka_setup(file: &Json, start: &Start, seed: Option<u64>) -> kafka::Setup {
    let mut config = crate::kafka::config::Config::default();
    for given in member(file, "config").map(members).unwrap_or_default() {
        if let (Some(setting), Some(value)) = (config.setting(&given.key), unsigned(&given.value)) {
            *setting = small(value);
        }
    }
    let given = member(file, "offsetsLeaders")
        .map(members)
        .unwrap_or_default();
    let leader = |key: &str| {
        let field = given.iter().find(|field| field.key == key)?;
        Some(text(&field.value).map(str::to_owned))
    };
    let leaders = (0..config.offsets_topic_num_partitions).filter_map(|partition| {
        let leader = leader(&partition.to_string()).or_else(|| leader("*"))?;
        Some((partition, leader))
    });
    kafka::Setup {
        brokers: start.brokers.clone(),
        topics: start
            .topics
            .iter()
            .map(|(topic, count)| (topic.clone(), small(*count)))
            .collect(),
        leaders: leaders.collect(),
        config,
        started_at: text_of(file, "startedAt").map(str::to_owned),
        seed: seed.unwrap_or_default(),
    }
}

fn step(expanded: Expanded<'_>, flavor: Flavor) -> Option<Step> {
    let source = expanded.source;
    let kind = kind_of(source).unwrap_or_default();
    let later = |what: &str| {
        Action::Later(Later {
            kind,
            what: what.to_owned(),
        })
    };
    let ms = |key: &str| member(source, key).and_then(unsigned).unwrap_or_default();
    let action = match (expanded.given, kind) {
        (Given::Request(asked), _) => Action::Request(Box::new(Request {
            rpc: asked.api.name.clone(),
            leads: text_of(source, "assignor")
                .and_then(Assignor::from_name)
                .zip(text_of(source, "member").map(str::to_owned)),
            expected: asked.name.and_then(|name| answer(name, source)),
            name: asked.name.map(str::to_owned),
            version: asked.version,
            client_id: asked.client_id,
            broker: asked.broker,
            body: asked.body,
            lose: match text_of(source, "lose") {
                Some("request") => Some(Lost::Request),
                Some(_) => Some(Lost::Answer),
                None => None,
            },
            request_delay_ms: ms("requestDelayMs"),
            answer_delay_ms: ms("answerDelayMs"),
        })),
        // The expectation that a request carries belongs to the request's step.
        (Given::Answer(_), "request") => return None,
        (Given::Answer(asked), _) => Action::Answer(answer(asked.name, source)?),
        (_, "cluster") if network(source).is_some() => {
            network(source).unwrap_or_else(|| later("cluster"))
        }
        (_, "cluster") if flavor == Flavor::Kafka => {
            let word = text_of(source, "cluster").unwrap_or_default();
            kafka_command(word, source).map_or_else(|| later(word), Action::Kafka)
        }
        (_, "cluster") if flavor == Flavor::Kaas => kaas_command(source).map_or_else(
            || later(text_of(source, "cluster").unwrap_or_default()),
            Action::Cluster,
        ),
        (_, "client") => client(source).unwrap_or_else(|| later("client")),
        (_, kind) => match expectation(kind, source) {
            Some(expectation) => Action::Expect(expectation),
            _ => later(text_of(source, kind).unwrap_or_default()),
        },
    };
    Some(Step {
        at: expanded.at,
        action,
        source: source.clone(),
    })
}

/// What a step, or a request with its shorthand, expects of an answer.
fn answer(name: &str, source: &Json) -> Option<Answer> {
    let is_set = |key: &str| member(source, key).is_some_and(is_true);
    let response = member(source, "response").cloned();
    let expected = if is_set("lost") {
        Reply::Lost(response)
    } else if is_set("pending") {
        Reply::Pending(member(source, "until").map(until))
    } else {
        Reply::Received {
            response: response?,
            at: member(source, "answeredAt").cloned(),
        }
    };
    Some(Answer {
        name: name.to_owned(),
        expected,
    })
}

fn until(value: &Json) -> Until {
    unsigned(value).map_or(Until::End, Until::At)
}

/// What somebody does to a client that acts by itself.
fn client(step: &Json) -> Option<Action> {
    let command = match text_of(step, "client")? {
        "start" => match member(step, "count").and_then(unsigned) {
            None => client::Command::Start(settings(step)?),
            Some(count) => client::Command::StartAll(settings(step)?, small(count)),
        },
        "stop" => client::Command::Stop {
            leaves: member(step, "leaveGroup").map(is_true),
        },
        "crash" => client::Command::Crash,
        "pause" => client::Command::Pause(match text_of(step, "what") {
            Some("poll") => client::Pause::Poll,
            _ => client::Pause::Process,
        }),
        "resume" => client::Command::Resume,
        "commit" => client::Command::Commit(member(step, "offsets").map(|offsets| {
            let offsets = members(offsets).iter();
            let offset = |field: &Member| {
                let (topic, partition) = place_of(&field.key)?;
                let topic = Arc::from(topic);
                Some((Partition { topic, partition }, offset(&field.value)?))
            };
            offsets.filter_map(offset).collect()
        })),
        "subscribe" => client::Command::Subscribe(names(member(step, "topics")?)),
        _ => return None,
    };
    Some(Action::Client {
        id: text_of(step, "id")?.to_owned(),
        command: Box::new(command),
    })
}

/// A consumer's settings with Java's defaults.
fn settings(step: &Json) -> Option<client::Settings> {
    let own = |key: &str| text_of(step, key).map(Arc::from);
    let ms = |key: &str| member(step, key).and_then(unsigned).map(small);
    let assignors = match member(step, "assignor") {
        None => vec!["range"],
        Some(one) => match list(one) {
            Some(all) => all.iter().filter_map(text).collect(),
            None => vec![text(one)?],
        },
    };
    Some(client::Settings {
        group: own("group")?,
        topics: member(step, "topics")
            .filter(|all| list(all).is_some())
            .map(names),
        assignors: assignors
            .into_iter()
            .filter_map(Assignor::from_name)
            .collect(),
        instance: own("groupInstanceId"),
        session_timeout_ms: ms("sessionTimeoutMs").unwrap_or(45_000),
        heartbeat_interval_ms: ms("heartbeatIntervalMs").unwrap_or(3_000),
        max_poll_interval_ms: ms("maxPollIntervalMs").unwrap_or(300_000),
        client_id: own("clientId"),
        bootstrap: own("bootstrap"),
        poll_ms: ms("pollMs").unwrap_or_default(),
        records_per_second: ms("recordsPerSecond").unwrap_or_default(),
        auto_commit_interval_ms: ms("autoCommitIntervalMs"),
        metadata_max_age_ms: ms("metadataMaxAgeMs").unwrap_or(300_000),
        transactional_id: own("transactionalId"),
        transaction_ms: ms("transactionMs").unwrap_or(1_000),
        transaction_timeout_ms: ms("transactionTimeoutMs").unwrap_or(60_000),
    })
}

/// What goes wrong, or right again, between clients and brokers.
fn network(step: &Json) -> Option<Action> {
    let own = |key: &str| text_of(step, key).map(str::to_owned);
    let between = client::Between {
        client: own("id"),
        broker: own("broker"),
        rpc: own("rpc"),
    };
    let way = match text_of(step, "what") {
        Some("answer") => client::Way::Answer,
        _ => client::Way::Request,
    };
    let times = member(step, "times").and_then(unsigned).map(small);
    let (harm, times) = match text_of(step, "cluster")? {
        "lose" => (client::NetworkFault::Lost(way), times.or(Some(1))),
        "delay" => {
            let by = member(step, "byMs").and_then(unsigned)?;
            (client::NetworkFault::Late(way, by), times)
        }
        "cut" => (client::NetworkFault::Cut, None),
        "heal" => return Some(Action::Heal(between)),
        _ => return None,
    };
    Some(Action::NetworkFault(client::Fault {
        harm,
        times,
        between,
    }))
}

fn names(all: &Json) -> Vec<Arc<str>> {
    let names = list(all).unwrap_or_default().iter();
    names.filter_map(text).map(Arc::from).collect()
}

/// An offset beyond 2^53 is written as text.
fn offset(value: &Json) -> Option<i64> {
    match text(value) {
        Some(digits) => digits.parse().ok(),
        None => i64::try_from(unsigned(value)?).ok(),
    }
}

fn kafka_command(word: &str, step: &Json) -> Option<kafka::Command> {
    let own = |key: &str| text_of(step, key).map(str::to_owned);
    let count = |key: &str| member(step, key).and_then(unsigned).map(small);
    let load_ms = count("loadMs").unwrap_or_default();
    Some(match word {
        "kill" => kafka::Command::Kill {
            broker: own("broker")?,
        },
        "restart" => {
            let config = member(step, "config")
                .map(members)
                .unwrap_or_default()
                .iter();
            let config = config
                .filter_map(|field| Some((field.key.clone(), small(unsigned(&field.value)?))));
            kafka::Command::Restart {
                broker: own("broker")?,
                load_ms,
                config: config.collect(),
            }
        }
        "isolate" => kafka::Command::Isolate {
            broker: own("broker")?,
        },
        "rejoin" => kafka::Command::Rejoin {
            broker: own("broker")?,
        },
        "leader" => kafka::Command::Leader {
            partitions: match (own("from"), member(step, "partition")) {
                (Some(broker), _) => kafka::Led::By(broker),
                (None, Some(partition)) => match (unsigned(partition), list(partition)) {
                    (Some(one), _) => kafka::Led::These(vec![small(one)]),
                    (None, Some(all)) => {
                        kafka::Led::These(all.iter().filter_map(unsigned).map(small).collect())
                    }
                    (None, None) => kafka::Led::All,
                },
                (None, None) => return None,
            },
            broker: own("broker"),
            load_ms,
        },
        "createTopic" | "addPartitions" => kafka::Command::SetTopic {
            topic: own("topic")?,
            partitions: count("partitions").unwrap_or(1),
            create: word == "createTopic",
        },
        "deleteTopic" => kafka::Command::DeleteTopic {
            topic: own("topic")?,
        },
        _ => return None,
    })
}

/// The command of a checked step, or of what only a session has; `None` if it is not yet supported.
pub(crate) fn command(step: &Json) -> Option<Command> {
    match text_of(step, "cluster")? {
        "touch" => Some(Command::Touch {
            group: text_of(step, "group")?.to_owned(),
            broker: text_of(step, "broker").map(str::to_owned),
        }),
        "read" => Some(Command::Read),
        "sweep" => Some(Command::Sweep),
        _ => kaas_command(step),
    }
}

/// Settings with their values.
fn config(given: &Json) -> Vec<(String, u64)> {
    let given = members(given).iter();
    let given = given.filter_map(|field| Some((field.key.clone(), unsigned(&field.value)?)));
    given.collect()
}

fn kaas_command(step: &Json) -> Option<Command> {
    let own = |key: &str| text_of(step, key).map(str::to_owned);
    let broker = || own("broker");
    let apply = || member(step, "apply").and_then(apply);
    let partitions = || small(member(step, "partitions").and_then(unsigned).unwrap_or(1));
    Some(match text_of(step, "cluster")? {
        "kill" => Command::Kill { broker: broker()? },
        "restart" => match member(step, "config") {
            Some(own) => Command::Reconfigure {
                broker: broker()?,
                config: config(own),
            },
            None => Command::Restart { broker: broker()? },
        },
        "isolate" => Command::Isolate {
            broker: broker()?,
            volume: member(step, "volume").is_some_and(is_true),
        },
        "rejoin" => Command::Rejoin { broker: broker()? },
        "createTopic" => Command::CreateTopic {
            topic: own("topic")?,
            partitions: partitions(),
        },
        "addPartitions" => Command::AddPartitions {
            topic: own("topic")?,
            partitions: partitions(),
        },
        "deleteTopic" => Command::DeleteTopic {
            topic: own("topic")?,
        },
        "drain" => Command::Drain { broker: broker()? },
        "disconnect" => Command::Disconnect { broker: broker()? },
        "reconnect" => Command::Reconnect { broker: broker()? },
        "add" => Command::Add { broker: broker()? },
        "remove" => Command::Remove { broker: broker()? },
        "quiet" => Command::Quiet {
            broker: broker()?,
            groups: member(step, "groups").and_then(list).map(texts),
        },
        "report" => Command::Report { broker: broker()? },
        "recompute" => Command::Recompute { apply: apply() },
        "apply" => Command::Apply {
            broker: broker().map(|id| vec![id]),
        },
        "crashController" => Command::CrashController {
            to: own("to"),
            apply: apply(),
        },
        "moveController" => Command::MoveController {
            to: own("to")?,
            apply: apply(),
        },
        "setAssignment" => Command::SetAssignment {
            text: content(member(step, "assignment")?),
            apply: apply(),
        },
        "hotSwap" => Command::HotSwap { broker: broker()? },
        "electFirst" => Command::ElectFirst { apply: apply() },
        "reap" => Command::Reap,
        word => return file_command(word, step),
    })
}

/// What somebody else does to the files under `__cluster`.
fn file_command(word: &str, step: &Json) -> Option<Command> {
    let path = || text_of(step, "path").map(str::to_owned);
    let broker = || text_of(step, "broker").map(str::to_owned);
    Some(match word {
        "putFile" => Command::PutFile {
            path: path()?,
            text: match text_of(step, "text") {
                Some(text) => text.to_owned(),
                // `json` is always written as JSON, a string with its quotes.
                None => member(step, "json")?.to_text(),
            },
        },
        "removeFile" => Command::RemoveFile { path: path()? },
        "writeFails" => Command::WriteFails {
            path: path()?,
            broker: broker(),
            times: member(step, "times").and_then(unsigned).map(small),
        },
        "writeWorks" => Command::WriteWorks {
            path: path()?,
            broker: broker(),
        },
        _ => return None,
    })
}

fn apply(value: &Json) -> Option<Apply> {
    match (&value.kind, text(value)) {
        (_, Some("all")) => Some(Apply::Word(ApplyWord::All)),
        (_, Some("none")) => Some(Apply::Word(ApplyWord::None)),
        (Kind::Array(items), _) => Some(Apply::Brokers(texts(items))),
        _ => None,
    }
}

/// A value over time.
fn timeline(step: &Json) -> Option<Expectation> {
    let of = text_of(step, "of")?.to_owned();
    let broker = text_of(step, "broker").map(str::to_owned);
    let changes = member(step, "changes");
    Some(Expectation {
        look: StateQuery::Timeline {
            follow: match text_of(step, "expectTimeline")? {
                "coordinator" => Follow::Coordinator { of, broker },
                "claimants" => Follow::Claimants { of },
                "state" => Follow::State { of, broker },
                "readers" => Follow::Readers {
                    of,
                    group: text_of(step, "group").map(str::to_owned),
                },
                "client" => Follow::Client { of },
                _ => return None,
            },
            from: member(step, "from").and_then(unsigned).unwrap_or_default(),
            changes: changes.is_some(),
        },
        pattern: changes.or_else(|| member(step, "is"))?.clone(),
        moment: Moment::Now,
    })
}

fn count(step: &Json) -> Option<Expectation> {
    let what = member(step, "expectCount")?;
    let own = |key: &str| text_of(what, key).map(str::to_owned);
    let kind = match text_of(what, "event") {
        None => None,
        Some("recompute") => Some(EventFilter::Recompute),
        Some("move") => Some(EventFilter::Move),
        Some(_) => Some(EventFilter::Rebalance),
    };
    let what = match kind {
        Some(kind) => Counted::Events {
            kind,
            broker: own("broker"),
            group: own("group"),
        },
        None => Counted::Requests(Asked {
            rpc: own("request")?,
            client: own("client"),
            broker: own("broker"),
            group: own("group"),
            error: own("errorCode"),
        }),
    };
    let from = member(step, "from").and_then(unsigned).unwrap_or_default();
    Some(Expectation {
        look: StateQuery::Count { what, from },
        pattern: member(step, "is")?.clone(),
        moment: Moment::Now,
    })
}

fn expectation(kind: &str, step: &Json) -> Option<Expectation> {
    match kind {
        "expectTimeline" => return timeline(step),
        "expectCount" => return count(step),
        _ => {}
    }
    let subject = text_of(step, kind)?.to_owned();
    let is_set = |key: &str| member(step, key).is_some_and(is_true);
    let look = match kind {
        "expectGroup" => StateQuery::Group {
            group: subject,
            broker: text_of(step, "broker").map(str::to_owned),
        },
        "expectOwner" => StateQuery::Owner {
            id: subject,
            via: text_of(step, "via").map(str::to_owned),
            txn: is_set("txn"),
        },
        "expectClient" => StateQuery::Client { id: subject },
        "expectReaders" => StateQuery::Readers { group: subject },
        "expectEntry" => StateQuery::Entry { group: subject },
        "expectResident" => StateQuery::Resident { broker: subject },
        "expectList" => StateQuery::List { broker: subject },
        "expectLog" => {
            let fields = ["contains", "absent"].into_iter();
            let pattern = object(fields.filter_map(|key| Some((key, member(step, key)?.clone()))));
            return Some(Expectation {
                look: StateQuery::Log { broker: subject },
                pattern,
                moment: Moment::Now,
            });
        }
        "expectApplied" => StateQuery::Applied { broker: subject },
        "expectFile" => StateQuery::File {
            path: subject,
            exact: is_set("exact"),
        },
        _ => return None,
    };
    let until = member(step, "until").map_or(Until::End, until);
    let moments = [
        ("is", Moment::Now),
        ("always", Moment::Always(until)),
        ("never", Moment::Never(until)),
    ];
    let (pattern, moment) = moments
        .into_iter()
        .find_map(|(key, moment)| Some((member(step, key)?.clone(), moment)))?;
    Some(Expectation {
        look,
        pattern,
        moment,
    })
}

fn texts(items: &[Json]) -> Vec<String> {
    items.iter().filter_map(text).map(str::to_owned).collect()
}

/// Numbers of partitions are at most 10,000 in files that passed the check.
fn small(count: u64) -> u32 {
    u32::try_from(count).unwrap_or(u32::MAX)
}

fn flavor(file: &Json) -> Flavor {
    if text_of(file, "flavor") == Some("kafka") {
        Flavor::Kafka
    } else {
        Flavor::Kaas
    }
}
