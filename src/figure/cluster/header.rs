//! The top of a broker's card: its name, its state and the room for its buttons.

use orrery_model::base::messages::Message;
use orrery_model::kaas::assignment::Health;
use orrery_session::view::inspect::is_isolated;
use orrery_session::{PhaseKind, SceneBroker};

use super::Context;
use super::card::PADDING;
use crate::draw::{Area, Colour, Pattern, Shape, Text};
use crate::{Figure, Subject, keys};

/// The room that a state such as "alive, controller" needs beside a name.
const STATUS_WIDTH: i32 = 110;

/// How many lines the name, the state and the buttons take, so that the longest name is whole if it can be.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Header {
    One,
    /// The state is below.
    Two,
    /// So are the buttons.
    Three,
}

impl Header {
    pub(super) fn of(context: &Context<'_>, card_width: i32) -> Self {
        let fits = |header: &Self| {
            let room = card_width - PADDING - header.beside_name(context);
            let room = room
                - if *header == Self::One {
                    STATUS_WIDTH + 10
                } else {
                    0
                };
            context
                .scene
                .brokers
                .iter()
                .all(|broker| header.name(broker).width() <= room)
        };
        let last = if context.options.has_controls {
            Self::Three
        } else {
            Self::Two
        };
        [Self::One, Self::Two]
            .into_iter()
            .find(fits)
            .unwrap_or(last)
    }

    pub(super) const fn height(self) -> i32 {
        match self {
            Self::One => 44,
            Self::Two => 54,
            Self::Three => 84,
        }
    }

    const fn buttons_width(self, context: &Context<'_>) -> i32 {
        match (context.options.has_controls, self) {
            (false, _) => 0,
            (true, Self::One) => 104,
            (true, _) => 72,
        }
    }

    const fn beside_name(self, context: &Context<'_>) -> i32 {
        6 + if matches!(self, Self::Three) {
            0
        } else {
            self.buttons_width(context)
        }
    }

    fn name(self, broker: &SceneBroker) -> Text {
        Text::name(&broker.id)
            .size(if self == Self::One { 17 } else { 14 })
            .bold()
    }

    pub(super) fn draw(
        self,
        context: &Context<'_>,
        area: Area,
        index: usize,
        broker: &SceneBroker,
    ) -> Figure {
        let mut card = Figure::new(Subject::Broker(index), area);
        let is_isolated = is_isolated(context.state.events, &broker.id);
        let listed = listed_health(context, broker);
        let colour = match broker.health {
            Health::Dead => Colour::ERROR,
            Health::Alive if !is_isolated && listed.is_none() => Colour::OK,
            _ => Colour::WARNING,
        };
        card.add(match (broker.health, colour) {
            (Health::Dead, _) => Shape::rect(area, 10)
                .pattern(Pattern::Dead)
                .stroke(Colour::OUTLINE, 1)
                .dashed(),
            (_, Colour::OK) => Shape::panel(area),
            _ => Shape::panel(area).stroke(colour, 1),
        });
        if is_actor(context, broker) {
            card.add(
                Shape::rect(area, 10)
                    .stroke(Colour::ACCENT, 3)
                    .class("actor"),
            );
        }
        let (x, right) = (area.x + PADDING, area.right() - self.beside_name(context));
        let middle = area.y + if self == Self::One { 23 } else { 19 };
        let name = self.name(broker).fit_among(right - x, context.broker_ids());
        let mut title = Figure::new(
            Subject::BrokerName(index),
            Area::new(x, middle - 12, name.width().max(24), 24),
        );
        title.add(name.at(x, middle));
        let is_new = context
            .state
            .before()
            .is_some_and(|before| !before.cluster().all_brokers().contains(&broker.id));
        let words = [
            Some(Message::new(keys::FIGURE_HEALTH).with("health", broker.health.as_str())),
            is_new.then(|| keys::FIGURE_NEW.into()),
            listed.map(|health| Message::new(keys::FIGURE_LISTED).with("health", health.as_str())),
            is_isolated.then(|| keys::FIGURE_ISOLATED.into()),
            broker.controller.then(|| keys::FIGURE_CONTROLLER.into()),
        ];
        let words = Vec::from_iter(
            words
                .into_iter()
                .flatten()
                .map(|word| context.frame.say(word)),
        );
        let status = Text::new(words.join(", ")).colour(colour);
        card.add(match self {
            Self::One => status
                .wrap(right - title.area.right() - 10, 1)
                .at(title.area.right() + 10, middle + 1),
            Self::Two | Self::Three => status
                .wrap(area.width - 2 * PADDING + 4, 1)
                .at(x, middle + 23),
        });
        card.parts.push(title);
        if let width @ 1.. = self.buttons_width(context) {
            let top = middle + if self == Self::Three { 31 } else { -16 };
            let buttons = Area::new(area.right() - width - 6, top, width, 32);
            card.parts
                .push(Figure::new(Subject::BrokerActions(index), buttons));
        }
        card
    }
}

/// Whether the present phase is something that this broker does, or that happens to it.
fn is_actor(context: &Context<'_>, broker: &SceneBroker) -> bool {
    match context.state.phase() {
        Some(PhaseKind::Action) => context.state.recent.iter().any(|event| {
            event.broker.as_ref() == Some(&broker.id) && super::exchange::changes_process(event)
        }),
        Some(PhaseKind::Notice) if context.state.is_kafka() => broker.health == Health::Dead,
        Some(PhaseKind::Election | PhaseKind::Notice | PhaseKind::Write) => broker.controller,
        _ => false,
    }
}

/// The health in the loaded assignment or in the file, where it is not that of the process.
fn listed_health(context: &Context<'_>, broker: &SceneBroker) -> Option<Health> {
    let in_file = context
        .state
        .file()
        .and_then(|file| file.health(&broker.id));
    [broker.listed, in_file]
        .into_iter()
        .flatten()
        .find(|listed| *listed != broker.health)
}
