//! The headline while protocols or memberships are compared: which one is best, and where that turns.

use std::sync::Arc;

use orrery::analysis::answer::Answer;
use orrery::session::Variation;
use yew::prelude::*;

use super::headline::{Headline, HeadlineProps};
use crate::app::document::Document;
use crate::app::progress::{Task, TaskResult};
use crate::views::background::use_background;
use crate::views::cluster::complete;
use crate::views::cluster::state::Comparison;

#[derive(PartialEq, Properties)]
pub struct RankedProps {
    pub headline: HeadlineProps,
    pub comparison: Comparison,
    pub group: Arc<str>,
}

/// It stays equal while only the position moves.
#[derive(Clone)]
struct Inputs(Document, Arc<str>, Vec<Variation>);

impl PartialEq for Inputs {
    fn eq(&self, other: &Self) -> bool {
        self.0.has_same_script(&other.0) && (&self.1, &self.2) == (&other.1, &other.2)
    }
}

#[component]
pub fn Ranked(
    RankedProps {
        headline,
        comparison,
        group,
    }: &RankedProps,
) -> Html {
    let document = &headline.document;
    let inputs = Inputs(
        document.clone(),
        group.clone(),
        comparison.variations(document, Some(group)),
    );
    let (ranking, is_pending) = use_background(inputs, rank);
    let error = ranking.clone().and_then(Result::err);
    let ranking = ranking
        .and_then(Result::ok)
        .filter(|ranking| !is_pending && !ranking.costs.columns.is_empty());
    html! {
        <>
            <Headline {ranking} ..headline.clone() />
            if let Some(error) = error { <p class="callout err" role="alert">{ error }</p> }
        </>
    }
}

async fn rank(Inputs(document, group, variations): &Inputs, task: &Task) -> TaskResult<Answer> {
    document
        .ranking_answer(group, variations, async |job| complete(job, task).await)
        .await
}
