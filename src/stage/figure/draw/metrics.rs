//! The sizes in pixels that several figures share.

pub const TEXT_SIZE: i32 = 13;
pub const HEADING_SIZE: i32 = 14;
pub const RUN_TITLE_SIZE: i32 = 15;
/// The height of a line minus its font size.
pub(crate) const LEADING: i32 = 4;
pub const LINE_HEIGHT: i32 = TEXT_SIZE + LEADING;
pub const RUN_TITLE_HEIGHT: i32 = 26;
pub(crate) const GAP_AFTER_TITLE: i32 = 12;
pub const LABEL_GAP: i32 = 8;
/// The least height at which a chart's row has room for text.
pub(crate) const LABELLED_HEIGHT: i32 = 14;

/// The space between a panel's edges and its content.
pub const PADDING: i32 = 16;
/// Below this width, charts and tables use their compact form.
pub const NARROW_WIDTH: i32 = 600;
pub const SWATCH_WIDTH: i32 = 16;
pub(crate) const LINK_WIDTH: i32 = 56;
/// The least width and height of something that can be clicked.
pub(crate) const TARGET_SIZE: i32 = 24;
pub(crate) const BUTTON_HEIGHT: i32 = 28;

pub const CARD_RADIUS: i32 = 10;
pub const BOX_RADIUS: i32 = 8;
pub const CHIP_RADIUS: i32 = 6;
pub(crate) const LABEL_RADIUS: i32 = 4;
