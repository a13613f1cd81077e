//! Makes slides follow a changing run, without losing what a user has done to them.
//!
//! Each slide stores what it was made from, so this also works after a reload, in a link and in a file.

use std::collections::BTreeMap;

use orrery_model::base::collect::Collect;
use orrery_model::base::messages::Locale;
use orrery_model::base::sort::Sort;
use orrery_model::kaas::assignment::Health;
use orrery_scenario::walkthrough::{
    Comparison, FigureKind, Made, STEPS_MAX, SUBJECT_MAX, Step, TEXT_MAX, Text, digest,
};
use orrery_session::Session;

use super::arrange::{add_slides, insert, numbered, place};
use super::slides::shortened;
use super::{ShownStep, costs, positioned, split_costs};

/// In the subject of a phase's slide, it follows that of the slide that was opened.
const DETAIL: char = '/';

/// The parts of a slide that the user has changed.
#[derive(Clone, Copy, Default, PartialEq, Eq)]
struct Edits {
    title: bool,
    text: bool,
    figure: bool,
    compare: bool,
}

impl Edits {
    /// `None` for a slide that was written by hand.
    fn of(step: &Step) -> Option<Self> {
        Some(Self::between(step.made.as_ref()?, &digests(step)))
    }

    const fn between(one: &Made, other: &Made) -> Self {
        Self {
            title: one.title != other.title,
            text: one.text != other.text,
            figure: one.figure != other.figure,
            compare: one.compare != other.compare,
        }
    }
}

/// The placeholder of the costs ends the text, but belongs to the figure.
fn digests(step: &Step) -> Made {
    let [(english, costs), (chinese, _)] =
        [Locale::English, Locale::Chinese].map(|locale| split_costs(step.text.get(locale)));
    Made {
        title: digest(&step.title),
        text: digest(&[english, chinese]),
        figure: digest(&(step.figure, &step.group, costs)),
        compare: digest(&step.compare),
        ..Made::default()
    }
}

/// The digest of the design, and of the cluster at the session's position. Every stored form of a session keeps both.
fn run_digest(session: &Session) -> u32 {
    let (run, changes) = (session.primary(), session.timed_design().changes());
    let (brokers, groups) = (run.scene().brokers.iter(), run.scene().groups.iter());
    let brokers = brokers.map(|own| (&*own.id, own.health == Health::Alive));
    let groups = groups.map(|own| (&*own.id, own.coordinator.as_deref()));
    digest(&(
        Vec::from_iter(changes.iter().map(|own| (own.rule, &own.value))),
        brokers.into_map(),
        groups.into_map(),
    ))
}

/// Whether a computed slide's caption is about another run than the session at its position.
pub(super) fn is_outdated(step: &Step, at_step: &Session) -> bool {
    (step.made.as_ref()).is_some_and(|made| made.outdated || made.run != run_digest(at_step))
}

/// Notes that the user has written or checked a slide's caption for the present run.
pub fn confirm_caption(session: &Session, step: &mut Step) {
    let run = run_digest(&positioned(session, step));
    if let Some(made) = &mut step.made {
        (made.run, made.outdated) = (run, false);
    }
}

/// Whether the user has changed, dropped or written any slide.
#[must_use]
pub fn is_edited(steps: &[Step]) -> bool {
    let has_dropped = |made: &Made| !made.dropped.is_empty();
    !steps.iter().all(is_as_made) || steps.iter().flat_map(|step| &step.made).any(has_dropped)
}

fn is_as_made(step: &Step) -> bool {
    Edits::of(step) == Some(Edits::default())
}

/// The open group and the compared runs with which the slides were made. `None` if all were written by hand.
#[must_use]
pub fn made_view(steps: &[Step]) -> Option<(Option<&str>, &[Comparison])> {
    let made = steps.iter().find_map(|step| step.made.as_ref())?;
    let has_own = |step: &&Step| Edits::of(step).is_some_and(|edits| !edits.compare);
    let compare = steps.iter().find(has_own).map(|step| &*step.compare);
    Some((made.group.as_deref(), compare.unwrap_or_default()))
}

fn subject(step: &Step) -> Option<&str> {
    Some(&step.made.as_ref()?.subject)
}

fn is_detail_of(step: &Step, parent: &str) -> bool {
    let rest = subject(step).and_then(|own| own.strip_prefix(parent));
    rest.is_some_and(|rest| rest.starts_with(DETAIL))
}

/// Notes in new slides what they are made from. `parent` is the subject of the slide whose details they are.
fn stamp(session: &Session, steps: &mut [Step], parent: Option<&str>, group: Option<&str>) {
    let mut counts = BTreeMap::<String, usize>::new();
    for step in steps {
        let at_step = positioned(session, step);
        let mut started = at_step.actions().iter().take(at_step.actions_started());
        let name = match (started.next_back(), step.phase) {
            _ if costs::are_in(step) => "costs".to_owned(),
            (_, Some(phase)) if parent.is_some() => <&str>::from(phase).to_owned(),
            // If a release prints the kind otherwise, an older slide is only taken for that of an undone action.
            (Some(action), phase) if step.from.is_some() || phase.is_some() => {
                format!("{:x}", digest(&(action.at, format!("{:?}", action.kind))))
            }
            _ => "start".to_owned(),
        };
        let count = counts.entry(name.clone()).or_default();
        *count += 1;
        let parent = parent.map(|own| format!("{own}{DETAIL}"));
        let subject = format!("{}{name}-{count}", parent.unwrap_or_default());
        step.made = (subject.len() <= SUBJECT_MAX).then(|| Made {
            subject,
            run: run_digest(&at_step),
            group: group.map(str::to_owned),
            ..digests(step)
        });
    }
}

