//! The column before there is an answer: the question, and what to try.

use orrery_session::{Edit, Run, Systems};
use yew::prelude::*;

use super::has_later_actions;
use super::headline::{HeadlineProps, link, links};
use crate::app::document::DocumentAction;
use crate::app::examples::Example;
use crate::app::messages::{Key, keys, say, t};
use crate::app::route::{Navigation, View};
use crate::platform::dom;
use crate::tools::{TOUR, Verdict};
use crate::views::cluster::state::{Editor, Setting};

/// The heading with its text, and what stands below them. `None` if the answer takes their place.
pub(super) fn of(props: &HeadlineProps) -> Option<(Html, Html)> {
    let (document, session) = (&props.document, &props.result.session);
    let top = |title: String, text: Html| html! { <><h1>{ title }</h1><p class="answer-reason">{ text }</p></> };
    let plain = |title: String, text: Html| Some((top(title, text), Html::default()));
    if let Some((question, text)) = Example::question(document) {
        return plain(t(question), t(text).into());
    }
    let is_about_copy = props.group.is_none() || document.tables().is_some();
    if document.is_real_cluster() && is_about_copy && !document.can_undo() {
        let diagnose = props.on_navigate.reform(|()| Navigation::Show(View::Diagnose));
        let change_design =
            (props.on_navigate).reform(|()| Setting::Editor(Some(Editor::Rules)).into());
        let hint = html! { <div class="story-links"><p>{ t(keys::STORY_COPY_HINT) }</p>{ link(t(keys::STORY_COPY_STEPS), &diagnose) }if document.volume().is_some() { { link(t(keys::DESIGN_TITLE), &change_design) } }if props.outcome().is_none() { { links(props) } }</div> };
        return Some((html! { <Verdict document={document.clone()} is_heading=true /> }, hint));
    }
    if let Some(group) =
        props.group.as_ref().filter(|_| !has_later_actions(session) && props.outcome().is_none())
    {
        return plain(
            say(keys::STORY_GROUP).name("group", group).text(),
            t(if document.runs().len() > 1 {
                keys::STORY_GROUP_HINT_BOTH
            } else {
                keys::STORY_GROUP_HINT
            })
            .into(),
        );
    }
    if props.result.headline.is_some() {
        return None;
    }
    let question = t(keys::STORY_QUESTION);
    let tour = props.on_navigate.reform(|()| Navigation::Present(Some(TOUR)));
    match (document.lab(), session.actions().get(session.actions_started())) {
        (Some(lab), _) if lab.drill.is_some() => plain(t(keys::LAB_DRILL), Html::default()),
        (Some(_), _) => plain(question, lab_hint(document.primary())),
        (None, Some(next)) => plain(
            if next.is_edit { question } else { document.title() },
            t(keys::STORY_HINT_PAUSED).into(),
        ),
        (None, None) => Some((
            top(
                question,
                html! { <>{ t(keys::STORY_INTRODUCTION) }{ " " }{ link(t(keys::PRESENT_TOUR), &tour) }</> },
            ),
            suggestions(props),
        )),
    }
}

fn lab_hint(run: &Run) -> Html {
    match run.simulation().cluster().partition_counts().keys().next() {
        _ if !run.all_consumers().is_empty() => say(keys::LAB_HINT_KILL),
        Some(topic) => say(keys::LAB_HINT_TOPIC).name("topic", topic),
        None => say(keys::LAB_HINT),
    }
    .html()
}

fn suggestions(props: &HeadlineProps) -> Html {
    let scene = props.document.primary().scene();

    let suggestion = |title: Key, question: Key, actions: Vec<DocumentAction>| {
        let on_action = props.on_action.clone();
        let onclick = move |_| {
            dom::focus(".cluster-figures");
            // On a phone, the suggestions are below the figure.
            dom::find(".header").iter().for_each(dom::bring_into_view);
            actions.iter().cloned().for_each(|action| on_action.emit(action));
        };
        html! { <li><button type="button" {onclick}><b>{ t(title) }</b>{ " " }{ t(question) }</button></li> }
    };
    let change_design = (props.on_navigate).reform(|_| Setting::Editor(Some(Editor::Rules)).into());
    html! {
        <>
            if let Some(index) = scene.busiest_broker() {
                <ul class="story-suggestions">
                    { suggestion(keys::STORY_TRY_KILL, keys::STORY_TRY_KILL_QUESTION, vec![Edit::Kill(scene.brokers[index].id.clone()).into()]) }
                    { suggestion(keys::STORY_TRY_RESTART, keys::STORY_TRY_RESTART_QUESTION, vec![DocumentAction::Show(Systems::Both), Edit::RollingRestart.into()]) }
                    <li><button type="button" onclick={change_design}><b>{ t(keys::DESIGN_TITLE) }</b>{ " " }{ t(keys::STORY_TRY_DESIGN_QUESTION) }</button></li>
                </ul>
            } else {
                <p>{ t(keys::STORY_HINT_EMPTY) }</p>
            }
            <p class="story-drop">{ t(keys::STORY_DROP) }</p>
        </>
    }
}
