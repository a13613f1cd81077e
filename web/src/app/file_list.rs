//! The files of a volume as a JSON array, read and written in steps.

use std::iter;

use js_sys::{Array, Uint8Array};
use serde::Serialize;
use serde_json::Deserializer;
use web_sys::Blob;

use crate::app::progress::{Task, TaskResult};
use crate::app::record::damaged;
use crate::platform::browser;
use crate::tools::{File, FileView};

/// Parses the array one element at a time.
pub async fn read(json: &str, task: &Task) -> TaskResult<Vec<File>> {
    let mut files = Vec::new();
    let mut rest = json.trim().strip_prefix('[').ok_or_else(damaged)?.trim_start();
    while rest != "]" {
        if !files.is_empty() {
            rest = rest.strip_prefix(',').ok_or_else(damaged)?;
        }
        task.advance(files.len(), 0).await?;
        let mut values = Deserializer::from_str(rest).into_iter();
        files.push(values.next().and_then(Result::ok).ok_or_else(damaged)?);
        rest = rest[values.byte_offset()..].trim_start();
    }
    Ok(files)
}

/// Writes the files of the volumes in a form that is also safe inside a `<script>` element.
pub async fn write(volumes: &[impl AsRef<[File]>], task: &Task) -> TaskResult<Blob> {
    let files = Vec::from_iter(volumes.iter().flat_map(AsRef::<[File]>::as_ref));
    let parts = Array::new();
    let mut json = "[".to_owned();
    for (index, file) in files.iter().enumerate() {
        if index > 0 {
            json.push(',');
        }
        for piece in json_pieces(file) {
            json.push_str(&piece);
            if json.len() > PART_BYTES {
                let bytes = Uint8Array::from(script_safe(&json).as_bytes());
                parts.push(&browser::blob(&Array::of1(&bytes))?.into());
                json.clear();
                task.advance(index, files.len()).await?;
            }
        }
    }
    parts.push(&(script_safe(&json) + "]").into());
    Ok(browser::blob(&parts)?)
}

/// The JSON of a file in short pieces, because an `assignment.json` can have many megabytes.
fn json_pieces(file: &File) -> impl Iterator<Item = String> {
    const TEXT_START: &str = r#""text":""#;
    let emptied = FileView { text: file.text.as_ref().map(|_| ""), ..file.view() };
    let mut head = to_json(&emptied.to_file());
    let text_at = head.find(TEXT_START).map_or(0, |at| at + TEXT_START.len());
    let tail = head.split_off(text_at);
    let mut rest = file.text.as_deref().unwrap_or_default();
    let text = iter::from_fn(move || {
        let (piece, after) = rest.split_at(rest.floor_char_boundary(PART_BYTES));
        rest = after;
        let quoted = (!piece.is_empty()).then(|| to_json(&piece))?;
        Some(quoted[1..quoted.len() - 1].to_owned())
    });
    iter::once(head).chain(text).chain([tail])
}

fn to_json(value: &impl Serialize) -> String {
    serde_json::to_string(value).expect("a file holds only JSON values")
}

/// Escapes `<` in JSON, so that the data cannot close its element.
pub fn script_safe(json: &str) -> String {
    json.replace('<', "\\u003c")
}

/// The size at which buffered text is handed to the browser.
const PART_BYTES: usize = 1 << 18;

#[cfg(test)]
mod tests {
    use super::*;
    use crate::app::progress::block_on;

    #[test]
    fn pieces_are_short_and_join_to_what_serde_writes() {
        let long = "协调器\"\n".repeat(PART_BYTES / 2);
        for text in [None, Some(String::new()), Some(long)] {
            let file = File {
                path: r#""text":""#.to_owned(),
                text,
                modified_ms: Some(1),
                ..File::default()
            };
            assert!(json_pieces(&file).all(|piece| piece.len() < 2 * PART_BYTES));
            assert_eq!(json_pieces(&file).collect::<String>(), to_json(&file));
        }
    }

    #[test]
    fn reads_exactly_what_serde_reads() {
        let file = r#"{"path":"a],","text":"\u003c"}"#;
        for template in
            ["[]", " [ ] ", "[F]", "[ F ,\nF ]\n", "", "[", "[F", "[F,]", "[F F]", "[F]]", "[1]"]
        {
            let json = template.replace('F', file);
            let files = block_on(async |task| read(&json, task).await);
            assert_eq!(files.ok(), serde_json::from_str(&json).ok(), "{template}");
        }
    }
}
