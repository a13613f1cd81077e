//! What a rollout costs: orders side by side, each step with its moves, and what it would cost under other rules.

use std::cell::RefCell;
use std::collections::BTreeSet;
use std::rc::Rc;
use std::sync::Arc;

use orrery::analysis::inspect::RolloutStart;
use orrery::base::messages::grouped;
use orrery::kaas::movement::Move;
use orrery::plan::impact::Impact;
use orrery::plan::{Load, Order, Plan, PlanStep, Rollout, VariantOutcome};
use orrery::protocol::rules::RULES;
use yew::prelude::*;

use super::export;
use crate::app::Shared;
use crate::app::messages::{Key, keys, say, t, tell};
use crate::app::share::csv::Table;
use crate::app::state::{Action, Selected, View};
use crate::platform::browser;
use crate::views::plan::model::plan::{self, Act, Way};
use crate::widgets::chart::{self, Bar};
use crate::widgets::choice::Choice;
use crate::widgets::rows::{Column, Rows, Sort};
use crate::widgets::same::Same;
use crate::widgets::ui;

/// The panel; nothing where there is nothing to restart.
#[component]
pub fn Rollouts(shared: &Shared) -> Html {
    let state = &shared.state;
    let (was_own, typed) = KEPT.with_borrow(Clone::clone);
    // Beyond all others stand the steps of the person.
    let chosen = use_state(|| was_own.then_some(usize::MAX));
    let acts = use_state(|| typed);
    let allowed = use_state(|| 0);
    // What is compared above is there first.
    use_effect_with((), {
        let allowed = allowed.setter();
        |()| browser::after_paint(move || allowed.set(AT_ONCE))
    });
    let start = use_memo(state.scene.clone(), {
        let state = state.clone();
        move |_| RolloutStart::new(state.model.cluster(), state.model.rules())
    });
    let size = start.as_ref().as_ref().map_or(0, plan::size);
    let is_allowed = size <= *allowed;
    // The step whose cheapest order somebody wanted to know, and that order.
    let found = use_state(|| None);
    let order = (*found).as_ref().filter(|(scene, _)| *scene == state.scene);
    let order: Option<&Option<Order>> = order.map(|(_, order)| order);
    let best = order.cloned().flatten();
    let ways = use_memo((state.scene.clone(), is_allowed, best), {
        let start = start.clone();
        move |(_, is_allowed, best)| match &*start {
            Some(start) if *is_allowed => plan::ways(start, best.as_ref()),
            _ => Vec::new(),
        }
    });
    let seek = {
        let (found, chosen) = (found.setter(), chosen.setter());
        let (start, scene) = (start.clone(), state.scene.clone());
        Callback::from(move |_: MouseEvent| {
            let order = start
                .as_ref()
                .as_ref()
                .and_then(RolloutStart::cheapest_order);
            found.set(Some((scene.clone(), order)));
            // It comes between the others, and whoever asks for it wants to see it.
            chosen.set(None);
        })
    };
    let at = (*chosen).unwrap_or_else(|| plan::cheapest(&ways));
    let at = at.min(ways.len());
    let is_own = *chosen >= Some(ways.len());
    KEPT.set((is_own, (*acts).clone()));
    let own = use_memo((state.scene.clone(), is_own && is_allowed, acts.clone()), {
        let start = start.clone();
        move |(_, is_own, acts)| {
            let start = (*start).as_ref().filter(|_| *is_own)?;
            Some(plan::own(start, acts, t(keys::PLAN_OWN)))
        }
    });
    let Some(start) = &*start else {
        return Html::default();
    };
    let about = say(keys::PLAN_ABOUT)
        .count("brokers", start.brokers.len() as u64)
        .count("groups", start.active.len() as u64)
        .text();
    let own = own.as_ref().as_ref();
    let way = ways.get(at).or_else(|| own?.as_ref().ok());
    html! {
        <section class="panel rst" aria-label={t(keys::PLAN)}>
            <header><h2>{ t(keys::PLAN) }</h2><p><b>{ &*state.model.title }</b>{ " · " }{ about }</p></header>
            if ways.is_empty() {
                if size > AT_ALL {
                    <p class="files">{ t(keys::PLAN_TOO_LARGE) }</p>
                } else if size > AT_ONCE {
                    <p class="files"><button type="button" class="btn" onclick={
                        let allowed = allowed.setter();
                        Callback::from(move |_: MouseEvent| allowed.set(AT_ALL))
                    }>{ t(keys::PLAN_WORK_OUT) }</button></p>
                }
            } else {
                <div class="pg">
                    <div>
                        { table(&ways, own.and_then(|own| own.as_ref().ok()), at, &chosen) }
                        if is_own { { form(start, &acts) } }
                        if let Some(Err(error)) = own { <p class="callout" role="alert">{ ui::icon("err") }{ error }</p> }
                        <div role="status">
                            if let Some(order) = order {
                                <div class="callout">{ ui::icon("info") }<b>{ order.as_ref().map_or_else(|| t(keys::PLAN_UNSOUGHT), |order| tell(&order.text)) }</b></div>
                            } else {
                                <button type="button" class="btn sm" onclick={seek}>{ ui::icon("search") }{ t(keys::PLAN_SEEK) }</button>
                            }
                        </div>
                    </div>
                    if let Some((way, rollout)) = way.and_then(|way| Some((way, way.rollout(start)?))) {
                        { heat(start, way, &rollout.plan) }
                        { wrong(rollout) }
                        <Charts rollout={rollout.clone()} />
                        <Moves shared={shared.clone()} rollout={rollout.clone()} />
                    }
                </div>
            }
        </section>
    }
}

