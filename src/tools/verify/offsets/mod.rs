//! Searches the full simulation for orders of events that lose committed offsets.
//!
//! One group on two brokers starts with a member, an offset for each of two partitions and an open transaction.
//! The search is breadth first, so each counterexample is a shortest one. An order ends when it breaks a guarantee,
//! so no counterexample rests on an earlier loss. No rule is implemented here: events are scenario steps.

mod event;
mod guarantee;
mod play;
mod rows;
pub mod situation;
mod state;

use std::cell::RefCell;
use std::collections::{BTreeMap, VecDeque};

use orrery_model::base::cast::{u32_of, usize_of};
use orrery_model::base::collect::Collect;
use orrery_model::base::json::Json;
use orrery_model::base::lookup::Lookup;
use orrery_model::base::messages::Message;
use orrery_model::base::time::Millis;
use orrery_model::protocol::api::Response;
use orrery_model::protocol::design::Rules;
use orrery_model::protocol::version::Version;
use orrery_model::sim::{Command, Simulation};
use orrery_scenario::value::{array, number, object, string, with};
use orrery_scenario::{Action, RunError, StepParser, scenario_from_head, with_design};
use serde_json::{Map, Value, json};

use self::event::{BROKERS, Broker, Event, FIRST_OFFSET, Producer, Sender, TOPIC};
use self::state::{Offsets, Past, State, StoredFiles};
use crate::explore::{Report, Verdict, failing_scenario, scenario_name, scenario_title};
use crate::keys;
use crate::sequence::offset_text;

pub use self::event::GROUP;
pub use self::guarantee::Guarantee;
pub use self::play::Order;
pub use self::rows::Names;

/// The virtual time between two events, in which a first JoinGroup completes.
pub const EVENT_MS: Millis = 4_000;
/// The time of the first event of a counterexample. The steps before it prepare the group.
pub const FIRST_EVENT_MS: Millis = 2 * EVENT_MS;
/// The search ends early with this many states, because each that waits holds a simulation.
const STATES_MAX: u32 = 50_000;
/// One of them has each broker as its coordinator.
const TRANSACTIONAL_IDS: [&str; 2] = ["invoices", "payouts"];

/// A resumable search under one design.
pub struct OffsetsSearch {
    design: Rules,
    depth: u32,
    parser: StepParser,
    producer: Producer,
    /// The group's first coordinator.
    home: Broker,
    /// The steps before the first event, with their times.
    setup: Vec<(Millis, Value)>,
    /// The commands of each event that has been tried.
    commands: BTreeMap<Event, Vec<Command>>,
    files: RefCell<StoredFiles>,
    queue: VecDeque<Branch>,
    seen: Lookup<State, ()>,
    /// The number of new states at each depth.
    levels: Vec<u32>,
    changes: u64,
    violations: BTreeMap<Guarantee, Violation>,
}

/// An order of events, and where it leads.
#[derive(Clone)]
struct Branch {
    events: Vec<Event>,
    simulation: Simulation,
    state: State,
}

struct Violation {
    events: Vec<Event>,
    /// What the file or the fetch should have had, and what it had.
    due: Offsets,
    found: Offsets,
}

impl OffsetsSearch {
    /// Starts a search of up to `depth` events.
    ///
    /// # Errors
    /// None in practice, because the steps are constant.
    pub fn new(design: Rules, depth: u32) -> Result<Self, RunError> {
        let start = scenario_from_head(head(design))?;
        let mut search = Self {
            design,
            depth,
            parser: StepParser::new(&start.head),
            producer: Producer::default(),
            home: "",
            setup: Vec::new(),
            commands: BTreeMap::new(),
            files: StoredFiles::new(design.version).into(),
            queue: VecDeque::new(),
            seen: Lookup::default(),
            levels: vec![1],
            changes: 0,
            violations: BTreeMap::new(),
        };
        let first = search.prepare(start.start(None)?)?;
        search.seen.insert(first.state.normalized(), ());
        search.queue.push_back(first);
        Ok(search)
    }

    /// Expands up to `states` states, and returns whether more remain.
    ///
    /// # Errors
    /// None in practice, because only enabled events are applied.
    pub fn search(&mut self, states: u32) -> Result<bool, RunError> {
        for _ in 0..states {
            if self.has_more()
                && let Some(order) = self.queue.pop_front()
            {
                self.expand(&order)?;
            }
        }
        Ok(self.has_more())
    }

    /// The number of states found so far.
    #[must_use]
    pub fn states(&self) -> u32 {
        self.levels.iter().sum()
    }

    /// The results so far, in the order of [`Guarantee::ALL`].
    #[must_use]
    pub fn report(&self) -> Report {
        Report {
            brokers: u32_of(BROKERS.len()),
            groups: 1,
            states: self.states(),
            changes: self.changes,
            levels: self.levels.clone(),
            is_complete: self.queue.is_empty() && self.levels.len() <= usize_of(self.depth),
            verdicts: Guarantee::ALL.map(|guarantee| self.verdict(guarantee)).into(),
        }
    }

