//! Which files of a volume are read, and what an unread or refused one gives.

use orrery_analysis::volume::report::analyze;
use orrery_analysis::volume::{File, FileKind, NOT_UTF8, Severity, Volume, may_open};
use orrery_model::kaas::file_names::is_secret;
use serde_json::json;

use super::{assignment_file, json_of, line_of, report_of};
use crate::samples::files_of;

#[test]
fn credentials_and_acls_are_dropped_unread() {
    let mut files = files_of("healthy");
    let whole = json_of(&analyze(&Volume::read(files.clone())));
    for name in ["credentials.json", "acls.json", "credentials.json.tmp"] {
        let text = Some("{\"secret\":\"hunter2\"".to_owned());
        files.push(File {
            path: format!("healthy/__cluster/{name}"),
            kind: FileKind::File,
            text,
            problem: None,
            ..File::default()
        });
    }
    let volume = Volume::read(files);
    assert!(!format!("{volume:?}").contains("hunter2"));
    assert_eq!(json_of(&analyze(&volume)), whole);
}

#[test]
fn detects_copies_of_secrets_but_not_group_files() {
    let secret =
        ["acls.json", "__cluster/Credentials.json", "credentials (1).json", "credentials.json.bak"];
    let plain = [
        "acls-sync.json",
        "credentialsstore.json",
        "__consumer_offsets/credentials.json",
        "__consumer_offsets/team/credentials.json",
        "",
    ];
    assert_eq!(secret.map(is_secret), [true; 4]);
    assert_eq!(plain.map(is_secret), [false; 5]);
}

#[test]
fn only_coordination_files_may_be_opened() {
    let known = [
        "data/__cluster/assignment.json",
        "__cluster/assignment.json.tmp",
        "__consumer_offsets/a/b.json",
        "x/txn_state/slot-3.json",
        "marker_queue/to-kaas-1/7-0.json",
    ];
    let unrelated = [
        "__cluster/.credentials.json.swp",
        "__consumer_offsets/.credentials.json.swp",
        "__cluster/old-credentials.json",
        "__cluster/credentials.json.d/x.json",
        "__cluster/assignment.json.bak",
        "__cluster/4913",
        "txn_state/.nfs0001",
    ];
    assert_eq!(known.map(may_open), [true; 5]);
    assert_eq!(unrelated.map(may_open), [false; 7]);
}

#[test]
fn accepts_a_lone_assignment_and_an_empty_volume() {
    let alone = files_of("mid-rollout")
        .into_iter()
        .find(|file| file.path.ends_with("/assignment.json"))
        .unwrap();
    let report = analyze(&Volume::read(vec![alone]));
    assert_eq!((report.totals.groups, report.totals.explicit, report.totals.files), (28, 28, 0));
    let nothing = analyze(&Volume::read(Vec::new()));
    assert_eq!(
        nothing.findings.iter().map(line_of).collect::<Vec<_>>(),
        ["error assignment-missing assignment.json"]
    );
    assert!(!nothing.assignment_accepted);
    assert_eq!(nothing.assignment_version, None);
}

/// It must not be mistaken for a healthy cluster or for a missing assignment.
#[test]
fn unreadable_assignment_is_an_error() {
    let unread = |path: &str, kind| File {
        path: path.to_owned(),
        kind,
        text: None,
        problem: Some("cut off".to_owned()),
        ..File::default()
    };
    for unread in [unread("assignment.json", FileKind::File), unread(".", FileKind::Dir)] {
        let report = analyze(&Volume::read(vec![unread]));
        let found = report.findings.iter();
        assert_eq!(
            found.map(|found| found.message.text()).collect::<Vec<_>>(),
            ["This tool could not read assignment.json: cut off."]
        );
        assert_eq!(line_of(&report.findings[0]), "error assignment-unreadable assignment.json");
    }
}

/// The report would otherwise omit groups silently.
#[test]
fn unreadable_directory_is_an_error() {
    let file = |path: &str, text: Option<&str>, problem: Option<&str>| File {
        path: path.to_owned(),
        kind: FileKind::File,
        text: text.map(str::to_owned),
        problem: problem.map(str::to_owned),
        ..File::default()
    };
    let volume = Volume::read(vec![
        assignment_file("main dead, main alive | a=main"),
        file("__consumer_offsets", None, Some("a link")),
        file("txn_state", None, None),
        file("producer_ids/main.json", Some("{\"nextBlock\":2000}"), None),
        file("producer_fences/from-main.json", None, Some(NOT_UTF8)),
    ]);
    let report = analyze(&volume);
    let severe = report.findings.iter().filter(|finding| finding.kind.severity < Severity::Info);
    let messages: Vec<String> = severe.map(|finding| finding.message.text()).collect();
    assert_eq!(
        messages,
        [
            "This tool could not read all of __consumer_offsets: a link.",
            "Broker \"main\" is listed 2 times. Each listing counts in the hash; the last one sets its health.",
            "Brokers cannot parse the producer fences of main: It is not UTF-8. They ignore the file, and main cannot add to it.",
            "This tool could not read all of txn_state: it is not a directory.",
        ]
    );
}

#[test]
fn rejected_assignment_is_located_and_leaves_groups_unserved() {
    let mut files = files_of("messy");
    for file in &mut files {
        if file.path.ends_with("/assignment.json") {
            file.text = file.text.as_ref().map(|text| text.replace("\"dead\"", "\"asleep\""));
        }
    }
    let report = analyze(&Volume::read(files));
    assert!(!report.assignment_accepted);
    let finding =
        report.findings.iter().find(|finding| finding.code() == "assignment-refused").unwrap();
    assert_eq!(
        (finding.path.as_deref(), finding.at.map(|at| (at.line, at.column))),
        (Some("$.brokers[3].health"), Some((1, 387)))
    );
    assert!(report.groups.iter().all(|group| group.coordinator.is_none() && !group.served));
    assert!(report.groups.iter().any(|group| group.group_id == "beyond-2-53"));
}

#[test]
fn offsets_beyond_53_bits_stay_exact() {
    let report = report_of("messy");
    let group = report["groups"]
        .as_array()
        .unwrap()
        .iter()
        .find(|group| group["groupId"] == "beyond-2-53")
        .unwrap();
    assert_eq!(
        group["offsets"],
        json!([
            {"topic": "beans", "partition": 0, "offset": "9007199254740993", "metadata": null},
            {"topic": "beans", "partition": 1, "offset": "9223372036854775807", "metadata": null},
        ])
    );
}
