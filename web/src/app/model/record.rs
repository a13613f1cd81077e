//! A session as text that brings it back: a scenario, which of its steps are one step for undo, and
//! the place among them. docs/LINKS.md.

use std::collections::BTreeMap;

use orrery::assignment::Health;
use orrery::cluster::ASSIGNMENT;
use orrery::command::{Command, Setup};
use orrery::scenario::editing::{Edit, Step};
use orrery::scenario::{self, Action, Flavor, Scenario, Step as Written};
use serde::{Deserialize, Serialize};
use serde_json::value::RawValue;
use serde_json::{Map, Value};

use super::{Model, writable};
use crate::app::messages::{keys, t};
use crate::app::view_state::StoredView;

/// The JSON document inside a link or a stored session.
#[derive(Debug, Default, Serialize, Deserialize)]
pub struct Record {
    /// Kept as text for the scenario parser, which reports positions and duplicate keys.
    pub scenario: Box<RawValue>,
    /// Without this, the scenario is played to its end.
    pub undo: Option<Vec<Unit>>,
    /// How many units are applied.
    pub at: Option<usize>,
    /// The view.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub look: Option<StoredView>,
    /// Fields that a newer page has written.
    #[serde(flatten)]
    pub unknown: Map<String, Value>,
}

/// What one undo takes back.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[serde(rename_all = "lowercase")]
pub enum Unit {
    /// Brokers reload the assignment without sweeping. Replaces one scenario step, which would do both.
    Read,
    /// Brokers sweep.
    Sweep,
    /// First joins by group id: thousands of them would be too long as requests.
    Join(Vec<String>),
    /// Inactive groups by id.
    Quiet(Vec<String>),
    /// This many steps of the scenario.
    #[serde(untagged)]
    Steps(usize),
    /// This many milliseconds pass.
    #[serde(untagged, with = "negated")]
    Wait(u64),
}

impl Model {
    /// The session, also with steps that were undone.
    pub fn record(&self) -> Result<Record, String> {
        self.fits_a_scenario()?;
        self.record_of(self.session.setup().clone(), false)
    }

    /// The same without the files that it began with, and short however many groups there are.
    pub fn record_without_files(&self) -> Result<Record, String> {
        let start = self.session.after(0);
        let topics = start
            .topics()
            .map(|(topic, count)| (topic.to_string(), count));
        // Steps name brokers and topics, which would else stand in the files.
        let setup = Setup {
            brokers: start.broker_ids().iter().map(ToString::to_string).collect(),
            topics: Some(topics.collect()),
            volume: BTreeMap::new(),
            ..self.session.setup().clone()
        };
        self.record_of(setup, true)
    }

    fn record_of(&self, setup: Setup, is_short: bool) -> Result<Record, String> {
        let mut number = 0;
        let mut steps = Vec::new();
        let mut units = Vec::new();
        for step in self.steps() {
            units.push(match &step.edit {
                Edit::Touch { groups } if is_short => Unit::Join(groups.clone()),
                Edit::AddQuiet { groups } if is_short => Unit::Quiet(groups.clone()),
                edit => {
                    let before = steps.len();
                    steps.extend(written(step, &mut number));
                    match edit {
                        Edit::Advance { ms } => Unit::Wait(*ms),
                        Edit::Command {
                            command: Command::Read,
                        } => Unit::Read,
                        Edit::Command {
                            command: Command::Sweep,
                        } => Unit::Sweep,
                        _ => Unit::Steps(steps.len() - before),
                    }
                }
            });
        }
        let scenario = RawValue::from_string(self.compose(setup, &steps, 0)?);
        Ok(Record {
            scenario: scenario.map_err(|error| error.to_string())?,
            undo: Some(units),
            at: Some(self.cursor()),
            ..Record::default()
        })
    }

