//! The table of repairs and the brokers' shares as figures, and the slides of a review.

use std::sync::Arc;

use orrery_figure::walkthrough::{review_slides, show_all};
use orrery_figure::{Frame, review};
use orrery_model::base::messages::Locale;
use orrery_model::protocol::rules::Rules;
use orrery_session::Session;
use orrery_session::review::{Picture, Population, Review, Shares};
use orrery_verify::offsets::situation::Table;
use serde_json::json;

use crate::drawing::{Drawing, text};
use crate::lettering::collisions;

fn cluster(brokers: usize, rules: serde_json::Value) -> Session {
    let scenario = json!({
        "scenario": 1, "name": "s", "title": "s", "flavor": "kaas", "clock": "auto", "rules": rules,
        "brokers": Vec::from_iter((0..brokers).map(|number| format!("kaas-{number}"))),
        "steps": Vec::from_iter((0..6).map(|number| json!({"client": "start", "id": format!("c{number}"), "group": format!("g{number}")}))),
    });
    let scenario = orrery_scenario::parse(&scenario.to_string()).unwrap();
    Session::open(&scenario, None).unwrap().finish().unwrap()
}

fn drawings(picture: &Picture) -> impl Iterator<Item = Drawing> {
    let frames = [Locale::English, Locale::Chinese].map(|locale| {
        [374, 760, 1_100].map(|width| Frame {
            width,
            height: 0,
            locale,
        })
    });
    frames.into_iter().flatten().map(|frame| {
        let drawing = Drawing::of(&review::draw(frame, picture));
        assert_eq!(collisions(&drawing), [""; 0], "{frame:?}");
        drawing
    })
}

#[test]
fn the_table_has_all_its_cells_at_every_width() {
    let mut combined = Rules::only("offsetsLoad", "after-move").unwrap();
    combined.set("commitCheck", "member").unwrap();
    for design in [Rules::default(), combined] {
        let table = Table::of(design).unwrap();
        let outcomes = table.columns.iter().flat_map(|column| &column.outcomes);
        let kept = outcomes.filter(|outcome| outcome.loss.is_none()).count();
        for drawing in drawings(&Picture::Repairs(Arc::new(table.clone()))) {
            assert_eq!(
                drawing
                    .texts
                    .iter()
                    .filter(|text| ["kept", "保住"].contains(&text.as_str()))
                    .count(),
                kept
            );
        }
    }
}

#[test]
fn few_brokers_have_a_label_each_and_many_only_the_highest_and_the_lowest() {
    for (brokers, labels) in [(3, 24), (12, 16)] {
        let session = cluster(brokers, json!({"failoverPin": "fallback"}));
        let shares = Shares::of(&session, Population::Generated)
            .unwrap()
            .unwrap();
        for drawing in drawings(&Picture::Shares(shares)) {
            assert_eq!(
                drawing.of_class("share").map(text).count(),
                labels,
                "{brokers}"
            );
        }
    }
}

#[test]
fn the_slides_of_a_review_have_its_verdict_its_table_and_the_selected_figure() {
    let session = cluster(3, json!({"offsetsLoad": "always"}));
    let mut review = Review::new(&session);
    while review.advance().unwrap() {}
    let comparison = review.comparison();
    let selected = &comparison.table.columns[1].outcomes[1];
    for (shares, first) in [
        (None, ">0 of 3<"),
        (Some(Population::Generated), " has returned<"),
    ] {
        let mut session = session.clone();
        session.set_walkthrough(review_slides(&comparison, selected, shares));
        let slides = show_all(&session).unwrap();
        let (verdict, last) = (&slides[0], slides.last().unwrap());
        assert!(
            verdict
                .title(Locale::English)
                .starts_with("Your design keeps the stored offsets")
        );
        assert!(verdict.text(Locale::English).contains("one more read"));
        assert!(verdict.svg(Locale::English).contains(first));
        assert!(
            slides[slides.len() - 2]
                .svg(Locale::English)
                .contains(">0 of 3<")
        );
        assert!(
            last.title(Locale::English)
                .starts_with("Read if memory is empty: stored offsets are rewound")
        );
        assert_eq!(
            last.svg(Locale::English)
                .matches("rewound from 40 to 10<")
                .count(),
            2
        );
        assert!(slides.iter().all(|slide| slide.unfilled().is_empty()));
    }
}
