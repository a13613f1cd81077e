//! A kaas cluster: brokers, the controller, the shared volume and one virtual clock.
//!
//! What holds for any system stands here, in `journal` and in `topics`. The other files say when
//! something happens in kaas; by which rule it happens is decided in [`crate::kaas`].
//!
//! Source: kaas-rs/kaas 44f5471, coordinator.rs, cluster.rs, assignment_writer.rs.

mod answers;
mod brokers;
mod control;
mod driver;
mod files;
mod groups;
mod journal;
mod members;
mod outlook;
mod phases;
mod reading;
mod requests;
mod start;
mod topics;
mod views;

use std::collections::{BTreeMap, BTreeSet};
use std::sync::{Arc, OnceLock};

pub use answers::Answer;
pub use members::{GroupOffsets, MemberView, Vote};
pub use outlook::Upcoming;
pub use requests::GroupState;
pub use start::UNDESCRIBED;
pub(crate) use topics::topics_of;
pub use views::{BrokerView, GroupLife, GroupView};

use crate::base::error::ModelError;
use crate::base::limits::{TIME_MAX, within};
use crate::base::time::{Millis, WallTime};
use crate::kaas::command::{Clock, Command, Config};
use crate::kaas::controller::Decision;
use crate::kaas::coordinator::{Broker, Quiet};
use crate::kaas::files::Files;
pub use crate::kaas::files::{ASSIGNMENT, offsets_group, offsets_path};
use crate::kaas::turn::Timer;
use crate::protocol::event::EventKind;
use crate::protocol::handler::Out;
use crate::protocol::rules::Rules;

/// A cluster at one moment of virtual time.
///
/// Drive it with [`Cluster::advance_to`] and [`Cluster::apply`]; then take what happened with
/// [`Cluster::take_events`]. The same commands give the same events on every platform. A clone
/// is cheap and shares everything that has not changed since.
///
/// ```
/// use orrery::cluster::Cluster;
/// use orrery::command::{Command, Setup};
///
/// let mut cluster = Cluster::new(&Setup::default())?;
/// assert_eq!(cluster.owner("search", None).broker.as_deref(), Some("kaas-1"));
/// cluster.apply(&Command::Kill { broker: "kaas-1".into() })?;
/// cluster.apply(&Command::Recompute { apply: None })?;
/// assert_eq!(cluster.owner("search", None).broker.as_deref(), Some("kaas-2"));
/// # Ok::<(), orrery::error::ModelError>(())
/// ```
#[derive(Clone, Debug)]
pub struct Cluster {
    // Of any system.
    now: Millis,
    started_at: WallTime,
    clock: Clock,
    topics: Arc<BTreeMap<Arc<str>, u32>>,
    out: Out<Timer>,
    /// The state after each event, if somebody wants to look at every moment.
    moments: Option<Vec<Cluster>>,
    /// All groups, once somebody has asked for them; forgotten with every change.
    groups: OnceLock<Arc<BTreeSet<Arc<str>>>>,

    // Of kaas.
    config: Config,
    /// Of brokers that were started with settings of their own.
    own_configs: BTreeMap<Arc<str>, Config>,
    rules: Rules,
    brokers: BTreeMap<Arc<str>, Broker>,
    /// Brokers that were deregistered; a process can be started again without its address.
    removed: BTreeSet<Arc<str>>,
    files: Files,
    lease: control::Lease,
    controller: Option<control::Controller>,
    decisions: Arc<[Decision]>,
    /// When the last command was a topic event with its recompute (clock auto): the controller
    /// takes all that wait in its queue at once.
    topic_event: Option<Millis>,
    /// Instants up to this one have had their phases (clock auto).
    phased: Option<Millis>,
}

impl Cluster {
    /// Carries out a command at the present time.
    ///
    /// # Errors
    /// A command that names what is not there; the state is unchanged then.
    pub fn apply(&mut self, command: &Command) -> Result<(), ModelError> {
        self.groups.take();
        let before = self.topic_event.take();
        let done = self.carry_out(command, before == Some(self.now));
        if done.is_err() {
            self.topic_event = before;
        }
        done
    }

    fn carry_out(&mut self, command: &Command, coalesced: bool) -> Result<(), ModelError> {
        match command {
            Command::Kill { broker } => self.kill(broker)?,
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
            Command::Quiet { broker, groups } => self.keep_quiet(broker, groups.as_deref())?,
            Command::Report { broker } => {
                let truthful = |b: &mut Broker| b.keep_quiet(Quiet::Nothing);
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
            Command::WriteFails {
                path,
                broker,
                times,
            } => self.fail_writes(path, broker.as_deref(), *times),
            Command::WriteWorks { path, broker } => self.let_writes_work(path, broker.as_deref()),
            Command::HotSwap { broker } => self.hot_swap(broker)?,
            Command::ElectFirst { apply } => self.elect_first(apply.as_ref())?,
            Command::CreateTopic { topic, partitions } => self.create_topic(topic, *partitions)?,
            Command::AddPartitions { topic, partitions } => {
                self.add_partitions(topic, *partitions)?;
            }
            Command::DeleteTopic { topic } => self.delete_topic(topic)?,
            Command::Reap => self.reap(&self.live()),
            Command::Touch { group, broker } => self.touch(group, broker.as_deref())?,
            Command::Read => self.live().iter().for_each(|id| self.read(id, true)),
            Command::Sweep => self.live().iter().for_each(|id| self.sweep(id)),
        }
        Ok(())
    }

    /// Plays everything that is due up to and at `t`, in virtual ms.
    ///
    /// # Errors
    /// Time that goes back or beyond [`TIME_MAX`], a span with more than
    /// [`INSTANTS_MAX`](crate::base::limits::INSTANTS_MAX) due instants.
    pub fn advance_to(&mut self, t: Millis) -> Result<(), ModelError> {
        if t < self.now {
            return Err(ModelError::TimeGoesBack {
                now: self.now,
                asked: t,
            });
        }
        within("ms of virtual time", t, TIME_MAX)?;
        self.groups.take();
        self.play(t)?;
        self.now = t;
        Ok(())
    }

    /// Virtual time in ms.
    #[must_use]
    pub const fn now(&self) -> Millis {
        self.now
    }

    /// The rules that hold.
    #[must_use]
    pub const fn rules(&self) -> &Rules {
        &self.rules
    }

    /// From now on these rules hold. What brokers have read, they go on reading as before until the next version.
    pub(crate) const fn follow(&mut self, rules: Rules) {
        self.rules = rules;
    }
}
