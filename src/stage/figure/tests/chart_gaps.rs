//! The gaps that an ownership chart draws, compared with the unconsumed time that a run reports.

use std::sync::Arc;

use orrery_figure::chart::{self, Track};
use orrery_figure::{Element, Frame, Palette};
use orrery_measure::ownership::{Ownership, Workload};
use orrery_model::base::messages::{Locale, grouped};
use orrery_scenario::{self as scenario, Scenario};
use orrery_session::Session;
use serde_json::{Value, json};

use crate::charts::attribute;
use crate::drawing::Drawing;
use crate::sequences::unrecovered;
use crate::support::{Command, after, consumer, example};

/// Three consumers of `search` on six partitions, and perhaps one incident at 20 s.
fn scenario(flavor: &str, (key, value): (&str, &str), incident: Option<&str>) -> Scenario {
    let start = |at: u64, id: &str| json!({"at": at, "client": "start", "id": id, "group": "search", "pollMs": 700, "assignMs": 400, "maxPollIntervalMs": 25_000, key: value});
    let coordinator = if flavor == "kaas" { "kaas-1" } else { "kaas-0" };
    let mut steps = vec![start(0, "c")];
    steps[0]["count"] = json!(3);
    steps.extend(incident.map(|incident| match incident {
        "crash" => json!({"at": 20_000, "client": "crash", "id": "c-1"}),
        "slow" => json!({"at": 20_000, "client": "pause", "id": "c-1", "what": "poll"}),
        "scale-out" => start(20_000, "c-new"),
        _ => json!({"at": 20_000, "cluster": "kill", "broker": coordinator}),
    }));
    steps.push(json!({"at": 90_000, "expectReaders": "search", "is": {"unread": 0}}));
    let mut file = json!({"scenario": 1, "name": "t", "title": "t", "flavor": flavor, "elections": "auto",
        "brokers": ["kaas-0", "kaas-1", "kaas-2"], "topics": {"orders": 6}, "steps": steps});
    if flavor == "kaas" {
        file["clock"] = Value::from("auto");
    }
    scenario::parse(&file.to_string()).unwrap()
}

fn unconsumed_ms(scenario: &Scenario) -> u64 {
    let report = scenario::run(scenario, None);
    let partitions = report.bills["search"].partitions.values();
    partitions.map(|partition| partition.unread_ms).sum()
}

fn chart(scenario: &Scenario) -> Vec<Element> {
    let session = Session::open(scenario, None).unwrap().finish().unwrap();
    let ownership = Ownership::with_recovery(session.primary().playback(), "search");
    let track = Track::new(String::new(), Arc::new(ownership), Workload::default());
    let frame = Frame { width: 1240, height: 500, locale: Locale::English };
    let figure = chart::draw(frame, &[track], Workload::default()).figure;
    let shapes = figure.all_shapes();
    Vec::from_iter(shapes.iter().map(|shape| shape.element(Palette::Light)))
}

fn of_class<'e>(elements: &'e [Element], class: &str) -> Vec<&'e Element> {
    Vec::from_iter(elements.iter().filter(|element| attribute(element, "class") == class))
}

/// The widths of the gaps in ms of the time axis, and the error that rounding to pixels allows.
fn measure_gaps(elements: &[Element]) -> (f64, f64) {
    let number = |element, name| attribute(element, name).parse::<f64>().unwrap();
    let ticks = of_class(elements, "tick");
    let [(x1, ms1), (x2, ms2)] = [ticks[1], ticks[2]].map(|tick| {
        let text = tick.children.first().map_or(&tick.text, |line| &line.text);
        let (minutes, seconds) = text.split_once(':').unwrap();
        let seconds = minutes.parse::<f64>().unwrap() * 60.0 + seconds.parse::<f64>().unwrap();
        (number(tick, "x"), seconds * 1000.0)
    });
    let (ms_per_pixel, gaps) = ((ms2 - ms1) / (x2 - x1), of_class(elements, "gap"));
    let ms = gaps.iter().map(|gap| number(gap, "width")).sum::<f64>() * ms_per_pixel;
    (ms, gaps.len() as f64 * ms_per_pixel + ms / 100.0)
}

