//! What an answer says about the release of kaas that it assumes.

use orrery_input::volume::{RunningVersion, VersionSource};
use orrery_model::base::messages::Message;
use orrery_model::protocol::version::Tag;

use crate::keys;
use crate::registry::Kind;

/// The doubt about the release, if there is one that matters for problems of these kinds.
#[must_use]
pub fn limit<'k>(
    version: RunningVersion,
    mut kinds: impl Iterator<Item = &'k Kind>,
) -> Option<Message> {
    let about = |key| Message::new(key).with("version", version.simulated().as_str());
    if let Some(tag) = version.unmodelled() {
        return Some(about(keys::VERSION_LATER).with("tag", tag.to_string()));
    }
    let state = match version.source {
        VersionSource::Given { image } => {
            return Some(about(keys::VERSION_CONTRADICTED).with("tag", image?.to_string()));
        }
        VersionSource::Images if version.tag().is_some() => "between",
        VersionSource::Images => "mixed",
        VersionSource::Files => "unknown",
    };
    let open = about(keys::VERSION_OPEN).with("oldest", version.oldest().as_str());
    kinds.any(|kind| kind.matters() && kind.is_open_in(version)).then(|| open.with("state", state))
}

/// Names the release.
pub(crate) fn note(tag: Tag) -> Message {
    Message::new(keys::VERSION_KNOWN).with("version", tag.to_string())
}
