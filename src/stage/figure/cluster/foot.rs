//! The one line at the foot of a card: the most important thing that its name and its chips do not show.

use orrery_model::base::cast::{u64_of, usize_of};
use orrery_model::base::collect::Collect;
use orrery_model::base::messages::{Key, Message};
use orrery_model::kaas::assignment::Health;
use orrery_model::kaas::cluster::Cluster;
use orrery_session::{PhaseKind, SceneBroker};

use super::card::Card;
use super::layout::Form;
use super::{Context, exchange};
use crate::draw::{Colour, Text};
use crate::route::naming;
use crate::{Mark, keys};

const LINES_MAX: usize = 5;

/// The line, and below it what the user has asked to see of the broker's memory. `width` is their room.
pub(super) fn notes(context: &Context<'_>, card: &Card<'_>, form: Form, width: i32) -> Vec<Text> {
    let foot = Foot { context, card };
    let (urgent, others) = form.header.texts(context, card, form.width).2;
    let mut lines =
        Vec::from_iter(urgent.into_iter().chain(foot.harm()).chain(foot.filtered_out()));
    let mut memory = Vec::new();
    if let Some(broker) = card.broker {
        // A crowded card has a count instead of sentences.
        let prose = |line: Option<Text>| line.filter(|_| !context.has_counts());
        let exchange =
            exchange::of(context, broker).filter(|_| !form.has_lane && !context.state.is_brief());
        let all = [
            prose(exchange.map(|exchange| exchange.text(context))),
            foot.behind(broker),
            foot.stale(),
            foot.swept(broker).filter(|_| !context.has_counts() || context.options.memory),
            foot.listed(broker),
            prose(foot.left(broker)),
            prose(foot.sorted_slot(broker)),
        ];
        lines.extend(all.into_iter().flatten());
        memory = foot.memory(broker).filter(|_| context.options.memory).unwrap_or_default();
    }
    let fits = |line: &Text| !context.is_crowded || context.options.memory || line.width() <= width;
    let line = lines.into_iter().chain(others).find(fits);
    line.into_iter().chain(memory).map(|note| note.wrap(width, LINES_MAX)).collect()
}

struct Foot<'f> {
    context: &'f Context<'f>,
    card: &'f Card<'f>,
}

