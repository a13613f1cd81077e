//! Runs the lab with real clients, and measures it beside other servers.

use std::process::Command;

use anyhow::{Context as _, Result};

use crate::{
    build::{self, Profile},
    command::{Run as _, command},
    record,
};

/// Runs the interoperability tests whose names match `filter`.
pub fn test(filter: Option<&str>) -> Result<()> {
    require(&[("kcat", "-V"), ("python3", "--version"), ("go", "version")])?;
    node_after_build()?
        .args(["--test", "--test-concurrency=1", "--test-reporter=spec"])
        .args(filter.map(|filter| format!("--test-name-pattern={filter}")))
        .arg("tests/reference/cluster/interop.test.mjs")
        .arg("tests/reference/cluster/transactions.test.mjs")
        .run()
}

/// Runs the published tests of franz-go against the lab.
pub fn suites() -> Result<()> {
    require(&[("go", "version")])?;
    build::run(Profile::Release, None)?;
    command("node").arg("tests/reference/cluster/suites.mjs").run()
}

/// Runs the named parts of the lab's benchmark, or all of them.
pub fn bench(parts: &[String]) -> Result<()> {
    require(&[("go", "version")])?;
    node_after_build()?.arg("benches/lab.mjs").args(parts).run()
}

/// Reports a missing program before the build, which can take minutes.
fn require(programs: &[(&str, &str)]) -> Result<()> {
    for (program, version_argument) in programs {
        command(program)
            .arg(version_argument)
            .read()
            .with_context(|| format!("install {program}: see docs/VECTORS.md"))?;
    }
    Ok(())
}

fn node_after_build() -> Result<Command> {
    let mut node = command("node");
    node.env("KAFKA_CLASSPATH", record::classpath()?);
    build::run(Profile::Release, None)?;
    Ok(node)
}
