//! Walkthroughs: the format, captions, exports and the built-in ones.

use std::sync::LazyLock;

use orrery_content::{BuiltIn, Chapter};
use orrery_input::log::is_diagnosable;
use orrery_model::base::messages::Locale;
use orrery_pictures::walkthrough::{ShownStep, export, show_all};
use orrery_scenario as scenario;
use orrery_scenario::Outcome;
use orrery_scenario::walkthrough::{FigureKind, Step, Text};
use orrery_session::{Edit, Session};
use orrery_testing::golden;
use regex::Regex;
use serde_json::{Value, json};

const LOCALES: [Locale; 2] = [Locale::English, Locale::Chinese];

fn file(walkthrough: Value) -> String {
    json!({"scenario": 1, "name": "crash", "title": "A crash", "flavor": "kaas", "clock": "auto", "walkthrough": walkthrough, "steps": [
        {"client": "start", "id": "search-1", "group": "search"},
        {"at": 10_000, "cluster": "kill", "broker": "kaas-1"},
        {"at": 30_000, "expectOwner": "search", "is": {"broker": "kaas-2"}},
    ]})
    .to_string()
}

fn session(walkthrough: Value) -> Session {
    Session::open(&scenario::parse(&file(walkthrough)).unwrap(), None).unwrap().finish().unwrap()
}

fn built_in(each: BuiltIn) -> (Session, Vec<ShownStep>) {
    let scenario = each.scenario().unwrap();
    assert_eq!(scenario::run(&scenario, None).outcome(), Outcome::Passed, "{}", each.name());
    let session = Session::open(&scenario, scenario.steps.last().map(|step| step.at))
        .unwrap()
        .finish()
        .unwrap();
    let steps =
        show_all(&session).unwrap_or_else(|error| panic!("{}: {}", each.name(), error.text()));
    (session, steps)
}

#[test]
fn placeholders_take_their_values_from_their_run_and_time() {
    let title =
        "{group} on {coordinator}, {coordinator@2}; {moved} {down} {nothing} {coordinator other} {";
    let step =
        |at| json!({"at": at, "title": title, "compare": [{"scenario": {"clock": "manual"}}]});
    let steps = show_all(&session(json!([step(9_000), step(30_000)]))).unwrap();
    assert_eq!(
        Vec::from_iter(steps.iter().map(|step| step.title(Locale::English))),
        [
            "search on kaas-1, kaas-1; 0 {down} {nothing} {coordinator other} {",
            "search on kaas-2, kaas-1; 1 kaas-1 {nothing} {coordinator other} {"
        ]
    );
}

#[test]
fn a_step_that_cannot_be_shown_is_named_with_its_place() {
    for (step, place) in [
        (json!({"group": "serach"}), "group”: There is no group serach"),
        (
            json!({"answers": [{"text": "a", "expect": {"cluster": "heal"}}]}),
            "answers[0]”: An answer needs an expectation",
        ),
        (json!({"at": 900_000}), "at”: The run ends"),
        (json!({"compare": [{}, {"consumers": {"sessionTimeout": 1}}]}), "compare[1]”"),
        (json!({"compare": [{"scenario": {"steps": 1}}]}), "compare[0]”"),
        (json!({"answers": [{"text": "a", "expect": {"expectNothing": 1}}]}), "answers[0]”"),
    ] {
        let mut step = step;
        step["title"] = "b".into();
        let error = show_all(&session(json!([{"title": "a"}, step]))).unwrap_err().text();
        assert!(error.starts_with(&format!("Step 2, field “{place}")), "{error}");
    }
    let error =
        scenario::parse(&file(json!([{"figure": "pie", "text": {"en": "a"}}]))).unwrap_err();
    let paths = Vec::from_iter(error.problems.iter().map(|problem| problem.path.as_str()));
    for path in ["$.walkthrough[0]", "$.walkthrough[0].figure", "$.walkthrough[0].text"] {
        assert!(paths.contains(&path), "{paths:?}");
    }
}

#[test]
fn a_time_may_be_written_as_a_fraction_and_only_an_answer_decides_its_result() {
    let answer = |broker| json!({"text": "a", "expect": {"at": 30_000, "expectOwner": "search", "is": {"broker": broker}}});
    let text = file(
        json!([{"title": "a", "at": 9000.0, "answers": [answer("kaas-0"), answer("kaas-2")]}]),
    );
    let failing = text.replace(
        r#"{"at":10000,"#,
        r#"{"expectOwner":"search","is":{"broker":"kaas-0"}},{"at":10000,"#,
    );
    assert_ne!(failing, text);
    let session =
        Session::open(&scenario::parse(&failing).unwrap(), None).unwrap().finish().unwrap();
    let step = &session.walkthrough()[0];
    assert_eq!(step.at, Some(9_000));
    assert_eq!(
        Vec::from_iter(step.answers.iter().map(|answer| session.is_correct(answer).unwrap())),
        [false, true]
    );
}

