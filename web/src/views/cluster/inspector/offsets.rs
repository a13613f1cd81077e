//! The offsets of the group: committed, pending, and the stamp of their file.

use orrery::analysis::inspect::{self, OffsetRow};
use orrery::base::messages::grouped;
use orrery::cluster::GroupOffsets;
use yew::prelude::*;

use super::nav::Part;
use super::{Subject, section};
use crate::app::messages::{Say, keys, say, t, tell};
use crate::widgets::ui;

/// Offsets by partition, and what the file's stamp means.
#[component]
pub fn Offsets(subject: &Subject) -> Html {
    let Subject { id, shared } = subject;
    let state = &shared.state;
    let found = use_memo((id.clone(), state.scene.clone()), |(id, _)| {
        let cluster = state.model.session().cluster();
        let coordinator = cluster.coordinator(id);
        let offsets = cluster.group_offsets(id, coordinator);
        let coordinator = coordinator.map(ToOwned::to_owned);
        (coordinator, inspect::offset_rows(&offsets), offsets)
    });
    let (coordinator, rows, offsets) = &*found;
    let more = rows.len().saturating_sub(ROWS_MAX);
    let notes = notes(coordinator.as_deref(), offsets);
    let mut producers: Vec<i64> = offsets
        .pending
        .iter()
        .map(|(producer, _)| *producer)
        .collect();
    producers.dedup();
    let body = html! {
        <>
            if !rows.is_empty() {
                <table class="tbl">
                    <thead><tr>
                        <th scope="col">{ t(keys::COLUMN_PARTITION) }</th>
                        <th scope="col" class="n">{ t(keys::COLUMN_COMMITTED) }</th>
                        <th scope="col" class="n">{ t(keys::COLUMN_PENDING) }</th>
                    </tr></thead>
                    <tbody>{ for rows.iter().take(ROWS_MAX).map(|((topic, partition), row)| offset(topic, *partition, row)) }</tbody>
                </table>
            }
            if more > 0 { <p class="hint">{ say(keys::AND_MORE).count("count", more).text() }</p> }
            { for producers.iter().map(|producer| html! {
                <p class="hint" key={producer.to_string()}>{ say(keys::PENDING_MEANS).name("producer", &producer.to_string()).text() }</p>
            }) }
            { for notes.iter().enumerate().map(|(at, (is_warning, note))| html! {
                <p key={at} class={classes!("hint", is_warning.then_some("warn"))}>{ if *is_warning { ui::icon("warn") } else { Html::default() } }{ note.text() }</p>
            }) }
        </>
    };
    let right = html! { {t(keys::ONE_FILE)} };
    section(Part::Offsets, &t(keys::SECTION_OFFSETS), right, body)
}

fn offset(topic: &str, partition: i32, row: &OffsetRow) -> Html {
    let dash = || html! { <span class="dim">{ "–" }</span> };
    html! {
        <tr key={format!("{partition}:{topic}")}>
            <td class="mono">{ ui::name(topic) }if partition >= 0 { { format!("/{partition}") } }</td>
            <td class="n mono">{ row.committed.map_or_else(dash, |offset| html! { {number(offset)} }) }</td>
            <td class="n mono">{ if row.pending.is_empty() { dash() } else {
                html! { <>{ for row.pending.iter().map(|(producer, offset)| html! { <div key={producer.to_string()}>{ number(*offset) }</div> }) }</> }
            } }</td>
        </tr>
    }
}

/// 64-bit numbers in full.
fn number(offset: i64) -> String {
    let sign = if offset < 0 { "−" } else { "" };
    format!("{sign}{}", grouped(offset.unsigned_abs()))
}

/// What the file and its stamp mean for the coordinator; true: a warning.
fn notes(coordinator: Option<&str>, offsets: &GroupOffsets) -> Vec<(bool, Say)> {
    let broker = coordinator.unwrap_or_default();
    let file = match &offsets.file {
        None if offsets.memory.as_ref().is_none_or(Vec::is_empty) => {
            return vec![(false, say(keys::NO_OFFSETS))];
        }
        None => return vec![(true, say(keys::OFFSETS_IN_MEMORY).name("broker", broker))],
        Some(Err(error)) => {
            return vec![(
                true,
                say(keys::OFFSETS_UNREADABLE).name("reason", &tell(&error.message)),
            )];
        }
        Some(Ok(file)) => file,
    };
    let mut notes = Vec::new();
    if coordinator.is_some() && offsets.memory.is_none() {
        notes.push((
            !file.offsets.is_empty(),
            say(keys::OFFSETS_COLD).name("broker", broker),
        ));
    }
    let version = file.fence.assignment_version.to_string();
    let epoch = file.fence.controller_epoch.to_string();
    let stamp = |key| say(key).name("version", &version).name("epoch", &epoch);
    notes.push(if !file.fence.is_set() {
        (true, say(keys::FENCE_NONE))
    } else if coordinator.is_some() && file.fence > offsets.stamp {
        (true, stamp(keys::FENCE_NEWER).name("broker", broker))
    } else {
        (false, stamp(keys::FENCE_SET))
    });
    notes
}

/// Partitions listed.
const ROWS_MAX: usize = 100;
