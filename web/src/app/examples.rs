//! The examples in the document menu. Each opens just before its event, in the figure that shows it.

use crate::tools::OpenedVolume;
use orrery_session::{Edit, NewGroups, Systems};
use serde::{Deserialize, Serialize};

use crate::app::document::{Document, DocumentAction};
use crate::app::messages::{Key, keys, say, t};
use crate::app::progress::{Task, TaskResult};
use crate::app::route::Route;
use crate::app::{Open, open};
use crate::tools::{Input, open_volume};
use crate::views::cluster::state::{Comparison, Setting, group_route};

pub struct Example {
    pub title: Key,
    content: Content,
}

enum Content {
    FirstVisit,
    Prepared(fn() -> Prepared, Question),
    SampleVolume,
}

/// What a prepared example asks. Links and storage hold the names of the variants.
#[derive(Clone, Copy, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum Question {
    Both,
    Restart,
    Sweep,
    ScaleUp,
    Crash,
    WrongHash,
    Protocol,
}

impl Question {
    /// Releases up to 0.3.0 stored only these titles.
    pub fn of_stored(title: &str) -> Option<Self> {
        Some(match title {
            "One crash in kaas and in Apache Kafka" => Self::Both,
            "A rolling restart of five brokers" => Self::Restart,
            "A sweep removes stale copies" => Self::Sweep,
            "Adding a broker moves only unpinned groups" => Self::ScaleUp,
            "A crash unpins the broker's groups" => Self::Crash,
            "Faulty rule: hashing over alive brokers only" => Self::WrongHash,
            "KIP-848: a consumer joins without stopping the group" => Self::Protocol,
            _ => return None,
        })
    }

    /// The number of edits before the event, what the page asks there, and why that matters.
    const fn parts(self) -> (usize, Key, Key) {
        match self {
            Self::Both => (0, keys::EXAMPLE_BOTH_QUESTION, keys::EXAMPLE_BOTH_TEXT),
            Self::Restart => (1, keys::EXAMPLE_RESTART_QUESTION, keys::EXAMPLE_RESTART_TEXT),
            Self::Sweep => (0, keys::EXAMPLE_SWEEP_QUESTION, keys::EXAMPLE_SWEEP_TEXT),
            Self::ScaleUp => (1, keys::EXAMPLE_SCALE_UP_QUESTION, keys::EXAMPLE_SCALE_UP_TEXT),
            Self::Crash => (1, keys::EXAMPLE_CRASH_QUESTION, keys::EXAMPLE_CRASH_TEXT),
            Self::WrongHash => {
                (0, keys::EXAMPLE_WRONG_HASH_QUESTION, keys::EXAMPLE_WRONG_HASH_TEXT)
            }
            Self::Protocol => (1, keys::EXAMPLE_PROTOCOL_QUESTION, keys::EXAMPLE_PROTOCOL_TEXT),
        }
    }
}

/// A document, what is done to it before the example opens, and the edit that Play then shows.
struct Prepared {
    start: Document,
    before: Vec<DocumentAction>,
    event: Edit,
    route: Route,
}

/// In menu order.
pub const EXAMPLES: &[Example] = &[
    Example { title: keys::EXAMPLE_FIRST, content: Content::FirstVisit },
    Example::prepared(keys::EXAMPLE_BOTH, Question::Both, || {
        Prepared::new(vec![DocumentAction::Show(Systems::Both)], Edit::Kill("kaas-2".into()))
    }),
    Example::prepared(keys::EXAMPLE_RESTART, Question::Restart, rolling_restart),
    Example::prepared(keys::EXAMPLE_SWEEP, Question::Sweep, || {
        Prepared::new(Vec::new(), Edit::AddBroker(None))
    }),
    Example::prepared(keys::EXAMPLE_SCALE_UP, Question::ScaleUp, scale_out_with_pins),
    Example::prepared(keys::EXAMPLE_CRASH, Question::Crash, || {
        Prepared::new(vec![pin(&["email", "orders"], "kaas-1")], kill())
    }),
    Example::prepared(keys::EXAMPLE_WRONG_HASH, Question::WrongHash, hash_over_alive_brokers),
    Example::prepared(keys::PROTOCOL_EXAMPLE, Question::Protocol, consumer_protocol),
    Example { title: keys::EXAMPLE_VOLUME, content: Content::SampleVolume },
];

