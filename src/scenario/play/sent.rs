//! Every request that was sent to a broker, for expectations that count.

use std::sync::Arc;

use crate::base::cast::u64_of;
use crate::base::time::Millis;
use crate::protocol::api::ErrorCode;
use crate::protocol::handler::Message;
use crate::scenario::step::Asked;

/// A request on its way to a broker, or answered.
#[derive(Clone, Debug)]
pub(crate) struct Sent {
    id: u64,
    version: i16,
    at: Millis,
    rpc: &'static str,
    client: Arc<str>,
    broker: Arc<str>,
    group: Option<Arc<str>>,
    error: Option<ErrorCode>,
}

impl Sent {
    /// A request that is being sent; its number comes with that.
    pub(crate) fn of(message: &Message, group: Option<Arc<str>>, now: Millis) -> Self {
        Self {
            id: 0,
            version: message.version,
            at: now.saturating_add(message.delay_ms),
            rpc: message.request.name(),
            client: message.client_id.clone(),
            broker: message.broker.clone(),
            group,
            error: None,
        }
    }
}

/// Requests by number. A long run has hundreds of thousands, so clones share all but the last piece.
#[derive(Clone, Debug, Default)]
pub(crate) struct SentLog {
    pieces: Vec<Arc<Vec<Sent>>>,
}

impl SentLog {
    /// A request has got its number, which is above those before it.
    pub(crate) fn push(&mut self, id: u64, sent: Sent) {
        let sent = Sent { id, ..sent };
        match self.pieces.last_mut() {
            Some(piece) if piece.len() < PIECE => Arc::make_mut(piece).push(sent),
            _ => self.pieces.push(Arc::new(vec![sent])),
        }
    }

    /// A broker has answered the request with this number.
    pub(crate) fn answered(&mut self, id: u64, error: ErrorCode) {
        if let Some((piece, at)) = self.place(id)
            && let Some(sent) = self.pieces.get_mut(piece).map(Arc::make_mut)
            && let Some(sent) = sent.get_mut(at)
        {
            sent.error = Some(error);
        }
    }

    /// The number of the last one.
    pub(crate) fn last(&self) -> Option<u64> {
        self.pieces.last()?.last().map(|sent| sent.id)
    }

    /// Version of the request with this number.
    pub(crate) fn version(&self, id: u64) -> Option<u64> {
        let (piece, at) = self.place(id)?;
        let sent = self.pieces.get(piece)?.get(at)?;
        u64::try_from(sent.version).ok()
    }

    /// How many reached a broker in an interval.
    pub(crate) fn count(&self, asked: &Asked, from: Millis, to: Millis) -> u64 {
        let is =
            |asked: &Option<String>, own: Option<&str>| asked.is_none() || asked.as_deref() == own;
        let sent = self.pieces.iter().flat_map(|piece| piece.iter());
        let counted = sent.filter(|sent| {
            (from..=to).contains(&sent.at)
                && asked.rpc == sent.rpc
                && is(&asked.client, Some(&sent.client))
                && is(&asked.broker, Some(&sent.broker))
                && is(&asked.group, sent.group.as_deref())
                && is(&asked.error, sent.error.map(ErrorCode::as_str))
        });
        u64_of(counted.count())
    }

    fn place(&self, id: u64) -> Option<(usize, usize)> {
        let begins_by = |piece: &Arc<Vec<Sent>>| piece.first().is_some_and(|first| first.id <= id);
        let piece = self.pieces.partition_point(begins_by).checked_sub(1)?;
        let sent = self.pieces.get(piece)?;
        let at = sent.binary_search_by_key(&id, |sent| sent.id).ok()?;
        Some((piece, at))
    }
}

const PIECE: usize = 512;
