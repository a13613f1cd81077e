//! The editor of `assignment.json`: CodeMirror, behind `web/editor.js`, which only shows what is handed in.

use std::cell::RefCell;
use std::rc::Rc;

use gloo::timers::callback::Timeout;
use orrery::base::messages::Message;
use orrery::protocol::rules::Rules;
use orrery::volume::{self, Severity};
use wasm_bindgen::prelude::*;
use wasm_bindgen_futures::spawn_local;
use web_sys::{Element, HtmlTextAreaElement};
use yew::prelude::*;

use crate::app::Shared;
use crate::app::messages::{keys, t, tell};
use crate::app::state::{Action, Note, State};

#[wasm_bindgen]
extern "C" {
    /// What the script hands out.
    type Script;
    /// A running editor.
    type Editor;

    /// The default export of `web/editor.js`; defined in `web/start.js`.
    #[wasm_bindgen(js_name = codeEditor)]
    async fn script() -> JsValue;

    #[wasm_bindgen(method)]
    fn open(
        this: &Script,
        host: &Element,
        text: &str,
        words: &js_sys::Array,
        told: &js_sys::Function,
    ) -> Editor;
    #[wasm_bindgen(method)]
    fn text(this: &Editor) -> String;
    #[wasm_bindgen(method)]
    fn length(this: &Editor) -> u32;
    #[wasm_bindgen(method)]
    fn replace(this: &Editor, text: &str, undoable: bool);
    #[wasm_bindgen(method)]
    fn select(this: &Editor, anchor: u32, head: u32);
    #[wasm_bindgen(method)]
    fn mark(this: &Editor, places: &[u32], messages: &js_sys::Array);
    #[wasm_bindgen(method)]
    fn close(this: &Editor);
}

/// The editor; it takes over from the plain field beside it as soon as it is there.
#[component]
pub fn Code(shared: &Shared) -> Html {
    let host = use_node_ref();
    let running = use_mut_ref(|| None::<Running>);
    let ready = use_state_eq(|| false);
    let state = &shared.state;
    use_effect_with((), {
        let (host, running, ready) = (host.clone(), running.clone(), ready.setter());
        let dispatch = shared.dispatch.clone();
        move |()| {
            let ended = running.clone();
            spawn_local(async move {
                let script = script().await;
                // The section may be gone by now.
                if let Some(host) = host.cast::<Element>().filter(|host| host.is_connected()) {
                    take_over(&script.unchecked_into(), &host, &running, dispatch);
                    ready.set(true);
                }
            });
            move || {
                if let Some(running) = ended.take() {
                    running.editor.close();
                }
            }
        }
    });
    let shown = state.shown();
    use_effect_with((shown.clone(), *ready), {
        let (running, reverted) = (running.clone(), state.draft.is_none());
        move |(shown, _)| {
            if let Some(running) = running.borrow_mut().as_mut() {
                running.show(shown, reverted);
            }
        }
    });
    use_effect_with((shown, state.model.rules(), *ready), {
        let (dispatch, running) = (shared.dispatch.clone(), running.clone());
        move |(shown, rules, _)| {
            // Positions are only valid for the text that the editor holds.
            let is_current = |running: &Running| running.known == *shown && running.pause.is_none();
            if running.borrow().as_ref().is_some_and(is_current) {
                dispatch.dispatch(Action::Notes(lint(shown, rules)));
            }
        }
    });
    use_effect_with((state.code.notes.clone(), *ready), move |(notes, _)| {
        if let Some(running) = running.borrow().as_ref() {
            running.mark(notes);
        }
    });
    html! { <div ref={host} class="cm" data-types="" /> }
}

/// An editor, and the text that it was given or has told last.
struct Running {
    editor: Editor,
    known: Rc<str>,
    /// Runs when nobody has typed for a while: the text of a large file takes long to read.
    pause: Option<Timeout>,
    _told: Closure<dyn Fn(String, i32)>,
}

