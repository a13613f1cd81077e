//! The story, the route and the chart of one action have one group, one stretch of time and one measure.

use crate::charts::attribute;
use orrery_figure::chart as ownership;
use orrery_measure::ownership::{Ownership, Workload};
use std::collections::{BTreeMap, BTreeSet};

use orrery_figure::cluster::{self, ClusterOptions, ClusterState, Density};
use orrery_figure::placement::{self, Track};
use orrery_figure::{Frame, Subject};
use orrery_measure::answer::Metric;
use orrery_model::base::messages::Locale;
use orrery_session::{PhaseKind, told_time};
use orrery_testing::random::{Random, every_seed};
use serde_json::json;

use crate::drawing::Drawing;
use crate::lettering::collisions;
use crate::simulated_states::Truth;
use crate::support::*;

const fn frame(width: i32, height: i32, locale: Locale) -> Frame {
    Frame { width, height, locale }
}

#[test]
fn the_legend_explains_the_dots_of_groups_that_have_no_room_for_a_name() {
    let ids = Vec::from_iter((0..45).map(|number| format!("g{number}"))).join(" ");
    let edits = [add_groups(&ids, NewGroups::Empty), kill("kaas-1")];
    let session = after(&example(), edits);
    let run = session.primary();
    let options = ClusterOptions::new(frame(900, 280, Locale::English), run.scene());
    assert_eq!(options.density, Density::Chips);
    let figure = cluster::draw(&ClusterState::of_run(run), options);
    let mut parts = figure.parts.iter();
    let legend = parts.find(|part| part.subject == Subject::Legend).unwrap();
    assert_eq!(Drawing::of(legend).texts, ["pinned in assignment.json", "moved"]);
}

/// The texts of the cards that contain one of `words`, while the filter shows only the group `only`.
fn filtered_texts(session: &Session, only: &str, words: &[&str]) -> Vec<String> {
    let run = session.primary();
    let groups = run.scene().groups.iter();
    let options = ClusterOptions {
        matches: &Vec::from_iter(groups.map(|group| &*group.id == only)),
        ..ClusterOptions::new(frame(900, 620, Locale::English), run.scene())
    };
    let mut texts = Drawing::of(&cluster::draw(&ClusterState::of_run(run), options)).texts;
    texts.retain(|text| words.iter().any(|word| text.contains(word)));
    texts
}

#[test]
fn the_counts_of_a_card_include_the_groups_that_the_filter_hides() {
    let killed = after(&example(), [kill("kaas-1")]);
    assert_eq!(
        filtered_texts(&killed, "search", &["hidden", "moved to"]),
        ["3 hidden by the filter", "Its 4 groups moved to kaas-2", "6 hidden by the filter"]
    );
    let mut sweeping = after(&example(), [Edit::AddBroker(None)]);
    let mut phases = sweeping.phases().iter();
    let sweep = phases.position(|phase| phase.kind == PhaseKind::Sweep);
    sweeping.seek_phase(sweep.unwrap());
    // A card has one line, and the filter comes before the sweep.
    assert_eq!(
        filtered_texts(&sweeping, "billing", &["Swept", "hidden"]),
        [2, 2, 1, 4].map(|count| format!("{count} hidden by the filter"))
    );
}

#[test]
fn the_heading_says_whose_route_it_is_even_if_the_name_is_cut() {
    let id = "x".repeat(300);
    let session = after(&example(), [add_groups(&id, NewGroups::Empty)]);
    let run = session.primary();
    for width in (900..1200).step_by(20) {
        let options = ClusterOptions {
            group: Some(&id),
            ..ClusterOptions::new(frame(width, 620, Locale::English), run.scene())
        };
        let texts = Drawing::of(&cluster::draw(&ClusterState::of_run(run), options)).texts;
        assert!(texts.iter().any(|text| text == "finds its coordinator"), "{width}");
    }
}

