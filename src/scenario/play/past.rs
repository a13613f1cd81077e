//! What happened so far, for expectations that look back. docs/SCENARIO.md, Expectations.

use std::sync::Arc;

use super::look::Seen;
use super::mail::Mail;
use super::world::World;
use crate::base::cast::u64_of;
use crate::base::json::Json;
use crate::base::time::Millis;
use crate::client::positions::name;
use crate::client::{Clients, Consumer};
use crate::protocol::event::{Event, EventKind};
use crate::scenario::Scenario;
use crate::scenario::step::{Action, Counted, Follow, StateQuery};
use crate::scenario::value::{NULL, array, member, number, string, string_or_null};

/// Everything that happened, and the values that a file's timelines ask for.
#[derive(Debug, Default)]
pub(crate) struct Past {
    /// In order.
    pub(crate) events: Vec<Event>,
    followed: Vec<(Follow, Vec<(Millis, Json)>)>,
    /// What the clients were when they were looked at last.
    revision: u64,
}

impl Past {
    /// Follows what the expectations of a scenario ask for, from now on.
    pub(crate) fn of(scenario: &Scenario, world: &World) -> Self {
        let mut past = Self::default();
        for step in &scenario.steps {
            if let Action::Expect(expectation) = &step.action
                && let StateQuery::Timeline { follow, .. } = &expectation.look
                && past.followed.iter().all(|(known, _)| known != follow)
            {
                past.followed.push((follow.clone(), Vec::new()));
            }
        }
        past.see(world, &Clients::default());
        past
    }

    /// Whether it must see every moment.
    pub(crate) const fn follows(&self) -> bool {
        !self.followed.is_empty()
    }

    /// Takes down the values at one moment. Only the last one of a ms counts.
    pub(crate) fn see(&mut self, world: &World, clients: &Clients) {
        let now = world.now();
        let before = std::mem::replace(&mut self.revision, clients.revision());
        for (follow, values) in &mut self.followed {
            let is_known = matches!(follow, Follow::Readers { .. }) && !values.is_empty();
            if is_known && before == self.revision {
                continue;
            }
            let value = follow.value(world, clients);
            if values.last().is_some_and(|(at, _)| *at == now) {
                values.pop();
            }
            if values.last().is_none_or(|(_, last)| *last != value) {
                values.push((now, value));
            }
        }
    }

    /// What an expectation looks at: in the past, or in the present.
    pub(crate) fn look(&self, look: &StateQuery, world: &World, mail: &Mail) -> Seen {
        match look {
            StateQuery::Timeline {
                follow,
                from,
                changes,
            } => {
                let values = self.values(follow, *from);
                Seen::One(if *changes {
                    number(values.len().saturating_sub(1))
                } else {
                    array(
                        values
                            .into_iter()
                            .map(|(at, value)| array([number(at), value])),
                    )
                })
            }
            StateQuery::Count { what, from } => Seen::One(number(match what {
                Counted::Requests(asked) => mail.count(asked, *from, world.now()),
                Counted::Events {
                    kind,
                    broker,
                    group,
                } => {
                    let counts = |event: &&Event| {
                        event.at >= *from
                            && kind.is(&event.what)
                            && is_asked(broker.as_deref(), event.broker.as_ref())
                            && is_asked(group.as_deref(), event.group.as_ref())
                    };
                    u64_of(self.events.iter().filter(counts).count())
                }
            })),
            look if look.is_of_clients() => look.at_clients(&mail.clients, world.now()),
            _ => world.look(look),
        }
    }

    /// The value at `from`, and each change since.
    fn values(&self, follow: &Follow, from: Millis) -> Vec<(Millis, Json)> {
        let own = self.followed.iter().find(|(known, _)| known == follow);
        let values = own.map(|(_, values)| values.as_slice()).unwrap_or_default();
        let (before, after): (Vec<_>, Vec<_>) =
            values.iter().cloned().partition(|(at, _)| *at <= from);
        let first = before
            .into_iter()
            .next_back()
            .map(|(_, value)| (from, value));
        first.into_iter().chain(after).collect()
    }
}

fn is_asked(asked: Option<&str>, own: Option<&Arc<str>>) -> bool {
    asked.is_none_or(|asked| own.is_some_and(|own| **own == *asked))
}

impl Follow {
    fn value(&self, world: &World, clients: &Clients) -> Json {
        let field = |look: &StateQuery, field: &str| {
            let seen = world.look(look);
            member(seen.value(), field).cloned().unwrap_or(NULL)
        };
        match self {
            Self::Coordinator { of, broker } => {
                let lowest = || world.live().first().map(ToString::to_string);
                match broker.clone().or_else(lowest) {
                    None => string_or_null(None),
                    Some(via) => field(&StateQuery::owner(of, Some(via)), "broker"),
                }
            }
            Self::Claimants { of } => field(&StateQuery::owner(of, None), "claimants"),
            Self::State { of, broker } => {
                let look = StateQuery::Group {
                    group: of.clone(),
                    broker: broker.clone(),
                };
                field(&look, "state")
            }
            Self::Client { of } => clients
                .get(of)
                .map_or(NULL, |client| string(client.state().as_str())),
            Self::Readers { of, group } => {
                let reads = |client: &Consumer| {
                    let is_asked = |group: &String| *client.settings().group == **group;
                    let mut held = client.held().partitions();
                    group.as_ref().is_none_or(is_asked) && held.any(|at| name(at) == *of)
                };
                let readers = clients.iter().filter(|(_, client)| reads(client));
                array(readers.map(|(id, _)| string(&**id)))
            }
        }
    }
}

impl crate::scenario::step::EventFilter {
    pub(crate) const fn is(self, what: &EventKind) -> bool {
        match self {
            Self::Rebalance => {
                matches!(what, EventKind::StateChanged { to, .. } if matches!(to.as_bytes(), b"PreparingRebalance"))
            }
            Self::Recompute => matches!(what, EventKind::Recomputed { .. }),
            Self::Move => matches!(
                what,
                EventKind::GroupLost { .. }
                    | EventKind::GroupRelinquished { .. }
                    | EventKind::GroupUnloaded
            ),
        }
    }
}
