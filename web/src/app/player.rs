//! Playing the steps one after the other. No clock here: the page says when a step has been shown.

use crate::app::model::Model;
use crate::app::state::State;

/// Whether and how fast the steps play, and how much time the lanes show.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Player {
    /// Whether the next step follows by itself.
    pub playing: bool,
    /// Its place in [`PACES`].
    pub pace: usize,
    /// How often the time axis was halved.
    pub zoom: i32,
    /// The step that was last told while steps follow each other too fast to be read out.
    pub told: usize,
    /// How long ago that was, in ms of playing.
    since: u32,
}

/// What a person, or the passing of time, does to the player.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Act {
    /// Plays or pauses; at the end it begins again.
    Toggle,
    /// Pauses.
    Pause,
    /// The present step was shown for so many ms, and the next one follows.
    Next(u32),
    /// To the state after so many steps.
    Seek(usize),
    /// Another pace.
    Pace(usize),
    /// Time axis: more detail, or less.
    Zoom(i32),
    /// To the step with the next version of the file, or the one before.
    Version(i32),
}

/// Per cent of the usual pace, slow ones first.
pub const PACES: [u32; 7] = [10, 25, 50, 100, 200, 500, 1000];

/// The state after an act.
pub fn act(mut state: State, act: Act) -> State {
    match act {
        Act::Toggle if state.player.playing => state.player.stop(),
        Act::Toggle if state.model.len() == 0 => {}
        Act::Toggle => {
            if state.model.cursor() == state.model.len() {
                state = state.change(|model| model.seek(0));
            }
            state.player.playing = true;
            state.player.told = state.model.cursor();
        }
        Act::Pause => state.player.stop(),
        // A timer that was on its way when somebody paused.
        Act::Next(_) if !state.player.playing => {}
        Act::Next(shown) => {
            let mut player = state.player;
            state = state.change(Model::redo);
            player.playing = state.model.cursor() < state.model.len();
            player.since += shown;
            if player.since >= READ_OUT_MS {
                player.since = 0;
                player.told = state.model.cursor();
            }
            state.player = player;
        }
        Act::Seek(step) => state = state.change(|model| model.seek(step)),
        Act::Pace(pace) => state.player.pace = pace.min(PACES.len() - 1),
        Act::Zoom(by) => state.player.zoom = (state.player.zoom + by).clamp(-24, 2),
        Act::Version(by) => {
            let cursor = state.model.cursor();
            let versions = state.model.versions();
            let mut steps = versions.iter().map(|(step, _)| *step);
            let to = match by {
                ..0 => steps.rfind(|step| *step < cursor),
                _ => steps.find(|step| *step > cursor),
            };
            if let Some(to) = to {
                state = state.change(|model| model.seek(to));
            }
        }
    }
    state
}

impl Player {
    /// No step follows by itself any more.
    pub fn stop(&mut self) {
        self.playing = false;
        self.since = 0;
    }

    /// How long a step is shown that takes so many ms at the usual pace.
    pub fn lasts(&self, ms: u32) -> u32 {
        let pace = PACES.get(self.pace).copied().unwrap_or(100);
        (ms * 100 / pace).max(FRAME_MS)
    }

    /// Whether steps follow each other faster than a sentence about each can be read out.
    pub fn hurries(&self) -> bool {
        self.playing && self.lasts(READ_OUT_MS) < READ_OUT_MS
    }
}

impl Default for Player {
    fn default() -> Self {
        Self {
            playing: false,
            pace: 3,
            zoom: 0,
            told: 0,
            since: 0,
        }
    }
}

/// At most one sentence in so many ms.
const READ_OUT_MS: u32 = 1000;
const FRAME_MS: u32 = 16;

#[cfg(test)]
mod tests {
    use std::rc::Rc;

    use yew::Reducible as _;

    use super::*;
    use crate::app::model::UserCommand;
    use crate::app::state::Action;

    fn after(state: Rc<State>, actions: impl IntoIterator<Item = Action>) -> Rc<State> {
        actions.into_iter().fold(state, State::reduce)
    }

    fn place(state: &State) -> (usize, bool) {
        (state.model.cursor(), state.player.playing)
    }

    #[test]
    fn it_plays_from_the_start_to_the_end_and_stops_there() {
        let state = Rc::new(State::new(Model::demo()));
        let mut state = after(state, [Action::Player(Act::Toggle)]);
        let mut places = vec![place(&state)];
        for _ in 0..6 {
            state = after(state, [Action::Player(Act::Next(1000))]);
            places.push(place(&state));
        }
        let expected = [
            (0, true),
            (1, true),
            (2, true),
            (3, true),
            (4, true),
            (5, false),
            (5, false),
        ];
        assert_eq!(places, expected);
    }

    #[test]
    fn whatever_a_person_does_to_the_cluster_stops_it() {
        for action in [
            Action::Do(UserCommand::Recompute),
            Action::Undo,
            Action::Seek(2),
            Action::Rule("divisor", "alive-count"),
            Action::Player(Act::Pause),
            Action::Player(Act::Version(1)),
        ] {
            let state = Rc::new(State::new(Model::demo()));
            let playing = after(state, [Action::Player(Act::Toggle)]);
            let stopped = after(playing, [Action::Player(Act::Next(1000)), action.clone()]);
            assert!(!stopped.player.playing, "{action:?}");
        }
    }

    #[test]
    fn in_a_hurry_it_tells_a_step_a_second() {
        let state = Rc::new(State::new(Model::demo()));
        let fast = [Action::Player(Act::Pace(5)), Action::Player(Act::Toggle)];
        let mut state = after(state, fast);
        assert!(state.player.hurries());
        let mut told = Vec::new();
        for _ in 0..3 {
            state = after(state, [Action::Player(Act::Next(500))]);
            told.push(state.player.told);
        }
        assert_eq!(told, [0, 2, 2]);
    }

    #[test]
    fn versions_are_stops_on_the_way() {
        let state = Rc::new(State::new(Model::demo()));
        let version = || Action::Player(Act::Version(-1));
        let back = after(state, [version(), version()]);
        assert_eq!(back.model.cursor(), 0);
        let forth = after(back, [Action::Player(Act::Version(1))]);
        assert_eq!(forth.model.cursor(), 4);
    }
}
