//! Lays out the steps of a remedy. A condition and a warning stand before the action, and a note and the command after it.

use orrery_measure::answer::{Command, Entered, Fields, Step, Target, Tone, sections, then};
use orrery_model::base::messages::Message;
use orrery_model::base::names::shown;
use yew::prelude::*;

use crate::app::messages::{keys, locale, t, tell};
use crate::widgets::answer::tone_icon;
use crate::widgets::fields::{self, use_entered};
use crate::widgets::fold::disclosure;
use crate::widgets::ui;

/// The control with which the page does the work of a command, if it has one.
pub type Controls<'a> = &'a dyn Fn(&Command) -> Option<Html>;

/// The steps with their commands, and the fields that fill those in.
pub fn steps(steps: &[Step], target: &Target, marks_code: bool) -> Html {
    html! { if !steps.is_empty() { <Steps steps={steps.to_vec()} target={target.clone()} {marks_code} /> } }
}

/// Like [`steps`], grouped by what they achieve, and with the page's own controls.
pub fn steps_under_headings(
    steps: &[Step],
    target: &Target,
    marks_code: bool,
    controls: Controls<'_>,
) -> Html {
    let controls =
        Vec::from_iter(steps.iter().map(|step| step.command.as_ref().and_then(controls)));
    html! { if !steps.is_empty() { <Steps steps={steps.to_vec()} target={target.clone()} {marks_code} has_headings=true {controls} /> } }
}

#[derive(PartialEq, Properties)]
struct StepsProps {
    steps: Vec<Step>,
    target: Target,
    marks_code: bool,
    #[prop_or_default]
    has_headings: bool,
    /// The control of each step.
    #[prop_or_default]
    controls: Vec<Option<Html>>,
}

/// It must always render an element. Yew panics if one render inserts a node before an empty
/// component and removes the node after it.
#[component]
fn Steps(props: &StepsProps) -> Html {
    let (entered, mut asked) = (use_entered(), Fields::new());
    let all = sections(&props.steps);
    let numbered = all.iter().flat_map(|section| &section.steps);
    let items = numbered.enumerate().map(|(index, (number, step))| {
        let control = props.controls.get(index).cloned().flatten();
        item(step, *number, props, (&entered, &mut asked), control)
    });
    let mut items = Vec::from_iter(items).into_iter();
    let mut commands = props.steps.iter().filter_map(|step| step.command.as_ref());
    let runs_orrery = commands.any(|command| command.text(&props.target).contains("kaas-orrery "));
    let has_choice = props.steps.iter().any(|step| step.is_alternative);
    let sections = all.iter().map(|section| {
        html! {
            <>
                if props.has_headings { <h2 class="answer-label">{ tell(&section.heading) }</h2> } else if has_choice { <p class="answer-label">{ tell(&section.heading) }</p> }
                <ol class="answer-steps">{ for items.by_ref().take(section.steps.len()) }</ol>
            </>
        }
    });
    html! { <div class="answer-remedy" aria-live="off" tabindex="-1">{ for sections }if runs_orrery { <p class="hint">{ t(keys::COMMON_INSTALL_HINT) }</p> }</div> }
}

/// One step with the fields of its commands. A field for the cluster stands only at the first step that needs it.
fn item(
    step: &Step,
    number: Option<usize>,
    props: &StepsProps,
    (entered, asked): (&Entered, &mut Fields),
    control: Option<Html>,
) -> Html {
    let (mut fields, mut buttons) = (Fields::new(), Vec::new());
    let mut text = |parts: &[Message]| {
        let mut text = tell(&parts.iter().cloned().reduce(then)?);
        if props.marks_code {
            let filled = props.target.filled_sentence(&text, entered);
            fields.extend(filled.fields);
            text = filled.text;
            let code = text.split('`').skip(1).step_by(2);
            buttons.extend(
                code.filter(|code| code.contains(" --") || code.starts_with("kubectl "))
                    .map(ui::copy_button),
            );
        }
        Some(ui::sentence(&text, props.marks_code))
    };
    let [condition, warning, action, note] = [
        step.condition.as_slice(),
        &step.warnings,
        std::slice::from_ref(&step.action),
        &step.notes,
    ]
    .map(&mut text);
    let command = step.command.as_ref().map(|command| {
        let command = command.filled(&props.target, entered, locale());
        fields.extend(command.fields);
        ui::command(&command.text)
    });
    fields.retain(|variable, _| !(variable.is_of_cluster() && asked.contains_key(variable)));
    // A command behind a control is folded, and so are its fields.
    asked.extend(fields.clone().into_iter().filter(|_| control.is_none()));
    let command = html! { <>{ fields::row(fields) }{ command }</> };
    html! {
        <li value={number.map(|number| number.to_string())}>
            if let Some(condition) = condition { <p class="answer-caveat">{ condition }</p> }
            if let Some(warning) = warning { <p class="step-warning">{ tone_icon(Tone::Warning) }{ warning }</p> }
            <div class="step" data-number={number.map(|number| number.to_string())}>
                <b class="step-text">{ action }{ " " }</b>{ for buttons }<span class="step-text">{ note }</span>{ groups(step) }
                if let Some(control) = control {
                    <div class="row step-control">{ control }{ disclosure(t(keys::COMMON_AS_COMMAND).into(), command) }</div>
                } else {
                    { command }
                }
            </div>
        </li>
    }
}

/// The groups that the text only counts.
fn groups(step: &Step) -> Html {
    let names = Vec::from_iter(step.listed_groups().iter().map(|id| shown(id)));
    let list = html! { <div class="step-groups"><p>{ names.join(", ") }</p></div> };
    html! { if !names.is_empty() { { disclosure(t(keys::COMMON_STEP_GROUPS).into(), list) } } }
}
