//! The view's keyboard shortcuts and palette commands.

use std::sync::Arc;

use orrery_model::kaas::assignment::Health;
use orrery_scenario::Flavor;
use orrery_session::{ActionKind, Edit};
use yew::prelude::*;

use super::filter::{Criterion, Filter};
use super::selection::{Selected, SelectionChange};
use super::state::{Editor, Setting, ViewOptions};
use super::toolbar::{DENSITIES, MANUAL_STEPS, density_limit, show_density};
use crate::app::commands::{Command, use_commands};
use crate::app::document::{Document, DocumentAction};
use crate::app::messages::{Key, keys, say, t, tell};
use crate::app::notice;
use crate::platform::dom;

/// What the commands read and change.
pub struct Shortcuts {
    pub document: Document,
    pub options: ViewOptions,
    pub selected: Selected,
    pub filter: Filter,
    pub on_action: Callback<DocumentAction>,
    pub on_setting: Callback<Setting>,
    pub on_select: Callback<SelectionChange>,
    pub on_filter: Callback<Filter>,
}

#[hook]
pub fn use_shortcuts(view: Shortcuts) {
    use_commands(keys::SHELL_CLUSTER, move || {
        [view.navigation(), view.brokers(), view.display(), view.kaas()].concat()
    });
}

impl Shortcuts {
    fn navigation(&self) -> Vec<Command> {
        vec![
            Command::new(t(keys::CLUSTER_FIND), self.filter.opener(&self.on_filter)).keys(&["/"]),
            Command::hint(t(keys::CLUSTER_KEY_GROUPS), &["←", "↑", "→", "↓"]),
            Command::hint(t(keys::CLUSTER_KEY_BROKERS), &["PageUp", "PageDown"]),
            Command::hint(t(keys::CLUSTER_KEY_SELECT), &["Enter"]),
            Command::hint(t(keys::CLUSTER_KEY_TOGGLE), &["Shift Enter"]),
            Command::new(t(keys::CLUSTER_KEY_ESCAPE), self.escape()).keys(&["Esc"]),
        ]
    }

    fn escape(&self) -> Callback<()> {
        if self.options.editor.is_some() {
            self.on_setting.reform(|()| Setting::Editor(None))
        } else if self.options.group_figure {
            self.on_setting.reform(|()| Setting::GroupFigure(false))
        } else if self.selected.broker.is_some() || !self.selected.groups.is_empty() {
            self.on_select.reform(|()| SelectionChange::Clear)
        } else {
            self.on_filter.reform(|()| Filter::default())
        }
    }

    fn brokers(&self) -> Vec<Command> {
        let mut commands = vec![
            self.on_current_broker(keys::CLUSTER_KEY_KILL, Edit::Kill).keys(&["X"]),
            self.on_current_broker(keys::CLUSTER_KEY_DRAIN, Edit::Drain).keys(&["D"]),
            self.on_current_broker(keys::CLUSTER_KEY_START, Edit::Start).keys(&["A"]),
            self.edit(t(keys::CLUSTER_KEY_ADD_BROKER), Edit::AddBroker(None)),
            self.edit(t(keys::CLUSTER_ROLLING_RESTART), Edit::RollingRestart),
        ];
        for broker in &self.document.primary().scene().brokers {
            let id = || broker.id.clone();
            let mut offer =
                |kind, edit| commands.push(self.edit(tell(&self.document.label(&kind)), edit));
            if broker.health != Health::Dead {
                offer(ActionKind::Kill(id()), Edit::Kill(id()));
            }
            match broker.health {
                Health::Alive => offer(ActionKind::Drain(id()), Edit::Drain(id())),
                _ => offer(ActionKind::Start(id()), Edit::Start(id())),
            }
        }
        commands
    }

    /// A command for the broker whose card has the focus, or else for the selected one.
    fn on_current_broker(&self, label: Key, edit: fn(Arc<str>) -> Edit) -> Command {
        let focused = dom::find("[data-broker]:focus-within")
            .and_then(|card| card.get_attribute("data-broker"));
        match focused.map(Arc::from).or_else(|| self.selected.broker.clone()) {
            Some(id) => self.edit(t(label), edit(id)),
            None => Command::hint(t(label), &[]),
        }
    }

    fn display(&self) -> Vec<Command> {
        let show_as = |name| say(keys::CLUSTER_KEY_DENSITY).arg("name", t(name)).text();
        let densities =
            DENSITIES.into_iter().zip([&["1"], &["2"], &["3"]]).map(|((density, name), key)| {
                let run = match density_limit(&self.document, density) {
                    Some(reason) => Callback::from(move |()| notice::error(reason.clone())),
                    None => show_density(&self.on_setting, density),
                };
                Command::new(show_as(name), run).keys(key)
            });
        let others = [
            self.setting(show_as(keys::CLUSTER_TABLE), Setting::Table(!self.options.table))
                .keys(&["G"]),
            self.toggle(Criterion::Moved).keys(&["M"]),
            self.toggle(Criterion::OffHash).keys(&["H"]),
            self.toggle(Criterion::Stale).keys(&["O"]),
            self.setting(t(keys::CLUSTER_SHOW_MEMORY), Setting::Memory(!self.options.memory)),
            self.editor(keys::CLUSTER_KEY_ADD_GROUPS, Editor::Groups),
            self.editor(keys::CLUSTER_EDIT_BROKERS, Editor::Brokers),
            self.editor(keys::CLUSTER_EDIT_TOPICS, Editor::Topics),
        ];
        densities.chain(others).collect()
    }

    fn kaas(&self) -> Vec<Command> {
        if self.document.run(Flavor::Kaas).is_none() {
            return Vec::new();
        }
        let mut commands = vec![
            self.editor(keys::CLUSTER_KEY_ASSIGNMENT, Editor::Assignment).keys(&["J", "F8"]),
            self.editor(keys::CLUSTER_EDIT_RULES, Editor::Rules),
            self.edit(t(keys::CLUSTER_MANUAL), Edit::SetManual(!self.document.is_manual())),
        ];
        commands.extend(MANUAL_STEPS.map(|(edit, label, _)| self.edit(t(label), edit)));
        commands
    }

    fn toggle(&self, criterion: Criterion) -> Command {
        let toggled = self.filter.toggled(criterion);
        let label = say(keys::CLUSTER_KEY_FILTER).arg("name", t(criterion.label())).text();
        Command::new(label, self.on_filter.reform(move |()| toggled.clone()))
    }

    fn editor(&self, label: Key, editor: Editor) -> Command {
        self.setting(t(label), Setting::Editor(Some(editor)))
    }

    fn setting(&self, label: String, setting: Setting) -> Command {
        Command::new(label, self.on_setting.reform(move |()| setting))
    }

    fn edit(&self, label: String, edit: Edit) -> Command {
        Command::new(label, self.on_action.reform(move |()| edit.clone().into()))
    }
}
