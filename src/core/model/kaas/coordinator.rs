//! The state of one kaas broker: its process, controller connection, loaded assignment and groups.
//!
//! Source: kaas-rs/kaas 44f5471, coordinator.rs and manager.rs.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use borsh::{BorshDeserialize, BorshSerialize};

use crate::kaas::assignment::Assignment;
use crate::kaas::group::Group;
use crate::kaas::offset_store::OffsetStore;
use crate::kaas::ownership::View;
use crate::kaas::transactions::ProducerIdBlock;
use crate::protocol::design::ReadFilter;
use crate::protocol::event::RejectionReason;

/// A registered or running broker.
#[derive(Clone, Debug, BorshSerialize, BorshDeserialize)]
pub struct Broker {
    pub(crate) id: Arc<str>,
    /// Whether the process is running.
    pub(crate) up: bool,
    /// Whether the process has run since before the simulation started.
    pub(crate) is_original: bool,
    /// Whether FindCoordinator can return the broker's address.
    pub(crate) registered: bool,
    /// Whether the broker has announced its shutdown.
    pub(crate) draining: bool,
    pub(crate) report_filter: ReportFilter,
    pub(crate) source: OwnershipSource,
    /// The loaded assignment.
    pub(crate) applied: Option<Arc<View>>,
    /// Set while a takeover sweep is pending. Holds the previous assignment, if there was one.
    pub(crate) unswept: Option<Option<Arc<View>>>,
    /// Whether this process has yet to read `assignment.json`.
    pub(crate) first_read: bool,
    /// Why the file was last rejected. Suppresses repeated events.
    pub(crate) rejection: Option<RejectionReason>,
    /// Groups in memory.
    pub resident: Arc<BTreeMap<Arc<str>, Arc<Group>>>,
    pub(crate) offsets: OffsetStore,
    pub(crate) producer_ids: ProducerIdBlock,
    /// The number of member ids that this process has counted, over all groups.
    pub(crate) member_ids_issued: u64,
    pub(crate) log: Arc<Vec<LogLine>>,
    /// The state behind the last status report that reached the controller (clock `auto` only).
    /// Few reports are ever read, so their groups are listed only on demand. Only the ids of those groups are current.
    pub(crate) reported: Option<Arc<Broker>>,
    /// The draining flag of that report.
    pub(crate) reported_draining: bool,
    connected: bool,
    isolated: Option<Isolation>,
}

/// Which groups a broker omits from its status reports.
#[derive(Clone, Debug, PartialEq, Eq, BorshSerialize, BorshDeserialize)]
pub(crate) enum ReportFilter {
    OmitNone,
    OmitAll,
    Omit(Arc<BTreeSet<Arc<str>>>),
}

/// How a broker decides whether it coordinates a group.
#[derive(Clone, Copy, Debug, PartialEq, Eq, BorshSerialize, BorshDeserialize)]
pub(crate) enum OwnershipSource {
    /// Bootstrap mode: the broker accepts every group.
    AlwaysTrue,
    /// The broker follows its loaded assignment.
    Cluster {
        /// Whether the cluster runtime has started, so that the broker polls `assignment.json`.
        swapped: bool,
    },
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, BorshSerialize, BorshDeserialize)]
struct Isolation {
    volume: bool,
}

/// A log line about a coordinator change.
#[derive(Clone, Debug, PartialEq, Eq, BorshSerialize, BorshDeserialize)]
pub struct LogLine {
    /// Whether the broker lost or gained the group.
    pub event: MoveDirection,
    /// The group id.
    pub group: Arc<str>,
    /// Old coordinator, or `<none>`.
    pub from: Arc<str>,
    /// New coordinator, or `<none>`.
    pub to: Arc<str>,
    /// The assignment version that caused the move.
    pub assignment_version: i64,
}

/// Direction of a [`LogLine`].
#[derive(Clone, Copy, Debug, PartialEq, Eq, BorshSerialize, BorshDeserialize)]
pub enum MoveDirection {
    /// Logged by the losing broker.
    Away,
    /// Logged by the gaining broker.
    Here,
}

