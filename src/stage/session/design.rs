//! The design that a session simulates: kaas' rules, and the intervals of its periodic tasks.

use orrery_model::base::messages::Message;
use orrery_model::base::time::Millis;
use orrery_model::kaas::command::Config;
use orrery_model::protocol::design::{Rules, all_rules, find_rule};
use orrery_model::protocol::version::Version;
use orrery_scenario::{design_title, variant_name};

use crate::job::Destination;
use crate::script::EditHistory;
use crate::{Change, Job, Session, SessionError, Systems, keys};

/// The keys of the intervals in a scenario's `config`.
pub const TIMERS: [&str; 4] = ["statusMs", "aliveCheckMs", "filePollMs", "reaperMs"];
/// The key of the release in a scenario, and the rule of a change that switches it.
pub const VERSION: &str = "version";
/// The longest interval that a design can set.
const INTERVAL_MAX_MS: Millis = 60_000;

/// A design with its intervals. The default is the newest kaas.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct TimedDesign {
    /// The rules.
    pub design: Rules,
    /// In the order of [`TIMERS`].
    pub intervals: [Millis; 4],
}

/// One way in which a design differs from kaas.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct DesignChange {
    /// A key of a scenario's `rules`, or one of [`TIMERS`].
    pub rule: &'static str,
    /// A variant, or a number of milliseconds.
    pub value: String,
}

impl Default for TimedDesign {
    fn default() -> Self {
        Self::of(Rules::default(), Config::default())
    }
}

impl TimedDesign {
    #[must_use]
    pub(crate) const fn of(design: Rules, config: Config) -> Self {
        Self {
            design,
            intervals: [
                config.status_ms,
                config.alive_check_ms,
                config.file_poll_ms,
                config.reaper_ms,
            ],
        }
    }

    /// Its release without its changes.
    #[must_use]
    pub fn released(self) -> Self {
        Self::of(self.design.released(), Config::default())
    }

    /// The same changes to another release.
    #[must_use]
    pub const fn in_version(mut self, version: Version) -> Self {
        self.design.version = version;
        self
    }

    /// Carries out a [`Change::Rule`], which was valid when it was made.
    pub(crate) fn apply(&mut self, rule: &str, value: &str) {
        match (rule, value.parse()) {
            (VERSION, Ok(version)) => self.design.version = version,
            _ => _ = self.set(rule, value),
        }
    }

    /// Its release with only this change.
    #[must_use]
    pub fn only(self, change: &DesignChange) -> Self {
        let mut design = self.released();
        // Cannot fail, because the change comes from a design.
        let _ = design.set(change.rule, &change.value);
        design
    }

    /// The ids of all rules and timers.
    pub fn ids() -> impl Iterator<Item = &'static str> {
        all_rules().map(|rule| rule.id).chain(TIMERS)
    }

    /// The variant of a rule, or the milliseconds of a timer.
    #[must_use]
    pub fn get(self, id: &str) -> Option<String> {
        let interval = TIMERS.iter().zip(self.intervals).find(|(own, _)| **own == id);
        let variant = self.design.get(id).map(str::to_owned);
        variant.or(interval.map(|(_, ms)| ms.to_string()))
    }

    /// Sets a rule or a timer.
    ///
    /// # Errors
    /// The rule is unknown, or cannot have this value. The design is then unchanged.
    pub fn set(&mut self, id: &str, value: &str) -> Result<(), Message> {
        let refusal = |key| Message::new(key).with("rule", id).with("variant", value);
        let mut timers = TIMERS.iter().zip(&mut self.intervals);
        if let Some((_, interval)) = timers.find(|(own, _)| **own == id) {
            let ms = value.parse().ok().filter(|ms| *ms <= INTERVAL_MAX_MS);
            let refused = || refusal(keys::SESSION_NO_INTERVAL).with("most", INTERVAL_MAX_MS);
            *interval = ms.ok_or_else(refused)?;
            return Ok(());
        }
        let unknown =
            || refusal(keys::SESSION_NO_RULE).with("known", Vec::from_iter(Self::ids()).join(", "));
        let rule = find_rule(id).ok_or_else(unknown)?;
        let refused = || refusal(keys::SESSION_NO_VARIANT).with("known", rule.variants.join(", "));
        self.design.set(id, value).ok_or_else(refused)
    }

    /// How it differs from kaas.
    #[must_use]
    pub fn changes(self) -> Vec<DesignChange> {
        self.changes_from(Self::default())
    }

    /// Whether it has no change.
    #[must_use]
    pub fn is_kaas(self) -> bool {
        self == self.released()
    }

    /// The name of its run beside one under another design.
    #[must_use]
    pub fn title(self) -> Message {
        match self.design.is_kaas() && !self.is_kaas() {
            true => keys::DESIGN_OTHER_TIMERS.into(),
            false => design_title(self.design),
        }
    }

    /// Says that a rule has kaas' own value, if it had that `before` too.
    #[must_use]
    pub fn unchanged_remark(self, before: Self, rule: &str) -> Option<Message> {
        let own = Self::default().get(rule)?;
        let is_unchanged =
            [self, before].iter().all(|design| design.get(rule).as_ref() == Some(&own));
        is_unchanged
            .then(|| Message::new(keys::DESIGN_UNCHANGED).with("rule", rule).with("value", own))
    }

    /// The interval of the controller's liveness check.
    pub const fn alive_check_ms(self) -> Millis {
        let [_, alive_check, ..] = self.intervals;
        alive_check
    }

    /// How much longer than in kaas a change of brokers can take to reach all brokers: a status report, a liveness check and a file poll.
    pub fn slower_by_ms(self) -> Millis {
        let reaction = |Self { intervals: [status, alive_check, file_poll, _], .. }| {
            status + alive_check + file_poll
        };
        reaction(self).saturating_sub(reaction(Self::default()))
    }

    /// `config` with these intervals.
    pub(crate) fn applied_to(self, config: Config) -> Config {
        let timers = TIMERS.iter().zip(self.intervals);
        timers.fold(config, |config, (id, ms)| config.with(id, ms))
    }

    fn changes_from(self, other: Self) -> Vec<DesignChange> {
        let differing = Self::ids().filter(|rule| self.get(rule) != other.get(rule));
        let change = |rule| Some(DesignChange { rule, value: self.get(rule)? });
        differing.filter_map(change).collect()
    }
}

