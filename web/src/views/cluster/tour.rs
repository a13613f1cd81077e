//! The tour: it follows one group of the example cluster through hash, fallback, pin, sweep and rebalance.

use orrery::assignment::Health;
use orrery::scenario::Flavor;
use orrery::session::{ActionKind, Edit, Run, SceneGroup};
use yew::prelude::*;

use super::state::{Selection, Setting};
use crate::app::Open;
use crate::app::document::{Document, DocumentAction};
use crate::app::messages::{Key, keys, say, t};
use crate::app::route::{Navigation, Route};
use crate::platform::dom;

/// The example cluster with the first page of the tour.
pub fn start() -> Open {
    let route = Route::default()
        .after(select_group())
        .after(Setting::Tour(Some(1)).into());
    Open {
        document: Document::example(),
        route,
    }
}

fn select_group() -> Navigation {
    Navigation::Select(Some(Selection::Group(GROUP.into())))
}

#[derive(PartialEq, Properties)]
pub struct TourProps {
    pub document: Document,
    /// From 1.
    pub page: usize,
    pub on_action: Callback<DocumentAction>,
    pub on_navigate: Callback<Navigation>,
    pub on_restart: Callback<()>,
}

/// Each page explains what the cluster shows. Its button makes the edits that the next page explains.
#[component]
pub fn Tour(props: &TourProps) -> Html {
    let button = use_node_ref();
    let is_at_start = props.page == 1 && subject(&props.document).is_some();
    use_effect_with(
        (is_at_start, props.on_navigate.clone()),
        |(is_at_start, on_navigate)| {
            if *is_at_start {
                on_navigate.emit(select_group());
            }
        },
    );
    use_effect_with(button.clone(), |button| {
        let button = button.clone();
        // The inspector opens in the same render and takes the focus first.
        wasm_bindgen_futures::spawn_local(async move { dom::focus_node(&button) });
        || dom::restore_focus(None)
    });
    let number = props.page.clamp(1, PAGES.len());
    let page = &PAGES[number - 1];
    let (text, label, on_next) =
        match subject(&props.document).map(|(run, group)| (page.edits)(run, group)) {
            None => (
                keys::TOUR_NEEDS_EXAMPLE,
                keys::TOUR_RESTART,
                props.on_restart.clone(),
            ),
            Some(None) => (
                page.text,
                keys::TOUR_NEXT,
                advance(props, number, Vec::new()),
            ),
            Some(Some(edits)) => (page.text, page.button, advance(props, number, edits)),
        };
    let with_names = |key| {
        say(key)
            .name("group", GROUP)
            .name("broker", BROKER)
            .name("target", PIN_TARGET)
    };
    let on_end = {
        // The sweep page switches manual mode on.
        let edits = props
            .document
            .is_manual()
            .then_some(Edit::SetManual(false))
            .filter(|_| [keys::TOUR_SWEEP, keys::TOUR_REBALANCE].contains(&page.title));
        advance(props, PAGES.len(), edits.into_iter().collect())
    };
    html! {
        <section class="cluster-tour" aria-label={t(keys::TOUR_NAME)}>
            <div aria-live="polite" aria-atomic="true">
                <h2>{ say(keys::TOUR_HEADING).count("number", number).count("total", PAGES.len()).arg("title", t(page.title)).text() }</h2>
                <p id="tour-text">{ with_names(text).html() }</p>
                if number == 1 && text == page.text { <p>{ t(keys::TOUR_RECENT) }</p> }
            </div>
            <div class="cluster-tour-buttons">
                <button ref={button.clone()} type="button" class="btn primary" aria-describedby="tour-text" onclick={on_next.reform(|_| ())}>{ with_names(label).text() }</button>
                if number > 1 {
                    <button type="button" class="btn ghost small" onclick={go_back(props, number - 1, button.clone())}>{ t(keys::TOUR_PREVIOUS) }</button>
                }
                if number < PAGES.len() {
                    <button type="button" class="btn ghost small" onclick={on_end.reform(|_| ())}>{ t(keys::TOUR_END) }</button>
                }
            </div>
        </section>
    }
}

/// The tour's group, if the document has everything that the tour names.
fn subject(document: &Document) -> Option<(&Run, &SceneGroup)> {
    let run = document.run(Flavor::Kaas)?;
    let scene = run.scene();
    scene.broker(BROKER).and(scene.broker(PIN_TARGET))?;
    Some((run, scene.group(GROUP)?))
}

