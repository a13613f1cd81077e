//! Recognizes the pair of requests that stands for the `touch` command in a file.

use orrery_model::base::json::Json;
use orrery_model::kaas::cluster::Cluster;
use orrery_model::kaas::group::State;

use super::reference::{is_reference, reference};
use super::value::{self, member, text_of};
use super::{Action, Flavor, Request, Scenario, pattern};

impl Scenario {
    /// Returns the touch that the steps at `index` and `index + 1` stand for.
    ///
    /// A touch leaves a group in memory and Empty. A file writes it as a JoinGroup whose member id
    /// starts with `touch-`, then that member's LeaveGroup at the same broker and time.
    #[must_use]
    pub fn touch_at(&self, index: usize) -> Option<Touch<'_>> {
        let (join, leave) = (self.steps.get(index)?, self.steps.get(index.checked_add(1)?)?);
        let (Action::Request(joined), Action::Request(left)) = (&join.action, &leave.action) else {
            return None;
        };
        let is_touch = self.head.flavor == Flavor::Kaas
            && (joined.rpc.as_str(), left.rpc.as_str()) == ("JoinGroup", "LeaveGroup")
            && join.at == leave.at
            && joined.broker == left.broker
            // With an expectation or a fault, they are ordinary requests.
            && [join, leave].into_iter().all(|step| {
                EXPLICIT_REQUEST_FIELDS.iter().all(|field| member(&step.source, field).is_none())
            });
        let group = text_of(&joined.body, "groupId").filter(|group| !is_reference(group))?;
        let touch = text_of(&joined.body, "memberId").filter(|id| id.starts_with(TOUCH))?;
        (is_touch
            && text_of(&left.body, "groupId") == Some(group)
            && leaving_member(joined, left)? == touch)
            .then_some(Touch { broker: &joined.broker, group: pattern::literal(group) })
    }
}

/// Whether a step as written is one of the two requests of a touch.
pub fn is_touch_step(step: &Json) -> bool {
    let sender = match text_of(step, "request") {
        Some("JoinGroup") => step.get("body"),
        Some("LeaveGroup") => step.get("body").and_then(|body| body.get("members")?.element(0)),
        _ => None,
    };
    let id = sender.and_then(|sender| text_of(sender, "memberId"));
    id.is_some_and(|id| id.starts_with(TOUCH))
}

/// The group of a step that is the first request of a touch.
pub fn touched_group(step: &Json) -> Option<&str> {
    let is_join = is_touch_step(step) && text_of(step, "request") == Some("JoinGroup");
    text_of(step.get("body")?, "groupId").filter(|_| is_join).map(pattern::literal)
}

/// The target of a touch.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Touch<'s> {
    /// The broker that receives the requests.
    pub broker: &'s str,
    /// The group that becomes resident.
    pub group: &'s str,
}

impl Touch<'_> {
    /// Whether the group is absent or has never had members. Otherwise the join would affect it.
    #[must_use]
    pub fn is_first(&self, cluster: &Cluster) -> bool {
        let group = cluster.group(self.group, Some(self.broker));
        group.is_none_or(|group| group.state() == State::Empty && group.generation() == 0)
    }
}

/// The id of the leaving member, given literally or as a reference to the JoinGroup.
fn leaving_member<'l>(joined: &'l Request, left: &'l Request) -> Option<&'l str> {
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
const EXPLICIT_REQUEST_FIELDS: &[&str] =
    &["response", "pending", "lose", "requestDelayMs", "answerDelayMs"];
