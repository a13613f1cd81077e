//! The entries in `localStorage`.
//!
//! Each page load writes to slots of its own, so two tabs never overwrite each other.
//! `sessionStorage` maps a document to its latest slot in this tab.
//!
//! Documents with unapplied text are evicted last. An unedited document never evicts one with edits,
//! a volume or unapplied text.

use std::cmp::Reverse;

use js_sys::{Date, Math};
use orrery_model::base::sort::Sort;
use serde::{Deserialize, Serialize};
use web_sys::Storage;

use super::DocumentKey;
use crate::app::drafts::Drafts;
use crate::app::messages::{keys, say};
use crate::app::notice;
use crate::app::record::Fields;
use crate::platform::{browser, database};

/// A stored document.
#[derive(Clone, Default, Serialize, Deserialize)]
pub struct Entry {
    /// Its key in `localStorage`.
    #[serde(skip)]
    pub(super) slot: String,
    pub title: String,
    /// When it was written, in Unix milliseconds.
    #[serde(default)]
    pub saved: u64,
    /// The packed record. Older pages omit it for their unchanged example.
    pub(super) session: Option<String>,
    pub(super) look: Fields,
    /// The IndexedDB key of its volume's files.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(super) volume: Option<String>,
    /// Whether it has neither edits nor a volume.
    #[serde(default)]
    pub(super) unedited: bool,
    /// Whether its simulation had started but not finished.
    #[serde(default)]
    pub(super) unfinished: bool,
    #[serde(flatten)]
    pub(super) drafts: Drafts,
}

impl Entry {
    pub(super) fn has_content(&self) -> bool {
        self.session.is_some() || self.has_draft() || self.look.contains_key("story")
    }

    fn has_draft(&self) -> bool {
        self.drafts != Drafts::default()
    }

    fn has_work(&self) -> bool {
        self.has_draft() || (!self.unedited && self.has_content())
    }

    fn is_copy_of(&self, other: &Self) -> bool {
        // In older entries, `look` can hold a second cluster.
        let [story, other_story] =
            [self, other].map(|entry| entry.look.get("story").map(|json| json.get()));
        (&self.session, &self.volume, &self.drafts, story)
            == (&other.session, &other.volume, &other.drafts, other_story)
    }
}

thread_local! {
    static PAGE_ID: String = unique_id();
}

pub fn unique_id() -> String {
    format!("{:x}-{:x}", Date::now() as u64, (Math::random() * 1e9) as u64)
}

/// All entries, newest first.
pub fn all() -> Vec<Entry> {
    let slots = browser::local_storage().map(|storage| keys(&storage, SLOT_PREFIX));
    let mut entries: Vec<Entry> = slots.into_iter().flatten().filter_map(read).collect();
    entries.order_by_key(|entry| Reverse(entry.saved));
    entries
}

/// The slots of the entries that are not copies of an earlier one.
pub fn distinct_slots<'a>(entries: impl Iterator<Item = &'a Entry>) -> Vec<String> {
    let mut distinct: Vec<&Entry> = Vec::new();
    for entry in entries {
        if !distinct.iter().any(|earlier| entry.is_copy_of(earlier)) {
            distinct.push(entry);
        }
    }
    distinct.iter().map(|entry| entry.slot.clone()).collect()
}

/// The slot to which this tab last wrote the document.
pub fn slot_of(key: &DocumentKey) -> Option<String> {
    session_storage()?.get_item(&format!("{POINTER_PREFIX}{}", key.0)).ok()?
}

pub fn find(key: &DocumentKey) -> Option<Entry> {
    read(slot_of(key)?)
}

