/** Records the stand-in lab once, and reads its records again in any disguise. No Go is built for a disguise. */
import assert from "node:assert/strict";
import { mkdtemp, readFile, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { getOrInsert } from "../../../../src/platform/index.ts";
import type { Finding } from "../../../../src/rules/index.ts";
import { isAboutSafety } from "../../../../src/features/message-checks/observed/index.ts";
import { BuildCache, findGo, findLab } from "../../../../src/features/go-lab/index.ts";
import { RecordingReader } from "../../../../src/features/go-lab/recording/recording-reader.ts";
import { GobDecoder } from "../../../../src/features/go-lab/records/gob.ts";
import { RecordDecoder, type RawRecord } from "../../../../src/features/go-lab/records/records.ts";
import { runSeed } from "../../../../src/features/go-lab/running/virtual-program.ts";
import {
  isFields,
  type FieldValue,
} from "../../../../src/features/message-checks/translation/index.ts";
import type {
  Body,
  Disguise,
  DisguisedCall,
  PaperEntry,
} from "../../message-checks/support/disguise.ts";
import { encodeGob } from "../support/encode-gob.ts";

export interface LabRun {
  readonly test: string;
  /** The rule that the Raft breaks; empty for the correct one. */
  readonly bug: string;
  readonly records: readonly RawRecord[];
}

/** They have elections, lost messages, conflicts, restarts and snapshots. */
const rightTests = [
  "TestRejoin2B",
  "TestRestart2C",
  "TestSnapshot2D",
  "TestBehind2B",
  "TestManyElections2A",
  "TestOldEntry2C",
];

const bugs = {
  "one-vote-per-term": "TestManyElections2A",
  "vote-is-saved": "TestBasicAgree2B",
  "vote-for-up-to-date-log": "TestBehind2B",
  "old-terms-are-refused": "TestRejoin2B",
  "term-survives-crash": "TestRestart2C",
  "leader-has-majority": "TestBehind2B",
  "conflict-is-removed": "TestRejoin2B",
  "late-request-keeps-log": "TestManyCommands2C",
  "entries-are-saved": "TestBasicAgree2B",
  "majority-holds-committed": "TestBasicAgree2B",
};

/** Only the test with many commands has more. */
const maxRecords = 4000;

/** For a bug, it takes the first seed in which the rules see it without a disguise. */
export async function recordLabRuns(): Promise<{ right: LabRun[]; wrong: LabRun[] }> {
  const go = (await findGo())?.path ?? assert.fail("there is no Go on this machine");
  const lab = (await findLab(join(import.meta.dirname, "lab", "raft"))) ?? assert.fail("no lab");
  const [builds, folder] = [new BuildCache(), await mkdtemp(join(tmpdir(), "raft-lab-disguises-"))];
  try {
    const build = await builds.virtualFor(lab, { folder: lab.folder, run: ".", go });
    assert(build.kind === "ready", JSON.stringify(build));
    const record = async (test: string, bug: string, number: number): Promise<LabRun> => {
      const path = join(folder, "recording");
      await writeFile(path, "");
      const environment = { RAFT_BREAK: bug, RAFTLAB_RECORDING: path, RAFTLAB_LIMIT: "16000000" };
      const config = { environment, signal: undefined, onOutput() {} };
      await runSeed(build.program, lab, { number, faults: "own", test }, folder, config);
      const records = [...new RecordDecoder().take(await readFile(path))];
      return { test, bug, records: records.slice(0, maxRecords) };
    };
    const runs = { right: new Array<LabRun>(), wrong: new Array<LabRun>() };
    for (const test of rightTests) runs.right.push(await record(test, "", 1));
    for (const [bug, test] of Object.entries(bugs)) {
      let run = await record(test, bug, 1);
      for (let seed = 2; !verdictOn(run).errors.some(({ code }) => code === bug); seed++) {
        assert(seed <= 60, `no seed shows ${bug}`);
        run = await record(test, bug, seed);
      }
      runs.wrong.push(run);
    }
    return runs;
  } finally {
    await builds.close();
    await rm(folder, { recursive: true, force: true });
  }
}

/**
 * `gaps` is empty only if all rules of safety have checked the whole run and could have given an error: none is
 * listed as not checked, no assumption is left a guess, and no sentence says that a rule cannot be checked.
 */
export function verdictOn(run: LabRun, disguise?: Disguise) {
  const findings: Finding[] = [];
  const onFinding = (finding: Finding) => void findings.push(finding);
  const reader = new RecordingReader({ onEvent() {}, onFinding, verdictOf: () => "" });
  const records = disguise === undefined ? run.records : disguised(run, disguise);
  for (const record of records) reader.takeRecord(record);
  reader.end(null);
  const { unjudged, guesses, exercised } = reader.coverage;
  const gaps = [
    ...unjudged.filter(({ rules }) => rules.some((rule) => isAboutSafety({ rule }))),
    ...guesses,
  ].map(({ text }) => text);
  gaps.push(...reader.missing.filter((sentence) => sentence.includes("cannot be checked")));
  if (exercised.leaderships === 0) gaps.push("No leader was seen.");
  const errors = findings.filter(({ certainty }) => certainty === "proved");
  return { errors, hints: findings.filter((each) => !errors.includes(each)), gaps };
}

const decoded = new WeakMap<RawRecord, readonly FieldValue[]>();
const decoder = new GobDecoder();

function valuesOf(record: Extract<RawRecord, { readonly data: unknown }>): readonly FieldValue[] {
  const values = decoded.get(record) ?? decoder.values({ ...record.data, stream: "" }) ?? [];
  decoded.set(record, values);
  return values;
}

function bodyOf(record: Extract<RawRecord, { readonly data: unknown }>): Body {
  const [body] = valuesOf(record);
  return isFields(body) ? body : {};
}

function entriesIn(value: FieldValue | undefined): readonly PaperEntry[] {
  return Array.isArray(value) ? value : [];
}

/** An added call has the id of its original, plus a multiple of this. */
const idStep = 1_000_000;

/** An added call is sent, delayed and lost together with its original. */
function* disguised({ records }: LabRun, disguise: Disguise): Generator<RawRecord, void> {
  const { body, damage } = disguise.variants;
  const encoded = new Map<string, Buffer>();
  const blobOf = (stream: string, values: readonly FieldValue[], at: number, isBody = true) => {
    const isUntyped = isBody && body === "untyped";
    const whole = getOrInsert(encoded, JSON.stringify(values), () => encodeGob(values, isUntyped));
    const isDamaged = damage === "some" && disguise.happens(`damage ${at}`) < 0.03;
    const bytes = isDamaged ? whole.subarray(0, -2) : whole;
    return { stream, number: 0, bytes, runs: [0, bytes.length] };
  };
  const commands = new Map<string, FieldValue>();
  const ends = new Map<number, readonly string[]>();
  const open = new Map<
    number,
    { forth: readonly DisguisedCall[]; back: readonly DisguisedCall[]; end: string }
  >();
  for (const [at, record] of records.entries()) {
    const { process, micros } = record;
    if (record.kind === "node") ends.set(record.node, record.ends);
    if (record.kind === "saved") {
      const [term, vote, list, start] = valuesOf(record);
      const state = {
        term: Number(term),
        vote: Number(vote),
        log: entriesIn(list),
        start: Number(start),
      };
      for (const [location, { Term, Command }] of state.log.entries()) {
        if (Command !== null) commands.set(`${state.start + location} ${Term}`, Command);
      }
      yield { ...record, data: blobOf(record.data.stream, disguise.saved(state), at, false) };
    } else if (record.kind === "call") {
      const args = bodyOf(record);
      const methods = ["RequestVote", "AppendEntries", "InstallSnapshot"] as const;
      const method = methods.find((each) => record.method.endsWith(each)) ?? assert.fail();
      const Term = Number(args["PrevLogTerm"]);
      const Command = commands.get(`${Number(args["PrevLogIndex"])} ${Term}`) ?? null;
      const calls = disguise.calls(method, args, { Term, Command });
      open.set(record.id, { ...calls, end: record.end });
      for (const [location, { method: own, request }] of calls.forth.entries()) {
        const data = blobOf(record.data.stream, [request], at);
        yield { ...record, id: record.id + location * idStep, method: `Raft.${own}`, data };
      }
    } else if (record.kind === "arrived") {
      const { forth = [] } = open.get(record.id) ?? {};
      // The added handlers run just after the reply, so that they overlap with no other one.
      if (forth.length > 0) yield { ...record, id: record.id + mainLocationIn(forth) * idStep };
    } else if (record.kind === "answered") {
      const { forth = [], back = [], end = "" } = open.get(record.id) ?? {};
      const main = mainLocationIn(forth);
      const config = [...forth.entries()].toSorted(
        ([one], [other]) => Number(other === main) - Number(one === main),
      );
      for (const [location, call] of config) {
        const id = record.id + location * idStep;
        if (location !== main) yield { process, micros, kind: "arrived", id };
        const data = record.isOk ? blobOf("", [call.reply(bodyOf(record))], at) : record.data;
        yield { ...record, id, data };
      }
      const [from = 0, to = 0] = end.split("-").map(Number);
      for (const { method, request } of back) {
        const [id, data] = [-record.id, blobOf("back", [request], at)];
        const own = { method: `Raft.${method}`, end: ends.get(to)?.[from] ?? "" };
        yield { process, micros, kind: "call", id, data, ...own };
        yield { process, micros, kind: "returned", id, isOk: false };
      }
    } else if (record.kind === "returned") {
      for (const location of open.get(record.id)?.forth.keys() ?? []) {
        yield { ...record, id: record.id + location * idStep };
      }
    } else yield record;
  }
}

function mainLocationIn(calls: readonly DisguisedCall[]): number {
  return calls[0]?.isTrial === true ? 1 : 0;
}
