//! Which broker coordinates a group, and why.

use std::num::NonZeroU32;

use orrery_analysis::evidence::version;
use orrery_analysis::guard::Contents;
use orrery_analysis::problem::Problem;
use orrery_analysis::registry::Severity;
use orrery_analysis::tables as kafka;
use orrery_analysis::volume::notes;
use orrery_analysis::volume::report::Options;
use orrery_input::tables::Tables;
use orrery_input::volume::Volume;
use orrery_measure::answer::{Command, Layout, Target, Tone};
use orrery_measure::{answer as source, explain as kaas};
use orrery_model::base::cast::u64_of;
use orrery_model::base::doc::{Block, Doc};
use orrery_model::base::messages::{Locale, Message};
use orrery_model::base::time::WallTime;
use orrery_model::kaas::ownership::View;
use orrery_model::kaas::routing::partition_for;
use orrery_model::protocol::design::Rules;
use orrery_scenario::Flavor;
use serde::Serialize;

use crate::layout::{self, findings};
use crate::snapshot::accepted;
use crate::{Answer, Error, Snapshot, keys};

/// The options of [`explain`].
#[derive(Clone, Debug, Default)]
pub struct ExplainOptions {
    /// The design of kaas. The findings are always those of kaas itself.
    pub rules: Rules,
    /// Kafka's `offsets.topic.num.partitions`, unless the tables show it. The default is 50.
    pub partitions: Option<NonZeroU32>,
    /// Replaces all names with pseudonyms, and hides the hash.
    pub redact: bool,
    /// When a volume was copied, if the snapshot does not say.
    pub now: Option<WallTime>,
    /// The number of transaction slots of kaas. By default it is inferred.
    pub transaction_slots: Option<NonZeroU32>,
    /// Replaces the limits of the answer, if the snapshot is not from a cluster but made from a list of brokers.
    pub limits: Option<Vec<Message>>,
    /// The language of the answer.
    pub lang: Locale,
}

/// The coordinator of a group in either system.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
#[serde(untagged)]
pub enum Explanation {
    Kaas(Box<KaasExplanation>),
    Kafka(Box<KafkaExplanation>),
}

/// The coordinator of a group in kaas.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
#[serde(rename_all = "camelCase")]
pub struct KaasExplanation {
    #[cfg_attr(feature = "typescript", ts(type = "\"kaas\""))]
    system: Flavor,
    pub answer: Answer,
    #[serde(flatten)]
    pub lookup: kaas::Explanation,
    /// The FNV-1a hash of the id. Null with `redact`, because it would confirm a guessed id.
    pub hash: Option<u32>,
    /// The findings that affect the group, worst first.
    #[cfg_attr(feature = "typescript", ts(as = "Vec<orrery_analysis::problem::Finding>"))]
    pub findings: Vec<Problem>,
}

/// The coordinator of a group in Apache Kafka.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
#[serde(rename_all = "camelCase")]
pub struct KafkaExplanation {
    #[cfg_attr(feature = "typescript", ts(type = "\"kafka\""))]
    system: Flavor,
    pub answer: Answer,
    #[serde(flatten)]
    pub lookup: kafka::Explanation,
}

impl Explanation {
    /// What it means.
    #[must_use]
    pub fn answer(&self) -> &Answer {
        match self {
            Self::Kaas(own) => &own.answer,
            Self::Kafka(own) => &own.answer,
        }
    }
}

/// Says which broker coordinates a group, and which changes would move it. Further calls on one snapshot reuse its analysis.
///
/// # Errors
/// The brokers of kaas would reject `assignment.json`.
pub fn explain(
    snapshot: &Snapshot,
    group: &str,
    options: ExplainOptions,
) -> Result<Explanation, Error> {
    let target = snapshot.extras().target().unless_redacted(options.redact);
    Ok(match snapshot.contents() {
        Contents::Volume(volume) => {
            Explanation::Kaas(of_volume(snapshot, volume, group, options, target)?.into())
        }
        Contents::Tables(tables) => {
            Explanation::Kafka(of_tables(snapshot, tables, group, &options, target).into())
        }
    })
}

/// What the figure of a group's route shows: the view, and what is wrong with the group.
///
/// # Errors
/// As for [`explain`].
pub fn route(
    snapshot: &Snapshot,
    volume: &Volume,
    group: &str,
    options: &ExplainOptions,
) -> Result<(View, Vec<Message>), Error> {
    let view = View::new(accepted(volume, "assignment")?, &options.rules);
    let analyzed = snapshot.analyzed(volume, options.facts());
    let findings = analyzed.group_findings(volume, group).into_iter().map(|one| one.message);
    let unchecked = analyzed.report.verdict.unchecked.iter().cloned();
    Ok((view, findings.chain(notes(volume, group)).chain(unchecked).collect()))
}

impl ExplainOptions {
    const fn facts(&self) -> Options {
        Options { now: self.now, transaction_slots: self.transaction_slots }
    }
}

