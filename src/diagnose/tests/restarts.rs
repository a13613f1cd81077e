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
        let (start, stop) = if is_start_first {
            (first, now)
        } else {
            (now, first)
        };
        lives[old].1 = Some(stop);
        lives.push((start, None));
    }
    lives
}

/// A log for each process, one log with the pods' prefixes, and the coordinator's log.
fn forms(lives: &[Life]) -> [Vec<String>; 3] {
    let changes = lives.iter().enumerate().flat_map(|(pod, (start, end))| {
        [(*start, pod, true)]
            .into_iter()
            .chain(end.map(|end| (end, pod, false)))
    });
    let mut changes = Vec::from_iter(changes);
    changes.sort_unstable();
    let mut own = vec![String::new(); lives.len()];
    let (mut prefixed, mut coordinator) = (String::new(), String::new());
    let mut members = Vec::new();
    for (generation, (at, pod, is_join)) in (1..).zip(changes) {
        let head = format!(
            "2026-03-09 {:02}:{:02}:{:02},000 INFO",
            at / 3600,
            at / 60 % 60,
            at % 60
        );
        let mut log = |pod: usize, message: &str| {
            let line = format!("{head} [Consumer clientId=c, groupId=g] {message}\n");
            prefixed += &format!("[pod/shop-{pod}/shop] {line}");
            own[pod] += &line;
        };
        if is_join {
            members.push(pod);
            log(
                pod,
                "Request joining group due to: need to re-join with the given member-id: m",
            );
        } else {
            members.retain(|member| *member != pod);
            log(
                pod,
                "Member m sending LeaveGroup request to coordinator k:9092 due to the consumer is being closed",
            );
        }
        for member in &members {
            log(
                *member,
                &format!("Successfully joined group with generation {generation}"),
            );
        }
        let change = if is_join { "joins" } else { "left" };
        coordinator += &format!(
            "{head} [GroupCoordinator 1]: [GroupId g] Member m{pod} {change} the consumer group.\n"
        );
    }
    [own, vec![prefixed], vec![coordinator]]
}

fn check(schedule: fn(&mut Random) -> Vec<Life>, expected: &str) {
    every_seed(60, |seed, _| {
        for logs in forms(&schedule(&mut Random::new(seed))) {
            let found = outline(&diagnose(&logs));
            assert!(
                found.starts_with(expected),
                "{found}\n{}",
                logs.join("--\n")
            );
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
