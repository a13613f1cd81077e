//! Collects a group's faults and waits from the steps and events of a run.

use std::ops::Range;

use orrery_model::base::time::Millis;
use orrery_model::client::{Command, GroupProtocol, MemberState, Pause, numbered};
use orrery_model::protocol::Timer;
use orrery_model::protocol::api::{ApiKey, ErrorCode};
use orrery_model::protocol::event::{Event, EventKind as Kind};
use orrery_model::protocol::group::GroupState;
use orrery_scenario::{Action, Flavor};

use super::{Chain, OPEN, Source, requester};
use crate::Run;
use crate::answer::explanation::{Fault, Wait};

/// No step of a rebalance needs more batches, so a longer wait has another cause.
const BATCHES_MAX: Millis = 4;
/// Members learn of a change within a default heartbeat interval, so changes this close share a rebalance.
const NOTICE_MS: Millis = 5_000;

impl<'r> Chain<'r> {
    pub(in crate::answer) fn of(run: &'r Run, group: &str) -> Self {
        let mut chain = Self::default();
        for (index, step) in (0..).zip(&run.playback().scenario().steps) {
            let mut rejected = run.playback().rejected_steps().iter();
            if rejected.all(|(step, _)| *step != index) {
                chain.follow_step(&step.action, step.at);
            }
        }
        let is_own = |event: &&Event| event.group.as_deref().is_none_or(|id| id == group);
        for event in run.events().iter().filter(is_own) {
            // These see the members as they were before the event.
            chain.follow_static_member(event);
            chain.follow_revocation(event);
            chain.follow_expiry(run, event);
            chain.follow_failure(run, event);
            _ = match event.client.as_deref() {
                Some(id) => chain.follow_consumer(run, id, event),
                None => chain.follow_broker(run, event),
            };
        }
        chain
    }

    /// Records the faults that a scenario step injects. Events alone do not distinguish a crash
    /// from a shutdown, and do not show network faults.
    fn follow_step(&mut self, action: &'r Action, at: Millis) -> Option<()> {
        let is_start = matches!(action, Action::Client { command, .. } if matches!(**command, Command::Start(_) | Command::StartAll(..)));
        let mut starts = self.starts.values().flatten();
        if starts.next().is_some_and(|(first, _)| !is_start || *first < at) {
            self.first_change.get_or_insert(at);
        }
        let (id, fault) = match action {
            Action::NetworkFault(fault) if fault.times.is_none() => {
                (fault.between.client.as_ref()?, Some(Fault::Network))
            }
            Action::Heal(filter) => {
                let healed = self
                    .faults
                    .iter_mut()
                    .filter(|(id, _)| filter.client.as_deref().is_none_or(|only| only == **id));
                for (_, time) in healed
                    .flat_map(|(_, faults)| faults)
                    .filter(|(fault, _)| *fault == Fault::Network)
                {
                    time.end = time.end.min(at);
                }
                return None;
            }
            Action::Client { id, command } => {
                let mut start =
                    |id, settings| self.starts.entry(id).or_default().push((at, settings));
                match &**command {
                    Command::Start(settings) => start(id.clone(), settings),
                    Command::StartAll(settings, count) => {
                        (0..*count).for_each(|n| start(numbered(id, n.into()), settings))
                    }
                    Command::Stop { leaves: Some(true) } => self.explicit_leaves.push((id, at)),
                    _ => {}
                }
                match **command {
                    Command::Crash => (id, Some(Fault::Crash)),
                    Command::Stop { .. } => (id, Some(Fault::Close)),
                    Command::Pause(Pause::Process) => (id, Some(Fault::Freeze)),
                    Command::Pause(Pause::Poll) => (id, Some(Fault::Stall)),
                    Command::Start(_) | Command::Resume => (id, None),
                    _ => return None,
                }
            }
            _ => return None,
        };
        let faults = self.faults.entry(id).or_default();
        if let Some((_, time)) = faults.last_mut() {
            time.end = time.end.min(at);
        }
        faults.push((fault?, at..OPEN));
        None
    }

