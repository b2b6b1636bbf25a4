import { unframed, type Said, type Statement } from "./statement.ts";
import { timeAtStart } from "./times.ts";

/** The part of a line from the node's id on. Versions before 3.5 write `nodeId`. */
const lines = /\[RaftManager (?:nodeId|id)=(\d{1,10})\] (.{1,900})/;

/**
 * Reads a line that Kafka wrote about its metadata cluster (KRaft). Each line names its node, so the lines of a
 * controller and of brokers may stand in one file. Kafka calls a term an epoch.
 */
export function readKraftLine(line: string): Statement | null {
  const start = line.indexOf("[RaftManager ");
  const [, id = "", text] = start === -1 ? [] : (lines.exec(line.slice(start)) ?? []);
  if (text === undefined) return null;
  const said = saidIn(text, id);
  if (said === null) return null;
  const date = line.slice(0, start).search(/\d{4}-\d\d-\d\d[T ]\d\d:/);
  const time = date === -1 ? null : timeAtStart(line.slice(date));
  return {
    ...unframed,
    time: time?.time ?? null,
    offset: time?.offset ?? 0,
    node: nodeOf(id),
    said,
  };
}

function nodeOf(id: string): string {
  return `node ${id}`;
}

function saidIn(text: string, id: string): Said | null {
  const changed = /^Completed transition to (.{1,900})/.exec(text)?.[1];
  if (changed !== undefined) {
    const [state = "", before = ""] = changed.split(") from ", 2);
    return saidByState(state, before, id);
  }
  if (text.startsWith("Did not receive fetch request from the majority")) {
    return { kind: "losesQuorum" };
  }
  if (!text.startsWith("Vote request ") || !/ is rejected\b/.test(text)) return null;
  const candidate = /\b(?:candidate|replica)Id=(\d{1,10})/.exec(text)?.[1];
  return {
    kind: "refuses",
    candidate: candidate === undefined ? null : nodeOf(candidate),
    why: "",
  };
}

/** Reads the state that a node is in from now on, such as `Leader(localId=1, epoch=5, …`. */
function saidByState(state: string, before: string, id: string): Said | null {
  const name = /^[A-Z][a-z]{1,20}/.exec(state)?.[0];
  const term = epochIn(state);
  if (term === null) return null;
  const candidate = voteIn(state);
  // Later states in the same epoch repeat the vote.
  const isNew = candidate !== voteIn(before) || term !== epochIn(before);
  if (name !== "Follower" && candidate !== null && candidate !== id && isNew) {
    return { kind: "votes", candidate: nodeOf(candidate), term };
  }
  switch (name) {
    case "Candidate":
      return { kind: "stands", term };
    case "Leader":
      return { kind: "leads", term };
    case "Prospective":
      return { kind: "asks", term };
    case "Follower": {
      const leader = /\bleader(?:Id)?=(\d{1,10})/.exec(state)?.[1];
      return leader === undefined
        ? { kind: "follows", term }
        : { kind: "follows", term, leader: nodeOf(leader) };
    }
    case "Unattached":
    case "Voted":
    case "Resigned":
      return { kind: "follows", term };
    default:
      return null;
  }
}

function epochIn(state: string): number | null {
  const epoch = /\bepoch=(\d{1,15})/.exec(state)?.[1];
  return epoch === undefined ? null : Number(epoch);
}

/** The id of the node for which the node has voted in this epoch. */
function voteIn(state: string): string | null {
  return /\bvoted(?:Id|Key)=(?:Optional\[)?(?:ReplicaKey\(id=)?(\d{1,10})/.exec(state)?.[1] ?? null;
}
