//! CodeMirror as a component. `web/editor.js` shows text and marks, and reports what the user does.

use std::cell::RefCell;
use std::rc::Rc;

use gloo::timers::callback::Timeout;
use orrery_model::base::json::Pos;
use wasm_bindgen::prelude::*;
use wasm_bindgen_futures::spawn_local;
use web_sys::{Element, HtmlInputElement};
use yew::prelude::*;

use super::draft::Note;
use crate::app::messages::{keys, t};
use crate::tools::Severity;
use crate::widgets::same::Same;

/// A longer text is reported after a pause in typing, and not at every key.
const IMMEDIATE_CHARS_MAX: u32 = 300_000;
const TYPING_PAUSE_MS: u32 = 700;

#[wasm_bindgen]
extern "C" {
    type Module;
    type Editor;

    /// The default export of `web/editor.js`; defined in `web/start.js`.
    #[wasm_bindgen(js_name = codeEditor)]
    async fn load_module() -> JsValue;
    #[wasm_bindgen(method)]
    fn open(
        this: &Module,
        host: &Element,
        text: &str,
        labels: Vec<String>,
        listener: &Listener,
    ) -> Editor;
    #[wasm_bindgen(method)]
    fn text(this: &Editor) -> String;
    #[wasm_bindgen(method)]
    fn length(this: &Editor) -> u32;
    #[wasm_bindgen(method)]
    fn replace(this: &Editor, text: &str);
    #[wasm_bindgen(method)]
    fn select(this: &Editor, line: u32, column: u32, focus: bool);
    #[wasm_bindgen(method)]
    fn mark(this: &Editor, places: &[u32], messages: Vec<String>);
    #[wasm_bindgen(method)]
    fn close(this: &Editor);
}

/// Receives an event's name and, for the cursor, its line and column.
type Listener = Closure<dyn Fn(String, u32, u32)>;

/// What the user did.
pub enum CodeEvent {
    /// A long text is being changed. `Changed` follows.
    Typing,
    Changed(Same<String>),
    Cursor(Pos),
    /// Ctrl+Enter on this text.
    Apply(Same<String>),
}

/// A request to select the value at a position and scroll to it.
pub struct Reveal {
    pub at: Pos,
    pub focus: bool,
}

#[derive(Clone, PartialEq, Properties)]
pub struct CodeProps {
    pub text: Same<String>,
    pub notes: Same<Vec<Note>>,
    pub reveal: Option<Same<Reveal>>,
    pub hidden: bool,
    pub on_event: Callback<CodeEvent>,
}

/// The editor. It takes the focus when it opens.
#[component]
pub fn Code(props: &CodeProps) -> Html {
    let host = use_node_ref();
    let latest = use_mut_ref(|| props.clone());
    latest.replace(props.clone());
    let instance = use_state(|| None::<Same<Instance>>);
    use_effect_with(host.clone(), {
        let instance = instance.setter();
        move |host| {
            let host = host.clone();
            spawn_local(async move {
                let module = load_module().await.unchecked_into();
                let host = host.cast::<Element>().filter(|host| host.is_connected());
                instance.set(host.map(|host| Same(Instance::open(&module, &host, latest))));
            });
        }
    });
    use_effect_with((*instance).clone(), |instance| {
        let instance = instance.clone();
        move || instance.iter().for_each(|instance| instance.close())
    });
    use_effect_with(
        ((*instance).clone(), props.text.clone(), props.notes.clone()),
        |(instance, text, notes)| {
            instance.iter().for_each(|instance| instance.show(text, notes));
        },
    );
    use_effect_with((*instance).clone().zip(props.reveal.clone()), |request| {
        if let Some((instance, reveal)) = request {
            instance.editor.select(reveal.at.line, reveal.at.column, reveal.focus);
        }
    });
    // Yew's handlers run before the find field's own, and the panel closes on any Esc that is not handled.
    let onkeydown = |event: KeyboardEvent| {
        if event.key() == "Escape" && event.composed_path().get(0).has_type::<HtmlInputElement>() {
            event.prevent_default();
        }
    };
    html! { <div ref={host} class="editor-code" hidden={props.hidden} data-types="" {onkeydown} /> }
}

struct Instance {
    editor: Editor,
    props: Rc<RefCell<CodeProps>>,
    /// The text that the editor last received or reported.
    text: RefCell<Same<String>>,
    /// Set while the editor has changes that it has not reported.
    typing: RefCell<Option<Timeout>>,
    _listener: Listener,
}

impl Instance {
    fn open(module: &Module, host: &Element, props: Rc<RefCell<CodeProps>>) -> Rc<Self> {
        let text = props.borrow().text.clone();
        Rc::<Self>::new_cyclic(|instance| {
            let instance = instance.clone();
            let listener = Listener::new(move |name: String, line, column| {
                if let Some(instance) = instance.upgrade() {
                    instance.handle(&name, Pos { line, column });
                }
            });
            let labels = vec!["assignment.json".to_owned(), t(keys::EDITOR_FIND)];
            Self {
                editor: module.open(host, &text, labels, &listener),
                props,
                text: RefCell::new(text),
                typing: RefCell::default(),
                _listener: listener,
            }
        })
    }

    fn handle(self: Rc<Self>, name: &str, cursor: Pos) {
        match name {
            "typed" if self.editor.length() <= IMMEDIATE_CHARS_MAX => self.report(),
            "typed" => {
                let instance = self.clone();
                self.typing.replace(Some(Timeout::new(TYPING_PAUSE_MS, move || instance.report())));
                self.emit(CodeEvent::Typing);
            }
            "at" => self.emit(CodeEvent::Cursor(cursor)),
            "apply" => {
                self.flush();
                let text = self.text.borrow().clone();
                self.emit(CodeEvent::Apply(text));
            }
            _ => self.flush(),
        }
    }

    fn report(&self) {
        self.typing.take();
        let text = Same::new(self.editor.text());
        self.text.replace(text.clone());
        self.emit(CodeEvent::Changed(text));
    }

    fn flush(&self) {
        if self.typing.borrow().is_some() {
            self.report();
        }
    }

    fn emit(&self, event: CodeEvent) {
        let on_event = self.props.borrow().on_event.clone();
        on_event.emit(event);
    }

    /// Shows a text with its notes, unless that would overwrite unreported typing.
    fn show(&self, text: &Same<String>, notes: &[Note]) {
        if self.typing.borrow().is_some() {
            return;
        }
        if *self.text.replace(text.clone()) != **text {
            self.editor.replace(text);
        }
        let places = notes.iter().flat_map(|note| {
            let severity = match note.severity {
                Severity::Error => 0,
                Severity::Warning => 1,
                Severity::Info => 2,
            };
            [severity, note.at.line, note.at.column]
        });
        self.editor.mark(
            &places.collect::<Vec<_>>(),
            notes.iter().map(|note| note.text.clone()).collect(),
        );
    }

    fn close(&self) {
        self.flush();
        self.editor.close();
    }
}
