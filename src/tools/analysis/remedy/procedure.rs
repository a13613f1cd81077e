//! The form in which a problem declares its steps, and the steps that this gives for the facts of one case.

use orrery_input::volume::RunningVersion;
use orrery_measure::answer::{Command, Step, System};
use orrery_model::base::messages::{Key, Message};
use orrery_model::protocol::version::Behaviour;

use super::{Action, Remedy, Restoration, Throttle};
use crate::keys;

/// The steps of a repair in their order.
pub type Procedure = &'static [Operation];

#[derive(Debug, PartialEq, Eq)]
pub enum Operation {
    Say(Key),
    Run(Key, Action),
    /// An alternative to the step before it.
    Or(Key, Action),
    /// When to skip the steps that follow.
    Unless(Key),
    Use(Remedy<'static>),
    Follow(Procedure),
    /// Steps for one system.
    On(System, Procedure),
    /// Steps for brokers with a behaviour, and for those without. The latter also apply in doubt, so they must be safe in both.
    ByBehaviour {
        of: Behaviour,
        with: Procedure,
        without: Procedure,
    },
    /// The advice of a finding is the step.
    Advice(Action),
    /// Repairs the files that a moved group or a started broker would read.
    RepairFiles,
    /// Repairs only the files of the groups that a new assignment moves.
    RepairMovedFiles,
    /// An alternative to the step before it, which repairs the files that the broker reads and then starts it.
    OrStartBroker,
    /// Stops the consumers of the groups that the restart of a kaas broker can move.
    StopExposed,
    /// Brings the replicas of Kafka's brokers back in sync.
    StartBrokers,
    AddVoters,
    /// Commits the offsets of an earlier snapshot. A comparison has the groups and the files for that.
    Restore,
}

/// A file to repair before a broker reads it.
pub(crate) struct FileRepair {
    pub text: Message,
    pub command: Option<Command>,
    /// Whether it precedes a new assignment, and not the start of one broker.
    pub is_of_reassignment: bool,
}

/// What is known about one case of a problem. By default nothing is, and the commands have shell variables.
#[derive(Default)]
pub(crate) struct Known<'a> {
    pub system: Option<System>,
    pub version: RunningVersion,
    /// The arguments of the sentences.
    pub arguments: Vec<(&'static str, String)>,
    pub advice: Option<Message>,
    pub files: Vec<FileRepair>,
    pub exposed: Option<&'a [String]>,
    /// The nodes of Kafka that the steps act on.
    pub nodes: &'a [u32],
    /// A throttle is removed first, because it can keep any repair of replicas from ending.
    pub throttles: &'a [Throttle],
    /// Fills the names into a command.
    pub command: Option<&'a dyn Fn(Action) -> Option<Command>>,
}

impl Known<'_> {
    /// Has the shell variables of the commands as the names in the sentences.
    pub fn unnamed() -> Self {
        let names = [
            ("broker", "$BROKER"),
            ("group", "$GROUP"),
            ("path", "$FILE"),
            ("home", "$BROKER"),
            ("coordinator", "$BROKER"),
            ("partition", "$PARTITION"),
            ("high", "$OLD_BLOCK"),
            ("which", "any"),
            ("suffix", "none"),
            ("state", "needed"),
            ("cause", "unknown"),
        ];
        Self {
            arguments: names.map(|(name, variable)| (name, variable.to_owned())).into(),
            ..Self::default()
        }
    }

    pub fn steps(&self, procedure: Procedure) -> Vec<Step> {
        let throttles = self.throttles.iter().map(|one| Remedy::RemoveThrottle(one).step());
        throttles.chain(self.follow(procedure)).collect()
    }

