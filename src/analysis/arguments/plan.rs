//! Changes of a plan, and the volume that it is made for.

use std::collections::{BTreeMap, BTreeSet};
use std::num::NonZeroU32;
use std::sync::Arc;

use super::RequestError;
use super::given::{Given, one_of};
use crate::analysis::plan::{Active, AllWord, Change, How, Known, Rollout, Which, rollout};
use crate::analysis::volume::report::group_ids;
use crate::analysis::volume::{AssignmentFile, Content, Volume};
use crate::base::json::{self, Json, JsonError, Kind, Path};
use crate::base::limits::{BROKERS_MAX, within};
use crate::base::messages::{Message, keys};
use crate::kaas::assignment::Assignment;
use crate::kaas::command::Setup;
use crate::protocol::rules::{RULES, Rules};

/// Changes of a plan from one change or a list of them: `{"restart":"all","how":"drain","batch":2}`,
/// `{"restart":["b"]}`, `{"down":"b"}`, `{"drain":"b"}`, `{"add":"b"}`, `{"remove":"b"}`, `{"scale":5}`,
/// `{"rule":"divisor","variant":"alive-count"}`.
///
/// # Errors
/// Anything else, with its place; a number of brokers where they have no numbers; an assignment without brokers.
pub fn changes_of(text: &str, assignment: &Assignment) -> Result<Vec<Change>, RequestError> {
    let json = json::parse(text)?;
    let asked = match json.kind {
        Kind::Array(_) => json::list(&json, &Path::root(), asked)?,
        _ => vec![asked(&json, Path::root())?],
    };
    let rows = assignment.brokers.iter();
    let mut brokers: BTreeSet<String> = rows.map(|row| row.id.clone()).collect();
    if brokers.is_empty() {
        return Err(Message::new(keys::EXPLAIN_NO_ROWS).into());
    }
    let mut changes = Vec::new();
    for asked in asked {
        let these = match asked {
            Asked::Change(change) => vec![change],
            Asked::Scale(count) => scaled(&brokers, count.get())?,
        };
        for change in &these {
            match change {
                Change::Add { add } => drop(brokers.insert(add.clone())),
                Change::Remove { remove } => drop(brokers.remove(remove)),
                _ => {}
            }
        }
        changes.extend(these);
    }
    Ok(changes)
}

/// Which groups have members: `"entries"`, `"all"` or a list of group ids.
///
/// # Errors
/// Anything else, with its place.
pub fn active_of(text: Option<&str>) -> Result<Active, RequestError> {
    let Some(text) = text else {
        return Ok(Active::default());
    };
    let json = json::parse(text)?;
    match (json.as_str(), &json.kind) {
        (Some("entries"), _) => Ok(Active::Entries),
        (Some("all"), _) => Ok(Active::All),
        (None, Kind::Array(_)) => {
            let group = |json: &Json, path: Path| json::string(json, &path);
            let groups: BTreeSet<String> = json::list(&json, &Path::root(), group)?
                .into_iter()
                .collect();
            Ok(Active::These(groups))
        }
        _ => Err(one_of(&json, &Path::root(), &["entries", "all", "[…]"]).into()),
    }
}

/// The assignment of a volume, which must be there and be one that brokers accept.
///
/// # Errors
/// It is not there, or brokers refuse it: why and where.
pub fn assignment_of(volume: &Volume) -> Result<&AssignmentFile, RequestError> {
    match &volume.assignment {
        Some(Content::Loaded(file)) => Ok(file),
        Some(Content::Refused(error)) => Err(error.clone().into()),
        Some(Content::Empty) => Err(Message::new(keys::JSON_EMPTY).into()),
        Some(Content::Unreadable(problem)) => {
            let message = Message::new(keys::REQUEST_ASSIGNMENT_UNREADABLE);
            Err(message.with("reason", problem.as_str()).into())
        }
        Some(Content::Directory) => {
            let message = Message::new(keys::REQUEST_ASSIGNMENT_UNREADABLE);
            Err(message.with("reason", "directory").into())
        }
        None => Err(Message::new(keys::REQUEST_ASSIGNMENT_MISSING).into()),
    }
}

