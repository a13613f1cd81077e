//! Evaluates the state queries of expectations to JSON values.

use std::collections::BTreeSet;
use std::sync::Arc;

use orrery_model::assignor::Partition;
use orrery_model::base::cast::u64_of;
use orrery_model::base::collect::{Collect, grouped};
use orrery_model::base::json::{self, Json};
use orrery_model::base::sort::Sort;
use orrery_model::base::time::Millis;
use orrery_model::client::positions::name;
use orrery_model::client::{Clients, Consumer, Positions};
use orrery_model::kaas::assignment::Assignment;
use orrery_model::kaas::cluster::{Cluster, CoordinatorLookup};
use orrery_model::kaas::coordinator::MoveDirection;
use orrery_model::kaas::ownership::Tier;
use orrery_model::kafka::cluster as kafka;
use orrery_model::protocol::api::ErrorCode;
use orrery_model::protocol::event::{Event, EventKind};
use orrery_model::sim::System;
use serde_json::json;

use super::state::LoadedGroup;
use crate::step::{CountQuery, StateQuery, TimelineQuery};
use crate::value::{NULL, array, members, number, object, string, string_or_null, truth};

/// The result of a query.
pub(crate) enum Observed {
    /// A single value.
    One(Json),
    /// Each live broker's view, because they name different coordinators.
    Split(Json),
}

impl Observed {
    /// The value, or the differing views.
    pub(crate) const fn value(&self) -> &Json {
        match self {
            Self::One(value) | Self::Split(value) => value,
        }
    }
}

impl StateQuery {
    /// Evaluates the query on the brokers.
    pub(super) fn on_system(&self, system: &System) -> Observed {
        if let Self::Group { group: id, broker } = self {
            let cluster = system.cluster();
            let broker = broker.as_deref().map(Arc::from);
            let broker = broker.or_else(|| cluster.coordinator_of(id));
            let group = broker.and_then(|broker| cluster.resident_group_on(id, &broker));
            return Observed::One(
                group.map_or(NULL, |group| json!(LoadedGroup::of(&*group)).into()),
            );
        }
        match system {
            System::Kaas(cluster) => self.on_kaas(cluster),
            System::Kafka(cluster) => self.on_kafka(cluster),
        }
    }

    fn on_kaas(&self, cluster: &Cluster) -> Observed {
        Observed::One(match self {
            Self::Owner { id, via, txn } => return owner(cluster, id, via.as_deref(), *txn),
            Self::Entry { group } => {
                cluster.file_view().and_then(|view| view.entry_of(group)).map_or(NULL, |entry| {
                    object([("broker", string(&*entry.broker)), ("epoch", number(entry.epoch))])
                })
            }
            Self::Resident { broker } => ids(&cluster.resident(broker)),
            Self::List { broker } => ids(&cluster.list(broker)),
            Self::Log { broker } => log(cluster, broker),
            Self::Applied { broker } => {
                cluster.applied(broker).map_or(NULL, |view| Assignment::to_json(view.assignment()))
            }
            Self::File { path, .. } => cluster.file_text(path).map_or(NULL, |text| file(&text)),
            // These are evaluated alike in both systems.
            Self::Group { .. }
            | Self::Client { .. }
            | Self::Readers { .. }
            | Self::Timeline { .. }
            | Self::Count { .. } => NULL,
        })
    }

    /// Evaluates the query on the clients. Other queries give `null`.
    pub(crate) fn on_clients(&self, clients: &Clients, now: Millis) -> Observed {
        Observed::One(match self {
            Self::Client { id } => clients.get(id).map_or(NULL, |client| client_json(client, now)),
            Self::Readers { group } => readers(clients, group),
            _ => NULL,
        })
    }

    /// Queries that apply only to kaas give `null`.
    fn on_kafka(&self, cluster: &kafka::Cluster) -> Observed {
        Observed::One(match self {
            Self::Owner { id, via, .. } => return kafka_owner(cluster, id, via.as_deref()),
            Self::Resident { broker } | Self::List { broker } => {
                array(cluster.resident(broker).iter().map(|id| string(&**id)))
            }
            _ => NULL,
        })
    }