    fn follow(&self, procedure: Procedure) -> Vec<Step> {
        let Some((first, rest)) = procedure.split_first() else {
            return Vec::new();
        };
        let run = |text, action| Step::new(text).running(self.command(action));
        let mut later = self.follow(rest);
        let own = match first {
            Operation::Say(key) => vec![Step::new(self.sentence(*key))],
            Operation::Run(key, action) => vec![run(self.sentence(*key), *action)],
            Operation::Or(key, action) => {
                vec![Step::alternative(self.sentence(*key)).running(self.command(*action))]
            }
            Operation::Unless(key) if !later.is_empty() => {
                vec![later.remove(0).unless(self.sentence(*key))]
            }
            Operation::Unless(_) => Vec::new(),
            Operation::Use(remedy) => vec![remedy.step()],
            Operation::Follow(procedure) => self.follow(procedure),
            Operation::ByBehaviour { of, with, without } => {
                self.follow(if self.version.surely(*of) { with } else { without })
            }
            Operation::Advice(action) => {
                Vec::from_iter(self.advice.clone().map(|text| run(text, *action)))
            }
            Operation::On(system, steps) if self.system == Some(*system) => self.follow(steps),
            Operation::On(system, steps) if self.system.is_none() => {
                self.follow(steps).into_iter().map(|step| step.only_on(*system)).collect()
            }
            Operation::On(..) => Vec::new(),
            Operation::AddVoters => vec![Remedy::AddVoters(self.nodes).step()],
            Operation::Restore => Restoration::template(),
            Operation::RepairFiles => self.files.iter().map(repair_file).collect(),
            Operation::RepairMovedFiles => {
                self.files.iter().filter(|file| file.is_of_reassignment).map(repair_file).collect()
            }
            Operation::OrStartBroker => {
                let start = self.sentence(keys::STEP_START_BROKER);
                let files = self.files.iter().filter(|file| !file.is_of_reassignment);
                let steps = files.map(repair_file).chain([run(start.clone(), Action::Pod)]);
                steps.map(|step| step.instead(&start)).collect()
            }
            Operation::StopExposed => vec![Remedy::StopExposed(self.exposed).step()],
            Operation::StartBrokers => vec![Remedy::StartBrokers(self.nodes.to_vec()).step()],
        };
        [own, later].concat()
    }

    pub fn sentence(&self, key: Key) -> Message {
        let arguments = self.arguments.iter();
        arguments
            .fold(Message::new(key), |message, (name, value)| message.with(name, value.as_str()))
    }

    fn command(&self, action: Action) -> Option<Command> {
        match self.command {
            Some(fill) => fill(action),
            None => action.command([None, None, None], Vec::new()),
        }
    }
}

/// The steps of a procedure without the facts of a case. Shell variables stand for the names.
#[must_use]
pub fn steps_of(procedure: Procedure) -> Vec<Step> {
    Known::unnamed().steps(procedure)
}

/// Like [`steps_of`], with the name of the broker if that is known.
pub(super) fn steps_for(broker: Option<String>, procedure: Procedure) -> Vec<Step> {
    let mut known = Known::unnamed();
    for (_, value) in known.arguments.iter_mut().filter(|(name, _)| *name == "broker") {
        broker.iter().for_each(|id| value.clone_from(id));
    }
    let command = |action: Action| action.command([None, None, broker.clone()], Vec::new());
    Known { command: Some(&command), ..known }.steps(procedure)
}

fn repair_file(file: &FileRepair) -> Step {
    Step::new(file.text.clone()).running(file.command.clone())
}

/// What the commands do that the procedure declares by their action, in order.
pub(crate) fn actions(procedure: Procedure) -> Vec<Action> {
    let of = |operation: &Operation| match operation {
        Operation::Run(_, action) | Operation::Or(_, action) | Operation::Advice(action) => {
            vec![*action]
        }
        Operation::StartBrokers => vec![Action::Topics("--under-replicated-partitions")],
        Operation::Follow(inner) | Operation::ByBehaviour { without: inner, .. } => actions(inner),
        _ => Vec::new(),
    };
    procedure.iter().flat_map(of).collect()
}