impl Example {
    const fn prepared(title: Key, question: Question, prepare: fn() -> Prepared) -> Self {
        Self { title, content: Content::Prepared(prepare, question) }
    }

    /// The question of an example that stands just before its event.
    pub fn question(document: &Document) -> Option<(Key, Key)> {
        let (next, all) = (document.actions_started(), document.actions());
        let event = document.rolling_restart_of(next).unwrap_or(next..next + 1);
        if event != (next..all.len()) || document.is_within_phases() {
            return None;
        }
        let (expected, question, text) = document.question()?.parts();
        let edits = all[..next].iter().filter(|action| action.is_edit).count();
        (edits == expected).then_some((question, text))
    }

    pub async fn open(&self, task: &Task) -> TaskResult<Open> {
        let (prepared, question) = match self.content {
            Content::FirstVisit => return Ok(Open::new(Document::example())),
            Content::SampleVolume => return sample_volume(task).await,
            Content::Prepared(prepare, question) => (prepare(), question),
        };
        let mut document = titled(&prepared.start, self.title).asking(question);
        for action in prepared.before {
            document = open::computed(document.apply(action)?, task).await?;
        }
        let earlier = document.actions().len();
        let document = open::computed(document.apply(prepared.event.into())?, task).await?;
        let document = document.apply(DocumentAction::SeekAction(earlier))?;
        let route = prepared.route;
        Ok(Open { document, route })
    }
}

impl Prepared {
    /// On the cluster of the first visit.
    fn new(before: Vec<DocumentAction>, event: Edit) -> Self {
        Self { start: Document::example(), before, event, route: Route::default() }
    }
}

/// A volume with many kinds of faults.
pub async fn sample_volume(task: &Task) -> TaskResult<Open> {
    match Input::of_bytes(SAMPLE_VOLUME, None, task).await? {
        Input::Volume { name, files } => {
            let mut open = open_volume(name, files, task).await?;
            open.document = titled(&open.document, keys::EXAMPLE_VOLUME);
            Ok(open)
        }
        _ => Err(t(keys::OPEN_NOT_A_VOLUME).into()),
    }
}

/// Whether it is the [`sample_volume`], which is no evidence about the user's cluster.
pub fn is_sample(opened: &OpenedVolume) -> bool {
    let assignment =
        opened.text("assignment.json").filter(|text| opened.path().is_none() && !text.is_empty());
    assignment.is_some_and(|text| String::from_utf8_lossy(SAMPLE_VOLUME).contains(text))
}

static SAMPLE_VOLUME: &[u8] = include_bytes!("../../examples/volume.tar");

/// Five brokers, one dead and one draining. Older storage entries without a record refer to it.
pub fn interrupted_restart() -> Result<Document, String> {
    let document = Document::of_text(include_str!("../../examples/rolling-restart.json"))?;
    Ok(titled(&document, keys::EXAMPLE_ROLLING))
}

fn titled(document: &Document, title: Key) -> Document {
    document.with_title(|locale| say(title).text_in(locale))
}

fn kill() -> Edit {
    Edit::Kill("kaas-1".into())
}

fn pin(groups: &[&str], broker: &str) -> DocumentAction {
    let groups = groups.iter().map(|id| (*id).into()).collect();
    Edit::Pin { groups, broker: Some(broker.into()) }.into()
}

fn rolling_restart() -> Prepared {
    let groups = (1..=20).map(|number| format!("group-{number}").into()).collect();
    let groups = Edit::AddGroups { groups, kind: NewGroups::Consumers(1) };
    Prepared {
        start: Document::empty(),
        ..Prepared::new(
            vec![DocumentAction::StartWithBrokers(5), groups.into()],
            Edit::RollingRestart,
        )
    }
}

/// The hash over four brokers would move these two.
fn scale_out_with_pins() -> Prepared {
    Prepared::new(vec![pin(&["billing", "fraud-check"], "kaas-1")], Edit::AddBroker(None))
}

