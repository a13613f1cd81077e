//! Runs other programs, by default in the root of the checkout.

use std::{
    ffi::OsStr,
    io::{BufRead as _, BufReader},
    iter,
    process::{Command, ExitStatus, Stdio},
};

use anyhow::{Context as _, Result, ensure};

use crate::workspace::root;

/// A command without standard input.
pub fn command(program: impl AsRef<OsStr>) -> Command {
    let mut command = Command::new(program);
    command.current_dir(root()).stdin(Stdio::null());
    command
}

/// A Cargo command that fails if Cargo.lock is out of date.
pub fn cargo(verb: &str) -> Command {
    let mut cargo = command("cargo");
    cargo.args([verb, "--locked"]);
    cargo
}

/// An npm command.
pub fn npm(verb: &str) -> Command {
    let mut npm = command(format!("npm{SCRIPT_SUFFIX}"));
    npm.args([verb, "--no-audit", "--no-fund"]);
    npm
}

/// A program from the npm development dependencies.
pub fn node_tool(name: &str) -> Command {
    command(root().join(format!("node_modules/.bin/{name}{SCRIPT_SUFFIX}")))
}

/// The same command at the lowest priority, so that it uses only idle cores.
pub fn when_idle(original: Command) -> Command {
    if !cfg!(unix) {
        return original;
    }
    let mut nice = command("nice");
    nice.args(["-n", "19"]).arg(original.get_program()).args(original.get_args());
    let variables = original.get_envs();
    nice.envs(variables.filter_map(|(name, value)| Some((name, value?))));
    nice
}

/// Runs a command to completion. A failure is an error that quotes the command line.
pub trait Run {
    /// Shows the command line and its output.
    fn run(&mut self) -> Result<()>;

    /// The same, and passes each line of the standard output to `read` too.
    fn run_and_read_lines(&mut self, read: impl FnMut(&str)) -> Result<()>;

    /// Returns the standard output.
    fn read(&mut self) -> Result<String>;
}

impl Run for Command {
    fn run(&mut self) -> Result<()> {
        eprintln!("$ {}", command_line(self));
        let status = self.status().with_context(|| cannot_start(self))?;
        check_status(self, status)
    }

    fn run_and_read_lines(&mut self, mut read: impl FnMut(&str)) -> Result<()> {
        eprintln!("$ {}", command_line(self));
        self.stdout(Stdio::piped());
        let mut child = self.spawn().with_context(|| cannot_start(self))?;
        let stdout = child.stdout.take().context("no standard output")?;
        for line in BufReader::new(stdout).split(b'\n') {
            let line = line?;
            let line = String::from_utf8_lossy(&line);
            println!("{line}");
            read(&line);
        }
        check_status(self, child.wait()?)
    }

    fn read(&mut self) -> Result<String> {
        self.stderr(Stdio::inherit());
        let output = self.output().with_context(|| cannot_start(self))?;
        check_status(self, output.status)?;
        Ok(String::from_utf8_lossy(&output.stdout).into_owned())
    }
}

fn check_status(command: &Command, status: ExitStatus) -> Result<()> {
    ensure!(status.success(), "`{}` failed ({status})", command_line(command));
    Ok(())
}

fn command_line(command: &Command) -> String {
    let words = iter::once(command.get_program()).chain(command.get_args());
    let words: Vec<_> = words.map(OsStr::to_string_lossy).collect();
    words.join(" ")
}

fn cannot_start(command: &Command) -> String {
    let program = command.get_program().to_string_lossy();
    match &*program {
        "node" | "npm" | "npm.cmd" => {
            format!("cannot start {program}: install Node.js 26 or newer")
        }
        _ => format!("cannot start {program}"),
    }
}

/// On Windows, npm and the programs it installs are batch files.
const SCRIPT_SUFFIX: &str = if cfg!(windows) { ".cmd" } else { "" };
