//! Documents that come with the page: served by `kaas-orrery open`, or embedded in its HTML file.

use crate::app::messages::{keys, t};
use crate::app::progress::{Task, TaskResult};
use crate::app::record::Record;
use crate::app::storage::Loaded;
use crate::app::{Open, file_list};
use crate::platform::{dom, http};
use crate::tools::{OpenedTables, may_belong_to_volume, open_tables, open_volume};

/// The id of the element that holds a scenario, or the files of a volume.
pub const INPUT_ELEMENT: &str = "given";
/// The id of the element that holds a record.
pub const RECORD_ELEMENT: &str = "record";

/// Fetches the volume from the page's own server.
pub async fn served(token: &str, task: &Task) -> TaskResult<Open> {
    match http::request(&format!("./volume/{token}"), None).await {
        Ok((200, json)) => volume(&json, task).await,
        _ => Err(t(keys::OPEN_SERVER_GONE).into()),
    }
}

/// Reads the document that `kaas-orrery export` or the Share menu has embedded, if any.
pub async fn embedded(task: &Task) -> TaskResult<Option<Loaded>> {
    let text = |id| dom::find(&format!("script#{id}"))?.text_content();
    Ok(Some(match (text(RECORD_ELEMENT), text(INPUT_ELEMENT)) {
        (Some(record), files) => {
            let mut record = Record::parse(&record)?;
            if let Some(files) = files {
                record.attach(file_list::read(&files, task).await?);
            }
            Loaded::restored(record.restore(task).await?)
        }
        (None, Some(files)) if files.starts_with('[') => Loaded::new(volume(&files, task).await?),
        (None, Some(scenario)) => crate::app::open::scenario(&scenario, task).await?,
        (None, None) => return Ok(None),
    }))
}

async fn volume(json: &str, task: &Task) -> TaskResult<Open> {
    task.begin(keys::OPEN_READING);
    let files = file_list::read(json, task).await?;
    if !files.iter().any(may_belong_to_volume)
        && let Some(opened) = OpenedTables::find(&files)?
    {
        return Ok(open_tables(opened)?);
    }
    open_volume(String::new(), files, task).await
}
