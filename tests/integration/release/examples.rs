//! The documentation examples of release 76c84844, with the paths that they import.

#[test]
fn crate_root() -> Result<(), orrery::error::ModelError> {
    use orrery::Simulation;
    use orrery::command::Command::{Kill, Recompute};
    use orrery::sim::{Command, Setup};

    let mut simulation = Simulation::new(&Setup::Kaas(Default::default()))?;
    assert_eq!(
        simulation.cluster().coordinator_of("search").as_deref(),
        Some("kaas-1")
    );

    simulation.apply(&Command::Kaas(Kill {
        broker: "kaas-1".into(),
    }))?;
    simulation.apply(&Command::Kaas(Recompute { apply: None }))?;
    assert_eq!(
        simulation.cluster().coordinator_of("search").as_deref(),
        Some("kaas-2")
    );
    Ok(())
}

#[test]
fn history() -> Result<(), orrery::error::ModelError> {
    use orrery::sim::{Command, Setup};
    use orrery::{History, Simulation, command};

    let mut history = History::new(Simulation::new(&Setup::Kaas(Default::default()))?);
    let kill = command::Command::Kill {
        broker: "kaas-1".into(),
    };
    history.apply((1_000, Command::Kaas(kill)))?;
    assert_eq!(history.current().cluster().live_brokers().len(), 2);
    history.undo();
    assert_eq!(history.current().cluster().live_brokers().len(), 3);
    Ok(())
}

#[test]
fn cluster() -> Result<(), orrery::error::ModelError> {
    use orrery::cluster::Cluster;
    use orrery::command::{Command, Setup};

    let mut cluster = Cluster::new(&Setup::default())?;
    assert_eq!(
        cluster.owner("search", None).broker.as_deref(),
        Some("kaas-1")
    );
    cluster.apply(&Command::Kill {
        broker: "kaas-1".into(),
    })?;
    cluster.apply(&Command::Recompute { apply: None })?;
    assert_eq!(
        cluster.owner("search", None).broker.as_deref(),
        Some("kaas-2")
    );
    Ok(())
}

#[test]
fn routing() {
    use orrery::routing::Brokers;

    let brokers = Brokers::from_ids(&["kaas-0", "kaas-1", "kaas-2"], &["kaas-0", "kaas-2"]);
    let route = brokers.route("group-1");
    // Slot 1 is kaas-1, which is down; 1 mod 2 alive is the second alive one.
    assert_eq!(
        (route.hash, route.slot, route.alternate),
        (1_841_822_950, Some(1), Some(1))
    );
    assert_eq!(
        route.coordinator.and_then(|index| brokers.id(index)),
        Some("kaas-2")
    );
}

#[test]
fn film() -> Result<(), Box<dyn std::error::Error>> {
    use orrery::scenario::{self, Film};

    let story = scenario::parse(
        r#"{"scenario":1,"name":"s","title":"s","flavor":"kafka",
    "steps":[{"client":"start","id":"c1","group":"g"}]}"#,
    )?;
    let film = Film::new(story, 10_000)?;
    let last = film.picture(film.len());
    assert_eq!(
        last.clients.first().map(|client| client.reads.len()),
        Some(4)
    );
    Ok(())
}

#[test]
fn session() -> Result<(), orrery::session::SessionError> {
    use orrery::scenario::Flavor;
    use orrery::session::{Edit, Session};

    let mut session = Session::example()?
        .edit(&Edit::Kill("kaas-1".into()))?
        .finish()?;
    session.finish_playing();
    assert_eq!(
        session.outcome(Flavor::Kaas).map(|outcome| outcome.moved),
        Some(4)
    );
    Ok(())
}

#[test]
fn lab() -> Result<(), Box<dyn std::error::Error>> {
    use orrery::lab::{Lab, Options, Output, Source};

    let mut lab = Lab::new(Source::Empty, &Options::default())?;
    lab.set_port("kaas-0", 9092);
    lab.connect(1, "kaas-0");
    // ApiVersions v0 with correlation id 7 and an empty client id.
    lab.receive(1, &[0, 0, 0, 10, 0, 18, 0, 0, 0, 0, 0, 7, 0, 0]);
    assert!(matches!(
        lab.drain_output().as_slice(),
        [Output::Send(1, _)]
    ));
    Ok(())
}

#[test]
fn tables() {
    use orrery::input::tables::Tables;

    let text = "GROUP   COORDINATOR (ID)   ASSIGNMENT-STRATEGY  STATE   #MEMBERS\n\
            orders  kafka-2:9092  (2)  range                Stable  3";
    let tables = Tables::read([("state.txt", text)]).unwrap();
    assert_eq!(tables.coordinator("orders"), Some(2));
}

#[test]
fn deployment() -> Result<(), orrery::base::error::ModelError> {
    use orrery::analysis::deployment::{Deployment, compare};

    let comparison = compare(&Deployment {
        consumers: 3,
        ..Deployment::default()
    })?;
    let (eager, cooperative) = (&comparison.outcomes[0], &comparison.outcomes[1]);
    assert!(cooperative.revoked < eager.revoked);
    Ok(())
}

#[test]
fn diagnose() {
    use orrery::analysis::diagnose::{Inputs, Options};

    let mut inputs = Inputs::default();
    inputs.add(
        "broker.log",
        b"Member m-1 in group billing has failed, removing it from the group",
    );
    let report = inputs.report(Options::default());
    assert_eq!(report.diagnoses[0].cause.id(), "session-timeout");
}

#[test]
fn incident() {
    use orrery::analysis::incident::{Cause, Facts, replay};

    let facts = Facts {
        max_poll_interval_ms: Some(30_000),
        ..Facts::default()
    };
    let replay = replay(Cause::PollTimeout, &facts).unwrap();
    assert!(replay.reproduced);
    assert!(replay.fixed.unwrap().resolved);
}
