//! Where the route, the cards and the legend go.
//!
//! In the full form the route runs down through three rows to one row of cards. Where those do not fit,
//! the route is three boxes, and the cards are a grid.

use orrery_model::base::sort::Sort;
use orrery_scenario::walkthrough::Part;
use orrery_session::broker_order;

use super::card::Card;
use super::header::Header;
use super::{Context, DETAILED_BROKERS_MAX};
use crate::Frame;
use crate::draw::{Area, LINK_WIDTH, PADDING, TARGET_SIZE, TEXT_SIZE, px, slots};
use crate::legend::ROW_HEIGHT;
use crate::route::{HEADING_HEIGHT, ROW_WIDTH_MIN, Route, boxes_height, heading_width};

/// The full form needs this height, and cards of this width.
pub(super) const FULL_HEIGHT_MIN: i32 = 400;
const FULL_CARD_WIDTH_MIN: i32 = 118;
/// The height of the lane below the cards, which has the arrows of exchanges.
const LANE_HEIGHT: i32 = 34;
const CAPTION_HEIGHT: i32 = 36;
/// The distance from the top of the cards to the middle of their title, which stands below the labels of the rows.
pub(super) const TITLE_Y: i32 = 22;
const MARGIN: i32 = 8;
/// How far the frame of the inputs reaches below its content.
const FRAME_PADDING: i32 = 5;
/// The smallest card has only its broker's name.
const TILE: (i32, i32) = (62, 24);
/// The route's boxes are left out if the cards would get less than this height.
const CARDS_HEIGHT_MIN: i32 = 100;
const PADDED_WIDTH_MIN: i32 = 420;
/// From this height on, a wide frame has its rows further apart.
pub(super) const AIRY_HEIGHT_MIN: i32 = 540;
const SHARED_CAPTION_WIDTH_MIN: i32 = 860;
const HEADING_WIDTH_MAX: i32 = 380;
const GRID_WIDTH_MIN: i32 = 480;
const GRID_CARD_WIDTH: i32 = 160;
const ROW_GAP_MAX: i32 = 10;
/// The frame sizes from which text is drawn larger than usual.
const LARGE_TEXT_WIDTH_MIN: i32 = 1400;
const LARGE_TEXT_HEIGHT_MIN: i32 = 700;
pub(super) const MEDIUM_TEXT_WIDTH_MIN: i32 = 1000;
const LARGE_TEXT_SIZE: i32 = 16;
const MEDIUM_TEXT_SIZE: i32 = 14;
/// The labels of the rows are this many times as wide as their text size, plus their padding.
const LABELS_WIDTH_EM: i32 = 6;
const LABELS_PADDING: i32 = 72;
/// The distance between parts that stand one below the other, such as the cards and the legend.
const PART_GAP: i32 = 4;
/// The room below the cards if there is no lane.
const CARDS_MARGIN: i32 = 14;
/// The height of a row's title and question.
const LABEL_HEIGHT: i32 = 36;
/// The least distance between the middles of two rows, and between the frame of the inputs and the cards.
const ROW_PITCH: i32 = 54;
const FRAME_GAP: i32 = 13;
/// What a large frame adds to the first of them.
const AIRY_GAP: i32 = 16;
/// A slide with at most this many groups gives its spare height to the route.
const FEW_GROUPS: usize = 3;
/// The proportions that a card in a grid should have.
const CARD_ASPECT: (i32, i32) = (18, 13);

/// What all cards have in common.
#[derive(Clone, Copy)]
pub(super) struct Form {
    /// The size of the text.
    pub(super) size: i32,
    pub(super) width: i32,
    pub(super) header: Header,
    /// Whether exchanges are drawn as arrows. Otherwise they are notes on the cards.
    pub(super) has_lane: bool,
}

pub(super) struct Layout {
    pub(super) form: Form,
    pub(super) caption: Area,
    pub(super) heading: Area,
    /// The frame of the inputs: the part behind its heading, which is narrower beside a caption, and the rest.
    pub(super) inputs: Option<[Area; 2]>,
    /// The full form: the label of each of the route's rows.
    pub(super) rows: Option<[Area; 3]>,
    /// The full form: where the cards begin.
    pub(super) cards_top: i32,
    pub(super) boxes: Option<Area>,
    /// The room for the link to the group's figure.
    pub(super) link: Option<Area>,
    /// Each drawn card's index in [`Card::all`], in reading order.
    pub(super) cards: Vec<(usize, Area)>,
    pub(super) legend: Area,
    pub(super) height: i32,
}

