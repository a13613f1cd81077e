//! The rules for charts.

use strum::VariantArray;

pub type Judge = crate::judge::Judge<Rule>;

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, VariantArray)]
pub enum Rule {
    // The placement chart and the timeline
    TotalsHaveTheMovesAtEveryWidth,
    TotalsHaveTheOutageAtEveryWidth,

    ClickOnThePlayheadStaysThere,
    ChartHasEachBrokersGroups,
    ChartHasEachBrokersPeak,
    ChartCountsEveryMove,
    ChartDrawsTheMoves,
    ChartHasTheLongestOutage,
    // The ownership chart
    TotalIsCalledATotal,
    PeakLagIsLabelled,
    InstantGapIsExplained,
    // All texts
    NoTextOverlapsOrLeavesTheFigure,
    NoFigureHasInternalText,
}
