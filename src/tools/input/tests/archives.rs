//! The archive reader: sample volumes in every format, bad entries, limits and corruption.

use std::io::Write as _;

use flate2::{Compression, write::GzEncoder};
use orrery_input::archive::{Entry, Limits, Problem};
use orrery_input::volume::FileKind;
use orrery_input::{InputError, Opened, open_file, open_stream};
use orrery_testing::Tally;
use proptest::prelude::*;
use rawzip::{CompressionMethod, ZipArchiveWriter};
use tar::{Builder, EntryType, Header};

#[test]
fn all_formats_yield_the_same_volume() {
    for (name, count) in [("healthy", 47), ("mid-rollout", 50), ("messy", 92)] {
        let path = orrery_testing::tests().join(format!("snapshots/{name}.tar"));
        let tar = std::fs::read(path).unwrap();
        let entries = read_all(&tar).unwrap();
        assert_eq!(entries.len(), count, "{name}");
        let files: Vec<(String, Option<&str>)> = entries
            .iter()
            .map(|entry| match entry.text.as_deref() {
                None if entry.kind == FileKind::Dir => {
                    (format!("{name}/__cluster/{}/", entry.path), None)
                }
                text => (format!("{name}/__cluster/{}", entry.path), Some(text.unwrap_or("notes"))),
            })
            .collect();
        assert!(read_all(&gzip(&tar)).unwrap() == entries, "{name}.tar.gz");
        let without_time = |entry: &Entry| Entry { modified_ms: None, ..entry.clone() };
        let entries: Vec<_> = entries.iter().map(without_time).collect();
        assert!(read_all(&zip(&files)).unwrap() == entries, "{name}.zip");
        // No directory entries, and extra data before and after the archive.
        let alone: Vec<_> = files.iter().filter(|(_, text)| text.is_some()).cloned().collect();
        let around = [b"#!/bin/sh\n", zip(&alone).as_slice(), b"\n"].concat();
        let only_files = |mut entries: Vec<Entry>| {
            entries.retain(|entry| entry.kind == FileKind::File);
            entries
        };
        let found = only_files(read_all(&around).unwrap());
        assert!(found == only_files(entries), "{name}.zip alone");
    }
}

#[test]
fn bad_tar_entries_are_reported_and_skipped() {
    let mut tar = Tar::new();
    let long = format!("__cluster/__consumer_offsets/{}.json", "é".repeat(120));
    tar.file("__cluster/assignment.json", "{}")
        .file("__cluster/credentials.json", "secret")
        .empty_entry("/__cluster/__consumer_offsets/absolute.json", EntryType::Regular)
        .empty_entry("__cluster/__consumer_offsets/../../../etc/passwd", EntryType::Regular)
        .empty_entry("../__cluster/txn_state/slot-1.json", EntryType::Regular)
        .empty_entry("../__cluster/txn_state/slot-2.json", EntryType::Regular)
        .file("__cluster/txn_state/slot-2.json", "{}")
        .empty_entry("__cluster/__consumer_offsets/hard.json", EntryType::Link)
        .empty_entry("__cluster/__consumer_offsets/soft.json", EntryType::Symlink)
        .empty_entry("__cluster/__consumer_offsets/device.json", EntryType::Block)
        .empty_entry("__cluster/__consumer_offsets/pipe.json", EntryType::Fifo)
        .empty_entry("__cluster/__consumer_offsets/holes.json", EntryType::GNUSparse)
        .file("__cluster/__consumer_offsets/twice.json", "{}")
        .file("__cluster/__consumer_offsets/twice.json", "[]")
        .file(&long, "{\"offsets\":{}}")
        .pax(&[("path", "__cluster/__consumer_offsets/a\nb.json"), ("size", "3")], "x", "two")
        .pax(
            &[
                ("GNU.sparse.major", "1"),
                ("GNU.sparse.name", "__cluster/__consumer_offsets/map.json"),
            ],
            "x",
            "",
        )
        .raw(b"././@LongLink", EntryType::GNULongName, &[b'x'; (1 << 20) + 1])
        .file("__cluster/__consumer_offsets/short.json", "{}")
        .bytes(b"__cluster/__consumer_offsets/caf\xe9.json", b"{}")
        .bytes(b"__cluster/__consumer_offsets/latin.json", b"\xe9")
        .file("__cluster/__consumer_offsets/notes.txt", "notes")
        .file("orders-0/0.log", "data")
        .file("__cluster/__consumer_offsets/last.json", "{}");
    assert_eq!(
        listing(&tar.0),
        [
            "__consumer_offsets/".to_owned(),
            "__consumer_offsets/../../../etc/passwd: LeadsOut".to_owned(),
            "__consumer_offsets/a\nb.json = two".to_owned(),
            "__consumer_offsets/absolute.json: Absolute".to_owned(),
            "__consumer_offsets/caf\u{fffd}.json (636166e92e6a736f6e): Name".to_owned(),
            "__consumer_offsets/device.json: Special".to_owned(),
            "__consumer_offsets/hard.json: Link".to_owned(),
            "__consumer_offsets/holes.json: Sparse".to_owned(),
            "__consumer_offsets/last.json = {}".to_owned(),
            "__consumer_offsets/latin.json: Utf8".to_owned(),
            "__consumer_offsets/map.json: Sparse".to_owned(),
            "__consumer_offsets/notes.txt".to_owned(),
            "__consumer_offsets/pipe.json: Special".to_owned(),
            "__consumer_offsets/short.json: LongName { limit: 1048576 }".to_owned(),
            "__consumer_offsets/soft.json: Link".to_owned(),
            "__consumer_offsets/twice.json: Twice".to_owned(),
            format!("{} = {{\"offsets\":{{}}}}", long.strip_prefix("__cluster/").unwrap()),
            "assignment.json = {}".to_owned(),
            "txn_state/".to_owned(),
            "txn_state/slot-1.json: LeadsOut".to_owned(),
            "txn_state/slot-2.json = {}".to_owned(),
        ]
    );
}

