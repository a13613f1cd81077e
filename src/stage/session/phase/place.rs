//! Gives each phase its position on the timeline.

use std::cmp::Reverse;
use std::collections::BTreeSet;
use std::ops::Range;

use orrery_model::base::cast::{u32_of, usize_of};
use orrery_model::base::sort::Sort;
use orrery_model::protocol::design::Sweep;
use orrery_model::protocol::event::{Event, EventKind};
use orrery_scenario::Playback;

use super::derive::{Chain, Window, is_after_others};
use super::{Phase, PhaseKind, Trigger};
use crate::script::Script;
use crate::timeline::{Position, Timeline};
use crate::{Action, Run, Scene};

/// One action in one system.
struct Placer<'t> {
    timeline: &'t Timeline,
    run: &'t Run,
    /// The index of the run.
    system: usize,
    frames: Range<u32>,
}

/// The phases of all actions, by position.
pub fn all(script: &Script, runs: &[Run], timeline: &Timeline) -> Vec<Phase> {
    // What real clients send is an effect of the action before it.
    let simulated = script.actions.iter().enumerate().filter(|(_, action)| !action.is_recorded());
    let ends = simulated.clone().skip(1).map(|(index, _)| index).chain([usize::MAX]);
    let first_commits = Vec::from_iter(runs.iter().map(|run| {
        let mut events = run.playback.events().iter();
        events.position(|event| matches!(event.what, EventKind::OffsetsStored { .. }))
    }));
    let mut all = Vec::new();
    for ((index, action), end) in simulated.zip(ends).filter(|((_, action), _)| !action.is_setup())
    {
        let ranges = timeline.frames_before(index).into_iter().zip(timeline.frames_before(end));
        let placers = runs
            .iter()
            .zip(ranges)
            .enumerate()
            .map(|(system, (run, (from, to)))| Placer { timeline, run, system, frames: from..to });
        let chains = placers
            .zip(&first_commits)
            .map(|(placer, commit)| (placer.chain(action, *commit), placer));
        all.extend(of_action(index, action, &Vec::from_iter(chains), timeline));
    }
    all
}

