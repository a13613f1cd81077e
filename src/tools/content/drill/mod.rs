//! Drills: a seeded incident whose cause the learner has to find and fix.
//!
//! No fix is marked as correct. The incident is simulated again with the chosen one.

mod kaas;
mod lab;
mod observations;

use orrery_diagnose::incident::{
    Cause, Detail, Facts, Fix, FixTrial, FixedReplay, Incident, Protocol, Run, advice,
};
use orrery_measure::answer::Metric;
use orrery_model::base::cast::usize_of;
use orrery_model::base::hash::xxh64;
use orrery_model::base::messages::{Key, Locale, Message};
use orrery_model::base::sort::Sort;
use orrery_model::protocol::version::Version;
use orrery_scenario::Flavor;

pub use kaas::{DrillAction, DrillOutcome, KaasCause, KaasDrill};
pub use lab::{DrillStatus, LabDrill};
pub use observations::Observation;
use serde_json::Value;

use crate::keys;

/// A simulated incident with a hidden cause.
pub struct Drill {
    seed: u32,
    alert: Key,
    incident: Incident,
    run: Run,
}

impl Drill {
    /// Simulates the incident of a seed. Consecutive seeds go through all kinds of incident.
    ///
    /// # Errors
    /// The reason why the incident cannot be simulated.
    pub fn new(seed: u32) -> Result<Self, Message> {
        let index = usize_of(seed.wrapping_sub(1));
        let round = index / KINDS.len();
        let kinds = shuffled(KINDS, &round.to_string());
        let (cause, detail, systems, alert) =
            kinds.get(index % KINDS.len()).copied().unwrap_or(KINDS[0]);
        let system = pick(systems, seed, "system");
        let facts = Facts {
            flavor: system.map(|(flavor, _)| flavor),
            protocol: system.map(|(_, protocol)| protocol),
            detail,
            ..application(seed)
        };
        let incident = Incident::new(cause, &facts);
        Ok(Self { seed, alert, run: incident.run()?, incident })
    }

    /// What the engineer on call is told.
    #[must_use]
    pub fn briefing(&self) -> Message {
        let system = system_name(self.incident.flavor());
        Message::new(keys::DRILL_BRIEFING)
            .with("group", self.incident.group())
            .with("topic", self.incident.topic())
            .with("system", system)
            .with("alert", vec![Message::new(self.alert)])
    }

    /// What the learner can inspect.
    #[must_use]
    pub fn observations(&self, locale: Locale) -> Vec<Observation> {
        observations::observe(&self.incident, &self.run, locale)
    }

    /// The causes to choose from.
    #[must_use]
    pub fn causes(&self) -> Vec<Cause> {
        // These would be a second right answer. A failover is part of several incidents.
        let similar = match self.cause() {
            Cause::InvalidSessionTimeout => Cause::ConflictingSettings,
            Cause::CoordinatorLoading => Cause::CoordinatorUnavailable,
            Cause::DuplicateInstanceId | Cause::CoordinatorUnavailable => Cause::SessionTimeout,
            cause => cause,
        };
        let others = Cause::ALL.iter().copied().filter(|cause| {
            // A seed keeps its choices, so causes that came later are not among them.
            *cause <= Cause::DuplicateMemberId
                && cause.applies_to(self.incident.flavor())
                && ![self.cause(), similar, Cause::CoordinatorMoved].contains(cause)
        });
        self.choices(Some(self.cause()), others, "causes")
    }

    /// The fix that works, among those that engineers try first for any trouble with a group.
    #[must_use]
    pub fn fixes(&self) -> Vec<(Fix, Message)> {
        let described = |fix| (fix, self.incident.describe(fix));
        let own = self.incident.proposed_fix().map(described);
        let others = USUAL_FIXES
            .into_iter()
            .map(described)
            .filter(|(_, text)| own.as_ref().is_none_or(|(_, own)| own != text));
        self.choices(own.clone(), others, "fixes")
    }

    /// The group.
    #[must_use]
    pub fn group(&self) -> &str {
        self.incident.group()
    }

    fn choices<T>(
        &self,
        right: Option<T>,
        others: impl Iterator<Item = T>,
        purpose: &str,
    ) -> Vec<T> {
        let others = shuffled(others, &format!("{} other {purpose}", self.seed));
        shuffled(right.into_iter().chain(others).take(CHOICES), &format!("{} {purpose}", self.seed))
    }

    /// The hidden cause.
    #[must_use]
    pub const fn cause(&self) -> Cause {
        self.incident.cause
    }

    /// What was simulated, and why it has this effect.
    #[must_use]
    pub fn explanation(&self) -> [Message; 2] {
        [self.run.description.clone(), self.cause().explanation()]
    }

    /// What to do on a real cluster.
    #[must_use]
    pub fn advice(&self) -> Vec<Message> {
        advice(self.cause(), &self.incident.facts)
    }

    /// The incident as a scenario file, which reveals its cause.
    #[must_use]
    pub const fn scenario(&self) -> &Value {
        &self.run.scenario
    }

