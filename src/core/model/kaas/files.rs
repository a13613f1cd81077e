//! The simulated shared volume: file contents, write faults, and the mapping from group ids to
//! paths.
//!
//! Source: kaas-rs/kaas 44f5471, offset_store.rs, assignment.rs.

use std::collections::{BTreeMap, BTreeSet};
use std::ops::Bound;
use std::sync::Arc;

use borsh::{BorshDeserialize, BorshSerialize};

use crate::base::collect::Collect;
use crate::kaas::assignment::Assignment;
use crate::kaas::file_names::{NAME_MAX, OFFSETS};
use crate::kaas::lost_offsets::LostOffsets;
use crate::kaas::ownership::View;
use crate::protocol::design::Rules;
use crate::protocol::version::Version;

/// Path of the assignment below `__cluster`.
pub const ASSIGNMENT: &str = "assignment.json";

/// The files under `__cluster`.
#[derive(Clone, Debug, BorshSerialize, BorshDeserialize)]
pub(crate) struct Files {
    contents: Arc<BTreeMap<Arc<str>, Content>>,
    /// Every directory that has held a file. kaas never removes directories.
    directories: Arc<BTreeSet<Arc<str>>>,
    pub(crate) assignment: AssignmentFile,
    pub(crate) lost_offsets: LostOffsets,
    write_faults: Vec<WriteFault>,
    /// The release that names the offsets files.
    version: Version,
}

#[derive(Clone, Debug, BorshSerialize, BorshDeserialize)]
pub(crate) enum Content {
    Text(Arc<str>),
    /// An assignment written by the controller, serialized only on demand.
    Assignment(Arc<Assignment>),
}

#[derive(Clone, Debug, BorshSerialize, BorshDeserialize)]
pub(crate) enum AssignmentFile {
    Missing,
    Unreadable,
    Read(Arc<View>),
}

#[derive(Clone, Debug, BorshSerialize, BorshDeserialize)]
struct WriteFault {
    path: Arc<str>,
    broker: Option<Arc<str>>,
    times: Option<u32>,
}

impl Files {
    pub(crate) fn new(texts: &BTreeMap<String, String>, design: Rules) -> Self {
        let contents = texts.iter().map(|(path, text)| {
            let content = Content::Text(Arc::from(text.as_str()));
            (Arc::from(path.as_str()), content)
        });
        let mut files = Self {
            contents: Arc::new(contents.into_map()),
            directories: Arc::new(DIRECTORIES.iter().map(|name| Arc::from(*name)).into_set()),
            assignment: AssignmentFile::Missing,
            lost_offsets: LostOffsets::default(),
            write_faults: Vec::new(),
            version: design.version,
        };
        for path in texts.keys() {
            files.make_directories(path);
        }
        files.parse_assignment(design);
        files
    }

    pub(crate) fn paths(&self) -> impl Iterator<Item = &Arc<str>> {
        self.contents.keys()
    }

    /// Returns the content of a file.
    pub(crate) fn text(&self, path: &str) -> Option<Arc<str>> {
        Some(match self.contents.get(path)? {
            Content::Text(text) => text.clone(),
            Content::Assignment(assignment) => Arc::from(assignment.to_text()),
        })
    }

    pub(crate) fn put(&mut self, path: &Arc<str>, content: Content, design: Rules) {
        let replaced = Arc::make_mut(&mut self.contents).insert(path.clone(), content);
        if replaced.is_none() {
            self.make_directories(path);
        }
        if **path == *ASSIGNMENT {
            self.parse_assignment(design);
        }
    }

    /// Removes a file. Returns whether it existed.
    pub(crate) fn remove(&mut self, path: &str, design: Rules) -> bool {
        if !self.contents.contains_key(path) {
            return false;
        }
        Arc::make_mut(&mut self.contents).remove(path);
        if path == ASSIGNMENT {
            self.parse_assignment(design);
        }
        true
    }

    /// Returns whether a write by this broker fails, and counts it against the matching fault.
    pub(crate) fn fails(&mut self, by: &Arc<str>, path: &str) -> bool {
        let hit = self.write_faults.iter_mut().find(|fault| {
            fault.times != Some(0)
                && fault.broker.as_ref().is_none_or(|broker| broker == by)
                && matches_path(&fault.path, path)
        });
        match hit {
            // A write also fails if the path is a directory.
            None => self.is_directory(path),
            Some(fault) => {
                fault.times = fault.times.map(|times| times.saturating_sub(1));
                true
            }
        }
    }

    pub(crate) fn is_directory(&self, path: &str) -> bool {
        self.directories.contains(path)
    }

    pub(crate) fn fail_writes(
        &mut self,
        path: &Arc<str>,
        broker: Option<&str>,
        times: Option<u32>,
    ) {
        self.write_faults.push(WriteFault {
            path: path.clone(),
            broker: broker.map(Arc::from),
            times,
        });
    }

