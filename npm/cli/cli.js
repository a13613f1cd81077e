#!/usr/bin/env node
// The command line. Data goes to stdout, talk to stderr; the exit code is set and never forced, so that nothing is cut off.
import { promises as fs, readFileSync } from "node:fs";
import { basename, dirname, join } from "node:path";
import { parseArgs } from "node:util";

import { isSecret } from "./core-glue.js";
import { refuse } from "./error.js";
import { HELP } from "./help.js";
import { sentence } from "./messages.js";
import { assign, compareAssignors, diff, explain, explore, OrreryError, plan, twins } from "./node.js";
import { servePage, singlePage } from "./page.js";
import { asJson, asMarkdown, asText, assignmentDocument, comparisonDocument, diffDocument, explanationDocument, exploredDocument, mostUnserved, planDocument, reportDocument, SEVERITIES, twinDocument } from "./render.js";
import { play, record, refuseWrong, snapshotOf, total } from "./scenarios.js";
import { analyzeTree, readTree, STDIN } from "./volume.js";
import { count, safe } from "./words.js";

const COMMANDS = {
  analyze: {
    options: () => ({ "fail-on": STRING, format: STRING, all: FLAG, redact: FLAG, explain: STRING, lang: STRING }),
    async run({ values, positionals }) {
      if (values.explain !== undefined) return explainFinding(values, positionals);
      if (values.lang !== undefined) misuse("usage-lang");
      const [path] = exactly(positionals, ["PATH"]);
      const level = oneOf(values["fail-on"] ?? "error", "--fail-on", [...SEVERITIES, "none"]);
      const { redact } = values;
      const { root, directories, report } = await analyzeTree(path, { redact });
      tellUnread(root, directories);
      show(values, report, (all) => reportDocument(report, redact ? REDACTED : path, all));
      const failing = SEVERITIES.slice(0, SEVERITIES.indexOf(level) + 1);
      return report.findings.some(({ severity }) => failing.includes(severity)) ? FOUND : FINE;
    },
  },
  explain: {
    options: () => ({ volume: STRING, brokers: LIST, dead: LIST, draining: LIST, format: STRING, all: FLAG }),
    async run({ values, positionals }) {
      const [group] = exactly(positionals, ["GROUP"]);
      const source = await sourceOf(values);
      const explanation = await about(source, (files) => explain(group, files));
      const known = explanation.tier === "explicit" || source.files.some(({ path }) => path === offsetsOf(group));
      if (source.single === undefined && !known) talk(sentence("show-stranger"));
      show(values, explanation, (all) => explanationDocument(explanation, all));
      return FINE;
    },
  },
  diff: {
    options: () => ({ format: STRING, all: FLAG, redact: FLAG }),
    async run({ values, positionals }) {
      const [before, after] = exactly(positionals, ["BEFORE", "AFTER"]);
      if (before === STDIN && after === STDIN) misuse("usage-stdin");
      const { redact } = values;
      const [left, right] = [await assigned(await volumeAt(before)), await assigned(await volumeAt(after))];
      const result = diff(left.files, right.files, { redact });
      const titles = redact ? [`${REDACTED}-1`, `${REDACTED}-2`] : [before, after];
      show(values, result, (all) => diffDocument(result, ...titles, all));
      return FINE;
    },
  },
  plan: {
    options: () => ({
      ...Object.fromEntries(STEPS.map((step) => [step, LIST])),
      how: STRING,
      batch: STRING,
      active: STRING,
      "fail-on": LIST,
      format: STRING,
      all: FLAG,
      redact: FLAG,
    }),
    async run({ values, positionals, tokens }) {
      const [path] = exactly(positionals, ["PATH"]);
      const how = oneOf(values.how ?? "crash", "--how", ["crash", "drain"]);
      const changes = changesOf(tokens, { how, batch: numberOf(values.batch ?? "1", "--batch") });
      const gates = (values["fail-on"] ?? []).map(gateOf);
      const active = await activeOf(values.active);
      const { redact } = values;
      const volume = await volumeAt(path);
      const result = await about(volume, (files) => atItsStep(changes, (changes) => plan(files, changes, { active, redact })));
      // An assignment alone has only groups with an entry.
      if (Array.isArray(active) && volume.single === undefined) tellStrangers(active, volume.files, redact);
      show(values, result, (all) => planDocument(result, redact ? REDACTED : path, all));
      const closed = gates.map((gate) => gate(result)).filter((told) => told !== undefined);
      closed.forEach(talk);
      return closed.length > 0 ? FOUND : FINE;
    },
  },
  assign: {
    options: () => ({ assignor: LIST, format: STRING, all: FLAG }),
    async run({ values, positionals }) {
      const [path] = exactly(positionals, ["FILE"]);
      const names = split(values.assignor ?? ["range"], "--assignor");
      if (names.length > 2) misuse("usage-assignors");
      const group = await textOf(path);
      const [ask, document] = names.length === 2 ? [compareAssignors, comparisonDocument] : [rounds, assignmentDocument];
      try {
        const result = ask(...names, group);
        show(values, result, (all) => document(result, path, all));
        return FINE;
      } catch (error) {
        // What has no place in the file is not about it.
        if (error.path === undefined) throw error;
        complain(error, path);
        return BAD_INPUT;
      }
    },
  },
  twin: {
    options: () => ({ format: STRING, all: FLAG }),
    async run({ values, positionals }) {
      const [path] = exactly(positionals, ["FILE"]);
      let outcome = BAD_INPUT;
      const result = await withScenario(path, (text, { snapshot }) => {
        if (snapshot.length > 0) talk(sentence("twin-snapshot"));
        try {
          return twins(text);
        } catch (error) {
          if (error.code === "error-too-many") outcome = STOPPED;
          throw error;
        }
      });
      if (result === undefined) return outcome;
      show(values, result, (all) => twinDocument(result, path, all));
      return FINE;
    },
  },
  open: {
    options: () => ({ port: STRING }),
    async run({ values, positionals }) {
      const path = atMostOne(positionals, "PATH");
      const port = whole(values.port ?? "0", "--port", 65535);
      // What cannot be read is told here, not in the page.
      const first = path === undefined ? undefined : (await shownAt(path)).files;
      const again = path !== undefined && (await isStored(path));
      const volume = first && (async () => (again ? (await readTree(path)).files : first));
      try {
        print(`${await servePage(volume, port)}\n`);
      } catch (error) {
        return misuse("usage-port", { port, reason: error.code ?? error.message });
      }
      talk(sentence("serving"));
      return FINE;
    },
  },
  export: {
    options: () => ({ html: FLAG }),
    async run({ values, positionals }) {
      const path = atMostOne(positionals, "PATH");
      if (!values.html) misuse("usage-missing", { name: "--html" });
      const given = path === undefined ? undefined : ((await scenarioAt(path)) ?? (await shownAt(path)).files);
      return print(await singlePage(given));
    },
  },
  explore: {
    options: () => ({ depth: STRING, format: STRING, all: FLAG }),
    async run({ values, positionals }) {
      const depth = oneOf(values.depth ?? "6", "--depth", DEPTHS);
      const path = atMostOne(positionals, "FILE");
      // Only its rules are asked for.
      const result = await unlessRefused(path, async () => explore(path && (await textOf(path)), { depth: Number(depth) }));
      if (result === undefined) return BAD_INPUT;
      show(values, result, (all) => exploredDocument(result, path, all));
      return FINE;
    },
  },
  learn: {
    options: () => ({ answer: STRING, lang: STRING }),
    async run({ values, positionals }) {
      const { LANGUAGES, count, lessonOf, list, question, verdict } = await import("./learn.js");
      const language = oneOf(values.lang ?? LANGUAGES[0], "--lang", LANGUAGES);
      if (positionals.length === 0) return values.answer === undefined ? print(list(language)) : misuse("usage-missing", { name: "LESSON" });
      const [wanted] = exactly(positionals, ["LESSON"]);
      const lesson = lessonOf(wanted) ?? misuse("usage-value", { name: "LESSON", value: safe(wanted), known: `1 … ${count}` });
      if (values.answer === undefined) return print(question(lesson, language));
      const answer = oneOf(values.answer, "--answer", lesson.answers.map((_, at) => String(at + 1)));
      const { isRight, text } = verdict(lesson, Number(answer), language);
      print(text);
      return isRight ? FINE : FOUND;
    },
  },
  claims: {
    options: () => ({ verdict: STRING, scenario: STRING, format: STRING, lang: STRING }),
    async run({ values, positionals }) {
      const { claims, recheck } = await import("./claims.js");
      const { claimDocument, claimsDocument, LANGUAGES, told, VERDICTS } = await import("./verdicts.js");
      const id = atMostOne(positionals, "CLAIM");
      const language = oneOf(values.lang ?? LANGUAGES[0], "--lang", LANGUAGES);
      const claim = id === undefined ? undefined : await claimOf(id, claims());
      if (values.scenario !== undefined) {
        if (claim === undefined) misuse("usage-missing", { name: "CLAIM" });
        const scenarios = new Map(claim.evidence.filter(({ scenario }) => scenario !== undefined).map(({ scenario }) => [JSON.parse(scenario).name, scenario]));
        return print(scenarios.get(oneOf(values.scenario, "--scenario", [...scenarios.keys()])));
      }
      const verdicts = values.verdict === undefined ? VERDICTS : [oneOf(values.verdict, "--verdict", VERDICTS)];
      const chosen = claim === undefined ? claims().filter(({ verdict }) => verdicts.includes(verdict)) : [claim];
      const refuted = chosen.flatMap((claim) => recheck(claim).map((evidence) => sentence("refuted", { id: claim.id, evidence: told(evidence) })));
      show(values, claim ?? { claims: chosen }, () => (claim === undefined ? claimsDocument(chosen, language) : claimDocument(claim, language)));
      refuted.forEach(talk);
      return refuted.length > 0 ? FOUND : FINE;
    },
  },
  run: {
    options: () => ({ trace: FLAG, seed: STRING, format: STRING, record: FLAG, all: FLAG }),
    async run({ values, positionals }) {
      if (positionals.length === 0) misuse("usage-missing", { name: "FILE|DIR" });
      const format = oneOf(values.format ?? "text", "--format", ["text", "json"]);
      const seed = values.seed === undefined ? undefined : whole(values.seed, "--seed", Number.MAX_SAFE_INTEGER, "0 … 2^53-1");
      if (values.all && !values.record) misuse("usage-all");
      const idle = ["seed", "trace", "format"].find((option) => values.record && values[option] !== undefined);
      if (idle !== undefined) misuse("usage-record", { name: `--${idle}` });
      const outcomes = [];
      const lists = await Promise.all(positionals.map(scenarioFiles));
      const empty = lists.findIndex((list) => list.length === 0);
      if (empty >= 0) misuse("usage-no-scenarios", { path: safe(positionals[empty]) });
      const files = lists.flat();
      const options = { seed, format, trace: values.trace, several: files.length > 1 };
      for (const file of files) outcomes.push(await (values.record ? recordFile(file, values.all ?? false) : runFile(file, options)));
      if (values.record) return outcomes.includes("invalid") ? BAD_INPUT : FINE;
      const number = (outcome) => outcomes.filter((one) => one === outcome).length;
      const failed = number("failed") + number("stopped");
      if (format === "text") print(`${total(outcomes.length - number("invalid"), failed, number("later"))}\n`);
      return number("invalid") > 0 ? BAD_INPUT : number("stopped") > 0 ? STOPPED : failed > 0 ? FOUND : FINE;
    },
  },
};

