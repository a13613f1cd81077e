//! A broken guarantee, with the order of events that breaks it.

use std::collections::BTreeMap;
use std::sync::Arc;

use orrery_model::base::cast::u64_of;
use orrery_model::base::messages::Message;
use orrery_model::base::sort::Sort;
use orrery_model::kaas::cluster::Cluster;
use orrery_model::protocol::design::Rules;
use orrery_scenario as scenario;
use orrery_scenario::{Action, ParseOptions, Scenario, StateQuery, with_design};

use crate::explore::{EVENT_MS, Report, Verdict};
use crate::keys;
use crate::offsets::{Names, OffsetsSearch, Order};
use crate::sequence::{Cell, Emphasis, Lane, LaneKind, Row, Run, Sequence};

/// The report of one search, and what it takes to draw its counterexamples.
#[derive(Clone, Debug, PartialEq)]
pub struct Searched {
    pub report: Report,
    design: Rules,
    /// By guarantee. Only the search for lost offsets has them.
    orders: BTreeMap<&'static str, Order>,
}

#[derive(Clone, Debug, PartialEq)]
pub struct Counterexample {
    pub verdict: Verdict,
    /// `None` if the violation lasts only from a broker's load to its sweep, which are one step of the simulation.
    pub sequence: Option<Sequence>,
}

impl Searched {
    #[must_use]
    pub fn of_offsets(search: &OffsetsSearch, design: Rules) -> Self {
        Self { report: search.report(), design, orders: search.orders() }
    }

    #[must_use]
    pub const fn of_ownership(report: Report, design: Rules) -> Self {
        Self { report, design, orders: BTreeMap::new() }
    }

    /// The verdict on a guarantee, if the search has broken it.
    fn broken(&self, id: &str) -> Option<&Verdict> {
        let mut verdicts = self.report.verdicts.iter();
        verdicts.find(|verdict| verdict.invariant == id && !verdict.steps.is_empty())
    }

    /// Whether it breaks a guarantee, also beyond its bounds.
    fn breaks(&self, id: &str) -> bool {
        let is_deeper =
            |verdict: &Verdict| verdict.invariant == id && verdict.broken_after.is_some();
        self.broken(id).is_some() || self.report.verdicts.iter().any(is_deeper)
    }

    /// `other` is the same search under the design to draw beside it. One of the two is kaas.
    #[must_use]
    pub fn counterexample(&self, id: &str, other: Option<&Self>) -> Option<Counterexample> {
        let verdict = self.broken(id)?;
        let changed = other.filter(|_| self.design.is_kaas()).unwrap_or(self);
        let baseline = self.design.released();
        let sequence = match self.orders.get(id) {
            Some(order) => order.beside(baseline, changed.design, &Names::default()).ok(),
            None => {
                // Only a search can tell that the same events keep the guarantee under another design.
                let keeping = other.filter(|other| !other.breaks(id));
                let mut runs = Vec::from_iter(keeping.map(|other| (other.design, false)));
                runs.push((self.design, true));
                runs.order_by_key(|(design, _)| !design.is_kaas());
                ownership(verdict, &runs)
            }
        };
        Some(Counterexample { verdict: verdict.clone(), sequence })
    }
}

/// The guarantees that a design gains and loses against kaas.
pub struct Trade<'s> {
    /// Each guarantee, with its search under the design and under kaas.
    guarantees: Vec<(&'s Verdict, [&'s Searched; 2])>,
}

impl<'s> Trade<'s> {
    /// `own` and `kaas` have the same searches in the same order.
    #[must_use]
    pub fn of(
        own: impl IntoIterator<Item = &'s Searched>,
        kaas: impl IntoIterator<Item = &'s Searched>,
    ) -> Self {
        let all = own.into_iter().zip(kaas).flat_map(|(own, kaas)| {
            own.report.verdicts.iter().map(move |verdict| (verdict, [own, kaas]))
        });
        Self { guarantees: all.collect() }
    }

    /// The ids of the guarantees that the design and kaas break or keep in this way.
    fn ids(&self, broken: [bool; 2]) -> Vec<&'static str> {
        let matching = self
            .guarantees
            .iter()
            .filter(|(verdict, both)| both.map(|one| one.breaks(verdict.invariant)) == broken);
        matching.map(|(verdict, _)| verdict.invariant).collect()
    }

    #[must_use]
    pub fn repaired(&self) -> Vec<&'static str> {
        self.ids([false, true])
    }

    /// Those that only kaas keeps.
    #[must_use]
    pub fn broken(&self) -> Vec<&'static str> {
        self.ids([true, false])
    }

    #[must_use]
    pub fn conclusion(&self, design: Rules, depth: u32) -> Message {
        Message::new(if design.is_kaas() { keys::TRADE_OF_KAAS } else { keys::TRADE })
            .with("version", design.version.as_str())
            .with("depth", depth)
            .with("repaired", u64_of(self.repaired().len()))
            .with("broken", u64_of(self.broken().len()))
            .with("both", u64_of(self.ids([true; 2]).len()))
            .with("count", u64_of(self.guarantees.len()))
    }

    /// Each counterexample that can be drawn, below its guarantee. Those in which the designs differ come first.
    #[must_use]
    pub fn sequences(&self) -> Vec<(Message, Sequence)> {
        let ids = [self.broken(), self.repaired(), self.ids([true; 2])].concat();
        let drawn = ids.into_iter().filter_map(|id| {
            let (verdict, [own, kaas]) =
                self.guarantees.iter().find(|(verdict, _)| verdict.invariant == id)?;
            let found = own
                .counterexample(id, Some(kaas))
                .or_else(|| kaas.counterexample(id, Some(own)))?;
            Some((verdict.sentence.clone(), found.sequence?))
        });
        drawn.collect()
    }
}

