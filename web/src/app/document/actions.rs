//! Applies actions to a document whose session is complete, being computed or stopped.

use orrery_session::{Job, Session, SessionError};

use super::pending::{Pending, Purpose};
use super::{DocumentAction, State, Title, describe};

impl State {
    pub(super) fn apply(&mut self, action: DocumentAction) -> Result<(), SessionError> {
        match (self.pending.clone(), action) {
            (None, action) | (_, action @ DocumentAction::Rename(_)) => {
                let purpose = match action {
                    DocumentAction::Edit(_) | DocumentAction::Redo => Purpose::Edit,
                    _ => Purpose::Replay,
                };
                if let Some(job) = self.start(action)? {
                    self.run(Pending::of_job(job, purpose))?;
                }
            }
            (Some(_), DocumentAction::Resume) => self.is_stopped = false,
            (Some(pending), DocumentAction::Undo) if self.is_stopped => {
                self.reopen_undone(&pending)
            }
            (Some(_), _) if self.is_stopped => {}
            (Some(pending), DocumentAction::Continue) => self.run(pending)?,
            (Some(pending), DocumentAction::Cancel) => self.cancel(&pending),
            (Some(pending), DocumentAction::Undo) => self.undo_unfinished(&pending),
            (Some(_), DocumentAction::Tick(_)) => {}
            (Some(_), action) => self.queue.push(action),
        }
        Ok(())
    }

    /// Returns to the previous session. A document that is opening has none, and stops.
    fn cancel(&mut self, pending: &Pending) {
        if pending.is_opening() {
            self.is_stopped = true;
        } else {
            self.pending = None;
            self.queue.clear();
        }
    }

    /// Drops the last edit that is waiting or being computed.
    fn undo_unfinished(&mut self, pending: &Pending) {
        let is_edit = |action: &DocumentAction| matches!(action, DocumentAction::Edit(_));
        match (self.queue.iter().rposition(is_edit), &pending.purpose) {
            (Some(index), _) => self.queue.truncate(index),
            (None, Purpose::Edit) => self.cancel(pending),
            (None, _) => self.queue.push(DocumentAction::Undo),
        }
    }

    fn reopen_undone(&mut self, pending: &Pending) {
        let Some(record) = pending.opened_record().filter(|record| record.can_undo()) else {
            return;
        };
        self.pending = Some(match self.volume.clone() {
            Some(volume) => Pending::of_volume(volume, Some(record.undone())),
            None => Pending::of_files(self.session.files().clone(), record.undone()),
        });
        self.queue.clear();
        self.is_stopped = false;
    }

    /// Computes one slice, and applies the waiting actions once the session is complete.
    pub(super) fn run(&mut self, pending: Pending) -> Result<(), SessionError> {
        let Some(session) = pending.advance()? else {
            self.pending = Some(pending);
            return Ok(());
        };
        if !pending.is_opening()
            && let Some(difference) = session.release_difference(&self.session)
        {
            crate::app::notice::info(crate::app::messages::tell(&difference));
        }
        (self.session, self.pending) = (session, None);
        for action in std::mem::take(&mut self.queue) {
            // Returning the error would discard the completed session.
            if let Err(error) = self.apply(action) {
                crate::app::notice::error(describe(error));
            }
        }
        Ok(())
    }

    pub(super) fn is_blank(&self) -> bool {
        let session = &self.session;
        matches!(self.title, Title::New)
            && session.actions().is_empty()
            && session.branches().is_empty()
            && session.walkthrough().is_empty()
            && !(session.can_undo() || session.can_redo())
    }

    /// Applies an action, or returns the job that does.
    fn start(&mut self, action: DocumentAction) -> Result<Option<Job>, SessionError> {
        let is_blank = self.is_blank();
        let session = &mut self.session;
        let version = session.design().version;
        match action {
            DocumentAction::Edit(edit) => return session.edit(&edit).map(Some),
            DocumentAction::Undo if session.can_undo() => return session.undo().map(Some),
            DocumentAction::Redo if session.can_redo() => return session.redo().map(Some),
            DocumentAction::Show(systems) if systems != session.systems() => {
                return match u32::try_from(session.primary().scene().brokers.len()) {
                    Ok(count) if is_blank => Session::blank(count, systems, version).map(Some),
                    _ => session.show(systems).map(Some),
                };
            }
            DocumentAction::Rename(title) if !title.trim().is_empty() => {
                self.title = Title::Text(title)
            }
            DocumentAction::Follow(latest) if session.is_live() && session.is_at_end() => {
                session.clone_from(&latest)
            }
            DocumentAction::StartWithBrokers(count) => {
                return Session::blank(count, session.systems(), version).map(Some);
            }
            DocumentAction::DropLaterActions => return session.without_later_actions().map(Some),
            DocumentAction::Redesign(design) => return session.redesign(design).map(Some),
            DocumentAction::Watch(script) => return script.play_in(session).map(Some),
            DocumentAction::SetTakeover(group, ms) => {
                return session.with_takeover(&group, ms).map(Some);
            }
            DocumentAction::KeepBranch => session.keep_branch(),
            DocumentAction::SwitchBranch(index) => session.switch_branch(index),
            DocumentAction::DropBranch(index) => session.drop_branch(index),
            DocumentAction::Play => session.play(),
            DocumentAction::Pause => session.pause(),
            DocumentAction::Finish => session.finish_playing(),
            DocumentAction::Tick(ms) => session.tick(ms),
            DocumentAction::Step(stride) => session.step(stride),
            DocumentAction::StepBack(stride) => session.step_back(stride),
            DocumentAction::SeekTime(at) => session.seek_time(at),
            DocumentAction::SeekFrame(flavor, frames) => session.seek_frame(flavor, frames),
            DocumentAction::SeekAction(actions) => session.seek_action(actions),
            DocumentAction::Seek(position) => session.seek_position(position),
            DocumentAction::NextPhase => session.next_phase(),
            DocumentAction::PreviousPhase => session.previous_phase(),
            DocumentAction::SeekStep(step) => session.seek_step(&step),
            DocumentAction::SetWalkthrough(steps) => session.change_walkthrough(steps)?,
            DocumentAction::Undo
            | DocumentAction::Redo
            | DocumentAction::Show(_)
            | DocumentAction::Rename(_)
            | DocumentAction::Follow(_)
            | DocumentAction::Continue
            | DocumentAction::Cancel
            | DocumentAction::Resume => {}
        }
        Ok(None)
    }
}
