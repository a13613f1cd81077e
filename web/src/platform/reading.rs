//! Reading what a person opened, batch by batch: it says how far it is, and stops when it is told to.

use std::cell::{Cell, RefCell};
use std::rc::Rc;

use gloo::timers::callback::Timeout;
use js_sys::{Array, AsyncIterator, Date, Function, IteratorNext, Promise, Reflect, Uint8Array};
use orrery::cluster::ASSIGNMENT;
use orrery::input::detect::{self, Format};
use orrery::input::policy::{Limits, is_secret, may_open};
use orrery::volume::report::LazyReport;
use orrery::volume::{File, FileKind, NOT_UTF8, Severity};
use wasm_bindgen::prelude::Closure;
use wasm_bindgen::{JsCast, JsValue};
use wasm_bindgen_futures::{JsFuture, spawn_local};
use web_sys::{
    FileReader, FileSystemDirectoryEntry, FileSystemEntry, FileSystemFileEntry, ProgressEvent,
};

use crate::app::messages::{keys, say, t};
use crate::app::open::{self, Dispatch, Folder, Item, Opened, Source, analysed, call};
use crate::app::state::{Action, Reading};
use crate::platform::budget::FolderBudget;
use crate::platform::{archive, browser};
use crate::views::diagnose::sentences;

/// Reads and opens this. Whatever was being read before is given up.
pub fn start(source: Source, dispatch: Dispatch) {
    let progress = Progress::begin(dispatch.clone());
    spawn_local(async move {
        let action = match source {
            Source::Items(items) => of_items(items, &progress).await,
            Source::Text(text) => of_text(text, &progress).await,
        };
        if let (Some(action), Some(())) = (action, progress.goes_on()) {
            dispatch.dispatch(Action::Reading(None));
            dispatch.dispatch(action);
        }
    });
}

/// Gives up what is being read; what was open before stays.
pub fn cancel(dispatch: &Dispatch) {
    TURN.set(TURN.get() + 1);
    dispatch.dispatch(Action::Reading(None));
}

/// `None`: given up.
async fn of_items(items: Vec<Item>, progress: &Progress) -> Option<Action> {
    let mut budget = FolderBudget::new(Limits::DEFAULT);
    let found = walk(items, &mut budget, progress).await?;
    let (found, skipped): (Vec<Found>, Vec<Found>) =
        found.into_iter().partition(|found| !is_secret(&found.path));
    let name = match found.first() {
        Some(first) => first.path.split('/').next().unwrap_or_default().to_owned(),
        None => return Some(Action::failed(t(keys::NOTHING_READ))),
    };
    if let [
        Found {
            path,
            what: What::File(file),
        },
    ] = found.as_slice()
        && detect::is_archive_name(path)
    {
        return archived(file, progress).await;
    }
    let files = read(found, &mut budget, progress).await?;
    if let [file] = files.as_slice()
        && file.kind == FileKind::File
        && !file.path.contains('/')
    {
        let text = file.text.as_deref().unwrap_or_default();
        match Format::of(text) {
            Format::Scenario => return Some(played(text)),
            Format::Unknown if file.path != ASSIGNMENT => {
                let unknown = || say(keys::FILE_UNKNOWN).name("file", &name).text();
                let problem = file.problem.as_ref();
                let told = problem.map_or_else(unknown, |problem| format!("{name}: {problem}"));
                return Some(Action::failed(told));
            }
            _ => {}
        }
    }
    let mut files: Vec<File> = files.into_iter().map(detect::with_volume_path).collect();
    budget.report_truncation(&mut files);
    if !files.iter().any(detect::may_belong_to_volume) {
        return Some(Action::failed(archive::none_in(&name)));
    }
    let skipped = skipped.into_iter().map(|found| found.path).collect();
    opened(name, files, skipped, progress).await
}

async fn opened(
    name: String,
    files: Vec<File>,
    skipped: Vec<String>,
    progress: &Progress,
) -> Option<Action> {
    progress.now.borrow_mut().analysing = true;
    let opened = Opened::read(name, files, skipped, Some(progress)).await?;
    let groups = opened.report.groups.len();
    // To show it takes long enough without what was done before: the browser has its turn in any case.
    progress.rested.set(0.0);
    progress.rest(groups, groups).await?;
    Some(Action::Opened(Rc::new(opened)))
}

