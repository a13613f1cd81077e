//! Selects the patterns that are worth trying on a record.
//!
//! Most are looked up by the first bytes of the message. One pass over the whole text finds the others.

use std::collections::BTreeMap;
use std::sync::{LazyLock, OnceLock};

use aho_corasick::Anchored;
use aho_corasick::automaton::Automaton as _;
use aho_corasick::dfa::DFA;
use memchr::memmem::Finder;
use orrery_model::base::cast::usize_of;
use orrery_model::base::collect::Collect;

use super::message::Starts;
use super::pattern::Position;
use super::record::Found;
use super::{
    ClientLibrary, Level, Pattern, Program, dump, layout, level, patterns, trace, writers,
};

/// Parts of the loggers and group ids of frameworks that keep offsets outside Kafka, with their names.
/// If a log has several, the first applies. `Spark` is a Structured Streaming query, and `SparkJob` any other job.
pub const OFFSET_KEEPERS: [(&str, &str); 14] = [
    ("apache.druid.", "Druid"),
    ("io.druid.", "Druid"),
    ("kafka-supervisor-", "Druid"),
    ("spark-kafka-source-", "Spark"),
    ("MicroBatchExecution", "Spark"),
    ("KafkaMicroBatch", "Spark"),
    ("streaming.StreamExecution", "Spark"),
    ("StreamingQueryException", "Spark"),
    ("apache.spark.", "SparkJob"),
    ("spark-kafka-", "SparkJob"),
    ("spark-executor-", "SparkJob"),
    ("KafkaInputDStream", "SparkJob"),
    ("KafkaRDD", "SparkJob"),
    ("apache.flink.", "Flink"),
];

