// The fields and types of an `answer`, as b3cfa9e7 released them. Its sentences, steps and commands are advice, so
// their values, number and order may change. answers.mjs pins the values by which a script decides.

/** Stands for an answer in a recording. */
export const ANSWER = "<answer>";

/** A string lists the allowed types, and an array has the shape of every item. */
const SHAPE = {
  tone: "string",
  conclusion: "string",
  reason: "string or null",
  worse: "string or null",
  costs: {
    caption: "string or undefined",
    columns: [{ side: "string", label: "string" }],
    rows: [
      {
        metric: "string",
        unit: "string",
        label: "string",
        isShown: "boolean",
        values: [{ number: "number or null", upTo: "number or null", isLowerBound: "boolean", text: "string" }],
      },
    ],
  },
  steps: [{ number: "number or null", text: "string", command: "string or null", isAlternative: "boolean" }],
  variables: "string or null",
  limits: ["string"],
  notes: ["string"],
  marksCode: "boolean",
};

export function typeOf(value) {
  if (value === null) return "null";
  return Array.isArray(value) ? "array" : typeof value;
}

/** Replaces each answer by the placeholder. The `answer` of a quiz or of a broker has no conclusion, and stays. */
export function maskAnswers(outcomes) {
  return JSON.parse(JSON.stringify(outcomes), (key, value) => (key === "answer" && value?.conclusion ? ANSWER : value));
}

/** One line for each field that is missing or has another type. */
export function answerDifferences(value, path, shape = SHAPE) {
  const types = typeof shape === "string" ? shape : typeOf(shape);
  if (!types.split(" or ").includes(typeOf(value))) return [`${path}: was ${types}, is ${typeOf(value)}`];
  if (typeof shape === "string") return [];
  if (Array.isArray(shape))
    return value.flatMap((item, index) => answerDifferences(item, `${path}[${index}]`, shape[0]));
  return Object.entries(shape).flatMap(([key, field]) => answerDifferences(value[key], `${path}.${key}`, field));
}
