//! Combines a user's input with the defaults into a `request` step.

use std::collections::BTreeMap;
use std::sync::Arc;

use orrery_model::base::json::{self, Json, Kind};
use orrery_model::base::messages::Message;
use orrery_model::protocol::api::consumer_group::MEMBER_EPOCH_SINCE;
use orrery_scenario::value::{NULL, number, object, string, truth, without_duplicates};
use orrery_scenario::written::{ApiVersion, RequestStep, WrittenStep};
use orrery_scenario::{
    Api, Field, Request, ScenarioError, Type, escaped, literal, read_json, reference, requests,
};

use super::{Composer, GROUP_HEARTBEAT, Member};

/// What the user has entered. Everything else follows the state of the cluster.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Draft {
    /// The API name. JoinGroup is used if the system has no such API.
    pub api: String,
    /// The API version.
    pub version: Option<u64>,
    /// The group id.
    pub group: Option<String>,
    /// The receiving broker.
    pub broker: Option<String>,
    /// The client id.
    pub client: Option<String>,
    /// The member id; empty for a non-member.
    pub member: Option<String>,
    /// The assignor of a leader's SyncGroup.
    pub assignor: Option<String>,
    /// The text of body fields, by API and field name.
    pub fields: BTreeMap<(String, String), String>,
    /// Whether the step is edited as JSON.
    pub is_json: bool,
    /// The edited JSON, which replaces all other values while `is_json` is set.
    pub json: Option<String>,
}

/// A draft with its defaults filled in.
#[derive(Clone, Debug)]
pub struct Form {
    /// The API.
    pub api: &'static Api,
    /// The version whose fields are shown.
    pub version: u64,
    /// The group id.
    pub group: String,
    /// The receiving broker.
    pub broker: String,
    /// The client id.
    pub client: String,
    /// The possible senders. `None` if the API has no member id.
    pub members: Option<Vec<Member>>,
    /// The sender, if it is a member.
    pub member: Option<Member>,
    /// The assignor, if the request computes assignments.
    pub assignor: Option<String>,
    /// The body fields.
    pub fields: Vec<FormField>,
    /// The scenario step.
    pub step: Json,
    /// The parsed step.
    pub request: Result<Request, Vec<FieldError>>,
}

/// A body field as text.
#[derive(Clone, Debug, PartialEq)]
pub struct FormField {
    /// The field name.
    pub name: &'static str,
    /// The type of its value.
    pub kind: Type,
    /// Whether it is an array or a structure, written as JSON.
    pub is_json: bool,
    /// Whether an empty text means null.
    pub is_nullable: bool,
    /// The entered text, or the default.
    pub text: String,
}

/// An invalid value.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct FieldError {
    /// The JSON path within the step.
    pub path: String,
    /// The line and column, if the user typed the value as JSON.
    pub position: Option<(u32, u32)>,
    /// The reason.
    pub message: Message,
}

impl FieldError {
    pub(super) fn all(error: ScenarioError) -> Vec<Self> {
        let problems = error.problems.into_iter();
        problems
            .map(|problem| Self {
                position: (problem.at != NULL.at).then_some((problem.at.line, problem.at.column)),
                path: problem.path,
                message: problem.message,
            })
            .collect()
    }
}

impl Form {
    /// The first error within a body field.
    #[must_use]
    pub fn error_in(&self, field: &str) -> Option<&FieldError> {
        self.request.as_ref().err()?.iter().find(|error| {
            let path = error.path.strip_prefix("$.body.");
            path.and_then(|path| path.split(['.', '[']).next()) == Some(field)
        })
    }

    /// The JoinGroup step from which the format takes the sender's identity.
    pub(super) fn join(&self) -> Option<&Arc<Request>> {
        self.member.as_ref()?.join.as_ref()
    }
}

impl Composer {
    /// Fills in a draft and validates it. Returns `None` only if the table of APIs is empty.
    #[must_use]
    pub fn form(&self, draft: &Draft) -> Option<Form> {
        let find = |name: &str| requests(self.flavor).find(|api| api.name == name);
        let mut form = self.header(find(&draft.api).or_else(|| find("JoinGroup"))?, draft);
        let mut errors = self.fill_body(&mut form, draft);
        if let Some(text) = draft.json.as_ref().filter(|_| draft.is_json) {
            errors.clear();
            match read_json(text) {
                Ok(step) => form.step = step,
                Err(error) => errors = FieldError::all(error),
            }
        }
        form.request = if errors.is_empty() { self.parse(&form.step) } else { Err(errors) };
        Some(form)
    }

    /// Gives the edited JSON the next free name, so that it can be sent again.
    pub fn rename_after_sending(&self, draft: &mut Draft) {
        let [sent, next] = [1, 2].map(|ahead| json::quoted(&self.name(ahead)));
        draft.json = draft.json.take().map(|text| text.replacen(&sent, &next, 1));
    }

    fn name(&self, ahead: u32) -> String {
        format!("r{}", self.last_number.saturating_add(ahead))
    }

