//! What a request would be answered, tried on a copy of the cluster.

use std::sync::Arc;

use orrery::cluster::Cluster;
use orrery::protocol::event::EventKind;
use orrery::protocol::handler::ResponseEnvelope;
use orrery::protocol::rules::{RuleId, RuleRef};
use orrery::scenario::Request;
use orrery::scenario::editing::{Edit, EditHistory, Step};

use super::exchange::sent;
use crate::app::messages::tell;

/// What sending a request would bring.
#[derive(Clone, Debug)]
pub enum Forecast {
    /// The model cannot send it: why.
    Refused(String),
    /// It never arrives.
    Lost,
    /// The answer comes at once.
    Answered(Told),
    /// The answer has to wait.
    Waits {
        /// The rule that lets it wait.
        rule: Option<&'static RuleRef>,
        /// What it waits for.
        wait: Wait,
        /// What it will be if nobody else speaks; `None`: only somebody else can end this.
        then: Option<Told>,
    },
}

/// An answer with its request, which says how it is written.
#[derive(Clone, Debug)]
pub struct Told {
    /// The request.
    pub request: Request,
    /// The answer.
    pub answer: ResponseEnvelope,
    /// The cluster after it.
    pub cluster: Arc<Cluster>,
}

/// What a request waits for.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Wait {
    /// It is on its way until this virtual ms.
    Arrival(u64),
    /// The round of joins of a group, which ends at this virtual ms at the latest.
    Round(u64),
    /// The SyncGroup of this member.
    Leader(Arc<str>),
    /// Nothing that has a timer.
    Others,
}

/// Tries a request out. The session stays as it is.
pub fn forecast(session: &EditHistory, edit: &Edit) -> Forecast {
    let Some((_, request)) = sent(edit) else {
        return Forecast::Lost;
    };
    let mut trial = session.clone();
    if let Err(error) = trial.push(edit.clone()) {
        return Forecast::Refused(tell(&error.message()));
    }
    let Some(number) = trial.last_step().and_then(|step| step.request) else {
        return Forecast::Lost;
    };
    let told = |trial: &EditHistory| {
        let answers = trial.last_step()?.answers.iter();
        let answer = answers.clone().find(|answer| answer.request == number)?;
        Some(Told {
            request: request.clone(),
            answer: answer.clone(),
            cluster: trial.cluster().clone(),
        })
    };
    if let Some(told) = told(&trial) {
        return Forecast::Answered(told);
    }
    let rule = trial.last_step().and_then(parked);
    let wait = Wait::of(request, trial.cluster());
    let group = request.groups().first().map(|id| (*id).to_owned());
    let mut then = None;
    for _ in 0..DEADLINES_MAX {
        let Some(at) = next_deadline(trial.cluster(), group.as_deref()) else {
            break;
        };
        let ms = at.saturating_sub(trial.cluster().now());
        if trial.push(Edit::Advance { ms }).is_err() {
            break;
        }
        then = told(&trial);
        if then.is_some() {
            break;
        }
    }
    Forecast::Waits { rule, wait, then }
}

impl Wait {
    /// What an unanswered request waits for.
    pub fn of(request: &Request, cluster: &Cluster) -> Self {
        let group = request.groups().first().copied().unwrap_or_default();
        let due = |what: &str| {
            let mut all = cluster.deadlines();
            let is_here = |of: Option<&str>| of.is_none_or(|of| of == group);
            let due = all.find(|due| {
                due.what == what && *due.broker == *request.broker && is_here(due.group.as_deref())
            });
            due.map(|due| due.at)
        };
        let state = cluster.group(group, Some(&request.broker));
        match (request.rpc.as_str(), state) {
            _ if request.request_delay_ms > 0 && due("arrival").is_some() => {
                Self::Arrival(due("arrival").unwrap_or_default())
            }
            ("JoinGroup", Some(_)) => due("round").map_or(Self::Others, Self::Round),
            ("SyncGroup", Some(state)) => Self::Leader(Arc::from(state.leader())),
            _ => Self::Others,
        }
    }
}

/// When something is due that concerns this group; without one, anything.
pub fn next_deadline(cluster: &Cluster, group: Option<&str>) -> Option<u64> {
    let mut all = cluster.deadlines();
    let concerns = |of: Option<&str>| group.is_none() || of.is_none() || of == group;
    all.find(|due| concerns(due.group.as_deref()))
        .map(|due| due.at)
}

/// The rule that let the request of a step wait.
fn parked(step: &Step) -> Option<&'static RuleRef> {
    let mut events = step.events.iter().rev();
    let event = events.find(|event| matches!(event.what, EventKind::Parked { .. }))?;
    match event.rule {
        RuleId::Coordinator(rule) => Some(rule),
        _ => None,
    }
}

/// Timers that are played to see how a wait ends.
const DEADLINES_MAX: usize = 12;
