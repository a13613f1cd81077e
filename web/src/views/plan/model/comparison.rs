//! What the Compare view compares, as a person chose it, and the two sides of it. No DOM.

use std::rc::Rc;
use std::sync::Arc;

use orrery::analysis::comparison::{Comparison, GroupComparison, Location, Side};
use orrery::base::cast::u32_of;
use orrery::ownership::{Tier, View};
use orrery::protocol::rules::{Divisor, Rules};

use crate::app::messages::{Say, keys, say, t};
use crate::app::model::{self, Model};
use crate::app::open::Opened;
use crate::app::state::State;

/// The choices of the Compare view: plain values, so that a link can hold them.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Choice {
    /// What is compared.
    pub between: Between,
    /// What the list of groups shows.
    pub list: List,
}

/// What is compared.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Between {
    /// Versions, rules or snapshots.
    pub kind: Kind,
    /// Numbers of steps, before and after; `None`: around the last step that moved a group.
    pub steps: Option<[usize; 2]>,
    /// What the present rules are compared with; `None`: the variant that people know best.
    pub rules: Option<Rules>,
    /// Whether those rules stand before the present ones.
    pub rules_first: bool,
    /// Places in [`State::volumes`], `None` for the stage; as a whole `None`: the last two that there are.
    pub sources: Option<[Option<usize>; 2]>,
}

/// The kinds of comparison.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Kind {
    /// Two steps of the session.
    #[default]
    Versions,
    /// The present step under two sets of rules.
    Rules,
    /// Opened volumes and the stage.
    Snapshots,
}

/// What the list of groups shows.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct List {
    /// Which groups.
    pub only: Only,
    /// Part of their ids.
    pub find: Rc<str>,
    /// In which order.
    pub order: Order,
    /// The other way round.
    pub reversed: bool,
}

/// Which groups the list shows.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub enum Only {
    /// All that moved.
    #[default]
    Moved,
    /// Those that went from one end to another; `None`: from or to anywhere. Those of one cell did
    /// not move if both ends are the same.
    Between(Option<End>, Option<End>),
    /// Those that had an entry and have none.
    LostEntry,
    /// Those that had no entry and have one.
    GotEntry,
}

/// One end of a move, by name: the same broker has other places in other comparisons.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum End {
    /// A broker.
    Broker(Arc<str>),
    /// Nobody coordinates the group.
    Nobody,
    /// That side does not know the group.
    Unknown,
}

/// What the list is sorted by.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Order {
    /// Coordinators before and after, then the group.
    #[default]
    Coordinator,
    /// The id of the group.
    Group,
    /// Tiers before and after.
    Tier,
    /// The reason.
    Reason,
}

/// A comparison with what to call its sides.
#[derive(Clone, Debug)]
pub struct Compared {
    /// What differs.
    pub comparison: Comparison,
    /// Short names of the sides.
    pub names: [String; 2],
    /// Moves of all steps together, under either rules.
    pub moves_of_all: Option<[usize; 2]>,
}

/// A moment of the session that can be compared.
#[derive(Clone, Debug)]
pub struct Moment {
    /// Assignment version; `None` if there is none that can be read.
    pub version: Option<i64>,
    /// What this version changed in the rows of brokers, else what was done.
    pub facts: String,
    /// What was done in this step.
    pub command: String,
    /// All of it in one line.
    pub line: String,
}

impl Moment {
    /// The version as a badge shows it.
    pub fn badge(&self) -> String {
        badge(self.version)
    }
}

impl Between {
    /// Numbers of the steps before and after.
    pub fn steps_of(&self, model: &Model) -> [usize; 2] {
        let chosen = self
            .steps
            .map(|steps| steps.map(|step| step.min(model.len())));
        chosen.unwrap_or_else(|| {
            let moving = (0..model.cursor())
                .rev()
                .find(|step| model.moved_in(*step) > 0);
            moving.map_or([0, model.cursor()], |step| [step, step + 1])
        })
    }

    /// The rules before and after.
    pub fn rules_of(&self, model: &Model) -> [Rules; 2] {
        let present = model.rules();
        let other = self.rules.unwrap_or_else(|| match Rules::default() {
            real if real != present => real,
            real => Rules {
                divisor: Divisor::AliveCount,
                ..real
            },
        });
        if self.rules_first {
            [other, present]
        } else {
            [present, other]
        }
    }

