//! Expands an edit to scenario steps.

use std::collections::BTreeSet;
use std::sync::Arc;

use orrery_model::base::cast::usize_of;
use orrery_model::base::collect::Collect;
use orrery_model::base::error::ModelError;
use orrery_model::base::json::Json;
use orrery_model::base::limits::{BROKERS_MAX, within};
use orrery_model::base::messages::Message;
use orrery_model::base::sort::Sort;
use orrery_model::client::GroupProtocol;
use orrery_model::kaas::cluster::Cluster;
use orrery_model::kaas::command::{Clock, Command};
use orrery_model::protocol::Elections;
use orrery_model::protocol::api::node_id;
use orrery_scenario::Flavor;
use orrery_scenario::written::{ApplyTo, ClientStep, ClusterCommand, ClusterStep, WrittenStep};

use super::action::is_automatic;
use super::{Edit, NewGroups, Session, SessionError};
use crate::keys;

const MANUAL_CLOCK: ClusterStep = ClusterStep::Clock { mode: Clock::Manual };

impl Edit {
    /// Cuts a broker off from the controller, or connects it again.
    #[must_use]
    pub fn set_isolated(broker: &str, is_isolated: bool) -> Self {
        let step = if is_isolated {
            ClusterStep::Isolate { broker: broker.into(), volume: None }
        } else {
            ClusterStep::Rejoin(broker.into())
        };
        Self::Steps(vec![WrittenStep::Cluster(step).into_json()])
    }
}

impl Session {
    /// The steps of an edit at the position. Edits that change the list of actions have none.
    pub fn expand(&self, edit: &Edit) -> Result<Vec<Json>, SessionError> {
        let steps = self.steps_for(edit)?;
        if steps.is_empty() {
            return Err(Message::new(keys::SESSION_NO_CHANGE).into());
        }
        let modes = self.mode_steps(edit).into_iter().map(WrittenStep::from);
        Ok(modes.chain(steps).map(WrittenStep::into_json).collect())
    }

    fn steps_for(&self, edit: &Edit) -> Result<Vec<WrittenStep>, SessionError> {
        let steps = match edit {
            Edit::Kill(id) => vec![ClusterStep::Kill(id.as_ref().into())],
            Edit::Stop(id) => vec![ClusterStep::Shutdown(id.as_ref().into())],
            Edit::Start(id) if self.is_running(id) => {
                vec![ClusterStep::Shutdown(id.as_ref().into()), ClusterStep::restart(id)]
            }
            Edit::Start(id) => vec![ClusterStep::restart(id)],
            Edit::Drain(id) => self.drain(id),
            Edit::AddBroker(Some(id)) => vec![ClusterStep::Add(id.as_ref().into())],
            Edit::AddBroker(None) => self.add_brokers(1),
            Edit::RemoveBroker(id) => self.remove_brokers(std::slice::from_ref(id))?,
            Edit::Scale(count) => self.scale(*count)?,
            Edit::MoveController(id) => vec![self.move_controller(id)],
            Edit::AddGroups { groups, kind } => return self.add_groups(groups, *kind),
            Edit::RemoveGroups(groups) => {
                let mut steps = self.close_consumers(&distinct(groups));
                let groups = distinct(groups).into_iter().collect();
                steps.push(ClusterStep::RemoveGroups { groups }.into());
                return Ok(steps);
            }
            Edit::CreateTopic { topic, partitions } => {
                vec![ClusterStep::create_topic(topic, *partitions)]
            }
            Edit::AddPartitions { topic, partitions } => {
                vec![ClusterStep::add_partitions(topic, *partitions)]
            }
            Edit::DeleteTopic(topic) => {
                vec![ClusterStep::DeleteTopic { topic: topic.as_ref().into() }]
            }
            Edit::AddConsumers { group, count, settings } => {
                return self.start_consumers(
                    &[group].into_set(),
                    *count,
                    settings.as_deref(),
                    None,
                );
            }
            Edit::Consumer { id, command } => return Ok(vec![ClientStep::new(id, command).into()]),
            Edit::RestartConsumer { id, settings } => {
                return Ok(self.restart_consumer(id, settings.as_deref())?);
            }
            Edit::NetworkFault(fault) => vec![fault.into()],
            Edit::Heal(filter) => vec![ClusterStep::Heal(filter.into())],
            Edit::Pin { groups, broker } => vec![ClusterStep::Pin {
                groups: distinct(groups).into_iter().collect(),
                broker: broker.as_deref().map(Into::into),
            }],
            Edit::WriteAssignment { text, raise_version } => {
                self.write_assignment(text, *raise_version)?
            }
            Edit::SetManual(true) => vec![MANUAL_CLOCK],
            Edit::SetManual(false) => vec![ClusterStep::AUTO_CLOCK, ClusterStep::AUTO_ELECTIONS],
            Edit::Recompute => match self.kaas()?.refresh_command() {
                Some(Command::MoveController { to, .. }) => vec![self.move_controller(&to)],
                Some(_) => vec![ClusterStep::Recompute { apply: self.readers() }],
                None => return Err(ModelError::NoController.into()),
            },
            Edit::Read(None) if self.is_manual() => vec![ClusterStep::Read],
            Edit::Read(broker) => {
                vec![ClusterStep::Apply { broker: broker.as_deref().map(Into::into) }]
            }
            Edit::Sweep => vec![ClusterStep::Sweep],
            Edit::SetRule { .. }
            | Edit::SetWorkload(_)
            | Edit::Steps(_)
            | Edit::RollingRestart
            | Edit::Wait(_)
            | Edit::RemoveAction(_)
            | Edit::MoveAction { .. }
            | Edit::ReplaceAction { .. } => Vec::new(),
        };
        Ok(steps.into_iter().map(WrittenStep::from).collect())
    }

