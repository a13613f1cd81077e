//! The steps of a remedy.

use orrery_model::base::cast::u32_of;
use orrery_model::base::json::quoted;
use orrery_model::base::messages::{Message, Part};
use orrery_model::base::names::first_few;

use super::{Command, Shell, System, Target, sentence, then};
use crate::keys;

/// The text of a step names at most this many groups.
const GROUPS_NAMED_MAX: usize = 12;

/// One thing to do.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Step {
    /// When to skip this step and the later ones under its heading.
    pub condition: Option<Message>,
    /// What to know before the action, such as what it can lose.
    pub warnings: Vec<Message>,
    /// One sentence, with the names that the input has.
    pub action: Message,
    /// How to do it, and what follows from it.
    pub notes: Vec<Message>,
    /// What to run. See [`variables`].
    pub command: Option<Command>,
    /// Whether this step is part of an alternative to the preceding steps. Its heading then begins with "Or".
    pub is_alternative: bool,
    /// Whether it repairs nothing, as when it carries out a plan or accepts a problem.
    pub is_routine: bool,
    /// Whether it starts consumers again.
    pub starts_consumers: bool,
    /// Whether it is shown only on request, because it would hide a harm that more evidence can show.
    pub is_detail: bool,
    /// Whether it repairs a less urgent problem, and is shown only on request for that reason.
    pub is_deferred: bool,
    /// What it achieves together with its neighbours, such as the repair of one harm. See [`sections`].
    pub heading: Option<Message>,
    /// Whether it and the later steps are followed without those before it. See [`procedure`].
    starts_over: bool,
    /// The heading of the step that this alternative replaces, which begins with "Either".
    either: Option<Message>,
    /// All groups that it acts on.
    pub groups: Vec<String>,
    /// Whether the text names all of `groups`. Otherwise they are listed below it.
    pub names_groups: bool,
}

impl Step {
    /// A step with the parts of this message.
    pub fn new(text: impl Into<Message>) -> Self {
        let text = text.into();
        Self {
            condition: text.part(Part::Condition),
            warnings: Vec::from_iter(text.part(Part::Warning)),
            notes: Vec::from_iter(text.part(Part::Note)),
            action: text.part(Part::Action).unwrap_or(text),
            command: None,
            is_alternative: false,
            is_routine: false,
            starts_consumers: false,
            is_detail: false,
            is_deferred: false,
            heading: None,
            starts_over: false,
            either: None,
            groups: Vec::new(),
            names_groups: true,
        }
    }

    /// A step whose text has the argument `whose`, which names or counts these groups.
    pub fn for_groups(
        text: impl Into<Message>,
        groups: impl IntoIterator<Item = impl Into<String>>,
    ) -> Self {
        let groups = Vec::from_iter(groups.into_iter().map(Into::into));
        let names_groups = groups.len() <= GROUPS_NAMED_MAX;
        let names = groups.iter().map(|id| quoted(id));
        let whose = Message::new(keys::STEP_GROUPS)
            .with("named", u32::from(names_groups))
            .with("count", u32_of(groups.len()))
            .with("items", first_few(names, GROUPS_NAMED_MAX));
        let mut step = Self::new(text.into().with("whose", vec![whose]));
        (step.groups, step.names_groups) = (groups, names_groups);
        step
    }

    pub fn alternative(text: impl Into<Message>) -> Self {
        let text = text.into();
        Self::new(text.clone()).instead(&text)
    }

    /// Makes it a step of the alternative whose headings this message has.
    pub fn instead(mut self, choice: &Message) -> Self {
        self.is_alternative = true;
        (self.either, self.heading) = (choice.part(Part::Either), choice.part(Part::Or));
        self
    }

    /// Sets the heading, unless it has one.
    pub fn under(mut self, heading: impl Into<Message>) -> Self {
        self.heading.get_or_insert_with(|| heading.into());
        self
    }

    pub fn noting(mut self, notes: impl IntoIterator<Item = impl Into<Message>>) -> Self {
        self.notes.extend(notes.into_iter().map(Into::into));
        self
    }

    pub const fn routine(mut self) -> Self {
        self.is_routine = true;
        self
    }

    pub const fn detail_if(mut self, is_detail: bool) -> Self {
        self.is_detail = is_detail;
        self
    }

    pub fn unless(mut self, condition: impl Into<Message>) -> Self {
        let own = self.condition.take();
        self.condition = Some(own.into_iter().fold(condition.into(), then));
        self
    }

    pub fn only_on(self, system: System) -> Self {
        let name = match system {
            System::Kaas => "kaas",
            System::Kafka => "Kafka",
        };
        self.unless(Message::new(keys::STEP_ONLY_ON).with("system", name))
    }

    pub fn running(mut self, command: impl Into<Option<Command>>) -> Self {
        self.command = command.into();
        self
    }

