//! Compares a design with kaas on one cluster: in [`Event`]s, in its guarantees, and during the upgrade.
//!
//! Nothing here knows which design is good. [`Review`] runs the model, `facts` compares the results, and `differences`
//! ranks them. `verdict`, `words` and `lines` say them, and `picture` has what is drawn.
#![cfg_attr(not(test), deny(clippy::disallowed_fields))]

mod blocks;
mod differences;
mod entries;
mod event;
mod facts;
mod generated;
mod lines;
mod picture;
mod shares;
mod upgrade;
mod verdict;
mod words;

/// The keys of the messages in `messages/`.
pub mod keys {
    use orrery_model::base::messages::{Catalogue, Key, Translations};
    pub(crate) use orrery_scenario::keys::*;
    pub(crate) use orrery_session::keys::*;

    include!(concat!(env!("OUT_DIR"), "/keys.rs"));
}

use std::collections::BTreeMap;
use std::sync::Arc;

use orrery_measure::experiment::{Measured, Trace};
use orrery_measure::plan::Start;
use orrery_model::base::cast::usize_of;
use orrery_model::base::collect::Collect;
use orrery_model::base::messages::Message;
use orrery_model::kaas::cluster::ASSIGNMENT;
use orrery_model::protocol::design::Rules;
use orrery_session::{Edit, Job, Progress, Session, SessionError, TimedDesign};
use orrery_verify::counterexample::{Counterexample, Searched};
use orrery_verify::explore::Bounds;
use orrery_verify::offsets::situation::{Column, Situation, Table};
use orrery_verify::search::{self, Search};

use self::event::Subject;
use self::generated::{GENERATED_GROUPS, generated_cluster};

pub use self::differences::Side;
pub use self::entries::Entry;
pub use self::event::{Event, Script};
pub use self::facts::Trend;
pub use self::lines::{Details, Line};
pub use self::picture::Picture;
pub use self::shares::{Bar, Distribution, Population, Shares};
pub use self::verdict::Difference;
pub use self::words::{Comparison, EventRows, GuaranteeRow, Row, Value};
pub use orrery_measure::experiment::Metric;

/// The costs of each event, the worst kind first.
const METRICS: [Metric; 12] = [
    Metric::OffsetsAtRisk,
    Metric::OffsetsAtRiskWithAssign,
    Metric::Skipped,
    Metric::UnservedGroups,
    Metric::UnconsumedPartitions,
    Metric::IdleBrokers,
    Metric::BusiestAfterwards,
    Metric::Moves,
    Metric::StaleGroups,
    Metric::Busiest,
    Metric::LongestPause,
    Metric::LongestOutage,
];

/// A metric that the trace does not show is absent.
type Measures = BTreeMap<Metric, Measured>;

fn measures(trace: &Trace, metrics: &[Metric]) -> Measures {
    metrics.iter().filter_map(|metric| Some((*metric, metric.of(trace)?))).into_map()
}

/// The deadlines and events that one slice simulates.
const SLICE: u64 = 2_000;
/// The default bounds of Verify and `explore`.
const BOUNDS: Bounds = Bounds { brokers: 3, groups: 2, depth: 6, states: 2_000_000 };

/// The simulations and searches behind a comparison. They run in slices, and each result is kept.
pub struct Review {
    subject: Subject,
    /// What the events are on this cluster. It is known once kaas' own trial has started.
    stage: Option<Stage>,
    trials: Vec<Trial>,
    searches: Vec<(Question, Searched)>,
    table: Arc<Table>,
    running: Option<(Task, Work)>,
}

struct Stage {
    /// The cluster under kaas' own design.
    cluster: Session,
    /// An event that cannot happen on this cluster has the reason instead.
    scripts: BTreeMap<Event, Result<Script, Message>>,
    /// `None` for a cluster whose own groups decide.
    generated: Option<Start>,
}

/// One design on the cluster.
struct Trial {
    design: TimedDesign,
    cluster: Session,
    /// See [`facts::Facts::disputed`].
    disputed: (u32, Option<u32>),
    offsets: Column,
    outcomes: BTreeMap<Event, Result<Outcome, Message>>,
}

/// The costs of one event under one design.
struct Outcome {
    own: Measures,
    generated: Measures,
    /// The run itself, for the events of kaas in which [`Review::script_of_loss`] places a commit.
    played: Option<Session>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Task {
    Start(TimedDesign),
    Play(TimedDesign, Event),
    Search(Question),
}

/// One search. It depends on no cluster and no timer, and designs that it cannot tell apart share it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
struct Question(search::Subject, Rules);

impl Question {
    fn about(design: Rules) -> [Self; 2] {
        search::Subject::ALL.map(|subject| Self(subject, subject.noticed(design)))
    }
}

enum Work {
    Simulation(Box<Job>),
    Search(Question, Search),
}

/// How many simulations and searches a comparison needs, and how many are done.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Completion {
    pub done: usize,
    pub total: usize,
}

