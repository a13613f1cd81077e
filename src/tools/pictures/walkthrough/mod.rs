//! Shows the captioned steps of a session. A caption's numbers and names come from the run.
//!
//! ```
//! use orrery_model::base::messages::Locale;
//! use orrery_session::Session;
//!
//! let scenario = orrery_scenario::parse(r#"{"scenario":1,"name":"s","title":"A join","flavor":"kafka",
//!     "walkthrough":[{"title":"{coordinator} coordinates {group}","group":"g"}],
//!     "steps":[{"client":"start","id":"c1","group":"g"}]}"#)?;
//! let session = Session::open(&scenario, None)?.finish()?;
//! let steps = orrery_pictures::walkthrough::show_all(&session).map_err(|error| error.text())?;
//! assert_eq!(steps[0].title(Locale::English), "b0 coordinates g");
//! # Ok::<(), Box<dyn std::error::Error>>(())
//! ```

mod arrange;
mod caption;
mod code;

mod costs;
mod draw;
pub mod export;
mod labels;
mod made;
mod narrated;
mod picture;
mod ranked;
mod slides;

use orrery_model::sim::complete;
use std::collections::BTreeSet;
use std::sync::{Arc, OnceLock};

use orrery_measure::answer::Answer;
use orrery_measure::ownership::Ownership;
use orrery_model::base::cast::u64_of;
use orrery_model::base::collect::Collect;
use orrery_model::base::messages::{Locale, Message};
use orrery_model::base::names::shown;
use orrery_review::Picture;
use orrery_scenario::walkthrough::{Comparison, FigureKind, Step, Text};
use orrery_session::{Account, Job, Run, Scene, Session};
use orrery_snapshot::Check;

pub use self::draw::Drawn;
use self::picture::Placeholder;
pub use self::{
    arrange::add_slides,
    code::{CodeBlock, CodeKind, code_blocks, marked_parts},
    costs::{figure_of, set_figure, split_costs},
    draw::Fitted,
    made::{Words, confirm_caption, drop_slide, is_edited, made_view, open_slide, take_dropped},
    picture::{guarantee_slides, review_slides},
    ranked::Ranked,
    slides::plain,
};
use crate::keys;
use orrery_figure::chart::Track;
use orrery_figure::cluster::ClusterState;

/// A step with more groups than this is not animated.
const PLAYED_GROUPS_MAX: usize = 250;

/// A step with its runs at its time.
#[derive(Clone, Debug)]
pub struct ShownStep {
    /// The step as written.
    pub step: Step,
    /// The session's own run, then the compared ones.
    runs: Vec<ShownRun>,
    /// The selected group, or else [`ClusterState::notable_group`].
    group: Option<Arc<str>>,
    needs_brokers: bool,
    is_outdated: bool,
    /// It takes the place of the runs' figures.
    picture: Option<Arc<Picture>>,
    /// So does this.
    answer: Option<Arc<Answer>>,
    /// Whether a view has computed the picture, which then need not have the session's design.
    has_given_picture: bool,
    accounts: Arc<narrated::Accounts>,
    ranking: Option<Arc<Account>>,
}

#[derive(Clone, Debug)]
struct ShownRun {
    session: Session,
    history: Arc<GroupHistory>,
    at_risk: Arc<OnceLock<BTreeSet<Arc<str>>>>,
}

/// Caches what the step's group goes through in a whole run.
#[derive(Debug, Default)]
struct GroupHistory {
    ownership: OnceLock<Arc<Ownership>>,
    track: OnceLock<Track>,
}

/// Simulates the compared runs and shows every step.
///
/// # Errors
/// The first error of [`ShownStep::new`].
pub fn show_all(session: &Session) -> Result<Vec<ShownStep>, Message> {
    let mut known = Vec::<(Comparison, Session)>::new();
    let mut all = Vec::<ShownStep>::new();
    for (index, step) in session.walkthrough().iter().enumerate() {
        let shown = ShownStep::new(session, index, step, &mut |other| {
            if let Some((_, run)) = known.iter().find(|(same, _)| same == other) {
                return Ok(run.clone());
            }
            let run = session.compared(other).and_then(Job::finish);
            let run = run.map_err(|error| error.0)?;
            known.push((other.clone(), run.clone()));
            Ok(run)
        })?;
        let finish = async |job: Result<Job, _>| job.and_then(Job::finish);
        let ranking = Ranked::of(session, step).map(|own| complete(own.account(session, finish)));
        let ranking = ranking.transpose().map_err(|error| error.0)?;
        all.push(ranking.into_iter().fold(shown.sharing(&all), ShownStep::with_ranking));
    }
    Ok(all)
}

