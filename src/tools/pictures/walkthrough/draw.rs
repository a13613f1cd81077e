//! Lays out a step's figures, one above the other.

use orrery_figure::chart::Track;
use orrery_figure::cluster::{ClusterOptions, ClusterState};
use orrery_figure::draw::px;
use orrery_figure::group::{GroupOptions, GroupState};
use orrery_figure::records::RecordOptions;
use orrery_figure::{
    Area, Figure, Frame, Parts, chart, cluster, group, offsets, placement, records,
};
use orrery_measure::ownership::Workload;
use orrery_model::base::messages::Message;
use orrery_model::base::names::shown;
use orrery_model::base::sort::Sort;
use orrery_model::base::time::Millis;
use orrery_scenario::walkthrough::{FigureKind, Part, Step};
use orrery_session::Session;

use super::{ShownRun, ShownStep};
use crate::review;

const GAP: i32 = 10;
/// Up to this many groups or partitions need little room.
const FEW: usize = 6;
/// The least height of one run's figure.
const RUN_HEIGHT_MIN: i32 = 260;
const ZOOM_MIN: i32 = 50;
const ZOOM_STEP: i32 = 5;
/// In a narrower figure, the headings on three cards would wrap.
const CLUSTER_WIDTH_MIN: i32 = 780;
const CLUSTER_ZOOM_STEP: usize = 3;
const SMALL_CLUSTER_BROKERS_MAX: usize = 3;
const ONE_ROW_SIZE: (i32, i32) = (500, 320);
const WIDE_SIZE: (i32, i32) = (890, 370);
const SMALL_CLUSTER_SIZE: (i32, i32) = (740, 500);
const PICTURE_SIZE: (i32, i32) = (900, 380);
const FULL_SIZE: (i32, i32) = (890, 620);

/// The figures of a step.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Drawn {
    /// Each figure with the position of its top left corner.
    pub figures: Vec<((i32, i32), Figure)>,
    /// The total width and height.
    pub size: (i32, i32),
    /// The area that must be in view, which covers all figures.
    pub subject: Area,
}

/// A step's figures at the magnification at which they fill a room.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Fitted {
    /// The magnification in percent.
    pub zoom: i32,
    /// The room before it is magnified.
    pub frame: Frame,
    /// The figures, drawn in `frame`.
    pub drawn: Drawn,
}

impl ShownStep {
    /// Whether this many runs are shown at once, at any width.
    #[must_use]
    pub fn fits(&self, _width: i32, runs: usize) -> bool {
        self.is_chart() || self.has_costs() || runs <= 2
    }

    /// Whether the reader picks one compared run at a time, to be drawn below the step's own run.
    #[must_use]
    pub fn has_choice(&self) -> bool {
        self.runs.len() > 2 && (self.step.choose || !self.fits(0, self.runs.len()))
    }

    /// The indexes of the runs that are drawn while the reader has picked this one of the compared runs.
    #[must_use]
    pub fn drawn_runs(&self, choice: usize) -> Vec<usize> {
        if self.has_choice() {
            vec![0, (choice + 1).min(self.runs.len() - 1)]
        } else {
            (0..self.runs.len()).collect()
        }
    }

    /// Whether its figure is wide and low.
    fn is_wide(&self) -> bool {
        let is_low = |run: &ShownRun| match self.step.figure {
            FigureKind::Chart => self.ownership(run).rows.len() <= FEW,
            figure => matches!(figure, FigureKind::Records | FigureKind::Offsets),
        };
        !self.step.code.is_empty() || self.only_run().is_some_and(is_low)
    }

    /// The run whose figure has the whole room.
    fn only_run(&self) -> Option<&ShownRun> {
        match self.runs.as_slice() {
            [only] if !self.has_costs() && self.picture.is_none() => Some(only),
            _ => None,
        }
    }

    /// The least room in which the figure is clear. A larger one magnifies it.
    fn design_size(&self) -> (i32, i32) {
        let is_small = |run: &ShownRun| {
            let scene = run.run().scene();
            scene.groups.len() <= FEW && scene.brokers.len() <= SMALL_CLUSTER_BROKERS_MAX
        };
        let is_one_line = |run: &ShownRun| self.ownership(run).rows.len() == 1;
        match self.step.figure {
            _ if self.picture.is_some() => PICTURE_SIZE,
            FigureKind::Records if self.only_run().is_some_and(is_one_line) => ONE_ROW_SIZE,
            _ if self.is_wide() => WIDE_SIZE,
            FigureKind::Cluster if self.only_run().is_some_and(is_small) => SMALL_CLUSTER_SIZE,
            _ => FULL_SIZE,
        }
    }

