//! Turns the text of one record into an event.

use std::ops::Range;

use super::fault::setting_in;
use super::level::{ends_program, reports_error, reports_skip};
use super::pattern::{Fallback, Position, WriterCheck};
use super::relevance::{is_brokers_own, is_fatal_rejoin, is_normal, is_quotation, is_relevant};
use super::search::Candidates;
use super::template::Captures;
use super::trace::{Traces, starts_exception, starts_trace};
use super::vocabulary::quoted_kind;
use super::wrapped::begins_record;
use super::writers::{
    has_no_message, is_of_broker, is_of_kafka, mentions_consuming, mentions_kafka, without_threads,
};
use super::{
    Author, ClientLibrary, Event, Fault, Field, Kind, Level, Pattern, Program, Signal, Timestamp,
    assignment, layout, metadata,
};

/// A known message in a text.
pub(super) struct Found<'a> {
    pub pattern: &'static Pattern,
    pub captures: Captures<'a>,
    pub range: Range<usize>,
}

impl From<Fallback> for Found<'_> {
    fn from(fallback: Fallback) -> Self {
        Self { pattern: fallback.pattern(), captures: Vec::new(), range: 0..0 }
    }
}

/// The text of a record, or of one of its lines.
#[derive(Clone, Copy)]
pub(super) struct Source<'a> {
    pub text: &'a str,
    pub line: u64,
    /// The first line of the record, if this is a later one.
    pub head: Option<&'a str>,
}

/// A text with what it shows of its writer.
#[derive(Clone, Copy)]
struct Record<'a> {
    source: Source<'a>,
    level: Option<Level>,
    /// The library that any part of the line shows, also the name of its thread.
    shown: Option<ClientLibrary>,
    /// The library that wrote it.
    client: Option<ClientLibrary>,
    /// Its class, if it is normal and has no message for the rules.
    quiet: Option<Signal>,
}

#[derive(Default)]
pub(super) struct Reader {
    pub file: u32,
    /// The candidates of the text that is read next.
    pub candidates: Candidates,
    /// The errors that have nothing to do with Kafka's clients.
    pub other_errors: u64,
    /// Whether the store would drop the excerpt of an expendable event, or of a broker's routine.
    pub skips_excerpts: bool,
    events: u64,
    traces: Traces,
    /// Whether an earlier line of the current record says that a record or its consumer has failed.
    has_failed: bool,
}

