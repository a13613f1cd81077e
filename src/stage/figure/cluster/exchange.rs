//! The data exchanged in the present phase: a heartbeat, the write and the loads of `assignment.json`, a
//! group's offsets, and its consumers' FindCoordinator.

use orrery_model::base::messages::Message;
use orrery_model::base::names::shown;
use orrery_model::kaas::assignment::Health;
use orrery_model::protocol::event::{Event, EventKind};
use orrery_model::sim::{Simulation, System};
use orrery_scenario::walkthrough::Part;
use orrery_session::view::inspect::{FileUse, last_file_use, offsets_file};
use orrery_session::{PhaseKind, SceneBroker};

use super::Context;
use super::layout::Layout;
use crate::draw::{Area, CHIP_RADIUS, Colour, LABEL_GAP, Line, Shape, Text};
use crate::route::naming;
use crate::{Figure, keys};

const TAG_PADDING: i32 = 8;
const FILE_ARROW_LENGTH: i32 = 20;
const TAG_DROP: i32 = 13;
const TAG_HEIGHT: i32 = 20;
const HEARTBEAT_DROP: i32 = 13;
const HEARTBEAT_LABEL_DROP: i32 = 24;
/// The place of the arrow between a card and `assignment.json`, from the card's left side.
const FILE_ARROW_X: i32 = 11;
/// The place of its label: to the right of the arrow, and above the card.
const FILE_LABEL_GAP: i32 = 7;
const FILE_LABEL_RISE: i32 = 10;
/// The corner of the FindCoordinator arrow: from the card's left side, and below the card.
const FIND_X: i32 = 24;
const FIND_DROP: i32 = 10;
/// The distance between that arrow and its label.
const FIND_LABEL_GAP: i32 = 6;

