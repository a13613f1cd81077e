//! Turns the findings of an analysis into harms, each with the names of what it affects and with its repair.

use std::collections::{BTreeMap, BTreeSet};

use orrery_measure::answer::{Harm, Tone, then};
use orrery_model::base::cast::u32_of;
use orrery_model::base::collect::{Collect, grouped};
use orrery_model::base::json::quoted;
use orrery_model::base::messages::Message;
use orrery_model::base::names::{first_few, shown};
use orrery_model::base::sort::Sort;
use orrery_model::protocol::api::offsets_topic::OFFSETS_TOPIC;

use super::{Assessment, Headline, Line, NAMES_MAX, Outage, Redact, SAMPLE_MAX, problem};
use crate::evidence::controllers::METADATA_TOPIC;
use crate::ignore::Field;
use crate::keys;
use crate::registry::{self, Kind};
use crate::remedy::Remedy;
use crate::volume::{Problem, Severity};

/// The first findings of one kind, and the number of all.
pub(crate) struct Sample {
    pub kind: &'static Kind,
    pub count: u32,
    pub findings: Vec<Problem>,
}

impl Sample {
    /// One for each kind among these findings.
    pub fn of<'p>(findings: impl IntoIterator<Item = &'p Problem>) -> Vec<Self> {
        let kinds = grouped(findings.into_iter().map(|finding| (finding.kind.name, finding)));
        let sample = |(_, all): (_, Vec<&Problem>)| {
            Some(Self {
                kind: all.first()?.kind,
                count: u32_of(all.len()),
                findings: all.into_iter().take(SAMPLE_MAX).cloned().collect(),
            })
        };
        kinds.into_iter().filter_map(sample).collect()
    }
}

/// The findings of one harm.
pub(crate) struct Found<'s> {
    pub kind: &'static Kind,
    pub findings: Vec<&'s Problem>,
    /// The number of findings, which is higher than that of `findings` if they were sampled.
    count: u32,
}

/// The kinds of things that a harm can affect, in the order in which it names them.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, strum::IntoStaticStr)]
#[strum(serialize_all = "lowercase")]
enum Noun {
    Partition,
    Topic,
    Broker,
    Controller,
    Transaction,
    Group,
    File,
}

/// Sorts the findings that are no notes by their harm.
pub(crate) fn found(samples: &[Sample]) -> Vec<Found<'_>> {
    let mut all = BTreeMap::new();
    for sample in samples {
        // The findings that were left out count with the last one.
        let mut counts = vec![1; sample.findings.len().saturating_sub(1)];
        counts.push(sample.count.saturating_sub(u32_of(counts.len())));
        for (finding, count) in sample.findings.iter().zip(counts) {
            let kind = finding.harm();
            let Some(heading) = kind.heading else {
                continue;
            };
            let own = all.entry(heading).or_insert(Found { kind, findings: Vec::new(), count: 0 });
            own.findings.push(finding);
            own.count += count;
        }
    }
    let mut all = Vec::from_iter(all.into_values());
    all.order_by_key(|found| found.kind.id);
    all
}

impl Found<'_> {
    /// The harm, with the sentence of its only finding or else with the names in all of them.
    pub fn harm(&self) -> Harm {
        let (reasons, steps) = problem::explain(&self.findings, false);
        let fact = match self.count {
            1 => reasons.into_iter().reduce(then),
            _ => names(&self.findings, self.count),
        };
        let is_error = |one: &&Problem| one.kind.severity == Severity::Error;
        let tone = match self.findings.iter().any(is_error) {
            true => Tone::Error,
            false => Tone::Warning,
        };
        let kinds = grouped(self.findings.iter().map(|one| (one.kind.name, ())));
        Harm {
            kinds: kinds.into_iter().map(|(name, _)| name).collect(),
            ..self.kind.harm(tone, fact).repaired_by(steps)
        }
    }
}

/// The harms that an assessment shows without a finding.
pub(super) fn without_findings(
    assessment: &Assessment,
    samples: &[Sample],
    redaction: Option<&dyn Redact>,
) -> Vec<Harm> {
    [stalled(assessment), down(assessment, samples, redaction)].into_iter().flatten().collect()
}

/// Names what the first of `count` findings affect.
fn names(findings: &[&Problem], count: u32) -> Option<Message> {
    let is_whole = u32_of(findings.len()) == count;
    let mut names = BTreeMap::<Noun, BTreeSet<String>>::new();
    for (noun, name) in findings.iter().copied().flat_map(affected) {
        names.entry(noun).or_default().insert(name);
    }
    let phrases = (names.iter()).map(|(noun, names)| phrase(*noun, names, is_whole));
    let mut fact = phrases.reduce(|first, rest| {
        Message::new(keys::HARM_AND).with("first", vec![first]).with("rest", vec![rest])
    })?;
    if !is_whole {
        let sampled = Message::new(keys::HARM_SAMPLED).with("count", count);
        fact = sampled.with("rest", vec![fact]);
    }
    Some(fact)
}