impl DesignChange {
    /// A few words that say what it changes.
    #[must_use]
    pub fn name(&self) -> Message {
        match find_rule(self.rule) {
            Some(_) => variant_name(self.rule, &self.value),
            None => Message::new(keys::DESIGN_INTERVAL)
                .with("timer", self.rule)
                .with("ms", self.value.as_str()),
        }
    }
}

impl Session {
    /// The release of kaas, unless only Apache Kafka is simulated.
    #[must_use]
    pub fn release(&self) -> Option<Version> {
        self.run(orrery_scenario::Flavor::Kaas).map(|_| self.design().version)
    }

    /// kaas' rules, including the proposed ones.
    #[must_use]
    pub fn design(&self) -> Rules {
        self.script.design.design
    }

    /// The same, with the intervals of its periodic tasks.
    #[must_use]
    pub fn timed_design(&self) -> TimedDesign {
        self.script.design
    }

    /// Changes the design as one undo step. Another release shows the moment at which the user has paused.
    ///
    /// # Errors
    /// The cluster cannot start, or the session follows a lab.
    pub fn redesign(&self, design: TimedDesign) -> Result<Job, SessionError> {
        let job = self.replay(self.changes_to(design), self.end(), self.systems(), self)?;
        let is_paused = self.playing.is_none() && !self.is_at_end();
        Ok(match is_paused && design.design.version != self.design().version {
            true => job
                .going_to(Destination::Latest { actions: self.actions_started(), at: self.now() }),
            false => job,
        })
    }

    /// Simulates the same actions in kaas under another design, to play beside this session.
    ///
    /// # Errors
    /// As [`Self::redesign`].
    pub fn under(&self, design: TimedDesign) -> Result<Job, SessionError> {
        self.replay(self.changes_to(design), self.end(), Systems::Kaas, &self.as_branch())
    }

    pub fn changes_to(&self, design: TimedDesign) -> Vec<Change> {
        let version = (design.design.version != self.design().version).then(|| DesignChange {
            rule: VERSION,
            value: design.design.version.as_str().to_owned(),
        });
        let changes = (version.into_iter()).chain(design.changes_from(self.timed_design()));
        let change =
            |DesignChange { rule, value }| Change::Rule { rule: rule.to_owned(), variant: value };
        changes.map(change).collect()
    }

    /// Simulates the session with further changes, up to `end` and then until its last action has settled.
    /// It starts from the frames that it shares with `earlier`.
    pub fn replay(
        &self,
        changes: Vec<Change>,
        end: Millis,
        systems: Systems,
        earlier: &Self,
    ) -> Result<Job, SessionError> {
        let mut history = EditHistory::clone(&self.history);
        history.push(changes, end);
        let job = Job::new(history, systems, Some(earlier), Destination::END)?;
        let settles = (job.preview().actions().last()).is_some_and(|last| last.kind.settles());
        Ok(job.settling(settles))
    }
}
