//! A running cluster with its consumers: who notices what, when, and what it costs.

mod bill;
mod column;
mod log;
pub mod scene;
pub mod timeline;

use std::cell::{Cell, RefCell};
use std::rc::Rc;

use gloo::timers::callback::Interval;
use orrery::scenario::{self, Flavor, SETTLE_MS, Stride};
use yew::prelude::*;

use super::timeline::transport::times;
use crate::app::Shared;
use crate::app::messages::{Key, keys, say, t};
use crate::app::shell::app;
use crate::app::state::{Action, Asked};
use crate::platform::browser;
use crate::views::cluster::model::story::{self, Change, PACES, Story, Turn, Version};
use crate::widgets::same::Same;
use crate::widgets::ui;

/// What the parts of this view get.
#[derive(Clone, PartialEq, Properties)]
pub struct Props {
    /// The story, compared by pointer.
    pub story: Told,
    /// Where turns go.
    pub dispatch: UseReducerDispatcher<Story>,
}

/// The story, compared by pointer.
pub type Told = Same<Story>;

impl Props {
    /// A callback that takes one turn, whatever the event says.
    pub fn on<E: 'static>(&self, turn: Turn) -> Callback<E> {
        let dispatch = self.dispatch.clone();
        Callback::from(move |_| dispatch.dispatch(turn.clone()))
    }

    /// A callback that changes the story.
    pub fn change<E: 'static>(&self, change: Change) -> Callback<E> {
        let props = self.clone();
        Callback::from(move |_| props.changes(&change))
    }

    /// Changes the story: another version comes into being.
    pub fn changes(&self, change: &Change) {
        let (shown, now) = (self.story.shown, self.story.now());
        let is_longer = *change == Change::Longer;
        match self.story.changed(change) {
            Ok((version, end)) => {
                play(
                    version,
                    end,
                    self.dispatch.clone(),
                    move |version| match is_longer {
                        true => Turn::Extend(shown, version),
                        false => Turn::Add(version, now),
                    },
                )
            }
            Err(problem) => self.dispatch.dispatch(Turn::Refuse(Some(problem))),
        }
    }
}

/// The view.
#[component]
pub fn Running(shared: &Shared) -> Html {
    let reducer = use_reducer(|| LAST.with_borrow(Clone::clone));
    let props = Props {
        story: Same(Rc::new((*reducer).clone())),
        dispatch: reducer.dispatcher(),
    };
    use_effect_with(props.story.clone(), |story| {
        LAST.set((**story).clone());
    });
    // What a link, a file or another view hands over takes the place of what was there.
    use_effect_with(shared.state.story.clone(), {
        let (dispatch, is_empty) = (props.dispatch.clone(), props.story.versions.is_empty());
        move |asked| match asked {
            Some(asked) if OPENED.replace(asked.number) != asked.number => open(asked, &dispatch),
            None if is_empty => open_example(&dispatch),
            _ => {}
        }
    });
    // What cannot be opened leaves the example, and says why.
    let is_refused = props.story.versions.is_empty() && props.story.problem.is_some();
    use_effect_with(is_refused, {
        let dispatch = props.dispatch.clone();
        move |is_refused| {
            if *is_refused {
                open_example(&dispatch);
            }
        }
    });
    // For links, and for the time after this tab.
    let text = use_memo(props.story.version().cloned(), |version| {
        let version = version.as_ref()?;
        Some(Rc::<str>::from(version.playback.scenario().to_text()))
    });
    use_effect_with((text, props.story.now(), props.story.playing), {
        let dispatch = shared.dispatch.clone();
        move |(text, now, playing)| {
            if let (Some(text), false) = (&**text, playing) {
                dispatch.dispatch(Action::Told(text.clone(), *now));
            }
        }
    });
    use_effect_with((props.story.playing, props.story.pace), {
        let dispatch = props.dispatch.clone();
        move |(playing, pace)| {
            let pace = PACES.get(*pace).copied().unwrap_or(100);
            let tick = move || dispatch.dispatch(Turn::Tick);
            let timer = playing.then(|| Interval::new(TICK_MS * 100 / pace, tick));
            move || drop(timer)
        }
    });
    let story = &props.story;
    html! {
        <main id="main" class="vmain run" tabindex="-1" aria-label={t(keys::RUN)}>
            <div class="vhead">
                <div>
                    <h1>{ story.version().map(|version| version.playback.scenario().head.title.clone()) }</h1>
                    <p>{ t(keys::RUN_ABOUT) }</p>
                </div>
                { systems(&props) }
            </div>
            { app::notice(shared) }
            if let Some(problem) = &story.problem { <div class="alert" role="alert">{ ui::icon("err") }<span>{ problem }</span></div> }
            if let Some(version) = story.version() {
                { versions(&props) }
                <div class="rg">
                    <column::Column ..props.clone() />
                    <section class="rmain" aria-label={t(keys::RUN_NOW)}>
                        { player(&props) }
                        <scene::Scene playback={version.playback.clone()} at={story.at} selected={story.selected.clone()} dispatch={props.dispatch.clone()} changes={Some(props.clone())} />
                        { tapes(&props, version) }
                    </section>
                    <aside class="rside" aria-label={t(keys::RUN_COST)}>
                        <bill::Impact ..props.clone() />
                        <log::Log ..props.clone() />
                    </aside>
                </div>
            }
            if let Some(now) = story.busy {
                <div class="prog" role="status">
                    { say(keys::RUN_BUSY).name("time", &ui::clock(now)).text() }
                    <button type="button" class="btn sm" onclick={Callback::from({
                        let dispatch = props.dispatch.clone();
                        move |_: MouseEvent| {
                            PLAYS.set(PLAYS.get() + 1);
                            dispatch.dispatch(Turn::Busy(None));
                        }
                    })}>{ t(keys::CANCEL) }</button>
                </div>
            }
        </main>
    }
}

