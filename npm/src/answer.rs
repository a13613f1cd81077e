//! The `answer` of a result. Its type is `Answer` in npm/types.d.ts.

use orrery::analysis::answer::{
    Answer, Cost, Harm, Step, Target, each_variable, sections, then, variables,
};
use orrery::analysis::ignore::Subject;
use orrery::analysis::verdict::Table;
use orrery::base::messages::{Locale, Message};
use orrery::volume::Problem;
use orrery::volume::report::ReportAnswer;
use serde::Serialize;
use serde_json::{Value, json};

use crate::gate::GateConditions;
use crate::localize::localized;
use crate::messages::locale;

/// A result with its answer as the first field.
#[derive(Serialize)]
pub struct Answered<T> {
    pub answer: AnswerJson,
    #[serde(flatten)]
    pub result: T,
}

/// An answer whose sentences are formatted.
#[derive(Serialize)]
pub struct AnswerJson(Value);

impl AnswerJson {
    pub fn new(answer: &Answer, language: &str) -> Self {
        Self::in_locale(answer, Locale::from_tag(language))
    }

    fn in_locale(answer: &Answer, locale: Locale) -> Self {
        let text = |message: &Message| message.text_in(locale);
        let costs = &answer.costs;
        let columns = costs.columns.iter().enumerate();
        let columns = columns
            .map(|(index, label)| json!({"side": costs.sides.get(index), "label": text(label)}));
        let shown = costs.rows.iter().map(|row| cost(row, true, locale));
        let hidden = costs.hidden_rows.iter().map(|row| cost(row, false, locale));
        let remedy = Remedy::new(&answer.steps, &answer.target, locale);
        let mut table = json!({"columns": Vec::from_iter(columns), "rows": Vec::from_iter(shown.chain(hidden))});
        if let Some((table, caption)) = table.as_object_mut().zip(costs.caption()) {
            table.insert("caption".into(), text(caption).into());
            table.extend(
                costs
                    .is_avoidable
                    .then(|| ("isAvoidable".into(), true.into())),
            );
        }
        let mut whole = json!({
            "tone": answer.tone,
            "conclusion": text(&answer.conclusion),
            "firstAction": answer.first_action().as_ref().map(text),
            "reason": answer.reason.as_ref().map(text),
            "harms": Vec::from_iter(answer.harms.iter().map(|one| harm(one, locale))),
            "worse": answer.worse,
            "costs": table,
            "steps": remedy.steps,
            "variables": remedy.variables,
            "limits": Vec::from_iter(answer.limits.iter().map(text)),
            "notes": Vec::from_iter(answer.notes.iter().map(text)),
            "marksCode": answer.marks_code,
        });
        if let Some((fields, urgency)) = whole.as_object_mut().zip(answer.urgency) {
            fields.insert("urgency".into(), text(&urgency.describe().1).into());
        }
        Self(whole)
    }
}

/// Formats the answer in the language of the command's text.
impl From<Answer> for AnswerJson {
    fn from(answer: Answer) -> Self {
        Self::in_locale(&answer, locale())
    }
}

fn harm(harm: &Harm, locale: Locale) -> Value {
    json!({
        "kinds": harm.kinds,
        "tone": harm.tone,
        "urgency": harm.urgency.describe().1.text_in(locale),
        "label": harm.label.text_in(locale),
        "repair": harm.repair.text_in(locale),
        "facts": Vec::from_iter(harm.facts.iter().map(|fact| fact.text_in(locale))),
        "isDescribed": harm.is_described,
    })
}

fn cost(row: &Cost, is_shown: bool, locale: Locale) -> Value {
    let values = row.values.iter().map(|amount| {
        json!({
            "number": amount.number,
            "upTo": amount.up_to,
            "isLowerBound": amount.is_lower_bound,
            "text": amount.text.text_in(locale),
        })
    });
    json!({
        "metric": <&str>::from(row.metric),
        "unit": row.metric.unit(),
        "label": row.label.text_in(locale),
        "isShown": is_shown,
        "values": Vec::from_iter(values),
    })
}

/// The answer to an analysis, and the kind of the finding that it describes.
#[derive(Serialize)]
pub struct AnalysisJson {
    answer: AnswerJson,
    described: Option<&'static str>,
    /// The tables that bear on the answer.
    tables: Vec<Table>,
}

impl AnalysisJson {
    pub fn new(
        found: ReportAnswer,
        target: &Target,
        given: &GateConditions,
        language: &str,
        culprits: impl FnOnce() -> Vec<Subject>,
    ) -> Self {
        let tables = found.tables();
        let mut answer = found.answer.at(target.clone());
        if !given.is_redacted {
            answer = answer.accepting(&culprits());
        }
        Self {
            answer: AnswerJson::new(&given.ignore.noted(answer), language),
            tables,
            described: found.finding.map(|finding| finding.kind.name),
        }
    }
}

/// The steps of an answer or a finding. Its type is `Remedy` in npm/lib/answer.js.
#[derive(Serialize)]
struct Remedy {
    steps: Vec<Value>,
    variables: Option<String>,
}

impl Remedy {
    fn new(steps: &[Step], target: &Target, locale: Locale) -> Self {
        let mut formatted = Vec::new();
        let paragraph =
            |parts: &[Message]| Some(parts.iter().cloned().reduce(then)?.text_in(locale));
        for section in sections(steps) {
            let heading = section.heading.text_in(locale);
            for (number, step) in section.steps {
                let used = each_variable(std::slice::from_ref(step), target);
                formatted.push(json!({
                    "number": number.filter(|_| !step.is_alternative),
                    "marker": number.map(|number| step.marker(number)),
                    "text": step.prose().text_in(locale),
                    "warning": paragraph(&step.warnings),
                    "action": step.action.text_in(locale),
                    "note": paragraph(&step.notes),
                    "command": step.command.as_ref().map(|command| command.localized(target, locale)),
                    "isAlternative": step.is_alternative,
                    "isFurther": step.is_further,
                    "isDetail": !step.is_shown(),
                    "isDeferred": step.is_deferred,
                    "variables": Vec::from_iter(used.iter().map(|one| one.text_in(locale))),
                    "heading": heading,
                    "caveat": step.condition.as_ref().map(|text| text.text_in(locale)),
                    "groups": step.groups,
                    "namesGroups": step.names_groups,
                }));
            }
        }
        Self {
            steps: formatted,
            variables: variables(steps, target).map(|legend| legend.text_in(locale)),
        }
    }
}

/// A finding as the command lays it out.
#[derive(Serialize)]
pub struct ShownFinding {
    #[serde(flatten)]
    finding: Problem,
    remedy: Remedy,
}

impl ShownFinding {
    pub fn new(finding: Problem, target: &Target) -> Self {
        Self {
            remedy: Remedy::new(&finding.steps(), target, locale()),
            finding: localized(finding),
        }
    }
}

/// The findings of a result that is not written as JSON.
pub fn shown(findings: &[Problem], target: &Target) -> Vec<ShownFinding> {
    findings
        .iter()
        .cloned()
        .map(|finding| ShownFinding::new(finding, target))
        .collect()
}
