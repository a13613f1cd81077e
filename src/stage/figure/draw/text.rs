//! Text that fits its place, measured with the advance widths of the page's font.

use orrery_model::base::messages::needs_escaping;
use orrery_model::base::names::shown;

use super::shape::{Geometry, Shape};
use super::{Colour, LEADING, TEXT_SIZE, px};

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Text {
    pub(super) lines: Vec<String>,
    pub(super) size: i32,
    pub(super) is_bold: bool,
    pub(super) anchor: &'static str,
    colour: Colour,
}

impl Text {
    /// Characters that XML forbids, or that reorder their surroundings, are replaced.
    pub fn new(text: impl AsRef<str>) -> Self {
        let is_unsafe = |c: char| needs_escaping(c) || matches!(c, '\u{fffe}' | '\u{ffff}');
        Self {
            lines: vec![text.as_ref().replace(is_unsafe, "\u{fffd}")],
            size: TEXT_SIZE,
            is_bold: false,
            anchor: "start",
            colour: Colour::INK,
        }
    }

    /// A name from user data.
    pub fn name(name: &str) -> Self {
        Self::new(shown(name))
    }

    pub fn dim(self) -> Self {
        self.colour(Colour::DIM)
    }

    pub fn size(self, size: i32) -> Self {
        Self { size, ..self }
    }

    pub fn bold(self) -> Self {
        self.bold_if(true)
    }

    pub fn bold_if(self, is_bold: bool) -> Self {
        Self { is_bold, ..self }
    }

    pub fn colour(self, colour: Colour) -> Self {
        Self { colour, ..self }
    }

    pub fn centred(self) -> Self {
        Self { anchor: "middle", ..self }
    }

    pub fn right(self) -> Self {
        Self { anchor: "end", ..self }
    }

    pub fn plain(&self) -> String {
        self.lines.concat()
    }

    pub fn width(&self) -> i32 {
        self.lines.iter().map(|line| self.width_of(line)).max().unwrap_or_default()
    }

    pub fn height(&self) -> i32 {
        px(self.lines.len()) * self.line_height()
    }

    pub(super) const fn line_height(&self) -> i32 {
        self.size + LEADING
    }

    /// Cuts the middle of a name that is too wide, because names often differ only at the end.
    pub fn fit(mut self, width: i32) -> Self {
        if self.width() > width {
            let text = self.lines.concat();
            let room = width - self.width_of("…");
            let tail = self.prefix(up_to_cut(text.chars().rev()), room / 3);
            let tail = tail.chars().rev();
            let head = self.prefix(up_to_cut(text.chars()), room - room / 3);
            self.lines = vec![head.chars().chain(['…']).chain(tail).collect()];
        }
        self
    }

    /// Cuts a name that is too wide around the part in which it differs from the most similar other one.
    pub fn fit_among(mut self, width: i32, others: impl Iterator<Item = impl AsRef<str>>) -> Self {
        if self.width() <= width {
            return self;
        }
        let name = self.plain();
        let common = |other: String| {
            name.chars().zip(other.chars()).take_while(|(one, two)| one == two).count()
        };
        let Some(differs) = others
            .map(|other| shown(other.as_ref()))
            .filter(|other| *other != name)
            .map(common)
            .max()
        else {
            return self.fit(width);
        };
        let chars = Vec::from_iter(name.chars());
        let cut = |start: usize, end: usize| {
            let dots = |is_cut: bool| is_cut.then_some('…');
            let kept = chars.iter().take(end).skip(start).copied();
            String::from_iter(
                dots(start > 0).into_iter().chain(kept).chain(dots(end < chars.len())),
            )
        };
        let is_digit = |index: usize| chars.get(index).is_some_and(char::is_ascii_digit);
        let mut start = differs.min(chars.len().saturating_sub(1));
        let mut end = start + 1;
        // A number stays whole. Then the name grows by what comes before it, and after that by the rest.
        while is_digit(end) {
            end += 1;
        }
        while start > 0 && (is_digit(start - 1) || self.width_of(&cut(start - 1, end)) <= width) {
            start -= 1;
        }
        while end < chars.len() && self.width_of(&cut(start, end + 1)) <= width {
            end += 1;
        }
        self.lines = vec![cut(start, end)];
        self.fit(width.max(1) + 1)
    }

    /// Breaks a sentence into at most `lines` lines, and cuts its end if that is not enough.
    /// A name that is too wide for a line breaks after one of its separators.
    pub fn wrap(self, width: i32, lines: usize) -> Self {
        self.wrap_after(" ", width, lines)
    }