/// The ways to choose from, that of the person last.
fn table(
    ways: &[Way],
    own: Option<&Way>,
    shown: usize,
    chosen: &UseStateHandle<Option<usize>>,
) -> Html {
    let most = ways.iter().chain(own).map(|way| way.cost.moves).max();
    let most = f64::from(most.unwrap_or_default().max(1));
    let columns = [
        keys::PLAN_WAY,
        keys::PLAN_MOVES,
        keys::PLAN_MOST,
        keys::PLAN_FULLEST,
        keys::PLAN_END,
    ];
    let ways = ways.iter().map(Some).chain([own]);
    html! {
        <div class="tscroll"><table class="gtbl pt">
            <thead><tr>{ for columns.iter().enumerate().map(|(at, key)| html! { <th scope="col" class={(at > 0).then_some("n")} key={key.id}>{ t(*key) }</th> }) }</tr></thead>
            <tbody>{ for ways.enumerate().map(|(at, way)| {
                let setter = chosen.setter();
                html! {
                    <tr key={at} class={(at == shown).then_some("cur")}>
                        <td><label>
                            <input type="radio" name="plan" checked={at == shown} onchange={Callback::from(move |_: Event| setter.set(Some(at)))} />
                            <span class="radio"></span>{ way.map_or_else(|| t(keys::PLAN_OWN), |way| way.title.clone()) }
                        </label></td>
                        if let Some(cost) = way.map(|way| &way.cost) {
                            <td class="n"><b>{ grouped(cost.moves.into()) }</b><svg class="hb" viewBox="0 0 52 8" aria-hidden="true"><rect class="bg" width="52" height="8" rx="2" /><rect width={ui::decimal(f64::from(cost.moves) / most * 52.0)} height="8" rx="2" /></svg></td>
                            <td class="n">{ grouped(cost.max_group_moves.into()) }</td>
                            <td class="n">if let Some((fullest, groups)) = &cost.fullest { { grouped((*groups).into()) }{ " " }<span class="dim">{ ui::name(fullest) }</span> }</td>
                            <td class="n">{ format!("{} – {}", grouped(cost.end.0.into()), grouped(cost.end.1.into())) }</td>
                        } else {
                            <td colspan="4"></td>
                        }
                    </tr>
                }
            }) }</tbody>
        </table></div>
    }
}

