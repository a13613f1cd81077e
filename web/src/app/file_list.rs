//! The files of a volume as a JSON array, read and written in steps.

use js_sys::Array;
use orrery::volume::File;
use serde_json::Deserializer;
use web_sys::Blob;

use crate::app::diagnosis::BATCH;
use crate::app::progress::{Task, TaskResult};
use crate::app::record::damaged;
use crate::platform::browser;

/// Parses the array one element at a time.
pub async fn read(json: &str, task: &Task) -> TaskResult<Vec<File>> {
    let mut files = Vec::new();
    let mut rest = json
        .trim()
        .strip_prefix('[')
        .ok_or_else(damaged)?
        .trim_start();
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

/// Writes the array in a form that is also safe inside a `<script>` element.
pub async fn write(files: &[File], task: &Task) -> TaskResult<Blob> {
    let parts = Array::new();
    let mut text = "[".to_owned();
    for (index, file) in files.iter().enumerate() {
        if index > 0 {
            text.push(',');
        }
        text.push_str(&script_safe(
            &serde_json::to_string(file).map_err(|error| error.to_string())?,
        ));
        if index % BATCH == 0 || text.len() > PART_BYTES {
            task.advance(index, files.len()).await?;
        }
        if text.len() > PART_BYTES {
            parts.push(&browser::blob(&Array::of1(&std::mem::take(&mut text).into()))?.into());
        }
    }
    parts.push(&(text + "]").into());
    Ok(browser::blob(&parts)?)
}

/// Escapes `<` in JSON, so that the data cannot close its element.
pub fn script_safe(json: &str) -> String {
    json.replace('<', "\\u003c")
}

/// The size at which buffered text is handed to the browser.
const PART_BYTES: usize = 1 << 20;

#[cfg(test)]
mod tests {
    use super::*;
    use crate::app::progress::block_on;

    #[test]
    fn reads_exactly_what_serde_reads() {
        let file = r#"{"path":"a],","text":"\u003c"}"#;
        for template in [
            "[]",
            " [ ] ",
            "[F]",
            "[ F ,\nF ]\n",
            "",
            "[",
            "[F",
            "[F,]",
            "[F F]",
            "[F]]",
            "[1]",
        ] {
            let json = template.replace('F', file);
            let files = block_on(async |task| read(&json, task).await);
            assert_eq!(files.ok(), serde_json::from_str(&json).ok(), "{template}");
        }
    }
}
