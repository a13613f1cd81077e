//! The chip of a group, and the words for what it shows.

use orrery::ownership::Tier;
use yew::prelude::*;

use crate::app::messages::{Say, keys, say, t};
use crate::app::state::{Action, Marks, Selected};
use crate::app::{Shared, names};
use crate::views::cluster::model::scene::Chip;
use crate::widgets::ui;

/// What a chip gets.
#[derive(Clone, PartialEq, Properties)]
pub struct ChipProps {
    /// The group.
    pub chip: Chip,
    /// How it stands on its card.
    pub kind: Kind,
    /// See [`mark_of`].
    pub mark: AttrValue,
    /// Whether the Tab key stops here.
    pub tab: bool,
    /// What every component gets.
    pub shared: Shared,
}

/// One group.
#[component]
pub fn GroupChip(props: &ChipProps) -> Html {
    let ChipProps {
        chip, kind, shared, ..
    } = props;
    let here = *kind == Kind::Here;
    let moved = here.then_some(chip.moved.as_ref()).flatten();
    let differs = here && chip.differs();
    let has = Marks {
        moved: moved.is_some(),
        differs,
        ghosts: *kind == Kind::Ghost,
        absent: here && chip.state.is_none(),
    };
    let found = shared.state.filter().finds(&chip.id, has);
    let selected = matches!(&shared.state.selected, Some(Selected::Group(id)) if *id == chip.id);
    let class = classes!(
        "chip",
        match kind {
            Kind::Ghost => "gh",
            Kind::Swept => "gone",
            Kind::Here if chip.tier == Tier::Explicit => "e",
            Kind::Here => "h",
        },
        differs.then_some("ne"),
        moved.map(|_| "mv"),
        selected.then_some("sel"),
        (!found).then_some("off"),
    );
    let tier = match kind {
        Kind::Ghost => "ghost",
        Kind::Swept => "broom",
        Kind::Here if chip.tier == Tier::Explicit => "pin",
        Kind::Here => "hash",
    };
    // The style sheet draws the marks ≠4 and ◂1: the button's name says them in words.
    let short = |slot: Option<u32>| slot.map_or_else(|| "–".to_owned(), |slot| slot.to_string());
    let select = shared.on(Action::Select(Some(Selected::Group(chip.id.clone()))));
    html! {
        <button type="button" {class} title={chip.id.to_string()} aria-label={words(chip, *kind).join(", ")} aria-pressed={selected.to_string()} disabled={!found}
            data-chip={props.mark.clone()} data-group={chip.id.to_string()} tabindex={if props.tab { "0" } else { "-1" }} onclick={select}>
            { ui::icon_as(tier, "tier") }
            <span class="nm">{ ui::name(&chip.id) }</span>
            if differs { <span class="tg ne" data-slot={short(chip.hash_slot)}></span> }
            if let Some(origin) = moved { <span class="tg fr" data-slot={short(origin.slot)}></span> }
            { ui::icon_as(state_icon(chip, *kind), "st") }
        </button>
    }
}

fn state_icon(chip: &Chip, kind: Kind) -> &'static str {
    match kind {
        Kind::Swept => "st-dead",
        Kind::Here => ui::state_icon(chip.state),
        // Its state there is the business of the inspector.
        Kind::Ghost => "st-empty",
    }
}

/// The chip as text, e.g. "risk.limits", "hash tier", "moved from kaas-1", "not in memory".
pub fn words(chip: &Chip, kind: Kind) -> Vec<String> {
    let mut parts = vec![names::shown(&chip.id)];
    match kind {
        Kind::Ghost => parts.push(t(keys::CHIP_GHOST)),
        Kind::Swept => parts.push(t(keys::CHIP_SWEPT)),
        Kind::Here => {
            parts.push(tier_words(chip).text());
            if let (true, Some(hash)) = (chip.differs(), &chip.hash) {
                parts.push(say(keys::CHIP_HASH_SAYS).name("broker", hash).text());
            }
            if let Some(origin) = &chip.moved {
                parts.push(origin_words(origin.broker.as_deref()).text());
            }
            parts.push(state_words(chip));
        }
    }
    parts
}

/// "entry, epoch 2", "hash tier" or "nobody".
pub fn tier_words(chip: &Chip) -> Say {
    match (chip.tier, chip.epoch) {
        (Tier::Explicit, Some(epoch)) => say(keys::TIER_ENTRY).count("epoch", epoch),
        (Tier::Explicit, None) => say(keys::TIER_ENTRY_PLAIN),
        (Tier::Hash, _) => say(keys::TIER_HASH),
        (Tier::None, _) => say(keys::TIER_NONE),
    }
}

/// Kafka's name of its state, or that its coordinator does not have it in memory.
pub fn state_words(chip: &Chip) -> String {
    chip.state
        .map_or_else(|| t(keys::CHIP_ABSENT), str::to_owned)
}

/// "moved from kaas-1".
pub fn origin_words(broker: Option<&str>) -> Say {
    match broker {
        Some(broker) => say(keys::CHIP_MOVED).name("broker", broker),
        None => say(keys::CHIP_MOVED_NOBODY),
    }
}

/// How a chip stands on a card.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Kind {
    /// Coordinated here.
    Here,
    /// In memory here, coordinated elsewhere.
    Ghost,
    /// Left the memory in the last step.
    Swept,
}

impl Kind {
    /// One letter, for keys and marks.
    pub const fn letter(self) -> char {
        match self {
            Self::Here => 'c',
            Self::Ghost => 'g',
            Self::Swept => 's',
        }
    }
}

/// Tells the chips of one group on several cards apart.
pub fn mark_of(kind: Kind, broker: &str, group: &str) -> AttrValue {
    AttrValue::from(format!("{}:{broker}:{group}", kind.letter()))
}
