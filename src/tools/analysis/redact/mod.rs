//! Replaces names in results with pseudonyms, so that the results can be shared.
//!
//! Redaction runs after the analysis, because a renamed group would hash to another coordinator.

mod assigned;
mod explained;
mod names;
mod text;

use std::collections::BTreeMap;
use std::sync::Arc;

use orrery_measure::arguments::ArgumentError;
use orrery_model::base::collect::Collect;
use orrery_model::base::pseudonyms::Pseudonyms;
use orrery_model::kaas::movement::{Handover, Move};

use crate::problem::Precondition;

use crate::volume::report::{GroupReport, LazyReport, Report};
use crate::volume::{Problem, Volume};

pub use self::assigned::redact_assignments;
pub use self::text::hide_names;

/// A consistent mapping from names to pseudonyms such as `group-1`, `topic-3` and `broker-2`.
#[derive(Clone, Default)]
pub struct Redaction {
    pseudonyms: Pseudonyms,
}

impl Redaction {
    /// Assigns pseudonyms to all names in these volumes, numbered in name order.
    #[must_use]
    pub fn of(volumes: &[&Volume]) -> Self {
        let mut all = Self::default();
        let volumes = || volumes.iter().copied();
        all.add("broker", volumes().flat_map(names::brokers));
        all.add("group", volumes().flat_map(names::groups));
        all.add("topic", volumes().flat_map(names::topics));
        all.add("transaction", volumes().flat_map(names::transactions));
        all.add("file", volumes().flat_map(names::files));
        all
    }

    /// Redacts a report. Brokers that appear only in findings get new pseudonyms.
    pub fn report(&mut self, report: &mut Report) {
        self.add_brokers_of(&report.findings);
        report.verdict.unchecked.iter_mut().for_each(|message| self.message(message));
        self.replace_optional(&mut report.controller);
        for broker in &mut report.brokers {
            self.replace(&mut broker.id);
        }
        for group in &mut report.groups {
            self.group(group);
        }
        for transaction in &mut report.transactions {
            self.replace(&mut transaction.transactional_id);
            self.replace_optional(&mut transaction.coordinator);
            for group in &mut transaction.groups {
                self.replace(group);
            }
        }
        for finding in &mut report.findings {
            self.finding(finding);
        }
    }

    /// Redacts the part of a lazy report that is built. Pass the rest to [`Self::group`] and
    /// [`Self::finding`].
    pub fn lazy_report(&mut self, report: &mut LazyReport) {
        self.add_brokers_of(&report.findings.built);
        self.report(&mut report.report);
        report.assessment.redact(self);
    }

    /// Redacts one finding of a report, and with it the finding's command.
    pub fn finding(&self, finding: &mut Problem) {
        finding.is_redacted = true;
        finding.parts = Box::default();
        finding.file = self.file(&finding.file);
        finding.path = finding.path.take().map(|path| self.path(&path));
        self.message(&mut finding.message);
        finding.headline.iter_mut().for_each(|headline| self.message(headline));

        for group in &mut finding.groups {
            self.replace(group);
        }
        for name in finding.facts.iter_mut().flat_map(|facts| facts.names_mut()) {
            *name = self.list(name).into();
        }
        for precondition in &mut finding.preconditions {
            self.precondition(precondition);
        }
    }

    pub(crate) fn precondition(&self, precondition: &mut Precondition) {
        precondition.fix = None;
        precondition.broker = self.list(&precondition.broker);
        precondition.file = self.file(&precondition.file);
    }

    fn add_brokers_of(&mut self, findings: &[Problem]) {
        let brokers = findings.iter().filter_map(Problem::broker);
        self.add("broker", brokers.map(str::to_owned));
    }

    /// Redacts one group of a report.
    pub fn group(&self, group: &mut GroupReport) {
        self.replace(&mut group.group_id);
        if let Some(file) = &mut group.file {
            file.path = format!("__consumer_offsets/{}.json", group.group_id);
        }
        for broker in [&mut group.coordinator, &mut group.hash_coordinator, &mut group.preferred] {
            self.replace_optional(broker);
        }
        for offset in &mut group.offsets {
            self.replace(&mut offset.topic);
            // Commit metadata is free text and may contain names.
            offset.metadata = offset.metadata.take().map(|_| HIDDEN.to_owned());
        }
    }

    /// Redacts an error.
    #[must_use]
    pub fn refusal(&self, mut error: ArgumentError) -> ArgumentError {
        for problem in &mut error.problems {
            self.message(&mut problem.message);
        }
        error
    }

    /// A name keeps its first kind, because messages do not say of which kind their arguments are.
    pub(crate) fn add(&mut self, kind: &'static str, names: impl IntoIterator<Item = String>) {
        for name in names.into_set() {
            if !name.is_empty() && self.pseudonyms.get(&name).is_none() {
                self.pseudonyms.of(kind, name);
            }
        }
    }

    /// Redacts moves.
    pub fn moves(&self, moves: &mut [Move]) {
        // Groups of one class share a `Handover`; preserve that. The originals are kept alive so
        // that their addresses, used as keys, are not reused.
        let mut known: BTreeMap<usize, (Arc<Handover>, Arc<Handover>)> = BTreeMap::new();
        for moved in moves {
            moved.group_id = self.pseudonym(&moved.group_id);
            let old = &moved.handover;
            let address = Arc::as_ptr(old).addr();
            let new = match known.get(&address) {
                Some((_, new)) => new.clone(),
                None => {
                    let new = Arc::new(self.handover(old));
                    known.insert(address, (old.clone(), new.clone()));
                    new
                }
            };
            moved.handover = new;
        }
    }

    fn handover(&self, old: &Handover) -> Handover {
        let mut new = old.clone();
        for broker in [&mut new.from, &mut new.to] {
            *broker = broker.take().map(|broker| self.pseudonym(&broker));
        }
        self.message(&mut new.reason);
        new
    }

    fn replace_optional(&self, name: &mut Option<String>) {
        if let Some(name) = name {
            self.replace(name);
        }
    }

    pub(crate) fn replace(&self, name: &mut String) {
        *name = self.name(name);
    }

    pub(crate) fn name(&self, name: &str) -> String {
        self.pseudonym(name).as_ref().to_owned()
    }

    /// The pseudonym of a name, or `…` if the name is unknown.
    #[must_use]
    pub fn pseudonym(&self, name: &str) -> Arc<str> {
        let pseudonym = self.pseudonyms.get(name).cloned();
        pseudonym.unwrap_or_else(|| Arc::from(if name.is_empty() { "" } else { HIDDEN }))
    }
}

pub(crate) const HIDDEN: &str = "…";
