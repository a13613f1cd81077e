//! The rules for the cluster figure.

use strum::VariantArray;

pub type Judge = crate::judge::Judge<Rule>;

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, VariantArray)]
pub enum Rule {
    // Cards
    CardHasItsBrokersGroups,
    RunningKaasBrokerShowsItsMemory,
    MemoryIncludesTheStaleCopies,
    MemoryIsThatOfTheBroker,
    CardHasOneLineAtItsFoot,
    SweepIsDrawn,
    SweepStandsOutInItsPhase,
    NoCoordinatorIsOrange,
    RemovedBrokerStays,
    PinAddsNoGroup,
    // The room
    FigureFillsItsFrame,
    NothingLeavesItsFigureOrCard,
    SentenceIsWhole,
    NameThatFitsIsWhole,
    LabelsHaveOneForm,
    MovedGroupHasItsOrigin,
    ChangedBrokerHasACard,
    EveryGroupIsWithinReach,
    CrowdedCardHasOneCount,
    FindCoordinatorLeadsToTheNewCoordinator,
    // The route
    WordsNameTheCoordinator,
    RouteEndsAtTheCoordinator,
    DeadBrokerIsNotCalledAlive,
    RunningBrokerIsNotCalledDead,
    GroupWithoutBrokerHasNotMoved,
    OnlyTheAssignmentSaysAlive,
    EveryRowHasATitle,
    FallbackIsInTheAliveSet,
    // Phases
    OffsetsAreLoadedInOnePhase,
    ConsumersResumeAfterTheLoad,
    PhaseCountsItsOwnMoves,
    // All texts
    NoTextOverlapsOrLeavesTheFigure,
    NoFigureHasInternalText,
    NoPhaseHasInternalText,
    NoSkipReasonHasInternalText,
    ArithmeticIsDrawnWhole,
}
