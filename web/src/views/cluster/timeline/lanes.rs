//! Who did what when: one row for the controller, each broker, the volume and the clients.

use yew::prelude::*;

use super::Props;
use crate::app::messages::{keys, say, t};
use crate::app::names;
use crate::app::state::Action;
use crate::views::cluster::model::timeline::{Down, Lane, Mark, Sign, Timeline, Window};
use crate::widgets::ui;

/// The lanes. A click goes to the step there; the slider above does the same by keys.
pub fn lanes(props: &Props) -> Html {
    let (state, timeline) = (&props.shared.state, &props.history.timeline);
    let window = timeline.window(state.model.cursor(), state.player.zoom);
    let head = timeline.stop(state.model.cursor());
    let onclick = {
        let (dispatch, history) = (props.shared.dispatch.clone(), props.history.clone());
        Callback::from(move |event: MouseEvent| {
            if let Some(x) = place_of(&event, window) {
                dispatch.dispatch(Action::Seek(history.timeline.nearest(x)));
            }
        })
    };
    let none = Lane::default();
    let row = |name: Html, lane: &Lane, coming: &[Mark]| {
        html! { <><span class="nm">{ name }</span><svg class="ln">{ downs(lane, window) }{ marks(lane, window, head) }{ scheduled(coming, window) }</svg></> }
    };
    html! {
        // Five brokers fit; the lanes of more scroll, also by keys.
        <div class="lanes" tabindex={(state.scene.0.cards.len() > 5).then_some("0")}>
            <div class="in" role="img" aria-label={t(keys::LANES)} {onclick}>
                { ground(timeline, window, head) }
                <span class="nm hd"></span><svg class="ln hd">{ times(timeline, window) }</svg>
                { row(html! { <>{ ui::icon("crown") }{ t(keys::LANE_CONTROLLER) }</> }, &timeline.controller, &[]) }
                { for state.scene.0.cards.iter().map(|card| {
                    let lane = timeline.broker(&card.id).unwrap_or(&none);
                    row(ui::name(&card.id), lane, &coming(props, head, &card.id))
                }) }
                { row(html! { t(keys::LANE_VOLUME) }, &timeline.volume, &[]) }
                { row(html! { t(keys::LANE_CLIENTS) }, &timeline.clients, &[]) }
            </div>
        </div>
    }
}

/// The place on the timeline that was clicked.
fn place_of(event: &MouseEvent, window: Window) -> Option<u32> {
    let share = ui::share_clicked(event, ".ground")?;
    // Between 0 and the span, which is a u32.
    Some(window.start + (share * f64::from(window.span)) as u32)
}

/// Steps as lines, the present one marked, what is not yet (or was undone) hatched.
fn ground(timeline: &Timeline, window: Window, head: u32) -> Html {
    let from = timeline.stops.partition_point(|stop| *stop < window.start);
    let stops = timeline.stops.iter().skip(from);
    let mut last = None;
    let stops = stops
        .take_while(|stop| **stop <= window.start + window.span)
        .filter(|stop| {
            let apart = last.is_none_or(|last| px(**stop - last, window) >= GLYPH_PX);
            if apart {
                last = Some(**stop);
            }
            apart
        });
    html! {
        <svg class="ground" aria-hidden="true">
            <defs>
                <pattern id="hatch" width="6" height="6" patternUnits="userSpaceOnUse" patternTransform="rotate(45)"><line x1="0" x2="0" y1="0" y2="6" /></pattern>
            </defs>
            <rect fill="url(#hatch)" x={percent(window.share(head))} y="0" width="100%" height="100%" />
            { for stops.map(|stop| upright("", window.share(*stop))) }
            { upright("head", window.share(head)) }
            { at("mk", window.share(head), "0", html! { <path class="tip" d="M-6 0H6V4L0 9L-6 4Z" /> }) }
        </svg>
    }
}

fn upright(class: &'static str, share: f64) -> Html {
    let x = percent(share);
    html! { <line {class} x1={x.clone()} x2={x} y1="0" y2="100%" /> }
}

/// Something at a place of the axis, in pixels around it.
fn at(class: &'static str, share: f64, y: &'static str, what: Html) -> Html {
    html! { <svg {class} x={percent(share)} {y}>{ what }</svg> }
}

