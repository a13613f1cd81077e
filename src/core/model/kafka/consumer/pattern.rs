//! Regex subscriptions, which the coordinator resolves to topics after a heartbeat.
//!
//! Source: Apache Kafka 4.4.0, GroupMetadataManager.java, TopicRegexResolver.java.

use std::sync::Arc;

use super::member::TopicNames;
use super::resident::ConsumerContext;
use super::update::Update;
use crate::base::collect::Collect;
use crate::base::re2;
use crate::base::time::Millis;
use crate::kafka::rules;
use crate::protocol::api::ErrorCode;
use crate::protocol::event::EventKind;
use crate::protocol::handler::Rejection;

impl ConsumerContext<'_, '_> {
    /// Validates a new regex, and returns whether to resolve the group's regexes after the update.
    pub(super) fn check_regexes(&mut self, update: &Update<'_>) -> Result<bool, Rejection> {
        if let Some(regex) = &update.metadata.regex {
            self.compile(regex)?;
        }
        let (group, regexes) = (&self.group, &self.group.members.regexes);
        let (old, new) = (&update.sender.member.metadata.regex, &update.metadata.regex);
        let added = new.as_ref().filter(|regex| regexes.of(regex) == 0);
        let drops_one = old != new && old.as_ref().is_some_and(|regex| regexes.of(regex) == 1);
        let count = regexes.keys().len() + usize::from(added.is_some()) - usize::from(drops_one);
        let age = self.context.now - group.resolved_at;
        if count == 0 || !group.resolved.is_empty() && age <= REFRESH_INTERVAL_MIN_MS {
            return Ok(false);
        }
        let config = self.context.env.config;
        Ok(added.is_some()
            || count != group.resolved.len()
            || !self.fresh.regexes
            || age > u64::from(config.group_consumer_regex_refresh_interval_ms))
    }

    fn compile(&mut self, regex: &Arc<str>) -> Result<(), Rejection> {
        if self.group.compiled.contains_key(regex) {
            return Ok(());
        }
        let compiled = re2::compile(regex).ok_or_else(|| {
            Rejection::new(ErrorCode::InvalidRegularExpression, rules::REGEX)
                .with("regex", &**regex)
        })?;
        // This writes no record. A request that failed later may have left an unused regex.
        let group = Arc::make_mut(self.group);
        group.drop_unused_regexes();
        group.compiled.insert(regex.clone(), Arc::new(compiled));
        Ok(())
    }

    /// Matches all subscribed regexes against the topics. A new result raises the group epoch.
    pub(super) fn resolve_regexes(&mut self) {
        let regexes: Vec<_> = self.group.members.regexes.keys().cloned().collect();
        let mut changed = false;
        for regex in regexes {
            let names = self.matching_topics(&regex);
            let previous = self.write().resolved.insert(regex.clone(), names.clone());
            if previous.as_ref() != Some(&names) {
                changed |= previous.unwrap_or_default() != names;
                let topics = Vec::from_iter(names);
                self.emit(EventKind::RegexResolved { regex, topics }, rules::REGEX);
            }
        }
        self.write().resolved_at = self.context.now;
        self.fresh.regexes = true;
        self.fresh.topics |= self.update_epoch(changed);
    }

    fn matching_topics(&self, regex: &str) -> TopicNames {
        let regex = self.group.compiled.get(regex);
        let matches = |name: &&Arc<str>| regex.is_some_and(|regex| regex.is_match(name));
        let names = self.context.env.topics.counts.keys();
        names.filter(matches).cloned().into_set()
    }
}

/// A group resolves its regexes at most this often. Not configurable in Kafka.
const REFRESH_INTERVAL_MIN_MS: Millis = 10_000;
