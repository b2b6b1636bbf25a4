import { journalTime, timeAtStart, type ShownTime } from "./times.ts";

/**
 * The text that stands in front of a program's own line, because the line went through the system's journal,
 * Kubernetes or Docker: `Mar 02 10:15:04 host-a etcd[901]: ` or `[pod/etcd-0/etcd] `.
 */
export interface Prefix {
  /** The host, container or process that the text names; empty if it names none. */
  readonly source: string;
  readonly time: ShownTime | null;
  /** The position at which the program's own line begins. */
  readonly end: number;
}

const none: Prefix = { source: "", time: null, end: 0 };

/** Reads the text in front of a line. Without such text, the line itself begins at 0. */
export function prefixOf(line: string): Prefix {
  const named = /^(?:\[pod\/([\w./-]{1,200})\]|([\w.-]{1,80}[-_]\d{1,4}) {1,60}\|) /.exec(line);
  const [whole = "", pod, container] = named ?? [];
  const inner = logged(line.slice(whole.length));
  if (inner !== null) {
    return { ...inner, source: pod ?? container ?? inner.source, end: whole.length + inner.end };
  }
  return named === null ? none : { source: pod ?? container ?? "", time: null, end: whole.length };
}

/** Reads what the journal, syslog or a container's log file writes: a time, and then a name. */
function logged(line: string): Prefix | null {
  const journal = journalTime(line);
  const time = journal ?? timeAtStart(line);
  if (time === null) return null;
  const rest = line.slice(time.end).trimStart();
  const start = line.length - rest.length;
  const container = /^std(?:out|err) [FP] /.exec(rest);
  if (container !== null) return { source: "", time, end: start + container[0].length };
  // After a full date, two words and a colon may also be a sentence. Then only a process id is sure.
  const named = journal === null ? /^(\S{1,80} [\w./@-]{1,80}\[\d{1,9}\]): {1,8}/ : hostAndProcess;
  const found = named.exec(rest);
  if (found === null) return null;
  const [whole, source = ""] = found;
  return { source, time, end: start + whole.length };
}

const hostAndProcess = /^(\S{1,80} [\w./@-]{1,80}(?:\[\d{1,9}\])?): {1,8}/;

/**
 * Names the process that printed a line, by the text in front of the line. Times are left out, so all lines
 * of a process have the same name.
 */
export function sourceIn(prefix: string): string {
  return prefix
    .replace(
      /\d{4}-\d\d-\d\d[T ][\d:.,]{8,18}\S{0,6}|^[A-Z][a-z]{2} {1,2}\d{1,2} [\d:.]{8,18}/g,
      "",
    )
    .trim();
}

/** A name for a node that never names itself: `consul-0` for `[pod/consul-0/consul]`. */
export function nodeOfSource(source: string): string {
  return /^\W{0,3}(?:pod\/)?([\w.-]{1,80})/.exec(source)?.[1] ?? source;
}
