//! What people want to see in a design review, as a normal series of steps.

use orrery::cluster::Cluster;
use orrery::protocol::api::Response;
use orrery::scenario::editing::{Edit, EditHistory};

use super::exchange::exchanges;
use super::forecast::next_deadline;
use super::form::{Draft, Form, Member};
use crate::app::messages::{keys, say, t, tell};

/// A series of steps that one button makes.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Script {
    /// A consumer joins, and the members that answered before join again, as clients do.
    Join,
    /// A member commits an offset.
    Commit,
    /// A member leaves.
    Leave,
}

/// The steps of a script for a group.
pub fn edits(session: &EditHistory, group: &str, script: Script) -> Result<Vec<Edit>, String> {
    let mut play = Play {
        session: session.clone(),
        group,
        broker: found(session.cluster(), group),
        edits: Vec::new(),
    };
    match script {
        Script::Join => play.join()?,
        Script::Commit => {
            play.send("OffsetCommit", None)?;
        }
        Script::Leave => {
            let form = Form::new(&play.draft("LeaveGroup", None), session, None);
            if form.is_none_or(|form| form.member == Some(Member::Nobody)) {
                return Err(say(keys::NOBODY_LEAVES).name("group", group).text());
            }
            play.send("LeaveGroup", None)?;
        }
    }
    Ok(play.edits)
}

/// Lets time pass up to the next thing that is due for a group, or for anybody.
pub fn pass(session: &EditHistory, group: Option<&str>) -> Option<Edit> {
    let cluster = session.cluster();
    let at = next_deadline(cluster, group).or_else(|| next_deadline(cluster, None))?;
    let ms = at.saturating_sub(cluster.now());
    Some(Edit::Advance { ms })
}

/// Whom FindCoordinator names: clients only know what brokers say, also while those lag behind the file.
fn found(cluster: &Cluster, group: &str) -> Option<String> {
    let asked = cluster.live().into_iter().next()?;
    let named = cluster.owner(group, Some(&asked)).broker;
    named.map(|id| id.to_string())
}

struct Play<'g> {
    session: EditHistory,
    group: &'g str,
    broker: Option<String>,
    edits: Vec<Edit>,
}

impl Play<'_> {
    fn join(&mut self) -> Result<(), String> {
        let form = Form::new(&self.draft("Heartbeat", None), &self.session, None);
        let present = form.map(|form| form.members).unwrap_or_default();
        let mut joins = vec![self.send("JoinGroup", Some(Member::Nobody))?];
        for member in present {
            if let Member::Answer {
                is_present: true, ..
            } = &member
            {
                joins.push(self.send("JoinGroup", Some(member))?);
            }
        }
        for _ in 0..DEADLINES_MAX {
            let waits = |name: &String| self.joined(name).is_none();
            if !joins.iter().any(waits) {
                break;
            }
            let Some(edit) = pass(&self.session, Some(self.group)) else {
                break;
            };
            self.push(edit)?;
        }
        let mut members: Vec<(bool, Member)> =
            joins.iter().filter_map(|name| self.joined(name)).collect();
        // The others wait for the leader.
        members.sort_by(|(left, _), (right, _)| right.cmp(left));
        for (_, member) in members {
            self.send("SyncGroup", Some(member))?;
        }
        Ok(())
    }

    /// The member that a JoinGroup has let in, and whether it leads.
    fn joined(&self, name: &str) -> Option<(bool, Member)> {
        let all = exchanges(&self.session);
        let join = all
            .iter()
            .find(|exchange| exchange.request.name.as_deref() == Some(name))?;
        match &join.answer?.response {
            Response::JoinGroup(joined) if joined.generation_id > 0 => {
                let leads = joined.leader == joined.member_id;
                Some((leads, Member::answered(join, true)?))
            }
            _ => None,
        }
    }

    fn draft(&self, request: &str, member: Option<Member>) -> Draft {
        Draft {
            request: request.to_owned(),
            member: member.map(|member| member.key()),
            group: Some(self.group.to_owned()),
            broker: self.broker.clone(),
            ..Draft::default()
        }
    }

    /// Sends the request of the form as it stands there. Returns its name.
    fn send(&mut self, request: &str, member: Option<Member>) -> Result<String, String> {
        let form = Form::new(&self.draft(request, member), &self.session, None);
        let form = form.ok_or_else(|| t(keys::CANNOT_BE_SENT))?;
        let edit = form.edit.map_err(|troubles| {
            let first = troubles.into_iter().next();
            first.map_or_else(|| t(keys::CANNOT_BE_SENT), |trouble| trouble.reason)
        })?;
        self.push(edit)?;
        Ok(form.name)
    }

    fn push(&mut self, edit: Edit) -> Result<(), String> {
        let done = self.session.push(edit.clone());
        done.map_err(|error| tell(&error.message()))?;
        self.edits.push(edit);
        Ok(())
    }
}

/// Rounds in which somebody is put out are longer than one timer.
const DEADLINES_MAX: usize = 12;
