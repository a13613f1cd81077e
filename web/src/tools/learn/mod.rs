//! The Learn view: the course, kaas' design, the runbook and drills.

mod answers;
mod course;
mod design;
mod drill;
mod drill_chart;
mod kaas_drill;
mod picture;
mod runbook;

use orrery_content as content;
use orrery_content::{BuiltIn, Lesson};
use yew::prelude::*;

pub use self::answers::Answers;
use crate::app::Open;
use crate::app::messages::{Key, keys, say, t};
use crate::app::route::{Navigation, Options, View};
use crate::widgets::tabs::Tabs;
use crate::widgets::ui;

#[derive(PartialEq, Properties)]
pub struct LearnProps {
    /// A lesson that the URL names, and that does not exist.
    pub lesson: Option<AttrValue>,
    pub options: Options,
    pub on_navigate: Callback<Navigation>,
    pub on_open: Callback<Open>,
}

/// Shows one entry of the runbook, beginning with the remedies for a client library.
pub fn show_runbook_entry(id: &str, client: Option<&str>, on_navigate: &Callback<Navigation>) {
    let mut options = Options::default().with("tab", "runbook").with("entry", id);
    if let Some(client) = client {
        options = options.with("client", client);
    }
    on_navigate.emit(Navigation::Lesson(None));
    on_navigate.emit(Navigation::Options(View::Learn, options));
}

#[component]
pub fn LearnView(props: &LearnProps) -> Html {
    let LearnProps { options, on_navigate, on_open, .. } = props;
    let tab = TABS.iter().position(|(name, _)| *name == options.get("tab")).unwrap_or_default();
    let content = match TABS[tab].0 {
        None => course::course(&Answers::load(), on_navigate),
        Some("design") => design(on_navigate),
        Some("runbook") => {
            html! { <runbook::Runbook options={options.clone()} {on_navigate} /> }
        }
        Some(_) if drill::is_of_kaas(options) => {
            html! { <kaas_drill::KaasDrillPanel options={options.clone()} {on_navigate} {on_open} /> }
        }
        Some(_) => {
            html! { <drill::DrillPanel options={options.clone()} {on_navigate} {on_open} /> }
        }
    };
    html! {
        <div class="page learn-home prose">
            <h1>{ t(keys::LEARN_TITLE) }</h1>
            if let Some(name) = &props.lesson { <p class="callout err" role="alert">{ say(keys::LEARN_UNKNOWN).name("name", name).html() }</p> }
            <Tabs label={t(keys::LEARN_TABS)} tabs={TABS.map(|(_, label)| t(label)).to_vec()} selected={tab}
                on_select={on_navigate.reform(|index: usize| set_option("tab", TABS[index].0))}>
                { content }
            </Tabs>
        </div>
    }
}

fn design(on_navigate: &Callback<Navigation>) -> Html {
    html! {
        <ol class="learn-index learn-design">
            for built_in in BuiltIn::design() { <design::Argument {built_in} onclick={opener(built_in.name(), on_navigate)} /> }
        </ol>
    }
}

fn opener(name: &'static str, on_navigate: &Callback<Navigation>) -> Callback<MouseEvent> {
    on_navigate.reform(move |_| Navigation::Lesson(Some(name.into())))
}

/// A lesson's place in the course, from 1.
pub fn position(lesson: &Lesson) -> usize {
    content::course().take_while(|other| other.name != lesson.name).count() + 1
}

fn set_option(name: &'static str, value: Option<&str>) -> Navigation {
    Navigation::SetOption(View::Learn, name, value.map(str::to_owned))
}

/// The mark for the user's own answer.
pub fn result(is_correct: bool) -> Html {
    let (class, icon, label) = if is_correct {
        ("ok", "check", keys::LEARN_CORRECT)
    } else {
        ("err", "x", keys::LEARN_INCORRECT)
    };
    html! { <span class={classes!("pill", class)}>{ ui::icon(icon) }{ t(label) }</span> }
}

/// The mark of a solved drill.
fn solved() -> Html {
    html! { <span class="pill ok">{ ui::icon("check") }{ t(keys::LEARN_SOLVED) }</span> }
}

/// The value of the `tab` option, and the label.
const TABS: [(Option<&str>, Key); 4] = [
    (None, keys::LEARN_COURSE),
    (Some("design"), keys::LEARN_DESIGN),
    (Some("runbook"), keys::LEARN_RUNBOOK),
    (Some("drills"), keys::LEARN_DRILLS),
];