#[test]
fn a_bar_has_the_states_of_consumers_and_no_colour_of_a_move() {
    let session = after(&example(), [Edit::AddBroker(None)]);
    let drawn = chart(&session, frame(1024, 160, Locale::English), "billing");
    let drawing = Drawing::of(&drawn.figure);
    let bars = drawing.texts.iter().skip_while(|text| *text != "8 moved groups");
    assert_eq!(
        Vec::from_iter(bars),
        [
            "8 moved groups",
            "reading",
            "commits fail: 3 s",
            "no consumer: 3 s",
            "reading",
            "2 other groups",
            "reading"
        ]
    );
    assert!(drawing.elements.iter().all(|element| attribute(element, "fill") != "#fbe3f3"));
}

#[test]
fn the_chart_of_a_group_begins_just_before_its_action() {
    let session = after(&example(), [consumer("billing-2", Command::Crash)]);
    let (history, workload) =
        (Ownership::of(session.primary().playback(), "billing"), Workload::default());
    let track = ownership::Track::new("billing".into(), history.into(), workload)
        .since(session.first_action());
    let chart = ownership::draw(frame(900, 280, Locale::English), &[track], workload);
    let (at, drawing) = (session.stretch().start, Drawing::of(&chart.figure));
    assert!((at - 8_000..at).contains(&chart.scale().time.start));
    assert_eq!(
        Vec::from_iter(drawing.of_class("tick").map(|tick| &*tick.text)),
        ["Crash billing-2", "+44 s"]
    );
    assert_eq!(drawing.count("break"), 0);
}

const WIDE: Frame = frame(16_000, 0, Locale::English);

fn chart(session: &Session, frame: Frame, followed: &str) -> placement::Chart {
    placement::over_time(frame, &[Track::new(None, session, session.primary())], Some(followed))
}

/// The example in either system, with further groups whose timers are out of step, and one action.
fn generated(seed: u64) -> Session {
    let mut random = Random::new(seed);
    let is_kafka = seed % 3 == 2;
    let mut session = shown(&old_example(), if is_kafka { Systems::Kafka } else { Systems::Kaas });
    for batch in 0..random.below(4) {
        let groups = add_groups(&format!("a{batch} b{batch} c{batch}"), NewGroups::Consumers(1));
        session = after(&session, [Edit::Wait(1 + random.below(2_000)), groups]);
    }
    let broker: Arc<str> = format!("kaas-{}", random.below(3)).into();
    let edit = match random.below(if is_kafka { 3 } else { 6 }) {
        0 => Edit::Kill(broker),
        1 => Edit::Stop(broker),
        2 => consumer("billing-2", Command::Crash),
        3 => Edit::AddBroker(None),
        4 => Edit::Drain(broker),
        _ => pin("billing", Some(&broker)),
    };
    after(&session, [edit])
}

