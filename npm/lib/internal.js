// @ts-check
// Functions of the core that only the command line uses. The package does not export them.
import * as check from "./arguments.js";
import { core } from "./core.js";
import { ask } from "./error.js";

/** @import { Assigned, AssignGroup, BrokerChange, Translated, Volume } from "./types.js" */

/**
 * @typedef {object} Lesson
 * @property {string} name
 * @property {Translated} title
 * @property {Translated} symptom
 * @property {Translated} question
 * @property {{ text: Translated }[]} answers
 * @property {Translated} cause
 * @property {Translated} remedy
 * @property {Translated[]} checks
 */

/** @returns {Lesson[]} All lessons in order. */
export function lessons() {
  return core().lessons();
}

/** @returns {[string, string, string[]][]} The title, the length and the names of the lessons of each chapter. */
export function course() {
  return core().course();
}

/**
 * Simulates a lesson to find its correct answer.
 * @param {string} lessonName
 * @returns {number} An index into the lesson's `answers`.
 */
export function correctAnswer(lessonName) {
  return ask(() => core().correctAnswer(lessonName));
}

/**
 * Runs an assignor until no partition is withheld.
 * @param {string} assignor
 * @param {AssignGroup | string} group
 * @returns {{ rounds: Assigned[] }}
 */
export function assignRounds(assignor, group, redact = false) {
  const { text, written } = check.json(group, "group");
  return { rounds: ask(() => core().assignRounds(assignor, text, redact), { group: written }) };
}

/**
 * Splits `IDS[:how=MODE][:batch=N]`.
 * @param {string} text
 * @returns {[brokers: string, how: string | null, batch: string | null]}
 */
export function splitRestartFlag(text) {
  return core().splitRestartFlag(text);
}

/**
 * Returns the changes that one step flag stands for.
 * @param {string} kind
 * @param {string} value
 * @returns {BrokerChange[]}
 */
export function changesOfStep(kind, value, how = "", batch = "") {
  return core().changesOfStep(kind, value, how, batch);
}

/**
 * Finds the first change that `plan` rejects. Steps count from 1.
 * @param {Volume} files
 * @param {readonly BrokerChange[]} changes
 * @returns {{ step: number, messages: string[] } | null}
 */
export function invalidStep(files, changes, redact = false) {
  return ask(() => core().invalidStep(check.volume(files, "files").files, JSON.stringify(changes), redact));
}

/**
 * Returns the groups that have neither an entry in assignment.json nor an offsets file.
 * @param {Volume} files
 * @param {readonly string[]} groupIds
 */
export function unknownGroups(files, groupIds) {
  return core().unknownGroups(check.volume(files, "files").files, [...groupIds]);
}

/**
 * Whether a file holds credentials or ACLs and must not be opened.
 * @param {string} path
 */
export function isSecret(path) {
  return core().isSecret(path);
}

/**
 * Splits names at commas, semicolons and white space.
 * @param {string} text
 */
export function splitNames(text) {
  return core().splitNames(text);
}

/**
 * Parses a list or a count of brokers.
 * @param {string} text
 * @returns {string[]}
 */
export function parseBrokers(text) {
  return ask(() => core().parseBrokers(text));
}

/**
 * Returns the id of the known broker that a name, in any letter case, or a pod's name means.
 * @param {string} name
 * @param {string[]} known
 * @returns {string}
 */
export function resolveBroker(name, known) {
  return ask(() => core().resolveBroker(name, known));
}

/**
 * Parses a list of the volume's groups.
 * @param {string} text
 * @param {Volume} files
 * @returns {[ids: string[], notes: string[]]}
 */
export function parseGroupIds(text, files) {
  return ask(() => core().parseGroupIds(text, check.volume(files, "files").files));
}

/**
 * Returns a warning for each subscribed topic that the group does not define.
 * @param {string} group
 * @returns {string[]}
 */
export function groupWarnings(group, redact = false) {
  return ask(() => core().groupWarnings(group, redact), { group: true });
}
