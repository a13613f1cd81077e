//! Findings with their places and steps.

use std::cell::RefCell;
use std::collections::BTreeSet;
use std::rc::Rc;

use orrery_analysis::problem::Problem;
use orrery_analysis::registry::Severity;
use orrery_measure::answer::{Answer, Layout, Step, Target, step_blocks, variables};
use orrery_model::base::cast::u64_of;
use orrery_model::base::collect::Collect;
use orrery_model::base::doc::{Block, Doc, Style, as_section};
use orrery_model::base::list::List;
use orrery_model::base::messages::Message;

use crate::keys;

/// Unless all is wanted, a kind lists this many findings, and this many of the groups that they affect.
const FINDINGS_MAX: usize = 3;
const GROUPS_MAX: usize = 20;

/// The text and the command of each step.
type Wording = Vec<(String, Option<String>)>;

/// Writes the steps of findings, except what the reader has seen.
struct Remedies {
    layout: Layout,
    target: Target,
    said: Wording,
    legends: BTreeSet<String>,
    /// The steps of the last findings, which follow all that share them.
    pending: Option<(Vec<Step>, Wording)>,
}

/// One section for each list of findings of the same kind. The steps of the answer are not repeated.
pub fn sections(kinds: Vec<List<Problem>>, answer: &Answer, layout: Layout) -> Doc {
    let remedies = Rc::new(RefCell::new(Remedies {
        layout,
        target: answer.target.clone(),
        said: wording(&answer.steps, &answer.target, layout),
        legends: variables(&answer.steps, &answer.target)
            .map(|legend| layout.say(legend))
            .into_iter()
            .into_set(),
        pending: None,
    }));
    Box::new(kinds.into_iter().flat_map(move |findings| {
        let shown = findings.first(if layout.all { usize::MAX } else { FINDINGS_MAX });
        let (each, last) = (remedies.clone(), remedies.clone());
        let items = shown.iter().flat_map(move |finding| each.borrow_mut().add(&finding));
        let steps = std::iter::once_with(move || last.borrow_mut().flush()).flatten();
        let more = layout.omitted(findings.len() - shown.len());
        opening(&findings, more.is_some(), layout).into_iter().chain(items).chain(more).chain(steps)
    }))
}

/// Groups findings that are sorted by severity.
pub fn by_kind(findings: &[Problem]) -> Vec<List<Problem>> {
    let mut kinds = Vec::<(_, Vec<Problem>)>::new();
    for finding in findings.iter().cloned() {
        match kinds.iter_mut().find(|(kind, _)| *kind == finding.kind) {
            Some((_, own)) => own.push(finding),
            None => kinds.push((finding.kind, vec![finding])),
        }
    }
    kinds.into_iter().map(|(_, own)| own.into()).collect()
}

/// One line for all findings of a kind.
pub fn briefly(first: &Problem, count: usize, layout: Layout) -> String {
    let names_file = first.groups.is_empty() && first.file.contains('/');
    let subject = if names_file { format!("{}: ", first.file) } else { String::new() };
    let note = Message::new(keys::ANALYZE_NOTE)
        .with("message", subject + &first.message.text_in(layout.locale));
    layout.say(note.with("code", first.code()).with("count", u64_of(count)))
}

fn opening(findings: &List<Problem>, is_cut: bool, layout: Layout) -> Vec<Block> {
    let sample = findings.slice(0..GROUPS_MAX);
    let Some(kind) = sample.first().map(|first| first.kind) else {
        return Vec::new();
    };
    let (severity, tone) = match kind.severity {
        Severity::Error => ("error", Some(Style::Error)),
        Severity::Warning => ("warning", Some(Style::Warning)),
        Severity::Info => ("info", None),
    };
    let heading =
        Message::new(keys::ANALYZE_FINDING).with("severity", severity).with("code", kind.name);
    let mut blocks =
        vec![Block::heading(layout.say(heading.with("count", u64_of(findings.len()))), tone)];
    let mut seen = BTreeSet::new();
    let ids = sample.iter().flat_map(|one| &one.groups).filter(|id| seen.insert(*id));
    let mut names = Vec::from_iter(ids.map(|id| layout.named(&**id)));
    if !names.is_empty() && (is_cut || sample.iter().any(|one| one.groups.len() > 1)) {
        let limit = if layout.all { usize::MAX } else { GROUPS_MAX };
        let has_more = names.len() > limit || findings.len() > sample.len();
        names.truncate(limit);
        names.extend(has_more.then(|| "…".to_owned()));
        blocks.push(
            layout
                .line(Message::new(keys::ANALYZE_AFFECTED).with("groups", names.join(", ")), None),
        );
    }
    blocks
}

impl Remedies {
    fn add(&mut self, finding: &Problem) -> Vec<Block> {
        let steps = finding.steps();
        let own = wording(&steps, &self.target, self.layout);
        let is_same = self.pending.as_ref().is_some_and(|(_, former)| *former == own);
        let mut blocks = if is_same { Vec::new() } else { self.flush() };
        self.pending = Some((steps, own));
        let message = finding.message.text_in(self.layout.locale);
        blocks.push(Block::items([match (&*finding.file, finding.at) {
            ("", _) => message,
            (file, None) => format!("{message} ({file})"),
            (file, Some(at)) => format!("{message} ({file}:{}:{})", at.line, at.column),
        }]));
        blocks
    }

    /// Only a choice between steps has headings, which are lines.
    fn flush(&mut self) -> Vec<Block> {
        let is_new = |own: &Wording| {
            !own.is_empty() && !self.said.windows(own.len()).any(|part| part == own)
        };
        let Some((steps, _)) = self.pending.take().filter(|(_, own)| is_new(own)) else {
            return Vec::new();
        };
        let is_choice = steps.get(1).is_some_and(|step| step.is_alternative);
        let blocks = step_blocks(&steps, &self.target, self.layout, false).into_iter();
        let mut blocks = as_section(blocks.skip(usize::from(!is_choice)));
        blocks.retain(|block| !matches!(block, Block::Gap));
        let legend = variables(&steps, &self.target).map(|legend| self.layout.say(legend));
        blocks.extend(
            legend
                .filter(|legend| self.legends.insert(legend.clone()))
                .map(|legend| Block::line(legend, Style::Dim)),
        );
        blocks
    }
}

fn wording(steps: &[Step], target: &Target, layout: Layout) -> Wording {
    let one = |step: &Step| {
        (layout.say(step.prose()), step.command.as_ref().map(|command| command.text(target)))
    };
    steps.iter().map(one).collect()
}
