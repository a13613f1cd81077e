//! Applies the entries that exempt a whole group, or a topic in some or all groups.

use std::borrow::Cow;
use std::sync::Arc;

use orrery_input::tables::{Offset, Tables};
use orrery_input::volume::Volume;
use orrery_model::base::collect::Collect;

use super::{Field, Ignore, Subject};
use crate::registry;

impl Ignore {
    pub(crate) fn covers_group(&self, id: &str) -> bool {
        !self.is_empty() && self.covers(&Subject::of(Field::Group, id))
    }

    pub(crate) fn exempt_group(&mut self, id: &str) -> bool {
        !self.is_empty() && self.exempt(&Subject::of(Field::Group, id))
    }

    fn exempt_topic(&mut self, id: &str, topic: &str) -> bool {
        self.exempt(&Subject::of(Field::Group, id).with(Field::Topic, topic))
    }

    /// The tables without what is exempt. A group whose topics are all exempt is removed from every copy.
    pub fn filtered<'t, const N: usize>(
        &mut self,
        tables: [&'t Tables; N],
    ) -> [Cow<'t, Tables>; N] {
        let mut copies = tables.map(Cow::Borrowed);
        if self.is_empty() {
            return copies;
        }
        for id in tables.iter().flat_map(|copy| copy.groups.keys()).into_set() {
            let groups = tables.iter().filter_map(|copy| copy.groups.get(id));
            let rows = groups.flat_map(|group| &group.offsets);
            let is_whole = self.exempt_group(id);
            let mut topics = rows.clone().filter_map(topic).into_set();
            topics.retain(|topic| !is_whole && self.exempt_topic(id, topic));
            if !is_whole && topics.is_empty() {
                continue;
            }
            let is_exempt = |row: &Offset| topic(row).is_some_and(|topic| topics.contains(topic));
            let leaves = is_whole || rows.filter(|row| topic(row).is_some()).all(is_exempt);
            for copy in &mut copies {
                let groups = &mut copy.to_mut().groups;
                match groups.get_mut(id) {
                    Some(group) if !leaves => {
                        // Keep a member's row without its partition, so that the member still counts as part of the group.
                        for row in group.offsets.iter_mut().filter(|row| is_exempt(row)) {
                            (row.partition, row.committed, row.end, row.lag) =
                                (None, None, None, None);
                        }
                        group.offsets.retain(|row| row.partition.is_some() || row.member.is_some());
                        group.reported_lag = None;
                    }
                    _ => _ = groups.remove(id),
                }
            }
        }
        copies
    }

    /// The tables without the groups whose lag is exempt.
    pub(crate) fn without_lag<'t>(&mut self, mut tables: Cow<'t, Tables>) -> Cow<'t, Tables> {
        let ids = tables
            .groups
            .keys()
            .filter(|id| !self.is_empty() && self.exempt(&Subject::of_group(id, registry::LAG)));
        for id in Vec::from_iter(ids.cloned()) {
            tables.to_mut().groups.remove(&id);
        }
        tables
    }

    /// Records the exempt groups and topics of a volume, so that their entries count as used.
    pub(crate) fn exempt_groups_of(&mut self, volume: &Volume) {
        if self.is_empty() {
            return;
        }
        let pinned =
            volume.accepted().into_iter().flat_map(|assignment| &assignment.consumer_groups);
        let with_file = volume.groups.iter().map(|file| file.group_id.as_str());
        for id in with_file.chain(pinned.map(|entry| &*entry.group_id)).into_set() {
            if self.exempt_group(id) {
                continue;
            }
            let file = volume.file_of(id).and_then(|file| file.content.loaded());
            let offsets = file.iter().flat_map(|file| &file.offsets);
            for topic in offsets.filter_map(|offset| Some(offset.place()?.0)).into_set() {
                self.exempt_topic(id, topic);
            }
        }
    }
}

fn topic(row: &Offset) -> Option<&Arc<str>> {
    Some(&row.partition.as_ref()?.0)
}
