//! The cluster on the stage: the core's session, and the words for what was done to it.

mod record;

use std::collections::BTreeSet;
use std::ops::Range;
use std::rc::Rc;
use std::sync::Arc;

use orrery::analysis::inspect::{self, CostError, CostMetric};
use orrery::assignment::Health;
use orrery::base::cast::{u32_of, usize_of};
use orrery::base::error::ModelError;
use orrery::base::messages::Message;
use orrery::cluster::{Cluster, offsets_path};
use orrery::command::{Apply, ApplyWord, Command, Setup};
use orrery::kaas::movement::Move;
use orrery::protocol::api::ErrorCode;
use orrery::protocol::event::Event;
use orrery::protocol::rules::Rules;
use orrery::scenario::editing::{Balance, Edit, EditHistory, MoveCounts, Step, health_commands};
use orrery::scenario::{self, Action, Flavor, Head, Scenario};
use serde_json::json;

pub use self::record::Record;
use crate::app::demo;
use crate::app::messages::{Key, Say, keys, say, t};
use crate::app::open::Opened;
use crate::app::text::FileText;
use crate::views::cluster::model::scene::Scene;

/// What a person asks of the cluster on this page.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum UserCommand {
    /// A broker becomes alive, draining or dead.
    Health(Arc<str>, Health),
    /// A broker joins the cluster.
    Add(String),
    /// A broker leaves for good.
    Remove(Arc<str>),
    /// First joins.
    Touch(Vec<String>),
    /// Groups that only have an offsets file.
    Quiet(Vec<String>),
    /// The controller recomputes and writes.
    Recompute,
    /// Live brokers read the file.
    Read,
    /// Live brokers sweep.
    Sweep,
    /// Somebody writes `assignment.json`.
    Write(String),
    /// One broker reads the file, and sweeps.
    ReadAt(Arc<str>),
    /// So many ms pass.
    Wait(u64),
    /// A topic appears, with so many partitions.
    CreateTopic(String, u32),
    /// A topic grows to so many partitions.
    AddPartitions(Arc<str>, u32),
    /// A topic goes.
    DeleteTopic(Arc<str>),
    /// Somebody removes the offsets file of a group.
    RemoveOffsets(Arc<str>),
}

/// A version of `assignment.json` that the session has seen.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Version {
    /// Number of steps after which it stood there.
    pub after: usize,
    /// Its number.
    pub version: i64,
}

/// What a person asked to add, sorted by what would come of it.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Sorted {
    /// To be added, each once.
    pub new: Vec<String>,
    /// How many are there already.
    pub there: usize,
    /// Those that cannot be added.
    pub refused: Vec<String>,
    /// Why the first of them cannot.
    pub reason: Option<Message>,
}

/// The cluster with its steps.
#[derive(Clone, Debug)]
pub struct Model {
    /// One line that names it.
    pub title: Rc<str>,
    /// Steps of the scenario that this page does not play yet.
    pub left_out: usize,
    session: EditHistory,
    /// Changes of rules, in their order among the steps, and how many of them hold.
    rule_changes: Vec<RuleChange>,
    rules_held: usize,
    /// How many groups each step moved.
    turnovers: Vec<Rc<MoveCounts>>,
}

/// One design rule that took another variant. It is undone and done again like a step.
#[derive(Clone, Debug)]
struct RuleChange {
    rule: &'static str,
    variant: &'static str,
    before: &'static str,
    /// Steps before it.
    at: usize,
}

/// Tells one history from another: it is the same as long as nobody adds a step or takes one's place.
#[derive(Clone, Debug)]
pub struct Edition {
    start: Arc<Cluster>,
    last: Option<Arc<[Event]>>,
    steps: usize,
}

/// By pointer: both hold on to what they point at, so no address is used twice.
impl PartialEq for Edition {
    fn eq(&self, other: &Self) -> bool {
        let same_last = match (&self.last, &other.last) {
            (Some(one), Some(other)) => Arc::ptr_eq(one, other),
            (one, other) => one.is_none() && other.is_none(),
        };
        same_last && self.steps == other.steps && Arc::ptr_eq(&self.start, &other.start)
    }
}

