import assert from "node:assert/strict";
import { test } from "node:test";
import { parseFaultScript, scriptText } from "../../../../../src/features/go-lab/request/script.ts";
import type { PlayedRound, Round } from "../../../../../src/features/go-lab/short/play-rounds.ts";
import { shrinkRound } from "../../../../../src/features/go-lab/short/shrink-round.ts";

/** This Raft fails at a restart after a commit. With the seed 1, any restart is enough. */
function played({ number, script }: Round): PlayedRound {
  const hasFailed = scriptText(script).includes(number === 1 ? "R" : "cR");
  const lines = [{ kind: "step", time: 0, steps: script.length, text: "" }];
  const trace = { end: hasFailed ? "hang" : "passed", lines, faults: 1, requests: 1 } as const;
  return { number, script, trace, violation: hasFailed ? "hang" : "", mismatch: "" };
}

function play(rounds: readonly Round[]) {
  const all = rounds.map(played);
  const last = all.findIndex(({ violation }) => violation !== "");
  return Promise.resolve(last === -1 ? all : all.slice(0, last + 1));
}

async function shrunk(text: string): Promise<string> {
  const found = played({ number: 1, script: parseFaultScript(text) ?? assert.fail(text) });
  return scriptText((await shrinkRound(found, play, Infinity))?.script ?? []);
}

test("shrinking keeps a step without which only a lucky seed fails", async () => {
  assert.equal(await shrunk("N3wS1cRHa"), "N3cR");
});

test("a script that needs luck anyway is still shrunk", async () => {
  assert.equal(await shrunk("N3wS1RHa"), "N3R");
});
