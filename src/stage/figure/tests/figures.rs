//! The figures, as the SVG that a script gets and the shapes that the page mounts.

use std::collections::BTreeSet;

use orrery_figure::cluster::{self, ClusterOptions, ClusterState, needless_moves};
use orrery_figure::{self as figure, Figure, Frame, Options};
use orrery_measure::deployment::{compare, parse_deployment};
use orrery_model::base::messages::Locale;
use orrery_model::client::Command;
use orrery_scenario as scenario;
use orrery_session::{Edit, NewGroups, Session, Systems, Variation};
use orrery_testing::{files, parse};
use serde_json::json;

use crate::charts::attribute;
use crate::drawing::{Drawing, assert_says, count, elements, texts};

const FRAME: Frame = Frame { width: 1240, height: 500, locale: Locale::English };

fn edited(session: &Session, edits: impl IntoIterator<Item = Edit>) -> Session {
    let apply = |session: Session, edit| session.edit(&edit).unwrap().finish().unwrap();
    let mut session = edits.into_iter().fold(session.clone(), apply);
    session.finish_playing();
    session
}

fn example(edits: impl IntoIterator<Item = Edit>) -> Session {
    edited(&Session::example().unwrap(), edits)
}

fn kill() -> Edit {
    Edit::Kill("kaas-1".into())
}

fn rule(rule: &str, variant: &str) -> Edit {
    Edit::SetRule { rule: rule.into(), variant: variant.into() }
}

pub fn draw(session: &Session, group: &str) -> Figure {
    let run = session.primary();
    cluster::draw(
        &ClusterState::of_run(run),
        ClusterOptions {
            group: Some(group),
            ..ClusterOptions::new(Frame { height: 0, ..FRAME }, run.scene())
        },
    )
}

#[test]
fn the_route_explains_a_slot_that_is_not_the_node_id() {
    let (groups, kind) = (vec!["search".into()], NewGroups::Inactive);
    let session = edited(&Session::with_brokers(13).unwrap(), [Edit::AddGroups { groups, kind }]);
    let group = session.primary().scene().group("search").unwrap();
    let (slot, broker) = (group.slot.unwrap(), group.coordinator.as_ref().unwrap());
    assert_ne!(**broker, format!("kaas-{slot}"));
    assert_says(
        &draw(&session, "search"),
        &[&format!("{broker} (hash mod 13 = {slot}; ids sort as text).")],
    );
}

#[test]
fn compared_runs_draw_a_group_at_one_size() {
    let groups = Vec::from_iter((0..300).map(|number| format!("group-{number}").into()));
    let kind = NewGroups::Inactive;
    let even = edited(&Session::with_brokers(7).unwrap(), [Edit::AddGroups { groups, kind }]);
    let sessions = [edited(&even, [kill()]), even];
    let scenes = || sessions.iter().map(|session| &**session.primary().scene());
    let side = |session: &Session, height, compared: usize| {
        let state = ClusterState::of_run(session.primary()).compared_with(scenes().take(compared));
        let options = ClusterOptions::new(Frame { height, ..FRAME }, session.primary().scene());
        let cards = cluster::draw(&state, options).parts;
        let mut parts = cards.iter().flat_map(|card| &card.parts);
        parts.find_map(|part| match &part.subject {
            figure::Subject::Cells(cells) => Some(cells.side),
            _ => None,
        })
    };
    let differ = |height, compared| {
        side(&sessions[0], height, compared) != side(&sessions[1], height, compared)
    };
    let heights = || (280..460).step_by(20);
    assert!(heights().any(|height| differ(height, 0)));
    assert_eq!(heights().find(|height| differ(*height, 2)), None);
}

#[test]
fn the_frame_asks_the_same_questions_and_emphasises_the_row_that_decides() {
    let pin = Edit::Pin { groups: vec!["search".into()], broker: Some("kaas-0".into()) };
    for (edits, deciding) in
        [(vec![], "Broker set"), (vec![kill()], "Alive set"), (vec![pin], "Pins")]
    {
        let figure = draw(&example(edits), "search");
        assert_says(&figure, &["Is it pinned?", "What does it hash to?", "Is that broker alive?"]);
        let titles = elements(&figure)
            .into_iter()
            .filter(|own| ["Pins", "Broker set", "Alive set"].contains(&&*own.text));
        let emphasised = titles.filter(|title| attribute(title, "fill") == "#3544c4");
        assert_eq!(Vec::from_iter(emphasised.map(|title| title.text)), [deciding]);
    }
}

