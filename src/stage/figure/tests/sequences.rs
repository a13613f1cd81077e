//! Seeded sequences of actions, in both systems. The session's tests of the answer use them too.

use orrery_testing::random::Random;

use super::support::*;

/// Only pins name this group.
pub const MISSPELT: &str = "biling";
const HOSTILE_IDS: [&str; 8] = [
    "__proto__",
    "../x",
    "<script>alert(1)</script>",
    "订单处理服务的消费者组",
    "a.very.long.group.id.that.names.its.team.its.service.and.its.environment",
    "WWWWWWWWWWWWWWWWWWWWWWWW",
    "with space, comma",
    "right\u{202e}to-left",
];

/// The session after each edit of a seed, paused at that edit's start, with the edits so far.
pub fn sessions(seed: u64) -> Vec<(String, Session)> {
    let mut random = Random::new(seed);
    let systems = random.one_of(&[Systems::Kaas, Systems::Kaas, Systems::Kafka, Systems::Both]);
    let (origin, start) = if seed % 6 == 5 {
        ("volume", volume())
    } else if seed.is_multiple_of(2) {
        ("0.3.7", Session::example_in(Version::V0_3_7).unwrap())
    } else {
        ("example", example())
    };
    let mut session = shown(&start, systems);
    let (mut name, mut all) = (format!("{origin}, {systems:?}"), Vec::new());
    for _ in 0..2 + random.below(3) {
        let phases = session.phases().len() as u64;
        if phases > 1 && random.below(4) == 0 {
            let phase = random.below(phases) as usize;
            session.seek_phase(phase);
            name += &format!(", at phase {phase}");
        }
        for edit in edits(&mut random, &session) {
            // A broker that is down cannot be killed, for example.
            let Ok(job) = session.edit(&edit) else {
                continue;
            };
            name += &format!(", {edit:?}").chars().take(60).collect::<String>();
            session = job.finish().unwrap();
            all.push((name.clone(), session.clone()));
            session.finish_playing();
        }
    }
    if systems == Systems::Kaas && random.below(3) == 0 {
        all.push((name + ", in Kafka", shown(&session, Systems::Kafka)));
    }
    all
}

/// Sessions in which a harm never ends, each paused at the start of its last edit.
pub fn unrecovered() -> Vec<(String, Session)> {
    let start = example();
    let pin = rewritten(&start, |file| {
        file["consumerGroups"] =
            serde_json::json!([{"groupId": "billing", "broker": "kaas-9", "epoch": 1}]);
    });
    let alone = after(&start, [consumer("billing-1", Command::Stop { leaves: None })]);
    vec![
        ("a pin to no broker".into(), begin(&start, pin)),
        ("no consumer left".into(), begin(&alone, consumer("billing-2", Command::Crash))),
    ]
}

/// The files of the example after a pin and a failover, opened as a volume.
fn volume() -> Session {
    let source = after(&example(), [pin("search", Some("kaas-0")), kill("kaas-1")]);
    let cluster = source.primary().simulation().system().kaas().unwrap();
    let file = |path: Arc<str>| (path.to_string(), cluster.file_text(&path).unwrap().to_string());
    let files = cluster.file_paths().into_iter().map(file).collect();
    Session::of_volume(files, Default::default()).unwrap().finish().unwrap()
}

/// The session at each phase of its action, and at the action's end.
pub fn frames(session: &Session) -> impl Iterator<Item = (String, Session)> {
    let phases = (0..session.phases().len()).map(|index| {
        let mut paused = session.clone();
        paused.seek_phase(index);
        (format!("phase {index}"), paused)
    });
    phases.chain([("end".to_owned(), after(session, []))])
}

fn edits(random: &mut Random, session: &Session) -> Vec<Edit> {
    let scene = session.primary().scene();
    let broker = scene.brokers[random.below(scene.brokers.len() as u64) as usize].id.clone();
    let group = scene.groups[random.below(scene.groups.len() as u64) as usize].id.clone();
    let numbered = |count: u64| Vec::from_iter((0..count).map(|n| format!("job-{n}").into()));
    vec![match random.below(24) {
        0..=2 => Edit::Kill(broker),
        3 => Edit::Stop(broker),
        4 => Edit::Drain(broker),
        5 => return vec![Edit::Kill(broker.clone()), Edit::Start(broker)],
        6 => Edit::AddBroker(None),
        7 => return vec![Edit::AddBroker(None); 2],
        8 => Edit::RemoveBroker(broker),
        9 => Edit::Scale(2 + random.below(9) as u32),
        10 => Edit::Pin { groups: vec![group], broker: Some(broker) },
        11 => rewritten(session, |file| {
            let rows = file["brokers"].as_array_mut().unwrap();
            let index = random.below(rows.len() as u64) as usize;
            rows[index]["health"] = random.one_of(&["dead", "draining"]).into();
        }),
        12 => rewritten(session, |file| {
            let pin = serde_json::json!({"groupId": MISSPELT, "broker": &*broker, "epoch": 1});
            file["consumerGroups"] = serde_json::json!([pin]);
        }),
        13 => Edit::AddGroups {
            groups: (0..3).map(|_| random.one_of(&HOSTILE_IDS).into()).collect(),
            kind: random.one_of(&[NewGroups::Consumers(1), NewGroups::Empty]),
        },
        14 => Edit::AddGroups {
            groups: numbered(random.one_of(&[25, 200])),
            kind: random.one_of(&[NewGroups::Empty, NewGroups::Inactive]),
        },
        15 => add_consumers("billing", 1),
        16 => consumer("billing-1", Command::Crash),
        17 => {
            let steps = [Edit::Drain(broker), Edit::Recompute, Edit::Read(None), Edit::Sweep];
            return [Edit::SetManual(true)].into_iter().chain(steps).collect();
        }
        18 => Edit::RemoveGroups(vec![group]),
        19 => Edit::AddBroker(Some("a-broker-with-a-very-long-name-in-zone-b-17".into())),
        20 => Edit::RollingRestart,
        21 => Edit::AddGroups {
            groups: vec![random.one_of(&["", "x"]).repeat(10_000).into()],
            kind: NewGroups::Consumers(1),
        },
        // Only a typed step can add a group that exists.
        22 => Edit::Steps(vec![
            serde_json::json!({"cluster": "addGroups", "groups": [&*group, "job-0"]}).into(),
        ]),
        _ => Edit::Start(broker),
    }]
}

/// A manual edit of `assignment.json`. Apache Kafka has no such file, and refuses the edit.
fn rewritten(session: &Session, change: impl FnOnce(&mut serde_json::Value)) -> Edit {
    let mut file = serde_json::from_str(&assignment(session)).unwrap_or_default();
    if file != serde_json::Value::Null {
        change(&mut file);
    }
    write(&file.to_string(), true)
}
