//! One reason and one remedy for all findings that a headline counts.

use orrery_measure::answer::{Step, then};
use orrery_model::base::cast::u32_of;
use orrery_model::base::collect::Collect;
use orrery_model::base::json::quoted;
use orrery_model::base::messages::{Key, Message};
use orrery_model::base::names::first_few;

use crate::keys;
use crate::registry::Id;
use crate::remedy::Remedy;
use crate::volume::Problem;

/// An answer reads this many findings of each kind.
pub(crate) const SAMPLE_MAX: usize = 50;
pub(crate) const NAMES_MAX: usize = 3;

pub(super) fn groups<'f>(findings: &[&'f Problem]) -> Vec<&'f str> {
    let ids = findings.iter().flat_map(|finding| finding.groups.iter().take(SAMPLE_MAX));
    Vec::from_iter(ids.map(String::as_str).into_set())
}

/// Returns the reasons and the steps for the findings. `is_named` is true if the conclusion already names the groups.
pub(super) fn explain(findings: &[&Problem], is_named: bool) -> (Vec<Message>, Vec<Step>) {
    let (mut reasons, steps) = match findings {
        [] => return Default::default(),
        [first, .., last]
            if matches!(
                first.kind.id,
                Id::ENTRY_NAMES_DEAD_BROKER | Id::ENTRY_NAMES_UNKNOWN_BROKER
            ) =>
        {
            let pins =
                if is_named { then(pin(first), pin(last)) } else { keys::VERDICT_PINS.into() };
            (
                vec![pins, keys::VERDICT_UNSERVED.into()],
                // One new assignment replaces every pin to an unavailable broker.
                first.steps(),
            )
        }
        [first, others @ ..] => {
            let mut steps = first.steps();
            if others.iter().any(|other| other.steps() != steps) {
                steps.push(Remedy::OtherFindings.step());
            }
            (vec![first.message.clone()], steps)
        }
    };
    let ids = groups(findings);
    // The message about a frozen broker lists its groups.
    let is_said = matches!(findings, [only] if only.is_about_activity() || only.group().is_some());
    if !is_named && !is_said {
        let items = Vec::from_iter(ids.into_iter().take(NAMES_MAX).map(quoted)).join(", ");
        reasons.extend(Message::new(keys::VERDICT_AFFECTED_GROUPS).naming("items", items));
    }
    (reasons, steps)
}

/// A message with the number of these groups and the first of them, unless there is none.
pub(crate) fn listing(key: Key, ids: &[impl AsRef<str>]) -> Option<Message> {
    let items = first_few(ids.iter().map(|id| quoted(id.as_ref())), NAMES_MAX);
    let counted = Message::new(key).with("count", u32_of(ids.len()));
    counted.naming("items", items)
}

fn pin(finding: &Problem) -> Message {
    let is_dead = finding.kind.id == Id::ENTRY_NAMES_DEAD_BROKER;
    Message::new(keys::VERDICT_PIN)
        .with("group", finding.group().unwrap_or_default())
        .with("broker", finding.broker().unwrap_or_default())
        .with("state", if is_dead { "dead" } else { "gone" })
}
