//! A step's figures, as large as the window allows, or its log lines and commands.

use orrery::base::names::visible;
use orrery::figure::{Area, Frame};
use orrery::scenario::walkthrough::{FigureKind, Part, Step};
use orrery::walkthrough::{Drawn, ShownStep};
use web_sys::HtmlElement;
use yew::prelude::*;

use crate::app::document::DocumentAction;
use crate::app::messages::{keys, locale, t};
use crate::platform::{browser, dom};
use crate::views::cluster::Ticker;
use crate::widgets::figure::{Placed, content};
use crate::widgets::same::Same;
use crate::widgets::size::use_frame;
use crate::widgets::tabs::Segmented;

/// The room that figures are designed for. A larger window magnifies them.
const ROOM: (f64, f64) = (1240.0, 480.0);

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
    let choice = use_state_eq(|| (index, 0));
    let chosen = if choice.0 == index {
        choice.1.min(shown.run_count() - 1)
    } else {
        0
    };
    let fits = |runs| frame.is_none_or(|frame| shown.fits(frame.width, runs));
    let has_switch = shown.run_count() > 1 && (shown.step.choose || !fits(shown.run_count()));
    let runs = match has_switch {
        false => Vec::from_iter(0..shown.run_count()),
        true if shown.step.choose && chosen > 0 && fits(2) => vec![0, chosen],
        true => vec![chosen],
    };
    let layout = use_memo(
        (shown.clone(), frame, runs.clone()),
        |(shown, frame, runs)| Some(magnified(shown, (*frame)?, runs)),
    );
    let playing = use_playback(props);
    use_effect_with((index, runs.clone(), frame), |_| {
        browser::after_paint(|| {
            dom::find(".present-room")
                .iter()
                .for_each(|room| room.set_scroll_top(0));
            dom::find(".present-room .present-subject")
                .iter()
                .for_each(dom::bring_into_view);
        });
    });
    let figures = Option::as_ref(&layout).map(|(zoom, frame, settled)| {
        let drawn = playing.as_ref().map_or_else(
            || settled.clone(),
            |playing| Same::new(playing.draw(*frame, &runs)),
        );
        html! { <Figures {drawn} zoom={*zoom} /> }
    });
    let setter = choice.setter();
    html! {
        <>
            if has_switch {
                <Segmented label={t(keys::CLUSTER_RUN)} options={Vec::from_iter((0..shown.run_count()).map(|run| shown.label(run, locale())))}
                    selected={chosen} on_select={move |run| setter.set((index, run))} />
            }
            <div ref={room} class="present-room" tabindex="0" role="group" aria-label={t(keys::PRESENT_FIGURE)} aria-busy={playing.is_some().to_string()}>
                if shown.step.code.is_empty() { { figures } } else { { code(&shown.step) } }
            </div>
        </>
    }
}

pub fn code(step: &Step) -> Html {
    html! {
        <div class="card present-code">
            for (index, line) in step.code.iter().enumerate() {
                <pre class={classes!(line.starts_with("$ ").then_some("present-command"), (index == 0).then_some("present-subject"))}>{ visible(line).into_owned() }</pre>
            }
        </div>
    }
}

/// The largest magnification at which the figures fit, with their frame.
fn magnified(shown: &ShownStep, room: Frame, runs: &[usize]) -> (f64, Frame, Same<Drawn>) {
    let (width, height) = (f64::from(room.width), f64::from(room.height));
    let base = (width / ROOM.0).min(height / ROOM.1).max(1.0);
    let draw = |zoom: f64| {
        let frame = Frame {
            width: (width / zoom) as i32 - 1,
            height: (height / zoom) as i32,
            ..room
        };
        (zoom, frame, Same::new(shown.draw(frame, runs)))
    };
    // Runs side by side and the names of requests need their width, and a phone scrolls.
    let is_wide = runs.len() > 1
        || (shown.step.figure == FigureKind::Group
            && shown
                .step
                .parts
                .as_ref()
                .is_none_or(|parts| parts.contains(&Part::Requests)));
    let zooms = [base * 1.25, base * 1.12, base, base * 0.92, base * 0.85];
    let mut allowed = zooms
        .into_iter()
        .filter(|zoom| width / zoom >= if is_wide { 1150.0 } else { 940.0 });
    allowed
        .find_map(|zoom| Some(draw(zoom)).filter(|(_, frame, drawn)| drawn.size.1 <= frame.height))
        .unwrap_or_else(|| draw(1.0))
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
    use_effect_with(
        (node.clone(), drawn.size, *zoom),
        |(node, (width, height), zoom)| {
            if let Some(element) = node.cast::<HtmlElement>() {
                element
                    .style()
                    .set_css_text(&format!("width:{width}px;height:{height}px;zoom:{zoom}"));
            }
        },
    );
    html! {
        <div ref={node} class="figure present-figures">
            for ((x, y), figure) in &drawn.figures {
                <Placed area={Area { x: *x, y: *y, ..figure.area }} role="group" label={figure.description.clone()}>{ content(figure, &|_, _| None) }</Placed>
            }
            <Placed area={drawn.subject} class="present-subject">{ Html::default() }</Placed>
        </div>
    }
}
