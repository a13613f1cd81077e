// Finds and runs Apache Kafka's scripts, on this machine or through the prefix of --exec.
import { readFile, truncate } from "node:fs/promises";
import { quote } from "shlex";

import { core } from "../../lib/core.js";
import { cacheOptions } from "./class-cache.ts";
import { type Ended, failure, type Limits, ProgramError, runProgram } from "./program.ts";

/** The images of Apache and Strimzi have the first directory. Homebrew and Confluent leave the ending out. */
const PLACES = [
  { scriptDirectory: null, scriptEnding: ".sh" },
  { scriptDirectory: null, scriptEnding: "" },
  { scriptDirectory: "/opt/kafka/bin", scriptEnding: ".sh" },
  { scriptDirectory: "/opt/bitnami/kafka/bin", scriptEnding: ".sh" },
];
const WINDOWS = { scriptDirectory: null, scriptEnding: ".bat" };
type Place = (typeof PLACES)[number];

const PRINT_EXISTING = 'for name; do if command -v "$name" > /dev/null; then echo "$name"; fi; done';
/** Without a locale, Java would print a question mark for each character of a group id that is not ASCII. */
const UTF_8 = "-Dfile.encoding=UTF-8 -Dstdout.encoding=UTF-8 -Dstderr.encoding=UTF-8";
/** kubectl can exit with 0 although the stream was cut, so the other side marks the end of the output. */
const END_MARK = "kaas-orrery-end";

export interface Scripts {
  place: Place;
  /** `name` has no ending. On this machine, `javaOptions` replace those that read the cache of classes. */
  run(name: string, args: string[], file: string, javaOptions?: string): Promise<Ended>;
  /** The same scripts, with other limits. */
  limited(limits: Partial<Limits>): Scripts;
}

type Call = Parameters<Scripts["run"]>;

/** `prefix` is empty for this machine. `file` is overwritten. */
export async function findScripts(prefix: string[], file: string, limits: Limits): Promise<Scripts> {
  const isRemote = prefix.length > 0;
  const outputOf = async (command: string[]) => {
    const ended = await runProgram(command[0], command, file, limits);
    if (ended.status !== 0) throw failure(command[0], ended);
    return (await readFile(file, "utf8")).split(/\r?\n/);
  };
  // kubectl and docker pass arguments on unchanged, but ssh gives them to a shell.
  const needsQuotes = isRemote && (await outputOf([...prefix, "echo", "'unquoted'"])).includes("unquoted");
  const inShell = (script: string, args: string[]) => [
    ...prefix,
    ...["sh", "-c", script, "sh", ...args].map((word) => (needsQuotes ? quote(word) : word)),
  ];

  const candidates = PLACES.map((place) => pathOf("kafka-topics", place));
  const search = async () => {
    const existing = await outputOf(inShell(PRINT_EXISTING, candidates));
    return PLACES.find((_, index) => existing.includes(candidates[index]));
  };
  const place = process.platform === "win32" && !isRemote ? WINDOWS : await search();
  if (!place) throw new ProgramError(isRemote ? "copy-no-remote-scripts" : "copy-no-scripts", {});

  const runLocal = async (limits: Limits, ...[name, args, file, javaOptions]: Call) => {
    const { KAFKA_OPTS = "", KAFKA_HEAP_OPTS = "" } = process.env;
    const env = {
      ...process.env,
      JMX_PORT: undefined,
      KAFKA_OPTS: `${KAFKA_OPTS} ${UTF_8} ${javaOptions ?? (await cacheOptions())}`,
      // Otherwise the script starts a grep for each jar.
      INCLUDE_TEST_JARS: "true",
    };
    const command = [pathOf(name, place), ...args];
    // Here, the heap size is the user's choice for a large cluster.
    const wrapped = inShell(core().besideBroker(), ["env", `KAFKA_HEAP_OPTS=${KAFKA_HEAP_OPTS}`, ...command]);
    return runProgram(name, place === WINDOWS ? command : wrapped, file, limits, env);
  };
  const runRemote = async (limits: Limits, ...[name, args, file]: Call) => {
    const command = ["sh", "-c", `"$@" && printf ${END_MARK}`, "sh", pathOf(name, place), ...args];
    const ended = await runProgram(name, inShell(core().besideBroker(), command), file, limits);
    if (ended.status !== 0) return ended;
    const end = (await readFile(file)).lastIndexOf(END_MARK);
    if (end < 0) throw new ProgramError("copy-cut", { name });
    await truncate(file, end);
    return ended;
  };
  const scriptsWith = (own: Limits): Scripts => ({
    place,
    run: (...call) => (isRemote ? runRemote : runLocal)(own, ...call),
    limited: (others) => scriptsWith({ ...own, ...others }),
  });
  return scriptsWith(limits);
}

function pathOf(name: string, { scriptDirectory, scriptEnding }: Place): string {
  return `${scriptDirectory ? `${scriptDirectory}/` : ""}${name}${scriptEnding}`;
}
