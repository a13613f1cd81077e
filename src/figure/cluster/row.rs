//! A group as a named row of a card.

use std::collections::{BTreeMap, BTreeSet};

use orrery_analysis::answer::Tone;
use orrery_model::base::messages::Message;
use orrery_model::base::names::shown;
use orrery_model::protocol::group::GroupState;
use orrery_session::view::inspect::Activity;
use orrery_session::{SceneBroker, SceneGroup};

use super::sweep::Fate;
use super::symbol::Symbol;
use super::{Context, risk};
use crate::draw::{Area, CHIP_RADIUS, Colour, LABEL_GAP, Point, Shape, TEXT_SIZE, Text};
use crate::{Figure, Mark, Subject, keys};

const INSET: i32 = 7;
/// It keeps a row's symbols clear of the red corner.
const RIGHT_INSET: i32 = 7;
const SYMBOL_WIDTH: i32 = 14;
/// The least distance between a name and a symbol, and between a pin and the other symbols.
const SYMBOL_GAP: i32 = 2;
/// A name leaves room for this many symbols, unless one stands for all.
const SYMBOLS_RESERVED: i32 = 3;
/// More consumers than this are counted by their activity, and do not get a symbol each.
const SYMBOLS_MAX: i32 = 6;

/// How all rows of a figure are drawn.
#[derive(Clone, Copy)]
pub(super) struct Style {
    size: i32,
    /// Whether one symbol, the least healthy, stands for all of a group's consumers.
    is_brief: bool,
}

impl Style {
    /// `longest` is the width of the longest name at the smallest size.
    pub(super) fn of(size: i32, longest: i32, width: i32) -> Self {
        let room = width - INSET - SYMBOLS_RESERVED * SYMBOL_WIDTH - SYMBOL_GAP - RIGHT_INSET;
        Self {
            size: (TEXT_SIZE * room / longest.max(1)).clamp(TEXT_SIZE, size.max(TEXT_SIZE)),
            is_brief: longest > room,
        }
    }
}

/// `is_own` says whether the card's `broker` coordinates the group. Symbols give way to a whole name.
pub(super) fn draw(
    context: &Context<'_>,
    (index, is_own): (usize, bool),
    (mark, broker): (Option<Mark>, Option<&SceneBroker>),
    area: Area,
    Style { size, is_brief }: Style,
    legend: &mut BTreeSet<Symbol>,
) -> Option<Figure> {
    let group = context.scene.groups.get(index)?;
    let is_traced = is_own && context.group == Some(&*group.id);
    let subject = if is_own {
        Subject::Group(index)
    } else {
        Subject::GroupCopy(index)
    };
    let mut row = Figure::new(subject, area);
    let shape = Shape::rect(area, CHIP_RADIUS);
    let harm = diagnosed_harm(context, group);
    let fate = broker.and_then(|broker| Fate::of(context, broker, group, mark));
    let (shape, colour) = match mark {
        _ if fate == Some(Fate::Dropped) => (Mark::Stale.paint(shape), Colour::INK),
        Some(Mark::Left) => (shape, Colour::FAINT),
        Some(Mark::Moved) => (shape.fill(Colour::MOVE_SOFT).class("moved"), Colour::MOVE),
        Some(Mark::Needless) => (Mark::Needless.paint(shape).class("needless"), Colour::MOVE),
        Some(mark) => (mark.paint(shape), Colour::INK),
        None if let Some((fill, _)) = &harm => (shape.fill(*fill).class("harmed"), Colour::INK),
        None if context.is_down(group) => (shape.fill(Colour::WARNING_SOFT), Colour::INK),
        None if is_traced => (shape.fill(Colour::ACCENT_SOFT), Colour::INK),
        None => (shape.fill(Colour::RAISED), Colour::INK),
    };
    row.add(shape);
    if is_traced || (is_own && context.is_selected(index)) {
        row.add(Shape::rect(area, CHIP_RADIUS).stroke(Colour::ACCENT, 2));
    }
    if is_own && context.state.is_at_risk(group) {
        row.shapes.extend(risk::corners([area], risk::ROW_SIZE));
    }
    let (left, middle, mut right) = (area.x + INSET, area.centre_y(), area.right() - RIGHT_INSET);
    let plain = Text::name(&group.id).size(size).colour(colour);
    let symbols = SYMBOL_WIDTH * if is_brief { 1 } else { SYMBOLS_RESERVED };
    let is_bold = is_traced && left + plain.clone().bold().width() + symbols + SYMBOL_GAP <= right;
    let forms = [
        plain.clone().bold_if(is_bold),
        plain.clone().size(TEXT_SIZE),
    ];
    let whole = forms.into_iter().find(|name| left + name.width() <= right);
    let name = whole.unwrap_or_else(|| {
        plain
            .size(TEXT_SIZE)
            .fit(right - left - SYMBOL_WIDTH - SYMBOL_GAP)
    });
    let end = left + name.width();
    row.add(name.at(left, middle).class("name"));
    if let Some(fate) = fate {
        fate.draw(context, end, (right, middle), &mut row);
    } else if is_own {
        // A pin that only repeats the hash has no effect to show.
        let pin = Some(Mark::of_placement(group)).filter(|pin| *pin == Mark::OffHash);
        let reserved = if pin.is_some() {
            SYMBOL_WIDTH + SYMBOL_GAP
        } else {
            0
        };
        let room = (right - end - reserved).max(SYMBOL_WIDTH.min(right - end));
        let room = if is_brief {
            room.min(SYMBOL_WIDTH)
        } else {
            room
        };
        right = consumers(context, group, (right, middle), room, &mut row, legend);
        if let Some(pin) = pin
            && right - SYMBOL_WIDTH >= end
        {
            legend.insert(Symbol::OnRow(pin));
            row.shapes
                .extend(pin.symbol((right - reserved / 2, middle)));
            right -= reserved;
        }
        if let Some(state) = memory_state(context, group).or(harm.map(|(_, label)| label))
            && end + state.width() + LABEL_GAP <= right
        {
            row.add(state.right().at(right - RIGHT_INSET, middle));
        }
    }
    let kind = match fate {
        Some(fate @ Fate::Dropped) => Some(fate.label().into()),
        _ => mark.filter(|mark| *mark != Mark::Left).map(Mark::label),
    };
    if let Some(kind) = kind.filter(|_| !is_own) {
        let coordinator = group.coordinator.as_deref().unwrap_or("–");
        let now_on = Message::new(keys::FIGURE_COPY)
            .with("group", shown(&group.id))
            .with("broker", shown(&context.state.broker_name(coordinator)));
        row.description = context.frame.say(now_on.with("kind", vec![kind]));
    }
    Some(row)
}

