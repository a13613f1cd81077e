//! Serializes results with their sentences in the language of the command line.

use orrery::base::messages::{Locale, Message};
use orrery::kaas::movement::Move;
use orrery::verify::explore;
use orrery::volume::Finding;
use orrery::volume::diff::DiffGaps;
use orrery::volume::report::{Report, Verdict};
use serde::ser::Error as _;
use serde::{Serialize, Serializer};

use crate::messages::locale;

/// A result whose serialized form contains English sentences.
pub trait HasMessages: Serialize {
    /// Each sentence with its JSON pointer.
    fn messages(&self) -> Vec<(String, Message)>;
}

/// Serializes like its content, with the sentences in the selected language.
pub struct Localized<T>(pub T);

impl<T: HasMessages> Serialize for Localized<T> {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        if locale() == Locale::English {
            return self.0.serialize(serializer);
        }
        let mut value = serde_json::to_value(&self.0).map_err(S::Error::custom)?;
        for (pointer, message) in self.0.messages() {
            let field = value.pointer_mut(&pointer);
            *field.ok_or_else(|| S::Error::custom(&pointer))? = message.text_in(locale()).into();
        }
        value.serialize(serializer)
    }
}

impl HasMessages for Finding {
    fn messages(&self) -> Vec<(String, Message)> {
        vec![
            ("/message".to_owned(), self.message.clone()),
            ("/advice".to_owned(), self.advice_message()),
        ]
    }
}

impl HasMessages for orrery::analysis::deployment::DeploymentComparison {
    fn messages(&self) -> Vec<(String, Message)> {
        [
            list("/headline", [&self.headline]),
            list("/warnings/*", &self.warnings),
            list("/assumptions/*", &self.assumptions),
        ]
        .concat()
    }
}

impl HasMessages for Move {
    fn messages(&self) -> Vec<(String, Message)> {
        vec![("/reason".to_owned(), self.reason.clone())]
    }
}

impl HasMessages for DiffGaps {
    fn messages(&self) -> Vec<(String, Message)> {
        [
            list("/before/*", &self.before),
            list("/after/*", &self.after),
        ]
        .concat()
    }
}

/// Covers only the verdict, as the command line reads findings separately.
impl HasMessages for &Report {
    fn messages(&self) -> Vec<(String, Message)> {
        verdict_messages(&self.verdict)
    }
}

/// The sentences of a report's verdict.
pub fn verdict_messages(verdict: &Verdict) -> Vec<(String, Message)> {
    [
        list("/verdict/headline", [&verdict.headline]),
        list("/verdict/summary/*", &verdict.summary),
        list("/verdict/unchecked/*", &verdict.unchecked),
    ]
    .concat()
}

impl HasMessages for orrery::explain::Explanation {
    fn messages(&self) -> Vec<(String, Message)> {
        let steps = self.steps.iter().map(|step| &step.message);
        let changes = self.counterfactual.iter().map(|change| &change.text);
        [
            list("/steps/*/text", steps),
            list("/counterfactual/*/text", changes),
        ]
        .concat()
    }
}

impl HasMessages for explore::Report {
    fn messages(&self) -> Vec<(String, Message)> {
        let mut all = list(
            "/verdicts/*/sentence",
            self.verdicts.iter().map(|verdict| &verdict.sentence),
        );
        for (index, verdict) in self.verdicts.iter().enumerate() {
            all.extend(list(&format!("/verdicts/{index}/steps/*"), &verdict.steps));
        }
        all
    }
}

/// Pairs each message with `pointer`, in which `*` stands for its index.
pub fn list<'a>(
    pointer: &str,
    messages: impl IntoIterator<Item = &'a Message>,
) -> Vec<(String, Message)> {
    let messages = messages.into_iter().cloned().enumerate();
    messages
        .map(|(index, message)| (pointer.replace('*', &index.to_string()), message))
        .collect()
}
