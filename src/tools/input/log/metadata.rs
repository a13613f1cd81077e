//! Compares the two sets of topics in the Java consumer's `cached metadata has changed`.

use std::collections::BTreeMap;

/// Whether the application's topics or their partition counts differ. `None` if the line does not
/// list both sets. The metadata also holds the racks of replicas, and the topics that Streams creates.
pub(super) fn have_partitions_changed(line: &str) -> Option<bool> {
    let (before, after) = line
        .split_once("changed from (")?
        .1
        .split_once("at the beginning of the rebalance to (")?;
    Some(partition_counts(before)? != partition_counts(after)?)
}

/// Reads `version1: {a=3})`, or `version1: {a=[NO_RACKS, [r1, r2]]})` with an item per partition.
fn partition_counts(text: &str) -> Option<BTreeMap<&str, usize>> {
    let mut rest = text.split_once('{')?.1.split_once("})")?.0;
    let mut counts = BTreeMap::new();
    while let Some((topic, value)) = rest.split_once('=') {
        let (count, after) = match value.strip_prefix('[') {
            Some(list) => items(list)?,
            None => {
                let (number, after) = value.split_once(',').unwrap_or((value, ""));
                (number.parse().ok()?, after)
            }
        };
        if !(topic.ends_with("-repartition") || topic.ends_with("-changelog")) {
            counts.insert(topic.trim_start_matches([',', ' ']), count);
        }
        rest = after;
    }
    Some(counts)
}

/// The length of a list whose opening bracket has been read, and the text after it.
fn items(list: &str) -> Option<(usize, &str)> {
    let (mut depth, mut commas) = (0_u32, 0);
    for (at, mark) in list.char_indices() {
        match mark {
            '[' => depth += 1,
            ']' if depth == 0 => return Some((commas + usize::from(at > 0), list.get(at + 1..)?)),
            ']' => depth -= 1,
            ',' if depth == 0 => commas += 1,
            _ => {}
        }
    }
    None
}