impl Model {
    /// The cluster that a page without a link shows.
    pub fn demo() -> Self {
        let played = || {
            let mut model = Self::start(demo::TITLE, demo::setup())?;
            demo::edits()
                .into_iter()
                .try_for_each(|edit| model.edit(edit))?;
            Ok::<_, String>(model)
        };
        #[expect(
            clippy::expect_used,
            reason = "the demo is a constant of this page, and a test plays it"
        )]
        played().expect("the demo plays")
    }

    /// Three brokers, and nothing has happened.
    pub fn empty(title: &str) -> Result<Self, String> {
        Self::start(title, Setup::default())
    }

    /// Whether a scenario is for the Run view: one of Kafka, or with clients that act by themselves.
    pub fn is_story(scenario: &Scenario) -> bool {
        let mut steps = scenario.steps.iter();
        scenario.head.flavor != Flavor::Kaas
            || steps.any(|step| matches!(step.action, Action::Client { .. }))
    }

    /// Plays the text of a scenario to its end.
    pub fn of_scenario(text: &str) -> Result<Self, String> {
        Self::of_story(&scenario::parse(text).map_err(|error| error.to_string())?)
    }

    /// Plays a scenario to its end.
    pub fn of_story(scenario: &Scenario) -> Result<Self, String> {
        if scenario.head.flavor != Flavor::Kaas {
            return Err(t(keys::ONLY_KAAS));
        }
        let mut model = Self::start(&scenario.head.title, scenario.head.setup.clone())?;
        model.play(scenario, 0..scenario.steps.len())?;
        Ok(model)
    }

    /// The cluster of an opened volume, under the assumption that every group with an entry is in
    /// the memory of the broker that the entry names, if that broker runs.
    pub fn of_volume(volume: &Opened) -> Result<Self, String> {
        let setup = Setup {
            volume: volume.texts(),
            ..Setup::default()
        };
        let mut model = Self::start(&volume.name, setup)?;
        let groups = inspect::groups_pinned_to_running_brokers(model.cluster());
        if !groups.is_empty() {
            model.edit(Edit::Touch { groups })?;
        }
        Ok(model)
    }

    fn start(title: &str, setup: Setup) -> Result<Self, String> {
        let session = EditHistory::new(setup).map_err(|error| error.to_string())?;
        Ok(Self {
            title: Rc::from(title),
            left_out: 0,
            session,
            rule_changes: Vec::new(),
            rules_held: 0,
            turnovers: Vec::new(),
        })
    }

    /// Does something; in manual mode nothing follows by itself.
    pub fn push(&mut self, command: UserCommand, manual: bool) -> Result<(), String> {
        let edit = |command: Command| Edit::Command { command };
        let nobody_reads = || manual.then_some(Apply::Word(ApplyWord::None));
        if let UserCommand::Add(broker) = &command
            && !is_broker(broker)
        {
            return Err(say(keys::BROKER_ID).name("broker", broker).text());
        }
        let edit = match command {
            UserCommand::Health(broker, health) if manual => {
                return self.health_by_hand(&broker, health);
            }
            UserCommand::Health(broker, health) => Edit::SetHealth {
                broker: broker.to_string(),
                health,
            },
            UserCommand::Add(broker) if manual => edit(Command::Add { broker }),
            UserCommand::Add(broker) => Edit::AddBroker { broker },
            UserCommand::Remove(broker) if manual => edit(Command::Remove {
                broker: broker.to_string(),
            }),
            UserCommand::Remove(broker) => Edit::RemoveBroker {
                broker: broker.to_string(),
            },
            UserCommand::Touch(groups) => Edit::Touch { groups },
            UserCommand::Quiet(groups) => Edit::AddQuiet { groups },
            UserCommand::Recompute => edit(Command::Recompute {
                apply: nobody_reads(),
            }),
            UserCommand::Read if manual => edit(Command::Read),
            UserCommand::Read => edit(Command::Apply { broker: None }),
            UserCommand::Sweep => edit(Command::Sweep),
            UserCommand::Write(text) => edit(Command::SetAssignment {
                text,
                apply: nobody_reads(),
            }),
            UserCommand::ReadAt(broker) => edit(Command::Apply {
                broker: Some(vec![broker.to_string()]),
            }),
            UserCommand::Wait(ms) => Edit::Advance { ms },
            UserCommand::CreateTopic(topic, partitions) => {
                edit(Command::CreateTopic { topic, partitions })
            }
            UserCommand::AddPartitions(topic, partitions) => edit(Command::AddPartitions {
                topic: topic.to_string(),
                partitions,
            }),
            UserCommand::DeleteTopic(topic) => edit(Command::DeleteTopic {
                topic: topic.to_string(),
            }),
            UserCommand::RemoveOffsets(group) => edit(Command::RemoveFile {
                path: offsets_path(&group).unwrap_or_default(),
            }),
        };
        self.edit(edit)
    }

    /// Carries out edits, each as one step.
    pub fn edits(&mut self, edits: &[Edit]) -> Result<(), String> {
        edits.iter().try_for_each(|edit| self.edit(edit.clone()))
    }

    /// Takes back the last step before the cursor, or the change of a rule that came after it.
    pub fn undo(&mut self) -> Result<(), String> {
        match self.undoable_rule() {
            Some(change) => {
                self.play_under(change.rule, change.before)?;
                self.rules_held -= 1;
            }
            None => {
                self.session.undo();
            }
        }
        Ok(())
    }

    /// Does again what was undone last.
    pub fn redo(&mut self) -> Result<(), String> {
        match self.redoable_rule() {
            Some(change) => {
                self.play_under(change.rule, change.variant)?;
                self.rules_held += 1;
            }
            None => {
                self.session.redo();
            }
        }
        Ok(())
    }

    /// What undo takes back.
    pub fn undoable(&self) -> Option<Say> {
        let step = || self.last_step().map(|step| sentence(&step.edit));
        match self.undoable_rule() {
            Some(change) => Some(change.sentence()),
            None => step(),
        }
    }

    /// What redo does again.
    pub fn redoable(&self) -> Option<Say> {
        let step = || self.steps().get(self.cursor());
        match self.redoable_rule() {
            Some(change) => Some(change.sentence()),
            None => step().map(|step| sentence(&step.edit)),
        }
    }

    fn undoable_rule(&self) -> Option<RuleChange> {
        let last = self.rules_held.checked_sub(1)?;
        let change = self.rule_changes.get(last)?;
        (change.at >= self.cursor()).then(|| change.clone())
    }

    fn redoable_rule(&self) -> Option<RuleChange> {
        let change = self.rule_changes.get(self.rules_held)?;
        (change.at <= self.cursor()).then(|| change.clone())
    }

    /// To the state after so many steps.
    pub fn seek(&mut self, steps: usize) -> Result<(), String> {
        self.session.seek(u32_of(steps));
        Ok(())
    }

    /// Plays the same steps under another variant of a rule.
    pub fn set_rule(&mut self, rule: &'static str, variant: &'static str) -> Result<(), String> {
        let Some(before) = self.rules().get(rule).filter(|before| *before != variant) else {
            return Ok(());
        };
        self.play_under(rule, variant)?;
        self.forget_undone_rules(self.cursor());
        self.rules_held += 1;
        self.rule_changes.push(RuleChange {
            rule,
            variant,
            before,
            at: self.cursor(),
        });
        Ok(())
    }

    fn play_under(&mut self, rule: &str, variant: &str) -> Result<(), String> {
        let mut rules = self.rules();
        match rules.set(rule, variant) {
            Some(()) => self.set_rules(rules),
            None => Ok(()),
        }
    }

    /// Plays the same steps under other rules; nothing of that can be undone.
    pub fn set_rules(&mut self, rules: Rules) -> Result<(), String> {
        self.session = self
            .session
            .with_rules(rules)
            .map_err(|error| error.to_string())?;
        self.turnovers = turnovers(&self.session, 0);
        Ok(())
    }

    /// Something new begins where what was undone would have gone on.
    fn forget_undone_rules(&mut self, cursor: usize) {
        self.rule_changes.truncate(self.rules_held);
        for change in &mut self.rule_changes {
            change.at = change.at.min(cursor);
        }
    }

    /// What this variant of a rule would cost, had it held in all steps up to the present one.
    pub fn price(&self, rule: &str, variant: &str, metric: CostMetric) -> Result<usize, CostError> {
        inspect::rule_cost(&self.session, rule, variant, metric)
    }

    /// The present rule variants.
    pub fn rules(&self) -> Rules {
        self.session.setup().rules
    }

    /// Number of steps before the cursor.
    pub fn cursor(&self) -> usize {
        usize_of(self.session.cursor())
    }

    /// Number of steps, also those that were undone.
    pub fn len(&self) -> usize {
        self.session.steps().len()
    }

    /// Which history this is, whatever step is shown of it.
    pub fn edition(&self) -> Edition {
        Edition {
            start: self.session.after(0).clone(),
            last: self.steps().last().map(|step| step.events.clone()),
            steps: self.len(),
        }
    }

    /// All steps.
    pub fn steps(&self) -> &[Step] {
        self.session.steps()
    }

    /// How many groups changed hands in this step (from 0).
    pub fn moved_in(&self, step: usize) -> usize {
        let turnover = self.turnovers.get(step);
        turnover.map_or(0, |turnover| usize_of(turnover.moved))
    }

    /// What a broker's health would move if it were this; `None`: it cannot be.
    pub fn turnover_of(&self, broker: &str, health: Health) -> Option<MoveCounts> {
        let mut session = self.session.clone();
        let broker = broker.to_owned();
        session.push(Edit::SetHealth { broker, health }).ok()?;
        Some(session.turnover())
    }

    /// Who moved in each step up to the cursor that moved anybody: step (from 1), time in ms, moves.
    pub fn moves(&self) -> Vec<(usize, u64, Vec<Move>)> {
        let mut replay = self.session.clone();
        let moving = (1..=self.cursor()).filter(|step| self.moved_in(step - 1) > 0);
        let moves = moving.map(|step| {
            replay.seek(u32_of(step));
            (step, replay.cluster().now(), replay.moved())
        });
        moves.collect()
    }

    /// What brokers gained and lost in this step (from 0).
    pub fn balance_of(&self, step: usize) -> &[Balance] {
        let turnover = self.turnovers.get(step);
        turnover.map_or(&[], |turnover| &turnover.brokers)
    }

    /// The cluster after so many steps.
    pub fn after(&self, steps: usize) -> &Cluster {
        self.session.after(u32_of(steps))
    }

    /// Versions of the file, each with the number of steps after which it stands there.
    pub fn versions(&self) -> Vec<(usize, i64)> {
        let mut versions: Vec<(usize, i64)> = Vec::new();
        for step in 0..=self.len() {
            let view = self.after(step).reference();
            if let Some(version) = view.map(|view| view.assignment().assignment_version)
                && versions.last().is_none_or(|(_, last)| *last != version)
            {
                versions.push((step, version));
            }
        }
        versions
    }

    /// The cluster with its history.
    pub fn session(&self) -> &EditHistory {
        &self.session
    }

    /// Virtual time in ms.
    pub fn now(&self) -> u64 {
        self.session.cluster().now()
    }

    /// The trace up to the present step, one event a line.
    #[cfg(test)]
    pub fn trace(&self) -> Vec<String> {
        self.session.trace()
    }

    /// The step that led here, which undo takes back.
    pub fn last_step(&self) -> Option<&Step> {
        self.session.last_step()
    }

    /// What the stage shows.
    pub fn scene(&self) -> Scene {
        Scene::new(&self.session)
    }

    /// The cluster at the present step.
    pub fn cluster(&self) -> &Arc<Cluster> {
        self.session.cluster()
    }

    /// `assignment.json` after so many steps.
    pub fn file_after(&self, steps: usize) -> FileText {
        FileText::of(self.session.after(u32_of(steps)))
    }

    /// The versions of `assignment.json` up to the present one, oldest first.
    pub fn file_versions(&self) -> Vec<Version> {
        let mut last = None;
        let mut versions = Vec::new();
        for after in 0..=self.session.cursor() {
            let view = self.session.after(after).file_view();
            if let Some(view) = view.filter(|view| last.is_none_or(|last| !Arc::ptr_eq(last, view)))
            {
                last = Some(view);
                versions.push(Version {
                    after: usize_of(after),
                    version: view.assignment().assignment_version,
                });
            }
        }
        versions
    }

    /// Topics and their numbers of partitions, by name.
    pub fn topics(&self) -> impl Iterator<Item = (Arc<str>, u32)> {
        let topics = self.session.cluster().topics();
        topics.map(|(topic, partitions)| (topic.clone(), partitions))
    }

    /// Whether the group has an offsets file.
    pub fn has_offsets(&self, group: &str) -> bool {
        let path = offsets_path(group);
        path.is_some_and(|path| self.session.cluster().file_text(&path).is_some())
    }

    /// Sorts ids, one a line, by what adding them would bring: a first join, or if `quiet` only a file.
    pub fn sort<'t>(&self, ids: impl Iterator<Item = &'t str>, quiet: bool) -> Sorted {
        let cluster = self.session.cluster();
        let mut sorted = Sorted::default();
        let mut seen = BTreeSet::new();
        for id in ids.filter(|id| !id.is_empty()) {
            let group = || id.to_owned();
            let is_there = if quiet {
                match offsets_path(id) {
                    Some(_) => Ok(self.has_offsets(id)),
                    None => Err(ModelError::InvalidFileName { group: group() }),
                }
            } else {
                match cluster.accepting_coordinator(id) {
                    Some(broker) => Ok(cluster.group(id, Some(&broker)).is_some()),
                    None => Err(ModelError::Unserved { group: group() }),
                }
            };
            match is_there {
                _ if !seen.insert(id) => sorted.there += 1,
                Ok(true) => sorted.there += 1,
                Ok(false) => sorted.new.push(group()),
                Err(error) => {
                    sorted.reason.get_or_insert_with(|| error.message());
                    sorted.refused.push(group());
                }
            }
        }
        sorted
    }

    /// Has a client delete a group. Returns the step, and what the broker answers.
    pub fn delete(&mut self, broker: &str, group: &str) -> Result<(Edit, ErrorCode), String> {
        let step =
            json!({"request": "DeleteGroups", "broker": broker, "body": {"groupsNames": [group]}});
        let request = Edit::from_request(scenario::escaped(&step.into()), &self.session)
            .map_err(|error| error.to_string())?;
        self.edit(request.clone())?;
        let answers = self.last_step().map(|step| &*step.answers);
        let answer = answers.unwrap_or_default().last();
        let error = answer.map_or(ErrorCode::None, |answer| answer.response.error());
        Ok((request, error))
    }

    /// A name for the next broker: one more than the highest number in use.
    pub fn next_broker(&self) -> String {
        inspect::next_broker_id(self.cluster())
    }

    /// Gives the scenario another title.
    pub fn rename(&mut self, title: &str) {
        self.title = Rc::from(title);
    }

    /// A name for files: the title in small letters and digits.
    pub fn file_name(&self) -> String {
        let words = self.title.split(|c: char| !c.is_ascii_alphanumeric());
        let words = words.filter(|word| !word.is_empty()).take(8);
        let name = words.collect::<Vec<_>>().join("-").to_ascii_lowercase();
        match name.get(..name.len().min(60)).unwrap_or_default() {
            "" => "scenario".to_owned(),
            name => name.trim_end_matches('-').to_owned(),
        }
    }

    /// The steps up to the cursor as a scenario.
    pub fn scenario(&self) -> Result<String, String> {
        self.fits_a_scenario()?;
        let mut number = 0;
        let steps = self.steps().iter().take(self.cursor());
        let steps: Vec<scenario::Step> = steps
            .flat_map(|step| record::written(step, &mut number))
            .collect();
        self.compose(self.session.setup().clone(), &steps, self.now())
    }

    /// A scenario of these steps that begins like this and ends at this time.
    fn compose(&self, setup: Setup, steps: &[scenario::Step], end: u64) -> Result<String, String> {
        let head = Head {
            name: self.file_name(),
            title: self.title.chars().take(TITLE_MAX).collect(),
            about: String::new(),
            flavor: Flavor::Kaas,
            setup,
            kafka: Default::default(),
            snapshot: None,
            seed: Some(self.session.setup().seed).filter(|seed| *seed > 0),
        };
        let mut steps = steps.to_vec();
        if steps.last().is_none_or(|last| last.at < end) {
            // A scenario has at least one step, and time passes only up to the last.
            steps.push(scenario::Step::wait_until(end).map_err(|error| error.to_string())?);
        }
        let scenario = Scenario::compose(&head, &steps);
        scenario
            .map(|scenario| scenario.to_text())
            .map_err(|error| self.unwritable().unwrap_or_else(|| error.to_string()))
    }

    /// Why no scenario holds this cluster, if a broker of it has a name that none can write.
    pub fn unwritable(&self) -> Option<String> {
        let brokers = self.session.after(0).broker_ids();
        let strange = brokers.iter().find(|id| !is_broker(id))?;
        Some(say(keys::BROKER_UNWRITABLE).name("broker", strange).text())
    }

    fn edit(&mut self, edit: Edit) -> Result<(), String> {
        let cursor = self.cursor();
        self.session.push(edit).map_err(|error| error.to_string())?;
        self.forget_undone_rules(cursor);
        let before = self.cursor().saturating_sub(1);
        self.turnovers.truncate(before);
        self.turnovers.push(Rc::new(self.session.turnover()));
        Ok(())
    }

    fn play(&mut self, scenario: &Scenario, steps: Range<usize>) -> Result<(), String> {
        let left_out = self.session.import(scenario, steps);
        self.left_out += left_out.map_err(|error| error.to_string())?;
        self.turnovers
            .extend(turnovers(&self.session, self.turnovers.len()));
        Ok(())
    }

    fn health_by_hand(&mut self, broker: &str, health: Health) -> Result<(), String> {
        health_commands(self.session.cluster(), broker, health)
            .into_iter()
            .try_for_each(|command| self.edit(Edit::Command { command }))
    }
}

