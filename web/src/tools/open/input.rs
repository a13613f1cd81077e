//! Turns files, folders and pasted text into a scenario, Kafka's tables or the files of a volume.

use js_sys::Uint8Array;
use orrery_analysis::volume::File;
use orrery_input as input;
use orrery_input::copy::is_manifest;
use orrery_input::detect::{self, Format};
use orrery_input::{InputError, Opened};
use orrery_model::kaas::file_names::is_secret;
use wasm_bindgen_futures::JsFuture;

use super::folder::{self, Folder};
use super::logs::has_log_extension;
use crate::app::messages::{keys, locale, say, t, tell};
use crate::app::progress::{Task, TaskResult};
use crate::platform::browser;
use crate::platform::files::Item;
use crate::tools::evidence::tables::{OpenedTables, PASTED_FILE};
use crate::widgets::same::Same;

pub enum Input {
    Scenario(String),
    Tables(Same<OpenedTables>),
    Volume { name: String, files: Vec<File> },
}

impl Input {
    /// Reads one file of any format, or several files and folders as a volume.
    pub async fn of_items(items: Vec<Item>, task: &Task) -> TaskResult<Self> {
        let path = items.first().ok_or_else(|| t(keys::OPEN_EMPTY))?.path();
        let name = path.split('/').next().unwrap_or_default().to_owned();
        if let [Item::File(file)] = items.as_slice()
            && path == name
        {
            // The reader refuses a credentials file by its name, so its content is never read.
            let bytes = if is_secret(&name) { Vec::new() } else { read_bytes(file, task).await? };
            return Self::of_bytes(&bytes, Some(name), task).await;
        }
        let Folder { files, texts } = folder::read(items, task).await?;
        if !files.iter().any(|file| file.problem.is_none() && detect::may_belong_to_volume(file)) {
            // A folder's own tables come before its folders and archives.
            let is_own =
                |path: &str| path.matches('/').count() <= 1 && !detect::is_archive_name(path);
            for wants_own in [true, false] {
                let items = texts.iter().filter(|(path, _)| is_own(path) == wants_own);
                match folder::search(items, task).await? {
                    Err(InputError::NoVolume) => {}
                    Err(error) => return Err(tell(&error.message(&name)).into()),
                    Ok(opened) if opened.is_tables("") => return Self::of_tables(opened, ""),
                    Ok(opened) => return Self::of_opened(opened, name, task).await,
                }
            }
        }
        if !files.iter().any(detect::may_belong_to_volume) {
            return Err(tell(&InputError::NoVolume.message(&name)).into());
        }
        Ok(Self::Volume { name, files })
    }

    /// Detects the format. Pasted text has no `file`.
    pub async fn of_bytes(bytes: &[u8], file: Option<String>, task: &Task) -> TaskResult<Self> {
        let name = file.clone().unwrap_or_else(|| t(keys::OPEN_PASTED_NAME));
        task.begin(keys::OPEN_READING);
        // A diagnosis reads an archive that has logs beside its tables.
        let opened = task.run(input::open_unless_logs(bytes, &name, has_log_extension)).await?;
        let opened = opened.map_err(|error| refusal(&error, &name))?;
        task.pause().await?;
        if opened.is_tables(&name) {
            return Self::of_tables(opened, file.as_deref().unwrap_or(PASTED_FILE));
        }
        let mut input = Self::of_opened(opened, name, task).await?;
        if let (Self::Volume { name, .. }, None) = (&mut input, file) {
            name.clear();
        }
        Ok(input)
    }

    /// Those of several files that it was not read from. A folder may hold anything, so its files do not count.
    pub fn unused(&self, items: &[Item]) -> Vec<String> {
        let is_unused = |path: &String| match self {
            Self::Scenario(_) => false,
            Self::Tables(opened) => {
                opened.tables.files.iter().all(|file| file.path.split('/').next() != Some(path))
            }
            Self::Volume { files, .. } => {
                files.iter().any(|file| file.path == *path && !detect::may_belong_to_volume(file))
            }
        };
        let loose =
            items.iter().filter(|item| items.len() > 1 && !item.is_folder()).map(Item::path);
        loose.filter(|path| !path.contains('/') && !is_manifest(path) && is_unused(path)).collect()
    }

    fn of_tables(opened: Opened, name: &str) -> TaskResult<Self> {
        let files = opened.into_tables(name).map_err(|error| tell(&error))?;
        Ok(Self::Tables(OpenedTables::read(&files)?))
    }

    async fn of_opened(opened: Opened, name: String, task: &Task) -> TaskResult<Self> {
        let describe = |error: InputError| refusal(&error, &name);
        let format = match &opened {
            Opened::Text(text) => Some(text.format()),
            _ => None,
        };
        task.pause().await?;
        let files = match (opened, format) {
            (Opened::Text(text), Some(Format::Scenario)) => return Ok(Self::Scenario(text.text)),
            (Opened::Text(text), Some(Format::Offsets)) => {
                let path = format!("{}.json", name.strip_suffix(".json").unwrap_or(&name));
                vec![detect::with_volume_path(File {
                    repairs: text.repairs,
                    ..File::new(path, text.text)
                })]
            }
            (opened, _) => opened.into_files(&name, locale()).map_err(describe)?,
        };
        Ok(Self::Volume { name, files })
    }
}

/// The reader expects a snapshot, but the page takes more.
fn refusal(error: &InputError, name: &str) -> String {
    match error {
        InputError::NoArchive | InputError::Foreign { format: Format::Unknown, .. }
            if !detect::is_archive_name(name) =>
        {
            say(keys::OPEN_UNKNOWN).name("name", name).text()
        }
        _ => tell(&error.message(name)),
    }
}

/// Copies a file into memory in parts, each of which takes a few milliseconds.
async fn read_bytes(file: &web_sys::File, task: &Task) -> TaskResult<Vec<u8>> {
    let size = file.size() as usize;
    let mut bytes = Vec::new();
    if size > FILE_BYTES_MAX || bytes.try_reserve_exact(size).is_err() {
        return Err(say(keys::OPEN_FILE_TOO_LARGE)
            .name("file", &file.name())
            .count("limit", FILE_BYTES_MAX >> 20)
            .text()
            .into());
    }
    for start in (0..size as u64).step_by(PART_BYTES) {
        bytes.extend(read_part(file, start, PART_BYTES).await?);
        task.advance(bytes.len(), size).await?;
    }
    Ok(bytes)
}

/// Reads up to `length` bytes from `start`.
pub async fn read_part(file: &web_sys::File, start: u64, length: usize) -> Result<Vec<u8>, String> {
    let describe = |error| format!("{}: {}", file.name(), browser::describe(error));
    let part = file
        .slice_with_f64_and_f64(start as f64, start as f64 + length as f64)
        .map_err(describe)?;
    let buffer = JsFuture::from(part.array_buffer()).await.map_err(describe)?;
    Ok(Uint8Array::new(&buffer).to_vec())
}

/// An archive and its volume must both fit in the 4 GiB of a Wasm module.
const FILE_BYTES_MAX: usize = 2000 << 20;
const PART_BYTES: usize = 4 << 20;
