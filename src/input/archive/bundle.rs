//! Visits every file of an archive in memory, such as a bundle of logs.

use std::io::Read;

use orrery_model::base::cast::u64_of;
use rawzip::MAX_CENTRAL_DIRECTORY_RECORD_SIZE;

use super::zip;
use crate::compression::Zstd;

/// Receives a file's path and content. `None` stops the visit.
type Visitor<'a> = &'a mut dyn FnMut(&str, &mut dyn Read) -> Option<()>;

#[derive(Clone, Copy)]
#[doc(hidden)]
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
