//! `cargo xtask record-kafka`: runs Apache Kafka's released classes with the harness in `tests/reference`.

use std::{
    env, fs,
    path::{Path, PathBuf},
    process::Command,
    time::UNIX_EPOCH,
};

use anyhow::{Context as _, Result};
use clap::Subcommand;

use crate::{
    build::{self, Profile},
    command::{Run as _, cargo, command},
    workspace::{NATIVE, root, target_dir},
};

/// The number of runs in `tests/vectors/kafka-consumer`: 15 of each theme.
const COMMITTED_RUNS: u32 = 225;

/// The recorded deployments in `tests/cases/kafka-runs`.
const DEPLOYMENTS: [&str; 4] = [
    "deployments",
    "deployments-with-records",
    "deployments-varying-development",
    "deployments-varying-held-out",
];

/// What to record or compare.
#[derive(Subcommand)]
pub enum Part {
    /// Record tests/vectors/kafka-consumer from the coordinator in virtual time.
    Coordinator,
    /// Play all Kafka vectors and assignor tables, and write what differs to tests/superseding.
    Replay,
    /// Record new seeds under target/, and count the runs in which the model differs.
    Fresh {
        /// The number of runs.
        #[arg(long, default_value_t = 1000)]
        count: u32,
        /// The first seed. Default: the Unix time.
        #[arg(long)]
        seed: Option<u64>,
    },
    /// Play a scenario, or a directory of them, and print where Kafka differs.
    Check { path: PathBuf },
    /// Time the same requests on Kafka's coordinator and on the model.
    Bench,
    /// Record tests/cases/kafka-runs on a three-broker cluster.
    Cluster,
    /// Record tests/cases/kafka-runs/deployments*.json: rolling deployments of Java consumers.
    Deployments {
        /// The files to record, such as deployments-with-records. Default: all.
        files: Vec<String>,
    },
    /// Record tests/cases/kafka-runs/schedules: generated schedules of Java consumers.
    Schedules {
        /// The batches to record, such as development-0. Default: all.
        batches: Vec<String>,
    },
    /// Record tests/cases/kafka-runs/elections.json: leaders, ISRs and ELRs as brokers stop and return.
    Elections,
    /// Record tests/cases/rehearsals: cause incidents, run the printed steps and count the unread records.
    Rehearsals {
        /// Parts of the names of the rehearsals to record, such as kafka- or static-members. Default: all.
        names: Vec<String>,
    },
    /// Record tests/cases/guard/steps: stop nodes as a seed draws it, under guard and beside a producer and a consumer.
    Steps {
        /// The clusters to record: combined, dedicated or in-use. Default: all.
        layouts: Vec<String>,
    },
    /// Record the logs of injected faults. Also needs python3 and kcat.
    Logs,
    /// Record the logs of Go and Python clients against the lab. Also needs go and python3.
    ClientLogs,
    /// Record tests/cases/logs/healthy: runs of each client and of the brokers without a fault. Also needs go and python3.
    HealthyLogs {
        /// The beginnings of the names of the cases to record. Default: all.
        cases: Vec<String>,
    },
    /// List the log statements of the published clients and brokers, and name those that the vocabulary
    /// does not classify. Also needs go and python3.
    Statements {
        /// The programs to list again, such as sarama. Default: all.
        programs: Vec<String>,
    },
    /// Record the client script that the lab's test replays.
    Script,
}

/// Runs one part, or those that record the model's references.
pub fn run(part: Option<Part>) -> Result<()> {
    let classpath = classpath()?;
    match part {
        Some(part) => run_part(&part, &classpath),
        None => [
            Part::Coordinator,
            Part::Replay,
            Part::Cluster,
            Part::Deployments { files: Vec::new() },
        ]
        .iter()
        .try_for_each(|part| run_part(part, &classpath)),
    }
}

