//! Finds out what picked files or pasted text are, and opens them.

mod folder;
pub mod input;
mod logs;
mod pair;

use crate::app::route::View;
use crate::app::storage::autosave;
use crate::tools::evidence::logs::{Logs, shown_snapshots};
use orrery_analysis::volume::File;
use orrery_model::protocol::version::Version;

use self::input::Input;
use crate::app::messages::{keys, say};
use crate::app::open::{Opener, scenario};
use crate::app::progress::{Task, TaskError, TaskResult};
use crate::app::storage::Loaded;
use crate::app::{Open, notice};
use crate::platform::files::Item;
use crate::tools::evidence::copy::OpenedCopy;
use crate::tools::evidence::tables;
use crate::tools::evidence::tables::OpenedTables;
use crate::tools::evidence::volume::OpenedVolume;
use crate::widgets::same::Same;

impl Opener {
    /// Diagnoses picked files of any kind together with the evidence that is on screen.
    pub fn add_to_logs(&self, items: Vec<Item>) {
        self.load(async move |task| {
            Ok(logs::Selection::of(&items, task).await?.read(task).await?.show())
        });
    }

    /// Like [`Self::add_to_logs`], for pasted text.
    pub fn add_text_to_logs(&self, text: String) {
        self.load(async move |task| Ok(logs::read_text(&text, task).await?.show()));
    }

    /// Compares picked files with the open copy.
    pub fn compare_items(&self, items: Vec<Item>) {
        self.load(async |task| pair::add(items, task).await.map(Loaded::new));
    }

    pub fn compare(&self, one: OpenedCopy, other: OpenedCopy) {
        self.load(async |_| pair::ordered(one, other).map(Loaded::new));
    }

    /// Opens a volume again as one of this release of kaas. That can change the ids of its groups.
    pub fn open_in_version(&self, volume: Same<OpenedVolume>, version: Option<Version>) {
        self.load(async move |task| {
            let volume = volume.in_version(version, task).await?;
            Ok(Loaded::new(OpenedCopy::Volume(volume).open(None)?))
        });
    }
}

/// Analyses files and makes them a document, shown in the Diagnose view.
pub async fn open_volume(name: String, files: Vec<File>, task: &Task) -> TaskResult<Open> {
    let open = OpenedCopy::Volume(OpenedVolume::read(name, files, task).await?).open(None)?;
    task.pause().await?;
    Ok(open)
}

/// Diagnoses logs, compares two copies, and opens anything else as a document.
pub async fn load_items(items: Vec<Item>, task: &Task) -> TaskResult<Loaded> {
    let selection = logs::Selection::of(&items, task).await?;
    if selection.has_logs().await? {
        let logs = selection.read(task).await?;
        if logs.is_recognized() || !selection.has_volume() {
            return Ok(logs.show());
        }
    }
    if let Some(loaded) = pair::open(&items, task).await? {
        return Ok(in_place_of_shown(loaded));
    }
    match Input::of_items(items.clone(), task).await {
        // An archive or a UTF-16 file shows that it holds logs only when it is decoded.
        Err(TaskError::Failed(reason)) if !selection.has_volume() => {
            match selection.read(task).await {
                Ok(logs) if logs.is_recognized() => Ok(logs.show()),
                _ => Err(reason.into()),
            }
        }
        input => {
            let input = input?;
            let notice = notice::not_read(&input.unused(&items));
            Ok(load_input(input, task).await?.with_notice(notice))
        }
    }
}

/// Diagnoses pasted logs, and opens anything else as a document.
pub async fn load_text(text: &str, task: &Task) -> TaskResult<Loaded> {
    if logs::accepts(text) {
        return Ok(logs::read_text(text, task).await?.show());
    }
    load_input(Input::of_bytes(text.as_bytes(), None, task).await?, task).await
}

async fn load_input(input: Input, task: &Task) -> TaskResult<Loaded> {
    Ok(in_place_of_shown(match input {
        Input::Scenario(text) => return scenario(&text, task).await,
        Input::Tables(opened) => with_shown_tables(opened)?,
        Input::Volume { name, files } => Loaded::new(open_volume(name, files, task).await?),
    }))
}

/// Tables complete those on screen, unless both describe the same groups or partitions.
fn with_shown_tables(added: Same<OpenedTables>) -> TaskResult<Loaded> {
    let is_diagnosing =
        autosave::current().is_some_and(|current| current.route.view == View::Diagnose);
    // What `copy` has taken is a whole snapshot.
    if is_diagnosing
        && added.extras.time.is_none()
        && let [old @ OpenedCopy::Tables(shown)] = &*shown_snapshots()
        && old.before(&OpenedCopy::Tables(added.clone()))?.is_one_set()
        && shown.tables.files != added.tables.files
    {
        let notice = say(keys::OPEN_TABLES_ADDED).name("name", &old.label()).text();
        return Ok(Loaded::new(shown.with_files(&added.tables.files)?).with_notice(Some(notice)));
    }
    Ok(Loaded::new(tables::open(added)?))
}

/// A snapshot joins the open logs. If it replaces another snapshot, a notice says so.
fn in_place_of_shown(loaded: Loaded) -> Loaded {
    let new =
        Vec::from_iter(loaded.document.before().cloned().into_iter().chain(loaded.document.copy()));
    let is_replaced =
        |old: &OpenedCopy| !new.is_empty() && !new.iter().any(|new| old.is_part_of(new));
    let replaced = shown_snapshots().into_iter().rfind(is_replaced);
    Logs::beside(loaded.with_notice(
        replaced.map(|old| say(keys::OPEN_REPLACED).name("name", &old.label()).text()),
    ))
}