impl Review {
    /// Compares the session's design with kaas.
    #[must_use]
    pub fn new(session: &Session) -> Self {
        let mut review = Self {
            subject: Subject::of(session),
            stage: None,
            trials: Vec::new(),
            searches: Vec::new(),
            table: Arc::default(),
            running: None,
        };
        review.update(session);
        review
    }

    /// Turns to another session, and keeps the results that still hold.
    pub fn update(&mut self, session: &Session) {
        let subject = Subject::of(session);
        if !subject.is_same_cluster(&self.subject) {
            (self.stage, self.trials, self.running) = (None, Vec::new(), None);
        }
        self.subject = subject;
        self.table = Arc::new(self.table.choosing(session.design()).unwrap_or_default());
    }

    /// Does one slice of work, and returns whether more remains.
    ///
    /// # Errors
    /// The cluster cannot be simulated. An event that exceeds a limit only has that as its result.
    pub fn advance(&mut self) -> Result<bool, SessionError> {
        if let Some(task) = self.next_task() {
            self.work_on(task)?;
        }
        Ok(self.has_work())
    }

    /// How kaas, or else the design, breaks a guarantee. `None` if it holds, and until both searches are done.
    #[must_use]
    pub fn counterexample(&self, id: &str, is_of_kaas: bool) -> Option<Counterexample> {
        let subject = search::Subject::of(id)?;
        let [kaas, own] = [self.design().design.released(), self.design().design]
            .map(|design| self.searched(Question(subject, subject.noticed(design))));
        let (breaking, other) = if is_of_kaas { (kaas, own) } else { (own, kaas) };
        breaking?.counterexample(id, Some(other?))
    }

    /// Continues a task, in place of any other that is running.
    fn work_on(&mut self, task: Task) -> Result<(), SessionError> {
        let running = self.running.take().filter(|(own, _)| *own == task);
        let work = running.map_or_else(|| self.start(task), |(_, work)| Ok(work));
        match (work.and_then(|work| self.run_slice(task, work)), task) {
            (Ok(rest), _) => self.running = rest.map(|work| (task, work)),
            (Err(error), Task::Play(design, event)) => {
                self.set_outcome(design, event, Err(error.0))
            }
            (Err(error), _) => return Err(error),
        }
        Ok(())
    }

    /// Returns the work that remains, or else records the result.
    fn run_slice(&mut self, task: Task, work: Work) -> Result<Option<Work>, SessionError> {
        match work {
            Work::Simulation(job) => match job.advance(SLICE)? {
                Progress::Pending(job) => return Ok(Some(Work::Simulation(Box::new(job)))),
                Progress::Done(session) => self.record(task, session)?,
            },
            Work::Search(question, mut search) => match search.advance()? {
                true => return Ok(Some(Work::Search(question, search))),
                false => self.searches.push((question, search.searched())),
            },
        }
        Ok(None)
    }

    #[must_use]
    pub fn has_work(&self) -> bool {
        self.next_task().is_some()
    }

    /// The progress of the comparison.
    #[must_use]
    pub fn completion(&self) -> Completion {
        let tasks = self.needed_tasks();
        Completion {
            done: tasks.iter().filter(|task| self.is_done(**task)).count(),
            total: tasks.len(),
        }
    }

    /// The number of finished simulations and searches. The results change only with it.
    #[must_use]
    pub fn results(&self) -> usize {
        self.trials.iter().map(|trial| 1 + trial.outcomes.len()).sum::<usize>()
            + self.searches.len()
    }

    /// The actions of an event, for [`Script::play_in`].
    #[must_use]
    pub fn script(&self, event: Event) -> Option<&Script> {
        self.stage.as_ref()?.scripts.get(&event)?.as_ref().ok()
    }

    /// The actions that cause a situation on this cluster: its event, and a commit before the first join.
    /// The commit is left out if no group has two stored offsets, or if the consumers send it themselves.
    #[must_use]
    pub fn script_of_loss(&self, situation: Situation) -> Option<Script> {
        let event = Event::causing(situation)?;
        let (script, outcome) =
            self.script(event).zip(self.outcome(self.design().released(), event))?;
        let played = outcome.as_ref().ok()?.played.as_ref()?;
        let commit =
            played.headline(None).and_then(|headline| played.early_commit(&headline, None));
        Some(match commit {
            Some((at, Edit::Steps(steps))) => {
                script.paced(self.design().released()).followed_by(at, &steps, played.end())
            }
            _ => script.clone(),
        })
    }

    fn design(&self) -> TimedDesign {
        self.subject.session().timed_design()
    }

    fn is_snapshot(&self) -> bool {
        self.subject.session().files().contains_key(ASSIGNMENT)
    }