#[test]
fn the_story_the_route_and_the_bars_agree_on_a_generated_action() {
    every_seed(24, |seed, _| {
        let session = generated(seed);
        let (run, state) = (session.primary(), ClusterState::of_run(session.primary()));
        let followed = state.group_after(Some("billing")).unwrap();
        let headline = session.headline_following(None, Some(followed)).unwrap();
        let bars = chart(&session, WIDE, followed);
        let texts = Drawing::of(&bars.figure).texts;
        let place = format!("SEED={seed} {}: {texts:?}", headline.answer.conclusion.text());

        let costs = &headline.answer.costs;
        let total = |metric| {
            let row = costs.rows.iter().chain(&costs.hidden_rows).find(|row| row.metric == metric);
            row.map_or(0, |row| row.values.last().unwrap().number.unwrap())
        };
        let (outage, pause) = (total(Metric::LongestOutage), total(Metric::LongestPause));
        assert_eq!(outage, Truth::of(run).longest_outage(run), "{place}");
        for (name, ms) in [("cannot commit", outage), ("no consumer", pause)] {
            assert_eq!(texts.iter().any(|text| text.starts_with(name)), ms > 0, "{place}");
            assert!(
                ms == 0 || texts.contains(&format!("{name}: {}", told_time(ms).text())),
                "{place}"
            );
        }

        let brief = headline.brief.unwrap();
        let main = brief.costs;
        let longest = told_time(outage.max(pause));
        let is_told = main.iter().any(|cost| cost.amount == longest)
            || brief.conclusion.text().contains(&longest.text());
        assert!(main.len() <= 2 && (is_told || outage + pause == 0), "{place}");

        let action_x = bars.scale.x(session.stretch().start);
        assert!(bars.scale.x(0) < action_x && action_x < WIDE.width / 2, "{place}");

        let options =
            ClusterOptions { group: Some(followed), ..ClusterOptions::new(WIDE, run.scene()) };
        let figure = cluster::draw(&state.marking_risk(Some(&headline.exposed)), options);
        let routed = Drawing::of(&figure).of_class("route-group").next().unwrap().text.clone();
        assert!(
            main.iter()
                .flat_map(|cost| &cost.own)
                .all(|own| own.text().ends_with(&format!(" in {routed})"))),
            "{place}"
        );
        let moved = run.scene().moved;
        let counted = texts
            .iter()
            .filter_map(|text| text.split_once(" moved groups")?.0.parse::<usize>().ok());
        let named =
            texts.iter().filter(|text| run.scene().group(text).is_some_and(|group| group.moved));
        assert_eq!(counted.sum::<usize>() + named.count(), moved, "{place}");

        let cards = figure.parts.iter().filter(|part| matches!(part.subject, Subject::Broker(_)));
        let rows = cards.clone().flat_map(|card| &card.parts);
        let marked = rows.filter_map(|row| match row.subject {
            Subject::Group(index) if Drawing::of(row).count("at-risk") > 0 => {
                Some(run.scene().groups[index].id.clone())
            }
            _ => None,
        });
        assert_eq!(BTreeSet::from_iter(marked), *headline.exposed, "{place}");
        let legend = figure.parts.iter().find(|part| part.subject == Subject::Legend);
        assert_eq!(
            legend.map_or(0, |legend| Drawing::of(legend).count("at-risk")),
            usize::from(!headline.exposed.is_empty()),
            "{place}"
        );
        let names = Vec::from_iter(cards.flat_map(|card| Drawing::of(card).texts));
        for group in &run.scene().groups {
            assert_eq!(
                names.iter().filter(|name| **name == *group.id).count(),
                1,
                "{place}: {}",
                group.id
            );
        }

        for room in [
            frame(1024, 160, Locale::English),
            frame(900, 620, Locale::Chinese),
            frame(366, 0, Locale::English),
        ] {
            let drawing = Drawing::of(&chart(&session, room, followed).figure);
            assert_eq!(collisions(&drawing), [""; 0], "{place} {room:?}");
            assert!(room.height == 0 || drawing.area.height == room.height, "{place} {room:?}");
        }
    });
}

#[test]
fn several_actions_keep_the_placement_chart_which_marks_a_time_without_a_broker() {
    let session = after(
        &example(),
        [kill("kaas-0"), kill("kaas-1"), kill("kaas-2"), Edit::Start("kaas-1".into())],
    );
    let drawing = Drawing::of(&chart(&session, WIDE, "billing").figure);
    assert_eq!((drawing.count("bar-name"), drawing.count("no-broker")), (0, 1));
}

/// The longest pause that the answer states for each system.
fn stated_pauses(session: &Session) -> Vec<u64> {
    let costs = session.headline(None).unwrap().answer.costs;
    let row =
        costs.rows.iter().chain(&costs.hidden_rows).find(|row| row.metric == Metric::LongestPause);
    row.into_iter().flat_map(|row| &row.values).map(|value| value.number.unwrap()).collect()
}

