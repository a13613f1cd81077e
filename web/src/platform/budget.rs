//! Applies the core's read limits to a folder, with the page's messages.

use orrery::input::policy::{Budget, Limits, Problem};
use orrery::volume::File;

use crate::app::messages::{keys, say};
use crate::platform::archive;

/// The read budget of one folder.
#[derive(Clone)]
pub struct FolderBudget {
    budget: Budget,
    is_truncated: bool,
}

impl FolderBudget {
    /// An unused budget.
    pub fn new(limits: Limits) -> Self {
        Self {
            budget: Budget::new(limits),
            is_truncated: false,
        }
    }

    /// Charges files or directories and returns those that fit.
    pub fn admit_entries<T>(&mut self, mut entries: Vec<T>) -> Vec<T> {
        let admitted = self.budget.admit_entries(entries.len() as u64) as usize;
        self.is_truncated |= admitted < entries.len();
        entries.truncate(admitted);
        entries
    }

    /// Checks whether a file would fit.
    pub fn check_file(&self, bytes: u64) -> Result<(), String> {
        self.budget.check_file(bytes).map_err(describe)
    }

    /// Charges a file if it fits.
    pub fn admit_file(&mut self, bytes: u64) -> Result<(), String> {
        self.budget.admit_file(bytes).map_err(describe)
    }

    /// Marks the volume as incomplete if entries were dropped.
    pub fn report_truncation(&self, files: &mut Vec<File>) {
        if self.is_truncated {
            let limit = self.budget.limits().files;
            files.push(File::truncation(files, describe(Problem::Count { limit })));
        }
    }
}

fn describe(problem: Problem) -> String {
    match problem {
        Problem::Size { limit, .. } => say(keys::FILE_TOO_LARGE).count("limit", limit).text(),
        other => archive::describe(&other),
    }
}

#[cfg(test)]
mod tests {
    use orrery::volume::{FileKind, Volume};

    use super::*;

    const SMALL: Limits = Limits {
        file_bytes: 10,
        total_bytes: 15,
        files: 2,
        ..Limits::DEFAULT
    };

    #[test]
    fn files_beyond_the_size_limits_are_rejected() {
        let mut budget = FolderBudget::new(SMALL);
        assert!(budget.admit_file(11).unwrap_err().contains("10"));
        assert_eq!(budget.admit_file(10), Ok(()));
        assert!(budget.admit_file(6).unwrap_err().contains("15 bytes"));
        assert_eq!(budget.check_file(5), Ok(()));
        assert_eq!(budget.admit_file(5), Ok(()));
        assert!(budget.check_file(1).is_err());
    }

    #[test]
    fn entries_beyond_the_count_limit_are_dropped_and_reported() {
        for root in ["", "backup/__cluster/"] {
            let file = |path: &str| File {
                path: format!("{root}{path}"),
                kind: FileKind::File,
                text: Some("{}".to_owned()),
                problem: None,
            };
            let mut budget = FolderBudget::new(SMALL);
            let mut files = budget.admit_entries(vec![
                file("assignment.json"),
                file("__consumer_offsets/a.json"),
            ]);
            budget.report_truncation(&mut files);
            assert_eq!(files.len(), 2);

            files.extend(budget.admit_entries(vec![file("__consumer_offsets/b.json")]));
            budget.report_truncation(&mut files);
            let volume = Volume::read(files);
            let reason = describe(Problem::Count { limit: 2 });
            assert_eq!(volume.groups.len(), 1);
            assert_eq!(volume.unread, [("__cluster".to_owned(), Some(reason))]);
        }
    }
}
