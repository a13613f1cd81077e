//! An object that a caller hands over: every member must be known.

use std::sync::Arc;

use crate::base::json::{self, Json, JsonError, Member, Path};
use crate::base::messages::{Message, keys};

/// An object of which every member is known.
pub(super) struct Given<'a> {
    json: &'a Json,
    path: Path,
}

/// A member whose name the caller chose, e.g. a topic, and where it stands.
pub(super) struct Entry<'a> {
    pub(super) name: Arc<str>,
    pub(super) value: &'a Json,
    pub(super) path: Path,
}

impl<'a> Given<'a> {
    pub(super) fn of(json: &'a Json, path: Path, known: &[&str]) -> Result<Self, JsonError> {
        let Some(members) = json.as_object() else {
            return Err(json::not_an_object(json, &path));
        };
        let stranger = members.iter().find(|m| !known.contains(&m.key.as_str()));
        if let Some(member) = stranger {
            let message = Message::new(keys::REQUEST_FIELD_UNKNOWN)
                .with("field", member.key.as_str())
                .with("known", known.join(", "));
            return Err(member.value.error(&path.member(&member.key), message));
        }
        Ok(Self { json, path })
    }

    pub(super) fn get(&self, name: &str) -> Option<&'a Json> {
        self.json.get(name)
    }

    pub(super) fn path(&self, name: &str) -> Path {
        self.path.member(name)
    }

    pub(super) fn required(&self, name: &str) -> Result<&'a Json, JsonError> {
        self.get(name).ok_or_else(|| {
            let message = Message::new(keys::JSON_FIELD_MISSING).with("field", name);
            self.error(message)
        })
    }

    pub(super) fn string(&self, name: &str) -> Result<String, JsonError> {
        json::string(self.required(name)?, &self.path(name))
    }

    /// A list that must be there, every element read by `read`.
    pub(super) fn list<T>(
        &self,
        name: &str,
        read: impl Fn(&'a Json, Path) -> Result<T, JsonError>,
    ) -> Result<Vec<T>, JsonError> {
        json::list(self.required(name)?, &self.path(name), read)
    }

    /// The members of an object that may be left out.
    pub(super) fn entries(&self, name: &str) -> Result<Vec<Entry<'a>>, JsonError> {
        let Some(json) = self.get(name) else {
            return Ok(Vec::new());
        };
        let path = self.path(name);
        let members = json
            .as_object()
            .ok_or_else(|| json::not_an_object(json, &path))?;
        let entry = |member: &'a Member| Entry {
            name: Arc::from(&*member.key),
            value: &member.value,
            path: path.member(&member.key),
        };
        Ok(members.iter().map(entry).collect())
    }

    /// Something wrong with the object as a whole.
    pub(super) fn error(&self, message: Message) -> JsonError {
        self.json.error(&self.path, message)
    }
}

/// The error about a value that is none of the known words.
pub(super) fn one_of(json: &Json, path: &Path, known: &[&str]) -> JsonError {
    let message = Message::new(keys::REQUEST_NOT_ONE_OF)
        .with("found", json.excerpt())
        .with("known", known.join(", "));
    json.error(path, message)
}
