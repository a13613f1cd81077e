//! The arguments of `cargo xtask test`: which part and which stages run, and which tests within them.

use std::collections::BTreeSet;

use anyhow::{Result, anyhow, bail, ensure};
use clap::ValueEnum;

use crate::build::Profile;

/// A group of checks. Stages run in this order.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, ValueEnum)]
pub enum Stage {
    /// rustfmt.
    Fmt,
    /// Formatting and lints for JavaScript and TypeScript.
    Biome,
    /// All Rust tests and documentation examples.
    Native,
    /// Part of native: the unit tests in src/.
    Unit,
    /// Part of native: the tests in src/*/*/tests and tests/integration.
    Integration,
    /// Part of native: the page's unit tests.
    Web,
    /// The build, and tests/tooling.
    Build,
    /// Type checks for JavaScript and TypeScript.
    Tsc,
    /// The packed package, and tests/install.
    Package,
    /// tests/node, against the installed package.
    Node,
    /// tests/e2e, in Chromium.
    Browser,
    /// Rust lints for the host and for Wasm, with warnings denied.
    Clippy,
    /// rustdoc, with warnings denied.
    Doc,
}

impl Stage {
    /// The list of stages for `--help`.
    pub fn help() -> String {
        let mut help = "Stages, with the test that runs them:".to_owned();
        for stage in Self::value_variants() {
            let part = match stage.part() {
                Part::Quick => "quick",
                Part::Slow => "slow",
                Part::Both => "both",
            };
            let value = stage.to_possible_value().unwrap_or_default();
            let about = value.get_help().cloned().unwrap_or_default();
            help += &format!("\n  {:<13}{part:<7}{about}", stage.name());
        }
        help + "\n\nA named stage runs its quick and its slow part. A filter alone applies to native.\n\
                Example: cargo xtask test browser playback"
    }

    fn name(self) -> String {
        format!("{self:?}").to_lowercase()
    }

    /// The part that runs this stage. With [`Part::Both`], each runs its share of the stage's tests.
    fn part(self) -> Part {
        match self {
            Self::Fmt | Self::Biome => Part::Quick,
            Self::Unit | Self::Web | Self::Tsc | Self::Package | Self::Clippy | Self::Doc => {
                Part::Slow
            }
            Self::Native | Self::Integration | Self::Build | Self::Node | Self::Browser => {
                Part::Both
            }
        }
    }

    fn is_in(self, part: Part) -> bool {
        part == Part::Both || [part, Part::Both].contains(&self.part())
    }

    fn is_part_of_native(self) -> bool {
        matches!(self, Self::Unit | Self::Integration | Self::Web)
    }

    fn takes_filter(self) -> bool {
        self.is_part_of_native() || matches!(self, Self::Native | Self::Node | Self::Browser)
    }
}

/// A part of the checks.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Part {
    /// Proves from development builds that the product works.
    Quick,
    /// All that the quick test leaves out.
    Slow,
    /// All checks of the named stages.
    Both,
}

/// The stages to run, their part, and the text that selects tests within them.
#[derive(Debug)]
pub struct Selection<'a> {
    pub stages: BTreeSet<Stage>,
    pub part: Part,
    pub filter: Option<&'a str>,
}

impl<'a> Selection<'a> {
    /// Parses `[STAGE]... [FILTER]`. A filter without a stage applies to `native`.
    ///
    /// Unless `part` says otherwise, no words select the quick test, and a named stage runs whole.
    pub fn parse(part: Option<Part>, words: &'a [impl AsRef<str>]) -> Result<Self> {
        let unknown = |word: &str| anyhow!("unknown stage {word:?}\n\n{}", Stage::help());
        let mut stages = BTreeSet::new();
        let mut filter = None;
        for (index, word) in words.iter().map(AsRef::as_ref).enumerate() {
            match Stage::from_str(word, false) {
                Ok(stage) => _ = stages.insert(stage),
                Err(_) if index + 1 == words.len() => filter = Some(word),
                Err(_) => return Err(unknown(word)),
            }
        }
        let default_part = if words.is_empty() { Part::Quick } else { Part::Both };
        let part = part.unwrap_or(default_part);
        if words.is_empty() {
            stages.extend(Stage::value_variants().iter().filter(|stage| stage.is_in(part)));
        } else if stages.is_empty() {
            stages.insert(Stage::Native);
        }
        if let Some(stage) = stages.iter().find(|stage| !stage.is_in(part)) {
            bail!(
                "the stage {} belongs to the other part: leave out --quick and --slow",
                stage.name()
            );
        }
        if stages.contains(&Stage::Native) {
            stages.retain(|stage| !stage.is_part_of_native());
        }
        if let Some(word) = filter {
            ensure!(stages.iter().any(|stage| stage.takes_filter()), unknown(word));
        }
        Ok(Self { stages, part, filter })
    }