fn of_action(
    index: usize,
    action: &Action,
    chains: &[(Chain, Placer<'_>)],
    timeline: &Timeline,
) -> Vec<Phase> {
    let ends = chains.iter().map(|(_, placer)| {
        let steps = placer.run.projection.steps_of(index);
        placer.stop_after(placer.run.playback.frames_before(action.at, steps.end))
    });
    let start = ends.fold(timeline.stops.partition_point(|stop| stop.actions <= index), usize::max);
    let first = Phase {
        kind: PhaseKind::Action,
        at: action.at,
        flavor: None,
        event: None,
        trigger: None,
        group: chains.iter().find_map(|(chain, _)| chain.group.clone()),
        is_about_members: chains.iter().all(|(chain, _)| chain.is_about_members),
        action: index,
        position: timeline.position(start),
        is_after_others: false,
    };
    let mut phases = vec![first.clone()];
    for (chain, placer) in chains {
        phases.extend(placer.phases(chain, &first));
    }
    phases.order_by_key(|phase| phase.position);
    for same in phases.chunk_by_mut(|one, next| one.position == next.position) {
        for (remaining, phase) in (0..=u8::MAX).zip(same.iter_mut().rev()) {
            phase.position.remaining = Reverse(remaining);
        }
    }
    phases
}

impl Placer<'_> {
    fn playback(&self) -> &Playback {
        &self.run.playback
    }

    fn events(&self) -> &[Event] {
        self.run.events_between(self.frames.start, self.frames.end)
    }

    fn chain(&self, action: &Action, first_commit: Option<usize>) -> Chain {
        let playback = self.playback();
        let before =
            playback.assignments().iter().rfind(|change| change.frames <= self.frames.start);
        Window {
            action: &action.kind,
            events: self.events(),
            version: before
                .and_then(|change| Some(change.in_force.as_ref()?.assignment().assignment_version)),
            loss: self.loss(),
            misses_stale_groups: self.misses_stale_groups(),
            has_offsets: first_commit
                .is_some_and(|index| index < playback.events_before(self.frames.end)),
        }
        .chain()
    }

    /// Whether a faulty sweep leaves stale groups at the end of the action.
    fn misses_stale_groups(&self) -> bool {
        let playback = self.playback();
        let kaas = playback.last_state().system().kaas();
        kaas.is_ok_and(|cluster| cluster.design().sweep != Sweep::Resident) && {
            let end = playback.state_at(self.frames.end);
            Scene::new(end.system(), end.system(), BTreeSet::new, &[]).stale_copies > 0
        }
    }

    /// The index of the first event that overwrote an offsets file and lost offsets that no commit
    /// restored in time.
    fn loss(&self) -> Option<usize> {
        let lost = self.playback().last_state().system().kaas().ok()?.lost_offsets();
        let (first, last) = self.events().first().zip(self.events().last())?;
        let loss = lost.unrepaired().filter(|(at, _)| (first.at..=last.at).contains(at)).min()?;
        self.events().iter().position(|event| {
            matches!(event.what, EventKind::FileWritten { .. })
                && (event.at, event.group.as_ref()) == (loss.0, Some(loss.1))
        })
    }

    fn phases(&self, chain: &Chain, first: &Phase) -> Vec<Phase> {
        let frames = Vec::from_iter(chain.links.iter().map(|(event, _)| self.frame_of(*event)));
        let limits = frames.iter().skip(1).copied().chain([self.frames.end]);
        let (mut phases, mut reached) = (Vec::new(), first.position);
        for ((&(index, kind), &frame), limit) in chain.links.iter().zip(&frames).zip(limits) {
            let Some(event) = self.events().get(index) else {
                continue;
            };
            let stop = match kind {
                // A notice or a timer is shown at the moment before its frame.
                PhaseKind::Notice | PhaseKind::Timer => {
                    self.stop_after(frame + 1).saturating_sub(1)
                }
                // Brokers load a version in the frame that writes it.
                PhaseKind::Write if limit == frame => self.stop_after(frame + 1).saturating_sub(1),
                // A millisecond can have several requests and states, so the phase stops at its frame.
                PhaseKind::Request | PhaseKind::Heartbeat | PhaseKind::Revoke | PhaseKind::Loss => {
                    self.stop_after(frame + 1)
                }
                _ => self.stop_after(self.playback().frames_by(event.at).min(limit).max(frame + 1)),
            };
            reached = reached.max(Position::new(stop, event.at));
            if reached == first.position && is_shown_by_action(kind) {
                continue;
            }
            phases.push(Phase {
                kind,
                at: event.at,
                flavor: Some(self.run.flavor()),
                event: Some(event.clone()),
                trigger: Trigger::of(self.events(), index),
                group: chain.group.clone(),
                position: reached,
                is_after_others: is_after_others(self.events(), event, kind),
                ..first.clone()
            });
        }
        phases
    }

    /// The frame of the event with this index in the action.
    fn frame_of(&self, event: usize) -> u32 {
        let event = event + self.playback().events_before(self.frames.start);
        let frames = self.playback().frames().get(..usize_of(self.frames.end));
        u32_of(
            frames.unwrap_or_default().partition_point(|frame| frame.events_until_end() <= event),
        )
    }

    /// The first stop at which the run has played this many frames.
    fn stop_after(&self, frames: u32) -> usize {
        self.timeline.stop_after(self.system, frames)
    }
}

/// Whether a phase would show nothing new if the action itself has done it.
const fn is_shown_by_action(kind: PhaseKind) -> bool {
    matches!(
        kind,
        PhaseKind::Election
            | PhaseKind::Notice
            | PhaseKind::Write
            | PhaseKind::Load
            | PhaseKind::Leaders
    )
}
