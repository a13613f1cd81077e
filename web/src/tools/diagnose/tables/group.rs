//! A described group in the Group figure.

use std::cmp::Reverse;

use orrery_figure::Frame;
use orrery_model::base::sort::Sort;
use orrery_pictures::described::draw_described;
use yew::prelude::*;

use crate::app::messages::{keys, say, t};
use crate::app::names;
use crate::tools::evidence::tables::OpenedTables;
use crate::widgets::choice::Choice;
use crate::widgets::figure::drawing;
use crate::widgets::same::Same;
use crate::widgets::size::use_frame;

/// The choice offers this many groups, those with the most lag.
const GROUPS_MAX: usize = 200;

#[derive(PartialEq, Properties)]
pub struct GroupProps {
    pub opened: Same<OpenedTables>,
    pub selected: Option<String>,
}

/// Shows the selected group or the running one with the most lag, and nothing if no table has offsets or members.
#[component]
pub fn DescribedGroup(GroupProps { opened, selected }: &GroupProps) -> Html {
    let (node, chosen) = (use_node_ref(), use_state_eq(String::new));
    use_effect_with((selected.clone(), chosen.setter()), |(id, chosen)| {
        chosen.set(id.clone().unwrap_or_default())
    });
    let frame = use_frame(node.clone()).map(|frame| Frame { height: 0, ..frame });
    let groups = use_memo(opened.clone(), |opened| {
        let all = opened.tables.groups.iter();
        let described =
            all.filter(|(_, group)| !group.offsets.is_empty() || !group.member_rows.is_empty());
        let mut groups: Vec<_> = described.map(|(id, group)| (id.clone(), group.lag())).collect();
        // The lag of a group that was stopped is no problem by itself.
        let is_stopped =
            |id: &String| opened.tables.groups.get(id).is_some_and(|group| group.is_stopped());
        groups.order_by_key(|(id, lag)| (is_stopped(id), Reverse(*lag)));
        groups.truncate(GROUPS_MAX);
        groups
    });
    let shown = groups.iter().find(|(id, _)| *id == *chosen).or(groups.first());
    let id = shown.map(|(id, _)| id.clone());
    let figure = use_memo((opened.clone(), id.clone(), frame), |(opened, id, frame)| {
        draw_described(&opened.tables, id.as_ref()?, (*frame)?).map(Same::new)
    });
    let option = |(id, lag): &(String, Option<u64>)| {
        let name = names::clipped(id, 60);
        let text = match lag {
            Some(lag) => say(keys::TABLES_GROUP_LAG).name("group", &name).count("lag", *lag).text(),
            None => name,
        };
        (id.clone(), text)
    };
    let set_chosen = chosen.setter();
    html! {
        <section class="diagnose-described" hidden={id.is_none()}>
            if let Some(id) = id {
                <div class="row">
                    <h2>{ t(keys::SHARE_GROUP) }</h2>
                    <Choice label={t(keys::SHARE_GROUP)} options={vec![(String::new(), groups.iter().map(option).collect::<Vec<_>>())]}
                        chosen={id} onchange={move |id| set_chosen.set(id)} />
                </div>
            }
            <div ref={node}>if let Some(figure) = &*figure { { drawing(figure, &|_, _| None) } }</div>
        </section>
    }
}
