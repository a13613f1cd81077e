//! What a detector finds: a kind, what it is about, how it stands, and typed facts.
//!
//! The facts (`facts.rs`) select its steps (`remedy.rs`) and fill in their commands (`command.rs`).

mod advice;
mod command;
pub(crate) mod facts;
mod finding;
pub(crate) mod preconditions;
mod remedy;
mod standing;
mod stored;
mod subjects;
mod urgency;

use std::cmp::Ordering;

use orrery_input::tables::Location;
use orrery_input::volume::AssignmentFile;
use orrery_measure::answer::{Step, Urgency, then};
use orrery_model::base::json::{JsonError, Path, Pos};
use orrery_model::base::messages::{Arg, Key, Message};
use orrery_model::base::names::first_few;
use orrery_model::kaas::assignment::JsonIndex;
use orrery_model::kaas::offsets::OffsetsFile;
use orrery_model::localize_fields;

use self::facts::Facts;
use crate::ignore::Subject;
use crate::registry::{self, Kind};

pub(crate) use self::facts::Skew;

pub(crate) use self::preconditions::Precondition;

pub use self::finding::Finding;
pub(crate) use self::standing::Detail;
pub use self::standing::Standing;

/// Something that is wrong in a cluster, or may be. One that a single snapshot shows at a place is called a finding.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Problem {
    /// Its row in the registry.
    pub kind: &'static Kind,
    /// Whether it is old or new, and how sure that is.
    pub standing: Standing,

    /// The conclusion of an answer that begins with it, if its kind does not say enough.
    pub(crate) headline: Option<Message>,
    /// Its subjects, if they are not all that its facts name. No entry exempts a problem without any.
    subjects: Option<Vec<Subject>>,
    /// Its steps, if the evidence calls for others than those of its kind.
    pub(crate) repair: Option<Vec<Step>>,
    pub(crate) detail: Detail,
    /// File. In a volume, it is relative to `__cluster`.
    pub file: String,
    /// JSON path of the value concerned.
    pub path: Option<String>,
    /// Line and column, both from 1.
    pub at: Option<Pos>,
    /// The message and its arguments.
    pub message: Message,
    /// The affected groups.
    pub groups: Vec<String>,
    /// The affected offsets partitions. `None` in a volume, as kaas has none.
    pub(crate) partitions: Option<Vec<u32>>,
    /// The affected partitions or replicas, if one finding covers several.
    pub(crate) parts: Box<[Subject]>,
    /// Whether the finding is about the first of `groups`.
    is_about_group: bool,
    /// The facts are boxed because most findings of a large volume name only a group.
    pub(crate) facts: Option<Box<Facts>>,
    /// What must be repaired before the advice is followed.
    pub(crate) preconditions: Box<[Precondition]>,
    /// The start of the object that contains the value at `at`, if the value means little alone.
    parent_at: Option<Pos>,
    /// Whether the names are pseudonyms, which must not appear in a command.
    pub(crate) is_redacted: bool,
}

localize_fields!(Problem: message);

/// A list for a message: the first [`ITEMS_MAX`] items and the total count.
#[derive(Default)]
pub(crate) struct ItemList {
    count: u32,
    shown: Vec<String>,
}

impl ItemList {
    /// Total number of items.
    pub fn count(&self) -> u32 {
        self.count
    }

    /// Adds a group id, quoted so that an empty id or whitespace is visible.
    pub fn add_group(&mut self, id: &str) {
        self.add(|| format!("\"{id}\""));
    }

    fn add(&mut self, item: impl FnOnce() -> String) {
        self.count += 1;
        // One extra item is kept, so that the message can show that the list is cut.
        if self.shown.len() <= ITEMS_MAX {
            self.shown.push(item());
        }
    }
}

impl Problem {
    /// A finding in this file.
    pub(crate) fn new(kind: &'static Kind, file: &str) -> Self {
        let message = kind.texts.map_or_else(|| kind.label(), |[message, _]| message.into());
        Self { file: file.to_owned(), ..Self::of(kind, Standing::Known, message) }
    }

