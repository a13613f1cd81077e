//! Groups: find one, add one or thousands, remove one.

use std::sync::Arc;

use orrery::protocol::api::ErrorCode;
use web_sys::HtmlTextAreaElement;
use yew::prelude::*;

use crate::app::messages::{Say, keys, say, t, tell};
use crate::app::model::{Sorted, UserCommand};
use crate::app::state::{Action, Selected};
use crate::app::{Shared, keep};
use crate::views::cluster::model::scene::Chip;
use crate::widgets::ui;

/// The body of the section.
#[component]
pub fn Groups(shared: &Shared) -> Html {
    let text = use_state_eq(keep::ids);
    use_effect_with((*text).clone(), |text| keep::keep_ids(text));
    let told = use_state(|| None::<Told>);
    let oninput = {
        let (text, told) = (text.setter(), told.setter());
        Callback::from(move |event: InputEvent| {
            let area = event.target_dyn_into::<HtmlTextAreaElement>();
            text.set(area.map(|area| area.value()).unwrap_or_default());
            told.set(None);
        })
    };
    let add = |quiet: bool| {
        let (shared, text, told) = (shared.clone(), text.clone(), told.setter());
        Callback::from(move |_: MouseEvent| {
            let sorted = shared.state.model.sort(text.lines(), quiet);
            told.set(Some(Told::of(&sorted)));
            // What was refused stays in the field.
            text.set(sorted.refused.join("\n"));
            if !sorted.new.is_empty() {
                let command = if quiet {
                    UserCommand::Quiet
                } else {
                    UserCommand::Touch
                };
                shared.dispatch.dispatch(Action::Do(command(sorted.new)));
            }
        })
    };
    let lines = text.lines().filter(|line| !line.is_empty()).count();
    let rows = text.split('\n').count().clamp(1, ROWS_MAX).to_string();
    html! {
        <>
            <label class="field tall">
                { ui::icon("search") }
                <textarea value={(*text).clone()} {rows} spellcheck="false" autocomplete="off" {oninput}
                    placeholder={t(keys::GROUPS_PLACEHOLDER)} aria-label={t(keys::NEW_GROUPS)} />
            </label>
            <div class="addrow">
                <button class="btn sm" disabled={lines == 0} onclick={add(false)} title={t(keys::TOUCH_HINT)}>{ ui::icon("plus") }{ t(keys::TOUCH) }</button>
                <button class="btn sm" disabled={lines == 0} onclick={add(true)} title={t(keys::ADD_QUIET_HINT)}>{ t(keys::ADD_QUIET) }</button>
                if lines > 1 {
                    <span class="dim">{ say(keys::LINES).count("count", lines as u64).text() }</span>
                }
            </div>
            <div role="status">
                if let Some(Told { counts, reason }) = &*told {
                    <p class="hint">{ counts }</p>
                    if let Some(reason) = reason {
                        <p class="hint err">{ reason }</p>
                    }
                }
            </div>
            if lines < 2 {
                { list(shared, text.lines().next().unwrap_or_default()) }
            }
            <p class="hint">{ t(keys::GROUPS_HINT) }</p>
        </>
    }
}

/// What came of adding groups.
struct Told {
    counts: String,
    /// Why the first of those that were refused was.
    reason: Option<String>,
}

impl Told {
    fn of(sorted: &Sorted) -> Self {
        let counts = say(keys::GROUPS_ADDED)
            .count("added", sorted.new.len() as u64)
            .count("there", sorted.there as u64)
            .count("refused", sorted.refused.len() as u64);
        Self {
            counts: counts.text(),
            reason: sorted.reason.as_ref().map(tell),
        }
    }
}

