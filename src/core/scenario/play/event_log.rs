//! The history of a run, for `expectTimeline` and `expectCount`.

use std::sync::Arc;

use orrery_model::base::cast::u64_of;
use orrery_model::base::json::Json;
use orrery_model::base::time::Millis;
use orrery_model::client::positions::name;
use orrery_model::client::{Clients, Consumer};
use orrery_model::protocol::Timer;
use orrery_model::protocol::api::ErrorCode;
use orrery_model::protocol::event::{Event, EventKind};
use orrery_model::protocol::group::GroupState;
use orrery_model::sim::{SentRequest, Simulation, System};

use super::query::Observed;
use crate::Scenario;
use crate::step::{Action, CountQuery, RequestFilter, StateQuery, TimelineQuery};
use crate::value::{NULL, array, member, number, string, string_or_null};

/// A log without old traffic keeps at least this many of the latest events, so a short run is whole.
const RECENT_EVENTS: usize = 1 << 14;

/// All events so far, and the changes of each value that a timeline names.
#[derive(Debug, Default)]
pub(crate) struct EventLog {
    /// Oldest first.
    pub(crate) events: Vec<Event>,
    /// If old traffic is dropped, the number of events at the start that have none left.
    thinned: Option<usize>,
    /// The number of events that were dropped.
    pub(crate) omitted: u64,
    timelines: Vec<(TimelineQuery, Vec<(Millis, Json)>)>,
    /// The clients' revision at the last sample.
    revision: u64,
}

impl EventLog {
    /// Starts tracking the scenario's timelines.
    pub(crate) fn of(scenario: &Scenario, system: &System) -> Self {
        let mut log = Self::default();
        for step in &scenario.steps {
            if let Action::Expect(expectation) = &step.action
                && let StateQuery::Timeline { timeline, .. } = &expectation.query
                && log.timelines.iter().all(|(known, _)| known != timeline)
            {
                log.timelines.push((timeline.clone(), Vec::new()));
            }
        }
        log.sample(system, &Clients::default());
        log
    }

    /// Drops old events of traffic from now on, which no expectation counts.
    pub(crate) const fn drop_old_traffic(&mut self) {
        self.thinned = Some(0);
    }

    /// Whether any value is tracked.
    pub(crate) const fn has_timelines(&self) -> bool {
        !self.timelines.is_empty()
    }

    /// Appends events, and samples the timelines in each intermediate state and the current one.
    pub(crate) fn append(
        &mut self,
        events: Vec<Event>,
        states: &[System],
        simulation: &Simulation,
    ) {
        self.events.extend(events);
        if let Some(thinned) = &mut self.thinned
            && self.events.len() > *thinned + 2 * RECENT_EVENTS
        {
            let old = *thinned..self.events.len() - RECENT_EVENTS;
            let traffic = self.events.extract_if(old, |event| event.what.is_traffic());
            self.omitted += u64_of(traffic.count());
            *thinned = self.events.len() - RECENT_EVENTS;
        }
        for state in states.iter().chain([simulation.system()]) {
            self.sample(state, simulation.clients());
        }
    }

    /// Samples the tracked values. The last sample of a millisecond wins.
    fn sample(&mut self, system: &System, clients: &Clients) {
        let now = system.cluster().now();
        let before = std::mem::replace(&mut self.revision, clients.revision());
        for (timeline, values) in &mut self.timelines {
            let is_known = matches!(timeline, TimelineQuery::Readers { .. }) && !values.is_empty();
            if is_known && before == self.revision {
                continue;
            }
            let value = timeline.value(system, clients);
            if values.last().is_some_and(|(at, _)| *at == now) {
                values.pop();
            }
            if values.last().is_none_or(|(_, last)| *last != value) {
                values.push((now, value));
            }
        }
    }

