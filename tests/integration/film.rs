//! Films of scenarios: the same story as a run, from any moment and in any version.

use orrery::protocol::event::{Event, EventKind};
use orrery::scenario::{self, Film, Picture, Scenario, Stride};
use support::{files, parse};

use crate::support;

#[test]
fn a_film_shows_what_a_run_does() {
    for folder in FOLDERS {
        for file in files(folder) {
            let scenario = parse(&file);
            let end = scenario.steps.last().unwrap().at;
            let run = scenario::run(&scenario, None);
            let film = Film::new(scenario, end).unwrap();
            let played: Vec<_> = film.events().iter().map(ToString::to_string).collect();
            // Expectations can make a run longer, and films leave quiet heartbeats out.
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
    words
        .windows(3)
        .any(|words| (words[0], words[2]) == ("Heartbeat", "NONE"))
}

fn time(line: &str) -> u64 {
    let (time, _) = line.strip_prefix("t=").unwrap().split_once(' ').unwrap();
    time.parse().unwrap()
}

#[test]
fn any_moment_is_as_if_played_up_to_there() {
    for flavor in ["kaas", "kafka"] {
        let film = Film::new(crash(flavor), MINUTES).unwrap();
        assert!(film.len() > 10, "{} frames", film.len());
        for frame in film.frames().iter().step_by(5) {
            let frames = film.frames_by(frame.at);
            let up_to = Film::new(crash(flavor), frame.at).unwrap();
            // Quiet heartbeats after a frame only put off the ends of sessions.
            let shown = |film: &Film, frames| Picture {
                at: frame.at,
                next: Vec::new(),
                ..film.picture(frames)
            };
            assert_eq!(shown(&film, frames), shown(&up_to, up_to.len()));
            assert_eq!(film.events()[..film.events_before(frames)], *up_to.events());
        }
    }
}

#[test]
fn another_version_of_the_story_is_as_if_played_anew() {
    let film = Film::new(crash("kaas"), MINUTES).unwrap();
    let told = |drop: Option<usize>, add: Option<&str>| film.scenario().edited(drop, add).unwrap();
    let last = film.scenario().steps.len() - 1;
    let versions = [
        told(Some(last), None),
        told(
            None,
            Some(r#"{"at": 45000, "client": "crash", "id": "orders-a"}"#),
        ),
        told(
            Some(0),
            Some(r#"{"at": 60000, "cluster": "drain", "broker": "kaas-2"}"#),
        ),
        film.scenario().clone(),
    ];
    for version in versions {
        let mut retold = film.retold(version.clone()).unwrap();
        assert!(retold.go_on(MINUTES, u64::MAX).unwrap());
        let anew = Film::new(version, MINUTES).unwrap();
        assert_eq!(retold.events(), anew.events());
        assert_eq!(retold.frames(), anew.frames());
        assert_eq!(
            retold.picture(retold.len() / 2),
            anew.picture(anew.len() / 2)
        );
        assert_eq!(retold.bills(u32::MAX), anew.bills(u32::MAX));
    }
}

#[test]
fn two_versions_part_where_the_first_thing_differs() {
    let film = Film::new(crash("kaas"), MINUTES).unwrap();
    assert_eq!(film.parts_from(&film), None);
    let last = film.scenario().steps.len() - 1;
    let drain = r#"{"at": 60000, "cluster": "drain", "broker": "kaas-1"}"#;
    let drained = film.scenario().edited(Some(last), Some(drain)).unwrap();
    let mut drained = film.retold(drained).unwrap();
    // Piece by piece comes to the same.
    while !drained.go_on(MINUTES, 7).unwrap() {}
    let parting = film.parts_from(&drained).unwrap();
    let name = |event: Option<&Event>| event.map(|event| (event.at, event.what.name()));
    assert_eq!(name(parting.one), Some((60_000, "BrokerStopped")));
    assert_eq!(name(parting.other), Some((60_000, "BrokerDrains")));
    assert_eq!(
        film.frames()[parting.frames as usize].step,
        Some(last as u32)
    );
}

#[test]
fn strides_go_from_one_thing_of_a_kind_to_the_next_and_back() {
    let film = Film::new(crash("kafka"), MINUTES).unwrap();
    let is_stable =
        |event: &Event| matches!(event.what, EventKind::StateChanged { to: "Stable", .. });
    let rounds = film
        .events()
        .iter()
        .filter(|event| is_stable(event))
        .count();
    let mut stops = vec![0];
    while stops.last() != Some(&film.len()) {
        stops.push(film.next(stops[stops.len() - 1], Stride::Rebalance));
    }
    assert_eq!(stops.len(), rounds + 2, "the start, each round, the end");
    let mut back = vec![film.len()];
    while back.last() != Some(&0) {
        back.push(film.previous(back[back.len() - 1], Stride::Rebalance));
    }
    back.reverse();
    assert_eq!(back, stops);
}

#[test]
fn the_same_story_plays_in_the_other_system() {
    let kaas = crash("kaas").edited(None, Some(r#"{"at": 90000, "cluster": "recompute"}"#));
    let kaas = kaas.unwrap();
    let kafka = scenario::twin(&kaas).unwrap();
    assert_eq!(kafka.left_out, [5]);
    let back = scenario::twin(&kafka.scenario).unwrap();
    assert_eq!(back.left_out, [] as [u32; 0]);
    let steps = |story: &Scenario| {
        let steps = story.steps.iter().map(|step| step.source.to_text());
        steps.collect::<Vec<_>>()
    };
    let taken_over = (1..50)
        .step_by(3)
        .map(|partition: u32| partition.to_string());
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
    let generations = [&kaas, &kafka.scenario].map(|story| {
        let film = Film::new(story.clone(), MINUTES).unwrap();
        let groups = film.picture(film.len()).groups.into_iter();
        groups
            .map(|group| (group.coordinator.unwrap(), group.generation_id))
            .collect::<Vec<_>>()
    });
    let told = generations.map(|groups| format!("{groups:?}"));
    assert_eq!(
        told,
        [
            r#"[("kaas-2", 1), ("kaas-2", 1)]"#,
            r#"[("kaas-2", 1), ("kaas-0", 1)]"#,
        ]
    );
}

#[test]
fn clients_hear_other_things_in_the_other_system() {
    let kaas = crash("kaas");
    let kafka = scenario::twin(&kaas).unwrap().scenario;
    let [kaas, kafka] = [kaas, kafka].map(|story| Film::new(story, MINUTES).unwrap());
    let told = scenario::heard(&kaas, &kafka).into_iter().map(|heard| {
        let [one, other] = heard.times;
        let verdict = heard.differs.map_or("same", |verdict| verdict.as_str());
        let rules: Vec<_> = heard.rules.iter().map(|rule| rule.as_str()).collect();
        let (request, error) = (heard.request, heard.error);
        format!(
            "{request} {error}: {one} {other} {verdict} {}",
            rules.join(" ")
        )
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
    let film = Film::new(scenario::parse(text).unwrap(), 10).unwrap();
    let told: Vec<_> = film
        .impossible()
        .iter()
        .map(|(step, why)| (*step, why.text()))
        .collect();
    assert_eq!(
        told,
        [(
            1,
            "$j.memberId has no value: that request was not answered".to_owned()
        )]
    );
    assert_eq!(film.frames().last().unwrap().step, Some(2));
}

#[test]
fn a_broker_that_had_handed_over_already_hands_over_nothing_when_it_dies() {
    let drained = r#"{"at": 3000, "cluster": "drain", "broker": "kaas-1"}"#;
    let kaas = crash("kaas").edited(None, Some(drained)).unwrap();
    let kafka = scenario::twin(&kaas).unwrap().scenario;
    let steps = kafka.steps.iter().map(|step| step.source.to_text());
    let handed: Vec<String> = steps.filter(|step| step.contains("leader")).collect();
    assert_eq!(handed.len(), 1, "{handed:?}");
    assert!(handed[0].contains(r#""at":3000"#), "{handed:?}");
}

/// Two groups of two consumers; after a minute a broker dies.
fn crash(flavor: &str) -> Scenario {
    let clients = ["orders-a", "orders-b", "search-a", "search-b"];
    let starts = clients.map(|id| {
        let group = &id[..6];
        format!(r#"{{"at":0,"client":"start","id":"{id}","group":"{group}"}},"#)
    });
    let clock = if flavor == "kaas" {
        r#""clock":"auto","#
    } else {
        ""
    };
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
        let story = format!(
            r#"{{"scenario": 1, "name": "s", "title": "s", "flavor": "{flavor}", "topics": {{"t": 2, "u": 1}}, "steps": [
                {{"client": "start", "id": "c", "group": "g"}},
                {{"client": "start", "id": "d", "group": "h", "topics": ["u"]}},
                {{"at": 60000, "client": "crash", "id": "c"}},
                {{"at": 61000, "cluster": "deleteTopic", "topic": "t"}},
                {{"at": 600000, "cluster": "createTopic", "topic": "t", "partitions": 2}},
                {{"at": 605000, "client": "crash", "id": "d"}}]}}"#
        );
        let film = Film::new(scenario::parse(&story).unwrap(), 610_000).unwrap();
        let bills = film.bills(u32::MAX);
        let unread = |group: &str| {
            let readings = bills.get(group).unwrap().partitions.iter();
            let readings = readings.map(|(at, reading)| (&*at.topic, reading.unread_ms));
            readings.collect::<Vec<_>>()
        };
        assert_eq!(unread("g"), [("t", 11_000), ("t", 11_000), ("u", 550_000)]);
        assert_eq!(unread("h"), [("u", 5_000)]);
    }
}
