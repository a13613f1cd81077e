//! Where the group figure has its partitions, its consumers and its coordinator.

use orrery_scenario::walkthrough::Part;

use super::{GroupOptions, GroupState, Pen, coordinator, diagram};
use crate::draw::{Area, HEADING_SIZE, PADDING, Text, px, slots};

/// The room above a column, which has its heading.
const HEADING: i32 = 42;
/// From these widths on, the consumers stand beside the partitions, and the coordinator beside them.
const TWO_COLUMNS: i32 = 560;
const THREE_COLUMNS: i32 = 790;
/// The least and the comfortable distance between two partitions, and between two consumers.
pub(super) const PARTITION: (i32, i32) = (23, 36);
pub(super) const CONSUMER: (i32, i32) = (48, 72);
/// The height of the line that counts the omitted rows.
const REST: i32 = 22;
const STACKED_HEIGHT_MIN: i32 = 290;
const HEIGHT_MIN: i32 = 220;
const PAGE_ZOOM_MAX: i32 = 115;
const ZOOM_MAX: i32 = 180;
const DESIGN_HEIGHT: i32 = 410;
const LISTS_DESIGN_HEIGHT: i32 = 300;
const COLUMNS_WIDTH_MIN: i32 = 520;
const NAME_WIDTH_MAX: i32 = 330;
const CARD_WITH_ID_WIDTH: i32 = 240;
const PARTITIONS_WIDTH: i32 = 190;
const LINES_WIDTH: i32 = 26;
const CARD_WIDTH: i32 = 184;
const REQUESTS_WIDTH: i32 = 114;
const COORDINATOR_WIDTH_MIN: i32 = 244;
const COLUMN_GAP: i32 = 16;
/// The figure is enlarged only if this much room is left beside its columns.
const SPARE_WIDTH: i32 = 100;
/// How many of the run's consumers are measured to find the longest name.
const MEASURED_NAMES_MAX: usize = 16;
/// The width that a consumer's card needs besides its name.
const CARD_MARGIN: i32 = 62;
const CARD_MARGIN_WITH_CONTROLS: i32 = 88;
/// The room for names in a partition's bar of the least width.
const BAR_NAME_WIDTH: i32 = 100;
/// A bar that also names the partition's target consumer is this much wider.
const TARGET_WIDTH: i32 = 14;
const COORDINATOR_SPARE_HEIGHT: i32 = 80;
const SENTENCE_ONLY_HEIGHT: i32 = 96;
/// The columns' shares of the spare width.
const PARTITIONS_SHARE: i32 = 38;
const LINES_SHARE: i32 = 20;
const CARD_SHARE: i32 = 10;
const REQUESTS_SHARE: i32 = 12;
const COORDINATOR_SHARE: i32 = 20;
const ROW_GAP_MIN: i32 = 3;
/// The coordinator's heights: with diagram and sentence, with the diagram, with the sentence, and with neither.
const COORDINATOR: [i32; 4] = [
    diagram::HEIGHT + coordinator::SENTENCE_HEIGHT,
    diagram::HEIGHT,
    SENTENCE_ONLY_HEIGHT,
    coordinator::HEIGHT_MIN,
];

pub(super) struct Layout {
    pub(super) pen: Pen,
    pub(super) height: i32,
    pub(super) partitions: Area,
    pub(super) members: Area,
    pub(super) coordinator: Option<Area>,
}

/// The least height at which this many partitions and consumers are all drawn, and a comfortable one.
pub(super) fn heights(width: i32, rows: usize, cards: usize, has_coordinator: bool) -> (i32, i32) {
    let height = |partition: i32, consumer: i32, coordinator: i32| {
        let (rows, cards) = (px(rows).max(1) * partition, px(cards).max(1) * consumer);
        let below = i32::from(has_coordinator) * (HEADING + coordinator);
        let columns = match width {
            THREE_COLUMNS.. => rows.max(cards).max(below - HEADING),
            TWO_COLUMNS.. => rows.max(cards) + below,
            _ => rows + HEADING + cards + below,
        };
        HEADING + columns + PADDING
    };
    let [full, _, low, _] = COORDINATOR;
    let (least, most) = match width {
        THREE_COLUMNS.. => (full, full + COORDINATOR_SPARE_HEIGHT),
        _ => (low, full),
    };
    (height(PARTITION.0, CONSUMER.0, least), height(PARTITION.1, CONSUMER.1, most))
}

