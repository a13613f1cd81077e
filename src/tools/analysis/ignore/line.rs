//! A line of an ignore list is one entry, or the options that an answer prints.

/// The entries of a line, without its comment. `None` if a quotation is broken.
pub(super) fn entries(line: &str) -> Option<Vec<String>> {
    let mut marks = line.match_indices('#').filter_map(|(at, _)| line.get(..at));
    let mut rest = marks.find(|text| text.ends_with([' ', '\t'])).unwrap_or(line).trim();
    let mut entries = Vec::new();
    while let Some(value) = rest.strip_prefix("--ignore ") {
        let (entry, after) = value_of(value.trim_start())?;
        entries.push(entry);
        rest = after.trim_start();
    }
    entries.extend((!rest.is_empty()).then(|| rest.to_owned()));
    Some(entries)
}

/// Undoes [`word`](orrery_measure::answer::word). Also returns the text after the value.
fn value_of(text: &str) -> Option<(String, &str)> {
    let Some(quoted) = text.strip_prefix("$'") else {
        let (value, rest) = text.split_at(text.find(" --ignore ").unwrap_or(text.len()));
        return Some((value.trim_end().to_owned(), rest));
    };
    let (value, rest) = quoted.split_once('\'')?;
    let mut parts = value.split("\\x");
    let mut bytes = Vec::from(parts.next()?);
    for part in parts {
        let (digits, plain) = part.split_at_checked(2)?;
        bytes.push(u8::from_str_radix(digits, 16).ok()?);
        bytes.extend(plain.bytes());
    }
    Some((String::from_utf8(bytes).ok()?, rest))
}