    /// Magnifies the figures as far as they fit. A room of height 0 leaves them at their natural size.
    #[must_use]
    pub fn fitted(&self, room: Frame, indexes: &[usize]) -> Fitted {
        let at = |zoom: i32| {
            let (width, height) = (room.width * 100 / zoom, room.height * 100 / zoom);
            let frame = Frame { width, height, ..room };
            let drawn = self.draw(frame, indexes);
            Fitted { zoom, frame, drawn }
        };
        if let Some(whole) = self.scaled_cluster(room, indexes) {
            return whole;
        }
        let (width, height) = self.design_size();
        let mut best = at((room.width * 100 / width).min(room.height * 100 / height).max(100));
        while room.height > 0 && best.drawn.size.1 > best.frame.height && best.zoom > ZOOM_MIN {
            best = at(best.zoom - ZOOM_STEP);
        }
        best
    }

    /// One cluster with cards as tall as their groups need, at the greatest magnification at which it fits.
    /// `None` for other figures, and if it does not fit the room or leaves a third of it empty.
    fn scaled_cluster(&self, room: Frame, indexes: &[usize]) -> Option<Fitted> {
        let run = self.only_run().filter(|_| self.step.figure == FigureKind::Cluster)?;
        let brokers = run.run().scene().brokers.len();
        let zooms = (100..=room.width * 100 / CLUSTER_WIDTH_MIN).rev().step_by(CLUSTER_ZOOM_STEP);
        let frames =
            zooms.map(|zoom| (zoom, Frame { width: room.width * 100 / zoom, height: 0, ..room }));
        let full = frames.filter(|(_, frame)| cluster::fits_full(*frame, brokers));
        full.map(|(zoom, frame)| Fitted { zoom, frame, drawn: self.draw(frame, indexes) })
            .find(|fitted| fitted.drawn.size.1 * fitted.zoom <= room.height * 100)
            .filter(|fitted| 3 * fitted.drawn.size.1 * fitted.zoom >= 2 * room.height * 100)
    }

    /// Draws the runs with these indexes, one above the other.
    #[must_use]
    pub fn draw(&self, frame: Frame, indexes: &[usize]) -> Drawn {
        let run = |index: &usize| Some((*index, self.runs.get(*index)?));
        let mut runs = Vec::from_iter(indexes.iter().filter_map(run));
        // As on the stage, kaas stands above a changed design.
        runs.order_by_key(|(_, run)| !run.session.timed_design().is_kaas());
        let figures = match (self.has_costs(), self.is_chart()) {
            _ if let Some(picture) = &self.picture => vec![review::draw(frame, picture)],
            (true, false) => vec![self.draw_costs(frame)],
            (true, true) => {
                let costs = self.draw_costs(Frame { height: 0, ..frame });
                let mut figures = self.figures(part(frame, costs.area.height + GAP, 1), &runs);
                figures.push(costs);
                figures
            }
            (false, _) => self.figures(frame, &runs),
        };
        let (mut drawn, mut gap) = (Drawn::default(), 0);
        for figure in figures {
            let top = drawn.size.1 + gap;
            // A heading stays close to its figure.
            gap = if figure.area.height > 3 * GAP { GAP } else { 0 };
            drawn.size = (frame.width, top + figure.area.height);
            drawn.figures.push(((0, top), figure));
        }
        drawn.subject = Area::new(0, 0, drawn.size.0, drawn.size.1);
        drawn
    }

    pub(super) const fn is_chart(&self) -> bool {
        is_chart(self.step.figure)
    }

    fn figures(&self, frame: Frame, runs: &[(usize, &ShownRun)]) -> Vec<Figure> {
        let label = |index| (self.runs.len() > 1).then(|| self.label(index, frame.locale));
        let (group, count) = (self.group_id(), px(runs.len()));
        let run_frame = part(frame, (count - 1) * GAP, count);
        let all = runs.iter().map(|(index, run)| (label(*index), *run));
        match self.step.figure {
            FigureKind::Cluster => self.clusters(run_frame, runs, self.step.parts.as_deref()),
            FigureKind::Placement => {
                let track = |(title, run): (_, &ShownRun)| {
                    placement::Track::until_now(title, &run.session, run.run())
                };
                let (tracks, traced) = (Vec::from_iter(all.map(track)), self.step.group.as_deref());
                vec![placement::history(frame, &tracks, traced)]
            }
            FigureKind::Group if self.needs_brokers && self.runs.len() == 1 => {
                let mut figures =
                    self.clusters(part(frame, frame.height * 3 / 5, 1), runs, Some(&[]));
                let used: i32 = figures.iter().map(|figure| figure.area.height + GAP).sum();
                figures.extend(all.map(|(_, run)| self.group_figure(part(frame, used, 1), run)));
                figures
            }
            FigureKind::Group => Vec::from_iter(all.flat_map(|(title, run)| {
                let heading = title.map(|title| Figure::heading(&title, frame.width));
                let used = heading.as_ref().map_or(0, |heading| heading.area.height);
                heading.into_iter().chain([self.group_figure(part(run_frame, used, 1), run)])
            })),
            FigureKind::Offsets => {
                Vec::from_iter(all.map(|(title, run)| {
                    offsets::draw(run_frame, run.run(), group, title.as_deref())
                }))
            }
            FigureKind::Records => Vec::from_iter(all.map(|(title, run)| {
                let options = RecordOptions {
                    frame: run_frame,
                    now: run.session.now(),
                    title: title.as_deref(),
                    parts: self.step.parts.as_deref(),
                };
                records::draw(&self.ownership(run), options)
            })),
            FigureKind::Chart => {
                let workload = Workload::default();
                let tracks = all.map(|(title, run)| {
                    // The costs below the chart may cover all groups, so the chart's title names its group.
                    let title = match (title, self.has_costs()) {
                        (Some(run), true) => format!("{}, {run}", shown(group)),
                        (None, true) => shown(group),
                        (title, _) => title.unwrap_or_else(|| frame.say(chart::title_of(group))),
                    };
                    let untitled = || Track::new(String::new(), self.ownership(run), workload);
                    let mut track = run.history.track.get_or_init(untitled).clone().titled(title);
                    // The costs count the records, or say that they are unknown.
                    if self.has_costs() {
                        track = track.without_record_counts();
                    }
                    // As on the stage, compared runs are not charged with their start.
                    let compared = (self.runs.len() > 1).then(|| run.session.total_stretch());
                    let track = track.within(compared).since(run.session.first_action());
                    track.with_actions(self.marks(run))
                });
                vec![chart::draw(frame, &Vec::from_iter(tracks), workload).figure]
            }
        }
    }

