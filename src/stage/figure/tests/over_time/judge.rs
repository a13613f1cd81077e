//! The rules for charts.

use strum::VariantArray;

pub type Judge = crate::judge::Judge<Rule>;

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, VariantArray)]
pub enum Rule {
    // The placement chart
    OnlyNamesBeforeTheFirstAction,
    PlayheadKeepsClearOfLabels,
    ClickOnThePlayheadStaysThere,
    ChartHasEachBrokersPeak,
    ChartCountsEveryMove,
    ChartDrawsTheMoves,
    ChartHasTheLongestOutage,
    ChartCountsTheGroupsLeftUnserved,
    OpenHarmReachesTheEdge,
    LabelKeepsClearOfOtherHarm,
    // The ownership chart
    TotalSaysWhatItCovers,
    PeakLagIsLabelled,
    InstantGapIsExplained,
    // One clock
    PlayheadIsOnTheChart,
    ChartAndAnswerHaveOneValue,
    CostsHaveTheWholeOutage,
    HeadlineSaysThatNoBrokerRan,
    // Lengths
    AxisHasTwoTicks,
    TicksAreProportionalToTime,
    BreakHidesNoHarm,
    OutagesAreToScale,
    PausesAreToScale,
    StripIsToScale,
    StripCountsThePausedGroups,
    StripsHaveOneScale,
    EachGapIsDrawn,
    GapsAreToScale,
    BracketIsAsLongAsItSays,
    EachOwnerIsNamed,
    // All charts
    OnlyStoppedConsumptionIsRed,
    MoveIsMagentaOrGrey,
    ColourOfAMoveHasAKey,
    OpenHarmHasNoDuration,
    ChartFillsItsFrame,
    NothingLeavesTheFrame,
    NoTextIsCut,
    NoTextOverlapsOrLeavesTheFigure,
    NoFigureHasInternalText,
}
