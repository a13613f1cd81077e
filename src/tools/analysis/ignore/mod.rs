//! The exemptions of `--ignore`, which the page keeps as its accepted findings.
//!
//! An entry such as `group=mailer-*,code=empty-group-lag` exempts each [`Subject`] that has all of
//! its names. A list has an entry per line, and `#` starts a comment.

mod inputs;
mod line;
mod pattern;
mod subject;

use std::collections::{BTreeMap, BTreeSet};

use orrery_measure::answer::{Answer, System, shell_word};
use orrery_model::base::collect::{Collect, grouped};
use orrery_model::base::json::quoted;
use orrery_model::base::messages::Message;
use orrery_model::base::names::{first_few, shown};
use serde::Serialize;
use strum::VariantNames;

use self::pattern::Pattern;
use crate::remedy::Remedy;
use crate::wording::listed;
use crate::{keys, registry};

pub use self::subject::{Field, Subject, entries};

/// An answer prints at most this many entries. If there are more, those for lost offsets are joined by topic.
const PRINTED_MAX: usize = 20;

/// A list of entries, with what each of them has exempted.
///
/// The methods `covers*` only ask. The methods `exempt*` are for the code that leaves something out, and record it.
#[derive(Clone, Debug, Default)]
pub struct Ignore {
    entries: Vec<Entry>,
    /// The indexes of the entries that name one group, which most of a long list do.
    by_group: BTreeMap<String, Vec<usize>>,
    others: Vec<usize>,
    is_shared: bool,
}

#[derive(Clone, Debug)]
struct Entry {
    text: String,
    patterns: Vec<(Field, Pattern)>,
    exempted: BTreeSet<String>,
    /// Unless this is empty, the entry matches only these subjects. See [`Ignore::confine_to`].
    confined: BTreeSet<Subject>,
}

/// What one entry has exempted.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct Ignored {
    pub entry: String,
    /// The exempted subjects, each written as the entry that matches it exactly.
    pub matches: Vec<String>,
}

impl Entry {
    fn parse(text: &str) -> Option<Self> {
        let (mut patterns, mut rest) = (Vec::new(), Some(text));
        while let Some(part) = rest {
            let (field, value) = part.split_once(['=', ':'])?;
            let (field, pattern): (Field, _) = (field.trim().parse().ok()?, Pattern::parse(value)?);
            // Reject a repeated field. All patterns must match, so `group=a,group=b` would exempt neither group.
            if patterns.iter().any(|(named, _)| *named == field) {
                return None;
            }
            patterns.push((field, pattern.0));
            rest = pattern.1;
        }
        Some(Self {
            text: text.to_owned(),
            patterns,
            exempted: BTreeSet::new(),
            confined: BTreeSet::new(),
        })
    }

    fn matches(&self, subject: &Subject) -> bool {
        let mut patterns = self.patterns.iter();
        let has_names = patterns.all(|(field, pattern)| match field {
            Field::Partition => (subject.partition_number())
                .is_some_and(|number| pattern.matches(&number.to_string())),
            _ => subject.all(*field).any(|name| pattern.matches(name)),
        });
        has_names && (self.confined.is_empty() || self.confined.contains(subject))
    }

    fn has(&self, wanted: Field) -> bool {
        self.patterns.iter().any(|(field, _)| *field == wanted)
    }

    /// Whether the entry has a code, further names, no wildcard and no partition. Answers print such entries for a
    /// problem that affects several partitions.
    fn stands_for_state(&self) -> bool {
        let is_exact = self.patterns.iter().all(|(_, pattern)| pattern.literal().is_some());
        is_exact && self.has(Field::Code) && self.patterns.len() > 1 && !self.has(Field::Partition)
    }
}

impl Ignore {
    /// Parses texts that each hold one entry or a list of entries.
    ///
    /// # Errors
    /// A line is not a valid entry.
    pub fn parse(texts: impl IntoIterator<Item = impl AsRef<str>>) -> Result<Self, Message> {
        let mut all = Self::default();
        for text in texts {
            let text = text
                .as_ref()
                .trim_start_matches('\u{feff}')
                .replace("\r\n", "\n")
                .replace('\r', "\n");
            for (number, line) in (1_u32..).zip(text.lines().map(str::trim)) {
                if line.is_empty() || line.starts_with('#') {
                    continue;
                }
                let invalid = || {
                    Message::new(keys::IGNORE_INVALID)
                        .with("line", if text.contains('\n') { number } else { 0 })
                        .with("value", quoted(line))
                        .with("known", Field::VARIANTS.join(", "))
                };
                for entry in line::entries(line).ok_or_else(invalid)? {
                    all.push(Entry::parse(&entry).ok_or_else(invalid)?);
                }
            }
        }
        Ok(all)
    }