#[test]
fn bad_zip_entries_are_reported_and_skipped() {
    let files = [
        ("__cluster/assignment.json".to_owned(), Some("{}")),
        ("__cluster/__consumer_offsets/locked.json".to_owned(), Some("{}")),
        ("__cluster/__consumer_offsets/other.json".to_owned(), Some("{}")),
        ("__cluster/__consumer_offsets/torn.json".to_owned(), Some("{}")),
        ("__cluster/__consumer_offsets/fine.json".to_owned(), Some("{}")),
    ];
    let mut zip = zip(&files);
    let directory: Vec<usize> =
        (0..zip.len() - 4).filter(|at| zip[*at..].starts_with(b"PK\x01\x02")).collect();
    assert_eq!(directory.len(), 5);
    zip[directory[1] + 8] |= 1;
    zip[directory[2] + 10] = 93;
    zip[directory[3] + 16] ^= 1;
    assert_eq!(
        listing(&zip),
        [
            "__consumer_offsets/",
            "__consumer_offsets/fine.json = {}",
            "__consumer_offsets/locked.json: Encrypted",
            "__consumer_offsets/other.json: Method { method: 93 }",
            "__consumer_offsets/torn.json: Damaged",
            "assignment.json = {}",
        ]
    );
}

#[test]
fn limits_are_enforced_and_reported() {
    let mut tar = Tar::new();
    tar.file("__cluster/__consumer_offsets/a.json", &" ".repeat(600))
        .file("__cluster/__consumer_offsets/b.json", "{}")
        .file("__cluster/txn_state/slot-0.json", "{}");
    let limited = |bytes: &[u8], limits: Limits| match read(bytes, &limits) {
        Ok(entries) => entries.iter().map(line).collect(),
        Err(refusal) => vec![format!("{refusal:?}")],
    };
    let [folder, a, b] =
        ["__consumer_offsets/", "__consumer_offsets/a.json", "__consumer_offsets/b.json = {}"];
    let file = Limits { file_bytes: 100, ..LIMITS };
    assert_eq!(
        limited(&tar.0, file),
        [
            folder,
            &format!("{a}: Size {{ bytes: 600, limit: 100 }}"),
            b,
            "txn_state/",
            "txn_state/slot-0.json = {}"
        ]
    );
    let total = Limits { total_bytes: 500, ..LIMITS };
    assert_eq!(limited(&tar.0, total)[1], format!("{a}: Total {{ limit: 500 }}"));
    let files = Limits { files: 3, ..LIMITS };
    let a = format!("{a} = {}", " ".repeat(600));
    assert_eq!(limited(&tar.0, files), ["./: Count { limit: 3 }", folder, &a, b]);
    // Exactly the size of the first two entries.
    let between = Limits { unpacked_bytes: 2560, ..LIMITS };
    assert_eq!(limited(&gzip(&tar.0), between), ["./: Unpacked { limit: 2560 }", folder, &a, b]);
    let unpacked = Limits { unpacked_bytes: 2048, ..LIMITS };
    assert_eq!(
        limited(&gzip(&tar.0), unpacked),
        ["./: Unpacked { limit: 2048 }", folder, &a, "__consumer_offsets/b.json: Damaged"]
    );
}

