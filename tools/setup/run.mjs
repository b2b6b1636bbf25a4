/**
 * `node tools/setup/run.mjs FILE WORD…` runs one of our programs on a Node that is new enough. It first installs
 * what is missing, so that every npm script works in a fresh clone.
 */
import { bootstrap } from "./bootstrap.mjs";
import { runInTerminal } from "./npm.mjs";

process.exitCode = await runInTerminal(await bootstrap(), process.argv.slice(2));