impl RuleChange {
    fn sentence(&self) -> Say {
        say(keys::DID_RULE)
            .name("rule", self.rule)
            .name("variant", self.variant)
    }
}

/// What each edit after the first `skip` moved.
fn turnovers(session: &EditHistory, skip: usize) -> Vec<Rc<MoveCounts>> {
    let mut replay = session.clone();
    let steps = 1..=u32_of(session.steps().len());
    steps
        .skip(skip)
        .map(|step| {
            replay.seek(step);
            Rc::new(replay.turnover())
        })
        .collect()
}

/// Characters of a scenario's title.
const TITLE_MAX: usize = 300;
/// What was done, as a sentence.
pub fn sentence(edit: &Edit) -> Say {
    match edit {
        Edit::Command { command } => command_sentence(command),
        Edit::SetHealth { broker, health } => health_sentence(broker, *health),
        Edit::AddBroker { broker } => say(keys::DID_ADD).name("broker", broker),
        Edit::RemoveBroker { broker } => say(keys::DID_REMOVE).name("broker", broker),
        Edit::Touch { groups } => many(keys::DID_TOUCH, keys::DID_TOUCH_ONE, groups),
        Edit::AddQuiet { groups } => many(keys::DID_QUIET, keys::DID_QUIET_ONE, groups),
        Edit::Advance { ms } => {
            say(keys::DID_ADVANCE).name("seconds", &format!("{}.{:03}", ms / 1000, ms % 1000))
        }
        Edit::Request { request } => match &request.action {
            Action::Request(sent) => say(keys::DID_REQUEST)
                .name("client", &sent.client_id)
                .name("request", &sent.rpc)
                .name("broker", &sent.broker),
            _ => say(keys::DID_OTHER).name("command", "request"),
        },
    }
}

