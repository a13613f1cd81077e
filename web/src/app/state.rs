//! What the page is showing and what a person did: a pure reducer, no DOM in it.

use std::collections::BTreeMap;
use std::rc::Rc;
use std::sync::Arc;

use orrery::assignment::Assignment;
use orrery::base::messages::Locale;
use orrery::scenario::editing::Edit;
use orrery::volume::Severity;
use serde::{Deserialize, Serialize};
use yew::prelude::*;

use crate::app::keep;
use crate::app::link::Linked;
use crate::app::messages::{keys, say, tell};
use crate::app::model::{Model, UserCommand, Version};
use crate::app::open::Opened;
use crate::app::player::{self, Act, Player};
use crate::app::text::FileText;
use crate::app::view_state::ViewState;
use crate::views::cluster::model::density::Density;
use crate::views::cluster::model::scene::Shown;
use crate::views::plan::model::comparison::{Choice, Kind, Only};
use crate::widgets::same::Same;

/// Everything that a render depends on.
#[derive(Clone, Debug)]
pub struct State {
    /// The cluster with its steps.
    pub model: Model,
    /// What the stage shows at the present step.
    pub scene: Shown,
    /// `assignment.json` of the present step, as the editor shows it.
    pub file: FileText,
    /// Edited text that is not applied; kept whatever is wrong with it.
    pub draft: Option<Rc<str>>,
    /// What is wrong with the draft.
    pub problem: Option<Problem>,
    /// What else the editor shows.
    pub code: Code,
    /// Health, recompute, read and sweep in one step, or apart.
    pub manual: bool,
    /// What the inspector shows.
    pub selected: Option<Selected>,
    /// The last thing that went wrong, or worked where nothing else shows it.
    pub notice: Option<Notice>,
    /// Find field.
    pub find: Rc<str>,
    /// Marks that are singled out.
    pub marks: Marks,
    /// The view.
    pub view: View,
    /// Whether the stage is shown as a table.
    pub table: bool,
    /// How somebody wants groups to be drawn; `None`: as their number asks for.
    pub density: Option<Density>,
    /// What takes so long that it only begins after the page has said so.
    pub waiting: Vec<Rc<Action>>,
    /// Whether it has begun.
    is_begun: bool,
    /// What stands beside the steps.
    pub panel: Panel,
    /// Playing the steps, and the time axis.
    pub player: Player,
    /// Whether requests are written by hand, with the room that this takes.
    pub sending: bool,
    /// Whether the key sheet is open.
    pub help: bool,
    /// The menu that is open.
    pub menu: Option<Menu>,
    /// Whether single-letter keys work.
    pub letters: bool,
    /// Colours.
    pub theme: Theme,
    /// Colours that somebody chose; `None`: those of the system, also when it changes them.
    pub chosen_theme: Option<Theme>,
    /// Colours of the system.
    system_theme: Theme,
    /// How often somebody has changed the cluster, its rules or its file by hand.
    pub changes: u32,
    /// How often another session has come onto the stage.
    pub opened: u32,
    /// Language of the sentences.
    pub locale: Locale,
    /// Editor section opened over the stage (narrow screens).
    pub drawer: Option<Section>,
    /// Whether the inspector covers the stage (phone).
    pub sheet: bool,
    /// Volume opened from disk.
    pub volume: Option<Rc<Opened>>,
    /// The last volumes that were opened, that one included.
    pub volumes: Vec<Rc<Opened>>,
    /// The story that the Run view was asked to show last.
    pub story: Option<Rc<Asked>>,
    /// The story that it shows: the scenario, and the virtual ms.
    pub told: Option<(Rc<str>, u64)>,
    /// What the Compare view compares.
    pub compare: Choice,
    /// The volume of the same name that was opened before it.
    pub before: Option<Rc<Opened>>,
    /// How far a volume is read, if that takes long.
    pub reading: Option<Reading>,
    /// What of the volume is looked at.
    pub survey: Survey,
    /// Selector of the element that gets the focus once this state is rendered.
    pub focus: Option<Same<&'static str>>,
    /// First chip shown of each long list.
    pub pages: BTreeMap<Arc<str>, usize>,
}

/// A story that somebody wants to see.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Asked {
    /// Tells it from the one before.
    pub number: u32,
    /// The scenario.
    pub text: Rc<str>,
    /// The virtual ms at which it is first shown; `None`: where something happens.
    pub at: Option<u64>,
}

/// A volume that is being read.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Reading {
    /// Files read so far.
    pub done: usize,
    /// Files found so far.
    pub of: usize,
    /// Whether all are read, so that the whole is being analysed.
    pub analysing: bool,
    /// Errors and warnings that are certain already.
    pub errors: usize,
    /// See `errors`.
    pub warnings: usize,
    /// The first of them, as sentences.
    pub known: Rc<[String]>,
}

/// What a person looks at in the snapshot view.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Survey {
    /// The open finding, by its place in the report.
    pub open: Option<usize>,
    /// Findings of this severity only.
    pub severity: Option<Severity>,
    /// Findings with this in their text only.
    pub search: Rc<str>,
    /// Groups of this kind only.
    pub only: OnlyGroups,
    /// Groups with this in their id only.
    pub find: Rc<str>,
    /// Column that orders the groups, and whether from its end.
    pub sort: (usize, bool),
}

