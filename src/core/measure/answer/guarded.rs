//! The lines that act on brokers. Each runs its action under `guard`.

use super::command::{AND, Name};
use super::shell::{Shell, Variable, word};
use super::{Command, System};

/// The code with which `guard` stops at brokers that are down together.
pub const DOWN_TOGETHER: &str = "down-together";
/// With more batches, a shell function stands for the repeated part of their lines.
const LINES_MAX: usize = 6;
const CALLS_PER_LINE: usize = 4;

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Guarded {
    pub system: System,
    pub action: BrokerAction,
    /// The entries of `--ignore` for the problem that the action repairs, or for the brokers that it leaves stopped.
    pub accepts: Vec<String>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum BrokerAction {
    /// Deletes the pods of one batch after another.
    DeletePods(Vec<Vec<Name>>),
    /// Restarts one batch after another with the user's command.
    Restart {
        batches: Vec<Vec<Name>>,
        election: Election,
        /// The nodes whose restart may leave no sign in a snapshot.
        unseen: Vec<String>,
    },
    /// Returns the Helm release to its previous revision.
    RollBackRelease,
    /// Returns the `StatefulSet` alone to its previous revision.
    UndoRollout,
    /// Sets the number of brokers of the Helm release. Certificates and external routes follow that, and not the `StatefulSet`.
    Scale(u32),
    /// Resumes a paused rollout, by setting the `partition` of the `StatefulSet` to this ordinal.
    ResumeRollout(u32),
    /// Runs the user's command for any other change.
    Change {
        /// The most brokers that it stops together.
        together: usize,
    },
}

/// Whether Kafka's preferred leaders are elected after each batch.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Election {
    None,
    Required,
    /// An ignored replica stays out of sync. The tool then elects the other leaders, and fails for that one.
    Partial,
}

impl Election {
    /// The step that `guard` runs. A broker proves nothing while it leads nothing, so the election can start an outage.
    fn program(self, shell: &Shell<'_>) -> Option<String> {
        let tolerance = match self {
            Self::None => return None,
            Self::Required => "",
            Self::Partial => " || true",
        };
        let call = Command::ElectLeaders.written(shell);
        Some(match (shell.target.uses_exec(), self) {
            (false, Self::Required) => call,
            (false, _) => format!("sh -c '\"$@\"{tolerance}' sh {call}"),
            // `guard` starts no shell, so a new one gets the function that the call begins with.
            (true, _) => {
                let prefix = shell.variable(Variable::KafkaExec);
                format!(
                    "bash -c \"$(typeset -f kafka_exec)\"'; KAFKA_EXEC=$0; \"$@\"{tolerance}' {prefix} {call}"
                )
            }
        })
    }
}

impl BrokerAction {
    #[must_use]
    pub const fn guarded(self, system: System, accepts: Vec<String>) -> Command {
        Command::Guarded(Guarded { system, action: self, accepts })
    }
}

impl Guarded {
    pub(super) fn written(&self, shell: &Shell<'_>) -> String {
        let accepts = self.accepts.iter().filter(|entry| !shell.target.ignore.contains(entry));
        let accepts = String::from_iter(accepts.map(|entry| format!(" --ignore {}", word(entry))));
        let (options, ignore) = (self.system.options(shell), shell.ignore());
        // `restarts` of the `nodes` that go down together leave a sign.
        let line = |restarts: usize, nodes: usize, program: &str| {
            let together = match nodes > restarts.max(1) {
                true => format!(" --ignore code={DOWN_TOGETHER}"),
                false => String::new(),
            };
            let expected = match restarts {
                0 => String::new(),
                1 => " --expect-restart".to_owned(),
                count => format!(" --expect-restart {count}"),
            };
            format!("kaas-orrery guard {options}{ignore}{accepts}{together}{expected} -- {program}")
        };
        let expecting = |restarts, program: &str| line(restarts, restarts, program);
        let guard = |program: String| expecting(0, &program);
        // Consecutive batches that expect as many restarts have the same line.
        let restart =
            |program: String, batches: &[Vec<Name>], election: Election, unseen: &[String]| {
                let is_seen = |id: &&Name| id.as_ref().is_none_or(|id| !unseen.contains(id));
                let restarts = |batch: &Vec<Name>| batch.iter().filter(is_seen).count();
                let line = |batch: &Vec<Name>| line(restarts(batch), batch.len(), &program);
                let election = election.program(shell).map(&guard);
                let runs = batches.chunk_by(|one, next| line(one) == line(next));
                let lines = runs.filter_map(|run| {
                    Some(self.in_batches(shell, &line(run.first()?), run, election.as_deref()))
                });
                Vec::from_iter(lines).join(AND)
            };
        match &self.action {
            BrokerAction::DeletePods(batches) => {
                let program = format!("kubectl{} delete pod", shell.scope());
                restart(program, batches, Election::None, &[])
            }
            BrokerAction::Restart { batches, election, unseen } => {
                let program = format!("sh -c {} sh", shell.variable(Variable::Restart));
                restart(program, batches, *election, unseen)
            }
            BrokerAction::RollBackRelease => {
                let (scope, release) =
                    (shell.scope_with("--kube-context"), shell.release("", "", Ok("")));
                expecting(1, &format!("helm{scope} rollback {release}"))
            }
            BrokerAction::UndoRollout => {
                let (scope, set) = (shell.scope(), shell.stateful_set());
                expecting(1, &format!("kubectl{scope} rollout undo {set}"))
            }
            BrokerAction::Scale(pods) => {
                let (scope, release) =
                    (shell.scope_with("--kube-context"), shell.release("", "", Ok("")));
                let chart = shell.variable(Variable::Chart);
                guard(format!(
                    "helm{scope} upgrade {release} {chart} --reuse-values --set broker.replicaCount={pods}"
                ))
            }
            BrokerAction::ResumeRollout(ordinal) => {
                guard(Command::HoldPodsBelow(*ordinal).written(shell))
            }
            BrokerAction::Change { together } => {
                line(0, *together, &format!("sh -c {}", shell.variable(Variable::Change)))
            }
        }
    }

    fn in_batches(
        &self,
        shell: &Shell<'_>,
        guard: &str,
        batches: &[Vec<Name>],
        election: Option<&str>,
    ) -> String {
        let operand = |id: &Name| match self.system {
            System::Kaas => shell.pod(id.as_deref()),
            System::Kafka => shell.value(id.as_deref(), Variable::Broker),
        };
        let operands = batches.iter().map(|ids| Vec::from_iter(ids.iter().map(operand)).join(" "));
        let lines = |operands: &str| {
            [format!("{guard} {operands}")].into_iter().chain(election.map(str::to_owned))
        };
        if batches.len() <= LINES_MAX {
            return Vec::from_iter(operands.flat_map(|operands| lines(&operands))).join(AND);
        }
        let body = Vec::from_iter(lines("\"$@\"")).join(" && ");
        let calls = Vec::from_iter(operands.map(|operands| format!("guarded {operands}")));
        let calls = calls.chunks(CALLS_PER_LINE).map(|calls| calls.join(" && "));
        Vec::from_iter([format!("guarded() {{ {body}; }}")].into_iter().chain(calls)).join(AND)
    }
}
