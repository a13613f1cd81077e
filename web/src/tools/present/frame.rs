//! What surrounds a step: the bar above it, and the link to the runbook.

use orrery_content::BuiltIn;
use orrery_pictures::walkthrough::ShownStep;
use orrery_scenario::walkthrough::FigureKind;
use yew::prelude::*;

use super::PresenterProps;
use crate::app::document::DocumentAction;
use crate::app::messages::{keys, locale, say, t};
use crate::app::route::{Navigation, Route, Selection, View};
use crate::app::shell::share_menu::ShareMenu;
use crate::app::{Open, names, notice};
use crate::tools::learn::{position, show_runbook_entry};
use crate::views::cluster::state::{Setting, Shown};
use crate::widgets::ui;

/// More steps get a count in place of their dots.
const DOTS_MAX: usize = 12;

pub fn bar(props: &PresenterProps, shown: Option<&ShownStep>) -> Html {
    let lesson = match props.built_in {
        Some(BuiltIn::Lesson(lesson)) => {
            Some(say(keys::LEARN_NUMBER).count("number", position(lesson)).text())
        }
        _ => None,
    };
    let is_editing = props.is_editing();
    html! {
        <div class="present-bar">
            <p class="present-title">if let Some(lesson) = lesson { <span class="dim">{ lesson }</span>{ " " } }<b>{ names::visible(&props.document.deck_title()).into_owned() }</b></p>
            { steps(props) }
            if props.on_action.is_some() {
                <button type="button" class="btn ghost" aria-pressed={is_editing.to_string()} onclick={props.on_navigate.reform(move |_| Navigation::EditStep(!is_editing))}>{ t(keys::PRESENT_EDIT) }</button>
            }
            if !props.route.presents_review() { <button type="button" class="btn ghost" onclick={explore(props, shown)}>{ t(keys::PRESENT_EXPLORE) }</button> }
            <ShareMenu document={props.own.as_ref().unwrap_or(&props.document).clone()} route={props.route.after(Navigation::EditStep(false))} locale={locale()} />
            <button type="button" class="btn ghost icon" aria-label={t(keys::PRESENT_CLOSE)} title={t(keys::PRESENT_CLOSE)} onclick={props.on_navigate.reform(|_| Navigation::Leave)}>{ ui::icon("x") }</button>
        </div>
    }
}

/// Shows the step's time and group in the Cluster view. A walkthrough with a document of its own replaces the page's.
fn explore(props: &PresenterProps, shown: Option<&ShownStep>) -> Callback<MouseEvent> {
    let step = &props.document.walkthrough()[props.index()];
    let seek = DocumentAction::SeekStep(step.clone().into());
    let has_group_figure =
        matches!(step.figure, FigureKind::Group | FigureKind::Chart | FigureKind::Records);
    let is_chart =
        matches!(step.figure, FigureKind::Placement | FigureKind::Chart | FigureKind::Records);
    let group =
        shown.and_then(ShownStep::group).filter(|_| step.group.is_some() || has_group_figure);
    let navigations = [
        Navigation::Leave,
        Navigation::Show(View::Cluster),
        Navigation::Select(group.cloned().map(Selection::Group)),
        Setting::GroupFigure(has_group_figure).into(),
        Setting::Shown(Some(if is_chart { Shown::Time } else { Shown::State })).into(),
        Setting::Records(step.figure == FigureKind::Records).into(),
        Navigation::SetOption(View::Cluster, "memory", step.memory.then(|| "1".to_owned())),
    ];
    let props = props.clone();
    Callback::from(move |_| {
        if let Some(on_action) = &props.on_action {
            on_action.emit(seek.clone());
            return navigations
                .iter()
                .for_each(|navigation| props.on_navigate.emit(navigation.clone()));
        }
        let route = navigations
            .iter()
            .fold(Route::default(), |route, navigation| route.after(navigation.clone()));
        match props.document.apply(seek.clone()) {
            Ok(document) => props.on_open.emit(Open { document, route }),
            Err(error) => notice::error(error),
        }
    })
}

fn steps(props: &PresenterProps) -> Html {
    let (index, count) = (props.index(), props.count());
    let is_last = index + 1 == count;
    let (label, on_next) = match props.built_in.and_then(BuiltIn::next) {
        _ if !is_last => (keys::PRESENT_NEXT, props.go_to(index + 1)),
        Some(next) => (
            if matches!(next, BuiltIn::Lesson(_)) {
                keys::LEARN_NEXT
            } else {
                keys::PRESENT_NEXT_TOPIC
            },
            props.on_navigate.reform(move |()| Navigation::Present(Some(next.name()))),
        ),
        None => (keys::PRESENT_FINISH, props.on_navigate.reform(|()| Navigation::Leave)),
    };
    let number = |index: usize| {
        say(keys::PRESENT_STEP).count("number", index + 1).count("count", count).text()
    };
    html! {
        <nav class="present-nav" aria-label={t(keys::PRESENT_STEPS)}>
            <button type="button" class="btn" disabled={index == 0} onclick={props.go_to(index.saturating_sub(1)).reform(|_| ())}>{ t(keys::PRESENT_BACK) }</button>
            <div class="present-dots">
                for other in (0..count).filter(|_| count <= DOTS_MAX) {
                    <button type="button" aria-label={number(other)} aria-current={(other == index).then_some("step")} onclick={props.go_to(other).reform(|_| ())} />
                }
                if count > DOTS_MAX { { number(index) } }
            </div>
            <button type="button" class="btn primary present-next" onclick={on_next.reform(|_| ())}>{ t(label) }</button>
        </nav>
    }
}

/// Leads from a lesson's last step to its entry in the runbook.
pub fn remedy(props: &PresenterProps) -> Option<Html> {
    let built_in = props.built_in.filter(|_| props.index() + 1 == props.count());
    let BuiltIn::Lesson(lesson) = built_in? else {
        return None;
    };
    let (id, on_navigate) = (lesson.entry(), props.on_navigate.clone());
    Some(
        html! { <p><button type="button" class="link" onclick={move |_| show_runbook_entry(id, None, &on_navigate)}>{ t(keys::PRESENT_REMEDY) }</button></p> },
    )
}