fn run_part(part: &Part, classpath: &str) -> Result<()> {
    let node = |name: &str, arguments: &[String]| {
        command("node")
            .arg(format!("tests/reference/cluster/record-{name}.mjs"))
            .args(arguments)
            .env("KAFKA_CLASSPATH", classpath)
            .run()
    };
    match part {
        Part::Coordinator => replace("tests/vectors/kafka-consumer", |staging| {
            generate(classpath, "generate", staging, 0, COMMITTED_RUNS)
        }),
        Part::Replay => replace("tests/superseding", |staging| {
            harness(classpath).args(["replay", "tests"]).arg(staging).run()
        }),
        Part::Fresh { count, seed } => {
            let directory = target_dir().join("reference/fresh");
            clear(&directory)?;
            generate(
                classpath,
                "survey",
                &directory,
                seed.unwrap_or(UNIX_EPOCH.elapsed()?.as_secs()),
                *count,
            )?;
            cargo("test")
                .args(NATIVE)
                .args(["--test=integration", "--", "--ignored", "--nocapture", "fresh_recordings"])
                .env("ORRERY_RECORDINGS", directory)
                .run()
        }
        Part::Check { path } => {
            harness(classpath).arg("check").arg(std::path::absolute(path)?).run()
        }
        Part::Bench => cargo("bench")
            .args(["--package=kaas-orrery", "--bench=consumer_groups"])
            .env("KAFKA_CLASSPATH", classpath)
            .run(),
        Part::Cluster => node("runs", &[]),
        Part::Deployments { files } => {
            let all = DEPLOYMENTS.map(str::to_owned);
            let files = if files.is_empty() { &all } else { &files[..] };
            (files.chunks(1)).try_for_each(|file| node("deployments", file))
        }
        Part::Schedules { batches } => {
            build::run(Profile::Release, None)?;
            node("schedules", batches)
        }
        Part::Elections => node("elections", &[]),
        Part::Rehearsals { names } => {
            build::run(Profile::Release, None)?;
            node("rehearsals", names)
        }
        Part::Steps { layouts } => {
            build::run(Profile::Release, None)?;
            node("steps", layouts)
        }
        Part::Logs => node("logs", &[]),
        Part::ClientLogs => {
            build::run(Profile::Release, None)?;
            node("client-logs", &[])
        }
        Part::HealthyLogs { cases } => node("healthy-logs", cases),
        Part::Statements { programs } => {
            command("node")
                .arg("tests/reference/vocabulary/list-statements.mjs")
                .args(programs)
                .run()?;
            cargo("test")
                .args(NATIVE)
                .args(["--test=integration", "every_listed_statement_is_classified"])
                .run()
                .context(
                    "give each statement named above a row in src/tools/input/log/vocabulary.tsv",
                )
        }
        Part::Script => node("script", &[]),
    }
}

/// Compiles `tests/reference` and returns its class path, with Kafka's jars.
pub fn classpath() -> Result<String> {
    let classes = target_dir().join("reference/classes");
    let jars = target_dir().join("reference/jars.txt");
    clear(&classes)?;
    command(if cfg!(windows) { "mvn.cmd" } else { "mvn" })
        .args([
            "--batch-mode",
            "--quiet",
            "--file",
            "tests/reference/pom.xml",
            "dependency:build-classpath",
        ])
        .arg(format!("-Dmdep.outputFile={}", jars.display()))
        .run()
        .context("cannot get Kafka's jars; this needs Maven and JDK 17")?;
    let jars = fs::read_to_string(jars)?;
    let classpath = env::join_paths(env::split_paths(jars.trim()).chain([classes.clone()]))?;
    command("javac")
        .args(["-proc:none", "-encoding", "UTF-8", "-d"])
        .arg(classes)
        .args(files_under(&root().join("tests/reference/src"), "java")?)
        .env("CLASSPATH", &classpath)
        .read()?;
    Ok(classpath.to_string_lossy().into_owned())
}

fn files_under(directory: &Path, extension: &str) -> Result<Vec<PathBuf>> {
    let mut files = Vec::new();
    for entry in fs::read_dir(directory)? {
        let path = entry?.path();
        if path.is_dir() {
            files.extend(files_under(&path, extension)?);
        } else if path.extension().is_some_and(|own| own == extension) {
            files.push(path);
        }
    }
    Ok(files)
}

/// Replaces a directory of committed recordings, but only after `record` has succeeded.
fn replace(committed: &str, record: impl FnOnce(&Path) -> Result<()>) -> Result<()> {
    let staging = target_dir().join("reference/staging");
    clear(&staging)?;
    record(&staging)?;
    let committed = root().join(committed);
    clear(&committed)?;
    // A rename would fail if the target directory is on another file system.
    for file in files_under(&staging, "json")? {
        let copy = committed.join(file.strip_prefix(&staging)?);
        fs::create_dir_all(copy.parent().unwrap_or(&committed))?;
        fs::copy(file, copy)?;
    }
    Ok(())
}

fn generate(
    classpath: &str,
    verb: &str,
    directory: &Path,
    first_seed: u64,
    count: u32,
) -> Result<()> {
    harness(classpath)
        .arg(verb)
        .arg(directory)
        .args([first_seed.to_string(), count.to_string()])
        .run()
}

fn harness(classpath: &str) -> Command {
    let mut java = command("java");
    java.args(["-XX:TieredStopAtLevel=1", "-Dlog4j2.level=OFF", "orrery.coordinator.Main"])
        .env("CLASSPATH", classpath);
    java
}

/// Leaves an empty directory.
fn clear(directory: &Path) -> Result<()> {
    if directory.exists() {
        fs::remove_dir_all(directory)?;
    }
    Ok(fs::create_dir_all(directory)?)
}
