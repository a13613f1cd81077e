//! Members with their sessions, the vote on the protocol, and who reads which partition.

use std::sync::Arc;

use orrery::analysis::inspect::{self, OwnerReason, PartitionOwner};
use orrery::assignor::Why;
use orrery::cluster::{GroupState, MemberView};
use yew::prelude::*;

use crate::app::Shared;
use crate::app::messages::{keys, say, t};
use crate::app::state::Selected;
use crate::widgets::ui;

/// The members of the selected group at its coordinator.
pub fn members(shared: &Shared) -> Html {
    let Some(Selected::Group(id)) = &shared.state.selected else {
        return Html::default();
    };
    let cluster = shared.state.model.session().cluster();
    let coordinator = cluster.coordinator(id);
    let Some(group) = coordinator.and_then(|broker| cluster.group(id, Some(broker))) else {
        return Html::default();
    };
    let members = group.member_views();
    let more = members.len().saturating_sub(ROWS_MAX);
    let assigned = inspect::partition_owners(cluster, &group);
    html! {
        <>
            <table class="tbl">
                <thead><tr>
                    <th scope="col">{ t(keys::COLUMN_MEMBER) }</th>
                    <th scope="col">{ t(keys::COLUMN_READS) }</th>
                    <th scope="col" class="n">{ t(keys::COLUMN_SESSION) }</th>
                </tr></thead>
                <tbody>{ for members.iter().take(ROWS_MAX).map(|member| row(member, &group, cluster.now())) }</tbody>
            </table>
            if more > 0 { <p class="hint">{ say(keys::AND_MORE).count("count", more).text() }</p> }
            { vote(&group, members.len()) }
            if !assigned.is_empty() {
                <h4>{ t(keys::ASSIGNMENT) }<span class="r">{ say(keys::ASSIGNED_BY).name("protocol", group.protocol_name()).text() }</span></h4>
                <table class="tbl assigned"><tbody>{ for assigned.iter().take(PARTITIONS_MAX).map(|((topic, partition), own)| partition_row(topic, *partition, own)) }</tbody></table>
                if assigned.len() > PARTITIONS_MAX {
                    <p class="hint">{ say(keys::AND_MORE).count("count", assigned.len() - PARTITIONS_MAX).text() }</p>
                }
            }
        </>
    }
}

fn row(member: &MemberView<'_>, group: &GroupState<'_>, now: u64) -> Html {
    let topics = inspect::subscribed_topics(member, group.protocol_name());
    let left = member.session_ends.saturating_sub(now);
    html! {
        <tr key={member.id.to_owned()}>
            <td>
                <span class="mono">{ ui::name(member.id) }</span>
                if member.id == group.leader() { <span class="pill">{ ui::icon("crown") }{ t(keys::LEADS) }</span> }
                <div class="dim">{ say(keys::CLIENT).name("client", member.client_id).text() }</div>
                if let Some(instance) = member.instance { <div class="dim">{ say(keys::INSTANCE).name("instance", instance).text() }</div> }
                if let Some(request) = member.waits { <div class="dim">{ say(keys::WAITS).name("request", request).text() }</div> }
            </td>
            <td>{ match topics {
                Some(topics) => html! { <span class="names mono">{ for topics.iter().map(|topic| html! { <span key={topic.clone()}>{ ui::name(topic) }</span> }) }</span> },
                None => html! { <span class="dim">{ "–" }</span> },
            } }</td>
            <td class="n mono">{ format!("{}.{:02} s", left / 1000, left % 1000 / 10) }</td>
        </tr>
    }
}

/// Each protocol with the members that have it.
fn vote(group: &GroupState<'_>, members: usize) -> Html {
    let votes = group.votes();
    html! {
        <>
            <h4>{ t(keys::VOTE) }<span class="r">{ match group.protocol_name() {
                "" => t(keys::VOTE_OPEN),
                chosen => say(keys::VOTE_CHOSEN).name("protocol", chosen).text(),
            } }</span></h4>
            <ul class="votes">
                { for votes.iter().map(|vote| html! {
                    <li key={vote.protocol.to_owned()} class={classes!((vote.protocol == group.protocol_name()).then_some("on"))}>
                        { ui::icon(if vote.protocol == group.protocol_name() { "check" } else { "dot" }) }
                        <span class="mono">{ ui::name(vote.protocol) }</span>
                        <span class="dim">{ say(keys::VOTES).count("count", vote.members).count("of", members).text() }</span>
                    </li>
                }) }
            </ul>
        </>
    }
}

fn partition_row(topic: &Arc<str>, partition: i32, own: &PartitionOwner) -> Html {
    let reason = match &own.reason {
        OwnerReason::Assignor(why) => t(match why {
            Why::Kept => keys::WHY_KEPT,
            Why::Share => keys::WHY_SHARE,
            Why::Extra => keys::WHY_EXTRA,
            Why::Rack => keys::WHY_RACK,
            Why::Balanced => keys::WHY_BALANCED,
            Why::Moved => keys::WHY_MOVED,
            Why::Withheld => keys::WHY_WITHHELD,
        }),
        OwnerReason::Overridden(member) => say(keys::WHY_OTHERWISE).name("member", member).text(),
        OwnerReason::Unknown => t(keys::WHY_UNKNOWN),
    };
    html! {
        <tr key={format!("{partition}:{topic}")}>
            <td class="mono">{ ui::name(topic) }{ "/" }{ partition }</td>
            <td>
                <span class="mono">{ match &own.member {
                    Some(member) => ui::name(member),
                    None => html! { {t(keys::NOBODY)} },
                } }</span>
                <div class="dim">{ reason }</div>
            </td>
        </tr>
    }
}

/// Members listed.
const ROWS_MAX: usize = 50;
/// Partitions listed.
const PARTITIONS_MAX: usize = 200;
