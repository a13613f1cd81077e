//! The placement chart of rolling restarts, previews, plans and large clusters.

use orrery_analysis::plan::{self, PlanOptions, PlanStart};
use orrery_figure::placement::{self, Track};
use orrery_figure::{Figure, Frame};
use orrery_measure::answer::Metric;
use orrery_measure::plan::{AllKeyword, BrokerSelection, Change, Plan, ShutdownMode};
use orrery_model::base::duration;
use orrery_model::base::messages::Locale;

use crate::charts::{attribute, chart_of, drawn};
use crate::drawing::Drawing;
use crate::figures::{assert_says, count};
use crate::lettering::{collisions, lines};
use crate::support::*;

const FRAME: Frame = Frame { width: 1240, height: 290, locale: Locale::English };

fn cluster(brokers: u32, groups: usize, kind: NewGroups) -> Session {
    let groups = (0..groups).map(|number| format!("group-{number}").into()).collect();
    after(&Session::with_brokers(brokers).unwrap(), [Edit::AddGroups { groups, kind }])
}

fn peaks(chart: &Figure) -> Vec<usize> {
    chart.parts.iter().flat_map(crate::charts::peaks).collect()
}

fn planned(session: &Session, change: Change) -> (Plan, Figure) {
    let start = PlanStart::of_simulation(session.primary().simulation()).unwrap();
    let plan = plan::plan(&start, &[change], &PlanOptions::default()).unwrap().plan;
    let figure = orrery_figure::plan::draw_from(FRAME, &plan, &start.cluster.draining());
    assert_eq!(collisions(&Drawing::of(&figure)), [""; 0]);
    (plan, figure)
}

#[test]
fn a_rolling_restart_is_one_edit_with_the_moves_and_peaks_of_its_plan() {
    let before = cluster(7, 40, NewGroups::Consumers(1));
    let session = after(&before, [Edit::RollingRestart]);
    let restart = Change::Restart {
        restart: BrokerSelection::All(AllKeyword::All),
        how: ShutdownMode::Crash,
        batch: 1.try_into().unwrap(),
    };
    let (plan, figure) = planned(&before, restart);
    let costs = |session: &Session| session.headline(None).unwrap().answer.costs;
    let cost = |session: &Session, metric| {
        let costs = costs(session);
        let row = costs.rows.iter().chain(&costs.hidden_rows).find(|row| row.metric == metric);
        row.unwrap().values[0].number.unwrap()
    };
    assert_eq!(session.ended_restart().unwrap().len(), 2 * 7);
    assert_eq!(cost(&session, Metric::Moves), u64::from(plan.moves));
    let chart = drawn(&session, FRAME);
    assert_eq!(peaks(&chart), peaks(&figure));
    assert_eq!(count(&chart, "down"), 7);
    assert_eq!(undone(&session).actions(), before.actions());

    let saved = open(&session.to_scenario("Restart").unwrap());
    let restored = Session::restore(session.to_record(), session.files().clone()).unwrap();
    for copy in [saved, restored.finish().unwrap()] {
        assert_eq!(copy.ended_restart(), session.ended_restart());
        for metric in [Metric::Moves, Metric::LongestOutage, Metric::Unconsumed] {
            assert_eq!(cost(&copy, metric), cost(&session, metric));
        }
    }
    let kafka = after(&shown(&session, Systems::Kafka), []);
    assert_eq!(
        (kafka.ended_restart().unwrap().len(), cost(&kafka, Metric::LongestOutage)),
        (2 * 7, 0)
    );

    let in_kafka = drawn(&shown(&session, Systems::Kafka), FRAME);
    assert!(
        in_kafka.description.contains(&format!("In total: {} moves.", cost(&kafka, Metric::Moves)))
    );
    assert_says(&in_kafka, &["No partition loses its consumer.", "move; members stay"]);
    // The preferred leaders return minutes after the last restart.
    assert_eq!(["break", "pause"].map(|class| count(&in_kafka, class)), [1, 0]);

    let chart = drawn(&session, Frame { width: 366, ..FRAME });
    assert_says(&chart, &["kaas-0"]);
    let total = format!(
        "In total: {} moves, and a group cannot commit for up to {} s.",
        cost(&session, Metric::Moves),
        duration::tenths(cost(&session, Metric::LongestOutage))
    );
    assert!(chart.description.contains(&total), "{}", chart.description);
}

#[test]
fn a_rolling_restart_with_a_moved_step_does_not_claim_the_default_pace() {
    let session = after(&example(), [Edit::RollingRestart]);
    let index = session.actions().len() - 3;
    let at = session.actions()[index].at - 4_000;
    let moved = after(&session, [Edit::MoveAction { index, at }]);
    let has_pace = |session: &Session| session.restart_pace().is_some();
    assert_eq!([&session, &moved].map(has_pace), [true, false]);
}

#[test]
fn a_preview_continues_the_chart_in_dashes_and_counts_nothing_of_it() {
    let session = example();
    let edited = after(&session, [kill("kaas-1")]);
    let track = Track::with_preview(None, &session, (&edited, edited.primary()));
    let chart = placement::draw(FRAME, &[track], None).figure;
    assert_eq!(
        ["placed", "flow", "outage", "pause", "preview"].map(|class| count(&chart, class)),
        [1, 0, 0, 0, 4]
    );
    assert_eq!(peaks(&chart), [3, 4, 3]);
}