    /// The build that the JavaScript stages test.
    pub fn profile(&self) -> Profile {
        let needs_release =
            self.stages.contains(&Stage::Build) || self.stages.contains(&Stage::Package);
        match self.part {
            Part::Slow => Profile::Release,
            Part::Both if needs_release => Profile::Release,
            Part::Both | Part::Quick => Profile::Dev,
        }
    }

    pub fn has_all_lints(&self) -> bool {
        self.stages.contains(&Stage::Clippy) && self.stages.contains(&Stage::Doc)
    }
}

#[cfg(test)]
mod tests {
    use super::{Stage::*, *};

    fn stages_of(part: Part) -> BTreeSet<Stage> {
        Selection::parse(Some(part), &[""; 0]).unwrap().stages
    }

    #[test]
    fn no_arguments_select_the_quick_test_on_a_development_build() {
        let selection = Selection::parse(None, &[""; 0]).unwrap();
        let quick = [Fmt, Biome, Native, Build, Node, Browser];
        assert_eq!(selection.stages, quick.into());
        assert_eq!((selection.part, selection.filter), (Part::Quick, None));
        assert_eq!(selection.profile(), Profile::Dev);
    }

    #[test]
    fn the_two_parts_have_every_stage() {
        let all = [Fmt, Biome, Native, Build, Tsc, Package, Node, Browser, Clippy, Doc];
        assert_eq!(stages_of(Part::Both), all.into());
        assert_eq!(&stages_of(Part::Quick) | &stages_of(Part::Slow), all.into());
    }

    #[test]
    fn a_named_stage_runs_whole_unless_a_part_is_given() {
        for (given, word, part, profile) in [
            (None, "node", Part::Both, Profile::Dev),
            (None, "build", Part::Both, Profile::Release),
            (Some(Part::Quick), "build", Part::Quick, Profile::Dev),
            (Some(Part::Slow), "node", Part::Slow, Profile::Release),
        ] {
            let words = [word];
            let selection = Selection::parse(given, &words).unwrap();
            assert_eq!((selection.part, selection.profile()), (part, profile));
        }
        assert!(Selection::parse(Some(Part::Quick), &["clippy"]).is_err());
    }

    #[test]
    fn ci_runs_both_parts() {
        let script = include_str!("../../../.ci/run");
        let calls = Vec::from_iter(script.lines().filter(|line| line.starts_with("cargo ")));
        assert_eq!(calls, ["cargo xtask test", "cargo xtask test --slow"]);
    }

    #[test]
    fn the_jobs_of_the_workflow_run_both_parts() {
        let workflow = include_str!("../../../.github/workflows/release.yml");
        for call in ["cargo xtask test", "cargo xtask test --slow ${{ matrix.stages }}"] {
            assert!(workflow.contains(&format!("- run: {call}\n")), "{call}");
        }
        let jobs =
            workflow.lines().filter_map(|line| line.split_once(" stages: ")?.1.strip_suffix(" }"));
        let words = Vec::from_iter(jobs.flat_map(str::split_whitespace));
        assert!(!words.is_empty());
        let selection = Selection::parse(Some(Part::Slow), &words).unwrap();
        assert_eq!(selection.stages, stages_of(Part::Slow));
    }

    #[test]
    fn the_last_word_is_a_filter_unless_it_names_a_stage() {
        for (words, stages, filter) in [
            (vec!["node", "fmt"], vec![Fmt, Node], None),
            (vec!["browser", "page"], vec![Browser], Some("page")),
            (vec!["sweep"], vec![Native], Some("sweep")),
        ] {
            let selection = Selection::parse(None, &words).unwrap();
            assert_eq!(Vec::from_iter(selection.stages), stages);
            assert_eq!(selection.filter, filter);
        }
    }

    #[test]
    fn a_mistyped_stage_is_an_error() {
        for words in [["clipy", "native"], ["fmt", "clipy"]] {
            let error = Selection::parse(None, &words).unwrap_err().to_string();
            assert_eq!(error.lines().next(), Some("unknown stage \"clipy\""));
        }
    }
}
