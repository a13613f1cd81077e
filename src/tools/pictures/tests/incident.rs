//! The figure of a log, against the schedule from which the log was written.

use orrery_diagnose::Inputs;
use orrery_figure::{Element, Figure, Frame};
use orrery_model::base::messages::Locale;
use orrery_pictures::incident::draw_activity;
use orrery_testing::random::Random;

use crate::drawing::{Drawing, count, texts};
use crate::lettering::collisions;

/// At three widths in both languages, the widest English one first.
fn drawings(log: &str) -> Vec<Drawing> {
    let mut inputs = Inputs::default();
    inputs.add("app.log", log.as_bytes());
    let investigation = inputs.investigate_for_figures();
    let activity = investigation.activity(0);
    let frames = [1000, 840, 366].into_iter().flat_map(|width| {
        [Locale::English, Locale::Chinese].map(|locale| Frame { width, height: 0, locale })
    });
    let figures = frames.filter_map(|frame| draw_activity(frame, &activity));
    let all = Vec::from_iter(figures.map(|figure| Drawing::of(&figure)));
    for drawing in &all {
        assert_eq!(collisions(drawing), [""; 0], "{log:.600}");
        assert!(drawing.area.width < 840 || drawing.area.height <= 420);
        assert_eq!(drawing.count("evidence"), activity.evidence.len());
    }
    all
}

fn attribute<'e>(element: &'e Element, name: &str) -> &'e str {
    &element.attributes.iter().find(|(key, _)| *key == name).unwrap().1
}

fn number(element: &Element, name: &str) -> f64 {
    attribute(element, name).parse().unwrap()
}

fn line(second: u64, client: &str, text: &str) -> String {
    let (day, hour, minute) = (1 + second / 86_400, second / 3_600 % 24, second / 60 % 60);
    format!(
        "2026-03-{day:02} {hour:02}:{minute:02}:{:02} INFO [Consumer clientId={client}, groupId=g] {text}\n",
        second % 60
    )
}

const JOINED: &str = "Successfully joined group with generation 1";
const EXPIRED: &str = "consumer poll timeout has expired.";

#[test]
fn partitions_gaps_timer_and_ticks_are_those_of_the_log() {
    let mut ticks = 0;
    for seed in 0..40 {
        let mut random = Random::new(seed);
        let stated = random.one_of(&[None, Some(120), Some(600)]);
        let (limit, first) = (stated.unwrap_or(300), random.below(5));
        let names =
            Vec::from_iter((0..=random.below(4)).map(|index| format!("t-{}", first + index)));
        let gain = format!("Adding newly assigned partitions: {}", names.join(", "));
        let join = |at| line(at, "c", JOINED) + &line(at, "c", &gain);
        let dump = stated.map(|limit| {
            format!("ConsumerConfig values:\n\tgroup.id = g\n\tmax.poll.interval.ms = {limit}000\n")
        });
        let mut now = random.one_of(&[100, 40_000, 86_200]);
        let mut log = dump.unwrap_or_default() + &join(now);
        let (mut expiry, mut over) = (0, 0);
        let times = random.one_of(&[1, 2, 30]);
        for _ in 0..times {
            let (at, late) = (now + limit + 300 + random.below(200), 10 + random.below(100));
            if late > over {
                (expiry, over) = (at, late);
            }
            now = at + late + 3;
            log += &(line(at, "c", EXPIRED)
                + &line(at + late, "c", "(Re-)joining group")
                + &join(now));
        }
        let all = drawings(&log);
        assert_eq!(all[0].count("repeat"), if times > 1 { times } else { 0 });
        let label = all[0]
            .texts
            .iter()
            .find(|text| text.starts_with(&format!("max.poll.interval.ms: {limit} s")));
        assert_eq!(label.unwrap().contains("default"), stated.is_none());
        for drawing in all {
            let texts = |class| {
                Vec::from_iter(
                    drawing.of_class(class).map(|one| one.text.replace("个分区", "partitions")),
                )
            };
            assert_eq!(
                (texts("lane"), texts("partition")),
                (
                    vec!["c".into()],
                    vec![match names.len() {
                        ..=2 => names.join(", "),
                        count => format!("{count} partitions"),
                    }]
                )
            );
            // The bracket gives the scale, with which all else must agree.
            let path = attribute(drawing.of_class("timer").next().unwrap(), "d");
            let path: Vec<f64> = path.split(['M', ' ', 'v', 'h']).flat_map(str::parse).collect();
            let assert_at = |x: f64, second: u64| {
                let expected =
                    path[0] + path[3] * (1.0 + (second as f64 - expiry as f64) / limit as f64);
                assert!((x - expected).abs() <= 3.0, "seed {seed}: {x} is not {expected}");
            };
            assert_eq!(drawing.count("out"), 1, "seed {seed}");
            for band in drawing.of_class("out") {
                assert_at(number(band, "x"), expiry);
                assert_at(number(band, "x") + number(band, "width"), expiry + over);
            }
            for tick in drawing.of_class("tick") {
                let parts = tick.text.split(':').zip([3_600, 60, 1]);
                let of_day: u64 =
                    parts.map(|(part, unit)| part.parse::<u64>().unwrap() * unit).sum();
                let second =
                    [of_day, of_day + 86_400].into_iter().min_by_key(|at| at.abs_diff(expiry));
                assert_at(number(tick, "x"), second.unwrap());
                ticks += 1;
            }
        }
    }
    assert!(ticks > 500, "{ticks}");
}

