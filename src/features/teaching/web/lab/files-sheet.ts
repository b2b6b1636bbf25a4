import { html, nothing, type TemplateResult } from "lit";
import { formatNodeOutputLine } from "../../../../run/node-output/index.ts";
import { termColourNumber } from "../../../../trace/index.ts";
import { currentClusterStatus } from "../../checklist/index.ts";
import type { LabCluster } from "./lab-cluster.ts";

/** Of a longer text, only the end is shown. */
const maxLines = 500;

interface Line {
  readonly text: string;
  readonly term: number | undefined;
}

/** Each node's `.log`, `.storage` and `.state_machine`, side by side. */
export function filesSheet(cluster: LabCluster): TemplateResult {
  const { watch, format } = cluster.running;
  const { down } = currentClusterStatus(watch.view, format.nameOf);
  const columns = cluster.files().map(({ node, files, logStart }) => {
    const boxes = ([".log", ".storage", ".state_machine"] as const).map((ending) => {
      const { file, text } = files[ending] ?? { file: ending, text: undefined };
      if (text === undefined) return box(file, html`<p class="muted">No entry is applied yet.</p>`);
      const lines = text.split("\n").filter((line) => line !== "");
      const colours = lines.map((line) => ({
        text: line,
        term: ending === ".state_machine" ? undefined : termIn(line),
      }));
      return box(
        file,
        linesView(
          colours,
          cluster,
          `${ending} of ${node}`,
          ending === ".log" ? logStart + 1 : undefined,
        ),
      );
    });
    return html`<section>
      <h3>${down.includes(node) ? `${node} (crashed)` : node}</h3>
      ${boxes}
    </section>`;
  });
  return html`<h2>The nodes' files</h2>
    <p class="muted">
      ${"Real nodes would have written these files. The colour of a line is that of its term. An empty command is the no-op with which a leader begins."}
    </p>
    <div class="node-columns">${columns}</div>`;
}

/** Each node's output, one below the other, because its lines are long. */
export function outputSheet(cluster: LabCluster): TemplateResult {
  const byNode = Map.groupBy(cluster.output(), ({ node }) => node);
  const rows = cluster.members.map(({ id, name }) => {
    const lines = (byNode.get(id) ?? []).map((line) => {
      return { text: formatNodeOutputLine(line, line.time).trimEnd(), term: line.term };
    });
    return html`<section>
      <h3>${name}</h3>
      ${linesView(lines, cluster, `Output of ${name}`)}
    </section>`;
  });
  return html`<h2>The nodes' output</h2>
    <div class="node-rows">${rows}</div>`;
}

function box(file: string, content: TemplateResult): TemplateResult {
  return html`<div>
    <h4>${file}</h4>
    ${content}
  </div>`;
}

/** `firstIndex` is the number of the first line, if the lines have numbers. */
function linesView(
  lines: readonly Line[],
  { running: { history } }: LabCluster,
  label: string,
  firstIndex?: number,
): TemplateResult {
  const colours = history.termColoursAt(history.moment(history.count));
  const skipped = Math.max(0, lines.length - maxLines);
  const rows = lines.slice(skipped).map(({ text, term = 0 }, at) => {
    const colour = term === 0 ? "" : `term${termColourNumber(term, colours)}`;
    const index = firstIndex === undefined ? nothing : firstIndex + skipped + at;
    return html`<div class="line ${colour}" data-index=${index}>${text}</div>`;
  });
  return html`<div class="lines" role="group" aria-label=${label} tabindex="0">
    <div>
      ${skipped === 0 ? nothing : html`<p class="muted">${`${skipped} earlier lines are left out.`}</p>`}
      ${lines.length === 0 ? html`<p class="muted">This file is empty.</p>` : rows}
    </div>
  </div>`;
}

function termIn(line: string): number {
  return Number.parseInt(line.slice('{"term": '.length), 10);
}
