// What `kaas-orrery --help` and `kaas-orrery COMMAND --help` say.

export const HELP = {
  "": `kaas-orrery: which broker coordinates a consumer group, and why

  kaas-orrery analyze PATH                what a volume says: groups, transactions, findings
  kaas-orrery explain GROUP --volume PATH why a group is coordinated where it is, and what would change that
  kaas-orrery diff BEFORE AFTER           which groups two volumes coordinate differently
  kaas-orrery plan PATH --restart all     which groups a change of brokers moves, step by step
  kaas-orrery assign FILE                 who reads which partitions of a group
  kaas-orrery run FILE|DIR...             plays scenarios and checks what they expect
  kaas-orrery twin FILE                   a scenario in kaas and in Apache Kafka: what its clients are answered
  kaas-orrery open [PATH]                 the page, with a volume in it, served on this machine only
  kaas-orrery export --html [PATH]        the page as one HTML file, with a volume or a scenario in it
  kaas-orrery explore                     what holds in every order of events, and the shortest way to break the rest
  kaas-orrery learn                       lessons for people on call, with questions that a simulation answers
  kaas-orrery claims                      what two documents say about coordination, and whether it is true
  kaas-orrery COMMAND --help              more about a command
  kaas-orrery --version

PATH is a __cluster directory, the directory that holds one, an archive with one in it (.tar, .tar.gz, .zip) or an
assignment.json; - reads such a file from stdin. It is only read, never written; credentials are skipped.
Results go to stdout, everything else to stderr.
Exit code: 0 fine, 1 a finding or a failed expectation, 2 bad input, 3 a run stopped at a limit.
`,
  analyze: `kaas-orrery analyze PATH [--fail-on error|warning|info|none] [--format text|json|md] [--all] [--redact]
kaas-orrery analyze --explain CODE [--lang en|zh]

Every group with its coordinator, tier, hash answer and home broker, every transaction, and what is wrong or odd.

  --fail-on LEVEL   exit with 1 if there is a finding of this severity or worse (default: error)
  --format FORMAT   text (default), json (complete) or md
  --all             do not shorten lists and names in text and md
  --redact          group-1, topic-3, broker-2 in place of names, the same wherever a name stands; coordinators stay true
  --explain CODE    what a finding with this code is, why it matters and what to do; without PATH
  --lang LANGUAGE   of the explanation: en (default) or zh

Exit code: 0 nothing found at that level, 1 something found, 2 there is no volume at PATH.
`,
  explain: `kaas-orrery explain [--] GROUP --volume PATH [--format text|json|md] [--all]
kaas-orrery explain [--] GROUP --brokers a,b,c [--dead b] [--draining c] [--format text|json|md] [--all]

Who coordinates the group, each step of the answer with its numbers, and the smallest changes that would give another one.
Write -- before a group that begins with a dash, and "" for the group with the empty name.

  --volume PATH     a volume or an assignment.json
  --brokers IDS     instead of a volume: these brokers, separated by commas, and no entries
  --dead IDS        of these, the ones that are dead
  --draining IDS    of these, the ones that are draining

Exit code: 0, or 2 if the assignment cannot be read or an argument is wrong.
`,
  diff: `kaas-orrery diff BEFORE AFTER [--format text|json|md] [--all] [--redact]

Which groups have another coordinator in AFTER than in BEFORE, from where to where, and why. --redact as in analyze.

Exit code: 0 whether or not anything moved, 2 bad input.
`,
  plan: `kaas-orrery plan PATH STEP... [--how crash|drain] [--batch N] [--active all|entries|FILE] [--fail-on "moved>N"]
                 [--format text|json|md] [--all] [--redact]

Which groups move at each step, and back; what their consumers pay for it; what the same steps would cost in another
order and under wrong rules. Steps happen in the order in which they are written:

  --restart all     every broker that runs goes down and comes back, one after the other
  --restart a,b     these, in this order
  --down b          crashes and stays down
  --drain b         announces its shutdown and stays up
  --add b           a new broker joins
  --remove b        a broker leaves for good
  --scale N         brokers join or leave until there are N: by their numbers, as in a StatefulSet
  --rule R=VARIANT  every broker follows another variant of a rule, such as divisor=alive-count

  --how crash       (default) a restarted broker just goes: its entries are dropped and the hash answers
  --how drain       it drains first: its entries are picked anew
  --batch N         so many brokers restart at a time (default: 1)
  --active WHO      which groups have members, which a volume does not show: entries (default: those with an entry),
                    all, or a FILE with one group a line (or a JSON list of strings, if its name ends in .json)
  --fail-on LIMIT   exit with 1 if the plan exceeds it; may be repeated. In quotes, because of the shell:
                    "moved>N"     moves of all steps together
                    "touched>N"   groups that move at all
                    "unserved>N"  groups that nobody serves after a step
                    "unowned>N"   seconds without a reader, of all partitions together
  --redact          as in analyze

Exit code: 0, 1 if a limit is exceeded, 2 bad input.
`,
  assign: `kaas-orrery assign FILE [--assignor NAME] [--format text|json|md] [--all]
kaas-orrery assign FILE --assignor NAME --assignor NAME [--format text|json|md] [--all]

What Kafka's assignor gives each member of a group, why, and what the rebalance costs; with two, where they differ.
FILE is JSON: {"topics": {"orders": 6}, "members": [{"memberId": "m1", "topics": ["orders"], "ownedPartitions": {"orders": [0, 1]}}]}

  --assignor NAME   range (default), roundrobin, sticky or cooperative-sticky; in the new protocol uniform or server-range
  --format FORMAT   text (default), json or md
  --all             do not shorten lists and names in text and md

Exit code: 0, or 2 if FILE holds no group or an argument is wrong.
`,
  run: `kaas-orrery run FILE|DIR... [--trace] [--seed N] [--format text|json]
kaas-orrery run FILE|DIR... --record [--all]

Plays scenarios (all *.json below a DIR) and checks what they expect. Failures are shown with what was found instead.

  --trace           show every event, one a line
  --seed N          the seed of the random part of member ids; 0 to 2^53-1
  --format FORMAT   text (default), or json: one object a scenario and line
  --record          write the real values into the files where they have holes ("?")
  --record --all    drop the expectations that are there and write new ones

Exit code: 0 all passed, 1 an expectation failed, 2 a file is no scenario, 3 a run stopped at a limit.
Steps that this version cannot play yet are told, and do not fail.
`,
  twin: `kaas-orrery twin FILE [--format text|json|md] [--all]

Plays a scenario in kaas and in Apache Kafka: how often its clients were answered what, and whether a difference is by
design or a defect. A broker that dies in Kafka is replaced after 9 s, unless it is back by then.

Exit code: 0, 2 if FILE is no scenario or needs what only one system has, 3 if it exceeds a limit.
`,
  open: `kaas-orrery open [PATH] [--port N]

Serves the page on this machine only and prints its address. With PATH it shows that volume, which stands behind a random
token; a reload reads it anew.

  --port N          port to serve on (default: any that is free)

Exit code: 2 if there is no volume at PATH or the port is taken.
`,
  export: `kaas-orrery export --html [PATH] > FILE.html

The page as one HTML file that opens from disk and connects to nowhere. With PATH it begins with that volume or scenario:
attach it to a ticket or a design review. Of a volume it holds what kaas keeps for coordination; credentials are not read.

Exit code: 0, or 2 if there is no volume and no scenario at PATH.
`,
  explore: `kaas-orrery explore [FILE] [--depth N] [--format text|json|md] [--all]

Tries every order of events in a cluster of 3 brokers and 2 groups, and tells which invariants of the design hold in all
states, and the shortest way to break the others. FILE is a scenario whose rules are taken; without it the real ones are.

  --depth N         so many events one after the other, at most 9 (default: 6); 8 take some seconds
  --format FORMAT   text (default), md, or json: with each way as a scenario

Exit code: 0 whether or not something breaks, 2 bad input.
`,
  learn: `kaas-orrery learn [LESSON] [--answer N] [--lang en|zh]

Lessons for people on call. Without LESSON all of them; with its number or name what somebody sees, and a question: what
happens next? With --answer it is simulated, and the lesson tells the cause, what to do and what to look at.

  --answer N        the answer with this number
  --lang LANGUAGE   en (default) or zh

Exit code: 0, 1 if the answer is not that of the simulation, 2 if there is no such lesson or answer.
`,
  claims: `kaas-orrery claims [CLAIM] [--verdict VERDICT] [--format text|json|md] [--lang en|zh]
kaas-orrery claims CLAIM --scenario NAME

What two documents say about coordination, kaas' chapter on consumer groups and an overview of Kafka's GroupCoordinator:
each claim with its verdict. What speaks for and against it is played or searched anew each time. With CLAIM, all about that
one: why, where it is said, and the commands that show it.

  --verdict VERDICT only those: holds, conditional, false or not-modelled
  --scenario NAME   a scenario that the claim rests on, to play it with kaas-orrery run
  --format FORMAT   text (default), json (with every scenario) or md
  --lang LANGUAGE   en (default) or zh

Exit code: 0, 1 if the model no longer shows what a claim rests on, 2 if there is no such claim.
`,
};
