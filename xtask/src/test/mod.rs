//! `cargo xtask test`. Every selected check runs once, also after another has failed.

mod node;
mod package;
mod rust;
mod selection;

use std::{cell::OnceCell, process::ExitCode, thread, time::Instant};

use anyhow::{Result, anyhow};

pub use self::selection::Stage;
use self::{package::Installed, selection::Selection};
use crate::{
    build::{self, Profile},
    command::{Run as _, command, node_tool, when_idle},
    setup,
};

/// Runs the checks that the arguments select and prints a summary.
pub fn run(words: &[String]) -> Result<ExitCode> {
    let Selection { stages, filter } = Selection::parse(words)?;
    let release = stages.contains(&Stage::Build) || stages.contains(&Stage::Package);
    let artifacts = Artifacts {
        profile: if release {
            Profile::Release
        } else {
            Profile::Dev
        },
        built: OnceCell::new(),
        installed: OnceCell::new(),
    };
    let mut report = Report::default();
    thread::scope(|scope| -> Result<()> {
        if release && stages.contains(&Stage::Native) {
            // Both compilations have long single-threaded phases, so they overlap well. The build
            // stage issues the same command and shows its diagnostics.
            let mut compile = build::cargo_wasm("build", &build::MODULES, Profile::Release)?;
            scope.spawn(move || compile.output());
        }
        for &stage in &stages {
            run_stage(stage, filter, &artifacts, &mut report);
            if stage == Stage::Build && words.is_empty() {
                // The JavaScript stages often wait. The last two stages report what these commands find.
                let lints = rust::lint_commands()?.into_iter();
                scope.spawn(|| lints.for_each(|lint| _ = when_idle(lint).output()));
            }
        }
        Ok(())
    })?;
    Ok(report.finish())
}

fn run_stage(stage: Stage, filter: Option<&str>, artifacts: &Artifacts, report: &mut Report) {
    match stage {
        Stage::Fmt => report.check("fmt", rust::fmt),
        Stage::Biome => report.check("biome", || {
            setup::node_modules()?;
            node_tool("biome").args(["ci", "--error-on-warnings"]).run()
        }),
        Stage::Native => {
            report.check("native tests", || rust::tests("--tests", filter));
            if filter.is_none() {
                report.check("documentation examples", || rust::tests("--doc", None));
                report.check("xtask tests", rust::xtask_tests);
            }
        }
        Stage::Unit => report.check("unit tests", || rust::tests("--lib", filter)),
        Stage::Integration => report.check("integration tests", || {
            rust::tests("--test=integration", filter)
        }),
        Stage::Web => report.check("web tests", || rust::tests("--bins", filter)),
        Stage::Clippy => {
            report.check("clippy", rust::clippy);
            report.check("clippy for Wasm", rust::clippy_wasm);
        }
        Stage::Doc => report.check("rustdoc", rust::doc),
        Stage::Build => {
            report.check("build", || artifacts.build());
            report.check("tooling tests", || {
                artifacts.build()?;
                node::tests(&mut command("node"), "tests/tooling", None)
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
        }
        Stage::Node => report.check("node tests", || {
            artifacts.install()?.node_tests("node".as_ref(), filter)
        }),
        Stage::Browser => report.check("browser tests", || {
            artifacts.build()?;
            let mut node = command("node");
            node::tests(node.env("CHROME", setup::browser()?), "tests/e2e", filter)
        }),
    }
}

/// What several stages need. Each artifact is made at most once, when a check first asks for it.
struct Artifacts {
    profile: Profile,
    built: OnceCell<Result<()>>,
    installed: OnceCell<Result<Installed>>,
}

impl Artifacts {
    fn build(&self) -> Result<()> {
        let build = || build::run(self.profile, None).map(|sizes| print!("{sizes}"));
        once(&self.built, build).copied()
    }

    fn install(&self) -> Result<&Installed> {
        self.build()?;
        once(&self.installed, Installed::new)
    }
}

fn once<T>(cell: &OnceCell<Result<T>>, make: impl FnOnce() -> Result<T>) -> Result<&T> {
    let result = cell.get_or_init(make).as_ref();
    result.map_err(|error| anyhow!("{error:#}"))
}

#[derive(Default)]
struct Report {
    lines: Vec<String>,
    failed: usize,
}

impl Report {
    fn check(&mut self, name: &str, check: impl FnOnce() -> Result<()>) {
        println!("\n=== {name}");
        let start = Instant::now();
        let result = check();
        let seconds = start.elapsed().as_secs_f32();
        self.lines.push(match result {
            Ok(()) => format!("ok      {name} ({seconds:.1} s)"),
            Err(error) => {
                self.failed += 1;
                eprintln!("FAILED: {name}: {error:#}");
                format!("FAILED  {name} ({seconds:.1} s): {error:#}")
            }
        });
    }

    fn finish(self) -> ExitCode {
        let Self { lines, failed } = self;
        println!("\n{}", lines.join("\n"));
        println!("{} passed, {failed} failed", lines.len() - failed);
        if failed == 0 {
            ExitCode::SUCCESS
        } else {
            ExitCode::FAILURE
        }
    }
}
