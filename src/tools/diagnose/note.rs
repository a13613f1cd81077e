//! Facts about the input itself: what was read, what was not, and what it cannot show.

use orrery_input::log::{GROUPS_MAX, Setting, Timestamp};
use orrery_input::settings::UnresolvedReason;
use orrery_model::base::cast::u64_of;
use orrery_model::base::messages::{Key, Message};

use crate::keys;

/// A number without a name counts lines. A message is a statement of a parser or of `analyze`, and is only quoted.
#[derive(Clone)]
pub(crate) enum Note {
    Totals { files: u64, lines: u64, recognized: u64 },
    NoKnownInput,
    NoOperation,
    EndsInRebalance,
    UnexplainedLines(u64),
    UnknownLines(u64),
    SkippedLines(u64),
    ThinnedLines(u64),
    ForeignLines(u64),
    OtherErrors(u64),
    UnreadFile { file: String, reason: Message },
    NoTimes { file: String },
    AmbiguousZone { file: String },
    NotANumber(Source, Setting),
    Unresolved(Source, Setting, UnresolvedReason),
    Mention { at: Source, error: String },
    SharedExpiry { time: Timestamp, groups: u64 },
    TimelineCut { shown: u64, events: u64 },
    OnlyKaasLogs,
    OnlyBrokerLogs,
    NeedsLog,
    NeedsLongerLog,
    SnapshotTrouble,
    Volume { file: String, verdict: Message },
    UnreadTable { at: Source, reason: Message },

    UncheckedInTables(Message),
}

/// The line that a note is about.
#[derive(Clone)]
pub(crate) struct Source {
    pub file: String,
    pub line: u64,
}

impl Note {
    pub fn message(self) -> Message {
        let counted = |key: Key, count: u64| Message::new(key).with("count", count);
        let limited = |key, count| counted(key, count).with("limit", u64_of(GROUPS_MAX));
        let in_file = |key: Key, file: String| Message::new(key).with("file", file);
        let in_line = |key, at: Source| in_file(key, at.file).with("line", at.line);
        match self {
            Self::Totals { files, lines, recognized } => Message::new(keys::COVERAGE_FILES)
                .with("files", files)
                .with("lines", lines)
                .with("recognized", recognized),
            Self::NoKnownInput => keys::MISSING_INPUT.into(),
            Self::NoOperation => keys::MISSING_OPERATION.into(),
            Self::EndsInRebalance => keys::MISSING_END.into(),
            Self::UnexplainedLines(count) => counted(keys::MISSING_CAUSE, count),
            Self::UnknownLines(count) => counted(keys::MISSING_LINES, count),
            Self::SkippedLines(count) => limited(keys::NOTE_SKIPPED, count),
            Self::ThinnedLines(count) => limited(keys::NOTE_THINNED, count),
            Self::ForeignLines(count) => counted(keys::NOTE_OTHER_LINES, count),
            Self::OtherErrors(count) => counted(keys::ASSUMED_OTHER_ERRORS, count),
            Self::UnreadFile { file, reason } => {
                in_file(keys::MISSING_FILE, file).with("reason", vec![reason])
            }
            Self::NoTimes { file } => in_file(keys::NOTE_NO_TIMES, file),
            Self::AmbiguousZone { file } => in_file(keys::NOTE_ZONE, file),
            Self::NotANumber(at, setting) => {
                in_line(keys::NOTE_NOT_A_NUMBER, at).with("key", setting.key())
            }
            Self::Unresolved(at, setting, doubt) => Message::new(keys::NOTE_UNRESOLVED)
                .with("doubt", <&str>::from(doubt))
                .with("file", at.file)
                .with("line", at.line)
                .with("key", setting.key()),
            Self::Mention { at, error } => in_line(keys::NOTE_MENTION, at).with("error", error),
            Self::SharedExpiry { time, groups } => Message::new(keys::NOTE_SHARED_EXPIRY)
                .with("time", time.to_string())
                .with("count", groups),
            Self::TimelineCut { shown, events } => {
                Message::new(keys::NOTE_TIMELINE).with("limit", shown).with("count", events)
            }
            Self::OnlyKaasLogs => keys::NOTE_KAAS_ONLY.into(),
            Self::OnlyBrokerLogs => keys::NOTE_BROKERS_ONLY.into(),
            Self::NeedsLog => keys::NOTE_FETCH.into(),
            Self::NeedsLongerLog => keys::NOTE_LONGER.into(),
            Self::SnapshotTrouble => keys::MISSING_SNAPSHOT_CAUSE.into(),
            Self::Volume { file, verdict } => {
                in_file(keys::NOTE_VOLUME, file).with("verdict", vec![verdict])
            }
            Self::UnreadTable { at, reason } => {
                in_line(keys::NOTE_TABLE_ERROR, at).with("reason", vec![reason])
            }

            Self::UncheckedInTables(check) => check,
        }
    }
}
