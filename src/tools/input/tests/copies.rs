//! Copies with a manifest, and the forms in which people pack them.

use std::collections::BTreeMap;

use orrery_input::archive::{Limits, Problem};
use orrery_input::copy::{Extras, MANIFEST};
use orrery_input::tables::{Tables, ToolOutput, may_hold_tables};
use orrery_input::volume::{Gap, Volume};
use orrery_input::{InputError, open, open_stream, open_unless_logs};
use orrery_measure::answer::Source;
use orrery_model::base::messages::Locale;

use crate::archives::{gzip, zip};

type Files = BTreeMap<String, String>;

fn sample(path: &str) -> String {
    std::fs::read_to_string(orrery_testing::tests().join("cases/copies").join(path)).unwrap()
}

/// The healthy copy, with some files replaced.
fn kafka(changes: &[(&str, &str)]) -> Files {
    let entries = std::fs::read_dir(orrery_testing::tests().join("cases/copies/kafka")).unwrap();
    let names = entries.map(|entry| entry.unwrap().file_name().into_string().unwrap());
    let files = names.map(|name| (name.clone(), sample(&format!("kafka/{name}"))));
    files.chain(changes.iter().map(|&(name, text)| (name.into(), text.into()))).collect()
}

fn without(mut files: Files, name: &str) -> Files {
    files.remove(name).unwrap();
    files
}

fn tar(files: impl IntoIterator<Item = (impl AsRef<str>, impl AsRef<[u8]>)>) -> Vec<u8> {
    let mut tar = tar::Builder::new(Vec::new());
    for (name, bytes) in files {
        let mut header = tar::Header::new_gnu();
        header.set_size(bytes.as_ref().len() as u64);
        tar.append_data(&mut header, name.as_ref(), bytes.as_ref()).unwrap();
    }
    tar.into_inner().unwrap()
}

/// Also checks that the kept text, which the page stores, gives the same.
fn read(bytes: &[u8]) -> Result<(Tables, Extras), String> {
    let opened = open(bytes, "copy").map_err(|error| error.message("copy").text())?;
    let files = opened.into_tables("copy").map_err(|error| error.text())?;
    let (tables, extras) = Tables::read_copy(&files).map_err(|error| error.message().text())?;
    let again = Tables::find_copy(&tables.files).unwrap().unwrap();
    assert_eq!((&again.0.groups, &again.1), (&tables.groups, &extras));
    Ok((tables, extras))
}

fn volume(bytes: &[u8]) -> (Volume, Extras) {
    let files = open(bytes, "").unwrap().into_files("", Locale::English);
    Volume::read_copy(files.unwrap(), Locale::English)
}

fn kaas(manifest: &str) -> Vec<u8> {
    tar([
        (MANIFEST, manifest),
        ("./assignment.json", "{}"),
        ("./__consumer_offsets/kaas-orrery.json", "{}"),
    ])
}

#[test]
fn a_copy_of_kafka_has_times_and_streams_groups() {
    let (tables, extras) = read(&gzip(&tar(kafka(&[])))).unwrap();
    assert!(tables.has_all_groups && tables.skipped.is_empty() && extras.are_streams_listed);
    assert_eq!(extras.under_replicated, Some(Vec::new()));
    let end = extras.time.unwrap().unix_ms();
    let groups = tables.groups.iter().map(|(id, group)| {
        (&**id, group.kind.as_deref().unwrap(), group.lag().unwrap(), end - group.time_ms.unwrap())
    });
    assert_eq!(
        Vec::from_iter(groups),
        [
            ("billing", "Classic", 2, 10_000),
            ("idle", "Classic", 20, 10_000),
            ("mailer", "Consumer", 2, 10_000),
            ("wordcount", "Streams", 2, 2_000)
        ]
    );
}

#[test]
fn the_offsets_of_a_stopped_streams_group_are_unknown() {
    let state = sample("parts/streams-stopped.txt");
    let (tables, extras) =
        read(&tar(kafka(&[("streams.txt", ""), ("streams-state.txt", &state)]))).unwrap();
    let group = &tables.groups["wordcount"];
    assert!(tables.failures.is_empty() && group.is_stopped() && !group.is_unused());
    assert_eq!(Vec::from_iter(extras.streams_without_offsets), ["wordcount"]);
}

#[test]
fn the_list_of_all_groups_omits_those_without_offsets() {
    let list = "GROUP    TYPE     PROTOCOL\nworkers  Classic  connect\nqueue    Share    share\nmanual   Classic\n";
    for (command, is_whole) in [("", true), ("$ kafka-groups.sh --list --consumer\n", false)] {
        let (tables, extras) = read(format!("{command}{list}").as_bytes()).unwrap();
        assert_eq!(Vec::from_iter(tables.groups.keys()), ["manual"]);
        assert_eq!([tables.has_all_groups, extras.are_streams_listed], [is_whole; 2]);
    }
}