#[test]
fn a_record_with_too_many_steps_is_refused() {
    let session = session(json!([{"title": "a"}]));
    let mut record = json!(session.to_record());
    record["walkthrough"] = json!(vec![json!({"title": "a"}); 101]);
    let restored =
        Session::restore(serde_json::from_value(record).unwrap(), session.files().clone());
    assert!(restored.err().unwrap().0.text().contains("at most 100 steps"));
}

#[test]
fn captions_stay_text_in_markdown_and_svg() {
    let hostile = "<script>alert(1)</script> [a](b) `c`";
    let steps = json!([{"title": hostile, "text": format!("1. {hostile}\n# heading"), "label": hostile, "compare": [{"flavor": "kafka"}]}]);
    let files =
        export::of_scenario(&scenario::parse(&file(steps)).unwrap(), Locale::English).unwrap();
    assert_eq!(
        Vec::from_iter(files.iter().map(|(name, _)| name)),
        ["walkthrough.md", "step-01.svg"]
    );
    assert!(files.iter().all(|(_, text)| !text.contains("<script")));
    assert!(
        files[0]
            .1
            .contains("\n1\\. &lt;script>alert(1)&lt;/script> \\[a\\](b) \\`c\\` \\# heading\n"),
        "{}",
        files[0].1
    );
    let bytes = export::zip(&files).unwrap();
    assert!(bytes.starts_with(b"PK") && bytes.len() > files[1].1.len());
}

#[test]
fn steps_survive_edits_records_and_files() {
    let edited = |session: Session, edit| {
        let mut session = session.edit(&edit).unwrap().finish().unwrap();
        session.finish_playing();
        session
    };
    let pin = Edit::Pin { groups: vec!["search".into()], broker: Some("kaas-0".into()) };
    let mut session = [Edit::SetManual(true), pin, Edit::Read(None), Edit::Sweep]
        .into_iter()
        .fold(Session::example().unwrap(), edited);
    let title = Text::Plain("{coordinator search} {stale}".into());
    session.set_walkthrough(
        session.suggested_steps().map(|(step, _)| Step { title: title.clone(), ..step }).collect(),
    );
    let restored = Session::restore(
        serde_json::from_value(json!(session.to_record())).unwrap(),
        session.files().clone(),
    );
    let reopened =
        Session::open(&scenario::parse(&session.to_scenario("Pin").unwrap()).unwrap(), None);
    let later = edited(session.clone(), Edit::Kill("kaas-2".into()));
    for session in
        [session, later, restored.unwrap().finish().unwrap(), reopened.unwrap().finish().unwrap()]
    {
        let titles = Vec::from_iter(
            show_all(&session).unwrap().iter().map(|step| step.title(Locale::English)),
        );
        assert_eq!(titles, ["kaas-1 0", "kaas-1 0", "kaas-0 1", "kaas-0 0"]);
    }
}

#[test]
fn a_step_plays_from_the_previous_one_to_its_own_time() {
    let mut steps = show_all(&session(
        json!([{"at": 9_000, "title": "a"}, {"at": 30_000, "title": "{coordinator}"}]),
    ))
    .unwrap();
    let (previous, step) = (steps[0].step.clone(), &mut steps[1]);
    step.replay(Some(&previous));
    assert_eq!((step.is_playing(), step.title(Locale::English).as_str()), (true, "kaas-1"));
    step.tick(600_000);
    assert_eq!((step.is_playing(), step.title(Locale::English).as_str()), (false, "kaas-2"));
}

/// A caption without its placeholders, and without the names of releases and proposals.
fn literal(text: &str) -> String {
    let outside =
        text.split('{').map(|piece| piece.split_once('}').map_or(piece, |(_, rest)| rest));
    static NAMES: LazyLock<Regex> =
        LazyLock::new(|| Regex::new(r"KIP-848|v?\d+\.\d+(\.\d+)?").unwrap());
    NAMES.replace_all(&String::from_iter(outside), "").into_owned()
}

#[test]
fn built_in_captions_are_short_filled_and_free_of_written_numbers() {
    let (mut all, mut wrong) = (String::new(), Vec::new());
    for each in BuiltIn::all() {
        all += &format!("== {}\n", each.name());
        for (number, shown) in (1..).zip(built_in(each).1) {
            all += &format!(
                "{number}. {}\n   {}\n",
                shown.title(Locale::English),
                shown.text(Locale::English)
            );
            for locale in LOCALES {
                let (title, text) = (shown.title(locale), shown.text(locale));
                let labels =
                    String::from_iter((0..shown.run_count()).map(|run| shown.label(run, locale)));
                let written =
                    literal(&[shown.step.title.get(locale), shown.step.text.get(locale)].join(" "));
                let is_long = text.split_whitespace().count() > 40 && locale == Locale::English
                    || text.chars().count() > 130 && locale == Locale::Chinese;
                let is_translated =
                    shown.step.title.get(Locale::English) != shown.step.title.get(Locale::Chinese);
                if is_long
                    || title.chars().count() > 80
                    || !is_translated
                    || [&title, &text, &labels].iter().any(|text| text.contains('{'))
                    || written.contains(|c: char| c.is_ascii_digit())
                {
                    wrong.push(format!("{} {number}: {title} / {text}", each.name()));
                }
            }
        }
    }
    golden("snapshots/walkthroughs.txt", &all);
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
}

