//! The pseudonyms of redacted results.

use std::collections::BTreeMap;
use std::sync::Arc;

/// Numbers the names of each kind in order of first use: `group-1`, `group-2`, `topic-1`.
#[derive(Clone, Default)]
pub struct Pseudonyms(BTreeMap<&'static str, BTreeMap<String, Arc<str>>>);

impl Pseudonyms {
    /// The pseudonym of a name of this kind. A new name gets the next number.
    pub fn of(&mut self, kind: &'static str, name: impl Into<String>) -> &Arc<str> {
        let names = self.0.entry(kind).or_default();
        let number = names.len() + 1;
        let pseudonym = || format!("{kind}-{number}").into();
        names.entry(name.into()).or_insert_with(pseudonym)
    }

    /// The pseudonym that a name has in any kind.
    pub fn get(&self, name: &str) -> Option<&Arc<str>> {
        self.0.values().find_map(|names| names.get(name))
    }
}
