//! Small parts that every component uses.

use std::sync::atomic::{AtomicU32, Ordering};

use orrery_model::base::duration::Clock;
use orrery_model::base::messages::Message;
use orrery_model::kaas::assignment::Health;
use yew::prelude::*;

use crate::app::messages::{keys, t, tell};
use crate::app::names;
use crate::platform::browser;

/// A word of up to this many bytes fits a line of the narrowest column.
const WORD_MAX: usize = 18;

/// A decorative icon from `icons.svg`.
pub fn icon(name: &'static str) -> Html {
    icon_as(name, "")
}

/// Like [`icon`], with an extra class.
pub fn icon_as(name: &'static str, class: &'static str) -> Html {
    html! {
        <svg class={classes!("ic", class)} aria-hidden="true"><use href={format!("#i-{name}")} /></svg>
    }
}

/// A name from user data, isolated from the direction of its surroundings.
pub fn name(id: &str) -> Html {
    html! { <bdi>{ names::shown(id) }</bdi> }
}

/// Renders the spans between backticks as code. The name of a setting wraps only if it is wider than a line.
pub fn with_code(text: &str) -> Html {
    let parts = text.split('`').enumerate();
    parts
        .map(|(index, part)| {
            if index % 2 == 0 {
                html! { part }
            } else if part.contains(" --") { html! { <code>{ arguments(part) }</code> } } else {
                html! { <code class={(!part.contains(' ')).then_some("whole")}>{ dotted(part) }</code> }
            }
        })
        .collect()
}

/// A sentence that breaks neither within a short name such as `kaas-1` nor before a unit. A long name breaks after its dots.
pub fn flowing(text: &str) -> Html {
    let mut words = text.split(' ').peekable();
    let (mut parts, mut plain) = (Vec::new(), String::new());
    while let Some(word) = words.next() {
        let is_unit =
            |next: &&str| matches!(next.trim_end_matches(['.', ',', ';', ')']), "s" | "ms" | "min");
        let special = match words.next_if(is_unit) {
            Some(unit) if word.len() <= WORD_MAX => {
                Some(html! { <span class="nowrap">{ format!("{word} {unit}") }</span> })
            }
            Some(unit) => Some(format!("{word} {unit}").into()),
            None if word.len() > WORD_MAX && word.contains('.') => Some(
                html! { <span class={word.is_ascii().then_some("whole")}>for part in word.split_inclusive('.') { { part }<wbr /> }</span> },
            ),
            None if word.len() <= WORD_MAX && word.contains('-') => {
                Some(html! { <span class="nowrap">{ word }</span> })
            }
            None => None,
        };
        match special {
            Some(special) => parts.extend([std::mem::take(&mut plain).into(), special]),
            None => plain.push_str(word),
        }
        plain.extend(words.peek().map(|_| ' '));
    }
    parts.into_iter().chain([plain.into()]).collect()
}

/// A message of the core that may contain code and names from user data.
pub fn prose(message: &Message) -> Html {
    with_code(&names::visible(&tell(message)))
}

/// Text with names from user data. With `marks_code`, backticks mark code.
pub fn sentence(text: &str, marks_code: bool) -> Html {
    match marks_code && text.contains('`') {
        true => with_code(&names::visible(text)),
        false => flowing(&names::visible(text)),
    }
}

/// The word for the health of a broker.
pub fn health_word(health: Health) -> String {
    t(match health {
        Health::Alive => keys::COMMON_ALIVE,
        Health::Draining => keys::COMMON_DRAINING,
        Health::Dead => keys::COMMON_DEAD,
    })
}

/// The health of a broker, as a word, a colour and an icon.
pub fn health_pill(health: Health) -> Html {
    let (class, symbol) = match health {
        Health::Alive => ("ok", "dot"),
        Health::Draining => ("warn", "half"),
        Health::Dead => ("err", "x"),
    };
    html! { <span class={classes!("pill", class)}>{ icon(symbol) }{ health_word(health) }</span> }
}

/// A length or percentage for CSS and SVG.
pub fn decimal(number: f64) -> String {
    // A share of an empty total is drawn as zero.
    let number = if number.is_finite() { number } else { 0.0 };
    format!("{number:.3}")
}

/// Virtual time as `mm:ss.mmm`.
pub fn clock(ms: u64) -> String {
    Clock::Millis.format(ms)
}

/// A shell command or other code, with a button that copies it.
pub fn command(text: &str) -> Html {
    html! {
        <div class="command">
            { copy_button(text) }
            <pre>for line in text.split_inclusive('\n') { <span>{ arguments(line) }</span> }</pre>
        </div>
    }
}

/// It has an icon, because the word "copy" also names an archive of a cluster.
pub fn copy_button(text: &str) -> Html {
    let (copied, label) = (text.to_owned(), t(keys::COMMON_COPY));
    let onclick = move |_| browser::copy(copied.clone());
    html! { <button type="button" class="btn small ghost" aria-label={label.clone()} title={label} {onclick}>{ icon("copy") }</button> }
}

/// A line that wraps only between arguments, unless one is wider than the line.
fn arguments(line: &str) -> Html {
    let (mut quote, mut start, mut end) = (None, 0, 0);
    let words = line.split_inclusive(|ch: char| {
        end += ch.len_utf8();
        match (quote, ch) {
            (None, '"' | '\'') => quote = Some(ch),
            (Some(open), _) if open == ch => quote = None,
            _ => {}
        }
        if ch != ' ' || quote.is_some() {
            return false;
        }
        // An option stays with its value.
        let word = &line[std::mem::replace(&mut start, end)..];
        !word.starts_with('-') || line[end..].starts_with('-')
    });
    let words = words.map(|word| word.split_at(word.trim_end().len()));
    words
        .map(|(word, space)| html! { <><span class="whole">{ dotted(word) }</span>{ space }</> })
        .collect()
}

/// Code that wraps at its dots if it must. A long setting gets a narrower font, so that its name fits a column.
fn dotted(code: &str) -> Html {
    let parts = |text: &str| html! { for part in text.split_inclusive('.') { { part }if part.ends_with('.') { <wbr /> } } };
    let is_plain = |ch: char| ch.is_ascii_alphanumeric() || ".=".contains(ch);
    if code.len() <= 40 || !code.chars().all(is_plain) {
        return parts(code);
    }
    html! { for side in code.split_inclusive('=') { <span class="whole long-setting">{ parts(side) }</span> } }
}

/// An element id that is unique to the calling component.
#[hook]
pub fn use_id() -> AttrValue {
    static NEXT: AtomicU32 = AtomicU32::new(0);
    let id =
        use_memo((), |()| AttrValue::from(format!("id{}", NEXT.fetch_add(1, Ordering::Relaxed))));
    (*id).clone()
}
