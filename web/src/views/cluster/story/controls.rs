//! The clock, Play, Undo and the button that opens the drawer.

use orrery_model::base::duration::Clock;
use orrery_scenario::Stride;
use yew::prelude::*;

use super::player::use_player;
use crate::app::commands::{Command, use_commands};
use crate::app::document::{Document, DocumentAction};
use crate::app::messages::{Key, keys, say, t, tell};
use crate::platform::dom;
use crate::views::cluster::drawer::stepping::{StepUnit, UNITS, waits};
use crate::widgets::callback::filter_map;
use crate::widgets::ui;

#[derive(Clone, PartialEq, Properties)]
pub struct ControlsProps {
    pub document: Document,
    pub on_action: Callback<DocumentAction>,
    /// A multiple of the normal playback speed.
    pub speed: f64,
    pub has_drawer: bool,
    pub on_drawer: Callback<()>,
}

impl ControlsProps {
    /// A callback that derives its action from the document when it is called.
    fn emit<E: 'static>(
        &self,
        action: impl Fn(&Document) -> DocumentAction + 'static,
    ) -> Callback<E> {
        let document = self.document.clone();
        self.on_action.reform(move |_| action(&document))
    }
}

/// The playback controls.
#[component]
pub fn Controls(props: &ControlsProps) -> Html {
    let document = &props.document;
    let toggle = use_player(document, &props.on_action, props.speed);
    use_commands(keys::DRAWER_PLAYBACK, {
        let (props, toggle) = (props.clone(), toggle.clone());
        move || commands(&props, &toggle)
    });
    let play = if document.is_playing() {
        keys::DRAWER_PAUSE
    } else if document.is_live() && document.is_at_end() {
        keys::LAB_REPLAY
    } else {
        keys::DRAWER_PLAY
    };
    // The arrows keep the focus at either end.
    let arrow = |class: &'static str, label: Key, is_possible: bool, action: DocumentAction| {
        let onclick = is_possible.then(|| props.on_action.reform(move |_| action.clone()));
        html! {
            <button type="button" class="btn icon" aria-label={t(label)} title={t(label)} aria-disabled={(!is_possible).to_string()} {onclick}>{ ui::icon_as("chevr", class) }</button>
        }
    };
    let skip = props.on_action.reform(|_| {
        // The button goes when playback ends.
        dom::focus(".story-play");
        DocumentAction::Finish
    });
    let had_drawer = use_mut_ref(|| false);
    *had_drawer.borrow_mut() |= props.has_drawer;
    let is_untouched = !*had_drawer.borrow()
        && !document.can_undo()
        && !document.can_redo()
        && !document.is_live()
        && document.actions().iter().all(|action| action.is_setup());
    html! {
        <div class={classes!("story-controls", is_untouched.then_some("untouched"))} role="group" aria-label={t(keys::DRAWER_PLAYBACK)}>
            if is_in_past(document) {
                <p class="story-moment">
                    <span>{ t(keys::STORY_EDIT_APPLIES_HERE) }</span>
                    if document.is_playing() { { " " }<button type="button" class="link" onclick={skip}>{ t(keys::STORY_SKIP) }</button> }
                </p>
            }
            <div class="story-time">{ slider(document, &props.on_action) }<span role="timer">{ Clock::Tenths.format(document.now()) }</span></div>
            { arrow("backward", keys::CLUSTER_PREVIOUS_PHASE, document.phase_index().is_some(), DocumentAction::PreviousPhase) }
            <button type="button" class={classes!("btn", "story-play", (!is_untouched).then_some("primary"))} onclick={toggle.reform(|_| ())}>{ t(play) }</button>
            { arrow("", keys::CLUSTER_NEXT_PHASE, !document.is_at_end(), DocumentAction::NextPhase) }
            <History ..props.clone() />
            <button type="button" class="btn ghost drawer-toggle" aria-expanded={props.has_drawer.to_string()} aria-label={t(keys::DRAWER_TITLE)}
                onclick={props.on_drawer.reform(|_| ())}>{ t(keys::STORY_EVENTS) }</button>
        </div>
    }
}

