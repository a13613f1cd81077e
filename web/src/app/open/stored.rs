//! Leads the stored routes `plan.compare=versions`, `rules` and `snapshots` to the views that show the same.

use std::sync::Arc;

use orrery_model::kaas::movement::moves;
use orrery_model::protocol::design::{Divisor, RULES};
use orrery_scenario::Flavor;
use orrery_session::{Edit, Systems};

use super::computed;
use crate::app::document::DocumentAction;
use crate::app::messages::{keys, t};
use crate::app::progress::{Task, TaskResult};
use crate::app::route::{Navigation, Options, View};
use crate::app::storage::{self, Loaded};

pub async fn redirect(mut loaded: Loaded, task: &Task) -> TaskResult<Loaded> {
    let options = loaded.route.options(View::Plan);
    let Some(mode @ ("versions" | "rules" | "snapshots")) = options.get("compare") else {
        return Ok(loaded);
    };
    let names = ["compare", "before", "after", "previous", "snapshots"];
    let rest = names.into_iter().fold(options.clone(), Options::without);
    loaded.route = loaded.route.after(Navigation::Options(View::Plan, rest));
    if loaded.route.view != View::Plan {
        return Ok(loaded);
    }
    if mode == "snapshots" {
        return copies(loaded, &options, task).await;
    }
    loaded.route.view = View::Cluster;
    if loaded.document.stopped().is_some() || loaded.document.is_live() {
        return Ok(loaded);
    }
    loaded.is_pristine = false;
    loaded.document = computed(loaded.document, task).await?;
    let actions = match mode {
        "rules" => rules(&mut loaded, &options),
        _ => Vec::from_iter(version(&mut loaded, &options)),
    };
    for action in actions {
        loaded.document = computed(loaded.document.apply(action)?, task).await?;
    }
    Ok(loaded)
}

/// The other rules become edits. If neither side has kaas' own rules, the first stays as a branch.
fn rules(loaded: &mut Loaded, options: &Options) -> Vec<DocumentAction> {
    let own = loaded.document.rules();
    let mut other = own.released();
    if own == other {
        other.divisor = Divisor::AliveCount;
    }
    for rule in RULES {
        other.set(rule.id, options.get(rule.id).unwrap_or_default());
    }
    let edits = RULES.iter().filter_map(|rule| {
        let differs = !other.is_kaas() && other.get(rule.id) != own.get(rule.id);
        let (rule, variant) = (rule.id.to_owned(), other.get(rule.id)?.to_owned());
        differs.then_some(Edit::SetRule { rule, variant }.into())
    });
    let show = DocumentAction::Show(Systems::Kaas);
    let has_branch = own != other && !own.is_kaas() && !other.is_kaas();
    let comparison = if has_branch { "branches" } else { "rules" };
    loaded.route.set_parameter("cluster.compare", comparison);
    let keep = has_branch.then_some(DocumentAction::KeepBranch);
    [show].into_iter().chain(keep).chain(edits).collect()
}

/// Seeks the later version, by default the last that moved a group, and compares the earlier one in the editor.
fn version(loaded: &mut Loaded, options: &Options) -> Option<DocumentAction> {
    loaded.route.set_parameter("cluster.panel", "assignment");
    let run = loaded.document.run(Flavor::Kaas)?;
    let mut all = run.playback().assignments().to_vec();
    all.dedup_by_key(|change| change.in_force.as_ref().map(Arc::as_ptr));
    let reached = all.partition_point(|change| change.frames <= run.position());
    let view = |index: usize| all.get(index)?.in_force.as_deref();
    let groups = || run.scene().groups.iter().map(|group| &group.id);
    let moving = (1..reached).rfind(|at| !moves(view(at - 1), view(*at), groups()).is_empty());
    let [one, other] = chosen(options, moving.unwrap_or(reached.saturating_sub(1)));
    let frames = all.get(one.max(other))?.frames;
    let version = view(one.min(other))?.assignment().assignment_version;
    loaded.route.set_parameter("cluster.version", &version.to_string());
    Some(DocumentAction::SeekFrame(Flavor::Kaas, frames))
}

/// The route has the keys of the stored copies that come before and after the document's own.
async fn copies(mut loaded: Loaded, options: &Options, task: &Task) -> TaskResult<Loaded> {
    loaded.route.view = View::Diagnose;
    let (own, mut all) = (loaded.document.copy(), Vec::new());
    for (name, next) in [("previous", own.clone()), ("snapshots", None)] {
        for key in options.get(name).unwrap_or_default().split_terminator(',') {
            all.push(match storage::entry_of(key) {
                Some(entry) => storage::load_entry(entry, task).await?.document.copy(),
                None => None,
            });
        }
        all.extend(next.map(Some));
    }
    let sides = chosen(options, all.len().saturating_sub(1));
    let sides = sides.iter().filter_map(|index| all.get(*index).cloned());
    let Some(mut sides) = sides.collect::<Option<Vec<_>>>() else {
        return Ok(loaded.with_notice(Some(t(keys::PAIR_MISSING))));
    };
    match (sides.pop(), sides.pop()) {
        (Some(after), before) if Some(&after) != own.as_ref() => {
            storage::save_volume(&mut loaded, task).await?;
            return Ok(Loaded::new(after.open(before)?).with_notice(storage::save_second(&loaded)));
        }
        (_, None) => {}
        (_, before) => loaded.document = loaded.document.after(before),
    }
    Ok(loaded)
}

fn chosen(options: &Options, default: usize) -> [usize; 2] {
    [("before", default.max(1) - 1), ("after", default.max(1))]
        .map(|(name, default)| options.parse(name).unwrap_or(default))
}
