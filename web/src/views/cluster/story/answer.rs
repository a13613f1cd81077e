//! Lays out an answer in the column. Its brief form stands first, and the rest opens on request.

use orrery_measure::answer::Answer;
use orrery_session::{Brief, MainCost};
use yew::prelude::*;

use crate::app::messages::{keys, t, tell};
use crate::widgets::steps::steps_under_headings;
use crate::widgets::{answer, ui};

/// The conclusion with its reason and main costs, and the details. A phone has the figure between the two.
/// `risk_link` belongs to the risk to offsets.
pub fn laid_out(
    told: &Answer,
    brief: Option<&Brief>,
    (links, risk_link): (Html, Html),
    is_open: &UseStateHandle<bool>,
) -> (Html, Html) {
    let split = brief.and_then(|brief| brief.reason.as_ref());
    let top = html! {
        <>
            { brief.map_or_else(|| answer::conclusion(told, "h1"), |brief| conclusion(told, brief)) }
            if let Some(reason) = split.map(|(why_moved, _)| why_moved).or(told.reason.as_ref()) { <p class="answer-reason">{ answer::text(told, reason) }</p> }
            if let Some(brief) = brief {
                // They change with the followed group, which must not repeat the whole headline.
                <div class="story-costs" aria-live="off">{ for brief.costs.iter().map(main_cost) }</div>
                if let Some((risk, condition)) = &brief.offsets_risk {
                    <p class="answer-limits story-risk"><b>{ tell(risk) }</b>{ " " }<span>{ for condition.iter().map(tell) }</span>{ " " }{ risk_link }</p>
                }
            }
        </>
    };
    let (setter, is_open) = (is_open.setter(), **is_open);

    let has_more_costs = brief.is_some() && !told.costs.rows.is_empty();
    let limits = brief.map_or(&told.limits, |brief| &brief.limits);
    let names = brief.and_then(|brief| brief.exposed_names.as_ref());
    let rest = split.map(|(_, rest)| (rest, Some("reason-rest")));
    let others = told.notes.iter().chain(names).map(|note| (note, None));
    let notes = Vec::from_iter(rest.into_iter().chain(others));
    let details = html! {
        <>
            if let Some(brief) = brief {
                if !is_open { { answer::costs(&brief.differences) } }
            } else {
                { answer::costs(&told.costs) }
            }
            { steps_under_headings(&told.steps, &told.target, told.marks_code, &|_| None) }
            for limit in limits { <p class="answer-limits">{ answer::text(told, limit) }</p> }
            <div class="story-links">
                { links }
                if has_more_costs || !notes.is_empty() {
                    <button type="button" class="link" aria-expanded={is_open.to_string()} onclick={move |_| setter.set(!is_open)}>
                        { t(if has_more_costs { keys::STORY_ALL_COSTS } else { keys::STORY_NOTES }) }
                    </button>
                }
            </div>
            if is_open && has_more_costs { { answer::costs(&told.costs) } }
            if is_open && !notes.is_empty() { <ul class="answer-notes">for (note, class) in notes { <li {class}>{ answer::text(told, note) }</li> }</ul> }
        </>
    };
    (top, details)
}

/// A screen reader gets the whole conclusion as one heading, because it does not see the costs beside it.
fn conclusion(told: &Answer, brief: &Brief) -> Html {
    let class = classes!("answer-conclusion", (!brief.starts_with_name).then_some("story-capital"));
    html! {
        <>
            <p class="story-action" aria-hidden="true">{ answer::tone_icon(told.tone) }{ answer::text(told, &brief.action) }</p>
            <h1 {class} aria-label={tell(&told.conclusion)}>{ answer::text(told, &brief.conclusion) }{ answer::exported(told) }</h1>
        </>
    }
}

fn main_cost(cost: &MainCost) -> Html {
    html! {
        <p>
            <b class={answer::look(cost.tone).1}>{ tell(&cost.amount) }</b>{ " " }
            <span>{ ui::flowing(&tell(&cost.text)) }</span>
            if let Some(own) = &cost.own { { " " }<span>{ tell(own) }</span> }
        </p>
    }
}
