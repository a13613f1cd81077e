//! A volume to try, for a person who has none at hand: the sample `messy`, as the tests know it.

use orrery::volume::File;

use crate::archive;

/// Its name.
pub const NAME: &str = "messy";

/// Its files.
pub fn files() -> Vec<File> {
    let tar = include_bytes!("../../../../tests/snapshots/messy.tar");
    archive::files(NAME, tar).expect("the sample is a constant, and a test reads it")
}

#[cfg(test)]
mod tests {
    use orrery::volume::report::analyze;
    use orrery::volume::{FileKind, Volume};

    use super::*;

    #[test]
    fn every_file_of_the_sample_arrives() {
        let files = files();
        let count = |kind| files.iter().filter(|file| file.kind == kind).count();
        assert_eq!((count(FileKind::File), count(FileKind::Dir)), (81, 12));
        let report = analyze(&Volume::read(files));
        assert_eq!(report.totals.groups, 52);
        let expected = include_str!("../../../../tests/snapshots/messy.findings.txt");
        assert_eq!(report.findings.len(), expected.lines().count());
    }
}
