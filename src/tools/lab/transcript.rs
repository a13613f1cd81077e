//! Records a lab as a scenario, for as long as that fits in a scenario file.

use std::collections::BTreeMap;

use orrery_measure::arguments::ArgumentError;
use orrery_model::base::duration;
use orrery_model::base::json::{Json, Kind};
use orrery_model::base::messages::Message;
use orrery_model::base::time::Millis;
use orrery_scenario::value::{OneLine, number, object, string, text_of, with};
use orrery_scenario::{
    self as scenario, FileLimits, RECORDED_PREFIX, escaped, for_javascript, lines_to_text,
    recorded_number, to_text, with_at,
};
use orrery_session::{InitialState, end_marker};
use serde::Serialize;

use super::lines::Lines;
use crate::keys;

const LIMITS: FileLimits = FileLimits::RECORDING;
/// Room for the scenario's name and for the step that marks the end.
const RESERVED_BYTES: usize = 512;
/// The indentation, comma and line break around a step.
const LINE_BYTES: usize = 4;

/// A lab as a scenario file.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct SavedScenario {
    /// The content of the file.
    pub text: String,
    /// Whether it reaches the present. Otherwise it ends where the file was full.
    pub complete: bool,
    /// The virtual time in ms at which it ends.
    pub ends_at: Millis,
}

pub(super) struct Transcript {
    pub(super) initial: InitialState,
    /// One step each.
    lines: Lines,
    bytes: usize,
    /// The step after `lines`, which an immediate response can still replace.
    last: Option<String>,
    /// The time, id and step of `last`, if that is a request without a response.
    open: Option<(Millis, u64, Json)>,
    /// The name of each request that awaits its response.
    names: BTreeMap<u64, Json>,
    /// The highest number in a name, including those of the recording that the lab started from.
    last_number: u64,
    full_at: Option<Millis>,
    /// Set once, when the file is full.
    pub(super) notice: Option<Message>,
}

impl Transcript {
    pub(super) fn new(initial: InitialState) -> Self {
        Self {
            bytes: to_text(&initial.file_head(""), std::iter::empty()).len() + RESERVED_BYTES,
            initial,
            lines: Lines::default(),
            last: None,
            names: BTreeMap::new(),
            last_number: 0,
            open: None,
            full_at: None,
            notice: None,
        }
    }

    pub(super) fn add_steps(&mut self, at: Millis, steps: &[Json]) {
        for step in steps {
            self.last_number = self.last_number.max(number_in_name(step).map_or(0, u64::from));
            self.push(at, step);
        }
    }

    pub(super) fn add_request(&mut self, at: Millis, id: u64, step: Json) {
        if self.full_at.is_none() {
            self.last_number += 1;
            let name = string(format!("{RECORDED_PREFIX}{}", self.last_number));
            let step = with(step, "as", name.clone());
            self.names.insert(id, name);
            self.push(at, &step);
            self.open = Some((at, id, step));
        }
    }

    /// An immediate response becomes part of its request's step.
    pub(super) fn add_response(&mut self, at: Millis, id: u64, response: &Json) {
        let Some(name) = self.names.remove(&id).filter(|_| self.full_at.is_none()) else {
            return;
        };
        let step = match self.open.take() {
            Some((sent_at, request, step)) if (sent_at, request) == (at, id) => {
                self.bytes -= self.last.take().map_or(0, |line| line.len() + LINE_BYTES);
                step
            }
            _ => object([("expect", name), ("answeredAt", number(at))]),
        };
        let mut pattern = escaped(&for_javascript(response));
        replace_placeholders(&mut pattern);
        self.push(at, &with(step, "response", pattern));
    }

    /// The request's response will not be recorded.
    pub(super) fn forget(&mut self, id: u64) {
        self.names.remove(&id);
    }

    fn push(&mut self, at: Millis, step: &Json) {
        self.open = None;
        if self.full_at.is_some() {
            return;
        }
        if let Some(line) = self.last.take() {
            self.lines.push(&line);
        }
        let line = OneLine(&with_at(at, step)).to_string();
        self.bytes += line.len() + LINE_BYTES;
        if self.bytes <= LIMITS.bytes && self.lines.end() + 1 < LIMITS.steps.into() {
            self.last = Some(line);
        } else {
            self.full_at = Some(at);
            self.notice = Some(
                Message::new(keys::LAB_SCENARIO_FULL).with("seconds", duration::seconds_passed(at)),
            );
        }
    }

    pub(super) fn save(&self, name: &str, now: Millis) -> Result<SavedScenario, ArgumentError> {
        let ends_at = self.full_at.unwrap_or(now);
        let (head, end) = (self.initial.file_head(name), end_marker(ends_at)?);
        // The steps were validated when they ran. Parsing them again would stall the clients.
        scenario::parse(&to_text(&head, [&end].into_iter()))?;
        let steps = self.lines.iter().chain(self.last.clone());
        Ok(SavedScenario {
            text: lines_to_text(&head, steps.chain([OneLine(&end).to_string()])),
            complete: self.full_at.is_none(),
            ends_at,
        })
    }
}

/// The number in the name of a step's request or client, if a real client's request can have it.
pub(super) fn number_in_name(step: &Json) -> Option<u32> {
    recorded_number(text_of(step, "as").or(text_of(step, "id"))?)
}

/// A pattern cannot hold the text `?`, so it matches any one character there.
fn replace_placeholders(pattern: &mut Json) {
    match &mut pattern.kind {
        Kind::String(text) if text == "?" => *pattern = object([("$size", number(1))]),
        Kind::Array(items) => items.iter_mut().for_each(replace_placeholders),
        Kind::Object(fields) => {
            fields.iter_mut().for_each(|field| replace_placeholders(&mut field.value))
        }
        _ => {}
    }
}
