//! A volume that the user opened: its files and their analysis.

use std::collections::BTreeMap;
use std::rc::Rc;

use orrery::analysis::comparison::Side;
use orrery::volume::{File, Volume, may_open};

pub struct OpenedVolume {
    /// The name of the folder or file.
    pub name: String,
    pub files: Rc<Vec<File>>,
    pub volume: Volume,
    /// The volume as one side of a comparison.
    pub side: Side,
    /// Groups whose offsets file is a directory. A simulated cluster starts without them.
    pub directories: Vec<String>,
}

impl OpenedVolume {
    /// The coordination files by their path below `__cluster`, as a simulated cluster starts from them.
    pub fn texts(&self) -> BTreeMap<String, String> {
        let entry = |file: &File| {
            let path = self.relative(&file.path).filter(|path| may_open(path))?;
            Some((path.to_owned(), file.text.clone()?))
        };
        self.files.iter().filter_map(entry).collect()
    }

    /// The text of a file by its path below `__cluster`.
    pub fn text(&self, path: &str) -> Option<&str> {
        let file = self
            .files
            .iter()
            .rfind(|file| self.relative(&file.path) == Some(path))?;
        file.text.as_deref()
    }

    fn relative<'a>(&self, path: &'a str) -> Option<&'a str> {
        let path = path.trim_start_matches("./");
        match self.volume.root.as_str() {
            "" => Some(path),
            root => path.strip_prefix(root)?.strip_prefix('/'),
        }
    }
}

impl std::fmt::Debug for OpenedVolume {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.debug_tuple("OpenedVolume").field(&self.name).finish()
    }
}
