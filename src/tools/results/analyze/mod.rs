//! What is wrong in one snapshot.

mod kaas;
mod kafka;

use std::num::NonZeroU32;

use orrery_analysis::guard::Contents;
use orrery_analysis::ignore::{Ignore, Ignored, accepting};
use orrery_analysis::judge::Gate;
use orrery_analysis::problem::{Finding, Problem};
use orrery_analysis::verdict::{Conditions, Judged, Verdict};
use orrery_measure::answer::Target;
use orrery_model::base::list::List;
use orrery_model::base::messages::Locale;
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
    pub verdict: Verdict,
    /// Present with the option `ignore`.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[cfg_attr(feature = "typescript", ts(optional))]
    pub ignored: Option<Vec<Ignored>>,
    /// Worst first: errors, warnings and notes, each in the order of their harm.
    #[cfg_attr(feature = "typescript", ts(as = "Vec<Finding>"))]
    pub findings: List<Finding>,
}

impl Report {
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
    Ok(match snapshot.contents() {
        Contents::Volume(volume) => Report::Kaas(kaas::report(snapshot, volume, options)?.into()),
        Contents::Tables(tables) => {
            Report::Kafka(kafka::report(tables, snapshot.extras(), options).into())
        }
    })
}

impl Assessment {
    fn new<I: IntoIterator<Item = Problem>>(
        (judged, verdict): (Judged, Verdict),
        problems: impl FnOnce() -> I,
        target: Target,
        details: Details,
        options: &AnalyzeOptions,
    ) -> Self {
        let mut found = judged.found.clone();
        found.answer = found.answer.at(target);
        if !options.redact {
            found.answer = accepting(found.answer, &judged.culprits(problems));
        }
        let (described, relevant) = (found.finding.as_ref().map(|one| one.kind), found.tables());
        Self {
            gate: judged.gate,
            verdict,
            ignored: ignored(&options.ignore),
            findings: List::concat(details.kinds.clone()).map(|problem| Finding::from(&problem)),
            answer: Answer::with_document(
                options.ignore.noted(found.answer),
                options.lang,
                move |answer, layout, names| {
                    details.document(answer, described, &relevant, layout, names)
                },
            ),
        }
    }
}

/// What the entries have exempted. `None` without an entry.
pub(crate) fn ignored(ignore: &Ignore) -> Option<Vec<Ignored>> {
    (!ignore.is_empty()).then(|| ignore.ignored())
}
