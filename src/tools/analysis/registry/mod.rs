//! What is known about each kind of problem. Every command, the page and the runbook read these rows.

mod kinds;

use orrery_input::volume::RunningVersion;
use orrery_measure::answer::{Command, Stage, Step, System, Urgency};
use orrery_model::base::messages::{Catalogue, Key, Message};
use orrery_model::base::sort::Sort;
use orrery_model::protocol::version::Behaviour;
use serde::Serialize;

use crate::keys;
use crate::remedy::{Action, Known, Procedure, actions};

pub use self::kinds::*;

#[derive(Debug)]
pub struct Kind {
    pub(crate) id: Id,
    /// It is printed, is the JSON `code`, is accepted by `--ignore`, and opens the runbook entry.
    pub name: &'static str,
    /// The code under which a stored ignore list may have it.
    pub(crate) stored_as: &'static [&'static str],
    /// `None` if both have it.
    pub system: Option<System>,
    pub versions: Versions,
    pub seen_in: RequiredInput,
    pub severity: Severity,
    pub urgency: Urgency,
    restart: Restart,
    outage: Outage,
    pub stage: Stage,
    loss: Loss,
    /// Selects its sentences in `harm-label`, `harm-repair` and `verdict-worst`. An answer lists the problems with
    /// one heading together. A note has none.
    pub heading: Option<&'static str>,
    /// The label, the repair and the explanation of a kind that another crate declares with its own messages.
    words: Option<[Key; 3]>,
    /// Its message and its advice. `None` if its detector chooses the sentence.
    pub texts: Option<[Key; 2]>,
    pub(crate) steps: Procedure,
}

/// The releases of kaas that have a kind.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Versions {
    /// All have it alike, or it concerns only Apache Kafka.
    All,
    /// All have it, and this behaviour decides its effects or steps. Its messages select on that.
    By(Behaviour),
    /// Only those without this behaviour have it.
    Without(Behaviour),
    /// Only those with this behaviour cause it. What it leaves on the volume outlasts a rollback.
    With(Behaviour),
}

/// The evidence that a kind usually needs.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum RequiredInput {
    OneSnapshot,
    Comparison,
    Plan,
    Log,
}

/// The severity of a finding, most severe first.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
#[serde(rename_all = "lowercase")]
pub enum Severity {
    /// Clients are or will be affected.
    Error,
    /// Clients may be affected.
    Warning,
    /// No action is required.
    Info,
}

/// Whether a broker may be restarted while the problem lasts.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Restart {
    Allows,
    Holds,
}

/// Whether the problem comes and goes with a restart or a reassignment, so that `guard` waits for its end.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Outage {
    No,
    /// A replica of a partition is not in sync.
    Replicas,
    /// A pod of kaas and `assignment.json` disagree. A comparison reports that as a broker that is not back.
    Pod,
    /// A broker, a controller or a reassignment has yet to catch up.
    Other,
}

/// Whether something is lost that no later snapshot brings back.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Loss {
    No,
    /// Something may have been lost, and no later snapshot can tell.
    Possible,
    /// It is a fact of the past, although a later write can hide it.
    Past,
    /// Like `Past`, and no offset brings the records back.
    Records,
    /// Records are gone with their topics, unless the snapshot only misses those.
    Topics,
}

impl PartialEq for Kind {
    fn eq(&self, other: &Self) -> bool {
        self.id == other.id && (self.id != Id::OF_LOG || self.name == other.name)
    }
}

impl Eq for Kind {}

impl Kind {
    /// The row of a cause in logs. It stands in the crate `diagnose`, beside its advice for each client.
    pub const fn of_log(
        name: &'static str,
        system: Option<System>,
        urgency: Urgency,
        stage: Stage,
        words: [Key; 3],
    ) -> Self {
        Self {
            id: Id::OF_LOG,
            name,
            stored_as: &[],
            system,
            versions: Versions::All,
            seen_in: RequiredInput::Log,
            severity: Severity::Error,
            urgency,
            restart: Restart::Allows,
            outage: Outage::No,
            stage,
            loss: Loss::No,
            heading: Some(name),
            words: Some(words),
            texts: None,
            steps: &[],
        }
    }

