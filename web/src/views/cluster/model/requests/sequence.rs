//! Requests and answers in the order in which they happened: rows and lanes of the diagram.

use std::collections::BTreeMap;
use std::sync::Arc;

use orrery::base::cast::usize_of;
use orrery::scenario::editing::{Edit, EditHistory};

use super::exchange::{Exchange, exchanges, outcome};
use crate::app::messages::{keys, say};
use crate::app::{model, names};
use crate::widgets::ui;

/// The diagram.
#[derive(Clone, Debug)]
pub struct Sequence<'s> {
    /// Clients in the order of their first request, then brokers in slot order.
    pub lanes: Vec<Lane>,
    /// Requests with their answers.
    pub exchanges: Vec<Exchange<'s>>,
    /// What happened, in order.
    pub rows: Vec<Row>,
}

/// Who takes part.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Lane {
    /// A client, by its client id.
    Client(Arc<str>),
    /// A broker with its slot.
    Broker(Arc<str>, Option<u32>),
}

/// One line of the diagram; requests by their index.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Row {
    /// A request is sent.
    Asks(usize),
    /// It is answered.
    Answers(usize),
    /// It has no answer yet.
    Waits(usize),
    /// Something else is done, in the step with this index.
    Note(usize),
}

impl<'s> Sequence<'s> {
    /// What is there up to the present step; only about one group if one is named.
    pub fn new(
        session: &'s EditHistory,
        brokers: &[(Arc<str>, Option<u32>)],
        group: Option<&str>,
    ) -> Self {
        let mut exchanges = exchanges(session);
        exchanges.retain(|sent| group.is_none_or(|group| sent.concerns(group)));
        let numbers: BTreeMap<u64, usize> = exchanges
            .iter()
            .enumerate()
            .filter_map(|(index, sent)| Some((sent.number?, index)))
            .collect();
        let asked: BTreeMap<usize, usize> = exchanges
            .iter()
            .enumerate()
            .map(|(index, sent)| (sent.step, index))
            .collect();
        let first = exchanges.first().map_or(usize::MAX, |sent| sent.step - 1);
        let mut rows = Vec::new();
        let done = session.steps().iter().enumerate();
        for (index, step) in done.take(usize_of(session.cursor())).skip(first) {
            match &step.edit {
                Edit::Request { .. } => {
                    rows.extend(asked.get(&(index + 1)).copied().map(Row::Asks))
                }
                Edit::Advance { .. } => {}
                _ => rows.push(Row::Note(index)),
            }
            let answers = step.answers.iter();
            let answers = answers.filter_map(|answer| numbers.get(&answer.request));
            rows.extend(answers.copied().map(Row::Answers));
        }
        let open = exchanges.iter().enumerate();
        let open = open.filter(|(_, sent)| sent.answer.is_none());
        rows.extend(open.map(|(index, _)| Row::Waits(index)));
        Self {
            lanes: lanes(&exchanges, brokers),
            exchanges,
            rows,
        }
    }

    /// Lane of the client and of the broker of a request.
    pub fn ends(&self, sent: &Exchange<'_>) -> (usize, usize) {
        let at = |is: &dyn Fn(&Lane) -> bool| self.lanes.iter().position(is).unwrap_or_default();
        let client =
            at(&|lane| matches!(lane, Lane::Client(id) if **id == *sent.request.client_id));
        let broker =
            at(&|lane| matches!(lane, Lane::Broker(id, _) if **id == *sent.request.broker));
        (client, broker)
    }

    /// The diagram for Mermaid, which design documents understand.
    pub fn mermaid(&self, session: &EditHistory) -> String {
        let mut lines = vec!["sequenceDiagram".to_owned()];
        for (index, lane) in self.lanes.iter().enumerate() {
            let (Lane::Client(name) | Lane::Broker(name, _)) = lane;
            lines.push(format!("  participant p{index} as {}", plain(name)));
        }
        let last = self.lanes.len().saturating_sub(1);
        let mut now = None;
        for row in &self.rows {
            lines.push(match *row {
                Row::Note(index) => {
                    let step = session.steps().get(index);
                    let told = step.map(|step| model::sentence(&step.edit).text());
                    let told = plain(&told.unwrap_or_default());
                    format!("  Note over p0,p{last}: {told}")
                }
                Row::Asks(index) | Row::Answers(index) | Row::Waits(index) => {
                    let Some(sent) = self.exchanges.get(index) else {
                        continue;
                    };
                    let (client, broker) = self.ends(sent);
                    let at = match row {
                        Row::Asks(_) => Some(sent.at),
                        _ => sent.answer.map(|answer| answer.at),
                    };
                    let mut label = plain(&label(*row, sent));
                    if at.is_some() && at != now {
                        now = at;
                        let time = plain(&ui::clock(at.unwrap_or_default()));
                        label = format!("{time} {label}");
                    }
                    match row {
                        Row::Asks(_) => format!("  p{client}->>p{broker}: {label}"),
                        Row::Answers(_) => format!("  p{broker}-->>p{client}: {label}"),
                        _ => format!("  Note right of p{broker}: {label}"),
                    }
                }
            });
        }
        lines.push(String::new());
        lines.join("\n")
    }
}

/// What stands at the arrow of a row.
pub fn label(row: Row, sent: &Exchange<'_>) -> String {
    match (row, sent.answer) {
        (Row::Answers(_), Some(answer)) => outcome(&answer.response),
        (Row::Waits(_), _) if sent.number.is_none() => {
            say(keys::SEQUENCE_LOST).name("name", &sent.name()).text()
        }
        (Row::Waits(_), _) => say(keys::SEQUENCE_WAITS).name("name", &sent.name()).text(),
        _ => format!("{} {}", sent.request.rpc, sent.name()),
    }
}

fn lanes(exchanges: &[Exchange<'_>], brokers: &[(Arc<str>, Option<u32>)]) -> Vec<Lane> {
    let mut lanes: Vec<Lane> = Vec::new();
    let mut asked: Vec<&str> = Vec::new();
    for sent in exchanges {
        let (client, broker) = (&*sent.request.client_id, &*sent.request.broker);
        if !lanes
            .iter()
            .any(|lane| matches!(lane, Lane::Client(id) if **id == *client))
        {
            lanes.push(Lane::Client(Arc::from(client)));
        }
        if !asked.contains(&broker) {
            asked.push(broker);
        }
    }
    for (id, slot) in brokers {
        if let Some(at) = asked.iter().position(|asked| **asked == **id) {
            asked.remove(at);
            lanes.push(Lane::Broker(id.clone(), *slot));
        }
    }
    // Those that left the cluster since.
    lanes.extend(
        asked
            .into_iter()
            .map(|id| Lane::Broker(Arc::from(id), None)),
    );
    lanes
}

/// A text that Mermaid takes as it is: what could mean something there is written as its code.
fn plain(text: &str) -> String {
    let mut out = String::new();
    for sign in names::shown(text).chars() {
        match sign {
            ' ' | '.' | ',' | '-' | '_' | '/' => out.push(sign),
            _ if sign.is_alphanumeric() => out.push(sign),
            _ => out.push_str(&format!("#{};", u32::from(sign))),
        }
    }
    out
}