async fn archived(file: &web_sys::File, progress: &Progress) -> Option<Action> {
    let name = file.name();
    let bytes = JsFuture::from(file.array_buffer()).await;
    progress.goes_on()?;
    let files = match bytes {
        Ok(bytes) => archive::files(&name, &Uint8Array::new(&bytes).to_vec()),
        Err(error) => Err(reason(&error)),
    };
    match files {
        Ok(files) => opened(name, files, Vec::new(), progress).await,
        Err(text) => Some(Action::failed(text)),
    }
}

async fn of_text(text: String, progress: &Progress) -> Option<Action> {
    let format = Format::of(&text);
    if format == Format::Scenario {
        return Some(played(&text));
    }
    let Some(path) = format.volume_path("pasted.json") else {
        return Some(Action::failed(t(keys::PASTED_UNKNOWN)));
    };
    let file = file(path, Ok(text));
    opened(t(keys::PASTED), vec![file], Vec::new(), progress).await
}

fn played(text: &str) -> Action {
    open::scenario(text).unwrap_or_else(Action::failed)
}

/// Something found on the disk.
struct Found {
    path: String,
    what: What,
}

enum What {
    Folder,
    File(web_sys::File),
    /// A file that kaas does not keep there: only its name is looked at.
    Closed,
    /// The browser found it and does not hand it out, for this reason.
    Refused(String),
}

/// What was given, and everything below it.
async fn walk(
    items: Vec<Item>,
    budget: &mut FolderBudget,
    progress: &Progress,
) -> Option<Vec<Found>> {
    let mut found = Vec::new();
    let mut folders = Vec::new();
    let items = budget.admit_entries(items);
    let of = items.len();
    for item in items {
        progress.rest(found.len(), of).await?;
        match item {
            Item::Folder(folder) => folders.push(folder),
            Item::File(file) => {
                let path = get(&file, "webkitRelativePath").as_string();
                found.push(Found {
                    what: match path.as_deref().is_none_or(reads) {
                        true => What::File(file.clone()),
                        false => What::Closed,
                    },
                    path: path
                        .filter(|path| !path.is_empty())
                        .unwrap_or_else(|| file.name()),
                });
            }
        }
    }
    while let Some(folder) = folders.pop() {
        let path = path_of(&folder);
        let inside = inside(folder).await;
        progress.goes_on()?;
        let what = match &inside {
            Ok(_) => What::Folder,
            Err(error) => What::Refused(reason(error)),
        };
        found.push(Found { path, what });
        let (inner, files) = inside.unwrap_or_default();
        let files = budget.admit_entries(files);
        folders.extend(budget.admit_entries(inner));
        let (paths, files): (Vec<String>, Vec<Promise>) = files.into_iter().unzip();
        let files = settled(files.into_iter()).await;
        progress.goes_on()?;
        found.extend(paths.into_iter().zip(files).map(|(path, file)| Found {
            path,
            what: match file.map(JsCast::dyn_into) {
                Ok(Ok(file)) => What::File(file),
                Ok(Err(_)) => What::Closed,
                Err(error) => What::Refused(reason(&error)),
            },
        }));
        progress.report(0, found.len());
    }
    Some(found)
}

fn path_of(folder: &Folder) -> String {
    match folder {
        Folder::Entry(entry, _) => path_of_entry(entry),
        Folder::Handle(_, path) => path.clone(),
    }
}

fn path_of_entry(entry: &FileSystemEntry) -> String {
    let path: String = entry.full_path();
    path.trim_start_matches('/').to_owned()
}

/// The directories in a directory, and its files by path.
type Inside = (Vec<Folder>, Vec<(String, Promise)>);

