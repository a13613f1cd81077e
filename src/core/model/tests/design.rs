//! What follows from the table of design rules. `cargo xtask bless` rewrites the schema and the reference.

use orrery_model::base::messages::Locale;
use orrery_model::protocol::design::{PROPOSALS, RULES, Rule, Rules, all_rules};
use orrery_testing::{golden, golden_table, read, tests};
use serde_json::json;

#[test]
fn values_round_trip_and_the_first_is_the_default() {
    for rule in all_rules() {
        assert_eq!(Rules::default().get(rule.id), rule.variants.first().copied());
        for variant in rule.variants {
            assert_eq!(Rules::only(rule.id, variant).unwrap().get(rule.id), Some(*variant));
        }
        assert_eq!(Rules::only(rule.id, "no-such-variant"), None);
    }
    assert_eq!(Rules::default().get("no-such-rule"), None);
}

#[test]
fn every_word_is_translated_and_every_translation_is_used() {
    let keys = all_rules().flat_map(|rule| {
        let words = rule.words.iter().flat_map(|own| [own.name].into_iter().chain(own.effect));
        [rule.title].into_iter().chain(words)
    });
    let chinese = read(&tests().join("../src/core/model/protocol/design/zh.ftl"));
    let mut unused = Vec::from_iter(chinese.lines().filter(|line| line.contains(" = ")));
    for key in keys {
        let line = format!("{} = {}", key.id, key.format(Locale::Chinese, &[]));
        let index = unused.iter().position(|own| *own == line);
        unused.remove(index.unwrap_or_else(|| panic!("zh.ftl lacks {line}")));
    }
    assert_eq!(unused, [""; 0]);
}

/// Each value with its definition.
fn definitions(rule: &Rule) -> Vec<String> {
    let all = rule.variants.iter().zip(rule.words);
    all.map(|(id, words)| format!("`{id}`: {}", words.definition)).collect()
}

#[test]
fn the_reference_has_every_rule() {
    for (others, rules) in [("Proposals", PROPOSALS), ("Faulty alternatives", RULES)] {
        let rows = rules.iter().map(|rule| {
            let mut all = definitions(rule);
            format!("\n| `{}` | {} | {} | {} |", rule.id, all.remove(0), all.join(" "), rule.source)
        });
        let head = format!("| Rule | kaas | {others} | Source in kaas |\n|---|---|---|---|");
        golden_table("SCENARIO.md", &head, &String::from_iter(rows));
    }
}

#[test]
fn the_schema_has_every_rule() {
    const PATH: &str = "../npm/scenario.schema.json";
    const START: &str = "design-rule variants.\",\n   \"properties\": {\n";
    let fields = all_rules().map(|rule| {
        let description = definitions(rule).join(" ");
        let field =
            json!({"enum": rule.variants, "default": rule.variants[0], "description": description});
        format!("    \"{}\": {field}", rule.id)
    });
    let text = read(&tests().join(PATH));
    let (before, rest) = text.split_once(START).unwrap();
    let (_, after) = rest.split_once("\n   }\n").unwrap();
    golden(PATH, &format!("{before}{START}{}\n   }}\n{after}", Vec::from_iter(fields).join(",\n")));
}
