//! The options with which the command line and the library draw a figure.

use orrery_measure::arguments::{ArgumentError, read};
use orrery_measure::ownership::Workload;
use orrery_model::base::json;
use orrery_model::base::limits::TIME_MAX;
use orrery_model::base::messages::Locale;
use orrery_model::base::time::Millis;

use super::{Frame, Palette};

const DEFAULT_WIDTH: u16 = 1160;

/// How a figure is drawn outside the page.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Options {
    /// The width in pixels, without the margins.
    pub width: u16,
    /// The colours.
    pub palette: Palette,
    /// The language.
    pub locale: Locale,
    /// A scenario's group to draw. By default it is the one whose partitions were unconsumed longest.
    pub group: Option<String>,
    /// The virtual time at which a scenario is drawn. By default it is the end.
    pub at: Option<Millis>,
    /// The rates that a scenario's lag assumes.
    pub workload: Workload,
}

impl Default for Options {
    fn default() -> Self {
        Self {
            width: DEFAULT_WIDTH,
            palette: Palette::Light,
            locale: Locale::English,
            group: None,
            at: None,
            workload: Workload::default(),
        }
    }
}

impl Options {
    pub fn frame(&self, height: i32) -> Frame {
        Frame { width: self.width.into(), height, locale: self.locale }
    }
}

/// Parses an object with any of `width`, `theme`, `lang`, `group`, `at`, `producedPerSecond` and
/// `processedPerSecond`.
///
/// # Errors
/// A field is unknown or out of range.
pub fn parse_options(text: &str, locale: Locale) -> Result<Options, ArgumentError> {
    #[derive(serde::Deserialize)]
    #[serde(rename_all = "lowercase")]
    enum Language {
        En,
        Zh,
    }
    read(&json::parse(text)?, |node| {
        node.deny_unknown_fields(&[
            "width",
            "theme",
            "lang",
            "group",
            "at",
            "producedPerSecond",
            "processedPerSecond",
        ]);
        let defaults = Options::default();
        let rate = |name, default| match node.get(name) {
            Some(field) => u32::try_from(field.integer(0..=Workload::RATE_MAX.into())?).ok(),
            None => Some(default),
        };
        Some(Options {
            width: node.get("width").map_or(Some(defaults.width), |field| {
                u16::try_from(field.integer(320..=4_000)?).ok()
            })?,
            palette: node.get("theme").map_or(Some(defaults.palette), |field| field.parse())?,
            locale: node.get("lang").map_or(Some(locale), |field| {
                Some(match field.parse()? {
                    Language::En => Locale::English,
                    Language::Zh => Locale::Chinese,
                })
            })?,
            group: node.get("group").map_or(Some(None), |field| field.parse().map(Some))?,
            at: node.get("at").map_or(Some(None), |field| {
                Millis::try_from(field.integer(0..=TIME_MAX.into())?).ok().map(Some)
            })?,
            workload: Workload {
                produced: rate("producedPerSecond", defaults.workload.produced)?,
                processed: rate("processedPerSecond", defaults.workload.processed)?,
            },
        })
    })
}
