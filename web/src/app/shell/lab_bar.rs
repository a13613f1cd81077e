//! The bar above a running lab. It also keeps the document up to date.

use gloo::timers::callback::Timeout;
use orrery_model::base::duration;
use yew::prelude::*;

use super::lab_drill;
use crate::app::document::DocumentAction;
use crate::app::lab::{Lab, Recording};
use crate::app::messages::{Locale, keys, say, t};
use crate::app::open::Opener;
use crate::app::{notice, open, progress};
use crate::platform::{browser, dom};
use crate::widgets::same::Same;

/// The pause between two updates.
const POLL_MS: u32 = 300;

#[derive(PartialEq, Properties)]
pub struct LabBarProps {
    pub lab: Same<Lab>,
    /// Whether the user has moved to an earlier time.
    pub shows_past: bool,
    /// Renders the bar again when the language changes.
    pub locale: Locale,
    pub on_action: Callback<DocumentAction>,
    pub opener: Opener,
}

#[component]
pub fn LabBar(props: &LabBarProps) -> Html {
    let failure = use_updates(props.lab.clone(), props.on_action.clone());
    let (tone, state) = match (&failure, props.shows_past) {
        (Some(_), _) => ("err", keys::LAB_DISCONNECTED),
        (None, true) => ("warn", keys::LAB_PAST),
        (None, false) => ("ok", keys::LAB_LIVE),
    };
    html! {
        <>
            <section class="row lab-bar" aria-label={t(keys::LAB_TITLE)}>
                <span class={classes!("pill", tone)} role="status">{ t(state) }</span>
                if let Some(reason) = failure {
                    <span role="alert">{ reason }</span>
                } else {
                    <span>{ t(keys::LAB_IN_MEMORY) }</span>
                    <code class="lab-servers">
                        { "bootstrap.servers=" }
                        for address in props.lab.bootstrap_servers.split_inclusive(',') { <wbr />{ address } }
                    </code>
                    { buttons(props) }
                }
            </section>
            if let Some((drill, status)) = &props.lab.drill { { lab_drill::view(drill, status.get()) } }
        </>
    }
}

fn buttons(props: &LabBarProps) -> Html {
    let on_live = props.on_action.reform(|_| {
        dom::focus("main");
        DocumentAction::SeekTime(u64::MAX)
    });
    let servers = props.lab.bootstrap_servers.clone();
    let on_address = move |_| browser::copy(servers.clone());
    let lab = props.lab.clone();
    let on_save = move |_| save(lab.clone());
    let (lab, opener) = (props.lab.clone(), props.opener.clone());
    let on_copy = move |_| open_copy(lab.clone(), &opener);
    html! {
        <div class="row">
            if props.shows_past {
                <button type="button" class="btn small primary" onclick={on_live}>{ t(keys::LAB_BACK_TO_LIVE) }</button>
            }
            <button type="button" class="btn small" onclick={on_address}>{ t(keys::LAB_COPY_ADDRESS) }</button>
            <button type="button" class="btn small ghost" onclick={on_save}>{ t(keys::LAB_SAVE) }</button>
            <button type="button" class="btn small ghost" title={t(keys::LAB_OPEN_COPY_HINT)} onclick={on_copy}>{ t(keys::LAB_OPEN_COPY) }</button>
        </div>
    }
}

/// Fetches one update after another, until one fails. Returns the reason then.
#[hook]
fn use_updates(lab: Same<Lab>, on_action: Callback<DocumentAction>) -> Option<String> {
    let rounds = use_state(|| Ok::<u64, String>(0));
    let setter = rounds.setter();
    use_effect_with((*rounds).clone().ok(), move |round| {
        let timer = round.map(|round| {
            let update = async move {
                let latest = lab.latest().await;
                setter.set(latest.map(|session| {
                    on_action.emit(DocumentAction::Follow(Same::new(session)));
                    round + 1
                }));
            };
            Timeout::new(POLL_MS, || wasm_bindgen_futures::spawn_local(update))
        });
        move || drop(timer)
    });
    (*rounds).clone().err()
}

fn save(lab: Same<Lab>) {
    progress::spawn(async move |_| {
        let recording = lab.recording().await?;
        browser::download("lab.json", "application/json", &recording.text);
        incomplete(&recording).into_iter().for_each(notice::info);
        Ok(())
    });
}

fn open_copy(lab: Same<Lab>, opener: &Opener) {
    opener.load(async move |task| {
        let recording = lab.recording().await?;
        let loaded = open::scenario(&recording.text, task).await?;
        Ok(loaded.with_notice(incomplete(&recording)))
    });
}

fn incomplete(recording: &Recording) -> Option<String> {
    let sentence =
        say(keys::LAB_INCOMPLETE).count("seconds", duration::seconds_passed(recording.ends_at));
    (!recording.complete).then(|| sentence.text())
}
