//! The panel with the route, the broker set and the alive set. Apache Kafka has one row, of leaders.

use orrery_model::base::cast::u64_of;
use orrery_model::base::messages::{Key, Message};
use orrery_model::base::names::shown;
use orrery_model::kaas::assignment::Health;

use orrery_session::SceneBroker;

use super::Context;
use super::layout::{ADD_WIDTH, Layout, SETS_GAP};
use crate::draw::{Area, Colour, Line, Shape, Text};
use crate::route::Route;
use crate::{Figure, Subject, broker_number, keys};

const BUTTON_WIDTH: i32 = 24;
/// A narrower entry has no button.
const WITH_BUTTON_WIDTH: i32 = 116;

/// A broker in one of the sets.
struct Entry {
    area: Area,
    /// Its labels, longest first.
    labels: Vec<Text>,
    is_skipped: bool,
    /// Whether the route leads through it.
    is_chosen: bool,
    is_previous: bool,
    action: Option<Subject>,
}

pub(super) fn draw(
    context: &Context<'_>,
    layout: &Layout,
    route: Option<&Route>,
    figure: &mut Figure,
) {
    let (frame, top) = (context.frame, layout.route.top);
    figure.add(Shape::panel(Area::new(
        0,
        top,
        frame.width,
        layout.panel_bottom - top,
    )));
    draw_names(context, layout, figure);
    let brokers = || context.scene.brokers.iter().zip(&layout.slots);
    for (index, (broker, slot)) in brokers().enumerate() {
        draw_broker(context, layout, route, (index, broker, *slot), figure);
    }
    let slot_of = |id: &str| {
        brokers()
            .find(|(broker, _)| *broker.id == *id)
            .map(|(_, slot)| *slot)
    };
    let Some(route) = route else {
        let text = Text::new(frame.say(keys::FIGURE_NO_ROUTE)).size(14).dim();
        return figure.add(text.wrap(frame.width - 32, 2).at(16, top + 32));
    };
    if let Some((from, to)) = route
        .fallback()
        .and_then(|(from, to)| slot_of(from).zip(slot_of(to)))
    {
        let side = (to.x - from.x).signum() * from.width / 4;
        let line = Line::elbow(
            (from.centre_x() + side, from.bottom()),
            from.bottom() + 5,
            (to.centre_x() - side, below(to).y - 1),
        );
        let line = line.style(route.hash_style().0, 2 - i32::from(route.is_pinned));
        figure
            .shapes
            .extend(line.dashed_if(route.is_pinned).arrow("route-fallback"));
    }
    figure
        .parts
        .push(route.draw(frame, &layout.route, &|id| Some(slot_of(id)?.centre_x())));
}

/// The entry of the alive set below a slot.
fn below(slot: Area) -> Area {
    Area {
        y: slot.bottom() + SETS_GAP,
        ..slot
    }
}

fn draw_names(context: &Context<'_>, layout: &Layout, figure: &mut Figure) {
    let names: &[Key] = match context.state.is_kafka() {
        true => &[keys::FIGURE_LEADERS],
        false => &[keys::FIGURE_BROKER_SET, keys::FIGURE_ALIVE_SET],
    };
    let rows = layout.slots.first().map(|slot| [*slot, below(*slot)]);
    for (name, row) in names.iter().zip(rows.into_iter().flatten()) {
        let text = Text::new(context.frame.say(*name))
            .bold()
            .dim()
            .wrap(layout.set_names_width - 8, 2);
        let y = row.centre_y() + 8 - text.height() / 2;
        figure.add(text.at(if layout.route.is_vertical() { 5 } else { 10 }, y));
    }
    if context.options.has_controls && !context.state.is_secondary {
        let area = Area::new(
            context.frame.width - 6 - ADD_WIDTH,
            layout.route.bottom - 4,
            ADD_WIDTH,
            30,
        );
        figure.parts.push(Figure::new(Subject::AddBroker, area));
    }
}

