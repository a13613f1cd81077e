//! The headers of the tables of Kafka's tools for groups, `ConsumerOffsetChecker`, `rpk group` and Confluent's CLI.

use orrery_model::base::messages::Message;

use crate::keys;

/// What a table lists.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Layout {
    List,
    Offsets,
    Members,
    State,
}

/// What a column holds, whatever its heading in a tool or version.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Column {
    Group,
    Type,
    /// The protocol type in `kafka-groups --list`.
    Protocol,
    State,
    Topic,
    Partition,
    Committed,
    End,
    Lag,
    Member,
    Instance,
    Host,
    Client,
    Assignor,
    Assignment,
    TargetAssignment,
    PartitionCount,
    MemberCount,
    /// The coordinator's id in parentheses.
    CoordinatorId,
    /// The coordinator's id in `rpk group list`.
    Broker,
    /// An epoch that only KIP-848 groups have.
    Epoch,
    /// Any other offset or epoch.
    Number,
    /// Why rpk could not read an offset.
    Error,
    /// The log start offset, which only rpk prints.
    Start,
    Other,
}

impl Column {
    fn of(heading: &str) -> Option<Self> {
        let is_upper_case = |byte: u8| byte.is_ascii_uppercase() || b"#()-".contains(&byte);
        Some(match heading {
            "GROUP" | "Group" | "CONSUMER-GROUP" => Self::Group,
            "TYPE" => Self::Type,
            "PROTOCOL" => Self::Protocol,
            "STATE" => Self::State,
            "TOPIC" | "Topic" => Self::Topic,
            "PARTITION" | "Pid" => Self::Partition,
            "CURRENT-OFFSET" | "Offset" => Self::Committed,
            "LOG-END-OFFSET" | "logSize" => Self::End,
            "LOG-START-OFFSET" => Self::Start,
            "LAG" | "Lag" => Self::Lag,
            "CONSUMER-ID" | "MEMBER-ID" | "OWNER" | "Owner" | "CONSUMER" => Self::Member,
            "GROUP-INSTANCE-ID" | "INSTANCE-ID" | "INSTANCE" => Self::Instance,
            "HOST" => Self::Host,
            "CLIENT-ID" | "CLIENT" => Self::Client,
            "ASSIGNMENT-STRATEGY" => Self::Assignor,
            "ASSIGNMENT" | "CURRENT-ASSIGNMENT" => Self::Assignment,
            "TARGET-ASSIGNMENT" => Self::TargetAssignment,
            "#PARTITIONS" => Self::PartitionCount,
            "#MEMBERS" => Self::MemberCount,
            "(ID)" => Self::CoordinatorId,
            "BROKER" => Self::Broker,
            "GROUP-EPOCH" | "CURRENT-EPOCH" => Self::Epoch,
            "ERROR" => Self::Error,
            "OFFSET-LAG" => Self::Number,
            _ if !heading.bytes().all(is_upper_case) => return None,
            _ if heading.ends_with("-OFFSET") || heading.ends_with("-EPOCH") => Self::Number,
            _ => Self::Other,
        })
    }
}

/// The headings of a table.
#[derive(Clone)]
pub(super) struct Header {
    /// Each column with its position in the line.
    pub columns: Vec<(usize, Column)>,
    /// Whether a cell without a value is blank, as in rpk, and not `-`.
    pub has_blank_cells: bool,
    /// Whether the line ends where Kafka's tool prints the host, so that a member id may be cut.
    pub ends_in_member: bool,
    /// Whether only `kafka-streams-groups` prints one of the headings.
    pub is_streams: bool,
    /// The number of columns in each cell, if tabs separate all cells. `COORDINATOR (ID)` has two.
    pub cells: Option<Vec<usize>>,
}

