//! Presents the tables of guarantees. The slides leave the document's own as they are.

use orrery_pictures::walkthrough::guarantee_slides;
use orrery_verify::offsets::situation::Table;
use yew::prelude::*;

use super::chosen_design;
use super::invariants::bounds;
use super::search::use_search;
use crate::app::Open;
use crate::app::document::{Document, DocumentAction};
use crate::app::messages::{keys, say, t};
use crate::app::route::{Navigation, Route, View};
use crate::tools::present::Presenter;
use crate::widgets::same::Same;

#[derive(PartialEq, Properties)]
pub struct GuaranteesProps {
    pub document: Document,
    pub route: Route,
    pub on_navigate: Callback<Navigation>,
    pub on_open: Callback<Open>,
}

#[component]
pub fn PresentGuarantees(props: &GuaranteesProps) -> Html {
    let options = props.route.options(View::Verify);
    let design = chosen_design(props.document.design(), &options);
    let (search, _) = use_search(bounds(&options), design, true);
    let is_running = search.borrow().is_running();
    let slides = use_memo((props.document.clone(), is_running), |(document, is_running)| {
        let known = (!is_running).then(|| Table::of(design).unwrap_or_default())?;
        let slides = guarantee_slides(&search.borrow().matrices(&known))?;
        let (steps, pictures): (_, Vec<_>) = slides.into_iter().unzip();
        let titled = document.with_title(|locale| say(keys::VERIFY_INVARIANTS).text_in(locale));
        let document = titled.apply(DocumentAction::SetWalkthrough(steps)).ok()?;
        Some((document, Same::new(pictures)))
    });
    if let Some((document, pictures)) = Option::clone(&slides) {
        return html! { <Presenter {document} own={props.document.clone()} pictures={Some(pictures)} route={props.route.clone()} on_navigate={&props.on_navigate} on_open={&props.on_open} /> };
    }
    html! {
        <div class="page">
            <h1>{ t(keys::VERIFY_TITLE) }</h1>
            if is_running { <progress aria-label={t(keys::VERIFY_RUNNING)} /> } else { <p role="alert">{ t(keys::VERIFY_STOPPED_EARLY) }</p> }
            <div><button type="button" class="btn" onclick={props.on_navigate.reform(|_| Navigation::Leave)}>{ t(keys::PRESENT_CLOSE) }</button></div>
        </div>
    }
}