/** The value is the exit code. */
async function main(args) {
  const [name, ...others] = args;
  if (name === "--version") return print(`${version()}\n`);
  const asksHelp = ["--help", "-h", "help"].includes(name);
  if (asksHelp && Object.hasOwn(HELP, others[0] ?? "")) return print(HELP[others[0] ?? ""]);
  const command = asksHelp ? others[0] : name;
  if (!Object.hasOwn(COMMANDS, command ?? "")) {
    talk(command === undefined ? HELP[""] : sentence("usage-command", { name: safe(command), known: Object.keys(COMMANDS).join(", ") }));
    return BAD_INPUT;
  }
  const { options, run } = COMMANDS[name];
  try {
    const parsed = parse(others, options());
    return parsed.values.help ? print(HELP[name]) : await run(parsed);
  } catch (error) {
    if (error instanceof Misuse) talk(`${error.message}\n${sentence("usage-help", { name })}`);
    else if (error instanceof OrreryError) complain(error);
    else throw error;
    return BAD_INPUT;
  }
}

/** The caller's mistake on the command line. */
class Misuse extends Error {}

function misuse(key, args) {
  throw new Misuse(sentence(key, args));
}

function parse(args, options) {
  try {
    return parseArgs({ args, options: { ...options, help: { type: "boolean", short: "h" } }, allowPositionals: true, tokens: true });
  } catch (error) {
    throw error.code?.startsWith("ERR_PARSE_ARGS") ? new Misuse(error.message) : error;
  }
}

