// The options with which `analyze`, `plan` and `diff` exempt known problems.
import { Option } from "commander";

import { core } from "../lib/core.js";
import { ask } from "../lib/error.js";
import { sentence } from "../lib/messages.js";
import { decodeText, inFile } from "./input.ts";
import { collect } from "./usage.ts";

export interface IgnoreFlags {
  ignore?: string[];
  ignoreFile?: string[];
}

export const ignoreOption = () => new Option("--ignore <entry>", sentence("help-ignore")).argParser(collect);
export const ignoreFileOption = () =>
  new Option("--ignore-file <file>", sentence("help-ignore-file")).argParser(collect);

/** The entries, and the text of each file. */
export async function readIgnored({ ignore = [], ignoreFile = [] }: IgnoreFlags): Promise<string[]> {
  const texts = [...ignore];
  for (const path of ignoreFile) {
    const text = await decodeText(path);
    try {
      ask(() => core().checkIgnoreList(text));
    } catch (error) {
      throw inFile(error, path);
    }
    texts.push(text);
  }
  return texts;
}
