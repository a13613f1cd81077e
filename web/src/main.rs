//! The page: a Yew app over the crates in `src/`. Everything it shows is computed in this browser.
//!
//! `cargo +nightly fuzz run --fuzz-dir web orrery-web fuzz/corpus/permalink` fuzzes its links.
#![cfg_attr(fuzzing, no_main)]

mod app;
mod platform;
mod tools;
mod views;
mod widgets;

#[cfg(fuzzing)]
libfuzzer_sys::fuzz_target!(|text: &str| app::link::check_round_trip(text));

fn main() {
    console_error_panic_hook::set_once();
    app::shell::start();
}
