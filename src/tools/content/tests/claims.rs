//! Rechecks every claim and generates docs/reference/CLAIMS*.md; `ORRERY_BLESS=1` rewrites the files.

use std::collections::BTreeSet;

use orrery_content::{Check, Document, Evidence, Translated, Verdict, claims, documents};
use orrery_model::base::messages::Locale;
use orrery_scenario::{self as scenario, Outcome};
use orrery_session::Session;
use orrery_testing::generated_page;
use orrery_testing::{files, read, stem, tests};
use serde_json::{Value, json};

#[test]
fn the_model_reproduces_all_evidence() {
    let failed: Vec<&str> = claims()
        .filter(|claim| claim.count_reproduced() != claim.evidence.len())
        .map(|claim| claim.id.as_str())
        .collect();
    assert_eq!(failed, Vec::<&str>::new());
}

#[test]
fn every_cited_scenario_opens_with_its_groups_and_still_passes() {
    for evidence in claims().flat_map(|claim| &claim.evidence) {
        let Check::Scenario { scenario } = &evidence.check else {
            continue;
        };
        let scenario = scenario::parse(scenario).unwrap().with_expected_groups();
        let name = &scenario.head.name;
        assert_eq!(scenario::run(&scenario, None).outcome(), Outcome::Passed, "{name}");
        let session = Session::open(&scenario, None).unwrap().finish().unwrap();
        assert_eq!(session.primary().skipped(), [], "{name}");
    }
}

#[test]
fn every_document_is_embedded() {
    let files = files("../src/tools/content/claims");
    let names: Vec<&str> = files.iter().map(|file| stem(file)).collect();
    let ids: Vec<&String> = documents().iter().map(|document| &document.id).collect();
    assert_eq!(ids, names);
}

#[test]
fn every_claim_scenario_is_cited() {
    for file in files("scenarios/claims") {
        let check = Check::Scenario { scenario: read(&file) };
        let mut evidence = claims().flat_map(|claim| &claim.evidence);
        assert!(evidence.any(|item| item.check == check), "{file:?}");
    }
}

#[test]
fn evidence_round_trips_and_a_wrong_expectation_is_detected() {
    let scenario = r#"{"scenario": 1, "name": "wrong", "title": "t", "flavor": "kaas",
        "steps": [{"expectOwner": "search", "is": {"broker": "kaas-0"}}]}"#;
    let brokers = json!({"brokers": ["a", "b"], "alive": ["a"]});
    let rules = json!({"firstEntry": "rendezvous"});
    for value in [
        json!({"supports": true, "scenario": scenario}),
        json!({"supports": true, "invariant": "first-entry-confirms", "rules": rules, "holds": 2}),
        json!({"supports": false, "invariant": "first-entry-confirms", "breaks": 2}),
        json!({"supports": true, "groups": 9, "before": brokers, "after": brokers, "moved": 1}),
    ] {
        let evidence: Evidence = serde_json::from_value(value.clone()).unwrap();
        assert_eq!(json!(evidence), value);
        assert_eq!(evidence.recheck(), Ok(false), "{value}");
    }
}

#[test]
fn invalid_evidence_is_an_error() {
    let brokers = json!({"brokers": [], "alive": []});
    for value in [
        json!({"scenario": "{"}),
        json!({"invariant": "narrow-moves", "rules": {"sweep": "sometimes"}, "holds": 1}),
        json!({"invariant": "narrow-moves", "holds": 1001}),
        json!({"groups": u32::MAX, "before": brokers, "after": brokers, "moved": 0}),
    ] {
        let evidence: Evidence = serde_json::from_value(value.clone()).unwrap();
        assert!(evidence.recheck().is_err(), "{value}");
    }
    let error = serde_json::from_value::<Evidence>(json!({"groups": 1})).unwrap_err();
    assert_eq!(error.to_string(), "missing field `before`");
}

#[test]
fn a_misspelling_is_reported_with_its_position() {
    let file = r#"{"document": "d", "title": {"en": "a", "zh": "甲"}, "claims": [
  {"id": "c", "sentences": [], "says": {"en": "a", "zh": "甲"}, "why": {"en": "a", "zh": "甲"},
   "for": [{"invariant": "one-owner", "rules": {}, "holds": 4}, "scenarios/sweep-resident"]}]}"#;
    Document::parse(file).unwrap();
    for (word, misspelt, expected) in [
        ("for", "fro", "claims[0].fro: unknown field"),
        ("rules", "rule", "claims[0].for[0].rule: unknown field"),
        ("sweep", "swep", "claims[0].for[1]: invalid value"),
    ] {
        let error = Document::parse(&file.replace(word, misspelt)).unwrap_err();
        assert!(error.to_string().starts_with(expected), "{error}");
        assert_eq!(error.inner().line(), 3);
    }
}

