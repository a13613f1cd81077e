//! What the start of the page does without: each function here loads its code when it is first called.
//!
//! `cargo xtask build` cuts the linked Wasm in parts at these functions: what only they reach
//! travels apart from the page (`xtask/src/wasm.rs`, `web/start.js`). So nothing else may call
//! what they call, or it is back in the page; the budgets tell. A function that nobody calls any more
//! is not cut out either: remove it.
//!
//! All but the languages is one part, `more`: in several parts it weighs 23 kB more, for what two of them need is cut
//! out of both, and whoever changes something on the page soon needs most of it.

use std::rc::Rc;
use std::sync::Arc;

use gloo::timers::callback::Timeout;
use orrery::base::json::{self, Json, JsonError};
use orrery::base::messages::Message;
use orrery::protocol::api::ErrorCode;
use orrery::protocol::rules::Rules;
use orrery::scenario;
use orrery::sim::session::Edit;
use orrery::volume::{self, File, FileKind, Severity};
use wasm_split_helpers::{SplitLoaderError, wasm_split};
use yew::{Html, UseReducerDispatcher, html};

use crate::components::late::Part;
use crate::components::timeline::lists;
use crate::components::{
    View, compare, dense, editors, help, inspector, lessons, more, palette, prove, requests,
    scenarios, several, share as share_menu, snapshot, story, table,
};
use crate::keep::{self, Kept};
use crate::link::{self, Linked};
use crate::messages::{Language, keys, say, t, tell};
use crate::model::Model;
use crate::open::{self, Opened};
use crate::reading;
use crate::share::{self, Form, Source};
use crate::state::{Action, Note, Notice, State};
use crate::{examples, paint};

/// Why there is no result, as a sentence.
#[derive(Debug)]
pub struct Refused(pub String);

/// Reads what a person gave to the page, and opens it.
#[wasm_split(more, fallible)]
pub fn read(source: open::Source, dispatch: UseReducerDispatcher<State>) -> Result<(), Refused> {
    reading::start(source, dispatch);
    Ok(())
}

/// Analyses the files of a volume.
#[wasm_split(more, fallible)]
pub fn analyse(name: String, files: Vec<File>) -> Result<Rc<Opened>, Refused> {
    Ok(Rc::new(Opened::new(name, files, Vec::new())))
}

/// What shows a volume.
#[wasm_split(more, fallible)]
pub fn snapshot() -> Result<View, Refused> {
    Ok(snapshot::snapshot)
}

/// What shows how far a volume has been read.
#[wasm_split(more, fallible)]
pub fn reading() -> Result<View, Refused> {
    Ok(snapshot::progress)
}

/// The files of a volume that a server or the page itself hands over, as JSON.
#[wasm_split(more, fallible)]
pub fn served(json: String) -> Result<Vec<File>, Refused> {
    handed_over(&json).map_err(|error| {
        Refused(
            say(keys::SERVED_BROKEN)
                .name("reason", &error.to_string())
                .text(),
        )
    })
}

/// The files in the answer of the server.
fn handed_over(text: &str) -> Result<Vec<File>, JsonError> {
    let answer = json::parse(text)?;
    let text = |file: &Json, name| Some(file.get(name)?.as_str()?.to_owned());
    let file = |file: &Json| {
        Some(File {
            path: text(file, "path")?,
            kind: match text(file, "kind").as_deref() {
                Some("dir") => FileKind::Dir,
                _ => FileKind::File,
            },
            text: text(file, "text"),
            problem: text(file, "problem"),
        })
    };
    let files = answer.as_array().unwrap_or_default();
    Ok(files.iter().filter_map(file).collect())
}