    /// Whether an event is related to the queried state.
    pub(crate) fn concerns(&self, event: &Event) -> bool {
        match self {
            Self::Owner { id, txn: false, .. }
            | Self::Entry { group: id }
            | Self::Group { group: id, .. } => event.group.as_deref() == Some(id),
            // Transactional ids move only when the broker list changes.
            Self::Owner { .. } => matches!(
                event.what,
                EventKind::AssignmentApplied { .. } | EventKind::Recomputed { .. }
            ),
            Self::Timeline { timeline, .. } => match timeline {
                TimelineQuery::Coordinator { of, .. }
                | TimelineQuery::Claimants { of }
                | TimelineQuery::State { of, .. } => event.group.as_deref() == Some(of),
                TimelineQuery::Readers { group, .. } => {
                    group.is_none() || event.group.as_deref() == group.as_deref()
                }
                TimelineQuery::Client { of } => is_of_client(event, of),
            },
            Self::Readers { group } => event.group.as_deref() == Some(group),
            Self::Client { id } => is_of_client(event, id),
            Self::Count { what, .. } => match what {
                CountQuery::Requests(_) => matches!(event.what, EventKind::Answered { .. }),
                CountQuery::Events { kind, .. } => kind.is(event),
            },
            Self::Resident { broker }
            | Self::List { broker }
            | Self::Log { broker }
            | Self::Applied { broker } => event.broker.as_deref() == Some(broker),
            Self::File { path, .. } => match &event.what {
                EventKind::FileWritten { path: written }
                | EventKind::FileWriteFailed { path: written }
                | EventKind::FileRemoved { path: written } => **written == **path,
                _ => false,
            },
        }
    }
}

/// Whether the event belongs to this client or responds to one of its requests.
fn is_of_client(event: &Event, id: &str) -> bool {
    let EventKind::Answered { request, .. } = &event.what else {
        return event.client.as_deref() == Some(id);
    };
    let rest = request.strip_prefix(id);
    rest.is_some_and(|rest| rest.starts_with('/'))
}

fn owner(cluster: &Cluster, id: &str, via: Option<&str>, txn: bool) -> Observed {
    let ask = |via: &str| {
        if txn { cluster.transaction_owner(id, Some(via)) } else { cluster.owner(id, Some(via)) }
    };
    let live = cluster.live();
    let claimants = if txn {
        let claims = live.iter().filter(|broker| ask(broker).broker.as_ref() == Some(*broker));
        array(claims.map(|broker| string(&**broker)))
    } else {
        ids(&cluster.claimants(id))
    };
    let unowned = CoordinatorLookup { broker: None, tier: Tier::None };
    let answers: Vec<_> = match via {
        Some(via) => vec![ask(via)],
        None => live.iter().map(|broker| ask(broker)).collect(),
    };
    let first = answers.first().unwrap_or(&unowned);
    if answers.iter().all(|answer| answer == first) {
        let [broker, tier] = answer_fields(first);
        return Observed::One(object([broker, tier, ("claimants", claimants)]));
    }
    let views = live.iter().zip(&answers).map(|(via, answer)| {
        object(std::iter::once(("via", string(&**via))).chain(answer_fields(answer)))
    });
    Observed::Split(object([("views", array(views)), ("claimants", claimants)]))
}

fn kafka_owner(cluster: &kafka::Cluster, id: &str, via: Option<&str>) -> Observed {
    let live: Vec<_> = match via {
        Some(via) => vec![via],
        None => cluster.live().map(|id| &**id).collect(),
    };
    let answers: Vec<_> = live.iter().map(|via| cluster.leader_via(id, via)).collect();
    let claimants = ("claimants", ids(&cluster.claimants(id)));
    let broker =
        |leader: Option<&Arc<str>>| ("broker", string_or_null(leader.map(|leader| &**leader)));
    let first = answers.first().copied().flatten();
    if answers.iter().all(|answer| *answer == first) {
        let partition = ("partition", number(cluster.partition(id)));
        return Observed::One(object([broker(first), partition, claimants]));
    }
    let views = live.iter().zip(answers);
    let views = views.map(|(via, leader)| object([("via", string(*via)), broker(leader)]));
    Observed::Split(object([("views", array(views)), claimants]))
}

