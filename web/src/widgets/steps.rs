//! Lays out the steps of a remedy. The first sentence of each is its heading, and an alternative with a command is folded.

use orrery::analysis::answer::{
    Command, Entered, Fields, Filled, Step, Target, numbered, sections,
};
use orrery::base::names::shown;
use yew::prelude::*;

use crate::app::messages::{keys, locale, t, tell};
use crate::widgets::fields::{self, use_entered};
use crate::widgets::fold::disclosure;
use crate::widgets::ui;

/// The control with which the page does the work of a command, if it has one.
pub type Controls<'a> = &'a dyn Fn(&Command) -> Option<Html>;

/// The steps with their commands, below the fields that fill those in.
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
    let controls = Vec::from_iter(
        steps
            .iter()
            .map(|step| step.command.as_ref().and_then(controls)),
    );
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
    let (entered, mut of_cluster) = (use_entered(), Fields::new());
    let items = numbered(&props.steps)
        .enumerate()
        .map(|(index, (number, step))| {
            let (mut text, command) = filled(step, props, &entered);
            of_cluster.extend(
                text.fields
                    .extract_if(.., |variable, _| variable.is_of_cluster()),
            );
            let body = item(
                step,
                text,
                command,
                props.controls.get(index).cloned().flatten(),
                props.marks_code,
            );
            html! { <li value={number.map(|number| number.to_string())}>{ body }</li> }
        });
    let mut items = Vec::from_iter(items).into_iter();
    let mut commands = props.steps.iter().filter_map(|step| step.command.as_ref());
    let runs_orrery = commands.any(|command| command.text(&props.target).contains("kaas-orrery "));
    // The fields for the cluster stand once, below the first heading.
    let mut first_fields = Some(fields::row(of_cluster));
    let sections = sections(&props.steps).into_iter().map(|section| {
        html! {
            <>
                if props.has_headings { <h2 class="answer-label">{ tell(&section.heading) }</h2> }
                for caveat in section.steps.iter().filter_map(|(_, step)| step.caveat.as_ref()) {
                    <p class="answer-caveat">{ ui::sentence(&tell(caveat), props.marks_code) }</p>
                }
                { first_fields.take() }
                <ol class="answer-steps">{ for items.by_ref().take(section.steps.len()) }</ol>
            </>
        }
    });
    html! { <div class="answer-remedy" aria-live="off" tabindex="-1">{ for sections }if runs_orrery { <p class="hint">{ t(keys::COMMON_INSTALL_HINT) }</p> }</div> }
}

/// A step's text with all its fields, and its command.
fn filled(step: &Step, props: &StepsProps, entered: &Entered) -> (Filled, Option<String>) {
    let mut text = match props.marks_code {
        true => props.target.filled_sentence(&tell(&step.text), entered),
        false => Filled {
            text: tell(&step.text),
            ..Filled::default()
        },
    };
    let command = step.command.as_ref().map(|command| {
        let command = command.filled(&props.target, entered, locale());
        text.fields.extend(command.fields);
        command.text
    });
    (text, command)
}

fn item(
    step: &Step,
    Filled { text, fields }: Filled,
    command: Option<String>,
    control: Option<Html>,
    marks_code: bool,
) -> Html {
    let (first, rest) = text.split_at(sentence_end(&text));
    let heading =
        html! { <b class="step-text">{ ui::sentence(first.trim_end(), marks_code) }{ " " }</b> };
    let code = text.split('`').skip(1).step_by(2).filter(|_| marks_code);
    let quoted = code
        .filter(|code| code.contains(" --") || code.starts_with("kubectl "))
        .map(ui::copy_button);
    let command = html! { <>{ fields::row(fields) }{ command.as_deref().map(ui::command) }</> };
    let body = html! {
        <>
            { for quoted }<span class="step-text">{ ui::sentence(rest, marks_code) }</span>{ groups(step) }
            if let Some(control) = control {
                <div class="row step-control">{ control }{ disclosure(t(keys::COMMON_AS_COMMAND).into(), command) }</div>
            } else {
                { command }
            }
        </>
    };
    match step.is_alternative && step.command.is_some() {
        true => disclosure(heading, body),
        false => html! { <>{ heading }{ body }</> },
    }
}

/// The groups that the text only counts.
fn groups(step: &Step) -> Html {
    let names = Vec::from_iter(step.listed_groups().iter().map(|id| shown(id)));
    let list = html! { <div class="step-groups"><p>{ names.join(", ") }</p></div> };
    html! { if !names.is_empty() { { disclosure(t(keys::COMMON_STEP_GROUPS).into(), list) } } }
}

/// Where the first sentence ends, outside code and quoted names.
fn sentence_end(text: &str) -> usize {
    let (mut chars, mut quote) = (text.char_indices(), None);
    while let Some((_, ch)) = chars.next() {
        match (quote, ch) {
            (Some('"'), '\\') => _ = chars.next(),
            (Some(open), _) if open == ch => quote = None,
            (None, '"' | '`') => quote = Some(ch),
            (None, '。') => return chars.offset(),
            (None, '.') if chars.as_str().starts_with(' ') => return chars.offset() + 1,
            _ => {}
        }
    }
    text.len()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_heading_does_not_end_inside_a_name_or_code() {
        for (first, rest) in [
            ("Stop \"a. b\". ", "Wait."),
            ("Run `ls . x`.", ""),
            (r#"Stop "a\"`b". "#, "Wait."),
            ("停止。", "等待。"),
        ] {
            assert_eq!(sentence_end(&format!("{first}{rest}")), first.len());
        }
    }
}
