//! One reason and one remedy for all findings that a headline counts.

use std::collections::BTreeSet;

use orrery_model::base::cast::u32_of;
use orrery_model::base::json::quoted;
use orrery_model::base::messages::{Key, Message};
use orrery_model::base::names::first_few;

use crate::answer::{Command, Remedy, Step, repair_file, then};
use crate::keys;
use crate::volume::{Finding, catalog::Id};

/// An answer reads this many findings of each kind.
pub(crate) const SAMPLE_MAX: usize = 50;
pub(crate) const NAMES_MAX: usize = 3;

pub(super) fn groups<'f>(findings: &[&'f Finding]) -> Vec<&'f str> {
    let ids = findings
        .iter()
        .flat_map(|finding| finding.groups.iter().take(SAMPLE_MAX));
    Vec::from_iter(BTreeSet::from_iter(ids.map(String::as_str)))
}

/// Returns the reasons and the steps for the findings. `is_named` is true if the conclusion already names the groups.
pub(super) fn explain(findings: &[&Finding], is_named: bool) -> (Vec<Message>, Vec<Step>) {
    let (mut reasons, steps) = match findings {
        [] => return Default::default(),
        [first, .., last]
            if matches!(
                first.kind.id,
                Id::ENTRY_NAMES_DEAD_BROKER | Id::ENTRY_NAMES_UNKNOWN_BROKER
            ) =>
        {
            let pins = if is_named {
                then(pin(first), pin(last))
            } else {
                keys::VERDICT_PINS.into()
            };
            (
                vec![pins, keys::VERDICT_UNSERVED.into()],
                reassignment(first),
            )
        }
        [first, others @ ..] => {
            let mut steps = first.steps();
            if others.iter().any(|other| other.steps() != steps) {
                steps.push(Step::new(keys::STEP_OTHER_FINDINGS));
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

fn pin(finding: &Finding) -> Message {
    let is_dead = finding.kind.id == Id::ENTRY_NAMES_DEAD_BROKER;
    Message::new(keys::VERDICT_PIN)
        .with("group", finding.group().unwrap_or_default())
        .with("broker", finding.broker().unwrap_or_default())
        .with("state", if is_dead { "dead" } else { "gone" })
}

/// Any new assignment replaces every pin to an unavailable broker, and a broker's start causes one.
fn reassignment(first: &Finding) -> Vec<Step> {
    let (before_move, before_start): (Vec<_>, Vec<_>) =
        (first.preconditions().iter()).partition(|repair| repair.is_of_reassignment());
    let mut steps = vec![Remedy::SaveOffsets.step()];
    steps.extend(before_move.into_iter().map(repair_file));
    steps.push(Step::new(keys::STEP_RECOMPUTE).running(Command::Recompute));
    if let (Id::ENTRY_NAMES_DEAD_BROKER, Some(broker)) = (first.kind.id, first.broker()) {
        let repairs = before_start.iter().map(|repair| repair.message());
        let start = Message::new(keys::STEP_OR_START)
            .with("broker", broker)
            .with("count", u32_of(repairs.len()));
        let pod = Command::DescribePod((!first.is_redacted).then(|| broker.to_owned()));
        steps.push(Step::alternative(repairs.fold(start, then)).running(pod));
    }
    steps.push(Remedy::CheckResult.step());
    steps
}
