//! The editor of `assignment.json`. The cursor and the cluster's selection follow each other.

use std::sync::Arc;

use orrery_model::base::json::Pos;
use orrery_session::view::inspect::{self, FileStatus};
use orrery_session::{ActionKind, AssignmentCheck, Edit, UnknownBroker};
use yew::prelude::*;

use super::code::{Code, CodeEvent, Reveal};
use super::diff::{Comparison, use_moves, version_menu, versions};
use super::draft::{AssignmentText, Note, use_assignment_text};
use super::preview::Preview;
use super::{EditorProps, Submitter, use_submitter};
use crate::app::messages::{keys, say, t, tell};
use crate::app::route::Selection;
use crate::platform::dom;
use crate::tools::Severity;
use crate::views::cluster::inspector::remainder;
use crate::widgets::menu::{Menu, MenuItem};
use crate::widgets::same::{Same, SameArc};

const PIN_FORM: &str = r#""consumerGroups": [{"groupId": "…", "broker": "…", "epoch": 1}]"#;
const MENU_ITEMS_MAX: usize = 30;
/// More would leave the text too little room.
const UNKNOWN_BROKERS_MAX: usize = 4;

/// The editor.
#[component]
pub fn AssignmentEditor(props: &EditorProps) -> Html {
    let compared = use_state_eq(|| {
        let mut all = versions(props.document.primary());
        all.find(|view| Some(view.assignment().assignment_version) == props.version)
    });
    let moves = use_moves(props.document.primary(), (*compared).clone());
    let editor = Controls {
        content: use_assignment_text(&props.document),
        submitter: use_submitter(props),
        selected: match &props.selection {
            Some(Selection::Group(id)) => Some(id.clone()),
            _ => None,
        },
        on_select: props.on_select.clone(),
        cursor: use_state_eq(Pos::default),
        reveal: use_state_eq(|| None),
        is_typing: use_state_eq(|| false),
        raised_to: use_state_eq(|| None),
    };
    use_effect_with(editor.content.file.clone(), {
        let editor = editor.clone();
        move |_| {
            let selected = editor.selected.as_ref().filter(|_| !editor.is_elsewhere());
            editor.follow(editor.last_pinned().or(selected).or(editor.last_written()));
        }
    });
    use_effect_with(editor.selected.clone(), {
        let editor = editor.clone();
        move |selected| editor.follow(selected.as_ref())
    });
    let content = &editor.content;
    html! {
        <>
            <div class="row editor-tools">
                { version_menu(props.document.primary(), &compared) }
                if compared.is_none() && content.check.is_ok() && !content.notes.is_empty() { { editor.notes_menu() } }
                <button type="button" class="btn small ghost" disabled={!content.is_edited()} onclick={editor.callback(|controls, _: MouseEvent| controls.discard())}>{ t(keys::EDITOR_DISCARD) }</button>
            </div>
            if let Some(before) = &*compared { { moves }<Comparison before={SameArc(before.assignment().clone())} after={content.text.clone()} /> }
            <Code text={content.text.clone()} notes={content.notes.clone()} reveal={(*editor.reveal).clone()}
                hidden={compared.is_some()} on_event={editor.callback(Controls::handle)} />
            if compared.is_none() { { editor.pin_form() } }
            <div class="editor-status" role="status">{ editor.status() }</div>
            { editor.submitter.error() }
            { editor.buttons() }
            <p class="hint">{ t(keys::EDITOR_APPLY_HINT) }</p>
        </>
    }
}

/// The editor's state, and the controls around the text.
#[derive(Clone)]
struct Controls {
    content: AssignmentText,
    submitter: Submitter,
    selected: Option<Arc<str>>,
    on_select: Callback<Option<Selection>>,
    cursor: UseStateHandle<Pos>,
    reveal: UseStateHandle<Option<Same<Reveal>>>,
    is_typing: UseStateHandle<bool>,
    /// The version that the last Apply wrote in place of the typed one.
    raised_to: UseStateHandle<Option<i64>>,
}

impl Controls {
    fn callback<E>(&self, run: impl Fn(&Self, E) + 'static) -> Callback<E> {
        let controls = self.clone();
        Callback::from(move |event| run(&controls, event))
    }

    fn handle(&self, event: CodeEvent) {
        match event {
            CodeEvent::Typing => self.is_typing.set(true),
            CodeEvent::Changed(text) => {
                self.is_typing.set(false);
                self.content.edit(text);
            }
            CodeEvent::Cursor(at) => {
                self.cursor.set(at);
                if let Some(pin) =
                    self.content.pin_at(at).filter(|pin| Some(&pin.group) != self.selected.as_ref())
                {
                    self.on_select.emit(Some(Selection::Group(pin.group.clone())));
                }
            }
            CodeEvent::Apply(text) if *text != *self.content.file || self.is_ignored() => {
                self.apply(&text, true)
            }
            CodeEvent::Apply(_) => {}
        }
    }

