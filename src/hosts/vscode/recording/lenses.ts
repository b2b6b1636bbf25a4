import { l10n, type Command } from "vscode";
import type { CommandId } from "../ui/manifest.ts";
import type { FailingSeeds, LabSeed } from "./failing-seeds.ts";
import { packageLineIn, testsOfFile } from "./go-tests.ts";
import { searchMinutes } from "./search-choice.ts";

/** A command above a line, which counts from 0. */
export interface Lens {
  readonly line: number;
  readonly command: OurCommand;
}

type OurCommand = Command & { readonly command: CommandId };

/** The commands in a file of tests: one for the whole lab at its top, and a few above each test. */
export function lensesIn(
  text: string,
  folder: string,
  seeds: Pick<FailingSeeds, "of">,
): readonly Lens[] {
  const ofTests = testsOfFile(text).flatMap(({ name: test, line }) =>
    commandsFor({ folder, test }, seeds.of(folder, test)).map((command) => ({ line, command })),
  );
  if (ofTests.length === 0) return [];
  const command: OurCommand = {
    command: "raftLab.findFailure",
    title: l10n.t("Find a Failure in All Tests"),
    tooltip: l10n.t(
      "Runs the tests of this folder in virtual time, seed after seed, for up to {0} minutes, and shows the run that fails",
      searchMinutes,
    ),
    arguments: [{ folder }],
  };
  return [{ line: packageLineIn(text), command }, ...ofTests];
}

function commandsFor(test: object, failing: LabSeed | undefined): readonly OurCommand[] {
  return [
    {
      command: "raftLab.recordTest",
      title: l10n.t("Run and Record"),
      tooltip: l10n.t("Runs this test and shows on the cluster panel what your nodes do"),
      arguments: [test],
    },
    {
      command: "raftLab.findFailure",
      title: l10n.t("Find a Failure"),
      tooltip: l10n.t(
        "Runs this test in virtual time, seed after seed, for up to {0} minutes, and shows the run that fails",
        searchMinutes,
      ),
      arguments: [test],
    },
    ...(failing === undefined ? [] : commandsForSeed(failing)),
    {
      command: "raftLab.recordTest",
      title: l10n.t("More…"),
      tooltip: l10n.t(
        "Debugs this test, runs it with -race, or repeats it in real time until it fails",
      ),
      arguments: [{ ...test, way: "ask" }],
    },
  ];
}

function commandsForSeed(failing: LabSeed): readonly OurCommand[] {
  return [
    {
      command: "raftLab.runSeedAgain",
      title: l10n.t("Run This Seed Again"),
      tooltip: l10n.t(
        "Makes the run that has failed again, with your new prints: seed {0}",
        failing.seed,
      ),
      arguments: [failing],
    },
    {
      command: "raftLab.debugSeed",
      title: l10n.t("Debug"),
      tooltip: l10n.t("Debugs the run that has failed from its start: seed {0}", failing.seed),
      arguments: [failing],
    },
  ];
}