/// The tape of the version that is shown, and below it that of the other one at the same moment.
fn tapes(props: &Props, shown: &Version) -> Html {
    let (story, onseek) = (&props.story, props.dispatch_seek());
    let other = story.other();
    let name = |version: usize| other.is_some().then(|| letter(version));
    let beside = other.map(|other| other.playback.clone());
    html! {
        <>
            <timeline::Timeline name={name(story.shown)} playback={shown.playback.clone()} other={beside} at={story.at} between={story.between} selected={story.selected.clone()} {onseek}
                onmoment={props.to_moment()} />
            if let (Some(other), Some(against)) = (other, story.against) {
                <timeline::Timeline name={name(against)} playback={other.playback.clone()} other={shown.playback.clone()} at={other.playback.frames_by(story.now())} between={story.now()} selected={story.selected.clone()}
                    onseek={props.seek_by(other)} onmoment={props.to_moment()} />
            }
        </>
    }
}

impl Props {
    /// Goes to the same moment as that after so many frames of another version.
    fn seek_by(&self, other: &Version) -> Callback<u32> {
        let (dispatch, other, shown) = (
            self.dispatch.clone(),
            other.clone(),
            self.story.version().cloned(),
        );
        Callback::from(move |frames| {
            if let Some(shown) = &shown {
                dispatch.dispatch(Turn::Seek(
                    shown.playback.frames_by(other.playback.time(frames)),
                ));
            }
        })
    }

    fn to_moment(&self) -> Callback<u64> {
        let dispatch = self.dispatch.clone();
        Callback::from(move |at| dispatch.dispatch(Turn::Moment(at)))
    }

    fn dispatch_seek(&self) -> Callback<u32> {
        let dispatch = self.dispatch.clone();
        Callback::from(move |at| dispatch.dispatch(Turn::Seek(at)))
    }
}

