//! Judges the differences that a restart does not explain.

use std::collections::BTreeSet;

use orrery_input::copy::Extras;
use orrery_input::tables::Tables;
use orrery_model::base::collect::Collect;
use orrery_model::protocol::api::offsets_topic::OFFSETS_TOPIC;

use crate::detectors::changes::TOPICS_NAMED_MAX;
use crate::evidence::LAG_MIN;
use crate::evidence::changes::differences::{Cause, Difference};
use crate::evidence::changes::progress::MARKER_LAG;
use crate::ignore::{Field, Ignore};
use crate::problem::{Detail, Problem, Standing};
use crate::{keys, registry};

/// One problem for each cause. A dangerous setting fails the gate if it `does_harm`.
pub fn problems(
    differences: Vec<Difference>,
    does_harm: impl Fn(&Cause) -> bool,
    ignore: &mut Ignore,
) -> Vec<Problem> {
    let mut problems = Vec::new();
    for cause in Cause::all(differences) {
        let status = match cause.first.kind() == registry::DANGEROUS_SETTING && does_harm(&cause) {
            true => Standing::Worse,
            false => Standing::Changed,
        };
        let open = cause.differences().filter(|one| !ignore.exempt(&one.subject()));
        let open = Cause::all(open.cloned().collect());
        problems.extend(open.map(|cause| problem(&cause, status)));
    }
    problems
}

fn problem(cause: &Cause, standing: Standing) -> Problem {
    let (kind, all) = (cause.first.kind(), Vec::from_iter(cause.differences().cloned()));
    let mut problem =
        Problem::of(kind, standing, cause.message()).repaired_by(kind.step_templates());
    problem.headline = Some(keys::WORSE_SETTING.into());
    // One entry accepts a broker's setting in all topics.
    if all.len() <= TOPICS_NAMED_MAX {
        problem = problem.about(all.iter().map(Difference::subject));
    }
    problem.detailed(if cause.first.is_setting() { Detail::Settings(all) } else { Detail::None })
}

/// Whether the setting makes Kafka delete records sooner in a topic in which a group has a backlog.
pub fn threatens_backlog(cause: &Cause, tables: [&Tables; 2]) -> bool {
    let deletes = |one: &&Difference| {
        matches!(
            one.former_setting(),
            Some(("retention.ms" | "retention.bytes" | "cleanup.policy", _))
        )
    };
    let subjects = Vec::from_iter(cause.differences().filter(deletes).map(Difference::subject));
    let topics = subjects.iter().filter_map(|one| one.get(Field::Topic)).into_set();
    let mut groups = tables.into_iter().flat_map(|tables| tables.groups.values());
    groups.any(|group| {
        // A running group reads a few records long before they expire.
        let least = if group.is_stopped() { MARKER_LAG + 1 } else { LAG_MIN };
        let mut behind = group.offsets.iter().filter(|row| row.lag >= Some(least));
        behind.any(|row| row.partition.as_ref().is_some_and(|(topic, _)| topics.contains(&**topic)))
    })
}

/// Whether the setting has changed in one of these topics.
pub fn is_of_any(cause: &Cause, topics: &BTreeSet<&str>) -> bool {
    cause
        .differences()
        .any(|one| one.subject().get(Field::Topic).is_some_and(|name| topics.contains(name)))
}

/// Whether the next step would spread the setting. This is a guess, for snapshots that lack the brokers' own settings.
///
/// Kafka describes a topic with the defaults of the broker that answers. So a default has changed if most topics show that, or if
/// `__consumer_offsets` shows it with another topic, because an application's team does not configure that one.
pub fn is_of_broker(cause: &Cause, [old, new]: [&Extras; 2]) -> bool {
    let topics = old.topics.keys().filter(|name| new.topics.contains_key(*name));
    let changed = cause.differences().count();
    let is_of_offsets = |one: &Difference| one.subject().get(Field::Topic) == Some(OFFSETS_TOPIC);
    changed > 1 && (2 * changed > topics.count() + 1 || cause.differences().any(is_of_offsets))
}
