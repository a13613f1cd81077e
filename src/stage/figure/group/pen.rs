//! Lengths and texts that grow with the room, so that a figure fills a slide.

use orrery_model::base::messages::Message;

use crate::Frame;
use crate::draw::{Shape, TEXT_SIZE, Text, px};

#[derive(Clone, Copy, Debug)]
pub(crate) struct Pen {
    pub frame: Frame,
    /// The magnification in percent.
    pub zoom: i32,
}

impl Pen {
    /// Enlarges a drawing of this size to its frame, up to `most` percent.
    pub fn new(frame: Frame, (width, height): (i32, i32), most: i32) -> Self {
        let share = |room: i32, length: i32| room.saturating_mul(100) / length.max(1);
        let zoom = share(frame.width, width).min(share(frame.height, height));
        Self { frame, zoom: zoom.clamp(100, most) }
    }

    pub const fn px(self, length: i32) -> i32 {
        length * self.zoom / 100
    }

    pub fn text(self, text: impl AsRef<str>) -> Text {
        Text::new(text).size(self.px(TEXT_SIZE))
    }

    pub fn say(self, message: impl Into<Message>) -> Text {
        self.text(self.frame.say(message))
    }

    pub fn name(self, name: &str) -> Text {
        Text::name(name).size(self.px(TEXT_SIZE))
    }
}

/// The text in at most this many lines, unless that would cut it or break a word.
pub(crate) fn whole(text: Text, width: i32, lines: usize) -> Option<Text> {
    let wrapped = text.wrap(width, lines + 1);
    let all = Vec::from_iter(wrapped.clone().split().iter().map(Text::plain));
    let plain = wrapped.plain();
    let mut words = plain.split(' ').filter(|word| word.is_ascii());
    let is_whole =
        all.len() <= lines && words.all(|word| all.iter().any(|line| line.contains(word)));
    is_whole.then_some(wrapped)
}

/// The shape, with the middle of all its lines at `y`.
pub(crate) fn around(text: Text, x: i32, y: i32) -> Shape {
    let (height, lines) = (text.height(), px(text.clone().split().len()).max(1));
    text.at(x, y - (height - height / lines) / 2)
}