#[test]
fn a_new_cluster_has_no_groups_and_no_failure() {
    let mut files = without(kafka(&[]), MANIFEST);
    files.values_mut().for_each(String::clear);
    files.insert(MANIFEST.into(), sample("kafka/kaas-orrery.json"));
    let (tables, _) = read(&tar(files)).unwrap();
    assert!(tables.has_all_groups && tables.groups.is_empty() && tables.failures.is_empty());
}

#[test]
fn under_replicated_rows_leave_the_offsets_topic_as_described() {
    let warning = "[2026-12-31 11:06:50,700] WARN Connection to node 2 could not be established.\n";
    for (text, with_manifest, by_hand) in [
        (&*sample("parts/broker-down.txt"), Some(8), Some(8)),
        ("", Some(0), Some(0)),
        (warning, Some(0), None),
        ("[0.002s][warning][os] Duplicate cpuset\n", Some(0), None),
        ("Your session has expired.\n", None, None),
        ("denied\n", None, None),
        ("\tTopic: ord", None, None),
        (";Topic: orders;Partition: 0;Leader: 0\n", None, None),
        ("\tTopic: orders\tPartition: 0\tLeader: 0\tRepl", None, None),
        ("Error while executing topic command : Timed out\n", None, None),
        ("command terminated with exit code 137\n", None, None),
    ] {
        let files = kafka(&[("under-replicated.txt", text)]);
        for (files, count) in [(files.clone(), with_manifest), (without(files, MANIFEST), by_hand)]
        {
            let (tables, extras) = read(&tar(files)).unwrap();
            assert_eq!(extras.under_replicated.as_ref().map(Vec::len), count, "{text}");
            assert!(extras.under_replicated.iter().flatten().all(|(_, row)| {
                row.replicas.iter().filter(|id| !row.isr.contains(id)).eq(&[2])
            }));
            assert!(tables.partitions().iter().all(|row| row.isr.len() == 3));
        }
    }
}

#[test]
fn a_missing_part_or_any_cut_is_refused() {
    for name in without(kafka(&[]), MANIFEST).keys() {
        let error = read(&tar(without(kafka(&[]), name))).unwrap_err();
        assert!(error.contains(&format!("lists \"{name}\"")), "{error}");
    }
    let (plain, packed) = (tar(kafka(&[])), gzip(&tar(kafka(&[]))));
    for end in (512..plain.len() - 512).step_by(256) {
        assert!(read(&plain[..end]).is_err(), "{end}");
    }
    for cut in (2..packed.len()).rev().step_by(17).map(|end| &packed[..end]) {
        assert!(read(cut).is_err() && read(&tar([("a.tgz", cut)])).is_err());
    }
    let cut = &gzip(sample("kafka/groups.txt").as_bytes())[..150];
    let error = read(&tar([("groups.gz", cut), ("state", sample("kafka/state.txt").as_bytes())]));
    assert!(error.unwrap_err().starts_with("copy/groups.gz: cannot be read"));
}

#[test]
fn an_invalid_manifest_is_never_ignored() {
    let edits: [fn(String) -> String; 5] = [
        |_| String::new(),
        |text| text[..90].to_owned(),
        |text| text.replace("\"format\": 1", "\"format\": 2"),
        |text| text.replace("complete", "failed"),
        |text| text.replace(".000Z", ""),
    ];
    for edit in edits {
        let files = kafka(&[(MANIFEST, &edit(sample("kafka/kaas-orrery.json")))]);
        assert!(read(&tar(files)).unwrap_err().contains(MANIFEST));
        let (volume, _) = volume(&kaas(&edit(sample("parts/kaas-manifest.json"))));
        assert!(volume.gaps().iter().any(Gap::is_damage));
    }
    let alone = tar([(MANIFEST, sample("parts/kaas-manifest.json"))]);
    assert!(read(&alone).unwrap_err().contains("lists \"volume\""));
}

#[test]
fn a_manifest_chooses_neither_a_program_nor_an_option() {
    let source = |old, new| {
        let manifest = sample("kafka/kaas-orrery.json").replace(old, new);
        read(&tar(kafka(&[(MANIFEST, &manifest)]))).unwrap().1.source
    };
    assert!(matches!(
        source("/opt/kafka/bin", "/tmp"),
        Some(Source::Kafka { script_directory: None, .. })
    ));
    for (old, new) in [(".sh", ".py"), ("kafka.acme", "--delete"), ("acme", "\\n")] {
        assert_eq!(source(old, new), None);
    }
}

