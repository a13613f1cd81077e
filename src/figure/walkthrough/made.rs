//! Makes slides follow a changing history, without losing what a user has done to them.

use orrery_model::base::time::Millis;
use orrery_scenario::walkthrough::Step;
use orrery_session::{ActionKind, Session};

use super::arrange::{add_slides, insert, place};
use super::costs;

/// The slides as they were made, which tells what has been edited since.
#[derive(Clone, Debug, Default)]
pub struct MadeSlides {
    slides: Vec<Slide>,
    /// The slides of phases, each with the subject of the slide that was opened.
    details: Vec<Slide>,
}

#[derive(Clone, Debug)]
struct Slide {
    step: Step,
    subject: Subject,
}

#[derive(Clone, Debug, PartialEq)]
enum Subject {
    Costs,
    /// An action and its time.
    Action(ActionKind, Millis),
    /// A finding, or the cluster before any action.
    Start(Option<String>),
}

impl Subject {
    fn of(session: &Session, step: &Step) -> Self {
        let mut session = session.clone();
        session.seek_step(step);
        let action = session
            .actions()
            .iter()
            .take(session.actions_started())
            .next_back();
        match action.zip(step.from) {
            _ if costs::are_in(step) => Self::Costs,
            Some((action, at)) => Self::Action(action.kind.clone(), at),
            None => Self::Start(step.group.clone()),
        }
    }
}

impl MadeSlides {
    /// Whether no slide has been made.
    #[must_use]
    pub const fn is_empty(&self) -> bool {
        self.slides.is_empty()
    }

    /// Whether these are exactly the slides that were made.
    #[must_use]
    pub fn are(&self, steps: &[Step]) -> bool {
        self.slides.iter().map(|slide| &slide.step).eq(steps)
    }

    /// Brings `steps` up to date. `suggested` are the slides of the session's history as it is now.
    ///
    /// Edits and the order stay, and dropped slides do not return. Returns the index of the first
    /// edited slide whose action is gone. Such a slide is kept.
    pub fn follow(
        &mut self,
        session: &Session,
        steps: &mut Vec<Step>,
        suggested: Vec<Step>,
    ) -> Option<usize> {
        let mut new = Vec::new();
        add_slides(&mut new, 0, suggested);
        let slide = |step: &Step| Slide {
            subject: Subject::of(session, step),
            step: step.clone(),
        };
        let is_unedited = self.are(steps);
        let old = std::mem::replace(&mut self.slides, new.iter().map(slide).collect());
        if is_unedited {
            steps.clear();
        }
        if is_unedited || old.is_empty() {
            add_slides(steps, usize::MAX, new);
            return None;
        }
        let mut added = self.slides.clone();
        let mut pairs = Vec::from_iter(old.into_iter().map(|old| {
            let index = added.iter().position(|slide| slide.subject == old.subject);
            (old, index.map(|index| added.remove(index).step))
        }));
        // An edited slide is matched first against the old slides that no longer occur unedited.
        pairs.sort_by_key(|(old, _)| steps.contains(&old.step));
        let is_gone = |detail: &Slide| self.slides.iter().all(|new| new.subject != detail.subject);
        let gone = Vec::from_iter(self.details.extract_if(.., |detail| is_gone(detail)));
        steps.retain(|step| gone.iter().all(|detail| detail.step != *step));
        let mut orphans = Vec::new();
        steps.retain_mut(|step| {
            let same = pairs.iter().find(|(old, _)| old.step == *step);
            let edited = || {
                pairs
                    .iter()
                    .find(|(old, _)| place(&old.step) == place(step))
            };
            match same.or_else(edited) {
                Some((old, Some(new))) => merge(step, &old.step, new),
                Some(_) if same.is_some() => return false,
                Some((old, None)) => {
                    // The old slide is remembered, so that it matches again if its action is redone.
                    self.slides.push(old.clone());
                    orphans.push(step.clone());
                }
                None => {}
            }
            true
        });
        let added = added.into_iter().map(|slide| slide.step);
        insert(steps, usize::MAX, added.collect());
        steps.iter().position(|step| orphans.contains(step))
    }

    /// Inserts the details of the slide with this index before it.
    pub fn open(
        &mut self,
        session: &Session,
        steps: &mut Vec<Step>,
        index: usize,
        details: Vec<Step>,
    ) {
        let Some(subject) = steps.get(index).map(|step| Subject::of(session, step)) else {
            return;
        };
        let count = add_slides(steps, index, details);
        let added = steps.iter().skip(index).take(count).map(|step| Slide {
            step: step.clone(),
            subject: subject.clone(),
        });
        self.details.extend(added);
    }
}

/// Takes from `new` what the user has left as it was in `old`.
fn merge(step: &mut Step, old: &Step, new: &Step) {
    if step == old {
        return step.clone_from(new);
    }
    (step.at, step.actions) = (new.at, new.actions);
    if step.title == old.title {
        step.title.clone_from(&new.title);
    }
    if step.text == old.text {
        step.text.clone_from(&new.text);
    }
    if (step.figure, &step.group) == (old.figure, &old.group) {
        (step.figure, step.group) = (new.figure, new.group.clone());
    }
}