    fn follow_consumer(&mut self, run: &Run, id: &'r str, event: &'r Event) -> Option<()> {
        let (at, settings) = (event.at, self.settings(id, event.at)?);
        let fault = self.fault(id, at..at);
        let is_classic = settings.group_protocol == GroupProtocol::Classic;
        if let Kind::PartitionsGivenUp { partitions } = &event.what {
            let held = self.held.entry(id).or_default();
            *held = held.saturating_sub(partitions.len());
        }
        match event.what {
            Kind::ClientStarted | Kind::ClientResumed => {
                self.polling.insert(id);
                self.end(Wait::Consumer, self.cause_of_no_consumer, at);
                self.end(Wait::Owner, fault, at)
            }
            Kind::ClientPaused | Kind::ClientEnded | Kind::ClientFenced => {
                self.release(id, at);
                if self.polling.remove(id) && self.polling.is_empty() {
                    self.cause_of_no_consumer = fault;
                    self.add(Wait::Consumer, fault, at..OPEN);
                }
                let keeps = event.what == Kind::ClientPaused || settings.instance.is_some();
                self.add(Wait::Owner, fault.filter(|_| keeps), at..OPEN)
            }
            _ if event.because.timer() == Some(Timer::MaxPollInterval) => {
                let ms = settings.max_poll_interval_ms;
                if fault.is_none() && settings.poll_ms > 0 {
                    let time = at..at + Millis::from(settings.poll_ms);
                    self.faults.entry(id).or_default().insert(0, (Fault::Overrun, time));
                }
                let stall = fault.filter(|(_, fault)| *fault == Fault::Stall);
                self.add(Wait::PollTimeout(ms), stall, at.saturating_sub(ms.into())..at)
            }
            Kind::ClientCalled { api: ApiKey::Heartbeat, .. }
            | Kind::ClientStateChanged { to: MemberState::Reconciling, .. } => {
                self.await_poll(id, at);
                let (source, since) = self.trigger?;
                let ms = run.simulation().clients().get(id)?.heartbeat_interval_ms();
                self.add(
                    Wait::Heartbeat { is_classic },
                    Some(source),
                    since.max(at.saturating_sub(ms.into()))..at,
                )
            }
            Kind::ClientAssigned { ref partitions } => {
                self.held.insert(id, partitions.len());
                self.end(Wait::Poll, Some((id, Fault::Batch)), at)
            }
            Kind::TopicsSeen
                if is_classic
                    && self.preparing_since.is_none()
                    && event.because.timer() == Some(Timer::Metadata) =>
            {
                let changes = self
                    .faults
                    .iter()
                    .flat_map(|(name, faults)| faults.iter().map(move |fault| (*name, fault)));
                if let Some(((_, Fault::Topic), since)) = &mut self.trigger {
                    *since = at;
                }
                // The rebalance would have taken up to two heartbeat intervals and a batch anyway.
                let least = run.simulation().clients().get(id)?.heartbeat_interval_ms();
                let ages = 2 * Millis::from(least) + Millis::from(settings.poll_ms)
                    ..=settings.metadata_max_age_ms.into();
                for (name, (_, time)) in changes.filter(|(_, (fault, time))| {
                    *fault == Fault::Topic && ages.contains(&(at - time.start))
                }) {
                    self.waits
                        .entry((Wait::Metadata, (name, Fault::Topic)))
                        .or_default()
                        .push(time.start..at);
                }
                None
            }
            Kind::ClientSubscribed => {
                let is_alone = self.last_change.is_none_or(|last| last + NOTICE_MS < at);
                self.trigger = is_alone.then_some(((id, Fault::Subscription), at));
                None
            }
            _ => None,
        }
    }

    fn follow_broker(&mut self, run: &Run, event: &'r Event) -> Option<()> {
        let (at, broker) = (event.at, event.broker.as_deref());
        let outage = self.coordinator.zip(Some(Fault::Outage));
        match &event.what {
            Kind::BrokerStopped if broker == self.coordinator => {
                self.add(Wait::Coordinator, outage, at..OPEN)
            }
            Kind::GroupCreated | Kind::GroupLoaded { .. } => {
                if run.flavor() == Flavor::Kaas && !self.members.is_empty() {
                    for (id, _) in std::mem::take(&mut self.members).into_values() {
                        self.release(id, at);
                    }
                    self.former = self.coordinator;
                }
                self.coordinator = broker;
                self.end(Wait::Coordinator, outage, at)
            }
            Kind::TopicChanged { topic, .. } => {
                self.faults.entry(topic).or_default().push((Fault::Topic, at..at));
                self.trigger.replace(((topic, Fault::Topic), at)).map(drop)
            }
            Kind::MemberAdded { member } | Kind::MemberReplaced { member, .. } => {
                let id = requester(event)?;
                self.settings(id, at)?;
                if let Kind::MemberReplaced { old, .. } = &event.what
                    && let Some((former, _)) = self.members.remove(&**old)
                    && former != id
                {
                    self.release(former, at);
                }
                self.members.insert(member, (id, at));
                // A consumer that was removed joins again without having started.
                let is_new = self.starts.get(id)?.iter().any(|(start, _)| *start == at);
                let is_alone =
                    self.last_change.replace(at).is_none_or(|last| last + NOTICE_MS < at);
                self.trigger = (is_new && is_alone).then_some(((id, Fault::Join), at));
                None
            }
            Kind::MemberRemoved { member } => self.follow_removal(run, member, event),
            Kind::Parked { request, .. } => {
                self.end(Wait::Poll, Some((sender(request)?, Fault::Batch)), at)
            }
            Kind::Answered {
                request,
                api: Some(ApiKey::JoinGroup | ApiKey::SyncGroup),
                error: ErrorCode::None,
                ..
            } => self.await_poll(sender(request)?, at),
            Kind::StateChanged { to: GroupState::PreparingRebalance, .. } => {
                self.preparing_since = Some(at);
                self.absent.clear();
                None
            }
            Kind::StateChanged { to: GroupState::CompletingRebalance, .. } => {
                let time = self.preparing_since.take()?..at;
                match self.former.take() {
                    Some(id) if Some(id) == broker => {
                        self.add(Wait::Rebuild, Some((id, Fault::Restart)), time)
                    }
                    Some(id) => self.add(Wait::Rebuild, Some((id, Fault::Move)), time),
                    None if event.because.timer()? == Timer::InitialDelay => {
                        self.add(Wait::InitialDelay, self.cause_of_no_consumer, time)
                    }
                    None if matches!(event.because.timer()?, Timer::Round | Timer::JoinPhase) => {
                        let idle =
                            self.members.values().filter(|(id, _)| !self.polling.contains(id));
                        let idle =
                            Vec::from_iter(idle.filter_map(|(id, _)| self.fault(id, at..at)));
                        self.absent.extend(idle);
                        self.await_absent(Wait::RebalanceTimeout, time)
                    }
                    None => None,
                }
            }
            _ => None,
        }
    }

