//! Opening a document. Only one opens at a time, and the current one stays until it has succeeded.

mod folder;
pub mod handover;
pub mod input;
mod logs;
mod pair;
pub mod stored;

use std::cell::RefCell;
use std::rc::Rc;

use orrery_analysis::volume::File;
use orrery_model::protocol::version::Version;
use yew::Callback;

use self::input::Input;
use crate::app::copy::OpenedCopy;
use crate::app::document::{Document, DocumentAction};
use crate::app::messages::{keys, say, tell};
use crate::app::progress::{self, Task, TaskError, TaskResult};
use crate::app::route::View;
use crate::app::storage::{self, Loaded, autosave};
use crate::app::tables::{self, OpenedTables};
use crate::app::volume::OpenedVolume;
use crate::app::{Open, link, notice};
use crate::platform::files::Item;
use crate::widgets::same::Same;

/// Loads documents and passes them to the reducer.
#[derive(Clone, PartialEq)]
pub struct Opener(pub Callback<Loaded>);

thread_local! {
    static OPENING: RefCell<Option<Rc<Task>>> = const { RefCell::new(None) };
}

impl Opener {
    /// Runs `load` and shows its document. Cancels the previous load.
    pub fn load(&self, load: impl AsyncFnOnce(&Task) -> TaskResult<Loaded> + 'static) {
        let show = self.0.clone();
        let task = progress::spawn(async move |task| {
            let loaded = load(task).await?;
            show.emit(activate(loaded, task).await?);
            Ok(())
        });
        if let Some(previous) = OPENING.replace(Some(task)) {
            previous.cancel();
        }
    }

    /// Opens a case that a view offers, and says so if the user's design stays behind.
    pub fn open(&self, open: Open) {
        let design = open.document.timed_design();
        let before = autosave::current().map(|current| current.document.timed_design());
        let mut loaded = Loaded::new(open);
        if before.is_some_and(|own| !own.is_kaas() && own != design) {
            let notice = say(keys::OPEN_OTHER_DESIGN).arg("design", tell(&design.title()));
            loaded.notice = Some(notice.text());
        }
        self.load(async |_| Ok(loaded));
    }

    /// Opens picked, dropped or pasted files.
    pub fn open_items(&self, items: Vec<Item>) {
        self.load(async |task| load_items(items, task).await);
    }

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

    /// Opens a pasted link, or the pasted content of a file.
    pub fn open_text(&self, text: String) {
        self.load(async move |task| match text.trim().split_once('#') {
            Some((page, fragment)) if !page.contains(['{', '\n']) && link::is_link(fragment) => {
                Ok(Loaded::restored(link::read(fragment)?.restore(task).await?))
            }
            _ if logs::accepts(&text) => Ok(logs::read_text(&text, task).await?.show()),
            _ => match Input::of_bytes(text.as_bytes(), None, task).await? {
                Input::Tables(pasted) => paste_tables(pasted, &text),
                input => load_input(input, task).await,
            },
        });
    }
}

/// Stores a loaded document and shows its notice, just before it is rendered.
pub async fn activate(loaded: Loaded, task: &Task) -> TaskResult<Loaded> {
    let mut loaded = stored::redirect(loaded, task).await?;
    storage::save_volume(&mut loaded, task).await?;
    task.check()?;
    loaded.notice.take().map_or_else(notice::clear, notice::info);
    autosave::switch_to(&loaded);
    Ok(loaded)
}

/// Analyses files and makes them a document, shown in the Diagnose view.
pub async fn volume(name: String, files: Vec<File>, task: &Task) -> TaskResult<Open> {
    let open = OpenedCopy::Volume(OpenedVolume::read(name, files, task).await?).open(None)?;
    task.pause().await?;
    Ok(open)
}

/// Finishes what the document has left to compute.
pub async fn computed(mut document: Document, task: &Task) -> TaskResult<Document> {
    while document.progress().is_some() {
        task.pause().await?;
        document = document.apply(DocumentAction::Continue)?;
    }
    match document.stopped() {
        Some(stopped) => Err(stopped.reason.into()),
        None => Ok(document),
    }
}

/// Diagnoses logs, compares two copies, and opens anything else as a document.
async fn load_items(items: Vec<Item>, task: &Task) -> TaskResult<Loaded> {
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
        Input::Volume { name, files } => Loaded::new(volume(name, files, task).await?),
    })
}

/// Opens the text of a scenario file.
pub async fn scenario(text: &str, task: &Task) -> TaskResult<Loaded> {
    // Only a lab's recording is larger.
    if text.len() > orrery_scenario::FILE_MAX {
        task.show().await?;
    }
    let document = Document::of_text(text)?;
    let notice = orrery_scenario::snapshot_of(text)
        .map(|folder| say(keys::OPEN_SNAPSHOT_OMITTED).name("folder", &folder).text());
    let mut open = Open::new(document);
    open.route.step = (!open.document.walkthrough().is_empty()).then_some(1);
    Ok(Loaded::new(open).with_notice(notice))
}
