import { mkdir, mkdtemp, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import type { TestContext } from "node:test";
import { embedFileAsHtml } from "../../../../src/sources/saved/index.ts";
import type { MarkedClass } from "../../../../src/features/teaching/marking/index.ts";
import { checksumPlaceholder } from "../../../../src/features/teaching/report/page/checksum.ts";
import { createZip } from "../../../support/create-zip.ts";

export type Contents = Readonly<Record<string, string | Buffer>>;

/** Makes a folder with these files, by path. It is removed after the test. */
export async function folderWith(t: TestContext, files: Contents): Promise<string> {
  const folder = await mkdtemp(join(tmpdir(), "raft-lab-class-"));
  t.after(() => rm(folder, { recursive: true, force: true }));
  for (const [path, content] of Object.entries(files)) {
    await mkdir(dirname(join(folder, path)), { recursive: true });
    await writeFile(join(folder, path), content);
  }
  return folder;
}

/** The same files, with `start` before each path. */
export function prefixed(start: string, files: Contents): Contents {
  return Object.fromEntries(Object.entries(files).map(([path, text]) => [start + path, text]));
}

export function zipWith(files: Contents): Buffer {
  return createZip(Object.entries(files).map(([name, content]) => ({ name, content })));
}

/** A page that embeds these files, as a lab report does. */
export async function reportWith(files: Contents): Promise<string> {
  const embedded = Object.entries(files).map(([name, text]) =>
    embedFileAsHtml(name, Buffer.from(text)),
  );
  return `<!doctype html>${checksumPlaceholder}<h1>Raft Lab Report</h1>${(await Promise.all(embedded)).join("\n")}`;
}

/** The files of a raftos cluster that earn full marks. */
export const fullMarks: Contents = Object.fromEntries(
  [1, 2, 3].flatMap((node) => [
    [`127.0.0.1_800${node}.log`, '{"term": 1, "command": {"x": 1}}\n'],
    [`task2_node${node}.txt`, "LEADER => 127.0.0.1:8001\nLEADER => 127.0.0.1:8002\n"],
  ]),
);

/** Each row as `name: points`, `name: by hand` or `name: problem`. */
export function rowsOf({ submissions }: MarkedClass): readonly string[] {
  return submissions.map(({ name, points, problem, byHand }) => {
    return `${name}: ${byHand ? "by hand" : (problem ?? points)}`;
  });
}
