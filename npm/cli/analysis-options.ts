// The options with which `analyze` and `explain` are told what a volume does not store.
import { Option } from "commander";

import { core } from "../lib/core.js";
import { sentence } from "../lib/messages.js";
import { TRANSACTION_SLOTS_MAX } from "../lib/report.js";
import type { AnalysisOptions } from "../types.d.ts";
import { invalidValue, parseInteger, UsageError } from "./usage.ts";
import type { VersionFlag } from "./version-option.ts";

export interface AnalysisFlags extends VersionFlag {
  now?: string;
  transactionSlots?: string;
}

export const nowOption = () => new Option("--now <time>", sentence("help-now"));
export const slotsOption = () => new Option("--transaction-slots <n>", sentence("help-transaction-slots"));

export function parseAnalysisOptions({ now, transactionSlots: slots, kaasVersion }: AnalysisFlags): AnalysisOptions {
  return {
    version: kaasVersion,
    now: now === undefined ? undefined : parseTime(now),
    transactionSlots:
      slots === undefined ? undefined : parseInteger(slots, "--transaction-slots", 1, TRANSACTION_SLOTS_MAX),
  };
}

/** Rejects the options that would otherwise be ignored for Apache Kafka. */
export function rejectKaasOptions({ now, transactionSlots, kaasVersion }: AnalysisFlags): void {
  if (kaasVersion !== undefined) throw new UsageError("kafka-kaas-option", { name: "--kaas-version" });
  if (now !== undefined) throw new UsageError("kafka-kaas-option", { name: "--now" });
  if (transactionSlots !== undefined) throw new UsageError("kafka-kaas-option", { name: "--transaction-slots" });
}

function parseTime(text: string): string | Date {
  if (text.toLowerCase() === "now") return new Date();
  if (core().isTimestamp(text)) return text;
  throw invalidValue("--now", text, "2026-09-07T03:15:00Z, 2026-09-07T11:15:00+08:00, now");
}
