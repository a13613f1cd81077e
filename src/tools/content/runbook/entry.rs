//! The entries, each made from a cause, a lesson, an alert, a task, a kind of problem or one of Kafka's errors.

use orrery_model::base::collect::Collect;
use std::collections::BTreeSet;
use std::sync::LazyLock;

use orrery_analysis::registry::{self, Kind, RequiredInput};
use orrery_analysis::remedy::{CauseRemedy, steps_of};
use orrery_diagnose::incident::{Cause, procedures, steps_of_entry};
use orrery_input::log::{KafkaError, Program};
use orrery_measure::answer::{
    Layout, Step, System, Target, Urgency, sentence, step_blocks, then, variables,
};
use orrery_model::base::doc::{Block, Style, apart};
use orrery_model::base::messages::{Catalogue, Key, Locale, Message};
use orrery_scenario::Flavor;

use super::remedies::{ALERTS, Alert, TASKS, Task};
use super::symptoms;
use crate::{Lesson, Section, course, keys};

/// One cause, symptom or task. Its texts mark code with backticks.
#[derive(Clone)]
pub struct RunbookEntry {
    /// The id of a cause or an alert, or the name of a problem, a lesson or an error.
    pub id: &'static str,
    /// A one-line title.
    pub title: String,
    pub scope: Scope,
    /// What logs, exceptions and admin tools show.
    pub errors: Vec<&'static str>,
    /// What happens.
    pub explanation: String,
    /// How to confirm it.
    pub checks: Vec<String>,
    /// The name of a lesson that demonstrates it.
    pub lesson: Option<&'static str>,
    source: Source,
    /// The system that its steps are for, if the query names one.
    only: Option<Flavor>,
}

/// The systems in which something occurs.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Scope {
    Both,
    Only(System),
    /// The releases of kaas before 0.3.
    OldKaas,
    /// An error of the protocol.
    Protocol,
}

