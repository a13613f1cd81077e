//! Opening a volume: what the browser hands over, and what comes of it.

use std::collections::{BTreeMap, BTreeSet};
use std::pin::pin;
use std::rc::Rc;
use std::sync::Arc;
use std::task::{Context, Poll, Waker};

use js_sys::{Function, Promise, Reflect};
use orrery::analysis::comparison::Side;
use orrery::kaas::movement::Move;
use orrery::kaas::offsets::Fence;
use orrery::volume::report::{Analysis, LazyReport, Report};
use orrery::volume::{
    Content, File, GroupFile, Reader, Severity, Volume, may_open, next_recompute,
};
use wasm_bindgen::{JsCast, JsValue};
use wasm_bindgen_futures::JsFuture;
use web_sys::{ClipboardEvent, DataTransferItemList, FileSystemEntry, HtmlInputElement, Response};
use yew::UseReducerDispatcher;

use crate::app::link;
use crate::app::messages::{keys, say, t};
use crate::app::model::Model;
use crate::app::state::{Action, State};
use crate::platform::browser;
use crate::platform::reading::{self, Progress};

/// A volume with what is wrong in it.
#[derive(Clone, Debug)]
pub struct Opened {
    /// Name of the folder.
    pub name: String,
    /// What was read.
    pub files: Vec<File>,
    /// Bytes of all texts.
    pub bytes: u64,
    /// What the core says about it.
    pub report: Report,
    /// What else is known about each group of the report, in its order.
    pub groups: Vec<Aside>,
    /// What the next recompute moves.
    pub next: Vec<Move>,
    /// Paths that were not opened because of their names.
    pub skipped: Vec<String>,
    /// Groups of which a directory stands where the offsets file should: a cluster starts without them.
    pub directories: Vec<String>,
    /// The volume as one side of a comparison.
    pub side: Side,
    /// Where `__cluster` stands among the files.
    pub root: String,
}

/// What the table of groups shows beside the report.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Aside {
    /// Stamp of its offsets file, if it has one.
    pub fence: Option<Fence>,
    /// The worst finding about it.
    pub worst: Option<(Severity, &'static str)>,
    /// How many findings are about it.
    pub findings: u32,
}

impl Opened {
    /// Analyses a few files at once.
    pub fn new(name: String, files: Vec<File>, skipped: Vec<String>) -> Self {
        let whole = pin!(Self::read(name, files, skipped, None));
        match whole.poll(&mut Context::from_waker(Waker::noop())) {
            Poll::Ready(Some(opened)) => opened,
            _ => unreachable!("nobody rests or gives up"),
        }
    }

    /// Analyses files, and rests in between. `None`: given up.
    pub async fn read(
        name: String,
        files: Vec<File>,
        skipped: Vec<String>,
        progress: Option<&Progress>,
    ) -> Option<Self> {
        let (mut volume, analyzed) = analysed(&files, progress).await?;
        let (mut groups, mut asides, mut next) = (Vec::new(), Vec::new(), Vec::new());
        let mut ids = BTreeSet::new();
        while groups.len() < analyzed.len() {
            let piece = groups.len()..analyzed.len().min(groups.len() + PIECE);
            next.extend(next_recompute(&volume, &analyzed, piece.clone()));
            let reports: Vec<_> = analyzed.groups(&volume, piece.clone()).collect();
            let noted = analyzed.noted.get(piece).unwrap_or_default();
            asides.extend(reports.iter().zip(noted).map(|(group, noted)| Aside {
                fence: fence(&volume, &group.group_id),
                worst: noted.iter().map(|kind| (kind.severity, kind.code())).min(),
                findings: noted.len() as u32,
            }));
            ids.extend(reports.iter().map(|group| Arc::from(&*group.group_id)));
            groups.extend(reports);
            rest(progress, groups.len(), analyzed.len()).await?;
        }
        let mut directories = Vec::new();
        // To give back the memory of a hundred thousand groups takes long too.
        while let Some(start) = volume.groups.len().checked_sub(1) {
            let files = volume.groups.split_off(start.saturating_sub(PIECE));
            let is_directory = |file: &GroupFile| matches!(file.content, Content::Directory);
            let found = files.into_iter().filter(is_directory);
            directories.splice(0..0, found.map(|file| file.group_id));
            rest(progress, groups.len(), analyzed.len()).await?;
        }
        let texts = files.iter().filter_map(|file| file.text.as_ref());
        Some(Self {
            name,
            bytes: texts.map(|text| text.len() as u64).sum(),
            files,
            report: Report {
                groups,
                ..analyzed.report
            },
            groups: asides,
            next,
            side: Side {
                view: analyzed.view,
                groups: ids,
            },
            skipped,
            directories,
            root: volume.root,
        })
    }

