//! Numbers first: how many groups, how many in trouble, and how they are spread over the brokers.

use std::cmp::Reverse;

use orrery::assignment::Health;
use orrery::base::collect::grouped;
use orrery::kaas::movement::Move;
use orrery::ownership::Tier;
use orrery::volume::report::Report;
use yew::prelude::*;

use super::groups::differs;
use crate::app::Shared;
use crate::app::messages::{Key, keys, say, t};
use crate::app::open::Opened;
use crate::app::state::{Action, OnlyGroups, Survey};
use crate::widgets::same::Same;
use crate::widgets::ui;

/// The totals. Those that count groups in trouble lead to them.
#[component]
pub fn Tiles(shared: &Shared) -> Html {
    let volume = shared.state.volume.clone().map(Same);
    let sums = use_memo(volume.clone(), |volume| {
        volume.as_ref().map(|volume| Sums::of(volume))
    });
    let (Some(volume), Some(sums)) = (&volume, &*sums) else {
        return Html::default();
    };
    let totals = volume.report.totals;
    let tiers = say(keys::BY_ENTRY_AND_HASH)
        .count("entries", totals.explicit)
        .count("hash", totals.hash);
    let files = say(keys::OF_GROUP_FILES).count("count", totals.files);
    let tile = |only: Option<OnlyGroups>, count: usize, is_bad: bool, label: Key, small: String| {
        let inside = html! {
            <>
                <b class={classes!((is_bad && count > 0).then_some("err"))}>{ orrery::base::messages::grouped(count as u64) }</b>
                <span>{ t(label) }</span><small>{ small }</small>
            </>
        };
        match only.filter(|_| count > 0) {
            Some(only) => {
                let look = Survey {
                    only,
                    ..shared.state.survey.clone()
                };
                html! { <button type="button" class="tt" title={t(keys::SHOW_THESE)} onclick={shared.on(Action::Survey(look))}>{ inside }</button> }
            }
            None => html! { <div class="tt">{ inside }</div> },
        }
    };
    html! {
        <section class="panel tot" aria-label={t(keys::TOTALS)}>
            { tile(None, volume.groups.len(), false, keys::TOTAL_GROUPS, tiers.text()) }
            { tile(Some(OnlyGroups::Unserved), sums.unserved, true, keys::TOTAL_UNSERVED, sums.names.clone()) }
            { tile(None, volume.next.len(), false, keys::TOTAL_MOVES, sums.moves.clone()) }
            { tile(Some(OnlyGroups::Unreadable), sums.unreadable, true, keys::TOTAL_UNREADABLE, files.text()) }
            { tile(Some(OnlyGroups::Differs), sums.differs, false, keys::TOTAL_DIFFERS, t(keys::MOVES_IF_LOST)) }
            if !volume.next.is_empty() { <p>{ t(keys::NEXT_ASSUMES) }</p> }
        </section>
    }
}

/// What the totals need a look at every group for.
struct Sums {
    unserved: usize,
    /// The first that are not served.
    names: String,
    /// Where groups move at the next recompute.
    moves: String,
    unreadable: usize,
    differs: usize,
}

impl Sums {
    fn of(volume: &Opened) -> Self {
        let groups = || volume.report.groups.iter();
        let unserved = groups().filter(|group| !group.served);
        let unserved: Vec<&str> = unserved.map(|group| group.group_id.as_str()).collect();
        let unreadable = groups().filter(|group| group.file.is_some_and(|file| !file.loads));
        Self {
            unserved: unserved.len(),
            names: some_of(&unserved),
            moves: destinations(&volume.next),
            unreadable: unreadable.count(),
            differs: groups().filter(|group| differs(group)).count(),
        }
    }
}

/// The first names, and how many more there are.
fn some_of(names: &[&str]) -> String {
    let shown: Vec<String> = names
        .iter()
        .take(NAMED)
        .map(|name| crate::app::names::shown(name))
        .collect();
    match names.len().saturating_sub(NAMED) {
        0 => shown.join(", "),
        more => say(keys::AND_MORE_NAMES)
            .name("names", &shown.join(", "))
            .count("count", more as u64)
            .text(),
    }
}

/// Where groups move, the most first.
fn destinations(moves: &[Move]) -> String {
    let mut to = grouped(moves.iter().map(|one| (one.to.as_deref(), ())));
    to.sort_by_key(|(_, moves)| Reverse(moves.len()));
    let to = to.iter().take(NAMED).map(|(broker, moves)| {
        let nobody = t(keys::NOBODY);
        say(keys::TO_BROKER)
            .name("broker", broker.unwrap_or(&nobody))
            .count("count", moves.len() as u64)
            .text()
    });
    to.collect::<Vec<_>>().join(", ")
}

/// What [`Coordinators`] gets.
#[derive(Clone, PartialEq, Properties)]
pub struct Whose {
    /// The volume.
    pub volume: Same<Opened>,
}

/// The brokers with what they coordinate, as bars and numbers.
#[component]
pub fn Coordinators(whose: &Whose) -> Html {
    let report = &whose.volume.report;
    let loads = loads(report);
    let most = loads.iter().map(Load::all).max().unwrap_or_default().max(1);
    let hint = loads
        .iter()
        .find(|load| Some(&load.id) == report.controller.as_ref());
    let hint = hint.and_then(|load| {
        let order = say(keys::SLOTS_IN_TEXT_ORDER).name("broker", &load.id);
        Some(order.count("slot", load.slot?).text())
    });
    html! {
        <section class="panel dist" aria-label={t(keys::COORDINATORS)}>
            <header><h2>{ t(keys::COORDINATORS) }</h2><span class="dim">{ hint }</span></header>
            <div class="dscroll" tabindex="0"><table>
                <thead class="vh"><tr>{ for HEADINGS.iter().map(|key| html! { <th scope="col" key={key.id}>{ t(*key) }</th> }) }</tr></thead>
                <tbody>{ for loads.iter().enumerate().map(|(at, load)| row(report, at, load, most)) }</tbody>
            </table></div>
        </section>
    }
}

