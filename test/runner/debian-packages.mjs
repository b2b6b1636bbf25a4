/** Prints the Debian packages that the stages of a set need. .ci/run installs them. */
import { programs } from "../../tools/setup/programs.mjs";
import { chooseStages } from "./choose-stages.mjs";

/** @type {readonly string[]} */
const needed = chooseStages(process.argv[2] ?? "all").flatMap(({ needs = [] }) => needs);
const packages = Object.entries(programs).flatMap(([name, { debian }]) =>
  needed.includes(name) ? debian : [],
);
console.log(packages.join(" "));
