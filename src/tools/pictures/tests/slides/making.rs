//! Which slides are made, and where they are inserted.

use orrery_model::base::messages::Locale::English;
use orrery_pictures::walkthrough::{ShownStep, add_slides, export, set_figure};
use orrery_review::Population;
use orrery_review::Review;
use orrery_scenario::walkthrough::{Comparison, FigureKind, STEPS_MAX, Step, Text};
use orrery_verify::offsets::situation::Situation;

use super::cases::{beside, faulty_rules, history};
use super::{has_costs, presented};
use crate::support::*;

#[test]
fn the_costs_cover_a_history_that_has_more_actions_than_slides() {
    let start = after(&Session::empty().unwrap(), [add_groups("a b c", NewGroups::Empty)]);
    let restarts = (0..51).flat_map(|_| [kill("kaas-1"), Edit::Start("kaas-1".into())]);
    let long = history("long", after(&start, restarts), &Step::default(), 103);
    let (slides, _) = presented(&long);
    let mut after_findings = vec![Step::default(); 5];
    add_slides(&mut after_findings, usize::MAX, slides.clone());
    for steps in [slides, after_findings] {
        let last = steps.last().unwrap();
        assert_eq!((steps.len(), has_costs(last)), (STEPS_MAX, true));
        assert_eq!(last.at, Some(long.session.end()));
    }
}

#[test]
fn only_a_dropped_slide_is_added_again_and_the_costs_stay_last() {
    let session = after(&example(), [add_consumers("billing", 1)]);
    let history = history("join", session, &Step::default(), 1);
    let (made, show) = presented(&history);
    let mut all = made.clone();
    let phases = Vec::from_iter(show(&made[1]).details());
    assert!(add_slides(&mut all, 1, phases.clone()) > 2);
    let new = [phases, made].concat();
    for dropped in 0..all.len() {
        let mut steps = all.clone();
        let dropped = steps.remove(dropped);
        assert_eq!(add_slides(&mut steps, usize::MAX, new.clone()), 1);
        assert!(steps.last().is_some_and(has_costs));
        assert!(steps.iter().rev().take(2).any(|step| *step == dropped));
    }
    for step in all.iter_mut().filter(|step| step.phase.is_some()) {
        step.text = Text::Plain("Edited".into());
    }
    assert_eq!(add_slides(&mut all, 0, new), 0);
}

#[test]
fn a_comparison_repeats_its_branch() {
    let kaas = after(&example(), [pin("billing", Some("kaas-0")), Edit::RollingRestart]);
    let faulty = after(&kaas, [rule("listedBrokers", "alive-only")]);
    let kafka = after(&shown(&example(), Systems::Kafka), [kill("kaas-1")]);
    let old = in_version(&kaas, Version::V0_3_7);
    for (session, branch) in [
        (&kafka, &kaas),
        (&kaas, &kafka),
        (&faulty, &kaas),
        (&kaas, &faulty),
        (&kaas, &old),
        (&old, &kaas),
    ] {
        let job = session.compared(&session.comparison_with(branch).unwrap());
        let again = job.unwrap().finish().unwrap();
        let facts = |session: &Session| {
            let name = orrery_measure::answer::value::name("All");
            let costs = Session::account(&[(name.clone(), session.clone())], Some(name), None)
                .unwrap()
                .answer
                .costs;
            (session.primary().flavor(), session.rules(), costs)
        };
        assert_eq!(facts(&again), facts(branch));
    }
}

#[test]
fn a_branch_that_is_too_large_for_every_slide_is_refused() {
    let ids = Vec::from_iter((0..200).map(|number| format!("{number}-{}", "x".repeat(90))));
    let branch = after(&example(), [add_groups(&ids.join(" "), NewGroups::Inactive)]);
    let edits = [kill("kaas-1"), Edit::Start("kaas-1".into())];
    let with_edits = |count| after(&example(), edits.iter().cycle().take(count).cloned());
    assert!(with_edits(1).comparison_with(&branch).is_ok());
    let (mut session, step) = (with_edits(1), beside(&with_edits(1), &branch));
    assert!(session.change_walkthrough(vec![step.clone(); 10]).is_ok());
    assert!(session.change_walkthrough(vec![step; 30]).is_err());
    assert_eq!(session.walkthrough().len(), 10);
    let error = with_edits(8).comparison_with(&branch).unwrap_err();
    assert!(error.0.text().contains("too large"), "{error:?}");
}

