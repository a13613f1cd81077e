//! Judges the differences that a restart does not explain.

use orrery_input::copy::Extras;
use orrery_model::protocol::api::offsets_topic::OFFSETS_TOPIC;

use super::problem::{Fault, Problem, Status};
use crate::difference::changes::differences::{Cause, Difference, Rank};
use crate::ignore::{Field, Ignore};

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

/// Kafka describes a topic with the defaults of the broker that answers. So a default has changed if most topics show that, or if
/// `__consumer_offsets` shows it with another topic, because an application's team does not configure that one.
pub fn is_of_broker(cause: &Cause, [old, new]: [&Extras; 2]) -> bool {
    let topics = old
        .topics
        .keys()
        .filter(|name| new.topics.contains_key(*name));
    let changed = cause.differences().count();
    let is_of_offsets = |one: &Difference| one.subject().get(Field::Topic) == Some(OFFSETS_TOPIC);
    changed > 1 && (2 * changed > topics.count() + 1 || cause.differences().any(is_of_offsets))
}
