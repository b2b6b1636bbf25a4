import fs from "node:fs/promises";
import { syncBuiltinESMExports } from "node:module";
import { join } from "node:path";
import type { TestContext } from "node:test";
import timers from "node:timers/promises";

/** `deniesAccess` stands for a missing permission, which `access` reports, too. */
type HoldKind = "exclusive" | "allowsReading" | "deniesAccess";

/**
 * Imitates a program on Windows that holds files of this folder. No real time passes: a hold ends when the pauses
 * between the product's attempts add up to its length.
 */
export function fileHolder(t: TestContext, folder: string, code = "EBUSY") {
  let waited = 0;
  const holds = new Map<string, { readonly until: number; readonly kind: HoldKind }>();
  const refuse = (path: unknown, unless: (kind: HoldKind) => boolean = () => false): void => {
    const hold = holds.get(String(path));
    if (hold === undefined || waited >= hold.until || unless(hold.kind)) return;
    throw Object.assign(new Error(`${code}: ${String(path)}`), { code });
  };
  const { access, open, rename, rm } = fs;
  const mocks = [
    t.mock.method(timers, "setTimeout", async (pause: number) => void (waited += pause)),
    t.mock.method(fs, "open", async (...all: Parameters<typeof open>) => {
      const [path, flags] = all;
      const isReading = typeof flags === "number" && (flags & fs.constants.O_RDWR) === 0;
      refuse(path, (kind) => isReading && kind === "allowsReading");
      return await open(...all);
    }),
    t.mock.method(fs, "access", async (...all: Parameters<typeof access>) => {
      refuse(all[0], (kind) => kind !== "deniesAccess");
      await access(...all);
    }),
    t.mock.method(fs, "rename", async (...all: Parameters<typeof rename>) => {
      for (const path of all) refuse(path);
      await rename(...all);
    }),
    t.mock.method(fs, "rm", async (...all: Parameters<typeof rm>) => {
      refuse(all[0]);
      await rm(...all);
    }),
  ];
  syncBuiltinESMExports();
  t.after(() => {
    for (const { mock } of mocks) mock.restore();
    syncBuiltinESMExports();
  });
  return {
    hold(name: string, millis: number, kind: HoldKind = "exclusive"): void {
      holds.set(join(folder, name), { until: waited + millis, kind });
    },
    waitedMillis: () => waited,
  };
}
