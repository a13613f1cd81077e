//! The comparison of a design with kaas: its conclusion, one figure, and a few lines that lead to the details.

use std::rc::Rc;

use orrery_measure::answer::Tone;
use orrery_review::{Details, Line, Picture, Review, Script, Shares, keys as core};
use yew::prelude::*;

use super::details::{Opened, counterexample, dialog};
use super::offsets;
use super::report::Shown;
use super::review::{Known, with_review};
use super::section::Section;
use super::selection::{Selection, select_population};
use crate::app::document::DocumentAction;
use crate::app::messages::{keys, t, tell};
use crate::app::route::Navigation;
use crate::app::share::screen::{Screen, use_screen};
use crate::platform::dom;
use crate::tools::picture::{DrawnPicture, use_earlier_steps};
use crate::views::background::use_background;
use crate::views::cluster::ClusterViewProps;
use crate::views::cluster::state::{self, Setting};
use crate::widgets::same::Same;
use crate::widgets::tabs::Segmented;

/// A conclusion with more bytes is set smaller, so that two lines take the room of one.
const LARGE_TITLE_MAX: usize = 84;

#[derive(Clone, PartialEq, Properties)]
pub struct ResultsProps {
    pub view: ClusterViewProps,
    pub review: Same<Known>,
    pub on_close: Callback<()>,
}

impl ResultsProps {
    /// Leaves the review, and plays a script in the cluster.
    pub fn play(
        &self,
        script: impl Fn(&Review) -> Option<Script> + 'static,
    ) -> Callback<MouseEvent> {
        let Self { view, on_close, .. } = self.clone();
        Callback::from(move |_| {
            let Some(script) = with_review(&view.document, |review| script(review)) else {
                return;
            };
            let is_changed = !view.document.timed_design().is_kaas();
            view.on_action.emit(DocumentAction::Watch(script.into()));
            view.on_navigate.emit(Navigation::Select(None));
            view.on_navigate
                .emit(Setting::Comparison(is_changed.then_some(state::Comparison::Rules)).into());
            on_close.emit(());
        })
    }
}

/// A link that leads on.
pub fn link(text: String, label: Option<String>, onclick: Callback<MouseEvent>) -> Html {
    html! { <button type="button" class="link" aria-label={label} {onclick}>{ text }<span aria-hidden="true">{ " ›" }</span></button> }
}

#[component]
pub fn Results(props: &ResultsProps) -> Html {
    let (view, review) = (&props.view, &props.review);
    let (comparison, selection) =
        (&review.comparison, Selection::of(&view.options, &view.document));
    let opened = use_state_eq(|| None);
    let on_open = use_callback(opened.setter(), |details, opened| opened.set(details));
    let outcome = selection.outcome(&comparison.table).cloned();
    let events =
        use_memo(outcome.clone(), |outcome| Picture::of_outcome(outcome.as_ref()?).map(Same::new));
    let (events, earlier) = use_earlier_steps((*events).clone());
    let population = selection.shares().filter(|_| review.has_clusters);
    let (shares, is_pending) =
        use_background((view.document.clone(), population), async |(document, population), _| {
            let shares =
                population.and_then(|wanted| with_review(document, |review| review.shares(wanted)));
            Ok(shares.map(|shares| Same::new(Picture::Shares(shares))))
        });
    let shares = shares.and_then(|shares| Option::clone(&*shares.ok()?));
    let is_of_offsets = selection.section == Section::Offsets;
    let title = (comparison.conclusion.as_ref()).map_or_else(|| t(keys::DESIGN_COMPARING), tell);
    let is_busy = !review.is_complete() && review.error.is_none();
    let shown = Rc::new(Shown {
        review: review.clone(),
        picture: if is_of_offsets { events.clone() } else { shares.clone() },
        table: is_of_offsets.then(|| comparison.repairs(selection.has_all_repairs)),
    });
    let lines = shown.lines();
    use_screen(match is_busy || is_pending {
        true => Screen::Pending,
        false => Screen::Report(shown.clone()),
    });
    html! {
        <>
            <header class="design-headline" aria-busy={is_busy.to_string()}>
                <h1 class={classes!((title.len() > LARGE_TITLE_MAX).then_some("long"))} aria-live="polite">{ title }</h1>
                <p class="lead">{ Vec::from_iter(comparison.lead().iter().map(tell)).join(" ") }</p>
                if let Some(error) = &review.error { <p class="callout err" role="alert">{ error }</p> }
                if is_busy { { review.progress() } }
            </header>
            <div class="design-results" tabindex="0" role="region" aria-label={t(keys::DESIGN_RESULTS)}>
                if let (Some(outcome), Some(Picture::Repairs(table))) = (outcome, &shown.table) {
                    { offsets::table(props, table, &outcome, &on_open) }
                    if let Some(events) = &events { { offsets::events(props, &outcome, events, earlier) } }
                } else if let Some(picture) = shares {
                    { placement(props, &picture, is_pending || !review.has_clusters) }
                } else if population.is_some() && !is_pending {
                    <p class="card">{ tell(&core::REVIEW_NO_GROUPS.into()) }</p>
                }
                if is_of_offsets {
                    <div class="row design-links">for own in lines { { links(props, own, own.summary.as_ref().map(tell), &on_open) } }</div>
                } else if !lines.is_empty() {
                    <ul class="card design-lines">for own in lines { { line(props, own, &on_open) } }</ul>
                }
            </div>
            if let Some(opened) = *opened { { dialog(props, opened, on_open.reform(|()| None)) } }
            if let Some(dialog) = counterexample(props) { { dialog } }
        </>
    }
}

