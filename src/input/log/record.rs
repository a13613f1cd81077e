//! Turns the text of one record into an event.

use std::ops::Range;

use super::level::ends_program;
use super::pattern::{Fallback, Position, WriterCheck};
use super::relevance::{is_brokers_own, is_fatal_rejoin, is_normal, is_quotation, is_relevant};
use super::search::Candidates;
use super::template::Captures;
use super::trace::{Traces, starts_trace};
use super::wrapped::begins_record;
use super::writers::{has_no_message, is_of_kafka, mentions_kafka, without_threads};
use super::{
    ClientLibrary, Event, Field, Level, Pattern, Program, Signal, Timestamp, layout, metadata,
};

/// A known message in a text.
pub(super) struct Found<'a> {
    pub pattern: &'static Pattern,
    pub captures: Captures<'a>,
    pub range: Range<usize>,
}

/// The text of a record, or of one of its lines.
#[derive(Clone, Copy)]
pub(super) struct Source<'a> {
    pub text: &'a str,
    pub line: u64,
    /// The first line of the record, if this is a later one.
    pub head: Option<&'a str>,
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
        self.candidates
            .matches(text, wants)
            .filter(move |Found { pattern, .. }| {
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
        let found = self
            .matches(text, |pattern| pattern.signal.is_quiet())
            .next();
        found.map(|found| found.pattern.signal).or_else(|| {
            (self.candidates.level(text) <= Some(Level::Info) && has_no_message(text))
                .then_some(Signal::Normal)
        })
    }

    pub fn read(&mut self, source: Source<'_>) -> Option<Event> {
        let text = source.text;
        let found = self.find(text);
        // Most lines of a large log are a broker's normal operation, and need nothing else.
        if let Some(found) = found
            .as_ref()
            .filter(|found| found.pattern.is_normal_at_broker())
        {
            return Some(self.event(source, found, None));
        }
        if found
            .as_ref()
            .is_some_and(|found| found.pattern.is_brokers_own())
            && !self.candidates.has_trace()
        {
            return None;
        }
        let (shown, client) = self.candidates.clients(text);
        let level = self.candidates.level(text);
        let found = found.filter(|found| is_relevant(found.pattern, source, client, level));
        let is_unmatched = found
            .as_ref()
            .is_none_or(|found| found.pattern.signal == Signal::Unrelated);
        let quiet = is_unmatched.then(|| self.quiet_class(text)).flatten();
        let is_handled = found.is_some() || quiet.is_some() || level == Some(Level::Info);
        let trace = self
            .candidates
            .has_trace()
            .then(|| {
                let record = level.or_else(|| Some(Level::find(source.head?)?.0));
                let is_logged = record > Some(Level::Info);
                let is_by_client = || {
                    ClientLibrary::of_line(&without_threads(
                        source
                            .head
                            .unwrap_or(text.lines().next().unwrap_or_default()),
                    ))
                    .is_some()
                };
                self.traces.follow(
                    text,
                    source.line,
                    is_handled,
                    is_logged,
                    is_logged && !is_by_client(),
                )
            })
            .flatten();
        let unknown = |fallback: Fallback| Found {
            pattern: fallback.pattern(),
            captures: Vec::new(),
            range: 0..0,
        };
        let found = match (found, level) {
            (Some(found), _) if found.pattern.signal == Signal::Unrelated => {
                let is_client = found.pattern.program != Program::Kafka;
                match self.of_other_client(text, &found, quiet) {
                    Some(found) => found,
                    None if is_client && !self.names_leader_change(text) => {
                        return self.unmatched(source, quiet);
                    }
                    None => return None,
                }
            }
            // An exception that is normal in itself is not when it ends a thread.
            (Some(found), _)
                if trace.is_some()
                    && found.pattern.signal.is_expendable()
                    && text.contains("in thread ") =>
            {
                unknown(Fallback::Exception)
            }
            (Some(found), Some(Level::Error))
                if (is_normal(found.pattern) && client.is_some())
                    || is_fatal_rejoin(found.pattern, text) =>
            {
                unknown(Fallback::Error)
            }
            (Some(found), _) => found,
            (None, Some(Level::Warning | Level::Error)) if quiet.is_some() => {
                self.traces.settle();
                return self.unmatched(source, quiet);
            }
            (None, Some(Level::Warning)) if client.is_some() => unknown(Fallback::Warning),
            (None, Some(Level::Error))
                if client.is_some() || mentions_kafka(text) || ends_program(text) =>
            {
                unknown(Fallback::Error)
            }
            (None, _) => {
                let Some((line, text)) = trace.filter(|_| !is_brokers_own(source.head)) else {
                    self.other_errors += u64::from(level == Some(Level::Error));
                    return self.unmatched(source, quiet);
                };
                return Some(self.event(
                    Source {
                        text: &text,
                        line,
                        ..source
                    },
                    &unknown(Fallback::Exception),
                    client,
                ));
            }
        };
        if self.candidates.has_trace() && !found.pattern.signal.is_expendable() {
            self.traces.settle();
        }
        // A line without a pattern is the application's own on whichever thread.
        let library = if found.range.is_empty() {
            client
        } else {
            shown
        };
        Some(self.event(source, &found, library))
    }

    /// The event for a line without a pattern, unless it is known as normal or shows nothing.
    fn unmatched(&mut self, source: Source<'_>, quiet: Option<Signal>) -> Option<Event> {
        let text = source.text;
        let (level, (_, client)) = (self.candidates.level(text), self.candidates.clients(text));
        let is_kafka = is_of_kafka(text, self.candidates.writers(), level);
        let fallback = match quiet {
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
        let found = Found {
            pattern: fallback.pattern(),
            captures: Vec::new(),
            range: 0..0,
        };
        Some(self.event(source, &found, client))
    }

    fn is_transient(&self, text: &str) -> bool {
        self.matches(text, |pattern| pattern.signal == Signal::Transient)
            .next()
            .is_some()
    }

    fn names_leader_change(&self, text: &str) -> bool {
        self.error_in(text)
            .is_some_and(|error| error.pattern.signal == Signal::LeaderChange)
    }

    /// A producer or an admin client quotes the same errors, but they are not about a group.
    fn of_other_client<'a>(
        &self,
        text: &'a str,
        found: &Found<'a>,
        quiet: Option<Signal>,
    ) -> Option<Found<'a>> {
        let level = self.candidates.level(text);
        let error = self
            .error_in(text)
            .filter(|_| found.pattern.program != Program::Kafka);
        let fallback = match (error.as_ref().map(|error| error.pattern.signal), level) {
            (Some(Signal::ProducerFenced), _) => return error,
            (Some(Signal::LeaderChange), _) => return None,
            _ if found.pattern.program == Program::Kafka => return None,
            _ if quiet.is_some() => return None,
            (_, Some(Level::Warning)) => Fallback::Warning,
            (_, Some(Level::Error)) => Fallback::Error,
            _ => return None,
        };
        Some(Found {
            pattern: fallback.pattern(),
            captures: Vec::new(),
            range: found.range.clone(),
        })
    }

    fn error_in<'a>(&self, text: &'a str) -> Option<Found<'a>> {
        self.candidates
            .matches(text, |pattern| pattern.error.is_some())
            .next()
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
        let time = Timestamp::find(text);
        self.events += 1;
        Event {
            pattern,
            signal,
            program,
            client: client.or_else(|| ClientLibrary::of_program(program)),
            error: pattern.error.or_else(|| self.error_in(text)?.pattern.error),
            is_fatal: self
                .matches(text, |own| own.signal == Signal::GaveUp)
                .next()
                .is_some(),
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
            excerpt: (!(self.skips_excerpts
                && (signal.is_expendable() || pattern.is_normal_at_broker())))
            .then(|| layout::excerpt(text, found.range.clone()).into()),
        }
    }
}

/// Some releases of kafka-go quote the group id, and old brokers end a reason with the member id.
fn unquoted(field: Field, value: &str) -> &str {
    if field == Field::Member && !value.contains('(') {
        return value.strip_suffix(')').unwrap_or(value);
    }
    let inner = value
        .strip_prefix('"')
        .and_then(|value| value.strip_suffix('"'));
    inner.filter(|_| field == Field::Group).unwrap_or(value)
}
