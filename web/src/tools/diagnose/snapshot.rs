//! What was read, and the facts that a volume does not store: its release, its time and its slot count.

use std::num::NonZeroU32;

use orrery_analysis::volume::VersionSource;
use orrery_analysis::volume::report::Options as AnalysisOptions;
use orrery_model::base::time::WallTime;
use orrery_model::protocol::version::Version;
use yew::prelude::*;

use crate::app::messages::{Key, keys, say, t};
use crate::app::open::Opener;
use crate::app::route::{Navigation, Options, View};
use crate::platform::dom;
use crate::tools::evidence::diagnosis::Diagnosis;
use crate::tools::evidence::volume::OpenedVolume;
use crate::widgets::choice::Choice;
use crate::widgets::same::Same;
use crate::widgets::ui;

/// The settings in the view's options. Invalid ones are inferred.
pub fn analysis_options(options: &Options) -> AnalysisOptions {
    AnalysisOptions {
        now: options.get(TIME.option).and_then(WallTime::parse),
        transaction_slots: options.parse(SLOTS.option),
    }
}

#[derive(PartialEq, Properties)]
pub struct SnapshotProps {
    pub volume: Same<OpenedVolume>,
    pub diagnosis: Same<Diagnosis>,
    pub options: Options,
    pub opener: Opener,
    pub on_navigate: Callback<Navigation>,
}

#[component]
pub fn Snapshot(
    SnapshotProps { volume, diagnosis, options, opener, on_navigate }: &SnapshotProps,
) -> Html {
    let typed = use_state_eq(|| options.clone());
    let was_submitted = use_state_eq(|| false);
    let onsubmit = {
        let (typed, was_submitted, on_navigate) =
            (typed.clone(), was_submitted.setter(), on_navigate.clone());
        move |event: SubmitEvent| {
            event.prevent_default();
            was_submitted.set(true);
            if let Some(options) =
                TIME.checked((*typed).clone()).and_then(|options| SLOTS.checked(options))
            {
                on_navigate.emit(Navigation::Options(
                    View::Diagnose,
                    options.without("finding").without("tab"),
                ));
                dom::focus(".diagnose .tabs-panel");
            }
        }
    };
    let inferred = &volume.diagnosis.report;
    html! {
        <div class="diagnose-snapshot">
            <form class="card stack" {onsubmit}>
                <h2>{ t(keys::DIAGNOSE_SETTINGS) }</h2>
                { version_field(volume, opener) }
                { TIME.field(&typed, inferred.snapshot_time.clone(), *was_submitted) }
                { SLOTS.field(&typed, inferred.transaction_slots.map(|slots| slots.to_string()), *was_submitted) }
                <div><button class="btn primary">{ t(keys::DIAGNOSE_ANALYSE) }</button></div>
            </form>
            <div class="card stack">
                <h2>{ ui::name(&if volume.volume.root.is_empty() { volume.label() } else { volume.volume.root.clone() }) }</h2>
                <p>{ say(keys::DIAGNOSE_FILES).count("count", volume.files.iter().filter(|file| file.text.is_some()).count()).count("bytes", volume.bytes).text() }</p>
                if let Some(epoch) = diagnosis.report.controller_epoch { <p>{ say(keys::DIAGNOSE_EPOCH).arg("epoch", epoch).text() }</p> }
                <p class="hint">{ t(keys::DIAGNOSE_SECRETS) }{ " " }{ t(keys::DIAGNOSE_EMPTY_DIRECTORIES) }</p>
            </div>
        </div>
    }
}

/// Offers the releases, unless the snapshot records one.
fn version_field(volume: &Same<OpenedVolume>, opener: &Opener) -> Html {
    let (label, given) = (t(keys::CLUSTER_KAAS_VERSION), volume.extras.given_version);
    let version = volume.volume.version;
    let is_recorded =
        version.source == VersionSource::Images || volume.extras.recorded_version.is_some();
    if let Some(known) = version.known().filter(|_| is_recorded) {
        return html! { <p>{ say(keys::DIAGNOSE_VERSION_OF_IMAGE).arg("version", known.as_str()).text() }</p> };
    }
    let names = Version::ALL.map(|own| (own.as_str().to_owned(), own.as_str().to_owned()));
    let options = [(String::new(), t(keys::DIAGNOSE_VERSION_EITHER))].into_iter().chain(names);
    let (volume, opener) = (volume.clone(), opener.clone());
    let onchange = move |text: String| opener.open_in_version(volume.clone(), text.parse().ok());
    html! {
        <label class="field">
            { label.clone() }
            <Choice {label} options={vec![(String::new(), options.collect())]} chosen={given.map_or("", Version::as_str)} {onchange} />
        </label>
    }
}

struct Setting {
    option: &'static str,
    label: Key,
    hint: Key,
    error: Key,
    is_valid: fn(&str) -> bool,
}

impl Setting {
    /// Trims the setting and removes it if it is blank. Returns `None` if it is invalid.
    fn checked(&self, options: Options) -> Option<Options> {
        match options.get(self.option).unwrap_or_default().trim() {
            "" => Some(options.without(self.option)),
            text => (self.is_valid)(text).then(|| options.clone().with(self.option, text)),
        }
    }

    fn field(
        &self,
        typed: &UseStateHandle<Options>,
        inferred: Option<String>,
        shows_error: bool,
    ) -> Html {
        let is_invalid = shows_error && self.checked((**typed).clone()).is_none();
        let value = typed.get(self.option).unwrap_or_default().to_owned();
        let placeholder = inferred.map_or_else(
            || t(keys::DIAGNOSE_UNKNOWN),
            |value| say(keys::DIAGNOSE_INFERRED).arg("value", value).text(),
        );
        let (typed, option) = (typed.clone(), self.option);
        let oninput =
            move |event: InputEvent| typed.set((*typed).clone().with(option, dom::value(&event)));
        let hint_id = format!("diagnose-{option}-hint");
        html! {
            <div class="field">
                <label class="field">
                    { t(self.label) }
                    <input {value} {placeholder} {oninput} spellcheck="false" aria-invalid={is_invalid.to_string()} aria-describedby={hint_id.clone()} />
                </label>
                <p id={hint_id} class="hint">{ t(self.hint) }</p>
                if is_invalid { <p class="error-text" role="alert">{ t(self.error) }</p> }
            </div>
        }
    }
}

const TIME: Setting = Setting {
    option: "now",
    label: keys::DIAGNOSE_TIME,
    hint: keys::DIAGNOSE_TIME_HINT,
    error: keys::DIAGNOSE_TIME_ERROR,
    is_valid: |text| WallTime::parse(text).is_some(),
};

const SLOTS: Setting = Setting {
    option: "slots",
    label: keys::DIAGNOSE_SLOTS,
    hint: keys::DIAGNOSE_SLOTS_HINT,
    error: keys::DIAGNOSE_SLOTS_ERROR,
    is_valid: |text| text.parse::<NonZeroU32>().is_ok(),
};
