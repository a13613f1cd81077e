//! The messages of all crates by id, for front ends that have no key.

use orrery_model::base::messages::{Arg, Catalogue, Locale};

/// Formats the message `id`, or returns `None` if there is no such message.
///
/// A missing argument appears as `{$name}`.
#[must_use]
pub fn format(
    catalogue: Catalogue,
    id: &str,
    locale: Locale,
    args: &[(&str, Arg)],
) -> Option<String> {
    let crates = [
        orrery_model::keys::translations,
        orrery_input::keys::translations,
        orrery_scenario::keys::translations,
        orrery_measure::keys::translations,
        orrery_analysis::keys::translations,
        orrery_diagnose::keys::translations,
        orrery_verify::keys::translations,
        orrery_session::keys::translations,
        orrery_content::keys::translations,
        orrery_figure::keys::translations,
        orrery_review::keys::translations,
        orrery_pictures::keys::translations,
        orrery_results::keys::translations,
    ];
    let mut parts = crates.into_iter().filter_map(|part| part(catalogue));
    parts.find_map(|part| part.format(id, locale, args))
}
