import type { Command } from "vscode";
import { defaultCheckMinutes } from "../index.ts";
import type { CommandId } from "../../../hosts/vscode/ui/command-table.ts";
import type { CheckedLab } from "./check/checked-lab.ts";
import type { FailingSeeds, LabSeed } from "./failing-seeds.ts";
import { packageLineIn, testsOfFile } from "./go-tests.ts";
import { defaultSearchMinutes } from "./search-choice.ts";

/** A command above a line, which counts from 0. */
export interface Lens {
  readonly line: number;
  readonly command: OurCommand;
}

type OurCommand = Command & { readonly command: CommandId };

/** The commands in a file of tests: the check of the whole lab and its result at the top, and a few above each test. */
export function lensesIn(
  text: string,
  folder: string,
  seeds: Pick<FailingSeeds, "of">,
  checked?: Pick<CheckedLab, "isOld" | "result">,
): readonly Lens[] {
  const ofTests = testsOfFile(text).flatMap(({ name: test, line }) =>
    commandsFor({ folder, test }, seeds.of(folder, test)).map((command) => ({ line, command })),
  );
  if (ofTests.length === 0) return [];
  const line = packageLineIn(text);
  return [...commandsForLab(folder, checked).map((command) => ({ line, command })), ...ofTests];
}

function commandsForLab(
  folder: string,
  checked: Pick<CheckedLab, "isOld" | "result"> | undefined,
): readonly OurCommand[] {
  const check: OurCommand = {
    command: "raftLab.checkLab",
    title: "Check My Lab",
    tooltip: `Runs all tests in virtual time, seed after seed, for up to ${defaultCheckMinutes} minutes, and shows which parts pass and which bugs remain`,
    arguments: [{ folder }],
  };
  const sentence = checked?.result?.formatted.sentence;
  if (sentence === undefined) return [check];
  const title = checked?.isOld === true ? `Before your edit: ${sentence}` : sentence;
  const tooltip = "Shows the full result";
  return [check, { ...check, title, tooltip, arguments: [{ folder, isShown: true }] }];
}

function commandsFor(test: object, failing: LabSeed | undefined): readonly OurCommand[] {
  return [
    {
      command: "raftLab.recordTest",
      title: "Run and Record",
      tooltip: "Runs this test and shows on the cluster panel what your nodes do",
      arguments: [test],
    },
    {
      command: "raftLab.findFailure",
      title: "Find a Failure",
      tooltip: `Runs this test in virtual time, seed after seed, for up to ${defaultSearchMinutes} minutes, and shows the run that fails`,
      arguments: [test],
    },
    ...(failing === undefined ? [] : commandsForSeed(failing)),
    {
      command: "raftLab.recordTest",
      title: "More…",
      tooltip: "Debugs this test, runs it with -race, or repeats it in real time until it fails",
      arguments: [{ ...test, way: "ask" }],
    },
  ];
}

function commandsForSeed(failing: LabSeed): readonly OurCommand[] {
  return [
    {
      command: "raftLab.runSeedAgain",
      title: "Run This Seed Again",
      tooltip: `Reproduces the failed run, with your new prints: seed ${failing.seed}`,
      arguments: [failing],
    },
    {
      command: "raftLab.debugSeed",
      title: "Debug",
      tooltip: `Debugs the failed run from its start: seed ${failing.seed}`,
      arguments: [failing],
    },
  ];
}
