//! Keeps the URL and the browser's history in step with the state.
//!
//! The fragment shows the route. The history entry also names the document, so that Back, Forward
//! and reload can find it in storage.

use std::rc::Rc;

use serde::{Deserialize, Serialize};

use crate::app::messages::{keys, t};
use crate::app::open::handover;
use crate::app::progress::{Task, TaskError, TaskResult};
use crate::app::route::{Navigation, Route};
use crate::app::storage::{self, DocumentKey, Loaded, autosave};
use crate::app::{is_embedded, lab, link};
use crate::platform::address;

/// A fragment that supplies a document.
#[derive(Clone, PartialEq, Eq)]
pub enum Source {
    Link(Rc<str>),
    /// The token of a volume that `kaas-orrery open` serves.
    Server(Rc<str>),
    /// The token of a running lab.
    Lab(Rc<str>),
}

impl Source {
    fn current() -> Option<Self> {
        let fragment = address::fragment();
        if link::is_link(&fragment) {
            return Some(Self::Link(fragment.into()));
        }
        let (name, token) = address::fragment_parameters()
            .into_iter()
            .find(|(name, _)| name == "volume" || name == "lab")?;
        let is_token = token.chars().all(|c| c.is_ascii_alphanumeric() || c == '-' || c == '_');
        is_token.then(|| match name.as_str() {
            "lab" => Self::Lab(token.into()),
            _ => Self::Server(token.into()),
        })
    }

    async fn load(&self, task: &Task) -> TaskResult<Loaded> {
        Ok(match self {
            Self::Link(fragment) => Loaded::restored(link::read(fragment)?.restore(task).await?),
            Self::Server(token) => Loaded::new(handover::served(token, task).await?),
            Self::Lab(token) => Loaded::new(lab::open(token, task).await?),
        })
    }
}

/// What the page attaches to a history entry.
#[derive(Serialize, Deserialize)]
struct Entry {
    document: DocumentKey,
    route: Vec<(String, String)>,
}

impl Entry {
    fn current() -> Option<Self> {
        serde_json::from_str(&address::state()?).ok()
    }
}

/// Writes the state to the history. Another document, view, selection or lesson adds an entry.
pub fn record(key: &DocumentKey, route: &Route, source: Option<&Source>) {
    let is_new_page = Entry::current().is_some_and(|entry| {
        !parse_route(&entry.route).unwrap_or_default().is_same_page(route) || entry.document != *key
    });
    // The entries of an iframe would take over the Back button of the page around it.
    let write = if is_new_page && !is_embedded() { address::push } else { address::replace };
    write(&entry_text(key, route), &fragment(route, source));
}

/// Makes the current history entry stand for `loaded`, so that showing it adds none.
pub fn claim(loaded: &mut Loaded) {
    loaded.source = Source::current();
    address::remove_query("lesson");
    address::replace(
        &entry_text(&loaded.key, &loaded.route),
        &fragment(&loaded.route, loaded.source.as_ref()),
    );
}

/// The fragment that shows a route.
pub fn fragment(route: &Route, source: Option<&Source>) -> String {
    let mut parameters = route.shared().parameters();
    match source {
        Some(Source::Link(link)) => return link.to_string(),
        Some(Source::Server(token)) => {
            parameters.insert(0, ("volume".to_owned(), token.to_string()))
        }
        Some(Source::Lab(token)) => parameters.insert(0, ("lab".to_owned(), token.to_string())),
        None => {}
    }
    address::encode(&parameters)
}

/// Loads the document and route of the current history entry.
pub async fn resolve(task: &Task) -> TaskResult<Loaded> {
    let source = Source::current();
    if let Some(entry) = Entry::current() {
        let loaded = revisit(&entry.document, source, task).await?;
        return Ok(Loaded {
            key: entry.document,
            route: parse_route(&entry.route).unwrap_or_default(),
            ..loaded
        });
    }
    let lesson = address::query("lesson");
    let mut loaded = match (source, autosave::current()) {
        (Some(source), _) => source.load(task).await?,
        (None, Some(current)) => current,
        (None, None) => match handover::embedded(task).await? {
            Some(embedded) => Loaded { key: DocumentKey::embedded(), ..embedded },
            None if lesson.is_some() => Loaded::example(),
            None => storage::load_latest(task).await?.with_notice(lab::missing_token()),
        },
    };
    if let Some(route) = parse_route(&address::fragment_parameters()) {
        loaded.route = route;
    }
    if let Some(name) = lesson {
        let lesson = Navigation::Lesson((!name.is_empty()).then(|| name.into()));
        let step = loaded.route.step.filter(|_| loaded.route.lesson.is_none());
        loaded.route = loaded.route.after(lesson);
        loaded.route.step = step;
    }
    Ok(loaded)
}

/// Finds the document of an entry that was shown before.
async fn revisit(key: &DocumentKey, source: Option<Source>, task: &Task) -> TaskResult<Loaded> {
    if let Some(loaded) = autosave::in_memory(key) {
        return Ok(loaded);
    }
    // The server reads the volume again, so a reload shows its current files.
    if let Some(server @ Source::Server(_)) = &source {
        return match server.load(task).await {
            Err(TaskError::Failed(reason)) => {
                let stored = storage::load(key, task).await?.ok_or(reason)?;
                Ok(Loaded { notice: Some(t(keys::OPEN_SERVER_COPY)), ..stored })
            }
            result => result.map(|loaded| Loaded { drafts: storage::drafts_of(key), ..loaded }),
        };
    }
    match (storage::load(key, task).await?, source) {
        (Some(stored), _) => Ok(stored),
        (None, Some(source)) => source.load(task).await,
        (None, None) if key.is_example() => Ok(Loaded::example()),
        (None, None) if key.is_embedded() => {
            Ok(handover::embedded(task).await?.ok_or_else(|| t(keys::OPEN_NOT_STORED))?)
        }
        (None, None) => Err(t(keys::OPEN_NOT_STORED).into()),
    }
}

/// Returns `None` if no parameter is part of a route.
fn parse_route(parameters: &[(String, String)]) -> Option<Route> {
    let mut route = Route::default();
    let known =
        parameters.iter().filter_map(|(name, value)| route.set_parameter(name, value)).count();
    (known > 0).then_some(route)
}

fn entry_text(key: &DocumentKey, route: &Route) -> String {
    serde_json::json!(Entry { document: key.clone(), route: route.parameters() }).to_string()
}
