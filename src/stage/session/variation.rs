//! The same actions under other rules or with other consumers, to play beside a session.

use std::sync::Arc;

use orrery_measure::deployment::RebalanceProtocol;
use orrery_model::assignor::Assignor;
use orrery_model::base::json::Json;
use orrery_model::base::time::Millis;
use orrery_model::client::{GroupProtocol, Settings};
use orrery_model::protocol::design::{Rules, all_rules};
use orrery_scenario::value::{text_of, with, without};
use orrery_scenario::{Flavor, Variation};
use serde_json::json;

use super::action::is_start;
use super::job::Destination;
use super::script::EditHistory;
use super::{Action, Change, Job, Session, SessionError};

impl Session {
    /// The protocol of a group's first consumer, and then the others that the system has.
    #[must_use]
    pub fn protocol_variations(&self, group: Option<&str>) -> Vec<Variation> {
        let Some(settings) = self.first_settings(group) else {
            return Vec::new();
        };
        let is_cooperative =
            settings.assignors.iter().all(|assignor| *assignor == Assignor::CooperativeSticky);
        let current = match (settings.group_protocol, is_cooperative) {
            (GroupProtocol::Consumer, _) => RebalanceProtocol::Consumer,
            (GroupProtocol::Classic, true) => RebalanceProtocol::Cooperative,
            (GroupProtocol::Classic, false) => RebalanceProtocol::Eager,
        };
        let is_kafka = self.primary().flavor() == Flavor::Kafka;
        let others = RebalanceProtocol::ALL
            .into_iter()
            .filter(|other| *other != current && (is_kafka || other.assignor().is_some()));
        [current].into_iter().chain(others).map(Variation::Protocol).collect()
    }

    /// The membership of a group's first consumer, and then the other one.
    #[must_use]
    pub fn membership_variations(&self, group: Option<&str>) -> Vec<Variation> {
        let is_static = self.first_settings(group).map(|settings| settings.instance.is_some());
        is_static
            .into_iter()
            .flat_map(|current| [current, !current])
            .map(Variation::StaticMembers)
            .collect()
    }

    pub(super) fn first_settings(&self, group: Option<&str>) -> Option<&Settings> {
        let clients = self.primary().playback.last_state().clients().iter();
        let mut settings = clients.map(|(_, consumer)| consumer.settings());
        settings.find(|settings| group.is_none_or(|group| *settings.group == *group))
    }

    /// Simulates the session's actions with one difference, in its first system.
    ///
    /// # Errors
    /// The cluster cannot start, or the session follows a lab.
    pub fn vary(&self, variation: Variation) -> Result<Job, SessionError> {
        let changes = match variation {
            Variation::RealRules => real_rules(),
            _ => varied_starts(self.actions(), &|step| varied(step, variation)),
        };
        self.replay(changes, self.end(), self.primary().flavor().into(), &self.as_branch())
    }

    /// Continues the session up to `end`, so that compared runs end together.
    pub fn until(&self, end: Millis) -> Result<Job, SessionError> {
        let mut history = EditHistory::clone(&self.history);
        history.set_end(end.max(self.end()));
        Job::new(history, self.systems(), Some(self), Destination::END)
    }

    /// The group whose consumers are compared: the selected one, that of the last action, or the first that has any.
    #[must_use]
    pub fn compared_group(&self, selected: Option<&Arc<str>>) -> Option<Arc<str>> {
        let last = self.timeline.phases.last().and_then(|phase| phase.group.as_ref());
        let usual = self.primary().scene().usual_group().map(|group| &group.id);
        let mut groups = [selected, last, usual].into_iter().flatten();
        let settings = groups.find_map(|group| self.first_settings(Some(group)));
        Some(settings.or_else(|| self.first_settings(None))?.group.clone())
    }

    /// Moves to the time of another session. When that one is at its end, so is this one.
    pub fn follow(&mut self, leader: &Self) {
        if !leader.is_at_end() {
            self.move_along(leader);
        } else if !self.is_at_end() {
            self.go_to(Destination::END);
        }
    }

    /// Whether both have simulated the same actions, whatever their positions.
    #[must_use]
    pub fn has_same_script(&self, other: &Self) -> bool {
        Arc::ptr_eq(&self.script, &other.script)
    }
}

pub(super) fn real_rules() -> Vec<Change> {
    let real = |id: &str| {
        Some(Change::Rule { rule: id.to_owned(), variant: Rules::default().get(id)?.to_owned() })
    };
    all_rules().filter_map(|rule| real(rule.id)).collect()
}

pub(super) fn varied_starts(actions: &[Arc<Action>], vary: &dyn Fn(&Json) -> Json) -> Vec<Change> {
    let starting =
        actions.iter().enumerate().filter(|(_, action)| action.steps.iter().any(is_start));
    let replace = |(index, action): (usize, &Arc<Action>)| {
        let steps: Vec<_> = action.steps.iter().map(vary).collect();
        Change::Replace { index, actions: vec![Action::new(action.at, &steps, action.is_edit)] }
    };
    starting.map(replace).collect()
}

pub(super) fn varied(step: &Json, variation: Variation) -> Json {
    let set = |step, key, value: &str| with(step, key, json!(value).into());
    match variation {
        Variation::Protocol(protocol) if is_start(step) => match protocol.assignor() {
            Some(assignor) => {
                let classic = without(step, &["assignor", "groupProtocol", "remoteAssignor"]);
                set(classic, "assignor", assignor.as_str())
            }
            None => {
                let classic_only =
                    ["assignor", "groupProtocol", "sessionTimeoutMs", "heartbeatIntervalMs"];
                set(without(step, &classic_only), "groupProtocol", "consumer")
            }
        },
        Variation::StaticMembers(is_static) if is_start(step) => {
            let dynamic = without(step, &["groupInstanceId"]);
            match text_of(step, "groupInstanceId").or(text_of(step, "id")).filter(|_| is_static) {
                Some(id) => set(dynamic, "groupInstanceId", id),
                None => dynamic,
            }
        }
        _ => step.clone(),
    }
}