function exactly(positionals, names) {
  if (positionals.length < names.length) misuse("usage-missing", { name: names[positionals.length] });
  if (positionals.length > names.length) misuse("usage-too-many", { name: safe(positionals[names.length]), names: names.join(" ") });
  return positionals;
}

function atMostOne(positionals, name) {
  return positionals.length === 0 ? undefined : exactly(positionals, [name])[0];
}

function oneOf(value, name, known) {
  if (!known.includes(value)) misuse("usage-value", { name, value: safe(value), known: known.join(", ") });
  return value;
}

function whole(text, name, limit, known = `0 … ${limit}`) {
  const number = Number(text);
  if (!/^\d+$/.test(text) || number > limit) misuse("usage-value", { name, value: safe(text), known });
  return number;
}

/** `analyze --explain CODE` */
async function explainFinding({ explain: code, lang, ...others }, positionals) {
  const [idle] = [...positionals, ...Object.keys(others).map((option) => `--${option}`)];
  if (idle !== undefined) misuse("usage-explain", { name: safe(idle) });
  const { closest, LANGUAGES, sections } = await import("./findings.js");
  const known = sections(oneOf(lang ?? LANGUAGES[0], "--lang", LANGUAGES));
  const codes = [...known.keys()];
  return print(known.get(code) ?? misuse("usage-finding", { code: safe(code), closest: closest(code.slice(0, CODE_MAX), codes), known: codes.join("\n  ") }));
}

