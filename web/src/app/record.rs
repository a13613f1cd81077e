//! The JSON record of a document and its route, as links, storage and HTML files hold it.
//! See docs/STORED.md.

use std::borrow::Cow;
use std::collections::BTreeMap;

use orrery_model::base::collect::Collect;
use orrery_model::protocol::version::Version;
use serde::de::DeserializeOwned;
use serde::{Deserialize, Serialize};
use serde_json::value::RawValue;

use crate::app::Open;
use crate::app::document::Document;
use crate::app::messages::{keys, t};
use crate::app::progress::{Task, TaskResult};
use crate::app::route::Route;
use crate::tools::{File, OpenedCopy, OpenedTables, OpenedVolume};

/// The members of a JSON object. They stay text because the core's parser reports positions and
/// keeps 64-bit numbers exact.
pub type Fields = BTreeMap<String, Box<RawValue>>;

/// A parsed record of any format.
#[derive(Default)]
pub struct Record {
    /// The input of [`Document::of_record`].
    document: String,
    /// The route's parameters.
    pub look: Fields,
    /// The initial files of a document that has no opened volume.
    pub files: Option<BTreeMap<String, String>>,
    volume: Option<VolumeRecord<'static>>,
    /// The first of two copies, which is of the document's system.
    before: Option<VolumeRecord<'static>>,
    unknown: Vec<String>,
}

#[derive(Serialize, Deserialize)]
struct VolumeRecord<'a> {
    name: Cow<'a, str>,
    #[serde(default)]
    files: Cow<'a, [File]>,
    /// How many of the separate files, from their end, are those of the copy before.
    #[serde(skip_serializing_if = "Option::is_none")]
    separate: Option<usize>,
    /// The release of kaas that the user has named.
    #[serde(skip_serializing_if = "Option::is_none")]
    version: Option<Version>,
}

/// Whether a record holds the files of an opened volume.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum VolumeFiles {
    Included,
    Separate,
}

/// What a record opens as.
pub struct Restored {
    pub open: Open,
    /// A format 1 record can hold two clusters. This is the one that was not shown.
    pub second: Option<Open>,
    /// Fields that a newer page has written.
    pub unknown: Vec<String>,
}

/// Writes a record in the newest format, with [`Document::snapshots`] or [`Document::shared_snapshots`].
pub fn write(
    document: &Document,
    snapshots: &[impl AsRef<[File]>],
    route: &Route,
    volume_files: VolumeFiles,
) -> String {
    let mut fields = Fields::from([("look".to_owned(), raw(&look(&route.shared())))]);
    let mut snapshots = snapshots.iter().map(AsRef::<[File]>::as_ref);
    let record = document.record(document.tables().and_then(|_| snapshots.next()));
    let record = RawValue::from_string(record).expect("a document's record is JSON");
    fields.insert("document".to_owned(), record);
    let volumes = document.volumes().zip(&mut snapshots);
    for (field, (volume, all)) in ["volume", "before"].into_iter().zip(volumes) {
        let files = match volume_files {
            VolumeFiles::Included => all,
            VolumeFiles::Separate => &[],
        };
        let record = VolumeRecord {
            name: Cow::Borrowed(&volume.name),
            files: files.into(),
            version: volume.extras.given_version,
            separate: (field == "before").then(|| all.len() - files.len()),
        };
        fields.insert(field.to_owned(), raw(&record));
    }
    if let Some(tables) = snapshots.next() {
        let record = serde_json::json!({"name": "", "files": tables});
        fields.insert("before".to_owned(), raw(&record));
    }
    if document.volume().is_none() && !document.files().is_empty() {
        fields.insert("files".to_owned(), raw(document.files()));
    }
    raw(&fields).to_string()
}

/// The `look` object of a route.
pub fn look(route: &Route) -> Fields {
    route.parameters().into_iter().map(|(name, value)| (name, raw(&value))).into_map()
}

