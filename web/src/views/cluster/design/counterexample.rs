//! Presents how a design breaks a guarantee. The counterexample has a document of its own, and leaves the user's as it is.

use orrery::protocol::design::Design;
use yew::prelude::*;

use super::review::with_review;
use crate::app::Open;
use crate::app::document::Document;
use crate::app::messages::{keys, t, tell};
use crate::app::route::{Navigation, Route};
use crate::views::background::use_background;
use crate::views::present::Presenter;
use crate::views::verify::counterexample;

#[derive(PartialEq, Properties)]
pub struct CounterexampleProps {
    pub document: Document,
    pub route: Route,
    pub on_navigate: Callback<Navigation>,
    pub on_open: Callback<Open>,
}

#[component]
pub fn PresentCounterexample(props: &CounterexampleProps) -> Html {
    let (id, is_of_kaas) = props.route.counterexample().unwrap_or_default();
    let design = if is_of_kaas {
        Design::default()
    } else {
        props.document.design()
    };
    let session = props.document.session().clone();
    let (document, _) = use_background((id.to_owned(), design), async move |(id, design), task| {
        let verdict = loop {
            match with_review(&session, |review| {
                let found = review.counterexample(id, design.is_kaas());
                review.advance().map(|_| found.map(|own| own.verdict))
            }) {
                Ok(Some(verdict)) => break verdict,
                Ok(None) => task.pause().await?,
                Err(error) => return Err(tell(&error.0).into()),
            }
        };
        counterexample::document(&verdict, task).await
    });
    let title = html! { <h1>{ t(keys::VERIFY_COUNTEREXAMPLE) }</h1> };
    let leave = props.on_navigate.reform(|_| Navigation::Leave);
    match document {
        Some(Ok(document)) => html! {
            <Presenter document={Document::clone(&document)} route={props.route.clone()} on_navigate={&props.on_navigate} on_open={&props.on_open} />
        },
        Some(Err(error)) => html! {
            <div class="page">
                { title }<p class="callout err" role="alert">{ error }</p>
                <div><button type="button" class="btn" onclick={leave}>{ t(keys::PRESENT_CLOSE) }</button></div>
            </div>
        },
        None => html! { <div class="page">{ title }</div> },
    }
}
