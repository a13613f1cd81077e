import { sentence } from "../../lib/messages.js";
import type { Twins } from "../../types.d.ts";
import { type Block, columns, heading, line, table } from "../document.ts";
import { count } from "../words.js";

const SYSTEMS = { kaas: "kaas", kafka: "Apache Kafka" };

export function responses({ flavors, heard, leftOut }: Twins, all: boolean): Block[] {
  const [first, second] = flavors.map((flavor) => SYSTEMS[flavor]);
  const row = ({ request, error, times, differs, rules }: Twins["heard"][number]) => [
    request,
    error,
    ...times.map(count),
    sentence("twin-difference", { differs }),
    differs === null ? "" : rules.join(", "),
  ];
  return [
    heading(sentence("twin-summary")),
    ...(leftOut.length === 0
      ? []
      : [line(sentence("twin-left-out", { system: second, steps: leftOut.join(", ") }), "warning")]),
    ...table(
      [...columns("request", "response"), `>${first}`, `>${second}`, ...columns("difference", "rules")],
      heard,
      row,
      all,
    ),
  ];
}
