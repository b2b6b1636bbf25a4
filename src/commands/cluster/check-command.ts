import { replaceIdsWithNames } from "../../views/wording/sentences/index.ts";
import type { Checked } from "../host/command-results.ts";
import type { ClusterCall } from "./cluster-call.ts";
import { checkSummary, differenceLineNumber, formatFileDifference } from "./check-summary.ts";
import { differenceText } from "./difference-text.ts";
import { formatNodeCount } from "../host/sizes.ts";
import { writeFinding } from "./write-finding.ts";

/**
 * Compares every file with what its node wrote, and with the files of the other nodes. Tells the user the
 * differences and what the checks have found.
 */
export async function checkCluster(
  _raw: unknown,
  { running, host }: ClusterCall,
): Promise<Checked | undefined> {
  const { cluster, files, watch, format } = running;
  const comparing = `Comparing the files of ${formatNodeCount(cluster.members.length)}`;
  const differences = await host.withProgressIfLong(comparing, async (signal) => {
    try {
      return (await files?.compareFiles(signal)) ?? [];
    } catch (error) {
      if (signal.aborted) return undefined;
      throw error;
    }
  });
  if (differences === undefined) return undefined;
  const { findings, eventCount: events } = watch;
  for (const finding of findings) writeFinding(host.output, finding, format);
  const formatted = differences.map(({ node, file, difference }) => {
    const firstEntry = watch.logFileBeginsAfter(node) + 1;
    const text = differenceText(difference, format);
    return { node, file, text, line: differenceLineNumber(difference), firstEntry };
  });
  for (const each of formatted) host.output.warn(formatFileDifference(each, format));
  if (formatted.length > 0) host.output.info(editedFileHint());
  const found = findings.map(({ code, text }) => ({
    check: code,
    text: replaceIdsWithNames(text, format),
  }));
  const { severity, text, offers } = checkSummary(
    {
      findings: found.map((finding) => finding.text),
      differences: formatted,
      events,
      nodes: files === null ? 0 : cluster.members.length,
    },
    format,
  );
  if (severity === "information") host.output.info(text);
  host.notify(severity, text, offers);
  return {
    findings: found,
    differences: formatted.map(({ node, file, text: what }) => ({ node, file, text: what })),
    events,
  };
}

/** Tells when a changed file is written anew. Until then, the user can look at the change. */
function editedFileHint(): string {
  return "If you edit a .log, .storage or .state_machine, your version stays until the node next writes to it. The node then renames your version to end in .differs, and writes the file again.";
}
