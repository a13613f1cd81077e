//! Classifies the files of a volume by path and decodes them.

use orrery_model::base::json::JsonError;
use orrery_model::base::messages::Message;
use orrery_model::kaas::offsets::OffsetsFile;
use orrery_model::kaas::transaction_files::{Fences, Marker, ProducerIds, Slot};

use super::paths::components;
use super::{
    BrokerFile, Content, File, FileKind, FileView, GroupFile, NOT_UTF8, SlotFile, Stray, StrayKind,
    Volume,
};
use crate::keys;
use crate::policy::LAYOUT;

impl Volume {
    /// Decodes a file other than the assignment or a top-level offsets file. `path` is relative.
    pub(super) fn add_file(&mut self, path: String, file: File) {
        let whole = path.clone();
        let names = components(&whole);
        let strays = &mut self.strays;
        if names.first() == Some(&"marker_queue") {
            self.ackers.get_or_insert_default();
        }
        match names.as_slice() {
            ["assignment.json.tmp"] => strays.push(stray(path, file)),
            [folder] if LAYOUT.folders.contains(folder) => {
                let is_unread = file.kind == FileKind::File || file.problem.is_some();
                self.unread.extend(is_unread.then_some((path, file.problem)));
            }
            ["__consumer_offsets", _] if file.kind == FileKind::Dir => {}
            ["__consumer_offsets", _] => strays.push(stray(path, file)),
            ["__consumer_offsets", nested @ ..] if file.kind == FileKind::File => {
                if let Some(group_id) = nested.join("/").strip_suffix(".json") {
                    self.nested_groups.push(group_file(group_id, file.view()));
                }
            }
            ["txn_state", name] => self.add_slot(name, path, file),
            ["producer_ids", name] => {
                let broker = name.strip_suffix(".json");
                let files = &mut self.producer_ids;
                add_broker_file(files, strays, broker, path, file, ProducerIds::parse);
            }
            ["producer_fences", name] => {
                let broker = between("from-", name, ".json");
                add_broker_file(&mut self.fences, strays, broker, path, file, Fences::parse);
            }
            ["marker_queue", "acks", name] if name.ends_with(".json") => {
                self.acks.extend(file.text.and_then(|text| Marker::parse_ack(&text).ok()));
            }
            ["marker_queue", "ackers", name] if let Some(id) = name.strip_suffix(".json") => {
                self.ackers.get_or_insert_default().insert(id.to_owned());
            }
            ["marker_queue", inbox, name] => {
                let broker = inbox.strip_prefix("to-").filter(|_| name.ends_with(".json"));
                add_broker_file(&mut self.markers, strays, broker, path, file, Marker::parse);
            }
            // Intermediate directories and other top-level files, including credentials and ACLs.
            _ => {}
        }
    }

    fn add_slot(&mut self, name: &str, path: String, file: File) {
        let number = between("slot-", name, ".json");
        let slot = number
            .and_then(|text| text.parse::<u32>().ok().filter(|slot| slot.to_string() == text));
        match slot {
            Some(slot) => {
                let content = content(file.view(), Slot::parse);
                self.slots.push(SlotFile {
                    slot,
                    path,
                    modified_ms: file.view().rounded_time(),
                    content,
                });
            }
            _ if number.is_some() => {
                self.strays.push(Stray {
                    path,
                    kind: StrayKind::NoSlot,
                    text: file.text,
                    problem: file.problem,
                });
            }
            _ => self.strays.push(stray(path, file)),
        }
    }
}

pub(super) fn group_file(group_id: &str, file: FileView<'_>) -> GroupFile {
    GroupFile {
        group_id: group_id.to_owned(),
        is_ambiguous: false,
        path: format!("__consumer_offsets/{group_id}.json"),
        modified_ms: file.rounded_time(),
        content: content(file, OffsetsFile::parse),
    }
}

fn add_broker_file<T>(
    list: &mut Vec<BrokerFile<T>>,
    strays: &mut Vec<Stray>,
    broker: Option<&str>,
    path: String,
    file: File,
    parse: impl Fn(&str) -> Result<T, JsonError>,
) {
    match broker {
        Some(broker) => list.push(BrokerFile {
            broker: broker.to_owned(),
            modified_ms: file.view().rounded_time(),
            content: content(file.view(), parse),
            path,
        }),
        None if file.kind == FileKind::Dir => {}
        None => strays.push(stray(path, file)),
    }
}

pub(super) fn content<T>(
    file: FileView<'_>,
    parse: impl FnOnce(&str) -> Result<T, JsonError>,
) -> Content<T> {
    match (file.kind, file.text) {
        (FileKind::Dir, _) => Content::Directory,
        (FileKind::File, Some("")) => Content::Empty,
        (FileKind::File, Some(text)) => match parse(text) {
            Ok(value) => Content::Loaded(value),
            Err(error) if error.is_over_limit() => Content::Unreadable(error.message.text()),
            Err(error) => Content::Refused(error),
        },
        (FileKind::File, None) if file.problem == Some(NOT_UTF8) => {
            Content::Refused(JsonError::of_document(Message::new(keys::FILE_NOT_UTF8)))
        }
        (FileKind::File, None) => {
            let without = || Message::new(keys::FILE_WITHOUT_TEXT).text();
            Content::Unreadable(file.problem.map_or_else(without, str::to_owned))
        }
    }
}

fn stray(path: String, file: File) -> Stray {
    let name = path.rsplit('/').next().unwrap_or_default();
    let kind = if name.starts_with(".nfs") {
        StrayKind::NfsTombstone
    } else if name.ends_with(".tmp") {
        StrayKind::Leftover
    } else if name.ends_with(".json.bad") && path.starts_with("marker_queue/") {
        StrayKind::SetAside
    } else {
        StrayKind::Other
    };
    Stray { path, kind, text: file.text, problem: file.problem }
}

fn between<'a>(start: &str, name: &'a str, end: &str) -> Option<&'a str> {
    name.strip_prefix(start)?.strip_suffix(end)
}
