//! No frame contradicts itself or the simulation, in any phase of a generated sequence of actions.

mod cards;
mod judge;
mod phases;
mod route;
pub mod texts;

use orrery_figure::cluster::{self, ClusterOptions, ClusterState};
use orrery_figure::{Figure, Frame};
use orrery_model::base::messages::Locale;
use orrery_session::Run;
use orrery_testing::random::every_seed;

use self::judge::Judge;
use crate::drawing::Drawing;
use crate::sequences::{frames, sessions};
use crate::support::*;
use crate::totals::Totals;
use crate::truth::Truth;

/// They reach a crowded route, an election after an action that Kafka skips, and a long name in a phase.
const RARE_SEEDS: [u64; 3] = [64, 69, 74];

/// No text is cut at this width.
const WIDE: Frame = Frame {
    width: 6000,
    height: 900,
    locale: Locale::English,
};

#[test]
fn no_frame_of_a_generated_sequence_contradicts_the_simulation() {
    let phrases = [
        cards::PHRASES,
        phases::PHRASES,
        route::PHRASES,
        texts::PHRASES,
    ];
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
    let session = one_stale_copy();
    let truth = Truth::of(session.primary());
    check_session(&mut judge, 0, "one stale copy", &session, &[truth]);
    judge.assert_no_fault();
}

/// No seed leaves exactly one stale copy on a card that draws its groups as cells.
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
        let frame = Frame {
            width: [1240, 820, 596, 366][(seed as usize + index) % 4],
            height: 500,
            locale: [Locale::English, Locale::Chinese][(seed as usize / 4 + index) % 2],
        };
        for (index, run) in session.runs().iter().enumerate() {
            let (state, truth) = (ClusterState::of_run(run), &truths[index]);
            texts::check_figure(judge, &Drawing::of(&drawn(run, &state, frame)));
            let figure = drawn(run, &state, WIDE);
            let drawing = Drawing::of(&figure);
            cards::check(judge, &session, run, truth, &figure, &drawing);
            route::check(judge, &session, run, &drawing);
            phases::check(judge, &session, run, &totals[index], &drawing);
            texts::check_skipped_actions(judge, run);
        }
    }
}

fn drawn(run: &Run, state: &ClusterState<'_>, frame: Frame) -> Figure {
    let options = ClusterOptions {
        memory: true,
        has_controls: true,
        ..ClusterOptions::new(frame, run.scene())
    };
    cluster::draw(state, options)
}