    /// A few words, such as "Offset lost".
    pub fn label(&self) -> Message {
        match (self.words, self.heading) {
            (Some([label, ..]), _) => label.into(),
            (None, Some(heading)) => Message::new(keys::HARM_LABEL).with("variant", heading),
            (None, None) if self.suspects_broker() => keys::OVERVIEW_NOT_COMMITTING.into(),
            (None, None) => keys::OVERVIEW_NOTES.into(),
        }
    }

    /// What its steps achieve, such as "Bring the brokers back".
    pub fn repair(&self) -> Message {
        match self.words {
            Some([_, repair, _]) => repair.into(),
            None => {
                Message::new(keys::HARM_REPAIR).with("variant", self.heading.unwrap_or_default())
            }
        }
    }

    /// Why it matters.
    pub fn explanation(&self) -> Message {
        Message::new(self.words.map_or_else(
            || keys::key(Catalogue::Findings, self.name),
            |[.., explanation]| explanation,
        ))
    }

    /// Its steps, with shell variables in place of names. They are safe in every release of kaas.
    pub fn step_templates(&self) -> Vec<Step> {
        self.step_templates_in(RunningVersion::ANY)
    }

    /// The same for the brokers of one release.
    pub fn step_templates_in(&self, version: RunningVersion) -> Vec<Step> {
        let mut known = Known { version, ..Known::unnamed() };
        known.arguments.extend(self.argument(version));
        let advice = self.texts.map(|[_, advice]| known.sentence(advice));
        Known { advice, ..known }.steps(self.steps)
    }

    /// Whether brokers of this release can have it.
    pub(crate) fn occurs_in(&self, version: RunningVersion) -> bool {
        !matches!(self.versions, Versions::Without(behaviour) if version.surely(behaviour))
    }

    /// What tells if it is a problem, or what to do.
    pub(crate) const fn behaviour(&self) -> Option<Behaviour> {
        match self.versions {
            Versions::All => None,
            Versions::By(own) | Versions::Without(own) | Versions::With(own) => Some(own),
        }
    }

    /// Whether the releases that fit differ in that.
    pub(crate) fn is_open_in(&self, version: RunningVersion) -> bool {
        self.behaviour().is_some_and(|behaviour| version.has(behaviour).is_none())
    }

    /// The argument by which its messages select what holds for these releases.
    pub(crate) fn argument(&self, version: RunningVersion) -> Option<(&'static str, String)> {
        let (name, value) = version.argument(self.behaviour()?)?;
        Some((name, value.to_owned()))
    }

    /// Whether it only summarizes the tables of a report.
    pub fn is_overview(&self) -> bool {
        [FENCES_IN_ALL, GROUPS_BY_HASH, GROUPS_IN_ALL, LOAD_BY_BROKER].contains(&self)
    }

    /// Whether an answer lists both kinds under one heading.
    pub fn is_like(&self, other: &Self) -> bool {
        self.heading.is_some() && self.heading == other.heading
    }

    pub(crate) fn holds_restart(&self) -> bool {
        self.restart == Restart::Holds
    }

    /// Whether a broker, a controller or a replica is missing, as during any restart.
    pub(crate) fn is_outage(&self) -> bool {
        self.outage != Outage::No
    }

    /// Whether the pod and `assignment.json` disagree on whether a kaas broker runs.
    pub(crate) fn is_of_pod(&self) -> bool {
        self.outage == Outage::Pod
    }

    pub(crate) fn lacks_replicas(&self) -> bool {
        self.outage == Outage::Replicas
    }

