//! Requests and what is expected of their answers.

use super::sentences::flavor_only;
use super::story::{Checked, Said, Story};
use crate::base::cast::u64_of;
use crate::base::json::Json;
use crate::base::messages::{Message, keys};
use crate::scenario::Flavor;
use crate::scenario::error::Path;
use crate::scenario::expand::{Answer, Asked, Expanded};
use crate::scenario::fields::{Body, api, is_foreign, need, versions};
use crate::scenario::value::{
    brief, brief_text, integer, is_true, list, member, members, text, text_of,
};

impl<'s> Story<'s> {
    pub(super) fn request(
        &mut self,
        asked: &Asked<'s>,
        step: &Expanded<'s>,
        path: &Path<'_>,
    ) -> Checked {
        let source = step.source;
        let rpc = asked.api.name.as_str();
        let written = |field: &str| member(source, field).unwrap_or(source);
        if let Some(name) = asked.name {
            self.name(name, asked, step, path)?;
        }
        let (own, other) = if self.is_kaas {
            (Flavor::Kaas, "kafka")
        } else {
            (Flavor::Kafka, "kaas")
        };
        need(
            !is_foreign(rpc, own),
            &path.key("request"),
            written("request"),
            || flavor_only(rpc, other),
        )?;
        let (first, last) = asked.api.versions;
        need(
            (first..=last).contains(&asked.version),
            &path.key("apiVersion"),
            written("apiVersion"),
            || {
                let message = Message::new(keys::SCENARIO_VERSION)
                    .with("value", asked.version)
                    .with("request", rpc);
                versions(message, asked.api.versions)
            },
        )?;
        if let Some(value) = member(source, "assignor") {
            let computes = rpc == "SyncGroup"
                && member(source, "member").is_some()
                && member(&asked.body, "assignments").is_none();
            need(computes, &path.key("assignor"), value, || {
                Message::new(keys::SCENARIO_ASSIGNOR)
            })?;
        }
        if let Some(value) = member(source, "member") {
            self.member(value, asked, &path.key("member"))?;
        }
        let broker = Some(asked.broker.as_str());
        self.broker(broker, &path.key("broker"), written("broker"))?;
        self.body(asked, written("body"), &path.key("body"))
    }

    fn name(
        &mut self,
        name: &'s str,
        asked: &Asked<'s>,
        step: &Expanded<'s>,
        path: &Path<'_>,
    ) -> Checked {
        let is_new = !self.sent.contains_key(name);
        if is_new {
            // Known even if something below is wrong.
            let sent = (asked.api.name.as_str(), asked.version, step.at);
            self.sent.insert(name, sent);
            if text_of(step.source, "lose") == Some("answer") {
                self.said.insert(name, Said::Lost);
            }
        }
        need(
            is_new && !self.clients.contains_key(name),
            &path.key("as"),
            member(step.source, "as").unwrap_or(step.source),
            || Message::new(keys::SCENARIO_NAME_TWICE).with("value", name),
        )
    }

    /// The join whose member asks.
    fn member(&self, value: &Json, asked: &Asked<'s>, path: &Path<'_>) -> Checked {
        let Some(name) = text(value) else {
            return Ok(());
        };
        let sent = self.sent.get(name);
        let is_join = sent.is_some_and(|(rpc, ..)| *rpc == "JoinGroup");
        need(is_join && asked.is_resolved, path, value, || {
            Message::new(keys::SCENARIO_MEMBER).with("value", name)
        })?;
        need(!self.is_pending_now(name), path, value, || {
            Message::new(keys::SCENARIO_PENDING).with("value", name)
        })
    }

    fn body(&mut self, asked: &Asked<'s>, written: &Json, path: &Path<'_>) -> Checked {
        Body {
            version: asked.version,
            is_pattern: false,
        }
        .check(&asked.body, &asked.api.request, path)?;
        self.references(&asked.body, path, &mut |story, name, path, at| {
            need(Some(name) != asked.name, path, at, || {
                Message::new(keys::SCENARIO_REFERENCE_SELF).with("value", name)
            })?;
            story.reference(at, path, true)
        })?;
        let has_group =
            !asked.api.asks("groupId", asked.version) || member(&asked.body, "groupId").is_some();
        need(has_group, path, written, || {
            Message::new(keys::SCENARIO_FIELD_MISSING).with("field", "groupId")
        })?;
        let subscribes = text_of(&asked.body, "protocolType") == Some("consumer");
        if !self.is_kaas && asked.api.name == "JoinGroup" && subscribes {
            labels(&asked.body, &path.key("protocols"))?;
        }
        Ok(())
    }

    pub(super) fn answer(&mut self, answer: &Answer<'s>, path: &Path<'_>) -> Checked {
        let Answer { name, value, .. } = *answer;
        let name_path = path.key("expect");
        let Some((rpc, version, sent_at)) = self.sent.get(name).copied() else {
            return Err(name_path.problem(
                value,
                Message::new(keys::SCENARIO_REQUEST_UNKNOWN).with("value", name),
            ));
        };
        if let Some(response) = answer.response
            && text(response) != Some("?")
        {
            let path = path.key("response");
            if let Some(disconnected) = member(response, "disconnected") {
                need(
                    members(response).len() == 1 && is_true(disconnected),
                    &path,
                    response,
                    || Message::new(keys::SCENARIO_DISCONNECTED).with("value", brief(response)),
                )?;
            } else if let Some(api) = api(rpc) {
                Body {
                    version,
                    is_pattern: true,
                }
                .check(response, &api.response, &path)?;
            }
            self.references(response, &path, &mut |story, other, path, at| {
                story.reference(at, path, other != name)
            })?;
            self.said.insert(name, Said::Answered);
        }
        if answer.pending {
            need(
                self.said.get(name) != Some(&Said::Answered),
                &name_path,
                value,
                || Message::new(keys::SCENARIO_ANSWERED).with("value", name),
            )?;
            self.said.insert(name, Said::Pending(self.at, self.acts));
        }
        if answer.lost {
            self.said.insert(name, Said::Lost);
        }
        if let Some((value, at)) = answer
            .answered_at
            .and_then(|value| Some((value, integer(value)?)))
        {
            let window = i128::from(sent_at)..=i128::from(self.at);
            need(window.contains(&at), &path.key("answeredAt"), value, || {
                let message =
                    Message::new(keys::SCENARIO_ANSWERED_AT).with("value", at.to_string());
                versions(message, (sent_at, self.at))
            })?;
        }
        Ok(())
    }
}

/// Labels that stand for subscriptions are short.
fn labels(body: &Json, path: &Path<'_>) -> Checked {
    let protocols = member(body, "protocols").and_then(list);
    for protocol in protocols.unwrap_or_default() {
        let label = text_of(protocol, "metadata").filter(|label| !label.starts_with("base64:"));
        let label = label.unwrap_or_default();
        need(label.len() <= LABEL_MAX, path, protocol, || {
            let message = Message::new(keys::SCENARIO_LABEL).with("value", brief_text(label));
            message.with("limit", u64_of(LABEL_MAX))
        })?;
    }
    Ok(())
}

/// Longer labels could be taken for a subscription.
const LABEL_MAX: usize = 5;