#[test]
fn a_slide_of_branches_tells_its_own_action_and_the_last_one_the_difference() {
    let killed = after(&example(), [kill("kaas-1")]);
    let titles = |session: &Session| {
        let history = history("branches", session.clone(), &beside(session, &killed), 0);
        let (steps, show) = presented(&history);
        Vec::from_iter(steps.iter().map(|step| show(step).title(English)))
    };
    let added = titles(&after(&killed, [Edit::Scale(4)]));
    assert!(added[2].starts_with("Up to “Add kaas-3”: Run 1 is worse than Run 2"), "{added:?}");
    let undone = titles(&example());
    assert!(undone[1].contains("instead of"), "{undone:?}");
}

#[test]
fn a_rolling_restart_opens_into_all_of_its_steps() {
    for systems in [Systems::Kaas, Systems::Kafka, Systems::Both] {
        let session = after(&shown(&example(), systems), [Edit::RollingRestart]);
        let history = history("restart", session, &Step::default(), 1);
        let (made, show) = presented(&history);
        let steps = Vec::from_iter(show(&made[1]).details());
        let titles = Vec::from_iter(steps.iter().map(|step| show(step).title(English)));
        assert_eq!(titles.len(), 6, "{titles:#?}");
        let last = if systems == Systems::Kafka { "broker-0" } else { "kaas-0" };
        assert!(titles[5].contains(last), "{titles:#?}");
        assert!(!titles[5].contains("Rolling restart"), "{titles:#?}");
    }
}

#[test]
fn the_costs_before_any_action_say_that_there_is_none() {
    let history = history("none", example(), &Step::default(), 0);
    let (mut made, show) = presented(&history);
    set_figure(&mut made[0], None);
    let frame = orrery_figure::Frame { width: 900, height: 600, locale: English };
    let (_, costs) = show(&made[0]).draw(frame, &[0]).figures.pop().unwrap();
    assert!(
        costs.parts.is_empty() && costs.description.ends_with("no action"),
        "{}",
        costs.description
    );
}

#[test]
fn the_slides_say_that_an_id_which_is_no_file_name_made_its_group_skip_records() {
    let start = after(&old_example(), [add_groups("a/b", NewGroups::Consumers(2))]);
    let moved = after(&start, [pin("a/b", Some("kaas-1"))]);
    let history = history("id", moved, &Step::default(), 2);
    let (steps, show) = presented(&history);
    for slide in steps[steps.len() - 2..].iter().map(show) {
        let (title, text) = (slide.title(English), slide.text(English));
        assert!(title.contains("a/b skipped"), "{title}");
        assert!(
            text.starts_with("kaas cannot use the group id a/b as the name of an offsets file"),
            "{text}"
        );
    }
}

#[test]
fn only_a_blank_line_starts_a_paragraph() {
    let step = Step {
        text: Text::Plain("\none\ntwo\r\n \r\n\n{groups} groups\n\n{costs}".into()),
        ..Step::default()
    };
    let shown = ShownStep::new(&example(), 0, &step, &mut |_| unreachable!()).unwrap();
    assert_eq!(shown.paragraphs(English), ["one two", "10 groups"]);
    assert_eq!(shown.text(English), "one two 10 groups");
}

/// The document, and then each figure.
fn exported(history: &super::History) -> Vec<String> {
    let (steps, show) = presented(history);
    let mut files = export::Files::new("Deck", English);
    steps.iter().for_each(|step| files.add(&show(step)));
    let files = files.finish();
    files.into_iter().map(|(_, text)| text).collect()
}

#[test]
fn the_slide_of_any_move_has_its_reason_and_warns_of_the_groups_that_it_marks() {
    for edit in [
        kill("kaas-1"),
        Edit::Stop("kaas-1".into()),
        Edit::AddBroker(None),
        pin("billing", Some("kaas-0")),
    ] {
        let history = history("move", after(&old_example(), [edit]), &Step::default(), 1);
        let headline = history.session.headline(None).unwrap();
        let (steps, show) = presented(&history);
        let slide = show(&steps[1]);
        let text = slide.text(English);
        let (paragraphs, document) = (slide.paragraphs(English), slide.markdown(None, English));
        assert_eq!(document.split("\n\n").count(), paragraphs.len(), "{document}");
        for sentence in [&headline.answer.reason, &headline.offsets_risk()] {
            let sentence = sentence.as_ref().unwrap().text().replace('`', "");
            assert!(paragraphs.contains(&sentence), "{paragraphs:?} lacks {sentence:?}");
        }
        let marks = slide.svg(English).matches("class=\"at-risk\"").count();
        let in_legend = 1;
        assert_eq!(marks, headline.exposed.len() + in_legend, "{text}");
    }
}

