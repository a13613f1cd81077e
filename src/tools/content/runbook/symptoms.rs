//! Reads `symptoms.txt`.

use std::collections::BTreeMap;
use std::sync::LazyLock;

use orrery_model::base::collect::Collect;

/// How people describe the problem of one entry.
#[derive(Default)]
pub(super) struct Symptoms {
    /// In their own words, in either language.
    pub lines: Vec<&'static str>,
    /// The error texts that they quote.
    pub errors: Vec<&'static str>,
}

pub(super) fn of(id: &str) -> &'static Symptoms {
    static NONE: LazyLock<Symptoms> = LazyLock::new(Symptoms::default);
    static ALL: LazyLock<BTreeMap<&str, Symptoms>> = LazyLock::new(|| {
        let sections = include_str!("symptoms.txt").split("\n[").skip(1);
        let sections = sections.filter_map(|section| section.split_once("]\n"));
        sections.map(|(id, text)| (id, parse(text))).into_map()
    });
    ALL.get(id).unwrap_or(&NONE)
}

fn parse(text: &'static str) -> Symptoms {
    let mut own = Symptoms::default();
    for line in text.lines().filter(|line| !line.is_empty()) {
        match line.strip_prefix('`').and_then(|rest| rest.strip_suffix('`')) {
            Some(error) => own.errors.push(error),
            None => own.lines.push(line),
        }
    }
    own
}
