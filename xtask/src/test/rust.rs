//! The checks that Cargo runs.

use std::{process::Command, time::Duration};

use anyhow::{Result, ensure};

use super::{report::Durations, selection::Part};
use crate::{
    build::{MODULES, Profile, cargo_wasm},
    command::{Run as _, cargo, command},
    workspace::{NATIVE, XTASK, root},
};

/// Modules and tests that take too long for the quick test.
const SLOW_TESTS: &[&str] = &[
    // So that a new design rule can be tried without its Chinese words.
    "design::every_word_is_translated_and_every_translation_is_used",
    "deployment::",
    "recorded_deployments::",
    "over_time::",
    "frames::no_frame_of_a_generated_sequence_contradicts_the_simulation",
    "walks::",
    "answer_judge::",
    "review::no_known_bad_rule_is_an_unqualified_gain",
    "assignors_random::",
    "gates::the_gate_stops_at_shown_harm_and_only_there",
    "slides::no_slide_is_cut_or_disagrees_with_its_title",
    "vectors::traces_of_all_vectors_stay_the_same",
    "vectors::vectors_pass_with_every_seed",
    "json::accepts_the_assignments_that_serde_accepts",
    "json::reads_the_slots_that_serde_reads",
    "volume::corruption::analyzes_a_large_malformed_volume",
    "limits::a_blocked_listener_is_found_after_the_memory_for_excerpts_is_used_up",
    "limits::a_rare_line_survives_a_flood_and_counts_stay_exact",
    "recorded::healthy_runs_of_the_development_set_are_healthy",
    "recorded::healthy_runs_of_the_held_out_set_are_healthy",
    "phases::the_arithmetic_of_a_route_leads_to_its_arrow_in_every_phase",
    "explore::verdicts_do_not_depend_on_group_ids",
    "explore::violations_match_the_documented_table",
    "situations::every_repair_and_combination_loses_offsets_where_the_search_finds_a_loss",
    "situations::every_other_rule_loses_offsets_where_the_search_finds_a_loss",
    "event_orders::every_counterexample_about_offsets_has_the_offsets_of_the_model_in_each_row",
    "offsets::table_of_the_rules_has_the_shortest_counterexamples",
    "replay::a_long_run_saves_its_beginning_and_the_page_keeps_its_end",
    "replay::a_page_that_starts_from_a_checkpoint_sees_what_the_lab_does",
];

pub fn fmt() -> Result<()> {
    command("cargo").args(["fmt", "--all", "--check"]).run()
}

/// Cargo targets that have tests.
#[derive(Clone, Copy, PartialEq)]
pub enum Targets {
    Unit,
    Integration,
    /// The page's unit tests.
    Page,
}

impl Targets {
    fn flag(self) -> &'static str {
        match self {
            Self::Unit => "--lib",
            Self::Integration => "--test=integration",
            Self::Page => "--bins",
        }
    }
}

/// Runs the tests of the targets. Of the integration tests, the slow test has [`SLOW_TESTS`] and the quick test all others.
///
/// A filter that names a crate in `src/` selects all of its tests, and compiles only what they use.
pub fn tests(
    targets: &[Targets],
    part: Part,
    filter: Option<&str>,
    durations: &mut Durations,
) -> Result<()> {
    let is_crate = |name: &&str| {
        let layers = ["src/core", "src/stage", "src/tools"];
        layers.iter().any(|layer| root().join(layer).join(name).join("tests").is_dir())
    };
    let package = filter.filter(is_crate).map(|name| format!("--package=orrery-{name}"));
    let (crates, filter) = match &package {
        Some(package) => (vec![package.as_str()], None),
        None => (NATIVE.to_vec(), filter),
    };

    let mut result = Ok(());
    let mut has_tests = false;
    for &target in targets {
        if package.is_some() && target == Targets::Page {
            continue;
        }
        let mut cargo = cargo("test");
        cargo.args(&crates).args([target.flag(), "--no-fail-fast"]).args(filter);
        report_times(&mut cargo);
        if part == Part::Quick {
            cargo.args(SLOW_TESTS.iter().map(|name| format!("--skip={name}")));
        } else if part == Part::Slow && target == Targets::Integration && filter.is_none() {
            cargo.args(SLOW_TESTS);
        }
        let outcome = cargo.run_and_read_lines(|line| {
            has_tests |= line.starts_with("running ") && line != "running 0 tests";
            durations.extend(test_duration(line));
        });
        result = result.and(outcome);
    }
    result?;
    // Cargo reports success when a filter matches nothing.
    let filter = filter.unwrap_or_default();
    ensure!(has_tests, "{filter:?} is not a stage and matches no test");
    Ok(())
}

/// Makes the test harness print each test's time. This ends Cargo's own arguments.
///
/// The option is unstable in the pinned toolchain. The variable that unlocks it is set only for the test
/// binaries, because Cargo would compile some dependencies again if it saw the variable itself.
fn report_times(cargo: &mut Command) {
    if cfg!(unix) {
        cargo.arg(r#"--config=target."cfg(unix)".runner=["env","RUSTC_BOOTSTRAP=1"]"#);
        cargo.args(["--", "-Zunstable-options", "--report-time"]);
    } else {
        cargo.arg("--");
    }
}

/// Reads a line such as `test routing::slots ... ok <0.250s>`.
fn test_duration(line: &str) -> Option<(Duration, String)> {
    let (name, result) = line.strip_prefix("test ")?.split_once(" ... ")?;
    let seconds = result.split_once('<')?.1.strip_suffix("s>")?.parse().ok()?;
    Some((Duration::from_secs_f64(seconds), name.to_owned()))
}

pub fn documentation_examples() -> Result<()> {
    cargo("test").args(NATIVE).args(["--doc", "--no-fail-fast"]).run()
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
        clippy.args(crates).args(["--all-targets", "--", "-Dwarnings"]);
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

#[cfg(test)]
mod tests {
    use super::*;

    fn files_with(text: &str) -> Vec<String> {
        let mut grep = command("git");
        grep.args([
            "grep",
            "--untracked",
            "--files-with-matches",
            "--fixed-strings",
            text,
            "--",
            "*.rs",
            ":!xtask",
        ]);
        let files = grep.read().unwrap_or_default();
        files.lines().map(str::to_owned).collect()
    }

    #[test]
    fn every_slow_name_has_a_test() {
        for path in SLOW_TESTS {
            let definition = match path.rsplit_once("::").unwrap() {
                (module, "") => format!("mod {module};"),
                (_, test) => format!("fn {test}()"),
            };
            assert!(!files_with(&definition).is_empty(), "{path}");
        }
    }

    #[test]
    fn a_result_line_gives_the_duration_of_its_test() {
        let expected = Some((Duration::from_millis(250), "a::b".to_owned()));
        assert_eq!(test_duration("test a::b ... ok <0.250s>"), expected);
        assert_eq!(test_duration("test a::b ... FAILED <0.250s>"), expected);
        assert_eq!(test_duration("test a::b ... ignored, needs <Java>"), None);
    }
}