async function claimOf(wanted, claims) {
  const { closest } = await import("./findings.js");
  const ids = claims.map(({ id }) => id);
  return claims[ids.indexOf(wanted)] ?? misuse("usage-claim", { id: safe(wanted), closest: closest(wanted.slice(0, CODE_MAX), ids) });
}

/** A volume. What is missing of a whole directory or archive is told here, because no finding is about it. */
async function volumeAt(path) {
  const volume = await readTree(path);
  tellUnread(volume.root, volume.files);
  return volume;
}

/** The volume, if brokers accept its assignment: without that nobody can say who coordinates what. */
async function assigned(volume) {
  await about(volume, (files) => explain("", files));
  return volume;
}

/** A volume for the page. A single file goes into it only if it is an assignment: it may be anything. */
async function shownAt(path) {
  const volume = await volumeAt(path);
  return volume.single === undefined ? volume : assigned(volume);
}

function tellUnread(root, files) {
  for (const { path, kind, problem } of files) if (kind === "dir" && problem !== undefined) talk(`${join(root, path)}: ${problem}`);
}

/** The volume of --volume, or an assignment made of --brokers. */
async function sourceOf({ volume, brokers, dead = [], draining = [] }) {
  if ((volume === undefined) === (brokers === undefined)) misuse("usage-source");
  if (volume !== undefined) {
    if (dead.length + draining.length > 0) misuse("usage-health");
    return volumeAt(volume);
  }
  const ids = split(brokers, "--brokers");
  const twice = ids.find((id, at) => ids.indexOf(id) < at);
  if (twice !== undefined) misuse("usage-twice", { name: "--brokers", value: safe(twice) });
  const down = { dead: split(dead, "--dead"), draining: split(draining, "--draining") };
  const both = down.dead.find((id) => down.draining.includes(id));
  if (both !== undefined) misuse("usage-both", { name: safe(both) });
  const strange = [...down.dead, ...down.draining].find((id) => !ids.includes(id));
  if (strange !== undefined) misuse("usage-broker", { name: safe(strange), known: safe(ids.join(", ")) });
  const health = (id) => (down.dead.includes(id) ? "dead" : down.draining.includes(id) ? "draining" : "alive");
  const at = "1970-01-01T00:00:00Z";
  const rows = ids.map((id) => ({ id, health: health(id), lastSeen: at }));
  const head = { controllerEpoch: 1, assignmentVersion: 1, generatedAt: at, controller: ids[0] ?? "" };
  return { single: "--brokers", files: [{ path: "assignment.json", text: JSON.stringify({ ...head, brokers: rows, partitions: [] }) }] };
}

