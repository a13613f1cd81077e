//! The summary that `rpk group describe` and `kcl group describe` print above a group's offsets.

use super::columns::STATES;

/// A line of the summary after the one with the group id.
#[derive(Clone, Copy)]
pub(super) enum Summary<'a> {
    Coordinator(u32),
    Partition(u32),
    State(&'a str),
    Assignor(&'a str),
    Members(u32),
    TotalLag(u64),
    Error,
}

impl<'a> Summary<'a> {
    pub fn parse(line: &'a str) -> Option<Self> {
        let (key, value) = line.split_once(char::is_whitespace).unwrap_or((line, ""));
        let value = value.trim_start();
        match key {
            "COORDINATOR" | "COORDINATOR-NODE" => value.parse().ok().map(Self::Coordinator),
            "COORDINATOR-PARTITION" => value.rsplit('/').next()?.parse().ok().map(Self::Partition),
            "STATE" => STATES.contains(&value).then_some(Self::State(value)),
            "BALANCER" => Some(Self::Assignor(value)),
            "MEMBERS" => value.parse().ok().map(Self::Members),
            "TOTAL-LAG" => value.parse().ok().map(Self::TotalLag),
            "ERROR" => Some(Self::Error),
            _ => None,
        }
    }
}

/// The id in the summary's first line. Only the next line shows that it is a summary.
pub(super) fn group_id(line: &str) -> Option<&str> {
    let id = line.strip_prefix("GROUP")?.strip_prefix(char::is_whitespace)?;
    Some(id.trim_start()).filter(|id| !id.contains("  ") && !id.contains('\t'))
}

/// Whether the line is the header of `--print-lag-per-topic` or, below that, a row.
pub(super) fn is_topic_lag(line: &str, has_header: bool) -> bool {
    match *Vec::from_iter(line.split_whitespace()) {
        ["TOPIC", "LAG"] => true,
        [_, lag] => has_header && lag.parse::<u64>().is_ok(),
        _ => false,
    }
}

/// Whether the line is the header of kcl's members, whose cells are free text. The summary has their number.
pub(super) fn is_members_header(line: &str) -> bool {
    line.starts_with("MEMBER-ID ") && line.contains(" ASSIGNMENT")
}