    pub(crate) fn clear_write_fault(&mut self, path: &str, broker: Option<&str>) {
        self.write_faults.retain(|fault| *fault.path != *path || fault.broker.as_deref() != broker);
    }

    pub(crate) fn clear_write_faults(&mut self) {
        self.write_faults.clear();
    }

    /// Returns the groups that have an offsets file.
    pub(crate) fn offsets_groups(&self) -> impl Iterator<Item = Arc<str>> {
        self.paths().filter_map(|path| self.version.offsets_group(path)).map(Arc::from)
    }

    /// Returns the paths of the transaction slot files.
    pub(crate) fn slots(&self) -> Vec<Arc<str>> {
        self.starting_with("txn_state/slot-")
            .filter(|path| path.ends_with(".json"))
            .cloned()
            .collect()
    }

    pub(crate) fn starting_with<'f>(
        &'f self,
        prefix: &'f str,
    ) -> impl Iterator<Item = &'f Arc<str>> {
        let later = self.contents.range::<str, _>((Bound::Included(prefix), Bound::Unbounded));
        later.map(|(path, _)| path).take_while(move |path| path.starts_with(prefix))
    }

    /// Resolves `__consumer_offsets/<group>.json`. An id that kaas does not escape is a path.
    ///
    /// Returns `None` if the path has a missing directory, leaves the volume or has an invalid or
    /// overlong file name.
    pub(crate) fn offsets_path(&self, group: &str) -> Option<String> {
        let group = &*self.version.file_stem(group);
        let (directories, name) = match group.rsplit_once('/') {
            None => ("", group),
            Some((directories, name)) => (directories, name),
        };
        if group.starts_with('/') || group.contains('\0') || name.len() > NAME_MAX {
            return None;
        }
        if directories.is_empty() {
            return Some([OFFSETS, "/", name, ".json"].concat());
        }
        let mut path = vec![OFFSETS];
        for directory in directories.split('/').filter(|part| !part.is_empty() && *part != ".") {
            if directory == ".." {
                path.pop()?;
            } else {
                path.push(directory);
            }
            if !path.is_empty() && !self.directories.contains(path.join("/").as_str()) {
                return None;
            }
        }
        let name = format!("{name}.json");
        path.push(&name);
        Some(path.join("/"))
    }

    fn make_directories(&mut self, path: &str) {
        let ends = path.match_indices('/').map(|(end, _)| end);
        for directory in ends.filter_map(|end| path.get(..end)) {
            if !self.directories.contains(directory) {
                Arc::make_mut(&mut self.directories).insert(Arc::from(directory));
            }
        }
    }

    fn parse_assignment(&mut self, design: Rules) {
        let assignment = match self.contents.get(ASSIGNMENT) {
            None => {
                self.assignment = AssignmentFile::Missing;
                return;
            }
            Some(Content::Text(text)) => Assignment::parse(text).ok().map(Arc::new),
            Some(Content::Assignment(assignment)) => Some(assignment.clone()),
        };
        self.assignment = match assignment {
            None => AssignmentFile::Unreadable,
            Some(assignment) => AssignmentFile::Read(Arc::new(View::new(assignment, &design))),
        };
    }
}

fn matches_path(pattern: &str, path: &str) -> bool {
    match pattern.strip_suffix('*') {
        Some(prefix) => path.starts_with(prefix),
        None => pattern == path,
    }
}

const DIRECTORIES: [&str; 5] =
    [OFFSETS, "txn_state", "producer_ids", "producer_fences", "marker_queue"];

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn group_ids_are_paths() {
        let mut texts = BTreeMap::new();
        texts.insert("__consumer_offsets/team/x.json".to_owned(), String::new());
        let files = Files::new(&texts, Rules::of(Version::V0_3_7));
        let longest = "x".repeat(246);
        let cases = [
            ("orders", Some("__consumer_offsets/orders.json")),
            ("", Some("__consumer_offsets/.json")),
            ("..", Some("__consumer_offsets/...json")),
            ("../assignment", Some("assignment.json")),
            ("../txn_state/slot-0", Some("txn_state/slot-0.json")),
            ("team/app", Some("__consumer_offsets/team/app.json")),
            ("./a//b", None),
            (".//b", Some("__consumer_offsets/b.json")),
            ("other/app", None),
            ("other/../app", None),
            ("../../passwd", None),
            ("../../../passwd", None),
            ("/tmp/x", None),
            ("a\0b", None),
            (&longest, Some(&*format!("__consumer_offsets/{longest}.json"))),
            (&format!("{longest}x"), None),
        ];
        for (group, path) in cases {
            assert_eq!(files.offsets_path(group).as_deref(), path, "{group}");
        }
    }
}
