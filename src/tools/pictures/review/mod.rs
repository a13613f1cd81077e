//! The pictures of a design review: the tables of repairs and of guarantees, an order of events, and the brokers' shares.

mod guarantees;
mod panel;
mod repairs;
mod sequence;
mod shares;
mod table;

use orrery_figure::draw::{
    Area, NARROW_WIDTH, PADDING, RUN_TITLE_HEIGHT, RUN_TITLE_SIZE, Shape, Text, px,
};
use orrery_figure::{Figure, Frame, Palette, Sheet, Subject};
use orrery_model::base::messages::{Locale, Message};
use orrery_review::Picture;

const SHEET_WIDTH: i32 = 1_100;
/// The width of an image for each column of guarantees, in which a word of its heading fits.
const COLUMN_WIDTH: i32 = 140;
const TITLE_LINES_MAX: usize = 3;

/// The picture alone, for a page that has its title and its ground.
#[must_use]
pub fn bare(frame: Frame, picture: &Picture) -> Figure {
    content(frame, (0, 0), picture)
}

/// The picture below its title, on a panel.
#[must_use]
pub fn draw(frame: Frame, picture: &Picture) -> Figure {
    let padding = if frame.width < NARROW_WIDTH { PADDING / 2 } else { PADDING };
    let inner = Frame { width: frame.width - 2 * padding, ..frame };
    let title = match picture {
        Picture::Repairs(_) => None,
        Picture::Guarantees(matrix) => Some(frame.say(matrix.title())),
        Picture::Events(title, _) => Some(frame.say(title.clone())),
        Picture::Shares(shares) => {
            let parts = [&shares.title].into_iter().chain(shares.population_name());
            Some(Vec::from_iter(parts.map(|part| frame.say(part.clone()))).join(" · "))
        }
    };
    let title = title
        .map(|text| Text::new(text).size(RUN_TITLE_SIZE).bold().wrap(inner.width, TITLE_LINES_MAX));
    let top = padding
        + title.as_ref().map_or(0, |text| text.height() + RUN_TITLE_HEIGHT - RUN_TITLE_SIZE);
    let mut content = content(
        Frame { height: (frame.height - top - padding).max(0), ..inner },
        (padding, top),
        picture,
    );
    let area = Area::new(0, 0, content.area.right() + padding, content.area.bottom() + padding);
    let mut figure = Figure::new(Subject::Picture, area);
    figure.add(Shape::panel(area));
    figure.shapes.extend(title.map(|text| text.at(padding, padding + RUN_TITLE_SIZE / 2)));
    figure.description = std::mem::take(&mut content.description);
    figure.parts.push(content);
    figure
}

fn content(frame: Frame, corner: (i32, i32), picture: &Picture) -> Figure {
    match picture {
        Picture::Repairs(table) => repairs::draw(frame, corner, table),
        Picture::Guarantees(matrix) => guarantees::draw(frame, corner, matrix),
        Picture::Events(_, events) => sequence::draw(frame, corner, events),
        Picture::Shares(all) => shares::draw(frame, corner, all),
    }
}

/// What an image of a review has, from the top.
pub struct Image<'a> {
    pub title: &'a Message,
    pub lead: &'a [Message],
    pub pictures: &'a [Picture],
    pub notes: &'a [Message],
}

impl Image<'_> {
    #[must_use]
    pub fn svg(&self, palette: Palette, locale: Locale) -> String {
        let widths = self.pictures.iter().map(|picture| match picture {
            Picture::Guarantees(matrix) => COLUMN_WIDTH * px(matrix.columns.len()),
            _ => 0,
        });
        let width = widths.fold(SHEET_WIDTH, i32::max);
        let frame = Frame { width, height: 0, locale };
        let mut sheet = Sheet::new(&self.title.text_in(locale), width, palette);
        self.lead.iter().for_each(|text| sheet.note(&text.text_in(locale)));
        for picture in self.pictures {
            sheet.figures(&[((0, 0), &draw(frame, picture))]);
        }
        self.notes.iter().for_each(|text| sheet.note(&text.text_in(locale)));
        sheet.finish()
    }
}

/// An SVG file with a title above the pictures.
#[must_use]
pub fn svg(title: &Message, pictures: &[Picture], locale: Locale) -> String {
    Image { title, lead: &[], pictures, notes: &[] }.svg(Palette::Light, locale)
}
