//! No frame contradicts itself or the simulation, in any phase of a generated sequence of actions.

use std::collections::BTreeMap;

use orrery_analysis::ownership::{Ownership, Workload};
use orrery_figure::chart::{self, Track};
use orrery_figure::cluster::{self, ClusterOptions, ClusterState};
use orrery_figure::{Figure, Frame, Subject};
use orrery_model::base::messages::Locale;
use orrery_model::protocol::event::EventKind;
use orrery_session::{ActionKind, PhaseKind, Run};
use orrery_testing::random::every_seed;

use crate::charts;
use crate::figures::{count, texts};
use crate::lettering::collisions;
use crate::sequences::{MISSPELT, frames, sessions};
use crate::support::*;
use crate::truth::Truth;

/// The first place at which each rule is broken.
#[derive(Default)]
pub struct Faults {
    place: String,
    found: BTreeMap<&'static str, String>,
}

impl Faults {
    pub fn check(&mut self, rule: &'static str, holds: bool, details: impl std::fmt::Debug) {
        if !holds {
            let place = &self.place;
            self.found
                .entry(rule)
                .or_insert_with(|| format!("{place}: {details:?}").replace("\"\", ", ""));
        }
    }

    pub fn check_lettering(&mut self, figure: &Figure) {
        let found = collisions(figure);
        self.check(
            "no text overlaps or leaves the figure",
            found.is_empty(),
            (figure.area.width, found),
        );
        for text in texts(figure) {
            self.check("no text is internal", !is_internal(&text), &text);
            let is_arithmetic = text.contains("hashCode") || text.contains(" mod ");
            let is_whole = !(is_arithmetic && text.contains('…'));
            self.check(
                "arithmetic is drawn whole",
                is_whole,
                (figure.area.width, &text),
            );
        }
    }
}

fn is_internal(text: &str) -> bool {
    ["{", "figure-", "phase-", "flavor", "Some("]
        .iter()
        .any(|part| text.contains(part))
}

/// The number before these words.
pub fn number_before(text: &str, words: &str) -> Option<usize> {
    let number = text.split_once(words)?.0.rsplit(' ').next()?;
    number.replace(',', "").replace("none", "0").parse().ok()
}

#[test]
fn no_frame_of_a_generated_sequence_contradicts_the_simulation() {
    let mut faults = Faults::default();
    every_seed(32, |seed, _| check_seed(&mut faults, seed));
    assert!(faults.found.is_empty(), "{:#?}", faults.found);
}

/// They reach a crowded route, an election after an action that Kafka skips, and a long name in a phase.
#[test]
fn rare_sequences_contradict_nothing() {
    let mut faults = Faults::default();
    for seed in [64, 69, 74] {
        check_seed(&mut faults, seed);
    }
    assert!(faults.found.is_empty(), "{:#?}", faults.found);
}

fn check_seed(faults: &mut Faults, seed: u64) {
    for (name, session) in sessions(seed) {
        let truths = Vec::from_iter(session.runs().iter().map(Truth::of));
        for (index, (phase, session)) in frames(&session).enumerate() {
            faults.place = format!("SEED={seed} {name}, {phase}");
            let frame = Frame {
                width: [1240, 820, 596, 366][(seed as usize + index) % 4],
                height: 500,
                locale: [Locale::English, Locale::Chinese][(seed as usize / 4 + index) % 2],
            };
            charts::check(faults, &session, &truths, frame);
            for (run, truth) in session.runs().iter().zip(&truths) {
                faults.check_lettering(&drawn(run, frame));
                let figure = drawn(run, WIDE);
                cards(faults, run, truth, &figure);
                route(faults, &session, run, &figure);
                phase_names(faults, &session, run, truth, &figure);
                totals(faults, &session, run, truth);
                ownership(faults, run);
            }
        }
    }
}

/// No text is cut at this width.
pub const WIDE: Frame = Frame {
    width: 6000,
    height: 900,
    locale: Locale::English,
};

fn drawn(run: &Run, frame: Frame) -> Figure {
    let options = ClusterOptions {
        memory: true,
        has_controls: true,
        ..ClusterOptions::new(frame, run.scene())
    };
    cluster::draw(&ClusterState::of_run(run), options)
}

fn cards(faults: &mut Faults, run: &Run, truth: &Truth, figure: &Figure) {
    let (scene, state) = (run.scene(), truth.at(run));
    for card in &figure.parts {
        let Subject::Broker(index) = card.subject else {
            continue;
        };
        let (broker, texts) = (&scene.brokers[index].id, texts(card));
        let mut drawn = Vec::new();
        for part in &card.parts {
            match &part.subject {
                Subject::Group(group) => drawn.push(*group),
                Subject::Cells(cells) if !cells.is_stale => drawn.extend(cells.groups.iter()),
                _ => {}
            }
        }
        let is_own = |group: &usize| {
            state.coordinators.get(&scene.groups[*group].id) == Some(&Some(broker.clone()))
        };
        let is_exact = drawn.len() == state.count_on(broker) && drawn.iter().all(is_own);
        faults.check("a card has its broker's groups", is_exact, (broker, &texts));
        let stale = texts
            .iter()
            .filter(|text| text.starts_with("in memory, to"))
            .count()
            + texts
                .iter()
                .filter_map(|text| number_before(text, " stale cop"))
                .sum::<usize>();
        let note = texts.iter().find(|text| text.contains(" by hash, "));
        if let Some(resident) = note.and_then(|text| number_before(text, " in memory")) {
            let kaas = run.simulation().system().kaas().unwrap();
            let memory = kaas.resident(broker);
            let own = memory
                .iter()
                .filter(|id| kaas.coordinator(id) == Some(&**broker))
                .count();
            faults.check(
                "a card counts the copies that it shows",
                resident >= own + stale,
                (broker, &texts),
            );
            let is_swept = run.imminent(PhaseKind::Sweep).is_none();
            faults.check(
                "a card counts its broker's memory",
                !is_swept || resident == memory.len(),
                (broker, &texts),
            );
        }
    }
    let trails = count(figure, "trail");
    faults.check(
        "all moves have a trail, or none",
        trails == 0 || trails == scene.moved,
        (trails, scene.moved),
    );
    if run
        .phase()
        .is_some_and(|phase| phase.kind == PhaseKind::Sweep)
    {
        let is_shown = texts(figure).iter().any(|text| text.contains("swept"));
        faults.check("the sweep is drawn", is_shown, texts(figure));
    }
    let before = run.before().cluster().all_brokers();
    for gone in before.iter().filter(|id| scene.broker(id).is_none()) {
        faults.check(
            "a removed broker stays",
            texts(figure).contains(&gone.to_string()),
            gone,
        );
    }
}

