### The labels of figures.

## Legends

figure-activity = { $activity ->
    [reading] reading
    [idle] idle
    [stale-coordinator] without coordinator
    [finding-coordinator] finding coordinator
    [joining] joining
    [stalled] stalled
    [frozen] frozen
    [fenced] fenced
   *[stopped] stopped
}

## Walkthroughs

walkthrough-too-large = A walkthrough has at most 100 steps, each with up to 3 compared runs and 6 answers.
walkthrough-not-expectation = An answer needs an expectation, such as expectOwner, not a command.