/// When it was what time. Two strokes stand for time that is cut short.
fn times(timeline: &Timeline, window: Window) -> Html {
    let from = timeline
        .times
        .partition_point(|time| time.x <= window.start);
    let first = from.checked_sub(1).and_then(|at| timeline.times.get(at));
    let seen = timeline.times.iter().skip(from);
    let seen = seen.take_while(|time| time.x <= window.start + window.span);
    let mut free = 0.0;
    let labels = first.into_iter().chain(seen).filter_map(|time| {
        let x = window.share(time.x).max(0.0);
        let text = short(time.at);
        let half = width(&text) / 2.0;
        // The first label stands at the edge, the others have their place in the middle.
        let left = if x * PLOT_PX < half {
            0.0
        } else {
            x * PLOT_PX - half
        };
        if left < free {
            return None;
        }
        free = left + half * 2.0 + 8.0;
        let anchor = if left > 0.0 { "middle" } else { "start" };
        let cut = time.cut && x > 0.0;
        Some(at(
            "mk",
            x,
            "0",
            html! {
                <>
                    if cut { <path class="cut" d="M-34 5l-4 9M-30 5l-4 9" /> }
                    <text text-anchor={anchor}>{ text }</text>
                </>
            },
        ))
    });
    labels.collect()
}

fn downs(lane: &Lane, window: Window) -> Html {
    let seen = lane.downs.iter().filter(|down| {
        down.from < window.start + window.span && down.to.is_none_or(|to| to > window.start)
    });
    seen.map(|down| {
        let Down { from, to, since } = *down;
        let start = window.share(from).max(0.0);
        let end = to.map_or(1.0, |to| window.share(to).min(1.0));
        let text = match since {
            Some(since) => say(keys::LANE_DEAD_SINCE).name("time", &ui::clock(since)).text(),
            None => t(keys::LANE_DEAD),
        };
        let fits = (end - start) * PLOT_PX > width(&text) + GLYPH_PX;
        html! {
            <>
                <line class="down" x1={percent(start)} x2={percent(end)} y1="50%" y2="50%" />
                { at("mk", start, "50%", html! {
                    <>
                        <path class="x" d="M4-4l8 8M12-4l-8 8" />
                        if fits {
                            <rect class="veil" x="13" y="-8" width={ui::decimal(width(&text))} height="16" />
                            <text class="plain" x="17">{ text }</text>
                        }
                    </>
                }) }
            </>
        }
    })
    .collect()
}

fn marks(lane: &Lane, window: Window, head: u32) -> Html {
    let apart = f64::from(window.span) * GLYPH_PX / PLOT_PX;
    let heaps = lane.within(window, apart as u32);
    let places: Vec<u32> = heaps
        .iter()
        .filter_map(|heap| Some(heap.first()?.x))
        .collect();
    let ends = places
        .iter()
        .skip(1)
        .copied()
        .chain([window.start + window.span]);
    let drawn = heaps.iter().zip(&places).zip(ends).map(|((heap, x), end)| {
        let class = if *x > head { "mk later" } else { "mk" };
        let room = px(end.saturating_sub(*x), window);
        at(class, window.share(*x), "50%", heap_of(heap, room))
    });
    drawn.collect()
}

/// Marks side by side, with their words where there is room for them.
fn heap_of(heap: &[Mark], room: f64) -> Html {
    let mut at = 0.0;
    let mut left = heap.len() as f64 * GLYPH_PX;
    let drawn = heap.iter().map(|mark| {
        let (class, shape) = shape(&mark.sign);
        let (label, title) = words(mark);
        let place = at;
        at += GLYPH_PX;
        left -= GLYPH_PX;
        let long = width(&label);
        let fits = !label.is_empty() && at + long + left <= room;
        if fits {
            at += long + 5.0;
        }
        html! {
            <g transform={format!("translate({})", ui::decimal(place))} {class}>
                <title>{ title }</title>
                <path d={shape} />
                if fits { <text x="9">{ label }</text> }
            </g>
        }
    });
    drawn.collect()
}

/// Class and outline of a mark, around the middle of its lane.
fn shape(sign: &Sign) -> (&'static str, &'static str) {
    match sign {
        Sign::Version(_) => ("ver", "M0-6.5L6.5 0L0 6.5L-6.5 0Z"),
        Sign::Lease(_) => ("lease", "M-6 5H6L7-4L3 0L0-6L-3 0L-7-4Z"),
        Sign::Applied(..) => ("app", "M-1.5-7.5H1.5V7.5H-1.5Z"),
        Sign::Moved(..) => ("mvd", "M-5-3L0 0L-5 3Z"),
        Sign::Swept => ("swp", "M-5-5H5V5H-5Z"),
        Sign::Joined => ("join", DISC),
        Sign::Rejoined => ("join mv", DISC),
        Sign::Drains => ("drn", "M0-5A5 5 0 0 0 0 5Z"),
        Sign::Starts => ("st", "M-5 0L-1 4L5-4"),
        Sign::Written => ("file", "M-4-5.5H1L4-2.5V5.5H-4Z"),
        Sign::Refused(_) => ("er", "M0-6L6 5H-6Z"),
    }
}

