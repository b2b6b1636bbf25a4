import { cp, mkdtemp, realpath } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";

/** Copies the stand-in lab into a new folder, with a tester like that of 2026. The tests are in `raft1`. */
export async function serversLab(): Promise<string> {
  const root = await realpath(await mkdtemp(join(tmpdir(), "raft-lab-servers-")));
  const lab = join(import.meta.dirname, "lab");
  await cp(lab, root, { recursive: true, filter: (path) => path !== join(lab, "raft") });
  await cp(join(lab, "raft"), join(root, "raft1"), {
    recursive: true,
    filter: (path) => !path.endsWith("inside.go"),
  });
  await cp(join(import.meta.dirname, "servers"), root, { recursive: true });
  return root;
}
