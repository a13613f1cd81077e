//! The comparison of a design with kaas.

use js_sys::Function;
use orrery_analysis::volume::{File, Volume};
use orrery_model::base::collect::Collect;
use orrery_model::base::json::quoted;
use orrery_model::base::messages::{Locale, Message};
use orrery_model::kaas::file_names::is_secret;
use orrery_pictures::review;
use orrery_results::review::DesignReview;
use orrery_review::{Picture, Population, Review};
use orrery_scenario as scenario;
use orrery_scenario::ParseOptions;
use orrery_session::{Session, SessionError, keys};
use wasm_bindgen::prelude::*;

use crate::error::in_argument;
use crate::files::{JsFile, contents};
use crate::output::Output;
use crate::rules::{choose, parse_version};

/// Compares a design with kaas on a scenario's cluster, or else on that of the files. `rules` changes the scenario's own.
/// `on_progress` gets the number of simulations and searches that are done, and their total.
/// With `draws`, it has a figure: the table of offsets, and the order of events that says most about the design.
#[wasm_bindgen(js_name = compareDesign)]
#[expect(clippy::too_many_arguments, reason = "the options of the library")]
pub fn compare_design(
    text: Option<String>,
    files: Vec<JsFile>,
    version: Option<String>,
    rules: Option<String>,
    fail_on: Option<Vec<String>>,
    language: &str,
    draws: bool,
    on_progress: Option<Function>,
) -> Result<Output, JsValue> {
    let conditions = fail_on
        .as_ref()
        .map(|all| Vec::from_iter(all.iter().map(String::as_str).into_set()).join(","));
    if let Some(other) = conditions.filter(|text| text != "worse") {
        return Err(in_argument("failOn")(
            Message::new(keys::REVIEW_NO_CONDITION).with("value", quoted(&other)),
        ));
    }
    let refused = |error: SessionError| in_argument("cluster")(error.0);
    let files = Vec::from_iter(files.into_iter().map(File::from));
    let job = match text {
        Some(text) => {
            let mut files = contents(files);
            files.retain(|(path, _)| !is_secret(path));
            let options = ParseOptions { snapshot: &files, ..ParseOptions::default() };
            let scenario = scenario::parse_with(&text, options).map_err(in_argument("cluster"))?;
            Session::open(&scenario, None)
        }
        None => {
            let (mut volume, mut extras) = Volume::read_copy(files.clone(), Locale::English);
            extras.given_version = version.as_deref().map(parse_version).transpose()?;
            volume.identify(&extras);
            let version = volume.version.simulated();
            Session::of_volume(volume.texts(&files, version), version)
        }
    };
    // The review simulates the cluster itself, so it needs only the session's actions.
    let opened = job.map_err(refused)?;
    let (design, remarks) = choose(opened.preview().timed_design(), version, rules)?;
    let mut review = Review::new(opened.preview().redesign(design).map_err(refused)?.preview());
    let mut results = usize::MAX;
    while review.advance().map_err(refused)? {
        if let Some(callback) = on_progress.as_ref().filter(|_| review.results() != results) {
            let completion = review.completion();
            callback.call2(&JsValue::NULL, &completion.done.into(), &completion.total.into())?;
            results = review.results();
        }
    }
    let mut comparison = review.comparison(Population::Generated);
    comparison.remarks.splice(..0, remarks);
    let locale = Locale::from_tag(language);
    let svg = comparison.conclusion.as_ref().filter(|_| draws).map(|title| {
        let events = comparison.table.main_outcome().and_then(Picture::of_outcome);
        let pictures = Vec::from_iter([comparison.repairs(false)].into_iter().chain(events));
        review::svg(title, &pictures, locale)
    });
    let result = DesignReview::new(comparison, fail_on.is_some(), locale)
        .ok_or("the review is unfinished")?;
    Ok(Output::new(&result, &result.answer, Vec::new())?.with_figure(svg))
}