/// What stands beside a mark, and the whole of it.
fn words(mark: &Mark) -> (String, String) {
    let count = u64::from(mark.count);
    let number = || match count {
        1 => String::new(),
        _ => orrery::base::messages::grouped(count),
    };
    match &mark.sign {
        Sign::Version(version) => {
            let version = format!("v{version}");
            (
                version.clone(),
                say(keys::EVENT_RECOMPUTED).name("version", &version).text(),
            )
        }
        Sign::Lease(broker) => (
            names::shown(broker),
            say(keys::LANE_LEASE).name("broker", broker).text(),
        ),
        Sign::Applied(gained, lost) | Sign::Moved(gained, lost) => {
            let key = match mark.sign {
                Sign::Applied(..) => keys::LANE_APPLIED,
                _ => keys::LANE_MOVED,
            };
            let signed = |sign: char, count: u32| match count {
                0 => String::new(),
                _ => format!("{sign}{}", orrery::base::messages::grouped(count.into())),
            };
            let title = say(key).count("gained", *gained).count("lost", *lost);
            (signed('+', *gained) + &signed('−', *lost), title.text())
        }
        Sign::Swept => {
            let label = say(keys::LANE_SWEEP).count("count", count).text();
            (label.clone(), label)
        }
        Sign::Joined => (number(), say(keys::LANE_JOINS).count("count", count).text()),
        Sign::Rejoined => (
            number(),
            say(keys::LANE_REJOINS).count("count", count).text(),
        ),
        Sign::Drains => (String::new(), t(keys::LANE_DRAINS)),
        Sign::Starts => (String::new(), t(keys::LANE_STARTS)),
        Sign::Written => (number(), say(keys::LANE_FILES).count("count", count).text()),
        Sign::Refused(error) => {
            let times = if count > 1 {
                format!("×{count}")
            } else {
                String::new()
            };
            let label = [*error, &times].join(" ").trim().to_owned();
            (label, say(keys::LANE_ERRORS).count("count", count).text())
        }
    }
}

/// What is due at a broker, as marks after the present; while later steps stand there, nothing.
fn coming(props: &Props, head: u32, broker: &str) -> Vec<Mark> {
    let model = &props.shared.state.model;
    let (mut marks, mut x, mut last) = (Vec::<Mark>::new(), head + DUE_STEP / 2, None);
    if model.cursor() < model.len() {
        return marks;
    }
    for next in &props.due.next {
        if last.is_some_and(|last| last != next.after) {
            x += DUE_STEP;
        }
        last = Some(next.after);
        let sign = match next.drops {
            0 => Sign::Applied(0, 0),
            _ => Sign::Swept,
        };
        if *next.broker == *broker && marks.last().is_none_or(|mark| mark.x != x) {
            marks.push(Mark {
                x,
                sign,
                count: next.drops,
            });
        }
    }
    marks
}

fn scheduled(coming: &[Mark], window: Window) -> Html {
    let seen = coming.iter();
    let seen = seen.take_while(|mark| mark.x <= window.start + window.span);
    seen.map(|mark| {
        let (share, mark) = (window.share(mark.x), std::slice::from_ref(mark));
        at("mk sch", share, "50%", heap_of(mark, PLOT_PX))
    })
    .collect()
}

fn percent(share: f64) -> String {
    format!("{}%", ui::decimal(share * 100.0))
}

/// Seconds with as many digits as they need: `20.0`, `1:05.25`.
fn short(ms: u64) -> String {
    let seconds = match ms / 60_000 {
        0 => format!("{}.{:03}", ms / 1000, ms % 1000),
        minutes => format!("{minutes}:{}", ui::seconds(ms % 60_000)),
    };
    let digits = seconds.trim_end_matches('0');
    if digits.ends_with('.') {
        format!("{digits}0")
    } else {
        digits.to_owned()
    }
}

/// About how wide a text is.
fn width(text: &str) -> f64 {
    text.chars().count() as f64 * 6.4
}

fn px(timeline: u32, window: Window) -> f64 {
    f64::from(timeline) * PLOT_PX / f64::from(window.span)
}

/// About how wide the lanes are: decides which words have room.
const PLOT_PX: f64 = 440.0;
/// A mark without words.
const GLYPH_PX: f64 = 14.0;
/// From one thing that is due to the next.
const DUE_STEP: u32 = 700;
const DISC: &str = "M-4.5 0A4.5 4.5 0 1 0 4.5 0A4.5 4.5 0 1 0-4.5 0Z";
