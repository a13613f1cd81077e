//! Writes the TypeScript types of the results, npm/results.d.ts.

use std::any::TypeId;
use std::collections::BTreeMap;

use orrery_analysis::registry::findings_in;
use orrery_measure::answer::{Metric, System};
use orrery_model::assignor::{self, Assignor, Exception, Why};
use orrery_model::protocol::event::{ClusterEvent, EventName};
use orrery_model::protocol::rules::RuleId;
use orrery_model::{client, kaas, kafka};
use orrery_results::{analyze, diagnose, diff, drill, explain, plan, review, runbook, simulation};
use orrery_scenario::{ClusterAnswer, state};
use orrery_testing::golden;
use regex::{Captures, Regex};
use strum::{EnumMessage, VariantArray, VariantNames};
use ts_rs::{Config, TS, TypeVisitor};

const HEAD: &str = r#"// The types of the results. src/tools/results/tests/types.rs generates this file from their Rust structs.
import type { Assignment, DesignRules } from "./types.js";

/** The named values of a sentence. */
export type MessageArgs = Record<string, string | number>;

/** A system or scenario of `twins`, a run of `compareDeployment`, the second snapshot of `diff`, or a run of a replay. */
export type Side = Flavor | "first" | "second" | "after" | "original" | "fixed" | `${RebalanceProtocol}${"" | "-static"}`;
"#;

struct Declarations(Config, BTreeMap<String, (TypeId, String)>);

impl TypeVisitor for Declarations {
    fn visit<T: TS + 'static + ?Sized>(&mut self) {
        let name = T::output_path().map(|_| T::ident(&self.0));
        let Some(name) = name.filter(|name| name != "string") else {
            return;
        };
        if let Some((id, _)) = self.1.get(&name) {
            return assert_eq!(*id, TypeId::of::<T>(), "two types are named {name}");
        }
        let text = format!("{}export {}", T::docs().unwrap_or_default(), T::decl(&self.0));
        self.1.insert(name, (TypeId::of::<T>(), text));
        T::visit_dependencies(self);
    }
}

fn union<S: AsRef<str>>(name: &str, words: impl IntoIterator<Item = S>) -> String {
    let mut words =
        Vec::from_iter(words.into_iter().map(|word| format!("\n  | {:?}", word.as_ref())));
    words.sort_unstable();
    words.dedup();
    format!("export type {name} ={};", words.concat())
}

/// ts-rs leaves out the comments of variants.
fn kinds_of_events() -> String {
    let kinds = EventName::VARIANTS.iter().map(|kind| {
        let (name, comment) = (format!("{kind:?}"), kind.get_documentation().unwrap());
        format!("\n  /** {comment} */\n  | \"{}{}\"", name[..1].to_lowercase(), &name[1..])
    });
    format!(
        "/** The kind of a `ClusterEvent`. Each comment starts with where it occurs. A filter for a kind of the other system matches nothing. */\nexport type What ={};",
        String::from_iter(kinds)
    )
}

/// `KeptShare` as `kept-share`.
fn kebab(variant: &&str) -> String {
    let word = |(at, ch): (usize, char)| {
        if at > 0 && ch.is_uppercase() { format!("-{ch}") } else { ch.to_string() }
    };
    String::from_iter(variant.chars().enumerate().map(word)).to_lowercase()
}

/// Gives the comments the names that a script sees, and each field a line.
fn in_typescripts_terms(text: &str) -> String {
    let replaced = |text: &str, pattern: &str, by: &str| {
        let pattern = Regex::new(pattern).unwrap();
        pattern.replace_all(text, by).into_owned()
    };
    let text = replaced(text, r"\[`(?:\w+::)*(\w+)`\](?:\(\S+\))?", "`$1`");
    let text = replaced(&text, r"([.*] )`None`", "${1}Null").replace("`None`", "null");
    let snake = Regex::new(r"`[a-z]+(_[a-z]+)+`").unwrap();
    let text = snake.replace_all(&text, |name: &Captures<'_>| {
        let mut words = name[0].split('_');
        let first = words.next().unwrap().to_owned();
        words.fold(first, |all, word| all + &word[..1].to_uppercase() + &word[1..])
    });
    let text = replaced(&text, r"/\*\*\n \* (.*)\n \*/", "/** $1 */");
    let text = replaced(&text, r"(?m) $", "");
    let is_comment = |line: &str| line.starts_with(['/', ' ']);
    let lines = text.lines().map(|line| match is_comment(line) {
        true => line.to_owned(),
        false => replaced(line, r"(,|= \{) (\w+\??: |\};)", "$1\n$2"),
    });
    String::from_iter(lines.map(|line| line + "\n"))
}

#[test]
fn the_types_of_the_package_are_those_of_the_results() {
    let mut all = Declarations(Config::new().with_large_int("number"), BTreeMap::new());
    macro_rules! declare {
        ($($result:ty),+) => { $(all.visit::<$result>();)+ };
    }
    declare!(
        analyze::Report,
        explain::Explanation,
        diff::Diff,
        plan::Plan,
        diagnose::DiagnosisReport,
        drill::Drill,
        drill::KaasDrill,
        review::DesignReview,
        simulation::Route,
        simulation::DeploymentComparison,
        simulation::RunReport,
        simulation::Impact,
        simulation::Edited,
        simulation::ScenarioComparison,
        simulation::Recompute,
        ClusterEvent,
        ClusterAnswer,
        state::ClusterState,
        kaas::cluster::GroupView,
        kaas::cluster::GroupMembership,
        state::KafkaClusterState,
        state::KafkaGroupView,
        state::LoadedGroup,
        state::ConsumerGroup,
        simulation::Explored,
        runbook::RunbookEntry,
        assignor::Report,
        assignor::Difference,
        orrery_scenario::SystemComparison,
        orrery_scenario::Flavor,
        orrery_content::Claim
    );
    let rules = kaas::rules::ALL
        .iter()
        .chain(kafka::rules::ALL)
        .chain(client::rules::ALL)
        .map(|rule| rule.id.to_owned());
    let design_rules = RuleId::VARIANTS.iter().filter(|name| **name != "Coordinator").map(kebab);
    let unions = [
        kinds_of_events(),
        union("Assignor", Assignor::ALL.map(Assignor::as_str)),
        union("AssignedWhy", Why::VARIANTS.iter().map(kebab)),
        union(
            "AssignorException",
            Exception::VARIANTS.iter().map(|name| format!("{name}Exception")),
        ),
        union(
            "FindingCode",
            [System::Kaas, System::Kafka].into_iter().flat_map(findings_in).map(|kind| kind.name),
        ),
        union("Metric", Metric::VARIANTS),
        union("RuleId", rules.chain(design_rules)),
    ];
    let declarations = Vec::from_iter(all.1.into_values().map(|(_, text)| text).chain(unions));
    let text = format!("{HEAD}\n{}\n", declarations.join("\n\n"));
    golden("../npm/results.d.ts", &in_typescripts_terms(&text));
}
