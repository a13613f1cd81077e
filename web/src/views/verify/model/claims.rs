//! View state of the claim cards.

use std::cell::Cell;
use std::rc::Rc;

use orrery::content::{self, Claim, Document, Evidence};

/// A claim with the state of its card.
pub struct ClaimCard {
    /// The claim.
    pub claim: &'static Claim,
    /// Its evidence, with the titles of the scenarios so that rendering need not parse them.
    pub evidence: Vec<(&'static Evidence, String)>,
    /// The state of the "Check again" button.
    pub recheck: Cell<Recheck>,
}

/// The progress of rerunning a claim's evidence.
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Recheck {
    /// Not requested.
    Idle,
    /// In progress.
    Running,
    /// Finished, with the number of items reproduced.
    Done(usize),
}

/// A document with the cards of its claims.
pub type Section = (&'static Document, Vec<Rc<ClaimCard>>);

/// Creates the cards of all documents.
pub fn sections() -> Vec<Section> {
    content::documents()
        .iter()
        .map(|document| (document, document.claims.iter().map(card).collect()))
        .collect()
}

fn card(claim: &'static Claim) -> Rc<ClaimCard> {
    let evidence = claim
        .evidence
        .iter()
        .map(|evidence| (evidence, evidence.scenario_title().unwrap_or_default()));
    Rc::new(ClaimCard {
        claim,
        evidence: evidence.collect(),
        recheck: Cell::new(Recheck::Idle),
    })
}

#[cfg(test)]
mod tests {
    use orrery::content::Check;
    use orrery::scenario::{self, Playback};

    use super::*;
    use crate::app::model::Model;

    #[test]
    fn every_cited_scenario_has_a_title_and_opens_completely() {
        for card in sections().iter().flat_map(|(_, cards)| cards) {
            for (evidence, title) in &card.evidence {
                let Check::Scenario { scenario } = &evidence.check else {
                    continue;
                };
                assert!(!title.is_empty(), "{}", card.claim.id);
                let scenario = scenario::parse(scenario).unwrap();
                if Model::is_story(&scenario) {
                    let end = scenario.steps.last().unwrap().at;
                    Playback::new(scenario, end).unwrap();
                } else {
                    assert_eq!(Model::of_story(&scenario).unwrap().left_out, 0, "{title}");
                }
            }
        }
    }
}
