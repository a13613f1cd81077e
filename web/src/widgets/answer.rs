//! Lays out an answer of the core.

use std::cell::RefCell;
use std::rc::{Rc, Weak};

use orrery_measure::answer::{Amount, Answer, Costs, Harm, Step, Tone, Urgency};
use orrery_model::base::cast::u32_of;
use orrery_model::base::messages::Message;
use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlElement};
use yew::html::ChildrenProps;
use yew::prelude::*;

use crate::app::messages::{keys, say, t, tell};
use crate::platform::dom;
use crate::widgets::fold::{Fold, use_fold};
pub use crate::widgets::steps::steps;
use crate::widgets::steps::{Controls, steps_under_headings};
use crate::widgets::ui;

/// More harms than this push what follows them out of the first screen.
const FEW_HARMS: usize = 4;

thread_local! {
    static SHOWN: RefCell<Weak<Answer>> = const { RefCell::new(Weak::new()) };
}

/// The answer whose conclusion is the page's heading.
pub fn shown() -> Option<Answer> {
    SHOWN.with_borrow(|answer| answer.upgrade().map(Rc::unwrap_or_clone))
}

#[derive(PartialEq, Properties)]
struct ShownProps {
    answer: Rc<Answer>,
}

#[component]
fn Shown(props: &ShownProps) -> Html {
    let answer = use_memo(props.answer.clone(), |answer| Answer::clone(answer));
    SHOWN.set(Rc::downgrade(&answer));
    Html::default()
}

/// Makes an answer the one that is [`shown`], for as long as this is mounted.
pub fn exported(answer: &Answer) -> Html {
    html! { <Shown answer={Rc::new(answer.clone())} /> }
}

/// What a view adds to an answer.
#[derive(Default)]
pub struct Additions<'a> {
    /// Stands between the harms and the steps, or before a long list of harms.
    pub figure: Html,
    /// Follows the warning of erased offsets, or else the limits.
    pub link: Html,
    /// The page's own controls for some steps.
    pub controls: Option<Controls<'a>>,
}

/// Whether to act, the conclusion as a heading such as `h1`, all harms, the figure, the steps and the limits.
pub fn answer(
    answer: &Answer,
    heading: &'static str,
    Additions { figure, link, controls }: Additions<'_>,
) -> Html {
    let reason = answer.cause().map(|cause| text(answer, &cause));
    let codes = answer.leading_harm().map(Harm::codes);
    let controls = controls.unwrap_or(&|_| None);
    // What the command adds on request is listed if the page has a control for it.
    let is_listed =
        |step: &&Step| !step.is_detail || step.command.as_ref().and_then(controls).is_some();
    let listed = Vec::from_iter(answer.steps.iter().filter(is_listed));
    let [urgent, all] = [false, true].map(|has_deferred| {
        let steps = Vec::from_iter(
            listed.iter().copied().filter(|step| has_deferred || !step.is_deferred).cloned(),
        );
        steps_under_headings(&steps, &answer.target, answer.marks_code, controls)
    });
    let first_other = listed.iter().position(|step| step.is_deferred);
    let is_long = answer.harms.len() > FEW_HARMS;
    let figure = html! { <div class="stack answer-figure" aria-live="off">{ figure }</div> };
    html! {
        <div class="answer">
            if let Some((tone, text)) = answer.urgency.map(Urgency::describe) {
                <p class={classes!("answer-urgency", look(tone).1)}>{ tone_icon(tone) }{ tell(&text) }</p>
            }
            { conclusion(answer, heading) }
            if let Some(first) = answer.first_action() {
                <p class="answer-first">{ say(keys::COMMON_FIRST).arg("action", tell(&first)).text() }</p>
            }
            if reason.is_some() || codes.is_some() {
                <p>
                    <span class="answer-reason">{ reason }if let Some(codes) = codes { { " " }<span class="answer-codes">{ codes }</span> }</span>
                    if answer.can_erase_offsets { { " " }{ link.clone() } }
                </p>
            }
            if let Some(note) = answer.release_note() {
                <p class="answer-release">{ tell(&note) }</p>
            }
            if is_long && !answer.steps.is_empty() {
                <button type="button" class="btn answer-skip" onclick={|_| dom::focus(".answer-remedy")}>{ t(keys::COMMON_TO_STEPS) }</button>
            }
            if is_long { { figure.clone() } }
            { harms(answer) }
            if !answer.costs.is_avoidable { { costs(&answer.costs) } }
            if !is_long { { figure } }
            if let Some(first_other) = first_other { <Repairs {urgent} {all} {first_other} /> } else { { all } }
            if answer.costs.is_avoidable { { costs(&answer.costs) } }
            if !answer.limits.is_empty() {
                <p class="answer-limits">for limit in &answer.limits { <span>{ text(answer, limit) }</span>{ " " } }if !answer.can_erase_offsets { { link } }</p>
            }
            if !answer.notes.is_empty() {
                <Fold title={t(keys::COMMON_MORE_DETAILS)}>
                    <Notes>for note in &answer.notes { <li>{ text(answer, note) }</li> }</Notes>
                </Fold>
            }
        </div>
    }
}