    /// Refuses at once what would be refused after much work.
    pub fn fits_a_scenario(&self) -> Result<(), String> {
        let files = self.session.setup().volume.values().map(String::len);
        let commands = self.steps().iter().map(|step| step.commands.len());
        match files.sum::<usize>() > scenario::FILE_MAX || commands.sum::<usize>() > STEPS_MAX {
            true => Err(t(keys::SCENARIO_TOO_LARGE)),
            false => Ok(()),
        }
    }

    /// Plays what [`Self::record`] wrote, from these files if they stood apart. Without `undo` it is a
    /// plain scenario, played to its end.
    pub fn of_record(
        record: &Record,
        files: Option<BTreeMap<String, String>>,
    ) -> Result<Self, String> {
        let changed = || t(keys::LINK_BROKEN);
        let scenario = record.scenario.get();
        let Some(units) = &record.undo else {
            return Self::of_scenario(scenario);
        };
        let scenario = scenario::parse(scenario).map_err(|error| error.to_string())?;
        if scenario.head.flavor != Flavor::Kaas {
            return Err(t(keys::ONLY_KAAS));
        }
        let mut setup = scenario.head.setup.clone();
        setup.volume = files.unwrap_or(setup.volume);
        let mut model = Self::start(&scenario.head.title, setup)?;
        let mut place = None;
        let mut next = 0;
        for (done, unit) in units.iter().enumerate() {
            if record.at == Some(done) {
                place = Some(model.cursor());
            }
            next = model
                .unit(&scenario, next, unit.clone())
                .ok_or_else(changed)??;
        }
        if let Some(place) = place {
            model.seek(place)?;
        }
        Ok(model)
    }

    /// Plays one unit from this step on. Returns where the next one begins; `None`: steps are missing.
    fn unit(
        &mut self,
        scenario: &Scenario,
        from: usize,
        unit: Unit,
    ) -> Option<Result<usize, String>> {
        let command = |command: Command| Edit::Command { command };
        let (edit, steps) = match unit {
            Unit::Wait(ms) => (Edit::Advance { ms }, 0),
            Unit::Read => (command(Command::Read), 1),
            Unit::Sweep => (command(Command::Sweep), 0),
            Unit::Join(groups) => (Edit::Touch { groups }, 0),
            Unit::Quiet(groups) => (Edit::AddQuiet { groups }, 0),
            Unit::Steps(count) => {
                let end = from.checked_add(count)?;
                let steps = scenario.steps.get(from..end)?;
                // A step that changed nothing is nothing in a scenario, and still one step back.
                let nothing = Edit::Touch { groups: Vec::new() };
                if steps.is_empty() {
                    return Some(self.edit(nothing).map(|()| end));
                }
                let played = match self.at_once(steps) {
                    true => Ok(()),
                    false => self.play(scenario, from..end),
                };
                return Some(played.map(|()| end));
            }
        };
        let end = from + steps;
        scenario.steps.get(from..end)?;
        Some(self.edit(edit).map(|()| end))
    }

    /// Steps that one click gave are one click again, if it gives the same steps.
    fn at_once(&mut self, steps: &[Written]) -> bool {
        let commands = steps.iter().map_while(|step| match &step.action {
            Action::Cluster(command) => Some(command.clone()),
            _ => None,
        });
        let commands: Vec<Command> = commands.collect();
        let clicked = click(&commands).filter(|_| commands.len() == steps.len());
        let Some(edit) = clicked else {
            return false;
        };
        let mut tried = self.session.clone();
        if tried.push(edit.clone()).is_err() {
            return false;
        }
        let given = tried.last_step().map(|step| written(step, &mut 0));
        let given = given.unwrap_or_default();
        let is_same = given.len() == steps.len()
            && given
                .iter()
                .zip(steps)
                .all(|(given, step)| given.action == step.action);
        is_same && self.edit(edit).is_ok()
    }
}