const fn content_area(width: i32) -> Area {
    let x = if width < PADDED_WIDTH_MIN { MARGIN } else { PADDING };
    Area { x, y: MARGIN, width: width - 2 * x, height: 0 }
}

const fn text_size(frame: Frame) -> i32 {
    match (frame.width, frame.height) {
        (LARGE_TEXT_WIDTH_MIN.., LARGE_TEXT_HEIGHT_MIN..) => LARGE_TEXT_SIZE,
        (MEDIUM_TEXT_WIDTH_MIN.., AIRY_HEIGHT_MIN.. | 0) => MEDIUM_TEXT_SIZE,
        _ => TEXT_SIZE,
    }
}

/// The width of the rows' labels.
const fn labels_width(size: i32) -> i32 {
    LABELS_WIDTH_EM * size + LABELS_PADDING
}

/// The distance between cards, which shrinks as their number grows.
const fn gap(cards: usize) -> i32 {
    match cards {
        ..=12 => 10,
        _ => 4,
    }
}

/// One of `count` equal parts of a length.
fn share(length: i32, count: usize, gap: i32) -> i32 {
    (length + gap) / px(count).max(1) - gap
}

/// Whether a frame is wide enough for the full form.
pub fn fits_full(frame: Frame, cards: usize) -> bool {
    let room = content_area(frame.width).width - labels_width(text_size(frame));
    frame.width >= ROW_WIDTH_MIN && share(room, cards, gap(cards)) >= FULL_CARD_WIDTH_MIN
}