fn route(faults: &mut Faults, session: &Session, run: &Run, figure: &Figure) {
    let (texts, live) = (texts(figure), run.simulation().cluster().live_brokers());
    for broker in &live {
        faults.check(
            "a running broker is not called dead",
            !texts.contains(&format!("{broker} is dead")),
            broker,
        );
    }
    let only_scales = session
        .actions()
        .iter()
        .all(|action| action.is_setup() || matches!(action.kind, ActionKind::AddBrokers(_)));
    faults.check(
        "a scale-out moves groups by the divisor",
        !(only_scales && texts.contains(&"The pin changed".to_owned())),
        &texts,
    );
    if let Some((_, result)) = texts
        .iter()
        .rev()
        .find_map(|text| text.strip_prefix("Fallback: ")?.split_once(" = "))
    {
        let (index, broker) = result.split_once(", ").unwrap();
        let is_past = texts.iter().any(|text| text.contains(" has slot "))
            && count(figure, "route-fallback") == 0;
        faults.check(
            "the fallback's index is in the alive set",
            is_past || texts.contains(&format!("alive[{index}]: {broker}")),
            &texts,
        );
    }
}

fn phase_names(faults: &mut Faults, session: &Session, run: &Run, truth: &Truth, figure: &Figure) {
    let scene = run.scene();
    let mut gainers = scene.brokers.iter().filter(|broker| broker.gained > 0);
    let loader = gainers.find(|broker| {
        texts(figure)
            .iter()
            .any(|text| text.contains(&format!("loaded by {}", broker.id)))
    });
    // The rejoin phase ends with the last group, so the one that is shown may be ahead of it.
    let has_joined = loader.is_some_and(|broker| {
        let frames = 0..run.position();
        let mut events = frames.flat_map(|frame| run.playback().events_of(frame));
        events.any(|event| {
            let is_shown = |group| {
                texts(figure)
                    .iter()
                    .any(|text| text.starts_with(&format!("{group}.json")))
            };
            matches!(event.what, EventKind::MemberAdded { .. })
                && event.broker.as_ref() == Some(&broker.id)
                && event.group.as_ref().is_some_and(is_shown)
        })
    });
    let phases = session.phases().iter().enumerate();
    for (index, phase) in phases.filter(|(_, phase)| phase.flavor == Some(run.flavor())) {
        let title = session.phase_title(phase).unwrap().text();
        let caption = phase.explanation().unwrap().text();
        faults.check(
            "no text is internal",
            !is_internal(&title) && !is_internal(&caption),
            (&title, &caption),
        );
        let is_later = Some(index) > session.phase_index();
        faults.check(
            "offsets are loaded in one phase",
            !(loader.is_some()
                && is_later
                && !(has_joined && phase.kind == PhaseKind::Rejoin)
                && (title.contains("ffsets are loaded")
                    || caption.contains("load the group's offsets"))),
            (&title, texts(figure)),
        );
        let Some(said) = number_before(&title, " moved") else {
            continue;
        };
        let version = title
            .split_once(" v")
            .and_then(|(_, rest)| rest.split(':').next()?.parse().ok());
        let frames = run.playback().frames();
        let moved = truth
            .moves()
            .filter(|(frame, state, _)| frames[*frame].at == phase.at && state.version == version);
        let moved: usize = moved.map(|(.., count)| count).sum();
        faults.check(
            "a phase counts its own moves",
            said == moved,
            (&title, moved),
        );
    }
}

fn totals(faults: &mut Faults, session: &Session, run: &Run, truth: &Truth) {
    let Some(outcome) = session.outcome(run.flavor()) else {
        return;
    };
    let groups = truth.at(run).coordinators.len();
    faults.check(
        "a pin adds no group",
        outcome.groups == groups && run.scene().group(MISSPELT).is_none(),
        (outcome.groups, groups),
    );
    for (_, reason) in run.skipped() {
        faults.check(
            "no text is internal",
            !is_internal(&reason.text()),
            reason.text(),
        );
    }
}

fn ownership(faults: &mut Faults, run: &Run) {
    let (history, workload) = (
        Ownership::of(run.playback(), "billing"),
        Workload::default(),
    );
    let track = Track::new(chart::title().text(), history.into(), workload);
    let texts = texts(&chart::draw(WIDE, &[track], workload).figure);
    let has = |words: &str| texts.iter().any(|text| text.contains(words));
    faults.check(
        "a total says that it is one",
        has("In total: "),
        &texts[..3],
    );
    faults.check("the peak of the lag is labelled", has("peak lag"), ());
    let is_instant = run.unconsumed_partitions("billing") > 0 && has(": 0 partition-seconds");
    faults.check(
        "a gap of 0 ms is explained",
        !is_instant || has("takes 0 ms"),
        &texts,
    );
}
