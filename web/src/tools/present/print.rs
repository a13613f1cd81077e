//! Every step on a page of its own, while the browser prints.

use gloo::events::EventListener;
use gloo::utils::window;
use orrery_figure::Frame;
use orrery_pictures::walkthrough::export::SIZE;
use yew::prelude::*;

use super::caption;
use super::figure::{Figures, in_place_of_figure};
use super::runs::Compared;
use crate::app::document::Document;
use crate::app::messages::locale;
use crate::widgets::same::Same;

/// The printable area of a landscape page, in pixels, below the caption.
const PAPER: (f64, f64) = (940.0, 500.0);
/// That area assumes this many paragraphs. Each further one takes a line of it, up to a limit.
const USUAL_PARAGRAPHS: usize = 3;
const FURTHER_PARAGRAPHS_MAX: usize = 10;
const PARAGRAPH_HEIGHT: f64 = 28.0;

#[derive(PartialEq, Properties)]
pub struct PrintoutProps {
    pub document: Document,
    pub compared: Option<Compared>,
}

#[component]
pub fn Printout(PrintoutProps { document, compared }: &PrintoutProps) -> Html {
    let is_printing = use_state_eq(|| false);
    use_memo(is_printing.setter(), |setter| {
        [("beforeprint", true), ("afterprint", false)].map(|(event, is_printing)| {
            let setter = setter.clone();
            EventListener::new(&window(), event, move |_| setter.set(is_printing))
        })
    });
    let Some(compared) = compared.as_ref().filter(|_| *is_printing) else {
        return Html::default();
    };
    let page = |index| match compared.show(document, index) {
        Ok(shown) => {
            let frame = Frame { width: SIZE.0, height: SIZE.1, locale: locale() };
            let drawn = shown.draw(frame, &Vec::from_iter(0..shown.run_count()));
            let warnings = [shown.warning(locale()), shown.outdated_notice(locale())];
            let warnings = warnings.iter().flatten().count();
            let paragraphs = shown.paragraphs(locale()).len() + warnings;
            let further = paragraphs.saturating_sub(USUAL_PARAGRAPHS);
            let height = PAPER.1 - PARAGRAPH_HEIGHT * further.min(FURTHER_PARAGRAPHS_MAX) as f64;
            let zoom = (PAPER.0 / f64::from(SIZE.0)).min(height / f64::from(drawn.size.1.max(1)));
            html! {
                <>
                    <div class="present-caption">{ caption(&shown) }</div>
                    for answer in &shown.step.answers { <p>{ "□ " }{ shown.say(&answer.text, locale()) }</p> }
                    if shown.has_figure() { <Figures drawn={Same::new(drawn)} {zoom} /> } else { { in_place_of_figure(&shown) } }
                </>
            }
        }
        Err(problem) => html! { <p>{ problem }</p> },
    };
    html! { <div class="present-pages">for index in 0..document.walkthrough().len() { <section>{ page(index) }</section> }</div> }
}
