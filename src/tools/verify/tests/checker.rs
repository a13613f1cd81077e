//! The explorer's model for stateright: the same events, another search.

use orrery_verify::explore::{Event, Model, State};
use stateright::{Checker, Property};

pub struct Checked(pub Model);

impl Checked {
    /// How many states and changes stateright finds within so many events.
    pub fn count(self, depth: u32) -> (u32, u64) {
        // The start counts as the first level there, and as a change.
        let levels = usize::try_from(depth + 1).unwrap();
        let checker = stateright::Model::checker(self).target_max_depth(levels);
        let checker = checker.spawn_bfs().join();
        let states = u32::try_from(checker.unique_state_count()).unwrap();
        (states, u64::try_from(checker.state_count()).unwrap() - 1)
    }
}

impl stateright::Model for Checked {
    type State = State;
    type Action = (Event, State);

    fn init_states(&self) -> Vec<State> {
        vec![State::default()]
    }

    fn actions(&self, state: &State, actions: &mut Vec<Self::Action>) {
        self.0.for_each_successor(state, |event, next| actions.push((event, next)));
    }

    fn next_state(&self, _: &State, (_, next): Self::Action) -> Option<State> {
        Some(next)
    }

    /// Without anything to check it stops at once.
    fn properties(&self) -> Vec<Property<Self>> {
        vec![Property::always("counts", |_, _| true)]
    }
}
