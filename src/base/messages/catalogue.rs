//! The embedded Fluent catalogues, formatted by `fluent-bundle`.

use std::fmt;
use std::sync::OnceLock;

use fluent_bundle::concurrent::FluentBundle;
use fluent_bundle::{FluentArgs, FluentResource, FluentValue};

use super::{Arg, grouped, joined};

/// A supported language.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Locale {
    /// English, also the fallback for messages without a translation.
    #[default]
    English,
    /// Simplified Chinese.
    Chinese,
}

impl Locale {
    /// Selects the locale for a language tag such as `zh-CN`. Unsupported languages get English.
    #[must_use]
    pub fn from_tag(tag: &str) -> Self {
        if tag.starts_with("zh") {
            Self::Chinese
        } else {
            Self::English
        }
    }

    /// The language tag: `en` or `zh`.
    #[must_use]
    pub const fn tag(self) -> &'static str {
        match self {
            Self::English => "en",
            Self::Chinese => "zh",
        }
    }
}

/// A namespace of messages, stored as `LOCALE/NAME.ftl` next to this module.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Catalogue {
    /// Errors, findings and explanations that the core returns.
    Core,
    /// Descriptions of the kaas coordinator rules, as `rule-ID`.
    Rules,
    /// Why each finding matters, by finding code.
    Findings,
    /// Errors of the npm package.
    Package,
    /// Output of the command line.
    Cli,
    /// Text of the web page.
    Page,
}

impl Catalogue {
    /// Formats the message `id`, or returns `None` if there is no such message.
    ///
    /// A missing argument appears as `{$name}`.
    #[must_use]
    pub fn format(self, id: &str, locale: Locale, args: &[(&str, Arg)]) -> Option<String> {
        // Enough for most messages. Fluent writes many short pieces, which would each reallocate.
        let mut text = String::with_capacity(128);
        self.write(&mut text, id, locale, args)?;
        Some(text)
    }

    /// Like [`Self::format`], but writes to `out`.
    pub(super) fn write(
        self,
        out: &mut impl fmt::Write,
        id: &str,
        locale: Locale,
        args: &[(&str, Arg)],
    ) -> Option<()> {
        let find = |locale| {
            let bundle = self.bundle(locale)?;
            Some((locale, bundle, bundle.get_message(id)?.value()?))
        };
        let (locale, bundle, pattern) = find(locale).or_else(|| find(Locale::English))?;
        // Reversed, so that the first of two arguments with the same name wins.
        let args: FluentArgs<'_> = args
            .iter()
            .rev()
            .map(|(name, value)| (*name, fluent_value(value, locale)))
            .collect();
        // Resolver errors need no handling: Fluent shows the unresolved name in the text.
        bundle
            .write_pattern(out, pattern, Some(&args), &mut Vec::new())
            .ok()
    }

    /// Parses the catalogue on first use. Returns `None` if it has no file in this locale.
    fn bundle(self, locale: Locale) -> Option<&'static Bundle> {
        static BUNDLES: [OnceLock<Bundle>; SOURCES.len()] =
            [const { OnceLock::new() }; SOURCES.len()];
        let ((_, _, source), bundle) = SOURCES
            .iter()
            .zip(&BUNDLES)
            .find(|((tag, name, _), _)| *name == self.name() && *tag == locale.tag())?;
        Some(bundle.get_or_init(|| parse(source, locale)))
    }

    const fn name(self) -> &'static str {
        match self {
            Self::Core => "core",
            Self::Rules => "rules",
            Self::Findings => "findings",
            Self::Package => "package",
            Self::Cli => "cli",
            Self::Page => "page",
        }
    }
}

fn parse(source: &str, locale: Locale) -> Bundle {
    // The build script rejects syntax errors and duplicate ids.
    let resource = FluentResource::try_new(source.to_owned()).unwrap_or_else(|(valid, _)| valid);
    let mut bundle = Bundle::new_concurrent(locale.tag().parse().into_iter().collect());
    // Bidi isolation marks would end up in JSON, terminals and copied commands.
    bundle.set_use_isolating(false);
    bundle.add_resource_overriding(resource);
    bundle
}

fn fluent_value(value: &Arg, locale: Locale) -> FluentValue<'_> {
    match value {
        Arg::Text(text) => text.as_str().into(),
        Arg::Count(count @ ..1000) => (*count).into(),
        // Fluent numbers are floats without thousands separators. As text, a large count stays
        // exact and selects the default variant, which is its plural form in both locales.
        Arg::Count(count) => grouped(*count).into(),
        Arg::Messages(messages) => joined(messages, |message| message.text_in(locale)).into(),
    }
}

type Bundle = FluentBundle<FluentResource>;

/// Language tag, name and text of every `.ftl` file.
const SOURCES: &[(&str, &str, &str)] = include!(concat!(env!("OUT_DIR"), "/catalogues.rs"));
