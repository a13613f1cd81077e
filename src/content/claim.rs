//! Claims: what two documents say about coordination, held against the model.
//!
//! Each file of `claims/` has the claims of one document, in their own words and with the places of the sentences that
//! make them. None has a verdict: that follows from the evidence for it and against it, and all evidence is played or
//! searched anew. So no file can say what the model contradicts.

use crate::analysis::explore::{Bounds, Explorer};
use crate::base::cast::u32_of;
use crate::base::json::{self, Fields, Json, JsonError, Path, string};
use crate::content::lesson::Text;
use crate::kaas::routing::Brokers;
use crate::scenario::{self, Outcome, ScenarioError};

/// A document and what it claims.
#[derive(Clone, Debug, PartialEq)]
pub struct Document {
    /// Short, unique among the documents.
    pub id: String,
    /// Which one it is.
    pub title: Text,
    /// In the order of its paragraphs.
    pub claims: Vec<Claim>,
}

/// Something that a document says and that can be checked.
#[derive(Clone, Debug, PartialEq)]
pub struct Claim {
    /// Kebab-case, unique among the claims of all documents.
    pub id: String,
    /// The sentences that say it.
    pub sentences: Vec<Sentence>,
    /// What they say, in other words.
    pub says: Text,
    /// Why it holds or not, or why the model cannot tell.
    pub why: Text,
    /// What shows that it holds.
    pub supporting: Vec<Evidence>,
    /// What shows that it does not, or not always.
    pub opposing: Vec<Evidence>,
}

/// Where a document says something, without its words.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Sentence {
    /// Number of the paragraph: lines of the document that are not empty, from 1.
    pub paragraph: u32,
    /// First 12 hexadecimal digits of the SHA-256 of the sentence in UTF-8, from its first letter, digit or underscore on.
    pub hash: String,
}

/// Whether a claim is true.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Verdict {
    /// All evidence supports it.
    Holds,
    /// There is evidence for it and against it.
    Conditional,
    /// All evidence is against it.
    False,
    /// There is no evidence: it is about something that the model does not have.
    NotModelled,
}

/// Something that the model shows, whenever it is asked.
#[derive(Clone, Debug, PartialEq)]
pub enum Evidence {
    /// The path of a scenario below `tests/`, without its ending: all is as it expects.
    Scenario(String),
    /// Every order of events in a small cluster.
    Search {
        /// Id of an invariant.
        invariant: String,
        /// What sets the rules of the cluster, as the head of a scenario.
        head: String,
        /// So many events one after the other.
        events: u32,
        /// Whether it holds in all states that they lead to.
        holds: bool,
    },
    /// How many of the groups `group-0`, `group-1` and so on get another coordinator by the hash when the brokers change.
    Moves {
        /// Number of groups.
        groups: u32,
        /// Brokers before the change.
        before: Brokers,
        /// Brokers after it.
        after: Brokers,
        /// So many move.
        moved: u32,
    },
}

impl Document {
    /// Reads a file of `claims/`.
    ///
    /// # Errors
    /// What is wrong, with JSON path, line and column.
    pub fn parse(text: &str) -> Result<Self, JsonError> {
        let json = json::parse(text)?;
        let fields = Fields::of(&json, Path::root(), &DOCUMENT)?.only_known()?;
        Ok(Self {
            id: fields.string("document")?,
            title: Text::of(fields.required("title")?, fields.path_of("title"))?,
            claims: fields.list("claims", Claim::of)?,
        })
    }
}

impl Claim {
    /// What its evidence comes to.
    #[must_use]
    pub fn verdict(&self) -> Verdict {
        Verdict::of([&self.supporting, &self.opposing].map(|side| !side.is_empty()))
    }

    fn of(json: &Json, path: Path) -> Result<Self, JsonError> {
        let fields = Fields::of(json, path, &CLAIM)?.only_known()?;
        let text = |name| Text::of(fields.required(name)?, fields.path_of(name));
        let evidence = |name| match fields.get(name) {
            Some(_) => fields.list(name, Evidence::of),
            None => Ok(Vec::new()),
        };
        Ok(Self {
            id: fields.string("id")?,
            sentences: fields.list("sentences", Sentence::of)?,
            says: text("says")?,
            why: text("why")?,
            supporting: evidence("for")?,
            opposing: evidence("against")?,
        })
    }
}

