//! Expectations about the state.

use orrery_model::base::json::Json;
use orrery_model::base::messages::Message;

use super::context::{Checked, Context, each_reference};
use super::messages::{ahead, flavor_only, no_client};
use crate::check::matchers::pattern;
use crate::check::problems::{error_name, need};
use crate::error::Path;
use crate::fields::is_error_name;
use crate::keys;
use crate::value::{brief_text, is_object, is_true, list, member, text, text_of, unsigned};

impl Context {
    pub(super) fn expectation(&self, kind: &str, step: &Json, path: &Path<'_>) -> Checked {
        for field in ["is", "always", "never", "contains", "absent", "changes"] {
            if let Some(value) = member(step, field) {
                let path = path.key(field);
                pattern(value, &path)?;
                each_reference(value, &path, &|_, path, at| self.reference(at, path, true))?;
            }
        }
        let on_broker = ["expectResident", "expectList", "expectApplied", "expectLog"]
            .contains(&kind)
            .then_some(kind);
        for key in ["broker", "via"].into_iter().chain(on_broker) {
            if let Some(value) = member(step, key) {
                self.broker(text(value), &path.key(key), value)?;
            }
        }
        if let ("expectClient", Some(id)) = (kind, text_of(step, kind)) {
            need(self.clients.contains_key(id), &path.key(kind), step, || no_client(id))?;
        }
        for field in ["is", "always", "never"] {
            if let Some(value) = member(step, field).filter(|value| is_object(value)) {
                self.expected(kind, value, &path.key(field))?;
            }
        }
        if kind == "expectOwner" && member(step, "txn").is_some_and(is_true) {
            need(self.is_kaas(), &path.key("txn"), step, || flavor_only("txn", "kaas"))?;
        }
        if let ("expectCount", Some(what)) = (kind, member(step, kind)) {
            let path = path.key(kind);
            if let Some(error) = member(what, "errorCode") {
                let is_name =
                    text(error).is_some_and(|name| name.is_empty() || is_error_name(name));
                need(is_name, &path.key("errorCode"), error, || error_name(error))?;
            }
            if let Some(value) = member(what, "broker") {
                self.broker(text(value), &path.key("broker"), value)?;
            }
        }
        if kind == "expectTimeline" {
            self.timeline(step, path)?;
        }
        if let Some((value, from)) =
            member(step, "from").and_then(|value| Some((value, unsigned(value)?)))
        {
            need(from <= self.at, &path.key("from"), value, || ahead(from, self.at))?;
        }
        Ok(())
    }

    /// Fields of a pattern that only some systems have, or that name an error.
    fn expected(&self, kind: &str, value: &Json, path: &Path<'_>) -> Checked {
        if kind == "expectOwner" {
            for (key, flavor, fits) in
                [("tier", "kaas", self.is_kaas()), ("partition", "kafka", !self.is_kaas())]
            {
                let fits = fits || member(value, key).is_none();
                need(fits, &path.key(key), value, || flavor_only(key, flavor))?;
            }
        }
        if let ("expectClient", Some(error)) = (kind, member(value, "lastError")) {
            let is_name = text(error).is_none_or(|name| name == "?" || is_error_name(name));
            need(is_name, &path.key("lastError"), error, || error_name(error))?;
        }
        Ok(())
    }

    fn timeline(&self, step: &Json, path: &Path<'_>) -> Checked {
        let of = text_of(step, "of").unwrap_or_default();
        match text_of(step, "expectTimeline") {
            Some("readers") => {
                // A topic of at least one character, then `/` and a number.
                let is_partition =
                    of.rsplit_once('/').is_some_and(|(topic, number)| {
                        topic.chars().next_back().is_some_and(|last| {
                            !['\n', '\r', '\u{2028}', '\u{2029}'].contains(&last)
                        }) && !number.is_empty()
                            && number.chars().all(|c| c.is_ascii_digit())
                    });
                need(
                    is_partition && member(step, "group").is_some(),
                    &path.key("of"),
                    step,
                    || Message::new(keys::SCENARIO_READERS).with("value", brief_text(of)),
                )?;
            }
            Some("client") => {
                need(self.clients.contains_key(of), &path.key("of"), step, || no_client(of))?
            }
            _ => {}
        }
        let mut before: Option<u64> = None;
        for (at, pair) in member(step, "is").and_then(list).unwrap_or_default().iter().enumerate() {
            let Some([value, _]) = list(pair) else {
                continue;
            };
            let Some(ms) = unsigned(value) else { continue };
            let rises = before.is_none_or(|before| ms > before);
            need(rises && ms <= self.at, &path.key("is").index(at), value, || ahead(ms, self.at))?;
            before = Some(ms);
        }
        Ok(())
    }
}
