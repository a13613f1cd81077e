//! The ways in which a compared run can differ from a scenario's own.

use orrery_model::assignor::Assignor;
use orrery_model::base::messages::Message;
use orrery_model::protocol::design::{
    Choice, Rules, explored_variants, find_rule, proposed_variants,
};
use serde::Serialize;

use super::Flavor;
use super::walkthrough::Comparison;
use crate::keys;

/// How a group rebalances.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, strum::IntoStaticStr)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
#[serde(rename_all = "lowercase")]
#[strum(serialize_all = "lowercase")]
pub enum RebalanceProtocol {
    /// The classic protocol with the range assignor.
    Eager,
    /// The classic protocol with the cooperative-sticky assignor.
    Cooperative,
    /// The consumer protocol with the uniform assignor.
    Consumer,
}

impl RebalanceProtocol {
    /// All of them, oldest first.
    pub const ALL: [Self; 3] = [Self::Eager, Self::Cooperative, Self::Consumer];

    /// The client-side assignor that selects it.
    pub const fn assignor(self) -> Option<Assignor> {
        match self {
            Self::Eager => Some(Assignor::Range),
            Self::Cooperative => Some(Assignor::CooperativeSticky),
            Self::Consumer => None,
        }
    }

    /// The name in figures.
    #[must_use]
    pub fn title(self) -> Message {
        Message::new(keys::FIGURE_PROTOCOL).with("protocol", self.as_str())
    }

    /// Returns the name used in results.
    #[must_use]
    pub fn as_str(self) -> &'static str {
        self.into()
    }
}

/// What differs from a session.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Variation {
    /// kaas follows its real rules.
    RealRules,
    /// All consumers rebalance with this protocol.
    Protocol(RebalanceProtocol),
    /// All consumers are static members, or else none is.
    StaticMembers(bool),
}

impl Variation {
    /// The name of its run in a figure.
    #[must_use]
    pub fn title(self) -> Message {
        match self {
            Self::RealRules => keys::FIGURE_REAL_RULES.into(),
            Self::Protocol(RebalanceProtocol::Consumer) => keys::FIGURE_CONSUMER_PROTOCOL.into(),
            Self::Protocol(protocol) => protocol.title(),
            Self::StaticMembers(true) => keys::FIGURE_STATIC_MEMBERS.into(),
            Self::StaticMembers(false) => keys::FIGURE_DYNAMIC_MEMBERS.into(),
        }
    }
}

impl Comparison {
    /// The comparisons that need no input, for a run of this system.
    #[must_use]
    pub fn offered(flavor: Flavor, design: Rules) -> Vec<(Self, Message)> {
        let system = Message::new(keys::WALKTHROUGH_SYSTEM).with("name", flavor.other().name());
        let mut offered = vec![(Self { flavor: Some(flavor.other()), ..Self::default() }, system)];
        let protocols = RebalanceProtocol::ALL
            .into_iter()
            .filter(|protocol| flavor == Flavor::Kafka || protocol.assignor().is_some());
        offered.extend(protocols.map(|protocol| {
            (
                Self { protocol: Some(<&str>::from(protocol).to_owned()), ..Self::default() },
                Variation::Protocol(protocol).title(),
            )
        }));
        offered.extend([true, false].map(|is_static| {
            (
                Self { is_static: Some(is_static), ..Self::default() },
                Variation::StaticMembers(is_static).title(),
            )
        }));
        if !design.is_kaas() {
            offered.push((
                Self { rules: Some([].into()), ..Self::default() },
                Variation::RealRules.title(),
            ));
        } else if flavor == Flavor::Kaas {
            offered.extend(proposed_variants().chain(explored_variants()).map(
                |(rule, variant)| {
                    (
                        Self {
                            rules: Some([(rule.to_owned(), variant.to_owned())].into()),
                            ..Self::default()
                        },
                        variant_title((rule, variant)),
                    )
                },
            ));
        }
        offered
    }
}

/// The name of a variant, or its id if the rule does not have it.
#[must_use]
pub fn variant_name(rule: &str, variant: &str) -> Message {
    let name = find_rule(rule).and_then(|own| own.name_of(variant));
    name.unwrap_or_else(|| Message::new(keys::WALKTHROUGH_SYSTEM).with("name", variant))
}

/// The name of a variant, after what kind of change it is.
#[must_use]
pub fn variant_title((rule, variant): Choice) -> Message {
    design_title(Rules::only(rule, variant).unwrap_or_default())
}

/// The names of the variants in which a design differs from kaas, if there are any.
#[must_use]
pub fn variant_names(design: Rules) -> Option<Message> {
    let names = design.changes().map(|(rule, variant)| variant_name(rule, variant));
    names.reduce(|first, second| {
        let both = Message::new(keys::VARIANT_NAMES).with("first", vec![first]);
        both.with("second", vec![second])
    })
}

/// The name of a run under this design.
#[must_use]
pub fn design_title(design: Rules) -> Message {
    let key = match design.has_proposal() {
        true => keys::WALKTHROUGH_PROPOSAL,
        false => keys::WALKTHROUGH_FAULTY,
    };
    match variant_names(design) {
        Some(names) => Message::new(key).with("rules", vec![names]),
        None => Variation::RealRules.title(),
    }
}

/// A sentence for each change of a design that another one makes ineffective.
#[must_use]
pub fn overridden_rules(design: Rules) -> Vec<Message> {
    let overridden = design.changes().filter_map(|(rule, variant)| {
        let (other, other_variant) = design.overriding(rule)?;
        let message =
            Message::new(keys::VARIANT_OVERRIDDEN).with("name", vec![variant_name(rule, variant)]);
        Some(message.with("other", vec![variant_name(other, other_variant)]))
    });
    overridden.collect()
}
