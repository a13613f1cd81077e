//! A recognized log line.

use strum::{EnumString, IntoStaticStr};

use super::assignment::{index, words};
use super::{
    Author, ClientLibrary, Fault, KafkaError, Kind, Partitions, Pattern, Program, Signal, Timestamp,
};

/// A value in a message or in its logging context.
#[derive(Clone, Copy, Debug, PartialEq, Eq, EnumString, IntoStaticStr)]
#[strum(serialize_all = "lowercase")]
pub enum Field {
    Group,
    Member,
    Instance,
    Client,
    /// A topic with its partition, as in `orders-3`.
    Topic,
    TopicId,
    /// The partitions that the message lists, in the form of `assignment.rs`.
    Partitions,
    Assignor,
    /// The name of a setting in an error.
    Setting,
    /// kaas' alive brokers before a change.
    Before,
    After,
    /// The id of the coordinator.
    Node,
    /// The id of the previous coordinator.
    From,
    /// A partition: in a broker's line, of `__consumer_offsets`.
    Partition,
    Generation,
    Hash,
    Offset,
    Count,
    /// A measured time.
    Ms,
    /// A configured time or size.
    Limit,
}

impl Field {
    pub const fn is_number(self) -> bool {
        use Field::{Count, From, Generation, Hash, Limit, Ms, Node, Offset, Partition};
        matches!(self, Node | From | Partition | Generation | Hash | Offset | Count | Ms | Limit)
    }
}

#[derive(Clone, Debug)]
pub struct Event {
    pub pattern: &'static Pattern,
    pub(super) signal: Signal,
    pub(super) kind: Option<Kind>,
    pub program: Program,
    pub client: Option<ClientLibrary>,
    /// The protocol error that the line names.
    pub error: Option<&'static KafkaError>,
    /// What an error shows of a reason for which valid records fail too.
    pub fault: Option<Fault>,
    /// Whether the message says that the consumer has given up, whatever error it quotes.
    pub is_fatal: bool,
    /// Whether the application only lists or quotes it at INFO, as when it logs its own settings.
    pub is_quotation: bool,
    pub file: u32,
    pub line: u64,
    /// Its position among the events of its file, of which one line can have many.
    pub order: u64,
    pub time: Option<Timestamp>,
    /// Its own time, or else that of the record whose stack trace or continuation it is.
    pub record_time: Option<Timestamp>,
    /// Tells apart the pods or containers whose lines share a file.
    pub process: u64,
    pub values: Vec<(Field, Box<str>)>,
    /// The message as it was logged, secrets included. `None` once the memory for these is used up.
    pub excerpt: Option<Box<str>>,
    /// Whose words the excerpt has.
    pub author: Author,
    /// The lengths of the excerpt's first parts. Each ends where a JSON parser ended a value, so no secret spans two.
    pub parts: Vec<usize>,
}

impl Event {
    pub const fn signal(&self) -> Signal {
        self.signal
    }

    pub const fn kind(&self) -> Option<Kind> {
        self.kind
    }

    pub fn get(&self, field: Field) -> Option<&str> {
        let (_, value) = self.values.iter().find(|(name, _)| *name == field)?;
        Some(value)
    }

    pub fn number(&self, field: Field) -> Option<u64> {
        self.get(field)?.parse().ok()
    }

    /// The topic and the index of the partition that Java names as `orders-3`.
    pub fn topic_partition(&self) -> Option<(&str, u32)> {
        let (topic, index) = self.get(Field::Topic)?.rsplit_once('-')?;
        // Other messages name the topic alone, which may end in a number too.
        let mut forms = ["partition {topic}", "{topic}@"].into_iter();
        let is_partition = forms.any(|form| self.pattern.text.contains(form));
        Some((topic, index.parse().ok().filter(|_| is_partition)?))
    }

    /// The partitions that it lists, if they could be read.
    pub fn partitions(&self) -> Option<Partitions<'_>> {
        self.get(Field::Partitions).map(Partitions::parse)
    }

    /// The coordinator's broker id. Before 4.4 the Java client logs `i32::MAX - id`.
    pub fn node(&self) -> Option<u64> {
        let id = self.number(Field::Node)?;
        Some(id.min(id.abs_diff(0x7fff_ffff)))
    }

    /// The client id, from the logging context or from the member id.
    pub fn client(&self) -> Option<&str> {
        self.get(Field::Client).or_else(|| client_of(self.get(Field::Member)?))
    }

    /// Identifies the process that wrote the line, among those of all files.
    pub const fn process_key(&self) -> (u32, u64) {
        (self.file, self.process)
    }

    /// Identifies the consumer that wrote the line.
    pub fn writer(&self) -> (u32, u64, Option<&str>) {
        (self.file, self.process, self.get(Field::Client))
    }

    pub const fn is_from_broker(&self) -> bool {
        matches!(self.program, Program::Kafka | Program::Kaas)
    }

    /// Whether the line only has the name of an error, as a person's comment on a log may.
    pub fn is_mention(&self) -> bool {
        // People do not write `:not_coordinator` below a line with a time.
        let is_logged = self.record_time.is_some()
            && self.pattern.is_respelled
            && !self.pattern.text.contains(' ');
        self.program == Program::Any
            && !is_logged
            && self.time.is_none()
            && self.values.is_empty()
            && self.client.is_none()
    }

    /// Whether the member id has kaas' form: a principal, a dash and 16 hexadecimal digits.
    pub fn has_kaas_member_id(&self) -> bool {
        let parts = self.get(Field::Member).and_then(|id| id.rsplit_once('-'));
        parts.is_some_and(|(_, counter)| {
            counter.len() == 16 && counter.bytes().all(|byte| byte.is_ascii_hexdigit())
        })
    }

    /// Whether the line has one of these texts. Of a line without an excerpt, only the pattern is known.
    pub fn says(&self, texts: &[&str]) -> bool {
        let own = self.excerpt.as_deref().unwrap_or(self.pattern.text);
        texts.iter().any(|text| own.contains(text))
    }

    /// Whether the line has the topic's whole name, alone or with a partition.
    pub fn names_topic(&self, topic: &str) -> bool {
        let own = self.excerpt.as_deref().or_else(|| self.get(Field::Topic));
        let mut rests = words(own.unwrap_or_default()).filter_map(|word| word.strip_prefix(topic));
        rests.any(|rest| rest.is_empty() || rest.strip_prefix('-').and_then(index).is_some())
    }

    /// Whether a text lacks the first words of the known message, which its excerpt has.
    pub fn is_message_missing_in(&self, text: &str) -> bool {
        let words = self.pattern.template.words().find(|words| words.len() > 8);
        words.is_some_and(|words| self.says(&[words]) && !text.contains(words))
    }

    /// Estimated memory use in bytes, without the excerpt.
    pub(super) fn size(&self) -> usize {
        let values = self.values.iter().map(|(_, value)| value.len() + 40);
        let logger = match &self.author {
            Author::Other(Some(name)) => name.len(),
            _ => 0,
        };
        160 + logger + 8 * self.parts.len() + values.sum::<usize>()
    }
}

/// The client id or instance id with which a classic member id starts.
pub fn client_of(member: &str) -> Option<&str> {
    let (client, uuid) = member.split_at_checked(member.len().checked_sub(36)?)?;
    uuid::Uuid::try_parse(uuid).ok()?;
    client.strip_suffix('-')
}