#[test]
fn a_caption_takes_no_number_from_a_run_that_the_reader_can_replace() {
    for each in BuiltIn::all() {
        let chosen = built_in(each).1.into_iter();
        for step in chosen.filter(ShownStep::has_choice).map(|shown| shown.step) {
            let caption = [&step.title, &step.text].map(|text| text.get(Locale::English));
            assert!(!caption.concat().contains('@'), "{caption:?}");
        }
    }
}

#[test]
fn a_lesson_has_a_prediction_a_setting_and_real_lines() {
    for each in BuiltIn::all() {
        let BuiltIn::Lesson(lesson) = each else {
            continue;
        };
        let (session, shown) = built_in(each);
        let steps = session.walkthrough();
        let question = steps.iter().position(|step| !step.answers.is_empty()).expect(&lesson.name);
        let correct =
            steps[question].answers.iter().position(|answer| session.is_correct(answer).unwrap());
        assert_eq!(Ok(correct), lesson.correct_answer(), "{}", lesson.name);
        assert!(
            steps[..=question].iter().all(|step| step.figure != FigureKind::Chart),
            "{}: a chart shows the outcome",
            lesson.name
        );
        // The path is short, and ends each lesson with the product's answer instead.
        if Chapter::on_call().lessons.iter().any(|own| own.name == lesson.name) {
            assert!(shown.last().unwrap().answer().is_some(), "{}", lesson.name);
        } else {
            assert!(
                steps.iter().any(|step| step.choose && !step.compare.is_empty()),
                "{}",
                lesson.name
            );
            let code = &steps.last().unwrap().code;
            assert!(code.iter().any(|line| line.starts_with("$ ")), "{}", lesson.name);
            assert!(
                code.iter().any(|line| line.contains('⟦'))
                    || code.iter().all(|line| line.starts_with("$ ")),
                "{}",
                lesson.name
            );
        }
        let code = Vec::from_iter(
            steps.iter().flat_map(|step| &step.code).map(|line| line.replace(['⟦', '⟧'], "")),
        );
        for line in code
            .iter()
            .filter(|line| ["INFO", "WARN", "ERROR"].iter().any(|level| line.starts_with(level)))
        {
            assert!(is_diagnosable(line), "{line}");
        }
    }
}

#[test]
fn the_slides_of_the_repairs_mark_exactly_the_runs_that_lose_an_offset() {
    let (_, steps) = built_in(BuiltIn::named("design-repairs").unwrap());
    let results = steps.iter().skip(1).map(|step| {
        let svg = step.svg(Locale::English);
        [" is erased<", " to 10<", ">Both offsets are kept<"].map(|mark| svg.matches(mark).count())
    });
    let expected = [[1, 0, 1], [0, 2, 0], [2, 0, 0], [0, 2, 0], [1, 0, 1], [0, 1, 1]];
    assert_eq!(Vec::from_iter(results), expected);
    assert!(steps[0].svg(Locale::English).contains(">4 of 5<"));
}

/// Each argument has its captions, and the figure of its first comparison.
#[test]
fn the_design_document_is_current() {
    let mut document = "# The design of kaas\n\n<!-- Generated by `cargo xtask bless` from src/tools/content/walkthroughs. -->\n\n\
        Each argument of kaas' design document, simulated beside what happens without its rule. In the page, **Learn** > **The design of kaas**\n\
        plays every step with its figure.\n"
        .to_owned();
    for each in BuiltIn::design() {
        let (session, steps) = built_in(each);
        assert_eq!(each.title(Locale::English), session.primary().playback().scenario().head.title);
        let compared = steps
            .iter()
            .position(|step| {
                step.run_count() > 1 || step.step.text.get(Locale::English).contains("{situation ")
            })
            .unwrap_or_else(|| panic!("{} has no comparison", each.name()));
        let path = format!("design/{}.svg", each.name());
        golden(&format!("../docs/reference/{path}"), &steps[compared].svg(Locale::English));
        document += &format!(
            "\n## {}\n\nIn the page: `?lesson={}`\n",
            each.title(Locale::English),
            each.name()
        );
        for (index, step) in steps.iter().enumerate() {
            let figure = (index == compared).then_some(path.as_str());
            document += &format!(
                "\n### {}\n{}",
                step.title(Locale::English),
                step.markdown(figure, Locale::English)
            );
        }
    }
    golden("../docs/reference/DESIGN.md", &document);
}

#[test]
fn steps_that_share_a_history_are_drawn_as_if_each_were_alone() {
    let step =
        |at, figure| json!({"at": at, "title": "A step", "group": "search", "figure": figure});
    let steps = [step(9_000, "chart"), step(12_000, "group"), step(30_000, "chart")];
    let together = show_all(&session(json!(steps))).unwrap();
    for (shown, step) in together.iter().zip(steps) {
        let alone = show_all(&session(json!([step]))).unwrap().remove(0);
        assert_eq!(shown.svg(Locale::English), alone.svg(Locale::English));
    }
}