/// Where a person puts steps together.
fn form(start: &RolloutStart, acts: &UseStateHandle<Vec<Act>>) -> Html {
    let change = |change: Edit| {
        let acts = acts.clone();
        move || {
            let mut next = (*acts).clone();
            change(&mut next);
            acts.set(next);
        }
    };
    let button = |icon, key, run: Edit| {
        let run = change(run);
        let onclick = Callback::from(move |_: MouseEvent| run());
        html! { <button type="button" class="btn sm" {onclick}>{ ui::icon(icon) }{ t(key) }</button> }
    };
    let all = COMMANDS
        .iter()
        .map(|(command, _)| (*command, plan::usual(start, command)));
    let usual: Rc<[(&str, String)]> = all.collect();
    let row = |at: usize, act: &Act| {
        // Which part of the step, its name, what it is, and what it can be; what is free has no options.
        let field = |part: Part, name: Key, options: Vec<(String, String)>| {
            let mut present = act.clone();
            let value = part(&mut present).clone();
            let (acts, command, usual) = (acts.clone(), act.command.clone(), usual.clone());
            let onchange = Callback::from(move |value: String| {
                let mut next = (*acts).clone();
                if let Some(act) = next.get_mut(at) {
                    *part(act) = value;
                    if act.command != command {
                        let usual = usual.iter().find(|(command, _)| *command == act.command);
                        act.what = usual.map(|(_, what)| what.clone()).unwrap_or_default();
                    }
                }
                acts.set(next);
            });
            if options.is_empty() {
                let oninput = onchange.reform(|event: InputEvent| ui::typed(&event).to_string());
                html! { <input class="choice" aria-label={t(name)} title={t(name)} {value} {oninput} /> }
            } else {
                html! { <Choice label={t(name)} options={vec![(String::new(), options)]} chosen={value} {onchange} /> }
            }
        };
        let word = |(word, key): &(&str, Key)| ((*word).to_owned(), t(*key));
        let what = match act.command.as_str() {
            "down" | "drain" | "remove" => {
                let ids = start.brokers.iter().map(ToString::to_string);
                ids.map(|id| (id.clone(), id)).collect()
            }
            "rule" => variants(),
            _ => Vec::new(),
        };
        html! {
            <li key={at}>
                { field(|act| &mut act.command, keys::PLAN_DEED, COMMANDS.iter().map(word).collect()) }
                { field(|act| &mut act.what, keys::PLAN_WHAT, what) }
                if act.command == "restart" {
                    { field(|act| &mut act.how, keys::PLAN_HOW, HOWS.iter().map(word).collect()) }
                    { field(|act| &mut act.batch, keys::PLAN_BATCH, Vec::new()) }
                }
                { button("x", keys::PLAN_LESS, Rc::new(move |acts| if at < acts.len() { acts.remove(at); })) }
            </li>
        }
    };
    html! {
        <div class="acts">
            <ol>{ for acts.iter().enumerate().map(|(at, act)| row(at, act)) }</ol>
            { button("plus", keys::PLAN_MORE, Rc::new(|acts| acts.push(Act::default()))) }
        </div>
    }
}

/// Every variant of every rule: `rule=variant`, and as text.
fn variants() -> Vec<(String, String)> {
    let variants = RULES.iter().flat_map(|rule| {
        let variants = rule.variants.iter();
        variants.map(|word| (rule.id, *word))
    });
    let pair = |(rule, word)| (format!("{rule}={word}"), format!("{rule}: {word}"));
    variants.map(pair).collect()
}

