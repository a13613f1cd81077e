//! What to do about each cause, by client library, group protocol and system.

use orrery_analysis::remedy::{CauseRemedy, steps_of};
use orrery_measure::answer::{Command, ResetTo, Shell, Target, Variable, then};
use orrery_model::base::messages::{Key, Message};
use orrery_scenario::Flavor;

use super::catalogue::{Case, entry};
use super::instruction::{Condition, Instruction, Purpose, Tool};
use super::parameters::is_plain_name;
use super::{Cause, ClientLibrary, Facts, Incident};
use crate::keys;

/// The remedies that apply to an incident: the action to take, and then the alternatives.
#[must_use]
pub fn advice(cause: Cause, facts: &Facts) -> Vec<Message> {
    let all = Advice::all(cause, None, facts);
    let target = &Target::default();
    Vec::from_iter(all.iter().map(|advice| {
        let text = advice.message(facts, target);
        with_reset(text, advice.reset(facts, &[]), target)
    }))
}

/// One piece of advice on an incident.
pub(crate) enum Advice {
    Remedy(&'static Instruction),
    /// The consumer has ended on the error.
    RestartConsumer,
    /// A value for the proposed fix, in the client's syntax.
    Suggestion {
        property: String,
    },
    /// The remedies differ between clients, and the input shows none.
    UnknownClient,
}

impl Advice {
    /// The advice that applies, in the order of the catalogue. None of it skips a record.
    pub fn all(cause: Cause, case: Option<&Case>, facts: &Facts) -> Vec<Self> {
        let incident = Incident::new(cause, facts);
        let of_case = case.map(|case| case.remedies).filter(|lists| !lists.is_empty());
        let lists = of_case.unwrap_or(std::slice::from_ref(&entry(cause).remedies));
        let (mut all, mut differs_by_client) = (Vec::new(), false);
        let listed = lists.iter().copied().flatten();
        for instruction in listed.filter(|one| !one.skips_record) {
            let conditions = || instruction.conditions.iter();
            differs_by_client |= conditions()
                .any(|condition| matches!(condition, Condition::Client(_) | Condition::Java));
            if conditions().all(|condition| condition.holds(&incident)) {
                all.push(Self::Remedy(instruction));
            }
        }
        if facts.has_given_up {
            all.push(Self::RestartConsumer);
        }
        if of_case.is_none()
            && let Some(property) = incident.suggestion()
        {
            all.push(Self::Suggestion { property });
        }
        let needs_client = match cause {
            Cause::ConflictingSettings => !facts.has_settings,
            _ => facts.detail.is_none() && differs_by_client,
        };
        if needs_client && facts.client.is_none() {
            all.push(Self::UnknownClient);
        }
        all
    }

    pub(super) const fn instruction(&self) -> Option<&'static Instruction> {
        match self {
            Self::Remedy(instruction) => Some(instruction),
            _ => None,
        }
    }

    pub const fn purpose(&self) -> Purpose {
        match self {
            Self::Remedy(instruction) => instruction.purpose,
            Self::RestartConsumer => Purpose::Action,
            Self::Suggestion { .. } | Self::UnknownClient => Purpose::Remark,
        }
    }

    /// The command of a reset. `partitions` is empty if they are unknown.
    pub fn reset(&self, facts: &Facts, partitions: &[u32]) -> Option<Command> {
        let Self::Remedy(instruction) = self else {
            return None;
        };
        // On kaas, the method that follows has the only safe command.
        if instruction.purpose == Purpose::Reset && facts.flavor == Some(Flavor::Kaas) {
            return None;
        }
        let to = instruction.reset?;
        Some(Command::Reset {
            group: facts.group.clone(),
            topic: topic(facts),
            // One offset does not suit several partitions.
            partitions: if to == ResetTo::Offset && partitions.len() > 1 {
                Vec::new()
            } else {
                partitions.to_vec()
            },
            to,
        })
    }

