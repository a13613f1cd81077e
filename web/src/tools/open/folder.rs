//! Reads a folder within the read policy's limits. Only the files that it allows are opened.

use std::collections::BTreeMap;

use orrery_analysis::volume::report::Options;
use orrery_analysis::volume::{File, FileKind, Severity};
use orrery_input::copy::Search;
use orrery_input::policy::{Budget, Limits, Problem, may_open};
use orrery_input::{InputError, Opened, open_in_steps};
use orrery_model::kaas::file_names::is_secret;
use wasm_bindgen::JsValue;

use crate::app::messages::{keys, locale, say, tell};
use crate::app::names;
use crate::app::progress::{Task, TaskResult};
use crate::platform::browser;
use crate::platform::files::{self, Content, Item};
use crate::tools::evidence::{diagnosis, volume};

pub struct Folder {
    pub files: Vec<File>,
    /// The files that may hold tables or a copy, by path. They are read only if there is no volume.
    pub texts: BTreeMap<String, Item>,
}

/// Lists and reads the items and everything below them.
pub async fn read(items: Vec<Item>, task: &Task) -> TaskResult<Folder> {
    let mut reader = FolderReader {
        budget: Budget::new(Limits::DEFAULT),
        files: Vec::new(),
        unread: BTreeMap::new(),
        texts: BTreeMap::new(),
        is_truncated: false,
    };
    task.begin(keys::OPEN_LISTING);
    reader.list(items, task).await?;
    task.begin(keys::OPEN_READING);
    reader.read_files(task).await?;
    if reader.is_truncated {
        let problem = Problem::Count { limit: reader.budget.limits().files };
        reader.files.push(File::truncation(&reader.files, problem.text_in(locale())));
    }
    Ok(Folder { files: reader.files, texts: reader.texts })
}

/// Opens the files in search of tables or an archive.
pub async fn search(
    items: impl Iterator<Item = (&String, &Item)>,
    task: &Task,
) -> TaskResult<Result<Opened, InputError>> {
    let mut search = Search::default();
    for (index, (path, item)) in items.enumerate() {
        task.advance(index, 0).await?;
        let limit = Limits::DEFAULT.file_bytes;
        for content in files::read_all(&[item], move |size| size <= limit).await {
            let opened =
                match content.map_err(|error| format!("{path}: {}", browser::describe(error)))? {
                    Content::Read { bytes, .. } => {
                        task.run(open_in_steps(&bytes.to_vec(), path)).await?
                    }
                    Content::TooLarge(bytes) => {
                        Err(InputError::Unread { problem: Problem::Size { bytes, limit } })
                    }
                };
            search.add(path.clone(), opened);
        }
    }
    Ok(search.finish().map(Opened::Volume))
}

struct FolderReader {
    budget: Budget,
    files: Vec<File>,
    /// In reading order: offsets files last, because their findings depend on the other files.
    unread: BTreeMap<(bool, String), Item>,
    texts: BTreeMap<String, Item>,
    is_truncated: bool,
}

impl FolderReader {
    async fn list(&mut self, mut pending: Vec<Item>, task: &Task) -> TaskResult<()> {
        while let Some(item) = pending.pop() {
            task.advance(self.files.len() + self.unread.len(), 0).await?;
            if self.budget.admit_entries(1) == 0 {
                self.is_truncated = true;
                break;
            }
            let path = item.path();
            if is_secret(&path) {
                continue;
            }
            let is_candidate = path
                .split_once('/')
                .is_none_or(|(_, name)| name.matches('/').count() <= 1 && Search::wants(name));
            if is_candidate && !item.is_folder() {
                self.texts.insert(path.clone(), item.clone());
            }
            if item.is_folder() {
                let problem = item
                    .children()
                    .await
                    .map(|children| pending.extend(children))
                    .err()
                    .map(browser::describe);
                self.files.push(File { path, kind: FileKind::Dir, problem, ..File::default() });
            } else if may_open(&path) || !path.contains('/') {
                self.unread.insert((path.contains("__consumer_offsets/"), path), item);
            } else {
                self.files.push(File { path, ..File::default() });
            }
        }
        Ok(())
    }

    async fn read_files(&mut self, task: &Task) -> TaskResult<()> {
        let total = self.unread.len();
        let mut previewed = 0;
        while let Some((&(is_offsets, _), _)) = self.unread.first_key_value() {
            task.advance(total - self.unread.len(), total).await?;
            // With doubling, all previews together cost no more than two analyses.
            if is_offsets && task.is_shown() && self.files.len() >= 2 * previewed {
                previewed = self.files.len();
                preview(&self.files, task).await?;
            }
            let batch: Vec<_> =
                std::iter::from_fn(|| self.unread.pop_first()).take(CONCURRENT_READS).collect();
            let items: Vec<&Item> = batch.iter().map(|(_, item)| item).collect();
            let budget = self.budget.clone();
            let contents =
                files::read_all(&items, move |size| budget.check_file(size).is_ok()).await;
            // Charging in path order makes the result independent of which read ends first.
            for (((_, path), _), content) in batch.into_iter().zip(contents) {
                let file = self.admit(path, content);
                self.files.push(file);
                task.pause().await?;
            }
        }
        Ok(())
    }

    fn admit(&mut self, path: String, content: Result<Content, JsValue>) -> File {
        let problem = match content {
            Ok(Content::Read { bytes, modified_ms }) => {
                match self.budget.admit_file(bytes.length().into()) {
                    Ok(()) => {
                        let file = File {
                            modified_ms: Some(modified_ms),
                            ..File::from_bytes(path, bytes.to_vec(), locale())
                        };
                        return orrery_input::detect::with_volume_path(file);
                    }
                    Err(problem) => Some(problem.text_in(locale())),
                }
            }
            Ok(Content::TooLarge(size)) => {
                self.budget.check_file(size).err().map(|problem| problem.text_in(locale()))
            }
            Err(error) => Some(browser::describe(error)),
        };
        File { path, problem, ..File::default() }
    }
}

/// Shows the errors in the files that have been read so far.
async fn preview(files: &[File], task: &Task) -> TaskResult<()> {
    let (volume, extras) = volume::decode(files, task).await?;
    let lazy = diagnosis::analyze(&volume, &extras, Options::default(), task).await?;
    let errors = lazy
        .findings_by_kind(1)
        .into_iter()
        .filter(|summary| summary.kind.severity == Severity::Error);
    let findings = errors
        .take(PREVIEW_MAX)
        .flat_map(|summary| summary.indexes)
        .flat_map(|index| lazy.findings(&volume, index..index + 1));
    let mut lines =
        vec![say(keys::OPEN_ERRORS_SO_FAR).count("count", lazy.report.totals.errors).text()];
    lines.extend(findings.map(|finding| names::visible(&tell(&finding.message)).into_owned()));
    task.set_details(lines);
    Ok(())
}

const CONCURRENT_READS: usize = 64;
const PREVIEW_MAX: usize = 3;
