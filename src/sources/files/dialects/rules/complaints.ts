import type { Findings, ProblemKind } from "../../findings.ts";
import { listed, shownText } from "../../shown-text.ts";
import type { Test, LoggedCluster } from "../clusters.ts";
import { lineRange } from "../document.ts";
import { termOf, type NodeStatement } from "../node-statement.ts";
import { statementText } from "../statement-text.ts";
import type { Complaint } from "../statement.ts";
import { related } from "./places.ts";

const kind: ProblemKind = { rule: "tester-complaint", severity: "information" };

/** Explains each complaint of the tester: which lines belong to it, and how far the command came. */
export function explainComplaints(cluster: LoggedCluster, found: Findings): void {
  const { test } = cluster;
  if (test === null) return;
  for (const { line, complaint } of test.complaints) {
    const { text, lines } = explained(complaint, cluster, test);
    if (text === "") continue;
    found.add(test.log.file, kind, () => ({
      range: lineRange(test.log, line),
      text,
      because: lines
        .slice(-mostLines)
        .map((statement) =>
          related(statement, statementText(statement.said, shownText(statement.node), null)),
        ),
    }));
  }
}

const mostLines = 8;

interface Explained {
  readonly text: string;
  readonly lines: readonly NodeStatement[];
}

function explained(complaint: Complaint, { statements }: LoggedCluster, { name }: Test): Explained {
  switch (complaint.about) {
    case "leaders": {
      const { term } = complaint;
      const lines = statements.filter(
        (each) => each.said.kind === "leads" && termOf(each) === term,
      );
      const nodes = [...new Set(lines.map(({ node }) => node))];
      if (nodes.length > 0) return { text: `In term ${term} ${listed(nodes)} led.`, lines };
      const text = `No line says who led in term ${term}. Print a line with the term when a node becomes leader.`;
      return { text, lines };
    }
    case "agreement":
      return wayOf(complaint.command, statements, name);
    case "applied": {
      const { index } = complaint;
      const lines = statements.filter(
        ({ said }) => said.kind === "applies" && said.index === index,
      );
      if (lines.length === 0) return { text: "", lines };
      return { text: `These lines apply entry ${index}.`, lines };
    }
    case "other":
      return { text: "", lines: [] };
    default:
      return complaint satisfies never;
  }
}

/** How far a command came: stored on some nodes, committed, applied. */
function wayOf(command: string, statements: readonly NodeStatement[], test: string): Explained {
  const shown = shownText(command, 40);
  // A test may submit the same command again. The last time is the one that failed.
  const start = statements.findLastIndex(
    ({ said }) => said.kind === "appends" && said.command === command,
  );
  const first = statements[start];
  if (first?.said.kind !== "appends") {
    return {
      text: `No line of ${shownText(test)} says that a node stored command ${shown}. Either no node considered itself the leader, or storing an entry is not printed.`,
      lines: [],
    };
  }
  const { index } = first.said;
  const later = statements.slice(start);
  const stored = later.filter(({ said }) => said.kind === "appends" && said.index === index);
  const committed = later.filter(({ said }) => said.kind === "commits" && said.index >= index);
  const applied = later.filter(({ said }) => said.kind === "applies" && said.index === index);
  const nodesOf = (lines: readonly NodeStatement[]) =>
    listed([...new Set(lines.map(({ node }) => node))]);
  const text = [
    `Command ${shown} is entry ${index}, stored by ${nodesOf(stored)}.`,
    committed.length === 0
      ? "No line says that it was committed: check whether a majority stored it, and whether the leader received their replies."
      : `${nodesOf(committed)} committed it.`,
    committed.length > 0 && applied.length === 0 ? "No line says that it was applied." : "",
    applied.length > 0 ? `${nodesOf(applied)} applied it.` : "",
  ];
  const lines = [...stored, ...committed.slice(0, 3), ...applied];
  return { text: text.filter((each) => each !== "").join(" "), lines };
}