    /// Like [`Self::wrap`], but a line ends after its last `separator`, if it has one.
    pub fn wrap_after(mut self, separator: &str, width: i32, lines: usize) -> Self {
        let text = self.lines.concat();
        let mut rest = text.as_str();
        self.lines.clear();
        while self.width_of(rest) > width && rest.chars().nth(1).is_some() {
            if self.lines.len() + 1 >= lines {
                self.lines.push(self.prefix(rest.chars(), width - self.width_of("…")) + "…");
                return self;
            }
            let fitting = self.prefix(rest.chars(), width);
            let mut breaks = fitting.char_indices().filter(|(_, c)| *c == ' ' || is_wide(*c));
            let whole = rest.ceil_char_boundary(fitting.len().max(1));
            let within_name = || fitting.char_indices().rfind(|(_, c)| ".-_/:".contains(*c));
            let last =
                breaks.next_back().or_else(within_name).map_or(whole, |(at, c)| at + c.len_utf8());
            let preferred = fitting.rfind(separator).filter(|_| separator != " ");
            let (line, later) = rest.split_at(preferred.map_or(last, |at| at + separator.len()));
            self.lines.push(line.to_owned());
            rest = later;
        }
        self.lines.push(rest.to_owned());
        self
    }

    /// A text for each line.
    pub fn split(self) -> Vec<Self> {
        let line = |line: &String| Self { lines: vec![line.trim_end().to_owned()], ..self.clone() };
        self.lines.iter().map(line).collect()
    }

    /// The shape, with the middle of the first line at `y`.
    pub fn at(self, x: i32, y: i32) -> Shape {
        let colour = self.colour;
        Shape::new(Geometry::Text((x, y), self)).fill(colour)
    }

    fn prefix(&self, chars: impl Iterator<Item = char>, width: i32) -> String {
        let mut used = 0;
        let fitting = chars.take_while(|c| {
            used += self.advance(*c);
            self.pixels(used) <= width
        });
        fitting.collect()
    }

    fn width_of(&self, line: &str) -> i32 {
        self.pixels(line.chars().take(MEASURED_CHARS_MAX).map(|c| self.advance(c)).sum())
    }

    /// A character's width in thousandths of the font size. Outside Inter, Chinese characters are square and the rest is estimated.
    fn advance(&self, character: char) -> i32 {
        match advances(character) {
            Some((_, bold)) if self.is_bold => bold,
            Some((regular, _)) => regular,
            None if character >= '\u{1f000}' => EMOJI_ADVANCE,
            None if is_wide(character) => WIDE_ADVANCE,
            None => FALLBACK_ADVANCE,
        }
    }

    /// The width of a line that another font would draw wider or narrower.
    pub(super) fn latin_width(&self, line: &str) -> Option<i32> {
        let line = line.trim_end();
        let is_latin = line.chars().all(|c| advances(c).is_some());
        (is_latin && line.len() > 3).then(|| self.width_of(line))
    }

    const fn pixels(&self, thousandths: i32) -> i32 {
        (thousandths * self.size + 999) / 1000
    }
}

/// The characters before an earlier cut in the middle, so that a new cut includes it. An ellipsis at the
/// start is not such a cut.
fn up_to_cut(mut chars: impl Iterator<Item = char>) -> impl Iterator<Item = char> {
    let first = chars.next();
    first.into_iter().chain(chars.take_while(|c| *c != '…'))
}

const fn is_wide(character: char) -> bool {
    character >= '\u{2e80}'
}

/// Inter's regular and bold widths in thousandths of the font size, in runs that start at a code point.
const ADVANCES: &[(u32, &[(i32, i32)])] = include!("advances.in");
/// Only this many characters of a line count towards its width.
const MEASURED_CHARS_MAX: usize = 10_000;
/// The widths of characters that Inter lacks, in thousandths of the font size.
const EMOJI_ADVANCE: i32 = 1300;
const WIDE_ADVANCE: i32 = 1000;
const FALLBACK_ADVANCE: i32 = 780;

fn advances(character: char) -> Option<(i32, i32)> {
    let code = u32::from(character);
    let (first, run) = ADVANCES.iter().take_while(|run| run.0 <= code).last()?;
    run.get(usize::try_from(code - first).ok()?).copied()
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;

    use super::Text;

    #[test]
    fn a_very_long_name_is_cut_once_and_keeps_both_ends() {
        let name = Text::name(&format!("start{}end", "x".repeat(300)));
        for width in 120..name.width() {
            let text = name.clone().fit(width).plain();
            assert_eq!(text.replace('x', ""), "start…end", "{width}");
        }
    }

    #[test]
    fn a_number_that_is_too_wide_keeps_the_digits_that_differ() {
        let names = ["worker-1700000000001-a", "worker-1700000000002-a"];
        let cut = names.map(|name| Text::name(name).fit_among(90, names.iter()).plain());
        assert!(cut[0].ends_with("1…") && cut[1].ends_with("2…"), "{cut:?}");
    }

    proptest! {
        #![proptest_config(orrery_testing::random::property(256))]

        #[test]
        fn text_stays_within_its_width_and_wrapping_loses_nothing(text in "[a-zW 协调器é]{0,80}", width in 30..300) {
            prop_assert!(Text::new(&text).fit(width).width() <= width + 1);
            prop_assert!(Text::new(&text).wrap(width, 2).width() <= width + 1);
            prop_assert_eq!(Text::new(&text).wrap(width, 99).lines.concat(), text);
        }
    }
}
