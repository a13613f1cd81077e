//! Requests and answers between clients and brokers, time downward.
//!
//! Each row is a button with its sentence, so the diagram is a list for those who do not see it. The
//! arrows lie over the rows. Only what is in view is there.

use std::sync::Arc;

use web_sys::Element;
use yew::prelude::*;

use super::{brokers, check};
use crate::app::messages::{Say, keys, say, t};
use crate::app::{Shared, model, names};
use crate::views::cluster::model::requests::{Exchange, Lane, Row, Sequence, label};
use crate::widgets::ui;

/// What [`Diagram`] gets.
#[derive(Clone, PartialEq, Properties)]
pub struct DiagramProps {
    /// What every component gets.
    pub shared: Shared,
    /// Only what is about this group.
    pub group: Option<Arc<str>>,
    /// Number of the step whose request is explained.
    pub opened: Option<usize>,
    /// Another one is to be explained.
    pub onopen: Callback<Option<usize>>,
}

/// The diagram.
#[component]
pub fn Diagram(props: &DiagramProps) -> Html {
    let state = &props.shared.state;
    let session = state.model.session();
    let sequence = Sequence::new(session, &brokers(state), props.group.as_deref());
    let count = sequence.rows.len();
    let scrolled = use_state(|| 0_usize);
    let height = height();
    let view = use_node_ref();
    // What came last is in view.
    use_effect_with((count, props.group.clone()), {
        let view = view.clone();
        move |_| {
            if let Some(view) = view.cast::<Element>() {
                view.set_scroll_top(view.scroll_height());
            }
        }
    });
    let onscroll = {
        let scrolled = scrolled.clone();
        Callback::from(move |event: Event| {
            let view: Option<Element> = event.target_dyn_into();
            let top = view.map_or(0, |view| view.scroll_top());
            // A part of the rows at a time, so that scrolling seldom draws.
            let part = usize::try_from(top).unwrap_or_default() / (height * PART);
            if part != *scrolled {
                scrolled.set(part);
            }
        })
    };
    if count == 0 {
        return html! { <div class="seq"><p class="empty">{ t(keys::NO_REQUESTS) }</p></div> };
    }
    let first = (*scrolled * PART)
        .saturating_sub(PART)
        .min(count.saturating_sub(1));
    let shown = first..(first + 4 * PART).min(count);
    let drawing = Drawing {
        sequence: &sequence,
        shown: shown.clone(),
        height,
    };
    html! {
        <div class="seq" ref={view} {onscroll}>
            <div class="seqw">
                <div class="heads" aria-hidden="true">
                    <span class="t"></span>
                    { for sequence.lanes.iter().map(head) }
                </div>
                <div class="asked">
                    <svg class="arrows" height={(count * height).to_string()} aria-hidden="true">{ drawing.draw() }</svg>
                    <svg class="gap" width="1" height={(first * height).to_string()} aria-hidden="true"></svg>
                    <ol aria-label={t(keys::SEQUENCE)}>
                        { for shown.clone().filter_map(|at| Some((at, *sequence.rows.get(at)?))).map(|(at, row)| html! {
                            <li key={at} aria-setsize={count.to_string()} aria-posinset={(at + 1).to_string()}>{ line(props, &sequence, at, row) }</li>
                        }) }
                    </ol>
                    <svg class="gap" width="1" height={((count - shown.end) * height).to_string()} aria-hidden="true"></svg>
                </div>
            </div>
        </div>
    }
}

fn head(lane: &Lane) -> Html {
    match lane {
        Lane::Client(id) => {
            html! { <span class="who" title={id.to_string()}>{ ui::name(id) }</span> }
        }
        Lane::Broker(id, slot) => html! {
            <span class="who broker" title={id.to_string()}>{ ui::slot_number(*slot, "sm") }{ ui::name(id) }</span>
        },
    }
}

/// A row for reading and for choosing.
fn line(props: &DiagramProps, sequence: &Sequence<'_>, at: usize, row: Row) -> Html {
    let session = props.shared.state.model.session();
    let (Row::Asks(index) | Row::Answers(index) | Row::Waits(index)) = row else {
        let Row::Note(step) = row else {
            return Html::default();
        };
        let step = session.steps().get(step);
        return html! {
            <p class="other"><span>{ step.map(|step| model::sentence(&step.edit).html()) }</span></p>
        };
    };
    let Some(sent) = sequence.exchanges.get(index) else {
        return Html::default();
    };
    let time = time(sequence, at);
    let before = (0..at)
        .rev()
        .find_map(|before| self::time(sequence, before));
    let is_open = props.opened == Some(sent.step);
    let onclick = props.onopen.reform(move |step: Option<usize>| step);
    let step = (!is_open).then_some(sent.step);
    html! {
        <button type="button" aria-pressed={is_open.to_string()} aria-controls={is_open.then_some("check")} onclick={Callback::from(move |_: MouseEvent| onclick.emit(step))}>
            <span class="t">{ time.filter(|_| time != before).map(ui::clock) }</span>
            <span class="vh">{ sentence(row, sent).text() }</span>
        </button>
    }
}