    pub const fn has_reset(&self) -> bool {
        matches!(self, Self::Remedy(Instruction { reset: Some(_), .. }))
    }

    pub const fn tool(&self) -> Option<Tool> {
        match self {
            Self::Remedy(instruction) => instruction.tool,
            _ => None,
        }
    }

    /// All of its actions in one paragraph.
    pub fn message(&self, facts: &Facts, target: &Target) -> Message {
        paragraph(self.remedy(facts, target), target)
    }

    /// Its actions, without a command.
    pub fn remedy(&self, facts: &Facts, target: &Target) -> CauseRemedy {
        let only = match self {
            Self::Remedy(instruction) => {
                let of_settings = facts.has_settings.then_some(ClientLibrary::Java);
                return actions(instruction, facts.client.or(of_settings), facts, target);
            }
            Self::RestartConsumer => keys::ADVICE_RESTART_CONSUMER.into(),
            Self::Suggestion { property } => {
                Message::new(keys::ADVICE_SUGGESTION).with("setting", property.as_str())
            }
            Self::UnknownClient => keys::ADVICE_UNKNOWN_CLIENT.into(),
        };
        CauseRemedy::new(only, None)
    }
}

fn actions(
    instruction: &Instruction,
    library: Option<ClientLibrary>,
    facts: &Facts,
    target: &Target,
) -> CauseRemedy {
    let worded = |key: &Key| remedy(*key, library, facts, target);
    CauseRemedy {
        procedure: instruction.procedure,
        later: instruction.later.iter().map(worded).collect(),
        ..CauseRemedy::new(worded(&instruction.text), None)
    }
}

fn paragraph(remedy: CauseRemedy, target: &Target) -> Message {
    let shared = steps_of(remedy.procedure).into_iter().map(|step| step.paragraph(target));
    shared.chain(remedy.later).fold(remedy.text, then)
}

/// A remedy in a client's own names for its settings, or else in words.
fn remedy(key: Key, library: Option<ClientLibrary>, facts: &Facts, target: &Target) -> Message {
    let client = library.unwrap_or_default().client();
    let settings = [
        ("session", client.session),
        ("heartbeat", client.heartbeat),
        ("poll", client.poll),
        ("batch", client.batch),
        ("assignor", client.assignor),
        ("reset", client.reset),
        ("start", client.start.unwrap_or(client.reset)),
    ];
    let mut message =
        about(key, facts, target).with("keeper", facts.offset_keeper.unwrap_or("any"));
    for (setting, name) in settings {
        message = match library {
            Some(_) => message.with(setting, format!("`{name}`")),
            None => message.with(setting, vec![concept(setting)]),
        };
    }
    message
}

/// A text whose commands name the incident's cluster, group and topic, and whose checks are those of its client.
pub(crate) fn about(key: Key, facts: &Facts, target: &Target) -> Message {
    let value =
        |name: &Option<String>, variable| Shell::new(target).value(name.as_deref(), variable);
    let client = facts.client.map(ClientLibrary::client);
    let is_java = client.map(|client| if client.is_java { "yes" } else { "no" });
    target
        .fill(Message::new(key))
        .with("library", client.map_or("any", |client| client.name))
        .with("java", is_java.unwrap_or("any"))
        .with("group", value(&facts.group, Variable::Group))
        .with("topic", value(&topic(facts), Variable::Topic))
}

/// What a log has in place of a topic can also be a list of them.
fn topic(facts: &Facts) -> Option<String> {
    facts.topic.clone().filter(|name| is_plain_name(name))
}

/// A remedy that is no step has its command in its text.
fn with_reset(text: Message, reset: Option<Command>, target: &Target) -> Message {
    let Some(reset) = reset else { return text };
    let command = reset.text(target).replace('\n', " ");
    then(text, Message::new(keys::ADVICE_RESET_INLINE).with("command", command))
}

/// A setting of a client whose name for it is unknown.
pub(super) fn concept(setting: &str) -> Message {
    Message::new(keys::ADVICE_CONCEPT).with("setting", setting)
}
