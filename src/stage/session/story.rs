//! What happened, as a list: a line per action, and the current action's phases below its line.

use std::ops::Range;

use orrery_measure::answer::then;
use orrery_model::base::cast::u64_of;
use orrery_model::base::messages::Message;
use orrery_scenario::Flavor;

use crate::{Phase, Position, Session, keys, restarted_broker};

/// The most actions that are listed on either side of the current one.
const NEIGHBOURS_MAX: usize = 30;

/// The lines in the order of time.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Story {
    /// The lines. A long run lists only the actions around the position.
    pub lines: Vec<StoryLine>,
    /// The index of the line that the position is in.
    pub current: Option<usize>,
}

/// An action, a step of a rolling restart, or a phase.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct StoryLine {
    /// Its name.
    pub title: Message,
    /// The system of a phase, if both are simulated.
    pub system: Option<Flavor>,
    /// Where it begins.
    pub start: Position,
    /// Where selecting it leads. A closed action leads to its result, and a rolling restart from there to its start.
    pub target: Position,
    /// 0 for an action or a rolling restart, and 1 or 2 for what belongs to one.
    pub depth: u8,
    /// Whether it is one of [`Session::phases`].
    pub is_phase: bool,
    /// Whether selecting it lists what belongs to it.
    pub opens: bool,
    /// What happens in it, and why. A phase has none at rest, or while an edit plays.
    pub caption: Option<Message>,
}

impl Session {
    /// What has happened, and what Play shows next.
    #[must_use]
    pub fn story(&self) -> Story {
        let mut entries = Vec::from_iter(
            self.listed_actions(0..self.actions().len()).map(|action| self.entry_of(action)),
        );
        entries.dedup();
        let started = entries.partition_point(|entry| entry.start < self.actions_started());
        let (earlier, rest) = entries.split_at(started.saturating_sub(NEIGHBOURS_MAX + 1));
        let (listed, later) = rest.split_at(rest.len().min(2 * NEIGHBOURS_MAX + 1));
        let more = |key, count: usize, nearest: Option<&Range<usize>>| {
            let title = Message::new(key).with("count", u64_of(count));
            Some(self.closed(title, nearest?.clone(), 0))
        };
        let lines = listed.iter().flat_map(|entry| match self.rolling_restart_of(entry.start) {
            Some(actions) => self.restart_lines(actions),
            None => self.action_lines(entry.start, 0),
        });
        let earlier = more(keys::STORY_EARLIER, earlier.len(), earlier.last());
        let later = more(keys::STORY_LATER, later.len(), later.first());
        let lines = Vec::from_iter(earlier.into_iter().chain(lines).chain(later));
        let current = lines.iter().rposition(|line| line.start <= self.position);
        Story { lines, current }
    }

    /// The number of actions up to the end of the current action or rolling restart.
    #[must_use]
    pub fn actions_answered(&self) -> usize {
        let last = self.actions_started().checked_sub(1);
        last.map_or(0, |action| self.entry_of(action).end)
    }

    /// The session once the current action or rolling restart has had its effect.
    #[must_use]
    pub fn answered(&self) -> Self {
        let mut answered = self.clone();
        answered.seek_action(self.actions_answered());
        answered
    }

    fn entry_of(&self, action: usize) -> Range<usize> {
        self.rolling_restart_of(action).unwrap_or(action..action + 1)
    }

    /// The indexes in `actions`, except for the actions that only populate the cluster or that
    /// record a real client's request.
    pub fn listed_actions(&self, actions: Range<usize>) -> impl Iterator<Item = usize> {
        let all = self.actions().iter().enumerate().take(actions.end).skip(actions.start);
        all.filter(|(_, action)| !action.is_setup() && !action.is_recorded())
            .map(|(index, _)| index)
    }

    fn closed(&self, title: Message, actions: Range<usize>, depth: u8) -> StoryLine {
        let next = self.listed_actions(actions.end..self.actions().len()).next();
        StoryLine {
            title,
            system: None,
            start: self.start_of(actions.start),
            target: self.settled_after(next.unwrap_or(usize::MAX)),
            depth,
            is_phase: false,
            opens: false,
            caption: None,
        }
    }

    fn action_lines(&self, index: usize, depth: u8) -> Vec<StoryLine> {
        let Some(action) = self.actions().get(index) else {
            return Vec::new();
        };
        let closed = self.closed(self.label(&action.kind), index..index + 1, depth);
        match self.phases() {
            [first, later @ ..] if first.action == index => {
                let open = StoryLine { target: first.position, is_phase: true, ..closed };
                let later = later.iter().filter_map(|phase| self.phase_line(phase, depth + 1));
                [open].into_iter().chain(later).collect()
            }
            _ => vec![closed],
        }
    }

    fn phase_line(&self, phase: &Phase, depth: u8) -> Option<StoryLine> {
        Some(StoryLine {
            title: self.phase_sentence(phase)?,
            system: phase.flavor.filter(|_| self.runs().len() > 1),
            start: phase.position,
            target: phase.position,
            depth,
            is_phase: true,
            opens: false,
            caption: self
                .phase_text(phase)
                .filter(|_| !self.is_playing_edit() && self.is_within_phases()),
        })
    }

    /// The lines of a rolling restart. While it is in progress, each broker has a line, which is
    /// expanded only while playback is paused within that broker's restart.
    fn restart_lines(&self, actions: Range<usize>) -> Vec<StoryLine> {
        let title =
            Message::new(keys::STORY_ROLLING_RESTART).with("count", u64_of(actions.len() / 2));
        let line = self.closed(title, actions.clone(), 0);
        if self.ended_restart().as_ref() == Some(&actions) {
            let last = self.phases_of(actions.end.saturating_sub(1));
            let is_late = last.iter().any(Phase::is_preferred_election);
            let election = is_late.then(|| keys::STORY_PREFERRED_ELECTION.into());
            let pace = self.restart_pace();
            return vec![StoryLine {
                target: line.start,
                opens: true,
                caption: pace.into_iter().chain(election).reduce(then),
                ..line
            }];
        }
        let mut lines = vec![line];
        let Some(current) =
            self.actions_started().checked_sub(1).filter(|last| actions.contains(last))
        else {
            return lines;
        };
        for stop in actions.step_by(2) {
            let pair = stop..stop + 2;
            match self.actions().get(pair.clone()).and_then(restarted_broker) {
                Some(broker) if self.is_playing() || !pair.contains(&current) => {
                    let broker = self.primary().broker_name(broker);
                    let title = Message::new(keys::STORY_RESTART).with("broker", broker);
                    lines.push(StoryLine {
                        target: self.start_of(stop),
                        ..self.closed(title, pair, 1)
                    });
                    // Apache Kafka's preferred leaders return minutes after the last restart.
                    let elections = self
                        .phases_of(stop + 1)
                        .iter()
                        .filter(|phase| phase.is_preferred_election());
                    lines.extend(elections.filter_map(|phase| self.phase_line(phase, 1)));
                }
                _ => lines.extend(pair.flat_map(|action| self.action_lines(action, 1))),
            }
        }
        lines
    }
}
