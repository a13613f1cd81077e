//! What a copy of a volume lacks. A gap is a fact about the copy, not about the cluster.

use orrery_model::base::cast::u64_of;
use orrery_model::base::json::JsonError;
use orrery_model::base::messages::{Locale, Message};
use orrery_model::kaas::assignment::GroupEntry;
use orrery_model::kaas::files::ASSIGNMENT;

use super::{BrokerFile, Content, Volume};
use crate::keys;
use crate::policy::Problem;

/// A part of the volume that is missing from the copy.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Gap {
    /// Only `assignment.json` was given.
    AssignmentOnly,
    /// There is no `__consumer_offsets`, which is normal only before the first commit.
    NoOffsets,
    /// A lone `assignment.json` is empty or ends early.
    AssignmentCut,
    /// An archive or directory was not read to its end.
    Incomplete {
        /// The directory; `__cluster` for the whole volume.
        path: String,
        /// Why reading stopped.
        reason: String,
    },
    /// Files that kaas loads could not be read.
    UnreadFiles {
        /// How many.
        count: u64,
        /// The first of them.
        path: String,
        /// Why it could not be read.
        reason: String,
    },
}

impl Gap {
    /// Whether the copy failed, as opposed to being partial or having links that are not followed.
    #[must_use]
    pub fn is_damage(&self) -> bool {
        match self {
            Self::AssignmentOnly | Self::NoOffsets => false,
            Self::AssignmentCut => true,
            Self::Incomplete { reason, .. } | Self::UnreadFiles { reason, .. } => !is_link(reason),
        }
    }

    /// Removes the file name, which may contain a group or broker id.
    #[must_use]
    pub fn redacted(mut self) -> Self {
        if let Self::UnreadFiles { path, .. } = &mut self
            && let Some((folder, _)) = path.split_once('/')
        {
            *path = format!("{folder}/…");
        }
        self
    }

    /// Says what is missing.
    #[must_use]
    pub fn message(&self) -> Message {
        match self {
            Self::AssignmentOnly => Message::new(keys::GAP_ASSIGNMENT_ONLY),
            Self::NoOffsets => Message::new(keys::GAP_NO_OFFSETS),
            Self::AssignmentCut => Message::new(keys::GAP_ASSIGNMENT_CUT),
            Self::Incomplete { path, reason } => Message::new(keys::GAP_INCOMPLETE)
                .with("path", path.as_str())
                .with("reason", reason.as_str()),
            Self::UnreadFiles { count, path, reason } => Message::new(keys::GAP_UNREAD_FILES)
                .with("count", *count)
                .with("path", path.as_str())
                .with("reason", reason.as_str()),
        }
    }
}

impl Volume {
    /// What is known to be missing from this copy. Empty for a whole volume.
    #[must_use]
    pub fn gaps(&self) -> Vec<Gap> {
        let incomplete = self.unread.iter().filter_map(|(path, reason)| {
            Some(Gap::Incomplete { path: path.clone(), reason: reason.clone()? })
        });
        incomplete
            .chain(self.unread_files(|reason| !is_link(reason)))
            .chain(self.unread_files(is_link))
            .chain(self.lacks_offsets_folder.then_some(Gap::NoOffsets))
            .chain(self.lone_file_gap())
            .collect()
    }

    /// Names each archive that was packed beside the volume. Without a root, nothing else is outside it.
    pub fn unread_archives(&self, is_redacted: bool) -> impl Iterator<Item = Message> {
        let names = self.outside.iter().filter(|_| self.root.is_empty());
        let shown = names.map(move |name| if is_redacted { "…" } else { name.as_str() });
        shown.map(|name| Message::new(keys::INPUT_UNREAD_ARCHIVE).with("items", name))
    }

    /// Whether groups are pinned, but no group has an offsets file.
    pub fn lacks_offsets_files(&self) -> bool {
        let entries = self.accepted().map_or(&[][..], |all| &all.consumer_groups);
        let has_file = |entry: &GroupEntry| self.file_of(&entry.group_id).is_some();
        self.groups.is_empty() && !entries.is_empty() && !entries.iter().any(has_file)
    }

    /// Whether the copy is a backup of `__consumer_offsets`. A volume that has lost its assignment
    /// still has the producer ids of its brokers.
    pub const fn is_offsets_only(&self) -> bool {
        self.assignment.is_none()
            && !self.groups.is_empty()
            && self.producer_ids.is_empty()
            && self.slots.is_empty()
    }

    fn lone_file_gap(&self) -> Option<Gap> {
        match self.assignment.as_ref().filter(|_| self.is_assignment_only)? {
            Content::Empty => Some(Gap::AssignmentCut),
            Content::Refused(error) if ends_early(error) => Some(Gap::AssignmentCut),
            Content::Unreadable(_) => None,
            _ => Some(Gap::AssignmentOnly),
        }
    }

    fn unread_files(&self, has_reason: fn(&str) -> bool) -> Option<Gap> {
        let groups = self.groups.iter().chain(&self.nested_groups);
        let mut files = (self.assignment.iter())
            .filter_map(|content| unread(ASSIGNMENT, content))
            .chain(groups.filter_map(|file| unread(&file.path, &file.content)))
            .chain(self.slots.iter().filter_map(|file| unread(&file.path, &file.content)))
            .chain(unread_of_brokers(&self.producer_ids))
            .chain(unread_of_brokers(&self.fences))
            .chain(unread_of_brokers(&self.markers))
            .filter(|(_, reason)| has_reason(reason));
        let (path, reason) = files.next()?;
        Some(Gap::UnreadFiles {
            count: 1 + u64_of(files.count()),
            path: path.to_owned(),
            reason: reason.to_owned(),
        })
    }
}

fn unread_of_brokers<T>(files: &[BrokerFile<T>]) -> impl Iterator<Item = (&str, &str)> {
    files.iter().filter_map(|file| unread(&file.path, &file.content))
}

fn unread<'a, T>(path: &'a str, content: &'a Content<T>) -> Option<(&'a str, &'a str)> {
    match content {
        Content::Unreadable(reason) => Some((path, reason)),
        _ => None,
    }
}

/// Whether the document is blank or cut off.
fn ends_early(error: &JsonError) -> bool {
    [keys::JSON_UNEXPECTED_END, keys::JSON_EMPTY].contains(&error.message.key)
}

/// Whether a file was not read because it is a link.
///
/// A file's problem arrives as text, in the language of the front end that read it.
fn is_link(reason: &str) -> bool {
    [Locale::English, Locale::Chinese]
        .into_iter()
        .any(|locale| Problem::Link.text_in(locale) == reason)
}