#[test]
fn a_plan_draws_a_draining_broker_as_down_only_once_it_stops() {
    let running = cluster(3, 9, NewGroups::Inactive);
    let draining = after(&running, [Edit::Drain("kaas-2".into())]);
    for (before, change, label, expected) in [
        (&running, Change::Drain { drain: "kaas-2".into() }, "kaas-2 drains", [1, 0]),
        (&draining, Change::Add { add: "kaas-3".into() }, "kaas-3 is added", [1, 0]),
        (&draining, Change::Down { down: "kaas-2".into() }, "kaas-2 stops", [1, 1]),
    ] {
        let (_, figure) = planned(before, change);
        assert_eq!(["draining", "down"].map(|class| count(&figure, class)), expected, "{label}");
        assert_says(&figure, &[label]);
    }
}

#[test]
fn the_brokers_that_change_are_never_left_out() {
    let before = cluster(40, 400, NewGroups::Inactive);
    let (_, figure) = planned(&before, Change::Down { down: "kaas-37".into() });
    assert_says(&figure, &["kaas-0", "kaas-37", "kaas-39"]);
    let chart = drawn(&after(&before, [kill("kaas-37")]), Frame { height: 114, ..FRAME });
    assert_says(&chart, &["kaas-37", "37 others"]);
}

#[test]
fn a_kill_is_labelled_with_its_cost_and_nothing_is_said_before_it() {
    let first = Drawing::of(&drawn(&example(), FRAME)).texts;
    assert_eq!(first, ["Groups on each broker", "kaas-0", "kaas-1", "kaas-2"]);
    let chart = drawn(&after(&example(), [kill("kaas-1")]), FRAME);
    assert_says(&chart, &["cannot commit: 2 s", "no consumer: 3 s"]);
}

#[test]
fn the_axis_spans_the_run_and_the_playhead_passes_behind_labels() {
    let mut session = after(&example(), [kill("kaas-1")]);
    let chart = Drawing::of(&drawn(&session, FRAME));
    let ticks = Vec::from_iter(chart.of_class("tick").map(|tick| &*tick.text));
    assert_eq!([ticks[0], ticks[ticks.len() - 1]], ["0:00", "0:46"]);
    let pieces = [38_100, 41_500].map(|at| {
        session.seek_time(at);
        let chart = Drawing::of(&drawn(&session, FRAME));
        let line = chart.of_class("playhead").next().unwrap();
        attribute(line, "d").matches('M').count()
    });
    assert_eq!(pieces, [1, 2]);
    let scale = chart_of(&session, session.runs(), FRAME).scale;
    let ends = [0, FRAME.width].map(|x| scale.position_at(&session, x).time());
    assert_eq!(ends, [0, session.end()]);
}

#[test]
fn bands_have_a_legend_and_each_system_names_its_brokers() {
    let session = shown(&cluster(3, 200, NewGroups::Consumers(1)), Systems::Both);
    let chart = drawn(&after(&session, [kill("kaas-1")]), Frame { height: 620, ..FRAME });
    assert_says(&chart, &["no consumer", "cannot commit"]);
    assert_says(&chart.parts[0], &["kaas-1"]);
    assert_says(&chart.parts[1], &["broker-1"]);
    assert_eq!(["pause-time", "outage-time"].map(|class| count(&chart, class)), [0, 0]);
}

#[test]
fn a_move_without_simulated_consumers_is_not_called_harmless() {
    let session = after(&cluster(3, 9, NewGroups::Inactive), [kill("kaas-1")]);
    let texts = Drawing::of(&drawn(&session, FRAME)).texts.join("|");
    assert!(texts.contains("move, effect on consumers unknown"), "{texts}");
    assert!(!texts.contains("consuming") && !texts.contains("pause"), "{texts}");
}

#[test]
fn a_plan_names_every_step_in_order_at_any_width() {
    for (brokers, batch) in [(3, 1), (3, 3), (5, 1), (12, 1), (12, 6), (40, 1)] {
        let restart = Change::Restart {
            restart: BrokerSelection::All(AllKeyword::All),
            how: ShutdownMode::Crash,
            batch: batch.try_into().unwrap(),
        };
        let (plan, _) = planned(&cluster(brokers, 9, NewGroups::Inactive), restart);
        for width in [366, 744, 1240] {
            for locale in [Locale::English, Locale::Chinese] {
                let frame = Frame { width, locale, ..FRAME };
                let drawing = Drawing::of(&orrery_figure::plan::draw(frame, &plan));
                assert_eq!(collisions(&drawing), [""; 0], "{brokers} {width}");
                let lines = drawing.elements.iter().flat_map(lines);
                let visible = lines.filter(|(_, area)| area.bottom() <= drawing.area.bottom());
                let text = String::from_iter(visible.map(|(text, _)| text)).replace(' ', "");
                let mut rest = text.as_str();
                for step in &plan.steps {
                    let name = step.action.text_in(locale).replace(' ', "");
                    assert!(rest.contains(&name), "{name} at {width}: {text}");
                    rest = rest.split_once(&name).unwrap().1;
                }
            }
        }
    }
}
