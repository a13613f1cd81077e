//! Visits every file of an archive in memory, such as a bundle of logs.

use std::io::Read;

use orrery_model::base::cast::u64_of;
use orrery_model::base::messages::Message;
use rawzip::MAX_CENTRAL_DIRECTORY_RECORD_SIZE;

use super::zip;
use crate::compression::Zstd;
use crate::keys;

/// Receives a file's path and content. `None` stops the visit.
type Visitor<'a> = &'a mut dyn FnMut(&str, &mut dyn Read) -> Option<()>;

#[derive(Clone, Copy)]
pub enum Bundle {
    Tar,
    Zip,
    /// One file without a path.
    Zstd,
}

impl Bundle {
    /// Returns `None` if the archive was not read to its end.
    pub fn visit(self, bytes: &[u8], visitor: Visitor<'_>) -> Option<()> {
        match self {
            Self::Tar => visit_tar(bytes, visitor),
            Self::Zip => visit_zip(bytes, visitor),
            Self::Zstd => visitor("", &mut Zstd::new(bytes)),
        }
    }

    /// Why a visit of these bytes fails, if a limit is the cause and not damage.
    pub fn refusal(self, bytes: &[u8]) -> Option<Message> {
        let mut zstd = matches!(self, Self::Zstd).then(|| Zstd::new(bytes))?;
        let is_refused = zstd.read(&mut [0]).is_err() && zstd.has_long_window();
        is_refused.then(|| keys::INPUT_LONG_WINDOW.into())
    }
}

fn visit_tar(bytes: &[u8], visitor: Visitor<'_>) -> Option<()> {
    let mut archive = tar::Archive::new(bytes);
    for entry in archive.entries().ok()? {
        let mut entry = entry.ok()?;
        let kind = entry.header().entry_type();
        if kind.is_file() || kind.is_gnu_sparse() {
            let path = String::from_utf8_lossy(&entry.path_bytes()).into_owned();
            visitor(&path, &mut entry)?;
        }
    }
    // An archive that is cut off between two entries lacks the final block of zeros.
    let read = bytes.get(..bytes.len() - archive.into_inner().len())?;
    read.ends_with(&[0; 512]).then_some(())
}

fn visit_zip(bytes: &[u8], visitor: Visitor<'_>) -> Option<()> {
    let archive = zip::open(&bytes, u64_of(bytes.len()))?;
    let mut buffer = vec![0; MAX_CENTRAL_DIRECTORY_RECORD_SIZE];
    let mut entries = archive.entries(&mut buffer);
    while let Some(entry) = entries.next_entry().ok()? {
        if !entry.is_dir() {
            let path = String::from_utf8_lossy(entry.file_path().as_bytes()).replace('\\', "/");
            visitor(&path, &mut *zip::open_entry(&archive, &entry).ok()?)?;
        }
    }
    Some(())
}
