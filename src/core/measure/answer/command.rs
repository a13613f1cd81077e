//! The commands of steps. A name is `None` if it is unknown or redacted.

use std::sync::Arc;

use orrery_model::base::messages::Locale;
use orrery_model::protocol::version::Version;
use serde::Serialize;
use serde_json::json;

use super::shell::{Shell, Variable, path_word, word};
use super::{Guarded, Target, exec_function};

const ALL_OFFSETS: &str = "all-offsets.csv";
const BACKUP_NAME_MAX: usize = 60;
/// Ends a line, so that a pasted command is read whole and stops at its first failure.
pub(super) const AND: &str = " &&\n";

pub(super) type Name = Option<String>;

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Command {
    /// Runs the commands in order, and stops at the first failure.
    All(Vec<Self>),
    /// Options to add to the user's own command.
    Options(String),
    /// A line for the configuration of a client or broker.
    Setting(String),
    Copy(System),
    Analyze,
    /// Analyzes a new copy of kaas.
    Check,
    PlanRestart,
    Diagnose,
    /// Repeats a comparison with a new copy in place of the second.
    CompareAgain(System),
    /// Like `CompareAgain`, with these further options.
    CompareWith(System, String),
    /// Acts on brokers, which is always done under `guard`.
    Guarded(Guarded),
    WriteRestore {
        directory: String,
        has_earlier: bool,
    },
    RunRestore {
        script: String,
    },
    CheckRestore {
        script: String,
    },
    /// Joins a kaas group without reading or committing, which makes its coordinator load the offsets.
    LoadOffsets,
    ListPods,
    AwaitRollout,
    /// Keeps the `StatefulSet` from updating the pods with a lower ordinal.
    HoldPodsBelow(u32),
    /// Lists the `KafkaTopic` resources of kaas.
    ListTopicResources,
    DescribePod(Name),
    PodLog(Name),
    PrintSlots,
    /// Says whether the certificate of a TLS listener has the name under which it was reached.
    CheckCertificate,
    ListFile(Name),
    SaveFile(Name),
    /// Replaces this file on the volume with one of the user's.
    PutFile(Name),
    /// Prints the offsets file of this kaas group. The user names it if that depends on the version of kaas.
    PrintOffsets(Name),
    RepairFile(Name, Fix),
    /// Gives the first file the name of the second, unless that exists.
    RenameFile([Name; 2]),
    /// Writes this file of producer ids.
    SetNextBlock(Name),
    /// Creates and deletes a topic, which makes kaas' controller write a new assignment.
    Recompute,
    Members(Name),
    /// Describes a group, with these further flags.
    Group(Name, &'static str),
    /// Describes `__consumer_offsets`, with these further flags.
    OffsetsTopic(&'static str),
    OffsetsPartition(u32),
    /// Lists the partitions of all topics that this flag selects.
    Topics(&'static str),
    DescribeQuorum,
    /// Removes the voter with this node id and directory id from a dynamic quorum.
    RemoveVoter(u32, String),
    /// Adds the controller whose configuration the user names. The tool reads its directory id from its disk.
    AddVoter,
    /// Saves the offsets of all groups in a new file with the group in its first column.
    ExportOffsets,
    /// Commits that file.
    ImportOffsets,
    /// Waits until a group has no members, and saves its offsets in a new file for [`ResetTo::NewGroup`].
    ExportGroup,
    /// Saves the offsets in this file of a kaas group in a new file for [`Self::ReplaceGroup`].
    ListResumeOffsets {
        file: Name,
        group: Name,
        /// Whether a staged offset counts where it is higher than the stored one.
        has_staged: bool,
    },
    /// Waits until the group has no members, deletes it, and commits the offsets of the user's file.
    ReplaceGroup(Name),
    DeleteGroup,
    /// Deletes the offsets that a group has in one topic.
    DeleteOffsets,
    ListReassignments,
    /// Gives partitions these replicas. Without any, the user names a file that has them.
    Reassign(Vec<Assigned>),
    /// Removes these settings of a topic.
    DeleteSettings(Name, Vec<&'static str>),
    ElectLeaders,
    /// Moves the directories of a stopped Kafka broker's replicas away, so that it copies them again.
    SetReplicasAside(Name),
    /// Waits until the group has no members, resets it, and fails unless that was applied.
    Reset {
        group: Name,
        topic: Name,
        partitions: Vec<u32>,
        to: ResetTo,
    },
}

/// The replicas of one partition, as a reassignment lists them.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Assigned {
    pub topic: Arc<str>,
    pub partition: u32,
    pub replicas: Vec<u32>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum System {
    Kaas,
    Kafka,
}

/// An edit that repairs an offsets file whose intended content is unambiguous.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Fix {
    RemoveByteOrderMark,
    WrapOffsets,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ResetTo {
    TopicStart,
    PartitionStart,
    Time,
    Offset,
    File,
    /// Like `File`, for a group whose id the user is yet to choose.
    NewGroup,
}

impl Command {
    pub const UNDER_REPLICATED: Self = Self::Topics("--under-replicated-partitions");

    /// The command for bash or zsh. It can have several lines, but no other control character.
    #[must_use]
    pub fn text(&self, target: &Target) -> String {
        self.localized(target, Locale::English)
    }

    /// Like [`Self::text`]. A script that the command writes prints in this language.
    #[must_use]
    pub fn localized(&self, target: &Target, locale: Locale) -> String {
        self.complete(&Shell::new(target), locale)
    }

    /// The command after the definitions that it needs.
    pub(super) fn complete(&self, shell: &Shell<'_>, locale: Locale) -> String {
        let mut text = self.written(shell);
        if let (Self::WriteRestore { .. } | Self::CompareWith(..), Locale::Chinese) = (self, locale)
        {
            text += " --lang zh";
        }
        if !shell.calls_exec.get() {
            return text;
        }
        let prefix = shell
            .resolve(Variable::KafkaExec, None)
            .map(|prefix| format!("KAFKA_EXEC={}{AND}", word(prefix)));
        prefix.unwrap_or_default() + &exec_function() + AND + &text
    }

    pub(crate) fn written(&self, shell: &Shell<'_>) -> String {
        let kubectl = |rest: String| format!("kubectl{} {rest}", shell.scope());
        let topics = |arguments: &str| shell.tool("kafka-topics", arguments);
        let of_group = |id: &Name, before: &str, after: &str| {
            let group = shell.value(id.as_deref(), Variable::Group);
            let arguments = format!("--describe {before}{group}{after}");
            shell.tool("kafka-consumer-groups", &arguments)
        };
        let until_empty = |group: &str, errors: &str| {
            let arguments = format!("--describe --group={group} --state{errors}");
            let state = shell.tool("kafka-consumer-groups", &arguments);
            format!("while {state} | {HAS_MEMBERS}; do sleep 5; done")
        };
        let earlier = |is_given: bool| match is_given {
            true => format!(" --earlier {}", shell.copy(2, Variable::Earlier)),
            false => String::new(),
        };
        match self {
            Self::All(commands) => {
                Vec::from_iter(commands.iter().map(|command| command.written(shell))).join(AND)
            }
            Self::Options(text) | Self::Setting(text) => text.clone(),
            Self::Copy(system) => format!("kaas-orrery copy {} -o .", system.options(shell)),
            Self::Analyze => format!(
                "kaas-orrery analyze {}{}{}",
                shell.copy(0, Variable::Copy),
                shell.version(),
                shell.ignore()
            ),
            Self::Check => {
                let (options, ignore) = (System::Kaas.options(shell), shell.ignore());
                format!("kaas-orrery copy {options} | kaas-orrery analyze -{ignore}")
            }
            Self::PlanRestart => {
                let paths = (0..shell.target.paths.len().max(1))
                    .map(|index| shell.copy(index, Variable::Copy));
                format!(
                    "kaas-orrery plan {}{} --restart all",
                    Vec::from_iter(paths).join(" "),
                    shell.version()
                )
            }
            Self::Diagnose => format!("kaas-orrery diagnose {}", shell.variable(Variable::Logs)),
            Self::CompareAgain(system) => {
                // The new copy is kept, because a restore needs it. One without offsets still shows the outage.
                let (copy, ignore) = (Self::Copy(*system).written(shell), shell.ignore());
                let (before, earlier) =
                    (shell.copy(0, Variable::Before), earlier(shell.target.paths.len() > 2));
                format!(
                    "after=$({copy}) || [ -s \"$after\" ]{AND}kaas-orrery diff {before} \"$after\" --fail-on worse{ignore}{earlier}{}",
                    shell.version()
                )
            }
            Self::CompareWith(system, options) => {
                format!("{} {options}", Self::CompareAgain(*system).written(shell))
            }
            Self::Guarded(guarded) => guarded.written(shell),
            Self::WriteRestore { directory, has_earlier } => {
                let (before, after) =
                    (shell.copy(0, Variable::Before), shell.copy(1, Variable::After));
                format!(
                    "kaas-orrery diff {before} {after}{}{}{} --restore {}",
                    earlier(*has_earlier),
                    shell.version(),
                    shell.ignore(),
                    path_word(directory)
                )
            }
            Self::RunRestore { script } => {
                format!("bash {} {}", path_word(script), shell.kafka_options())
            }
            Self::CheckRestore { script } => {
                let (options, script) = (System::Kaas.options(shell), path_word(script));
                format!("kaas-orrery copy {options} | bash {script} --check")
            }
            Self::LoadOffsets => {
                let group = shell.variable(Variable::Group);
                let arguments = format!(
                    "--group={group} --topic={} --max-messages 1 --timeout-ms 30000 --consumer-property enable.auto.commit=false > /dev/null",
                    shell.variable(Variable::Topic)
                );
                shell.tool("kafka-console-consumer", &arguments)
            }
            Self::ListPods => {
                let label = shell.release("app.kubernetes.io/instance=", "", Ok(""));
                kubectl(format!("get pods -l {label} -o wide"))
            }
            Self::AwaitRollout => kubectl(format!("rollout status {}", shell.stateful_set())),
            Self::HoldPodsBelow(ordinal) => {
                let patch =
                    json!({"spec": {"updateStrategy": {"rollingUpdate": {"partition": ordinal}}}});
                kubectl(format!("patch {} -p '{patch}'", shell.stateful_set()))
            }
            Self::ListTopicResources => kubectl("get kafkatopics.kaas.rs".to_owned()),
            Self::DescribePod(id) => kubectl(format!("describe pod {}", shell.pod(id.as_deref()))),
            Self::PodLog(id) => {
                kubectl(format!("logs {} -c broker --since=1h", shell.pod(id.as_deref())))
            }
            Self::CheckCertificate => {
                let [host, port] =
                    [Variable::TlsHost, Variable::TlsPort].map(|variable| shell.variable(variable));
                format!(
                    "openssl s_client -connect {host}:{port} < /dev/null 2> /dev/null | openssl x509 -noout -checkhost {host}"
                )
            }
            Self::PrintSlots => shell.in_pod("printenv KAAS_TXN_NUM_SLOTS"),
            Self::ListFile(path) => shell.in_pod("ls -ld ") + &shell.file(path.as_deref()),
            Self::SaveFile(path) => {
                let (file, name) = (shell.file(path.as_deref()), backup_name(path.as_deref()));
                shell.in_pod(&format!("cat {file} > \"$(mktemp {name}.XXXXXX)\""))
            }
            Self::PutFile(path) => {
                // Brokers never see half of the file, or an empty one.
                let write = r#"sh -c 'cat > "$1.new" && test -s "$1.new" && mv "$1.new" "$1"' sh"#;
                let (set, file) = (shell.stateful_set(), shell.file(path.as_deref()));
                kubectl(format!(
                    "exec -i {set} -c broker -- {write} {file} < {}",
                    shell.variable(Variable::Edited)
                ))
            }
            Self::PrintOffsets(group) => {
                let path = group.as_deref().and_then(|id| {
                    let [path, others @ ..] = Version::ALL.map(|version| version.offsets_path(id));
                    path.filter(|path| others.iter().all(|other| other.as_ref() == Some(path)))
                });
                shell.in_pod("cat ") + &shell.file(path.as_deref())
            }
            Self::RepairFile(path, fix) => {
                // Neither edit changes a file that a broker has rewritten since the copy.
                let edit = match fix {
                    Fix::RemoveByteOrderMark => r"s/^\xef\xbb\xbf//",
                    Fix::WrapOffsets => r#"s/^\s*{[^{]*$/{"offsets":&}/"#,
                };
                shell.in_pod(&format!("sed -z -i '{edit}; w /dev/stdout' "))
                    + &shell.file(path.as_deref())
            }
            Self::RenameFile([path, new]) => {
                let rename = shell.in_pod(r#"sh -c 'ln "$1" "$2" && rm "$1"' sh"#);
                let (file, new) =
                    (shell.file(path.as_deref()), shell.file_or(new.as_deref(), Variable::NewFile));
                format!("{rename} {file} {new}")
            }
            Self::SetNextBlock(path) => {
                let write = shell.in_pod(r#"sh -c '[ "$1" -gt 0 ] && mkdir -p "${2%/*}" && echo "{\"nextBlock\":$1}" | tee "$2"' sh"#);
                let (number, file) =
                    (shell.variable(Variable::NextBlock), shell.file(path.as_deref()));
                format!("{write} {number} {file}")
            }
            Self::Recompute => {
                // A topic that already has this name fails the creation, and so is not deleted.
                let run = |action| topics(&format!("{action} --topic orrery-recompute"));
                run("--create --partitions 1") + AND + &run("--delete")
            }
            Self::Members(id @ Some(name)) if name.starts_with('-') => {
                of_group(id, "--members --group=", "")
            }
            Self::Members(id) => of_group(id, "--members --group ", ""),
            Self::Group(id, flags) => of_group(id, "--group=", flags),
            Self::OffsetsTopic(flags) => {
                topics(&format!("--describe --topic __consumer_offsets{flags}"))
            }
            Self::OffsetsPartition(index) => {
                let describe = Self::OffsetsTopic("").written(shell);
                format!("{describe} | grep -w \"Partition: {index}\"")
            }
            Self::Topics(filter) => topics(&format!("--describe {filter}")),
            Self::DescribeQuorum => shell.tool("kafka-metadata-quorum", "describe --replication"),
            Self::RemoveVoter(id, directory) => {
                let arguments = format!(
                    "remove-controller --controller-id {id} --controller-directory-id={}",
                    word(directory)
                );
                shell.tool("kafka-metadata-quorum", &arguments)
            }
            Self::AddVoter => {
                let (brokers, config) =
                    (shell.bootstrap(), shell.variable(Variable::ControllerConfig));
                shell.script(
                    "kafka-metadata-quorum",
                    &format!("{brokers} --command-config {config} add-controller"),
                )
            }
            Self::ExportOffsets => {
                let arguments =
                    "--reset-offsets --all-groups --all-topics --to-current --dry-run --export";
                format!(
                    "offsets=$({}){AND}! printf '%s\\n' \"$offsets\" | grep '^Error:'{AND}(set -C; printf '%s\\n' \"$offsets\" > {ALL_OFFSETS}){AND}cat {ALL_OFFSETS}",
                    shell.tool("kafka-consumer-groups", arguments)
                )
            }
            Self::ImportOffsets => {
                let arguments =
                    format!("--reset-offsets --all-groups --from-file {ALL_OFFSETS} --execute");
                shell.tool("kafka-consumer-groups", &arguments)
            }
            Self::ExportGroup => {
                let group = shell.variable(Variable::Group);
                let arguments = format!(
                    "--group={group} --reset-offsets --all-topics --to-current --dry-run --export"
                );
                format!(
                    "{}{AND}offsets=$({} | grep -E {OFFSET_LINE}){AND}(set -C; printf '%s\\n' \"$offsets\" > {})",
                    until_empty(&group, ""),
                    shell.tool("kafka-consumer-groups", &arguments),
                    shell.variable(Variable::OffsetsFile)
                )
            }
            Self::ListResumeOffsets { file, group, has_staged } => {
                let read = shell.in_pod("cat ") + &shell.file(file.as_deref());
                let masked = if *has_staged { "" } else { MASK_STAGED };
                let csv = resume_list(group.as_deref());
                format!(
                    "offsets=$({read}){AND}(set -C; printf '%s\\n' \"$offsets\" | {masked}{HIGHEST_OFFSETS} > {csv}){AND}cat {csv}"
                )
            }
            Self::ReplaceGroup(group) => {
                let csv = resume_list(group.as_deref());
                let group = shell.value(group.as_deref(), Variable::Group);
                let run = |arguments: &str| {
                    shell.tool("kafka-consumer-groups", &format!("--group={group} {arguments}"))
                };
                // The deletion fails if this is run again, and the reset must still follow. A used list must not serve a later repair.
                format!(
                    "[ -s {csv} ]{AND}! grep -Ev {OFFSET_LINE} {csv}{AND}{}{AND}{{ {};\n{} | {HAS_OFFSETS}; }}{AND}rm {csv}",
                    until_empty(&group, " 2>&1"),
                    run("--delete"),
                    run(&format!("--reset-offsets --from-file {csv} --execute"))
                )
            }
            Self::DeleteGroup => {
                let group = shell.variable(Variable::Group);
                shell.tool("kafka-consumer-groups", &format!("--delete --group={group}"))
            }
            Self::DeleteOffsets => {
                let [group, topic] =
                    [Variable::Group, Variable::Topic].map(|name| shell.variable(name));
                shell.tool(
                    "kafka-consumer-groups",
                    &format!("--delete-offsets --group={group} --topic={topic}"),
                )
            }
            Self::ListReassignments => shell.tool("kafka-reassign-partitions", "--list"),
            Self::Reassign(partitions) => {
                let arguments = "--execute --reassignment-json-file /dev/stdin";
                let tool = shell.tool("kafka-reassign-partitions", arguments);
                if partitions.is_empty() {
                    return format!("{tool} < {}", shell.variable(Variable::Reassignment));
                }
                // A topic's name has no quotation mark, unless the input was edited.
                let file = json!({"version": 1, "partitions": partitions}).to_string();
                format!("echo '{}' |\n{tool}", file.replace('\'', r"'\''"))
            }
            Self::DeleteSettings(topic, settings) => {
                let topic = shell.value(topic.as_deref(), Variable::Topic);
                let settings = settings.join(",");
                let arguments = format!(
                    "--alter --entity-type topics --entity-name={topic} --delete-config {settings}"
                );
                shell.tool("kafka-configs", &arguments)
            }
            Self::SetReplicasAside(broker) => {
                let id = shell.value(broker.as_deref(), Variable::Broker);
                let [data, backup] =
                    [Variable::DataDir, Variable::BackupDir].map(|name| shell.variable(name));
                let describe = topics("--describe --exclude-internal");
                format!(
                    "grep -Eqx '(node|broker).id='{id} {data}/meta.properties{AND}mkdir -p {backup}{AND}{describe} |\n\
                     awk -v id={id} '{LED_WITHOUT_BROKER}' |\n\
                     while read -r name; do [ ! -d {data}/\"$name\" ] || mv -v {data}/\"$name\" {backup}; done | grep ."
                )
            }
            Self::ElectLeaders => shell
                .tool("kafka-leader-election", "--election-type preferred --all-topic-partitions"),
            Self::Reset { group, topic, partitions, to } => {
                // The tool prints a stack trace for a group that does not exist.
                let (group, errors) = match to {
                    ResetTo::NewGroup => (shell.variable(Variable::NewGroup), " 2>&1"),
                    _ => (shell.value(group.as_deref(), Variable::Group), ""),
                };
                let wait = until_empty(&group, errors);
                let to = to.options(shell, topic.as_deref(), partitions);
                let arguments = format!("--group={group} --reset-offsets {to} --execute");
                let reset = shell.tool("kafka-consumer-groups", &arguments);
                format!("{wait}{AND}{reset} | {HAS_OFFSETS}")
            }
        }
    }
}

/// The last column of `--state` is the number of members.
const HAS_MEMBERS: &str = "grep -E ' [1-9][0-9]* *$'";
/// The tool exits with 0 when it refuses, but prints a row only for an offset that it has committed.
const HAS_OFFSETS: &str = "awk '1; / [0-9]+ +[0-9]+ *$/ {ok=1} END {exit !ok}'";
/// Prints the directory of each partition that has a leader, and does not have the broker `id` in sync. No only copy is among them.
const LED_WITHOUT_BROKER: &str =
    r#"$3 == "Partition:" && $6 ~ /^[0-9]+$/ && !index("," $10 ",", "," id ",") {print $2 "-" $4}"#;
/// Turns a kaas offsets file into the lines of an export, with the highest offset that it has of each partition.
const HIGHEST_OFFSETS: &str = r#"grep -o '"[^"]*/[0-9]*":[0-9?][0-9]*' | tr -d '"' | tr '/:' ',,' | sort -t, -k3,3nr | awk -F, '!seen[$1, $2]++'"#;
/// A line of an export. The tool prints its refusal to stdout too.
const OFFSET_LINE: &str = "'^[^,]+,[0-9]+,[0-9]+$'";
/// Replaces each staged offset of an offsets file with `?`, which sorts below a stored one.
const MASK_STAGED: &str = r#"awk -F'"pending":' '{gsub(/:[0-9]+/, ":?", $2); print $1, $2}' | "#;

impl System {
    /// The variant that a message selects.
    pub const fn variant(self) -> &'static str {
        match self {
            Self::Kaas => "kaas",
            Self::Kafka => "kafka",
        }
    }

    /// The options with which `copy` and `guard` connect to the cluster.
    pub(super) fn options(self, shell: &Shell<'_>) -> String {
        match self {
            Self::Kaas => format!(
                "--release {}{}{}",
                shell.release("", "", Ok("")),
                shell.scope(),
                shell.version()
            ),
            Self::Kafka => shell.kafka_options(),
        }
    }
}

impl ResetTo {
    fn options(self, shell: &Shell<'_>, topic: Option<&str>, partitions: &[u32]) -> String {
        let whole = || format!("--topic={}", shell.value(topic, Variable::Topic));
        let some = || {
            let list =
                partitions.iter().map(u32::to_string).reduce(|list, next| list + "," + &next);
            whole() + ":" + &shell.value(list.as_deref(), Variable::Partition)
        };
        match self {
            Self::TopicStart => whole() + " --to-earliest",
            Self::PartitionStart => some() + " --to-earliest",
            Self::Time => whole() + " --to-datetime " + &shell.variable(Variable::Datetime),
            Self::Offset => some() + " --to-offset " + &shell.variable(Variable::Offset),
            Self::File | Self::NewGroup => {
                format!("--from-file {}", shell.variable(Variable::OffsetsFile))
            }
        }
    }
}

/// A local file name that resembles that of `path` and needs no quoting.
fn backup_name(path: Option<&str>) -> String {
    local_name("backup-", path.and_then(|path| path.rsplit('/').next()).unwrap_or("file"))
}

/// The local file with the offsets from which a group is to resume.
fn resume_list(group: Option<&str>) -> String {
    local_name("resume-", group.unwrap_or("group")) + ".csv"
}

fn local_name(prefix: &str, name: &str) -> String {
    let plain = name.chars().filter(|ch| ch.is_ascii_alphanumeric() || "-_.".contains(*ch));
    prefix.chars().chain(plain).take(BACKUP_NAME_MAX).collect()
}
