/**
 * The debug adapter with a real Delve, on the stand-in lab. `RAFT_LAB_LAYOUT` chooses another edition: `servers`
 * (2026), `relative` (2020) or `gopath` (2018).
 */
import assert from "node:assert/strict";
import { spawn } from "node:child_process";
import { once } from "node:events";
import { appendFile, mkdir, mkdtemp, readdir, readFile } from "node:fs/promises";
import { realpath, rename, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { after, before, test, type TestContext } from "node:test";
import { pathToFileURL } from "node:url";
import { DebugConsoleOutput } from "../../../../src/features/go-lab/debugging/debug-console-output.ts";
import { buildForDebugger } from "../../../../src/features/go-lab/debugging/debug-program.ts";
import { StopInspector } from "../../../../src/features/go-lab/debugging/stop-inspector.ts";
import { TimeTravelNavigator } from "../../../../src/features/go-lab/debugging/time-travel-navigator.ts";
import {
  BuildCache,
  findDelve,
  findGo,
  lastWriteRequest,
  locationOfDiagnosis,
  locationOfMoment,
  type DebugLaunch,
  type DebugLocation,
} from "../../../../src/features/go-lab/index.ts";
import { shortTestSeed } from "../../../../src/features/go-lab/request/seed.ts";
import type { TraceEvent } from "../../../../src/trace/index.ts";
import { DebugDriver, recordedSeed, type ObservedStop } from "../support/debug-driver.ts";
import { until } from "../../../support/until.ts";
import { changedLab } from "./changed-lab.ts";
import { serversLab } from "./servers-lab.ts";

const layout = process.env["RAFT_LAB_LAYOUT"] ?? "module";
const seed = { number: 1, faults: "own", test: "TestRestart2C" } as const;
const builds = new BuildCache();
let [root, source, temporary, code] = ["", "", "", ""];
let launch: Omit<DebugLaunch, "location">;
let plain: Awaited<ReturnType<typeof recordedSeed>>;

const additions = `
	println := os.Stdout.WriteString
	println("an election\\n")
	if broken == "panics" && rf.currentTerm == 2 {
		rf.termAt(rf.last() + 7)
	}
	for broken == "spins" {
	}`;

before(async () => {
  const go = (await findGo()) ?? assert.fail("there is no Go on this machine");
  const delve = await findDelve(go);
  if (delve.kind !== "found") assert.fail(delve.text);
  const folder = await laidOutLab();
  source = join(folder, "raft.go");
  code = (await readFile(source, "utf8")).replace("\trf.currentTerm++", `$&${additions}`);
  await writeFile(source, code);
  launch = { folder, go: go.path, delve: delve.path, seed };
  plain = await recordedSeed(launch, builds);
  // Every process of a session names this folder, in its parameters or in its environment.
  temporary = process.env["TMPDIR"] = await realpath(await mkdtemp(join(tmpdir(), "raft-lab-")));
});

after(async () => {
  await builds.close();
  for (const each of [root, temporary]) await rm(each, { recursive: true, force: true });
});

async function laidOutLab(): Promise<string> {
  root = layout === "servers" ? await serversLab() : await changedLab([], []);
  if (layout === "servers") return join(root, "raft1");
  if (layout === "module") return join(root, "raft");
  await mkdir(join(root, "src"));
  for (const name of ["labgob", "labrpc", "raft"]) {
    await rename(join(root, name), join(root, "src", name));
    for (const file of await readdir(join(root, "src", name))) {
      const path = join(root, "src", name, file);
      const prefix = layout === "relative" ? '"../' : '"';
      await writeFile(path, (await readFile(path, "utf8")).replaceAll('"standin/', prefix));
    }
  }
  await rm(join(root, "go.mod"));
  return join(root, "src", "raft");
}

async function session(t: TestContext, location: DebugLocation | undefined, bug = "") {
  assert(location !== undefined);
  const driver = new DebugDriver({ ...launch, location, environment: { RAFT_BREAK: bug } });
  t.after(() => driver.close());
  await driver.launch();
  return driver;
}

const lineOf = (piece: string) => code.slice(0, code.indexOf(piece)).split("\n").length;
const textAt = (line = 0) => code.split("\n")[line - 1]?.trim() ?? "";
const textOf = (stop: ObservedStop | undefined) => textAt(stop?.frames[0]?.line);

function eventOf(isWanted: (event: TraceEvent) => boolean): TraceEvent {
  const { history } = plain;
  return history.events(0, history.count).findLast(isWanted) ?? assert.fail("no such event");
}

function isGrant(event: TraceEvent): boolean {
  if (event.kind !== "sent" || event.message.kind !== "RequestVoteReply") return false;
  return (
    event.original?.fields.some(([name, value]) => name === "VoteGranted" && value === "true") ===
    true
  );
}

const locationOfGrant = () => locationOfMoment(plain.history, eventOf(isGrant).seq + 1);

/** The processes and temporary folders of sessions. */
async function leftovers(): Promise<readonly string[]> {
  const found = await readdir(temporary);
  for (const id of await readdir("/proc")) {
    const read = (file: string) => readFile(`/proc/${id}/${file}`, "utf8").catch(() => "");
    const [command, environment] = [await read("cmdline"), await read("environ")];
    if ((command + environment).includes(join(temporary, "raft-lab-debug-")))
      found.push(command.replaceAll("\0", " "));
  }
  return found;
}

/** A guard ends a moment after it was released. */
const nothingIsLeft = () =>
  until("nothing is left", async () => (await leftovers()).length === 0 || undefined);

test("steps, steps back, breakpoints and a pause leave the run as it is, and nothing behind", async (t) => {
  const files = await readdir(root, { recursive: true });
  const driver = await session(t, locationOfGrant());
  const first = driver.stop;
  assert.equal(first.thread, `node ${first.node} · RequestVote`);
  assert.deepEqual([first.frames[0]?.source.path, first.difference], [source, null]);
  assert.equal(first.frames[0]?.line, lineOf("func (rf *Raft) RequestVote") + 1);
  const locals = (await driver.variables()).variables.map(({ name }) => name);
  assert.deepEqual(locals, ["rf", "args", "reply"]);
  const { threads } = await driver.request("threads");
  for (const { name } of threads) assert.match(name, /^node \d · \w+$/);
  const ticker = threads.find(({ name }) => name === "node 0 · tick");
  const { stackFrames } = await driver.request("stackTrace", { threadId: ticker?.id });
  assert.deepEqual(
    stackFrames.map(({ name }) => name),
    ["tick"],
  );

  await driver.move("next");
  assert.equal(textOf(await driver.move("next")), "isOld := rf.adopt(args.Term)");
  const inside = await driver.move("stepIn");
  assert.deepEqual(
    inside?.frames.slice(0, 2).map(({ name }) => name),
    ["adopt", "RequestVote"],
  );
  assert.equal(textOf(await driver.move("stepOut")), "reply.Term = rf.currentTerm");
  const look = async () => {
    const { location, statement, threadId } = driver.stop;
    const values = await driver.value("rf.currentTerm*100 + rf.votedFor*10 + args.CandidateId");
    return { location, statement, threadId, values };
  };
  const there = await look();
  assert.equal(textOf(await driver.move("stepBack")), "isOld := rf.adopt(args.Term)");
  await driver.move("next");
  assert.deepEqual(await look(), there);
  await driver.move("stepOut");
  assert.deepEqual(
    [driver.stop.threadId, await driver.value("reply.VoteGranted")],
    [first.threadId, "true"],
  );

  assert.equal(textOf(await driver.move("stepBack")), "reply.VoteGranted = true");
  assert.equal(await driver.value("reply.VoteGranted"), "false");

  const line = lineOf("rf.role, rf.votedFor = candidate");
  await driver.setBreakpoints(source, [{ line, condition: "rf.currentTerm == 2" }]);
  assert.equal((await driver.move("reverseContinue"))?.reason, "breakpoint");
  assert.deepEqual(
    [driver.stop.location, await driver.value("rf.currentTerm")],
    [`raft.go:${line}`, "2"],
  );
  await driver.setBreakpoints(source, [{ line, condition: "rf.currentTerm == 4" }]);
  await driver.move("continue");
  assert.deepEqual(
    [driver.stop.location, await driver.value("rf.currentTerm")],
    [`raft.go:${line}`, "4"],
  );

  // The tests of a condition slow the run down, so that it cannot end before the pause.
  await driver.setBreakpoints(source, [
    { line: lineOf("return rf.start + len"), condition: "false" },
  ]);
  const late = { ...(await driver.variables()), frameId: driver.stop.frames[0]?.id };
  const running = driver.move("continue");
  // Late questions about the last stop get no error, which the editor would show as a variable.
  assert.deepEqual((await driver.request("scopes", late)).scopes, []);
  assert.deepEqual((await driver.request("variables", late)).variables, []);
  await driver.request("pause");
  assert.equal((await running)?.reason, "pause");
  await driver.setBreakpoints(source, []);
  assert.equal(await driver.move("continue"), undefined);
  assert.notEqual(plain.schedule, "");
  assert.equal(driver.schedule, plain.schedule);
  assert.equal(driver.prints, plain.output.slice(0, plain.output.lastIndexOf("ok  \t")));
  await driver.close();
  await nothingIsLeft();
  assert.deepEqual(await readdir(root, { recursive: true }), files);
});

test("the last write leads from a value to its line, and a value set by hand or an edit is another run", async (t) => {
  const driver = await session(t, locationOfGrant());
  const { node } = driver.stop;
  await assert.rejects(driver.lastWrite("args.Term"), /needs a field of your Raft/);
  await assert.rejects(driver.value("rf.last()"), /cannot call functions/);
  // The node has restarted, and has read its log from the disk.
  assert.equal(textOf(await driver.lastWrite("(*rf).log[1].Term")), "d.Decode(&rf.log)");
  assert.equal(textOf(await driver.lastWrite("log")), "rf.log = nil");
  assert.equal(driver.stop.node, node);
  assert.match(driver.notes, /This statement changes log from 1 item to 0 items/);

  const line = lineOf("for n := rf.last(); n > max");
  await driver.setBreakpoints(source, [
    { line, condition: "i == 1 && rf.matchIndex[1] > 0 || i == 2 && rf.me == 1" },
  ]);
  await driver.move("continue");
  const wanted = await driver.value("rf.nextIndex[i]");
  assert.match(textOf(await driver.lastWrite("rf.nextIndex[i]")), /^rf\.nextIndex\[i\]/);
  assert.notEqual(await driver.value("rf.nextIndex[i]"), wanted);
  await driver.move("next");

  const term = await driver.value("rf.currentTerm");
  const { variablesReference } = await driver.variables("rf");
  await driver.request("setVariable", { variablesReference, name: "currentTerm", value: "77" });
  assert.deepEqual(
    [await driver.value("rf.currentTerm"), driver.messages?.difference],
    ["77", "valueSet"],
  );
  assert.equal((await driver.move("stepBack"))?.difference, null);
  assert.equal(await driver.value("rf.currentTerm"), term);

  t.after(() => writeFile(source, code));
  await appendFile(source, "// An edit.\n");
  const { statement } = driver.stop;
  const back = driver.move("stepBack");
  await driver.request("cancel", { progressId: "any" });
  assert.deepEqual([(await back)?.statement, driver.stop.difference], [statement, "codeEdited"]);
  assert.equal(await driver.value("rf.currentTerm"), term);

  const search = driver.request(lastWriteRequest, { expression: "rf.votedFor" });
  await driver.request("cancel", { progressId: "any" });
  await assert.doesNotReject(search);
  await driver.setBreakpoints(source, []);
  assert.equal((await driver.move("reverseContinue"))?.thread, "node 0 · Make");
});

test("the stop for an event is in its node and its handler, and goes on to a line of a diagnosis in that step", async (t) => {
  const { signal } = new AbortController();
  const folder = await mkdtemp(join(temporary, "places-"));
  const built = await buildForDebugger(
    { ...launch, location: { kind: "start" } },
    folder,
    signal,
    () => {},
  );
  const traveller = new TimeTravelNavigator(
    built,
    new DebugConsoleOutput(
      () => {},
      () => {},
    ),
  );
  t.after(() => traveller.keepOnly().then(() => rm(folder, { recursive: true })));
  const arrivalOf = (kind: string) => (event: TraceEvent) =>
    event.kind === "received" && plain.history.journey(event.id)?.message.kind === kind;
  const cases: readonly [(event: TraceEvent) => boolean, string, string][] = [
    [arrivalOf("AppendEntries"), "AppendEntries", "rf.mu.Lock()"],
    [arrivalOf("RequestVoteReply"), "elect", "rf.mu.Lock()"],
    [
      (each) => each.kind === "sent" && each.message.kind === "AppendEntries",
      "send",
      "reply := AppendEntriesReply{}",
    ],
    [({ kind }) => kind === "printed", "tick", "rf.mu.Lock()"],
    [({ kind }) => kind === "applied", "apply", "continue"],
    [({ kind }) => kind === "appeared", "Make", textAt(lineOf("rf := &Raft{"))],
  ];
  for (const [isWanted, job, text] of cases) {
    const event = eventOf(isWanted);
    const result = await traveller.begin(
      locationOfMoment(plain.history, event.seq + 1) ?? assert.fail(job),
      signal,
    );
    assert(result.kind === "stopped");
    const stop = new StopInspector(result.run, result.halt, built.program.statements);
    const thread = stop.threads.find(({ id }) => id === result.halt.thread.serial);
    const [top] = (await stop.stack(undefined, 0, 1)).stackFrames;
    assert.deepEqual(
      [thread?.name, textAt(top?.line)],
      [`node ${event.node?.slice(1)} · ${job}`, text],
    );
    if (event.kind === "sent")
      assert.equal(`n${(await stop.evaluate("i", top?.id)).result}`, event.message.to);
    await traveller.keepOnly();
  }
  // The node runs the second line, too, but in other steps.
  const [grant, elsewhere] = [lineOf("reply.VoteGranted = true"), lineOf("rf := &Raft{")];
  const stopFor = async (line: number, isAssignment = false) => {
    const shown = { file: "raft.go", line, precision: "probable", isAssignment } as const;
    const result = await traveller.begin(
      { ...(locationOfGrant() ?? assert.fail()), shown },
      signal,
    );
    await traveller.keepOnly();
    assert(result.kind === "stopped");
    return [built.program.statements[result.halt.site]?.line, result.warning];
  };
  assert.deepEqual(await stopFor(grant), [grant, undefined]);
  assert.deepEqual(await stopFor(elsewhere, true), [elsewhere, undefined]);
  const node = eventOf(isGrant).node?.slice(1);
  assert.deepEqual(await stopFor(elsewhere), [
    lineOf("func (rf *Raft) RequestVote") + 1,
    `The debugger has not stopped at raft.go:${elsewhere}, because that line does not run on node ${node} in the step that shows the mistake.`,
  ]);
  const start = await traveller.begin({ kind: "start" }, signal);
  assert(start.kind === "stopped");
  assert.equal(built.program.statements[start.halt.site]?.line, lineOf("rf := &Raft{"));
  assert.equal(
    locationOfMoment(plain.history, eventOf(({ kind }) => kind === "linkCut").seq + 1),
    undefined,
  );
});

test("the diagnosis of a panic stops at its line, and so does a run that goes on to the panic", async (t) => {
  const { history, diagnoses } = await recordedSeed(
    { ...launch, environment: { RAFT_BREAK: "panics" } },
    builds,
  );
  const driver = await session(
    t,
    diagnoses[0] && locationOfDiagnosis(history, diagnoses[0]),
    "panics",
  );
  assert.equal(driver.stop.location, `raft.go:${diagnoses[0]?.cause?.places[0]?.line}`);
  assert.equal(textOf(driver.stop), "rf.termAt(rf.last() + 7)");
  const panic = await driver.move("continue");
  assert.deepEqual([panic?.reason, await driver.value("index - len(rf.log)")], ["exception", "6"]);
  assert.deepEqual(
    panic?.frames.map(({ name }) => name),
    ["termAt", "elect", "tick"],
  );
  assert.match(driver.prints, /panic: runtime error: index out of range/);
});

test("the diagnosis of a wrong leader stops at its line after the vote, and not at its first heartbeat", async (t) => {
  const environment = { RAFT_BREAK: "leader-has-majority" };
  const electionsSeed = { ...seed, test: "TestManyElections2A" };
  const { history, diagnoses } = await recordedSeed(
    { ...launch, seed: electionsSeed, environment },
    builds,
  );
  const diagnosis = diagnoses[0] ?? assert.fail("no diagnosis");
  const location = locationOfDiagnosis(history, diagnosis);
  const driver = new DebugDriver({ ...launch, seed: electionsSeed, location, environment });
  t.after(() => driver.close());
  const stop = await driver.launch();
  assert.deepEqual(
    [stop.thread, stop.location, textOf(stop), await driver.value("reply.VoteGranted")],
    [
      `node ${diagnosis.cause?.node} · elect`,
      `raft.go:${diagnosis.cause?.places[0]?.line}`,
      "rf.role = leader",
      "false",
    ],
  );
  assert.doesNotMatch(driver.notes, /has not stopped/);
});

test("a loop without statements can be paused, and if we are killed in it, nothing is left", async (t) => {
  const driver = pathToFileURL(join(import.meta.dirname, "../support/debug-driver.ts")).href;
  const config = { ...launch, location: { kind: "start" }, environment: { RAFT_BREAK: "spins" } };
  const script = `
    const driver = new (await import(${JSON.stringify(driver)})).DebugDriver(${JSON.stringify(config)});
    await driver.launch();
    await driver.setBreakpoints(${JSON.stringify(source)}, [{ line: ${lineOf('for broken == "spins"')} }]);
    await driver.move("continue");
    const running = driver.move("continue");
    await driver.request("pause");
    const { location } = await running;
    await driver.request("continue");
    await driver.request("setBreakpoints", { source: { path: "" } });
    console.log(location);`;
  const child = spawn(process.execPath, ["--input-type=module", "-e", script], {
    stdio: ["ignore", "pipe", "inherit"],
  });
  t.after(() => child.kill("SIGKILL"));
  const [said] = await Promise.race([once(child.stdout, "data"), once(child, "exit")]);
  assert.equal(String(said).trim(), `raft.go:${lineOf('for broken == "spins"')}`);
  assert((await leftovers()).some((line) => line.includes(".test -test.")));
  child.kill("SIGKILL");
  await nothingIsLeft();
});

test("the debugger stops at the line of a mistake in a seed of our own short test", async (t) => {
  const environment = { RAFT_BREAK: "one-vote-per-term" };
  const short = { ...launch, environment, seed: shortTestSeed(1, "N3vL2ww") };
  const { history, diagnoses } = await recordedSeed(short, builds);
  const [diagnosis = assert.fail("no diagnosis")] = diagnoses;
  const location = locationOfDiagnosis(history, diagnosis) ?? assert.fail("no place");
  const driver = new DebugDriver({ ...short, location });
  t.after(() => driver.close());
  await driver.launch();
  const { frames, difference } = driver.stop;
  assert.deepEqual(
    [frames[0]?.name, frames[0]?.line, difference],
    ["RequestVote", diagnosis.cause?.places[0]?.line, null],
  );
});