/** The ids or names of an option; a blank beside a comma belongs to none. */
function split(lists, option) {
  const names = lists.flatMap((list) => list.split(",")).map((name) => name.trim());
  if (names.includes("")) misuse("usage-empty", { name: option });
  return names;
}

/** The steps of a plan, in the order in which they were written. */
function changesOf(tokens, options) {
  const changes = tokens
    .filter(({ kind, name }) => kind === "option" && STEPS.includes(name))
    .flatMap(({ name, value }) => {
      if (name === "restart") return [{ restart: value === "all" ? "all" : split([value], "--restart"), ...options }];
      if (name === "scale") return [{ scale: numberOf(value, "--scale") }];
      if (name === "rule") {
        const [rule] = value.split("=", 1);
        return [{ rule, variant: value.slice(rule.length + 1) }];
      }
      return split([value], `--${name}`).map((broker) => ({ [name]: broker }));
    });
  if (changes.length === 0) misuse("usage-steps", { known: STEPS.map((step) => `--${step}`).join(", ") });
  return changes;
}

/** Calls with all steps. What is refused because of one of them names the first that is refused. */
function atItsStep(changes, call) {
  try {
    return call(changes);
  } catch (error) {
    if (!(error instanceof OrreryError) || error.file !== undefined || changes.length === 1) throw error;
    const refused = (_, at) => {
      try {
        call(changes.slice(0, at + 1));
        return false;
      } catch (first) {
        error = first;
        return true;
      }
    };
    const step = changes.findIndex(refused) + 1;
    const message = (error.problems ?? [error]).map((problem) => problem.message).join(" ");
    throw new OrreryError(sentence("plan-step", { step, message }), { code: error.code });
  }
}

/** Groups that are said to have members and that the volume does not know: perhaps a slip of the pen. */
function tellStrangers(groups, files, redact) {
  const known = new Set(files.map(({ path }) => path));
  const entries = JSON.parse(files.find(({ path }) => path === "assignment.json").text).consumerGroups ?? [];
  for (const { groupId } of entries) known.add(offsetsOf(groupId));
  const strange = groups.filter((group) => !known.has(offsetsOf(group)));
  if (strange.length === 0) return;
  const shown = redact ? [] : strange.slice(0, STRANGERS_MAX).map((group) => JSON.stringify(group));
  const rest = strange.length > shown.length ? ["…"] : [];
  talk(sentence("plan-strangers", { count: strange.length, groups: safe([...shown, ...rest].join(", ")) }));
}

/** The file of a group in the volume. */
function offsetsOf(group) {
  return `__consumer_offsets/${group}.json`;
}

/** What tells that a plan exceeds a limit such as `moved>100`, and by how much. */
function gateOf(text) {
  const [, name, limit] = /^(\w+)>(\d+)$/.exec(text) ?? [];
  if (!Object.hasOwn(GATES, name ?? "")) misuse("usage-gate", { value: safe(text), known: Object.keys(GATES).map((name) => `"${name}>N"`).join(", ") });
  const [key, measured] = GATES[name];
  return (plan) => {
    const value = measured(plan);
    return value > Number(limit) ? sentence("gate", { what: sentence(key, { value: count(value) }), limit: count(limit) }) : undefined;
  };
}

