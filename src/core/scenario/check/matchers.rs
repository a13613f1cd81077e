//! Checks the matchers in a pattern, such as `$not` and `$atLeast`.

use orrery_model::base::json::Json;
use orrery_model::base::messages::Message;

use super::problems::{need, wrong_type};
use crate::error::{Path, Problem};
use crate::keys;
use crate::syntax::MATCHERS;
use crate::value::{brief, integer, is_true, list, members};

/// Checks the matchers anywhere in a pattern.
pub(crate) fn pattern(value: &Json, path: &Path<'_>) -> Result<(), Problem> {
    if looks_like_matcher(value) {
        return matcher(value, path, &|part, path, _| pattern(part, path));
    }
    for (at, item) in list(value).unwrap_or_default().iter().enumerate() {
        pattern(item, &path.index(at))?;
    }
    for field in members(value) {
        pattern(&field.value, &path.key(&field.key))?;
    }
    Ok(())
}

/// Whether an object has a key that starts with `$`, and so must be a valid matcher.
pub(crate) fn looks_like_matcher(value: &Json) -> bool {
    members(value).iter().any(|field| field.key.starts_with('$'))
}

/// Checks a matcher; `each` checks the patterns in it.
pub(super) fn matcher(
    value: &Json,
    path: &Path<'_>,
    each: &dyn Fn(&Json, &Path<'_>, &str) -> Result<(), Problem>,
) -> Result<(), Problem> {
    let names = || MATCHERS.iter().map(|(name, _)| *name);
    let refuse = || {
        Err(path.problem(
            value,
            Message::new(keys::SCENARIO_MATCHER)
                .with("value", brief(value))
                .with("known", names().collect::<Vec<_>>().join(", ")),
        ))
    };
    let [field] = members(value) else {
        return refuse();
    };
    let (key, operand) = (field.key.as_str(), &field.value);
    if names().all(|name| name != key) {
        return refuse();
    }
    let path = path.key(key);
    match key {
        "$oneOf" | "$ordered" => {
            let Some(parts) = list(operand) else {
                return Err(path.problem(operand, wrong_type(operand, "array")));
            };
            need(key == "$ordered" || !parts.is_empty(), &path, operand, || {
                let message = Message::new(keys::SCENARIO_COUNT).with("value", "0");
                message.with("side", "least").with("limit", "1")
            })?;
            for (at, part) in parts.iter().enumerate() {
                each(part, &path.index(at), key)?;
            }
            Ok(())
        }
        "$atMost" | "$atLeast" => {
            need(integer(operand).is_some(), &path, operand, || wrong_type(operand, "integer"))
        }
        "$any" => need(is_true(operand), &path, operand, || {
            Message::new(keys::SCENARIO_NOT_ONE_OF)
                .with("value", brief(operand))
                .with("allowed", "true")
        }),
        "$size" => pattern(operand, &path),
        _ => each(operand, &path, key),
    }
}
