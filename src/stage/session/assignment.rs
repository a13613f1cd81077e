//! Checks and writes a hand-edited `assignment.json`.

use std::cell::LazyCell;
use std::collections::BTreeMap;
use std::sync::Arc;

use orrery_model::base::json::{JsonError, Pos};
use orrery_model::base::names::likely;
use orrery_model::base::sort::Sort;
use orrery_model::kaas::assignment::Assignment;
use orrery_model::kaas::cluster::ASSIGNMENT;
use orrery_model::protocol::event::RejectionReason;
use orrery_scenario::written::ClusterStep;

use super::view::inspect::pin_locations;
use super::{Scene, Session, SessionError};

/// Each suggestion compares an id with those of all groups.
const SUGGESTIONS_MAX: usize = 3;

/// What writing a text to `assignment.json` would do.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct AssignmentCheck {
    /// The version in the text.
    pub version: i64,
    /// The version that it gets if it is raised.
    pub raised_version: i64,
    /// Why brokers would ignore the text as typed.
    pub ignored: Option<RejectionReason>,
    /// The brokers that pins name although they do not exist, in the order of the text.
    pub unknown_brokers: Vec<UnknownBroker>,
    /// The entries of `brokers` that do not exist, each with the broker that it most likely stands for.
    pub unknown_entries: Vec<(Arc<str>, Option<Arc<str>>)>,
    /// The paths of the fields that brokers ignore, each with the name that it most likely stands for.
    pub unknown_fields: Vec<(String, Option<&'static str>)>,
    /// The pinned groups that the cluster does not know, each with the one that it most likely stands for.
    pub unknown_groups: Vec<(Arc<str>, Option<Arc<str>>)>,
}

/// A broker that does not exist, and the pins to it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct UnknownBroker {
    /// The first group that is pinned to it.
    pub group: Arc<str>,
    /// Where that pin names it.
    pub at: Pos,
    /// The number of further pins to it.
    pub others: usize,
    /// The broker id as typed.
    pub broker: Arc<str>,
    /// The broker that the id most likely stands for.
    pub likely: Option<Arc<str>>,
}

impl Session {
    /// Predicts what writing this text to `assignment.json` would do at the position.
    ///
    /// # Errors
    /// Brokers could not parse it.
    pub fn check_assignment(&self, text: &str) -> Result<AssignmentCheck, JsonError> {
        let file = Arc::new(Assignment::parse(text)?);
        let (scene, cluster) = (self.primary().scene(), self.kaas().ok());
        let version = file.assignment_version;
        Ok(AssignmentCheck {
            version,
            raised_version: cluster.map_or(version, |cluster| cluster.next_version().max(version)),
            ignored: cluster.and_then(|cluster| cluster.rejection_of(&file)),
            unknown_brokers: unknown_brokers(scene, &file, text),
            unknown_entries: unknown(
                file.brokers
                    .iter()
                    .map(|row| row.id.as_str())
                    .filter(|id| scene.broker(id).is_none()),
                scene.brokers.iter().map(|broker| &*broker.id),
            ),
            unknown_fields: file.unknown_fields(),
            unknown_groups: unknown(
                file.consumer_groups
                    .iter()
                    .map(|entry| &*entry.group_id)
                    .filter(|id| scene.group(id).is_none()),
                scene.groups.iter().map(|group| &*group.id),
            ),
        })
    }

    pub(super) fn write_assignment(
        &self,
        text: &str,
        raise_version: bool,
    ) -> Result<Vec<ClusterStep>, SessionError> {
        let cluster = self.kaas()?;
        let file = Assignment::parse(text);
        let (text, is_accepted) = if raise_version {
            (cluster.raised(file?).to_text(), true)
        } else {
            (text.to_owned(), file.is_ok_and(|file| cluster.rejection_of(&file).is_none()))
        };
        let mut steps =
            vec![ClusterStep::PutFile { path: ASSIGNMENT.into(), json: None, text: Some(text) }];
        // A controller that reused the written version would make brokers miss its next failover.
        steps.extend(is_accepted.then_some(ClusterStep::ReloadController));
        Ok(steps)
    }
}

fn unknown_brokers(scene: &Scene, file: &Assignment, text: &str) -> Vec<UnknownBroker> {
    let locations = LazyCell::new(|| pin_locations(text));
    let known = || scene.brokers.iter().map(|broker| &*broker.id);
    let mut unknown = BTreeMap::new();
    let entries = file.consumer_groups.iter().enumerate();
    for (index, entry) in entries.filter(|(_, entry)| scene.broker(&entry.broker).is_none()) {
        let first = || UnknownBroker {
            group: entry.group_id.clone(),
            at: locations.get(index).map(|pin| pin.broker).unwrap_or_default(),
            others: 0,
            broker: entry.broker.clone(),
            likely: likely(&entry.broker, known()).map(Arc::from),
        };
        let seen = unknown.entry(&entry.broker);
        seen.and_modify(|own: &mut UnknownBroker| own.others += 1).or_insert_with(first);
    }
    let mut unknown = Vec::from_iter(unknown.into_values());
    unknown.order_by_key(|own| own.at);
    unknown
}

/// Gives the first few ids the known one that each most likely stands for.
fn unknown<'a>(
    ids: impl Iterator<Item = &'a str>,
    known: impl Iterator<Item = &'a str> + Clone,
) -> Vec<(Arc<str>, Option<Arc<str>>)> {
    let suggestion = |index, id: &str| {
        (index < SUGGESTIONS_MAX).then(|| likely(id, known.clone())).flatten().map(Arc::from)
    };
    ids.enumerate().map(|(index, id)| (id.into(), suggestion(index, id))).collect()
}