/// Opens the editor with what stands in the plain field by now, the selection included.
fn take_over(
    script: &Script,
    host: &Element,
    running: &Rc<RefCell<Option<Running>>>,
    dispatch: UseReducerDispatcher<State>,
) {
    let field = host
        .parent_element()
        .and_then(|code| code.query_selector("textarea").ok()?);
    let Some(field) = field.and_then(|field| field.dyn_into::<HtmlTextAreaElement>().ok()) else {
        return;
    };
    let focused = gloo::utils::document().active_element().as_ref() == Some(&field);
    // Whoever composes a character has it written into the field by that.
    let _ = field.blur();
    let typed = field.value();
    let (anchor, head) = (field.selection_start(), field.selection_end());
    let told = {
        let running = running.clone();
        Closure::<dyn Fn(String, i32)>::new(move |what: String, number: i32| {
            told(&running, &dispatch, &what, number);
        })
    };
    let words: js_sys::Array = ["assignment.json".to_owned(), t(keys::FIND_IN_FILE)]
        .iter()
        .map(|word| JsValue::from_str(word))
        .collect();
    let editor = script.open(host, &typed, &words, told.as_ref().unchecked_ref());
    let _ = host.class_list().add_1("ready");
    if focused {
        let place = |at: Result<Option<u32>, JsValue>| at.ok().flatten().unwrap_or_default();
        editor.select(place(anchor), place(head));
    }
    *running.borrow_mut() = Some(Running {
        editor,
        known: Rc::from(typed),
        pause: None,
        _told: told,
    });
}

/// The editor tells that somebody typed, went to another line, left, or wants the text applied.
fn told(
    running: &Rc<RefCell<Option<Running>>>,
    dispatch: &UseReducerDispatcher<State>,
    what: &str,
    number: i32,
) {
    match what {
        "typed" => {
            let long = running
                .borrow()
                .as_ref()
                .is_some_and(|running| running.editor.length() > LONG);
            if !long {
                return read(running, dispatch);
            }
            let later = {
                let (running, dispatch) = (running.clone(), dispatch.clone());
                Timeout::new(PAUSE_MS, move || read(&running, &dispatch))
            };
            if let Some(running) = running.borrow_mut().as_mut() {
                running.pause = Some(later);
            }
            dispatch.dispatch(Action::Checking);
        }
        "at" => dispatch.dispatch(Action::AtNote(usize::try_from(number).ok())),
        "left" | "apply" => {
            let waits = running
                .borrow()
                .as_ref()
                .is_some_and(|running| running.pause.is_some());
            if waits {
                read(running, dispatch);
            }
            if what == "apply" {
                dispatch.dispatch(Action::Apply);
            }
        }
        _ => {}
    }
}

/// What stands in the editor becomes the draft.
fn read(running: &Rc<RefCell<Option<Running>>>, dispatch: &UseReducerDispatcher<State>) {
    let text = running.borrow_mut().as_mut().map(|running| {
        running.pause = None;
        let text = running.editor.text();
        running.known = Rc::from(text.as_str());
        text
    });
    if let Some(text) = text {
        dispatch.dispatch(Action::Draft(text));
    }
}

impl Running {
    /// Shows another text, unless somebody is typing: then theirs comes first.
    fn show(&mut self, text: &Rc<str>, undoable: bool) {
        if self.pause.is_none() && self.known != *text {
            self.known = text.clone();
            self.editor.replace(text, undoable);
        }
    }

    fn mark(&self, notes: &[Note]) {
        let severity = |note: &Note| match note.severity {
            Severity::Error => 0,
            Severity::Warning => 1,
            Severity::Info => 2,
        };
        let places: Vec<u32> = notes
            .iter()
            .flat_map(|note| [severity(note), note.line, note.column])
            .collect();
        let messages = notes.iter().map(|note| JsValue::from_str(&note.text));
        self.editor.mark(&places, &messages.collect());
    }
}

/// The findings in the text of an `assignment.json`, or its syntax error.
fn lint(text: &str, rules: &Rules) -> Rc<[Note]> {
    if text.is_empty() {
        return Rc::default();
    }
    let note = |severity, message: &Message, line, column| Note {
        severity,
        text: tell(message),
        line,
        column,
    };
    match volume::lint(text, rules) {
        Ok(findings) => findings
            .iter()
            .filter_map(|finding| {
                let at = finding.at?;
                Some(note(
                    finding.kind.severity,
                    &finding.message,
                    at.line,
                    at.column,
                ))
            })
            .collect(),
        Err(error) => Rc::from([note(
            Severity::Error,
            &error.message,
            error.line,
            error.column,
        )]),
    }
}

/// Characters of a text that is read at every key.
const LONG: u32 = 300_000;
/// Nobody has typed for so long.
const PAUSE_MS: u32 = 700;
