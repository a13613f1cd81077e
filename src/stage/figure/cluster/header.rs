//! The outline and the top of a card: the broker's name, its state, a count and the room for its buttons.

use orrery_model::base::cast::u64_of;
use orrery_model::base::messages::{Message, grouped};
use orrery_model::base::names::shown;
use orrery_model::kaas::assignment::Health;
use orrery_session::view::inspect::is_isolated;
use orrery_session::{PhaseKind, SceneBroker};

use super::card::Card;
use super::harm::Harm;
use super::layout::Form;
use super::{Context, exchange};
use crate::draw::{
    Area, BUTTON_HEIGHT, CARD_RADIUS, CHIP_RADIUS, Colour, LINE_HEIGHT, Shape, TARGET_SIZE,
    TEXT_SIZE, Text,
};
use crate::{Figure, Subject, keys};

/// The room for Start and the menu. Kill needs less.
const BUTTONS_WIDTH: i32 = 76;
const KILL_WIDTH: i32 = 64;
const WIDE_CARD: i32 = 170;
const HEIGHT_FOR_BUTTONS: i32 = 56;
const TALL_CARD: i32 = 200;
const HEIGHT_FOR_COUNT: i32 = 44;
const MEDIUM_CARD: i32 = 90;
const NARROW_CARD: i32 = 100;
const GAP: i32 = 6;
/// The distance of the texts from the card's sides.
const INSET: i32 = 13;
const NARROW_INSET: i32 = 5;
/// The buttons, and a text that barely fits, may come this close to the card's right side.
const EDGE: i32 = 4;
/// The distance of buttons beside the name from that side.
const BUTTONS_INSET: i32 = 8;
/// The distance from the top of the card to the middle of the name, by the height of the card.
const TALL_NAME_Y: i32 = 21;
const MEDIUM_NAME_Y: i32 = 19;
const LOW_NAME_Y: i32 = 14;
/// The distance from the middle of the count's line to the bottom of the header.
const COUNT_RISE: i32 = 12;
/// The distance from the middle of the name to buttons that stand below it.
const BUTTONS_BELOW_DROP: i32 = 13;

#[derive(Clone, Copy, Default, PartialEq, Eq)]
enum Buttons {
    #[default]
    None,
    Beside,
    Below,
    /// The buttons cover the groups, or in a low card the count, so the page shows them only on hover and focus.
    Over,
}

/// How the name, the count and the buttons of all cards are arranged.
#[derive(Clone, Copy, Default)]
pub(super) struct Header {
    pub(super) height: i32,
    name_size: i32,
    inset: i32,
    /// From the top of the card to the middle of the name.
    middle: i32,
    buttons: Buttons,
    has_count_line: bool,
}

impl Header {
    /// `height` is that of the cards, unless they are as tall as they need.
    pub(super) fn of(context: &Context<'_>, form: Form, height: Option<i32>) -> Self {
        let (width, height) = (form.width, height.unwrap_or(i32::MAX));
        let name_size = if width >= WIDE_CARD { form.size + 1 } else { TEXT_SIZE };
        let names = context.brokers().map(|one| context.state.broker_name(&one.id));
        let widths = names.map(|name| Text::name(&name).size(name_size).bold().width());
        let longest = widths.max().unwrap_or_default();
        let buttons = if !context.options.has_controls {
            Buttons::None
        } else if INSET + longest + BUTTONS_INSET + BUTTONS_WIDTH <= width
            && height >= HEIGHT_FOR_BUTTONS
        {
            Buttons::Beside
        } else if width >= BUTTONS_WIDTH + 2 * INSET && height >= TALL_CARD {
            Buttons::Below
        } else if width >= BUTTONS_WIDTH && height >= BUTTON_HEIGHT {
            Buttons::Over
        } else {
            Buttons::None
        };
        let has_count_line = context.has_counts() && height >= HEIGHT_FOR_COUNT;
        let middle = match height {
            TALL_CARD.. => TALL_NAME_Y,
            _ if height >= MEDIUM_CARD || buttons == Buttons::Beside => MEDIUM_NAME_Y,
            _ => LOW_NAME_Y.min(height / 2),
        };
        let below = i32::from(buttons == Buttons::Below) * BUTTON_HEIGHT;
        Self {
            height: 2 * middle - 1 + below + if has_count_line { LINE_HEIGHT } else { 0 },
            name_size,
            inset: if width < NARROW_CARD { NARROW_INSET } else { INSET },
            middle,
            buttons,
            has_count_line,
        }
    }

