import assert from "node:assert/strict";
import { mkdtemp, readFile, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { test, type TestContext } from "node:test";
import { setImmediate as nextTurn } from "node:timers/promises";
import { detailsOf, raftosViolationNotice } from "../../../../../src/rules/index.ts";
import { StartFailure } from "../../../../../src/features/own-nodes/index.ts";
import { ClientCallDiscovery } from "../../../../../src/features/own-nodes/wires/calls/client-call-discovery.ts";
import { TrialValueWatcher } from "../../../../../src/features/own-nodes/wires/calls/value-watch.ts";
import { openRun, runMetadataOf, saveRun } from "../../../../../src/sources/saved/index.ts";
import { causeHeading } from "../../../../../src/views/wording/index.ts";
import { until } from "../../../../support/until.ts";
import { elect, memoryNodes, type MemoryNodes } from "./memory-nodes.ts";

test("a crash ends the process, and a restart starts a new one", async (context) => {
  const nodes = await memoryNodes(context);
  await elect(nodes);
  assert.equal(nodes.control.leader(), "a");
  assert.deepEqual(await nodes.perform({ kind: "crash", node: "a" }), { kind: "done" });
  assert.equal(nodes.control.leader(), null);
  assert.equal(nodes.heartbeat("b", "a", 2).fate, "lost");
  const restart = () => nodes.perform({ kind: "restart", node: "a" });
  const outcomes = await Promise.all([restart(), restart()]);
  assert.deepEqual(
    outcomes.map(({ kind }) => kind),
    ["done", "refused"],
  );
  assert.deepEqual(
    nodes.processesOf("a").map(({ isKilled }) => isKilled),
    [true, false],
  );
  assert.equal(nodes.run.watch.view.nodes.get("a")?.life.kind, "running");
  assert.equal(nodes.heartbeat("b", "a", 2).fate, "arrived");
  assert.deepEqual(nodes.warnings, []);
});

test("the wire prepares a restart before the new process starts", async (context) => {
  const processCounts: number[] = [];
  const prepareRestart = async () => {
    await nodes.settled();
    processCounts.push(nodes.processesOf("a").length);
  };
  const nodes: MemoryNodes = await memoryNodes(context, { prepareRestart });
  await nodes.perform({ kind: "crash", node: "a" });
  await nodes.perform({ kind: "restart", node: "a" });
  assert.deepEqual(processCounts, [1]);
});

test("the end of the run ends every process and closes the wire, also during a restart", async (context) => {
  const nodes = await memoryNodes(context, { prepareRestart: () => nextTurn() });
  await elect(nodes);
  await nodes.perform({ kind: "crash", node: "a" });
  const restart = nodes.control.perform({ kind: "restart", node: "a" });
  await nodes.stop();
  assert.deepEqual(await restart, { kind: "stopped" });
  const all = ["a", "b", "c"].flatMap((node) => nodes.processesOf(node));
  assert.deepEqual(
    all.map(({ isKilled }) => isKilled),
    [true, true, true],
  );
  assert(nodes.wire.isClosed);
  assert.deepEqual(await nodes.control.perform({ kind: "healAll" }), { kind: "stopped" });
});

test("a node is said to save nothing only when its request for votes shows that", async (context) => {
  for (const [term, warnings] of [
    [1, [["forgetful", "b"]]],
    [2, []],
  ] as const) {
    const nodes = await memoryNodes(context);
    await elect(nodes);
    await nodes.perform({ kind: "crash", node: "b" });
    await nodes.perform({ kind: "restart", node: "b" });
    assert.equal(nodes.warnings.length, 0);
    nodes.vote("c", "b", term);
    await nodes.settled();
    assert.deepEqual(
      nodes.warnings.map(({ kind, node }) => [kind, node]),
      warnings,
    );
  }
});

test("a second vote after a restart is blamed on forgetting", async (context) => {
  const nodes = await memoryNodes(context);
  await elect(nodes);
  await nodes.perform({ kind: "crash", node: "b" });
  await nodes.perform({ kind: "restart", node: "b" });
  nodes.vote("b", "c", 1);
  await nodes.stop();
  const { findings } = nodes.run.history;
  assert(findings.length > 0);
  for (const { text } of findings) assert.match(text, /restart/);
});

test("a node that ends by itself has crashed, and the user gets the reason with its last lines", async (context) => {
  const nodes = await memoryNodes(context);
  await elect(nodes);
  const [process] = nodes.processesOf("c");
  process?.print("KeyError: 'term'");
  process?.exit("The process ended with exit code 1.");
  await nodes.settled();
  assert.deepEqual(nodes.warnings, [
    {
      kind: "exited",
      node: "c",
      text: "c has ended by itself. The process ended with exit code 1.",
      lastLines: ["KeyError: 'term'"],
    },
  ]);
  assert.deepEqual(
    nodes.eventsOf("printed").map(({ text }) => text),
    ["KeyError: 'term'", "Raft Lab: The process ended with exit code 1."],
  );
  assert.equal(nodes.run.watch.view.nodes.get("c")?.life.kind, "crashed");
});

test("a node that dies breaks a rule, but none that ends cleanly or cannot start", async (context) => {
  const nodes = await memoryNodes(context);
  await elect(nodes);
  nodes.processesOf("a")[0]?.exit("The process ended with exit code 0.");
  nodes.processesOf("c")[0]?.die(true);
  nodes.processesOf("b")[0]?.print("ModuleNotFoundError: No module named 'late'");
  nodes.processesOf("b")[0]?.print("Fatal Python error: could not acquire lock");
  nodes.processesOf("b")[0]?.die(true);
  await nodes.settled();
  await nodes.stop();
  assert.deepEqual(
    nodes.run.history.findings.map(({ text }) => text),
    [`b dies with exit code 1 after it has printed "ModuleNotFoundError: No module named 'late'"`],
  );
  const { check, node, isHint } = nodes.run.description.diagnoses?.[0]?.cause ?? {};
  assert.deepEqual([check, node, isHint], ["node-keeps-running", 1, false]);
});

/** Node a has got a trial call, and never replies. */
async function nodesInTrial(context: TestContext) {
  const asked: number[] = [];
  const learning = new ClientCallDiscovery(
    {
      areGiven: false,
      writes: [{ kind: "http", name: "POST /put", verb: "POST", path: "/put" }],
      reads: [],
    },
    {
      ids: ["a", "b", "c"],
      watch: new TrialValueWatcher({ pass: () => 0, warn() {}, print() {} }),
      ask(node, _call, _words, signal) {
        asked.push(node);
        return new Promise((resolve) =>
          signal.addEventListener("abort", () => resolve({ kind: "unanswered" })),
        );
      },
    },
  );
  const nodes = await memoryNodes(context, {
    learning,
    perform: async () => ({ kind: "refused" }),
  });
  await elect(nodes);
  await until("a trial call", () => asked.at(0), 5);
  return { nodes, learning };
}

test("a stack trace after a trial call names that cause, and hides no later one", async (context) => {
  const { nodes, learning } = await nodesInTrial(context);
  const fail = (node: string, error: string) => {
    nodes.processesOf(node)[0]?.print("Traceback (most recent call last):");
    nodes.processesOf(node)[0]?.print(error);
  };
  context.mock.timers.enable({ apis: ["setTimeout"] });
  fail("a", "JSONDecodeError: Expecting value");
  fail("b", "KeyError: 'term'");
  learning.isPending = false;
  context.mock.timers.tick(2000);
  context.mock.timers.reset();
  fail("a", "IndexError: list index out of range");
  const { warnings } = await nodes.stop();
  assert.deepEqual(
    warnings.map(({ node, text, lastLines }) => [
      node,
      lastLines.at(-1),
      /trial calls .* may have caused the error/.test(text),
    ]),
    [
      ["a", "JSONDecodeError: Expecting value", true],
      ["b", "KeyError: 'term'", false],
      ["a", "IndexError: list index out of range", false],
    ],
  );
});

test("a death after a trial call is a hint, and that of a node without one stays an error", async (context) => {
  const { nodes } = await nodesInTrial(context);
  for (const node of ["a", "b"]) nodes.processesOf(node)[0]?.die();
  await nodes.settled();
  await nodes.stop();
  const [tried, untried] = nodes.run.history.findings;
  assert.deepEqual([tried?.certainty, untried?.certainty], ["likely", "proved"]);
  assert.match(tried?.text ?? "", /^a dies .* trial calls .* may have killed it/);
  assert.equal(untried?.text, "b dies with exit code 1");
});

test("the error of raftos in a new Python is explained once in the output, and is no warning", async (context) => {
  const nodes = await memoryNodes(context);
  for (const process of ["a", "b"].flatMap((node) => nodes.processesOf(node))) {
    process.print("Traceback (most recent call last):");
    process.print("AttributeError: module 'asyncio.futures' has no attribute 'InvalidStateError'");
  }
  const { warnings } = await nodes.stop();
  assert.deepEqual(warnings, []);
  const added = nodes.run.history.prints.all.filter(({ text }) => text.startsWith("Raft Lab: "));
  assert.equal(added.length, 1);
  assert.match(added[0]?.text ?? "", /applies an entry\. The entry is still applied/);
});

test("a script that ends without an error has not crashed, but one that dies has", async (context) => {
  const nodes = await memoryNodes(context, { isScripted: true });
  await elect(nodes);
  nodes.processesOf("a")[0]?.exit("The process ended with exit code 0.");
  nodes.processesOf("b")[0]?.die();
  await nodes.settled();
  await nodes.stop();
  assert.deepEqual(
    ["a", "b"].map((node) => nodes.run.history.view.nodes.get(node)?.life),
    [{ kind: "crashed", isScriptEnd: true }, { kind: "crashed" }],
  );
});

test("a Python in which raftos cannot start is known at once, and the run keeps the reason", async (context) => {
  const nodes = await memoryNodes(context);
  nodes
    .processesOf("a")[0]
    ?.print("TypeError: Queue.__init__() got an unexpected keyword argument 'loop'");
  assert.equal(nodes.control.cannotStart, true);
  const { warnings, missing } = await nodes.stop();
  assert.match(
    warnings[0]?.text ?? "",
    /when it starts\. raftos runs in Python 3\.9 .*python=3\.7/,
  );
  assert.match(missing[0] ?? "", /^No rule can be checked, because raftos does not start/);
});

test("a script of raftos that dies because it no longer leads gets a hint, and one that never led an error", async (context) => {
  const nodes = await memoryNodes(context);
  await elect(nodes);
  for (const process of ["a", "b"].flatMap((node) => nodes.processesOf(node))) {
    process.print("raftos.exceptions.NotALeaderException: Leader is 127.0.0.1:8002!");
    process.die();
  }
  await nodes.settled();
  await nodes.stop();
  const { findings } = nodes.run.history;
  assert.deepEqual(
    findings.map(({ certainty }) => certainty),
    ["likely", "proved"],
  );
  // A saved run lacks the last lines, and its report says why a death matters.
  const [{ details: _, ...saved } = assert.fail()] = findings;
  assert.match(detailsOf(saved), /^Raft tolerates the loss of a minority/);
});

test("a run says that a rule about messages is raftos's fault, but only with raftos", async (context) => {
  for (const isScripted of [true, false]) {
    const nodes = await memoryNodes(context, { isScripted });
    await elect(nodes);
    nodes.vote("b", "c", 1);
    nodes.heartbeat("c", "b");
    await nodes.settled();
    assert.equal((await nodes.stop()).missing.includes(raftosViolationNotice), isScripted);
    const { history, description } = nodes.run;
    assert.equal(history.findings[0]?.text.startsWith("In raftos itself: "), isScripted);
    assert.equal(
      causeHeading(description.diagnoses?.[0] ?? assert.fail()),
      isScripted ? "raftos itself broke a rule:" : "The first mistake:",
    );
  }
});

test("if all nodes end before the first message, the start fails with one reason", async (context) => {
  const nodes = await memoryNodes(context);
  for (const node of ["a", "b", "c"]) {
    nodes.processesOf(node)[0]?.print("usage: raft.py PORT");
    nodes.processesOf(node)[0]?.exit("It seems to expect other arguments.");
  }
  await assert.rejects(nodes.ended, (error) => {
    assert(error instanceof StartFailure);
    assert.equal(
      error.message,
      "None of the nodes keeps running. a has ended by itself. It seems to expect other arguments. Its last lines:\n  usage: raft.py PORT",
    );
    return true;
  });
  assert.deepEqual(nodes.warnings, []);
  assert(nodes.wire.isClosed);
});

test("the start also fails if the nodes end seconds apart", async (context) => {
  context.mock.timers.enable({ apis: ["setTimeout"] });
  const nodes = await memoryNodes(context);
  nodes.processesOf("b")[0]?.exit("Its port seems to be taken.");
  await nodes.settled();
  context.mock.timers.tick(5000);
  assert.equal(nodes.warnings.length, 1);
  for (const node of ["a", "c"]) nodes.processesOf(node)[0]?.exit("It has no peers.");
  await assert.rejects(nodes.ended, /b has ended by itself\. Its port/);
});

test("what a process still sends after its crash is lost, and is not in the run", async (context) => {
  const nodes = await memoryNodes(context);
  await nodes.perform({ kind: "crash", node: "a" });
  assert.equal(nodes.heartbeat("a", "b").fate, "lost");
  assert.equal((await nodes.stop()).messages, 0);
});

test("if only one node cannot start, the others run on, and its reason is not lost", async (context) => {
  const nodes = await memoryNodes(context);
  nodes.processesOf("b")[0]?.exit("The program was not found.", "failed");
  await nodes.settled();
  assert(nodes.control.isUp("a"));
  const { warnings } = await nodes.stop();
  assert.equal(warnings[0]?.text, "b could not start. The program was not found.");
});

test("silence is no all-clear: the user gets the wire's advice", async (context) => {
  const nodes = await memoryNodes(context, { limits: { silenceMillis: 1 } });
  nodes.processesOf("b")[0]?.print("waiting for peers");
  await until("a warning", () => nodes.warnings[0]);
  const { warnings, missing } = await nodes.stop();
  assert.deepEqual(
    warnings.map(({ kind, lastLines }) => [kind, lastLines]),
    [["silent", ["waiting for peers"]]],
  );
  assert.match(warnings[0]?.text ?? "", /^Raft Lab has seen no message.*Say hello first\.$/);
  assert.match(missing[0] ?? "", /^No rule can be checked/);
});

test("a wire's warning is told once for each topic and node", async (context) => {
  const { router, warnings } = await memoryNodes(context);
  for (const node of [0, 0, 1]) router.warn(node, "garbage", "That is no message.");
  assert.deepEqual(
    warnings.map(({ node }) => node),
    ["a", "b"],
  );
});

test("a saved run has version 4, and opens with its events, findings, diagnoses and gaps", async (context) => {
  const nodes = await memoryNodes(context, {
    perform: async (node) => (node === 0 ? { kind: "ok" } : { kind: "refused", leader: 0 }),
  });
  await elect(nodes);
  nodes.processesOf("a")[0]?.print("I lead");
  await nodes.perform({ kind: "submit", node: "b", command: '{"x": 1}' });
  await nodes.perform({ kind: "crash", node: "c" });
  await nodes.perform({ kind: "restart", node: "c" });
  nodes.vote("b", "c", 1);
  await nodes.stop();
  const folder = await mkdtemp(join(tmpdir(), "raft-lab-own-"));
  context.after(() => rm(folder, { recursive: true }));
  const path = join(folder, "run.rafttrace");
  await saveRun(nodes.run.history, path, runMetadataOf(nodes.run));

  assert((await readFile(path, "utf8")).startsWith('{"rafttrace":4}\n'));
  const opened = await openRun(path);
  assert(opened.kind === "run" && opened.problem === null);
  const kept = ({
    description: { about, diagnoses, missing },
    history,
    members,
  }: typeof opened.run | typeof nodes.run) => ({
    about,
    diagnoses,
    missing,
    members,
    events: history.count,
    findings: history.findings.map(({ rule, text, at }) => [rule, text, at]),
  });
  const before = kept(nodes.run);
  assert.deepEqual(kept(opened.run), before);
  assert.deepEqual(before.about, { kind: "ownNodes", name: "lab", wire: "memory" });
  assert.equal(before.diagnoses?.[0]?.cause?.check, "one-vote-per-term");
  assert((before.missing?.length ?? 0) > 0);
});

test("a traceback is told if the process lives on, unless the network has caused it", async (context) => {
  const nodes = await memoryNodes(context);
  await elect(nodes);
  const frames = ["Traceback (most recent call last):", '  File "peer.py", line 7, in tick'];
  const print = (node: string, ...lines: string[]) => {
    for (const line of lines) nodes.processesOf(node)[0]?.print(line);
  };
  print("a", ...frames, "BrokenPipeError: [Errno 32]", ...frames, "KeyError: 'x'", "still here");
  print("b", ...frames, "KeyError: 'y'");
  nodes.processesOf("b")[0]?.exit("The process ended with exit code 1.");
  print("c", 'Exception in thread "timer" java.lang.NullPointerException');
  await nodes.settled();
  await nodes.stop();
  assert.deepEqual(
    nodes.warnings.map(({ kind, node, lastLines }) => [kind, node, lastLines.at(-1)]),
    [
      ["exited", "b", "KeyError: 'y'"],
      ["traceback", "a", "KeyError: 'x'"],
      ["traceback", "c", 'Exception in thread "timer" java.lang.NullPointerException'],
    ],
  );
});