/// What each step costs, and groups per broker after it, darker where there are more.
fn heat(start: &RolloutStart, way: &Way, plan: &Plan) -> Html {
    let loads: Vec<&Vec<Load>> = std::iter::once(&plan.load)
        .chain(plan.steps.iter().map(|step| &step.load))
        .collect();
    let ids = loads.iter().flat_map(|load| load.iter());
    let ids: BTreeSet<Arc<str>> = ids.map(|load| load.broker.clone()).collect();
    let most = way
        .cost
        .fullest
        .as_ref()
        .map_or(1, |(_, most)| *most)
        .max(1);
    let high = plan.steps.iter().map(|step| step.moved.len()).max();
    let high = high.unwrap_or_default().max(1) as f64;
    let title = say(keys::PLAN_HEAT).name("plan", &way.title).text();
    let sums: [(Key, Sum); 2] = [
        (keys::PLAN_REFUSALS, refusals),
        (keys::PLAN_UNREAD, |bill| bill.unowned_seconds),
    ];
    html! {
        <div class="hw">
            <h3>{ title.clone() }</h3>
            <div class="tscroll" tabindex="0" role="region" aria-label={title}><table class="heat">
                <thead><tr>
                    <th><span class="vh">{ t(keys::COLUMN_BROKER) }</span></th>
                    <th scope="col">{ t(keys::PLAN_START) }</th>
                    { for plan.steps.iter().enumerate().map(|(at, step)| html! {
                        <th scope="col" key={at}>{ verb(step) }{ " " }<span>{ places(start, step) }</span></th>
                    }) }
                </tr></thead>
                <tbody>
                    <tr class="br">
                        <th scope="row">{ t(keys::PLAN_MOVES) }</th><td></td>
                        { for plan.steps.iter().enumerate().map(|(at, step)| {
                            let moved = step.moved.len();
                            let tall = moved as f64 / high * 34.0;
                            html! {
                                <td key={at}>
                                    <svg viewBox="0 0 10 34" preserveAspectRatio="none" aria-hidden="true"><rect width="10" height={ui::decimal(tall)} y={ui::decimal(34.0 - tall)} /></svg>
                                    <b>{ grouped(moved as u64) }</b>
                                </td>
                            }
                        }) }
                    </tr>
                    { for sums.iter().map(|(name, sum)| html! {
                        <tr class="nr" key={name.id}>
                            <th scope="row">{ t(*name) }</th><td></td>
                            { for plan.steps.iter().map(|step| html! { <td>{ grouped(sum(&step.bill)) }</td> }) }
                        </tr>
                    }) }
                    { for ids.iter().map(|id| html! {
                        <tr key={id.to_string()}>
                            <th scope="row" title={id.to_string()}>{ ui::slot_number(start.slot(id).and_then(|slot| u32::try_from(slot).ok()), "xs") }<span class="bn">{ ui::name(id) }</span></th>
                            { for loads.iter().enumerate().map(|(at, load)| {
                                let groups = groups_of(load, id);
                                let shade = (f64::from(groups) / f64::from(most) * 9.0).round() as usize;
                                let is_away = plan.steps.get(..at).is_some_and(|steps| is_away(steps, id));
                                let class = if is_away { "aw" } else { SHADES.get(shade).copied().unwrap_or_default() };
                                html! { <td key={at} {class}><b>{ grouped(groups.into()) }</b></td> }
                            }) }
                        </tr>
                    }) }
                </tbody>
            </table></div>
            <p class="cap">{ t(keys::PLAN_CAPTION) }</p>
        </div>
    }
}

fn refusals(bill: &Impact) -> u64 {
    bill.refusals.iter().map(|refused| refused.count).sum()
}

fn groups_of(load: &[Load], broker: &str) -> u32 {
    let load = load.iter().find(|load| *load.broker == *broker);
    load.map_or(0, Load::groups)
}

/// Whether a broker drains or is down after these steps.
fn is_away(steps: &[PlanStep], broker: &str) -> bool {
    let mut steps = steps.iter().rev();
    let last = steps.find(|step| step.brokers.iter().any(|id| id == broker));
    last.is_some_and(|step| matches!(step.code, "plan-drain" | "plan-down" | "plan-remove"))
}

