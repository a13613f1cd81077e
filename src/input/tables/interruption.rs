//! Recognizes what kubectl, ssh, Docker, a shell or the JVM prints when a tool's output ends early.

use std::sync::LazyLock;

use memchr::memmem::Finder;

use super::pasted::with_plain_spaces;
use crate::text::is_klog;

const STARTS: [&str; 13] = [
    "error: ",
    "Error from server",
    "Error response from daemon",
    "Unable to connect to the server",
    "client_loop: ",
    "packet_write_wait: ",
    "ssh_dispatch_run_fatal: ",
    "Connection reset by ",
    "Connection closed by ",
    "Read from remote host ",
    "Write failed: ",
    "Timeout, server ",
    "Exception in thread \"main\"",
];

/// Whether the line reports an interruption, provided that it follows output.
pub(super) fn is_interruption(line: &str) -> bool {
    let line = &*with_plain_spaces(line);
    STARTS.iter().any(|start| line.starts_with(start))
        || line.ends_with(" closed by remote host.")
        || line.starts_with('E') && is_klog(line.as_bytes())
        || is_signal(line)
}

/// Whether kubectl reports an exit code. It does not end the line that it interrupts.
pub(super) fn has_exit_code(line: &str) -> bool {
    static EXIT: LazyLock<Finder<'_>> =
        LazyLock::new(|| Finder::new("command terminated with exit code "));
    EXIT.find(with_plain_spaces(line).as_bytes()).is_some()
}

/// Matches `Killed` and `run.sh: line 3: 812 Killed java`.
fn is_signal(line: &str) -> bool {
    let is_name = |word| matches!(word, "Killed" | "Terminated");
    is_name(line) || line.contains(": line ") && line.split_whitespace().any(is_name)
}
