//! What is wrong in one snapshot.

mod kaas;
mod kafka;

use orrery_analysis::registry::Severity;
use orrery_analysis::tables::Analysis;
use orrery_analysis::volume::report::{LazyReport, Options};
use orrery_input::copy::Extras;
use orrery_input::tables::Tables;
use orrery_input::volume::Volume;
use orrery_model::localize_fields;
use std::num::NonZeroU32;
use std::rc::Rc;

use orrery_analysis::assessment::{Conditions, Judged, Status, Verdict};
use orrery_analysis::guard::Contents;
use orrery_analysis::ignore::{Ignore, Ignored};
use orrery_analysis::judge::Gate;
use orrery_analysis::problem::Finding;
use orrery_model::base::list::List;
use orrery_model::base::messages::{Locale, Message};
use orrery_model::base::time::WallTime;
use serde::Serialize;

pub use self::kaas::KaasReport;
pub use self::kafka::{KafkaBrokerReport, KafkaGroupReport, KafkaReport, KafkaTotals};
use crate::layout::report::Details;
use crate::{Answer, Error, Snapshot};

/// The options of [`analyze`]. The defaults are those of the command.
#[derive(Clone, Debug, Default)]
pub struct AnalyzeOptions {
    /// What fails the gate.
    pub fail_on: Conditions,
    /// What the result leaves out.
    pub ignore: Ignore,
    /// Replaces all names with pseudonyms.
    pub redact: bool,
    /// When a volume was copied, if the snapshot does not say.
    pub now: Option<WallTime>,
    /// The number of transaction slots of kaas. By default it is inferred.
    pub transaction_slots: Option<NonZeroU32>,
    /// The language of the answer.
    pub lang: Locale,
}

/// The report on a cluster of either system.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
#[serde(untagged)]
pub enum Report {
    Kaas(Box<KaasReport>),
    Kafka(Box<KafkaReport>),
}

/// What the reports on both systems have.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
#[serde(rename_all = "camelCase")]
pub struct Assessment {
    pub answer: Answer,
    /// Whether to go on, under the given conditions.
    pub gate: Gate,
    pub verdict: SnapshotVerdict,
    /// Present with the option `ignore`.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[cfg_attr(feature = "typescript", ts(optional))]
    pub ignored: Option<Vec<Ignored>>,
    /// Worst first: errors, warnings and notes, each in the order of their harm.
    #[cfg_attr(feature = "typescript", ts(as = "Vec<Finding>"))]
    pub findings: List<Finding>,
}

/// The overall state of a snapshot.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
#[serde(rename_all = "camelCase")]
pub struct SnapshotVerdict {
    /// The result of `requireHealthy`, with its cause.
    pub status: Status,
    /// The conclusion of the answer.
    #[serde(serialize_with = "Message::as_text")]
    pub headline: Message,
    /// What this snapshot does not allow to be judged.
    #[serde(serialize_with = "Message::as_texts")]
    pub unchecked: Vec<Message>,
    /// The worst severity that the checks in `unchecked` can report. Null if all checks ran.
    pub unchecked_severity: Option<Severity>,
}

localize_fields!(SnapshotVerdict: headline, unchecked);

impl Report {
    /// The last step of [`analyze`], for a front end that has made the analysis in steps of its own.
    ///
    /// # Errors
    /// A condition is about lag.
    #[doc(hidden)]
    pub fn of_volume(
        volume: &Rc<Volume>,
        extras: &Extras,
        analyzed: LazyReport,
        options: &AnalyzeOptions,
    ) -> Result<Self, Error> {
        Ok(Self::Kaas(kaas::report(volume, extras, analyzed, options)?.into()))
    }

    /// The same for tables.
    #[doc(hidden)]
    #[must_use]
    pub fn of_tables(
        tables: &Rc<Tables>,
        extras: &Extras,
        analysis: Analysis<'_>,
        options: &AnalyzeOptions,
    ) -> Self {
        Self::Kafka(kafka::report(tables, extras, analysis, options).into())
    }

    /// The same with its answer in another language.
    #[must_use]
    pub fn in_locale(mut self, locale: Locale) -> Self {
        let own = match &mut self {
            Self::Kaas(report) => &mut report.assessment,
            Self::Kafka(report) => &mut report.assessment,
        };
        own.answer = own.answer.in_locale(locale);
        self
    }

    /// The answer, the gate and the findings.
    #[must_use]
    pub fn assessment(&self) -> &Assessment {
        match self {
            Self::Kaas(report) => &report.assessment,
            Self::Kafka(report) => &report.assessment,
        }
    }
}

/// Says what is wrong in a snapshot, and what to do first.
///
/// # Errors
/// A condition is about lag, which a volume does not show, or `ignore` is combined with `redact`.
pub fn analyze(snapshot: &Snapshot, mut options: AnalyzeOptions) -> Result<Report, Error> {
    options.ignore = options.ignore.unless_redacted(options.redact).map_err(Error::of("ignore"))?;
    match snapshot.contents() {
        Contents::Volume(volume) => {
            let facts = snapshot.completed(Options {
                now: options.now,
                transaction_slots: options.transaction_slots,
            });
            let analyzed =
                LazyReport::of_copy(volume, snapshot.extras(), facts, &mut options.ignore);
            Report::of_volume(volume, snapshot.extras(), analyzed, &options)
        }
        Contents::Tables(tables) => {
            let redacted =
                options.redact.then(|| Tables::redacted_copies([(&**tables, snapshot.extras())]));
            let redacted = redacted.map(|[(tables, extras)]| (Rc::new(tables), extras));
            let (tables, extras) = redacted
                .as_ref()
                .map_or((tables, snapshot.extras()), |(tables, extras)| (tables, extras));
            let analysis = Analysis::of_copy(tables, extras, &mut options.ignore);
            Ok(Report::of_tables(tables, extras, analysis, &options))
        }
    }
}

impl Assessment {
    fn new(
        (judged, verdict): (Judged, Verdict),
        extras: &Extras,
        details: Details,
        options: &AnalyzeOptions,
    ) -> Self {
        let target = Extras::target_of(&[extras], Vec::new(), options.ignore.texts())
            .unless_redacted(options.redact);
        let answer = options.ignore.noted(judged.situation.compose().at(target));
        Self {
            gate: judged.gate,
            verdict: SnapshotVerdict {
                status: verdict.status,
                headline: answer.conclusion.clone(),
                unchecked: verdict.unchecked,
                unchecked_severity: verdict.unchecked_severity,
            },
            ignored: ignored(&options.ignore),
            findings: List::concat(details.kinds.clone()).map(|problem| Finding::from(&problem)),
            answer: Answer::with_document(answer, options.lang, move |answer, layout, names| {
                details.document(answer, layout, names)
            }),
        }
    }
}

/// What the entries have exempted. `None` without an entry.
pub(crate) fn ignored(ignore: &Ignore) -> Option<Vec<Ignored>> {
    (!ignore.is_empty()).then(|| ignore.ignored())
}
