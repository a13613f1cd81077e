//! Commands that mounted components offer as keyboard shortcuts, in the palette and in the help.

use std::cell::RefCell;
use std::rc::{Rc, Weak};

use web_sys::Element;
use yew::prelude::*;

use crate::app::messages::Key;
use crate::platform::dom;
use crate::platform::dom::is_composing;

/// A named action.
#[derive(Clone, PartialEq)]
pub struct Command {
    pub label: String,
    /// Shortcuts such as `X`, `Esc` or `Ctrl Shift Z`. `Ctrl` also matches the Command key.
    pub keys: &'static [&'static str],
    /// `None` if the focused element handles the keys.
    pub run: Option<Callback<()>>,
    works_in_fields: bool,
}

impl Command {
    /// A command without a shortcut.
    pub fn new(label: String, run: Callback<()>) -> Self {
        Self { run: Some(run), ..Self::hint(label, &[]) }
    }

    /// A line in the help for keys that a component handles itself.
    pub fn hint(label: String, keys: &'static [&'static str]) -> Self {
        Self { label, keys, run: None, works_in_fields: false }
    }

    #[must_use]
    pub fn keys(self, keys: &'static [&'static str]) -> Self {
        Self { keys, ..self }
    }

    /// Makes the shortcut work in text fields and menus too.
    #[must_use]
    pub fn in_fields(self) -> Self {
        Self { works_in_fields: true, ..self }
    }
}

#[derive(Clone)]
struct Provider {
    section: Key,
    commands: Rc<dyn Fn() -> Vec<Command>>,
}

thread_local! {
    /// In mount order. A component owns its provider, so unmounting removes it.
    static PROVIDERS: RefCell<Vec<Weak<RefCell<Provider>>>> = const { RefCell::new(Vec::new()) };
}

/// Offers commands while the component is mounted. `commands` runs only when they are needed.
#[hook]
pub fn use_commands<F>(section: Key, commands: F)
where
    F: Fn() -> Vec<Command> + 'static,
{
    let latest = Provider { section, commands: Rc::new(commands) };
    // Not in an effect: a key can be pressed between a render and its effects.
    let provider = use_mut_ref(|| latest.clone());
    provider.replace(latest);
    use_memo((), |()| {
        PROVIDERS.with_borrow_mut(|providers| {
            providers.retain(|provider| provider.strong_count() > 0);
            providers.push(Rc::downgrade(&provider));
        });
    });
}

/// All current commands with their help sections, in mount order.
pub fn all() -> Vec<(Key, Command)> {
    let providers = PROVIDERS.with_borrow(Vec::clone);
    let commands = providers.iter().filter_map(Weak::upgrade).flat_map(|provider| {
        let Provider { section, commands } = provider.borrow().clone();
        commands().into_iter().map(move |command| (section, command))
    });
    commands.collect()
}

/// Runs the command that a key press names, unless the focused element uses that key.
pub fn handle_key(event: &KeyboardEvent, single_keys: bool) {
    let name = shortcut_name(event);
    let target = event.target_dyn_into::<Element>();
    let is_within =
        |selector| target.as_ref().is_some_and(|target| dom::is_within(target, selector));
    if event.alt_key()
        || event.default_prevented()
        || is_composing(event)
        || is_within("dialog")
        || (!single_keys && name.chars().count() == 1)
        || (name == "Space"
            && is_within("a, button, summary, input:not([type=range]), [role=button]"))
    {
        return;
    }
    let is_in_field = target.as_ref().is_some_and(dom::is_text_field) || is_within("[role=menu]");
    let commands = all().into_iter().rev().map(|(_, command)| command);
    let run = commands
        .filter(|command| command.keys.contains(&name.as_str()))
        .filter(|command| command.works_in_fields || !is_in_field)
        .find_map(|command| command.run);
    if let Some(run) = run {
        event.prevent_default();
        run.emit(());
    }
}

/// Punctuation is named by its character, whether or not the keyboard layout needs Shift for it.
fn shortcut_name(event: &KeyboardEvent) -> String {
    // Autofill fires `keydown` without a key.
    let key = dom::property(event, "key").as_string().unwrap_or_default();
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