    /// Marks the list as one for several clusters, in which an entry that matches nothing is no mistake.
    #[must_use]
    pub const fn shared(mut self) -> Self {
        self.is_shared = true;
        self
    }

    fn push(&mut self, entry: Entry) {
        let group = entry.patterns.iter().find(|(field, _)| *field == Field::Group);
        let indexes = match group.and_then(|(_, pattern)| pattern.literal()) {
            Some(id) => self.by_group.entry(id.clone()).or_default(),
            None => &mut self.others,
        };
        indexes.push(self.entries.len());
        self.entries.push(entry);
    }

    /// An entry that accepts partitions which were already failing before a step accepts no further ones.
    pub(crate) fn confine_to(&mut self, failing: &[Subject]) {
        for entry in self.entries.iter_mut().filter(|entry| entry.stands_for_state()) {
            let own = failing.iter().filter(|subject| entry.matches(subject));
            entry.confined = own.cloned().into_set();
        }
    }

    /// The entries as they were written.
    #[must_use]
    pub fn texts(&self) -> Vec<String> {
        self.entries.iter().map(|entry| entry.text.clone()).collect()
    }

    /// Whether an entry matches.
    pub(crate) fn covers(&self, subject: &Subject) -> bool {
        self.matching(subject).next().is_some()
    }

    /// Whether there are subjects, and an entry matches each.
    #[must_use]
    pub fn covers_all(&self, subjects: &[Subject]) -> bool {
        !subjects.is_empty() && subjects.iter().all(|subject| self.covers(subject))
    }

    /// The indexes of the entries that match.
    fn matching(&self, subject: &Subject) -> impl Iterator<Item = usize> {
        let of_group = subject.get(Field::Group).and_then(|id| self.by_group.get(id));
        let indexes = of_group.into_iter().flatten().chain(&self.others);
        let matches =
            |index: &usize| self.entries.get(*index).is_some_and(|entry| entry.matches(subject));
        indexes.copied().filter(matches)
    }

    /// Refuses entries for a redacted result.
    ///
    /// # Errors
    /// The names are to be hidden, which the entries and their matches would show.
    pub fn unless_redacted(self, is_redacted: bool) -> Result<Self, Message> {
        if is_redacted && !self.is_empty() {
            return Err(keys::IGNORE_REDACTED.into());
        }
        Ok(self)
    }

    #[must_use]
    pub const fn is_empty(&self) -> bool {
        self.entries.is_empty()
    }

    /// Records the subject with each entry that matches it. Returns whether there is one.
    pub(crate) fn exempt(&mut self, subject: &Subject) -> bool {
        let indexes = Vec::from_iter(self.matching(subject));
        for index in &indexes {
            if let Some(entry) = self.entries.get_mut(*index) {
                entry.exempted.insert(match entry.has(Field::Partition) {
                    true => subject.clone().naming_partition().entry(),
                    false => subject.entry(),
                });
            }
        }
        !indexes.is_empty()
    }

    /// Like [`Self::exempt`], for a finding that needs all of its subjects to be exempt.
    pub(crate) fn exempt_all(&mut self, subjects: &[Subject]) -> bool {
        self.covers_all(subjects) && subjects.iter().all(|subject| self.exempt(subject))
    }

    pub(crate) fn has_exempted(&self) -> bool {
        (self.entries.iter()).any(|entry| !entry.exempted.is_empty())
    }

    /// Adds what a clone of this list has exempted.
    pub(crate) fn merge(&mut self, clone: &Self) {
        for (entry, other) in self.entries.iter_mut().zip(&clone.entries) {
            entry.exempted.extend(other.exempted.iter().cloned());
        }
    }

    /// What each entry has exempted so far.
    #[must_use]
    pub fn ignored(&self) -> Vec<Ignored> {
        let ignored = |entry: &Entry| Ignored {
            entry: entry.text.clone(),
            matches: entry.exempted.iter().cloned().collect(),
        };
        self.entries.iter().map(ignored).collect()
    }

    /// Adds what was ignored, and the entries that matched nothing. Of a shared list, the commands get only the entries
    /// that have matched, because the others are about other clusters.
    #[must_use]
    pub fn noted(&self, mut answer: Answer) -> Answer {
        answer.limits.extend(self.limits());
        if self.is_shared {
            let used = self.entries.iter().filter(|entry| !entry.exempted.is_empty());
            answer.target.ignore = used.map(|entry| entry.text.clone()).collect();
        }
        answer
    }

