// Release cases: `diff --earlier` and `diff --restore`, which b3cfa9e7 added. The content of restore.sh is advice.
import { copyFileSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";

import { commandCases, run } from "./command.mjs";
import { keyed } from "./compare.mjs";
import { tests } from "./inputs.mjs";

const LOSS = "diff before.tar.gz erased.tar.gz";

function restored({ answer, restore: { files, leftOut } }) {
  const content = ({ groupId, text }) =>
    groupId === null ? { groupId, text: typeof text } : { groupId, rows: text.trim().split("\n").sort() };
  return { answer, files: keyed(files, "name", content), leftOut };
}

function gated({ answer, gate, problems, changes }) {
  return {
    answer,
    worse: answer.worse,
    gate: gate.status,
    problems: keyed(problems, "code"),
    changes: keyed(changes, "code"),
  };
}

/** The tables of one group at a minute. Its partition 1 has stopped. */
function tables(minute, members) {
  const end = 1000 + 100 * minute;
  return `${readFileSync(join(tests, "cases/clusters/healthy/topic.txt"), "utf8")}
GROUP    STATE
billing  Stable

2026-01-01T00:0${minute}:00Z
GROUP TOPIC PARTITION CURRENT-OFFSET LOG-END-OFFSET LAG CONSUMER-ID HOST CLIENT-ID
billing orders 0 ${end} ${end} 0 c-1 /127.0.0.1 c
billing orders 1 900 ${end} ${end - 900} c-1 /127.0.0.1 c

GROUP    COORDINATOR (ID)  ASSIGNMENT-STRATEGY  STATE   #MEMBERS
billing  127.0.0.1:9 (1)   range                Stable  ${members}
`;
}

export function* cases(context) {
  const { api, directory } = context;
  const at = (...path) => join(directory, ...path);
  for (const name of ["before.tar.gz", "erased.tar.gz"]) copyFileSync(join(tests, "cases/gates", name), at(name));
  const [earlier, before, after] = [tables(0, 1), tables(3, 1), tables(6, 2)];
  for (const [name, text] of Object.entries({ earlier, before, after })) writeFileSync(at(`${name}.txt`), text);

  yield ["earlier", () => gated(api.diff(before, after, { failOn: "worse", earlier }))];
  yield [
    "restore, with a partition that the first copy lacks",
    () => {
      const lost = after.replace("orders 1 900 1600 700", "orders 1 - 1600 - c-1 /127.0.0.1 c\nbilling orders 2 5 5 0");
      return restored(api.diff(before, lost, { restore: "out", paths: ["first", "second"] }));
    },
  ];
  yield [
    "--restore writes the files of its JSON",
    () =>
      run(context, `${LOSS} --restore out --format json`, (stdout) => {
        const result = JSON.parse(stdout);
        const isWritten = result.restore.files.every(
          ({ name, text }) => readFileSync(at("out", name), "utf8") === text,
        );
        return { ...restored(result), isWritten };
      }),
  ];

  writeFileSync(at("restore.sh"), "Another file, which must not be replaced.");
  yield* commandCases(context, {
    documents: {
      "diff before.txt after.txt --fail-on worse": gated,
      "diff before.txt after.txt --fail-on worse --earlier earlier.txt": gated,
      "diff before.txt after.txt --restore nothing": ({ restore }) => restore,
    },
    rejected: [`${LOSS} --restore .`, `${LOSS} --restore out --redact`, `${LOSS} --earlier earlier.txt`],
  });
}
