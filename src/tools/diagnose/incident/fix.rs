//! Changes that may resolve an incident.

use orrery_model::assignor::Assignor;
use orrery_model::base::messages::Message;
use orrery_scenario::Flavor;

use super::parameters::{MINUTE, Setting};
use super::{Cause, ClientLibrary, Detail, Incident, Protocol};
use crate::keys;

/// A change to settings, the application or operations.
#[derive(Clone, Copy, Debug, PartialEq, Eq, strum::IntoStaticStr)]
#[strum(serialize_all = "kebab-case")]
pub enum Fix {
    /// Raises `max.poll.interval.ms`.
    RaisePollInterval,
    /// Raises the session timeout.
    RaiseSessionTimeout,
    /// Moves the session timeout into the broker's range.
    ValidSessionTimeout,
    /// Lowers the heartbeat interval.
    LowerHeartbeatInterval,
    /// Raises the maximum group size.
    RaiseGroupSize,
    /// Raises `offsets.retention.minutes`.
    RaiseRetention,
    /// Shortens the work between polls.
    SmallerBatches,
    /// Keeps a short-lived consumer running.
    KeepRunning,
    /// Shuts a broker down instead of killing it.
    ControlledShutdown,
    /// Restarts the failed brokers.
    RestartBrokers,
    /// Shortens the load of the offsets partition.
    CompactOffsets,
    /// Switches to the cooperative sticky assignor.
    CooperativeAssignor,
    /// Gives all consumers the same assignor.
    CommonAssignor,
    /// Switches to the classic protocol.
    ClassicProtocol,
    /// Gives each static member its own id.
    UniqueInstanceIds,
    /// Waits for the session of a crashed static member to expire.
    DelayRestart,
    /// Restarts the affected consumer.
    RestartConsumer,
    /// Closes a consumer before its process ends.
    CloseConsumer,
}

impl Fix {
    /// The stable kebab-case id.
    #[must_use]
    pub fn id(self) -> &'static str {
        self.into()
    }
}

impl Incident {
    /// The fix to try first. `None` if nothing would reduce the impact.
    pub fn proposed_fix(&self) -> Option<Fix> {
        let is_eager = self.protocol() == Protocol::Classic
            && self.known_assignors() != [Assignor::CooperativeSticky];
        let is_kafka_crash = self.flavor() == Flavor::Kafka && self.facts.detail.is_none();
        Some(match self.cause {
            Cause::PollTimeout if self.facts.detail.is_none() => Fix::RaisePollInterval,
            Cause::SessionTimeout if !self.is(Detail::OneBroker) => Fix::RaiseSessionTimeout,
            Cause::MemberChurn => Fix::KeepRunning,
            Cause::CoordinatorMoved if is_kafka_crash => Fix::ControlledShutdown,
            Cause::CoordinatorUnavailable => Fix::RestartBrokers,
            Cause::RebalanceTimeout => Fix::SmallerBatches,
            Cause::CoordinatorLoading => Fix::CompactOffsets,
            Cause::MetadataChanged if is_eager && self.client().has_cooperative => {
                Fix::CooperativeAssignor
            }
            Cause::OffsetsExpired => Fix::RaiseRetention,
            Cause::DuplicateInstanceId if self.is(Detail::RestartAfterCrash) => Fix::DelayRestart,
            Cause::DuplicateInstanceId => Fix::UniqueInstanceIds,
            Cause::ProtocolMismatch if self.is(Detail::UnsupportedProtocol) => Fix::ClassicProtocol,
            Cause::ProtocolMismatch => Fix::CommonAssignor,
            Cause::InvalidSessionTimeout => Fix::ValidSessionTimeout,
            Cause::ConflictingSettings if self.facts.detail.is_none() => {
                Fix::LowerHeartbeatInterval
            }
            Cause::SyncTimeout | Cause::DuplicateMemberId => Fix::RestartConsumer,
            Cause::GroupFull => Fix::RaiseGroupSize,
            Cause::UncleanShutdown => Fix::CloseConsumer,
            _ => return None,
        })
    }

