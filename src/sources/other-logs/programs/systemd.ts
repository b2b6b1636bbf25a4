import type { LinePrefix } from "../lines/prefix.ts";
import { everyGroup, statementDefaults, type Statement } from "../lines/statement.ts";

export const systemdKeywords = /ain process exited/;

/**
 * Reads the line in which systemd says that a known program has ended. A process that is killed cannot say so
 * itself. The source is that of the program's own lines, without the number of the process.
 */
export function readSystemdLine(line: string, { source }: LinePrefix): Statement | null {
  const unit =
    /^(etcd|consul|nomad|vault|rqlited|nats-server|mongod|cockroach|rabbitmq-server)\.service: [Mm]ain process exited/.exec(
      line,
    )?.[1];
  if (unit === undefined || !source.endsWith("systemd[1]")) return null;
  return {
    ...statementDefaults,
    source: unit,
    group: everyGroup,
    said: /status=(?:0|2|15)\/(?:SUCCESS|INT|TERM)/.test(line)
      ? { kind: "stops" }
      : { kind: "stops", isAbrupt: true },
  };
}
