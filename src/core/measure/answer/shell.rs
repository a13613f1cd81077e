//! Writes commands for bash and zsh. A value is quoted text if the [`Target`] or the command has it,
//! and otherwise a variable that fails when it is unset.
//!
//! Pod and container names are those of kaas' Helm chart at 44f5471.

use std::cell::{Cell, RefCell};
use std::collections::{BTreeMap, BTreeSet};

use orrery_model::base::messages::needs_escaping;
use orrery_model::protocol::version::Version;

use super::{Entered, Source, Target, is_withheld};

/// A value that only the user knows.
#[derive(
    Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, strum::IntoStaticStr, strum::EnumString,
)]
#[strum(serialize_all = "SCREAMING_SNAKE_CASE")]
pub enum Variable {
    Release,
    Namespace,
    Context,
    State,
    Bootstrap,
    CommandConfig,
    KafkaExec,
    Restart,
    Change,
    Broker,
    Pod,
    Principal,
    File,
    NewFile,
    Group,
    NewGroup,
    Topic,
    Partition,
    Offset,
    Datetime,
    OffsetsFile,
    Reassignment,
    ControllerConfig,
    NextBlock,
    Edited,
    Chart,
    TlsHost,
    TlsPort,
    DataDir,
    BackupDir,
    Copy,
    Earlier,
    Before,
    After,
    Logs,
}

/// Writes the parts of commands, and notes the variables in them.
pub struct Shell<'t> {
    pub target: &'t Target,
    /// The values that the user has given. They take the place of variables, and of the values in `target`.
    pub entered: Option<&'t Entered>,
    /// The variables that are left in the parts.
    pub variables: RefCell<BTreeSet<Variable>>,
    /// Every value that the user could enter, with the one in `target`.
    pub fields: RefCell<BTreeMap<Variable, Option<&'t str>>>,
    /// Whether a part needs [`exec_function`](super::exec_function).
    pub calls_exec: Cell<bool>,
    /// How a variable is spelled inside double quotes.
    pub spell: fn(Variable) -> String,
    pub quote: fn(&str) -> String,
}

/// One shell word, quoted only if it needs to be. It has no backtick, so it can stand in a code span.
#[must_use]
pub fn word(text: &str) -> String {
    let is_plain = |ch: char| ch.is_ascii_alphanumeric() || "-_./=,:@".contains(ch);
    if !text.is_empty() && !text.starts_with('=') && text.chars().all(is_plain) {
        return text.to_owned();
    }
    shell_word("", text).replace('`', "\\x60")
}

/// One shell word: `prefix`, which the shell expands, followed by `text`, which it must not.
///
/// POSIX quoting would leave control characters in the command, where a terminal acts on them.
#[must_use]
pub fn shell_word(prefix: &str, text: &str) -> String {
    if text.chars().all(|ch| ch.is_ascii_alphanumeric() || "-_./ ".contains(ch)) {
        return format!("\"{prefix}{text}\"");
    }
    let mut word = match prefix {
        "" => "$'".to_owned(),
        _ => format!("\"{prefix}\"$'"),
    };
    for ch in text.chars() {
        let is_visible = ch.is_ascii_graphic() || ch == ' ' || ch.is_alphanumeric();
        if is_visible && !needs_escaping(ch) && !"'\\!".contains(ch) {
            word.push(ch);
        } else {
            word.extend(ch.to_string().bytes().map(|byte| format!("\\x{byte:02x}")));
        }
    }
    word + "'"
}

/// A path that no program takes for an option.
#[must_use]
pub fn path_word(path: &str) -> String {
    let prefix = if path.starts_with('-') { "./" } else { "" };
    word(&format!("{prefix}{path}"))
}

/// An option after a space, or nothing without a value.
fn option(name: &str, value: Option<&str>) -> String {
    value.map_or_else(String::new, |value| format!(" {name} {}", word(value)))
}

impl<'t> Shell<'t> {
    #[must_use]
    pub fn new(target: &'t Target) -> Self {
        Self {
            target,
            entered: None,
            variables: RefCell::default(),
            fields: RefCell::default(),
            calls_exec: Cell::default(),
            spell: |variable| format!("${{{}:?}}", <&str>::from(variable)),
            quote: word,
        }
    }

