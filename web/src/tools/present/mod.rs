//! Presents a walkthrough in the whole window: the document's own, or a built-in one.

mod built_in;
mod editor;
mod figure;
mod frame;
mod make;
mod overview;
mod print;
mod question;
mod runs;

use std::rc::Rc;

use orrery_content::BuiltIn;
use orrery_pictures::walkthrough::ShownStep;
pub use orrery_pictures::walkthrough::plain;
use orrery_review::Picture;
use yew::prelude::*;

pub use self::built_in::{PresentBuiltIn, opened};
use self::editor::Editor;
pub use self::figure::Figures;
use self::figure::StepFigure;
pub use self::make::{start, worded};
use self::print::Printout;
use self::question::Question;
use crate::app::Open;
use crate::app::commands::{Command, use_commands};
use crate::app::document::{Document, DocumentAction};
use crate::app::messages::{keys, locale, t};
use crate::app::route::{Navigation, Route};
use crate::app::share::screen::{Screen, use_screen};
use crate::platform::dom;
use crate::widgets::same::Same;
use crate::widgets::ui::flowing;

#[derive(Clone, PartialEq, Properties)]
pub struct PresenterProps {
    /// It has at least one step.
    pub document: Document,
    pub route: Route,
    #[prop_or_default]
    pub built_in: Option<BuiltIn>,
    /// The user's document, if `document` has slides that a view has made of it. Links and files get this one,
    /// so that they make those slides again.
    #[prop_or_default]
    pub own: Option<Document>,
    /// One for each step, if a view has computed them.
    #[prop_or_default]
    pub pictures: Option<Same<Vec<Picture>>>,
    /// Set if `document` is the page's own, which the user can edit.
    #[prop_or_default]
    pub on_action: Option<Callback<DocumentAction>>,
    pub on_navigate: Callback<Navigation>,
    pub on_open: Callback<Open>,
}

impl PresenterProps {
    fn count(&self) -> usize {
        self.document.walkthrough().len()
    }

    /// From 0.
    fn index(&self) -> usize {
        self.route.step.unwrap_or(1).clamp(1, self.count()) - 1
    }

    fn is_editing(&self) -> bool {
        self.route.edits_step && self.on_action.is_some()
    }

    fn go_to(&self, index: usize) -> Callback<()> {
        let step = index.min(self.count() - 1) + 1;
        self.on_navigate.reform(move |()| Navigation::Step(step))
    }
}

#[component]
pub fn Presenter(props: &PresenterProps) -> Html {
    let (document, index) = (&props.document, props.index());
    let compared = runs::use_compared(document, props.pictures.clone());
    let shown =
        use_memo((document.clone(), index, compared.clone()), |(document, index, compared)| {
            compared.as_ref().map(|compared| compared.show(document, *index).map(Same::new))
        });
    use_screen(compared.clone().map_or(Screen::Pending, |compared| {
        let document = document.clone();
        Screen::Slides(Rc::new(move || compared.show_all(&document)))
    }));
    use_commands(keys::PRESENT_NAME, {
        let props = props.clone();
        move || commands(&props)
    });
    use_effect_with((), |()| dom::focus(".present-next"));
    let step = Option::as_ref(&shown).and_then(|shown| shown.as_ref().ok());
    let previous = index.checked_sub(1).map(|index| document.walkthrough()[index].clone());
    let is_beside = !props.is_editing();
    html! {
        <div class="present">
            { frame::bar(props, step.map(|step| &**step)) }
            <div class="present-columns">
                <section class={classes!("present-step", is_beside.then_some("beside"))} aria-label={t(keys::PRESENT_NAME)}>
                    <div class="present-words">
                        <div class="present-caption" aria-live="polite" aria-atomic="true">{ match &*shown {
                            Some(Ok(step)) => caption(step),
                            Some(Err(problem)) => html! { <><h1>{ t(keys::PRESENT_PROBLEM) }</h1><p class="callout err" role="alert">{ problem }</p></> },
                            None => html! { <h1>{ t(keys::PLAN_SIMULATING) }</h1> },
                        } }</div>
                        if let Some(step) = step.filter(|step| !step.step.answers.is_empty()) {
                            <Question document={document.clone()} shown={step.clone()} built_in={props.built_in} />
                        }
                        { frame::remedy(props) }
                    </div>
                    if let Some(step) = step {
                        <StepFigure {index} shown={step.clone()} {previous} plays={!props.is_editing()} />
                    }
                </section>
                if props.is_editing() { <Editor presenter={props.clone()} shown={step.cloned()} compared={compared.clone()} /> }
            </div>
            <Printout document={document.clone()} {compared} />
        </div>
    }
}

fn caption(step: &ShownStep) -> Html {
    /// A title with more bytes is set smaller, so that it leaves room for the text. A Chinese character has more
    /// bytes, and is also wider.
    const LARGE_TITLE_MAX: usize = 150;

    let title = step.title(locale());
    let is_long = title.len() > LARGE_TITLE_MAX;
    html! {
        <>
            <h1 class={classes!(is_long.then_some("long"))}>{ flowing(&title) }</h1>
            if let Some(notice) = step.outdated_notice(locale()) { <p class="callout warn">{ notice }</p> }
            for paragraph in step.paragraphs(locale()) { <p>{ flowing(&paragraph) }</p> }
            if let Some(warning) = step.warning(locale()) { <p><span class="pill warn">{ warning }</span></p> }
        </>
    }
}

fn commands(props: &PresenterProps) -> Vec<Command> {
    let index = props.index();
    vec![
        Command::new(t(keys::PRESENT_NEXT), props.go_to(index + 1))
            .keys(&["ArrowRight", "PageDown"]),
        Command::new(t(keys::PRESENT_BACK), props.go_to(index.saturating_sub(1)))
            .keys(&["ArrowLeft", "PageUp"]),
        Command::new(t(keys::PRESENT_CLOSE), props.on_navigate.reform(|()| Navigation::Leave))
            .keys(&["Esc"]),
    ]
}