#[test]
fn a_crash_draws_the_fallback_and_the_origin_of_each_moved_group() {
    let figure = draw(&example([kill()]), "search");
    assert_says(&figure, &["hash mod 3 = 1", "Its 4 groups moved to kaas-2", "fallback"]);
    assert_eq!(
        ["origin", "route-hash", "route-fallback", "route-pin"].map(|class| count(&figure, class)),
        [4, 1, 1, 0]
    );
}

#[test]
fn a_pin_bypasses_the_hash_until_its_broker_dies() {
    let pinned =
        example([Edit::Pin { groups: vec!["search".into()], broker: Some("kaas-2".into()) }]);
    let figure = draw(&pinned, "search");
    assert_says(&figure, &["Yes, to kaas-2.", "pinned here"]);
    assert_eq!(["route-pin", "route-hash"].map(|class| count(&figure, class)), [1, 0]);
    let lost = draw(&edited(&pinned, [Edit::Kill("kaas-2".into())]), "search");
    assert_says(&lost, &["No. The controller has removed its pin to kaas-2.", "from kaas-2"]);
}

#[test]
fn kafka_routes_by_offsets_partition() {
    let session = example([]).show(Systems::Kafka).unwrap().finish().unwrap();
    assert_says(
        &draw(&session, "search"),
        &["The group id hashes to -906,336,856.", "|hash| mod 50 = 6", "no. 6 and 16 more"],
    );
}

#[test]
fn copies_stay_without_the_sweep_and_a_late_broker_is_a_second_owner() {
    let drain = Edit::Drain("kaas-1".into());
    let notes = |session: &Session, note: &str| {
        texts(&draw(session, "search")).iter().filter(|text| *text == note).count()
    };
    assert_eq!(
        notes(&example([drain.clone()]), "Swept 4 former groups, but still has their offsets"),
        1
    );
    let unswept = example([rule("sweep", "none"), drain.clone()]);
    assert_eq!(notes(&unswept, "4 stale groups in memory"), 1);
    let late =
        example([Edit::SetManual(true), drain, Edit::Recompute, Edit::Read(Some("kaas-2".into()))]);
    assert_eq!(notes(&late, "accepted by two brokers"), 2);
    assert_says(&draw(&late, "search"), &["still on assignment v1"]);
}

#[test]
fn pins_are_called_a_record_of_the_hash_only_if_they_agree_with_it() {
    let says = |session: Session| {
        let texts = crate::drawing::Drawing::of(&draw(&session, "analytics")).texts;
        texts.iter().any(|text| text.contains("It had no pin when it moved"))
    };
    assert!(says(example([Edit::AddBroker(None)])));
    assert!(!says(example([rule("firstEntry", "rendezvous"), Edit::AddBroker(None)])));
}

#[test]
fn a_card_says_when_the_file_lists_its_broker_otherwise() {
    let session = example([]);
    let file = session
        .primary()
        .simulation()
        .system()
        .kaas()
        .unwrap()
        .file_text("assignment.json")
        .unwrap();
    let mut file: serde_json::Value = serde_json::from_str(&file).unwrap();
    file["brokers"][2]["health"] = "dead".into();
    let session =
        edited(&session, [Edit::WriteAssignment { text: file.to_string(), raise_version: false }]);
    assert_says(&draw(&session, "search"), &["running", "listed as dead"]);
}

#[test]
fn only_moves_from_healthy_brokers_that_the_real_rule_avoids_are_needless() {
    let groups = [
        "analytics",
        "billing",
        "checkout",
        "email",
        "fraud-check",
        "inventory",
        "orders",
        "payments",
        "search",
        "shipping",
    ];
    let add = Edit::AddGroups { groups: groups.map(Into::into).into(), kind: NewGroups::Inactive };
    let variant = edited(&Session::empty().unwrap(), [add, rule("divisor", "alive-count"), kill()]);
    let real = variant.vary(Variation::RealRules).unwrap().finish().unwrap();
    let [ours, theirs] = [&variant, &real].map(|session| session.primary().scene());
    assert_eq!((ours.moved, theirs.moved), (7, 4));
    assert_eq!((needless_moves(ours, theirs), needless_moves(theirs, ours)), (3, 0));
    let options = ClusterOptions { baseline: Some(theirs), ..ClusterOptions::new(FRAME, ours) };
    assert_eq!(
        count(&cluster::draw(&ClusterState::of_run(variant.primary()), options), "needless"),
        3
    );
}

