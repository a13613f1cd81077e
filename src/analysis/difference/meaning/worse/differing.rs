//! Judges the differences that a restart does not explain.

use super::problem::{Fault, Problem, Status};
use crate::difference::changes::differences::{Cause, Difference, Rank};
use crate::difference::meaning::TableFacts;
use crate::ignore::Ignore;

/// One problem for each cause. A dangerous setting fails the gate if `is_of_broker`, because the next step would spread it.
pub fn problems(
    differences: Vec<Difference>,
    is_of_broker: impl Fn(&Cause) -> bool,
    ignore: &mut Ignore,
) -> Vec<Problem> {
    let mut problems = Vec::new();
    for cause in Cause::all(differences) {
        let status = match cause.first.rank() == Rank::Danger && is_of_broker(&cause) {
            true => Status::Worse,
            false => Status::Changed,
        };
        let open = cause
            .differences()
            .filter(|one| !ignore.exempt(&one.subject()));
        let open = Cause::all(open.cloned().collect());
        problems.extend(open.map(|cause| Problem::new(status, Fault::Differs(cause))));
    }
    problems
}

/// Whether several topics have changed, and none has kept the former value. Kafka describes a topic with the defaults of the broker that answers.
pub fn is_of_broker(cause: &Cause, facts: TableFacts<'_>) -> bool {
    let ([before, _], [old, new]) = (facts.whole, facts.extras);
    let topics = old
        .topics
        .iter()
        .filter(|(name, _)| new.topics.contains_key(*name));
    let topics = topics.map(|(_, topic)| topic).chain(&before.offsets_topic);
    let changed = cause.differences().count();
    changed > 1
        && cause.first.former_setting().is_some_and(|(field, value)| {
            let former =
                Vec::from_iter(topics.filter_map(|topic| Some(topic.settings()?.remove(field))));
            // Every topic shows a default of the broker, unless that is Kafka's own.
            (value.is_none() || former.iter().all(Option::is_some))
                && former.iter().filter(|own| own.as_deref() == value).count() == changed
        })
}
