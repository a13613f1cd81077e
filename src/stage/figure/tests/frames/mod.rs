//! No frame contradicts itself or the simulation, in any phase of a generated sequence of actions.

mod cards;
mod judge;
mod phases;
mod room;
pub mod route;
pub mod texts;

use orrery_figure::cluster::{self, ClusterOptions, ClusterState};
use orrery_figure::{Figure, Frame};
use orrery_model::base::messages::Locale;
use orrery_scenario::walkthrough::Part;
use orrery_session::Run;
use orrery_testing::random::every_seed;

use self::judge::Judge;
use crate::drawing::Drawing;
use crate::sequences::{frames, sessions, unrecovered};
use crate::simulated_states::Truth;
use crate::support::*;
use crate::totals::Totals;

/// They reach a crowded route, an election after an action that Kafka skips, and a long name in a phase.
const RARE_SEEDS: [u64; 3] = [64, 69, 74];

/// The width and the height of a figure, and whether it is one of compared runs. They are those of three windows,
/// alone, beside a chart and compared; of a drawer, an editor, a phone and a tablet; and of two slides.
const ROOMS: [(i32, i32, bool); 13] = [
    (900, 620, false),
    (900, 305, true),
    (1024, 776, false),
    (1024, 560, false),
    (1024, 252, true),
    (1504, 746, false),
    (1504, 473, true),
    (900, 290, false),
    (790, 620, false),
    (366, 0, false),
    (440, 800, false),
    (1200, 480, false),
    (1800, 850, false),
];

/// No text is cut at this width.
const WIDE: Frame = Frame { width: 16_000, height: 0, locale: Locale::English };

#[test]
fn no_frame_of_a_generated_sequence_contradicts_the_simulation() {
    let phrases = [cards::PHRASES, phases::PHRASES, route::PHRASES, texts::PHRASES];
    let mut judge = Judge::new(&phrases.concat());
    let mut check_seed = |seed| {
        let mut earlier: Vec<(Run, Truth)> = Vec::new();
        for (name, session) in sessions(seed) {
            let truths = Truth::of_edited(session.runs(), &earlier);
            check_session(&mut judge, seed, &name, &session, &truths);
            earlier = session.runs().iter().cloned().zip(truths).collect();
        }
    };
    every_seed(32, |seed, _| check_seed(seed));
    RARE_SEEDS.into_iter().for_each(check_seed);
    let largest = begin(&after(&one_stale_copy(), [Edit::Scale(64)]), kill("kaas-7"));
    for (name, session) in [
        ("one stale group", one_stale_copy()),
        ("64 brokers", largest),
        ("no groups", Session::empty().unwrap()),
        ("a pin to no broker", unrecovered().remove(0).1),
    ] {
        let truth = Truth::of(session.primary());
        check_session(&mut judge, 0, name, &session, &[truth]);
    }
    judge.assert_no_fault();
}

/// No seed leaves exactly one stale group on a card that draws its groups as cells.
fn one_stale_copy() -> Session {
    let groups = Vec::from_iter((0..200).map(|number| format!("job-{number}").into()));
    let kind = NewGroups::Inactive;
    let crowded = after(&example(), [Edit::AddGroups { groups, kind }]);
    begin(&crowded, pin("search", Some("kaas-2")))
}

fn check_session(judge: &mut Judge, seed: u64, name: &str, session: &Session, truths: &[Truth]) {
    // These cover a whole run, so they are the same in every phase.
    let runs = || session.runs().iter().zip(truths);
    let totals = Vec::from_iter(runs().map(|(run, truth)| Totals::of(run, truth)));

    for (index, (phase, session)) in frames(session).enumerate() {
        judge.place = format!("SEED={seed} {name}, {phase}");
        let (width, height, is_compared) =
            ROOMS[(seed as usize + 5 * name.len() + index) % ROOMS.len()];
        let memory = (seed as usize + index).is_multiple_of(3);
        let frame = Frame {
            width,
            height,
            locale: [Locale::English, Locale::Chinese][(seed as usize / 4 + index) % 2],
        };
        for (index, run) in session.runs().iter().enumerate() {
            let (state, truth) = (ClusterState::of_run(run), &truths[index]);
            let sized = drawn(run, &state, frame, (memory, is_compared));
            let drawing = Drawing::of(&sized);
            texts::check_figure(judge, &drawing);
            room::check(judge, run, truth.at(run), frame, &sized, &drawing);
            if !memory {
                room::check_counts(judge, run.scene(), &sized);
            }
            // A step that asks for the offsets file has it in every phase.
            let state = state.showing(Some(&[Part::Route, Part::Storage]));
            let figure = drawn(run, &state, WIDE, (true, false));
            let drawing = Drawing::of(&figure);
            cards::check(judge, &session, run, truth, &figure, &drawing);
            route::check(judge, run, truth.at(run), &figure, &drawing);
            phases::check(judge, &session, run, &totals[index], &drawing);
            texts::check_skipped_actions(judge, run);
        }
    }
}

fn drawn(
    run: &Run,
    state: &ClusterState<'_>,
    frame: Frame,
    (memory, is_compared): (bool, bool),
) -> Figure {
    let options = ClusterOptions {
        memory,
        caption: is_compared.then_some(("Apache Kafka", "4 moves in this step, 4 stale groups")),
        has_controls: true,
        ..ClusterOptions::new(frame, run.scene())
    };
    cluster::draw(state, options)
}
