//! The checks that need the whole file: names, references, brokers, topics, times.
//!
//! Together with `schema.rs` and `fields.rs` this accepts and refuses what the format's own
//! checker does; the cases in `tests/format-cases` hold the two together.

mod acts;
mod command;
mod expectations;
mod form;
mod head;
mod holes;
mod requests;
mod sentences;
mod story;

pub(crate) use command::command;
pub(crate) use form::kind_of;
pub(crate) use holes::HOLDERS;
use story::Story;

use super::ParseOptions;
use super::error::{Path, Problem};
use super::expand::Start;
use super::fields::wrong_type;
use super::schema;
use super::value::{is_object, list, member, unsigned};
use crate::base::json::Json;
use crate::kafka::config::Config;
use crate::protocol::api::node_id;

/// Problems of a scenario; `start` is what its volume and snapshot say.
pub(crate) fn check(file: &Json, start: &Start, options: ParseOptions<'_>) -> Vec<Problem> {
    let mut out = Vec::new();
    if !is_object(file) {
        return vec![Path::Root.problem(file, wrong_type(file, "object"))];
    }
    schema::head(file, &mut out);
    let steps = member(file, "steps").and_then(list).unwrap_or_default();
    let all = Path::Root.key("steps");
    for (at, step) in steps.iter().enumerate() {
        form::form(step, &all.index(at), &mut out);
    }
    if !out.is_empty() {
        return out;
    }
    head::head(file, start, options, &mut out);
    if !options.allow_holes {
        for (at, step) in steps.iter().enumerate() {
            holes::holes(step, &all.index(at), &mut out);
        }
    }
    Story::new(file, start, steps).check(&mut out);
    out
}

/// Whether a path would leave `__cluster`.
fn leaves(path: &str) -> bool {
    path.starts_with('/') || path.split('/').any(|part| part == "..")
}

fn offsets_partitions(file: &Json) -> u64 {
    member(file, "config")
        .and_then(|config| member(config, "offsetsTopicNumPartitions"))
        .and_then(unsigned)
        .unwrap_or_else(|| u64::from(Config::default().offsets_topic_num_partitions))
}