    /// A problem without a place in a file.
    pub fn of(kind: &'static Kind, standing: Standing, message: impl Into<Message>) -> Self {
        Self {
            kind,
            standing,
            headline: None,
            subjects: None,
            repair: None,
            detail: Detail::None,
            file: String::new(),
            path: None,
            at: None,
            message: message.into(),
            groups: Vec::new(),
            partitions: None,
            parts: Box::default(),
            is_about_group: false,
            facts: None,
            preconditions: Box::default(),
            parent_at: None,
            is_redacted: false,
        }
    }

    /// A finding at a line of admin tables.
    pub(crate) fn in_tables(kind: &'static Kind, at: &Location) -> Self {
        Self {
            at: Some(Pos { line: at.line, column: 1 }),
            partitions: Some(Vec::new()),
            ..Self::new(kind, &at.file)
        }
    }

    /// Has the message with this key in place of its kind's, with the same arguments.
    pub(crate) fn worded(self, key: Key) -> Self {
        Self { message: self.message.reworded(key), ..self }
    }

    /// Has this headline, with the arguments that the message has so far.
    pub(crate) fn headed(self, key: Key) -> Self {
        Self { headline: Some(self.message.reworded(key)), ..self }
    }

    /// Has this headline.
    #[must_use]
    pub fn headed_by(self, headline: impl Into<Message>) -> Self {
        Self { headline: Some(headline.into()), ..self }
    }

    /// Adds a sentence to the message.
    pub(crate) fn followed_by(self, rest: Option<Message>) -> Self {
        Self { message: rest.into_iter().fold(self.message, then), ..self }
    }

    /// Makes it a suspicion, as when a damaged snapshot shows it.
    pub(crate) const fn doubt(&mut self) {
        self.standing = Standing::Unknown;
    }

    pub(crate) fn detailed(self, detail: Detail) -> Self {
        Self { detail, ..self }
    }

    /// Has these steps in place of those of its kind.
    #[must_use]
    pub fn repaired_by(self, steps: impl IntoIterator<Item = Step>) -> Self {
        Self { repair: Some(Vec::from_iter(steps)), ..self }
    }

    /// Makes it a cause in a log. How the log ends decides its urgency, and its case its label and its repair.
    #[must_use]
    pub fn in_log(self, urgency: Urgency, words: [Message; 2]) -> Self {
        self.detailed(Detail::Cause { urgency, words: words.into() })
    }

    /// Only its kind, for an answer that must not have its names.
    #[must_use]
    pub fn hidden(&self, message: impl Into<Message>) -> Self {
        Self::of(self.harm(), self.standing, message).headed_by(self.harm().label()).repaired_by([])
    }

    /// Whether one snapshot shows it in a file, which makes it a finding.
    pub(crate) const fn has_file(&self) -> bool {
        !self.file.is_empty()
    }

    /// The file and line. The line is 1 if the finding is about the whole file.
    #[must_use]
    pub fn location(&self) -> Location {
        Location { file: self.file.as_str().into(), line: self.at.map_or(1, |at| at.line) }
    }

    /// The affected offsets partitions.
    pub fn partitions(&self) -> &[u32] {
        self.partitions.as_deref().unwrap_or_default()
    }

    /// The repairs that are among the finding's steps.
    pub(crate) fn preconditions(&self) -> &[Precondition] {
        &self.preconditions
    }

    pub(crate) fn at(mut self, path: &Path, at: Pos) -> Self {
        self.path = Some(path.to_string());
        self.at = Some(at);
        self
    }

    /// Sets the JSON path and looks up its line and column in `json`.
    pub(crate) fn located_in(self, json: &JsonIndex, path: &Path) -> Self {
        match json.position(path) {
            Some(at) => self.at(path, at),
            _ => Self { path: Some(path.to_string()), ..self },
        }
    }

    /// Locates the finding at a field of the object at `parent`.
    pub(crate) fn located_at_field(
        mut self,
        file: &AssignmentFile,
        parent: &Path,
        field: &str,
    ) -> Self {
        self.parent_at = file.json.position(parent);
        self.located_in(&file.json, &parent.member(field))
    }

