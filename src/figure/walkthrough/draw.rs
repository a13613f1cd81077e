//! Lays out a step's figures.

use orrery_analysis::ownership::Workload;
use orrery_scenario::walkthrough::FigureKind;

use super::{ShownRun, ShownStep};
use crate::chart::{self, Track};
use crate::cluster::{self, ClusterOptions, ClusterState};
use crate::group::{self, GroupOptions, GroupState};
use crate::records::{self, RecordOptions};
use crate::{Area, Figure, Frame, Subject, offsets, placement};

/// Narrower figures do not fit side by side.
const COLUMN_WIDTH_MIN: i32 = 380;
const GAP: i32 = 32;
const PLACEMENT_HEIGHT_MIN: i32 = 300;

/// The figures of a step.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Drawn {
    /// Each figure with the position of its top left corner.
    pub figures: Vec<((i32, i32), Figure)>,
    /// The width and the height of all.
    pub size: (i32, i32),
    /// What has to be in view if not everything can be.
    pub subject: Area,
}

impl ShownStep {
    /// Whether this many runs fit side by side.
    #[must_use]
    pub fn fits(&self, width: i32, runs: usize) -> bool {
        matches!(self.step.figure, FigureKind::Chart | FigureKind::Placement)
            || runs < 2
            || column_width(width, runs) >= COLUMN_WIDTH_MIN
    }

    /// Draws the runs with these indexes, side by side if they fit and else one above the other.
    #[must_use]
    pub fn draw(&self, frame: Frame, indexes: &[usize]) -> Drawn {
        let runs: Vec<_> = indexes
            .iter()
            .filter_map(|index| Some((*index, self.runs.get(*index)?)))
            .collect();
        let is_row = self.fits(frame.width, runs.len());
        let width = if is_row {
            column_width(frame.width, runs.len())
        } else {
            frame.width
        };
        let column = Frame { width, ..frame };
        let (group, mut drawn) = (self.group.as_deref().unwrap_or_default(), Drawn::default());
        let label = |index| (self.runs.len() > 1).then(|| self.label(index, frame.locale));
        let figures: Vec<_> = match self.step.figure {
            FigureKind::Placement => return self.placements(frame, &runs),
            FigureKind::Cluster => self.clusters(column, &runs),
            FigureKind::Group => runs
                .iter()
                .map(|(_, run)| self.group_figure(column, run))
                .collect(),
            FigureKind::Offsets => runs
                .iter()
                .map(|(index, run)| {
                    offsets::draw(column, run.run(), group, label(*index).as_deref())
                })
                .collect(),
            FigureKind::Records => runs
                .iter()
                .map(|(index, run)| {
                    let title = label(*index);
                    let options = RecordOptions {
                        frame: column,
                        now: run.session.now(),
                        title: title.as_deref(),
                        parts: self.step.parts.as_deref(),
                    };
                    records::draw(&self.ownership(run), options)
                })
                .collect(),
            FigureKind::Chart => {
                let workload = Workload::default();
                let title =
                    |index| label(index).unwrap_or_else(|| chart::title().text_in(frame.locale));
                let tracks: Vec<_> = runs
                    .iter()
                    .map(|(index, run)| Track::new(title(*index), self.ownership(run), workload))
                    .collect();
                vec![chart::draw(frame, &tracks, workload).figure]
            }
        };
        let (mut x, mut y) = (0, 0);
        let mut headings = Vec::new();
        for (figure, (index, _)) in figures.into_iter().zip(&runs) {
            let Area { width, height, .. } = figure.area;
            if let Some(label) = label(*index).filter(|_| self.step.figure == FigureKind::Group) {
                let heading = Figure::heading(&label, width);
                let top = y;
                y += heading.area.height;
                headings.push(((x, top), heading));
            }
            drawn.size = (drawn.size.0.max(x + width), drawn.size.1.max(y + height));
            drawn.figures.push(((x, y), figure));
            (x, y) = if is_row {
                (x + width + GAP, 0)
            } else {
                (0, y + height + GAP / 2)
            };
        }
        if let Some((((_, top), first), (_, run))) = drawn.figures.first().zip(runs.first()) {
            let index = run
                .run()
                .scene()
                .groups
                .iter()
                .position(|own| *own.id == *group);
            let is_subject = |subject: &Subject| match subject {
                Subject::Group(own) => Some(*own) == index,
                Subject::Consumer(_) | Subject::Plot(..) => true,
                _ => false,
            };
            drawn.subject = bounds(first, &is_subject).unwrap_or(Area {
                height: first.area.height.min(300),
                ..first.area
            });
            drawn.subject.y += top;
        }
        drawn.figures.extend(headings);
        drawn
    }