/// Whether an edit would apply before the end of the run. An edit that is still playing is completed first.
pub(super) fn is_in_past(document: &Document) -> bool {
    !(document.is_at_end() || document.is_playing_edit() || document.is_live())
}

/// Arrow keys move by event, because many share a millisecond.
fn slider(document: &Document, on_action: &Callback<DocumentAction>) -> Html {
    let oninput = filter_map(on_action, |event: InputEvent| {
        dom::value(&event).parse().ok().map(DocumentAction::SeekTime)
    });
    let onkeydown = filter_map(on_action, |event: KeyboardEvent| {
        let action = match event.key().as_str() {
            _ if event.alt_key() => return None,
            "ArrowRight" | "ArrowUp" => DocumentAction::Step(Stride::Frame),
            "ArrowLeft" | "ArrowDown" => DocumentAction::StepBack(Stride::Frame),
            _ => return None,
        };
        event.prevent_default();
        Some(action)
    });
    let action = document.actions()[..document.actions_started()].last();
    let label = action.map_or_else(
        || t(keys::DRAWER_INITIAL_STATE),
        |action| tell(&document.label(&action.kind)),
    );
    html! {
        <input type="range" min="0" max={document.end().to_string()} value={document.now().to_string()} aria-label={t(keys::DRAWER_TIME)}
            aria-valuetext={format!("{}, {label}", ui::clock(document.now()))} {oninput} {onkeydown} />
    }
}

/// Undo and Redo. Both keep the focus when they run out of steps.
#[component]
fn History(props: &ControlsProps) -> Html {
    let document = &props.document;
    let button = |label, title: Option<String>, is_possible: bool, action: DocumentAction| {
        let onclick = is_possible.then(|| props.emit::<MouseEvent>(move |_| action.clone()));
        html! { <button type="button" class="btn ghost" {title} aria-disabled={(!is_possible).to_string()} {onclick}>{ t(label) }</button> }
    };
    html! {
        <>
            { button(keys::SHELL_UNDO, document.undo_label(), document.can_undo(), DocumentAction::Undo) }
            { button(keys::SHELL_REDO, document.redo_label(), document.can_redo(), DocumentAction::Redo) }
        </>
    }
}

fn commands(props: &ControlsProps, toggle: &Callback<()>) -> Vec<Command> {
    let mut commands = vec![
        Command::new(t(keys::DRAWER_PLAY_OR_PAUSE), toggle.clone()).keys(&["Space"]),
        Command::new(
            t(keys::CLUSTER_PREVIOUS_PHASE),
            props.emit(|_| DocumentAction::PreviousPhase),
        )
        .keys(&[","]),
        Command::new(t(keys::CLUSTER_NEXT_PHASE), props.emit(|_| DocumentAction::NextPhase))
            .keys(&["."]),
        Command::new(
            t(keys::DRAWER_TO_START),
            props.emit(|document| DocumentAction::SeekFrame(document.primary().flavor(), 0)),
        )
        .keys(&["Home"]),
        Command::new(
            t(keys::DRAWER_TO_END),
            props.emit(|document| DocumentAction::SeekTime(document.end())),
        )
        .keys(&["End"]),
    ];
    for (unit, name) in UNITS {
        let label = |key| say(key).arg("unit", name).text();
        let (back, forward): (&[_], &[_]) = match unit {
            StepUnit::Frames(Stride::Frame) => (&["<"], &[">"]),
            StepUnit::Version => (&["["], &["]"]),
            _ => (&[], &[]),
        };
        commands.extend([
            Command::new(
                label(keys::DRAWER_PREVIOUS),
                props.emit(move |document| unit.back(document)),
            )
            .keys(back),
            Command::new(
                label(keys::DRAWER_NEXT),
                props.emit(move |document| unit.forward(document)),
            )
            .keys(forward),
        ]);
    }
    commands.extend(
        waits(&props.document)
            .map(|(label, action)| Command::new(label, props.emit(move |_| action.clone()))),
    );
    commands
}