    /// The setting that a fix changes, if any, and its new value.
    pub(super) fn new_value(&self, fix: Fix) -> Option<(Setting, u64)> {
        // At least twice the limit, and well above the duration that exceeded it.
        let doubled = |setting, cause, unit: u64| {
            let duration = self.duration().filter(|_| self.cause == cause).unwrap_or(0);
            let needed = match self.facts.duration_ms {
                Some(_) => 2 * duration,
                None => duration * 3 / 2,
            };
            (2 * self.original(setting)).max(needed.next_multiple_of(1_000).div_ceil(unit))
        };
        let allowed = |session: u64| {
            session.max(self.original(Setting::MinSession)).min(self.original(Setting::MaxSession))
        };
        let session = self.original(Setting::Session);
        Some(match fix {
            Fix::RaisePollInterval => {
                (Setting::MaxPoll, doubled(Setting::MaxPoll, Cause::PollTimeout, 1))
            }
            Fix::RaiseSessionTimeout => {
                (Setting::Session, allowed(doubled(Setting::Session, Cause::SessionTimeout, 1)))
            }
            Fix::ValidSessionTimeout => (Setting::Session, allowed(session)),
            Fix::LowerHeartbeatInterval => {
                (Setting::Heartbeat, session.min(self.original(Setting::Heartbeat)) / 3)
            }
            Fix::RaiseGroupSize => (Setting::MaxSize, 2 * self.original(Setting::MaxSize)),
            Fix::RaiseRetention => {
                (Setting::Retention, doubled(Setting::Retention, Cause::OffsetsExpired, MINUTE))
            }
            _ => return None,
        })
    }

    /// Whether the fix's new value follows from the facts alone. One that is derived from an
    /// assumption suits the simulation, but can harm a real cluster.
    fn is_value_founded(&self, fix: Fix) -> bool {
        let exceeds = |setting, unit: u64| {
            let known = self.known(setting).zip(self.facts.duration_ms);
            known.is_some_and(|(limit, duration)| duration >= limit * unit)
        };
        let session = self.known(Setting::Session);
        let bound = |setting| session.zip(self.known(setting));
        match fix {
            Fix::RaisePollInterval => exceeds(Setting::MaxPoll, 1),
            Fix::RaiseSessionTimeout => {
                exceeds(Setting::Session, 1) && self.known(Setting::MaxSession).is_some()
            }
            Fix::ValidSessionTimeout => {
                bound(Setting::MinSession).is_some_and(|(session, least)| session < least)
                    || bound(Setting::MaxSession).is_some_and(|(session, most)| session > most)
            }
            Fix::LowerHeartbeatInterval => session.is_some(),
            Fix::RaiseGroupSize => self.known(Setting::MaxSize).is_some(),
            Fix::RaiseRetention => exceeds(Setting::Retention, MINUTE),
            _ => false,
        }
    }

    /// Whether a fix that works in the simulation owes that to an assumed size of the fault.
    pub(super) fn rests_on_assumption(&self, fix: Fix) -> bool {
        match self.new_value(fix) {
            Some(_) => !self.is_value_founded(fix),
            None => matches!(fix, Fix::SmallerBatches | Fix::CompactOffsets),
        }
    }

    /// A value for the proposed fix, if the facts it depends on are known.
    pub(crate) fn suggestion(&self) -> Option<String> {
        let fix = self.proposed_fix()?;
        let (setting, value) = self.new_value(fix)?;
        let is_advisable = match fix {
            // A much longer gap is a hang or a restart, which no interval should allow for.
            Fix::RaisePollInterval => self.facts.duration_ms <= Some(15 * MINUTE),
            // The member may have crashed, or the group may be too large.
            Fix::RaiseSessionTimeout | Fix::RaiseGroupSize => false,
            _ => true,
        };
        self.written(setting, value).filter(|_| is_advisable && self.is_value_founded(fix))
    }

