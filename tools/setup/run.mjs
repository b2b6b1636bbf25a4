/**
 * `node tools/setup/run.mjs FILE WORD…` runs one of our programs. It first installs the missing packages,
 * so that every npm script works in a fresh clone.
 */
import { bootstrap } from "./bootstrap.mjs";
import { runInTerminal } from "./npm.mjs";

await bootstrap();
process.exitCode = await runInTerminal(process.execPath, process.argv.slice(2));
