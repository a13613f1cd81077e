//! A slide's figure is scaled as a whole, and never stretched.

use orrery_figure::records::{self, RecordOptions};
use orrery_figure::{Frame, Subject};
use orrery_measure::ownership::Ownership;
use orrery_model::base::messages::Locale;
use orrery_pictures::walkthrough::ShownStep;

use crate::drawing::Drawing;
use crate::support::*;

const ROOMS: [(i32, i32); 3] = [(890, 640), (1005, 820), (1350, 1000)];

fn rooms() -> impl Iterator<Item = Frame> {
    let locale = Locale::English;
    ROOMS.into_iter().map(move |(width, height)| Frame { width, height, locale })
}

#[test]
fn the_fullest_card_is_as_tall_as_its_groups_need() {
    for session in [example(), after(&example(), [kill("kaas-1")])] {
        let no_other = &mut |_: &_| unreachable!();
        let slide = ShownStep::new(&session, 0, &session.step_here(), no_other).unwrap();
        for room in rooms() {
            let fitted = slide.fitted(room, &[0]);
            let parts = fitted.drawn.figures[0].1.parts.iter();
            let cards = parts.filter(|part| matches!(part.subject, Subject::Broker(_)));
            let unused = cards.map(|card| {
                let bottoms = card.parts.iter().map(|row| row.area.bottom());
                card.area.bottom() - bottoms.max().unwrap()
            });
            assert!(unused.min().unwrap() <= 32, "{room:?}");
        }
    }
}

#[test]
fn a_record_is_a_square() {
    let session = example();
    let ownership = Ownership::of(session.primary().playback(), "billing");
    for frame in rooms() {
        let options = RecordOptions { frame, now: session.now(), title: None, parts: Some(&[]) };
        let figure = records::draw(&ownership, options);
        let drawing = Drawing::of(&figure.parts[0]);
        let cells = Vec::from_iter(drawing.elements.iter().filter(|one| one.tag == "rect"));
        assert!(cells.len() > 5);
        for cell in cells {
            let side =
                |name| cell.attributes.iter().find(|(own, _)| *own == name).map(|(_, value)| value);
            assert_eq!(side("width"), side("height"), "{frame:?}");
        }
    }
}