async fn inside(folder: Folder) -> Result<Inside, JsValue> {
    match folder {
        Folder::Entry(entry, handle) => match (inside_entry(&entry).await, handle) {
            (Err(_), Some(handle)) => {
                let handle = JsFuture::from(handle).await?;
                inside_handle(&handle, &path_of_entry(&entry)).await
            }
            (inside, _) => inside,
        },
        Folder::Handle(handle, path) => inside_handle(&handle, &path).await,
    }
}

async fn inside_entry(folder: &FileSystemEntry) -> Result<Inside, JsValue> {
    let folder: &FileSystemDirectoryEntry = folder.unchecked_ref();
    let reader = folder.create_reader();
    let (mut folders, mut files) = Inside::default();
    loop {
        // A reader gives at most 100 entries at a time, and none when it is done.
        let batch = JsFuture::from(promise(|resolve, reject| {
            let _ = reader.read_entries_with_callback_and_callback(resolve, reject);
        }));
        let batch: Array = batch.await?.unchecked_into();
        if batch.length() == 0 {
            return Ok((folders, files));
        }
        for entry in batch.iter().map(JsCast::unchecked_into::<FileSystemEntry>) {
            if entry.is_directory() {
                folders.push(Folder::Entry(entry, None));
                continue;
            }
            let path = path_of_entry(&entry);
            let file: FileSystemFileEntry = entry.unchecked_into();
            let file = unless_strange(&path, || {
                promise(|resolve, reject| file.file_with_callback_and_callback(resolve, reject))
            });
            files.push((path, file));
        }
    }
}

async fn inside_handle(folder: &JsValue, path: &str) -> Result<Inside, JsValue> {
    let values: AsyncIterator = call(folder, "values")?.unchecked_into();
    let (mut folders, mut files) = Inside::default();
    loop {
        let next: IteratorNext = JsFuture::from(values.next()?).await?.unchecked_into();
        if next.done() {
            return Ok((folders, files));
        }
        let child = next.value();
        let text = |name| get(&child, name).as_string().unwrap_or_default();
        let path = format!("{path}/{}", text("name"));
        if text("kind") == "directory" {
            folders.push(Folder::Handle(child, path));
        } else {
            let file = unless_strange(&path, || match call(&child, "getFile") {
                Ok(file) => Promise::resolve(&file),
                Err(error) => Promise::reject(&error),
            });
            files.push((path, file));
        }
    }
}

/// What kaas does not keep there, credentials among it, is not even asked for.
fn unless_strange(path: &str, file: impl FnOnce() -> Promise) -> Promise {
    match reads(path) {
        true => file(),
        false => Promise::resolve(&JsValue::NULL),
    }
}

/// Whether a file is read: a single one that somebody has picked, and in a folder what kaas knows.
fn reads(path: &str) -> bool {
    !path.contains('/') || may_open(path)
}

async fn read(
    found: Vec<Found>,
    budget: &mut FolderBudget,
    progress: &Progress,
) -> Option<Vec<File>> {
    let of = found.len();
    // First what concerns every group: after that a finding about one group is certain.
    let is_group = |found: &Found| found.path.contains("__consumer_offsets/");
    let (mut groups, mut found): (Vec<_>, Vec<_>) = found.into_iter().partition(is_group);
    let common = found.len();
    let by_path = |left: &Found, right: &Found| left.path.cmp(&right.path);
    found.sort_by(by_path);
    // Sorted pieces are quickly put in one order, and the page goes on between them.
    let mut sorted = Vec::with_capacity(groups.len());
    while !groups.is_empty() {
        progress.rest(0, of).await?;
        let mut piece: Vec<_> = groups.drain(..groups.len().min(SORTED)).collect();
        piece.sort_by(by_path);
        sorted.append(&mut piece);
    }
    progress.rest(0, of).await?;
    sorted.sort_by(by_path);
    found.append(&mut sorted);
    progress.report(0, of);
    let mut files = Vec::with_capacity(of);
    let mut found = found.into_iter().peekable();
    while found.peek().is_some() {
        let batch: Vec<Found> = found.by_ref().take(BATCH).collect();
        let stop = abort_over_budget(budget.clone());
        let ends = settled(batch.iter().map(|found| read_whole(found, &stop))).await;
        progress.goes_on()?;
        files.extend(
            batch
                .into_iter()
                .zip(ends)
                .map(|(found, end)| match found.what {
                    What::Folder => File {
                        path: found.path,
                        kind: FileKind::Dir,
                        text: None,
                        problem: None,
                    },
                    What::Closed => File {
                        path: found.path,
                        kind: FileKind::File,
                        text: None,
                        problem: None,
                    },
                    What::Refused(reason) => file(found.path, Err(reason)),
                    What::File(of) => file(found.path, text(&of, end, budget)),
                }),
        );
        if files.len() >= common && files.len() < of {
            progress.judge(&files).await?;
        }
        progress.report(files.len(), of);
    }
    Some(files)
}

