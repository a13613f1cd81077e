//! The sections of the form. One is open, and it decides which figure stands beside the form.

use orrery_model::base::sort::Sort;
use orrery_model::protocol::design::{DesignRule, PROPOSALS, RULES, Rule, Topic};
use orrery_session::{TIMERS, TimedDesign};

use crate::app::document::Document;
use crate::app::messages::{Key, keys};
use crate::app::route::{Navigation, Options, View};

const OPTION: &str = "section";

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Section {
    Offsets,
    Placement,
    Timers,
    Faulty,
}

impl Section {
    pub const ALL: [Self; 4] = [Self::Offsets, Self::Placement, Self::Timers, Self::Faulty];

    /// The one that the user has opened, or else the first with a change.
    pub fn open(options: &Options, document: &Document) -> Self {
        let find = |is_it: &dyn Fn(&Self) -> bool| Self::ALL.into_iter().find(is_it);
        let opened = find(&|own| options.get(OPTION) == Some(own.name()));
        let changed = || find(&|own| own.changes(document.timed_design()) > 0);
        opened.or_else(changed).unwrap_or(Self::Offsets)
    }

    pub fn opening(self) -> Navigation {
        Navigation::SetOption(View::Cluster, OPTION, Some(self.name().to_owned()))
    }

    const fn name(self) -> &'static str {
        match self {
            Self::Offsets => "offsets",
            Self::Placement => "placement",
            Self::Timers => "timers",
            Self::Faulty => "faulty",
        }
    }

    pub const fn title(self) -> Key {
        match self {
            Self::Offsets => keys::DESIGN_OFFSETS,
            Self::Placement => keys::DESIGN_PLACEMENT,
            Self::Timers => keys::DESIGN_TIMERS,
            Self::Faulty => keys::DESIGN_FAULTY,
        }
    }

    pub fn rules(self) -> Vec<&'static Rule> {
        let (offsets, mut placement): (Vec<&Rule>, _) =
            PROPOSALS.iter().partition(|rule| rule.topic == Topic::Offsets);
        // Groups leave a dead broker before they return to it.
        placement.order_by_key(|rule| DesignRule::of(rule.id) != Some(DesignRule::Fallback));
        match self {
            Self::Offsets => offsets,
            Self::Placement => placement,
            Self::Timers => Vec::new(),
            Self::Faulty => RULES.iter().collect(),
        }
    }

    /// The number of a design's changes that belong to it.
    pub fn changes(self, design: TimedDesign) -> usize {
        let ids = match self {
            Self::Timers => TIMERS.to_vec(),
            _ => self.rules().iter().map(|rule| rule.id).collect(),
        };
        let changes = design.changes();
        changes.iter().filter(|own| ids.contains(&own.rule)).count()
    }
}