    /// Evaluates any query, on the log or on the current state.
    pub(crate) fn evaluate(&self, query: &StateQuery, simulation: &Simulation) -> Observed {
        let now = simulation.now();
        match query {
            StateQuery::Timeline { timeline, from, changes } => {
                let values = self.values(timeline, *from);
                Observed::One(if *changes {
                    number(values.len().saturating_sub(1))
                } else {
                    array(values.into_iter().map(|(at, value)| array([number(at), value])))
                })
            }
            StateQuery::Count { what, from } => Observed::One(number(match what {
                CountQuery::Requests(filter) => {
                    let counts = |sent: &&SentRequest| {
                        (*from..=now).contains(&sent.arrives_at) && matches_request(filter, sent)
                    };
                    u64_of(simulation.network().requests().filter(counts).count())
                }
                CountQuery::Events { kind, broker, group } => {
                    let counts = |event: &&Event| {
                        event.at >= *from
                            && kind.is(event)
                            && passes(broker.as_deref(), event.broker.as_ref())
                            && passes(group.as_deref(), event.group.as_ref())
                    };
                    u64_of(self.events.iter().filter(counts).count())
                }
            })),
            query if query.is_of_clients() => query.on_clients(simulation.clients(), now),
            _ => query.on_system(simulation.system()),
        }
    }

    /// The value at `from`, and each change since.
    fn values(&self, timeline: &TimelineQuery, from: Millis) -> Vec<(Millis, Json)> {
        let own = self.timelines.iter().find(|(known, _)| known == timeline);
        let values = own.map(|(_, values)| values.as_slice()).unwrap_or_default();
        let (before, after): (Vec<_>, Vec<_>) =
            values.iter().cloned().partition(|(at, _)| *at <= from);
        let first = before.into_iter().next_back().map(|(_, value)| (from, value));
        first.into_iter().chain(after).collect()
    }
}

fn matches_request(filter: &RequestFilter, sent: &SentRequest) -> bool {
    filter.rpc == sent.api.as_str()
        && passes(filter.client.as_deref(), Some(&sent.client))
        && passes(filter.broker.as_deref(), Some(&sent.broker))
        && passes(filter.group.as_deref(), sent.group.as_ref())
        && (filter.error.is_none() || filter.error.as_deref() == sent.error.map(ErrorCode::as_str))
}

fn passes(filter: Option<&str>, own: Option<&Arc<str>>) -> bool {
    filter.is_none_or(|filter| own.is_some_and(|own| **own == *filter))
}

impl TimelineQuery {
    fn value(&self, system: &System, clients: &Clients) -> Json {
        let field = |query: &StateQuery, field: &str| {
            let observed = query.on_system(system);
            member(observed.value(), field).cloned().unwrap_or(NULL)
        };
        match self {
            Self::Coordinator { of, broker } => {
                let lowest = || system.cluster().live_brokers().first().map(ToString::to_string);
                match broker.clone().or_else(lowest) {
                    None => string_or_null(None),
                    Some(via) => field(&StateQuery::owner(of, Some(via)), "broker"),
                }
            }
            Self::Claimants { of } => field(&StateQuery::owner(of, None), "claimants"),
            Self::State { of, broker } => {
                let query = StateQuery::Group { group: of.clone(), broker: broker.clone() };
                field(&query, "state")
            }
            Self::Client { of } => {
                clients.get(of).map_or(NULL, |client| string(client.state().as_str()))
            }
            Self::Readers { of, group } => {
                let reads = |client: &Consumer| {
                    let passes = |group: &String| *client.settings().group == **group;
                    let mut held = client.positions().partitions();
                    group.as_ref().is_none_or(passes) && held.any(|at| name(at) == *of)
                };
                let readers = clients.iter().filter(|(_, client)| reads(client));
                array(readers.map(|(id, _)| string(&**id)))
            }
        }
    }
}

impl crate::step::EventFilter {
    pub(crate) fn is(self, event: &Event) -> bool {
        let (what, timer) = (&event.what, event.because.timer());
        match self {
            Self::MemberAdded => matches!(what, EventKind::MemberAdded { .. }),
            Self::MemberTimeout => {
                matches!(what, EventKind::MemberRemoved { .. }) && timer.is_some()
            }
            Self::PollTimeout => timer == Some(Timer::MaxPollInterval),
            Self::OffsetsRemoved => matches!(what, EventKind::OffsetsRemoved { .. }),
            Self::Rebalance => matches!(
                what,
                EventKind::StateChanged { to: GroupState::PreparingRebalance, .. }
                    | EventKind::GroupEpochBumped { .. }
            ),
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
