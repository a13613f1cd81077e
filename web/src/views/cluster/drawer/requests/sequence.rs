//! The columns and labels of a sequence diagram.

use std::collections::BTreeSet;
use std::rc::Rc;
use std::sync::Arc;

use orrery_model::protocol::api::{ApiKey, ErrorCode};
use orrery_scenario::{Flavor, Playback};
use orrery_session::view::activity::{Exchange, ResponseSummary, SequenceRow, Traffic};

use super::super::events::with_subject;
use super::super::tabs::TabProps;
use crate::app::messages::{keys, say, t};
use crate::app::names;
use crate::widgets::ui;

/// More clients or brokers than this share one column.
const COLUMNS_MAX: usize = 6;

pub struct Sequence {
    pub rows: Vec<(u64, SequenceRow)>,
    clients: Vec<Arc<str>>,
    brokers: Vec<Arc<str>>,
    traffic: Rc<Traffic>,
    playback: Arc<Playback>,
    flavor: Flavor,
    is_one_group: bool,
}

impl Sequence {
    pub fn new(tab: &TabProps, traffic: Rc<Traffic>) -> Self {
        let run = tab.run();
        let rows = traffic.sequence(
            run.playback(),
            tab.group().map(|id| &**id),
            run.position(),
            tab.document.now(),
        );
        let exchanges =
            rows.iter().filter_map(|(_, row)| Some(&traffic.exchanges[row.exchange()?]));
        let (clients, brokers): (BTreeSet<_>, BTreeSet<_>) =
            exchanges.map(|exchange| (exchange.client.clone(), exchange.broker.clone())).unzip();
        Self {
            clients: clients.into_iter().collect(),
            brokers: brokers.into_iter().collect(),
            playback: run.playback().clone(),
            flavor: run.flavor(),
            is_one_group: tab.group().is_some(),
            rows,
            traffic,
        }
    }

    pub fn exchange(&self, row: SequenceRow) -> Option<&Exchange> {
        self.traffic.exchanges.get(row.exchange()?)
    }

    /// Whether a hand-written request still waits for its response.
    pub fn has_pending_step(&self) -> bool {
        let pending =
            self.rows.iter().rev().take_while(|(_, row)| matches!(row, SequenceRow::Pending(_)));
        pending
            .filter_map(|(_, row)| self.exchange(*row))
            .any(|exchange| exchange.step.is_some() && !exchange.is_lost)
    }

    /// The headings of the client columns and of the broker columns.
    pub fn headings(&self) -> [Vec<String>; 2] {
        [(&self.clients, keys::REQUESTS_CLIENTS), (&self.brokers, keys::REQUESTS_BROKERS)].map(
            |(ids, shared)| {
                if ids.len() > COLUMNS_MAX {
                    vec![say(shared).count("count", ids.len()).text()]
                } else {
                    ids.iter().map(|id| self.name(id)).collect()
                }
            },
        )
    }

    /// The indexes of the client's and the broker's column within their [`Self::headings`].
    pub fn columns(&self, exchange: &Exchange) -> [usize; 2] {
        self.sides(exchange).map(
            |(ids, id)| {
                if ids.len() > COLUMNS_MAX { 0 } else { index_of(ids, id) }
            },
        )
    }

    /// The label of a row, after the names that have no column of their own.
    pub fn caption(&self, row: SequenceRow) -> String {
        let sides = self.exchange(row).into_iter().flat_map(|exchange| self.sides(exchange));
        let shared = sides
            .filter(|(ids, _)| ids.len() > COLUMNS_MAX)
            .map(|(_, id)| names::clipped(&self.name(id), 24));
        shared.chain([self.label(row)]).collect::<Vec<_>>().join(" · ")
    }

    /// A row with its participants, for screen readers and narrow screens.
    pub fn sentence(&self, row: SequenceRow, exchange: &Exchange) -> String {
        let (from, to) = match row {
            SequenceRow::Response(_) => (&exchange.broker, &exchange.client),
            _ => (&exchange.client, &exchange.broker),
        };
        say(keys::REQUESTS_MESSAGE)
            .arg("from", self.name(from))
            .arg("to", self.name(to))
            .arg("label", self.label(row))
            .text()
    }

    fn name(&self, participant: &Arc<str>) -> String {
        match self.brokers.contains(participant) {
            true => names::shown(&self.flavor.broker_name(participant)),
            false => names::shown(participant),
        }
    }

