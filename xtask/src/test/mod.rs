//! `cargo xtask test`. Every selected check runs once, also after another has failed.

mod artifacts;
mod node;
mod package;
mod report;
mod rust;
mod selection;
mod suites;

use std::{process::ExitCode, thread};

use anyhow::Result;

pub use self::selection::{Part, Stage};
use self::{artifacts::Artifacts, report::Report, selection::Selection};
use crate::{
    command::{Run as _, command, node_tool, when_idle},
    setup,
};

/// Runs the checks that the arguments select and prints a summary.
pub fn run(part: Option<Part>, words: &[String]) -> Result<ExitCode> {
    let selection = Selection::parse(part, words)?;
    let artifacts = Artifacts::new(selection.profile());
    let mut report = Report::default();
    thread::scope(|scope| -> Result<()> {
        for &stage in &selection.stages {
            if stage == Stage::Native && selection.stages.contains(&Stage::Build) {
                // Both compilations have long single-threaded phases, so they overlap well.
                scope.spawn(|| artifacts.build_in_background());
            }
            run_stage(stage, &selection, &artifacts, &mut report);
            if stage == Stage::Build && selection.has_all_lints() {
                // The JavaScript stages often wait. The last two stages report what these commands find.
                let lints = rust::lint_commands()?.into_iter();
                scope.spawn(|| lints.for_each(|lint| _ = when_idle(lint).output()));
            }
        }
        Ok(())
    })?;
    let code = report.finish();
    if selection.part == Part::Quick {
        println!("The release build, the other tests and the lints: cargo xtask test --slow");
    }
    Ok(code)
}

fn run_stage(stage: Stage, selection: &Selection, artifacts: &Artifacts, report: &mut Report) {
    use rust::Targets::{self, Integration, Page, Unit};

    let Selection { part, filter, .. } = *selection;
    let rust_tests = |report: &mut Report, name, quick: &[Targets], slow: &[Targets]| {
        let slow = if part == Part::Quick { &[] } else { slow };
        report
            .tests(name, |durations| rust::tests(&[quick, slow].concat(), part, filter, durations));
    };
    match stage {
        Stage::Fmt => report.check("fmt", rust::fmt),
        Stage::Biome => report.check("biome", || {
            setup::node_modules()?;
            node_tool("biome").args(["ci", "--error-on-warnings"]).run()
        }),
        Stage::Native => {
            rust_tests(report, "native tests", &[Integration], &[Unit, Page]);
            if part != Part::Quick && filter.is_none() {
                report.check("documentation examples", rust::documentation_examples);
                report.check("xtask tests", rust::xtask_tests);
            }
        }
        Stage::Unit => rust_tests(report, "unit tests", &[], &[Unit]),
        Stage::Integration => rust_tests(report, "integration tests", &[Integration], &[]),
        Stage::Web => rust_tests(report, "web tests", &[], &[Page]),
        Stage::Clippy => {
            report.check("clippy", rust::clippy);
            report.check("clippy for Wasm", rust::clippy_wasm);
        }
        Stage::Doc => report.check("rustdoc", rust::doc),
        Stage::Build => {
            report.check("build", || artifacts.build());
            report.tests("tooling tests", |durations| {
                artifacts.build()?;
                let files = suites::TOOLING.files(part)?;
                node::tests(&mut command("node"), files, None, durations)
            });
        }
        Stage::Tsc => report.check("tsc", || {
            // The library imports the generated glue and its types.
            artifacts.build()?;
            node_tool("tsc").run()
        }),
        Stage::Package => {
            for (name, check) in package::CHECKS {
                report.check(name, || check(artifacts.install()?));
            }
            report.tests("package: install methods", |durations| {
                artifacts.build()?;
                let files = suites::INSTALL.files(part)?;
                node::tests(&mut command("node"), files, None, durations)
            });
        }
        Stage::Node => report.tests("node tests", |durations| {
            let mut node = artifacts.install()?.node();
            node::tests(&mut node, suites::NODE.files(part)?, filter, durations)
        }),
        Stage::Browser => report.tests("browser tests", |durations| {
            artifacts.build()?;
            let mut node = command("node");
            node.env("CHROME", setup::browser()?);
            node::tests(&mut node, suites::BROWSER.files(part)?, filter, durations)
        }),
    }
}
