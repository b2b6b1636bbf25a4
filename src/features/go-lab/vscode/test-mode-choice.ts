import { argumentFields } from "../../../commands/index.ts";
import { pickOne } from "../../../hosts/vscode/ui/ask.ts";
import type { GoLab, RepeatOptions, Seed, SeedSearchOptions } from "../index.ts";
import { refuse, type Refused } from "../../../hosts/vscode/ui/notifications.ts";
import { parseRepeatOptions, promptForRepeat } from "./repeat-choice.ts";
import { defaultSearchOptions, parseSearchOptions } from "./search-choice.ts";

/** How to run a test: with or without the race detector; once, repeatedly, or in virtual time. */
export interface TestMode {
  readonly isRace: boolean;
  readonly repeat: RepeatOptions | null;
  /** Searches for a failure in virtual time. */
  readonly search?: SeedSearchOptions;
  /** Runs this seed in virtual time. */
  readonly seed?: Seed;
  /** Records one seed, and then debugs it. By default that is the test's failing seed. */
  readonly isDebugged?: true;
  /** In a sharded lab, the group that the panel shows. */
  readonly group?: string;
}

/** A mode as the user chooses it, from a list. */
export interface TestModeItem {
  readonly label: string;
  readonly description: string;
  readonly isVirtual: boolean;
  /** Whether it has a command of its own above each test, and a profile in the Test Explorer. */
  readonly hasLens: boolean;
  readonly ask: () => Promise<TestMode | Refused | undefined>;
}

/** The first is the default. */
export function testModeItems(): readonly TestModeItem[] {
  const once = (isRace: boolean) => ({
    description: "once, in real time",
    isVirtual: false,
    hasLens: !isRace,
    ask: () => Promise.resolve({ isRace, repeat: null }),
  });
  const search = (isRace: boolean) => ({
    description: "many seeds, in virtual time",
    isVirtual: true,
    hasLens: !isRace,
    ask: () => Promise.resolve({ isRace, repeat: null, search: defaultSearchOptions }),
  });
  const repeat = (isRace: boolean) => ({
    description: "many runs, in real time",
    isVirtual: false,
    hasLens: false,
    ask: () => askedMode(isRace),
  });
  return [
    { label: "Run and Record", ...once(false) },
    { label: "Run and Record with -race", ...once(true) },
    { label: "Find a Failure", ...search(false) },
    { label: "Find a Failure with -race", ...search(true) },
    { label: "Repeat Until It Fails", ...repeat(false) },
    { label: "Repeat Until It Fails with -race", ...repeat(true) },
  ];
}

export function debugModeItem(): TestModeItem {
  return {
    label: "Debug",
    description: "one seed from its start, in virtual time",
    isVirtual: true,
    hasLens: false,
    ask: () => Promise.resolve({ isRace: false, repeat: null, isDebugged: true }),
  };
}

/** Asks the user how to run a test. */
export async function promptForTestMode(
  items = testModeItems(),
): Promise<TestMode | Refused | undefined> {
  const [title, placeholder] = ["Record Test", "How should it run?"];
  return await (await pickOne({ title, placeholder, items, active: undefined }))?.ask();
}

/** Asks the user how often or how long to repeat a test until it fails. */
async function askedMode(isRace: boolean): Promise<TestMode | Refused | undefined> {
  const repeat = await promptForRepeat();
  return repeat === undefined || "refused" in repeat ? repeat : { isRace, repeat };
}

/** In a sharded lab, adds the group: the one that is named, or else the one that the user chooses. */
export async function withShardGroup(
  mode: TestMode,
  { groups }: GoLab,
  named?: unknown,
): Promise<TestMode | undefined> {
  if (groups.length === 0) return mode;
  if (typeof named === "string" || typeof named === "number")
    return { ...mode, group: String(named) };
  const items = groups.map((group) => ({ label: `Group ${group}`, group }));
  const title = "Record Test";
  const placeholder = "Which group should the panel show? All groups are checked.";
  const chosen = await pickOne({ title, placeholder, items, active: undefined });
  return chosen && { ...mode, group: chosen.group };
}

/**
 * Reads `{ isRace, repeat }` from the arguments of a command. `repeat: "ask"` asks the user how often, and
 * `way: "ask"` offers the modes that have no command above the test.
 */
export async function parseTestMode(raw: unknown): Promise<TestMode | Refused | undefined> {
  const { isRace: given, repeat, way } = argumentFields(raw);
  if (way === "ask")
    return await promptForTestMode(
      [...testModeItems(), debugModeItem()].filter(({ hasLens }) => !hasLens),
    );
  const isRace = given === true;
  if (repeat === undefined) return { isRace, repeat: null };
  if (repeat === "ask") return await askedMode(isRace);
  const named = parseRepeatOptions(repeat);
  if (named !== undefined) return { isRace, repeat: named };
  return refuse("To repeat a test, specify a whole number of times or minutes.");
}

/** Reads `{ isRace, seeds, minutes }` from the arguments of a command. */
export function parseSearchMode(raw: unknown): TestMode | Refused {
  const search = parseSearchOptions(raw);
  if ("refused" in search) return search;
  return { isRace: argumentFields(raw)["isRace"] === true, repeat: null, search };
}