impl Broker {
    /// Creates a registered, running and connected broker.
    pub fn fresh(id: Arc<str>) -> Self {
        Self {
            id,
            up: true,
            is_original: true,
            registered: true,
            draining: false,
            report_filter: ReportFilter::OmitNone,
            source: OwnershipSource::Cluster { swapped: true },
            applied: None,
            unswept: None,
            first_read: true,
            rejection: None,
            resident: Arc::default(),
            offsets: OffsetStore::default(),
            producer_ids: ProducerIdBlock::default(),
            member_ids_issued: 0,
            log: Arc::default(),
            reported: None,
            reported_draining: false,
            connected: true,
            isolated: None,
        }
    }

    /// A broker with the same groups and offsets in memory, which accepts every group.
    pub(crate) fn accepting_all(&self) -> Self {
        Self {
            is_original: self.is_original,
            source: OwnershipSource::AlwaysTrue,
            resident: self.resident.clone(),
            offsets: self.offsets.clone(),
            ..Self::fresh(self.id.clone())
        }
    }

    /// Stops the process. In-memory state and connections are lost; the log is kept.
    pub(crate) fn stop(&mut self) {
        self.up = false;
        self.is_original = false;
        self.draining = false;
        self.applied = None;
        self.unswept = None;
        self.rejection = None;
        self.resident = Arc::default();
        self.offsets = OffsetStore::default();
        self.producer_ids = ProducerIdBlock::default();
        self.disconnect();
    }

    /// Starts a new process.
    pub(crate) fn start(&mut self) {
        self.up = true;
        self.first_read = true;
        self.source = OwnershipSource::Cluster { swapped: true };
        self.connect();
    }

    /// Opens the heartbeat stream to the controller. Returns whether it was closed.
    pub(crate) fn connect(&mut self) -> bool {
        let changed = !self.connected;
        self.connected = true;
        if changed {
            self.new_stream();
        }
        changed
    }

    /// Closes the heartbeat stream to the controller. Returns whether it was open.
    pub(crate) fn disconnect(&mut self) -> bool {
        self.reported = None;
        self.reported_draining = false;
        std::mem::take(&mut self.connected)
    }

    /// Resets the status report. The first report on a stream contains no groups.
    fn new_stream(&mut self) {
        self.reported = None;
        self.reported_draining = self.draining;
    }

    /// Isolates the broker, with `volume` also from all files. Returns whether anything changed.
    pub(crate) fn isolate(&mut self, volume: bool) -> bool {
        self.reported = None;
        let isolation = Some(Isolation { volume });
        std::mem::replace(&mut self.isolated, isolation) != isolation
    }

    /// Ends the isolation. Returns whether the broker was isolated.
    pub(crate) fn rejoin(&mut self) -> bool {
        let changed = self.isolated.take().is_some();
        if changed {
            self.new_stream();
        }
        changed
    }

    /// Sets the groups to omit from status reports. Returns whether they changed.
    pub(crate) fn set_report_filter(&mut self, report_filter: ReportFilter) -> bool {
        let changed = self.report_filter != report_filter;
        self.report_filter = report_filter;
        changed
    }

    /// Returns whether the broker's heartbeats reach the controller.
    pub(crate) fn reaches_controller(&self) -> bool {
        self.up && self.connected && self.isolated.is_none()
    }

    /// Returns whether the broker polls `assignment.json`.
    pub(crate) fn reads(&self) -> bool {
        self.up
            && self.isolated.is_none()
            && self.source == OwnershipSource::Cluster { swapped: true }
    }

    /// Returns whether all of the broker's file access fails.
    pub(crate) fn volume_lost(&self) -> bool {
        self.isolated.is_some_and(|isolation| isolation.volume)
    }

