//! Lessons for people on call: a symptom, a question that the model answers, and what to look at.

use orrery::content::{self, Lesson, Translated};
use yew::prelude::*;

use crate::app::Shared;
use crate::app::messages::{keys, locale, say, t};
use crate::app::state::Action;
use crate::platform::browser;
use crate::views::cluster::story::{scene, timeline};
use crate::views::learn::model::lessons::{self, Answers};
use crate::widgets::ui;

/// The view.
#[component]
pub fn Lessons(shared: &Shared) -> Html {
    let all = content::lessons();
    let answers = use_state(|| Answers::parse(&browser::kept(ANSWERS).unwrap_or_default()));
    let asked = use_memo((), |()| browser::asked("lesson"));
    let named = || {
        let name = asked.as_ref().as_ref()?;
        all.iter().position(|lesson| lesson.name == *name)
    };
    let chosen = use_state_eq(|| {
        let open = || {
            all.iter()
                .position(|lesson| !answers.0.contains_key(&lesson.name))
        };
        named().or_else(open).unwrap_or_default()
    });
    let Some(lesson) = all.get(*chosen) else {
        return Html::default();
    };
    let answer = {
        let (answers, name) = (answers.clone(), lesson.name.clone());
        Callback::from(move |answer: usize| {
            let mut next = (*answers).clone();
            next.0.insert(name.clone(), answer);
            browser::keep(ANSWERS, &next.to_text());
            answers.set(next);
        })
    };
    let go = |at: usize| {
        let chosen = chosen.setter();
        Callback::from(move |_: MouseEvent| {
            chosen.set(at);
            ui::focus("#main");
        })
    };
    let done = all
        .iter()
        .filter(|lesson| answers.0.contains_key(&lesson.name))
        .count();
    html! {
        <main id="main" class="vmain lesson" tabindex="-1" aria-label={t(keys::LESSONS)}>
            if let Some(name) = asked.as_ref().as_ref().filter(|_| named().is_none()) {
                <div class="alert" role="alert">{ ui::icon("err") }<span>{ say(keys::LESSON_UNKNOWN).name("name", name).html() }</span></div>
            }
            <nav class="toc" aria-label={t(keys::LESSONS)}>
                <h2>{ t(keys::ON_CALL) }<span class="dim">{ say(keys::LESSONS_DONE).count("done", done as u64).count("count", all.len() as u64).text() }</span></h2>
                <ol>{ for all.iter().enumerate().map(|(at, lesson)| {
                    let is_done = answers.0.contains_key(&lesson.name);
                    html! {
                        <li key={at}><button type="button" aria-current={(at == *chosen).then_some("page")} onclick={go(at)}>
                            <span class={classes!("m", is_done.then_some("done"))}>if is_done { { ui::icon("check") } } else { { at + 1 } }</span>{ lesson.title.get(locale()) }
                        </button></li>
                    }
                }) }</ol>
            </nav>
            <One key={lesson.name.clone()} {lesson} given={answers.0.get(&lesson.name).copied()} {answer} shared={shared.clone()} />
            if let Some(next) = all.get(*chosen + 1) {
                <footer class="nx"><button type="button" class="btn primary" onclick={go(*chosen + 1)}>{ say(keys::LESSON_NEXT).name("title", next.title.get(locale())).text() }{ ui::icon("chevr") }</button></footer>
            }
        </main>
    }
}

/// What [`One`] gets.
#[derive(Clone, PartialEq, Properties)]
struct OneProps {
    lesson: &'static Lesson,
    /// What somebody has answered.
    given: Option<usize>,
    answer: Callback<usize>,
    shared: Shared,
}

/// One lesson.
#[component]
fn One(props: &OneProps) -> Html {
    let lesson = props.lesson;
    let solution = use_memo((lesson, props.given.is_some()), |(lesson, is_given)| {
        is_given.then(|| lessons::solution(lesson)).flatten()
    });
    let before = use_memo(lesson, |lesson| lessons::before(lesson));
    let playback = solution
        .as_ref()
        .as_ref()
        .map(|solution| solution.playback.clone());
    let playback = playback.or_else(|| (*before).clone());
    let at = use_state_eq(|| u32::MAX);
    use_effect_with(props.given.is_some(), {
        let (at, solution) = (at.setter(), solution.clone());
        move |_| {
            if let Some(solution) = &*solution {
                at.set(solution.at);
            }
        }
    });
    let said = |text: &Translated| marked(text.get(locale()));
    html! {
        <>
            <article>
                <h1>{ lesson.title.get(locale()) }</h1>
                <section><h2>{ t(keys::LESSON_SYMPTOM) }</h2><p>{ said(&lesson.symptom) }</p></section>
                <section>
                    <h2>{ t(keys::LESSON_PREDICT) }</h2>
                    <p id="question">{ said(&lesson.question) }</p>
                    <div class="qs" role="group" aria-labelledby="question">
                        { for lesson.answers.iter().enumerate().map(|(at, answer)| choice(props, solution.as_ref().as_ref().map(|solution| solution.correct), at, answer.text.get(locale()).to_owned())) }
                    </div>
                    <div role="status">if solution.is_some() { <p class="fb">{ ui::icon("info") }<span>{ said(&lesson.cause) }</span></p> }</div>
                </section>
                if props.given.is_some() {
                    <section><h2>{ t(keys::LESSON_REMEDY) }</h2><p>{ said(&lesson.remedy) }</p></section>
                    <section>
                        <h2>{ t(keys::LESSON_CHECK) }</h2>
                        <ol class="chk">{ for lesson.checks.iter().map(|check| html! { <li>{ said(check) }</li> }) }</ol>
                    </section>
                }
            </article>
            if let Some(playback) = playback {
                <aside class="lst" aria-label={t(keys::RUN_NOW)}>
                    <div class="row">
                        <b class="mono">{ ui::clock(playback.time(*at)) }</b>
                        if let Some(solution) = &*solution {
                            <button type="button" class="btn sm" onclick={props.shared.on(Action::Story(solution.text.clone(), None))}>{ ui::icon("clock") }{ t(keys::LESSON_OPEN) }</button>
                        }
                    </div>
                    <scene::Scene playback={playback.clone()} at={(*at).min(playback.len())} />
                    <timeline::Timeline playback={playback.clone()} at={(*at).min(playback.len())} onseek={
                        let at = at.setter();
                        Callback::from(move |frames| at.set(frames))
                    } />
                </aside>
            }
        </>
    }
}

/// What stands between backticks is a command, a setting or an error.
pub fn marked(text: &str) -> Html {
    let parts = text.split('`').enumerate();
    let parts = parts.map(|(at, part)| match at % 2 {
        0 => html! { part },
        _ => html! { <code>{ part }</code> },
    });
    parts.collect()
}

/// An answer; once one is given, the right one is told.
fn choice(props: &OneProps, right: Option<usize>, at: usize, text: String) -> Html {
    let is_given = props.given == Some(at);
    let (class, mark) = match right {
        Some(right) if right == at => (Some("right"), Some(("check", keys::LESSON_RIGHT))),
        Some(_) if is_given => (Some("wrong"), Some(("x", keys::LESSON_WRONG))),
        _ => (None, None),
    };
    let answer = props.answer.clone();
    let onclick = Callback::from(move |_: MouseEvent| answer.emit(at));
    html! {
        <button type="button" class={classes!("qo", class)} aria-pressed={is_given.to_string()} {onclick}>
            <span>{ text }</span>
            if let Some((icon, word)) = mark { <em>{ ui::icon(icon) }{ t(word) }</em> }
        </button>
    }
}

const ANSWERS: &str = "orrery.lessons";
