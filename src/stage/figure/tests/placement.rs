//! The placement chart of rolling restarts, previews and large clusters.

use orrery_figure::placement::{self, Track};
use orrery_figure::{Figure, Frame};
use orrery_model::base::messages::Locale;

use crate::charts::{attribute, chart_of, drawn};
use crate::drawing::{Drawing, assert_says, count};
use crate::support::*;

const FRAME: Frame = Frame { width: 1240, height: 290, locale: Locale::English };

fn cluster(brokers: u32, groups: usize, kind: NewGroups) -> Session {
    let groups = (0..groups).map(|number| format!("group-{number}").into()).collect();
    after(&Session::with_brokers(brokers).unwrap(), [Edit::AddGroups { groups, kind }])
}

fn peaks(chart: &Figure) -> Vec<usize> {
    chart.parts.iter().flat_map(crate::charts::peaks).collect()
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