fn of_volume(
    snapshot: &Snapshot,
    volume: &Volume,
    group: &str,
    options: ExplainOptions,
    target: Target,
) -> Result<KaasExplanation, Error> {
    let assignment = accepted(volume, "assignment")?;
    let analyzed = snapshot.analyzed(volume, options.facts());
    let view = analyzed.view.clone().filter(|_| options.rules.is_kaas());
    let view = view.unwrap_or_else(|| View::new(assignment, &options.rules).into());
    let (mut lookup, mut notes) =
        (kaas::explain(&view, group, &options.rules), notes(volume, group));
    let mut findings = analyzed.group_findings(volume, group);
    let mut limits = options.limits.unwrap_or_else(|| analyzed.report.verdict.unchecked.clone());
    limits.extend(version::limit(volume.version, findings.iter().map(|one| one.kind)));
    if options.redact {
        snapshot.redaction(volume).clone().explanation(
            &mut lookup,
            &mut findings,
            notes.iter_mut().chain(&mut limits),
        );
    }
    notes.push(match options.redact {
        true => keys::EXPLAIN_REDACTED.into(),
        false => Message::new(keys::EXPLAIN_KAFKA)
            .with("partition", partition_for(group, Tables::default().partition_count())),
    });
    let named = |name| Layout::default().named(name);
    let conclusion =
        Message::new(if lookup.served { keys::EXPLAIN_SERVED } else { keys::EXPLAIN_UNSERVED })
            .with("group", named(Some(&*lookup.group_id)))
            .with("broker", named(lookup.coordinator.as_deref()))
            .with("health", vec![layout::kaas::state(lookup.health)]);
    let answer =
        source::Answer { limits, notes, target, ..of_group(conclusion, lookup.served, &findings) };
    let (shown, kinds) = (lookup.clone(), findings::by_kind(&findings));
    let document =
        move |answer: &source::Answer, layout, _: &[String]| -> Doc {
            let rest = findings::sections(kinds.clone(), answer, layout)
                .chain(layout::kaas::lookup(&shown, &answer.notes, layout));
            Box::new(opening(answer, layout).into_iter().chain(rest))
        };
    Ok(KaasExplanation {
        system: Flavor::Kaas,
        answer: Answer::with_document(answer, options.lang, document),
        hash: (!options.redact).then_some(lookup.hash),
        lookup,
        findings,
    })
}

fn of_tables(
    snapshot: &Snapshot,
    tables: &Tables,
    group: &str,
    options: &ExplainOptions,
    target: Target,
) -> KafkaExplanation {
    let lookup =
        snapshot.explainer(tables, options.redact).explain(tables, group, options.partitions);
    let answer = source::Answer {
        limits: lookup.unchecked.clone(),
        notes: lookup.notes.clone(),
        target,
        ..of_group(lookup.headline.clone(), lookup.served != Some(false), &lookup.findings)
    };
    let shown = lookup.clone();
    let document = move |answer: &source::Answer, layout: Layout, _: &[String]| -> Doc {
        let text = |message: &Message| message.text_in(layout.locale);
        let command = Command::OffsetsPartition(shown.partition).text(&answer.target);
        let start = [
            opening(answer, layout),
            layout::kafka::group_table(&shown.group.iter().cloned().collect(), layout),
        ];
        let end = [
            layout::kafka::lag_tables(shown.lag.as_ref(), layout),
            layout.section(
                keys::ANALYZE_NOTES,
                layout.items(&answer.notes.iter().map(text).collect()),
            ),
            layout.section(
                keys::KAFKA_LOOKUP,
                [Block::numbered(shown.steps.iter().map(|step| text(&step.text)))],
            ),
            layout.section(keys::KAFKA_FIND_LEADER, [Block::Commands { lines: vec![command] }]),
        ];
        let findings = findings::sections(findings::by_kind(&shown.findings), answer, layout);
        Box::new(start.concat().into_iter().chain(findings).chain(end.concat()))
    };
    KafkaExplanation {
        system: Flavor::Kafka,
        answer: Answer::with_document(answer, options.lang, document),
        lookup,
    }
}

fn of_group(conclusion: Message, is_served: bool, findings: &[Problem]) -> source::Answer {
    let count =
        |severity| u64_of(findings.iter().filter(|one| one.kind.severity == severity).count());
    let (errors, warnings) = (count(Severity::Error), count(Severity::Warning));
    let tone = match (is_served, errors, warnings) {
        (true, 0, 0) => Tone::Neutral,
        (true, 0, _) => Tone::Warning,
        _ => Tone::Error,
    };
    let reason =
        Message::new(keys::EXPLAIN_PROBLEMS).with("errors", errors).with("warnings", warnings);
    source::Answer {
        reason: (errors + warnings > 0).then_some(reason),
        ..source::Answer::new(tone, conclusion)
    }
}

/// The notes have a section of their own.
fn opening(answer: &source::Answer, layout: Layout) -> Vec<Block> {
    answer.blocks(Layout { all: false, ..layout }, None)
}
