//! Compares an observed value with an expectation. See docs/SCENARIO.md, Matching.

use orrery_model::base::json::{Json, Kind};

use super::query::Observed;
use crate::check::matchers::looks_like_matcher;
use crate::pattern::{Difference, differences};
use crate::step::{Expectation, Moment, StateQuery};
use crate::value::{array, is_object, list, member, object};

/// How an observed value differs from its pattern.
pub(super) struct Mismatch {
    pub(super) differences: Vec<Difference>,
    pub(super) actual: Json,
}

impl Mismatch {
    pub(super) fn whole(expected: Json, actual: Json) -> Self {
        Self::at("$", expected, actual)
    }

    pub(super) fn at(path: &str, expected: Json, actual: Json) -> Self {
        let difference = Difference { path: path.to_owned(), expected, got: actual.clone() };
        Self { differences: vec![difference], actual }
    }
}

pub(super) fn check(observed: &Observed, expectation: &Expectation) -> Option<Mismatch> {
    let (pattern, actual) =
        (&with_exact_maps(&expectation.query, &expectation.pattern), observed.value());
    let is_split = matches!(observed, Observed::Split(_));
    let whole =
        |expected: Json| vec![Difference { path: "$".to_owned(), expected, got: actual.clone() }];
    let differences = match (&expectation.query, expectation.moment) {
        (StateQuery::Log { .. }, _) => log_differences(pattern, actual),
        // While brokers disagree there is no value that could match.
        (_, Moment::Never(_)) if is_split => Vec::new(),
        (_, Moment::Never(_))
            if differences(pattern, actual, is_exact(&expectation.query)).is_empty() =>
        {
            whole(object([("$not", pattern.clone())]))
        }
        (_, Moment::Never(_)) => Vec::new(),
        _ if is_split => whole(pattern.clone()),
        (query, _) => differences(pattern, actual, is_exact(query)),
    };
    (!differences.is_empty()).then(|| Mismatch { differences, actual: actual.clone() })
}

/// Maps of offsets and assignments match exactly: they may have no further keys.
fn with_exact_maps(query: &StateQuery, pattern: &Json) -> Json {
    let mut pattern = pattern.clone();
    let maps: &[&str] = match query {
        StateQuery::Group { .. } => &["offsets", "pendingOffsets"],
        StateQuery::Client { .. } => &["assignment"],
        _ => &[],
    };
    make_exact(&mut pattern, maps);
    pattern
}

fn make_exact(pattern: &mut Json, maps: &[&str]) {
    let Kind::Object(fields) = &mut pattern.kind else {
        return;
    };
    for field in fields {
        let is_map = is_object(&field.value) && !looks_like_matcher(&field.value);
        if is_map && maps.contains(&field.key.as_str()) {
            field.value = object([("$exactly", field.value.clone())]);
        } else if let ("consumers", Kind::Array(members)) = (&*field.key, &mut field.value.kind)
            && !maps.is_empty()
        {
            for member in members {
                make_exact(member, &["assignment", "revoking", "targetAssignment"]);
            }
        }
    }
}

const fn is_exact(query: &StateQuery) -> bool {
    matches!(query, StateQuery::File { exact: true, .. })
}

fn log_differences(pattern: &Json, actual: &Json) -> Vec<Difference> {
    let lines = list(actual).unwrap_or_default();
    let each = |key: &str| member(pattern, key).and_then(list).unwrap_or_default().iter();
    let missing = each("contains")
        .filter(|wanted| !lines.iter().any(|line| differences(wanted, line, false).is_empty()));
    let missing = missing.map(|wanted| Difference {
        path: "$".to_owned(),
        expected: object([("$contains", wanted.clone())]),
        got: actual.clone(),
    });
    let present = each("absent").filter_map(|unwanted| {
        let found: Vec<_> = lines
            .iter()
            .filter(|line| differences(unwanted, line, false).is_empty())
            .cloned()
            .collect();
        (!found.is_empty()).then(|| Difference {
            path: "$".to_owned(),
            expected: object([("$not", object([("$contains", unwanted.clone())]))]),
            got: array(found),
        })
    });
    missing.chain(present).collect()
}
