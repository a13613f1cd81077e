//! The document that every view shows: a session, a title and the files that it came from.

mod actions;
mod labels;
mod pending;
mod record;
#[cfg(test)]
mod tests;

use std::ops::Deref;
use std::rc::Rc;
use std::sync::atomic::{AtomicU32, Ordering};

use orrery_model::base::time::Millis;
use orrery_model::kaas::file_names::is_secret;
use orrery_scenario as scenario;
use orrery_scenario::{Flavor, Scenario, ScenarioError, Stride, walkthrough};
use orrery_session::{
    Edit, Files, Job, Position, Record, Session, SessionError, Systems, TimedDesign,
};
use serde::{Deserialize, Serialize};

use self::pending::{Pending, Purpose};
use crate::app::examples::Question;
use crate::app::lab::Lab;
use crate::app::messages::{Locale, keys, locale, say, t, tell};
use crate::tools::{File, OpenedCopy, OpenedTables, OpenedVolume, Script, shared};
use crate::widgets::same::Same;

/// A volume with more groups is simulated only once a view needs it.
const EAGER_GROUPS_MAX: usize = 2_000;

/// Cheap to clone, and compared by pointer.
#[derive(Clone)]
pub struct Document(Rc<State>);

#[derive(Clone)]
struct State {
    id: u32,
    title: Title,
    volume: Option<Same<OpenedVolume>>,
    tables: Option<Same<OpenedTables>>,
    /// The copy with which Diagnose compares the volume or the tables.
    before: Option<OpenedCopy>,
    session: Session,
    lab: Option<Same<Lab>>,
    /// The next session, and the actions that wait for it.
    pending: Option<Pending>,
    queue: Vec<DocumentAction>,
    /// Whether the first session was cancelled or has failed. `session` is then a placeholder.
    is_stopped: bool,
    omitted_secrets: Vec<String>,
}

/// Why a document has no cluster to show, and what the user can do.
pub struct Stopped {
    pub reason: String,
    pub can_resume: bool,
    pub can_undo: bool,
}

/// The built-in titles follow the language.
#[derive(Clone, Serialize, Deserialize)]
#[serde(rename_all = "lowercase")]
enum Title {
    Example,
    New,
    Translated {
        en: String,
        zh: String,
        #[serde(default, skip_serializing_if = "Option::is_none")]
        question: Option<Question>,
    },
    Text(String),
}

/// Most of these call the [`Session`] method of a similar name.
#[derive(Clone, Debug, PartialEq)]
pub enum DocumentAction {
    Edit(Edit),
    Undo,
    Redo,
    Show(Systems),
    Rename(String),
    /// Gives a [blank](Document::is_blank) document this many brokers.
    StartWithBrokers(u32),
    DropLaterActions,
    Redesign(TimedDesign),
    /// Plays an event of the comparison of designs.
    Watch(Rc<Script>),
    /// Sets the ms that a group's consumers need to take over a partition.
    SetTakeover(String, u32),
    KeepBranch,
    SwitchBranch(usize),
    DropBranch(usize),
    /// Computes the next slice while [`Document::progress`] is set.
    Continue,
    /// Drops the change that is being computed, or stops a document that is opening.
    Cancel,
    /// Continues opening a stopped document.
    Resume,
    /// Shows the present state of the lab, unless the user is looking at its past.
    Follow(Same<Session>),
    Play,
    Pause,
    Finish,
    Tick(u32),
    Step(Stride),
    StepBack(Stride),
    SeekTime(Millis),
    SeekFrame(Flavor, u32),
    SeekAction(usize),
    Seek(Position),
    NextPhase,
    PreviousPhase,
    SeekStep(Rc<walkthrough::Step>),
    SetWalkthrough(Vec<walkthrough::Step>),
}

impl Document {
    /// The cluster of the first visit.
    pub fn example() -> Self {
        Self::built_in(Title::Example, Session::example())
    }

    /// Three brokers without groups.
    pub fn empty() -> Self {
        Self::built_in(Title::New, Session::empty())
    }

