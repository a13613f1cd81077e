//! The table of repairs and the brokers' shares as figures, and the slides of a review.

use std::sync::Arc;

use orrery_figure::Frame;
use orrery_model::base::messages::Locale;
use orrery_model::protocol::design::Rules;
use orrery_pictures::review;
use orrery_pictures::walkthrough::{review_slides, show_all};
use orrery_review::{Picture, Population, Review, Shares};
use orrery_session::Session;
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
    let frames = [Locale::English, Locale::Chinese]
        .map(|locale| [374, 760, 1_100].map(|width| Frame { width, height: 0, locale }));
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
        let loses = |situation| {
            outcomes.clone().any(|own| own.situation == situation && own.code() != "kept")
        };
        let kept =
            outcomes.clone().filter(|own| own.code() == "kept" && loses(own.situation)).count();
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
        let shares = Shares::of(&session, Population::Generated).unwrap().unwrap();
        for drawing in drawings(&Picture::Shares(shares)) {
            assert_eq!(drawing.of_class("share").map(text).count(), labels, "{brokers}");
        }
    }
}

#[test]
fn up_to_six_brokers_keep_their_names_beside_the_form() {
    for (brokers, rules) in [
        (5, json!({"fallback": "by-id"})),
        (5, json!({"placement": "rendezvous"})),
        (6, json!({"placement": "rendezvous"})),
    ] {
        let shares = Shares::of(&cluster(brokers, rules), Population::Generated);
        let shares = shares.unwrap().unwrap();
        let stages = shares.designs.iter().flat_map(|(_, stages)| stages);
        let bars: usize = stages.map(|stage| stage.bars.len()).sum();
        for drawing in drawings(&Picture::Shares(shares)).skip(1).take(2) {
            assert_eq!(drawing.of_class("share").count(), bars, "{brokers}");
        }
    }
}

#[test]
fn no_label_covers_another_where_most_brokers_are_down() {
    let shares = Shares::of(&cluster(12, json!({})), Population::Generated);
    let mut shares = shares.unwrap().unwrap();
    for stage in &mut shares.designs[0].1 {
        stage.bars[3..].iter_mut().for_each(|bar| bar.groups = None);
    }
    for drawing in drawings(&Picture::Shares(shares)).take(3) {
        let sorted = drawing.texts.iter().filter(|own| own.contains("sorted"));
        assert_eq!(sorted.count(), 1);
    }
}

#[test]
fn the_bar_of_the_busiest_broker_has_the_percentage_of_the_table_of_costs() {
    for brokers in [3, 4, 5, 7] {
        let mut review = Review::new(&cluster(brokers, json!({"fallback": "by-id"})));
        while review.comparison(Population::Generated).events.is_empty() {
            review.advance().unwrap();
        }
        let rows = review.comparison(Population::Generated).events.remove(0).rows;
        let shares = review.shares(Population::Generated).unwrap();
        let busiest = shares.designs.iter().map(|(_, stages)| {
            let bars = stages[1].bars.iter();
            bars.max_by_key(|bar| bar.groups).unwrap().label.text()
        });
        let busiest = Vec::from_iter(busiest);
        let mut rows = rows.iter().filter(|row| row.label.text().contains("usiest"));
        let values = &rows.next().unwrap().values;
        assert_eq!(busiest, values.each_ref().map(|value| value.text.text()));
    }
}

#[test]
fn the_slides_of_a_review_have_its_verdict_its_table_and_the_selected_figure() {
    let session = cluster(3, json!({"offsetsLoad": "always"}));
    let mut review = Review::new(&session);
    while review.advance().unwrap() {}
    let comparison = review.comparison(Population::Generated);
    let selected = &comparison.table.columns[1].outcomes[1];
    for (shares, first) in [(None, ">0 of 3<"), (Some(Population::Generated), " has returned<")] {
        let mut session = session.clone();
        session.set_walkthrough(review_slides(&comparison, selected, shares, false));
        let slides = show_all(&session).unwrap();
        let (verdict, last) = (&slides[0], slides.last().unwrap());
        assert!(verdict.title(Locale::English).starts_with("“Read at every request” repairs 4 of"));
        assert!(verdict.text(Locale::English).contains("one more read"));
        assert!(verdict.svg(Locale::English).contains(first));
        assert!(slides[slides.len() - 2].svg(Locale::English).contains(">0 of 3<"));
        assert!(
            last.title(Locale::English)
                .starts_with("Read if memory is empty: stored offsets are rewound")
        );
        assert_eq!(last.svg(Locale::English).matches("rewound from 40 to 10<").count(), 2);
        assert!(slides.iter().all(|slide| slide.unfilled().is_empty()));
    }
}
