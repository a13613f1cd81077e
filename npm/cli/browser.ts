import { sentence } from "../lib/messages.js";
import { warn } from "./output.ts";

/** The server keeps running if no browser starts. */
export async function openBrowser(url: string): Promise<void> {
  const failed = () => warn(sentence("no-browser"));
  try {
    const { default: launch } = await import("open");
    const launcher = await launch(url);
    launcher.once("error", failed).once("exit", (code) => code === 0 || failed());
  } catch {
    failed();
  }
}