    /// The example with the actions that show a faulty variant.
    pub fn demonstration(rule: &str, variant: &str) -> Self {
        Self::built_in(Title::Example, Session::demonstration(rule, variant))
            .with_title(|locale| scenario::variant_name(rule, variant).text_in(locale))
    }

    pub fn of_text(text: &str) -> Result<Self, String> {
        Self::of_scenario(&parse(text)?)
    }

    pub fn of_scenario(scenario: &Scenario) -> Result<Self, String> {
        Self::open_scenario(scenario.clone(), |scenario| Session::open(&scenario, None))
    }

    /// Leaves out what happens after `end`.
    pub fn of_scenario_until(scenario: &Scenario, end: Millis) -> Result<Self, String> {
        Self::open_scenario(scenario.clone(), |scenario| Session::open(&scenario, Some(end)))
    }

    fn open_scenario(
        mut scenario: Scenario,
        start: impl FnOnce(Scenario) -> Result<Job, SessionError>,
    ) -> Result<Self, String> {
        let secrets = remove_secrets(&mut scenario.head.setup.volume);
        Self::open(Title::of(&scenario), start(scenario), secrets)
    }

    pub fn of_volume(volume: Same<OpenedVolume>) -> Result<Self, String> {
        Self::open_volume(Title::Text(volume.label()), volume, None)
    }

    fn open_volume(
        title: Title,
        volume: Same<OpenedVolume>,
        record: Option<Record>,
    ) -> Result<Self, String> {
        let is_eager = volume.diagnosis.groups.len() <= EAGER_GROUPS_MAX;
        let pending = Pending::of_volume(volume.clone(), record);
        let mut state = State {
            pending: Some(pending.clone()),
            volume: Some(volume),
            ..State::new(title, Session::empty().map_err(describe)?)
        };
        if is_eager {
            // A volume that cannot be simulated can still be diagnosed.
            state.is_stopped = pending.prepare().is_err() || state.run(pending).is_err();
        }
        Ok(Self(Rc::new(state)))
    }

    /// A new document of the same snapshots, without anything that was simulated. `None` if it has no snapshot.
    pub fn reopened(&self) -> Option<Result<Self, String>> {
        let title = self.0.title.clone();
        let document = match self.copy()? {
            OpenedCopy::Volume(volume) => Self::open_volume(title, volume, None),
            OpenedCopy::Tables(tables) => Self::open_tables(title, tables, None),
        };
        Some(document.map(|document| document.after(self.0.before.clone())))
    }

    pub fn of_lab(lab: Same<Lab>, session: Session) -> Self {
        let state = State { lab: Some(lab), ..State::new(Title::New, session) };
        Self(Rc::new(state)).with_title(|locale| say(keys::LAB_TITLE).text_in(locale))
    }

    /// The running lab that it shows. Edits go there, and the document is not stored.
    pub fn lab(&self) -> Option<&Same<Lab>> {
        self.0.lab.as_ref()
    }

    pub fn of_tables(tables: Same<OpenedTables>) -> Result<Self, String> {
        let files = tables.paths();
        let title = say(keys::TABLES_TITLE)
            .arg("file", files.first().map_or("", String::as_str))
            .count("more", files.len().saturating_sub(1));
        Self::open_tables(Title::Text(title.text()), tables, None)
    }

    fn open_tables(
        title: Title,
        tables: Same<OpenedTables>,
        record: Option<Record>,
    ) -> Result<Self, String> {
        let pending = match record {
            Some(record) => Pending::of_files(Files::new(), record),
            None => Pending::of_tables(tables.clone()),
        };
        let mut state = State {
            pending: Some(pending.clone()),
            tables: Some(tables),
            ..State::new(title, Session::empty().map_err(describe)?)
        };
        // A cluster that cannot be simulated can still be diagnosed and planned.
        state.is_stopped = pending.prepare().is_err() || state.run(pending).is_err();
        Ok(Self(Rc::new(state)))
    }

    fn built_in(title: Title, session: Result<Session, SessionError>) -> Self {
        let session = session.expect("the built-in sessions are constant and tested");
        Self(Rc::new(State::new(title, session)))
    }

