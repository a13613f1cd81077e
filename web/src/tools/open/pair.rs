//! Two copies of a cluster that are opened together, or one after the other.

use orrery_input::detect::is_archive_name;
use orrery_input::policy::is_at_top;

use super::input::Input;
use crate::app::Open;
use crate::app::messages::{keys, t};
use crate::app::notice::not_read;
use crate::app::progress::{Task, TaskError, TaskResult};
use crate::app::storage::{Loaded, autosave};
use crate::platform::files::Item;
use crate::tools::evidence::copy::OpenedCopy;
use crate::tools::evidence::volume::OpenedVolume;

/// More items than this are not searched for a pair, because each would be read twice.
const ITEMS_MAX: usize = 5;

/// `None` unless the items are two snapshots, one archive or folder, or a scenario, and at most a few stray files.
pub async fn open(items: &[Item], task: &Task) -> TaskResult<Option<Loaded>> {
    let is_part = |item: &Item| item.path().contains('/') || is_at_top(&item.path(), false);
    if !(2..=ITEMS_MAX).contains(&items.len()) || items.iter().any(is_part) {
        return Ok(None);
    }
    let (mut snapshots, mut strays, mut errors) = (Vec::new(), Vec::new(), Vec::new());
    let (mut scenarios, mut is_packed) = (Vec::new(), false);
    for item in items {
        let is_whole = item.is_folder() || is_archive_name(&item.path());
        match read_whole(item, is_whole, task).await {
            Ok(Whole::Snapshot(snapshot)) => {
                snapshots.push(snapshot);
                is_packed |= is_whole;
            }
            Ok(other) => {
                if let Whole::Scenario(text) = other {
                    scenarios.push((item.path(), text));
                }
                strays.push(item.path());
            }
            Err(error) => errors.push(error),
        }
    }
    task.check()?;
    match (&*snapshots, errors.pop()) {
        ([one, other], None) if !one.before(other)?.is_one_set() => Ok(Some(
            Loaded::new(ordered(one.clone(), other.clone())?).with_notice(not_read(&strays)),
        )),
        ([one], None) if is_packed => {
            Ok(Some(Loaded::new(one.clone().open(None)?).with_notice(not_read(&strays))))
        }
        ([], None) if let [(path, text)] = &*scenarios => {
            strays.retain(|stray| stray != path);
            Ok(Some(crate::app::open::scenario(text, task).await?.with_notice(not_read(&strays))))
        }
        ([_], Some(error)) if errors.is_empty() => Err(error),
        _ => Ok(None),
    }
}

/// Compares the items with the open copy, or with the first of two.
pub async fn add(items: Vec<Item>, task: &Task) -> TaskResult<Open> {
    let document = autosave::current().ok_or(TaskError::Cancelled)?.document;
    let open = document.before().cloned().or(document.copy());
    ordered(open.ok_or(TaskError::Cancelled)?, read(items, task).await?)
}

pub fn ordered(one: OpenedCopy, other: OpenedCopy) -> TaskResult<Open> {
    Ok(match one.before(&other)?.seems_reversed() {
        true => one.open(Some(other))?,
        false => other.open(Some(one))?,
    })
}

async fn read(items: Vec<Item>, task: &Task) -> TaskResult<OpenedCopy> {
    snapshot(Input::of_items(items, task).await?, task).await
}

async fn snapshot(input: Input, task: &Task) -> TaskResult<OpenedCopy> {
    match input {
        Input::Volume { name, files } => {
            OpenedVolume::read(name, files, task).await.map(OpenedCopy::Volume)
        }
        Input::Tables(opened) => Ok(OpenedCopy::Tables(opened)),
        Input::Scenario(_) => Err(t(keys::OPEN_NOT_A_VOLUME).into()),
    }
}

/// What one item is by itself.
enum Whole {
    /// Tables, a volume or a backup of its offsets.
    Snapshot(OpenedCopy),
    Scenario(String),
    Other,
}

/// Of the files that cannot be read, only an archive is an error.
async fn read_whole(item: &Item, is_packed: bool, task: &Task) -> TaskResult<Whole> {
    let read = match Input::of_items(vec![item.clone()], task).await {
        Ok(Input::Scenario(text)) => return Ok(Whole::Scenario(text)),
        Ok(input) => snapshot(input, task).await,
        Err(error) => Err(error),
    };
    match read {
        Ok(OpenedCopy::Volume(opened))
            if opened.volume.assignment.is_none()
                && !(is_packed && opened.volume.is_offsets_only()) =>
        {
            Ok(Whole::Other)
        }
        Err(TaskError::Failed(_)) if !is_archive_name(&item.path()) => Ok(Whole::Other),
        other => other.map(Whole::Snapshot),
    }
}
