//! The lookup that leads from a group id to a broker.

use std::sync::Arc;

use orrery_model::base::cast::{u32_of, u64_of};
use orrery_model::base::hash::java_hash_code;
use orrery_model::base::messages::{Key, Message};
use orrery_model::base::names::shown;
use orrery_model::kaas::assignment::Health;
use orrery_model::kaas::ownership::{Tier, View};
use orrery_model::protocol::event::{Event, EventKind};
use orrery_model::protocol::rules::Divisor;
use orrery_model::sim::System;

use super::draw::{Area, Colour, Line, Shape, Text};
use super::{Figure, Frame, Subject};
use crate::keys;

const PADDING: i32 = 12;
/// From the boxes down to the slots.
const LANES_HEIGHT: i32 = 26;

/// The steps of one group's lookup.
#[derive(Clone, Debug)]
pub(super) struct Route {
    group: Arc<str>,
    stages: Vec<Stage>,
    /// The broker that the group's clients are sent to.
    pub(super) coordinator: Option<Arc<str>>,
    /// The dead or draining broker whose slot the hash selects.
    skipped: Option<Arc<str>>,
    /// The broker that the hash selects, if a pin overrides it.
    overridden: Option<Arc<str>>,
    /// The stage from which the line to the brokers starts.
    deciding: usize,
}

#[derive(Clone, Debug)]
struct Stage {
    title: Message,
    detail: Message,
    colour: Colour,
    /// Whether it is on the way to the result.
    is_used: bool,
}

/// Where the boxes of a route are.
pub(super) struct RouteLayout {
    group: Area,
    stages: [Area; 3],
    is_vertical: bool,
    /// The top of the brokers' slots.
    pub(super) bottom: i32,
}

impl Stage {
    fn new(title: impl Into<Message>, detail: impl Into<Message>, colour: Colour) -> Self {
        Self {
            title: title.into(),
            detail: detail.into(),
            colour,
            is_used: true,
        }
    }
}

impl Route {
    /// `recent` are the events since the last action, which tell whether a pin was removed.
    pub(super) fn of_system(system: &System, group: &str, recent: &[Event]) -> Self {
        match system {
            System::Kaas(cluster) => {
                let removed = recent.iter().rev().find_map(|event| match &event.what {
                    EventKind::EntryRetired { from } if event.group.as_deref() == Some(group) => {
                        Some(&**from)
                    }
                    _ => None,
                });
                match cluster.in_force() {
                    Some(view) => Self::of_assignment(view, group, removed),
                    None => Self::new(
                        group,
                        vec![Stage::new(
                            keys::FIGURE_PIN_TITLE,
                            keys::FIGURE_NO_ASSIGNMENT,
                            Colour::ERROR,
                        )],
                    ),
                }
            }
            System::Kafka(cluster) => {
                let (partition, leader) = (
                    cluster.partition(group),
                    cluster.leader(group).map(|id| &**id),
                );
                let preferred = cluster.replicas(partition).first().map(|id| &**id);
                let detail = match (leader, preferred) {
                    (None, _) => keys::FIGURE_NO_LEADER.into(),
                    (Some(leader), Some(preferred)) if leader != preferred => {
                        naming(keys::FIGURE_LEADER_REPLACES, leader)
                            .with("preferred", shown(preferred))
                    }
                    (Some(leader), _) => naming(keys::FIGURE_LEADER, leader),
                };
                Self::of_partition(
                    group,
                    partition,
                    u32_of(cluster.offsets_leaders().len()),
                    leader,
                    detail,
                )
            }
        }
    }

    pub(super) fn of_partition(
        group: &str,
        partition: u32,
        count: u32,
        leader: Option<&str>,
        detail: Message,
    ) -> Self {
        let hash = java_hash_code(group);
        let modulo = modulo(
            hash.checked_abs().unwrap_or(0).unsigned_abs(),
            count,
            partition,
        );
        let stages = vec![
            Stage::new(
                keys::FIGURE_HASH_CODE_TITLE,
                Message::new(keys::FIGURE_HASH_CODE).with("hash", hash.to_string()),
                Colour::ACCENT,
            ),
            Stage::new(keys::FIGURE_PARTITION_TITLE, modulo, Colour::ACCENT),
            Stage::new(
                Message::new(keys::FIGURE_LEADER_TITLE).with("partition", partition),
                detail,
                Colour::ACCENT,
            ),
        ];
        Self {
            coordinator: leader.map(Arc::from),
            deciding: 2,
            ..Self::new(group, stages)
        }
    }

