/**
 * Plays random students in one imitated environment: `npm run trial -- environments mac --seeds 200`.
 *
 *   --seeds N   how many; 20 by default
 *   --first S   the first seed; 1 by default
 *
 * Prints each failure with the student's moves, and keeps that workspace in the temporary folder.
 */
import { mkdtempSync, realpathSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { parseArgs } from "node:util";
import { environments } from "./environments.ts";
import { ImitatedFileSystem } from "./imitated-file-system.ts";

/** A student mostly waits, so several play at once. */
const concurrency = 8;

const { values: flags, positionals } = parseArgs({
  allowPositionals: true,
  options: { seeds: { type: "string", default: "20" }, first: { type: "string", default: "1" } },
});
const [name = ""] = positionals;
const environment = environments[name];
const [count, first] = [Number(flags.seeds), Number(flags.first)];
if (environment === undefined || !Number.isInteger(count + first) || count < 1) {
  const names = Object.keys(environments).join("|");
  console.error(`usage: npm run trial -- environments ${names} [--seeds N] [--first S]`);
  process.exit(2);
}

const temporary = realpathSync(tmpdir());
const imitation = new ImitatedFileSystem(environment);
// The product reads `process.platform` when it is loaded.
const { ImitatedEditor } = await import("./imitated-editor.ts");
const { RandomStudent } = await import("./random-student.ts");
const { StudentLab } = await import("./student-lab.ts");

const seeds = Array.from({ length: count }, (_, at) => first + at);
let failures = 0;
await Promise.all(
  Array.from({ length: concurrency }, async () => {
    for (let seed = seeds.shift(); seed !== undefined; seed = seeds.shift()) {
      if (!(await passes(seed))) failures++;
    }
  }),
);
console.log(`${name}: ${count - failures} of ${count} seeds passed`);
process.exit(failures === 0 ? 0 : 1);

async function passes(seed: number): Promise<boolean> {
  const workspace = mkdtempSync(join(temporary, `raft-lab-${name}-${seed}-`));
  const lab = new StudentLab(workspace);
  const endings: (() => Promise<void>)[] = [];
  const editor = await ImitatedEditor.open(lab.paths.folder, imitation, {
    after: (end) => endings.unshift(end),
  });
  const student = new RandomStudent(seed, lab, editor, imitation);
  const failure = await student.play().then(() => undefined, String);
  await lab.close();
  for (const end of endings) await end();
  if (failure === undefined) rmSync(workspace, { recursive: true, force: true, maxRetries: 5 });
  else
    console.log(`${name}, seed ${seed}: ${failure}\n  ${student.moves.join(", ")}\n  ${workspace}`);
  return failure === undefined;
}
