//! Every group of the volume: sorted, filtered, and as many as there are.

use std::cmp::Ordering;
use std::sync::Arc;

use orrery::ownership::Tier;
use orrery::volume::report::{GroupReport, Report};
use yew::prelude::*;

use super::findings::mark;
use super::selected;
use crate::app::Shared;
use crate::app::messages::{Key, keys, say, t};
use crate::app::open::{Aside, Opened};
use crate::app::state::{Action, OnlyGroups, Selected, Survey};
use crate::widgets::rows::{Column, Rows, ordered};
use crate::widgets::same::Same;
use crate::widgets::ui;

/// The table with its filters.
#[component]
pub fn Groups(shared: &Shared) -> Html {
    let look = &shared.state.survey;
    let volume = shared.state.volume.clone().map(Same);
    let counts = use_memo(volume.clone(), |volume| {
        volume.as_ref().map(|volume| counts(&volume.report))
    });
    let places = use_memo(
        (volume.clone(), look.only, look.find.clone(), look.sort),
        |(volume, only, find, sort)| match volume {
            Some(volume) => places(volume, *only, find, *sort),
            None => Vec::new(),
        },
    );
    let cells = use_callback(
        (volume.clone(), places.clone()),
        |row: usize, (volume, places)| {
            let cells = || {
                let (volume, at) = (volume.as_ref()?, *places.get(row)?);
                Some(cells(
                    volume,
                    volume.report.groups.get(at)?,
                    volume.groups.get(at)?,
                ))
            };
            cells().unwrap_or_default()
        },
    );
    let onselect = use_callback((volume.clone(), places.clone()), {
        let dispatch = shared.dispatch.clone();
        move |row: usize, (volume, places)| {
            let at = places.get(row).copied().unwrap_or(usize::MAX);
            let group = volume
                .as_ref()
                .and_then(|volume| volume.report.groups.get(at));
            let group = group.map(|group| Selected::Group(Arc::from(group.group_id.as_str())));
            dispatch.dispatch(Action::Select(group));
        }
    });
    let Some(volume) = &volume else {
        return Html::default();
    };
    let chosen = selected(shared, volume);
    let selected = chosen.and_then(|at| places.iter().position(|place| *place == at));
    let sorted = look.clone();
    let onsort = shared.map(move |sort| {
        Action::Survey(Survey {
            sort,
            ..sorted.clone()
        })
    });
    let typed = look.clone();
    let oninput = shared.map(move |event: InputEvent| {
        let find = ui::typed(&event);
        Action::Survey(Survey {
            find,
            ..typed.clone()
        })
    });
    html! {
        <section class="panel gt" aria-label={t(keys::GROUPS)}>
            <header>
                <h2>{ t(keys::GROUPS) }</h2>
                <span class="kinds" role="group" aria-label={t(keys::FILTER)}>{ for KINDS.iter().zip(counts.unwrap_or_default()).map(|((only, name), count)| {
                    let onclick = shared.on(Action::Survey(Survey { only: *only, ..look.clone() }));
                    html! {
                        <button key={name.id} type="button" class="toggle" aria-pressed={(look.only == *only).to_string()} {onclick}>{ t(*name) }<b>{ orrery::base::messages::grouped(count as u64) }</b></button>
                    }
                }) }</span>
                <label class="field">{ ui::icon("search") }<input id="find" type="search" aria-label={t(keys::FIND)} placeholder={t(keys::FIND)} value={look.find.to_string()} {oninput} /><kbd>{ "/" }</kbd></label>
                <span class="vh" role="status">{ say(keys::TABLE_CAPTION).count("shown", places.len() as u64).count("total", volume.groups.len() as u64).text() }</span>
            </header>
            if places.is_empty() {
                <p class="files">{ t(keys::NO_GROUP_FITS) }</p>
            } else {
                <Rows label={t(keys::GROUPS)} columns={COLUMNS} count={places.len()} {cells} sort={look.sort} {onsort} {selected} {onselect} />
            }
        </section>
    }
}

fn counts(report: &Report) -> [usize; 6] {
    KINDS.map(|(only, _)| report.groups.iter().filter(|group| is(group, only)).count())
}

fn is(group: &GroupReport, only: OnlyGroups) -> bool {
    match only {
        OnlyGroups::All => true,
        OnlyGroups::Entry => group.tier == Tier::Explicit,
        OnlyGroups::Hash => group.tier == Tier::Hash,
        OnlyGroups::Unserved => !group.served,
        OnlyGroups::Differs => differs(group),
        OnlyGroups::Unreadable => group.file.is_some_and(|file| !file.loads),
    }
}

