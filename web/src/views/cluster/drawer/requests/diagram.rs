//! Draws a sequence diagram: clients on the left, brokers on the right, labels between them.

use orrery_session::view::activity::{Exchange, SequenceRow};
use yew::prelude::*;

use super::super::list::List;
use super::sequence::Sequence;
use crate::app::messages::{keys, t};
use crate::widgets::same::Same;
use crate::widgets::ui;

/// The start and width of the client columns and of the broker columns, as in `.sequence-head`.
const SIDES: [(f64, f64); 2] = [(0.0, 0.42), (0.7, 0.3)];
const ARROW_Y: &str = "21";

#[derive(Clone, PartialEq, Properties)]
pub struct DiagramProps {
    pub sequence: Same<Sequence>,
    /// The exchange whose details are shown.
    pub opened: Option<usize>,
    pub on_open: Callback<Option<usize>>,
}

#[component]
pub fn Diagram(props: &DiagramProps) -> Html {
    let headings = props.sequence.headings();
    let lifelines = [0, 1].map(|side| {
        let ((start, width), count) = (SIDES[side], headings[side].len());
        (0..count)
            .map(|index| percent(start + width * (index as f64 + 0.5) / count as f64))
            .collect::<Vec<_>>()
    });
    let count = props.sequence.rows.len();
    let row = {
        let props = props.clone();
        Callback::from(move |index| row(&props, &lifelines, index))
    };
    html! {
        <>
            <div class="sequence-head" aria-hidden="true">
                for side in &headings {
                    <div>for name in side { <bdi title={name.clone()}>{ name }</bdi> }</div>
                }
            </div>
            <List label={t(keys::REQUESTS_DIAGRAM)} {count} current={count.saturating_sub(1)} {row} empty={t(keys::REQUESTS_NONE)} />
        </>
    }
}

fn row(props: &DiagramProps, lifelines: &[Vec<String>; 2], index: usize) -> Html {
    let sequence = &props.sequence;
    let (at, row) = sequence.rows[index];
    let time = html! { <span class="drawer-time">{ ui::clock(at) }</span> };
    let Some(exchange) = sequence.exchange(row) else {
        let class =
            if matches!(row, SequenceRow::Note(_)) { "sequence-note" } else { "sequence-routine" };
        return html! { <div class="drawer-row">{ time }<span class={classes!("grow", class)}>{ sequence.caption(row) }</span></div> };
    };
    let is_open = props.opened == row.exchange();
    let [client, broker] = sequence.columns(exchange);
    let (client, broker) = (&lifelines[0][client], &lifelines[1][broker]);
    let head = |x: &String, path: &'static str| html! { <svg x={x.clone()} y={ARROW_Y}><path d={path} /></svg> };
    html! {
        <button type="button" tabindex="-1" class={classes!("drawer-row", arrow_classes(row, exchange))} aria-pressed={is_open.to_string()}
            onclick={props.on_open.reform(move |_| row.exchange().filter(|_| !is_open))}>
            { time }
            <span class="sequence-sentence grow">{ sequence.sentence(row, exchange) }</span>
            <svg class="sequence-arrow" aria-hidden="true">
                for x in lifelines.iter().flatten() { <line class="lifeline" x1={x.clone()} x2={x.clone()} y2="100%" /> }
                <line class="shaft" x1={client.clone()} x2={broker.clone()} y1={ARROW_Y} y2={ARROW_Y} />
                if matches!(row, SequenceRow::Request(_) | SequenceRow::RoundTrip(_)) { { head(broker, "M0 0L-9-4V4Z") } }
                if matches!(row, SequenceRow::Response(_) | SequenceRow::RoundTrip(_)) { { head(client, "M0 0L9-4V4Z") } }
                <text x="56%" y="16">{ sequence.caption(row) }</text>
            </svg>
        </button>
    }
}

fn arrow_classes(row: SequenceRow, exchange: &Exchange) -> Classes {
    let failure =
        exchange.reply.as_ref().filter(|reply| reply.summary.is_failure()).map(|_| "error-text");
    match row {
        SequenceRow::Response(_) => classes!("sequence-response", failure),
        SequenceRow::RoundTrip(_) => classes!(failure),
        SequenceRow::Pending(_) => classes!("sequence-pending"),
        _ => Classes::new(),
    }
}

fn percent(fraction: f64) -> String {
    format!("{}%", ui::decimal(fraction * 100.0))
}
