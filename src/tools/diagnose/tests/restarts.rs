//! Seeded restart loops and deployments, in each form in which people collect their logs.
//! The schedule knows which of the two it is.

use orrery_testing::random::{Random, every_seed};

use super::{diagnose, outline};

/// The seconds at which a process joins the group and, unless it outlives the logs, leaves it.
type Life = (u64, Option<u64>);

fn between(random: &mut Random, least: u64, most: u64) -> u64 {
    least + random.below(most - least + 1)
}

/// One replica keeps restarting, while up to three others run.
fn restart_loop(random: &mut Random) -> Vec<Life> {
    let mut lives = vec![(0, None); random.below(4) as usize];
    let mut now = 600;
    for _ in 0..between(random, 4, 9) {
        let end = now + between(random, 5, 200);
        lives.push((now, Some(end)));
        now = end + between(random, 5, 300);
    }
    lives
}

/// The group scales up and down, and then each replica is replaced once.
fn deployment(random: &mut Random) -> Vec<Life> {
    let replicas = between(random, 1, 8) as usize;
    let mut lives = vec![(0, None); replicas];
    let mut now = between(random, 10, 900);
    let end = now + between(random, 10, 200);
    lives.push((now, Some(end)));
    now = end;
    let is_start_first = random.below(2) == 0;
    for old in 0..replicas {
        let first = now + between(random, 5, 100);
        now = first + between(random, 1, 30);
        let (start, stop) = if is_start_first { (first, now) } else { (now, first) };
        lives[old].1 = Some(stop);
        lives.push((start, None));
    }
    lives
}

/// A log for each process, one log with the pods' prefixes, one without them, and the coordinator's log.
fn forms(lives: &[Life]) -> [Vec<String>; 4] {
    let changes = lives.iter().enumerate().flat_map(|(pod, (start, end))| {
        [(*start, pod, true)].into_iter().chain(end.map(|end| (end, pod, false)))
    });
    let mut changes = Vec::from_iter(changes);
    changes.sort_unstable();
    let mut own = vec![String::new(); lives.len()];
    let [mut prefixed, mut merged, mut coordinator] = [const { String::new() }; 3];
    let mut members = Vec::new();
    for (generation, (at, pod, is_join)) in (1..).zip(changes) {
        let head =
            format!("2026-03-09 {:02}:{:02}:{:02},000 INFO", at / 3600, at / 60 % 60, at % 60);
        let mut log = |pod: usize, message: &str| {
            let line = format!("{head} [Consumer clientId=c, groupId=g] {message}\n");
            prefixed += &format!("[pod/shop-{pod}/shop] {line}");
            merged += &line;
            own[pod] += &line;
        };
        if is_join {
            members.push(pod);
            log(
                pod,
                &format!(
                    "Request joining group due to: need to re-join with the given member-id: m{pod}"
                ),
            );
        } else {
            members.retain(|member| *member != pod);
            log(
                pod,
                &format!(
                    "Member m{pod} sending LeaveGroup request to coordinator k:9092 due to the consumer is being closed"
                ),
            );
        }
        for member in &members {
            log(
                *member,
                &format!(
                    "Successfully joined group with generation Generation{{generationId={generation}, memberId='m{member}', protocol='range'}}"
                ),
            );
        }
        let change = if is_join { "joins" } else { "left" };
        coordinator += &format!(
            "{head} [GroupCoordinator 1]: [GroupId g] Member m{pod} {change} the consumer group.\n"
        );
    }
    [own, vec![prefixed], vec![merged], vec![coordinator]]
}

fn check(schedule: fn(&mut Random) -> Vec<Life>, expected: &str) {
    every_seed(60, |seed, _| {
        for logs in forms(&schedule(&mut Random::new(seed))) {
            let found = outline(&diagnose(&logs));
            assert!(found.starts_with(expected), "{found}\n{}", logs.join("--\n"));
        }
    });
}

#[test]
fn a_restart_loop_is_member_churn() {
    check(restart_loop, "g member-churn");
}

#[test]
fn scaling_and_a_rolling_deployment_are_healthy() {
    check(deployment, "Healthy");
}

#[test]
fn a_process_that_is_killed_again_and_again_is_not_healthy() {
    every_seed(60, |seed, _| {
        let lives = restart_loop(&mut Random::new(seed));
        let [_, _, merged, _] = forms(&lives);
        let lines = merged[0].lines().filter(|line| !line.contains("LeaveGroup"));
        let found = outline(&diagnose(&[Vec::from_iter(lines).join("\n")]));
        assert!(found.starts_with("Inconclusive; unexplained-restarts"), "{found}");
    });
}

#[test]
fn consumers_that_keep_asking_for_a_member_id_do_not_excuse_each_other() {
    let mut log = String::new();
    for minute in (10..50).step_by(2) {
        for message in [
            "Request joining group due to: need to re-join with the given member-id: m",
            "Successfully joined group",
        ] {
            for client in ["a", "b"] {
                log += &format!(
                    "09:{minute}:00 INFO [Consumer clientId={client}, groupId=g] {message}\n"
                );
            }
        }
    }
    assert_eq!(outline(&diagnose(&[log])), "Inconclusive; unexplained-storm");
}

#[test]
fn hosts_that_append_to_their_logs_restart_in_turn() {
    const HOSTS: usize = 12;
    let mut logs = vec![String::new(); HOSTS];
    let mut log = |host: usize, at: usize, message: &str| {
        logs[host] += &format!(
            "09:{:02}:{:02} INFO [Consumer clientId=c, groupId=g] {message}\n",
            at / 60,
            at % 60
        );
    };
    let arrives = "Request joining group due to: need to re-join with the given member-id: m";
    (0..HOSTS).for_each(|host| log(host, 0, arrives));
    (0..HOSTS).for_each(|host| log(host, 1, "Successfully joined group"));
    for host in 0..HOSTS {
        let at = 1_800 + 90 * host;
        log(
            host,
            at,
            "Member m sending LeaveGroup request to coordinator k:9092 due to the consumer is being closed",
        );
        log(host, at + 40, arrives);
        (0..HOSTS).for_each(|host| log(host, at + 41, "Successfully joined group"));
    }
    assert_eq!(outline(&diagnose(&logs)), "Healthy");
}
