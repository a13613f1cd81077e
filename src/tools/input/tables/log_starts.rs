//! Reads the output of `kafka-get-offsets --time -2`, which has the first offset of each log.

use std::collections::BTreeMap;
use std::sync::Arc;

use orrery_model::base::collect::Collect;

/// The lines that [`read`] uses. The others can be the tool's warnings, which name brokers.
pub(super) fn used_lines(text: &str) -> String {
    let lines = text.split_inclusive('\n');
    lines.filter(|line| !read(line).is_empty()).collect()
}

/// A line is `topic:partition:offset`. The start of a partition without such a line is unknown.
pub(super) fn read(text: &str) -> BTreeMap<(Arc<str>, u32), u64> {
    let rows = text.lines().filter_map(|line| {
        let (topic, numbers) = line.trim().split_once(':')?;
        let (partition, offset) = numbers.split_once(':')?;
        Some(((topic.into(), partition.parse().ok()?), offset.parse().ok()?))
    });
    rows.into_map()
}
