//! The table of all groups, with filters and sorting.

use std::cmp::Ordering;

use orrery_analysis::tables::explain;
use orrery_analysis::volume::report::GroupReport;
use orrery_model::base::messages::grouped;
use orrery_model::kaas::ownership::Tier;
use yew::prelude::*;

use super::examined::Source;
use super::finding::{sentence, severity_icon};
use super::tables::lists::{self, MISSING, column};
use crate::app::commands::{Command, use_commands};
use crate::app::messages::{Key, keys, say, t};
use crate::app::route::{Navigation, Selection};
use crate::platform::dom;
use crate::tools::evidence::diagnosis::GroupRow;
use crate::widgets::rows::{Column, Rows, Sort, ordered};
use crate::widgets::same::Same;
use crate::widgets::tabs::Segmented;
use crate::widgets::ui;

#[derive(PartialEq, Properties)]
pub struct GroupsProps {
    pub source: Source,
    /// The index of the selected group.
    pub selected: Option<usize>,
    pub on_navigate: Callback<Navigation>,
}

#[component]
pub fn Groups(GroupsProps { source, selected, on_navigate }: &GroupsProps) -> Html {
    let filter = use_state_eq(|| 0);
    let search = use_state_eq(String::new);
    let (columns, first) = match source {
        Source::Volume(..) => (COLUMNS, COLUMNS.len() - 1),
        Source::Tables(_) => (lists::COLUMNS, 0),
    };
    let sort = use_state_eq(|| (first, false));
    let labels = use_memo(source.clone(), |source| {
        let Source::Volume(_, diagnosis) = source else {
            return None;
        };
        Some(FILTERS.map(|(name, matches)| {
            let groups = diagnosis.groups.iter();
            let count = groups.filter(|group| matches(&group.report)).count();
            format!("{} {}", t(name), grouped(count as u64))
        }))
    });
    let rows = Same(use_memo(
        (source.clone(), *filter, search.to_lowercase(), *sort),
        |(source, filter, search, sort)| match source {
            Source::Volume(_, diagnosis) => {
                visible_rows(&diagnosis.groups, FILTERS[*filter].1, search, *sort)
            }
            Source::Tables(opened) => {
                let groups = &opened.report.groups;
                let matches = |at: &usize| groups[*at].group_id.to_lowercase().contains(search);
                let order = |a: usize, b: usize| lists::compare(sort.0, &groups[a], &groups[b]);
                ordered((0..groups.len()).filter(matches).collect(), sort.1, order)
            }
        },
    ));
    let table = (source.clone(), rows.clone());
    let cells = use_callback(table.clone(), |row: usize, (source, rows)| match source {
        Source::Volume(_, diagnosis) => cells(&diagnosis.groups[rows[row]]),
        Source::Tables(opened) => lists::cells(&opened.report.groups[rows[row]]),
    });
    let onselect =
        use_callback((table, on_navigate.clone()), |row: usize, ((source, rows), on_navigate)| {
            let id = rows.get(row).map(|index| source.group_id(*index));
            on_navigate.emit(Navigation::Select(id.map(|id| Selection::Group(id.into()))));
        });
    use_commands(keys::DIAGNOSE_GROUPS, || {
        vec![
            Command::new(
                t(keys::DIAGNOSE_SEARCH_GROUPS),
                Callback::from(|()| dom::focus(".diagnose-filters input")),
            )
            .keys(&["/"]),
        ]
    });
    let (set_filter, set_search, set_sort) = (filter.setter(), search.setter(), sort.setter());
    html! {
        <div class="stack diagnose-groups">
            <div class="row diagnose-filters">
                if let Some(labels) = &*labels { <Segmented label={t(keys::DIAGNOSE_FILTER)} options={labels.to_vec()} selected={*filter} on_select={move |index| set_filter.set(index)} /> }
                <input type="search" aria-label={t(keys::DIAGNOSE_SEARCH_GROUPS)} placeholder={t(keys::DIAGNOSE_SEARCH_GROUPS)}
                    value={(*search).clone()} oninput={move |event: InputEvent| set_search.set(dom::value(&event))} />
            </div>
            if !rows.is_empty() {
                <Rows label={t(keys::DIAGNOSE_GROUPS)} {columns} count={rows.len()} {cells} {onselect} sort={*sort}
                    onsort={move |sort| set_sort.set(sort)} selected={rows.iter().position(|index| Some(*index) == *selected)} />
            } else if let Source::Tables(opened) = source {
                <p class="card" role="status">{ if search.is_empty() { t(keys::TABLES_NO_GROUPS) } else { sentence(&explain(&opened.tables, &Default::default(), &search, None).headline) } }</p>
            }
            if labels.is_none() && !rows.is_empty() { <p class="hint">{ t(keys::TABLES_LEGEND) }</p> }
            <p class="hint" role="status">{ say(keys::DIAGNOSE_GROUP_COUNT).count("shown", rows.len()).count("total", source.group_count()).text() }</p>
        </div>
    }
}