    /// The card's name, the state that fits beside it, and the urgent and the other states that do not.
    pub(super) fn texts(
        self,
        context: &Context<'_>,
        card: &Card<'_>,
        width: i32,
    ) -> (Text, Option<Text>, (Vec<Text>, Vec<Text>)) {
        let Some(broker) = card.broker else {
            let title = Text::new(context.frame.say(keys::FIGURE_NO_BROKER));
            let title = title.size(self.name_size).bold().colour(Colour::WARNING);
            return (title.wrap(width - 2 * self.inset, 1), None, Default::default());
        };
        let room = width
            - self.inset
            - match self.buttons {
                Buttons::Beside if !card.is_removed => buttons_width(broker) + BUTTONS_INSET,
                _ => EDGE,
            };
        let name_of = |broker: &SceneBroker| context.state.broker_name(&broker.id);
        let name = Text::name(&name_of(broker)).size(self.name_size).bold();
        let others = context.brokers().map(name_of);
        let name = name.fit_among(room, others).colour(match broker.health {
            Health::Dead => Colour::FAINT,
            _ => Colour::INK,
        });
        let (mut urgent, mut others) = states(context, broker, card.is_removed);
        let fits = |state: &Text| name.width() + GAP + state.width() <= room;
        let first = if urgent.is_empty() { &mut others } else { &mut urgent };
        let beside = first.first().is_some_and(fits).then(|| first.remove(0));
        (name, beside, (urgent, others))
    }

    pub(super) fn draw(
        self,
        context: &Context<'_>,
        card: &Card<'_>,
        index: usize,
        area: Area,
    ) -> Figure {
        let (name, state, _) = self.texts(context, card, area.width);
        let (x, middle) = (area.x + self.inset, area.y + self.middle);
        let mut end = x + name.width() + GAP;
        let mut figure = Figure::new(Subject::Broker(index), area);
        let is_tile = area.height < self.height + TARGET_SIZE;
        figure.add(outline(context, card, area, is_tile));
        if let Some(state) = state {
            let width = state.width();
            figure.add(state.at(end, middle + 1));
            end += width + GAP;
        }
        let (number, count) = count(context, card);
        let right = area.right() - self.inset;
        if self.has_count_line {
            let forms = [context.frame.say(count), number].map(Text::new);
            let text = forms.into_iter().find(|text| x + text.width() <= area.right() - EDGE);
            let y = area.y + self.height - COUNT_RISE;
            let text = text.map(|text| text.dim().at(x, y).class("count"));
            figure.shapes.extend(text);
        } else if context.has_counts() && end + Text::new(&number).width() <= right {
            let text = Text::new(number).dim().right();
            figure.add(text.at(right, middle).class("count"));
        }
        let Some(broker) = card.broker.filter(|_| !card.is_removed) else {
            let removed = context.frame.say(keys::FIGURE_REMOVED);
            (figure.subject, figure.description) = match card.broker {
                Some(gone) => (
                    Subject::Picture,
                    format!("{}, {removed}", shown(&context.state.broker_name(&gone.id))),
                ),
                None => (Subject::Unplaced, context.frame.say(keys::FIGURE_NO_BROKER)),
            };
            figure.add(name.at(x, middle));
            return figure;
        };
        let top = middle - TARGET_SIZE / 2;
        let title = Area::new(x, top, name.width().max(TARGET_SIZE), TARGET_SIZE);
        let mut title = Figure::new(Subject::BrokerName(index), title);
        title.add(name.at(x, middle));
        figure.parts.push(title);
        let width = buttons_width(broker);
        let (left, top) = match self.buttons {
            Buttons::None => return figure,
            Buttons::Beside => (area.right() - width - BUTTONS_INSET, middle - BUTTON_HEIGHT / 2),
            Buttons::Below => (x - 2, middle + BUTTONS_BELOW_DROP),
            Buttons::Over => {
                (area.right() - width, (area.y + self.height).min(area.bottom() - BUTTON_HEIGHT))
            }
        };
        if self.buttons == Buttons::Over {
            figure.add(Shape::rect(area, 0).class("tight"));
        }
        let buttons = Area::new(left, top, width, BUTTON_HEIGHT);
        let buttons = Figure::new(Subject::BrokerActions(index), buttons);
        figure.parts.push(buttons);
        figure
    }
}

