//! Where the route, the slots and the cards go.

use orrery_scenario::walkthrough::Part;
use orrery_session::broker_order;

use super::Context;
use super::card::Card;
use super::header::Header;
use crate::draw::{Area, Text, px, slots};
use crate::route::RouteLayout;

const SLOT_HEIGHT: i32 = 22;
/// From the broker set down to the alive set.
pub(super) const SETS_GAP: i32 = 16;
const PANEL_GAP: i32 = 10;
/// The room for the button that adds a broker.
pub(super) const ADD_WIDTH: i32 = 88;
/// In a lower frame, everything is closer together.
const COMPACT_HEIGHT: i32 = 500;
const CAPTION_HEIGHT: i32 = 36;
const CARD_WIDTH_MIN: i32 = 132;
const GAP_MIN: i32 = 12;
/// The lane, the storage and the legend.
const BELOW_CARDS: i32 = 100;
/// The lane and the volume in a low frame.
const VOLUME_ROOM: i32 = 54;
const ROW_HEIGHT_MIN: i32 = 20;

pub(super) struct Layout {
    top: i32,
    pub(super) route: RouteLayout,
    /// The bottom of the panel that holds the route and the slots.
    pub(super) panel_bottom: i32,
    /// Whether all cards are in one row, each below its slot.
    pub(super) is_aligned: bool,
    pub(super) card_width: i32,
    /// The distance between named groups.
    pub(super) row_height: i32,
    pub(super) header: Header,
    /// The room for arrows below the cards.
    pub(super) lane_height: i32,
    pub(super) is_compact: bool,
    /// The room for the names of the two sets.
    pub(super) set_names_width: i32,
    /// In the order of [`Card::all`].
    pub(super) cards: Vec<Area>,
    /// The index of each card from left to right.
    order: Vec<usize>,
    /// One per broker, unless they do not fit.
    pub(super) slots: Vec<Area>,
    columns: usize,
    gap: i32,
}

/// The number of cards that fit into one row.
pub(super) fn columns_max(width: i32) -> usize {
    if width < 3 * CARD_WIDTH_MIN + 2 * GAP_MIN {
        1
    } else {
        slots(width + GAP_MIN, CARD_WIDTH_MIN + GAP_MIN)
    }
}

/// A narrow route is tall. The page then has the cards first, so that a broker can be killed without scrolling.
const fn has_cards_first(context: &Context<'_>, route: &RouteLayout) -> bool {
    route.is_vertical() && context.options.has_controls
}

impl Layout {
    pub(super) fn new(context: &Context<'_>) -> Self {
        let (width, scene) = (context.frame.width, context.scene);
        let mut brokers = Vec::from_iter(context.brokers().enumerate());
        brokers.sort_by_cached_key(|(_, broker)| broker_order(&broker.id));
        let mut order = Vec::from_iter(brokers.iter().map(|(index, _)| *index));
        order.extend((!scene.unplaced.is_empty()).then_some(order.len()));
        let count = order.len().max(1);
        let columns = count.div_ceil(count.div_ceil(columns_max(width)));
        let top = context.options.caption.map_or(0, |_| CAPTION_HEIGHT);
        let route = RouteLayout::new(width, top);
        let is_aligned = columns == count && !has_cards_first(context, &route);
        let spare = (width - px(columns) * 170) / px(columns - 1).max(1);
        let gap = if is_aligned {
            spare.clamp(
                GAP_MIN,
                if context.options.caption.is_some() {
                    30
                } else {
                    64
                },
            )
        } else {
            GAP_MIN
        };
        let card_width = (width - px(columns - 1) * gap) / px(columns);
        let is_compact = (1..COMPACT_HEIGHT).contains(&context.frame.height);
        Self {
            top,
            route,
            panel_bottom: top - PANEL_GAP,
            is_aligned,
            card_width,
            row_height: if is_compact { 24 } else { 26 },
            header: Header::of(context, card_width),
            lane_height: if is_compact { 22 } else { 28 },
            is_compact,
            set_names_width: if width < 520 { 66 } else { 94 },
            cards: vec![Area::default(); order.len()],
            order,
            slots: Vec::new(),
            columns,
            gap,
        }
    }

    pub(super) fn place(&mut self, context: &Context<'_>, cards: &[Card]) {
        if has_cards_first(context, &self.route) {
            self.place_cards(context, cards);
            self.route = RouteLayout::new(context.frame.width, self.cards_bottom() + 8);
            self.place_panel(context);
        } else {
            self.place_panel(context);
            self.place_cards(context, cards);
        }
    }