/// What is done in a step, in a word.
fn verb(step: &PlanStep) -> String {
    t(match step.code {
        "plan-drain" => keys::PLAN_DRAIN,
        "plan-down" => keys::PLAN_STOP,
        "plan-back" => keys::PLAN_BACK,
        "plan-add" => keys::PLAN_JOIN,
        "plan-remove" => keys::PLAN_LEAVE,
        _ => keys::PLAN_RULE,
    })
}

/// The slots of the brokers of a step; the id of one that was not there at the start.
fn places(start: &RolloutStart, step: &PlanStep) -> String {
    let places = step.brokers.iter().map(|id| match start.slot(id) {
        Some(slot) => slot.to_string(),
        None => id.clone(),
    });
    places.collect::<Vec<_>>().join(" ")
}

/// What the same steps would cost under each wrong variant of a rule.
fn wrong(rollout: &Rollout) -> Html {
    let usual = (Some(rollout.plan.moves), Some(rollout.plan.unserved()));
    let is_same = |wrong: &&VariantOutcome| (wrong.moves, wrong.unserved) == usual;
    let (same, other): (Vec<&VariantOutcome>, Vec<&VariantOutcome>) =
        rollout.wrong.iter().partition(is_same);
    let same = same
        .iter()
        .map(|wrong| format!("{}: {}", wrong.rule, wrong.variant));
    let same = same.collect::<Vec<_>>().join(", ");
    html! {
        <div class="wrs">
            <h3>{ t(keys::PLAN_WRONG) }</h3>
            <ul>{ for other.iter().map(|wrong| html! { <li>{ ui::icon("warn") }{ tell(&wrong.text) }</li> }) }</ul>
            <p class="cap">{ t(keys::PLAN_SAME) }{ " " }{ same }</p>
            <p class="cap">{ tell(&rollout.consumers) }</p>
        </div>
    }
}

#[derive(PartialEq, Properties)]
struct ChartsProps {
    rollout: Same<Rollout>,
}

/// One of the rows of numbers as a chart.
#[component]
fn Charts(props: &ChartsProps) -> Html {
    let shown = use_state(|| CHARTS[0].0.to_owned());
    let plan = &props.rollout.plan;
    let steps = |value: fn(&PlanStep) -> u64| {
        let bar = |step: &PlanStep| Bar {
            label: format!("{} {}", verb(step), step.brokers.join(", ")),
            value: value(step),
            hatched: step.code == "plan-back",
        };
        plan.steps.iter().map(bar).collect()
    };
    let bars: Vec<Bar> = match shown.as_str() {
        "moves" => steps(|step| step.moved.len() as u64),
        "unread" => steps(|step| step.bill.unowned_seconds),
        _ => {
            let end = plan.steps.last().map_or(&plan.load, |step| &step.load);
            let ends = end.iter().flat_map(|load| {
                let start = groups_of(&plan.load, &load.broker);
                [
                    (load.broker.to_string(), start, true),
                    (String::new(), load.groups(), false),
                ]
            });
            let bar = |(label, groups, hatched): (String, u32, bool)| Bar {
                label,
                value: groups.into(),
                hatched,
            };
            ends.map(bar).collect()
        }
    };
    let title = CHARTS.iter().find(|(word, ..)| *word == *shown);
    let options = CHARTS
        .iter()
        .map(|(word, name, _)| ((*word).to_owned(), t(*name)));
    let onchange = {
        let shown = shown.setter();
        Callback::from(move |word| shown.set(word))
    };
    html! {
        <div class="chs">
            <Choice label={t(keys::CHART)} options={vec![(String::new(), options.collect())]} chosen={(*shown).clone()} {onchange} />
            { chart::bars(&title.map(|(_, _, title)| t(*title)).unwrap_or_default(), &bars) }
        </div>
    }
}

#[derive(PartialEq, Properties)]
struct MovesProps {
    shared: Shared,
    rollout: Same<Rollout>,
}

