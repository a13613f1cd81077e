//! A volume to try, for a person who has none at hand: the sample `messy`, as the tests know it.

use orrery::input::policy::ROOT_DIR;
use orrery::volume::{File, FileKind};

use crate::platform::archive;

/// Its name.
pub const NAME: &str = "messy";

/// Its files.
pub fn files() -> Vec<File> {
    let tar = include_bytes!("../../../../../tests/snapshots/messy.tar");
    let mut files =
        archive::files(NAME, tar).expect("the sample is a constant, and a test reads it");
    // Paths in an archive are relative to its volume; the sample is shown like an opened folder.
    let root = format!("{NAME}/{ROOT_DIR}");
    for file in &mut files {
        file.path = format!("{root}/{}", file.path);
    }
    files.push(File {
        path: root,
        kind: FileKind::Dir,
        text: None,
        problem: None,
    });
    files
}

#[cfg(test)]
mod tests {
    use orrery::volume::Volume;
    use orrery::volume::report::analyze;

    use super::*;

    #[test]
    fn every_file_of_the_sample_arrives() {
        let files = files();
        let count = |kind| files.iter().filter(|file| file.kind == kind).count();
        assert_eq!((count(FileKind::File), count(FileKind::Dir)), (81, 12));
        let report = analyze(&Volume::read(files));
        assert_eq!(report.totals.groups, 52);
        let expected = include_str!("../../../../../tests/snapshots/messy.findings.txt");
        assert_eq!(report.findings.len(), expected.lines().count());
    }
}
