//! Volumes that were added to a comparison. Each is stored as a document under Recent.

use std::cell::RefCell;
use std::collections::BTreeMap;

use super::{DocumentKey, Loaded, entries};
use crate::app::document::Document;
use crate::app::messages::{keys, t};
use crate::app::progress::{Task, TaskResult};
use crate::app::route::{Route, View};
use crate::app::volume::OpenedVolume;
use crate::app::{Open, notice};
use crate::widgets::same::Same;

thread_local! {
    /// The snapshots of the latest comparison, by id.
    static IN_MEMORY: RefCell<BTreeMap<String, Same<OpenedVolume>>> = RefCell::default();
}

/// Stores a volume and returns its id. If storage fails, the id works until the page reloads.
pub async fn save(volume: Same<OpenedVolume>, task: &Task) -> TaskResult<String> {
    let mut loaded = Loaded::new(Open {
        document: Document::of_volume(volume.clone())?,
        route: Route::of(View::Diagnose),
    });
    super::save_volume(&mut loaded, task).await?;
    if loaded.notice.is_some() || !super::save(&loaded) {
        notice::error(t(keys::OPEN_STORAGE_FAILED));
    }
    let id = loaded.key.0.to_string();
    IN_MEMORY.with_borrow_mut(|volumes| volumes.insert(id.clone(), volume));
    Ok(id)
}

/// The volume of each id, or `None` if this browser does not have it.
pub async fn load(ids: &[String], task: &Task) -> TaskResult<Vec<Option<Same<OpenedVolume>>>> {
    let mut found = BTreeMap::new();
    for id in ids {
        let volume = match IN_MEMORY.with_borrow(|volumes| volumes.get(id).cloned()) {
            None => load_stored(id, task).await?,
            in_memory => in_memory,
        };
        found.extend(volume.map(|volume| (id.clone(), volume)));
    }
    task.check()?;
    let volumes = ids.iter().map(|id| found.get(id).cloned()).collect();
    IN_MEMORY.set(found);
    Ok(volumes)
}

async fn load_stored(id: &str, task: &Task) -> TaskResult<Option<Same<OpenedVolume>>> {
    // Another tab has no pointer to the entry, but the slot ends with the key and a page id.
    let by_slot = || {
        entries::all()
            .into_iter()
            .find(|entry| entry.slot.rsplit('.').nth(1) == Some(id))
    };
    let Some(entry) = entries::find(&DocumentKey(id.into())).or_else(by_slot) else {
        return Ok(None);
    };
    let loaded = super::load_entry(entry, task).await?;
    Ok(loaded.document.volume().cloned())
}
