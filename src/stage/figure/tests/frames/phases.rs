//! The rules for the titles and the captions of phases.

use orrery_model::protocol::event::EventKind;
use orrery_session::{Phase, PhaseKind, Run};

use super::judge::{Judge, Rule};
use super::texts::is_internal;
use crate::drawing::Drawing;
use crate::phrases::{Phrase, number};
use crate::support::*;
use crate::totals::Totals;

const FILE_LOADED: Phrase = "{text}.json: {text}, loaded by {id}";
const LOADS_OFFSETS: Phrase = "{text} The first JoinGroup makes it load the group's offsets file.";
const RESUME: Phrase = "{text}onsumers resume";
const MOVED: Phrase = "{text}: {n} moved";
const NONE_MOVED: Phrase = "{text}: none moved";
const LOADS_VERSION: Phrase = "Brokers load v{n}";
pub const PHRASES: &[Phrase] =
    &[FILE_LOADED, LOADS_OFFSETS, RESUME, MOVED, NONE_MOVED, LOADS_VERSION];

pub fn check(judge: &Judge, session: &Session, run: &Run, totals: &Totals, drawing: &Drawing) {
    let (reader, texts) = (&judge.reader, &drawing.texts);
    let has_gained = |id| run.scene().broker(id).is_some_and(|broker| broker.gained > 0);
    let mut loads = reader.all(FILE_LOADED, texts).into_iter();
    let load = loads.find(|[_, _, broker]| has_gained(broker));
    let phases = session.phases().iter().enumerate();
    for (index, phase) in phases.filter(|(_, phase)| phase.flavor == Some(run.flavor())) {
        let title = session.phase_title(phase).unwrap().text();
        let caption = phase.explanation().unwrap().text();
        judge.check(
            Rule::NoPhaseHasInternalText,
            !is_internal(&title) && !is_internal(&caption),
            (&title, &caption),
        );
        check_moves(judge, phase, &title, totals);

        // The figure shows that the offsets are loaded, so no later phase may announce that.
        let Some([group, _, broker]) = load.filter(|_| Some(index) > session.phase_index()) else {
            continue;
        };
        if reader.is(LOADS_OFFSETS, &caption) {
            // The rejoin phase ends with the last group, so the one that is shown may be ahead of it.
            judge.check(
                Rule::OffsetsAreLoadedInOnePhase,
                phase.kind == PhaseKind::Rejoin && has_joined(run, group, broker),
                (&title, texts),
            );
        }
        if phase.kind == PhaseKind::Offsets {
            let resumes = reader.is(RESUME, &title);
            judge.check(Rule::ConsumersResumeAfterTheLoad, resumes, &title);
        }
    }
}

fn has_joined(run: &Run, group: &str, broker: &str) -> bool {
    let mut events = (0..run.position()).flat_map(|frame| run.playback().events_of(frame));
    events.any(|event| {
        matches!(event.what, EventKind::MemberAdded { .. })
            && (event.group.as_deref(), event.broker.as_deref()) == (Some(group), Some(broker))
    })
}

fn check_moves(judge: &Judge, phase: &Phase, title: &str, totals: &Totals) {
    let reader = &judge.reader;
    let some = reader.read(MOVED, title);
    let some = some.map(|[name, count]| (name, number(count)));
    let said = some.or(reader.read(NONE_MOVED, title).map(|[name]| (name, 0)));
    if said.is_none() && !matches!(phase.kind, PhaseKind::Load | PhaseKind::Leaders) {
        return;
    }
    let version = said.and_then(|(name, _)| reader.read(LOADS_VERSION, name));
    let moved = totals.moves_at(phase.at, version.map(|[version]| number(version) as i64));
    judge.check(
        Rule::PhaseCountsItsOwnMoves,
        said.map(|(_, count)| count) == Some(moved),
        (title, moved),
    );
}