fn visible_rows(
    groups: &[GroupRow],
    filter: Filter,
    search: &str,
    (column, descending): Sort,
) -> Vec<usize> {
    let matches = |group: &GroupReport| {
        filter(group) && (search.is_empty() || group.group_id.to_lowercase().contains(search))
    };
    let indexes = (0..groups.len()).filter(|index| matches(&groups[*index].report)).collect();
    ordered(indexes, descending, |left, right| compare(column, &groups[left], &groups[right]))
}

/// Ascending order puts the problems of a column first.
fn compare(column: usize, left: &GroupRow, right: &GroupRow) -> Ordering {
    let (a, b) = (&left.report, &right.report);
    let offsets =
        |group: &GroupReport| group.file.as_ref().map(|file| (file.loads, file.reachable_offsets));
    match column {
        0 => a.group_id.cmp(&b.group_id),
        1 => (a.served, &a.coordinator).cmp(&(b.served, &b.coordinator)),
        2 => b.entries.cmp(&a.entries),
        3 => (!differs_from_hash(a), &a.hash_coordinator)
            .cmp(&(!differs_from_hash(b), &b.hash_coordinator)),
        4 => offsets(a).cmp(&offsets(b)),
        5 => left.fence.cmp(&right.fence),
        _ => (left.worst.is_none(), left.worst).cmp(&(right.worst.is_none(), right.worst)),
    }
}

fn cells(row: &GroupRow) -> Html {
    let group = &row.report;
    let broker = |id: &Option<String>| ui::name(id.as_deref().unwrap_or(MISSING));
    let placement = match group.tier {
        Tier::Explicit => t(keys::DIAGNOSE_PINNED),
        Tier::Hash => t(keys::DIAGNOSE_BY_HASH),
        Tier::None => MISSING.to_owned(),
    };
    let offsets = match &group.file {
        Some(file) if file.loads => grouped(file.reachable_offsets.into()),
        Some(_) => t(keys::DIAGNOSE_UNREADABLE),
        None => MISSING.to_owned(),
    };
    let fence = row.fence.map(|fence| {
        let (version, epoch) = (fence.assignment_version, fence.controller_epoch);
        format!("v{version}, epoch {epoch}")
    });
    html! {
        <>
            <td title={group.group_id.clone()}>{ ui::name(&group.group_id) }</td>
            <td>{ broker(&group.coordinator) }if !group.served && group.coordinator.is_some() { { " " }<span role="img" aria-label={t(keys::CLUSTER_NO_COORDINATOR)} title={t(keys::CLUSTER_NO_COORDINATOR)}>{ ui::icon_as("err", "answer-error") }</span> }</td>
            <td>{ placement }if group.entries > 1 { { format!(" ×{}", group.entries) } }</td>
            <td>if differs_from_hash(group) { { "≠ " } }{ broker(&group.hash_coordinator) }</td>
            <td class="number">{ offsets }</td>
            <td>{ fence.as_deref().unwrap_or(MISSING) }</td>
            <td>
                if let Some((severity, code)) = row.worst { { severity_icon(severity) }{ " " }{ code } }
                if row.finding_count > 1 { { format!(" +{}", row.finding_count - 1) } }
            </td>
        </>
    }
}

