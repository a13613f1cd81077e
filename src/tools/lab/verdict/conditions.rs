//! Which problems make a report fail.

use orrery_model::base::json::quoted;
use orrery_model::base::messages::Message;
use serde::Serialize;
use strum::{EnumIter, EnumString, IntoEnumIterator as _, IntoStaticStr};

use crate::keys;

/// A kind of problem.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, EnumIter, EnumString, IntoStaticStr)]
#[serde(rename_all = "kebab-case")]
#[strum(serialize_all = "kebab-case")]
pub enum ProblemCode {
    /// A partition made no progress although its owner kept heartbeating.
    Stalled,
    /// The group did not recover from a fault in time.
    Unrecovered,
    /// Records waited for longer than a recovery may take.
    Unconsumed,
    /// The group passed records that it never fetched.
    Skipped,
    /// The group committed records that it did not report as processed.
    Lost,
    /// An instance ended by itself.
    Exited,
    /// Records were processed again or, if that is unknown, fetched again.
    Repeated,
    /// Two consumers fetched a partition in turns.
    TwoOwners,
    /// The lag is above the given limit.
    Lag,
    /// An instance that was told to stop had to be killed, or ended with an error.
    UncleanStop,
}

/// The problems that fail. By default, all but those that do not break at-least-once delivery.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Conditions {
    /// `None` if no condition was given.
    named: Option<Vec<ProblemCode>>,
    has_defaults: bool,
    pub(super) lag: Option<u64>,
    /// The only group to judge.
    pub group: Option<String>,
}

impl Conditions {
    /// Parses problem codes, `lag>N`, `default` and `none`.
    ///
    /// # Errors
    /// A condition is none of these.
    pub fn parse(texts: &[String]) -> Result<Self, Message> {
        let mut conditions = Self::default();
        for text in texts {
            let named = conditions.named.get_or_insert_default();
            let name = text.to_lowercase().replace(' ', "");
            match (name.parse(), name.strip_prefix("lag>").map(str::parse)) {
                (Ok(code), _) if code != ProblemCode::Lag => named.push(code),
                (_, Some(Ok(limit))) => conditions.lag = Some(limit),
                _ if name == "default" => conditions.has_defaults = true,
                _ if name == "none" => {}
                _ => return Err(Message::new(keys::LAB_CONDITION).with("value", quoted(text))),
            }
        }
        Ok(conditions)
    }

    pub(super) fn names(&self, code: ProblemCode) -> bool {
        self.named.iter().flatten().any(|named| *named == code)
    }

    pub(super) fn fails_on(&self, code: ProblemCode) -> bool {
        match code {
            ProblemCode::Lag => self.lag.is_some(),
            ProblemCode::Repeated | ProblemCode::TwoOwners | ProblemCode::UncleanStop => {
                self.names(code)
            }
            _ => self.names(code) || self.has_defaults || self.named.is_none(),
        }
    }

    pub(super) fn is_empty(&self) -> bool {
        !ProblemCode::iter().any(|code| self.fails_on(code))
    }
}
