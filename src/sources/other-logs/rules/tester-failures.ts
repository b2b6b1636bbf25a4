import { resultOf } from "../../../cluster/index.ts";
import {
  explainedFact,
  formatLimitedList,
  sanitizeForDisplay,
  type ProblemCollector,
  type ProblemKind,
} from "../../file-text/index.ts";
import { findLeaderClaims } from "../leaders/claims.ts";
import type { LoggedCluster } from "../runs/clusters.ts";
import { lineRange, type LabLog } from "../runs/lab-log.ts";
import type { NodeStatement } from "../runs/node-statement.ts";
import { hasTester } from "../runs/program-crashes.ts";
import { statementText } from "../lines/statement-text.ts";
import type { TesterFailure } from "../lines/statement.ts";
import { relatedLogLocation } from "./locations.ts";

const failure: ProblemKind = { rule: "tester-complaint", severity: "error" };
const interruption: ProblemKind = { rule: "tester-complaint", severity: "warning" };
const remark: ProblemKind = { rule: "tester-complaint", severity: "information" };

/** What the tester prints about one test. The log may lack the line that begins the test. */
interface Report {
  readonly complaints: { readonly line: number; readonly complaint: TesterFailure }[];
  failed: { readonly line: number; readonly name: string | null } | null;
  hasPassed: boolean;
}

/** Reports each failure of a test, with the lines that belong to the complaint of the tester. */
export function explainTesterFailures(
  log: LabLog,
  clusters: readonly LoggedCluster[],
  found: ProblemCollector,
): void {
  const isOfTest = hasTester(log);
  for (const { complaints, failed, hasPassed } of reportsIn(log)) {
    if (failed !== null && complaints.length === 0) {
      found.add(log.file, failure, () => ({
        range: lineRange(log, failed.line),
        fact: `The tester says that ${sanitizeForDisplay(failed.name ?? "a test")} has failed.`,
        explanation: "No recognised line shows why.",
      }));
    }
    // `t.Logf` prints a remark in the same form as a complaint. `t.Fatalf` ends the test, so its line comes last.
    const isExplained = failed === null || complaints.some(({ complaint }) => isFatal(complaint));
    const last = isExplained ? undefined : complaints.at(-1)?.complaint;
    for (const { line, complaint } of complaints) {
      // `go run` prints the signal, too, and Ctrl+C is the usual way to end a node.
      if (complaint.about === "signal" && failed === null) continue;
      const isRace = complaint.about === "other" && complaint.text.includes("DATA RACE");
      const isRemark = !isFatal(complaint) && complaint !== last && !(isRace && failed !== null);
      if (isRemark && hasPassed) continue;
      const kind = complaint.about === "signal" ? interruption : isRemark ? remark : failure;
      found.add(log.file, kind, () => {
        const { lines, ...texts } = explained(
          complaint,
          statementsBefore(log, line, clusters),
          isOfTest,
        );
        const test = isRemark ? undefined : failed?.name;
        const { text } = explainedFact(texts.fact, texts.explanation);
        return {
          range: lineRange(log, line),
          ...(test == null
            ? texts
            : { fact: `${sanitizeForDisplay(test)} has failed.`, explanation: text }),
          because: lines
            .slice(-maxLines)
            .map((each) =>
              relatedLogLocation(
                each,
                statementText(each.said, sanitizeForDisplay(each.node), null),
              ),
            ),
        };
      });
    }
  }
}

function isFatal(complaint: TesterFailure): boolean {
  if (complaint.about !== "other") return true;
  return /^(?:apply error|fatal|panic|\*\*\* Test killed)|\bexpected\b|\bfailed\b/i.test(
    complaint.text,
  );
}

function reportsIn({ statements }: LabLog): readonly Report[] {
  const reports: Report[] = [];
  let report: Report | null = null;
  for (const { line, statement } of statements) {
    const { said } = statement;
    if (said.kind === "testBegins") report = null;
    if (said.kind !== "complains" && said.kind !== "testEnds") continue;
    const hasFailed = said.kind === "testEnds" && !said.hasPassed;
    // `go test` ends with a FAIL without a name, for the whole package.
    if (hasFailed && said.name === null && reports.some(({ failed }) => failed !== null)) continue;
    // An interrupt explains the FAIL after it, but not the failure of a test before it.
    if (said.kind === "complains" && said.complaint.about === "signal") report = null;
    if (report === null || report.hasPassed || (hasFailed && report.failed !== null)) {
      report = { complaints: [], failed: null, hasPassed: false };
      reports.push(report);
    }
    if (said.kind === "complains") report.complaints.push({ line, complaint: said.complaint });
    else if (hasFailed) report.failed = { line, name: said.name };
    else if (report.failed === null) report.hasPassed = true;
  }
  return reports;
}

