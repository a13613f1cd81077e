//! Fills in commands with the values that a user has entered.
//!
//! These values are no part of an [`Answer`](super::Answer) or its [`Target`], so no link or export can contain them.

use std::collections::BTreeMap;

use orrery_model::base::collect::Collect;
use orrery_model::base::messages::{Locale, Message};

use super::{Command, Shell, Target, Variable, word};
use crate::keys;

/// What the user has typed into each field. An empty value leaves the shell variable in the command.
pub type Entered = BTreeMap<Variable, String>;

/// The values that some commands take, each with the one that the copy has. That is empty if it was withheld.
pub type Fields = BTreeMap<Variable, Option<String>>;

/// A text whose commands have the entered values.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Filled {
    pub text: String,
    pub fields: Fields,
}

impl Variable {
    /// Whether it says how to reach the cluster. Otherwise it is an operand of one step.
    #[must_use]
    pub const fn is_of_cluster(self) -> bool {
        matches!(
            self,
            Self::Release
                | Self::Namespace
                | Self::Context
                | Self::State
                | Self::Bootstrap
                | Self::CommandConfig
                | Self::KafkaExec
        )
    }

    /// Whether most clusters are reached without it.
    #[must_use]
    pub const fn is_rare(self) -> bool {
        matches!(self, Self::Context | Self::CommandConfig)
    }

    pub(super) const fn is_local_path(self) -> bool {
        matches!(
            self,
            Self::OffsetsFile
                | Self::Reassignment
                | Self::DataDir
                | Self::BackupDir
                | Self::Copy
                | Self::Earlier
                | Self::Before
                | Self::After
                | Self::Logs
        )
    }

    /// The name of its field.
    #[must_use]
    pub fn label(self) -> Message {
        Message::new(keys::FIELD_LABEL).with("name", <&str>::from(self))
    }

    /// What to enter, or what an empty field means. A value that a shared snapshot withholds has no default.
    #[must_use]
    pub fn hint(self, is_withheld: bool) -> Message {
        match self {
            Self::Namespace | Self::Context if !is_withheld => keys::FIELD_KUBECTL_DEFAULT.into(),
            Self::Release => keys::FIELD_RELEASE.into(),
            Self::Restart => keys::FIELD_RESTART.into(),
            Self::KafkaExec => keys::FIELD_EXEC.into(),
            Self::CommandConfig if !is_withheld => keys::FIELD_NO_LOGIN.into(),
            _ => Message::new(keys::STEP_VARIABLE).with("name", <&str>::from(self)),
        }
    }
}

impl Command {
    /// Like [`Self::localized`]. Each entered value is one argument, whatever it contains.
    #[must_use]
    pub fn filled(&self, target: &Target, entered: &Entered, locale: Locale) -> Filled {
        let shell = Shell { entered: Some(entered), ..Shell::new(target) };
        shell.filled(self.complete(&shell, locale))
    }
}

impl Target {
    /// Fills in the commands between the backticks of a sentence that went through [`Self::fill`].
    ///
    /// They cannot go through `--exec`, so the values for its other side are not theirs.
    #[must_use]
    pub fn filled_sentence(&self, sentence: &str, entered: &Entered) -> Filled {
        let shell = Shell { entered: Some(entered), ..Shell::new(self) };
        let parts = sentence.split('`').enumerate().map(|(index, part)| match index % 2 {
            1 if !self.uses_exec() => shell.rewritten(part),
            _ => part.to_owned(),
        });
        shell.filled(Vec::from_iter(parts).join("`"))
    }
}

impl Shell<'_> {
    fn filled(&self, text: String) -> Filled {
        let fields = self
            .fields
            .take()
            .into_iter()
            .map(|(variable, value)| (variable, value.map(str::to_owned)));
        Filled { text, fields: fields.into_map() }
    }

    /// Writes again a command that was written without the entered values. Its first options lead to the cluster.
    fn rewritten(&self, command: &str) -> String {
        let before = Shell::new(self.target);
        if let Some(rest) = command.strip_prefix(&format!("kubectl{} ", before.scope())) {
            return format!("kubectl{} {}", self.scope(), self.substituted(rest));
        }
        if let Some((program, arguments)) = command.split_once(' ')
            && let Some(rest) = arguments.strip_prefix(&before.connection())
        {
            return format!("{program} {}{}", self.connection(), self.substituted(rest));
        }
        self.substituted(command)
    }

    /// Replaces the variables in double quotes. Text in single quotes is a name from the input, and stays as it is.
    fn substituted(&self, mut rest: &str) -> String {
        let mut text = String::new();
        while let Some(quote) = rest.chars().find(|ch| matches!(ch, '"' | '\''))
            && let Some((plain, opened)) = rest.split_once(quote)
            && let Some((quoted, after)) = opened.split_once(quote)
        {
            let value = if quote == '"' { self.expanded(quoted) } else { None };
            text += plain;
            text += &value.unwrap_or_else(|| format!("{quote}{quoted}{quote}"));
            rest = after;
        }
        text + rest
    }

    /// The word for `PREFIX${NAME:?}`, if that variable has a value.
    fn expanded(&self, quoted: &str) -> Option<String> {
        let (prefix, name) = quoted.strip_suffix(":?}")?.split_once("${")?;
        let value = self.resolve(name.parse().ok()?, None)?;
        Some(word(&format!("{prefix}{value}")))
    }
}