    /// Texts below `__cluster`, as a cluster starts from them. They end up in links and copies.
    pub fn texts(&self) -> BTreeMap<String, String> {
        let known = |file: &File| {
            let path = self.inside(&file.path).filter(|path| may_open(path))?;
            Some((path.to_owned(), file.text.clone()?))
        };
        self.files.iter().filter_map(known).collect()
    }

    /// Why a part of it may be missing, where nobody can say which.
    pub fn gap(&self) -> Option<String> {
        let whole = self.files.iter().find(|file| file.path == ".")?;
        Some(
            [&self.name, whole.problem.as_ref()?]
                .map(String::as_str)
                .join(": "),
        )
    }

    /// The text of a file by its path below `__cluster`.
    pub fn text(&self, path: &str) -> Option<&str> {
        let mut files = self.files.iter().rev();
        let file = files.find(|file| self.inside(&file.path) == Some(path))?;
        file.text.as_deref()
    }

    fn inside<'a>(&self, path: &'a str) -> Option<&'a str> {
        let path = path.trim_start_matches("./");
        match self.root.as_str() {
            "" => Some(path),
            root => path.strip_prefix(root)?.strip_prefix('/'),
        }
    }
}

/// Reads and analyses files, and rests in between. `None`: given up.
pub async fn analysed(files: &[File], progress: Option<&Progress>) -> Option<(Volume, LazyReport)> {
    let mut reader = Reader::of(files.iter().map(|file| file.path.as_str()));
    for (done, piece) in files.chunks(PIECE).enumerate() {
        piece.iter().for_each(|file| reader.take(file.view()));
        rest(progress, done * PIECE, files.len()).await?;
    }
    while reader.step() {
        rest(progress, files.len(), files.len()).await?;
    }
    let volume = reader.finish();
    rest(progress, files.len(), files.len()).await?;
    let mut analysis = Analysis::new(&volume);
    rest(progress, files.len(), files.len()).await?;
    while analysis.step(&volume) {
        let (done, of) = analysis.progress();
        rest(progress, done, of).await?;
    }
    let analyzed = analysis.finish(&volume);
    Some((volume, analyzed))
}

async fn rest(progress: Option<&Progress>, done: usize, of: usize) -> Option<()> {
    match progress {
        Some(progress) => progress.rest(done, of).await,
        None => Some(()),
    }
}

fn fence(volume: &Volume, group: &str) -> Option<Fence> {
    let file = volume.file_of(group)?.content.loaded()?;
    file.fence.is_set().then_some(file.fence)
}

/// Files or groups that are dealt with before somebody looks at the clock.
const PIECE: usize = 200;

/// Where actions go.
pub type Dispatch = UseReducerDispatcher<State>;

/// What a person gave to the page.
pub enum Source {
    /// Files and directories from a picker, from a drop or from the clipboard.
    Items(Vec<Item>),
    /// Text from the clipboard.
    Text(String),
}

/// Something on the disk.
pub enum Item {
    /// A file, with its path if the browser tells one.
    File(web_sys::File),
    /// A directory that is still to be walked.
    Folder(Folder),
}

/// A directory, as browsers hand one out.
pub enum Folder {
    /// All of them do. On a page from a file Chromium does not open it: there it has a promise of a handle.
    Entry(FileSystemEntry, Option<Promise>),
    /// A `FileSystemDirectoryHandle`, with its path.
    Handle(JsValue, String),
}

/// Reads what a directory picker gave.
pub fn picked(input: &HtmlInputElement, dispatch: &Dispatch) {
    let Some(list) = input.files() else { return };
    let files = (0..list.length()).filter_map(|at| list.get(at));
    let items = files.map(Item::File).collect();
    // The same folder can be picked again after it has changed.
    input.set_value("");
    reading::start(Source::Items(items), dispatch.clone());
}

