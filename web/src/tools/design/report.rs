//! The exports of a review.

use orrery_figure::Palette;
use orrery_pictures::review::Image;
use orrery_review::{Entry, Line, Picture};

use super::review::Known;
use crate::app::messages::locale;
use crate::app::share::screen::Report;
use crate::widgets::same::Same;

/// What stands beside the form.
pub struct Shown {
    pub review: Same<Known>,
    /// The selected order of events, or the shares.
    pub picture: Option<Same<Picture>>,
    /// The table above an order of events.
    pub table: Option<Picture>,
}

impl Shown {
    /// The lines below the figure.
    pub fn lines(&self) -> &[Line] {
        let [of_offsets, of_placement] = &self.review.comparison.lines;
        if self.table.is_some() { of_offsets } else { of_placement }
    }

    fn pictures(&self) -> Vec<Picture> {
        self.table.iter().chain(self.picture.as_deref()).cloned().collect()
    }
}

impl Report for Shown {
    fn markdown(&self) -> String {
        self.review.comparison.markdown(3, &self.pictures(), locale())
    }

    fn entries(&self) -> Vec<Entry> {
        self.review.comparison.entries(&self.pictures(), locale())
    }

    fn image(&self, palette: Palette) -> Option<String> {
        let comparison = &self.review.comparison;
        let lines = self.lines().iter().filter_map(Line::whole);
        let image = Image {
            title: comparison.conclusion.as_ref().unwrap_or(&comparison.scope),
            lead: &comparison.lead(),
            pictures: &self.pictures(),
            notes: &Vec::from_iter(lines.chain(comparison.notice())),
        };
        Some(image.svg(palette, locale()))
    }
}
