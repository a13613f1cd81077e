//! References such as `$j1.members[0].memberId`, which take a value from a response or a client.

/// Splits a reference into its name and its path, which starts with `.` or `[`.
#[must_use]
pub fn reference(text: &str) -> Option<(&str, &str)> {
    let (name, path) = split_at_segment(text.strip_prefix('$')?);
    let (_, mut rest) = first_part(path)?;
    while !rest.is_empty() {
        (_, rest) = first_part(rest)?;
    }
    is_name(name).then_some((name, path))
}

pub(crate) fn is_reference(text: &str) -> bool {
    reference(text).is_some()
}

/// A segment of a reference's path.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Part<'p> {
    /// `.name`
    Field(&'p str),
    /// The digits of `[3]`.
    Element(&'p str),
}

/// The segments of a path that [`reference()`] has returned, such as `.a.b[0]`.
pub(crate) fn path_parts(mut path: &str) -> impl Iterator<Item = Part<'_>> {
    std::iter::from_fn(move || {
        let (part, rest) = first_part(path)?;
        path = rest;
        Some(part)
    })
}

fn first_part(path: &str) -> Option<(Part<'_>, &str)> {
    if let Some(path) = path.strip_prefix('.') {
        let (name, rest) = split_at_segment(path);
        consists_of(name, |c| c.is_ascii_alphanumeric() || c == '_')
            .then_some((Part::Field(name), rest))
    } else {
        let (digits, rest) = path.strip_prefix('[')?.split_once(']')?;
        is_digits(digits).then_some((Part::Element(digits), rest))
    }
}

fn split_at_segment(text: &str) -> (&str, &str) {
    let end = text.bytes().position(|byte| matches!(byte, b'.' | b'['));
    text.split_at(end.unwrap_or(text.len()))
}

/// Whether the text can name a request or a client.
pub(super) fn is_name(text: &str) -> bool {
    consists_of(text, |c| c.is_ascii_alphanumeric() || c == '_' || c == '-')
}

pub(super) fn is_digits(text: &str) -> bool {
    consists_of(text, |c| c.is_ascii_digit())
}

/// Whether the text is not empty and has only allowed characters.
pub(super) fn consists_of(text: &str, is_allowed: impl Fn(char) -> bool) -> bool {
    !text.is_empty() && text.chars().all(is_allowed)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn references_have_a_name_and_a_path() {
        assert_eq!(reference("$j1.memberId"), Some(("j1", ".memberId")));
        assert_eq!(reference("$j1.members[0].memberId"), Some(("j1", ".members[0].memberId")));
        assert_eq!(reference("$j-1[0]"), Some(("j-1", "[0]")));
        for text in ["$j1", "$.a", "$j1.", "$j1[x]", "$j1[0]a", "$$j1.a", "j1.a"] {
            assert_eq!(reference(text), None, "{text}");
        }
    }
}
