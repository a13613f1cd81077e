//! Recognizes the pair of requests that stands for the `touch` command in a file.

use super::reference::{is_reference, reference};
use super::value::{self, member, text_of};
use super::{Action, Flavor, Request, Scenario, pattern};
use crate::kaas::cluster::Cluster;
use crate::kaas::group::State;

impl Scenario {
    /// The group and the broker if the steps at `index` and after it are how files write a touch.
    ///
    /// A touch is the session command that makes a group resident and Empty without members. In
    /// a file it is a JoinGroup with a member id that starts with `touch-`, followed in the same
    /// ms by the LeaveGroup of that member at the same broker.
    #[must_use]
    pub fn touch_at(&self, index: usize) -> Option<Touch<'_>> {
        let (join, leave) = (
            self.steps.get(index)?,
            self.steps.get(index.checked_add(1)?)?,
        );
        let (Action::Request(joined), Action::Request(left)) = (&join.action, &leave.action) else {
            return None;
        };
        let is_touch = self.head.flavor == Flavor::Kaas
            && (joined.rpc.as_str(), left.rpc.as_str()) == ("JoinGroup", "LeaveGroup")
            && join.at == leave.at
            && joined.broker == left.broker
            // Whoever asks for an answer, or loses it, means the requests themselves.
            && [join, leave].into_iter().all(|step| {
                NO_TOUCH.iter().all(|field| member(&step.source, field).is_none())
            });
        let group = text_of(&joined.body, "groupId").filter(|group| !is_reference(group))?;
        let touch = text_of(&joined.body, "memberId").filter(|id| id.starts_with(TOUCH))?;
        (is_touch
            && text_of(&left.body, "groupId") == Some(group)
            && leaver(joined, left)? == touch)
            .then_some(Touch {
                broker: &joined.broker,
                group: pattern::literal(group),
            })
    }
}

/// What a pair of steps touches.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Touch<'s> {
    /// The broker that is asked.
    pub broker: &'s str,
    /// The group that becomes resident.
    pub group: &'s str,
}

impl Touch<'_> {
    /// Whether the group is as a touch leaves it, or not there: else its members notice the join.
    #[must_use]
    pub fn is_first(&self, cluster: &Cluster) -> bool {
        let group = cluster.group(self.group, Some(self.broker));
        group.is_none_or(|group| group.state() == State::Empty && group.generation() == 0)
    }
}

/// Who leaves: by its own id, or as the member of the request before.
fn leaver<'l>(joined: &'l Request, left: &'l Request) -> Option<&'l str> {
    let own = text_of(&joined.body, "memberId");
    let written = match member(&left.body, "members").and_then(value::list) {
        Some([only]) => text_of(only, "memberId"),
        Some(_) => None,
        None => text_of(&left.body, "memberId"),
    }?;
    match (reference(written), &joined.name) {
        (Some((name, ".memberId")), Some(request)) if name == request => own,
        (Some(_), _) => None,
        (None, _) => Some(written),
    }
}

/// Member ids of touches start with this.
pub const TOUCH: &str = "touch-";
const NO_TOUCH: &[&str] = &[
    "response",
    "pending",
    "lose",
    "requestDelayMs",
    "answerDelayMs",
];
