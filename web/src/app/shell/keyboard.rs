//! Keys. One table says what each does; the key sheet and the command palette show the same table.

use std::cell::RefCell;
use std::rc::Rc;
use std::sync::Arc;

use orrery::assignment::Health;
use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlElement, KeyboardEvent};
use yew::prelude::*;

use crate::app::Handle;
use crate::app::messages::{Key, keys};
use crate::app::model::UserCommand;
use crate::app::player::Act;
use crate::app::state::{Action, Mark, Menu, Section, Selected, State, View};
use crate::platform::browser;
use crate::views::cluster::editors::file;
use crate::views::cluster::model::density::Density;
use crate::widgets::ui;

/// Every key of the page: headings of the key sheet, and what stands below them.
pub const KEYS: &[(Key, &[Binding])] = &[
    (
        keys::STEPS,
        &[
            key(&["Space"], keys::KEY_PLAY, |press| {
                press.player(Act::Toggle)
            }),
            key(&[","], keys::STEP_BACK, |press| press.step(-1)),
            key(&["."], keys::STEP_FORWARD, |press| press.step(1)),
            key(&["Home"], keys::FIRST_STEP, |press| press.seek(0)),
            key(&["End"], keys::LAST_STEP, |press| press.seek(usize::MAX)),
            key(&["["], keys::KEY_VERSION_BEFORE, |press| {
                press.player(Act::Version(-1))
            }),
            key(&["]"], keys::KEY_VERSION_AFTER, |press| {
                press.player(Act::Version(1))
            }),
            key(&["+", "="], keys::KEY_ZOOM_IN, |press| {
                press.player(Act::Zoom(1))
            }),
            key(&["-"], keys::KEY_ZOOM_OUT, |press| {
                press.player(Act::Zoom(-1))
            }),
            key(&["Ctrl Z"], keys::UNDO, |_| Some(Action::Undo)),
            key(&["Ctrl Shift Z", "Ctrl Y"], keys::REDO, |_| {
                Some(Action::Redo)
            }),
        ],
    ),
    (
        keys::STAGE,
        &[
            key(&["/"], keys::KEY_FIND, |_| {
                ui::focus("#find");
                None
            }),
            itself(&["←", "↑", "→", "↓"], keys::KEY_WALK),
            itself(&["PageUp", "PageDown"], keys::KEY_BROKERS),
            itself(&["Enter"], keys::KEY_SELECT),
            anywhere(&["Esc"], keys::KEY_ESCAPE, |press| {
                press.leave_field();
                Some(Action::Escape)
            }),
            key(&["A"], keys::KEY_ALIVE, |press| press.health(Health::Alive)),
            key(&["D"], keys::KEY_DRAIN, |press| {
                press.health(Health::Draining)
            }),
            key(&["X"], keys::KEY_DEAD, |press| press.health(Health::Dead)),
            key(&["M"], keys::KEY_MOVED, |_| Some(Action::Mark(Mark::Moved))),
            key(&["H"], keys::KEY_DIFFERS, |_| {
                Some(Action::Mark(Mark::Differs))
            }),
            key(&["O"], keys::KEY_GHOSTS, |_| {
                Some(Action::Mark(Mark::Ghosts))
            }),
            key(&["1"], keys::KEY_CHIPS, |_| {
                Some(Action::Density(Density::Chips))
            }),
            key(&["2"], keys::KEY_DOTS, |_| {
                Some(Action::Density(Density::Dots))
            }),
            key(&["3"], keys::KEY_FIELD, |_| {
                Some(Action::Density(Density::Field))
            }),
            key(&["G"], keys::KEY_TABLE, |_| Some(Action::Table)),
        ],
    ),
    (
        keys::KEYS_FILE,
        &[
            key(&["J"], keys::KEY_FILE, |press| press.to_file()),
            key(&["F8"], keys::KEY_PROBLEM, |press| press.to_file()),
            itself(&["Ctrl Enter"], keys::KEY_APPLY),
            itself(&["Ctrl M"], keys::KEY_TAB),
        ],
    ),
    (
        keys::KEYS_PAGE,
        &[
            anywhere(&["Ctrl K"], keys::KEY_PALETTE, |_| {
                typed_ahead();
                Some(Action::Menu(Some(Menu::Palette)))
            }),
            anywhere(&["Ctrl O"], keys::KEY_OPEN, |_| {
                browser::click("#volume");
                None
            }),
            itself(&["Ctrl V"], keys::KEY_PASTE),
            itself(&["N", "P"], keys::KEY_FINDINGS),
            key(&["C"], keys::COPY_LINK, |press| {
                browser::copy_link(press.state, press.dispatch);
                None
            }),
            key(&["T"], keys::SWITCH_THEME, |_| Some(Action::SwitchTheme)),
            key(&["L"], keys::LANGUAGE, |press| {
                browser::switch_locale(press.state.locale, press.dispatch);
                None
            }),
            key(&["?"], keys::KEY_HELP, |_| Some(Action::Help(true))),
        ],
    ),
];