fn hash_over_alive_brokers() -> Prepared {
    let rule = Edit::SetRule { rule: "divisor".into(), variant: "alive-count".into() };
    Prepared {
        route: Route::default().after(Setting::Comparison(Some(Comparison::Rules)).into()),
        ..Prepared::new(vec![rule.into()], kill())
    }
}

fn consumer_protocol() -> Prepared {
    let groups =
        Edit::AddGroups { groups: vec!["orders".into()], kind: NewGroups::ConsumerProtocol(2) };
    Prepared {
        start: Document::empty(),
        before: vec![
            DocumentAction::Show(Systems::Kafka),
            DocumentAction::StartWithBrokers(3),
            groups.into(),
        ],
        event: Edit::AddConsumers { group: "orders".into(), count: 1, settings: None },
        route: group_route(&Route::default(), "orders"),
    }
}

#[cfg(test)]
mod tests {
    use orrery_session::PhaseKind;

    use super::*;
    use crate::app::progress::block_on;

    fn opened(example: &Example) -> Document {
        block_on(async |task| open::computed(example.open(task).await?.document, task).await)
            .unwrap()
    }

    /// The example with this title as it opens, and at its end.
    fn played(title: Key) -> (Document, Document) {
        let before = opened(EXAMPLES.iter().find(|example| example.title == title).unwrap());
        let after = before.apply(DocumentAction::SeekTime(before.end())).unwrap();
        (before, after)
    }

    #[test]
    fn every_example_opens_before_its_event_with_groups_and_no_skipped_step() {
        for example in EXAMPLES {
            let (document, title) = (opened(example), t(example.title));
            assert!(document.title().to_lowercase().ends_with(&title.to_lowercase()), "{title}");
            assert!(!document.primary().scene().groups.is_empty(), "{title}");
            assert_eq!(document.primary().skipped(), [], "{title}");
            let has_event = matches!(example.content, Content::Prepared(..));
            assert_eq!(Example::question(&document).is_some(), has_event, "{title}");
            assert_eq!(document.actions_started() < document.actions().len(), has_event, "{title}");
        }
    }

    #[test]
    fn a_question_is_stored_with_its_example_and_does_not_follow_from_a_title() {
        let (example, _) = played(keys::EXAMPLE_SWEEP);
        let stored = Document::of_record(&example.record(None), None).unwrap();
        assert!(matches!(stored.question(), Some(Question::Sweep)));
        let released = example.with_title(|_| "A sweep removes stale copies".into());
        let released = Document::of_record(&released.record(None), None).unwrap();
        assert!(matches!(released.question(), Some(Question::Sweep)));
        let namesake = example.apply(DocumentAction::Rename(t(keys::EXAMPLE_BOTH)));
        assert!(Example::question(&namesake.unwrap()).is_none());
    }

    #[test]
    fn the_events_show_what_the_titles_say() {
        let (_, swept) = played(keys::EXAMPLE_SWEEP);
        assert!(swept.phases().iter().any(|phase| phase.kind == PhaseKind::Sweep));

        let (before, scaled) = played(keys::EXAMPLE_SCALE_UP);
        let (before, scaled) = (before.primary().scene(), scaled.primary().scene());
        let pinned = before.groups.iter().filter(|group| group.pinned);
        let pinned = Vec::from_iter(pinned.map(|group| scaled.group(&group.id).unwrap()));
        assert!(scaled.moved > 0 && !pinned.is_empty());
        assert!(pinned.iter().all(|group| !group.moved && group.coordinator != group.hash_broker));

        let (_, crashed) = played(keys::EXAMPLE_CRASH);
        assert_eq!(crashed.outcome(crashed.primary().flavor()).unwrap().effects.pins_removed, 2);

        let (_, both) = played(keys::EXAMPLE_BOTH);
        assert!(both.runs().iter().all(|run| run.scene().moved > 1));

        let (_, faulty) = played(keys::EXAMPLE_WRONG_HASH);
        assert!(faulty.primary().scene().moved > 4);
        let label = faulty.apply(DocumentAction::Undo).unwrap();
        let label = block_on(async |task| open::computed(label, task).await).unwrap().undo_label();
        assert!(label.unwrap().contains("Hash over alive brokers"));
    }
}
