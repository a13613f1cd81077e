//! A bar chart that can be downloaded as SVG.

use wasm_bindgen::JsCast;
use web_sys::{Element, XmlSerializer};
use yew::prelude::*;

use crate::app::messages::{keys, t};
use crate::app::names;
use crate::platform::browser;
use crate::widgets::ui;

/// A bar with its label and value.
pub struct Bar {
    /// The text before the bar.
    pub label: String,
    /// Its length.
    pub value: u64,
    /// Whether it is hatched. The title must explain the hatching.
    pub hatched: bool,
}

/// Draws the chart. Callers also show its numbers in a table.
pub fn bars(title: &str, bars: &[Bar]) -> Html {
    let most = bars.iter().map(|bar| bar.value).max();
    let most = most.unwrap_or_default().max(1) as f64;
    let height = bars.len() * ROW + TOP;
    let onclick = Callback::from(|event: MouseEvent| {
        let button = event.target_dyn_into::<Element>();
        let chart = button.and_then(|button| button.closest("figure").ok()?);
        let chart = chart.and_then(|chart| chart.query_selector(".bars").ok()?);
        let text = chart.and_then(|chart| {
            let serializer = XmlSerializer::new().ok()?;
            serializer.serialize_to_string(chart.unchecked_ref()).ok()
        });
        if let Some(text) = text {
            browser::download("chart.svg", "image/svg+xml", &text);
        }
    });
    // The colours are for the file; on the page those of the theme win.
    html! {
        <figure class="chart">
            <svg class="bars" xmlns="http://www.w3.org/2000/svg" viewBox={format!("0 0 560 {height}")} role="img" aria-label={title.to_owned()}
                font-family="system-ui,sans-serif" font-size="13" fill="#131c2b">
                <pattern id="hatch" width="5" height="5" patternUnits="userSpaceOnUse" patternTransform="rotate(45)">
                    <path class="bar" d="M0 0h2v5H0z" fill="#cb38b2" />
                </pattern>
                <text y="14" font-weight="700">{ title }</text>
                { for bars.iter().enumerate().map(|(at, bar)| {
                    let y = TOP + at * ROW;
                    let width = bar.value as f64 / most * 340.0;
                    let fill = if bar.hatched { "url(#hatch)" } else { "#cb38b2" };
                    html! {
                        <g key={at}>
                            <text x="148" y={(y + 13).to_string()} text-anchor="end">{ names::clipped(&bar.label, 19) }</text>
                            <rect class={(!bar.hatched).then_some("bar")} x="156" y={y.to_string()} width={ui::decimal(width)} height="16" {fill} />
                            <text x={ui::decimal(width + 162.0)} y={(y + 13).to_string()} font-weight="650">{ orrery::base::messages::grouped(bar.value) }</text>
                        </g>
                    }
                }) }
            </svg>
            <button type="button" class="btn small" {onclick}>{ ui::icon("export") }{ t(keys::COMMON_DOWNLOAD_CHART) }</button>
        </figure>
    }
}

const TOP: usize = 28;
const ROW: usize = 22;
