//! Lays out the steps of a remedy. The first sentence of each is its heading, and an alternative with a command is folded.

use orrery::analysis::answer::{Command, Step, Target, numbered, sections, variables};
use orrery::base::names::shown;
use yew::prelude::*;

use crate::app::messages::{keys, locale, t, tell};
use crate::widgets::ui;

/// The control with which the page does the work of a command, if it has one.
pub type Controls<'a> = &'a dyn Fn(&Command) -> Option<Html>;

/// The steps with their commands, and what the variables in those mean.
pub fn steps(steps: &[Step], target: &Target, marks_code: bool) -> Html {
    let all = Vec::from_iter(numbered(steps));
    html! { <>{ list(&all, target, marks_code, &|_| None) }{ legend(steps, target) }</> }
}

/// Like [`steps`], grouped by what they achieve, and with the page's own controls.
pub fn steps_under_headings(
    steps: &[Step],
    target: &Target,
    marks_code: bool,
    controls: Controls<'_>,
) -> Html {
    html! {
        <>
            for section in sections(steps) {
                <p class="answer-label">{ tell(&section.heading) }</p>
                { list(&section.steps, target, marks_code, controls) }
            }
            { legend(steps, target) }
        </>
    }
}

fn legend(steps: &[Step], target: &Target) -> Html {
    html! { if let Some(legend) = variables(steps, target) { <p class="hint">{ ui::flowing(&tell(&legend)) }</p> } }
}

/// The steps with their numbers, after the caveats that apply to them.
fn list(
    steps: &[(Option<usize>, &Step)],
    target: &Target,
    marks_code: bool,
    controls: Controls<'_>,
) -> Html {
    let command = |command: &Command| {
        let text = ui::command(&command.localized(target, locale()));
        match controls(command) {
            Some(control) => html! {
                <div class="row step-control">{ control }<details><summary>{ t(keys::COMMON_AS_COMMAND) }</summary>{ text }</details></div>
            },
            None => text,
        }
    };
    let item = |(number, step): (Option<usize>, &Step)| {
        let text = tell(&step.text);
        let (first, rest) = text.split_at(sentence_end(&text));
        let heading = html! { <b class="step-text">{ ui::sentence(first.trim_end(), marks_code) }{ " " }</b> };
        let code = rest.split('`').skip(1).step_by(2).filter(|_| marks_code);
        let quoted = code
            .filter(|code| code.contains(" --"))
            .map(ui::copy_button);
        let body = html! { <>{ for quoted }<span class="step-text">{ ui::sentence(rest, marks_code) }</span>{ groups(step) }{ step.command.as_ref().map(command) }</> };
        html! {
            <li value={number.map(|number| number.to_string())}>
                if step.is_alternative && step.command.is_some() {
                    <details><summary>{ heading }</summary>{ body }</details>
                } else {
                    { heading }{ body }
                }
            </li>
        }
    };
    html! {
        if !steps.is_empty() {
            for caveat in steps.iter().filter_map(|(_, step)| step.caveat.as_ref()) {
                <p class="answer-caveat">{ ui::sentence(&tell(caveat), marks_code) }</p>
            }
            <ol class="answer-steps">{ for steps.iter().copied().map(item) }</ol>
        }
    }
}

/// The groups that the text only counts.
fn groups(step: &Step) -> Html {
    let names = Vec::from_iter(step.listed_groups().iter().map(|id| shown(id)));
    html! {
        if !names.is_empty() {
            <details class="step-groups"><summary>{ t(keys::COMMON_STEP_GROUPS) }</summary><p>{ names.join(", ") }</p></details>
        }
    }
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
