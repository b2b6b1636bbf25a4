import type { Uri } from "vscode";
import { argumentFields, type PickItem } from "../../../commands/index.ts";
import { labPartOfTest } from "../lab-check/index.ts";
import { uriArgument } from "../../../hosts/vscode/ui/arguments.ts";
import { pickOne } from "../../../hosts/vscode/ui/ask.ts";
import { parseUriOrPath } from "../../../hosts/vscode/ui/parse-uri-or-path.ts";
import type { StudentLab } from "./labs.ts";
import { groupTestsBy, type LabTest } from "./test-tree.ts";

interface TestsItem extends PickItem {
  readonly tests: readonly LabTest[];
}

/** Asks the user for one test, for all tests of a part, or for all tests of a lab. */
export async function promptForTests(
  all: readonly LabTest[],
  title: string,
): Promise<readonly LabTest[] | undefined> {
  const items = groupTestsBy(all, ({ lab }) => lab.name).flatMap(itemsOfLab);
  const placeholder = "Which test?";
  return (await pickOne({ title, placeholder, items, active: undefined }))?.tests;
}

/** The lab of these tests. If they are of several labs, the user is asked. */
export async function promptForLab(
  tests: readonly LabTest[],
  title: string,
): Promise<StudentLab | undefined> {
  const labs = [...new Set(tests.map(({ lab }) => lab))];
  if (labs.length < 2) return labs[0];
  const items = labs.map((lab) => ({ label: lab.name, lab }));
  const placeholder = "Which lab?";
  return (await pickOne({ title, placeholder, items, active: undefined }))?.lab;
}

function itemsOfLab(all: readonly LabTest[]): readonly TestsItem[] {
  const parts = groupTestsBy(all, ({ name }) => labPartOfTest(name));
  const items = parts.flatMap((tests): readonly TestsItem[] => {
    const [first] = tests;
    if (first === undefined) return [];
    const description = first.lab.name;
    const part = labPartOfTest(first.name);
    const each = tests.map((test) => ({ label: test.name, description, tests: [test] }));
    if (part === "" || tests.length === 1) return each;
    return [{ label: `All tests of part ${part}`, description, tests }, ...each];
  });
  if (items[0]?.tests.length === all.length) return items;
  return [{ label: "All tests", description: all[0]?.lab.name ?? "", tests: all }, ...items];
}

/**
 * The tests that the arguments `{ folder, test }` of a command name; null if they name nothing.
 * `folder` is the folder of a lab; without it, we take the first lab. `test` is the name of a test, or
 * a part such as `3B`; without it, we take all tests of the lab.
 */
export function testsFromArguments(
  raw: unknown,
  all: readonly LabTest[],
): readonly LabTest[] | null {
  const { test } = argumentFields(raw);
  const path = folderFromArguments(raw)?.fsPath ?? null;
  if (path === null && typeof test !== "string") return null;
  const [only] = all;
  return all.filter(({ lab, name }) => {
    const isInLab = path === null ? lab === only?.lab : lab.uri.fsPath === path;
    return isInLab && (test === undefined || name === test || labPartOfTest(name) === test);
  });
}

/** The folder that the arguments of a command name. */
export function folderFromArguments(raw: unknown): Uri | null {
  const location = uriArgument(argumentFields(raw)["folder"]);
  return location === null ? null : parseUriOrPath(location);
}

/** The arguments that name these tests of one lab. If no arguments name just these, they name a few more. */
export function commandArgumentsForTests(tests: readonly [LabTest, ...LabTest[]]): object {
  const [{ lab, name }] = tests;
  const folder = lab.uri.toString();
  if (tests.length === 1) return { folder, test: name };
  const part = labPartOfTest(name);
  const isOnePart = part !== "" && tests.every((each) => labPartOfTest(each.name) === part);
  return isOnePart ? { folder, test: part } : { folder };
}
