//! A saved cluster, and the damage that it can suffer on its way to the gate.

use orrery_input::volume::{File, FileKind, Volume};
use orrery_testing::random::Random;

use super::cluster::Cluster;
use super::tables;
use crate::admin_tables::damage::{ERRORS, SPACES, damaged};

/// The default `startedAt` of a scenario, in Unix seconds.
const START_SECONDS: u64 = 1_767_225_600;

#[derive(Clone)]
pub enum Copy {
    /// A tar of `__cluster`.
    Volume(Vec<u8>),
    /// The name and the bytes of each file.
    Tables(Vec<(String, Vec<u8>)>),
}

#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Damage {
    /// The copy still has everything.
    Harmless,
    /// Something is missing, and the copy shows that.
    Evident,
    /// Lines are missing without a trace.
    Silent,
}

pub fn save(cluster: &Cluster, has_remarks: bool) -> Copy {
    if cluster.is_kafka {
        let files = tables::save(cluster, has_remarks).into_iter();
        return Copy::Tables(files.map(|(name, text)| (name, text.into())).collect());
    }
    let mut archive = tar::Builder::new(Vec::new());
    let mut append = |path: &str, text: &str, kind| {
        let mut header = tar::Header::new_gnu();
        header.set_entry_type(kind);
        header.set_size(text.len() as u64);
        header.set_mtime(modified_seconds(cluster, path));
        archive.append_data(&mut header, path, text.as_bytes()).unwrap();
    };
    append("__consumer_offsets", "", tar::EntryType::Directory);
    // A cut then loses offsets files, and not only the assignment.
    for (path, text) in files(cluster).iter().rev() {
        append(path, text, tar::EntryType::Regular);
    }
    Copy::Volume(archive.into_inner().unwrap())
}

/// What reading the result of [`save`] gives.
pub fn volume(cluster: &Cluster) -> Volume {
    let file = |(path, text): (String, String)| File {
        modified_ms: Some(modified_seconds(cluster, &path) as i64 * 1_000),
        ..File::new(&path, text)
    };
    let folder =
        File { path: "__consumer_offsets".to_owned(), kind: FileKind::Dir, ..File::default() };
    Volume::read(files(cluster).into_iter().map(file).chain([folder]).collect())
}

fn files(cluster: &Cluster) -> Vec<(String, String)> {
    let kaas = cluster.simulation().system().kaas().unwrap();
    let mut files = Vec::new();
    for path in kaas.file_paths() {
        let mut text = kaas.file_text(&path).unwrap().to_string();
        if &*path == "assignment.json" {
            text = with_partitions(&text, cluster);
        }
        files.push((path.to_string(), text));
    }
    for (broker, block) in &cluster.next_blocks {
        files.push((format!("producer_ids/{broker}.json"), format!(r#"{{"nextBlock":{block}}}"#)));
    }
    files
}

fn modified_seconds(cluster: &Cluster, path: &str) -> u64 {
    START_SECONDS + cluster.written_at.get(path).unwrap_or(&0) / 1_000
}

/// The simulation does not place the partitions of topics, which a real assignment lists.
fn with_partitions(assignment: &str, cluster: &Cluster) -> String {
    let mut rows = Vec::new();
    for (topic, count) in cluster.model().partition_counts().iter() {
        let leader = &cluster.brokers[0];
        rows.extend((0..*count).map(|partition| {
            format!(r#"{{"topic":"{topic}","partition":{partition},"broker":"{leader}","epoch":1,"role":"leader"}}"#)
        }));
    }
    let (head, tail) = assignment.split_once(r#""partitions":[]"#).expect(assignment);
    format!(r#"{head}"partitions":[{}]{tail}"#, rows.join(","))
}

/// Damages one file, and says how.
pub fn damage(copy: &mut Copy, random: &mut Random) -> (Damage, String) {
    match copy {
        Copy::Volume(bytes) => damage_archive(bytes, random),
        Copy::Tables(files) => {
            let (name, bytes) = &mut files[random.one_of(&[0, 0, 0, 1, 2, 3])];
            let (damage, how) = damage_text(bytes, random);
            (damage, format!("{name}: {how}"))
        }
    }
}

fn damage_archive(bytes: &mut Vec<u8>, random: &mut Random) -> (Damage, String) {
    if random.below(4) == 0 {
        bytes.splice(..0, *b"Defaulted container \"broker\" out of: broker, init\n");
        return (Damage::Harmless, "a notice".to_owned());
    }
    // The last two blocks mark the end.
    let whole = bytes.len() as u64 - 1_024;
    // A cut in the first block leaves no file.
    let most = random.one_of(&[512, whole, whole, whole]);
    let length = random.below(most) as usize;
    let length = length - length % random.one_of(&[1, 512]);
    let error = random.one_of(&[&ERRORS[..12], &[""; 12]].concat());
    bytes.splice(length.., error.bytes());
    (Damage::Evident, format!("cut at {length}: {error}"))
}

fn damage_text(bytes: &mut Vec<u8>, random: &mut Random) -> (Damage, String) {
    let text = String::from_utf8(std::mem::take(bytes)).unwrap();
    match random.below(6) {
        0 => {
            let count = random.below(text.lines().count().max(1) as u64) as usize;
            *bytes = String::from_iter(text.split_inclusive('\n').take(count)).into();
            (Damage::Silent, format!("cut after line {count}"))
        }
        1 => {
            // What PowerShell's `>` writes.
            let text = format!("\u{feff}{}", text.replace('\n', "\r\n"));
            *bytes = text.encode_utf16().flat_map(u16::to_le_bytes).collect();
            (Damage::Harmless, "UTF-16".to_owned())
        }
        2 => {
            let space = random.one_of(&Vec::from_iter(SPACES.chars())).to_string();
            *bytes = text.replace('\t', "    ").replace(' ', &space).into();
            (Damage::Harmless, format!("tabs and spaces as {space:?}"))
        }
        _ => {
            let (text, names, is_whole) = damaged(&text, random);
            *bytes = text.into();
            (if is_whole { Damage::Harmless } else { Damage::Evident }, names.join(", "))
        }
    }
}

pub fn print(copy: &Copy) {
    let Copy::Tables(files) = copy else { return };
    for (name, bytes) in files {
        println!("== {name}\n{}", String::from_utf8_lossy(bytes));
    }
}