impl Record {
    /// Parses the newest format.
    pub fn parse(json: &str) -> Result<Self, String> {
        let mut fields: Fields = parse(json)?;
        Ok(Self {
            document: fields.remove("document").ok_or_else(damaged)?.to_string(),
            look: take(&mut fields, "look")?.unwrap_or_default(),
            files: take(&mut fields, "files")?,
            volume: take(&mut fields, "volume")?,
            before: take(&mut fields, "before")?,
            unknown: fields.into_keys().collect(),
        })
    }

    /// Parses format 1, where the document's fields are at the top level.
    pub fn parse_format_1(json: &str) -> Result<Self, String> {
        let mut fields: Fields = parse(json)?;
        fields.retain(|name, _| !["scenario", "undo", "at"].contains(&name.as_str()));
        Ok(Self {
            document: json.to_owned(),
            look: take(&mut fields, "look")?.unwrap_or_default(),
            unknown: fields.into_keys().collect(),
            ..Self::default()
        })
    }

    /// Adds the files that were written as [`VolumeFiles::Separate`].
    pub fn attach(&mut self, mut files: Vec<File>) {
        if let Some(before) = &mut self.before {
            let start = files.len().saturating_sub(before.separate.unwrap_or(0));
            before.files = files.split_off(start).into();
        }
        if let Some(volume) = &mut self.volume {
            volume.files = files.into();
        }
    }

    /// Analyses the volume, if there is one, and rebuilds the document.
    pub async fn restore(self, task: &Task) -> TaskResult<Restored> {
        let document = match self.volume {
            Some(VolumeRecord { name, files, version, .. }) => {
                let volume =
                    OpenedVolume::read_as(name.into_owned(), files.into_owned(), version, task)
                        .await?;
                Document::of_volume_record(&self.document, volume)?
            }
            None => Document::of_record(&self.document, self.files)?,
        };
        let before = match self.before {
            Some(VolumeRecord { name, files, version, .. }) if document.volume().is_some() => {
                let volume = OpenedVolume::read_as(name.into(), files.into(), version, task);
                Some(OpenedCopy::Volume(volume.await?))
            }
            Some(tables) => Some(OpenedCopy::Tables(OpenedTables::read(&tables.files)?)),
            None => None,
        };
        let document = document.after(before);
        Ok(Restored::new(document, self.look, self.unknown)?)
    }
}

impl Restored {
    /// Combines a document with its `look`, and adds the look's unknown fields to `unknown`.
    pub fn new(
        mut document: Document,
        mut look: Fields,
        mut unknown: Vec<String>,
    ) -> Result<Self, String> {
        let mut second = None;
        if let Some(scenario) = look.remove("story") {
            let time = take(&mut look, "at")?.unwrap_or_default();
            let shown = Document::of_second_scenario(scenario.get(), time)?;
            // The selection belongs to the cluster that was not shown.
            let selection =
                ["group", "broker"].into_iter().filter_map(|name| look.remove_entry(name));
            second = Some(Open {
                document: std::mem::replace(&mut document, shown),
                route: route_of(selection.into_map(), &mut unknown),
            });
        }
        let route = route_of(look, &mut unknown);
        Ok(Self { open: Open { document, route }, second, unknown })
    }
}

fn route_of(look: Fields, unknown: &mut Vec<String>) -> Route {
    let mut route = Route::default();
    for (name, value) in look {
        let value = parse::<String>(value.get()).ok();
        if value.and_then(|value| route.set_parameter(&name, &value)).is_none() {
            unknown.push(name);
        }
    }
    route
}

/// The error for a record that cannot be decoded.
pub fn damaged() -> String {
    t(keys::OPEN_DAMAGED)
}

pub fn parse<T: DeserializeOwned>(json: &str) -> Result<T, String> {
    serde_json::from_str(json).map_err(|_| damaged())
}

fn take<T: DeserializeOwned>(fields: &mut Fields, name: &str) -> Result<Option<T>, String> {
    fields.remove(name).map_or(Ok(None), |value| parse(value.get()))
}

fn raw(value: &impl Serialize) -> Box<RawValue> {
    serde_json::value::to_raw_value(value).expect("all keys are strings")
}