    /// Switches on what the cluster needs to react to an edit. A scenario file may have it off.
    fn mode_steps(&self, edit: &Edit) -> Vec<ClusterStep> {
        let needs_reaction = matches!(
            edit,
            Edit::Kill(_)
                | Edit::Stop(_)
                | Edit::Start(_)
                | Edit::Drain(_)
                | Edit::AddBroker(_)
                | Edit::RemoveBroker(_)
                | Edit::Scale(_)
                | Edit::RemoveGroups(_)
                | Edit::Pin { .. }
                | Edit::WriteAssignment { .. }
        );
        let head = &self.history.origin.head;
        let is_auto = |mode, initially: bool| {
            let steps = self.started().flat_map(|action| &action.steps);
            is_automatic(mode, steps).unwrap_or(initially)
        };
        let mut steps = Vec::new();
        let has_clock = head.flavor == Flavor::Kafka || head.setup.clock == Clock::Auto;
        if needs_reaction && !self.is_manual() && !is_auto(ClusterCommand::Clock, has_clock) {
            steps.push(ClusterStep::AUTO_CLOCK);
        }
        let has_elections = head.setup.elections == Elections::Auto;
        if needs_reaction && !is_auto(ClusterCommand::Elections, has_elections) {
            steps.push(ClusterStep::AUTO_ELECTIONS);
        }
        steps
    }

    /// The kaas cluster at the position.
    pub fn kaas(&self) -> Result<&Arc<Cluster>, ModelError> {
        self.primary().simulation().system().kaas()
    }

    pub(super) fn is_running(&self, broker: &Arc<str>) -> bool {
        self.primary().simulation().cluster().live_brokers().contains(broker)
    }

    /// kaas' controller, if it is running and recomputes by itself.
    fn automatic_controller(&self) -> Option<Arc<str>> {
        let (holder, _) = self.kaas().ok()?.lease();
        holder.filter(|id| self.is_running(id) && !self.is_manual())
    }

    /// In manual mode, keeps brokers from reading the assignment that a step writes.
    fn readers(&self) -> Option<ApplyTo> {
        self.is_manual().then_some(ApplyTo::NONE)
    }

    fn move_controller(&self, to: &str) -> ClusterStep {
        let (to, apply) = (to.into(), self.readers());
        ClusterStep::MoveController { to, apply }
    }