    /// The group that the last action pinned, if it was a pin.
    fn last_pinned(&self) -> Option<&Arc<str>> {
        let document = &self.submitter.document;
        match &document.actions().get(document.actions_started().checked_sub(1)?)?.kind {
            ActionKind::Pin { groups, .. } => groups.first(),
            _ => None,
        }
    }

    /// The last pin of the file, if the last action wrote that and the user has not put the cursor elsewhere.
    fn last_written(&self) -> Option<&Arc<str>> {
        let document = &self.submitter.document;
        let last = document.actions().get(document.actions_started().checked_sub(1)?)?;
        let is_written = last.kind == ActionKind::WriteAssignment && *self.cursor == Pos::default();
        Some(&self.content.pins.last().filter(|_| is_written)?.group)
    }

    /// Whether the user has put the cursor outside the pins. A new version of the file leaves it there.
    fn is_elsewhere(&self) -> bool {
        *self.cursor != Pos::default() && self.content.pin_at(*self.cursor).is_none()
    }

    /// Scrolls to the group's pin, unless the cursor is already in it.
    fn follow(&self, group: Option<&Arc<str>>) {
        let at_cursor = self.content.pin_at(*self.cursor).map(|pin| &pin.group);
        let elsewhere = group.filter(|_| group != at_cursor);
        if let Some(pin) = elsewhere.and_then(|group| self.content.pin_of(group)) {
            self.go_to(pin.broker, false);
        }
    }

    fn go_to(&self, at: Pos, focus: bool) {
        self.cursor.set(at);
        self.reveal.set(Some(Same::new(Reveal { at, focus })));
    }

    fn apply(&self, text: &str, raise_version: bool) {
        let Ok(check) = self.submitter.document.check_assignment(text) else {
            return;
        };
        if self.submitter.submit(Edit::WriteAssignment { text: text.to_owned(), raise_version }) {
            let is_raised = raise_version && check.raised_version != check.version;
            self.raised_to.set(is_raised.then_some(check.raised_version));
            self.discard();
            self.content.applied(text, &self.submitter.document);
        }
    }

    /// The buttons are disabled without a draft, so the focus returns to the text.
    fn discard(&self) {
        self.content.discard();
        dom::focus(".editor-code:not([hidden]), .editor-diff");
    }

    /// Shows how a pin is written, until the text has one. Invalid text may have pins that cannot be found.
    fn pin_form(&self) -> Option<Html> {
        let scene = self.submitter.document.primary().scene();
        let selected = self.selected.as_ref().and_then(|id| scene.group(id));
        let group = selected
            .or(scene.usual_group())
            .filter(|_| self.content.check.is_ok() && self.content.pins.is_empty())?;
        let (group, broker) = (group.id.clone(), scene.brokers.first()?.id.clone());
        let onclick = self.callback(move |controls, _: MouseEvent| {
            if let Ok(text) =
                inspect::insert_pin(&controls.content.text, group.clone(), broker.clone())
            {
                inspect::pin_locations(&text)
                    .iter()
                    .for_each(|pin| controls.go_to(pin.broker, true));
                controls.content.edit(Same::new(text));
            }
        });
        Some(html! {
            <p class="hint">
                { t(keys::EDITOR_PIN_FORM) }{ " " }<code>{ PIN_FORM }</code>{ " " }
                <button type="button" class="link" {onclick}>{ t(keys::EDITOR_INSERT_PIN) }</button>
            </p>
        })
    }

    fn notes_menu(&self) -> Html {
        let items = self.content.notes.iter().take(MENU_ITEMS_MAX).map(|note| {
            let at = note.at;
            html! { <MenuItem label={located(note)} on_select={self.callback(move |controls, ()| controls.go_to(at, true))} /> }
        });
        html! { <Menu label={t(keys::EDITOR_NOTES)} class="small ghost">{ for items }</Menu> }
    }

    fn file_status(&self) -> FileStatus {
        let cluster = self.submitter.document.primary().simulation().system().kaas();
        cluster.map_or(FileStatus::Unreadable, |cluster| inspect::file_status(cluster))
    }

    fn is_ignored(&self) -> bool {
        matches!(self.file_status(), FileStatus::NotNewer(_) | FileStatus::StaleEpoch(_))
    }

