//! The details of a comparison, each in a dialog: all costs, all guarantees, the upgrade and the limits.

use orrery_model::base::messages::{Key, Message};
use orrery_review::{Comparison, EventRows, GuaranteeRow, Row, Trend, keys as core};
use orrery_verify::offsets::situation::Table;
use yew::prelude::*;

use super::results::{ResultsProps, link};
use super::review::with_review;
use crate::app::messages::{keys, say, t, tell};
use crate::app::route::{COUNTEREXAMPLE, Navigation, View};
use crate::tools::picture::counterexample_dialog;
use crate::widgets::panel::Dialog;

const SIDES: [Key; 2] = [core::REVIEW_COLUMN_KAAS, core::REVIEW_COLUMN_DESIGN];

#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Opened {
    Costs,
    Guarantees,
    Upgrade,
    Limits,
    RealRuns,
}

fn word(key: Key) -> String {
    tell(&key.into())
}

pub fn dialog(props: &ResultsProps, opened: Opened, on_close: Callback<()>) -> Html {
    let comparison = &props.review.comparison;
    let paragraphs = |texts: Vec<&Message>| html! { for text in texts { <p>{ tell(text) }</p> } };
    let upgrade = comparison.upgrade.iter().map(|(_, text)| text);
    let [_, real] = Table::labels();
    let (title, content) = match opened {
        Opened::Costs => (t(keys::DESIGN_ALL_COSTS), costs(props, comparison)),
        Opened::Guarantees => (t(keys::DESIGN_ALL_GUARANTEES), guarantees(props, comparison)),
        Opened::Upgrade => (word(core::REVIEW_UPGRADE), paragraphs(upgrade.collect())),
        Opened::Limits => (
            t(keys::DESIGN_LIMITS),
            paragraphs(
                comparison.limits.iter().chain(upgrade).chain(&comparison.searched).collect(),
            ),
        ),
        Opened::RealRuns => (tell(&real), paragraphs(vec![&Table::real_details()])),
    };
    let has_table = matches!(opened, Opened::Costs | Opened::Guarantees);
    html! { <Dialog {title} class={classes!(has_table.then_some("design-details"))} {on_close}>{ content }</Dialog> }
}

/// The counterexample that the URL names, once it is known.
pub fn counterexample(ResultsProps { view, .. }: &ResultsProps) -> Option<Html> {
    let (design, id) = view.options.get(COUNTEREXAMPLE)?.split_once(':')?;
    let found = with_review(&view.document, |review| review.counterexample(id, design == "kaas"))?;
    Some(counterexample_dialog(&found, Html::default(), view.on_navigate.reform(|()| show(None))))
}

const fn show(counterexample: Option<String>) -> Navigation {
    Navigation::SetOption(View::Cluster, COUNTEREXAMPLE, counterexample)
}

fn costs(props: &ResultsProps, comparison: &Comparison) -> Html {
    let sides = if comparison.changes.is_empty() { 1 } else { 2 };
    html! {
        <>
            <p class="hint">{ tell(&comparison.scope) }{ " " }{ for comparison.legend.iter().map(tell) }</p>
            <table class="table design-events">
                <thead><tr>
                    for name in [core::REVIEW_COLUMN_EVENT, core::REVIEW_COLUMN_MEASURE].into_iter().chain(SIDES).take(2 + sides) {
                        <th scope="col">{ word(name) }</th>
                    }
                </tr></thead>
                for event in &comparison.events { { event_rows(props, event, sides) } }
            </table>
        </>
    }
}

fn event_rows(props: &ResultsProps, rows: &EventRows, sides: usize) -> Html {
    let (shown, event) = (Vec::from_iter(rows.rows.iter().filter(|row| row.is_shown)), rows.event);
    let (title, play) =
        (tell(&rows.title), props.play(move |review| review.script(event).cloned()));
    let label = say(keys::DESIGN_WATCH_EVENT).arg("event", title.clone()).text();
    let mut heading = Some(html! {
        <th scope="rowgroup" rowspan={shown.len().max(1).to_string()}>
            <span>{ title }</span>{ " " }
            if rows.problem.is_none() { { link(t(keys::DESIGN_PLAY), Some(label), play) } }
        </th>
    });
    html! {
        <tbody>
            if let Some(problem) = &rows.problem { <tr>{ heading.take() }<td colspan="3" class="dim">{ tell(problem) }</td></tr> }
            { for shown.into_iter().map(|row| html! { <tr>{ heading.take() }{ measure(row, sides) }</tr> }) }
        </tbody>
    }
}

fn measure(row: &Row, sides: usize) -> Html {
    let [kaas, own] = row.values.each_ref().map(|value| tell(&value.text));
    html! {
        <>
            <th scope="row">{ tell(&row.label) }</th>
            <td>{ kaas }</td>
            if sides > 1 { <td><span class="design-value">{ own }</span>{ " " }{ judged(row.trend, &row.verdict, row.cause.as_ref()) }</td> }
        </>
    }
}

fn judged(trend: Trend, verdict: &Message, cause: Option<&Message>) -> Html {
    html! {
        <>
            <b class={classes!("design-trend", <&str>::from(trend))}>{ tell(verdict) }</b>
            if let Some(cause) = cause { { " " }<span class="hint">{ tell(cause) }</span> }
        </>
    }
}

fn guarantees(props: &ResultsProps, comparison: &Comparison) -> Html {
    let sides = if comparison.changes.is_empty() { 1 } else { 2 };
    html! {
        <>
            <table class="table design-guarantees">
                <thead><tr>
                    <th scope="col">{ word(core::REVIEW_COLUMN_GUARANTEE) }</th>
                    for name in SIDES.into_iter().take(sides) { <th scope="col">{ word(name) }</th> }
                </tr></thead>
                <tbody>
                    for row in comparison.guarantees.iter().filter(|row| row.is_shown()) {
                        <tr>
                            <th scope="row">{ tell(&row.verdicts[0].sentence) }</th>
                            for side in 0..sides { <td>{ guarantee(props, row, side) }</td> }
                        </tr>
                    }
                </tbody>
            </table>
            <p class="hint">{ for comparison.searched.iter().map(tell) }</p>
        </>
    }
}

/// Side 0 is kaas.
fn guarantee(props: &ResultsProps, row: &GuaranteeRow, side: usize) -> Html {
    let (verdict, is_of_kaas) = (&row.verdicts[side], side == 0);
    let name = format!("{}:{}", if is_of_kaas { "kaas" } else { "design" }, verdict.invariant);
    let onclick = (props.view.on_navigate).reform(move |_| show(Some(name.clone())));
    let key = if is_of_kaas { keys::DESIGN_HOW_KAAS } else { keys::DESIGN_HOW_OWN };
    let label = say(key).arg("guarantee", tell(&verdict.sentence)).text();
    let trend = if verdict.steps.is_empty() { Trend::Better } else { Trend::Worse };
    html! {
        <>
            { judged(trend, &row.states[side], row.cause.as_ref().filter(|_| !is_of_kaas)) }
            if trend == Trend::Worse { { " " }{ link(t(keys::VERIFY_SHOW), Some(label), onclick) } }
        </>
    }
}