fn placement(props: &ResultsProps, picture: &Same<Picture>, is_outdated: bool) -> Option<Html> {
    let Picture::Shares(Shares { title, population, populations, event, .. }) = &**picture else {
        return None;
    };
    let (all, names): (Vec<_>, Vec<_>) =
        populations.iter().map(|(own, name)| (*own, tell(name))).unzip();
    let (selected, event) = (all.iter().position(|own| own == population)?, *event);
    let on_select =
        props.view.on_navigate.reform(move |index: usize| select_population(all[index]));
    Some(html! {
        <section class="card design-figure" aria-busy={is_outdated.to_string()}>
            <div class="row">
                <h2 class="grow">{ tell(title) }</h2>
                if names.len() > 1 { <Segmented label={t(keys::DESIGN_POPULATION)} options={names} {selected} {on_select} /> }
                { link(t(keys::DESIGN_PLAY), None, props.play(move |review| review.script(event).cloned())) }
            </div>
            <DrawnPicture picture={picture.clone()} />
        </section>
    })
}

fn line(props: &ResultsProps, line: &Line, on_open: &Callback<Option<Opened>>) -> Html {
    let class = match line.tone {
        Tone::Ok => "better",
        Tone::Error | Tone::Warning => "worse",
        Tone::Neutral => "same",
    };
    html! {
        <li>
            <p class="grow">
                if let Some(lead) = &line.lead { <b class={classes!("design-trend", class)}>{ tell(lead) }</b>{ " " } }
                { for line.text.iter().map(tell) }
            </p>
            { links(props, line, None, on_open) }
        </li>
    }
}

/// The links to a line's details. `text` takes the place of their usual name.
fn links(
    props: &ResultsProps,
    line: &Line,
    text: Option<String>,
    on_open: &Callback<Option<Opened>>,
) -> Html {
    let opener = |usual, opened| {
        link(text.clone().unwrap_or_else(|| t(usual)), None, on_open.reform(move |_| Some(opened)))
    };
    match line.details {
        Details::Guarantees => opener(keys::DESIGN_ALL_GUARANTEES, Opened::Guarantees),
        Details::Upgrade => opener(keys::DESIGN_DETAILS, Opened::Upgrade),
        Details::Offsets => {
            let onclick = props.view.on_navigate.reform(|_| {
                dom::focus(".design-results");
                Section::Offsets.opening()
            });
            link(t(keys::VERIFY_SHOW), None, onclick)
        }
        Details::Costs => {
            html! { <>{ opener(keys::DESIGN_ALL_COSTS, Opened::Costs) }{ opener(keys::DESIGN_LIMITS, Opened::Limits) }</> }
        }
    }
}