/// Whether its entry and the hash name two brokers.
pub fn differs(group: &GroupReport) -> bool {
    group.entries > 0 && group.owner != group.hash_answer
}

/// Places in the report of the groups to show, in their order.
fn places(
    volume: &Opened,
    only: OnlyGroups,
    find: &str,
    (column, from_end): (usize, bool),
) -> Vec<usize> {
    let find = find.to_lowercase();
    let groups = &volume.report.groups;
    let wanted = groups.iter().enumerate().filter(|(_, group)| {
        is(group, only) && (find.is_empty() || group.group_id.to_lowercase().contains(&find))
    });
    let places = wanted.map(|(at, _)| at).collect();
    let both = |at: usize| groups.get(at).zip(volume.groups.get(at));
    ordered(places, from_end, |left, right| {
        match (both(left), both(right)) {
            (Some(left), Some(right)) => compare(column, left, right),
            _ => Ordering::Equal,
        }
    })
}

fn compare(
    column: usize,
    (left, left_aside): (&GroupReport, &Aside),
    (right, right_aside): (&GroupReport, &Aside),
) -> Ordering {
    let tier = |group: &GroupReport| match group.tier {
        Tier::Explicit => 0,
        Tier::Hash => 1,
        Tier::None => 2,
    };
    // What does not load comes before what has no offsets.
    let offsets = |group: &GroupReport| group.file.map(|file| (file.loads, file.reachable_offsets));
    // From the end, so that the worst is the greatest; of equal ones the earlier code.
    let worst = |aside: &Aside| {
        aside
            .worst
            .map(|(severity, code)| (std::cmp::Reverse(severity), std::cmp::Reverse(code)))
    };
    match column {
        1 => (left.served, &left.owner).cmp(&(right.served, &right.owner)),
        2 => tier(left).cmp(&tier(right)),
        3 => (!differs(left), &left.hash_answer).cmp(&(!differs(right), &right.hash_answer)),
        4 => offsets(left).cmp(&offsets(right)),
        5 => left_aside.fence.cmp(&right_aside.fence),
        6 => worst(left_aside).cmp(&worst(right_aside)),
        _ => left.group_id.cmp(&right.group_id),
    }
}

fn cells(volume: &Opened, group: &GroupReport, aside: &Aside) -> Html {
    let (class, icon) = ui::tier_mark(group.tier);
    let tier = match group.tier {
        Tier::Explicit => keys::TIER_ENTRY_PLAIN,
        Tier::Hash => keys::TIER_HASH_SHORT,
        Tier::None => keys::TIER_NONE,
    };
    let offsets = match group.file {
        Some(file) if !file.loads => html! { <span class="un">{ t(keys::DOES_NOT_LOAD) }</span> },
        Some(file) => {
            html! { {orrery::base::messages::grouped(u64::from(file.reachable_offsets))} }
        }
        None => dash(),
    };
    let newest = (
        volume.report.controller_epoch,
        volume.report.assignment_version,
    );
    html! {
        <>
            <td class="g" title={group.group_id.clone()}>{ ui::name(&group.group_id) }</td>
            <td>{ coordinator(&volume.report, group) }</td>
            <td class={class}>{ ui::icon(icon) }{ t(tier) }if group.entries > 1 { { format!(" ×{}", group.entries) } }</td>
            <td class={classes!(differs(group).then_some("ne"))}>{ if differs(group) { "≠ " } else { "" } }{ group.hash_answer.as_deref().map_or_else(dash, ui::name) }</td>
            <td class="n">{ offsets }</td>
            <td class="mono">{ match aside.fence {
                Some(fence) => {
                    let is_newer = (Some(fence.controller_epoch), Some(fence.assignment_version)) > newest;
                    html! { <span class={classes!(is_newer.then_some("un"))}>{ format!("{}/{}", fence.controller_epoch, fence.assignment_version) }</span> }
                }
                None => dash(),
            } }</td>
            <td class="fx">{ match aside.worst {
                Some((severity, code)) => {
                    let (icon, class) = mark(severity);
                    html! { <><span class={class}>{ ui::icon(icon) }</span>{ code }if aside.findings > 1 { <b>{ format!(" +{}", aside.findings - 1) }</b> }</> }
                }
                None => Html::default(),
            } }</td>
        </>
    }
}