    /// What stands before and after: places in [`State::volumes`], `None` for the stage.
    pub fn sources_of(&self, state: &State) -> [Option<usize>; 2] {
        let there = state.volumes.len();
        let known = |source: &Option<usize>| source.is_none_or(|at| at < there);
        let chosen = self.sources.filter(|sources| sources.iter().all(known));
        chosen.unwrap_or(match there {
            0 | 1 => [there.checked_sub(1), None],
            there => [Some(there - 2), Some(there - 1)],
        })
    }

    /// The other way round.
    pub fn swapped(&self, state: &State) -> Self {
        let mut next = self.clone();
        match self.kind {
            Kind::Versions => {
                let [before, after] = self.steps_of(&state.model);
                next.steps = Some([after, before]);
            }
            Kind::Rules => {
                // What the page chose by itself stays chosen.
                let [before, after] = self.rules_of(&state.model);
                next.rules = Some(if self.rules_first { before } else { after });
                next.rules_first = !self.rules_first;
            }
            Kind::Snapshots => {
                let [before, after] = self.sources_of(state);
                next.sources = Some([after, before]);
            }
        }
        next
    }
}

/// Compares what is chosen.
pub fn compare(state: &State) -> Result<Compared, String> {
    let between = &state.compare.between;
    let model = &state.model;
    let (sides, names, moves_of_all) = match between.kind {
        Kind::Versions => {
            let steps = between.steps_of(model);
            let names = steps.map(|step| version_of(model, step));
            let names = match &names {
                // Two moments of one version are told apart by their steps.
                [before, after] if before == after => {
                    steps.map(|step| say(keys::STEP).count("step", step as u64).text())
                }
                _ => names,
            };
            (steps.map(|step| model.side(step)), names, None)
        }
        Kind::Rules => {
            let [before, after] = between.rules_of(model);
            let ((before, all_before), (after, all_after)) =
                (model.side_under(before)?, model.side_under(after)?);
            let names = if between.rules_first {
                [keys::COMPARE_OTHER_RULES, keys::COMPARE_PRESENT_RULES]
            } else {
                [keys::COMPARE_PRESENT_RULES, keys::COMPARE_OTHER_RULES]
            };
            ([before, after], names.map(t), Some([all_before, all_after]))
        }
        Kind::Snapshots => {
            let sources = between.sources_of(state);
            let side = |source: Option<usize>| match source.and_then(|at| state.volumes.get(at)) {
                Some(volume) => volume.side.clone(),
                None => model.side(model.cursor()),
            };
            (
                sources.map(side),
                sources.map(|source| source_name(state, source)),
                None,
            )
        }
    };
    let [before, after] = &sides;
    Ok(Compared {
        comparison: Comparison::new(before, after),
        names,
        moves_of_all,
    })
}

/// The name of a volume, or the words for the stage.
pub fn source_name(state: &State, source: Option<usize>) -> String {
    let volume: Option<&Rc<Opened>> = source.and_then(|at| state.volumes.get(at));
    volume.map_or_else(|| t(keys::COMPARE_STAGE), |volume| volume.name.clone())
}

/// Every moment of a session: its start, then each step.
pub fn moments(model: &Model) -> Vec<Moment> {
    let mut moments: Vec<Moment> = Vec::new();
    let mut last: Option<Arc<View>> = None;
    for step in 0..=model.len() {
        let view = model.side_view(step).cloned();
        let command = match step.checked_sub(1).and_then(|at| model.steps().get(at)) {
            Some(step) => model::sentence(&step.edit).text(),
            None => t(keys::START),
        };
        let same = match (&last, &view) {
            (Some(last), Some(view)) => Arc::ptr_eq(last, view),
            (last, view) => last.is_none() && view.is_none(),
        };
        let facts = match moments.last() {
            Some(earlier) if same => earlier.facts.clone(),
            _ => view
                .as_deref()
                .and_then(|view| rows_changed(last.as_deref(), view))
                .map_or_else(|| command.clone(), |facts| facts.text()),
        };
        let version = view
            .as_ref()
            .map(|view| view.assignment().assignment_version);
        let line = say(keys::COMPARE_MOMENT)
            .name("version", &badge(version))
            .name("facts", &facts)
            .count("step", step as u64)
            .name("deed", &command);
        moments.push(Moment {
            version,
            line: line.text(),
            facts,
            command,
        });
        last = view;
    }
    moments
}

