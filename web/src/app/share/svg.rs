//! The figures on the page as one image, with the answer around them.

use gloo::utils::document_element;
use orrery_figure::{Palette, Sheet};
use orrery_measure::answer::{Answer, Tone, value};
use orrery_model::base::sort::Sort;
use orrery_model::protocol::version::Version;
use web_sys::Element;

use super::screen::Screen;
use crate::app::messages::{keys, locale, t, tell};
use crate::platform::dom;
use crate::widgets::{answer, figure};

/// What the page says about the figures, beside the answer.
const MODES: &str = "main :is(.cluster-modes .pill.warn, .plan p.callout.warn)";
const CAPTION: &str = "main .story-caption";

/// Fails if the view has no figure. Before there is an answer, the image has this title.
/// `release` is that of the simulation, if the view shows one.
pub fn image(title: &str, release: Option<Version>, screen: &Screen) -> Result<String, String> {
    let page = document_element();
    let palette = match page.get_attribute("data-theme").as_deref() {
        Some("dark") => Palette::Dark,
        _ => Palette::Light,
    };
    if let Screen::Report(report) = screen {
        return report.image(palette).ok_or_else(|| t(keys::SHARE_NO_FIGURE));
    }
    let placed = figure::mounted().into_iter().map(|(element, figure)| {
        let bounds = element.get_bounding_client_rect();
        let is_overlay = dom::is_within(&element, ".figure-overlay");
        ((bounds.left() as i32, bounds.top() as i32), is_overlay, figure)
    });
    let mut placed: Vec<_> = placed.collect();
    placed.order_by_key(|((x, y), is_overlay, _)| (*y, *x, *is_overlay));
    let left =
        placed.iter().map(|((x, _), ..)| *x).min().ok_or_else(|| t(keys::SHARE_NO_FIGURE))?;
    let top = placed[0].0.1;
    let figures: Vec<_> =
        placed.iter().map(|((x, y), _, figure)| ((x - left, y - top), &**figure)).collect();
    let width =
        figures.iter().map(|((x, _), figure)| x + figure.area.width).max().unwrap_or_default();
    let mut told =
        answer::shown().unwrap_or_else(|| Answer::new(Tone::Neutral, value::name(title)));
    for mode in dom::elements(&page, MODES) {
        told.limits.push(value::name(&prose(&mode)));
    }
    let mut sheet = Sheet::of_answer(&told, &figures, width, palette, locale());
    for caption in dom::elements(&page, CAPTION) {
        sheet.note(&prose(&caption));
    }
    if dom::find("main .answer-notes").is_some() {
        told.notes.iter().for_each(|note| sheet.note(&tell(note)));
    }
    if let Some(version) = release {
        sheet.release(version, locale());
    }
    Ok(sheet.finish())
}

/// An element's text without that of the buttons at its end.
fn prose(element: &Element) -> String {
    let text = element.text_content().unwrap_or_default();
    let labels = dom::elements(element, "button")
        .into_iter()
        .rev()
        .filter_map(|button| button.text_content());
    let rest = labels
        .fold(text.trim(), |text, label| text.strip_suffix(label.as_str()).unwrap_or(text).trim());
    rest.to_owned()
}