    pub(super) fn of_assignment(view: &View, group: &str, removed_pin: Option<&str>) -> Self {
        let (brokers, owner) = (view.brokers(), view.owner(group));
        let (route, is_hashed) = (brokers.route(group), owner.tier == Tier::Hash);
        let pin = match (view.entry(group), removed_pin) {
            (Some(broker), _) => Stage::new(
                keys::FIGURE_PIN_TITLE,
                naming(keys::FIGURE_PINNED, broker),
                Colour::PIN,
            ),
            (None, Some(broker)) => Stage::new(
                keys::FIGURE_PIN_TITLE,
                naming(keys::FIGURE_PIN_REMOVED, broker),
                Colour::ERROR,
            ),
            (None, None) => {
                Stage::new(keys::FIGURE_PIN_TITLE, keys::FIGURE_NOT_PINNED, Colour::PIN)
            }
        };
        let title = match brokers.divisor() == Divisor::default() {
            true => keys::FIGURE_HASH_TITLE,
            false => keys::FIGURE_HASH_ALIVE_TITLE,
        };
        let detail = match route.slot.filter(|_| route.coordinator.is_some()) {
            Some(_) if owner.tier == Tier::None => keys::FIGURE_HASH_UNUSED.into(),
            Some(slot) => modulo(route.hash, brokers.slots(), slot),
            None => keys::FIGURE_NONE_ALIVE.into(),
        };
        let hash = Stage {
            is_used: owner.tier != Tier::Explicit,
            ..Stage::new(title, detail, Colour::ACCENT)
        };
        let skipped = route
            .preferred
            .and_then(|index| brokers.id(index))
            .filter(|_| is_hashed && route.alternate.is_some());
        let overridden = owner
            .hash_broker
            .filter(|_| owner.tier == Tier::Explicit && !owner.agrees());
        let last = match (skipped, overridden) {
            (Some(skipped), _) => Some(Stage::new(
                naming(keys::FIGURE_FALLBACK_TITLE, skipped).with(
                    "health",
                    view.health(skipped).unwrap_or(Health::Dead).as_str(),
                ),
                naming(keys::FIGURE_FALLBACK, owner.broker.unwrap_or_default())
                    .with("slot", route.slot.unwrap_or_default())
                    .with("alive", u64_of(brokers.alive().len()))
                    .with("index", route.alternate.unwrap_or_default()),
                Colour::ACCENT,
            )),
            (None, Some(hashed)) => Some(Stage {
                is_used: false,
                ..Stage::new(
                    keys::FIGURE_OVERRIDE_TITLE,
                    naming(keys::FIGURE_OVERRIDE, hashed),
                    Colour::WARNING,
                )
            }),
            (None, None) => None,
        };
        Self {
            coordinator: owner.broker.map(Arc::from),
            skipped: skipped.map(Arc::from),
            overridden: overridden.map(Arc::from),
            deciding: is_hashed.into(),
            ..Self::new(group, [pin, hash].into_iter().chain(last).collect())
        }
    }

    fn new(group: &str, stages: Vec<Stage>) -> Self {
        Self {
            group: group.into(),
            stages,
            coordinator: None,
            skipped: None,
            overridden: None,
            deciding: 0,
        }
    }

    /// Draws the boxes, and lines to the brokers whose slots `centre_of` finds.
    pub(super) fn draw(
        &self,
        frame: Frame,
        layout: &RouteLayout,
        centre_of: &dyn Fn(&str) -> Option<i32>,
    ) -> Figure {
        let top = layout.group.y - PADDING;
        let mut figure = Figure::new(
            Subject::Picture,
            Area::new(0, top, frame.width, layout.bottom - top),
        );
        let (group, name) = (layout.group, Text::name(&self.group).size(15).bold());
        figure.add(
            Shape::rect(group, 6)
                .fill(Colour::ACCENT_SOFT)
                .stroke(Colour::ACCENT, 2),
        );
        figure.add(
            name.centred()
                .fit(group.width - 12)
                .at(group.centre_x(), group.centre_y())
                .class("route-group"),
        );
        let mut sentences =
            vec![frame.say(Message::new(keys::FIGURE_ROUTE).with("group", shown(&self.group)))];
        let mut previous = group;
        for (stage, area) in self.stages.iter().zip(layout.stages) {
            let line = match area.y > previous.bottom() {
                true => Line::straight(
                    (area.centre_x(), previous.bottom()),
                    (area.centre_x(), area.y - 1),
                ),
                false => Line::straight(
                    (previous.right(), area.centre_y()),
                    (area.x - 1, area.centre_y()),
                ),
            };
            if stage.is_used {
                figure
                    .shapes
                    .extend(line.style(Colour::ACCENT, 2).arrow(""));
            }
            sentences.push(stage.draw(frame, area, &mut figure));
            previous = area;
        }
        self.connect(layout, centre_of, &mut figure);
        sentences.extend(
            self.coordinator
                .as_ref()
                .map(|broker| frame.say(naming(keys::FIGURE_ROUTE_END, broker))),
        );
        Figure {
            description: sentences.join(" "),
            ..figure
        }
    }