/// Virtual time of a row.
fn time(sequence: &Sequence<'_>, at: usize) -> Option<u64> {
    let exchange = |index: &usize| sequence.exchanges.get(*index);
    match sequence.rows.get(at)? {
        Row::Asks(index) => Some(exchange(index)?.at),
        Row::Answers(index) => Some(exchange(index)?.answer?.at),
        Row::Waits(_) | Row::Note(_) => None,
    }
}

fn sentence(row: Row, sent: &Exchange<'_>) -> Say {
    let (client, broker) = (&sent.request.client_id, &sent.request.broker);
    let said = match row {
        Row::Answers(_) => say(keys::SEQUENCE_ANSWERS).name("result", &label(row, sent)),
        Row::Waits(_) => say(keys::SEQUENCE_OPEN),
        _ => say(keys::SEQUENCE_ASKS).name("request", &sent.request.rpc),
    };
    said.name("name", &sent.name())
        .name("client", client)
        .name("broker", broker)
}

/// The arrows of the rows in view.
struct Drawing<'d> {
    sequence: &'d Sequence<'d>,
    shown: std::ops::Range<usize>,
    /// Of a row.
    height: usize,
}

impl Drawing<'_> {
    fn draw(&self) -> Html {
        let (top, bottom) = (self.shown.start * self.height, self.shown.end * self.height);
        let lanes = 0..self.sequence.lanes.len();
        let rows = self
            .shown
            .clone()
            .filter_map(|at| Some((at, *self.sequence.rows.get(at)?)));
        html! {
            <>
                { for lanes.map(|lane| {
                    let x = self.x(lane);
                    html! { <line class="life" x1={x.clone()} x2={x} y1={top.to_string()} y2={bottom.to_string()} /> }
                }) }
                { for self.works().into_iter().map(|(lane, from, to)| {
                    let x = self.x(lane);
                    html! { <line class="work" x1={x.clone()} x2={x} y1={from.to_string()} y2={to.to_string()} /> }
                }) }
                { for rows.map(|(at, row)| self.arrow(at, row)) }
            </>
        }
    }

    /// The middle of a lane.
    fn x(&self, lane: usize) -> String {
        let share = (lane as f64 + 0.5) / self.sequence.lanes.len().max(1) as f64;
        format!("{}%", ui::decimal(share * 100.0))
    }

    /// From when to when brokers have a request in hand, as far as that is in view.
    fn works(&self) -> Vec<(usize, usize, usize)> {
        let line = |at: usize| at * self.height + LINE;
        let mut works = Vec::new();
        let mut begun: Vec<(usize, usize)> = Vec::new();
        for (at, row) in self.sequence.rows.iter().enumerate() {
            match row {
                Row::Asks(index) => begun.push((*index, at)),
                Row::Answers(index) | Row::Waits(index) => {
                    let Some(place) = begun.iter().position(|(asked, _)| asked == index) else {
                        continue;
                    };
                    let (_, from) = begun.remove(place);
                    if let Some(sent) = self.sequence.exchanges.get(*index)
                        && from < self.shown.end
                        && at >= self.shown.start
                    {
                        let (_, broker) = self.sequence.ends(sent);
                        works.push((broker, line(from), line(at)));
                    }
                }
                Row::Note(_) => {}
            }
        }
        works
    }

    fn arrow(&self, at: usize, row: Row) -> Html {
        let (Row::Asks(index) | Row::Answers(index) | Row::Waits(index)) = row else {
            return Html::default();
        };
        let Some(sent) = self.sequence.exchanges.get(index) else {
            return Html::default();
        };
        let (client, broker) = self.sequence.ends(sent);
        let (from, to) = match row {
            Row::Asks(_) => (client, broker),
            _ => (broker, client),
        };
        let words = label(row, sent);
        let class = match row {
            Row::Asks(_) => "asks",
            Row::Waits(_) => "waits",
            _ if check::is_error(&words) => "answers er",
            _ => "answers",
        };
        let y = at * self.height + LINE;
        // The middle between two lanes is that of a lane, or lies half-way to the next.
        let middle = (from + to + 1) as f64 / (2 * self.sequence.lanes.len().max(1)) as f64;
        let head = if from < to {
            "M-8,-4L-1,0L-8,4"
        } else {
            "M8,-4L1,0L8,4"
        };
        let defect = sent.answer.filter(|_| matches!(row, Row::Answers(_)));
        let defect = defect.and_then(|answer| answer.rule.verdict);
        let sign = match defect {
            Some(orrery::protocol::rules::Verdict::Defect) => " ⚠",
            _ => "",
        };
        html! {
            <g key={at} {class}>
                <line x1={self.x(from)} x2={self.x(to)} y1={y.to_string()} y2={y.to_string()} />
                if !matches!(row, Row::Waits(_)) {
                    <svg x={self.x(to)} y={y.to_string()} overflow="visible"><path d={head} /></svg>
                }
                <text x={format!("{}%", ui::decimal(middle * 100.0))} y={(y - 4).to_string()}>{ names::shown(&words) }{ sign }</text>
            </g>
        }
    }
}

/// Height of a row. A phone shows sentences that a finger can hit, in place of arrows.
fn height() -> usize {
    let phone = gloo::utils::window().match_media("(max-width: 480px)");
    let is_phone = phone.ok().flatten().is_some_and(|query| query.matches());
    if is_phone { 48 } else { 24 }
}

/// Where in it the arrow lies.
const LINE: usize = 18;
/// Rows that come and go together.
const PART: usize = 40;
