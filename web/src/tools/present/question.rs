//! The answers of a step that asks for a prediction. A lesson keeps the given one in the browser.

use orrery_content::BuiltIn;
use orrery_pictures::walkthrough::ShownStep;
use yew::prelude::*;

use crate::app::document::Document;
use crate::app::messages::{keys, locale, t};
use crate::tools::learn::{Answers, result};
use crate::widgets::same::Same;

#[derive(PartialEq, Properties)]
pub struct QuestionProps {
    pub document: Document,
    pub shown: Same<ShownStep>,
    pub built_in: Option<BuiltIn>,
}

#[component]
pub fn Question(QuestionProps { document, shown, built_in }: &QuestionProps) -> Html {
    let lesson = built_in.and_then(|built_in| match built_in {
        BuiltIn::Lesson(lesson) => Some(lesson),
        BuiltIn::File(..) => None,
    });
    let answers = &shown.step.answers;
    // With the answers that it is about, because the next step may be a question too.
    let state =
        use_state(|| (answers.clone(), lesson.and_then(|lesson| Answers::load().given(lesson))));
    let given = state.1.filter(|_| state.0 == *answers);
    let correct = use_memo(answers.clone(), |answers| {
        Vec::from_iter(answers.iter().map(|answer| document.is_correct(answer) == Ok(true)))
    });
    let answer = |given: Option<usize>| {
        let (state, answers) = (state.setter(), answers.clone());
        move |_| {
            if let Some(lesson) = lesson {
                Answers::store(&lesson.name, given);
            }
            state.set((answers.clone(), given));
        }
    };
    html! {
        <div class="present-answers" role="group" aria-label={t(keys::LEARN_PREDICT)} aria-live="polite">
            for (index, each) in answers.iter().enumerate() {
                <button type="button" aria-pressed={(given == Some(index)).to_string()} onclick={answer((given != Some(index)).then_some(index))}>
                    <span>{ shown.say(&each.text, locale()) }</span>
                    if given == Some(index) {
                        { result(correct[index]) }
                    } else if given.is_some() && correct[index] {
                        <span class="pill">{ t(keys::LEARN_ACTUAL) }</span>
                    }
                </button>
                if let Some(why) = lesson.filter(|_| given == Some(index)).and_then(|lesson| lesson.answers.get(index)?.why_wrong()) {
                    <p class="present-why">{ why.get(locale()) }</p>
                }
            }
        </div>
    }
}
