//! What a closed tab leaves behind: its session, its view and the text that was not applied. docs/LINKS.md.
//!
//! Each tab writes a slot of its own. Storage that is full or forbidden costs nothing but this.

use std::cell::RefCell;
use std::cmp::Reverse;
use std::rc::Rc;
use std::sync::Arc;

use gloo::events::EventListener;
use gloo::timers::callback::Timeout;
use orrery::cluster::Cluster;
use serde::{Deserialize, Serialize};
use web_sys::EventTarget;
use yew::UseReducerDispatcher;

use crate::app::link;
use crate::app::messages::{keys, t};
use crate::app::model::Model;
use crate::app::state::{Action, Notice, State};
use crate::app::view_state::{StoredView, ViewState};
use crate::platform::browser;
use crate::views::cluster::model::scene::Shown;

/// The session of a tab.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct Kept {
    /// Key in the browser's storage.
    #[serde(skip)]
    pub slot: String,
    /// Title of its scenario.
    pub title: String,
    /// Number of its steps.
    #[serde(default)]
    pub steps: u64,
    /// When it was written, in ms.
    #[serde(default)]
    saved: u64,
    /// The page that wrote it.
    owner: String,
    /// What [`crate::app::link`] makes of it; `None`: the example that the page begins with, untouched.
    #[serde(skip_serializing_if = "Option::is_none")]
    session: Option<String>,
    look: StoredView,
    #[serde(skip_serializing_if = "Option::is_none")]
    draft: Option<String>,
}

/// What this tab has to write, and where.
#[derive(Default)]
struct Keeper {
    /// Tells this page from every other.
    owner: String,
    /// Whose slot it went on with.
    heir_of: Option<String>,
    slot: Option<String>,
    state: Option<Rc<State>>,
    /// The session as text, at this scene; a text of `None` is the example that the page begins with.
    session: Option<(Shown, Option<String>)>,
    /// The files that the session began with, packed, with the start that has them.
    files: Option<(Arc<Cluster>, Option<String>)>,
    /// The number of the last session of which it was said that it is not kept.
    told: Option<u32>,
    dispatch: Option<UseReducerDispatcher<State>>,
    /// Whether something is not written yet.
    waits: bool,
    timer: Option<Timeout>,
}

thread_local! {
    static KEEPER: RefCell<Keeper> = RefCell::new(Keeper::default());
}

/// What this tab showed before it was left or loaded again; else what the last closed tab showed.
pub fn last() -> Vec<Action> {
    let has_last = || {
        let storage = browser::storage();
        storage.is_some_and(|storage| matches!(storage.get_item(LAST), Ok(Some(_))))
    };
    let mut actions = Vec::new();
    // A tab that was loaded again untouched has nothing to come back to, and what another one shows is not its own.
    if in_tab(TAB).map_or_else(has_last, |slot| !slot.is_empty()) {
        actions = kept();
    }
    actions.extend(in_tab(DRAFT).map(Action::Draft));
    actions
}

/// The text that is not applied survives even a page that is loaded again at once. False: it is too long.
pub fn draft(draft: Option<&str>) -> bool {
    put_in_tab(DRAFT, draft)
}

/// Ids for new groups that are typed and not added yet.
pub fn ids() -> String {
    in_tab(IDS).unwrap_or_default()
}

/// They survive as long as the tab, unless they are too long.
pub fn keep_ids(ids: &str) {
    put_in_tab(IDS, (!ids.is_empty()).then_some(ids));
}

fn in_tab(key: &str) -> Option<String> {
    browser::tab_storage()?.get_item(key).ok()?
}

fn put_in_tab(key: &str, text: Option<&str>) -> bool {
    let Some(tab) = browser::tab_storage() else {
        return true;
    };
    let kept = text.is_none_or(|text| tab.set_item(key, text).is_ok());
    if text.is_none() || !kept {
        let _ = tab.remove_item(key);
    }
    kept
}

/// The page begins with this state. `is_example`: with the cluster that needs no words.
pub fn begin(state: &Rc<State>, is_example: bool) {
    KEEPER.with_borrow_mut(|keeper| {
        keeper.owner = format!("{:x}-{:x}", now(), (js_sys::Math::random() * 1e9) as u64);
        keeper.state = Some(state.clone());
        keeper.session = is_example.then(|| (state.scene.clone(), None));
    });
    if is_example && in_tab(TAB).is_none() {
        put_in_tab(TAB, Some(""));
    }
    let window: EventTarget = gloo::utils::window().into();
    EventListener::new(&window, "pagehide", |_| leave()).forget();
    let document: EventTarget = gloo::utils::document().into();
    EventListener::new(&document, "visibilitychange", |_| leave()).forget();
}

