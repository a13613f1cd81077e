//! Steps of a story as sentences.

use orrery::client::{Command, Direction, NetworkFault, Pause};
use orrery::kafka::cluster as kafka;
use orrery::scenario::Action;

use crate::app::messages::{Say, keys, say};
use crate::app::model;

/// What somebody does, or what goes wrong.
pub fn sentence(action: &Action) -> Say {
    match action {
        Action::Cluster(command) => model::command_sentence(command),
        Action::Kafka(command) => of_kafka(command),
        Action::Client { id, command } => of_client(id, command),
        Action::NetworkFault(fault) => {
            let key = match fault.kind {
                NetworkFault::Cut => keys::STEP_CUT,
                NetworkFault::Lost(Direction::Request) => keys::STEP_LOSE_REQUEST,
                NetworkFault::Lost(Direction::Response) => keys::STEP_LOSE_ANSWER,
                NetworkFault::Late(..) => keys::STEP_DELAY,
            };
            let between = &fault.between;
            let named = [&between.client, &between.broker, &between.rpc];
            let named: Vec<&str> = named.into_iter().flatten().map(String::as_str).collect();
            say(key).name("whose", &named.join(", "))
        }
        Action::Heal(_) => say(keys::STEP_HEAL),
        Action::Request(sent) => say(keys::DID_REQUEST)
            .name("client", &sent.client_id)
            .name("request", &sent.rpc)
            .name("broker", &sent.broker),
        Action::Expect(_) | Action::Answer(_) => say(keys::STEP_EXPECT),
    }
}

fn of_client(id: &str, command: &Command) -> Say {
    let key = match command {
        Command::Start(settings) => {
            return say(keys::STEP_START)
                .name("client", id)
                .name("group", &settings.group);
        }
        Command::StartAll(settings, count) => {
            return say(keys::STEP_START_ALL)
                .count("count", *count)
                .name("group", &settings.group);
        }
        Command::Stop { .. } => keys::STEP_STOP,
        Command::Crash => keys::STEP_CRASH,
        Command::Pause(Pause::Process) => keys::STEP_FREEZE,
        Command::Pause(Pause::Poll) => keys::STEP_PAUSE,
        Command::Resume => keys::STEP_RESUME,
        Command::Commit(_) => keys::STEP_COMMIT,
        Command::Subscribe(_) => keys::STEP_SUBSCRIBE,
    };
    say(key).name("client", id)
}

fn of_kafka(command: &kafka::Command) -> Say {
    match command {
        kafka::Command::Kill { broker } => say(keys::DID_KILL).name("broker", broker),
        kafka::Command::Restart { broker, .. } => say(keys::DID_ALIVE).name("broker", broker),
        kafka::Command::Isolate { broker } => say(keys::STEP_ISOLATE).name("broker", broker),
        kafka::Command::Rejoin { broker } => say(keys::STEP_REJOIN).name("broker", broker),
        kafka::Command::Leader {
            broker: Some(broker),
            ..
        } => say(keys::STEP_LEADER).name("broker", broker),
        kafka::Command::Leader { broker: None, .. } => say(keys::STEP_NO_LEADER),
        kafka::Command::SetTopic {
            topic, partitions, ..
        } => say(keys::EVENT_TOPIC)
            .name("topic", topic)
            .count("partitions", *partitions),
        kafka::Command::DeleteTopic { topic } => say(keys::DID_DELETE_TOPIC).name("topic", topic),
    }
}
