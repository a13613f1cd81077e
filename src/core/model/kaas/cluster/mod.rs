//! A kaas cluster: brokers, the controller, the shared volume and a virtual clock.
//!
//! This module schedules commands, requests, timers and periodic tasks. The rules that they trigger
//! are in the other modules of [`crate::kaas`].
//!
//! Source: kaas-rs/kaas 44f5471, coordinator.rs, cluster.rs, assignment_writer.rs.

mod brokers;
mod control;
mod driver;
mod early_commit;
mod events;
mod files;
mod forecast;
mod groups;
mod lease;
mod loading;
mod members;
mod periodic;
mod queries;
mod requests;
mod resident;
mod start;
mod topics;
mod touch;
mod views;

use std::collections::{BTreeMap, BTreeSet};
use std::sync::{Arc, OnceLock};

use borsh::{BorshDeserialize, BorshSerialize};

use crate::base::error::ModelError;
use crate::base::limits::{TIME_MAX, within};
use crate::base::time::{Millis, WallTime};
use crate::kaas::command::{Clock, Command, Config};
use crate::kaas::context::BrokerTimer;
use crate::kaas::controller::Decision;
use crate::kaas::coordinator::{Broker, ReportFilter};
use crate::kaas::files::Files;
use crate::protocol::Elections;
use crate::protocol::design::Rules;
use crate::protocol::event::EventKind;
use crate::protocol::handler::Outbox;

pub use early_commit::{Caches, Committer, Loss};
pub use forecast::PendingLoad;
pub use members::{GroupOffsets, MemberView, Vote};
pub use queries::CoordinatorLookup;
pub use requests::GroupState;
pub use start::DEFAULT_BROKERS;
pub use topics::topics_of;
pub use views::{BrokerView, GroupMembership, GroupView};

pub use crate::kaas::files::ASSIGNMENT;

/// A simulated kaas cluster.
///
/// Apply commands, send requests and advance virtual time, then drain the responses and events. The
/// same inputs produce the same events on every platform. Clones are cheap because they share
/// unchanged state.
///
/// ```
/// use orrery_model::kaas::cluster::Cluster;
/// use orrery_model::kaas::command::{Command, Setup};
///
/// let mut cluster = Cluster::new(&Setup::default())?;
/// assert_eq!(cluster.owner("search", None).broker.as_deref(), Some("kaas-1"));
/// cluster.apply(&Command::Kill { broker: "kaas-1".into() })?;
/// cluster.apply(&Command::Recompute { apply: None })?;
/// assert_eq!(cluster.owner("search", None).broker.as_deref(), Some("kaas-2"));
/// # Ok::<(), orrery_model::base::error::ModelError>(())
/// ```
#[derive(Clone, Debug, BorshSerialize, BorshDeserialize)]
pub struct Cluster {
    now: Millis,
    started_at: WallTime,
    clock: Clock,
    elections: Elections,
    topics: Arc<BTreeMap<Arc<str>, u32>>,
    out: Outbox<BrokerTimer>,
    /// The state after each event, if intermediate states are being recorded.
    recorded_states: Option<Vec<Cluster>>,
    /// A cache of all group ids, cleared on every change.
    #[borsh(skip)]
    groups: OnceLock<Arc<BTreeSet<Arc<str>>>>,

    config: Config,
    /// The settings of brokers that were restarted with overrides.
    config_overrides: BTreeMap<Arc<str>, Config>,
    design: Rules,
    brokers: BTreeMap<Arc<str>, Broker>,
    /// Deregistered brokers. They can be restarted, but then have no address.
    removed: BTreeSet<Arc<str>>,
    files: Files,
    lease: control::Lease,
    controller: Option<control::Controller>,
    decisions: Arc<[Decision]>,
    /// The time of the last command, if it was a topic change that triggered a recompute. The
    /// controller coalesces queued triggers, so a recompute at the same instant is skipped.
    topic_event: Option<Millis>,
    /// The last instant at which periodic tasks ran (clock `auto` only).
    last_periodic_time: Option<Millis>,
}

impl Cluster {
    /// Executes a command at the current virtual time.
    ///
    /// # Errors
    /// Fails without changing the state if the command does not apply, for example to an unknown
    /// broker.
    pub fn apply(&mut self, command: &Command) -> Result<(), ModelError> {
        self.groups.take();
        let before = self.topic_event.take();
        let done = self.execute(command, before == Some(self.now));
        if done.is_err() {
            self.topic_event = before;
        }
        self.schedule_election();
        done
    }

