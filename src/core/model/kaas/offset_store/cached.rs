//! The cached offsets of one group, and the write of its file.

use std::sync::Arc;

use borsh::{BorshDeserialize, BorshSerialize};

use super::Offsets;
use crate::kaas::context::HandlerContext;
use crate::kaas::offsets::{Fence, OffsetsFile};
use crate::kaas::rules;
use crate::protocol::event::EventKind;
use crate::protocol::rules::RuleRef;
use crate::protocol::version::Behaviour;

/// Offsets of one group.
#[derive(Clone, Debug, Default, BorshSerialize, BorshDeserialize)]
pub(super) struct Cached {
    pub(super) offsets: Offsets,
    /// The last write failed, so the next commit writes even if it changes nothing.
    pub(super) is_unsaved: bool,
    /// The text and the fence of the last write, unless a load or a failed write has followed it.
    /// While the file has that text, it has no offset that the cache lacks.
    #[borsh(skip)]
    written: Option<(Arc<str>, Fence)>,
    /// The path of the offsets file, once the group id has resolved to one. kaas removes no directory, so it stays valid.
    #[borsh(skip)]
    path: Option<Arc<str>>,
}

/// The outcome of writing an offsets file.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum WriteOutcome {
    /// The write succeeded or was unnecessary.
    Saved,
    /// The write was rejected because the file has a newer fence.
    Fenced,
    /// The write failed.
    Failed,
}

/// A write that a request needs.
#[derive(Clone, Copy)]
pub(super) struct Write<'w> {
    pub(super) group: &'w Arc<str>,
    /// The keys that the request means to change.
    pub(super) keys: &'w [String],
    pub(super) fence: Fence,
    pub(super) rule: &'static RuleRef,
}

/// A file that may be replaced.
struct Target {
    path: Arc<str>,
    /// Its content, unless it is invalid or this broker's own.
    file: Option<OffsetsFile>,
}

impl Cached {
    /// Whether the file is still what this broker last wrote.
    pub(super) fn is_current(&self, context: &HandlerContext<'_>) -> bool {
        let written = self.path.as_ref().zip(self.written.as_ref());
        written.is_some_and(|(path, (text, _))| context.read(path).as_ref() == Some(text))
    }

    /// Takes the offsets of a file. Unless the release caches the file as a whole, one without metadata leaves the cached metadata.
    pub(super) fn load(&mut self, context: &HandlerContext<'_>, mut read: Offsets) {
        if read.metadata.is_empty() && !context.has(Behaviour::StagesInFile) {
            read.metadata = std::mem::take(&mut self.offsets.metadata);
        }
        (self.offsets, self.written) = (read, None);
    }

    /// Changes the cache and writes the file from it, in the order of the release. `edit` returns its event.
    pub(super) fn change(
        &mut self,
        context: &mut HandlerContext<'_>,
        write: Write<'_>,
        edit: impl FnOnce(&mut Offsets) -> Option<EventKind>,
    ) -> WriteOutcome {
        let early = (context.has(Behaviour::WritesFirst)).then(|| self.target(context, write));
        if !matches!(early, Some(Err(_)))
            && let Some(event) = edit(&mut self.offsets)
        {
            context.emit(Some(write.group), event, write.rule);
        }
        let target = early.unwrap_or_else(|| self.target(context, write));
        self.is_unsaved = target.is_err();
        match target {
            Ok(target) => {
                self.save(context, write, target);
                WriteOutcome::Saved
            }
            Err(outcome) => outcome,
        }
    }

    /// Finds the file, unless it has a newer fence or the write fails. An unfenced or invalid file may be overwritten.
    fn target(
        &mut self,
        context: &mut HandlerContext<'_>,
        Write { group, fence, .. }: Write<'_>,
    ) -> Result<Target, WriteOutcome> {
        let [fenced, failed] = write_rules(context);
        if self.path.is_none() {
            self.path = context.env.files.offsets_path(group).map(Arc::from);
        }
        let Some(path) = self.path.clone() else {
            context.emit(Some(group), EventKind::OffsetsUnstorable, failed);
            return Err(WriteOutcome::Failed);
        };
        let text = context.read(&path);
        // Most commits replace this broker's own write, which need not be parsed again.
        let is_own = (self.written.take())
            .is_some_and(|(own, own_fence)| text.as_ref() == Some(&own) && own_fence <= fence);
        let text = text.filter(|_| !is_own);
        let file = text.and_then(|text| OffsetsFile::parse(&text).ok());
        if file.as_ref().is_some_and(|file| file.fence > fence) {
            context.emit(Some(group), EventKind::FileWriteFailed { path }, fenced);
            return Err(WriteOutcome::Fenced);
        }
        match context.try_write(Some(group), &path, failed) {
            true => Ok(Target { path, file }),
            false => Err(WriteOutcome::Failed),
        }
    }

    fn save(&mut self, context: &mut HandlerContext<'_>, write: Write<'_>, target: Target) {
        let text = Arc::<str>::from(self.offsets.to_text(write.fence));
        context.put(Some(write.group), target.path, text.clone(), write.rule);
        self.written = Some((text, write.fence));
        let left = |key: &String| self.offsets.offsets.get(key).copied();
        let lost = (target.file.into_iter().flat_map(|file| file.offsets))
            .filter(|old| left(&old.key) < Some(old.offset) && !write.keys.contains(&old.key))
            .map(|old| (old.key.clone(), left(&old.key)));
        let losses = &mut context.env.files.lost_offsets;
        losses.on_write(write.group, context.now, write.keys, lost.collect());
    }
}

/// The rules for a fenced write and for one that fails otherwise.
pub(crate) fn write_rules(context: &HandlerContext<'_>) -> [&'static RuleRef; 2] {
    match context.has(Behaviour::WritesFirst) {
        true => [rules::FENCED_FIRST, rules::WRITE_REFUSED],
        false => [rules::FENCE, rules::WRITE_ERROR],
    }
}
