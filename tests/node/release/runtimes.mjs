// Release cases: the exit code of 3f80fc2e on a version of Node that it does not support.
import { spawnSync } from "node:child_process";
import { join } from "node:path";

const OLD_NODE = 'data:text/javascript,Object.defineProperty(process.versions, "node", { value: "18.0.0" })';

export function* cases({ home, manifest }) {
  yield [
    "unsupported Node",
    () => {
      const args = ["--import", OLD_NODE, join(home, manifest.bin["kaas-orrery"]), "--version"];
      const { status, stdout, stderr } = spawnSync(process.execPath, args, { encoding: "utf8" });
      return { status, stdout, explains: stderr.includes("18.0.0") };
    },
  ];
}