/// Pictogram of what was done.
pub fn icon(edit: &Edit) -> &'static str {
    match edit {
        Edit::SetHealth { health, .. } => match health {
            Health::Alive => "check",
            Health::Draining => "half",
            Health::Dead => "x",
        },
        Edit::AddBroker { .. } => "plus",
        Edit::RemoveBroker { .. } => "x",
        Edit::Touch { .. } | Edit::AddQuiet { .. } => "st-stable",
        Edit::Advance { .. } => "clock",
        Edit::Request { .. } => "arrow",
        Edit::Command { command } => match command {
            Command::Kill { .. } | Command::Remove { .. } | Command::CrashController { .. } => "x",
            Command::Restart { .. } | Command::Reconnect { .. } | Command::Rejoin { .. } => "check",
            Command::Drain { .. } | Command::Disconnect { .. } | Command::Isolate { .. } => "half",
            Command::Add { .. } => "plus",
            Command::Recompute { .. }
            | Command::MoveController { .. }
            | Command::ElectFirst { .. } => "crown",
            Command::Apply { .. } | Command::Read => "eye",
            Command::Sweep => "broom",
            Command::SetAssignment { .. }
            | Command::PutFile { .. }
            | Command::RemoveFile { .. } => "file",
            _ => "dot",
        },
    }
}