/// The version at a step, as a badge shows it.
fn version_of(model: &Model, step: usize) -> String {
    let view = model.side_view(step);
    badge(view.map(|view| view.assignment().assignment_version))
}

fn badge(version: Option<i64>) -> String {
    version.map_or_else(|| "–".to_owned(), |version| format!("v{version}"))
}

/// Rows of brokers that differ from those before: the first by name, and how many more. At the start: what
/// is not alive.
fn rows_changed(before: Option<&View>, after: &View) -> Option<Say> {
    let rows = after.assignment().brokers.iter();
    let mut changed: Vec<(&str, &str)> = rows
        .filter(|row| match before {
            Some(before) => before.health(&row.id) != Some(row.health),
            None => row.health != orrery::assignment::Health::Alive,
        })
        .map(|row| (row.id.as_str(), row.health.as_str()))
        .collect();
    let earlier = before
        .into_iter()
        .flat_map(|view| &view.assignment().brokers);
    changed.extend(
        earlier
            .filter(|row| after.health(&row.id).is_none())
            .map(|row| (row.id.as_str(), "gone")),
    );
    let (broker, state) = changed.first()?;
    let more = changed.len() - 1;
    let key = if more > 0 {
        keys::COMPARE_ROWS
    } else {
        keys::COMPARE_ROW
    };
    Some(
        say(key)
            .name("broker", broker)
            .name("state", state)
            .count("more", more as u64),
    )
}

impl End {
    /// The name of a spot.
    pub fn of(comparison: &Comparison, spot: Location) -> Self {
        match (spot, comparison.broker(spot)) {
            (_, Some(place)) => Self::Broker(place.id.clone()),
            (Location::Unknown, None) => Self::Unknown,
            _ => Self::Nobody,
        }
    }

    fn is(&self, comparison: &Comparison, spot: Location) -> bool {
        match self {
            Self::Broker(id) => comparison.broker(spot).is_some_and(|place| place.id == *id),
            Self::Nobody => spot == Location::NoCoordinator,
            Self::Unknown => spot == Location::Unknown,
        }
    }
}

impl Only {
    /// Whether a group is among them.
    pub fn has(&self, comparison: &Comparison, pair: &GroupComparison) -> bool {
        let entry = |tier| tier == Tier::Explicit;
        match self {
            Self::Moved => pair.moved.is_some(),
            Self::Between(from, to) => {
                let fits = |end: &Option<End>, spot| {
                    end.as_ref().is_none_or(|end| end.is(comparison, spot))
                };
                // Half a pair of ends asks for what changed, a whole one for its cell.
                let half = from.is_none() || to.is_none();
                fits(from, pair.from) && fits(to, pair.to) && (!half || pair.from != pair.to)
            }
            Self::LostEntry => pair.moved.is_some() && entry(pair.was.tier) && !entry(pair.is.tier),
            Self::GotEntry => pair.moved.is_some() && !entry(pair.was.tier) && entry(pair.is.tier),
        }
    }
}

impl List {
    /// Shows only these groups; asked for again, all that moved.
    pub fn toggle(&mut self, only: Only) {
        self.only = if self.only == only { Only::Moved } else { only };
    }

    /// The groups that the list shows, in its order.
    pub fn rows<'a>(&self, comparison: &'a Comparison) -> Vec<&'a GroupComparison> {
        let find = self.find.to_lowercase();
        let mut rows: Vec<&GroupComparison> = comparison
            .groups
            .iter()
            .filter(|pair| self.only.has(comparison, pair))
            .filter(|pair| find.is_empty() || pair.id.to_lowercase().contains(&find))
            .collect();
        let tier = |tier| u32::from(tier != Tier::Explicit);
        let reason =
            |pair: &GroupComparison| comparison.move_of(pair).map(|moved| moved.reason.key.id);
        // Groups come sorted by their ids, and the sort is stable.
        match self.order {
            Order::Group => {}
            Order::Coordinator => {
                rows.sort_by_key(|a| (a.from, a.to));
            }
            Order::Tier => rows.sort_by(|a, b| {
                let key = |pair: &GroupComparison| {
                    (tier(pair.was.tier), tier(pair.is.tier), pair.is.epoch)
                };
                key(a).cmp(&key(b))
            }),
            Order::Reason => rows.sort_by(|a, b| reason(a).cmp(&reason(b))),
        }
        if self.reversed {
            rows.reverse();
        }
        rows
    }
}

