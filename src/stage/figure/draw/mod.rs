//! Shapes, text and colours. Nothing here knows about Kafka.

mod area;
mod colour;
mod element;
mod line;
mod metrics;
mod shape;
mod text;

pub use self::area::{Area, Point, px, scaled, slots};
pub use self::colour::{Colour, Palette};
pub use self::element::{Element, patterns};
pub use self::line::Line;
pub use self::metrics::*;
pub use self::shape::{Pattern, Shape};
pub use self::text::Text;
