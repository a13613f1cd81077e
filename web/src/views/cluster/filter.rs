//! Search and filters over the groups.

use std::cell::Cell;
use std::collections::BTreeSet;

use orrery_figure::Mark;
use orrery_model::base::collect::Collect;
use orrery_model::base::messages::{Message, grouped};
use orrery_session::{Run, Scene, SceneGroup};
use web_sys::HtmlElement;
use yew::prelude::*;

use super::selection::SelectionChange;
use super::stage::RunState;
use crate::app::messages::{Key, keys, say, t, tell};
use crate::platform::dom;
use crate::platform::dom::is_composing;
use crate::widgets::same::Same;
use crate::widgets::size::use_frame;

/// The height of a bar of one line. The style sheet has the same.
pub const LINE_HEIGHT: i32 = 30;

/// A group matches if its id contains the text and it meets any of the criteria.
#[derive(Clone, Default, PartialEq)]
pub struct Filter {
    /// Whether the bar is shown even if all groups fit.
    pub is_open: bool,
    text: String,
    criteria: BTreeSet<Criterion>,
}

#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum Criterion {
    Moved,
    OffHash,
    Stale,
    NotInMemory,
}

impl Criterion {
    /// The criteria whose matches change only with the scene.
    const OF_SCENE: [Self; 3] = [Self::Moved, Self::OffHash, Self::Stale];

    pub fn label(self) -> Key {
        match self {
            Self::Moved => keys::CLUSTER_FILTER_MOVED,
            Self::OffHash => keys::CLUSTER_FILTER_OFF_HASH,
            Self::Stale => keys::CLUSTER_FILTER_STALE,
            Self::NotInMemory => keys::CLUSTER_FILTER_NOT_IN_MEMORY,
        }
    }

    fn matches(self, run: &Run, group: &SceneGroup) -> bool {
        match self {
            Self::Moved => group.moved,
            Self::OffHash => Mark::of_placement(group) == Mark::OffHash,
            Self::Stale => !group.stale_on.is_empty(),
            Self::NotInMemory => run.group_state(&group.id).is_none(),
        }
    }
}

impl Filter {
    pub fn toggled(&self, criterion: Criterion) -> Self {
        Self {
            is_open: true,
            text: self.text.clone(),
            criteria: &self.criteria ^ &[criterion].into_set(),
        }
    }

    /// A callback that shows the bar and focuses the search field.
    pub fn opener(&self, on_filter: &Callback<Self>) -> Callback<()> {
        let opened = Self { is_open: true, ..self.clone() };
        on_filter.reform(move |()| {
            dom::focus(SEARCH_FIELD);
            opened.clone()
        })
    }

    fn is_active(&self) -> bool {
        !self.text.is_empty() || !self.criteria.is_empty()
    }

    fn apply(&self, run: &Run) -> Vec<bool> {
        let text = self.text.trim().to_lowercase();
        let matches = |group: &SceneGroup| {
            (text.is_empty() || group.id.to_lowercase().contains(&text))
                && (self.criteria.is_empty()
                    || self.criteria.iter().any(|criterion| criterion.matches(run, group)))
        };
        run.scene().groups.iter().map(matches).collect()
    }
}

/// Whether each group of the scene matches the filter.
#[hook]
pub fn use_matches(run: RunState, filter: Filter) -> Same<Vec<bool>> {
    // Only this criterion can change while the scene stays the same.
    let state = filter.criteria.contains(&Criterion::NotInMemory).then(|| run.clone());
    Same(use_memo((run.shared_scene(), state, filter), |(_, _, filter)| filter.apply(&run)))
}

/// Whether there are more groups than the cards show at 1280x720.
pub fn is_crowded(scene: &Scene) -> bool {
    scene.groups.len() > 30 || scene.brokers.iter().any(|broker| broker.groups.len() > 10)
}

#[derive(PartialEq, Properties)]
pub struct FilterBarProps {
    /// The shown systems. Each count is given for all of them.
    pub runs: Vec<RunState>,
    /// What moves are counted from.
    pub moves_period: Option<Message>,
    pub is_playing: bool,
    /// Receives the bar's height, which depends on how many lines it needs.
    pub on_height: Callback<i32>,
    pub filter: Filter,
    pub on_filter: Callback<Filter>,
    pub on_select: Callback<SelectionChange>,
}