#[test]
fn a_copy_is_found_however_it_is_packed() {
    let (files, by_hand) = (kafka(&[]), without(kafka(&[]), MANIFEST));
    let zipped = zip(&Vec::from_iter(
        files.iter().map(|(name, text)| (format!("a/b/{name}"), Some(&**text))),
    ));
    for bytes in [
        tar([("step.zip", &*zipped), ("README.md", b"See the ticket.")]),
        zipped,
        tar(files.iter().map(|(name, text)| (format!("{name}.gz"), gzip(text.as_bytes())))),
        tar(by_hand.iter().map(|(name, text)| (name.replace(".txt", ""), text))),
    ] {
        let (tables, extras) = read(&bytes).unwrap();
        assert_eq!((tables.partitions().len(), tables.groups["wordcount"].lag()), (6, Some(2)));
        assert_eq!(extras.under_replicated, Some(Vec::new()));
    }
    let copy = gzip(&kaas(&sample("parts/kaas-manifest.json")));
    for (volume, extras) in [volume(&copy), volume(&tar([("ci/v.tar.gz", &copy)]))] {
        assert_eq!(volume.groups[0].group_id, "kaas-orrery");
        assert!(volume.strays.is_empty() && volume.gaps().is_empty());
        assert!(matches!(extras.source, Some(Source::Kaas { release, .. }) if release == "acme"));
    }
}

#[test]
fn two_copies_are_both_named() {
    let (copy, table) = (tar(kafka(&[])), sample("kafka/groups.txt").into_bytes());
    for (files, names) in [
        ([("a.tar", &copy), ("b.tar", &copy)], ["a.tar", "b.tar"]),
        ([("a/groups", &table), ("b/groups", &table)], ["a", "b"]),
        ([("a.tar", &copy), ("b/groups", &table)], ["a.tar", "b"]),
        ([("a/assignment.json", &table), ("b/kaas-orrery.json", &table)], ["a", "b"]),
    ] {
        let folders = names.map(str::to_owned).into();
        assert_eq!(open(&tar(files), ""), Err(InputError::Several { folders }));
    }
}

#[test]
fn the_search_keeps_the_limits() {
    let (copy, other) = (tar(kafka(&[])), tar([("notes", "")]));
    let deep = tar([("a.tar", tar([("b.tar", &copy)]))]);
    for bytes in [deep, tar((0..9).map(|index| (format!("{index}.tar"), &other)))] {
        assert!(read(&bytes).unwrap_err().contains("Unpack it first"));
    }
    assert_eq!(open(&tar([("a.txt", &copy)]), ""), Err(InputError::NoVolume));
    let limits = Limits { total_bytes: 50_000, unpacked_bytes: 8_000, ..Limits::DEFAULT };
    let logs = tar((0..9).map(|index| (format!("{index}.log.gz"), gzip(&[b'x'; 10_000]))));
    for (bytes, problem) in [
        (logs, Problem::Total { limit: 50_000 }),
        (tar([("a.tar", &copy)]), Problem::Unpacked { limit: 1_000 }),
    ] {
        assert_eq!(open_stream(&mut &*bytes, "", &limits), Err(InputError::Unread { problem }));
    }
}

#[test]
fn the_search_opens_no_credentials_and_can_yield_to_logs() {
    for name in [
        "credentials.txt",
        "acls.txt.gz",
        "credentials",
        "id_rsa",
        "token",
        "admin.properties",
        "group-password",
    ] {
        assert!(!may_hold_tables(name), "{name}");
        assert_eq!(open(&tar([(name, sample("kafka/groups.txt"))]), ""), Err(InputError::NoVolume));
    }
    let bundle = tar(kafka(&[("z.log", "started")]));
    let opened = open_unless_logs(&bundle, "", |path| path == "z.log").finish();
    assert!(read(&bundle).is_ok() && opened == Err(InputError::NoVolume));
}

#[test]
fn an_error_line_is_not_always_a_failure() {
    for (path, expected) in [
        ("parts/unreachable.txt", [true, false]),
        ("kafka/all-groups.txt", [false, true]),
        ("kafka/groups.txt", [false; 2]),
        ("kafka/under-replicated.txt", [false; 2]),
    ] {
        let output = ToolOutput::of(&sample(path));
        assert_eq!([output.has_failed, output.has_streams_groups], expected, "{path}");
    }
    assert!(!ToolOutput::of(&sample("parts/streams-stopped.txt")).has_failed);
}

#[test]
fn each_broker_keeps_its_own_settings_with_all_their_lines() {
    let folder = orrery_testing::tests().join("cases/safe/parser");
    let read = |name: &str| orrery_testing::read(&folder.join(name));
    let cases: Vec<serde_json::Value> = serde_json::from_str(&read("expected.json")).unwrap();
    assert_eq!(cases.len(), 2);
    for case in cases {
        let output = read(case["input"].as_str().unwrap());
        for text in [output.replace('\n', "\r\n"), output] {
            let settings = orrery_input::copy::broker_settings(&text, true);
            assert_eq!(serde_json::json!(settings), case["brokerSettings"]);
        }
    }
}