#[derive(PartialEq, Properties)]
struct RepairsProps {
    urgent: Html,
    all: Html,
    /// The position among all of the first step that is not urgent.
    first_other: usize,
}

/// The steps for the most urgent problem. A button adds the others, whose numbers continue, and moves the focus to the first of them.
#[component]
fn Repairs(RepairsProps { urgent, all, first_other }: &RepairsProps) -> Html {
    let (is_open, onclick) = use_fold(false, Callback::noop());
    let list = use_node_ref();
    use_effect_with((is_open, list.clone(), *first_other), |(is_open, list, first_other)| {
        let steps = list
            .cast::<Element>()
            .filter(|_| *is_open)
            .and_then(|list| list.query_selector_all(".answer-steps > li").ok());
        let first = steps
            .and_then(|steps| steps.item(u32_of(*first_other))?.dyn_into::<HtmlElement>().ok());
        if let Some(first) = first {
            first.set_tab_index(-1);
            _ = first.focus();
        }
    });
    html! {
        <div ref={list} class="answer-repairs">
            { if is_open { all.clone() } else { urgent.clone() } }
            <button type="button" class="fold-title answer-others" aria-expanded={is_open.to_string()} {onclick}>{ ui::icon("chevr") }{ t(keys::COMMON_OTHER_REPAIRS) }</button>
        </div>
    }
}

/// The notes may end the window, so they come into view when they are opened.
#[component]
fn Notes(props: &ChildrenProps) -> Html {
    let list = use_node_ref();
    use_effect_with(list.clone(), |list| {
        list.cast::<Element>().iter().for_each(dom::bring_into_view);
    });
    html! { <ul ref={list} class="answer-notes">{ props.children.clone() }</ul> }
}

/// The icon and the class of a tone.
pub fn look(tone: Tone) -> (&'static str, &'static str) {
    match tone {
        Tone::Error => ("err", "answer-error"),
        Tone::Warning => ("warn", "answer-warning"),
        Tone::Neutral => ("info", "dim"),
        Tone::Ok => ("check", "answer-ok"),
    }
}

pub fn tone_icon(tone: Tone) -> Html {
    let (name, class) = look(tone);
    ui::icon_as(name, class)
}

/// The conclusion, with an icon for its tone unless the urgency above it has one.
pub fn conclusion(answer: &Answer, heading: &'static str) -> Html {
    let icon =
        (answer.tone != Tone::Neutral && answer.urgency.is_none()).then(|| tone_icon(answer.tone));
    html! { <@{heading} class="answer-conclusion">{ icon }{ text(answer, &answer.conclusion) }if heading == "h1" { { exported(answer) } }</@> }
}

/// Each further harm with its facts and codes, by urgency.
fn harms(answer: &Answer) -> Html {
    html! {
        for (heading, harms) in answer.other_harms() {
            <p class="answer-group">{ tell(&heading) }</p>
            <ul class="answer-harms">
                for harm in harms {
                    <li>
                        { tone_icon(harm.tone) }
                        <b>{ tell(&harm.label) }</b>
                        <span>for fact in &harm.facts { { " " }<span>{ text(answer, fact) }</span> }{ " " }<span class="answer-codes">{ harm.codes() }</span></span>
                    </li>
                }
            </ul>
        }
    }
}

/// A table, or nothing without rows.
pub fn costs(costs: &Costs) -> Html {
    html! {
        if !costs.rows.is_empty() {
            <table class="answer-costs">
                if let Some(caption) = costs.caption() { <caption>{ tell(caption) }</caption> }
                if !costs.columns.is_empty() {
                    <thead><tr><td />for name in &costs.columns { <th scope="col">{ ui::sentence(&tell(name), false) }</th> }</tr></thead>
                }
                <tbody>
                    for row in &costs.rows {
                        <tr><th scope="row">{ tell(&row.label) }</th>for amount in &row.values { { cell(amount) } }</tr>
                    }
                </tbody>
            </table>
        }
    }
}

/// A zero is faint, so that the costs stand out.
fn cell(amount: &Amount) -> Html {
    html! { <td class={amount.is_zero().then_some("dim")}>{ tell(&amount.text) }</td> }
}

/// One sentence of the answer.
pub fn text(answer: &Answer, message: &Message) -> Html {
    ui::sentence(&tell(message), answer.marks_code)
}