    /// The entered value or else that of the copy, if there is one. An emptied field gives none.
    pub(super) fn resolve(
        &self,
        variable: Variable,
        from_copy: Option<&'t str>,
    ) -> Option<&'t str> {
        let from_copy = from_copy.map(|value| if is_withheld(value) { "" } else { value });
        self.fields.borrow_mut().insert(variable, from_copy);
        match self.entered.and_then(|entered| entered.get(&variable)) {
            // A pasted value often has a space at its end.
            Some(value) => {
                Some(value.trim()).filter(|value| !value.is_empty() && !value.contains('\0'))
            }
            None => from_copy.filter(|value| !value.is_empty()),
        }
    }

    /// An option that most clusters are reached without. If a shared snapshot withholds its value, the option stays,
    /// because the command would otherwise act on the reader's current cluster.
    fn cluster_option(
        &self,
        name: &str,
        variable: Variable,
        from_copy: Option<&'t str>,
        is_asked: bool,
    ) -> String {
        match self.resolve(variable, from_copy) {
            None if is_asked || from_copy.is_some_and(is_withheld) => {
                format!(" {name} {}", self.unset(variable))
            }
            value => option(name, value),
        }
    }

    fn expansion(&self, variable: Variable) -> String {
        self.variables.borrow_mut().insert(variable);
        (self.spell)(variable)
    }

    fn unset(&self, variable: Variable) -> String {
        format!("\"{}\"", self.expansion(variable))
    }

    /// A value that no copy has, as one word.
    pub(super) fn variable(&self, variable: Variable) -> String {
        match self.resolve(variable, None) {
            Some(path) if variable.is_local_path() => path_word(path),
            Some(value) => word(value),
            None => self.unset(variable),
        }
    }

    /// A name as one word. No argument can hold a NUL, so a shell would cut the name there.
    pub fn value(&self, name: Option<&str>, variable: Variable) -> String {
        let name = name.filter(|name| !name.contains('\0'));
        name.map_or_else(|| self.variable(variable), self.quote)
    }

    /// Joins two pairs of a literal prefix and a value into one shell word. An unknown value becomes its variable.
    fn joined(&self, [first, second]: [(&str, Result<&str, Variable>); 2]) -> String {
        let (start, middle) = (first.0, second.0);
        let end = second.1.or_else(|variable| self.resolve(variable, None).ok_or(variable));
        match (first.1, end) {
            (Ok(one), Ok(other)) => word(&format!("{start}{one}{middle}{other}")),
            (Ok(one), Err(other)) => word(&format!("{start}{one}{middle}")) + &self.variable(other),
            (Err(one), Ok(other)) => {
                shell_word(&format!("{start}{}{middle}", self.expansion(one)), other)
            }
            (Err(one), Err(other)) => {
                format!("\"{start}{}{middle}{}\"", self.expansion(one), self.expansion(other))
            }
        }
    }

    /// The path of the copy at `index`. Uses `variable` if the path is unknown, or is a pipe, which cannot be read again.
    pub(super) fn copy(&self, index: usize, variable: Variable) -> String {
        let is_pipe = |path: &str| {
            path == "-"
                || ["/dev/fd/", "/dev/stdin", "/proc/"].iter().any(|start| path.starts_with(start))
        };
        let path = self.target.paths.get(index).filter(|path| !is_pipe(path));
        path.map_or_else(|| self.variable(variable), |path| path_word(path))
    }

    pub(super) fn ignore(&self) -> String {
        let entries = self.target.ignore.iter();
        entries.map(|entry| option("--ignore", Some(entry))).collect()
    }

    pub(super) fn version(&self) -> String {
        option("--kaas-version", self.target.given_version.map(Version::as_str))
    }

    /// Joins `start`, the name of the Helm release, `middle` and `end` into one shell word.
    pub(super) fn release(&self, start: &str, middle: &str, end: Result<&str, Variable>) -> String {
        let release = match &self.target.source {
            Some(Source::Kaas { release, .. }) => Some(release.as_str()),
            _ => None,
        };
        let release = self.resolve(Variable::Release, release).ok_or(Variable::Release);
        self.joined([(start, release), (middle, end)])
    }

    /// The name in a copy holds only for the release of that copy.
    fn stateful_set_name(&self) -> Option<&str> {
        match &self.target.source {
            Some(Source::Kaas { stateful_set, release, .. })
                if self.resolve(Variable::Release, Some(release)) == Some(release) =>
            {
                stateful_set.as_deref()
            }
            _ => None,
        }
    }

    /// Without the name from a copy, the chart's default is assumed here and in [`Self::pod`].
    pub(super) fn stateful_set(&self) -> String {
        match self.stateful_set_name() {
            Some(name) => word(&format!("sts/{name}")),
            None => self.release("sts/", "-", Ok("kaas")),
        }
    }

    pub(super) fn pod(&self, broker: Option<&str>) -> String {
        let broker = broker.or_else(|| self.resolve(Variable::Broker, None));
        let ordinal = broker.and_then(|id| id.strip_prefix("kaas-"));
        match self.stateful_set_name().zip(ordinal) {
            Some((name, ordinal)) => word(&format!("{name}-{ordinal}")),
            None => self.release("", "-", broker.ok_or(Variable::Broker)),
        }
    }

    pub(super) fn file(&self, path: Option<&str>) -> String {
        self.file_or(path, Variable::File)
    }

    pub(super) fn file_or(&self, path: Option<&str>, unknown: Variable) -> String {
        let state = match &self.target.source {
            Some(Source::Kaas { state_directory, .. }) => Some(state_directory.as_str()),
            _ => None,
        };
        let state = self.resolve(Variable::State, state).ok_or(Variable::State);
        self.joined([("", state), ("/", path.ok_or(unknown))])
    }

    /// The options that kubectl, `copy` and `guard` share.
    pub(super) fn scope(&self) -> String {
        self.scope_with("--context")
    }

    /// `context_option` is the program's name for the option that takes the context.
    pub(super) fn scope_with(&self, context_option: &str) -> String {
        let (namespace, context) = match &self.target.source {
            Some(Source::Kaas { namespace, context, .. }) => {
                (namespace.as_deref(), context.as_deref())
            }
            _ => (None, None),
        };
        let is_asked = self.target.asks_for_namespace;
        self.cluster_option("-n", Variable::Namespace, namespace, is_asked)
            + &self.cluster_option(context_option, Variable::Context, context, false)
    }

    /// Runs a program in any one broker pod.
    pub(super) fn in_pod(&self, program: &str) -> String {
        let set = self.stateful_set();
        format!("kubectl{} exec {set} -c broker -- {program}", self.scope())
    }

    pub(super) fn connection(&self) -> String {
        self.connection_with("--command-config")
    }

    /// `login` is the option that takes the file of the login.
    fn connection_with(&self, login: &str) -> String {
        let config = match &self.target.source {
            Some(Source::Kafka { command_config, .. }) => command_config.as_deref(),
            _ => None,
        };
        self.bootstrap() + &self.cluster_option(login, Variable::CommandConfig, config, false)
    }

    pub(super) fn bootstrap(&self) -> String {
        let address = match &self.target.source {
            Some(Source::Kafka { bootstrap_server, .. }) => Some(bootstrap_server.as_str()),
            _ => None,
        };
        let address = self
            .resolve(Variable::Bootstrap, address)
            .map_or_else(|| self.unset(Variable::Bootstrap), self.quote);
        format!("--bootstrap-server {address}")
    }

    /// The options with which `copy`, `guard` and the restore script run Kafka's tools.
    pub(super) fn kafka_options(&self) -> String {
        if !self.target.uses_exec() {
            return self.connection();
        }
        let prefix = self.variable(Variable::KafkaExec);
        format!("--exec {prefix} {}", self.connection())
    }

    /// What stands before and after the name of one of Kafka's scripts.
    pub(super) fn script_affixes(&self) -> (String, &str) {
        let Some(Source::Kafka { script_directory, script_ending, .. }) = &self.target.source
        else {
            return (String::new(), ".sh");
        };
        let directory = script_directory.iter().map(|path| format!("{path}/"));
        (directory.collect(), script_ending)
    }

    /// Runs one of Kafka's scripts.
    pub(super) fn tool(&self, name: &str, arguments: &str) -> String {
        // In Kafka 3, these two tools know only their own names for the option. Kafka 4.4 accepts either.
        let connection = match name {
            "kafka-console-consumer" => self.connection_with("--consumer.config"),
            "kafka-leader-election" => self.connection_with("--admin.config"),
            _ => self.connection(),
        };
        self.script(name, &format!("{connection} {arguments}"))
    }

    /// Like [`Self::tool`], without the options that connect.
    pub(super) fn script(&self, name: &str, arguments: &str) -> String {
        let (directory, ending) = self.script_affixes();
        let call = format!("{directory}{name}{ending} {arguments}");
        if !self.target.uses_exec() {
            return call;
        }
        self.variables.borrow_mut().insert(Variable::KafkaExec);
        self.calls_exec.set(true);
        format!("kafka_exec {call}")
    }
}
