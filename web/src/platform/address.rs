//! The page's URL and its entries in the browser's history.

use gloo::utils::{history, window};
use js_sys::Array;
use web_sys::{Url, UrlSearchParams};

/// A query parameter. One without a value is empty.
pub fn query(name: &str) -> Option<String> {
    url()?.search_params().get(name)
}

/// Removes a query parameter from the current history entry.
pub fn remove_query(name: &str) {
    if let Some(url) = url().filter(|url| url.search_params().has(name)) {
        url.search_params().delete(name);
        let state = history().state().unwrap_or_default();
        let _ = history().replace_state_with_url(&state, "", Some(&url.href()));
    }
}

/// The URL without its fragment.
pub fn page() -> String {
    let href = window().location().href().unwrap_or_default();
    href.split('#').next().unwrap_or_default().to_owned()
}

/// The fragment, without `#`.
pub fn fragment() -> String {
    let hash = window().location().hash().unwrap_or_default();
    hash.trim_start_matches('#').to_owned()
}

/// The fragment, decoded like a query.
pub fn fragment_parameters() -> Vec<(String, String)> {
    let parameters = UrlSearchParams::new_with_str(&fragment());
    let pairs = parameters.map(|parameters| Array::from(&parameters)).unwrap_or_default();
    let pairs = pairs.iter().map(|pair| Array::from(&pair));
    pairs.filter_map(|pair| pair.get(0).as_string().zip(pair.get(1).as_string())).collect()
}

/// The inverse of [`fragment_parameters`].
pub fn encode(parameters: &[(String, String)]) -> String {
    let Ok(encoded) = UrlSearchParams::new() else {
        return String::new();
    };
    for (name, value) in parameters {
        encoded.append(name, value);
    }
    encoded.to_string().into()
}

/// The text that [`push`] or [`replace`] attached to the current history entry.
pub fn state() -> Option<String> {
    history().state().ok()?.as_string()
}

/// Adds a history entry.
pub fn push(state: &str, fragment: &str) {
    let _ = history().push_state_with_url(&state.into(), "", Some(&with_fragment(fragment)));
}

/// Replaces the current history entry.
pub fn replace(state: &str, fragment: &str) {
    let _ = history().replace_state_with_url(&state.into(), "", Some(&with_fragment(fragment)));
}

/// The page's URL with another fragment.
pub fn with_fragment(fragment: &str) -> String {
    match fragment {
        "" => page(),
        _ => format!("{}#{fragment}", page()),
    }
}

fn url() -> Option<Url> {
    Url::new(&window().location().href().ok()?).ok()
}