    fn header(&self, api: &'static Api, draft: &Draft) -> Form {
        let group = draft.group.clone().unwrap_or_else(|| self.default_group());
        let broker = draft.broker.clone().unwrap_or_else(|| self.default_broker(&api.name, &group));
        let has_member = api.request.iter().any(|field| field.name == "memberId");
        let members = has_member.then(|| self.members(&group, &broker));
        let member = members.iter().flatten().find(|member| match &draft.member {
            Some(id) => *member.id == **id,
            None if api.name == GROUP_HEARTBEAT => {
                member.is_present && member.uses_consumer_protocol()
            }
            None => member.is_pending || api.name != "JoinGroup",
        });
        let join = member.and_then(|member| member.join.as_ref());
        let client = draft.client.clone().or_else(|| join.map(|join| join.client_id.clone()));
        let joins = api.name == "JoinGroup" || api.name == GROUP_HEARTBEAT && member.is_none();
        let assigns =
            api.name == "SyncGroup" && join.is_some() && draft.text(api, "assignments").is_none();
        Form {
            api,
            version: draft
                .version
                .unwrap_or_else(|| default_version(api, member))
                .clamp(api.versions.0, api.versions.1),
            client: client.unwrap_or_else(|| self.default_client(joins)),
            assignor: assigns.then(|| draft.assignor.as_deref().unwrap_or("range").to_owned()),
            member: member.cloned(),
            members,
            group,
            broker,
            fields: Vec::new(),
            step: NULL,
            request: Err(Vec::new()),
        }
    }

    /// Sets the form's fields and step. Returns the syntax errors of JSON fields.
    fn fill_body(&self, form: &mut Form, draft: &Draft) -> Vec<FieldError> {
        let mut body = self.default_body(form);
        let defaults =
            self.parse(&self.step(form, draft, body.clone())).map_or(NULL, |request| request.body);
        let mut errors = Vec::new();
        for definition in form.api.request.iter().filter(|field| field.is_in(form.version)) {
            let mut field = FormField::new(definition, form.version, &defaults);
            if field.name == "groupId" {
                field.text.clone_from(&form.group);
            } else if let Some(text) = draft.text(form.api, field.name) {
                field.text.clone_from(text);
                body.retain(|(name, _)| name != field.name);
                match self.value(&field) {
                    Ok(value) => body.extend(value.map(|value| (field.name.to_owned(), value))),
                    Err(error) => errors.push(error),
                }
            }
            form.fields.push(field);
        }
        form.step = without_duplicates(self.step(form, draft, body));
        errors
    }

    fn step(&self, form: &Form, draft: &Draft, body: Vec<(String, Json)>) -> Json {
        // Values that the JoinGroup supplies are omitted, so that they follow edits of that step.
        let join = form.join();
        let mut step = RequestStep::new(form.api, (!body.is_empty()).then(|| object(body)));
        step.name = Some(self.name(1).as_str().into());
        if draft.version.is_some() || form.version != form.api.default {
            step.api_version = Some(ApiVersion(form.version));
        }
        if join.is_none_or(|join| join.broker != form.broker) {
            step.broker = Some(form.broker.as_str().into());
        }
        if join.is_none_or(|join| join.client_id != form.client) {
            step.client_id = Some(form.client.as_str().into());
        }
        step.member = join.and_then(|join| join.name.as_deref()).map(Into::into);
        step.assignor = form.assignor.as_deref().map(Into::into);
        WrittenStep::from(step).into_json()
    }

    /// Converts a field's text. `None` omits the field.
    fn value(&self, field: &FormField) -> Result<Option<Json>, FieldError> {
        let (text, trimmed) = (field.text.as_str(), field.text.trim());
        let is_sent =
            |name: &str| self.sent.iter().any(|request| request.name.as_deref() == Some(name));
        Ok(Some(match field.kind {
            _ if text.is_empty() && field.is_nullable => NULL,
            _ if reference(text).is_some_and(|(name, _)| is_sent(name)) => string(text),
            Type::Text | Type::Bytes if !field.is_json => escaped(&string(text)),
            _ if trimmed.is_empty() => return Ok(None),
            _ if field.is_json => json::parse(text).map_err(|error| FieldError {
                path: error.path.replacen('$', &format!("$.body.{}", field.name), 1),
                position: Some((error.line, error.column)),
                message: error.message,
            })?,
            Type::Bool => trimmed.parse().map_or_else(|_| string(trimmed), truth),
            // The format writes large integers as strings, and rejects any other string.
            _ => match trimmed.parse::<i64>() {
                Ok(integer) if integer.unsigned_abs() < 1 << 53 => number(integer),
                _ => string(trimmed),
            },
        }))
    }
}

/// The API version that the form preselects. A KIP-848 member needs a newer OffsetCommit than the
/// default, which cannot carry a member epoch.
fn default_version(api: &Api, sender: Option<&Member>) -> u64 {
    if api.name == "OffsetCommit" && sender.is_some_and(Member::uses_consumer_protocol) {
        MEMBER_EPOCH_SINCE.unsigned_abs().into()
    } else {
        api.default
    }
}

impl Draft {
    fn text(&self, api: &Api, field: &str) -> Option<&String> {
        self.fields.get(&(api.name.clone(), field.to_owned()))
    }
}

impl FormField {
    fn new(field: &'static Field, version: u64, defaults: &Json) -> Self {
        let value = defaults.get(&field.name).unwrap_or(&field.default);
        Self {
            name: &field.name,
            kind: field.kind,
            is_json: field.array || field.kind == Type::Struct,
            is_nullable: field
                .nullable
                .is_some_and(|(first, last)| (first..=last).contains(&version)),
            text: match &value.kind {
                Kind::Null => String::new(),
                Kind::String(text) => literal(text).to_owned(),
                _ => value.to_text(),
            },
        }
    }
}