/// The `expectClient` value.
fn client_json(client: &Consumer, now: Millis) -> Json {
    let of_each = |offsets: Vec<(Partition, i64)>| {
        let offsets = offsets.into_iter();
        object(offsets.map(|(partition, offset)| (name(&partition), number(offset))))
    };
    let held = client.positions();
    let mut fields = members(&client_facts(client)).to_vec();
    let more = [
        ("state", string(client.state().as_str())),
        ("assignment", assignment(held)),
        ("rebalances", number(client.assignments_received())),
        ("lastError", string_or_null(client.last_error().map(ErrorCode::as_str))),
        ("positions", of_each(held.offsets(now))),
        ("committed", of_each(held.commits().map(|(at, offset)| (at.clone(), offset)).collect())),
    ];
    let member_state = client.member_state().map(|state| ("memberState", string(state.as_str())));
    fields.extend(members(&object(more.into_iter().chain(member_state))).iter().cloned());
    object(fields.into_iter().map(|field| (field.key, field.value)))
}

/// The fields of a client that references can name.
pub(crate) fn client_facts(client: &Consumer) -> Json {
    object([
        ("memberId", string(&**client.member_id())),
        ("generationId", number(client.generation())),
        ("coordinator", string_or_null(client.coordinator().map(|broker| &**broker))),
    ])
}

fn assignment(held: &Positions) -> Json {
    let topics = grouped(held.partitions().map(|at| (&at.topic, at.partition)));
    let topics = topics.into_iter();
    object(
        topics.map(|(topic, partitions)| {
            (topic.to_string(), array(partitions.into_iter().map(number)))
        }),
    )
}

fn readers(clients: &Clients, group: &str) -> Json {
    let own = || clients.iter().filter(|(_, client)| *client.settings().group == *group);
    let held = own().flat_map(|(id, client)| {
        let partitions = client.consumed();
        partitions.map(move |partition| (partition.clone(), id.clone()))
    });
    let mut held = grouped(held);
    held.order_by(|(left, _), (right, _)| left.cmp(right));
    let most = held.iter().map(|(_, readers)| readers.len()).max();
    let read: BTreeSet<&Partition> = held.iter().map(|(partition, _)| partition).into_set();
    let wanted: BTreeSet<Partition> =
        own().flat_map(|(_, client)| client.subscribed_partitions()).into_set();
    let unread = wanted.iter().filter(|partition| !read.contains(partition));
    object([
        ("unread", number(u64_of(unread.count()))),
        ("maxReaders", number(most.unwrap_or_default())),
        (
            "partitions",
            object(held.iter().map(|(partition, readers)| (name(partition), ids(readers)))),
        ),
    ])
}

fn answer_fields(answer: &CoordinatorLookup) -> [(&'static str, Json); 2] {
    [("broker", string_or_null(answer.broker.as_deref())), ("tier", string(answer.tier.as_str()))]
}

fn log(cluster: &Cluster, broker: &str) -> Json {
    array(cluster.log(broker).iter().map(|line| {
        let event = match line.event {
            MoveDirection::Away => "moved-away",
            MoveDirection::Here => "moved-here",
        };
        object([
            ("event", string(event)),
            ("group", string(&*line.group)),
            ("from", string(&*line.from)),
            ("to", string(&*line.to)),
            ("assignmentVersion", number(line.assignment_version)),
        ])
    }))
}

fn file(text: &str) -> Json {
    match json::parse(text) {
        Ok(value) => value,
        Err(_) => object([("unparsable", truth(true))]),
    }
}

fn ids<T: AsRef<str>>(ids: &[T]) -> Json {
    array(ids.iter().map(|id| string(id.as_ref())))
}