/// What a command did, as a sentence.
pub fn command_sentence(command: &Command) -> Say {
    match command {
        Command::Kill { broker } => health_sentence(broker, Health::Dead),
        Command::Restart { broker } | Command::Reconfigure { broker, .. } => {
            health_sentence(broker, Health::Alive)
        }
        Command::Drain { broker } => health_sentence(broker, Health::Draining),
        Command::Add { broker } => say(keys::DID_ADD).name("broker", broker),
        Command::Remove { broker } => say(keys::DID_REMOVE).name("broker", broker),
        Command::Recompute { .. } => say(keys::DID_RECOMPUTE),
        Command::Apply {
            broker: Some(brokers),
        } => many(keys::DID_READ_SOME, keys::DID_READ_ONE, brokers),
        Command::Apply { broker: None } | Command::Read => say(keys::DID_READ),
        Command::Sweep => say(keys::DID_SWEEP),
        Command::SetAssignment { .. } => say(keys::DID_WRITE),
        Command::MoveController { to, .. } => say(keys::DID_MOVE_CONTROLLER).name("broker", to),
        Command::Touch { group, .. } => say(keys::DID_TOUCH_ONE).name("id", group),
        Command::PutFile { path, .. } => say(keys::EVENT_WRITTEN).name("path", path),
        Command::RemoveFile { path } => say(keys::EVENT_REMOVED).name("path", path),
        Command::CreateTopic { topic, partitions }
        | Command::AddPartitions { topic, partitions } => say(keys::EVENT_TOPIC)
            .name("topic", topic)
            .count("partitions", *partitions),
        Command::DeleteTopic { topic } => say(keys::DID_DELETE_TOPIC).name("topic", topic),
        other => say(keys::DID_OTHER).name("command", command_word(other)),
    }
}

