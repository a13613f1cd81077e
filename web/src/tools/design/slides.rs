//! Presents the review. Its slides are made from the present design, and leave the document's own as they are.

use orrery_pictures::walkthrough::review_slides;
use yew::prelude::*;

use super::review::use_review;
use super::selection::Selection;
use crate::app::Open;
use crate::app::document::{Document, DocumentAction};
use crate::app::messages::{keys, say, t};
use crate::app::route::{Navigation, Route, View};
use crate::tools::present::Presenter;

#[derive(PartialEq, Properties)]
pub struct ReviewProps {
    pub document: Document,
    pub route: Route,
    pub on_navigate: Callback<Navigation>,
    pub on_open: Callback<Open>,
}

#[component]
pub fn PresentReview(props: &ReviewProps) -> Html {
    let selection = Selection::of(&props.route.options(View::Cluster), &props.document);
    let review = use_review(&props.document, selection.population);
    let slides = use_memo((review.clone(), selection), |(review, selection)| {
        let comparison = review.is_complete().then_some(&review.comparison)?;
        let slides = review_slides(
            comparison,
            selection.outcome(&comparison.table)?,
            selection.shares(),
            selection.has_all_repairs,
        );
        let titled = props.document.with_title(|locale| say(keys::DESIGN_RESULTS).text_in(locale));
        Some(titled.apply(DocumentAction::SetWalkthrough(slides)))
    });
    let error = match &*slides {
        Some(Ok(document)) => {
            return html! { <Presenter document={document.clone()} own={props.document.clone()} route={props.route.clone()} on_navigate={&props.on_navigate} on_open={&props.on_open} /> };
        }
        Some(Err(error)) => Some(error),
        None => review.error.as_ref(),
    };
    html! {
        <div class="page">
            <h1>{ t(keys::DESIGN_COMPARING) }</h1>
            if let Some(error) = error { <p class="callout err" role="alert">{ error }</p> } else { { review.progress() } }
            <div><button type="button" class="btn" onclick={props.on_navigate.reform(|_| Navigation::Leave)}>{ t(keys::PRESENT_CLOSE) }</button></div>
        </div>
    }
}
