//! A counterexample as a walkthrough that ends on the violation.

use orrery::scenario::walkthrough::{FigureKind, Step, Text};
use orrery::scenario::{self, Action, Scenario, StateQuery};
use orrery::verify::explore::Verdict;
use orrery::verify::offsets;
use orrery::verify::search::Subject;
use yew::prelude::*;

use super::VerifyProps;
use crate::app::document::{Document, DocumentAction};
use crate::app::messages::{keys, say, t};
use crate::app::progress::{Task, TaskResult};
use crate::app::route::{Navigation, Route, View};
use crate::app::{Open, open, progress};
use crate::views::present::{plain, worded};

/// A counterexample about ownership has an event each second.
const EVENT_MS: u64 = 1_000;

pub fn presenter(props: &VerifyProps, verdict: &Verdict) -> Callback<MouseEvent> {
    let (props, verdict) = (props.clone(), std::rc::Rc::new(verdict.clone()));
    Callback::from(move |_| {
        let (props, verdict) = (props.clone(), verdict.clone());
        progress::spawn(async move |task| {
            let route =
                Route::of(View::Verify).after(Navigation::Options(View::Verify, props.options));
            props.on_open.emit(Open {
                document: document(&verdict, task).await?,
                route: route.after(Navigation::Present(None)),
            });
            Ok(())
        });
    })
}

/// The counterexample's scenario, with a slide for each event and one for the violation.
pub async fn document(verdict: &Verdict, task: &Task) -> TaskResult<Document> {
    let text = (verdict.scenario.as_deref()).ok_or_else(|| t(keys::VERIFY_NOTHING_TO_PLAY))?;
    let scenario = scenario::parse(text).map_err(|error| error.to_string())?;
    let scenario = scenario.with_expected_groups();
    let document = open::computed(Document::of_scenario(&scenario)?, task).await?;
    let (mut steps, mut last) = match Subject::of(verdict.invariant) {
        Some(Subject::Offsets) => offsets_steps(verdict, &scenario),
        _ => ownership_steps(verdict, &scenario),
    };
    last.group.take_if(|id| {
        document.primary().scene().group(id).is_none() && last.figure == FigureKind::Cluster
    });
    last.title = Text::translated(|locale| {
        say(keys::VERIFY_DOES_NOT_HOLD)
            .arg("invariant", verdict.sentence.text_in(locale))
            .text_in(locale)
    });
    if !document.design().is_kaas() {
        (last.text, last.compare) = (
            worded(keys::VERIFY_BESIDE),
            vec![document.comparison_with_kaas()],
        );
    }
    steps.push(last);
    Ok(document
        .with_title(|locale| say(keys::VERIFY_COUNTEREXAMPLE).text_in(locale))
        .apply(DocumentAction::SetWalkthrough(steps))?)
}

/// The slides of the events, and the figure of the last slide.
fn ownership_steps(verdict: &Verdict, scenario: &Scenario) -> (Vec<Step>, Step) {
    let brokers = Step {
        memory: true,
        ..Step::default()
    };
    let events = (0..).zip(&verdict.steps).map(|(index, event)| Step {
        at: Some(index * EVENT_MS),
        title: plain(event),
        ..brokers.clone()
    });
    let group = scenario
        .steps
        .iter()
        .rev()
        .find_map(|step| match &step.action {
            Action::Expect(expectation) => match &expectation.query {
                StateQuery::Owner { id: group, .. } | StateQuery::Entry { group } => {
                    Some(group.clone())
                }
                _ => None,
            },
            _ => None,
        });
    (events.collect(), Step { group, ..brokers })
}

/// A request shows the offsets in the coordinator's memory and in the file, and any other event the brokers.
fn offsets_steps(verdict: &Verdict, scenario: &Scenario) -> (Vec<Step>, Step) {
    let offsets = Step {
        figure: FigureKind::Offsets,
        group: Some(offsets::GROUP.to_owned()),
        ..Step::default()
    };
    let start = Step {
        at: Some(offsets::FIRST_EVENT_MS - 1),
        title: worded(keys::VERIFY_OFFSETS_START),
        ..offsets.clone()
    };
    let events = (0..).zip(&verdict.steps).map(|(index, event)| {
        let at = offsets::FIRST_EVENT_MS + index * offsets::EVENT_MS;
        let first = scenario.steps.iter().find(|step| step.at == at);
        let is_request = first.is_some_and(|step| matches!(step.action, Action::Request(_)));
        Step {
            at: Some(at),
            title: plain(event),
            figure: if is_request {
                FigureKind::Offsets
            } else {
                FigureKind::Cluster
            },
            memory: !is_request,
            ..offsets.clone()
        }
    });
    ([start].into_iter().chain(events).collect(), offsets)
}
