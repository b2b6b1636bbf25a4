import { blankCommentsAndStrings, goFunctionsIn } from "../lab/go-source.ts";

/** For each name of a function: the names that it calls. */
type Calls = ReadonlyMap<string, ReadonlySet<string>>;

/**
 * The last part of the Raft lab that each test needs, by what the test and its tester do: B if it calls `Start`, C if
 * it restarts a node, and otherwise A. Snapshots are usually switched on by a flag, so only a name can show part D.
 */
export function partLettersOfTests(source: string): ReadonlyMap<string, string> {
  const code = blankCommentsAndStrings(source);
  // What the Raft calls itself says nothing about a test.
  const functions = goFunctionsIn(code)
    .filter(({ type, name }) => type !== "Raft" && name !== "Make")
    .map(({ name, body, end }) => ({ name, text: code.slice(body, end) }));
  const calls = new Map<string, ReadonlySet<string>>();
  for (const { name, text } of functions) {
    const called = Array.from(text.matchAll(/\b(\w{1,80})\(/g), ([, each = ""]) => each);
    calls.set(name, new Set([...(calls.get(name) ?? []), ...called]));
  }
  const letterOf = (name: string, text: string): string => {
    if (/snap/i.test(name + text)) return "D";
    const reached = reachedFrom(name, calls);
    if ([...reached].some((each) => restartsNode(each, calls))) return "C";
    return reached.has("Start") ? "B" : "A";
  };
  const tests = functions.filter(({ name }) => name.startsWith("Test"));
  return new Map(tests.map(({ name, text }) => [name, letterOf(name, text)]));
}

/** One of the called functions makes the cluster. If a second one leads to `Make`, it starts a node again. */
function restartsNode(name: string, calls: Calls): boolean {
  const making = [...(calls.get(name) ?? [])].filter((each) =>
    reachedFrom(each, calls).has("Make"),
  );
  // Since 2025, the tester calls `Make` from another package.
  return making.length > 1 || /^restart/i.test(name);
}

/** The function itself, and all that it calls, directly or not. */
function reachedFrom(name: string, calls: Calls): ReadonlySet<string> {
  const reached = new Set([name]);
  for (const each of reached) for (const called of calls.get(each) ?? []) reached.add(called);
  return reached;
}