impl Header {
    pub fn parse(line: &str) -> Option<Self> {
        let mut names = line.split_whitespace();
        let is_start = matches!(
            (names.next()?, names.next()?),
            ("GROUP", "TOPIC" | "CONSUMER-ID" | "COORDINATOR" | "STATE" | "TYPE")
                | ("TOPIC", "PARTITION")
                | ("CONSUMER-ID", "HOST")
                | ("COORDINATOR", "(ID)")
                | ("BROKER", "GROUP")
                | ("Group", "Topic")
                | ("CLUSTER", "CONSUMER-GROUP")
        );
        if !(is_start || starts_with_headings(line)) {
            return None;
        }
        let (mut columns, mut read, mut position) = (Vec::with_capacity(COLUMNS_MAX / 2), 0, 0);
        let (mut has_blank_cells, mut is_streams) = (false, false);
        for (start, name) in words(line).take(COLUMNS_MAX) {
            let column = match name {
                "OFFSET-LAG" if line.contains("CURRENT-OFFSET") => Column::Lag,
                _ => Column::of(name)?,
            };
            is_streams |= matches!(name, "OFFSET-LAG" | "ASSIGNOR");
            let may_repeat = matches!(column, Column::Number | Column::Other);
            if !may_repeat && columns.iter().any(|(_, other)| *other == column) {
                return None;
            }
            position += line.get(read..start)?.chars().count();
            read = start;
            has_blank_cells |= name == "MEMBER-ID";
            columns.push((position, column));
        }
        let cells = line.split('\t').map(|cell| match cell {
            "COORDINATOR (ID)" => Some(2),
            _ => (!cell.is_empty() && !cell.contains(char::is_whitespace)).then_some(1),
        });
        let header = Self {
            columns,
            cells: cells.collect(),
            has_blank_cells,
            is_streams,
            ends_in_member: line.starts_with("GROUP") && line.ends_with("CONSUMER-ID"),
        };
        // Other tools have some of these headings, so another order needs all that Kafka's tool prints.
        let is_whole = || match header.layout() {
            Some(Layout::Offsets) => header.has(Column::Committed) && header.has(Column::End),
            Some(Layout::Members | Layout::State) => true,
            Some(Layout::List) | None => false,
        };
        (is_start || is_whole()).then_some(header)
    }

    pub fn has(&self, column: Column) -> bool {
        self.columns.iter().any(|(_, own)| *own == column)
    }

    /// `None` if the header is cut off, or belongs to another mode or tool.
    pub fn layout(&self) -> Option<Layout> {
        use Column::*;
        let has_all = |columns: &[Column]| columns.iter().all(|column| self.has(*column));
        let is_list = |(_, column): &(usize, Column)| {
            matches!(column, Broker | Group | Type | Protocol | State)
        };
        if has_all(&[Topic, Partition, Lag]) {
            // Share groups have no committed offsets.
            (self.has(Committed) || !self.has(Number)).then_some(Layout::Offsets)
        } else if has_all(&[Member, PartitionCount]) {
            Some(Layout::Members)
        } else if has_all(&[CoordinatorId, State, MemberCount]) {
            Some(Layout::State)
        } else {
            self.columns.iter().all(is_list).then_some(Layout::List)
        }
    }

    /// Why a header has no layout. Kafka's tool prints the committed offset before any other.
    pub fn refusal(&self) -> Message {
        Message::new(
            match (self.has(Column::Number) || self.has(Column::Start))
                && !self.has(Column::Committed)
            {
                true => keys::TABLES_OTHER_OFFSETS,
                false => keys::TABLES_HEADER,
            },
        )
    }
}

/// Whether the first two words are headings that the tools print.
pub(super) fn starts_with_headings(line: &str) -> bool {
    let is_known = |name: &&str| Column::of(name).is_some_and(|column| column != Column::Other);
    line.split_whitespace().take(2).take_while(is_known).count() == 2
}

/// Each word with its byte offset.
pub(super) fn words(line: &str) -> impl Iterator<Item = (usize, &str)> {
    let start = line.as_ptr().addr();
    // Most of a table is padding, which is skipped faster as bytes.
    let words = line.split_ascii_whitespace().flat_map(str::split_whitespace);
    words.map(move |word| (word.as_ptr().addr() - start, word))
}

const COLUMNS_MAX: usize = 20;
