//! Lists and broker names as people type them.

use orrery_input::brokers::{new_broker, parse_brokers, resolve_broker};
use orrery_input::detect::is_file_name_of;
use orrery_input::list::parse_ids;

const BROKERS: [&str; 3] = ["kaas-0", "kaas-1", "kaas-11"];

fn ids(text: &str, known: &[&str]) -> Vec<String> {
    parse_ids(text, &|id| known.contains(&id)).unwrap().ids
}

#[test]
fn every_layout_gives_the_same_ids() {
    let [header, separated] = [Some("list-header"), Some("list-separated")];
    for (text, note) in [
        ("pay\nnightly report\n", None),
        ("\u{feff}pay \r\n\r\n\tnightly report\u{a0}\r\npay", None),
        ("pay\rnightly report", None),
        ("```text\npay\nnightly report\n```", None),
        ("group,lag\npay,1\nnightly report,2\nTotal,3", header),
        ("# active\n- pay\n- 'nightly report'", None),
        ("pay,\nnightly report,\n,", None),
        (r#"["pay", "nightly report"]"#, None),
        ("Defaulted container \"kaas\" out of: kaas\npay\nnightly report", None),
        ("pay, nightly report", separated),
        ("pay，nightly report", separated),
        ("\"pay\";\"nightly report\"", separated),
        ("pay  Stable\nnightly report  Empty", Some("list-first-column")),
        ("GROUP\npay\nnightly report", header),
        ("GROUP          STATE\npay            Stable\nnightly report Empty", header),
        (
            "GROUP LAG\npay   1\n\nConsumer group 'x' has no active members.\nGROUP          LAG\nnightly report 2",
            header,
        ),
        ("BROKER  GROUP\n1       pay\n2       nightly report", header),
        ("Export of May\nsep=;\nOwner;Group ID\n\"a;b\";pay\nc;nightly report\n;", header),
        ("消费者组\t状态\npay\tStable\nnightly report\tEmpty", header),
        ("| group | lag |\n|---|---|\n| pay | 1 |\n| nightly report | 2 |", header),
    ] {
        let list = parse_ids(text, &|_| false).unwrap();
        assert_eq!(list.ids, ["pay", "nightly report"], "{text}");
        assert_eq!(list.notes.first().map(|note| note.key.id), note, "{text}");
    }
}

#[test]
fn known_ids_decide_between_two_readings() {
    let odd = ["GROUP", "a,b", "blank ", "# x", "\"q\"", "---"];
    assert_eq!(ids(&odd.join("\n"), &odd), odd);
    assert_eq!(ids("a b", &["a", "b"]), ["a", "b"]);
    assert_eq!(ids("a\nGROUP\n[x]", &[]), ["a", "GROUP", "[x]"]);
    assert_eq!(ids("GROUP  STATE\nGROUP  Empty", &["GROUP"]), ["GROUP"]);
}

#[test]
fn broken_json_is_not_read_as_ids() {
    for text in [r#"["a","#, "[1]", r#"{"groups":["a"]}"#, "['a']"] {
        assert_eq!(parse_ids(text, &|_| false).unwrap_err().key.id, "list-json", "{text}");
    }
}

#[test]
fn a_failed_export_is_not_read_as_ids() {
    for (text, key) in [
        ("Error: Executing consumer group command failed", "list-command-failed"),
        ("group,lag\n\"a\nb\",1", "list-unclosed-quote"),
        ("state,lag\nStable,1", "list-no-column"),
    ] {
        assert_eq!(parse_ids(text, &|_| false).unwrap_err().key.id, key);
    }
    for text in ["", "group,state\n"] {
        let list = parse_ids(text, &|_| false).unwrap();
        assert_eq!(list.notes.last().unwrap().key.id, "list-empty");
    }
}

#[test]
fn pod_names_resolve_to_brokers() {
    for name in
        ["kaas-1", " KAAS-1", "prod-kaas-1", "pod/kaas-kaas-1", "a-kaas-1.headless.ns.svc:9092"]
    {
        assert_eq!(resolve_broker(name, &BROKERS).unwrap(), "kaas-1", "{name}");
    }
    assert_eq!(resolve_broker("A", &["a", "A"]).unwrap(), "A");
    assert!(resolve_broker("kaas-1", &["a-kaas-1", "b-kaas-1"]).is_err());
}

#[test]
fn a_misspelling_gets_a_suggestion_and_another_ordinal_does_not() {
    let error = |name| resolve_broker(name, &BROKERS).unwrap_err().to_string();
    for name in ["kass-1", "kaas1", "kaas_1", "1"] {
        assert!(error(name).ends_with("Did you mean \"kaas-1\"?"), "{name}");
    }
    assert!(!error("kaas-9").contains("Did you mean"));
}

#[test]
fn new_brokers_are_spelled_like_the_others() {
    assert_eq!(new_broker("Prod-Kaas-3", &BROKERS).unwrap(), "kaas-3");
    assert_eq!(new_broker("Extra", &BROKERS).unwrap(), "Extra");
    assert_eq!(new_broker("2", &["0", "1"]).unwrap(), "2");
    assert_eq!(new_broker("2", &BROKERS).unwrap_err().key.id, "broker-is-a-number");
    for text in ["2", "kaas-0 kaas-1", "kaas-0；kaas-1", r#"["kaas-0", "kaas-1"]"#] {
        assert_eq!(parse_brokers(text).unwrap(), ["kaas-0", "kaas-1"], "{text}");
    }
    assert!(parse_brokers("65").is_err());
}

#[test]
fn a_copied_file_keeps_its_scenario_name() {
    for stem in ["join (1)", "join copy 2", "Copy of Join", "join - 副本", "join.JSON"] {
        assert!(is_file_name_of(stem, "join"), "{stem}");
    }
    assert!(!is_file_name_of("rejoin", "join"));
}