    fn drain(&self, id: &Arc<str>) -> Vec<ClusterStep> {
        let drain = ClusterStep::Drain(id.as_ref().into());
        if !self.is_running(id) {
            vec![ClusterStep::restart(id), drain]
        } else if self.automatic_controller().as_ref() == Some(id) {
            // The controller always counts itself as alive, so its own drain triggers no recompute.
            // Under the manual clock, it sees the drain without waiting for a status report.
            vec![
                MANUAL_CLOCK,
                drain,
                ClusterStep::Recompute { apply: None },
                ClusterStep::AUTO_CLOCK,
            ]
        } else {
            vec![drain]
        }
    }

    /// The registered brokers, by node id.
    pub fn brokers(&self) -> Vec<Arc<str>> {
        let mut brokers = self.primary().simulation().cluster().all_brokers();
        brokers.order_by_cached_key(crate::broker_order);
        brokers
    }

    /// The ids that [`Edit::AddBroker`] and [`Edit::Scale`] give to new brokers, in order.
    pub fn next_broker_ids(&self) -> impl Iterator<Item = String> + use<> {
        let highest = self.brokers().pop().unwrap_or_else(|| "kaas-".into());
        let first = node_id(&highest).parse::<u32>().map_or(0, |id| u64::from(id) + 1);
        let prefix = crate::broker_prefix(&highest).to_owned();
        (first..).map(move |number| format!("{prefix}{number}"))
    }

    fn add_brokers(&self, count: usize) -> Vec<ClusterStep> {
        let ids = self.next_broker_ids().take(count);
        ids.map(|id| ClusterStep::Add(id.as_str().into())).collect()
    }

    fn remove_brokers(&self, ids: &[Arc<str>]) -> Result<Vec<ClusterStep>, Message> {
        if self.brokers().iter().all(|id| ids.contains(id)) {
            return Err(Message::new(keys::SESSION_LAST_BROKER));
        }
        let remove = |id: &Arc<str>| ClusterStep::Remove(id.as_ref().into());
        let mut steps: Vec<_> = ids.iter().rev().map(remove).collect();
        // Only a change of the alive brokers triggers a recompute.
        let was_alive =
            |id: &Arc<str>| self.kaas().is_ok_and(|kaas| kaas.process(id) == Some((true, false)));
        let has_controller = self.automatic_controller().is_some_and(|id| !ids.contains(&id));
        if has_controller && !ids.iter().any(was_alive) {
            steps.push(ClusterStep::Recompute { apply: None });
        }
        Ok(steps)
    }

    fn scale(&self, count: u32) -> Result<Vec<ClusterStep>, SessionError> {
        within("brokers", count.into(), BROKERS_MAX.into())?;
        let (brokers, count) = (self.brokers(), usize_of(count));
        Ok(match brokers.get(count..).filter(|surplus| !surplus.is_empty()) {
            Some(surplus) => self.remove_brokers(surplus)?,
            None => self.add_brokers(count - brokers.len()),
        })
    }

    fn add_groups(
        &self,
        groups: &[Arc<str>],
        kind: NewGroups,
    ) -> Result<Vec<WrittenStep>, SessionError> {
        let run = self.primary();
        let mut groups = distinct(groups);
        groups.retain(|id| match kind {
            NewGroups::Consumers(1..) | NewGroups::ConsumerProtocol(1..) => {
                !run.consumers(id).iter().any(|status| status.reading || status.is_rejoining())
            }
            NewGroups::Consumers(0) | NewGroups::ConsumerProtocol(0) | NewGroups::Empty => {
                run.group_state(id).is_none()
            }
            NewGroups::Inactive => run.scene().group(id).is_none(),
        });
        if groups.is_empty() {
            return Err(Message::new(keys::SESSION_NO_NEW_GROUP).into());
        }
        if let NewGroups::Consumers(count @ 1..) = kind {
            return self.start_consumers(&groups, count, None, None);
        }
        if let NewGroups::ConsumerProtocol(count @ 1..) = kind {
            return self.start_consumers(&groups, count, None, Some(GroupProtocol::Consumer));
        }
        let inactive = (kind == NewGroups::Inactive).then_some(true);
        let groups = groups.into_iter().collect();
        Ok(vec![ClusterStep::AddGroups { groups, inactive }.into()])
    }
}

fn distinct(groups: &[Arc<str>]) -> BTreeSet<&Arc<str>> {
    groups.iter().into_set()
}