/// Every move of every step, with a filter and as a file.
#[component]
fn Moves(props: &MovesProps) -> Html {
    let MovesProps { shared, rollout } = props;
    let only = use_state(String::new);
    let find = use_state(Rc::<str>::default);
    let sort = use_state(Sort::default);
    let wanted = (rollout.clone(), (*only).clone(), (*find).clone(), *sort);
    let rows = use_memo(wanted, |(rollout, only, find, sort)| {
        rows(&rollout.plan, only, find, *sort)
    });
    let moved = |rollout: &Rollout, rows: &[(usize, usize)], row: usize| {
        let (at, place) = *rows.get(row)?;
        Some((at, rollout.plan.steps.get(at)?.moved.get(place)?.clone()))
    };
    let cells = use_callback(
        (rollout.clone(), rows.clone()),
        move |row, (rollout, rows)| {
            moved(rollout, rows, row)
                .map(|(at, moved)| cells(at, &moved))
                .unwrap_or_default()
        },
    );
    let onselect = use_callback((rollout.clone(), rows.clone()), {
        let dispatch = shared.dispatch.clone();
        move |row, (rollout, rows)| {
            if let Some((_, moved)) = moved(rollout, rows, row) {
                dispatch.dispatch(Action::Select(Some(Selected::Group(moved.group_id))));
                dispatch.dispatch(Action::Show(View::Stage));
            }
        }
    });
    let set = |state: &UseStateHandle<String>| {
        let state = state.setter();
        Callback::from(move |word| state.set(word))
    };
    let steps = rollout.plan.steps.iter().enumerate();
    let steps = steps.map(|(at, step)| {
        (
            at.to_string(),
            format!("{}: {}", at + 1, tell(&step.action)),
        )
    });
    let steps = std::iter::once((String::new(), t(keys::PLAN_ALL_STEPS))).chain(steps);
    let oninput = {
        let find = find.setter();
        Callback::from(move |event: InputEvent| find.set(ui::typed(&event)))
    };
    let onsort = {
        let sort = sort.setter();
        Callback::from(move |next| sort.set(next))
    };
    let count = say(keys::PLAN_LISTED)
        .count("shown", rows.len() as u64)
        .count("moves", rollout.plan.moves);
    let save = {
        let (rollout, rows) = (rollout.clone(), rows.clone());
        move || csv(&rollout.plan, &rows)
    };
    html! {
        <section class="pmv" aria-label={t(keys::PLAN_LIST)}>
            <header>
                <h3>{ t(keys::PLAN_LIST) }</h3>
                <Choice label={t(keys::PLAN_STEP)} options={vec![(String::new(), steps.collect())]} chosen={(*only).clone()} onchange={set(&only)} />
                <label class="field">{ ui::icon("search") }<input type="search" aria-label={t(keys::FIND)} placeholder={t(keys::FIND)} value={find.to_string()} {oninput} /></label>
                <span class="dim" role="status">{ count.text() }</span>
                { export::save("CSV", "plan.csv", "text/csv", rows.is_empty(), save) }
            </header>
            <Rows label={t(keys::PLAN_LIST)} columns={COLUMNS} count={rows.len()} {cells} sort={*sort} {onsort} selected={None} {onselect} />
        </section>
    }
}

/// Numbers of steps with places among their moves.
fn rows(plan: &Plan, only: &str, find: &str, (column, from_end): Sort) -> Vec<(usize, usize)> {
    let find = find.to_lowercase();
    let only = only.parse::<usize>().ok();
    let fits = |moved: &Move| {
        let brokers = [&moved.from, &moved.to].into_iter().flatten();
        let mut names = std::iter::once(&moved.group_id).chain(brokers);
        names.any(|name| name.to_lowercase().contains(&find))
    };
    let steps = plan.steps.iter().enumerate();
    let steps = steps.filter(|(at, _)| only.is_none_or(|only| only == *at));
    let mut rows: Vec<(usize, usize, &Move)> = steps
        .flat_map(|(at, step)| {
            let moved = step.moved.iter().enumerate();
            moved.map(move |(place, moved)| (at, place, moved))
        })
        .filter(|(_, _, moved)| fits(moved))
        .collect();
    rows.sort_by(|(left, _, one), (right, _, other)| {
        let order = match column {
            0 => left.cmp(right),
            1 => one.group_id.cmp(&other.group_id),
            2 => (&one.from, &one.to).cmp(&(&other.from, &other.to)),
            _ => one.reason.key.id.cmp(other.reason.key.id),
        };
        if from_end { order.reverse() } else { order }
    });
    rows.iter().map(|(at, place, _)| (*at, *place)).collect()
}

