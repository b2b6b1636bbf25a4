import {
  everyGroup,
  statementDefaults,
  type FormerLeader,
  type Statement,
  type StatementContent,
} from "../lines/statement.ts";
import { timeAtStart } from "../lines/timestamps.ts";

export const kraftKeywords =
  /RaftManager|eader|ecoming|4jController|signal|atal|ul shutdown|ajority|ote|ted transition/;

/** The part of a line from the node's id on. Versions before 3.5 write `nodeId`, or the id alone. */
const lines =
  /\[(?:RaftManager|QuorumController|Controller) (?:nodeId=|id=)?(\d{1,10})\] (.{1,900})/;

/**
 * Reads a line that Kafka wrote about its metadata cluster (KRaft). Each line names its node, so the lines of a
 * controller and of brokers may stand in one file. Kafka calls a term an epoch.
 */
export function readKraftLine(line: string): Statement | null {
  const [, id, text = ""] = lines.exec(line) ?? [];
  const said =
    id === undefined ? saidByProcess(line) : (saidIn(text, id) ?? saidByController(text));
  if (said === null) return null;
  // In JSON, the time may also come after the message.
  const date = line.search(/\d{4}-\d\d-\d\d[T ]\d\d:/);
  const time = date === -1 ? null : timeAtStart(line.slice(date));
  return {
    ...statementDefaults,
    time: time?.time ?? null,
    offset: time?.offset ?? 0,
    program: "Kafka",
    ...(id === undefined ? { group: everyGroup } : { node: nodeOf(id) }),
    said,
  };
}

/** In older versions, the state that a leader has stored looks as if the leader had just resigned. */
function saidByProcess(line: string): StatementContent | null {
  if (line.includes("kafka:type=kafka.Log4jController")) return { kind: "starts", term: null };
  const isEnd =
    line.includes("Terminating process due to signal SIG") ||
    line.includes("Encountered fatal fault: ");
  return isEnd ? { kind: "stops" } : null;
}

/** True for the other lines of Kafka. Its partitions have leaders and epochs, too, but not those of Raft. */
export function isKafkaLine(line: string): boolean {
  return /[( "](?:org\.apache\.kafka|kafka)\.[a-z]{1,20}\.\w|\(state\.change\.logger\)|\[RaftManager /.test(
    line,
  );
}

function nodeOf(id: string): string {
  return `node ${id}`;
}

function saidIn(text: string, id: string): StatementContent | null {
  const changed = /^Completed transition to (.{1,900})/.exec(text)?.[1];
  if (changed !== undefined) {
    const [state = "", before = ""] = changed.split(") from ", 2);
    const term = epochIn(state);
    // The first state is the one that the node has stored. A node without data is a follower in term 0.
    const isStored = before.startsWith("null") && !state.startsWith("Prospective");
    if (isStored && term !== 0) return { kind: "starts", term };
    const [said, former] = [saidByState(state, before, id), formerIn(before)];
    return said && former !== null ? { ...said, former } : said;
  }
  if (text.startsWith("Beginning graceful shutdown")) return { kind: "stops" };
  if (text.startsWith("Did not receive fetch request from the majority")) {
    return { kind: "losesQuorum" };
  }
  if (text.startsWith("Election timed out before receiving sufficient vote responses")) {
    const voters = text.matchAll(/\(id=(\d{1,10}), [^()]{1,80}\), state=UNRECORDED/g);
    const nodes = [...voters].map(([, voter = ""]) => nodeOf(voter));
    return nodes.length === 0 ? null : { kind: "names", nodes, areSilent: true };
  }
  if (!text.startsWith("Vote request ") || !/ is rejected\b/.test(text)) return null;
  const candidate = /\b(?:candidate|replica)Id=(\d{1,10})/.exec(text)?.[1];
  return {
    kind: "refuses",
    candidate: candidate === undefined ? null : nodeOf(candidate),
    why: "",
    ...(text.includes("preVote=true") && { isPreVote: true }),
  };
}

/** The controller hears from its node's Raft who leads. */
function saidByController(text: string): StatementContent | null {
  const active =
    /^Becoming (?:the )?active (?:controller )?at (?:controller )?epoch (\d{1,15})/.exec(text)?.[1];
  if (active !== undefined) {
    return { kind: "actsAsLeader", term: Number(active), context: "announcesWin" };
  }
  const old = /^Renouncing the leadership at oldEpoch (\d{1,15})/.exec(text)?.[1];
  if (old !== undefined) {
    return { kind: "follows", term: null, former: { leader: null, term: Number(old) } };
  }
  const [, epoch, leader] =
    /\b[Ii]n the new epoch (\d{1,15}), the leader is (?:(\d{1,10})|\(none\))/.exec(text) ?? [];
  if (epoch === undefined) return null;
  const led = /\bWe were the leader at epoch (\d{1,15})/.exec(text)?.[1];
  return {
    kind: "knowsLeader",
    leader: leader === undefined ? null : nodeOf(leader),
    term: Number(epoch),
    ...(led !== undefined && { former: { leader: null, term: Number(led) } }),
  };
}

/** The leader that the node's last state names. */
function formerIn(before: string): FormerLeader | null {
  const term = epochIn(before);
  if (before.startsWith("Leader")) return { leader: null, term };
  const leader = before.startsWith("Follower") ? leaderOf(before) : undefined;
  return leader === undefined ? null : { leader, term };
}

function leaderOf(state: string): string | undefined {
  const id = /\bleader(?:Id)?=(\d{1,10})/.exec(state)?.[1];
  return id === undefined ? undefined : nodeOf(id);
}

/** Reads the state that a node is in from now on, such as `Leader(localId=1, epoch=5, …`. */
function saidByState(state: string, before: string, id: string): StatementContent | null {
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
      const leader = leaderOf(state);
      return leader === undefined ? { kind: "follows", term } : { kind: "follows", term, leader };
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
