//! Lists every kind of harm in an analysis, with the names of what it affects.

use std::collections::{BTreeMap, BTreeSet};

use orrery_model::base::cast::u32_of;
use orrery_model::base::json::quoted;
use orrery_model::base::messages::Message;
use orrery_model::base::names::{first_few, shown};
use orrery_model::protocol::api::offsets_topic::OFFSETS_TOPIC;

use super::{Assessment, Headline, Line, NAMES_MAX, Outage, Redact};
use crate::answer::{Harm, HarmKind, Tone};
use crate::ignore::Field;
use crate::keys;
use crate::overview::Effect;
use crate::volume::{Finding, FindingKind, Severity, catalog};

/// The log that the controllers of Kafka replicate.
const METADATA_TOPIC: &str = "__cluster_metadata";

/// The first findings of one kind, and the number of all.
pub(crate) struct Sample {
    pub kind: &'static FindingKind,
    pub count: u32,
    pub findings: Vec<Finding>,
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

/// `samples` has the worst kind first, and is not yet redacted.
pub(super) fn all(
    assessment: &Assessment,
    mut samples: Vec<Sample>,
    redaction: Option<&dyn Redact>,
) -> Vec<Harm> {
    samples.retain(|sample| !matches!(sample.kind.effect, Effect::Latent | Effect::Note));
    if let Some(redaction) = redaction {
        let findings = samples.iter_mut().flat_map(|sample| &mut sample.findings);
        findings.for_each(|finding| redaction.hide_in_finding(finding));
    }
    let problems = samples.chunk_by(|one, next| one.kind.harm == next.kind.harm);
    let harms = problems.filter_map(|samples| of_findings(samples, &assessment.headline));
    let (errors, warnings): (Vec<_>, Vec<_>) = harms.partition(|harm| harm.tone == Tone::Error);
    let others = [stalled(assessment), down(assessment, redaction)];
    let others = others.into_iter().flatten();
    errors.into_iter().chain(others).chain(warnings).collect()
}

/// Builds one harm from `samples`, whose kinds of findings must all describe the same problem.
fn of_findings(samples: &[Sample], headline: &Headline) -> Option<Harm> {
    let kind = samples.first()?.kind;
    let findings = samples.iter().flat_map(|sample| &sample.findings);
    let count: u32 = samples.iter().map(|sample| sample.count).sum();
    let is_whole = u32_of(findings.clone().count()) == count;
    let mut names = BTreeMap::<Noun, BTreeSet<String>>::new();
    for (noun, name) in findings.flat_map(affected) {
        names.entry(noun).or_default().insert(name);
    }
    let phrases = (names.iter()).map(|(noun, names)| phrase(*noun, names, is_whole));
    let mut fact = phrases.reduce(|first, rest| {
        Message::new(keys::HARM_AND)
            .with("first", vec![first])
            .with("rest", vec![rest])
    })?;
    if !is_whole {
        let sampled = Message::new(keys::HARM_SAMPLED).with("count", count);
        fact = sampled.with("rest", vec![fact]);
    }
    let tone = match kind.severity {
        Severity::Error => Tone::Error,
        _ => Tone::Warning,
    };
    Some(Harm {
        kinds: samples.iter().map(|sample| sample.kind.name()).collect(),
        tone,
        label: kind.harm?.label(),
        facts: vec![fact],
        is_described: matches!(headline, Headline::Problem(worst) if kind.harm == Some(worst.harm)),
    })
}

/// The names of what the finding affects. The file name is used only if there is no other name.
fn affected(finding: &Finding) -> Vec<(Noun, String)> {
    if finding.kind == catalog::CONTROLLER_BEHIND {
        let ids = finding
            .parts
            .iter()
            .filter_map(|part| part.get(Field::Broker));
        return ids.map(|id| (Noun::Controller, id.to_owned())).collect();
    }
    if finding.kind == catalog::QUORUM_LOST {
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
        .with(
            "noun",
            vec![counted(keys::HARM_NOUN).with("noun", <&str>::from(noun))],
        )
        .with("items", first_few(names, NAMES_MAX))
}

/// The group that several descriptions show to have stopped.
fn stalled(assessment: &Assessment) -> Option<Harm> {
    let mut pairs = assessment
        .summary
        .iter()
        .zip(assessment.summary.iter().skip(1));
    let group = pairs.find_map(|pair| match pair {
        (Line::Trend { group, .. }, Line::CheckConsumers) => Some(group),
        _ => None,
    })?;
    let fact = phrase(Noun::Group, &[quoted(group)].into(), true);
    let harm = Harm::of(HarmKind::Stalled, Tone::Error, [fact]);
    Some(harm.described_if(assessment.headline.stalled_group().is_some()))
}

/// The kaas brokers that are dead, or missing from the list.
fn down(assessment: &Assessment, redaction: Option<&dyn Redact>) -> Option<Harm> {
    let lists = assessment.summary.iter().filter_map(|line| match line {
        Line::Outage { state, brokers } if *state != Outage::Draining => Some(brokers),
        _ => None,
    });
    let mut ids = Vec::from_iter(lists.flatten().cloned());
    if let Some(redaction) = redaction {
        ids.iter_mut().for_each(|id| redaction.hide_name(id));
    }
    let names = BTreeSet::from_iter(ids.iter().map(|id| shown(id)));
    let fact = phrase(Noun::Broker, &names, true);
    let harm = Harm::of(HarmKind::BrokerNotBack, Tone::Warning, [fact]);
    (!ids.is_empty()).then(|| harm.described_if(assessment.headline == Headline::Degraded))
}
