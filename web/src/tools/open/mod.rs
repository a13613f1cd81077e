//! Finds out what picked files or pasted text are, and opens them.

mod folder;
pub mod input;
mod logs;
mod pair;

use orrery_analysis::volume::File;
use orrery_model::protocol::version::Version;

use self::input::Input;
use crate::app::messages::{keys, say};
use crate::app::open::{Opener, scenario};
use crate::app::progress::{Task, TaskError, TaskResult};
use crate::app::route::View;
use crate::app::storage::{Loaded, autosave};
use crate::app::{Open, notice};
use crate::platform::files::Item;
use crate::tools::evidence::copy::OpenedCopy;
use crate::tools::evidence::tables;
use crate::tools::evidence::tables::OpenedTables;
use crate::tools::evidence::volume::OpenedVolume;
use crate::widgets::same::Same;

impl Opener {
    /// Diagnoses picked files of any kind together with the logs that are on screen.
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
        return Ok(loaded);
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
            let loaded = load_input(input, task).await?;
            let notice = loaded.notice.clone().or(notice);
            Ok(loaded.with_notice(notice))
        }
    }
}

/// Diagnoses pasted logs, and opens anything else as a document.
pub async fn load_text(text: &str, task: &Task) -> TaskResult<Loaded> {
    if logs::accepts(text) {
        return Ok(logs::read_text(text, task).await?.show());
    }
    match Input::of_bytes(text.as_bytes(), None, task).await? {
        Input::Tables(pasted) => paste_tables(pasted, text),
        input => load_input(input, task).await,
    }
}

/// Pasted tables complete those on screen, unless both describe the same groups or partitions.
fn paste_tables(pasted: Same<OpenedTables>, text: &str) -> TaskResult<Loaded> {
    let shown = autosave::current().filter(|current| {
        current.route.view == View::Diagnose && current.document.before().is_none()
    });
    let Some(shown) = shown.and_then(|current| current.document.tables().cloned()) else {
        return Ok(Loaded::new(tables::open(pasted)?));
    };
    let [old, new] = [&shown, &pasted].map(|one| OpenedCopy::Tables(one.clone()));
    let (open, notice) = match old.before(&new)?.is_one_set() {
        true => (shown.with_text(text)?, keys::OPEN_TABLES_ADDED),
        false => (tables::open(pasted)?, keys::OPEN_TABLES_REPLACED),
    };
    Ok(Loaded::new(open).with_notice(Some(say(notice).name("name", &old.label()).text())))
}

async fn load_input(input: Input, task: &Task) -> TaskResult<Loaded> {
    Ok(match input {
        Input::Scenario(text) => scenario(&text, task).await?,
        Input::Tables(opened) => Loaded::new(tables::open(opened)?),
        Input::Volume { name, files } => Loaded::new(open_volume(name, files, task).await?),
    })
}
