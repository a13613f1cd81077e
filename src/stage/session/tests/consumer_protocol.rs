//! The consumer group protocol (KIP-848) in edits, outcomes, the inspector's data and requests.

use orrery_model::client::{Command, GroupProtocol, Pause};
use orrery_model::protocol::api::{ApiKey, ErrorCode};
use orrery_session::view::activity::{ResponseSummary, SequenceRow, Traffic};
use orrery_session::view::compose::{Composer, Draft, Prediction, Script};
use orrery_session::view::inspect::{self, Departure};
use orrery_session::{Edit, NewGroups, Session, Systems};

use crate::support::{add_consumers, add_groups, after, consumer, example, outcome, shown};

fn two_members() -> Session {
    let kafka = shown(&Session::empty().unwrap(), Systems::Kafka);
    after(&kafka, [add_groups("g", NewGroups::ConsumerProtocol(2))])
}

fn shares(session: &Session) -> Vec<usize> {
    let group = inspect::consumer_group(session.primary().simulation().system(), "g").unwrap();
    let members = group.members.iter();
    members.map(|member| member.assignment.values().flatten().count()).collect()
}

fn composer(session: &Session) -> Composer {
    let run = session.primary();
    Composer::new(run.playback(), run.position(), session.now()).unwrap()
}

#[test]
fn edits_play_until_the_group_has_reconciled() {
    let joined = after(&two_members(), [add_consumers("g", 1)]);
    assert_eq!(
        (shares(&joined), outcome(&joined).effects.revoked_partitions),
        (vec![2; 3], Some(2))
    );
    let faults = [
        (Command::Crash, None),
        (Command::Pause(Pause::Poll), Some(Departure::PollTimeout)),
        (Command::Pause(Pause::Process), Some(Departure::Removed)),
    ];
    for (fault, departure) in faults {
        let left = after(&joined, [consumer("g-3", fault)]);
        assert_eq!(
            (shares(&left), outcome(&left).effects.revoked_partitions),
            (vec![3; 2], Some(0))
        );
        assert_eq!(inspect::consumers(left.primary().simulation(), "g")[2].departure, departure);
    }
}

#[test]
fn kafka_converts_a_classic_group_and_kaas_rejects_the_consumer() {
    let add = example().add_consumer(&"search".into(), GroupProtocol::Consumer);
    let kaas = after(&example(), [add]);
    assert_eq!(
        outcome(&kaas).effects.failed_consumers,
        [("search-3".into(), ErrorCode::UnsupportedVersion)]
    );
    assert!(shown(&kaas, Systems::Both).first_difference().is_some());

    let kafka = shown(&kaas, Systems::Kafka);
    assert_eq!(outcome(&kafka).effects.converted, Some(("search".into(), "consumer")));
    let closed = after(&kafka, [consumer("search-3", Command::Stop { leaves: None })]);
    assert_eq!(outcome(&closed).effects.converted, Some(("search".into(), "classic")));
}

#[test]
fn the_sequence_has_a_row_for_each_heartbeat_that_changes_the_assignment() {
    use ResponseSummary::{MemberEpoch, Revoke};
    let session = two_members();
    let run = session.primary();
    let traffic = Traffic::of(run.playback());
    let rows = traffic.sequence(run.playback(), Some("g"), run.position(), session.now());
    assert!(!rows.iter().any(|(_, row)| matches!(row, SequenceRow::Pending(_))));
    let first = traffic.exchanges.iter().filter(|exchange| {
        (exchange.api, &*exchange.client) == (Some(ApiKey::ConsumerGroupHeartbeat), "g-1")
    });
    let results: Vec<_> = first.map(|exchange| exchange.reply.clone().unwrap().summary).collect();
    assert_eq!(results, [MemberEpoch(2, Some(6)), Revoke(2, 3), MemberEpoch(3, Some(3))]);
}

#[test]
fn the_request_form_joins_commits_and_leaves_by_member_epoch() {
    let script = |session: &Session, script| {
        after(session, [Edit::Steps(composer(session).script(script, "g").unwrap())])
    };
    let simulated = two_members();
    let written = script(&simulated, Script::JoinByHeartbeat);
    for (session, members) in [(simulated, 2), (written, 3)] {
        assert_eq!(shares(&session).len(), members);
        let composer = composer(&session);
        for api in ["ConsumerGroupHeartbeat", "ConsumerGroupDescribe", "OffsetCommit"] {
            let form = composer.form(&Draft { api: api.to_owned(), ..Draft::default() }).unwrap();
            let Ok(Prediction::Response(envelope, _)) = composer.predict(&form.request.unwrap())
            else {
                panic!("{api} got no response");
            };
            assert_eq!(envelope.response.error(), ErrorCode::None, "{api}");
        }
        assert_eq!(shares(&script(&session, Script::Leave)).len(), members - 1);
    }
}
