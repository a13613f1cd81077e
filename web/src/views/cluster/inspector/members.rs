//! The coordinator's view of the group: members, protocols, and the reason for each assignment.

use orrery_model::assignor::Why;
use orrery_model::client::Topics;
use orrery_model::protocol::group::{Member, ResidentGroup};
use orrery_session::view::inspect::{self, OwnerReason};
use yew::prelude::*;

use super::{Subject, duration, reconciliation, remainder};
use crate::app::messages::{keys, say, t};
use crate::widgets::ui;

const MEMBERS_MAX: usize = 50;
const PARTITIONS_MAX: usize = 200;

/// The members, including those that joined by a hand-written request.
#[component]
pub fn Members(subject: &Subject) -> Html {
    let simulation = subject.up_to_date();
    let group = simulation.cluster().resident_group(&subject.id);
    let Some(group) = group.filter(|group| group.member_count() > 0) else {
        return html! { <p class="hint">{ t(keys::INSPECTOR_NO_MEMBERS) }</p> };
    };
    if let Some(described) = group.consumer_group() {
        return reconciliation::members(&described, &simulation);
    }
    let (members, assigned) = (group.members(), group.assigned_partitions());
    let sessions = inspect::session_ends(simulation.system(), &subject.id);
    let row = |member: &Member<'_>| {
        let left = sessions.get(member.id).map(|end| end.saturating_sub(simulation.now()));
        member_row(member, &*group, assigned.get(member.id).map(|topics| owned(topics)), left)
    };
    html! {
        <>
            <table class="table" aria-label={t(keys::TABLES_MEMBERS)}>
                <thead><tr>
                    <th scope="col">{ say(keys::INSPECTOR_GENERATION).name("generation", &group.generation().to_string()).text() }</th>
                    <th scope="col" class="number">{ t(keys::INSPECTOR_SESSION_LEFT) }</th>
                </tr></thead>
                <tbody>{ for members.iter().take(MEMBERS_MAX).map(row) }</tbody>
            </table>
            { remainder(members.len(), MEMBERS_MAX) }
            <h4 id="inspector-protocols">{ t(keys::INSPECTOR_PROTOCOLS) }</h4>
            <ul aria-labelledby="inspector-protocols">
                for (protocol, count) in inspect::protocol_support(&members) {
                    <li>
                        { say(keys::INSPECTOR_SUPPORT).name("protocol", protocol).count("count", count).count("total", members.len()).text() }
                        if Some(protocol) == group.protocol_name() { { " " }<span class="pill accent">{ t(keys::INSPECTOR_SELECTED) }</span> }
                    </li>
                }
            </ul>
            { assignment(simulation.cluster().partition_counts(), &*group, &members) }
        </>
    }
}

fn member_row(
    member: &Member<'_>,
    group: &dyn ResidentGroup,
    owned: Option<String>,
    session_left: Option<u64>,
) -> Html {
    html! {
        <tr>
            <td>
                { ui::name(member.client_id) }
                if Some(&**member.id) == group.leader() { { " " }<span class="pill">{ t(keys::INSPECTOR_LEADER) }</span> }
                if let Some(owned) = owned { <p>{ owned }</p> }
                if member.id != member.client_id { <p class="hint mono">{ ui::name(member.id) }</p> }
                if let Some(instance) = member.instance { <p class="hint">{ "group.instance.id=" }{ ui::name(instance) }</p> }
                if let Some(topics) = member.subscribed_topics(group.protocol_name().unwrap_or_default()) {
                    <p class="hint">{ say(keys::INSPECTOR_SUBSCRIBED).name("topics", &topics.join(", ")).text() }</p>
                }
                if let Some(api) = member.pending_request { <p class="hint">{ say(keys::INSPECTOR_AWAITS).name("api", api.as_str()).text() }</p> }
            </td>
            <td class="number">{ session_left.map_or_else(|| "–".to_owned(), duration) }</td>
        </tr>
    }
}

fn owned(topics: &[(String, Vec<i32>)]) -> String {
    if topics.is_empty() {
        return t(keys::INSPECTOR_NO_PARTITIONS);
    }
    let topics = topics.iter().map(|(topic, partitions)| {
        say(keys::INSPECTOR_OWNED_OF_TOPIC)
            .name("topic", topic)
            .name("partitions", &inspect::ranges(partitions))
            .text()
    });
    topics.collect::<Vec<_>>().join("; ")
}

fn assignment(topics: &Topics, group: &dyn ResidentGroup, members: &[Member<'_>]) -> Html {
    let owners = inspect::partition_owners(topics, group);
    let client = |id: &str| {
        let (own, others): (Vec<&Member<'_>>, Vec<_>) =
            members.iter().partition(|member| **member.id == *id);
        let unique =
            own.first().filter(|own| others.iter().all(|other| other.client_id != own.client_id));
        ui::name(unique.map_or(id, |member| member.client_id))
    };
    html! {
        if !owners.is_empty() {
            <h4 id="inspector-assignment">{ t(keys::INSPECTOR_ASSIGNMENT) }</h4>
            <table class="table" aria-labelledby="inspector-assignment"><tbody>
                for ((topic, partition), owner) in owners.iter().take(PARTITIONS_MAX) {
                    <tr>
                        <th scope="row">{ ui::name(topic) }{ format!("/{partition}") }</th>
                        <td>{ for owner.member.as_deref().map(client) }<p class="hint">{ reason(&owner.reason) }</p></td>
                    </tr>
                }
            </tbody></table>
            { remainder(owners.len(), PARTITIONS_MAX) }
        }
    }
}

fn reason(reason: &OwnerReason) -> String {
    match reason {
        OwnerReason::Assignor(why) => t(match why {
            Why::Kept => keys::INSPECTOR_OWNER_KEPT,
            Why::Share => keys::INSPECTOR_OWNER_SHARE,
            Why::Extra => keys::INSPECTOR_OWNER_EXTRA,
            Why::Rack => keys::INSPECTOR_OWNER_RACK,
            Why::Balanced => keys::INSPECTOR_OWNER_BALANCED,
            Why::Moved => keys::INSPECTOR_OWNER_MOVED,
            Why::Withheld => keys::INSPECTOR_OWNER_WITHHELD,
        }),
        OwnerReason::Overridden(member) => {
            say(keys::INSPECTOR_OWNER_OVERRIDDEN).name("member", member).text()
        }
        OwnerReason::Unknown => t(keys::INSPECTOR_OWNER_UNKNOWN),
    }
}
