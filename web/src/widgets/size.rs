//! The room that an element has for a figure.

use orrery_figure::Frame;
use wasm_bindgen::JsCast;
use wasm_bindgen::prelude::Closure;
use web_sys::{Element, ResizeObserver};
use yew::prelude::*;

use crate::app::messages::locale;
use crate::platform::browser;

/// The element's inner size, or `None` before its first layout.
#[hook]
pub fn use_frame(node: NodeRef) -> Option<Frame> {
    let size = use_state_eq(|| (0, 0));
    use_effect_with((node, size.setter()), |(node, size)| {
        let element = node.cast::<Element>();
        let (node, size) = (node.clone(), size.clone());
        let measure = move || {
            if let Some(element) = node.cast::<Element>() {
                size.set((element.client_width(), element.client_height()));
            }
        };
        measure();
        // Redrawing within the observer's callback would be reported as a loop.
        let on_resize = Closure::<dyn Fn()>::new(move || browser::after_paint(measure.clone()));
        let observer = ResizeObserver::new(on_resize.as_ref().unchecked_ref()).ok();
        if let Some((observer, element)) = observer.as_ref().zip(element) {
            observer.observe(&element);
        }
        move || {
            observer.iter().for_each(ResizeObserver::disconnect);
            drop(on_resize);
        }
    });
    let (width, height) = *size;
    (width > 0).then(|| Frame { width, height, locale: locale() })
}