impl Model {
    /// A side of a comparison: the cluster after so many steps.
    pub fn side(&self, step: usize) -> Side {
        Side {
            view: self.side_view(step).cloned(),
            groups: self.session().groups(u32_of(step)).cloned().collect(),
        }
    }

    /// The assignment by which clients are sent after so many steps.
    pub fn side_view(&self, step: usize) -> Option<&Arc<View>> {
        self.session().after(u32_of(step)).in_force()
    }

    /// The present step under other rules, and how many moves all steps make under them.
    fn side_under(&self, rules: Rules) -> Result<(Side, usize), String> {
        if rules == self.rules() {
            let all = (0..self.len()).map(|step| self.moved_in(step)).sum();
            return Ok((self.side(self.cursor()), all));
        }
        let mut model = self.clone();
        let refused = |reason: String| say(keys::COMPARE_REFUSED).name("reason", &reason).text();
        model.set_rules(rules).map_err(refused)?;
        model.side_under(rules)
    }
}

#[cfg(test)]
mod tests {
    use orrery::assignment::Health;

    use super::*;
    use crate::app::model::UserCommand;

    #[test]
    fn a_version_is_named_by_what_it_changed_and_a_step_by_what_was_done() {
        let moments = moments(&Model::demo());
        let named: Vec<_> = moments
            .iter()
            .map(|moment| {
                (
                    moment.badge(),
                    moment.facts.as_str(),
                    moment.command.as_str(),
                )
            })
            .collect();
        let version = |number: u32| format!("v{number}");
        assert_eq!(
            named,
            [
                (version(41), "kaas-3 dead", "Start"),
                (version(41), "kaas-3 dead", "33 groups join"),
                (version(41), "kaas-3 dead", "20.000 s pass"),
                (version(41), "kaas-3 dead", "kaas-1 is draining"),
                (version(41), "kaas-3 dead", "The controller recomputes"),
                (version(42), "kaas-1 draining", "3 brokers read the file"),
            ]
        );
    }

    #[test]
    fn the_sides_follow_the_cursor_until_somebody_chooses() {
        let mut model = Model::demo();
        let mut between = Between::default();
        assert_eq!(between.steps_of(&model), [4, 5]);
        let kill = UserCommand::Health(Arc::from("kaas-4"), Health::Dead);
        model.push(kill, false).unwrap();
        assert_eq!(between.steps_of(&model), [5, 6]);
        model.undo().unwrap();
        assert_eq!(between.steps_of(&model), [4, 5]);
        model.seek(2).unwrap();
        assert_eq!(between.steps_of(&model), [0, 2]);
        between.steps = Some([1, 99]);
        assert_eq!(between.steps_of(&model), [1, 6]);
    }

    #[test]
    fn swapping_twice_gives_the_same_sides() {
        let state = State::new(Model::demo());
        for kind in [Kind::Versions, Kind::Rules, Kind::Snapshots] {
            let between = Between {
                kind,
                ..Between::default()
            };
            let sides = |between: &Between| {
                (
                    between.steps_of(&state.model),
                    between.rules_of(&state.model),
                    between.sources_of(&state),
                )
            };
            let once = between.swapped(&state);
            assert_eq!(sides(&once.swapped(&state)), sides(&between));
            assert!(kind == Kind::Snapshots || sides(&once) != sides(&between));
        }
    }

    #[test]
    fn filters_and_order_of_the_list() {
        let compared = compare(&State::new(Model::demo())).unwrap();
        let rows = |list: &List| {
            let rows = list.rows(&compared.comparison);
            rows.iter()
                .map(|pair| pair.id.to_string())
                .collect::<Vec<_>>()
        };
        let mut list = List::default();
        assert_eq!(rows(&list).len(), 12);
        let end = |id: &str| Some(End::Broker(Arc::from(id)));
        list.toggle(Only::Between(end("kaas-4"), end("kaas-0")));
        assert_eq!(rows(&list), ["logs.router", "users.gdpr-export"]);
        list.reversed = true;
        assert_eq!(rows(&list), ["users.gdpr-export", "logs.router"]);
        list.toggle(Only::Between(end("kaas-4"), end("kaas-4")));
        assert_eq!(rows(&list).len(), 11);
        list.toggle(Only::GotEntry);
        assert_eq!(rows(&list), ["risk.limits"]);
        list.toggle(Only::GotEntry);
        list.find = Rc::from("Ship.");
        assert_eq!(rows(&list), ["ship.tracking", "ship.returns"]);
    }
}