/// The word of the scenario step.
fn command_word(command: &Command) -> &'static str {
    match command {
        Command::Disconnect { .. } => "disconnect",
        Command::Reconnect { .. } => "reconnect",
        Command::Isolate { .. } => "isolate",
        Command::Rejoin { .. } => "rejoin",
        Command::Quiet { .. } => "quiet",
        Command::Report { .. } => "report",
        Command::CrashController { .. } => "crashController",
        Command::WriteFails { .. } => "writeFails",
        Command::WriteWorks { .. } => "writeWorks",
        Command::HotSwap { .. } => "hotSwap",
        Command::ElectFirst { .. } => "electFirst",
        _ => "cluster",
    }
}

fn health_sentence(broker: &str, health: Health) -> Say {
    let key = match health {
        Health::Alive => keys::DID_ALIVE,
        Health::Draining => keys::DID_DRAIN,
        Health::Dead => keys::DID_KILL,
    };
    say(key).name("broker", broker)
}

/// Of one group or broker its name, of several how many.
fn many(several: Key, one: Key, ids: &[String]) -> Say {
    match ids {
        [only] => say(one).name("id", only),
        ids => say(several).count("count", ids.len() as u64),
    }
}

/// A command as a file can say it: a touch names its broker, reading and sweeping are one.
fn writable(step: &Step, command: &Command) -> Command {
    match command {
        Command::Touch {
            group,
            broker: None,
        } => {
            let created = step
                .events
                .iter()
                .find(|event| event.group.as_deref() == Some(group));
            let broker = created
                .and_then(|event| event.broker.as_deref())
                .map(str::to_owned);
            Command::Touch {
                group: group.clone(),
                broker,
            }
        }
        Command::Read => Command::Apply { broker: None },
        other => other.clone(),
    }
}