/// The runs that a session's steps need beside its own.
#[must_use]
pub fn compared_runs(session: &Session) -> Vec<Comparison> {
    let mut all = Vec::new();
    for step in session.walkthrough() {
        for other in step.compare.iter().cloned().chain(without_design(session, step)) {
            if !all.contains(&other) {
                all.push(other);
            }
        }
    }
    all
}

/// The run that a step shows in place of the session's, if the design does not apply to it.
fn without_design(session: &Session, step: &Step) -> Option<Comparison> {
    (!session.timed_design().is_kaas() && made::shows_snapshot(session, step))
        .then(|| session.comparison_with_kaas())
}

impl ShownStep {
    /// `compared` returns the finished [`Session::compared`].
    ///
    /// # Errors
    /// The run lacks the step's time or group, or a compared run has failed. The message names the field.
    pub fn new(
        session: &Session,
        index: usize,
        step: &Step,
        compared: &mut dyn FnMut(&Comparison) -> Result<Session, Message>,
    ) -> Result<Self, Message> {
        let problem = |field: &str, reason: Message| {
            Message::new(keys::WALKTHROUGH_PROBLEM)
                .with("number", u64_of(index + 1))
                .with("field", field)
                .with("reason", vec![reason])
        };
        let real = without_design(session, step).map(|other| compared(&other)).transpose();
        let real = real.map_err(|reason| problem("compare", reason))?;
        let session = real.as_ref().unwrap_or(session);
        for (field, time) in [("at", step.at), ("from", step.from)] {
            if let Some(time) = time.filter(|time| *time > session.end()) {
                let reason = Message::new(keys::WALKTHROUGH_NO_TIME).with("time", time);
                return Err(problem(field, reason.with("end", session.end())));
            }
        }
        let at_step = positioned(session, step);
        let run = at_step.primary();
        let has_group = |id: &str| {
            let is_pinned = || run.placement().unknown.iter().any(|pin| *pin.0 == *id);
            run.scene().group(id).is_some() || !run.consumers(id).is_empty() || is_pinned()
        };
        let group = match step.group.as_deref() {
            Some(id) if has_group(id) => Some(id.into()),
            Some(id) => {
                let reason = Message::new(keys::WALKTHROUGH_NO_GROUP).with("group", shown(id));
                return Err(problem("group", reason.with("time", at_step.now())));
            }
            None => ClusterState::of_run(run).notable_group().cloned(),
        };
        if group.is_none() && !matches!(step.figure, FigureKind::Cluster | FigureKind::Placement) {
            return Err(problem("figure", keys::WALKTHROUGH_NEEDS_GROUP.into()));
        }
        let mut sessions = vec![at_step.clone()];
        for (number, other) in step.compare.iter().enumerate() {
            let mut other =
                compared(other).map_err(|reason| problem(&format!("compare[{number}]"), reason))?;
            other.follow(&at_step);
            if step.phase.is_some() {
                other.seek_step(step);
            }
            sessions.push(other);
        }
        let runs = sessions.into_iter().map(|session| ShownRun {
            session,
            history: Arc::default(),
            at_risk: Arc::default(),
        });
        let shown = Self {
            step: step.clone(),
            runs: runs.collect(),
            group,
            needs_brokers: draw::needs_brokers(&at_step, step),
            is_outdated: made::is_outdated(step, &at_step),
            picture: Placeholder::of(step).and_then(|own| own.picture(session)).map(Arc::new),
            answer: Check::in_caption(step.text.get(Locale::English))
                .and_then(|check| check.answer(run.playback(), at_step.now()))
                .map(Arc::new),
            has_given_picture: false,
            accounts: Arc::default(),
            ranking: None,
        };
        for (number, answer) in step.answers.iter().enumerate() {
            let checked = session.with_answer(answer);
            checked.map_err(|error| problem(&format!("answers[{number}]"), error.0))?;
        }
        Ok(shown)
    }