/// Plays the counterexample's scenario under each design. `runs` says whether it breaks the guarantee.
fn ownership(verdict: &Verdict, runs: &[(Rules, bool)]) -> Option<Sequence> {
    let file = scenario::read_json(verdict.scenario.as_deref()?).ok()?;
    let under = |design| {
        scenario::checked(&with_design(file.clone(), design), ParseOptions::default()).ok()
    };
    let original = scenario::checked(&file, ParseOptions::default()).ok()?;
    let states = clusters(&original, verdict.steps.len())?;
    let asked = original.steps.iter().rev().find_map(|step| match &step.action {
        Action::Expect(expectation) => match &expectation.query {
            StateQuery::Owner { id: group, .. } | StateQuery::Entry { group } => {
                Some(group.clone())
            }
            _ => None,
        },
        _ => None,
    });
    let known = states.iter().find_map(|cluster| Some(cluster.group_ids().first()?.to_string()));
    let (group, brokers) = (asked.or(known)?, states.first()?.live());
    let run = |&(design, is_broken): &(Rules, bool)| {
        let states = clusters(&under(design)?, verdict.steps.len())?;
        let lanes = |cluster: &Arc<Cluster>| {
            let own = brokers.iter().map(|broker| broker_cell(cluster, broker, &group));
            Vec::from_iter([file_cell(cluster, &group)].into_iter().chain(own))
        };
        let result = if is_broken { keys::SEQUENCE_BROKEN } else { keys::SEQUENCE_HOLDS };
        let rows = changes(&Vec::from_iter(states.iter().map(lanes)));
        Some(Run { design, rows, result: result.into(), is_broken })
    };
    let names = ["assignment.json"].into_iter().chain(brokers.iter().map(|id| &**id));
    let lane = |name: &str| Lane {
        kind: LaneKind::State,
        title: Message::new(keys::SEQUENCE_NAME).with("name", name),
    };
    let start = Message::new(keys::SEQUENCE_OWNERSHIP_START).with("group", group.as_str());
    Some(Sequence {
        lanes: names.map(lane).collect(),
        sentences: [start].into_iter().chain(verdict.steps.iter().cloned()).collect(),
        runs: runs.iter().map(run).collect::<Option<_>>()?,
        whole: None,
    })
}

/// The cluster at the start, and after each event.
fn clusters(scenario: &Scenario, events: usize) -> Option<Vec<Arc<Cluster>>> {
    let mut simulation = scenario.start(None).ok()?;
    let mut all = vec![simulation.system().kaas().ok()?.clone()];
    let mut steps =
        scenario.steps.iter().filter(|step| !matches!(step.action, Action::Expect(_))).peekable();
    for event in 0..events {
        let at = u64_of(event) * EVENT_MS;
        simulation.advance_to(at).ok()?;
        while let Some(step) = steps.next_if(|step| step.at <= at) {
            step.action.apply(0, &mut simulation, None).ok()?;
        }
        all.push(simulation.system().kaas().ok()?.clone());
    }
    Some(all)
}

/// The first and the last row have every lane, and the others only the lanes that change.
fn changes(states: &[Vec<Cell>]) -> Vec<Row> {
    let row = |(index, cells): (usize, &Vec<Cell>)| {
        let earlier = index
            .checked_sub(1)
            .filter(|_| index + 1 < states.len())
            .and_then(|last| states.get(last));
        let is_new = |(lane, cell): &(usize, Cell)| {
            earlier.and_then(|earlier| earlier.get(*lane)) != Some(cell)
        };
        Row { cells: cells.iter().cloned().enumerate().filter(is_new).collect(), ..Row::default() }
    };
    states.iter().enumerate().map(row).collect()
}

fn file_cell(cluster: &Cluster, group: &str) -> Cell {
    let Some(view) = cluster.file_view() else {
        return Cell::Empty;
    };
    let version = view.assignment().assignment_version.to_string();
    let pin =
        Message::new(keys::SEQUENCE_PINNED).with("broker", view.entry(group).unwrap_or("none"));
    Cell::Words(
        vec![Message::new(keys::SEQUENCE_VERSION).with("version", version), pin],
        Emphasis::None,
    )
}

fn broker_cell(cluster: &Cluster, broker: &str, group: &str) -> Cell {
    let Some(view) = cluster.applied(broker) else {
        return Cell::Down;
    };
    let accepts = view.coordinator(group) == Some(broker);
    let is_resident = cluster.resident(broker).iter().any(|id| **id == *group);
    let state = Message::new(keys::SEQUENCE_ACCEPTS)
        .with("version", view.assignment().assignment_version.to_string())
        .with("accepts", if accepts { "yes" } else { "no" });
    let emphasis = match (accepts, is_resident) {
        (true, _) => Emphasis::New,
        (false, true) => Emphasis::Stale,
        (false, false) => Emphasis::None,
    };
    let memory = is_resident.then(|| keys::SEQUENCE_IN_MEMORY.into());
    Cell::Words([state].into_iter().chain(memory).collect(), emphasis)
}
