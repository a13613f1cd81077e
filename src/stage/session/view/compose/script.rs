//! Common sequences of hand-written requests.

use orrery_model::base::json::Json;
use orrery_model::base::messages::Message;
use orrery_model::base::sort::Sort;
use orrery_model::base::time::Millis;
use orrery_model::protocol::api::consumer_group::LEAVE_EPOCH;
use orrery_scenario::with_at;

use super::{Composer, Draft, GROUP_HEARTBEAT, Member, run_until_response, send};
use crate::keys;

/// What a sequence does.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Script {
    /// A new member joins, earlier hand-written members rejoin, and all of them sync.
    Join,
    /// A new member joins with ConsumerGroupHeartbeat.
    JoinByHeartbeat,
    /// A member commits an offset.
    Commit,
    /// A member leaves.
    Leave,
}

impl Composer {
    /// The steps of a script. Their `at` counts from the current time.
    ///
    /// # Errors
    /// The group has no member that could leave, or a request is invalid.
    pub fn script(&self, script: Script, group: &str) -> Result<Vec<Json>, Message> {
        let mut writer = Writer {
            composer: self.clone(),
            group,
            start: self.simulation.now(),
            steps: Vec::new(),
            ids: Vec::new(),
        };
        match script {
            Script::Join => writer.join()?,
            Script::Commit => writer.send("OffsetCommit", None)?,
            Script::JoinByHeartbeat => writer.send(GROUP_HEARTBEAT, Some(""))?,
            Script::Leave => writer.leave()?,
        }
        Ok(writer.steps)
    }
}

struct Writer<'g> {
    composer: Composer,
    group: &'g str,
    start: Millis,
    steps: Vec<Json>,
    ids: Vec<u64>,
}

impl Writer<'_> {
    fn members(&self) -> Vec<Member> {
        self.composer.members(self.group, &self.composer.default_broker("JoinGroup", self.group))
    }

    fn join(&mut self) -> Result<(), Message> {
        let is_scripted = |member: &Member| {
            member.is_present && member.join.is_some() && !member.uses_consumer_protocol()
        };
        let earlier = self.members().into_iter().filter(is_scripted);
        self.send("JoinGroup", Some(""))?;
        let pending = self.members().into_iter().find(|member| member.is_pending);
        for member in pending.into_iter().chain(earlier) {
            self.send("JoinGroup", Some(&member.id))?;
        }
        for id in &self.ids {
            run_until_response(&mut self.composer.simulation, *id)?;
        }
        self.settle()?;
        let mut joined = self.members();
        joined.retain(is_scripted);
        joined.order_by_key(|member| !member.is_leader);
        joined.iter().try_for_each(|member| self.send("SyncGroup", Some(&member.id)))
    }

    fn leave(&mut self) -> Result<(), Message> {
        let member = self.members().into_iter().find(|member| member.is_present);
        let member =
            member.ok_or_else(|| Message::new(keys::ERROR_NO_MEMBERS).with("group", self.group))?;
        if !member.uses_consumer_protocol() {
            return self.send("LeaveGroup", None);
        }
        let mut draft = self.draft(GROUP_HEARTBEAT, Some(&member.id));
        draft.fields.insert((draft.api.clone(), "memberEpoch".to_owned()), LEAVE_EPOCH.to_string());
        self.send_draft(&draft)
    }

    fn send(&mut self, api: &str, member: Option<&str>) -> Result<(), Message> {
        self.send_draft(&self.draft(api, member))
    }

    fn draft(&self, api: &str, member: Option<&str>) -> Draft {
        Draft {
            api: api.to_owned(),
            group: Some(self.group.to_owned()),
            member: member.map(str::to_owned),
            ..Draft::default()
        }
    }

    fn send_draft(&mut self, draft: &Draft) -> Result<(), Message> {
        let unsupported = || Message::new(keys::REQUEST_COMMAND_LATER).with("command", &*draft.api);
        let form = self.composer.form(draft).ok_or_else(unsupported)?;
        let request = form.request.map_err(|errors| {
            errors.into_iter().next().map_or_else(unsupported, |error| error.message)
        })?;
        let at = self.composer.simulation.now() - self.start;
        self.steps.push(with_at(at, &form.step));
        self.ids.extend(send(&mut self.composer.simulation, &request)?);
        self.composer.reserve_name(&request);
        self.composer.remember(&request);
        self.settle()
    }

    /// Runs whatever is due at the current time, as a scenario does before each step.
    fn settle(&mut self) -> Result<(), Message> {
        let simulation = &mut self.composer.simulation;
        simulation.advance_to(simulation.now()).map_err(|error| error.message())
    }
}
