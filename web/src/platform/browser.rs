//! What the page asks of the browser: storage, address, clipboard, colours.

use gloo::events::EventListener;
use orrery::base::messages::Locale;
use orrery::hash::fnv1a_32;
use wasm_bindgen::prelude::Closure;
use wasm_bindgen::{JsCast, JsValue};
use wasm_bindgen_futures::{JsFuture, spawn_local};
use web_sys::{
    Blob, BlobPropertyBag, Element, HtmlAnchorElement, HtmlElement, MediaQueryList,
    ScrollIntoViewOptions, ScrollLogicalPosition, Storage, Url,
};
use yew::UseReducerDispatcher;

use crate::app::messages::{self, Key, keys, t};
use crate::app::share::{self, Form, Source};
use crate::app::state::{Action, Notice, State, Theme};
use crate::app::view_state::ViewState;
use crate::platform::paint;

/// The colours that somebody chose; `None`: those of the system.
pub fn chosen_theme() -> Option<Theme> {
    match kept(THEME)?.as_str() {
        "dark" => Some(Theme::Dark),
        "light" => Some(Theme::Light),
        _ => None,
    }
}

/// The colours of the system.
pub fn system_theme() -> Theme {
    match prefers("(prefers-color-scheme: dark)") {
        true => Theme::Dark,
        false => Theme::Light,
    }
}

/// Whether a media query holds.
pub fn prefers(query: &str) -> bool {
    let media = gloo::utils::window().match_media(query).ok().flatten();
    media.is_some_and(|media| media.matches())
}

/// Calls back when the system changes its colours.
pub fn follow_system(dispatch: UseReducerDispatcher<State>) {
    if let Some(query) = dark_system() {
        let changed = move |_: &web_sys::Event| {
            dispatch.dispatch(Action::SystemTheme(system_theme()));
        };
        EventListener::new(&query, "change", changed).forget();
    }
}

fn dark_system() -> Option<MediaQueryList> {
    let query = gloo::utils::window().match_media("(prefers-color-scheme: dark)");
    query.ok().flatten()
}

/// Shows these colours.
pub fn set_theme(theme: Theme) {
    let name = theme_name(theme);
    if let Some(root) = gloo::utils::document().document_element() {
        let _ = root.set_attribute("data-theme", name);
    }
}

/// Remembers the colours that somebody chose.
pub fn keep_theme(chosen: Option<Theme>) {
    if let Some(storage) = storage() {
        let _ = match chosen {
            Some(theme) => storage.set_item(THEME, theme_name(theme)),
            None => storage.remove_item(THEME),
        };
    }
}

/// The language that the address asks for, else the chosen one, else that of the browser.
pub fn locale() -> Locale {
    let tag = asked("lang").or_else(|| kept(LOCALE));
    let tag = tag.or_else(|| gloo::utils::window().navigator().language());
    Locale::from_tag(&tag.unwrap_or_default())
}

/// Selects the language of all messages. Returns the action that renders the page in it.
pub fn speak(locale: Locale) -> Action {
    messages::set_locale(locale);
    Action::Locale(locale)
}

/// Speaks the other language.
pub fn switch_locale(locale: Locale, dispatch: &UseReducerDispatcher<State>) {
    dispatch.dispatch(speak(match locale {
        Locale::English => Locale::Chinese,
        Locale::Chinese => Locale::English,
    }));
}

/// Tells the browser the language, for screen readers and fonts, and remembers it.
pub fn set_locale(locale: Locale) {
    let tag = match locale {
        Locale::English => "en",
        Locale::Chinese => "zh-Hans",
    };
    if let Some(root) = gloo::utils::document().document_element() {
        let _ = root.set_attribute("lang", tag);
    }
    keep(LOCALE, tag);
}

const fn theme_name(theme: Theme) -> &'static str {
    match theme {
        Theme::Light => "light",
        Theme::Dark => "dark",
    }
}

/// What stays on this computer; `None`: the browser keeps nothing.
pub fn storage() -> Option<Storage> {
    gloo::utils::window().local_storage().ok().flatten()
}

/// What stays as long as this tab.
pub fn tab_storage() -> Option<Storage> {
    gloo::utils::window().session_storage().ok().flatten()
}

/// The title of the window names the scenario, so that ten links can be told apart.
pub fn set_title(title: &str) {
    gloo::utils::document().set_title(&format!("{title} · kaas-orrery"));
}

