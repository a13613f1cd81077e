//! The course: the path for on-call engineers, and then the other chapters, folded.

use orrery_content::{BuiltIn, Chapter, KaasDrill, Lesson, Section};
use orrery_model::base::cast::u32_of;
use yew::prelude::*;

use super::picture::use_picture;
use super::{Answers, kaas_drill, opener, position, result};
use crate::app::messages::{keys, locale, say, t, tell};
use crate::app::route::{Navigation, View};
use crate::widgets::fold::Fold;
use crate::widgets::ui;

/// The lesson whose figure stands for the path.
const PICTURED: &str = "move-rewinds-offsets";

pub fn course(answers: &Answers, on_navigate: &Callback<Navigation>) -> Html {
    let [path, others @ ..] = Chapter::all();
    let next = lessons(&path).find(|lesson| answers.is_correct(lesson).is_none());
    let invitation = match lessons(&path).any(|lesson| answers.is_correct(lesson).is_some()) {
        true => keys::LEARN_CONTINUE,
        false => keys::LEARN_START,
    };
    let open = answers.open_drills();
    let to_drill = |seed: u32| {
        on_navigate.reform(move |_| Navigation::Options(View::Learn, kaas_drill::of(seed)))
    };
    let solved = KaasDrill::COUNT - u32_of(open.len());
    let drills =
        say(keys::LEARN_DRILLS_SOLVED).arg("solved", solved).arg("count", KaasDrill::COUNT);
    let basics = Section::Basics.lessons().next().map(|lesson| opener(&lesson.name, on_navigate));
    html! {
        <>
            <h2>{ tell(&path.title()) }</h2>
            <p class="lead">{ summary(&path, answers) }{ " " }{ drills.text() }{ " " }{ t(keys::LEARN_LEAD) }</p>
            if next.is_none() && open.is_empty() { { kaas_drill::end_of_path(on_navigate) } }
            <p class="row">
                if let Some(next) = next {
                    <button type="button" class="btn primary" onclick={opener(&next.name, on_navigate)}>{ say(invitation).count("number", position(next)).text() }</button>
                } else if let Some(seed) = open.first() {
                    <button type="button" class="btn primary" onclick={to_drill(*seed)}>
                        { if solved == 0 { t(keys::LEARN_TO_DRILLS) } else { say(keys::LEARN_CONTINUE_DRILL).arg("seed", *seed).text() } }
                    </button>
                }
                <button type="button" class="link" onclick={basics}>{ t(keys::LEARN_TO_BASICS) }</button>
            </p>
            { card(&path, BuiltIn::named(PICTURED), answers, on_navigate) }
            for chapter in &others {
                <Fold title={format!("{} · {}", tell(&chapter.title()), summary(chapter, answers))}>
                    { card(chapter, chapter.section.and_then(Section::pictured_lesson).map(BuiltIn::Lesson), answers, on_navigate) }
                </Fold>
            }
        </>
    }
}

fn lessons(chapter: &Chapter) -> impl Iterator<Item = &'static Lesson> {
    chapter.lessons.iter().copied()
}

/// Its length, and the reader's progress.
fn summary(chapter: &Chapter, answers: &Answers) -> String {
    let correct = lessons(chapter).filter(|lesson| answers.is_correct(lesson) == Some(true));
    say(keys::LEARN_PROGRESS)
        .arg("length", tell(&chapter.length()))
        .count("correct", correct.count())
        .count("count", chapter.lessons.len())
        .text()
}

fn card(
    chapter: &Chapter,
    pictured: Option<BuiltIn>,
    answers: &Answers,
    on_navigate: &Callback<Navigation>,
) -> Html {
    let item = |lesson: &'static Lesson| {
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
        <div class="card learn-part">
            <ol class="learn-index">{ for lessons(chapter).map(item) }</ol>
            if let Some(built_in) = pictured { <Picture {built_in} /> }
        </div>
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
        steps.iter().rposition(|shown| shown.run_count() == 1 && shown.has_figure())
    });
    html! { <div class="learn-picture" aria-busy={is_pending.to_string()}>{ picture }</div> }
}