/// Reads a file and comes to the event of its end. To ask a `File` itself for its size or its bytes stops Chromium's page
/// each time, now and then for a second.
fn read_whole(found: &Found, stop: &Closure<dyn Fn(ProgressEvent)>) -> Promise {
    let What::File(file) = &found.what else {
        return Promise::resolve(&JsValue::NULL);
    };
    promise(|ended, refused| {
        let begun = FileReader::new().and_then(|reader| {
            reader.set_onprogress(Some(stop.as_ref().unchecked_ref()));
            reader.set_onloadend(Some(ended));
            reader.read_as_array_buffer(file)
        });
        if let Err(error) = begun {
            let _ = refused.call1(&JsValue::NULL, &error);
        }
    })
}

/// A progress handler that aborts reading a file that cannot fit. Files are charged after their
/// batch, in path order, so that the result does not depend on which read ends first.
fn abort_over_budget(budget: FolderBudget) -> Closure<dyn Fn(ProgressEvent)> {
    Closure::new(move |event: ProgressEvent| {
        if budget.check_file(event.total() as u64).is_err()
            && let Some(reader) = event.target()
        {
            reader.unchecked_into::<FileReader>().abort();
        }
    })
}

fn text(
    of: &web_sys::File,
    end: Result<JsValue, JsValue>,
    budget: &mut FolderBudget,
) -> Result<String, String> {
    let reader = get(&end.map_err(|error| reason(&error))?, "target");
    let result = get(&reader, "result");
    if result.is_null() {
        budget.check_file(of.size() as u64)?;
        return Err(reason(&get(&reader, "error")));
    }
    let bytes = Uint8Array::new(&result);
    budget.admit_file(bytes.length().into())?;
    String::from_utf8(bytes.to_vec()).map_err(|_| NOT_UTF8.to_owned())
}

fn file(path: String, text: Result<String, String>) -> File {
    let (text, problem) = match text {
        Ok(text) => (Some(text), None),
        Err(problem) => (None, Some(problem)),
    };
    File {
        path,
        kind: FileKind::File,
        text,
        problem,
    }
}

/// What the browser says about a file that it cannot read.
fn reason(error: &JsValue) -> String {
    let message = get(error, "message").as_string();
    message
        .filter(|message| !message.is_empty())
        .unwrap_or_else(|| t(keys::FILE_UNREADABLE))
}

/// What came of each promise, in their order: one that fails stops no other.
async fn settled(promises: impl Iterator<Item = Promise>) -> Vec<Result<JsValue, JsValue>> {
    let outcomes = JsFuture::from(Promise::all_settled(&promises.collect::<Array>())).await;
    let outcomes: Array = outcomes.unwrap_or_default().unchecked_into();
    outcomes
        .iter()
        .map(
            |outcome| match get(&outcome, "status").as_string().as_deref() {
                Some("fulfilled") => Ok(get(&outcome, "value")),
                _ => Err(get(&outcome, "reason")),
            },
        )
        .collect()
}

fn get(object: &JsValue, name: &str) -> JsValue {
    Reflect::get(object, &JsValue::from_str(name)).unwrap_or(JsValue::UNDEFINED)
}

fn promise(start: impl FnOnce(&Function, &Function)) -> Promise {
    let start = RefCell::new(Some(start));
    let mut run = |resolve: Function, reject: Function| {
        if let Some(start) = start.borrow_mut().take() {
            start(&resolve, &reject);
        }
    };
    Promise::new(&mut run)
}

