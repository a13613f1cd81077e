//! Sessions of the snapshots that `guard` took of real kaas.

use std::collections::BTreeMap;
use std::fs::File;
use std::io::{Read, read_to_string};

use flate2::read::GzDecoder;
use orrery_model::protocol::version::Version;
use orrery_session::Session;
use orrery_testing::tests;

/// A simulation of the first copy of a recorded run of `guard`, in the release that it ran on.
pub fn before(archive: &str) -> Session {
    let file = File::open(tests().join("cases/guard").join(archive)).unwrap();
    let mut copies = tar::Archive::new(GzDecoder::new(file));
    let mut entries = copies.entries().unwrap().map(Result::unwrap);
    let first = entries.find(|entry| entry.path().unwrap().ends_with("0001-before.tar"));
    Session::of_volume(files(first.unwrap()), Version::V0_3_7).unwrap().finish().unwrap()
}

fn files(copy: impl Read) -> BTreeMap<String, String> {
    let mut archive = tar::Archive::new(copy);
    let files = archive.entries().unwrap().map(Result::unwrap).filter_map(|entry| {
        let path = entry.path().unwrap().to_str().unwrap().to_owned();
        let start = path.find("assignment.json").or(path.find("__consumer_offsets/"))?;
        entry
            .header()
            .entry_type()
            .is_file()
            .then(|| (path[start..].to_owned(), read_to_string(entry).unwrap()))
    });
    files.collect()
}