/// Kinds of groups in a volume.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum OnlyGroups {
    /// Every group.
    #[default]
    All,
    /// Those with an entry.
    Entry,
    /// Those on the hash tier.
    Hash,
    /// Those that nobody serves.
    Unserved,
    /// Those whose entry and hash name two brokers.
    Differs,
    /// Those whose offsets file does not load.
    Unreadable,
}

/// What went wrong in `assignment.json`, and where.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Problem {
    /// The sentence.
    pub text: String,
    /// JSON path of the value.
    pub path: String,
    /// Line, from 1.
    pub line: u32,
    /// Column in characters, from 1.
    pub column: u32,
}

/// What the editor of `assignment.json` shows besides the text.
#[derive(Clone, Debug, Default)]
pub struct Code {
    /// The text is compared with the file after this many steps.
    pub against: Option<usize>,
    /// Whether nobody has looked at the present text yet.
    pub checking: bool,
    /// What is odd in the text, by place.
    pub notes: Rc<[Note]>,
    /// The note at the cursor.
    pub at: Option<usize>,
}

/// Something odd in `assignment.json`.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Note {
    /// How bad it is.
    pub severity: Severity,
    /// The sentence.
    pub text: String,
    /// Line, from 1.
    pub line: u32,
    /// Column in characters, from 1.
    pub column: u32,
}

/// A sentence in the notice bar.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Notice {
    /// Whether something failed.
    pub error: bool,
    /// The sentence.
    pub text: String,
}

/// What the inspector shows.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Selected {
    /// A group.
    Group(Arc<str>),
    /// A broker.
    Broker(Arc<str>),
    /// Several groups, by id.
    Several(Rc<[Arc<str>]>),
}

/// What the find field and the marks leave in view, for a look at many groups.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Filter {
    marks: Marks,
    /// In small letters.
    find: String,
}

/// Marks that can be singled out; the other chips fade.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Marks {
    /// Moved in the last step.
    pub moved: bool,
    /// Entry differs from the hash.
    pub differs: bool,
    /// In memory where it is not coordinated.
    pub ghosts: bool,
    /// Not in its coordinator's memory.
    pub absent: bool,
}

/// One of the marks.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Mark {
    /// See [`Marks`].
    Moved,
    /// See [`Marks`].
    Differs,
    /// See [`Marks`].
    Ghosts,
    /// See [`Marks`].
    Absent,
}

/// The views of this page.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "lowercase")]
pub enum View {
    /// Who coordinates what, and why.
    #[default]
    Stage,
    /// What is wrong in the opened volume.
    Snapshot,
    /// Who notices what, when, and what it costs.
    Run,
    /// What moved between two versions, rules or volumes.
    Compare,
    /// What to look at when something is wrong.
    Lessons,
    /// Which rule breaks what, in how many steps.
    Prove,
}

impl View {
    /// Whether it shows the steps that can be undone; others have stories of their own.
    pub fn has_steps(self) -> bool {
        !matches!(self, Self::Run | Self::Lessons | Self::Prove)
    }
}

/// What stands beside the steps.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "lowercase")]
pub enum Panel {
    /// What happened.
    #[default]
    Events,
    /// Requests and their answers.
    Requests,
    /// What `kafka-consumer-groups --list` prints.
    Lists,
    /// What was done, where it has no column of its own.
    Steps,
}

/// Colours.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Theme {
    /// Dark on light.
    #[default]
    Light,
    /// Light on dark.
    Dark,
}

/// A menu of the top bar, one open at a time.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Menu {
    /// Examples, new, open, duplicate, rename.
    Scenarios,
    /// Copies and downloads.
    Share,
    /// On a phone: what the top bar has no room for.
    More,
    /// Every action by name.
    Palette,
}

/// A section of the editors.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Section {
    /// Brokers.
    Brokers,
    /// Groups.
    Groups,
    /// Topics.
    Topics,
    /// Design rules.
    Rules,
    /// `assignment.json`.
    File,
}

