//! The fields that fill in commands. Their values stay in memory, and only while the same input is open.

use std::rc::Rc;

use orrery_measure::answer::{Command, Entered, Fields, Target, Variable};
use yew::prelude::*;

use crate::app::messages::{keys, locale, t, tell};
use crate::platform::dom;
use crate::tools::OpenedCopy;
use crate::widgets::fold::disclosure;
use crate::widgets::ui;

#[derive(Clone, Default, PartialEq)]
struct Values {
    entered: Rc<Entered>,
    on_input: Callback<(Variable, String)>,
}

/// What the commands on screen are for.
#[derive(Clone, PartialEq)]
pub struct OpenInput {
    pub document: u32,
    pub snapshots: Vec<OpenedCopy>,
    /// The incident of any logs on screen.
    pub incident: Option<u32>,
}

impl OpenInput {
    /// A snapshot that is compared with an open one is of its cluster. Other input may be of another.
    fn continues(&self, earlier: &Self) -> bool {
        let is_earlier = |own: &OpenedCopy| earlier.snapshots.iter().any(|old| own.is_same(old));
        let has_earlier = self.snapshots.iter().any(is_earlier);
        self.incident == earlier.incident && (self.document == earlier.document || has_earlier)
    }
}

#[derive(PartialEq, Properties)]
pub struct FieldValuesProps {
    pub input: OpenInput,
    pub children: Html,
}

/// Shares the entered values among all commands within it.
#[component]
pub fn FieldValues(props: &FieldValuesProps) -> Html {
    let state = use_state(|| (props.input.clone(), Rc::<Entered>::default()));
    let entered = if props.input.continues(&state.0) { state.1.clone() } else { Rc::default() };
    let on_input = use_callback(
        (props.input.clone(), entered.clone(), state.setter()),
        |(variable, value), (input, entered, state)| {
            let mut next = Entered::clone(entered);
            next.insert(variable, value);
            state.set((input.clone(), Rc::new(next)));
        },
    );
    html! { <ContextProvider<Values> context={Values { entered, on_input }}>{ props.children.clone() }</ContextProvider<Values>> }
}

#[hook]
pub fn use_entered() -> Rc<Entered> {
    use_context::<Values>().unwrap_or_default().entered
}

/// A row of fields, or nothing without any. Those that few clusters need are folded, unless the copy has or withholds a value.
pub fn row(fields: Fields) -> Html {
    let (rare, usual): (Fields, Fields) = fields
        .into_iter()
        .partition(|(variable, from_copy)| variable.is_rare() && from_copy.is_none());
    let title = Vec::from_iter(rare.keys().map(|variable| tell(&variable.label()))).join(" · ");
    let inputs = |fields: Fields| html! { for (variable, from_copy) in fields { <Field key={<&str>::from(variable)} {variable} {from_copy} /> } };
    html! {
        if !usual.is_empty() {
            <div class="command-fields" role="group" aria-label={t(keys::COMMON_FIELDS)}>
                { inputs(usual) }
                if !rare.is_empty() { { disclosure(title.into(), html! { <div class="command-fields">{ inputs(rare) }</div> }) } }
            </div>
        }
    }
}

#[derive(PartialEq, Properties)]
struct FieldProps {
    variable: Variable,
    from_copy: Option<String>,
}

#[component]
fn Field(FieldProps { variable, from_copy }: &FieldProps) -> Html {
    let (values, hint_id, variable) =
        (use_context::<Values>().unwrap_or_default(), ui::use_id(), *variable);
    let value = values.entered.get(&variable).or(from_copy.as_ref()).cloned().unwrap_or_default();
    let is_withheld = from_copy.as_ref().is_some_and(String::is_empty);
    let hint = if from_copy.as_ref() == Some(&value) && !is_withheld {
        t(keys::COMMON_FROM_COPY)
    } else {
        tell(&variable.hint(is_withheld))
    };
    let oninput = values.on_input.reform(move |event: InputEvent| (variable, dom::value(&event)));
    html! {
        <div>
            <label>
                { tell(&variable.label()) }
                <input {value} {oninput} aria-describedby={&hint_id} spellcheck="false" autocomplete="off" autocapitalize="off" />
            </label>
            <p id={hint_id} class="hint">{ hint }</p>
        </div>
    }
}

#[derive(PartialEq, Properties)]
pub struct LoneCommandProps {
    pub command: Command,
}

/// A command that belongs to no answer, below its fields.
#[component]
pub fn LoneCommand(props: &LoneCommandProps) -> Html {
    let entered = use_entered();
    let filled = props.command.filled(&Target::default(), &entered, locale());
    html! { <>{ row(filled.fields) }{ ui::command(&filled.text) }</> }
}
