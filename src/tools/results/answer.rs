//! The `answer` of a result.

use std::fmt;
use std::rc::Rc;

use orrery_measure::answer as source;
use orrery_measure::answer::{Layout, Side, Tone, Worse, sections, then, variables};
use orrery_model::base::doc::Doc;
use orrery_model::base::markdown;
use orrery_model::base::messages::{Locale, Message};
use orrery_model::protocol::version::Version;
use serde::Serialize;

/// What a result means, in the words of the command and the page. Sentences may be reworded, so decide by the other fields.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
#[serde(rename_all = "camelCase")]
pub struct Answer {
    pub tone: Tone,
    /// Whether to act, in words such as "Act now". Null for a simulation, and if the conclusion is that of a gate.
    pub urgency: Option<String>,
    /// The command's first line, without the urgency and the name of its input.
    pub conclusion: String,
    /// The action of step 1 and its condition, if the steps begin with a repair.
    pub first_action: Option<String>,
    pub reason: Option<String>,
    /// The release of kaas that was simulated. Null if none was.
    pub kaas_version: Option<Version>,
    /// Every kind of harm in a real cluster or a plan, by urgency and then in the order of repair. A simulation has only `costs`.
    pub harms: Vec<Harm>,
    /// The side of a comparison on which consumers fare worse; null if the result is no comparison. `diff` asks only whether `after` is worse.
    #[cfg_attr(feature = "typescript", ts(type = "Side | \"neither\" | \"unknown\" | null"))]
    pub worse: Option<Worse>,
    pub costs: Costs,
    /// What to do, in order.
    pub steps: Vec<AnswerStep>,
    /// Explains the shell variables in the commands.
    pub variables: Option<String>,
    /// What was assumed or not checked, if it could change the conclusion.
    pub limits: Vec<String>,
    /// What the command adds with `--all`.
    pub notes: Vec<String>,
    #[serde(skip)]
    document: Document,
}

#[derive(Clone)]
struct Document(Rc<source::Answer>, Rc<LayOut>);
type LayOut = dyn Fn(&source::Answer, Layout, &[String]) -> Doc;

impl fmt::Debug for Document {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        out.write_str("Document")
    }
}

/// One kind of harm.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
#[serde(rename_all = "camelCase")]
pub struct Harm {
    /// The codes of its problems, or its cause in a log. Later versions add names.
    pub kinds: Vec<&'static str>,
    pub tone: Tone,
    /// In words such as "Act now". A repair that a restore must wait for is as urgent as the restore.
    pub urgency: String,
    /// A few words, such as "Offset lost".
    pub label: String,
    /// What its steps achieve, such as "Bring the brokers back".
    pub repair: String,
    /// What is affected, by name or with a count.
    pub facts: Vec<String>,
}

/// One action, with what to know about it.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
#[serde(rename_all = "camelCase")]
pub struct AnswerStep {
    /// From 1. Null for a lone step or alternative.
    pub number: Option<usize>,
    /// What it achieves together with its neighbours, such as the repair of one harm.
    pub heading: String,
    /// When to skip this step and the later ones under its heading.
    pub caveat: Option<String>,
    /// What to know before the action, such as what it can lose.
    pub warning: Option<String>,
    /// One sentence.
    pub action: String,
    /// How to do it, and what follows from it.
    pub note: Option<String>,
    /// For bash or zsh, on one or more lines. A step that accepts a problem has only the `--ignore` options to add.
    pub command: Option<String>,
    /// Whether it is another way than the steps before it.
    pub is_alternative: bool,
    /// All groups that it acts on.
    pub groups: Vec<String>,
}

/// The figures of an answer. Which rows there are depends on the result, and a missing one does not mean 0.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
#[serde(rename_all = "camelCase")]
pub struct Costs {
    /// Without columns, each row has one value.
    pub columns: Vec<CostColumn>,
    pub rows: Vec<Cost>,
    /// What the rows cover.
    pub caption: Option<String>,
    /// Whether these are the costs of ignoring the steps.
    pub is_avoidable: bool,
}

/// One side of a comparison.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
#[serde(rename_all = "camelCase")]
pub struct CostColumn {
    #[cfg_attr(feature = "typescript", ts(type = "Side | null"))]
    pub side: Option<Side>,
    pub label: String,
}

/// One figure, with a value for each column.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
#[serde(rename_all = "camelCase")]
pub struct Cost {
    #[cfg_attr(feature = "typescript", ts(type = "Metric"))]
    pub metric: &'static str,
    #[cfg_attr(feature = "typescript", ts(type = "\"ms\" | \"partition-seconds\" | \"count\""))]
    pub unit: &'static str,
    pub label: String,
    pub values: Vec<CostValue>,
}

