//! The command palette: every action by name, with its key.

use std::sync::Arc;

use orrery::assignment::Health;
use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlElement, HtmlInputElement};
use yew::prelude::*;

use super::keyboard::{self, KEYS, Press, Run};
use super::share::{COPIES, DOWNLOADS};
use crate::app::Shared;
use crate::app::examples::{self, EXAMPLES};
use crate::app::messages::{Key, keys, say, t};
use crate::app::model::UserCommand;
use crate::app::shell::matching::Wanted;
use crate::app::state::{Action, Selected, Theme};
use crate::widgets::ui;

/// Something that can be done.
#[derive(Clone)]
struct Command {
    name: String,
    icon: &'static str,
    keys: &'static [&'static str],
    does: Does,
}

#[derive(Clone)]
enum Does {
    Key(Run),
    Action(Action),
    Way(fn(&Shared)),
    Example(usize),
}

/// The palette.
#[component]
pub fn Palette(shared: &Shared) -> Html {
    let typed = use_state(keyboard::typed_ahead);
    let at = use_state(|| 0usize);
    let field = use_node_ref();
    // Keys such as that for "dead" work on what had the focus, and it gets the focus back.
    let before = use_state(|| gloo::utils::document().active_element());
    use_effect_with((), {
        let (field, before) = (field.clone(), (*before).clone());
        move |()| {
            if let Some(field) = field.cast::<Element>() {
                ui::focus_element(&field);
            }
            move || ui::focus_again(before)
        }
    });
    let found = found(shared, &typed);
    let chosen = (*at).min(found.len().saturating_sub(1));
    use_effect_with((chosen, (*typed).clone()), |_| keep_in_view());
    let run = {
        let (shared, before) = (shared.clone(), (*before).clone());
        Callback::from(move |does: Does| {
            shared.dispatch.dispatch(Action::Menu(None));
            run(&shared, &does, before.clone());
        })
    };
    let oninput = {
        let (typed, at) = (typed.setter(), at.setter());
        Callback::from(move |event: InputEvent| {
            let input = event.target_dyn_into::<HtmlInputElement>();
            typed.set(input.map(|input| input.value()).unwrap_or_default());
            at.set(0);
        })
    };
    let onkeydown = {
        let (at, run) = (at.setter(), run.clone());
        let (count, does) = (
            found.len().max(1),
            found.get(chosen).map(|c| c.does.clone()),
        );
        Callback::from(move |event: KeyboardEvent| {
            match event.key().as_str() {
                "ArrowDown" => at.set((chosen + 1) % count),
                "ArrowUp" => at.set((chosen + count - 1) % count),
                "Enter" => does.iter().for_each(|does| run.emit(does.clone())),
                // There is nothing else to go to while the dialog is open.
                "Tab" => {}
                _ => return,
            }
            event.prevent_default();
        })
    };
    let id = |at: usize| format!("command-{at}");
    let active = (!found.is_empty()).then(|| id(chosen));
    let nothing = if found.is_empty() {
        t(keys::PALETTE_NOTHING)
    } else {
        String::new()
    };
    html! {
        <div class="modal high">
            <div class="veil" onclick={shared.on(Action::Menu(None))}></div>
            <div class="sheet palette" role="dialog" aria-modal="true" aria-label={t(keys::KEY_PALETTE)}>
                <label class="field">
                    { ui::icon("search") }
                    <input ref={field} type="text" role="combobox" aria-expanded="true" aria-controls="commands" aria-autocomplete="list"
                        aria-activedescendant={active} autocomplete="off" spellcheck="false"
                        value={(*typed).clone()} placeholder={t(keys::PALETTE_HINT)} aria-label={t(keys::KEY_PALETTE)} {oninput} {onkeydown} />
                </label>
                <ul id="commands" role="listbox" aria-label={t(keys::COMMANDS)}>
                    { for found.into_iter().enumerate().map(|(at, Command { name, icon, keys, does })| {
                        let run = run.clone();
                        let onclick = Callback::from(move |_: MouseEvent| run.emit(does.clone()));
                        html! {
                            <li id={id(at)} key={at} role="option" aria-selected={(at == chosen).to_string()} {onclick}>
                                { ui::icon(icon) }<bdi>{ name }</bdi>{ for keys.iter().map(|key| html! { <kbd>{ *key }</kbd> }) }
                            </li>
                        }
                    }) }
                </ul>
                <p class="hint" role="status">{ nothing }</p>
            </div>
        </div>
    }
}