/// What a person did, or what came back from the browser.
#[derive(Clone, Debug)]
pub enum Action {
    /// A change of the cluster.
    Do(UserCommand),
    /// Edits as the core takes them, each one step.
    Edits(Rc<[Edit]>),
    /// One step back.
    Undo,
    /// One step forth.
    Redo,
    /// To the state after this many steps.
    Seek(usize),
    /// One design rule takes this variant; all steps are played again.
    Rule(&'static str, &'static str),
    /// The editor holds this text.
    Draft(String),
    /// The draft becomes the file.
    Apply,
    /// The draft is dropped.
    Revert,
    /// The text is compared with the file after this many steps, or no longer.
    Against(Option<usize>),
    /// The text has changed and is being looked at.
    Checking,
    /// What is odd in the text.
    Notes(Rc<[Note]>),
    /// The cursor is at this note, or at none.
    AtNote(Option<usize>),
    /// The inspector shows this.
    Select(Option<Selected>),
    /// Closes what is open, else clears the selection.
    Escape,
    /// The find field holds this text.
    Find(String),
    /// Singles a mark out, or no longer.
    Mark(Mark),
    /// Instant or manual.
    Manual(bool),
    /// Another view.
    Show(View),
    /// Scene or table.
    Table,
    /// The scene, with groups drawn like this.
    Density(Density),
    /// What waits begins.
    Begin,
    /// Another panel beside the steps.
    Panel(Panel),
    /// Plays, or looks at another stretch of time.
    Player(Act),
    /// Requests are written by hand, or no longer.
    Sending(bool),
    /// Key sheet.
    Help(bool),
    /// Single-letter keys.
    Letters(bool),
    /// These colours, or those of the system.
    Theme(Option<Theme>),
    /// The other colours; where the system has them, it is followed again.
    SwitchTheme,
    /// The system has these colours now.
    SystemTheme(Theme),
    /// Opens a menu, and closes the one before.
    Menu(Option<Menu>),
    /// The scenario gets this title.
    Rename(String),
    /// The sentences are in this language from now on.
    Locale(Locale),
    /// Editor over the stage.
    Drawer(Option<Section>),
    /// Inspector over the stage.
    Sheet(bool),
    /// A list shows its chips from this one on.
    Page(Arc<str>, usize),
    /// A volume takes long to read, or no longer.
    Reading(Option<Reading>),
    /// Something else of the volume is looked at.
    Survey(Survey),
    /// Moves the focus to the element with this selector, after the render.
    Focus(&'static str),
    /// A volume has been read.
    Opened(Rc<Opened>),
    /// The Run view shows this scenario, from this virtual ms on.
    Story(Rc<str>, Option<u64>),
    /// The Run view shows this.
    Told(Rc<str>, u64),
    /// The Compare view compares this.
    Compare(Choice),
    /// The Compare view lists only these groups, or all again.
    Only(Only),
    /// The volume's cluster takes the stage.
    Load,
    /// An edit, and the notice to show if it succeeds.
    Done(Edit, String),
    /// A scenario takes the stage, played to its end.
    Played(Rc<Model>),
    /// What a link holds takes the stage.
    Linked(Rc<Linked>),
    /// The page looks like this.
    ViewState(ViewState),
    /// The session goes on under this title, and stays as it is under its own.
    Duplicate(String),
    /// Something to say.
    Notice(Option<Notice>),
    /// Something to say about what takes the stage.
    Noted(Rc<Action>, String),
}

impl State {
    /// The page with a cluster on the stage.
    pub fn new(model: Model) -> Self {
        let scene = Same(Rc::new(model.scene()));
        let file = FileText::of(model.cluster());
        Self {
            model,
            scene,
            file,
            draft: None,
            problem: None,
            code: Code::default(),
            manual: false,
            selected: None,
            notice: None,
            find: Rc::from(""),
            marks: Marks::default(),
            view: View::Stage,
            table: false,
            density: None,
            waiting: Vec::new(),
            is_begun: false,
            panel: Panel::default(),
            player: Player::default(),
            sending: false,
            help: false,
            menu: None,
            letters: true,
            theme: Theme::Light,
            chosen_theme: None,
            system_theme: Theme::Light,
            changes: 0,
            opened: 0,
            locale: Locale::default(),
            drawer: None,
            sheet: false,
            volume: None,
            volumes: Vec::new(),
            story: None,
            told: None,
            compare: Choice::default(),
            before: None,
            reading: None,
            survey: Survey::default(),
            focus: None,
            pages: BTreeMap::new(),
        }
    }

    /// What marks and the find field leave in view.
    pub fn filter(&self) -> Filter {
        Filter {
            marks: self.marks,
            find: self.find.to_lowercase(),
        }
    }

    /// How groups are drawn.
    pub fn density(&self) -> Density {
        Density::of(self.scene.0.chips.len(), self.density)
    }

    /// Whether a change of the cluster takes long enough for somebody to notice.
    pub fn is_large(&self) -> bool {
        self.scene.0.chips.len() > LARGE
    }

    fn is_long(&self, action: &Action) -> bool {
        match action {
            Action::Do(UserCommand::Touch(groups) | UserCommand::Quiet(groups))
                if groups.len() > LARGE =>
            {
                true
            }
            Action::Do(_)
            | Action::Undo
            | Action::Redo
            | Action::Seek(_)
            | Action::Rule(..)
            | Action::Apply => self.is_large(),
            _ => false,
        }
    }

    fn draw(mut self, density: Density) -> Self {
        let groups = self.scene.0.chips.len();
        if groups > density.most() {
            let text = say(match density {
                Density::Chips => keys::TOO_MANY_FOR_CHIPS,
                _ => keys::TOO_MANY_FOR_DOTS,
            });
            let text = text
                .count("most", density.most() as u64)
                .count("count", groups as u64)
                .text();
            self.notice = Some(Notice { error: false, text });
        } else {
            self.density = Some(density);
            self.table = false;
        }
        self
    }

    /// What stands in the editor: the draft, else the file.
    pub fn shown(&self) -> Rc<str> {
        self.draft.clone().unwrap_or_else(|| Rc::clone(&self.file))
    }

    /// The versions that the text can be compared with, oldest first.
    pub fn compared(&self) -> Vec<Version> {
        let mut versions = self.model.file_versions();
        if self.draft.is_none() {
            versions.pop();
        }
        versions
    }

    /// The version that the text is compared with, if it is: the last one if the chosen one is gone.
    pub fn against(&self) -> Option<Version> {
        let after = self.code.against?;
        let versions = self.compared();
        let chosen = versions.iter().find(|version| version.after == after);
        chosen.or(versions.last()).copied()
    }