/// What one broker sends or receives.
pub(super) struct Exchange {
    kind: Kind,
    label: Message,
    colour: Colour,
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum Kind {
    Heartbeat,
    Assignment { is_write: bool },
    Offsets { is_write: bool },
}

impl Exchange {
    pub(super) fn text(&self, context: &Context<'_>) -> Text {
        Text::new(context.frame.say(self.label.clone())).colour(self.colour)
    }
}

pub(super) fn of(context: &Context<'_>, broker: &SceneBroker) -> Option<Exchange> {
    if !context.state.parts.has(Part::Storage) {
        return None;
    }
    offsets(context, broker)
        .filter(|exchange| !context.state.is_brief() || exchange.colour == Colour::ERROR)
        .or_else(|| heartbeat(context, broker))
        .or_else(|| assignment(context, broker))
}

/// The heartbeat from which the controller learns that a broker is not as it is listed.
fn heartbeat(context: &Context<'_>, broker: &SceneBroker) -> Option<Exchange> {
    let is_noticed = |other: &&SceneBroker| match context.state.file() {
        Some(file) => file.health(&other.id).unwrap_or(Health::Dead) != other.health,
        None => other.health == Health::Dead && !other.offsets_partitions.is_empty(),
    };
    let is_notice = context.state.phase() == Some(PhaseKind::Notice);
    (is_notice && context.brokers().find(is_noticed)?.id == broker.id).then(|| Exchange {
        kind: Kind::Heartbeat,
        label: Message::new(keys::FIGURE_HEARTBEAT_OF).with("health", broker.health.as_str()),
        colour: match broker.health {
            Health::Dead => Colour::ERROR,
            _ => Colour::ACCENT,
        },
    })
}

fn assignment(context: &Context<'_>, broker: &SceneBroker) -> Option<Exchange> {
    let state = context.state;
    let has = |is_wanted: fn(&EventKind) -> bool| {
        let mut events = state.recent.iter().rev();
        events.any(|event| is_wanted(&event.what) && event.broker.as_ref() == Some(&broker.id))
    };
    let has_written = || has(|what| matches!(what, EventKind::Recomputed { .. }));
    let has_loaded = || has(|what| matches!(what, EventKind::AssignmentApplied { .. }));
    let is_write = match state.phase()? {
        PhaseKind::Write if broker.controller => true,
        PhaseKind::Action | PhaseKind::Election if has_written() => true,
        PhaseKind::Action | PhaseKind::Load if has_loaded() => false,
        _ => return None,
    };
    Some(Exchange {
        kind: Kind::Assignment { is_write },
        label: Message::new(if is_write {
            keys::FIGURE_WRITES_FILE
        } else {
            keys::FIGURE_LOADS_FILE
        }),
        colour: Colour::PIN,
    })
}

/// The traced group's offsets: in the phases that concern them, if they are harmed, or if a step asks for them.
fn offsets(context: &Context<'_>, broker: &SceneBroker) -> Option<Exchange> {
    let (state, group) = (context.state, context.scene.group(context.group?)?);
    let exchange =
        |label, is_write, colour| Exchange { kind: Kind::Offsets { is_write }, label, colour };
    if group.coordinator.as_ref() != Some(&broker.id) {
        return None;
    }
    let is_asked = state.parts.0.is_some();
    let System::Kaas(cluster) = state.system()? else {
        let label = Message::new(keys::FIGURE_RESTORES).with("partition", group.slot?);
        let is_subject = group.moved && (is_asked || state.phase() == Some(PhaseKind::Restore));
        return is_subject.then(|| exchange(label, false, Colour::INK));
    };
    let is_subject =
        matches!(state.phase(), Some(PhaseKind::Loss | PhaseKind::Rejoin | PhaseKind::Offsets));
    let since = state.before().map_or(0, Simulation::now);
    if !cluster.has_durable_offsets(&group.id) {
        return None;
    }
    let file = offsets_file(cluster, state.events, since, &group.id);
    let events = if is_asked { state.events } else { state.recent };
    let used = |key, by: &str| naming(key, by).with("group", shown(&group.id));
    Some(match last_file_use(events, &group.id) {
        Some((by, FileUse::Fenced)) => {
            exchange(used(keys::FIGURE_OFFSETS_FENCED, &by), true, Colour::ERROR)
        }
        _ if file.has_problem => exchange(file.text, true, Colour::ERROR),
        Some((by, FileUse::Loaded)) if by == broker.id && (is_subject || is_asked) => {
            exchange(used(keys::FIGURE_OFFSETS_LOADED, &by), false, Colour::INK)
        }
        Some((by, FileUse::Written)) if by == broker.id && is_asked => {
            exchange(used(keys::FIGURE_OFFSETS_WRITTEN, &by), true, Colour::INK)
        }
        _ => return None,
    })
}

/// Whether the present phase is something that this broker does, or that happens to it.
pub(super) fn is_actor(context: &Context<'_>, broker: &SceneBroker) -> bool {
    let changes_process = |event: &Event| {
        matches!(
            event.what,
            EventKind::BrokerStarted
                | EventKind::BrokerStopped
                | EventKind::BrokerDrains
                | EventKind::BrokerIsolated
        ) && event.broker.as_ref() == Some(&broker.id)
    };
    match context.state.phase() {
        Some(PhaseKind::Action) => context.state.recent.iter().any(changes_process),
        Some(PhaseKind::Notice) if context.state.is_kafka() => broker.health == Health::Dead,
        Some(PhaseKind::Election | PhaseKind::Notice | PhaseKind::Write) => broker.controller,
        _ => false,
    }
}

/// Draws the exchanges as arrows: up to the file, and in the lane below the cards.
pub(super) fn draw(context: &Context<'_>, layout: &Layout, figure: &mut Figure) {
    let Some([labels, ..]) = layout.rows.filter(|_| layout.form.has_lane) else {
        return;
    };
    let controller = context.brokers().find(|broker| broker.controller);
    let controller = controller.and_then(|broker| layout.card(context, &broker.id));
    let (left, right) = (labels.right() + LABEL_GAP, context.frame.width - labels.x);
    for broker in context.brokers() {
        let Some((exchange, card)) = of(context, broker).zip(layout.card(context, &broker.id))
        else {
            continue;
        };
        let text = exchange.text(context).wrap(right - left - 2 * TAG_PADDING, 1);
        let colour = exchange.colour;
        let x = card.centre_x();
        let y = card.bottom();
        let half = text.width() / 2 + TAG_PADDING;
        let within = |x: i32| x.min(right - half).max(left + half);
        let directed = |from, to, is_write| {
            if is_write {
                Line::straight(from, to).style(colour, 2).arrow("write")
            } else {
                Line::straight(to, from).style(colour, 2).arrow("read")
            }
        };
        match exchange.kind {
            Kind::Assignment { is_write } => {
                let x = card.x + FILE_ARROW_X;
                let key = if is_write { keys::FIGURE_WRITES } else { keys::FIGURE_LOADS };
                let top = card.y - FILE_ARROW_LENGTH;
                figure.shapes.extend(directed((x, card.y - 2), (x, top), is_write));
                let text = Text::new(context.frame.say(key)).colour(colour);
                // The name of the phase says the same in that place.
                if context.state.phase_name.is_none() {
                    figure.add(text.at(x + FILE_LABEL_GAP, card.y - FILE_LABEL_RISE));
                }
            }
            Kind::Offsets { is_write } => {
                let tag = Area::new(within(x) - half, y + TAG_DROP, 2 * half, TAG_HEIGHT);
                let fill =
                    if colour == Colour::ERROR { Colour::ERROR_SOFT } else { Colour::SUNKEN };
                figure.add(Shape::rect(tag, CHIP_RADIUS).fill(fill));
                let label = text.at(tag.x + TAG_PADDING, tag.centre_y());
                figure.add(label.class("offsets-file"));
                figure.shapes.extend(directed((x, y + 2), (x, tag.y - 1), is_write));
            }
            Kind::Heartbeat => {
                let end = controller.map_or(x, Area::centre_x);
                let line =
                    Line::elbow((x, y + 1), y + HEARTBEAT_DROP, (end, y + 2)).style(colour, 2);
                let arrow = line.dashed_if(broker.health == Health::Dead).arrow("travel");
                if end != x {
                    figure.shapes.extend(arrow);
                }
                let y = y + if end == x { HEARTBEAT_DROP } else { HEARTBEAT_LABEL_DROP };
                figure.add(text.centred().at(within(x.midpoint(end)), y));
            }
        }
    }
    if let Some(card) = found_coordinator(context).and_then(|id| layout.card(context, id)) {
        let text = Text::new(context.frame.say(keys::FIGURE_FINDS)).colour(Colour::ACCENT);
        let (x, y) = (card.x + FIND_X, card.bottom() + FIND_DROP);
        let text = text.wrap(labels.width, 2);
        let start = labels.x + text.width() + FIND_LABEL_GAP;
        figure.add(text.at(labels.x, y - 1));
        figure.add(Shape::path(format!("M{start} {y}H{x}")).stroke(Colour::ACCENT, 2));
        let head = Line::straight((x, y), (x, card.bottom() + 2)).style(Colour::ACCENT, 2);
        figure.shapes.extend(head.arrow("find"));
    }
}

/// The new coordinator of the traced group, in the phase in which its consumers find it.
fn found_coordinator<'a>(context: &Context<'a>) -> Option<&'a str> {
    let phase = (context.state.phase()).filter(|_| !context.state.is_brief())?;
    let group = context.scene.group(context.group?)?;
    let broker = group.coordinator.as_ref()?;
    let finds = |event: &Event| {
        matches!(&event.what, EventKind::CoordinatorFound { by } if by == broker)
            && event.group.as_ref() == Some(&group.id)
    };
    let is_subject = group.moved && matches!(phase, PhaseKind::Rejoin | PhaseKind::Reconnect);
    (is_subject && context.state.recent.iter().any(finds)).then_some(broker)
}