function numberOf(text, name) {
  if (!/^[1-9]\d{0,8}$/.test(text)) misuse("usage-value", { name, value: safe(text), known: "1 … 999999999" });
  return Number(text);
}

async function activeOf(who) {
  if (who === undefined || who === "all" || who === "entries") return who;
  // Editors of Windows put a mark before the text.
  const text = (await textOf(who)).replace(/^\ufeff/, "");
  try {
    const groups = JSON.parse(text);
    if (Array.isArray(groups) && groups.every((group) => typeof group === "string")) return groups;
  } catch {
    // Told below, or a list with one group a line.
  }
  if (who.endsWith(".json")) return misuse("usage-active", { path: safe(who) });
  return text.split(/\r?\n/).filter((line) => line !== "");
}

async function textOf(path) {
  if (isSecret(basename(path))) refuse("problem-secret", {}, { file: path });
  let bytes;
  try {
    bytes = await fs.readFile(path);
  } catch (error) {
    return misuse("usage-file", { path: safe(path), reason: error.code ?? error.message });
  }
  try {
    return new TextDecoder("utf-8", { fatal: true, ignoreBOM: true }).decode(bytes);
  } catch {
    return refuse("problem-utf8", {}, { file: path });
  }
}

/** A rebalance to its end: cooperative members join again until nothing is withheld any more. */
function rounds(assignor, group) {
  const played = [];
  for (let next = group; played.length < ROUNDS_MAX && played.at(-1)?.totals.withheld !== 0; ) {
    const { next: after, ...round } = assign(assignor, next);
    played.push(round);
    next = after;
  }
  return { rounds: played };
}

/** Calls with the files; a refused assignment is told with the path it has on disk. */
async function about({ root, single, files }, call) {
  try {
    return call(files);
  } catch (error) {
    if (error instanceof OrreryError && error.file !== undefined) error.file = single ?? join(root, error.file);
    throw error;
  }
}

/** Whether it can be read again: a pipe cannot. */
async function isStored(path) {
  if (path === STDIN) return false;
  const status = await fs.stat(path);
  return status.isFile() || status.isDirectory();
}

/** The text of a scenario, if the file is one. */
async function scenarioAt(path) {
  let text;
  try {
    if (isSecret(basename(path)) || !(await isStored(path))) return undefined;
    text = await fs.readFile(path, "utf8");
    if (!Object.hasOwn(JSON.parse(text), "scenario")) return undefined;
  } catch {
    return undefined;
  }
  refuseWrong(text);
  return text;
}

/** All scenarios below a directory, or the file itself. */
async function scenarioFiles(path) {
  let status;
  try {
    status = await fs.stat(path);
  } catch (error) {
    return misuse("usage-file", { path: safe(path), reason: error.code ?? error.message });
  }
  if (!status.isDirectory()) return [path];
  const found = [];
  for (const entry of await fs.readdir(path, { withFileTypes: true })) {
    const inner = join(path, entry.name);
    if (entry.isDirectory() && entry.name !== "__cluster") found.push(...(await scenarioFiles(inner)));
    else if (entry.isFile() && entry.name.endsWith(".json") && !isSecret(entry.name)) found.push(inner);
  }
  return found.sort();
}

async function runFile(file, { seed, format, trace = false, several }) {
  const played = await withScenario(file, (text, given) => play(text, { ...given, seed, file, trace }));
  if (played === undefined) return "invalid";
  if (format === "json") print(`${played.json}\n`);
  else {
    if (trace) print(`${several ? `== ${file}\n` : ""}${played.trace}`);
    print(played.text.split("\n").map(safe).join("\n"));
  }
  return played.stopped ? "stopped" : played.failed ? "failed" : played.passed ? "passed" : "later";
}

/** Rewrites the file in one step, so that a crash leaves the old one; a link goes on leading to it. */
async function recordFile(file, all) {
  const text = await withScenario(file, (text, given) => record(text, all, given));
  if (text === undefined) return "invalid";
  const target = await fs.realpath(file);
  const temporary = `${target}.${process.pid}.tmp`;
  try {
    await fs.writeFile(temporary, text, { flag: "wx" });
    await fs.rename(temporary, target);
  } catch (error) {
    return misuse("usage-write", { path: safe(file), reason: error.code ?? error.message });
  }
  talk(sentence("recorded", { file }));
  return "recorded";
}