/// The steps of a scenario that stand for a step of the session.
pub fn written(step: &Step, number: &mut u64) -> Vec<Written> {
    if let Edit::Request { request } = &step.edit {
        return vec![request.moved_to(step.at)];
    }
    let commands = step.commands.iter();
    let steps = commands.flat_map(|command| {
        *number += 1;
        Written::of(step.at, &writable(step, command), *number)
    });
    steps.flatten().collect()
}

/// What a person may have done on the page to cause these commands.
fn click(commands: &[Command]) -> Option<Edit> {
    let reader = |command: &Command| match command {
        Command::Apply { broker } => broker.clone(),
        _ => None,
    };
    if let Some(readers) = commands.iter().map(reader).collect::<Option<Vec<_>>>() {
        let broker = Some(readers.concat());
        let command = Command::Apply { broker };
        return Some(Edit::Command { command });
    }
    let health = |broker: &String, health| Edit::SetHealth {
        broker: broker.clone(),
        health,
    };
    Some(match commands {
        [Command::Restart { broker }, Command::Drain { .. }, ..] => {
            health(broker, Health::Draining)
        }
        [Command::Kill { broker }, _, ..] => health(broker, Health::Dead),
        [Command::Drain { broker }, _, ..] => health(broker, Health::Draining),
        [Command::Restart { broker }, _, ..] => health(broker, Health::Alive),
        [Command::Add { broker }, _, ..] => Edit::AddBroker {
            broker: broker.clone(),
        },
        [Command::Remove { broker }, _, ..] => Edit::RemoveBroker {
            broker: broker.clone(),
        },
        [
            Command::PutFile { path, text },
            Command::Apply { broker: None },
        ] if path == ASSIGNMENT => {
            let (text, apply) = (text.clone(), None);
            let command = Command::SetAssignment { text, apply };
            Edit::Command { command }
        }
        [Command::PutFile { .. }, ..] => Edit::AddQuiet {
            groups: commands.iter().filter_map(quiet_group).collect(),
        },
        _ => return None,
    })
}

fn quiet_group(command: &Command) -> Option<String> {
    match command {
        Command::PutFile { path, .. } => orrery::cluster::offsets_group(path).map(Into::into),
        _ => None,
    }
}

/// Milliseconds as a negative number. The sign tells them from a step count, even in `-0`.
mod negated {
    use serde::{Deserialize, Deserializer, Serialize, Serializer, de, ser};
    use serde_json::value::RawValue;

    pub fn serialize<S: Serializer>(ms: &u64, serializer: S) -> Result<S::Ok, S::Error> {
        let number = RawValue::from_string(format!("-{ms}")).map_err(ser::Error::custom)?;
        number.serialize(serializer)
    }

    pub fn deserialize<'de, D: Deserializer<'de>>(deserializer: D) -> Result<u64, D::Error> {
        let number = f64::deserialize(deserializer)?;
        match number.is_sign_negative() && number.fract() == 0.0 {
            true => Ok(-number as u64),
            false => Err(de::Error::custom("expected a negative integer")),
        }
    }
}

/// Steps of a scenario, docs/SCENARIO.md, Limits; every command is one at least.
const STEPS_MAX: usize = 5_000;

#[cfg(test)]
mod tests {
    use std::sync::Arc;

    use orrery::scenario::request_edit;

    use super::*;
    use crate::app::link;
    use crate::app::model::UserCommand;
    use crate::app::view_state::ViewState;

    #[test]
    fn undo_units_keep_their_released_form() {
        let text = r#"[0,-0,-1500,"read","sweep",{"join":["a"]},{"quiet":[]}]"#;
        let units = [
            Unit::Steps(0),
            Unit::Wait(0),
            Unit::Wait(1500),
            Unit::Read,
            Unit::Sweep,
            Unit::Join(vec!["a".to_owned()]),
            Unit::Quiet(Vec::new()),
        ];
        assert_eq!(serde_json::from_str::<Vec<Unit>>(text).unwrap(), units);
        assert_eq!(serde_json::to_string(&units).unwrap(), text);
        assert!(serde_json::from_str::<Unit>("-1.5").is_err());
    }

