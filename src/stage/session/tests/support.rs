//! Short ways to edit and play a session.

pub use std::sync::Arc;

pub use orrery_model::client::Command;
pub use orrery_model::protocol::version::Version;
pub use orrery_scenario as scenario;
pub use orrery_session::{Edit, NewGroups, Outcome, Session, Systems};

pub fn example() -> Session {
    Session::example().unwrap()
}

/// The example in kaas 0.3.7, in which every move can erase offsets.
pub fn old_example() -> Session {
    Session::example_in(Version::V0_3_7).unwrap()
}

pub fn in_version(session: &Session, version: Version) -> Session {
    let design = session.timed_design().in_version(version);
    session.redesign(design).unwrap().finish().unwrap()
}

pub fn open(text: &str) -> Session {
    Session::open(&scenario::parse(text).unwrap(), None).unwrap().finish().unwrap()
}

/// The session at the start of the edit, playing.
pub fn begin(session: &Session, edit: Edit) -> Session {
    session.edit(&edit).unwrap().finish().unwrap()
}

/// The session once the edits have played.
pub fn after(session: &Session, edits: impl IntoIterator<Item = Edit>) -> Session {
    let mut session =
        edits.into_iter().fold(session.clone(), |session, edit| begin(&session, edit));
    session.finish_playing();
    session
}

pub fn shown(session: &Session, systems: Systems) -> Session {
    after(&session.show(systems).unwrap().finish().unwrap(), [])
}

pub fn undone(session: &Session) -> Session {
    session.undo().unwrap().finish().unwrap()
}

pub fn outcome(session: &Session) -> Outcome {
    session.outcome(session.primary().flavor()).unwrap()
}

pub fn coordinator<'s>(session: &'s Session, group: &str) -> &'s str {
    session.primary().scene().group(group).unwrap().coordinator.as_deref().unwrap()
}

pub fn reading(session: &Session) -> usize {
    let consumers = session.primary().all_consumers().values().flatten();
    consumers.filter(|status| status.reading).count()
}

pub fn ids(text: &str) -> Vec<Arc<str>> {
    text.split(' ').map(Arc::from).collect()
}

pub fn kill(broker: &str) -> Edit {
    Edit::Kill(broker.into())
}

pub fn add_groups(groups: &str, kind: NewGroups) -> Edit {
    Edit::AddGroups { groups: ids(groups), kind }
}

pub fn add_consumers(group: &str, count: u32) -> Edit {
    Edit::AddConsumers { group: group.into(), count, settings: None }
}

pub fn consumer(id: &str, command: Command) -> Edit {
    Edit::Consumer { id: id.into(), command: Box::new(command) }
}

pub fn pin(groups: &str, broker: Option<&str>) -> Edit {
    Edit::Pin { groups: ids(groups), broker: broker.map(Arc::from) }
}

pub fn rule(rule: &str, variant: &str) -> Edit {
    Edit::SetRule { rule: rule.into(), variant: variant.into() }
}

pub fn steps(steps: serde_json::Value) -> Edit {
    Edit::Steps(serde_json::from_value(steps).unwrap())
}

pub fn assignment(session: &Session) -> String {
    let cluster = session.primary().simulation().system().kaas().ok();
    let text = cluster.and_then(|cluster| cluster.file_text("assignment.json"));
    text.unwrap_or_default().to_string()
}

pub fn write(text: &str, raise_version: bool) -> Edit {
    Edit::WriteAssignment { text: text.into(), raise_version }
}
