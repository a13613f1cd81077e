//! The list of actions and phases. The current line has its caption.

use std::sync::Arc;

use orrery_model::base::messages::Message;
use orrery_session::{PhaseKind, Story, StoryLine, told_time};
use yew::prelude::*;

use super::controls::is_in_past;
use crate::app::document::{Document, DocumentAction};
use crate::app::messages::{Locale, keys, locale, t, tell};
use crate::platform::{browser, dom};
use crate::widgets::focus::use_kept_focus;
use crate::widgets::same::{Same, SameArc};
use crate::widgets::ui;

#[derive(PartialEq, Properties)]
pub struct StepsProps {
    pub document: Document,
    /// The group whose figure is shown.
    pub group: Option<Arc<str>>,
    /// Whether it lists only the phase that is playing, and the sweep with the load before it.
    pub is_brief: bool,
    pub on_action: Callback<DocumentAction>,
}

/// Renders with every tick of the clock, but its list only when another line is reached.
#[component]
pub fn Steps(props: &StepsProps) -> Html {
    let document = &props.document;
    let playbacks =
        Vec::from_iter(document.runs().iter().map(|run| SameArc(run.playback().clone())));
    let paused = (!document.is_playing()).then(|| document.position());
    let place = (
        playbacks,
        document.actions_started(),
        document.phase_index(),
        paused,
        document.is_playing_edit(),
        props.group.clone(),
    );
    let memo = use_memo(place, |(.., group)| {
        // An action has no caption of its own, so it tells the state in which it leaves the cluster.
        let is_at_action = document.phase_index() == Some(0) && document.phases().len() > 1;
        let state = (is_at_action && !document.is_playing_edit())
            .then(|| document.headline(group.as_deref()))
            .flatten();
        (Same::new(document.story()), state.map(|state| state.answer.conclusion))
    });
    use_effect_with((document.actions_started(), document.phase_index()), |_| {
        // A phone has no room for all brokers, so it follows the place where the phase happens.
        let name = dom::find(".figure-part[style]:has(> svg > .phase-name)");
        name.iter().filter(|_| browser::is_narrow()).for_each(dom::bring_into_view);
    });
    use_kept_focus(".story-steps", ".story-steps [aria-current]");
    let (story, state) = (*memo).clone();
    let last = |kind| document.phases().iter().rfind(|phase| phase.kind == kind);
    let kept = last(PhaseKind::Sweep)
        .map(|sweep| [last(PhaseKind::Load).unwrap_or(sweep), sweep].map(|phase| phase.position()));
    let is_listed = |index: &usize| {
        !props.is_brief
            || (Some(*index) == story.current && document.is_within_phases())
            || kept.is_some_and(|kept| kept.contains(&story.lines[*index].start))
    };
    let listed = Vec::from_iter((0..story.lines.len()).filter(is_listed));
    html! {
        if !listed.is_empty() {
            <List {story} {listed} {state} is_brief={props.is_brief} is_playing={document.is_playing()} is_in_past={is_in_past(document)} locale={locale()} on_action={&props.on_action} />
        }
    }
}

#[derive(PartialEq, Properties)]
struct ListProps {
    story: Same<Story>,
    /// The indexes of the lines to show.
    listed: Vec<usize>,
    state: Option<Message>,
    is_brief: bool,
    is_playing: bool,
    is_in_past: bool,
    locale: Locale,
    on_action: Callback<DocumentAction>,
}

#[component]
fn List(props: &ListProps) -> Html {
    use_effect_with(
        (props.story.current, props.story.lines.len(), props.is_brief, props.is_in_past),
        |(.., is_in_past)| {
            reveal();
            scroll_column(*is_in_past);
        },
    );
    let item = |(index, line): (usize, &StoryLine)| {
        let is_current = Some(index) == props.story.current;
        let class = classes!(
            ["", "within", "within twice"].get(usize::from(line.depth)).copied(),
            line.is_phase.then_some("phase"),
            (Some(index) > props.story.current).then_some("later")
        );
        let target = line.target;
        let above = props.story.lines[..index].last().filter(|_| !props.is_brief);
        let time = time_of(&props.story, index);
        let is_simultaneous = above.is_some_and(|above| {
            above.start.time() == line.start.time() || time_of(&props.story, index - 1) == time
        });
        let caption = line
            .caption
            .as_ref()
            .or(props.state.as_ref().filter(|_| line.is_phase))
            .filter(|_| is_current);
        html! {
            <li key={format!("{:?} {}", line.start, line.depth)} {class}>
                <button type="button" aria-current={is_current.then_some("step")} aria-expanded={line.opens.then_some("false")} onclick={props.on_action.reform(move |_| DocumentAction::Seek(target))}>
                    <span>if let Some(system) = line.system { <small>{ system.name().trim_start_matches("Apache ") }</small>{ " " } }{ tell(&line.title) }if line.opens { { ui::icon("chevr") } }</span>{ " " }
                    if let Some(time) = time { <time class={is_simultaneous.then_some("visually-hidden")}>{ time }</time> }
                </button>
                if let Some(caption) = caption { <p class="story-caption" aria-hidden="true">{ ui::flowing(&tell(caption)) }</p> }
            </li>
        }
    };
    let listed = (props.listed.iter()).map(|index| (*index, &props.story.lines[*index]));
    let current = props.story.current.and_then(|index| props.story.lines.get(index));
    let spoken =
        current.map(|line| [Some(&line.title), line.caption.as_ref().or(props.state.as_ref())]);
    html! {
        <nav class={classes!("story-steps", props.is_brief.then_some("brief"))} aria-label={t(keys::CLUSTER_TIMELINE)}>
            if !props.is_brief { <h2 class="story-heading">{ t(keys::STORY_WHAT_HAPPENED) }</h2> }
            <ol>{ for listed.map(item) }</ol>
            <div class="visually-hidden" aria-live="polite" aria-atomic="true" aria-busy={props.is_playing.to_string()}>
                for message in spoken.into_iter().flatten().flatten() { <p>{ tell(message) }</p> }
            </div>
        </nav>
    }
}

/// The time of a phase since its action. Only the slider has the clock of the whole run.
fn time_of(story: &Story, index: usize) -> Option<String> {
    let (line, earlier) = (&story.lines[index], &story.lines[..index]);
    let action = earlier.iter().rfind(|other| other.depth < line.depth)?;
    let ms = line.start.time().saturating_sub(action.start.time());
    Some(format!("+{}", tell(&told_time(ms))))
}

/// Scrolls the list, and not the page, to the current line.
fn reveal() {
    let (Some(list), Some(line)) =
        (dom::find(".story-steps ol"), dom::find(".story-steps li:has([aria-current])"))
    else {
        return;
    };
    let (outer, inner) = (list.get_bounding_client_rect(), line.get_bounding_client_rect());
    let distance = (inner.bottom() - outer.bottom()).max(0.0).min(inner.top() - outer.top());
    list.set_scroll_top(list.scroll_top() + distance.ceil() as i32);
}

/// If the column is too short for both, it shows the phases while the user goes through them, and otherwise the answer.
fn scroll_column(is_in_past: bool) {
    let (Some(column), Some(list)) = (dom::find(".story"), dom::find(".story-steps")) else {
        return;
    };
    if !is_in_past {
        column.set_scroll_top(0);
    } else if !browser::is_narrow() {
        dom::bring_into_view(&list);
    }
}
