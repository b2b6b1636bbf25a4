import type { Member } from "../../../cluster/index.ts";
import { lagsAmong, type FolderView } from "../../../sources/node-files/index.ts";

/** A node whose log is only shorter than the longest one. */
export interface LogLag {
  readonly node: string;
  readonly entries: number;
}

/** Empty if all logs end at the same entry. Undefined if they differ in more than their lengths. */
export function logLagsIn(view: FolderView): readonly LogLag[] | undefined {
  const lags = lagsAmong(view.logs);
  return (
    lags &&
    [...lags].flatMap(([log, entries]) =>
      entries === 0 ? [] : { node: nameOfNode(log.node, view), entries },
    )
  );
}

/** The checklist and the report say this in the same words. */
export function formatLogLags(lags: readonly LogLag[]): string {
  const each = lags.map(({ node, entries }) =>
    entries === 1 ? `${node} is 1 entry behind` : `${node} is ${entries} entries behind`,
  );
  return `No conflict; ${each.join(", ")}.`;
}

/** The files of raftos know a node only by its address. The run has the name that the panel shows. */
export function withNamesOfRun(view: FolderView, members: readonly Member[]): FolderView {
  const named = members.flatMap(({ address, name }) =>
    address === "" ? [] : [[address, name] as const],
  );
  return { ...view, names: new Map([...view.names, ...named]) };
}

/** The name of the node whose files begin with `stem`, or else its address. */
export function nameOfNode(stem: string, { names }: Pick<FolderView, "names">): string {
  const address = stem.replace(/_(?=\d{1,5}$)/, ":");
  return names.get(address) ?? address;
}
