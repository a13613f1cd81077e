//! Slides follow their run, and keep what a user has done to them.

use orrery_model::base::messages::Locale::{Chinese, English};
use orrery_pictures::walkthrough::{
    ShownStep, Words, confirm_caption, drop_slide, is_edited, open_slide, set_figure, show_all,
};
use orrery_scenario::walkthrough::{FigureKind, Step, Text};

use super::cases::history;
use super::presented;
use crate::support::*;

/// What Present does. A changed design is compared with kaas.
pub fn follow(session: &Session, steps: &mut Vec<Step>) -> Option<usize> {
    let kaas = (!session.design().is_kaas()).then(|| session.comparison_with_kaas());
    let view = Step { compare: Vec::from_iter(kaas), ..Step::default() };
    let history = history("made", session.clone(), &view, 0);
    let shown = presented(&history).1(&history.view);
    shown.follow(steps, shown.slides().collect())
}

fn made_for(session: &Session) -> Vec<Step> {
    let mut steps = Vec::new();
    follow(session, &mut steps);
    steps
}

fn shown_all(session: &Session, steps: &[Step]) -> Vec<ShownStep> {
    let mut session = session.clone();
    session.set_walkthrough(steps.to_vec());
    show_all(&session).unwrap()
}

/// The indexes of the slides that are marked.
fn outdated(session: &Session, steps: &[Step]) -> Vec<usize> {
    let all = shown_all(session, steps).into_iter().enumerate();
    let marked = all.filter(|(_, slide)| slide.outdated_notice(English).is_some());
    marked.map(|(index, _)| index).collect()
}

/// What readers see of the slides.
fn bare(steps: &[Step]) -> Vec<Step> {
    let bare = |step: &Step| Step { made: None, ..step.clone() };
    steps.iter().map(bare).collect()
}

fn edit(step: &mut Step) {
    step.title = Text::Plain("Edited".into());
}

/// Histories of one, two and three actions.
fn growing() -> [Session; 3] {
    let one = after(&example(), [kill("kaas-1")]);
    let two = after(&one, [Edit::Start("kaas-1".into())]);
    let three = after(&two, [kill("kaas-2")]);
    [one, two, three]
}

#[test]
fn slides_follow_the_history_and_keep_what_was_done_to_them() {
    let [one, two, three] = growing();
    let changes: [fn(&mut Vec<Step>); 7] = [
        |_| {},
        |steps| edit(&mut steps[1]),
        |steps| edit(steps.last_mut().unwrap()),
        |steps| set_figure(steps.last_mut().unwrap(), Some(FigureKind::Cluster)),
        |steps| drop_slide(steps, 0),
        |steps| drop_slide(steps, 1),
        |steps| drop_slide(steps, steps.len() - 1),
    ];
    for (index, change) in changes.iter().enumerate() {
        for new in [&one, &three] {
            let (mut steps, mut expected) = (made_for(&two), made_for(new));
            change(&mut steps);
            change(&mut expected);
            assert_eq!(follow(new, &mut steps), None);
            assert_eq!(bare(&steps), bare(&expected), "{index}");
            assert_eq!(is_edited(&steps), index > 0);
            // Only the conclusion is about the actions that were added or undone.
            let conclusion = (index == 2).then_some(steps.len() - 1);
            assert_eq!(outdated(new, &steps), conclusion.as_slice(), "{index}");
        }
    }
}

#[test]
fn an_edited_slide_is_not_taken_for_that_of_another_action_at_its_time() {
    let [one, other] = ["kaas-1", "kaas-2"].map(|id| after(&example(), [kill(id)]));
    let mut steps = made_for(&one);
    edit(&mut steps[1]);
    let edited = steps.clone();
    assert_eq!(follow(&other, &mut steps), Some(1));
    assert_eq!((&steps[..2], &steps[2..]), (&edited[..2], &made_for(&other)[1..]));
    assert_eq!(follow(&one, &mut steps), None);
    assert_eq!(steps, edited);
}

#[test]
fn the_slides_of_phases_follow_their_action_and_go_with_it() {
    let [one, two, three] = growing();
    let opened = |session: &Session| {
        let mut steps = made_for(session);
        let phases = shown_all(session, &steps)[2].details().collect();
        open_slide(session, &mut steps, 2, phases);
        steps
    };
    let mut steps = opened(&two);
    assert!(steps.len() > 5);
    follow(&three, &mut steps);
    assert_eq!(steps, opened(&three));
    let redesigned = after(&three, [rule("fallback", "by-id")]);
    follow(&redesigned, &mut steps);
    assert_eq!(steps, opened(&redesigned));
    follow(&one, &mut steps);
    assert_eq!(steps, made_for(&one));
}