    /// The counterexample of each broken guarantee, by its id.
    pub(crate) fn orders(&self) -> BTreeMap<&'static str, Order> {
        let order =
            |violation: &Violation| Order { events: violation.events.clone(), home: self.home };
        let all = self.violations.iter();
        all.map(|(guarantee, violation)| (guarantee.id(), order(violation))).into_map()
    }

    fn has_more(&self) -> bool {
        let next = self.queue.front();
        next.is_some_and(|order| order.events.len() < usize_of(self.depth))
            && self.states() < STATES_MAX
    }

    /// Lets a member join and commit, and the producer open its transaction, all on the group's preferred broker.
    fn prepare(&mut self, mut simulation: Simulation) -> Result<Branch, RunError> {
        let cluster = simulation.system().kaas()?.clone();
        let home = cluster.file_view().and_then(|view| view.home(GROUP));
        let home = BROKERS.into_iter().find(|id| Some(*id) == home).unwrap_or_default();
        self.home = home;
        let is_at_home =
            |id: &&str| cluster.transaction_owner(id, None).broker.as_deref() == Some(home);
        self.producer.transactional_id =
            TRANSACTIONAL_IDS.into_iter().find(is_at_home).unwrap_or_default();
        let mut steps = Vec::new();
        // Under one faulty rule, brokers serve only pinned groups.
        if cluster.coordinator(GROUP).is_none() {
            steps.extend(Event::Pin(home).steps(self.producer));
            steps.push(json!({"cluster": "apply"}));
        }
        steps.extend(Event::Join(home).steps(self.producer));
        steps.push(self.producer.init(home));
        self.set_up(&mut simulation, steps)?;
        for envelope in simulation.drain_responses() {
            if let Response::InitProducerId(_, producer_id, _) = envelope.response {
                self.producer.id = producer_id;
            }
        }
        let mut joined = self.state_of(&simulation, Past::default())?;
        joined.record(&joined.clone(), &Event::Join(home));
        let member = joined.member().cloned().map_or(Sender::Assigned, Sender::Member);
        let commit = event::commit(home, &member, &[0, 1], FIRST_OFFSET);
        self.set_up(&mut simulation, vec![commit, self.producer.begin(home)])?;
        Ok(Branch {
            events: Vec::new(),
            state: self.state_of(&simulation, joined.past)?,
            simulation,
        })
    }

    fn set_up(&mut self, simulation: &mut Simulation, steps: Vec<Value>) -> Result<(), RunError> {
        let (at, actions) = (simulation.now(), self.parse(&steps)?);
        self.setup.extend(steps.into_iter().map(|step| (at, step)));
        apply(&actions, simulation)?;
        await_next_event(simulation)
    }

    /// Tries every event that can follow. As the last of an order, only those matter that can break a guarantee.
    fn expand(&mut self, order: &Branch) -> Result<(), RunError> {
        let depth = order.events.len() + 1;
        self.levels.resize(self.levels.len().max(depth + 1), 0);
        let offset = FIRST_OFFSET * (1 + i64::from(u32_of(depth)));
        let is_last = depth == usize_of(self.depth);
        let events = order.state.events(offset).into_iter();
        for event in events.filter(|event| !is_last || event.can_break_guarantee()) {
            self.changes += 1;
            let mut simulation = order.simulation.clone();
            match self.commands.get(&event) {
                Some(commands) => commands.iter().try_for_each(|one| simulation.apply(one))?,
                None => {
                    let actions = self.parse(&event.steps(self.producer))?;
                    self.commands.insert(event.clone(), apply(&actions, &mut simulation)?);
                }
            }
            await_next_event(&mut simulation)?;
            let mut state = self.state_of(&simulation, order.state.past.clone())?;
            state.record(&order.state, &event);
            let (broken, due) = order.state.judge(&event, &state);
            let event = match event {
                Event::Read(broker) if state.cached(broker) < order.state.cached(broker) => {
                    Event::Forget(broker)
                }
                other => other,
            };
            let events = || [order.events.as_slice(), std::slice::from_ref(&event)].concat();
            let found = match event {
                Event::Fetch(broker) => state.cached(broker).unwrap_or_default(),
                _ => state.stored,
            };
            for guarantee in &broken {
                let first = || Violation { events: events(), due, found };
                self.violations.entry(*guarantee).or_insert_with(first);
            }
            let is_candidate = broken.is_empty() && state != order.state;
            if is_candidate && self.seen.insert(state.normalized(), ()).is_none() {
                self.levels.get_mut(depth).into_iter().for_each(|level| *level += 1);
                simulation.drain_responses();
                simulation.forget_past(&|_| false);
                self.queue.extend((!is_last).then(|| Branch {
                    events: events(),
                    simulation,
                    state,
                }));
            }
        }
        Ok(())
    }

    fn parse(&self, steps: &[Value]) -> Result<Vec<Action>, RunError> {
        let parse = |step: &Value| Ok(self.parser.parse(&step.clone().into())?);
        steps.iter().map(parse).collect()
    }

    fn state_of(&self, simulation: &Simulation, past: Past) -> Result<State, RunError> {
        let cluster = simulation.system().kaas()?;
        Ok(State::of(cluster, self.producer.transactional_id, past, &mut self.files.borrow_mut()))
    }

    fn verdict(&self, guarantee: Guarantee) -> Verdict {
        let found = self.violations.get(&guarantee);
        Verdict {
            invariant: guarantee.id(),
            sentence: guarantee.sentence(),
            steps: found.map(Violation::sentences).unwrap_or_default(),
            scenario: found.and_then(|found| failing_scenario(&self.scenario(guarantee, found))),
            broken_after: None,
        }
    }

    /// A scenario that plays the events, and fails on its last step.
    fn scenario(&self, guarantee: Guarantee, violation: &Violation) -> Json {
        let timed = |at: Millis, step: Value| with(step.into(), "at", number(at));
        let mut steps =
            Vec::from_iter(self.setup.iter().map(|(at, step)| timed(*at, step.clone())));
        let mut at = FIRST_EVENT_MS;
        for (event, sentence) in violation.events.iter().zip(violation.sentences()) {
            let mut own = event.steps(self.producer).into_iter().map(|step| timed(at, step));
            steps.extend(own.next().map(|first| with(first, "note", string(sentence.text()))));
            steps.extend(own);
            at += EVENT_MS;
        }
        steps.push(violation.assertion().into());
        let about = object([
            ("scenario", number(1)),
            ("name", string(scenario_name(guarantee.id(), self.design))),
            ("title", string(scenario_title(guarantee.sentence()))),
        ]);
        let head = head(self.design);
        let fields = head.as_object().unwrap_or_default().iter();
        let file = fields.fold(about, |file, field| with(file, &field.key, field.value.clone()));
        with(file, "steps", array(steps))
    }
}