/// A number or a range.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
#[serde(rename_all = "camelCase")]
pub struct CostValue {
    /// The number, or the low end of a range. Null if it is not known, which does not mean 0.
    pub number: Option<u64>,
    /// The high end of a range.
    pub up_to: Option<u64>,
    pub is_lower_bound: bool,
    /// As the command prints it, which may be rounded.
    pub text: String,
}

impl Answer {
    /// Formats the sentences of an answer whose result has no details to show.
    #[must_use]
    pub fn new(answer: source::Answer, locale: Locale) -> Self {
        Self::with_document(answer, locale, |answer, layout, names| {
            Box::new(answer.blocks(layout, names.first().map(String::as_str)).into_iter())
        })
    }

    pub(crate) fn with_document(
        answer: source::Answer,
        locale: Locale,
        document: impl Fn(&source::Answer, Layout, &[String]) -> Doc + 'static,
    ) -> Self {
        Self::of(Document(answer.into(), Rc::new(document)), locale)
    }

    /// The same in another language.
    #[must_use]
    pub fn in_locale(&self, locale: Locale) -> Self {
        Self::of(self.document.clone(), locale)
    }

    /// Its messages and commands, for a front end that lays them out itself.
    #[must_use]
    pub fn source(&self) -> &source::Answer {
        &self.document.0
    }

    fn of(document: Document, locale: Locale) -> Self {
        let answer = &*document.0;
        let text = |message: &Message| message.text_in(locale);
        let harm = |harm: &source::Harm| Harm {
            kinds: harm.kinds.clone(),
            tone: harm.tone,
            urgency: text(&harm.urgency.describe().1),
            label: text(&harm.label),
            repair: text(&harm.repair),
            facts: harm.facts.iter().map(text).collect(),
        };
        Self {
            tone: answer.tone,
            urgency: answer.urgency.map(|urgency| text(&urgency.describe().1)),
            conclusion: text(&answer.conclusion),
            first_action: answer.first_action().as_ref().map(text),
            reason: answer.cause().as_ref().map(text),
            kaas_version: answer.release,
            harms: answer.harms.iter().map(harm).collect(),
            worse: answer.worse,
            costs: costs(&answer.costs, locale),
            steps: steps(&answer.steps, &answer.target, locale),
            variables: variables(&answer.steps, &answer.target).as_ref().map(text),
            limits: answer.limits.iter().map(text).collect(),
            notes: answer.notes.iter().map(text).collect(),
            document,
        }
    }

    /// The answer and the details of its result. `names` are those of the inputs.
    pub fn document(&self, layout: Layout, names: &[String]) -> Doc {
        self.document.1(self.source(), layout, names)
    }

    /// The whole result as the command writes it with `--format md --all`. `names` are those of the inputs.
    #[must_use]
    pub fn markdown(&self, locale: Locale, names: &[String]) -> String {
        markdown::text(self.document(Layout::whole(locale), names), 1)
    }
}

pub(crate) fn steps(
    steps: &[source::Step],
    target: &source::Target,
    locale: Locale,
) -> Vec<AnswerStep> {
    let joined = |parts: &[Message]| Some(parts.iter().cloned().reduce(then)?.text_in(locale));
    let mut all = Vec::new();
    for section in sections(steps) {
        all.extend(section.steps.into_iter().map(|(number, step)| AnswerStep {
            number,
            heading: section.heading.text_in(locale),
            caveat: joined(step.condition.as_slice()),
            warning: joined(&step.warnings),
            action: step.action.text_in(locale),
            note: joined(&step.notes),
            command: step.command.as_ref().map(|command| command.localized(target, locale)),
            is_alternative: step.is_alternative,
            groups: step.groups.clone(),
        }));
    }
    all
}

fn costs(costs: &source::Costs, locale: Locale) -> Costs {
    let value = |amount: &source::Amount| CostValue {
        number: amount.number,
        up_to: amount.up_to,
        is_lower_bound: amount.is_lower_bound,
        text: amount.text.text_in(locale),
    };
    let row = |row: &source::Cost| Cost {
        metric: row.metric.into(),
        unit: row.metric.unit().into(),
        label: row.label.text_in(locale),
        values: row.values.iter().map(value).collect(),
    };
    let column = |(index, label): (usize, &Message)| CostColumn {
        side: costs.sides.get(index).copied(),
        label: label.text_in(locale),
    };
    Costs {
        columns: costs.columns.iter().enumerate().map(column).collect(),
        rows: costs.rows.iter().chain(&costs.hidden_rows).map(row).collect(),
        caption: costs.caption().map(|caption| caption.text_in(locale)),
        is_avoidable: costs.is_avoidable,
    }
}