#[test]
fn the_gaps_add_up_to_the_unconsumed_time_under_every_protocol() {
    let (eager, cooperative) = (("assignor", "range"), ("assignor", "cooperative-sticky"));
    for (flavor, protocol) in [
        ("kaas", eager),
        ("kaas", cooperative),
        ("kafka", eager),
        ("kafka", cooperative),
        ("kafka", ("groupProtocol", "consumer")),
    ] {
        let without_fault = unconsumed_ms(&scenario(flavor, protocol, None));
        for incident in ["crash", "slow", "scale-out", "failover"] {
            let scenario = scenario(flavor, protocol, Some(incident));
            let (reported, elements) = (unconsumed_ms(&scenario), chart(&scenario));
            let (drawn, error) = measure_gaps(&elements);
            let name =
                format!("{flavor} {protocol:?} {incident}: drawn {drawn}, reported {reported}");
            assert!((drawn - reported as f64).abs() <= error, "{name}");
            // A slow consumer keeps its partitions, and Kafka's coordinator keeps its members in a failover.
            if incident == "slow" {
                assert!(!of_class(&elements, "stalled").is_empty(), "{name}");
            } else {
                assert_eq!(
                    reported > without_fault,
                    flavor == "kaas" || incident != "failover",
                    "{name}"
                );
            }
        }
    }
}

#[test]
fn each_compared_run_is_labelled_with_its_own_peak_lag() {
    let workload = Workload::default();
    let histories = ["scale-out", "crash"].map(|incident| {
        let scenario = scenario("kafka", ("assignor", "range"), Some(incident));
        let session = Session::open(&scenario, None).unwrap().finish().unwrap();
        Arc::new(Ownership::of(session.primary().playback(), "search"))
    });
    let peaks = histories.each_ref().map(|history| {
        grouped(history.lag(workload).samples.iter().map(|(_, backlog)| backlog.lag).max().unwrap())
    });
    assert_ne!(peaks[0], peaks[1]);
    let tracks = histories.map(|history| Track::new(String::new(), history, workload));
    let frame = Frame { width: 1240, height: 500, locale: Locale::English };
    let texts = Drawing::of(&chart::draw(frame, &tracks, workload).figure).texts;
    let labelled =
        texts.iter().filter_map(|text| text.strip_prefix("peak: ")?.strip_suffix(" records"));
    assert_eq!(Vec::from_iter(labelled), peaks);
}

#[test]
fn a_gap_that_ends_with_the_chart_has_a_duration_beside_an_open_one() {
    let of = |session: &Session| Ownership::of(session.primary().playback(), "billing");
    let mut history = of(&after(&example(), [consumer("billing-2", Command::Crash)]));
    let intervals = history.rows.iter().flat_map(|row| history.intervals(row));
    let gaps = intervals.filter(|interval| interval.consumption.is_interrupted());
    history.end = gaps.map(|gap| gap.end).max().unwrap();
    let open = of(&unrecovered()[1].1).rows.remove(0);
    assert!(open.is_waiting());
    history.rows.push(open);
    let track = Track::new(String::new(), history.into(), Workload::default());
    let frame = Frame { width: 1240, height: 500, locale: Locale::English };
    let chart = Drawing::of(&chart::draw(frame, &[track], Workload::default()).figure);
    let label = &chart.of_class("timer").next().unwrap().text;
    assert!(label.contains(" s without a consumer"), "{label}");
}

#[test]
fn a_drill_leaves_out_no_part_of_a_long_outage() {
    let file = json!({"scenario": 1, "name": "t", "title": "t", "flavor": "kafka", "topics": {"orders": 2}, "steps": [
        {"client": "start", "id": "before", "group": "g"},
        {"at": 30_000, "client": "stop", "id": "before"},
        {"at": 7_200_000, "client": "start", "id": "after", "group": "g"}]});
    let file = scenario::parse(&file.to_string()).unwrap();
    let session = Session::open(&file, Some(7_240_000)).unwrap().finish().unwrap();
    let history = Arc::new(Ownership::of(session.primary().playback(), "g"));
    let track = Track::new("g".into(), history, Workload::default()).for_drill(false);
    let frame = Frame { width: 900, height: 300, locale: Locale::English };
    let chart = chart::draw(frame, &[track], Workload::default());
    let drawing = Drawing::of(&chart.figure);
    assert_eq!(drawing.count("break"), 0);
    assert!(chart.scale().x(7_000_000) - chart.scale().x(200_000) > 300);
    for word in ["before", "after", "compressed"] {
        assert!(drawing.texts.concat().contains(word), "{word}");
    }
}
