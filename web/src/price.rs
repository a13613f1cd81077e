//! What each variant of a design rule would cost the cluster on the stage: the same steps, played under it.

use orrery::base::cast::usize_of;
use orrery::cluster::Cluster;
use orrery::command::{Command, Setup};
use orrery::protocol::event::{Event, EventKind};
use orrery::sim::session::Session;

/// What a price counts.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Unit {
    /// Groups that got another coordinator, over all steps.
    Moves,
    /// Copies that stay in the memory of brokers that do not coordinate them, after every broker has swept.
    Ghosts,
    /// Groups that a broker dropped although it coordinates them.
    Dropped,
    /// Groups that brokers list and do not coordinate, after every broker has read and before it sweeps.
    Listed,
    /// First joins that were refused.
    Refused,
}

/// Why there is no price.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Unpriced {
    /// Groups times steps are more than [`LIMIT`].
    TooMuch,
    /// Under this variant a command of the session is refused.
    Unplayable,
}

/// Plays the steps up to the present one under a variant of a rule, and counts.
pub fn of(session: &Session, rule: &str, variant: &str, unit: Unit) -> Result<usize, Unpriced> {
    let steps = usize_of(session.cursor());
    if session.cluster().group_ids().len() * steps > LIMIT {
        return Err(Unpriced::TooMuch);
    }
    let mut setup: Setup = session.setup().clone();
    setup.rules.set(rule, variant).ok_or(Unpriced::Unplayable)?;
    let mut count = 0;
    let mut replay = Session::new(setup).map_err(|_| Unpriced::Unplayable)?;
    for step in session.steps().iter().take(steps) {
        replay
            .push(step.edit.clone())
            .map_err(|_| Unpriced::Unplayable)?;
        let events = replay.last_step().map(|step| &*step.events);
        count += match unit {
            Unit::Moves => usize_of(replay.turnover().moved),
            Unit::Dropped => dropped(replay.cluster(), events.unwrap_or_default()),
            Unit::Refused => refused(events.unwrap_or_default()),
            Unit::Ghosts | Unit::Listed => 0,
        };
    }
    Ok(count + to_come(replay.cluster(), unit))
}

/// What shows only when every broker has read the file, and then swept.
fn to_come(cluster: &Cluster, unit: Unit) -> usize {
    let mut cluster = cluster.clone();
    let mut carry_out = |command| {
        let done = cluster.apply(&command);
        debug_assert!(done.is_ok(), "reading and sweeping are never refused");
        cluster.take_events()
    };
    carry_out(Command::Read);
    match unit {
        Unit::Moves | Unit::Refused => 0,
        Unit::Listed => listed(&cluster),
        Unit::Dropped => {
            let events = carry_out(Command::Sweep);
            dropped(&cluster, &events)
        }
        Unit::Ghosts => {
            carry_out(Command::Sweep);
            let brokers = cluster.broker_views();
            brokers.iter().map(|broker| usize_of(broker.ghosts)).sum()
        }
    }
}

/// Groups that left the memory of a broker which both tiers together name.
fn dropped(cluster: &Cluster, events: &[Event]) -> usize {
    let wrongly = |event: &&Event| {
        let left = matches!(
            event.what,
            EventKind::GroupLost { .. } | EventKind::GroupRelinquished { .. }
        );
        let (Some(broker), Some(group)) = (&event.broker, &event.group) else {
            return false;
        };
        let coordinates = cluster.applied(broker).is_some_and(|view| {
            view.entry(group).or_else(|| view.hash_answer(group)) == Some(&**broker)
        });
        left && coordinates
    };
    events.iter().filter(wrongly).count()
}

fn refused(events: &[Event]) -> usize {
    let refusals = events
        .iter()
        .filter(|event| matches!(event.what, EventKind::JoinRefused));
    refusals.count()
}

fn listed(cluster: &Cluster) -> usize {
    let wrongly = |broker: &std::sync::Arc<str>| {
        let view = cluster.applied(broker);
        let elsewhere = cluster
            .list(broker)
            .into_iter()
            .filter(|group| view.is_some_and(|view| view.owner(group).broker != Some(&**broker)));
        elsewhere.count()
    };
    cluster.live().iter().map(wrongly).sum()
}

/// Groups times steps that are played at most: some 30 ms for each variant.
pub const LIMIT: usize = 50_000;