#[test]
fn what_the_log_does_not_show_is_not_drawn() {
    let unjoined = &drawings(&line(900, "c", EXPIRED))[0];
    assert_eq!(["member", "partition"].map(|class| unjoined.count(class)), [0, 0]);
    let log = line(0, "c", JOINED) + &line(20, "c", EXPIRED);
    assert!(drawings(&log)[0].texts.concat().contains("max.poll.interval.ms: at most 20 s"));
    let untimed = &drawings(&Vec::from_iter(log.lines().map(|line| &line[20..])).join("\n"))[0];
    assert_eq!(["tick", "timer", "out"].map(|class| untimed.count(class)), [0, 0, 1]);
}

#[test]
fn the_consumer_at_fault_is_drawn_among_many() {
    let joins = String::from_iter((0..9).map(|index| line(0, &format!("c{index}"), JOINED)));
    let drawing = &drawings(&(joins + &line(310, "c7", EXPIRED)))[0];
    assert_eq!(drawing.of_class("lane").next().unwrap().text, "c7");
    assert!(
        drawing.texts.contains(&format!("Consumers not drawn: {}.", 9 - drawing.count("lane")))
    );
}

#[test]
fn samples_are_legible_and_healthy_ones_show_no_fault() {
    let mut drawn = 0;
    for set in ["reports", "clients", "field", "second"] {
        for case in orrery_testing::tests().join("cases/logs").join(set).read_dir().unwrap() {
            let path = case.unwrap().path().join("input.log");
            if !path.exists() {
                continue;
            }
            let log = std::fs::read_to_string(&path).unwrap();
            let Some(drawing) = drawings(&log).into_iter().next() else {
                continue;
            };
            drawn += 1;
            for partition in drawing.of_class("partition") {
                assert!(
                    partition.text.ends_with(" partitions")
                        || log.contains(partition.text.split(['-', '…']).next().unwrap()),
                    "{path:?}"
                );
            }
            if path.to_string_lossy().contains("healthy") {
                assert_eq!(
                    ["out", "failing", "nocoordinator"].map(|class| drawing.count(class)),
                    [0; 3],
                    "{path:?}"
                );
            }
        }
    }
    assert!(drawn >= 90, "{drawn}");
}

#[test]
fn a_fault_too_short_for_a_band_is_in_the_legend_as_a_tick() {
    let log =
        include_str!("../../../../tests/cases/logs/field/aiokafka-duplicate-instance/input.log");
    let all = drawings(log);
    let count = |wanted: &str| all[0].texts.iter().filter(|text| *text == wanted).count();
    assert_eq!((count("not in group, briefly"), count("assigned")), (1, 1));
}

fn incident(files: &[(&str, &str)]) -> Figure {
    let mut inputs = Inputs::default();
    files.iter().for_each(|(name, text)| inputs.add(name, text.as_bytes()));
    let report = inputs.report(orrery_diagnose::Options::default());
    orrery_pictures::incident::draw(
        Frame { width: 1240, height: 500, locale: Locale::English },
        &report,
        &report.diagnoses[0],
    )
    .unwrap()
}

#[test]
fn pods_with_one_client_id_have_a_lane_each() {
    let joined = "09:00:00 INFO [Consumer clientId=c, groupId=g] Successfully joined group with generation 7\n";
    let failed = format!(
        "{joined}09:06:00 WARN [Consumer clientId=c, groupId=g] consumer poll timeout has expired.\n"
    );
    let figure = incident(&[("logs/pod-a.log", joined), ("logs/pod-b.log", &failed)]);
    assert_eq!((count(&figure, "member"), count(&figure, "evidence")), (2, 1));
    for label in ["c · pod-a.log", "c · pod-b.log"] {
        assert!(texts(&figure).contains(&label.to_owned()), "{:?}", texts(&figure));
    }
}

#[test]
fn evidence_that_the_timeline_folds_is_drawn() {
    let line = |second| {
        format!(
            "09:00:0{second} WARN [Consumer clientId=c, groupId=g] consumer poll timeout has expired.\n"
        )
    };
    assert_eq!(count(&incident(&[("app.log", &[1, 2, 3].map(line).concat())]), "evidence"), 3);
}
