//! What became of the place that a static member keeps after its consumer has ended.

use std::ops::Range;

use orrery_model::base::time::Millis;
use orrery_model::protocol::event::{Event, EventKind as Kind};

use super::{Chain, requester};
use crate::answer::explanation::{Explanation, Fault, Origin, Successor, Wait};

/// A static member whose consumer has closed or crashed.
pub(super) struct Vacancy<'r> {
    consumer: &'r str,
    member: &'r str,
    instance: &'r str,
    since: Millis,
    successor: Option<Successor>,
}

impl<'r> Chain<'r> {
    pub(super) fn follow_static_member(&mut self, event: &'r Event) -> Option<()> {
        match &event.what {
            Kind::ClientEnded => {
                let consumer = event.client.as_deref()?;
                let own = self.members.iter().filter(|(_, (id, _))| *id == consumer);
                let (member, (_, joined)) = own.max_by_key(|(_, (_, joined))| *joined)?;
                let instance = self.settings(consumer, *joined)?.instance.as_deref()?;
                let mut leaves = self.explicit_leaves.iter();
                if !leaves.any(|(id, at)| *id == consumer && (joined..=&event.at).contains(&at)) {
                    self.vacancies.push(Vacancy {
                        consumer,
                        member,
                        instance,
                        since: event.at,
                        successor: None,
                    });
                }
            }
            Kind::MemberReplaced { old, .. } => {
                let vacancy = self.vacancies.iter_mut().rfind(|own| *own.member == **old)?;
                vacancy.successor = Some(Successor::Replaces(requester(event)?.into()));
            }
            Kind::MemberAdded { .. } => {
                let id = requester(event)?;
                let (start, _) = self.starts.get(id)?.iter().rfind(|(at, _)| *at <= event.at)?;
                for vacancy in &mut self.vacancies {
                    if vacancy.since <= *start && self.members.contains_key(vacancy.member) {
                        (vacancy.successor).get_or_insert_with(|| Successor::Added(id.into()));
                    }
                }
            }
            _ => {}
        }
        None
    }

    /// That the member for which a pause has waited is static, and whether a consumer took its place.
    pub(super) fn explain_static_member(
        &self,
        origin: &Origin,
        wait: Wait,
        pause: &Range<Millis>,
    ) -> Option<Explanation> {
        let awaits_member = matches!(
            wait,
            Wait::Owner | Wait::Session { .. } | Wait::Expiry | Wait::RebalanceTimeout
        );
        if !awaits_member || !matches!(origin.fault, Fault::Close | Fault::Crash) {
            return None;
        }
        let consumer = origin.names.first()?;
        let mut vacancies = self.vacancies.iter();
        let vacancy =
            vacancies.rfind(|own| *own.consumer == **consumer && own.since < pause.end)?;
        Some(Explanation::StaticMember {
            consumer: consumer.clone(),
            instance: vacancy.instance.into(),
            has_closed: origin.fault == Fault::Close,
            successor: vacancy.successor.clone(),
        })
    }
}
