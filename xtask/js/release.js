// @ts-check
// Writes the files of a release from the last build: the package, the single file, the site and their checksums.
import { execFileSync } from "node:child_process";
import { createHash } from "node:crypto";
import { copyFileSync, mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";

const [directory] = process.argv.slice(2);
const { name, version } = JSON.parse(readFileSync("npm/package.json", "utf8"));
const [tarball, page, site] = [`${name}-${version}.tgz`, "orrery.html", `${name}-site-${version}.tar.gz`];

mkdirSync(directory, { recursive: true });
execFileSync("npm", ["pack", "./npm", "--silent", "--pack-destination", directory], {
  shell: process.platform === "win32",
});
copyFileSync(join("dist", page), join(directory, page));
// Without this variable, tar on macOS adds a file ._NAME for extended attributes.
const env = { ...process.env, COPYFILE_DISABLE: "1" };
execFileSync("tar", ["-czf", join(directory, site), "-C", "dist/hosted", "."], { env });

const sums = [tarball, page, site].map((file) => {
  const hash = createHash("sha256").update(readFileSync(join(directory, file)));
  return `${hash.digest("hex")}  ${file}\n`;
});
writeFileSync(join(directory, "SHA256SUMS"), sums.join(""));
console.log(`${directory}:\n${sums.join("")}`);
