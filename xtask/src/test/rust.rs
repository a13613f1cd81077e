//! The checks that Cargo runs.

use anyhow::{Result, ensure};

use crate::{
    build::{Profile, cargo_wasm},
    command::{Run as _, cargo, command},
    workspace::{NATIVE, XTASK},
};

pub fn fmt() -> Result<()> {
    command("cargo").args(["fmt", "--all", "--check"]).run()
}

/// Runs the tests of the Cargo targets that the flag `targets` selects.
pub fn tests(targets: &str, filter: Option<&str>) -> Result<()> {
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

pub fn xtask_tests() -> Result<()> {
    cargo("test").args(XTASK).run()
}

pub fn clippy() -> Result<()> {
    for crates in [NATIVE, XTASK] {
        cargo("clippy")
            .args(crates)
            .args(["--all-targets", "--", "-Dwarnings"])
            .run()?;
    }
    Ok(())
}

/// Uses the release profile to reuse the macros and build scripts of the release build.
pub fn clippy_wasm() -> Result<()> {
    cargo_wasm("clippy", Profile::Release)?
        .args(["--", "-Dwarnings"])
        .run()
}

/// Documents the product for Wasm, to reuse the dependencies that [`clippy_wasm`] has checked.
pub fn doc() -> Result<()> {
    for doc in [
        &mut cargo_wasm("doc", Profile::Release)?,
        cargo("doc").args(XTASK),
    ] {
        doc.args(["--no-deps", "--document-private-items"])
            .env("RUSTDOCFLAGS", "-Dwarnings")
            .run()?;
    }
    Ok(())
}