    /// `ORRERY_SEED=17 cargo test -p orrery-web every_session` plays only the session that failed.
    #[test]
    fn every_session_comes_back_from_its_link() {
        let only = std::env::var("ORRERY_SEED").ok();
        let only = only.and_then(|seed| seed.parse::<u64>().ok());
        let seeds = only.map_or(0..SESSIONS, |seed| seed..seed + 1);
        let (mut longest, mut steps, mut undone) = (0, 0, 0);
        for seed in seeds {
            let model = random(seed);
            let text = link::write(&model, &ViewState::default(), link::READ_MAX);
            let text = text.unwrap_or_else(|error| panic!("ORRERY_SEED={seed}: {error}"));
            let back =
                link::read(&text).unwrap_or_else(|error| panic!("ORRERY_SEED={seed}: {error}"));
            let same = |name: &str, was: Vec<String>, is: Vec<String>| {
                assert_eq!(was, is, "{name} of ORRERY_SEED={seed}");
            };
            let kept = link::keep(&model, &link::pack_files(&model).unwrap());
            let kept = link::reopen(&kept.unwrap());
            let kept = kept.unwrap_or_else(|error| panic!("ORRERY_SEED={seed}: {error}"));
            let shown = |model: &Model| {
                let place = [model.cursor(), model.now() as usize].map(|n| n.to_string());
                [place.to_vec(), model.trace()].concat()
            };
            same("trace", shown(&model), shown(&back.model));
            same("kept trace", shown(&model), shown(&kept.model));
            assert_eq!(model.scene(), back.model.scene(), "ORRERY_SEED={seed}");
            let whole = |model: &Model| {
                let mut model = model.clone();
                model.seek(usize::MAX).unwrap();
                shown(&model)
            };
            same("undone steps", whole(&model), whole(&back.model));
            same("kept steps", whole(&model), whole(&kept.model));
            longest = longest.max(text.len());
            steps += model.len();
            undone += model.len() - model.cursor();
        }
        println!("longest link {longest} characters, {steps} steps, {undone} of them undone");
    }

    #[test]
    fn the_example_comes_back_with_the_same_steps() {
        let mut model = Model::demo();
        model
            .push(
                UserCommand::Health(Arc::from("kaas-4"), Health::Dead),
                false,
            )
            .unwrap();
        model
            .push(
                UserCommand::Quiet(vec!["a".to_owned(), "b".to_owned()]),
                false,
            )
            .unwrap();
        let text = link::write(&model, &ViewState::default(), link::LONGEST).unwrap();
        println!("{} characters", text.len());
        let back = link::read(&text).unwrap().model;
        let edits = |model: &Model| {
            model
                .steps()
                .iter()
                .map(|step| step.edit.clone())
                .collect::<Vec<_>>()
        };
        assert_eq!(edits(&back), edits(&model));
    }

    /// What somebody may do on the page, at random.
    fn random(seed: u64) -> Model {
        let mut random = Random(seed.wrapping_mul(0x9e37_79b9_7f4a_7c15) | 1);
        let mut model = match seed % 50 {
            0 => Model::demo(),
            _ => Model::empty("Random").unwrap(),
        };
        for number in 0..random.below(16) + 1 {
            // What the model refuses changes nothing.
            let _ = act(&mut model, &mut random, number);
        }
        model
    }

