//! Every remedy of a cause as steps, for the runbook.
//!
//! A diagnosis knows its system, client and variant. The runbook does not, so it has a list of steps for each.

use orrery_analysis::remedy::CauseRemedy;
use orrery_measure::answer::{Step, Target, procedure};
use orrery_model::base::messages::Message;
use orrery_model::base::sort::Sort;
use orrery_scenario::Flavor;

use super::catalogue::{Case, entry};
use super::instruction::{Condition, Instruction, Purpose};
use super::{Action, Advice, Cause, Detail, Facts};
use crate::keys;

/// The readers for whom a list of steps is meant. By default that is all of them.
#[derive(Clone, Copy, Default, PartialEq)]
struct Situation {
    detail: Option<Detail>,
    /// The name of a library, or of a family of them.
    client: Option<&'static str>,
    keeps_offsets: bool,
}

impl Situation {
    fn of(instruction: &Instruction) -> Self {
        let mut own = Self::default();
        for condition in instruction.conditions {
            match condition {
                Condition::Variant(detail) => own.detail = Some(*detail),
                Condition::KeepsOffsets => own.keeps_offsets = true,
                other => own.client = other.client_name().or(own.client),
            }
        }
        own
    }

    /// `None` if it is for all readers.
    fn title(self) -> Option<Message> {
        let case = match self.detail {
            _ if self.keeps_offsets => Some(keys::RUNBOOK_OWN_OFFSETS.into()),
            Some(detail) => {
                Some(Message::new(keys::RUNBOOK_VARIANT).with("name", <&str>::from(detail)))
            }
            None => None,
        };
        let Some(client) = self.client else {
            return case;
        };
        let title = case.map_or(keys::RUNBOOK_CLIENT.into(), |case| {
            Message::new(keys::RUNBOOK_CASE_OF_CLIENT).with("case", vec![case])
        });
        Some(title.with("client", client))
    }
}

/// The usual steps, and then those of variants, clients and rare cases. Those of `client` follow the usual ones.
/// They are for both systems, unless `only` names one.
#[must_use]
pub fn procedures(cause: Cause, client: Option<&str>, only: Option<Flavor>) -> Vec<Step> {
    let all = Vec::from_iter(entry(cause).remedies.iter().filter(|one| is_listed(one)));
    let mut situations = Vec::new();
    for own in all.iter().map(|one| Situation::of(one)) {
        situations.extend((!situations.contains(&own)).then_some(own));
    }
    situations.order_by_key(|own| {
        let is_for_other = own.client.is_some() && own.client != client;
        (is_for_other, own.detail.is_some() || own.keeps_offsets, own.client.is_some())
    });
    let mut steps = Vec::new();
    for situation in situations {
        let own = all.iter().copied().filter(|one| Situation::of(one) == situation);
        steps.extend(by_system(cause, only, &Vec::from_iter(own), situation.title()));
    }
    let cases = Case::all().filter(|case| case.cause == cause && case.entry.is_none());
    let mut cases = Vec::from_iter(cases.filter(|case| !case.listed().is_empty()));
    cases.dedup_by_key(|case| case.listed().first().map(|one| one.text));
    let mut others = Vec::new();
    for case in cases {
        let own = Vec::from_iter(case.listed());
        match case.heading {
            None => others.extend(own),
            Some([title, _]) => steps.extend(by_system(cause, only, &own, Some(title.into()))),
        }
    }
    steps.extend(by_system(cause, only, &others, Some(keys::RUNBOOK_OTHER_CASES.into())));
    steps
}

/// The steps of the case that names this entry of the runbook, if there is one.
#[must_use]
pub fn steps_of_entry(id: &str) -> Vec<Step> {
    let case = Case::all().find(|case| case.entry == Some(id));
    case.map(|case| steps(case.cause, &Vec::from_iter(case.listed()), Flavor::Kaas))
        .unwrap_or_default()
}

/// The others stand in for what a log does not show.
fn is_listed(instruction: &Instruction) -> bool {
    use Condition::{GaveUp, UnknownClient, UnknownSystem};
    !matches!(instruction.conditions, [UnknownSystem | UnknownClient | GaveUp, ..])
}

/// One list if both systems have the same steps, and otherwise one for each.
fn by_system(
    cause: Cause,
    only: Option<Flavor>,
    own: &[&'static Instruction],
    title: Option<Message>,
) -> Vec<Step> {
    let flavors = [Flavor::Kafka, Flavor::Kaas].into_iter();
    let flavors =
        flavors.filter(|flavor| cause.applies_to(*flavor) && only.is_none_or(|own| own == *flavor));
    let mut lists = Vec::from_iter(flavors.map(|flavor| (flavor, steps(cause, own, flavor))));
    lists.dedup_by(|(_, one), (_, other)| one == other);
    let differ = lists.len() > 1;
    let titled =
        |(flavor, steps)| procedure(&heading(title.clone(), differ.then_some(flavor)), steps);
    lists.into_iter().flat_map(titled).collect()
}

/// The heading of a list of steps, for one system or for both. Without a title, they are the usual steps.
#[must_use]
pub fn heading(title: Option<Message>, flavor: Option<Flavor>) -> Message {
    let title = title.unwrap_or_else(|| keys::RUNBOOK_USUAL.into());
    let key = match flavor {
        None => return title,
        Some(Flavor::Kafka) => keys::RUNBOOK_CASE_ON_KAFKA,
        Some(Flavor::Kaas) => keys::RUNBOOK_CASE_ON_KAAS,
    };
    Message::new(key).with("case", vec![title])
}

fn steps(cause: Cause, own: &[&'static Instruction], flavor: Flavor) -> Vec<Step> {
    let mut actions = Vec::new();
    for instruction in own.iter().copied().filter(|one| one.applies_to(flavor)) {
        match instruction.purpose {
            Purpose::ResetMethod => {}
            // As a note, it would lose its condition.
            Purpose::Remark if instruction.scope().is_some() => {
                actions.push(Action::new(Advice::Remedy(instruction), false));
            }
            _ => Action::add(&mut actions, Advice::Remedy(instruction), cause),
        }
    }
    // A reset is safe on kaas only by this method, whichever variant or client it is for.
    let method = entry(cause)
        .remedies
        .iter()
        .find(|one| one.purpose == Purpose::ResetMethod && one.applies_to(flavor));
    if let Some(method) = method.filter(|_| actions.iter().any(Action::is_reset)) {
        Action::add(&mut actions, Advice::Remedy(method), cause);
    }
    actions.iter().flat_map(|action| remedy(action, flavor).steps()).collect()
}

/// An action in the names of its client, or else in those of the Java client.
fn remedy(action: &Action, flavor: Flavor) -> CauseRemedy {
    let instruction = action.advice.instruction();
    let facts = Facts {
        flavor: Some(flavor),
        client: instruction.and_then(Instruction::library),
        has_settings: true,
        ..Facts::default()
    };
    let reset = |advice: &Advice| advice.reset(&facts, &[]);
    let mut remedy = action.remedy(&facts, &Target::default(), reset);
    remedy.scope = instruction
        .and_then(Instruction::scope)
        .map(|scope| Message::new(keys::RUNBOOK_SCOPE).with("scope", scope));
    let skips_record = instruction.is_some_and(|one| one.skips_record);
    remedy.condition = skips_record.then(|| keys::RUNBOOK_ONLY_ONE_RECORD.into());
    // An alternative without a heading in its text is a skip.
    remedy.heading = remedy.is_alternative.then(|| keys::HEADING_SKIP.into());
    remedy
}
