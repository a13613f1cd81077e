//! The Learn view: the list of lessons, or one lesson beside the live cluster.

mod answers;
mod lesson;

use orrery::content::{self, Lesson};
use yew::prelude::*;

use self::answers::Answers;
use crate::app::Open;
use crate::app::document::{Document, DocumentAction};
use crate::app::messages::{keys, locale, say, t};
use crate::app::route::Navigation;
use crate::widgets::ui;

#[derive(PartialEq, Properties)]
pub struct LearnProps {
    pub document: Document,
    /// The lesson that the URL names.
    pub lesson: Option<AttrValue>,
    /// The Cluster view of the document.
    pub cluster: Html,
    pub on_action: Callback<DocumentAction>,
    pub on_navigate: Callback<Navigation>,
    pub on_open: Callback<Open>,
}

#[component]
pub fn LearnView(props: &LearnProps) -> Html {
    let answers = use_state(Answers::load);
    let current = props.lesson.as_deref().and_then(content::lesson);
    // Under its original title a session reports its scenario's name, even after a rename.
    let is_open = current
        .is_some_and(|lesson| props.document.session().file_name(&lesson.title.en) == lesson.name);
    // A URL names only the lesson. A reload or a shared link also brings its document.
    use_effect_with(
        (current.filter(|_| !is_open), props.on_open.clone()),
        |(missing, on_open)| {
            if let Some(lesson) = missing {
                lesson::opener(lesson, on_open).emit(());
            }
        },
    );
    let on_answer = use_callback(
        (props.lesson.clone(), answers.clone()),
        |answer, (name, answers)| {
            answers.set(answers.store(name.as_deref().unwrap_or_default(), answer));
        },
    );
    let Some(lesson) = current else {
        return index(props, &answers);
    };
    html! {
        <div class="learn">
            <lesson::LessonPanel key={lesson.name.as_str()} name={lesson.name.as_str()} given={answers.given(lesson)} {on_answer}
                on_action={&props.on_action} on_navigate={&props.on_navigate} on_open={&props.on_open} />
            <div class="learn-cluster">if is_open { { props.cluster.clone() } }</div>
        </div>
    }
}

fn index(props: &LearnProps, answers: &Answers) -> Html {
    let lessons = content::lessons();
    let correct = lessons
        .iter()
        .filter(|lesson| answers.is_correct(lesson) == Some(true))
        .count();
    let card = |(number, lesson): (usize, &'static Lesson)| {
        html! {
            <li class="card">
                <h2><button type="button" onclick={lesson::opener(lesson, &props.on_open).reform(|_| ())}>{ number }{ ". " }{ lesson.title.get(locale()) }</button></h2>
                <p>{ with_code(lesson.symptom.get(locale())) }</p>
                { answers.is_correct(lesson).map(result) }
            </li>
        }
    };
    html! {
        <div class="page">
            <div>
                <h1>{ t(keys::LEARN_TITLE) }</h1>
                <p class="lead">{ t(keys::LEARN_LEAD) }{ " " }{ say(keys::LEARN_PROGRESS).count("correct", correct).count("count", lessons.len()).text() }</p>
            </div>
            if let Some(name) = &props.lesson { <p class="callout err" role="alert">{ say(keys::LEARN_UNKNOWN).name("name", name).html() }</p> }
            <ol class="learn-index">{ for (1..).zip(lessons).map(card) }</ol>
        </div>
    }
}

/// The mark for the user's own answer.
fn result(is_correct: bool) -> Html {
    let (class, icon, label) = if is_correct {
        ("ok", "check", keys::LEARN_CORRECT)
    } else {
        ("err", "x", keys::LEARN_INCORRECT)
    };
    html! { <span class={classes!("pill", class)}>{ ui::icon(icon) }{ t(label) }</span> }
}

/// Renders the spans between backticks as code.
pub fn with_code(text: &str) -> Html {
    let parts = text.split('`').enumerate();
    parts
        .map(|(index, part)| {
            if index % 2 == 0 {
                html! { part }
            } else {
                html! { <code>{ part }</code> }
            }
        })
        .collect()
}
