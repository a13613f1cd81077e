//! The snapshot view: what is wrong in the opened volume, who coordinates what, and every group.

mod accepted;
mod export;
mod findings;
mod group;
mod groups;
mod place;
mod progress;
mod sample;
mod totals;
mod zone;

use std::rc::Rc;

pub use progress::progress;
use time::OffsetDateTime;
use time::format_description::well_known::Rfc3339;
use yew::prelude::*;

use crate::app::Shared;
use crate::app::messages::{keys, say, t};
use crate::app::open::Opened;
use crate::app::shell::{app, header};
use crate::app::state::{Action, Selected};
use crate::widgets::same::Same;
use crate::widgets::ui;

/// The view; without a volume it asks for one.
pub fn snapshot(shared: &Shared) -> Html {
    match &shared.state.volume {
        None => zone::zone(shared),
        Some(volume) => html! {
            <main id="main" class="vmain snap" tabindex="-1" aria-label={t(keys::SNAPSHOT)}>
                { head(shared, volume) }
                { app::notice(shared) }
                <div class="sgrid">
                    <totals::Tiles ..shared.clone() />
                    <findings::Findings ..shared.clone() />
                    <totals::Coordinators volume={Same(volume.clone())} />
                    <groups::Groups ..shared.clone() />
                </div>
            </main>
        },
    }
}

fn head(shared: &Shared, volume: &Rc<Opened>) -> Html {
    let report = &volume.report;
    let about = match (report.assignment_version, &report.controller) {
        (Some(version), Some(controller)) => say(keys::VOLUME_ABOUT)
            .name("version", &version.to_string())
            .name(
                "epoch",
                &report.controller_epoch.unwrap_or_default().to_string(),
            )
            .name("controller", controller)
            .name(
                "written",
                &moment(report.generated_at.as_deref().unwrap_or_default()),
            )
            .html(),
        _ => html! { {t(keys::VOLUME_WITHOUT_ASSIGNMENT)} },
    };
    let name = match volume.root.as_str() {
        "" => &volume.name,
        root => root,
    };
    let files = say(keys::VOLUME_FILES)
        .count("count", volume.files.len() as u64)
        .name("size", &size(volume.bytes));
    html! {
        <div class="vhead">
            <div>
                <h1 title={name.to_owned()}>{ ui::name(name) }</h1>
                <p>{ about }{ " " }{ files.text() }</p>
            </div>
            <div class="row">
                { header::pick(t(keys::OPEN_ANOTHER)) }
                { export::menu(volume) }
                <button class="btn primary" onclick={shared.on(Action::Load)}>{ ui::icon("stage") }{ t(keys::LOAD) }</button>
            </div>
        </div>
    }
}

/// `2026-09-07T03:15:44.9Z` as `2026-09-07 03:15:44 UTC`; anything else as it stands in the file.
fn moment(written: &str) -> String {
    match OffsetDateTime::parse(written, &Rfc3339) {
        Ok(time) if written.ends_with('Z') => {
            let (hour, minute, second) = time.to_hms();
            format!("{} {hour:02}:{minute:02}:{second:02} UTC", time.date())
        }
        _ => written.to_owned(),
    }
}

/// Bytes for people: `12.2 kB`.
fn size(bytes: u64) -> String {
    let tenths = |unit: u64| {
        let tenths = (bytes * 10 + unit / 2) / unit;
        let whole = orrery::base::messages::grouped(tenths / 10);
        format!("{whole}.{}", tenths % 10)
    };
    match bytes {
        0..1_000 => format!("{bytes} B"),
        1_000..1_000_000 => format!("{} kB", tenths(1_000)),
        _ => format!("{} MB", tenths(1_000_000)),
    }
}

/// The selected group, if this volume has it: its place in the report.
fn selected(shared: &Shared, volume: &Opened) -> Option<usize> {
    let Some(Selected::Group(id)) = &shared.state.selected else {
        return None;
    };
    let groups = &volume.report.groups;
    groups
        .binary_search_by(|group| group.group_id.as_str().cmp(id))
        .ok()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_time_is_read_without_its_fractions() {
        let cases = [
            ("2026-09-07T03:15:44.900000001Z", "2026-09-07 03:15:44 UTC"),
            ("2026-09-07T03:15:44+02:00", "2026-09-07T03:15:44+02:00"),
            ("yesterday", "yesterday"),
        ];
        for (written, expected) in cases {
            assert_eq!(moment(written), expected);
        }
    }

    #[test]
    fn sizes_are_rounded_to_a_tenth() {
        let cases = [
            (0, "0 B"),
            (999, "999 B"),
            (12_249, "12.2 kB"),
            (12_250, "12.3 kB"),
            (1_000_000, "1.0 MB"),
            (1_234_567_890, "1,234.6 MB"),
        ];
        for (bytes, expected) in cases {
            assert_eq!(size(bytes), expected);
        }
    }
}
