//! The figure of an order of events against a replay of the counterexample's own scenario.
//!
//! `cargo xtask bless` regenerates the README's figure.

use std::collections::BTreeMap;

use orrery_figure::{Figure, Frame};
use orrery_measure::answer::value;
use orrery_model::base::messages::Locale;
use orrery_model::protocol::design::{Rules, faulty_variants, proposed_variants};
use orrery_model::protocol::version::Version;
use orrery_pictures::review;
use orrery_review::Picture;
use orrery_scenario as scenario;
use orrery_scenario::Action;
use orrery_verify::counterexample::Searched;
use orrery_verify::explore::{Bounds, TwoSearches};
use orrery_verify::offsets::situation::Table;
use orrery_verify::offsets::{EVENT_MS, FIRST_EVENT_MS, GROUP, OffsetsSearch};
use orrery_verify::sequence::{Cell, LaneKind, Sequence};

use crate::drawing::{Drawing, text};
use crate::lettering::collisions;

type Offsets = Vec<i64>;

fn designs() -> Vec<Rules> {
    let changed = proposed_variants()
        .chain(faulty_variants())
        .map(|(rule, variant)| Rules::only(rule, variant).unwrap());
    [Rules::default()].into_iter().chain(changed).collect()
}

/// The figure in English. It is checked in both languages, and also at 1280 px and on a phone.
fn drawn(sequence: &Sequence) -> Figure {
    let picture = Picture::Events(value::name("Title"), sequence.clone());
    let draw = |width, locale| {
        let figure = review::bare(Frame { width, height: 0, locale }, &picture);
        let drawing = Drawing::of(&figure);
        assert_eq!(collisions(&drawing), [""; 0], "{width}: {}", figure.description);
        assert!(
            !drawing.texts.iter().any(|text| text.contains('…')),
            "{width}: {:?}",
            drawing.texts
        );
        assert!(figure.area.width == width || sequence.lanes[0].kind == LaneKind::State);
        figure
    };
    let [_, english] = [Locale::Chinese, Locale::English].map(|locale| {
        let [.., widest] = [360, 860, 1_100].map(|width| draw(width, locale));
        widest
    });
    english
}

/// All steps of a figure, after checking that its short form begins with their state and then has their last rows.
fn unfolded(sequence: Sequence) -> Sequence {
    let Some(whole) = sequence.whole.clone() else {
        return sequence;
    };
    drawn(&sequence);
    let hidden = whole.sentences.len() - sequence.sentences.len();
    assert_eq!(sequence.sentences[1..], whole.sentences[hidden + 1..]);
    let state = |own: &Sequence, run: usize, rows: usize| {
        let cells = own.runs[run].rows[..=rows].iter().flat_map(|row| &row.cells);
        let offsets = |cell: &Cell| match cell {
            Cell::Offsets(both) => both.map(|(offset, _)| offset),
            _ => [None; 2],
        };
        BTreeMap::from_iter(
            cells.map(|(lane, cell)| (own.lanes[*lane].title.text(), offsets(cell))),
        )
    };
    for run in 0..sequence.runs.len() {
        assert_eq!(state(&sequence, run, 0), state(&sequence, 0, 0));
        for row in 0..sequence.sentences.len() {
            let all = state(&whole, run, hidden + row);
            assert!(state(&sequence, run, row).iter().all(|(lane, offsets)| all[lane] == *offsets));
        }
    }
    *whole
}

/// The offsets of each lane, by its title, before the first event and after each.
fn replayed(text: &str, events: u64) -> Vec<BTreeMap<String, Offsets>> {
    let scenario = scenario::parse(text).unwrap();
    let mut simulation = scenario.start(None).unwrap();
    let (_, steps) = scenario.steps.split_last().unwrap();
    let mut steps =
        steps.iter().filter(|step| !matches!(step.action, Action::Expect(_))).peekable();
    let state = |event| {
        let end = FIRST_EVENT_MS + event * EVENT_MS - 1;
        while let Some(step) = steps.next_if(|step| step.at <= end) {
            simulation.advance_to(step.at).unwrap();
            step.action.apply(0, &mut simulation, None).unwrap();
        }
        simulation.advance_to(end).unwrap();
        let cluster = simulation.system().kaas().unwrap();
        let file = cluster.group_offsets(GROUP, None).file.into_iter().flatten();
        let stored = file.flat_map(|file| file.offsets).map(|one| one.offset);
        let memories = ["kaas-0", "kaas-1"].map(|broker| {
            let cached = cluster.group_offsets(GROUP, Some(broker)).memory.into_iter().flatten();
            (format!("Memory of {broker}"), cached.filter_map(|one| one.offset).collect())
        });
        BTreeMap::from_iter(
            memories.into_iter().chain([("billing.json".to_owned(), stored.collect())]),
        )
    };
    (0..=events).map(state).collect()
}

