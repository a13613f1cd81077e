//! Runs the comparison of designs in slices that keep the page responsive.

use std::cell::{Cell, RefCell};
use std::rc::Rc;

use js_sys::Date;
use orrery_review::{Comparison, Completion, Population, Review};
use orrery_session::Session;
use yew::prelude::*;

use crate::app::document::Document;
use crate::app::messages::{keys, t, tell};
use crate::platform::browser;
use crate::widgets::same::Same;

const SLICE_MS: f64 = 30.0;

thread_local! {
    /// It outlives the view, so that the results are there at once when the user returns from an event or from slides.
    static REVIEW: RefCell<Option<Review>> = const { RefCell::new(None) };
}

/// Calls `act` with the page's review, which is about this session if it has none yet.
pub fn with_review<T>(session: &Session, act: impl FnOnce(&mut Review) -> T) -> T {
    REVIEW.with_borrow_mut(|review| act(review.get_or_insert_with(|| Review::new(session))))
}

/// What is known so far.
pub struct Known {
    pub comparison: Comparison,
    pub completion: Completion,
    pub has_clusters: bool,
    /// Why the cluster cannot be simulated.
    pub error: Option<String>,
}

impl Known {
    pub const fn is_complete(&self) -> bool {
        self.completion.done == self.completion.total
    }

    pub fn progress(&self) -> Html {
        let Completion { done, total } = self.completion;
        html! { <progress aria-label={t(keys::DESIGN_COMPARING)} value={done.to_string()} max={total.to_string()} /> }
    }

    fn of(review: &Review, population: Population, error: Option<String>) -> Same<Self> {
        Same::new(Self {
            comparison: review.comparison(population),
            completion: review.completion(),
            has_clusters: review.has_clusters(),
            error,
        })
    }
}

/// Compares the document's design with kaas. It renders again with each result.
#[hook]
pub fn use_review(document: &Document, population: Population) -> Same<Known> {
    let known = use_memo((document.clone(), population), |(document, _)| {
        RefCell::new(with_review(document, |review| {
            review.update(document);
            Known::of(review, population, None)
        }))
    });
    let (shared, update) = (known.clone(), use_force_update());
    use_effect_with((document.clone(), population), move |(document, _)| {
        let document = document.clone();
        let is_current = Rc::new(Cell::new(true));
        let is_wanted = is_current.clone();
        wasm_bindgen_futures::spawn_local(async move {
            let mut has_work = true;
            while has_work {
                browser::yield_now().await;
                if !is_wanted.get() {
                    return;
                }
                let news = with_review(&document, |review| {
                    let results = review.results();
                    let outcome = run_slice(review);
                    has_work = outcome == Ok(true);
                    let is_new = outcome.is_err() || review.results() != results;
                    is_new.then(|| Known::of(review, population, outcome.err()))
                });
                if let Some(news) = news {
                    shared.replace(news);
                    update.force_update();
                }
            }
        });
        move || is_current.set(false)
    });
    known.borrow().clone()
}

/// Returns whether work remains.
fn run_slice(review: &mut Review) -> Result<bool, String> {
    let deadline = Date::now() + SLICE_MS;
    while review.advance().map_err(|error| tell(&error.0))? {
        if Date::now() >= deadline {
            return Ok(true);
        }
    }
    Ok(false)
}