/// The page shows this state now. It is written when nothing has changed for a moment.
pub fn changed(state: &Rc<State>, dispatch: &UseReducerDispatcher<State>) {
    let (before, is_unsaved) = KEEPER.with_borrow_mut(|keeper| {
        keeper.dispatch.get_or_insert_with(|| dispatch.clone());
        (keeper.state.replace(state.clone()), keeper.waits)
    });
    let Some(before) = before.filter(|before| differs(before, state)) else {
        return;
    };
    if before.opened != state.opened {
        // The previous session keeps its slot, including the changes that were not written yet.
        if is_unsaved {
            let _ = keep(&before);
        }
        KEEPER.with_borrow_mut(|keeper| keeper.slot = None);
    }
    KEEPER.with_borrow_mut(|keeper| {
        keeper.waits = true;
        let quiet = if state.is_large() {
            LONG_QUIET_MS
        } else {
            QUIET_MS
        };
        keeper.timer = Some(Timeout::new(quiet, write));
    });
}

fn differs(before: &State, state: &State) -> bool {
    before.scene != state.scene
        || before.draft != state.draft
        || before.model.title != state.model.title
        || ViewState::of(before) != ViewState::of(state)
}

/// The tab may never come back: what waits is written now.
fn leave() {
    // A copy of this tab may have gone on in its slot, so it writes again whatever it once wrote.
    if KEEPER.with_borrow(|keeper| keeper.waits || keeper.slot.is_some()) {
        write();
    }
}

fn write() {
    let state = KEEPER.with_borrow_mut(|keeper| {
        keeper.timer = None;
        keeper.state.clone()
    });
    if let Some(state) = state
        && let Err(reason) = keep(&state)
    {
        not_kept(&state, reason);
    }
}

/// Why a session ends with its page, where the reason alone does not say so.
pub fn ends(reason: String) -> String {
    [reason, t(keys::SESSION_ENDS)].join(" ")
}

/// Says once of a session that it will not outlive the page, unless there is something else to read.
fn not_kept(state: &State, reason: String) {
    KEEPER.with_borrow_mut(|keeper| {
        let is_read = |notice: &Notice| notice.text.contains(&reason);
        let is_told = state.notice.as_ref().is_some_and(is_read);
        if keeper.told == Some(state.opened) || (state.notice.is_some() && !is_told) {
            return;
        }
        keeper.told = Some(state.opened);
        if let Some(dispatch) = keeper.dispatch.as_ref().filter(|_| !is_told) {
            dispatch.dispatch(Action::told(reason));
        }
    });
}

/// What [`last`] brings back.
fn kept() -> Vec<Action> {
    let own = in_tab(TAB).and_then(|slot| read(&slot));
    let is_own = own.is_some();
    let Some(mut kept) = own.or_else(|| all().into_iter().next()) else {
        return Vec::new();
    };
    if is_own {
        // The tab itself knows better.
        kept.draft = None;
        KEEPER.with_borrow_mut(|keeper| {
            keeper.slot = Some(kept.slot.clone());
            keeper.heir_of = Some(kept.owner.clone());
        });
    }
    let mut actions = open(kept);
    if !is_own && matches!(actions.first(), Some(Action::Linked(_))) {
        let text = t(keys::SESSION_BACK);
        actions.push(Action::Notice(Some(Notice { error: false, text })));
    }
    actions
}

/// Sessions of other tabs, the latest first.
pub fn others() -> Vec<Kept> {
    let own = KEEPER.with_borrow(|keeper| keeper.slot.clone());
    let mut all = all();
    all.retain(|kept| {
        let is_own = Some(&kept.slot) == own.as_ref();
        !is_own && (kept.session.is_some() || kept.draft.is_some())
    });
    all
}

/// What puts a session on a stage that shows another one.
pub fn reopen(kept: Kept) -> Vec<Action> {
    // Of the untouched example nothing is written but the text that was not applied to it.
    let is_example = kept.session.is_none();
    let example = is_example.then(|| Action::Played(Rc::new(Model::demo())));
    example.into_iter().chain(open(kept)).collect()
}

/// What puts a session on the stage that the page begins with.
fn open(kept: Kept) -> Vec<Action> {
    let mut actions = Vec::new();
    if let Some(session) = kept.session {
        match link::reopen(&session) {
            Ok(linked) => actions.push(Action::Linked(Rc::new(linked))),
            Err(error) => return vec![Action::failed(error)],
        }
    }
    actions.push(Action::ViewState(ViewState::read(
        kept.look,
        &mut Vec::new(),
    )));
    actions.extend(kept.draft.map(Action::Draft));
    actions
}

/// Writes what the page shows, or says why it will not come back.
fn keep(state: &State) -> Result<(), String> {
    let no_room = || t(keys::NOT_KEPT);
    let known = KEEPER.with_borrow(|keeper| keeper.session.clone());
    let known = known.filter(|(scene, _)| *scene == state.scene);
    let session = match known {
        Some((_, session)) => session,
        None => {
            let files = files(state).ok_or_else(no_room)?;
            Some(link::keep(&state.model, &files).map_err(ends)?)
        }
    };
    let is_kept = put(state, session.as_deref());
    let session = (state.scene.clone(), session);
    KEEPER.with_borrow_mut(|keeper| keeper.session = Some(session));
    is_kept.then_some(()).ok_or_else(no_room)
}