/// Whether a scenario can name a broker like this, and so a link and the next visit.
fn is_broker(id: &str) -> bool {
    id.len() <= 100
        && id.starts_with(|sign: char| sign.is_ascii_alphabetic())
        && id.ends_with(|sign: char| sign.is_ascii_digit())
        && id
            .bytes()
            .all(|byte| byte.is_ascii_alphanumeric() || b"._-".contains(&byte))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn deleting_a_group_treats_its_id_as_text() {
        for group in ["$$x", "$j.memberId"] {
            let mut model = Model::empty("test").unwrap();
            model
                .push(UserCommand::Touch(vec![group.to_owned()]), false)
                .unwrap();
            let broker = model.cluster().coordinator(group).unwrap().to_owned();
            assert_eq!(model.delete(&broker, group).unwrap().1, ErrorCode::None);
            assert!(!model.cluster().has_group(group));
        }
    }

    #[test]
    fn ids_are_sorted_by_what_adding_them_would_bring() {
        let model = Model::demo();
        let ids = "audit.trail\norders.audit\nnew\n\nnew\na/b";
        let sorted = |quiet| {
            let sorted = model.sort(ids.lines(), quiet);
            (sorted.new.join(" "), sorted.there, sorted.refused.join(" "))
        };
        // Nobody has joined audit.trail, and the id a/b can be no file name.
        let expected =
            |new: &str, there, refused: &str| (new.to_owned(), there, refused.to_owned());
        assert_eq!(sorted(false), expected("audit.trail new a/b", 2, ""));
        assert_eq!(sorted(true), expected("new", 3, "a/b"));
    }
}