    /// Changes the cluster, or says why not. Whatever was playing stops.
    pub fn change(mut self, change: impl FnOnce(&mut Model) -> Result<(), String>) -> Self {
        let mut model = self.model.clone();
        match change(&mut model) {
            Ok(()) => {
                self.show(model);
                self.notice = None;
            }
            // The last good state stays.
            Err(text) => self.notice = Some(Notice { error: true, text }),
        }
        self
    }

    fn show(&mut self, model: Model) {
        self.scene = Same(Rc::new(model.scene()));
        self.file = FileText::of(model.cluster());
        self.model = model;
        self.pages = BTreeMap::new();
        self.player.stop();
        if self
            .draft
            .as_ref()
            .is_some_and(|draft| *draft == *self.file)
        {
            self.draft = None;
            self.problem = None;
        }
    }

    fn draft(mut self, text: &str) -> Self {
        self.problem = problem(text);
        self.draft = (*text != **self.file).then(|| Rc::from(text));
        self
    }

    fn apply_draft(mut self) -> Self {
        let Some(text) = self.draft.clone() else {
            return self;
        };
        self.problem = problem(&text);
        if self.problem.is_some() {
            return self;
        }
        let manual = self.manual;
        let mut next =
            self.change(|model| model.push(UserCommand::Write(text.to_string()), manual));
        if next.notice.is_none() {
            next.draft = None;
            next.notice = match next.scene.0.behind() {
                0 => None,
                // In manual mode nobody has been asked to read it yet.
                _ if manual => None,
                count => {
                    let text = say(keys::FILE_REFUSED).count("count", count as u64).text();
                    Some(Notice { error: false, text })
                }
            };
        }
        next
    }

    fn play(&mut self, model: &Model) {
        self.opened += 1;
        self.compare = Choice::default();
        self.selected = None;
        self.draft = None;
        self.problem = None;
        self.view = View::Stage;
        self.notice = (model.left_out > 0).then(|| Notice {
            error: false,
            text: say(keys::LEFT_OUT)
                .count("count", model.left_out as u64)
                .text(),
        });
        self.show(model.clone());
    }

    /// Has the Run view show a scenario.
    pub fn tell(&mut self, text: Rc<str>, at: Option<u64>) {
        self.notice = None;
        let number = self.story.as_ref().map_or(0, |last| last.number) + 1;
        self.story = Some(Rc::new(Asked { number, text, at }));
        self.view = View::Run;
    }

    fn load(mut self) -> Self {
        let Some(volume) = self.volume.clone() else {
            return self;
        };
        match Model::of_volume(&volume) {
            Ok(model) => {
                self.play(&model);
                let mut told: Vec<String> =
                    model.unwritable().map(keep::ends).into_iter().collect();
                if !volume.directories.is_empty() {
                    let groups = volume.directories.join(", ");
                    let text = say(keys::DIRECTORIES_LEFT_OUT).name("groups", &groups);
                    told.push(text.text());
                }
                if !told.is_empty() {
                    let text = told.join(" ");
                    self.notice = Some(Notice { error: false, text });
                }
            }
            Err(text) => self.notice = Some(Notice { error: true, text }),
        }
        self
    }

    /// Keeps a volume for comparisons, and forgets the oldest.
    fn remember(&mut self, volume: &Rc<Opened>) {
        if self.volumes.len() == OPENED_MAX {
            self.volumes.remove(0);
        }
        self.volumes.push(volume.clone());
        self.compare.between.sources = None;
        if self.view == View::Compare {
            self.compare.between.kind = Kind::Snapshots;
        }
    }

    fn escape(mut self) -> Self {
        if self.menu.is_some() {
            self.menu = None;
        } else if self.help {
            self.help = false;
        } else if self.notice.is_some() {
            self.notice = None;
        } else if self.sheet {
            self.sheet = false;
        } else if self.sending {
            self.sending = false;
        } else if self.drawer.is_some() {
            self.drawer = None;
        } else if self.selected.is_some() {
            self.selected = None;
        } else {
            self.find = Rc::from("");
            self.marks = Marks::default();
        }
        self
    }
}

impl Reducible for State {
    type Action = Action;