    fn open(
        title: Title,
        job: Result<Job, SessionError>,
        omitted_secrets: Vec<String>,
    ) -> Result<Self, String> {
        let job = job.map_err(describe)?;
        let mut state = State::new(title, job.preview().clone());
        state.omitted_secrets = omitted_secrets;
        let purpose = Purpose::Open(Some(Rc::new(job.to_record())));
        state.run(Pending::of_job(job, purpose)).map_err(describe)?;
        Ok(Self(Rc::new(state)))
    }

    /// Sets a title that follows the language.
    pub fn with_title(&self, title: impl Fn(Locale) -> String) -> Self {
        Self(Rc::new(State {
            title: Title::Translated {
                en: title(Locale::English),
                zh: title(Locale::Chinese),
                question: None,
            },
            ..State::clone(&self.0)
        }))
    }

    /// Marks a titled example, until it is renamed.
    pub fn asking(mut self, asked: Question) -> Self {
        if let Title::Translated { question, .. } = &mut Rc::make_mut(&mut self.0).title {
            *question = Some(asked);
        }
        self
    }

    pub fn question(&self) -> Option<Question> {
        match &self.0.title {
            Title::Translated { question, en, .. } => question.or_else(|| Question::of_stored(en)),
            _ => None,
        }
    }

    /// Identifies an opened document through all of its edits.
    pub fn id(&self) -> u32 {
        self.0.id
    }

    pub fn title(&self) -> String {
        match &self.0.title {
            Title::Example => t(keys::DOCUMENT_EXAMPLE),
            Title::New => t(keys::DOCUMENT_NEW),
            Title::Translated { en, zh, .. } => match locale() {
                Locale::English => en.clone(),
                Locale::Chinese => zh.clone(),
            },
            Title::Text(text) => text.clone(),
        }
    }

    /// Slides of a document that the user has not named are titled by its first action.
    pub fn deck_title(&self) -> String {
        let is_unnamed = matches!(self.0.title, Title::Example | Title::New);
        let first = is_unnamed.then(|| self.story().lines.into_iter().next());
        first.flatten().map_or_else(|| self.title(), |line| line.title.text_in(locale()))
    }

    /// The name for downloads, without an extension.
    pub fn file_name(&self) -> String {
        self.session().file_name(&self.title())
    }

    pub fn volume(&self) -> Option<&Same<OpenedVolume>> {
        self.0.volume.as_ref()
    }

    pub fn tables(&self) -> Option<&Same<OpenedTables>> {
        self.0.tables.as_ref()
    }

    pub fn copy(&self) -> Option<OpenedCopy> {
        let tables = self.0.tables.clone().map(OpenedCopy::Tables);
        self.0.volume.clone().map(OpenedCopy::Volume).or(tables)
    }

    pub fn before(&self) -> Option<&OpenedCopy> {
        self.0.before.as_ref()
    }

    pub fn after(mut self, before: Option<OpenedCopy>) -> Self {
        Rc::make_mut(&mut self.0).before = before;
        self
    }

    /// Its own volume, and then the one before it.
    pub fn volumes(&self) -> impl Iterator<Item = &Same<OpenedVolume>> {
        self.volume().into_iter().chain(match self.before() {
            Some(OpenedCopy::Volume(volume)) => Some(volume),
            _ => None,
        })
    }

    /// The files of its own snapshot, and then those of the one before it. They are only for this browser.
    pub fn snapshots(&self) -> Vec<&[File]> {
        let volume = self.volume().map(|opened| opened.files.as_slice());
        let tables = self.tables().map(|opened| opened.tables.files.as_slice());
        let before = self.before().map(OpenedCopy::files);
        volume.or(tables).into_iter().chain(before).collect()
    }

    /// Like [`Self::snapshots`], for a link or an HTML file.
    pub fn shared_snapshots(&self) -> Vec<Vec<File>> {
        shared(&self.snapshots())
    }

    /// Whether the document came from a volume or from Kafka's tables.
    pub fn is_real_cluster(&self) -> bool {
        self.volume().is_some() || self.tables().is_some()
    }

    /// Whether it is a new cluster to which nothing has happened.
    pub fn is_blank(&self) -> bool {
        self.0.is_blank()
    }

