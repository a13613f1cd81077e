//! The table twin of the stage: one row a group, with the stage's selection and filters.

use std::cmp::Ordering;

use yew::prelude::*;

use super::chip;
use crate::app::Shared;
use crate::app::messages::{keys, say, t};
use crate::app::state::{Action, Selected, State};
use crate::views::cluster::model::scene::{Chip, Scene, Shown};
use crate::widgets::rows::{Column, Rows, Sort, ordered};
use crate::widgets::ui;

/// The table.
#[component]
pub fn Table(shared: &Shared) -> Html {
    let state = &shared.state;
    let sort = use_state_eq(|| (0, false));
    let places = use_memo(
        (state.scene.clone(), state.find.clone(), state.marks, *sort),
        |(scene, _, _, sort)| places(&scene.0, state, *sort),
    );
    let cells = use_callback(
        (state.scene.clone(), places.clone()),
        |row: usize, (scene, places)| chip_at(scene, places, row).map(cells).unwrap_or_default(),
    );
    let onselect = use_callback((state.scene.clone(), places.clone()), {
        let dispatch = shared.dispatch.clone();
        move |row: usize, (scene, places)| {
            let group = chip_at(scene, places, row).map(|chip| Selected::Group(chip.id.clone()));
            dispatch.dispatch(Action::Select(group));
        }
    });
    let chips = &state.scene.0.chips;
    let selected = match &state.selected {
        Some(Selected::Group(id)) => {
            let is_it = |at: &usize| chips.get(*at).is_some_and(|chip| chip.id == *id);
            places.iter().position(is_it)
        }
        _ => None,
    };
    let setter = sort.setter();
    html! {
        <div class="scroll twin">
            <p role="status">{ say(keys::TABLE_CAPTION).count("shown", places.len() as u64).count("total", chips.len() as u64).text() }</p>
            if !places.is_empty() {
                <Rows label={t(keys::TABLE)} columns={COLUMNS} count={places.len()} {cells} sort={*sort} onsort={Callback::from(move |sort| setter.set(sort))} {selected} {onselect} />
            }
        </div>
    }
}

fn chip_at<'a>(scene: &'a Shown, places: &[usize], row: usize) -> Option<&'a Chip> {
    scene.0.chips.get(*places.get(row)?)
}

/// Places in the scene of the groups that the stage's filters leave, in the wanted order.
fn places(scene: &Scene, state: &State, (column, from_end): Sort) -> Vec<usize> {
    let filter = state.filter();
    let chips = scene.chips.iter().enumerate();
    let chips = chips.filter(|(_, chip)| filter.finds(&chip.id, chip.marks()));
    let places = chips.map(|(at, _)| at).collect();
    ordered(places, from_end, |left, right| {
        match (scene.chips.get(left), scene.chips.get(right)) {
            (Some(left), Some(right)) => compare(column, left, right),
            _ => Ordering::Equal,
        }
    })
}

fn compare(column: usize, left: &Chip, right: &Chip) -> Ordering {
    let from = |chip: &Chip| chip.moved.as_ref().map(|origin| origin.broker.clone());
    match column {
        1 => left.coordinator.cmp(&right.coordinator),
        2 => left.slot.cmp(&right.slot),
        3 => (left.tier.as_str(), left.epoch).cmp(&(right.tier.as_str(), right.epoch)),
        4 => (!left.differs(), &left.hash).cmp(&(!right.differs(), &right.hash)),
        // Those that moved first.
        5 => (from(left).is_none(), from(left)).cmp(&(from(right).is_none(), from(right))),
        6 => left.state.cmp(&right.state),
        7 => (left.ghosts.is_empty(), &left.ghosts).cmp(&(right.ghosts.is_empty(), &right.ghosts)),
        _ => left.id.cmp(&right.id),
    }
}

fn cells(chip: &Chip) -> Html {
    let dash = || html! { <span class="dim">{ "–" }</span> };
    let broker = |id: Option<&str>| id.map_or_else(dash, ui::name);
    let (tier, icon) = ui::tier_mark(chip.tier);
    html! {
        <>
            <td class="g" title={chip.id.to_string()}>{ ui::name(&chip.id) }</td>
            <td>{ match &chip.coordinator {
                Some(id) => ui::name(id),
                None => html! { <span class="un">{ t(keys::NOBODY) }</span> },
            } }</td>
            <td class="mono">{ chip.slot.map_or_else(dash, |slot| html! { {slot} }) }</td>
            <td class={tier}>{ ui::icon(icon) }{ chip::tier_words(chip).text() }</td>
            <td class={classes!(chip.differs().then_some("ne"))}>{ if chip.differs() { "≠ " } else { "" } }{ broker(chip.hash.as_deref()) }</td>
            <td class="fr">{ match &chip.moved {
                Some(origin) => html! { <>{ "◂ " }{ broker(origin.broker.as_deref()) }</> },
                None => dash(),
            } }</td>
            <td>{ chip::state_words(chip) }</td>
            <td>{ for chip.ghosts.iter().map(|id| html! { <>{ ui::name(id) }{ " " }</> }) }</td>
        </>
    }
}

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
        name: keys::COLUMN_SLOT,
        class: "c-n",
    },
    Column {
        name: keys::COLUMN_TIER,
        class: "c-t2",
    },
    Column {
        name: keys::COLUMN_HASH,
        class: "c-b",
    },
    Column {
        name: keys::COLUMN_FROM,
        class: "c-b",
    },
    Column {
        name: keys::COLUMN_STATE,
        class: "c-s",
    },
    Column {
        name: keys::COLUMN_GHOSTS,
        class: "c-b",
    },
];
