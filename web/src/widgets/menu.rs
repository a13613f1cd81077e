//! A menu button and its items, after the WAI-ARIA menu button pattern.

use gloo::events::EventListener;
use gloo::utils::{document, document_element, window};
use web_sys::{Element, HtmlElement, Node};
use yew::prelude::*;

use crate::platform::{clicks, dom};
use crate::widgets::ui;

#[derive(PartialEq, Properties)]
pub struct MenuProps {
    pub label: AttrValue,
    /// Shown instead of the label, which remains the accessible name.
    #[prop_or_default]
    pub icon: Option<&'static str>,
    /// Shown instead of the label and its arrow. It is empty if a figure draws the button.
    #[prop_or_default]
    pub text: Option<AttrValue>,
    /// Extra classes of the button.
    #[prop_or_default]
    pub class: Classes,
    /// Mounted only while the menu is open.
    pub children: Html,
}

/// A button that opens a list of [`MenuItem`]s.
#[component]
pub fn Menu(props: &MenuProps) -> Html {
    let is_open = use_state_eq(|| false);
    let button = use_node_ref();
    let close = use_callback((is_open.setter(), button.clone()), |(), (is_open, button)| {
        is_open.set(false);
        dom::focus_node(button);
    });
    let onclick = {
        let is_open = is_open.clone();
        move |event: MouseEvent| {
            event.stop_propagation();
            is_open.set(!*is_open);
        }
    };
    let name = (props.icon.is_some() || props.text.is_some()).then(|| props.label.clone());
    html! {
        <div class="menu">
            <button ref={&button} type="button" class={classes!("btn", props.icon.map(|_| "icon"), props.class.clone())}
                aria-haspopup="menu" aria-expanded={is_open.to_string()} aria-label={name.clone()} title={name} {onclick}>
                if let Some(icon) = props.icon {
                    { ui::icon(icon) }
                } else if let Some(text) = &props.text {
                    { text }
                } else {
                    <span class="menu-label">{ &props.label }</span>{ ui::icon_as("chev", "menu-arrow") }
                }
            </button>
            if *is_open {
                <Popup label={&props.label} {button} {close}>{ props.children.clone() }</Popup>
            }
        </div>
    }
}

#[derive(PartialEq, Properties)]
pub struct MenuGroupProps {
    pub label: AttrValue,
    pub children: Html,
}

/// Items under a heading.
#[component]
pub fn MenuGroup(props: &MenuGroupProps) -> Html {
    html! {
        <div role="group" aria-label={&props.label}>
            <div class="menu-heading" aria-hidden="true">{ &props.label }</div>
            { props.children.clone() }
        </div>
    }
}

/// An item that gives way to further items.
#[component]
pub fn MenuMore(props: &MenuGroupProps) -> Html {
    let (is_open, group) = (use_state_eq(|| false), use_node_ref());
    let menu = use_context::<MenuPopup>();
    use_effect_with((*is_open, group.clone()), move |(is_open, group)| {
        menu.iter().filter(|_| *is_open).for_each(MenuPopup::place);
        let items = group.cast().map(|group| dom::elements(&group, ITEMS));
        items.iter().flatten().take(1).for_each(dom::focus_element);
    });
    if *is_open {
        return html! { <div ref={group} role="group" aria-label={&props.label}>{ props.children.clone() }</div> };
    }
    let onclick = move |event: MouseEvent| {
        event.stop_propagation();
        is_open.set(true);
    };
    html! { <button type="button" class="menu-item" role="menuitem" tabindex="-1" aria-expanded="false" {onclick}>{ &props.label }{ ui::icon("chev") }</button> }
}

#[derive(PartialEq, Properties)]
pub struct MenuItemProps {
    pub label: AttrValue,
    /// A second line that describes the item.
    #[prop_or_default]
    pub hint: Option<AttrValue>,
    /// Makes the item a checkbox, or with `radio` a radio button.
    #[prop_or_default]
    pub checked: Option<bool>,
    #[prop_or_default]
    pub radio: bool,
    #[prop_or_default]
    pub disabled: bool,
    pub on_select: Callback<()>,
}

/// An item that closes its menu and then calls `on_select`.
#[component]
pub fn MenuItem(props: &MenuItemProps) -> Html {
    let menu = use_context::<MenuPopup>();
    let on_select = props.on_select.clone();
    let onclick = move |event: MouseEvent| {
        event.stop_propagation();
        if let Some(menu) = &menu {
            menu.close.emit(());
        }
        // The second click of a double click would hit the control below the closed menu.
        clicks::ignore_repeats();
        on_select.emit(());
    };
    let role = match props.checked {
        None => "menuitem",
        Some(_) if props.radio => "menuitemradio",
        Some(_) => "menuitemcheckbox",
    };
    html! {
        <button type="button" class="menu-item" {role} tabindex="-1" disabled={props.disabled} {onclick}
            aria-checked={props.checked.map(|checked| checked.to_string())} aria-description={props.hint.clone()}>
            <span>
                { &props.label }
                if let Some(hint) = &props.hint { <small aria-hidden="true">{ hint }</small> }
            </span>
            if props.checked == Some(true) { { ui::icon("check") } }
        </button>
    }
}

#[derive(Clone, PartialEq)]
struct MenuPopup {
    popup: NodeRef,
    button: NodeRef,
    close: Callback<()>,
}

impl MenuPopup {
    fn place(&self) {
        if let Some((popup, button)) = self.popup.cast().zip(self.button.cast()) {
            place(&popup, &button);
        }
    }
}

