//! A KIP-848 group at its coordinator: epochs, member states, and current against target assignment.

use orrery_model::base::sort::Sort;
use orrery_model::protocol::api::consumer_group::{
    DescribedConsumer, DescribedConsumerGroup, GroupType, TopicPartitions,
};
use orrery_model::sim::Simulation;
use orrery_session::view::inspect::{self, MemberProgress};
use yew::prelude::*;

use super::{Subject, duration, remainder};
use crate::app::messages::{keys, say, t};
use crate::app::names;
use crate::widgets::ui;

const ASSIGNMENTS_MAX: usize = 20;
const MEMBERS_MAX: usize = 50;

/// The section. It is empty for a classic group.
#[component]
pub fn Assignment(subject: &Subject) -> Html {
    let Some(group) = inspect::consumer_group(subject.system(), &subject.id) else {
        return Html::default();
    };
    let names_topics = subject.system().cluster().partition_counts().len() > 1;
    let mut members: Vec<_> = group.members.iter().collect();
    if members.len() > ASSIGNMENTS_MAX {
        members.order_by_cached_key(|member| MemberProgress::of(member, &group));
    }
    let epochs = say(keys::PROTOCOL_EPOCHS)
        .arg("group", group.group_epoch)
        .arg("target", group.assignment_epoch)
        .arg("assignor", group.assignor_name);
    let headings = [
        keys::PROTOCOL_MEMBER,
        keys::PROTOCOL_EPOCH,
        keys::PROTOCOL_CURRENT,
        keys::PROTOCOL_TARGET,
    ];
    html! {
        <section class="inspector-section inspector-targets" aria-labelledby="inspector-targets">
            <h3 id="inspector-targets">{ t(keys::PROTOCOL_ASSIGNMENT) }</h3>
            <p class="hint">{ epochs.text() }</p>
            if !members.is_empty() {
                <table class="table">
                    <thead><tr>for key in headings { <th scope="col">{ t(key) }</th> }</tr></thead>
                    <tbody>for member in members.iter().take(ASSIGNMENTS_MAX) { { assignment_row(member, &group, names_topics) } }</tbody>
                </table>
            }
            { remainder(members.len(), ASSIGNMENTS_MAX) }
        </section>
    }
}

fn assignment_row(
    member: &DescribedConsumer,
    group: &DescribedConsumerGroup,
    names_topics: bool,
) -> Html {
    let text = |assignment| partitions(assignment, names_topics);
    let shares_client_id =
        group.members.iter().filter(|other| other.client_id == member.client_id).count() > 1;
    let progress = match MemberProgress::of(member, group) {
        MemberProgress::Revoking => {
            Some(say(keys::PROTOCOL_REVOKING).arg("partitions", text(&member.revoking)))
        }
        MemberProgress::Outdated => Some(say(keys::PROTOCOL_OUTDATED)),
        MemberProgress::Away => Some(say(keys::PROTOCOL_AWAY)),
        MemberProgress::Waiting => Some(say(keys::PROTOCOL_WAITING)),
        MemberProgress::Reconciled => None,
    };
    html! {
        <tr>
            <th scope="row">
                { ui::name(&member.client_id) }
                if shares_client_id { <p class="hint mono">{ names::clipped(&member.member_id, 24) }</p> }
                if member.member_type == GroupType::Classic { { " " }<span class="pill">{ "classic" }</span> }
                if let Some(progress) = progress { <p class="inspector-progress" title={member.state.as_str()}>{ progress.text() }</p> }
            </th>
            <td>{ member.member_epoch }</td>
            <td>{ text(&member.assignment) }</td>
            <td class={classes!((member.assignment != member.target_assignment).then_some("differs"))}>{ text(&member.target_assignment) }</td>
        </tr>
    }
}

fn partitions(assignment: &TopicPartitions, names_topics: bool) -> String {
    if assignment.is_empty() {
        return t(keys::INSPECTOR_NONE);
    }
    let topics = assignment.iter().map(|(topic, indexes)| {
        let ranges = inspect::ranges(&Vec::from_iter(indexes.iter().copied()));
        match names_topics {
            true => format!("{}/{ranges}", names::shown(&topic.name)),
            false => ranges,
        }
    });
    topics.collect::<Vec<_>>().join("; ")
}

/// Each member's id, state, subscription and session.
pub fn members(group: &DescribedConsumerGroup, simulation: &Simulation) -> Html {
    let sessions = inspect::session_ends(simulation.system(), &group.group_id);
    let row = |member: &DescribedConsumer| {
        let mut topics = member.subscribed_topic_names.clone();
        topics
            .extend(Some(member.subscribed_topic_regex.clone()).filter(|regex| !regex.is_empty()));
        let left = sessions
            .get(&member.member_id)
            .map(|end| duration(end.saturating_sub(simulation.now())));
        html! {
            <tr>
                <td>
                    { ui::name(&member.client_id) }{ " " }<span class="pill">{ member.state.as_str() }</span>
                    <p class="hint mono">{ ui::name(&member.member_id) }</p>
                    if let Some(instance) = &member.instance_id { <p class="hint">{ "group.instance.id=" }{ ui::name(instance) }</p> }
                    <p class="hint">{ say(keys::INSPECTOR_SUBSCRIBED).name("topics", &topics.join(", ")).text() }</p>
                </td>
                <td class="number">{ left.unwrap_or_else(|| "–".to_owned()) }</td>
            </tr>
        }
    };
    html! {
        <>
            <table class="table" aria-label={t(keys::TABLES_MEMBERS)}>
                <thead><tr><th scope="col">{ t(keys::PROTOCOL_MEMBER) }</th><th scope="col" class="number">{ t(keys::INSPECTOR_SESSION_LEFT) }</th></tr></thead>
                <tbody>{ for group.members.iter().take(MEMBERS_MAX).map(row) }</tbody>
            </table>
            { remainder(group.members.len(), MEMBERS_MAX) }
        </>
    }
}