/// The fill and the label of the group that the diagnosis of a copy names.
fn diagnosed_harm(context: &Context<'_>, group: &SceneGroup) -> Option<(Colour, Text)> {
    let (tone, label) = context
        .state
        .named
        .filter(|named| *named.id == *group.id)?
        .harm
        .clone()?;
    let (fill, ink) = match tone {
        Tone::Error => (Colour::ERROR_SOFT, Colour::ERROR),
        _ => (Colour::WARNING_SOFT, Colour::WARNING),
    };
    Some((fill, Text::new(context.frame.say(label)).colour(ink)))
}

/// On request, the state of a group that is not stable.
fn memory_state(context: &Context<'_>, group: &SceneGroup) -> Option<Text> {
    if !context.options.memory {
        return None;
    }
    let state = context.state.system()?.cluster().group_state(&group.id);
    let name = state.map_or("none", GroupState::as_str);
    let text = Text::new(
        context
            .frame
            .say(Message::new(keys::FIGURE_STATE).with("state", name)),
    );
    (state != Some(GroupState::Stable)).then(|| text.colour(Colour::FAINT))
}

/// Draws leftwards a symbol per consumer, or counts if there are many, unless all are reading. Returns their left edge.
fn consumers(
    context: &Context<'_>,
    group: &SceneGroup,
    (mut right, y): Point,
    room: i32,
    row: &mut Figure,
    legend: &mut BTreeSet<Symbol>,
) -> i32 {
    let (mut counts, limit) = (BTreeMap::<_, i32>::new(), right - room);
    for consumer in context.state.consumers(&group.id) {
        *counts.entry(Mark::Consumer(consumer.activity)).or_default() += 1;
    }
    if counts.keys().eq([&Mark::Consumer(Activity::Reading)]) {
        return right;
    }
    let is_counted = counts.values().sum::<i32>() > (room / SYMBOL_WIDTH).min(SYMBOLS_MAX);
    for (mark, count) in counts.into_iter().rev() {
        let text = Text::new(count.to_string()).dim().right();
        let width = text.width() + 1;
        if is_counted && right - width - SYMBOL_WIDTH >= limit {
            row.add(text.at(right, y));
            right -= width;
        }
        for _ in 0..if is_counted { 1 } else { count } {
            if right - SYMBOL_WIDTH >= limit {
                legend.insert(Symbol::OnRow(mark));
                row.shapes
                    .extend(mark.symbol((right - SYMBOL_WIDTH / 2, y)));
                right -= SYMBOL_WIDTH;
            }
        }
    }
    right
}
