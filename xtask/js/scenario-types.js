// @ts-check
// Generates the TypeScript types of the scenario format from its schema.
import { readFileSync } from "node:fs";

import { compile } from "json-schema-to-typescript";

/** @returns {Promise<string>} The text of scenario.d.ts. */
export function scenarioTypes() {
  const schema = JSON.parse(readFileSync("npm/scenario.schema.json", "utf8"), (_, value) => simplified(value));
  // The conditions on `flavor` and `recording` have no equivalent that an editor could complete.
  const { allOf: _conditions, ...head } = schema;
  const config = { anyOf: ["kafkaConfig", "kaasConfig"].map((name) => ({ $ref: `#/$defs/${name}` })) };
  const properties = { ...head.properties, config: { description: head.properties.config.description, ...config } };
  return compile({ ...head, title: "Scenario", properties }, "Scenario", {
    bannerComment: "// Generated from scenario.schema.json.",
    ignoreMinAndMaxItems: true,
  });
}

/**
 * Drops the rules on which fields go together, and declares a value without a schema `unknown` instead of an object.
 * @param {any} schema
 */
function simplified(schema) {
  if (typeof schema?.description === "string" && Object.keys(schema).length === 1)
    return { ...schema, tsType: "unknown" };
  if (schema?.type !== "object" || !schema.properties) return schema;
  const { oneOf: _one, anyOf: _any, not: _not, ...fields } = schema;
  return fields;
}