#[test]
fn claims_are_translated_and_have_unique_ids() {
    let mut ids = BTreeSet::new();
    for claim in claims() {
        assert_translated(&claim.says);
        assert_translated(&claim.why);
        assert!(!claim.sentences.is_empty(), "{}", claim.id);
        assert!(ids.insert(&claim.id), "duplicate id {}", claim.id);
    }
}

/// Asserts that each text is in its language and that both have the same number of code spans.
pub fn assert_translated(Translated { en, zh }: &Translated) {
    let is_chinese = |text: &str| text.chars().any(|c| ('\u{4e00}'..='\u{9fff}').contains(&c));
    let backticks = [en, zh].map(|text| text.matches('`').count());
    assert!(backticks[0] % 2 == 0 && backticks[0] == backticks[1], "{en}");
    assert!(!en.is_empty() && !is_chinese(en), "{en}");
    assert!(is_chinese(zh), "{zh}");
}

/// The model identifies requests by name, so no scenario can check this claim.
#[test]
fn the_claimed_api_keys_match_the_protocol() {
    let claim = claims().find(|claim| claim.id == "requests-have-these-numbers");
    let fields = read(&tests().join("../src/core/scenario/kafka-fields.json"));
    let fields: Value = serde_json::from_str(&fields).unwrap();
    for request in claim.unwrap().says.en.trim_end_matches('.').split(", ") {
        let (rest, number) = request.rsplit_once(' ').unwrap();
        let name = rest.rsplit(' ').next().unwrap();
        assert_eq!(fields["apis"][name]["apiKey"].to_string(), number, "{name}");
    }
}

#[test]
fn the_claims_reference_is_up_to_date() {
    let english = reference(
        Locale::English,
        "Claims about group coordination\n\n\
        This page paraphrases every checkable statement in two documents about group coordination and gives the model's verdict.\n\
        The tests rerun all evidence. The command below each claim reruns and prints the evidence for that claim.\n\n\
        A claim holds if all evidence supports it, and is false if all evidence opposes it. With evidence on both sides it holds with\n\
        conditions. A claim without evidence is not modelled.\n\n\
        Paragraph numbers (¶) count the non-empty lines of a document from 1. Headings and references are skipped. A stated goal is\n\
        treated as a claim that the goal is met.\n\n\
        A scenario used as evidence must also be listed in `src/tools/content/examples.txt`.",
        "Document",
        ["Holds.", "Holds with conditions.", "False.", "Not modelled."],
    );
    generated_page("CLAIMS", Locale::English, "`src/tools/content/claims/`", &english);
    let chinese = reference(
        Locale::Chinese,
        "关于消费者组协调的论断\n\n\
        本页转述两份文档中所有可验证的论断，并给出模型的结论。测试会重新验证全部依据；每条论断下方的命令可重新验证并显示该论断的依据。\n\n\
        依据全部支持时，论断成立；全部反对时，不成立；两者都有时，有条件成立；没有依据的论断属于未建模。\n\n\
        段落编号（¶）按文档的非空行从 1 开始计数。标题和参考资料不算论断。文档提出的目标按“该目标已实现”来验证。\n\n\
        用作依据的场景还须列入 `src/tools/content/examples.txt`。",
        "文档",
        ["成立。", "有条件成立。", "不成立。", "未建模。"],
    );
    generated_page("CLAIMS", Locale::Chinese, "`src/tools/content/claims/`", &chinese);
}

/// `verdicts` has the labels in the order of [`Verdict::ALL`].
fn reference(locale: Locale, introduction: &str, column: &str, verdicts: [&str; 4]) -> String {
    let columns = verdicts.map(|label| label.trim_end_matches(['.', '。']));
    let columns = columns.join(" | ");
    let mut table = format!("| {column} | {columns} |\n|---|---|---|---|---|\n");
    let mut sections = String::new();
    for document in documents() {
        let mut counts = [0; 4];
        sections += &format!("\n## {}\n", document.title.get(locale));
        for claim in &document.claims {
            let index = Verdict::ALL.binary_search(&claim.verdict).unwrap();
            counts[index] += 1;
            sections += &format!(
                "\n¶ {}. {}  \n**{}** {}  \n`kaas-orrery claims {}`\n",
                claim.paragraphs(),
                claim.says.get(locale),
                verdicts[index],
                claim.why.get(locale),
                claim.id
            );
        }
        let counts = counts.map(|count| count.to_string()).join(" | ");
        table += &format!("| {} | {counts} |\n", document.id);
    }
    format!("# {introduction}\n\n{table}{sections}")
}