    pub fn session(&self) -> &Session {
        &self.0.session
    }

    pub fn scenario_text(&self) -> Result<String, String> {
        let unsaved = |error| say(keys::DOCUMENT_NO_SCENARIO).arg("reason", describe(error)).text();
        self.to_scenario(&self.title()).map_err(unsaved)
    }

    /// The virtual time that a long computation has reached. Meanwhile the previous state shows.
    pub fn progress(&self) -> Option<Millis> {
        let pending = self.0.pending.as_ref()?;
        (!self.0.is_stopped).then(|| pending.progress())
    }

    /// Whether the first session is not complete yet.
    pub fn is_opening(&self) -> bool {
        self.0.pending.as_ref().is_some_and(Pending::is_opening)
    }

    pub fn stopped(&self) -> Option<Stopped> {
        let pending = self.0.pending.as_ref().filter(|_| self.0.is_stopped)?;
        let error = pending.error();
        Some(Stopped {
            can_resume: error.is_none(),
            can_undo: pending.opened_record().is_some_and(Record::can_undo),
            reason: error.map_or_else(|| t(keys::DOCUMENT_STOPPED), describe),
        })
    }

    /// The credentials and ACL files that were left out when it opened.
    pub fn omitted_secrets(&self) -> &[String] {
        &self.0.omitted_secrets
    }

    /// The error that applying the edit would give.
    pub fn check(&self, edit: &Edit) -> Result<(), String> {
        // A waiting edit applies to a state that is not known yet.
        match self.progress() {
            Some(_) => Ok(()),
            None if self.is_live() => self.lab_steps(edit).map(drop).map_err(describe),
            None => self.edit(edit).map(drop).map_err(describe),
        }
    }

    pub fn apply(&self, action: DocumentAction) -> Result<Self, String> {
        // The ticker stops only after a render. If each late tick caused another slow one, it never would.
        if matches!(action, DocumentAction::Tick(_)) && !self.is_playing() {
            return Ok(self.clone());
        }
        let mut state = State::clone(&self.0);
        state.apply(action).map_err(describe)?;
        Ok(Self(Rc::new(state)))
    }
}

impl State {
    fn new(title: Title, session: Session) -> Self {
        static NEXT_ID: AtomicU32 = AtomicU32::new(0);
        Self {
            id: NEXT_ID.fetch_add(1, Ordering::Relaxed),
            title,
            volume: None,
            tables: None,
            before: None,
            session,
            lab: None,
            pending: None,
            queue: Vec::new(),
            is_stopped: false,
            omitted_secrets: Vec::new(),
        }
    }
}

impl Title {
    fn of(scenario: &Scenario) -> Self {
        Self::Text(scenario.head.title.clone())
    }
}

impl Deref for Document {
    type Target = Session;

    fn deref(&self) -> &Session {
        self.session()
    }
}

impl PartialEq for Document {
    fn eq(&self, other: &Self) -> bool {
        Rc::ptr_eq(&self.0, &other.0)
    }
}

impl std::fmt::Debug for Document {
    fn fmt(&self, out: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        out.debug_tuple("Document").field(&self.0.id).finish()
    }
}

impl From<Edit> for DocumentAction {
    fn from(edit: Edit) -> Self {
        Self::Edit(edit)
    }
}

/// Keeps credentials out of links and storage. Returns their paths.
fn remove_secrets(files: &mut Files) -> Vec<String> {
    let secrets = files.keys().filter(|path| is_secret(path)).cloned().collect();
    files.retain(|path, _| !is_secret(path));
    secrets
}

fn describe(error: SessionError) -> String {
    tell(&error.0)
}

fn parse(text: &str) -> Result<Scenario, String> {
    scenario::parse(text).map_err(|ScenarioError { problems }| {
        let lines = problems.iter().map(|problem| {
            say(keys::DOCUMENT_PROBLEM)
                .count("line", problem.at.line)
                .count("column", problem.at.column)
                .arg("path", &problem.path)
                .arg("reason", tell(&problem.message))
                .text()
        });
        lines.collect::<Vec<_>>().join("\n")
    })
}