/// kaas or Kafka: the other one plays the same story.
fn systems(props: &Props) -> Html {
    let Some(version) = props.story.version() else {
        return Html::default();
    };
    let present = version.playback.scenario().head.flavor;
    let choice = |flavor: Flavor| {
        let on = present == flavor;
        let onclick = match on {
            true => Callback::noop(),
            false => props.change(Change::Twin),
        };
        html! { <button type="button" role="radio" aria-checked={on.to_string()} {onclick}>{ t(story::system(flavor)) }</button> }
    };
    html! {
        <span class="seg" role="radiogroup" aria-label={t(keys::RUN_SYSTEM)} title={t(keys::RUN_SYSTEM_HINT)}>
            { choice(Flavor::Kaas) }{ choice(Flavor::Kafka) }
        </span>
    }
}

/// How the story went, and how it would have gone.
fn versions(props: &Props) -> Html {
    let story = &props.story;
    if story.versions.len() < 2 {
        return Html::default();
    }
    html! {
        <div class="row vers" role="radiogroup" aria-label={t(keys::RUN_VERSIONS)}>
            { for story.versions.iter().enumerate().map(|(at, version)| {
                let (on, compared) = (at == story.shown, story.against == Some(at));
                html! {
                    <button key={at} type="button" role="radio" class={classes!("toggle", compared.then_some("vs"))} aria-checked={on.to_string()} onclick={props.on(Turn::Show(at))}>
                        <b>{ letter(at) }</b>{ ui::name(&version.name) }
                    </button>
                }
            }) }
        </div>
    }
}

/// What a version is called in tables.
pub fn letter(version: usize) -> String {
    let letter = u32::try_from(version)
        .ok()
        .and_then(|at| char::from_u32(u32::from('A') + at));
    letter
        .filter(char::is_ascii_uppercase)
        .map_or_else(|| (version + 1).to_string(), String::from)
}

/// Goes through the story.
fn player(props: &Props) -> Html {
    let story = &props.story;
    let Some(version) = story.version() else {
        return Html::default();
    };
    let button = |id: &'static str, icon: &'static str, label: Key, turn: Turn| {
        html! { <button type="button" {id} class="btn icon ghost" aria-label={t(label)} title={t(label)} onclick={props.on(turn)}>{ ui::icon(icon) }</button> }
    };
    let play = match story.playing {
        true => ("pause", keys::PAUSE),
        false => ("play", keys::PLAY),
    };
    let strides = [
        (Stride::Frame, keys::STRIDE_FRAME),
        (Stride::Request, keys::STRIDE_REQUEST),
        (Stride::Timer, keys::STRIDE_TIMER),
        (Stride::State, keys::STRIDE_STATE),
        (Stride::Rebalance, keys::STRIDE_REBALANCE),
    ];
    let chosen = picked(props, move |at| {
        strides.get(at).map(|(stride, _)| Turn::Stride(*stride))
    });
    let pace = picked(props, |at| Some(Turn::Pace(at)));
    html! {
        <div class="rplay" role="group" aria-label={t(keys::STRIDE)}>
            { button("story-first", "first", keys::FIRST_STEP, Turn::Seek(0)) }
            { button("story-back", "stepb", keys::STEP_BACK, Turn::Go(false)) }
            { button("story-play", play.0, play.1, Turn::Toggle) }
            { button("story-on", "stepf", keys::STEP_FORWARD, Turn::Go(true)) }
            { button("story-last", "last", keys::LAST_STEP, Turn::Seek(version.playback.len())) }
            <label class="stride"><span class="vh">{ t(keys::STRIDE) }</span>
                <select class="btn sm" onchange={chosen}>
                    { for strides.iter().map(|(stride, label)| html! { <option selected={*stride == story.stride}>{ t(*label) }</option> }) }
                </select>
            </label>
            <label class="stride"><span class="vh">{ t(keys::PACE) }</span>
                <select class="btn sm" onchange={pace}>
                    { for PACES.iter().enumerate().map(|(at, percent)| html! { <option selected={at == story.pace}>{ times(*percent) }</option> }) }
                </select>
            </label>
            <b class="mono">{ ui::clock(story.now()) }</b>
            <span class="dim">{ say(keys::RUN_OF).name("time", &ui::clock(version.playback.end())).text() }</span>
            <button type="button" class="btn sm" onclick={props.change(Change::Longer)}>{ t(keys::RUN_LONGER) }</button>
        </div>
    }
}

