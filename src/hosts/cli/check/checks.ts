import { errorName } from "../../../cluster/index.ts";
import type { RuleVerdict } from "../../../rules/checks/index.ts";
import { book, type BookRuleId } from "../../../rules/index.ts";
import { LabFolder, verdictsOfFiles, type FileVerdict } from "../../../sources/node-files/index.ts";
import { findInFolder } from "../../../sources/node-files/disk/index.ts";
import { oneLine } from "../../../sources/file-text/index.ts";
import {
  listClusterHistoryFiles,
  mayHoldRunAt,
  openClusterHistory,
  openRun,
  type OpenedRun,
} from "../../../sources/saved/index.ts";
import { fail, formatReadError, UsageError, warnAboutFile } from "../failure.ts";
import { subcommand } from "../subcommand.ts";
import type { Terminal } from "../terminal.ts";
import { checkOptions, folderToCheck, whyNoFolder } from "./check.ts";
import { exitCodeOf, formatUndecided } from "./exit-code.ts";

const checksHelp = `Usage: raft-lab checks FOLDER_OR_RUN

checks lists the Raft properties that are checked on a running cluster. For
each, it says whether it holds, is broken, or cannot be checked. It reads a
saved run, or the files and the saved runs in a FOLDER. Each error of a run,
and each that "raft-lab check" finds in those files, breaks its rule.

The exit code is 1 if a property is broken, 2 if the command is wrong or its
path cannot be read, 3 if a run was not read whole, a property may be broken or
nothing was decided, and 0 otherwise.
`;

type RunVerdict =
  | { readonly kind: "holds" | "notJudged" }
  | { readonly kind: "broken"; readonly text: string };
type RunVerdicts = ReadonlyMap<BookRuleId, RunVerdict>;

interface Evidence {
  readonly files: LabFolder;
  readonly runs: readonly RunVerdicts[];
  /** False if a saved run is damaged. Then no run shows that a property holds. */
  readonly isWhole: boolean;
}

export const checksSubcommand = subcommand({
  name: "checks",
  options: checkOptions,
  help: checksHelp,
  async run({ values: { recursive, format }, positionals }, terminal) {
    const path = await folderToCheck(positionals, terminal);
    if (recursive || format !== "text")
      throw new UsageError("checks takes a FOLDER and no options");
    const evidence = await evidenceAt(path, terminal).catch((error: unknown) =>
      formatReadError(path, errorName(error)),
    );
    if (typeof evidence === "string") return fail(terminal, evidence);
    const ofFiles = verdictsOfFiles(evidence.files.analysis());
    const rows = [...ofFiles, ...otherRulesIn(evidence.runs, ofFiles)].map((each) =>
      rowOf(each, evidence),
    );
    const mayBeBroken = ofFiles.some(
      ({ verdict }) => verdict.kind === "notJudged" && verdict.doubt?.severity === "warning",
    );
    const account = {
      hasError: rows.some(({ kind }) => kind === "broken"),
      doubts: [
        ...(evidence.isWhole ? [] : ["a saved run was not read whole"]),
        ...(mayBeBroken ? ["a property may be broken"] : []),
        ...(rows.every(({ kind }) => kind === "notJudged")
          ? [`nothing in ${oneLine(path)} decides any of these properties`]
          : []),
      ],
    };
    terminal.out(formatRows(rows));
    if (exitCodeOf(account) === 3) terminal.err(`raft-lab: ${formatUndecided(account)}\n`);
    return exitCodeOf(account);
  },
});

/** A string says why the path cannot be read. */
async function evidenceAt(path: string, terminal: Terminal): Promise<Evidence | string> {
  const noFolder = await whyNoFolder(path);
  if (noFolder === undefined) {
    const { parts, problems } = await openClusterHistory(await listClusterHistoryFiles(path));
    for (const problem of problems) warnAboutFile(terminal, path, problem);
    const runs = parts.map(({ opened }) => verdictsOfRun(opened));
    return { files: (await findInFolder(path)).toLab(), runs, isWhole: problems.length === 0 };
  }
  if (!(await mayHoldRunAt(path))) return noFolder;
  const opened = await openRun(path);
  if (opened.kind === "refused") return `${path} cannot be opened as a run. ${opened.problem.text}`;
  if (opened.problem !== null) warnAboutFile(terminal, path, opened.problem.text);
  return {
    files: new LabFolder(),
    runs: [verdictsOfRun(opened)],
    isWhole: opened.problem === null,
  };
}

