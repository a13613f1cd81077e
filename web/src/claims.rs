//! What two documents claim, without their words: those are in [`crate::messages::claims`]. No DOM.

use std::cell::Cell;
use std::rc::Rc;

use orrery::base::json::{self, Json, Path};
use orrery::content::claim::{Evidence, Verdict};

use crate::examples;

/// A claim.
pub struct Claim {
    /// Where its document says it.
    pub paragraphs: String,
    /// Whether it is true.
    pub verdict: Verdict,
    /// What the page has of the evidence for it and against it, each with the title of its scenario.
    pub sides: [Vec<(Evidence, String)>; 2],
    /// What came of asking the model again.
    pub checked: Cell<Checked>,
}

/// How far a claim is checked.
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Checked {
    /// Nobody has asked.
    Not,
    /// The model is at it.
    Running,
    /// So much of the evidence is true.
    True(usize),
}

/// The claims of each document, in the order of its paragraphs.
pub fn all() -> Vec<Vec<Rc<Claim>>> {
    let documents = json::parse(include_str!(concat!(env!("OUT_DIR"), "/claims"))).ok();
    let documents = documents.as_ref().and_then(Json::as_array);
    let claims = |document: &Json| {
        let claims = document.as_array().unwrap_or_default().iter();
        claims.filter_map(Claim::of).map(Rc::new).collect()
    };
    documents.unwrap_or_default().iter().map(claims).collect()
}

impl Claim {
    /// As `build.rs` writes it: what a test reads cannot be broken here.
    fn of(json: &Json) -> Option<Self> {
        let [paragraphs, supporting, opposing] = json.as_array()? else {
            return None;
        };
        let evidence = |json: &Json| {
            let title = match json.as_str() {
                Some(number) => {
                    let scenario = json::parse(scenario(number)).ok()?;
                    scenario.get("title")?.as_str()?.to_owned()
                }
                None => String::new(),
            };
            Some((Evidence::of(json, Path::root()).ok()?, title))
        };
        let sides = [supporting.as_array()?, opposing.as_array()?];
        Some(Self {
            paragraphs: paragraphs.as_str()?.to_owned(),
            verdict: Verdict::of(sides.map(|side| !side.is_empty())),
            sides: sides.map(|side| side.iter().filter_map(evidence).collect()),
            checked: Cell::new(Checked::Not),
        })
    }

    /// Asks the model anew for all of its evidence.
    pub fn check(&self) {
        let evidence = self.sides.iter().flatten();
        let read = |number: &str| scenario(number).to_owned();
        let is_true = |(evidence, _): &&(Evidence, String)| evidence.is_true(read) == Ok(true);
        self.checked
            .set(Checked::True(evidence.filter(is_true).count()));
    }
}

/// A scenario by the number that stands for its path.
pub fn scenario(number: &str) -> &'static str {
    let number = number.parse().ok();
    number.and_then(examples::file).unwrap_or_default()
}

#[cfg(test)]
mod tests {
    use orrery::base::json::Kind;
    use orrery::content::claim::Document;
    use orrery::scenario::{self as format, Film};

    use super::*;
    use crate::messages::{self, Language, speak};
    use crate::model::Model;

    fn documents() -> Vec<Document> {
        let folder = concat!(env!("CARGO_MANIFEST_DIR"), "/../src/content/claims");
        let files = std::fs::read_dir(folder).unwrap();
        let mut files: Vec<_> = files.map(|file| file.unwrap().path()).collect();
        files.sort();
        let read = |file| Document::parse(&std::fs::read_to_string(file).unwrap()).unwrap();
        files.into_iter().map(read).collect()
    }

    /// A scenario without what only its readers need.
    fn played(path: &str) -> String {
        let root = concat!(env!("CARGO_MANIFEST_DIR"), "/../tests");
        let file = std::fs::read_to_string(format!("{root}/{path}.json")).unwrap();
        let mut file = json::parse(&file).unwrap();
        if let Kind::Object(fields) = &mut file.kind {
            let told = ["name", "about", "evidence", "verified", "tags", "notes"];
            fields.retain(|field| !told.contains(&field.key.as_str()));
            let name = json::parse(r#"{"name":"scenario"}"#).unwrap();
            fields.insert(0, name.as_object().unwrap()[0].clone());
        }
        file.to_text()
    }

    #[test]
    fn the_page_has_every_claim_with_its_evidence() {
        let (documents, claims) = (documents(), all());
        assert_eq!(claims.len(), documents.len());
        for (document, claims) in documents.iter().zip(claims) {
            assert_eq!(claims.len(), document.claims.len());
            for (claim, packed) in document.claims.iter().zip(claims) {
                assert_eq!(packed.verdict, claim.verdict(), "{}", claim.id);
                let mut paragraphs: Vec<_> = claim
                    .sentences
                    .iter()
                    .map(|one| one.paragraph.to_string())
                    .collect();
                paragraphs.dedup();
                assert_eq!(packed.paragraphs, paragraphs.join(", "), "{}", claim.id);
                let sides = [&claim.supporting, &claim.opposing];
                for (side, packed) in sides.into_iter().zip(&packed.sides) {
                    assert_eq!(side.len(), packed.len(), "{}", claim.id);
                    for (evidence, (packed, title)) in side.iter().zip(packed) {
                        let (Evidence::Scenario(path), Evidence::Scenario(number)) =
                            (evidence, packed)
                        else {
                            assert_eq!(evidence, packed, "{}", claim.id);
                            // A card names one.
                            if let Evidence::Search { head, .. } = evidence {
                                let head = json::parse(head).unwrap();
                                let rules = head.get("rules").and_then(Json::as_object);
                                assert!(rules.is_none_or(|rules| rules.len() == 1));
                            }
                            continue;
                        };
                        assert_eq!(scenario(number), played(path));
                        assert!(!title.is_empty(), "{path}");
                    }
                }
            }
        }
    }

    #[test]
    fn each_claim_has_its_words_in_both_languages() {
        for (language, is_chinese) in [(None, false), (Some(Language::CHINESE), true)] {
            speak(language);
            let expected = documents().into_iter().flat_map(|document| {
                let claims = document.claims.into_iter();
                let texts = claims.flat_map(|claim| [claim.says, claim.why]);
                std::iter::once(document.title)
                    .chain(texts)
                    .collect::<Vec<_>>()
            });
            let expected = expected.map(|text| if is_chinese { text.zh } else { text.en });
            assert_eq!(
                messages::claims().lines().collect::<Vec<_>>(),
                expected.collect::<Vec<_>>()
            );
        }
    }

    #[test]
    fn the_page_shows_all_that_a_claim_rests_on() {
        for claim in all().iter().flatten() {
            claim.check();
            let count = claim.sides.iter().flatten().count();
            assert_eq!(claim.checked.get(), Checked::True(count));
            for (evidence, title) in claim.sides.iter().flatten() {
                if let Evidence::Scenario(number) = evidence {
                    let story = format::parse(scenario(number)).unwrap();
                    if Model::is_story(&story) {
                        let end = story.steps.last().unwrap().at;
                        Film::new(story, end).unwrap();
                    } else {
                        assert_eq!(Model::of_story(&story).unwrap().left_out, 0, "{title}");
                    }
                }
            }
        }
    }
}
