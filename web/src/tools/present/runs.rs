//! The runs that a walkthrough's steps compare. They are simulated once, when it opens.

use std::cell::RefCell;
use std::collections::BTreeMap;
use std::sync::Arc;

use orrery_model::base::messages::Message;
use orrery_pictures::walkthrough::{Ranked, ShownStep, compared_runs};
use orrery_review::Picture;
use orrery_scenario::walkthrough::Comparison;
use orrery_session::{Account, Session};
use yew::prelude::*;

use crate::app::document::Document;
use crate::app::messages::tell;
use crate::views::background::use_background;
use crate::views::cluster::complete;
use crate::widgets::same::Same;

struct Runs {
    all: Vec<(Comparison, Result<Session, Message>)>,
    rankings: Vec<(Ranked, Arc<Account>)>,
    /// Each step as it was last shown, because its words can take long to make.
    shown: RefCell<BTreeMap<usize, ShownStep>>,
}

/// The finished runs or why there are none, and the picture of each step if a view has computed those.
#[derive(Clone, PartialEq)]
pub struct Compared(Result<Same<Runs>, String>, Option<Same<Vec<Picture>>>);

impl Compared {
    pub fn show(&self, document: &Document, index: usize) -> Result<ShownStep, String> {
        let runs = self.0.clone()?;
        let (step, known) =
            (&document.walkthrough()[index], runs.shown.borrow().get(&index).cloned());
        let mut find = |other: &Comparison| {
            let known = runs.all.iter().find(|(own, _)| own == other);
            known.expect("each comparison is an input of the runs").1.clone()
        };
        let shown = match known {
            Some(known) if known.step == *step => known,
            _ => ShownStep::new(document, index, step, &mut find)
                .map_err(|problem| tell(&problem))?
                .sharing(known.as_slice()),
        };
        runs.shown.borrow_mut().insert(index, shown.clone());
        let ranked = Ranked::of(document, step);
        let rankings = runs.rankings.iter().filter(|(own, _)| Some(own) == ranked.as_ref());
        let shown = rankings.fold(shown, |shown, (_, own)| shown.with_ranking(own.clone()));
        let picture = self.1.as_ref().and_then(|all| all.get(index)).cloned();
        Ok(picture.into_iter().fold(shown, ShownStep::with_picture))
    }

    pub fn show_all(&self, document: &Document) -> Result<Vec<ShownStep>, String> {
        let mut all = Vec::new();
        for index in 0..document.walkthrough().len() {
            all.push(self.show(document, index)?.sharing(&all));
        }
        Ok(all)
    }
}

/// It stays equal while only captions and positions change.
#[derive(Clone)]
struct Inputs(Document, Vec<Comparison>, Vec<Ranked>);

impl PartialEq for Inputs {
    fn eq(&self, other: &Self) -> bool {
        self.0.has_same_script(&other.0)
            && self.0.is_opening() == other.0.is_opening()
            && (&self.1, &self.2) == (&other.1, &other.2)
    }
}

/// `None` while the document or the runs are being simulated.
#[hook]
pub fn use_compared(document: &Document, pictures: Option<Same<Vec<Picture>>>) -> Option<Compared> {
    let wanted = if document.is_opening() { Vec::new() } else { compared_runs(document) };
    let steps = document.walkthrough().iter().filter(|_| !document.is_opening());
    let ranked = steps.filter_map(|step| Ranked::of(document, step)).collect();
    let (runs, is_pending) = use_background(
        Inputs(document.clone(), wanted, ranked),
        async |Inputs(document, wanted, ranked): &Inputs, task| {
            let mut runs = Vec::new();
            for other in wanted {
                runs.push((
                    other.clone(),
                    match document.compared(other) {
                        Ok(job) => Ok(complete(Ok(job), task).await?),
                        Err(error) => Err(error.0),
                    },
                ));
            }
            let mut rankings = Vec::new();
            for own in ranked {
                let account = own.account(document, async |job| complete(job, task).await).await?;
                rankings.push((own.clone(), account));
            }
            Ok(Runs { all: runs, rankings, shown: RefCell::default() })
        },
    );
    runs.filter(|_| !is_pending && !document.is_opening()).map(|runs| Compared(runs, pictures))
}
