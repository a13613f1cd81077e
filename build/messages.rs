// Shared by the build scripts of the core and of the page (`#[path]`), and by the test that compares
// the result with Fluent's own.

use std::collections::BTreeMap;
use std::fmt::Write as _;

use fluent_syntax::ast::{
    Entry, Expression, InlineExpression, Pattern, PatternElement, Variant, VariantKey,
};

/// Rust source with one constant per message of a Fluent catalogue.
///
/// A key that the code names and the catalogue lacks does not compile; a key that
/// the catalogue has and nobody names is dead code, which clippy denies.
pub fn keys(catalogue: &str) -> Result<String, String> {
    let mut source = String::new();
    for (id, english) in compile(catalogue)? {
        let name = id.to_uppercase().replace('-', "_");
        writeln!(
            source,
            "pub(crate) const {name}: Key = Key {{ id: {id:?}, english: {english:?} }};"
        )
        .map_err(|e| e.to_string())?;
    }
    Ok(source)
}

/// A Rust expression with the compiled messages, as `orrery::base::messages::Catalogue` takes them.
#[allow(dead_code, reason = "the core speaks English only")]
pub fn table(catalogue: &str) -> Result<String, String> {
    let messages: Vec<_> = compile(catalogue)?.into_iter().collect();
    Ok(format!("&{messages:?}"))
}

/// Each key with its text, in which control characters set off what is filled in:
///
/// - `U+0001 name U+0001` is the value of that name.
/// - `U+0002 name U+0003 key U+0003 text .. U+0003 text U+0002` is a choice by that value: the text
///   after the first key that fits, else the last.
///
/// Fluent can do more than that. What the catalogues do not use is refused here, so that the program
/// need not carry it.
pub fn compile(catalogue: &str) -> Result<BTreeMap<String, String>, String> {
    let resource = fluent_syntax::parser::parse(catalogue)
        .map_err(|(_, errors)| format!("the catalogue does not parse: {errors:?}"))?;
    let mut messages = BTreeMap::new();
    for entry in &resource.body {
        let message = match entry {
            Entry::Message(message) => message,
            Entry::Term(term) => {
                return Err(format!("the term -{} is not supported", term.id.name));
            }
            _ => continue,
        };
        let key = message.id.name;
        let pattern = message
            .value
            .as_ref()
            .filter(|_| message.attributes.is_empty())
            .ok_or_else(|| format!("the key {key} needs a text and no attributes"))?;
        let text = compiled(pattern, choice).map_err(|what| format!("the key {key} has {what}"))?;
        if messages.insert(key.to_owned(), text).is_some() {
            return Err(format!("the catalogue has the key {key} twice"));
        }
    }
    Ok(messages)
}

type Select = fn(&InlineExpression<&str>, &[Variant<&str>]) -> Result<String, String>;

fn compiled(pattern: &Pattern<&str>, select: Select) -> Result<String, String> {
    let mut text = String::new();
    for element in &pattern.elements {
        match element {
            PatternElement::TextElement { value } => text.push_str(value),
            PatternElement::Placeable { expression } => match expression {
                Expression::Inline(InlineExpression::StringLiteral { value }) => {
                    text.push_str(&fluent_syntax::unicode::unescape_unicode_to_string(value));
                }
                Expression::Inline(value) => {
                    write!(text, "\u{1}{}\u{1}", name(value)?).map_err(|error| error.to_string())?
                }
                Expression::Select { selector, variants } => {
                    text.push_str(&select(selector, variants)?);
                }
            },
        }
    }
    Ok(text)
}

fn choice(selector: &InlineExpression<&str>, variants: &[Variant<&str>]) -> Result<String, String> {
    let mut text = format!("\u{2}{}", name(selector)?);
    for (at, variant) in variants.iter().enumerate() {
        if variant.default != (at + 1 == variants.len()) {
            return Err("a choice whose default is not the last variant".to_owned());
        }
        if !variant.default {
            let (VariantKey::Identifier { name: key } | VariantKey::NumberLiteral { value: key }) =
                variant.key;
            text.push('\u{3}');
            text.push_str(key);
        }
        text.push('\u{3}');
        text.push_str(&compiled(&variant.value, |_, _| {
            Err("a choice within a choice".to_owned())
        })?);
    }
    text.push('\u{2}');
    Ok(text)
}

fn name<'a>(value: &InlineExpression<&'a str>) -> Result<&'a str, String> {
    match value {
        InlineExpression::VariableReference { id } => Ok(id.name),
        _ => Err("something other than text, values and choices by a value".to_owned()),
    }
}
