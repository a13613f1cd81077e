//! The health of a broker: three options, one of them on.

use std::cmp::Reverse;

use orrery::assignment::Health;
use yew::prelude::*;

use crate::app::Shared;
use crate::app::messages::{keys, say, t};
use crate::app::model::UserCommand;
use crate::app::state::{Action, State};
use crate::platform::browser;
use crate::views::cluster::model::scene::Card;
use crate::widgets::ui;

/// What the control gets.
#[derive(Clone, PartialEq, Properties)]
pub struct HealthProps {
    /// The broker.
    pub id: std::sync::Arc<str>,
    /// What every component gets.
    pub shared: Shared,
}

/// The control.
#[component]
pub fn HealthControl(props: &HealthProps) -> Html {
    let HealthProps { id, shared } = props;
    // With very many groups the answer takes a while: the option that was pressed shows at once.
    let pressed = use_state(|| None::<Health>);
    let asked = use_state_eq(|| None::<Health>);
    let forecast = use_memo(
        (id.clone(), *asked, shared.state.scene.clone()),
        |(id, asked, _)| asked.and_then(|health| forecast(&shared.state, id, health)),
    );
    let Some(card) = shared.state.scene.0.card(id) else {
        return Html::default();
    };
    let present = pressed
        .or_else(|| waiting(&shared.state, card))
        .unwrap_or(card.health);
    let press = |health: Health| {
        let (shared, pressed) = (shared.clone(), pressed.setter());
        let command = Action::Do(UserCommand::Health(id.clone(), health));
        Callback::from(move |_: MouseEvent| {
            let (dispatch, command) = (shared.dispatch.clone(), command.clone());
            if !shared.state.is_large() {
                return dispatch.dispatch(command);
            }
            pressed.set(Some(health));
            let pressed = pressed.clone();
            browser::after_paint(move || {
                dispatch.dispatch(command);
                pressed.set(None);
            });
        })
    };
    let ask = |health: Option<Health>| {
        let asked = asked.setter();
        move || asked.set(health)
    };
    let about = format!("forecast-{id}");
    let option = |health: Health, icon: &'static str, key: &'static str| {
        let on = present == health;
        let word = ui::health_word(health);
        let (over, focus) = (ask(Some(health)), ask(Some(health)));
        let about = (*asked == Some(health)).then(|| about.clone());
        html! {
            <button type="button" role="radio" class={health.as_str()} aria-label={word.clone()} title={format!("{word} ({key})")} aria-checked={on.to_string()}
                aria-keyshortcuts={key} aria-describedby={about} tabindex={if on { "0" } else { "-1" }} onclick={press(health)}
                onmouseenter={Callback::from(move |_: MouseEvent| over())} onfocus={Callback::from(move |_: FocusEvent| focus())}>
                { ui::icon(icon) }<span>{ word }</span>
            </button>
        }
    };
    let label = say(keys::HEALTH_OF).name("broker", id).text();
    let (leave, blur) = (ask(None), ask(None));
    html! {
        <div class="health" role="radiogroup" aria-label={label} onmouseleave={Callback::from(move |_: MouseEvent| leave())}
            onfocusout={Callback::from(move |_: FocusEvent| blur())}>
            { option(Health::Alive, "check", "A") }
            { option(Health::Draining, "half", "D") }
            { option(Health::Dead, "x", "X") }
            if let Some(text) = &*forecast { <p class="forecast" role="tooltip" id={about}>{ text }</p> }
        </div>
    }
}

/// What another health of this broker would move, as a sentence; `None`: it has that health, or there
/// are too many groups to try it out while somebody waits.
fn forecast(state: &State, id: &str, health: Health) -> Option<String> {
    let scene = &state.scene.0;
    if scene.card(id)?.health == health || scene.chips.len() > TRIED_MAX {
        return None;
    }
    let turnover = state.model.turnover_of(id, health)?;
    if turnover.moved == 0 {
        return Some(t(keys::WOULD_STAY));
    }
    let mut gains = turnover.brokers;
    gains.retain(|own| own.gained > 0);
    gains.sort_by_key(|broker| Reverse(broker.gained));
    let gains = gains.iter().map(|own| {
        let to = say(keys::WOULD_MOVE_TO).count("count", own.gained);
        to.name("broker", &own.broker).text()
    });
    let sentence = say(keys::WOULD_MOVE).count("count", turnover.moved);
    Some(
        sentence
            .name("brokers", &gains.collect::<Vec<_>>().join(", "))
            .text(),
    )
}

/// The health that this broker is about to have.
fn waiting(state: &State, card: &Card) -> Option<Health> {
    let waiting = state.waiting.iter().rev();
    waiting
        .filter_map(|action| match &**action {
            Action::Do(UserCommand::Health(id, health)) if *id == card.id => Some(*health),
            _ => None,
        })
        .next()
}

/// Groups up to which another health is tried out when somebody points at it.
const TRIED_MAX: usize = 10_000;

#[cfg(test)]
mod tests {
    use super::*;
    use crate::app::model::Model;

    #[test]
    fn a_health_says_what_it_would_move_and_moves_it() {
        let mut state = State::new(Model::demo());
        let told = |state: &State, health| forecast(state, "kaas-2", health);
        assert_eq!(
            told(&state, Health::Dead).unwrap(),
            "19 groups would move: 10 to kaas-4, 9 to kaas-0."
        );
        assert_eq!(told(&state, Health::Alive), None);
        let command = UserCommand::Health("kaas-2".into(), Health::Dead);
        state = state.change(|model| model.push(command, false));
        assert_eq!(state.scene.0.totals.moved, 19);
    }
}