/// The names of what the finding affects. The file name is used only if there is no other name.
fn affected(finding: &Problem) -> Vec<(Noun, String)> {
    if finding.kind == registry::CONTROLLER_BEHIND {
        let ids = finding.parts.iter().filter_map(|part| part.get(Field::Broker));
        return ids.map(|id| (Noun::Controller, id.to_owned())).collect();
    }
    if finding.kind == registry::QUORUM_LOST {
        return vec![(Noun::Topic, METADATA_TOPIC.to_owned())];
    }
    let mut names = Vec::from_iter(finding.groups.iter().map(|id| (Noun::Group, quoted(id))));
    if finding.group().is_none() {
        names.extend(finding.parts.iter().filter_map(|part| match part.place() {
            Some((topic, index)) => Some((Noun::Partition, format!("{}-{index}", shown(topic)))),
            None => Some((Noun::Topic, shown(part.get(Field::Topic)?))),
        }));
    }
    let transaction = finding.facts().transaction;
    names.extend(transaction.map(|id| (Noun::Transaction, quoted(&id))));
    if names.is_empty() || finding.is_about_activity() {
        let broker = finding.broker().map(shown);
        names.extend(broker.map(|id| (Noun::Broker, id)));
    }
    if names.is_empty() {
        let partitions = finding.partitions().iter();
        names.extend(partitions.map(|index| (Noun::Partition, format!("{OFFSETS_TOPIC}-{index}"))));
    }
    if names.is_empty() {
        names.push((Noun::File, shown(&finding.file)));
    }
    names
}

/// Lists the first few names. Adds the total if some are left out and `are_all` says that `names` is complete.
fn phrase(noun: Noun, names: &BTreeSet<String>, are_all: bool) -> Message {
    let key = match are_all && names.len() > NAMES_MAX {
        true => keys::HARM_COUNTED,
        false => keys::HARM_NAMED,
    };
    let counted = |key| Message::new(key).with("count", u32_of(names.len()));
    counted(key)
        .with("noun", vec![counted(keys::HARM_NOUN).with("noun", <&str>::from(noun))])
        .with("items", first_few(names, NAMES_MAX))
}

/// The group that several descriptions show to have stopped.
fn stalled(assessment: &Assessment) -> Option<Harm> {
    let mut pairs = assessment.summary.iter().zip(assessment.summary.iter().skip(1));
    let group = pairs.find_map(|pair| match pair {
        (Line::Trend { group, .. }, Line::CheckConsumers) => Some(group),
        _ => None,
    })?;
    let fact = phrase(Noun::Group, &[quoted(group)].into(), true);
    let harm = registry::CONSUMPTION_STOPPED.harm(Tone::Error, [fact]);
    let harm = harm.repaired_by(vec![Remedy::CheckConsumers.step()]);
    Some(harm.described_if(assessment.headline.stalled_group().is_some()))
}

/// The kaas brokers that are dead or missing from the list, and an unfinished rollout. One whose pod is Ready has a finding instead.
fn down(
    assessment: &Assessment,
    samples: &[Sample],
    redaction: Option<&dyn Redact>,
) -> Option<Harm> {
    let lists = assessment.summary.iter().filter_map(|line| match line {
        Line::Outage { state, brokers } if *state != Outage::Draining => Some(brokers),
        _ => None,
    });
    let mut ids = Vec::from_iter(lists.flatten().cloned());
    if let Some(redaction) = redaction {
        ids.iter_mut().for_each(|id| redaction.hide_name(id));
    }
    let running = samples
        .iter()
        .filter(|own| own.kind == registry::BROKER_LISTED_DEAD)
        .flat_map(|own| &own.findings);
    ids.retain(|id| !running.clone().any(|own| own.broker() == Some(id)));
    let names = ids.iter().map(|id| shown(id)).into_set();
    let fact = phrase(Noun::Broker, &names, true);
    let harm = registry::BROKER_NOT_BACK.harm(Tone::Warning, [fact]);
    let mut harm = harm.repaired_by(match &assessment.upgrade {
        Some(upgrade) => upgrade.steps(redaction.is_some()),
        None => vec![Remedy::CheckPods.step()],
    });
    let is_rolling_out =
        assessment.summary.iter().any(|line| matches!(line, Line::UnfinishedRollout));
    if ids.is_empty() {
        let rollout = || {
            registry::ROLLOUT_UNFINISHED.harm(Tone::Warning, [Line::UnfinishedRollout.message()])
        };
        return (assessment.headline == Headline::RollingOut).then(|| rollout().described_if(true));
    }
    harm.kinds.extend(is_rolling_out.then_some(registry::ROLLOUT_UNFINISHED.name));
    Some(harm.described_if(assessment.headline == Headline::Degraded))
}
