// @ts-check
// Collects the licences of the crates linked into the Wasm modules and of the npm packages bundled into the scripts.
import { execFileSync } from "node:child_process";
import { readdirSync, readFileSync } from "node:fs";
import { dirname, join } from "node:path";

/** @typedef {{ name: string, version: string, license?: string, authors?: string[], directory: string }} Package */

const TARGET = "wasm32-unknown-unknown";
const RULE = "=".repeat(80);

/**
 * The text of THIRD_PARTY_NOTICES.txt.
 * @param {string[]} crates The workspace crates that ship.
 * @param {string[]} inputs The files that esbuild bundled.
 */
export function notices(crates, inputs) {
  return formatNotices([...linkedCrates(crates), ...bundledPackages(inputs)]);
}

/**
 * Lists the packages, then each distinct licence text under the packages that use it.
 * @param {Package[]} packages
 */
export function formatNotices(packages) {
  const lines = [
    "kaas-orrery (Apache-2.0) contains code from these projects. Their licence texts follow the list.\n",
    "Rust standard library: MIT OR Apache-2.0 (The Rust Project Contributors)",
  ];
  const usersByText = new Map([[readText("LICENSE"), ["kaas-orrery", "Rust standard library"]]]);
  for (const dependency of packages) {
    const name = `${dependency.name} ${dependency.version}`;
    const authors = namesOf(dependency.authors ?? []);
    lines.push(`${name}: ${dependency.license ?? "see the licence text"}${authors ? ` (${authors})` : ""}`);
    for (const text of licenceTexts(dependency)) usersByText.set(text, [...(usersByText.get(text) ?? []), name]);
  }
  for (const [text, users] of usersByText) lines.push("", RULE, users.join(", "), RULE, "", text);
  return `${lines.join("\n")}\n`;
}

/** @param {string[]} authors */
function namesOf(authors) {
  return authors.map((author) => author.replace(/\s*<.*/, "")).join(", ");
}

/**
 * The licence files of a package. Where it offers a choice that includes MIT, the Apache text is left out.
 * @param {Package} dependency
 */
function licenceTexts({ name, license = "", authors, directory }) {
  const choices = license.includes(" AND ") ? [] : license.split(/ OR | ?\/ ?/);
  let files = readdirSync(directory, { withFileTypes: true })
    .filter((entry) => entry.isFile() && /^(licen[cs]e|copying|notice|unlicense)/i.test(entry.name))
    .map((entry) => entry.name);
  if (choices.includes("MIT") && files.some((file) => /mit/i.test(file))) {
    files = files.filter((file) => !/apache/i.test(file));
  }
  if (files.length > 0) return files.sort().map((file) => readText(join(directory, file)));
  // Some crates are published without their licence files. These texts are the same for every project.
  if (choices.includes("Apache-2.0")) return [readText("LICENSE")];
  if (choices.includes("MIT") && authors?.length)
    return [readText("xtask/js/MIT.txt").replace("HOLDERS", namesOf(authors))];
  throw new Error(`${name} (${license}) has no licence file in ${directory}`);
}

/**
 * @param {string[]} roots
 * @returns {Package[]}
 */
function linkedCrates(roots) {
  // Only `cargo tree` resolves features as the build does, and only `cargo metadata` gives the directories.
  const selection = roots.map((name) => `--package=${name}`);
  const tree = cargo("tree", ...selection, `--target=${TARGET}`, "--edges=normal,no-proc-macro", "--prefix=none");
  const linked = new Set(tree.match(/^\S+ \S+/gm));
  /** @type {{ packages: (Package & { source: string | null, manifest_path: string })[] }} */
  const { packages } = JSON.parse(cargo("metadata", "--format-version=1", `--filter-platform=${TARGET}`));
  return packages
    .filter(({ name, version, source }) => source !== null && linked.has(`${name} v${version}`))
    .map((crate) => ({ ...crate, license: crate.license ?? undefined, directory: dirname(crate.manifest_path) }));
}

/**
 * @param {string[]} inputs
 * @returns {Package[]}
 */
function bundledPackages(inputs) {
  const directories = new Set(inputs.flatMap((path) => path.match(/.*node_modules\/(?:@[^/]+\/)?[^/]+/) ?? []));
  return [...directories].sort().map((directory) => {
    const { name, version, license } = JSON.parse(readText(join(directory, "package.json")));
    return { name, version, license, directory };
  });
}

/** @param {string[]} args */
function cargo(...args) {
  return execFileSync("cargo", [...args, "--locked"], { encoding: "utf8", maxBuffer: Infinity });
}

/** @param {string} path */
function readText(path) {
  return readFileSync(path, "utf8").replaceAll("\r\n", "\n").trim();
}
