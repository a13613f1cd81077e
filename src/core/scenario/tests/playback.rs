//! Playback: seeking, branching and translating give the same events as a fresh run.

use orrery_model::protocol::event::Event;
use orrery_model::sim::Snapshot;
use orrery_scenario::{self as scenario, Playback, Scenario};
use orrery_testing as support;
use support::{files, parse};

#[test]
fn a_playback_has_the_events_of_a_run() {
    for folder in FOLDERS {
        for file in files(folder) {
            let scenario = parse(&file);
            let end = scenario.steps.last().unwrap().at;
            let run = scenario::run(&scenario, None);
            let playback = Playback::new(scenario, end).unwrap();
            let mut played: Vec<_> = playback.events().iter().map(ToString::to_string).collect();
            // A playback keeps those that changed something.
            played.retain(|line| !(is_quiet(line) && line.contains("ConsumerGroupHeartbeat")));
            // Expectations can make a run longer, and playbacks leave successful heartbeats out.
            let shown = |line: &&str| time(line) <= end && !is_quiet(line);
            let run = run.trace();
            let run: Vec<_> = run.lines().filter(shown).collect();
            assert!(played.iter().eq(&run), "{}", file.display());
        }
    }
}

/// A heartbeat that finds everything in order.
fn is_quiet(line: &str) -> bool {
    let words: Vec<&str> = line.split(' ').collect();
    words.windows(3).any(|words| words[0].ends_with("Heartbeat") && words[2] == "NONE")
}

fn time(line: &str) -> u64 {
    let (time, _) = line.strip_prefix("t=").unwrap().split_once(' ').unwrap();
    time.parse().unwrap()
}

#[test]
fn seeking_equals_running_up_to_that_time() {
    for flavor in ["kaas", "kafka"] {
        let playback = Playback::new(crash(flavor), MINUTES).unwrap();
        assert!(playback.len() > 10, "{} frames", playback.len());
        for frame in playback.frames().iter().step_by(5) {
            let frames = playback.frames_by(frame.at);
            let up_to = Playback::new(crash(flavor), frame.at).unwrap();
            // Quiet heartbeats after a frame only put off the ends of sessions.
            let shown = |playback: &Playback, frames| Snapshot {
                at: frame.at,
                next: Vec::new(),
                ..playback.snapshot(frames)
            };
            assert_eq!(shown(&playback, frames), shown(&up_to, up_to.len()));
            assert_eq!(playback.events()[..playback.events_before(frames)], *up_to.events());
        }
    }
}

