//! The workspace's task runner: `cargo xtask serve | build | release | test | fix | bless | bench | animation`.
//!
//! This crate runs the compilers and the checks. The scripts in `xtask/js` bundle its Wasm output.

mod build;
mod call_graph;
mod command;
mod inline;
mod interop;
mod record;
mod serve;
mod setup;
mod test;
mod workspace;

use std::{fs, path::PathBuf, process::ExitCode};

use anyhow::Result;
use clap::{Parser, Subcommand};

use crate::{
    build::{Part, Profile},
    command::{Run as _, cargo, command, node_tool},
    workspace::{NATIVE, XTASK, root},
};

fn main() -> ExitCode {
    run(Cli::parse().verb).unwrap_or_else(|error| {
        eprintln!("xtask: {error:#}");
        ExitCode::from(2)
    })
}

/// Builds, serves, tests and measures kaas-orrery.
#[derive(Parser)]
#[command(name = "cargo xtask", bin_name = "cargo xtask")]
struct Cli {
    #[command(subcommand)]
    verb: Verb,
}

#[derive(Subcommand)]
enum Verb {
    /// Make a development build of the page and serve it on 127.0.0.1.
    Serve {
        /// A volume to load: a directory or an archive. Default: a demo cluster.
        path: Option<PathBuf>,
        /// Port to listen on. Default: the first free port from 8080.
        #[arg(long)]
        port: Option<u16>,
        /// Open the page in the browser.
        #[arg(long)]
        open: bool,
    },
    /// Build npm/dist, dist/web, dist/hosted and dist/orrery.html, and print their sizes.
    Build {
        /// Make a development build, which compiles sooner and runs slower.
        #[arg(long)]
        dev: bool,
        /// Rebuild one part and take the rest from the previous build.
        #[arg(long, value_name = "PART")]
        only: Option<Part>,
    },
    /// Build, and write the tarball, orrery.html, the static site and SHA256SUMS to dist/release.
    Release,
    /// Run the quick test, the slow test, or the named stages.
    #[command(
        override_usage = "cargo xtask test [--quick | --slow] [STAGE]... [FILTER]",
        after_help = test::Stage::help()
    )]
    Test {
        /// Run only what the quick test has of the stages. Without a stage or a filter, this is the default.
        #[arg(long, conflicts_with = "slow")]
        quick: bool,
        /// Run all that the quick test leaves out: the release build, the other tests and the lints.
        #[arg(long)]
        slow: bool,
        /// Stages, then optionally a crate in src/, or part of the name of a test or of a JavaScript test file.
        #[arg(value_name = "STAGE")]
        words: Vec<String>,
    },
    /// Format the code and apply the automatic fixes of Clippy and Biome.
    Fix,
    /// Rewrite the golden files of the Rust tests. Review the diff before committing it.
    Bless,
    /// Record or compare with Apache Kafka 4.4.0 from Maven Central. Needs JDK 17 and Maven.
    RecordKafka {
        /// Default: coordinator, replay, cluster and deployments.
        #[command(subcommand)]
        part: Option<record::Part>,
    },
    /// Run the benchmarks natively, in Node and in a browser.
    Bench {
        /// Print JSON instead of tables.
        #[arg(long)]
        json: bool,
    },
    /// Run real Kafka clients against the lab. Needs JDK 17, Maven, kcat, Python 3 and Go.
    Interop {
        /// A regular expression that selects tests by name.
        filter: Option<String>,
    },
    /// Run the published tests of franz-go against the lab. Needs Go.
    ClientSuites,
    /// Measure the lab beside Apache Kafka, kfake and bare Node. Needs JDK 17, Maven and Go.
    BenchLab {
        /// Default: all parts. `members` takes ten minutes.
        #[arg(value_name = "PART", value_parser = ["ready", "latency", "members"])]
        parts: Vec<String>,
    },
    /// Make the pictures of the docs, docs/failover.png and docs/protocols.svg, from a development build.
    Animation,
}

fn run(verb: Verb) -> Result<ExitCode> {
    match verb {
        Verb::Serve { path, port, open } => serve::run(path.as_deref(), port, open)?,
        Verb::Build { dev, only } => {
            let profile = if dev { Profile::Dev } else { Profile::Release };
            build::run(profile, only)?;
            print!("{}", build::sizes()?);
        }
        Verb::Release => release()?,
        Verb::Test { quick, slow, words } => {
            let part = match (quick, slow) {
                (true, _) => Some(test::Part::Quick),
                (_, true) => Some(test::Part::Slow),
                _ => None,
            };
            return test::run(part, &words);
        }
        Verb::Fix => fix()?,
        Verb::Bless => bless()?,
        Verb::RecordKafka { part } => record::run(part)?,
        Verb::Bench { json } => bench(json)?,
        Verb::Interop { filter } => interop::test(filter.as_deref())?,
        Verb::ClientSuites => interop::suites()?,
        Verb::BenchLab { parts } => interop::bench(&parts)?,
        Verb::Animation => animation()?,
    }
    Ok(ExitCode::SUCCESS)
}

fn release() -> Result<()> {
    const DIRECTORY: &str = "dist/release";
    build::run(Profile::Release, None)?;
    // The files of another version must not be published with these.
    let directory = root().join(DIRECTORY);
    if directory.exists() {
        fs::remove_dir_all(directory)?;
    }
    command("node").args(["xtask/js/release.js", DIRECTORY]).run()
}

fn fix() -> Result<()> {
    for crates in [NATIVE, XTASK] {
        cargo("clippy")
            .args(crates)
            .args(["--all-targets", "--fix", "--allow-dirty", "--allow-staged"])
            .run()?;
    }
    command("cargo").args(["fmt", "--all"]).run()?;
    setup::node_modules()?;
    node_tool("biome").args(["check", "--write"]).run()
}

fn bless() -> Result<()> {
    cargo("test").args(NATIVE).arg("--test=integration").env("ORRERY_BLESS", "1").run()?;
    println!("Golden files rewritten. Review them with `git diff`.");
    Ok(())
}

/// Runs every benchmark, then reports those that failed or missed a target.
fn bench(json: bool) -> Result<()> {
    let format = json.then_some("--json");
    build::run(Profile::Release, None)?;
    eprint!("{}", build::sizes()?);
    let node = |script| {
        let mut node = command("node");
        node.arg(script).args(format);
        node
    };
    let results = [
        cargo("bench")
            .args(["--package", "kaas-orrery", "--benches", "--no-fail-fast", "--"])
            .args(format)
            .run(),
        node("benches/node.mjs").run(),
        node("benches/logs.mjs").run(),
        node("benches/scale.mjs").run(),
        setup::browser().and_then(|browser| node("benches/page.mjs").env("CHROME", browser).run()),
    ];
    let failures: Vec<_> =
        results.into_iter().filter_map(Result::err).map(|error| format!("{error:#}")).collect();
    anyhow::ensure!(
        failures.is_empty(),
        "benchmarks failed or missed a target:\n{}",
        failures.join("\n")
    );
    Ok(())
}

fn animation() -> Result<()> {
    let browser = setup::browser()?;
    build::run(Profile::Dev, None)?;
    command("node").arg("xtask/js/animation.js").env("CHROME", browser).run()
}
