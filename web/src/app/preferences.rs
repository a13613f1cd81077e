//! Theme, language and keyboard settings, which apply to all documents.

use gloo::utils::{document_element, window};

use crate::app::messages::{self, Locale};
use crate::platform::{address, browser};

/// A colour scheme.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Theme {
    #[default]
    Light,
    Dark,
}

impl Theme {
    /// Matches while the system's theme is dark.
    pub const DARK_QUERY: &str = "(prefers-color-scheme: dark)";

    pub fn of_system() -> Self {
        if browser::prefers(Self::DARK_QUERY) { Self::Dark } else { Self::Light }
    }

    fn name(self) -> &'static str {
        match self {
            Self::Light => "light",
            Self::Dark => "dark",
        }
    }
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Preferences {
    /// `None` follows the system.
    pub chosen_theme: Option<Theme>,
    pub system_theme: Theme,
    pub locale: Locale,
    /// Whether shortcuts of one character are enabled. They can conflict with speech input.
    pub single_keys: bool,
}

impl Preferences {
    /// Reads the stored settings. `?lang=` overrides the language, and the browser's is the default.
    pub fn load() -> Self {
        let theme = browser::stored(THEME);
        let language = address::query("lang")
            .or_else(|| browser::stored(LANGUAGE))
            .or_else(|| window().navigator().language());
        Self {
            chosen_theme: [Theme::Light, Theme::Dark]
                .into_iter()
                .find(|known| theme.as_deref() == Some(known.name())),
            system_theme: Theme::of_system(),
            locale: Locale::from_tag(&language.unwrap_or_default()),
            single_keys: browser::stored(SINGLE_KEYS).as_deref() != Some("false"),
        }
    }

    pub fn theme(self) -> Theme {
        self.chosen_theme.unwrap_or(self.system_theme)
    }

    /// Applies the settings to the page and stores them.
    pub fn apply(self) {
        let language = match self.locale {
            Locale::English => "en",
            Locale::Chinese => "zh-Hans",
        };
        messages::set_locale(self.locale);
        let _ = document_element().set_attribute("lang", language);
        let _ = document_element().set_attribute("data-theme", self.theme().name());
        browser::store(LANGUAGE, language);
        browser::store(THEME, self.chosen_theme.map_or("system", Theme::name));
        browser::store(SINGLE_KEYS, &self.single_keys.to_string());
    }
}

const THEME: &str = "orrery.theme";
const LANGUAGE: &str = "orrery.language";
const SINGLE_KEYS: &str = "orrery.shortcuts";
