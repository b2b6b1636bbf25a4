/** `npm run bench -- NAME …` and `npm run trial -- NAME …`. Without a name, they list the names. */
import { namedPrograms } from "./named-programs.mjs";
import { runInTerminal, runQuietly } from "../setup/npm.mjs";

const [script, name, ...words] = process.argv.slice(2);
const programs = new Map(Object.entries(namedPrograms[script === "bench" ? "bench" : "trial"]));
const chosen = programs.get(name ?? "");

if (chosen === undefined) {
  const isUnknown = name !== undefined && name !== "--help";
  if (isUnknown) console.error(`There is no ${script} "${name}".`);
  console.log(`npm run ${script} -- NAME [OPTIONS]\n`);
  for (const [each, { purpose }] of programs) console.log(`  ${each.padEnd(21)}${purpose}`);
  process.exitCode = isUnknown ? 2 : 0;
} else {
  if (chosen.build !== undefined) await runQuietly(process.execPath, ["build.ts", ...chosen.build]);
  process.exitCode = await runInTerminal(process.execPath, [...chosen.command, ...words]);
}
