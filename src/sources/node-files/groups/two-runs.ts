import { citeRule } from "../../../rules/index.ts";
import { explainedFact, type Problem } from "../../file-text/index.ts";
import type { Document } from "../documents/documents.ts";
import { createFolderView, type FolderView } from "../documents/folder-view.ts";

const hosts = ["127.0.0.1", "localhost"];

interface TwoRuns {
  /** The run that a report shows. It has all files that are not named after an address. */
  readonly main: readonly Document[];
  readonly other: readonly Document[];
  readonly note: Problem;
}

/**
 * Two nodes cannot listen on one port. So files named `localhost_8000` and `127.0.0.1_8000` are from two runs, and
 * must not be compared. Undefined if no port has both names.
 */
export function splitIntoTwoRuns(documents: readonly Document[]): TwoRuns | undefined {
  const view = createFolderView(documents);
  const [main, other] = hosts
    .map((host) => filesOfHost(host, view))
    .toSorted((a, b) => b.members - a.members || b.logs - a.logs || b.entries - a.entries);
  if (main === undefined || other === undefined) return undefined;
  const shared = other.files.find(({ port }) => main.files.some((each) => each.port === port));
  if (shared === undefined) return undefined;
  const start = { line: 0, character: 0 };
  const note: Problem = {
    ...citeRule("files", "several-clusters"),
    severity: "warning",
    certainty: "proved",
    at: { file: shared.file, range: { start, end: start } },
    because: [],
    ...explainedFact(
      `This folder has two runs: ${main.host}_${shared.port} and ${other.host}_${shared.port} use the same port.`,
      `Each run is checked by itself. The report and the count of entries use the files named ${main.host}. Move one run to another folder.`,
    ),
  };
  const isOfOther = ({ file }: Document) => other.files.some((each) => each.file === file);
  return {
    main: documents.filter((each) => !isOfOther(each)),
    other: documents.filter(isOfOther),
    note,
  };
}

function filesOfHost(host: string, view: FolderView) {
  const isOfHost = ({ node }: { readonly node: string }) => node.startsWith(`${host}_`);
  const logs = view.logs.filter(isOfHost);
  const files = [...view.logs, ...view.storages, ...view.states]
    .filter(isOfHost)
    .map(({ file, node }) => ({ file, port: node.slice(host.length + 1) }))
    .toSorted((one, other) => (one.file < other.file ? -1 : 1));
  return {
    host,
    files,
    members: [...view.shownNames.keys()].filter((address) => address.startsWith(`${host}:`)).length,
    logs: logs.length,
    entries: logs.reduce((sum, { shape }) => sum + shape.entries.length, 0),
  };
}