/// What changes do to a volume: its assignment, all groups with an entry or a file, and those
/// that are said to have members.
///
/// # Errors
/// An assignment that brokers refuse, and what [`rollout`] refuses.
pub fn plan_of_volume(
    volume: &Volume,
    changes: &[Change],
    active: &Active,
    rules: Rules,
) -> Result<Rollout, RequestError> {
    let file = assignment_of(volume)?;
    let mut groups: BTreeSet<Arc<str>> = group_ids(volume).into_iter().map(Arc::from).collect();
    if let Active::These(these) = active {
        // A group that has neither entry nor file yet may have members all the same.
        groups.extend(these.iter().map(|group| Arc::from(group.as_str())));
    }
    let files = volume.groups.iter().chain(&volume.nested_groups);
    let partitions = files.filter_map(|file| {
        let offsets = file.content.loaded()?;
        Some((file.group_id.as_str(), offsets.reachable_offsets()))
    });
    let known = Known {
        assignment: &file.assignment,
        groups: &groups,
        partitions: &partitions.collect(),
        active,
    };
    let setup = Setup {
        rules,
        ..Setup::default()
    };
    Ok(rollout(&known, changes, &setup)?)
}

enum Asked {
    Change(Change),
    /// So many brokers in the end.
    Scale(NonZeroU32),
}

fn asked(json: &Json, path: Path) -> Result<Asked, JsonError> {
    let kinds: Vec<&str> = KINDS.iter().map(|(kind, _)| *kind).collect();
    let options = KINDS.iter().flat_map(|(_, options)| *options);
    let known = [&*kinds, &*options.copied().collect::<Vec<_>>()].concat();
    let given = Given::of(json, path.clone(), &known)?;
    let mut named = KINDS.iter().filter(|(kind, _)| given.get(kind).is_some());
    let (Some((kind, options)), None) = (named.next(), named.next()) else {
        let message = Message::new(keys::REQUEST_CHANGE_KIND).with("known", kinds.join(", "));
        return Err(given.error(message));
    };
    let given = Given::of(json, path, &[&[*kind], *options].concat())?;
    let integer = |name: &str| json::integer(given.required(name)?, &given.path(name));
    Ok(Asked::Change(match *kind {
        "scale" => return Ok(Asked::Scale(integer("scale")?)),
        "down" => Change::Down {
            down: given.string("down")?,
        },
        "drain" => Change::Drain {
            drain: given.string("drain")?,
        },
        "add" => {
            let add = given.string("add")?;
            if add.is_empty() {
                return Err(given.error(Message::new(keys::REQUEST_NO_NAME)));
            }
            Change::Add { add }
        }
        "remove" => Change::Remove {
            remove: given.string("remove")?,
        },
        "rule" => {
            let ids: Vec<&str> = RULES.iter().map(|rule| rule.id).collect();
            let rule = one(&given, "rule", &ids)?;
            let stated = RULES.iter().find(|stated| stated.id == rule);
            let variants = stated.map(|stated| stated.variants).unwrap_or_default();
            Change::Rule {
                rule,
                variant: one(&given, "variant", variants)?,
            }
        }
        _ => Change::Restart {
            restart: which(given.required("restart")?, &given.path("restart"))?,
            how: match given.get("how") {
                Some(_) if one(&given, "how", &["crash", "drain"])? == "drain" => How::Drain,
                _ => How::Crash,
            },
            batch: match given.get("batch") {
                Some(_) => integer("batch")?,
                None => NonZeroU32::MIN,
            },
        },
    }))
}

/// One of these words.
fn one(given: &Given<'_>, name: &str, known: &[&'static str]) -> Result<&'static str, JsonError> {
    let json = given.required(name)?;
    let found = known.iter().find(|word| json.as_str() == Some(word));
    found
        .copied()
        .ok_or_else(|| one_of(json, &given.path(name), known))
}

/// What makes so many brokers of these: as in a StatefulSet they have the numbers from 0, and the highest go first.
fn scaled(brokers: &BTreeSet<String>, count: u32) -> Result<Vec<Change>, RequestError> {
    within("brokers", count.into(), BROKERS_MAX.into())?;
    let stem = brokers.first().and_then(|id| id.rsplit_once('-'));
    let stem = stem.map_or("kaas", |(stem, _)| stem);
    let mut numbered: BTreeMap<u32, &String> = BTreeMap::new();
    for id in brokers {
        let number = id.rsplit_once('-').filter(|(own, _)| *own == stem);
        let Some(number) = number.and_then(|(_, number)| number.parse().ok()) else {
            let message = Message::new(keys::REQUEST_SCALE).with("broker", id.as_str());
            return Err(message.into());
        };
        numbered.insert(number, id);
    }
    let missing = (0..count).filter(|number| !numbered.contains_key(number));
    let surplus = numbered.iter().filter(|(number, _)| **number >= count);
    let mut changes: Vec<Change> = surplus
        .map(|(_, id)| Change::Remove {
            remove: (*id).clone(),
        })
        .collect();
    changes.reverse();
    changes.extend(missing.map(|number| Change::Add {
        add: [stem, &number.to_string()].join("-"),
    }));
    Ok(changes)
}