/** Calls with the text of a scenario and what lies beside it; undefined, and told, if it is no scenario. */
async function withScenario(file, call) {
  return unlessRefused(file, async () => {
    const text = await textOf(file);
    const directory = snapshotOf(text);
    const snapshot = directory === undefined ? [] : (await volumeAt(join(dirname(file), directory))).files;
    if (takesLong(text)) talk(sentence("playing", { file }));
    return call(text, { snapshot, stem: basename(file, ".json") });
  });
}

/** What the call gives; undefined, and told with the file, if that is refused. */
async function unlessRefused(file, call) {
  try {
    return await call();
  } catch (error) {
    if (!(error instanceof OrreryError)) throw error;
    complain(error, file);
    return undefined;
  }
}

/** Whether minutes may pass before the first word about a scenario. */
function takesLong(text) {
  if (text.length > LONG_TEXT) return true;
  try {
    return JSON.parse(text).steps.some(({ at, until, count }) => Math.max(at ?? 0, until ?? 0) > DAY_MS || count > MANY);
  } catch {
    // Told by whoever plays it.
    return false;
  }
}

function show({ format = "text", all = false }, value, document) {
  oneOf(format, "--format", ["text", "json", "md"]);
  const pieces = format === "json" ? asJson(value) : (format === "md" ? asMarkdown : asText)(document(all));
  let buffer = "";
  for (const piece of pieces) {
    buffer += piece;
    if (buffer.length > PIECE) {
      print(buffer);
      buffer = "";
    }
  }
  print(buffer);
}

/** Every problem on a line that an editor can follow: file:line:column. */
function complain(error, file = error.file) {
  const problems = error.problems ?? [error];
  for (const { message, path, line, column } of problems) {
    const place = file === undefined ? "" : line === undefined ? `${file}: ` : `${file}:${line}:${column}: `;
    talk(place + message + (path === undefined || path === "$" ? "" : ` (${path})`));
  }
}

function print(text) {
  process.stdout.write(text);
  return FINE;
}

function talk(text) {
  process.stderr.write(`${text.split("\n").map(safe).join("\n").trimEnd()}\n`);
}

function version() {
  return JSON.parse(readFileSync(new URL("../package.json", import.meta.url), "utf8")).version;
}

const [FINE, FOUND, BAD_INPUT, STOPPED, BROKEN] = [0, 1, 2, 3, 70];
const STRING = { type: "string" };
const FLAG = { type: "boolean" };
const LIST = { type: "string", multiple: true };
const STEPS = ["restart", "down", "drain", "add", "remove", "scale", "rule"];
const DEPTHS = Array.from({ length: 9 }, (_, at) => String(at + 1));
const GATES = {
  moved: ["gate-moved", ({ moves }) => moves],
  touched: ["gate-touched", ({ touched }) => touched],
  unserved: ["gate-unserved", mostUnserved],
  unowned: ["gate-unowned", ({ bill }) => bill.unownedSeconds],
};
const PIECE = 1 << 16;
const STRANGERS_MAX = 8;
// The path of a volume names things too.
const REDACTED = "volume";
// No code is as long.
const CODE_MAX = 100;
const DAY_MS = 86_400_000;
const MANY = 500;
const LONG_TEXT = 1 << 18;
// Two rounds are enough for every group that clients can form; others need not end at all.
const ROUNDS_MAX = 10;

let unwritten = false;
for (const stream of [process.stdout, process.stderr]) {
  stream.on("error", ({ code }) => {
    // Whoever reads may stop reading: `kaas-orrery analyze . | head`.
    if (code === "EPIPE" || unwritten) return;
    unwritten = true;
    process.exitCode = BAD_INPUT;
    if (stream === process.stdout) talk(sentence("unwritten", { reason: code }));
  });
}
try {
  const code = await main(process.argv.slice(2));
  process.exitCode = unwritten ? BAD_INPUT : code;
} catch (error) {
  talk(`${sentence("broken")}\n${error.stack}`);
  process.exitCode = BROKEN;
}