    fn sides<'s>(&'s self, exchange: &'s Exchange) -> [(&'s [Arc<str>], &'s Arc<str>); 2] {
        [(&self.clients, &exchange.client), (&self.brokers, &exchange.broker)]
    }

    fn label(&self, row: SequenceRow) -> String {
        let exchanges = &self.traffic.exchanges;
        match row {
            SequenceRow::Request(index) => title(&exchanges[index]),
            SequenceRow::Response(index) | SequenceRow::RoundTrip(index) => {
                let result = exchanges[index]
                    .reply
                    .as_ref()
                    .map(|reply| summary_text(&reply.summary, self.flavor));
                format!("{}: {}", title(&exchanges[index]), result.unwrap_or_default())
            }
            SequenceRow::Pending(index) => {
                format!("{}: {}", title(&exchanges[index]), pending_text(&exchanges[index]))
            }
            SequenceRow::Routine { heartbeats, commits, retries } => {
                let counts = [
                    (heartbeats, keys::REQUESTS_HEARTBEATS),
                    (commits, keys::REQUESTS_COMMITS),
                    (retries, keys::REQUESTS_RETRIES),
                ]
                .into_iter()
                .filter(|(count, _)| *count > 0);
                counts
                    .map(|(count, key)| say(key).count("count", count).text())
                    .collect::<Vec<_>>()
                    .join(" · ")
            }
            SequenceRow::Note(index) => {
                let event = &self.playback.events()[index];
                let group = event.group.as_ref().filter(|_| !self.is_one_group);
                group.map(|id| format!("{} · ", names::shown(id))).unwrap_or_default()
                    + &with_subject(event, self.flavor)
            }
        }
    }

    /// The diagram in Mermaid's syntax, with a column for every participant.
    pub fn mermaid(&self) -> String {
        let mut lines = vec!["sequenceDiagram".to_owned()];
        for (prefix, ids) in [('c', &self.clients), ('b', &self.brokers)] {
            lines.extend(ids.iter().enumerate().map(|(index, id)| {
                format!("  participant {prefix}{index} as {}", escape(&self.name(id)))
            }));
        }
        for &(at, row) in &self.rows {
            let ends = self
                .exchange(row)
                .map(|exchange| self.sides(exchange).map(|(ids, id)| index_of(ids, id)));
            let statement = match (row, ends) {
                (SequenceRow::Response(_), Some([client, broker])) => {
                    format!("b{broker}-->>c{client}")
                }
                (SequenceRow::Pending(_), Some([client, broker])) => {
                    format!("Note over c{client},b{broker}")
                }
                (_, Some([client, broker])) => format!("c{client}->>b{broker}"),
                (_, None) => format!("Note over c0,b{}", self.brokers.len().saturating_sub(1)),
            };
            lines.push(format!(
                "  {statement}: {}",
                escape(&format!("{} {}", ui::clock(at), self.label(row)))
            ));
        }
        lines.join("\n") + "\n"
    }
}

fn index_of(sorted: &[Arc<str>], id: &Arc<str>) -> usize {
    sorted.partition_point(|other| other < id)
}

/// The API, and the name by which other steps refer to a hand-written request.
pub fn title(exchange: &Exchange) -> String {
    let api = exchange.api.map_or("", ApiKey::as_str);
    match exchange.step {
        Some(_) => format!("{api} {}", names::visible(&exchange.name)),
        None => api.to_owned(),
    }
}

pub fn pending_text(exchange: &Exchange) -> String {
    t(if exchange.is_lost { keys::REQUESTS_LOST } else { keys::REQUESTS_PENDING })
}

pub fn summary_text(summary: &ResponseSummary, flavor: Flavor) -> String {
    let message = match summary {
        ResponseSummary::Code(ErrorCode::None) => say(keys::REQUESTS_OK),
        ResponseSummary::Code(error) => return error.as_str().to_owned(),
        ResponseSummary::State(state) => return (*state).to_owned(),
        ResponseSummary::Coordinator(id) => return names::shown(&flavor.broker_name(id)),
        ResponseSummary::Disconnected => say(keys::REQUESTS_DISCONNECTED),
        ResponseSummary::Node(id) => say(keys::REQUESTS_NODE).arg("id", id),
        ResponseSummary::Joined(generation, true) => {
            say(keys::REQUESTS_LEADER).arg("generation", generation)
        }
        ResponseSummary::Joined(generation, false) => {
            say(keys::REQUESTS_FOLLOWER).arg("generation", generation)
        }
        ResponseSummary::MemberEpoch(epoch, None) => {
            say(keys::PROTOCOL_MEMBER_EPOCH).arg("epoch", epoch)
        }
        ResponseSummary::MemberEpoch(epoch, Some(count)) => {
            say(keys::PROTOCOL_ASSIGNED).arg("epoch", epoch).count("count", *count)
        }
        ResponseSummary::Revoke(epoch, count) => {
            say(keys::PROTOCOL_REVOKE).arg("epoch", epoch).count("count", *count)
        }
        ResponseSummary::Partitions(count) => say(keys::REQUESTS_PARTITIONS).count("count", *count),
        ResponseSummary::Offsets(count) => say(keys::REQUESTS_OFFSETS).count("count", *count),
        ResponseSummary::Groups(count) => say(keys::REQUESTS_GROUPS).count("count", *count),
        ResponseSummary::Producer(id, epoch) => {
            say(keys::REQUESTS_PRODUCER).arg("id", id).arg("epoch", epoch)
        }
    };
    message.text()
}

/// Escapes Mermaid's syntax, including the word `end`, which closes a block even inside a text.
fn escape(text: &str) -> String {
    let mut out = String::new();
    for c in text.chars() {
        if c.is_alphanumeric() || " .,-_/".contains(c) {
            out.push(c);
        } else {
            out.push_str(&format!("#{};", u32::from(c)));
        }
    }
    let words = out.split(' ').map(|word| if word == "end" { "#101;nd" } else { word });
    words.collect::<Vec<_>>().join(" ")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn names_are_not_syntax() {
        assert_eq!(escape("订单-1 end <b>;\n"), "订单-1 #101;nd #60;b#62;#59;#10;");
    }
}
