//! The claims of `claims/`: each is checked anew, and the documents that list them are made of them.

use orrery::content::claim::{Claim, Document, Evidence, Verdict};
use orrery::content::lesson::Text;
use support::{files, golden, read, tests};

use crate::support;

fn documents() -> Vec<Document> {
    let documents = files("../src/content/claims").into_iter().map(|file| {
        let document = Document::parse(&read(&file));
        document.unwrap_or_else(|error| panic!("{}: {error}", file.display()))
    });
    documents.collect()
}

fn claims(documents: &[Document]) -> impl Iterator<Item = &Claim> {
    documents.iter().flat_map(|document| &document.claims)
}

#[test]
fn the_model_shows_what_each_claim_rests_on() {
    let documents = documents();
    let evidence = claims(&documents).flat_map(|claim| {
        let evidence = claim.supporting.iter().chain(&claim.opposing);
        evidence.map(|evidence| (claim.id.as_str(), evidence))
    });
    let read = |path: &str| read(&tests().join(format!("{path}.json")));
    let wrong = evidence.filter(|(_, evidence)| evidence.is_true(read) != Ok(true));
    assert_eq!(wrong.collect::<Vec<_>>(), []);
}

/// What a scenario shows is told by what it expects.
#[test]
fn scenarios_of_claims_are_used_and_expect_something() {
    let documents = documents();
    let mut used: Vec<&str> = claims(&documents)
        .flat_map(|claim| claim.supporting.iter().chain(&claim.opposing))
        .filter_map(|evidence| match evidence {
            Evidence::Scenario(path) => path.strip_prefix("scenarios/claims/"),
            _ => None,
        })
        .collect();
    used.sort_unstable();
    used.dedup();
    let files = files("scenarios/claims");
    let names: Vec<&str> = files.iter().map(|file| support::stem(file)).collect();
    assert_eq!(used, names);
}

#[test]
fn a_misspelt_field_is_refused_where_it_stands() {
    let file = r#"{"document": "d", "title": {"en": "a", "zh": "甲"}, "claims": [
  {"id": "c", "sentences": [], "says": {"en": "a", "zh": "甲"}, "why": {"en": "a", "zh": "甲"},
   "for": [{"invariant": "one-owner", "rules": {}, "holds": 4}]}]}"#;
    assert!(Document::parse(file).is_ok());
    let error = |name, misspelt| {
        let error = Document::parse(&file.replace(name, misspelt)).unwrap_err();
        error.to_string()
    };
    assert_eq!(
        error("for", "fro"),
        "Unknown field \"fro\"; known here: id, sentences, says, why, for, against. ($.claims[0].fro, line 3, column 11)"
    );
    assert_eq!(
        error("rules", "rule"),
        "Unknown field \"rule\"; known here: invariant, rules, holds, breaks, groups, before, after, moved. ($.claims[0].for[0].rule, line 3, column 47)"
    );
}

#[test]
fn claims_are_told_in_both_languages_under_names_of_their_own() {
    let documents = documents();
    let is_chinese = |text: &str| text.chars().any(|c| ('\u{4e00}'..='\u{9fff}').contains(&c));
    let mut ids = Vec::new();
    for claim in claims(&documents) {
        for Text { en, zh } in [&claim.says, &claim.why] {
            let marks = [en, zh].map(|text| text.matches('`').count());
            assert_eq!(marks[0], marks[1], "{}: {en}", claim.id);
            assert!(!en.is_empty() && !is_chinese(en), "{}: {en}", claim.id);
            assert!(is_chinese(zh), "{}: {zh}", claim.id);
        }
        assert!(!claim.sentences.is_empty(), "{}", claim.id);
        assert!(!ids.contains(&&claim.id), "{} twice", claim.id);
        ids.push(&claim.id);
    }
}