impl Layout {
    pub(super) fn new(state: &GroupState, options: GroupOptions<'_>) -> Self {
        let (frame, has_coordinator) = (options.frame, state.shows(Part::Coordinator));
        let (rows, cards) = (state.partition_rows(), state.member_rows());
        let height = match frame.height {
            ..=0 => heights(frame.width, rows, cards, has_coordinator).1,
            height if frame.width < TWO_COLUMNS => height.max(STACKED_HEIGHT_MIN),
            height => height.max(HEIGHT_MIN),
        };
        let has_three = has_coordinator && frame.width >= THREE_COLUMNS;
        let columns = columns(state, options, has_three);
        let wanted: i32 = columns.iter().map(|(least, more, _)| least + more).sum();
        let most = if options.has_controls { PAGE_ZOOM_MAX } else { ZOOM_MAX };
        let low = if has_coordinator { DESIGN_HEIGHT } else { LISTS_DESIGN_HEIGHT };
        let low = low.max(heights(frame.width, rows, cards, has_coordinator).0);
        let pen = Pen::new(frame, (wanted.max(COLUMNS_WIDTH_MIN) + SPARE_WIDTH, low), most);
        let (padding, heading) = (pen.px(PADDING), pen.px(HEADING));
        let all =
            Area::new(padding, heading, frame.width - 2 * padding, height - heading - padding);
        let is_stacked = frame.width < TWO_COLUMNS;
        let needs = (px(rows) * PARTITION.0, px(cards).max(1) * CONSUMER.0);
        let lists =
            pen.px(if is_stacked { needs.0 + HEADING + needs.1 } else { needs.0.max(needs.1) });
        let forms = COORDINATOR.into_iter().map(|height| pen.px(height));
        let mut forms = forms.skip(if state.shows(Part::States) { 0 } else { 2 });
        let below = forms.find(|height| lists + heading + height <= all.height);
        let below = (has_coordinator && !has_three)
            .then(|| below.unwrap_or(pen.px(coordinator::HEIGHT_MIN)));
        let upper = Area { height: all.height - below.map_or(0, |height| heading + height), ..all };
        let [mut partitions, _, mut members, _, beside] = divide(pen, upper, columns);
        if is_stacked {
            let room = upper.height - heading;
            let share = room * needs.0 / (needs.0 + needs.1);
            let share = share.min(room - pen.px(CONSUMER.0 + REST).min(needs.1));
            partitions =
                Area { height: share.max(pen.px(PARTITION.0 + REST).min(needs.0)), ..upper };
            let top = partitions.bottom() + heading;
            members = Area::new(all.x, top, all.width, upper.bottom() - top);
        }
        let below = below.map(|height| Area::new(all.x, all.bottom() - height, all.width, height));
        Self {
            pen,
            height,
            partitions,
            members,
            coordinator: below.or(has_three.then_some(beside)),
        }
    }

    /// How many rows of this pitch fit, of which the last may be the count of the others.
    pub(super) fn capacity(&self, area: Area, pitch: i32, shown: usize, has_rest: bool) -> usize {
        let (pitch, rest) = (self.pen.px(pitch), self.pen.px(REST));
        let needed = px(shown) * pitch + if has_rest { rest } else { 0 };
        if needed <= area.height { usize::MAX } else { slots(area.height - rest, pitch).max(1) + 1 }
    }
}

/// A column's least width, what long names need beyond that, and its share of the rest.
type Column = (i32, i32, i32);

/// The partitions, their lines, the consumers, their requests and the coordinator.
fn columns(state: &GroupState, options: GroupOptions<'_>, has_three: bool) -> [Column; 5] {
    // A simulated member without a name of its own is known by its id, which may be cut.
    let named = state.members.iter();
    let named = named.filter(|member| member.id != member.member_id || state.is_described());
    let names = named.map(|member| &member.id);
    let names = names.chain(options.ownership.consumers.iter().take(MEASURED_NAMES_MAX));
    let widths = names.map(|id| Text::name(id).size(HEADING_SIZE).bold().width());
    let name = widths.max().unwrap_or_default().min(NAME_WIDTH_MAX);
    let mut card =
        name + if options.has_controls { CARD_MARGIN_WITH_CONTROLS } else { CARD_MARGIN };
    if state.shows_member_ids {
        card = card.max(CARD_WITH_ID_WIDTH);
    }
    let (bar, target) = if state.has_targets() { (2 * name, TARGET_WIDTH) } else { (name, 0) };
    let three = |column| if has_three { column } else { (0, 0, 0) };
    [
        (PARTITIONS_WIDTH + target, (bar - BAR_NAME_WIDTH).max(0), PARTITIONS_SHARE),
        (LINES_WIDTH - target, 0, LINES_SHARE),
        (CARD_WIDTH, (card - CARD_WIDTH).max(0), CARD_SHARE),
        // Tables show no requests.
        three(if state.is_described() {
            (COLUMN_GAP, 0, 0)
        } else {
            (REQUESTS_WIDTH, 0, REQUESTS_SHARE)
        }),
        three((COORDINATOR_WIDTH_MIN, 0, COORDINATOR_SHARE)),
    ]
}

fn divide(pen: Pen, area: Area, columns: [Column; 5]) -> [Area; 5] {
    let sum = |part: fn(&Column) -> i32| columns.iter().map(part).sum::<i32>();
    let (wanted, shares) = (sum(|column| column.1), sum(|column| column.2));
    let spare = (area.width - pen.px(sum(|column| column.0))).max(0);
    let for_names = spare.min(pen.px(wanted));
    let mut x = area.x;
    columns.map(|(least, more, share)| {
        let added = for_names * more / wanted.max(1) + (spare - for_names) * share / shares;
        let column = Area::new(x, area.y, pen.px(least) + added, area.height);
        x = column.right();
        column
    })
}

/// Rows of at most `height` with equal room around each, and the line for the count of the others.
pub(super) fn spread(
    pen: Pen,
    area: Area,
    (count, has_rest): (usize, bool),
    height: impl Fn(i32) -> i32,
) -> (Vec<Area>, i32) {
    let room = area.height - if has_rest { pen.px(REST) } else { 0 };
    let pitch = room / px(count).max(1);
    let height = height(pitch).min(pitch - ROW_GAP_MIN);
    let row = |index| {
        let y = area.y + px(index) * pitch + (pitch - height) / 2;
        Area::new(area.x, y, area.width, height)
    };
    let rest = area.y + px(count) * pitch + pen.px(REST) / 2;
    ((0..count).map(row).collect(), rest)
}