/// The groups with this in their id, the first of them.
fn list(shared: &Shared, find: &str) -> Html {
    let chips = &shared.state.scene.0.chips;
    let find = find.to_lowercase();
    let found = chips
        .iter()
        .filter(|chip| find.is_empty() || chip.id.to_lowercase().contains(&find));
    let shown: Vec<&Chip> = found.clone().take(SHOWN_MAX).collect();
    let more = found.count() - shown.len();
    html! {
        <>
            <ul class="glist" aria-label={t(keys::GROUPS)}>
                { for shown.into_iter().map(|chip| row(shared, chip)) }
            </ul>
            if more > 0 {
                <p class="hint">{ say(keys::MORE_GROUPS).count("count", more as u64).text() }</p>
            }
        </>
    }
}

fn row(shared: &Shared, chip: &Chip) -> Html {
    let (tier, icon) = ui::tier_mark(chip.tier);
    let id = &chip.id;
    let state = chip
        .state
        .map_or_else(|| t(keys::NOT_IN_MEMORY), str::to_owned);
    let remove = say(keys::REMOVE_GROUP).name("group", id).text();
    let join = say(keys::JOIN_GROUP).name("group", id).text();
    html! {
        <li key={id.to_string()}>
            <button class={classes!("nm", tier)} title={id.to_string()} onclick={shared.on(Action::Select(Some(Selected::Group(id.clone()))))}>
                { ui::icon(icon) }{ ui::name(id) }
            </button>
            if let Some(broker) = &chip.coordinator {
                <span class="on">{ ui::name(broker) }</span>
            }
            if chip.state.is_none() && chip.coordinator.is_some() {
                <button class="btn sm icon ghost" title={join.clone()} aria-label={join}
                    onclick={shared.on(Action::Do(UserCommand::Touch(vec![id.to_string()])))}>{ ui::icon("plus") }</button>
            } else {
                <span class="st" role="img" title={state.clone()} aria-label={state}>{ ui::icon(ui::state_icon(chip.state)) }</span>
            }
            <button class="btn sm icon ghost" title={remove.clone()} aria-label={remove} onclick={removal(shared, chip)}>{ ui::icon("x") }</button>
        </li>
    }
}

/// A group in memory is deleted as a client does it. One that is not, kaas does not know.
fn removal(shared: &Shared, chip: &Chip) -> Callback<MouseEvent> {
    let (shared, id) = (shared.clone(), chip.id.clone());
    let broker = chip.coordinator.clone().filter(|_| chip.state.is_some());
    Callback::from(move |_| {
        let Some(broker) = broker.clone() else {
            return remove_file(&shared, &id);
        };
        let deleted = delete(&shared, &broker, &id);
        shared
            .dispatch
            .dispatch(deleted.unwrap_or_else(Action::failed));
    })
}

/// Sends DeleteGroups to the coordinator and reports the response.
fn delete(shared: &Shared, broker: &str, group: &str) -> Result<Action, String> {
    let mut model = shared.state.model.clone();
    let (edit, error) = model.delete(broker, group)?;
    let view = model.cluster().reference();
    let key = match (error, view.is_some_and(|view| view.entry(group).is_some())) {
        (ErrorCode::None, false) => keys::DELETED,
        (ErrorCode::None, true) => keys::DELETED_BUT_ENTRY,
        _ => keys::NOT_DELETED,
    };
    let notice = say(key)
        .name("broker", broker)
        .name("group", group)
        .name("error", error.as_str());
    Ok(Action::Done(edit, notice.text()))
}

fn remove_file(shared: &Shared, id: &Arc<str>) {
    let told = |sentence: Say| Action::told(sentence.name("group", id).text());
    let has_entry = shared
        .state
        .scene
        .0
        .chip(id)
        .is_some_and(|chip| chip.epoch.is_some());
    let has_file = shared.state.model.has_offsets(id);
    if has_entry && !has_file {
        return shared.dispatch.dispatch(told(say(keys::ONLY_AN_ENTRY)));
    }
    // Of a group that has neither only its clients knew.
    shared
        .dispatch
        .dispatch(Action::Do(UserCommand::RemoveOffsets(id.clone())));
    if has_file {
        shared.dispatch.dispatch(told(say(keys::REMOVED_BY_HAND)));
    }
}

const ROWS_MAX: usize = 8;
const SHOWN_MAX: usize = 40;