#[test]
fn a_branch_equals_a_fresh_run() {
    let playback = Playback::new(crash("kaas"), MINUTES).unwrap();
    let told = |drop: Option<usize>, add: Option<&str>| edited(playback.scenario(), drop, add);
    let last = playback.scenario().steps.len() - 1;
    let versions = [
        told(Some(last), None),
        told(None, Some(r#"{"at": 45000, "client": "crash", "id": "orders-a"}"#)),
        told(Some(0), Some(r#"{"at": 60000, "cluster": "drain", "broker": "kaas-2"}"#)),
        playback.scenario().clone(),
    ];
    for version in versions {
        let mut branch = playback.branch(version.clone()).unwrap();
        assert!(branch.advance(MINUTES, u64::MAX).unwrap());
        let anew = Playback::new(version, MINUTES).unwrap();
        assert_eq!(branch.events(), anew.events());
        assert_eq!(branch.frames(), anew.frames());
        assert_eq!(branch.snapshot(branch.len() / 2), anew.snapshot(anew.len() / 2));
        assert_eq!(branch.impact(u32::MAX), anew.impact(u32::MAX));
    }
}

#[test]
fn the_first_difference_of_two_runs_is_found() {
    let playback = Playback::new(crash("kaas"), MINUTES).unwrap();
    assert_eq!(playback.first_difference(&playback), None);
    let last = playback.scenario().steps.len() - 1;
    let drain = r#"{"at": 60000, "cluster": "drain", "broker": "kaas-1"}"#;
    let drained = edited(playback.scenario(), Some(last), Some(drain));
    let mut drained = playback.branch(drained).unwrap();
    // Piece by piece comes to the same.
    while !drained.advance(MINUTES, 7).unwrap() {}
    let parting = playback.first_difference(&drained).unwrap();
    let name = |event: Option<&Event>| event.map(|event| (event.at, event.what.name()));
    assert_eq!(name(parting.one), Some((60_000, "BrokerStopped")));
    assert_eq!(name(parting.other), Some((60_000, "BrokerDrains")));
    assert_eq!(playback.frames()[parting.frames as usize].step, Some(last as u32));
}

#[test]
fn the_same_story_plays_in_the_other_system() {
    let kaas = edited(&crash("kaas"), None, Some(r#"{"at": 90000, "cluster": "recompute"}"#));
    let kafka = scenario::translate(&kaas).unwrap();
    assert_eq!(kafka.left_out, [5]);
    let back = scenario::translate(&kafka.scenario).unwrap();
    assert_eq!(back.left_out, [] as [u32; 0]);
    let steps = |scenario: &Scenario| {
        let steps = scenario.steps.iter().map(|step| step.source.to_text());
        steps.collect::<Vec<_>>()
    };
    let taken_over = (1..50).step_by(3).map(|partition: u32| partition.to_string());
    let taken_over = taken_over.collect::<Vec<_>>().join(",");
    assert_eq!(
        steps(&kafka.scenario)[4..],
        [
            r#"{"at":60000,"cluster":"kill","broker":"kaas-1"}"#.to_owned(),
            format!(
                r#"{{"at":69000,"cluster":"leader","partition":[{taken_over}],"broker":"kaas-2"}}"#
            ),
        ]
    );
    assert_eq!(steps(&back.scenario), steps(&kaas)[..5]);
    let generations = [&kaas, &kafka.scenario].map(|scenario| {
        let playback = Playback::new(scenario.clone(), MINUTES).unwrap();
        let groups = playback.snapshot(playback.len()).groups.into_iter();
        groups.map(|group| (group.coordinator.unwrap(), group.generation_id)).collect::<Vec<_>>()
    });
    let told = generations.map(|groups| format!("{groups:?}"));
    assert_eq!(told, [r#"[("kaas-2", 1), ("kaas-2", 1)]"#, r#"[("kaas-2", 1), ("kaas-0", 1)]"#,]);
}

#[test]
fn clients_hear_other_things_in_the_other_system() {
    let kaas = crash("kaas");
    let kafka = scenario::translate(&kaas).unwrap().scenario;
    let [kaas, kafka] = [kaas, kafka].map(|scenario| Playback::new(scenario, MINUTES).unwrap());
    let told = scenario::response_counts(&kaas, &kafka).into_iter().map(|heard| {
        let [one, other] = heard.times;
        let verdict = heard.differs.map_or("same", |verdict| verdict.as_str());
        let rules: Vec<_> = heard.rules.iter().map(|rule| rule.as_str()).collect();
        let (request, error) = (heard.request, heard.error);
        format!("{request} {error}: {one} {other} {verdict} {}", rules.join(" "))
    });
    assert_eq!(
        told.collect::<Vec<_>>(),
        [
            " DISCONNECTED: 2 2 same closed-connection",
            "FindCoordinator COORDINATOR_NOT_AVAILABLE: 0 120 by-design find",
            "FindCoordinator NONE: 6 6 same find-coordinator",
            "Heartbeat UNKNOWN_MEMBER_ID: 2 0 by-design known-member",
            "JoinGroup MEMBER_ID_REQUIRED: 0 4 by-design member-id-required",
            "JoinGroup NONE: 6 4 by-design round",
            "OffsetFetch NONE: 6 4 by-design cold-cache",
            "SyncGroup NONE: 6 4 by-design assign",
        ]
    );
}

#[test]
fn a_step_that_is_impossible_is_told_and_the_story_goes_on() {
    let text = r#"{"scenario":1,"name":"s","title":"s","flavor":"kaas","steps":[
        {"as":"j","request":"JoinGroup","body":{"groupId":"g"}},
        {"request":"Heartbeat","body":{"groupId":"g","memberId":"$j.memberId"}},
        {"at":10,"cluster":"kill","broker":"kaas-0"}]}"#;
    let playback = Playback::new(scenario::parse(text).unwrap(), 10).unwrap();
    let told: Vec<_> =
        playback.rejected_steps().iter().map(|(step, why)| (*step, why.text())).collect();
    assert_eq!(told, [(1, "$j.memberId has no value: that request was not answered".to_owned())]);
    assert_eq!(playback.frames().last().unwrap().step, Some(2));
}

#[test]
fn a_broker_that_had_handed_over_already_hands_over_nothing_when_it_dies() {
    let drained = r#"{"at": 3000, "cluster": "drain", "broker": "kaas-1"}"#;
    let kaas = edited(&crash("kaas"), None, Some(drained));
    let kafka = scenario::translate(&kaas).unwrap().scenario;
    let steps = kafka.steps.iter().map(|step| step.source.to_text());
    let handed: Vec<String> = steps.filter(|step| step.contains("leader")).collect();
    assert_eq!(handed.len(), 1, "{handed:?}");
    assert!(handed[0].contains(r#""at":3000"#), "{handed:?}");
}

/// The scenario without the step at index `drop`, and with `add` at its time.
fn edited(scenario: &Scenario, drop: Option<usize>, add: Option<&str>) -> Scenario {
    let mut file: serde_json::Value = serde_json::from_str(&scenario.to_text()).unwrap();
    let steps = file["steps"].as_array_mut().unwrap();
    if let Some(index) = drop {
        steps.remove(index);
    }
    steps.extend(add.map(|step| step.parse::<serde_json::Value>().unwrap()));
    steps.sort_by_key(|step| step["at"].as_u64());
    scenario::parse(&file.to_string()).unwrap()
}

/// Two groups of two consumers; after a minute a broker dies.
fn crash(flavor: &str) -> Scenario {
    let clients = ["orders-a", "orders-b", "search-a", "search-b"];
    let starts = clients.map(|id| {
        let group = &id[..6];
        format!(r#"{{"at":0,"client":"start","id":"{id}","group":"{group}"}},"#)
    });
    let clock = if flavor == "kaas" { r#""clock":"auto","# } else { "" };
    let text = format!(
        r#"{{"scenario":1,"name":"s","title":"s","flavor":"{flavor}",{clock}
        "brokers":["kaas-0","kaas-1","kaas-2"],"steps":[{}
        {{"at":60000,"cluster":"kill","broker":"kaas-1"}}]}}"#,
        starts.concat()
    );
    scenario::parse(&text).unwrap()
}

const MINUTES: u64 = 120_000;
const FOLDERS: &[&str] = &[
    "vectors/kafka",
    "vectors/kafka-recorded",
    "vectors/kaas",
    "vectors/kaas-edges",
    "vectors/incidents",
    "scenarios",
    "scenarios/clients",
];

#[test]
fn a_topic_that_does_not_exist_needs_no_reader() {
    for flavor in ["kaas", "kafka"] {
        let scenario = format!(
            r#"{{"scenario": 1, "name": "s", "title": "s", "flavor": "{flavor}", "topics": {{"t": 2, "u": 1}}, "steps": [
                {{"client": "start", "id": "c", "group": "g"}},
                {{"client": "start", "id": "d", "group": "h", "topics": ["u"]}},
                {{"at": 60000, "client": "crash", "id": "c"}},
                {{"at": 61000, "cluster": "deleteTopic", "topic": "t"}},
                {{"at": 600000, "cluster": "createTopic", "topic": "t", "partitions": 2}},
                {{"at": 605000, "client": "crash", "id": "d"}}]}}"#
        );
        let playback = Playback::new(scenario::parse(&scenario).unwrap(), 610_000).unwrap();
        let bills = playback.impact(u32::MAX);
        let unread = |group: &str| {
            let readings = bills.get(group).unwrap().partitions.iter();
            let readings = readings.map(|(at, reading)| (&*at.topic, reading.unread_ms));
            readings.collect::<Vec<_>>()
        };
        assert_eq!(unread("g"), [("t", 11_000), ("t", 11_000), ("u", 550_000)]);
        assert_eq!(unread("h"), [("u", 5_000)]);
    }
}
