//! Shapes, text and colours. Nothing here knows about Kafka.

mod area;
mod colour;
mod element;
mod line;
mod metrics;
mod shape;
mod text;

pub use self::area::Area;
pub(super) use self::area::{Point, px, scaled, slots};
pub(super) use self::colour::Colour;
pub use self::colour::Palette;
pub use self::element::{Element, patterns};
pub(super) use self::line::Line;
pub(super) use self::metrics::*;
pub(super) use self::shape::Pattern;
pub use self::shape::Shape;
pub(super) use self::text::Text;