/// Makes a turn of the place that somebody chose in a list.
fn picked(props: &Props, turn: impl Fn(usize) -> Option<Turn> + 'static) -> Callback<Event> {
    let dispatch = props.dispatch.clone();
    Callback::from(move |event: Event| {
        let field = event.target_dyn_into::<web_sys::HtmlSelectElement>();
        let at = field.and_then(|field| usize::try_from(field.selected_index()).ok());
        if let Some(turn) = at.and_then(&turn) {
            dispatch.dispatch(turn);
        }
    })
}

fn open_example(dispatch: &UseReducerDispatcher<Story>) {
    start(story::example(), None, dispatch);
}

/// Puts a scenario on the stage of this view.
fn open(asked: &Asked, dispatch: &UseReducerDispatcher<Story>) {
    start(scenario::parse(&asked.text), asked.at, dispatch);
}

/// Plays a scenario and shows it at virtual time `at`, or shows its error.
fn start(
    parsed: Result<scenario::Scenario, scenario::ScenarioError>,
    at: Option<u64>,
    dispatch: &UseReducerDispatcher<Story>,
) {
    let playback = parsed.map_err(|error| error.to_string());
    let playback = playback.and_then(|scenario| {
        scenario::Playback::start(scenario).map_err(|error| error.to_string())
    });
    match playback {
        Ok(playback) => {
            let last = playback.scenario().steps.last().map_or(0, |step| step.at);
            let version = Version::new(&t(keys::STORY_TOLD), playback);
            let end = (last + SETTLE_MS).max(at.unwrap_or_default());
            play(version, end, dispatch.clone(), move |version| {
                Turn::Open(version, at)
            });
        }
        Err(problem) => dispatch.dispatch(Turn::Refuse(Some(problem))),
    }
}

/// Plays a version up to a virtual ms: at once if that is soon done, else piece by piece, so that the page lives on.
fn play(
    version: Version,
    end: u64,
    dispatch: UseReducerDispatcher<Story>,
    done: impl FnOnce(Version) -> Turn + 'static,
) {
    PLAYS.set(PLAYS.get() + 1);
    let playback = Rc::unwrap_or_clone(version.playback.0);
    piece(
        Piece {
            playback,
            name: version.name,
            end,
            dispatch,
            play: PLAYS.get(),
        },
        AT_ONCE,
        done,
    );
}

/// A version that is being played.
struct Piece {
    playback: scenario::Playback,
    name: Rc<str>,
    end: u64,
    dispatch: UseReducerDispatcher<Story>,
    /// Its number in [`PLAYS`].
    play: u32,
}

fn piece(mut piece: Piece, instants: u64, done: impl FnOnce(Version) -> Turn + 'static) {
    match piece.playback.advance(piece.end, instants) {
        Ok(true) => {
            let version = Version::new(&piece.name, piece.playback);
            piece.dispatch.dispatch(done(version));
        }
        Ok(false) => {
            piece
                .dispatch
                .dispatch(Turn::Busy(Some(piece.playback.end())));
            browser::after_paint(move || {
                // Somebody has stopped it, or wants another one.
                if PLAYS.get() == piece.play {
                    self::piece(piece, PIECE, done);
                }
            });
        }
        Err(error) => piece
            .dispatch
            .dispatch(Turn::Refuse(Some(error.to_string()))),
    }
}

thread_local! {
    /// Outlives a look at another view.
    static LAST: RefCell<Story> = RefCell::default();
    /// The number of the last story that was handed over.
    static OPENED: Cell<u32> = const { Cell::new(0) };
    /// How many versions have begun to be played.
    static PLAYS: Cell<u32> = const { Cell::new(0) };
}

/// Instants played before the page says that it takes a while, and between two of its pictures.
const AT_ONCE: u64 = 20_000;
const PIECE: u64 = 3_000;
/// How long each moment is shown while the story plays.
const TICK_MS: u32 = 700;
