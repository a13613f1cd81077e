//! A set of Fluent messages in every locale, formatted by `fluent-bundle`.

use std::sync::OnceLock;
use std::{fmt, ptr};

use fluent_bundle::concurrent::FluentBundle;
use fluent_bundle::{FluentArgs, FluentResource, FluentValue};

use super::{Arg, Locale, Part, grouped, joined, with_whole_texts};

/// Fluent sources, each parsed on first use. Messages without a translation fall back to English.
pub struct Translations {
    english: (&'static str, OnceLock<Bundle>),
    chinese: (&'static str, OnceLock<Bundle>),
}

/// A part of a formatted message.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Segment {
    /// Text from the catalogue, including formatted counts.
    Literal(String),
    /// The value of an [`Arg::Text`].
    Argument(String),
}

impl Translations {
    /// Wraps the sources without parsing them.
    #[must_use]
    pub const fn new(english: &'static str, chinese: &'static str) -> Self {
        Self { english: (english, OnceLock::new()), chinese: (chinese, OnceLock::new()) }
    }

    /// Formats the message `id`, or returns `None` if there is no such message.
    ///
    /// A missing argument appears as `{$name}`.
    #[must_use]
    pub fn format(&self, id: &str, locale: Locale, args: &[(&str, Arg)]) -> Option<String> {
        self.format_part(id, None, locale, args)
    }

    pub(super) fn has_part(&self, id: &str, part: Part) -> bool {
        let message = self.bundle(Locale::English).get_message(id);
        message.is_some_and(|message| message.get_attribute(part.into()).is_some())
    }

    pub(super) fn format_part(
        &self,
        id: &str,
        part: Option<Part>,
        locale: Locale,
        args: &[(&str, Arg)],
    ) -> Option<String> {
        // Enough for most messages. Fluent writes many short pieces, which would each reallocate.
        let mut text = String::with_capacity(128);
        self.write(&mut text, id, part, locale, args)?;
        Some(text)
    }

    /// Like [`Self::format`], but keeps text arguments separate so that a caller can style them.
    #[must_use]
    pub fn segments(&self, id: &str, locale: Locale, args: &[(&str, Arg)]) -> Option<Vec<Segment>> {
        let mut writer = SegmentWriter { args, segments: Vec::new() };
        self.write(&mut writer, id, None, locale, args)?;
        Some(writer.segments)
    }

    fn write(
        &self,
        out: &mut impl fmt::Write,
        id: &str,
        part: Option<Part>,
        locale: Locale,
        args: &[(&str, Arg)],
    ) -> Option<()> {
        let find = |locale| {
            let bundle = self.bundle(locale);
            let message = bundle.get_message(id)?;
            let pattern = match part {
                Some(part) => message.get_attribute(part.into())?.value(),
                None => message.value()?,
            };
            Some((locale, bundle, pattern))
        };
        let (locale, bundle, pattern) = find(locale).or_else(|| find(Locale::English))?;
        // Reversed, so that the first of two arguments with the same name wins.
        let args: FluentArgs<'_> = args
            .iter()
            .rev()
            .map(|(name, value)| (*name, fluent_value(name, value, locale)))
            .collect();
        // Resolver errors need no handling: Fluent shows the unresolved name in the text.
        bundle.write_pattern(out, pattern, Some(&args), &mut Vec::new()).ok()
    }

    fn bundle(&self, locale: Locale) -> &Bundle {
        let (source, bundle) = match locale {
            Locale::English => &self.english,
            Locale::Chinese => &self.chinese,
        };
        bundle.get_or_init(|| parse(source, locale))
    }
}

fn parse(source: &str, locale: Locale) -> Bundle {
    // The build scripts and tests reject syntax errors and duplicate ids.
    let resource = FluentResource::try_new(with_whole_texts(source, locale))
        .unwrap_or_else(|(valid, _)| valid);
    let mut bundle = Bundle::new_concurrent(locale.tag().parse().into_iter().collect());
    // Bidi isolation marks would end up in JSON, terminals and copied commands.
    bundle.set_use_isolating(false);
    // Adds `NUMBER`, which selects ordinals. It fails only if that name is taken.
    let _ = bundle.add_builtins();
    bundle.add_resource_overriding(resource);
    bundle
}

/// Arguments that identify something. They have no thousands separators, so that they match file
/// names and logs, but remain numbers in JSON.
const IDENTIFIER_ARGS: &[&str] = &[
    "column",
    "epoch",
    "generation",
    "last",
    "line",
    "partition",
    "right",
    "slot",
    "step",
    "version",
];

fn fluent_value<'a>(name: &str, value: &'a Arg, locale: Locale) -> FluentValue<'a> {
    match value {
        Arg::Text(text) => text.as_str().into(),
        Arg::Count(count @ ..1000) => (*count).into(),
        Arg::Count(number) if IDENTIFIER_ARGS.contains(&name) => number.to_string().into(),
        // Fluent numbers are floats without thousands separators. As text, a large count stays
        // exact and selects the default variant, which is its plural form in both locales.
        Arg::Count(count) => grouped(*count).into(),
        Arg::Messages(messages) => joined(messages, |message| message.text_in(locale)).into(),
    }
}

type Bundle = FluentBundle<FluentResource>;

/// Splits Fluent's output into segments.
///
/// Fluent has no API for this, and wrapping arguments in markers would break variants that select
/// on their values. It writes a borrowed argument unchanged, so the address identifies one.
struct SegmentWriter<'a> {
    args: &'a [(&'a str, Arg)],
    segments: Vec<Segment>,
}

impl fmt::Write for SegmentWriter<'_> {
    fn write_str(&mut self, piece: &str) -> fmt::Result {
        let is_argument = self
            .args
            .iter()
            .any(|(_, value)| matches!(value, Arg::Text(text) if ptr::eq(text.as_str(), piece)));
        match self.segments.last_mut() {
            _ if is_argument => self.segments.push(Segment::Argument(piece.to_owned())),
            Some(Segment::Literal(text)) => text.push_str(piece),
            _ => self.segments.push(Segment::Literal(piece.to_owned())),
        }
        Ok(())
    }
}
