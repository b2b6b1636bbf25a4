import assert from "node:assert/strict";
import { execFile } from "node:child_process";
import { join } from "node:path";
import { suite, test } from "node:test";
import { runsFewerCases } from "../support/case-count.ts";
import { environments } from "./environments.ts";

const seeds = runsFewerCases ? 3 : 20;

// Each environment changes Node's own modules, so it needs a process of its own.
suite("a random student", { concurrency: runsFewerCases ? 4 : 2 }, () => {
  for (const name of Object.keys(environments)) {
    test(`gets no false problem, and loses no line and no point: ${name}`, async () => {
      const parameters = [join(import.meta.dirname, "play.ts"), name, "--seeds", String(seeds)];
      const printed = await new Promise<string>((resolve) => {
        execFile(process.execPath, parameters, (error, stdout) =>
          resolve(stdout + (error?.message ?? "")),
        );
      });
      assert.equal(printed, `${name}: ${seeds} of ${seeds} seeds passed\n`);
    });
  }
});
