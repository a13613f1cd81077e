//! The checks that Cargo runs.

use std::process::Command;

use anyhow::{Result, ensure};

use crate::{
    build::{MODULES, Profile, cargo_wasm},
    command::{Run as _, cargo, command},
    workspace::{NATIVE, XTASK, root},
};

pub fn fmt() -> Result<()> {
    command("cargo").args(["fmt", "--all", "--check"]).run()
}

/// Runs the tests of the Cargo targets that the flag `targets` selects.
///
/// A filter that names a crate of the core selects all of its tests, and compiles only what they use.
pub fn tests(targets: &str, filter: Option<&str>) -> Result<()> {
    let is_crate = |name: &&str| root().join("src").join(name).join("tests").is_dir();
    let is_integration = matches!(targets, "--tests" | "--test=integration");
    if let Some(name) = filter.filter(is_crate).filter(|_| is_integration) {
        let package = format!("--package=orrery-{name}");
        return cargo("test")
            .args([&package, targets, "--no-fail-fast"])
            .run();
    }
    let cargo_test = || {
        let mut cargo = cargo("test");
        cargo.args(NATIVE).args([targets, "--no-fail-fast"]);
        cargo.args(filter);
        cargo
    };
    // Cargo reports success when a filter matches nothing.
    if let Some(filter) = filter {
        let list = cargo_test().args(["--", "--list"]).read()?;
        ensure!(
            list.lines().any(|line| line.ends_with(": test")),
            "{filter:?} is not a stage and matches no test"
        );
    }
    cargo_test().run()
}

/// The profile `test` optimises some of xtask's dependencies, so it would compile them again.
pub fn xtask_tests() -> Result<()> {
    cargo("test").args(XTASK).arg("--profile=dev").run()
}

pub fn clippy() -> Result<()> {
    clippy_commands().iter_mut().try_for_each(Command::run)
}

pub fn clippy_wasm() -> Result<()> {
    clippy_wasm_command()?.run()
}

pub fn doc() -> Result<()> {
    doc_commands().iter_mut().try_for_each(Command::run)
}

/// The commands of the `clippy` and `doc` stages. Cargo keeps their results for the next call.
pub fn lint_commands() -> Result<Vec<Command>> {
    let mut commands = Vec::from(clippy_commands());
    commands.push(clippy_wasm_command()?);
    commands.extend(doc_commands());
    Ok(commands)
}

fn clippy_commands() -> [Command; 2] {
    [NATIVE, XTASK].map(|crates| {
        let mut clippy = cargo("clippy");
        clippy
            .args(crates)
            .args(["--all-targets", "--", "-Dwarnings"]);
        clippy
    })
}

/// Lints the code as it ships. The release profile reuses the macros and build scripts of the release build.
fn clippy_wasm_command() -> Result<Command> {
    let mut clippy = cargo_wasm("clippy", &MODULES, Profile::Release)?;
    clippy.args(["--", "-Dwarnings"]);
    Ok(clippy)
}

fn doc_commands() -> [Command; 2] {
    [NATIVE, XTASK].map(|crates| {
        let mut doc = cargo("doc");
        doc.args(crates)
            .args(["--no-deps", "--document-private-items"])
            .env("RUSTDOCFLAGS", "-Dwarnings");
        doc
    })
}