    /// The client's session timeout. librdkafka refuses one above the poll interval.
    pub(crate) fn session_of(&self, ms: u64) -> Option<String> {
        let limits = [Setting::MaxPoll, Setting::MaxSession];
        let fits = limits.into_iter().all(|limit| ms <= self.original(limit));
        (fits && self.is_clients(Setting::Session)).then(|| self.written(Setting::Session, ms))?
    }

    fn written(&self, setting: Setting, value: u64) -> Option<String> {
        let property = self.property(setting, value);
        let written = match self.facts.client.filter(|_| self.is_clients(setting)) {
            Some(ClientLibrary::FranzGo) => property.replace('=', "(") + ")",
            Some(ClientLibrary::Kafkajs | ClientLibrary::KafkaGo) => property.replace('=', ": "),
            _ => property,
        };
        self.can_name(setting).then_some(written)
    }

    /// The fix as an instruction for a real cluster, with a value only if the facts determine it.
    pub(super) fn recommend(&self, fix: Fix) -> Message {
        let is_open =
            |(setting, _): &(Setting, u64)| !self.is_value_founded(fix) || !self.can_name(*setting);
        let Some((setting, _)) = self.new_value(fix).filter(is_open) else {
            return self.describe(fix);
        };
        let key = match fix {
            Fix::ValidSessionTimeout => keys::FIX_WITHIN_RANGE,
            Fix::LowerHeartbeatInterval => keys::FIX_LOWER,
            _ => keys::FIX_RAISE,
        };
        let concept = match setting {
            _ if self.can_name(setting) => {
                return Message::new(key).with("setting", format!("`{}`", self.name(setting)));
            }
            Setting::Session => "session",
            Setting::Heartbeat => "heartbeat",
            _ => "poll",
        };
        Message::new(key).with("setting", vec![super::advice::concept(concept)])
    }

    /// Whether the name of a setting is known: it is the broker's, or the input shows the client's.
    fn can_name(&self, setting: Setting) -> bool {
        !self.is_clients(setting) || self.facts.client.is_some() || self.facts.has_settings
    }

    fn is_clients(&self, setting: Setting) -> bool {
        match setting {
            Setting::Session | Setting::Heartbeat => self.protocol() == Protocol::Classic,
            other => other == Setting::MaxPoll,
        }
    }

    /// The fix as an instruction for the simulated cluster.
    pub fn describe(&self, fix: Fix) -> Message {
        let key = match fix {
            Fix::SmallerBatches => keys::FIX_SMALLER_BATCHES,
            Fix::KeepRunning => keys::FIX_KEEP_RUNNING,
            Fix::ControlledShutdown => keys::FIX_CONTROLLED_SHUTDOWN,
            Fix::RestartBrokers => keys::FIX_RESTART_BROKERS,
            Fix::CompactOffsets => keys::FIX_COMPACT_OFFSETS,
            Fix::CooperativeAssignor => keys::FIX_COOPERATIVE_ASSIGNOR,
            Fix::CommonAssignor => keys::FIX_COMMON_ASSIGNOR,
            Fix::ClassicProtocol => keys::FIX_CLASSIC_PROTOCOL,
            Fix::UniqueInstanceIds => keys::FIX_UNIQUE_INSTANCE_IDS,
            Fix::DelayRestart => keys::FIX_DELAY_RESTART,
            Fix::CloseConsumer => keys::FIX_CLOSE_CONSUMER,
            Fix::RestartConsumer => keys::FIX_RESTART_CONSUMER,
            _ => keys::FIX_SETTING,
        };
        match self.new_value(fix) {
            Some((setting, value)) => {
                Message::new(key).with("setting", self.property(setting, value))
            }
            None => Message::new(key).with("member", self.member()),
        }
    }
}
