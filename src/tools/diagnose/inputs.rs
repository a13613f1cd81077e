//! Accepts files of any kind in chunks.

use std::collections::BTreeMap;
use std::io::Read;

use orrery_input::archive::Bundle;
use orrery_input::copy::{Extras, is_manifest};
use orrery_input::detect::{Format, is_log};
use orrery_input::log::{
    Decoder, Ending, LINE_BYTES_MAX, Scanner, Store, archive_limit, undecoded_line,
};
use orrery_input::policy::{Limits, ROOT_DIR, is_partition_file, may_open};
use orrery_input::settings::{self, RefusedValue, Settings};
use orrery_input::tables::NamedText;
use orrery_input::volume::{FileView, Volume};
use orrery_input::{self as input, InputError, Opened, Text, tables};
use orrery_model::base::cast::{u32_of, u64_of};
use orrery_model::base::messages::{Locale, Message};
use orrery_model::kaas::file_names::is_secret;
use orrery_model::protocol::version::Version;

use super::snapshots::VolumeState;
use super::{FileKind, FileSummary, Investigation, Options, Report, assemble, keys};

/// A table or an `assignment.json` is parsed whole, up to this size.
const DOCUMENT_BYTES_MAX: usize = 16 << 20;
/// This much of a larger document is kept. It tells a table from a log, and exceeds any settings file.
const DOCUMENT_START_BYTES: usize = (1 << 20) + 1;

/// The files of one incident.
#[derive(Clone, Default)]
pub struct Inputs {
    /// The release of kaas that the user has named, for the volumes that follow.
    pub given_version: Option<Version>,
    pub(super) store: Store,
    pub(super) files: Vec<FileSummary>,
    pub(super) volumes: Vec<VolumeState>,
    /// The files with admin tables, each labelled with its index.
    pub(super) tables: Vec<NamedText<'static>>,
    /// The framework of each file that keeps offsets outside Kafka.
    pub(super) offset_keepers: BTreeMap<u32, &'static str>,
    /// The values that Java refuses, each with the index of its file.
    pub(super) refused_values: Vec<(u32, RefusedValue)>,
    /// The time of the last line of each log.
    pub(crate) last_times: BTreeMap<u32, i64>,
    /// The number of lines in logs in which another part of the program logs trouble.
    pub(super) foreign_lines: u64,
    /// The last file with a line that the report may quote although no pattern knows it.
    last_quoted: Option<u32>,
    current: Current,
}

/// The file between `begin` and `end`. A clone has only the files that have ended.
#[derive(Default)]
struct Current(Option<Box<OpenFile>>);

impl Clone for Current {
    fn clone(&self) -> Self {
        Self(None)
    }
}

struct OpenFile {
    name: String,
    decoder: Decoder,
    content: Content,
}

struct Content {
    scanner: Scanner,
    /// The whole text, or only its start if it is too large.
    document: Vec<u8>,
    is_too_large: bool,
    is_manifest: bool,
}

impl Content {
    fn push(&mut self, text: &[u8], store: &mut Store) {
        if !self.is_manifest {
            self.scanner.push(text, store);
        }
        if self.is_too_large {
            return;
        }
        let room = DOCUMENT_BYTES_MAX - self.document.len();
        self.document.extend_from_slice(text.get(..room).unwrap_or(text));
        if text.len() > room {
            self.is_too_large = true;
            self.document.truncate(DOCUMENT_START_BYTES);
            self.document.shrink_to_fit();
        }
    }
}

impl Inputs {
    /// Starts a file. Its format is detected from its content. A credentials file is not read.
    pub fn begin(&mut self, name: &str) {
        self.end();
        if is_secret(name) {
            return self.list_unread(name, Message::new(keys::FILE_SECRET));
        }
        self.current.0 = Some(Box::new(OpenFile {
            name: name.to_owned(),
            decoder: Decoder::default(),
            content: Content {
                scanner: Scanner::new(self.next_index()),
                document: Vec::new(),
                is_too_large: false,
                is_manifest: is_manifest(name),
            },
        }));
    }

    /// Adds the next bytes of the file.
    pub fn push(&mut self, bytes: &[u8]) {
        if let Some(OpenFile { decoder, content, .. }) = self.current.0.as_deref_mut() {
            decoder.push(bytes, &mut |text| content.push(text, &mut self.store));
        }
    }

    /// Whether more bytes of the file would be read. A caller can skip the rest of a binary file.
    #[must_use]
    pub fn wants_more(&self) -> bool {
        self.current.0.as_ref().is_some_and(|file| !file.decoder.has_ended())
    }

    /// Ends the file.
    pub fn end(&mut self) {
        self.end_within(0);
    }

    /// Adds a whole file.
    pub fn add(&mut self, name: &str, bytes: &[u8]) {
        self.begin(name);
        self.push(bytes);
        self.end();
    }

    /// Adds a volume that is already decoded.
    pub fn add_volume(&mut self, name: &str, volume: &Volume) {
        self.add_copy(name, volume, &Extras::default());
    }