fn buttons_width(broker: &SceneBroker) -> i32 {
    match broker.health {
        Health::Dead => BUTTONS_WIDTH,
        _ => KILL_WIDTH,
    }
}

/// Among many, a card takes the colour of the groups that have arrived on it.
fn outline(context: &Context<'_>, card: &Card<'_>, area: Area, is_tile: bool) -> Shape {
    let shape = Shape::rect(area, if is_tile { CHIP_RADIUS } else { CARD_RADIUS });
    let Some(broker) = card.broker else {
        return shape.stroke(Colour::WARNING_LINE, 1).dashed();
    };
    let shape = match broker.health {
        _ if card.is_removed => shape.stroke(Colour::OUTLINE, 1).dashes(2, 4),
        Health::Dead if is_tile => {
            shape.fill(Colour::ERROR_SOFT).stroke(Colour::ERROR_LINE, 1).dashed()
        }
        Health::Dead => shape.fill(Colour::RAISED).stroke(Colour::OUTLINE, 1).dashed(),
        Health::Draining => shape.stroke(Colour::OUTLINE, 1).dashed(),
        Health::Alive if let Some(harm) = context.state.broker_harm(&broker.id) => {
            shape.stroke(Harm::colours(harm.is_error).1, 2)
        }
        Health::Alive if is_tile && broker.gained > 0 => {
            shape.fill(Colour::MOVE_SOFT).stroke(Colour::MOVE_LINE, 2)
        }
        Health::Alive if context.is_crowded && broker.gained > 0 => {
            shape.stroke(Colour::MOVE_LINE, 2)
        }
        Health::Alive => shape.stroke(Colour::HATCH, 1),
    };
    if exchange::is_actor(context, broker) {
        shape.stroke(Colour::ACCENT, 2).class("actor")
    } else {
        shape
    }
}

/// The one count of a card: as a number, and with its unit.
fn count(context: &Context<'_>, card: &Card<'_>) -> (String, Message) {
    let is_sweep = context.state.phase() == Some(PhaseKind::Sweep) && !context.options.memory;
    let (key, count, sign) = match card.broker {
        Some(broker) if is_sweep && !broker.swept.is_empty() => {
            (keys::FIGURE_SWEPT_COUNT, broker.swept.len(), "−")
        }
        Some(broker) if broker.groups.is_empty() && broker.lost > 0 => {
            (keys::FIGURE_LEFT_COUNT, broker.lost, "−")
        }
        _ => (keys::FIGURE_GROUP_COUNT, card.groups.len(), ""),
    };
    let count = u64_of(count);
    let number = format!("{sign}{}", grouped(count));
    (number, Message::new(key).with("count", count))
}

/// What is wrong with a broker, and what else is unusual about it. The most important comes first.
fn states(context: &Context<'_>, broker: &SceneBroker, is_removed: bool) -> (Vec<Text>, Vec<Text>) {
    let text = |message: Message| Text::new(context.frame.say(message)).dim();
    let alarm = |message| text(message).bold().colour(Colour::ERROR);
    if is_removed {
        return (vec![text(keys::FIGURE_REMOVED.into())], Vec::new());
    }
    let with = |key, health: Health| Message::new(key).with("health", health.as_str());
    let listed = context.state.other_listing(broker);
    let urgent = [
        match broker.health {
            Health::Dead => Some(alarm(with(keys::FIGURE_HEALTH, Health::Dead))),
            Health::Alive if listed.is_none() => None,
            Health::Alive => Some(text(keys::FIGURE_RUNNING.into()).bold()),
            health => Some(text(with(keys::FIGURE_HEALTH, health)).bold()),
        },
        (context.state.broker_harm(&broker.id))
            .filter(|_| broker.health != Health::Dead)
            .map(|harm| text(harm.label).bold().colour(Harm::colours(harm.is_error).1)),
        is_isolated(context.state.events, &broker.id).then(|| alarm(keys::FIGURE_ISOLATED.into())),
    ];
    let others = [
        (context.state.is_new(broker)).then(|| text(keys::FIGURE_NEW.into())),
        (broker.controller).then(|| text(keys::FIGURE_CONTROLLER.into())),
    ];
    (urgent.into_iter().flatten().collect(), others.into_iter().flatten().collect())
}
