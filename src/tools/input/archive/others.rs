//! Opens the entries outside any volume that may be a manifest, a table or another archive.

use std::io::Read;

use orrery_model::base::cast::u64_of;

use super::{Entry, Limits, Problem};
use crate::InputError;
use crate::copy::{Search, is_manifest};
use crate::detect::is_archive_name;
use crate::open::{Nesting, open_entry};
use crate::policy::Budget;

/// The most archives that are opened inside another. They share its limit on unpacked bytes.
const ARCHIVES_MAX: u64 = 8;

pub struct Others {
    pub search: Search,
    /// The file names of the first archives, which are not read if there is a volume.
    pub archive_names: Vec<String>,
    nesting: Nesting,
    /// Apart from that of the volume, which must not fail because of the logs beside it.
    budget: Budget,
    archives: u64,
    /// Why the search was given up.
    error: Option<InputError>,
}

impl Others {
    pub fn new(limits: Limits, nesting: Nesting) -> Self {
        Self {
            search: Search::default(),
            archive_names: Vec::new(),
            nesting,
            budget: Budget::new(limits),
            archives: 0,
            error: None,
        }
    }

    /// The path of an entry, if it is to be opened. Beside a volume, only a manifest is.
    pub fn select(&mut self, name: &[u8], has_volume: bool) -> Option<String> {
        let path = str::from_utf8(name).ok()?.trim_start_matches("./");
        if matches!(self.nesting, Nesting::Outer { is_log } if is_log(path)) {
            self.error = Some(InputError::NoVolume);
        }
        let has_room = u64_of(self.archive_names.len()) < ARCHIVES_MAX;
        if has_room && is_archive_name(path) && Search::wants(path) {
            let name = path.rsplit('/').next();
            self.archive_names.extend(name.map(str::to_owned));
        }
        let is_wanted =
            is_manifest(path) || !has_volume && self.error.is_none() && Search::wants(path);
        let is_safe = || path.split('/').all(|part| !matches!(part, "" | ".."));
        (is_wanted && is_safe()).then(|| path.to_owned())
    }

    pub async fn add(&mut self, path: String, content: Result<&mut dyn Read, Problem>) {
        if let Err(problem) = self.open(path, content).await {
            self.error = Some(InputError::Unread { problem });
        }
    }

    /// An error is the limit that was reached.
    async fn open(
        &mut self,
        path: String,
        content: Result<&mut dyn Read, Problem>,
    ) -> Result<(), Problem> {
        self.budget.admit_name(u64_of(path.len()))?;
        let (mut limits, mut nesting) = (self.budget.limits(), Nesting::Text);
        if is_archive_name(&path) {
            if !matches!(self.nesting, Nesting::Outer { .. }) {
                self.search.add(path, Err(InputError::TOO_DEEP));
                return Ok(());
            }
            if self.search.is_ambiguous() {
                return Ok(());
            }
            if self.archives == ARCHIVES_MAX {
                self.error = Some(InputError::TOO_DEEP);
                return Ok(());
            }
            self.archives += 1;
            limits.unpacked_bytes /= ARCHIVES_MAX;
            nesting = Nesting::Inner;
        }
        let (opened, text_bytes) = match content {
            Ok(content) => Box::pin(open_entry(content, &path, &limits, nesting)).await,
            Err(problem) => (Err(InputError::Unread { problem }), 0),
        };
        self.search.add(path, opened);
        self.budget.charge(text_bytes);
        self.budget.check_file(0)
    }

    pub fn finish(self) -> Result<Vec<Entry>, InputError> {
        self.error.map_or_else(|| self.search.finish(), Err)
    }
}
