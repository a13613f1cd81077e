//! Undo, Play, Step, the clock and the scrubber.

use orrery::base::duration::Clock;
use orrery::scenario::{Flavor, Stride};
use yew::prelude::*;

use super::player::use_player;
use super::stepping::{StepUnit, UNITS, advance_to};
use crate::app::commands::{Command, use_commands};
use crate::app::document::{Document, DocumentAction, action_label};
use crate::app::messages::{keys, say, t};
use crate::platform::dom;
use crate::widgets::callback::filter_map;
use crate::widgets::menu::{Menu, MenuItem};
use crate::widgets::ui;

const WAIT_SECONDS: [u64; 3] = [1, 10, 60];

#[derive(Clone, PartialEq, Properties)]
pub struct ControlsProps {
    pub document: Document,
    pub on_action: Callback<DocumentAction>,
    /// A multiple of the normal playback speed.
    pub speed: f64,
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

/// The playback controls. After the first step, two buttons repeat it in either direction.
#[component]
pub fn Controls(props: &ControlsProps) -> Html {
    let document = &props.document;
    let toggle = use_player(document, &props.on_action, props.speed);
    let chosen = use_state_eq(|| None);
    let unit = chosen.unwrap_or(StepUnit::Frames(Stride::Frame));
    use_commands(keys::DRAWER_PLAYBACK, {
        let (props, toggle) = (props.clone(), toggle.clone());
        move || commands(&props, &toggle, unit)
    });
    let play = if document.is_playing() {
        keys::DRAWER_PAUSE
    } else if document.is_live() && document.is_at_end() {
        keys::LAB_REPLAY
    } else {
        keys::DRAWER_PLAY
    };
    let repeat = |icon, label, onclick: Callback<MouseEvent>| {
        html! {
            <button type="button" class="btn icon" aria-label={t(label)} title={t(label)} {onclick}>{ ui::icon(icon) }</button>
        }
    };
    html! {
        <>
            <History ..props.clone() />
            <button type="button" class="btn drawer-play" onclick={toggle.reform(|_| ())}>{ t(play) }</button>
            <Menu label={t(keys::DRAWER_STEP)}><StepItems controls={props.clone()} {unit} on_unit={chosen.setter()} /></Menu>
            if chosen.is_some() {
                { repeat("stepb", keys::DRAWER_STEP_BACK, props.emit(move |document| unit.back(document))) }
                { repeat("stepf", keys::DRAWER_STEP_FORWARD, props.emit(move |document| unit.forward(document))) }
            }
            { scrubber(props) }
        </>
    }
}

/// Undo and Redo. Both keep the focus when they run out of steps.
#[component]
fn History(props: &ControlsProps) -> Html {
    let document = &props.document;
    let button = |label, title: Option<String>, is_possible: bool, action: DocumentAction| {
        let onclick = is_possible.then(|| props.emit::<MouseEvent>(move |_| action.clone()));
        html! { <button type="button" class="btn" {title} aria-disabled={(!is_possible).to_string()} {onclick}>{ t(label) }</button> }
    };
    html! {
        <>
            { button(keys::DRAWER_UNDO, document.undo_label(), document.can_undo(), DocumentAction::Undo) }
            { button(keys::DRAWER_REDO, document.redo_label(), document.can_redo(), DocumentAction::Redo) }
        </>
    }
}

#[derive(PartialEq, Properties)]
struct StepItemsProps {
    controls: ControlsProps,
    unit: StepUnit,
    on_unit: UseStateSetter<Option<StepUnit>>,
}

#[component]
fn StepItems(props: &StepItemsProps) -> Html {
    let controls = &props.controls;
    let document = &controls.document;
    let step = |unit: StepUnit, is_forward: bool| -> Callback<()> {
        let on_unit = props.on_unit.clone();
        controls.emit(move |document| {
            on_unit.set(Some(unit));
            if is_forward {
                unit.forward(document)
            } else {
                unit.back(document)
            }
        })
    };
    let has_versions = document.run(Flavor::Kaas).is_some();
    html! {
        <>
            <MenuItem label={t(keys::DRAWER_REWIND)} disabled={document.actions_started() == 0}
                on_select={controls.emit::<()>(|document| StepUnit::Action.back(document))} />
            <MenuItem label={t(keys::DRAWER_STEP_BACK)} on_select={step(props.unit, false)} />
            <hr />
            for (unit, label) in UNITS.into_iter().filter(|(unit, _)| has_versions || *unit != StepUnit::Version) {
                <MenuItem label={t(label)} disabled={document.is_at_end()} on_select={step(unit, true)} />
            }
            <hr />
            for (label, on_select) in waits(controls) {
                <MenuItem {label} {on_select} />
            }
        </>
    }
}

fn waits(props: &ControlsProps) -> [(String, Callback<()>); 3] {
    WAIT_SECONDS.map(|seconds| {
        let label = say(keys::DRAWER_WAIT).count("seconds", seconds).text();
        (
            label,
            props.emit(move |document| advance_to(document, document.now() + seconds * 1000)),
        )
    })
}

fn commands(props: &ControlsProps, toggle: &Callback<()>, unit: StepUnit) -> Vec<Command> {
    let mut commands = vec![
        Command::new(t(keys::DRAWER_PLAY_OR_PAUSE), toggle.clone()).keys(&["Space"]),
        Command::new(
            t(keys::DRAWER_STEP_BACK),
            props.emit(move |document| unit.back(document)),
        )
        .keys(&[","]),
        Command::new(
            t(keys::DRAWER_STEP_FORWARD),
            props.emit(move |document| unit.forward(document)),
        )
        .keys(&["."]),
        Command::new(
            t(keys::DRAWER_PREVIOUS_VERSION),
            props.emit(|document| StepUnit::Version.back(document)),
        )
        .keys(&["["]),
        Command::new(
            t(keys::DRAWER_NEXT_VERSION),
            props.emit(|document| StepUnit::Version.forward(document)),
        )
        .keys(&["]"]),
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
    commands.extend(waits(props).map(|(label, run)| Command::new(label, run)));
    commands
}

/// Dragging moves through virtual time. Arrow keys move by event, because many share a millisecond.
fn scrubber(props: &ControlsProps) -> Html {
    let document = &props.document;
    let (now, end) = (document.now(), document.end());
    let oninput = filter_map(&props.on_action, |event: InputEvent| {
        dom::value(&event)
            .parse()
            .ok()
            .map(DocumentAction::SeekTime)
    });
    let onkeydown = filter_map(&props.on_action, |event: KeyboardEvent| {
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
        |action| action_label(&action.kind),
    );
    html! {
        <div class="drawer-scrubber">
            <span role="timer">{ Clock::Tenths.format(now) }</span>
            <input type="range" min="0" max={end.to_string()} value={now.to_string()} aria-label={t(keys::DRAWER_TIME)}
                aria-valuetext={format!("{}, {label}", ui::clock(now))} {oninput} {onkeydown} />
        </div>
    }
}