    fn reduce(self: Rc<Self>, action: Action) -> Rc<Self> {
        let mut next = (*self).clone();
        // What is said about a change comes after it.
        let follows = !self.waiting.is_empty() && matches!(action, Action::Notice(Some(_)));
        if (self.is_long(&action) || follows) && !self.is_begun {
            next.waiting.push(Rc::new(action));
            return Rc::new(next);
        }
        next.changes += u32::from(action.is_change());
        match action {
            Action::Do(command) => {
                let manual = next.manual;
                next = next.change(|model| model.push(command, manual));
            }
            Action::Edits(edits) => next = next.change(|model| model.edits(&edits)),
            // What is not seen is not changed.
            Action::Undo | Action::Redo if !next.view.has_steps() => return self,
            Action::Undo => next = next.change(Model::undo),
            Action::Redo => next = next.change(Model::redo),
            Action::Seek(step) => next = next.change(|model| model.seek(step)),
            Action::Rule(rule, variant) => {
                next = next.change(|model| model.set_rule(rule, variant))
            }
            Action::Draft(text) => next = next.draft(&text),
            Action::Apply => next = next.apply_draft(),
            Action::Revert => {
                next.draft = None;
                next.problem = None;
            }
            Action::Against(after) => next.code.against = after,
            Action::Checking => next.code.checking = true,
            Action::Notes(notes) => {
                next.code.checking = false;
                next.code.notes = notes;
            }
            Action::AtNote(at) => next.code.at = at,
            Action::Select(selected) => {
                next.sheet &= selected.is_some();
                // Another selection is read from its beginning.
                next.pages.remove("several");
                next.selected = selected;
            }
            Action::Escape => next = next.escape(),
            Action::Find(text) => next.find = Rc::from(text),
            Action::Mark(mark) => next.marks.toggle(mark),
            Action::Manual(manual) => next.manual = manual,
            Action::Show(view) => next.view = view,
            Action::Table => next.table = !next.table,
            Action::Density(density) => next = next.draw(density),
            Action::Begin => {
                next.is_begun = true;
                let waiting = std::mem::take(&mut next.waiting);
                let done = waiting.iter().fold(Rc::new(next), |state, action| {
                    state.reduce((**action).clone())
                });
                next = Rc::unwrap_or_clone(done);
                next.is_begun = false;
            }
            Action::Panel(panel) => {
                next.panel = panel;
                next.sending = false;
            }
            Action::Sending(sending) => {
                next.panel = Panel::Requests;
                next.sending = sending;
            }
            Action::Help(open) => {
                next.help = open;
                next.menu = None;
            }
            Action::Menu(menu) => next.menu = menu,
            Action::Rename(title) => next.model.rename(&title),
            Action::Player(act) => next = player::act(next, act),
            Action::Letters(on) => next.letters = on,
            Action::Theme(chosen) => next.chosen_theme = chosen,
            Action::SwitchTheme => {
                let other = next.theme.other();
                next.chosen_theme = (other != next.system_theme).then_some(other);
            }
            Action::SystemTheme(theme) => next.system_theme = theme,
            Action::Locale(locale) => next.locale = locale,
            Action::Drawer(section) => next.drawer = section,
            Action::Sheet(open) => next.sheet = open,
            Action::Page(list, first) => {
                next.pages.insert(list, first);
            }
            Action::Reading(reading) => next.reading = reading,
            Action::Survey(survey) => next.survey = survey,
            Action::Focus(selector) => next.focus = Some(Same(Rc::new(selector))),
            Action::Opened(volume) => {
                next.reading = None;
                next.survey = Survey::default();
                next.remember(&volume);
                let before = next.volume.replace(volume.clone());
                next.before = before.filter(|before| before.name == volume.name);
                // Who compares has opened it to compare it.
                if next.view != View::Compare {
                    next.view = View::Snapshot;
                }
                next.notice = volume.gap().map(|text| Notice { error: true, text });
            }
            Action::Story(text, at) => next.tell(text, at),
            Action::Told(text, at) => next.told = Some((text, at)),
            Action::Compare(choice) => next.compare = choice,
            Action::Only(only) => next.compare.list.toggle(only),
            Action::Load => next = next.load(),
            Action::Done(edit, text) => {
                next = next.change(|model| model.edits(&[edit]));
                if next.notice.is_none() {
                    next.notice = Some(Notice { error: false, text });
                }
            }
            Action::Played(model) => next.play(&model),
            Action::Linked(linked) => {
                next.play(&linked.model);
                linked.look.show(&mut next);
                if !linked.unknown.is_empty() {
                    let fields = linked.unknown.join(", ");
                    let text = say(keys::LINK_FIELDS).name("fields", &fields).text();
                    next.notice = Some(Notice { error: false, text });
                }
            }
            Action::ViewState(look) => look.show(&mut next),
            Action::Duplicate(title) => {
                next.model.rename(&title);
                next.opened += 1;
            }
            Action::Notice(notice) => next.notice = notice,
            Action::Noted(action, text) => {
                next = Rc::unwrap_or_clone(Rc::new(next).reduce(Rc::unwrap_or_clone(action)));
                next.notice = Some(Notice { error: false, text });
            }
        }
        next.theme = next.chosen_theme.unwrap_or(next.system_theme);
        Rc::new(next)
    }
}

impl Default for Survey {
    fn default() -> Self {
        Self {
            open: None,
            severity: None,
            search: Rc::from(""),
            only: OnlyGroups::All,
            find: Rc::from(""),
            sort: (FINDINGS_COLUMN, true),
        }
    }
}

impl Action {
    /// Whether a link in the address no longer says what is on the screen.
    const fn is_change(&self) -> bool {
        matches!(
            self,
            Self::Do(_) | Self::Rule(..) | Self::Draft(_) | Self::Apply | Self::Rename(_)
        )
    }

    /// Shows an error in the notice bar.
    pub fn failed(text: String) -> Self {
        Self::Notice(Some(Notice { error: true, text }))
    }

    /// Something to say that is no failure.
    pub fn told(text: String) -> Self {
        Self::Notice(Some(Notice { error: false, text }))
    }
}

impl Theme {
    /// The other colours.
    pub const fn other(self) -> Self {
        match self {
            Self::Light => Self::Dark,
            Self::Dark => Self::Light,
        }
    }
}

impl Filter {
    /// Whether a group with these marks stays in view.
    pub fn finds(&self, id: &str, has: Marks) -> bool {
        let wanted = self.marks;
        let marked = wanted == Marks::default()
            || (wanted.moved && has.moved)
            || (wanted.differs && has.differs)
            || (wanted.ghosts && has.ghosts)
            || (wanted.absent && has.absent);
        marked && self.is_in(id)
    }