    /// Like [`Self::add_volume`], with what its manifest says.
    pub fn add_copy(&mut self, name: &str, volume: &Volume, extras: &Extras) {
        self.end();
        let given = self.given_version.map(|version| volume.in_version(extras, version));
        let (volume, extras) =
            given.as_ref().map_or((volume, extras), |(volume, extras)| (volume, extras));
        self.volumes.push(VolumeState::of(self.next_index(), volume, extras));
        self.list(name, FileKind::Volume, None);
    }

    /// Diagnoses the files that have ended.
    #[must_use]
    pub fn report(&self, options: Options) -> Report {
        self.investigate(options).report(|_, found| found.diagnosis)
    }

    /// The facts that the files that have ended show.
    #[must_use]
    pub fn investigate(&self, options: Options) -> Investigation {
        assemble::investigate(self, options, false)
    }

    /// Also follows the consumers over time, for a figure. Nothing is redacted.
    #[must_use]
    pub fn investigate_for_figures(&self) -> Investigation {
        assemble::investigate(self, Options::default(), true)
    }

    /// The number of files that have ended. They come first in a report that has further ones.
    #[must_use]
    pub fn file_count(&self) -> usize {
        self.files.len()
    }

    fn next_index(&self) -> u32 {
        u32_of(self.files.len())
    }

    fn list(&mut self, name: &str, kind: FileKind, problem: Option<Message>) {
        self.files.push(FileSummary {
            name: name.to_owned(),
            kind,
            lines: 0,
            recognized: 0,
            other_errors: 0,
            unknown: 0,
            problem,
        });
    }

    fn list_unread(&mut self, name: &str, problem: Message) {
        self.list(name, FileKind::Unknown, Some(problem));
    }

    /// Ends a file that is inside `depth` archives.
    fn end_within(&mut self, depth: u32) {
        let Some(file) = self.current.0.take() else {
            return;
        };
        let OpenFile { name, decoder, mut content } = *file;
        match decoder.finish(&mut |text| content.push(text, &mut self.store)) {
            Ending::Text(_) if content.is_manifest => self.end_manifest(&name, &content.document),
            Ending::Text(problem) => self.end_text(name, content, problem),
            Ending::Mixed(line) => {
                content.scanner.note_undecoded(line);
                self.end_text(name, content, None);
            }
            Ending::Binary if is_never_a_log(&name) => self.list(&name, FileKind::Unknown, None),
            Ending::Binary => self.list_unread(&name, Message::new(keys::FILE_BINARY)),
            Ending::Archive(bundle, bytes) if depth < 2 => {
                self.add_archive(&name, bundle, &bytes, depth)
            }
            Ending::Archive(..) => self.list_unread(&name, archive_limit()),
            Ending::Unread(problem) => self.list_unread(&name, problem),
        }
    }

    /// That of a volume is read with the volume.
    fn end_manifest(&mut self, name: &str, bytes: &[u8]) {
        let text = String::from_utf8_lossy(bytes).into_owned();
        if tables::belongs_to_tables(name, &text, true) {
            self.add_table(name, text);
            self.list(name, FileKind::Table, None);
        }
    }

    fn add_table(&mut self, name: &str, text: String) {
        let label = self.next_index().to_string();
        self.tables.push(NamedText { label, ..NamedText::new(name, text) });
    }