#[test]
fn the_cards_above_a_group_mark_the_groups_at_risk_too() {
    let killed = after(&old_example(), [kill("kaas-1")]);
    let slide = &exported(&history("group", killed, &opened("billing"), 1))[2];
    assert!(slide.contains("class=\"at-risk\""));
}

#[test]
fn the_slide_of_the_divisor_names_every_moved_group() {
    let slide = &exported(&faulty_rules()[0])[2];
    let rows = |class| slide.matches(&format!("class=\"{class}\"")).count();
    assert_eq!(["moved", "needless", "more"].map(rows), [4 + 4, 3, 0]);
}

#[test]
fn the_deck_of_a_faulty_rule_concludes_with_its_difference() {
    let points = ["7 coordinator moves instead of 4", "4 stale groups instead of 0"];
    for (history, point) in faulty_rules().iter().zip(points) {
        let files = exported(history);
        let (_, last) = files[0].rsplit_once("## ").unwrap();
        assert!(last.contains(point), "{}", files[0]);
    }
}

#[test]
fn the_deck_of_a_faulty_rule_begins_with_what_the_rule_does() {
    for (history, rule) in faulty_rules().iter().zip(["modulo", "the sweep drops"]) {
        let text = exported(history).remove(0);
        assert!(text.split_once("## 2").unwrap().0.contains(rule), "{text}");
    }
}

#[test]
fn compared_costs_emphasize_only_what_differs() {
    let costs = exported(&faulty_rules()[1]).pop().unwrap();
    let colour = |value: &str| {
        let (before, _) = costs.split_once(&format!("\">{value}<")).expect(&costs);
        before.rsplit_once("fill=").unwrap().1
    };
    assert_eq!(["3 s", "2 s"].map(colour), [colour("8"); 2]);
    assert!(![colour("8"), colour("0")].contains(&colour("4")));
}

#[test]
fn the_deck_of_a_group_counts_only_that_group_and_exports_its_pause() {
    let view = Step { figure: FigureKind::Group, group: Some("billing".into()), ..Step::default() };
    let files = exported(&history("kill", after(&old_example(), [kill("kaas-1")]), &view, 1));
    for (file, text) in [
        (0, "1. kaas-1 coordinates billing"),
        (0, "2. kaas-1 crashed: billing moved to kaas-2; 6 partitions had no consumer for 3 s"),
        (0, "3. In total, for billing: 6 partitions had no consumer for 3 s"),
        (0, "if a commit reaches the new coordinator before the first"),
        (0, "can have offsets erased"),
        (2, ">dead<"),
        (2, ">no consumer<"),
        (2, ">for 3 s<"),
        (3, ">Kill kaas-1<"),
        (3, ">246<"),
    ] {
        assert!(files[file].contains(text), "{text} in file {file} of {}", files[0]);
    }
}

fn opened(group: &str) -> Step {
    Step { figure: FigureKind::Group, group: Some(group.into()), ..Step::default() }
}

#[test]
fn a_comparison_counts_only_the_open_group() {
    let mut protocols = opened("billing");
    protocols
        .compare
        .push(Comparison { protocol: Some("cooperative".into()), ..Comparison::default() });
    for (systems, view) in [(Systems::Kaas, protocols), (Systems::Both, opened("billing"))] {
        let edits = [kill("kaas-1"), add_consumers("billing", 1)];
        let session = after(&shown(&example(), systems), edits);
        let files = exported(&history("compared", session, &view, 2));
        let (text, costs) = (&files[0], &files[4]);
        assert!(!text.contains("billing, for billing"), "{text}");
        assert!(text.contains("2. kaas-1 crashed, for billing"), "{text}");
        assert!(text.contains("4. In total, for billing"), "{text}");
        assert!(!text.contains("24 partitions"), "{text}");
        assert!(costs.contains(">18<"), "{costs}");
    }
}

#[test]
fn a_group_id_is_never_a_placeholder() {
    let id = "{costs}{brokers}";
    let session = after(&example(), [add_groups(id, NewGroups::Consumers(1)), kill("kaas-1")]);
    let history = history("braces", session, &opened(id), 2);
    let (steps, show) = presented(&history);
    let title = show(steps.last().unwrap()).title(English);
    assert!(title.contains(id), "{title}");
}