/// GNU tar writes the label of an archive as its first entry.
#[test]
fn ignores_gnu_volume_labels() {
    let mut tar = Tar::new();
    tar.empty_entry("label", EntryType::new(b'V'));
    // A label has an empty size field.
    tar.0[124..136].fill(0);
    let sum = tar.0[..512].iter().map(|byte| u32::from(*byte)).sum::<u32>();
    let sum = sum - tar.0[148..156].iter().map(|byte| u32::from(*byte)).sum::<u32>() + 8 * 32;
    tar.0[148..156].copy_from_slice(format!("{sum:06o}\0 ").as_bytes());
    tar.file("__cluster/assignment.json", "{}");
    assert_eq!(listing(&tar.0), ["assignment.json = {}"]);
}

/// `kubectl exec` may lose its connection at any byte.
#[test]
fn truncated_archive_is_read_up_to_the_cut() {
    let mut tar = Tar::new();
    tar.file("__cluster/assignment.json", "{}")
        .file("__cluster/txn_state/slot-0.json", "{\"a\":{}}");
    let [first, second] = ["assignment.json = {}", "txn_state/slot-0.json = {\"a\":{}}"];
    assert_eq!(listing(&tar.0), [first, "txn_state/", second]);
    // The end-of-archive marker is missing.
    assert_eq!(listing(&tar.0[..2048]), ["./: Broken { at: 2048 }", first, "txn_state/", second]);
    let cut = ["./: Broken { at: 1024 }", first, "txn_state/", "txn_state/slot-0.json: Damaged"];
    assert_eq!(listing(&tar.0[..1540]), cut);
    assert_eq!(listing(&tar.0[..1100]), ["./: Broken { at: 1024 }", first]);
    assert_eq!(listing(&tar.0[..1024]), ["./: Broken { at: 1024 }", first]);
    // An impossible declared size is treated as truncation.
    let endless = [("size", "18446744073709551104")];
    tar.pax(&endless, "__cluster/txn_state/slot-1.json", "");
    assert_eq!(listing(&tar.0)[0], "./: Broken { at: 2048 }");
    let packed = gzip(&tar.0[..2048]);
    assert_eq!(listing(&packed[..packed.len() - 30])[0], "./: Broken { at: 1024 }");
}

/// The gzip checksum follows the end of the tar data.
#[test]
fn detects_gzip_checksum_mismatch() {
    let mut tar = Tar::new();
    tar.file("__cluster/assignment.json", "{}").end();
    // Padding after the end marker must be read to reach the checksum.
    tar.0.extend([0; 1 << 18]);
    let mut packed = gzip(&tar.0);
    assert_eq!(listing(&packed), ["assignment.json = {}"]);
    let sum = packed.len() - 8;
    packed[sum] ^= 1;
    assert_eq!(listing(&packed), ["./: Broken { at: 1024 }", "assignment.json = {}"]);
}

#[test]
fn reads_concatenated_gzip_members() {
    let mut tar = Tar::new();
    tar.file("__cluster/assignment.json", "{}");
    let (first, second) = tar.0.split_at(513);
    let members = [gzip(first), gzip(second)].concat();
    assert_eq!(listing(&members), ["assignment.json = {}"]);
    let problem = Problem::Broken { at: 0 };
    assert_eq!(read_all(&members[..5]), Err(InputError::Unread { problem }));
}