    fn follow_removal(&mut self, run: &Run, member: &str, event: &Event) -> Option<()> {
        let (at, (id, joined)) = (event.at, self.members.remove(member)?);
        let settings = self.settings(id, joined)?;
        self.release(id, at);
        self.last_change = Some(at);
        self.trigger = self.fault(id, at..at).zip(Some(at));
        // After a crash or a close, the old member stays absent even if its consumer has restarted.
        let ended = self
            .fault(id, joined + 1..at)
            .filter(|(_, fault)| matches!(fault, Fault::Crash | Fault::Close));
        let fault = self.fault(id, at..at).or(ended);
        self.absent.extend(fault);
        if event.because.timer()? == Timer::RebalanceTimeout {
            let start = at.saturating_sub(settings.max_poll_interval_ms.into());
            return self.add(Wait::RebalanceTimeout, ended, start..at);
        }
        (event.because.timer()? == Timer::Session).then_some(())?;
        let is_classic = settings.group_protocol == GroupProtocol::Classic;
        let config = &run.playback().scenario().head.kafka.config;
        let ms = if is_classic {
            settings.session_timeout_ms
        } else {
            config.group_consumer_session_timeout_ms
        };
        let mut start = at.saturating_sub(ms.into());
        let source = self.fault(id, start.max(joined + 1)..at);
        self.first_expiry.get_or_insert(at);
        if source.is_none() && run.flavor() == Flavor::Kaas && !self.awaits_batch(at) {
            return self.await_absent(Wait::Expiry, start.max(self.preparing_since?)..at);
        }
        // The timeout delays nothing if no member is left to take over.
        let source = source.filter(|_| !self.members.is_empty())?;
        // A consumer that still reads its partitions delays only a rebalance.
        if matches!(source.1, Fault::Network | Fault::Overrun) {
            start = start.max(self.preparing_since?);
        }
        self.add(Wait::Session { is_classic, ms }, Some(source), start..at)
    }

    fn awaits_batch(&self, at: Millis) -> bool {
        self.waits.iter().any(|((wait, _), times)| {
            *wait == Wait::Poll && times.last().is_some_and(|time| time.end > at)
        })
    }

    /// Blames a wait on the member that is missing from the rebalance, if there is only one.
    fn await_absent(&mut self, wait: Wait, time: Range<Millis>) -> Option<()> {
        let only = self.absent.first().filter(|_| self.absent.len() == 1);
        self.add(wait, only.copied(), time)
    }

    /// The rebalance needs a step that the consumer takes only between its batches.
    fn await_poll(&mut self, id: &'r str, at: Millis) -> Option<()> {
        let source = self.polling.contains(id).then_some((id, Fault::Batch));
        let settings = self.settings(id, at)?;
        let is_idle = settings.polls_when_idle && self.held.get(id).is_none_or(|held| *held == 0);
        let ms = BATCHES_MAX * Millis::from(settings.poll_ms);
        self.end(Wait::Poll, source, at);
        self.add(Wait::Poll, source.filter(|_| !is_idle), at..at + ms)
    }

    /// The group no longer waits for this consumer.
    fn release(&mut self, id: &'r str, at: Millis) {
        self.end(Wait::Poll, Some((id, Fault::Batch)), at);
        for fault in [Fault::Crash, Fault::Close, Fault::Freeze, Fault::Stall] {
            self.end(Wait::Owner, Some((id, fault)), at);
        }
    }

    fn add(&mut self, wait: Wait, source: Option<Source<'r>>, time: Range<Millis>) -> Option<()> {
        self.waits.entry((wait, source?)).or_default().push(time);
        Some(())
    }

    fn end(&mut self, wait: Wait, source: Option<Source<'r>>, at: Millis) -> Option<()> {
        let time = self.waits.get_mut(&(wait, source?))?.last_mut()?;
        time.end = time.end.min(at);
        Some(())
    }
}

/// The simulated consumer that has sent a request.
pub(in crate::answer) fn sender(request: &str) -> Option<&str> {
    Some(request.rsplit_once('/')?.0)
}