    fn connect(
        &self,
        layout: &RouteLayout,
        centre_of: &dyn Fn(&str) -> Option<i32>,
        figure: &mut Figure,
    ) {
        let find = |broker: &Option<Arc<str>>| centre_of(broker.as_deref()?);
        let end = layout.bottom - 1;
        let (upper, lower) = (end - LANES_HEIGHT + 8, end - 11);
        // In a column, the lines pass the later boxes on the right.
        let from_stage = |index: usize, lane, x| {
            let area = layout.stages.get(index).copied().unwrap_or_default();
            match layout.is_vertical {
                true => {
                    let side = area.right() + if lane == upper { 6 } else { 14 };
                    let stub =
                        Line::straight((area.right(), area.centre_y()), (side, area.centre_y()));
                    (
                        Some(stub),
                        Line::elbow((side, area.centre_y()), lane, (x, end)),
                    )
                }
                false => (
                    None,
                    Line::elbow(
                        (
                            x.clamp(area.x + 16, area.right().max(area.x + 32) - 16),
                            area.bottom(),
                        ),
                        lane,
                        (x, end),
                    ),
                ),
            }
        };
        let mut draw = |(stub, line): (Option<Line>, Line), colour, is_dashed: bool, class| {
            let styled = |line: Line| {
                line.style(colour, 2 - i32::from(is_dashed))
                    .dashed_if(is_dashed)
            };
            figure.shapes.extend(stub.map(|stub| styled(stub).shape()));
            figure.shapes.extend(styled(line).arrow(class));
        };
        if let Some(x) = find(&self.overridden) {
            draw(
                from_stage(1, upper, x),
                Colour::WARNING,
                true,
                "route-overridden",
            );
        }
        match (find(&self.skipped), find(&self.coordinator)) {
            (Some(skipped), Some(x)) => {
                let side = if x > skipped { 10 } else { -10 };
                draw(
                    from_stage(1, upper, skipped - side),
                    Colour::ACCENT,
                    false,
                    "route-hash",
                );
                draw(
                    (None, Line::elbow((skipped + side, end), lower, (x, end))),
                    Colour::ACCENT,
                    false,
                    "route-fallback",
                );
            }
            (_, Some(x)) if self.deciding == 0 => {
                draw(from_stage(0, lower, x), Colour::PIN, false, "route-pin")
            }
            (_, Some(x)) => draw(
                from_stage(self.deciding, upper, x),
                Colour::ACCENT,
                false,
                "route-hash",
            ),
            (_, None) => {}
        }
    }
}

impl Stage {
    /// Returns its text.
    fn draw(&self, frame: Frame, area: Area, figure: &mut Figure) -> String {
        let (title, detail) = (
            frame.say(self.title.clone()),
            frame.say(self.detail.clone()),
        );
        let fill = match self.colour {
            Colour::PIN => Colour::PIN_SOFT,
            Colour::ERROR => Colour::ERROR_SOFT,
            _ => Colour::SURFACE,
        };
        let colour = if self.is_used || self.colour == Colour::WARNING {
            self.colour
        } else {
            Colour::FAINT
        };
        let shape = Shape::rect(area, 6).fill(fill).stroke(colour, 1);
        figure.add(if self.is_used { shape } else { shape.dashed() });
        let (x, width) = (area.x + 9, area.width - 16);
        let title_text = Text::new(&title)
            .size(if width > 220 { 14 } else { 13 })
            .bold()
            .colour(colour);
        figure.add(title_text.wrap(width, 1).at(x, area.y + 14));
        figure.add(
            Text::new(&detail)
                .dim()
                .wrap(width, if area.height > 55 { 2 } else { 1 })
                .at(x, area.y + 32),
        );
        let stop = if title.ends_with(['?', '？']) {
            ""
        } else {
            ":"
        };
        format!("{title}{stop} {detail}.")
    }
}

impl RouteLayout {
    /// The size does not depend on the group, so that pointing at groups moves nothing.
    pub(super) fn new(width: i32, top: i32) -> Self {
        let (y, inner) = (top + PADDING, width - 2 * PADDING);
        let row = |x: i32, y, gap: i32, height| {
            let each = ((width - PADDING - x - 2 * gap) / 3).min(310);
            [0, 1, 2].map(|index| Area::new(x + index * (each + gap), y, each, height))
        };
        let (group, stages) = match width {
            1000.. => (
                Area::new(PADDING, y + 4, 140, 38),
                row(PADDING + 172, y, 32, 46),
            ),
            720.. => (
                Area::new(PADDING, y + 11, 100, 38),
                row(PADDING + 120, y, 20, 60),
            ),
            520.. => {
                let stages @ [first, ..] = row(PADDING, y + 36, 16, 60);
                (
                    Area {
                        y,
                        height: 24,
                        ..first
                    },
                    stages,
                )
            }
            _ => (
                Area::new(PADDING, y, inner - 12, 26),
                [0, 1, 2].map(|index| Area::new(PADDING, y + 38 + index * 56, inner - 12, 44)),
            ),
        };
        let [first, _, last] = stages;
        Self {
            group,
            stages,
            is_vertical: first.y != last.y,
            bottom: last.bottom() + LANES_HEIGHT,
        }
    }
}

fn naming(key: Key, broker: &str) -> Message {
    Message::new(key).with("broker", shown(broker))
}

fn modulo(hash: u32, divisor: u32, result: u32) -> Message {
    Message::new(keys::FIGURE_MODULO)
        .with("hash", hash)
        .with("divisor", divisor)
        .with("result", result)
}