    /// Takes the location and the reason from a parse error.
    pub(crate) fn with_error(mut self, error: &JsonError) -> Self {
        self.path = Some(error.path.clone());
        let at = Pos { line: error.line, column: error.column };
        self.at = Some(at).filter(|at| at.line > 0);
        self.with("reason", vec![error.message.clone()])
    }

    /// Sets the affected groups and lists them in the `items` and `count` arguments.
    pub(crate) fn with_groups<'a>(mut self, groups: impl IntoIterator<Item = &'a str>) -> Self {
        self.groups = groups.into_iter().map(str::to_owned).collect();
        let mut items = ItemList::default();
        for group in &self.groups {
            items.add_group(group);
        }
        self.with_list(&items)
    }

    /// Adds a value that only the message shows. Steps, commands and gates use [`Facts`].
    pub(crate) fn with(mut self, name: &'static str, value: impl Into<Arg>) -> Self {
        self.message = self.message.with(name, value);
        self
    }

    /// Sets the `reason` argument to the message with this key.
    pub(crate) fn with_reason(self, key: Key) -> Self {
        self.with("reason", vec![Message::new(key)])
    }

    /// Sets the `items` and `count` arguments.
    pub(crate) fn items<T: AsRef<str>>(self, items: &[T]) -> Self {
        let mut named = ItemList::default();
        for item in items {
            named.add(|| item.as_ref().to_owned());
        }
        self.with_list(&named)
    }

    pub(crate) fn with_list(self, items: &ItemList) -> Self {
        self.with("count", items.count).with("items", first_few(&items.shown, ITEMS_MAX))
    }

    /// The stable code.
    #[must_use]
    pub fn code(&self) -> &'static str {
        self.kind.name
    }

    /// Where an excerpt of the file should start. kaas writes all entries on one line, so the text
    /// before this position belongs to another group or broker.
    #[must_use]
    pub fn excerpt_start(&self) -> Option<Pos> {
        self.parent_at.or(self.at)
    }

    /// Returns the corrected file content, if the fix follows from `text` alone.
    #[must_use]
    pub fn repair(&self, text: &str) -> Option<String> {
        let repaired = match self.kind {
            kind if kind == registry::OFFSETS_IN_OLD_SHAPE => format!("{{\"offsets\":{text}}}"),
            // The only repairable parse error is a leading byte order mark.
            kind if kind == registry::OFFSETS_FILE_REFUSED => {
                text.strip_prefix('\u{feff}')?.to_owned()
            }
            _ => return None,
        };
        let file = OffsetsFile::parse(&repaired).ok()?;
        (file.reachable_offsets() > 0).then_some(repaired)
    }

    pub(crate) fn order(&self, other: &Self) -> Ordering {
        self.sort_key().cmp(&other.sort_key())
    }

    fn sort_key(&self) -> (&str, Option<Pos>, &'static str, Option<&str>) {
        (&self.file, self.at, self.code(), self.path.as_deref())
    }
}

/// The value of a broker argument when there is no such broker. Messages select on it.
pub(crate) const NO_BROKER: &str = "nobody";
/// Maximum number of items listed in one message.
const ITEMS_MAX: usize = 20;

#[cfg(test)]
mod tests {
    use crate::volume::report::analyze;
    use orrery_input::volume::{File, FileKind, Volume};

    #[test]
    fn repairs_only_unambiguous_defects() {
        let repairs = |text: &str| {
            let report = analyze(&Volume::read(vec![File {
                path: "__consumer_offsets/g.json".to_owned(),
                kind: FileKind::File,
                text: Some(text.to_owned()),
                problem: None,
                ..File::default()
            }]));
            let repairs = report.findings.iter();
            repairs.filter_map(|finding| finding.repair(text)).collect::<Vec<_>>()
        };
        assert_eq!(repairs(r#"{"t/0":5}"#), [r#"{"offsets":{"t/0":5}}"#]);
        assert_eq!(repairs("\u{feff}{\"offsets\":{\"t/0\":5}}"), [r#"{"offsets":{"t/0":5}}"#]);
        assert_eq!(repairs(r#"{"offsets":{"t/0":5"#), Vec::<String>::new());
        assert_eq!(repairs(r#"{"offsets":{"t/0":-5}}"#), Vec::<String>::new());
    }
}