/// The link in the address, if there is one: `s=…`, or a number for its format.
pub fn link() -> Option<String> {
    let hash = gloo::utils::window().location().hash().ok()?;
    let link = hash.trim_start_matches(['#', '<', ' ']);
    let end = link.find(|c: char| !c.is_ascii_alphanumeric())?;
    let (format, rest) = link.split_at_checked(end)?;
    let is_format = format == "s" || format.bytes().all(|byte| byte.is_ascii_digit());
    // Some programs escape the sign after the format.
    let is_link = is_format && end > 0 && (rest.starts_with('=') || rest.starts_with('%'));
    is_link.then(|| link.to_owned())
}

/// Takes a link out of the address that no longer says what is on the screen.
pub fn forget_link() {
    if link().is_some() {
        set_hash("");
    }
}

fn set_hash(hash: &str) {
    let location = gloo::utils::window().location();
    let page = location.pathname().unwrap_or_default() + &location.search().unwrap_or_default();
    if let Ok(history) = gloo::utils::window().history() {
        let _ = history.replace_state_with_url(&JsValue::NULL, "", Some(&format!("{page}{hash}")));
    }
}

/// The token of a volume that `cargo xtask serve PATH` hands over.
pub fn volume_token() -> Option<String> {
    fragment("volume").filter(|token| {
        token
            .chars()
            .all(|c| c.is_ascii_alphanumeric() || c == '-' || c == '_')
    })
}

/// What `kaas-orrery export` put into the page: a scenario, or the files of a volume. Only the first time in a tab: a page
/// that is loaded again shows what it showed before.
pub fn given() -> Option<String> {
    let given = gloo::utils::document().get_element_by_id("given")?;
    let given = given.text_content()?;
    let mark = fnv1a_32(given.as_bytes()).to_string();
    if let Some(tab) = tab_storage() {
        if tab.get_item(GIVEN) == Ok(Some(mark.clone())) {
            return None;
        }
        let _ = tab.set_item(GIVEN, &mark);
    }
    Some(given)
}

/// Copies a link that plays the same steps again, and says so.
pub fn copy_link(state: &State, dispatch: &UseReducerDispatcher<State>) {
    copy_as(state, Form::Link, dispatch);
}

/// Copies the session in this form, and says so.
pub fn copy_as(state: &State, form: Form, dispatch: &UseReducerDispatcher<State>) {
    let (source, dispatch) = (source(state), dispatch.clone());
    spawn_local(async move {
        let page = &source.page;
        dispatch.dispatch(match share::text(&source, form) {
            Ok(text) if form == Form::Link => {
                set_hash(&format!("#{text}"));
                let done = copy(&format!("{page}#{text}")).await;
                let is_local = ["file:", "http://127.", "http://localhost"];
                let is_local = is_local.iter().any(|start| page.starts_with(start));
                told(match done {
                    true if is_local => keys::LINK_LOCAL,
                    true => keys::LINK_COPIED,
                    false => keys::LINK_IN_ADDRESS,
                })
            }
            Ok(text) if copy(&text).await => told(keys::COPIED),
            Ok(_) => Action::failed(t(keys::NO_CLIPBOARD)),
            Err(error) => Action::failed(error),
        });
    });
}

/// Hands the session in this form to the person, as a download.
pub fn save_as(state: &State, form: Form, dispatch: &UseReducerDispatcher<State>) {
    let name = state.model.file_name();
    let (name, kind) = match form {
        Form::Assignment => ("assignment.json".to_owned(), "application/json"),
        Form::Moves => (format!("{name}-moves.csv"), "text/csv"),
        Form::Events => (format!("{name}-events.csv"), "text/csv"),
        Form::Picture => (format!("{name}.svg"), "image/svg+xml"),
        _ => (format!("{name}.json"), "application/json"),
    };
    match share::text(&source(state), form) {
        Ok(text) => save(&name, kind, &text),
        Err(error) => dispatch.dispatch(Action::failed(error)),
    }
}

/// Downloads a picture of the stage as PNG.
pub fn save_png(state: &State, dispatch: &UseReducerDispatcher<State>) {
    let name = format!("{}.png", state.model.file_name());
    let svg = share::text(&source(state), Form::Picture);
    if let Err(error) = svg.and_then(|svg| paint::save(&svg, name)) {
        dispatch.dispatch(Action::failed(error));
    }
}

