//! The cluster and the snapshots that commands are written for.

use orrery_model::base::messages::Message;
use orrery_model::protocol::version::Version;
use serde::Deserialize;

use super::Shell;

/// What commands are written for. The default knows nothing, which suits a redacted answer.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Target {
    pub source: Option<Source>,
    /// The copy that was read, or the two that were compared and then any earlier one.
    pub paths: Vec<String>,
    /// The entries of `--ignore`.
    pub ignore: Vec<String>,
    /// The value of `--kaas-version`.
    pub given_version: Option<Version>,
    /// Whether no snapshot was taken, so that nothing suggests the user's current namespace.
    pub asks_for_namespace: bool,
}

impl Target {
    /// Adds the arguments for the commands that a message quotes. Such commands cannot use `--exec`, so a copy taken
    /// with `--exec` supplies no values: an address that is valid inside a pod may reach another cluster from the
    /// user's machine.
    #[must_use]
    pub fn fill(&self, message: Message) -> Message {
        let unknown = Self::default();
        let shell = Shell::new(if self.uses_exec() { &unknown } else { self });
        let (directory, ending) = shell.script_affixes();
        let message = message.with("bin", directory).with("sh", ending);
        let message = message.with("connection", shell.connection());
        message.with("scope", shell.scope())
    }

    pub(super) const fn uses_exec(&self) -> bool {
        matches!(self.source, Some(Source::Kafka { used_exec, .. }) if used_exec)
    }

    #[must_use]
    pub fn unless_redacted(self, is_redacted: bool) -> Self {
        if is_redacted { Self::default() } else { self }
    }
}

/// The cluster from which a copy was taken. A command must quote these values.
#[derive(Clone, Debug, PartialEq, Eq, Deserialize)]
#[serde(tag = "system", rename_all = "lowercase", rename_all_fields = "camelCase")]
pub enum Source {
    Kaas {
        release: String,
        namespace: Option<String>,
        context: Option<String>,
        state_directory: String,
        /// `None` in a copy from before 0.6.0, which needed the name `RELEASE-kaas`.
        stateful_set: Option<String>,
    },
    Kafka {
        bootstrap_server: String,
        command_config: Option<String>,
        script_directory: Option<String>,
        script_ending: String,
        used_exec: bool,
    },
}

/// Starts a value that was withheld. No namespace or address can start so, and a command that has one fails.
pub const WITHHELD: &str = "(withheld ";

/// Whether a value of a [`Source`] only stands for one that was not shared.
#[must_use]
pub fn is_withheld(value: &str) -> bool {
    value.starts_with(WITHHELD)
}
