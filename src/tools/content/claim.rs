//! Claims: statements from two documents about coordination, checked against the model.
//!
//! Each file in `claims/` paraphrases one document and lists the evidence for and against each
//! claim. The verdict follows from the evidence.

use std::fmt;
use std::sync::LazyLock;

use serde::de::{self, MapAccess, Visitor, value::MapAccessDeserializer};
use serde::{Deserialize, Deserializer, Serialize};

use super::{Check, Evidence, Translated, bundled_scenario, embed, load};

/// Returns the documents with their claims.
#[must_use]
pub fn documents() -> &'static [Document] {
    static DOCUMENTS: LazyLock<Vec<Document>> =
        LazyLock::new(|| load(embed!("claims", ["kaas", "kafka"]), Document::parse));
    &DOCUMENTS
}

/// Returns the claims of all documents.
pub fn claims() -> impl Iterator<Item = &'static Claim> {
    documents().iter().flat_map(|document| &document.claims)
}

/// A document and the claims that it makes.
#[derive(Clone, Debug, PartialEq)]
pub struct Document {
    /// A short unique id.
    pub id: String,
    /// The title and source.
    pub title: Translated,
    /// The claims, in paragraph order.
    pub claims: Vec<Claim>,
}

/// A checkable statement. Serializes as `Claim` of the npm package.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct Claim {
    /// A kebab-case id, unique across documents.
    pub id: String,
    /// The id of the document.
    pub document: String,
    /// Where the document makes the claim.
    pub sentences: Vec<SentenceRef>,
    /// A paraphrase of those sentences.
    pub says: Translated,
    /// The verdict that follows from the evidence.
    pub verdict: Verdict,
    /// The reason for the verdict.
    pub why: Translated,
    /// The supporting evidence, then the opposing evidence.
    pub evidence: Vec<Evidence>,
}

/// Identifies a sentence of a document without quoting it.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
#[serde(deny_unknown_fields)]
pub struct SentenceRef {
    /// The paragraph number, counting non-empty lines from 1.
    pub paragraph: u32,
    /// The first 12 hexadecimal digits of the SHA-256 of the sentence in UTF-8, starting at its
    /// first letter, digit or underscore.
    pub hash: String,
}

/// Whether a claim is true.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS), ts(rename = "ClaimVerdict"))]
#[serde(rename_all = "kebab-case")]
pub enum Verdict {
    /// All evidence supports the claim.
    Holds,
    /// There is evidence on both sides.
    Conditional,
    /// All evidence opposes the claim.
    False,
    /// There is no evidence, because the model does not cover the subject.
    NotModelled,
}

impl Verdict {
    /// All verdicts, in display order.
    pub const ALL: [Self; 4] = [Self::Holds, Self::Conditional, Self::False, Self::NotModelled];
}

impl Claim {
    /// Returns the distinct paragraph numbers as a list such as `2, 5, 31`.
    #[must_use]
    pub fn paragraphs(&self) -> String {
        let mut numbers: Vec<String> =
            self.sentences.iter().map(|sentence| sentence.paragraph.to_string()).collect();
        numbers.dedup();
        numbers.join(", ")
    }

    /// Reruns all evidence and returns how many items the model reproduces.
    #[must_use]
    pub fn count_reproduced(&self) -> usize {
        let results = self.evidence.iter().map(Evidence::recheck);
        results.filter(|result| matches!(result, Ok(true))).count()
    }
}

impl Document {
    /// Parses a file of `claims/`.
    ///
    /// # Errors
    /// The text does not match the format, or names a scenario that is not bundled. The error has
    /// the JSON path, line and column.
    pub fn parse(text: &str) -> Result<Self, serde_path_to_error::Error<serde_json::Error>> {
        let file: DocumentFile =
            serde_path_to_error::deserialize(&mut serde_json::Deserializer::from_str(text))?;
        let claims = file.claims.into_iter();
        Ok(Self {
            claims: claims.map(|claim| claim.resolve(&file.document)).collect(),
            id: file.document,
            title: file.title,
        })
    }
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct DocumentFile {
    document: String,
    title: Translated,
    claims: Vec<StoredClaim>,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct StoredClaim {
    id: String,
    sentences: Vec<SentenceRef>,
    says: Translated,
    why: Translated,
    #[serde(default, rename = "for")]
    supporting: Vec<StoredCheck>,
    #[serde(default, rename = "against")]
    opposing: Vec<StoredCheck>,
}

impl StoredClaim {
    fn resolve(self, document: &str) -> Claim {
        let verdict = match (self.supporting.as_slice(), self.opposing.as_slice()) {
            ([], []) => Verdict::NotModelled,
            (_, []) => Verdict::Holds,
            ([], _) => Verdict::False,
            _ => Verdict::Conditional,
        };
        let side = |checks: Vec<StoredCheck>, supports| {
            let checks = checks.into_iter();
            checks.map(move |StoredCheck(check)| Evidence { supports, check })
        };
        Claim {
            id: self.id,
            document: document.to_owned(),
            sentences: self.sentences,
            says: self.says,
            verdict,
            why: self.why,
            evidence: side(self.supporting, true).chain(side(self.opposing, false)).collect(),
        }
    }
}

/// A [`Check`], or the path of a bundled scenario. An untagged enum would hide the cause of errors.
struct StoredCheck(Check);

impl<'de> Deserialize<'de> for StoredCheck {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        deserializer.deserialize_any(CheckVisitor).map(Self)
    }
}

struct CheckVisitor;

impl<'de> Visitor<'de> for CheckVisitor {
    type Value = Check;

    fn expecting(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        out.write_str(
            "an object or the path of a scenario listed in src/tools/content/examples.txt",
        )
    }

    fn visit_str<E: de::Error>(self, path: &str) -> Result<Check, E> {
        let unknown = || E::invalid_value(de::Unexpected::Str(path), &self);
        let scenario = bundled_scenario(path).ok_or_else(unknown)?.to_owned();
        Ok(Check::Scenario { scenario })
    }

    fn visit_map<A: MapAccess<'de>>(self, map: A) -> Result<Check, A::Error> {
        Check::deserialize(MapAccessDeserializer::new(map))
    }
}