    fn act(model: &mut Model, random: &mut Random, number: u64) -> Result<(), String> {
        let manual = random.below(3) == 0;
        let broker = Arc::<str>::from(random.of(&["kaas-0", "kaas-1", "kaas-2", "kaas-3"]));
        let groups = |random: &mut Random| {
            let count = random.below(4) + 1;
            (0..count).map(|_| random.of(GROUPS).to_owned()).collect()
        };
        let command = |command: Command| Edit::Command { command };
        let topic = random.of(&["orders", "__proto__", "t"]).to_owned();
        match random.below(20) {
            0..=4 => {
                let health = random.of(&[Health::Alive, Health::Draining, Health::Dead]);
                model.push(UserCommand::Health(broker, health), manual)
            }
            5 => model.push(UserCommand::Add(model.next_broker()), manual),
            6 => model.push(UserCommand::Remove(broker), manual),
            7 | 8 => model.push(UserCommand::Touch(groups(random)), manual),
            9 => model.push(UserCommand::Quiet(groups(random)), manual),
            10 => model.push(
                random.of(&[
                    UserCommand::Recompute,
                    UserCommand::Read,
                    UserCommand::Sweep,
                ]),
                manual,
            ),
            11 => {
                let text = crate::app::text::FileText::of(model.cluster())
                    .replace("kaas-1\",\n      \"epoch", "kaas-2\",\n      \"epoch");
                let texts = [
                    text.replace("\"assignmentVersion\": ", "\"assignmentVersion\": 1"),
                    "{\"a\": 1, \"a\": 2}".to_owned(),
                    "torn".to_owned(),
                ];
                model.push(UserCommand::Write(random.of(&texts)), manual)
            }
            12 => model.edit(Edit::Advance {
                ms: random.below(9000) + 1,
            }),
            13 => {
                let partitions = u32::try_from(random.below(5)).unwrap() + 1;
                model.edit(command(random.of(&[
                    Command::CreateTopic {
                        topic: topic.clone(),
                        partitions,
                    },
                    Command::AddPartitions {
                        topic: topic.clone(),
                        partitions,
                    },
                    Command::DeleteTopic { topic },
                ])))
            }
            14 | 15 => request(model, random, number),
            16 => model.undo(),
            17 => model.redo(),
            18 => model.seek(usize::try_from(random.below(16)).unwrap()),
            _ => {
                let rule = random.of(orrery::protocol::rules::RULES);
                model.set_rule(rule.id, random.of(rule.variants))
            }
        }
    }

    fn request(model: &mut Model, random: &mut Random, number: u64) -> Result<(), String> {
        let group = orrery::base::json::quoted(&random.of(GROUPS).replace('$', "$$"));
        let broker = random.of(&["kaas-0", "kaas-1", "kaas-2"]);
        let step = match random.below(3) {
            0 => format!(
                r#"{{"as":"r{number}","request":"JoinGroup","broker":"{broker}","body":{{"groupId":{group}}}}}"#
            ),
            1 => format!(
                r#"{{"request":"FindCoordinator","broker":"{broker}","body":{{"coordinatorKeys":[{group}]}}}}"#
            ),
            _ => format!(
                r#"{{"request":"Heartbeat","broker":"{broker}","body":{{"groupId":{group},"generationId":1,"memberId":"m"}}}}"#
            ),
        };
        let text =
            format!(r#"{{"scenario":1,"name":"n","title":"n","flavor":"kaas","steps":[{step}]}}"#);
        let scenario = scenario::parse(&text).unwrap();
        let edit = scenario.steps.first().and_then(request_edit).unwrap();
        model.edit(edit)
    }

    /// Xorshift: the same on every machine.
    struct Random(u64);

    impl Random {
        fn below(&mut self, end: u64) -> u64 {
            self.0 ^= self.0 << 13;
            self.0 ^= self.0 >> 7;
            self.0 ^= self.0 << 17;
            (self.0 >> 11) % end
        }

        fn of<T: Clone>(&mut self, all: &[T]) -> T {
            let at = self.below(all.len() as u64);
            all[usize::try_from(at).unwrap()].clone()
        }
    }

    const SESSIONS: u64 = 1000;
    const GROUPS: &[&str] = &[
        "search",
        "orders",
        "__proto__",
        "constructor",
        "",
        " ",
        "$any",
        "<img src=x>",
        "a/b",
        "../x",
        "\u{202e}rtl",
        "👩‍🚀",
        "null\0byte",
        "quote\"\\",
        "line\nfeed",
    ];
}
