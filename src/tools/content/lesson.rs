//! Lessons: a symptom, its cause, and a question that the simulation answers.
//!
//! Each file in `lessons/` has a scenario and one expectation per answer. The correct answer is the
//! one whose expectation is met at the end of the scenario.

use std::error::Error;
use std::sync::LazyLock;

use orrery_analysis::registry::{self, Kind};
use orrery_model::base::messages::Locale;
use orrery_scenario as scenario;
use orrery_scenario::{Outcome, ParseOptions, Playback, Scenario, ScenarioError, Step};
use orrery_snapshot::Check;
use serde::{Deserialize, Serialize};
use serde_json::{Value, json};

use super::runbook::{paragraphs, remedies};
use super::{Translated, load, unpacked};

/// Returns all lessons by name. [`course`](super::course()) has the order in which to take them.
#[must_use]
pub fn lessons() -> &'static [Lesson] {
    static LESSONS: LazyLock<Vec<Lesson>> = LazyLock::new(|| {
        let files = unpacked(include_bytes!(concat!(env!("OUT_DIR"), "/lessons.deflate")));
        load(
            &Vec::from_iter(files.iter().map(|(name, text)| (name.as_str(), text.as_str()))),
            Lesson::parse,
        )
    });
    &LESSONS
}

/// Returns the lesson with this name.
#[must_use]
pub fn lesson(name: &str) -> Option<&'static Lesson> {
    lessons().iter().find(|lesson| lesson.name == name)
}

/// A troubleshooting lesson. Serializes without its scenario.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Lesson {
    /// A unique kebab-case name.
    pub name: String,
    /// The id of the cause that it demonstrates. Without one, it has its own entry in the runbook.
    pub explains: Option<String>,
    /// The error texts that lead to its own entry.
    #[serde(default)]
    pub errors: Vec<String>,
    /// A one-line title.
    pub title: Translated,
    /// What the on-call engineer observes.
    pub symptom: Translated,
    /// The root cause.
    pub cause: Translated,
    /// What to do. A file has it only if the lesson has no steps.
    #[serde(default)]
    pub remedy: Translated,
    /// The declared problem whose steps are the `remedy`.
    #[serde(default, skip_serializing)]
    repair: Option<String>,
    /// How to confirm the cause on a real cluster, most important first.
    pub checks: Vec<Translated>,
    /// A question about the outcome of the scenario.
    pub question: Translated,
    /// The possible answers. Exactly one is correct.
    pub answers: Vec<Answer>,
    #[serde(skip_serializing)]
    scenario: Value,
}

/// A possible answer to the question of a lesson.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Answer {
    /// The text of the answer.
    pub text: Translated,
    #[serde(default, skip_serializing)]
    why: Option<Translated>,
    #[serde(skip_serializing)]
    expect: Value,
    /// The lesson's scenario with `expect` appended.
    #[serde(skip)]
    scenario: Value,
}

impl Lesson {
    /// The id of its entry in the runbook.
    #[must_use]
    pub fn entry(&self) -> &str {
        self.explains.as_ref().unwrap_or(&self.name)
    }

    /// The steps of its `repair`, or those that the runbook has for it.
    pub(crate) fn steps(
        &self,
        only: Option<orrery_scenario::Flavor>,
    ) -> Vec<orrery_measure::answer::Step> {
        let problem = registry::harms().find(|one| Some(one.name) == self.repair.as_deref());
        let own = || remedies::of_lesson(&self.name).map(|remedy| remedy.steps(only));
        problem.map(Kind::step_templates).or_else(own).unwrap_or_default()
    }

    /// Runs the scenario and returns the index of the correct answer, if any is correct.
    ///
    /// # Errors
    /// The scenario or an expectation is invalid.
    pub fn correct_answer(&self) -> Result<Option<usize>, ScenarioError> {
        for (index, answer) in self.answers.iter().enumerate() {
            if answer.is_correct()? {
                return Ok(Some(index));
            }
        }
        Ok(None)
    }

