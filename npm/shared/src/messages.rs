//! The message catalogues of the package and its command line.

use std::cell::Cell;

use orrery_model::base::messages::{Arg, Catalogue, Locale, Translations};
use wasm_bindgen::prelude::*;

macro_rules! embed {
    ($name:literal) => {
        Translations::new(
            include_str!(concat!("../messages/en/", $name, ".ftl")),
            include_str!(concat!("../messages/zh/", $name, ".ftl")),
        )
    };
}

/// The errors of the library, and the output of the command line.
static CATALOGUES: [Translations; 2] = [embed!("package"), embed!("cli")];

thread_local! {
    static LOCALE: Cell<Locale> = const { Cell::new(Locale::English) };
}

/// Sets the language of errors and of text for the command line. Results stay in English.
#[wasm_bindgen(js_name = setLanguage)]
pub fn set_language(tag: &str) {
    LOCALE.set(Locale::from_tag(tag));
}

/// The locale that [`set_language`] selected.
pub fn locale() -> Locale {
    LOCALE.get()
}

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
    let args: Vec<_> = names.zip(values.into_iter().map(argument)).collect();
    let locale = Locale::from_tag(language);
    let own = CATALOGUES.iter().find_map(|own| own.format(id, locale, &args));
    own.or_else(|| orrery::messages::format(Catalogue::Core, id, locale, &args))
        .or_else(|| orrery::messages::format(Catalogue::Diagnose, id, locale, &args))
}

/// Numbers arrive formatted. Only 1 has a plural form of its own in the supported languages.
fn argument(value: String) -> Arg {
    if value == "1" { Arg::Count(1) } else { Arg::Text(value) }
}