#[test]
fn requires_exactly_one_volume() {
    let tar = |names: &[&str]| {
        let mut tar = Tar::new();
        for name in names {
            tar.file(name, "{}");
        }
        read_all(&tar.0).map(|entries| entries.len())
    };
    let folders = ["a/__cluster", "b/__cluster"].map(str::to_owned).to_vec();
    assert_eq!(
        tar(&["a/__cluster/assignment.json", "b/__cluster/assignment.json"]),
        Err(InputError::Several { folders })
    );
    let folders = ["", "old"].map(str::to_owned).to_vec();
    assert_eq!(
        tar(&["assignment.json", "old/assignment.json"]),
        Err(InputError::Several { folders })
    );
    // A directory named __cluster wins over other candidates, in any order.
    assert_eq!(
        tar(&["old/assignment.json", "__cluster/assignment.json", "txn_state/slot-0.json"]),
        Ok(1)
    );
    assert_eq!(tar(&["read.me"]), Err(InputError::NoVolume));
    assert_eq!(tar(&[]), Err(InputError::NoVolume));
    for other in [b"".as_slice(), b"{}", &gzip(b"{}"), &[7; 2000]] {
        assert_eq!(read_all(other), Err(InputError::NoArchive));
    }
    // Truncated in the first entry, or before the central directory.
    let mut long = Tar::new();
    long.file("log", &"x".repeat(9000));
    let cut = |at| Err(InputError::Unread { problem: Problem::Broken { at } });
    assert_eq!(read_all(&gzip(&long.0[..5000])), cut(0));
    let zip = zip(&[("__cluster/assignment.json".to_owned(), Some("{}"))]);
    assert_eq!(read_all(&zip[..60]), cut(60));
}

#[test]
fn survives_random_corruption() {
    let mut tar = Tar::new();
    tar.file("__cluster/assignment.json", "{}")
        .pax(&[("path", "__cluster/__consumer_offsets/a.json")], "x", "{}")
        .file(&format!("__cluster/txn_state/{}", "x".repeat(150)), "{}");
    let files = [
        ("__cluster/assignment.json".to_owned(), Some("{}")),
        ("__cluster/txn_state/".to_owned(), None),
    ];
    let archives = [tar.0.clone(), gzip(&tar.0), zip(&files)];
    let damage = prop::collection::vec((any::<prop::sample::Index>(), any::<u8>()), 1..6);
    let formats = ["tar", "gzip", "zip"];
    let still_read = Tally::new(&formats);
    proptest!(orrery_testing::random::property(4_000), |(which in 0..3_usize, damage in damage, end in any::<prop::sample::Index>())| {
        let mut bytes = archives[which].clone();
        for (at, byte) in damage {
            let at = at.index(bytes.len());
            bytes[at] = byte;
        }
        if end.index(4) == 0 {
            bytes.truncate(end.index(bytes.len()));
        }
        if let Ok(entries) = read_all(&bytes) {
            still_read.count(formats[which]);
            prop_assert!(entries.len() < 10);
        }
    });
}

/// Old Windows tools write such names.
#[test]
fn accepts_backslash_separators() {
    let file = |name: &str| (name.to_owned(), Some("{}"));
    let zip =
        zip(&[file("__cluster\\assignment.json"), file(r"__cluster\__consumer_offsets\a.json")]);
    assert_eq!(
        listing(&zip),
        ["__consumer_offsets/", "__consumer_offsets/a.json = {}", "assignment.json = {}"]
    );
}

/// Builds tar archives, including invalid entries that `tar::Builder` rejects.
struct Tar(Vec<u8>);

impl Tar {
    fn new() -> Self {
        Self(vec![0; 1024])
    }

    fn file(&mut self, name: &str, text: &str) -> &mut Self {
        self.end();
        let mut builder = Builder::new(std::mem::take(&mut self.0));
        let mut header = Header::new_gnu();
        header.set_size(u64::try_from(text.len()).unwrap());
        builder.append_data(&mut header, name, text.as_bytes()).unwrap();
        self.0 = builder.into_inner().unwrap();
        self
    }

    fn bytes(&mut self, name: &[u8], text: &[u8]) -> &mut Self {
        self.raw(name, EntryType::Regular, text)
    }