#[test]
fn a_variation_follows_the_clock_of_its_session() {
    let crash = Edit::Consumer { id: "search-1".into(), command: Box::new(Command::Crash) };
    let mut session = example([crash]).show(Systems::Kafka).unwrap().finish().unwrap();
    let variations =
        [session.protocol_variations(Some("search")), session.membership_variations(None)].concat();
    assert_eq!(variations.len(), 5);
    for variation in variations {
        let mut other = session.vary(variation).unwrap().finish().unwrap();
        assert_eq!(other.primary().skipped(), [], "{variation:?}");
        assert!(
            [other.protocol_variations(None)[0], other.membership_variations(None)[0]]
                .contains(&variation)
        );
        for at in [30_000, 5_000] {
            session.seek_time(at);
            other.follow(&session);
            assert_eq!((other.now(), other.actions_started()), (at, session.actions_started()));
        }
    }
}

#[test]
fn many_brokers_and_groups_have_one_count_and_name_the_origin() {
    let groups = (0..200).map(|number| format!("app-{number}").into()).collect();
    let session = example([
        Edit::Scale(12),
        Edit::AddGroups { groups, kind: NewGroups::Inactive },
        Edit::Kill("kaas-7".into()),
    ]);
    let (figure, moved) = (draw(&session, "app-1"), session.primary().scene().moved);
    assert_says(&figure, &["from kaas-7", &format!("{moved} moved away")]);
    assert!(moved > 5 && count(&figure, "moved") > 3);
    assert_eq!(count(&figure, "count"), 12);
}

#[test]
fn names_are_in_the_order_of_their_numbers() {
    let groups = (1..=20).map(|number| format!("app-{number}").into()).collect();
    let session = edited(
        &Session::empty().unwrap(),
        [Edit::Scale(1), Edit::AddGroups { groups, kind: NewGroups::Inactive }],
    );
    let numbers = texts(&draw(&session, "other"))
        .into_iter()
        .filter_map(|text| text.strip_prefix("app-")?.parse::<u32>().ok());
    assert!(numbers.eq(1..=20));
}

#[test]
fn every_scenario_is_drawn_in_both_languages_at_any_width() {
    let all = ["scenarios", "scenarios/clients", "scenarios/consumer-groups"].map(files).concat();
    assert!(all.len() > 100);
    for (index, file) in all.iter().enumerate() {
        let (width, locale) =
            ([320, 600, 800, 1160][index % 4], [Locale::English, Locale::Chinese][index / 4 % 2]);
        let svg =
            figure::of_scenario(parse(file), &Options { width, locale, ..Options::default() })
                .unwrap();
        assert!(
            !svg.contains("{$") && !svg.contains("=\"-0") && !svg.contains("width=\"-"),
            "{}",
            file.display()
        );
    }
}

#[test]
fn user_text_stays_text() {
    let hostile = "</text><script>a&b</script>\u{1}\u{ffff}\u{202e}";
    let file = json!({"scenario": 1, "name": "t", "title": hostile, "flavor": "kafka", "steps": [{"client": "start", "id": "c", "group": hostile}]});
    let svg = figure::of_scenario(scenario::parse(&file.to_string()).unwrap(), &Options::default())
        .unwrap();
    let tags: BTreeSet<_> = svg
        .split('<')
        .skip(1)
        .filter_map(|tag| tag.trim_start_matches('/').split([' ', '>']).next())
        .collect();
    let allowed = ["defs", "desc", "g", "path", "pattern", "rect", "svg", "text", "title", "tspan"];
    assert!(tags.contains("text") && tags.is_subset(&allowed.into()), "{tags:?}");
    assert!(
        svg.contains("&lt;script&gt;a&amp;b") && !svg.contains(['\u{1}', '\u{ffff}', '\u{202e}'])
    );
}