    /// Both designs go through one event after the other, so that the first row does not wait for the rest.
    /// Each change of a bundle is then tried alone.
    fn needed_tasks(&self) -> Vec<Task> {
        let mut pair = vec![self.design().released(), self.design()];
        pair.dedup();
        let changes = self.design().changes();
        let alone =
            changes.iter().map(|change| self.design().only(change)).filter(|_| changes.len() > 1);
        tasks_of(&pair)
            .chain(alone.flat_map(|design| Vec::from_iter(tasks_of(&[design]))))
            .collect()
    }

    fn next_task(&self) -> Option<Task> {
        let mut tasks = self.needed_tasks().into_iter();
        tasks.find(|task| !self.is_done(*task))
    }

    fn is_done(&self, task: Task) -> bool {
        match task {
            Task::Start(design) => self.trial(design).is_some(),
            Task::Play(design, event) => self.outcome(design, event).is_some(),
            Task::Search(question) => self.searched(question).is_some(),
        }
    }

    fn trial(&self, design: TimedDesign) -> Option<&Trial> {
        self.trials.iter().find(|trial| trial.design == design)
    }

    fn outcome(&self, design: TimedDesign, event: Event) -> Option<&Result<Outcome, Message>> {
        self.trial(design)?.outcomes.get(&event)
    }

    fn searched(&self, question: Question) -> Option<&Searched> {
        let found = self.searches.iter().find(|(own, _)| *own == question);
        found.map(|(_, searched)| searched)
    }

    fn start(&self, task: Task) -> Result<Work, SessionError> {
        let job = match task {
            Task::Search(question @ Question(subject, design)) => {
                return Ok(Work::Search(question, Search::new(subject, design, BOUNDS)?));
            }
            Task::Start(design) => self.subject.under(design)?,
            Task::Play(design, event) => {
                let script = self.stage.as_ref().and_then(|stage| stage.scripts.get(&event));
                let (script, trial) =
                    script.zip(self.trial(design)).ok_or(Message::new(keys::SESSION_NO_CHANGE))?;
                script.as_ref().map_err(Clone::clone)?.after(&trial.cluster)?
            }
        };
        Ok(Work::Simulation(Box::new(job)))
    }

    fn record(&mut self, task: Task, session: Session) -> Result<(), SessionError> {
        match task {
            Task::Start(design) => {
                if design.is_kaas() {
                    self.stage = Some(Stage::of(&session, self.is_snapshot()));
                }
                let disputed = self.count_disputed(design).unwrap_or_default();
                self.trials.push(Trial {
                    design,
                    cluster: session,
                    disputed,
                    offsets: self.table.column(design.design)?,
                    outcomes: BTreeMap::new(),
                });
            }
            Task::Play(design, event) => {
                let cluster = self.stage.as_ref().and_then(|stage| stage.generated.as_ref());
                let generated = cluster.zip(self.script(event));
                let generated = generated
                    .map(|(cluster, script)| generated::measure(cluster, script, design.design));
                let outcome = Outcome {
                    own: session
                        .trace(&METRICS)
                        .map(|trace| measures(&trace, &METRICS))
                        .unwrap_or_default(),
                    generated: generated.transpose()?.unwrap_or_default(),
                    played: (design.is_kaas()
                        && Situation::ALL.map(Event::causing).contains(&Some(event)))
                    .then_some(session),
                };
                self.set_outcome(design, event, Ok(outcome));
            }
            Task::Search(_) => {}
        }
        Ok(())
    }

    fn set_outcome(
        &mut self,
        design: TimedDesign,
        event: Event,
        outcome: Result<Outcome, Message>,
    ) {
        if let Some(trial) = self.trials.iter_mut().find(|trial| trial.design == design) {
            trial.outcomes.insert(event, outcome);
        }
    }
}

impl Stage {
    fn of(cluster: &Session, is_snapshot: bool) -> Self {
        let script = |event| (event, Script::of(event, cluster).map_err(|error| error.0));
        let has_few =
            !is_snapshot && cluster.primary().scene().groups.len() < usize_of(GENERATED_GROUPS);
        let view = cluster.kaas().ok().and_then(|kaas| kaas.reference());
        Self {
            cluster: cluster.clone(),
            scripts: Event::ALL.map(script).into(),
            generated: view.filter(|_| has_few).map(|view| generated_cluster(view.assignment())),
        }
    }
}

fn tasks_of(designs: &[TimedDesign]) -> impl Iterator<Item = Task> {
    let starts = designs.iter().map(|design| Task::Start(*design));
    let events = Event::ALL.into_iter();
    let events =
        events.flat_map(|event| designs.iter().map(move |design| Task::Play(*design, event)));
    let searches = designs.iter().flat_map(|design| Question::about(design.design));
    starts.chain(events).chain(searches.map(Task::Search))
}