    /// Simulates the incident again with one of [`Self::fixes`].
    ///
    /// # Errors
    /// The reason why the changed incident cannot be simulated.
    pub fn try_fix(&self, fix: Fix) -> Result<FixedReplay, Message> {
        Ok(self.trial(fix)?.into_replay())
    }

    /// Says that a fix brings no skipped record back, because it is tried on a second run. `None` if none were skipped.
    #[must_use]
    pub fn unrecovered(&self) -> Option<Message> {
        let skipped = Metric::Skipped.of(&self.run.trace)?.value;
        (skipped > 0).then(|| Message::new(keys::DRILL_UNRECOVERED).with("count", skipped))
    }

    /// The facts from which [`Self::try_fix`] is derived.
    pub fn trial(&self, fix: Fix) -> Result<FixTrial, Message> {
        self.incident.try_fix(fix, &self.run.trace)
    }
}

/// The names, size and settings of a seed's application.
fn application(seed: u32) -> Facts {
    let names = [
        ("billing", "invoices"),
        ("mailer", "signups"),
        ("search", "products"),
        ("shipping", "orders"),
        ("fraud", "payments"),
    ];
    let (group, topic) = pick(&names, seed, "names").unwrap_or_default();
    Facts {
        group: Some(group.to_owned()),
        topic: Some(topic.to_owned()),
        member: pick(&[1, 2, 3], seed, "member").map(|number| format!("{group}-{number}")),
        members: pick(&[3, 4], seed, "members"),
        max_poll_interval_ms: pick(&[90_000, 120_000], seed, "poll"),
        ..Facts::default()
    }
}

fn pick<T: Copy>(options: &[T], seed: u32, purpose: &str) -> Option<T> {
    shuffled(options, &format!("{seed} {purpose}")).pop().copied()
}

/// The items in an order that depends only on the key.
fn shuffled<T>(items: impl IntoIterator<Item = T>, key: &str) -> Vec<T> {
    let mut items: Vec<_> = items.into_iter().enumerate().collect();
    items.order_by_cached_key(|(index, _)| xxh64(format!("{key} {index}").as_bytes()));
    items.into_iter().map(|(_, item)| item).collect()
}

type System = (Flavor, Protocol);

const CLASSIC: System = (Flavor::Kafka, Protocol::Classic);
const CONSUMER: System = (Flavor::Kafka, Protocol::Consumer);
const KAAS: System = (Flavor::Kaas, Protocol::Classic);

/// The system as a briefing names it.
fn system_name(flavor: Flavor) -> String {
    match flavor {
        Flavor::Kaas => format!("{} {}", flavor.name(), Version::default().as_str()),
        Flavor::Kafka => flavor.name().to_owned(),
    }
}

/// Each kind of incident, where it can occur, and its alert. Several kinds share each alert.
#[rustfmt::skip]
const KINDS: [(Cause, Option<Detail>, &[System], Key); 13] = [
    (Cause::PollTimeout, None, &[CLASSIC, CONSUMER, KAAS], keys::DRILL_ALERT_DUPLICATES),
    (Cause::SessionTimeout, None, &[CLASSIC, CONSUMER, KAAS], keys::DRILL_ALERT_LAG),
    (Cause::MemberChurn, None, &[CLASSIC, KAAS], keys::DRILL_ALERT_LAG),
    (Cause::CoordinatorUnavailable, None, &[CLASSIC, CONSUMER, KAAS], keys::DRILL_ALERT_COMMITS),
    (Cause::CoordinatorUnavailable, Some(Detail::BelowMinIsr), &[CLASSIC], keys::DRILL_ALERT_COMMITS),
    (Cause::CoordinatorLoading, None, &[CLASSIC, CONSUMER], keys::DRILL_ALERT_COMMITS),
    (Cause::OffsetsExpired, None, &[CLASSIC, CONSUMER], keys::DRILL_ALERT_DUPLICATES),
    (Cause::DuplicateInstanceId, None, &[CLASSIC, CONSUMER], keys::DRILL_ALERT_EXIT),
    (Cause::DuplicateInstanceId, Some(Detail::RestartAfterCrash), &[CONSUMER], keys::DRILL_ALERT_EXIT),
    (Cause::ProtocolMismatch, None, &[CLASSIC], keys::DRILL_ALERT_JOIN),
    (Cause::InvalidSessionTimeout, None, &[CLASSIC], keys::DRILL_ALERT_JOIN),
    (Cause::GroupFull, None, &[CLASSIC, CONSUMER], keys::DRILL_ALERT_EXIT),
    (Cause::DuplicateMemberId, None, &[KAAS], keys::DRILL_ALERT_DUPLICATES),
];

/// Other timeouts, smaller batches and a restart.
const USUAL_FIXES: [Fix; 5] = [
    Fix::RaisePollInterval,
    Fix::RaiseSessionTimeout,
    Fix::LowerHeartbeatInterval,
    Fix::SmallerBatches,
    Fix::RestartBrokers,
];
const CHOICES: usize = 5;
