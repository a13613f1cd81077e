//! The response that fails all of a request to a coordinator, without asking the simulation.

use orrery_model::base::json::Json;
use orrery_scenario::literal;
use orrery_scenario::value::{array, number, object, string, text_of, with};

/// Has the fields of every API and version. The caller removes those that do not apply.
pub(super) fn response(request: &Json, error: i16) -> Json {
    let failed = || object([("errorCode", number(error))]);
    let name = |json: &Json| string(literal(json.as_str().unwrap_or_default()));
    let each = |json: &Json, keys: &[&str], result: &dyn Fn(&Json) -> Json| {
        let lists = keys.iter().filter_map(|key| json.get(key)?.as_array());
        array(lists.flatten().map(result))
    };
    let topics = |partitions_key: &str| {
        each(request, &["topics"], &|topic| {
            let partitions = each(topic, &["partitions", "partitionIndexes"], &|partition| {
                let index = partition.get("partitionIndex").unwrap_or(partition);
                let result = with(failed(), "partitionErrorCode", number(error));
                with(with(result, "partitionIndex", index.clone()), "committedOffset", number(-1))
            });
            object([
                ("name", name(topic.get("name").unwrap_or(topic))),
                (partitions_key, partitions),
            ])
        })
    };
    let groups = each(request, &["groups", "groupIds", "groupsNames"], &|group| {
        with(failed(), "groupId", name(group.get("groupId").unwrap_or(group)))
    });
    let coordinators = each(request, &["coordinatorKeys"], &|key| {
        with(with(failed(), "key", name(key)), "nodeId", number(-1))
    });
    object([
        ("errorCode", number(error)),
        ("nodeId", number(-1)),
        ("memberId", string(literal(text_of(request, "memberId").unwrap_or_default()))),
        ("coordinators", coordinators),
        ("topics", topics("partitions")),
        ("resultsByTopic", topics("resultsByPartition")),
        ("groups", groups.clone()),
        ("results", groups),
    ])
}
