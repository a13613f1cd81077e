//! Recognizes what kubectl, ssh, Docker, a shell or the JVM prints when a tool's output ends early.

use std::sync::LazyLock;

use aho_corasick::AhoCorasick;

use super::lines::{is_command, is_noise, time};
use super::pasted::with_plain_spaces;
use crate::text::is_klog;

/// Errors of kubectl, ssh and Docker. No usual id contains them, so they count anywhere in a line.
const PHRASES: [&str; 14] = [
    "command terminated with exit code ",
    "error: unexpected EOF",
    "error: Internal error occurred",
    "Error from server",
    "Error response from daemon",
    "Unable to connect to the server",
    "client_loop: ",
    "packet_write_wait: ",
    "ssh_dispatch_run_fatal: ",
    "Connection reset by ",
    "Connection closed by ",
    " closed by remote host.",
    "Read from remote host ",
    "Timeout, server ",
];
const STARTS: [&str; 7] = [
    "error: ",
    "Write failed: ",
    "zsh: killed",
    "zsh: terminated",
    "Segmentation fault",
    "Terminating due to ",
    "Exception in thread \"main\"",
];
/// kubectl's other log messages also appear in complete output.
const STREAM_ERRORS: [&str; 4] =
    ["unexpected EOF", "connection reset", "broken pipe", "close 1006"];

/// Whether the line reports an interruption, provided that it follows output.
pub(super) fn is_interruption(line: &str) -> bool {
    let line = &*with_plain_spaces(line);
    PHRASES.iter().chain(&STARTS).any(|start| line.starts_with(start))
        || line.ends_with(" closed by remote host.")
        || is_klog(line.as_bytes()) && STREAM_ERRORS.iter().any(|error| line.contains(error))
        || is_signal(line)
}

/// Whether an error continues a line that it has cut. A client's log may quote the same words.
pub(super) fn contains_transport_error(line: &str) -> bool {
    static FINDER: LazyLock<Option<AhoCorasick>> = LazyLock::new(|| AhoCorasick::new(PHRASES).ok());
    let line = &*with_plain_spaces(line);
    FINDER.as_ref().is_some_and(|finder| finder.is_match(line)) && !is_noise(line)
}

/// Whether a text is all that a command wrote which died before its output: an error, perhaps below a time or the command.
pub(crate) fn is_only_interruption(text: &str) -> bool {
    let mut lines =
        text.lines().map(|line| with_plain_spaces(line.trim())).filter(|line| !line.is_empty());
    let is_error = |line: &str| is_interruption(line) || contains_transport_error(line);
    let first = lines.find(|line| is_error(line) || !is_command(line) && time(line).is_none());
    first.is_some_and(|line| is_error(&line)) && lines.all(|line| is_error(&line))
}

/// Matches `Killed` and `run.sh: line 3: 812 Killed java`.
fn is_signal(line: &str) -> bool {
    let words = if line.contains(": line ") { 6 } else { 1 };
    let mut words = line.split_whitespace().take(words);
    words.any(|word| matches!(word, "Killed" | "Terminated"))
}
