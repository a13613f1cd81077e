//! The released way to name any message of the core by its catalogue and id.
//!
//! Both methods belong to types of this crate, so they need the texts of the later crates here.
//! An edit of any message then recompiles every crate. The page and the package therefore build
//! without the feature `released`, and use `orrery::messages`.

use crate::base::messages::{Arg, Catalogue, Key, Locale, Translations};

impl Key {
    /// Creates a key. Nothing checks that the catalogue has the message.
    #[must_use]
    #[deprecated(
        since = "0.2.0",
        note = "compare `Key::id`, or call `orrery::messages::format`"
    )]
    pub const fn new(catalogue: Catalogue, id: &'static str) -> Self {
        Self::within(translations, catalogue, id)
    }
}

impl Catalogue {
    /// Formats the message `id`, or returns `None` if there is no such message.
    ///
    /// A missing argument appears as `{$name}`.
    #[must_use]
    #[deprecated(since = "0.2.0", note = "use `orrery::messages::format`")]
    pub fn format(self, id: &str, locale: Locale, args: &[(&str, Arg)]) -> Option<String> {
        translations(self)?.format(id, locale, args)
    }
}

/// Joins the parts of a catalogue that these crates have.
macro_rules! whole {
    ($name:literal: $($part:literal),+) => {{
        static WHOLE: Translations = Translations::new(
            concat!($(include_str!(concat!("../", $part, "/messages/en/", $name, ".ftl"))),+),
            concat!($(include_str!(concat!("../", $part, "/messages/zh/", $name, ".ftl"))),+),
        );
        &WHOLE
    }};
}

pub(crate) fn translations(catalogue: Catalogue) -> Option<&'static Translations> {
    Some(match catalogue {
        Catalogue::Core => {
            whole!("core": "model", "input", "scenario", "analysis", "verify", "session", "lab")
        }
        Catalogue::Tables => whole!("tables": "input", "analysis"),
        Catalogue::Deployment => whole!("deployment": "analysis"),
        Catalogue::Rules => whole!("rules": "model"),
        Catalogue::Causes => whole!("causes": "diagnose", "content"),
        Catalogue::Findings => whole!("findings": "analysis"),
        Catalogue::Diagnose => whole!("diagnose": "input", "diagnose"),
        Catalogue::Figure => {
            whole!("figure": "scenario", "analysis", "verify", "session", "figure")
        }
        Catalogue::Replay => whole!("replay": "diagnose"),
        Catalogue::Errors => whole!("errors": "input"),
        Catalogue::Alerts => whole!("alerts": "content"),
    })
}
