//! What brokers and groups went through, as bands of time.

use std::collections::BTreeMap;
use std::sync::Arc;

use orrery::client::State;
use orrery::protocol::event::{Event, EventKind};
use orrery::scenario::Playback;

use crate::app::events;
use crate::app::messages::{keys, say};
use crate::widgets::ui;

/// One lane for each broker and group, by id.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Lanes {
    /// Brokers: `up` and `down`.
    pub brokers: Vec<(Arc<str>, Lane)>,
    /// Groups: Kafka's names of their states.
    pub groups: Vec<(Arc<str>, Lane)>,
    /// Clients with their groups: what they do, by the words of scenarios.
    pub clients: Vec<(Arc<str>, Arc<str>, Lane)>,
}

/// One row of bands.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Lane {
    /// In the order of time.
    pub bands: Vec<Band>,
    /// Virtual ms at which clients were refused.
    pub errors: Vec<u64>,
}

/// A stretch of time in one state.
#[derive(Clone, Debug, PartialEq)]
pub struct Band {
    /// Its first virtual ms.
    pub from: u64,
    /// The first ms after it; `None`: it lasts.
    pub to: Option<u64>,
    /// The state.
    pub kind: &'static str,
    /// The broker that has the group.
    pub broker: Option<Arc<str>>,
}

impl Lanes {
    /// The lanes of a playback.
    pub fn new(playback: &Playback) -> Self {
        let mut brokers: BTreeMap<Arc<str>, Lane> = BTreeMap::new();
        let mut groups: BTreeMap<Arc<str>, Lane> = BTreeMap::new();
        for broker in playback.snapshot(0).brokers {
            brokers.entry(broker.id).or_default().begin(0, "up", None);
        }
        let mut clients: BTreeMap<Arc<str>, (Arc<str>, Lane)> = BTreeMap::new();
        for event in playback.events() {
            if let (Some(client), Some(group)) = (&event.client, &event.group) {
                let (_, lane) = clients
                    .entry(client.clone())
                    .or_insert((group.clone(), Lane::default()));
                lane.see_client(event);
                continue;
            }
            let broker = event.broker.as_ref();
            let lane = broker.map(|broker| brokers.entry(broker.clone()).or_default());
            match (&event.what, lane) {
                (EventKind::BrokerStopped, Some(lane)) => {
                    lane.begin(event.at, "down", None);
                    let here = groups.iter_mut().map(|(_, lane)| lane);
                    for lane in here.filter(|lane| lane.is_at(broker)) {
                        lane.begin(event.at, NOWHERE, None);
                    }
                }
                (EventKind::BrokerStarted, Some(lane)) => lane.begin(event.at, "up", None),
                (EventKind::BrokerDrains, Some(lane)) => lane.begin(event.at, "drains", None),
                _ => {}
            }
            let Some(group) = &event.group else { continue };
            let lane = groups.entry(group.clone()).or_default();
            match &event.what {
                EventKind::StateChanged { to, .. } => lane.begin(event.at, to, broker),
                EventKind::GroupLoaded { state, .. } => lane.begin(event.at, state, broker),
                EventKind::GroupCreated if !lane.is_at(broker) => {
                    lane.begin(event.at, "Empty", broker)
                }
                EventKind::GroupLost { .. }
                | EventKind::GroupRelinquished { .. }
                | EventKind::GroupUnloaded
                | EventKind::GroupRemoved
                    if lane.is_at(broker) =>
                {
                    lane.begin(event.at, NOWHERE, None);
                }
                _ => {}
            }
            if events::error(event).is_some() && lane.errors.last() != Some(&event.at) {
                lane.errors.push(event.at);
            }
        }
        let pairs = |lanes: BTreeMap<Arc<str>, Lane>| {
            let lanes = lanes.iter();
            lanes.map(|(id, lane)| (id.clone(), lane.clone())).collect()
        };
        let clients = clients.iter();
        let clients = clients.map(|(id, (group, lane))| (id.clone(), group.clone(), lane.clone()));
        Self {
            clients: clients.collect(),
            brokers: pairs(brokers),
            groups: pairs(groups),
        }
    }
}