/// Inserts the details of the slide with this index before it.
pub fn open_slide(session: &Session, steps: &mut Vec<Step>, index: usize, mut details: Vec<Step>) {
    if let Some(made) = steps.get(index).and_then(|step| step.made.as_ref()) {
        stamp(session, &mut details, Some(&made.subject), made.group.as_deref());
    }
    add_slides(steps, index, details);
}

/// Removes the slide with this index. [`ShownStep::follow`] does not add it again.
pub fn drop_slide(steps: &mut Vec<Step>, index: usize) {
    let mut dropped = take_dropped(steps);
    if index < steps.len() {
        dropped.extend(steps.remove(index).made.map(|made| made.subject));
    }
    keep_dropped(steps, dropped);
}

/// Forgets which slides were dropped, and returns their subjects.
pub fn take_dropped(steps: &mut [Step]) -> Vec<String> {
    let all = steps.iter_mut().filter_map(|step| step.made.as_mut());
    all.flat_map(|made| std::mem::take(&mut made.dropped)).collect()
}

fn keep_dropped(steps: &mut [Step], mut dropped: Vec<String>) {
    dropped.retain(|subject| !subject.contains(DETAIL));
    dropped.order();
    dropped.dedup();
    dropped.truncate(STEPS_MAX);
    if let Some(made) = steps.iter_mut().find_map(|step| step.made.as_mut()) {
        made.dropped = dropped;
    }
}

impl ShownStep {
    /// Brings `steps` up to date. `suggested` are the slides of the history as it is now, with this step's comparison.
    ///
    /// Edits and the order stay, and dropped slides do not return. Returns the index of the first
    /// edited slide whose action is gone. Such a slide is kept.
    pub fn follow(&self, steps: &mut Vec<Step>, suggested: Vec<Step>) -> Option<usize> {
        let new = self.stamped(suggested, steps)?;
        let successor = |step: &Step| {
            let own = subject(step)?;
            new.iter().find(|other| subject(other) == Some(own))
        };
        let is_gone = |step: &Step| step.made.is_some() && successor(step).is_none();
        let mut dropped = take_dropped(steps);
        dropped.retain(|own| new.iter().any(|step| subject(step) == Some(own)));
        steps.retain(|step| !(is_gone(step) && is_as_made(step)));
        for step in steps.iter_mut() {
            if let Some(merged) = successor(step).and_then(|new| merged(step, new)) {
                *step = merged;
            }
        }
        add_missing(steps, &new, &dropped);
        keep_dropped(steps, dropped);
        steps.iter().position(is_gone)
    }

    /// The suggested slides, and then the details of those that are opened in `steps`.
    fn stamped(&self, suggested: Vec<Step>, steps: &[Step]) -> Option<Vec<Step>> {
        let session = &self.runs.first()?.session;
        let group = (self.step.group.as_deref()).filter(|_| self.step.figure == FigureKind::Group);
        let (mut new, mut index) = (Vec::new(), 0);
        add_slides(&mut new, 0, suggested);
        stamp(session, &mut new, None, group);
        while let Some(slide) = new.get(index) {
            let is_opened = |own: &&str| steps.iter().any(|step| is_detail_of(step, own));
            if let Some(parent) = subject(slide).filter(is_opened) {
                let shown = self.moved_to(slide.clone());
                let mut details = Vec::from_iter(shown.iter().flat_map(Self::details));
                stamp(session, &mut details, Some(parent), group);
                for detail in details {
                    new.push(numbered(detail, &new));
                }
            }
            index += 1;
        }
        Some(new)
    }
}

/// Inserts each new slide before the one that follows it in the history, unless it is there or was dropped.
fn add_missing(steps: &mut Vec<Step>, new: &[Step], dropped: &[String]) {
    let mut missing = Vec::new();
    for slide in new {
        let Some(own) = subject(slide).filter(|own| !own.contains(DETAIL)) else {
            continue;
        };
        let is_own = |step: &Step| match subject(step) {
            Some(other) => other == own || is_detail_of(step, own),
            None => place(step) == place(slide),
        };
        let has_slide = |step: &Step| is_own(step) && !is_detail_of(step, own);
        let is_missing = !steps.iter().any(has_slide) && !dropped.iter().any(|other| other == own);
        match steps.iter().position(is_own) {
            _ if is_missing => missing.push(slide.clone()),
            // The user may have moved the conclusion to the front.
            Some(index) if !costs::are_in(slide) || index + 1 == steps.len() => {
                insert(steps, index, std::mem::take(&mut missing));
            }
            _ => {}
        }
    }
    insert(steps, usize::MAX, missing);
}

/// The new slide, with the parts that the user has edited in the old one.
fn merged(old: &Step, new: &Step) -> Option<Step> {
    let (edits, before, mut made) = (Edits::of(old)?, old.made.as_ref()?, new.made.clone()?);
    let changes = Edits::between(before, &made);
    let has_changed = before.outdated || before.run != made.run || changes.title || changes.text;
    made.outdated = (edits.title || edits.text) && has_changed;
    let [title, text, figure, compare] = [edits.title, edits.text, edits.figure, edits.compare]
        .map(|is_edited| if is_edited { old } else { new });
    let with_costs = |locale| {
        let [(words, _), (_, costs)] = [text, figure].map(|own| split_costs(own.text.get(locale)));
        let whole = shortened(words, TEXT_MAX - costs.len()) + &costs;
        whole.trim().to_owned()
    };
    Some(Step {
        title: title.title.clone(),
        text: match edits.text == edits.figure {
            true => text.text.clone(),
            false => Text::translated(with_costs),
        },
        figure: figure.figure,
        group: figure.group.clone(),
        parts: figure.parts.clone(),
        compare: compare.compare.clone(),
        label: compare.label.clone(),
        made: Some(made),
        ..new.clone()
    })
}