#[test]
fn every_counterexample_about_offsets_has_the_offsets_of_the_model_in_each_row() {
    let (mut rows_checked, mut folded) = (0, 0);
    for design in designs() {
        let mut search = OffsetsSearch::new(design, 6).unwrap();
        while search.search(100).unwrap() {}
        let searched = Searched::of_offsets(&search, design);
        for verdict in searched.report.verdicts.iter().filter(|own| !own.steps.is_empty()) {
            let sequence =
                searched.counterexample(verdict.invariant, None).unwrap().sequence.unwrap();
            folded += usize::from(sequence.whole.is_some());
            let sequence = unfolded(sequence);
            let (run, figure) = (sequence.runs.last().unwrap(), drawn(&sequence));
            assert!(run.is_broken, "{}", figure.description);
            let model = replayed(verdict.scenario.as_ref().unwrap(), verdict.steps.len() as u64);
            // A row ends where the next event is not the load of an assignment that the row has written.
            let steps = Vec::from_iter(verdict.steps.iter().map(|step| step.text()));
            let is_load = |index: usize| {
                steps.get(index).is_some_and(|step| step.contains("loads the latest"))
            };
            let is_change = |index: usize| steps[index].contains("assignment");
            let ends = (1..=steps.len()).filter(|end| !(is_load(*end) && is_change(end - 1)));
            let ends = Vec::from_iter([0].into_iter().chain(ends));
            let (mut shown, mut numbers) = (BTreeMap::new(), Vec::new());
            for (index, row) in run.rows.iter().enumerate() {
                for (lane, cell) in &row.cells {
                    let offsets = match cell {
                        Cell::Offsets(both) => {
                            Vec::from_iter(both.iter().filter_map(|(offset, _)| *offset))
                        }
                        _ => Vec::new(),
                    };
                    numbers.extend(offsets.iter().map(i64::to_string));
                    shown.insert(sequence.lanes[*lane].title.text(), offsets);
                }
                let is_before_write = run.rows.len() > ends.len() && index + 2 == run.rows.len();
                let end = ends[index.min(ends.len() - 1)];
                for lane in sequence.lanes.iter().map(|lane| lane.title.text()) {
                    let end = end - usize::from(is_before_write && lane == "billing.json");
                    let own = shown.get(&lane).cloned().unwrap_or_default();
                    assert_eq!(
                        own, model[end][&lane],
                        "row {index}, {lane}: {}",
                        figure.description
                    );
                }
                rows_checked += 1;
            }
            let panel = Drawing::of(figure.parts.last().unwrap());
            let texts = panel.of_class("offset").map(text).filter(|text| text != "×");
            assert_eq!(Vec::from_iter(texts), numbers);
        }
    }
    assert!(rows_checked > 500 && folded > 5, "{rows_checked} {folded}");
}

#[test]
fn every_counterexample_about_ownership_with_a_scenario_has_a_row_for_each_event() {
    let bounds = Bounds { brokers: 3, groups: 2, depth: 4, states: 100_000 };
    let mut texts = Vec::new();
    for design in designs().into_iter().filter(|design| !design.changes_offsets()) {
        let mut search = TwoSearches::new(bounds, design).unwrap();
        while search.search(1_000) {}
        let searched = Searched::of_ownership(search.combined_report(), design);
        for verdict in searched.report.verdicts.iter().filter(|own| own.scenario.is_some()) {
            let sequence = searched.counterexample(verdict.invariant, None).unwrap().sequence;
            let sequence = sequence.unwrap_or_else(|| panic!("{}: {design:?}", verdict.invariant));
            assert_eq!(sequence.runs[0].rows.len(), verdict.steps.len() + 1);
            let text = drawn(&sequence).description;
            if verdict.sentence.text().starts_with("Two brokers never accept") {
                texts.push(text);
            }
        }
    }
    assert!(!texts.is_empty());
    for text in texts {
        let (_, last_row) = text.rsplit_once("assignment.json").unwrap();
        assert!(last_row.matches("accepts").count() >= 2, "{text}");
    }
}

#[test]
fn each_cell_of_the_table_has_a_figure_that_ends_as_the_cell_says() {
    for outcome in Version::ALL
        .into_iter()
        .flat_map(|version| Table::of(Rules::of(version)).unwrap().columns)
        .flat_map(|column| column.outcomes)
    {
        let drawing = Drawing::of(&drawn(&unfolded(outcome.sequence().unwrap())));
        let result = drawing.of_class("result").map(text).last().unwrap();
        assert!(result.contains(outcome.code()), "{result}");
    }
}

#[test]
fn the_figure_of_the_readme_is_current() {
    let design = Rules::of(Version::default()).with("offsetsLoad", "always");
    let table = Table::of(design.unwrap()).unwrap();
    let outcome = table.main_outcome().unwrap();
    let title = value::name("How kaas rewinds an offset, and a proposal that keeps it");
    let svg = review::svg(&title, &[Picture::of_outcome(outcome).unwrap()], Locale::English);
    orrery_testing::golden("../docs/lost-offset.svg", &svg);
}