impl Lane {
    /// Takes in what happens to a client.
    fn see_client(&mut self, event: &Event) {
        match &event.what {
            EventKind::ClientStarted | EventKind::CoordinatorLost { .. } => {
                self.begin(event.at, State::Rediscovering.as_str(), None);
            }
            EventKind::CoordinatorFound { .. } | EventKind::ClientCalled { .. } => {
                self.begin(event.at, State::Rebalancing.as_str(), None);
            }
            EventKind::ClientAssigned { .. } => self.begin(event.at, State::Stable.as_str(), None),
            EventKind::ClientPaused => self.begin(event.at, State::Paused.as_str(), None),
            EventKind::ClientResumed => {
                let before = self.bands.iter().rev().nth(1);
                let before = before.map_or(State::Rebalancing.as_str(), |before| before.kind);
                self.begin(event.at, before, None);
            }
            EventKind::ClientEnded | EventKind::ClientFenced => {
                self.begin(event.at, State::Dead.as_str(), None)
            }
            EventKind::ClientRefused { .. } if self.errors.last() != Some(&event.at) => {
                self.errors.push(event.at);
            }
            _ => {}
        }
    }

    fn begin(&mut self, at: u64, kind: &'static str, broker: Option<&Arc<str>>) {
        let goes_on = |last: &Band| last.to.is_none() && last.kind == kind;
        if self
            .bands
            .last()
            .is_some_and(|last| goes_on(last) && last.broker.as_ref() == broker)
        {
            return;
        }
        self.end(at);
        self.bands.push(Band {
            from: at,
            to: None,
            kind,
            broker: broker.cloned(),
        });
    }

    fn end(&mut self, at: u64) {
        if let Some(last) = self.bands.last_mut() {
            last.to.get_or_insert(at);
        }
        if self
            .bands
            .last()
            .is_some_and(|last| last.to == Some(last.from))
        {
            self.bands.pop();
        }
    }

    fn is_at(&self, broker: Option<&Arc<str>>) -> bool {
        let last = self.bands.last();
        last.is_some_and(|last| last.to.is_none() && last.broker.as_ref() == broker)
    }
}

impl Band {
    /// What it shows, in a sentence.
    pub fn title(&self) -> String {
        let state = match &self.broker {
            Some(broker) => format!("{} · {}", self.kind, broker),
            None => self.kind.to_owned(),
        };
        let from = say(keys::RUN_BAND).name("state", &state);
        from.name("time", &ui::clock(self.from)).text()
    }
}

/// A group that no broker has in memory: its consumers go on with what they have.
pub const NOWHERE: &str = "nowhere";

#[cfg(test)]
mod tests {

    use super::*;

    #[test]
    fn a_group_is_drawn_where_it_lives_and_otherwise_while_nobody_has_it() {
        let story = crate::views::cluster::model::story::example().unwrap();
        let playback = Playback::new(story, 120_000).unwrap();
        let lanes = Lanes::new(&playback);
        let told = |lanes: &[(Arc<str>, Lane)], id: &str| {
            let (_, lane) = lanes.iter().find(|(own, _)| **own == *id).unwrap();
            let bands = lane.bands.iter();
            let bands =
                bands.map(|band| format!("{}-{} {}", band.from, band.to.unwrap_or(0), band.kind));
            bands.collect::<Vec<_>>()
        };
        assert_eq!(
            told(&lanes.brokers, "kaas-1"),
            ["0-60000 up", "60000-0 down"]
        );
        assert_eq!(
            told(&lanes.groups, "billing"),
            [
                "0-3000 PreparingRebalance",
                "3000-60000 Stable",
                "60000-63100 nowhere",
                "63100-66100 PreparingRebalance",
                "66100-0 Stable"
            ]
        );
        let client = lanes.clients.iter().find(|(id, ..)| **id == *"billing-1");
        let (id, group, lane) = client.unwrap().clone();
        assert_eq!(*group, *"billing");
        assert_eq!(
            told(&[(id, lane)], "billing-1"),
            [
                "0-3000 rebalancing",
                "3000-63000 stable",
                "63000-63100 rediscovering",
                "63100-66100 rebalancing",
                "66100-0 stable"
            ]
        );
    }
}
