//! A group as a chip with its name, its origin and one mark.

use std::collections::BTreeSet;

use orrery_model::base::messages::Message;
use orrery_model::base::names::shown;
use orrery_model::protocol::group::GroupState;
use orrery_session::view::inspect::Activity;
use orrery_session::{SceneBroker, SceneGroup, broker_prefix};

use super::harm::Harm;
use super::rows::{Row, longest_name};
use super::sweep::Fate;
use super::symbol::Symbol;
use super::{Context, risk};
use crate::draw::{Area, CHIP_RADIUS, Colour, LABEL_GAP, Shape, TEXT_SIZE, Text};
use crate::route::naming;
use crate::{Figure, Mark, Subject, keys};

const INSET: i32 = 7;
const SYMBOL_WIDTH: i32 = 14;
/// The least distance between a name and its symbol.
const SYMBOL_GAP: i32 = 2;

/// How a chip says where its group came from, the longest form first.
#[derive(Clone, Copy)]
enum Origin {
    Words,
    Arrow,
    /// The arrow with the broker's number alone.
    Number,
}

/// What all chips of a figure have in common.
#[derive(Clone, Copy)]
pub(super) struct Lettering {
    size: i32,
    origin: Origin,
    /// The width of the longest name at the smallest size.
    pub(super) longest: i32,
}

impl Lettering {
    /// The largest names up to `size`, and the longest form of origins, that fit chips of this width.
    pub(super) fn of(context: &Context<'_>, rows: &[Row], size: i32, width: i32) -> Self {
        let (longest, room) = (longest_name(context, rows), width - 2 * INSET);
        let size = (TEXT_SIZE * (room - SYMBOL_WIDTH - SYMBOL_GAP) / longest.max(1))
            .clamp(TEXT_SIZE, size.max(TEXT_SIZE));
        let fits = |(size, origin): &(i32, Origin)| {
            let own = rows.iter().filter(|row| row.is_own);
            own.filter_map(|row| context.scene.groups.get(row.index)).all(|group| {
                // A name that is cut anyway keeps most of its chip.
                let name = (longest <= room).then(|| Text::name(&group.id).size(*size).width());
                origin.text(context, group).is_none_or(|text| {
                    let pin = SYMBOL_WIDTH * i32::from(Mark::of_placement(group) == Mark::OffHash);
                    name.unwrap_or(room * 2 / 3) + LABEL_GAP + pin + text.width() <= room
                })
            })
        };
        let forms = [(size, Origin::Words), (size, Origin::Arrow), (TEXT_SIZE, Origin::Arrow)];
        let (size, origin) = forms.into_iter().find(fits).unwrap_or((TEXT_SIZE, Origin::Number));
        Self { size, origin, longest }
    }
}

impl Origin {
    fn text(self, context: &Context<'_>, group: &SceneGroup) -> Option<Text> {
        let id = group.moved_from.as_ref()?;
        let name = context.state.broker_name(id);
        let message = match (self, id.strip_prefix(broker_prefix(id))) {
            (Self::Words, _) => naming(keys::FIGURE_FROM, &name),
            (Self::Number, Some(number)) if !number.is_empty() => {
                naming(keys::FIGURE_FROM_SHORT, &format!("#{number}"))
            }
            _ => naming(keys::FIGURE_FROM_SHORT, &name),
        };
        Some(Text::new(context.frame.say(message)).colour(Colour::MOVE))
    }
}