/// How far one reading is. It is shown when it has taken half a second.
pub struct Progress {
    turn: u32,
    dispatch: Dispatch,
    now: Rc<RefCell<Reading>>,
    is_shown: Rc<Cell<bool>>,
    /// When it was last shown.
    told: Cell<f64>,
    /// How many files were there when it was last looked what is wrong in them.
    judged: Cell<usize>,
    /// When the browser last had its turn.
    rested: Cell<f64>,
    _timer: Timeout,
}

impl Progress {
    fn begin(dispatch: Dispatch) -> Self {
        cancel(&dispatch);
        let now = Rc::new(RefCell::new(Reading::default()));
        let is_shown = Rc::new(Cell::new(false));
        let show = {
            let (dispatch, now, is_shown) = (dispatch.clone(), now.clone(), is_shown.clone());
            let turn = TURN.get();
            move || {
                if TURN.get() == turn {
                    is_shown.set(true);
                    dispatch.dispatch(Action::Reading(Some(now.borrow().clone())));
                }
            }
        };
        Self {
            turn: TURN.get(),
            dispatch,
            now,
            is_shown,
            told: Cell::new(0.0),
            judged: Cell::new(0),
            rested: Cell::new(Date::now()),
            _timer: Timeout::new(PATIENCE_MS, show),
        }
    }

    /// `None`: given up.
    fn goes_on(&self) -> Option<()> {
        (TURN.get() == self.turn).then_some(())
    }

    fn report(&self, done: usize, of: usize) {
        let mut now = self.now.borrow_mut();
        (now.done, now.of) = (done, of);
        if self.is_shown.get() && Date::now() - self.told.get() > SHOWN_EVERY_MS {
            self.told.set(Date::now());
            self.dispatch.dispatch(Action::Reading(Some(now.clone())));
        }
    }

    /// Finds out what is wrong in the files read so far. Each time there are twice as many, so that
    /// all these looks together cost no more than the last one.
    async fn judge(&self, files: &[File]) -> Option<()> {
        if !self.is_shown.get() || files.len() < self.judged.get() * 2 {
            return Some(());
        }
        self.judged.set(files.len());
        let (_, LazyReport { report, .. }) = analysed(files, Some(self)).await?;
        // What was found is shown at once.
        self.told.set(0.0);
        let mut worst: Vec<_> = report.findings.iter().collect();
        worst.retain(|finding| finding.kind.severity != Severity::Info);
        worst.sort_by_key(|left| left.kind.severity);
        let known = worst.into_iter().take(KNOWN_MAX);
        let mut now = self.now.borrow_mut();
        now.errors = report.totals.errors as usize;
        now.warnings = report.totals.warnings as usize;
        now.known = known
            .map(|finding| sentences::halves(&finding.message).0)
            .collect();
        Some(())
    }

    /// Gives the browser its turn where it has waited long. `None`: given up.
    pub async fn rest(&self, done: usize, of: usize) -> Option<()> {
        if Date::now() - self.rested.get() > TURN_MS {
            if self.now.borrow().analysing {
                self.report(done, of);
            }
            let rested = promise(|rested, _| {
                let rested = rested.clone();
                let call = move || {
                    let _ = rested.call0(&JsValue::NULL);
                };
                Timeout::new(browser::YIELD_MS, call).forget();
            });
            let _ = JsFuture::from(rested).await;
            self.rested.set(Date::now());
        }
        self.goes_on()
    }
}

thread_local! {
    /// Goes up with each reading and each end of one: who has an older number stops.
    static TURN: Cell<u32> = const { Cell::new(0) };
}

/// Files that are read at the same time.
const BATCH: usize = 64;
/// Files that are sorted at a stretch.
const SORTED: usize = 1 << 14;
/// What a person notices as waiting.
const PATIENCE_MS: u32 = 500;
const SHOWN_EVERY_MS: f64 = 250.0;
/// How long the page may do nothing else.
const TURN_MS: f64 = 20.0;
/// Findings that are named while a volume is being read.
const KNOWN_MAX: usize = 4;
