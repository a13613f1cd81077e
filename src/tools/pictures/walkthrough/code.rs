//! Divides a step's `code` into labelled blocks of log lines, commands and their output.

use orrery_input::log::{Program, Scanner, Store};
use orrery_model::base::messages::Message;
use orrery_scenario::walkthrough::Step;

use crate::keys;

/// What starts a command.
const PROMPT: &str = "$ ";

/// What stands around the part of a line that the caption is about.
const MARKS: [char; 2] = ['⟦', '⟧'];

/// The parts of a line, and whether each is marked.
pub fn marked_parts(line: &str) -> impl Iterator<Item = (&str, bool)> {
    line.split(MARKS).zip([false, true].into_iter().cycle())
}

pub(super) fn unmarked(line: &str) -> String {
    line.replace(MARKS, "")
}

/// Consecutive lines of one kind.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct CodeBlock<'a> {
    /// Where its lines come from.
    pub kind: CodeKind,
    /// The lines as they are written.
    pub lines: Vec<&'a str>,
}

/// Where a line comes from.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum CodeKind {
    /// A known log message of a broker.
    BrokerLog,
    /// A known log message of a consumer.
    ConsumerLog,
    /// Any other line before the first command.
    Log,
    /// A line that starts with `$ `, and those that continue it after a backslash.
    Command,
    /// Any other line after a command.
    Output,
}

impl CodeKind {
    /// The name that stands beside a block.
    #[must_use]
    pub fn label(self) -> Message {
        Message::new(match self {
            Self::BrokerLog => keys::WALKTHROUGH_BROKER_LOG,
            Self::ConsumerLog => keys::WALKTHROUGH_CONSUMER_LOG,
            Self::Log => keys::WALKTHROUGH_LOG,
            Self::Command => keys::WALKTHROUGH_COMMAND,
            Self::Output => keys::WALKTHROUGH_OUTPUT,
        })
    }

    fn of_log_line(line: &str) -> Self {
        let (mut scanner, mut store) = (Scanner::new(0), Store::default());
        scanner.push(unmarked(line).as_bytes(), &mut store);
        scanner.finish(&mut store);
        match store.events().next().map(|(event, _)| event.program) {
            Some(Program::Kafka | Program::Kaas) => Self::BrokerLog,
            None | Some(Program::Other | Program::Protocol | Program::Any) => Self::Log,
            Some(_) => Self::ConsumerLog,
        }
    }
}

/// The step's `code`, in order.
#[must_use]
pub fn code_blocks(step: &Step) -> Vec<CodeBlock<'_>> {
    let mut blocks = Vec::<CodeBlock<'_>>::new();
    for line in &step.code {
        let previous = blocks.last().and_then(|block| Some((block.kind, block.lines.last()?)));
        let kind = match previous {
            _ if line.starts_with(PROMPT) => CodeKind::Command,
            Some((kind, _)) if line.trim().is_empty() => kind,
            Some((CodeKind::Command, text)) if text.ends_with('\\') => CodeKind::Command,
            Some((CodeKind::Command | CodeKind::Output, _)) => CodeKind::Output,
            _ => CodeKind::of_log_line(line),
        };
        match blocks.last_mut() {
            Some(block) if block.kind == kind => block.lines.push(line),
            _ => blocks.push(CodeBlock { kind, lines: vec![line] }),
        }
    }
    blocks
}
