//! The values of settings that follow from the time between two polls or heartbeats.

use orrery_analysis::remedy::CauseRemedy;
use orrery_measure::answer::Command;
use orrery_model::base::duration::seconds;
use orrery_model::base::messages::{Key, Message};

use crate::incident::{Cause, ClientLibrary::ConnectWorker, Incident};
use crate::timer::Basis;
use crate::{DiagnosedCause, keys};

/// The reason, and the steps that replace the general remedy. Either value leaves half of the interval spare.
pub(super) fn of_slow_poll(found: &DiagnosedCause) -> Option<(Message, Vec<CauseRemedy>)> {
    let timer = found.timer?;
    let (gap, mut facts) = (timer.ms + timer.over_ms?, found.diagnosis.facts.clone());
    (facts.max_poll_interval_ms, facts.duration_ms) = (timer.ms.try_into().ok(), Some(gap));
    let interval = Incident::new(found.diagnosis.cause, &facts).suggestion()?;
    let client = facts.client?.client();
    if found.diagnosis.cause != Cause::PollTimeout || client.library == ConnectWorker {
        return None;
    }
    // A consumer with settings of its own may have a batch size too.
    let is_default = !facts.has_settings && timer.basis == Basis::Default;
    let default = client.batch_records.filter(|_| is_default);
    let records = timer.records.or(default).map(u64::from);
    // No batch size helps if one record takes the whole interval.
    let records = records.filter(|count| count * timer.ms > gap).unwrap_or(0);
    let say = |key: Key| {
        Message::new(key)
            .with("gap", seconds(gap))
            .with("limit", seconds(timer.ms))
            .with("basis", <&str>::from(timer.basis))
    };
    let raise = say(keys::STEP_LONGER_INTERVAL);
    let mut steps = vec![CauseRemedy::new(raise, Some(Command::Setting(interval)))];
    if records > 0 {
        let fitting = (records * timer.ms / 2 / gap).max(1);
        let fewer = fitting - fitting % 10_u64.pow(fitting.ilog10());
        let key = timer.records.map(|_| keys::STEP_FEWER_THAN_SET);
        let text = say(key.unwrap_or(keys::STEP_FEWER_RECORDS)).with("records", records);
        let text = text.with("seconds", seconds(gap * fewer / records));
        let setting = Command::Setting(format!("{}={fewer}", client.batch));
        let raise = steps.pop()?;
        steps.push(raise.instead());
        steps.insert(0, CauseRemedy::new(text.with("fewer", fewer), Some(setting)));
    }
    Some((say(keys::POLL_GAP), steps))
}

/// The step that replaces the general advice to raise the session timeout.
pub(super) fn of_pause(found: &DiagnosedCause) -> Option<CauseRemedy> {
    let gap = seconds(found.timer?.pause_ms?);
    let incident = Incident::new(found.diagnosis.cause, &found.diagnosis.facts);
    let setting = Command::Setting(incident.session_of(gap * 2_000)?);
    Some(
        CauseRemedy::new(Message::new(keys::STEP_LONGER_SESSION).with("gap", gap), Some(setting))
            .instead(),
    )
}
