//! The first commit and the first join at a new kaas coordinator. Their order decides whether the offsets survive.

use orrery_model::base::cast::u64_of;
use orrery_model::base::messages::Message;
use orrery_model::kaas::rules::LOAD_OFFSETS;
use orrery_model::protocol::event::EventKind;
use orrery_scenario::Flavor;
use orrery_session::Run;

use crate::draw::{Area, Colour, LABEL_GAP, Line};
use crate::group::{Pen, around};
use crate::{Figure, Subject, keys};

pub(super) const ROW_HEIGHT: i32 = 30;

#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Request {
    Commit,
    /// A commit for which the broker first reads the file, as some proposed rules make it do.
    LoadingCommit,
    Join,
}

/// The first request of each kind that the coordinator has handled since it took the group over from another broker.
pub(super) fn first_requests(run: &Run, group: &str, coordinator: Option<&str>) -> Vec<Request> {
    if run.flavor() != Flavor::Kaas {
        return Vec::new();
    }
    let (mut since_takeover, mut loaded_by) = (None, None);
    for event in run.events().iter().filter(|event| event.group.as_deref() == Some(group)) {
        let request = match event.what {
            EventKind::OffsetsStored { .. } if event.rule.as_str() == LOAD_OFFSETS.id => {
                loaded_by = Some(&event.because);
                continue;
            }
            EventKind::FileWritten { .. } if loaded_by == Some(&event.because) => {
                Request::LoadingCommit
            }
            EventKind::FileWritten { .. } => Request::Commit,
            EventKind::MemberAdded { .. } => Request::Join,
            _ => continue,
        };
        let is_same_kind =
            |other: &Request| (*other == Request::Join) == (request == Request::Join);
        if event.broker.as_deref() != coordinator {
            since_takeover = Some(Vec::new());
        } else if let Some(requests) =
            since_takeover.as_mut().filter(|requests| !requests.iter().any(is_same_kind))
        {
            requests.push(request);
        }
    }
    since_takeover.unwrap_or_default()
}

/// Draws a request from the consumer's column to the coordinator's, and what it does with the file.
pub(super) fn draw(
    pen: Pen,
    (index, request): (usize, Request),
    [consumer, memory, file]: [Area; 3],
) -> Figure {
    let (name, effect, colour) = match (request, index) {
        (Request::Commit, 0) => ("OffsetCommit", keys::OFFSETS_FIGURE_OVERWRITES, Colour::ERROR),
        (Request::Commit, _) => ("OffsetCommit", keys::OFFSETS_FIGURE_WRITES, Colour::ACCENT),
        (Request::LoadingCommit, _) => {
            ("OffsetCommit", keys::OFFSETS_FIGURE_REREADS, Colour::ACCENT)
        }
        (Request::Join, _) => ("JoinGroup", keys::OFFSETS_FIGURE_LOADS, Colour::ACCENT),
    };
    let sent = Message::new(keys::OFFSETS_FIGURE_REQUEST)
        .with("number", u64_of(index + 1))
        .with("request", name);
    let mut figure =
        Figure::new(Subject::Picture, Area { width: file.right() - consumer.x, ..consumer });
    figure.description = format!("{} {}", pen.frame.say(sent.clone()), pen.frame.say(effect));
    let (middle, y) = (memory.centre_x(), consumer.bottom() - pen.px(LABEL_GAP));
    let storage = match request {
        Request::Commit | Request::LoadingCommit => (middle + LABEL_GAP, file.centre_x()),
        Request::Join => (file.centre_x(), middle + LABEL_GAP),
    };
    for (label, (from, to)) in
        [(sent, (consumer.centre_x(), middle - LABEL_GAP)), (effect.into(), storage)]
    {
        figure.shapes.extend(Line::straight((from, y), (to, y)).style(colour, 2).arrow("request"));
        let text = pen.say(label).bold().colour(colour).centred();
        // A label that is longer than its arrow grows away from the other.
        let half = text.width().midpoint(LABEL_GAP);
        let x = if from.min(to) < middle {
            from.midpoint(to).min(middle - half)
        } else {
            from.midpoint(to).max(middle + half)
        };
        figure.add(around(text, x, consumer.y.midpoint(y)));
    }
    figure
}