fn differs_from_hash(group: &GroupReport) -> bool {
    group.entries > 0 && group.coordinator != group.hash_coordinator
}

type Filter = fn(&GroupReport) -> bool;

const FILTERS: [(Key, Filter); 6] = [
    (keys::DIAGNOSE_ALL, |_| true),
    (keys::DIAGNOSE_PINNED, |group| group.tier == Tier::Explicit),
    (keys::DIAGNOSE_BY_HASH, |group| group.tier == Tier::Hash),
    (keys::CLUSTER_NO_COORDINATOR, |group| !group.served),
    (keys::DIAGNOSE_DIFFERS, differs_from_hash),
    (keys::DIAGNOSE_UNREADABLE, |group| group.file.as_ref().is_some_and(|file| !file.loads)),
];

const COLUMNS: &[Column] = &[
    column(keys::SHARE_GROUP, "diagnose-wide"),
    column(keys::CLUSTER_COLUMN_COORDINATOR, "diagnose-medium"),
    column(keys::CLUSTER_COLUMN_PLACEMENT, ""),
    column(keys::CLUSTER_COLUMN_HASH, ""),
    column(keys::DIAGNOSE_OFFSETS, "number"),
    column(keys::DIAGNOSE_FENCE, "diagnose-medium"),
    column(keys::DIAGNOSE_FINDINGS, "diagnose-wide"),
];

#[cfg(test)]
mod tests {
    use orrery_analysis::volume::{File, Volume};

    use super::*;
    use crate::app::progress::block_on;
    use crate::tools::evidence::diagnosis::Diagnosis;

    #[test]
    fn groups_are_filtered_and_sorted_by_every_column() {
        let assignment = r#"{"controllerEpoch":1,"assignmentVersion":1,"generatedAt":"t","controller":"b",
            "brokers":[{"id":"b","health":"alive","lastSeen":"t"},{"id":"c","health":"dead","lastSeen":"t"}],
            "partitions":[],"consumerGroups":[{"groupId":"lost","broker":"c","epoch":1},{"groupId":"kept","broker":"b","epoch":1}]}"#;
        let fenced = r#"{"offsets":{"t/0":1,"t/1":2},"fence":{"controller_epoch":1,"assignment_version":1}}"#;
        let volume = Volume::read(vec![
            File::new("assignment.json", assignment),
            File::new("__consumer_offsets/kept.json", fenced),
            File::new("__consumer_offsets/Idle.json", r#"{"offsets":{"t/0":1}}"#),
            File::new("__consumer_offsets/torn.json", "{"),
        ]);
        let groups = block_on(async |task| {
            Diagnosis::of(&volume.into(), &Default::default(), Default::default(), task).await
        })
        .unwrap()
        .groups;
        let ids = |filter: usize, search, sort| {
            let rows = visible_rows(&groups, FILTERS[filter].1, search, sort).into_iter();
            rows.map(|index| groups[index].report.group_id.as_str()).collect::<Vec<_>>().join(" ")
        };
        assert_eq!(
            [0, 1, 2, 3, 4, 5, 6].map(|column| ids(0, "", (column, false))),
            [
                "Idle kept lost torn",
                "lost Idle kept torn",
                "kept lost Idle torn",
                "lost Idle kept torn",
                "lost torn Idle kept",
                "Idle lost torn kept",
                "lost torn Idle kept"
            ]
        );
        assert_eq!(
            [1, 2, 3, 4, 5].map(|filter| ids(filter, "", (0, true))),
            ["lost kept", "torn Idle", "lost", "lost", "torn"]
        );
        assert_eq!(ids(0, "idl", (0, false)), "Idle");
    }
}
