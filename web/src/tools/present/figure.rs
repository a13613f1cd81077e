//! A step's figures, as large as the window allows, or what takes their place.

use orrery_figure::{Area, Frame};
use orrery_model::base::names::visible;
use orrery_pictures::walkthrough::{CodeKind, Drawn, ShownStep, code_blocks, marked_parts};
use orrery_scenario::walkthrough::Step;
use web_sys::HtmlElement;
use yew::prelude::*;

use crate::app::document::DocumentAction;
use crate::app::messages::{keys, locale, t, tell};
use crate::platform::browser;
use crate::views::cluster::Ticker;
use crate::widgets::answer::{self, Additions};
use crate::widgets::figure::{Placed, content};
use crate::widgets::same::Same;
use crate::widgets::size::use_frame;
use crate::widgets::tabs::Segmented;

#[derive(PartialEq, Properties)]
pub struct StepFigureProps {
    pub index: usize,
    pub shown: Same<ShownStep>,
    pub previous: Option<Step>,
    /// Whether it starts before its event.
    pub plays: bool,
}

#[component]
pub fn StepFigure(props: &StepFigureProps) -> Html {
    let (shown, index) = (&props.shown, props.index);
    let room = use_node_ref();
    let frame = use_frame(room.clone());
    // A phone scrolls, so its figures have any height.
    let is_phone = browser::is_narrow();
    let frame = frame
        .map(|frame| Frame { height: if is_phone { 0 } else { frame.height.max(1) }, ..frame });
    let choice = use_state_eq(|| (index, 0));
    let chosen = if choice.0 == index { choice.1 } else { 0 };
    let runs = shown.drawn_runs(chosen);
    let layout = use_memo((shown.clone(), frame, runs.clone()), |(shown, frame, runs)| {
        let fitted = shown.fitted(frame.filter(|_| shown.has_figure())?, runs);
        Some((fitted.zoom, fitted.frame, Same::new(fitted.drawn)))
    });
    let playing = use_playback(props);
    let figures = Option::as_ref(&layout).map(|(zoom, frame, settled)| {
        let drawn = playing
            .as_ref()
            .map_or_else(|| settled.clone(), |playing| Same::new(playing.draw(*frame, &runs)));
        html! { <Figures {drawn} zoom={f64::from(*zoom) / 100.0} /> }
    });
    let setter = choice.setter();
    html! {
        <div class="present-stage">
            if shown.has_choice() {
                <Segmented label={t(keys::PRESENT_COMPARE)} options={Vec::from_iter((1..shown.run_count()).map(|run| shown.label(run, locale())))}
                    selected={chosen.min(shown.run_count() - 2)} on_select={move |run| setter.set((index, run))} />
            }
            <div ref={room} class="present-room" tabindex="0" role="group" aria-label={t(keys::STORY_FIGURE)} aria-busy={playing.is_some().to_string()}>
                if shown.has_figure() { { figures } } else { { in_place_of_figure(shown) } }
            </div>
        </div>
    }
}

/// With more, a slide has room only for the actions of its answer.
const COMMAND_LINES_MAX: usize = 10;

/// A step's answer, or else its logs, commands and output.
pub fn in_place_of_figure(shown: &ShownStep) -> Html {
    if let Some(own) = shown.answer() {
        let mut own = own.essentials();
        let commands = own.steps.iter().filter_map(|step| step.command.as_ref());
        let lines: usize = commands.map(|one| one.text(&own.target).lines().count()).sum();
        if lines > COMMAND_LINES_MAX {
            own.steps.iter_mut().for_each(|step| step.command = None);
        }
        return html! { <div class="card present-answer">{ answer::answer(&own, "h2", Additions::default()) }</div> };
    }
    let part = |(text, is_marked): (&str, bool)| {
        let text = text.to_owned();
        html! { if is_marked { <mark>{ text }</mark> } else { { text } } }
    };
    html! {
        <dl class="card present-code">
            for block in code_blocks(&shown.step) {
                <dt>{ tell(&block.kind.label()) }</dt>
                <dd class={class_of(block.kind)} tabindex={(block.kind == CodeKind::Output).then_some("0")}>
                    for line in &block.lines { <pre>{ for marked_parts(&visible(line)).map(part) }</pre> }
                </dd>
            }
        </dl>
    }
}

const fn class_of(kind: CodeKind) -> Option<&'static str> {
    match kind {
        CodeKind::Command => Some("present-command"),
        CodeKind::Output => Some("present-output"),
        _ => None,
    }
}

/// The step on its way to its time. `None` once it is there, and with reduced motion.
#[hook]
fn use_playback(props: &StepFigureProps) -> Option<ShownStep> {
    let playing = use_memo((props.shown.clone(), props.plays), |(shown, plays)| {
        let plays = *plays && !browser::prefers("(prefers-reduced-motion: reduce)");
        let mut copy = ShownStep::clone(shown);
        if plays {
            copy.replay(props.previous.as_ref());
        }
        std::cell::RefCell::new(copy)
    });
    let (update, is_playing) = (use_force_update(), playing.borrow().is_playing());
    use_effect_with(is_playing.then(|| Same(playing.clone())), move |playing| {
        let ticker = playing.clone().map(|playing| {
            Ticker::start(
                1.0,
                Callback::from(move |action| {
                    if let DocumentAction::Tick(ms) = action {
                        playing.borrow_mut().tick(ms);
                        update.force_update();
                    }
                }),
            )
        });
        move || drop(ticker)
    });
    is_playing.then(|| playing.borrow().clone())
}

#[derive(PartialEq, Properties)]
pub struct FiguresProps {
    pub drawn: Same<Drawn>,
    pub zoom: f64,
}

#[component]
pub fn Figures(FiguresProps { drawn, zoom }: &FiguresProps) -> Html {
    let node = use_node_ref();
    use_effect_with((node.clone(), drawn.size, *zoom), |(node, (width, height), zoom)| {
        if let Some(element) = node.cast::<HtmlElement>() {
            element.style().set_css_text(&format!("width:{width}px;height:{height}px;zoom:{zoom}"));
        }
    });
    html! {
        <div ref={node} class="figure present-figures">
            for ((x, y), figure) in &drawn.figures {
                <Placed area={Area { x: *x, y: *y, ..figure.area }} role="group" label={figure.description.clone()}>{ content(figure, &|_, _| None) }</Placed>
            }
        </div>
    }
}
