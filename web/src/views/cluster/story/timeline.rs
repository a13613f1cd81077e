//! The whole story as a tape: when brokers were down, what state groups were in, when clients were refused.

use orrery::base::messages::grouped;
use yew::prelude::*;

use crate::app::messages::{keys, say, t};
use crate::views::cluster::model::story::axis::Axis;
use crate::views::cluster::model::story::lanes::{Band, Lane, Lanes, NOWHERE};
use crate::views::cluster::model::story::{SharedPlayback, Subject};
use crate::widgets::ui;

/// What [`Timeline`] gets.
#[derive(Clone, PartialEq, Properties)]
pub struct TimelineProps {
    /// What the playback is called beside another one.
    #[prop_or_default]
    pub name: Option<String>,
    /// The playback.
    pub playback: SharedPlayback,
    /// The playback that it is compared with.
    #[prop_or_default]
    pub other: Option<SharedPlayback>,
    /// Frames before the moment that is shown.
    pub at: u32,
    /// Virtual ms that is shown if it lies between two frames.
    #[prop_or_default]
    pub between: Option<u64>,
    /// Whom somebody follows: only their lanes are shown, and those of brokers.
    #[prop_or_default]
    pub selected: Option<Subject>,
    /// Goes to the moment after so many frames.
    pub onseek: Callback<u32>,
    /// Goes to a virtual ms; `None`: to the frame before it.
    #[prop_or_default]
    pub onmoment: Option<Callback<u64>>,
}

/// The tape.
#[component]
pub fn Timeline(props: &TimelineProps) -> Html {
    let films = (props.playback.clone(), props.other.clone());
    let axis = use_memo(films, |(playback, other)| {
        Axis::new(std::iter::once(&**playback).chain(other.as_deref()))
    });
    let lanes = use_memo(props.playback.clone(), |playback| Lanes::new(playback));
    let playback = &props.playback;
    let now = props.between.unwrap_or_else(|| playback.time(props.at));
    let go = {
        let (props, axis) = (props.clone(), axis.clone());
        move |share: f64| {
            let at = axis.moment(share);
            match &props.onmoment {
                Some(onmoment) => onmoment.emit(at),
                None => props.onseek.emit(props.playback.frames_by(at)),
            }
        }
    };
    let onclick = {
        let go = go.clone();
        Callback::from(move |event: MouseEvent| {
            if let Some(share) = ui::share_clicked(&event, ".ax") {
                go(share);
            }
        })
    };
    let oninput = Callback::from(move |event: InputEvent| {
        if let Ok(step) = ui::typed(&event).parse::<u32>() {
            go(f64::from(step) / f64::from(SLIDER));
        }
    });
    // The slider stands above the tape, so its places are those of time. Keys go from frame to frame.
    let onkeydown = {
        let (last, at, onseek) = (playback.len(), props.at, props.onseek.clone());
        Callback::from(move |event: KeyboardEvent| {
            let to = match event.key().as_str() {
                "ArrowRight" | "ArrowUp" => at.saturating_add(1).min(last),
                "ArrowLeft" | "ArrowDown" => at.saturating_sub(1),
                _ => return,
            };
            event.prevent_default();
            onseek.emit(to);
        })
    };
    let head = percent(axis.share(now));
    let row = |name: Html, class: &'static str, lane: &Lane| {
        html! {
            <>
                <span class={classes!("nm", class)}>{ name }</span>
                <svg class={classes!("ln", class)}>
                    { for lane.bands.iter().map(|band| drawn(&axis, band, playback.end())) }
                    { for lane.errors.iter().map(|at| {
                        let x = percent(axis.share(*at));
                        html! { <line class="er" x1={x.clone()} x2={x} y1="2" y2="12" /> }
                    }) }
                </svg>
            </>
        }
    };
    let shown = lanes.groups.iter().filter(|(id, _)| match &props.selected {
        Some(Subject::Group(group)) => id == group,
        _ => true,
    });
    // Who follows a group sees its clients, too.
    let clients = lanes
        .clients
        .iter()
        .filter(|(id, group, _)| match &props.selected {
            Some(Subject::Group(selected)) => selected == group,
            Some(Subject::Client(selected)) => selected == id,
            _ => false,
        });
    let rest = shown.clone().count().saturating_sub(LANES_MAX);
    let value = say(keys::RUN_SLIDER).name("time", &ui::clock(now)).text();
    html! {
        <div class="rtape">
            if let Some(name) = &props.name { <b class="of">{ name }</b> }
            <input type="range" min="0" max={SLIDER.to_string()} value={((axis.share(now) * f64::from(SLIDER)) as u32).to_string()} aria-label={t(keys::POSITION)} aria-valuetext={value} {oninput} {onkeydown} />
            <div class="in" role="img" aria-label={t(keys::RUN_TAPE)} {onclick}>
                <span class="nm"></span>
                <svg class="ln ax">
                    { for axis.marks(12).into_iter().map(|(at, share)| html! { <text x={percent(share)} y="11" text-anchor={if share > 0.95 { "end" } else { "start" }}>{ ui::clock(at).split('.').next().unwrap_or_default().to_owned() }</text> }) }
                    { for axis.cuts().map(|share| html! { <text class="cut" x={percent(share)} y="20">{ "≈" }</text> }) }
                </svg>
                { for lanes.brokers.iter().map(|(id, lane)| row(ui::name(id), "b", lane)) }
                { for shown.take(LANES_MAX).map(|(id, lane)| row(ui::name(id), "g", lane)) }
                { for clients.take(LANES_MAX).map(|(id, _, lane)| row(ui::name(id), "c", lane)) }
                <svg class="now" aria-hidden="true"><line x1={head.clone()} x2={head} y1="0" y2="100%" /></svg>
            </div>
            if rest > 0 { <p class="hint">{ say(keys::RUN_MORE_GROUPS).name("count", &grouped(rest as u64)).text() }</p> }
            <p class="rlegend">
                { for [("up", keys::HEALTH_ALIVE), ("down", keys::HEALTH_DEAD), ("Stable", keys::CLIENT_READS), (NOWHERE, keys::RUN_NOWHERE_BAND), ("PreparingRebalance", keys::CLIENT_JOINS), ("er", keys::LOG_ERRORS)].map(|(class, word)| {
                    html! { <span><svg class="sw"><rect class={class} width="100%" height="100%" /></svg>{ t(word) }</span> }
                }) }
            </p>
        </div>
    }
}

fn drawn(axis: &Axis, band: &Band, end: u64) -> Html {
    let [from, to] = [band.from, band.to.unwrap_or(end)].map(|at| axis.share(at));
    let title = band.title();
    html! {
        <rect class={band.kind} x={percent(from)} width={percent(to - from)} y="3" height="10"><title>{ title }</title></rect>
    }
}

fn percent(share: f64) -> String {
    format!("{}%", ui::decimal(share * 100.0))
}

/// Places of the slider.
const SLIDER: u32 = 10_000;
/// Groups that are drawn one by one.
const LANES_MAX: usize = 12;
