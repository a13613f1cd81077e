replay-open = Watch the replay
replay-open-fixed = Watch it with the fix
replay-title = Replay: { $subject }
replay-original = Original
replay-fixed = With the fix
replay-before = Before the fault in { $group }
replay-simulated = This is a simulation of the cause, with assumed sizes and settings where the input has none.