/// Writes an entry, evicting others if necessary. Returns `false` if it does not fit.
pub fn write(key: &DocumentKey, mut entry: Entry) -> bool {
    entry.saved = Date::now() as u64;
    entry.slot = writable_slot(key);
    let text = serde_json::to_string(&entry).ok().filter(|text| text.len() <= ENTRY_BYTES_MAX);
    let (Some(storage), Some(text)) = (browser::local_storage(), text) else {
        return false;
    };
    let mut others = all();
    others.retain(|other| other.slot != entry.slot);
    // Another tab still needs its copy, so only this tab's copies go while there is room.
    let own: Vec<String> = pointers().into_iter().map(|(_, slot)| slot).collect();
    let is_replaced = |other: &Entry| other.is_copy_of(&entry) && own.contains(&other.slot);
    let originals = distinct_slots([&entry].into_iter().chain(&others));
    // The last is evicted first.
    others.order_by_cached_key(|other| {
        (is_replaced(other), !originals.contains(&other.slot), !other.has_draft(), other.unedited)
    });
    let is_loss = |other: &Entry| other.has_work() && originals.contains(&other.slot);
    let total = others.len();
    others.retain(|other| entry.has_work() || !is_loss(other));
    let mut evicted = Vec::new();
    while (total - evicted.len() >= ENTRIES_MAX && !others.is_empty())
        || others.last().is_some_and(is_replaced)
        || storage.set_item(&entry.slot, &text).is_err()
    {
        let Some(other) = others.pop() else {
            put_back(&evicted);
            return false;
        };
        let _ = storage.remove_item(&other.slot);
        evicted.push(other);
    }
    update_pointers(key, &entry, &evicted);
    evicted.iter().for_each(remove);
    let lost: Vec<_> =
        evicted.iter().filter(|old| is_loss(old)).map(|old| old.title.as_str()).collect();
    if !lost.is_empty() {
        notice::info(say(keys::OPEN_EVICTED).name("titles", &lost.join(", ")).text());
    }
    true
}

/// A slot of this page load. Equal documents share a slot, which neither may overwrite.
fn writable_slot(key: &DocumentKey) -> String {
    let base = PAGE_ID.with(|page| format!("{SLOT_PREFIX}{}.{page}", key.0));
    let slot = slot_of(key).filter(|slot| slot.starts_with(&base)).unwrap_or_else(|| base.clone());
    let own = format!("{POINTER_PREFIX}{}", key.0);
    match pointers().iter().any(|(pointer, target)| *pointer != own && *target == slot) {
        true => format!("{base}-{}", unique_id()),
        false => slot,
    }
}

/// Deletes an entry, and its volume unless another entry uses it.
pub fn remove(entry: &Entry) {
    if let Some(storage) = browser::local_storage() {
        let _ = storage.remove_item(&entry.slot);
    }
    if let Some(id) = entry.volume.clone()
        && all().iter().all(|other| other.volume != entry.volume)
    {
        wasm_bindgen_futures::spawn_local(async move { drop(database::delete(&id).await) });
    }
}

/// Restores entries whose eviction did not free enough room.
fn put_back(evicted: &[Entry]) {
    for entry in evicted {
        if let Ok(text) = serde_json::to_string(entry) {
            browser::store(&entry.slot, &text);
        }
    }
}

/// Points the document, and those whose entries were copies of it, at the new entry.
fn update_pointers(key: &DocumentKey, entry: &Entry, evicted: &[Entry]) {
    let Some(tab) = session_storage() else { return };
    let _ = tab.set_item(&format!("{POINTER_PREFIX}{}", key.0), &entry.slot);
    for (pointer, slot) in pointers() {
        let _ = match evicted.iter().find(|old| old.slot == slot) {
            Some(old) if old.is_copy_of(entry) => tab.set_item(&pointer, &entry.slot),
            Some(_) => tab.remove_item(&pointer),
            None => continue,
        };
    }
}

/// This tab's pointers, each with its slot.
fn pointers() -> Vec<(String, String)> {
    let Some(tab) = session_storage() else {
        return Vec::new();
    };
    let pointers = keys(&tab, POINTER_PREFIX).into_iter();
    pointers
        .filter_map(|pointer| tab.get_item(&pointer).ok()?.map(|slot| (pointer, slot)))
        .collect()
}

fn read(slot: String) -> Option<Entry> {
    let entry = serde_json::from_str(&browser::stored(&slot)?).ok()?;
    Some(Entry { slot, ..entry })
}

fn keys(storage: &Storage, prefix: &str) -> Vec<String> {
    let keys =
        (0..storage.length().unwrap_or_default()).filter_map(|index| storage.key(index).ok()?);
    keys.filter(|key| key.starts_with(prefix)).collect()
}

fn session_storage() -> Option<Storage> {
    gloo::utils::window().session_storage().ok()?
}

const SLOT_PREFIX: &str = "orrery.session.";
const POINTER_PREFIX: &str = "orrery.slot.";
const ENTRIES_MAX: usize = 16;
/// Keeps one entry from evicting all others.
const ENTRY_BYTES_MAX: usize = 2_000_000;