#[component]
pub fn FilterBar(props: &FilterBarProps) -> Html {
    let FilterBarProps { runs, filter, on_filter, .. } = props;
    let run = &runs[0];
    let matches = use_matches(run.clone(), filter.clone());
    let count = matches.iter().filter(|matches| **matches).count();
    let totals_of = |criterion: Criterion| {
        let count = |run: &RunState| {
            let groups = run.scene().groups.iter();
            groups.filter(|group| criterion.matches(run, group)).count()
        };
        (criterion, Vec::from_iter(runs.iter().map(count)))
    };
    let scenes = Vec::from_iter(runs.iter().map(RunState::shared_scene));
    let of_scenes = use_memo(scenes, |_| Criterion::OF_SCENE.map(totals_of));
    // Memory changes with nearly every frame, so it is counted only while the user filters.
    let of_memory = use_memo(filter.is_open.then(|| runs.clone()), |runs| {
        let uncounted = (Criterion::NotInMemory, Vec::new());
        runs.as_ref().map_or(uncounted, |_| totals_of(Criterion::NotInMemory))
    });
    // If the number of entries changed, Yew would replace the search field, which would lose the focus.
    let totals = of_scenes.iter().chain([&*of_memory]);
    // The count and "Select all" are about the first system.
    let status = match runs.len() {
        1 => say(keys::CLUSTER_MATCHES),
        _ => say(keys::CLUSTER_MATCHES_IN).arg("system", run.flavor().name()),
    };
    let (bar, lines) = (use_node_ref(), use_node_ref());
    let height = use_height(bar.clone(), lines.clone(), props.is_playing);
    use_effect_with((height, props.on_height.clone()), |(height, on_height)| {
        on_height.emit(*height)
    });
    let was_requested = filter.is_open && !filter.is_active();
    use_effect_with((), move |()| {
        if was_requested {
            dom::focus(SEARCH_FIELD);
        }
    });
    let oninput = on_filter.reform({
        let criteria = filter.criteria.clone();
        move |event: InputEvent| Filter {
            is_open: true,
            text: dom::value(&event),
            criteria: criteria.clone(),
        }
    });
    let select_all = props.on_select.reform({
        let scene = run.shared_scene();
        move |()| {
            let found = scene.groups.iter().zip(matches.iter()).filter(|(_, matches)| **matches);
            SelectionChange::Groups(found.map(|(group, _)| group.id.clone()).collect())
        }
    });
    let clear = on_filter.reform(|()| {
        dom::focus(".cluster-figures");
        Filter::default()
    });
    let onkeydown = {
        let (select_all, clear) = (select_all.clone(), clear.clone());
        move |event: KeyboardEvent| match event.key().as_str() {
            _ if is_composing(&event) => {}
            "Enter" => select_all.emit(()),
            "Escape" => clear.emit(()),
            _ => {}
        }
    };
    html! {
        <div class="cluster-filters" role="search" ref={bar}><div class="row" ref={lines}>
            <input type="search" value={filter.text.clone()} placeholder={t(keys::CLUSTER_FIND)} aria-label={t(keys::CLUSTER_FIND)} {oninput} {onkeydown} />
            { for totals.map(|(criterion, totals)| toggle(props, *criterion, totals)) }
            <span role="status">
                if filter.is_active() { { status.count("count", count).text() } }
            </span>
            if filter.is_active() {
                <button type="button" class="btn small" disabled={count == 0} onclick={select_all.reform(|_| ())}>{ t(keys::CLUSTER_SELECT_MATCHES) }</button>
                <button type="button" class="btn small" onclick={clear.reform(|_| ())}>{ t(keys::CLUSTER_CLEAR_FILTER) }</button>
            }
        </div></div>
    }
}

/// Gives the bar the height of its lines, and returns it. It does not shrink while an action plays, so that
/// the figures stay in place.
#[hook]
fn use_height(bar: NodeRef, lines: NodeRef, is_playing: bool) -> i32 {
    let needed = use_frame(lines).map_or(LINE_HEIGHT, |frame| frame.height);
    let height = use_memo((), |()| Cell::new(needed));
    if !is_playing || needed > height.get() {
        height.set(needed);
    }
    use_effect_with((bar, height.get()), |(bar, height)| {
        if let Some(bar) = bar.cast::<HtmlElement>() {
            bar.style().set_css_text(&format!("min-height:{height}px"));
        }
    });
    height.get()
}

fn toggle(props: &FilterBarProps, criterion: Criterion, totals: &[usize]) -> Html {
    let is_on = props.filter.criteria.contains(&criterion);
    let toggled = props.filter.toggled(criterion);
    let total = |(run, count): (&RunState, &usize)| match props.runs.len() {
        1 => grouped(*count as u64),
        _ => say(keys::CLUSTER_COUNT_IN)
            .arg("system", run.flavor().name())
            .count("count", *count)
            .text(),
    };
    let text = Vec::from_iter(props.runs.iter().zip(totals).map(total)).join(" · ");
    let period = (props.moves_period.as_ref()).filter(|_| criterion == Criterion::Moved);
    html! {
        if is_on || totals.iter().any(|count| *count > 0) {
            <button type="button" class="btn small" aria-pressed={is_on.to_string()} onclick={props.on_filter.reform(move |_| toggled.clone())}>
                { t(criterion.label()) }{ " " }<b>{ text }</b>
                if let Some(period) = period { { " " }{ tell(period) } }
            </button>
        }
    }
}

const SEARCH_FIELD: &str = ".cluster-filters input";