impl Layout {
    /// `footer` is the height of a legend that did not fit its usual place.
    pub(super) fn new(context: &Context<'_>, cards: &[Card<'_>], footer: Option<i32>) -> Self {
        let (frame, parts) = (context.frame, context.state.parts);
        let (inner, size) = (content_area(frame.width), text_size(frame));
        let band = |y, height| Area { y, height, ..inner };
        let caption = band(MARGIN, context.options.caption.map_or(0, |_| CAPTION_HEIGHT));
        let below = footer.map_or(0, |height| height + PART_GAP);
        let is_full = parts.has(Part::Route)
            && fits_full(frame, cards.len())
            && (frame.height <= 0 || frame.height - caption.height - below >= FULL_HEIGHT_MIN);
        let mut layout = Self {
            form: Form {
                size,
                width: inner.width,
                header: Header::default(),
                has_lane: is_full && parts.has(Part::Storage),
            },
            caption,
            heading: band(caption.bottom(), HEADING_HEIGHT),
            inputs: None,
            rows: None,
            cards_top: 0,
            boxes: None,
            link: None,
            cards: Vec::new(),
            legend: band(0, footer.unwrap_or(ROW_HEIGHT)),
            height: 0,
        };
        let bottom = if is_full {
            layout.place_rows(context, cards, below)
        } else {
            layout.place_grid(context, cards)
        };
        if !is_full || footer.is_some() {
            layout.legend.y = bottom + PART_GAP * i32::from(!is_full);
        }
        layout.height = match frame.height {
            1.. => frame.height,
            _ => bottom.max(layout.legend.bottom()) + PART_GAP,
        };
        layout
    }

    /// Lays out the full form, and returns the bottom of the lane below the cards.
    fn place_rows(&mut self, context: &Context<'_>, cards: &[Card<'_>], footer: i32) -> i32 {
        let (inner, labels) = (self.heading, labels_width(self.form.size));
        let label = |y, height| Area::new(inner.x, y, labels - MARGIN, height);
        let extra = self.extra_row_gap(context, footer);
        self.heading.y += extra / 2;
        let first = self.heading.bottom() + extra / 2;
        let rows = [0, 1, 2].map(|row| label(first + row * (ROW_PITCH + extra), LABEL_HEIGHT));
        self.rows = Some(rows);
        let end = rows[2].bottom() + 2 + extra / 2;
        self.place_frame(inner, inner, end);
        let top = end + FRAME_PADDING + FRAME_GAP + extra / 2;
        self.cards_top = top;
        let lane = if self.form.has_lane { LANE_HEIGHT } else { CARDS_MARGIN };
        let height = context.frame.height - footer - lane - top;
        let room = Area::new(inner.x + labels, top, inner.width - labels, height);
        let bottom = self.place_cards(context, cards, room, cards.len());
        let link = label(
            top + TITLE_Y + TARGET_SIZE / 2,
            TARGET_SIZE * i32::from(context.options.has_controls),
        );
        self.link = Some(link);
        if footer == 0 {
            let y = link.bottom() + PART_GAP;
            self.legend = label(y, bottom - y);
        }
        bottom + lane
    }

    /// What is added to the distance between two rows. In the page it does not depend on whether a chart stands below.
    fn extra_row_gap(&self, context: &Context<'_>, footer: i32) -> i32 {
        /// A gap gets one of this many parts of a slide's spare height, up to its maximum.
        const SLIDE_PARTS: i32 = 8;
        const SLIDE_MAX: i32 = 40;

        let height = context.frame.height - self.caption.height;
        if context.frame.height == 0 {
            AIRY_GAP
        } else if !context.options.has_controls && context.scene.groups.len() <= FEW_GROUPS {
            ((height - footer - FULL_HEIGHT_MIN) / SLIDE_PARTS).clamp(0, SLIDE_MAX)
        } else {
            AIRY_GAP * i32::from(self.form.size > TEXT_SIZE && height >= AIRY_HEIGHT_MIN)
        }
    }

    /// Returns the bottom of the cards, or of the boxes if they are below.
    fn place_grid(&mut self, context: &Context<'_>, cards: &[Card<'_>]) -> i32 {
        let (frame, inner) = (context.frame, self.heading);
        let end = frame.height - MARGIN - self.legend.height;
        let link = if context.options.has_controls { LINK_WIDTH } else { 0 };
        // A caption shares its line with the route's heading.
        if self.caption.height > 0 && inner.width >= SHARED_CAPTION_WIDTH_MIN {
            let width = heading_width(frame, context.group.unwrap_or_default(), self.form.size);
            self.caption.width -= width.min(HEADING_WIDTH_MAX) + 2 * MARGIN + link;
            let x = self.caption.right() + MARGIN;
            self.heading = Area::new(x, MARGIN, inner.right() - x, CAPTION_HEIGHT);
        }
        let route = boxes_height(inner.width) + FRAME_PADDING + MARGIN / 2;
        let has_route = context.state.parts.has(Part::Route)
            && (frame.height <= 0 || end - self.heading.bottom() - route >= CARDS_HEIGHT_MIN);
        // A phone has the cards first, so that a broker can be killed without scrolling.
        let y = if has_route && !context.is_phone() {
            self.heading.bottom() + route
        } else {
            self.caption.bottom()
        };
        let room = Area::new(inner.x, y, inner.width, end - y);
        let columns = self.columns(context, cards.len(), room);
        let bottom = self.place_cards(context, cards, room, columns);
        if !has_route {
            return bottom;
        }
        if context.is_phone() {
            self.heading.y = bottom + PART_GAP;
        }
        let boxes =
            Area::new(inner.x, self.heading.bottom(), inner.width, boxes_height(inner.width));
        self.place_frame(self.heading, boxes, boxes.bottom());
        self.heading.width -= link;
        let link_top = self.heading.centre_y() - TARGET_SIZE / 2;
        self.link = Some(Area::new(self.heading.right(), link_top, link, TARGET_SIZE));
        self.boxes = Some(boxes);
        bottom.max(boxes.bottom() + FRAME_PADDING)
    }

    fn place_frame(&mut self, heading: Area, content: Area, bottom: i32) {
        let side = content.x / 2;
        let padded = |area: Area, y| {
            Area::new(area.x - side, y, area.width + 2 * side, bottom + FRAME_PADDING - y)
        };
        self.inputs = Some([padded(heading, heading.y), padded(content, heading.bottom() - 2)]);
    }

    /// The number of columns that gives the cards the best proportions.
    fn columns(&self, context: &Context<'_>, count: usize, room: Area) -> usize {
        if context.frame.height <= 0 {
            let is_list = room.width < GRID_WIDTH_MIN && !context.is_crowded;
            let width = if is_list { room.width } else { GRID_CARD_WIDTH };
            let most = slots(room.width, width).max(1);
            return count.div_ceil(count.div_ceil(most).max(1));
        }
        let gap = gap(count);
        let width = |columns| share(room.width, columns, gap);
        let height = |columns, room| share(room, count.div_ceil(columns), gap);
        // Assuming a legend of one row gives compared runs the same columns.
        let usual = room.height + self.legend.height - ROW_HEIGHT;
        let fitting = (1..=count).rev();
        let fitting = fitting.filter(|n| width(*n) >= TILE.0 && height(*n, room.height) >= TILE.1);
        let best = fitting
            .max_by_key(|n| (width(*n) * CARD_ASPECT.1).min(height(*n, usual) * CARD_ASPECT.0));
        best.unwrap_or_else(|| slots(room.width + gap, TILE.0 + gap))
    }

    /// Places the cards and returns their bottom. If not all fit, unchanged cards are left out first.
    fn place_cards(
        &mut self,
        context: &Context<'_>,
        cards: &[Card<'_>],
        room: Area,
        columns: usize,
    ) -> i32 {
        let (is_free, columns) = (context.frame.height <= 0, columns.max(1));
        let gap = gap(cards.len());
        let mut order = Vec::from_iter(cards.iter().enumerate());
        if !is_free {
            order.order_by_key(|(_, card)| !card.has_changed(context));
            order.truncate(columns * slots(room.height + gap, TILE.1 + gap));
        }
        order.order_by_cached_key(|(_, card)| {
            let place = card.broker.map(|broker| broker_order(&broker.id));
            // Compared runs keep one order, and so do cards that are in view together.
            let comes_later = context.is_phone()
                && context.scene.brokers.len() > DETAILED_BROKERS_MAX
                && context.state.compared_rows == 0
                && !card.has_changed(context);
            (comes_later, place.is_none(), place)
        });
        let between = gap.min(ROW_GAP_MAX);
        let height = share(room.height, order.len().div_ceil(columns), between);
        let width = share(room.width, columns, gap);
        self.form.width = width;
        self.form.header = Header::of(context, self.form, (!is_free).then_some(height));
        let mut y = room.y;
        for row in order.chunks(columns) {
            let needs = row.iter().map(|(_, card)| card.height(context, self.form));
            let least = self.form.header.height + context.options.content_height;
            let height = if is_free { needs.fold(least, i32::max) } else { height };
            let placed = row.iter().enumerate().map(|(column, (index, _))| {
                let x = room.x + px(column) * (width + gap);
                (*index, Area::new(x, y, width, height))
            });
            self.cards.extend(placed);
            y += height + between;
        }
        (y - between).max(room.y)
    }

    /// The place of what happens in `assignment.json`: within its frame, or else at the first card.
    pub(super) fn file_place(&self) -> Area {
        let card = self.cards.first().map_or(self.heading, |(_, area)| *area);
        match self.rows {
            Some(_) => {
                Area::new(self.heading.centre_x(), self.heading.bottom() - PART_GAP, card.width, 0)
            }
            None => self.boxes.unwrap_or(card),
        }
    }

    /// The card of the groups that are on no broker.
    pub(super) fn unplaced_card(&self, context: &Context<'_>) -> Option<Area> {
        let (index, area) = self.cards.last()?;
        (*index == context.brokers().count()).then_some(*area)
    }

    /// The card at which a route ends.
    pub(super) fn destination(&self, context: &Context<'_>, route: &Route) -> Option<Area> {
        let card = route.coordinator.as_ref().and_then(|id| self.card(context, id));
        card.or_else(|| self.unplaced_card(context))
    }

    /// The card of a broker.
    pub(super) fn card(&self, context: &Context<'_>, id: &str) -> Option<Area> {
        let index = context.brokers().position(|broker| *broker.id == *id)?;
        let mut cards = self.cards.iter();
        Some(cards.find(|(card, _)| *card == index)?.1)
    }
}
