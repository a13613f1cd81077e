//! The exports of the tables of guarantees.

use orrery_figure::Palette;
use orrery_measure::answer::{Layout, value};
use orrery_model::base::doc::Block;
use orrery_model::base::markdown;
use orrery_pictures::review::Image;
use orrery_review::{Entry, Picture};
use orrery_verify::matrix::{Matrix, conclusion};

use crate::app::messages::{keys, locale, t, tell};
use crate::app::share::screen::Report;

pub struct Guarantees(pub [Matrix; 2]);

impl Guarantees {
    pub fn title(&self) -> String {
        (conclusion(&self.0).as_ref()).map_or_else(|| t(keys::VERIFY_TITLE), tell)
    }

    fn pictures(&self) -> [Picture; 2] {
        self.0.clone().map(Picture::Guarantees)
    }
}

impl Report for Guarantees {
    fn markdown(&self) -> String {
        let tables = self.pictures().map(|own| own.blocks(Layout::whole(locale())));
        let title = Block::title(self.title(), None);
        markdown::text([title].into_iter().chain(tables.into_iter().flatten()), 3)
    }

    fn entries(&self) -> Vec<Entry> {
        self.pictures().map(|own| own.entries(locale())).concat()
    }

    fn image(&self, palette: Palette) -> Option<String> {
        let image = Image {
            title: &value::name(&self.title()),
            lead: &[],
            pictures: &self.pictures(),
            notes: &Vec::from_iter(self.0.iter().filter_map(Matrix::summary)),
        };
        Some(image.svg(palette, locale()))
    }
}