/** The run of a student's program has the errors that its recorder found, also of rules that no check of a trace has. */
function verdictsOfRun({
  verdicts,
  history,
  run,
}: Extract<OpenedRun, { readonly kind: "run" }>): RunVerdicts {
  const all = new Map<BookRuleId, RunVerdict>();
  for (const [id, verdict] of verdicts) {
    if (isBookRuleId(id))
      all.set(
        id,
        verdict.kind === "broken" ? { kind: "broken", text: verdict.finding.text } : verdict,
      );
  }
  for (const { rule, certainty, text } of history.findings.toReversed())
    if (rule !== null && certainty === "proved") all.set(rule, { kind: "broken", text });
  for (const { cause } of run.description.diagnoses ?? []) {
    if (cause?.isHint === false && isBookRuleId(cause.check))
      all.set(cause.check, { kind: "broken", text: cause.text });
  }
  return all;
}

function isBookRuleId(id: string): id is BookRuleId {
  return Object.hasOwn(book, id);
}

function otherRulesIn(
  runs: readonly RunVerdicts[],
  listed: readonly FileVerdict[],
): readonly FileVerdict[] {
  const ids = new Set(
    runs.flatMap((run) => [...run].flatMap(([id, { kind }]) => (kind === "broken" ? id : []))),
  );
  for (const { id } of listed) ids.delete(id);
  return Array.from(ids, (id) => ({ ...book[id], id, verdict: { kind: "notJudged" } }));
}

interface Row {
  readonly id: string;
  readonly kind: RuleVerdict["kind"];
  readonly reason: string;
}

function rowOf({ id, claim, section, verdict }: FileVerdict, { runs, isWhole }: Evidence): Row {
  const cited = (text: string) => (section === "" ? text : `${text} (Raft ${section})`);
  const placed = ({ at, fact }: Extract<typeof verdict, { kind: "broken" }>["problem"]) =>
    `${at.file}:${at.range.start.line + 1}: ${fact}`;
  if (verdict.kind === "broken")
    return { id, kind: "broken", reason: cited(placed(verdict.problem)) };
  const ofRuns = runs.map((run) => run.get(id));
  const broken = ofRuns.find((each) => each?.kind === "broken");
  if (broken !== undefined) return { id, kind: "broken", reason: cited(broken.text) };
  if (verdict.kind === "notJudged" && verdict.doubt !== undefined)
    return { id, kind: "notJudged", reason: `It may be broken. ${placed(verdict.doubt)}` };
  if (verdict.kind === "holds") return { id, kind: "holds", reason: cited(claim) };
  if (isWhole && runs.length > 0 && ofRuns.every((each) => each?.kind === "holds"))
    return { id, kind: "holds", reason: cited(`${claim} A saved run shows it.`) };
  return { id, kind: "notJudged", reason: `Nothing here shows it: ${claim}` };
}

const labels = { holds: "holds", broken: "broken", notJudged: "cannot be checked" } as const;

/** A line for each rule: first the broken ones, then those that hold, then the rest. The last line counts them. */
function formatRows(rows: readonly Row[]): string {
  const width = Math.max(0, ...rows.map(({ id }) => id.length));
  const of = (kind: Row["kind"]) => rows.filter((row) => row.kind === kind);
  const lines = [...of("broken"), ...of("holds"), ...of("notJudged")].map(
    ({ id, kind, reason }) =>
      `${labels[kind].padEnd(labels.notJudged.length)}  ${id.padEnd(width)}  ${oneLine(reason)}`,
  );
  const counts = (["holds", "broken", "notJudged"] as const).map(
    (kind) => `${labels[kind]}: ${of(kind).length}`,
  );
  return [...lines, `${counts.join(", ")}.`, ""].join("\n");
}
