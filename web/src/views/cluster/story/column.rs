//! What was done in a story, and what can still be done.

use std::rc::Rc;

use orrery::scenario::{Action, Flavor};
use yew::prelude::*;

use super::Props;
use crate::app::messages::{Key, keys, say, t};
use crate::views::cluster::editors::rules::ASKED;
use crate::views::cluster::model::story::{Change, SharedPlayback, Story, Subject, steps};
use crate::widgets::ui;

/// What was done in the story and what can still be done.
#[component]
pub fn Column(props: &Props) -> Html {
    // The list is drawn only when it changes, and acts on the moment that is shown by then.
    let present = use_mut_ref(|| props.clone());
    present.replace(props.clone());
    let onremove = use_callback((), move |at, ()| {
        present.borrow().changes(&Change::Without(at));
    });
    let Some(version) = props.story.version() else {
        return Html::default();
    };
    let now = props.story.now();
    let steps = &version.playback.scenario().steps;
    let done = steps.iter().filter(|step| step.at <= now).count();
    html! {
        <section class="panel rsteps" aria-label={t(keys::STEPS)}>
            <header><h2>{ t(keys::STEPS) }</h2></header>
            <Steps playback={version.playback.clone()} {done} {onremove} />
            <Now ..props.clone() />
            { rules(props) }
        </section>
    }
}

/// What [`Steps`] gets.
#[derive(Clone, PartialEq, Properties)]
struct StepsProps {
    playback: SharedPlayback,
    /// Steps up to the moment that is shown.
    done: usize,
    /// Tells the story without a step.
    onremove: Callback<usize>,
}

/// The steps of the story.
#[component]
fn Steps(props: &StepsProps) -> Html {
    let playback = &props.playback;
    let steps = playback.scenario().steps.iter().enumerate();
    let told =
        steps.filter(|(_, step)| !matches!(step.action, Action::Expect(_) | Action::Answer(_)));
    html! {
        <>
            <ol tabindex="0">
                { for told.clone().take(STEPS_SHOWN).map(|(at, step)| {
                    let sentence = steps::sentence(&step.action);
                    let why = playback.rejected_steps().iter().find(|(step, _)| *step as usize == at);
                    let without = say(keys::STORY_WITHOUT).name("step", &sentence.text()).text();
                    html! {
                        <li key={at} class={classes!((at >= props.done).then_some("later"))}>
                            <span class="t">{ ui::clock(step.at) }</span>
                            <span class="x">{ sentence.html() }if let Some((_, why)) = why { <em class="e">{ crate::app::messages::tell(why) }</em> }</span>
                            // A story has at least one step.
                            if playback.scenario().steps.len() > 1 {
                                <button type="button" class="btn sm icon ghost" aria-label={without.clone()} title={without} onclick={props.onremove.reform(move |_| at)}>{ ui::icon("x") }</button>
                            }
                        </li>
                    }
                }) }
            </ol>
            { more(told.count().saturating_sub(STEPS_SHOWN)) }
        </>
    }
}

/// Design rules of kaas: under another variant the story goes otherwise.
fn rules(props: &Props) -> Html {
    let head = props
        .story
        .version()
        .map(|version| &version.playback.scenario().head);
    let Some(head) = head.filter(|head| head.flavor == Flavor::Kaas) else {
        return Html::default();
    };
    let rules = head.setup.rules;
    html! {
        <details class="rdo">
            <summary>{ t(keys::RULES) }</summary>
            { for ASKED.iter().map(|asked| {
                let props = props.clone();
                let onchange = Callback::from(move |event: Event| {
                    let field = event.target_dyn_into::<web_sys::HtmlSelectElement>();
                    let at = field.and_then(|field| usize::try_from(field.selected_index()).ok());
                    if let Some((variant, _)) = at.and_then(|at| asked.variants.get(at)) {
                        props.changes(&Change::Rule(asked.id, variant));
                    }
                });
                let present = rules.get(asked.id);
                html! {
                    <label class="rrule"><span>{ t(asked.question) }</span>
                        <select class="btn sm" {onchange}>
                            { for asked.variants.iter().map(|(variant, word)| html! { <option selected={present == Some(*variant)}>{ t(*word) }</option> }) }
                        </select>
                    </label>
                }
            }) }
        </details>
    }
}

