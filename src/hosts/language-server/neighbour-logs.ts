import { fileKindOfName, findNodeInPath } from "../../sources/text/index.ts";

/** The paths that differ from that of an open log only in the node. `names` are the files and folders of the lab. */
export function neighbourLogsOf(log: string, names: readonly string[]): readonly string[] {
  const pattern = fileKindOfName(log) === "log" ? undefined : findNodeInPath(log)?.pattern;
  if (pattern === undefined) return [];
  const [own = log] = log.split("/");
  return names
    .map((name) => log.split(own).join(name))
    .filter((path) => findNodeInPath(path)?.pattern === pattern);
}
