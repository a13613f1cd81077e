//! A volume that the user opened: its files and their analysis.

use orrery_analysis::guard::Contents;
use orrery_results::Snapshot;
use std::collections::BTreeMap;
use std::hash::{DefaultHasher, Hash, Hasher};
use std::rc::Rc;

use orrery_analysis::volume::report::Options;
use orrery_analysis::volume::{File, Reader, Volume, may_open};
use orrery_input::copy::Extras;
use orrery_measure::answer::Target;
use orrery_model::protocol::version::Version;

use crate::app::messages::{keys, locale, t, tell};
use crate::app::progress::{Task, TaskResult};
use crate::tools::evidence::diagnosis::Diagnosis;
use crate::widgets::same::Same;

pub struct OpenedVolume {
    /// The name of the folder or file. It is empty for pasted text, the sample, and what `open` or `export` hand over.
    pub name: String,
    pub files: Rc<Vec<File>>,
    /// The total size of the files' texts.
    pub bytes: usize,
    /// A hash of the files, under which they are stored.
    pub fingerprint: u64,
    pub snapshot: Snapshot,
    pub volume: Rc<Volume>,
    pub extras: Extras,
    /// The analysis with default options.
    pub diagnosis: Same<Diagnosis>,
}

impl OpenedVolume {
    /// Decodes and analyses the files.
    pub async fn read(name: String, files: Vec<File>, task: &Task) -> TaskResult<Same<Self>> {
        Self::read_as(name, files, None, task).await
    }

    /// The same, with the release of kaas that the user has named.
    pub async fn read_as(
        name: String,
        mut files: Vec<File>,
        version: Option<Version>,
        task: &Task,
    ) -> TaskResult<Same<Self>> {
        task.begin(keys::OPEN_ANALYSING);
        for file in &mut files {
            // The files end up in links and storage, so only coordination state keeps its text.
            file.text.take_if(|_| !may_open(&file.path));
            task.pause().await?;
        }
        Self::of_files(name, Rc::new(files), version, task).await
    }

    /// The same files, as those of another release.
    pub async fn in_version(
        &self,
        version: Option<Version>,
        task: &Task,
    ) -> TaskResult<Same<Self>> {
        task.begin(keys::OPEN_ANALYSING);
        Self::of_files(self.name.clone(), self.files.clone(), version, task).await
    }

    async fn of_files(
        name: String,
        files: Rc<Vec<File>>,
        version: Option<Version>,
        task: &Task,
    ) -> TaskResult<Same<Self>> {
        let (mut hasher, mut bytes) = (DefaultHasher::new(), 0);
        for file in files.iter() {
            (&file.path, &file.text, &file.problem, file.modified_ms).hash(&mut hasher);
            bytes += file.text.as_ref().map_or(0, String::len);
            task.pause().await?;
        }
        let (volume, extras) = decode(&files, task).await?;
        let (volume, extras) = match version {
            Some(version) => volume.in_version(&extras, version),
            None => (volume, extras),
        };
        let volume = Rc::new(volume);
        let options = Options { now: extras.time, ..Options::default() };
        let diagnosis = Diagnosis::of(&volume, &extras, options, task).await?;
        Ok(Same::new(Self {
            name,
            files,
            bytes,
            fingerprint: hasher.finish(),
            diagnosis: Same::new(diagnosis),
            snapshot: Snapshot::new(Contents::Volume(volume.clone()), extras.clone()),
            volume,
            extras,
        }))
    }

    /// The coordination files by their path below `__cluster`, as a simulated cluster starts from them.
    pub fn texts(&self, version: Version) -> BTreeMap<String, String> {
        self.volume.texts(&self.files, version)
    }

    /// The volume as an argument of a command.
    pub fn path(&self) -> Option<&str> {
        Some(self.name.as_str()).filter(|name| !name.is_empty())
    }

    pub fn label(&self) -> String {
        self.path().map_or_else(|| t(keys::OPEN_VOLUME_NAME), str::to_owned)
    }

    /// What commands about this volume are written for.
    pub fn target(&self) -> Target {
        Extras::target_of(
            &[&self.extras],
            Vec::from_iter(self.path().map(str::to_owned)),
            Vec::new(),
        )
    }

    /// The text of a file by its path below `__cluster`.
    pub fn text(&self, path: &str) -> Option<&str> {
        let file = self.files.iter().rfind(|file| {
            file.path.ends_with(path) && self.volume.relative(&file.path) == Some(path)
        })?;
        file.text.as_deref()
    }
}

/// Decodes files as kaas would.
pub async fn decode(files: &[File], task: &Task) -> TaskResult<(Volume, Extras)> {
    let mut reader = Reader::of(files.iter().map(|file| file.path.as_str()));
    for file in files {
        task.pause().await?;
        reader.take(file.view());
    }
    reader.require_known_format().map_err(|error| tell(&error))?;
    task.pause().await?;
    while reader.step() {
        task.pause().await?;
    }
    task.pause().await?;
    Ok(reader.finish_copy(locale()))
}

impl std::fmt::Debug for OpenedVolume {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.debug_tuple("OpenedVolume").field(&self.name).finish()
    }
}
