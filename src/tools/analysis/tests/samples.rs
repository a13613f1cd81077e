//! The sample volumes of `tests/snapshots`.

use std::io::Read as _;

use orrery_analysis::volume::{File, FileKind, Volume};
use orrery_testing::tests;

pub fn volume(name: &str) -> Volume {
    Volume::read(files_of(name))
}

/// Reads a tar in memory: its empty directories and odd names stay as they are.
pub fn files_of(name: &str) -> Vec<File> {
    let bytes = std::fs::read(tests().join(format!("snapshots/{name}.tar"))).unwrap();
    let mut archive = tar::Archive::new(bytes.as_slice());
    let mut files = Vec::new();
    for entry in archive.entries().unwrap() {
        let mut entry = entry.unwrap();
        let path = String::from_utf8(entry.path_bytes().into_owned()).unwrap();
        let is_dir = entry.header().entry_type().is_dir();
        let mut text = String::new();
        entry.read_to_string(&mut text).unwrap();
        files.push(File {
            path,
            kind: if is_dir { FileKind::Dir } else { FileKind::File },
            text: (!is_dir).then_some(text),
            problem: None,
            ..File::default()
        });
    }
    files
}
