//! Files and folders from a picker, a drop or the clipboard.

use js_sys::{Array, AsyncIterator, Function, IteratorNext, Promise, Uint8Array};
use wasm_bindgen::prelude::Closure;
use wasm_bindgen::{JsCast, JsValue};
use wasm_bindgen_futures::JsFuture;
use web_sys::{
    DataTransfer, File, FileReader, FileSystemDirectoryEntry, FileSystemEntry, FileSystemFileEntry,
    HtmlInputElement, ProgressEvent,
};

use super::dom::property;

/// A file or folder, in one of the forms in which browsers provide them.
#[derive(Clone)]
pub enum Item {
    File(File),
    /// On a `file:` page Chromium cannot list an entry, so a dropped folder also has a promise of its handle.
    Entry(FileSystemEntry, Option<Promise>),
    /// A `FileSystemHandle` and its path.
    Handle(JsValue, String),
}

/// Takes the files of an input and resets it, so that picking the same path fires `change` again.
pub fn picked(input: &HtmlInputElement) -> Vec<Item> {
    let files = input.files().map(|list| Array::from(&list)).unwrap_or_default();
    input.set_value("");
    files.iter().map(|file| Item::File(file.unchecked_into())).collect()
}

/// The dropped or pasted items. Call it in the event handler: afterwards the list is empty.
pub fn transferred(data: &DataTransfer) -> Vec<Item> {
    let list = data.items();
    let items = (0..list.length()).filter_map(|index| {
        let item = list.get(index)?;
        match item.webkit_get_as_entry().ok().flatten().filter(FileSystemEntry::is_directory) {
            Some(entry) => Some(Item::Entry(
                entry,
                call(&item, "getAsFileSystemHandle").and_then(JsCast::dyn_into).ok(),
            )),
            None => item.get_as_file().ok()?.map(Item::File),
        }
    });
    items.collect()
}

impl Item {
    /// The path from the picked or dropped folder, including its name.
    pub fn path(&self) -> String {
        match self {
            Self::File(file) => {
                let path = property(file, "webkitRelativePath").as_string();
                path.filter(|path| !path.is_empty()).unwrap_or_else(|| file.name())
            }
            Self::Entry(entry, _) => entry.full_path().trim_start_matches('/').to_owned(),
            Self::Handle(_, path) => path.clone(),
        }
    }

    pub fn is_folder(&self) -> bool {
        match self {
            Self::File(_) => false,
            Self::Entry(entry, _) => entry.is_directory(),
            Self::Handle(handle, _) => property(handle, "kind") == "directory",
        }
    }

    /// The contents of a folder.
    pub async fn children(&self) -> Result<Vec<Self>, JsValue> {
        match self {
            Self::File(_) => Ok(Vec::new()),
            Self::Entry(entry, handle) => match (list_entry(entry.unchecked_ref()).await, handle) {
                (Err(_), Some(handle)) => {
                    list_handle(&JsFuture::from(handle.clone()).await?, &self.path()).await
                }
                (children, _) => children,
            },
            Self::Handle(handle, path) => list_handle(handle, path).await,
        }
    }

    /// Starts to fetch the `File` object.
    pub fn file(&self) -> JsFuture {
        JsFuture::from(match self {
            Self::File(file) => Promise::resolve(&JsValue::from(file)),
            Self::Entry(entry, _) => Promise::new(&mut |resolve, reject| {
                entry
                    .unchecked_ref::<FileSystemFileEntry>()
                    .file_with_callback_and_callback(&resolve, &reject);
            }),
            Self::Handle(handle, _) => match call(handle, "getFile") {
                Ok(file) => Promise::resolve(&file),
                Err(error) => Promise::reject(&error),
            },
        })
    }
}

/// The result of reading a file.
pub enum Content {
    Read {
        bytes: Uint8Array,
        modified_ms: i64,
    },
    /// The size of a file that does not fit.
    TooLarge(u64),
}

/// Reads files concurrently, and gives up on each one whose size does not fit.
///
/// It uses `FileReader`, because asking a `File` for its size or bytes blocks Chromium's main thread.
pub async fn read_all(
    items: &[&Item],
    fits: impl Fn(u64) -> bool + Clone + 'static,
) -> Vec<Result<Content, JsValue>> {
    let on_progress = Closure::<dyn Fn(ProgressEvent)>::new({
        let fits = fits.clone();
        move |event: ProgressEvent| {
            if !fits(event.total() as u64)
                && let Some(reader) = event.target()
            {
                reader.unchecked_into::<FileReader>().abort();
            }
        }
    });
    let files: Vec<JsFuture> = items.iter().map(|item| item.file()).collect();
    let mut reads = Vec::new();
    for file in files {
        reads.push(file.await.and_then(|file| {
            Read::start(file.unchecked_into(), on_progress.as_ref().unchecked_ref())
        }));
    }
    let mut contents = Vec::new();
    for read in reads {
        contents.push(async { read?.finish(&fits).await }.await);
    }
    contents
}

struct Read {
    file: File,
    reader: FileReader,
    end: JsFuture,
}

impl Read {
    fn start(file: File, on_progress: &Function) -> Result<Self, JsValue> {
        let reader = FileReader::new()?;
        reader.set_onprogress(Some(on_progress));
        reader.read_as_array_buffer(&file)?;
        let end = Promise::new(&mut |resolve, _| reader.set_onloadend(Some(&resolve))).into();
        Ok(Self { file, reader, end })
    }

    async fn finish(self, fits: impl Fn(u64) -> bool) -> Result<Content, JsValue> {
        self.end.await?;
        let buffer = self.reader.result()?;
        if !buffer.is_null() {
            return Ok(Content::Read {
                bytes: Uint8Array::new(&buffer),
                modified_ms: self.file.last_modified() as i64,
            });
        }
        match self.file.size() as u64 {
            size if fits(size) => Err(property(&self.reader, "error")),
            size => Ok(Content::TooLarge(size)),
        }
    }
}

async fn list_entry(folder: &FileSystemDirectoryEntry) -> Result<Vec<Item>, JsValue> {
    let reader = folder.create_reader();
    let mut items = Vec::new();
    loop {
        // A reader returns at most 100 entries at a time, and none at the end.
        let batch = Promise::new(&mut |resolve, reject| {
            if let Err(error) = reader.read_entries_with_callback_and_callback(&resolve, &reject) {
                let _ = reject.call1(&JsValue::NULL, &error);
            }
        });
        let batch: Array = JsFuture::from(batch).await?.unchecked_into();
        if batch.length() == 0 {
            return Ok(items);
        }
        items.extend(batch.iter().map(|entry| Item::Entry(entry.unchecked_into(), None)));
    }
}

async fn list_handle(folder: &JsValue, path: &str) -> Result<Vec<Item>, JsValue> {
    let values: AsyncIterator = call(folder, "values")?.unchecked_into();
    let mut items = Vec::new();
    loop {
        let next: IteratorNext = JsFuture::from(values.next()?).await?.unchecked_into();
        if next.done() {
            return Ok(items);
        }
        let name = property(&next.value(), "name").as_string().unwrap_or_default();
        items.push(Item::Handle(next.value(), format!("{path}/{name}")));
    }
}

/// Calls a method that not every browser has.
fn call(object: &JsValue, method: &str) -> Result<JsValue, JsValue> {
    property(object, method).dyn_into::<Function>()?.call0(object)
}
