//! Groups as named rows of a card.

use std::collections::{BTreeMap, BTreeSet};

use orrery_model::base::messages::{Key, Message};
use orrery_model::base::names::{natural_key, shown};

use orrery_model::protocol::group::GroupState;
use orrery_session::{ConsumerStatus, PhaseKind, SceneBroker, SceneGroup};

use super::Context;
use crate::draw::{Area, Colour, Point, Shape, Text};
use crate::keys;
use crate::{Figure, Mark, Subject, broker_number};

/// In a longer list, the groups that the last action concerns come first.
const SHORT_LIST_MAX: usize = 10;
const SYMBOL_WIDTH: i32 = 14;

/// A group on a card.
pub(super) struct Entry {
    group: usize,
    role: Role,
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum Role {
    Coordinated,
    /// The broker accepts it too.
    Accepted,
    Stale,
    Swept,
    Left,
}

/// The groups of a broker, or those without one. A group that has left keeps its place.
pub(super) fn of(context: &Context<'_>, broker: Option<&SceneBroker>) -> Vec<Entry> {
    let scene = context.scene;
    let role = |index, group: &SceneGroup| {
        let Some(broker) = broker else {
            return scene.unplaced.contains(&index).then_some(Role::Coordinated);
        };
        let here = Some(&broker.id);
        Some(match () {
            () if group.coordinator.as_ref() == here => Role::Coordinated,
            () if context.state.rivals(group).contains(&broker.id) => Role::Accepted,
            () if group.stale_on.contains(&broker.id) => Role::Stale,
            () if group.swept_from.as_ref() == here => match context.unswept.contains(&*group.id) {
                true => Role::Stale,
                false => Role::Swept,
            },
            () if group.moved_from.as_ref() == here => Role::Left,
            () => return None,
        })
    };
    let shown = scene
        .groups
        .iter()
        .enumerate()
        .filter(|(index, _)| context.is_shown(*index));
    let mut entries: Vec<_> = shown
        .filter_map(|(index, group)| Some((index, group, role(index, group)?)))
        .collect();
    let is_short = entries.len() <= SHORT_LIST_MAX;
    entries.sort_by_cached_key(|(_, group, role)| {
        let is_later = match is_short {
            true => group.moved && *role == Role::Coordinated,
            false => !group.moved && *role == Role::Coordinated,
        };
        (is_later, natural_key(&group.id))
    });
    entries
        .into_iter()
        .map(|(group, _, role)| Entry { group, role })
        .collect()
}

impl Entry {
    pub(super) fn draw(
        &self,
        context: &Context<'_>,
        area: Area,
        marks: &mut BTreeSet<Mark>,
    ) -> Option<Figure> {
        let group = context.scene.groups.get(self.group)?;
        let is_own = self.role == Role::Coordinated;
        let mark = match self.role {
            Role::Coordinated if !context.state.rivals(group).is_empty() => Some(Mark::TwoOwners),
            Role::Coordinated => context.move_mark(group),
            Role::Accepted => Some(Mark::TwoOwners),
            Role::Stale => Some(Mark::Stale),
            Role::Swept | Role::Left => Some(Mark::Left),
        };
        marks.extend(mark);
        let mut row = Figure::new(
            if is_own {
                Subject::Group(self.group)
            } else {
                Subject::GroupCopy(self.group)
            },
            area,
        );
        row.add(
            mark.unwrap_or(Mark::Hashed)
                .paint(Shape::rect(area, 5))
                .class(if mark == Some(Mark::Needless) {
                    "needless"
                } else {
                    ""
                }),
        );
        let is_routed = is_own && context.group == Some(&*group.id);
        if context.options.selected.binary_search(&group.id).is_ok() && is_own {
            row.add(Shape::rect(area, 5).stroke(Colour::INK, 2));
        } else if is_routed {
            row.add(Shape::rect(Area { width: 4, ..area }, 2).fill(Colour::ACCENT));
        }
        let (left, middle, mut right) = (area.x + 9, area.centre_y(), area.right() - 6);
        if is_own {
            right = consumers(
                context.state.consumers(&group.id),
                (right, middle),
                area.width / 3,
                &mut row,
            );
            if group.pinned {
                marks.insert(Mark::of_placement(group));
                row.shapes
                    .extend(Mark::of_placement(group).symbol((right - 8, middle)));
                right -= 16;
            }
        }
        let name = Text::name(&group.id)
            .size(if area.height > 26 { 15 } else { 13 })
            .bold_if(is_routed);
        // The traced group always shows where it came from.
        let origin = group.moved_from.as_deref().filter(|_| is_routed);
        let shortest = origin.and_then(|id| short_notes("←", id).last());
        let reserved = shortest.map_or(0, |note| note.width() + 6);
        let room = right - left - 2;
        let name = name
            .colour(if mark == Some(Mark::Left) {
                Colour::FAINT
            } else {
                Colour::INK
            })
            .fit(if room - reserved >= 24 {
                room - reserved
            } else {
                room
            });
        let name_end = left + name.width();
        row.add(name.at(left, middle));
        let note = self.note(context, group, mark, right - name_end - 6);
        row.shapes
            .extend(note.map(|note| note.right().at(right - 4, middle)));

        if matches!(self.role, Role::Accepted | Role::Stale) {
            let now_on = Message::new(keys::FIGURE_COPY)
                .with("group", shown(&group.id))
                .with("broker", shown(group.coordinator.as_deref().unwrap_or("–")));
            row.description = context
                .frame
                .say(now_on.with("kind", Vec::from_iter(mark.map(Mark::label))));
        }
        Some(row)
    }

