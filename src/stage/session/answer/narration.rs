//! Tells the events of a run in sentences, for a reader who has no figure beside them.

use orrery_measure::answer::sentence;
use orrery_model::base::messages::Message;
use orrery_model::base::names::shown;
use orrery_model::base::sort::Sort;
use orrery_model::base::time::Millis;
use orrery_model::protocol::event::EventKind;

use super::words::{consumer_failure, count, named, sentences};
use crate::effects::failed_consumers;
use crate::{Action, ActionKind, Session, TopicChange, keys};

impl Session {
    /// Each action after the setup with its phases, and each consumer that an error has stopped.
    pub(super) fn narration(&self) -> Vec<(Millis, Message)> {
        let mut all = Vec::new();
        for (index, action) in self.actions().iter().enumerate() {
            if action.is_setup() || action.kind == ActionKind::Wait {
                continue;
            }
            all.push((action.at, self.told(action)));
            let phases = self.phases_of(index).iter();
            all.extend(
                phases.filter_map(|phase| Some((phase.at, sentence(self.phase_sentence(phase)?)))),
            );
        }
        let run = self.primary();
        let ends = run.events().iter().filter(|event| event.what == EventKind::ClientEnded);
        for event in ends {
            let failed = failed_consumers(run.simulation(), std::slice::from_ref(event));
            all.extend(
                failed.into_iter().map(|(id, error)| (event.at, consumer_failure(&[id], error))),
            );
        }
        all.order_by_key(|(at, _)| *at);
        let line = |instant: &[(Millis, Message)]| {
            let text = sentences(instant.iter().map(|(_, text)| Some(text.clone())))?;
            Some((instant.first()?.0, text))
        };
        all.chunk_by(|(one, _), (next, _)| one == next).filter_map(line).collect()
    }

    fn told(&self, action: &Action) -> Message {
        match &action.kind.named_in(self.primary().flavor()) {
            ActionKind::Kill(id) => named(keys::TOLD_KILL, id),
            ActionKind::Stop(id) => named(keys::TOLD_STOP, id),
            ActionKind::Start(id) => named(keys::TOLD_START, id),
            ActionKind::Consumer { id, change } => {
                named(keys::TOLD_CONSUMER, id).with("change", <&str>::from(change))
            }
            ActionKind::AddConsumers { group, count: added } => {
                count(keys::TOLD_ADD_CONSUMERS, *added).with("name", shown(group))
            }
            ActionKind::Topic(TopicChange::Create(name)) => named(keys::TOLD_CREATE_TOPIC, name),
            ActionKind::Topic(TopicChange::Expand(name)) => named(keys::TOLD_EXPAND_TOPIC, name),
            ActionKind::DeleteTopic(name) => named(keys::TOLD_DELETE_TOPIC, name),
            ActionKind::NetworkFault => keys::TOLD_NETWORK_FAULT.into(),
            ActionKind::Heal => keys::TOLD_HEAL.into(),
            other => sentence(Message::new(keys::TOLD_OTHER).with("action", vec![other.label()])),
        }
    }
}
