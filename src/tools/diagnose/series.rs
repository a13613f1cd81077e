//! Sorts the snapshots among the inputs by cluster and time, and compares each with the one before it.

use std::collections::BTreeSet;

use orrery_analysis::compose::Situation;
use orrery_analysis::detectors::of_snapshot;
use orrery_analysis::difference::Compared;
use orrery_analysis::evidence::{Evidence, Snapshot};
use orrery_analysis::ignore::Ignore;
use orrery_analysis::problem::Problem;
use orrery_analysis::tables::Analysis;
use orrery_input::copy::Extras;
use orrery_input::tables::{NamedText, Tables};
use orrery_model::base::collect::grouped;
use orrery_model::base::sort::Sort;

use crate::inputs::Inputs;

/// The snapshots of each cluster, oldest first. Volumes are one series only if their order is known, and if all or none have a manifest.
pub(crate) fn by_cluster<T>(all: &[T], snapshot: impl Fn(&T) -> Snapshot<'_>) -> Vec<Vec<&T>> {
    let mut clusters = Vec::<Vec<&T>>::new();
    for one in all {
        let own = snapshot(one);
        match clusters
            .iter_mut()
            .find(|cluster| cluster.iter().all(|other| are_of_one_series(own, snapshot(other))))
        {
            Some(cluster) => {
                let later = cluster.iter().position(|other| own.is_older_than(snapshot(other)));
                cluster.insert(later.unwrap_or(cluster.len()), one);
            }
            None => clusters.push(vec![one]),
        }
    }
    clusters
}

fn are_of_one_series(one: Snapshot<'_>, other: Snapshot<'_>) -> bool {
    let is_ordered = || one.is_older_than(other) || other.is_older_than(one);
    let are_alike = one.extras.source.is_some() == other.extras.source.is_some();
    one.require_same_cluster(other).is_ok()
        && (one.volume().is_none() || are_alike && is_ordered() && !one.seems_unrelated_to(other))
}

/// One situation for each comparison with a harm. Each snapshot comes with its path.
///
/// A loss between two consecutive snapshots stays whatever follows. Any other harm counts if the last snapshot still has it.
pub(crate) fn harms(series: &[(Snapshot<'_>, String)]) -> Vec<Situation> {
    let [earlier @ .., last] = series else {
        return Vec::new();
    };
    let compare = |[(before, old_path), (after, new_path)]: [&(Snapshot<'_>, String); 2],
                   is_wanted: &dyn Fn(&Problem) -> bool| {
        let target = Extras::target_of(
            &[before.extras, after.extras],
            vec![old_path.clone(), new_path.clone()],
            Vec::new(),
        );
        Compared::harms(Evidence::of(*before, *after), target, is_wanted)
    };
    let is_loss = |one: &Problem| one.kind.is_past() || one.kind.is_loss();
    let (mut found, mut shown) = (Vec::new(), BTreeSet::new());
    for (age, (before, next)) in earlier.iter().zip(series.iter().skip(1)).rev().enumerate() {
        if age == 0 {
            shown.extend(
                of_snapshot(last.0, &mut Ignore::default()).iter().map(|one| one.kind.name),
            );
        } else {
            found.extend(compare([before, next], &is_loss));
        }
        let lasting = compare([before, last], &|one| match is_loss(one) {
            true => age == 0,
            false => !shown.contains(one.kind.name),
        });
        shown.extend(lasting.iter().flat_map(|own| &own.problems).map(|one| one.kind.name));
        found.extend(lasting);
    }
    found
}

/// The tables that show a cluster now, and the harms between its snapshots and in other clusters.
///
/// Each directory or archive is a snapshot if they have manifests, describe the same groups or are of several clusters.
/// Otherwise the same holds for each file.
pub(crate) fn of_tables(inputs: &Inputs) -> (Vec<NamedText<'static>>, Vec<Situation>) {
    let directory: fn(&str) -> &str =
        |path| path.rsplit_once('/').map_or("", |(directory, _)| directory);
    for (is_directory, part_of) in [(true, directory), (false, |path| path)] {
        let texts = grouped(inputs.tables.iter().map(|text| (part_of(&text.path), text.clone())));
        if texts.len() < 2 {
            continue;
        }
        let parts = texts
            .into_iter()
            .filter_map(|(path, texts)| Some((path, Tables::find_texts(texts)?.ok()?)));
        let mut parts = Vec::from_iter(parts);
        parts.order_by_key(|(path, _)| *path);
        if by_cluster(&parts, snapshot).len() < 2 {
            let mut ids = Vec::from_iter(parts.iter().flat_map(described));
            ids.order();
            let is_dated = |(_, (_, extras)): &Part<'_>| extras.time.is_some();
            if ids.is_sorted_by(|one, next| one < next)
                && parts.iter().filter(|part| is_dated(part)).count() < 2
            {
                continue;
            }
            parts.retain(|part| is_dated(part) || described(part).next().is_some());
        }
        let (mut found, mut left_out) = (Vec::new(), BTreeSet::new());
        for (index, cluster) in by_cluster(&parts, snapshot).into_iter().enumerate() {
            found.extend(harms(&Vec::from_iter(
                cluster.iter().map(|part| (snapshot(part), part.0.to_owned())),
            )));
            let Some((last, earlier)) = cluster.split_last() else {
                continue;
            };
            left_out.extend(
                earlier.iter().map(|(path, _)| *path).filter(|_| is_directory || index > 0),
            );
            // The logs are checked against the first cluster only.
            if index > 0 {
                left_out.insert(last.0);
                let (_, (tables, extras)) = last;
                found.push(of_copy(tables, extras));
            }
            // A snapshot without a table cannot show that a problem in that table has ended.
            let fuller = earlier.iter().rfind(|part| {
                left_out.contains(part.0) && snapshot(part).shows_more_than(snapshot(last))
            });
            found.extend(fuller.map(|(_, (tables, extras))| of_copy(tables, extras)));
        }
        let current = inputs.tables.iter().filter(|text| !left_out.contains(part_of(&text.path)));
        return (current.cloned().collect(), found);
    }
    (inputs.tables.clone(), Vec::new())
}

/// The tables under one path.
type Part<'a> = (&'a str, (Tables, Extras));

fn snapshot<'a>((_, (tables, extras)): &'a Part<'_>) -> Snapshot<'a> {
    Snapshot::of_tables(tables, extras)
}

/// The notes of a diagnosis say what the tables lack.
pub(crate) fn of_copy(tables: &Tables, extras: &Extras) -> Situation {
    let mut own = Analysis::of_copy(tables, extras, &mut Ignore::default()).situation();
    own.coverage.missing.clear();
    own.coverage.assumed.clear();
    own
}

/// The groups whose offsets it has.
fn described<'a>((_, (tables, _)): &'a Part<'_>) -> impl Iterator<Item = &'a String> {
    tables.groups.iter().filter(|(_, group)| !group.offsets.is_empty()).map(|(id, _)| id)
}