#[test]
fn after_a_change_of_design_computed_captions_follow_and_an_edited_one_is_marked() {
    let killed = after(&example(), [kill("kaas-1")]);
    let redesigned = after(&killed, [rule("fallback", "by-id")]);
    let mut steps = made_for(&killed);
    edit(&mut steps[1]);
    assert_eq!(outdated(&killed, &steps), [0; 0]);
    assert_eq!(outdated(&redesigned, &steps), [1]);
    let mut expected = made_for(&redesigned);
    edit(&mut expected[1]);
    for _ in 0..2 {
        follow(&redesigned, &mut steps);
        assert_eq!(bare(&steps), bare(&expected));
        assert_eq!(outdated(&redesigned, &steps), [1]);
    }
    assert!(steps.iter().all(|step| step.compare.len() == 1));
    let exported = shown_all(&redesigned, &steps)[1].markdown(None, English);
    assert!(exported.contains("The run has changed"), "{exported}");
    confirm_caption(&redesigned, &mut steps[1]);
    follow(&redesigned, &mut steps);
    assert_eq!(outdated(&redesigned, &steps), [0; 0]);
}

#[test]
fn slides_from_a_file_are_not_marked_and_still_follow() {
    for systems in [Systems::Kaas, Systems::Kafka] {
        let edits = [kill("kaas-1"), add_consumers("billing", 1)];
        let mut session = after(&shown(&example(), systems), edits);
        let mut steps = made_for(&session);
        edit(&mut steps[1]);
        drop_slide(&mut steps, 0);
        session.set_walkthrough(steps.clone());
        let file = scenario::parse(&session.to_scenario("Deck").unwrap()).unwrap();
        let opened = Session::open(&file, None).unwrap().finish().unwrap();
        assert_eq!(opened.walkthrough(), steps);
        assert_eq!(outdated(&opened, &steps), [0; 0], "{systems:?}");
        assert_eq!(follow(&opened, &mut steps), None, "{systems:?}");
        assert_eq!(bare(&steps), bare(session.walkthrough()), "{systems:?}");
    }
}

#[test]
fn a_slide_stores_no_computed_words() {
    for step in made_for(&after(&example(), [kill("kaas-1")])) {
        assert_eq!(step.title.get(English), "");
        assert!(matches!(step.text.get(English), "" | "{costs}"), "{step:?}");
    }
}

#[test]
fn an_edited_caption_stands_in_both_languages_until_the_other_is_edited() {
    let killed = after(&example(), [kill("kaas-1")]);
    let mut steps = made_for(&killed);
    let computed = shown_all(&killed, &steps)[1].text(Chinese);
    for (locale, words, expected) in
        [(English, "Mine", ["Mine", "Mine"]), (Chinese, "我的", ["Mine", "我的"])]
    {
        Words::Title.edit(&killed, &mut steps[1], locale, words);
        follow(&killed, &mut steps);
        let slide = shown_all(&killed, &steps).remove(1);
        assert_eq!([English, Chinese].map(|locale| slide.title(locale)), expected);
        assert_eq!(slide.text(Chinese), computed);
    }
}

#[test]
fn the_slide_of_a_snapshot_ignores_the_design() {
    let source = after(&example(), [kill("kaas-1")]);
    let cluster = source.primary().simulation().system().kaas().unwrap();
    let file = |path: Arc<str>| (path.to_string(), cluster.file_text(&path).unwrap().to_string());
    let files = cluster.file_paths().into_iter().map(file).collect();
    let real = Session::of_volume(files, Default::default()).unwrap().finish().unwrap();
    let steps = made_for(&real);
    let redesigned = after(&real, [rule("placement", "rendezvous")]);
    let [one, other] = [&real, &redesigned].map(|own| shown_all(own, &steps)[0].svg(English));
    assert_eq!(one, other);
}

#[test]
fn a_finding_keeps_its_title_when_its_text_is_written() {
    let (start, mut steps) = (example(), Vec::new());
    let shown =
        presented(&history("finding", start.clone(), &Step::default(), 0)).1(&Step::default());
    let finding = Step { title: Text::Plain("Found".into()), ..start.step_here() };
    shown.follow(&mut steps, vec![finding.clone()]);
    Words::Text.edit(&start, &mut steps[0], English, "Mine");
    shown.follow(&mut steps, vec![finding]);
    let slide = shown_all(&start, &steps).remove(0);
    assert_eq!([slide.title(Chinese), slide.text(Chinese)], ["Found", "Mine"]);
}
