// Reads a volume from disk or from a pipe, in Node. Only what kaas keeps there for coordination is opened, nothing is
// followed out of it, and nothing is ever written. What cannot be read becomes an entry that says why.
import * as disk from "node:fs";
import { constants, promises as fs } from "node:fs";
import { basename, dirname, join } from "node:path";
import { promisify } from "node:util";

import { integer, options, text } from "./arguments.js";
import { encodingProblem, isSecret, mayHoldCopy, mayOpen, moduleMemory, ReadBudget, readPolicy, VolumeReader } from "./core-glue.js";
import { withHandle } from "./failure.js";
import { ask, refuse } from "./error.js";
import { collectFindings } from "./findings.js";
import { openInput, STDIN } from "./input.js";
import { sentence } from "./messages.js";
import { ANALYSIS_OPTIONS, GATE_OPTIONS, openReport } from "./report.js";
import { readInputs, reducedFiles, tableFiles, tablesInFolder, tablesWithSubfolders } from "./table-files.js";

/** See types.d.ts. */
export async function readVolume(path, settings) {
  const { limits } = options(settings, "options", ["limits"]);
  return (await readTree(path, limits)).files;
}

/** See types.d.ts. */
export async function analyzeVolume(path, settings) {
  const { limits, ...analysis } = options(settings, "options", ["limits", "redact", ...ANALYSIS_OPTIONS, ...GATE_OPTIONS]);
  const { tables, volume } = await openTree(path, limits);
  const { result } = withHandle(tables ? readInputs(tables) : volume, (snapshot) => openReport(snapshot, analysis));
  return { ...result, findings: collectFindings(result.findings) };
}

/** The files, and the folder that their paths start from; `single` is the file that was named in place of a folder. */
export async function readTree(path, limits, onProgress) {
  const files = [];
  const { input, ...found } = await new Reader(limitsOf(limits), (entry) => files.push(entry.bytes ? withText(entry) : entry), onProgress).volume(text(path, "path"));
  if (found.tables) found.tables = found.tables[0].path === path && !found.tables[0].input.isArchive() ? tableFiles(found.tables[0].input) : reducedFiles(found.tables);
  return { ...found, files: found.tables ?? (input ? ask(() => input.files()) : files).sort(byPath) };
}

/** Like readTree, but the files go straight into the Wasm module, and `volume` is their handle. */
export async function openTree(path, limits, onProgress) {
  const core = new VolumeReader();
  const take = ({ path, kind, problem, bytes, modifiedMs }) => {
    if (!bytes) return core.name(path, kind === "dir", problem);
    const address = core.buffer(bytes.length);
    new Uint8Array(moduleMemory().buffer, address).set(bytes);
    core.file(path, bytes.length, modifiedMs);
  };
  const { input, ...found } = await new Reader(limitsOf(limits), take, onProgress).volume(text(path, "path"));
  if (input) ask(() => core.input(input));
  return { ...found, volume: ask(() => core.finish(path)) };
}

/** Hands each file and directory on when it is read: { path, kind, bytes | text, problem }. The bytes last as long as the call. */
class Reader {
  #policy = readPolicy();
  #limits;
  #take;
  #budget;
  #way = NEAR;
  #onProgress;
  #bytesRead = 0;

  constructor(limits, take, onProgress) {
    this.#onProgress = onProgress;
    this.#limits = limits;
    this.#take = take;
    this.#budget = new ReadBudget(limits);
  }