/// The commands that fit what is typed, the best first.
fn found(shared: &Shared, typed: &str) -> Vec<Command> {
    let wanted = Wanted::new(typed);
    let mut found: Vec<(usize, Command)> = commands(shared)
        .into_iter()
        .filter_map(|command| Some((wanted.rank(&command.name)?, command)))
        .collect();
    if !wanted.is_anything() {
        // There may be a hundred thousand: only those that fit get a sentence.
        let word = select("").name;
        let chips = shared.state.scene.0.chips.iter();
        let ranked = chips.filter_map(|chip| {
            let rank = wanted.rank(&format!("{word} {}", chip.id))?;
            Some((rank, &chip.id))
        });
        let mut groups: Vec<_> = ranked.collect();
        groups.sort_by_key(|(left, _)| *left);
        let best = groups.into_iter().take(SHOWN_MAX);
        found.extend(best.map(|(rank, id)| {
            let action = Action::Select(Some(Selected::Group(id.clone())));
            (
                rank,
                Command {
                    does: Does::Action(action),
                    ..select(id)
                },
            )
        }));
    }
    found.sort_by_key(|(left, _)| *left);
    found.truncate(SHOWN_MAX);
    found.into_iter().map(|(_, command)| command).collect()
}

fn commands(shared: &Shared) -> Vec<Command> {
    let bindings = KEYS.iter().flat_map(|(_, bindings)| bindings.iter());
    let keyed = bindings.filter_map(|binding| {
        Some(Command {
            keys: binding.keys,
            ..command(t(binding.label), "chevr", Does::Key(binding.run?))
        })
    });
    // The palette is open, and a link has its key.
    let keyed =
        keyed.filter(|command| !["Ctrl K", "Esc"].contains(&command.keys.concat().as_str()));
    let plain = [
        (keys::RECOMPUTE, "crown", Action::Do(UserCommand::Recompute)),
        (keys::READ, "eye", Action::Do(UserCommand::Read)),
        (keys::SWEEP, "broom", Action::Do(UserCommand::Sweep)),
        (keys::INSTANT, "dot", Action::Manual(false)),
        (keys::MANUAL, "dot", Action::Manual(true)),
        (keys::THEME_SYSTEM, "sun", Action::Theme(None)),
        (keys::THEME_LIGHT, "sun", Action::Theme(Some(Theme::Light))),
        (keys::THEME_DARK, "moon", Action::Theme(Some(Theme::Dark))),
    ];
    let plain = plain.map(|(name, icon, action)| command(t(name), icon, Does::Action(action)));
    let ways = COPIES.iter().skip(1).chain(DOWNLOADS);
    let ways = ways.map(|way| command(t(way.command), "export", Does::Way(way.run)));
    let examples = EXAMPLES.iter().enumerate().map(|(at, example)| {
        let name = say(keys::PALETTE_OPEN).name("title", &t(example.title));
        command(name.text(), "stage", Does::Example(at))
    });
    let cards = shared.state.scene.0.cards.iter();
    let brokers = cards.flat_map(|card| of_broker(&card.id));
    keyed
        .chain(plain)
        .chain(brokers)
        .chain(ways)
        .chain(examples)
        .collect()
}

fn of_broker(id: &Arc<str>) -> [Command; 4] {
    let health = |key: Key, icon, health| {
        let action = Action::Do(UserCommand::Health(id.clone(), health));
        command(
            say(key).name("broker", id).text(),
            icon,
            Does::Action(action),
        )
    };
    let selected = Action::Select(Some(Selected::Broker(id.clone())));
    [
        health(keys::PALETTE_KILL, "x", Health::Dead),
        health(keys::PALETTE_DRAIN, "half", Health::Draining),
        health(keys::PALETTE_START, "check", Health::Alive),
        Command {
            does: Does::Action(selected),
            ..select(id)
        },
    ]
}

fn select(id: &str) -> Command {
    let name = say(keys::PALETTE_SELECT).name("name", id).text();
    command(name, "search", Does::Action(Action::Select(None)))
}

fn command(name: String, icon: &'static str, does: Does) -> Command {
    Command {
        name,
        icon,
        keys: &[],
        does,
    }
}

fn run(shared: &Shared, does: &Does, target: Option<Element>) {
    let action = match does {
        Does::Key(run) => run(&Press {
            state: &shared.state,
            dispatch: &shared.dispatch,
            target,
        }),
        Does::Action(action) => Some(action.clone()),
        Does::Way(run) => {
            run(shared);
            None
        }
        Does::Example(at) => {
            examples::open(*at, &shared.dispatch);
            None
        }
    };
    if let Some(action) = action {
        shared.dispatch.dispatch(action);
    }
}

/// Scrolls the list, and nothing else, to the chosen command.
fn keep_in_view() {
    let find = |selector| {
        let found = gloo::utils::document().query_selector(selector).ok()?;
        found?.dyn_into::<HtmlElement>().ok()
    };
    if let (Some(list), Some(option)) = (find("#commands"), find("#commands [aria-selected=true]"))
    {
        let (top, height) = (option.offset_top(), option.offset_height());
        let lowest = top + height - list.client_height();
        list.set_scroll_top(list.scroll_top().clamp(lowest.min(top), top));
    }
}

/// Commands shown at once.
const SHOWN_MAX: usize = 60;
