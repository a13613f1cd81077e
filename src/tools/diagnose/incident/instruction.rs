//! A remedy as the catalogue lists it: when it applies, and how it relates to the other remedies.

use Condition::{NoVariant, Not, Variant};
use orrery_analysis::remedy::Procedure;
use orrery_measure::answer::ResetTo;
use orrery_model::base::messages::Key;
use orrery_scenario::Flavor;

use super::{ClientLibrary, Detail, Incident, Protocol};

pub(crate) struct Instruction {
    pub purpose: Purpose,
    pub(super) text: Key,
    /// The steps after its first action that other problems have too.
    pub(super) procedure: Procedure,
    /// Its further actions. Each is a step of its own.
    pub(super) later: &'static [Key],
    pub(super) conditions: &'static [Condition],
    /// Whether it applies to several clients and names the poll interval, which each calls differently.
    pub(super) names_poll_interval: bool,
    /// The reset that it advises.
    pub(super) reset: Option<ResetTo>,
    /// The command with which it is done.
    pub tool: Option<Tool>,
    /// Whether it prevents a loss, so that no summary leaves it out.
    pub(super) is_caution: bool,
    /// Whether it gets past a record without processing it. A log rarely proves that only one record is bad, so
    /// only the runbook has such a remedy.
    pub(super) skips_record: bool,
}

#[derive(Clone, Copy)]
pub(crate) enum Tool {
    DescribeGroup,
    AnalyzeVolume,
}

impl Instruction {
    pub(super) fn applies_to(&self, flavor: Flavor) -> bool {
        let mut conditions = self.conditions.iter();
        conditions.all(|one| !matches!(one, Condition::System(own) if *own != flavor))
    }

    /// The one library that it is for.
    pub(super) fn library(&self) -> Option<ClientLibrary> {
        self.conditions.iter().find_map(|one| match one {
            Condition::Client(library) => Some(*library),
            _ => None,
        })
    }

    /// The group protocol that it needs, or else the client whose setting it names.
    pub(super) fn scope(&self) -> Option<&'static str> {
        let protocol = self.conditions.iter().find_map(|one| match one {
            Condition::Protocol(Protocol::Classic) => Some("`group.protocol=classic`"),
            Condition::Protocol(Protocol::Consumer) => Some("`group.protocol=consumer`"),
            _ => None,
        });
        protocol.or(self.names_poll_interval.then_some("Java"))
    }

    pub(super) const fn caution(mut self) -> Self {
        self.is_caution = true;
        self
    }

    pub(super) const fn skipping(mut self) -> Self {
        self.skips_record = true;
        self
    }

    pub(super) const fn then(mut self, later: &'static [Key]) -> Self {
        self.later = later;
        self
    }

    pub(super) const fn following(mut self, procedure: Procedure) -> Self {
        self.procedure = procedure;
        self
    }

    pub(super) const fn using(mut self, tool: Tool) -> Self {
        self.tool = Some(tool);
        self
    }

    pub(super) const fn resetting(mut self, to: ResetTo) -> Self {
        self.reset = Some(to);
        self
    }

    pub(super) const fn naming_poll_interval(mut self) -> Self {
        self.names_poll_interval = true;
        self
    }
}

/// Decides where an instruction stands among the steps of an answer.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Purpose {
    /// Is a step of its own.
    Action,
    /// Resets offsets, which on kaas needs a [`Self::ResetMethod`].
    Reset,
    /// Says how to do the last reset before it.
    ResetMethod,
    /// Can replace the remedies before it.
    Alternative,
    /// Is both an [`Self::Alternative`] and a [`Self::Reset`].
    AlternativeReset,
    /// Prepares the first reset before it. Without one, it is a warning before the first remedy.
    Precaution,
    /// Explains the remedy before it, and is nothing to do by itself.
    Remark,
}

impl Purpose {
    /// An instruction with this purpose, which applies if all conditions hold.
    pub(super) const fn of(self, text: Key, conditions: &'static [Condition]) -> Instruction {
        Instruction {
            purpose: self,
            text,
            procedure: &[],
            later: &[],
            conditions,
            names_poll_interval: false,
            reset: None,
            tool: None,
            is_caution: false,
            skips_record: false,
        }
    }
}

pub(super) enum Condition {
    Client(ClientLibrary),
    /// The Java client, or a framework around it.
    Java,
    Go,
    Protocol(Protocol),
    /// The known system, or else Apache Kafka.
    System(Flavor),
    /// The input does not show the system, and Apache Kafka is assumed.
    UnknownSystem,
    UnknownClient,
    /// The consumer's framework keeps its offsets outside Kafka.
    KeepsOffsets,
    /// The consumer has ended on the error.
    GaveUp,
    Variant(Detail),
    NoVariant,
    Not(&'static Self),
}

impl Condition {
    pub fn holds(&self, incident: &Incident) -> bool {
        match *self {
            Self::Client(client) => incident.facts.client == Some(client),
            Self::UnknownClient => incident.facts.client.is_none(),
            Self::KeepsOffsets => incident.facts.offset_keeper.is_some(),
            Self::GaveUp => incident.facts.has_given_up,
            Self::Java => incident.facts.client.is_some() && incident.client().is_java,
            Self::Go => !incident.client().time_unit.is_empty(),
            Self::UnknownSystem => incident.facts.flavor.is_none(),
            Self::Protocol(protocol) => incident.protocol() == protocol,
            Self::System(flavor) => incident.facts.flavor.unwrap_or(Flavor::Kafka) == flavor,
            Variant(detail) => incident.is(detail),
            NoVariant => incident.facts.detail.is_none(),
            Not(condition) => !condition.holds(incident),
        }
    }

    /// The library, or the family of them, that it asks for.
    pub fn client_name(&self) -> Option<&'static str> {
        match self {
            Self::Client(library) => Some(library.client().name),
            Self::Java => Some("Java"),
            Self::Go => Some("Go"),
            _ => None,
        }
    }
}