/// A chip has one mark at most. That and its origin give way to a whole name.
pub(super) fn draw(
    context: &Context<'_>,
    Row { index, mark, is_own }: Row,
    broker: Option<&SceneBroker>,
    area: Area,
    Lettering { size, origin, .. }: Lettering,
    legend: &mut BTreeSet<Symbol>,
) -> Option<Figure> {
    let group = context.scene.groups.get(index)?;
    let is_traced = is_own && context.group == Some(&*group.id);
    let subject = if is_own { Subject::Group(index) } else { Subject::GroupCopy(index) };
    let mut row = Figure::new(subject, area);
    let shape = Shape::rect(area, CHIP_RADIUS);
    let harm = context.state.harm(&group.id).filter(|_| is_own);
    let fate = broker.and_then(|broker| Fate::of(context, broker, group, mark));
    let (shape, colour) = match mark {
        _ if fate == Some(Fate::Dropped) => (Mark::Stale.paint(shape), Colour::INK),
        _ if let Some(harm) = &harm => {
            let (fill, line) = Harm::colours(harm.is_error);
            (shape.fill(fill).stroke(line, 1).class("harmed"), line)
        }
        Some(Mark::Left) => (shape, Colour::FAINT),
        Some(Mark::Moved) => (shape.fill(Colour::MOVE_SOFT).class("moved"), Colour::MOVE),
        Some(Mark::Needless) => {
            legend.insert(Symbol::OnRow(Mark::Needless));
            (Mark::Needless.paint(shape).class("needless"), Colour::MOVE)
        }
        Some(mark) => (mark.paint(shape), Colour::INK),
        None if context.is_down(group) => (shape.fill(Colour::WARNING_SOFT), Colour::INK),
        None if is_traced => (shape.fill(Colour::ACCENT_SOFT), Colour::INK),
        None => (shape.fill(Colour::RAISED), Colour::INK),
    };
    row.add(shape);
    if is_traced || (is_own && context.is_selected(index)) {
        row.add(Shape::rect(area, CHIP_RADIUS).stroke(Colour::ACCENT, 2));
    }
    let (left, middle, mut right) = (area.x + INSET, area.centre_y(), area.right() - INSET);
    let plain = Text::name(&group.id).size(size).colour(colour);
    let word = |key| Text::new(context.frame.say(key)).colour(Colour::FAINT);
    let tag = match mark {
        Some(Mark::Stale) => Some(word(keys::FIGURE_STALE)),
        Some(Mark::Left) => Some(word(keys::FIGURE_SWEEP_DROPPED)),
        _ => origin.text(context, group).filter(|_| is_own),
    };
    let kept =
        tag.as_ref().map(|tag| tag.width() + LABEL_GAP).filter(|kept| 2 * kept <= area.width);
    let kept = kept.unwrap_or(SYMBOL_WIDTH + SYMBOL_GAP);
    let is_bold = is_traced && left + plain.clone().bold().width() + kept <= right;
    let forms = [plain.clone().bold_if(is_bold), plain.clone().size(TEXT_SIZE)];
    let whole = forms.into_iter().find(|name| left + name.width() <= right);
    let name = whole.unwrap_or_else(|| plain.size(TEXT_SIZE).fit(right - left - kept - 1));
    let end = left + name.width();
    row.add(name.at(left, middle).class("name"));
    if let Some(fate) = fate {
        fate.draw(context, end, (right, middle), &mut row);
    } else if let Some(harm) = harm {
        let label = Text::new(context.frame.say(harm.label)).colour(colour).right();
        if end + LABEL_GAP + label.width() <= right {
            row.add(label.at(right, middle));
        } else if end + SYMBOL_WIDTH <= right {
            let symbol = Symbol::Harmed(harm.is_error);
            row.shapes.extend(symbol.draw((right - SYMBOL_WIDTH / 2, middle)));
            legend.insert(symbol);
        }
    } else {
        let symbol = symbol(context, group, is_own);
        let beside = if symbol.is_some_and(|own| own != Symbol::AtRisk) { SYMBOL_WIDTH } else { 0 };
        // The origin stays clear of the red corner.
        right -= SYMBOL_GAP * i32::from(symbol == Some(Symbol::AtRisk));
        if let Some(tag) = tag.filter(|tag| end + LABEL_GAP + beside + tag.width() <= right) {
            let width = tag.width();
            row.add(tag.right().at(right, middle).class("origin"));
            right -= width + SYMBOL_GAP;
        }
        match symbol {
            Some(Symbol::AtRisk) => row.shapes.extend(risk::corners([area], risk::ROW_SIZE)),
            Some(symbol) if end + SYMBOL_WIDTH <= right => {
                row.shapes.extend(symbol.draw((right - SYMBOL_WIDTH / 2, middle)));
                legend.insert(symbol);
                right -= SYMBOL_WIDTH + SYMBOL_GAP;
            }
            _ => {}
        }
        if let Some(state) = memory_state(context, group).filter(|_| is_own)
            && end + state.width() + LABEL_GAP <= right - INSET
        {
            row.add(state.right().at(right - INSET, middle));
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

/// While the phases of an action are shown, its consumers say most about a group. Otherwise the risk does.
fn symbol(context: &Context<'_>, group: &SceneGroup, is_own: bool) -> Option<Symbol> {
    let activities = (context.state.consumers(&group.id).iter()).map(|consumer| consumer.activity);
    // Consumers that have not noticed a move still use the former coordinator.
    let is_here =
        |activity: &Activity| is_own != (group.moved && *activity == Activity::StaleCoordinator);
    let worst =
        activities.filter(|activity| *activity != Activity::Reading && is_here(activity)).max();
    let consumers = worst.map(|activity| Symbol::OnRow(Mark::Consumer(activity)));
    let risk = (is_own && context.state.is_at_risk(group)).then_some(Symbol::AtRisk);
    // A pin that only repeats the hash has no effect to show.
    let has_pin = is_own && Mark::of_placement(group) == Mark::OffHash;
    match context.state.phase_name {
        Some(_) => consumers.or(risk),
        None => risk.or(consumers),
    }
    .or(has_pin.then_some(Symbol::OnRow(Mark::OffHash)))
}

/// On request, the state of a group that is not stable.
fn memory_state(context: &Context<'_>, group: &SceneGroup) -> Option<Text> {
    if !context.options.memory {
        return None;
    }
    let state = context.state.system()?.cluster().group_state(&group.id);
    let name = state.map_or("none", GroupState::as_str);
    let text = Text::new(context.frame.say(Message::new(keys::FIGURE_STATE).with("state", name)));
    (state != Some(GroupState::Stable)).then(|| text.colour(Colour::FAINT))
}
