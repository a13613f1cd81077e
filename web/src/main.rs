//! The page: a Yew app over the core. Everything it shows is computed in this browser.

mod app;
mod platform;
mod views;
mod widgets;

fn main() {
    console_error_panic_hook::set_once();
    if let Some(root) = platform::dom::find("#app") {
        yew::Renderer::<app::shell::App>::with_root(root).render();
    }
}
