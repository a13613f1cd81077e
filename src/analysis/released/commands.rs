//! The released `command` fields, which have plain variables and placeholders whatever a copy shows.

use orrery_model::base::messages::Message;

use crate::answer::{Action, Command, Shell, Target, Variable, actions};
use crate::keys;
use crate::registry::Kind;
use crate::volume::Problem;
use crate::wording::shell_word;

const CREATE_TOPIC: &str = r#"kafka-topics.sh --bootstrap-server "$BOOTSTRAP" --create --topic "recompute-$(date +%s)" --partitions 1"#;

/// Explains the shell variables that [`Problem::command`] uses.
#[must_use]
pub fn command_legend() -> Message {
    Message::new(keys::ADVICE_VARIABLES)
}

impl Command {
    pub(crate) fn released(self) -> String {
        let command = match self {
            Self::SaveFile(None) => Self::SaveFile(Some("FILE".to_owned())),
            Self::Recompute => return CREATE_TOPIC.to_owned(),
            other => other,
        };
        command.written(&Shell {
            spell: |variable| match variable {
                Variable::Broker => "kaas-N".to_owned(),
                Variable::File | Variable::Group => <&str>::from(variable).to_owned(),
                _ => format!("${}", <&str>::from(variable)),
            },
            quote: |text| shell_word("", text),
            ..Shell::new(&Target::default())
        })
    }
}

impl Problem {
    /// The command that the advice refers to, for bash or zsh. See [`command_legend`].
    ///
    /// The command of a redacted finding has placeholders instead of names.
    #[must_use]
    pub fn command(&self) -> Option<String> {
        self.command_for(self.kind.main_action()?)
            .map(Command::released)
    }
}

impl Kind {
    /// The first command of its steps that concerns the finding itself. One that needs a value from the user does not count.
    fn main_action(&self) -> Option<Action> {
        let mut own = actions(self.steps)
            .into_iter()
            .filter(|action| *action != Action::Snapshot);
        own.next().filter(|action| *action != Action::NextBlock)
    }
}
