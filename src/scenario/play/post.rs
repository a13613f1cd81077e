//! Requests in a session: as a scenario writes them, sent one at a time.

use std::collections::BTreeSet;
use std::sync::Arc;

use super::live::needs;
use super::mail::{Mail, Unresolved};
use super::world::World;
use crate::base::error::ModelError;
use crate::kaas::cluster::Cluster;
use crate::scenario::step::{Action, Step};
use crate::sim::session::{self, Edit, Posted};

/// An edit that sends the request of a step; `None`: the step is none.
#[must_use]
pub fn posted(step: &Step) -> Option<Edit> {
    let request = Posted {
        step: Arc::new(step.clone()),
        send,
    };
    matches!(step.action, Action::Request(_)).then_some(Edit::Request { request })
}

fn send(
    step: &Step,
    cluster: &mut Cluster,
    earlier: &[session::Step],
) -> Result<Option<u64>, ModelError> {
    let Action::Request(request) = &step.action else {
        return Ok(None);
    };
    let mut names = BTreeSet::new();
    needs(&step.source, &mut names);
    let mut mail = Mail::default();
    for step in earlier {
        if let Edit::Request { request } = &step.edit
            && let Action::Request(sent) = &request.step().action
            && sent.name.as_ref().is_some_and(|name| names.contains(name))
        {
            let mut answers = earlier.iter().flat_map(|step| step.answers.iter());
            let answer = answers.find(|answer| Some(answer.request) == step.request);
            mail.recall(sent, answer);
        }
    }
    let mut world = World::Kaas(Box::new(cluster.clone()));
    if let Err(Unresolved(reason)) = mail.send(request, &mut world)? {
        return Err(ModelError::Unsendable { reason });
    }
    if let World::Kaas(sent) = world {
        *cluster = *sent;
    }
    Ok(mail.last())
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::kaas::command::Setup;
    use crate::protocol::rules::Rules;
    use crate::sim::session::Session;

    fn session(steps: &str) -> Result<Session, ModelError> {
        let head = r#""scenario":1,"name":"n","title":"t","flavor":"kaas","topics":{"t":2}"#;
        let text = format!("{{{head},\"steps\":[{steps}]}}");
        let scenario = crate::scenario::parse(&text).unwrap();
        let mut session = Session::new(Setup {
            topics: scenario.head.setup.topics.clone(),
            ..Setup::default()
        })?;
        for step in &scenario.steps {
            let ms = step.at.saturating_sub(session.cluster().now());
            if ms > 0 {
                session.push(Edit::Advance { ms })?;
            }
            session.push(posted(step).unwrap())?;
        }
        Ok(session)
    }

    const JOIN: &str = r#"{"as":"j","broker":"kaas-1","request":"JoinGroup","apiVersion":5,"body":{"groupId":"search"}}"#;
    const SYNC: &str = r#"{"at":5000,"as":"s","broker":"kaas-1","request":"SyncGroup","assignor":"range","member":"j"}"#;

    #[test]
    fn a_request_takes_what_an_earlier_step_was_answered() {
        let played = session(&format!("{JOIN},{SYNC}")).unwrap();
        let answers: Vec<_> = played
            .steps()
            .iter()
            .flat_map(|step| step.answers.iter())
            .map(|answer| (answer.at, answer.response.error().as_str()))
            .collect();
        assert_eq!(answers, [(3000, "NONE"), (5000, "NONE")]);
        let group = played.cluster().group("search", None).unwrap();
        assert_eq!(
            (group.state().as_str(), group.members().len()),
            ("Stable", 1)
        );
        // Member ids are those of the other run, and the same steps lead there again.
        let again = played.under(Rules::default()).unwrap();
        assert_eq!(again.trace(), played.trace());
    }

    #[test]
    fn a_request_whose_value_is_missing_changes_nothing() {
        let refused = session(&format!("{JOIN},{}", SYNC.replace("5000", "1"))).unwrap_err();
        assert!(
            matches!(refused, ModelError::Unsendable { .. }),
            "{refused}"
        );
    }
}