#[test]
fn a_large_group_is_summarised() {
    let steps = json!([{"client": "start", "id": "c", "group": "g", "count": 200}, {"at": 20_000, "client": "crash", "id": "c-150"}]);
    let file = json!({"scenario": 1, "name": "t", "title": "t", "flavor": "kafka", "topics": {"t": 2000}, "steps": steps});
    let svg = figure::of_scenario(
        scenario::parse(&file.to_string()).unwrap(),
        &Options { at: Some(40_000), ..Options::default() },
    )
    .unwrap();
    for text in [
        ">c-150<",
        "1,990 more, all consumed",
        "196 more, none with a problem",
        "Affected partitions: at most",
    ] {
        assert!(svg.contains(text), "{text}");
    }
    assert_eq!(svg.matches(">no consumer<").count(), 10 + 1);
    assert!(svg.len() < 60_000, "{}", svg.len());
}

#[test]
fn a_deployment_draws_the_run_that_it_reports() {
    let comparison = compare(
        &parse_deployment(
            r#"{"consumers": 4, "partitions": 8, "batch": 2, "compareStatic": true}"#,
        )
        .unwrap(),
    )
    .unwrap();
    let svg = figure::of_deployment(&comparison, &Options::default());
    for outcome in &comparison.outcomes {
        assert_eq!(outcome.ownership().unconsumed_ms(), outcome.unconsumed_ms);
        assert!(svg.contains(&format!(">{}<", outcome.title().text())));
    }
    let ends = comparison.outcomes.iter().map(|run| run.ownership().end);
    assert!(BTreeSet::from_iter(ends).len() > 1);
    let chart = figure::chart::draw_deployment(Frame { height: 1200, ..FRAME }, &comparison, false);
    for (plot, outcome) in chart.parts.iter().zip(&comparison.outcomes) {
        // Assumed commits go on after a run's end, so that its lag does not grow there.
        assert_eq!(outcome.ownership().workload, None);
        let bars = elements(plot).into_iter().filter(|shape| shape.tag == "rect");
        let right = |bar| ["x", "width"].map(|name| attribute(&bar, name).parse::<i32>().unwrap());
        let at_edge = bars.map(right).filter(|[x, width]| x + width == plot.area.right());
        assert!(at_edge.count() >= 8, "{}", plot.description);
    }
}

#[test]
fn an_export_marks_a_group_as_moved_only_if_it_existed_before_the_move() {
    let is_marked = |added_at: u64| {
        let mut steps = vec![
            json!({"at": 0, "cluster": "kill", "broker": "kaas-2"}),
            json!({"at": added_at, "cluster": "addGroups", "groups": ["billing"], "inactive": true}),
            json!({"at": 60_000, "cluster": "kill", "broker": "kaas-1"}),
        ];
        steps.sort_by_key(|step| step["at"].as_u64());
        let file = json!({"scenario": 1, "name": "t", "title": "t", "flavor": "kaas", "clock": "auto", "brokers": ["kaas-0", "kaas-1", "kaas-2"], "steps": steps});
        let options = Options {
            at: Some(120_000),
            width: 1160,
            group: Some("billing".into()),
            ..Options::default()
        };
        let svg =
            figure::of_scenario(scenario::parse(&file.to_string()).unwrap(), &options).unwrap();
        (svg.contains("from kaas-1"), svg.contains("moved to"))
    };
    assert_eq!(is_marked(10_000), (true, true));
    assert_eq!(is_marked(100_000), (false, false));
}

#[test]
fn the_name_of_a_compared_run_is_whole_on_a_phone() {
    let (session, title) = (example([]), "Faulty rule: Sweep of owned groups only");
    let (run, frame) = (session.primary(), Frame { width: 366, height: 0, ..FRAME });
    let options = ClusterOptions {
        caption: Some((title, "4 moves")),
        ..ClusterOptions::new(frame, run.scene())
    };
    let drawing = Drawing::of(&cluster::draw(&ClusterState::of_run(run), options));
    assert!(drawing.texts.iter().any(|text| text == title));
    assert_eq!(crate::lettering::collisions(&drawing), [""; 0]);
}