fn more(count: usize) -> Html {
    match count {
        0 => Html::default(),
        count => {
            html! { <p class="hint">{ say(keys::RUN_MORE_STEPS).count("count", count as u64).text() }</p> }
        }
    }
}

/// What can happen at the moment that is shown.
#[component]
fn Now(props: &Props) -> Html {
    let group = use_state(|| Rc::<str>::from("orders"));
    let now = ui::clock(props.story.now());
    let onsubmit = {
        let (props, group) = (props.clone(), (*group).clone());
        Callback::from(move |event: SubmitEvent| {
            event.prevent_default();
            let id = new_id(&props.story, &group);
            props.changes(&Change::step(&[
                ("client", "start"),
                ("id", &id),
                ("group", &group),
            ]));
        })
    };
    let oninput = {
        let group = group.clone();
        Callback::from(move |event: InputEvent| group.set(ui::typed(&event)))
    };
    html! {
        <div class="rdo">
            <h3>{ say(keys::RUN_AT).name("time", &now).text() }</h3>
            <form class="addrow" {onsubmit}>
                <label class="field"><span class="vh">{ t(keys::RUN_NEW_CLIENT) }</span><input value={(*group).to_string()} {oninput} placeholder={t(keys::RUN_GROUP_OF_CLIENT)} /></label>
                <button class="btn sm">{ ui::icon("plus") }{ t(keys::RUN_NEW_CLIENT) }</button>
            </form>
            { of_selected(props) }
            <p class="hint">{ t(keys::RUN_DO_HINT) }</p>
        </div>
    }
}

/// An id that nobody in the story has. Groups may have characters that ids may not.
fn new_id(story: &Story, group: &str) -> String {
    let is_fine = |character: char| character.is_ascii_alphanumeric() || character == '_';
    let fine = |character| if is_fine(character) { character } else { '-' };
    let group: String = group.chars().take(80).map(fine).collect();
    let steps = story
        .version()
        .map(|version| &version.playback.scenario().steps);
    let is_free = |own: &String| {
        let mut steps = steps.into_iter().flatten();
        !steps.any(|step| matches!(&step.action, Action::Client { id, .. } if **id == **own))
    };
    let ids = (1_u32..).map(|number| format!("{group}-new-{number}"));
    ids.into_iter().find(is_free).unwrap_or_default()
}

/// What else can happen to the client or the broker that somebody follows.
fn of_selected(props: &Props) -> Html {
    let (id, field, commands) = match &props.story.selected {
        Some(Subject::Client(id)) => (id, "id", OF_CLIENT),
        Some(Subject::Broker(id)) => (id, "broker", OF_BROKER),
        _ => return Html::default(),
    };
    html! {
        <>
            <h3>{ ui::name(id) }</h3>
            <div class="row">
                { for commands.iter().map(|(what, label)| {
                    let step = Change::step(&[*what, &[(field, &**id)]].concat());
                    html! { <button type="button" class="btn sm" onclick={props.change(step)}>{ t(*label) }</button> }
                }) }
            </div>
        </>
    }
}

/// Steps without whom they are about, and what buttons call them.
type Commands = &'static [(&'static [(&'static str, &'static str)], Key)];

const OF_CLIENT: Commands = &[
    (&[("client", "crash")], keys::CLIENT_DO_CRASH),
    (&[("client", "stop")], keys::CLIENT_DO_STOP),
    (
        &[("client", "pause"), ("what", "process")],
        keys::CLIENT_DO_FREEZE,
    ),
    (
        &[("client", "pause"), ("what", "poll")],
        keys::CLIENT_DO_PAUSE,
    ),
    (&[("client", "resume")], keys::CLIENT_DO_RESUME),
];
const OF_BROKER: Commands = &[
    (&[("cluster", "isolate")], keys::BROKER_DO_ISOLATE),
    (&[("cluster", "rejoin")], keys::BROKER_DO_REJOIN),
    (&[("cluster", "cut")], keys::BROKER_DO_CUT),
    (&[("cluster", "heal")], keys::BROKER_DO_HEAL),
];
/// Steps that are listed.
const STEPS_SHOWN: usize = 200;