#[derive(Clone, Copy)]
enum Source {
    Cause(Cause),
    Lesson(&'static Lesson),
    Alert(&'static Alert),
    Task(&'static Task),
    Problem(&'static Kind),
    Error,
}

impl Scope {
    fn of(kind: &Kind) -> Self {
        kind.system.map_or(Self::Both, Self::Only)
    }

    #[must_use]
    pub fn label(self) -> Message {
        Message::new(match self {
            Self::Both => keys::RUNBOOK_BOTH,
            Self::Only(System::Kafka) => keys::RUNBOOK_KAFKA,
            Self::Only(System::Kaas) => keys::RUNBOOK_KAAS,
            Self::OldKaas => keys::RUNBOOK_OLD_KAAS,
            Self::Protocol => keys::RUNBOOK_PROTOCOL,
        })
    }

    /// Whether it can occur in the system that a question names, if it names one.
    pub(super) fn admits(self, named: Option<System>) -> bool {
        match (self, named) {
            (Self::Only(own), Some(named)) => own == named,
            (Self::OldKaas, Some(named)) => named == System::Kaas,
            _ => true,
        }
    }
}

/// The causes, the lessons that explain no other entry, the alerts, the tasks, and the problems of snapshots.
pub(super) fn entries(locale: Locale) -> &'static [RunbookEntry] {
    static ENGLISH: LazyLock<Vec<RunbookEntry>> = LazyLock::new(|| all(Locale::English));
    static CHINESE: LazyLock<Vec<RunbookEntry>> = LazyLock::new(|| all(Locale::Chinese));
    match locale {
        Locale::English => &ENGLISH,
        Locale::Chinese => &CHINESE,
    }
}

fn all(locale: Locale) -> Vec<RunbookEntry> {
    let mut all =
        Vec::from_iter(Cause::ALL.iter().map(|cause| RunbookEntry::of_cause(*cause, locale)));
    for section in Section::ALL {
        let lessons = section.lessons().filter(|lesson| lesson.explains.is_none());
        all.extend(lessons.map(|lesson| RunbookEntry::of_lesson(section, lesson, locale)));
    }
    all.extend(ALERTS.iter().map(|alert| RunbookEntry::of_alert(alert, locale)));
    all.extend(TASKS.iter().map(|task| RunbookEntry::of_task(task, locale)));
    // A note on a change between two snapshots has nothing to explain or to do.
    let kinds = registry::ALL.iter().filter(|kind| kind.heading.is_some() || kind.texts.is_some());
    all.extend(kinds.map(|kind| RunbookEntry::of_problem(kind, locale)));
    all
}

impl RunbookEntry {
    /// What to do. Of the steps for one library, those of `client` come first.
    #[must_use]
    pub fn steps(&self, client: Option<&str>) -> Vec<Step> {
        match self.source {
            Source::Cause(cause) => procedures(cause, client, self.only),
            Source::Lesson(lesson) => lesson.steps(self.only),
            Source::Alert(alert) => [steps_of(alert.steps), steps_of_entry(alert.id)].concat(),
            Source::Task(task) => task.remedy.steps(self.only),
            Source::Problem(kind) => kind.step_templates(),
            Source::Error => Vec::new(),
        }
    }

    /// Its checks as steps, so that their commands can be filled in and copied.
    #[must_use]
    pub fn check_steps(&self) -> Vec<Step> {
        let step = |text: &String| {
            CauseRemedy::new(Message::new(keys::RUNBOOK_CHECK).with("text", text.as_str()), None)
                .steps()
        };
        self.checks.iter().flat_map(step).collect()
    }

    /// Lays it out like an answer.
    #[must_use]
    pub fn blocks(&self, locale: Locale) -> Vec<Block> {
        let (layout, target) = (Layout::whole(locale), Target::default());
        let prose = |text, tone| Block::Prose { text, tone };
        let steps = self.steps(None);
        let title = format!("{} ({})", self.title, layout.say(self.scope.label()));
        let mut blocks = vec![Block::title(title, None), prose(self.explanation.clone(), None)];
        blocks.extend(layout.section(
            keys::RUNBOOK_CONFIRM,
            self.checks.iter().map(|text| prose(text.clone(), None)),
        ));
        blocks.extend(step_blocks(&steps, &target, layout, true));
        let lesson = self.lesson.map(|name| Message::new(keys::RUNBOOK_LESSON).with("name", name));
        let hints = variables(&steps, &target).into_iter().chain(lesson);
        blocks.extend(apart(hints.map(|hint| prose(layout.say(hint), Some(Style::Dim)))));
        blocks
    }

    /// The texts that lead to it in lower case: its errors, and the messages from which `diagnose` tells its cause.
    pub(super) fn error_texts(&self) -> BTreeSet<String> {
        let cause = if let Source::Cause(cause) = self.source { Some(cause) } else { None };
        let stated = cause.into_iter().flat_map(Cause::stated_texts);
        self.errors.iter().copied().chain(stated).map(str::to_lowercase).into_set()
    }

    /// Leaves out the steps that are only for Kafka.
    pub(super) fn narrow_to_kaas(&mut self) {
        self.only = self.scope.admits(Some(System::Kaas)).then_some(Flavor::Kaas);
    }

    /// Whether both have one title, as the kinds of problem with one heading do.
    pub(super) fn is_like(&self, other: &Self) -> bool {
        matches!((self.source, other.source), (Source::Problem(one), Source::Problem(other)) if one.is_like(other))
    }

    /// Whether a report that has it asks for no action, or only for a check.
    pub(super) fn is_minor(&self) -> bool {
        matches!(self.source, Source::Problem(kind) if kind.urgency > Urgency::ActSoon)
    }

    pub(super) const fn has_steps(&self) -> bool {
        !matches!(self.source, Source::Error)
    }

    fn new(
        id: &'static str,
        source: Source,
        scope: Scope,
        [title, explanation]: [String; 2],
    ) -> Self {
        let lesson = course().find(|lesson| lesson.entry() == id);
        Self {
            id,
            title,
            scope,
            errors: symptoms::of(id).errors.clone(),
            explanation,
            checks: Vec::new(),
            lesson: lesson.map(|lesson| &*lesson.name),
            source,
            only: None,
        }
    }

    fn showing(
        mut self,
        errors: impl IntoIterator<Item = &'static str>,
        checks: Vec<String>,
    ) -> Self {
        self.errors.splice(..0, errors);
        Self { checks, ..self }
    }

    fn of_cause(cause: Cause, locale: Locale) -> Self {
        let texts = [cause.title(), cause.explanation()].map(|text| text.text_in(locale));
        Self::new(cause.id(), Source::Cause(cause), Scope::of(cause.kind()), texts).showing(
            cause.error_texts().iter().copied(),
            vec![cause.confirmation().text_in(locale)],
        )
    }

    fn of_lesson(section: Section, lesson: &'static Lesson, locale: Locale) -> Self {
        let scope = match section {
            Section::Basics | Section::Incidents => Scope::Both,
            Section::Kaas => Scope::Only(System::Kaas),
            Section::History => Scope::OldKaas,
        };
        let explanation = Message::new(keys::RUNBOOK_EXPLANATION)
            .with("symptom", lesson.symptom.get(locale))
            .with("cause", lesson.cause.get(locale));
        let texts = [lesson.title.get(locale).to_owned(), explanation.text_in(locale)];
        let checks = lesson.checks.iter().map(|check| check.get(locale).to_owned());
        Self::new(&lesson.name, Source::Lesson(lesson), scope, texts)
            .showing(lesson.errors.iter().map(String::as_str), checks.collect())
    }

    fn of_alert(alert: &'static Alert, locale: Locale) -> Self {
        let text = |part| {
            let id = format!("alert-{}-{part}", alert.id);
            keys::translations(Catalogue::Alerts)
                .and_then(|all| all.format(&id, locale, &[]))
                .unwrap_or_default()
        };
        Self::new(
            alert.id,
            Source::Alert(alert),
            Scope::Only(System::Kaas),
            ["title", "explanation"].map(text),
        )
        .showing([alert.name], vec![text("check")])
    }

    fn of_task(task: &'static Task, locale: Locale) -> Self {
        let texts =
            [task.title, task.explanation].map(|key: Key| Message::new(key).text_in(locale));
        Self::new(task.id, Source::Task(task), Scope::Both, texts)
    }

    fn of_problem(kind: &'static Kind, locale: Locale) -> Self {
        let named = |key| Message::new(key).with("name", kind.name);
        let (title, check) = match (kind.heading, kind.seen_in) {
            (None, _) => (named(keys::RUNBOOK_NOTE_TITLE), keys::RUNBOOK_CHECK_NOTE),
            (_, RequiredInput::OneSnapshot) => (kind.label(), keys::RUNBOOK_CHECK_FINDING),
            _ => (kind.label(), keys::RUNBOOK_CHECK_HARM),
        };
        let texts = [title, kind.explanation()].map(|text| text.text_in(locale));
        Self::new(kind.name, Source::Problem(kind), Scope::of(kind), texts)
            .showing([], vec![named(check).text_in(locale)])
    }

    /// An error that no other entry is about.
    pub(super) fn of_error(error: &'static KafkaError, locale: Locale) -> Self {
        let wordings = error.wordings.iter().filter(|(program, _)| *program != Program::Protocol);
        let texts =
            [format!("{} ({})", error.name, error.code), error.explanation().text_in(locale)];
        Self::new(error.name, Source::Error, Scope::Protocol, texts)
            .showing([error.name].into_iter().chain(wordings.map(|(_, text)| *text)), Vec::new())
    }
}

/// Each step as one paragraph. The first under a heading begins with that.
pub(crate) fn paragraphs(steps: &[Step], locale: Locale) -> Vec<String> {
    let mut heading = None;
    let text = |step: &Step| {
        let is_new = !step.is_alternative
            && heading.replace(step.heading.clone()).as_ref() != Some(&step.heading);
        let text = step.paragraph(&Target::default());
        let heading = step.heading.clone().filter(|_| is_new).map(sentence);
        heading.into_iter().rfold(text, |text, first| then(first, text)).text_in(locale)
    };
    steps.iter().map(text).collect()
}