#[derive(PartialEq, Properties)]
struct PopupProps {
    label: AttrValue,
    button: NodeRef,
    close: Callback<()>,
    children: Html,
}

#[component]
fn Popup(props: &PopupProps) -> Html {
    let popup = use_node_ref();
    use_effect_with(
        (popup.clone(), props.button.clone(), props.close.clone()),
        |(popup, button, close)| {
            let elements = popup.cast().zip(button.cast());
            let listeners = elements.map(|(popup, button)| show(popup, button, close.clone()));
            move || drop(listeners)
        },
    );
    let typed = use_mut_ref(Typed::default);
    let onkeydown = {
        let (popup, close) = (popup.clone(), props.close.clone());
        move |event: KeyboardEvent| {
            event.stop_propagation();
            if event.key() == "Tab" {
                close.emit(());
            } else if event.key() == "Escape" {
                event.prevent_default();
                close.emit(());
            } else if let Some(item) =
                popup.cast().and_then(|popup| item_for_key(&popup, &event, &mut typed.borrow_mut()))
            {
                event.prevent_default();
                dom::focus_element(&item);
            }
        }
    };
    let context = MenuPopup {
        popup: popup.clone(),
        button: props.button.clone(),
        close: props.close.clone(),
    };
    html! {
        <div ref={popup} class="menu-popup" popover="manual" role="menu" tabindex="0" aria-label={&props.label} {onkeydown}>
            <ContextProvider<MenuPopup> {context}>
                { props.children.clone() }
            </ContextProvider<MenuPopup>>
        </div>
    }
}

/// Shows the popup in the top layer, where no ancestor clips it. Returns its listeners.
fn show(popup: HtmlElement, button: Element, close: Callback<()>) -> [EventListener; 2] {
    let _ = popup.show_popover();
    place(&popup, &button);
    dom::focus_element(dom::elements(&popup, ITEMS).first().unwrap_or(&popup));
    let menu = popup.parent_element();
    let outside = EventListener::new(&document(), "pointerdown", move |event| {
        let target = event.target_dyn_into::<Node>();
        if menu.as_ref().is_some_and(|menu| !menu.contains(target.as_ref())) {
            close.emit(());
        }
    });
    let resize = EventListener::new(&window(), "resize", move |_| place(&popup, &button));
    [outside, resize]
}

/// Puts the popup below its button, or above if it does not fit and there is more room.
fn place(popup: &HtmlElement, button: &Element) {
    let anchor = button.get_bounding_client_rect();
    let window_width = f64::from(document_element().client_width());
    let window_height = f64::from(document_element().client_height());
    let (above, below) = (anchor.top(), window_height - anchor.bottom());
    let opens_up = f64::from(popup.scroll_height()) + 2.0 * GAP > below && above > below;
    let set = |name, pixels: f64| {
        let _ = popup.style().set_property(name, &format!("{pixels}px"));
    };
    set("max-height", if opens_up { above } else { below } - 2.0 * GAP);
    let size = popup.get_bounding_client_rect();
    let top = if opens_up { above - GAP - size.height() } else { anchor.bottom() + GAP };
    let fits = anchor.left() + size.width() + GAP <= window_width;
    let left = if fits { anchor.left() } else { anchor.right() - size.width() };
    set("top", top);
    set("left", left.max(GAP));
}

/// The letters that a user has typed without a pause.
#[derive(Default)]
struct Typed {
    text: String,
    last_ms: f64,
}

impl Typed {
    const PAUSE_MS: f64 = 700.0;

    /// Adds a letter, and returns the start of the label to look for. Repeating one letter looks for that letter again.
    fn add<'a>(&'a mut self, letter: &'a str, at_ms: f64) -> &'a str {
        if at_ms - self.last_ms > Self::PAUSE_MS {
            self.text.clear();
        }
        self.text += letter;
        self.last_ms = at_ms;
        match self.text.trim_start_matches(letter) {
            "" => letter,
            _ => &self.text,
        }
    }
}

/// The item that an arrow key, Home, End or the start of a label moves to.
fn item_for_key(popup: &Element, event: &KeyboardEvent, typed: &mut Typed) -> Option<Element> {
    let items = dom::elements(popup, ITEMS);
    let target = event.target_dyn_into::<Element>();
    let current = items.iter().position(|item| Some(item) == target.as_ref()).unwrap_or_default();
    let letter = event.key().to_lowercase();
    if letter.chars().count() != 1 || event.ctrl_key() || event.meta_key() {
        // Shift is pressed within a name. Any other key ends it.
        if event.key() != "Shift" {
            typed.text.clear();
        }
        let index = dom::index_for_key(&event.key(), current, items.len())?;
        return items.get(index).cloned();
    }
    let start = typed.add(&letter, event.time_stamp());
    let text = |item: &Element| item.text_content().unwrap_or_default().to_lowercase();
    let is_match = |item: &&Element| text(item).starts_with(start);
    // A single letter goes on to the next item. Otherwise the shortest wins, so that a whole name finds its own item.
    let found = if start == letter {
        let following = items.iter().cycle().skip(current + 1);
        following.take(items.len()).find(is_match)
    } else {
        items.iter().filter(is_match).min_by_key(|item| text(item).len())
    };
    // A space that is part of no label presses the item, as Enter does.
    if found.is_none() && letter == " " {
        typed.text.clear();
    }
    found.cloned()
}

const ITEMS: &str = "[role^=menuitem]:not(:disabled)";
/// Pixels between the popup and its button or the edge of the window.
const GAP: f64 = 6.0;