    /// Returns whether the broker considers itself the group's coordinator.
    pub fn accepts(&self, group: &str) -> bool {
        match (self.source, &self.applied) {
            (OwnershipSource::AlwaysTrue, _) => true,
            (OwnershipSource::Cluster { .. }, Some(view)) => {
                view.coordinator(group) == Some(&*self.id)
            }
            (OwnershipSource::Cluster { .. }, None) => false,
        }
    }

    /// Returns the groups visible to ListGroups: those in memory that pass the read filter.
    pub fn list(&self, filter: ReadFilter) -> Vec<Arc<str>> {
        let shown = self.resident.keys();
        shown.filter(|group| filter == ReadFilter::Off || self.accepts(group)).cloned().collect()
    }

    /// Returns the groups for a status report: those in memory that the broker coordinates and does
    /// not omit.
    pub fn report(&self) -> BTreeSet<Arc<str>> {
        let included = self.resident.keys().filter(|group| self.report_filter.includes(group));
        included.filter(|group| self.accepts(group)).cloned().collect()
    }

    /// Delivers a status report to the controller.
    pub(crate) fn send_report(&mut self) {
        self.reported_draining = self.draining;
        // A new report shares the groups, so each of them would be copied at its next heartbeat.
        if (self.reported.as_ref()).is_some_and(|last| self.reports_same_as(last)) {
            return;
        }
        self.reported = Some(Arc::new(Self {
            resident: self.resident.clone(),
            report_filter: self.report_filter.clone(),
            source: self.source,
            applied: self.applied.clone(),
            ..Self::fresh(self.id.clone())
        }));
    }

    /// Returns whether both have the same inputs of [`Self::report`].
    fn reports_same_as(&self, other: &Self) -> bool {
        let assignment = |broker: &Self| broker.applied.as_ref().map(Arc::as_ptr);
        (self.source, &self.report_filter) == (other.source, &other.report_filter)
            && assignment(self) == assignment(other)
            && (Arc::ptr_eq(&self.resident, &other.resident)
                || self.resident.keys().eq(other.resident.keys()))
    }

    /// Checks whether the broker would load `file`.
    ///
    /// # Errors
    /// Rejects a file whose epoch is below the lease epoch, or that has the loaded epoch and no
    /// higher version. Any other epoch is accepted, even one below the loaded epoch.
    pub(crate) fn accepts_file(
        &self,
        file: &Assignment,
        lease_epoch: i64,
    ) -> Result<(), RejectionReason> {
        // A new process reads the file before it polls the lease, so it assumes epoch 0.
        let lease_epoch = if self.first_read { 0 } else { lease_epoch };
        if file.controller_epoch < lease_epoch {
            return Err(RejectionReason::StaleEpoch);
        }
        match self.applied.as_deref().map(View::assignment) {
            Some(applied)
                if applied.controller_epoch == file.controller_epoch
                    && file.assignment_version <= applied.assignment_version =>
            {
                Err(RejectionReason::NotNewer)
            }
            _ => Ok(()),
        }
    }

    /// Loads an assignment and marks the takeover sweep as pending.
    pub fn swap(&mut self, view: Arc<View>) {
        let before = self.applied.replace(view);
        // After two loads without a sweep, the sweep compares against the last swept assignment.
        self.unswept.get_or_insert(before);
        self.first_read = false;
        self.rejection = None;
    }

    pub(crate) fn log_line(
        &mut self,
        event: MoveDirection,
        group: &Arc<str>,
        from: Option<Arc<str>>,
        to: Option<Arc<str>>,
        assignment_version: i64,
    ) {
        let name = |broker: Option<Arc<str>>| broker.unwrap_or_else(|| Arc::from("<none>"));
        Arc::make_mut(&mut self.log).push(LogLine {
            event,
            group: group.clone(),
            from: name(from),
            to: name(to),
            assignment_version,
        });
    }
}

impl ReportFilter {
    /// Returns whether status reports include the group.
    pub(crate) fn includes(&self, group: &str) -> bool {
        match self {
            Self::OmitNone => true,
            Self::OmitAll => false,
            Self::Omit(groups) => !groups.contains(group),
        }
    }
}