/// What is odd in the text of an `assignment.json`, by place.
#[wasm_split(more, fallible)]
pub fn lint(text: Rc<str>, rules: Rules) -> Result<Rc<[Note]>, Refused> {
    let note = |severity, message: &Message, line, column| Note {
        severity,
        text: tell(message),
        line,
        column,
    };
    Ok(match volume::lint(&text, &rules) {
        Ok(found) => {
            let notes = found.iter().filter_map(|finding| {
                let at = finding.at?;
                Some(note(
                    finding.kind.severity,
                    &finding.message,
                    at.line,
                    at.column,
                ))
            });
            notes.collect()
        }
        Err(error) => Rc::from([note(
            Severity::Error,
            &error.message,
            error.line,
            error.column,
        )]),
    })
}

/// Has a client delete a group that its coordinator has in memory, and says what came of it.
#[wasm_split(more, fallible)]
pub fn delete(model: Model, broker: Arc<str>, group: Arc<str>) -> Result<(Edit, String), Refused> {
    let mut model = model;
    let (edit, error) = model.delete(&broker, &group).map_err(Refused)?;
    let view = model.cluster().reference();
    let key = match (error, view.is_some_and(|view| view.entry(&group).is_some())) {
        (ErrorCode::None, false) => keys::DELETED,
        (ErrorCode::None, true) => keys::DELETED_BUT_ENTRY,
        _ => keys::NOT_DELETED,
    };
    let told = say(key)
        .name("broker", &broker)
        .name("group", &group)
        .name("error", error.as_str());
    Ok((edit, told.text()))
}

/// Plays a scenario to its end: on the stage, or with its consumers in the Run view.
#[wasm_split(more, fallible)]
pub fn play(scenario: String) -> Result<Action, Refused> {
    let story = scenario::parse(&scenario).map_err(|error| Refused(error.to_string()))?;
    let action = match Model::is_story(&story) {
        true => Action::Story(Rc::from(scenario), None),
        false => Action::Played(Rc::new(Model::of_story(&story).map_err(Refused)?)),
    };
    Ok(match &story.head.snapshot {
        Some(folder) => {
            let text = say(keys::SNAPSHOT_LEFT_OUT).name("folder", folder);
            Action::Noted(Rc::new(action), text.text())
        }
        None => action,
    })
}

/// What the last tab left behind, as what brings it back.
#[wasm_split(more, fallible)]
pub fn kept() -> Result<Vec<Action>, Refused> {
    Ok(keep::kept())
}

/// Keeps what the page shows for the time after this tab. Returns why it is not kept.
#[wasm_split(more, fallible)]
pub fn keep(state: Rc<State>) -> Result<Option<String>, Refused> {
    Ok(keep::keep(&state).err())
}

/// Puts the session that another tab has kept on the stage.
#[wasm_split(more, fallible)]
pub fn reopen(kept: Kept) -> Result<Vec<Action>, Refused> {
    Ok(keep::reopen(kept))
}

/// What shows the members of a group.
#[wasm_split(more, fallible)]
pub fn members() -> Result<View, Refused> {
    Ok(inspector::members::members)
}

/// What a link holds.
#[wasm_split(more, fallible)]
pub fn follow(fragment: String) -> Result<Rc<Linked>, Refused> {
    link::read(&fragment).map(Rc::new).map_err(Refused)
}

/// The session in a form for other programs.
#[wasm_split(more, fallible)]
pub fn share(source: Source, form: Form) -> Result<String, Refused> {
    share::text(&source, form).map_err(Refused)
}

/// One of the examples, where there is something to see.
#[wasm_split(more, fallible)]
pub fn example(at: usize) -> Result<Rc<Model>, Refused> {
    examples::played(at).map_err(Refused)
}

/// Hands a picture in SVG to the person as pixels.
#[wasm_split(more, fallible)]
pub fn paint(svg: String, name: String) -> Result<(), Refused> {
    paint::save(&svg, name).map_err(Refused)
}

