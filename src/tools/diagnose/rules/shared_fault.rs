//! Reports `processing-stalled` for records that fail for a reason that valid records share: a refused login, a schema
//! that cannot be fetched, or a setting.

use orrery_input::log::{ClientLibrary, Fault, Signal};

use super::failures::{explain, retries};
use crate::Confidence::{High, Low, Medium};
use crate::finding::Finding;
use crate::group::{Cluster, Group};
use crate::incident::Case;

pub(super) fn apply(group: &mut Group<'_>, cluster: &Cluster<'_>) {
    let mut failures = group.open(&[Signal::Undeserializable, Signal::RecordFailed]);
    if failures.is_empty() && group.findings.is_empty() {
        // By default Connect logs no failed record, but only the end of its task.
        failures = group.open(&[Signal::GaveUp]);
        failures.retain(|line| line.client == Some(ClientLibrary::ConnectTask));
    }
    let summary = explain(&mut failures, group);
    let mut unreadable = failures.iter().filter(|line| line.signal() == Signal::Undeserializable);
    let (case, confidence) = match failures.iter().filter_map(|line| line.fault).min() {
        Some(Fault::Login) => (&Case::REFUSED_LOGIN, High),
        Some(Fault::Outage) if unreadable.clone().next().is_some() => {
            (&Case::SCHEMA_UNAVAILABLE, Medium)
        }
        Some(Fault::Schema) => (&Case::SCHEMA_UNAVAILABLE, Medium),
        Some(Fault::Setup) => (&Case::WRONG_SETUP, Medium),
        None if unreadable.any(|line| cluster.has_outage_at(line)) => {
            (&Case::SCHEMA_UNAVAILABLE, Low)
        }
        // `poison_record` and `failing_sink` know whether an outage lasts.
        Some(Fault::Outage) | None => return,
    };
    group.report(Finding {
        summary: summary.unwrap_or_else(|| case.summary.into()),
        consequences: retries(&failures, group),
        ..Finding::of_case(case, confidence, failures)
    });
}
