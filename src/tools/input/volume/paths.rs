//! Finds the root of a volume among the paths that the user supplied.

use crate::policy::{ROOT_DIR, is_at_top};

/// Finds the volume's root: the parent of a top-level kaas file or directory. Prefers one named
/// `__cluster`, then the shallowest, then the first by name.
pub(super) fn find_root<'a>(paths: impl Iterator<Item = &'a str>) -> Vec<String> {
    let mut best: Option<(bool, usize, Vec<&str>)> = None;
    // A directory that has already given a candidate. Its other files would give the same one.
    let mut decided = None;
    for path in paths.filter(|path| !path.starts_with("__MACOSX/")) {
        let directory = path.rsplit_once('/').map(|(directory, _)| directory);
        if directory.is_some() && directory == decided {
            continue;
        }
        let parts = components(path);
        for (depth, part) in parts.iter().enumerate() {
            let is_mark = is_at_top(part, depth + 1 == parts.len());
            let is_root = depth > 0 && parts.get(depth - 1) == Some(&ROOT_DIR);
            if !is_mark && !is_root {
                continue;
            }
            let root: Vec<&str> = parts.iter().take(depth).copied().collect();
            let is_cluster = root.last() == Some(&ROOT_DIR);
            let candidate = (!is_cluster, depth, root);
            if best.as_ref().is_none_or(|best| candidate < *best) {
                best = Some(candidate);
            }
            decided = directory.filter(|_| depth + 1 < parts.len());
            // Deeper components are inside this root.
            break;
        }
    }
    let (_, _, root) = best.unwrap_or_default();
    root.into_iter().map(str::to_owned).collect()
}

/// Splits a path, dropping empty and `.` components.
pub(super) fn components(path: &str) -> Vec<&str> {
    path.split('/').filter(|part| !part.is_empty() && *part != ".").collect()
}