/// Makes the edits and shows the page after `number`, or ends the tour.
fn advance(props: &TourProps, number: usize, edits: Vec<Edit>) -> Callback<()> {
    let (on_action, on_navigate) = (props.on_action.clone(), props.on_navigate.clone());
    Callback::from(move |()| {
        for edit in &edits {
            on_action.emit(edit.clone().into());
        }
        on_navigate.emit(Setting::Tour((number < PAGES.len()).then_some(number + 1)).into());
    })
}

/// Returns to the page `number`, and undoes the edits made since its button was pressed.
fn go_back(props: &TourProps, number: usize, next_button: NodeRef) -> Callback<MouseEvent> {
    let (on_action, on_navigate) = (props.on_action.clone(), props.on_navigate.clone());
    let mut actions = props.document.actions().iter().rev();
    let first = actions.position(|action| (PAGES[number - 1].is_first_edit)(&action.kind));
    Callback::from(move |_| {
        dom::focus_node(&next_button);
        for _ in 0..first.map_or(0, |later| later + 1) {
            on_action.emit(DocumentAction::Undo);
        }
        on_navigate.emit(Setting::Tour(Some(number)).into());
    })
}

struct Page {
    title: Key,
    text: Key,
    button: Key,
    /// The button's edits, or `None` if the user has already made them on the cluster.
    edits: fn(&Run, &SceneGroup) -> Option<Vec<Edit>>,
    /// Recognises the first of those edits among the actions.
    is_first_edit: fn(&ActionKind) -> bool,
}

const PAGES: [Page; 6] = [
    Page {
        title: keys::TOUR_HASH,
        text: keys::TOUR_HASH_TEXT,
        button: keys::TOUR_HASH_BUTTON,
        is_first_edit: |kind| *kind == ActionKind::Kill(BROKER.into()),
        edits: |run, _| (!is_broker_dead(run)).then(|| vec![Edit::Kill(BROKER.into())]),
    },
    Page {
        title: keys::TOUR_FALLBACK,
        text: keys::TOUR_FALLBACK_TEXT,
        button: keys::TOUR_FALLBACK_BUTTON,
        is_first_edit: |kind| *kind == ActionKind::Start(BROKER.into()),
        edits: |run, _| is_broker_dead(run).then(|| vec![Edit::Start(BROKER.into())]),
    },
    Page {
        title: keys::TOUR_PIN,
        text: keys::TOUR_PIN_TEXT,
        button: keys::TOUR_PIN_BUTTON,
        is_first_edit: |kind| *kind == ActionKind::SetManual(true),
        edits: |_, group| Some(pin_without_sweep(group)),
    },
    Page {
        title: keys::TOUR_SWEEP,
        text: keys::TOUR_SWEEP_TEXT,
        button: keys::TOUR_SWEEP_BUTTON,
        is_first_edit: |kind| *kind == ActionKind::Sweep,
        edits: |_, _| Some(vec![Edit::Sweep]),
    },
    Page {
        title: keys::TOUR_REBALANCE,
        text: keys::TOUR_REBALANCE_TEXT,
        button: keys::TOUR_REBALANCE_BUTTON,
        is_first_edit: |kind| *kind == ActionKind::SetManual(false),
        edits: |_, group| {
            Some(vec![
                Edit::SetManual(false),
                Edit::AddConsumers {
                    group: group.id.clone(),
                    count: 1,
                    settings: None,
                },
            ])
        },
    },
    Page {
        title: keys::TOUR_STATES,
        text: keys::TOUR_STATES_TEXT,
        button: keys::TOUR_FINISH,
        is_first_edit: |_| false,
        edits: |_, _| Some(Vec::new()),
    },
];

fn is_broker_dead(run: &Run) -> bool {
    run.scene()
        .broker(BROKER)
        .is_some_and(|broker| broker.health == Health::Dead)
}

fn pin_without_sweep(group: &SceneGroup) -> Vec<Edit> {
    let pin = Edit::Pin {
        groups: vec![group.id.clone()],
        broker: Some(PIN_TARGET.into()),
    };
    vec![Edit::SetManual(true), pin, Edit::Read(None)]
}

const GROUP: &str = "search";
/// The broker in the hash slot of [`GROUP`].
const BROKER: &str = "kaas-1";
const PIN_TARGET: &str = "kaas-0";