    /// Without a text of its own for each of 100,000 ids.
    fn is_in(&self, id: &str) -> bool {
        let find = self.find.as_bytes();
        if find.is_empty() {
            return true;
        }
        if !id.is_ascii() {
            return id.to_lowercase().contains(&self.find);
        }
        let mut parts = id.as_bytes().windows(find.len());
        parts.any(|part| part.eq_ignore_ascii_case(find))
    }
}

impl Marks {
    fn toggle(&mut self, mark: Mark) {
        let flag = match mark {
            Mark::Moved => &mut self.moved,
            Mark::Differs => &mut self.differs,
            Mark::Ghosts => &mut self.ghosts,
            Mark::Absent => &mut self.absent,
        };
        *flag = !*flag;
    }
}

/// Volumes kept for comparisons.
const OPENED_MAX: usize = 4;

fn problem(text: &str) -> Option<Problem> {
    let error = Assignment::parse(text).err()?;
    Some(Problem {
        text: tell(&error.message),
        path: error.path,
        line: error.line,
        column: error.column,
    })
}

/// Column of the groups of a volume that says how bad what was found is: what hurts comes first.
pub const FINDINGS_COLUMN: usize = 6;
/// Groups from which on a change of the cluster is announced before it begins.
const LARGE: usize = 1000;

#[cfg(test)]
mod tests {
    use orrery::analysis::inspect::CostMetric;
    use orrery::assignment::Health;
    use orrery::volume::{File, FileKind};

    use super::*;
    use crate::app::link;

    fn page() -> Rc<State> {
        Rc::new(State::new(Model::demo()))
    }

    fn after(state: Rc<State>, actions: impl IntoIterator<Item = Action>) -> Rc<State> {
        actions.into_iter().fold(state, State::reduce)
    }

    fn kill(broker: &str) -> Action {
        Action::Do(UserCommand::Health(Arc::from(broker), Health::Dead))
    }

    fn counts(state: &State) -> Vec<(String, usize, usize, usize)> {
        let cards = &state.scene.0.cards;
        cards
            .iter()
            .map(|card| {
                (
                    card.id.to_string(),
                    card.entries + card.hashed,
                    card.gained.len(),
                    card.ghosts.len(),
                )
            })
            .collect()
    }

    #[test]
    fn the_demo_is_a_rolling_restart_with_a_sweep_to_come() {
        let state = page();
        let expected = [
            ("kaas-0", 10, 4, 0),
            ("kaas-1", 0, 0, 9),
            ("kaas-2", 17, 8, 0),
            ("kaas-3", 0, 0, 0),
            ("kaas-4", 11, 0, 0),
        ];
        assert_eq!(
            counts(&state),
            expected.map(|(id, all, gained, ghosts)| (id.to_owned(), all, gained, ghosts))
        );
        let totals = state.scene.0.totals;
        assert_eq!(
            (state.scene.0.chips.len(), totals.moved, totals.differs),
            (38, 12, 8)
        );
        assert_eq!((state.model.left_out, state.notice.clone()), (0, None));
    }

    #[test]
    fn a_health_click_undone_leaves_the_trace_as_it_was() {
        let before = page();
        let killed = after(before.clone(), [kill("kaas-2")]);
        assert_eq!(killed.model.len(), before.model.len() + 1);
        assert_ne!(killed.model.trace(), before.model.trace());
        let undone = after(killed, [Action::Undo]);
        assert_eq!(undone.model.trace(), before.model.trace());
        assert_eq!(undone.scene.0, before.scene.0);
        assert_eq!(*undone.file, *before.file);
    }

    #[test]
    fn a_refused_command_says_so_and_changes_nothing() {
        let before = page();
        let state = after(
            before.clone(),
            [Action::Do(UserCommand::Add("kaas-0".to_owned()))],
        );
        assert_eq!(state.scene, before.scene);
        assert_eq!(state.model.trace(), before.model.trace());
        let notice = state.notice.clone().unwrap();
        assert!(notice.error && notice.text.contains("kaas-0"), "{notice:?}");
    }

    #[test]
    fn bad_text_never_replaces_the_last_good_state_and_is_not_lost() {
        let before = page();
        let bad = "{\n  \"controllerEpoch\": 3,\n  \"assignmentVersion\": oops\n}";
        let state = after(
            before.clone(),
            [
                Action::Draft(bad.to_owned()),
                Action::Apply,
                kill("kaas-4"),
                Action::Undo,
            ],
        );
        assert_eq!(state.scene.0, before.scene.0);
        assert_eq!(state.draft.as_deref(), Some(bad));
        let problem = state.problem.clone().unwrap();
        assert_eq!(
            (problem.path.as_str(), problem.line, problem.column),
            ("$.assignmentVersion", 3, 24)
        );
        let reverted = after(state, [Action::Revert]);
        assert_eq!(
            (reverted.draft.clone(), reverted.problem.clone()),
            (None, None)
        );
    }

