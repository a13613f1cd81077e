//! An archive opens like the folder that was packed: its volume, and why an entry is missing.

use orrery::input::archive::{ArchiveError, Limits, Problem};
use orrery::volume::{File, NOT_UTF8};

use crate::app::messages::{Say, keys, say};

/// The files of the volume in an archive, or why there is none.
pub fn files(name: &str, bytes: &[u8]) -> Result<Vec<File>, String> {
    let entries = orrery::input::archive::read(&bytes, bytes.len() as u64, &Limits::DEFAULT);
    let entries = entries.map_err(|refusal| {
        let told = match refusal {
            ArchiveError::NoArchive => of("no-archive"),
            ArchiveError::NoVolume => return none_in(name),
            ArchiveError::Unread { problem } => of("unread").name("reason", &describe(&problem)),
            ArchiveError::Several { folders } => of("several").name("folders", &folders.join(", ")),
        };
        told.name("file", name).text()
    })?;
    let file = |entry: orrery::input::archive::Entry| File {
        path: entry.path,
        kind: entry.kind,
        text: entry.text,
        problem: entry.problem.as_ref().map(describe),
    };
    Ok(entries.into_iter().map(file).collect())
}

/// That something holds no volume: an archive, or a folder.
pub fn none_in(name: &str) -> String {
    of("no-volume").name("file", name).text()
}

/// Why a file or part of a volume was not read.
pub fn describe(problem: &Problem) -> String {
    let told = match *problem {
        Problem::Link => of("link"),
        Problem::Special => of("special"),
        Problem::Sparse => of("sparse"),
        Problem::Encrypted => of("encrypted"),
        Problem::Method { method } => of("method").count("limit", method),
        Problem::Absolute | Problem::LeadsOut => of("leads-out"),
        Problem::Name => of("name"),
        Problem::LongName { limit } => of("long-name").count("limit", limit),
        Problem::Twice => of("twice"),
        Problem::Size { limit, .. } => of("size").count("limit", limit),
        Problem::Total { limit } => of("total").count("limit", limit),
        Problem::Utf8 => return NOT_UTF8.to_owned(),
        Problem::Damaged => of("damaged"),
        Problem::Count { limit } => of("count").count("limit", limit),
        Problem::Unpacked { limit } => of("unpacked").count("limit", limit),
        Problem::Broken { at } => of("broken").count("limit", at),
    };
    told.text()
}

fn of(kind: &str) -> Say {
    say(keys::ARCHIVE).name("kind", kind)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_archive_that_is_none_says_so() {
        assert_eq!(
            files("a|b.zip", b"x").unwrap_err(),
            "a|b.zip is no archive that can be read: those are .tar, .tar.gz and .zip."
        );
    }
}
