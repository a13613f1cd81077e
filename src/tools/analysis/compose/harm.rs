//! Sorts problems into harms, each with its headline and the names of what it affects.

use std::collections::{BTreeMap, BTreeSet};

use orrery_input::tables::UNNAMED_GROUP;
use orrery_measure::answer::{self, Stage, Tone, Urgency};
use orrery_model::base::cast::u32_of;
use orrery_model::base::collect::{Collect, grouped};
use orrery_model::base::json::quoted;
use orrery_model::base::messages::Message;
use orrery_model::base::names::{first_few, shown};
use orrery_model::base::sort::Sort;

use super::Situation;
use crate::ignore::{Field, Subject};
use crate::keys;
use crate::problem::{Detail, Problem, Standing};
use crate::registry::{Kind, RequiredInput, Severity};
use crate::wording::{NAMES_MAX, listing};

/// A headline counts the groups if one has a longer id.
const ID_BYTES_MAX: usize = 40;
/// Of problems that name nothing, a harm has this many sentences.
pub(crate) const FACTS_MAX: usize = 3;

/// The problems with one heading.
pub(super) struct Harm<'p> {
    pub first: &'p Problem,
    /// All that were built, beginning with `first`.
    pub problems: Vec<&'p Problem>,
    unbuilt: u32,
    /// Whether the conclusion states it.
    pub leads: bool,
    pub urgency: Urgency,
    pub stage: Stage,
}

impl<'p> Harm<'p> {
    /// By urgency, and then in the order of their repair.
    pub fn all(situation: &'p Situation, worst: Option<&'p Problem>) -> Vec<Self> {
        let keyed = situation.harmful().map(|one| {
            (
                (
                    one.harm().heading,
                    situation.is_of_plan
                        && !matches!(one.standing, Standing::Known | Standing::Unknown),
                ),
                one,
            )
        });
        let harms = grouped(keyed).into_iter().filter_map(|((_, is_foreseen), mut problems)| {
            let is_worst = |one: &Problem| Some(one) == worst;
            let at = problems.iter().position(|one| is_worst(one)).unwrap_or(0);
            problems.get_mut(..=at)?.rotate_right(1);
            let first = *problems.first()?;
            let unbuilt = situation.unbuilt.iter().filter(|(kind, _)| kind.is_like(first.harm()));
            let (urgency, stage) = match first.detail {
                _ if is_foreseen => (Urgency::Foreseen, Stage::Rest),
                Detail::Cause { urgency, .. } => (urgency, Stage::Rest),
                _ => (first.urgency(), first.harm().stage),
            };
            let unbuilt = unbuilt.map(|(_, count)| count).sum();
            Some(Self { first, problems, unbuilt, leads: is_worst(first), urgency, stage })
        });
        let mut harms = Vec::from_iter(harms);
        // A restore and the recovery of consumers wait for the repairs of earlier stages, so those are just as urgent.
        let waiting =
            harms.iter().filter(|harm| matches!(harm.stage, Stage::Offsets | Stage::Consumers));
        for (stage, urgency) in Vec::from_iter(waiting.map(|harm| (harm.stage, harm.urgency))) {
            for earlier in harms.iter_mut().filter(|harm| harm.stage < stage) {
                earlier.urgency = earlier.urgency.min(urgency);
            }
        }
        harms.order_by_key(|harm| (harm.urgency, harm.stage));
        harms
    }

