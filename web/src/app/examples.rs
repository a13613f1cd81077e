//! The examples in the document menu.

use orrery::content::bundled_scenario;
use orrery::session::{Edit, NewGroups, Systems};

use crate::app::document::{Document, DocumentAction};
use crate::app::messages::{Key, keys, say, t};
use crate::app::open::input::Input;
use crate::app::progress::{Task, TaskResult};
use crate::app::route::{Navigation, View};
use crate::app::{Open, open};
use crate::views::present;

pub struct Example {
    pub title: Key,
    content: Content,
    /// Whether it is about the groups in brokers' memory, which the view then shows.
    shows_memory: bool,
}

enum Content {
    Built(fn() -> Result<Document, String>),
    /// The name of a bundled scenario. It is presented with a step per action.
    Scenario(&'static str),
    SampleVolume,
}

/// In menu order.
pub const EXAMPLES: &[Example] = &[
    Example::new(
        keys::EXAMPLE_FIRST,
        Content::Built(|| Ok(Document::example())),
    ),
    Example::new(keys::EXAMPLE_BOTH, Content::Built(crash_in_both_systems)),
    Example::new(keys::EXAMPLE_ROLLING, Content::Built(rolling_restart)).with_memory(),
    Example::new(keys::PROTOCOL_EXAMPLE, Content::Built(consumer_protocol)),
    Example::new(keys::EXAMPLE_VOLUME, Content::SampleVolume),
    Example::scenario(keys::EXAMPLE_CRASH, "crash-drops-the-entry"),
    Example::scenario(keys::EXAMPLE_DRAIN, "drain-repicks-once"),
    Example::scenario(keys::EXAMPLE_SCALE_UP, "add-broker-shields-entries"),
    Example::scenario(keys::EXAMPLE_FIRST_PIN, "first-entry-same-hash"),
    Example::scenario(keys::EXAMPLE_LOST_PIN, "lost-entry-falls-through"),
    Example::scenario(keys::EXAMPLE_SLOT, "divisor-full-broker-set"),
    Example::scenario(keys::EXAMPLE_WRONG_HASH, "divisor-alive-count"),
    Example::scenario(keys::EXAMPLE_SWEEP, "sweep-resident").with_memory(),
    Example::scenario(keys::EXAMPLE_LATE, "late-reader-still-lists").with_memory(),
    Example::scenario(keys::EXAMPLE_FAILOVER_TIME, "auto-crash-window"),
    Example::scenario(keys::EXAMPLE_IDS, "hostile-group-ids"),
];

impl Example {
    const fn new(title: Key, content: Content) -> Self {
        Self {
            title,
            content,
            shows_memory: false,
        }
    }

    const fn scenario(title: Key, name: &'static str) -> Self {
        Self::new(title, Content::Scenario(name))
    }

    const fn with_memory(self) -> Self {
        Self {
            shows_memory: true,
            ..self
        }
    }

    pub async fn open(&self, task: &Task) -> TaskResult<Open> {
        let mut open = Open::new(match self.content {
            Content::SampleVolume => return sample_volume(task).await,
            Content::Built(build) => build()?,
            Content::Scenario(name) => {
                let text = bundled_scenario(&format!("scenarios/{name}")).unwrap_or_default();
                let document = titled(&Document::of_text(text)?, self.title);
                let document = open::computed(document, task).await?;
                let mut steps = present::suggested(&document, task).await?;
                steps
                    .iter_mut()
                    .for_each(|step| step.memory |= self.shows_memory);
                document.apply(DocumentAction::SetWalkthrough(steps))?
            }
        });
        open.route.step = (!open.document.walkthrough().is_empty()).then_some(1);
        let memory = self.shows_memory.then(|| "1".to_owned());
        open.route = open
            .route
            .after(Navigation::SetOption(View::Cluster, "memory", memory));
        Ok(open)
    }
}

/// A volume with many kinds of faults.
pub async fn sample_volume(task: &Task) -> TaskResult<Open> {
    let archive = include_bytes!("../../examples/volume.tar");
    match Input::of_bytes(archive, t(keys::EXAMPLE_VOLUME), task).await? {
        Input::Volume { name, files } => {
            let mut open = open::volume(name, files, task).await?;
            open.document = titled(&open.document, keys::EXAMPLE_VOLUME);
            Ok(open)
        }
        _ => Err(t(keys::OPEN_NOT_A_VOLUME).into()),
    }
}

/// Five brokers, one dead and one draining. Older storage entries without a record refer to it.
pub fn rolling_restart() -> Result<Document, String> {
    let document = Document::of_text(include_str!("../../examples/rolling-restart.json"))?;
    Ok(titled(&document, keys::EXAMPLE_ROLLING))
}

fn titled(document: &Document, title: Key) -> Document {
    document.with_title(|locale| say(title).text_in(locale))
}

fn crash_in_both_systems() -> Result<Document, String> {
    titled(&Document::example(), keys::EXAMPLE_BOTH)
        .apply(DocumentAction::Show(Systems::Both))?
        .apply(Edit::Kill("kaas-1".into()).into())
}

fn consumer_protocol() -> Result<Document, String> {
    let groups = ["orders", "payments", "search"].map(Into::into).into();
    let kind = NewGroups::ConsumerProtocol(2);
    let join = Edit::AddConsumers {
        group: "orders".into(),
        count: 1,
        settings: None,
    };
    titled(&Document::empty(), keys::PROTOCOL_EXAMPLE)
        .apply(DocumentAction::Show(Systems::Kafka))?
        .apply(Edit::AddGroups { groups, kind }.into())?
        .apply(join.into())
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::app::progress::block_on;

    #[test]
    fn every_example_opens_with_groups_and_no_skipped_step() {
        for example in EXAMPLES {
            let document = block_on(async |task| {
                open::computed(example.open(task).await?.document, task).await
            })
            .unwrap();
            let title = t(example.title);
            assert!(
                document
                    .title()
                    .to_lowercase()
                    .ends_with(&title.to_lowercase()),
                "{title}"
            );
            assert!(!document.primary().scene().groups.is_empty(), "{title}");
            assert_eq!(document.primary().skipped(), [], "{title}");
        }
    }
}
