//! The comparison of a design with kaas: its conclusion, the events, the guarantees, the upgrade and the limits.

use orrery::base::messages::Message;
use orrery::session::keys as core;
use orrery::session::review::{Comparison, EventRows, GuaranteeRow, Row, Trend};
use yew::prelude::*;

use super::review::Known;
use crate::app::document::DocumentAction;
use crate::app::messages::{keys, locale, say, t, tell};
use crate::app::route::Navigation;
use crate::views::cluster::state::{self, Setting};
use crate::widgets::same::Same;
use crate::widgets::ticket::CopyMarkdown;

#[derive(PartialEq, Properties)]
pub struct ResultsProps {
    pub review: Same<Known>,
    pub on_action: Callback<DocumentAction>,
    pub on_navigate: Callback<Navigation>,
    pub on_close: Callback<()>,
}

fn word(key: orrery::base::messages::Key) -> String {
    tell(&key.into())
}

#[component]
pub fn Results(props: &ResultsProps) -> Html {
    let Known {
        comparison,
        completion,
        error,
        ..
    } = &*props.review;
    let write = use_callback(props.review.clone(), |(), known| {
        known.comparison.markdown(3, &[], locale())
    });
    let is_busy = completion.done < completion.total && error.is_none();
    let title = (comparison.conclusion.as_ref()).map_or_else(|| t(keys::DESIGN_COMPARING), tell);
    let remarks = Vec::from_iter(
        comparison
            .reason()
            .into_iter()
            .chain(comparison.remarks.clone()),
    );
    let texts = |texts: &[Message]| Vec::from_iter(texts.iter().map(tell));
    html! {
        <>
            <header class="design-headline" aria-busy={is_busy.to_string()}>
                <p class="story-action">{ tell(&comparison.scope) }</p>
                <h1 aria-live="polite">{ title }</h1>
                if !remarks.is_empty() { <p class="lead">{ texts(&remarks).join(" ") }</p> }
                if let Some(error) = error { <p class="callout err" role="alert">{ error }</p> }
                if is_busy { <progress aria-label={t(keys::DESIGN_COMPARING)} value={completion.done.to_string()} max={completion.total.to_string()} /> }
            </header>
            <div class="design-results" tabindex="0" role="region" aria-label={t(keys::DESIGN_RESULTS)}>
                if !comparison.events.is_empty() { { events(props, comparison) } }
                if let Some(searched) = &comparison.searched { { guarantees(props, comparison, searched) } }
                if comparison.conclusion.is_some() {
                    <section class="card">
                        if !comparison.differences.is_empty() {
                            <h2>{ word(core::REVIEW_DIFFERENCES) }</h2>
                            <ul>for difference in &comparison.differences { <li>{ tell(&difference.with_cause()) }</li> }</ul>
                        }
                        if let Some((_, upgrade)) = &comparison.upgrade {
                            <h2>{ word(core::REVIEW_UPGRADE) }</h2><p>{ tell(upgrade) }</p>
                        }
                        <h2>{ word(core::REVIEW_LIMITS) }</h2>
                        <ul>for limit in texts(&comparison.limits) { <li>{ limit }</li> }</ul>
                        <div><CopyMarkdown {write} /></div>
                    </section>
                }
            </div>
        </>
    }
}

fn events(props: &ResultsProps, comparison: &Comparison) -> Html {
    let is_changed = !comparison.changes.is_empty();
    html! {
        <section class="card">
            <div class="row">
                <h2 class="grow">{ word(core::REVIEW_EVENTS) }</h2>
                if is_changed {
                    <p class="row hint" aria-hidden="true">
                        <span class="design-key" />{ word(core::REVIEW_COLUMN_KAAS) }
                        <span class="design-key own" />{ word(core::REVIEW_COLUMN_DESIGN) }
                    </p>
                }
            </div>
            if let Some(legend) = &comparison.legend { <p class="hint">{ tell(legend) }</p> }
            <table class="table design-events">
                <thead><tr>
                    <th scope="col">{ word(core::REVIEW_COLUMN_EVENT) }</th>
                    <th scope="col" colspan={if is_changed { "3" } else { "2" }}>{ word(core::REVIEW_COLUMN_MEASURE) }</th>
                </tr></thead>
                // A list of its own, so that the keys keep each button with its event.
                { comparison.events.iter().map(|event| event_rows(props, event, is_changed)).collect::<Html>() }
            </table>
        </section>
    }
}