    /// Returns the scenario with its walkthrough. A step with empty `answers` gets those of the lesson.
    ///
    /// # Errors
    /// The scenario is invalid.
    pub fn walkthrough(&self) -> Result<Scenario, ScenarioError> {
        let mut file = self.scenario.clone();
        let answers =
            self.answers.iter().map(|answer| json!({"text": answer.text, "expect": answer.expect}));
        let answers = Value::Array(answers.collect());
        for step in file.get_mut("walkthrough").and_then(Value::as_array_mut).into_iter().flatten()
        {
            step.get_mut("answers").into_iter().for_each(|own| own.clone_from(&answers));
        }
        let mut scenario = scenario::checked(&file.into(), ParseOptions::default())?;
        let shown = scenario.walkthrough().into_iter().filter_map(|step| step.at);
        let checked = self.answers.iter().filter_map(|answer| answer.expect.get("at")?.as_u64());
        let end = shown.chain(checked).chain(scenario.steps.last().map(|step| step.at)).max();
        scenario.steps.push(Step::wait_until(end.unwrap_or(0))?);
        Ok(scenario)
    }

    /// What the commands answer about its snapshots, each with the title of its slide.
    #[must_use]
    pub fn diagnoses(&self, locale: Locale) -> Vec<(String, orrery_measure::answer::Answer)> {
        let played = self.walkthrough().ok().and_then(|scenario| {
            let end = scenario.steps.last()?.at;
            Playback::new(scenario, end).ok()
        });
        let answers = played.iter().flat_map(|playback| {
            playback.scenario().walkthrough().into_iter().filter_map(|step| {
                let answer =
                    Check::in_caption(step.text.get(locale))?.answer(playback, step.at?)?;
                let title = step
                    .title
                    .get(locale)
                    .replace("{group}", step.group.as_deref().unwrap_or_default());
                Some((title, answer))
            })
        });
        answers.collect()
    }

    /// The time that a reader needs for its English text, its figures and its question.
    pub(crate) fn seconds(&self) -> usize {
        const WORDS_PER_MINUTE: usize = 200;
        const FIGURE_SECONDS: usize = 10;
        const ANSWER_SECONDS: usize = 40;
        const PREDICTION_SECONDS: usize = 30;

        let steps = self.scenario.get("walkthrough").and_then(Value::as_array);
        let seconds = |step: &Value| {
            let [title, text] = ["/title/en", "/text/en"]
                .map(|path| step.pointer(path).and_then(Value::as_str).unwrap_or_default());
            let words = title.split(' ').count() + text.split(' ').count();
            words * 60 / WORDS_PER_MINUTE
                + Check::in_caption(text).map_or(FIGURE_SECONDS, |_| ANSWER_SECONDS)
        };
        PREDICTION_SECONDS + steps.into_iter().flatten().map(seconds).sum::<usize>()
    }

    /// Reads a lesson's file.
    ///
    /// # Errors
    /// It is not JSON of that shape.
    pub fn parse(text: &str) -> Result<Self, Box<dyn Error>> {
        let mut lesson: Self = serde_json::from_str(text)?;
        let steps = lesson.steps(None);
        if !steps.is_empty() {
            let text = |locale| paragraphs(&steps, locale).join(" ");
            lesson.remedy = Translated { en: text(Locale::English), zh: text(Locale::Chinese) };
        } else if lesson.repair.is_some() {
            return Err("`repair` is no declared problem".into());
        }
        for answer in &mut lesson.answers {
            answer.scenario = lesson.scenario.clone();
            answer.scenario.as_object_mut().and_then(|head| head.shift_remove("walkthrough"));
            answer
                .scenario
                .get_mut("steps")
                .and_then(Value::as_array_mut)
                .ok_or("missing array `scenario.steps`")?
                .push(answer.expect.clone());
        }
        Ok(lesson)
    }
}

impl Answer {
    /// Returns why it is wrong. The correct answer has no such text.
    #[must_use]
    pub const fn why_wrong(&self) -> Option<&Translated> {
        self.why.as_ref()
    }

    /// Returns the lesson's scenario with this answer's expectation as its last step.
    ///
    /// # Errors
    /// The scenario or the expectation is invalid.
    pub fn scenario(&self) -> Result<Scenario, ScenarioError> {
        scenario::checked(&self.scenario.clone().into(), ParseOptions::default())
    }

    /// Returns [`Self::scenario`] as the text of a scenario file.
    #[must_use]
    pub fn scenario_text(&self) -> String {
        self.scenario.to_string()
    }

    /// Runs the scenario and returns whether this answer's expectation is met.
    ///
    /// # Errors
    /// The scenario or the expectation is invalid.
    pub fn is_correct(&self) -> Result<bool, ScenarioError> {
        Ok(scenario::run(&self.scenario()?, None).outcome() == Outcome::Passed)
    }
}
