//! Drills on the incidents that real kaas has. The learner names the cause, and puts actions in order.
//!
//! No order is marked as correct. The model runs the actions, and the outcome is judged.

mod evidence;
mod incident;
mod outcome;
mod repair;

use orrery_diagnose::{Inputs, Options};
use orrery_measure::answer::Answer;
use orrery_model::base::cast::usize_of;
use orrery_model::base::messages::{Locale, Message};
use orrery_scenario::{Flavor, Playback};
use orrery_snapshot::Check;
use strum::VariantArray;

use self::incident::{EARLIER, GROUP, Incident, TOPIC};
pub use self::outcome::DrillOutcome;
pub use self::repair::DrillAction;
use super::{Observation, system_name};
use crate::keys;

/// Every drill offers all of these, so the choices say nothing about the answer. An id is that of an entry of the runbook.
#[derive(
    Clone, Copy, Debug, PartialEq, Eq, strum::IntoStaticStr, strum::EnumString, strum::VariantArray,
)]
#[strum(serialize_all = "kebab-case")]
pub enum KaasCause {
    BrokerNotReady,
    EntryNamesDeadBroker,
    KaasNoCurrentController,
    OffsetLost,
    OffsetsFileRefused,
    PollTimeout,
    TransactionGroupElsewhere,
}

impl KaasCause {
    pub const ALL: &[Self] = Self::VARIANTS;

    #[must_use]
    pub fn id(self) -> &'static str {
        self.into()
    }

    #[must_use]
    pub fn title(self) -> Message {
        Message::new(keys::KAAS_DRILL_CAUSE).with("cause", self.id())
    }

    /// What the evidence shows if this is the cause.
    #[must_use]
    pub fn sign(self) -> Message {
        Message::new(keys::KAAS_DRILL_SIGN).with("cause", self.id())
    }
}

pub struct KaasDrill {
    incident: &'static Incident,
    /// Ends when the learner is called.
    playback: Playback,
}

impl KaasDrill {
    pub const COUNT: u32 = 5;

    /// Simulates an incident. Seeds 1 to [`Self::COUNT`] have one each, and later seeds repeat them.
    ///
    /// # Errors
    /// None in practice, because the tests simulate all of them.
    pub fn new(seed: u32) -> Result<Self, Message> {
        let index = usize_of(seed.checked_sub(1).unwrap_or(Self::COUNT - 1) % Self::COUNT);
        let incident = incident::ALL.get(index).unwrap_or(&incident::ALL[0]);
        let playback = incident::play(&incident.steps(), incident.now)?;
        Ok(Self { incident, playback })
    }

    /// What the engineer on call is told.
    #[must_use]
    pub fn briefing(&self) -> Message {
        Message::new(keys::DRILL_BRIEFING)
            .with("group", GROUP)
            .with("topic", TOPIC)
            .with("system", system_name(Flavor::Kaas))
            .with("alert", vec![Message::new(self.incident.alert)])
    }

    #[must_use]
    pub const fn group(&self) -> &'static str {
        GROUP
    }

    /// Two snapshots, and the lines that were logged between them.
    #[must_use]
    pub fn observations(&self, locale: Locale) -> Vec<Observation> {
        evidence::tables(&self.playback, locale)
    }

    #[must_use]
    pub const fn cause(&self) -> KaasCause {
        self.incident.cause
    }

    /// What the product answers about the evidence, with its steps.
    #[must_use]
    pub fn diagnosis(&self) -> Option<Answer> {
        let check = match self.cause() {
            KaasCause::KaasNoCurrentController => {
                let mut inputs = Inputs::default();
                inputs.add("kaas.log", evidence::broker_log(&self.playback).as_bytes());
                return Some(inputs.investigate(Options::default()).answer());
            }
            KaasCause::OffsetLost => Check::Diff(EARLIER),
            _ => Check::Analyze,
        };
        check.answer(&self.playback, self.incident.now)
    }

    /// Runs the actions in this order, each after the previous one has taken effect.
    ///
    /// # Errors
    /// None in practice, because the tests run many orders.
    pub fn attempt(&self, actions: &[DrillAction]) -> Result<DrillOutcome, Message> {
        let attempt = repair::run(self.incident, actions)?;
        Ok(DrillOutcome::of(attempt))
    }
}