fn event_rows(props: &ResultsProps, event: &EventRows, is_changed: bool) -> Html {
    let rows = Vec::from_iter(event.rows.iter().filter(|row| row.is_shown));
    let script = props
        .review
        .scripts
        .iter()
        .find(|(own, _)| *own == event.event);
    let title = tell(&event.title);
    let watch = script.filter(|_| event.problem.is_none()).map(|(_, script)| {
        let (script, on_action) = (script.clone(), props.on_action.clone());
        let (on_navigate, on_close) = (props.on_navigate.clone(), props.on_close.clone());
        let onclick = move |_| {
            on_action.emit(DocumentAction::Watch(script.clone()));
            on_navigate.emit(Navigation::Select(None));
            on_navigate.emit(Setting::Comparison(is_changed.then_some(state::Comparison::Rules)).into());
            on_close.emit(());
        };
        let label = say(keys::DESIGN_WATCH_EVENT).arg("event", title.clone()).text();
        html! { <button type="button" class="link" aria-label={label} {onclick}>{ t(keys::DESIGN_WATCH) }{ " ›" }</button> }
    });
    let heading = html! { <th scope="rowgroup" rowspan={rows.len().max(1).to_string()}><span>{ title }</span>{ " " }{ watch }</th> };
    let mut heading = Some(heading);
    html! {
        <tbody key={<&str>::from(event.event)}>
            if let Some(problem) = &event.problem { <tr>{ heading.take() }<td colspan="3" class="dim">{ tell(problem) }</td></tr> }
            { for rows.into_iter().map(|row| html! { <tr>{ heading.take() }{ measure(row, is_changed) }</tr> }) }
        </tbody>
    }
}

fn measure(row: &Row, is_changed: bool) -> Html {
    let lengths = (row.values.each_ref())
        .map(|value| value.percent.or(value.amount.number).unwrap_or_default());
    let longest = lengths.into_iter().max().unwrap_or_default().max(1);
    let names = [core::REVIEW_COLUMN_KAAS, core::REVIEW_COLUMN_DESIGN];
    let bar = |index: usize| {
        // A bar of 0 is a hairline.
        let width = format!("{}%", (100 * lengths[index] / longest).max(1));
        html! {
            <p class={classes!("design-bar", (index == 1).then_some("own"))}>
                if is_changed {
                    <span class="visually-hidden">{ word(names[index]) }{ ": " }</span>
                    <svg aria-hidden="true"><rect {width} height="100%" rx="2" /></svg>
                }
                { tell(&row.values[index].text) }
            </p>
        }
    };
    html! {
        <>
            <th scope="row">{ tell(&row.label) }</th>
            <td>{ bar(0) }if is_changed { { bar(1) } }</td>
            if is_changed { <td>{ judged(row.trend, &row.verdict, row.cause.as_ref()) }</td> }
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

fn guarantees(props: &ResultsProps, comparison: &Comparison, searched: &Message) -> Html {
    let sides = if comparison.changes.is_empty() { 1 } else { 2 };
    let names = [core::REVIEW_COLUMN_KAAS, core::REVIEW_COLUMN_DESIGN];
    html! {
        <section class="card">
            <h2>{ word(core::REVIEW_GUARANTEES) }</h2>
            <table class="table design-guarantees">
                <thead><tr>
                    <th scope="col">{ word(core::REVIEW_COLUMN_GUARANTEE) }</th>
                    for name in names.into_iter().take(sides) { <th scope="col">{ word(name) }</th> }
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
            <p class="hint">{ tell(searched) }</p>
        </section>
    }
}

/// Side 0 is kaas.
fn guarantee(props: &ResultsProps, row: &GuaranteeRow, side: usize) -> Html {
    let (verdict, is_of_kaas) = (&row.verdicts[side], side == 0);
    let id = verdict.invariant;
    let onclick =
        (props.on_navigate).reform(move |_| Navigation::Counterexample { id, is_of_kaas });
    let key = if is_of_kaas {
        keys::DESIGN_HOW_KAAS
    } else {
        keys::DESIGN_HOW_OWN
    };
    let label = say(key).arg("guarantee", tell(&verdict.sentence)).text();
    let trend = if verdict.steps.is_empty() {
        Trend::Better
    } else {
        Trend::Worse
    };
    html! {
        <>
            { judged(trend, &row.states[side], row.cause.as_ref().filter(|_| !is_of_kaas)) }
            if verdict.scenario.is_some() { { " " }<button type="button" class="link" aria-label={label} {onclick}>{ t(keys::VERIFY_SHOW) }{ " ›" }</button> }
        </>
    }
}