    fn status(&self) -> Html {
        let content = &self.content;
        if *self.is_typing {
            return html! { <p class="callout">{ t(keys::EDITOR_CHECKING) }</p> };
        }
        let check = content.check.as_ref().as_ref().ok();
        let warnings = check.map(unknown_names).unwrap_or_default();
        let here = |note: &&Note| note.at.line == self.cursor.line;
        let errors = || content.notes.iter().filter(|note| note.severity == Severity::Error);
        let error = errors().find(here).or_else(|| errors().next());
        let note = content.notes.iter().find(here).filter(|note| note.severity != Severity::Error);
        let unknown = check.map_or(&[][..], |check| &check.unknown_brokers);
        let is_clean =
            check.is_some() && warnings.is_empty() && error.is_none() && unknown.is_empty();
        html! {
            <>
                if check.is_none() {
                    for error in content.notes.iter() { <p class="callout err">{ located(error) }</p> }
                } else if !unknown.is_empty() {
                    <div class="callout err">
                        for broker in unknown.iter().take(UNKNOWN_BROKERS_MAX) { { self.unknown_broker(broker) } }
                        { remainder(unknown.len(), UNKNOWN_BROKERS_MAX) }
                    </div>
                } else if let Some(error) = error {
                    <p class="callout err">{ located(error) }</p>
                }
                if let Some(note) = note { <p class="hint">{ located(note) }</p> }
                for warning in &warnings { <p class="callout warn">{ warning }</p> }
                if !content.is_edited() {
                    { self.applied_status(is_clean) }
                } else if let Some(check) = check {
                    <Preview document={self.submitter.document.clone()} text={content.text.clone()} versions={(check.version, check.raised_version)} />
                }
            </>
        }
    }

    fn applied_status(&self, is_clean: bool) -> Html {
        let status = self.file_status();
        let (FileStatus::Loaded(version) | FileStatus::Pending(version)) = status else {
            return html! { <p class="callout warn">{ tell(&status.message()) }</p> };
        };
        html! {
            <p class={classes!("callout", is_clean.then_some("ok"))}>
                if *self.raised_to == Some(version) { { say(keys::EDITOR_RAISED).name("version", &version.to_string()).text() }{ " " } }
                { tell(&status.message()) }
            </p>
        }
    }

    fn unknown_broker(&self, unknown: &UnknownBroker) -> Html {
        let suggestion = unknown.likely.clone().map(|likely| {
            let (typed, label) = (
                unknown.broker.clone(),
                say(keys::EDITOR_DID_YOU_MEAN).name("name", &likely).text(),
            );
            let onclick = self.callback(move |controls, _: MouseEvent| {
                if let Ok(text) =
                    inspect::replace_pinned_broker(&controls.content.text, &typed, &likely)
                {
                    controls.content.edit(Same::new(text));
                    dom::focus(".editor-code");
                }
            });
            html! { <button type="button" class="link" {onclick}>{ label }</button> }
        });
        let at = unknown.at;
        let onclick = self.callback(move |controls, _: MouseEvent| controls.go_to(at, true));
        let problem = match &*unknown.broker {
            "" => say(keys::EDITOR_EMPTY_BROKER),
            broker => say(keys::EDITOR_UNKNOWN_BROKER).name("broker", broker),
        };
        html! {
            <p>
                <button type="button" class="link" {onclick}>{ say(keys::EDITOR_LINE).count("line", at.line).text() }</button>{ " " }
                { problem.name("group", &unknown.group).count("others", unknown.others).html() }{ " " }{ for suggestion }
            </p>
        }
    }

    fn buttons(&self) -> Html {
        let (is_valid, is_edited) = (self.content.check.is_ok(), self.content.is_edited());
        let can_raise = is_valid && (is_edited || self.is_ignored());
        let apply = |raise| {
            self.callback(move |controls, _: MouseEvent| {
                controls.apply(&controls.content.text, raise)
            })
        };
        html! {
            <div class="row editor-apply">
                <button type="button" class="btn small primary" disabled={!can_raise} aria-keyshortcuts="Control+Enter" onclick={apply(true)}>{ t(keys::EDITOR_APPLY) }</button>
                <button type="button" class="btn small ghost" disabled={!(is_valid && is_edited)} onclick={apply(false)}>{ t(keys::EDITOR_APPLY_AS_TYPED) }</button>
            </div>
        }
    }
}

/// The first field that brokers ignore, and the first listed broker and pinned group that do not exist.
fn unknown_names(check: &AssignmentCheck) -> Vec<String> {
    let warning = |key, name: &str, likely: Option<&str>, count: usize| {
        let suggestion =
            likely.map(|likely| say(keys::EDITOR_DID_YOU_MEAN).name("name", likely).text());
        let warning = say(key).name("name", name).count("others", count - 1).text();
        format!("{warning} {}", suggestion.unwrap_or_default())
    };
    let fields = &check.unknown_fields;
    let field = fields
        .first()
        .map(|(path, likely)| warning(keys::EDITOR_UNKNOWN_FIELD, path, *likely, fields.len()));
    let ids = [
        (keys::EDITOR_UNKNOWN_ENTRY, &check.unknown_entries),
        (keys::EDITOR_UNKNOWN_GROUP, &check.unknown_groups),
    ];
    let ids = ids.into_iter().filter_map(|(key, all)| {
        let (id, likely) = all.first()?;
        Some(warning(key, id, likely.as_deref(), all.len()))
    });
    field.into_iter().chain(ids).collect()
}

fn located(note: &Note) -> String {
    let place =
        say(keys::EDITOR_POSITION).count("line", note.at.line).count("column", note.at.column);
    format!("{} {}", place.text(), note.text)
}
