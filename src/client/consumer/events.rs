//! The events and error responses that a consumer reports.

use super::Consumer;
use crate::assignor::Partition;
use crate::base::time::Millis;
use crate::client::bill::Refusal;
use crate::client::request_name;
use crate::protocol::api::ErrorCode;
use crate::protocol::event::{Cause, Event, EventKind, PartitionOffset};
use crate::protocol::rules::{RuleId, RuleRef};

/// The time, cause and rule to attach to a consumer's events.
#[derive(Clone, Copy)]
pub(super) struct Why {
    pub(super) now: Millis,
    pub(super) because: Because,
    pub(super) rule: RuleId,
}

#[derive(Clone, Copy)]
pub(super) enum Because {
    /// An external command.
    Command,
    /// The response to the request with this number.
    Answer(u64),
    /// The consumer joining its group.
    Join,
    /// The timer with this name.
    Timer(&'static str),
}

impl Why {
    pub(super) const fn new(now: Millis, because: Because, rule: &'static RuleRef) -> Self {
        Self {
            now,
            because,
            rule: RuleId::Coordinator(rule),
        }
    }

    pub(super) const fn outside(now: Millis) -> Self {
        Self {
            now,
            because: Because::Command,
            rule: RuleId::Outside,
        }
    }
}

impl Consumer {
    /// Drains the error responses received.
    pub(in crate::client) fn take_refusals(&mut self) -> Vec<Refusal> {
        std::mem::take(&mut self.refusals)
    }

    /// Drains the consumer's events.
    pub(in crate::client) fn take_events(&mut self) -> Vec<Event> {
        std::mem::take(&mut self.events)
    }

    pub(super) fn tell(&mut self, why: Why, what: EventKind) {
        self.events.push(Event {
            at: why.now,
            broker: None,
            client: Some(self.id.clone()),
            group: Some(self.settings.group.clone()),
            what,
            because: match why.because {
                Because::Command => Cause::Command,
                Because::Answer(number) => Cause::Request {
                    request: request_name(&self.id, number),
                },
                Because::Join => Cause::Join,
                Because::Timer(timer) => Cause::Timer { timer },
            },
            rule: why.rule,
        });
    }

    pub(super) fn tell_given_up(&mut self, why: Why, given_up: Vec<Partition>) {
        if !given_up.is_empty() {
            let partitions = named(&given_up);
            self.tell(why, EventKind::PartitionsGivenUp { partitions });
        }
    }

    /// Records a response's error, if any, and emits an event unless it repeats the previous one.
    pub(super) fn hear(&mut self, rpc: &'static str, refusal: Option<Refusal>, why: Why) {
        let Some(refusal) = refusal else {
            // A successful heartbeat does not clear another API's error.
            let stands = |known: &Refusal| rpc == "Heartbeat" && known.request != rpc;
            self.refused = self.refused.take().filter(stands);
            return;
        };
        if self.refused.as_ref() != Some(&refusal) {
            let (by, api, error) = (refusal.broker.clone(), refusal.request, refusal.error);
            let is_call = error == ErrorCode::RebalanceInProgress.as_str();
            let what = match is_call {
                true => EventKind::ClientCalled { by, api },
                false => EventKind::ClientRefused { by, api, error },
            };
            self.tell(why, what);
            self.refused = Some(refusal.clone());
        }
        self.refusals.push(refusal);
    }
}

/// Converts partitions to the form used in events.
pub(super) fn named(partitions: &[Partition]) -> Vec<PartitionOffset> {
    let partitions = partitions.iter();
    let named = partitions.map(|partition| PartitionOffset {
        topic: partition.topic.clone(),
        partition: partition.partition,
        offset: None,
    });
    named.collect()
}
