//! Opening a document. Only one opens at a time, and the current one stays until it has succeeded.

pub mod handover;
pub mod stored;

use std::cell::RefCell;
use std::rc::Rc;

use yew::Callback;

use crate::app::document::{Document, DocumentAction};
use crate::app::messages::{keys, say, tell};
use crate::app::progress::{self, Task, TaskResult};
use crate::app::storage::{self, Loaded, autosave};
use crate::app::{Open, link, notice};
use crate::platform::files::Item;
use crate::tools::{load_items, load_text};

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

    /// Opens a pasted link, or the pasted content of a file.
    pub fn open_text(&self, text: String) {
        self.load(async move |task| match text.trim().split_once('#') {
            Some((page, fragment)) if !page.contains(['{', '\n']) && link::is_link(fragment) => {
                Ok(Loaded::restored(link::read(fragment)?.restore(task).await?))
            }
            _ => load_text(&text, task).await,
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
