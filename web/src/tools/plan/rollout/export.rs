//! A plan as Markdown or CSV.

use orrery_measure::answer::{Answer, Costs, Layout};
use orrery_measure::plan::{Load, Plan};
use orrery_model::base::doc::Block;
use orrery_scenario::Flavor;

use super::request::Request;
use super::{lead, moves, paths, start_of, steps};
use crate::app::document::Document;
use crate::app::messages::{keys, locale, t, tell};
use crate::app::progress::{Task, TaskResult};
use crate::app::route::Options;
use crate::tools::diagnose::pair;
use crate::tools::evidence::logs::Logs;
use crate::tools::plan::Report;
use crate::views::background::StepCounter;

pub async fn write(
    report: Report,
    document: &Document,
    options: Options,
    task: &Task,
) -> TaskResult<String> {
    if let Some(reason) = Logs::supersede(document) {
        return Err(reason.into());
    }
    if let (Report::Markdown, Some(hold)) = (report, pair::hold(document, task).await?) {
        return Ok(hold.markdown(2, locale()));
    }
    let start = start_of(document, task).await?;
    let start = start.ok_or_else(|| match document.run(Flavor::Kaas) {
        Some(_) => t(keys::PLAN_NO_ASSIGNMENT),
        None => t(keys::PLAN_KAAS_ONLY),
    })?;
    let request = Request { target: super::target(document).unwrap_or_default(), start, options };
    let (forecast, answer) = request.forecast(&StepCounter::new(task)).await?;
    Ok(match report {
        Report::Markdown => {
            markdown(&document.title(), paths(document), &request, &forecast.plan, &answer)
        }
        Report::Csv => moves::all_as_csv(&forecast.plan),
    })
}

pub fn markdown(
    title: &str,
    paths: Option<Vec<String>>,
    request: &Request,
    plan: &Plan,
    answer: &Answer,
) -> String {
    let mut blocks = answer.blocks(Layout::whole(locale()), None);
    blocks.extend([Block::line(lead(request, title).text(), None), table(plan, &answer.costs)]);
    if let Some(paths) = paths {
        blocks.extend([
            Block::line(t(keys::PLAN_COMMAND_SAME), None),
            Block::Commands { lines: vec![request.command(&paths)] },
        ]);
    }
    orrery_model::base::markdown::text(blocks, 2)
}

fn table(plan: &Plan, costs: &Costs) -> Block {
    let brokers = steps::brokers(plan);
    let names = brokers.iter().map(|(broker, is_listed)| match is_listed {
        true => format!(">{broker}"),
        false => format!(">{broker} ({})", t(keys::PLAN_UNLISTED)),
    });
    let row = |label: String, metrics: [String; 5], load: &[Load], reason: String| {
        let loads = brokers.iter().map(|(id, _)| id).map(|broker| steps::load_text(load, broker));
        Vec::from_iter([label].into_iter().chain(metrics).chain(loads).chain([reason]))
    };
    let headings = [keys::PLAN_STEP].into_iter().chain(steps::METRICS).map(t);
    let mut rows = vec![row(t(keys::PLAN_START), Default::default(), &plan.load, String::new())];
    for step in &plan.steps {
        rows.push(row(
            tell(&step.action),
            steps::metrics(step.moved.len() as u64, step.unserved, &step.bill, costs),
            &step.load,
            steps::explanation(step),
        ));
    }
    let totals = steps::metrics(plan.moves.into(), plan.unserved(), &plan.bill, costs);
    rows.push([t(keys::PLAN_TOTAL)].into_iter().chain(totals).collect());
    Block::table(headings.chain(names).chain([t(keys::PLAN_REASON)]), rows)
}
