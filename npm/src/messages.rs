//! The message catalogues of the package and its command line.

use orrery::base::messages::{Arg, Catalogue, Locale};
use wasm_bindgen::prelude::*;

/// Formats a message, or returns `undefined` for an unknown id. `names` and `values` are parallel.
#[wasm_bindgen(js_name = formatMessage)]
#[must_use]
pub fn format_message(
    id: &str,
    language: &str,
    names: Vec<String>,
    values: Vec<String>,
) -> Option<String> {
    let names = names.iter().map(String::as_str);
    let args: Vec<_> = names.zip(values.into_iter().map(Arg::from)).collect();
    [Catalogue::Package, Catalogue::Cli]
        .into_iter()
        .find_map(|catalogue| catalogue.format(id, Locale::from_tag(language), &args))
}
