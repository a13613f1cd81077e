//! Makes slides follow a changing run, without losing what a user has done to them.
//!
//! Each slide stores what it shows and its author's edits, so this also works after a reload, in a link and in a file.

use orrery_model::kaas::cluster::ASSIGNMENT;
use std::collections::BTreeMap;

use orrery_model::base::collect::Collect;
use orrery_model::base::messages::Locale;
use orrery_model::base::sort::Sort;
use orrery_model::kaas::assignment::Health;
use orrery_scenario::walkthrough::{
    Comparison, FigureKind, Made, STEPS_MAX, SUBJECT_MAX, Step, TEXT_MAX, Text, digest,
};
use orrery_session::Session;

use super::arrange::{add_slides, insert, place};
use super::slides::shortened;
use super::{ShownStep, costs, positioned, split_costs};

/// In the subject of a phase's slide, it follows that of the slide that was opened.
const DETAIL: char = '/';
/// The subject of the last slide begins with this.
const COSTS: &str = "costs";

/// What a slide is about.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Topic {
    Setup,
    /// A finding in a real snapshot. Its title does not come from the run.
    Finding,
    Action,
    Phase,
    Total,
}

/// A part of a caption.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Words {
    Title,
    Text,
}

impl Topic {
    pub(super) fn of(step: &Step) -> Self {
        let is_total = subject(step).map_or(costs::are_in(step), |own| own.starts_with(COSTS));
        // Only a finding is made with a title and without a text.
        let empty = digests(&Step::default());
        let is_finding = step
            .made
            .as_ref()
            .is_some_and(|made| made.text == empty.text && ![0, empty.title].contains(&made.title));
        match step {
            Step { phase: Some(_), .. } => Self::Phase,
            Step { from: Some(_), .. } => Self::Action,
            _ if is_total => Self::Total,
            _ if is_finding => Self::Finding,
            _ => Self::Setup,
        }
    }
}

impl Words {
    /// Whether the narrator words this part. A stored slide can still have the words of an earlier run, which are not shown.
    pub(super) fn is_narrated(self, step: &Step) -> bool {
        let is_empty = |text: &Text| split_costs(text.get(Locale::English)).0.is_empty();
        match (Edits::of(step), self) {
            _ if Topic::of(step) == Topic::Finding => false,
            (Some(edits), Self::Title) => !edits.title,
            (Some(edits), Self::Text) => !edits.text,
            (None, _) => is_empty(&step.title) && is_empty(self.of(step)),
        }
    }

    pub(super) const fn of(self, step: &Step) -> &Text {
        match self {
            Self::Title => &step.title,
            Self::Text => &step.text,
        }
    }

    /// Writes the part in one language. That stands for the other too, until it is written as well.
    pub fn edit(self, session: &Session, step: &mut Step, locale: Locale, words: &str) {
        let is_finding = Topic::of(step) == Topic::Finding;
        let is_edited = Edits::of(step)
            .is_some_and(|edits| if self == Self::Title { edits.title } else { edits.text });
        let is_first = self.is_narrated(step) || is_finding && !is_edited;
        let mut made = step.made.as_mut().filter(|_| !is_finding);
        let (text, digest, costs) = match self {
            Self::Title => {
                (&mut step.title, made.as_mut().map(|own| &mut own.title), String::new())
            }
            Self::Text => {
                let (_, costs) = split_costs(step.text.get(locale));
                (&mut step.text, made.as_mut().map(|own| &mut own.text), costs)
            }
        };
        if is_first {
            *text = Text::translated(|_| String::new());
        }
        // No words have this digest, so even an empty part is the author's.
        digest.into_iter().for_each(|own| *own = 0);
        text.set(locale, String::new());
        // Without words of its own, a language has those of the other.
        if !words.is_empty() || text.get(locale).is_empty() {
            text.set(locale, shortened(words, TEXT_MAX - costs.len()) + &costs);
        }
        confirm_caption(session, step);
    }
}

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
        let (before, now) = (step.made.as_ref()?, digests(step));
        Some(Self {
            title: before.title != now.title,
            text: before.text != now.text,
            figure: before.figure != now.figure,
            compare: before.compare != now.compare,
        })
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

/// Whether an edited caption is about another run than the session at its position.
pub(super) fn is_outdated(step: &Step, at_step: &Session) -> bool {
    let is_written = Edits::of(step).is_some_and(|edits| edits.title || edits.text);
    let made = step.made.as_ref().filter(|_| is_written && !shows_snapshot(at_step, step));
    made.is_some_and(|made| made.outdated || made.run != run_digest(at_step))
}

/// Whether a computed slide is about a real cluster as it was found, which no design changes.
pub(super) fn shows_snapshot(session: &Session, step: &Step) -> bool {
    let is_untouched =
        session.files().contains_key(ASSIGNMENT) && session.presented_actions().next().is_none();
    let topic = (step.made.is_some() && step.compare.is_empty()).then(|| Topic::of(step));
    topic == Some(Topic::Finding) || topic == Some(Topic::Setup) && is_untouched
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
            _ if costs::are_in(step) => COSTS.to_owned(),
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
        insert(&mut new, 0, suggested);
        stamp(session, &mut new, None, group);
        while let Some(slide) = new.get(index) {
            let is_opened = |own: &&str| steps.iter().any(|step| is_detail_of(step, own));
            if let Some(parent) = subject(slide).filter(is_opened) {
                let shown = self.moved_to(slide.clone());
                let mut details = Vec::from_iter(shown.iter().flat_map(Self::details));
                stamp(session, &mut details, Some(parent), group);
                new.extend(details);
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
    let has_changed = before.outdated
        || before.run != made.run
        || before.compare != made.compare
        || old.at != new.at;
    made.outdated = (edits.title || edits.text) && has_changed;
    made.title = if edits.title { before.title } else { made.title };
    made.text = if edits.text { before.text } else { made.text };
    let [title, text, figure, compare] = [edits.title, edits.text, edits.figure, edits.compare]
        .map(|is_edited| if is_edited { old } else { new });
    let (_, costs) = split_costs(figure.text.get(Locale::English));
    let with_costs = |text: &str| {
        (shortened(split_costs(text).0, TEXT_MAX - costs.len()) + &costs).trim().to_owned()
    };
    Some(Step {
        title: title.title.clone(),
        text: if edits.text || edits.figure {
            text.text.map(with_costs)
        } else {
            text.text.clone()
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
