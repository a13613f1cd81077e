//! The tests of `orrery-content`, in one binary so that they are linked once.
#![allow(
    clippy::as_conversions,
    clippy::disallowed_methods,
    clippy::disallowed_types,
    clippy::expect_used,
    clippy::indexing_slicing,
    clippy::panic,
    clippy::string_slice,
    clippy::unreachable,
    clippy::unwrap_used,
    reason = "tests read files and fail by panicking"
)]

mod claims;
mod drills;
mod kaas_drills;
mod lessons;
mod lossless_advice;
mod runbook;
mod runbook_search;

use orrery_content::runbook;
use orrery_measure::answer::{Step, Target, sections};
use orrery_model::base::messages::Locale;

/// Each step of an entry of the runbook as one paragraph, under its heading.
fn steps_of(id: &str, client: Option<&str>, locale: Locale) -> Vec<(String, String)> {
    let steps = runbook(id, locale).remove(0).steps(client);
    let mut all = Vec::new();
    for section in sections(&steps) {
        let text = |(_, step): (_, &Step)| step.paragraph(&Target::default()).text_in(locale);
        let texts = section.steps.into_iter().map(text);
        all.extend(texts.map(|text| (section.heading.text_in(locale), text)));
    }
    all
}

fn remedies(id: &str, locale: Locale) -> Vec<String> {
    let steps = steps_of(id, None, locale).into_iter();
    steps.map(|(_, text)| text).collect()
}
