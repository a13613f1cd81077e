//! The arguments of `cargo xtask test`: which stages run, and which tests within them.

use std::collections::BTreeSet;

use anyhow::{Result, anyhow, ensure};
use clap::ValueEnum;

/// A group of checks. Stages run in this order.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, ValueEnum)]
pub enum Stage {
    /// rustfmt.
    Fmt,
    /// Formatting and lints for JavaScript and TypeScript.
    Biome,
    /// All Rust tests and documentation examples.
    Native,
    /// Part of native: the core's unit tests.
    Unit,
    /// Part of native: the tests in src/*/tests and tests/integration.
    Integration,
    /// Part of native: the page's unit tests.
    Web,
    /// The release build, and tests/tooling.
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
        let mut help = "Stages:".to_owned();
        for stage in Self::value_variants()
            .iter()
            .filter_map(Self::to_possible_value)
        {
            let about = stage.get_help().cloned().unwrap_or_default();
            help += &format!("\n  {:<13}{about}", stage.get_name());
        }
        help
    }

    fn is_part_of_native(self) -> bool {
        matches!(self, Self::Unit | Self::Integration | Self::Web)
    }

    fn takes_filter(self) -> bool {
        self.is_part_of_native() || matches!(self, Self::Native | Self::Node | Self::Browser)
    }
}

/// The stages to run, and the text that selects tests within them.
#[derive(Debug)]
pub struct Selection<'a> {
    pub stages: BTreeSet<Stage>,
    pub filter: Option<&'a str>,
}

impl<'a> Selection<'a> {
    /// Parses `[STAGE]... [FILTER]`. A filter without a stage applies to `native`.
    pub fn parse(words: &'a [impl AsRef<str>]) -> Result<Self> {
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
        if words.is_empty() {
            stages.extend(Stage::value_variants());
        } else if stages.is_empty() {
            stages.insert(Stage::Native);
        }
        if stages.contains(&Stage::Native) {
            stages.retain(|stage| !stage.is_part_of_native());
        }
        if let Some(word) = filter {
            ensure!(
                stages.iter().any(|stage| stage.takes_filter()),
                unknown(word)
            );
        }
        Ok(Self { stages, filter })
    }
}

#[cfg(test)]
mod tests {
    use super::{Stage::*, *};

    #[test]
    fn no_arguments_select_every_check_once() {
        let selection = Selection::parse(&[""; 0]).unwrap();
        let all = [
            Fmt, Biome, Native, Build, Tsc, Package, Node, Browser, Clippy, Doc,
        ];
        assert_eq!(selection.stages, all.into());
        assert_eq!(selection.filter, None);
    }

    #[test]
    fn the_jobs_of_the_workflow_run_every_stage() {
        let workflow = include_str!("../../../.github/workflows/release.yml");
        let jobs = workflow
            .lines()
            .filter_map(|line| line.split_once(" stages: ")?.1.strip_suffix(" }"));
        let words = Vec::from_iter(jobs.flat_map(str::split_whitespace));
        assert!(!words.is_empty());
        let all = Selection::parse(&[""; 0]).unwrap().stages;
        assert_eq!(Selection::parse(&words).unwrap().stages, all);
    }

    #[test]
    fn the_last_word_is_a_filter_unless_it_names_a_stage() {
        for (words, stages, filter) in [
            (vec!["node", "fmt"], vec![Fmt, Node], None),
            (vec!["browser", "page"], vec![Browser], Some("page")),
            (vec!["sweep"], vec![Native], Some("sweep")),
        ] {
            let selection = Selection::parse(&words).unwrap();
            assert_eq!(Vec::from_iter(selection.stages), stages);
            assert_eq!(selection.filter, filter);
        }
    }

    #[test]
    fn a_mistyped_stage_is_an_error() {
        for words in [["clipy", "native"], ["fmt", "clipy"]] {
            let error = Selection::parse(&words).unwrap_err().to_string();
            assert_eq!(error.lines().next(), Some("unknown stage \"clipy\""));
        }
    }
}
