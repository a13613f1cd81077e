//! Damage from copying is repaired or named, and never reported as a fault of the cluster.

use std::io::Write as _;
use std::ops::ControlFlow;

use orrery_input::archive::Limits;
use orrery_input::detect::Format;
use orrery_input::volume::{Content, File, Gap, Volume};
use orrery_input::{InputError, Repair, open, open_in_steps, open_stream};
use orrery_model::base::json::{self, Path};
use orrery_model::base::messages::Locale;
use orrery_model::kaas::assignment::Assignment;
use rawzip::time::UtcDateTime;
use ruzstd::encoding::{CompressionLevel, compress_to_vec};

const ASSIGNMENT: &str = include_str!("../../../../tests/cases/inputs/clean/assignment.json");
const NOTICE: &[u8] = b"Defaulted container \"kaas\" out of: kaas\r\ntar: Removing leading `/'\n";
const EXIT_NOTICE: &[u8] = b"command terminated with exit code 1\n";
const SECONDS: i64 = 1_800_000_000;
const FILES: [(&str, &str); 2] = [
    ("__cluster/assignment.json", ASSIGNMENT),
    ("__cluster/__consumer_offsets/g.json", r#"{"offsets":{}}"#),
];

#[test]
fn a_lone_assignment_is_repaired() {
    let plain = ASSIGNMENT.trim_end().as_bytes();
    let marked = format!("\u{feff}{ASSIGNMENT}");

    for (bytes, repair) in [
        (gzip(plain), None),
        (zstd(plain), None),
        (marked.clone().into_bytes(), Some(Repair::ByteOrderMark)),
        (utf16(&marked), Some(Repair::Utf16)),
        (marked.encode_utf16().flat_map(u16::to_be_bytes).collect(), Some(Repair::Utf16)),
        ([NOTICE, plain, EXIT_NOTICE].concat(), Some(Repair::Notice)),
    ] {
        let volume = load(&bytes).unwrap();
        assert_eq!(**volume.accepted().unwrap(), Assignment::parse(ASSIGNMENT).unwrap());
        assert_eq!(volume.gaps(), [Gap::AssignmentOnly]);
        assert_eq!(Vec::from_iter(volume.repairs), repair.as_slice());
    }
}

#[test]
fn a_file_inside_a_volume_is_not_reencoded() {
    let marked = format!("\u{feff}{ASSIGNMENT}");
    let volume = load(&tar(&[(FILES[0].0, &marked), FILES[1]])).unwrap();
    assert!(matches!(volume.assignment, Some(Content::Refused(_))));
    assert_eq!(volume.gaps(), []);

    let file = File::from_bytes(FILES[1].0.to_owned(), utf16(&marked), Locale::English);
    let gaps = Volume::read(vec![file]).gaps();
    assert!(
        matches!(&gaps[..], [Gap::UnreadFiles { count: 1, reason, .. }] if reason.contains("UTF-16"))
    );
}

#[test]
fn reading_pauses_between_entries_and_inside_a_skipped_one() {
    let segment = "x".repeat(4 << 20);
    let with_segment = tar(&[FILES[0], ("orders/0/0.log", &segment), FILES[1]]);
    for (bytes, pauses_min) in
        [(tar(&FILES), 2), (zstd(&tar(&FILES)), 2), (zip(), 2), (gzip(&with_segment), 16)]
    {
        let (mut steps, mut pauses) = (open_in_steps(&bytes, ""), 0);
        let opened = loop {
            match steps.step() {
                ControlFlow::Break(opened) => break opened.unwrap(),
                ControlFlow::Continue(rest) => (steps, pauses) = (rest, pauses + 1),
            }
        };
        assert!(pauses >= pauses_min, "{pauses} pauses");
        let volume = Volume::read(opened.into_files("", Locale::English).unwrap());
        assert_eq!(volume.gaps(), []);
        assert_eq!(volume.groups.len(), 1);
    }
}

#[test]
fn every_container_keeps_files_and_times() {
    let tar = tar(&FILES);
    let skippable_frame = vec![0x50, 0x2a, 0x4d, 0x18, 1, 0, 0, 0, 7];
    let frames = [skippable_frame, zstd(&tar[..700]), zstd(&tar[700..])].concat();
    let padded = [gzip(&tar), vec![0; 9000]].concat();
    for archive in [gzip(&gzip(&tar)), padded, zstd(&tar), frames, zip(), gzip(&zip()), tar] {
        for bytes in [[NOTICE, &archive, EXIT_NOTICE].concat(), archive] {
            let volume = load(&bytes).unwrap();
            assert_eq!(volume.gaps(), []);
            assert_eq!(volume.repairs.contains(&Repair::Notice), bytes.starts_with(NOTICE));
            let times = [
                volume.assignment_modified_ms,
                volume.groups[0].modified_ms,
                volume.newest_modified_ms,
            ];
            assert_eq!(times, [SECONDS, SECONDS + 1, SECONDS + 1].map(|time| Some(time * 1000)));
        }
    }
}

#[test]
fn no_cut_goes_unnoticed() {
    let tar = tar(&FILES);
    let with_one_end_block = tar[..tar.len() - 512].to_vec();
    for whole in [gzip(&tar), zstd(&tar), zip(), with_one_end_block, ASSIGNMENT.trim_end().into()] {
        for length in (1..whole.len()).filter(|length| length % 16 == 0 || whole.len() - length < 9)
        {
            let is_whole = load(&whole[..length])
                .is_ok_and(|volume| !volume.gaps().iter().any(Gap::is_damage));
            assert!(!is_whole, "{length} of {}", whole.len());
        }
    }
}

#[test]
fn a_wrong_zstd_checksum_is_damage() {
    let mut bytes = zstd(&tar(&FILES));
    *bytes.last_mut().unwrap() ^= 1;
    assert!(matches!(load(&bytes).unwrap().gaps()[..], [Gap::Incomplete { .. }]));
}

#[test]
fn unsafe_paths_form_no_second_volume() {
    for name in [
        "/etc/assignment.json",
        "../x/__cluster/assignment.json",
        "/__cluster/assignment.json",
        "C:/x/txn_state/slot-0.json",
    ] {
        for real in [FILES[0], ("cluster/assignment.json", ASSIGNMENT)] {
            for files in [[(name, "x"), real], [real, (name, "x")]] {
                let volume = load(&tar(&files)).unwrap();
                assert!(volume.accepted().is_some(), "{name}");
                assert_eq!(Vec::from_iter(volume.repairs), [Repair::UnsafePaths]);
            }
        }
    }
}

#[test]
fn an_empty_data_volume_does_not_hide_the_control_plane_volume() {
    let files = [("data/__cluster/", ""), ("cluster/assignment.json", ASSIGNMENT)];
    assert!(load(&tar(&files)).unwrap().accepted().is_some());
}

#[test]
fn desktop_metadata_is_dropped_but_a_similar_group_is_kept() {
    let files = [("._g.json", "\0\u{5}\u{16}\u{7}"), (".DS_Store", ""), ("._real.json", "{}")];
    let files = files.map(|(name, text)| File::new(format!("__consumer_offsets/{name}"), text));
    let volume = Volume::read(files.into());
    assert_eq!(Vec::from_iter(volume.groups.iter().map(|file| &file.group_id)), ["._real"]);
    assert_eq!(volume.strays, []);
}

#[test]
fn foreign_files_are_named() {
    for (text, expected) in [
        ("[2026-01-01 10:00:00,1] INFO Resetting offsets", Format::Log),
        (r#"{"timestamp":"t","level":"INFO","fields":{"assignmentVersion":3}}"#, Format::Log),
        (r#"{"scenario":1}"#, Format::Scenario),
        (FILES[1].1, Format::Offsets),
        (r#"{"kind":"Pod"}"#, Format::Unknown),
        ("Error from server (NotFound): pods not found", Format::Unknown),
    ] {
        assert!(
            matches!(load(text.as_bytes()), Err(InputError::Foreign { format, .. }) if format == expected),
            "{text}"
        );
    }
    let converted = utf16(&format!("\u{feff}{}", String::from_utf8_lossy(&gzip(b"x"))));
    assert_eq!(load(&converted).unwrap_err(), InputError::Reencoded);
    assert_eq!(load(b"\xfd7zXZ\0").unwrap_err(), InputError::Unsupported { format: "xz" });
    assert_eq!(
        load(b"a\ncaf\xe9").unwrap_err(),
        InputError::Encoding { line: 2, may_be_table: false }
    );
    assert_eq!(open(b"{}", "Credentials (1).json"), Err(InputError::Secret));
}

#[test]
fn the_first_line_that_was_not_decoded_is_named() {
    let line_of = |parts: &[&[u8]]| match open(&parts.concat(), "list") {
        Err(InputError::Encoding { line, .. }) => Some(line),
        other => other.map(|_| None).unwrap(),
    };
    let (wide, long) = (utf16("\u{feff}a\r\nb\r\n"), "kiln\n".repeat(3000));
    assert_eq!(line_of(&["\u{fffd}\nb\n".as_bytes(), b"\xf6"]), Some(3));
    assert_eq!(line_of(&[b"a\rb\r\xf6"]), Some(3));
    assert_eq!(line_of(&[&utf16("\u{feff}\u{fffd}\n"), b"\0\xd8\n\0"]), Some(2));
    for part in ["glaze", "glazed", "glaze\n", "glazed\n", "glazed\r\n", "möller\r\n"] {
        assert_eq!(line_of(&[&wide, part.as_bytes()]), Some(3), "{part}");
        for part in [utf16(part), utf16(&format!("\u{feff}{part}"))] {
            assert_eq!(line_of(&[b"a\nb\n", &part]), Some(3));
            assert_eq!(line_of(&["\u{feff}a\nb\n".as_bytes(), &part]), Some(3));
            assert_eq!(line_of(&[long.as_bytes(), &part]), Some(3001));
        }
    }
    assert_eq!(line_of(&[&wide, b"glazed\r\n", &utf16("c\r\n")]), Some(3));
    assert_eq!(line_of(&[&utf16("\u{feff}上海\r\n不是\r\nਪੰਜਾਬ\r\n发票-1")]), None);
}

#[test]
fn streamed_entries_agree_with_the_json_tree() {
    let plain = r#"{"groupId":"组","broker":"b","epoch":1},"#.repeat(2100);
    let head = ASSIGNMENT.split("\"consumerGroups\"").next().unwrap();
    for entry in [
        "{ \"epoch\" : 0,\n \"broker\": \"é\", \"groupId\": \"g\" }",
        r#"{"groupId":"a\n","broker":"b","epoch":1,"new":[1]}"#,
        r#"["g","b",1]"#,
        r#"{"groupId":"g","broker":"b","epoch":01}"#,
        r#"{"groupId":"g","broker":"b","epoch":1.0}"#,
        r#"{"groupId":"g","broker":"b","epoch":"1"}"#,
        r#"{"groupId":"g","broker":"b","epoch":4294967296}"#,
        r#"{"groupId":"g","groupId":"g","epoch":1}"#,
        r#"{"groupId":"g","broker":"b","epoch":1,}"#,
        "",
    ] {
        let text = format!("{head}\"consumerGroups\":[{plain}{entry}]}}");
        let tree = json::parse_skipping(&text);
        assert!(
            Assignment::parse(&text) == tree.clone().and_then(|tree| Assignment::of(&tree)),
            "{entry}"
        );
        if let Some(Content::Loaded(file)) =
            Volume::read(vec![File::new(FILES[0].0, text)]).assignment
        {
            let path = Path::root().member("consumerGroups").element(2100).member("groupId");
            assert_eq!(
                file.json.position(&path),
                tree.unwrap().at_path(&path).map(|value| value.at)
            );
        }
    }
}

#[test]
fn a_file_over_a_limit_is_unread_and_not_invalid() {
    let text = format!("{{\"new\":[{}0]}}", "[],".repeat(2_000_000));
    let volume = Volume::read(vec![File::new(FILES[0].0, text)]);
    assert!(
        matches!(volume.assignment, Some(Content::Unreadable(reason)) if reason.contains("2,000,000"))
    );
}

/// Reads the bytes as a file, and checks that a pipe gives the same.
fn load(bytes: &[u8]) -> Result<Volume, InputError> {
    let opened = open(bytes, "input");
    assert_eq!(open_stream(&mut &*bytes, "input", &Limits::DEFAULT), opened);
    opened?.into_files("input", Locale::English).map(Volume::read)
}

fn tar(files: &[(&str, &str)]) -> Vec<u8> {
    let mut builder = tar::Builder::new(Vec::new());
    for (time, (name, text)) in (SECONDS..).zip(files) {
        let mut header = tar::Header::new_gnu();
        header.as_mut_bytes()[..name.len()].copy_from_slice(name.as_bytes());
        header.set_size(text.len() as u64);
        header.set_mtime(time as u64);
        header.set_cksum();
        builder.append(&header, text.as_bytes()).unwrap();
    }
    builder.into_inner().unwrap()
}

fn zip() -> Vec<u8> {
    let mut zip = rawzip::ZipArchiveWriter::new(Vec::new());
    for (time, (name, text)) in (SECONDS..).zip(FILES) {
        let (mut entry, config) =
            zip.new_file(name).last_modified(UtcDateTime::from_unix(time)).start().unwrap();
        let mut writer = config.wrap(&mut entry);
        writer.write_all(text.as_bytes()).unwrap();
        let descriptor = writer.finish().unwrap().1;
        entry.finish(descriptor).unwrap();
    }
    zip.finish().unwrap()
}

fn gzip(bytes: &[u8]) -> Vec<u8> {
    let mut encoder = flate2::write::GzEncoder::new(Vec::new(), flate2::Compression::fast());
    encoder.write_all(bytes).unwrap();
    encoder.finish().unwrap()
}

fn zstd(bytes: &[u8]) -> Vec<u8> {
    compress_to_vec(bytes, CompressionLevel::Fastest)
}

fn utf16(text: &str) -> Vec<u8> {
    text.encode_utf16().flat_map(u16::to_le_bytes).collect()
}
