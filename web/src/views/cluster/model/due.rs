//! What happens next if nobody interferes, and how to let it happen. No DOM.

use std::sync::Arc;

use orrery::cluster::PendingLoad;
use orrery::protocol::handler::Deadline;

use crate::app::messages::{Say, keys, say};
use crate::app::model::{Model, UserCommand};

/// What is due at one step.
#[derive(Debug, Default)]
pub struct Due {
    /// The next ones in order; first what only waits for somebody to have it done.
    pub next: Vec<Coming>,
    /// How many there are.
    pub count: usize,
}

/// Something that is due.
#[derive(Debug)]
pub struct Coming {
    /// In how many ms; `None`: whenever somebody has it done.
    pub after: Option<u64>,
    /// Where.
    pub broker: Arc<str>,
    /// What it is about.
    pub group: Option<Arc<str>>,
    /// What, after the broker or the group.
    pub what: Say,
    /// Pictogram.
    pub icon: &'static str,
    /// Groups that leave the broker's memory with it.
    pub drops: u32,
    /// What lets it happen.
    pub command: UserCommand,
}

impl Due {
    /// What is due at the present step.
    pub fn new(model: &Model) -> Self {
        let (cluster, now) = (model.cluster(), model.now());
        let upcoming = cluster.upcoming();
        let mut next: Vec<Coming> = upcoming
            .iter()
            .map(|next| read_or_sweep(next, now))
            .collect();
        let mut count = next.len();
        for deadline in cluster.deadlines() {
            if count < DUE_MAX {
                next.push(timer(deadline, now));
            }
            count += 1;
        }
        next.sort_by_key(|left| left.after);
        Self { next, count }
    }
}

fn read_or_sweep(next: &PendingLoad, now: u64) -> Coming {
    let after = next.at.map(|at| at.saturating_sub(now));
    let (what, icon, command) = match next.version {
        Some(version) => {
            let key = match next.drops {
                0 => keys::DUE_READ,
                _ => keys::DUE_READ_AND_DROP,
            };
            let command = match after {
                Some(ms) => UserCommand::Wait(ms),
                None => UserCommand::ReadAt(next.broker.clone()),
            };
            (
                say(key).name("version", &format!("v{version}")),
                "eye",
                command,
            )
        }
        None => (say(keys::DUE_SWEEP), "broom", UserCommand::Sweep),
    };
    Coming {
        after,
        broker: next.broker.clone(),
        group: None,
        what: what.count("count", next.drops),
        icon,
        drops: next.drops,
        command,
    }
}

fn timer(deadline: Deadline, now: u64) -> Coming {
    let after = deadline.at.saturating_sub(now);
    let member = deadline.member.unwrap_or_default();
    let what = match deadline.what {
        "session" => say(keys::DUE_SESSION).name("member", &member),
        "round" => say(keys::DUE_ROUND),
        "arrival" => say(keys::DUE_ARRIVAL),
        other => say(keys::DUE_OTHER).name("what", other),
    };
    Coming {
        after: Some(after),
        broker: deadline.broker,
        group: deadline.group,
        what,
        icon: "clock",
        drops: 0,
        command: UserCommand::Wait(after),
    }
}

/// Timers that are told one by one.
const DUE_MAX: usize = 200;

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn brokers_that_did_not_read_the_file_can_be_made_to() {
        let mut model = Model::demo();
        model.seek(4).unwrap();
        let told = |model: &Model| -> Vec<String> {
            let due = Due::new(model);
            assert_eq!(due.count, due.next.len());
            due.next
                .iter()
                .map(|next| format!("{} {}", next.broker, next.what.text()))
                .collect()
        };
        assert_eq!(
            told(&model),
            [
                "kaas-0 reads v42",
                "kaas-1 reads v42, drops 9",
                "kaas-2 reads v42",
                "kaas-4 reads v42",
            ]
        );
        let command = Due::new(&model).next.swap_remove(1).command;
        model.push(command, false).unwrap();
        assert_eq!(told(&model).len(), 3);
    }
}
