//! Requests by hand: what can be asked, what would come back, and what was answered so far. No DOM in it.

mod exchange;
mod forecast;
mod form;
mod script;
mod sequence;

pub use exchange::{Exchange, exchanges, outcome};
pub use forecast::{Forecast, Told, Wait, forecast};
pub use form::{Draft, Entry, Form, Member};
pub use script::{Script, edits, pass};
pub use sequence::{Lane, Row, Sequence, label};

#[cfg(test)]
mod tests {
    use orrery::command::Setup;
    use orrery::protocol::handler::ResponseEnvelope;
    use orrery::scenario::editing::{Edit, EditHistory};
    use orrery::scenario::{Flavor, requests};

    use super::*;
    use crate::app::model::Model;

    fn session() -> EditHistory {
        let topics = [("orders".to_owned(), 4)].into_iter().collect();
        let setup = Setup {
            topics: Some(topics),
            ..Setup::default()
        };
        EditHistory::new(setup).unwrap()
    }

    fn draft(request: &str, version: Option<u64>) -> Draft {
        Draft {
            request: request.to_owned(),
            version,
            ..Draft::default()
        }
    }

    fn play(session: &mut EditHistory, group: &str, script: Script) {
        for edit in edits(session, group, script).unwrap() {
            session.push(edit).unwrap();
        }
    }

    /// The answer to the request sent last, after as many timers as it takes.
    fn answered(session: &mut EditHistory, group: &str) -> Option<ResponseEnvelope> {
        for _ in 0..20 {
            let sent = exchanges(session);
            if let Some(answer) = sent.last().and_then(|sent| sent.answer) {
                return Some(answer.clone());
            }
            let edit = pass(session, Some(group))?;
            session.push(edit).unwrap();
        }
        None
    }

    #[test]
    fn every_request_can_be_sent_from_its_default_form_and_gets_the_answer_that_was_predicted() {
        let mut joined = session();
        play(&mut joined, "search", Script::Join);
        let mut producing = joined.clone();
        let begun = Form::new(&draft("InitProducerId", None), &producing, Some("search"));
        producing.push(begun.unwrap().edit.unwrap()).unwrap();
        for before in [session(), joined, producing] {
            for api in requests(Flavor::Kaas) {
                for version in api.versions.0..=api.versions.1 {
                    let draft = draft(&api.name, Some(version));
                    let form = Form::new(&draft, &before, Some("search")).unwrap();
                    let told = format!("{} v{version}: {}", api.name, form.step.to_text());
                    let edit = form
                        .edit
                        .unwrap_or_else(|refused| panic!("{told}: {refused:?}"));
                    let predicted = match forecast(&before, &edit) {
                        Forecast::Answered(told) => Some(told.answer),
                        Forecast::Waits { then, .. } => then.map(|told| told.answer),
                        other => panic!("{told}: {other:?}"),
                    };
                    let mut after = before.clone();
                    after.push(edit).unwrap();
                    assert!(predicted.is_some(), "{told}");
                    assert_eq!(answered(&mut after, "search"), predicted, "{told}");
                }
            }
        }
    }

    #[test]
    fn consumers_that_join_one_after_the_other_share_the_partitions_and_can_leave() {
        let mut session = session();
        for _ in 0..2 {
            play(&mut session, "search", Script::Join);
        }
        play(&mut session, "search", Script::Commit);
        let outcomes = |session: &EditHistory| {
            let sent = exchanges(session);
            let told = sent.iter().map(|sent| {
                let answer = sent.answer.map(|answer| outcome(&answer.response));
                format!("{} {}", sent.request.rpc, answer.unwrap_or_default())
            });
            told.collect::<Vec<_>>()
        };
        assert_eq!(
            outcomes(&session),
            [
                "JoinGroup generation 1, leads",
                "SyncGroup 4 partitions",
                "JoinGroup generation 2, leads",
                "JoinGroup generation 2",
                "SyncGroup 2 partitions",
                "SyncGroup 2 partitions",
                "OffsetCommit NONE",
            ]
        );
        play(&mut session, "search", Script::Leave);
        let group = session.cluster().group("search", None).unwrap();
        assert_eq!(group.members().len(), 1);
    }