    fn execute(&mut self, command: &Command, coalesced: bool) -> Result<(), ModelError> {
        match command {
            Command::Kill { broker } => self.kill(broker)?,
            Command::Shutdown { broker } => self.shut_down(broker)?,
            Command::Elections { mode } => self.elections = *mode,
            Command::Clock { mode } => self.set_clock(*mode),
            Command::Restart { broker } => self.restart(broker)?,
            Command::Reconfigure { broker, config } => self.reconfigure(broker, config)?,
            Command::Drain { broker } => self.drain(broker)?,
            Command::Disconnect { broker } => {
                self.change(broker, Broker::disconnect, EventKind::BrokerDisconnected)?;
            }
            Command::Reconnect { broker } => {
                self.change(broker, Broker::connect, EventKind::BrokerConnected)?;
            }
            Command::Isolate { broker, volume } => {
                self.change(broker, |b| b.isolate(*volume), EventKind::BrokerIsolated)?;
            }
            Command::Rejoin { broker } => {
                let id = self.change(broker, Broker::rejoin, EventKind::BrokerRejoined)?;
                self.read(&id, false);
            }
            Command::Add { broker } => self.add(broker)?,
            Command::Remove { broker } => self.remove(broker)?,
            Command::Quiet { broker, groups } => {
                self.set_report_filter(broker, groups.as_deref())?
            }
            Command::Report { broker } => {
                let truthful = |b: &mut Broker| b.set_report_filter(ReportFilter::OmitNone);
                self.change(broker, truthful, EventKind::ReportsTruthful)?;
            }
            Command::Recompute { apply } => self.recompute_now(apply.as_ref(), coalesced)?,
            Command::Apply { broker } => self.read_now(broker.as_deref())?,
            Command::CrashController { to, apply } => {
                self.crash_controller(to.as_deref(), apply.as_ref())?;
            }
            Command::MoveController { to, apply } => self.move_controller(to, apply.as_ref())?,
            Command::SetAssignment { text, apply } => {
                let readers = self.readers(apply.as_ref())?;
                self.put_text(ASSIGNMENT, text);
                self.read_all(&readers);
            }
            Command::PutFile { path, text } => self.put_text(path, text),
            Command::RemoveFile { path } => self.remove_file(path),
            Command::WriteFails { path, broker, times } => {
                self.fail_writes(path, broker.as_deref(), *times)
            }
            Command::WriteWorks { path, broker } => self.clear_write_fault(path, broker.as_deref()),
            Command::HotSwap { broker } => self.hot_swap(broker)?,
            Command::ElectFirst { apply } => self.elect_first(apply.as_ref())?,
            Command::CreateTopic { topic, partitions } => self.create_topic(topic, *partitions)?,
            Command::AddPartitions { topic, partitions } => {
                self.add_partitions(topic, *partitions)?;
            }
            Command::DeleteTopic { topic } => self.delete_topic(topic)?,
            Command::Reap => self.reap(&self.live()),
            Command::Touch { group, broker } => self.touch(group, broker.as_deref())?,
            Command::AddGroups { groups, inactive } => match inactive {
                true => self.add_inactive_groups(groups)?,
                false => self.add_groups(groups)?,
            },
            Command::RemoveGroups { groups } => self.remove_groups(groups)?,
            Command::Pin { groups, broker } => self.pin(groups, broker.as_deref())?,
            Command::ReloadController => self.reload_controller(),
            Command::Read => self.live().iter().for_each(|id| self.read(id, true)),
            Command::Sweep => self.live().iter().for_each(|id| self.sweep(id)),
        }
        Ok(())
    }

    /// Runs everything that is due up to and including virtual time `t`.
    ///
    /// # Errors
    /// Time that goes back or beyond [`TIME_MAX`], a span with more than
    /// [`INSTANTS_MAX`](crate::base::limits::INSTANTS_MAX) due instants.
    pub fn advance_to(&mut self, t: Millis) -> Result<(), ModelError> {
        if t < self.now {
            return Err(ModelError::TimeInPast { now: self.now, asked: t });
        }
        within("ms of virtual time", t, TIME_MAX)?;
        self.groups.take();
        self.run_until(t)?;
        self.now = t;
        Ok(())
    }

    /// Returns the virtual time in ms.
    #[must_use]
    pub const fn now(&self) -> Millis {
        self.now
    }

    /// Returns the selected rule variants.
    #[must_use]
    pub const fn rules(&self) -> &Rules {
        &self.design
    }

    /// Returns the selected variants of all rules, including the proposed ones.
    #[must_use]
    pub const fn design(&self) -> Rules {
        self.design
    }

    /// Switches rule variants. Loaded assignments keep the previous rules until the next version.
    pub const fn set_design(&mut self, design: Rules) {
        self.design = design;
    }
}