fn coordinator(report: &Report, group: &GroupReport) -> Html {
    let Some(owner) = &group.owner else {
        return html! { <span class="un">{ t(keys::NOBODY) }</span> };
    };
    let row = report.brokers.iter().find(|broker| broker.id == *owner);
    html! {
        <>
            { ui::slot_number(row.map(|row| row.slot), "xs") }{ ui::name(owner) }
            if !group.served { { " " }<span class="un">{ row.map_or_else(|| t(keys::NO_ROW), |row| ui::health_word(row.health)) }</span> }
        </>
    }
}

fn dash() -> Html {
    html! { <span class="dim">{ "–" }</span> }
}

const KINDS: [(OnlyGroups, Key); 6] = [
    (OnlyGroups::All, keys::ALL),
    (OnlyGroups::Entry, keys::ONLY_ENTRY),
    (OnlyGroups::Hash, keys::ONLY_HASH),
    (OnlyGroups::Unserved, keys::ONLY_UNSERVED),
    (OnlyGroups::Differs, keys::DIFFERS),
    (OnlyGroups::Unreadable, keys::ONLY_UNREADABLE),
];

const COLUMNS: &[Column] = &[
    Column {
        name: keys::COLUMN_GROUP,
        class: "c-g",
    },
    Column {
        name: keys::COLUMN_COORDINATOR,
        class: "c-b",
    },
    Column {
        name: keys::COLUMN_TIER,
        class: "c-t",
    },
    Column {
        name: keys::COLUMN_HASH,
        class: "c-b",
    },
    Column {
        name: keys::COLUMN_OFFSETS,
        class: "c-r",
    },
    Column {
        name: keys::COLUMN_FENCE,
        class: "c-f",
    },
    Column {
        name: keys::COLUMN_FINDINGS,
        class: "c-x",
    },
];

#[cfg(test)]
mod tests {
    use orrery::volume::{File, FileKind};

    use super::*;
    use crate::app::state::FINDINGS_COLUMN;

    #[test]
    fn groups_are_filtered_and_sorted_by_every_column() {
        let file = |path: &str, text: &str| File {
            path: path.to_owned(),
            kind: FileKind::File,
            text: Some(text.to_owned()),
            problem: None,
        };
        let assignment = r#"{"controllerEpoch":1,"assignmentVersion":1,"generatedAt":"t","controller":"b",
            "brokers":[{"id":"b","health":"alive","lastSeen":"t"},{"id":"c","health":"dead","lastSeen":"t"}],
            "partitions":[],"consumerGroups":[{"groupId":"lost","broker":"c","epoch":1},{"groupId":"kept","broker":"b","epoch":1}]}"#;
        let fenced = r#"{"offsets":{"t/0":1,"t/1":2},"fence":{"controller_epoch":1,"assignment_version":1}}"#;
        let files = vec![
            file("assignment.json", assignment),
            file("__consumer_offsets/kept.json", fenced),
            file("__consumer_offsets/Quiet.json", r#"{"offsets":{"t/0":1}}"#),
            file("__consumer_offsets/torn.json", "{"),
        ];
        let volume = Opened::new("v".to_owned(), files, Vec::new());
        assert_eq!(counts(&volume.report), [4, 2, 2, 1, 1, 1]);
        let shown = |only, find, sort| {
            let places = places(&volume, only, find, sort);
            let id = |at: usize| volume.report.groups[at].group_id.as_str();
            places.into_iter().map(id).collect::<Vec<_>>()
        };
        let all = |column, from_end| shown(OnlyGroups::All, "", (column, from_end));
        assert_eq!(all(0, false), ["Quiet", "kept", "lost", "torn"]);
        assert_eq!(all(0, true), ["torn", "lost", "kept", "Quiet"]);
        assert_eq!(all(1, false), ["lost", "Quiet", "kept", "torn"]);
        assert_eq!(all(2, false), ["kept", "lost", "Quiet", "torn"]);
        assert_eq!(all(3, false), ["lost", "Quiet", "kept", "torn"]);
        assert_eq!(all(4, true), ["kept", "Quiet", "torn", "lost"]);
        assert_eq!(all(5, true), ["kept", "Quiet", "lost", "torn"]);
        assert_eq!(
            all(FINDINGS_COLUMN, true),
            ["lost", "torn", "Quiet", "kept"]
        );
        assert_eq!(shown(OnlyGroups::Hash, "QUI", (0, false)), ["Quiet"]);
        assert_eq!(shown(OnlyGroups::Unserved, "", (0, false)), ["lost"]);
    }
}
