//! What an answer says about the release of kaas that it assumes.

use orrery_input::volume::RunningVersion;
use orrery_model::base::messages::Message;
use orrery_model::protocol::version::Version;

use crate::keys;

/// `matters` says whether the answer has a problem or a step that differs between the releases.
#[must_use]
pub fn limit(version: RunningVersion, matters: bool) -> Option<Message> {
    let (state, tag) = match version {
        RunningVersion::Later(tag) => {
            return Some(Message::new(keys::VERSION_LATER).with("version", tag.to_string()));
        }
        RunningVersion::Known(_) => return None,
        RunningVersion::Between(tag) => ("between", tag.to_string()),
        RunningVersion::Mixed => ("mixed", String::new()),
        RunningVersion::AfterOldest => ("later", String::new()),
        RunningVersion::Unknown => ("unknown", String::new()),
    };
    let text = Message::new(keys::VERSION_OPEN).with("state", state);
    matters.then(|| text.with("version", tag))
}

/// Names the release.
pub(crate) fn note(version: Version) -> Message {
    Message::new(keys::VERSION_KNOWN).with("version", version.as_str())
}
