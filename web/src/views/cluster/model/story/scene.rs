//! Who stands where at one moment of a story.

use std::rc::Rc;
use std::sync::Arc;

use orrery::base::collect::grouped;
use orrery::client::State;
use orrery::sim::{BrokerSnapshot, ClientSnapshot, GroupSnapshot, Snapshot};

/// A broker with the groups and clients that are there.
#[derive(Clone, Debug, PartialEq)]
pub struct Place {
    /// The broker; `None`: clients that look for their coordinator, or have ended.
    pub broker: Option<BrokerSnapshot>,
    /// Groups, by id.
    pub groups: Vec<Rc<Here>>,
}

/// A group at a broker.
#[derive(Clone, Debug, PartialEq)]
pub struct Here {
    /// Its id.
    pub id: Arc<str>,
    /// The group, if the broker coordinates it.
    pub own: Option<GroupSnapshot>,
    /// Whether it is only left over in memory here.
    pub ghost: bool,
    /// Its clients that take this broker for their coordinator.
    pub clients: Vec<ClientSnapshot>,
}

/// All places: brokers in slot order, then clients that are nowhere.
pub fn places(picture: &Snapshot) -> Vec<Place> {
    let brokers = picture.brokers.iter().map(Some).chain([None]);
    let places = brokers.map(|broker| {
        let id = broker.map(|broker| &broker.id);
        let clients = picture.clients.iter();
        let clients = clients.filter(|client| client.coordinator.as_ref() == id);
        let mut clients = grouped(clients.map(|client| (client.group.clone(), client.clone())));
        let groups = picture.groups.iter().filter_map(|group| {
            let is_own = group.coordinator.as_ref() == id;
            let ghost = !is_own && id.is_some_and(|id| group.resident_on.contains(id));
            let at = clients.iter().position(|(of, _)| *of == group.id);
            let clients = at.map(|at| clients.swap_remove(at).1).unwrap_or_default();
            let is_here = is_own || ghost || !clients.is_empty();
            is_here.then(|| {
                Rc::new(Here {
                    id: group.id.clone(),
                    own: is_own.then(|| group.clone()),
                    ghost,
                    clients,
                })
            })
        });
        Place {
            groups: groups.collect(),
            broker: broker.cloned(),
        }
    });
    let mut places: Vec<Place> = places.collect();
    if places.last().is_some_and(|last| last.groups.is_empty()) {
        places.pop();
    }
    places
}

/// How many clients of a group are in which state, the most common one first.
pub fn states(clients: &[ClientSnapshot]) -> Vec<(State, usize)> {
    let mut states: Vec<(State, usize)> = Vec::new();
    for client in clients {
        match states.iter_mut().find(|(state, _)| *state == client.state) {
            Some((_, count)) => *count += 1,
            None => states.push((client.state, 1)),
        }
    }
    states.sort_by(|(_, one), (_, other)| other.cmp(one));
    states
}

#[cfg(test)]
mod tests {
    use orrery::scenario::Playback;

    use super::*;

    #[test]
    fn clients_stand_where_they_look_for_their_group() {
        let story = crate::views::cluster::model::story::example().unwrap();
        let playback = Playback::new(story, 120_000).unwrap();
        let told = |at: u64| -> Vec<String> {
            let picture = playback.snapshot(playback.frames_by(at));
            let places = places(&picture).into_iter().map(|place| {
                let groups = place.groups.iter().map(|group| {
                    let mark = match (&group.own, group.ghost) {
                        (Some(_), _) => "",
                        (None, true) => "~",
                        (None, false) => "?",
                    };
                    format!(" {}{mark}{}", group.id, group.clients.len())
                });
                let broker = place.broker.map(|broker| broker.id.to_string());
                format!(
                    "{}:{}",
                    broker.unwrap_or_default(),
                    groups.collect::<String>()
                )
            });
            places.collect()
        };
        assert_eq!(
            told(60_000),
            ["kaas-0: payments3", "kaas-1: billing3", "kaas-2: orders3"]
        );
        // Their next heartbeat tells them, and they look for another coordinator.
        assert_eq!(
            told(63_000),
            [
                "kaas-0: payments3",
                "kaas-1:",
                "kaas-2: billing0 orders3",
                ": billing?3"
            ]
        );
        assert_eq!(
            told(119_000),
            ["kaas-0: payments3", "kaas-1:", "kaas-2: billing3 orders3"]
        );
    }
}
