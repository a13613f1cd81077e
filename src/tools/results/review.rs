//! The comparison of a design with kaas.

use std::collections::BTreeMap;

use orrery_analysis::judge::Gate;
use orrery_measure::answer as source;
use orrery_model::base::collect::Collect;
use orrery_model::base::doc::Block;
use orrery_model::base::messages::{Locale, Localize, Message};
use orrery_review::{Comparison, Event, EventRows, GuaranteeRow, Metric, Row, Side, Trend};
use orrery_session::DesignChange;
use orrery_verify::explore::Verdict;
use orrery_verify::offsets::situation::{Situation, Table};
use orrery_verify::sequence::design_name;
use serde::Serialize;

use crate::Answer;

/// A design beside kaas, on one cluster.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
#[serde(rename_all = "camelCase")]
pub struct DesignReview {
    pub answer: Answer,
    /// Present with the option `failOn`.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[cfg_attr(feature = "typescript", ts(optional))]
    pub gate: Option<Gate>,
    /// How the design differs from kaas.
    pub changes: Vec<DesignRuleChange>,
    /// The most important one comes first.
    pub differences: Vec<DesignDifference>,
    /// What happens to stored offsets under kaas, under each repair, and under the design.
    pub situations: Situations,
    pub events: Vec<DesignEvent>,
    /// Those that differ come first, and then those that both designs break.
    pub guarantees: Vec<DesignGuarantee>,
    /// How far the guarantees were searched.
    pub searched: Option<String>,
    /// Null without a change.
    pub upgrade: Option<DesignUpgrade>,
    /// The changes that have no effect.
    pub remarks: Vec<String>,
}

/// A rule or timer, and its value.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
#[serde(rename_all = "camelCase")]
pub struct DesignRuleChange {
    pub rule: &'static str,
    pub value: String,
    pub name: String,
}

/// What got better or worse.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
#[serde(rename_all = "camelCase")]
pub struct DesignDifference {
    /// `offsets`, `guarantee`, `upgrade`, `extra-reads`, `refused-commits`, or the `measure` of an event's row.
    pub code: &'static str,
    /// The id of its situation, guarantee or event, if it has one.
    pub subject: Option<&'static str>,
    /// `same` is a fault that the design leaves, and `unknown` a known cost whose size was not compared.
    pub side: Side,
    /// If the design has several changes, the rules that cause it alone.
    pub causes: Vec<&'static str>,
    pub text: String,
}

/// Each row has a cell for each design.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
#[serde(rename_all = "camelCase")]
pub struct Situations {
    pub designs: Vec<SituationDesign>,
    pub rows: Vec<SituationRow>,
}

/// kaas, a repair, or the chosen design.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
#[serde(rename_all = "camelCase")]
pub struct SituationDesign {
    pub name: String,
    #[cfg_attr(feature = "typescript", ts(type = "Record<string, string>"))]
    pub rules: BTreeMap<&'static str, &'static str>,
    pub is_chosen: bool,
    /// How many failovers of real brokers with this design lost offsets, if it was tried.
    pub real_runs: Option<String>,
}

/// One situation of a group.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
#[serde(rename_all = "camelCase")]
pub struct SituationRow {
    pub situation: &'static str,
    pub text: String,
    pub cells: Vec<SituationCell>,
}

/// What happens to the stored offsets.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
#[serde(rename_all = "camelCase")]
pub struct SituationCell {
    /// With `dropped`, they are kept, and those of the transaction are never stored.
    #[cfg_attr(
        feature = "typescript",
        ts(type = "\"kept\" | \"dropped\" | \"erased\" | \"rewound\"")
    )]
    pub outcome: &'static str,
    /// It adds the condition of a loss.
    pub text: String,
}

/// What one event costs under kaas and under the design.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
#[serde(rename_all = "camelCase")]
pub struct DesignEvent {
    pub event: Event,
    pub title: String,
    pub rows: Vec<DesignRow>,
    /// Why the event could not be simulated. It then has no rows.
    pub problem: Option<String>,
}

/// One cost of an event. Lower is better.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
#[serde(rename_all = "camelCase")]
pub struct DesignRow {
    #[cfg_attr(feature = "typescript", ts(type = "Metric"))]
    pub measure: Metric,
    pub label: String,
    pub kaas: DesignValue,
    pub design: DesignValue,
    pub trend: Trend,
    /// If the design has several changes, the rules that cause this trend alone.
    pub causes: Vec<&'static str>,
}

/// A count, or a time in milliseconds.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
#[serde(rename_all = "camelCase")]
pub struct DesignValue {
    pub number: Option<u64>,
    /// The same for 2,000 generated groups, as a percentage of their number. It decides the trend. A snapshot has none.
    pub percent: Option<u64>,
    pub text: String,
}

/// One guarantee under kaas and under the design.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
#[serde(rename_all = "camelCase")]
pub struct DesignGuarantee {
    /// Its id, as in `explore`.
    pub guarantee: &'static str,
    pub sentence: String,
    pub kaas: DesignVerdict,
    pub design: DesignVerdict,
    pub trend: Trend,
    /// If the design has several changes, the rules that cause this trend alone.
    pub causes: Vec<&'static str>,
}