    #[test]
    fn good_text_is_applied_as_one_step() {
        let before = page();
        let text = before
            .file
            .replace("\"assignmentVersion\": 42", "\"assignmentVersion\": 50");
        let text = text.replacen("\"broker\": \"kaas-2\",", "\"broker\": \"kaas-4\",", 1);
        let state = after(before.clone(), [Action::Draft(text), Action::Apply]);
        assert_eq!(
            (
                state.draft.clone(),
                state.problem.clone(),
                state.notice.clone()
            ),
            (None, None, None)
        );
        assert_eq!(state.scene.0.version, Some(50));
        assert_eq!(state.model.len(), before.model.len() + 1);
    }

    #[test]
    fn an_older_version_is_refused_by_the_brokers_and_the_page_says_so() {
        let before = page();
        let text = before
            .file
            .replace("\"assignmentVersion\": 42", "\"assignmentVersion\": 7");
        let state = after(before, [Action::Draft(text), Action::Apply]);
        let notice = state.notice.clone().unwrap();
        assert!(
            !notice.error && notice.text.contains("4 brokers refuse"),
            "{notice:?}"
        );
    }

    #[test]
    fn manual_mode_takes_health_recompute_read_and_sweep_apart() {
        let steps = [
            Action::Manual(true),
            kill("kaas-4"),
            Action::Do(UserCommand::Recompute),
            Action::Do(UserCommand::Read),
            Action::Do(UserCommand::Sweep),
        ];
        let before = page();
        let state = after(before.clone(), steps);
        assert_eq!(state.model.len(), before.model.len() + 4);
        assert_eq!(state.scene.0.totals.ghosts, 0);
        let versions: Vec<_> = state
            .scene
            .0
            .cards
            .iter()
            .map(|card| card.applied)
            .collect();
        assert_eq!(versions, [Some(43), Some(43), Some(43), None, None]);
    }

    #[test]
    fn hostile_ids_join_undo_and_redo_like_any_other() {
        let ids = [
            "__proto__",
            "<img src=x onerror=alert(1)>",
            " ",
            "\u{202e}rtl",
            "👩‍🚀",
            "constructor",
        ];
        let long = "x".repeat(10_000);
        let groups: Vec<String> = ids
            .iter()
            .map(|id| (*id).to_owned())
            .chain([long])
            .collect();
        let state = after(page(), [Action::Do(UserCommand::Touch(groups.clone()))]);
        assert_eq!(state.notice.clone(), None);
        for group in &groups {
            let chip = state.scene.0.chip(group).unwrap();
            assert!(chip.state.is_some() || !chip.ghosts.is_empty(), "{group:?}");
        }
        let undone = after(state.clone(), [Action::Undo]);
        assert!(
            groups
                .iter()
                .all(|group| undone.scene.0.chip(group).is_none())
        );
        let redone = after(undone, [Action::Redo]);
        assert_eq!(redone.scene.0, state.scene.0);
    }

    #[test]
    fn a_link_plays_the_same_steps_again() {
        let state = after(
            page(),
            [
                kill("kaas-4"),
                Action::Do(UserCommand::Touch(vec!["new.group".to_owned()])),
            ],
        );
        let text = state.model.scenario().unwrap();
        let again = Model::of_scenario(&text).unwrap();
        assert_eq!(again.trace(), state.model.trace());
        assert_eq!(again.title, state.model.title);
    }

    #[test]
    fn a_rule_plays_all_steps_again_and_back() {
        let before = page();
        let wrong = after(before.clone(), [Action::Rule("divisor", "alive-count")]);
        assert_ne!(wrong.scene.0, before.scene.0);
        assert_eq!(wrong.model.cursor(), before.model.cursor());
        let [real, price] = ["full-broker-set", "alive-count"]
            .map(|variant| before.model.price("divisor", variant, CostMetric::Moves));
        assert_eq!(
            price,
            wrong
                .model
                .price("divisor", "alive-count", CostMetric::Moves)
        );
        assert!(real.unwrap() < price.unwrap(), "{real:?} {price:?}");
        let right = after(wrong, [Action::Rule("divisor", "full-broker-set")]);
        assert_eq!(right.scene.0, before.scene.0);
    }

    #[test]
    fn the_change_of_a_rule_is_undone_in_its_turn() {
        let rule = || Action::Rule("divisor", "alive-count");
        let variant = |state: &State| state.model.rules().get("divisor").unwrap();
        let state = after(page(), [rule(), kill("kaas-4")]);
        let changed = state.scene.0.clone();
        let state = after(state, [Action::Undo]);
        assert_eq!((variant(&state), state.model.cursor()), ("alive-count", 5));
        let state = after(state, [Action::Undo]);
        assert_eq!(
            (variant(&state), state.model.cursor()),
            ("full-broker-set", 5)
        );
        assert_eq!(state.scene.0, page().scene.0);
        let state = after(
            state,
            [Action::Undo, Action::Redo, Action::Redo, Action::Redo],
        );
        assert_eq!((variant(&state), state.model.cursor()), ("alive-count", 6));
        assert_eq!(state.scene.0, changed);
        // Whoever does something else does not get it back.
        let state = after(
            state,
            [Action::Undo, Action::Undo, kill("kaas-0"), Action::Redo],
        );
        assert_eq!(
            (variant(&state), state.model.cursor()),
            ("full-broker-set", 6)
        );
    }