    fn empty_entry(&mut self, name: &str, kind: EntryType) -> &mut Self {
        self.raw(name.as_bytes(), kind, b"")
    }

    fn pax(&mut self, records: &[(&str, &str)], name: &str, text: &str) -> &mut Self {
        self.end();
        let mut builder = Builder::new(std::mem::take(&mut self.0));
        let records = records.iter().map(|(key, value)| (*key, value.as_bytes()));
        builder.append_pax_extensions(records).unwrap();
        self.0 = builder.into_inner().unwrap();
        self.raw(name.as_bytes(), EntryType::Regular, text.as_bytes())
    }

    fn raw(&mut self, name: &[u8], kind: EntryType, text: &[u8]) -> &mut Self {
        self.end();
        let mut header = Header::new_gnu();
        header.as_mut_bytes()[..name.len()].copy_from_slice(name);
        header.set_entry_type(kind);
        header.set_size(u64::try_from(text.len()).unwrap());
        header.set_cksum();
        self.0.extend(header.as_bytes());
        self.0.extend(text);
        self.0.resize(self.0.len().next_multiple_of(512) + 1024, 0);
        self
    }

    /// Removes the end-of-archive marker.
    fn end(&mut self) {
        self.0.truncate(self.0.len() - 1024);
    }
}

pub fn zip(files: &[(String, Option<&str>)]) -> Vec<u8> {
    let mut zip = ZipArchiveWriter::new(Vec::new());
    for (at, (name, text)) in files.iter().enumerate() {
        let Some(text) = text else {
            zip.new_dir(name.as_str()).create().unwrap();
            continue;
        };
        let packs = at % 2 == 0;
        let method = if packs { CompressionMethod::DEFLATE } else { CompressionMethod::STORE };
        let (mut entry, config) =
            zip.new_file(name.as_str()).compression_method(method).start().unwrap();
        let descriptor = if packs {
            let mut writer =
                config.wrap(flate2::write::DeflateEncoder::new(&mut entry, Compression::default()));
            writer.write_all(text.as_bytes()).unwrap();
            let (encoder, descriptor) = writer.finish().unwrap();
            encoder.finish().unwrap();
            descriptor
        } else {
            let mut writer = config.wrap(&mut entry);
            writer.write_all(text.as_bytes()).unwrap();
            writer.finish().unwrap().1
        };
        entry.finish(descriptor).unwrap();
    }
    zip.finish().unwrap()
}

pub fn gzip(bytes: &[u8]) -> Vec<u8> {
    let mut encoder = GzEncoder::new(Vec::new(), Compression::default());
    encoder.write_all(bytes).unwrap();
    encoder.finish().unwrap()
}

fn listing(bytes: &[u8]) -> Vec<String> {
    read_all(bytes).unwrap().iter().map(line).collect()
}

fn line(entry: &Entry) -> String {
    let slash = if entry.kind == FileKind::Dir { "/" } else { "" };
    match (&entry.text, &entry.problem) {
        (Some(text), None) => format!("{}{slash} = {text}", entry.path),
        (None, Some(problem)) => format!("{}{slash}: {problem:?}", entry.path),
        (None, None) => format!("{}{slash}", entry.path),
        both => format!("{}{slash}: {both:?}", entry.path),
    }
}

fn read_all(bytes: &[u8]) -> Result<Vec<Entry>, InputError> {
    read(bytes, &LIMITS)
}

/// Reads the bytes as a file and, unless they hold a zip archive, checks that a pipe gives the same.
fn read(bytes: &[u8], limits: &Limits) -> Result<Vec<Entry>, InputError> {
    let opened = open_file(&bytes, length(bytes), "", limits);
    if !bytes.is_empty() && !bytes.windows(4).any(|magic| magic == b"PK\x05\x06") {
        assert_eq!(open_stream(&mut &*bytes, "", limits), opened);
    }
    match opened? {
        Opened::Volume(entries) => Ok(entries),
        _ => Err(InputError::NoArchive),
    }
}

fn length(bytes: &[u8]) -> u64 {
    u64::try_from(bytes.len()).unwrap()
}

const LIMITS: Limits =
    Limits { file_bytes: 1 << 20, total_bytes: 1 << 24, files: 1000, unpacked_bytes: 1 << 26 };
