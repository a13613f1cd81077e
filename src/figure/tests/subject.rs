//! The story, the route and the chart of one action have one group, one stretch of time and one measure.

use orrery_analysis::answer::Metric;
use orrery_figure::cluster::{self, ClusterOptions, ClusterState};
use orrery_figure::placement::{self, Track};
use orrery_figure::{Frame, Subject};
use orrery_model::base::messages::Locale;
use orrery_session::told_time;
use orrery_testing::random::{Random, every_seed};

use crate::drawing::Drawing;
use crate::lettering::collisions;
use crate::support::*;
use crate::truth::Truth;

const fn frame(width: i32, height: i32, locale: Locale) -> Frame {
    Frame {
        width,
        height,
        locale,
    }
}

const WIDE: Frame = frame(16_000, 0, Locale::English);

fn chart(session: &Session, frame: Frame, followed: &str) -> placement::Chart {
    placement::over_time(
        frame,
        &[Track::new(None, session, session.primary())],
        Some(followed),
    )
}

/// The example in either system, with further groups whose timers are out of step, and one action.
fn generated(seed: u64) -> Session {
    let mut random = Random::new(seed);
    let is_kafka = seed % 3 == 2;
    let mut session = shown(
        &example(),
        if is_kafka {
            Systems::Kafka
        } else {
            Systems::Kaas
        },
    );
    for batch in 0..random.below(4) {
        let groups = add_groups(
            &format!("a{batch} b{batch} c{batch}"),
            NewGroups::Consumers(1),
        );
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
        let place = format!(
            "SEED={seed} {}: {texts:?}",
            headline.answer.conclusion.text()
        );

        let costs = &headline.answer.costs;
        let total = |metric| {
            let row = costs
                .rows
                .iter()
                .chain(&costs.hidden_rows)
                .find(|row| row.metric == metric);
            row.map_or(0, |row| row.values.last().unwrap().number.unwrap())
        };
        let (outage, pause) = (total(Metric::LongestOutage), total(Metric::LongestPause));
        assert_eq!(outage, Truth::of(run).longest_outage(run), "{place}");
        for (name, ms) in [("cannot commit", outage), ("no consumer", pause)] {
            assert_eq!(
                texts.iter().any(|text| text.starts_with(name)),
                ms > 0,
                "{place}"
            );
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
        assert!(
            main.len() <= 2 && (is_told || outage + pause == 0),
            "{place}"
        );

        let action_x = bars.scale.x(session.stretch().start);
        assert!(
            bars.scale.x(0) < action_x && action_x < WIDE.width / 2,
            "{place}"
        );

        let options = ClusterOptions {
            group: Some(followed),
            ..ClusterOptions::new(WIDE, run.scene())
        };
        let figure = cluster::draw(&state, options);
        let routed = Drawing::of(&figure)
            .of_class("route-group")
            .next()
            .unwrap()
            .text
            .clone();
        assert!(
            main.iter()
                .flat_map(|cost| &cost.own)
                .all(|own| own.text().ends_with(&routed)),
            "{place}"
        );
        assert!(texts.iter().any(|text| text.contains(&routed)), "{place}");

        let cards = figure
            .parts
            .iter()
            .filter(|part| matches!(part.subject, Subject::Broker(_)));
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
            assert!(
                room.height == 0 || drawing.area.height == room.height,
                "{place} {room:?}"
            );
        }
    });
}

#[test]
fn several_actions_keep_the_placement_chart_which_marks_a_time_without_a_broker() {
    let session = after(
        &example(),
        [
            kill("kaas-0"),
            kill("kaas-1"),
            kill("kaas-2"),
            Edit::Start("kaas-1".into()),
        ],
    );
    let drawing = Drawing::of(&chart(&session, WIDE, "billing").figure);
    assert_eq!(
        (drawing.count("bar-name"), drawing.count("no-broker")),
        (0, 1)
    );
}