fn draw_broker(
    context: &Context<'_>,
    layout: &Layout,
    route: Option<&Route>,
    (index, broker, slot): (usize, &SceneBroker, Area),
    figure: &mut Figure,
) {
    let is_own = |id: &Option<_>| id.as_ref() == Some(&broker.id);
    let is_coordinator = route.is_some_and(|route| is_own(&route.coordinator));
    let by_fallback = route.is_some_and(|route| !route.is_pinned && route.fallback().is_some());
    let is_skipped = broker.listed.unwrap_or(broker.health) != Health::Alive;
    let has_button = context.options.has_controls && slot.width >= WITH_BUTTON_WIDTH;
    let is_previous = route.is_some_and(|route| is_own(&route.previous));
    let mut entries = vec![Entry {
        area: slot,
        labels: slot_labels(context, layout, broker, slot.width),
        is_skipped,
        is_chosen: is_coordinator && !by_fallback,
        is_previous,
        action: (has_button && !context.state.is_kafka()).then_some(Subject::SlotAction(index)),
    }];
    entries.extend((!context.state.is_kafka()).then(|| Entry {
        area: below(slot),
        labels: alive_labels(context, broker),
        is_skipped: context.state.alive_index(broker).is_none(),
        is_chosen: is_coordinator,
        is_previous: false,
        action: has_button.then_some(Subject::AliveAction(index)),
    }));
    let card = layout.cards.get(index).filter(|_| layout.is_aligned);
    let ends = Vec::from_iter(
        entries
            .iter()
            .skip(1)
            .map(|next| (slot.centre_x(), next.area.y))
            .chain(card.map(|card| {
                (
                    slot.centre_x()
                        .clamp(card.x + 10, card.right().max(card.x + 20) - 10),
                    card.y - 1,
                )
            })),
    );
    for (entry, end) in entries.iter().zip(ends) {
        let line = Line::straight((slot.centre_x(), entry.area.bottom()), end);
        match entry.is_chosen {
            true => figure
                .shapes
                .extend(line.style(entry.colours().1, 2).arrow("")),
            false => figure.add(line.dashed_if(is_skipped).shape()),
        }
    }
    entries.into_iter().for_each(|entry| entry.draw(figure));
    let old = Text::new(context.frame.say(keys::FIGURE_OLD_ROUTE)).dim();
    let next = layout
        .slots
        .get(index + 1)
        .map_or(context.frame.width - ADD_WIDTH - 8, |next| next.x);
    if is_previous && slot.right() + old.width() + 12 <= next {
        figure.add(old.at(slot.right() + 6, slot.centre_y()));
    }
}

impl Entry {
    /// The fill, and the colour of its line and text.
    const fn colours(&self) -> (Colour, Colour) {
        match (self.is_skipped, self.is_chosen) {
            (true, _) => (Colour::ERROR_SOFT, Colour::ERROR),
            (false, true) => (Colour::ACCENT_SOFT, Colour::ACCENT),
            (false, false) => (Colour::RAISED, Colour::FAINT),
        }
    }

    fn draw(self, figure: &mut Figure) {
        let ((fill, colour), area) = (self.colours(), self.area);
        let pill = Shape::rect(area, 11)
            .fill(fill)
            .stroke(colour, 1 + i32::from(self.is_chosen));
        figure.add(if self.is_skipped || self.is_previous {
            pill.dashed()
        } else {
            pill
        });
        let room = area.width - self.action.as_ref().map_or(0, |_| BUTTON_WIDTH - 8);
        let last = self.labels.last().cloned();
        let mut labels = self.labels.into_iter();
        if let Some(text) = labels
            .find(|text| text.clone().bold().width() + 8 <= room)
            .or(last)
        {
            let text = text.bold_if(self.is_chosen).colour(colour).centred();
            figure.add(text.fit(room - 2).at(area.x + room / 2, area.centre_y()));
        }
        let button = Area::new(
            area.right() - BUTTON_WIDTH,
            area.y - 1,
            BUTTON_WIDTH,
            BUTTON_WIDTH,
        );
        figure
            .parts
            .extend(self.action.map(|subject| Figure::new(subject, button)));
    }
}

/// A slot that is not above its card names the broker.
fn slot_labels(
    context: &Context<'_>,
    layout: &Layout,
    broker: &SceneBroker,
    width: i32,
) -> Vec<Text> {
    let say = |message: Message| Text::new(context.frame.say(message));
    let name = || {
        Text::name(&broker.id)
            .bold()
            .fit_among(width - 4, context.broker_ids())
    };
    match (context.state.slot_of(broker), layout.is_aligned) {
        (Some(slot), is_aligned) => {
            let label = |key| {
                say(Message::new(key)
                    .with("slot", slot)
                    .with("broker", shown(&broker.id)))
            };
            let short = label(if is_aligned {
                keys::FIGURE_SLOT
            } else {
                keys::FIGURE_SLOT_OF
            });
            // The hash leads to a slot, whose number can differ from that of its broker.
            let named = (!is_aligned).then(|| label(keys::FIGURE_SLOT_NAMED));
            named
                .into_iter()
                .chain([short, Text::new(slot.to_string())])
                .collect()
        }
        (None, false) if let Some(number) = broker_number(&broker.id) => {
            vec![Text::name(&broker.id).bold(), Text::new(number)]
        }
        (None, false) => vec![name()],
        (None, true) if context.state.is_kafka() => {
            let count = u64_of(broker.offsets_partitions.len());
            vec![
                say(Message::new(keys::FIGURE_PARTITION_COUNT).with("count", count)),
                Text::new(count.to_string()),
            ]
        }
        (None, true) => vec![say(keys::FIGURE_NO_SLOT.into())],
    }
}

fn alive_labels(context: &Context<'_>, broker: &SceneBroker) -> Vec<Text> {
    let labels = match context.state.alive_index(broker) {
        Some(index) => vec![
            format!("alive[{index}]: {}", shown(&broker.id)),
            format!("alive[{index}]"),
            index.to_string(),
        ],
        None => vec![context.frame.say(keys::FIGURE_NOT_ALIVE), "–".to_owned()],
    };
    labels.into_iter().map(Text::new).collect()
}
