//! Requests of the session and what became of them.

use std::collections::BTreeMap;

use orrery::base::cast::usize_of;
use orrery::protocol::api::{ErrorCode, Response};
use orrery::protocol::consumer_protocol::Assignment;
use orrery::protocol::handler::ResponseEnvelope;
use orrery::scenario::editing::{Edit, EditHistory};
use orrery::scenario::{Action, Request, Step};

use crate::app::messages::{keys, say, t};

/// A request and its answer, if there is one by now.
#[derive(Clone, Copy, Debug)]
pub struct Exchange<'s> {
    /// Number of its step, from 1.
    pub step: usize,
    /// Virtual time in ms at which it was sent.
    pub at: u64,
    /// The step as it is written.
    pub written: &'s Step,
    /// The request with its defaults.
    pub request: &'s Request,
    /// The number that answers name; `None`: it never arrives.
    pub number: Option<u64>,
    /// The answer.
    pub answer: Option<&'s ResponseEnvelope>,
    /// Number of the step in which it came.
    pub answered: Option<usize>,
}

/// Every request up to the present step, oldest first.
pub fn exchanges(session: &EditHistory) -> Vec<Exchange<'_>> {
    let done = || session.steps().iter().take(usize_of(session.cursor()));
    let given = done().enumerate().flat_map(|(index, step)| {
        let answers = step.answers.iter();
        answers.map(move |answer| (answer.request, (index + 1, answer)))
    });
    let answers: BTreeMap<u64, (usize, &ResponseEnvelope)> = given.collect();
    let sent = done().enumerate().filter_map(|(index, step)| {
        let (written, request) = sent(&step.edit)?;
        let answer = step.request.and_then(|number| answers.get(&number));
        Some(Exchange {
            step: index + 1,
            at: step.at,
            written,
            request,
            number: step.request,
            answer: answer.map(|(_, answer)| *answer),
            answered: answer.map(|(step, _)| *step),
        })
    });
    sent.collect()
}

/// The request of an edit, if it sends one.
pub fn sent(edit: &Edit) -> Option<(&Step, &Request)> {
    match edit {
        Edit::Request { request } => match &request.action {
            Action::Request(sent) => Some((request, sent)),
            _ => None,
        },
        _ => None,
    }
}

impl Exchange<'_> {
    /// The name by which later requests refer to it, else its number.
    pub fn name(&self) -> String {
        match &self.request.name {
            Some(name) => name.clone(),
            None => format!("#{}", self.number.unwrap_or_default()),
        }
    }

    /// Whether it is about this group, or about none in particular.
    pub fn concerns(&self, group: &str) -> bool {
        let groups = self.request.groups();
        groups.is_empty() || groups.contains(&group)
    }
}

/// What came back, in a few words. Names of errors are Kafka's.
pub fn outcome(response: &Response) -> String {
    let error = response.error();
    if error != ErrorCode::None {
        return error.as_str().to_owned();
    }
    match response {
        Response::JoinGroup(joined) => {
            let key = match joined.leader == joined.member_id {
                true => keys::OUTCOME_LEADS,
                false => keys::OUTCOME_FOLLOWS,
            };
            let generation = joined.generation_id.to_string();
            say(key).name("generation", &generation).text()
        }
        Response::SyncGroup(synced) => {
            let read = Assignment::decode(&synced.assignment);
            let partitions = read.map(|read| {
                let topics = read.partitions.iter();
                topics.map(|(_, partitions)| partitions.len()).sum()
            });
            let count: usize = partitions.unwrap_or_default();
            say(keys::OUTCOME_PARTITIONS).count("count", count).text()
        }
        Response::FindCoordinator(found) => match found.as_slice() {
            [only] => say(keys::OUTCOME_NODE)
                .name("node", &only.node_id.to_string())
                .text(),
            _ => error.as_str().to_owned(),
        },
        Response::OffsetFetch(groups) => {
            let topics = groups.iter().flat_map(|group| &group.topics);
            let offsets = topics.flat_map(|topic| &topic.partitions);
            let known = offsets.filter(|offset| offset.committed_offset >= 0);
            say(keys::OUTCOME_OFFSETS)
                .count("count", known.count())
                .text()
        }
        Response::ListGroups(_, groups) => say(keys::OUTCOME_GROUPS)
            .count("count", groups.len())
            .text(),
        Response::DescribeGroups(groups) => match groups.as_slice() {
            [only] => only.group_state.to_owned(),
            _ => error.as_str().to_owned(),
        },
        Response::InitProducerId(_, producer, epoch) => say(keys::OUTCOME_PRODUCER)
            .name("producer", &producer.to_string())
            .name("epoch", &epoch.to_string())
            .text(),
        Response::Disconnected => t(keys::OUTCOME_CLOSED),
        _ => error.as_str().to_owned(),
    }
}