    /// The step with a picture that a view has computed, in place of its figure.
    #[must_use]
    pub fn with_picture(mut self, picture: Picture) -> Self {
        (self.picture, self.has_given_picture) = (Some(Arc::new(picture)), true);
        self
    }

    /// The title with its placeholders filled.
    #[must_use]
    pub fn title(&self, locale: Locale) -> String {
        self.words(Words::Title, locale).join(" ")
    }

    /// The text with its placeholders filled.
    #[must_use]
    pub fn text(&self, locale: Locale) -> String {
        self.paragraphs(locale).join(" ")
    }

    /// The paragraphs of [`Self::text`]. None of them is empty.
    #[must_use]
    pub fn paragraphs(&self, locale: Locale) -> Vec<String> {
        self.words(Words::Text, locale)
    }

    fn words(&self, part: Words, locale: Locale) -> Vec<String> {
        if let Some(messages) = self.narration(part, locale) {
            return messages
                .iter()
                .map(|own| caption::readable(&own.text_in(locale).replace('`', "")))
                .collect();
        }
        let written = caption::paragraphs(part.of(&self.step).get(locale));
        let filled = written.iter().map(|text| caption::filled(self, text, 0, locale));
        filled.filter(|text| !text.is_empty()).collect()
    }

    /// `None` if the author has written the part.
    fn narration(&self, part: Words, locale: Locale) -> Option<Vec<Message>> {
        let (title, paragraphs) = part.is_narrated(&self.step).then(|| self.narrated(locale))??;
        Some(if part == Words::Title { vec![title] } else { paragraphs })
    }

    /// A part as its author edits it. It is empty if only the other language has been written.
    #[must_use]
    pub fn editable(&self, part: Words, locale: Locale) -> String {
        let written = || split_costs(part.of(&self.step).written_in(locale)).0.to_owned();
        self.narration(part, locale).map_or_else(written, |own| slides::as_caption(&own, locale))
    }

    /// Says that the run has changed since the caption was edited.
    #[must_use]
    pub fn outdated_notice(&self, locale: Locale) -> Option<String> {
        self.is_outdated.then(|| Message::new(keys::SLIDE_OUTDATED).text_in(locale))
    }

    /// Fills the placeholders of any text.
    #[must_use]
    pub fn say(&self, text: &Text, locale: Locale) -> String {
        caption::filled(self, text.get(locale), 0, locale)
    }

    /// The placeholders of its captions, in either language, that stay as they are written.
    #[must_use]
    pub fn unfilled(&self) -> BTreeSet<&str> {
        let step = &self.step;
        let answers = step.answers.iter().map(|answer| &answer.text);
        let captions = [&step.title, &step.text].into_iter().chain(answers).map(|text| (text, 0));
        let summaries = (0..self.runs.len()).filter_map(|run| Some((step.summary.as_ref()?, run)));
        let texts = captions.chain(summaries).flat_map(|(text, run)| {
            [Locale::English, Locale::Chinese].map(|locale| (text.get(locale), run))
        });
        texts.flat_map(|(text, run)| caption::unfilled(self, text, run)).into_set()
    }

    /// The group whose route or figure is drawn.
    #[must_use]
    pub const fn group(&self) -> Option<&Arc<str>> {
        self.group.as_ref()
    }

    /// What a command answers about a snapshot of the run, if the caption asks for that.
    #[must_use]
    pub fn answer(&self) -> Option<&Answer> {
        self.answer.as_deref()
    }

    /// Whether neither code nor an answer takes the place of its figure.
    #[must_use]
    pub fn has_figure(&self) -> bool {
        self.step.code.is_empty() && self.answer.is_none()
    }

    /// The number of runs.
    #[must_use]
    pub const fn run_count(&self) -> usize {
        self.runs.len()
    }

