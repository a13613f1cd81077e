//! Evidence for or against a claim: a result that the model can reproduce.

use orrery_measure::arguments::ArgumentError;
use orrery_model::base::cast::u32_of;
use orrery_model::base::{json, limits};
use orrery_model::kaas::routing::Brokers;
use orrery_scenario::{self as scenario, Outcome};
use orrery_verify::explore::{Bounds, Explorer};
use serde::{Deserialize, Serialize};
use serde_json::{Map, Value, json};

/// One item of evidence.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct Evidence {
    /// Whether it supports or opposes the claim.
    #[serde(default)]
    pub supports: bool,
    /// What to run, and the expected result.
    #[serde(flatten)]
    pub check: Check,
}

/// A computation with its expected result.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS), ts(rename = "EvidenceCheck"))]
#[serde(untagged, try_from = "CheckFields")]
pub enum Check {
    /// All expectations of a scenario are met.
    Scenario {
        /// The text of the scenario file.
        scenario: String,
    },
    /// An exhaustive search confirms or violates an invariant.
    Invariant(InvariantCheck),
    /// A change of brokers moves a given number of groups.
    Movement(MovementCheck),
}

/// A search of all event orders in a cluster with three brokers and two groups.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct InvariantCheck {
    /// The id of the invariant.
    pub invariant: String,
    /// The rule variants that differ from the default, as in a scenario's `rules`.
    #[serde(default, skip_serializing_if = "Map::is_empty")]
    #[cfg_attr(feature = "typescript", ts(type = "DesignRules"))]
    pub rules: Map<String, Value>,
    /// The search depth and the expected result.
    #[serde(flatten)]
    pub expected: SearchOutcome,
}

/// The result of a search up to a depth.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
#[serde(rename_all = "lowercase")]
pub enum SearchOutcome {
    /// No sequence of up to this many events violates the invariant.
    Holds(u32),
    /// Some sequence of up to this many events violates it.
    Breaks(u32),
}

/// A comparison of hash placement before and after a change of brokers.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct MovementCheck {
    /// The number of groups, named `group-0`, `group-1` and so on.
    pub groups: u32,
    /// The brokers before the change.
    pub before: BrokerSet,
    /// The brokers after the change.
    pub after: BrokerSet,
    /// The expected number of groups that change coordinator.
    pub moved: u32,
}

/// The brokers of a cluster.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS), ts(rename = "EvidenceBrokers"))]
pub struct BrokerSet {
    /// The ids of all brokers, including dead ones.
    pub brokers: Vec<String>,
    /// The ids of the live brokers.
    pub alive: Vec<String>,
}

impl Evidence {
    /// Returns the title of the scenario, if the evidence is one.
    #[must_use]
    pub fn scenario_title(&self) -> Option<String> {
        let Check::Scenario { scenario } = &self.check else {
            return None;
        };
        let file = json::parse(scenario).ok()?;
        Some(file.get("title")?.as_str()?.to_owned())
    }

    /// Runs the check and returns whether the model gives the expected result.
    ///
    /// # Errors
    /// The scenario or the rules are invalid, or a limit is exceeded.
    pub fn recheck(&self) -> Result<bool, ArgumentError> {
        match &self.check {
            Check::Scenario { scenario } => {
                let report = scenario::run(&scenario::parse(scenario)?, None);
                Ok(report.outcome() == Outcome::Passed)
            }
            Check::Invariant(check) => check.run(),
            Check::Movement(check) => check.run(),
        }
    }
}

impl InvariantCheck {
    fn run(&self) -> Result<bool, ArgumentError> {
        let (depth, holds) = match self.expected {
            SearchOutcome::Holds(depth) => (depth, true),
            SearchOutcome::Breaks(depth) => (depth, false),
        };
        limits::within("events", depth.into(), DEPTH_MAX)?;
        // The defaults of `kaas-orrery explore`, so that users can repeat the search.
        let bounds = Bounds { brokers: 3, groups: 2, depth, states: 5_000_000 };
        let head = scenario::scenario_from_head(json!({"rules": self.rules}).into())?;
        let mut explorer = Explorer::new(bounds, head.design())?;
        explorer.search(bounds.states);
        let mut verdicts = explorer.report().verdicts.into_iter();
        Ok(verdicts
            .any(|found| found.invariant == self.invariant && found.steps.is_empty() == holds))
    }
}

impl MovementCheck {
    fn run(&self) -> Result<bool, ArgumentError> {
        limits::within("groups", self.groups.into(), GROUPS_MAX)?;
        let [before, after] =
            [&self.before, &self.after].map(|set| Brokers::from_ids(&set.brokers, &set.alive));
        let moved = (0..self.groups)
            .map(|number| format!("group-{number}"))
            .filter(|group| coordinator(&before, group) != coordinator(&after, group));
        Ok(u32_of(moved.count()) == self.moved)
    }
}

fn coordinator<'a>(brokers: &'a Brokers, group: &str) -> Option<&'a str> {
    brokers.id(brokers.route(group).coordinator?)
}

/// The fields of all kinds of [`Check`]. An untagged enum would hide the cause of errors.
#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct CheckFields {
    scenario: Option<String>,
    invariant: Option<String>,
    rules: Option<Map<String, Value>>,
    holds: Option<u32>,
    breaks: Option<u32>,
    groups: Option<u32>,
    before: Option<BrokerSet>,
    after: Option<BrokerSet>,
    moved: Option<u32>,
}

impl TryFrom<CheckFields> for Check {
    type Error = &'static str;

    fn try_from(fields: CheckFields) -> Result<Self, Self::Error> {
        if let Some(scenario) = fields.scenario {
            return Ok(Self::Scenario { scenario });
        }
        if let Some(invariant) = fields.invariant {
            let holds = SearchOutcome::Holds(fields.holds.unwrap_or(DEFAULT_DEPTH));
            return Ok(Self::Invariant(InvariantCheck {
                invariant,
                rules: fields.rules.unwrap_or_default(),
                expected: fields.breaks.map_or(holds, SearchOutcome::Breaks),
            }));
        }
        Ok(Self::Movement(MovementCheck {
            groups: fields.groups.ok_or("missing field `scenario`, `invariant` or `groups`")?,
            before: fields.before.ok_or("missing field `before`")?,
            after: fields.after.ok_or("missing field `after`")?,
            moved: fields.moved.ok_or("missing field `moved`")?,
        }))
    }
}

const DEFAULT_DEPTH: u32 = 6;
const DEPTH_MAX: u64 = 1_000;
const GROUPS_MAX: u64 = 100_000_000;