/// What one key does, or several that do the same.
pub struct Binding {
    /// Names, as the key sheet shows them.
    pub keys: &'static [&'static str],
    /// What it does, in a few words.
    pub label: Key,
    /// Does it; `None`: the element that has the focus does it itself.
    pub run: Option<Run>,
    /// Whether it also works in fields and open menus.
    anywhere: bool,
}

/// What a key does: an action, or something that the browser does at once.
pub type Run = fn(&Press<'_>) -> Option<Action>;

/// What a key works on.
pub struct Press<'p> {
    /// What is on the screen.
    pub state: &'p State,
    /// Where actions go.
    pub dispatch: &'p UseReducerDispatcher<State>,
    /// What has the focus.
    pub target: Option<Element>,
}

const fn key(keys: &'static [&'static str], label: Key, run: Run) -> Binding {
    Binding {
        keys,
        label,
        run: Some(run),
        anywhere: false,
    }
}

const fn anywhere(keys: &'static [&'static str], label: Key, run: Run) -> Binding {
    Binding {
        anywhere: true,
        ..key(keys, label, run)
    }
}

const fn itself(keys: &'static [&'static str], label: Key) -> Binding {
    Binding {
        keys,
        label,
        run: None,
        anywhere: true,
    }
}

thread_local! {
    static LAST: RefCell<Option<Rc<State>>> = const { RefCell::new(None) };
    /// What was typed for the palette before it was there.
    static AHEAD: RefCell<String> = const { RefCell::new(String::new()) };
}

/// What somebody has typed since the palette was asked for.
pub fn typed_ahead() -> String {
    AHEAD.take()
}

/// While the palette is on its way, letters are meant for it, and not for what has the focus.
fn types_ahead(event: &KeyboardEvent, target: Option<&Element>) -> bool {
    let key = event.key();
    let is_inside = target.is_some_and(|target| matches!(target.closest(".palette"), Ok(Some(_))));
    if is_inside || event.ctrl_key() || event.meta_key() || key.chars().count() != 1 {
        return false;
    }
    match gloo::utils::document().query_selector(".palette input") {
        // The letter follows the focus.
        Ok(Some(field)) => ui::focus_element(&field),
        _ => {
            event.prevent_default();
            AHEAD.with_borrow_mut(|ahead| ahead.push_str(&key));
        }
    }
    true
}

/// Keys work on what is on the screen.
pub fn remember(state: &Handle) {
    LAST.with(|last| *last.borrow_mut() = Some(state.0.clone()));
}

/// A key anywhere on the page.
pub fn pressed(event: &KeyboardEvent, dispatch: &UseReducerDispatcher<State>) {
    let Some(state) = LAST.with(|last| last.borrow().clone()) else {
        return;
    };
    let target = event.target_dyn_into::<Element>();
    // Whoever has the focus comes first.
    if event.alt_key() || event.default_prevented() {
        return;
    }
    if state.menu == Some(Menu::Palette) && types_ahead(event, target.as_ref()) {
        return;
    }
    let name = name_of(event);
    let all = KEYS.iter().flat_map(|(_, bindings)| bindings.iter());
    let Some((binding, run)) = all
        .filter(|binding| binding.keys.contains(&name.as_str()))
        .find_map(|binding| Some((binding, binding.run?)))
    else {
        return;
    };
    let taken = target.as_ref().is_some_and(types) || state.help || state.menu.is_some();
    let is_letter = name.chars().count() == 1;
    if (taken && !binding.anywhere)
        || (is_letter && !state.letters)
        || (name == "Space" && target.as_ref().is_some_and(takes_space))
    {
        return;
    }
    let press = Press {
        state: &state,
        dispatch,
        target,
    };
    event.prevent_default();
    if let Some(action) = run(&press) {
        dispatch.dispatch(action);
    }
}