    /// Goes back to the step's start, from where [`Self::tick`] plays to its time.
    pub fn replay(&mut self, previous: Option<&Step>) {
        let is_still =
            self.is_chart() || self.has_costs() || self.picture.is_some() || !self.has_figure();
        let Some(session) = self.runs.first_mut().map(|run| &mut run.session) else {
            return;
        };
        if is_still || session.primary().scene().groups.len() > PLAYED_GROUPS_MAX {
            return;
        }
        let start = match (self.step.from, previous) {
            (Some(from), _) => &Step { at: Some(from), ..Step::default() },
            (None, Some(previous)) => previous,
            (None, None) => return,
        };
        let earlier = positioned(session, start);
        session.replay_from(&earlier);
        self.tick(0);
    }

    /// Whether the replay has yet to reach the step's time.
    #[must_use]
    pub fn is_playing(&self) -> bool {
        self.runs.iter().any(|run| run.session.is_playing())
    }

    /// Plays for this many ms of the viewer's time.
    pub fn tick(&mut self, ms: u32) {
        if let Some((first, others)) = self.runs.split_first_mut() {
            first.session.tick(ms);
            for other in others {
                other.session.follow(&first.session);
            }
        }
    }

    /// Whether a compared run has actions of its own.
    fn compares_actions(&self) -> bool {
        let mut others = self.step.compare.iter();
        others.any(|other| other.scenario.contains_key("steps"))
    }

    /// Whether both show one group in the same runs.
    fn has_histories_of(&self, other: &Self) -> bool {
        let is_same = |(one, other): (&ShownRun, &ShownRun)| {
            Arc::ptr_eq(one.run().playback(), other.run().playback())
        };
        self.group == other.group
            && self.runs.len() == other.runs.len()
            && self.runs.iter().zip(&other.runs).all(is_same)
    }

    /// Shares its group's history with an earlier step that shows the same group in the same runs, and also its
    /// accounts if only their words differ.
    #[must_use]
    pub fn sharing(mut self, earlier: &[Self]) -> Self {
        if let Some(earlier) = earlier.iter().rfind(|earlier| earlier.has_histories_of(&self)) {
            for (run, same) in self.runs.iter_mut().zip(&earlier.runs) {
                run.history = same.history.clone();
            }
            let wordless = |own: &Self| Step {
                title: Text::default(),
                text: Text::default(),
                made: None,
                ..own.step.clone()
            };
            if wordless(&self) == wordless(earlier) && self.costs_group() == earlier.costs_group() {
                self.accounts = earlier.accounts.clone();
            }
        }
        self
    }

    fn group_id(&self) -> &str {
        self.group.as_deref().unwrap_or_default()
    }

    fn ownership(&self, run: &ShownRun) -> Arc<Ownership> {
        let (playback, group) = (run.run().playback(), self.group_id());
        // Only a single run is extended to its recovery, because compared runs must end at the same time.
        let history = || match self.runs.len() {
            1 => Arc::new(Ownership::with_recovery(playback, group)),
            _ => Arc::new(Ownership::of(playback, group)),
        };
        run.history.ownership.get_or_init(history).clone()
    }

    /// The run under kaas' own rules, against which a faulty variant's moves are judged.
    fn baseline(&self, run: &ShownRun) -> Option<&Scene> {
        let is_real = |run: &ShownRun| run.session.design().is_kaas();
        let is_alike = |other: &&ShownRun| other.run().flavor() == run.run().flavor();
        let real = self.runs.iter().filter(is_alike).find(|other| is_real(other))?;
        (!is_real(run) && !self.compares_actions()).then(|| &**real.run().scene())
    }
}

impl ShownRun {
    const fn run(&self) -> &Run {
        self.session.primary()
    }

    /// The groups that the last action has put at risk of losing offsets.
    fn at_risk(&self) -> &BTreeSet<Arc<str>> {
        self.at_risk.get_or_init(|| self.session.groups_at_risk())
    }
}

fn positioned(session: &Session, step: &Step) -> Session {
    let mut session = session.clone();
    session.seek_step(step);
    session
}
