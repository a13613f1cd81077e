//! Writes names and lines for the report. Every name in a report passes through here.

use orrery_input::log::{Author, Event, Field, Program, Setting, Settings, Signal};
use orrery_model::base::cast::usize_of;
use orrery_model::base::pseudonyms::Pseudonyms;

use super::finding::Quote;
use super::mask::{HIDDEN, masked, without_personal_data};
use super::note::Source;
use super::snapshots::file_of;
use super::{FileSummary, Line};

/// Protocol names that reveal nothing.
const ASSIGNORS: [&str; 7] = [
    "range",
    "roundrobin",
    "sticky",
    "cooperative-sticky",
    "uniform",
    "stream",
    "RoundRobinAssigner",
];

pub(super) struct Names<'a> {
    pub redacts: bool,
    files: &'a [FileSummary],
    pseudonyms: Pseudonyms,
}

impl<'a> Names<'a> {
    pub fn new(files: &'a [FileSummary], redacts: bool) -> Self {
        Self { redacts, files, pseudonyms: Pseudonyms::default() }
    }

    pub fn file(&self, index: u32) -> String {
        match self.files.get(usize_of(index)) {
            Some(file) if !self.redacts => file.name.clone(),
            _ => format!("file-{}", u64::from(index) + 1),
        }
    }

    pub fn source(&self, file: u32, line: u64) -> Source {
        let file = self.file(file);
        Source { file, line }
    }

    pub fn value(&mut self, field: Field, value: &str) -> String {
        match field {
            _ if field.is_number() => value.to_owned(),
            Field::Assignor if ASSIGNORS.contains(&value) => value.to_owned(),
            Field::Instance | Field::Client => self.name("member", value),
            Field::Before | Field::After => self.name("brokers", value),
            _ => self.name(field.into(), value),
        }
    }

    pub fn optional(&mut self, field: Field, value: Option<&str>) -> Option<String> {
        value.map(|value| self.value(field, value))
    }

    pub fn name(&mut self, kind: &'static str, name: &str) -> String {
        if !self.redacts {
            return name.to_owned();
        }
        self.pseudonyms.of(kind, name).to_string()
    }

    pub fn line(&mut self, event: &Event) -> Line {
        let text = self.text(event);
        Line {
            file: self.file(event.file),
            line: event.line,
            time: event.time.map(|time| time.to_string()),
            shared_text: self.without_own_words(event).unwrap_or_else(|| text.clone()),
            text,
        }
    }

    /// The logger and the recognized part of a line whose other words may be the application's.
    fn without_own_words(&mut self, event: &Event) -> Option<String> {
        let (Author::Other(logger), false) = (&event.author, self.redacts) else {
            return None;
        };
        let known = match event.pattern.program {
            Program::Other => event.error.map(|error| error.name.to_owned()),
            _ => Some(event.pattern.render(|field| self.value_in(event, field))),
        };
        let parts = [logger.as_deref(), Some(HIDDEN), known.as_deref()];
        Some(Vec::from_iter(parts.into_iter().flatten()).join(" "))
    }

    /// The user's own words, or else the message written anew from its pattern and its values.
    fn text(&mut self, event: &Event) -> String {
        let mut quoted = event
            .excerpt
            .as_deref()
            .filter(|excerpt| !self.redacts && !excerpt.is_empty())
            .and_then(|excerpt| masked(excerpt, &event.parts));
        if event.signal() == Signal::Foreign || event.program == Program::Other {
            quoted = quoted.and_then(|text| without_personal_data(&text));
        }
        match quoted {
            // What looked like a secret or a payload had the message in it, whose values stay hidden.
            Some(text) if event.is_message_missing_in(&text) => {
                format!("{text} {}", event.pattern.render(|_| "…".to_owned()))
            }
            Some(text) => text,
            None => event.pattern.render(|field| self.value_in(event, field)),
        }
    }

    /// A topic has one pseudonym, whether it stands alone, in a list or with a partition.
    fn value_in(&mut self, event: &Event, field: Field) -> String {
        let value = event.get(field).unwrap_or_default();
        match (field, event.topic_partition()) {
            (Field::Topic, Some((topic, index))) => format!("{}-{index}", self.value(field, topic)),
            (Field::Topic, None) => {
                let topics = value.split(", ").map(|topic| self.value(field, topic));
                Vec::from_iter(topics).join(", ")
            }
            _ => self.value(field, value),
        }
    }

    pub fn quote(&mut self, quote: Quote<'_>) -> Line {
        let (file, line, text) = match quote {
            Quote::Setting(settings, key) => {
                let text = format!("{}={}", key.key(), self.setting(settings, key));
                (settings.file, settings.lines.get(&key).copied().unwrap_or(1), text)
            }
            Quote::Refused(file, value) => (file, value.line, format!("{}=…", value.key)),
            Quote::Partition(row, min_isr) => {
                let leader = row.leader.map_or_else(|| "none".to_owned(), |id| id.to_string());
                let mut text =
                    format!("Partition: {} Leader: {leader} Isr: {:?}", row.index, row.isr);
                text.extend(min_isr.map(|minimum| format!(" min.insync.replicas={minimum}")));
                (file_of(&row.at), row.at.line.into(), text)
            }
            Quote::Snapshot { file, line, code } => (file, line.into(), code.to_owned()),
        };
        Line { file: self.file(file), line, time: None, shared_text: text.clone(), text }
    }

    fn setting(&mut self, settings: &Settings, key: Setting) -> String {
        let value = settings.get(key).unwrap_or_default();
        match key {
            _ if settings.get(key).is_none() => "…".to_owned(),
            _ if key.is_number() => {
                settings.number(key).map_or_else(|| "…".to_owned(), |number| number.to_string())
            }
            Setting::Instance => self.value(Field::Instance, value),
            Setting::Protocol if settings.uses_consumer_protocol() => value.to_owned(),
            _ => self.name("value", value),
        }
    }
}
