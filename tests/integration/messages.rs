//! Formatting and consistency of the message catalogues.

use std::collections::{BTreeMap, BTreeSet};
use std::path::{Path, PathBuf};

use fluent_syntax::ast::{Entry, Expression, InlineExpression, Pattern, PatternElement};
use orrery_codegen as codegen;
use orrery_model::base::messages::{Arg, Catalogue, Locale, Segment, Translations};
use orrery_model::base::messages::{Key, Message};
use orrery_model::kaas::rules;
use orrery_testing::{read, stem, tests};

#[test]
fn counts_are_exact_grouped_and_select_plurals() {
    let source = "steps = { $count } { $count ->\n [one] step\n *[other] steps\n }";
    let messages = Translations::new(source, "");
    let cases = [
        (0, "0 steps"),
        (1, "1 step"),
        (999, "999 steps"),
        (1001, "1,001 steps"),
        (u64::MAX, "18,446,744,073,709,551,615 steps"),
    ];
    for (count, expected) in cases {
        let args = [("count", Arg::Count(count))];
        assert_eq!(messages.format("steps", Locale::English, &args).unwrap(), expected);
    }
}

fn key(id: &'static str) -> Key {
    Key::within(orrery_model::keys::translations, Catalogue::Core, id)
}

#[test]
fn text_arguments_are_inserted_verbatim() {
    let key = key("json-expected-value");
    for text in ["", "1000", "{ $found }", "\u{1}\n", "<b>\u{202e}"] {
        assert_eq!(
            key.format(Locale::English, &[("found", text.into())]),
            format!("Expected a value, found \"{text}\".")
        );
    }
}

#[test]
fn nested_messages_use_the_same_locale() {
    let inner = Message::new(key("json-empty"));
    let text = inner.text_in(Locale::Chinese);
    assert_ne!(text, inner.text());
    let outer = Message::new(key("json-expected-value")).with("found", vec![inner.clone(), inner]);
    let expected = format!("{text} + {text}");
    assert!(outer.text_in(Locale::Chinese).contains(&expected));
}

#[test]
fn segments_separate_arguments_and_still_select_on_them() {
    let source = "card = { $broker }，槽位 { $slot }，{ $health ->\n [draining] 排空\n *[other] 存活\n }，协调 { $count }";
    // The broker's name equals the text of the selected variant.
    let args = [
        ("broker", "排空".into()),
        ("slot", Arg::Count(1)),
        ("health", "draining".into()),
        ("count", Arg::Count(2000)),
    ];
    assert_eq!(
        Translations::new("", source).segments("card", Locale::Chinese, &args).unwrap(),
        [
            Segment::Argument("排空".to_owned()),
            Segment::Literal("，槽位 1，排空，协调 2,000".to_owned()),
        ]
    );
}

#[test]
fn every_rule_has_a_description() {
    let mut ids = BTreeSet::new();
    for rule in rules::ALL {
        let message = rules::sentence(rule).unwrap();
        assert_ne!(message.text_in(Locale::Chinese), message.key.id);
        ids.insert(message.key.id.to_owned());
    }
    for locale in ["en", "zh"] {
        assert_eq!(ids, variables_by_id(locale, "rules").into_keys().collect());
    }
    assert_eq!(orrery::messages::format(Catalogue::Rules, "none", Locale::Chinese, &[]), None);
}

#[test]
fn every_message_of_every_crate_is_found_by_its_id() {
    use Catalogue::*;
    let catalogues = [
        Core, Tables, Deployment, Rules, Causes, Findings, Diagnose, Figure, Replay, Errors,
        Alerts, Remedies,
    ];
    for catalogue in catalogues {
        for id in variables_by_id("en", &format!("{catalogue:?}").to_lowercase()).keys() {
            for locale in [Locale::English, Locale::Chinese] {
                let of_lab = || orrery_lab::keys::translations(catalogue)?.format(id, locale, &[]);
                let text = orrery::messages::format(catalogue, id, locale, &[]).or_else(of_lab);
                assert!(text.is_some(), "src/messages.rs does not find {id}");
            }
        }
    }
}

#[test]
fn messages_for_the_page_are_translated() {
    let not_on_the_page = ["request-", "scenario-run-", "scenario-record-"];
    for (name, exempt) in [("findings", &[][..]), ("tables", &[]), ("core", &not_on_the_page)] {
        let chinese = variables_by_id("zh", name);
        let untranslated: Vec<String> = variables_by_id("en", name)
            .into_keys()
            .filter(|id| !chinese.contains_key(id))
            .filter(|id| !exempt.iter().any(|prefix| id.starts_with(prefix)))
            .collect();
        assert_eq!(untranslated, Vec::<String>::new(), "{name}");
    }
}

#[test]
fn translations_use_only_the_ids_and_variables_of_the_english_catalogue() {
    for directory in core_directories().chain([tests().join("../npm/shared/messages")]) {
        // Listing the files also checks them, as the build script does for the core.
        codegen::catalogues(&directory.join("en")).unwrap();
        for path in codegen::catalogues(&directory.join("zh")).unwrap() {
            let english = variables_in(&directory.join("en").join(path.file_name().unwrap()));
            for (id, variables) in variables_in(&path) {
                assert!(english.contains_key(&id), "{id} has no English text");
                assert!(variables.is_subset(&english[&id]), "{id}: {variables:?}");
            }
        }
    }
}

