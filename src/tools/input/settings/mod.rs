//! Reads group settings from the files that people keep them in.
//!
//! `text` and `yaml` turn a file into keys with their paths. `keys` finds among them those of
//! [`Setting`], so no password or JAAS configuration is ever held, and `place` says whose each is.
//! `owners` applies precedence, and records an [`UnresolvedReason`] for each value that it cannot resolve.
//! `properties` reads a `.properties` file a second time as Java does, for the values that Kafka refuses.

mod json;
mod keys;
mod owners;
mod place;
mod properties;
mod template;
mod text;
mod tree;
mod values;
mod yaml;

use std::collections::BTreeSet;

use orrery_model::base::cast::u64_of;
use orrery_model::base::collect::Collect;

use self::keys::Mention;

pub use self::properties::{Expected, RefusedValue, refused_values};
pub use self::values::{Setting, Settings, UnresolvedReason};
use crate::paste;

/// A larger text is not read as a settings file.
const BYTES_MAX: usize = 1 << 20;
/// The most keys of [`Setting`] in a file.
const MENTIONS_MAX: usize = 500;

/// The settings in a file.
#[derive(Default)]
pub struct Reading {
    /// One for each consumer or broker.
    pub owners: Vec<Settings>,
    /// The number of keys that were recognized.
    pub count: u64,
    /// Why the file, or a part of it, was not read, and at which line.
    pub problem: Option<(Problem, u64)>,
}

/// Why settings were not read.
#[derive(Clone, Copy, Debug, PartialEq, Eq, strum::IntoStaticStr)]
#[strum(serialize_all = "kebab-case")]
pub enum Problem {
    Syntax,
    Size,
    Depth,
    Aliases,
    Keys,
}

impl Reading {
    pub fn is_recognized(&self) -> bool {
        self.count > 0 || self.problem.is_some()
    }
}

/// What has been found so far.
#[derive(Default)]
struct Found {
    mentions: Vec<Mention>,
    /// The lines that were understood, whatever their key.
    read_lines: BTreeSet<u64>,
    /// The keys above the current one. A list item has its index, after `#`.
    path: Vec<String>,
    /// The number of the current YAML document, over all that the file has or embeds.
    document: u32,
    /// How many strings around the current text were read as files.
    embedded: u32,
    /// The size of all YAML so far, with its aliases expanded.
    weight: usize,
    problem: Option<(Problem, u64)>,
    /// Whether the file is named `.properties`.
    is_properties: bool,
}

/// Reads a settings file or, with `is_log`, the settings that were pasted among the lines of a log.
pub fn read(text: &str, name: &str, is_log: bool) -> Reading {
    let start = text.get(..text.floor_char_boundary(BYTES_MAX));
    let start = start.unwrap_or_default().trim_start_matches('\u{feff}');
    if !keys::may_have_setting(start) {
        return Reading::default();
    }
    let mut found = Found { is_properties: properties::is_properties(name), ..Found::default() };
    let start = paste::unwrapped(start)
        .replace("\r\n", "\n")
        .replace('\r', "\n")
        .replace(['\u{a0}', '\u{2007}', '\u{202f}'], " ");
    if text.len() > BYTES_MAX && !is_log {
        let has_key = start.lines().any(|line| keys::named_in(line).is_some());
        found.problem = has_key.then_some((Problem::Size, 1));
    } else {
        found.read_text(&start, 1, is_log);
    }
    if found.has_stopped() {
        found.mentions.clear();
    }
    let mut owners = owners::resolve(&found.mentions, is_overlay(name)).unwrap_or_else(|| {
        found.refuse(Problem::Keys, 1);
        Vec::new()
    });
    if !is_log && (!owners.is_empty() || is_source_code(name)) {
        // In source code, the value of an assignment may hold further settings.
        if is_source_code(name) {
            found.read_lines = found.mentions.iter().map(|own| own.line).into_set();
        }
        let lines = (1..).zip(start.lines());
        let unread = lines
            .filter(|(number, line)| !found.read_lines.contains(number) && !text::is_comment(line));
        owners::add_unread(
            &mut owners,
            unread.filter_map(|(number, line)| Some((keys::named_in(line)?, number))),
        );
    }
    let keys = owners.iter().flat_map(|owner| &owner.lines);
    Reading {
        count: u64_of(keys.into_set().len()),
        owners,
        // Any log can have lines that resemble YAML.
        problem: found.problem.filter(|_| !is_log),
    }
}

/// Whether the text has the form of a settings file, so that none of it may be printed.
pub(crate) fn is_settings<'a>(lines: impl IntoIterator<Item = &'a str>) -> bool {
    let (mut pairs, mut others) = (0_usize, 0_usize);
    for line in lines.into_iter().filter(|line| !line.trim().is_empty() && !text::is_comment(line))
    {
        match text::key_of_pair(line) {
            Some(key) if keys::is_configuration(key) => return true,
            Some(_) => pairs += 1,
            None => others += 1,
        }
    }
    pairs > others.max(1)
}

fn is_source_code(path: &str) -> bool {
    let endings = ["py", "java", "kt", "scala", "js", "mjs", "ts", "go", "cs", "rb", "rs"];
    path.rsplit_once('.').is_some_and(|(_, ending)| endings.contains(&ending))
}

/// Whether a file, such as `application-prod.yml` or `values.eu.yaml`, overrides another.
fn is_overlay(path: &str) -> bool {
    let name = path.rsplit(['/', '\\']).next().unwrap_or(path);
    let stem = name.rsplit_once('.').map_or(name, |(stem, _)| stem);
    let bases =
        ["application-", "values-", "values.", "docker-compose.override", "compose.override"];
    bases.iter().any(|base| stem.starts_with(base))
}

impl Found {
    /// Notes a key below the current path. `value` is `None` if it comes from elsewhere.
    fn add(&mut self, key: &str, value: Option<&str>, line: u64, last_wins: bool) {
        self.read_lines.insert(line);
        if self.mentions.len() >= MENTIONS_MAX {
            return self.refuse(Problem::Keys, line);
        }
        // Properties that were pasted, or embedded in YAML, have Java's escapes too.
        let has_escapes = self.is_properties || last_wins && key.contains('.');
        let plain = value.filter(|_| has_escapes).and_then(properties::unescaped);
        let mention = Mention::parse(&self.path, key, plain.as_deref().or(value));
        self.mentions.extend(mention.map(|mention| Mention {
            line,
            document: self.document,
            last_wins,
            ..mention
        }));
    }

    /// A limit outranks a syntax error, after which the rest is still read.
    fn refuse(&mut self, problem: Problem, line: u64) {
        if !self.has_stopped() && (self.problem.is_none() || problem != Problem::Syntax) {
            self.problem = Some((problem, line));
        }
    }

    fn has_stopped(&self) -> bool {
        self.problem.is_some_and(|(problem, _)| problem != Problem::Syntax)
    }
}
