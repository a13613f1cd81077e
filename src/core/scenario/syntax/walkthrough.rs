//! The syntax of a walkthrough. Whether its times and groups exist shows only in a run.

use orrery_model::base::cast::u64_of;
use orrery_model::base::json::de::{Mismatch, Node};

use super::constraint::{Check, any_of, check, integer, is_bounded, record, string, word};
use super::types::{GroupId, Ms, Object, RuleVariants};
use crate::Flavor;
use crate::value::is_object;
use crate::walkthrough::{
    ANSWERS_MAX, COMPARED_MAX, FigureKind, Part, PhaseKind, STEPS_MAX, SUBJECT_MAX, TEXT_MAX,
};

pub(super) fn steps(node: Node<'_>) {
    list(node, STEPS_MAX, step);
}

fn step(node: Node<'_>) {
    record(
        node,
        &[
            ("title", text),
            ("text", text),
            ("at", check::<Ms>),
            ("actions", |node| integer(node, 0..=50_000)),
            ("from", check::<Ms>),
            ("figure", check::<FigureKind>),
            ("parts", |node| list(node, 20, check::<Part>)),
            ("phase", check::<PhaseKind>),
            ("phaseIndex", |node| integer(node, 0..=50_000)),
            ("group", check::<GroupId>),
            ("memory", check::<bool>),
            ("label", text),
            ("summary", text),
            ("compare", |node| list(node, COMPARED_MAX, comparison)),
            ("choose", check::<bool>),
            ("answers", |node| list(node, ANSWERS_MAX, answer)),
            ("code", |node| list(node, 20, |line| string(line, 0..=1_000))),
            ("made", made),
        ],
    );
    require(node, &["title"]);
}

fn made(node: Node<'_>) {
    fn subject(node: Node<'_>) {
        string(node, 0..=u64_of(SUBJECT_MAX).into());
    }
    fn digest(node: Node<'_>) {
        integer(node, 0..=u32::MAX.into());
    }
    record(
        node,
        &[
            ("subject", subject),
            ("run", digest),
            ("title", digest),
            ("text", digest),
            ("figure", digest),
            ("compare", digest),
            ("group", check::<GroupId>),
            ("outdated", check::<bool>),
            ("dropped", |node| list(node, STEPS_MAX, subject)),
        ],
    );
}

fn comparison(node: Node<'_>) {
    record(
        node,
        &[
            ("label", text),
            ("flavor", check::<Flavor>),
            ("rules", check::<RuleVariants>),
            ("protocol", |node| word(node, &["eager", "cooperative", "consumer"])),
            ("static", check::<bool>),
            ("consumers", check::<Object>),
            ("scenario", check::<Object>),
        ],
    );
}

fn answer(node: Node<'_>) {
    record(node, &[("text", text), ("expect", check::<Object>)]);
    require(node, &["text", "expect"]);
}

fn text(node: Node<'_>) {
    fn plain(node: Node<'_>) {
        string(node, 0..=u64_of(TEXT_MAX).into());
    }
    if node.json.as_str().is_some() {
        return plain(node);
    }
    any_of(
        node,
        &[plain, |node| {
            record(node, &[("en", plain), ("zh", plain)]);
            require(node, &["en", "zh"]);
        }],
    );
}

fn list(node: Node<'_>, most: usize, element: Check) {
    if is_bounded(node, &["array"], 0..=u64_of(most).into()) {
        node.elements().for_each(element);
    }
}

fn require(node: Node<'_>, fields: &[&str]) {
    let missing =
        fields.iter().filter(|field| is_object(node.json) && node.json.get(field).is_none());
    missing.for_each(|field| node.mismatch(Mismatch::MissingField(field)));
}
