//! Documents in the browser's storage. See docs/STORED.md.
//!
//! Records go to `localStorage`, which can still be written while a tab closes. The files of a
//! large volume go to IndexedDB once, before the volume is shown.

pub mod autosave;
mod entries;

use std::rc::Rc;

use serde::{Deserialize, Serialize};

pub use self::entries::Entry;
use crate::app::document::{Document, DocumentAction};
use crate::app::drafts::Drafts;
use crate::app::file_list;
use crate::app::history::Source;
use crate::app::messages::{keys, say, t};
use crate::app::progress::{Task, TaskResult};
use crate::app::record::{self, Restored, VolumeFiles};
use crate::app::route::{Navigation, Route, View};
use crate::app::{Open, examples, is_embedded, link};
use crate::platform::database;

/// Names an opened document across edits and reloads.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct DocumentKey(Rc<str>);

impl DocumentKey {
    const EXAMPLE: &str = "example-";
    const EMBEDDED: &str = "embedded-";

    fn new(prefix: &str) -> Self {
        Self(format!("{prefix}{}", entries::unique_id()).into())
    }

    /// Whether the document began as the first example, which is not stored until it changes.
    pub fn is_example(&self) -> bool {
        self.0.starts_with(Self::EXAMPLE)
    }

    /// A new key for the document in the page's own HTML file.
    pub fn embedded() -> Self {
        Self::new(Self::EMBEDDED)
    }

    pub fn is_embedded(&self) -> bool {
        self.0.starts_with(Self::EMBEDDED)
    }
}

/// A document with everything that is needed to show it.
#[derive(Clone)]
pub struct Loaded {
    pub key: DocumentKey,
    pub document: Document,
    pub route: Route,
    pub drafts: Drafts,
    pub source: Option<Source>,
    /// Shown once, when the document opens.
    pub notice: Option<String>,
    /// Whether it is the first example, unchanged.
    pub is_pristine: bool,
}

impl Loaded {
    pub fn new(Open { document, route }: Open) -> Self {
        let secrets = document.omitted_secrets();
        let notice = (!secrets.is_empty())
            .then(|| say(keys::OPEN_SECRETS_OMITTED).name("files", &secrets.join(", ")).text());
        Self {
            key: DocumentKey::new(""),
            document,
            route,
            drafts: Drafts::default(),
            source: None,
            notice,
            is_pristine: false,
        }
    }

    /// The document of a first visit.
    pub fn example() -> Self {
        Self {
            key: DocumentKey::new(DocumentKey::EXAMPLE),
            is_pristine: true,
            ..Self::new(Open::new(Document::example()))
        }
    }

    /// Takes over a record's document. Its second cluster, if any, is stored under Recent.
    pub fn restored(restored: Restored) -> Self {
        Self::restored_with(restored, Drafts::default())
    }

    fn restored_with(Restored { open, second, unknown }: Restored, drafts: Drafts) -> Self {
        let loaded = match second {
            // Format 1 has drafts only for the cluster that is not shown.
            Some(second) => {
                Self::new(open).with_notice(save_second(&Self { drafts, ..Self::new(second) }))
            }
            None => Self { drafts, ..Self::new(open) },
        };
        let notice = (!unknown.is_empty())
            .then(|| say(keys::OPEN_UNKNOWN_FIELDS).name("fields", &unknown.join(", ")).text());
        loaded.with_notice(notice)
    }

    /// Adds a sentence to the notice.
    pub fn with_notice(mut self, sentence: Option<String>) -> Self {
        let sentences = self.notice.take().into_iter().chain(sentence);
        self.notice = sentences.reduce(|first, second| format!("{first} {second}"));
        self
    }
}

/// Stores a record's second cluster and returns the notice. An embedded page has no Recent menu.
pub fn save_second(second: &Loaded) -> Option<String> {
    let key = match save(second) {
        true => keys::OPEN_SECOND_STORED,
        false => keys::OPEN_SECOND_NOT_STORED,
    };
    (!is_embedded()).then(|| say(key).name("title", &second.document.title()).text())
}

/// The stored documents other than the current one, newest first.
pub fn recent(current: &DocumentKey) -> Vec<Entry> {
    let mut others = others(current);
    let distinct = entries::distinct_slots(entries::find(current).iter().chain(&others));
    others.retain(|entry| entry.has_content() && distinct.contains(&entry.slot));
    others
}

fn others(current: &DocumentKey) -> Vec<Entry> {
    let own = entries::slot_of(current);
    let mut entries = entries::all();
    entries.retain(|entry| Some(&entry.slot) != own.as_ref());
    entries
}