    fn limits(&self) -> Vec<Message> {
        let ignored = self.ignored();
        let matches = ignored.iter().flat_map(|ignored| &ignored.matches).into_set();
        // A group's topic is not listed beside its exempt problem.
        let is_start = |entry: &str| {
            let start = format!("{entry},");
            let mut later = matches.range::<&String, _>(&start..);
            later.next().is_some_and(|next| next.starts_with(&start))
        };
        let shown = Vec::from_iter(
            matches.iter().filter(|entry| !is_start(entry)).map(|entry| word(entry)),
        );
        let unused =
            (self.entries.iter()).filter(|entry| !self.is_shared && entry.exempted.is_empty());
        let limits = [
            Message::new(keys::IGNORE_LISTED).naming("items", listed(shown)),
            Message::new(keys::IGNORE_UNUSED)
                .naming("items", listed(unused.map(|entry| word(&entry.text)))),
        ];
        limits.into_iter().flatten().collect()
    }
}

/// Adds entries for the subjects to the list, or removes their entries if all subjects are already exempt. On removal,
/// a broader entry that matches one of the subjects is commented out.
#[must_use]
pub fn toggled(list: &str, subjects: &[Subject]) -> String {
    let (exact, lines) = (entries(subjects), list.lines());
    let reopened = |line: &str| match Entry::parse(line.trim()) {
        Some(entry) if exact.contains(&entry.text) => None,
        Some(entry) if subjects.iter().any(|subject| entry.matches(subject)) => {
            Some(format!("# {line}"))
        }
        _ => Some(line.to_owned()),
    };
    let is_exempt = Ignore::parse([list]).is_ok_and(|ignore| ignore.covers_all(subjects));
    let lines: Vec<_> = if is_exempt {
        lines.filter_map(reopened).collect()
    } else {
        lines.map(str::to_owned).chain(exact.clone()).collect()
    };
    lines.into_iter().map(|line| line + "\n").collect()
}

/// Names the partitions, unless they are too many to print. Entries that are kept for a whole rollout then accept
/// no other partition, even after these have recovered.
pub(crate) fn by_partition(subjects: Vec<Subject>) -> Option<Vec<Subject>> {
    (subjects.len() <= PRINTED_MAX)
        .then(|| subjects.into_iter().map(Subject::naming_partition).collect())
}

/// The options that accept these subjects, and the number of entries that are left out. `None` without a subject.
fn options_for(subjects: &[Subject], count_max: usize) -> Option<(String, usize)> {
    let mut all = entries(subjects);
    if all.len() > PRINTED_MAX {
        let widened = subjects.iter().map(|subject| match subject.get(Field::Code) {
            Some(code) if code == registry::OFFSET_LOST.name => {
                subject.clone().without(Field::Group)
            }
            _ => subject.clone(),
        });
        all = entries(&Vec::from_iter(widened));
    }
    let options = all.iter().take(count_max);
    let options = Vec::from_iter(options.map(|entry| format!("--ignore {}", word(entry))));
    let more = all.len() - options.len();
    (!all.is_empty()).then(|| (options.join(" "), more))
}

/// The options that would accept these subjects.
pub(crate) fn acceptance(
    subjects: &[Subject],
    is_alternative: bool,
    is_detail: bool,
) -> Option<Remedy<'static>> {
    let (options, more) = options_for(subjects, PRINTED_MAX)?;
    Some(Remedy::Accept {
        options,
        more,
        risks_offsets: subjects.iter().any(Subject::is_at_risk),
        is_alternative,
        is_detail,
    })
}

/// A list of problems names at most this many subjects for each code.
pub(crate) const NAMES_SHOWN: usize = 3;

/// Each code with the first few names of its subjects.
pub(crate) fn by_code<'s>(subjects: impl Iterator<Item = (&'s str, &'s [Subject])>) -> Vec<String> {
    let described = grouped(subjects).into_iter().map(|(code, subjects)| {
        let names = subjects.into_iter().flatten().filter_map(Subject::name).into_set();
        match first_few(names.into_iter().map(shown), NAMES_SHOWN) {
            names if names.is_empty() => code.to_owned(),
            names => format!("{code} ({names})"),
        }
    });
    described.collect()
}

/// The way on after a guarded step that has run, if its problems are known.
pub(crate) fn check_accepting(system: System, subjects: &[Subject]) -> Option<Remedy<'static>> {
    let (options, _) = options_for(subjects, usize::MAX)?;
    let codes = subjects
        .iter()
        .filter_map(|subject| Some((subject.get(Field::Code)?, std::slice::from_ref(subject))));
    Some(Remedy::CheckAccepting { system, options, problems: by_code(codes).join("; ") })
}

fn word(entry: &str) -> String {
    let is_plain = |ch: char| ch.is_alphanumeric() || "-_./=,:@".contains(ch);
    if entry.chars().all(is_plain) {
        return entry.to_owned();
    }
    shell_word("", entry)
}