/// The name of a key in [`KEYS`]. Signs stand for themselves, whatever it takes to type them.
fn name_of(event: &KeyboardEvent) -> String {
    let key = event.key();
    let is_letter = key.len() == 1 && key.bytes().all(|byte| byte.is_ascii_alphabetic());
    let mut name = String::new();
    if event.ctrl_key() || event.meta_key() {
        name.push_str("Ctrl ");
    }
    if event.shift_key() && (is_letter || key.len() > 1) {
        name.push_str("Shift ");
    }
    match key.as_str() {
        "Escape" => name.push_str("Esc"),
        " " => name.push_str("Space"),
        _ if is_letter => name.push_str(&key.to_ascii_uppercase()),
        _ => name.push_str(&key),
    }
    name
}

impl Press<'_> {
    fn seek(&self, step: usize) -> Option<Action> {
        if self.state.view == View::Run {
            browser::click(if step == 0 {
                "#story-first"
            } else {
                "#story-last"
            });
        }
        (self.state.view == View::Stage).then_some(Action::Seek(step))
    }

    fn step(&self, by: isize) -> Option<Action> {
        if self.state.view == View::Run {
            browser::click(if by < 0 { "#story-back" } else { "#story-on" });
            return None;
        }
        self.seek(self.state.model.cursor().saturating_add_signed(by))
    }

    fn player(&self, act: Act) -> Option<Action> {
        if self.state.view == View::Run && act == Act::Toggle {
            browser::click("#story-play");
        }
        (self.state.view == View::Stage).then_some(Action::Player(act))
    }

    fn health(&self, health: Health) -> Option<Action> {
        let broker = self.broker()?;
        Some(Action::Do(UserCommand::Health(broker, health)))
    }

    /// The broker whose card has the focus, else the selected one.
    fn broker(&self) -> Option<Arc<str>> {
        let target = self.target.as_ref();
        let card = target.and_then(|target| target.closest("[data-broker]").ok().flatten());
        let id = card.and_then(|card| card.get_attribute("data-broker"));
        match (id, &self.state.selected) {
            (Some(id), _) => Some(self.state.scene.0.card(&id)?.id.clone()),
            (None, Some(Selected::Broker(id))) => Some(id.clone()),
            _ => None,
        }
    }

    /// Into `assignment.json`, whether its section is open, closed, or behind the rail.
    fn to_file(&self) -> Option<Action> {
        let section = gloo::utils::document().query_selector("#edit .file");
        let section = section.ok().flatten();
        match section.filter(|section| section.client_width() > 0) {
            Some(section) => drop(section.set_attribute("open", "")),
            None => self.dispatch.dispatch(Action::Drawer(Some(Section::File))),
        }
        Some(Action::Focus(file::TEXT))
    }

    fn leave_field(&self) {
        let field = self.target.as_ref().filter(|target| types(target));
        if let Some(field) = field.and_then(|field| field.dyn_ref::<HtmlElement>()) {
            let _ = field.blur();
        }
    }
}

/// Whether keys and pasted text belong to this element.
pub fn types(element: &Element) -> bool {
    let kind = element.get_attribute("type").unwrap_or_default();
    match element.tag_name().as_str() {
        "TEXTAREA" | "SELECT" => true,
        "INPUT" => kind != "range",
        // An editor in a shadow root looks like its host from here.
        _ => {
            element.has_attribute("data-types")
                || element
                    .dyn_ref::<HtmlElement>()
                    .is_some_and(HtmlElement::is_content_editable)
        }
    }
}

