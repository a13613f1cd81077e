//! Two copies of a volume that are opened together.

use orrery::input::detect::is_archive_name;
use orrery::input::policy::is_at_top;
use orrery::volume::diff::is_older;

use super::input::Input;
use crate::app::Open;
use crate::app::document::Document;
use crate::app::progress::{Task, TaskError, TaskResult};
use crate::app::storage::snapshots;
use crate::app::volume::OpenedVolume;
use crate::platform::files::Item;
use crate::views::plan::route_after;
use crate::widgets::same::Same;

/// The later volume, compared with the earlier one. `None` unless the items are two volumes.
pub async fn open(items: &[Item], task: &Task) -> TaskResult<Option<Open>> {
    let is_part = |item: &Item| item.path().contains('/') || is_at_top(&item.path(), false);
    let [first, second] = items else {
        return Ok(None);
    };
    if is_part(first) || is_part(second) {
        return Ok(None);
    }
    let (mut before, mut after) = match (read(first, task).await, read(second, task).await) {
        (Ok(Some(before)), Ok(Some(after))) => (before, after),
        (Err(error), Ok(Some(_))) | (Ok(Some(_)), Err(error)) => return Err(error),
        _ => return task.check().map(|()| None),
    };
    // Offsets alone are a backup.
    if is_older(&after.volume, &before.volume)
        || after.volume.is_offsets_only() && !before.volume.is_offsets_only()
    {
        std::mem::swap(&mut before, &mut after);
    }
    Ok(Some(Open {
        document: Document::of_volume(after)?,
        route: route_after(&snapshots::save(before, task).await?),
    }))
}

/// `None` unless the item is a volume or a backup of its offsets. Of the files that cannot be read,
/// only an archive is an error.
async fn read(item: &Item, task: &Task) -> TaskResult<Option<Same<OpenedVolume>>> {
    match Input::of_items(vec![item.clone()], task).await {
        Ok(Input::Volume { name, files }) => {
            let opened = OpenedVolume::read(name, files, task).await?;
            let is_backup = opened.volume.is_offsets_only()
                && (item.is_folder() || is_archive_name(&item.path()));
            Ok((opened.volume.assignment.is_some() || is_backup).then_some(opened))
        }
        Err(TaskError::Failed(_)) if !is_archive_name(&item.path()) => Ok(None),
        other => other.map(|_| None),
    }
}