/// Reads what was dropped: a folder, or single files.
pub fn dropped(items: &DataTransferItemList, dispatch: &Dispatch) {
    let items = items_of(items);
    if !items.is_empty() {
        reading::start(Source::Items(items), dispatch.clone());
    }
}

/// Reads what is pasted outside of a field: files, or the text of one.
pub fn pasted(event: &ClipboardEvent, dispatch: &Dispatch) {
    let Some(data) = event.clipboard_data() else {
        return;
    };
    let items = items_of(&data.items());
    let text = data.get_data("text/plain").unwrap_or_default();
    if !items.is_empty() {
        reading::start(Source::Items(items), dispatch.clone());
    } else if !text.trim().is_empty() {
        reading::start(Source::Text(text), dispatch.clone());
    }
}

/// Items must be taken before the handler returns; afterwards the list is empty.
fn items_of(items: &DataTransferItemList) -> Vec<Item> {
    let items = (0..items.length()).filter_map(|at| items.get(at));
    let item = |item: web_sys::DataTransferItem| {
        let entry = item.webkit_get_as_entry().ok().flatten();
        match entry.filter(FileSystemEntry::is_directory) {
            Some(entry) => {
                let handle = call(&item, "getAsFileSystemHandle").ok();
                let handle = handle.and_then(|handle| handle.dyn_into().ok());
                Some(Item::Folder(Folder::Entry(entry, handle)))
            }
            None => item.get_as_file().ok().flatten().map(Item::File),
        }
    };
    items.filter_map(item).collect()
}

/// Calls a method that not every browser has.
pub fn call(object: &JsValue, method: &str) -> Result<JsValue, JsValue> {
    let method: Function = Reflect::get(object, &JsValue::from_str(method))?.dyn_into()?;
    method.call0(object)
}

/// Plays a scenario to its end: on the stage, or with its consumers in the Run view.
pub fn scenario(text: &str) -> Result<Action, String> {
    let scenario = orrery::scenario::parse(text).map_err(|error| error.to_string())?;
    let action = match Model::is_story(&scenario) {
        true => Action::Story(Rc::from(text), None),
        false => Action::Played(Rc::new(Model::of_story(&scenario)?)),
    };
    Ok(match &scenario.head.snapshot {
        Some(folder) => {
            let notice = say(keys::SNAPSHOT_LEFT_OUT).name("folder", folder);
            Action::Noted(Rc::new(action), notice.text())
        }
        None => action,
    })
}

/// What the address of the page asks for, if it asks for anything.
pub async fn asked() -> Option<Result<Action, String>> {
    if let Some(token) = browser::volume_token() {
        return Some(served(&token).await.map(Action::Opened));
    }
    Some(
        link::read(&browser::link()?)
            .map(Rc::new)
            .map(Action::Linked),
    )
}

/// What the page itself has in it.
pub fn given() -> Option<Result<Action, String>> {
    let given = browser::given()?;
    Some(match given.starts_with('[') {
        true => handed_over(&given).map(Action::Opened),
        false => scenario(&given),
    })
}

/// Reads the volume that `kaas-orrery open` and `cargo xtask serve` hand over behind a random token.
async fn served(token: &str) -> Result<Rc<Opened>, String> {
    let gone = || t(keys::SERVED_GONE);
    let url = format!("./volume/{token}");
    let response = JsFuture::from(gloo::utils::window().fetch_with_str(&url)).await;
    let response = response
        .ok()
        .and_then(|response| response.dyn_into::<Response>().ok())
        .filter(Response::ok)
        .ok_or_else(gone)?;
    let text = JsFuture::from(response.text().map_err(|_| gone())?).await;
    let text = text.ok().and_then(|text| text.as_string());
    handed_over(&text.ok_or_else(gone)?)
}

/// Opens a volume given as a JSON array of files.
fn handed_over(json: &str) -> Result<Rc<Opened>, String> {
    let mut files: Vec<File> = serde_json::from_str(json).map_err(|error| {
        say(keys::SERVED_BROKEN)
            .name("reason", &error.to_string())
            .text()
    })?;
    files.retain(|file| file.text.is_none() || may_open(&file.path));
    Ok(Rc::new(Opened::new(
        t(keys::SERVED_NAME),
        files,
        Vec::new(),
    )))
}
