//! Predicts each broker's next assignment load and takeover sweep.

use std::sync::Arc;

use super::Cluster;
use crate::base::cast::u32_of;
use crate::base::time::Millis;
use crate::kaas::command::Clock;
use crate::kaas::coordinator::Broker;
use crate::kaas::files::AssignmentFile;
use crate::kaas::ownership::View;
use crate::kaas::sweep;

/// A running broker's pending assignment load or sweep.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct PendingLoad {
    /// The broker id.
    pub broker: Arc<str>,
    /// The version that the broker will load, or `None` if only the sweep is pending.
    pub version: Option<i64>,
    /// The number of groups that the sweep will drop.
    pub drops: u32,
    /// The virtual time in ms of the load, or `None` if it needs a command.
    pub at: Option<Millis>,
}

impl Cluster {
    /// Returns the pending loads and sweeps, sorted by broker.
    #[must_use]
    pub fn upcoming(&self) -> Vec<PendingLoad> {
        let file = match &self.files.assignment {
            AssignmentFile::Read(view) => Some(view),
            AssignmentFile::Missing | AssignmentFile::Unreadable => None,
        };
        let running = self.brokers.values().filter(|broker| broker.up);
        running
            .filter_map(|broker| {
                let unread = file.filter(|view| {
                    let accepted = broker.accepts_file(view.assignment(), self.lease.epoch);
                    broker.reads() && accepted.is_ok()
                });
                let (previous, next) = match (unread, &broker.unswept) {
                    (Some(view), _) => (broker.applied.as_deref(), view),
                    (None, Some(previous)) => (previous.as_deref(), broker.applied.as_ref()?),
                    (None, None) => return None,
                };
                Some(PendingLoad {
                    broker: broker.id.clone(),
                    version: unread.map(|view| view.assignment().assignment_version),
                    drops: self.drops(broker, previous, next),
                    at: unread.and_then(|_| self.next_read(&broker.id)),
                })
            })
            .collect()
    }

    fn drops(&self, broker: &Broker, previous: Option<&View>, next: &View) -> u32 {
        let resident = broker.resident.keys();
        let taken = sweep::sweep(&broker.id, resident, previous, next, &self.design);
        u32_of(taken.lost.len())
    }

    /// Returns the time at which a broker next polls `assignment.json`.
    fn next_read(&self, broker: &str) -> Option<Millis> {
        let interval = (self.clock == Clock::Auto).then(|| self.config_of(broker).file_poll_ms)?;
        self.now.checked_div(interval)?.checked_add(1)?.checked_mul(interval)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::kaas::command::{Apply, ApplyWord, Command, Setup};

    #[test]
    fn upcoming_lists_pending_loads_and_sweeps() {
        let mut cluster = Cluster::new(&Setup::default()).unwrap();
        assert_eq!(cluster.upcoming(), []);
        for command in [
            Command::Touch { group: "search".to_owned(), broker: None },
            Command::Drain { broker: "kaas-1".to_owned() },
            Command::Recompute { apply: Some(Apply::Word(ApplyWord::None)) },
        ] {
            cluster.apply(&command).unwrap();
        }
        let pending = |cluster: &Cluster| -> Vec<_> {
            let upcoming = cluster.upcoming().into_iter();
            upcoming
                .map(|next| (next.broker.to_string(), next.version, next.drops, next.at))
                .collect()
        };
        let read = |broker: &str, drops| (broker.to_owned(), Some(2), drops, None);
        assert_eq!(pending(&cluster), [read("kaas-0", 0), read("kaas-1", 1), read("kaas-2", 0)]);
        cluster.apply(&Command::Read).unwrap();
        let sweep = |broker: &str, drops| (broker.to_owned(), None, drops, None);
        assert_eq!(pending(&cluster), [sweep("kaas-0", 0), sweep("kaas-1", 1), sweep("kaas-2", 0)]);
        cluster.apply(&Command::Sweep).unwrap();
        assert_eq!(pending(&cluster), []);
    }

    #[test]
    fn auto_clock_schedules_the_load_at_the_next_poll() {
        let setup = Setup { clock: Clock::Auto, ..Setup::default() };
        let mut cluster = Cluster::new(&setup).unwrap();
        cluster.advance_to(10_100).unwrap();
        cluster.apply(&Command::Recompute { apply: Some(Apply::Word(ApplyWord::None)) }).unwrap();
        let times: Vec<_> = cluster.upcoming().iter().map(|next| next.at).collect();
        let poll = setup.config.file_poll_ms;
        assert_eq!(times, [Some((10_100 / poll + 1) * poll); 3]);
    }
}
