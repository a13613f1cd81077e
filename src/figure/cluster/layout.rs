//! Where the route, the slots and the cards go.

use orrery_scenario::walkthrough::Part;

use super::Context;
use super::card::Card;
use super::header::Header;
use crate::draw::{Area, px, slots};
use crate::route::RouteLayout;

pub(super) const SLOT_HEIGHT: i32 = 24;
/// The room for arrows below the cards.
pub(super) const LANE_HEIGHT: i32 = 28;
pub(super) const PANEL_GAP: i32 = 12;
const CAPTION_HEIGHT: i32 = 36;
const CARD_WIDTH_MIN: i32 = 132;
const GAP_MIN: i32 = 12;
/// The lane, the storage and the legend.
const BELOW_CARDS: i32 = 100;

pub(super) struct Layout {
    pub(super) top: i32,
    pub(super) route: RouteLayout,
    /// The bottom of the panel that holds the route and the slots.
    pub(super) panel_bottom: i32,
    /// Whether all cards are in one row, each below its slot.
    pub(super) is_aligned: bool,
    pub(super) card_width: i32,
    /// The distance between named groups.
    pub(super) row_height: i32,
    pub(super) header: Header,
    pub(super) cards: Vec<Area>,
    /// One per broker, unless they do not fit.
    pub(super) slots: Vec<Area>,
    columns: usize,
    gap: i32,
}

impl Layout {
    pub(super) fn new(context: &Context<'_>) -> Self {
        let (width, scene) = (context.frame.width, context.scene);
        let count = (scene.brokers.len() + usize::from(!scene.unplaced.is_empty())).max(1);
        let most = if width < 3 * CARD_WIDTH_MIN + 2 * GAP_MIN {
            1
        } else {
            slots(width + GAP_MIN, CARD_WIDTH_MIN + GAP_MIN)
        };
        let columns = count.div_ceil(count.div_ceil(most));
        let is_aligned = columns == count;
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
        let top = context.options.caption.map_or(0, |_| CAPTION_HEIGHT);
        let route = RouteLayout::new(width, top);
        let mut layout = Self {
            top,
            panel_bottom: match context.state.parts.has(Part::Route) {
                true => route.bottom + SLOT_HEIGHT + 6,
                false => top - PANEL_GAP,
            },
            route,
            is_aligned,
            card_width,
            row_height: 26,
            header: Header::of(context, card_width),
            cards: Vec::new(),
            slots: Vec::new(),
            columns,
            gap,
        };
        layout.slots = layout.slot_areas(scene.brokers.len(), width);
        layout
    }

    fn slot_areas(&self, count: usize, width: i32) -> Vec<Area> {
        let pitch = if self.is_aligned {
            self.card_width + self.gap
        } else {
            (width - 16) / px(count).max(1)
        };
        let first = if self.is_aligned {
            self.card_width / 2
        } else {
            8 + pitch / 2
        };
        let size = (pitch - 4).min(if self.is_aligned { 110 } else { 260 });
        let area = |index| {
            Area::new(
                first + px(index) * pitch - size / 2,
                self.route.bottom,
                size,
                SLOT_HEIGHT,
            )
        };
        (0..count).map(area).filter(|_| size >= 22).collect()
    }

    /// Makes each row of cards as tall as its fullest needs.
    pub(super) fn place(&mut self, context: &Context<'_>, cards: &[Card]) {
        let mut y = self.panel_bottom + PANEL_GAP;
        if self.is_aligned && context.options.caption.is_none() {
            let room = context.frame.height - y - BELOW_CARDS - self.header.height() - 10;
            let rows = cards.iter().map(Card::rows).max().unwrap_or_default();
            self.row_height = (room / px(rows).max(7)).clamp(26, 36);
        }
        for row in cards.chunks(self.columns) {
            let least = if self.is_aligned {
                context.options.content_height
            } else {
                0
            };
            let content = row
                .iter()
                .map(|card| card.content_height(self))
                .fold(least, i32::max);
            let height = self.header.height() + content;
            let area = |column| {
                Area::new(
                    px(column) * (self.card_width + self.gap),
                    y,
                    self.card_width,
                    height,
                )
            };
            let areas: Vec<_> = (0..row.len()).map(area).collect();
            self.cards.extend(areas);
            y += height + 8;
        }
    }

    pub(super) fn cards_bottom(&self) -> i32 {
        self.cards
            .last()
            .map_or(self.panel_bottom, |card| card.bottom())
    }

    /// Whether arrows fit between neighbouring cards.
    pub(super) const fn has_gaps(&self) -> bool {
        self.is_aligned && self.gap >= 28
    }
}
