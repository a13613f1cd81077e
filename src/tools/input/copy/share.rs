//! Decides what a link or an exported page holds of a snapshot.
//!
//! Its reader needs the same verdict, but no host and nothing that leads a command to the cluster.

use orrery_measure::answer::WITHHELD;
use serde_json::{Map, Value};

use super::manifest::SCRIPT_DIRECTORIES;
use super::settings::without_passwords;
use super::{is_anonymous, is_manifest, without_node_addresses};
use crate::policy::may_open;
use crate::tables::{HostMasks, Tables};
use crate::text::BYTE_ORDER_MARK;
use crate::volume::File;

/// The files of one snapshot, or of two that are compared, as others may see them.
#[must_use]
pub fn shared(snapshots: &[&[File]]) -> Vec<Vec<File>> {
    let (mut masks, mut clusters, mut values) = (HostMasks::default(), Vec::new(), Vec::new());
    let share = |files: &&[File]| {
        let is_volume = |file: &File| may_open(&file.path) && !is_manifest(&file.path);
        let tables = (!files.iter().any(is_volume)).then(|| Tables::masked(files, &mut masks));
        let mut files = tables.flatten().unwrap_or_else(|| {
            let mut files = files.to_vec();
            for file in &mut files {
                file.text.take_if(|_| !may_open(&file.path));
            }
            files
        });
        let manifests = files.iter_mut().filter(|file| is_manifest(&file.path));
        for text in manifests.filter_map(|file| file.text.as_mut()) {
            // Nothing is read from a damaged manifest, and an empty one is damaged too.
            *text = shared_manifest(text, &mut clusters, &mut values).unwrap_or_default();
        }
        files
    };
    snapshots.iter().map(share).collect()
}

/// Withheld values are numbered, because a comparison asks whether they are equal.
fn number_of(value: &str, known: &mut Vec<String>) -> usize {
    let index = known.iter().position(|other| other == value);
    known.extend(index.is_none().then(|| value.to_owned()));
    index.map_or(known.len(), |index| index + 1)
}

/// `clusters` has the namespaces and addresses so far, and `values` the brokers' settings.
fn shared_manifest(
    text: &str,
    clusters: &mut Vec<String>,
    values: &mut Vec<String>,
) -> Option<String> {
    let mut manifest: Value =
        serde_json::from_str(text.trim_start_matches(BYTE_ORDER_MARK)).ok()?;
    let brokers = manifest
        .get_mut("brokerSettings")
        .and_then(Value::as_object_mut)
        .into_iter()
        .flat_map(Map::values_mut);
    for (name, value) in brokers.filter_map(Value::as_object_mut).flatten() {
        if let Some(text) = value.as_str().filter(|text| !is_anonymous(text)) {
            let number = number_of(&without_node_addresses(name, &without_passwords(text)), values);
            *value = format!("{WITHHELD}{number})").into();
        }
    }
    let source = manifest.get_mut("source")?.as_object_mut()?;
    let cluster = source.get("bootstrapServer").or(source.get("namespace"));
    let cluster = cluster.and_then(Value::as_str);
    let number = cluster.map_or(1, |name| number_of(name, clusters));
    // A verdict depends on whether the tools knew several brokers.
    let has_several = cluster.is_some_and(|name| name.contains(','));
    let more = if has_several { ",…" } else { "" };
    let withheld = Value::from(format!("{WITHHELD}{number}){more}"));
    if source.get("system")? == "kaas" {
        // Without a value, the snapshot is from its author's current namespace or context, and not from the reader's.
        source.insert("namespace".to_owned(), withheld.clone());
        source.insert("context".to_owned(), withheld.clone());
    }
    for (name, value) in source.iter_mut().filter(|(_, value)| !value.is_null()) {
        match name.as_str() {
            "bootstrapServer" | "commandConfig" => value.clone_from(&withheld),
            "scriptDirectory" if !SCRIPT_DIRECTORIES.iter().any(|known| *value == *known) => {
                *value = Value::Null;
            }
            _ => {}
        }
    }
    Some(manifest.to_string())
}