    fn end_text(&mut self, name: String, content: Content, mut problem: Option<Message>) {
        let mut counts = content.scanner.finish(&mut self.store);
        let document = String::from_utf8_lossy(&content.document);
        let reading = settings::read(&document, &name, counts.events > 0);
        let refused = settings::refused_values(&document, &name);
        let file = self.next_index();
        let settings = counts.settings + reading.count.max(u64_of(refused.len()));
        self.refused_values.extend(refused.into_iter().map(|value| (file, value)));
        self.offset_keepers.extend(counts.offset_keeper.map(|name| (file, name)));
        self.last_times.extend(counts.last_time.map(|time| (file, time.ms)));
        if counts.unknown + counts.occasional + counts.foreign > 0 {
            self.last_quoted = Some(file);
        }
        for owner in reading.owners {
            if !counts.rejects_settings(&owner) {
                self.store.add_settings(Settings { file, ..owner });
            }
        }
        problem = problem.or(counts.first_undecoded_line.map(undecoded_line));
        problem = problem.or(reading.problem.map(|(problem, line)| {
            Message::new(keys::FILE_SETTINGS)
                .with("problem", <&str>::from(problem))
                .with("line", line)
        }));
        let recognized = counts.events + settings;
        // The start of a log is not unwrapped a second time.
        let text = match counts.events {
            0 => Text::repaired(document.into_owned()),
            _ => Text { text: document.into_owned(), repairs: Vec::new() },
        };
        let has_manifest = || self.tables.iter().any(|file| is_manifest(&file.path));
        let is_part = tables::is_part(&name)
            && (text.text.is_empty() || tables::is_group_list(&name, &text.text) || has_manifest());
        let is_table = is_part || tables::is_table(&text.text);
        let is_assignment = !is_table && recognized == 0 && text.format() == Format::Assignment;
        // A document is refused for any invalid byte, unless that is in a log which was pasted with it.
        let invalid_line = counts.first_invalid_line.and_then(|_| {
            let is_lost = |line: &str| line.contains(char::REPLACEMENT_CHARACTER) && !is_log(line);
            Some(u64_of(text.text.lines().position(is_lost)?) + 1)
        });
        let lost_line = counts.first_undecoded_line.or(invalid_line);
        if content.is_too_large && (is_table || is_assignment) {
            let limit = u64_of(DOCUMENT_BYTES_MAX >> 20);
            problem.get_or_insert(Message::new(keys::FILE_DOCUMENT_LIMIT).with("limit", limit));
        } else if let Some(line) = lost_line.filter(|_| is_table || is_assignment) {
            problem.get_or_insert(undecoded_line(line));
        } else if is_table {
            self.add_table(&name, text.text);
        } else if is_assignment {
            return self.add_opened(&name, Ok(Opened::Text(text)));
        } else if recognized == 0 && counts.other_errors > 0 {
            problem.get_or_insert(Message::new(keys::FILE_UNKNOWN_ERRORS));
        }
        let kind = match (counts.events, settings) {
            _ if is_table && !content.is_too_large => FileKind::Table,
            (1.., _) => FileKind::Log,
            (0, 1..) => FileKind::Settings,
            (0, 0) if reading.problem.is_some() => FileKind::Settings,
            (0, 0) if counts.occasional > 0 => FileKind::Log,
            (0, 0) => FileKind::Unknown,
        };
        if kind.may_be_quoted() {
            self.foreign_lines += counts.foreign;
        }
        let long_line = counts.first_long_line.map(|line| {
            Message::new(keys::FILE_LONG_LINE)
                .with("line", line)
                .with("limit", u64_of(LINE_BYTES_MAX))
        });
        self.files.push(FileSummary {
            name,
            kind,
            lines: counts.lines,
            recognized,
            other_errors: counts.other_errors,
            unknown: counts.unknown,
            problem: problem.or(long_line),
        });
    }

    fn add_opened(&mut self, name: &str, opened: Result<Opened, InputError>) {
        match opened.and_then(|opened| opened.into_files(name, Locale::English)) {
            Ok(files) => {
                let (volume, extras) = Volume::read_copy(files, Locale::English);
                self.add_copy(name, &volume, &extras);
            }
            Err(_) => self.list_unread(name, Message::new(keys::FILE_BAD_VOLUME)),
        }
    }

    /// Reads the logs in an archive, and the volume if it has one.
    fn add_archive(&mut self, name: &str, bundle: Bundle, bytes: &[u8], depth: u32) {
        let mut has_volume = false;
        let mut allowance = Limits::DEFAULT.unpacked_bytes;
        let visited = bundle.visit(bytes, &mut |path, content| {
            let is_state = may_open(path) && !is_manifest(path);
            has_volume |= is_state;
            if is_state || is_secret(path) || path.split('/').any(|part| part == ROOT_DIR) {
                return Some(());
            }
            self.begin(format!("{name}/{path}").trim_end_matches('/'));
            let copied = self.copy(content, &mut allowance);
            self.end_within(depth + 1);
            // A volume's archive holds many files of topics.
            let is_quoted = self.last_quoted.is_some_and(|file| file + 1 == self.next_index());
            self.files.pop_if(|file| {
                file.kind == FileKind::Unknown && file.problem.is_none() && !is_quoted
            });
            copied
        });
        let damage =
            (visited.is_none()).then(|| bundle.refusal(bytes).unwrap_or(keys::FILE_DAMAGED.into()));
        if has_volume {
            self.add_opened(name, input::open(bytes, name));
            // The volume can be whole although a log beside it is not.
            if let Some(volume) = self.files.last_mut() {
                volume.problem = volume.problem.take().or(damage);
            }
        } else if let Some(damage) = damage {
            self.list_unread(name, damage);
        }
    }

    fn copy(&mut self, content: &mut dyn Read, allowance: &mut u64) -> Option<()> {
        let mut buffer = vec![0; 1 << 16];
        while self.wants_more() {
            let count @ 1.. = content.read(&mut buffer).ok()? else {
                break;
            };
            *allowance = allowance.checked_sub(u64_of(count))?;
            self.push(buffer.get(..count)?);
        }
        Some(())
    }
}

/// Whether a binary file is one that a copied directory has anyway. Any other may be a packed log.
fn is_never_a_log(path: &str) -> bool {
    let file = FileView { path, ..FileView::default() };
    let is_broker_state = path.ends_with(".snapshot") || path.ends_with(".checkpoint");
    is_partition_file(path) || is_broker_state || file.is_desktop_metadata()
}