#[test]
fn the_chart_of_each_system_has_the_pause_that_the_story_states_after_generated_sequences() {
    every_seed(12, |seed, _| {
        let mut random = Random::new(seed);
        // Kafka takes longer than kaas to start a group of two, so the first action interrupts that start.
        let mut session = shown(
            &after(&example(), [add_groups("a b c d e f", NewGroups::Consumers(2))]),
            Systems::Both,
        );
        let first = random.below(3);
        for step in 0..=seed % 3 {
            let broker = format!("kaas-{}", (first + step) % 3);
            let edit = match random.below(if step == 0 { 2 } else { 4 }) {
                0 if step < 2 => kill(&broker),
                1 if step < 2 => Edit::Stop(broker.into()),
                2 => steps(json!([{"client": "pause", "id": format!("search-{step}")}])),
                _ => consumer(&format!("billing-{step}"), Command::Crash),
            };
            session = after(&session, [edit]);
            let (start, stated) = (session.stretch().start, stated_pauses(&session));
            assert_eq!(stated.len(), 2, "SEED={seed}");
            for (run, ms) in session.runs().iter().zip(stated) {
                let mut drawn = BTreeMap::<_, u64>::new();
                for pause in run
                    .placement()
                    .pauses
                    .iter()
                    .filter(|pause| !pause.is_open || pause.time.start >= start)
                {
                    *drawn.entry(pause.group).or_default() +=
                        pause.time.end.saturating_sub(pause.time.start.max(start));
                }
                let most = drawn.into_values().max().unwrap_or_default();
                assert!(
                    most >= ms && (most == 0) == (ms == 0),
                    "SEED={seed} step {step}: {most} {ms}"
                );
                let bars = Drawing::of(
                    &placement::over_time(WIDE, &[Track::new(None, &session, run)], None).figure,
                );
                assert_eq!(bars.count("bar-name") > 0, step == 0, "SEED={seed}");
                let label = format!("no consumer: {}", told_time(ms).text());
                assert!(
                    step > 0 || ms == 0 || bars.texts.contains(&label),
                    "SEED={seed}: {label} {:?}",
                    bars.texts
                );
            }
        }
    });
}

#[test]
fn the_bars_mark_the_groups_at_risk_and_go_when_the_story_moves_on() {
    let drawn = |session: &Session| Drawing::of(&chart(session, WIDE, "billing").figure);
    let killed = after(&old_example(), [kill("kaas-1")]);
    assert_eq!((drawn(&killed).count("bar-name"), drawn(&killed).count("bar-risk")), (2, 1));
    assert_eq!(drawn(&shown(&killed, Systems::Kafka)).count("bar-risk"), 0);
    let later = after(&killed, [add_groups("a", NewGroups::Consumers(1))]);
    assert_eq!(drawn(&later).count("bar-name"), 0);
}

#[test]
fn a_dot_is_marked_like_a_named_row() {
    let session = after(&old_example(), [kill("kaas-1")]);
    let (run, headline) = (session.primary(), session.headline(None).unwrap());
    let options = ClusterOptions {
        density: Density::Dots,
        ..ClusterOptions::new(frame(1024, 620, Locale::English), run.scene())
    };
    let state = ClusterState::of_run(run).marking_risk(Some(&headline.exposed));
    let figure = cluster::draw(&state, options);
    let parts = figure.parts.iter().flat_map(|card| &card.parts);
    let dots = parts.filter(|part| matches!(part.subject, Subject::Cells(_)));
    let corners_in = |part| -> usize {
        let drawing = Drawing::of(part);
        let attributes = drawing.of_class("at-risk").flat_map(|path| &path.attributes);
        let outlines = attributes.filter(|(name, _)| *name == "d");
        outlines.map(|(_, data)| data.matches('M').count()).sum()
    };
    assert_eq!(dots.map(corners_in).sum::<usize>(), 4);
}

#[test]
fn the_chart_of_a_plan_leaves_out_an_earlier_restart_and_marks_only_the_moves_of_kaas() {
    let before = after(&shown(&example(), Systems::Both), [Edit::RollingRestart]);
    let planned = after(&before, [Edit::RollingRestart]);
    for (run, marks) in planned.runs().iter().zip([20, 0]) {
        let figure =
            placement::history(WIDE, &[Track::of_planned(None, &before, &planned, run)], None);
        assert!(figure.description.contains(" 20 moves"), "{}", figure.description);
        assert_eq!(Drawing::of(&figure).count("risk"), marks);
    }
}
