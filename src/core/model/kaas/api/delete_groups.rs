//! DeleteGroups (API key 42), versions 0 to 2.
//!
//! Unlike Kafka, kaas returns error code 67 instead of 68 for a non-empty group. 0.3.7 does not find
//! a group that only has an offsets file. Deletion ignores the file's fence.
//!
//! Source: kaas-rs/kaas 44f5471, manager.rs.

use std::sync::Arc;

use crate::kaas::context::HandlerContext;
use crate::kaas::coordinator::Broker;
use crate::kaas::offset_store::CacheUse;
use crate::kaas::rules;
use crate::protocol::api::{ErrorCode, Response};
use crate::protocol::event::EventKind;
use crate::protocol::rules::RuleRef;
use crate::protocol::version::Behaviour;

impl Broker {
    pub(super) fn handle_delete_groups(
        &mut self,
        context: &mut HandlerContext<'_>,
        groups: &[Arc<str>],
    ) -> (Response, &'static RuleRef) {
        let mut rule = rules::DELETE_GROUP;
        let results = groups.iter().map(|group| {
            let (error, applied) = self.delete(context, group);
            rule = applied;
            (group.clone(), error)
        });
        (Response::DeleteGroups(results.collect()), rule)
    }

    pub(super) fn delete(
        &mut self,
        context: &mut HandlerContext<'_>,
        id: &Arc<str>,
    ) -> (ErrorCode, &'static RuleRef) {
        if !self.accepts(id) {
            return (ErrorCode::NotCoordinator, rules::COORDINATES);
        }
        if self.offsets.prepare(context, id, CacheUse::Delete).is_err() {
            return (ErrorCode::CoordinatorLoadInProgress, rules::UNREADABLE);
        }
        match self.resident.get(id) {
            Some(group) if !group.members.is_empty() => {
                return (ErrorCode::InvalidPrincipalType, rules::WIRE_67);
            }
            None if !self.offsets.has(id) => {
                let rule = match context.has(Behaviour::LoadsOnUse) {
                    true => rules::DELETE_GROUP,
                    false => rules::UNSEEN_FILE,
                };
                return (ErrorCode::GroupIdNotFound, rule);
            }
            _ if context.has(Behaviour::WritesFirst) && !is_removable(context, id) => {
                return (ErrorCode::CoordinatorNotAvailable, rules::WRITE_REFUSED);
            }
            _ => {}
        }
        if self.relinquish(context, id, rules::DELETE_GROUP) {
            context.emit(Some(id), EventKind::GroupRemoved, rules::DELETE_GROUP);
        }
        self.offsets.delete_group(context, id);
        (ErrorCode::None, rules::DELETE_GROUP)
    }
}

fn is_removable(context: &HandlerContext<'_>, group: &str) -> bool {
    let path = context.env.files.offsets_path(group);
    !context.env.volume_lost && !path.is_some_and(|path| context.env.files.is_directory(&path))
}