impl Reader {
    /// The first pattern that matches, unless the line is normal and is not kept.
    pub fn find<'a>(&self, text: &'a str) -> Option<Found<'a>> {
        let mut all = self.matches(text, |_| true);
        let first = all.next()?;
        match first.pattern.signal.is_quiet() {
            // A normal message may still quote a fault.
            true => all.find(|found| found.pattern.position == Position::Anywhere),
            false => Some(first),
        }
    }

    /// The matches whose pattern fits the line's writer and level.
    fn matches<'a>(
        &self,
        text: &'a str,
        wants: fn(&Pattern) -> bool,
    ) -> impl Iterator<Item = Found<'a>> {
        self.candidates.matches(text, wants).filter(move |Found { pattern, .. }| {
            let is_above = || self.candidates.level(text) > Some(pattern.level);
            self.is_by_writer_of(pattern, text) && !(pattern.signal.is_quiet() && is_above())
        })
    }

    fn is_by_writer_of(&self, pattern: &Pattern, text: &str) -> bool {
        if pattern.writer == WriterCheck::None {
            return true;
        }
        match self.candidates.clients(text).1 {
            // A broker's loggers resemble those of the Java and Python clients.
            Some(_) if pattern.program == Program::Kafka => true,
            client @ Some(_) => layout::writer(Program::Any, client) == pattern.program,
            None => {
                pattern.writer == WriterCheck::NotAnother
                    || self.candidates.writers().next().is_some()
            }
        }
    }

    /// The class of a line that shows nothing else, if it is normal at this level.
    pub fn quiet_class(&self, text: &str) -> Option<Signal> {
        let found = self.matches(text, |pattern| pattern.signal.is_quiet()).next();
        found.map(|found| found.pattern.signal).or_else(|| {
            (self.candidates.level(text) <= Some(Level::Info) && has_no_message(text))
                .then_some(Signal::Normal)
        })
    }

    /// The event of a record, unless it is known as normal or has nothing to do with Kafka.
    pub fn read(&mut self, source: Source<'_>) -> Option<Event> {
        self.has_failed &= source.head.is_some();
        let found = self.find(source.text);
        // Most lines of a large log are a broker's normal operation, and need nothing else.
        match &found {
            Some(found) if found.pattern.is_normal_at_broker() => {
                return Some(self.event(source, found, None));
            }
            Some(found) if found.pattern.is_brokers_own() && !self.candidates.has_trace() => {
                return None;
            }
            _ => {}
        }
        let (shown, client) = self.candidates.clients(source.text);
        let level = self.candidates.level(source.text);
        let found = found.filter(|found| is_relevant(found.pattern, source, client, level));
        let is_unrelated = |found: &Found<'_>| found.pattern.signal == Signal::Unrelated;
        let quiet = match found.as_ref().is_none_or(is_unrelated) {
            true => self.quiet_class(source.text),
            false => None,
        };
        let record = Record { source, level, shown, client, quiet };
        let trace = self.follow_trace(record, found.is_some());
        match found {
            Some(found) if is_unrelated(&found) => self.read_unrelated(record, &found),
            Some(found) => Some(self.read_known(record, found, trace.is_some())),
            None => self.read_unknown(record, trace),
        }
    }

    /// The first line of a stack trace with its number, once the trace turns out to be a fault.
    fn follow_trace(&mut self, record: Record<'_>, is_known: bool) -> Option<(u64, String)> {
        if !self.candidates.has_trace() {
            return None;
        }
        let Source { text, line, head } = record.source;
        let is_handled = is_known || record.quiet.is_some() || record.level == Some(Level::Info);
        let level = record.level.or_else(|| Some(Level::find(head?)?.0));
        let is_logged = level > Some(Level::Info);
        let first_line = head.or_else(|| text.lines().next()).unwrap_or_default();
        let is_by_application =
            is_logged && ClientLibrary::of_line(&without_threads(first_line)).is_none();
        self.traces.follow(text, line, is_handled, level, is_by_application)
    }

    /// A known message is an error after all if it ends a thread or the program, or a client logs a normal one as an error.
    fn read_known(&mut self, record: Record<'_>, found: Found<'_>, is_trace: bool) -> Event {
        let (text, pattern) = (record.source.text, found.pattern);
        let ends_thread = is_trace && pattern.signal.is_expendable() && text.contains("in thread ");
        let is_error = record.level == Some(Level::Error)
            && (is_normal(pattern) && record.client.is_some() || is_fatal_rejoin(pattern, text));
        let found = match (ends_thread, is_error) {
            (true, _) => Fallback::Exception.into(),
            (false, true) => Fallback::Error.into(),
            (false, false) => found,
        };
        self.accept(record, &found)
    }

    /// A line of a producer, an admin client or a broker's other work.
    fn read_unrelated(&mut self, record: Record<'_>, found: &Found<'_>) -> Option<Event> {
        let text = record.source.text;
        if let Some(found) = self.of_other_client(text, found, record.quiet) {
            return Some(self.accept(record, &found));
        }
        if found.pattern.program == Program::Kafka || self.names_leader_change(text) {
            return None;
        }
        self.counted(record)
    }

    /// Without a pattern, only a client's warning, an error that involves Kafka or consuming, and a stack trace are for the rules.
    fn read_unknown(&mut self, record: Record<'_>, trace: Option<(u64, String)>) -> Option<Event> {
        let Record { source, level, client, .. } = record;
        match level {
            Some(Level::Warning | Level::Error) if record.quiet.is_some() => {
                self.traces.settle();
                return self.counted(record);
            }
            Some(Level::Warning | Level::Error) | None
                if client.is_none()
                    && source.head.is_none()
                    && !is_of_broker(source.text)
                    && reports_skip(source.text) =>
            {
                return Some(self.accept(record, &Fallback::Skipped.into()));
            }
            Some(Level::Warning) if client.is_some() => {
                return Some(self.accept(record, &Fallback::Warning.into()));
            }
            Some(Level::Error)
                if client.is_some() || mentions_kafka(source.text) || ends_program(source.text) =>
            {
                return Some(self.accept(record, &Fallback::Error.into()));
            }
            _ => {}
        }
        if let Some((line, text)) = trace.filter(|_| !is_brokers_own(source.head)) {
            let start = Source { text: &text, line, ..source };
            return Some(self.event(start, &Fallback::Exception.into(), client));
        }
        if self.has_failed && starts_trace(source.text) && Fault::shown_in(source.text).is_some() {
            return Some(self.accept(record, &Fallback::Exception.into()));
        }
        if let Some(start) = self.start_of_own_error(record) {
            if mentions_consuming(source.text) || mentions_consuming(start) {
                return Some(self.accept(record, &Fallback::Error.into()));
            }
            // The exception of an error has been counted with it.
            let is_counted = Level::find(start).is_some_and(|(own, _)| own >= Level::Error);
            self.other_errors += u64::from(!is_counted);
        }
        self.other_errors += u64::from(level == Some(Level::Error));
        self.counted(record)
    }

    /// The first line of the record, if the application reports an error in this line, at a level or only in words.
    fn start_of_own_error<'a>(&self, record: Record<'a>) -> Option<&'a str> {
        let Source { text, head, .. } = record.source;
        let is_error = match record.level {
            Some(Level::Info) => false,
            Some(Level::Error) => true,
            // Frames and source code are indented, or have calls.
            None if head.is_some() && (text.starts_with([' ', '\t']) || text.contains("(\"")) => {
                false
            }
            _ => reports_error(text),
        };
        if !is_error
            || record.quiet.is_some()
            || record.client.is_some()
            || self.candidates.writers().next().is_some()
        {
            return None;
        }
        let Some(head) = head.filter(|_| starts_exception(text)) else {
            return Some(text);
        };
        // Clients and brokers log the exceptions that they have handled.
        let is_own =
            ClientLibrary::of_line(&without_threads(head)).is_none() && !is_brokers_own(Some(head));
        is_own.then_some(head)
    }

    /// The event of a line for the rules. It stands for the stack trace that the line belongs to.
    fn accept(&mut self, record: Record<'_>, found: &Found<'_>) -> Event {
        if self.candidates.has_trace() && !found.pattern.signal.is_expendable() {
            self.traces.settle();
        }
        // A line without a pattern is the application's own on whichever thread.
        let library = if found.range.is_empty() { record.client } else { record.shown };
        self.event(record.source, found, library)
    }

    /// The event of a line that is only counted, unless it is known as normal or shows nothing.
    fn counted(&mut self, record: Record<'_>) -> Option<Event> {
        let Record { source, level, client, .. } = record;
        let text = source.text;
        let is_kafka = is_of_kafka(text, self.candidates.writers(), level);
        let fallback = match record.quiet {
            Some(Signal::Occasional) if is_kafka => Fallback::Occasional,
            Some(_) if is_kafka || client.is_some() => return None,
            // No recovery of a producer or an admin client is logged.
            _ if is_kafka && level == Some(Level::Info) && self.is_transient(text) => {
                Fallback::Occasional
            }
            _ if is_kafka => Fallback::Unknown,
            _ => {
                let has_word = self.candidates.has_level_word() && begins_record(text.as_bytes());
                let is_trouble =
                    level > Some(Level::Info) || level.is_none() && has_word || starts_trace(text);
                is_trouble.then_some(Fallback::Foreign)?
            }
        };
        Some(self.event(source, &fallback.into(), client))
    }

    fn is_transient(&self, text: &str) -> bool {
        self.matches(text, |pattern| pattern.signal == Signal::Transient).next().is_some()
    }

    fn names_leader_change(&self, text: &str) -> bool {
        self.error_in(text).is_some_and(|error| error.pattern.signal == Signal::LeaderChange)
    }

    /// A producer or an admin client quotes the same errors, but they are not about a group.
    fn of_other_client<'a>(
        &self,
        text: &'a str,
        found: &Found<'a>,
        quiet: Option<Signal>,
    ) -> Option<Found<'a>> {
        let level = self.candidates.level(text);
        let error = self.error_in(text).filter(|_| found.pattern.program != Program::Kafka);
        let fallback = match (error.as_ref().map(|error| error.pattern.signal), level) {
            (Some(Signal::ProducerFenced), _) => return error,
            (Some(Signal::LeaderChange), _) => return None,
            _ if found.pattern.program == Program::Kafka => return None,
            _ if quiet.is_some() => return None,
            (_, Some(Level::Warning)) => Fallback::Warning,
            (_, Some(Level::Error)) => Fallback::Error,
            _ => return None,
        };
        Some(Found { range: found.range.clone(), ..fallback.into() })
    }

    fn error_in<'a>(&self, text: &'a str) -> Option<Found<'a>> {
        self.candidates.matches(text, |pattern| pattern.error.is_some()).next()
    }

    fn event(
        &mut self,
        source: Source<'_>,
        found: &Found<'_>,
        client: Option<ClientLibrary>,
    ) -> Event {
        let (Source { text, line, head }, pattern) = (source, found.pattern);
        let program = layout::writer(pattern.program, client);
        let mut captures = found.captures.clone();
        let context = match program {
            Program::Kafka => text,
            // Java lists an assignment in a later line of its record.
            Program::Java
                if pattern.kind == Some(Kind::Assignment) && !text.contains("[Consumer ") =>
            {
                head.unwrap_or(text)
            }
            _ => layout::from_own_context(text, found.range.start),
        };
        layout::add_context(context, program, &mut captures);
        let mut signal = pattern.signal;
        if signal == Signal::MetadataChanged {
            signal = match metadata::have_partitions_changed(text) {
                Some(true) => Signal::PartitionsChanged,
                Some(false) => Signal::PartitionsUnchanged,
                None => signal,
            };
        }
        let has_list = matches!(pattern.kind, Some(Kind::Assignment | Kind::Gain | Kind::Loss));
        let message = text.get(found.range.start..).filter(|_| has_list);
        let list = message.and_then(|text| assignment::listed(program, text, found.range.len()));
        captures.extend(list.as_deref().map(|list| (Field::Partitions, list)));
        if matches!(pattern.kind, Some(Kind::Elected | Kind::Published)) {
            captures.extend(epoch_in(text).map(|epoch| (Field::Generation, epoch)));
        }
        self.has_failed |= signal.may_be_of_record();
        let is_error = signal.may_be_of_record() || signal == Signal::OtherError;
        let fault = match pattern.kind {
            Some(Kind::Outage) => Some(Fault::Outage),
            _ if is_error || signal == Signal::Foreign => Fault::shown_in(text),
            _ => None,
        };
        let setting = fault.filter(|_| is_error).and_then(|_| setting_in(text));
        captures.extend(setting.map(|name| (Field::Setting, name)));
        let kind = pattern.kind.map(|kind| match kind {
            Kind::SkippedAtWarning if self.candidates.level(text) == Some(Level::Warning) => {
                Kind::Skipped
            }
            _ => kind,
        });
        let time = Timestamp::find(text);
        let is_skipped =
            self.skips_excerpts && (signal.is_expendable() || pattern.is_normal_at_broker());
        let excerpt = (!is_skipped).then(|| layout::excerpt(text, found.range.clone()));
        self.events += 1;
        Event {
            pattern,
            signal,
            program,
            client: client.or_else(|| ClientLibrary::of_program(program)),
            error: pattern.error.or_else(|| self.error_in(text)?.pattern.error),
            fault,
            is_fatal: self.matches(text, |own| own.signal == Signal::GaveUp).next().is_some(),
            is_quotation: is_quotation(found, text, &self.candidates),
            file: self.file,
            line,
            order: self.events,
            time,
            record_time: time.or_else(|| Timestamp::find(head?)),
            process: layout::process(text),
            values: captures
                .iter()
                .map(|&(field, value)| (field, unquoted(field, value).into()))
                .collect(),
            excerpt: excerpt.map(Into::into),
            // A line without an excerpt is written anew from its pattern.
            author: excerpt.map_or(Author::Kafka, |excerpt| Author::of(text, excerpt, pattern)),
            parts: Vec::new(),
            kind: kind.or_else(|| quoted_kind(signal, excerpt?)),
        }
    }
}

/// The field `epoch` of a line of kaas, in text or in JSON.
fn epoch_in(text: &str) -> Option<&str> {
    let (_, rest) = text.split_once(" epoch=").or_else(|| text.split_once("\"epoch\":"))?;
    rest.trim_start().split(|mark: char| !mark.is_ascii_digit()).next()
}

/// Some releases of kafka-go quote the group id, and old brokers end a reason with the member id.
fn unquoted(field: Field, value: &str) -> &str {
    if field == Field::Member && !value.contains('(') {
        return value.strip_suffix(')').unwrap_or(value);
    }
    let inner = value.strip_prefix('"').and_then(|value| value.strip_suffix('"'));
    inner.filter(|_| field == Field::Group).unwrap_or(value)
}