fn source(state: &State) -> Source {
    let href = gloo::utils::window().location().href().unwrap_or_default();
    let page = href.split('#').next().unwrap_or_default();
    Source {
        model: state.model.clone(),
        look: ViewState::of(state),
        page: page.to_owned(),
        dark: state.theme == Theme::Dark,
    }
}

fn told(key: Key) -> Action {
    let text = t(key);
    Action::Notice(Some(Notice { error: false, text }))
}

/// Hands a file to the person, as a download.
pub fn save(name: &str, kind: &str, text: &str) {
    let parts = js_sys::Array::of1(&JsValue::from_str(text));
    let options = BlobPropertyBag::new();
    options.set_type(kind);
    if let Ok(blob) = Blob::new_with_str_sequence_and_options(&parts, &options) {
        save_blob(name, &blob);
    }
}

/// Hands bytes to the person, as a download.
pub fn save_blob(name: &str, blob: &Blob) {
    let Ok(url) = Url::create_object_url_with_blob(blob) else {
        return;
    };
    let link = gloo::utils::document().create_element("a").ok();
    if let Some(link) = link.and_then(|link| link.dyn_into::<HtmlAnchorElement>().ok()) {
        link.set_href(&url);
        link.set_download(name);
        link.click();
    }
    // The browser has taken the file by then.
    gloo::timers::callback::Timeout::new(10_000, move || {
        let _ = Url::revoke_object_url(&url);
    })
    .forget();
}

/// Puts a text on the clipboard. False: the browser refused.
pub async fn copy(text: &str) -> bool {
    let clipboard = gloo::utils::window().navigator().clipboard();
    !clipboard.is_undefined() && JsFuture::from(clipboard.write_text(text)).await.is_ok()
}

/// Runs something once the present state is on the screen.
pub fn after_paint(run: impl FnOnce() + 'static) {
    // Before the next picture, and then after it.
    let painted = Closure::once_into_js(move || {
        gloo::timers::callback::Timeout::new(YIELD_MS, run).forget();
    });
    let _ = gloo::utils::window().request_animation_frame(painted.unchecked_ref());
}

/// Scrolls as little as it takes to see an element.
pub fn bring_into_view(element: &Element) {
    let options = ScrollIntoViewOptions::new();
    options.set_block(ScrollLogicalPosition::Nearest);
    options.set_inline(ScrollLogicalPosition::Nearest);
    element.scroll_into_view_with_scroll_into_view_options(&options);
}

/// Clicks an element, e.g. the hidden directory picker.
pub fn click(selector: &str) {
    let element = gloo::utils::document()
        .query_selector(selector)
        .ok()
        .flatten();
    if let Some(element) = element.and_then(|element| element.dyn_into::<HtmlElement>().ok()) {
        element.click();
    }
}

/// What the address asks for behind its question mark; an empty text where nothing follows the name.
pub fn asked(name: &str) -> Option<String> {
    let query = gloo::utils::window().location().search().ok()?;
    let parts = query.trim_start_matches('?').split('&');
    let mut parts = parts.map(|part| part.split_once('=').unwrap_or((part, "")));
    parts
        .find(|(key, _)| *key == name)
        .map(|(_, value)| value.to_owned())
}

/// What the browser keeps under a name.
pub fn kept(name: &str) -> Option<String> {
    storage()?.get_item(name).ok()?
}

/// Has the browser keep a text, if it can.
pub fn keep(name: &str, text: &str) {
    if let Some(storage) = storage() {
        let _ = storage.set_item(name, text);
    }
}

fn fragment(name: &str) -> Option<String> {
    let hash = gloo::utils::window().location().hash().ok()?;
    let parts = hash.trim_start_matches('#').split('&');
    parts
        .filter_map(|part| part.split_once('='))
        .find(|(key, _)| *key == name)
        .map(|(_, value)| value.to_owned())
}

/// Delay with which long work yields to the event loop. Not 0: Yew continues an unfinished render with
/// a zero-delay timer, and the browser tests wait for those.
pub const YIELD_MS: u32 = 1;

/// In the tab: the hash of what was given to its page.
const GIVEN: &str = "orrery.given";
const THEME: &str = "orrery.theme";
const LOCALE: &str = "orrery.language";