    /// The warnings, the action and the notes as one paragraph.
    #[must_use]
    pub fn prose(&self) -> Message {
        let text = self.notes.iter().cloned().fold(self.action.clone(), then);
        self.warnings.iter().cloned().rfold(text, |text, warning| then(warning, text))
    }

    /// The same after its condition.
    pub fn conditioned(&self) -> Message {
        let condition = self.condition.clone().into_iter();
        condition.rfold(self.prose(), |text, first| then(first, text))
    }

    /// All parts in one paragraph, for a list of remedies without a layout. The command stands in backticks.
    #[must_use]
    pub fn paragraph(&self, target: &Target) -> Message {
        let heading = self.heading.clone().filter(|_| self.is_alternative).map(sentence);
        let command = self.command.as_ref().map(|command| {
            Message::new(keys::STEP_INLINE).with("command", command.text(target).replace('\n', " "))
        });
        let text = command.into_iter().fold(self.prose(), then);
        heading
            .into_iter()
            .chain(self.condition.clone())
            .rfold(text, |text, first| then(first, text))
    }

    /// Whether it is shown without a request.
    #[must_use]
    pub fn is_shown(&self) -> bool {
        !self.is_detail && !self.is_deferred
    }

    /// Whether another step has the same command or, without one, the same text.
    #[must_use]
    pub fn is_among(&self, others: &[Self]) -> bool {
        others.iter().any(|other| match self.command {
            Some(_) => other.command == self.command,
            None => other.action == self.action,
        })
    }

    /// The groups that a layout lists below the text.
    #[must_use]
    pub fn listed_groups(&self) -> &[String] {
        if self.names_groups { &[] } else { &self.groups }
    }
}

/// Consecutive steps with the same heading.
pub struct Section<'a> {
    pub heading: Message,
    /// Each step with its number. The numbers continue from one section to the next, but an alternative begins at 1.
    /// A step that is alone, in the answer or in its alternative, has none.
    pub steps: Vec<(Option<usize>, &'a Step)>,
}

/// Makes the steps a list of their own, whose numbers begin at 1. Those without a heading get this one.
#[must_use]
pub fn procedure(heading: &Message, steps: Vec<Step>) -> Vec<Step> {
    let mut steps = Vec::from_iter(steps.into_iter().map(|step| step.under(heading.clone())));
    if let Some(first) = steps.first_mut() {
        first.starts_over = true;
    }
    steps
}

/// Divides the steps by their headings. Those without one stand under "What to do".
#[must_use]
pub fn sections(steps: &[Step]) -> Vec<Section<'_>> {
    procedures(steps).flat_map(sections_of_procedure).collect()
}

/// Divides the steps into the lists that are followed each by itself.
pub fn procedures(steps: &[Step]) -> impl Iterator<Item = &[Step]> {
    steps.chunk_by(|_, next| !next.starts_over)
}

fn sections_of_procedure(steps: &[Step]) -> Vec<Section<'_>> {
    let runs = steps.chunk_by(|one, next| {
        (&one.heading, one.is_alternative) == (&next.heading, next.is_alternative)
    });
    let (mut all, mut count, mut repair) = (Vec::<Section<'_>>::new(), 0, None);
    let usual = steps.iter().filter(|step| !(step.is_alternative && step.is_detail)).count();
    for (run, first) in runs.filter_map(|run| Some((run, run.first()?))) {
        let mut heading = first.heading.clone();
        let (start, is_alone) =
            (count, if first.is_alternative { run.len() == 1 } else { usual == 1 });
        count += if is_alone { 0 } else { run.len() };
        if !first.is_alternative {
            if repair.replace(&first.heading) == Some(&first.heading) {
                heading = Some(keys::HEADING_EITHER_CASE.into());
            }
        } else if let Some(either) = &first.either
            && let Some(replaced) = all.last_mut().and_then(|section| section.steps.pop())
        {
            all.retain(|section| !section.steps.is_empty());
            all.push(Section { heading: either.clone(), steps: vec![replaced] });
        }
        all.push(Section {
            heading: heading.unwrap_or_else(|| keys::STEPS_HEADING.into()),
            steps: (start + 1..).map(|number| (!is_alone).then_some(number)).zip(run).collect(),
        });
    }
    all
}

/// Explains the shell variables that the commands use.
#[must_use]
pub fn variables(steps: &[Step], target: &Target) -> Option<Message> {
    each_variable(steps, target).into_iter().reduce(then)
}

/// Like [`variables`], with a sentence for each.
#[must_use]
pub fn each_variable(steps: &[Step], target: &Target) -> Vec<Message> {
    let shell = Shell::new(target);
    for command in steps.iter().filter_map(|step| step.command.as_ref()) {
        command.written(&shell);
    }
    let names = shell.variables.take().into_iter().map(<&str>::from);
    names.map(|name| Message::new(keys::STEP_VARIABLE).with("name", name)).collect()
}