    fn place_panel(&mut self, context: &Context<'_>) {
        if !context.state.parts.has(Part::Route) {
            return;
        }
        // Figures side by side line up.
        let has_two_rows = !context.state.is_kafka() || context.options.caption.is_some();
        self.panel_bottom = self.route.bottom
            + SLOT_HEIGHT
            + 6
            + if has_two_rows {
                SETS_GAP + SLOT_HEIGHT
            } else {
                0
            };
        self.slots = self.slot_areas(context);
    }

    /// Each slot is above its card as far as the names of the sets and the button allow.
    fn slot_areas(&self, context: &Context<'_>) -> Vec<Area> {
        let (width, brokers) = (context.frame.width, &context.scene.brokers);
        let has_button = context.options.has_controls && !context.state.is_secondary;
        let (left, right) = (
            self.set_names_width,
            width - 8 - if has_button { ADD_WIDTH } else { 0 },
        );
        let count = px(if self.is_aligned {
            self.order.len()
        } else {
            brokers.len()
        })
        .max(1);
        let longest = brokers
            .iter()
            .map(|broker| Text::name(&broker.id).bold().width())
            .max();
        let size = ((right - left) / count - 4).min(longest.unwrap_or_default() + 100);
        let margin = if self.is_aligned {
            self.card_width / 2
        } else {
            0
        };
        let half = if self.is_aligned {
            size / 2
        } else {
            (right - left) / count / 2
        };
        let (first, last) = (margin.max(left + half), (width - margin).min(right - half));
        let area = |index| {
            let column = self
                .order
                .iter()
                .position(|own| *own == index)
                .filter(|_| self.is_aligned);
            let centre = first + px(column.unwrap_or(index)) * (last - first) / (count - 1).max(1);
            Area::new(centre - size / 2, self.route.bottom, size, SLOT_HEIGHT)
        };
        (0..brokers.len())
            .map(area)
            .filter(|_| size >= 20)
            .collect()
    }

    /// Makes each row of cards as tall as its fullest needs.
    fn place_cards(&mut self, context: &Context<'_>, cards: &[Card]) {
        let mut y = self.panel_bottom + PANEL_GAP;
        if self.is_aligned && context.options.caption.is_none() {
            let room = context.frame.height - y - BELOW_CARDS - self.header.height() - 10;
            let rows = cards.iter().map(Card::rows).max().unwrap_or_default();
            self.row_height = (room / px(rows).max(7)).clamp(self.row_height, 36);
            // The volume is one of the three inputs, so rows give way to it. The legend may scroll.
            // If the volume has to scroll too, they still give way so that the cards are whole.
            let mut tight = [VOLUME_ROOM, 0]
                .into_iter()
                .map(|below| (room + BELOW_CARDS - below) / px(rows).max(1));
            if let Some(tight) = tight.find(|height| *height >= ROW_HEIGHT_MIN) {
                self.row_height = self.row_height.min(tight);
            }
        }
        let least = if self.columns == self.order.len() {
            context.options.content_height
        } else {
            0
        };
        for row in self.order.clone().chunks(self.columns) {
            let contents = row.iter().filter_map(|index| cards.get(*index));
            let height = self.header.height()
                + contents
                    .map(|card| card.content_height(self))
                    .fold(least, i32::max);
            for (column, index) in row.iter().enumerate() {
                let area = Area::new(
                    px(column) * (self.card_width + self.gap),
                    y,
                    self.card_width,
                    height,
                );
                self.cards
                    .get_mut(*index)
                    .into_iter()
                    .for_each(|own| *own = area);
            }
            y += height + 8;
        }
    }

    /// The bottom of the cards, or of the panel if that is below them.
    pub(super) fn bottom(&self) -> i32 {
        self.cards_bottom().max(self.panel_bottom)
    }

    pub(super) fn cards_bottom(&self) -> i32 {
        let bottoms = self.cards.iter().map(|card| card.bottom());
        bottoms.max().unwrap_or(self.panel_bottom.max(self.top))
    }

    /// Whether an arrow fits between two cards.
    pub(super) fn are_neighbours(&self, one: usize, other: usize) -> bool {
        let column = |index| self.order.iter().position(|own| *own == index);
        let is_next = column(one)
            .zip(column(other))
            .is_some_and(|(one, other)| one.abs_diff(other) == 1);
        self.is_aligned && self.gap >= 28 && is_next
    }
}
