//! The compiled catalogues say what Fluent itself would say.

use fluent_bundle::{FluentArgs, FluentBundle, FluentResource, FluentValue};
use orrery::base::messages::{Arg, Message, english, fill, grouped, joined};

use crate::build;

const CATALOGUES: [&str; 4] = [CORE, PAGE, CORE_CHINESE, PAGE_CHINESE];
const CORE: &str = include_str!("../../src/base/messages/en.ftl");
const PAGE: &str = include_str!("../../web/locales/en.ftl");
const CORE_CHINESE: &str = include_str!("../../web/locales/zh-core.ftl");
const PAGE_CHINESE: &str = include_str!("../../web/locales/zh.ftl");

#[test]
fn every_message_reads_as_fluent_formats_it() {
    let texts = [
        "",
        "one",
        "none",
        "{ $count }",
        "\u{1}count\u{1}\u{2}\u{3}",
        "<b>\u{202e}",
    ];
    let values: Vec<Arg> = [0, 1, 2, 999, 1000, 1_234_567]
        .map(Arg::Count)
        .into_iter()
        .chain(texts.map(Arg::from))
        .collect();
    for catalogue in CATALOGUES {
        let bundle = bundle(catalogue);
        for (key, text) in build::compile(catalogue).unwrap() {
            for value in &values {
                let args: Vec<(&str, Arg)> =
                    names(&text).map(|name| (name, value.clone())).collect();
                assert_eq!(
                    fill(&text, english, &args),
                    fluent(&bundle, &key, &args),
                    "{key} with {value:?}"
                );
            }
            assert_eq!(
                fill(&text, english, &[]),
                fluent(&bundle, &key, &[]),
                "{key} without values"
            );
        }
    }
}

/// Of the core's sentences, those that the page never shows need no translation.
#[test]
fn chinese_says_with_the_same_values_what_english_says() {
    let elsewhere = [
        "placement-",
        "request-",
        "scenario-run-",
        "scenario-record-",
    ];
    for (english, chinese, left_out) in [
        (PAGE, PAGE_CHINESE, &[][..]),
        (CORE, CORE_CHINESE, &elsewhere[..]),
    ] {
        let english = build::compile(english).unwrap();
        let chinese = build::compile(chinese).unwrap();
        let untranslated: Vec<_> = english
            .keys()
            .filter(|key| !chinese.contains_key(*key))
            .filter(|key| !left_out.iter().any(|prefix| key.starts_with(prefix)))
            .collect();
        assert_eq!(untranslated, Vec::<&String>::new(), "English only");
        for (key, text) in &chinese {
            let known = english
                .get(key)
                .unwrap_or_else(|| panic!("{key} is Chinese only"));
            let known: Vec<_> = names(known).collect();
            let strange: Vec<_> = names(text).filter(|name| !known.contains(name)).collect();
            assert_eq!(strange, Vec::<&str>::new(), "{key}");
        }
    }
}

#[test]
fn what_the_program_cannot_fill_in_does_not_build() {
    let cases = [
        (
            "a = { NUMBER($n) }",
            "the key a has something other than text, values and choices by a value",
        ),
        (
            "a = x\nb = { a }",
            "the key b has something other than text, values and choices by a value",
        ),
        (
            "a = { $n ->\n *[one] x\n [two] y\n}",
            "the key a has a choice whose default is not the last variant",
        ),
        (
            "a = { $n ->\n *[one] { $m ->\n *[two] y\n }\n}",
            "the key a has a choice within a choice",
        ),
        ("a = x\n .b = y", "the key a needs a text and no attributes"),
        ("-a = x", "the term -a is not supported"),
        ("a = x\na = y", "the catalogue has the key a twice"),
    ];
    for (catalogue, expected) in cases {
        assert_eq!(build::compile(catalogue), Err(expected.to_owned()));
    }
}

/// The names of the values in a compiled text.
fn names(text: &str) -> impl Iterator<Item = &str> {
    let values = text.split('\u{1}').skip(1).step_by(2);
    let choices = text.split('\u{2}').skip(1).step_by(2);
    values.chain(choices.filter_map(|choice| choice.split('\u{3}').next()))
}

fn bundle(catalogue: &str) -> FluentBundle<FluentResource> {
    let mut bundle = FluentBundle::new(vec!["en-US".parse().unwrap()]);
    bundle.set_use_isolating(false);
    bundle
        .add_resource(FluentResource::try_new(catalogue.to_owned()).unwrap())
        .unwrap();
    bundle
}

fn fluent(bundle: &FluentBundle<FluentResource>, key: &str, args: &[(&str, Arg)]) -> String {
    let args: FluentArgs = args
        .iter()
        .map(|(name, value)| {
            let value = match value {
                // Fluent does not group thousands.
                Arg::Count(count) if *count >= 1000 => FluentValue::from(grouped(*count)),
                Arg::Count(count) => FluentValue::from(*count),
                Arg::Text(text) => FluentValue::from(text.as_str()),
                Arg::Sentences(sentences) => FluentValue::from(joined(sentences, Message::text)),
            };
            (*name, value)
        })
        .collect();
    let pattern = bundle.get_message(key).unwrap().value().unwrap();
    bundle
        .format_pattern(pattern, Some(&args), &mut Vec::new())
        .into_owned()
}