impl Sentence {
    fn of(json: &Json, path: Path) -> Result<Self, JsonError> {
        let fields = Fields::of(json, path, &SENTENCE)?.only_known()?;
        Ok(Self {
            paragraph: fields.integer("paragraph")?,
            hash: fields.string("hash")?,
        })
    }
}

impl Verdict {
    /// What it comes to that there is evidence for a claim, and evidence against it.
    #[must_use]
    pub const fn of(sides: [bool; 2]) -> Self {
        match sides {
            [true, false] => Self::Holds,
            [true, true] => Self::Conditional,
            [false, true] => Self::False,
            [false, false] => Self::NotModelled,
        }
    }
}

impl Evidence {
    /// Whether the model still shows it. `read` gives the text of a scenario by its path.
    ///
    /// # Errors
    /// A scenario or rules that break the format.
    pub fn is_true(&self, read: impl FnOnce(&str) -> String) -> Result<bool, ScenarioError> {
        match self {
            Self::Scenario(path) => {
                let played = scenario::run(&scenario::parse(&read(path))?, None);
                Ok(played.outcome() == Outcome::Passed)
            }
            Self::Search {
                invariant,
                head,
                events,
                holds,
            } => {
                let bounds = Bounds {
                    depth: *events,
                    ..CLUSTER
                };
                let Ok(mut explorer) = Explorer::new(bounds, scenario::setup(head)?.rules) else {
                    return Ok(false);
                };
                explorer.search(bounds.states);
                let verdicts = explorer.report().verdicts;
                let found = verdicts.iter().find(|found| found.invariant == invariant);
                Ok(found.is_some_and(|found| found.steps.is_empty() == *holds))
            }
            Self::Moves {
                groups,
                before,
                after,
                moved,
            } => {
                let moves = (0..*groups).filter(|number| {
                    let group = format!("group-{number}");
                    let id = |brokers: &Brokers| {
                        let coordinator = brokers.route(&group).coordinator;
                        coordinator.and_then(|index| brokers.id(index).map(str::to_owned))
                    };
                    id(before) != id(after)
                });
                Ok(u32_of(moves.count()) == *moved)
            }
        }
    }

    /// Reads one piece of evidence, which stands at `path`.
    ///
    /// # Errors
    /// What is wrong, with JSON path, line and column.
    pub fn of(json: &Json, path: Path) -> Result<Self, JsonError> {
        if let Some(scenario) = json.as_str() {
            return Ok(Self::Scenario(scenario.to_owned()));
        }
        let fields = Fields::of(json, path, &EVIDENCE)?.only_known()?;
        if fields.get("invariant").is_none() {
            return Ok(Self::Moves {
                groups: fields.integer("groups")?,
                before: brokers(fields.required("before")?, fields.path_of("before"))?,
                after: brokers(fields.required("after")?, fields.path_of("after"))?,
                moved: fields.integer("moved")?,
            });
        }
        let holds = fields.get("breaks").is_none();
        let rules = fields
            .get("rules")
            .cloned()
            .map(|rules| ("rules".to_owned(), rules));
        Ok(Self::Search {
            invariant: fields.string("invariant")?,
            head: Json::object(rules.into_iter().collect()).to_text(),
            events: fields.integer(if holds { "holds" } else { "breaks" })?,
            holds,
        })
    }
}

/// As the API takes them: the ids of all brokers, and of those that are alive.
fn brokers(json: &Json, path: Path) -> Result<Brokers, JsonError> {
    let fields = Fields::of(json, path, &BROKERS)?.only_known()?;
    let ids = |name| fields.list(name, |id, path| string(id, &path));
    Ok(Brokers::from_ids(&ids("brokers")?, &ids("alive")?))
}

const DOCUMENT: [&str; 3] = ["document", "title", "claims"];
const CLAIM: [&str; 6] = ["id", "sentences", "says", "why", "for", "against"];
const SENTENCE: [&str; 2] = ["paragraph", "hash"];
const EVIDENCE: [&str; 8] = [
    "invariant",
    "rules",
    "holds",
    "breaks",
    "groups",
    "before",
    "after",
    "moved",
];
const BROKERS: [&str; 2] = ["brokers", "alive"];
/// The cluster that `kaas-orrery explore` searches.
const CLUSTER: Bounds = Bounds {
    brokers: 3,
    groups: 2,
    depth: 0,
    states: 5_000_000,
};
