//! The placement chart of a plan.

use orrery_analysis::plan::{self, PlanOptions, PlanStart};
use orrery_figure::{Figure, Frame};
use orrery_measure::answer::Metric;
use orrery_measure::plan::{AllKeyword, BrokerSelection, Change, Plan, ShutdownMode};
use orrery_model::base::duration;
use orrery_model::base::messages::Locale;

use crate::charts::drawn;
use crate::drawing::Drawing;
use crate::drawing::{assert_says, count};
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
    let figure = orrery_pictures::plan::draw_from(FRAME, &plan, &start.cluster.draining());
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
                let drawing = Drawing::of(&orrery_pictures::plan::draw(frame, &plan));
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