fn row(report: &Report, at: usize, load: &Load, most: usize) -> Html {
    let share = |count: usize| format!("{}%", ui::decimal(100.0 * count as f64 / most as f64));
    let grouped = |count: usize| orrery::base::messages::grouped(count as u64);
    html! {
        <tr key={at}>
            <td>{ ui::slot_number(load.slot, "sm") }</td>
            <th scope="row" title={load.id.clone()}>{ ui::name(&load.id) }if report.controller.as_ref() == Some(&load.id) { <span title={t(keys::CONTROLLER)}>{ ui::icon("crown") }</span><span class="vh">{ t(keys::CONTROLLER) }</span> }</th>
            <td>{ match load.health {
                Some(health) => ui::health_pill(health),
                None => html! { <span class="pill err">{ ui::icon("warn") }{ t(keys::NO_ROW) }</span> },
            } }</td>
            <td class="bar"><svg aria-hidden="true" height="14">
                if !load.is_served() {
                    <line class="un" x2={share(load.all())} y1="7" y2="7" />
                } else {
                    if load.entries > 0 { <rect class="e" width={share(load.entries)} height="14" rx="2" /> }
                    if load.hash > 0 { <rect class="h" x={share(load.entries)} y="1" width={share(load.hash)} height="12" rx="2" /> }
                }
            </svg></td>
            <td class="n"><b>{ grouped(load.all()) }</b></td>
            <td class="eh"><span title={t(keys::FACT_ENTRIES)}>{ ui::icon("pin") }</span>{ grouped(load.entries) }</td>
            <td class="eh"><span title={t(keys::FACT_HASH)}>{ ui::icon("hash") }</span>{ grouped(load.hash) }</td>
            <td class="un">if !load.is_served() && load.all() > 0 { { say(keys::COUNT_UNSERVED).count("count", load.all() as u64).text() } }</td>
        </tr>
    }
}

/// What one broker coordinates.
#[derive(Clone, Debug, PartialEq, Eq)]
struct Load {
    id: String,
    slot: Option<u32>,
    /// `None`: entries name it, and it has no row.
    health: Option<Health>,
    entries: usize,
    hash: usize,
}

impl Load {
    fn all(&self) -> usize {
        self.entries + self.hash
    }

    fn is_served(&self) -> bool {
        matches!(self.health, Some(Health::Alive | Health::Draining))
    }
}

/// The rows in slot order, then the brokers that only entries name.
fn loads(report: &Report) -> Vec<Load> {
    let mut loads: Vec<Load> = report
        .brokers
        .iter()
        .map(|broker| Load {
            id: broker.id.clone(),
            slot: Some(broker.slot),
            health: Some(broker.health),
            entries: broker.explicit as usize,
            hash: broker.groups.saturating_sub(broker.explicit) as usize,
        })
        .collect();
    let without_row = report.groups.iter().filter(|group| !group.served);
    let without_row = without_row.filter_map(|group| Some((group.owner.as_deref()?, group.tier)));
    for (id, tiers) in grouped(without_row) {
        if report.brokers.iter().all(|broker| broker.id != id) {
            let entries = tiers.iter().filter(|tier| **tier == Tier::Explicit).count();
            loads.push(Load {
                id: id.to_owned(),
                slot: None,
                health: None,
                entries,
                hash: tiers.len() - entries,
            });
        }
    }
    loads
}

const HEADINGS: [Key; 8] = [
    keys::FACT_SLOT,
    keys::COLUMN_BROKER,
    keys::COLUMN_HEALTH,
    keys::COLUMN_SHARE,
    keys::COORDINATES,
    keys::FACT_ENTRIES,
    keys::FACT_HASH,
    keys::TOTAL_UNSERVED,
];

/// Things that a total names at most.
const NAMED: usize = 3;

#[cfg(test)]
mod tests {
    use orrery::volume::report::analyze;
    use orrery::volume::{File, FileKind, Volume};

    use super::*;

    #[test]
    fn brokers_without_a_row_come_last() {
        let text = r#"{"controllerEpoch":1,"assignmentVersion":1,"generatedAt":"t","controller":"b",
            "brokers":[{"id":"b","health":"alive","lastSeen":"t"},{"id":"c","health":"dead","lastSeen":"t"}],"partitions":[],
            "consumerGroups":[{"groupId":"1","broker":"x","epoch":1},{"groupId":"2","broker":"c","epoch":1},
                {"groupId":"3","broker":"x","epoch":1},{"groupId":"4","broker":"b","epoch":1}]}"#;
        let report = analyze(&Volume::read(vec![File {
            path: "assignment.json".to_owned(),
            kind: FileKind::File,
            text: Some(text.to_owned()),
            problem: None,
        }]));
        let load = |id: &str, slot, health, entries| Load {
            id: id.to_owned(),
            slot,
            health,
            entries,
            hash: 0,
        };
        assert_eq!(
            loads(&report),
            [
                load("b", Some(0), Some(Health::Alive), 1),
                load("c", Some(1), Some(Health::Dead), 1),
                load("x", None, None, 2),
            ]
        );
    }

    #[test]
    fn the_first_names_stand_for_all() {
        assert_eq!(some_of(&["a", "b"]), "a, b");
        assert_eq!(some_of(&["a", "", "c", "d", "e"]), "a, \"\", c and 2 more");
    }
}