#[test]
fn page_catalogues_use_their_prefix_and_are_fully_translated() {
    let root = tests().join("../web/messages");
    let [english, chinese] = ["en", "zh"].map(|tag| codegen::catalogues(&root.join(tag)).unwrap());
    assert_eq!(english.len(), chinese.len());
    for (path, translation) in english.iter().zip(&chinese) {
        let prefix = format!("{}-", stem(path));
        let mut translated = variables_in(translation);
        for (id, variables) in variables_in(path) {
            assert!(id.starts_with(&prefix), "{id} must start with {prefix}");
            let used = translated.remove(&id);
            let used = used.unwrap_or_else(|| panic!("{id} has no Chinese text"));
            assert!(used.is_subset(&variables), "{id}: {used:?}");
        }
        assert_eq!(translated, BTreeMap::new(), "no English text");
    }
}

#[test]
fn invalid_catalogues_fail_the_build() {
    let cases = [
        ("a = x\n .b = y", "message a must have a value and no"),
        ("a =\n .note = y", "message a must have a value and no"),
        ("a =\n .action = x\n .warning = y", "message a must have a value and no"),
        ("a = x\na = y", "duplicate message a"),
        ("a = x\nb = }", "line 2: "),
    ];
    for (source, expected) in cases {
        let error = codegen::parse_ids(source).unwrap_err();
        assert!(error.starts_with(expected), "{error}");
    }
}

/// Reads a catalogue and returns the variables that each message uses.
pub fn variables_by_id(locale: &str, name: &str) -> BTreeMap<String, BTreeSet<String>> {
    let mut all = BTreeMap::new();
    let parts = core_directories().map(|directory| directory.join(format!("{locale}/{name}.ftl")));
    for (id, variables) in parts.filter(|part| part.exists()).flat_map(|part| variables_in(&part)) {
        assert_eq!(all.insert(id.clone(), variables), None, "two crates have {id}");
    }
    assert!(!all.is_empty(), "no crate has {locale}/{name}.ftl");
    all
}

/// The directory of messages of each crate in `src/`.
fn core_directories() -> impl Iterator<Item = PathBuf> {
    let layers = ["core", "stage", "tools"].map(|layer| tests().join("../src").join(layer));
    let crates = layers.into_iter().flat_map(|layer| std::fs::read_dir(layer).unwrap());
    let directories = crates.map(|entry| entry.unwrap().path().join("messages"));
    directories.filter(|directory| directory.is_dir())
}

fn variables_in(path: &Path) -> BTreeMap<String, BTreeSet<String>> {
    let source = read(path);
    let resource = fluent_syntax::parser::parse(source).unwrap();
    let messages = resource.body.into_iter().filter_map(|entry| match entry {
        Entry::Message(message) => {
            let parts = message.attributes.into_iter().map(|part| part.value);
            let elements =
                message.value.into_iter().chain(parts).flat_map(|pattern| pattern.elements);
            Some((message.id.name, Pattern { elements: elements.collect() }))
        }
        _ => None,
    });
    let patterns = BTreeMap::from_iter(messages);
    let all = patterns.iter();
    all.map(|(id, pattern)| (id.clone(), variables(pattern, &patterns))).collect()
}

/// Includes those of the messages that the pattern refers to, which must be among `others`.
fn variables(
    pattern: &Pattern<String>,
    others: &BTreeMap<String, Pattern<String>>,
) -> BTreeSet<String> {
    let mut names = BTreeSet::new();
    for element in &pattern.elements {
        let PatternElement::Placeable { expression } = element else {
            continue;
        };
        let inline = match expression {
            Expression::Inline(inline) => inline,
            Expression::Select { selector, variants } => {
                names.extend(variants.iter().flat_map(|variant| variables(&variant.value, others)));
                selector
            }
        };
        let inline = match inline {
            InlineExpression::FunctionReference { id, arguments } if id.name == "NUMBER" => {
                &arguments.positional[0]
            }
            other => other,
        };
        match inline {
            InlineExpression::VariableReference { id } => {
                names.insert(id.name.clone());
            }
            InlineExpression::StringLiteral { .. } => {}
            InlineExpression::MessageReference { id, .. } if others.contains_key(&id.name) => {
                names.extend(variables(&others[&id.name], others));
            }
            // Usually a variable without its `$`.
            other => panic!("expected a variable or a string, found {other:?}"),
        }
    }
    names
}

#[test]
fn chinese_has_one_word_for_an_offset() {
    let others = ["../npm/shared/messages", "../web/messages"].map(|path| tests().join(path));
    let chinese = core_directories().chain(others).map(|own| own.join("zh"));
    for directory in chinese.chain([tests().join("../src/core/model/protocol/design")]) {
        for path in codegen::catalogues(&directory).unwrap() {
            let text = read(&path);
            assert!(
                !["偏移", "位移", "位点"].iter().any(|word| text.contains(word)),
                "{}",
                path.display()
            );
        }
    }
}

#[test]
fn a_step_has_the_same_parts_in_both_languages_and_one_sentence_as_its_action() {
    let parts = |path: &Path| {
        let resource = fluent_syntax::parser::parse(read(path)).unwrap();
        BTreeSet::from_iter(resource.body.into_iter().flat_map(|entry| match entry {
            Entry::Message(message) => Vec::from_iter(
                message.attributes.into_iter().map(|part| (message.id.name.clone(), part.id.name)),
            ),
            _ => Vec::new(),
        }))
    };
    let mut count = 0;
    for directory in core_directories() {
        for english in codegen::catalogues(&directory.join("en")).unwrap() {
            let own = parts(&english);
            assert_eq!(own, parts(&directory.join("zh").join(english.file_name().unwrap())));
            count += own.len();
            for action in read(&english).lines().filter(|line| line.starts_with("    .action = ")) {
                assert!(!action.contains(". "), "{action}");
            }
        }
    }
    assert!(count > 100);
}
