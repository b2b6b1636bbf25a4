import { journalTime, timeAtStart, type ParsedTimestamp } from "./timestamps.ts";

/**
 * The text that stands in front of a program's own line, because the line went through the system's journal,
 * Kubernetes or Docker: `Mar 02 10:15:04 host-a etcd[901]: ` or `[pod/etcd-0/etcd] `.
 */
export interface LinePrefix {
  /** The host, container or process that the text names; empty if it names none. */
  readonly source: string;
  readonly time: ParsedTimestamp | null;
  /** The position at which the program's own line begins. */
  readonly end: number;
}

const none: LinePrefix = { source: "", time: null, end: 0 };

/** One tool may collect the output of another, such as the journal that of `docker compose`. */
const maxLayers = 3;

/** Reads the text in front of a line. Without such text, the line itself begins at 0. */
export function parseLinePrefix(line: string): LinePrefix {
  if (line.startsWith("{")) return none;
  let all = none;
  for (let layers = 0; layers < maxLayers; layers++) {
    const rest = line.slice(all.end);
    const layer = ofContainer(rest) ?? logged(rest);
    if (layer === null) break;
    // A pod's name says more than the host and the process inside it.
    const source = all.source !== "" && all.time === null ? all.source : layer.source || all.source;
    all = { source, time: layer.time ?? all.time, end: all.end + layer.end };
  }
  return all;
}

/** Reads what `kubectl logs --prefix` or `docker compose logs` writes. */
function ofContainer(line: string): LinePrefix | null {
  if (!line.startsWith("[") && !line.includes("| ")) return null;
  const [whole, pod, container] =
    /^(?:\[pod\/([\w./-]{1,200})\]|([A-Za-z][\w.-]{0,79}\d(?:\.\w{1,30}@[\w.-]{1,60})?) {1,60}\|) /.exec(
      line,
    ) ?? [];
  const source = pod ?? container;
  if (whole === undefined || source === undefined) return null;
  // A student's `S1 | T2 | …` has the same shape.
  return /^[A-Za-z]\d{1,3}$/.test(source) ? null : { source, time: null, end: whole.length };
}

/** Reads what the journal, syslog or a container's log file writes: a time, and then a name. */
function logged(line: string): LinePrefix | null {
  const journal = journalTime(line);
  const time = journal ?? timeAtStart(line);
  if (time === null) return null;
  const rest = line.slice(time.end).trimStart();
  const start = line.length - rest.length;
  const container = /^std(?:out|err) [FP] /.exec(rest);
  if (container !== null) return { source: "", time, end: start + container[0].length };
  // `kubectl logs --timestamps` puts its time before the program's own.
  if (/\d{9}Z$/.test(line.slice(0, time.end))) return { source: "", time, end: start };
  // After a full date, two words and a colon may also be a sentence. Then only a process id is sure.
  const named = journal === null ? /^(\S{1,80} [\w./@-]{1,80}\[\d{1,9}\]): {1,8}/ : hostAndProcess;
  const found = named.exec(rest);
  if (found === null) return null;
  const [whole, source = ""] = found;
  return { source, time, end: start + whole.length };
}

const hostAndProcess = /^(\S{1,80} [\w./@-]{1,80}(?:\[\d{1,9}\])?): {1,8}/;

/**
 * Names the process that printed a line, by the text in front of the line. Times are left out, and so is the
 * level of a logger that passes the line on. So all lines of a process have the same name.
 */
export function sourceNameInPrefix(prefix: string): string {
  if (prefix === "") return "";
  return prefix
    .replace(
      /\[?\d{4}[-/]\d\d[-/]\d\d[T ][\d:.,]{8,18}\S{0,7}|^[A-Z][a-z]{2} {1,2}\d{1,2} [\d:.]{8,18}|\[?\b\d\d:\d\d:\d\d[\d.,]{0,10}\]?/g,
      "",
    )
    .replace(/(?<!\S)\[?(?:TRACE|DEBUG|INFO|WARN|WARNING|ERROR)\]?(?!\S)/, "")
    .trim();
}

/** A name for a node that never names itself: `consul-0` for `[pod/consul-0/consul]`. */
export function nodeOfSource(source: string): string {
  return /^\W{0,3}(?:pod\/)?([\w.-]{1,80})/.exec(source)?.[1] ?? source;
}

/**
 * The number of the process in a source, and the rest of its text. Both are the same wherever a reader has cut
 * the text in front of the line: `a etcd[9]`, `a etcd[9]: raft`.
 */
export function processOfSource(source: string): {
  readonly label: string;
  readonly id: string | null;
} {
  const id = /\[(\d{1,10})\]/.exec(source)?.[1] ?? null;
  const label = source
    .replaceAll(/\[ {0,9}[\d.]{1,20}\]|\bstd(?:out|err) [FP]\b|(?<!\S)raft$|[:|[\]]/g, " ")
    .replaceAll(/ {2,200}/g, " ")
    .trim();
  return { label, id };
}