/** The statements of the cluster that was running when the tester printed this line. */
function statementsBefore(
  log: LabLog,
  line: number,
  clusters: readonly LoggedCluster[],
): readonly NodeStatement[] {
  const cluster =
    clusters.findLast(({ test }) => test?.log === log && test.line < line) ??
    clusters.findLast(({ statements }) => {
      return statements.some((each) => each.log === log && each.line < line);
    });
  return cluster?.statements ?? [];
}

const maxLines = 8;

interface Explained {
  readonly fact: string;
  readonly explanation?: string;
  readonly lines: readonly NodeStatement[];
}

function explained(
  complaint: TesterFailure,
  statements: readonly NodeStatement[],
  isOfTest: boolean,
): Explained {
  switch (complaint.about) {
    case "leaders": {
      const { term } = complaint;
      const lines = resultOf(findLeaderClaims(statements))
        .filter((claim) => claim.term === term && claim.basis !== "namedByOthers")
        .map(({ first }) => first.at);
      const nodes = [...new Set(lines.map(({ node }) => node))];
      const shown =
        nodes.length === 0
          ? "No recognised line shows who led: print a line with the term when a node becomes leader."
          : `The lines show that ${formatLimitedList(nodes)} won it${nodes.length === 1 ? ", but not who else led" : ""}.`;
      return {
        fact: `The tester found more than one leader in term ${term}.`,
        explanation: shown,
        lines,
      };
    }
    case "agreement": {
      const { explanation, lines } = explainCommandProgress(complaint.command, statements);
      const command = sanitizeForDisplay(complaint.command, 40);
      return { fact: `The tester found no agreement on command ${command}.`, explanation, lines };
    }
    case "applied": {
      const { index } = complaint;
      const lines = statements.filter(
        ({ said }) => said.kind === "applies" && said.index === index,
      );
      return {
        fact: `The tester found that nodes apply different commands at index ${index}.`,
        lines,
      };
    }
    case "signal":
      return {
        fact: `The tests were ended from outside ("${complaint.text}"), so they have not passed.`,
        explanation: "If they hung, the lines above show where.",
        lines: [],
      };
    case "other":
      return {
        fact: `${isOfTest ? "The tester says" : "The program reports"}: "${sanitizeForDisplay(complaint.text.trim(), 200)}".`,
        lines: [],
      };
    default:
      return complaint satisfies never;
  }
}

/** How far a command came: stored on some nodes, committed, applied. */
function explainCommandProgress(
  command: string,
  statements: readonly NodeStatement[],
): Required<Omit<Explained, "fact">> {
  // A test may submit the same command again. The last time is the one that failed.
  const start = statements.findLastIndex(
    ({ said }) => said.kind === "appends" && said.command === command,
  );
  const first = statements[start];
  if (first?.said.kind !== "appends") {
    return {
      explanation: "No recognised line shows that a node stored it.",
      lines: [],
    };
  }
  const { index } = first.said;
  const later = statements.slice(start);
  const stored = later.filter(({ said }) => said.kind === "appends" && said.index === index);
  const committed = later.filter(({ said }) => said.kind === "commits" && said.index >= index);
  const applied = later.filter(({ said }) => said.kind === "applies" && said.index === index);
  const nodesOf = (lines: readonly NodeStatement[]) =>
    formatLimitedList([...new Set(lines.map(({ node }) => node))]);
  const text = [
    `It is entry ${index}, stored by ${nodesOf(stored)}.`,
    committed.length === 0
      ? "No recognised line shows that it was committed: check whether a majority stored it, and whether the leader received their replies."
      : `${nodesOf(committed)} committed it.`,
    committed.length > 0 && applied.length === 0
      ? "No recognised line says that it was applied."
      : "",
    applied.length > 0 ? `${nodesOf(applied)} applied it.` : "",
  ];
  const lines = [...stored, ...committed.slice(0, 3), ...applied];
  return { explanation: text.filter((each) => each !== "").join(" "), lines };
}