impl Foot<'_> {
    fn text(&self, message: impl Into<Message>) -> Text {
        Text::new(self.context.frame.say(message)).colour(Colour::FAINT)
    }

    fn counted(&self, message: impl Into<Message>, count: usize) -> Option<Text> {
        (count > 0).then(|| self.text(message.into().with("count", u64_of(count))))
    }

    fn versioned(&self, key: Key, version: i64) -> Text {
        self.text(Message::new(key).with("version", version.to_string()))
    }

    /// The simulated kaas cluster, if this broker runs in it.
    fn running(&self, broker: &SceneBroker) -> Option<&Cluster> {
        let cluster = self.context.state.system()?.kaas().ok()?;
        (broker.health != Health::Dead && !self.card.is_removed).then_some(cluster)
    }

    /// How many of its groups the filter hides. Otherwise the broker would seem not to have them.
    fn filtered_out(&self) -> Option<Text> {
        let hidden = self.card.groups.iter().filter(|index| !self.context.is_shown(**index));
        self.counted(keys::FIGURE_FILTERED_OUT, hidden.count())
    }

    fn harm(&self) -> Option<Text> {
        let broker = self.card.broker?;
        if self.card.rows.iter().any(|row| row.mark == Some(Mark::TwoOwners)) {
            return Some(self.text(Mark::TwoOwners.label()).colour(Colour::ERROR));
        }
        let is_down = broker.health == Health::Dead && !self.card.groups.is_empty();
        is_down.then(|| self.text(keys::FIGURE_CANNOT_COMMIT).colour(Colour::WARNING))
    }

    /// What a broker has loaded, if that is not the file's version.
    fn behind(&self, broker: &SceneBroker) -> Option<Text> {
        let (context, is_current) =
            (self.context, broker.version == self.context.scene.file_version);
        self.running(broker).filter(|_| !context.is_crowded || context.options.memory)?;
        let text = match broker.version {
            Some(_) if is_current || context.state.phase() == Some(PhaseKind::Write) => {
                return None;
            }
            Some(version) => self.versioned(keys::FIGURE_BEHIND, version),
            None => self.text(keys::FIGURE_NO_ASSIGNMENT),
        };
        Some(text.colour(Colour::PIN))
    }

    fn listed(&self, broker: &SceneBroker) -> Option<Text> {
        let health = self.context.state.other_listing(broker).filter(|_| !self.card.is_removed)?;
        Some(
            self.text(Message::new(keys::FIGURE_LISTED).with("health", health.as_str()))
                .colour(Colour::PIN),
        )
    }

    fn stale(&self) -> Option<Text> {
        Some(self.counted(keys::FIGURE_STALE_COUNT, self.card.stale.len())?.colour(Colour::INK))
    }

    /// The sweep, and the cached offsets that it leaves behind where those decide whether a move is safe.
    fn swept(&self, broker: &SceneBroker) -> Option<Text> {
        let (scene, swept) = (self.context.scene, &self.card.swept);
        let cluster = self.running(broker).filter(|cluster| cluster.design().depends_on_cache());
        let cached = cluster.map(|cluster| cluster.stale_caches(&broker.id)).unwrap_or_default();
        let ids = swept.iter().filter_map(|index| Some(&*scene.groups.get(*index)?.id));
        let key = match cached.len() {
            0 => keys::FIGURE_SWEPT,
            count if swept.is_empty() => return self.counted(keys::FIGURE_STALE_CACHES, count),
            _ if ids.into_set() == cached.iter().map(|id| &**id).into_set() => {
                keys::FIGURE_SWEPT_CACHED
            }
            _ => keys::FIGURE_SWEPT_OTHERS_CACHED,
        };
        let text =
            self.counted(Message::new(key).with("cached", u64_of(cached.len())), swept.len())?;
        let is_now = self.context.state.phase() == Some(PhaseKind::Sweep);
        Some(if is_now { text.colour(Colour::ACCENT) } else { text })
    }

    /// Where the groups of an empty card have gone.
    fn left(&self, broker: &SceneBroker) -> Option<Text> {
        let groups = self.context.scene.groups.iter();
        let gone = groups.filter(|group| {
            self.card.groups.is_empty() && group.moved_from.as_ref() == Some(&broker.id)
        });
        let targets = gone.clone().map(|group| group.coordinator.as_deref()).into_set();
        let message = match Vec::from_iter(targets).as_slice() {
            [Some(only)] => naming(keys::FIGURE_LEFT_TO, &self.context.state.broker_name(only)),
            _ => keys::FIGURE_LEFT.into(),
        };
        self.counted(message, gone.count())
    }

    fn sorted_slot(&self, broker: &SceneBroker) -> Option<Text> {
        let slot = broker.slot.filter(|_| broker.fallback.is_some())?;
        let there = self.context.scene.brokers.get(usize_of(slot));
        there
            .is_none_or(|there| there.id != broker.id)
            .then(|| self.text(Message::new(keys::FIGURE_SORTED_SLOT).with("slot", slot)))
    }

    fn memory(&self, broker: &SceneBroker) -> Option<Vec<Text>> {
        let resident = self.running(broker)?.resident(&broker.id).len() + self.card.stale.len();
        let placements = Message::new(keys::FIGURE_PLACEMENTS)
            .with("count", u64_of(broker.pinned))
            .with("hashed", u64_of(broker.groups.len() - broker.pinned))
            .with("resident", u64_of(resident - broker.stale.len()));
        let loaded = broker.version.filter(|_| broker.version == self.context.scene.file_version);
        let loaded = loaded.map(|version| self.versioned(keys::FIGURE_LOADED, version));
        Some([self.text(placements)].into_iter().chain(loaded).collect())
    }
}
