// @ts-check
// The core's answers, as src/answer.rs writes them. Only the command reads them.

/**
 * @typedef {object} Remedy
 * @property {{ text: string, command: string | null, isAlternative: boolean }[]} steps
 * @property {(number | null)[]} numbers The number of each step.
 * @property {string | null} variables Explains the shell variables in the commands.
 */

/**
 * @typedef {object} Statement
 * @property {"error" | "warning" | "neutral" | "ok"} tone
 * @property {string} conclusion
 * @property {string | null} reason
 * @property {{ columns: string[], rows: { label: string, values: string[] }[] }} costs
 * @property {string[]} limits
 * @property {string[]} notes
 * @property {boolean} marksCode
 */

/** @typedef {Statement & Remedy} Answer */

/** @typedef {{ answer: Answer, described: string | null }} Analysis `described` is the code of the finding that it is about. */

/** @typedef {(import("./types.js").Finding | import("./types.js").KafkaFinding) & { remedy: Remedy }} ShownFinding */

export {};