    /// The actions of a run: the step's own, and then the others, the latest first.
    fn marks(&self, run: &ShownRun) -> Vec<(Millis, Message)> {
        let session = &run.session;
        let actions = session.presented_actions().filter_map(|index| session.actions().get(index));
        let mut marks =
            Vec::from_iter(actions.map(|action| (action.at, session.label(&action.kind))));
        marks.reverse();
        marks.order_by_key(|(at, _)| Some(*at) != self.step.from);
        marks
    }

    fn clusters(
        &self,
        frame: Frame,
        runs: &[(usize, &ShownRun)],
        parts: Option<&[Part]>,
    ) -> Vec<Figure> {
        let selected = Vec::from_iter(self.group.clone().filter(|_| self.step.group.is_some()));
        let draw = |(index, run): &(usize, &ShownRun)| {
            let label = self.label(*index, frame.locale);
            let summary = self.summary(*index, run, frame.locale);
            let options = ClusterOptions {
                group: self.group.as_deref(),
                selected: &selected,
                caption: (self.runs.len() > 1).then_some((&label, &summary)),
                baseline: self.baseline(run),
                memory: self.step.memory,
                ..ClusterOptions::new(frame, run.run().scene())
            };
            let at_risk = self.marks_risk().then(|| run.at_risk());
            let state = ClusterState::of_run(run.run()).showing(parts).marking_risk(at_risk);
            let scenes = self.runs.iter().map(|other| &**other.run().scene());
            cluster::draw(&state.compared_with(scenes), options)
        };
        runs.iter().map(draw).collect()
    }

    /// Whether the cards mark the groups that can lose offsets. In a question, the marks would give
    /// away which groups move.
    fn marks_risk(&self) -> bool {
        let is_repaired = |run: &ShownRun| run.session.design().changes_offsets();
        (Parts(self.step.parts.as_deref()).has(Part::Storage) || self.runs.iter().any(is_repaired))
            && self.step.answers.is_empty()
            && !self.is_playing()
    }

    fn group_figure(&self, frame: Frame, run: &ShownRun) -> Figure {
        let primary = run.run();
        let state =
            GroupState::new(primary.simulation().clone(), primary.events(), self.group_id());
        let all = self.runs.iter().map(ShownRun::run);
        let state = all.fold(state, GroupState::beside);
        let state = state.in_phase_of(primary).showing(self.step.parts.as_deref());
        let ownership = self.ownership(run);
        let options = GroupOptions {
            frame,
            now: run.session.now(),
            ownership: &ownership,
            workload: Workload::default(),
            has_controls: false,
        };
        group::draw_with_legend(&state, options)
    }
}

/// Whether the step tells an action on the cluster, which a group's figure alone would not show.
pub(super) fn needs_brokers(session: &Session, step: &Step) -> bool {
    let last = session.actions().iter().take(session.actions_started()).next_back();
    let is_told = step.phase.is_some() || last.is_some_and(|last| Some(last.at) == step.from);
    is_told && step.actions.is_some() && session.step_of_action().figure != FigureKind::Group
}

pub(super) const fn is_chart(figure: FigureKind) -> bool {
    matches!(figure, FigureKind::Chart | FigureKind::Placement)
}

/// One of `count` equal parts of the height that is not `used`. A height of 0 means unlimited, and stays 0.
fn part(frame: Frame, used: i32, count: i32) -> Frame {
    let height = match frame.height {
        0 => 0,
        all => ((all - used) / count.max(1)).max(RUN_HEIGHT_MIN),
    };
    Frame { height, ..frame }
}
