//! What the steps say, read in order.

use std::collections::BTreeMap;

use super::form::kind_of;
use super::offsets_partitions;
use super::sentences::{flavor_only, no_broker};
use crate::base::json::{Json, Kind};
use crate::base::messages::{Message, keys};
use crate::base::time::Millis;
use crate::scenario::error::{Path, Problem};
use crate::scenario::expand::{Expanded, Given, Start, expand};
use crate::scenario::fields::{api, need};
use crate::scenario::schema::{Part, path_parts, reference};
use crate::scenario::value::{member, text, text_of, unsigned};

/// What is known while the steps are read in order.
pub(super) struct Story<'s> {
    pub(super) steps: &'s [Json],
    pub(super) start: &'s Start,
    pub(super) is_kaas: bool,
    pub(super) partitions: u64,
    pub(super) brokers: Vec<&'s str>,
    pub(super) topics: BTreeMap<&'s str, u64>,
    pub(super) sent: BTreeMap<&'s str, (&'static str, u64, Millis)>,
    pub(super) said: BTreeMap<&'s str, Said>,
    /// Whether they run.
    pub(super) clients: BTreeMap<String, bool>,
    pub(super) at: Millis,
    /// Steps so far that may change something.
    pub(super) acts: u32,
}

/// What the file has said about a request so far.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Said {
    Answered,
    Lost,
    Pending(Millis, u32),
}

pub(super) type Checked = Result<(), Problem>;

impl<'s> Story<'s> {
    pub(super) fn new(file: &'s Json, start: &'s Start, steps: &'s [Json]) -> Self {
        Self {
            steps,
            start,
            is_kaas: text_of(file, "flavor") == Some("kaas"),
            partitions: offsets_partitions(file),
            brokers: start.brokers.iter().map(String::as_str).collect(),
            topics: start
                .topics
                .iter()
                .map(|(name, count)| (name.as_str(), *count))
                .collect(),
            sent: BTreeMap::new(),
            said: BTreeMap::new(),
            clients: BTreeMap::new(),
            at: 0,
            acts: 0,
        }
    }

    pub(super) fn check(&mut self, out: &mut Vec<Problem>) {
        let all = Path::Root.key("steps");
        for step in expand(self.steps, self.start) {
            if let Err(problem) = self.step(&step, &all.index(step.index)) {
                out.push(problem);
            }
        }
    }

    fn step(&mut self, step: &Expanded<'s>, path: &Path<'_>) -> Checked {
        let at_path = path.key("at");
        need(
            step.at >= self.at,
            &at_path,
            member(step.source, "at").unwrap_or(step.source),
            || {
                Message::new(keys::SCENARIO_TIME_BACK)
                    .with("value", step.at)
                    .with("limit", self.at)
            },
        )?;
        self.at = step.at;
        if let Some((value, until)) =
            member(step.source, "until").and_then(|until| Some((until, unsigned(until)?)))
        {
            need(until >= self.at, &path.key("until"), value, || {
                Message::new(keys::SCENARIO_TIME_BACK)
                    .with("value", until)
                    .with("limit", self.at)
            })?;
        }
        let kind = kind_of(step.source).unwrap_or_default();
        need(
            self.is_kaas || !KAAS_STEPS.contains(&kind),
            &path.key(kind),
            step.source,
            || flavor_only(kind, "kaas"),
        )?;
        match &step.given {
            Given::Request(asked) => self.request(asked, step, path)?,
            Given::Answer(answer) => self.answer(answer, path)?,
            Given::Other if kind == "cluster" => self.cluster(step.source, path)?,
            Given::Other if kind == "client" => self.client(step.source, path)?,
            Given::Other => self.expectation(kind, step.source, path)?,
        }
        if ["request", "cluster", "client"].contains(&kind)
            && !matches!(step.given, Given::Answer(_))
        {
            self.acts += 1;
        }
        Ok(())
    }

    pub(super) fn broker(&self, id: Option<&str>, path: &Path<'_>, value: &Json) -> Checked {
        match id {
            Some(id) if !self.brokers.contains(&id) => {
                Err(path.problem(value, no_broker(id, &self.brokers)))
            }
            _ => Ok(()),
        }
    }

    /// Calls `each` for every reference in a value, with the name that it refers to.
    pub(super) fn references(
        &mut self,
        value: &Json,
        path: &Path<'_>,
        each: &mut dyn FnMut(&mut Self, &str, &Path<'_>, &Json) -> Checked,
    ) -> Checked {
        match &value.kind {
            Kind::String(text) => match reference(text) {
                Some((name, _)) => each(self, name, path, value),
                None => Ok(()),
            },
            Kind::Array(items) => items
                .iter()
                .enumerate()
                .try_for_each(|(at, item)| self.references(item, &path.index(at), each)),
            Kind::Object(fields) => fields
                .iter()
                .try_for_each(|field| self.references(&field.value, &path.key(&field.key), each)),
            _ => Ok(()),
        }
    }

    pub(super) fn reference(&self, value: &Json, path: &Path<'_>, needs_answer: bool) -> Checked {
        let written = text(value).unwrap_or_default();
        let Some((name, rest)) = reference(written) else {
            return Ok(());
        };
        if let Some((rpc, version, _)) = self.sent.get(name) {
            let exists = api(rpc).is_some_and(|api| api.answers(rest, *version));
            need(exists, path, value, || {
                let message = Message::new(keys::SCENARIO_REFERENCE_FIELD).with("value", written);
                message.with("request", *rpc).with("version", *version)
            })?;
            return need(
                !needs_answer || !self.is_pending_now(name),
                path,
                value,
                || Message::new(keys::SCENARIO_PENDING).with("value", name),
            );
        }
        need(self.clients.contains_key(name), path, value, || {
            Message::new(keys::SCENARIO_REFERENCE_UNKNOWN).with("value", written)
        })?;
        let is_known = matches!(path_parts(rest).as_deref(), Some([Part::Field(field)]) if CLIENT_FIELDS.contains(field));
        need(is_known, path, value, || {
            Message::new(keys::SCENARIO_REFERENCE_CLIENT)
                .with("value", written)
                .with("known", CLIENT_FIELDS.join(", "))
        })
    }

    /// Whether the file said at this very moment that the request has no answer yet.
    pub(super) fn is_pending_now(&self, name: &str) -> bool {
        self.said.get(name) == Some(&Said::Pending(self.at, self.acts))
    }
}

const KAAS_STEPS: &[&str] = &["expectEntry", "expectApplied", "expectFile", "expectLog"];

const CLIENT_FIELDS: &[&str] = &["memberId", "generationId", "coordinator"];