/// Whether the space bar presses or opens it.
fn takes_space(element: &Element) -> bool {
    let control =
        "a, button, summary, select, input:not([type=range]), [role=button], [role=dialog]";
    element.closest(control).ok().flatten().is_some()
}

/// Arrow keys on the stage: among chips, among the options of a health control, between brokers.
pub fn walk(event: &KeyboardEvent) {
    let Some(target) = event.target_dyn_into::<Element>() else {
        return;
    };
    if event.ctrl_key() || event.meta_key() || event.alt_key() {
        return;
    }
    let key = event.key();
    let in_health = target.closest(".health").ok().flatten().is_some();
    let next = match key.as_str() {
        "PageDown" => beside(&target, 1, in_health),
        "PageUp" => beside(&target, -1, in_health),
        "ArrowDown" | "ArrowRight" if in_health => among(&target, ".health", "button", 1),
        "ArrowUp" | "ArrowLeft" if in_health => among(&target, ".health", "button", -1),
        "ArrowDown" => among(&target, "[data-broker]", "[data-chip]:not(:disabled)", 1),
        "ArrowUp" => among(&target, "[data-broker]", "[data-chip]:not(:disabled)", -1),
        "ArrowRight" => beside(&target, 1, false),
        "ArrowLeft" => beside(&target, -1, false),
        _ => return,
    };
    if let Some(next) = next {
        event.prevent_default();
        ui::focus_element(&next);
    }
}

/// Arrow keys in a list: from row to row, at first to the present one.
pub fn along(event: &KeyboardEvent) {
    let by = match event.key().as_str() {
        "ArrowDown" => 1,
        "ArrowUp" => -1,
        _ => return,
    };
    let Some(target) = event.target_dyn_into::<Element>() else {
        return;
    };
    let present = || {
        let now = target.query_selector(".now>button").ok().flatten();
        now.or_else(|| elements(&target, "li>button").pop())
    };
    if let Some(row) = among(&target, ".rows", "li>button", by).or_else(present) {
        event.prevent_default();
        ui::focus_element(&row);
    }
}

/// The next element of a kind inside the same box.
fn among(target: &Element, around: &str, kind: &str, by: i64) -> Option<Element> {
    let inside = target.closest(around).ok().flatten()?;
    let all = elements(&inside, kind);
    let at = all.iter().position(|element| element == target)?;
    pick(&all, at, by)
}

/// The same place in the broker beside: the chip at the same height, or the health control.
fn beside(target: &Element, by: i64, in_health: bool) -> Option<Element> {
    let card = target.closest("[data-broker]").ok().flatten()?;
    let cards = elements(&card.parent_element()?, "[data-broker]");
    let mut at = cards.iter().position(|other| *other == card)?;
    loop {
        let next = pick(&cards, at, by)?;
        let chips = if in_health {
            Vec::new()
        } else {
            elements(&next, "[data-chip]:not(:disabled)")
        };
        let height = target.get_bounding_client_rect().top();
        // Dots and pixels are one stop.
        let plot = next.query_selector("[role=listbox]").ok().flatten();
        let nearest = chips
            .into_iter()
            .chain(plot.filter(|_| !in_health))
            .min_by(|a, b| {
                let far = |chip: &Element| (chip.get_bounding_client_rect().top() - height).abs();
                far(a).total_cmp(&far(b))
            });
        if nearest.is_some() {
            return nearest;
        }
        if in_health || by.abs() > 1 {
            return next
                .query_selector(".health [aria-checked=true]")
                .ok()
                .flatten();
        }
        at = cards.iter().position(|other| *other == next)?;
    }
}

fn pick(all: &[Element], at: usize, by: i64) -> Option<Element> {
    let next = i64::try_from(at).ok()?.checked_add(by)?;
    all.get(usize::try_from(next).ok()?).cloned()
}

/// The elements of a kind, in the order of the page.
pub fn elements(inside: &Element, selector: &str) -> Vec<Element> {
    let Ok(list) = inside.query_selector_all(selector) else {
        return Vec::new();
    };
    (0..list.length())
        .filter_map(|at| list.get(at)?.dyn_into::<Element>().ok())
        .collect()
}
