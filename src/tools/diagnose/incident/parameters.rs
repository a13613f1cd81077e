//! Completes the facts of an incident with assumptions.

use orrery_input::log::{Client, ClientLibrary, Signal};
use orrery_model::assignor::Assignor;
use orrery_model::base::limits::TIME_MAX;
use orrery_model::base::messages::Message;
use orrery_model::base::time::Millis;
use orrery_model::protocol::version::Version;
use orrery_scenario::Flavor;

use super::{Cause, Detail, Facts, Fix, Protocol};
use crate::keys;

/// An incident to simulate, with or without a fix.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Incident {
    pub cause: Cause,
    pub facts: Facts,
    pub(super) fix: Option<Fix>,
}

/// A numeric setting of the consumers or the brokers.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Setting {
    Session,
    Heartbeat,
    MaxPoll,
    MinSession,
    MaxSession,
    MaxSize,
    Retention,
}

impl Incident {
    pub fn new(cause: Cause, facts: &Facts) -> Self {
        Self { cause, facts: facts.clone(), fix: None }
    }

    pub(super) fn is(&self, detail: Detail) -> bool {
        self.facts.detail == Some(detail)
    }

    /// The known client, or else Java's.
    pub(super) fn client(&self) -> &'static Client {
        self.facts.client.unwrap_or_default().client()
    }

    pub(super) fn has(&self, fix: Fix) -> bool {
        self.fix == Some(fix)
    }

    pub fn flavor(&self) -> Flavor {
        let needs_kaas =
            !self.cause.applies_to(Flavor::Kafka) || self.is(Detail::UnsupportedProtocol);
        let assumed = if needs_kaas { Flavor::Kaas } else { Flavor::Kafka };
        self.facts.flavor.unwrap_or(assumed)
    }

    pub fn protocol(&self) -> Protocol {
        match self.facts.detail {
            _ if self.has(Fix::ClassicProtocol) => Protocol::Classic,
            Some(
                Detail::UnsupportedProtocol
                | Detail::UnsupportedAssignor
                | Detail::RestartAfterCrash,
            ) => Protocol::Consumer,
            _ => self.facts.protocol.unwrap_or_default(),
        }
    }

    pub fn group(&self) -> &str {
        let group = self.facts.group.as_deref();
        group.filter(|id| !id.is_empty()).unwrap_or("group")
    }

    pub fn topic(&self) -> &str {
        let topic = self.facts.topic.as_deref();
        topic.filter(|name| is_plain_name(name)).unwrap_or("events")
    }

    /// The affected consumer's name, reduced to what a scenario allows.
    pub(super) fn member(&self) -> String {
        let name = self.facts.member.as_deref().filter(|id| is_plain_name(id));
        let name = name.unwrap_or("consumer-1").replace('.', "-");
        name.chars().take(NAME_MAX).collect()
    }

    /// The number of consumers before the fault.
    pub(super) fn members(&self) -> u64 {
        let least = if self.cause == Cause::DuplicateMemberId { 2 } else { 1 };
        self.known_members().unwrap_or(3).clamp(least, MEMBERS_MAX)
    }

    fn known_members(&self) -> Option<u64> {
        let limit = self.facts.group_max_size.filter(|_| self.cause == Cause::GroupFull);
        limit.or(self.facts.members).map(u64::from)
    }

    pub fn partitions(&self) -> u64 {
        let known = self.facts.partitions.map(u64::from);
        known.unwrap_or(2 * self.members()).clamp(1, PARTITIONS_MAX)
    }

    /// The affected consumer's assignors, as far as the simulation has them.
    pub(super) fn known_assignors(&self) -> Vec<Assignor> {
        let mut known = Vec::new();
        for name in &self.facts.assignors {
            let assignor = Assignor::from_setting(name);
            known.extend(assignor.filter(|assignor| {
                CLIENT_ASSIGNORS.contains(assignor) && !known.contains(assignor)
            }));
        }
        known
    }

    /// How long the fault lasts without a fix. `None` if it has no duration.
    pub(super) fn duration(&self) -> Option<Millis> {
        let known = self.facts.duration_ms.map(|ms| ms.min(TIME_MAX));
        let beyond = |setting| self.original(setting) + (self.original(setting) / 3).max(10_000);
        Some(match self.cause {
            Cause::PollTimeout => known.unwrap_or(beyond(Setting::MaxPoll)),
            Cause::SessionTimeout => known.unwrap_or(beyond(Setting::Session)),
            // A log shows how long the coordinator waited, and the member took longer than that.
            Cause::RebalanceTimeout => {
                beyond(Setting::MaxPoll) + 2 * self.original(Setting::Heartbeat)
            }
            Cause::OffsetsExpired => {
                known.unwrap_or(self.original(Setting::Retention) * MINUTE * 10 / 7)
            }
            Cause::MemberChurn => known.unwrap_or(30_000).clamp(1_000, 5 * MINUTE),
            Cause::CoordinatorLoading => known.unwrap_or(20_000).min(2 * MINUTE),
            _ => return None,
        })
    }

    /// The value of a setting after the fix, if there is one.
    pub(super) fn value(&self, setting: Setting) -> u64 {
        match self.fix.and_then(|fix| self.new_value(fix)) {
            Some((changed, value)) if changed == setting => value,
            _ => self.original(setting),
        }
    }

    /// The known or assumed value of a setting during the incident.
    pub(super) fn original(&self, setting: Setting) -> u64 {
        let value = self.known(setting).unwrap_or_else(|| self.assumed(setting));
        match (setting, self.cause) {
            // After 30 s, Java consumers give up on SyncGroup and rejoin, which restarts the timer.
            (Setting::MaxPoll, Cause::SyncTimeout) => value.min(25_000),
            // This protocol sends the next heartbeat only when the unanswered one times out after 30 s.
            (Setting::Session, Cause::RebalanceTimeout)
                if self.protocol() == Protocol::Consumer =>
            {
                value.max(45_000)
            }
            _ => value,
        }
    }

    pub(super) fn known(&self, setting: Setting) -> Option<u64> {
        let facts = &self.facts;
        let value = match setting {
            Setting::Session => facts.session_timeout_ms,
            Setting::Heartbeat => facts.heartbeat_interval_ms,
            Setting::MaxPoll => facts.max_poll_interval_ms,
            Setting::MinSession => facts.min_session_timeout_ms,
            Setting::MaxSession => facts.max_session_timeout_ms,
            Setting::MaxSize => facts.group_max_size,
            Setting::Retention => facts.offsets_retention_minutes,
        };
        value.map(u64::from)
    }

    /// The default of a setting, unless the incident could not have happened with it.
    fn assumed(&self, setting: Setting) -> u64 {
        let (session, max_poll) = (self.client().session_ms, self.client().poll_ms);
        let exceeded = |default: Millis| match self.facts.duration_ms {
            Some(duration) if duration < default => {
                (duration * 3 / 4).max(1).next_multiple_of(1_000)
            }
            _ => default,
        };
        match (setting, self.cause) {
            (Setting::Session, Cause::SessionTimeout) => exceeded(session),
            (Setting::Session, Cause::InvalidSessionTimeout) => {
                self.known(Setting::MinSession).unwrap_or(MIN_SESSION_MS) / 2
            }
            (Setting::Session, _) => session,
            (Setting::Heartbeat, Cause::ConflictingSettings) => self.original(Setting::Session),
            (Setting::Heartbeat, _) => {
                (self.original(Setting::Session) / 3).min(match self.protocol() {
                    Protocol::Classic => 3_000,
                    Protocol::Consumer => 5_000,
                })
            }
            (Setting::MaxPoll, Cause::PollTimeout) => exceeded(max_poll),
            (Setting::MaxPoll, _) => max_poll,
            (Setting::MinSession, Cause::InvalidSessionTimeout) => {
                let session = self.original(Setting::Session);
                let most = self.original(Setting::MaxSession);
                if (MIN_SESSION_MS..=most).contains(&session) {
                    most.min(2 * session)
                } else {
                    MIN_SESSION_MS
                }
            }
            (Setting::MinSession, _) => MIN_SESSION_MS.min(self.original(Setting::Session)),
            (Setting::MaxSession, Cause::InvalidSessionTimeout) => 30 * MINUTE,
            (Setting::MaxSession, _) => (30 * MINUTE).max(self.original(Setting::Session)),
            (Setting::MaxSize, _) => self.members(),
            (Setting::Retention, Cause::OffsetsExpired) => {
                (exceeded(RETENTION_MINUTES * MINUTE) / MINUTE).max(1)
            }
            (Setting::Retention, _) => RETENTION_MINUTES,
        }
    }

    /// The timeout whose expiry a line reports: its name without a framework's prefix, its value and its default.
    pub(crate) fn timeout(
        &self,
        signal: Signal,
    ) -> Option<(&'static str, Option<u64>, Option<u64>)> {
        let client = self.facts.client.map(ClientLibrary::client);
        let (setting, default) = match signal {
            Signal::RejoinTimeout if self.facts.client == Some(ClientLibrary::Aiokafka) => {
                return None;
            }
            Signal::PollTimeout | Signal::RejoinTimeout => {
                (Setting::MaxPoll, client.map(|client| client.poll_ms))
            }
            Signal::SessionExpired | Signal::HeartbeatTimeout => match self.protocol() {
                _ if self.is(Detail::StreamsProtocol) => return None,
                Protocol::Consumer => (Setting::Session, Some(45_000)),
                Protocol::Classic => (Setting::Session, client.map(|client| client.session_ms)),
            },
            _ => return None,
        };
        let name = self.name(setting);
        let mut prefixes = ["properties.", "override.", "CHANNEL."].into_iter();
        let short = prefixes.find_map(|prefix| Some(name.split_once(prefix)?.1));
        Some((short.unwrap_or(name), self.known(setting), default))
    }

    /// `name=value`.
    pub(super) fn property(&self, setting: Setting, value: u64) -> String {
        let (name, client) = (self.name(setting), self.client());
        let is_clients = [client.session, client.heartbeat, client.poll].contains(&name);
        format!("{name}={value}{}", if is_clients { client.time_unit } else { "" })
    }

    /// The name that this client library and protocol use.
    pub(super) fn name(&self, setting: Setting) -> &'static str {
        let client = self.client();
        match (setting, self.protocol()) {
            (Setting::Session, Protocol::Consumer) => "group.consumer.session.timeout.ms",
            (Setting::Session, _) => client.session,
            (Setting::Heartbeat, Protocol::Consumer) => "group.consumer.heartbeat.interval.ms",
            (Setting::Heartbeat, _) => client.heartbeat,
            (Setting::MaxPoll, _) => client.poll,
            (Setting::MinSession, _) => "group.min.session.timeout.ms",
            (Setting::MaxSession, _) => "group.max.session.timeout.ms",
            (Setting::MaxSize, Protocol::Consumer) => "group.consumer.max.size",
            (Setting::MaxSize, _) => "group.max.size",
            (Setting::Retention, _) => "offsets.retention.minutes",
        }
    }

    /// The settings that affect this incident.
    fn settings(&self) -> impl Iterator<Item = Setting> {
        let specific: &[Setting] = match self.cause {
            Cause::InvalidSessionTimeout => &[Setting::MinSession, Setting::MaxSession],
            Cause::GroupFull => &[Setting::MaxSize],
            Cause::OffsetsExpired => &[Setting::Retention],
            _ => &[],
        };
        [Setting::Session, Setting::Heartbeat, Setting::MaxPoll]
            .into_iter()
            .chain(specific.iter().copied())
    }

    /// Those settings with their values.
    pub fn properties(&self) -> Vec<String> {
        self.settings().map(|setting| self.property(setting, self.original(setting))).collect()
    }

    /// What the simulation uses although the facts do not say so.
    pub(super) fn assumptions(&self) -> Vec<Message> {
        let facts = &self.facts;
        let settings: Vec<_> = self
            .settings()
            .filter(|setting| self.known(*setting) != Some(self.original(*setting)))
            .map(|setting| self.property(setting, self.original(setting)))
            .collect();
        let system = match self.flavor() {
            Flavor::Kafka => keys::ASSUME_KAFKA.into(),
            Flavor::Kaas => {
                Message::new(keys::ASSUME_KAAS).with("version", Version::default().as_str())
            }
        };
        let size = Message::new(keys::ASSUME_SIZE)
            .with("members", self.members())
            .with("partitions", self.partitions());
        let candidates = [
            (facts.flavor.is_none(), system),
            (
                facts.protocol.is_none() && self.protocol() == Protocol::Classic,
                Message::new(keys::ASSUME_CLASSIC),
            ),
            (facts.client.is_none() || !self.client().is_java, Message::new(keys::ASSUME_JAVA)),
            (true, size),
            (
                !settings.is_empty(),
                Message::new(keys::ASSUME_SETTINGS).with("settings", settings.join(", ")),
            ),
        ];
        candidates
            .into_iter()
            .filter_map(|(applies, text)| applies.then_some(text))
            .chain(self.scaled())
            .collect()
    }

    /// The known quantities that the simulation replaces with others.
    fn scaled(&self) -> impl Iterator<Item = Message> {
        let seconds = |ms: Option<Millis>| ms.map(|ms| ms.div_ceil(1_000));
        let quantities = [
            (
                keys::ASSUME_SCALED_DURATION,
                seconds(self.facts.duration_ms).zip(seconds(self.duration())),
            ),
            (
                keys::ASSUME_SCALED_MEMBERS,
                self.known_members().map(|known| (known, self.members())),
            ),
        ];
        quantities.into_iter().filter_map(|(key, values)| {
            let (known, used) = values.filter(|(known, used)| known != used)?;
            Some(Message::new(key).with("known", known).with("used", used))
        })
    }
}

/// Whether a name is a legal topic name, which also makes it safe as an argument of a command.
pub(super) fn is_plain_name(name: &str) -> bool {
    name.len() < 240
        && name.starts_with(|c: char| c.is_ascii_alphanumeric() || c == '_')
        && name.chars().all(|c| c.is_ascii_alphanumeric() || "._-".contains(c))
}

pub(super) const CLIENT_ASSIGNORS: [Assignor; 4] =
    [Assignor::Range, Assignor::RoundRobin, Assignor::Sticky, Assignor::CooperativeSticky];
pub(super) const MINUTE: Millis = 60_000;
const MIN_SESSION_MS: Millis = 6_000;
const RETENTION_MINUTES: u64 = 7 * 24 * 60;
const NAME_MAX: usize = 90;
/// Larger groups are scaled down, which keeps a replay quick and readable.
const MEMBERS_MAX: u64 = 12;
const PARTITIONS_MAX: u64 = 48;
