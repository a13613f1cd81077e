//! Which member of a group reads which partition, and why: the leader's bytes, and what its assignor gives.

use std::collections::BTreeMap;
use std::sync::Arc;

use orrery::assignor::{Assignor, Group, Member, Report, Row, Topic, Why};
use orrery::cluster::{Cluster, GroupState, MemberView};
use orrery::protocol::consumer_protocol::{Assignment, Subscription};

/// A partition, and who has it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Assigned {
    /// The member; `None`: nobody yet.
    pub member: Option<Arc<str>>,
    /// Why that one.
    pub reason: Reason,
}

/// Why a member has a partition.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Reason {
    /// This step of the assignor put it there.
    Step(Why),
    /// The assignor would give it to this member: the leader has decided otherwise.
    Otherwise(Arc<str>),
    /// The protocol is none of Kafka's assignors, or members do not say what they read.
    Unknown,
}

/// The last assignment of a group by topic and partition.
pub fn by_partition(
    cluster: &Cluster,
    group: &GroupState<'_>,
) -> BTreeMap<(Arc<str>, i32), Assigned> {
    let computed = computed(cluster, group);
    let mut all: BTreeMap<(Arc<str>, i32), Assigned> = BTreeMap::new();
    for (member, bytes) in group.assignments() {
        let given = Assignment::decode(bytes).map(|given| given.partitions);
        for (topic, partitions) in given.unwrap_or_default() {
            let topic: Arc<str> = Arc::from(topic);
            for partition in partitions {
                let place = (topic.clone(), partition);
                let reason = match computed.get(&place) {
                    Some(row) if row.to == *member => Reason::Step(row.why),
                    Some(row) => Reason::Otherwise(row.to.clone()),
                    None => Reason::Unknown,
                };
                let member = Some(member.clone());
                all.insert(place, Assigned { member, reason });
            }
        }
    }
    if all.is_empty() {
        return all;
    }
    for (place, row) in computed.iter().filter(|(_, row)| row.why == Why::Withheld) {
        if !all.contains_key(place) {
            let reason = Reason::Step(row.why);
            all.insert(
                place.clone(),
                Assigned {
                    member: None,
                    reason,
                },
            );
        }
    }
    all
}

/// Topics that a member reads, as its bytes for the chosen protocol say; `None`: they say nothing.
pub fn subscription(member: &MemberView<'_>, protocol: &str) -> Option<Vec<String>> {
    let chosen = member.protocols.iter().find(|own| *own.name == *protocol);
    let metadata = &chosen.or(member.protocols.first())?.metadata;
    Subscription::decode(metadata).ok().map(|said| said.topics)
}

/// What the assignor of the chosen protocol gives to the members that the leader was told of.
fn computed(cluster: &Cluster, group: &GroupState<'_>) -> BTreeMap<(Arc<str>, i32), Row> {
    let assignor = Assignor::from_name(group.protocol_name());
    // The new protocol's have names of their own, which no client can choose.
    let is_classic =
        |assignor: &Assignor| !matches!(assignor, Assignor::Uniform | Assignor::ServerRange);
    let Some(assignor) = assignor.filter(is_classic) else {
        return BTreeMap::new();
    };
    let members = group.told().iter().filter_map(|member| {
        let said = Subscription::decode(&member.metadata).ok()?;
        let (id, instance) = (member.member_id.clone(), member.group_instance_id.clone());
        Some(Member::read(assignor, id, instance, &said))
    });
    let topics = cluster.topics();
    let known = Group {
        topics: topics
            .map(|(topic, partitions)| (topic.clone(), Topic::of(partitions)))
            .collect(),
        members: members.collect(),
        generation_seen: None,
    };
    let rows = Report::of(assignor, &known).partitions.into_iter();
    rows.map(|row| ((row.topic.clone(), row.partition), row))
        .collect()
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::model::Model;

    fn played(sync: &str) -> Model {
        let join = |name: &str| {
            format!(
                r#"{{"as":"{name}","broker":"kaas-1","clientId":"{name}","request":"JoinGroup","apiVersion":5,
                "body":{{"groupId":"search","memberId":"{name}","protocols":[{{"name":"range","subscription":{{"topics":["t"]}}}}]}}}}"#
            )
        };
        let text = format!(
            r#"{{"scenario":1,"name":"n","title":"T","flavor":"kaas","topics":{{"t":3}},"steps":[{},{},
            {{"at":3000,"broker":"kaas-1","request":"SyncGroup","member":"a",{sync}}}]}}"#,
            join("a"),
            join("b")
        );
        Model::of_scenario(&text).unwrap()
    }

    fn told(model: &Model) -> Vec<(i32, String, Reason)> {
        let cluster = model.session().cluster();
        let group = cluster.group("search", None).unwrap();
        let all = by_partition(cluster, &group);
        all.iter()
            .map(|((_, partition), own)| {
                let member = own.member.as_deref().unwrap_or_default();
                (*partition, member.to_owned(), own.reason.clone())
            })
            .collect()
    }

    #[test]
    fn partitions_have_the_reason_of_their_assignor() {
        let model = played(r#""assignor":"range""#);
        let steps = [("a", Why::Share), ("a", Why::Extra), ("b", Why::Share)];
        let expected = (0..)
            .zip(steps)
            .map(|(at, (member, why))| (at, member.to_owned(), Reason::Step(why)));
        assert_eq!(told(&model), expected.collect::<Vec<_>>());
        let cluster = model.session().cluster();
        let group = cluster.group("search", None).unwrap();
        let reads: Vec<_> = group
            .roll()
            .iter()
            .map(|member| subscription(member, "range"))
            .collect();
        assert_eq!(
            reads,
            [Some(vec!["t".to_owned()]), Some(vec!["t".to_owned()])]
        );
    }

    #[test]
    fn a_leader_that_decides_otherwise_is_told_apart() {
        let model =
            played(r#""body":{"assignments":[{"memberId":"b","assignedPartitions":{"t":[0,2]}}]}"#);
        let own = |at, reason| (at, "b".to_owned(), reason);
        let expected = [
            own(0, Reason::Otherwise(Arc::from("a"))),
            own(2, Reason::Step(Why::Share)),
        ];
        assert_eq!(told(&model), expected);
    }
}