  async volume(path) {
    const named = path === STDIN ? undefined : await about(path);
    if (!named || named.isFile() || named.isFIFO()) {
      const input = await openInput(path, { limits: this.#limits, onProgress: this.#onProgress });
      if (input.isTables()) return { root: path, tables: [{ path, input }] };
      return input.isArchive() ? { root: path, input } : { root: dirname(path), single: path, input };
    }
    if (!named.isDirectory()) refuse("volume-not-a-file", { path });
    if (basename(path) === OFFSETS) {
      await this.#all([{ path: OFFSETS, at: path, type: "dir" }]);
      return { root: dirname(path) };
    }
    const root = await rootOf(path, this.#policy);
    if (!root) {
      const tables = await tablesWithSubfolders(path, this.#limits);
      return tables ? { root: path, tables } : this.volume(await this.#onlyCopyIn(path));
    }
    // Who may list a directory may still not enter it, and would take its files for missing ones.
    await fs.access(root, constants.X_OK).catch(({ code }) => refuse("volume-closed", { path: root, reason: code }));
    await this.#root(root);
    return { root };
  }

  /** The path of the one folder or archive directly in a folder that holds a copy. */
  async #onlyCopyIn(path) {
    const names = [];
    for (const entry of await fs.readdir(path, { withFileTypes: true }).catch(() => [])) {
      const { name } = entry;
      if (name.startsWith(".") || name === "__MACOSX" || isSecret(name)) continue;
      if (entry.isDirectory() ? await this.#holdsCopy(join(path, name)) : entry.isFile() && mayHoldCopy(name)) names.push(name);
    }
    if (names.length > 1) refuse("volume-several", { path, folders: names.sort().slice(0, 10).map((name) => JSON.stringify(name)).join(", ") });
    return join(path, names[0] ?? refuse("volume-not-found", { path }));
  }

  async #holdsCopy(folder) {
    // Such as lost+found, in which no file can be ruled out.
    if (await fs.access(folder, constants.X_OK).catch(() => true)) return false;
    if (await rootOf(folder, this.#policy)) return true;
    const tables = await tablesInFolder(folder, this.#limits);
    for (const { input } of tables ?? []) input.free();
    return tables !== undefined;
  }

  async #root(root) {
    for (const name of [this.#policy.manifest, ...this.#policy.layout.files, ...this.#policy.layout.folders]) {
      const at = join(root, name);
      const type = await typeOf(at);
      if (type === "absent" || (await this.#all([{ path: name, at, type }]))) continue;
      this.#take({ path: name, kind: type === "dir" ? "dir" : "file", text: null, problem: this.#full() });
    }
  }

  /** Takes entries of one directory: files together, then directories one after the other. */
  async #all(found) {
    const taken = found.slice(0, this.#budget.admitEntries(found.length));
    let slow = 0;
    for (let start = 0; start < taken.length; start += TOGETHER) {
      const piece = taken.slice(start, start + TOGETHER).filter(({ type }) => type !== "dir");
      if (this.#way === FAR) {
        (await Promise.all(piece.map((entry) => inTurn(this.#file(entry))))).forEach(this.#take);
        continue;
      }
      const begun = performance.now();
      for (const entry of piece) this.#take(atOnce(this.#file(entry)));
      slow = piece.length === TOGETHER && performance.now() - begun > FAR_MS * TOGETHER ? slow + 1 : 0;
      if (slow === SLOW_MAX) this.#way = FAR;
    }
    for (const entry of taken) if (entry.type === "dir") await this.#directory(entry);
    return taken.length === found.length;
  }

  /** Charges a file's size to the budget. If it does not fit, returns the problem in place of the content. */
  #overBudget(bytes) {
    const problem = this.#budget.admitFile(bytes);
    return problem && { text: null, problem };
  }

  #full() {
    return sentence("problem-count", { limit: this.#limits.files });
  }

  *#file({ path, at, type, problem }) {
    if (problem) return { path, kind: "file", text: null, problem };
    if (type === "link") return { path, kind: "file", text: null, problem: sentence("problem-link") };
    if (type !== "file") return { path, kind: "file", text: null, problem: sentence("problem-special") };
    // Files that kaas never reads are named, not opened.
    if (!mayOpen(path)) return { path, kind: "file", text: null };
    return { path, kind: "file", ...(yield* this.#content(at, constants.O_NOFOLLOW ?? 0)) };
  }

  async #directory({ path, at }) {
    const entry = { path, kind: "dir", text: null };
    const names = fs.readdir(at, { encoding: "buffer", withFileTypes: true });
    const found = await names.then((all) => all.map((dirent) => child(dirent, path, at)), (error) => {
      entry.problem = sentence("problem-read", { reason: error.code });
      return [];
    });
    // Some file systems do not tell the type.
    for (const one of found) if (one.type === "other") one.type = await typeOf(one.at);
    if (!(await this.#all(found))) entry.problem = this.#full();
    this.#take(entry);
  }

  *#content(at, flags) {
    const problem = (key, args) => ({ text: null, problem: sentence(key, args) });
    const way = this.#way;
    let file;
    try {
      // Not blocking: opening a pipe would wait for its other end.
      file = yield way.open(at, constants.O_RDONLY | (constants.O_NONBLOCK ?? 0) | flags);
      const status = yield way.stat(file);
      if (!status.isFile()) return problem("problem-special");
      const refused = this.#overBudget(status.size);
      if (refused) return refused;
      const isShort = way === NEAR && status.size < SHORT.length;
      const bytes = isShort ? SHORT.subarray(0, disk.readSync(file, SHORT, 0, SHORT.length, 0)) : yield way.read(file);
      this.#onProgress?.((this.#bytesRead += bytes.length));
      // Whole seconds, as in a tar archive.
      return { bytes, modifiedMs: Math.floor(status.mtimeMs / 1000) * 1000 };
    } catch (error) {
      if (error.code === "ELOOP") return problem("problem-link");
      return problem("problem-read", { reason: error.code ?? error.message });
    } finally {
      if (file !== undefined) yield way.close(file);
    }
  }
}

function withText({ path, kind, bytes, modifiedMs }) {
  try {
    return { path, kind, text: utf8.decode(bytes), ...(modifiedMs > 0 && { modifiedMs }) };
  } catch {
    return { path, kind, text: null, problem: encodingProblem(bytes.subarray(0, 4)) };
  }
}

function byPath({ path: left }, { path: right }) {
  return left < right ? -1 : left > right ? 1 : 0;
}

/** What steps come to that never wait. */
function atOnce(steps) {
  let step = steps.next();
  while (!step.done) step = steps.next(step.value);
  return step.value;
}

/** The same of steps that do. */
async function inTurn(steps) {
  let step = steps.next();
  while (!step.done) step = await Promise.resolve(step.value).then((value) => steps.next(value), (error) => steps.throw(error));
  return step.value;
}

async function about(path) {
  try {
    return await fs.stat(path);
  } catch (error) {
    return refuse("volume-missing", { path, reason: error.code ?? error.message });
  }
}

/** The directory with the coordination state: the one named, or one in it. An empty `__cluster` is the last choice. */
async function rootOf(path, { rootDir, layout }) {
  const inner = join(path, rootDir);
  const type = await typeOf(inner);
  if (type === "link") refuse("volume-link", { path: inner });
  const hasState = async (at) => (await Promise.all(["assignment.json", ...layout.folders].map((name) => typeOf(join(at, name))))).some((mark) => mark !== "absent");
  if (type === "dir" && (await hasState(inner))) return inner;
  if (basename(path) === rootDir || (await hasState(path))) return path;
  for (const mount of layout.mounts) {
    const at = join(path, mount);
    const isDirectory = (await typeOf(at)) === "dir" && (await typeOf(join(path, mount.split("/")[0]))) === "dir";
    if (isDirectory && (await hasState(at))) return at;
  }
  return type === "dir" ? inner : undefined;
}

async function typeOf(at) {
  try {
    return type(await fs.lstat(at));
  } catch (error) {
    return error.code === "ENOENT" || error.code === "ENOTDIR" ? "absent" : "other";
  }
}

/** An entry of a directory. A name that is not UTF-8 cannot be a group's: kaas skips such files. */
function child(dirent, above, folder) {
  const kind = type(dirent);
  try {
    const name = utf8.decode(dirent.name);
    return { path: `${above}/${name}`, at: `${folder}/${name}`, type: kind };
  } catch {
    const name = `${dirent.name.toString("utf8")} (${dirent.name.toString("hex")})`;
    const at = Buffer.concat([Buffer.from(`${folder}/`), dirent.name]);
    return { path: `${above}/${name}`, at, type: kind === "dir" ? "strange" : kind, problem: sentence("problem-name") };
  }
}

function type(status) {
  return status.isSymbolicLink() ? "link" : status.isDirectory() ? "dir" : status.isFile() ? "file" : "other";
}

function limitsOf(given) {
  const { limits } = readPolicy();
  for (const [name, value] of Object.entries(options(given, "limits", Object.keys(limits)))) {
    if (value !== undefined) limits[name] = integer(value, `limits.${name}`, 0, Number.MAX_SAFE_INTEGER);
  }
  return limits;
}

export { STDIN };
const OFFSETS = "__consumer_offsets";
const TOGETHER = 64;
// Near files are read ten times as fast one by one, far ones side by side: a volume may be mounted over a network.
const NEAR = { open: disk.openSync, stat: disk.fstatSync, read: (file) => disk.readFileSync(file), close: disk.closeSync };
const FAR = { open: promisify(disk.open), stat: promisify(disk.fstat), read: promisify(disk.readFile), close: promisify(disk.close) };
// What one file takes where it is far, and how often in a row it has to: a busy machine is slow now and then.
const FAR_MS = 2;
const SLOW_MAX = 4;
const SHORT = Buffer.allocUnsafeSlow(1 << 16);
const utf8 = new TextDecoder("utf-8", { fatal: true, ignoreBOM: true });