/// The first words of some patterns, and the indexes of these.
type Opening = (&'static str, Vec<usize>);

/// The openings of the patterns that can start a message, by [`bucket`].
static BY_START: LazyLock<Vec<Vec<Opening>>> = LazyLock::new(|| {
    let mut openings = BTreeMap::<_, Vec<_>>::new();
    for (index, pattern) in patterns().iter().enumerate() {
        if pattern.position != Position::Anywhere || pattern.program == Program::Kafka {
            openings.entry(pattern.template.start()).or_default().push(index);
        }
    }
    let mut lists = vec![Vec::new(); 1 << 12];
    for opening in openings {
        if let Some(list) = bucket(opening.0.as_bytes()).and_then(|at| lists.get_mut(at)) {
            list.push(opening);
        }
    }
    lists
});

/// Spreads texts over [`BY_START`] by their first four bytes.
fn bucket(text: &[u8]) -> Option<usize> {
    let bytes = u32::from_le_bytes(*text.first_chunk()?);
    Some(usize_of(bytes.wrapping_mul(0x9e37_79b9) >> 20))
}

/// Enough of a message to tell that its start is worth finding.
const OPENING_BYTES: usize = 12;

/// An automaton, and for its first anchors the index of the pattern that matches anywhere, or `None` for the
/// opening of another pattern. The anchors of levels, writers, frameworks, stack traces and settings follow.
static ANYWHERE: LazyLock<(Vec<Option<usize>>, Option<DFA>)> = LazyLock::new(|| {
    // A normal message matters only in a line that shows its writer.
    let all = patterns().iter().enumerate().filter(|(_, own)| !own.signal.is_quiet());
    let own = all.map(|(index, pattern)| match (pattern.position, pattern.template.start()) {
        (Position::Anywhere, _) => (Some(index), pattern.anchor()),
        (_, start) => (None, start.get(..OPENING_BYTES).unwrap_or(start)),
    });
    let (indexes, anchors): (Vec<_>, Vec<_>) = own.into_set().into_iter().unzip();
    let anchors = anchors
        .into_iter()
        .chain(level::ANCHORS)
        .chain(writers::anchors())
        .chain(OFFSET_KEEPERS.map(|(marker, _)| marker))
        .chain(trace::anchors())
        .map(str::to_owned);
    let dfa = DFA::builder().prefilter(false).build(anchors.chain(dump::anchors()));
    (indexes, dfa.ok())
});

/// Each candidate may search the rest of the text, and a record may have any number of strings.
const CANDIDATES_MAX: usize = 256;

/// What a record may contain.
#[derive(Default)]
pub(super) struct Candidates {
    starts: Starts,
    /// The index of each pattern, and where in the text it must start.
    patterns: Vec<(usize, Option<usize>)>,
    /// The anchors that are not those of patterns, counted from the first level.
    marks: Vec<usize>,
    level: OnceLock<Option<Level>>,
    clients: OnceLock<(Option<ClientLibrary>, Option<ClientLibrary>)>,
    /// The lowest index among [`OFFSET_KEEPERS`] in any line so far.
    keeper: Option<usize>,
}

const KEEPERS_START: usize = level::ANCHORS.len() + writers::ANCHOR_COUNT;
const TRACES_START: usize = KEEPERS_START + OFFSET_KEEPERS.len();

impl Candidates {
    /// Replaces the candidates with those of `text`, and tells whether it needs to be read.
    pub fn find(&mut self, text: &str) -> bool {
        self.patterns.clear();
        self.marks.clear();
        (self.level, self.clients) = Default::default();
        if self.starts.find_in_broker_layout(text) {
            self.find_at_starts(text);
            if let Some(pattern) = self.keep_brokers_routine(text) {
                return !pattern.is_brokers_own() || layout::records(text).nth(1).is_some();
            }
        }
        if self.find_anywhere(text.as_bytes()) {
            self.starts.find(text);
            self.find_at_starts(text);
        }
        let keeper = self.marks_from(KEEPERS_START).find(|index| *index < OFFSET_KEEPERS.len());
        self.keeper = self.keeper.into_iter().chain(keeper).min();
        !(self.patterns.is_empty() && self.marks.is_empty())
    }

    /// The framework that the lines so far show.
    pub fn offset_keeper(&self) -> Option<&'static str> {
        OFFSET_KEEPERS.get(self.keeper?).map(|(_, name)| *name)
    }

    fn find_at_starts(&mut self, text: &str) {
        let (lists, all) = (&*BY_START, patterns());
        for start in &self.starts.all {
            if self.patterns.len() > CANDIDATES_MAX {
                break;
            }
            let rest = text.as_bytes().get(start.at..).unwrap_or_default();
            let openings = bucket(rest).and_then(|at| lists.get(at)).into_iter().flatten();
            // Related messages differ at their end, which rules most of them out at once.
            let is_opening =
                |words: &[u8]| rest.get(words.len() - 1) == words.last() && rest.starts_with(words);
            let fits = |index: &&usize| {
                !start.follows_name || all.get(**index).is_some_and(Pattern::may_follow_name)
            };
            for (_, indexes) in openings.filter(|(words, _)| is_opening(words.as_bytes())) {
                self.patterns
                    .extend(indexes.iter().filter(fits).map(|index| (*index, Some(start.at))));
            }
        }
        self.patterns.sort_unstable();
        self.patterns.dedup();
    }

    /// Most lines of a large log are a broker's normal work. If the text is one, only its pattern remains.
    fn keep_brokers_routine(&mut self, text: &str) -> Option<&'static Pattern> {
        static OFFSETS_TOPIC: LazyLock<Finder<'static>> =
            LazyLock::new(|| Finder::new("__consumer_offsets"));
        if memchr::memchr(b'\n', text.as_bytes()).is_some() {
            return None;
        }
        let first = self.patterns.iter().find_map(|(index, start)| {
            let pattern = patterns().get(*index)?;
            pattern.find(text, *start).map(|_| (pattern, (*index, *start)))
        });
        let (pattern, candidate) = first.filter(|(pattern, _)| {
            pattern.is_normal_at_broker()
                || pattern.is_brokers_own() && OFFSETS_TOPIC.find(text.as_bytes()).is_none()
        })?;
        self.patterns.clear();
        self.patterns.push(candidate);
        Some(pattern)
    }

    /// Tells whether the text has any anchor.
    fn find_anywhere(&mut self, text: &[u8]) -> bool {
        let (indexes, Some(dfa)) = &*ANYWHERE else {
            return false;
        };
        let Ok(mut state) = dfa.start_state(Anchored::No) else {
            return false;
        };
        let mut has_anchor = false;
        // In Wasm, `find_overlapping_iter` is slower than this loop.
        for byte in text {
            state = dfa.next_state(Anchored::No, state, *byte);
            if dfa.is_match(state) {
                has_anchor = true;
                for hit in (0..dfa.match_len(state)).map(|index| dfa.match_pattern(state, index)) {
                    match indexes.get(hit.as_usize()) {
                        Some(index) => self.patterns.extend(index.map(|index| (index, None))),
                        None => self.marks.push(hit.as_usize() - indexes.len()),
                    }
                }
            }
        }
        self.patterns.sort_unstable();
        self.patterns.dedup();
        self.marks.sort_unstable();
        self.marks.dedup();
        has_anchor
    }

    /// The matches of the patterns that `wants` accepts, in the order of the vocabulary.
    pub fn matches<'a>(
        &self,
        text: &'a str,
        wants: impl Fn(&Pattern) -> bool,
    ) -> impl Iterator<Item = Found<'a>> {
        self.patterns.iter().filter_map(move |(index, start)| {
            let pattern = patterns().get(*index).filter(|pattern| wants(pattern))?;
            pattern.find(text, *start)
        })
    }

    /// The level, with [`Level::Fatal`] as an error.
    pub fn level(&self, text: &str) -> Option<Level> {
        *self.level.get_or_init(|| Some(Level::find(text)?.0.min(Level::Error)))
    }

    /// The library that the text shows, and the same if it also wrote it. An application logs on its threads too.
    pub fn clients(&self, text: &str) -> (Option<ClientLibrary>, Option<ClientLibrary>) {
        *self.clients.get_or_init(|| {
            let shown = ClientLibrary::of_line(text);
            let is_writer = |_: &_| {
                self.writers().next().is_some()
                    || ClientLibrary::of_line(&writers::without_threads(text)).is_some()
            };
            (shown, shown.filter(is_writer))
        })
    }

    pub fn has_settings(&self) -> bool {
        self.marks_from(TRACES_START).any(|index| index >= trace::anchors().count())
    }

    pub fn has_trace(&self) -> bool {
        self.marks_from(TRACES_START).any(|index| index < trace::anchors().count())
    }

    /// Whether a line has a word such as `error`, which need not be its level.
    pub fn has_level_word(&self) -> bool {
        self.marks_from(0).any(|index| index < level::ANCHORS.len())
    }

    /// The indexes among [`writers::anchors`].
    pub fn writers(&self) -> impl Iterator<Item = usize> {
        self.marks_from(level::ANCHORS.len()).filter(|index| *index < writers::ANCHOR_COUNT)
    }

    fn marks_from(&self, start: usize) -> impl Iterator<Item = usize> {
        self.marks.iter().filter_map(move |index| index.checked_sub(start))
    }
}
