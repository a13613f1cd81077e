//! The configuration dumps that Java clients and brokers log.
//!
//! Only the keys of [`Setting`] are read, so no password or JAAS configuration is ever held.

use strum::IntoEnumIterator as _;

use super::template::VALUE_BYTES_MAX;
use crate::settings::{Setting, Settings};

/// Ends the first line of a dump, as in `ConsumerConfig values:`.
pub(crate) const DUMP_HEADER: &str = "Config values:";

/// Text of which every line of interest contains one.
pub(super) fn anchors() -> impl Iterator<Item = String> {
    let keys = Setting::iter().map(Setting::key);
    keys.chain([DUMP_HEADER]).map(String::from)
}

/// Whether a line has the form of a dump's, and not that of a `.properties` file. In an export that
/// is newest first, the header comes last.
pub(crate) fn is_dumped(text: &str, follows_header: bool) -> bool {
    text.split_once(" = ").is_some_and(|(key, _)| follows_header || key.trim_end().contains('\t'))
}

/// Takes the setting on a line of a dump, and says whether it counts as recognized.
pub(super) fn read(settings: &mut Settings, text: &str, line: u64) -> bool {
    let Some((setting, rest)) = dumped(text).filter(|_| is_dumped(text, settings.is_dump)) else {
        return false;
    };
    let mut value = setting.value(rest);
    // A log's layout may put anything after the value, but no operator. Source code is no dump.
    let after = rest.trim_start().get(value.len()..).unwrap_or_default();
    let after = after.trim_start_matches([' ', ',']);
    if setting.is_number() && after.starts_with(['*', '/', '+', '0']) && !after.starts_with("//") {
        value.clear();
    }
    let is_unset = !setting.is_number() && (value.is_empty() || value.contains(['$', '{']));
    if value == "null" || value.len() > VALUE_BYTES_MAX || is_unset {
        return false;
    }
    settings.is_dump = true;
    settings.values.insert(setting, value);
    settings.lines.insert(setting, line);
    setting != Setting::MaxPollRecords
}

/// `key = value` after any prefix.
fn dumped(text: &str) -> Option<(Setting, &str)> {
    let (before, value) =
        text.split_once(" = ").filter(|_| !text.trim_start().starts_with(['#', '!']))?;
    let key = before.rsplit([' ', '\t', '"', ',']).next()?;
    // rsyslog writes a tab as `#011`. A quote ends the JSON string or CSV cell.
    Some((key.trim_start_matches("#011").parse().ok()?, value.split('"').next()?))
}