impl Violation {
    /// One for each event. The last also says what went wrong.
    fn sentences(&self) -> Vec<Message> {
        let mut sentences = Vec::from_iter(self.events.iter().map(Event::sentence));
        let pairs = self.due.into_iter().zip(self.found).enumerate();
        let wrong = pairs.rev().find(|(_, (due, found))| due != found);
        if let Some((last, (partition, (due, found)))) = sentences.last_mut().zip(wrong) {
            let is_fetch = matches!(self.events.last(), Some(Event::Fetch(_)));
            *last = Message::new(keys::EXPLORE_RESULT)
                .with("event", vec![last.clone()])
                .with("place", if is_fetch { "response" } else { "file" })
                .with("partition", format!("{TOPIC}/{partition}"))
                .with("found", offset_text(found))
                .with("due", offset_text(due));
        }
        sentences
    }

    fn assertion(&self) -> Value {
        if let Some(Event::Fetch(broker)) = self.events.last() {
            let partitions = self.due.map(|due| json!({"committedOffset": due.unwrap_or(-1)}));
            let mut fetch = event::fetch(broker);
            let response = json!({"topics": [{"partitions": partitions}]});
            if let Some(step) = fetch.as_object_mut() {
                step.extend([("as".into(), "fetch".into()), ("response".into(), response)]);
            }
            return fetch;
        }
        let due = self.due.into_iter().enumerate();
        let due = Map::from_iter(
            due.filter_map(|(index, due)| Some((format!("{TOPIC}/{index}"), due?.into()))),
        );
        json!({"expectFile": Version::UNNAMED.offsets_path(GROUP), "is": (!due.is_empty()).then(|| json!({"offsets": {"$exactly": due}}))})
    }
}

/// Brokers count their member ids from 0, as real kaas does.
fn head(design: Rules) -> Json {
    let head = json!({"flavor": "kaas", "brokers": BROKERS, "topics": {TOPIC: 2}, "config": {"firstMemberId": 0}});
    with_design(head.into(), design)
}

/// Applies the actions of one event, and returns their commands.
fn apply(actions: &[Action], simulation: &mut Simulation) -> Result<Vec<Command>, RunError> {
    let commands = actions.iter().map(|action| action.apply(0, simulation, None));
    Ok(commands.filter_map(Result::transpose).collect::<Result<_, _>>()?)
}

fn await_next_event(simulation: &mut Simulation) -> Result<(), RunError> {
    simulation.advance_to(simulation.now() + EVENT_MS)?;
    simulation.drain_events();
    Ok(())
}