fn cells(at: usize, moved: &Move) -> Html {
    let broker = |id: &Option<Arc<str>>| match id {
        Some(id) => ui::name(id),
        None => html! { {t(keys::NOBODY)} },
    };
    let reason = tell(&moved.reason);
    html! {
        <>
            <td>{ at + 1 }</td>
            <td class="g">{ ui::name(&moved.group_id) }</td>
            <td>{ broker(&moved.from) }{ ui::icon_as("arrow", "ar") }<b>{ broker(&moved.to) }</b></td>
            <td title={reason.clone()}>{ reason }</td>
        </>
    }
}

/// The listed moves, with English column names: a program reads them.
fn csv(plan: &Plan, rows: &[(usize, usize)]) -> String {
    let mut table = Table::new(&["step", "action", "groupId", "from", "to", "rule", "reason"]);
    for (at, place) in rows {
        let Some(step) = plan.steps.get(*at) else {
            continue;
        };
        let Some(moved) = step.moved.get(*place) else {
            continue;
        };
        table.row(&[
            &*(at + 1).to_string(),
            &tell(&step.action),
            &moved.group_id,
            moved.from.as_deref().unwrap_or_default(),
            moved.to.as_deref().unwrap_or_default(),
            moved.rule.as_str(),
            &tell(&moved.reason),
        ]);
    }
    table.finish()
}

thread_local! {
    /// Whether somebody looked at steps of their own, and those: they outlive a look at another view.
    static KEPT: RefCell<(bool, Vec<Act>)> = RefCell::new((false, vec![Act::default()]));
}

type Part = fn(&mut Act) -> &mut String;
type Edit = Rc<dyn Fn(&mut Vec<Act>)>;
type Sum = fn(&Impact) -> u64;

const COMMANDS: &[(&str, Key)] = &[
    ("restart", keys::PLAN_RESTART),
    ("down", keys::PLAN_STOP),
    ("drain", keys::PLAN_DRAIN),
    ("add", keys::PLAN_JOIN),
    ("remove", keys::PLAN_LEAVE),
    ("scale", keys::PLAN_SCALE),
    ("rule", keys::PLAN_RULE),
];
const HOWS: &[(&str, Key)] = &[
    ("drain", keys::PLAN_BY_DRAIN),
    ("crash", keys::PLAN_BY_CRASH),
];
/// Word, name and title of each chart.
const CHARTS: [(&str, Key, Key); 3] = [
    ("moves", keys::CHART_MOVES, keys::CHART_MOVES_TITLE),
    ("unread", keys::CHART_UNREAD, keys::CHART_UNREAD_TITLE),
    ("load", keys::CHART_LOAD, keys::CHART_LOAD_TITLE),
];
const COLUMNS: &[Column] = &[
    Column {
        name: keys::PLAN_STEP,
        class: "c-n",
    },
    Column {
        name: keys::COLUMN_GROUP,
        class: "c-x",
    },
    Column {
        name: keys::COLUMN_COORDINATOR,
        class: "c-x",
    },
    Column {
        name: keys::COMPARE_REASON,
        class: "c-why",
    },
];
const SHADES: [&str; 10] = ["h0", "h1", "h2", "h3", "h4", "h5", "h6", "h7", "h8", "h9"];
/// Groups times steps that are played without being asked.
const AT_ONCE: usize = 10_000;
/// Beyond this the page would stand still for too long.
const AT_ALL: usize = 2_000_000;
