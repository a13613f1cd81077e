//! The languages and the namespaces of messages.

use borsh::{BorshDeserialize, BorshSerialize};

/// A supported language.
#[derive(
    Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, BorshSerialize, BorshDeserialize,
)]
pub enum Locale {
    /// English, also the fallback for messages without a translation.
    #[default]
    English,
    /// Simplified Chinese.
    Chinese,
}

impl Locale {
    /// Selects the locale for a language tag such as `zh-CN`. Unsupported languages get English.
    #[must_use]
    pub fn from_tag(tag: &str) -> Self {
        if tag.starts_with("zh") { Self::Chinese } else { Self::English }
    }

    /// The language tag: `en` or `zh`.
    #[must_use]
    pub const fn tag(self) -> &'static str {
        match self {
            Self::English => "en",
            Self::Chinese => "zh",
        }
    }
}

/// A namespace of messages. Each crate has its part of one in `messages/LOCALE/NAME.ftl`.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, BorshSerialize, BorshDeserialize)]
pub enum Catalogue {
    /// Errors, findings and explanations that the core returns.
    Core,
    /// Reading and analysis of Apache Kafka's admin tables.
    Tables,
    /// The comparison of a rolling deployment under three protocols.
    Deployment,
    /// Descriptions of the kaas coordinator rules, as `rule-ID`.
    Rules,
    /// Causes of incidents, their remedies, and drills.
    Causes,
    /// Why each finding matters, by finding code.
    Findings,
    /// Diagnosis of logs and settings.
    Diagnose,
    /// The labels of figures.
    Figure,
    /// Replays of incidents.
    Replay,
    /// What each of Kafka's errors means, as `error-NAME`.
    Errors,
    /// kaas' Prometheus alerts, as `alert-NAME-PART`.
    Alerts,
    /// The runbook's steps that no answer has.
    Remedies,
}