    /// The longest form of the row's note that fits. The last ones have only the other broker, or its node id.
    fn note(
        &self,
        context: &Context<'_>,
        group: &SceneGroup,
        mark: Option<Mark>,
        room: i32,
    ) -> Option<Text> {
        let (arrow, other) = match self.role {
            Role::Coordinated => ("←", group.moved_from.as_deref()),
            _ => ("→", group.coordinator.as_deref().filter(|_| group.moved)),
        };
        let (notes, colour) = self.notes(context, group, mark, other);
        let notes = notes
            .into_iter()
            .map(|note| Text::new(context.frame.say(note)));

        let shortest = other.into_iter().flat_map(|id| short_notes(arrow, id));
        let mut fitting = notes.chain(shortest).filter(|note| note.width() <= room);
        Some(fitting.next()?.colour(colour))
    }

    fn notes(
        &self,
        context: &Context<'_>,
        group: &SceneGroup,
        mark: Option<Mark>,
        other: Option<&str>,
    ) -> (Vec<Message>, Colour) {
        let state = context.state.system().filter(|_| context.options.memory);
        let state = state.map(|system| system.cluster().group_state(&group.id));
        let naming = |key| other.map(|broker| Message::new(key).with("broker", shown(broker)));
        let plain = |key: Key| Some(key.into());
        let (notes, colour) = match (self.role, mark) {
            (_, Some(Mark::TwoOwners)) => ([plain(keys::FIGURE_TWO_OWNERS), None], Colour::ERROR),
            (_, Some(Mark::Needless)) => (
                [
                    naming(keys::FIGURE_NEEDLESS_FROM),
                    plain(keys::FIGURE_NEEDLESS),
                ],
                Colour::ERROR,
            ),
            (Role::Stale, _) => (
                [naming(keys::FIGURE_STALE_TO), Some(Mark::Stale.label())],
                Colour::WARNING,
            ),
            (Role::Swept, _) => (
                [
                    naming(keys::FIGURE_SWEPT_TO),
                    match context.state.phase() {
                        Some(PhaseKind::Sweep) => plain(keys::FIGURE_SWEPT),
                        _ => naming(keys::FIGURE_TO).or(plain(keys::FIGURE_SWEPT)),
                    },
                ],
                Colour::DIM,
            ),
            (Role::Accepted | Role::Left, _) => ([naming(keys::FIGURE_TO), None], Colour::FAINT),
            _ if !group.pinned && context.state.removed_pins().any(|id| *id == group.id) => (
                [
                    naming(keys::FIGURE_LOST_PIN_FROM),
                    plain(keys::FIGURE_LOST_PIN),
                ],
                Colour::ERROR,
            ),
            _ if let Some(state) = state.filter(|state| *state != Some(GroupState::Stable)) => {
                let name = state.map_or("none", GroupState::as_str);
                (
                    [
                        Some(Message::new(keys::FIGURE_STATE).with("state", name)),
                        None,
                    ],
                    Colour::FAINT,
                )
            }
            _ if other.is_some() => ([naming(keys::FIGURE_FROM), None], Colour::MOVE),
            _ => {
                let partition = group.slot.filter(|_| context.state.is_kafka());
                (
                    [
                        partition
                            .map(|own| Message::new(keys::FIGURE_PARTITION).with("partition", own)),
                        None,
                    ],
                    Colour::FAINT,
                )
            }
        };
        (notes.into_iter().flatten().collect(), colour)
    }
}

/// An arrow with the broker's id, and then with its node id alone.
fn short_notes(arrow: &str, broker: &str) -> impl Iterator<Item = Text> {
    let number = broker_number(broker).map(|number| format!("{arrow} #{number}"));
    [format!("{arrow} {}", shown(broker))]
        .into_iter()
        .chain(number)
        .map(Text::new)
}

/// Draws a symbol per consumer, or counts if there are many, leftwards. Returns their left edge.
pub(super) fn consumers<'c>(
    consumers: impl IntoIterator<Item = &'c ConsumerStatus>,
    (mut right, y): Point,
    room: i32,
    figure: &mut Figure,
) -> i32 {
    let mut counts = BTreeMap::<_, i32>::new();
    for consumer in consumers {
        *counts.entry(consumer.activity).or_default() += 1;
    }
    let is_counted = counts.values().sum::<i32>() > (room / SYMBOL_WIDTH).min(6);
    for (activity, count) in counts.into_iter().rev() {
        if is_counted {
            let text = Text::new(count.to_string()).dim().right();
            let width = text.width();
            figure.add(text.at(right, y));
            right -= width + 2;
        }
        for _ in 0..if is_counted { 1 } else { count } {
            figure
                .shapes
                .extend(Mark::Consumer(activity).symbol((right - SYMBOL_WIDTH / 2, y)));
            right -= SYMBOL_WIDTH;
        }
        right -= 2 * i32::from(is_counted);
    }
    right
}