    pub fn kind(&self) -> &'static Kind {
        self.first.harm()
    }

    pub fn tone(&self) -> Tone {
        let is_error = |one: &&Problem| match one.standing {
            Standing::Foreseen => true,
            Standing::Worse if !one.has_file() => true,
            Standing::Worse | Standing::Known => one.kind.severity == Severity::Error,
            Standing::Risked | Standing::Unknown | Standing::Changed => false,
        };
        if self.problems.iter().any(is_error) { Tone::Error } else { Tone::Warning }
    }

    /// Its label, and what its steps achieve.
    pub fn words(&self) -> [Message; 2] {
        match &self.first.detail {
            Detail::Cause { words, .. } => (**words).clone(),
            _ => [self.kind().label(), self.kind().repair()],
        }
    }

    /// The conclusion of an answer that begins with it.
    pub fn headline(&self) -> Message {
        let [label, _] = self.words();
        let Some(headline) = &self.first.headline else {
            return match self.kind().seen_in {
                RequiredInput::OneSnapshot => self.headline_of_kind(),
                RequiredInput::Log => self.kind().explanation(),
                _ => label,
            };
        };
        match self.names().filter(|_| self.has_several_headlines()) {
            Some(names) => {
                Message::new(keys::HARM_TITLED).with("label", vec![label]).with("rest", vec![names])
            }
            None => headline.clone(),
        }
    }

    /// The headline of one broker or group would hide the others, so the conclusion then names them all.
    fn has_several_headlines(&self) -> bool {
        self.first.headline.is_some()
            && self.problems.iter().any(|one| one.headline != self.first.headline)
    }

    fn groups(&self) -> BTreeSet<&'p str> {
        self.problems.iter().flat_map(|one| &one.groups).map(String::as_str).into_set()
    }

    fn headline_of_kind(&self) -> Message {
        let ids = self.groups();
        let count = u32_of(ids.len()).saturating_add(self.unbuilt);
        let is_short = |id: &&str| (1..=ID_BYTES_MAX).contains(&id.len()) && *id != UNNAMED_GROUP;
        let groups = match ids.first().zip(ids.last()) {
            Some((one, other)) if count <= 2 && ids.iter().all(is_short) => {
                Message::new(keys::VERDICT_NAMED).with("group", *one).with("other", *other)
            }
            _ => keys::VERDICT_GROUPS.into(),
        };
        let groups = vec![groups.with("count", count)];
        let affected = Message::new(keys::VERDICT_AFFECTED)
            .with("count", count)
            .with("groups", groups.clone());
        Message::new(keys::VERDICT_WORST)
            .with("problem", self.kind().heading.unwrap_or_default())
            .with("groups", groups)
            .with("affected", vec![affected])
    }

    pub fn described(&self) -> answer::Harm {
        let [label, repair] = self.words();
        let kinds = grouped(self.problems.iter().map(|one| (one.kind.name, ())));
        answer::Harm {
            kinds: kinds.into_iter().map(|(name, _)| name).collect(),
            tone: self.tone(),
            urgency: self.urgency,
            label,
            facts: self.facts(),
            repair,
        }
    }

    /// The sentence of one problem, or the names in several. The leading harm also has a sentence for each of its kinds.
    fn facts(&self) -> Vec<Message> {
        let names = self.names().filter(|_| self.problems.len() > 1);
        let told = match &names {
            None => self.problems.clone(),
            Some(names) if !self.leads => return vec![names.clone()],
            Some(_) => grouped(self.problems.iter().map(|one| (one.kind.name, *one)))
                .into_iter()
                .flat_map(|(_, same)| same.into_iter().take(1))
                .collect(),
        };
        // The sentence of a cause in a log says what shows it, and only its headline names its group.
        let fact = |(index, one): (usize, &&Problem)| match (&one.detail, &one.headline) {
            (Detail::Cause { .. }, Some(effect)) if !self.leads || index > 0 => {
                answer::sentence(effect.clone())
            }
            _ => one.message.clone(),
        };
        // Each cause in a log has a repair of its own.
        let limit = if matches!(self.first.detail, Detail::Cause { .. }) {
            2 * FACTS_MAX
        } else {
            FACTS_MAX
        };
        let mut facts = Vec::from_iter(told.iter().take(limit).enumerate().map(fact));
        facts.dedup();
        if let Some((fact, place)) =
            facts.first_mut().zip(self.first.place()).filter(|_| self.leads)
        {
            *fact = Message::new(keys::HARM_PLACED)
                .with("rest", vec![fact.clone()])
                .with("place", place);
        }
        if let Some(names) = names {
            let is_untold = facts.len() < self.problems.len() && !self.has_several_headlines();
            facts.extend(
                is_untold.then(|| Message::new(keys::HARM_AFFECTS).with("rest", vec![names])),
            );
            return facts;
        }
        facts.extend(answer::counted(keys::HARM_MORE, self.problems.len().saturating_sub(limit)));
        // The headline of a risk says what avoids it.
        let risk = self
            .first
            .headline
            .clone()
            .filter(|_| self.first.standing == Standing::Risked && !self.leads);
        facts.splice(..0, risk.map(answer::sentence));
        // The sentences about partitions, and those about a plan's moves, do not name their groups.
        let is_named = self.leads && self.groups().len() == 1 && self.first.headline.is_none();
        if self.kind().lacks_replicas() && !is_named
            || self.urgency == Urgency::Foreseen && !self.leads
        {
            facts.extend(listing(keys::VERDICT_AFFECTED_GROUPS, &Vec::from_iter(self.groups())));
        }
        facts
    }

    /// What its problems affect. `None` if one of them names nothing, or if their sentences differ in more than names.
    fn names(&self) -> Option<Message> {
        let mut names = BTreeMap::<Field, BTreeSet<String>>::new();
        for problem in &self.problems {
            let own = affected(problem);
            if own.is_empty() || problem.detail == Detail::OfStep {
                return None;
            }
            own.into_iter()
                .for_each(|(field, name)| _ = names.entry(field).or_default().insert(name));
        }
        let phrase = |(field, names): (Field, BTreeSet<String>)| {
            let count = u32_of(names.len()) + if field == Field::Group { self.unbuilt } else { 0 };
            let noun =
                Message::new(keys::HARM_NOUN).with("count", count).with("noun", field.as_ref());
            Message::new(if names.len() > NAMES_MAX {
                keys::HARM_COUNTED
            } else {
                keys::HARM_NAMED
            })
            .with("count", count)
            .with("noun", vec![noun])
            .with("items", first_few(names, NAMES_MAX))
        };
        names.into_iter().map(phrase).reduce(|first, rest| {
            Message::new(keys::HARM_AND).with("first", vec![first]).with("rest", vec![rest])
        })
    }
}

/// The names in its subjects, and its groups. Its file counts only if there is no other name.
fn affected(problem: &Problem) -> Vec<(Field, String)> {
    let of_subject = |subject: &Subject| {
        let name = |field| Some((field, subject.get(field)?));
        let of_group = [Field::Group, Field::Transaction].into_iter().filter_map(name);
        let mut names = Vec::from_iter(of_group.map(|(field, id)| (field, quoted(id))));
        if names.is_empty() {
            let place = subject
                .place()
                .map(|(topic, index)| (Field::Partition, format!("{}-{index}", shown(topic))));
            let others = [Field::Setting, Field::Topic, Field::Broker].into_iter().find_map(name);
            names.extend(place.or(others.map(|(field, name)| (field, shown(name)))));
        }
        names
    };
    let mut names = Vec::from_iter(problem.subjects().iter().flat_map(of_subject));
    names.extend(problem.groups.iter().map(|id| (Field::Group, quoted(id))));
    if names.is_empty() || problem.is_about_activity() {
        names.extend(problem.broker().map(|id| (Field::Broker, shown(id))));
    }
    if names.is_empty() && problem.has_file() {
        names.push((Field::File, shown(&problem.file)));
    }
    names
}
