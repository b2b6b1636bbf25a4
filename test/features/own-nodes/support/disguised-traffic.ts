/** Gives the reader of own nodes the messages of a run in a disguise, as a wire would. No process starts. */
import { isAboutSafety } from "../../../../src/features/message-checks/observed/index.ts";
import { ScriptedMessages } from "../unit/message-reading/scripted-messages.ts";
import { Disguise, type Body, type DisguisedCall } from "../../message-checks/support/disguise.ts";
import {
  messageBugs,
  messageRun,
  type CallStep,
  type MessageBug,
  type PaperCall,
} from "./message-runs.ts";

/**
 * `messages`: as on Maelstrom's wire, a reply is a message with its own type, and half of the programs do not
 * say which request it answers. `calls`: as with HTTP, a reply has the path of its request, and is tied to it.
 */
export const disguisedWires = ["messages", "calls"] as const;
type DisguisedWire = (typeof disguisedWires)[number];

/**
 * `gaps` is empty only if all rules of safety have checked the whole run and could have given an error: none is
 * listed as not checked, and no assumption is left a guess.
 */
export function checkDisguisedTraffic(
  steps: readonly CallStep[],
  wire: DisguisedWire,
  disguise: Disguise,
) {
  const talk = new ScriptedMessages();
  play(steps, wire, disguise, talk);
  talk.reader.end();
  const { unjudged, guesses, exercised } = talk.reader.coverage;
  const hindered = unjudged.filter(({ rules }) => rules.some((rule) => isAboutSafety({ rule })));
  const gaps = [...hindered, ...guesses].map(({ text }) => text);
  if (exercised.leaderships === 0) gaps.push("No leader was seen.");
  const errors = talk.findings.filter(({ certainty }) => certainty === "proved");
  return { errors, hints: talk.findings.filter((each) => !errors.includes(each)), gaps };
}

const planted = new Map<MessageBug, readonly CallStep[]>();

/** The bug of this seed, in the first run in which the rules see it without a disguise. */
export function runWithInjectedBug(seed: number): { bug: MessageBug; steps: readonly CallStep[] } {
  const bug = messageBugs[seed % messageBugs.length] ?? messageBugs[0];
  for (let run = 1; run <= 300; run++) {
    const steps = planted.get(bug) ?? messageRun(run, bug);
    const shows = () =>
      checkDisguisedTraffic(steps, "calls", new Disguise(0, {})).errors.some(
        ({ rule }) => rule === bug,
      );
    if (!planted.has(bug) && !shows()) continue;
    planted.set(bug, steps);
    return { bug, steps };
  }
  throw new Error(`no run shows ${bug}`);
}

function play(
  steps: readonly CallStep[],
  wire: DisguisedWire,
  disguise: Disguise,
  talk: ScriptedMessages,
): void {
  const { body, damage } = disguise.variants;
  const isTied = wire === "calls" || disguise.happens("in_reply_to") < 0.5;
  let sent = 0;
  const send = (from: number, to: number, method: string, fields: Body, replyTo?: number) => {
    const isDamaged = damage === "some" && disguise.happens(`damage ${sent++}`) < 0.03;
    const type = replyTo === undefined ? method : `${method}Reply`;
    const name = wire === "calls" ? `/raft/${method}` : body === "untyped" ? "message" : type;
    const untyped = wire === "calls" ? JSON.stringify(fields) : { rpc: type, ...fields };
    const values = isDamaged ? "(40 bytes)" : body === "untyped" ? untyped : fields;
    return talk.send(from, to, name, values, isTied ? replyTo : undefined);
  };
  /** An added call is sent, delayed and lost together with its original. */
  const open = new Map<
    PaperCall,
    { ids: number[]; forth: readonly DisguisedCall[]; back: readonly DisguisedCall[] }
  >();
  let now = 0;
  for (const step of steps) {
    const { from, to, method, args, previous } = step.call;
    talk.wait(step.time - now);
    now = step.time;
    if (step.kind === "sent") {
      const calls = disguise.calls(method, args, previous);
      const ids = calls.forth.map((each) => send(from, to, each.method, each.request));
      open.set(step.call, { ...calls, ids });
      continue;
    }
    const { ids = [], forth = [], back = [] } = open.get(step.call) ?? {};
    for (const [at, id] of ids.entries()) {
      if (step.kind === "lost" || step.kind === "replyLost") talk.reader.lost(id);
      else talk.reader.arrived(id);
      const call = forth[at];
      if (step.kind === "answered" && call)
        ids[at] = send(to, from, call.method, call.reply(step.reply), id);
    }
    for (const call of step.kind === "answered" ? back : []) {
      talk.reader.arrived(send(to, from, call.method, call.request));
    }
  }
}