/// Deletes all stored documents but the current one.
pub fn clear_recent(current: &DocumentKey) {
    others(current).iter().for_each(entries::remove);
    autosave::forget_previous();
}

/// Loads this tab's version of a document.
pub async fn load(key: &DocumentKey, task: &Task) -> TaskResult<Option<Loaded>> {
    match entries::find(key) {
        Some(entry) => load_entry(entry, task).await.map(Some),
        None => Ok(None),
    }
}

/// The entry of the document with this key, from any tab. A slot ends with the key and a page id.
pub fn entry_of(key: &str) -> Option<Entry> {
    let has_key = |entry: &Entry| entry.slot.rsplit('.').nth(1) == Some(key);
    entries::find(&DocumentKey(key.into())).or_else(|| entries::all().into_iter().find(has_key))
}

/// The stored drafts of a document.
pub fn drafts_of(key: &DocumentKey) -> Drafts {
    entries::find(key).map(|entry| entry.drafts).unwrap_or_default()
}

/// Loads the document that was stored last, or else the first example.
pub async fn load_latest(task: &Task) -> TaskResult<Loaded> {
    let Some(entry) = entries::all().into_iter().find(Entry::has_content) else {
        return Ok(Loaded::example());
    };
    let is_unfinished = entry.unfinished;
    let mut loaded = load_entry(entry, task).await?;
    // The user may have closed the tab to get rid of the simulation.
    if is_unfinished {
        loaded.document = loaded.document.apply(DocumentAction::Cancel)?;
    }
    Ok(loaded.with_notice(Some(t(keys::OPEN_RESTORED))))
}

/// Loads an entry as a new document.
pub async fn load_entry(entry: Entry, task: &Task) -> TaskResult<Loaded> {
    let restored = match &entry.session {
        Some(session) => {
            let mut record = link::read_stored(session)?;
            if let Some(id) = &entry.volume {
                let json = database::get(id).await.map_err(|_| t(keys::OPEN_NOT_STORED))?;
                record.attach(file_list::read(&json, task).await?);
            }
            record.look = entry.look;
            record.restore(task).await?
        }
        None => Restored::new(examples::interrupted_restart()?, entry.look, Vec::new())?,
    };
    let mut loaded = Loaded::restored_with(restored, entry.drafts);
    if loaded.drafts.assignment.is_some() {
        loaded.route = loaded.route.after(Navigation::SetOption(
            View::Cluster,
            "panel",
            Some("assignment".to_owned()),
        ));
    }
    Ok(loaded)
}

/// Stores the files of a large volume. If that fails, the document opens with a notice.
pub async fn save_volume(loaded: &mut Loaded, task: &Task) -> TaskResult<()> {
    if let Some(id) = volume_id(&loaded.document)
        && !database::contains(&id).await
    {
        task.begin(keys::OPEN_STORING);
        let files = file_list::write(&loaded.document.snapshots(), task).await?;
        if database::put(&id, &files).await.is_err() {
            loaded.notice = Some(t(keys::OPEN_STORAGE_FAILED));
        }
    }
    Ok(())
}

/// Stores a document. Returns `false` if storage is full or disabled.
fn save(loaded: &Loaded) -> bool {
    let Loaded { document, route, drafts, .. } = loaded;
    let volume = volume_id(document);
    let files = if volume.is_some() { VolumeFiles::Separate } else { VolumeFiles::Included };
    let record = record::write(document, &document.snapshots(), &Route::default(), files);
    let entry = Entry {
        title: document.title(),
        session: link::write_stored(&record),
        look: record::look(route),
        unedited: !document.can_undo()
            && !document.can_redo()
            && document.branches().is_empty()
            && !document.is_real_cluster(),
        unfinished: document.stopped().is_some() || document.progress().is_some_and(|ms| ms > 0),
        volume,
        drafts: drafts.clone(),
        ..Entry::default()
    };
    entry.session.is_some() && entries::write(&loaded.key, entry)
}

/// The IndexedDB key of the document's volumes, if one is too large for its record.
fn volume_id(document: &Document) -> Option<String> {
    document
        .volumes()
        .find(|volume| volume.bytes > INLINE_BYTES_MAX || volume.files.len() > INLINE_FILES_MAX)?;
    let ids = document.volumes().map(|volume| format!("{:016x}", volume.fingerprint));
    Some(Vec::from_iter(ids).join("-"))
}

const INLINE_BYTES_MAX: usize = 200_000;
const INLINE_FILES_MAX: usize = 1_000;
