//! The report on a kaas volume.

use orrery_input::copy::Extras;
use std::rc::Rc;

use orrery_analysis::redact::Redaction;

use orrery_analysis::volume::report::{
    BrokerReport, GroupReport, LazyReport, Totals, TransactionReport,
};
use orrery_input::volume::Volume;
use orrery_model::base::json;
use orrery_model::base::list::List;
use orrery_model::protocol::version::Version;
use orrery_scenario::Flavor;
use serde::Serialize;

use super::{AnalyzeOptions, Assessment};
use crate::layout::report::{Details, Table};
use crate::{Error, keys, layout};

/// The report on a kaas volume.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
#[serde(rename_all = "camelCase")]
pub struct KaasReport {
    #[cfg_attr(feature = "typescript", ts(type = "\"kaas\""))]
    system: Flavor,
    #[serde(flatten)]
    pub assessment: Assessment,
    /// The release that it is judged as. Null if that is not known, so that the problems of both count.
    pub kaas_version: Option<Version>,
    /// When the snapshot was taken, or else the time of its last write, in RFC 3339.
    pub snapshot_time: Option<String>,
    /// The given or inferred number of transaction slots.
    pub transaction_slots: Option<u32>,
    /// Whether brokers accept assignment.json. If not, no group has a known coordinator.
    pub assignment_accepted: bool,
    /// It is a decimal string beyond 2^53, as is `controllerEpoch`.
    #[serde(serialize_with = "json::safe_or_null")]
    #[cfg_attr(feature = "typescript", ts(type = "number | string | null"))]
    pub assignment_version: Option<i64>,
    #[serde(serialize_with = "json::safe_or_null")]
    #[cfg_attr(feature = "typescript", ts(type = "number | string | null"))]
    pub controller_epoch: Option<i64>,
    /// The broker that wrote the assignment.
    pub controller: Option<String>,
    /// When it did, in RFC 3339.
    pub generated_at: Option<String>,
    /// In the order of their slots.
    pub brokers: Vec<BrokerReport>,
    /// Every group that has a pin or a file, sorted by the bytes of its id.
    #[cfg_attr(feature = "typescript", ts(as = "Vec<GroupReport>"))]
    pub groups: List<GroupReport>,
    /// Every transaction in a slot that kaas reads, sorted by the bytes of its id.
    pub transactions: Vec<TransactionReport>,
    pub totals: Totals,
}

pub(super) fn report(
    volume: &Rc<Volume>,
    extras: &Extras,
    mut analyzed: LazyReport,
    options: &AnalyzeOptions,
) -> Result<KaasReport, Error> {
    let mut redaction = options.redact.then(|| Redaction::of(&[&**volume]));
    if let Some(redaction) = &mut redaction {
        redaction.lazy_report(&mut analyzed);
    }

    let judged = options
        .fail_on
        .judge_volume(volume, &analyzed, redaction.as_ref())
        .map_err(Error::of("failOn"))?;
    let (report, kinds) = (analyzed.report.clone(), analyzed.findings_by_kind(usize::MAX));
    let source = Rc::new((volume.clone(), analyzed, redaction));
    let kinds = kinds.into_iter().map(|kind| {
        let source = source.clone();
        List::new(kind.indexes.len(), move |range| {
            let (volume, analyzed, redaction) = &*source;
            let indexes = kind.indexes.get(range).unwrap_or_default().iter();
            let mut findings =
                Vec::from_iter(indexes.flat_map(|at| analyzed.findings(volume, *at..at + 1)));
            if let Some(redaction) = redaction {
                findings.iter_mut().for_each(|finding| redaction.finding(finding));
            }
            findings
        })
    });
    let own = source.clone();
    let groups = List::new(source.1.len(), move |range| {
        let (volume, analyzed, redaction) = &*own;
        let mut groups = Vec::from_iter(analyzed.groups(volume, range));
        if let Some(redaction) = redaction {
            groups.iter_mut().for_each(|group| redaction.group(group));
        }
        groups
    });
    let details = Details {
        overview: Table::Brokers,
        kinds: kinds.collect(),
        counts: [report.totals.errors, report.totals.warnings],
        pseudonyms: options.redact.then_some(keys::ANALYZE_REDACTED),
        tables: layout::kaas::tables(report.clone(), groups.clone()),
    };

    Ok(KaasReport {
        system: Flavor::Kaas,
        assessment: Assessment::new((judged, report.verdict), extras, details, options),
        kaas_version: volume.version.known(),
        snapshot_time: report.snapshot_time,
        transaction_slots: report.transaction_slots,
        assignment_accepted: report.assignment_accepted,
        assignment_version: report.assignment_version,
        controller_epoch: report.controller_epoch,
        controller: report.controller,
        generated_at: report.generated_at,
        brokers: report.brokers,
        groups,
        transactions: report.transactions,
        totals: report.totals,
    })
}