/// What shows one of the parts that open beside the stage or over it.
#[wasm_split(more, fallible)]
pub fn panel(part: Part) -> Result<View, Refused> {
    Ok(match part {
        Part::Inspector => inspector::inspector,
        Part::Help => |shared| html! { <help::Help ..shared.clone() /> },
        Part::Table => |shared| html! { <table::Table ..shared.clone() /> },
        Part::Scenarios => |shared| html! { <scenarios::Scenarios ..shared.clone() /> },
        Part::Ways => share_menu::share,
        Part::More => more::more,
        Part::Palette => |shared| html! { <palette::Palette ..shared.clone() /> },
        Part::Lists => |shared| html! { <lists::Lists ..shared.clone() /> },
        Part::Several => several::several,
        Part::Prove => |shared| html! { <prove::Prove ..shared.clone() /> },
        // Not of this group of functions.
        Part::Members
        | Part::Requests
        | Part::Run
        | Part::Lessons
        | Part::Compare
        | Part::Snapshot
        | Part::Reading
        | Part::Groups
        | Part::Topics
        | Part::Code
        | Part::Diff
        | Part::Dense => |_| Html::default(),
    })
}

/// What shows two versions, rules or volumes side by side.
#[wasm_split(more, fallible)]
pub fn compare() -> Result<View, Refused> {
    Ok(|shared| html! { <compare::Compare ..shared.clone() /> })
}

/// What shows a running cluster with its consumers.
#[wasm_split(more, fallible)]
pub fn running() -> Result<View, Refused> {
    Ok(|shared| html! { <story::Running ..shared.clone() /> })
}

/// What teaches.
#[wasm_split(more, fallible)]
pub fn lessons() -> Result<View, Refused> {
    Ok(|shared| html! { <lessons::Lessons ..shared.clone() /> })
}

/// What shows requests and their answers.
#[wasm_split(more, fallible)]
pub fn requests() -> Result<View, Refused> {
    Ok(|shared| html! { <requests::Requests ..shared.clone() /> })
}

/// What finds, adds and removes groups.
#[wasm_split(more, fallible)]
pub fn groups() -> Result<View, Refused> {
    Ok(|shared| html! { <editors::groups::Groups ..shared.clone() /> })
}

/// What shows topics.
#[wasm_split(more, fallible)]
pub fn topics() -> Result<View, Refused> {
    Ok(|shared| html! { <editors::topics::Topics ..shared.clone() /> })
}

/// The editor of `assignment.json`.
#[wasm_split(more, fallible)]
pub fn code() -> Result<View, Refused> {
    Ok(|shared| html! { <editors::code::Code ..shared.clone() /> })
}

/// What compares `assignment.json` with an earlier version.
#[wasm_split(more, fallible)]
pub fn diff() -> Result<View, Refused> {
    Ok(|shared| html! { <editors::diff::Diff ..shared.clone() /> })
}

/// What shows the stage for many groups.
#[wasm_split(more, fallible)]
pub fn dense() -> Result<View, Refused> {
    Ok(|shared| html! { <dense::Dense ..shared.clone() /> })
}

/// The sentences in Simplified Chinese.
#[wasm_split(chinese, fallible)]
pub fn chinese() -> Result<Language, Refused> {
    Ok(Language::CHINESE)
}

/// Waits for a part, and has the page say so if that takes long.
pub async fn patiently<T>(
    dispatch: &UseReducerDispatcher<State>,
    part: impl Future<Output = T>,
) -> T {
    let late = dispatch.clone();
    let timer = Timeout::new(LONG_MS, move || late.dispatch(Action::Loading(true)));
    let done = part.await;
    drop(timer);
    dispatch.dispatch(Action::Loading(false));
    done
}

impl From<Refused> for Action {
    fn from(refused: Refused) -> Self {
        Self::Notice(Some(Notice {
            error: true,
            text: refused.0,
        }))
    }
}

impl From<SplitLoaderError> for Refused {
    fn from(_: SplitLoaderError) -> Self {
        Self(t(keys::PART_NOT_LOADED))
    }
}

/// What a person notices as waiting.
const LONG_MS: u32 = 500;
