//! The shell commands that go with advice.
//!
//! No command deletes, overwrites or restarts anything: a snapshot may be out of date. Pod,
//! container and variable names are those of kaas' Helm chart at 44f5471.

use orrery_input::tables::UNNAMED_GROUP;
use orrery_model::base::messages::Message;

use super::{Finding, NO_BROKER};
use crate::keys;
use crate::wording::shell_word;

/// What the command of a finding does.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Action {
    /// There is no command.
    Nothing,
    /// Creates a topic, which makes the controller write a new assignment.
    Recompute,
    /// Saves the finding's file on the operator's machine.
    Backup,
    /// Lists the finding's file on the volume.
    List,
    /// Lists the broker pods.
    Pods,
    /// Describes the pod of the finding's broker.
    Pod,
    /// Prints the log of the transaction coordinator or of the finding's broker.
    Log,
    /// Prints the configured number of transaction slots.
    Slots,
    /// Lists the members of the finding's group.
    Members,
    /// Describes Apache Kafka's `__consumer_offsets`, with these further flags.
    OffsetsTopic(&'static str),
    /// Describes the finding's group in Apache Kafka, with these further flags.
    Group(&'static str),
}

/// The command that shows the leaders and ISRs of Apache Kafka's offsets partitions.
pub(crate) fn describe_offsets_topic() -> String {
    format!("kafka-topics.sh {BOOTSTRAP} --describe --topic __consumer_offsets")
}

/// The command that moves the leaders of all topics to their first replicas.
pub(crate) fn elect_preferred() -> String {
    format!("kafka-leader-election.sh {BOOTSTRAP} --election-type preferred --all-topic-partitions")
}

/// The command that saves all offsets files of a kaas volume on the operator's machine.
///
/// It is the guide's recipe on one line: it leaves either a whole copy or none.
pub(super) fn save_offsets() -> String {
    let name = "copy=$(mktemp -u offsets-$(date +%F-%H%M%S)-XXXXXX).tar.gz";
    // tar exits with 1 if a broker writes meanwhile.
    let tar = r#"sh -c 'tar cz -C "$0" __consumer_offsets || [ $? = 1 ]' "$STATE""#;
    let check = r#"gzip -t < "$copy" || (rm "$copy"; exit 2)"#;
    format!("{name}; {EXEC} {tar} > \"$copy\" && {check}")
}

/// Explains the shell variables that [`Finding::command`] uses.
#[must_use]
pub fn command_legend() -> Message {
    Message::new(keys::ADVICE_VARIABLES)
}

impl Finding {
    /// The command that the advice refers to, for bash or zsh. See [`command_legend`].
    ///
    /// The command of a redacted finding has placeholders instead of names.
    #[must_use]
    pub fn command(&self) -> Option<String> {
        self.command_for(self.kind.action)
    }

    pub(super) fn command_for(&self, action: Action) -> Option<String> {
        let facts = self.facts();
        let broker = facts.coordinator.or(facts.broker);
        let command = action.command(Operands {
            file: &self.file,
            group: self.groups.first().map(String::as_str),
            broker: broker.as_deref().filter(|id| *id != NO_BROKER),
        })?;
        if self.is_redacted {
            action.template()
        } else {
            Some(command)
        }
    }
}

/// The names that a command can contain.
#[derive(Clone, Copy)]
struct Operands<'a> {
    file: &'a str,
    group: Option<&'a str>,
    broker: Option<&'a str>,
}

impl Action {
    /// The command with a placeholder for every name.
    pub fn template(self) -> Option<String> {
        self.command(Operands {
            file: "FILE",
            group: Some(GROUP_PLACEHOLDER),
            broker: Some("kaas-N"),
        })
    }

    fn command(self, operands: Operands<'_>) -> Option<String> {
        let file = || shell_word("$STATE/", operands.file);
        let pod = || Some(shell_word("$RELEASE-", operands.broker?));
        Some(match self {
            Self::Nothing => return None,
            Self::Recompute => format!(
                "kafka-topics.sh {BOOTSTRAP} --create --topic \"recompute-$(date +%s)\" --partitions 1"
            ),
            Self::Backup => format!(
                "{EXEC} cat {} > \"$(mktemp {}.XXXXXX)\"",
                file(),
                backup_name(operands.file)
            ),
            Self::List => format!("{EXEC} ls -ld {}", file()),
            Self::Pods => LIST_PODS.to_owned(),
            Self::Pod => format!("kubectl describe pod {}", pod()?),
            Self::Log => format!("kubectl logs {} -c broker --since=1h", pod()?),
            Self::Slots => format!("{EXEC} printenv KAAS_TXN_NUM_SLOTS"),
            Self::Members => {
                let group = operands.group?;
                let separator = if group.starts_with('-') { '=' } else { ' ' };
                let group = shell_word("", group);
                format!(
                    "kafka-consumer-groups.sh {BOOTSTRAP} --describe --members --group{separator}{group}"
                )
            }
            Self::OffsetsTopic(flags) => describe_offsets_topic() + flags,
            Self::Group(flags) => {
                let group = operands.group.filter(|id| *id != UNNAMED_GROUP);
                let group = shell_word("", group.unwrap_or(GROUP_PLACEHOLDER));
                format!("kafka-consumer-groups.sh {BOOTSTRAP} --describe --group={group}{flags}")
            }
        })
    }
}

impl super::Kind {
    /// The command of this kind with placeholders.
    #[must_use]
    pub fn command_template(&'static self) -> Option<String> {
        self.action.template()
    }

    /// The command that prints the advice for this kind.
    pub(crate) fn explain_command(&self) -> String {
        format!("kaas-orrery analyze --explain {}", self.code())
    }
}

/// A local file name that resembles that of `path` and needs no quoting.
fn backup_name(path: &str) -> String {
    let name = path.rsplit('/').next().unwrap_or_default().chars();
    let plain = name.filter(|ch| ch.is_ascii_alphanumeric() || "-_.".contains(*ch));
    "backup-"
        .chars()
        .chain(plain)
        .take(BACKUP_NAME_MAX)
        .collect()
}

/// The command that lists the broker pods.
pub(crate) const LIST_PODS: &str = "kubectl get pods -l \"app.kubernetes.io/instance=$RELEASE\"";
const GROUP_PLACEHOLDER: &str = "GROUP";
const BACKUP_NAME_MAX: usize = 60;
/// Runs a command in any one broker pod.
const EXEC: &str = "kubectl exec \"sts/$RELEASE-kaas\" -c broker --";
const BOOTSTRAP: &str = "--bootstrap-server \"$BOOTSTRAP\"";
