/** Prints the Debian packages that the stages of `npm run test:all` need. .ci/run installs them. */
import { programs } from "../../tools/programs.mjs";
import { chosenStages } from "./stages.mjs";

/** @type {readonly string[]} */
const needed = chosenStages("all").flatMap(({ needs = [] }) => needs);
const packages = Object.entries(programs).flatMap(([name, { debian }]) =>
  needed.includes(name) ? debian : [],
);
console.log(packages.join(" "));