/// The files that the session began with, packed when it is first kept.
fn files(state: &State) -> Option<String> {
    let start = state.model.session().after(0);
    let known = KEEPER.with_borrow(|keeper| keeper.files.clone());
    let known = known.filter(|(of, _)| Arc::ptr_eq(of, start));
    known.map_or_else(
        || {
            let files = link::pack_files(&state.model);
            let packed = (start.clone(), files.clone());
            KEEPER.with_borrow_mut(|keeper| keeper.files = Some(packed));
            files
        },
        |(_, files)| files,
    )
}

/// The slot of this tab, unless a copy of the tab has gone on in it.
fn own_slot() -> Option<String> {
    KEEPER.with_borrow(|keeper| {
        let slot = keeper.slot.as_ref()?;
        let writer = read(slot)?.owner;
        let is_own = writer == keeper.owner || Some(&writer) == keeper.heir_of.as_ref();
        is_own.then(|| slot.clone())
    })
}

/// False: there is no room for it.
fn put(state: &State, session: Option<&str>) -> bool {
    let Some(storage) = browser::storage() else {
        return true;
    };
    let owner = KEEPER.with_borrow(|keeper| keeper.owner.clone());
    let slot = own_slot().unwrap_or_else(|| format!("{SLOT}{:x}.{owner}", now()));
    let entry = Kept {
        slot: slot.clone(),
        title: state.model.title.to_string(),
        steps: state.model.len() as u64,
        saved: now(),
        owner: owner.clone(),
        session: session.map(str::to_owned),
        look: ViewState::of(state).stored(),
        draft: state.draft.as_deref().map(str::to_owned),
    };
    let text = match serde_json::to_string(&entry) {
        Ok(text) if text.len() <= TEXT_MAX => text,
        _ => return false,
    };
    let mut old = all();
    old.retain(|kept| {
        let is_same = kept.owner == owner
            && kept.session.as_deref() == session
            && kept.draft.as_deref() == state.draft.as_deref()
            && *kept.title == *state.model.title;
        if is_same && kept.slot != slot {
            // The same once more: it was opened again from the menu.
            let _ = storage.remove_item(&kept.slot);
        }
        !is_same && kept.slot != slot
    });
    // The oldest make room, beyond a number of them and where the browser has no more: first those without a text
    // that nobody has applied.
    while old.len() >= SLOTS_MAX || storage.set_item(&slot, &text).is_err() {
        let first = old.iter().rposition(|kept| kept.draft.is_none());
        let Some(oldest) = first.or(old.len().checked_sub(1)) else {
            return false;
        };
        let _ = storage.remove_item(&old.remove(oldest).slot);
    }
    let _ = storage.set_item(LAST, &slot);
    if let Some(tab) = browser::tab_storage() {
        let _ = tab.set_item(TAB, &slot);
    }
    KEEPER.with_borrow_mut(|keeper| {
        keeper.slot = Some(slot);
        keeper.waits = false;
    });
    true
}

/// Every session that is kept, the latest first.
fn all() -> Vec<Kept> {
    let Some(storage) = browser::storage() else {
        return Vec::new();
    };
    let keys = (0..storage.length().unwrap_or_default()).filter_map(|at| storage.key(at).ok()?);
    let slots = keys.filter(|key| key.starts_with(SLOT));
    let mut all: Vec<Kept> = slots.filter_map(|slot| read(&slot)).collect();
    all.sort_by_key(|kept| Reverse(kept.saved));
    all
}

fn read(slot: &str) -> Option<Kept> {
    let text = browser::storage()?.get_item(slot).ok()??;
    Some(Kept {
        slot: slot.to_owned(),
        ..serde_json::from_str(&text).ok()?
    })
}

fn now() -> u64 {
    js_sys::Date::now() as u64
}

/// Where a tab remembers its slot.
const TAB: &str = "orrery.tab";
/// Where the text that is not applied stands as long as the tab.
const DRAFT: &str = "orrery.draft";
/// Where ids for new groups stand as long as the tab.
const IDS: &str = "orrery.groups";
/// Says that there is something to come back to.
const LAST: &str = "orrery.last";
const SLOT: &str = "orrery.session.";
/// Sessions kept at once: with the longest of them, storage is still far from full.
const SLOTS_MAX: usize = 8;
/// Bytes of a session that is kept: one that takes all room must not push the others out.
const TEXT_MAX: usize = 2_000_000;
/// How long nothing changes before it is written.
const QUIET_MS: u32 = 1_000;
/// The same where packing takes some tenths of a second.
const LONG_QUIET_MS: u32 = 4_000;