fn which(json: &Json, path: &Path) -> Result<Which, JsonError> {
    match (json.as_str(), &json.kind) {
        (Some("all"), _) => Ok(Which::All(AllWord::All)),
        (None, Kind::Array(_)) => {
            let id = |json: &Json, path: Path| json::string(json, &path);
            Ok(Which::These(json::list(json, path, id)?))
        }
        _ => Err(one_of(json, path, &["all", "[…]"])),
    }
}

/// Each kind of change with what may stand beside it.
const KINDS: &[(&str, &[&str])] = &[
    ("restart", &["how", "batch"]),
    ("down", &[]),
    ("drain", &[]),
    ("add", &[]),
    ("remove", &[]),
    ("scale", &[]),
    ("rule", &["variant"]),
];

#[cfg(test)]
mod tests {
    use super::*;
    use crate::kaas::assignment::{BrokerRow, Health};

    #[test]
    fn what_is_no_change_is_refused_with_its_path() {
        let row = BrokerRow {
            id: "a".to_owned(),
            health: Health::Alive,
            last_seen: String::new(),
            extra: Vec::new(),
        };
        let assignment = Assignment {
            brokers: vec![row],
            ..Assignment::default()
        };
        let told = |text: &str| changes_of(text, &assignment).unwrap_err().to_string();
        assert_eq!(
            [
                told(r#"[{"down":"a"},{"down":7}]"#),
                told(r#"{"down":"a","how":"drain"}"#),
                told(r#"{"restart":"some"}"#),
                told(r#"{"restart":"all","batch":0}"#),
                told(r#"{"restart":"all","how":"gently"}"#),
                told(r#"{"rule":"divisor","variant":"any"}"#),
                told(r#"{"scale":65}"#),
                told("{}"),
                told(r#"{"constructor":1}"#),
                changes_of(r#"{"down":"a"}"#, &Assignment::default())
                    .unwrap_err()
                    .to_string(),
            ],
            [
                "Expected a string, found 7. ($[1].down, 1:23)",
                "Unknown field \"how\"; known here: down. ($.how, 1:19)",
                "\"some\" is not possible; possible values: all, […]. ($.restart, 1:12)",
                "Expected an integer from 1 to 4294967295, found 0. ($.batch, 1:26)",
                "\"gently\" is not possible; possible values: crash, drain. ($.how, 1:24)",
                "\"any\" is not possible; possible values: full-broker-set, alive-count. ($.variant, 1:29)",
                "65 brokers, at most 64 are possible.",
                "A change needs exactly one of: restart, down, drain, add, remove, scale, rule. ($, 1:1)",
                "Unknown field \"constructor\"; known here: restart, down, drain, add, remove, scale, rule, how, batch, variant. ($.constructor, 1:16)",
                "There are no broker rows, so there is no slot.",
            ]
        );
    }

    #[test]
    fn brokers_are_scaled_as_a_stateful_set_is() {
        let named = |ids: &[&str]| {
            let rows = ids.iter().map(|id| BrokerRow {
                id: (*id).to_owned(),
                health: Health::Alive,
                last_seen: String::new(),
                extra: Vec::new(),
            });
            Assignment {
                brokers: rows.collect(),
                ..Assignment::default()
            }
        };
        let told = |ids: &[&str], text: &str| match changes_of(text, &named(ids)) {
            Ok(changes) => {
                let changes = changes.iter().map(|change| match change {
                    Change::Add { add } => format!("+{add}"),
                    Change::Remove { remove } => format!("-{remove}"),
                    other => format!("{other:?}"),
                });
                changes.collect::<Vec<_>>().join(" ")
            }
            Err(error) => error.to_string(),
        };
        let three = ["eu-kaas-0", "eu-kaas-1", "eu-kaas-2"];
        let eleven: Vec<String> = (0..11).map(|n| format!("k-{n}")).collect();
        let eleven: Vec<&str> = eleven.iter().map(String::as_str).collect();
        assert_eq!(
            [
                told(&three, r#"{"scale":5}"#),
                told(&three, r#"[{"add":"eu-kaas-4"},{"scale":5},{"scale":2}]"#),
                told(&eleven, r#"{"scale":8}"#),
                told(&three, r#"{"scale":3}"#),
                told(&["kaas-0", "spare"], r#"{"scale":3}"#),
            ],
            [
                "+eu-kaas-3 +eu-kaas-4",
                "+eu-kaas-4 +eu-kaas-3 -eu-kaas-4 -eu-kaas-3 -eu-kaas-2",
                "-k-10 -k-9 -k-8",
                "",
                "Broker \"spare\" has no number after a name that all share, as in kaas-0: add and remove brokers by name.",
            ]
        );
    }
}
