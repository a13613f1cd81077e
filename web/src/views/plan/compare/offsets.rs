//! The offsets that were lost or moved back between two snapshots.

use orrery::analysis::difference::OffsetDiff;
use yew::prelude::*;

use crate::app::messages::{Key, keys, say, t};
use crate::app::names;

const ROWS_MAX: usize = 500;

pub const COLUMNS: [Key; 5] = [
    keys::PLAN_GROUP,
    keys::PLAN_TOPIC,
    keys::PLAN_PARTITION,
    keys::PLAN_BEFORE,
    keys::PLAN_AFTER,
];

/// An offset has no separators, so that it can be pasted into a command.
pub fn rows(offsets: &OffsetDiff) -> impl Iterator<Item = [String; 5]> {
    offsets.lost.iter().chain(&offsets.reset).map(|change| {
        [
            names::visible(&change.group_id).into_owned(),
            names::visible(&change.topic).into_owned(),
            change.partition.to_string(),
            change.before.to_string(),
            change
                .after
                .map_or_else(|| t(keys::PLAN_NONE), |offset| offset.to_string()),
        ]
    })
}

pub fn table(offsets: &OffsetDiff) -> Html {
    let count = offsets.lost.len() + offsets.reset.len();
    html! {
        if count > 0 {
            <div class="card plan-scroll plan-offsets" role="region" tabindex="0" aria-label={t(keys::PLAN_OFFSETS)}>
                <table class="table">
                    <caption>{ t(keys::PLAN_OFFSETS) }</caption>
                    <thead><tr>for key in COLUMNS { <th scope="col">{ t(key) }</th> }</tr></thead>
                    <tbody>for row in rows(offsets).take(ROWS_MAX) { <tr>for cell in row { <td><bdi>{ cell }</bdi></td> }</tr> }</tbody>
                </table>
                if count > ROWS_MAX { <p class="hint">{ say(keys::PLAN_OFFSETS_MORE).count("count", count).text() }</p> }
            </div>
        }
    }
}
