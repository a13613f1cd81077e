//! What the sweep does with each group in a broker's memory, while its phase lasts.

use orrery_model::base::messages::Key;
use orrery_session::{PhaseKind, SceneBroker, SceneGroup};

use super::Context;
use crate::draw::{Colour, Point, Shape, Text};
use crate::{Figure, Mark, keys};

const ICON_WIDTH: i32 = 14;
const LABEL_GAP: i32 = 4;

#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Fate {
    Kept,
    Dropped,
    /// A faulty sweep has not found the stale group.
    Missed,
}

impl Fate {
    /// That of a row with this mark on the card of `broker`. Only a broker that had stale groups shows its sweep.
    pub(super) fn of(
        context: &Context<'_>,
        broker: &SceneBroker,
        group: &SceneGroup,
        mark: Option<Mark>,
    ) -> Option<Self> {
        let is_sweeping = context.state.phase() == Some(PhaseKind::Sweep)
            && broker.version == context.scene.loaded_version
            && !(broker.swept.is_empty() && broker.stale.is_empty());
        let is_in_memory = || {
            let cluster = context.state.system()?.cluster();
            cluster.group_state(&group.id)
        };
        match mark {
            _ if !is_sweeping => None,
            Some(Mark::Left) => Some(Self::Dropped),
            Some(Mark::Stale) => Some(Self::Missed),
            Some(Mark::TwoOwners) => None,
            _ => is_in_memory().map(|_| Self::Kept),
        }
    }

    pub(super) const fn label(self) -> Key {
        match self {
            Self::Kept => keys::FIGURE_SWEEP_KEPT,
            Self::Dropped => keys::FIGURE_SWEEP_DROPPED,
            Self::Missed => keys::FIGURE_SWEEP_MISSED,
        }
    }

    /// Draws a symbol that ends at `right`, and its word if that begins after `left`.
    pub(super) fn draw(
        self,
        context: &Context<'_>,
        left: i32,
        (right, y): Point,
        row: &mut Figure,
    ) {
        let (icon, colour, class) = match self {
            Self::Kept => ("M-5 0l3 4l7 -8", Colour::OK, "sweep-kept"),
            Self::Dropped => ("M-4 -4l8 8M4 -4l-8 8", Colour::ACCENT, "sweep-dropped"),
            Self::Missed => ("M0 -6v7M0 4v2", Colour::WARNING, "sweep-missed"),
        };
        let icon = Shape::icon((right - ICON_WIDTH / 2, y), icon);
        row.add(icon.stroke(colour, 2).class(class));
        let word = Text::new(context.frame.say(self.label())).colour(colour);
        let end = right - ICON_WIDTH - LABEL_GAP;
        if left + LABEL_GAP + word.width() <= end {
            row.add(word.right().at(end, y).class("sweep-word"));
        }
    }
}