    /// The runs one above the other, on one time axis.
    fn placements(&self, frame: Frame, runs: &[(usize, &ShownRun)]) -> Drawn {
        let height = frame.height.max(PLACEMENT_HEIGHT_MIN);
        let tracks = Vec::from_iter(runs.iter().map(|(index, run)| {
            let title = (self.runs.len() > 1).then(|| self.label(*index, frame.locale));
            placement::Track::until_now(title, &run.session, run.run())
        }));
        let figure = placement::history(
            Frame { height, ..frame },
            &tracks,
            self.step.group.as_deref(),
        );
        Drawn {
            figures: vec![((0, 0), figure)],
            size: (frame.width, height),
            subject: Area::new(0, 0, frame.width, PLACEMENT_HEIGHT_MIN),
        }
    }

    fn clusters(&self, frame: Frame, runs: &[(usize, &ShownRun)]) -> Vec<Figure> {
        let selected = Vec::from_iter(self.group.clone().filter(|_| self.step.group.is_some()));
        let options = |run: &ShownRun| ClusterOptions {
            memory: self.step.memory,
            ..ClusterOptions::new(frame, run.run().scene())
        };
        let heights = runs.iter().map(|(_, run)| {
            cluster::content_height(
                &ClusterState::of_run(run.run()).showing(self.step.parts.as_deref()),
                options(run),
            )
        });
        let content_height = heights.max().unwrap_or_default();
        let draw = |(index, run): &(usize, &ShownRun)| {
            let (label, summary) = (
                self.label(*index, frame.locale),
                self.summary(*index, run, frame.locale),
            );
            let options = ClusterOptions {
                group: self.group.as_deref(),
                selected: &selected,
                caption: (self.runs.len() > 1).then_some((&label, &summary)),
                baseline: self.baseline(run),
                content_height,
                ..options(run)
            };
            cluster::draw(
                &ClusterState::of_run(run.run()).showing(self.step.parts.as_deref()),
                options,
            )
        };
        runs.iter().map(draw).collect()
    }

    fn group_figure(&self, frame: Frame, run: &ShownRun) -> Figure {
        let state = GroupState::new(
            run.run().simulation().clone(),
            run.run().events(),
            self.group.as_deref().unwrap_or_default(),
        )
        .in_phase_of(run.run())
        .showing(self.step.parts.as_deref());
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

fn column_width(width: i32, runs: usize) -> i32 {
    let count = i32::try_from(runs.max(1)).unwrap_or(1);
    (width - (count - 1) * GAP) / count
}

/// The smallest area around the parts with such a subject.
fn bounds(figure: &Figure, is_subject: &dyn Fn(&Subject) -> bool) -> Option<Area> {
    if is_subject(&figure.subject) {
        return Some(figure.area);
    }
    figure
        .parts
        .iter()
        .filter_map(|part| bounds(part, is_subject))
        .reduce(|one, other| {
            let (x, y) = (one.x.min(other.x), one.y.min(other.y));
            Area::new(
                x,
                y,
                one.right().max(other.right()) - x,
                one.bottom().max(other.bottom()) - y,
            )
        })
}