/// Whether a design keeps a guarantee.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
#[serde(rename_all = "camelCase")]
pub struct DesignVerdict {
    /// Whether no searched order of events breaks it.
    pub holds: bool,
    pub text: String,
    /// The events of the shortest counterexample.
    pub steps: Vec<String>,
    /// A scenario that plays them and fails.
    pub scenario: Option<String>,
}

/// The cluster's groups on which a broker with the old rules and one with the new disagree.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
#[serde(rename_all = "camelCase")]
pub struct DesignUpgrade {
    pub disputed_groups: u32,
    pub text: String,
}

impl DesignReview {
    /// All its sentences are in this language. `None` if the comparison is unfinished.
    #[must_use]
    pub fn new(comparison: Comparison, has_gate: bool, lang: Locale) -> Option<Self> {
        let text = |message: &Message| message.text_in(lang);
        let answer = if has_gate { comparison.gated_answer() } else { comparison.answer() }?;
        let changes = comparison.changes.iter();
        let differences = comparison.differences.iter().map(|own| DesignDifference {
            code: own.code,
            subject: own.subject,
            side: own.side,
            causes: rules(&own.causes),
            text: text(&own.with_cause()),
        });
        Some(Self {
            gate: has_gate.then(|| comparison.gate().localized(lang)),
            changes: changes
                .map(|own| DesignRuleChange {
                    rule: own.rule,
                    value: own.value.to_string(),
                    name: text(&own.name()),
                })
                .collect(),
            differences: differences.collect(),
            situations: situations(&comparison.table, lang),
            events: comparison.events.iter().map(|own| event(own, lang)).collect(),
            guarantees: comparison.guarantees.iter().map(|own| guarantee(own, lang)).collect(),
            searched: comparison.searched.as_ref().map(text),
            upgrade: comparison
                .upgrade
                .as_ref()
                .map(|(groups, own)| DesignUpgrade { disputed_groups: *groups, text: text(own) }),
            remarks: comparison.remarks.iter().map(text).collect(),
            answer: Answer::with_document(
                answer,
                lang,
                move |answer: &source::Answer, layout, _| {
                    let mut blocks = vec![Block::title(
                        answer.conclusion.text_in(layout.locale),
                        answer.tone.style(),
                    )];
                    blocks.extend(answer.release_note().map(|note| layout.line(note, None)));
                    blocks.extend(
                        comparison
                            .conclusion
                            .iter()
                            .filter(|_| has_gate)
                            .map(|own| layout.line(own.clone(), None)),
                    );
                    blocks.extend(comparison.blocks(&[comparison.repairs(layout.all)], layout));
                    Box::new(blocks.into_iter())
                },
            ),
        })
    }
}

fn rules(changes: &[DesignChange]) -> Vec<&'static str> {
    changes.iter().map(|change| change.rule).collect()
}

fn situations(table: &Table, lang: Locale) -> Situations {
    let designs = table.columns.iter().enumerate().map(|(index, column)| SituationDesign {
        name: design_name(column.design).text_in(lang),
        rules: column.design.changes().into_map(),
        is_chosen: index == table.chosen,
        real_runs: column.real_runs().map(|own| own.text_in(lang)),
    });
    let row = |situation: Situation| {
        let outcomes = table.columns.iter().filter_map(|column| column.outcome(situation));
        SituationRow {
            situation: situation.into(),
            text: situation.clause().text_in(lang),
            cells: outcomes
                .map(|own| SituationCell {
                    outcome: own.code(),
                    text: own.qualified().text_in(lang),
                })
                .collect(),
        }
    };
    Situations { designs: designs.collect(), rows: Situation::ALL.map(row).into() }
}

fn event(event: &EventRows, lang: Locale) -> DesignEvent {
    let row = |row: &Row| {
        let [kaas, design] = row.values.each_ref().map(|own| DesignValue {
            number: own.amount.number,
            percent: own.percent,
            text: own.text.text_in(lang),
        });
        DesignRow {
            measure: row.measure,
            label: row.label.text_in(lang),
            kaas,
            design,
            trend: row.trend,
            causes: rules(&row.causes),
        }
    };
    DesignEvent {
        event: event.event,
        title: event.title.text_in(lang),
        rows: event.rows.iter().map(row).collect(),
        problem: event.problem.as_ref().map(|own| own.text_in(lang)),
    }
}

fn guarantee(row: &GuaranteeRow, lang: Locale) -> DesignGuarantee {
    let side = |verdict: &Verdict, state: &Message| DesignVerdict {
        holds: verdict.steps.is_empty(),
        text: state.text_in(lang),
        steps: verdict.steps.iter().map(|step| step.text_in(lang)).collect(),
        scenario: verdict.scenario.clone(),
    };
    let ([kaas, design], [kaas_state, design_state]) = (&row.verdicts, &row.states);
    DesignGuarantee {
        guarantee: kaas.invariant,
        sentence: kaas.sentence.text_in(lang),
        kaas: side(kaas, kaas_state),
        design: side(design, design_state),
        trend: row.trend,
        causes: rules(&row.causes),
    }
}