    fn loaded(broker: &str) -> Rc<State> {
        let assignment = r#"{"controllerEpoch":1,"assignmentVersion":1,"generatedAt":"","controller":"a-0",
            "brokers":[{"id":"a-0","health":"alive","lastSeen":""},{"id":"a-1","health":"alive","lastSeen":""}],
            "partitions":[],"consumerGroups":[{"groupId":"search","broker":"a-1","epoch":1}]}"#;
        let assignment = assignment.replace("a-1", broker);
        let file = |path: &str, text: Option<&str>| File {
            path: path.to_owned(),
            kind: text.map_or(FileKind::Dir, |_| FileKind::File),
            text: text.map(str::to_owned),
            problem: None,
        };
        let files = vec![
            file("assignment.json", Some(&assignment)),
            file("__consumer_offsets/archive.json", None),
        ];
        let volume = Rc::new(Opened::new("v".to_owned(), files, Vec::new()));
        after(page(), [Action::Opened(volume), Action::Load])
    }

    #[test]
    fn a_group_of_a_volume_stays_when_its_entry_and_its_broker_go() {
        let crashed = after(loaded("a-1"), [kill("a-1")]);
        let chip = crashed.scene.0.chip("search").unwrap();
        let origin = chip.moved.as_ref().and_then(|from| from.broker.as_deref());
        assert_eq!(
            (chip.coordinator.as_deref(), origin),
            (Some("a-0"), Some("a-1"))
        );
        assert_eq!((chip.epoch, chip.state), (None, None));
        let back = after(
            crashed,
            [Action::Do(UserCommand::Health(
                Arc::from("a-1"),
                Health::Alive,
            ))],
        );
        assert_eq!(back.scene.0.totals.moved, 1);
    }

    #[test]
    fn a_directory_that_is_named_like_a_group_is_said_to_be_left_out() {
        let state = loaded("a-1");
        let notice = state.notice.clone().unwrap();
        assert!(
            !notice.error && notice.text.ends_with(": archive."),
            "{notice:?}"
        );
        assert!(state.scene.0.chip("archive").is_none());
    }

    #[test]
    fn a_session_that_no_scenario_can_hold_says_so_when_it_is_loaded() {
        let state = loaded("broker-a");
        let notice = state.notice.clone().unwrap();
        let reason = "broker-a is not named with letters first and a number last, like kaas-5: \
            no link and no scenario can hold it.";
        let told = format!("{reason} This session ends with this page. Not on the stage, ");
        assert!(notice.text.starts_with(&told), "{notice:?}");
        assert_eq!(state.model.scenario().unwrap_err(), reason);
        let files = link::pack_files(&state.model).unwrap();
        assert_eq!(link::keep(&state.model, &files).unwrap_err(), reason);
    }

    #[test]
    fn colours_are_those_of_the_system_until_somebody_wants_others() {
        let themes = |actions: Vec<Action>| {
            let state = after(page(), actions);
            (state.theme, state.chosen_theme)
        };
        let dark = || Action::SystemTheme(Theme::Dark);
        assert_eq!(themes(vec![dark()]), (Theme::Dark, None));
        let light = (Theme::Light, Some(Theme::Light));
        assert_eq!(themes(vec![dark(), Action::SwitchTheme]), light);
        let back = vec![dark(), Action::SwitchTheme, Action::SwitchTheme];
        assert_eq!(themes(back), (Theme::Dark, None));
    }

    #[test]
    fn what_takes_long_begins_after_the_page_has_said_so() {
        let groups = (0..1200).map(|n| format!("group-{n}")).collect();
        let said = after(page(), [Action::Do(UserCommand::Touch(groups))]);
        assert_eq!((said.waiting.len(), said.scene.0.chips.len()), (1, 38));
        let done = after(said, [Action::Begin]);
        assert_eq!((done.waiting.len(), done.scene.0.chips.len()), (0, 1238));
        assert_eq!(done.density(), Density::Dots);
        let both = after(done.clone(), [kill("kaas-4"), Action::Undo, Action::Begin]);
        assert_eq!(both.scene.0, done.scene.0);
        let refused = after(both, [Action::Density(Density::Chips)]);
        assert_eq!(refused.density(), Density::Dots);
        assert!(refused.notice.clone().unwrap().text.contains("1,238"));
    }

    #[test]
    fn a_text_is_found_whatever_its_letters() {
        let find = |text: &str| after(page(), [Action::Find(text.to_owned())]).filter();
        let none = Marks::default();
        assert!(find("RISK").finds("my.Risk.limits", none));
        assert!(find("").finds("", none) && !find("x").finds("", none));
        assert!(find("é").finds("CAFÉ", none) && !find("é").finds("cafe", none));
    }

    #[test]
    fn escape_closes_one_thing_at_a_time() {
        let group = Selected::Group(Arc::from("risk.limits"));
        let state = after(
            page(),
            [
                Action::Select(Some(group.clone())),
                Action::Find("risk".to_owned()),
                Action::Help(true),
            ],
        );
        let state = after(state, [Action::Escape]);
        assert_eq!((state.help, state.selected.clone()), (false, Some(group)));
        let state = after(state, [Action::Escape]);
        assert_eq!((state.selected.clone(), &*state.find), (None, "risk"));
        assert_eq!(&*after(state, [Action::Escape]).find, "");
    }
}
