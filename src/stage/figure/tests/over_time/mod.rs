//! No chart contradicts itself or the simulation, in any phase of a generated sequence of actions.

mod axis;
mod clock;
mod judge;
mod lengths;
mod ownership;
mod placement;

use orrery_figure::Frame;
use orrery_model::base::messages::Locale;
use orrery_model::client::Pause;
use orrery_session::Run;
use orrery_testing::random::{Random, every_seed};

use self::judge::{Judge, Rule};
use crate::drawing::Drawing;
use crate::frames::texts::is_internal;
use crate::lettering::collisions;
use crate::sequences::{frames, sessions, unrecovered};
use crate::simulated_states::Truth;
use crate::support::*;
use crate::totals::Totals;

/// They reach an election after an action that Kafka skips, and a long name in a phase.
const RARE_SEEDS: [u64; 3] = [64, 69, 74];

/// Its three runs have more consumers than one line of a legend can name.
const LONG_LEGEND_SEED: u64 = 7;

/// No text is cut at this width.
const WIDE: Frame = Frame { width: 6000, height: 900, locale: Locale::English };

/// The stage in windows of 1280x720, 1440x900 and 1920x1080, at its lowest, and on a phone.
const STAGES: [(i32, i32); 5] = [(900, 620), (1024, 776), (1504, 956), (900, 290), (366, 0)];

#[test]
fn no_chart_of_a_generated_sequence_contradicts_the_simulation() {
    let mut judge = Judge::new(&[placement::PHRASES, ownership::PHRASES].concat());
    let mut check_seed = |seed| {
        let mut earlier: Vec<(Run, Truth)> = Vec::new();
        for (name, session) in sessions(seed) {
            if session.actions().iter().all(|action| action.is_setup()) {
                placement::check_quiet(&judge, &session);
                continue;
            }
            let truths = Truth::of_edited(session.runs(), &earlier);
            check_session(&mut judge, seed, &name, &session, &truths);
            let frame = stages(seed + name.len() as u64).next().unwrap();
            lengths::check_placement(&judge, &session, session.runs(), &truths, frame);
            earlier = session.runs().iter().cloned().zip(truths).collect();
        }
    };
    every_seed(32, |seed, _| check_seed(seed));
    RARE_SEEDS.into_iter().for_each(check_seed);
    every_seed(6, |seed, _| check_comparison(&mut judge, seed));
    check_comparison(&mut judge, LONG_LEGEND_SEED);
    every_seed(8, |seed, _| {
        for (name, session) in all_down(seed) {
            check_session(&mut judge, seed, &name, &session, &[Truth::of(session.primary())]);
        }
    });
    let two_harms = begin(&after(&example(), [Edit::AddBroker(None)]), kill("kaas-1"));
    for (name, session) in [unrecovered(), vec![("two harms".into(), two_harms)]].concat() {
        let truths = [Truth::of(session.primary())];
        check_session(&mut judge, 0, &name, &session, &truths);
        for frame in stages(0) {
            lengths::check_placement(&judge, &session, session.runs(), &truths, frame);
            lengths::check_ownership(&judge, session.runs(), frame);
        }
    }
    judge.assert_no_fault();
}

/// The session at each edit, while all brokers stop in some order, and start in another.
fn all_down(seed: u64) -> Vec<(String, Session)> {
    let mut random = Random::new(seed);
    let mut session = shown(&example(), [Systems::Kaas, Systems::Kafka][seed as usize % 2]);
    let (mut name, mut all) = (String::from("all down"), Vec::new());
    for edit in [random.one_of(&[Edit::Kill, Edit::Stop]), Edit::Start] {
        let (first, step) = (random.below(3), 1 + random.below(2));
        for turn in 0..3 {
            let edit = edit(format!("kaas-{}", (first + turn * step) % 3).into());
            name += &format!(", {edit:?}");
            session = begin(&session, edit);
            all.push((name.clone(), session.clone()));
        }
    }
    all
}

/// Each stage in turn, from one that a number picks, and in alternating languages.
fn stages(first: u64) -> impl Iterator<Item = Frame> {
    (first as usize..).take(STAGES.len()).map(|index| {
        let (width, height) = STAGES[index % STAGES.len()];
        Frame { width, height, locale: [Locale::English, Locale::Chinese][index % 2] }
    })
}

/// A consumer crashes or stalls and brokers fail, in both systems or under each protocol.
fn check_comparison(judge: &mut Judge, seed: u64) {
    let systems = [Systems::Both, Systems::Kafka, Systems::Kaas][seed as usize % 3];
    let fault = [Command::Crash, Command::Pause(Pause::Poll)][usize::from(seed % 4 == 3)].clone();
    let failure = [Edit::RollingRestart, kill("kaas-1")][usize::from(seed > 1)].clone();
    let edits = [
        add_consumers("billing", 1 + Random::new(seed).below(3) as u32),
        consumer("billing-2", fault),
        failure,
    ];
    judge.place = format!("SEED={seed} {systems:?}, {edits:?}");
    let groups = add_groups("billing search", NewGroups::Consumers(2));
    let session = after(&shown(&after(&Session::empty().unwrap(), [groups]), systems), edits);
    let mut runs = session.runs().to_vec();
    let others = session.protocol_variations(Some("billing")).into_iter().skip(1);
    let others = others
        .filter(|_| systems != Systems::Both)
        .map(|variation| session.vary(variation).unwrap().finish().unwrap());
    runs.extend(others.map(|other| other.primary().clone()));
    let truths = Vec::from_iter(runs.iter().map(Truth::of));
    for frame in stages(seed) {
        lengths::check_placement(judge, &session, &runs, &truths, frame);
        lengths::check_ownership(judge, &runs, frame);
    }
    let beside_the_group = Frame { width: 1024, height: 340, ..WIDE };
    lengths::check_ownership(judge, &runs[..1], beside_the_group);
}

fn check_session(judge: &mut Judge, seed: u64, name: &str, session: &Session, truths: &[Truth]) {
    judge.place = format!("SEED={seed} {name}");
    clock::check_measures(judge, session, &truths[0]);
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
        placement::check(judge, &session, &totals, frame);
        for (run, texts) in session.runs().iter().zip(&histories) {
            ownership::check(judge, run, texts);
        }
    }
}

fn check_texts(judge: &Judge, drawing: &Drawing) {
    let (found, width) = (collisions(drawing), drawing.area.width);
    judge.check(Rule::NoTextOverlapsOrLeavesTheFigure, found.is_empty(), (width, found));
    for text in &drawing.texts {
        judge.check(Rule::NoFigureHasInternalText, !is_internal(text), text);
    }
}
