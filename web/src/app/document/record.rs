//! The JSON record of a document in links and in browser storage. See docs/STORED.md.

use orrery_model::base::json::Json;
use orrery_model::base::sort::Sort;
use orrery_model::base::time::Millis;
use orrery_model::kaas::command::Command;
use orrery_model::protocol::version::Version;
use orrery_scenario::Step;
use orrery_scenario::{Flavor, Scenario};
use orrery_session as session;
use orrery_session::{Files, Session};
use serde::{Deserialize, Serialize};
use serde_json::json;
use serde_json::value::RawValue;

use super::{Document, DocumentAction, Title, parse, pending, remove_secrets};
use crate::app::messages::{keys, t};
use crate::tools::{File, OpenedTables, OpenedVolume};
use crate::widgets::same::Same;

#[derive(Serialize, Deserialize)]
struct Record {
    title: Title,
    /// `None` for a volume that was never simulated.
    session: Option<session::Record>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    tables: Option<Vec<File>>,
}

/// The record of release f4fd655.
#[derive(Deserialize)]
struct StoredRecord {
    scenario: Box<RawValue>,
    /// Without this, the scenario is played to its end.
    undo: Option<Vec<UndoUnit>>,
    /// How many units are applied.
    at: Option<usize>,
}

#[derive(Deserialize)]
#[serde(rename_all = "lowercase")]
enum UndoUnit {
    /// Brokers read without sweeping. Replaces one scenario step, which would do both.
    Read,
    Sweep,
    /// Empty groups.
    Join(Vec<String>),
    /// Inactive groups.
    Quiet(Vec<String>),
    /// This many steps of the scenario.
    #[serde(untagged)]
    Steps(usize),
    /// Negated milliseconds that pass, including `-0`.
    #[serde(untagged)]
    Wait(f64),
}

impl Document {
    /// A JSON object that holds the document, except for its `files()`. `tables` are the files to write for its tables.
    pub fn record(&self, tables: Option<&[File]>) -> String {
        let record = Record {
            title: self.0.title.clone(),
            tables: tables.map(<[File]>::to_vec),
            session: match &self.0.pending {
                Some(pending) => pending.record(self.session()),
                None => Some(self.to_record()),
            },
        };
        serde_json::to_string(&record).expect("a record holds only JSON values")
    }

    /// Opens the record of a document that came from this volume.
    pub fn of_volume_record(json: &str, volume: Same<OpenedVolume>) -> Result<Self, String> {
        let record: Record = serde_json::from_str(json).map_err(|_| t(keys::DOCUMENT_DAMAGED))?;
        Self::open_volume(record.title, volume, record.session)
    }

    /// Opens a record of any version. Ignores fields that it does not know.
    pub fn of_record(json: &str, files: Option<Files>) -> Result<Self, String> {
        if let Ok(Record { title, session, tables }) = serde_json::from_str(json) {
            if let Some(files) = tables {
                return Self::open_tables(title, OpenedTables::read(&files)?, session);
            }
            let mut files = files.unwrap_or_default();
            let secrets = remove_secrets(&mut files);
            return Self::open(title, pending::start(files, Default::default(), session), secrets);
        }
        let damaged = || t(keys::DOCUMENT_DAMAGED);
        let record: StoredRecord = serde_json::from_str(json).map_err(|_| damaged())?;
        let scenario = parse_stored(record.scenario.get())?;
        let Some(units) = record.undo else {
            return Self::of_scenario(&scenario);
        };
        let mut steps = scenario.steps.as_slice();
        let edits = units.into_iter().map(|unit| unit.into_edit(&mut steps));
        let edits: Vec<_> = edits.collect::<Option<_>>().ok_or_else(damaged)?;
        let mut files = files.unwrap_or_else(|| scenario.head.setup.volume.clone());
        let secrets = remove_secrets(&mut files);
        let job = Session::open_edits(&scenario, files, &edits, record.at.unwrap_or(edits.len()));
        Self::open(Title::of(&scenario), job, secrets)
    }

    /// Opens `look.story` of a format 1 record at its stored time.
    pub fn of_second_scenario(json: &str, time: Millis) -> Result<Self, String> {
        Self::open_scenario(parse_stored(json)?, |scenario| {
            Session::restore_format_1(scenario, time)
        })?
        .apply(DocumentAction::SeekTime(time))
    }
}

/// A scenario of Apache Kafka in a link or in storage keeps the release of kaas that it was compared with.
fn parse_stored(text: &str) -> Result<Scenario, String> {
    let mut scenario = parse(text)?;
    if scenario.head.flavor == Flavor::Kafka {
        scenario.head.setup.rules.version = Version::UNNAMED;
    }
    Ok(scenario)
}

impl UndoUnit {
    /// Takes the unit's steps from the scenario's. Returns them with the time that passes.
    fn into_edit(self, steps: &mut &[Step]) -> Option<(Vec<Json>, Millis)> {
        let add = |mut groups: Vec<String>, inactive: bool| {
            groups.order();
            groups.dedup();
            Command::AddGroups { groups, inactive }
        };
        let step = match self {
            Self::Read => steps.split_off_first().map(|_| Command::Read)?,
            Self::Sweep => Command::Sweep,
            Self::Join(groups) => add(groups, false),
            Self::Quiet(groups) => add(groups, true),
            Self::Steps(count) => {
                let own = steps.split_off(..count)?.iter();
                return Some((own.map(|step| step.source.clone()).collect(), 0));
            }
            Self::Wait(ms) => {
                return (ms.is_sign_negative() && ms.fract() == 0.0)
                    .then(|| (Vec::new(), -ms as Millis));
            }
        };
        Some((vec![json!(step).into()], 0))
    }
}