    /// Whether it is a fact of the past, which no later snapshot undoes.
    pub const fn is_past(&self) -> bool {
        matches!(self.loss, Loss::Possible | Loss::Past | Loss::Records)
    }

    /// Whether a later snapshot can show that it is over, and has cost nothing.
    pub(crate) const fn can_end(&self) -> bool {
        matches!(self.loss, Loss::No)
    }

    /// Whether more is lost the longer it goes unrepaired.
    pub const fn is_loss(&self) -> bool {
        matches!(self.loss, Loss::Past | Loss::Records | Loss::Topics)
    }

    /// Whether records are gone, which no offset brings back.
    pub(crate) const fn loses_records(&self) -> bool {
        matches!(self.loss, Loss::Records | Loss::Topics)
    }

    /// Whether its broker is listed as alive, but may not answer.
    pub fn suspects_freeze(&self) -> bool {
        [BROKER_NOT_READY, BROKER_STOPPED_COMMITTING].contains(&self)
    }

    /// Whether it can be a conclusion. Of the notes, only a broker without recent commits can.
    pub fn matters(&self) -> bool {
        self.heading.is_some() || self.suspects_broker()
    }

    /// Whether its broker may not answer, or shows no sign of work.
    pub(crate) fn suspects_broker(&self) -> bool {
        self.suspects_freeze() || self == BROKER_WITHOUT_RECENT_COMMITS
    }

    /// Whether its broker would assign producer ids that are in use.
    pub(crate) fn reuses_producer_ids(&self) -> bool {
        self.is_like(PRODUCER_IDS_MISSING)
    }

    /// Whether a new coordinator would not load the offsets of its group.
    pub(crate) fn has_unloadable_offsets(&self) -> bool {
        self.is_like(OFFSETS_FILE_REFUSED)
    }

    /// Whether a transaction's offsets do not reach its group.
    pub(crate) fn separates_group(&self) -> bool {
        [STAGED_OFFSETS_STRANDED, TRANSACTION_GROUP_ELSEWHERE].contains(&self)
    }

    /// Whether its steps write the producer id file of its broker.
    pub(crate) fn raises_next_block(&self) -> bool {
        actions(self.steps).contains(&Action::NextBlock)
    }

    /// Whether its steps restart a kaas broker.
    pub(crate) fn restarts_broker(&self, version: RunningVersion) -> bool {
        let mut steps = self.step_templates_in(version).into_iter();
        steps.any(|step| matches!(step.command, Some(Command::Guarded(_))))
    }
}

/// The kinds that are no notes.
pub fn harms() -> impl Iterator<Item = &'static Kind> {
    ALL.iter().copied().filter(|kind| kind.heading.is_some())
}

/// The kinds that one snapshot of this system can show, sorted by name.
pub fn findings_in(system: System) -> Vec<&'static Kind> {
    let mut all = ALL.to_vec();
    all.retain(|kind| kind.seen_in == RequiredInput::OneSnapshot && kind.system == Some(system));
    all.order_by_key(|kind| kind.name);
    all
}

#[cfg(test)]
mod tests {
    use std::collections::BTreeSet;

    use super::*;

    #[test]
    fn names_are_unique() {
        assert_eq!(BTreeSet::from_iter(ALL.iter().map(|kind| kind.name)).len(), ALL.len());
    }

    #[test]
    fn each_heading_has_its_own_label_and_one_urgency() {
        let heading = |kind: &Kind| kind.heading.ok_or(kind.suspects_broker());
        for one in ALL {
            for other in ALL {
                let has_same_label = one.label().text() == other.label().text();
                assert_eq!(
                    heading(one) == heading(other),
                    has_same_label,
                    "{} and {}",
                    one.name,
                    other.name
                );
                assert!(
                    !one.is_like(other) || (one.urgency, one.stage) == (other.urgency, other.stage),
                    "{}",
                    one.name
                );
            }
        }
    }
}
