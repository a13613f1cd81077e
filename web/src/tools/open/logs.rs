//! Streams logs and settings into a diagnosis.

use orrery_diagnose::Inputs;
use orrery_input::copy::is_manifest;
use orrery_input::detect::Format;
use orrery_input::log::is_diagnosable;
use orrery_input::policy::{DIAGNOSED_FILES_MAX, ROOT_DIR, is_at_top, is_partition_file};
use orrery_model::base::sort::Sort;
use orrery_model::kaas::file_names::is_secret;
use wasm_bindgen::JsCast;
use web_sys::File;

use super::folder;
use super::input::read_part;
use crate::app::messages::{keys, say, t};
use crate::app::names;
use crate::app::progress::{Task, TaskResult};
use crate::platform::browser;
use crate::platform::files::Item;
use crate::tools::evidence::logs::Logs;
use crate::tools::evidence::volume;

/// Whether a text, or its beginning, belongs in a diagnosis.
pub fn accepts(text: &str) -> bool {
    match Format::of(text) {
        Format::Scenario | Format::Assignment | Format::Offsets => false,
        // The beginning of a tar archive can look like its first file.
        _ if text.contains('\0') => false,
        format => format == Format::Log || is_diagnosable(text),
    }
}

pub async fn read_text(text: &str, task: &Task) -> TaskResult<Logs> {
    let mut inputs = shown_inputs();
    let name = t(keys::OPEN_PASTED_NAME);
    inputs.begin(&match Logs::shown() {
        Some(logs) => format!("{name} {}", logs.inputs.file_count() + 1),
        None => name,
    });
    task.begin(keys::LOGS_READING);
    for (index, part) in text.as_bytes().chunks(PART_BYTES).enumerate() {
        inputs.push(part);
        task.advance(index / PARTS_PER_MIB, text.len() >> 20).await?;
    }
    inputs.end();
    Ok(Logs::of(inputs))
}

/// Picked or dropped items, sorted by how a diagnosis reads them.
#[derive(Default)]
pub struct Selection {
    files: Vec<Item>,
    /// Files and folders of a volume, which only the volume's reader may open.
    volume: Vec<Item>,
}

impl Selection {
    pub async fn of(items: &[Item], task: &Task) -> TaskResult<Self> {
        let (mut selection, mut pending) = (Self::default(), items.to_vec());
        task.begin(keys::OPEN_LISTING);
        while let Some(item) = pending.pop() {
            task.advance(selection.files.len(), 0).await?;
            let path = item.path();
            if is_secret(&path) {
                continue;
            }
            if path.split('/').any(|part| part == ROOT_DIR || is_at_top(part, true)) {
                selection.volume.push(item);
            } else if item.is_folder() {
                pending.extend(item.children().await.map_err(browser::describe)?);
            } else if !path.contains('/') || !(path.contains("/.") || is_partition_file(&path)) {
                selection.files.push(item);
            }
        }
        selection.files.order_by_cached_key(Item::path);
        Ok(selection)
    }

    pub fn has_volume(&self) -> bool {
        !self.volume.is_empty()
    }

    /// Whether a file is a log, by its name or, if it was chosen directly, by its beginning.
    pub async fn has_logs(&self) -> TaskResult<bool> {
        for item in self.files.iter().take(DIAGNOSED_FILES_MAX) {
            let path = item.path();
            if has_log_extension(&path) {
                return Ok(true);
            }
            if !path.contains('/') && !is_manifest(&path) {
                let start = read_part(&file_of(item).await?, 0, PART_BYTES).await?;
                if accepts(&String::from_utf8_lossy(&start)) {
                    return Ok(true);
                }
            }
        }
        Ok(false)
    }

    /// Diagnoses the files together with the logs that are on screen.
    pub async fn read(&self, task: &Task) -> TaskResult<Logs> {
        if self.files.len() > DIAGNOSED_FILES_MAX {
            return Err(say(keys::LOGS_TOO_MANY).count("limit", DIAGNOSED_FILES_MAX).text().into());
        }
        let mut inputs = shown_inputs();
        if self.has_volume() {
            let manifests = self.files.iter().filter(|item| is_manifest(&item.path()));
            let items = self.volume.iter().chain(manifests).cloned();
            let files = folder::read(items.collect(), task).await?.files;
            let (volume, extras) = volume::decode(&files, task).await?;
            inputs.add_copy(ROOT_DIR, &volume, &extras);
        }
        task.begin(keys::LOGS_READING);
        for item in &self.files {
            stream(item, &mut inputs, task).await?;
        }
        task.check()?;
        Ok(Logs::of(inputs))
    }
}

async fn stream(item: &Item, inputs: &mut Inputs, task: &Task) -> TaskResult<()> {
    let (path, file) = (item.path(), file_of(item).await?);
    let size = file.size() as u64;
    task.set_details(vec![names::shown(&path)]);
    inputs.begin(&path);
    for start in (0..size).step_by(PART_BYTES) {
        if !inputs.wants_more() {
            break;
        }
        inputs.push(&read_part(&file, start, PART_BYTES).await?);
        task.advance((start >> 20) as usize, (size >> 20) as usize).await?;
    }
    inputs.end();
    Ok(())
}

async fn file_of(item: &Item) -> Result<File, String> {
    let describe = |error| format!("{}: {}", item.path(), browser::describe(error));
    Ok(item.file().await.map_err(describe)?.unchecked_into())
}

/// A copy, so that a cancelled read changes nothing.
fn shown_inputs() -> Inputs {
    Logs::shown().map(|logs| logs.inputs.clone()).unwrap_or_default()
}

/// Also matches rotated files such as `server.log.1.gz`.
pub fn has_log_extension(path: &str) -> bool {
    let name = path.rsplit('/').next().unwrap_or_default().to_lowercase();
    name.split('.')
        .skip(1)
        .any(|part| ["log", "jsonl", "properties", "yml", "yaml", "env"].contains(&part))
}

const PARTS_PER_MIB: usize = 2;
const PART_BYTES: usize = (1 << 20) / PARTS_PER_MIB;