    #[test]
    fn hostile_group_ids_are_sent_as_they_are() {
        let long = "a".repeat(10_240);
        for group in [
            "$r1.memberId",
            "$",
            "$$x",
            "<img src=x>",
            " ",
            "\u{202e}x",
            &long,
        ] {
            let mut session = session();
            let form = Form::new(&Draft::default(), &session, Some(group)).unwrap();
            let edit = form.edit.unwrap();
            session.push(edit).unwrap();
            assert_eq!(exchanges(&session)[0].request.groups(), [group]);
            let held = session.cluster().group(group, None).unwrap();
            assert_eq!(held.members().len(), 1);
        }
    }

    #[test]
    fn what_is_typed_wrong_is_told_at_its_field() {
        let session = session();
        let mut draft = draft("OffsetCommit", None);
        let mut told = |field: &str, text: &str| {
            let place = ("OffsetCommit".to_owned(), field.to_owned());
            draft.fields.insert(place, text.to_owned());
            let form = Form::new(&draft, &session, Some("search")).unwrap();
            let trouble = form.trouble(field).cloned();
            trouble.map(|trouble| (trouble.path, trouble.reason))
        };
        assert_eq!(
            told("generationIdOrMemberEpoch", "x").unwrap(),
            (
                "$.body.generationIdOrMemberEpoch".to_owned(),
                "\"x\" has the wrong type; needed is: integer.".to_owned()
            )
        );
        assert_eq!(told("generationIdOrMemberEpoch", "7"), None);
        let (path, _) = told("topics", "[{\"name\": oops}]").unwrap();
        assert_eq!(path, "$.body.topics[0].name");
        let (path, _) = told("topics", "[{\"name\": 1}]").unwrap();
        assert_eq!(path, "$.body.topics[0].name");
        assert_eq!(told("topics", ""), None);
    }

    #[test]
    fn the_diagram_has_what_waits_at_its_end_and_can_be_copied() {
        let mut session = session();
        play(&mut session, "search", Script::Join);
        let kill = orrery::command::Command::Kill {
            broker: "kaas-2".to_owned(),
        };
        session.push(Edit::Command { command: kill }).unwrap();
        let form = Form::new(&Draft::default(), &session, Some("search"));
        session.push(form.unwrap().edit.unwrap()).unwrap();
        let brokers = ["kaas-0", "kaas-1", "kaas-2"].map(|id| (id.into(), None));
        let sequence = Sequence::new(&session, &brokers, Some("search"));
        let expected = [
            Row::Asks(0),
            Row::Answers(0),
            Row::Asks(1),
            Row::Answers(1),
            Row::Note(3),
            Row::Asks(2),
            Row::Waits(2),
        ];
        assert_eq!(sequence.rows, expected);
        assert_eq!(
            sequence.mermaid(&session),
            "sequenceDiagram
  participant p0 as consumer-1
  participant p1 as consumer-2
  participant p2 as kaas-1
  p0->>p2: 00#58;00.000 JoinGroup r1
  p2-->>p0: 00#58;03.000 generation 1, leads
  p0->>p2: SyncGroup r2
  p2-->>p0: 4 partitions
  Note over p0,p2: kaas-2 is dead
  p1->>p2: JoinGroup r3
  Note right of p2: r3 waits
"
        );
        let other = Sequence::new(&session, &brokers, Some("orders"));
        assert_eq!((other.rows.len(), other.lanes.len()), (0, 0));
    }

    #[test]
    fn steps_of_the_form_play_again_from_a_link() {
        let mut model = Model::demo();
        let done = edits(model.session(), "orders.audit", Script::Join).unwrap();
        model.edits(&done).unwrap();
        let again = Model::of_scenario(&model.scenario().unwrap()).unwrap();
        assert_eq!(again.trace(), model.trace());
    }
}
