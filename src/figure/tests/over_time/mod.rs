//! No chart contradicts itself or the simulation, in any phase of a generated sequence of actions.

mod judge;
mod ownership;
mod placement;

use orrery_figure::Frame;
use orrery_model::base::messages::Locale;
use orrery_session::Run;
use orrery_testing::random::every_seed;

use self::judge::{Judge, Rule};
use crate::drawing::Drawing;
use crate::frames::texts::is_internal;
use crate::lettering::collisions;
use crate::sequences::{frames, sessions};
use crate::support::*;
use crate::totals::Totals;
use crate::truth::Truth;

/// They reach an election after an action that Kafka skips, and a long name in a phase.
const RARE_SEEDS: [u64; 3] = [64, 69, 74];

/// No text is cut at this width.
const WIDE: Frame = Frame {
    width: 6000,
    height: 900,
    locale: Locale::English,
};

#[test]
fn no_chart_of_a_generated_sequence_contradicts_the_simulation() {
    let mut judge = Judge::new(&[placement::PHRASES, ownership::PHRASES].concat());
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
    judge.assert_no_fault();
}

fn check_session(judge: &mut Judge, seed: u64, name: &str, session: &Session, truths: &[Truth]) {
    // These cover a whole run, so they are the same in every phase.
    let runs = session.runs().iter().zip(truths);
    let totals = Vec::from_iter(runs.map(|(run, truth)| Totals::of(run, truth)));
    let histories = Vec::from_iter(session.runs().iter().map(ownership::texts_of_chart));
    for (index, (phase, session)) in frames(session).enumerate() {
        judge.place = format!("SEED={seed} {name}, {phase}");
        let frame = Frame {
            width: [1240, 820, 596, 366][(seed as usize + index) % 4],
            height: 500,
            locale: [Locale::English, Locale::Chinese][(seed as usize / 4 + index) % 2],
        };
        placement::check(judge, &session, truths, &totals, frame);
        for (run, texts) in session.runs().iter().zip(&histories) {
            ownership::check(judge, run, texts);
        }
    }
}

fn check_texts(judge: &Judge, drawing: &Drawing) {
    let (found, width) = (collisions(drawing), drawing.area.width);
    judge.check(
        Rule::NoTextOverlapsOrLeavesTheFigure,
        found.is_empty(),
        (width, found),
    );
    for text in &drawing.texts {
        judge.check(Rule::NoFigureHasInternalText, !is_internal(text), text);
    }
}
