//! The periodic tasks of clock `auto`: status reports, liveness checks, file polls and the
//! transaction reaper.

use std::sync::Arc;

use super::Cluster;
use crate::base::error::ModelError;
use crate::base::limits::{INSTANTS_MAX, within};
use crate::base::time::Millis;
use crate::kaas::command::{Clock, Config};
use crate::protocol::Timer;
use crate::protocol::event::Cause;

impl Cluster {
    /// Returns whether periodic tasks run as time advances.
    #[must_use]
    pub const fn clock(&self) -> Clock {
        self.clock
    }

    pub(super) fn set_clock(&mut self, clock: Clock) {
        // Under the manual clock the controller knew every broker's current status.
        if std::mem::replace(&mut self.clock, clock) == Clock::Manual {
            self.send_reports(&self.live());
        }
    }

    /// Runs everything due up to and including `t`. Within an instant, timers precede periodic
    /// tasks.
    pub(super) fn run_until(&mut self, t: Millis) -> Result<(), ModelError> {
        let shortest = self.intervals().min();
        let instants = shortest.map_or(0, |interval| (t - self.now) / interval);
        let most = |instants| within("timer deadlines", instants, INSTANTS_MAX);
        most(instants)?;
        let mut fired = 0;
        loop {
            if self.step_timer(t) {
                fired += 1;
                most(fired)?;
            } else if !self.step_periodic_tasks(t) {
                return Ok(());
            }
        }
    }

    /// Fires the next timer if it is due by `t` and no periodic task precedes it. Returns whether
    /// one fired.
    pub(crate) fn step_timer(&mut self, t: Millis) -> bool {
        self.groups.take();
        let phase = self.next_periodic_time().filter(|due| *due <= t);
        let Some((due, timer)) = self.out.timers.pop(phase.unwrap_or(t)) else {
            return false;
        };
        self.now = due;
        self.fire(&timer);
        true
    }

    /// Runs the next instant's periodic tasks if they are due by `t`. Returns whether any ran.
    pub(crate) fn step_periodic_tasks(&mut self, t: Millis) -> bool {
        self.groups.take();
        let Some(due) = self.next_periodic_time().filter(|due| *due <= t) else {
            return false;
        };
        self.now = due;
        self.run_periodic_tasks();
        self.last_periodic_time = Some(due);
        true
    }

    pub(crate) fn next_periodic_time(&self) -> Option<Millis> {
        let after_last = self.last_periodic_time.map_or(0, |time| time + 1);
        // A restart can shorten an interval. Its multiples before the restart are not due.
        let earliest = after_last.max(self.now);
        self.intervals().filter_map(|interval| earliest.checked_next_multiple_of(interval)).min()
    }

    /// Returns the intervals in ms of the enabled tasks. Clock `manual` enables none.
    fn intervals(&self) -> impl Iterator<Item = Millis> {
        let is_auto = self.clock == Clock::Auto;
        let configs = self.config_overrides.values().chain([&self.config]);
        let intervals = configs.flat_map(|config| {
            [config.status_ms, config.alive_check_ms, config.file_poll_ms, config.reaper_ms]
        });
        intervals.filter(move |interval| is_auto && *interval > 0)
    }

    /// Runs the tasks due now, each in broker order: status reports, liveness check, file polls,
    /// reaper.
    fn run_periodic_tasks(&mut self) {
        self.send_reports(&self.due(|config| config.status_ms));
        let controller = self.lease.holder.as_deref().unwrap_or_default();
        if is_due(self.config_of(controller).alive_check_ms, self.now) {
            let alive = self.controller_view().alive();
            let seen = self.controller.as_ref().map(|controller| &controller.alive);
            if seen.is_some_and(|seen| *seen != alive) {
                // This fails only if the controller is down, in which case there is no check to
                // run.
                let _ = self.recompute(&Cause::AliveSetChanged);
            }
        }
        self.read_all(&self.due(|config| config.file_poll_ms));
        self.reap(&self.due(|config| config.reaper_ms));
    }

    /// Returns the running brokers on which a task with this interval is due now.
    fn due(&self, interval: impl Fn(&Config) -> Millis) -> Vec<Arc<str>> {
        let mut live = self.live();
        live.retain(|id| is_due(interval(&self.config_of(id)), self.now));
        live
    }

    pub(super) fn reap(&mut self, brokers: &[Arc<str>]) {
        for id in brokers {
            let because = Cause::Timer { timer: Timer::Reaper };
            self.with_broker(id, because, |broker, context| broker.reap(context));
        }
    }

    fn send_reports(&mut self, brokers: &[Arc<str>]) {
        for id in brokers {
            if let Some(broker) =
                self.brokers.get_mut(id).filter(|broker| broker.reaches_controller())
            {
                broker.send_report();
            }
        }
    }
}

fn is_due(interval: Millis, now: Millis) -> bool {
    interval > 0 && now.is_multiple_of(interval)
}
