//! The course: where to start or continue, and each part with a figure and its lessons.

use orrery::content::{self, BuiltIn, Lesson, Section};
use yew::prelude::*;

use super::picture::use_picture;
use super::{Answers, opener, position, result};
use crate::app::messages::{keys, locale, say, t, tell};
use crate::app::route::Navigation;
use crate::widgets::ui;

pub fn course(answers: &Answers, on_navigate: &Callback<Navigation>) -> Html {
    let lessons = Vec::from_iter(content::course().map(|(_, lesson)| lesson));
    let results = Vec::from_iter(
        lessons
            .iter()
            .filter_map(|lesson| answers.is_correct(lesson)),
    );
    let correct = results.iter().filter(|is_correct| **is_correct).count();
    let next = lessons
        .iter()
        .find(|lesson| answers.is_correct(lesson).is_none());
    let invitation = if results.is_empty() {
        keys::LEARN_START
    } else {
        keys::LEARN_CONTINUE
    };
    let item = |(_, lesson): (usize, &'static Lesson)| {
        html! {
            <li>
                <div class="row">
                    <span class="hint">{ say(keys::LEARN_NUMBER).count("number", position(lesson)).text() }</span>
                    <h3><button type="button" onclick={opener(&lesson.name, on_navigate)}>{ lesson.title.get(locale()) }</button></h3>
                    { answers.is_correct(lesson).map(result) }
                </div>
                <p>{ ui::with_code(lesson.symptom.get(locale())) }</p>
            </li>
        }
    };
    html! {
        <>
            <p class="lead">{ t(keys::LEARN_LEAD) }{ " " }{ say(keys::LEARN_PROGRESS).count("correct", correct).count("count", lessons.len()).text() }</p>
            if let Some(next) = next {
                <p class="row">
                    <button type="button" class="btn primary" onclick={opener(&next.name, on_navigate)}>{ say(invitation).count("number", position(next)).text() }</button>
                    { next.title.get(locale()) }
                </p>
            }
            for section in Section::ALL {
                <h2>{ tell(&section.title()) }</h2>
                <div class="card learn-part">
                    if let Some(built_in) = section.pictured_lesson().and_then(|lesson| BuiltIn::named(&lesson.name)) { <Picture {built_in} /> }
                    <ol class="learn-index">{ for section.lessons().map(item) }</ol>
                </div>
            }
        </>
    }
}

#[derive(PartialEq, Properties)]
struct PictureProps {
    built_in: BuiltIn,
}

/// The last figure of a lesson that has a single run.
#[component]
fn Picture(PictureProps { built_in }: &PictureProps) -> Html {
    let (picture, is_pending) = use_picture(*built_in, |steps| {
        steps
            .iter()
            .rposition(|shown| shown.run_count() == 1 && shown.step.code.is_empty())
    });
    html! { <div class="learn-picture" aria-busy={is_pending.to_string()}>{ picture }</div> }
}