/// The model calls requests by their names, so no evidence could show it.
#[test]
fn requests_have_the_numbers_that_a_claim_names() {
    let documents = documents();
    let mut claims = claims(&documents);
    let claim = claims.find(|claim| claim.id == "requests-have-these-numbers");
    let fields = read(&tests().join("../src/scenario/kafka-fields.json"));
    let fields: serde_json::Value = serde_json::from_str(&fields).unwrap();
    let named = claim.unwrap().says.en.trim_end_matches('.').split(", ");
    let wrong = named.filter(|request| {
        let (rest, number) = request.rsplit_once(' ').unwrap();
        let name = rest.rsplit(' ').next().unwrap();
        fields["apis"][name]["apiKey"] != number.parse::<u64>().unwrap()
    });
    assert_eq!(wrong.collect::<Vec<_>>(), Vec::<&str>::new());
}

/// docs/CLAIMS.md cannot drift: `ORRERY_BLESS=1` writes it from the claims.
#[test]
fn the_list_is_made_of_the_claims() {
    let documents = documents();
    let list = |head: &str, verdicts: [&str; 4], say: fn(&Text) -> &str| {
        let mut out = format!("# {head}\n");
        for document in &documents {
            out += &format!("\n## {}\n", say(&document.title));
            for claim in &document.claims {
                let paragraphs = claim.sentences.iter().map(|sentence| sentence.paragraph);
                let mut paragraphs: Vec<String> = paragraphs.map(|it| it.to_string()).collect();
                paragraphs.dedup();
                out += &format!(
                    "\n¶ {}. {}  \n**{}** {}  \n`kaas-orrery claims {}`\n",
                    paragraphs.join(", "),
                    say(&claim.says),
                    verdicts[place_of(claim.verdict())],
                    say(&claim.why),
                    claim.id
                );
            }
        }
        out
    };
    let english = list(
        "What two documents say about coordination\n\n\
        Every sentence that can be checked, in other words, and whether it is true. The model is asked anew each time the tests run, and by\n\
        the command below each claim, which also shows the evidence. Paragraphs (¶) are the lines of a document that are not empty, the first\n\
        being 1. Headings and references to other documents claim nothing. Goals are read as claims that they are met.",
        [
            "Holds.",
            "Holds with conditions.",
            "False.",
            "Not modelled.",
        ],
        |text| &text.en,
    );
    golden("../docs/CLAIMS.md", &english);
    let chinese = list(
        "两份文档关于协调的论断\n\n\
        每个可以核对的句子，换一种说法写出，并说明是否属实。每次运行测试时都会重新询问模型；每条论断下面的命令也会这样做，并显示依据。\n\
        段落（¶）指文档中的非空行，从 1 开始计数。标题和对其他文档的引用不构成论断。目标视为“目标已达到”的论断。",
        ["成立。", "有条件成立。", "不成立。", "未建模。"],
        |text| &text.zh,
    );
    golden("../docs/CLAIMS.zh.md", &chinese);
}

/// Nor can the count in README.md.
#[test]
fn the_readme_counts_the_claims() {
    let mut rows = String::new();
    for document in documents() {
        let mut counts = [0; 4];
        for claim in &document.claims {
            counts[place_of(claim.verdict())] += 1;
        }
        let counts = counts.map(|count| format!(" {count} |")).concat();
        rows += &format!("| {} |{counts}\n", document.title.en);
    }
    let readme = read(&tests().join("../README.md"));
    let (before, rest) = readme.split_once(START).unwrap();
    let (_, after) = rest.split_once(END).unwrap();
    golden(
        "../README.md",
        &format!("{before}{START}{rows}{END}{after}"),
    );
}

/// Where a verdict stands in lists of all four.
fn place_of(verdict: Verdict) -> usize {
    let all = [
        Verdict::Holds,
        Verdict::Conditional,
        Verdict::False,
        Verdict::NotModelled,
    ];
    all.iter().position(|other| *other == verdict).unwrap()
}

const START: &str = "<!-- from here on `cargo xtask bless` writes -->\n\
    | document | holds | holds with conditions | false | not modelled |\n|---|---|---|---|---|\n";
const END: &str = "<!-- up to here -->";
