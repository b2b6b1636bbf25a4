import { sourceIn } from "./prefix.ts";
import { unframed, type Statement } from "./statement.ts";
import { timeAtStart } from "./times.ts";

/** What a line of MongoDB begins with: `{"t":{"$date":"…"},"s":"I",  "c":"ELECTION", "id":21450,`. */
const begins =
  /\{"t":\{"\$date":"([^"]{1,40})"\},"s":"[A-Z]\d?", {0,9}"c":"[A-Z_]{1,16}", {0,16}"id":(\d{1,9}),/;

/**
 * Logs of several replica sets are often together, such as those of all shards. The lines do not name their
 * set.
 */
export const replicaSet = "replica set";

export function isMongoLine(line: string): boolean {
  return line.includes('{"t":{"$date":"');
}

/** Reads a line that MongoDB wrote about its replica set. Since version 4.4 its lines are JSON. */
export function readMongoLine(line: string): Statement | null {
  const [begin, date = "", id = ""] = begins.exec(line) ?? [];
  if (begin === undefined) return null;
  const start = line.indexOf(begin);
  const text = line.slice(start + begin.length);
  const said = saidIn(id, text);
  if (said === null) return null;
  const time = timeAtStart(date);
  return {
    ...unframed,
    time: time?.time ?? null,
    offset: time?.offset ?? 0,
    source: sourceIn(line.slice(0, start)),
    group: replicaSet,
    node: id === foundSelf ? hostIn(text) : null,
    said,
  };
}

const foundSelf = "21393";

/** Reads a line by the number of its message, which stays the same when the words change. */
function saidIn(id: string, text: string): Statement["said"] | null {
  switch (id) {
    // "Conducting a dry run election to see if we could be elected"
    case "21438":
      return { kind: "asks", term: termIn(text) };
    // "Skipping dry run and running for election", "Dry election run succeeded, running for election"
    case "21437":
    case "21444":
      return { kind: "stands", term: termIn(text) };
    // "VoteRequester processResponse"
    case "51799": {
      const voter = /"vote":"yes","from":"([^"]{1,255})"/.exec(text)?.[1];
      if (voter === undefined || !text.includes('"dryRun":false')) return null;
      return { kind: "counts", voter, term: termIn(text) };
    }
    // "Election succeeded, assuming primary role"
    case "21450":
      return { kind: "leads", term: termIn(text) };
    // "Can't see a majority of the set, relinquishing primary"
    case "21809":
      return { kind: "losesQuorum" };
    // "Replica set state transition"
    case "21358":
      return text.includes('"oldState":"PRIMARY"') ? { kind: "follows", term: null } : null;
    // "New replica set config in use"
    case "21392": {
      const hosts = text.matchAll(/"_id":\d{1,9},"host":"([^"]{1,255})"/g);
      return { kind: "names", nodes: [...hosts].flatMap(([, host]) => host ?? []) };
    }
    // "Found self in config"
    case foundSelf: {
      const host = hostIn(text);
      return host === null ? null : { kind: "names", nodes: [host] };
    }
    // "Responding to vote request"
    case "23980":
      return answerIn(text);
    default:
      return null;
  }
}

function termIn(text: string): number | null {
  const found = /"(?:term|currentTerm|newTerm)":(\d{1,15})/.exec(text)?.[1];
  return found === undefined ? null : Number(found);
}

function hostIn(text: string): string | null {
  return /"hostAndPort":"([^"]{1,255})"/.exec(text)?.[1] ?? null;
}

function answerIn(text: string): Statement["said"] | null {
  const [, trial, term, member] =
    /\bdryRun: (true|false), term: (\d{1,15}), candidateIndex: (\d{1,3})\b/.exec(text) ?? [];
  const [, granted, reason = ""] =
    /\bvoteGranted: (true|false), reason: \\"([^"\\]{0,300})/.exec(text) ?? [];
  if (member === undefined || granted === undefined) return null;
  const isGranted = granted === "true";
  // A vote in the dry run does not count, and the node may give the real one to another member.
  if (isGranted && trial === "true") return null;
  const why = reasons.find(([pattern]) => pattern.test(reason))?.[1] ?? "";
  return { kind: "answersMember", member: Number(member), term: Number(term), isGranted, why };
}

const reasons: readonly (readonly [RegExp, string])[] = [
  [/staler than mine/, "since our last index or term is greater"],
  [/healthy primary/, "since we have a leader"],
  [/already voted/, "since we voted for another candidate"],
  [/lower than mine/, "since our term is newer"],
  [/config/, "since our configuration is another one"],
];