#[test]
fn the_costs_are_whole_on_a_phone() {
    let frame = orrery_figure::Frame { width: 366, height: 0, locale: English };
    for history in faulty_rules() {
        let (steps, show) = presented(&history);
        let drawn = show(steps.last().unwrap()).draw(frame, &[0, 1]);
        let texts = crate::drawing::Drawing::of(&drawn.figures.last().unwrap().1).texts;
        assert!(!texts.concat().contains('…'), "{texts:?}");
    }
}

#[test]
fn a_returning_group_continues_its_stale_copy_as_the_deck_says() {
    let [_, sweep] = faulty_rules();
    assert!(exported(&sweep)[0].contains("outdated state is served again"));
    let restarted = after(&example(), [kill("kaas-1"), Edit::Start("kaas-1".into())]);
    let [stale, swept] = [&sweep.session, &restarted].map(|session| {
        let returned = after(session, [pin("billing", Some("kaas-2"))]);
        let cluster = returned.primary().simulation().cluster();
        cluster.resident_group("billing").unwrap().generation()
    });
    assert!(stale > swept, "{stale} {swept}");
}

#[test]
fn the_costs_of_a_repair_begin_with_the_groups_at_risk() {
    let session = after(&old_example(), [rule("offsetsLoad", "always"), kill("kaas-1")]);
    let view = Step { compare: vec![session.comparison_with_kaas()], ..Step::default() };
    let repair = history("repair", session, &view, 1);
    let (slides, show) = presented(&repair);
    let svg = show(slides.last().unwrap()).svg(English);
    assert!(svg.contains(">Groups that can lose offsets<"), "{svg}");
    assert!(!svg.contains("Stale groups"));
}

#[test]
fn the_last_slide_of_a_repair_names_the_group_that_has_lost_offsets_in_kaas() {
    let repaired = after(&old_example(), [rule("offsetsLoad", "always")]);
    let mut review = Review::new(&repaired);
    while review.comparison(Population::Generated).events.is_empty() {
        review.advance().unwrap();
    }
    let script = review.script_of_loss(Situation::FirstCommit).unwrap();
    let session = script.play_in(&repaired).unwrap().finish().unwrap();
    let view = Step { compare: vec![session.comparison_with_kaas()], ..Step::default() };
    let played = history("loss", session, &view, 1);
    let (slides, show) = presented(&played);
    let last = show(slides.last().unwrap());
    let (title, text) = (last.title(English), last.text(English));
    assert!(title.ends_with("with 0 groups losing offsets instead of 1"), "{title}");
    assert!(text.starts_with("kaas: billing lost committed offsets."), "{text}");
    assert!(text.contains("offsets. Read at every request: A broker reads"), "{text}");
    assert!(text.contains("3 groups can have offsets erased"), "{text}");
    let frame = orrery_figure::Frame { width: 900, height: 600, locale: English };
    let (_, costs) = last.draw(frame, &[0, 1]).figures.pop().unwrap();
    let ends = [" 1", " 150", " 3"];
    for (row, end) in costs.parts.iter().zip(ends) {
        assert!(row.description.ends_with(end), "{}", row.description);
    }
    assert!(costs.parts[2].description.starts_with("Groups that can lose"));
}

#[test]
fn a_pause_is_more_alarming_than_a_missing_coordinator() {
    // Without a controller, the outage is longer than the pause, and so has a row.
    let history = history("kill", after(&example(), [kill("kaas-0")]), &Step::default(), 1);
    let costs = exported(&history).pop().unwrap();
    // The light theme's colours of an error and of a warning.
    for (value, colour) in [("3 s", "#a3201a"), ("18 s", "#7d4300")] {
        let (before, _) = costs.rsplit_once(&format!("\">{value}<")).expect(&costs);
        let fill = before.rsplit_once("fill=").unwrap().1;
        assert!(fill.contains(colour), "{value}: {fill}");
    }
}

#[test]
fn the_total_of_two_failures_says_which_pause_it_explains() {
    let session = after(&example(), [kill("kaas-1"), kill("kaas-2")]);
    let both = history("two failures", session, &Step::default(), 2);
    let (slides, show) = presented(&both);
    let text = show(slides.last().unwrap()).text(English);
    assert!(text.starts_with("The longest pause: "), "{text}");
}
