//! Adapters for callbacks.

use yew::Callback;

/// Like [`Callback::filter_reform`], whose result cannot be used as an event listener.
pub fn filter_map<E, T: 'static>(
    target: &Callback<T>,
    map: impl Fn(E) -> Option<T> + 'static,
) -> Callback<E> {
    let target = target.clone();
    Callback::from(move |input| {
        if let Some(value) = map(input) {
            target.emit(value);
        }
    })
}
